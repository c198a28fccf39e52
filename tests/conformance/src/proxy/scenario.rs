//! What the scenarios of all recordings of Traefik share: the hosts, the proxy, and its users.
use scenarios::Scenario;
use serde_json::{Value, json};
use sim_core::Recording;

pub(super) use crate::scenario::millis;

/// How long the recorded users waited for an answer.
pub(super) const TIMEOUT_MS: i64 = 35_000;

/// The command that creates Traefik on the manager `h1`, as it was recorded.
pub(super) fn traefik(networks: &[String], flags: &str) -> String {
    let networks: String = networks.iter().map(|network| format!("--network {network} ")).collect();
    format!(
        "service create -d --name traefik {networks}--constraint node.hostname==h1 -p mode=host,published=80,target=80 \
         traefik:3 --providers.swarm --entrypoints.web.address=:80 {flags}"
    )
}

/// An entry of the timeline with requests for a host name.
pub(super) fn users(host: &str, rate: u32, from_ms: i64, for_ms: i64) -> Value {
    let traffic = json!({
        "name": host,
        "to": "traefik:80",
        "host": host,
        "through": "h1",
        "rate": format!("{rate}/s"),
        "timeout": millis(TIMEOUT_MS),
        "for": millis(for_ms),
    });
    json!({ "at": millis(from_ms), "traffic": traffic })
}

/// The scenario with these parts, or why there is none.
pub(super) fn parse(
    workers: &[&str],
    images: &Value,
    timeline: &[Value],
    until_ms: i64,
) -> Result<Scenario, String> {
    let file = json!({
        "name": "recorded",
        "cluster": { "managers": ["h1"], "workers": workers, "settings": { "ties": "seeded" } },
        "images": images,
        "timeline": timeline,
        "until": millis(until_ms),
    });
    crate::scenario::parse(&file)
}

/// Runs a scenario with a seed, and keeps its facts.
pub(super) fn run(scenario: &Scenario, seed: u64) -> Recording {
    crate::scenario::record(&Scenario { seed, ..scenario.clone() })
}
