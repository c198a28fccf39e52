//! The proxies of a layout, and what each notices about the services whose labels are for it.
use from_stack::inputs::labels;
use from_stack::specs::replicas;
use from_stack::words::Names;
use scenarios::known_images;
use scenarios::sites::label_proxy;
use sim_core::kernel::{SortIndirect, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{ProxyKind, ProxySetup, image_name};
use sim_core::model::{ContainerSpec, Labels, ProxyProblem};
use sim_core::proxy::{Declared, DeclaredPort, DeclaredRoute, Notice, ProxySettings, Reviewer, RouteKind};

use super::{LabelPlace, Layout, full_name, networks};

/// A proxy that reads labels. A Traefik that may read those of containers is a second proxy with the same service.
pub(crate) struct Proxy<'a> {
    pub(crate) kind: ProxyKind,
    /// None if it is assumed to run in another stack.
    pub(crate) service: Option<&'a ServiceCreate>,
    pub(crate) place: LabelPlace,
    pub(crate) reviewer: Reviewer,
    pub(crate) settings: ProxySettings,
    /// True if its flags are all of its settings, and are known.
    pub(crate) is_known: bool,
    /// What it notices about itself.
    pub(crate) notices: Vec<Notice>,
}

/// A service with labels for a kind of proxy.
pub(crate) struct Routed<'a> {
    pub(crate) service: &'a ServiceCreate,
    pub(crate) kind: ProxyKind,
    /// The index of its proxy in the layout. Of several proxies, it is the one with the fewest obstacles to the
    /// service.
    pub(super) proxy: usize,
    /// Where that proxy reads its labels.
    pub(crate) place: LabelPlace,
    /// What those labels ask for.
    pub(crate) declared: Declared,
    /// What the labels of its containers ask for, if the proxy reads `deploy.labels`.
    pub(crate) misplaced: Declared,
    pub(crate) notices: Vec<Notice>,
}

impl Proxy<'_> {
    /// Its name in sentences.
    pub(crate) fn name(&self) -> String {
        let name = if self.kind == ProxyKind::Traefik { "Traefik" } else { "Caddy" };
        if self.service.is_some() { name.to_owned() } else { format!("{name} (assumed)") }
    }

    /// False if Traefik lacks the provider for the labels in its `place`.
    pub(crate) fn reads_its_labels(&self) -> bool {
        self.notices.iter().all(|notice| notice.problem != ProxyProblem::NoSwarmProvider)
    }
}

impl Routed<'_> {
    /// The labels that its proxy reads.
    pub(crate) fn labels(&self) -> &Labels {
        self.place.labels(self.service)
    }

    /// True if the service should get requests: its labels do not disable the proxy, and it is not scaled to zero.
    pub(crate) fn is_enabled(&self) -> bool {
        let enable = self.declared.enable.as_ref().or(self.misplaced.enable.as_ref());
        let is_off = enable.is_some_and(|value| ["false", "0", "f"].contains(&value.to_lowercase().as_str()));
        !is_off && replicas(&self.service.spec) != Some(0)
    }

    pub(crate) fn notice(&self, problem: ProxyProblem) -> Option<&Notice> {
        self.notices.iter().find(|notice| notice.problem == problem)
    }

    /// The routes that a notice about `problem` and `name` concerns. Empty if the problem is one of the whole
    /// service.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the enum is non-exhaustive")]
    pub(crate) fn routes_with(&self, problem: ProxyProblem, name: &str) -> Vec<&DeclaredRoute> {
        // A notice has the whole list of entry points.
        let first = name.split(',').next().unwrap_or(name).trim();
        let is_named = |reference: &String| {
            [reference.as_str(), in_labels(reference).unwrap_or(reference)]
                .iter()
                .any(|spelling| spelling.eq_ignore_ascii_case(first))
        };
        let has_name = |route: &&DeclaredRoute| match problem {
            ProxyProblem::AmbiguousService | ProxyProblem::RouterConflict => is_named(&route.name),
            ProxyProblem::InvalidValue => route.rule == name || route.priority.as_deref() == Some(name),
            ProxyProblem::MissingReference
            | ProxyProblem::MissingProvider
            | ProxyProblem::DefinitionConflict => {
                route.middlewares.iter().chain(&route.service).chain(&route.entry_points).any(is_named)
            }
            _ => false,
        };
        self.declared.routes.iter().filter(has_name).collect()
    }

    /// True if its labels declare a route of `kind`.
    pub(crate) fn has_route(&self, kind: RouteKind) -> bool {
        self.declared.routes.iter().any(|route| route.kind == kind)
    }

    /// The ports that its routes lead to. Others only keep Traefik from skipping the service.
    pub(crate) fn used_ports(&self) -> impl Iterator<Item = &DeclaredPort> {
        let Declared { routes, ports, .. } = &self.declared;
        let used: SortedSet<&str> =
            routes.iter().filter_map(|route| in_labels(route.service.as_ref()?)).collect();
        ports.iter().filter(move |port| used.contains(port.name.as_str()))
    }

    /// True if one of its routes leads to its own tasks. The labels of a container need no port for that.
    pub(crate) fn leads_to_its_tasks(&self) -> bool {
        self.declared.routes.iter().any(|route| self.leads_here(route))
    }

    /// True if one of its routes, `route`, leads to its own tasks.
    pub(crate) fn leads_here(&self, route: &DeclaredRoute) -> bool {
        let ports = &self.declared.ports;
        match &route.service {
            Some(service) => ports.iter().any(|port| in_labels(service) == Some(port.name.as_str())),
            None => self.place == LabelPlace::Containers && ports.is_empty(),
        }
    }

    /// `Requests for a.example and b.example`, or `Requests` if its rules name no host.
    pub(crate) fn requests(&self) -> String {
        let routes = self.declared.routes.iter().chain(&self.misplaced.routes);
        let hosts = routes.flat_map(|route| &route.urls).map(|url| url.host.as_str());
        let hosts: SortedSet<&str> = hosts.filter(|host| !host.is_empty()).collect();
        Names(None).any(hosts).map_or("Requests".to_owned(), |hosts| format!("Requests for {hosts}"))
    }
}

