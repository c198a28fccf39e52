//! The one model of a stack's sites: where users enter, through which proxy, and which services and data each site needs.
//!
//! `ways` finds ports and routes, and `evidence` fills the graph of `dependencies`. A generated scenario has the result under its
//! key `sites`, from which runs read it.
#![expect(clippy::must_use_candidate, reason = "only the crates of this workspace call these functions")]
mod dependencies;
mod evidence;
mod hints;
mod roles;
mod ways;

pub use reports::analysis::sites::{Need, Site, SiteList};
use sim_core::View;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::{ClientWait, NetworkReference, ServiceCreate};
use sim_core::model::{PublishMode, Setup};

use self::dependencies::Dependencies;
pub use self::hints::SiteHints;
pub use self::ways::{
    ASSUMED_PREFIX, Port, Route, Source, Way, is_assumed_proxy, published_ports, request_sources,
};
pub use crate::calls;
pub use crate::profile::is_one_time as runs_once;
use crate::profile::names::{asks_for_route, is_published};
pub use crate::profile::names::{has_socket, label_proxy, name_in_stack};
use crate::profile::{Clue, Data, data_of};

/// The sites of some services.
#[derive(Clone, Debug, Default)]
pub struct SiteModel {
    /// The sites, and the services that are part of none.
    pub list: SiteList,
    /// The published ports and then the routes, also those of proxies that are no site themselves.
    pub entrances: Vec<Source>,
    /// Whether a load balancer checks all nodes, if that is stated.
    pub load_balancer: Option<bool>,
    /// The host name of each site that has a route, by the name of the site.
    host_names: SortedMap<String, String>,
    dependencies: Dependencies,
    /// The services that answer for sites which are assumed to have no users but administrators.
    admin_tools: SortedSet<String>,
    /// The calls to services with 0 replicas, which are assumed not to be needed.
    pub calls_to_stopped: Vec<calls::Call>,
}

/// How sure it is that users notice an outage of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// No site needs it, or another service can take its place.
    NotNeeded,
    /// A site is only assumed to need it.
    Assumed,
    /// A site is known to need it.
    Needed,
}

impl SiteModel {
    /// The model for the services of a stack. They can need the services of the other stacks in the set-up.
    pub fn of(stack: &str, services: &[&ServiceCreate], setup: &Setup, hints: &SiteHints) -> Self {
        let all = ways::with_other_stacks(stack, services, setup);
        let mut candidates = services.to_vec();
        candidates.retain(|create| {
            let is_excluded = hints.is_site.get(&create.spec.annotations.name) == Some(&false);
            roles::wants_tasks(&create.spec) && !is_assumed_proxy(&create.spec) && !is_excluded
        });
        let entrances = ways::entrances(&candidates, &all, setup);
        let mut proxies = all.clone();
        proxies.retain(|create| label_proxy(&create.spec, setup).is_some());
        let (mut sites, host_names) = find_sites(&candidates, &entrances, &proxies, hints);
        let dependencies = evidence::dependencies(&all, &sites, setup, hints);

        let mut with_data = SortedSet::new();
        for ServiceCreate { spec, .. } in &all {
            let name = &spec.annotations.name;
            let data = data_of(spec, setup);
            let is_listed = hints.has_data.get(name).copied().filter(|_| data.clue != Clue::Stated);
            if is_listed.unwrap_or(data.value == Data::Lasting) {
                with_data.insert(name);
            }
        }
        for site in &mut sites {
            // The dashboard of a proxy needs none of the services behind that proxy.
            if site.proxy.is_some() || !host_names.contains_key(&site.name) {
                site.needs = dependencies.needs(&site.service);
            }
            for need in site.proxy.iter().flat_map(|proxy| dependencies.needs(proxy)) {
                if need.services != [site.service.as_str()]
                    && site.needs.iter().all(|known| known.services != need.services)
                {
                    site.needs.push(need);
                }
            }
            site.needs.retain(|need| need.services != site.proxy.as_slice());
            // Alternatives are assumed to replicate their data, unless it is stated to be needed.
            let required = site.parts().flat_map(|part| {
                part.iter().filter(|name| part.len() == 1 || hints.has_data.contains_key(*name))
            });
            site.data = required.filter(|name| with_data.contains(name)).cloned().collect();
        }
        let real = services.iter().filter(|create| !is_assumed_proxy(&create.spec));
        // The hints also know the jobs of a stack, which an audit does not start.
        let names: SortedSet<&String> =
            real.map(|create| &create.spec.annotations.name).chain(hints.depends_on.keys()).collect();
        let admin_tools = admin_tools(&sites, &candidates, hints);
        let list = SiteList::new(sites, names);
        let calls_to_stopped = evidence::calls_to_stopped(services, hints);
        SiteModel {
            list,
            entrances,
            load_balancer: hints.load_balancer,
            host_names,
            dependencies,
            admin_tools,
            calls_to_stopped,
        }
    }

