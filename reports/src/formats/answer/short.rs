//! The short form of a run: its answer on one screen, below whatever the user has asked to see.
use sim_core::kernel::SortIndirect;

use super::{Room, finding_entry, findings, long};
use crate::analysis::answer::{Claim, ClaimSubject, CommandRun, Lead, RootCause, RunAnswer};
use crate::analysis::level::Level;
use crate::analysis::run::is_long_run;
use crate::analysis::sites::availability::SiteMeter;
use crate::analysis::untested::{Untested, UntestedKind};
use crate::formats::controllers::{CONTROLLER_LINES_MAX, controllers_text};
use crate::formats::document::terminal::sections_text;
use crate::formats::document::{Block, Section, Topic};
use crate::formats::placement::placement_text;
use crate::formats::shell::transcript;
use crate::formats::timeline::Timeline;
use crate::formats::untested::untested_parts;
use crate::formats::verdict::{checks, verdict_sections, violations};
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::figures::uneven_connections;
use crate::wording::locale::Locale;
use crate::wording::text::{ReportStyle, Screen, Text, Tone, on_one_line, width};
use crate::wording::words::typed;
use crate::{ExpectationStatus, say};

/// The size of the answer with its verdict.
const COLUMNS_MAX: usize = 100;
const LINES_MAX: usize = 40;
/// The most lines that are shown of the output of one command.
const OUTPUT_LINES_MAX: usize = 40;
/// The most findings that explain one failed expectation.
const CAUSES_MAX: usize = 2;

/// The first of these in which the answer fits is used.
const ROOMS: [Room; 7] = [
    Room { findings: 4, reasons: 5, fixes: 2, events: 6, notes: 3 },
    Room { findings: 4, reasons: 4, fixes: 2, events: 3, notes: 3 },
    Room { findings: 4, reasons: 4, fixes: 2, events: 0, notes: 3 },
    Room { findings: 3, reasons: 3, fixes: 1, events: 0, notes: 3 },
    Room { findings: 2, reasons: 3, fixes: 1, events: 0, notes: 3 },
    Room { findings: 1, reasons: 3, fixes: 1, events: 0, notes: 3 },
    Room { findings: 1, reasons: 3, fixes: 1, events: 0, notes: 1 },
];

/// What the short form shows besides the answer.
#[derive(Default)]
pub struct ShortForm {
    /// Lines that qualify the verdict.
    pub caveat: Text,
    /// The command that asks about the same run, without its subject: `swarm-sim why shop.yaml`. None if there is no such command.
    pub why_command: Option<String>,
}

/// The short form, wrapped to the terminal and to at most 100 columns.
#[must_use]
pub fn short_report(answer: &RunAnswer<'_>, form: &ShortForm, style: ReportStyle) -> Text {
    let (run, words) = (answer.run, AnswerWords::new(answer, style.locale));
    let columns = style.screen.map_or(COLUMNS_MAX, |screen| screen.columns.min(COLUMNS_MAX));
    let narrow = ReportStyle { screen: Some(Screen::new(columns, LINES_MAX)), ..style };
    let mut text = style.fit(requested(answer, style));
    let timeline =
        (!is_long_run(run.view.setup())).then(|| Timeline::of(answer, &[], style.locale).text(columns));
    let mut fitting = Text::new();
    for room in ROOMS {
        let mut parts = failures(&words, room);
        match &timeline {
            None => parts.extend(long::parts(&words, form, room)),
            Some(timeline) => parts.extend(short_run(&words, form, timeline, room, !parts.is_empty())),
        }
        let mut sections = vec![Section::new(Topic::Lead, parts)];
        sections.extend(ending(&words, form, room));
        fitting = sections_text(&sections, style.locale);
        if fitting.height(COLUMNS_MAX) <= LINES_MAX {
            break;
        }
    }
    text.append(narrow.fit(fitting));
    text
}

/// What the user has asked to see: a script's transcript, what reading commands print, the requests of controllers, a placement, and Raft.
fn requested(answer: &RunAnswer<'_>, style: ReportStyle) -> Text {
    let (run, locale) = (answer.run, style.locale);
    let mut text = transcript(run, style);
    for command in answer.readings() {
        reading(&command, answer, locale, &mut text);
    }
    text.append(controllers_text(&run.notes.controllers, CONTROLLER_LINES_MAX, locale));
    if let Some(placement) = &run.placement {
        text.section(&say!(locale, "report-placement", task = placement.task));
        text.append(placement_text(placement, run, style));
    }
    if let Some(raft) = run.raft {
        text.append(raft.text(run.recording.census.names()));
    }
    if !text.is_empty() {
        text.end_line();
    }
    text
}