/// The name in a reference such as `auth@swarm`. None if it is not to something that labels define.
pub(crate) fn in_labels(reference: &str) -> Option<&str> {
    match reference.split_once('@') {
        None => Some(reference),
        Some((name, provider)) => matches!(provider, "swarm" | "docker").then_some(name),
    }
}

/// The proxy that a service runs. Many people build an image of their own, to add plugins.
fn setup_of(service: &ServiceCreate, layout: &Layout<'_>) -> Option<ProxySetup> {
    if let Some(setup) = label_proxy(&service.spec, layout.setup) {
        return Some(setup.clone());
    }
    let container = &service.spec.task.container;
    let image = image_name(&container.image).rsplit('/').next().unwrap_or_default();
    let has_flag = |start: &str| container.args.iter().any(|word| word.to_lowercase().starts_with(start));
    let has_variable = |start: &str| container.env.iter().any(|variable| variable.starts_with(start));
    let asks_docker =
        ["CADDY_INGRESS_NETWORKS=", "CADDY_DOCKER_", "DOCKER_HOST="].into_iter().any(has_variable)
            || container.mounts.iter().any(|mount| mount.target.ends_with("/docker.sock"));
    let is_traefik =
        known_images::of_reference(&container.image).is_some_and(|known| known.name() == "traefik");
    if is_traefik || image == "traefik" || has_flag("--providers.swarm") || has_flag("--providers.docker") {
        Some(ProxySetup::new(ProxyKind::Traefik))
    } else {
        let is_caddy = image == "caddy-docker-proxy" || image.contains("caddy") && asks_docker;
        is_caddy.then(|| ProxySetup::new(ProxyKind::Caddy))
    }
}

impl<'a> Proxy<'a> {
    /// The proxy that `service` runs or, without a service, an assumed one with default settings.
    fn new(setup: &ProxySetup, service: Option<&'a ServiceCreate>, layout: &Layout<'_>) -> Self {
        let nothing = ContainerSpec::default();
        let container = service.map_or(&nothing, |service| &service.spec.task.container);
        let reviewer = Reviewer::new(setup, container);
        let settings = reviewer.settings();
        let has_unknown_flag =
            container.args.iter().any(|word| layout.is_unknown(word.split('=').next().unwrap_or(word)));
        let is_known = service.is_some() && !settings.may_have_file && !has_unknown_flag;
        let place = LabelPlace::Service;
        Proxy { kind: setup.kind, service, place, reviewer, settings, is_known, notices: Vec::new() }
    }

    /// The part of this proxy that reads the labels of containers. None if it certainly has none.
    fn for_containers(&self, setup: &ProxySetup) -> Option<Self> {
        let reviewer = Reviewer::for_containers(setup, &self.service?.spec.task.container)?;
        let settings = reviewer.settings();
        Some(Proxy { place: LabelPlace::Containers, reviewer, settings, notices: Vec::new(), ..*self })
    }

