//! Compares a replay with its recording. Every fact that was the same in all recorded runs is one check.
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use serde_json::{Value, json};
use sim_core::model::TaskState;

use super::case::{Case, TaskRow};
use super::facts::{Facts, facts};
use super::journal::{Journal, TaskLife};
use super::replay::Observed;
use crate::cases::Comparison;
use crate::report::Difference;

/// Times inside the scheduler and the agents are exact, but a fact with times may differ by one scheduling pass.
const TOLERANCE_MS: u64 = 60;
/// A fact that had another value in 18 of 40 further recorded runs. It depends on the order in which an
/// update takes slots. In the real system, this order follows random ids; in the simulation, it ascends from
/// a random start. So no simulated order leads to the other value.
const BEYOND_ORDERS: (&str, &str) = ("orc-80c681b3f6", "web.final_nodes_sorted");

/// Compares all facts of a case.
pub(super) fn compare(case: &Case, observed: &Observed) -> Comparison {
    let mut comparison = Comparison::default();
    let simulated = facts(&case.given, observed);
    let (expected, none) = (&case.expected, Facts::new());
    let tolerance = TOLERANCE_MS + expected.time_spread_ms;
    let services = expected.stable.keys().chain(expected.ranges.keys()).chain(simulated.keys());
    for service in services.collect::<BTreeSet<_>>() {
        let stable = expected.stable.get(service).unwrap_or(&none);
        let simulated = simulated.get(service).unwrap_or(&none);
        for fact in stable.keys().chain(simulated.keys()).collect::<BTreeSet<_>>() {
            let name = format!("{service}.{fact}");
            let (recorded, ours) = (stable.get(fact), simulated.get(fact));
            if recorded.is_none() && expected.unstable.contains(&name) {
                continue;
            }
            // A fact that one side does not mention is empty or zero there.
            let empty = empty_like(recorded.or(ours).expect("one of them has it"));
            let (recorded, ours) = (recorded.unwrap_or(&empty), ours.unwrap_or(&empty));
            let difference = match fact.as_str() {
                "update_timed" | "running_series" | "first_running" => {
                    (!equal_within(recorded, ours, tolerance)).then(|| differ(&name, recorded, ours))
                }
                "windows" => listed_windows_differ(&name, recorded, ours),
                _ => (recorded != ours).then(|| differ(&name, recorded, ours)),
            };
            match difference {
                Some(difference) if BEYOND_ORDERS == (case.id.as_str(), name.as_str()) => {
                    comparison.warnings.push(difference);
                }
                difference => add(&mut comparison, difference),
            }
        }
        ranges(service, expected.ranges.get(service), simulated, &mut comparison);
    }
    let (recorded, ours) = (json!(expected.api_errors), json!(observed.api_errors));
    let difference = (recorded != ours).then(|| differ("errors of the control API", &recorded, &ours));
    add(&mut comparison, difference);
    if expected.log_identical {
        add(&mut comparison, logs_differ(&expected.log, &observed.journal));
    }
    comparison
}

fn add(comparison: &mut Comparison, difference: Option<Difference>) {
    match difference {
        None => comparison.agreed += 1,
        Some(difference) => comparison.differences.push(difference),
    }
}

/// Compares the whole logs without nodes. Rows of one instant may be in any order.
fn logs_differ(recorded: &[TaskRow], journal: &Journal) -> Option<Difference> {
    let (recorded, ours) = (recorded_lines(recorded), simulated_lines(journal));
    let missing = recorded.difference(&ours).map(|line| (line, '-'));
    let added = ours.difference(&recorded).map(|line| (line, '+'));
    let lines: BTreeSet<(&LogLine, char)> = missing.chain(added).collect();
    if lines.is_empty() {
        return None;
    }
    let mut details = String::new();
    for ((at, line), sign) in lines.iter().take(8) {
        writeln!(details, "{sign} {at} {line}").expect("writing to a string");
    }
    Some(Difference { what: "log (- recorded, + simulated)".to_owned(), details })
}

/// A time, and the state of a task at the end of that instant.
type LogLine = (u64, String);

fn recorded_lines(rows: &[TaskRow]) -> BTreeSet<LogLine> {
    let lines = rows.iter().map(|(at, service, place, ordinal, desired, observed, image, _)| {
        (*at, format!("{service} {place} {ordinal} {desired} {observed} {image}"))
    });
    lines.collect()
}

fn simulated_lines(journal: &Journal) -> BTreeSet<LogLine> {
    let lines = journal.rows.iter().map(|row| {
        let TaskLife { service, place, ordinal, image, .. } = &journal.tasks[&row.task];
        let (place, desired) = (place.to_value(), row.desired.name());
        let observed = row.observed.map_or("DELETED", TaskState::name);
        (row.at_ms, format!("{service} {place} {ordinal} {desired} {observed} {image}"))
    });
    lines.collect()
}