/// A command with its output, laid out as in the story.
fn reading(command: &CommandRun, answer: &RunAnswer<'_>, locale: Locale, text: &mut Text) {
    let margin = " ".repeat(13);
    text.push(Tone::Faint, format!("{:>11}  ", command.time.in_seconds()));
    text.command(
        &format!("{}$ ", answer.run.recording.census.names().host(command.host)),
        &typed(&command.line),
    );
    let lines = || command.stdout.lines().chain(command.stderr.lines());
    text.output(&margin, Tone::Plain, lines().take(OUTPUT_LINES_MAX));
    if let Some(count @ 1..) = lines().count().checked_sub(OUTPUT_LINES_MAX) {
        text.line(Tone::Faint, format!("{margin}{}", say!(locale, "answer-more-lines", count)));
    }
}

/// The failed expectations and the violated invariants.
fn failures(words: &AnswerWords<'_>, room: Room) -> Vec<Block> {
    let (run, locale) = (words.answer.run, words.locale);
    let failed: Vec<_> =
        run.expectations.iter().filter(|result| result.verdict == ExpectationStatus::Failed).collect();
    let shown = failed.len().min(room.findings.max(room.notes));
    let mut parts = Vec::new();
    if shown > 0 {
        parts.push(checks(failed[..shown].iter().copied(), locale));
        let count = failed.len() - shown;
        parts.extend((count > 0).then(|| Block::faint_line(say!(locale, "answer-more-failures", count))));
        parts.push(Block::Gap);
    }
    if !run.violations.is_empty() {
        parts.extend([
            Block::Line(Tone::Heading, say!(locale, "report-invariants")),
            Block::Nested(violations(run)),
            Block::Gap,
        ]);
    }
    parts
}

/// The answer of a run that has a story. After a failed expectation, the first finding needs no sentence above it.
fn short_run(
    words: &AnswerWords<'_>,
    form: &ShortForm,
    timeline: &Text,
    room: Room,
    has_failures: bool,
) -> Vec<Block> {
    let (answer, locale) = (words.answer, words.locale);
    let mut parts = Vec::new();
    let has_lead = !has_failures || answer.findings.is_empty();
    if has_lead {
        parts.extend([lead(words, &words.lead()), Block::Gap]);
    }
    if !timeline.is_empty() {
        parts.extend([Block::Prose(timeline.clone()), Block::Gap]);
    }

    let emphasis = if has_lead { Emphasis::Count } else { Emphasis::Share };
    parts.extend(spaced(findings(words, room, emphasis)));
    if let Some(events) = events(words, room.events) {
        parts.extend([Block::Prose(events), Block::Gap]);
    }
    let notes = words
        .work()
        .into_iter()
        .take(room.notes)
        .chain(uneven_connections(answer.run, locale).filter(|_| !answer.has_idle_replicas()))
        .chain(words.stack_warning())
        .chain(words.requests());
    parts.extend(notes.map(Block::line));
    parts.push(Block::faint_line(say!(locale, "answer-details")));
    if let Some((command, subject)) = form.why_command.as_ref().zip(subject_of_lead(answer)) {
        let mut line = Text::new();
        line.command(&(say!(locale, "answer-ask-why", subject) + " "), &format!("{command} {subject}"));
        parts.push(Block::Prose(line));
    }
    parts
}

/// The first line: the name of the scenario and a sentence.
fn lead(words: &AnswerWords<'_>, sentence: &str) -> Block {
    let mut text = Text::new();
    text.push(Tone::Heading, on_one_line(&words.answer.run.scenario.name));
    text.line(Tone::Plain, format!(": {sentence}"));
    Block::Prose(text)
}

/// Gives each block an empty line below it.
pub(super) fn spaced(parts: Vec<Block>) -> Vec<Block> {
    let mut spaced = Vec::new();
    for part in parts {
        if let Block::Incidents(entries) = part {
            // The findings that have only their first sentence stand together.
            for run in entries.chunk_by(|first, next| !first.is_major && !next.is_major) {
                spaced.extend([Block::Incidents(run.to_vec()), Block::Gap]);
            }
        } else {
            spaced.extend([part, Block::Gap]);
        }
    }
    spaced
}

/// The subject of `why` that tells most about the first sentence.
fn subject_of_lead(answer: &RunAnswer<'_>) -> Option<String> {
    match answer.lead() {
        Lead::Finding(finding) if finding.root == RootCause::NoQuorum => Some("quorum".to_owned()),
        Lead::Finding(finding) => {
            let exists = |name: &&String| {
                answer.services.iter().any(|row| row.impact.name == **name && !row.impact.ids.is_empty())
            };
            finding.subjects.iter().map(|(service, _)| service).chain(&finding.services).find(exists).cloned()
        }
        Lead::Recovery(recovery) => Some(recovery.service.clone()),
        Lead::NoLeader { .. } => Some("quorum".to_owned()),
        Lead::NodesDown { nodes, .. } => Some(answer.run.recording.census.node_name(nodes[0])),
        Lead::WithoutTasks(service) => Some(service.to_owned()),
        Lead::Work(_) | Lead::Calm => None,
    }
}

