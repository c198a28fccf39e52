//! Explains placement decisions, either as they are made (on request) or for the current state.

use super::Scheduler;
use super::failures::VersionedService;
use super::node_info::NodeInfo;
use super::node_set::NodeSet;
use super::pipeline::Pipeline;
use super::rank::{Candidate, Rank};
use super::tick::is_outdated;
use super::tree::Level;
use crate::kernel::{SimTime, SortedMap};
use crate::model::explanation::{
    ExplainRequest, Explanation, Explanations, FilterVerdict, NodeExplanation, PlacementOutcome,
    PolicyExplanation, WonBy,
};
use crate::model::{FactId, Node, NodeId, ServiceId, Task, TaskState};
use crate::store::Store;

/// The data behind a decision.
pub(super) struct DecisionContext<'a> {
    pub(super) nodes: &'a NodeSet,
    pub(super) pipeline: &'a Pipeline<'a>,
    pub(super) now: SimTime,
}

impl DecisionContext<'_> {
    /// Explains a decision that is about to take effect.
    pub(super) fn explain(&self, task: &Task, outcome: PlacementOutcome) -> Explanation {
        let levels = Level::of(self.pipeline.needs().placement());
        Explanation {
            task: task.id,
            service: task.service_annotations.name.clone(),
            slot: task.slot,
            time: self.now,
            filters: self.pipeline.filters().map(|filter| filter.name()).collect(),
            levels: levels.iter().map(Level::to_string).collect(),
            nodes: self.table(task, &levels),
            outcome,
        }
    }

    fn table(&self, task: &Task, levels: &[Level]) -> Vec<NodeExplanation> {
        let tasks_of_branch = tasks_by_branch(self.nodes.iter(), task.service, levels);
        let rows = self.nodes.iter().map(|info| {
            let path = path(info.node(), levels);
            let rank = Rank::of(info, VersionedService::of(task), self.now);
            let branch = (0..levels.len())
                .map(|level| (path[level].to_owned(), u64::from(tasks_of_branch[&path[..=level]])));
            let verdicts = self.pipeline.filters().map(|filter| FilterVerdict {
                passes: filter.fits(self.pipeline.needs(), info),
                detail: filter.detail(self.pipeline.needs(), info),
            });
            NodeExplanation {
                node: info.id(),
                verdicts: verdicts.collect(),
                recent_failures: info.failures.count(VersionedService::of(task), self.now),
                ranked_failures: rank.failures,
                tasks_of_service: rank.tasks_of_service,
                tasks: rank.tasks,
                branch: branch.collect(),
            }
        });
        rows.collect()
    }

    /// Why the chosen node is better than the best other candidate.
    pub(super) fn won_by(&self, task: &Task, winner: NodeId) -> WonBy {
        let levels = Level::of(self.pipeline.needs().placement());
        let candidate = |node: NodeId| {
            let info = self.nodes.get(node)?;
            Some(Candidate {
                rank: Rank::of(info, VersionedService::of(task), self.now),
                visit: node.0,
                node,
            })
        };
        let fitting = self.nodes.iter().filter(|info| info.id() != winner && self.pipeline.accepts(info));
        let others: Vec<NodeId> = fitting.map(|info| info.id()).collect();
        if others.is_empty() {
            return WonBy::OnlyNode;
        }
        let branch_of = |node: NodeId| self.nodes.get(node).map(|info| path(info.node(), &levels));
        let neighbours = others.into_iter().filter(|node| branch_of(*node) == branch_of(winner));
        let best = neighbours.filter_map(candidate).min();
        let (Some(best), Some(winner)) = (best, candidate(winner)) else { return WonBy::OnlyNodeOfBranch };
        compare(winner.rank, best.rank, best.node)
    }
}

/// Why the winner ranks higher than the other node, if it does.
fn compare(winner: Rank, other: Rank, node: NodeId) -> WonBy {
    if winner > other {
        WonBy::OrderOfGroup(node)
    } else if winner.failures != other.failures {
        WonBy::FewerFailures(node)
    } else if winner.tasks_of_service != other.tasks_of_service {
        WonBy::FewerTasksOfService(node)
    } else if winner.tasks != other.tasks {
        WonBy::FewerTasks(node)
    } else {
        WonBy::Tie(node)
    }
}

/// The active tasks of a service in each branch of the placement preferences, by the path of the branch.
pub(super) fn tasks_by_branch<'a>(
    nodes: impl Iterator<Item = &'a NodeInfo>,
    service: Option<ServiceId>,
    levels: &[Level],
) -> SortedMap<Vec<&'a str>, u32> {
    let mut tasks: SortedMap<Vec<&str>, u32> = SortedMap::new();
    for info in nodes {
        let path = path(info.node(), levels);
        for depth in 1..=levels.len() {
            *tasks.entry(path[..depth].to_vec()).or_default() += info.active_tasks_of(service);
        }
    }
    tasks
}

/// The node's branch at each level.
pub(super) fn path<'a>(node: &'a Node, levels: &[Level]) -> Vec<&'a str> {
    levels.iter().map(|level| level.branch_of(node)).collect()
}

impl Scheduler {
    /// True for a task that found no node when its service was already newer than the task. It is not tried
    /// again before it changes (spec scheduler, a task without a suitable node).
    pub(crate) fn has_given_up(&self, task: &Task, store: &Store) -> bool {
        let service = task.service.and_then(|service| store.service(service));
        let is_outdated = service.is_some_and(|service| is_outdated(task, service));
        let waits = task.status.state == TaskState::Pending && task.node.is_none();
        waits && is_outdated && !self.unassigned.contains(task.id)
    }

    /// Explains where a task would go now if it were the only one waiting: on any node, or on the one with
    /// which it was created. None if its service was deleted, or if a placement policy decides.
    pub(crate) fn explain_now(&self, task: &Task, now: SimTime, store: &Store) -> Option<Explanation> {
        if self.policy.is_some() {
            return None;
        }
        let (mut copy, task) = self.before_placing(task);
        let mut explanations = Explanations::default();
        let service = task.service_annotations.name.clone();
        explanations.request(ExplainRequest { service, slot: Some(task.slot) });
        if self.preassigned.contains(&task.id) {
            copy.check_preassigned(&task.into(), now, &mut explanations);
        } else {
            copy.unassigned.put(task.into(), None);
            copy.tick(FactId::START, now, store, &mut explanations);
        }
        explanations.given().first().cloned()
    }

    /// Explains where the placement policy would put a task now if it were the only one waiting. None without a policy.
    pub(crate) fn explain_policy_now(
        &self,
        task: &Task,
        now: SimTime,
        store: &Store,
    ) -> Option<PolicyExplanation> {
        let (mut copy, task) = self.before_placing(task);
        copy.ask_policy(&task, now, store)
    }

    /// A scratch copy of the scheduler, and the task, as if the task had not been placed yet.
    fn before_placing(&self, task: &Task) -> (Scheduler, Task) {
        let mut copy = self.scratch_copy();
        let mut task = task.clone();
        if let Some(node) = task.node.and_then(|node| copy.nodes.get_mut(node)) {
            let known = self.all_tasks.get(task.id);
            node.remove_task(known.map_or(&task, |known| known));
        }
        if !self.preassigned.contains(&task.id) {
            task.node = None;
        }
        (copy, task)
    }
}
