//! One event on a fork of the cluster, with users, until the cluster has settled.
use std::sync::Arc;

use scenarios::Cluster;
use scenarios::advice::internal::data_notes;
use scenarios::cluster::{millis, secs};
use scenarios::edit::yaml::inline;
use sim_core::internal::{MAX_FAILURES, SortIndirect};
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::{NodeRole, NodeState, ServiceId, TaskId, TaskState, TrafficId, UpdateState};
use sim_core::record::Keep;
use sim_core::traffic::Counts;
use sim_core::{DataNote, Store};

use super::events::{Event, Kind, TimelineEntry};
use super::model::{Model, Service};
use crate::specs::{has_check, restart_delay, restart_policy};
use crate::trial::exits::{BAD_NODES_MAX, DELAY_MAX};
use crate::trial::settle::{STABLE_PERIOD, Sample, has_work, settle};
use crate::trial::{Base, Cause, failure_causes, start_cluster, through_nodes};

/// Requests per second to each site.
pub(super) const RATE: u64 = 2;
/// How long users wait for an answer.
pub(super) const REQUEST_TIMEOUT: SimDuration = secs(3);
/// How long all hosts are off in a cold start.
pub(super) const POWER_OFF_TIME: SimDuration = secs(10);
/// The time before a repair, or before the end, in which failed requests count as lasting.
pub(super) const FINAL_WINDOW: SimDuration = secs(12);
/// How long an outage is observed after the managers have done all they can, besides the time that programs and proxies need.
const OBSERVATION_TIME: SimDuration = secs(20);
/// How long an outage is observed if it may still end by itself. Nodes can take minutes to find each other again by
/// gossip, and so can the scheduler to try a node that has the image.
const LONG_OBSERVATION_TIME: SimDuration = secs(240);
/// The most seconds that a cluster gets to settle.
const SETTLE_SECONDS_MAX: usize = 600;

/// How many of the attempts in one second failed. An attempt is a request, or one sample of the running tasks.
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
}

/// What an event has done. Seconds count from its start.
#[derive(Default)]
pub(super) struct Outcome {
    /// The second of the run in which it began.
    pub(super) start: u64,
    /// The seconds until the end of the run.
    pub(super) length: usize,
    /// The second in which it was repaired, if anything was down until then.
    pub(super) repaired_at: Option<usize>,
    /// True if all services and sites were up in the end.
    pub(super) is_healthy: bool,
    pub(super) timeline: Vec<(SimTime, TimelineEntry)>,
    /// The number of tasks of each service that ran, in each second.
    pub(super) running: SortedMap<String, Vec<u64>>,
    /// The seconds in which a service had no container at all, not even one that is starting.
    pub(super) without_containers: SortedSet<(ServiceId, usize)>,
    pub(super) visits: Vec<SiteTraffic>,
    /// What tasks have found in their volumes, each with its service.
    pub(super) data: Vec<(String, DataNote)>,
    /// False if there was no leader when the cluster had settled.
    pub(super) has_quorum: bool,
    /// The seconds without a leader.
    pub(super) leaderless: u64,
    /// The services with a pending task when the cluster had settled. After an outage of the registry: when it had
    /// ended.
    pub(super) pending: SortedSet<String>,
    /// The services that recover once the lost hosts are back too, if the end of a registry's outage was not enough.
    pub(super) recovered_with_hosts: SortedSet<String>,
    /// The services whose update is paused in the end.
    pub(super) paused: SortedSet<ServiceId>,
    /// The services whose update has not ended.
    pub(super) updating: SortedSet<ServiceId>,
    /// The services that still want a task of a broken image, and have no health check to keep requests from it.
    pub(super) looping: SortedSet<String>,
    /// The services with a task that was rejected meanwhile.
    pub(super) rejected: SortedSet<ServiceId>,
    /// True if docker has refused a command.
    pub(super) is_refused: bool,
}

impl Outcome {
    /// True if the update of a service has not ended, and one of its tasks finds no node.
    pub(super) fn hangs(&self, model: &Model, name: &String) -> bool {
        self.pending.contains(name) && self.updating.contains(&model.services[name].id)
    }
}

/// A fork of the cluster, and what has been observed on it so far.
struct Trial<'a> {
    model: &'a Model,
    cluster: Cluster,
    /// The newest task before the trial.
    newest: Option<TaskId>,
    /// The number of notes about data that are older than the trial.
    first_note: usize,
    outcome: Outcome,
}

