//! One event on a fork of the cluster, with users, until the cluster has settled.
use std::ops::Range;

use from_stack::specs::has_effective_check;
use from_stack::trial::{Cause, FailureBatch, causes_by_frequency, failures};
use scenarios::Cluster;
use scenarios::budget::work;
use scenarios::cluster::{millis, secs};
use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::impact::user_outages;
use sim_core::metrics::obstacles::{Obstacles, UpdateOutcome, UpdateRecord};
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::setup::{EntryCheck, Origin};
use sim_core::model::{Availability, ServiceId, TaskState, TrafficId};
use sim_core::traffic::Counts;
use trials::{Action, Base, FINAL_WINDOW, Impact, LONG_PATIENCE, PATIENCE, Trial, Users, through_nodes};

use super::events::{Event, Kind};
use super::model::Model;

/// Requests per second to each site.
pub(super) const RATE: u64 = 2;
/// How long users wait for an answer.
pub(super) const REQUEST_TIMEOUT: SimDuration = secs(3);
/// How long all hosts are off in a cold start.
pub(super) const POWER_OFF_TIME: SimDuration = secs(10);
/// The time from the stop of an engine to its start, unless its shutdown takes longer. No node is marked as down that soon.
const ENGINE_PAUSE: SimDuration = secs(3);
/// How a stated load balancer checks the nodes: the defaults of `check` in a scenario.
const ENTRY_CHECK: EntryCheck = EntryCheck { every: secs(2), falls: 3, rises: 2 };
/// The time in which that load balancer finds out which nodes have a port.
const CHECK_TIME: SimDuration = secs(8);

/// How many of the requests that were sent in one second failed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SecondCounts {
    pub(super) tried: u64,
    pub(super) failed: u64,
}

/// The requests to a site.
#[derive(Clone)]
pub(super) struct SiteTraffic {
    /// The index of the site in the model.
    pub(super) site: usize,
    source: TrafficId,
    /// The hosts that got the requests.
    pub(super) through: Vec<String>,
    /// For a port in host mode, the seconds until each host has got a request. Zero for the routing mesh.
    pub(super) round: usize,
    pub(super) seconds: Vec<SecondCounts>,
    /// The periods in which the site was down for its users.
    pub(super) outages: Vec<Range<SimTime>>,
    pub(super) failures: Vec<FailureBatch>,
}

/// What an event has done. Seconds count from its start.
#[derive(Clone, Default)]
pub(super) struct Outcome {
    /// The second of the run in which it began.
    pub(super) start: u64,
    /// The seconds before its start in which requests were sent, and do not count.
    pub(super) lead: u64,
    /// The seconds until the end of the run.
    pub(super) length: usize,
    /// The second in which it was repaired, if anything was down until then.
    pub(super) repaired_at: Option<usize>,
    /// True if all services and sites were up in the end.
    pub(super) is_healthy: bool,
    pub(super) timeline: Vec<(SimTime, Action)>,
    /// The downtime of each service, and what happened to its data.
    pub(super) impacts: SortedMap<String, Impact>,
    /// The impacts until the event was repaired. Empty if it was not.
    pub(super) at_repair: SortedMap<String, Impact>,
    /// What each replica and each update has waited for.
    pub(super) obstacles: Obstacles,
    pub(super) visits: Vec<SiteTraffic>,
    /// False if there was no leader when the cluster had settled.
    pub(super) has_quorum: bool,
    /// The services that recover once the lost hosts are back too, if the end of a registry's outage was not enough.
    pub(super) recovered_with_hosts: SortedSet<String>,
    /// The services that still want a task of a broken image.
    pub(super) broken: SortedSet<String>,
    /// The services that want a task of a broken image, and have no health check to keep requests from it.
    pub(super) looping: SortedSet<String>,
    /// True if docker has refused a command.
    pub(super) is_refused: bool,
    /// The number of events and requests that were simulated for it.
    pub(super) work: u64,
}

impl Outcome {
    /// The whole seconds from its start to a time of the run.
    pub(super) fn second_of(&self, time: SimTime) -> usize {
        time.since(SimTime::from_secs(self.start)).as_secs() as usize
    }

