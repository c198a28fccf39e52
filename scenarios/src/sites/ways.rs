//! Who sends requests to the services of a stack: users, to published ports and through the proxies that labels name, and
//! the services that name them.
use reports::analysis::sites::key_in_stack;
use sim_core::kernel::{SimDuration, SortIndirect, SortedSet};
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::model::setup::{ProxyKind, ProxySetup, RequestUrl};
use sim_core::model::{PortConfig, PublishMode, ServiceSpec, Setup, TransportProtocol};
use sim_core::proxy::{poll_interval, requests_for};

use super::roles::wants_tasks;
use crate::calls::{self, Call};
use crate::profile::names::label_proxy;
use crate::profile::runs_once;

/// The prefix of the service name and the image name of an assumed proxy.
pub const ASSUMED_PREFIX: &str = "assumed-";
/// The ports that get the requests for a route if it applies on several, the best first.
const WEB_PORTS: [u16; 2] = [80, 443];

/// A source of requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// The full name of the service that answers.
    pub service: String,
    /// How the requests get there.
    pub way: Way,
}

/// How requests get to a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Way {
    /// From outside, to a port that it publishes.
    Port(Port),
    /// From outside, through a proxy.
    Route(Route),
    /// From another service.
    Call(Call),
}

/// A published TCP port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Port {
    /// The port on the hosts.
    pub published: u16,
    /// The port in the container.
    pub target: u16,
    /// Whether all nodes have it, or only those with a task.
    pub mode: PublishMode,
}

/// A route that labels ask a proxy for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// The full name of the proxy's service.
    pub proxy: String,
    /// Which proxy it is.
    pub kind: ProxyKind,
    /// True if neither the stack nor the dump has the proxy.
    pub is_assumed: bool,
    /// The port of the proxy that gets the requests.
    pub port: Port,
    /// An address that the route matches.
    pub url: RequestUrl,
    /// The port of the service, if its labels name exactly one.
    pub target: Option<u16>,
    /// The time between two polls of the proxy. Zero if it polls only once.
    pub poll: SimDuration,
}

/// The sources for the services of a stack: ports, then routes, then calls. The services of other stacks in the set-up can be
/// proxies and callers. Jobs and services without replicas get no requests, and programs that run once take no part in calls.
pub fn request_sources(stack: &str, services: &[&ServiceCreate], setup: &Setup) -> Vec<Source> {
    let all = with_other_stacks(stack, services, setup);
    let mut sources = entrances(services, &all, setup);
    let names: SortedSet<&String> = services.iter().map(|create| &create.spec.annotations.name).collect();
    let lasting: Vec<&ServiceCreate> =
        all.into_iter().filter(|create| !runs_once(&create.spec, setup)).collect();
    for call in calls::of(&lasting).into_iter().filter(|call| names.contains(&call.service)) {
        sources.push(Source { service: call.service.clone(), way: Way::Call(call) });
    }
    sources
}

/// The services of a stack and those of the other stacks in the set-up, without jobs and services that have no replicas.
pub(super) fn with_other_stacks<'a>(
    stack: &str,
    services: &[&'a ServiceCreate],
    setup: &'a Setup,
) -> Vec<&'a ServiceCreate> {
    let names: SortedSet<&String> = services.iter().map(|create| &create.spec.annotations.name).collect();
    let mut all = services.to_vec();
    for service in &setup.initial.existing.services {
        let annotations = &service.create.spec.annotations;
        if annotations.labels.get(STACK_LABEL).is_none_or(|label| label != stack)
            && !names.contains(&annotations.name)
        {
            all.push(&service.create);
        }
    }
    all.retain(|create| wants_tasks(&create.spec));
    all
}

/// The ports of `services`, and then their routes through the proxies among `all`.
pub(super) fn entrances(services: &[&ServiceCreate], all: &[&ServiceCreate], setup: &Setup) -> Vec<Source> {
    let proxies: Vec<(&ServiceCreate, &ProxySetup)> =
        all.iter().filter_map(|create| Some((*create, label_proxy(&create.spec, setup)?))).collect();
    let (mut direct, mut routed) = (Vec::new(), Vec::new());
    for create in services.iter().filter(|create| wants_tasks(&create.spec)) {
        let source = |way| Source { service: create.spec.annotations.name.clone(), way };
        direct.extend(published_ports(&create.spec).into_iter().map(Way::Port).map(source));
        routed.extend(routes(create, &proxies).into_iter().map(Way::Route).map(source));
    }
    direct.append(&mut routed);
    direct
}

