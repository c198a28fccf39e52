//! What an audit lets happen to a cluster.
use from_stack::words::grouped;
use scenarios::budget::Share;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::image::ImageReference;
use sim_core::model::setup::image_name;
use sim_core::model::{Availability, ServiceMode};
use trials::Action;

use super::model::{Host, Model, Service};
use super::trial::RATE;

/// For about so long, users send requests in all trials of one host together.
const SECONDS_PER_HOST: u64 = 300;
/// The fewest hosts that are tried with requests.
const HOSTS_WITH_USERS_MIN: u64 = 5;

/// A kind of event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// Nothing happens.
    #[default]
    Nothing,
    /// Hosts lose power, and come back when the cluster has settled.
    Loss,
    /// Nodes are drained, and become active again when the cluster has settled.
    Drain,
    /// All hosts lose power, and start together.
    ColdStart,
    /// The engines of all hosts with tasks shut down gracefully, and start again.
    EngineRestart,
    /// The tasks of services fail once more than their restart policy allows, and are back in between.
    TaskFailures,
    /// The tasks of services with data are replaced.
    Update,
    /// Services get an image that exits with an error.
    BrokenImage,
    /// Services get a tag that does not exist.
    MissingImage,
}

impl Kind {
    /// True if hosts or engines go down together, and come back at once.
    pub(super) fn is_restart(self) -> bool {
        matches!(self, Kind::ColdStart | Kind::EngineRestart)
    }

    /// The tag of the image that it deploys.
    pub(super) fn bad_tag(self) -> Option<&'static str> {
        match self {
            Kind::BrokenImage => Some("broken"),
            Kind::MissingImage => Some("missing"),
            Kind::Nothing
            | Kind::Loss
            | Kind::Drain
            | Kind::ColdStart
            | Kind::EngineRestart
            | Kind::TaskFailures
            | Kind::Update => None,
        }
    }
}

/// Something that is tried on a fork.
#[derive(Clone, Debug, Default)]
pub(super) struct Event {
    pub(super) kind: Kind,
    /// The hosts that it hits.
    pub(super) hosts: Vec<String>,
    /// Hosts with the same role and the same kinds of tasks as its only host, for which it stands.
    pub(super) alike: Vec<String>,
    /// The node label that all its hosts have, and the value.
    pub(super) zone: Option<(String, String)>,
    /// The services that it updates, or whose tasks fail.
    pub(super) services: Vec<String>,
    /// How often those tasks fail.
    pub(super) failures: u64,
    /// True if their nodes are drained for a moment instead.
    pub(super) are_drained: bool,
    /// The nodes that take no new tasks meanwhile.
    pub(super) paused: Vec<String>,
    /// True if all registries are away meanwhile.
    pub(super) lacks_registry: bool,
    /// True if the budget affords no requests for it.
    pub(super) omits_users: bool,
    /// The index of the [other placement](super::leader) in which it is tried. None for that of the model.
    pub(super) placement: Option<usize>,
    /// The seed of its cluster. Zero for a first trial.
    pub(super) seed: u64,
    /// The index of the event that it repeats with another seed.
    pub(super) original: Option<usize>,
}

impl Event {
    pub(super) fn of(kind: Kind) -> Self {
        Event { kind, ..Event::default() }
    }

    /// True if it is tried with the placement and the seed of the model.
    pub(super) fn is_first_trial(&self) -> bool {
        self.placement.is_none() && self.original.is_none()
    }

    /// False if only tasks and data are judged in it.
    pub(super) fn has_users(&self) -> bool {
        !self.omits_users && !matches!(self.kind, Kind::Update | Kind::EngineRestart | Kind::TaskFailures)
    }

    /// True if it ends all tasks of a service at once, so that only a lasting outage is harm.
    pub(super) fn ends_all_tasks(&self) -> bool {
        self.kind.is_restart() || self.kind == Kind::TaskFailures
    }

