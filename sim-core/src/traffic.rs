//! Clients and the programs that serve them: the cluster as its users experience it (spec networking 7, 9).
//!
//! A request passes through the load balancer of the node that receives it, in its current state, and over the links
//! in their current state. It is modelled as one connection and one answer instead of packets, which spec networking
//! 11 allows. Over UDP it is one datagram in each direction. Nothing in the cluster depends on requests, so traffic
//! has its own queue, which is brought up to date before each event of the cluster. At one instant, traffic acts
//! last.
//!
//! Every failed request has one [`Failure`], the task and node concerned, and the fact that caused it. Failures of
//! the same kind within a second become one fact. Beside the facts, `reasons` records why each request has failed or was
//! late, as `diagnosis` and `waits` decide it.
//!
//! Deliberately not modelled: bandwidth, packets and their sizes, SCTP, and clients that hang up when their own task
//! ends. Their requests are counted separately, but the servers finish them.
mod backoff;
mod bulk;
mod call_trees;
mod client;
mod cluster_view;
mod datagram;
mod departures;
mod diagnosis;
mod ending;
mod entries;
mod entry_checks;
mod flows;
mod forwarding;
mod frozen_hosts;
mod handshake;
mod icmp;
mod knowledge;
mod losses;
mod meter;
pub mod reasons;
mod request;
mod retransmission;
mod seconds;
mod sending;
mod server;
mod serving;
mod sockets;
mod source;
pub mod tally;
mod waits;

#[cfg(test)]
mod tests;

use std::sync::Arc;

use self::bulk::Bulk;
pub use self::call_trees::CALLS_MAX;
pub(crate) use self::cluster_view::{ClusterView, failure_of};
use self::departures::Departure;
use self::diagnosis::Answers;
pub use self::flows::{Flow, Flows};
use self::frozen_hosts::FrozenHost;
use self::icmp::IcmpLimiter;
use self::losses::Losses;
use self::meter::Meter;
pub(crate) use self::meter::TrafficSteps;
pub use self::meter::{LatencyHistogram, RECENT_MAX, RequestStats, ServiceLoad};
use self::reasons::{ReasonId, RequestReasons};
use self::request::{FailedAttempt, Kind, List, Phase, RequestId, Requests};
use self::server::{AnnouncedState, End, Server, Servers};
use self::source::RequestSource;
pub use self::tally::{Counts, LATE_AFTER, Tally};
use crate::kernel::{
    EventQueue, Shared, SimDuration, SimTime, SortedMap, SortedSet, StateDigest, Stream, Streams,
};
use crate::model::setup::{Load, ProxySetup, Traffic as Plan};
use crate::model::{
    BackendChange, BackendEvent, FactId, Failure, HostId, ObjectId, PortConfig, ProxyFailure, RequestsFailed,
    ServiceId, Setup, TaskId, TrafficId, TransportProtocol,
};
use crate::protocol::{NetworkOrder, Program};
use crate::proxy::RunningProxy;

/// How long a node marks the packets of a port for a new load balancer that has no backend yet (spec networking 7.1).
const PORT_HANDOVER: SimDuration = SimDuration::from_millis(30);

/// The next action of a client or a server.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// A source sends its next request.
    Arrival(TrafficId),
    /// A user has finished thinking and sends the next request.
    User(TrafficId, u32),
    /// An external load balancer checks its nodes.
    Check(TrafficId),
    /// The first request of a source may have reached its timeout.
    Deadline(TrafficId),
    /// A dropped packet of a request is sent again.
    Retransmits(RequestId),
    /// A client has waited long enough before a retry.
    Retries(RequestId),
    /// A request arrives at its backend.
    Reaches(RequestId),
    /// A program has finished its own part of a request.
    Served(RequestId),
    /// Another service has answered the call of a program.
    Resumes(RequestId),
    /// An answer is sent again.
    Answers(RequestId),
    /// The process that served a request has ended.
    Breaks(RequestId),
    /// A connection attempt may have reached its timeout.
    GivesUp(RequestId),
    /// A frozen machine resumes.
    HostThaws(HostId),
    /// Fast-forward looks at its sample of the requests.
    Samples,
}

