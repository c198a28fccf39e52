//! Two containers of one replica that ran at the same time, although the service did not ask for that with `start-first`.
use std::cell::OnceCell;
use std::ops::Range;

use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::UpdateOutcome;
use sim_core::model::setup::Setup;
use sim_core::model::{
    DataEvent, Fact, FactId, FactRecord, Fault, HostId, NodeId, NodeState, ServiceId, ServiceMode, TaskId,
    TaskState, UpdateState,
};
use sim_core::record::restart_loops::Replica;

use super::{Anomaly, AnomalyKind, has_data};
use crate::Run;
use crate::analysis::causes::Causes;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::updates::command_behind;

/// A shorter overlap is only the time that the old container takes to stop.
const OVERLAP_MIN: SimDuration = SimDuration::from_secs(1);
/// Two tasks that are both wanted for this long are not in the middle of a replacement.
const SURPLUS_MIN: SimDuration = SimDuration::from_secs(15);

/// The containers of two tasks of one replica.
#[derive(Clone, Debug)]
pub struct Overlap {
    /// The older task.
    pub old: TaskId,
    /// The newer task.
    pub new: TaskId,
    /// The hosts of the older and the newer task.
    pub hosts: [HostId; 2],
    /// When both ran.
    pub period: Range<SimTime>,
    /// True if both run at the end.
    pub is_lasting: bool,
    /// Why the one did not wait for the other.
    pub reason: OverlapReason,
    /// The command or fault behind that reason.
    pub entry: Option<FactId>,
    /// True if the service has one replica.
    pub is_single: bool,
    /// True if the service has data.
    pub has_data: bool,
    /// True if the run has seen the newer task open data that another one had open.
    pub shares_data: bool,
}

/// Why two containers of one replica ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OverlapReason {
    /// The managers have given up the node of the old task with this fact, while its container ran on.
    LostNode(FactId),
    /// The old task took longer to stop than a replacement waits.
    StopTimeout,
    /// A new leader has started the new task while the old one was stopping.
    NewLeader,
    /// An update was paused while the managers wanted both.
    PausedUpdate,
    /// A command at this time cleared the status of the update that created the newer task, so that it had no second pass.
    ClearedStatus(SimTime),
    /// The old container was restarted by hand, and ran without a task.
    Unmanaged,
    /// The managers want both at the end, and no update explains that.
    Surplus,
}

impl OverlapReason {
    /// Its name in Swarm's guarantees.
    #[must_use]
    pub fn exception(self) -> Option<Exception> {
        match self {
            OverlapReason::LostNode(_) => Some(Exception::LostOldTask),
            OverlapReason::StopTimeout => Some(Exception::StopTimeout),
            OverlapReason::NewLeader => Some(Exception::NewLeader),
            OverlapReason::PausedUpdate => Some(Exception::PausedUpdate),
            OverlapReason::ClearedStatus(_) => Some(Exception::UnrecordedOutcome),
            OverlapReason::Unmanaged => Some(Exception::UnmanagedContainer),
            OverlapReason::Surplus => None,
        }
    }
}

/// The overlaps that are long enough to matter.
pub(super) fn cases(
    replicas: &SortedMap<Replica, Vec<TaskId>>,
    lifetimes: &Lifetimes<'_>,
    run: &Run<'_>,
) -> Vec<Anomaly> {
    let mut cases = Vec::new();
    for overlap in overlaps(replicas, lifetimes, run) {
        let Overlap { is_lasting, entry, .. } = overlap;
        let period = overlap.period.clone();
        if let Some(spec) =
            lifetimes.spec(overlap.new).filter(|_| period.end.since(period.start) >= OVERLAP_MIN)
        {
            let case =
                Anomaly::new(AnomalyKind::RanTwice(overlap), spec.annotations.name.clone(), period, entry);
            cases.push(Anomaly { is_lasting, ..case });
        }
    }
    cases
}

