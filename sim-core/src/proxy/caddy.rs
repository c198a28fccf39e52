//! caddy-docker-proxy: the labels of a service are a block of a Caddyfile (spec proxies 3). Not recorded.
use super::routing::{Policy, Route, Routing};
use super::rule::Rule;
use super::{
    Action, Conduct, Declared, DeclaredPort, DeclaredRoute, Destination, Forward, Informant, ListedService,
    POLL_MIN, Proxy, ProxySettings, RETRIES_MAX, RoutedRequest, Statuses, Surroundings, Upstream, values,
};
use crate::kernel::{SimDuration, SortedMap, Stream};
use crate::model::setup::ProxySetup;
use crate::model::spec::{ContainerSpec, ServiceSpec};
use crate::model::{Labels, ProxyProblem};

const POLL: SimDuration = SimDuration::from_secs(30);
const THROTTLE: SimDuration = SimDuration::from_millis(100);
const DIAL_TIMEOUT: SimDuration = SimDuration::from_secs(3);
const PROXY: &str = "reverse_proxy";
/// Directives that only group others, perhaps for a path.
const GROUPS: [&str; 3] = ["handle", "handle_path", "route"];
/// Options of `reverse_proxy` that change which upstream gets a request, and are not simulated.
const IGNORED: [&str; 5] = ["lb_try_duration", "health_uri", "health_path", "fail_duration", "dynamic"];
/// Added to the priority of a site for one host name, which comes before those with a wildcard.
const OF_HOST: i64 = 1 << 32;

/// caddy-docker-proxy with its options.
#[derive(Debug)]
pub(super) struct Caddy {
    setup: ProxySetup,
    conduct: Conduct,
    prefix: String,
    /// False if upstreams are the names of services.
    lists_tasks: bool,
    /// The networks of upstreams. Empty: those of the proxy.
    networks: Vec<String>,
    notices: Vec<(ProxyProblem, String)>,
}

/// A label, without the numbers that order and separate directives.
struct Directive<'a> {
    key: &'a str,
    name: &'a str,
    value: &'a str,
}

impl Caddy {
    pub(super) fn new(setup: &ProxySetup, container: &ContainerSpec) -> Self {
        let statuses = Statuses { no_route: None, no_upstream: 503, refused: 502, timeout: 502 };
        let (interval, throttle) = (Some(POLL), Some(THROTTLE));
        let mut caddy = Caddy {
            setup: setup.clone(),
            conduct: Conduct {
                asks: Informant::OwnEngine,
                interval,
                throttle,
                keeps_routes: false,
                statuses,
            },
            prefix: "caddy".to_owned(),
            lists_tasks: true,
            networks: Vec::new(),
            notices: Vec::new(),
        };
        // Variables take precedence over flags.
        for (name, value) in
            values::flags(container).into_iter().chain(values::variables(container, "CADDY_"))
        {
            let name = name.replace('_', "-");
            if caddy.set(name.strip_prefix("docker-").unwrap_or(&name), &value).is_none() {
                caddy.notices.push((ProxyProblem::InvalidValue, name));
            }
        }
        caddy.conduct.interval = setup.poll.or(caddy.conduct.interval).map(|interval| interval.max(POLL_MIN));
        caddy
    }

    /// None if the value is invalid.
    fn set(&mut self, option: &str, value: &str) -> Option<()> {
        match option {
            "polling-interval" => self.conduct.interval = Some(values::duration(value)?),
            "event-throttle-interval" => self.conduct.throttle = Some(values::duration(value)?),
            "label-prefix" => value.clone_into(&mut self.prefix),
            "proxy-service-tasks" => {
                self.lists_tasks = value == "yes" || values::boolean(value) == Some(true)
            }
            "ingress-networks" => self.networks = values::items(value).map(str::to_owned).collect(),
            "caddyfile-path" => self.notices.push((ProxyProblem::ConfigurationFile, value.to_owned())),
            "sockets" if !value.starts_with("unix:") => self.conduct.asks = Informant::AnyManager,
            "mode" if value == "server" => self.conduct.asks = Informant::AnyManager,
            _ => {}
        }
        Some(())
    }

