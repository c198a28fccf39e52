//! Committed events that are not handled yet: a queue for each routine, and the order in which the routines take turns.
use std::collections::VecDeque;
use std::sync::Arc;

use super::MAIN_ROUTINE;
use super::control_loop::{Routine, StoreEvent, TaskSummary};
use super::writes::Writes;
use crate::kernel::{SortedMap, StateDigest};
use crate::model::FactId;
use crate::store::{Change, ChangeSet};

/// A committed entry whose events are being delivered.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Commit {
    #[digest(value = changes.digest())]
    changes: Changes,
    /// For each change, the fact that causes the reactions to it.
    causes: Vec<FactId>,
}

/// The changes of a commit.
#[derive(Clone, Debug)]
enum Changes {
    Whole(Arc<ChangeSet>),
    /// The digest of a set that only creates or updates tasks, and these tasks.
    Summarized(u64, Vec<TaskSummary>),
}

impl Changes {
    fn digest(&self) -> u64 {
        match self {
            Changes::Whole(changes) => changes.digest(),
            Changes::Summarized(digest, _) => *digest,
        }
    }
}

/// Events in the queue of a routine.
#[derive(Clone, Debug, StateDigest)]
pub(super) enum Pending {
    /// The changes of a commit from a position on, then the commit itself. For loops.
    From(Arc<Commit>, usize),
    /// A single change. For routines that watch certain objects.
    One(Arc<Commit>, usize),
}

/// The next event of a routine.
#[derive(Debug)]
pub(super) enum QueuedEvent<'a> {
    /// A change, and the fact that causes the reactions to it.
    Change(&'a Change, FactId),
    /// The summary of a task's change, and the fact that causes the reactions to it.
    Summary(TaskSummary, FactId),
    /// A position in a commit, for a routine that was watching the object when the event was queued.
    Watched(Arc<Commit>, usize),
    /// The end of a commit.
    End,
}

/// The queue of a routine whose turn it is.
#[derive(Debug)]
pub(super) struct Turn<'a>(&'a mut RoutineEvents);

/// The events of all routines.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct EventQueues {
    /// The main routine of a loop keeps its entry, because every commit needs it. Others have one while they have events
    /// or a pending turn.
    #[digest(value = open_queues(routines))]
    routines: SortedMap<Routine, RoutineEvents>,
    /// Routines with a pending turn, in order.
    ready: VecDeque<Routine>,
}

/// The events of one routine.
#[derive(Clone, Debug, Default)]
struct RoutineEvents {
    pending: VecDeque<Pending>,
    /// True from the first event until a turn ends without interruption.
    is_open: bool,
    /// True if a turn is pending.
    is_ready: bool,
}

fn open_queues(routines: &SortedMap<Routine, RoutineEvents>) -> Vec<(&Routine, &VecDeque<Pending>)> {
    let open = routines.iter().filter(|(_, events)| events.is_open);
    open.map(|(routine, events)| (routine, &events.pending)).collect()
}

impl Commit {
    pub(super) fn new(changes: &Arc<ChangeSet>, causes: Vec<FactId>) -> Arc<Self> {
        Arc::new(Commit { changes: Changes::Whole(Arc::clone(changes)), causes })
    }

    /// A copy of the commit with summaries in place of its objects. None if it has few changes, or others than new
    /// versions of tasks.
    pub(super) fn summarized(&self) -> Option<Arc<Self>> {
        const CHANGES_MIN: usize = 64;
        let Changes::Whole(changes) = &self.changes else { return None };
        let tasks = || changes.iter().map_while(|change| StoreEvent::Change(&change.object).changed_task());
        (changes.len() >= CHANGES_MIN && tasks().count() == changes.len()).then(|| {
            let mut summaries = Vec::with_capacity(changes.len());
            summaries.extend(tasks().map(|task| TaskSummary::of(task)));
            let changes = Changes::Summarized(changes.digest(), summaries);
            Arc::new(Commit { changes, causes: self.causes.clone() })
        })
    }

    /// The change at a position, and the fact that causes the reactions to it.
    pub(super) fn change(&self, position: usize) -> QueuedEvent<'_> {
        match &self.changes {
            Changes::Whole(changes) => QueuedEvent::Change(changes.get(position), self.causes[position]),
            Changes::Summarized(_, tasks) => QueuedEvent::Summary(tasks[position], self.causes[position]),
        }
    }
}

impl EventQueues {
    /// Queues all events of a commit for a loop.
    pub(super) fn push(&mut self, routine: Routine, commit: &Arc<Commit>) {
        self.put(routine, Pending::From(Arc::clone(commit), 0));
    }

    /// Queues a single change of a commit for a routine.
    pub(super) fn push_one(&mut self, routine: Routine, commit: &Arc<Commit>, position: usize) {
        self.put(routine, Pending::One(Arc::clone(commit), position));
    }

    fn put(&mut self, routine: Routine, events: Pending) {
        let queue = self.routines.entry(routine).or_default();
        queue.pending.push_back(events);
        queue.is_open = true;
    }

    /// Notes that a turn of the routine is pending. False if one was already.
    fn set_ready(&mut self, routine: Routine) -> bool {
        !std::mem::replace(&mut self.routines.entry(routine).or_default().is_ready, true)
    }

    /// Schedules a turn of the routine after all others, unless one is pending or waits for the routine's own write.
    pub(super) fn queue(&mut self, routine: Routine, writes: &Writes) {
        if !writes.is_interrupted(routine) && self.set_ready(routine) {
            self.ready.push_back(routine);
        }
    }

    /// Schedules a turn of the routine before all others, unless one is pending.
    pub(super) fn queue_first(&mut self, routine: Routine) {
        if self.set_ready(routine) {
            self.ready.push_front(routine);
        }
    }

    /// Begins the next turn. If it is interrupted, its remaining events stay in the queue.
    pub(super) fn next_turn(&mut self) -> Option<(Routine, Turn<'_>)> {
        let routine = self.ready.pop_front()?;
        let events = self.routines.get_mut(&routine).expect("a routine with a pending turn has an entry");
        events.is_ready = false;
        Some((routine, Turn(events)))
    }

    /// True if no turn is pending.
    pub(super) fn is_idle(&self) -> bool {
        self.ready.is_empty()
    }

    /// Ends a turn in which a routine has handled all its events.
    pub(super) fn end_turn(&mut self, routine: Routine) {
        if routine.number != MAIN_ROUTINE {
            self.routines.remove(&routine);
        }
    }
}

impl Turn<'_> {
    /// Takes the next event.
    pub(super) fn next_event(&mut self) -> Option<QueuedEvent<'_>> {
        let RoutineEvents { pending, is_open, .. } = self.0;
        *is_open = !pending.is_empty();
        if matches!(pending.front()?, Pending::From(commit, position) if *position < commit.causes.len()) {
            let Some(Pending::From(commit, position)) = pending.front_mut() else { return None };
            *position += 1;
            return Some(commit.change(*position - 1));
        }
        match pending.pop_front()? {
            Pending::From(..) => Some(QueuedEvent::End),
            Pending::One(commit, position) => Some(QueuedEvent::Watched(commit, position)),
        }
    }
}
