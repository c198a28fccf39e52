//! The task of a proxy: when it polls, what it knows in between, and whose turn it is (spec proxies 1).
use std::sync::Arc;

use super::reading::Reading;
use super::routing::{Retry, Routing};
use super::{Action, Conduct, Destination, Forward, Proxy, Surroundings};
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet, StateDigest, Stream};
use crate::model::setup::{ProxySetup, RequestUrl};
use crate::model::spec::{ContainerSpec, DEFAULT_RESTART_DELAY};
use crate::model::{FactId, HostId, ProxyFact, ProxyFailure, ProxyProblem, ServiceId, TaskId};

/// The first and the longest pause after a failed poll. Each is half as long again as the one before.
const PAUSE_FIRST: SimDuration = SimDuration::from_millis(500);
const PAUSE_MAX: SimDuration = SimDuration::from_secs(60);

/// For how many changes of its list retries keep their turns.
const GENERATIONS_KEPT: u64 = 16;

/// A proxy whose process runs.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct RunningProxy {
    task: TaskId,
    pub(crate) host: HostId,
    pub(crate) started_by: FactId,
    /// The fault because of which its last poll failed, if that is known.
    pub(crate) hindered_by: Option<FactId>,
    #[digest(skip = "follows from the spec")]
    program: Arc<dyn Proxy>,
    #[digest(skip = "follows from the spec")]
    pub(crate) conduct: Conduct,
    /// True if it also forwards requests that name no host or path.
    #[digest(skip = "follows from the spec")]
    pub(crate) forwards_all: bool,
    /// The time of a regular poll, until one has been scheduled in phase with it.
    phase: Option<SimTime>,
    #[digest(skip = "the facts of its polls have it")]
    routing: Arc<Routing>,
    #[digest(skip = "it only saves work")]
    reading: Option<Arc<Reading>>,
    #[digest(skip = "follows from the routing")]
    listed: SortedMap<ServiceId, SortedSet<TaskId>>,
    pub(crate) next_poll: Option<SimTime>,
    /// Why its last poll failed, and the pause after it.
    failing: Option<(ProxyProblem, SimDuration)>,
    #[digest(items = turns.values())]
    turns: SortedMap<(u64, Arc<str>), usize>,
    /// How often its list of tasks has changed.
    generation: u64,
    /// Until when upstreams are left out.
    #[digest(items = resting.values())]
    resting: SortedMap<Destination, SimTime>,
    rng: Stream,
}

/// The routes of a proxy at some time.
pub(crate) struct Routes(Arc<Routing>);

impl RunningProxy {
    /// A proxy that starts now, and is about to poll.
    pub(crate) fn new(
        (task, host): (TaskId, HostId),
        (now, started_by): (SimTime, FactId),
        setup: &ProxySetup,
        container: &ContainerSpec,
        seed: u64,
    ) -> Self {
        let program = super::program(setup, container);
        let conduct = program.conduct();
        let percent = conduct.interval.map_or(0, |interval| interval.as_nanos() / 100);
        let shift = SimDuration::from_nanos(percent * u64::from(setup.poll_shift_percent));
        RunningProxy {
            task,
            host,
            started_by,
            hindered_by: None,
            program,
            conduct,
            forwards_all: !setup.kind.reads_labels(),
            phase: Some(setup.poll_at.unwrap_or(now) + shift),
            routing: Arc::default(),
            reading: None,
            listed: SortedMap::new(),
            next_poll: Some(now),
            failing: None,
            turns: SortedMap::new(),
            generation: 0,
            resting: SortedMap::new(),
            rng: Stream::named(seed, &format!("proxy/{}", task.0)),
        }
    }

