//! When the leader lost and regained its connections to other managers. No fact records this.
use crate::cluster::View;
use crate::kernel::{SimTime, SortedMap};
use crate::metrics::ReachabilityChange;
use crate::model::NodeId;

/// The MANAGER STATUS of `docker node ls` over time.
#[derive(Clone, Debug, Default)]
pub(super) struct ReachabilityHistory {
    /// Whether each member is reachable. A new one is listed once the leader has reached it.
    members: SortedMap<NodeId, bool>,
    pub(super) changes: Vec<ReachabilityChange>,
}

impl ReachabilityHistory {
    /// Compares what the leader says now with what was known.
    pub(super) fn sample(&mut self, time: SimTime, view: View<'_>) {
        let Some(members) = view.members_of_leader() else { return };
        self.members.retain(|node, _| members.get(*node).is_some());
        for (node, status) in members.iter() {
            let is_reachable = status.reachable;
            match self.members.get_mut(&node) {
                Some(known) if *known != is_reachable => {
                    *known = is_reachable;
                    self.changes.push(ReachabilityChange { time, node, is_reachable });
                }
                None if is_reachable => {
                    self.members.insert(node, true);
                }
                Some(_) | None => {}
            }
        }
    }
}
