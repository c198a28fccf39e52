//! Finds the tasks in the middle of crash loops.
use super::{QuietSpans, Repetitions, place};
use crate::kernel::{BitSet, SimTime, SortedMap};
use crate::metrics::ObjectIndex;
use crate::model::{Fact, FactRecord, NodeId, ObjectId, ServiceId, Slot, Subject, TaskId, TaskState};

/// How many tasks before and after one must be like it. Reports call a task new or old by these neighbors.
const NEIGHBORS: usize = 2;
/// How far back the chain of causes of a new task is followed to the end of an earlier one.
const CAUSES_MAX: usize = 4;

/// What the tasks of a loop have in common: the service, and the slot or the node of a global service.
pub(super) type Replica = (ServiceId, Slot, Option<NodeId>);

/// A task whose creation is among the facts.
struct Life {
    replica: Replica,
    /// The times of the first and the last fact that mention it.
    first: SimTime,
    last: SimTime,
    /// True if it was created because a task had ended, and has ended as its predecessor has.
    repeats: bool,
    /// True if that holds for its neighbors too.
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
                let tasks = loops.replicas.entry(replica).or_default();
                let own = end(task, facts, objects);
                let is_alike =
                    own.is_some() && tasks.last().is_some_and(|last| end(*last, facts, objects) == own);
                let repeats = is_alike && follows_an_end(record, facts);
                let (first, last) = (record.time, record.time);
                loops
                    .lives
                    .insert(task, Life { replica, first, last, repeats, is_inner: false, is_needed: false });
                tasks.push(task);
            }
            for_tasks(&record.fact, |task| {
                if let Some(life) = loops.lives.get_mut(&task) {
                    life.last = record.time;
                }
            });
        }
        for neighbors in loops.replicas.values().flat_map(|tasks| tasks.windows(2 * NEIGHBORS + 1)) {
            let is_inner =
                neighbors.iter().all(|task| loops.lives.get(task).is_some_and(|life| life.repeats));
            if let Some(life) = loops.lives.get_mut(&neighbors[NEIGHBORS]) {
                life.is_inner = is_inner;
            }
        }
        loops
    }

    /// The replica of a task that is in the middle of a loop.
    pub(super) fn replica(&self, task: TaskId) -> Option<Replica> {
        self.lives.get(&task).filter(|life| life.is_inner).map(|life| life.replica)
    }

    /// The same for the tasks that a fact is about, if they have one.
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
    } else if let Subject::Task(task) = fact.subject() {
        visit(task);
    }
}

/// The state, message and error with which a task has ended by itself.
fn end<'a>(
    task: TaskId,
    facts: &'a [FactRecord],
    objects: &ObjectIndex,
) -> Option<(TaskState, &'a str, &'a str)> {
    end_in(&facts[place(facts, objects.task(task)?.ended?)?].fact)
}

fn end_in(fact: &Fact) -> Option<(TaskState, &str, &str)> {
    let Fact::TaskState { to, message, err, .. } = fact else { return None };
    matches!(to, TaskState::Complete | TaskState::Failed | TaskState::Rejected).then_some((*to, message, err))
}

/// True if nothing but facts about tasks stands between the end of a task and this creation.
fn follows_an_end(created: &FactRecord, facts: &[FactRecord]) -> bool {
    let cause = |record: &&FactRecord| place(facts, record.cause).map(|index| &facts[index]);
    let causes = std::iter::successors(Some(created), cause).skip(1).take(CAUSES_MAX);
    let mut of_tasks = causes.take_while(|record| matches!(record.fact.subject(), Subject::Task(_)));
    of_tasks.any(|record| end_in(&record.fact).is_some())
}
