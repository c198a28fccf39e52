//! Waits for services as docker does without `--detach`.
use std::fmt;

use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::spec::DEFAULT_MONITOR;
use sim_core::model::{Service, Task, TaskState, UpdateState};

use super::Cluster;

/// Why waiting for the services has ended without success.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NotConverged {
    /// The first service that has not converged; empty if the swarm has no leader.
    pub service: String,
    /// What is wrong with it: `runs 2 of 3 tasks: no suitable node (...)`.
    pub problem: String,
    /// The time at which waiting ended.
    pub now: SimTime,
}

impl fmt::Display for NotConverged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let NotConverged { service, problem, now } = self;
        write!(f, "not converged at {now}: {}", format!("{service} {problem}").trim_start())
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for NotConverged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NotConverged {}

impl Cluster {
    /// Lets time pass as docker does without `--detach`, for all services: until updates are complete, jobs have ended, and
    /// all other tasks have run for the monitor period (5 s by default). Returns how long it took.
    ///
    /// # Errors
    /// If an update is paused, or Swarm has rolled one back since the last call, or `limit` has passed.
    pub fn converge(&mut self, limit: SimDuration) -> Result<SimDuration, NotConverged> {
        let start = self.now();
        let end = self.now() + limit;
        let is_over = |swarm: &Cluster| swarm.failed_update().is_some() || swarm.unfinished().is_none();
        let problem = loop {
            _ = self.run_until(is_over, end.since(self.now()));
            if let Some(problem) = self.failed_update().or_else(|| self.unfinished()) {
                break Some(problem);
            }
            let services = self.store().into_iter().flat_map(Store::services);
            let periods = services.filter_map(|service| service.spec.update?.monitor);
            let monitor = periods.fold(DEFAULT_MONITOR, SimDuration::max);
            let left = end.since(self.now());
            if self.run_until(|swarm| swarm.unfinished().is_some(), monitor.min(left)).is_err() {
                let too_late =
                    format!("the limit of {limit} leaves no time to watch the tasks for {monitor}");
                break (left < monitor).then_some((String::new(), too_late));
            }
        };
        self.converged = self.now();
        match problem {
            Some((service, problem)) => Err(NotConverged { service, problem, now: self.now() }),
            None => Ok(self.now().since(start)),
        }
    }

    /// The name and problem of the first service whose update is paused, or was rolled back since the last `converge`.
    fn failed_update(&self) -> Option<(String, String)> {
        self.store()?.services().find_map(|service| {
            let status = service.update_status.as_ref()?;
            // A rollback by command keeps the newer spec as the previous one.
            let is_rolled_back = status.state == UpdateState::RollbackCompleted
                && service.previous_spec.is_none()
                && status.completed_at > Some(self.converged);
            let is_paused = matches!(status.state, UpdateState::Paused | UpdateState::RollbackPaused);
            let what = if is_paused { "has a paused update" } else { "was rolled back" };
            (is_paused || is_rolled_back)
                .then(|| (service.name().to_owned(), self.with_error(what, service, false)))
        })
    }

    /// `state`, followed by the error of a pending task, or else of the newest failed task. With `current_spec_only`, failed
    /// tasks of other specs are ignored.
    fn with_error(&self, state: &str, service: &Service, current_spec_only: bool) -> String {
        let waits = |task: &Task| {
            task.status.state == TaskState::Pending && task.desired_state <= TaskState::Complete
        };
        let has_failed = |task: &Task| {
            matches!(task.status.state, TaskState::Failed | TaskState::Rejected)
                && (!current_spec_only || task.spec == service.spec.task)
        };
        let tasks_with_error = self
            .stored_tasks(service.name())
            .filter(|task| !task.status.err.is_empty() && (waits(task) || has_failed(task)));
        let task = tasks_with_error.max_by_key(|task| (waits(task), task.id));
        task.map_or_else(|| state.to_owned(), |task| format!("{state}: {}", task.status.err))
    }

    /// The first service that docker would still wait for, and why.
    pub(super) fn unfinished(&self) -> Option<(String, String)> {
        let Some(store) = self.store().filter(|_| self.leader().is_some()) else {
            return Some((String::new(), "the swarm has no leader".to_owned()));
        };
        let statuses = self.service_statuses();
        let problem = |service: &Service| {
            let status = statuses.get(service.name())?;
            let tasks = || store.tasks_of_service(service.id);
            let unfinished = || {
                tasks().filter(|task| {
                    task.desired_state <= TaskState::Complete && !task.status.state.is_terminal()
                })
            };
            let state = if service.spec.mode.is_job() {
                unfinished().next().map(|_| "has tasks that have not ended".to_owned())?
            } else if status.running() != status.wanted() || unfinished().count() as u64 > status.wanted() {
                format!("runs {} of {} tasks", status.running(), status.wanted())
            } else {
                let is_updating =
                    matches!(status.update(), Some(UpdateState::Updating | UpdateState::RollbackStarted));
                is_updating.then(|| "is being updated".to_owned())?
            };
            Some(self.with_error(&state, service, true))
        };
        store.services().find_map(|service| Some((service.name().to_owned(), problem(service)?)))
    }
}
