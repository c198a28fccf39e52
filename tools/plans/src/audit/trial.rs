//! One event on a fork of the cluster, with users, until the cluster has settled.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::Cluster;
use scenarios::advice::internal::data_notes;
use scenarios::cluster::{millis, secs};
use scenarios::edit::yaml::inline;
use sim_core::internal::{RestartLoop, tasks_by_replica};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{NodeRole, NodeState, ServiceId, TaskId, TaskState, TrafficId, UpdateState};
use sim_core::{DataNote, Store};

use super::events::{Event, Kind, Step};
use super::model::Model;
use crate::trial::{Base, through_nodes};

/// Requests per second to each site.
pub(super) const RATE: u64 = 2;
/// How long users wait for an answer.
pub(super) const REQUEST_TIMEOUT: SimDuration = secs(3);
/// How long all hosts are off in a cold start.
pub(super) const POWER_OFF_TIME: SimDuration = secs(10);
/// The time before a repair, or before the end, in which failed requests count as lasting.
pub(super) const FINAL_WINDOW: SimDuration = secs(12);
/// How long all must be healthy before a run ends early.
const STABLE_PERIOD: SimDuration = secs(4);
/// How long an outage is observed after the managers have done all they can, besides the time that programs and proxies need.
const OBSERVATION_TIME: SimDuration = secs(20);
/// The same if requests fail although their tasks run. Nodes can take minutes to find each other again by gossip.
const GOSSIP_OBSERVATION_TIME: SimDuration = secs(240);
/// The longest time that a cluster gets to settle.
const SETTLING_TIMEOUT: SimDuration = secs(600);

/// How many of the attempts in one second failed: requests, or one look at the tasks.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Second {
    pub(super) tried: u64,
    pub(super) failed: u64,
}

/// The requests to a site.
pub(super) struct Visits {
    /// Its index in the model.
    pub(super) site: usize,
    /// The hosts that got them.
    pub(super) through: Vec<String>,
    pub(super) seconds: Vec<Second>,
}

/// What an event has done. Seconds count from its start.
pub(super) struct Outcome {
    /// The second of the run in which it began.
    pub(super) start: u64,
    /// The seconds until the end of the run.
    pub(super) length: usize,
    /// The second in which it was repaired, if anything was down until then.
    pub(super) repaired_at: Option<usize>,
    /// True if all services and sites were up in the end.
    pub(super) is_healthy: bool,
    pub(super) timeline: Vec<(SimTime, Step)>,
    /// The number of tasks of each service that ran, in each second.
    pub(super) running: BTreeMap<String, Vec<u64>>,
    /// The seconds in which a service had no container at all, not even one that is starting.
    pub(super) without_containers: BTreeSet<(ServiceId, usize)>,
    pub(super) visits: Vec<Visits>,
    /// What tasks have found in their volumes, each with its service.
    pub(super) data: Vec<(String, DataNote)>,
    /// False if there was no leader when the cluster had settled.
    pub(super) has_quorum: bool,
    /// The seconds without a leader.
    pub(super) leaderless: u64,
    /// The services with a task that had no node then.
    pub(super) pending: BTreeSet<String>,
    /// The services whose update was rolled back.
    pub(super) rolled_back: BTreeSet<ServiceId>,
    /// True if docker has refused a command.
    pub(super) is_refused: bool,
}

struct Trial<'a> {
    model: &'a Model,
    cluster: Cluster,
    sources: Vec<TrafficId>,
    hits_hosts: bool,
    /// The number of notes about data that are older than the trial.
    first_note: usize,
    outcome: Outcome,
}

/// Lets an event happen on a fork of a cluster that has settled.
pub(super) fn run(model: &Model, base: &Base, event: &Event) -> Outcome {
    let mut trial = Trial::new(model, base);
    trial.start_users(event);
    trial.hits_hosts = !event.hosts.is_empty();
    let is_manager = |node: &scenarios::cluster::NodeStatus| node.role == NodeRole::Manager;
    let managers: Vec<String> =
        trial.cluster.nodes().into_iter().filter(is_manager).map(|node| node.host).collect();
    let lost = if event.kind == Kind::Loss { event.hosts.as_slice() } else { &[] };
    let expects_leader = |lost: &[String]| {
        let is_up = |host: &&String| !lost.contains(host) && model.hosts.iter().any(|up| up.name == **host);
        managers.iter().filter(is_up).count() * 2 > managers.len()
    };
    trial.apply(event.steps(model));
    if event.kind == Kind::ColdStart {
        trial.watch(POWER_OFF_TIME);
        trial.apply(vec![event.restart()]);
    }
    trial.outcome.is_healthy = trial.settle(lost, expects_leader(lost));
    trial.outcome.has_quorum = trial.cluster.leader().is_some();
    trial.outcome.pending = pending(&trial.cluster);
    let repairs = event.repairs(model);
    if !trial.outcome.is_healthy && !repairs.is_empty() {
        trial.outcome.repaired_at = Some(trial.outcome.length);
        trial.apply(repairs);
        let lost = if event.lacks_registry { lost } else { &[] };
        trial.outcome.is_healthy = trial.settle(lost, expects_leader(lost));
    }
    trial.finish()
}