/// True if a service stands for a proxy that neither the stack nor the dump has.
pub fn is_assumed_proxy(spec: &ServiceSpec) -> bool {
    spec.annotations.name.starts_with(ASSUMED_PREFIX) && spec.task.container.image == spec.annotations.name
}

impl Source {
    /// The service and the port to which users connect. None for a call.
    pub fn entry(&self) -> Option<(&String, Port)> {
        match &self.way {
            Way::Port(port) => Some((&self.service, *port)),
            Way::Route(route) => Some((&route.proxy, route.port)),
            Way::Call(_) => None,
        }
    }

    /// Its route, if its requests go through a proxy.
    pub fn route(&self) -> Option<&Route> {
        match &self.way {
            Way::Route(route) => Some(route),
            Way::Port(_) | Way::Call(_) => None,
        }
    }

    /// The way of its requests: `shop.example -> traefik -> web:8000`. A path may be secret, and is left out.
    pub fn path(&self, stack: &str) -> String {
        let service = key_in_stack(stack, &self.service);
        let end =
            |port: Option<u16>| port.map_or_else(|| service.to_owned(), |port| format!("{service}:{port}"));
        reports::on_one_line(&match &self.way {
            Way::Port(port) => format!("port {} -> {}", port.published, end(Some(port.target))),
            Way::Route(route) if route.is_assumed => {
                format!("{} -> {} (assumed) -> {}", route.url.host, route.kind.name(), end(route.target))
            }
            Way::Route(route) => {
                format!(
                    "{} -> {} -> {}",
                    route.url.host,
                    key_in_stack(stack, &route.proxy),
                    end(route.target)
                )
            }
            Way::Call(call) => format!("{} -> {}", key_in_stack(stack, &call.caller), end(call.port)),
        })
    }
}

impl Port {
    /// Converts a TCP port with a fixed published number. None for any other port.
    pub fn of(port: &PortConfig) -> Option<Self> {
        let published = port.published_port;
        let target = port.target_port;
        let mode = port.publish_mode;
        (port.protocol == TransportProtocol::Tcp && published > 0).then_some(Port { published, target, mode })
    }
}

/// The TCP ports that a service publishes under a number of its own choice.
pub fn published_ports(service: &ServiceSpec) -> Vec<Port> {
    service.endpoint.iter().flat_map(|endpoint| &endpoint.ports).filter_map(Port::of).collect()
}

/// The routes to a service, one for each URL. Of several proxies, those on its networks come first.
fn routes(service: &ServiceCreate, proxies: &[(&ServiceCreate, &ProxySetup)]) -> Vec<Route> {
    let is_apart = |proxy: &ServiceCreate| {
        !proxy
            .networks
            .iter()
            .any(|of_proxy| service.networks.iter().any(|of_service| of_service.network == of_proxy.network))
    };
    let mut proxies = proxies.to_vec();
    proxies.sort_indirect_by_key(|(proxy, _)| is_apart(proxy));
    let mut routes: Vec<Route> = Vec::new();
    let mut urls = SortedSet::new();
    for (proxy, setup) in proxies {
        let container = &proxy.spec.task.container;
        let ports = published_ports(&proxy.spec);
        for request in requests_for(setup, container, &service.spec) {
            let applies =
                |port: &&Port| request.ports.as_ref().is_none_or(|targets| targets.contains(&port.target));
            let rank =
                |port: &&Port| WEB_PORTS.iter().position(|web| *web == port.target).unwrap_or(usize::MAX);
            let Some(port) = ports.iter().filter(applies).min_by_key(rank) else { continue };
            if urls.insert((request.url.host.clone(), request.url.path.clone())) {
                routes.push(Route {
                    proxy: proxy.spec.annotations.name.clone(),
                    kind: setup.kind,
                    is_assumed: is_assumed_proxy(&proxy.spec),
                    port: *port,
                    url: request.url,
                    target: request.target,
                    poll: poll_interval(setup, container).unwrap_or_default(),
                });
            }
        }
    }
    routes
}
