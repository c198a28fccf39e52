//! The definition of a restart loop, and of the crash loop as its usual kind.
use super::place;
use crate::kernel::{SimTime, SortedMap};
use crate::metrics::ObjectIndex;
use crate::model::{Fact, FactRecord, NodeId, ServiceId, Slot, TaskId, TaskState};

/// The fewest tasks that make a loop.
pub const LOOP_LENGTH_MIN: usize = 3;
/// A loop is over when its newest task has lasted this many times the mean interval between its ends.
const INTERVALS_MAX: u64 = 2;

/// What all tasks of one name have in common: the service, and the slot or the node of a global service.
pub type Replica = (ServiceId, Slot, Option<NodeId>);

/// Consecutive tasks of one replica that have ended by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestartLoop {
    /// The tasks have failed or were rejected.
    Crash,
    /// The tasks have exited with code 0.
    Completion,
}

impl RestartLoop {
    /// The kind of loop that a task in this state can be a part of. None unless it has ended by itself.
    pub fn of_end(state: TaskState) -> Option<Self> {
        let has_failed = matches!(state, TaskState::Failed | TaskState::Rejected);
        has_failed.then_some(Self::Crash).or((state == TaskState::Complete).then_some(Self::Completion))
    }

    /// The loop that the latest ends of a replica make, and its length. The newest task comes first.
    pub fn of(states: impl Iterator<Item = TaskState>) -> Option<(Self, usize)> {
        let mut ends = states.skip_while(|state| !state.is_terminal()).map(Self::of_end);
        let kind = ends.next()??;
        let length = 1 + ends.take_while(|end| *end == Some(kind)).count();
        (length >= LOOP_LENGTH_MIN).then_some((kind, length))
    }

    /// The loop of a replica with these tasks, and its first end, if it is likely to go on.
    pub fn ongoing<'a>(
        tasks: &[TaskId],
        facts: &'a [FactRecord],
        objects: &ObjectIndex,
        now: SimTime,
    ) -> Option<(Self, &'a FactRecord)> {
        let entries = || tasks.iter().rev().filter_map(|task| objects.task(*task));
        let is_wanted = entries().next()?.desired <= TaskState::Complete;
        let ended = entries().skip_while(|entry| entry.ended.is_none());
        let ends: Vec<_> =
            ended.map_while(|entry| Some((entry.state, &facts[place(facts, entry.ended?)?]))).collect();
        let (kind, length) = Self::of(ends.iter().map(|(state, _)| *state))?;
        let (last, first) = (ends[0].1.time, ends[length - 1].1);
        let interval = last.max(first.time).since(first.time).as_nanos() / (length as u64 - 1);
        (is_wanted && now.since(last).as_nanos() <= interval.saturating_mul(INTERVALS_MAX))
            .then_some((kind, first))
    }
}

/// The replica of a task. None if its service is unknown.
pub fn replica(task: TaskId, objects: &ObjectIndex) -> Option<Replica> {
    let entry = objects.task(task)?;
    let service = entry.service?;
    let is_global = objects.service(service)?.mode.is_per_node();
    Some((service, entry.slot, entry.node.filter(|_| is_global)))
}

/// The tasks of each replica of a service, oldest first.
pub fn tasks_by_replica(service: ServiceId, objects: &ObjectIndex) -> Vec<Vec<TaskId>> {
    let mut replicas = SortedMap::<_, Vec<TaskId>>::new();
    for (task, _) in objects.tasks().filter(|(_, task)| task.service == Some(service)) {
        replicas.entry(replica(task, objects)).or_default().push(task);
    }
    replicas.values().cloned().collect()
}

/// The loops of a run that can be told as one: each task has ended with the same state and error as its predecessor, and
/// was created because of that end.
pub fn uniform_loops(facts: &[FactRecord], objects: &ObjectIndex) -> Vec<Vec<TaskId>> {
    let end = |task: TaskId| own_end(&facts[place(facts, objects.task(task)?.ended?)?].fact);
    let created = || {
        facts.iter().filter_map(|record| {
            if let Fact::TaskCreated { task, .. } = record.fact { Some((task, Some(record))) } else { None }
        })
    };
    let first = created().next().map(|(task, _)| task);
    let initial = objects.tasks().map_while(|(task, _)| (Some(task) < first).then_some((task, None)));
    let (mut latest, mut loops) = (SortedMap::<_, Vec<TaskId>>::new(), Vec::new());
    for (task, creation) in initial.chain(created()).filter(|(task, _)| objects.task(*task).is_some()) {
        let series = latest.entry(replica(task, objects)).or_default();
        let repeats = series.last().zip(creation).is_some_and(|(before, creation)| {
            end(task).is_some()
                && end(task) == end(*before)
                && follows_an_end(creation, *before, facts, objects)
        });
        if !repeats {
            loops.push(std::mem::take(series));
        }
        series.push(task);
    }
    loops.extend(latest.values().cloned());
    loops.retain(|tasks| tasks.len() >= LOOP_LENGTH_MIN);
    loops
}

/// The state and the error with which a task has ended by itself.
pub fn own_end(fact: &Fact) -> Option<(TaskState, &str)> {
    let Fact::TaskState { to, err, .. } = fact else { return None };
    RestartLoop::of_end(*to).map(|_| (*to, &**err))
}

/// True if a task was created because another one had ended, and not by an update or after a fault. If `before`, its
/// predecessor, ended while its own start was still delayed, the chain of causes leads to what began that delay.
fn follows_an_end(created: &FactRecord, before: TaskId, facts: &[FactRecord], objects: &ObjectIndex) -> bool {
    let cause =
        |record: &&FactRecord| Some(&facts[place(facts, record.cause).filter(|_| record.cause < record.id)?]);
    let ended = objects.task(before).and_then(|task| task.ended);
    let verdict = |cause: &FactRecord| {
        if let Fact::NodeStatus { .. } = cause.fact {
            return Some(ended.is_some_and(|ended| cause.id < ended && ended < created.id));
        }
        let is_other = matches!(
            cause.fact,
            Fact::Command { .. } | Fact::Leadership { .. } | Fact::ServiceUpdateStatus { .. }
        );
        own_end(&cause.fact).map(|_| true).or(is_other.then_some(false))
    };
    std::iter::successors(Some(created), cause).find_map(verdict).unwrap_or(false)
}
