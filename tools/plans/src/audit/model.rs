//! The cluster when it has settled, and what an audit knows about its hosts, services and users.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use scenarios::Cluster;
use scenarios::advice::internal::{is_migration, must_run_once};
use scenarios::advice::keeps_data;
use scenarios::cluster::secs;
use scenarios::known_images::{self, ImagesFile};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{RequestUrl, SecondWriter, SwarmPart};
use sim_core::model::{
    Availability, FailureAction, HostId, Labels, NodeState, PublishMode, RestartCondition, ServiceId,
    ServiceSpec, Setup, Storage, TaskState, constraint,
};
use sim_core::record::Keep;

use super::dead::{self, Death};
use super::start::{Input, Start};
use super::trial;
use crate::databases::Databases;
use crate::error::PlanError;
use crate::findings::{Finding, Level, reach};
use crate::inputs::users::{Users, Way, label_proxy};
use crate::inputs::{NODES_WITH_REQUESTS, data_nodes};
use crate::specs::{existing, runs_once, starts_first};
use crate::trial::{Base, eligible_nodes, start_cluster};

pub(super) struct Model {
    pub(super) input: Input,
    pub(super) start: Start,
    pub(super) setup: Arc<Setup>,
    pub(super) base: Base,
    /// The second of the run in which it had settled.
    pub(super) settled_at: u64,
    pub(super) is_assumed: bool,
    /// The hosts that are up.
    pub(super) hosts: Vec<Host>,
    /// The number of managers, up or not.
    pub(super) managers: usize,
    pub(super) leader: Option<String>,
    pub(super) services: BTreeMap<String, Service>,
    /// Those that answer.
    pub(super) sites: Vec<Site>,
    /// Those that do not, although nothing has happened.
    pub(super) silent_sites: Vec<Site>,
    /// The routes that labels ask for, each as its service and its names.
    pub(super) routes: BTreeSet<(String, Vec<String>)>,
    /// The services that should run and are known to have no task.
    pub(super) dead: BTreeMap<String, Death>,
    /// Those that have none in the simulation, and may well have one in reality.
    pub(super) idle: Vec<String>,
    /// The problems with routes, networks and ports that the settings show.
    pub(super) unreachable: Vec<Finding>,
    /// The time that programs need to listen, and then proxies to find them, in whole seconds.
    pub(super) warm_up: SimDuration,
}

pub(super) struct Host {
    pub(super) name: String,
    /// What docker commands call its node.
    pub(super) argument: String,
    /// The constraint that only its node meets.
    pub(super) constraint: String,
    pub(super) is_manager: bool,
    pub(super) availability: Availability,
    pub(super) labels: Labels,
}

pub(super) struct Service {
    pub(super) id: ServiceId,
    pub(super) spec: Arc<ServiceSpec>,
    /// The host of each task, sorted.
    pub(super) hosts: Vec<String>,
    /// The hosts that could take a task, as far as its constraints go.
    pub(super) eligible: Vec<String>,
    /// False if it has no task, is not meant to last, or is only assumed.
    pub(super) is_judged: bool,
    pub(super) is_proxy: bool,
    pub(super) has_data: bool,
    /// True if a new task could start on another node than its volume or folder.
    pub(super) can_leave_data: bool,
    /// Where it runs and ran, if the dump does not show that its node is the one with its data.
    pub(super) unclear_data: Option<String>,
    /// True if its image is a database or the like, whose data is never meant to be lost.
    pub(super) is_database: bool,
    /// True if two of its tasks may get in each other's way.
    pub(super) must_run_once: bool,
    /// True if it looks as if it migrates a database when it starts.
    pub(super) is_migration: bool,
    /// True if a new version may migrate data, its own or that of a database.
    pub(super) may_migrate_data: bool,
    /// True if requests from outside go to it or through it.
    pub(super) has_users: bool,
    /// The services that name it in their environment.
    pub(super) callers: BTreeSet<String>,
    /// True if it has users, or one of its callers is noticed.
    pub(super) is_noticed: bool,
}

/// A host name behind a proxy, or a published port.
#[derive(Clone)]
pub(super) struct Site {
    /// The name of its source of requests.
    pub(super) source: String,
    /// The service that answers.
    pub(super) service: String,
    /// The service that publishes the port: the same, or a proxy.
    pub(super) entry: String,
    pub(super) port: u16,
    pub(super) is_host_port: bool,
    pub(super) url: Option<RequestUrl>,
}

