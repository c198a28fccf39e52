//! Writes the sites of a first deployment, and a traffic source for each of their ports and routes.
use std::fmt::Write;

use docker_commands::unknown::Unknown;
use reports::formats::sites::site_entry;
use scenarios::edit::yaml::{self, scalar};
use scenarios::sites::{Port, Site, Source, label_proxy};
use serde_json::Value;
use sim_core::kernel::SortedSet;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::RequestUrl;
use sim_core::model::{PublishMode, ServiceSpec, Setup};

use crate::inputs::Prepared;
use crate::inputs::assumed::{eligible, is_proxy};
use crate::specs::existing;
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

/// The requests from outside: to the routes of each proxy, and to the ports of other services. With them come
/// sentences about the routes that get no requests. `proxies` are the assumed ones that the scenario has.
pub(super) fn sources<'a>(
    prepared: &'a Prepared,
    proxies: &[&'a ServiceCreate],
    outcome: &Outcome,
) -> (Vec<Traffic<'a>>, Vec<String>) {
    let mut traffic = Vec::new();
    let mut caveats = Vec::new();
    let mut names = SortedSet::new();
    for create in prepared.deploy.services.iter().chain(proxies.iter().copied()) {
        let name = &create.spec.annotations.name;
        let mut targets = targets(&prepared.sites.entrances, name);
        if targets.iter().any(|(_, url)| url.is_some()) {
            targets.retain(|(_, url)| url.is_some());
            caveats.extend(
                (targets.len() > ROUTES_MAX)
                    .then(|| format!("Only the first {ROUTES_MAX} routes of {name} get requests.")),
            );
            targets.truncate(ROUTES_MAX);
        } else if !targets.is_empty() && label_proxy(&create.spec, &prepared.setup).is_some() {
            caveats
                .push(format!("Requests to {name} name no host, so they test its ports and not its routes."));
        }
        for (port, url) in targets {
            let of_port = || format!("{}-{}", key(&prepared.deploy.stack, name), port.published);
            let target = url.map_or_else(of_port, |url| url.host.clone());
            let numbered = (2..).map(|number| format!("users-of-{target}-{number}"));
            let mut candidates = std::iter::once(format!("users-of-{target}")).chain(numbered);
            let source = candidates.find(|name| names.insert(name.clone())).expect("numbers never end");
            let entry = Entry::of(port, &create.spec, &prepared.setup, outcome);
            traffic.push(Traffic { name: source, to: format!("{name}:{}", port.published), url, entry });
        }
    }

    if proxies.is_empty()
        && prepared.sites.entrances.iter().filter_map(Source::route).any(|route| route.is_assumed)
    {
        caveats.push("Routes get no requests here, because their proxy is in another stack; `run` and `audit` assume it.".to_owned());
    }
    (traffic, caveats)
}

/// The proxies that are assumed to run in other stacks.
pub(super) fn assumed_proxies(setup: &Setup) -> Vec<&ServiceCreate> {
    existing(setup).filter(|create| is_proxy(&create.spec)).collect()
}

/// The ports and URLs through which users enter at a service, each once.
fn targets<'a>(entrances: &'a [Source], service: &str) -> Vec<(Port, Option<&'a RequestUrl>)> {
    let mut targets = Vec::new();
    let mut urls = SortedSet::new();
    for source in entrances {
        let Some((_, port)) = source.entry().filter(|(entry, _)| *entry == service) else { continue };
        let url = source.route().map(|route| &route.url);
        if url.is_none_or(|url| is_plain(url) && urls.insert((port.published, &url.host, &url.path))) {
            targets.push((port, url));
        }
    }
    targets
}

/// The key `sites` of a first deployment, whose cluster has only these proxies of other stacks.
pub(super) fn sites_of_deployment(prepared: &Prepared, proxies: &[&ServiceCreate]) -> String {
    let mut sites = prepared.sites.list.sites.clone();
    for site in &mut sites {
        let mut services = prepared.deploy.services.iter().chain(proxies.iter().copied());
        site.proxy.take_if(|proxy| services.all(|create| create.spec.annotations.name != *proxy));
    }
    sites_text(&sites, &prepared.unknown)
}

/// The key `sites` of a scenario.
pub fn sites_text(sites: &[Site], unknown: &Unknown) -> String {
    let entries: Value = sites
        .iter()
        .map(|site| site_entry(&Site { name: unknown.show(&site.name), ..site.clone() }))
        .collect();
    format!(
        "# What users ask for, and which services and data that needs.\n{}",
        yaml::entry("sites", &entries)
    )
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
