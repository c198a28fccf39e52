//! Finds the tasks in the middle of crash loops.
use super::{QuietSpans, Repetitions, place};
use crate::kernel::{BitSet, SimTime, SortedMap};
use crate::metrics::ObjectIndex;
use crate::model::{Fact, FactRecord, ObjectId, Subject, TaskId};
pub(super) use crate::record::restart_loops::Replica;
use crate::record::restart_loops::uniform_loops;

/// How many tasks before and after one must be like it. Reports call a task new or old by these neighbors.
const NEIGHBORS: usize = 2;

/// A task whose creation is among the facts.
struct Life {
    replica: Replica,
    /// The times of the first and the last fact that mention it.
    first: SimTime,
    last: SimTime,
    /// True if it and its neighbors repeat their predecessors.
    is_inner: bool,
    /// True if facts that remain need it.
    is_needed: bool,
}

/// The tasks of all replicas.
pub(super) struct Loops<'a> {
    lives: SortedMap<TaskId, Life>,
    /// The tasks of each replica, in order.
    replicas: SortedMap<Replica, Vec<TaskId>>,
    objects: &'a ObjectIndex,
    spans: &'a QuietSpans,
}

impl<'a> Loops<'a> {
    pub(super) fn of(facts: &[FactRecord], objects: &'a ObjectIndex, spans: &'a QuietSpans) -> Self {
        let mut loops = Loops { lives: SortedMap::new(), replicas: SortedMap::new(), objects, spans };
        for record in facts {
            if let Fact::TaskCreated { task, service: Some(service), slot, node, .. } = record.fact {
                let replica = (service, slot, node);
                let (first, last) = (record.time, record.time);
                loops.lives.insert(task, Life { replica, first, last, is_inner: false, is_needed: false });
                loops.replicas.entry(replica).or_default().push(task);
            }
            for_tasks(&record.fact, |task| {
                if let Some(life) = loops.lives.get_mut(&task) {
                    life.last = record.time;
                }
            });
        }
        for neighbors in
            uniform_loops(facts, objects).iter().flat_map(|tasks| tasks[1..].windows(2 * NEIGHBORS + 1))
        {
            if let Some(life) = loops.lives.get_mut(&neighbors[NEIGHBORS]) {
                life.is_inner = true;
            }
        }
        loops
    }

    /// The replica of a task that is in the middle of a loop.
    pub(super) fn replica(&self, task: TaskId) -> Option<Replica> {
        self.lives.get(&task).filter(|life| life.is_inner).map(|life| life.replica)
    }

    /// The replica that a fact is about, if all its tasks are in the middle of that replica's loop.
    pub(super) fn replica_of_fact(&self, fact: &Fact) -> Option<Replica> {
        let mut replicas = Vec::new();
        for_tasks(fact, |task| replicas.push(self.replica(task)));
        replicas.dedup();
        if let [replica] = replicas[..] { replica } else { None }
    }

    /// Adds the tasks that can be left out. `merged` has the indices of the facts about requests that are.
    pub(super) fn omit(&mut self, facts: &[FactRecord], merged: &BitSet, repetitions: &mut Repetitions) {
        for (_, record) in facts.iter().enumerate().filter(|(index, _)| !merged.contains(*index)) {
            if let Fact::RequestsFailed(failed) = &record.fact {
                let cause = place(facts, record.cause).map(|index| &facts[index].fact);
                cause.into_iter().for_each(|cause| for_tasks(cause, |task| self.need(task)));
                failed.task.into_iter().for_each(|task| self.need(task));
            }
        }
        let is_spare = |task: &TaskId| self.lives.get(task).is_some_and(|life| !life.is_needed);
        let is_quiet = |task: TaskId| {
            let life = self.lives.get(&task).filter(|life| life.is_inner);
            life.is_some_and(|life| self.spans.around(life.first, life.last).is_some())
                && !self.objects.is_present(Subject::Task(task))
                && self.objects.host_of_container(task).is_none()
        };
        for tasks in self.replicas.values() {
            let mut last_kept = tasks[NEIGHBORS.min(tasks.len()) - 1];
            for neighbors in tasks.windows(2 * NEIGHBORS + 1) {
                let task = neighbors[NEIGHBORS];
                if is_quiet(task) && neighbors.iter().all(is_spare) {
                    let count = 1 + repetitions.successors.remove(&task).unwrap_or(0);
                    *repetitions.successors.entry(last_kept).or_default() += count;
                    repetitions.tasks.insert(task.index());
                } else {
                    last_kept = task;
                }
            }
        }
    }

    fn need(&mut self, task: TaskId) {
        if let Some(life) = self.lives.get_mut(&task) {
            life.is_needed = true;
        }
    }
}

/// Calls a function for each task that a fact mentions.
fn for_tasks(fact: &Fact, mut visit: impl FnMut(TaskId)) {
    if let Fact::Backends { tasks, .. } = fact {
        tasks.iter().copied().for_each(visit);
    } else if let Fact::RequestsFailed(failed) = fact {
        failed.task.into_iter().for_each(visit);
    } else if let Subject::Task(task) = fact.subject()
        && !fact.is_detail()
    {
        visit(task);
    }
}
