//! The users of a first deployment: what they ask for, and through which nodes.
use std::fmt::Write;

use scenarios::edit::yaml::scalar;
use sim_core::kernel::SortedSet;
use sim_core::model::setup::RequestUrl;
use sim_core::model::{PublishMode, ServiceSpec, Setup};

use crate::inputs::Prepared;
use crate::inputs::assumed::eligible;
use crate::inputs::users::{Port, Route, Source, Users, label_proxy, published_ports};
use crate::trial::Outcome;
use crate::words::key;

/// How long users send requests after the deployment.
pub(super) const TRAFFIC_SECONDS: u64 = 30;
/// The most routes of one proxy that get requests.
const ROUTES_MAX: usize = 20;
/// The keys of users behind a load balancer. It starts with them, so the first request may need to wait for its first check.
const LOAD_BALANCER: &str =
    "check: {every: 100ms, falls: 1, rises: 1}, retries: 1, backoff: {initial: 100ms, jitter: false}";

/// A source of requests in the timeline.
pub(super) struct Traffic<'a> {
    pub(super) name: String,
    /// The service and its published port.
    to: String,
    /// Its URL, if it goes through a proxy.
    pub(super) url: Option<&'a RequestUrl>,
    entry: Entry,
}

/// The nodes to which users send.
enum Entry {
    AllNodes,
    /// These nodes, each of which has the port.
    Nodes(Vec<String>),
    /// The nodes that may get a task with the port. A load balancer finds the ones that do.
    Balanced(Vec<String>),
}

/// The requests from outside: to the routes of each proxy of the stack, and to the ports of other services. With them come
/// sentences about the routes that get no requests.
pub(super) fn sources<'a>(
    users: &'a Users,
    prepared: &Prepared,
    outcome: &Outcome,
) -> (Vec<Traffic<'a>>, Vec<String>) {
    let mut traffic = Vec::new();
    let mut caveats = Vec::new();
    let mut names = SortedSet::new();
    for create in &prepared.deploy.services {
        let name = &create.spec.annotations.name;
        let ports = published_ports(&create.spec);
        let all = users.sources.iter().filter_map(Source::route);
        let mut routes: Vec<&Route> = Vec::new();
        for route in all.filter(|route| route.proxy == *name && is_plain(&route.url)) {
            if routes.len() <= ROUTES_MAX
                && routes.iter().all(|known| (known.port, &known.url) != (route.port, &route.url))
            {
                routes.push(route);
            }
        }
        if routes.is_empty() && !ports.is_empty() && label_proxy(&create.spec, &prepared.setup).is_some() {
            caveats
                .push(format!("Requests to {name} name no host, so they test its ports and not its routes."));
        } else if routes.len() > ROUTES_MAX {
            routes.truncate(ROUTES_MAX);
            caveats.push(format!("Only the first {ROUTES_MAX} routes of {name} get requests."));
        }
        let mut add = |target: String, port: Port, url| {
            let numbered = (2..).map(|number| format!("users-of-{target}-{number}"));
            let mut candidates = std::iter::once(format!("users-of-{target}")).chain(numbered);
            let source = candidates.find(|name| names.insert(name.clone())).expect("numbers never end");
            let entry = Entry::of(port, &create.spec, &prepared.setup, outcome);
            traffic.push(Traffic { name: source, to: format!("{name}:{}", port.published), url, entry });
        };
        for port in ports.iter().filter(|_| routes.is_empty()) {
            add(format!("{}-{}", key(&prepared.deploy.stack, name), port.published), *port, None);
        }
        routes.into_iter().for_each(|route| add(route.url.host.clone(), route.port, Some(&route.url)));
    }
    (traffic, caveats)
}

/// True if a URL needs no escapes, and has no placeholders.
fn is_plain(url: &RequestUrl) -> bool {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '.' | '_');
    url.host.len() <= RequestUrl::HOST_MAX
        && url.host.chars().all(is_plain)
        && url.path.chars().all(|letter| is_plain(letter) || letter == '/')
}

/// Adds an entry to the timeline for each source of requests, at the second `begin`.
pub(super) fn write(traffic: &[Traffic<'_>], begin: u64, text: &mut String) {
    for Traffic { name, to, url, entry } in traffic {
        let name = scalar(name);
        let to = scalar(to);
        let url = url.map(|url| format!(", host: {}, path: {}", scalar(&url.host), scalar(&url.path)));
        let through = match entry {
            Entry::AllNodes => "all".to_owned(),
            Entry::Nodes(nodes) => format!("[{}]", nodes.join(", ")),
            Entry::Balanced(nodes) => {
                text.push_str(
                    "  # Only some of these nodes have the port. A load balancer finds out which.\n",
                );
                format!("[{}], {LOAD_BALANCER}", nodes.join(", "))
            }
        };
        let _ = writeln!(
            text,
            "  - {{at: {begin}s, traffic: {{name: {name}, to: {to}{}, through: {through}, rate: 10/s, for: {TRAFFIC_SECONDS}s}}}}",
            url.unwrap_or_default()
        );
    }
}

impl Entry {
    /// The entry for a port of a service. In host mode, only the nodes of its tasks have the port.
    fn of(port: Port, spec: &ServiceSpec, setup: &Setup, outcome: &Outcome) -> Self {
        let names: Vec<String> = setup.hosts.values().map(|host| scalar(&host.name)).collect();
        let with_task = outcome.services.get(&spec.annotations.name).map_or(0, |service| service.nodes.len());
        let possible: Vec<String> =
            eligible(setup, spec).into_iter().map(|index| names[index].clone()).collect();
        if port.mode == PublishMode::Ingress || with_task == names.len() || possible.is_empty() {
            Entry::AllNodes
        } else if with_task == possible.len() || with_task == 0 {
            Entry::Nodes(possible)
        } else {
            Entry::Balanced(possible)
        }
    }
}
