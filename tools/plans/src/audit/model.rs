//! The cluster when it has settled, and what an audit knows about its hosts, services and users.
use std::sync::Arc;

use from_stack::error::PlanError;
use from_stack::inputs::{NODES_WITH_REQUESTS, checks, data_nodes};
use from_stack::specs::existing;
use from_stack::trial::eligible_nodes;
use from_stack::trial::exits::has_ended_unhealthy;
use from_stack::words::Names;
use reports::progress::{self, Unit};
use scenarios::Cluster;
use scenarios::cluster::secs;
use scenarios::known_images::ImagesFile;
use scenarios::profile::{Clue, Data, Profiles, Role};
use scenarios::sites::{Importance, SiteModel, label_proxy};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::ObstacleTime;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{HostSetup, SecondWriter, SwarmPart};
use sim_core::model::{Availability, HostId, Labels, NodeState, ServiceId, Setup, TaskState};
use sim_core::record::Keep;
use trials::{Base, bring_up, remaining_obstacles, serving_replicas, start_cluster};

use super::dead::{self, LongRun, Symptom, TaskFailure};
use super::seeds::SeededBases;
pub(super) use super::service::Service;
use super::settings::SettingsProblem;
pub(super) use super::site::Site;
use super::site::sites;
use super::start::{Input, Start};
use super::{sharing, trial};
use crate::findings::{Finding, reach};

/// The settled cluster from which all trials fork, with its hosts, services and sites.
pub(super) struct Model {
    pub(super) input: Input,
    pub(super) start: Start,
    pub(super) setup: Arc<Setup>,
    pub(super) base: Arc<Base>,
    pub(super) seeded_bases: SeededBases,
    /// The second of the run in which it had settled.
    pub(super) settled_at: u64,
    /// True if the cluster is assumed for stack files, and false for a dump.
    pub(super) is_assumed: bool,
    /// True if it has too many nodes for requests.
    pub(super) is_large: bool,
    /// The hosts that are up.
    pub(super) hosts: Vec<Host>,
    /// The number of managers, up or not.
    pub(super) managers: usize,
    pub(super) leader: Option<String>,
    pub(super) services: SortedMap<String, Service>,
    pub(super) profiles: Profiles,
    pub(super) site_model: SiteModel,
    /// The sites that answer requests.
    pub(super) sites: Vec<Site>,
    /// The sites whose requests fail although nothing has happened.
    pub(super) broken_sites: Vec<Site>,
    /// The routes that labels ask for, each as its service and its names.
    pub(super) routes: SortedSet<(String, Vec<String>)>,
    /// The services that should run and are known to have no task.
    pub(super) dead: SortedMap<String, TaskFailure>,
    /// The services that have no task in the simulation, and may well have one in reality.
    pub(super) idle: Vec<String>,
    /// The services without users whose tasks exit with code 0, and are restarted.
    pub(super) repeating: Vec<String>,
    /// The second of the run until which tasks that end by themselves were watched.
    pub(super) watched_until: u64,
    /// What the services that have no lasting task wait for then.
    pub(super) obstacles: SortedMap<String, ObstacleTime>,
    /// The mistakes in the settings that keep services from working.
    pub(super) unreachable: Vec<SettingsProblem>,
    /// The warnings about settings that get a row, although no fault shows them.
    pub(super) warnings: Vec<SettingsProblem>,
    /// The other warnings about settings, which nothing confirms.
    pub(super) suspect_settings: Vec<Finding>,
    /// Sentences about the health checks that are assumed to pass, or that ask a closed port.
    pub(super) notes_on_checks: Vec<String>,
    /// The time that programs need to listen, and then proxies to find them, in whole seconds.
    pub(super) warm_up: SimDuration,
    /// The longest interval at which a proxy asks for the tasks of its routes.
    pub(super) poll: Option<SimDuration>,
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

impl Model {
    /// Brings the cluster up, and finds its sites and the services to judge. Fails if the swarm has no quorum, or if
    /// there is nothing to audit.
    pub(super) fn new(input: Input, images: Option<&ImagesFile>) -> Result<Self, PlanError> {
        Model::build(input, images, None)
    }

