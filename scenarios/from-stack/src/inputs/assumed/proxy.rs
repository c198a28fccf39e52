//! The proxy that the labels of a stack ask for, if neither the stack nor the dump has it.
use std::sync::Arc;

use scenarios::known_images;
use scenarios::sites::{ASSUMED_PREFIX, label_proxy, published_ports};
use sim_core::kernel::SortedSet;
use sim_core::model::command::{ClientWait, NetworkReference, ServiceCreate, StackDeploy};
use sim_core::model::setup::{ExistingService, ExistingTask, ImageSetup, ProxyKind, ProxySetup, SwarmPart};
use sim_core::model::{
    Annotations, Availability, ContainerSpec, EndpointSpec, Labels, Placement, PortConfig, PublishMode,
    ServiceMode, ServiceSpec, Setup, TaskSpec, TaskState,
};
use sim_core::proxy::traefik::keys::{PORT, Section};
use sim_core::proxy::traefik::labels::TraefikLabels;
use sim_core::proxy::{poll_interval, requests_for};

use crate::assumption::Assumption;
use crate::words::{belongs, key, list, plain, span};

/// Up to this many nodes, an assumed proxy runs on each, so that it favours none in the placement of other tasks. In larger
/// clusters it runs on the managers.
const NODES_MAX: usize = 16;
/// Parts of the names that networks of proxies usually have.
const NETWORK_WORDS: [&str; 8] = ["traefik", "caddy", "proxy", "public", "edge", "ingress", "front", "web"];

/// The display name of an assumed proxy.
pub fn proxy_name(kind: ProxyKind) -> &'static str {
    if kind == ProxyKind::Traefik { "Traefik" } else { "Caddy" }
}

/// Makes the proxies of a dump work as proxies, and adds each kind of proxy that labels ask for and that is missing. Its
/// images must have been described. `deploys` are the new files, and then the old ones.
///
/// An assumed proxy is in another stack. It has every entry point, and the middlewares that the stack uses but does not
/// define. Of several networks, it takes one that works.
pub fn proxy(setup: &mut Setup, deploys: &[&StackDeploy]) -> Vec<Assumption> {
    let Some(stack) = deploys.first().map(|deploy| deploy.stack.as_str()) else { return Vec::new() };
    let existing = setup.initial.existing.services.iter().map(|service| service.create.clone());
    let (running, others): (Vec<_>, Vec<_>) =
        existing.partition(|create| belongs(&create.spec.annotations.labels, stack));
    let stack_services: Vec<&ServiceCreate> =
        deploys.iter().flat_map(|deploy| &deploy.services).chain(&running).collect();
    let mut assumptions = Vec::new();
    for kind in [ProxyKind::Traefik, ProxyKind::Caddy] {
        let program = ProxySetup::new(kind);
        let mut create = service(kind);
        let is_routed = |candidate: &&ServiceCreate| {
            !requests_for(&program, &create.spec.task.container, &candidate.spec).is_empty()
        };
        let routed: Vec<&ServiceCreate> = stack_services.iter().copied().filter(is_routed).collect();
        if routed.is_empty() {
            continue;
        }
        describe_proxies(setup, &others);
        let all = || stack_services.iter().copied().chain(&others);
        if all().any(|create| label_proxy(&create.spec, setup).is_some_and(|proxy| proxy.kind == kind)) {
            continue;
        }
        let networks = networks(setup, &routed, deploys);
        if networks.is_empty() {
            continue;
        }
        let attach =
            |name: &String| NetworkReference { network: name.clone(), ..NetworkReference::default() };
        create.networks = networks.iter().map(attach).collect();
        let port = free_port(setup, &stack_services);
        create.spec.endpoint = Some(EndpointSpec { ports: vec![port], ..EndpointSpec::default() });
        if kind == ProxyKind::Traefik {
            create.spec.annotations.labels = missing_middlewares(&stack_services, &others);
        }
        let poll = span(poll_interval(&program, &create.spec.task.container).unwrap_or_default());
        let name = proxy_name(kind);
        let on = plain(&list(&networks.iter().collect::<Vec<_>>()));
        let subjects: SortedSet<&str> =
            routed.iter().map(|service| key(stack, &service.spec.annotations.name)).collect();
        assumptions.push(Assumption {
            code: "proxy",
            subjects: subjects.into_iter().map(plain).collect(),
            text: format!("{name} is assumed to run in another stack, on {on}, and to poll every {poll}."),
        });
        add(setup, create, program);
    }
    assumptions
}

/// Lets those services act as proxies that run a known proxy image, unless they do already.
fn describe_proxies(setup: &mut Setup, services: &[ServiceCreate]) {
    let specs = services.iter().map(|create| &create.spec);
    let undescribed =
        specs.filter(|spec| super::polling_kind(spec).is_some() && label_proxy(spec, setup).is_none());
    let undescribed: Vec<ServiceSpec> = undescribed.cloned().collect();
    known_images::describe(setup, &undescribed, &|_| false);
}