    /// The host name for which the users of a site ask its proxy. None if they connect to a port of its service.
    pub fn host_name(&self, site: &Site) -> Option<&String> {
        self.host_names.get(&site.name)
    }

    /// The services that need a service directly, each with whether that is assumed.
    pub fn callers(&self, service: &str) -> SortedMap<String, bool> {
        self.dependencies.callers(service)
    }

    /// How much the sites need a service.
    pub fn importance(&self, service: &str) -> Importance {
        let mut importance = Importance::NotNeeded;
        for site in &self.list.sites {
            let need = site.needs.iter().find(|need| need.services == [service]);
            if site.service == service || site.entry() == service || need.is_some_and(|need| !need.is_assumed)
            {
                return Importance::Needed;
            } else if need.is_some() {
                importance = Importance::Assumed;
            }
        }
        importance
    }

    /// True if some sites need a service, and all of them are assumed to be for administrators.
    pub fn serves_only_admins(&self, service: &str) -> bool {
        let needs_it = |site: &&Site| site.parts().flatten().any(|name| name == service);
        let needing: Vec<&Site> = self.list.sites.iter().filter(needs_it).collect();
        !needing.is_empty() && needing.iter().all(|site| self.admin_tools.contains(&site.service))
    }

    /// The nodes that users connect to. For a port in host mode, they know only the nodes that have a task when they begin, unless a
    /// load balancer is stated to check all nodes.
    pub fn entry_nodes<T>(
        &self,
        mode: PublishMode,
        nodes: impl IntoIterator<Item = T>,
        has_task: impl Fn(&T) -> bool,
    ) -> Vec<T> {
        nodes
            .into_iter()
            .filter(|node| mode == PublishMode::Ingress || self.follows_tasks(mode) || has_task(node))
            .collect()
    }

    /// True if a load balancer has to find out which nodes have a port of this mode.
    pub fn follows_tasks(&self, mode: PublishMode) -> bool {
        mode == PublishMode::Host && self.load_balancer == Some(true)
    }

    /// The sentence about how users find a node. None if there are no ports or routes.
    pub fn load_balancer_sentence(&self) -> Option<String> {
        self.entrances.first()?;
        let real =
            self.entrances.iter().filter(|source| source.route().is_none_or(|route| !route.is_assumed));
        let has_host_port = real.filter_map(Source::entry).any(|(_, port)| port.mode == PublishMode::Host);
        let balancer = match self.load_balancer {
            Some(true) => {
                return Some("Users enter through a load balancer that checks all nodes.".to_owned());
            }
            Some(false) => "No load balancer keeps users away from a lost node",
            None => "A load balancer is assumed to keep users away from a lost node",
        };
        let of_host_ports =
            if has_host_port { ", and users do not follow a port in host mode to another node" } else { "" };
        Some(format!("{balancer}{of_host_ports}."))
    }
}