/// Lets an event happen on a fork of a cluster that has settled.
pub(super) fn run(model: &Model, base: &Base, event: &Event) -> Outcome {
    let mut trial = Trial::new(model, base);
    trial.start_users(event);
    let lost = if event.kind == Kind::Loss { event.hosts.as_slice() } else { &[] };
    trial.apply(event.steps(model));
    if event.kind == Kind::ColdStart {
        trial.watch(POWER_OFF_TIME);
        trial.apply(vec![event.restart()]);
    }
    trial.outcome.is_healthy = trial.settle(event, lost);
    trial.outcome.has_quorum = trial.cluster.leader().is_some();
    trial.outcome.pending = pending(&trial.cluster);
    if event.kind == Kind::BrokenImage {
        trial.watch_loops(event);
    }
    let repairs = event.repairs(model);
    if !trial.outcome.is_healthy && !repairs.is_empty() {
        trial.outcome.repaired_at = Some(trial.outcome.length);
        trial.apply(repairs);
        trial.outcome.is_healthy = trial.settle(event, if event.lacks_registry { lost } else { &[] });
    }
    if event.lacks_registry {
        trial.outcome.pending = pending(&trial.cluster);
        if !lost.is_empty() && !trial.outcome.is_healthy {
            trial.outcome.recovered_with_hosts = trial.recovered_with_hosts(event);
        }
    }
    trial.finish()
}

/// Runs docker commands on a fork, and lets it settle. Returns the fork, and what the commands have done.
pub(super) fn prepare(model: &Model, base: &Base, commands: &[String]) -> (Base, Outcome) {
    let mut trial = Trial::new(model, base);
    trial.apply(commands.iter().cloned().map(TimelineEntry::Docker).collect());
    trial.settle(&Event::of(Kind::Nothing), &[]);
    trial.watch(model.warm_up);
    (Base::new(trial.cluster.fork()), trial.finish())
}

/// The indices of the sites that fail although nothing happens. Each has its causes, if there are findings to compare them with.
pub(super) fn broken_sites(model: &Model) -> SortedMap<usize, Vec<Cause>> {
    // Only facts have the causes, and the base keeps none.
    let with_facts = (!model.unreachable.is_empty()).then(|| {
        let mut cluster = start_cluster(Arc::clone(&model.setup), 0, Keep::Facts);
        cluster.run_for(SimTime::from_secs(model.settled_at).since(cluster.now()));
        Base::new(cluster)
    });
    let mut trial = Trial::new(model, with_facts.as_ref().unwrap_or(&model.base));
    trial.start_users(&Event::of(Kind::Nothing));
    trial.watch(probe_time(model));
    let mut causes = with_facts.map(|_| failure_causes(&trial.cluster.recording())).unwrap_or_default();
    let fails = |visits: &SiteTraffic| visits.seconds.iter().any(|second| second.failed > 0);
    let failing = trial.finish().visits.into_iter().filter(fails);
    failing.map(|visits| (visits.site, causes.remove(&visits.source).unwrap_or_default())).collect()
}

/// How long sites are probed. A proxy that draws the network of a task at each poll may answer for a while.
pub(super) fn probe_time(model: &Model) -> SimDuration {
    OBSERVATION_TIME + model.warm_up.times(8)
}

/// Lets a new cluster run until its managers have done all they can, to a whole second.
pub(super) fn bring_up(cluster: &mut Cluster) {
    let newest = newest_task(cluster);
    let sample = || {
        cluster.run_for(secs(1));
        let is_busy = cluster.store().is_some_and(|store| has_work(store, cluster, newest));
        Sample { is_idle: !is_busy, is_healthy: !is_busy, has_progress: is_busy, ..Sample::default() }
    };
    settle(STABLE_PERIOD, std::iter::repeat_with(sample).take(SETTLE_SECONDS_MAX));
}

/// How long tasks that cannot pull their image may be rejected until one gets a node that has it, or the restart policy gives up.
fn time_without_image(service: &Service, lost: &[String]) -> SimDuration {
    let time_of = |attempts: u64| {
        let each = restart_delay(&service.spec).min(DELAY_MAX) + STABLE_PERIOD;
        each.times(attempts.min(DELAY_MAX.as_secs()) + 2).min(DELAY_MAX)
    };
    let limit = restart_policy(&service.spec.task).max_attempts;
    let until_given_up = if limit > 0 { time_of(limit) } else { SimDuration::ZERO };
    if service.hosts_with_image.iter().all(|host| lost.contains(host)) {
        return until_given_up;
    }
    // The scheduler avoids a node after several failures there.
    let failures = u64::from(MAX_FAILURES) * service.eligible.len().min(BAD_NODES_MAX) as u64;
    until_given_up.max(time_of(failures)).max(LONG_OBSERVATION_TIME)
}