impl Site {
    /// `shop.example` or `port 8080`. A path may be secret, and is left out.
    pub(super) fn name(&self) -> String {
        self.url.as_ref().map_or_else(|| format!("port {}", self.port), |url| url.host.clone())
    }
}

impl Service {
    pub(super) fn starts_first(&self) -> bool {
        starts_first(&self.spec)
    }

    /// True if a constraint names its node.
    pub(super) fn is_pinned(&self) -> bool {
        self.spec.task.constraints().iter().any(|own| {
            matches!(own.key(), "node.hostname" | "node.id") && own.operator() == constraint::Operator::Equal
        })
    }

    pub(super) fn rolls_back(&self) -> bool {
        self.spec.update.unwrap_or_default().failure_action == FailureAction::Rollback
    }

    pub(super) fn has_host_port(&self) -> bool {
        let mut ports = self.spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        ports.any(|port| port.publish_mode == PublishMode::Host)
    }

    /// True if a task that fails is replaced, however often that happens.
    pub(super) fn retries_forever(&self) -> bool {
        let mut policy = self.spec.task.restart.iter();
        policy.all(|policy| policy.condition != RestartCondition::None && policy.max_attempts == 0)
    }

    pub(super) fn is_always_restarted(&self) -> bool {
        let mut policy = self.spec.task.restart.iter();
        policy.all(|policy| policy.condition == RestartCondition::Any && policy.max_attempts == 0)
    }
}

impl Model {
    pub(super) fn new(input: Input, images: Option<&ImagesFile>) -> Result<Self, PlanError> {
        let (start, whole) = Start::of(&input, images)?;
        let mut setup = start.setup()?;
        let is_large = setup.hosts.len() > NODES_WITH_REQUESTS;
        (setup.until, setup.expects_traffic, setup.without_gossip) =
            (SimTime::FAR_FUTURE, !is_large, is_large);
        let users = Users::of("", &creates(&setup), &setup);
        let sites = sites(&users);
        for site in &sites {
            setup.extensions_mut().urls.extend(site.url.clone().map(|url| (site.source.clone(), url)));
        }
        let listens = setup.images.listed.values().map(|image| image.profile.server.listens_after).max();
        let poll = users.sources.iter().filter_map(|source| Some(source.route()?.poll)).max();
        let warm_up =
            secs((poll.unwrap_or_default() + listens.unwrap_or_default()).as_nanos().div_ceil(1_000_000_000));
        let setup = Arc::new(setup);
        let mut cluster = start_cluster(Arc::clone(&setup), 0, Keep::Nothing);
        if start.timeline.is_empty() {
            cluster.run_for(secs(1));
        }
        trial::bring_up(&mut cluster);
        cluster.run_for(warm_up + secs(1));
        let leader = cluster.leader().map(str::to_owned);
        if leader.is_none() {
            return Err(PlanError::Refused {
                problem: "the swarm has no leader, because too many of its managers are down".to_owned(),
                help: "bring them back or demote them, and make a new dump".to_owned(),
            });
        }
        let mut own = creates(&whole);
        own.retain(|create| !input.is_assumed_proxy(&create.spec.annotations.name));
        let findings = reach::of_services("", &own, !input.is_assumed, &setup, &input.unknown);
        let problems = findings.into_iter().filter(|reported| reported.level == Level::Problem);
        let unreachable = problems.map(|reported| reported.finding).collect();
        let mut model = Model {
            is_assumed: input.is_assumed,
            hosts: hosts(&cluster, &setup),
            managers: setup.managers().count(),
            services: services(&cluster, &setup),
            sites: Vec::new(),
            silent_sites: Vec::new(),
            routes: reach::routes(&own, &setup, &input.unknown),
            dead: BTreeMap::new(),
            idle: Vec::new(),
            unreachable,
            input,
            start,
            setup,
            base: Base::new(cluster.fork()),
            settled_at: cluster.now().as_nanos() / 1_000_000_000,
            leader,
            warm_up,
        };
        let running = |name: &String| model.services.get(name).filter(|service| !service.hosts.is_empty());
        let is_served = |site: &Site| {
            running(&site.entry)
                .and(running(&site.service))
                .is_some_and(|_| !model.input.is_assumed_proxy(&site.service))
        };
        model.sites = sites.into_iter().filter(is_served).collect();
        if !is_large {
            model.keep_answering_sites();
        }
        model.find_users(&cluster, &whole);
        model.apply_safety_rules(&whole);
        model.find_dead(&cluster);
        model.find_unclear_data();
        model.sites.retain(|_| !is_large);
        if model.services.values().all(|service| !service.is_judged) && model.dead.is_empty() {
            return Err(PlanError::Refused {
problem: "there is nothing to audit, because no service keeps a task running".to_owned(),
help: "jobs, one-time tasks and services without replicas are left out; `swarm-sim run` shows why a task does not start".to_owned(),
});
        }
        Ok(model)
    }

