//! Measures latency and load over time. It is off until something wants to read it, and in no hash.
//!
//! Time series and objectives count a request when it was first sent, like the [`Tally`](super::Tally). Controllers act during
//! the run, when the slowest recent requests have no result yet, so for them a request counts when it ends.
mod bulk;
mod histogram;
mod load;
mod steps;

use std::ops::Range;

pub(super) use self::bulk::LoadIntegrals;
pub use self::histogram::LatencyHistogram;
use self::load::Quantity;
pub use self::load::ServiceLoad;
pub use self::steps::RequestStats;
pub(crate) use self::steps::TrafficSteps;
use super::TrafficEngine;
use super::request::{Phase, TrafficRequest};
use super::server::{Server, Servers};
use super::tally::LATE_AFTER;
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::setup::Load;
use crate::model::{ObjectId, TaskId, TrafficId};

/// How far controllers and claims can look back.
pub const RECENT_MAX: SimDuration = SimDuration::from_secs(600);
const SECOND: SimDuration = SimDuration::from_secs(1);

/// The measurements that were asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    /// For the time series.
    pub(crate) steps: Option<TrafficSteps>,
    recent: Option<Recent>,
    windows: Vec<Window>,
}

/// The last [`RECENT_MAX`] or more, by second.
#[derive(Clone, Debug)]
struct Recent {
    seconds: TrafficSteps,
    /// The start of the first second that it has.
    since: SimTime,
}

impl Recent {
    /// Out of line, because few runs have controllers or claims.
    #[inline(never)]
    fn add_load(&mut self, now: SimTime, server: &Server, quantity: Quantity, change: i64) {
        self.seconds.add_load(now, server, quantity, change);
    }
}

/// The requests that a source has sent in the period of an objective.
#[derive(Clone, Debug)]
struct Window {
    source: TrafficId,
    period: Range<SimTime>,
    stats: RequestStats,
}

impl Meter {
    /// Counts something that happens `now` to a request that was first `sent` earlier.
    #[inline]
    fn count(&mut self, source: TrafficId, sent: SimTime, now: SimTime, add: impl Fn(&mut RequestStats)) {
        if let Some(steps) = &mut self.steps {
            add(&mut steps.step_mut(source, sent).stats);
        }
        self.count_for_checks(source, sent, now, add);
    }

    /// The part of [`Self::count`] that controllers, claims and objectives read.
    #[inline]
    fn count_for_checks(
        &mut self,
        source: TrafficId,
        sent: SimTime,
        now: SimTime,
        add: impl Fn(&mut RequestStats),
    ) {
        if let Some(recent) = &mut self.recent {
            add(&mut recent.seconds.step_mut(source, now).stats);
        }
        for window in &mut self.windows {
            if window.source == source && window.period.contains(&sent) {
                add(&mut window.stats);
            }
        }
    }

    #[inline(never)]
    pub(super) fn answered(&mut self, request: &TrafficRequest, at: SimTime, is_late: bool) {
        let latency = at.since(request.first_sent);
        if let Some(steps) = &mut self.steps {
            let step = steps.step_mut(request.source, request.first_sent);
            step.defer_latency(latency);
            step.stats.late += u64::from(is_late);
        }
        if self.recent.is_some() || !self.windows.is_empty() {
            self.answered_for_checks(request, at, is_late);
        }
    }

    /// Out of line, so that the time series alone do not pay for the registers that it needs.
    #[inline(never)]
    fn answered_for_checks(&mut self, request: &TrafficRequest, at: SimTime, is_late: bool) {
        let latency = at.since(request.first_sent);
        self.count_for_checks(request.source, request.first_sent, at, |stats| {
            stats.latency.record(latency);
            stats.late += u64::from(is_late);
        });
    }

    pub(super) fn failed(&mut self, request: &TrafficRequest, now: SimTime) {
        self.count(request.source, request.first_sent, now, |stats| stats.failed += 1);
    }

    pub(super) fn retried(&mut self, request: &TrafficRequest, now: SimTime) {
        self.count(request.source, request.first_sent, now, |stats| stats.retries += 1);
    }

    /// A request joins the queue of a process (1), or leaves it (-1).
    #[inline(always)]
    pub(super) fn queue_changes(&mut self, now: SimTime, server: &Server, change: i64) {
        self.add_load(now, server, Quantity::Queued, change);
    }

    /// A process is about to begin a request that did not wait (1), or has finished one and finds its queue empty (-1).
    /// Its count must not include that request.
    #[inline(always)]
    pub(super) fn work_changes(&mut self, now: SimTime, server: &Server, change: i64) {
        if server.working_count < server.behaviour.at_once.unwrap_or(1) {
            self.add_load(now, server, Quantity::Busy, change);
        }
    }

    #[inline(always)]
    fn add_load(&mut self, now: SimTime, server: &Server, quantity: Quantity, change: i64) {
        if let Some(steps) = &mut self.steps {
            steps.add_load(now, server, quantity, change);
        }
        if let Some(recent) = &mut self.recent {
            recent.add_load(now, server, quantity, change);
        }
    }

    /// Keeps the memory for recent traffic bounded.
    pub(super) fn forget_old_seconds(&mut self, now: SimTime) {
        if let Some(recent) =
            self.recent.as_mut().filter(|recent| now.since(recent.since) > RECENT_MAX.times(2))
        {
            recent.since = now.rounded_down(SECOND) - RECENT_MAX;
            recent.seconds.forget_before(recent.since);
        }
    }

