//! When a trial is over: the one rule.
//!
//! A trial goes on while the cluster is busy: a leader has to be elected, a node has to come back, tasks start or stop, or a program
//! is about to listen. Once it is idle, the trial ends as soon as all services serve and all users get answers. Otherwise it is
//! patient for as long as anything could still change that, and then the services that are down cannot recover.
use scenarios_core::Cluster;
use scenarios_core::cluster::secs;
use sim_core::Store;
use sim_core::internal::MAX_FAILURES;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::{NodeRole, NodeState, Service, ServiceId, TrafficId, constraint};

use crate::activity::{Outlook, newest_task, serving_replicas};
use crate::settle::{STABLE_PERIOD, Sample, Unsettled, settle};
use crate::specs::{restart_delay, restart_policy};
use crate::trial::Trial;

/// The time in which all requests must have been answered before users count as served again.
pub const FINAL_WINDOW: SimDuration = secs(12);
/// How long an outage is watched once the cluster is idle, besides the time that programs and proxies need.
pub const PATIENCE: SimDuration = secs(20);
/// How long an outage is watched if it may still end by itself. Nodes can take minutes to find each other again by
/// gossip, and so can the scheduler to try a node that has the image.
pub const LONG_PATIENCE: SimDuration = secs(240);
/// The longest restart delay, or start of a program, that a trial sits out.
pub const DELAY_MAX: SimDuration = secs(3_600);
/// The most nodes whose failures are waited for, until a task gets one where it lasts.
pub const BAD_NODES_MAX: usize = 4;
/// How long a cluster may stay busy, besides the time that restart delays and programs need.
const TIME_LIMIT: SimDuration = secs(600);

/// Lets a new cluster run until its managers have done all they can. Whole seconds pass.
pub fn bring_up(cluster: &mut Cluster) {
    let newest = newest_task(cluster);
    let sample = || {
        cluster.run_for(secs(1));
        let is_busy = Outlook::new(cluster, newest).has_any_work();
        Sample { is_idle: !is_busy, is_healthy: !is_busy, has_progress: is_busy, ..Sample::default() }
    };
    // A cluster that never comes to rest is taken as it is then.
    let _ = settle(STABLE_PERIOD, std::iter::repeat_with(sample).take(TIME_LIMIT.as_secs() as usize));
}

