//! When a trial is over: the one rule.
//!
//! A trial goes on while the cluster is busy: a leader has to be elected, a node has to come back, tasks start or stop, an update makes
//! progress, or a program is about to listen. Once it is calm, the trial ends as soon as all services have reached the goal and all
//! users get answers. Otherwise it is [patient](crate::patience) for as long as anything could still change that.
use reports::progress::{self, Unit};
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::Readiness;
use sim_core::model::{DataEvent, NodeRole, NodeState, Service, ServiceId, TrafficId};

use crate::activity::{Outlook, Work, is_updating, newest_task};
use crate::goal::{DELAY_MAX, Goal, STABLE_PERIOD, Unsettled};
use crate::patience::{BUSY_MAX, LONG_PATIENCE, PATIENCE};
use crate::progress::StallDetector;
use crate::trial::Trial;

/// The time in which all requests must have been answered before users count as served again.
pub const FINAL_WINDOW: SimDuration = secs(12);

/// When a cluster came to rest, to a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settled {
    /// Since when all services have been at the goal.
    pub reached: SimTime,
    /// Since when no task has started or stopped, and no program was about to listen.
    pub calm: SimTime,
}

/// What a wait remembers from one second to the next.
struct Wait {
    goal: Goal,
    /// Since when nothing has been under way.
    calm: Option<SimTime>,
    /// Since when all services have been at the goal.
    reached: Option<SimTime>,
    /// The last time at which a service came closer to the goal.
    last_progress: SimTime,
    /// The last time at which that happened, or the cluster was busy.
    last_activity: SimTime,
    stall_detector: StallDetector,
    /// How long after the last activity the wait gives up. It never shrinks, or it would end just when a service has come back.
    patience: SimDuration,
    /// The services whose own times count in that.
    awaited: SortedSet<ServiceId>,
    /// True from when requests have failed for lack of gossip until all are answered.
    awaits_gossip: bool,
    /// The work for each watched service, which holds until the cluster changes.
    work: Vec<Work>,
    /// The numbers of changes and of committed entries at which that was found.
    work_found_at: Option<(u64, u64)>,
}

/// Lets a new cluster run until its managers have done all they can. Whole seconds pass. A cluster that never comes to rest is
/// taken as it is after some minutes.
pub fn bring_up(cluster: &mut Cluster) {
    let newest = newest_task(cluster);
    let mut calm_seconds = 0;
    for _ in 0..BUSY_MAX.as_secs() {
        cluster.run_for(secs(1));
        let outlook = Outlook::new(cluster, newest);
        let mut services = cluster.store().into_iter().flat_map(Store::services);
        let is_calm = services.all(|service| outlook.work(service) == Work::None);
        calm_seconds = if is_calm { calm_seconds + 1 } else { 0 };
        if calm_seconds > STABLE_PERIOD.as_secs() {
            return;
        }
    }
}

impl Trial {
    /// Lets whole seconds pass until the watched services serve, or nothing more is going to change.
    ///
    /// # Errors
    /// As for [`Self::wait_for`].
    pub fn wait(&mut self) -> Result<Settled, Unsettled> {
        self.wait_for(Goal::SERVING)
    }

    /// Lets whole seconds pass until the cluster has settled at a goal, or nothing more is going to change.
    ///
    /// # Errors
    /// Unless the swarm has a leader then, the watched services are at the goal, and their users get answers.
    pub fn wait_for(&mut self, goal: Goal) -> Result<Settled, Unsettled> {
        let began = self.cluster.now();
        self.newest = newest_task(&self.cluster);
        self.expects_leader = self.keeps_quorum();
        let busy_time_max = self.busy_time_max(&goal);
        let mut wait = Wait {
            goal,
            calm: None,
            reached: None,
            last_progress: began,
            last_activity: began,
            stall_detector: StallDetector::default(),
            patience: SimDuration::ZERO,
            awaited: SortedSet::new(),
            awaits_gossip: false,
            work: Vec::new(),
            work_found_at: None,
        };
        let ending = loop {
            self.run_to_next_second();
            if let Some(ending) = self.sample(&mut wait) {
                break ending;
            }
            let now = self.cluster.now();
            let is_late = goal.deadline.is_some_and(|deadline| now.since(began) >= deadline + busy_time_max);
            if is_late || now.since(wait.last_progress) >= busy_time_max.max(wait.patience + secs(1)) {
                break Err(Unsettled::TimedOut);
            }
        };
        self.ending = Some(ending.map(drop));
        ending
    }

