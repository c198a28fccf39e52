//! Reverse proxies: where their routes come from, and how they use them (spec proxies).
//!
//! Each kind of proxy is a `Proxy` in a file of its own, which turns what a poll sees into `Routing`. A
//! `RunningProxy` keeps the routes of one task until its next poll. `traffic` forwards the requests.
mod by_name;
mod caddy;
mod catalog;
mod haproxy;
mod listing;
mod nginx;
mod reading;
mod review;
mod routing;
mod rule;
mod running;
pub mod traefik;
mod values;

use std::fmt::Debug;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

pub(crate) use self::catalog::{Address, ListedService, ListedTask, Owner, Surroundings, catalog};
pub use self::listing::{ListedRoute, ListedUpstream};
pub use self::review::{
    Declared, DeclaredPort, DeclaredRoute, INGRESS, Notice, ProxySettings, Reviewer, RouteKind,
};
use self::routing::Routing;
pub(crate) use self::routing::{Action, Destination, Forward, Upstream};
pub(crate) use self::running::RunningProxy;
use crate::kernel::{SimDuration, Stream};
use crate::model::setup::{ProxyKind, ProxySetup, RequestUrl};
use crate::model::spec::{ContainerSpec, ServiceSpec};
use crate::model::{Labels, ProxyProblem, Setup};

/// The shortest time between two regular polls.
pub const POLL_MIN: SimDuration = SimDuration::from_millis(100);
/// The most further attempts to connect for one request.
pub const RETRIES_MAX: u8 = 100;

/// The program of a proxy, with its configuration.
pub(crate) trait Proxy: Debug + Send + Sync + RefUnwindSafe {
    /// When it polls, and how it answers.
    fn conduct(&self) -> Conduct;

    /// The routes that follow from one poll.
    fn read(&self, surroundings: &Surroundings<'_>, rng: &mut Stream) -> Routing;

    /// False if the tasks of a service certainly have no effect on its routes.
    fn may_list(&self, _service: &ServiceSpec) -> bool {
        true
    }

    /// Why it exits at its start, and the flag concerned.
    fn rejection(&self) -> Option<(ProxyProblem, String)> {
        None
    }

    /// What its flags and variables say.
    fn settings(&self) -> ProxySettings {
        ProxySettings::default()
    }

    /// What labels ask of it.
    fn declared(&self, _labels: &Labels) -> Declared {
        Declared::default()
    }

    /// A request for each route that the labels of a service ask for.
    fn requests_for(&self, _service: &ServiceSpec) -> Vec<RoutedRequest> {
        Vec::new()
    }
}

/// A request that a route is meant for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoutedRequest {
    /// What it asks for.
    pub url: RequestUrl,
    /// The ports of the proxy's container on which the route applies. None if they are unknown.
    pub ports: Option<Vec<u16>>,
    /// The port of the service, if its labels name exactly one for the route.
    pub target: Option<u16>,
}

/// What a proxy does, whatever its routes are.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Conduct {
    pub(crate) asks: Informant,
    /// The time between two polls. None: it polls once.
    pub(crate) interval: Option<SimDuration>,
    /// The time from an event of its engine to the poll that it causes. None: it does not listen to events.
    pub(crate) throttle: Option<SimDuration>,
    /// True if a failed poll leaves the routes as they are, and is repeated soon. Otherwise it removes them.
    pub(crate) keeps_routes: bool,
    pub(crate) statuses: Statuses,
}

/// Whom a poll asks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Informant {
    /// The engine of the proxy's own node.
    OwnEngine,
    /// An engine elsewhere, which is assumed to be any manager that can answer.
    AnyManager,
    /// The DNS server of its container.
    Resolver,
}

/// The HTTP status of each kind of failure.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Statuses {
    pub(crate) no_route: Option<u16>,
    pub(crate) no_upstream: u16,
    pub(crate) refused: u16,
    pub(crate) timeout: u16,
}

/// The proxy in a container.
fn program(setup: &ProxySetup, container: &ContainerSpec) -> Arc<dyn Proxy> {
    match setup.kind {
        ProxyKind::Traefik => Arc::new(traefik::Traefik::new(setup, container)),
        ProxyKind::Caddy => Arc::new(caddy::Caddy::new(setup, container)),
        ProxyKind::Nginx => Arc::new(nginx::new(setup)),
        ProxyKind::HaProxy => Arc::new(haproxy::new(setup)),
    }
}

/// The time between two polls of the proxy in a container. None if it polls only once.
#[must_use]
pub fn poll_interval(setup: &ProxySetup, container: &ContainerSpec) -> Option<SimDuration> {
    program(setup, container).conduct().interval
}

/// Why the proxy in a container exits at its start, and the flag concerned. None if it starts, or if there is no proxy.
#[must_use]
pub fn rejection(setup: &Setup, container: &ContainerSpec) -> Option<(ProxyProblem, String)> {
    program(setup.proxy_of(&container.image)?, container).rejection()
}

/// True if there is such a reason.
pub(crate) fn is_rejected(input: &Setup, container: &ContainerSpec) -> bool {
    let proxy = input.proxy_of(&container.image);
    proxy.is_some_and(|proxy| program(proxy, container).rejection().is_some())
}

/// A request for each route with a host name that the labels of a service ask of the proxy in a container, whether or not
/// the route works. Routes that are not simulated are left out. Only proxies that read labels have any.
#[must_use]
pub fn requests_for(
    setup: &ProxySetup,
    container: &ContainerSpec,
    service: &ServiceSpec,
) -> Vec<RoutedRequest> {
    program(setup, container).requests_for(service)
}
