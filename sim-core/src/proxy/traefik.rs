//! Traefik: each poll reads the labels and the running tasks of all services (spec proxies 2).
//!
//! Routers, middlewares and Traefik's own services have names that all services of the swarm share. So a poll first
//! collects the `definitions` of all services, and then links them into routes.
mod definitions;
mod flags;
pub mod keys;
pub mod labels;
mod options;
mod start;
pub mod version;

use self::definitions::{Definitions, Merged};
use self::keys::Section;
use self::labels::{Fields, HTTP, TraefikLabels, field, port_of, rule_of};
use self::options::{Options, Provider};
use super::routing::{Policy, Route, Routing};
use super::rule::Rule;
use super::{
    Action, Conduct, Declared, Forward, Owner, Proxy, ProxySettings, RETRIES_MAX, RoutedRequest, Statuses,
    Surroundings, values,
};
use crate::kernel::{SortedSet, Stream};
use crate::model::setup::ProxySetup;
use crate::model::spec::{ContainerSpec, ServiceSpec};
use crate::model::{Labels, ProxyProblem};

const STATUSES: Statuses = Statuses { no_route: Some(404), no_upstream: 404, refused: 502, timeout: 504 };
/// Middlewares that can refuse requests because of others, and are not simulated.
const IGNORED_MIDDLEWARES: [&str; 3] = ["ratelimit", "inflightreq", "circuitbreaker"];
/// Patterns of `HostRegexp` that match every host name.
const ANY_HOST: [&str; 4] = [".+", ".*", "^.+$", "^.*$"];

/// Traefik with its static configuration.
#[derive(Debug)]
pub(super) struct Traefik {
    options: Options,
    /// Replaces the retries of all routers.
    retries: Option<u8>,
}

/// Why a router is dropped, and the name concerned.
type Flaw = (ProxyProblem, String);

/// Where a reference such as `auth@file` leads.
enum Reference<'a> {
    Label(&'a str),
    Internal,
    OtherProvider,
    /// To a provider that does not run.
    Nowhere,
}

impl Traefik {
    pub(super) fn new(setup: &ProxySetup, container: &ContainerSpec) -> Self {
        Traefik { options: Options::new(setup, container), retries: setup.retries }
    }

    /// Its provider for Docker. None if it certainly has none.
    pub(super) fn for_containers(setup: &ProxySetup, container: &ContainerSpec) -> Option<Self> {
        Some(Traefik { options: Options::for_containers(setup, container)?, retries: setup.retries })
    }