    /// The hosts that it hits or stands for.
    pub(super) fn all_hosts(&self) -> impl Iterator<Item = &String> {
        self.hosts.iter().chain(&self.alike)
    }

    /// True if it hits a single host.
    pub(super) fn hits_one_host(&self) -> bool {
        matches!(self.kind, Kind::Loss | Kind::Drain) && self.zone.is_none()
    }

    /// True if it is the loss of the leader alone.
    pub(super) fn loses_leader(&self, model: &Model) -> bool {
        self.kind == Kind::Loss && self.hits_one_host() && self.hosts.first() == model.leader.as_ref()
    }

    /// True if `other` is a part of this event: the same fault with a working registry, or on one host of its zone.
    pub(super) fn contains(&self, other: &Event) -> bool {
        let hits = |host: &String| self.hosts.contains(host);
        match (self.lacks_registry, &self.zone) {
            _ if other.lacks_registry || other.kind != self.kind => false,
            (true, _) => other.hosts == self.hosts,
            (false, Some(_)) => other.hits_one_host() && other.all_hosts().any(hits),
            (false, None) => false,
        }
    }

    /// The actions that cause it.
    pub(super) fn actions(&self, model: &Model) -> Vec<Action> {
        let mut actions = self.set_registries(model, false);
        actions.extend(set_availability(model, &self.paused, Availability::Pause));
        match self.kind {
            Kind::Nothing => {}
            Kind::Loss | Kind::ColdStart => actions.push(Action::Crash(self.hosts.clone())),
            Kind::EngineRestart => actions.push(Action::Stop(self.hosts.clone())),
            Kind::Drain => actions.extend(set_availability(model, &self.hosts, Availability::Drain)),
            Kind::TaskFailures if self.are_drained => {
                actions.extend(self.set_eligible_nodes(model, Availability::Drain))
            }
            Kind::TaskFailures => actions
                .extend(self.services.iter().flat_map(|name| task_names(model, name)).map(Action::KillTask)),
            Kind::Update => actions.extend(self.services.iter().cloned().map(Action::ForceUpdate)),
            Kind::BrokenImage | Kind::MissingImage => {
                for service in &self.services {
                    let image = bad_image(&model.services[service].spec.task.container.image, self.kind);
                    actions.push(Action::Release { service: service.clone(), image });
                }
            }
        }
        actions
    }

    /// The actions that end the event. Empty if only an operator can end it.
    pub(super) fn repairs(&self, model: &Model) -> Vec<Action> {
        match self.kind {
            _ if self.lacks_registry => self.set_registries(model, true),
            Kind::Loss => vec![self.restart()],
            Kind::Drain => set_availability(model, &self.hosts, Availability::Active),
            Kind::Nothing
            | Kind::ColdStart
            | Kind::EngineRestart
            | Kind::TaskFailures
            | Kind::Update
            | Kind::BrokenImage
            | Kind::MissingImage => Vec::new(),
        }
    }

    /// Sets the availability of all nodes that could take a task of its services.
    pub(super) fn set_eligible_nodes(&self, model: &Model, availability: Availability) -> Vec<Action> {
        let hosts: SortedSet<&String> =
            self.services.iter().flat_map(|name| &model.services[name].eligible).collect();
        set_availability(model, &Vec::from_iter(hosts.into_iter().cloned()), availability)
    }

    /// Starts its hosts or their engines again.
    pub(super) fn restart(&self) -> Action {
        Action::Restart(self.hosts.clone())
    }

    /// The actions that take the registries of all images down, or bring them back. Empty unless the event lacks the registry.
    fn set_registries(&self, model: &Model, is_reachable: bool) -> Vec<Action> {
        let images = model.services.values().map(|service| &service.spec.task.container.image);
        let images = images.filter(|_| self.lacks_registry).filter_map(|image| ImageReference::parse(image));
        let names: SortedSet<&str> = images.map(ImageReference::registry).collect();
        names.into_iter().map(|name| Action::Registry { name: name.to_owned(), is_reachable }).collect()
    }
}

