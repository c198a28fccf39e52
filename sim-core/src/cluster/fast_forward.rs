//! Jumps over the periods in which a cluster only repeats itself (decisions: fast-forward).
//!
//! Every pending event is *periodic* or *fixed*. Periodic ones are the ticks, heartbeats, retries and messages with which components
//! keep each other informed. Fixed ones change something at their time: an entry of the timeline, the end of a restart delay, the
//! renewal of a certificate. A cluster is *steady* if its periodic events have come round without changing anything. A jump then
//! postpones all of them until shortly before the next fixed event, which meets them in a random phase.
//!
//! The clock itself runs as usual, so whatever depends on the age of something is right after a jump.
//! Requests take their own shortcuts, in `traffic::bulk`.
use super::{Power, SimulatedCluster, View, is_liveness, quiet};
use crate::kernel::{Ppm, SimDuration, SimTime, SortIndirect, Stream};
use crate::model::hindrance::{Hindrance, Hindrances};
use crate::model::{Fact, FactRecord, HostId, ProxyFact, RaftRole, SessionEvent};
use crate::protocol::{AgentTimer, Effects, Event, LoopTimer, ManagerTimer, NodeTimer, ProgramTimer, Timer};
use crate::proxy::RunningProxy;

/// How long no node must have changed while something is broken. By then, the pauses between attempts to reach a lost host are at
/// their longest.
const QUIET_TIME_WITH_FAULTS: SimDuration = SimDuration::from_secs(180);
/// How long no node must have changed while nothing is broken: two of the longest election timeouts.
const QUIET_TIME: SimDuration = SimDuration::from_secs(40);
/// How long no task or service must have changed. What follows from such a change later has a fixed event.
const QUIET_TIME_OF_TASKS: SimDuration = SimDuration::from_secs(1);
/// How long no node must have learned anything by gossip, so that no old news is still to be passed on.
const QUIET_TIME_OF_GOSSIP: SimDuration = SimDuration::from_secs(10);
/// How long neither nodes nor gossip must have changed while nodes disagree. They can take minutes to agree, and behind a partition
/// never do.
const QUIET_TIME_WITHOUT_AGREEMENT: SimDuration = SimDuration::from_secs(900);
/// How long a majority of the managers must have failed to elect a leader. An election can take minutes, and between managers with
/// wrong addresses it never ends.
const QUIET_TIME_OF_ELECTION: SimDuration = SimDuration::from_secs(900);
/// How often the periodic events must come round after that. The timer of a deadline first fires too early.
const ROUNDS: u8 = 2;
/// How long before a fixed event a jump ends at the latest.
const LEAD_TIME: SimDuration = SimDuration::from_secs(1);
/// A time in which agents and managers make several attempts to reach a lost host, or to elect a leader.
const RETRY_PERIODS: SimDuration = SimDuration::from_secs(60);
/// The shortest jump, and the pause between two looks at a cluster that cannot jump.
const JUMP_MIN: SimDuration = SimDuration::from_secs(10);
/// A jump over polls of proxies or health checks is a multiple of this time, so that the usual ones keep their phase to the timeline.
/// A poll or a health check with a longer interval is a fixed event.
const POLL_PERIODS: SimDuration = SimDuration::from_secs(60);
/// With more packet loss than this, heartbeats and probes may be lost often enough in a row to change something.
const LOSS_MAX: Ppm = Ppm(1_000);
/// How long before and after a routine renewal of a certificate the cluster is simulated.
const RENEWAL_TIME: SimDuration = SimDuration::from_secs(2);

/// The state of fast-forward.
#[derive(Clone, Debug)]
pub(crate) struct FastForward {
    /// The times that no jump may span, in order. The last one is the end of the run.
    stops: Vec<SimTime>,
    /// The last change of any kind, that of a host, a node or a manager, and the last news of gossip.
    last_change: SimTime,
    last_node_change: SimTime,
    last_gossip: SimTime,
    /// The rounds of all periodic events since the nodes were quiet, and of those that look at tasks since these were.
    node_rounds: u8,
    task_rounds: u8,
    /// The end of the latest jump.
    resumes: SimTime,
    /// The length of all jumps, the latest one included.
    skipped: SimDuration,
    /// The time of the routine renewal at which the latest jump has ended, if nothing has changed since.
    renewal: Option<SimTime>,
    last_look: SimTime,
    /// What has changed last.
    reason: Hindrance,
    hindrances: Hindrances,
    /// Chooses where jumps end.
    random: Stream,
}