    fn reference<'a>(&self, name: &'a str) -> Reference<'a> {
        match name.split_once('@') {
            None => Reference::Label(name),
            Some((name, provider)) if self.options.is_label_provider(provider) => Reference::Label(name),
            Some((_, "internal")) => Reference::Internal,
            Some((_, provider)) if self.options.lacks_provider(provider) => Reference::Nowhere,
            Some(_) => Reference::OtherProvider,
        }
    }

    /// A request that a router is meant for. None if what happens to it is not simulated.
    fn request_for(&self, router: &Fields, labels: &TraefikLabels<'_>) -> Option<RoutedRequest> {
        let service = labels.service_of(HTTP, router).unwrap_or_default();
        if matches!(self.reference(service), Reference::OtherProvider) {
            return None;
        }
        let rule = rule_of(router, true)?;
        let ports = self.options.ports_of(field(router, "entrypoints"));
        let ports = ports.filter(|ports| !ports.is_empty()).or_else(|| self.options.ports());
        let name = service.split('@').next().unwrap_or(service);
        let meant = labels.all(Section::Services).find(|(defined, _)| defined.eq_ignore_ascii_case(name));
        let target = meant.and_then(|(_, fields)| port_of(fields));
        Some(RoutedRequest { url: rule.example()?, ports, target })
    }

    /// The route of a router, without its action.
    fn route(&self, router: &Fields, action: Action) -> Result<Route, Flaw> {
        let text = field(router, "rule");
        let syntax = router.get("rulesyntax").map(String::as_str);
        let takes_lists = syntax.map_or(self.options.has_old_rules, |syntax| syntax == "v2");
        let rule =
            rule_of(router, takes_lists).ok_or_else(|| (ProxyProblem::InvalidValue, text.to_owned()))?;
        let priority = match router.get("priority").map(|text| (text, text.parse())) {
            None | Some((_, Ok(0))) => text.len() as i64,
            Some((_, Ok(priority))) => priority,
            Some((text, Err(_))) => return Err((ProxyProblem::InvalidValue, text.clone())),
        };
        let named = field(router, "entrypoints");
        let ports = self.options.ports_of(named);
        if ports.as_ref().is_some_and(Vec::is_empty) {
            return Err((ProxyProblem::MissingReference, named.to_owned()));
        }
        Ok(Route { ports, ..Route::new(rule, priority, action) })
    }

    /// Links a router with its middlewares and its service.
    fn link(&self, router: &Merged, all: &Definitions, routing: &mut Routing) -> Result<Route, Flaw> {
        let owner = &router.owners[0];
        let mut route = self.route(&router.fields, Action::Answer)?;
        let rule = field(&router.fields, "rule");
        if route.rule.has_unknown() {
            routing.notice(Some(owner), ProxyProblem::NotSimulated, rule);
        }
        let mut policy = Policy::in_turn(self.options.dial_timeout);
        let middlewares = field(&router.fields, "middlewares");
        let mut pending: Vec<&str> = values::items(middlewares).collect();
        pending.extend(self.options.middlewares_on(route.ports.as_deref()));
        let mut seen = SortedSet::new();
        while let Some(name) = pending.pop() {
            if !seen.insert(name) {
                continue;
            }
            let plain = match self.reference(name) {
                Reference::Label(plain) => plain,
                Reference::Nowhere => return Err((ProxyProblem::MissingProvider, name.to_owned())),
                Reference::Internal | Reference::OtherProvider => {
                    routing.notice(Some(owner), ProxyProblem::Ignored, name);
                    continue;
                }
            };
            for (field, value) in all.find(Section::Middlewares, plain)?.fields.iter() {
                let kind = field.split('.').next().unwrap_or(field);
                route.redirects |= kind == "redirectscheme";
                if field == "chain.middlewares" {
                    pending.extend(values::items(value));
                } else if field == "retry.attempts" {
                    let attempts = value.parse::<u64>().ok().filter(|attempts| *attempts > 0);
                    let attempts = attempts.ok_or_else(|| (ProxyProblem::InvalidValue, value.clone()))?;
                    policy.retries = u8::try_from(attempts - 1).unwrap_or(RETRIES_MAX).min(RETRIES_MAX);
                } else if field == "retry.initialinterval" || IGNORED_MIDDLEWARES.contains(&kind) {
                    routing.notice(Some(owner), ProxyProblem::Ignored, &format!("{name}.{field}"));
                }
            }
        }
        policy.retries = self.retries.unwrap_or(policy.retries);
        let service = field(&router.fields, "service");
        route.action = match self.reference(service) {
            Reference::Nowhere => return Err((ProxyProblem::MissingProvider, service.to_owned())),
            Reference::Internal
                if self.options.lacks_internal_service(service.trim_end_matches("@internal")) =>
            {
                return Err((ProxyProblem::MissingReference, service.to_owned()));
            }
            Reference::Internal => Action::Answer,
            Reference::OtherProvider => {
                routing.notice(Some(owner), ProxyProblem::NotSimulated, service);
                Action::Refuse(ProxyProblem::NotSimulated, Some(owner.clone()))
            }
            Reference::Label(name) => {
                let upstreams = all.find(Section::Services, name)?.upstreams.as_slice().into();
                Action::Forward(Forward::new(rule, upstreams, policy))
            }
        };
        Ok(route)
    }

    /// Remembers a router that does not exist, to explain the requests that it would have matched.
    fn miss(&self, router: &Fields, problem: ProxyProblem, owner: &Owner, routing: &mut Routing) {
        let mut on_any_port = router.clone();
        on_any_port.remove("entrypoints");
        let action = Action::Refuse(problem, Some(owner.clone()));
        let route = self.route(router, action.clone()).or_else(|_| self.route(&on_any_port, action));
        routing.missing.extend(route.ok());
    }
}

impl Proxy for Traefik {
    fn conduct(&self) -> Conduct {
        let Options { asks, interval, .. } = self.options;
        Conduct { asks, interval, throttle: None, keeps_routes: true, statuses: STATUSES }
    }

    fn may_list(&self, service: &ServiceSpec) -> bool {
        let mentions_traefik = |key: &String| key.to_ascii_lowercase().contains(keys::ROOT);
        let mut keys = service.annotations.labels.keys().chain(service.task.container.labels.keys());
        self.options.exposes_by_default || keys.any(mentions_traefik)
    }