    /// The time of the run at which one of its seconds begins.
    pub(super) fn time_of(&self, second: usize) -> SimTime {
        SimTime::from_secs(self.start + second as u64)
    }

    /// The impact on a service until the cluster had settled, before any repair.
    pub(super) fn before_repair(&self, name: &str) -> Option<&Impact> {
        self.at_repair.get(name).or(self.impacts.get(name))
    }

    /// The update of a service that the event has begun.
    pub(super) fn update(&self, service: ServiceId) -> Option<&UpdateRecord> {
        self.obstacles.updates(service).last().filter(|update| update.period.start >= self.time_of(0))
    }

    /// True if the update of a service has not ended, and waits for a task that finds no node.
    pub(super) fn hangs(&self, model: &Model, name: &String) -> bool {
        let update =
            self.update(model.services[name].id).filter(|update| update.outcome == UpdateOutcome::InProgress);
        let last = update.and_then(|update| update.intervals.last());
        last.is_some_and(|last| last.obstacle.kind() == ObstacleKind::NoSuitableNode)
    }
}

/// A trial, and what the audit has noted about it so far.
struct Run<'a> {
    model: &'a Model,
    base: &'a Base,
    trial: Trial,
    outcome: Outcome,
}

/// Lets an event happen on a fork of a cluster that has settled. Users send requests if that cluster expects traffic.
pub(super) fn run(model: &Model, base: &Base, event: &Event) -> Outcome {
    let mut run = Run::new(model, base);
    let work_before = work(run.trial.cluster().simulation());
    if event.has_users() && run.trial.cluster().simulation().view().setup().expects_traffic {
        run.start_users(event);
    } else {
        run.trial.omit_routing();
    }
    for round in 0..event.failures.max(1) {
        if round > 0 {
            // A service that does not come back shows that in the end.
            _ = run.trial.wait();
        }
        run.apply(event.actions(model));
        if event.are_drained {
            run.trial.run_for(ENGINE_PAUSE);
            run.apply(event.set_eligible_nodes(model, Availability::Active));
        }
    }
    if event.kind.is_restart() {
        run.trial.run_for(if event.kind == Kind::ColdStart { POWER_OFF_TIME } else { ENGINE_PAUSE });
        run.apply(vec![event.restart()]);
    }
    run.outcome.is_healthy = run.trial.wait().is_ok();
    run.outcome.has_quorum = run.trial.cluster().leader().is_some();
    if event.kind == Kind::BrokenImage {
        run.watch_loops(event);
    }
    let repairs = event.repairs(model);
    if !run.outcome.is_healthy && !repairs.is_empty() {
        run.repair(&repairs);
    }
    if event.lacks_registry && event.kind == Kind::Loss && !run.outcome.is_healthy {
        run.outcome.recovered_with_hosts = run.recovered_with_hosts(event);
    }
    run.outcome.work = work(run.trial.cluster().simulation()) - work_before;
    run.finish()
}

/// Runs docker commands on a fork, and lets it settle after each stage. Returns the fork, and what the commands have done.
pub(super) fn prepare(model: &Model, base: &Base, stages: Vec<Vec<Action>>) -> (Base, Outcome) {
    let mut run = Run::new(model, base);
    for actions in stages {
        run.apply(actions);
        run.outcome.is_healthy = run.trial.wait().is_ok();
    }
    run.trial.run_for(model.warm_up);
    (Base::new(run.trial.cluster().fork()), run.finish())
}

/// The indices of the sites that fail although nothing happens. Each has its causes.
pub(super) fn broken_sites(model: &Model) -> SortedMap<usize, Vec<Cause>> {
    let mut run = Run::new(model, &model.base);
    run.start_users(&Event::of(Kind::Nothing));
    run.trial.run_for(probe_time(model));
    let mut broken = SortedMap::new();
    for visits in run.finish().visits {
        if visits.seconds.iter().any(|second| second.failed > 0) {
            broken.insert(visits.site, causes_by_frequency(visits.failures.iter()));
        }
    }
    broken
}