    /// The labels with its prefix, by the label that begins their block: `caddy`, `caddy_1`.
    fn blocks<'a>(&self, labels: &'a Labels) -> SortedMap<&'a str, Vec<Directive<'a>>> {
        let mut blocks: SortedMap<&str, Vec<Directive<'_>>> = SortedMap::new();
        for (key, value) in labels {
            let block = key.split('.').next().unwrap_or(key);
            if plain(block) == self.prefix {
                let name = plain(key.rsplit('.').next().unwrap_or(key));
                blocks.entry(block).or_default().push(Directive { key, name, value });
            }
        }
        blocks
    }

    fn add_site(
        &self,
        service: &ListedService,
        block: &[Directive<'_>],
        seen: &Surroundings<'_>,
        routing: &mut Routing,
    ) {
        let Some((site, priority)) = site(block) else { return };
        for directive in block.iter().filter(|directive| directive.name == PROXY) {
            let (rule, length) = directive.rule(&site, block);
            let action = self.action(service, directive, block, seen, routing);
            if rule.has_unknown() || action.is_none() {
                routing.notice(Some(&service.owner), ProxyProblem::NotSimulated, directive.key);
            }
            let action =
                action.unwrap_or(Action::Refuse(ProxyProblem::NotSimulated, Some(service.owner.clone())));
            add_route(routing, Route::new(rule, priority + length as i64, action));
        }
        // What the other directives of the site do is not known: files, redirections or imported snippets.
        let rest = Action::Refuse(ProxyProblem::NotSimulated, Some(service.owner.clone()));
        routing.missing.push(Route::new(site, priority, rest));
    }

    /// None if the upstreams are not simulated.
    fn action(
        &self,
        service: &ListedService,
        directive: &Directive<'_>,
        block: &[Directive<'_>],
        seen: &Surroundings<'_>,
        routing: &mut Routing,
    ) -> Option<Action> {
        let owner = Some(service.owner.clone());
        let (name, port) = directive.upstream()?;
        let destinations = name.map_or_else(
            || self.destinations(service, seen),
            |name| vec![Destination::Name(name.as_str().into())],
        );
        if destinations.is_empty() {
            if service.running_tasks().next().is_none() {
                return Some(Action::Refuse(ProxyProblem::NoTask, owner));
            }
            routing.notice(owner.as_ref(), ProxyProblem::OtherNetwork, "");
            return Some(Action::Refuse(ProxyProblem::OtherNetwork, owner));
        }
        let mut policy = Policy { is_random: true, ..Policy::in_turn(DIAL_TIMEOUT) };
        for option in block.iter().filter(|option| directive.contains(option)) {
            match (option.name, option.value) {
                ("lb_policy", "random") => {}
                ("lb_policy", "round_robin") => policy.is_random = false,
                ("lb_retries", count) => policy.retries = count.parse::<u8>().ok()?.min(RETRIES_MAX),
                ("dial_timeout", time) => policy.connect_timeout = values::duration(time)?,
                (name, _) if name == "lb_policy" || IGNORED.contains(&name) => {
                    routing.notice(owner.as_ref(), ProxyProblem::Ignored, option.key);
                }
                _ => {}
            }
        }
        policy.retries = self.setup.retries.unwrap_or(policy.retries);
        policy.connect_timeout = self.setup.connect_timeout.unwrap_or(policy.connect_timeout);
        let upstream = |destination| Upstream { destination, port, owner: owner.clone() };
        let upstreams = destinations.into_iter().map(upstream).collect();
        Some(Action::Forward(Forward::new(service.name(), upstreams, policy)))
    }

    /// What `{{upstreams}}` stands for.
    fn destinations(&self, service: &ListedService, seen: &Surroundings<'_>) -> Vec<Destination> {
        if !self.lists_tasks {
            return vec![Destination::Name(service.name().into())];
        }
        let mut destinations = Vec::new();
        for task in service.running_tasks() {
            let wanted = task.addresses.iter().filter(|address| match self.networks.as_slice() {
                [] => seen.can_use(address),
                named => named.iter().any(|name| name == address.network.name()),
            });
            destinations.extend(wanted.map(|address| seen.destination(address, Some(task))));
        }
        destinations
    }
}

impl Proxy for Caddy {
    fn conduct(&self) -> Conduct {
        self.conduct
    }

    fn settings(&self) -> ProxySettings {
        let may_have_file =
            self.notices.iter().any(|(problem, _)| *problem == ProxyProblem::ConfigurationFile);
        ProxySettings { may_have_file, networks: self.networks.clone(), ..ProxySettings::default() }
    }

    fn declared(&self, labels: &Labels) -> Declared {
        let mut declared = Declared::default();
        for (key, block) in self.blocks(labels).iter() {
            let Some((site, _)) = site(block) else { continue };
            for directive in block.iter().filter(|directive| directive.name == PROXY) {
                let (rule, _) = directive.rule(&site, block);
                let mut route =
                    DeclaredRoute::new(key, key, labels.get(*key).map_or("", String::as_str), rule);
                let call = directive.value.split_once("{{").and_then(|(_, rest)| rest.split_once("}}"));
                if let Some((call, _)) = call.filter(|(call, _)| call.trim_start().starts_with("upstreams")) {
                    let (name, label) = (directive.key.to_owned(), directive.key.to_owned());
                    route.service = Some(name.clone());
                    declared.ports.push(DeclaredPort { name, label, port: port_of_upstreams(call) });
                }
                declared.routes.push(route);
            }
        }
        declared
    }

    fn requests_for(&self, service: &ServiceSpec) -> Vec<RoutedRequest> {
        let mut requests = Vec::new();
        for block in self.blocks(&service.annotations.labels).values() {
            let Some((site, _)) = site(block) else { continue };
            let request = |directive: &Directive<'_>| {
                let (url, (_, port)) = (directive.rule(&site, block).0.example()?, directive.upstream()?);
                Some(RoutedRequest { url, ports: None, target: Some(port) })
            };
            requests.extend(block.iter().filter(|directive| directive.name == PROXY).filter_map(request));
        }
        requests
    }

    fn read(&self, surroundings: &Surroundings<'_>, _: &mut Stream) -> Routing {
        let mut routing = Routing::default();
        self.notices.iter().for_each(|(problem, name)| routing.notice(None, *problem, name));
        for service in surroundings.services {
            for block in self.blocks(service.labels()).values() {
                self.add_site(service, block, surroundings, &mut routing);
            }
            // It also reads the labels of the containers on its own node.
            for (key, block) in self.blocks(service.container_labels()).iter() {
                let Some((rule, _)) = site(block) else { continue };
                routing.notice(Some(&service.owner), ProxyProblem::NotSimulated, &format!("labels.{key}"));
                let action = Action::Refuse(ProxyProblem::NotSimulated, Some(service.owner.clone()));
                routing.missing.push(Route::new(rule, 0, action));
            }
        }
        routing
    }
}