fn newest_task(cluster: &Cluster) -> Option<TaskId> {
    cluster.objects().tasks().map(|(id, _)| id).max()
}

impl<'a> Trial<'a> {
    fn new(model: &'a Model, base: &Base) -> Self {
        let cluster = base.fork();
        let running = model.services.keys().map(|name| (name.clone(), Vec::new())).collect();
        let outcome =
            Outcome { start: cluster.now().since(SimTime::ZERO).as_secs(), running, ..Outcome::default() };
        let first_note = cluster.volumes().notes().len();
        let newest = newest_task(&cluster);
        Trial { model, cluster, first_note, newest, outcome }
    }

    /// Users avoid the hosts that are hit as long as another one has the port, as a load balancer would.
    fn start_users(&mut self, event: &Event) {
        let sites = self.model.sites.iter().enumerate().filter(|_| event.kind != Kind::Update);
        for (index, site) in sites {
            let mut through: Vec<String> = match site.is_host_port {
                true => hosts_of(&self.cluster, &site.entry),
                false => self.model.hosts.iter().map(|host| host.name.clone()).collect(),
            };
            through.dedup();
            if through.iter().any(|host| !event.hosts.contains(host)) {
                through.retain(|host| !event.hosts.contains(host));
            }
            let Some(requests) = through_nodes(&site.entry, site.port, &through, site.source.clone()) else {
                continue;
            };
            let source = self.cluster.send(requests.every(millis(1_000 / RATE)).with(|traffic| {
                traffic.client.timeout = REQUEST_TIMEOUT;
                traffic.client.connect_timeout = REQUEST_TIMEOUT;
            }));
            let round = if site.is_host_port { through.len().div_ceil(RATE as usize) } else { 0 };
            self.outcome.visits.push(SiteTraffic {
                site: index,
                source,
                through,
                round,
                seconds: Vec::new(),
            });
        }
    }

    /// Causes faults and runs docker commands, and adds them to the timeline.
    fn apply(&mut self, steps: Vec<TimelineEntry>) {
        for step in steps {
            let now = self.cluster.now();
            match &step {
                TimelineEntry::Fault(fault) => {
                    let keys = fault.as_object().into_iter().flatten();
                    let keys: Vec<String> =
                        keys.map(|(key, value)| format!("{key}: {}", inline(value))).collect();
                    self.cluster.fault(&keys.join(", ")).expect("its hosts and registries exist");
                }
                TimelineEntry::Docker(line) => self.outcome.is_refused |= self.cluster.docker(line).is_err(),
            }
            self.outcome.timeline.push((now, step));
        }
    }

    fn watch(&mut self, time: SimDuration) {
        (0..time.as_secs()).for_each(|_| self.watch_second());
    }

    /// Runs to the end of the next second, unless a command has already taken longer, and records the tasks and the
    /// leader.
    fn watch_second(&mut self) {
        self.outcome.length += 1;
        let end = SimTime::from_secs(self.outcome.start + self.outcome.length as u64);
        if end > self.cluster.now() {
            self.cluster.run_for(end.since(self.cluster.now()));
        }
        for (service, counts) in self.model.services.values().zip(self.outcome.running.values_mut()) {
            if self.cluster.objects().alive_of_service(service.id) == 0 {
                self.outcome.without_containers.insert((service.id, counts.len()));
            }
            counts.push(running(&self.cluster, service.id));
        }
        self.outcome.leaderless += u64::from(self.cluster.leader().is_none());
    }

    /// Lets time pass until nothing more is going to change. Returns true if all services and sites are up then.
    /// `lost` are the hosts that are off meanwhile.
    fn settle(&mut self, event: &Event, lost: &[String]) -> bool {
        let newest = newest_task(&self.cluster);
        let expects_leader = self.keeps_quorum(lost);
        let usual_time = self.usual_observation_time(event);
        let seconds_max = self.settle_seconds_max(event, lost);

        let mut observation_time = usual_time;
        let sample = || {
            self.watch_second();
            let is_idle = !self.is_busy(lost, expects_leader, newest);
            if !is_idle {
                observation_time = usual_time;
            } else if expects_leader && !event.hosts.is_empty() {
                // It never shrinks during a wait, or the trial would end just when a service has come back.
                observation_time = observation_time.max(self.time_for_late_recovery(event, lost));
            }
            let is_healthy = is_idle && expects_leader && self.is_healthy();
            // The first sample comes after a second.
            Sample {
                is_idle,
                is_healthy,
                has_progress: !is_idle,
                timeout: observation_time.saturating_sub(secs(1)),
            }
        };
        settle(STABLE_PERIOD, std::iter::repeat_with(sample).take(seconds_max)).is_some()
    }

