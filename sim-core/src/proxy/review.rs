//! What a proxy makes of the specs of services, without a run: its settings, the routes that labels ask for, and why it
//! would leave one out.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::rule::{Rule, Verdict};
use super::traefik::Traefik;
use super::{Action, Address, Informant, ListedService, ListedTask, Owner, Proxy, Surroundings, program};
use crate::kernel::{SortedMap, Stream};
use crate::model::command::ServiceCreate;
use crate::model::ids::ObjectId;
use crate::model::setup::{ProxyKind, ProxySetup, RequestUrl};
use crate::model::spec::ContainerSpec;
use crate::model::{
    FactId, HostId, Labels, Network, NetworkId, NetworkSpec, ProxyProblem, PublishMode, ServiceId, TaskId,
    TaskState,
};

/// The name that a [`Notice`] has for the network of the routing mesh.
pub const INGRESS: &str = "ingress";

/// The program of a proxy, with the configuration that its container gives it.
#[derive(Clone, Debug)]
pub struct Reviewer(Arc<dyn Proxy>);

/// What the flags and variables of a proxy say.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProxySettings {
    /// The first number of its version, if the tag shows it.
    pub major: Option<u32>,
    /// True if a file, which is not read, may have other settings.
    pub may_have_file: bool,
    /// True if it may also read routes and middlewares from files.
    pub has_file_provider: bool,
    /// The names of its entry points: as its flags write them, or in lower case from variables. Empty if they are unknown.
    pub entry_points: Vec<String>,
    /// The names of its certificate resolvers, in lower case.
    pub resolvers: Vec<String>,
    /// The networks on which it looks for the addresses of tasks, if it names any.
    pub networks: Vec<String>,
    /// True if it skips services without `traefik.enable`.
    pub needs_enable: bool,
    /// The expression that the labels of a service must meet.
    pub constraints: Option<String>,
    /// True if rules certainly have the syntax of Traefik 3.
    pub has_new_rules: bool,
    /// Whether it reads `traefik.swarm.*`, as Traefik does from 3.2.2 on. None if its version is unknown.
    pub reads_swarm_labels: Option<bool>,
}

/// What the labels of one service ask of a proxy, whether or not it works.
#[derive(Clone, Debug, Default)]
pub struct Declared {
    /// The routes.
    pub routes: Vec<DeclaredRoute>,
    /// The ports of the containers.
    pub ports: Vec<DeclaredPort>,
    /// The names of the middlewares that it defines, each with its kind, in lower case.
    pub middlewares: Vec<(String, String)>,
    /// The key and the value of the label that names the network.
    pub network: Option<(String, String)>,
    /// The value of `traefik.enable`.
    pub enable: Option<String>,
}

/// The kind of labels that ask for a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RouteKind {
    /// An HTTP router of Traefik, or a site of Caddy.
    Http,
    /// A TCP or UDP router of Traefik.
    Stream,
    /// A frontend of Traefik 1.
    Frontend,
}

/// A route that labels ask for. Names are in lower case.
#[derive(Clone, Debug)]
pub struct DeclaredRoute {
    /// The kind of its labels.
    pub kind: RouteKind,
    /// The name of the router, or the label of the site.
    pub name: String,
    /// The key of the label with its rule, or of another of its labels.
    pub label: String,
    /// Its rule, as it is written.
    pub rule: String,
    /// Requests that it applies to: one for each host name and path of its rule. The host is empty if the rule names none.
    pub urls: Vec<RequestUrl>,
    /// True if its rule only works with the syntax of Traefik 2.
    pub needs_old_syntax: bool,
    /// The entry points that it names.
    pub entry_points: Vec<String>,
    /// The middlewares that it names, with their providers: `auth@file`.
    pub middlewares: Vec<String>,
    /// The name of the [`DeclaredPort`] that it leads to, or of a service that is defined elsewhere.
    pub service: Option<String>,
    /// True if it is only for connections with TLS.
    pub has_tls: bool,
    /// The certificate resolver that it names.
    pub resolver: Option<String>,
    /// Its priority, as it is written.
    pub priority: Option<String>,
    matcher: Rule,
}

/// A port that labels send requests to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeclaredPort {
    /// The name by which routes refer to it.
    pub name: String,
    /// The key of its label.
    pub label: String,
    /// None if the label has no number.
    pub port: Option<u16>,
}

/// A problem that a poll finds.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Notice {
    /// The index of the service. None if it is about the proxy.
    pub service: Option<usize>,
    /// What is wrong.
    pub problem: ProxyProblem,
    /// The router, network, label or flag concerned, or empty.
    pub name: String,
}