/// All sources, the requests in flight, and the programs that serve them.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct TrafficEngine {
    #[digest(skip = "constant during a run")]
    setup: Arc<Setup>,
    #[digest(items)]
    sources: Vec<RequestSource>,
    /// True if sources may be added during the run, or proxies may run without any.
    #[digest(skip = "constant during a run")]
    is_open: bool,
    requests: Requests,
    servers: Shared<Servers>,
    /// The proxies among the running programs.
    #[digest(items = proxies.values())]
    pub(crate) proxies: SortedMap<TaskId, RunningProxy>,
    /// When a machine last lost its knowledge of the swarm's networks, and the fact that caused it.
    #[digest(items = forgot_networks.iter().map(|(host, (_, because))| (host, because)))]
    forgot_networks: SortedMap<HostId, (SimTime, FactId)>,
    /// The ports that were open on a machine when its engine last ended.
    #[digest(skip = "they only help to name causes")]
    ports_at_end: SortedMap<HostId, SortedSet<(TransportProtocol, u16)>>,
    /// The frozen machines.
    #[digest(items = frozen.values())]
    frozen: SortedMap<HostId, FrozenHost>,
    icmp: IcmpLimiter,
    /// Until when a port of a machine refuses because it moves to a new load balancer, and the fact that caused it.
    #[digest(items = handovers.values().map(|(until, _)| until))]
    handovers: SortedMap<(HostId, (TransportProtocol, u16)), (SimTime, FactId)>,
    losses: Losses,
    #[digest(skip = "reasons do not affect the run")]
    reasons: Shared<RequestReasons>,
    #[digest(skip = "reasons do not affect the run")]
    answers: Answers,
    /// Why each proxy has last failed to connect to one of several addresses of a service.
    #[digest(skip = "reasons do not affect the run")]
    upstream_failures: SortedMap<(TaskId, Option<ServiceId>), ReasonId>,
    #[digest(skip = "only the capture of a run has them")]
    flows: Option<Shared<Flows>>,
    #[digest(skip = "it only observes")]
    meter: Option<Box<Meter>>,
    #[digest(skip = "the tallies have its results")]
    bulk: Option<Box<Bulk>>,
    #[digest(value = queue.len())]
    queue: EventQueue<Step>,
    now: SimTime,
}

impl TrafficEngine {
    /// Creates the engine with all planned sources, none of which has begun.
    pub(crate) fn new(setup: &Arc<Setup>, streams: &mut Streams) -> Self {
        let source =
            |plan| RequestSource::new(plan, setup, streams.stream(&RequestSource::stream_name(plan)));
        TrafficEngine {
            sources: setup.traffic.iter().map(source).collect(),
            is_open: setup.expects_traffic || setup.proxies.values().any(ProxySetup::forwards),
            setup: Arc::clone(setup),
            requests: Requests::default(),
            servers: Shared::default(),
            proxies: SortedMap::new(),
            forgot_networks: SortedMap::new(),
            ports_at_end: SortedMap::new(),
            frozen: SortedMap::new(),
            icmp: IcmpLimiter::default(),
            handovers: SortedMap::new(),
            losses: Losses::default(),
            reasons: Shared::default(),
            answers: Answers::default(),
            upstream_failures: SortedMap::new(),
            flows: None,
            meter: None,
            bulk: None,
            queue: EventQueue::new(),
            now: SimTime::ZERO,
        }
    }

    /// True if the run has any source so far.
    pub(crate) fn has_sources(&self) -> bool {
        !self.sources.is_empty()
    }

    /// True if requests may come, now or later, so that the engine has to follow programs and names.
    pub(crate) fn is_planned(&self) -> bool {
        self.is_open || self.has_sources()
    }

