//! The report of a run as text: its story, final tables, metrics, expectations, summary and hashes.
mod metrics;
mod tables;

use sim_core::kernel::SortedSet;

pub use self::metrics::metrics_table;
use self::tables::{TABLE_LINES_MAX, final_tables};
use crate::analysis::answer::RunAnswer;
use crate::analysis::data;
use crate::analysis::remedy::Remedy;
use crate::analysis::repeated_calls::repeated_calls;
use crate::analysis::run::is_long_run;
use crate::analysis::sites::SiteList;
use crate::formats::answer::{availability_lead, summary_sections};
use crate::formats::controllers::controllers_text;
use crate::formats::document::terminal::sections_text;
use crate::formats::document::{Block, Document, Section, Topic};
use crate::formats::load_files::load_file_parts;
use crate::formats::long_run::long_run_sections;
use crate::formats::placement::placement_text;
use crate::formats::scenario::setup_line;
use crate::formats::traffic::traffic_table;
use crate::formats::untested::{UNTESTED_MAX, nothing_untested, untested_topic};
use crate::formats::verdict::{checks, verdict_sections, violations};
use crate::wording::answer::AnswerWords;
use crate::wording::harms::append_harms;
use crate::wording::locale::Locale;
use crate::wording::losses::{append_delays, losses_text};
use crate::wording::pace::fast_forward_sentences;
use crate::wording::sites::{SITES_MAX, site_sentences};
use crate::wording::story::story_of_report;
use crate::wording::text::{ReportStyle, Text, Tone, on_one_line};
use crate::{ExpectationResult, ExpectationStatus, Run, say};

/// The most lines for the requests of each controller, unless details are asked for.
const CONTROLLER_LINES: usize = 60;

/// The whole report, without fixes.
#[must_use]
pub fn report(run: &Run<'_>) -> Text {
    report_in(run, &[], Text::new(), Locale::ENGLISH)
}

/// The whole report in a language, with the fixes that were found, and with lines that qualify the verdict.
#[must_use]
pub fn report_in(run: &Run<'_>, remedies: &[Remedy], caveat: Text, locale: Locale) -> Text {
    let style = ReportStyle { locale, ..ReportStyle::default() };
    let mut text = report_beginning(run, style);
    text.append(report_end(&RunAnswer::of(run).with_remedies(remedies), caveat, style));
    text
}

/// The part of the report that needs neither advice nor the check of ties: the story, the tables and the metrics. It is
/// empty for a long run, which begins with its answer.
#[must_use]
pub fn report_beginning(run: &Run<'_>, style: ReportStyle) -> Text {
    let locale = style.locale;
    let mut text = Text::new();
    if is_long_run(run.view.setup()) {
        return text;
    }
    heading(run, &mut text, locale);
    text.append(sections_text(&[site_model(run, style)], locale));
    let transcript = crate::formats::shell::transcript(run, style);
    if !transcript.is_empty() {
        text.section(&say!(locale, "shell-section"));
        text.append(transcript);
    }

    text.section(&say!(locale, "report-story"));
    text.append(story_of_report(run, style));
    text.section(&say!(locale, "report-end"));
    text.append(final_tables(run, style));
    text.line(Tone::Heading, say!(locale, "report-metrics"));
    text.append(metrics::metrics_text(run.recording, style));
    let troubles = data::troubles(run.recording);
    if !troubles.is_empty() {
        text.section(&say!(locale, "report-data"));
        for line in troubles
            .iter()
            .flat_map(|trouble| trouble.whereabouts(run.recording, locale))
            .take(style.limit(TABLE_LINES_MAX))
        {
            text.line(Tone::Plain, format!("  {line}"));
        }
    }
    append_harms(&mut text, run.recording, |_| true, locale);
    if !run.recording.tallies.is_empty() {
        text.section(&say!(locale, "report-traffic"));
        text.append(traffic_table(run.recording, locale));
    }
    style.fit(text)
}

/// The part of the report after [`report_beginning`], from the lost requests to the verdict.
#[must_use]
pub fn report_end(answer: &RunAnswer<'_>, caveat: Text, style: ReportStyle) -> Text {
    let (run, locale) = (answer.run, style.locale);
    let words = AnswerWords::new(answer, locale);
    let mut text = Text::new();
    if is_long_run(run.view.setup()) {
        text.line(Tone::Heading, availability_lead(&words));
        let about = if answer.input.assumptions.is_empty() { run.scenario.about.as_str() } else { "" };
        heading_with(run, about, &mut text, locale);
        text.append(sections_text(&long_run_sections(&words, style), locale));
    } else {
        let omitted = if style.details { SortedSet::new() } else { repeated_calls(run) };
        let losses = &answer.losses;
        if let Some(tables) = losses_text(losses, &omitted, locale) {
            text.section(&say!(locale, "report-losses"));
            text.append(tables);
        }
        append_delays(&mut text, losses, &losses.delays(None), locale);
    }
    if let Some(placement) = &run.placement {
        text.section(&say!(locale, "report-placement", task = placement.task));
        text.append(placement_text(placement, run, style));
    }
    if let Some(raft) = run.raft {
        text.append(raft.text(run.recording.census.names()));
    }
    text.append(sections_text(&closing_sections(&words, caveat, style), locale));
    style.fit(text)
}