    /// True if a majority of the managers still runs without the `lost` hosts.
    fn keeps_quorum(&self, lost: &[String]) -> bool {
        let mut managers = self.cluster.nodes();
        managers.retain(|node| node.role == NodeRole::Manager);
        let survivors =
            managers.iter().filter(|node| !lost.contains(&node.host) && self.model.is_up(&node.host)).count();
        survivors > managers.len() / 2
    }

    /// How long an outage is observed once the managers are idle, if nothing suggests a late recovery.
    fn usual_observation_time(&self, event: &Event) -> SimDuration {
        // A failure of one host with a port in host mode only counts as lasting after two rounds of requests.
        let longest_round = self.outcome.visits.iter().map(|visits| visits.round as u64).max().unwrap_or(0);
        let time =
            OBSERVATION_TIME + self.model.warm_up + secs(2 * longest_round).saturating_sub(FINAL_WINDOW);
        // A task that is rejected during its delay is replaced only after it, and its successor waits again.
        if event.lacks_registry { time.max(self.longest_restart_delay(event) + STABLE_PERIOD) } else { time }
    }

    /// How long the current outages may still take to end by themselves: through gossip, or when a task gets a node that
    /// has its image. Zero if neither is awaited.
    fn time_for_late_recovery(&self, event: &Event, lost: &[String]) -> SimDuration {
        let mut time = if self.fails_with_tasks() { LONG_OBSERVATION_TIME } else { SimDuration::ZERO };
        let is_registry_down = event.lacks_registry && self.outcome.repaired_at.is_none();
        if is_registry_down {
            for (name, service) in &self.model.services {
                if self.is_down_but_wanted(name, service) {
                    time = time.max(time_without_image(service, lost));
                }
            }
        }
        time
    }

    /// The seconds after which a trial ends even if the managers are still busy.
    fn settle_seconds_max(&self, event: &Event, lost: &[String]) -> usize {
        let mut extra_time = self.longest_restart_delay(event).times(2);
        if event.lacks_registry {
            let searches = self.model.services.values().map(|service| time_without_image(service, lost));
            extra_time = extra_time + searches.max().unwrap_or_default();
        }
        SETTLE_SECONDS_MAX + extra_time.as_secs() as usize
    }

    /// The longest restart delay of a judged service, leaving out delays above [`DELAY_MAX`]. Zero for a bad release.
    fn longest_restart_delay(&self, event: &Event) -> SimDuration {
        if event.kind.bad_tag().is_some() {
            return SimDuration::ZERO;
        }
        let judged = self.model.services.values().filter(|service| service.is_judged);
        let delays = judged.map(|service| restart_delay(&service.spec));
        delays.filter(|delay| *delay <= DELAY_MAX).max().unwrap_or_default()
    }

    /// The services that are up and answer on a fork in which the hosts of an event come back.
    fn recovered_with_hosts(&self, event: &Event) -> SortedSet<String> {
        let mut later = Trial::new(self.model, &Base::new(self.cluster.fork()));
        later.outcome.visits.clone_from(&self.outcome.visits);
        later.apply(vec![event.restart()]);
        later.settle(event, &[]);
        let has_recovered = |name: &&String| {
            let mut of_service =
                later.outcome.visits.iter().filter(|visits| self.model.sites[visits.site].service == **name);
            later.is_up(name) && of_service.all(|visits| later.is_answered(visits.source))
        };
        self.model.services.keys().filter(has_recovered).cloned().collect()
    }

    /// Finds the crash loops that a broken image leaves. They may fail only one request in a hundred, so that is waited for.
    fn watch_loops(&mut self, event: &Event) {
        let model = self.model;
        let tag = format!(":{}", event.kind.bad_tag().unwrap_or_default());
        let is_looping = |name: &&String| {
            let service = &model.services[*name];
            let mut tasks =
                self.cluster.store().into_iter().flat_map(|store| store.tasks_of_service(service.id));
            !has_check(&model.setup, &service.spec)
                && tasks.any(|task| {
                    let is_broken = task.spec.container.image.split('@').any(|name| name.ends_with(&tag));
                    let has_no_node = task.status.state == TaskState::Pending && !task.status.err.is_empty();
                    is_broken && task.desired_state <= TaskState::Running && !has_no_node
                })
        };
        self.outcome.looping = event.services.iter().filter(is_looping).cloned().collect();
        for _ in 0..LONG_OBSERVATION_TIME.as_secs() {
            let has_no_failure_yet = |name: &String| {
                let reaches_service = |visits: &&SiteTraffic| {
                    [&model.sites[visits.site].service, &model.sites[visits.site].entry].contains(&name)
                };
                let failed = |visits: &SiteTraffic| self.cluster.requests(visits.source).total().failed();
                self.outcome.visits.iter().filter(reaches_service).map(failed).max() == Some(0)
            };
            if !self.outcome.looping.iter().any(has_no_failure_yet) {
                break;
            }
            self.watch_second();
        }
    }

