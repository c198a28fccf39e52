//! Who can reach whom, as far as the specs of services show it. The kinds of findings about reachability judge a [`Layout`],
//! and compare it with the one before the deployment.
pub(crate) mod listening;
pub(crate) mod mentions;
mod place;
mod proxies;
pub(crate) mod shown;

use docker_commands::unknown::Unknown;
use from_stack::inputs::{Prepared, SourceView, assumed};
use from_stack::words::{belongs, key, plain};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::Setup;
use sim_core::model::command::{STACK_LABEL, ServiceCreate};
use sim_core::proxy::traefik::keys::Section;
use sim_core::proxy::traefik::labels::TraefikLabels;
use stacks::IgnoredNetworking;

pub(crate) use self::place::LabelPlace;
pub(crate) use self::proxies::{Proxy, Routed, in_labels};
use crate::findings::deployed::earlier_services;
use crate::findings::kinds::{
    no_route, peer_unreachable, port_exposed, proxy_network, proxy_settings, route_conflict, wrong_port,
};
use crate::findings::{Evidence, Finding, Kind, Level, Statement};

/// A rule about reachability. It gets the layouts after and before the change; without a change, both are the same.
pub(crate) type Check = fn(&Layout<'_>, &Layout<'_>) -> Vec<Finding>;

/// The checks that need no change to compare with.
pub(crate) const CHECKS: [Check; 7] = [
    proxy_settings::check,
    no_route::check,
    route_conflict::check,
    proxy_network::check,
    wrong_port::check,
    peer_unreachable::check,
    port_exposed::check,
];

/// The services of a cluster at one time, with the proxies that their labels are for.
pub(crate) struct Layout<'a> {
    /// The stack whose services are called by their short names. Empty for none.
    stack: &'a str,
    pub(crate) services: Vec<&'a ServiceCreate>,
    by_name: SortedMap<&'a str, &'a ServiceCreate>,
    /// The services that keep running although the files no longer have them.
    orphans: SortedSet<&'a str>,
    /// True if the cluster has no other services.
    pub(crate) is_whole_cluster: bool,
    pub(crate) setup: &'a Setup,
    pub(crate) unknown: &'a Unknown,
    /// The stack files that lead to it, if any.
    pub(crate) sources: Vec<SourceView<'a>>,
    pub(crate) proxies: Vec<Proxy<'a>>,
    /// The services with labels for a proxy, by name.
    pub(crate) routed: Vec<Routed<'a>>,
}

/// The reachability findings of `services` as they are, without a change. `is_whole_cluster` says that the cluster has no
/// other services. Findings name services without the prefix of `stack`, which may be empty.
pub(crate) fn of_services(
    stack: &str,
    services: &[&ServiceCreate],
    is_whole_cluster: bool,
    setup: &Setup,
    unknown: &Unknown,
) -> Vec<Finding> {
    of_layout(&Layout::new(stack, services.to_vec(), is_whole_cluster, setup, unknown))
}

/// The findings of all checks for a layout that does not change.
pub(super) fn of_layout(layout: &Layout<'_>) -> Vec<Finding> {
    CHECKS.iter().flat_map(|check| check(layout, layout)).collect()
}

/// The routes that the labels of `services` ask for. Each is the full name of its service with its host names, or
/// with a description if it has none.
pub(crate) fn routes(
    services: &[&ServiceCreate],
    setup: &Setup,
    unknown: &Unknown,
) -> SortedSet<(String, Vec<String>)> {
    let layout = Layout::new("", services.to_vec(), false, setup, unknown);
    let mut routes = SortedSet::new();
    for routed in layout.routed.iter().filter(|routed| routed.is_enabled()) {
        for route in &routed.declared.routes {
            let mut names: Vec<String> = route.urls.iter().map(|url| url.host.clone()).collect();
            names.retain(|host| !host.is_empty());
            // A rule that also asks for a header or the like has no URLs.
            let host = route.rule.split_once("Host(`").and_then(|(_, rest)| rest.split_once('`'));
            let host = host.map(|(host, _)| format!(" for {host}")).unwrap_or_default();
            names.extend(names.is_empty().then(|| format!("the route {}{host}", route.name)));
            routes.insert((full_name(routed.service).to_owned(), names));
        }
    }
    routes
}