    /// Like [`Self::new`]. If the input differs from an `original` model only in its placement, sites and settings are not checked again.
    pub(super) fn build(
        mut input: Input,
        images: Option<&ImagesFile>,
        original: Option<&Model>,
    ) -> Result<Self, PlanError> {
        let done = |steps| progress::report(Unit::Steps, || (steps, 4));
        done(0);
        let (start, with_values) = Start::of(&mut input, images)?;
        let mut setup = start.setup()?;
        let is_large = setup.hosts.len() > NODES_WITH_REQUESTS;
        setup.until = SimTime::FAR_FUTURE;
        // Only the values of variables show needs, and requests must have the paths of the concealed labels.
        let site_model = SiteModel::of("", &existing_services(&with_values), &setup, &input.hints);
        let concealed = SiteModel::of("", &existing_services(&setup), &setup, &input.hints);
        let sites = sites(&concealed);
        // Gossip takes every task to every node, which only requests and programs that look for others notice.
        let is_gossip_noticed = !sites.is_empty() || !setup.needs.is_empty();
        setup.without_gossip = is_large || !is_gossip_noticed;
        setup.expects_traffic = !setup.without_gossip;
        for site in &sites {
            setup.urls.extend(site.url.clone().map(|url| (site.source.clone(), url)));
        }
        let poll = concealed.entrances.iter().filter_map(|source| Some(source.route()?.poll)).max();
        let warm_up = warm_up_time(&setup, poll);
        let setup = Arc::new(setup);
        // Only facts say why requests fail.
        let keep = if is_large || sites.is_empty() { Keep::Nothing } else { Keep::Facts };
        done(1);
        let cluster = settled_cluster(&setup, warm_up, keep)?;
        done(2);
        let leader = cluster.leader().map(str::to_owned);
        let mut real_services = existing_services(&with_values);
        real_services.retain(|create| !input.is_assumed_proxy(&create.spec.annotations.name));
        let real_specs = real_services.iter().map(|create| &create.spec);
        let notes_on_checks = checks::notes(real_specs, Names(input.stack.as_deref()), &setup);
        let long_run = LongRun::of(&cluster, &setup);
        let latest = long_run.as_ref().map_or(&cluster, |long_run| &long_run.cluster);
        let profiles = Profiles::of(&existing_services(&with_values), &setup);
        let mut model = Model {
            is_assumed: input.is_assumed,
            is_large,
            hosts: ready_hosts(&cluster, &setup),
            managers: setup.managers().count(),
            services: services(&cluster, &setup, &profiles, long_run.as_ref()),
            profiles,
            site_model,
            sites: Vec::new(),
            broken_sites: Vec::new(),
            routes: reach::routes(&real_services, &setup, &input.unknown),
            dead: SortedMap::new(),
            idle: Vec::new(),
            repeating: Vec::new(),
            watched_until: latest.now().as_nanos() / 1_000_000_000,
            obstacles: remaining_obstacles(&latest.recording()),
            unreachable: Vec::new(),
            warnings: Vec::new(),
            suspect_settings: Vec::new(),
            seeded_bases: SeededBases::default(),
            notes_on_checks,
            input,
            start,
            setup,
            base: Arc::new(Base::new(cluster.fork())),
            settled_at: cluster.now().as_nanos() / 1_000_000_000,
            leader,
            warm_up,
            poll,
        };
        done(3);
        model.add_served_sites(sites);
        if let Some(original) = original {
            let served = std::mem::replace(&mut model.sites, original.sites.clone());
            model.sites.retain(|site| served.iter().any(|other| other.source == site.source));
        } else {
            if !is_large {
                model.keep_answering_sites();
            }
            model.check_settings(&real_services);
        }
        model.apply_sites();
        model.find_judged(&cluster, latest);
        model.find_dead(latest);
        model.find_unclear_data();
        if is_large {
            model.sites.clear();
        }
        model.check_has_something_to_audit()?;
        Ok(model)
    }

