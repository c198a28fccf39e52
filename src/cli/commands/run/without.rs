//! `swarm-sim run --without`: how a run that lacks some entries of the timeline differs from the full one.
use reports::analysis::untested::Untested;
use reports::analysis::verdict_notes::VerdictNotes;
use reports::formats::json::harm_json;
use reports::formats::untested::{UNTESTED_MAX, untested_section};
use reports::wording::lasting::unexpected_sentence;
use reports::wording::time::time_as_written;
use reports::{Text, Tone, say};
use scenarios::entries::{EntryKind, WrittenEntry};
use scenarios::load::parse_without;
use scenarios::runner::progress::WithoutRepetitions;
use scenarios::runner::{self, RunOptions};
use scenarios::ties::outcome::Difference;
use scenarios::{Scenario, ScenarioOptions};
use serde_json::json;
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::record::Keep;

use crate::arguments::{EntryName, Format, RunArguments, RunPurpose};
use crate::commands::{load, scenario_options, simulate};
use crate::controllers::{self, Programs};
use crate::failure::CliError;
use crate::{ExitStatus, output, progress};

/// An error lists at most this many entries.
const CANDIDATES_MAX: usize = 20;
const MINUTE: SimDuration = SimDuration::from_secs(60);

pub(super) fn run(arguments: &RunArguments) -> Result<ExitStatus, CliError> {
    let (_, source, full) = load(arguments.selection.file.as_deref(), &arguments.selection, &arguments.also)?;
    let text = source.text()?;
    let label = &source.label;
    let locale = arguments.lang;
    if source.is_stack {
        let problem = format!("{label} is a stack file, which has no timeline");
        return Err(CliError::refused(problem, "`--without` needs a scenario"));
    }
    let all = WrittenEntry::all(&text, &full);
    let named = arguments.without.iter().map(|name| find(*name, &all, label));
    let mut entries = named.collect::<Result<Vec<_>, _>>()?;
    entries.sort_indirect_by_key(|entry| entry.index);
    entries.dedup_by_key(|entry| entry.index);
    let indices: Vec<usize> = entries.iter().map(|entry| entry.index).collect();
    let until = full.setup.until;
    let options = ScenarioOptions { until: Some(until), ..scenario_options(&arguments.selection)? };
    let mut rest = parse_without(&text, label, &options, &source.client(), &indices).inspect_err(|_| {
        output::print_remark(&format!("the rest of {label} is not valid without{}", list(&entries)));
    })?;
    Programs::of(&arguments.selection.controllers)?.bind(&mut rest)?;
    let run = |scenario: &Scenario| {
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        simulate(scenario, label, || {
            runner::run_for_story(scenario, options, &mut progress::WithLatency(WithoutRepetitions))
        })
    };
    let first = progress::counting("run 1 of 2", progress::Unit::VirtualSeconds, || run(&full));
    let second = progress::counting("run 2 of 2", progress::Unit::VirtualSeconds, || run(&rest));
    let (first, second) = (first?, second?);
    controllers::check(&first).and(controllers::check(&second))?;
    let differences = Difference::all((&full, &first), (&rest, &second));
    let notes = VerdictNotes {
        untested: second.untested().to_vec(),
        unexpected: second.unexpected_harm(&rest),
        gates: arguments.verdict.gates(RunPurpose::Exploration),
        ..VerdictNotes::default()
    };
    let status = if notes.fails() { ExitStatus::Failed } else { ExitStatus::Passed };

    if arguments.format == Format::Json {
        let entry = |entry: &&WrittenEntry| json!({ "line": entry.lines.start(), "at_ns": entry.at.as_nanos(), "text": entry.text });
        let object = json!({
            "scenario": full.name,
            "seed": full.seed,
            "ended_ns": until.as_nanos(),
            "without": entries.iter().map(entry).collect::<Vec<_>>(),
            "differences": differences.iter().map(Difference::json).collect::<Vec<_>>(),
            "untested": notes.untested.iter().map(Untested::json).collect::<Vec<_>>(),
            "unexpected_harm": notes.unexpected.iter().map(harm_json).collect::<Vec<_>>(),
        });
        output::print_plain(&format!("{object:#}\n"))?;
        return Ok(status);
    }
    let mut report = Text::new();
    for entry @ WrittenEntry { at, text, .. } in entries {
        let line = entry.line_label();
        let at = time_as_written(*at);
        report.push(Tone::Heading, say!(locale, "without-entry", line, at, text));
        report.end_line();
    }
    for difference in &differences {
        report.plain(format!("  {}\n", difference.say(locale)));
    }
    if differences.is_empty() {
        report.plain(format!("  {}\n", say!(locale, "without-same")));
    }
    report.append(untested_section(&notes.untested, UNTESTED_MAX, locale));
    if let Some(sentence) = unexpected_sentence(&notes.unexpected, locale) {
        report.push(Tone::Bad, sentence);
        report.end_line();
    }
    output::print(&report)?;
    Ok(status)
}

/// The only entry with a line or a time.
fn find<'a>(name: EntryName, all: &'a [WrittenEntry], label: &str) -> Result<&'a WrittenEntry, CliError> {
    let (found, place): (Vec<_>, _) = match name {
        EntryName::Line(line) => {
            let written = all.iter().filter(|entry| entry.kind != EntryKind::Failure && entry.base.is_none());
            (written.filter(|entry| entry.lines.contains(&line)).collect(), format!("in line {line}"))
        }
        EntryName::Time(at) => {
            let timed = all.iter().filter(|entry| entry.kind != EntryKind::Process);
            // Reports give the times of random failures in whole minutes.
            let is_then = |entry: &&WrittenEntry| {
                let is_rounded =
                    entry.kind == EntryKind::Failure && at.as_nanos().is_multiple_of(MINUTE.as_nanos());
                if is_rounded { (at..at + MINUTE).contains(&entry.at) } else { entry.at == at }
            };
            (timed.filter(is_then).collect(), format!("at {}", time_as_written(at)))
        }
    };
    let (count, candidates) = match found[..] {
        [entry] => return Ok(entry),
        [] => ("no entry".to_owned(), all.iter().collect()),
        _ => (format!("{} entries", found.len()), found),
    };
    let help = match name {
        _ if all.is_empty() => "its timeline is empty".to_owned(),
        EntryName::Line(_) => {
            format!("give the time, or a line that has only one of these:{}", list(&candidates))
        }
        EntryName::Time(_) => format!("give the line of one of these:{}", list(&candidates)),
    };
    Err(CliError::refused(format!("the timeline of {label} has {count} {place}"), help))
}

/// Each entry on a new line.
fn list(entries: &[&WrittenEntry]) -> String {
    let row = |entry: &&WrittenEntry| {
        format!("\n  line {}, at {}: {}", entry.line_label(), time_as_written(entry.at), entry.text)
    };
    let mut rows: Vec<String> = entries.iter().take(CANDIDATES_MAX).map(row).collect();
    if entries.len() > CANDIDATES_MAX {
        rows.push(format!("\n  ... and {} more", entries.len() - CANDIDATES_MAX));
    }
    rows.concat()
}