    /// Looks at the cluster once. Returns how the wait ends, if it ends now.
    fn sample(&self, wait: &mut Wait) -> Option<Result<Settled, Unsettled>> {
        let now = self.cluster.now();
        let outlook = Outlook::new(&self.cluster, self.newest).with_delays_up_to(wait.goal.delay_max);
        let mut is_busy = self.awaits_managers() || self.awaits_programs(&outlook);
        let mut has_update = false;
        let mut is_reached = match wait.goal.condition {
            Some(_) => self.cluster.store().is_some(),
            None => self.watched.values().all(|last_down| *last_down != Some(now)),
        };
        let mut unfinished = Vec::new();
        self.update_work(wait, &outlook);
        for ((service, store), &work) in self.watched_services().zip(&wait.work) {
            let is_at_goal = self.is_at_goal(service, &wait.goal);
            is_busy |= work == Work::Tasks;
            has_update |= work == Work::Update;
            is_reached &= is_at_goal;
            if work == Work::Update || !is_at_goal {
                unfinished.push((service, store));
            }
            let can_advance = is_updating(service) || wait.goal.condition.is_some() && !is_at_goal;
            if can_advance && wait.stall_detector.observe(service, store, &self.cluster) {
                wait.last_progress = now;
            }
        }

        progress::report(Unit::Services, || {
            ((wait.work.len() - unfinished.len()) as u64, wait.work.len() as u64)
        });
        wait.calm = (!is_busy && !has_update).then(|| wait.calm.unwrap_or(now));
        wait.reached = is_reached.then(|| wait.reached.unwrap_or(now));
        if is_busy || wait.last_progress == now {
            wait.last_activity = now;
            wait.patience = SimDuration::ZERO;
            wait.awaited = SortedSet::new();
            wait.awaits_gossip = false;
        }
        if let (Some(calm), Some(reached)) = (wait.calm, wait.reached)
            && self.expects_leader
            && self.are_all_answered()
        {
            let is_stable =
                now.since(calm) >= STABLE_PERIOD && now.since(reached) >= STABLE_PERIOD + wait.goal.watch;
            return is_stable.then_some(Ok(Settled { reached, calm }));
        }
        if wait.last_activity == now {
            return None;
        }
        self.extend_patience(wait, &unfinished);
        let patience = if wait.awaits_gossip { LONG_PATIENCE + self.lag() } else { SimDuration::ZERO };
        (now.since(wait.last_activity) >= wait.patience.max(patience)).then_some(Err(Unsettled::Stalled))
    }

    /// Finds out what the managers have to do for each watched service, unless nothing has changed since the last sample.
    fn update_work(&self, wait: &mut Wait, outlook: &Outlook<'_>) {
        let simulation = self.cluster.simulation();
        let state = Some((simulation.change_count(), simulation.committed_entries()));
        if wait.work_found_at != state || wait.work.len() != self.watched_services().count() {
            let work = |(service, _)| if self.expects_leader { outlook.work(service) } else { Work::None };
            wait.work = self.watched_services().map(work).collect();
            wait.work_found_at = state;
        }
    }