/// The next times at which something happens to a steady cluster.
struct Horizon {
    /// When something may change.
    change: SimTime,
    /// True if a certificate is renewed or expires then, or a connection resumes, for which there need not be a fact.
    is_of_node: bool,
    /// True if proxies poll or programs look for others meanwhile.
    has_polls: bool,
    /// When a certificate is renewed before that, if this is sure to succeed and to change nothing else.
    renewal: Option<SimTime>,
}

impl FastForward {
    /// Notes a change, unless the fact is one that a steady cluster repeats while something is down.
    #[cold]
    pub(crate) fn observe(&mut self, record: &FactRecord) {
        let is_repeated = matches!(
            record.fact,
            Fact::RequestsFailed(_)
                | Fact::Proxy(ProxyFact::Loses(_))
                | Fact::RaftRole { role: RaftRole::Candidate | RaftRole::Follower, leader: None, .. }
                | Fact::Session { event: SessionEvent::Failed { .. }, .. }
        );
        let is_renewal = self.renewal.is_some() && matches!(record.fact, Fact::NodeUpdated { .. });
        if is_repeated || is_renewal {
            return;
        }
        self.changes_at(record.time, !is_about_tasks(&record.fact));
        if let Fact::TaskCreated { service: Some(service), .. } = record.fact {
            self.reason = Hindrance::Tasks(service);
        }
    }

    /// Notes that a node has learned something by gossip.
    pub(super) fn observe_gossip(&mut self, now: SimTime) {
        self.last_gossip = now;
        self.changes_at(now, false);
    }

    /// The time that was jumped over up to `now`.
    pub(super) fn skipped_until(&self, now: SimTime) -> SimDuration {
        self.skipped.saturating_sub(self.resumes.since(now))
    }

    /// What has kept the cluster from jumping for the longest time.
    pub(super) fn hindrance(&self) -> Option<(Hindrance, SimDuration)> {
        self.hindrances.main()
    }

    fn changes_at(&mut self, time: SimTime, is_of_node: bool) {
        (self.last_change, self.task_rounds, self.renewal) = (self.last_change.max(time), 0, None);
        if is_of_node {
            (self.last_node_change, self.node_rounds) = (self.last_change, 0);
        }
    }
}

/// True for a fact that leaves the hosts, their sessions and the managers as they are.
fn is_about_tasks(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::TaskCreated { .. }
            | Fact::TaskAssigned { .. }
            | Fact::TaskState { .. }
            | Fact::TaskDesired { .. }
            | Fact::TaskRemoved { .. }
            | Fact::Container { .. }
            | Fact::Backends { .. }
            | Fact::NodeUpdated { .. }
            | Fact::ServiceUpdated { .. }
            | Fact::ServiceUpdateStatus { .. }
            | Fact::Proxy(_)
            | Fact::OutOfMemory(_)
            | Fact::MemoryInUse(_)
            | Fact::Need(_)
            | Fact::Data(_)
            | Fact::Standalone(_)
    )
}

impl SimulatedCluster {
    /// Starts to look for steady periods, if the set-up has the setting.
    pub(crate) fn begin_fast_forward(&mut self, effects: &mut Effects) {
        let Some(stops) = self.setup.fast_forward.as_ref().filter(|_| self.fast_forward.is_none()) else {
            return;
        };
        let until = self.setup.until;
        let stops: Vec<_> = stops.iter().copied().filter(|stop| *stop < until).chain([until]).collect();
        let mut times: Vec<_> =
            self.setup.timeline.iter().map(|entry| entry.at).chain(stops.iter().copied()).collect();
        times.sort_indirect();
        self.traffic.allow_bulk(times.into());
        let now = effects.now();
        self.fast_forward = Some(Box::new(FastForward {
            stops,
            last_change: now,
            last_node_change: now,
            last_gossip: now,
            node_rounds: 0,
            task_rounds: 0,
            resumes: now,
            skipped: SimDuration::ZERO,
            renewal: None,
            last_look: now,
            reason: Hindrance::Nodes,
            hindrances: Hindrances::default(),
            random: Stream::named(self.seed, "fast-forward"),
        }));
        effects.queue.push(now + QUIET_TIME, Event::FastForward);
    }

