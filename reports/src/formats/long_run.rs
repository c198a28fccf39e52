//! The report of a long run, such as a year of random failures. Its story would fill pages, so it has totals and the worst incidents.
mod incident;
pub(crate) mod sites;

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{Fact, NoEffect};

pub use self::incident::IncidentReport;
use crate::analysis::incidents::{Total, by_mechanism, by_trigger};
use crate::analysis::jobs::Jobs;
use crate::analysis::leadership::Leadership;
use crate::analysis::services::ServiceRow;
use crate::analysis::sites::SiteList;
use crate::formats::answer::{finding_entry, further_findings};
use crate::formats::document::{Block, Incident, Section, Topic};
use crate::formats::services::{key_figures, latency_cells};
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::{ReportStyle, Tone, on_one_line};
use crate::wording::time::as_argument;
use crate::{Run, say};

/// The most rows of each table without `--details`.
const SERVICES_MAX: usize = 10;
const CAUSES_MAX: usize = 8;
const INCIDENTS_MAX: usize = 5;

/// The sections about sites, services, managers, causes and incidents, which end with the assumptions of a year.
pub(crate) fn long_run_sections(words: &AnswerWords<'_>, style: ReportStyle) -> Vec<Section> {
    let (answer, run, locale) = (words.answer, words.answer.run, style.locale);
    let has_sites = SiteList::of(run.view.setup()).is_some_and(|list| !list.sites.is_empty());
    let services: Vec<&ServiceRow> = answer.services.iter().filter(|row| row.is_worth_a_row()).collect();
    let mut notes = Vec::from_iter(has_sites.then(|| say!(locale, "site-services-alone")));
    notes.extend(words.work());
    notes.extend(Jobs::of(run.recording).into_iter().flat_map(|jobs| jobs.sentences(style)));
    // The figures of a single service would hide what its site needs.
    let (mut figures, of_sites) = sites::figures_and_section(words, style);
    figures.extend(key_figures(if has_sites { &[] } else { &services }, locale));
    let mut sections = vec![Section::new(Topic::Figures, vec![Block::Figures(figures)])];
    sections.extend(of_sites);
    sections.push(availability_section(run, &services, &notes, style));
    if answer.incidents.is_empty() {
        sections
            .push(Section::continued(Topic::Incidents, vec![Block::line(say!(locale, "long-no-incident"))]));
    } else {
        // Sites have their own lists of obstacles.
        if !has_sites || style.details {
            let table = Block::Grid(obstacles_table(words, style));
            sections.push(Section::titled(Topic::Incidents, say!(locale, "long-causes"), vec![table]));
        }
        sections.push(incidents_section(words, has_sites, style));
    }
    let further = further_findings(words, style.limit(INCIDENTS_MAX));
    if !further.is_empty() {
        sections.push(Section::continued(Topic::Incidents, vec![Block::Gap, Block::Incidents(further)]));
    }
    if !answer.input.assumptions.is_empty() {
        let parts =
            answer.input.assumptions.iter().map(|sentence| Block::line(on_one_line(sentence))).collect();
        sections.push(Section::titled(Topic::Assumptions, say!(locale, "report-assumptions"), parts));
    }
    sections.push(Section::new(
        Topic::Caveats,
        vec![Block::Gap, Block::faint_line(say!(locale, "long-one-sample"))],
    ));
    sections
}

