//! Who sends requests to the services of a stack: users, to published ports and through the proxies that labels name, and
//! the services that name them.
use sim_core::internal::SortIndirect;
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ProxyKind, ProxySetup, RequestUrl};
use sim_core::model::{PortConfig, PublishMode, ServiceSpec, Setup, TransportProtocol};
use sim_core::proxy::{poll_interval, requests_for};

use crate::assumption::Assumption;
use crate::calls::{self, Call};
use crate::inputs::assumed;
use crate::specs::{replicas, runs_once};
use crate::words::{belongs, key, list, plain};

/// The ports that get the requests for a route if it applies on several, the best first.
const WEB_PORTS: [u16; 2] = [80, 443];

/// A source of requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Source {
    /// The full name of the service that answers.
    pub(crate) service: String,
    pub(crate) way: Way,
}

/// How requests get to a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    /// From outside, to a port that it publishes.
    Port(Port),
    /// From outside, through a proxy.
    Route(Route),
    /// From another service.
    Call(Call),
}

/// A published TCP port.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Port {
    pub(crate) published: u16,
    /// The port in the container.
    pub(crate) target: u16,
    pub(crate) mode: PublishMode,
}

/// A route that labels ask a proxy for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Route {
    /// The full name of the proxy's service.
    pub(crate) proxy: String,
    pub(crate) kind: ProxyKind,
    /// True if neither the stack nor the dump has the proxy.
    pub(crate) is_assumed: bool,
    /// The port of the proxy that gets the requests.
    pub(crate) port: Port,
    pub(crate) url: RequestUrl,
    /// The port of the service, if its labels name exactly one.
    pub(crate) target: Option<u16>,
    /// The time between two polls of the proxy. Zero if it polls only once.
    pub(crate) poll: SimDuration,
}

/// All sources of requests to some services.
#[derive(Default)]
pub(crate) struct Users {
    /// Ports, then routes, then calls.
    pub(crate) sources: Vec<Source>,
}

impl Users {
    /// The sources for the services of a stack. The services of other stacks in the set-up can be proxies and callers.
    /// Jobs and services without replicas get no requests, and programs that run once take no part in calls.
    pub(crate) fn of(stack: &str, services: &[&ServiceCreate], setup: &Setup) -> Self {
        let names: SortedSet<&String> = services.iter().map(|create| &create.spec.annotations.name).collect();
        let others = setup.initial.existing.services.iter().map(|service| &service.create).filter(|create| {
            !belongs(&create.spec.annotations.labels, stack) && !names.contains(&create.spec.annotations.name)
        });
        let serves =
            |create: &&ServiceCreate| !create.spec.mode.is_job() && replicas(&create.spec) != Some(0);
        let all: Vec<&ServiceCreate> = services.iter().copied().chain(others).filter(serves).collect();
        let serving = || services.iter().copied().filter(serves);
        let mut sources = Vec::new();
        let mut add = |service: &str, way| sources.push(Source { service: service.to_owned(), way });
        for create in serving() {
            let ports = published_ports(&create.spec);
            ports.into_iter().for_each(|port| add(&create.spec.annotations.name, Way::Port(port)));
        }
        let proxies: Vec<(&ServiceCreate, &ProxySetup)> =
            all.iter().filter_map(|create| Some((*create, label_proxy(&create.spec, setup)?))).collect();
        for create in serving() {
            let routes = routes(create, &proxies);
            routes.into_iter().for_each(|route| add(&create.spec.annotations.name, Way::Route(route)));
        }
        let lasting: Vec<&ServiceCreate> =
            all.into_iter().filter(|create| !runs_once(&create.spec)).collect();
        for call in calls::of(&lasting).into_iter().filter(|call| names.contains(&call.service)) {
            add(&call.service.clone(), Way::Call(call));
        }
        Users { sources }
    }

    /// The assumption that services call the services which their variables name. None if no service does.
    pub(crate) fn assumption(&self, stack: &str) -> Option<Assumption> {
        let calls =
            self.sources.iter().filter(|source| matches!(&source.way, Way::Call(call) if call.resolves));
        let called: SortedSet<String> = calls.map(|source| plain(key(stack, &source.service))).collect();
        let subjects: Vec<String> = called.into_iter().collect();
        let text =
            format!("Services are assumed to call those that their variables name: {}.", list(&subjects));
        (!subjects.is_empty()).then_some(Assumption { code: "calls", subjects, text })
    }
}

impl Source {
    /// Its route, if its requests go through a proxy.
    pub(crate) fn route(&self) -> Option<&Route> {
        match &self.way {
            Way::Route(route) => Some(route),
            Way::Port(_) | Way::Call(_) => None,
        }
    }

    /// The way of its requests: `shop.example -> traefik -> web:8000`. A path may be secret, and is left out.
    pub(crate) fn path(&self, stack: &str) -> String {
        let service = key(stack, &self.service);
        let end =
            |port: Option<u16>| port.map_or_else(|| service.to_owned(), |port| format!("{service}:{port}"));
        plain(&match &self.way {
            Way::Port(port) => format!("port {} -> {}", port.published, end(Some(port.target))),
            Way::Route(route) if route.is_assumed => {
                format!("{} -> {} (assumed) -> {}", route.url.host, route.kind.name(), end(route.target))
            }
            Way::Route(route) => {
                format!("{} -> {} -> {}", route.url.host, key(stack, &route.proxy), end(route.target))
            }
            Way::Call(call) => format!("{} -> {}", key(stack, &call.caller), end(call.port)),
        })
    }
}

impl Port {
    /// Converts a TCP port with a fixed published number. None for any other port.
    pub(crate) fn of(port: &PortConfig) -> Option<Self> {
        let published = port.published_port;
        let target = port.target_port;
        let mode = port.publish_mode;
        (port.protocol == TransportProtocol::Tcp && published > 0).then_some(Port { published, target, mode })
    }
}

/// The proxy that a service runs, if it reads the labels of services.
pub(crate) fn label_proxy<'a>(spec: &ServiceSpec, setup: &'a Setup) -> Option<&'a ProxySetup> {
    setup.extensions().proxy_of(&spec.task.container.image).filter(|proxy| proxy.kind.reads_labels())
}

/// The TCP ports that a service publishes under a number of its own choice.
pub(crate) fn published_ports(service: &ServiceSpec) -> Vec<Port> {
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
                    is_assumed: assumed::is_proxy(&proxy.spec),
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
