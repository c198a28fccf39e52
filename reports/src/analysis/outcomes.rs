//! What has become of the work of the services that do not serve.
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::model::{Fact, RestartCondition, ServiceMode, TaskId, TaskState};
use sim_core::record::restart_loops::{Replica, replica};

use crate::Run;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::roles::{Role, Roles, planned_end};

/// The runs of a service that is meant to end. A run is a task whose program has started.
#[derive(Clone, Debug)]
pub(crate) struct WorkOutcome {
    pub(crate) service: String,
    pub(crate) role: Role,
    pub(crate) state: WorkState,
    pub(crate) runs: u64,
    pub(crate) succeeded: u64,
    pub(crate) failed: u64,
    /// The runs that a command or a fault has ended early.
    pub(crate) cut_off: u64,
    /// The number of tasks that have failed before their program started, and the error of the last one.
    pub(crate) not_started: Option<(u64, String)>,
    /// The median time between the starts of one replica, if it has run more than once.
    pub(crate) interval: Option<SimDuration>,
    /// True if its work was kept from running at some time.
    pub(crate) was_held_up: bool,
    /// For a service that is no job and has finished, the restart condition that keeps it so. Only that says that it was meant to end.
    pub(crate) stays_stopped_by: Option<RestartCondition>,
}

/// Where the work stands at the end of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WorkState {
    /// No task runs or is due, and none has run.
    Idle,
    /// A task is yet to start.
    Waiting,
    Running,
    /// All its work was done at this time.
    Finished(SimTime),
    /// The work is not done, and no task is due.
    Unfinished,
}

/// How a run has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunEnd {
    Succeeded,
    Failed,
    CutOff,
}

impl WorkOutcome {
    /// True if nothing has failed, was cut off or had to wait for long.
    pub(crate) fn is_as_intended(&self) -> bool {
        self.failed + self.cut_off == 0
            && self.not_started.is_none()
            && !self.was_held_up
            && self.state != WorkState::Unfinished
    }
}

impl WorkState {
    /// Its name in JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            WorkState::Idle => "idle",
            WorkState::Waiting => "waiting",
            WorkState::Running => "running",
            WorkState::Finished(_) => "finished",
            WorkState::Unfinished => "unfinished",
        }
    }
}

/// The outcome of each service that does not serve, in the order of their names.
pub(crate) fn outcomes(run: &Run<'_>, roles: &Roles) -> Vec<WorkOutcome> {
    let objects = &run.recording.census;
    let mut tasks: SortedMap<&str, SortedMap<Replica, Vec<TaskId>>> =
        roles.not_serving().map(|(service, _)| (service, SortedMap::new())).collect();
    if tasks.is_empty() {
        return Vec::new();
    }
    for (task, _) in objects.tasks() {
        if let Some(replica) = replica(task, objects)
            && let Some(replicas) =
                objects.service(replica.0).and_then(|entry| tasks.get_mut(entry.name.as_str()))
        {
            replicas.entry(replica).or_default().push(task);
        }
    }
    let lifetimes = Lifetimes::of(run.recording);
    let mut outcomes = Vec::new();
    for (service, replicas) in &tasks {
        let state = state(replicas, &lifetimes, run);
        let spec = run.recording.specs.until(service, run.recording.ended).next_back();
        let stopped = spec.filter(|spec| !spec.mode.is_job() && matches!(state, WorkState::Finished(_)));
        let mut outcome = WorkOutcome {
            stays_stopped_by: stopped
                .and_then(|spec| Some(spec.task.restart?.condition))
                .filter(|condition| *condition != RestartCondition::Any),
            service: (*service).to_owned(),
            role: roles.get(service),
            state,
            runs: 0,
            succeeded: 0,
            failed: 0,
            cut_off: 0,
            not_started: not_started(replicas, run),
            interval: replicas.values().find_map(|tasks| interval(tasks, &lifetimes, run)),
            was_held_up: roles.is_outage(service, &(SimTime::ZERO..SimTime::FAR_FUTURE)),
        };
        for task in replicas.values().flatten().copied().filter(|task| has_run(*task, run)) {
            outcome.runs += 1;
            match run_end(task, &lifetimes, run) {
                Some(RunEnd::Succeeded) => outcome.succeeded += 1,
                Some(RunEnd::Failed) => outcome.failed += 1,
                Some(RunEnd::CutOff) => outcome.cut_off += 1,
                None => {}
            }
        }
        outcomes.push(outcome);
    }
    outcomes
}