/// The worst of at least one incident, and how to ask for their stories.
fn incidents_section(words: &AnswerWords<'_>, has_sites: bool, style: ReportStyle) -> Section {
    let (incidents, locale) = (&words.answer.incidents, style.locale);
    let ranked = words.answer.ranked_incidents();
    let major = worst(&ranked, INCIDENTS_MAX, words);
    let mut entries = Vec::new();
    for index in worst(&ranked, style.limit(INCIDENTS_MAX), words) {
        entries.push(Incident {
            began: locale.day_and_minute(incidents[index].period.start),
            cause: on_one_line(&words.trigger_label(&incidents[index])),
            cost: on_one_line(&words.incident_cost(index)),
            is_major: major.contains(&index),
            ..finding_entry(words, &words.whole(index), Emphasis::Share)
        });
    }
    let hidden = incidents.len() - entries.len();
    let mut parts = vec![Block::IncidentTable(entries)];
    parts.extend((hidden > 0).then(|| Block::line(say!(locale, "long-more", count = hidden))));
    parts.push(Block::faint_line(say!(
        locale,
        "long-open",
        at = as_argument(incidents[ranked[0]].period.start)
    )));
    parts.extend(has_sites.then(|| Block::faint_line(say!(locale, "long-open-stack"))));
    Section::titled(Topic::Incidents, say!(locale, "long-worst", count = incidents.len()), parts)
}

/// The first indices of incidents. They are ordered by lost requests, so the longest outage of a service without users takes the
/// last place.
fn worst(ranked: &[usize], count: usize, words: &AnswerWords<'_>) -> Vec<usize> {
    let mut shown: Vec<usize> = ranked.iter().copied().take(count).collect();
    let downtime = |index: &usize| words.answer.incidents[*index].cost.longest_outage();
    let longest_shown = shown.iter().map(downtime).max().unwrap_or_default();
    if let Some(longest) =
        ranked.iter().copied().max_by_key(downtime).filter(|found| downtime(found) > longest_shown)
    {
        shown.pop();
        shown.push(longest);
    }
    shown
}

/// The figures that only the report of a long run has. The words must be English.
pub(crate) fn long_run_json(words: &AnswerWords<'_>) -> Value {
    let (incidents, recording, faults) =
        (&words.answer.incidents, words.recording, &words.answer.losses.faults);
    let row = |key: &str, label: String, total: &Total<'_>| {
        json!({
            key: label, "incidents": total.incidents, "downtime_ns": total.downtime.as_nanos(),
            "requests_not_in_time": total.requests,
        })
    };
    let cause = |total: &Total<'_>| row("cause", words.trigger_label(total.example), total);
    let obstacle = |total: &Total<'_>| row("obstacle", words.mechanism_label(total.example), total);
    let leadership = Leadership::of(recording);
    json!({
        "faults": fault_count(recording),
        "quorum_losses": leadership.quorum_losses.len(),
        "without_quorum_ns": leadership.without_quorum().as_nanos(),
        "without_leader_ns": leadership.without_leader.as_nanos(),
        "causes": by_trigger(incidents, recording, faults).iter().map(cause).collect::<Value>(),
        "obstacles": by_mechanism(incidents, recording, faults).iter().map(obstacle).collect::<Value>(),
    })
}

/// The table of services, and the sentences about the managers.
fn availability_section(
    run: &Run<'_>,
    services: &[&ServiceRow],
    notes: &[String],
    style: ReportStyle,
) -> Section {
    let locale = style.locale;
    let mut parts = Vec::new();
    if !services.is_empty() {
        parts.extend([Block::Grid(services_table(services, style)), Block::Gap]);
    }
    for sentence in Leadership::of(run.recording).sentences(locale).iter().chain(notes) {
        parts.push(Block::line(on_one_line(sentence)));
    }
    for warning in warnings(run.recording, locale) {
        parts.push(Block::Line(Tone::Bad, on_one_line(&warning)));
    }
    let length = locale.rounded_span(run.recording.ended.since(SimTime::ZERO));
    let title = say!(locale, "long-availability", length, faults = fault_count(run.recording));
    Section::titled(Topic::Services, title, parts)
}

