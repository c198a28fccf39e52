//! Checks the figures that came with a recording.
//!
//! They have the same names and definitions as the figures that are derived here from its events, so the
//! values must be equal. If not, either the recording is damaged or a definition differs, and a comparison
//! with a simulation would prove nothing.
use serde_json::Value;

use super::figures::{self, Figure};
use super::probes;
use super::recording::TimelineRecording;

/// Figures that are inputs, or that only the recorder could observe.
const NOT_DERIVED: [&str; 17] = [
    "expiry_predicted_ms",
    "failed_writes_found_applied_at_end",
    "last_heartbeat_ms",
    "manager_off_ms",
    "manager_on_ms",
    "period_ms",
    "process_ready_ms",
    "process_start_ms",
    "process_stopped_ms",
    "raft_follower_ms",
    "read_errors",
    "removed_node_heartbeats_accepted_after_removal",
    "restart_ms",
    "return_ms",
    "slots_kept",
    "slots_removed",
    "write_errors",
];
/// A manager writes two lines of its log at slightly different times.
const STEP_DOWN_TOLERANCE_MS: f64 = 1.0;
/// Times are recorded with one decimal.
const TOLERANCE_MS: f64 = 0.11;

/// Compares all figures that came with a recording, and returns the names of those that are unknown here.
///
/// # Errors
/// If a figure has another value here, or if no figure can be derived.
pub(super) fn check(recording: &TimelineRecording) -> Result<Vec<String>, String> {
    let table = figures::of(&recording.history, recording);
    if table.figures.is_empty() {
        return Err("no figure can be derived from this run".to_owned());
    }
    let mut unknown = Vec::new();
    for (name, recorded) in &recording.derived {
        if NOT_DERIVED.contains(&name.as_str()) || probes::is_figure(name) {
            continue;
        }
        if !table.tried.contains(name) {
            unknown.push(name.clone());
            continue;
        }
        let ours = table.figures.get(name);
        if !ours.is_some_and(|ours| is_equal(name, ours, recorded)) {
            let ours = ours.map_or_else(|| "nothing".to_owned(), Figure::to_string);
            return Err(format!("derived.{name} is {recorded}, but the events of the recording give {ours}"));
        }
    }
    Ok(unknown)
}

fn is_equal(name: &str, ours: &Figure, recorded: &Value) -> bool {
    match (ours, recorded) {
        (Figure::Time(ours), Value::Number(recorded)) => {
            let tolerance = if name == "step_down_ms" { STEP_DOWN_TOLERANCE_MS } else { TOLERANCE_MS };
            recorded.as_f64().is_some_and(|recorded| (ours - recorded).abs() < tolerance)
        }
        (Figure::Count(ours), Value::Number(recorded)) => Some(*ours) == recorded.as_i64(),
        (Figure::Text(ours), recorded) => *ours == canonical(name, recorded),
        (Figure::Time(_) | Figure::Count(_), _) => false,
    }
}

/// The canonical text of a figure. Which node runs how many tasks is random, so such maps are compared by
/// their counts only.
fn canonical(name: &str, value: &Value) -> String {
    match value {
        Value::Array(items) => {
            let text = |item: &Value| match item {
                Value::String(text) => Some(text.clone()),
                burst => Some(burst.get("tasks")?.to_string()),
            };
            items.iter().filter_map(text).collect::<Vec<String>>().join(", ")
        }
        Value::Object(images) if name == "running_images_end" => {
            let texts = images.iter().map(|(image, count)| format!("{image} x {count}"));
            texts.collect::<Vec<String>>().join(", ")
        }
        Value::Object(map) => {
            let mut counts: Vec<u64> = map.values().filter_map(Value::as_u64).collect();
            counts.sort_unstable();
            format!("{counts:?}")
        }
        other => other.to_string(),
    }
}