/// The services of a deployment whose routes Traefik reads from the labels of their containers, by their short names.
pub(crate) fn routed_by_container_labels(prepared: &Prepared) -> Vec<String> {
    let has_router = |service: &ServiceCreate| {
        TraefikLabels::of(LabelPlace::Containers.labels(service)).all(Section::Routers).next().is_some()
    };
    if !prepared.deploy.services.iter().any(has_router) {
        return Vec::new();
    }
    let (_, layout) = layouts(prepared);
    let routed = layout.routed.iter().filter(|routed| routed.place == LabelPlace::Containers);
    let routed = routed.filter(|routed| routed.is_enabled() && has_router(routed.service));
    routed.map(|routed| layout.name(routed.service)).collect()
}

/// Runs `check` for a deployment, and adds the simulated failures that confirm its findings. Findings about services
/// outside the files are kept only if the deployment causes them.
pub(crate) fn in_plan(evidence: &Evidence<'_>, check: Check) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let (before, after) = layouts(prepared);
    let is_in_files = |finding: &Finding| !finding.keys.is_empty();
    let mut findings = check(&after, &before);
    if !findings.iter().all(is_in_files) {
        let identity = |finding: &Finding| (finding.service.clone(), finding.subject.clone());
        let standing: SortedSet<_> = check(&before, &before).iter().map(identity).collect();
        findings.retain(|finding| is_in_files(finding) || !standing.contains(&identity(finding)));
    }
    for cut in shown::cut_off(evidence.runs) {
        let is_about_way = |finding: &&mut Finding| {
            finding.level != Level::Note
                && finding.code != port_exposed::KIND.code
                && cut.is_subject_of(finding)
        };
        if let Some(finding) = findings.iter_mut().find(is_about_way) {
            finding.reasons.insert(0, cut.sentence);
            finding.witness = Some(cut.witness);
        }
    }
    findings
}

/// The cluster before and after a deployment.
pub(crate) fn layouts(prepared: &Prepared) -> (Layout<'_>, Layout<'_>) {
    let stack = prepared.deploy.stack.as_str();
    let deploy = &prepared.deploy;
    let before: SortedMap<_, _> =
        earlier_services(prepared).map(|create| (full_name(create), create)).collect();
    let is_in_stack = |create: &ServiceCreate| belongs(&create.spec.annotations.labels, stack);
    let mut orphans: SortedSet<&str> =
        before.values().filter(|create| is_in_stack(create)).map(|create| full_name(create)).collect();
    let mut after = before.clone();
    for create in &deploy.services {
        orphans.remove(full_name(create));
        after.insert(full_name(create), create);
    }
    if deploy.prune {
        after.retain(|name, _| !orphans.contains(name));
    }
    let is_whole_cluster = prepared.basis.cluster.is_some();
    let [before, after] = [before, after].map(|services| {
        Layout::new(
            stack,
            services.into_values().collect(),
            is_whole_cluster,
            &prepared.setup,
            &prepared.unknown,
        )
    });
    (before, Layout { orphans, sources: vec![prepared.source()], ..after })
}

impl<'a> Layout<'a> {
    /// Indexes `services`, except assumed proxies, and lets each proxy review their labels.
    pub(super) fn new(
        stack: &'a str,
        mut services: Vec<&'a ServiceCreate>,
        is_whole_cluster: bool,
        setup: &'a Setup,
        unknown: &'a Unknown,
    ) -> Self {
        services.retain(|create| !assumed::is_proxy(&create.spec));
        services.sort_indirect_by_key(|create| full_name(create));
        let mut layout = Layout {
            stack,
            by_name: services.iter().map(|create| (full_name(create), *create)).collect(),
            services,
            orphans: SortedSet::new(),
            is_whole_cluster,
            setup,
            unknown,
            sources: Vec::new(),
            proxies: Vec::new(),
            routed: Vec::new(),
        };
        (layout.proxies, layout.routed) = proxies::review(&layout);
        layout
    }

