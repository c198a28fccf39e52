//! Counts requests by the way that they took, for the capture of a run. Nothing depends on the counts.
use super::TrafficEngine;
use super::request::{FailedAttempt, TrafficRequest};
use crate::kernel::{SimTime, SortedMap};
use crate::model::{Failure, HostId, ProxyProblem, TaskId, TrafficId};

/// The number of counts that are kept.
const COUNTS_MAX: usize = 50_000;

/// The way and the end of the last attempt of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Flow {
    /// Its source.
    pub source: TrafficId,
    /// The task that sent it. `None` for a client outside the swarm.
    pub client: Option<TaskId>,
    /// The node whose load balancer got it.
    pub entry: Option<HostId>,
    /// The task that it was sent to from there.
    pub backend: Option<TaskId>,
    /// The task to which a proxy passed the request on.
    pub upstream: Option<TaskId>,
    /// Why it failed. `None` if it was answered.
    pub failure: Option<Failure>,
    /// The call of the program because of which it failed.
    pub call: Option<TrafficId>,
    /// True if it failed at a proxy or behind it.
    pub is_behind_proxy: bool,
    /// What was wrong with the route of the proxy.
    pub problem: Option<ProxyProblem>,
    /// The HTTP status of the proxy's error.
    pub status: Option<u16>,
    /// True if a program has answered with an error of its own.
    pub is_error_response: bool,
}

/// The requests that have ended, of the latest seconds.
#[derive(Clone, Debug, Default)]
pub struct Flows {
    /// The number of requests, by the second in which they were sent and their way.
    pub counts: SortedMap<(u64, Flow), u64>,
    /// The number of requests that a load balancer had to send elsewhere, by their second and the task that gave no
    /// answer.
    pub unanswered: SortedMap<(u64, TaskId), u64>,
    /// The time from which none is missing.
    pub since: SimTime,
}

impl TrafficEngine {
    /// Counts the ways of requests from now on.
    pub(crate) fn start_capture(&mut self) {
        self.flows.get_or_insert_default();
    }

    pub(crate) fn flows(&self) -> Option<&Flows> {
        self.flows.as_deref()
    }

    /// Counts a request that has ended, if the run is captured.
    #[inline(always)]
    pub(super) fn capture(&mut self, request: &TrafficRequest, failed: Option<FailedAttempt>) {
        if let Some(flows) = &mut self.flows {
            flows.add(request, failed);
        }
    }
}

impl Flows {
    pub(super) fn add_unanswered(&mut self, sent: SimTime, task: TaskId) {
        *self.unanswered.entry((sent.since(SimTime::ZERO).as_secs(), task)).or_default() += 1;
        if self.unanswered.len() > COUNTS_MAX
            && let Some(((second, _), _)) = self.unanswered.pop_first()
        {
            self.since = self.since.max(SimTime::from_secs(second + 1));
        }
    }

    #[cold]
    fn add(&mut self, request: &TrafficRequest, failed: Option<FailedAttempt>) {
        let at_proxy = failed.and_then(|failed| request.proxy_failure(failed));
        let backend = request.target.map(|target| target.task);
        let last = match failed.filter(|failed| failed.via.is_none()) {
            Some(failed) => at_proxy.and(failed.target).map(|target| target.task),
            None => request.target.map(|target| request.answered_by(target)),
        };
        let upstream = last.filter(|last| Some(*last) != backend);
        let flow = Flow {
            source: request.source,
            client: request.client.task,
            entry: request.entry,
            backend,
            upstream,
            failure: failed.map(|failed| failed.failure),
            call: failed.and_then(|failed| failed.via),
            is_behind_proxy: failed.is_some() && (at_proxy.is_some() || upstream.is_some()),
            problem: at_proxy.and_then(|known| known.problem),
            status: at_proxy.and_then(|known| known.status),
            is_error_response: failed.is_some_and(|failed| failed.is_error_response),
        };
        *self.counts.entry((request.first_sent.as_nanos() / 1_000_000_000, flow)).or_default() += 1;
        if self.counts.len() > COUNTS_MAX
            && let Some(((second, _), _)) = self.counts.pop_first()
        {
            self.since = self.since.max(SimTime::from_secs(second + 1));
        }
    }
}