    /// Keeps the sites that answer: all routes, and one port of each service that no route goes through.
    fn keep_answering_sites(&mut self) {
        let silent = trial::silent_sites(self);
        let mut entries = BTreeSet::new();
        let mut sites: Vec<(usize, Site)> = std::mem::take(&mut self.sites).into_iter().enumerate().collect();
        sites.sort_by_key(|(_, site)| site.url.is_none());
        for (index, site) in sites {
            if silent.contains(&index) {
                self.silent_sites.push(site);
            } else if entries.insert(site.entry.clone()) || site.url.is_some() {
                self.sites.push(site);
            }
        }
        self.silent_sites.retain(|site| site.url.is_some() || !entries.contains(&site.entry));
    }

    /// Finds out who depends on each service, and which ones are judged. `whole` has the values of variables.
    fn find_users(&mut self, cluster: &Cluster, whole: &Setup) {
        for site in self.sites.iter().chain(&self.silent_sites) {
            for name in [&site.entry, &site.service] {
                self.services.entry(name.clone()).and_modify(|service| service.has_users = true);
            }
        }
        for source in Users::of("", &creates(whole), whole).sources {
            if let (Way::Call(call), Some(service)) = (source.way, self.services.get_mut(&source.service)) {
                service.callers.extend(call.resolves.then_some(call.caller));
            }
        }
        let mut noticed: BTreeSet<String> = BTreeSet::new();
        loop {
            let is_new = |(name, service): &(&String, &Service)| {
                !noticed.contains(*name) && (service.has_users || !service.callers.is_disjoint(&noticed))
            };
            let new: Vec<String> =
                self.services.iter().filter(is_new).map(|(name, _)| name.clone()).collect();
            if new.is_empty() {
                break;
            }
            noticed.extend(new);
        }
        for (name, service) in &mut self.services {
            service.is_noticed = noticed.contains(name);
            let lasts = service.has_users || !runs_once(&service.spec);
            let is_own = !self.input.is_assumed_proxy(name);
            let tasks = cluster.tasks(name);
            let is_done = tasks.is_empty() || tasks.iter().any(|task| task.state == TaskState::Complete);
            service.is_judged = lasts
                && is_own
                && trial::running(cluster, service.id) > 0
                && !dead::keeps_restarting(cluster, service.id);
            self.idle.extend((lasts && is_own && !is_done && !service.is_judged).then(|| name.clone()));
        }
    }

    /// Finds out what must not be advised for each service. `whole` has the values of variables and commands.
    fn apply_safety_rules(&mut self, whole: &Setup) {
        let databases = Databases::of(creates(whole), &self.setup, &self.input.unknown);
        for create in creates(whole) {
            let Some(service) = self.services.get_mut(&create.spec.annotations.name) else { continue };
            service.must_run_once = must_run_once(&create.spec, &self.setup);
            service.is_migration = is_migration(&create.spec);
            service.may_migrate_data = databases.may_be_migrated_by(create);
        }
    }

    /// Finds the services that have no task as it is. They are not judged, even if the simulation can run them.
    fn find_dead(&mut self, cluster: &Cluster) {
        let mut dumped = dead::in_dump(&self.input.dump);
        for (name, service) in &mut self.services {
            let dumped = dumped.remove(name);
            let death = match self.idle.contains(name) {
                true => dead::in_simulation(cluster, service.id, dumped.as_ref()),
                false => dumped.filter(|_| service.is_judged),
            };
            // Assumed nodes and unknown values prove nothing.
            let is_known = |death: &Death| {
                !(self.is_assumed && death.is_pending || self.input.unknown.is_in(&death.error))
            };
            if let Some(death) = death.filter(is_known) {
                service.is_judged = false;
                self.dead.insert(name.clone(), death);
            }
        }
        self.idle.retain(|name| !self.dead.contains_key(name));
    }