/// The document for the page of a run: the sections of the terminal's report, with nothing left out for brevity. The story and
/// the final tables are left to the player.
#[must_use]
pub fn report_for_page(answer: &RunAnswer<'_>, caveat: Text, locale: Locale) -> Document {
    let (run, words) = (answer.run, AnswerWords::new(answer, locale));
    let style = ReportStyle { locale, details: true, screen: None };
    let failed = run.expectations.iter().filter(|result| result.verdict == ExpectationStatus::Failed);
    let mut sections = vec![
        Section::new(Topic::Failures, vec![checks(failed, locale)]),
        Section::new(Topic::Assumptions, vec![Block::line(say!(locale, "report-simulated"))]),
        inputs(run, locale),
    ];
    if is_long_run(run.view.setup()) {
        sections.push(Section::new(Topic::Lead, vec![Block::Line(Tone::Heading, availability_lead(&words))]));
        sections.extend(long_run_sections(&words, style));
    } else {
        sections.push(site_model(run, style));
    }
    sections.extend(closing_sections(&words, caveat, style));
    if run.notes.untested.is_empty() {
        sections.push(nothing_untested(locale));
    }
    let name = run.scenario.name.clone();
    let about = if answer.input.assumptions.is_empty() { run.scenario.about.clone() } else { String::new() };
    let blocks = sections.into_iter().map(Block::Section).collect();
    Document { name, about, setup: setup_line(run, locale), locale, blocks }
}

/// The expectations, the summary of a short run, what was not tested, and the verdict.
fn closing_sections(words: &AnswerWords<'_>, caveat: Text, style: ReportStyle) -> Vec<Section> {
    let (run, locale) = (words.answer.run, style.locale);
    let mut sections = Vec::new();
    let controllers = controllers_text(&run.notes.controllers, style.limit(CONTROLLER_LINES), locale);
    if !controllers.is_empty() {
        sections.push(Section::new(Topic::Incidents, vec![Block::Gap, Block::Prose(controllers)]));
    }
    if !run.expectations.is_empty() {
        let title = say!(locale, "report-expectations");
        sections.push(Section::titled(Topic::Expectations, title, vec![checks(run.expectations, locale)]));
    }
    if !run.violations.is_empty() {
        sections.push(Section::titled(Topic::Failures, say!(locale, "report-invariants"), violations(run)));
    }
    let mut ending = vec![Section::new(Topic::Caveats, vec![Block::Gap, Block::Prose(caveat)])];
    ending.extend(verdict_sections(run, None, words.locale));
    if !is_long_run(run.view.setup()) {
        sections.extend(summary_sections(words, style));
    }
    sections.extend(untested_topic(&run.notes.untested, style.limit(UNTESTED_MAX), locale));
    sections.extend(ending);
    sections
}

/// Appends the first lines of a report: the scenario, its hosts, its seed and its parameters.
pub(crate) fn heading(run: &Run<'_>, text: &mut Text, locale: Locale) {
    heading_with(run, &run.scenario.about, text, locale);
}

fn heading_with(run: &Run<'_>, about: &str, text: &mut Text, locale: Locale) {
    text.push(Tone::Heading, on_one_line(&run.scenario.name));
    if !about.is_empty() {
        text.plain(format!(": {}", on_one_line(about.trim_end())));
    }
    text.end_line();
    text.line(Tone::Faint, setup_line(run, locale));
    text.append(sections_text(&[inputs(run, locale)], locale));
}

/// How the load files were read, and how much of the run was skipped.
fn inputs(run: &Run<'_>, locale: Locale) -> Section {
    let mut parts = load_file_parts(&run.scenario.load_files, locale);
    parts.extend(fast_forward_sentences(run, locale).into_iter().map(Block::faint_line));
    Section::new(Topic::Assumptions, parts)
}

/// What the sites of a short run need.
fn site_model(run: &Run<'_>, style: ReportStyle) -> Section {
    let list = SiteList::of(run.view.setup()).filter(|list| !list.sites.is_empty());
    let sentences =
        list.map(|list| site_sentences(list, "", style.limit(SITES_MAX), style.locale)).unwrap_or_default();
    Section::new(Topic::Assumptions, sentences.into_iter().map(Block::faint_line).collect())
}

/// Each expectation with its result, the observed state, and the explanation of its author.
#[must_use]
pub fn expectation_lines(expectations: &[ExpectationResult]) -> Text {
    expectation_lines_in(expectations, Locale::ENGLISH)
}

/// Like [`expectation_lines`], in a language.
#[must_use]
pub fn expectation_lines_in(expectations: &[ExpectationResult], locale: Locale) -> Text {
    sections_text(&[Section::continued(Topic::Expectations, vec![checks(expectations, locale)])], locale)
}