/// Runs docker commands on a fork, and lets it settle. Returns the fork, and what the commands have done.
pub(super) fn prepare(model: &Model, commands: &[String]) -> (Base, Outcome) {
    let mut trial = Trial::new(model, &model.base);
    trial.apply(commands.iter().cloned().map(Step::Docker).collect());
    trial.settle(&[], true);
    trial.watch(model.warm_up);
    (Base::new(trial.cluster.fork()), trial.finish())
}

/// The indices of the sites that fail although nothing happens.
pub(super) fn silent_sites(model: &Model) -> BTreeSet<usize> {
    let mut trial = Trial::new(model, &model.base);
    trial.start_users(&Event::of(Kind::Nothing));
    trial.watch(probe_time(model));
    let visits = trial.finish().visits.into_iter();
    visits
        .filter(|visits| visits.seconds.iter().any(|second| second.failed > 0))
        .map(|visits| visits.site)
        .collect()
}

/// How long sites are probed. A proxy that draws the network of a task at each poll may answer for a while.
pub(super) fn probe_time(model: &Model) -> SimDuration {
    OBSERVATION_TIME + model.warm_up.times(8)
}

/// Lets a new cluster run until its managers have done all they can, to a whole second.
pub(super) fn bring_up(cluster: &mut Cluster) {
    let newest = cluster.objects().tasks().map(|(id, _)| id).max();
    let mut quiet = SimDuration::ZERO;
    for _ in 0..SETTLING_TIMEOUT.as_secs() {
        cluster.run_for(secs(1));
        let is_busy = cluster.store().is_some_and(|store| has_work(store, cluster, newest));
        quiet = if is_busy { SimDuration::ZERO } else { quiet + secs(1) };
        if quiet >= STABLE_PERIOD {
            return;
        }
    }
}

