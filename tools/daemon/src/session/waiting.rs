//! Lets time pass for clients that wait for tasks, while it otherwise stands still.
//!
//! The number of requests decides, never real time, so the same requests give the same session.
use scenarios::Cluster;
use scenarios::cluster::{NodeState, SimDuration, SimTime, TaskState};
use sim_core::model::{Task, UpdateState};

use super::SessionState;

/// Time passes in these steps.
const STEP: SimDuration = SimDuration::from_secs(1);
/// How long the docker client watches running tasks, unless their service has a monitor period.
pub(crate) const DEFAULT_MONITOR: SimDuration = SimDuration::from_secs(5);
/// A client that repeats a request this often waits for the cluster to come to rest.
const POLLING_FROM: u32 = 3;
/// How much time passes for such a poll, at most.
const POLL_MAX: SimDuration = SimDuration::from_secs(60);
/// A client that repeats it this often waits for something else, such as a node that is marked as down.
const POLLING_AT_REST_FROM: u32 = 5;
/// How much time passes for such a poll.
const POLL_AT_REST: SimDuration = SimDuration::from_secs(5);
/// How long after a write time passes for polls. A crash loop never comes to rest.
const WAIT_MAX: SimDuration = SimDuration::from_secs(600);
/// The number of different requests that are counted.
const REQUESTS_MAX: usize = 256;

/// What clients have asked since the last write.
#[derive(Default)]
pub(super) struct Waiting {
    write: Option<Write>,
    /// For how long the docker client has seen the cluster at rest.
    monitored: SimDuration,
}

struct Write {
    at: SimTime,
    /// The time that clients have brought about. If the cluster is at another one, a user has taken charge of time.
    reached: SimTime,
    /// How often each request has been sent.
    requests: Vec<(String, u32)>,
}

impl Waiting {
    pub(super) fn after_write(now: SimTime) -> Self {
        Waiting { write: Some(Write { at: now, reached: now, requests: Vec::new() }), ..Waiting::default() }
    }

    /// After a command or fault, the docker client has a reason to go on waiting.
    pub(super) fn reset_monitored(&mut self) {
        self.monitored = SimDuration::ZERO;
    }

    /// Notes that a span has passed for a client, not because a user asked for it.
    pub(super) fn note_elapsed(&mut self, from: SimTime, to: SimTime) {
        if let Some(write) = self.write.as_mut().filter(|write| write.reached == from) {
            write.reached = to;
        }
    }

    /// The time up to which clients may wait, if they may do so now.
    fn deadline(&self, now: SimTime) -> Option<SimTime> {
        self.write.as_ref().filter(|write| write.reached == now).map(|write| write.at + WAIT_MAX)
    }

    /// Counts a request, and returns how often it has come.
    fn count(&mut self, request: String) -> u32 {
        let Some(Write { requests, .. }) = &mut self.write else { return 0 };
        if let Some((_, count)) = requests.iter_mut().find(|(known, _)| *known == request) {
            *count = count.saturating_add(1);
            return *count;
        }
        if requests.len() < REQUESTS_MAX {
            requests.push((request, 1));
        }
        1
    }
}

impl<Extra: Clone + Default> SessionState<Extra> {
    /// The docker client updates its progress display. A step passes, until it has seen the cluster at rest for the monitor
    /// period.
    pub(crate) fn run_for_progress(&mut self) {
        // Its other reads must not count as polls, because their number depends on real time.
        self.waiting.write.iter_mut().for_each(|write| write.requests.clear());
        if !is_at_rest(self.cluster()) {
            self.waiting.monitored = SimDuration::ZERO;
        } else if self.waiting.monitored < monitor_period(self.cluster()) {
            self.waiting.monitored = self.waiting.monitored + STEP;
        } else {
            return;
        }
        self.run_for_client(STEP);
    }

    /// A client sends a request, which is given as any text that tells it from others. Time passes if it polls after a write.
    pub(crate) fn run_for_poll(&mut self, request: impl FnOnce() -> String) {
        let now = self.cluster().now();
        if !self.runs_on_demand || self.waiting.deadline(now).is_none_or(|deadline| now >= deadline) {
            return;
        }
        let count = self.waiting.count(request());
        if count >= POLLING_AT_REST_FROM && is_at_rest(self.cluster()) {
            self.run_for_client(POLL_AT_REST);
        } else if count >= POLLING_FROM {
            self.run_to_rest();
        }
    }

    /// A client waits for the cluster to come to rest after a write.
    pub(crate) fn run_to_rest(&mut self) {
        let now = self.cluster().now();
        let Some(deadline) = self.waiting.deadline(now) else { return };
        let end = deadline.min(now + POLL_MAX);
        while self.cluster().now() < end && !is_at_rest(self.cluster()) && self.check_engine().is_ok() {
            self.run_for_client(STEP);
        }
    }

    fn run_for_client(&mut self, span: SimDuration) {
        let from = self.cluster().now();
        self.run_for(span);
        self.waiting.note_elapsed(from, from + span);
    }
}

/// True if no update is in progress, and no task is starting, stopping or about to be removed.
fn is_at_rest(cluster: &Cluster) -> bool {
    let Some(store) = cluster.store() else { return true };
    let mut updates = store.services().filter_map(|service| service.update_status.as_ref());
    !updates.any(|update| matches!(update.state, UpdateState::Updating | UpdateState::RollbackStarted))
        && !store.tasks().any(|task| is_changing(task, cluster))
}

/// True if a task is starting, stopping or about to be removed.
pub(crate) fn is_changing(task: &Task, cluster: &Cluster) -> bool {
    let state = task.status.state;
    let lacks_node = state == TaskState::Pending && !task.status.err.is_empty();
    let node = task.node.and_then(|node| cluster.objects().node(node));
    let awaits_removal = state.is_terminal() && task.desired_state == TaskState::Remove;
    if state.is_terminal()
        || lacks_node
        || node.is_some_and(|node| node.removed || node.state == NodeState::Down)
    {
        return awaits_removal;
    }
    state < TaskState::Running || task.desired_state > TaskState::Running
}

/// The longest monitor period of all services.
fn monitor_period(cluster: &Cluster) -> SimDuration {
    let services = cluster.store().into_iter().flat_map(|store| store.services());
    let periods = services.filter_map(|service| service.spec.update.as_ref()?.monitor);
    periods.fold(DEFAULT_MONITOR, SimDuration::max)
}