    /// The recent seconds, and the last whole ones before `now` that cover `span`, as far as they were measured.
    pub(crate) fn recent(&self, now: SimTime, span: SimDuration) -> Option<(&TrafficSteps, Range<SimTime>)> {
        let recent = self.recent.as_ref()?;
        let end = now.rounded_down(SECOND);
        let span = span.min(RECENT_MAX).min(end.since(recent.since));
        Some((&recent.seconds, (end - span).rounded_down(SECOND)..end))
    }

    /// The latencies in a period that was announced with [`TrafficEngine::measure_window`].
    pub(crate) fn window(&self, source: TrafficId, period: &Range<SimTime>) -> Option<&LatencyHistogram> {
        let window =
            self.windows.iter().find(|window| window.source == source && window.period == *period)?;
        Some(&window.stats.latency)
    }
}

impl TrafficEngine {
    pub(crate) fn meter(&self) -> Option<&Meter> {
        self.meter.as_deref()
    }

    /// Measures traffic in steps, from now on.
    pub(crate) fn measure_steps(&mut self, now: SimTime, step: SimDuration) {
        self.meter.get_or_insert_default().steps = Some(self.new_steps(now, step));
    }

    /// Keeps the recent seconds from now on, unless it does so already.
    pub(crate) fn measure_recent(&mut self, now: SimTime) {
        let recent = Recent { seconds: self.new_steps(now, SECOND), since: now.rounded_down(SECOND) };
        self.meter.get_or_insert_default().recent.get_or_insert(recent);
    }

    /// Measures the latencies of the requests that a source sends in a period.
    pub(crate) fn measure_window(&mut self, source: TrafficId, period: Range<SimTime>) {
        let meter = self.meter.get_or_insert_default();
        if meter.window(source, &period).is_none() {
            meter.windows.push(Window { source, period, stats: RequestStats::default() });
        }
    }

    /// Starts or ends the process of a task, or takes its requests, and measures how that changes the load.
    pub(super) fn change_server<T>(
        &mut self,
        now: SimTime,
        task: TaskId,
        change: impl FnOnce(&mut Servers) -> T,
    ) -> T {
        self.measure_server(now, task, -1);
        let result = change(&mut self.servers);
        self.measure_server(now, task, 1);
        result
    }

    fn measure_server(&mut self, now: SimTime, task: TaskId, sign: i64) {
        if let Some(meter) = &mut self.meter
            && let Some(server) = self.servers.get(task).filter(|server| server.end.is_none())
        {
            let recent = meter.recent.as_mut().map(|recent| &mut recent.seconds);
            meter.steps.iter_mut().chain(recent).for_each(|steps| steps.add_server(now, server, sign));
        }
    }

    /// Steps that begin with the load of the running processes.
    fn new_steps(&self, now: SimTime, step: SimDuration) -> TrafficSteps {
        let mut steps = TrafficSteps::new(step);
        self.servers.all_running().for_each(|server| steps.add_server(now, server, 1));
        steps
    }

    /// Counts the keep-alive connections of a process that is about to close them.
    pub(super) fn measure_closing(&mut self, now: SimTime, task: TaskId) {
        let Some(meter) = &mut self.meter else { return };
        if self.servers.get(task).is_none_or(|server| server.closed.is_some() || server.end.is_some()) {
            return;
        }
        for (index, source) in self.sources.iter().enumerate() {
            let is_active = now < source.ends || source.plan.load == Load::OnDemand;
            if !is_active || source.plan.client.kept_connections == 0 || source.plan.sends_datagrams() {
                continue;
            }
            let is_running = |client| self.servers.end_of(client).is_none();
            let open = source
                .connections()
                .filter(|(client, server)| *server == task && client.is_none_or(is_running));
            let closed = open.count() as u64;
            if closed > 0 {
                meter.count(TrafficId::from_index(index), now, now, |stats| {
                    stats.closed_connections += closed
                });
            }
        }
    }

    /// The task at the end of each open connection of a source. A connection ends with the process at either of its ends.
    pub(crate) fn connected_tasks(&self, source: TrafficId) -> Vec<TaskId> {
        let is_running = |task| self.servers.end_of(task).is_none();
        let is_open = |task| self.servers.get(task).is_some_and(|server| !server.has_closed_connections());
        let connections = self.sources[source.index()].connections();
        let open = connections.filter(|(client, server)| client.is_none_or(is_running) && is_open(*server));
        open.map(|(_, server)| server).collect()
    }

    /// The users' requests in flight that can no longer be answered in time: their sources, and when they were first sent.
    pub(crate) fn overdue(&self, now: SimTime) -> Vec<(TrafficId, SimTime)> {
        let awaited = || self.requests.iter().filter(|(_, request)| request.phase != Phase::Abandoned);
        // The work on a call is added to its caller only when the call ends.
        let mut work = SortedMap::new();
        for (id, request) in awaited() {
            let sum: &mut SimDuration = work.entry(self.requests.root_of(id)).or_default();
            *sum = *sum + request.work;
        }
        let mut overdue = Vec::new();
        for (id, request) in awaited().filter(|(_, request)| request.parent.is_none()) {
            if now.since(request.first_sent).saturating_sub(work[&id]) >= LATE_AFTER {
                overdue.push((request.source, request.first_sent));
            }
        }
        overdue
    }
}