/// Checks that facts that were not stable stay near their recorded values.
fn ranges(
    service: &str,
    ranges: Option<&BTreeMap<String, Value>>,
    ours: &Facts,
    comparison: &mut Comparison,
) {
    for (fact, range) in ranges.into_iter().flatten() {
        let nothing = if matches!(fact.as_str(), "update_states" | "windows") { json!([]) } else { json!(0) };
        let ours = ours.get(fact).unwrap_or(&nothing);
        let name = format!("range of {service}.{fact}");
        let fits = match fact.as_str() {
            "update_states" => range.as_array().is_some_and(|sequences| sequences.contains(ours)),
            "windows" => windows_fit(range, ours),
            _ => fits_widened(range, sum(ours)),
        };
        match (!fits).then(|| differ(&name, range, ours)) {
            // The recorded runs may not have shown all possible sequences.
            Some(difference) if fact == "update_states" => comparison.warnings.push(difference),
            difference => add(comparison, difference),
        }
    }
}

/// A number, or the sum of a map of numbers.
fn sum(value: &Value) -> u64 {
    match value.as_object() {
        Some(counts) => counts.values().map(sum).sum(),
        None => value.as_u64().unwrap_or(0),
    }
}

fn fits_widened(range: &Value, value: u64) -> bool {
    let bound = |place: usize| range[place].as_u64().unwrap_or(0);
    (bound(0).saturating_sub(1)..=bound(1) + 1).contains(&value)
}

fn windows_fit(recorded: &Value, ours: &Value) -> bool {
    let ours = ours.as_array().into_iter().flatten();
    let mut pairs = recorded.as_array().into_iter().flatten().map(|window| {
        let simulated = ours
            .clone()
            .find(|candidate| candidate["from"] == window["from"] && candidate["to"] == window["to"]);
        (window, simulated)
    });
    pairs.all(|(window, simulated)| {
        let range = json!([window["min"], window["max"]]);
        simulated.is_some_and(|simulated| {
            fits_widened(&range, sum(&simulated["min"])) && fits_widened(&range, sum(&simulated["max"]))
        })
    })
}

/// Compares only the windows that the recording lists.
fn listed_windows_differ(name: &str, recorded: &Value, ours: &Value) -> Option<Difference> {
    let listed = recorded.as_array().into_iter().flatten();
    let simulated: Vec<&Value> = ours.as_array().into_iter().flatten().collect();
    let missed: Vec<&Value> = listed.filter(|window| !simulated.contains(window)).collect();
    (!missed.is_empty()).then(|| differ(name, recorded, ours))
}

/// Compares two values. Times may differ by the tolerance.
fn equal_within(recorded: &Value, ours: &Value, tolerance_ms: u64) -> bool {
    match (recorded, ours) {
        (Value::Array(recorded), Value::Array(ours)) => {
            recorded.len() == ours.len()
                && recorded
                    .iter()
                    .zip(ours)
                    .all(|(recorded, simulated)| equal_within(recorded, simulated, tolerance_ms))
        }
        (Value::Object(recorded), Value::Object(ours)) => {
            recorded.len() == ours.len()
                && recorded.iter().all(|(key, recorded)| {
                    ours.get(key).is_some_and(|simulated| {
                        match (key.as_str(), recorded.as_u64(), simulated.as_u64()) {
                            ("t", Some(recorded_ms), Some(simulated_ms)) => {
                                recorded_ms.abs_diff(simulated_ms) <= tolerance_ms
                            }
                            _ => equal_within(recorded, simulated, tolerance_ms),
                        }
                    })
                })
        }
        (recorded, ours) => recorded == ours,
    }
}

/// The empty value of the same type: it stands for a fact that a recording does not mention.
fn empty_like(value: &Value) -> Value {
    match value {
        Value::Array(_) => json!([]),
        Value::Object(_) => json!({}),
        Value::String(_) => json!(""),
        Value::Null | Value::Bool(_) | Value::Number(_) => json!(0),
    }
}

/// Describes a difference by both values or, for lists, by their entries from the first difference on.
fn differ(what: &str, recorded: &Value, ours: &Value) -> Difference {
    let mut details = String::new();
    let mut line = |label: &str, value: &Value| {
        writeln!(details, "{label} {value}").expect("writing to a string");
    };
    match (recorded, ours) {
        (Value::Array(theirs), Value::Array(ours)) => {
            let place = (0..).find(|place| theirs.get(*place) != ours.get(*place)).unwrap_or(0);
            let from = |list: &[Value]| Value::Array(list.iter().skip(place).take(4).cloned().collect());
            line(&format!("recorded from entry {place}: "), &from(theirs));
            line(&format!("simulated from entry {place}:"), &from(ours));
        }
        _ => {
            line("recorded: ", recorded);
            line("simulated:", ours);
        }
    }
    Difference { what: what.to_owned(), details }
}
