//! The work of a program that is meant to end, if it was cut off or has failed for good.
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::metrics::obstacles::{Gap, GapEnd, TaskFailure};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{FactId, HostId, TaskId, TaskState};
use sim_core::record::restart_loops::Replica;
use sim_core::{Recording, RestartRefusal};

use super::{Anomaly, AnomalyKind};
use crate::Run;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::outcomes::{RunEnd, outcomes, run_end};
use crate::analysis::roles::{Role, Roles};

/// A run that a command or a fault has ended early.
#[derive(Clone, Copy, Debug)]
pub struct CutOffWork {
    /// Its host.
    pub host: HostId,
    /// The command or fault that has ended it.
    pub by: Option<FactId>,
    /// How long it had worked.
    pub worked: SimDuration,
    /// When the next task of its replica started.
    pub repeated_at: Option<SimTime>,
    /// True if the restart policy forbids another task.
    pub is_given_up: bool,
}

/// A run that has failed, and has no successor.
#[derive(Clone, Copy, Debug)]
pub struct FailedWork {
    /// Its exit code.
    pub code: i32,
    /// The number of runs in a row that have failed.
    pub attempts: u64,
    /// The rule that forbids another one.
    pub refusal: RestartRefusal,
    /// True if a docker client still waits for the service.
    pub has_waiting_client: bool,
}

pub(super) fn cut_off(
    replicas: &SortedMap<Replica, Vec<TaskId>>,
    lifetimes: &Lifetimes<'_>,
    roles: &Roles,
    run: &Run<'_>,
) -> Vec<Anomaly> {
    let mut cases = Vec::new();
    for ((service, ..), tasks) in replicas {
        let name = run.recording.census.service_name(*service);
        let role = roles.get(&name);
        if role == Role::Serves {
            continue;
        }
        for (index, task) in tasks.iter().copied().enumerate() {
            let repeated_at = tasks.get(index + 1).and_then(|next| lifetimes.started(*next));
            let Some((work, end)) = cut_off_run(task, repeated_at, lifetimes, run) else { continue };
            // The next run of a periodic service comes anyway.
            let is_lasting = repeated_at.is_none() && (role == Role::RunsOnce || work.is_given_up);
            let until = repeated_at.unwrap_or(if is_lasting { run.recording.ended } else { end });
            let case =
                Anomaly::new(AnomalyKind::CutOff(work), name.clone(), end..until, lifetimes.stopped_by(task));
            cases.push(Anomaly { is_lasting, ..case });
        }
    }
    cases
}

/// The work that a task has lost, and when. None if the user has removed its replica, or another task was doing it by then.
fn cut_off_run(
    task: TaskId,
    repeated_at: Option<SimTime>,
    lifetimes: &Lifetimes<'_>,
    run: &Run<'_>,
) -> Option<(CutOffWork, SimTime)> {
    let (objects, end) = (&run.recording.census, lifetimes.get(task).end?.time);
    let entry = objects.task(task)?;
    let is_removed = entry.desired == TaskState::Remove || objects.service(entry.service?)?.removed;
    let is_unwanted = is_removed && repeated_at.is_none();
    if is_unwanted
        || repeated_at.is_some_and(|next| next < end)
        || run_end(task, lifetimes, run)? != RunEnd::CutOff
    {
        return None;
    }
    let work = CutOffWork {
        host: lifetimes.host(task)?,
        by: lifetimes.stopped_by(task),
        worked: end.since(lifetimes.started(task)?),
        repeated_at,
        is_given_up: repeated_at.is_none() && run.view.restart_refusal(task).is_some(),
    };
    Some((work, end))
}

pub(super) fn failed(roles: &Roles, recording: &Recording) -> Vec<Anomaly> {
    let mut cases = Vec::new();
    for (id, service) in recording.census.services() {
        if roles.get(&service.name) != Role::RunsOnce {
            continue;
        }
        let has_waiting_client =
            recording.progress.iter().any(|client| client.service == id && client.end.is_none());
        for gap in recording.obstacles().gaps(id) {
            if let Some(refusal) = final_refusal(gap)
                && let Some(TaskFailure { obstacle: Obstacle::Exits { code }, count, .. }) = gap.failure
            {
                let work = FailedWork { code, attempts: count, refusal, has_waiting_client };
                let case =
                    Anomaly::new(AnomalyKind::Failed(work), service.name.clone(), gap.period.clone(), None);
                cases.push(Anomaly { is_lasting: true, ..case });
            }
        }
    }
    cases
}

/// The clients that still wait for a service whose program has finished and is not started again, or has finished too
/// soon again and again.
pub(super) fn waiting_clients(roles: &Roles, run: &Run<'_>) -> Vec<Anomaly> {
    let recording = run.recording;
    let waiting: Vec<_> = recording.progress.iter().filter(|client| client.end.is_none()).collect();
    if waiting.is_empty() {
        return Vec::new();
    }
    let mut cases = Vec::new();
    for outcome in outcomes(run, roles) {
        for client in
            waiting.iter().filter(|client| recording.census.service_name(client.service) == outcome.service)
        {
            let has_seen_runs = |interval: SimDuration| client.began + interval.times(2) < recording.ended;
            let is_periodic = matches!(outcome.role, Role::Periodic(_))
                && outcome.is_as_intended()
                && outcome.interval.is_some_and(has_seen_runs);
            if outcome.stays_stopped_by.is_none() && !is_periodic {
                continue;
            }
            let case = Anomaly::new(
                AnomalyKind::WaitingClient { command: client.command, is_periodic },
                outcome.service.clone(),
                client.began..recording.ended,
                None,
            );
            cases.push(Anomaly { is_lasting: true, ..case });
        }
    }
    cases
}

/// The rule of the restart policy because of which a replica stays missing.
pub(crate) fn final_refusal(gap: &Gap) -> Option<RestartRefusal> {
    let Obstacle::RestartsGivenUp(refusal) = gap.last_obstacle().obstacle else { return None };
    (gap.end == GapEnd::Open).then_some(refusal)
}