    /// Adds the sites whose service and proxy both keep a task running.
    fn add_served_sites(&mut self, sites: Vec<Site>) {
        // A service whose tasks keep exiting loses its sites here, but still has their users.
        for site in &sites {
            if let Some(service) = self.services.get_mut(&site.service) {
                service.has_users |= service.is_exiting;
            }
        }
        let is_running = |name: &String| {
            self.services.get(name).is_some_and(|service| !service.hosts.is_empty() && !service.is_exiting)
        };
        for site in sites {
            if is_running(&site.entry)
                && is_running(&site.service)
                && !self.input.is_assumed_proxy(&site.service)
            {
                self.sites.push(site);
            }
        }
    }

    fn check_has_something_to_audit(&self) -> Result<(), PlanError> {
        let has_judged_service = self.services.values().any(|service| service.is_judged);
        if has_judged_service || !self.dead.is_empty() || !self.input.diagnoses.is_empty() {
            return Ok(());
        }
        let problem = "there is nothing to audit, because no service keeps a task running";
        let help = match self.repeating.as_slice() {
            [] => "jobs, one-time tasks and services without replicas are left out; `swarm-sim run` shows why a task does not start".to_owned(),
            names => format!("the tasks of {} exit with code 0, and are restarted again and again", self.names().list(names)),
        };
        Err(PlanError::refused(problem, help))
    }

    /// Keeps the sites that answer: all routes, and one port of each service that no route goes through.
    fn keep_answering_sites(&mut self) {
        let mut failure_causes = trial::broken_sites(self);
        let mut entries = SortedSet::new();
        let mut sites: Vec<(usize, Site)> = std::mem::take(&mut self.sites).into_iter().enumerate().collect();
        sites.sort_indirect_by_key(|(_, site)| site.url.is_none());
        for (index, site) in sites {
            if let Some(causes) = failure_causes.remove(&index) {
                self.broken_sites.push(Site { causes, ..site });
            } else if entries.insert(site.entry.clone()) || site.url.is_some() {
                self.sites.push(site);
            }
        }
        self.broken_sites.retain(|site| site.url.is_some() || !entries.contains(&site.entry));
    }

    /// Tells each service whether requests reach it, and who needs it.
    fn apply_sites(&mut self) {
        for site in self.sites.iter().chain(&self.broken_sites) {
            for name in [&site.entry, &site.service] {
                if let Some(service) = self.services.get_mut(name) {
                    service.has_users = true;
                }
            }
            if let Some(entry) = self.services.get_mut(&site.entry) {
                entry.has_fixed_users |= site.has_fixed_nodes();
            }
        }
        for (name, service) in &mut self.services {
            let importance = self.site_model.importance(name);
            service.is_noticed = importance >= Importance::Assumed;
            service.is_need_assumed = importance == Importance::Assumed;
            service.serves_only_admins = self.site_model.serves_only_admins(name);
            service.is_data_needed = self.site_model.list.sites.iter().any(|site| site.data.contains(name));
        }
    }

