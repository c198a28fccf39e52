//! Ranked nodes for a service, kept from one group to the next.
//!
//! Ranking all nodes requires a visit to each of them. Without an index, a service that gets its tasks one at
//! a time, as in an update or after failures, would pay that for every task; with it, a task only costs a
//! visit to the nodes that have changed since the last one. The index only saves time: it finds the same
//! nodes as ranking all of them in id order.
use std::collections::VecDeque;

use super::failures::VersionedService;
use super::node_set::{LogPosition, NodeSet};
use super::rank::Rank;
use crate::kernel::{SimTime, SortedSet};
use crate::model::{IdMap, NodeId};

/// The maximum number of indexes.
const SERVICES: usize = 4;

/// The indexes of the services that were scheduled last.
#[derive(Clone, Debug, Default)]
pub(super) struct RankIndexes {
    indexes: VecDeque<RankIndex>,
    /// Services that were scheduled without an index. They get one the next time.
    asked: VecDeque<VersionedService>,
}

/// The ranked nodes for one version of a service.
#[derive(Clone, Debug)]
pub(super) struct RankIndex {
    service: VersionedService,
    order: SortedSet<(Rank, NodeId)>,
    ranks: IdMap<NodeId, Rank>,
    /// Nodes whose rank depends on the time, because tasks of the service have failed there.
    failing: SortedSet<NodeId>,
    seen: LogPosition,
}

impl RankIndexes {
    /// The current index of a service. None the first time, when an index is not worth its cost.
    pub(super) fn of(
        &mut self,
        service: VersionedService,
        nodes: &NodeSet,
        now: SimTime,
    ) -> Option<&RankIndex> {
        let known = self.indexes.iter().position(|index| index.service == service);
        let mut index = match known.and_then(|position| self.indexes.remove(position)) {
            Some(index) => index,
            None if self.asks_again(service) => RankIndex::new(service, nodes, now),
            None => return None,
        };
        index.update(nodes, now);
        self.indexes.push_front(index);
        self.indexes.truncate(SERVICES);
        self.indexes.front()
    }

    fn asks_again(&mut self, service: VersionedService) -> bool {
        let before = self.asked.iter().position(|asked| *asked == service);
        if let Some(position) = before {
            self.asked.remove(position);
        } else {
            self.asked.push_front(service);
            self.asked.truncate(SERVICES);
        }
        before.is_some()
    }
}

impl RankIndex {
    fn new(service: VersionedService, nodes: &NodeSet, now: SimTime) -> Self {
        let mut index = RankIndex {
            service,
            order: SortedSet::new(),
            ranks: IdMap::new(),
            failing: SortedSet::new(),
            seen: nodes.log_position(),
        };
        index.rebuild(nodes, now);
        index
    }

    /// Nodes with the best first; ties by id.
    pub(super) fn iter(&self) -> impl Iterator<Item = (Rank, NodeId)> {
        self.order.iter().copied()
    }

    fn update(&mut self, nodes: &NodeSet, now: SimTime) {
        match nodes.changes_since(self.seen) {
            // Updating a node in the index costs several times as much as adding it to a new one.
            Some(changes) if changes.len() * 4 <= nodes.len() => {
                let failing: Vec<NodeId> = self.failing.iter().copied().collect();
                for node in changes.iter().chain(&failing) {
                    self.place(*node, nodes, now);
                }
            }
            Some(_) | None => self.rebuild(nodes, now),
        }
        self.seen = nodes.log_position();
    }

    fn rebuild(&mut self, nodes: &NodeSet, now: SimTime) {
        self.ranks = IdMap::new();
        let mut order = Vec::with_capacity(nodes.len());
        for info in nodes.iter() {
            let rank = Rank::of(info, self.service, now);
            self.ranks.insert(info.id(), rank);
            order.push((rank, info.id()));
        }
        order.sort_unstable();
        self.order = order.into_iter().collect();
        let failing = nodes.iter().filter(|info| info.failures.knows(self.service));
        self.failing = failing.map(|info| info.id()).collect();
    }

    /// Updates the position of a node.
    fn place(&mut self, node: NodeId, nodes: &NodeSet, now: SimTime) {
        let info = nodes.get(node);
        let rank = info.map(|info| Rank::of(info, self.service, now));
        if self.ranks.get(node).copied() != rank {
            if let Some(old) = self.ranks.remove(node) {
                self.order.remove(&(old, node));
            }
            if let Some(rank) = rank {
                self.ranks.insert(node, rank);
                self.order.insert((rank, node));
            }
        }
        if info.is_some_and(|info| info.failures.knows(self.service)) {
            self.failing.insert(node);
        } else {
            self.failing.remove(&node);
        }
    }
}