impl Directive<'_> {
    /// The requests to a site that it applies to, and the length of the matchers around it.
    fn rule(&self, site: &Rule, block: &[Self]) -> (Rule, usize) {
        let (mut rules, mut length) = (vec![site.clone()], 0);
        let is_around = |outer: &&Self| outer.key.contains('.') && outer.contains(self);
        for outer in block.iter().filter(is_around).chain([self]) {
            let matcher = outer.value.split_whitespace().next().filter(|word| word.starts_with(['/', '@']));
            let is_known = outer.name == PROXY || GROUPS.contains(&outer.name);
            length += matcher.map_or(0, str::len);
            rules.push(if is_known { matcher.map_or(Rule::Always(true), path) } else { Rule::Unknown });
        }
        (Rule::All(rules), length)
    }

    /// The name and the port that a `reverse_proxy` leads to. `{{upstreams}}` has no name. None if it is not simulated.
    fn upstream(&self) -> Option<(Option<String>, u16)> {
        let words = self.value.split_whitespace().skip_while(|word| word.starts_with(['/', '@', '*']));
        let to = words.collect::<Vec<_>>().join(" ");
        let Some(call) = to.strip_prefix("{{").and_then(|to| to.strip_suffix("}}")) else {
            let (name, port) = to.strip_prefix("http://").unwrap_or(&to).split_once(':')?;
            return Some((Some(name.to_owned()), port.parse().ok()?));
        };
        Some((None, port_of_upstreams(call)?))
    }

    /// True if another one is inside its block.
    fn contains(&self, other: &Directive<'_>) -> bool {
        other.key.strip_prefix(self.key).is_some_and(|rest| rest.starts_with('.'))
    }
}