impl Trial<'_> {
    /// Lets time pass, to a whole second, until nothing more is going to change.
    ///
    /// # Errors
    /// Unless the swarm has a leader then, the watched services serve, and their users get answers.
    pub fn wait(&mut self) -> Result<(), Unsettled> {
        self.newest = newest_task(&self.cluster);
        let expects_leader = self.keeps_quorum();
        let seconds_max = self.time_limit().as_secs() as usize;
        let mut patience = SimDuration::ZERO;
        let mut times_to_return = SortedMap::new();
        let sample = || {
            self.run_to_next_second();
            let is_idle = !self.is_busy(expects_leader);
            let is_healthy = is_idle && expects_leader && self.is_healthy();
            if !is_idle {
                patience = SimDuration::ZERO;
                times_to_return = SortedMap::new();
            } else if !is_healthy {
                // It never shrinks while the cluster is idle, or the trial would end just when a service has come back.
                patience = patience.max(self.patience(expects_leader, &mut times_to_return));
            }
            // The first sample comes after a second.
            Sample { is_idle, is_healthy, has_progress: !is_idle, timeout: patience.saturating_sub(secs(1)) }
        };
        let ending = settle(STABLE_PERIOD, std::iter::repeat_with(sample).take(seconds_max)).map(drop);
        self.ending = Some(ending);
        ending
    }

    /// Runs to the next whole second, and looks at the services and the leader.
    pub fn run_to_next_second(&mut self) {
        let now = self.cluster.now();
        let next = SimTime::from_secs(now.since(SimTime::ZERO).as_secs() + 1);
        self.cluster.run_for(next.since(now));
        let serving = serving_replicas(&self.cluster);
        for (service, last_down) in &mut self.watched {
            if !serving.contains_key(service) {
                *last_down = Some(next);
            }
        }
        if self.cluster.leader().is_none() {
            self.leaderless = self.leaderless + secs(1);
        }
    }

    /// False if a watched service was down in one of the last seconds.
    #[must_use]
    pub fn is_up(&self, service: ServiceId) -> bool {
        let last_down = self.watched.get(&service).copied().flatten();
        last_down.is_none_or(|time| self.cluster.now().since(time) > STABLE_PERIOD)
    }

    /// True if all requests that a source has sent in the [`FINAL_WINDOW`] were answered.
    #[must_use]
    pub fn is_answered(&self, source: TrafficId) -> bool {
        let now = self.cluster.now();
        let since = now.since(SimTime::ZERO).saturating_sub(FINAL_WINDOW).as_secs();
        let counts = self.cluster.requests(source).between(SimTime::from_secs(since), now);
        counts.answered == counts.sent
    }

    /// True if the latest wait has shown that nothing is under way for a service.
    pub(crate) fn has_given_up_on(&self, name: &str, outlook: &Outlook<'_>) -> bool {
        let Some(Err(ending)) = self.ending else { return false };
        let Some(store) = self.cluster.store() else { return true };
        let Some(service) = store.service_by_name(name) else { return true };
        // Another service may have used up the time.
        let is_changing = ending == Unsettled::TimedOut && outlook.has_work(service);
        // A program that takes longer than any trial waits does not keep the cluster busy.
        !is_changing && !outlook.is_starting(service.id)
    }

    /// True if a majority of the managers is up.
    fn keeps_quorum(&self) -> bool {
        let mut managers = self.cluster.nodes();
        managers.retain(|node| node.role == NodeRole::Manager);
        let survivors = managers.iter().filter(|node| !self.down_hosts.contains(&node.host)).count();
        survivors > managers.len() / 2
    }

    /// True if a program is about to listen, a leader has to be elected or to step down, a node has to come back, or tasks are changing.
    fn is_busy(&self, expects_leader: bool) -> bool {
        let outlook = Outlook::new(&self.cluster, self.newest);
        if outlook.starting_programs().any(|(_, time)| time <= DELAY_MAX) {
            return true;
        }
        let has_leader = self.cluster.leader().is_some();
        let Some(store) = self.cluster.store().filter(|_| has_leader && expects_leader) else {
            return has_leader != expects_leader;
        };
        let view = self.cluster.simulation().view();
        let mut unready = store.nodes().filter(|node| node.status.state != NodeState::Ready);
        unready.any(|node| !self.down_hosts.contains(view.host_name(node.host))) || outlook.has_any_work()
    }

    /// True if all watched services serve, and all users get answers.
    fn is_healthy(&self) -> bool {
        self.watched.keys().all(|service| self.is_up(*service))
            && self.users.iter().all(|(source, _)| self.is_answered(*source))
    }

    /// How long the present outages may take to end by themselves, although the cluster is idle.
    /// `times_to_return` keeps the time of each service, which takes a pass over all nodes and does not change meanwhile.
    fn patience(
        &self,
        expects_leader: bool,
        times_to_return: &mut SortedMap<ServiceId, SimDuration>,
    ) -> SimDuration {
        let lag = self.users.iter().map(|(_, users)| users.lag).max().unwrap_or_default();
        let mut patience = PATIENCE;
        if expects_leader && self.has_hit_hosts && self.awaits_gossip() {
            patience = LONG_PATIENCE;
        }
        for (service, store) in
            self.watched_services().filter(|(service, _)| self.is_down_but_wanted(service.id))
        {
            let time_to_return = || self.time_to_return(service, store, expects_leader);
            patience = patience.max(*times_to_return.entry(service.id).or_insert_with(time_to_return));
        }
        patience + lag
    }

    /// How long it may take until a new task of a service serves.
    fn time_to_return(&self, service: &Service, store: &Store, expects_leader: bool) -> SimDuration {
        let mut until_next_task =
            if expects_leader { sat_out(restart_delay(&service.spec)) } else { SimDuration::ZERO };
        if expects_leader && self.is_registry_down {
            until_next_task = until_next_task.max(self.time_to_find_image(service, store));
        }
        until_next_task + self.time_to_listen(service) + STABLE_PERIOD.times(2)
    }

    /// The time after which a wait ends even if the cluster is still busy.
    fn time_limit(&self) -> SimDuration {
        let mut longest_restart = SimDuration::ZERO;
        // Programs may have to wait for each other.
        let mut all_starts = SimDuration::ZERO;
        for (service, store) in self.watched_services() {
            let mut restart = sat_out(restart_delay(&service.spec)).times(2);
            if self.is_registry_down {
                restart = restart + self.time_to_find_image(service, store);
            }
            longest_restart = longest_restart.max(restart);
            all_starts = all_starts + self.time_to_listen(service);
        }
        TIME_LIMIT + longest_restart + all_starts.min(DELAY_MAX).times(2)
    }

    fn watched_services(&self) -> impl Iterator<Item = (&Service, &Store)> {
        let store = self.cluster.store();
        self.watched.keys().filter_map(move |id| Some((&**store?.service(*id)?, store?)))
    }

    /// True if some requests fail although all the services that they need are up.
    fn awaits_gossip(&self) -> bool {
        self.users.iter().any(|(source, users)| {
            users.services.iter().all(|service| self.is_up(*service)) && !self.is_answered(*source)
        })
    }

    /// True if a service is down, and the managers still want a task of it.
    fn is_down_but_wanted(&self, service: ServiceId) -> bool {
        !self.is_up(service)
            && self.cluster.objects().service(service).is_some_and(|entry| entry.counts.wanted > 0)
    }

    /// How long a new program of a service needs until it listens, including one pause between its attempts to reach others.
    fn time_to_listen(&self, service: &Service) -> SimDuration {
        let setup = self.cluster.simulation().view().setup();
        let image = &service.spec.task.container.image;
        let starts = setup.hosts.ids().map(|host| setup.images.profile(image, host).server.listens_after);
        let pauses = setup.extensions().needs_of(image).start.iter().filter_map(|need| need.retry_every);
        sat_out(starts.max().unwrap_or_default() + pauses.max().unwrap_or_default())
    }

    /// How long tasks that cannot pull their image may be rejected until one gets a node that has it, or the restart policy gives up.
    fn time_to_find_image(&self, service: &Service, store: &Store) -> SimDuration {
        let time_of = |attempts: u64| {
            let each = restart_delay(&service.spec).min(DELAY_MAX) + STABLE_PERIOD;
            each.times(attempts.min(DELAY_MAX.as_secs()) + 2).min(DELAY_MAX)
        };
        let limit = restart_policy(&service.spec.task).max_attempts;
        let until_given_up = if limit > 0 { time_of(limit) } else { SimDuration::ZERO };

        let view = self.cluster.simulation().view();
        let constraints = service.spec.task.constraints();
        let mut candidates = 0;
        let mut has_image = false;
        for node in store.nodes().filter(|node| constraint::node_matches(&constraints, node, view.seed())) {
            let is_cached = view.setup().images.profile(&service.spec.task.container.image, node.host).cached;
            has_image |= is_cached && !self.down_hosts.contains(view.host_name(node.host));
            candidates += 1;
        }
        if !has_image {
            return until_given_up;
        }
        // The scheduler avoids a node after several failures there.
        let failures = u64::from(MAX_FAILURES) * BAD_NODES_MAX.min(candidates) as u64;
        until_given_up.max(time_of(failures)).max(LONG_PATIENCE)
    }
}

/// A delay, or zero if it is too long to wait for.
fn sat_out(delay: SimDuration) -> SimDuration {
    if delay <= DELAY_MAX { delay } else { SimDuration::ZERO }
}
