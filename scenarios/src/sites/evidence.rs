//! Finds out which service needs which: from what is stated, then from settings, and last from assumptions.
use reports::analysis::sites::Site;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::{HostId, ObjectId, ServiceMode, Setup};

use super::dependencies::Dependencies;
use super::hints::SiteHints;
use super::roles::{is_admin_tool, is_interface_of, is_monitoring};
use crate::calls::{self, Call, Directory};
use crate::profile::names::{
    has_socket, is_chore, is_front, is_published, is_store, name_in_stack, stack_of,
};
use crate::profile::runs_once;

/// The dependencies among `services`, for sites whose needs are not known yet.
pub(super) fn dependencies(
    services: &[&ServiceCreate],
    sites: &[Site],
    setup: &Setup,
    hints: &SiteHints,
) -> Dependencies {
    let mut search = Search {
        services: services.iter().map(|create| (name(create).as_str(), *create)).collect(),
        directory: Directory::of(services),
        setup,
        hints,
        routers: sites.iter().filter_map(|site| site.proxy.as_ref()).collect(),
        routed: sites.iter().filter(|site| site.proxy.is_some()).map(|site| &site.service).collect(),
        found: Dependencies::default(),
    };
    for (caller, needs) in &hints.needs {
        for any_of in needs {
            search.found.add(caller, any_of, false);
        }
    }
    search.add_addresses(services);
    for caller in services {
        if search.is_open(caller) {
            search.add_described_hosts(caller);
            search.add_depends_on(caller);
            search.assume_other_stack_name(caller);
        }
    }
    for site in sites {
        search.assume_upstreams(search.services[site.service.as_str()]);
    }
    for site in sites {
        search.assume_backends(search.services[site.service.as_str()]);
    }
    search.assume_stores(sites);
    search.found
}

/// The variables that name a service with 0 replicas, and would otherwise make it a need.
pub(super) fn calls_to_stopped(services: &[&ServiceCreate], hints: &SiteHints) -> Vec<Call> {
    let is_stopped = |create: &&&ServiceCreate| {
        create.spec.mode == ServiceMode::Replicated { replicas: 0 } && !is_monitoring(&create.spec)
    };
    let stopped: SortedSet<&String> = services.iter().filter(is_stopped).map(|create| name(create)).collect();
    if stopped.is_empty() {
        return Vec::new();
    }
    let stores: SortedSet<&String> =
        services.iter().filter(|create| is_store(&create.spec)).map(|create| name(create)).collect();
    let mut calls = calls::of(services);
    calls.retain(|call| {
        stopped.contains(&call.service)
            && !stores.contains(&call.caller)
            && !hints.needs.contains_key(&call.caller)
    });
    calls
}

struct Search<'a> {
    services: SortedMap<&'a str, &'a ServiceCreate>,
    directory: Directory<'a>,
    setup: &'a Setup,
    hints: &'a SiteHints,
    /// The proxies that route by labels. Each of their routes is a site with needs of its own.
    routers: SortedSet<&'a String>,
    /// The services behind those proxies.
    routed: SortedSet<&'a String>,
    found: Dependencies,
}

