//! Entries that are added to the timeline of a run in progress.
use serde_json::{Map, Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Stimulus;

use super::{Cluster, Watcher};
use crate::edit;

/// An entry of a timeline, as a scenario file has it, without its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AddedEntry {
    /// The keys and values of a `fault`.
    Fault(Map<String, Value>),
    /// A docker command.
    Docker(String),
}

impl AddedEntry {
    /// Reads `fault: { crash: worker-1 }` or `docker: service rm web`. None for anything else.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        match text.split_once(':')? {
            ("docker", line) => Some(AddedEntry::Docker(line.trim().to_owned())),
            ("fault", keys) => Some(AddedEntry::Fault(edit::value(keys)?.as_object()?.clone())),
            _ => None,
        }
    }

    /// The entry of a file.
    #[must_use]
    pub fn at(&self, time: SimTime) -> Value {
        match self {
            AddedEntry::Fault(fault) => json!({ "at": time.to_string(), "fault": fault }),
            AddedEntry::Docker(line) => json!({ "at": time.to_string(), "docker": line }),
        }
    }
}

/// The text of a fault, as [`Cluster::fault`] takes it.
fn fault_text(fault: &Map<String, Value>) -> String {
    let pairs: Vec<String> = fault.iter().map(|(key, value)| format!("{key}: {value}")).collect();
    pairs.join(", ")
}

impl Cluster {
    /// Applies an entry now. Returns the repairs of a fault with a duration, each with its delay, which are left to the caller.
    ///
    /// # Errors
    /// If the entry is wrong. Nothing happens then.
    pub(crate) fn enter_added(
        &mut self,
        entry: &AddedEntry,
        watcher: &mut dyn Watcher,
    ) -> Result<Vec<(SimDuration, Stimulus)>, String> {
        let mut repairs = Vec::new();
        match entry {
            AddedEntry::Docker(line) => {
                let commands = vec![self.prepare(line).map_err(|problem| problem.to_string())?];
                self.enter(Stimulus::Commands { host: None, commands }, watcher);
            }
            AddedEntry::Fault(keys) => {
                let resolved = self.read_fault(&fault_text(keys)).map_err(|errors| errors.to_string())?;
                for fault in resolved.faults {
                    let beginning = Stimulus::from(fault.clone());
                    let index = self
                        .watched(watcher, |simulation, observer| simulation.stimulate(beginning, observer));
                    repairs.extend(resolved.lasts.zip(Stimulus::end_of(index, &fault)));
                }
            }
        }
        Ok(repairs)
    }

    /// True if the timeline has this entry at the current time.
    pub(super) fn is_in_timeline(&self, entry: &AddedEntry) -> bool {
        let timeline = &self.simulation.view().setup().timeline;
        let mut due = timeline
            .iter()
            .filter(|scheduled| scheduled.at == self.now())
            .map(|scheduled| &scheduled.stimulus);
        match entry {
            AddedEntry::Docker(line) => due.any(|stimulus| {
                matches!(stimulus, Stimulus::Commands { commands, .. } if *commands[0].line == **line)
            }),
            AddedEntry::Fault(keys) => {
                let faults = self.parse_fault(&fault_text(keys)).unwrap_or_default();
                due.filter_map(Stimulus::fault).any(|due_fault| faults.contains(due_fault))
            }
        }
    }
}
