//! Each key of the format and each kind of fault is translated, harmless or named, or it withholds the figures.
//! `testdata/kubernetes-keys.txt` has a case for each.
use std::collections::BTreeSet;

use scenarios::kubernetes::{self, Comparison, End, Measure, Value};
use serde_json::Value as Json;

use super::parse;

const CASES: &str = include_str!("../../testdata/kubernetes-keys.txt");

/// The class, the keys and the part of a scenario of each line. The first is the base.
fn cases() -> impl Iterator<Item = [&'static str; 3]> {
    let lines = CASES.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.splitn(3, ' ').collect::<Vec<_>>().try_into().expect(line))
}

fn merge(into: &mut Json, part: &Json) {
    for (key, value) in part.as_object().into_iter().flatten().filter(|(key, _)| *key != "with") {
        match (&mut into[key], value) {
            (Json::Array(entries), Json::Array(more)) if key == "timeline" => {
                entries.extend(more.iter().cloned())
            }
            (table @ Json::Object(_), Json::Object(_)) => merge(table, value),
            (other, _) => *other = value.clone(),
        }
    }
}

/// The paths of all keys that have no keys below them.
fn leaves(schema: &Json, node: &Json, path: &str, all: &mut BTreeSet<String>) {
    if path.starts_with("cluster.managers.") || path.starts_with("images.on.") {
        return;
    }
    let referred = node["$ref"].as_str().and_then(|pointer| schema.pointer(&pointer[1..]));
    let forms = ["allOf", "anyOf", "oneOf"].into_iter().filter_map(|key| node[key].as_array()).flatten();
    for form in forms.chain(referred).chain(node.get("items")).chain(node.get("additionalProperties")) {
        leaves(schema, form, path, all);
    }
    for (key, below) in node["properties"].as_object().into_iter().flatten() {
        let key_path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
        if !key_path.starts_with("cluster.managers.") && !key_path.starts_with("images.on.") {
            all.remove(path);
            all.insert(key_path.clone());
            leaves(schema, below, &key_path, all);
        }
    }
}

#[test]
fn every_key_has_a_case() {
    let (schema, mut all) = (serde_json::to_value(scenarios::json_schema()).expect("JSON"), BTreeSet::new());
    leaves(&schema, &schema, "", &mut all);
    assert!(all.contains("timeline.fault.kill_task") && all.len() > 150, "{all:?}");
    let listed: Vec<&str> = cases().skip(1).flat_map(|[_, keys, _]| keys.split(',')).collect();
    let covers = |prefix: &str, key: &str| {
        key.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    let missing: Vec<_> = all.iter().filter(|key| !listed.iter().any(|prefix| covers(prefix, key))).collect();
    let unknown: Vec<_> = listed.iter().filter(|prefix| !all.iter().any(|key| covers(prefix, key))).collect();
    assert!(
        missing.is_empty() && unknown.is_empty(),
        "without a case: {missing:?}; not in the format: {unknown:?}"
    );
}

fn is_harmless(control: &Comparison, case: &Comparison) -> bool {
    use Measure::{Completions, Downtime, RequestsLost, ServingAtEnd, TimeToHeal, TimeToUpdate};
    let judged = [TimeToHeal, Downtime, TimeToUpdate, ServingAtEnd, Completions, RequestsLost];
    control.metrics().iter().filter(|metric| judged.contains(&metric.measure)).all(|metric| {
        match (&metric.swarm, case.metric(metric.measure, &metric.subject).map(|actual| &actual.swarm)) {
            (Value::Time(expected), Some(Value::Time(actual))) => {
                expected.as_millis().abs_diff(actual.as_millis()) <= 1_000
            }
            (Value::Count(expected), Some(Value::Count(actual))) if metric.measure == RequestsLost => {
                expected.abs_diff(*actual) <= 3
            }
            (expected, actual) => Some(expected) == actual,
        }
    })
}

#[test]
fn every_case_has_its_class() {
    let mut cases =
        cases().map(|[class, keys, text]| (class, keys, scenarios::edit::value(text).expect(text)));
    let (.., base) = cases.next().expect("the base");
    let compare = |file: &Json| kubernetes::compare(&parse(&file.to_string()), End::WhenSettled);
    let wrong = effort::rows(cases).filter(|(class, _, part)| {
        let mut file = base.clone();
        merge(&mut file, &part["with"]);
        let control = compare(&file);
        merge(&mut file, part);
        let case = compare(&file);
        let (before, after, has_figures) = (control.json(), case.json(), case.withheld().is_empty());
        let values = |comparison: &Comparison| {
            comparison.metrics().iter().map(|metric| metric.kubernetes.clone()).collect::<Vec<_>>()
        };
        let [known, named] = [&before, &after].map(|json| json["not_translated"].as_array().expect("a list"));
        let holds = match *class {
            "translated" => {
                has_figures
                    && (before["trace_hash"] != after["trace_hash"] || values(&control) != values(&case))
            }
            "harmless" => has_figures && is_harmless(&control, &case),
            "swarm" => has_figures && named.iter().any(|note| !known.contains(note)),
            "withholds" => {
                control.withheld().is_empty() && !has_figures && values(&case).contains(&Value::NotSimulated)
            }
            other => panic!("unknown class `{other}`"),
        };
        !holds
    });
    assert_eq!(wrong.map(|(class, keys, _)| format!("{class} {keys}")).collect::<Vec<_>>(), [""; 0]);
}
