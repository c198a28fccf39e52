//! What is added to the timeline while the cluster runs.
use std::sync::Arc;

use super::SimulatedCluster;
use crate::model::setup::{TimelineEntry, Traffic};
use crate::model::{Action, TrafficId};

impl SimulatedCluster {
    /// Adds an entry to the timeline. Returns its place.
    pub(crate) fn add_entry(&mut self, entry: TimelineEntry) -> u32 {
        let at = entry.at;
        let index = Arc::make_mut(&mut self.setup).add_entry(entry);
        let place = u32::try_from(index).expect("a timeline has fewer than four billion entries");
        self.awaited.insert((at, place));
        if let (_, Action::Commands { commands, .. }) = &self.setup.timeline[index] {
            for typed in commands {
                self.added_commands.insert(typed.id, Arc::clone(&typed.command));
            }
        }
        place
    }

    /// Adds a source of requests that has not begun.
    pub(crate) fn add_traffic(&mut self, traffic: Traffic) -> TrafficId {
        let id = self.traffic.add_source(&traffic, self.seed);
        Arc::make_mut(&mut self.setup).add_traffic(traffic);
        id
    }
}