/// For each task of these replicas, its overlap with an older one, if the facts show a reason for it.
pub(crate) fn overlaps(
    replicas: &SortedMap<Replica, Vec<TaskId>>,
    lifetimes: &Lifetimes<'_>,
    run: &Run<'_>,
) -> Vec<Overlap> {
    let history = History::of(lifetimes, run);
    let mut overlaps = Vec::new();
    for tasks in replicas.values() {
        // The older tasks whose containers may still run.
        let mut running: Vec<TaskId> = Vec::new();
        for new in tasks.iter().copied() {
            let started = lifetimes.started(new).unwrap_or_default();
            running.retain(|old| history.last_end(*old).is_none_or(|end| end > started));
            // Of several older containers, the one that runs on for the longest decides when the overlap ends.
            let with_older = running.iter().filter_map(|old| history.overlap(*old, new));
            overlaps.extend(with_older.max_by_key(|overlap| (overlap.is_lasting, overlap.period.end)));
            running.push(new);
        }
    }
    overlaps
}

/// What a run shows about why tasks have not waited for each other.
struct History<'a> {
    recording: &'a Recording,
    setup: &'a Setup,
    lifetimes: &'a Lifetimes<'a>,
    /// The facts with which each node went Down or was removed.
    losses: SortedMap<NodeId, Vec<&'a FactRecord>>,
    /// The facts with which a manager began to lead.
    leaderships: Vec<FactId>,
    /// The last change of the update status of each service.
    last_statuses: SortedMap<ServiceId, &'a FactRecord>,
    second_writers: SortedSet<TaskId>,
    causes: OnceCell<Causes<'a>>,
}

impl<'a> History<'a> {
    fn of(lifetimes: &'a Lifetimes<'a>, run: &Run<'a>) -> Self {
        let (recording, setup) = (run.recording, run.view.setup());
        let (mut losses, mut leaderships) = (SortedMap::<NodeId, Vec<&FactRecord>>::new(), Vec::new());
        let mut last_statuses = SortedMap::new();
        for record in &recording.facts {
            if let Fact::NodeStatus { node, to: NodeState::Down, .. } | Fact::NodeRemoved { node } =
                record.fact
            {
                losses.entry(node).or_default().push(record);
            } else if let Fact::Leadership { active: true, .. } = record.fact {
                leaderships.push(record.id);
            } else if let Fact::ServiceUpdateStatus { service, .. } = record.fact {
                last_statuses.insert(service, record);
            }
        }
        let notes = recording.volumes().notes().iter();
        let writers = notes.filter(|note| matches!(note.fact.event, DataEvent::SecondWriter { .. }));
        let second_writers = writers.map(|note| note.fact.task).collect();
        let causes = OnceCell::new();
        History { recording, setup, lifetimes, losses, leaderships, last_statuses, second_writers, causes }
    }

    /// When the container of a task ended for good.
    fn last_end(&self, task: TaskId) -> Option<SimTime> {
        let life = self.lifetimes.get(task);
        (if life.revival.is_some() { life.last_end } else { life.end }).map(|end| end.time)
    }

    fn overlap(&self, old: TaskId, new: TaskId) -> Option<Overlap> {
        let lifetimes = self.lifetimes;
        let revival = lifetimes.get(old).revival;
        let old_start = revival.map(|revival| revival.time).or(lifetimes.started(old))?;
        let end = self.last_end(old).into_iter().chain(lifetimes.get(new).end.map(|end| end.time)).min();
        let period = old_start.max(lifetimes.started(new)?)..end.unwrap_or(self.recording.ended);
        if period.is_empty() {
            return None;
        }
        let (reason, entry) = if let Some(revival) = revival {
            (OverlapReason::Unmanaged, self.recording.origins.nearest(revival.id))
        } else if let Some(loss) = self.loss_of_node(old, &period) {
            (OverlapReason::LostNode(loss), self.entry_of_loss(loss)?)
        } else if let Some(reason) = self.ended_wait(old, new) {
            (reason, lifetimes.stopped_by(old))
        } else {
            self.surplus(old, new, &period)?
        };
        let spec = lifetimes.spec(new)?;
        Some(Overlap {
            old,
            new,
            hosts: [lifetimes.host(old)?, lifetimes.host(new)?],
            period,
            is_lasting: end.is_none(),
            reason,
            entry,
            is_single: spec.mode == ServiceMode::Replicated { replicas: 1 },
            has_data: has_data(spec, self.recording, self.setup),
            shares_data: self.second_writers.contains(&new),
        })
    }

