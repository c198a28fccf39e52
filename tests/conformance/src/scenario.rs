//! Reads and runs the scenarios that repeat recorded runs.

use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions};
use serde_json::Value;
use sim_core::{Keep, Recording};

/// A time as scenario files write it.
pub(crate) fn millis(value: impl std::fmt::Display) -> String {
    format!("{value}ms")
}

/// The scenario of a file, or why there is none.
pub(crate) fn parse(file: &Value) -> Result<Scenario, String> {
    read(file, None).map_err(|errors| {
        // Their locations are in a file that the user has never seen.
        let problems: Vec<String> = errors.iter().map(|error| error.problem.to_string()).collect();
        format!("cannot be replayed: {}", problems.join("; "))
    })
}

/// The scenario of a file with the given seed, or the first line of its errors.
pub(crate) fn parse_seeded(file: &Value, seed: u64) -> Result<Scenario, String> {
    let scenario = read(file, Some(seed)).map_err(|errors| errors.to_string());
    scenario.map_err(|text| format!("not a scenario: {}", text.lines().next().unwrap_or_default()))
}

fn read(file: &Value, seed: Option<u64>) -> Result<Scenario, ScenarioErrors> {
    Scenario::parse(&file.to_string(), "recorded", &ScenarioOptions { seed, ..ScenarioOptions::default() })
}

/// Runs a scenario, and keeps its facts.
pub(crate) fn record(scenario: &Scenario) -> Recording {
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    runner::run(scenario, options, &mut NoRunObserver).recording
}
