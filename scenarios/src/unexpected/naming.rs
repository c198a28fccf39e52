//! Writes the expectations that name the lasting harm of a scenario, for the files with which commands show a finding.
use reports::analysis::lasting::{HarmKind, LastingHarm};
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::ServiceMode;

use super::EndState;
use crate::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use crate::{Scenario, ScenarioOptions, edit};

/// The text of a scenario with an expectation for each lasting harm that it does not name yet, so that it passes as a test. Each
/// expectation is tried first. A harm for which none holds stays unnamed.
#[must_use]
pub fn with_harm_named(text: &str) -> String {
    let Some((scenario, outcome)) = run(text) else { return text.to_owned() };
    let mut named = text.to_owned();
    for harm in outcome.unexpected_harm(&scenario) {
        for expectation in descriptions(&harm, &outcome.recording.census, scenario.setup.until) {
            let Some(extended) = edit::with_expectation(&named, &expectation) else { continue };
            let Some((trial, judged)) = run(&extended) else { continue };
            let holds_with_evidence = judged.passed() && judged.untested().len() == outcome.untested().len();
            if holds_with_evidence && !judged.unexpected_harm(&trial).contains(&harm) {
                named = extended;
                break;
            }
        }
    }
    named
}

fn run(text: &str) -> Option<(Scenario, RunOutcome)> {
    let scenario = Scenario::parse(text, "the scenario", &ScenarioOptions::default()).ok()?;
    let outcome = runner::run(&scenario, RunOptions::default(), &mut NoRunObserver);
    Some((scenario, outcome))
}

/// The expectations that may describe a harm at the `end` of a run, the plainest first.
#[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
fn descriptions(harm: &LastingHarm, objects: &ObjectIndex, end: SimTime) -> Vec<Value> {
    let (name, at) = (&harm.subject, end.to_string());
    let of_service = |key: &str, value: Value| json!({ "at": at, "service": name, key: value });
    let desired = EndState::of(harm, objects).desired;
    let too_few = json!({ "max": desired - 1 });
    match harm.kind {
        HarmKind::LostData => {
            vec![of_service("data", json!("lost")), of_service("data", json!(["lost", "damaged"]))]
        }
        HarmKind::TwoWriters => {
            vec![of_service("data", json!("damaged")), of_service("alive", json!({ "min": desired + 1 }))]
        }
        HarmKind::LostQuorum => vec![json!({ "at": at, "cluster": { "leader": "none" } })],
        HarmKind::StuckUpdate => {
            let states = ["paused", "rollback_paused", "updating", "rollback_started"];
            states.map(|state| of_service("update", json!(state))).into()
        }
        HarmKind::FailingRequests => vec![json!({ "traffic": name, "failed": { "min": 1 } })],
        HarmKind::ShortOfSpec => {
            let mut all =
                Vec::from(["running", "alive", "completed"].map(|key| of_service(key, too_few.clone())));
            // Tasks that keep failing may happen to run at the end.
            if harm.since() < end {
                let period = [harm.since().to_string(), at.clone()];
                all.push(json!({ "sometimes": period, "service": name, "running": too_few }));
            }
            let mut services = objects.services().map(|(_, service)| service);
            if services.any(|service| {
                service.name == *name && matches!(service.mode, ServiceMode::Replicated { .. })
            }) {
                let ended = ["Shutdown", "Failed", "Rejected", "Orphaned"];
                all.push(json!({ "at": at, "task": format!("{name}.1"), "state": ended }));
            }
            all
        }
        _ => Vec::new(),
    }
}