/// The port of an assumed proxy: in host mode, with the highest number that no service publishes.
fn free_port(setup: &Setup, stack_services: &[&ServiceCreate]) -> PortConfig {
    let existing = setup.initial.existing.services.iter().map(|service| &service.create);
    let ports =
        stack_services.iter().copied().chain(existing).flat_map(|create| published_ports(&create.spec));
    let taken: SortedSet<u16> = ports.map(|port| port.published).collect();
    let published_port = (1..=u16::MAX).rfind(|port| !taken.contains(port)).unwrap_or_default();
    PortConfig { target_port: 80, published_port, publish_mode: PublishMode::Host, ..PortConfig::default() }
}

/// The service of a proxy, without networks and ports.
fn service(kind: ProxyKind) -> ServiceCreate {
    let name = format!("{ASSUMED_PREFIX}{}", kind.name());
    // With these flags, the proxy asks any manager, and nothing is known about its other settings.
    let flag = if kind == ProxyKind::Traefik { "--configFile=traefik.yml" } else { "--mode=server" };
    let container =
        ContainerSpec { image: name.clone(), args: vec![flag.to_owned()], ..ContainerSpec::default() };
    let spec = ServiceSpec {
        annotations: Annotations { name, labels: Labels::new() },
        task: Arc::new(TaskSpec { container, ..TaskSpec::default() }),
        mode: ServiceMode::Global,
        update: None,
        rollback: None,
        endpoint: None,
    };
    ServiceCreate { spec, networks: Vec::new(), wait: ClientWait::Detach, resolve_image: false }
}

/// Lets a proxy run from the start.
fn add(setup: &mut Setup, mut create: ServiceCreate, program: ProxySetup) {
    let is_everywhere = setup.hosts.iter().count() <= NODES_MAX;
    if !is_everywhere {
        let constraints = vec!["node.role==manager".to_owned()];
        Arc::make_mut(&mut create.spec.task).placement =
            Some(Placement { constraints, ..Placement::default() });
    }
    let hosts = setup.hosts.iter().filter(|(_, host)| {
        let fits = host.part == SwarmPart::Manager || is_everywhere && host.part == SwarmPart::Worker;
        fits && host.availability == Availability::Active
    });
    let tasks =
        hosts.map(|(host, _)| ExistingTask { host, state: TaskState::Running, ..ExistingTask::default() });
    let tasks = tasks.collect();
    let image = create.spec.task.container.image.clone();
    setup.images.listed.insert(image.clone(), ImageSetup::default());
    setup.proxies.insert(image, program);
    setup.initial.existing.services.push(ExistingService { create, previous: None, update: None, tasks });
}

/// The networks on which a proxy reaches these services. One that the old files create exists from the start, then.
fn networks(setup: &mut Setup, routed: &[&ServiceCreate], deploys: &[&StackDeploy]) -> SortedSet<String> {
    let existing = &mut setup.initial.existing.networks;
    let is_external = |name: &&String| deploys.iter().any(|deploy| deploy.external_networks.contains(name));
    let mut networks = SortedSet::new();
    for service in routed {
        let attached = || service.networks.iter().map(|network| &network.network);
        let label = TraefikLabels::of(&service.spec.annotations.labels).option("network", None);
        let is_named = |name: &&String| label.is_some_and(|(_, named)| named == *name);
        let is_usual = |name: &&String| NETWORK_WORDS.iter().any(|word| name.to_lowercase().contains(word));
        let guesses: [Vec<&String>; 4] = [
            attached().filter(is_named).collect(),
            attached().filter(is_external).filter(is_usual).collect(),
            attached().filter(is_external).collect(),
            attached().filter(is_usual).collect(),
        ];
        networks.extend(guesses.into_iter().find(|guess| !guess.is_empty()).into_iter().flatten().cloned());
    }
    let old = deploys.iter().skip(1).flat_map(|deploy| &deploy.networks);
    for network in old.filter(|network| networks.contains(&network.annotations.name)) {
        if existing.iter().all(|known| known.annotations.name != network.annotations.name) {
            existing.push(network.clone());
        }
    }
    networks.retain(|name| existing.iter().any(|known| known.annotations.name == *name));
    networks
}

/// Labels that define the middlewares to which routers refer, and which no known service defines.
fn missing_middlewares(stack_services: &[&ServiceCreate], others: &[ServiceCreate]) -> Labels {
    let mut used = SortedSet::new();
    let mut defined = SortedSet::new();
    for create in stack_services.iter().copied().chain(others) {
        let labels = TraefikLabels::of(&create.spec.annotations.labels);
        defined.extend(labels.all(Section::Middlewares).map(|(name, _)| name.to_owned()));
        let names = labels.used_middlewares().filter_map(|name| name.split('@').next());
        used.extend(names.filter(|name| !name.is_empty()).map(str::to_ascii_lowercase));
    }
    let missing = used.difference(&defined).map(|name| (Section::Middlewares.key(name, "compress"), "true"));
    // Traefik skips a service without a port.
    let port = (Section::Services.key(&format!("{ASSUMED_PREFIX}traefik"), PORT), "80");
    missing.chain([port]).map(|(key, value)| (key, value.to_owned())).collect()
}