    /// Takes the result of a poll, and schedules the next one. Returns what has changed.
    pub(crate) fn polled(
        &mut self,
        now: SimTime,
        seen: Result<Surroundings<'_>, ProxyProblem>,
    ) -> Vec<ProxyFact> {
        let (proxy, keeps_routes) = (self.task, self.conduct.keeps_routes);
        let mut facts = Vec::new();
        let before = self.failing.take();
        match seen {
            Ok(surroundings) => {
                facts.extend(before.map(|_| ProxyFact::PollSucceeds { proxy }));
                if !self.reading.as_ref().is_some_and(|reading| reading.is_current(&surroundings)) {
                    let (routing, reading) = Reading::of(&*self.program, &surroundings, &mut self.rng);
                    self.reading = reading.map(Arc::new);
                    self.adopt(routing, &mut facts);
                }
                // Such a proxy exits, and its next task tries again.
                let starts_again = self.routing.unusable == Some(ProxyProblem::NoName);
                self.next_poll =
                    if starts_again { Some(now + DEFAULT_RESTART_DELAY) } else { self.regular_poll(now) };
            }
            Err(problem) => {
                if before.is_none_or(|(earlier, _)| earlier != problem) {
                    facts.push(ProxyFact::PollFails { proxy, problem, keeps_routes });
                }
                let longer = |(_, pause): (_, SimDuration)| SimDuration::from_nanos(pause.as_nanos() / 2 * 3);
                let pause = before.map_or(PAUSE_FIRST, longer).min(PAUSE_MAX);
                self.failing = Some((problem, pause));
                self.next_poll = if keeps_routes { Some(now + pause) } else { self.regular_poll(now) };
                if !keeps_routes {
                    (self.routing, self.listed) = (Arc::new(Routing::unusable(problem)), SortedMap::new());
                    self.reading = None;
                }
            }
        }
        facts
    }

    /// The time of the next regular poll.
    fn regular_poll(&mut self, now: SimTime) -> Option<SimTime> {
        let interval = self.conduct.interval?.as_nanos();
        let Some(phase) = self.phase.filter(|phase| *phase > now || self.conduct.throttle.is_none()) else {
            return Some(now + SimDuration::from_nanos(interval));
        };
        self.phase = self.phase.filter(|phase| *phase > now);
        let since_last = (now.as_nanos() % interval + interval - phase.as_nanos() % interval) % interval;
        Some(now + SimDuration::from_nanos(interval - since_last))
    }

    /// Its engine has an event. Returns the time of the poll that this causes, unless one is due by then.
    pub(crate) fn on_event(&mut self, now: SimTime) -> Option<SimTime> {
        let at = now + self.conduct.throttle?;
        if self.next_poll.is_some_and(|next| next <= at) {
            return None;
        }
        self.next_poll = Some(at);
        self.next_poll
    }

    fn adopt(&mut self, routing: Routing, facts: &mut Vec<ProxyFact>) {
        let proxy = self.task;
        for (service, problem, name) in
            routing.notices.iter().filter(|notice| !self.routing.notices.contains(*notice))
        {
            facts.push(ProxyFact::Notices {
                proxy,
                service: *service,
                problem: *problem,
                name: Arc::clone(name),
            });
        }
        let mut listed: SortedMap<ServiceId, SortedSet<TaskId>> = SortedMap::new();
        for route in &routing.routes {
            let Action::Forward(forward) = &route.action else { continue };
            for upstream in forward.upstreams.iter() {
                if let Destination::Task { task, .. } | Destination::Elsewhere { task: Some((task, _)), .. } =
                    upstream.destination
                    && let Some(owner) = &upstream.owner
                {
                    listed.entry(owner.id).or_default().insert(task);
                }
            }
        }
        for service in self.listed.keys().filter(|service| !listed.contains_key(*service)) {
            facts.push(ProxyFact::Lists { proxy, service: *service, tasks: Arc::from([]) });
        }
        for (service, tasks) in
            listed.iter().filter(|(service, tasks)| self.listed.get(*service) != Some(*tasks))
        {
            facts.push(ProxyFact::Lists { proxy, service: *service, tasks: tasks.iter().copied().collect() });
        }
        self.generation += u64::from(listed != self.listed);
        self.turns.retain(|(generation, _), _| generation + GENERATIONS_KEPT > self.generation);
        (self.routing, self.listed) = (Arc::new(routing), listed);
    }

