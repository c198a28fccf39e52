//! Timers, and the work queues of everything that watches the store.
use std::collections::BTreeMap;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{EventQueue, SimDuration, SimTime, Stream, TimerId};

use crate::ids::{NodeId, PodId, SetId, WorkloadId};

/// Something to look at. As in a work queue of Kubernetes, it is queued once, for the earliest time that was asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Work {
    Controller(ControllerWork),
    Scheduler,
    /// The kubelet looks at a pod.
    Pod(PodId),
    /// A kubelet tries to reach the API.
    Connect(NodeId),
    KubeProxy(NodeId),
    /// `kubectl drain` goes on.
    Drain(NodeId),
    Election,
}

/// Work of the leading controller manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ControllerWork {
    Workload(WorkloadId),
    ReplicaSet(SetId),
    Endpoint(PodId),
    MonitorNodes,
    SetBrakes,
    TaintNodes,
    /// The toleration of a pod for this taint ends.
    Evict(PodId, FactId),
    /// The pods of a deleted node are removed.
    Orphans(NodeId),
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Event {
    Step(usize),
    Work(Work),
    /// A timer of a pod, and the number of the attempt to run its container that has set it.
    Container(PodId, u32, Timer),
}

/// What happens next to a container.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Timer {
    /// Its program begins to listen or to hang.
    Age,
    Exit(u8),
    /// It obeys SIGTERM, or is killed.
    Stopped,
    // The others are up to the kubelet.
    Launch,
    Start,
    NoticeStart,
    NoticeExit(SimTime),
    Passes,
    Fails,
    Signal(SimTime),
}

/// Events with their causes.
#[derive(Debug)]
pub(crate) struct Agenda {
    queue: EventQueue<(FactId, Event)>,
    queued: BTreeMap<Work, (SimTime, TimerId)>,
    reactions: Stream,
    /// The proxies draw from a stream of their own, so that a run is the same with and without requests.
    proxy_reactions: Stream,
    slowest_reaction: SimDuration,
}

impl Agenda {
    pub(crate) fn new(seed: u64, slowest_reaction: SimDuration) -> Self {
        let reactions = Stream::named(seed, "kubernetes/reactions");
        let proxy_reactions = Stream::named(seed, "kubernetes/proxies");
        Agenda {
            queue: EventQueue::new(),
            queued: BTreeMap::new(),
            reactions,
            proxy_reactions,
            slowest_reaction,
        }
    }

    /// The time that one reaction takes.
    pub(crate) fn reaction(&mut self) -> SimDuration {
        reaction(&mut self.reactions, self.slowest_reaction)
    }

    /// True if a reaction misses its turn in something with this period. The slower reactions are, the more often.
    pub(crate) fn misses_turn(&mut self, period: SimDuration) -> bool {
        self.reactions.span(SimDuration::ZERO, period) < self.reaction()
    }

    pub(crate) fn push(&mut self, at: SimTime, cause: FactId, event: Event) {
        self.queue.push(at, (cause, event));
    }

    /// Queues work for a time, unless it is due by then.
    pub(crate) fn at(&mut self, at: SimTime, cause: FactId, work: Work) {
        if self.queued.get(&work).is_none_or(|(due, _)| *due > at) {
            self.cancel(work);
            self.queued.insert(work, (at, self.queue.push(at, (cause, Event::Work(work)))));
        }
    }

    pub(crate) fn cancel(&mut self, work: Work) {
        if let Some((_, timer)) = self.queued.remove(&work) {
            self.queue.cancel(timer);
        }
    }

    /// Queues work as a reaction to something at this time, unless such a reaction is under way.
    pub(crate) fn after(&mut self, time: SimTime, cause: FactId, work: Work) {
        if self.queued.get(&work).is_none_or(|(due, _)| *due > time + self.slowest_reaction) {
            let is_proxy = matches!(work, Work::KubeProxy(_));
            let rng = if is_proxy { &mut self.proxy_reactions } else { &mut self.reactions };
            let at = time + reaction(rng, self.slowest_reaction);
            self.at(at, cause, work);
        }
    }

    /// The next event, if it is due by this time.
    pub(crate) fn next(&mut self, until: SimTime) -> Option<(SimTime, FactId, Event)> {
        self.queue.peek_time().filter(|time| *time <= until)?;
        let (time, (cause, event)) = self.queue.pop()?;
        if let Event::Work(work) = event {
            self.queued.remove(&work);
        }
        Some((time, cause, event))
    }
}

fn reaction(rng: &mut Stream, slowest: SimDuration) -> SimDuration {
    rng.span(SimDuration::from_nanos(slowest.as_nanos() / 4), slowest)
}

/// The ticks of a periodic timer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ticker {
    phase: u64,
    period: u64,
}

impl Ticker {
    /// A ticker with this `period`, whose phase is such that `tick` is one of its ticks.
    pub(crate) fn new(tick: SimTime, period: SimDuration) -> Self {
        let period = period.as_nanos().max(1);
        Ticker { phase: tick.as_nanos() % period, period }
    }

    pub(crate) fn random(period: SimDuration, rng: &mut Stream) -> Self {
        Ticker::new(SimTime::ZERO + rng.span(SimDuration::ZERO, period), period)
    }

    pub(crate) fn at_or_random(tick: Option<SimTime>, period: SimDuration, rng: &mut Stream) -> Self {
        tick.map_or_else(|| Ticker::random(period, rng), |tick| Ticker::new(tick, period))
    }

    /// The first tick at or after a time.
    pub(crate) fn next(self, time: SimTime) -> SimTime {
        let wait = (self.phase + self.period - time.as_nanos() % self.period) % self.period;
        time + SimDuration::from_nanos(wait)
    }

    /// The first tick after a time.
    pub(crate) fn after(self, time: SimTime) -> SimTime {
        self.next(time + SimDuration::from_nanos(1))
    }

    /// The last tick at or before a time, or the start of the run.
    pub(crate) fn last(self, time: SimTime) -> SimTime {
        self.after(time) - SimDuration::from_nanos(self.period)
    }
}

/// A back-off after this many failures in a row: 10 s, doubling up to a limit.
pub(crate) fn back_off(failures: u32, limit: SimDuration) -> SimDuration {
    match failures {
        0 => SimDuration::ZERO,
        _ => SimDuration::from_secs(10 << (failures - 1).min(16)).min(limit),
    }
}
