//! Services that cannot start because each needs the next one first.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::{
    Absence, Fact, FactId, FactRecord, MissingNeed, NeedFact, NeedReaction, ServiceId, TaskId, TaskState,
};

use crate::analysis::cycles::cycles;

/// A cycle of needs that only a change of a service can break.
pub(crate) struct Deadlock<'a> {
    /// When the cycle closed.
    pub(crate) since: SimTime,
    found_at: FactId,
    /// Each service with what it misses of the next one.
    pub(crate) members: Vec<(ServiceId, &'a MissingNeed)>,
    /// True if it was broken before the end of the run.
    pub(crate) is_over: bool,
}

/// The deadlocks of a run, and who lacks what at its end.
#[derive(Default)]
pub(crate) struct Deadlocks<'a> {
    pub(crate) all: Vec<Deadlock<'a>>,
    /// What each service has missed last, unless one of its tasks has got further since.
    pub(crate) blocked: SortedMap<ServiceId, &'a MissingNeed>,
    /// The tasks that lack something.
    lacking: SortedSet<TaskId>,
    /// The latest creation, update or removal of any service.
    last_change: Option<FactId>,
}

impl<'a> Deadlocks<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        let mut deadlocks = Deadlocks::default();
        if recording.details().any(|record| matches!(record.fact, Fact::Need(_))) {
            recording.facts.iter().for_each(|record| deadlocks.follow(record, recording));
        }
        deadlocks
    }

    /// The lasting deadlock that a service is part of, or that holds back what it needs, with the member at which its needs
    /// reach the cycle.
    pub(crate) fn holding_back(
        &self,
        service: ServiceId,
        recording: &Recording,
    ) -> Option<(ServiceId, &Deadlock<'a>)> {
        let mut seen = SortedSet::new();
        let chain = std::iter::successors(Some(service), |client| awaited(self.blocked.get(client)?));
        chain.take_while(|link| seen.insert(*link)).find_map(|link| {
            let deadlock = self.all.iter().find(|known| known.contains(link) && known.lasts(recording))?;
            Some((link, deadlock))
        })
    }

    fn follow(&mut self, record: &'a FactRecord, recording: &Recording) {
        if let Fact::Need(event) = &record.fact {
            return self.follow_need(record, event, recording);
        }
        let fact = &record.fact;
        if let Fact::ServiceCreated { .. } | Fact::ServiceUpdated { .. } = *fact {
            self.last_change = Some(record.id);
        } else if let Fact::ServiceRemoved { service } = *fact {
            self.last_change = Some(record.id);
            self.unblock(service);
        } else if let Fact::TaskState { task, to: TaskState::Running, .. } = *fact
            && !self.lacking.contains(&task)
            && let Some(service) = recording.census.task(task).and_then(|task| task.service)
        {
            self.unblock(service);
        }
    }

    /// Notes a need that is met or missed, and records a deadlock if a new miss closes a cycle.
    fn follow_need(&mut self, record: &FactRecord, event: &'a NeedFact, recording: &Recording) {
        let Some(service) = recording.census.task(event.task()).and_then(|task| task.service) else { return };
        let NeedFact::Missing(missing) = event else {
            self.lacking.remove(&event.task());
            let was_in_check = |missing: &&MissingNeed| missing.reaction == NeedReaction::FailsCheck;
            let is_in_check = matches!(event, NeedFact::MetInCheck { .. });
            if self.blocked.get(&service).is_some_and(|missing| was_in_check(missing) == is_in_check) {
                self.unblock(service);
            }
            return;
        };
        self.lacking.insert(missing.task);
        let edge = |missing: &MissingNeed| (awaited(missing), missing.port, missing.is_checked);
        if self.blocked.insert(service, missing).map(edge) == Some(edge(missing)) {
            return;
        }
        let edges = self.blocked.iter().filter_map(|(client, missing)| {
            let provider = awaited(missing)?;
            // Without a health check, the name of a program resolves while it still waits.
            let holds_back = self.blocked.get(&provider)?.is_checked || missing.port.is_some();
            holds_back.then_some((*client, provider))
        });
        let closed = cycles(edges).into_iter().find(|cycle| cycle.contains(&service));
        let is_known = self.all.iter().any(|known| !known.is_over && known.contains(service));
        if let Some(cycle) = closed.filter(|_| !is_known) {
            let members = cycle.into_iter().map(|member| (member, self.blocked[&member])).collect();
            self.all.push(Deadlock { since: record.time, found_at: record.id, members, is_over: false });
        }
    }

    /// Notes that a service is no longer blocked, which ends its deadlock. If no service has changed since the cycle
    /// closed, it was not a deadlock, and is dropped.
    fn unblock(&mut self, service: ServiceId) {
        if self.blocked.remove(&service).is_none() {
            return;
        }
        self.all.retain_mut(|deadlock| {
            let ends = !deadlock.is_over && deadlock.contains(service);
            deadlock.is_over |= ends;
            !ends || self.last_change > Some(deadlock.found_at)
        });
    }
}

/// The service that has to get further before a need is met, if that is all that it takes.
pub(crate) fn awaited(missing: &MissingNeed) -> Option<ServiceId> {
    missing.provider.filter(|_| is_waiting_for_provider(missing.reason))
}

/// True if a need is met as soon as its provider serves.
pub(crate) fn is_waiting_for_provider(reason: Absence) -> bool {
    [Absence::NotRunning, Absence::NotHealthy, Absence::NotListening, Absence::Stopping].contains(&reason)
}

impl Deadlock<'_> {
    pub(crate) fn services(&self) -> impl Iterator<Item = ServiceId> {
        self.members.iter().map(|(service, _)| *service)
    }

    pub(crate) fn contains(&self, service: ServiceId) -> bool {
        self.services().any(|member| member == service)
    }

    /// True if it goes on at the end of the run.
    pub(crate) fn lasts(&self, recording: &Recording) -> bool {
        let is_wanted =
            |service| recording.census.service(service).is_some_and(|service| service.desired() > 0);
        !self.is_over && self.services().all(is_wanted)
    }

    /// True if health checks keep the names of all its services from resolving.
    pub(crate) fn is_by_health(&self) -> bool {
        self.members.iter().all(|(_, missing)| missing.is_checked)
    }
}

/// True if a service ends in a cycle of names that would resolve without health checks.
pub(crate) fn is_held_by_checks(service: ServiceId, recording: &Recording) -> bool {
    let deadlocks = Deadlocks::of(recording);
    let found = deadlocks.all.iter().find(|deadlock| deadlock.contains(service) && deadlock.lasts(recording));
    found.is_some_and(|deadlock| {
        deadlock.is_by_health() && deadlock.members.iter().all(|(_, missing)| missing.port.is_none())
    })
}

/// The services of the cycle that a service is part of at the end of the run. Empty if there is none.
pub(crate) fn lasting_cycle(service: ServiceId, recording: &Recording) -> Vec<ServiceId> {
    let deadlocks = Deadlocks::of(recording);
    let found = deadlocks.all.iter().find(|deadlock| deadlock.contains(service) && deadlock.lasts(recording));
    found.map(|deadlock| deadlock.services().collect()).unwrap_or_default()
}