    /// Leaves upstreams out for so much longer, because requests have paused.
    pub(crate) fn postpone_rests(&mut self, by: SimDuration) {
        self.resting.values_mut().for_each(|until| *until += by);
    }

    /// True if its last poll has found this problem.
    pub(crate) fn has_notice(&self, notice: &(Option<ServiceId>, ProxyProblem, Arc<str>)) -> bool {
        self.routing.notices.contains(notice)
    }

    /// Its routes, to compare them with those after a poll.
    pub(crate) fn routes(&self) -> Routes {
        Routes(Arc::clone(&self.routing))
    }

    /// True if a person would read other routes now.
    pub(crate) fn differs_from(&self, Routes(earlier): &Routes) -> bool {
        !Arc::ptr_eq(earlier, &self.routing) && earlier.listing() != self.listing()
    }

    /// Its routes since the last poll.
    pub(crate) fn listing(&self) -> Vec<super::ListedRoute> {
        self.routing.listing()
    }

    /// What it does with a request that arrives at a port.
    pub(crate) fn action(&self, url: &RequestUrl, port: u16) -> Action {
        match (self.routing.action(url, port), self.failing) {
            (Action::Refuse(ProxyProblem::NoRoute, _), Some((problem, _))) => Action::Refuse(problem, None),
            (Action::Forward(forward), _) => {
                Action::Forward(Forward { generation: self.generation, ..forward })
            }
            (action @ (Action::Answer | Action::Refuse(..)), _) => action,
        }
    }

    /// The status of its answer if a route has a problem.
    pub(crate) fn status_of(&self, problem: ProxyProblem) -> Option<u16> {
        let statuses = self.conduct.statuses;
        if matches!(
            problem,
            ProxyProblem::NoEntryPoint
                | ProxyProblem::NotSimulated
                | ProxyProblem::NoSwarmProvider
                | ProxyProblem::ContainersNotSimulated
        ) || self.routing.unusable == Some(ProxyProblem::NoName)
        {
            None
        } else if matches!(
            problem,
            ProxyProblem::NoTask
                | ProxyProblem::NoName
                | ProxyProblem::AllFailed
                | ProxyProblem::OtherNetwork
        ) {
            Some(statuses.no_upstream)
        } else {
            statuses.no_route
        }
    }

    /// What is known of a failure before a route has been chosen.
    pub(crate) fn failure(&self) -> ProxyFailure {
        ProxyFailure {
            proxy: self.task,
            status: None,
            service: None,
            problem: None,
            network: None,
            is_direct: false,
            ended: None,
            next_poll: self.next_poll.filter(|_| self.failing.is_none()),
            hears_events: self.conduct.throttle.is_some(),
            poll_problem: self.failing.map(|(problem, _)| problem),
        }
    }

    /// Chooses the upstream for an attempt, after those that the request has tried. None if there is no more to try.
    pub(crate) fn choose(&mut self, now: SimTime, forward: &Forward, tried: &[usize]) -> Option<usize> {
        let Forward { name, generation, upstreams, policy } = forward;
        if tried.len() > usize::from(policy.retries) {
            return None;
        }
        if policy.retry == Retry::Same && !tried.is_empty() {
            return tried.last().copied();
        }
        let turn = self.turns.entry((*generation, Arc::clone(name))).or_default();
        let first = if policy.is_random { self.rng.below(upstreams.len() as u64) as usize } else { *turn };
        let is_usable = |place: &usize| {
            let rests = self.resting.get(&upstreams[*place].destination).is_some_and(|until| now < *until);
            !rests && (policy.retry != Retry::Untried || !tried.contains(place))
        };
        let chosen = (first..first + upstreams.len()).map(|place| place % upstreams.len()).find(is_usable)?;
        *turn = chosen + 1;
        Some(chosen)
    }

    /// An attempt to connect to an upstream has failed.
    pub(crate) fn could_not_connect(&mut self, now: SimTime, forward: &Forward, upstream: usize) {
        if forward.upstreams.len() > 1 && !forward.policy.rest.is_zero() {
            self.resting.insert(forward.upstreams[upstream].destination.clone(), now + forward.policy.rest);
        }
    }
}
