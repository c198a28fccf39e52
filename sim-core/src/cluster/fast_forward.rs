//! Jumps over the periods in which a cluster only repeats itself (decisions: fast-forward).
//!
//! Every pending event is *periodic* or *fixed*. Periodic ones are the ticks, heartbeats, retries and messages with which components
//! keep each other informed. Fixed ones change something at their time: an entry of the timeline, the end of a restart delay, the
//! renewal of a certificate. A cluster is *steady* if its periodic events have come round without changing anything. A jump then
//! postpones all of them until shortly before the next fixed event, so they go on there in the phase that they had.
//!
//! The clock itself runs as usual, so whatever depends on the age of something is right after a jump.
use super::{Power, SimulatedCluster};
use crate::kernel::{SimDuration, SimTime};
use crate::model::{
    ExtendedFact, ExtendedRecord, Fact, FactRecord, HostId, ProxyFact, RaftRole, SessionEvent,
};
use crate::protocol::{AgentTimer, Effects, Event, LoopTimer, ManagerTimer, NodeTimer, ProgramTimer, Timer};

/// How long nothing must have changed. By then, the pauses between attempts to reach a lost host are at their longest.
const QUIET_TIME: SimDuration = SimDuration::from_secs(180);
/// How long nothing must have changed while nodes disagree in gossip. They can take minutes to agree, and behind a partition never do.
const QUIET_TIME_WITHOUT_AGREEMENT: SimDuration = SimDuration::from_secs(900);
/// How often all periodic events must come round after that. The timer of a deadline first fires too early.
const ROUNDS: u8 = 2;
/// How long before a fixed event a jump ends, so that requests are in flight as usual when it happens.
const LEAD_TIME: SimDuration = SimDuration::from_secs(30);
/// The shortest jump, and the pause between two looks at a cluster that cannot jump.
const JUMP_MIN: SimDuration = SimDuration::from_secs(60);
/// How long before and after a routine renewal of a certificate the cluster is simulated.
const RENEWAL_TIME: SimDuration = SimDuration::from_secs(2);

/// The state of fast-forward.
#[derive(Clone, Debug)]
pub(crate) struct FastForward {
    /// The times that no jump may span, in order. The last one is the end of the run.
    stops: Vec<SimTime>,
    last_change: SimTime,
    /// The rounds of periodic events that have begun since the cluster was quiet for long enough.
    rounds: u8,
    /// The end of the latest jump.
    resumes: SimTime,
    /// The length of all jumps, the latest one included.
    skipped: SimDuration,
    /// The time of the routine renewal at which the latest jump has ended, if nothing has changed since.
    renewal: Option<SimTime>,
}

/// The next times at which something happens to a steady cluster.
struct Horizon {
    /// When something may change.
    change: SimTime,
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
                | Fact::RaftRole { role: RaftRole::Candidate | RaftRole::Follower, leader: None, .. }
                | Fact::Session { event: SessionEvent::Failed { .. }, .. }
        );
        let is_renewal = self.renewal.is_some() && matches!(record.fact, Fact::NodeUpdated { .. });
        if !is_repeated && !is_renewal {
            self.changes_at(record.time);
        }
    }

    /// Notes a change, unless the fact only belongs to failed requests.
    pub(crate) fn observe_extended(&mut self, record: &ExtendedRecord) {
        if !matches!(record.fact, ExtendedFact::Proxy(ProxyFact::Loses(_))) {
            self.changes_at(record.time);
        }
    }

    /// The time that was jumped over up to `now`.
    pub(super) fn skipped_until(&self, now: SimTime) -> SimDuration {
        self.skipped.saturating_sub(self.resumes.since(now))
    }

    fn changes_at(&mut self, time: SimTime) {
        self.last_change = self.last_change.max(time);
        self.rounds = 0;
        self.renewal = None;
    }
}

impl SimulatedCluster {
    /// Starts to look for steady periods, if the set-up has the setting.
    pub(crate) fn begin_fast_forward(&mut self, effects: &mut Effects) {
        let Some(stops) = self.setup.fast_forward.as_ref().filter(|_| self.fast_forward.is_none()) else {
            return;
        };
        let until = self.setup.until;
        let stops = stops.iter().copied().filter(|stop| *stop < until).chain([until]).collect();
        let now = effects.now();
        let skipped = SimDuration::ZERO;
        self.fast_forward = Some(Box::new(FastForward {
            stops,
            last_change: now,
            rounds: 0,
            resumes: now,
            skipped,
            renewal: None,
        }));
        effects.queue.push(now + QUIET_TIME, Event::FastForward);
    }