    /// Jumps if the cluster is steady, and schedules the next look at it.
    pub(super) fn jump_if_steady(&mut self, effects: &mut Effects) {
        let mut state = self.fast_forward.take().expect("only fast-forward has this event");
        let reason = match state.node_rounds {
            _ if self.net.random_loss() > Some(LOSS_MAX) => Hindrance::PacketLoss,
            ..=ROUNDS => Hindrance::Nodes,
            _ => state.reason.clone(),
        };
        state.hindrances.add(reason, effects.now().since(state.last_look.max(state.resumes)));
        state.last_look = effects.now();
        let next_look = match self.next_look_if_unsteady(&mut state, effects) {
            Some(time) => Some(time),
            None => {
                self.horizon(&state, effects).map(|horizon| self.jump_towards(&horizon, &mut state, effects))
            }
        };
        self.fast_forward = Some(state);
        if let Some(time) = next_look {
            effects.queue.push(time, Event::FastForward);
        }
    }

    /// Jumps to shortly before the next renewal or change. Returns when to look at the cluster again.
    fn jump_towards(&mut self, horizon: &Horizon, state: &mut FastForward, effects: &mut Effects) -> SimTime {
        let now = effects.now();
        let unit = if horizon.has_polls { POLL_PERIODS.as_secs() } else { 1 };
        let time_before =
            |time: SimTime, lead| SimDuration::from_secs(time.since(now + lead).as_secs() / unit * unit);
        // A jump begins just after a periodic event. With a constant lead time, faults would tend to meet the same phase of it.
        let extra_units = state.random.below(self.cycle_in_seconds(effects).div_ceil(unit));
        let steady_time = time_before(horizon.change, LEAD_TIME + SimDuration::from_secs(extra_units * unit));
        let renewal = horizon.renewal.filter(|time| *time + RENEWAL_TIME < now + steady_time);
        let length = renewal.map_or(steady_time, |time| time_before(time, RENEWAL_TIME));
        if length >= JUMP_MIN {
            self.jump(length, effects);
            (state.resumes, state.skipped) = (now + length, state.skipped + length);
        }
        state.renewal = renewal;
        if let Some(time) = renewal {
            return time + RENEWAL_TIME;
        }
        state.changes_at(horizon.change, horizon.is_of_node);
        horizon.change + QUIET_TIME_OF_TASKS
    }

    /// A whole number of heartbeat periods, in which the periodic events go through all their phases.
    fn cycle_in_seconds(&self, effects: &Effects) -> u64 {
        let stored = View::of_observer(self, effects).store().and_then(|store| store.cluster());
        let spec = stored.map_or(&self.setup.settings.cluster, |cluster| &cluster.spec);
        let period = spec.heartbeat_period.as_secs().max(1);
        let periods = if self.is_free_of_faults(effects) { 1 } else { RETRY_PERIODS.as_secs() / period };
        period * periods.max(1)
    }

    /// When to look again at a cluster that is not known to be steady. None if it is steady.
    fn next_look_if_unsteady(&self, state: &mut FastForward, effects: &Effects) -> Option<SimTime> {
        if state.renewal.is_some() {
            return None;
        }
        if self.net.random_loss() > Some(LOSS_MAX) {
            return Some(effects.now() + QUIET_TIME_WITH_FAULTS);
        }
        self.wait_for_nodes(state, effects).or_else(|| self.wait_for_tasks(state, effects))
    }

