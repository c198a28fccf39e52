//! The same scenario under Kubernetes, side by side with its run under Swarm.
//!
//! ```
//! # use scenarios::{Scenario, ScenarioOptions, kubernetes};
//!
//! let text = "
//! name: example
//! cluster: { managers: 1, workers: 3 }
//! timeline:
//!   - { at: 0s, docker: service create --name web --replicas 6 nginx }
//!   - { at: 30s, fault: { crash: worker-2 } }
//! ";
//! let scenario = Scenario::parse(text, "example.yaml", &ScenarioOptions::default()).unwrap();
//! let comparison = kubernetes::compare(&scenario, kubernetes::End::WhenSettled);
//! assert!(comparison.verdict().starts_with("Swarm heals web in"));
//! ```
pub mod stack;

pub use side_by_side::{Comparison, End, Explanation, Measure, Metric, Settings, UnknownSubject, Value};
use sim_core::kernel::SimTime;
use sim_core::{Keep, Recording};

use crate::Scenario;
use crate::runner::{NoRunObserver, RunOptions, run_for_story};

/// Runs a scenario under both systems. Its expectations play no part.
#[must_use]
pub fn compare(scenario: &Scenario, end: End) -> Comparison {
    compare_run(scenario, &record(scenario, scenario.setup.until), end)
}

/// Like [`compare`], for a scenario that has run already and kept its facts. It runs again if the comparison ends later.
#[must_use]
pub fn compare_run(scenario: &Scenario, recording: &Recording, end: End) -> Comparison {
    let until = end.time(&scenario.setup, recording, |until| record(scenario, until));
    if until == recording.ended {
        return Comparison::new(&scenario.setup, recording, end);
    }
    Comparison::new(&scenario.setup, &record(scenario, until), end)
}

fn record(scenario: &Scenario, until: SimTime) -> Recording {
    let mut scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
    scenario.setup.until = until;
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    run_for_story(&scenario, options, &mut NoRunObserver).recording
}