    /// Gives a wait the time that the `unfinished` services and the users may still need, although the cluster is not busy.
    fn extend_patience(&self, wait: &mut Wait, unfinished: &[(&Service, &Store)]) {
        wait.awaits_gossip = match wait.awaits_gossip {
            true => !self.are_all_answered(),
            false => self.expects_leader && self.has_hit_hosts && self.awaits_gossip(),
        };
        // A service that is stuck must not cut short the watch on another one that ends later.
        let mut patience = PATIENCE.max(STABLE_PERIOD + wait.goal.watch);
        for (service, store) in unfinished {
            // The time of a service takes a pass over all nodes, and does not change meanwhile.
            if wait.awaited.insert(service.id) {
                patience = patience.max(self.patience_for(service, store, &wait.goal));
                patience = patience.max(self.time_to_fail_dependents());
            }
        }
        wait.patience = wait.patience.max(patience + self.lag());
    }

    /// The longest time that any users take to notice a change.
    fn lag(&self) -> SimDuration {
        self.users.iter().map(|(_, users)| users.lag).max().unwrap_or_default()
    }

    fn are_all_answered(&self) -> bool {
        self.users.iter().all(|(source, _)| self.is_answered(*source))
    }

    fn is_at_goal(&self, service: &Service, goal: &Goal) -> bool {
        match goal.condition {
            Some(condition) => condition(service, &self.cluster),
            None => self.watched[&service.id] != Some(self.cluster.now()),
        }
    }

    /// Runs to the next whole second of the trial, and looks at the services.
    pub fn run_to_next_second(&mut self) {
        let now = self.cluster.now();
        let next = self.start() + secs(now.since(self.start()).as_secs() + 1);
        self.cluster.run_for(next.since(now));
        let serving = self.cluster.readiness().filter(|(_, readiness)| *readiness == Readiness::Serving);
        let mut serving: Vec<ServiceId> = serving.map(|(service, _)| service).collect();
        serving.sort_unstable();
        for (service, last_down) in &mut self.watched {
            if serving.binary_search(service).is_err() {
                *last_down = Some(next);
            }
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
        let is_changing = ending == Unsettled::TimedOut && outlook.work(service) != Work::None;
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

    /// True if a leader has to be elected or to step down, or a node has to come back.
    fn awaits_managers(&self) -> bool {
        let has_leader = self.cluster.leader().is_some();
        let Some(store) = self.cluster.store().filter(|_| has_leader && self.expects_leader) else {
            return has_leader != self.expects_leader;
        };
        let view = self.cluster.simulation().view();
        let mut unready = store.nodes().filter(|node| node.status.state != NodeState::Ready);
        unready.any(|node| !self.down_hosts.contains(view.host_name(node.host)))
    }

    /// True if a program of a watched service is about to listen, or any program is going to exit because its predecessor has
    /// removed its lock file.
    fn awaits_programs(&self, outlook: &Outlook<'_>) -> bool {
        let is_awaited = |(service, time)| time <= DELAY_MAX && self.watched.contains_key(&service);
        if outlook.starting_programs().any(is_awaited) {
            return true;
        }
        let setup = self.cluster.simulation().view().setup();
        let notes = self.cluster.volumes().notes().iter().rev();
        let recent = notes.take_while(|note| self.cluster.now().since(note.time) <= DELAY_MAX);
        recent.filter(|note| note.fact.event == DataEvent::LockFileLost).any(|note| {
            let task = self.cluster.store().and_then(|store| store.task(note.fact.task));
            let data = task.and_then(|task| setup.data_of(&task.spec.container.image));
            let exit = data.and_then(|data| data.after_overlap);
            exit.is_some_and(|exit| self.cluster.now() <= note.time + exit.after + STABLE_PERIOD)
        })
    }

    /// The watched services that the managers have.
    pub(crate) fn watched_services(&self) -> impl Iterator<Item = (&Service, &Store)> {
        let store = self.cluster.store();
        self.watched.keys().filter_map(move |id| Some((&**store?.service(*id)?, store?)))
    }

    /// True if some requests fail although all the services that they need are up.
    fn awaits_gossip(&self) -> bool {
        self.users.iter().any(|(source, users)| {
            users.services.iter().all(|service| self.is_up(*service)) && !self.is_answered(*source)
        })
    }
}