/// The sentences about commands that have failed, and about faults that have found no container. The story would show them.
fn warnings(recording: &Recording, locale: Locale) -> Vec<String> {
    let (mut errors, mut missed_tasks) = (Vec::new(), Vec::new());
    for record in &recording.facts {
        if let Fact::Answer { exit: 1.., stderr, .. } = &record.fact {
            errors.push((record.time, stderr.lines().last().unwrap_or_default()));
        } else if let Fact::WithoutEffect(NoEffect::NoContainer { task }) = &record.fact {
            missed_tasks.push((record.time, &**task));
        }
    }
    let sentence = |(key, cases): (&str, Vec<(SimTime, &str)>)| {
        let (time, first) = *cases.first()?;
        Some(say!(locale, key, count = cases.len(), at = locale.day_and_minute(time), first))
    };
    [("long-commands-failed", errors), ("long-no-container", missed_tasks)]
        .into_iter()
        .filter_map(sentence)
        .collect()
}

/// The number of times at which a fault began.
fn fault_count(recording: &Recording) -> usize {
    let times = recording.census.faults().all().chunk_by(|first, second| first.time == second.time);
    times.filter(|faults| faults.iter().any(|fault| !fault.kind.is_repair())).count()
}

fn services_table(services: &[&ServiceRow], style: ReportStyle) -> Table {
    let locale = style.locale;
    let has_users = services.iter().any(|row| row.has_users());
    let titles =
        ["column-service", "column-availability", "column-downtime", "column-outages", "column-longest"];
    let mut header = titles.map(|key| say!(locale, key)).to_vec();
    if has_users {
        header.insert(2, say!(locale, "column-user-outage"));
        header.extend([say!(locale, "column-lost"), "p50".to_owned(), "p99".to_owned()]);
    }
    let columns = header.len();
    let mut table = Table::with_header(header).indent(2).align_right(2..columns);
    let shown = services.len().min(style.limit(SERVICES_MAX));
    for row in &services[..shown] {
        let impact = &row.impact;
        let longest = impact.outages.iter().map(|outage| outage.end.since(outage.start)).max();
        let mut cells = vec![
            (Tone::Plain, on_one_line(&impact.name)),
            row.availability_cell(locale),
            (Tone::Plain, span_cell(impact.unavailable_time(), locale)),
            (Tone::Plain, impact.outages.len().to_string()),
            (Tone::Plain, span_cell(longest.unwrap_or_default(), locale)),
        ];
        if has_users {
            cells.insert(2, (Tone::Plain, span_cell(row.user_outage, locale)));
            let lost = if row.has_users() { impact.requests().harmed().to_string() } else { "-".to_owned() };
            cells.push((Tone::Plain, lost));
            cells.extend(latency_cells(row, locale));
        }
        table.toned_row(cells);
    }
    add_rest(&mut table, services.len() - shown, locale);
    table
}

fn obstacles_table(words: &AnswerWords<'_>, style: ReportStyle) -> Table {
    let locale = style.locale;
    let causes = by_mechanism(&words.answer.incidents, words.recording, &words.answer.losses.faults);
    let has_requests = causes.iter().any(|total| total.requests > 0);
    let mut header =
        ["column-obstacle", "column-incidents", "column-downtime"].map(|key| say!(locale, key)).to_vec();
    header.extend(has_requests.then(|| say!(locale, "column-lost")));
    let mut table = Table::with_header(header).indent(2).align_right(1..4);
    let shown = causes.len().min(style.limit(CAUSES_MAX));
    for total in &causes[..shown] {
        let cause = &words.mechanism_label(total.example);
        let cells = [on_one_line(cause), total.incidents.to_string(), span_cell(total.downtime, locale)];
        table.row(cells.into_iter().chain(has_requests.then(|| total.requests.to_string())));
    }
    add_rest(&mut table, causes.len() - shown, locale);
    table
}

fn add_rest(table: &mut Table, count: usize, locale: Locale) {
    if count > 0 {
        table.line(say!(locale, "long-more", count));
    }
}

fn span_cell(span: SimDuration, locale: Locale) -> String {
    if span.is_zero() { "-".to_owned() } else { locale.rounded_span(span) }
}
