//! What clients have done: it is replayed on checkpoints, and written into the scenario with which the session began.
use std::sync::Arc;

use docker_commands::ParsedCommand;
use scenarios::cluster::SimTime;
use scenarios::{Scenario, ScenarioErrors, edit};
use serde_json::json;
use sim_core::model::{CommandId, HostId};

use super::checkpoints::Moment;

/// The scenario with which a session began.
pub(super) struct Origin {
    text: String,
    /// Its name in errors.
    pub(super) label: String,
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
    /// A command line with its standard input and what it means, on the host with this id and name.
    Docker { host: HostId, on: String, line: String, input: Option<String>, command: Box<ParsedCommand> },
    /// A valid fault, as a scenario file has it between the braces after `fault:`.
    Fault(String),
}

impl Entry {
    /// Runs up to the time of this entry, and applies it. Returns the id of a command.
    pub(super) fn apply(&self, moment: &mut Moment) -> Option<CommandId> {
        moment.advance_to(self.at);
        moment.entries += 1;
        match &self.action {
            Action::Docker { host, line, command, .. } => {
                Some(moment.cluster.send_parsed(Some(*host), line, ParsedCommand::clone(command)))
            }
            Action::Fault(text) => {
                moment.cluster.fault(text).expect("the script has only valid faults");
                None
            }
        }
    }
}

impl Origin {
    pub(super) fn new(text: &str, label: &str, scenario: &Scenario) -> Self {
        let timeline = &scenario.setup.timeline;
        let expected = scenario.expectations.iter().filter_map(|expectation| expectation.when.last());
        Origin {
            text: text.to_owned(),
            label: label.to_owned(),
            last_event: timeline.iter().map(|entry| entry.at).chain(expected).max().unwrap_or_default(),
            until: scenario.setup.until,
        }
    }

    /// The scenario with these entries. It ends `now`, or at its own end if some of its events are still to come.
    pub(super) fn with_script(&self, script: &[Arc<Entry>], now: SimTime) -> Result<String, ScenarioErrors> {
        let end = if self.last_event > now { self.until.max(now) } else { now.max(SimTime::from_secs(1)) };
        let written = |entry: &Arc<Entry>| {
            let at = entry.at.to_string();
            match &entry.action {
                Action::Docker { on, line, input: None, .. } => json!({ "at": at, "on": on, "docker": line }),
                Action::Docker { on, line, input, .. } => {
                    json!({ "at": at, "on": on, "docker": line, "input": input })
                }
                Action::Fault(fault) => json!({ "at": at, "fault": edit::value(&format!("{{ {fault} }}")) }),
            }
        };
        let text = edit::with_end(&self.text, &self.label, end)?;
        edit::with_entries(&text, &self.label, &script.iter().map(written).collect::<Vec<_>>())
    }
}