/// The sites of a running cluster: those of its scenario or, if that has no `sites`, those of its present services.
pub fn sites_of_cluster(view: View<'_>) -> SiteList {
    if let Some(list) = SiteList::of(view.setup()) {
        return list.clone();
    }
    let mut services = Vec::new();
    for stored in view.store().into_iter().flat_map(|store| store.services()) {
        let mut networks = Vec::new();
        for attachment in &stored.spec.task.networks {
            let (network, aliases) = (attachment.network.0.to_string(), attachment.aliases.clone());
            networks.push(NetworkReference { network, aliases, ..NetworkReference::default() });
        }
        services.push(ServiceCreate {
            spec: (*stored.spec).clone(),
            networks,
            wait: ClientWait::Detach,
            resolve_image: false,
        });
    }
    // The services from the start of the run may be gone.
    let mut setup = Setup::clone(view.setup());
    setup.initial.existing.services.clear();
    SiteModel::of("", &Vec::from_iter(&services), &setup, &SiteHints::default()).list
}

/// A site for each host name of a service, and one for the ports of each service that routes to no other. They have no needs yet.
/// Also returns the host names, by the names of their sites.
fn find_sites(
    services: &[&ServiceCreate],
    entrances: &[Source],
    proxies: &[&ServiceCreate],
    hints: &SiteHints,
) -> (Vec<Site>, SortedMap<String, String>) {
    let mut sites = Vec::new();
    let mut routes = SortedSet::new();
    for source in entrances {
        let Some(route) = source.route().filter(|route| routes.insert((&source.service, &route.url.host)))
        else {
            continue;
        };
        let proxy = (route.proxy != source.service).then(|| route.proxy.clone());
        sites.push(Site {
            name: route.url.host.clone(),
            proxy,
            service: source.service.clone(),
            ..Site::default()
        });
    }
    let host_names: Vec<String> = sites.iter().map(|site| site.name.clone()).collect();
    // No request can be sent to a TCP router, to a pattern of host names, or through a proxy that is not known.
    for create in services.iter().filter(|create| asks_for_route(&create.spec) && !is_published(&create.spec))
    {
        let service = create.spec.annotations.name.clone();
        if routes.iter().all(|(routed, _)| **routed != service) {
            let nearby = proxies.iter().filter(|proxy| evidence::share_network(proxy, create));
            let proxy =
                nearby.map(|proxy| proxy.spec.annotations.name.clone()).find(|proxy| *proxy != service);
            sites.push(Site {
                name: name_in_stack(&create.spec).to_owned(),
                proxy,
                service,
                ..Site::default()
            });
        }
    }
    let routers: SortedSet<String> = sites.iter().filter_map(|site| site.proxy.clone()).collect();
    let mut keys = SortedMap::new();
    for ServiceCreate { spec, .. } in services {
        let service = spec.annotations.name.clone();
        keys.insert(service.clone(), name_in_stack(spec));
        let is_only_stated =
            hints.is_site.contains_key(&service) && sites.iter().all(|site| site.service != service);
        if is_published(spec) && !routers.contains(&service) || is_only_stated {
            let name = published_ports(spec)
                .first()
                .map_or(name_in_stack(spec).to_owned(), |port| format!("port {}", port.published));
            sites.push(Site { name, service, ..Site::default() });
        }
    }
    tell_apart(&mut sites, &|service| keys[service].to_owned());
    tell_apart(&mut sites, &str::to_owned);
    let host_names = sites.iter().map(|site| site.name.clone()).zip(host_names).collect();
    (sites, host_names)
}

/// The services of the sites for administrators. In a stack that has no other site, such tools are the product, and so is a stated site.
fn admin_tools(sites: &[Site], services: &[&ServiceCreate], hints: &SiteHints) -> SortedSet<String> {
    let mut tools = SortedSet::new();
    for ServiceCreate { spec, .. } in services {
        if roles::is_admin_tool(spec) && !hints.is_site.contains_key(&spec.annotations.name) {
            tools.insert(spec.annotations.name.clone());
        }
    }
    if sites.iter().all(|site| tools.contains(&site.service)) { SortedSet::new() } else { tools }
}

/// Adds a label for its service to the name of each site that shares its name with another.
fn tell_apart(sites: &mut [Site], label: &dyn Fn(&str) -> String) {
    let mut seen = SortedSet::new();
    let shared: SortedSet<String> =
        sites.iter().map(|site| site.name.clone()).filter(|name| !seen.insert(name.clone())).collect();
    for site in sites.iter_mut().filter(|site| shared.contains(&site.name)) {
        site.name = format!("{} ({})", site.name, label(&site.service));
    }
}