    /// Expects sources that are added during the run.
    pub(crate) fn open(&mut self) {
        self.is_open = true;
    }

    /// Takes over a set-up that describes further sources or images.
    pub(crate) fn use_setup(&mut self, setup: &Arc<Setup>) {
        self.setup = Arc::clone(setup);
    }

    /// Adds a source that has not begun.
    pub(crate) fn add_source(&mut self, plan: &Plan, seed: u64) -> TrafficId {
        let stream = Stream::named(seed, &RequestSource::stream_name(plan));
        self.sources.push(RequestSource::new(plan, &self.setup, stream));
        TrafficId::from_index(self.sources.len() - 1)
    }

    /// True if anything is still to happen or to be recorded.
    pub(crate) fn is_active(&self) -> bool {
        !self.queue.is_empty() || !self.losses.is_empty()
    }

    /// The request counts of each source.
    pub(crate) fn tallies(&self) -> impl Iterator<Item = (TrafficId, &Tally)> {
        self.sources.iter().enumerate().map(|(place, source)| (TrafficId::from_index(place), &source.tally))
    }

    /// The number of requests in flight per source. Requests that their client has abandoned do not count, even if a
    /// server still works on them.
    pub(crate) fn under_way(&self) -> SortedMap<TrafficId, u64> {
        let mut counts = SortedMap::new();
        let counted = self.requests.iter().filter(|(_, request)| request.hop.is_none());
        let waited_for = counted.filter(|(_, request)| request.phase != Phase::Abandoned);
        waited_for.for_each(|(_, request)| *counts.entry(request.source).or_default() += 1);
        counts
    }

    /// The number of failed requests per source that no fact has recorded yet.
    pub(crate) fn unreported(&self) -> SortedMap<TrafficId, u64> {
        self.losses.counts()
    }

    /// The time from which the process of a task accepts connections, even if it has ended since. `None` if it never
    /// had one.
    pub(crate) fn listens_from(&self, task: TaskId) -> Option<SimTime> {
        self.servers.get(task).map(|server| server.listens_from)
    }

    /// Moves that time, for a program that first needs other services.
    pub(crate) fn set_listens_from(&mut self, now: SimTime, task: TaskId, from: SimTime) {
        self.before_change_of(now, task);
        if let Some(server) = self.servers.get_mut(task) {
            server.listens_from = from;
        }
    }

    /// True while the process of a task runs.
    pub(crate) fn runs(&self, task: TaskId) -> bool {
        self.servers.get(task).is_some_and(|server| server.end.is_none())
    }

    /// The time of its next event, if there is one.
    pub(crate) fn next_event_time(&mut self) -> Option<SimTime> {
        self.queue.peek_time()
    }

    /// The time up to which traffic has been simulated.
    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    /// Starts a source. `begun` is the fact that recorded the start.
    pub(crate) fn begin(&mut self, now: SimTime, id: TrafficId, begun: FactId) {
        let source = self.source(id);
        (source.begun, source.began, source.ends) = (begun, now, now + source.plan.lasts);
        let check = source.entries.check.map(|check| check.every);
        match source.plan.load {
            Load::Constant(_) | Load::Poisson(_) => {
                let first = source.first_arrival();
                self.later(first, Step::Arrival(id));
            }
            Load::Users { users, think } => {
                for user in 0..users {
                    // Spread the users over the first think time.
                    let pause = self.source(id).rng.span(SimDuration::ZERO, think.mean());
                    self.later(now + pause, Step::User(id, user));
                }
            }
            Load::OnDemand => {}
        }
        if let Some(every) = check {
            self.later(now + every, Step::Check(id));
        }
    }

    /// Lets all sources send no further requests.
    pub(crate) fn end_sources(&mut self, now: SimTime) {
        self.before_change(now);
        self.sources.iter_mut().for_each(|source| source.ends = source.ends.min(now));
    }