    /// What the labels of `service` ask of this proxy, whose index in the layout is `proxy_index`. `None` if no label
    /// is for it. The notices are left empty.
    fn read_labels(&self, service: &'a ServiceCreate, proxy_index: usize) -> Option<Routed<'a>> {
        let written = self.place.labels(service);
        let declared = self.reviewer.declared(written);
        let misplaced = match self.place {
            LabelPlace::Service => self.reviewer.declared(LabelPlace::Containers.labels(service)),
            LabelPlace::Containers => Declared::default(),
        };
        let has_typo = self.kind == ProxyKind::Traefik && labels::misspelt(written).is_some();
        (is_for_proxy(&declared) || is_for_proxy(&misplaced) || has_typo).then_some(Routed {
            service,
            kind: self.kind,
            proxy: proxy_index,
            place: self.place,
            declared,
            misplaced,
            notices: Vec::new(),
        })
    }

    /// Simulates one poll. Returns the notices about each service of `layout` in order, and last those about the
    /// proxy itself.
    fn poll(&self, layout: &Layout<'_>) -> Vec<Vec<Notice>> {
        let declared = |service: &&ServiceCreate| self.reviewer.declared(self.place.labels(service));
        let middlewares = layout.services.iter().flat_map(|service| declared(service).middlewares);
        let defined: SortedSet<String> = middlewares.map(|(name, _)| name).collect();
        let without_external_middlewares = |service: &&ServiceCreate| {
            let mut service = (*service).clone();
            let labels = self.place.labels_mut(&mut service);
            // Another stack may define a middleware, which must not hide what else is wrong with a router.
            for (_, names) in
                labels.iter_mut().filter(|(key, _)| key.to_lowercase().ends_with(".middlewares"))
            {
                let is_elsewhere = |name: &&str| {
                    !layout.is_whole_cluster && !name.contains('@') && !defined.contains(&name.to_lowercase())
                };
                let kept: Vec<&str> =
                    names.split(',').map(str::trim).filter(|name| !is_elsewhere(name)).collect();
                *names = kept.join(",");
            }
            service
        };
        let services: Vec<ServiceCreate> = layout.services.iter().map(without_external_middlewares).collect();
        let attached = self.service.map_or_else(|| services.iter().flat_map(networks).collect(), networks);
        let attached: SortedSet<&str> = attached.into_iter().collect();
        let attached: Vec<String> = attached.into_iter().map(str::to_owned).collect();
        let mut notices = vec![Vec::new(); services.len() + 1];
        for notice in self.reviewer.notices(&attached, &services.iter().collect::<Vec<_>>()) {
            notices[notice.service.unwrap_or(services.len())].push(notice);
        }
        notices
    }
}

/// True if labels ask the proxy for anything.
fn is_for_proxy(labels: &Declared) -> bool {
    labels.enable.is_some() || labels.routes.len() + labels.ports.len() + labels.middlewares.len() > 0
}

/// The proxies of a layout, with an assumed one of each kind that it lacks, and the services with labels for them.
pub(super) fn review<'a>(layout: &Layout<'a>) -> (Vec<Proxy<'a>>, Vec<Routed<'a>>) {
    let mut proxies: Vec<Proxy<'a>> = Vec::new();
    for &service in &layout.services {
        let Some(setup) = setup_of(service, layout) else { continue };
        let proxy = Proxy::new(&setup, Some(service), layout);
        let for_containers = proxy.for_containers(&setup);
        proxies.extend([proxy].into_iter().chain(for_containers));
    }
    for kind in [ProxyKind::Traefik, ProxyKind::Caddy] {
        if proxies.iter().all(|proxy| proxy.kind != kind) {
            proxies.push(Proxy::new(&ProxySetup::new(kind), None, layout));
        }
    }
    let mut all_routed: Vec<Routed<'a>> = Vec::new();
    for (proxy_index, proxy) in proxies.iter_mut().enumerate() {
        let mut labelled = Vec::new();
        for (index, service) in layout.services.iter().enumerate() {
            labelled.extend(proxy.read_labels(service, proxy_index).map(|routed| (index, routed)));
        }
        if labelled.is_empty() && proxy.service.is_none() {
            continue;
        }
        let mut notices = proxy.poll(layout);
        proxy.notices = notices.pop().unwrap_or_default();
        for (index, mut routed) in labelled {
            routed.notices = std::mem::take(&mut notices[index]);
            all_routed.push(routed);
        }
    }
    // Of several proxies of one kind, a service keeps the one that reads its routes with the fewest obstacles.
    all_routed.sort_indirect_by_key(|routed| {
        let has_notice = |problem| routed.notice(problem).is_some();
        let obstacles = (
            routed.declared.routes.is_empty(),
            !is_for_proxy(&routed.declared),
            !proxies[routed.proxy].reads_its_labels(),
            has_notice(ProxyProblem::Constrained),
            has_notice(ProxyProblem::OtherNetwork),
            routed.place == LabelPlace::Containers,
            routed.notices.len(),
        );
        (full_name(routed.service), routed.kind.name(), obstacles)
    });
    all_routed.dedup_by_key(|routed| (full_name(routed.service), routed.kind));
    (proxies, all_routed)
}