    fn find_unclear_data(&mut self) {
        let hosts = self.setup.hosts.values();
        let hostnames: BTreeMap<&String, &String> =
            hosts.map(|host| (&host.name, host.hostname.as_ref().unwrap_or(&host.name))).collect();
        for (name, nodes) in data_nodes::of(&self.input.dump).into_iter().filter(|_| !self.is_assumed) {
            let Some(service) = self.services.get_mut(&name).filter(|service| service.can_leave_data) else {
                continue;
            };
            let has_stayed = service.hosts.iter().all(|host| nodes.now.contains(hostnames[host]));
            service.unclear_data = (!nodes.is_certain() || !has_stayed).then(|| nodes.history(&name));
        }
    }
}

fn creates(setup: &Setup) -> Vec<&ServiceCreate> {
    existing(setup).collect()
}

/// One site for each port, and for each host name of a service.
fn sites(users: &Users) -> Vec<Site> {
    let mut seen = BTreeSet::new();
    let mut sites = Vec::new();
    for source in &users.sources {
        let (entry, port, url) = match &source.way {
            Way::Port(port) => (&source.service, port, None),
            Way::Route(route) => (&route.proxy, &route.port, Some(route.url.clone())),
            Way::Call(_) => continue,
        };
        let site = Site {
            source: format!("users-{}", sites.len() + 1),
            service: source.service.clone(),
            entry: entry.clone(),
            port: port.published,
            is_host_port: port.mode == PublishMode::Host,
            url,
        };
        sites.extend(seen.insert((site.service.clone(), site.name())).then_some(site));
    }
    sites
}

fn hosts(cluster: &Cluster, setup: &Setup) -> Vec<Host> {
    let mut hostnames: BTreeMap<&String, usize> = BTreeMap::new();
    for host in setup.hosts.values() {
        *hostnames.entry(host.hostname.as_ref().unwrap_or(&host.name)).or_default() += 1;
    }
    let ready = setup.hosts.values().filter(|host| cluster.node(&host.name) == Some(NodeState::Ready));
    let host = |host: &sim_core::model::setup::HostSetup| {
        let hostname = host.hostname.as_ref().unwrap_or(&host.name);
        let (key, argument) = match hostnames[hostname] {
            1 => ("hostname", hostname.clone()),
            _ => ("id", format!("{}#1", host.name)),
        };
        Host {
            name: host.name.clone(),
            constraint: format!("node.{key}=={argument}"),
            argument,
            is_manager: host.part == SwarmPart::Manager,
            availability: host.availability,
            labels: host.labels.clone(),
        }
    };
    ready.map(host).collect()
}

fn services(cluster: &Cluster, setup: &Setup) -> BTreeMap<String, Service> {
    let (view, Some(store)) = (cluster.simulation().view(), cluster.store()) else { return BTreeMap::new() };
    let name_of = |host: HostId| view.host_name(host).to_owned();
    let service = |stored: &Arc<sim_core::model::Service>| {
        let (name, spec) = (stored.name(), &stored.spec);
        let (container, eligible) = (&spec.task.container, eligible_nodes(stored, store, view.seed()));
        let is_proxy = label_proxy(spec, setup).is_some();
        let known = known_images::of_reference(&container.image).map(|known| known.name());
        let second_writer = setup.extensions().data_of(&container.image).and_then(|data| data.second_writer);
        let (hosts, eligible): (_, Vec<String>) =
            (trial::hosts_of(cluster, name), eligible.map(|node| name_of(node.host)).collect());
        let is_local = |storage| matches!(storage, Storage::NamedVolume | Storage::HostPath);
        let has_local_data =
            cluster.volumes().replicas_of(name).any(|replica| is_local(replica.copy.storage));
        let service = Service {
            id: stored.id,
            can_leave_data: has_local_data && eligible.iter().any(|host| !hosts.contains(host)),
            spec: Arc::clone(spec),
            hosts,
            eligible,
            unclear_data: None,
            is_judged: false,
            is_proxy,
            has_data: keeps_data(setup, spec),
            is_database: second_writer.is_some_and(|writer| writer != SecondWriter::Shares)
                && !matches!(known, Some("redis" | "valkey")),
            must_run_once: true,
            is_migration: true,
            may_migrate_data: true,
            has_users: false,
            callers: BTreeSet::new(),
            is_noticed: false,
        };
        (name.to_owned(), service)
    };
    store.services().filter(|service| !service.spec.mode.is_job()).map(service).collect()
}
