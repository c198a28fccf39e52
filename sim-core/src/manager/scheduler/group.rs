//! Places the tasks of one group: all tasks of a service and spec version, or a single task without a version
//! (spec scheduler 8.1 to 8.4).
//!
//! All tasks of a group are the same to the filters, so one of them represents the group.
use std::sync::Arc;

use super::decision::{Decision, assigned};
use super::explain::DecisionContext;
use super::failures::VersionedService;
use super::node_info::NodeInfo;
use super::node_set::NodeSet;
use super::pipeline::Pipeline;
use super::queue::Queued;
use super::rank::{Candidate, Rank};
use super::rank_index::RankIndexes;
use super::ring::Ring;
use super::tree::{Level, Tree, TreePosition};
use crate::kernel::SimTime;
use crate::manager::tie_breaker::TieBreaker;
use crate::model::explanation::{PlacementOutcome, WonBy};
use crate::model::journal::Verdict;
use crate::model::setup::PlacementStrategy;
use crate::model::{Explanations, FactId, NodeId, Task};

/// The status message of a task that was assigned to a node here (spec scheduler 8.6).
pub(super) const ASSIGNED_MESSAGE: &str = "scheduler assigned task to node";

/// The index is used for groups with at most one task per this many nodes.
const MIN_NODES_PER_TASK: usize = 8;

/// A group while its tasks are being placed.
pub(super) struct Group<'a> {
    pub(super) nodes: &'a mut NodeSet,
    pub(super) rank_indexes: &'a mut RankIndexes,
    pub(super) tie_break: &'a mut TieBreaker,
    pub(super) strategy: PlacementStrategy,
    pub(super) pipeline: Pipeline<'a>,
    pub(super) service: VersionedService,
    pub(super) now: SimTime,
    /// The cause of decisions on tasks that were tried before.
    pub(super) retried_because: FactId,
    /// Tasks that still need a node, in order.
    pub(super) waiting: std::vec::IntoIter<Queued>,
    pub(super) explanations: &'a mut Explanations,
    pub(super) decisions: &'a mut Vec<Decision>,
}