impl DeclaredRoute {
    /// An HTTP route without options.
    pub(super) fn new(name: &str, label: &str, rule: &str, matcher: Rule) -> Self {
        DeclaredRoute {
            kind: RouteKind::Http,
            name: name.to_owned(),
            label: label.to_owned(),
            rule: rule.to_owned(),
            urls: matcher.examples(),
            needs_old_syntax: false,
            entry_points: Vec::new(),
            middlewares: Vec::new(),
            service: None,
            has_tls: false,
            resolver: None,
            priority: None,
            matcher,
        }
    }

    /// False if it certainly does not apply to a request.
    #[must_use]
    pub fn may_match(&self, url: &RequestUrl) -> bool {
        self.matcher.judge(url) != Verdict::No
    }
}

impl Reviewer {
    /// The proxy in a container.
    #[must_use]
    pub fn new(setup: &ProxySetup, container: &ContainerSpec) -> Self {
        Reviewer(program(setup, container))
    }

    /// The part of a Traefik that reads the labels of containers, which runs do not simulate. None for other proxies,
    /// and if its flags rule that out.
    #[must_use]
    pub fn for_containers(setup: &ProxySetup, container: &ContainerSpec) -> Option<Self> {
        let traefik =
            Traefik::for_containers(setup, container).filter(|_| setup.kind == ProxyKind::Traefik)?;
        Some(Reviewer(Arc::new(traefik)))
    }

    /// What its flags and variables say.
    #[must_use]
    pub fn settings(&self) -> ProxySettings {
        self.0.settings()
    }

    /// True if it asks the engine of its own node, which then has to be a manager.
    #[must_use]
    pub fn needs_manager(&self) -> bool {
        self.0.conduct().asks == Informant::OwnEngine
    }

    /// What labels ask of it.
    #[must_use]
    pub fn declared(&self, labels: &Labels) -> Declared {
        self.0.declared(labels)
    }

    /// What a poll notices if the proxy is on these networks, and each service has one running task.
    #[must_use]
    pub fn notices(&self, networks: &[String], services: &[&ServiceCreate]) -> Vec<Notice> {
        // An ordinary network can be called `ingress` too, so the key also says whether it is that of the mesh.
        let mut known = SortedMap::<(&str, bool), Arc<Network>>::new();
        let mut listed = Vec::new();
        for (index, create) in services.iter().enumerate() {
            let mut ports = create.spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            let mesh = ports.any(|port| port.publish_mode == PublishMode::Ingress).then_some((INGRESS, true));
            let names = mesh
                .into_iter()
                .chain(create.networks.iter().map(|attachment| (attachment.network.as_str(), false)));
            let address = |(name, is_mesh)| {
                let id = NetworkId::from_index(known.len());
                let network = known.entry((name, is_mesh)).or_insert_with(|| network(id, name, is_mesh));
                Address { network: Arc::clone(network), address: Ipv4Addr::UNSPECIFIED }
            };
            let addresses: Vec<Address> = names.map(address).collect();
            let task = ListedTask {
                id: TaskId::from_index(index),
                host: HostId(0),
                state: TaskState::Running,
                desired_state: TaskState::Running,
                addresses: addresses.clone(),
            };
            let (id, spec) = (ServiceId::from_index(index), Arc::new(create.spec.clone()));
            let owner = Owner { id, spec, changed_by: FactId::START };
            listed.push(ListedService { owner, virtual_ips: addresses, tasks: vec![task] });
        }
        let attached: Vec<NetworkId> = known
            .iter()
            .filter(|((name, _), _)| networks.iter().any(|given| given == name))
            .map(|(_, network)| network.id)
            .collect();
        let surroundings = Surroundings {
            services: &listed,
            is_attached: &|network| attached.contains(&network),
            resolve: &|_| (Vec::new(), None),
        };
        let routing = self.0.read(&surroundings, &mut Stream::named(0, "review"));
        let notice = |service: Option<ServiceId>, problem, name: &str| Notice {
            service: service.map(ServiceId::index),
            problem,
            name: name.to_owned(),
        };
        let mut notices: Vec<Notice> =
            routing.notices.iter().map(|(service, problem, name)| notice(*service, *problem, name)).collect();
        // A running proxy is silent about services that are meant for another one.
        for route in &routing.missing {
            if let Action::Refuse(problem @ ProxyProblem::Constrained, Some(owner)) = &route.action {
                notices.push(notice(Some(owner.id), *problem, ""));
            }
        }
        notices
    }
}

fn network(id: NetworkId, name: &str, is_mesh: bool) -> Arc<Network> {
    let mut spec = NetworkSpec { ingress: is_mesh, ..NetworkSpec::default() };
    name.clone_into(&mut spec.annotations.name);
    Arc::new(Network::new(id, spec))
}