/// The name of each replica of a service, as faults take it.
fn task_names(model: &Model, name: &str) -> Vec<String> {
    let service = &model.services[name];
    match service.spec.mode == ServiceMode::Global {
        true => service.hosts.iter().map(|host| format!("{name}.{host}")).collect(),
        false => (1..=service.hosts.len()).map(|slot| format!("{name}.{slot}")).collect(),
    }
}

/// The commands that set the availability of `hosts`. Nodes that were not active before the event are left alone.
fn set_availability(model: &Model, hosts: &[String], availability: Availability) -> Vec<Action> {
    let is_hit = |host: &&Host| host.availability == Availability::Active && hosts.contains(&host.name);
    let action = |host: &Host| Action::SetAvailability { node: host.argument.clone(), availability };
    model.hosts.iter().filter(is_hit).map(action).collect()
}

/// The reference that a bad release deploys in place of an image.
pub(super) fn bad_image(image: &str, kind: Kind) -> String {
    format!("{}:{}", image_name(image), kind.bad_tag().unwrap_or_default())
}

/// All events but the loss of a host without a registry, which is only tried where tasks have moved.
pub(super) fn all(model: &Model) -> Vec<Event> {
    let mut events = host_events(model);
    events.extend(update_events(model));
    let judged = model.services.values().filter(|service| service.is_judged);
    let hosts: SortedSet<String> = judged.flat_map(|service| service.hosts.clone()).collect();
    if !hosts.is_empty() {
        events.push(Event { hosts: Vec::from_iter(hosts), ..Event::of(Kind::EngineRestart) });
    }
    let judged = model.services.iter().filter(|(_, service)| service.is_judged);
    for (attempts, services) in
        grouped(judged.filter_map(|(name, service)| Some((service.lasting_attempts()?, name.clone()))))
    {
        events.push(Event { services, failures: attempts + 1, ..Event::of(Kind::TaskFailures) });
    }
    let moving_once =
        model.services.iter().filter(|(_, service)| service.is_judged && service.moves_only_once());
    let services: Vec<String> = moving_once.map(|(name, _)| name.clone()).collect();
    if !services.is_empty() {
        events.push(Event { services, failures: 2, are_drained: true, ..Event::of(Kind::TaskFailures) });
    }
    events
}

/// The loss and the drain of each kind of host and of each zone, and cold starts with and without the registry.
fn host_events(model: &Model) -> Vec<Event> {
    let mut losses = Vec::new();
    for mut hosts in alike_hosts(model) {
        let alike = hosts.split_off(1);
        losses.push(Event { hosts, alike, ..Event::of(Kind::Loss) });
    }
    omit_users_beyond_budget(&mut losses, model);
    for (zone, hosts) in zones(model) {
        losses.push(Event { hosts, zone: Some(zone), ..Event::of(Kind::Loss) });
    }
    let mut events = Vec::new();
    for loss in losses {
        let drain = Event { kind: Kind::Drain, ..loss.clone() };
        events.push(loss);
        if !drain.actions(model).is_empty() {
            events.push(drain);
        }
    }
    let all_hosts: Vec<String> = model.hosts.iter().map(|host| host.name.clone()).collect();
    for lacks_registry in [false, true] {
        events.push(Event { hosts: all_hosts.clone(), lacks_registry, ..Event::of(Kind::ColdStart) });
    }
    events
}

/// Leaves requests to as many losses of single hosts as the budget affords: first the leader, then the hosts at which users enter.
fn omit_users_beyond_budget(losses: &mut [Event], model: &Model) {
    if model.sites.is_empty() {
        return;
    }
    // Beside the requests, each node takes about one step of gossip a second.
    let work = (model.sites.len() as u64 * RATE + model.hosts.len() as u64) * SECONDS_PER_HOST;
    let affordable = Share::AuditedHosts.runs(work).max(HOSTS_WITH_USERS_MIN);
    let entries = model.sites.iter().map(|site| &model.services[&site.entry]);
    let entrances: SortedSet<&String> = entries
        .filter(|entry| entry.is_proxy || entry.has_fixed_users)
        .flat_map(|entry| &entry.hosts)
        .collect();
    let mut by_need: Vec<&mut Event> = losses.iter_mut().collect();
    by_need.sort_indirect_by_key(|loss| (!loss.loses_leader(model), !entrances.contains(&loss.hosts[0])));
    by_need.into_iter().skip(affordable as usize).for_each(|loss| loss.omits_users = true);
}