impl Search<'_> {
    /// True if the needs of a service are derived. A database often shares an env file with its clients, and needs none of them.
    fn is_open(&self, caller: &ServiceCreate) -> bool {
        !self.hints.needs.contains_key(name(caller))
            && !self.routers.contains(name(caller))
            && !is_store(&caller.spec)
    }

    fn add(&mut self, caller: &ServiceCreate, service: &ServiceCreate, is_assumed: bool) {
        if !self.only_observes(caller, service) {
            self.found.add(name(caller), std::slice::from_ref(name(service)), is_assumed);
        }
    }

    /// True if one of two services only monitors the other. A dashboard does need its database, and a proxy its dashboard.
    fn only_observes(&self, caller: &ServiceCreate, service: &ServiceCreate) -> bool {
        is_monitoring(&caller.spec) != is_monitoring(&service.spec)
            && !is_store(&service.spec)
            && !is_front(&caller.spec, self.setup)
    }

    /// The addresses in variables and commands. If a variable lists several services with one image, one is assumed to be enough.
    fn add_addresses(&mut self, services: &[&ServiceCreate]) {
        let mut lists: SortedMap<_, SortedSet<String>> = SortedMap::new();
        for call in calls::with_commands(services) {
            let [caller, service] = [&call.caller, &call.service].map(|name| self.services[name.as_str()]);
            if call.resolves && self.is_open(caller) && !self.only_observes(caller, service) {
                let is_command = call.variable.is_empty();
                let place = if is_command { call.host } else { call.variable };
                let image = &service.spec.task.container.image;
                lists.entry((call.caller, is_command, place, image)).or_default().insert(call.service);
            }
        }
        for ((caller, ..), any_of) in lists {
            let any_of = Vec::from_iter(any_of);
            // A proxy may show a monitoring tool, or only send its own metrics there.
            let [from, to] = [&caller, &any_of[0]].map(|name| &self.services[name.as_str()].spec);
            let may_only_report = is_front(from, self.setup) && is_monitoring(to);
            self.found.add(&caller, &any_of, any_of.len() > 1 || may_only_report);
        }
    }

    /// The hosts in the description of a service's image, and in the configuration files of a proxy.
    fn add_described_hosts(&mut self, caller: &ServiceCreate) {
        let (setup, image) = (self.setup, &caller.spec.task.container.image);
        let needs = setup.needs_of(image);
        let routes = setup.proxy_of(image).into_iter().flat_map(|proxy| &proxy.routes);
        let calls = setup.images.profile(image, HostId(0)).server.calls.iter();
        let mut hosts: Vec<&String> = routes.map(|route| &route.name).collect();
        hosts.extend(needs.start.iter().map(|start| &start.need).chain(&needs.health).map(|need| &need.name));
        hosts.extend(calls.filter_map(|call| Some(&setup.traffic.get(call.index())?.service)));
        if is_front(&caller.spec, setup) {
            hosts.extend(self.hints.hosts_in_files.get(name(caller)).into_iter().flatten());
        }
        for host in hosts {
            if let Some((service, true)) = self.directory.find(caller, host) {
                self.add(caller, service, false);
            }
        }
    }

    /// `depends_on` also orders the starts of programs that never talk to each other, such as a migration and its application.
    fn add_depends_on(&mut self, caller: &ServiceCreate) {
        for other in self.hints.depends_on.get(name(caller)).into_iter().flatten() {
            let Some(service) = self.services.get(other.as_str()).copied() else { continue };
            let lasts = !runs_once(&service.spec, self.setup)
                || is_store(&service.spec)
                || is_front(&caller.spec, self.setup);
            let is_in_front = is_front(&service.spec, self.setup)
                && is_published(&service.spec)
                && !is_front(&caller.spec, self.setup);
            if lasts && !is_in_front && !is_chore(&service.spec, self.setup) && share_network(caller, service)
            {
                self.add(caller, service, false);
            }
        }
    }

    /// `DB_HOST=shop_db` is assumed to mean `db`, if the stack was read under another name than `shop`.
    fn assume_other_stack_name(&mut self, caller: &ServiceCreate) {
        let in_files =
            self.hints.hosts_in_files.get(name(caller)).filter(|_| is_front(&caller.spec, self.setup));
        let in_variables = calls::hosts(&caller.spec.task.container).into_iter().map(|(_, host, _)| host);
        for host in in_variables.chain(in_files.into_iter().flatten().map(String::as_str)) {
            if self.directory.find(caller, host).is_some() {
                continue;
            }
            let mut endings = host.match_indices('_').map(|(index, _)| &host[index + 1..]);
            let meant = endings.find_map(|key| {
                self.directory.find(caller, key).filter(|(service, _)| name_in_stack(&service.spec) == key)
            });
            if let Some((service, true)) = meant {
                self.add(caller, service, true);
            }
        }
    }

    /// A proxy whose routes are unknown is assumed to need the services on its networks: those of its stack, if there are any.
    fn assume_upstreams(&mut self, proxy: &ServiceCreate) {
        if !self.is_open(proxy) || !is_front(&proxy.spec, self.setup) {
            return;
        }
        // A service with the docker socket is a tool of the swarm, if it is a proxy for that socket, an agent, or has its own port.
        let may_answer = |service: &&ServiceCreate| {
            let spec = &service.spec;
            let is_tool =
                is_front(spec, self.setup) || spec.mode == ServiceMode::Global || is_published(spec);
            name(service) != name(proxy) && !(has_socket(spec) && is_tool)
        };
        let known = self.found.reach(name(proxy));
        let mut upstreams =
            known.iter().filter_map(|known| self.services.get(known.as_str()).copied()).filter(may_answer);
        if upstreams.any(|service| !is_store(&service.spec) && !is_monitoring(&service.spec)) {
            return;
        }
        let mut neighbours: Vec<&ServiceCreate> =
            self.services.values().copied().filter(may_answer).collect();
        neighbours.retain(|service| {
            let has_entrance = self.routed.contains(name(service))
                || (is_front(&service.spec, self.setup) || is_admin_tool(&service.spec))
                    && is_published(&service.spec);
            share_network(proxy, service) && !has_entrance && !is_chore(&service.spec, self.setup)
        });
        let is_of_stack = |service: &&ServiceCreate| stack_of(&service.spec) == stack_of(&proxy.spec);
        if self.routed.contains(name(proxy)) || neighbours.iter().any(is_of_stack) {
            neighbours.retain(is_of_stack);
        }
        let clients = self.found.callers(name(proxy));
        for service in neighbours.into_iter().filter(|service| !clients.contains_key(name(service))) {
            self.add(proxy, service, true);
        }
    }

    /// A user interface is assumed to need the backend of its stack. Browsers may call that, so the two need no common network.
    fn assume_backends(&mut self, interface: &ServiceCreate) {
        if !self.is_open(interface) {
            return;
        }
        let mut backends: Vec<&ServiceCreate> = self.services.values().copied().collect();
        backends.retain(|backend| {
            stack_of(&interface.spec) == stack_of(&backend.spec)
                && is_interface_of(&interface.spec, &backend.spec)
        });
        for backend in backends {
            self.add(interface, backend, true);
        }
    }

    /// A database that no part of a site names is assumed to be needed by the programs of its stack that can reach it. Its address
    /// is then in their code, or in a file or a variable that is not known.
    fn assume_stores(&mut self, sites: &[Site]) {
        let in_sites: SortedSet<String> =
            sites.iter().flat_map(|site| self.found.reach(&site.service)).collect();
        let mut programs: Vec<&ServiceCreate> =
            in_sites.iter().filter_map(|known| self.services.get(known.as_str()).copied()).collect();
        programs.retain(|program| {
            self.is_open(program) && !is_front(&program.spec, self.setup) && !has_socket(&program.spec)
        });
        let mut stores: Vec<&ServiceCreate> = self.services.values().copied().collect();
        stores.retain(|store| is_store(&store.spec) && !is_chore(&store.spec, self.setup));
        stores
            .retain(|store| self.found.callers(name(store)).keys().all(|caller| !in_sites.contains(caller)));
        if !programs.iter().all(|program| is_monitoring(&program.spec)) {
            programs.retain(|program| !is_monitoring(&program.spec));
        }
        for store in stores {
            for program in &programs {
                if stack_of(&program.spec) == stack_of(&store.spec) && share_network(program, store) {
                    self.add(program, store, true);
                }
            }
        }
    }
}

fn name(service: &ServiceCreate) -> &String {
    &service.spec.annotations.name
}

pub(super) fn share_network(one: &ServiceCreate, other: &ServiceCreate) -> bool {
    one.networks
        .iter()
        .any(|attached| other.networks.iter().any(|network| network.network == attached.network))
}