    /// Applies an order to the host's networks: programs start, stop, and join or leave load balancing.
    pub(crate) fn follow(&mut self, now: SimTime, host: HostId, because: FactId, order: &NetworkOrder) {
        self.before_order(now, order);
        match order {
            NetworkOrder::Start { task, program, host_ports } => {
                self.start_server(now, host, because, *task, program, host_ports);
            }
            NetworkOrder::Enable { task, records } => self.servers.gain_backend(*task, records, because),
            NetworkOrder::Disable { task } => self.servers.begin_stop(*task, because),
            NetworkOrder::Signal { task, on_stop } => {
                self.measure_closing(now, *task);
                if let Some(lists) =
                    self.change_server(now, *task, |servers| servers.close_port(*task, *on_stop, because))
                {
                    self.break_requests(now, lists, End::Ended(because), *task);
                }
            }
            NetworkOrder::Remove { task } => {
                self.measure_closing(now, *task);
                self.end_server(now, *task, End::Ended(because));
            }
            NetworkOrder::Configure(_) | NetworkOrder::Attach { .. } | NetworkOrder::Detach { .. } => {}
            NetworkOrder::LeaveSwarm => self.forget_networks(now, host, because),
        }
    }

    /// A machine has lost its knowledge of the swarm's networks, or has just started without any.
    pub(crate) fn forget_networks(&mut self, now: SimTime, host: HostId, because: FactId) {
        self.before_change(now);
        self.forgot_networks.insert(host, (now, because));
        self.servers.forget(host);
    }

    /// Applies changes of the backends that a node knows. `because` is the fact that recorded them.
    pub(crate) fn backends_change(&mut self, host: HostId, because: FactId, changes: &[BackendChange]) {
        for BackendChange { network, service: _, event, task } in changes {
            match event {
                BackendEvent::Added => {}
                BackendEvent::Disabled | BackendEvent::Removed => {
                    self.servers.leave_node(host, *network, Departure { task: *task, because });
                }
            }
        }
    }

    /// A published port of a machine moves to a new load balancer, because the ports of its service have changed.
    pub(crate) fn hand_over_port(
        &mut self,
        now: SimTime,
        host: HostId,
        port: (TransportProtocol, u16),
        because: FactId,
    ) {
        self.handovers.insert((host, port), (now + PORT_HANDOVER, because));
    }

    /// Remembers the ports that were open when the engine of a machine ended.
    pub(crate) fn engine_ends(&mut self, host: HostId, open: SortedSet<(TransportProtocol, u16)>) {
        self.ports_at_end.insert(host, open);
    }

    /// A machine has lost power, and with it all its processes.
    pub(crate) fn lose_host(&mut self, now: SimTime, host: HostId, because: FactId) {
        self.sources.iter_mut().for_each(|source| source.forget_flows(host));
        for task in self.servers.on_host(host) {
            self.end_server(now, task, End::Lost(because));
        }
    }

    /// Takes the failures since the last call, each with the fact that caused it and the part of a proxy in it.
    pub(crate) fn take_losses(&mut self) -> Vec<(FactId, RequestsFailed, Option<ProxyFailure>)> {
        if let Some(meter) = &mut self.meter {
            meter.forget_old_seconds(self.now);
        }
        self.record_reasons();
        self.losses.take()
    }

    /// Runs all steps that are due before a time.
    pub(crate) fn run_until(&mut self, before: SimTime, cluster: &mut impl ClusterView) {
        while self.queue.peek_time().is_some_and(|at| at < before) {
            let (at, step) = self.queue.pop().expect("a step is due");
            self.now = at;
            self.step(step, cluster);
        }
    }