/// Forced updates of the services with data, and bad releases of all judged services.
fn update_events(model: &Model) -> Vec<Event> {
    let services_where = |is_wanted: &dyn Fn(&Service) -> bool| -> Vec<String> {
        let wanted = model.services.iter().filter(|(_, service)| service.is_judged && is_wanted(service));
        wanted.map(|(name, _)| name.clone()).collect()
    };
    let mut events = Vec::new();
    let mut add_event = |kind, services: Vec<String>| {
        events.extend((!services.is_empty()).then(|| Event { services, ..Event::of(kind) }));
    };
    add_event(Kind::Update, services_where(&|service| service.has_data));
    for kind in [Kind::BrokenImage, Kind::MissingImage] {
        // A broken proxy would hide what the services behind it do. A task that fails on a node can make
        // the paused update of a global service go on there. A service that depends on others would suffer from their releases.
        let is_alone = |service: &Service| {
            service.is_proxy || service.spec.mode == ServiceMode::Global || depends_on_others(model, service)
        };
        services_where(&is_alone).into_iter().for_each(|name| add_event(kind, vec![name]));
        add_event(kind, services_where(&|service| !is_alone(service)));
    }
    // The scheduler prefers another node for the new task, which hides what happens if the two tasks meet.
    for name in services_where(&|service| service.can_leave_data && service.starts_first()) {
        let service = &model.services[&name];
        let paused = service.eligible.iter().filter(|host| !service.hosts.contains(host)).cloned().collect();
        events.push(Event { services: vec![name], paused, ..Event::of(Kind::Update) });
    }
    events
}

/// True if the image of a service needs other services, or forwards requests to them.
fn depends_on_others(model: &Model, service: &Service) -> bool {
    let image = &service.spec.task.container.image;
    let needs = model.setup.needs_of(image);
    !needs.start.is_empty() || !needs.health.is_empty() || model.setup.proxy_of(image).is_some()
}

/// The hosts in groups with the same role and the same tasks. The leader is alone.
fn alike_hosts(model: &Model) -> Vec<Vec<String>> {
    let mut tasks: SortedMap<&str, Vec<&str>> = SortedMap::new();
    for (name, service) in &model.services {
        service.hosts.iter().for_each(|host| tasks.entry(host).or_default().push(name));
    }
    let keyed = model.hosts.iter().map(|host| {
        let is_leader = model.leader.as_ref() == Some(&host.name);
        let is_active = host.availability == Availability::Active;
        ((is_leader, host.is_manager, is_active, tasks.remove(host.name.as_str())), host.name.clone())
    });
    grouped(keyed).into_iter().map(|(_, hosts)| hosts).collect()
}

/// The zones that have several hosts but not all, each as its label and value with its hosts. An assumed cluster has
/// none.
fn zones(model: &Model) -> Vec<((String, String), Vec<String>)> {
    let labels = scenarios::zones::labels(&model.setup);
    let mut zones: SortedMap<_, Vec<String>> = SortedMap::new();
    for host in model.hosts.iter().filter(|_| !model.is_assumed) {
        for (label, value) in host.labels.iter().filter(|(label, _)| labels.contains(&label.as_str())) {
            zones.entry((label.clone(), value.clone())).or_default().push(host.name.clone());
        }
    }
    let mut seen = SortedSet::new();
    zones.retain(|_, hosts| (2..model.hosts.len()).contains(&hosts.len()) && seen.insert(hosts.clone()));
    zones.into_iter().collect()
}