    /// The service with a full name.
    pub(crate) fn service(&self, name: &str) -> Option<&'a ServiceCreate> {
        self.by_name.get(name).copied()
    }

    /// The entry of this layout for the same service and kind of proxy as `other`, which is from another layout.
    pub(crate) fn counterpart(&self, other: &Routed<'_>) -> Option<&Routed<'a>> {
        let name = full_name(other.service);
        let first = self.routed.partition_point(|routed| full_name(routed.service) < name);
        let mut same = self.routed[first..].iter().take_while(|routed| full_name(routed.service) == name);
        same.find(|routed| routed.kind == other.kind)
    }

    /// The proxy that the labels of a service are for.
    pub(crate) fn proxy_of(&self, routed: &Routed<'_>) -> &Proxy<'a> {
        &self.proxies[routed.proxy]
    }

    /// The part of `proxy` that reads the labels of containers, if it has one.
    pub(crate) fn for_containers(&self, proxy: &Proxy<'_>) -> Option<&Proxy<'a>> {
        let name = proxy.service.map(full_name);
        let mut parts = self.proxies.iter().filter(|other| other.service.map(full_name) == name);
        parts.find(|other| other.place == LabelPlace::Containers)
    }

    /// True if `service` keeps running although the files no longer have it.
    pub(crate) fn is_orphan(&self, service: &ServiceCreate) -> bool {
        self.orphans.contains(full_name(service))
    }

    /// True if a value has a placeholder, or the digest of a dump.
    pub(crate) fn is_unknown(&self, text: &str) -> bool {
        self.unknown.is_in(text) || from_stack::dump::has_digest(text)
    }

    /// True if two values differ, whatever their unknown parts are.
    pub(crate) fn differ(&self, left: &str, right: &str) -> bool {
        ![left, right].into_iter().any(from_stack::dump::has_digest) && self.unknown.differ(left, right)
    }

    /// The name of a service in findings.
    pub(crate) fn name(&self, service: &ServiceCreate) -> String {
        self.short(full_name(service))
    }

    /// The name of a service or network as the files have it.
    pub(crate) fn short(&self, name: &str) -> String {
        plain(key(self.stack, name))
    }

    /// The files of the stack of a service, if they are known.
    pub(crate) fn source_of(&self, service: &ServiceCreate) -> Option<SourceView<'a>> {
        self.sources.iter().copied().find(|source| source.has(&service.spec))
    }

    /// What the files say about the networking of a service, and Swarm ignores.
    pub(crate) fn ignored(&self, service: &ServiceCreate) -> IgnoredNetworking {
        self.source_of(service)
            .and_then(|source| source.stack.ignored_networking(key(&source.deploy.stack, full_name(service))))
            .unwrap_or_default()
    }

    /// A finding about a service, at keys below it. It has no keys if the files do not have the service.
    pub(crate) fn finding(
        &self,
        kind: &Kind,
        level: Level,
        service: &ServiceCreate,
        keys: &[&str],
        (text, remedy): (impl Into<Statement>, String),
    ) -> Finding {
        let Statement { claim, text } = text.into();
        let text = Statement { claim: plain(&claim), text: plain(&text) };
        let mut finding = kind
            .finding(Some(&self.name(service)), text)
            .at_keys(keys)
            .at_level(level)
            .because([plain(&remedy)]);
        let is_in_files = match self.stack {
            "" => self.sources.iter().any(|source| source.has(&service.spec)),
            stack => belongs(&service.spec.annotations.labels, stack) && !self.is_orphan(service),
        };
        if !is_in_files {
            finding.keys.clear();
        }
        finding
    }
}

pub(crate) fn full_name(service: &ServiceCreate) -> &str {
    &service.spec.annotations.name
}

/// The full names of the networks of a service.
pub(crate) fn networks(service: &ServiceCreate) -> Vec<&str> {
    service.networks.iter().map(|network| network.network.as_str()).collect()
}

pub(crate) fn share_network(left: &ServiceCreate, right: &ServiceCreate) -> bool {
    left.networks
        .iter()
        .any(|attachment| right.networks.iter().any(|other| other.network == attachment.network))
}

/// True if a network has the prefix of the stack of a service. Other stacks rarely join such a network.
pub(crate) fn is_private(service: &ServiceCreate, network: &str) -> bool {
    let stack = service.spec.annotations.labels.get(STACK_LABEL);
    stack.is_some_and(|stack| key(stack, network) != network)
}

/// The value of an environment variable of a service.
pub(crate) fn variable<'a>(service: &'a ServiceCreate, name: &str) -> Option<&'a str> {
    service.spec.task.container.env.iter().find_map(|variable| variable.strip_prefix(name)?.strip_prefix('='))
}