    /// Finds out which services are judged, and why the others are not. `latest` has run on from `settled`.
    fn find_judged(&mut self, settled: &Cluster, latest: &Cluster) {
        let serving = serving_replicas(settled);
        for (name, service) in &mut self.services {
            if !service.is_noticed && is_meant_to_end(service) || self.input.is_assumed_proxy(name) {
                continue;
            }
            service.is_judged =
                !service.hosts.is_empty() && serving.contains_key(&service.id) && !service.is_exiting;
            let tasks = latest.tasks(name);
            let has_completed = tasks.iter().any(|task| task.state == TaskState::Complete);
            let is_restarted = has_completed && tasks.iter().any(|task| task.desired <= TaskState::Running);
            let all_tasks = latest.objects().tasks().filter(|(_, task)| task.service == Some(service.id));
            let ended = all_tasks.filter(|(_, task)| task.ended.is_some()).map(|(id, _)| id);
            let is_unhealthy =
                service.is_exiting && ended.max().is_some_and(|last| has_ended_unhealthy(last, latest));
            match (is_restarted && service.is_exiting, service.has_users) {
                _ if is_unhealthy => {
                    self.dead.insert(name.clone(), TaskFailure::without_error(Symptom::Unhealthy));
                }
                (true, true) => {
                    drop(self.dead.insert(name.clone(), TaskFailure::without_error(Symptom::Complete)))
                }
                (true, false) => self.repeating.push(name.clone()),
                _ if service.is_judged || has_completed || tasks.is_empty() => {}
                _ => self.idle.push(name.clone()),
            }
        }
    }

    pub(super) fn is_judged(&self, name: &str) -> bool {
        self.services.get(name).is_some_and(|service| service.is_judged)
    }

    /// True if users notice some of these services, but only through needs that are assumed.
    pub(super) fn is_need_assumed<'a>(&self, names: impl Iterator<Item = &'a str>) -> bool {
        let noticed = names.filter_map(|name| self.services.get(name)).filter(|service| service.is_noticed);
        noticed.map(|service| service.is_need_assumed).min() == Some(true)
    }

    pub(super) fn name_of(&self, id: ServiceId) -> Option<&String> {
        self.services.iter().find(|(_, service)| service.id == id).map(|(name, _)| name)
    }

    pub(super) fn names(&self) -> Names<'_> {
        Names(self.input.stack.as_deref())
    }

    /// Finds the services that have no task as it is. Neither they nor those that are broken in the dump are judged.
    fn find_dead(&mut self, cluster: &Cluster) {
        let broken = self.input.broken_services();
        self.dead.retain(|name, _| !broken.contains(name));
        self.idle.retain(|name| !broken.contains(name));
        self.repeating.retain(|name| !broken.contains(name));
        for (name, service) in &mut self.services {
            service.is_judged &= !broken.contains(name);
            if !self.idle.contains(name) {
                continue;
            }
            let Some(failure) = dead::task_failure(cluster, service.id, self.is_assumed) else { continue };
            // Assumed nodes and unknown values prove nothing.
            let waits_for_assumed_node =
                self.input.assumes_nodes_of(&service.spec) && failure.symptom == Symptom::Wait;
            if !waits_for_assumed_node && !self.input.unknown.is_in(&failure.error) {
                service.is_judged = false;
                self.dead.insert(name.clone(), failure);
            }
        }
        self.idle.retain(|name| !self.dead.contains_key(name));
    }

    /// Marks the services for which the dump does not show that they run on the node with their data.
    fn find_unclear_data(&mut self) {
        let hostnames: SortedMap<_, _> =
            self.setup.hosts.values().map(|host| (&host.name, hostname_of(host))).collect();
        for (name, nodes) in data_nodes::of(&self.input.dump).into_iter().filter(|_| !self.input.is_assumed) {
            let Some(service) = self.services.get_mut(&name).filter(|service| service.can_leave_data) else {
                continue;
            };
            let has_stayed = service.hosts.iter().all(|host| nodes.now.contains(hostnames[host]));
            service.unclear_data = (!nodes.is_certain() || !has_stayed).then(|| nodes.history(&name));
        }
    }
}

/// The longest time until a program listens, plus the longest `poll` of a proxy, rounded up to whole seconds.
fn warm_up_time(setup: &Setup, poll: Option<SimDuration>) -> SimDuration {
    let profiles =
        existing(setup).map(|create| setup.images.profile(&create.spec.task.container.image, HostId(0)));
    let listens_after = profiles.map(|profile| profile.server.listens_after).max();
    secs((poll.unwrap_or_default() + listens_after.unwrap_or_default()).as_nanos().div_ceil(1_000_000_000))
}

