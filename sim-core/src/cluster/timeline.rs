//! What is added to the timeline while the cluster runs.
use std::sync::Arc;

use super::SimulatedCluster;
use crate::kernel::SortedSet;
use crate::model::setup::{Stimulus, TimelineEntry, Traffic};
use crate::model::{CommandId, TrafficId};

/// What a run leaves out of its timeline, to show what that has caused.
#[derive(Clone, Debug, Default)]
pub(crate) struct Skipped {
    /// The indices of whole entries.
    pub(crate) entries: SortedSet<usize>,
    /// Commands of entries that have others too.
    pub(crate) commands: SortedSet<CommandId>,
}

impl SimulatedCluster {
    /// Adds an entry to the timeline. Returns its place.
    pub(crate) fn add_entry(&mut self, entry: TimelineEntry) -> u32 {
        let at = entry.at;
        let index = self.setup.timeline.len();
        Arc::make_mut(&mut self.setup).timeline.push(entry);
        let place = u32::try_from(index).expect("a timeline has fewer than four billion entries");
        self.awaited.insert((at, place));
        if let Stimulus::Commands { commands, .. } = &self.setup.timeline[index].stimulus {
            for typed in commands {
                self.added_commands.insert(typed.id, Arc::clone(&typed.command));
            }
        }
        place
    }

    /// Gives the set-up to all components that read the behaviour of images.
    pub(crate) fn share_setup(&mut self) {
        let setup = Arc::clone(&self.setup);
        self.traffic.use_setup(&setup);
        for host in self.hosts.ids() {
            self.host_mut(host).node.use_setup(&setup);
        }
    }

    /// Adds a source of requests that has not begun.
    pub(crate) fn add_traffic(&mut self, traffic: Traffic) -> TrafficId {
        let id = self.traffic.add_source(&traffic, self.seed);
        Arc::make_mut(&mut self.setup).traffic.push(traffic);
        id
    }
}