    fn rejection(&self) -> Option<(ProxyProblem, String)> {
        self.options.rejection.clone()
    }

    fn settings(&self) -> ProxySettings {
        self.options.settings()
    }

    fn declared(&self, labels: &Labels) -> Declared {
        TraefikLabels::of(labels).declared(self.options.reads_swarm_labels)
    }

    fn requests_for(&self, service: &ServiceSpec) -> Vec<RoutedRequest> {
        let options = &self.options;
        let mut labels = TraefikLabels::of(&service.annotations.labels);
        if labels.all(Section::Routers).next().is_none() && !options.may_read_containers {
            labels = TraefikLabels::of(&service.task.container.labels);
        }
        let is_simulated = options.rejection.is_some() || !matches!(options.provider, Provider::Unusable(_));
        let is_meant = labels.enable().and_then(values::boolean) != Some(false)
            && definitions::check_constraints(options, &service.annotations.labels).is_ok();
        let routers = labels.all(Section::Routers).filter(|_| is_simulated && is_meant);
        routers.filter_map(|(_, router)| self.request_for(router, &labels)).collect()
    }

    fn read(&self, surroundings: &Surroundings<'_>, rng: &mut Stream) -> Routing {
        let mut routing = Routing {
            ports: self.options.ports(),
            dashboard_port: self.options.dashboard_port(),
            ..Routing::default()
        };
        self.options.notices.iter().for_each(|(problem, name)| routing.notice(None, *problem, name));
        if let Provider::Unusable(problem) = self.options.provider {
            return Routing { unusable: Some(problem), ..routing };
        }
        let all = Definitions::collect(&self.options, surroundings, rng, &mut routing);
        for (router, problem, owner) in &all.unused_routers {
            self.miss(router, *problem, owner, &mut routing);
        }
        for router in all.routers() {
            match self.link(router, &all, &mut routing) {
                Ok(route) => routing.routes.push(route),
                Err((problem, name)) => {
                    routing.notice(Some(&router.owners[0]), problem, &name);
                    self.miss(&router.fields, problem, &router.owners[0], &mut routing);
                }
            }
        }
        if self.options.has_file_provider || self.options.may_have_file {
            // Files may have routes for the requests that no label asks for.
            let unknown = Action::Refuse(ProxyProblem::NotSimulated, None);
            routing.missing.push(Route::new(Rule::Always(true), i64::MIN, unknown));
        }
        for port in self.options.redirected_ports() {
            let route = Route::new(Rule::Always(true), i64::MAX, Action::Answer);
            routing.routes.push(Route { ports: Some(vec![port]), redirects: true, ..route });
        }
        routing
    }
}

/// A function in the rule of a router. Only Traefik 2 takes lists of hosts and paths.
fn matcher(name: &str, arguments: &[&str], takes_lists: bool) -> Option<Rule> {
    let rule_for = |argument: &&str| match name {
        "host" | "hostheader" | "hostregexp" if !argument.is_ascii() => None,
        "host" | "hostheader" => (!argument.is_empty()).then(|| Rule::Host(argument.to_ascii_lowercase())),
        "path" | "pathprefix" if !argument.starts_with('/') => None,
        "path" | "pathprefix" if argument.contains('{') => Some(Rule::Unknown),
        "path" => Some(Rule::Path((*argument).to_owned())),
        "pathprefix" => Some(Rule::PathPrefix((*argument).to_owned())),
        "hostregexp" => {
            let named = argument.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')?.split_once(':'));
            let pattern = named.filter(|_| takes_lists).map_or(*argument, |(_, pattern)| pattern);
            Some(if ANY_HOST.contains(&pattern) { Rule::Always(true) } else { Rule::Unknown })
        }
        _ => None,
    };
    match name {
        "headers" | "headersregexp" | "hostheader" if !takes_lists => None,
        "header"
        | "headers"
        | "headerregexp"
        | "headersregexp"
        | "method"
        | "query"
        | "queryregexp"
        | "clientip"
        | "pathregexp"
        | options::TEMPLATE => Some(Rule::Unknown),
        _ if arguments.len() > 1 && !takes_lists => None,
        _ => arguments.iter().map(rule_for).collect::<Option<_>>().map(Rule::Any),
    }
}
