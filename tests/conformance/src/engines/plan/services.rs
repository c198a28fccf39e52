//! Updates of services: published ports and environment variables.
use std::fmt::Write as _;

use serde_json::json;

use super::{ACTION_MS, File, Measure, Plan, number, unknown};
use crate::engines::recording::EngineRecording;

const HOST_PORT: &str = "mode=host,published=80,target=80";

/// Updates of one service, and the time between them: enough to replace its task.
const UPDATES: i64 = 20;
const UPDATE_EVERY_MS: i64 = 20_000;

pub(super) fn mesh_to_host_port(recording: &EngineRecording) -> Result<Plan, String> {
    let variant = recording.variant.as_str();
    let mut file = File::new(recording);
    if variant.starts_with("service rm of the mesh service, at once a host-mode service") {
        let place = "--constraint node.hostname==h2";
        file.docker(10_000, &format!("service create --detach --name a --publish 80:80 {place} app"));
        let create = format!("service create --detach --name b --publish {HOST_PORT} {place} app");
        file.timeline.push((ACTION_MS, json!({ "docker": ["service rm a", create] })));
        return Ok(file.finish());
    }
    let (mode, nodes) = variant
        .strip_prefix("update, ")
        .and_then(|rest| rest.split_once(", "))
        .ok_or_else(|| unknown(variant))?;
    let nodes = number(nodes, "", " nodes").ok_or_else(|| unknown(variant))?;
    file.workers = (2..=nodes.min(100)).map(|node| format!("h{node}")).collect();
    let replicas = mode.split_once(" replica").and_then(|(number, _)| number.parse::<u64>().ok());
    let flags = match (mode, replicas) {
        ("global", _) => "--mode global".to_owned(),
        (_, Some(replicas)) => format!("--replicas {replicas}"),
        _ => return Err(unknown(mode)),
    };
    file.docker(10_000, &format!("service create --detach --name web --publish 80:80 {flags} app"));
    file.docker(ACTION_MS, &format!("service update --publish-rm 80 --publish-add {HOST_PORT} web"));
    Ok(file.finish())
}

/// Adds a variable that the service has already, again and again.
pub(super) fn env_add(recording: &EngineRecording) -> Result<Plan, String> {
    let variables =
        number(&recording.variant, "", " variables").ok_or_else(|| unknown(&recording.variant))?;
    let letters = ('A'..='Z').take(usize::try_from(variables).unwrap_or(usize::MAX));
    let mut flags = String::new();
    for letter in letters {
        write!(flags, " --env {letter}=1").expect("a text takes everything");
    }
    let mut file = File::new(recording);
    file.docker(10_000, &format!("service create --detach --name web{flags} app"));
    for update in 0..UPDATES {
        let at = ACTION_MS + update * UPDATE_EVERY_MS;
        file.docker(at, "service update --detach --env-add A=1 web");
    }
    // By default, the simulated client keeps the order.
    file.settings.insert("ties".to_owned(), json!("seeded"));
    file.plan.measure = Measure::Replacements;
    file.plan.watched_ms = Some(UPDATES * UPDATE_EVERY_MS);
    Ok(file.finish())
}