    /// The fact with which the managers gave up the node of a running task, so that their stop reached it late or never.
    fn loss_of_node(&self, task: TaskId, overlap: &Range<SimTime>) -> Option<FactId> {
        let entry = self.recording.census.task(task).filter(|entry| entry.desired > TaskState::Complete)?;
        let losses = self.losses.get(&entry.node?)?;
        let started = self.lifetimes.started(task)?;
        let signalled =
            self.lifetimes.get(task).signal.map_or(overlap.end, |signal| signal.time.min(overlap.end));
        let first = losses.get(losses.partition_point(|loss| loss.time < started))?;
        (first.time <= signalled).then_some(first.id)
    }

    /// The command or fault behind the loss of a node, if there is one. None if its host was frozen, so that nothing ran on it.
    fn entry_of_loss(&self, loss: FactId) -> Option<Option<FactId>> {
        let objects = &self.recording.census;
        let entry =
            objects.silencing_fault(loss).map(|fault| fault.id).or(self.recording.origins.nearest(loss));
        let fault = entry.and_then(|entry| objects.faults().get(entry));
        (!fault.is_some_and(|fault| matches!(*fault.kind, Fault::Freeze { .. }))).then_some(entry)
    }

    /// Why a task that had to wait for an old one was started while that was still stopping.
    fn ended_wait(&self, old: TaskId, new: TaskId) -> Option<OverlapReason> {
        let life = self.lifetimes.get(new);
        let (creation, release) = (life.creation?, life.release?);
        self.lifetimes.get(old).signal.filter(|signal| signal.id < release.id)?;
        if self.causes.get_or_init(|| Causes::of(self.recording)).replacements.is_timeout(release.id) {
            return Some(OverlapReason::StopTimeout);
        }
        let next =
            self.leaderships.get(self.leaderships.partition_point(|leadership| *leadership < creation.id))?;
        (*next < release.id).then_some(OverlapReason::NewLeader)
    }

    /// Why the managers have wanted both tasks for long, and the command behind that. None while an update replaces the old one.
    fn surplus(
        &self,
        old: TaskId,
        new: TaskId,
        period: &Range<SimTime>,
    ) -> Option<(OverlapReason, Option<FactId>)> {
        let (recording, [old_life, new_life]) =
            (self.recording, [old, new].map(|task| self.lifetimes.get(task)));
        let has_failed = new_life.end.is_some() && self.lifetimes.stopped_by(new).is_none();
        let signals = old_life.signal.into_iter().chain(new_life.signal).map(|signal| signal.time);
        let until = signals.fold(period.end, SimTime::min);
        if has_failed || until < period.start + SURPLUS_MIN {
            return None;
        }
        let service = recording.census.task(new)?.service?;
        let updates = recording.obstacles().updates(service);
        let begun = updates.partition_point(|update| update.period.start + SURPLUS_MIN <= until);
        if let Some(update) = updates[..begun].last()
            && matches!(update.outcome, UpdateOutcome::Paused | UpdateOutcome::RollbackPaused)
            && update.period.end + SURPLUS_MIN <= until
        {
            return Some((OverlapReason::PausedUpdate, recording.origins.nearest(update.fact)));
        }
        let is_wanted =
            |task| recording.census.task(task).is_some_and(|entry| entry.desired == TaskState::Running);
        let is_updating = updates.last().is_some_and(|update| update.outcome == UpdateOutcome::InProgress);
        if until != recording.ended || !is_wanted(old) || !is_wanted(new) || is_updating {
            return None;
        }
        let entry = new_life.creation.and_then(|creation| recording.origins.nearest(creation.id));
        let is_of_last_update = entry.is_some()
            && updates.last().is_some_and(|last| recording.origins.nearest(last.fact) == entry);
        if is_of_last_update && let Some(command) = self.clearing_command(service) {
            return Some((OverlapReason::ClearedStatus(command.time), Some(command.id)));
        }
        Some((OverlapReason::Surplus, entry))
    }

    /// The command that cleared the status of the last update of a service while that was in progress.
    fn clearing_command(&self, service: ServiceId) -> Option<&'a FactRecord> {
        let last = self.last_statuses.get(&service)?;
        let Fact::ServiceUpdateStatus {
            from: Some(UpdateState::Updating | UpdateState::RollbackStarted),
            to: None,
            ..
        } = last.fact
        else {
            return None;
        };
        self.recording.fact(command_behind(self.recording, last.id)?)
    }
}