    fn step(&mut self, step: Step, cluster: &mut impl ClusterView) {
        match step {
            Step::Samples => self.look_at_sample(),
            Step::Arrival(source) => self.arrival(source, cluster),
            Step::User(source, user) => self.user_acts(source, user, cluster),
            Step::Check(source) => self.check_entries(source, cluster),
            Step::Deadline(source) => self.deadline(source, cluster),
            Step::Retransmits(request) => self.retransmits(request, cluster),
            Step::Retries(request) => self.end_backoff(request, cluster),
            Step::Reaches(request) => self.reaches(request, cluster),
            Step::Served(request) => self.served(request, cluster),
            Step::Resumes(request) => self.resumes(request, cluster),
            Step::Answers(request) => self.answer_again(request, cluster),
            Step::Breaks(request) => self.breaks(request, cluster),
            Step::GivesUp(request) => self.gives_up(request, cluster),
            Step::HostThaws(host) => self.thaw_host(host, cluster),
        }
    }

    fn later(&mut self, at: SimTime, step: Step) {
        self.queue.push(at, step);
    }

    /// The plans of all sources, for an experiment that changes them before they begin.
    pub(crate) fn plans_mut(&mut self) -> impl Iterator<Item = &mut Plan> {
        self.sources.iter_mut().map(|source| &mut source.plan)
    }

    fn source(&mut self, id: TrafficId) -> &mut RequestSource {
        &mut self.sources[id.index()]
    }

    fn start_server(
        &mut self,
        now: SimTime,
        host: HostId,
        because: FactId,
        task: TaskId,
        program: &Program,
        host_ports: &[PortConfig],
    ) {
        let behaviour = Arc::new(self.setup.server_of(&program.spec.container, host).into_owned());
        let server = Server {
            service: program.service.as_str().into(),
            service_number: self.servers.service_number(&program.service),
            host,
            behaviour: Arc::clone(&behaviour),
            error_rate: self.setup.error_rate_of(&program.image).on_host(host),
            started: now,
            started_by: because,
            listens_from: now + behaviour.listens_after,
            closed: None,
            end: None,
            end_time: None,
            refuses_until: now,
            own_ports: host_ports.iter().map(|port| (port.protocol, port.published_port)).collect(),
            paths: Arc::default(),
            announced: AnnouncedState::Nothing,
            working: Default::default(),
            working_count: 0,
            waiting: Default::default(),
            waiting_count: 0,
            peak_count: 0,
            busy: 0,
            is_stopped: false,
            stall: None,
        };
        self.change_server(now, task, |servers| servers.start(task, server));
    }

    /// Ends a process. Its clients receive a reset, unless the process vanished together with its machine.
    fn end_server(&mut self, now: SimTime, task: TaskId, end: End) {
        if self.proxies.remove(&task).is_some() {
            self.upstream_failures.retain(|(proxy, _), _| *proxy != task);
        }
        if let Some(lists) = self.change_server(now, task, |servers| servers.end(now, task, end)) {
            self.break_requests(now, lists, end, task);
        }
    }

    /// Drops the requests that a process was working on or that were waiting for it.
    fn break_requests(&mut self, now: SimTime, lists: [List; 2], end: End, task: TaskId) {
        for mut list in lists {
            while let Some(id) = self.requests.pop(&mut list, Kind::Server) {
                let reason = Some(self.reason_of_end(task));
                let request = self.requests.get_mut(id).expect("lists only hold open requests");
                if request.phase == Phase::Abandoned {
                    self.requests.remove(id);
                    continue;
                }
                let sends_datagrams = self.sources[request.source.index()].plan.sends_datagrams();
                let failure = match end {
                    End::Ended(_) if sends_datagrams => Failure::Unanswered,
                    End::Ended(_) => Failure::Ended,
                    End::Lost(_) => request.lost_with_host(),
                };
                request.phase = Phase::Hanging;
                request.trouble = Some(FailedAttempt { reason, ..request.failure(failure, end.fact()) });
                if failure == Failure::Ended {
                    self.later(now, Step::Breaks(id));
                }
            }
        }
    }
}