/// How long sites are probed. A proxy that draws the network of a task at each poll may answer for a while.
pub(super) fn probe_time(model: &Model) -> SimDuration {
    PATIENCE + model.warm_up.times(8)
}

impl<'a> Run<'a> {
    fn new(model: &'a Model, base: &'a Base) -> Self {
        let judged = model.services.values().filter(|service| service.is_judged);
        let trial = Trial::new(base.fork()).watching(judged.map(|service| service.id));
        let outcome = Outcome { start: trial.start().since(SimTime::ZERO).as_secs(), ..Outcome::default() };
        Run { model, base, trial, outcome }
    }

    /// Users avoid the hosts that are hit as long as another one has the port, as a load balancer would.
    fn start_users(&mut self, event: &Event) {
        let model = self.model;
        for (index, site) in model.sites.iter().enumerate() {
            let task_hosts =
                if site.is_host_port { hosts_of(self.trial.cluster(), &site.entry) } else { Vec::new() };
            let hosts = model.hosts.iter().map(|host| host.name.clone());
            let mut through =
                model.site_model.entry_nodes(site.mode(), hosts, |host| task_hosts.contains(host));
            let with_port = if site.is_host_port { &task_hosts } else { &through };
            if with_port.iter().any(|host| !event.hosts.contains(host)) {
                through.retain(|host| !event.hosts.contains(host));
            }
            let Some(requests) = through_nodes(&site.entry, site.port, &through, site.source.clone()) else {
                continue;
            };
            let requests = requests.every(millis(1_000 / RATE)).with(|traffic| {
                traffic.client.timeout = REQUEST_TIMEOUT;
                traffic.client.connect_timeout = REQUEST_TIMEOUT;
                if let Origin::Outside { check, .. } = &mut traffic.origin {
                    *check = site.follows_tasks.then_some(ENTRY_CHECK);
                }
            });
            let round =
                through.iter().filter(|host| task_hosts.contains(host)).count().div_ceil(RATE as usize);
            // A failure of one host with a port in host mode only counts as lasting after two rounds of requests.
            let lag = model.poll.unwrap_or_default() + secs(2 * round as u64).saturating_sub(FINAL_WINDOW);
            let lag = if site.follows_tasks { lag + CHECK_TIME } else { lag };
            let services = [&site.entry, &site.service].map(|name| model.services[name].id).to_vec();
            let source = self.trial.send(requests, Users { services, lag });
            self.outcome.visits.push(SiteTraffic {
                site: index,
                source,
                through,
                round,
                seconds: Vec::new(),
                outages: Vec::new(),
                failures: Vec::new(),
            });
        }
        if model.sites.iter().any(|site| site.follows_tasks) {
            self.trial.run_for(CHECK_TIME);
            self.outcome.lead = CHECK_TIME.as_secs();
            self.outcome.start += self.outcome.lead;
        }
    }

    fn apply(&mut self, actions: Vec<Action>) {
        for action in actions {
            self.outcome.is_refused |= self.trial.apply(action).is_err();
        }
    }

    /// Notes what is down, ends the event, and waits again.
    fn repair(&mut self, repairs: &[Action]) {
        self.outcome.repaired_at = Some(self.elapsed_seconds());
        self.outcome.at_repair = self.trial.impacts(self.base);
        for repair in repairs {
            self.outcome.is_refused |= self.trial.repair(repair).is_err();
        }
        self.outcome.is_healthy = self.trial.wait().is_ok();
    }

    fn elapsed_seconds(&self) -> usize {
        (self.trial.cluster().now().since(self.trial.start()).as_secs() - self.outcome.lead) as usize
    }

    /// The services that are up and answer on a fork in which the hosts of an event come back.
    fn recovered_with_hosts(&self, event: &Event) -> SortedSet<String> {
        let mut later = self.trial.clone();
        let is_healthy = later.apply(event.restart()).is_ok() && later.wait().is_ok();
        let has_recovered = |name: &&String| {
            let mut of_service =
                self.outcome.visits.iter().filter(|visits| self.model.sites[visits.site].service == **name);
            is_healthy
                || later.is_up(self.model.services[*name].id)
                    && of_service.all(|visits| later.is_answered(visits.source))
        };
        self.model.services.keys().filter(has_recovered).cloned().collect()
    }

