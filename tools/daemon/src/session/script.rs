//! Writes what clients have done into the scenario with which the session began.
use std::sync::Arc;

use scenarios::cluster::SimTime;
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;

/// The scenario with which a session began.
pub(super) struct Origin {
    text: String,
    /// Its name in errors.
    pub(super) label: String,
    /// The number of entries in its timeline.
    pub(super) entries: usize,
    /// The time of its last entry or expectation.
    last_event: SimTime,
    until: SimTime,
}

/// Something that a client has done.
#[derive(Debug)]
pub(super) struct Entry {
    pub(super) at: SimTime,
    pub(super) action: Action,
}

#[derive(Debug)]
pub(super) enum Action {
    /// A command line with its standard input, on the host with this name.
    Docker { on: String, line: String, input: Option<String> },
    /// A valid fault, as a scenario file has it between the braces after `fault:`.
    Fault(String),
}

impl Origin {
    pub(super) fn new(text: &str, label: &str, scenario: &Scenario) -> Self {
        let timeline = &scenario.setup.timeline;
        let expected = scenario.expectations.iter().filter_map(|expectation| expectation.when.last());
        Origin {
            text: text.to_owned(),
            label: label.to_owned(),
            entries: timeline.len(),
            last_event: timeline.iter().map(|entry| entry.at).chain(expected).max().unwrap_or_default(),
            until: scenario.setup.until,
        }
    }

    /// The scenario with these entries. It ends `now`, or at its own end if some of its events are still to come.
    pub(super) fn with_script(&self, script: &[Arc<Entry>], now: SimTime) -> Result<String, ScenarioErrors> {
        let end = if self.last_event > now { self.until.max(now) } else { now.max(SimTime::from_secs(1)) };
        let mut text = edit::with_end(&self.text, &self.label, end)?;
        for entry in script {
            let at = entry.at.to_string();
            let entry = match &entry.action {
                Action::Docker { on, line, input: None } => json!({ "at": at, "on": on, "docker": line }),
                Action::Docker { on, line, input } => {
                    json!({ "at": at, "on": on, "docker": line, "input": input })
                }
                Action::Fault(fault) => json!({ "at": at, "fault": edit::value(&format!("{{ {fault} }}")) }),
            };
            text = edit::with_entry(&text, &self.label, &entry)?;
        }
        Ok(text)
    }
}