/// Runs a new cluster until its managers are idle and `warm_up` has passed. Fails if the swarm has no quorum.
fn settled_cluster(setup: &Arc<Setup>, warm_up: SimDuration, keep: Keep) -> Result<Cluster, PlanError> {
    let mut cluster = start_cluster(Arc::clone(setup), 0, keep);
    cluster.run_for(SimTime::from_secs(1).since(cluster.now()));
    bring_up(&mut cluster);
    cluster.run_for(warm_up + secs(1));
    let managers_down = setup.managers().filter(|host| setup.initial_state.down.contains(host)).count();
    if cluster.leader().is_none() || managers_down * 2 >= setup.managers().count() {
        return Err(PlanError::refused(
            "the swarm has no leader, because too many of its managers are down",
            "bring them back, and make a new dump; `swarm-sim doctor` says more",
        ));
    }
    Ok(cluster)
}

fn existing_services(setup: &Setup) -> Vec<&ServiceCreate> {
    existing(setup).collect()
}

fn hostname_of(host: &HostSetup) -> &String {
    host.hostname.as_ref().unwrap_or(&host.name)
}

fn ready_hosts(cluster: &Cluster, setup: &Setup) -> Vec<Host> {
    let ready = setup.hosts.values().filter(|host| cluster.node(&host.name) == Some(NodeState::Ready));
    let host = |host: &HostSetup| {
        let hostname = hostname_of(host);
        let (key, argument) =
            match setup.hosts.values().filter(|other| hostname_of(other) == hostname).count() {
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

/// True if a service runs once, or is stated to run periodically. Whether others do is left to their tasks.
pub(super) fn is_meant_to_end(service: &Service) -> bool {
    let role = &service.profile.role;
    role.value == Role::RunsOnce || role.value != Role::Serves && role.clue == Clue::Stated
}

/// All services but jobs, by name.
fn services(
    cluster: &Cluster,
    setup: &Setup,
    profiles: &Profiles,
    long_run: Option<&LongRun>,
) -> SortedMap<String, Service> {
    let view = cluster.simulation().view();
    let Some(store) = cluster.store() else { return SortedMap::new() };
    let name_of = |host: HostId| view.host_name(host).to_owned();
    let service = |stored: &Arc<sim_core::model::Service>| {
        let name = stored.name();
        let spec = &stored.spec;
        let profile = profiles.get(name)?;
        let container = &spec.task.container;
        let second_writer = setup.data_of(&container.image).and_then(|data| data.second_writer);
        let hosts = trial::hosts_of(cluster, name);
        let eligible: Vec<String> =
            eligible_nodes(stored, store, view.seed()).map(|node| name_of(node.host)).collect();
        let storages = || cluster.volumes().replicas_of(name).map(|replica| replica.copy.storage);
        let has_local_data = profile.data.value.matters() && storages().any(sharing::is_local);
        let service = Service {
            id: stored.id,
            can_leave_data: has_local_data && eligible.iter().any(|host| !hosts.contains(host)),
            spec: Arc::clone(spec),
            hosts,
            eligible,
            is_exiting: long_run.is_some_and(|long_run| long_run.exiting.contains(&stored.id)),
            unclear_data: None,
            is_judged: false,
            is_proxy: label_proxy(spec, setup).is_some(),
            profile: profile.clone(),
            has_data: profile.data.value.is_protected(),
            has_shared_data: storages().any(sharing::is_shared),
            is_database: second_writer.is_some_and(|writer| writer != SecondWriter::Shares)
                && profile.data.value == Data::Lasting,
            has_users: false,
            has_fixed_users: false,
            is_data_needed: false,
            is_noticed: false,
            is_need_assumed: false,
            serves_only_admins: false,
        };
        Some((name.to_owned(), service))
    };
    store.services().filter(|service| !service.spec.mode.is_job()).filter_map(service).collect()
}
