//! Compares what the docker client prints, line by line.
//!
//! Ids, times and the numbers of replicas do not count, nor does the order of the lines: they are left to chance.
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use sim_core::model::Fact;

use super::recording::EngineRecording;
use super::{EngineOptions, Verdict};

/// Prompts of the recorded client that got no answer.
const QUESTION: &str = "[y/N]";

/// Repeats the commands of a run at the same times, and compares all outputs. The second value says what is left out.
pub(super) fn compare(run: &EngineRecording, options: &EngineOptions) -> (Verdict, Option<String>) {
    let typed = |event: &Value| {
        let output = event["output"].as_array()?.iter().filter_map(Value::as_str);
        let output = output.collect::<Vec<_>>().join("\n");
        let line = event["command"].as_str()?.strip_prefix("docker ")?.to_owned();
        Some((event["ms"].as_u64()?, line, output))
    };
    let events = run.timeline.iter().map(|event| json!(event));
    let all: Vec<(u64, String, String)> = events.filter_map(|event| typed(&event)).collect();
    let (left_out, typed): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|(_, _, output)| output.ends_with(QUESTION));
    let left_out = left_out.first().map(|(_, line, _)| format!("the prompt of `{line}` got no answer"));
    let timeline: Vec<Value> = typed
        .iter()
        .enumerate()
        .map(|(number, (ms, line, _))| {
            json!({ "at": format!("{ms}ms"), "id": format!("c{number}"), "docker": line })
        })
        .collect();
    let end = typed.last().map_or(0, |(ms, _, _)| ms + 1_000);
    let scenario = json!({
        "name": "recorded",
        "cluster": { "managers": ["h1"] },
        "timeline": timeline,
        "until": format!("{end}ms"),
    });
    let mut difference = None;
    for seed in options.seeds.clone() {
        let outputs = match printed(&scenario, seed) {
            Ok(outputs) => outputs,
            Err(error) => return (Verdict::NotCompared(error), left_out),
        };
        difference = typed.iter().zip(&outputs).find_map(|((_, line, recorded), simulated)| {
            let (recorded, simulated) = (output_lines(recorded), output_lines(simulated));
            let only = |left: &BTreeSet<String>, right: &BTreeSet<String>| {
                left.difference(right).next().map_or("nothing else".to_owned(), |line| format!("`{line}`"))
            };
            (recorded != simulated).then(|| {
                let (only_recorded, only_simulated) =
                    (only(&recorded, &simulated), only(&simulated, &recorded));
                format!("`{line}`: recorded {only_recorded}, simulated {only_simulated}")
            })
        });
        if difference.is_none() {
            return (Verdict::Agrees, left_out);
        }
    }
    (difference.map_or(Verdict::Agrees, Verdict::Differs), left_out)
}

/// The output of each command, in order.
fn printed(scenario: &Value, seed: u64) -> Result<Vec<String>, String> {
    let recording = crate::scenario::record(&crate::scenario::parse_seeded(scenario, seed)?);
    let mut outputs = BTreeMap::new();
    for record in &recording.facts {
        if let Fact::Answer { command, stdout, stderr, .. } = &record.fact {
            outputs.insert(*command, format!("{stdout}{stderr}"));
        }
    }
    Ok(outputs.into_values().collect())
}

/// The lines of an output without what differs between two runs. The fields of JSON come with their paths.
#[must_use]
pub fn output_lines(output: &str) -> BTreeSet<String> {
    match serde_json::from_str::<Value>(output) {
        Ok(value) => {
            let mut found = BTreeSet::new();
            fields(&value, "", &mut found);
            found
        }
        Err(_) => output.lines().map(masked).filter(|line| !line.is_empty()).collect(),
    }
}

fn fields(value: &Value, path: &str, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(object) if !object.is_empty() => {
            // The recorded client was older than the engines, and did not know this field of networks.
            let shown =
                object.iter().filter(|(name, value)| !(*name == "Status" && value.get("IPAM").is_some()));
            for (name, value) in shown {
                fields(value, &format!("{path}.{}", masked(name)), found);
            }
        }
        Value::Array(items) if !items.is_empty() => {
            items.iter().for_each(|item| fields(item, &format!("{path}[]"), found));
        }
        Value::Null
        | Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => {
            found.insert(format!("{path}: {}", masked(&value.to_string())));
        }
    }
}

/// A line with single blanks, in which ids, times and the numbers of replicas have only their kind.
fn masked(line: &str) -> String {
    let words: Vec<&str> = line.split_whitespace().collect();
    let is_unit = |word: &&str| ["second", "minute", "hour"].iter().any(|unit| word.starts_with(unit));
    let masked = words.iter().enumerate().map(|(place, word)| match words.get(place + 1) {
        Some(next) if is_unit(next) => "<n>".to_owned(),
        _ if is_unit(word) => "seconds".to_owned(),
        _ => masked_word(word),
    });
    masked.collect::<Vec<_>>().join(" ")
}

fn masked_word(word: &str) -> String {
    let bare = word.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    if bare.ends_with('Z') && bare.contains('T') && bare.starts_with(|c: char| c.is_ascii_digit()) {
        return word.replace(bare, "<time>");
    }
    let mut text = String::new();
    let mut is_name = false;
    for part in word.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
        let end = part.trim_end_matches(|c: char| !c.is_ascii_alphanumeric()).len();
        let (part, sign) = part.split_at(end);
        let is_number = !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
        // The number of a replica stands behind the name of its service.
        text.push_str(if is_id(part) {
            "<id>"
        } else if is_name && is_number {
            "<n>"
        } else {
            part
        });
        text.push_str(sign);
        is_name = sign == "." && !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphabetic());
    }
    text
}

/// True for the id of an object or of a container, whole or cut.
fn is_id(part: &str) -> bool {
    let is_mixed =
        part.contains(|c: char| c.is_ascii_digit()) && !part.contains(|c: char| c.is_ascii_uppercase());
    is_mixed && matches!(part.len(), 12 | 25 | 64)
}
