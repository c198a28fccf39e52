//! What the control loops and the agents wait for.
use super::View;
use crate::kernel::SimTime;
use crate::model::journal::{Journal, Wait};
use crate::model::{ContainerSpec, HostId};
use crate::worker::has_health_check;

impl<'a> View<'a> {
    /// The timers of the control loops and the decisions of the scheduler, if the run is captured.
    #[doc(hidden)]
    #[must_use]
    pub fn journal(&self) -> Option<&'a Journal> {
        self.effects?.explanations.journal.as_deref()
    }

    /// The nodes that the leader waits for now: their heartbeat is overdue, or their host is silent.
    #[doc(hidden)]
    #[must_use]
    pub fn missing_heartbeats(&self, now: SimTime) -> Vec<Wait> {
        let (Some(leader), Some(store)) = (self.leader(), self.store()) else { return Vec::new() };
        let Some(dispatcher) = self.leading_loops().and_then(|loops| loops.dispatcher()) else {
            return Vec::new();
        };
        let waits = store.nodes().filter_map(|node| {
            let wait = dispatcher.wait_for(node.id, leader)?;
            (wait.since < now || self.is_silent(node.host)).then_some(wait)
        });
        waits.collect()
    }

    /// True if a container has a health check on this host, its own or that of its image.
    #[must_use]
    pub fn has_health_check(&self, container: &ContainerSpec, host: HostId) -> bool {
        has_health_check(container, self.setup().images.profile(&container.image, host))
    }
}
