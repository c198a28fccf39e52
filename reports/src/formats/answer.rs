//! The answer of a run as parts of a report, cut to the room that it has.
mod json;
mod long;
mod short;

use sim_core::kernel::SortedMap;

pub(crate) use self::json::{answer_json, finding_json, incident_json};
pub(crate) use self::long::availability_lead;
pub use self::short::{ShortForm, failure_causes, short_report};
use crate::analysis::answer::{Finding, Lead, RootCause};
use crate::analysis::level::Level;
use crate::analysis::run::is_long_run;
use crate::formats::document::{Block, Incident, RecoveryEntry, Section, Topic};
use crate::formats::services::{key_figures, services_table};
use crate::say;
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::figures::figures;
use crate::wording::text::{ReportStyle, Text, Tone};

/// How much of an answer is shown.
#[derive(Clone, Copy)]
struct Room {
    /// The findings that are shown with their reasons and fixes. Each further problem has only its first sentence.
    findings: usize,
    /// The sentences about why, and the fixes, of each finding.
    reasons: usize,
    fixes: usize,
    events: usize,
    /// The lines about warnings, about work, and about what was not tested.
    notes: usize,
}

impl Room {
    const ALL: Room = Room {
        findings: usize::MAX,
        reasons: usize::MAX,
        fixes: usize::MAX,
        events: usize::MAX,
        notes: usize::MAX,
    };
    /// Below the sections of a file or a log.
    const SUMMARY: Room = Room { findings: 6, reasons: 5, fixes: 3, events: 4, notes: 3 };
}

/// The first finding keeps so many reasons and fixes in any room.
const FIRST_FINDING_MIN: (usize, usize) = (4, 2);
/// The most findings, and recoveries of one, that a page shows in full.
const MAJOR_MAX: usize = 6;

/// The section "Summary" of the long form.
pub(crate) fn summary_sections(words: &AnswerWords<'_>, style: ReportStyle) -> Vec<Section> {
    let (answer, locale) = (words.answer, style.locale);
    let room = if style.details { Room::ALL } else { Room::SUMMARY };
    // A page names the topics instead.
    let mut title = Text::new();
    title.section(&say!(locale, "report-summary"));
    let lead = Block::Line(Tone::Heading, words.capitalized(&words.lead()));
    let mut sections =
        vec![Section::new(Topic::Lead, vec![Block::TerminalOnly(title), Block::Nested(vec![lead])])];

    let mut parts = findings(words, room, Emphasis::Count);
    let recoveries = recoveries(words);
    let hidden = recoveries.len().saturating_sub(room.events);
    parts.push(Block::Recoveries(recoveries.into_iter().take(room.events).collect()));
    parts.extend(
        (hidden > 0).then(|| Block::faint_line(say!(locale, "overview-more-recoveries", count = hidden))),
    );
    sections.push(Section::continued(Topic::Incidents, parts));

    let rows: Vec<_> = answer.services.iter().filter(|row| row.is_worth_a_row()).collect();
    sections.push(Section::new(Topic::Figures, vec![Block::Figures(key_figures(&rows, locale))]));
    let mut notes: Vec<Block> = words
        .work()
        .into_iter()
        .take(room.notes)
        .chain(figures(answer.run, style))
        .map(Block::line)
        .collect();
    if style.details && !rows.is_empty() {
        notes.push(Block::Grid(services_table(&rows, locale)));
    }
    sections.push(Section::continued(Topic::Services, notes));
    sections
}