    /// Finds the crash loops that a broken image leaves. They may fail only one request in a hundred, so that is waited for.
    fn watch_loops(&mut self, event: &Event) {
        let model = self.model;
        let tag = format!(":{}", event.kind.bad_tag().unwrap_or_default());
        let wants_broken_task = |name: &&String| {
            let store = self.trial.cluster().store();
            let mut tasks =
                store.into_iter().flat_map(|store| store.tasks_of_service(model.services[*name].id));
            tasks.any(|task| {
                let is_broken = task.spec.container.image.split('@').any(|name| name.ends_with(&tag));
                let has_no_node = task.status.state == TaskState::Pending && !task.status.err.is_empty();
                is_broken && task.desired_state <= TaskState::Running && !has_no_node
            })
        };
        self.outcome.broken = event.services.iter().filter(wants_broken_task).cloned().collect();
        self.outcome.looping = self.outcome.broken.clone();
        self.outcome.looping.retain(|name| !has_effective_check(&model.setup, &model.services[name].spec));
        for _ in 0..LONG_PATIENCE.as_secs() {
            if !self.outcome.looping.iter().any(|name| self.has_no_failed_request(name)) {
                break;
            }
            self.trial.run_to_next_second();
        }
    }

    /// True if requests go to a service or through it, and none has failed so far.
    fn has_no_failed_request(&self, name: &String) -> bool {
        let reaches_service = |visits: &&SiteTraffic| {
            let site = &self.model.sites[visits.site];
            [&site.service, &site.entry].contains(&name)
        };
        let cluster = self.trial.cluster();
        let failed = |visits: &SiteTraffic| {
            cluster.requests(visits.source).between(self.outcome.time_of(0), cluster.now()).failed()
        };
        self.outcome.visits.iter().filter(reaches_service).map(failed).max() == Some(0)
    }

    /// Completes the outcome with the impacts, the requests of each second, and the record of obstacles.
    fn finish(self) -> Outcome {
        let length = self.elapsed_seconds();
        let Run { base, trial, mut outcome, .. } = self;
        outcome.length = length;
        let recording = trial.cluster().recording();
        outcome.impacts = trial.impacts_in(&recording, base);
        outcome.timeline = trial.timeline().to_vec();
        outcome.obstacles = recording.obstacles().clone();
        let mut failures = failures(&recording);
        let second = |(_, counts): (_, &Counts)| SecondCounts {
            tried: counts.answered + counts.failed(),
            failed: counts.failed(),
        };
        for visits in &mut outcome.visits {
            let tally = trial.cluster().requests(visits.source);
            visits.seconds = tally.seconds().skip(outcome.lead as usize).map(second).collect();
            visits.outages = user_outages(&[tally], recording.ended);
            visits.failures = failures.remove(&visits.source).unwrap_or_default();
            visits.outages.retain(|outage| outage.end > SimTime::from_secs(outcome.start));
            visits.failures.retain(|batch| batch.second >= outcome.start);
        }
        outcome
    }
}

/// The host of each running task of a service, in the order of their names.
pub(super) fn hosts_of(cluster: &Cluster, service: &str) -> Vec<String> {
    let tasks = cluster.tasks(service).into_iter();
    let running = tasks.filter(|task| task.state == TaskState::Running && task.desired == TaskState::Running);
    let mut hosts: Vec<String> = running.filter_map(|task| task.host).collect();
    hosts.sort_indirect();
    hosts
}

/// The services with a task that finds no node.
pub(super) fn pending(cluster: &Cluster) -> SortedSet<String> {
    let tasks = cluster.store().into_iter().flat_map(Store::tasks);
    let waiting = tasks
        .filter(|task| task.status.state == TaskState::Pending && task.desired_state <= TaskState::Running);
    waiting.map(|task| task.service_annotations.name.clone()).collect()
}
