//! The lease of the controller manager. The scheduler's own lease is taken to be held on the same machine.
use sim_core::kernel::{SimDuration, SimTime, Stream};

use crate::agenda::{Agenda, Ticker, Work};
use crate::fact::Fact;
use crate::hosts::Hosts;
use crate::store::{NodeId, Store};

/// How often the leader renews the lease, and the shortest time between two reads by the others.
const RETRY_PERIOD: SimDuration = SimDuration::from_secs(2);
/// The longest time between two reads.
const JITTERED_PERIOD: SimDuration = SimDuration::from_millis(4_400);
/// Another candidate takes the lease when it has seen no renewal for this long.
const LEASE_DURATION: SimDuration = SimDuration::from_secs(15);
/// A leader that cannot renew its lease for this long ends.
const RENEW_DEADLINE: SimDuration = SimDuration::from_secs(10);

#[derive(Debug)]
pub(crate) struct LeaderElection {
    holder: Option<NodeId>,
    vacancy: Option<Vacancy>,
    renewals: Ticker,
    rng: Stream,
}

/// The time in which no controller acts.
#[derive(Clone, Copy, Debug)]
struct Vacancy {
    /// Until then, the old leader goes on if it reaches the API again.
    resumes_before: SimTime,
    /// From then on, another one takes the lease.
    expires: SimTime,
    stops_scheduler: bool,
}

impl LeaderElection {
    /// The first member of the control plane leads, if there is a majority.
    pub(crate) fn new(hosts: &Hosts, renews_at: Option<SimTime>, seed: u64) -> Self {
        let mut rng = Stream::named(seed, "kubernetes/leader");
        let vacant = Vacancy { resumes_before: SimTime::ZERO, expires: SimTime::ZERO, stops_scheduler: true };
        LeaderElection {
            holder: hosts.majority().first().copied().filter(|_| !hosts.is_external()),
            vacancy: (!hosts.api_works()).then_some(vacant),
            renewals: Ticker::at_or_random(renews_at, RETRY_PERIOD, &mut rng),
            rng,
        }
    }

    pub(crate) fn controllers_act(&self) -> bool {
        self.vacancy.is_none()
    }

    pub(crate) fn scheduler_acts(&self) -> bool {
        self.vacancy.is_none_or(|vacancy| !vacancy.stops_scheduler)
    }

    /// Kills the process of the leader, and nothing else.
    pub(crate) fn kill(&mut self, store: &mut Store, agenda: &mut Agenda) {
        if self.vacancy.is_none() {
            self.vacate(store, agenda, SimTime::ZERO, false);
        }
    }

    fn vacate(
        &mut self,
        store: &mut Store,
        agenda: &mut Agenda,
        resumes_before: SimTime,
        stops_scheduler: bool,
    ) {
        let mut read = || self.rng.span(RETRY_PERIOD, JITTERED_PERIOD);
        let first_wait = read();
        let mut waited = SimDuration::ZERO;
        while waited <= LEASE_DURATION {
            waited = waited + read();
        }
        let seen = self.renewals.last(store.now) + self.rng.span(SimDuration::ZERO, first_wait);
        let expires = seen + waited;
        self.vacancy = Some(Vacancy { resumes_before, expires, stops_scheduler });
        let lost = store.record(Fact::LeaderLost);
        agenda.cancel(Work::Election);
        agenda.at(expires, lost, Work::Election);
    }

    /// Follows a change of machines or links. True if the old leader goes on after a short break.
    pub(crate) fn reconsider(&mut self, store: &mut Store, agenda: &mut Agenda, hosts: &Hosts) -> bool {
        if hosts.is_external() {
            return false;
        }
        let is_member = |node: &NodeId| store[*node].exists && store[*node].spec.is_control_plane;
        let alive =
            self.holder.filter(|node| is_member(node) && hosts[*node].has_power && hosts[*node].has_kubelet);
        let can_renew = alive.is_some_and(|node| hosts.reaches_api(node));
        match &mut self.vacancy {
            None if can_renew => {}
            None => {
                let deadline = alive.map_or(SimTime::ZERO, |_| store.now + RENEW_DEADLINE);
                self.vacate(store, agenda, deadline, true);
            }
            Some(vacancy) if can_renew && store.now < vacancy.resumes_before => {
                self.vacancy = None;
                return true;
            }
            Some(vacancy) => {
                if alive.is_none() {
                    vacancy.resumes_before = SimTime::ZERO;
                }
                if hosts.api_works() && store.now >= vacancy.expires {
                    // Nobody has held the lease of a new cluster.
                    let longest = self.holder.map_or(SimDuration::ZERO, |_| JITTERED_PERIOD);
                    let wait = self.rng.span(SimDuration::ZERO, longest);
                    agenda.at(store.now + wait, store.cause, Work::Election);
                }
            }
        }
        false
    }

    /// Lets a controller manager take the lease if it can. True if there is a new leader, whose election is then the cause.
    pub(crate) fn elect(&mut self, store: &mut Store, hosts: &Hosts) -> bool {
        if self.vacancy.is_none() || !hosts.api_works() {
            return false;
        }
        let candidates = hosts.majority();
        self.holder =
            (!hosts.is_external()).then(|| candidates[self.rng.below(candidates.len() as u64) as usize]);
        self.vacancy = None;
        store.cause = store.record(Fact::Elected(self.holder));
        true
    }
}
