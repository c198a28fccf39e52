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
const DEFAULT_MONITOR: SimDuration = SimDuration::from_secs(5);
/// A client that sends one read this often is polling.
const POLLING_FROM: u32 = 3;
/// How much time passes for one poll, at most.
const POLL_MAX: SimDuration = SimDuration::from_secs(60);
/// How long after a write time passes for polls. A crash loop never comes to rest.
const WAIT_MAX: SimDuration = SimDuration::from_secs(600);
/// The number of different reads that are counted.
const READS_MAX: usize = 256;

/// What clients have asked since the last write.
#[derive(Default)]
pub(super) struct Waiting {
    /// Set after a write, until the cluster is at rest.
    write: Option<Write>,
    /// For how long the docker client has seen the cluster at rest.
    monitored: SimDuration,
}

struct Write {
    at: SimTime,
    /// The time that polls have reached. If the cluster is at another one, a user has taken charge of time.
    reached: SimTime,
    /// How often each read has been sent.
    reads: Vec<(String, u32)>,
}

impl Waiting {
    pub(super) fn after_write(now: SimTime) -> Self {
        Waiting { write: Some(Write { at: now, reached: now, reads: Vec::new() }), ..Waiting::default() }
    }

    /// After a command or fault, the docker client has a reason to go on waiting.
    pub(super) fn look_again(&mut self) {
        self.monitored = SimDuration::ZERO;
    }
}

impl Write {
    /// Counts a read. True if it is a poll.
    fn is_polled_with(&mut self, read: String) -> bool {
        if let Some((_, count)) = self.reads.iter_mut().find(|(known, _)| *known == read) {
            *count += 1;
            return *count >= POLLING_FROM;
        }
        if self.reads.len() < READS_MAX {
            self.reads.push((read, 1));
        }
        false
    }
}

impl<Extra: Clone + Default> SessionState<Extra> {
    /// The docker client updates its progress display. A step passes, until it has seen the cluster at rest for the monitor
    /// period.
    pub(crate) fn run_for_progress(&mut self) {
        if !is_at_rest(self.cluster()) {
            self.waiting.monitored = SimDuration::ZERO;
        } else if self.waiting.monitored < monitor_period(self.cluster()) {
            self.waiting.monitored = self.waiting.monitored + STEP;
        } else {
            return;
        }
        self.run_for(STEP);
    }

    /// Another client sends a read, which is given as any text that tells it from others. If it polls after a write, time
    /// passes until the cluster is at rest.
    pub(crate) fn run_for_read(&mut self, read: impl FnOnce() -> String) {
        let now = self.cluster().now();
        let Some(mut write) = self.waiting.write.take().filter(|write| write.reached == now) else { return };
        if write.is_polled_with(read()) {
            let end = (now + POLL_MAX).min(write.at + WAIT_MAX);
            while write.reached < end {
                if is_at_rest(self.cluster()) {
                    return;
                }
                write.reached += STEP;
                self.advance_to(write.reached);
            }
        }
        self.waiting.write = Some(write);
    }
}

/// True if no update is in progress, and no task is starting or stopping.
fn is_at_rest(cluster: &Cluster) -> bool {
    let Some(store) = cluster.store() else { return true };
    let mut updates = store.services().filter_map(|service| service.update_status.as_ref());
    !updates.any(|update| matches!(update.state, UpdateState::Updating | UpdateState::RollbackStarted))
        && !store.tasks().any(|task| is_changing(task, cluster))
}

fn is_changing(task: &Task, cluster: &Cluster) -> bool {
    let state = task.status.state;
    let lacks_node = state == TaskState::Pending && !task.status.err.is_empty();
    let node = task.node.and_then(|node| cluster.objects().node(node));
    if state.is_terminal()
        || lacks_node
        || node.is_some_and(|node| node.removed || node.state == NodeState::Down)
    {
        return false;
    }
    state < TaskState::Running || task.desired_state > TaskState::Running
}

/// The longest monitor period of all services.
fn monitor_period(cluster: &Cluster) -> SimDuration {
    let services = cluster.store().into_iter().flat_map(|store| store.services());
    let periods = services.filter_map(|service| service.spec.update.as_ref()?.monitor);
    periods.fold(DEFAULT_MONITOR, SimDuration::max)
}