/// The events that explain the most, in order of time. None if they would only repeat the triggers of findings.
fn events(words: &AnswerWords<'_>, count: usize) -> Option<Text> {
    let mut events = words.answer.key_events();
    events.truncate(count);
    if events.iter().all(|event| words.answer.is_trigger(event)) {
        return None;
    }
    events.sort_indirect_by_key(|event| (event.time, event.kind.order()));
    let lines: Vec<_> = events
        .iter()
        .filter_map(|event| Some((words.locale.column_time(event.time), words.event(event)?)))
        .collect();
    let margin = lines.iter().map(|(time, _)| width(time)).max()? + 2;
    let mut text = Text::new();
    for (time, sentence) in lines {
        text.push(Tone::Faint, format!("{}{time}  ", " ".repeat(margin - width(&time))));
        text.begin_sentence();
        text.line(Tone::Plain, sentence);
    }
    Some(text)
}

/// What was not tested. The failed commands whose errors the short form has above share one line.
fn untested(words: &AnswerWords<'_>, room: Room) -> Option<Section> {
    let (answer, locale) = (words.answer, words.locale);
    let mut shown = answer.readings();
    shown.extend(
        answer.findings.iter().take(room.findings).flat_map(|finding| finding.failed_commands.clone()),
    );
    let is_shown = |entry: &Untested| {
        let failed = shown
            .iter()
            .filter(|command| !answer.run.recording.command_details(command.id).errors.is_empty());
        let mut places = failed.filter_map(|command| answer.input.places.of_entry(command.fact));
        entry.kind == UntestedKind::Command && places.any(|place| place.line as usize == entry.line)
    };
    let (commands, others): (Vec<_>, Vec<_>) = answer.run.notes.untested.iter().cloned().partition(is_shown);
    let mut parts = untested_parts(&others, room.notes, locale);
    if !commands.is_empty() {
        let lines = locale.enumerate(commands.iter().map(|entry| entry.line.to_string()));
        parts.push(Block::line(say!(
            locale,
            "answer-unchecked-failures",
            lines = lines.text,
            count = lines.distinct
        )));
    }
    (!parts.is_empty()).then(|| Section::titled(Topic::Untested, say!(locale, "untested-section"), parts))
}

/// What was not tested, the caveat, the verdict with the number of findings, and the hashes.
fn ending(words: &AnswerWords<'_>, form: &ShortForm, room: Room) -> Vec<Section> {
    let (run, locale) = (words.answer.run, words.locale);
    let mut sections = Vec::from_iter(untested(words, room));
    sections.push(Section::new(Topic::Caveats, vec![Block::Gap, Block::Prose(form.caveat.clone())]));
    let problems = words.answer.findings.iter().filter(|finding| finding.severity == Level::Problem).count();
    let warnings = words.answer.findings.len() - problems + words.warnings().len();
    let mut counts = Vec::new();
    counts.extend((problems > 0).then(|| say!(locale, "answer-problems", count = problems)));
    counts.extend((warnings > 0).then(|| say!(locale, "answer-warnings", count = warnings)));
    let tone = if problems > 0 { Tone::Bad } else { Tone::Fault };
    sections.extend(verdict_sections(
        run,
        (!counts.is_empty() && !is_long_run(run.view.setup())).then(|| (tone, counts.join(", "))),
        locale,
    ));
    sections
}

/// What has harmed the subject of a failed expectation in its time, as indented lines without fixes. `told` has the indices of
/// the findings that earlier expectations have shown, which are not repeated.
#[must_use]
pub fn failure_causes(answer: &RunAnswer<'_>, claim: &Claim, told: &mut Vec<usize>) -> Text {
    let locale = Locale::ENGLISH;
    let words = AnswerWords::new(answer, locale);
    let mut related = answer
        .findings
        .iter()
        .enumerate()
        .filter(|(_, finding)| finding.explains(claim, words.recording))
        .peekable();
    let mut parts = Vec::new();
    if let ClaimSubject::Site(site) = &claim.subject {
        let meter = SiteMeter::new(words.recording, answer.run.view);
        let impact = meter.impact(site, &(*claim.period.start()..*claim.period.end()));
        let cost = impact
            .costs
            .first()
            .map(|cost| say!(locale, "answer-greatest-cost", cost = words.brief_site_cost(cost)));
        parts.extend(cost.map(Block::line));
    } else if related.peek().is_none() {
        parts.push(Block::faint_line(say!(locale, "answer-no-harm")));
    }
    for (index, finding) in related.take(CAUSES_MAX) {
        if !told.contains(&index) {
            told.push(index);
            let mut entry = finding_entry(&words, finding, Emphasis::Share);
            entry.finding.why.truncate(ROOMS[0].reasons);
            entry.finding.fixes.clear();
            parts.push(Block::Incidents(vec![entry]));
        }
    }
    sections_text(
        &[Section::continued(
            Topic::Incidents,
            vec![Block::Nested(vec![Block::Nested(vec![Block::Nested(parts)])])],
        )],
        locale,
    )
}