/// The blocks of the findings and the warnings, and a line that counts those without room. `first` is the emphasis of the
/// first block, which may stand below a sentence about it.
fn findings(words: &AnswerWords<'_>, room: Room, first: Emphasis) -> Vec<Block> {
    let (all, locale) = (&words.answer.findings, words.locale);
    let mut entries = Vec::new();
    let mut notes_left = room.notes;
    for (rank, finding) in all.iter().enumerate() {
        // In a long run, the problems are as many as its faults.
        let is_due = finding.severity == Level::Problem && !is_long_run(words.answer.run.view.setup());
        if rank >= room.findings && !is_due {
            let Some(left) = notes_left.checked_sub(1) else { continue };
            notes_left = left;
        }

        let mut entry = finding_entry(words, finding, if rank == 0 { first } else { Emphasis::Share });
        let least = if rank == 0 { FIRST_FINDING_MIN } else { (0, 0) };
        let (reasons, fixes) = if rank < room.findings { (room.reasons, room.fixes) } else { (0, 0) };
        entry.finding.why.truncate(reasons.max(least.0));
        entry.finding.fixes.truncate(fixes.max(least.1));
        entry.finding.further_costs.take_if(|_| rank >= room.findings);
        entry.is_major = rank < MAJOR_MAX.min(room.findings);
        entries.push(entry);
    }

    let warnings = words.warnings();
    let hidden = all.len() - entries.len() + warnings.len().saturating_sub(notes_left);
    let mut parts = vec![Block::Incidents(entries)];
    parts.extend(warnings.into_iter().take(notes_left).map(|warning| Block::Warning(warning.finding)));
    parts.extend(
        (hidden > 0).then(|| Block::faint_line(say!(locale, "answer-more-findings", count = hidden))),
    );
    parts
}

/// The first findings that no table of downtime and requests shows.
pub(crate) fn further_findings(words: &AnswerWords<'_>, count: usize) -> Vec<Incident> {
    let further = words.answer.findings.iter().filter(|finding| {
        !finding.anomalies.is_empty() || matches!(finding.root, RootCause::Data(_) | RootCause::NoQuorum)
    });
    further.take(count).map(|finding| finding_entry(words, finding, Emphasis::Share)).collect()
}

/// A finding in words, with the recoveries of its incidents.
pub(crate) fn finding_entry(words: &AnswerWords<'_>, finding: &Finding, emphasis: Emphasis) -> Incident {
    let text = words.finding(finding, emphasis);
    let recoveries = words.answer.recoveries_of(finding).into_iter().take(MAJOR_MAX);
    Incident {
        period: finding.period.clone(),
        began: words.moment(finding.period.start),
        cause: text.why.first().cloned().unwrap_or_default(),
        cost: text.headline.clone(),
        recoveries: recoveries.map(|recovery| words.obstacles().recovery_entry(recovery, false)).collect(),
        is_major: true,
        finding: text,
    }
}

/// Where the time of each recovery went. If a service has several, each says when it began.
fn recoveries(words: &AnswerWords<'_>) -> Vec<RecoveryEntry> {
    let recoveries = &words.answer.recoveries;
    let mut counts = SortedMap::<&str, usize>::new();
    for recovery in recoveries {
        *counts.entry(&recovery.service).or_default() += 1;
    }
    let is_dated = |service: &str| counts[&service] > 1;
    recoveries
        .iter()
        .map(|recovery| RecoveryEntry {
            cause: words
                .event_before(recovery)
                .map(|event| say!(words.locale, "report-recovery-cause", event)),
            ..words.obstacles().recovery_entry(recovery, is_dated(&recovery.service))
        })
        .collect()
}

/// The answer in a few sentences, for the player: the first finding with its main reason, or else the first sentence.
pub(crate) fn abstract_of(words: &AnswerWords<'_>) -> Vec<String> {
    if is_long_run(words.answer.run.view.setup()) {
        return vec![availability_lead(words)];
    }
    match words.answer.lead() {
        Lead::Finding(finding) => {
            let text = words.finding(finding, Emphasis::Share);
            let mut sentences = vec![text.headline];
            sentences.extend(text.why.into_iter().take(1));
            let count = words.answer.findings.len() - 1;
            sentences.extend((count > 0).then(|| say!(words.locale, "answer-more-findings", count)));
            sentences
        }
        Lead::Recovery(_)
        | Lead::NoLeader { .. }
        | Lead::NodesDown { .. }
        | Lead::WithoutTasks(_)
        | Lead::Work(_) => {
            vec![words.capitalized(&words.lead())]
        }
        Lead::Calm => Vec::new(),
    }
}
