//! The report of `test` as text, as JSON and as JUnit XML.
use std::io;

use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};
use reports::{Text, Tone};
use serde_json::{Value, json};

use super::results::{Problem, RunResult, ScenarioResults, stretches};
use crate::{output, secrets};

/// The most stretches of seeds that a heading lists.
const STRETCHES_MAX: usize = 8;

/// A heading for each group of runs that have ended alike, with the lines of its first run.
pub(super) fn text(results: &ScenarioResults<'_>) -> Text {
    let mut text = Text::new();
    let mut groups = results.groups();
    groups.sort_by_key(|group| !group[0].passed());
    for group in groups {
        let first = group[0];
        match first.passed() {
            true => text.push(Tone::Good, "PASS"),
            false => text.push(Tone::Bad, "FAIL"),
        }
        text.plain(format!(" {}", results.scenario.name));
        text.push(Tone::Faint, format!(" ({})", seeds(&group, results.runs.len())));
        text.end_line();

        if !first.passed() && group.len() > 1 {
            text.push(Tone::Faint, format!("  With seed {}:", first.seed));
            text.end_line();
        }
        text.append(if first.passed() { first.details() } else { results.explanation(first) });
    }
    for run in results.runs {
        text.append(run.tie_remarks.clone());
    }
    text
}

/// `seed 7`, `seeds 0 to 49`, or `4 of 50 seeds: 3, 7 to 9`.
fn seeds(group: &[&RunResult], all: usize) -> String {
    let stretches = stretches(group);
    let mut parts = Vec::new();
    for stretch in stretches.iter().take(STRETCHES_MAX) {
        parts.push(match stretch.end - stretch.start {
            0 | 1 => stretch.start.to_string(),
            2 => format!("{}, {}", stretch.start, stretch.end - 1),
            _ => format!("{} to {}", stretch.start, stretch.end - 1),
        });
    }
    parts.extend((stretches.len() > STRETCHES_MAX).then(|| "...".to_owned()));

    let list = parts.join(", ");
    match group.len() {
        1 => format!("seed {list}"),
        count if count == all => format!("seeds {list}"),
        count => format!("{count} of {all} seeds: {list}"),
    }
}

pub(super) fn json(all: &[ScenarioResults<'_>]) -> Value {
    let (runs, failed) = totals(all);
    json!({
        "schema": "swarm-sim/test/1",
        "passed": runs - failed,
        "failed": failed,
        "scenarios": all.iter().map(scenario_json).collect::<Value>(),
    })
}

fn scenario_json(results: &ScenarioResults<'_>) -> Value {
    let mut runs = Vec::new();
    for run in results.runs {
        let trace_hash = run.trace_hash.map(|hash| format!("{hash:016x}"));
        runs.push(json!({ "seed": run.seed, "passed": run.passed(), "trace_hash": trace_hash }));
    }

    let mut failures = Vec::new();
    for group in results.groups().iter().filter(|group| !group[0].passed()) {
        let problem = |Problem { kind, place, message, .. }: Problem| {
            let (file, line) =
                place.map_or((results.file.to_owned(), None), |(file, line)| (file, Some(line)));
            json!({ "kind": kind.name(), "file": file, "line": line, "message": secrets::mask(&message) })
        };
        failures.push(json!({
            "seeds": group.iter().map(|run| run.seed).collect::<Value>(),
            "problems": group[0].all_problems().into_iter().map(problem).collect::<Value>(),
            "text": secrets::mask(&results.explanation(group[0]).to_string()),
            "replay": secrets::mask(&results.replay(group[0])),
        }));
    }
    json!({ "name": results.scenario.name, "file": results.file, "runs": runs, "failures": failures })
}

/// A suite for each scenario, and a case for each seed. It has no times, so that equal runs give equal bytes.
pub(super) fn junit(all: &[ScenarioResults<'_>], out: &mut dyn io::Write) -> io::Result<()> {
    let mut writer = Writer::new_with_indent(&mut *out, ' ', 2);
    writer.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;

    let (runs, failed) = totals(all);
    let counts = [("tests", &*runs.to_string()), ("failures", &*failed.to_string()), ("errors", "0")];
    let suites =
        writer.create_element("testsuites").with_attribute(("name", "swarm-sim")).with_attributes(counts);
    suites.write_inner_content(|writer| all.iter().try_for_each(|results| write_suite(results, writer)))?;
    writeln!(out)
}

fn write_suite(results: &ScenarioResults<'_>, writer: &mut Writer<impl io::Write>) -> io::Result<()> {
    let (name, file) = (&results.scenario.name, as_xml(results.file));
    let counts = [
        ("tests", &*results.runs.len().to_string()),
        ("failures", &*results.failed().to_string()),
        ("errors", "0"),
    ];
    let suite =
        writer.create_element("testsuite").with_attribute(("name", name.as_str())).with_attributes(counts);
    suite.write_inner_content(|writer| {
        for run in results.runs {
            let title = format!("{name} (seed {})", run.seed);
            let case =
                writer.create_element("testcase").with_attributes([("name", &*title), ("classname", &*file)]);
            match run.all_problems().first() {
                None => case.write_empty()?,
                Some(problem) => case.write_inner_content(|writer| {
                    write_failure(problem, &results.explanation(run), writer)
                })?,
            };
        }
        Ok(())
    })?;
    Ok(())
}

fn write_failure(first: &Problem, lines: &Text, writer: &mut Writer<impl io::Write>) -> io::Result<()> {
    let place = first.place.as_ref().map(|(file, line)| format!("{file}:{line}: ")).unwrap_or_default();
    let message = as_xml(&format!("{place}{}", first.message));
    let failure = writer
        .create_element("failure")
        .with_attributes([("type", first.kind.name()), ("message", &message)]);
    failure.write_text_content(BytesText::new(&as_xml(&lines.to_string())))?;
    Ok(())
}

/// A text without its secrets, which escaping would hide from the mask of the output, and without what XML cannot contain.
fn as_xml(text: &str) -> String {
    output::escape_controls(&secrets::mask(text)).replace(['\u{fffe}', '\u{ffff}'], "\u{fffd}")
}

/// The numbers of all runs, and of those that have failed.
pub(super) fn totals(all: &[ScenarioResults<'_>]) -> (usize, usize) {
    (all.iter().map(|results| results.runs.len()).sum(), all.iter().map(ScenarioResults::failed).sum())
}