    /// Jumps if the cluster is steady, and schedules the next look at it.
    pub(super) fn jump_if_steady(&mut self, effects: &mut Effects) {
        let mut state = self.fast_forward.take().expect("only fast-forward has this event");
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
        let whole_seconds_before =
            |time: SimTime, lead| SimDuration::from_secs(time.since(now).saturating_sub(lead).as_secs());
        let steady_time = whole_seconds_before(horizon.change, LEAD_TIME);
        // Requests are not affected by a renewal, so they are counted in bulk across it.
        if state.renewal.is_none() && steady_time >= JUMP_MIN {
            self.traffic.fast_forward(now, steady_time);
        }
        let renewal = horizon.renewal.filter(|time| *time + RENEWAL_TIME < now + steady_time);
        let length = renewal.map_or(steady_time, |time| whole_seconds_before(time, RENEWAL_TIME));
        if length >= JUMP_MIN {
            self.jump(length, effects);
            (state.resumes, state.skipped) = (now + length, state.skipped + length);
        }
        state.renewal = renewal;
        if let Some(time) = renewal {
            return time + RENEWAL_TIME;
        }
        // Not every change has a fact: a certificate expires without one.
        state.changes_at(horizon.change);
        horizon.change + QUIET_TIME
    }

    /// When to look again at a cluster that is not known to be steady. None if it is steady.
    fn next_look_if_unsteady(&self, state: &mut FastForward, effects: &Effects) -> Option<SimTime> {
        let now = effects.now();
        if state.renewal.is_some() {
            return None;
        }
        let quiet_time = now.since(state.last_change);
        if quiet_time < QUIET_TIME {
            return Some(state.last_change + QUIET_TIME);
        }
        // Lost packets can change anything at any time.
        if self.net.loses_at_random() || quiet_time < QUIET_TIME_WITHOUT_AGREEMENT && !self.is_gossip_agreed()
        {
            return Some(now + JUMP_MIN);
        }
        if state.rounds == ROUNDS {
            return None;
        }
        state.rounds += 1;
        let periodic = effects.queue.pending().filter(|(_, event)| self.is_periodic(event));
        Some(periodic.map(|(time, _)| time).fold(now, Ord::max) + SimDuration::from_nanos(1))
    }

    /// None after the end of the run.
    fn horizon(&self, state: &FastForward, effects: &Effects) -> Option<Horizon> {
        let now = effects.now();
        let stop = *state.stops.get(state.stops.partition_point(|stop| *stop < now))?;
        let mut horizon = Horizon { change: stop, renewal: None };
        let renewals_are_routine = self.is_free_of_faults(effects);
        for (time, event) in effects.queue.pending() {
            if self.is_periodic(event) || self.is_obsolete(event) {
                continue;
            }
            if renewals_are_routine
                && matches!(event, Event::Fire { timer: Timer::Node(NodeTimer::CertificateAged), .. })
            {
                horizon.renewal = Some(horizon.renewal.map_or(time, |earliest| earliest.min(time)));
            } else {
                horizon.change = horizon.change.min(time);
            }
        }
        if !renewals_are_routine {
            let identities = self.hosts.values().filter_map(|host| host.node.identity());
            let expiries = identities.map(|identity| identity.validity.ends()).filter(|end| *end >= now);
            horizon.change = expiries.fold(horizon.change, Ord::min);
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
    }

    /// Postpones all periodic events, and the deadlines that they keep moving.
    fn jump(&mut self, length: SimDuration, effects: &mut Effects) {
        let now = effects.now();
        effects.queue.postpone(length, |event| self.is_periodic(event));
        for id in self.running_managers.clone() {
            if let Some(manager) = &mut self.host_mut(id).node.manager {
                manager.postpone_deadlines(length);
            }
        }
        self.net.postpone_arrivals(now, length);
        self.postpone_gossip(length);
        self.traffic.postpone_polls(length);
        self.end_quiet(now);
    }

    /// True for the timer of a process that has ended.
    fn is_obsolete(&self, event: &Event) -> bool {
        let Event::Fire { host, generation, timer, .. } = event else { return false };
        !matches!(timer, Timer::Client(_)) && self.host(*host).node.generations.of(timer) != *generation
    }

    fn is_periodic(&self, event: &Event) -> bool {
        match event {
            Event::Fire { timer, .. } => is_periodic_timer(timer),
            Event::Deliver(_) | Event::Poll(_) | Event::Traffic => true,
            Event::Program { timer: ProgramTimer::Attempt(_), .. } => true,
            Event::Program { timer: ProgramTimer::Check(task), .. } => !self.turns_unhealthy(*task),
            Event::Program {
                timer: ProgramTimer::Exit(..) | ProgramTimer::Memory(_) | ProgramTimer::HostMemory,
                ..
            }
            | Event::FastForward
            | Event::Stimulus(_) => false,
        }
    }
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