    /// Until when to wait for what follows from a change of hosts, nodes or managers.
    fn wait_for_nodes(&self, state: &mut FastForward, effects: &Effects) -> Option<SimTime> {
        if state.node_rounds > ROUNDS {
            return None;
        }
        let quiet_time = if self.is_free_of_faults(effects) { QUIET_TIME } else { QUIET_TIME_WITH_FAULTS };
        if effects.now() < state.last_node_change + quiet_time {
            return Some(state.last_node_change + quiet_time);
        }
        if effects.now() < state.last_node_change + QUIET_TIME_OF_ELECTION && self.is_electing(effects) {
            return Some(effects.now() + JUMP_MIN);
        }
        state.node_rounds += 1;
        (state.node_rounds <= ROUNDS).then(|| self.end_of_round(effects, |_| true).unwrap_or(effects.now()))
    }

    /// True if a majority of the managers is connected, and has no leader.
    fn is_electing(&self, effects: &Effects) -> bool {
        View::of_observer(self, effects).has_leaderless_majority()
    }

    /// Until when to wait for what follows from a change of tasks.
    fn wait_for_tasks(&self, state: &mut FastForward, effects: &Effects) -> Option<SimTime> {
        let now = effects.now();
        // A message over a faulty link, or a write to a slow disk, can be under way for long.
        let is_slow = self.net.has_faults() || !self.slow_disks.values().all(Vec::is_empty);
        let quiet_time = if is_slow { QUIET_TIME_WITH_FAULTS } else { QUIET_TIME_OF_TASKS };
        let quiet_from = (state.last_change + quiet_time).max(state.last_gossip + QUIET_TIME_OF_GOSSIP);
        if now < quiet_from {
            return Some(quiet_from);
        }
        let may_agree = now < state.last_gossip.max(state.last_node_change) + QUIET_TIME_WITHOUT_AGREEMENT;
        if may_agree && !self.is_gossip_agreed() {
            return Some(now + JUMP_MIN);
        }
        if now < state.last_change + QUIET_TIME_WITH_FAULTS
            && effects.queue.pending().any(|(_, event)| is_work_under_way(event))
        {
            return Some(now + QUIET_TIME_OF_TASKS);
        }
        state.task_rounds += 1;
        (state.task_rounds <= ROUNDS).then(|| self.end_of_round(effects, looks_at_tasks))?
    }

    /// When the chosen periodic events will all have happened. None if there are none.
    fn end_of_round(&self, effects: &Effects, is_chosen: fn(&Event) -> bool) -> Option<SimTime> {
        let chosen = effects.queue.pending().filter(|(_, event)| is_chosen(event) && self.is_periodic(event));
        Some(chosen.map(|(time, _)| time).max()? + SimDuration::from_nanos(1))
    }

    /// None after the end of the run.
    fn horizon(&self, state: &FastForward, effects: &Effects) -> Option<Horizon> {
        let now = effects.now();
        let stop = *state.stops.get(state.stops.partition_point(|stop| *stop < now))?;
        let mut horizon = Horizon { change: stop, is_of_node: false, has_polls: false, renewal: None };
        let renewals_are_routine = self.is_free_of_faults(effects);
        for (time, event) in effects.queue.pending() {
            if self.is_periodic(event) || self.is_obsolete(event) {
                horizon.has_polls |= matches!(event, Event::Poll(_) | Event::Program { .. });
                continue;
            }
            if renewals_are_routine
                && matches!(event, Event::Fire { timer: Timer::Node(NodeTimer::CertificateAged), .. })
            {
                horizon.renewal = Some(horizon.renewal.map_or(time, |earliest| earliest.min(time)));
            } else if time < horizon.change {
                horizon.change = time;
                horizon.is_of_node = matches!(
                    event,
                    Event::Fire { timer: Timer::Node(_) | Timer::Manager(_), .. } | Event::Retransmit(..)
                );
            }
        }
        if !renewals_are_routine {
            let identities = self.hosts.values().filter_map(|host| host.node.identity());
            let expiries = identities.map(|identity| identity.validity.ends()).filter(|end| *end >= now);
            if let Some(expiry) = expiries.min().filter(|expiry| *expiry <= horizon.change) {
                (horizon.change, horizon.is_of_node) = (expiry, true);
            }
        }
        Some(horizon)
    }