impl Group<'_> {
    /// Places as many tasks as possible; the others stay in `waiting`.
    pub(super) fn place(&mut self) {
        let wanted = self.waiting.len();
        let levels = Level::of(self.pipeline.needs().placement());
        if levels.is_empty()
            && let Some(mut best) = self.best_by_index(wanted)
        {
            self.place_on_nodes(&mut best, wanted as i64);
            return;
        }
        let mut tree = self.tree(levels, wanted);
        self.place_on_branch(&mut tree, Tree::ROOT, wanted as i64);
    }

    /// Without placement preferences, the best nodes from an index, if there is one and enough nodes pass.
    /// Then every task gets a node, and rejections need not be counted.
    fn best_by_index(&mut self, wanted: usize) -> Option<Vec<Candidate>> {
        let is_small_group = wanted.saturating_mul(MIN_NODES_PER_TASK) <= self.nodes.len();
        if !is_small_group || !matches!(self.tie_break, TieBreaker::ById) {
            return None;
        }
        let index = self.rank_indexes.of(self.service, self.nodes, self.now)?;
        let passing = index.iter().filter(|(_, node)| {
            let info = self.nodes.get(*node).expect("an index has known nodes");
            self.pipeline.accepts(info)
        });
        let candidates = passing.map(|(rank, node)| Candidate { rank, visit: node.0, node });
        let best: Vec<Candidate> = candidates.take(wanted).collect();
        (best.len() == wanted).then_some(best)
    }

    /// Builds the tree of placement preferences with all nodes.
    fn tree(&mut self, levels: Vec<Level>, wanted: usize) -> Tree {
        let mut tree = Tree::new(levels);
        for (visit, node) in self.visiting_order().into_iter().enumerate() {
            let info = self.nodes.get(node).expect("the order has known nodes");
            let rank = Rank::of(info, self.service, self.now);
            let leaf = tree.grow(info, rank.tasks_of_service);
            let candidate = Candidate { rank, visit: visit as u32, node };
            tree.leaf_mut(leaf).offer(candidate, wanted, || self.pipeline.process(info));
        }
        tree
    }

    pub(super) fn visiting_order(&mut self) -> Vec<NodeId> {
        let mut order: Vec<NodeId> = self.nodes.ids().collect();
        self.tie_break.order(&mut order);
        order
    }

    /// Spreads up to `wanted` tasks evenly over the branches below a position. Returns how many were placed.
    /// That can be more, because a branch evens out its own branches regardless of the requested number.
    fn place_on_branch(&mut self, tree: &mut Tree, position: TreePosition, wanted: i64) -> i64 {
        let mut branches: Vec<TreePosition> = tree.children(position).map(|(_, child)| child).collect();
        if branches.is_empty() {
            return self.place_on_leaf(tree, position, wanted);
        }
        let mut tasks_in_usable_branches = tree.tasks(position);
        let mut placed = 0;
        while placed != wanted && !branches.is_empty() {
            let total = tasks_in_usable_branches + wanted - placed;
            let usable = branches.len() as i64;
            let (share, mut remainder) = (total / usable, total % usable);
            let mut visits = std::mem::take(&mut branches);
            self.tie_break.order(&mut visits);
            let mut tried = false;
            for branch in visits {
                // The count from when the tree was built, without the tasks that this tick has placed.
                let tasks = tree.tasks(branch);
                let asked = share - tasks + i64::from(remainder > 0);
                if tasks > share || asked == 0 {
                    branches.push(branch);
                    continue;
                }
                tried = true;
                let got = self.place_on_branch(tree, branch, asked);
                placed += got;
                if got < asked {
                    tasks_in_usable_branches -= tasks;
                    continue;
                }
                branches.push(branch);
                remainder -= i64::from(remainder > 0);
            }
            if !tried {
                break;
            }
        }
        placed
    }

    fn place_on_leaf(&mut self, tree: &mut Tree, position: TreePosition, wanted: i64) -> i64 {
        let leaf = tree.leaf_mut(position);
        let (mut nodes, seen_before) = leaf.take_ordered();
        if seen_before {
            self.reorder(&mut nodes);
        }
        let placed = self.place_on_nodes(&mut nodes, wanted);
        *leaf = super::tree::Leaf::Ordered(nodes);
        placed
    }

    /// Filters and ranks the nodes again, because tasks have been placed since they were ordered.
    fn reorder(&mut self, nodes: &mut Vec<Candidate>) {
        nodes.retain_mut(|candidate| {
            let info = self.nodes.get(candidate.node).expect("nodes stay while a group is placed");
            candidate.rank = Rank::of(info, self.service, self.now);
            self.pipeline.process(info)
        });
        nodes.sort_unstable();
    }

    /// Fills nodes, best first. A node gets tasks until the next one ranks strictly higher. After the last
    /// node, the nodes get one task each in turn, regardless of their ranks.
    fn place_on_nodes(&mut self, nodes: &mut [Candidate], wanted: i64) -> i64 {
        let mut ring = Ring::new(nodes.len());
        let mut placed = 0;
        let (mut at, mut round_robin) = (0, false);
        if nodes.is_empty() {
            return placed;
        }
        while let Some(task) = self.waiting.next() {
            nodes[at].rank = self.assign(task, nodes[at].node);
            placed += 1;
            if placed == wanted {
                break;
            }
            round_robin |= at + 1 == nodes.len();
            if round_robin || nodes[at + 1].rank < nodes[at].rank {
                at += 1;
            }
            let Some((next, wrapped)) = self.next_usable(nodes, &mut ring, at) else { break };
            at = next;
            round_robin |= wrapped;
        }
        placed
    }

    /// The first node from `at` on that passes the filters, and whether the search wrapped around. Nodes that
    /// fail are not checked again.
    fn next_usable(&mut self, nodes: &[Candidate], ring: &mut Ring, at: usize) -> Option<(usize, bool)> {
        let (mut at, mut wrapped) = ring.open_from(at)?;
        loop {
            if self.still_fits(nodes[at].node) {
                return Some((at, wrapped));
            }
            ring.close(at);
            let (next, again) = ring.open_from(at)?;
            at = next;
            wrapped |= again;
        }
    }

    pub(super) fn info(&self, node: NodeId) -> &NodeInfo {
        self.nodes.get(node).expect("nodes stay while a group is placed")
    }

    /// True if the node passes the filters, with the tasks that this group has already placed on it.
    pub(super) fn still_fits(&mut self, node: NodeId) -> bool {
        let info = self.nodes.get(node).expect("nodes stay while a group is placed");
        self.pipeline.process(info)
    }

    /// Assigns a task to a node and returns the new rank of the node.
    pub(super) fn assign(&mut self, queued: Queued, node: NodeId) -> Rank {
        if !self.explanations.is_unwanted() {
            self.explain_choice(&queued.task, node);
        }
        if self.explanations.journal.is_some() {
            self.note_choice(&queued.task, node);
        }
        let info = self.nodes.get_mut(node).expect("nodes stay while a group is placed");
        let mut new = Arc::new(assigned(&queued.task, node, ASSIGNED_MESSAGE, self.now));
        info.add_task(&mut new);
        let cause = queued.cause.unwrap_or(self.retried_because);
        self.decisions.push(Decision { old: queued.task, new, cause });
        Rank::of(info, self.service, self.now)
    }

    fn explain_choice(&mut self, task: &Task, node: NodeId) {
        if self.explanations.is_wanted(task) {
            let context = DecisionContext { nodes: self.nodes, pipeline: &self.pipeline, now: self.now };
            let won_by = won_by(self.strategy, &context, task, node);
            self.explanations.give(context.explain(task, PlacementOutcome::Placed { node, won_by }));
        }
    }

    #[cold]
    fn note_choice(&mut self, task: &Arc<Task>, node: NodeId) {
        let Some(journal) = &mut self.explanations.journal else { return };
        if journal.admits(self.now, self.nodes.len()) {
            let context = DecisionContext { nodes: self.nodes, pipeline: &self.pipeline, now: self.now };
            let verdict = Verdict::Placed(node, won_by(self.strategy, &context, task, node));
            journal.decide(context.among_all(task, vec![task.id], verdict));
        }
    }

    /// Explains why the remaining tasks found no node.
    pub(super) fn explain_refusals(&mut self, message: &str) {
        if let (Some(journal), [first, ..]) = (&mut self.explanations.journal, self.waiting.as_slice()) {
            let context = DecisionContext { nodes: self.nodes, pipeline: &self.pipeline, now: self.now };
            let tasks = self.waiting.as_slice().iter().map(|left| left.task.id).collect();
            journal.decide(context.among_all(&first.task, tasks, Verdict::Refused));
        }
        if self.explanations.is_unwanted() {
            return;
        }
        for left in self.waiting.as_slice() {
            if self.explanations.is_wanted(&left.task) {
                let context = DecisionContext { nodes: self.nodes, pipeline: &self.pipeline, now: self.now };
                let outcome = PlacementOutcome::Refused { err: message.to_owned() };
                self.explanations.give(context.explain(&left.task, outcome));
            }
        }
    }
}

fn won_by(strategy: PlacementStrategy, context: &DecisionContext<'_>, task: &Task, node: NodeId) -> WonBy {
    match strategy {
        PlacementStrategy::Swarmkit => context.won_by(task, node),
        PlacementStrategy::ClassicSpread
        | PlacementStrategy::ClassicBinpack
        | PlacementStrategy::ClassicRandom => WonBy::ClassicStrategy,
    }
}