impl<'a> Trial<'a> {
    fn new(model: &'a Model, base: &Base) -> Self {
        let cluster = base.fork();
        let running = model.services.keys().map(|name| (name.clone(), Vec::new())).collect();
        let outcome = Outcome {
            start: cluster.now().as_nanos() / 1_000_000_000,
            length: 0,
            repaired_at: None,
            is_healthy: true,
            timeline: Vec::new(),
            running,
            without_containers: BTreeSet::new(),
            visits: Vec::new(),
            data: Vec::new(),
            has_quorum: true,
            leaderless: 0,
            pending: BTreeSet::new(),
            rolled_back: BTreeSet::new(),
            is_refused: false,
        };
        let first_note = cluster.volumes().notes().len();
        Trial { model, cluster, first_note, sources: Vec::new(), hits_hosts: false, outcome }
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
            self.sources.push(self.cluster.send(requests.every(millis(1_000 / RATE)).with(|traffic| {
                (traffic.client.timeout, traffic.client.connect_timeout) = (REQUEST_TIMEOUT, REQUEST_TIMEOUT);
            })));
            self.outcome.visits.push(Visits { site: index, through, seconds: Vec::new() });
        }
    }

    fn apply(&mut self, steps: Vec<Step>) {
        for step in steps {
            let now = self.cluster.now();
            match &step {
                Step::Fault(fault) => {
                    let keys = fault
                        .as_object()
                        .into_iter()
                        .flatten()
                        .map(|(key, value)| format!("{key}: {}", inline(value)));
                    self.cluster
                        .fault(&keys.collect::<Vec<_>>().join(", "))
                        .expect("its hosts and registries exist");
                }
                Step::Docker(line) => self.outcome.is_refused |= self.cluster.docker(line).is_err(),
            }
            self.outcome.timeline.push((now, step));
        }
    }

    fn watch(&mut self, time: SimDuration) {
        (0..time.as_secs()).for_each(|_| self.watch_second());
    }

    /// Runs to the end of the next second that has not been looked at, unless a command has taken longer.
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
    fn settle(&mut self, lost: &[String], expects_leader: bool) -> bool {
        let newest = self.cluster.objects().tasks().map(|(id, _)| id).max();
        let mut quiet = SimDuration::ZERO;
        for _ in 0..SETTLING_TIMEOUT.as_secs() {
            self.watch_second();
            quiet =
                if self.is_busy(lost, expects_leader, newest) { SimDuration::ZERO } else { quiet + secs(1) };
            if quiet >= STABLE_PERIOD && expects_leader && self.is_healthy() {
                return true;
            }
            let is_open = self.hits_hosts && expects_leader && quiet < GOSSIP_OBSERVATION_TIME;
            if quiet >= OBSERVATION_TIME + self.model.warm_up && !(is_open && self.fails_with_tasks()) {
                break;
            }
        }
        false
    }

    fn is_busy(&self, lost: &[String], expects_leader: bool, newest: Option<TaskId>) -> bool {
        let has_leader = self.cluster.leader().is_some();
        let Some(store) = self.cluster.store().filter(|_| has_leader && expects_leader) else {
            return has_leader != expects_leader;
        };
        let is_awaited = |node: &&std::sync::Arc<sim_core::model::Node>| {
            let name = self.cluster.simulation().view().host_name(node.host);
            !lost.iter().any(|host| host == name) && self.model.hosts.iter().any(|host| host.name == name)
        };
        let mut unready = store.nodes().filter(|node| node.status.state != NodeState::Ready);
        unready.any(|node| is_awaited(&node)) || has_work(store, &self.cluster, newest)
    }

    fn is_healthy(&self) -> bool {
        let mut services = self.model.services.iter().filter(|(_, service)| service.is_judged);
        services.all(|(name, _)| self.is_up(name))
            && self.sources.iter().all(|source| self.is_answered(*source))
    }

    /// True if requests to a site fail although its service and its proxy are up.
    fn fails_with_tasks(&self) -> bool {
        self.sources.iter().zip(&self.outcome.visits).any(|(source, visits)| {
            let site = &self.model.sites[visits.site];
            self.is_up(&site.entry) && self.is_up(&site.service) && !self.is_answered(*source)
        })
    }

    /// True if a service has had a task in each of the last seconds.
    fn is_up(&self, service: &str) -> bool {
        self.outcome.running[service]
            .iter()
            .rev()
            .take(STABLE_PERIOD.as_secs() as usize)
            .all(|count| *count > 0)
    }

    /// True if all recent requests of a source were answered.
    fn is_answered(&self, source: TrafficId) -> bool {
        let now = self.cluster.now();
        let since = (now.as_nanos() / 1_000_000_000).saturating_sub(FINAL_WINDOW.as_secs());
        let counts = self.cluster.requests(source).between(SimTime::from_secs(since), now);
        counts.answered == counts.sent
    }

    fn finish(mut self) -> Outcome {
        for (source, visits) in self.sources.iter().zip(&mut self.outcome.visits) {
            let seconds = self.cluster.requests(*source).seconds();
            let second = |counts: &sim_core::traffic::Counts| Second {
                tried: counts.answered + counts.failed(),
                failed: counts.failed(),
            };
            visits.seconds = seconds.map(|(_, counts)| second(counts)).collect();
        }
        let objects = self.cluster.objects();
        let rolled_back =
            objects.services().filter(|(_, entry)| entry.update == Some(UpdateState::RollbackCompleted));
        self.outcome.rolled_back = rolled_back.map(|(id, _)| id).collect();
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
    hosts.sort();
    hosts
}

/// The services with a task that finds no node.
pub(super) fn pending(cluster: &Cluster) -> BTreeSet<String> {
    let tasks = cluster.store().into_iter().flat_map(Store::tasks);
    let waiting = tasks
        .filter(|task| task.status.state == TaskState::Pending && task.desired_state <= TaskState::Running);
    waiting.map(|task| task.service_annotations.name.clone()).collect()
}

/// True while a task is starting, a dead one is still listed as running, or an update goes on. A restart loop of the tasks
/// after `newest` is not waited for.
fn has_work(store: &Store, cluster: &Cluster, newest: Option<TaskId>) -> bool {
    let view = cluster.simulation().view();
    store.services().filter(|service| !service.spec.mode.is_job()).any(|service| {
        let (mut has_new_end, mut is_starting, mut is_stuck) = (false, false, false);
        for task in store.tasks_of_service(service.id) {
            let state = task.status.state;
            if state > TaskState::Running {
                has_new_end |= Some(task.id) > newest && RestartLoop::of_end(state).is_some();
            } else if task.desired_state <= TaskState::Running {
                let host = task.node.and_then(|node| store.node(node)).map(|node| node.host);
                let runs =
                    state == TaskState::Running && host.is_some_and(|host| view.runs_task(host, task.id));
                is_stuck |= state <= TaskState::Pending;
                is_starting |= state > TaskState::Pending && !runs;
            }
        }
        let update = service.update_status.as_ref().map(|status| status.state);
        let is_updating = matches!(update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        let is_loop = |tasks: &Vec<TaskId>| {
            let new = tasks.iter().rev().take_while(|task| Some(**task) > newest);
            RestartLoop::of(new.filter_map(|task| Some(cluster.objects().task(*task)?.state))).is_some()
        };
        let is_looping =
            || has_new_end && tasks_by_replica(service.id, cluster.objects()).iter().any(is_loop);
        is_updating && !is_stuck || is_starting && !is_looping()
    })
}
