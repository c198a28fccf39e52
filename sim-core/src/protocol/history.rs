//! What has happened in a run: its trace, and what components need to know of it later.
use std::sync::Arc;

use super::cause_index::CauseIndex;
use super::container_times::{ContainerIndex, ContainerTimes};
use super::{EventLog, LogId};
use crate::kernel::trace::{LogPlace, Trace};
use crate::kernel::{Shared, SimTime, SortedMap};
use crate::model::{Fact, FactId, HostId, NodeId, TaskId};
use crate::store::{ChangeSet, emit_facts};

/// How many lists of one task are kept for sharing.
const LISTS_MAX: usize = 1 << 14;

/// The history of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct History {
    trace: Trace<Fact>,
    /// Facts that explain later events.
    pub(crate) causes: CauseIndex,
    containers: ContainerIndex,
    /// Every node object of the run with its host, in order of creation.
    nodes: Vec<(HostId, NodeId)>,
    /// The highest log index whose changes were recorded as facts, for each history of a log.
    recorded: SortedMap<LogId, u64>,
    /// Number of entries that were committed since the start, in all histories.
    committed: u64,
    /// Number of times that a manager has lost or regained its connection to another one, which no fact records.
    pub(crate) silent_changes: u64,
    /// What engines report as `docker events`, if that is kept.
    pub(crate) events: Option<Shared<EventLog>>,
    /// Lists of one task. Every node of a cluster has facts with the same ones. A later task can take the place of one.
    lists_of_one: Vec<Option<Arc<[TaskId]>>>,
}

impl History {
    pub(crate) fn trace(&self) -> &Trace<Fact> {
        &self.trace
    }

    pub(crate) fn trace_mut(&mut self) -> &mut Trace<Fact> {
        &mut self.trace
    }

    /// Records a fact. `commit` is the entry of a log that led to it, if any.
    pub(super) fn record(
        &mut self,
        now: SimTime,
        cause: FactId,
        commit: Option<LogPlace>,
        fact: Fact,
    ) -> FactId {
        self.causes.learn(&fact, FactId(self.trace.count()));
        self.containers.learn(&fact, now);
        if let Fact::NodeCreated { node, host } = fact {
            self.nodes.push((host, node));
        }
        self.trace.add(now, cause, commit, fact)
    }

    /// Tasks for a fact.
    pub(super) fn list(&mut self, tasks: impl ExactSizeIterator<Item = TaskId> + Clone) -> Arc<[TaskId]> {
        match tasks.clone().next() {
            Some(task) if tasks.len() == 1 => {
                let place = task.0 as usize % LISTS_MAX;
                if place >= self.lists_of_one.len() {
                    self.lists_of_one.resize(place + 1, None);
                }
                let list = &mut self.lists_of_one[place];
                list.take_if(|list| list[0] != task);
                Arc::clone(list.get_or_insert_with(|| Arc::from([task])))
            }
            _ => tasks.collect(),
        }
    }

    /// A manager starts. It replays the entries that are committed by now without events.
    pub(crate) fn manager_started(&mut self, host: HostId) {
        if let Some(events) = &mut self.events {
            events.manager_started(host, &self.recorded);
        }
    }

    /// Adds a node that existed before the run.
    pub(crate) fn node_at_start(&mut self, host: HostId, node: NodeId) {
        self.nodes.push((host, node));
    }

    /// Every node object of the run with its host, in order of creation.
    pub(crate) fn nodes(&self) -> &[(HostId, NodeId)] {
        &self.nodes
    }

    /// When the container of a task was created, started and ended. `None` if nothing has happened to it in the run.
    pub(crate) fn container_times(&self, task: TaskId) -> Option<ContainerTimes> {
        self.containers.times(task)
    }

    /// Records the changes of a committed entry, unless another manager has applied it before. Returns, for each
    /// change, the fact that causes the reactions to it.
    pub(super) fn record_commit(
        &mut self,
        now: SimTime,
        (log_id, index): (LogId, u64),
        changes: &ChangeSet,
    ) -> Vec<FactId> {
        let first = self.is_first_commit(log_id, index);
        let place = LogPlace { log: log_id.0, index };
        let mut causes = Vec::with_capacity(changes.len());
        for change in changes.iter() {
            let mut latest = change.cause;
            if first {
                emit_facts(&change.object, &mut |fact| {
                    latest = self.record(now, change.cause, Some(place), fact);
                });
            }
            causes.push(latest);
        }
        causes
    }

    /// True if no manager has applied this entry before.
    pub(super) fn is_first_commit(&mut self, log_id: LogId, index: u64) -> bool {
        let recorded = self.recorded.entry(log_id).or_default();
        let gained = index.saturating_sub(*recorded);
        *recorded += gained;
        self.committed += gained;
        gained > 0
    }

    /// Suppresses the facts of entries up to this index: they were recorded in another history, or existed before the
    /// run.
    pub(crate) fn skip_facts_through(&mut self, log_id: LogId, index: u64) {
        self.recorded.insert(log_id, index);
    }

    /// Number of entries that managers have committed since the start, including managers that no longer run.
    pub(crate) fn committed(&self) -> u64 {
        self.committed
    }
}