    /// True if a manager leads, and no host, disk or link has a fault.
    fn is_free_of_faults(&self, effects: &Effects) -> bool {
        let leads = |id: &HostId| self.host(*id).node.manager.as_ref().is_some_and(|manager| manager.leads());
        self.running_managers.iter().any(leads)
            && self.hosts.values().all(|host| host.power == Power::On && host.frozen.is_none())
            && self.slow_disks.values().all(Vec::is_empty)
            && !effects.infrastructure.has_full_disk()
            && !self.net.has_faults()
            && self.stalls.is_empty()
    }

    /// Postpones all periodic events, and the deadlines that they keep moving.
    fn jump(&mut self, length: SimDuration, effects: &mut Effects) {
        let now = effects.now();
        effects.queue.postpone(length, |event| self.is_periodic(event));
        for id in self.running_managers.clone() {
            if let Some(manager) = &mut self.host_mut(id).node.manager {
                manager.skip_time(length);
            }
        }
        self.net.postpone_arrivals(now, length);
        self.postpone_gossip(length);
        for proxy in self.traffic.proxies.values_mut().filter(|proxy| polls_often(proxy)) {
            proxy.next_poll = proxy.next_poll.map(|next| next + length);
        }
        // The jump must not pass for a time in which nothing but routine has happened.
        self.end_quiet(now + length);
    }

    /// True for the timer of a process that has ended.
    fn is_obsolete(&self, event: &Event) -> bool {
        let Event::Fire { host, generation, timer, .. } = event else { return false };
        !matches!(timer, Timer::Client(_)) && self.host(*host).node.generations.of(timer) != *generation
    }

    fn is_periodic(&self, event: &Event) -> bool {
        match event {
            Event::Fire { timer, .. } => is_periodic_timer(timer),
            Event::Deliver(_) | Event::Traffic => true,
            Event::Poll(task) => self.traffic.proxies.get(task).is_some_and(polls_often),
            Event::Program { timer: ProgramTimer::Attempt(_), .. } => true,
            Event::Program { timer: ProgramTimer::Check(task), .. } => {
                self.interval_of_steady_checks(*task).is_some_and(|interval| interval <= POLL_PERIODS)
            }
            Event::Program {
                timer: ProgramTimer::Exit(..) | ProgramTimer::Memory(_) | ProgramTimer::HostMemory,
                ..
            }
            | Event::Retransmit(..)
            | Event::FastForward
            | Event::Stimulus(_) => false,
        }
    }
}

fn polls_often(proxy: &RunningProxy) -> bool {
    proxy.conduct.interval <= Some(POLL_PERIODS)
}

/// True for a message or a write that is more than a sign of life.
fn is_work_under_way(event: &Event) -> bool {
    matches!(event, Event::Deliver(envelope) if !is_liveness(&envelope.message))
        || matches!(
            event,
            Event::Fire { timer: Timer::Manager(ManagerTimer::Persisted | ManagerTimer::LoopsTurn), .. }
        )
}

/// True for a periodic event that may find a change of tasks: a poll, a check, or another attempt of an agent or a program.
fn looks_at_tasks(event: &Event) -> bool {
    matches!(event, Event::Poll(_) | Event::Program { .. })
        || matches!(event, Event::Fire { timer: timer @ Timer::Agent(_), .. } if !quiet::is_routine_timer(timer))
}

/// True for the timers that are set again and again while nothing changes, also if a host or the quorum is down.
fn is_periodic_timer(timer: &Timer) -> bool {
    matches!(
        timer,
        Timer::Loop(LoopTimer::HeartbeatExpiry { .. } | LoopTimer::RoleReconcile, _)
            | Timer::Manager(
                ManagerTimer::RaftTick
                    | ManagerTimer::Persisted
                    | ManagerTimer::LoopsTurn
                    | ManagerTimer::CallTimeout(_)
                    | ManagerTimer::LeaderPoll(_)
                    | ManagerTimer::Redial(_)
            )
            | Timer::Agent(
                AgentTimer::Heartbeat
                    | AgentTimer::OpenSession
                    | AgentTimer::CallTimeout(_)
                    | AgentTimer::Retry(_)
            )
            | Timer::Node(
                NodeTimer::CallTimeout(_) | NodeTimer::Renew | NodeTimer::ManagerReady | NodeTimer::JoinRetry
            )
    )
}