    /// True if a service is down, and the managers still want a task of it.
    fn is_down_but_wanted(&self, name: &str, service: &Service) -> bool {
        let wanted = self.cluster.objects().service(service.id).map_or(0, |entry| entry.counts.wanted);
        service.is_judged && wanted > 0 && !self.is_up(name)
    }

    /// True if the managers still have work: a leader has to be elected or to step down, a node has to come back, or
    /// tasks are changing. `newest` is the newest task before the wait.
    fn is_busy(&self, lost: &[String], expects_leader: bool, newest: Option<TaskId>) -> bool {
        let has_leader = self.cluster.leader().is_some();
        let Some(store) = self.cluster.store().filter(|_| has_leader && expects_leader) else {
            return has_leader != expects_leader;
        };
        let view = self.cluster.simulation().view();
        let is_awaited = |name: &str| !lost.iter().any(|host| host == name) && self.model.is_up(name);
        let mut unready = store.nodes().filter(|node| node.status.state != NodeState::Ready);
        unready.any(|node| is_awaited(view.host_name(node.host))) || has_work(store, &self.cluster, newest)
    }

    /// True if all judged services are up, and all sites answer.
    fn is_healthy(&self) -> bool {
        let mut services = self.model.services.iter().filter(|(_, service)| service.is_judged);
        services.all(|(name, _)| self.is_up(name))
            && self.outcome.visits.iter().all(|visits| self.is_answered(visits.source))
    }

    /// True if requests to a site fail although its service and its proxy are up.
    fn fails_with_tasks(&self) -> bool {
        self.outcome.visits.iter().any(|visits| {
            let site = &self.model.sites[visits.site];
            self.is_up(&site.entry) && self.is_up(&site.service) && !self.is_answered(visits.source)
        })
    }

    /// True if a service has had a task in each of the last seconds.
    fn is_up(&self, service: &str) -> bool {
        let mut latest =
            self.outcome.running[service].iter().rev().take(1 + STABLE_PERIOD.as_secs() as usize);
        latest.all(|count| *count > 0)
    }

    /// True if all recent requests of a source were answered.
    fn is_answered(&self, source: TrafficId) -> bool {
        let now = self.cluster.now();
        let since = (now.as_nanos() / 1_000_000_000).saturating_sub(FINAL_WINDOW.as_secs());
        let counts = self.cluster.requests(source).between(SimTime::from_secs(since), now);
        counts.answered == counts.sent
    }

    /// Completes the outcome with the requests of each second, the states of updates, rejected tasks and notes about
    /// data.
    fn finish(mut self) -> Outcome {
        let second = |(_, counts): (_, &Counts)| SecondCounts {
            tried: counts.answered + counts.failed(),
            failed: counts.failed(),
        };
        for visits in &mut self.outcome.visits {
            visits.seconds = self.cluster.requests(visits.source).seconds().map(second).collect();
        }
        let objects = self.cluster.objects();
        [self.outcome.paused, self.outcome.updating] =
            [UpdateState::Paused, UpdateState::Updating].map(|state| {
                objects
                    .services()
                    .filter(|(_, entry)| entry.update == Some(state))
                    .map(|(id, _)| id)
                    .collect()
            });
        let new =
            objects.tasks().filter(|(id, task)| Some(*id) > self.newest && task.state == TaskState::Rejected);
        self.outcome.rejected = new.filter_map(|(_, task)| task.service).collect();
        let notes = data_notes(&self.cluster.volumes().notes()[self.first_note..], objects);
        self.outcome.data = notes.map(|(service, note)| (service.to_owned(), note.clone())).collect();
        self.outcome
    }
}

/// The number of tasks of a service that really run, and that the managers list as running.
pub(super) fn running(cluster: &Cluster, service: ServiceId) -> u64 {
    let objects = cluster.objects();
    objects.alive_of_service(service).min(objects.service(service).map_or(0, |entry| entry.counts.running))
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