/// The port in a call such as `upstreams https 8443`. None for another function, or an invalid port.
fn port_of_upstreams(call: &str) -> Option<u16> {
    let mut words = call.split_whitespace();
    words.next().filter(|function| *function == "upstreams")?;
    words.try_fold(80, |_, word| match word {
        "https" => Some(443),
        "http" | "h2c" => Some(80),
        port => port.parse().ok(),
    })
}

/// Adds a route. Services that proxy the same requests share them.
fn add_route(routing: &mut Routing, route: Route) {
    let Some(known) = routing.routes.iter_mut().find(|known| known.rule == route.rule) else {
        return routing.routes.push(route);
    };
    match (&mut known.action, route.action) {
        (Action::Forward(known), Action::Forward(more)) => {
            known.upstreams = known.upstreams.iter().chain(more.upstreams.iter()).cloned().collect();
        }
        (Action::Forward(_), Action::Answer | Action::Refuse(..)) => {}
        (known @ (Action::Answer | Action::Refuse(..)), action) => *known = action,
    }
}

/// A part of a key without the number in front, which orders directives, and the one behind, which separates them.
fn plain(part: &str) -> &str {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let part = part.split_once('_').filter(|(order, _)| is_number(order)).map_or(part, |(_, rest)| rest);
    part.rsplit_once('_').filter(|(_, suffix)| is_number(suffix)).map_or(part, |(rest, _)| rest)
}

/// The host names of a block, and its priority. None for global options and snippets.
fn site(block: &[Directive<'_>]) -> Option<(Rule, i64)> {
    let addresses = block.iter().find(|directive| !directive.key.contains('.'))?.value;
    if addresses.trim().is_empty() || addresses.starts_with('(') {
        return None;
    }
    let (mut rules, mut priority) = (Vec::new(), OF_HOST);
    for address in addresses.split([',', ' ']).filter(|address| !address.is_empty()) {
        let address = address.split_once("://").map_or(address, |(_, rest)| rest);
        let host = address.split(':').next().unwrap_or_default();
        if host.is_empty() || host.starts_with('*') {
            priority = 0;
        }
        rules.push(match host {
            "" => Rule::Always(true),
            _ if address.contains(['{', '/']) => Rule::Unknown,
            _ => Rule::Host(host.to_ascii_lowercase()),
        });
    }
    Some((Rule::Any(rules), priority))
}

/// The matcher of a directive: `/api/*`, `/health`, or a named one.
fn path(matcher: &str) -> Rule {
    match matcher.split_once('*') {
        _ if matcher.starts_with('@') => Rule::Unknown,
        None => Rule::Path(matcher.to_owned()),
        Some((prefix, "")) => Rule::PathPrefix(prefix.to_owned()),
        Some(_) => Rule::Unknown,
    }
}
