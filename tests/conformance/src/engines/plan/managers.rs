//! Managers that lose the leadership.
use serde_json::json;

use super::{ACTION_MS, File, Measure, Plan, number, unknown};
use crate::engines::recording::EngineRecording;

/// Nothing becomes healthy before the first check, which comes after this time.
const FIRST_CHECK: &str = "45s";

pub(super) fn lost_while_starting(recording: &EngineRecording) -> Result<Plan, String> {
    let place = match recording.variant.as_str() {
        "leader loses power, tasks on a worker" => "node.role==worker",
        "leader loses power, tasks on the other managers and on a worker" => "node.hostname!=h1",
        other => return Err(unknown(other)),
    };
    let mut file = File::new(recording);
    let replicas = recording.history.services.get("slow").map_or(3, |slots| slots.len());
    let flags = format!("--replicas {replicas} --constraint {place} --health-cmd check");
    let flags = format!("{flags} --health-interval {FIRST_CHECK}");
    file.docker(ACTION_MS - 5_000, &format!("service create --detach --name slow {flags} app"));
    file.fault(ACTION_MS, json!({ "crash": "h1" }));
    Ok(file.finish())
}

/// The leader is cut off, and then its successor, until a manager leads for the second time. Which one succeeds is
/// decided by an election, so there is a plan for each.
pub(super) fn second_time_leader(recording: &EngineRecording) -> Result<Vec<Plan>, String> {
    let mode = match recording.variant.split_once(", ") {
        None if recording.variant == "global-job" => "--mode global-job".to_owned(),
        Some(("replicated-job", replicas)) => {
            let replicas = replicas.trim_end_matches('s');
            let replicas = number(replicas, "", " replica").ok_or_else(|| unknown(&recording.variant))?;
            format!("--mode replicated-job --replicas {replicas}")
        }
        _ => return Err(unknown(&recording.variant)),
    };
    let plan = |successor: &str| {
        let mut file = File::new(recording);
        // The recorded program runs for three seconds.
        file.image("app", json!({ "exit": { "code": 0, "after": "3s" } }));
        let job = format!("service create --detach {mode}");
        file.docker(0, &format!("{job} --name before app"));
        for (at, leader) in [(20_000, "h1"), (60_000, successor)] {
            file.fault(at, json!({ "cut": [leader, "all"] }));
            file.fault(at + 20_000, json!({ "heal": [leader, "all"] }));
        }
        file.docker(110_000, &format!("{job} --name job app"));
        file.action_ms = Some(110_000);
        file.plan.measure = Measure::Job;
        file.plan.leads_again = true;
        file.finish()
    };
    let managers = recording.managers();
    Ok(managers.iter().filter(|host| *host != "h1").map(|host| plan(host)).collect())
}
