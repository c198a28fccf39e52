//! Storms as the runs of a sweep, and what they say together.
use std::collections::BTreeMap;
use std::fmt::Display;

use reports::counted;
use sim_core::invariants::{Exception, scheduling_invariants};
use storms::{Excuse, StormReport, Waiver};

use crate::rows::Row;
use crate::storm_activity;

/// The number of seeds that are listed for one reason.
const LISTED: usize = 10;

impl Row {
    /// The row of a storm. What made it fail is its only expectation. Its metrics are `excused{reason=NAME}` and
    /// `unchecked{reason=NAME}`, with the value 1, for the reasons that apply. `exercised{invariant=NAME}` and
    /// `exceptions{reason=NAME}` count the checks in which an invariant of scheduling could have failed, or needed an exception.
    #[must_use]
    pub fn of_storm(seed: u64, report: &StormReport) -> Self {
        let failure = report.outcome.failure.as_ref();
        let excuses = report.outcome.excuses.iter().map(excuse_key);
        let reasons = excuses.chain(report.waivers.iter().map(waiver_key));
        let mut figures: BTreeMap<String, f64> = reasons.map(|name| (name, 1.0)).collect();
        figures.extend(storm_activity::figures(&report.activity));
        for (invariant, checks) in &report.coverage.exercised {
            figures.insert(exercised_key(invariant), *checks as f64);
        }
        for (exception, name) in Exception::ALL {
            figures.extend(
                report.coverage.exceptions.get(exception).map(|uses| (exception_key(name), *uses as f64)),
            );
        }
        Row {
            seed,
            parameters: BTreeMap::new(),
            hash: format!("{:016x}", report.trace_hash),
            passed: failure.is_none(),
            expectations: failure
                .map(|failed| (failed.finding.to_string(), Some(false)))
                .into_iter()
                .collect(),
            figures,
        }
    }
}

fn excuse_key(excuse: &Excuse) -> String {
    format!("excused{{reason={}}}", excuse.name())
}

fn waiver_key(waiver: &Waiver) -> String {
    format!("unchecked{{reason={}}}", waiver.name())
}

fn exercised_key(invariant: &str) -> String {
    format!("exercised{{invariant={}}}", invariant.replace(' ', "-"))
}

fn exception_key(name: &str) -> String {
    format!("exceptions{{reason={name}}}")
}

fn never_exercised(rows: &[Row]) -> Vec<&'static str> {
    let has = |key: String| rows.iter().any(|row| row.figures.get(&key).is_some_and(|count| *count > 0.0));
    scheduling_invariants().filter(|name| !has(exercised_key(name))).collect()
}

/// True if no storm had tasks or faults, or if the check `is_strict` and none has exercised some invariant.
#[must_use]
pub fn storms_left_untested(rows: &[Row], is_strict: bool) -> bool {
    storm_activity::is_empty(rows) || is_strict && !never_exercised(rows).is_empty()
}

/// Which invariants of scheduling the storms never exercised, and a table of the exceptions that they needed.
#[must_use]
pub fn storm_coverage(rows: &[Row]) -> String {
    let counts = |key: String| {
        rows.iter().filter_map(move |row| row.figures.get(&key).copied()).filter(|count| *count > 0.0)
    };
    let all = scheduling_invariants().count();
    let idle = never_exercised(rows);
    let mut text = match idle.len() {
        0 => format!("All {all} invariants of scheduling were exercised.\n"),
        count => {
            format!("Never exercised ({count} of {all} invariants of scheduling):\n  {}\n", idle.join("\n  "))
        }
    };
    let mut table = String::new();
    for (_, name) in Exception::ALL {
        let uses = counts(exception_key(name));
        let (storms, checks) = (uses.clone().count(), uses.sum::<f64>());
        if storms > 0 {
            table += &format!("  {name:<20}{storms:>8}{checks:>11}\n");
        }
    }
    if !table.is_empty() {
        text += "Exceptions that Swarm itself makes (see \"What Swarm guarantees\" in the manual):\n";
        text += &format!("  {:<20}{:>8}{:>11}\n{table}", "exception", "storms", "checks");
    }
    text
}

/// The tolerated behaviour of the real system in the storms that passed: a line for each reason, with its first seeds. Empty if
/// there was nothing.
#[must_use]
pub fn storm_remarks(rows: &[Row]) -> String {
    let late = "Some that passed did not fully recover in time, but neither would the real system:";
    let spared = "Not checked where the real system gives no guarantee:";
    section(late, Excuse::ALL, excuse_key, rows) + &section(spared, Waiver::ALL, waiver_key, rows)
}

fn section<R: Display>(heading: &str, reasons: &[R], key_of: fn(&R) -> String, rows: &[Row]) -> String {
    let line = |reason| {
        let key = key_of(reason);
        let storms: Vec<&Row> =
            rows.iter().filter(|row| row.passed && row.figures.contains_key(&key)).collect();
        let mut seeds: Vec<String> = storms.iter().take(LISTED).map(|row| row.seed.to_string()).collect();
        if storms.len() > LISTED {
            seeds.push(format!("and {} more", storms.len() - LISTED));
        }
        (!storms.is_empty()).then(|| {
            format!("  {reason} ({}: {})\n", counted(storms.len() as u64, "storm"), seeds.join(", "))
        })
    };
    let lines: String = reasons.iter().filter_map(line).collect();
    if lines.is_empty() { lines } else { format!("{heading}\n{lines}") }
}

#[cfg(test)]
mod tests {
    use sim_core::model::Sabotage;
    use storms::report;

    use super::*;

    #[test]
    fn reasons_are_listed_only_for_storms_that_passed() {
        let row = Row::of_storm(6_182, &report(6_182, 10, Sabotage::default()));
        assert!(row.passed && row.figures.contains_key("excused{reason=late-leader}"), "{row:?}");
        let rows: Vec<Row> = (0..13).map(|seed| Row { seed, passed: seed > 0, ..row.clone() }).collect();
        let remarks = storm_remarks(&rows);
        assert!(
            remarks.contains("it late (12 storms: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, and 2 more)\n"),
            "{remarks}"
        );
        assert_eq!(storm_remarks(&rows[..1]), "");
    }
}