/// How the program of a task has ended. None if it runs, or has never started.
pub(crate) fn run_end(task: TaskId, lifetimes: &Lifetimes<'_>, run: &Run<'_>) -> Option<RunEnd> {
    let life = lifetimes.get(task);
    let Some((started, end)) = lifetimes.started(task).zip(life.end) else {
        // A long run leaves out the facts of tasks that repeat others, and an imported cluster has tasks that ended earlier.
        let entry = run.recording.census.task(task).filter(|entry| entry.has_run && life.start.is_none())?;
        let has_failed = entry.state == TaskState::Failed;
        return (entry.state == TaskState::Complete)
            .then_some(RunEnd::Succeeded)
            .or(has_failed.then_some(RunEnd::Failed));
    };
    let place = lifetimes.spec(task).zip(lifetimes.host(task));
    let planned = place.and_then(|(spec, host)| planned_end(&spec.task.container, host, run.view.setup()));
    let is_early = planned.is_none_or(|planned| end.time.since(started) < planned.after);
    Some(match life.exit_code() {
        None => RunEnd::CutOff,
        Some(_) if is_early && lifetimes.stopped_by(task).is_some() => RunEnd::CutOff,
        Some(0) if !life.is_unhealthy => RunEnd::Succeeded,
        Some(_) => RunEnd::Failed,
    })
}

fn not_started(replicas: &SortedMap<Replica, Vec<TaskId>>, run: &Run<'_>) -> Option<(u64, String)> {
    let has_failed = |task: &&TaskId| {
        let entry = run.recording.census.task(**task);
        entry.is_some_and(|entry| matches!(entry.state, TaskState::Failed | TaskState::Rejected))
            && !has_run(**task, run)
    };
    let failed = || replicas.values().flatten().filter(has_failed);
    let end = run.recording.fact(run.recording.census.task(*failed().max()?)?.ended?)?;
    let Fact::TaskState { err, .. } = &end.fact else { return None };
    Some((failed().count() as u64, err.to_string()))
}

fn has_run(task: TaskId, run: &Run<'_>) -> bool {
    run.recording.census.task(task).is_some_and(|entry| entry.has_run && entry.state != TaskState::Rejected)
}

fn state(replicas: &SortedMap<Replica, Vec<TaskId>>, lifetimes: &Lifetimes<'_>, run: &Run<'_>) -> WorkState {
    let objects = &run.recording.census;
    let Some(((service, ..), _)) = replicas.last_key_value() else { return WorkState::Idle };
    if objects.alive_of_service(*service) > 0 {
        return WorkState::Running;
    }
    let (mut finished, mut finished_at, mut has_unfinished) = (0, SimTime::ZERO, false);
    for (_, tasks) in replicas.iter().filter(|(replica, _)| replica.0 == *service) {
        let newest = tasks[tasks.len() - 1];
        let Some(entry) = objects.task(newest) else { continue };
        if !entry.has_run
            && !entry.removed
            && !entry.state.is_terminal()
            && entry.desired <= TaskState::Complete
        {
            return WorkState::Waiting;
        }
        if run_end(newest, lifetimes, run) == Some(RunEnd::Succeeded) {
            finished += 1;
            finished_at = finished_at.max(lifetimes.get(newest).end.map_or(SimTime::ZERO, |end| end.time));
        } else {
            has_unfinished = true;
        }
    }
    let mode = objects.service(*service).map(|entry| entry.mode);
    let is_done = if let Some(ServiceMode::ReplicatedJob { total_completions, .. }) = mode {
        finished >= total_completions
    } else {
        !has_unfinished
    };
    if is_done { WorkState::Finished(finished_at) } else { WorkState::Unfinished }
}

/// The median time between the starts of the tasks of one replica. A gap with a task that never ran does not count.
fn interval(tasks: &[TaskId], lifetimes: &Lifetimes<'_>, run: &Run<'_>) -> Option<SimDuration> {
    let starts: Vec<_> =
        tasks.iter().map(|task| lifetimes.started(*task).filter(|_| has_run(*task, run))).collect();
    let mut intervals: Vec<SimDuration> =
        starts.windows(2).filter_map(|pair| Some(pair[1]?.since(pair[0]?))).collect();
    intervals.sort_indirect();
    intervals.get(intervals.len().saturating_sub(1) / 2).copied()
}
