//! The requests of a trial: which sources send how many, and for how long.
use scenarios::Cluster;
use scenarios::cluster::{NodeState, Requests, TaskState, secs};
use scenarios::sites::calls::Call;
use scenarios::sites::{Port, Route, Source, Way, label_proxy, request_sources};
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{EntryCheck, Origin, RequestUrl};
use sim_core::model::{HostId, PublishMode, ServiceSpec, TrafficId, TransportProtocol};
use trials::through_nodes;

use super::Trial;
use crate::specs::existing;
use crate::words::belongs;

/// Requests per second to a published port, unless the user says otherwise. Many sources share [`LOAD_MAX`].
pub(super) const PORT_LOAD: u64 = 100;
/// The default requests per second through a route. They cost more than those to a port, and their outages are
/// longer.
const ROUTE_LOAD: u64 = 20;
/// The default requests per second from one service to another.
const CALL_LOAD: u64 = 10;
/// Requests per second of all sources that have no load of their own.
const LOAD_MAX: u64 = 200;
/// The fewest requests per second of a source with a default load, so that the length of an outage can be measured.
const LOAD_MIN: u64 = 5;
/// The most routes of a service that get requests, and the most calls to it.
const WAYS_MAX: usize = 4;
/// The longest time that a trial waits for a poll.
const POLL_MAX: SimDuration = secs(600);
/// How long requests go on after the last poll that matters.
const COOL_DOWN: SimDuration = secs(6);
/// The time after which a request is answered or has timed out.
pub(super) const CLIENT_TIMEOUT: SimDuration = secs(11);
/// How a load balancer is assumed to check the nodes.
pub const ENTRY_CHECK: EntryCheck = EntryCheck { every: secs(2), falls: 2, rises: 2 };
/// The seconds in which that check finds the nodes that do not have a port.
const CHECK_WARM_UP_SECONDS: u64 = 6;

/// Services by their full names.
type ByName<'a> = SortedMap<&'a String, &'a ServiceCreate>;

/// Which stack files declare a port, a route or a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeclaredIn {
    OldFiles,
    NewFiles,
    Both,
}

/// A source of requests in a trial.
pub(super) struct Sender {
    /// The address that clients used before the deployment, with the service that answers there afterwards.
    pub(super) source: Source,
    /// The service that answered before. It differs if the service was renamed.
    pub(super) old_service: String,
    pub(super) declared_in: DeclaredIn,
}

/// A [`Sender`] whose requests have started.
pub(super) struct Stream {
    pub(super) sender: Sender,
    pub(super) id: TrafficId,
    /// Requests per second.
    pub(super) rate: u64,
    /// The nodes to which it sends, if it sends to a port in host mode that no load balancer follows.
    pub(super) nodes: Vec<String>,
    /// The second of the run from which failures count. Until then, a load balancer is still looking for the tasks.
    pub(super) counts_from: u64,
}

/// The sources of a trial, before they send.
pub(super) struct Senders(Vec<Sender>);

impl Senders {
    /// The ports and routes of the stack as it was, the ports that its services get, and the calls that stay.
    pub(super) fn of(trial: &Trial<'_>) -> Self {
        let setup = &trial.setup;
        let stack = &trial.deploy.stack;
        if setup.without_gossip {
            return Senders(Vec::new());
        }
        let running = existing(setup).filter(|create| belongs(&create.spec.annotations.labels, stack));
        let old = by_name(running.chain(trial.prepared.was.iter().flat_map(|was| &was.services)));
        let stays = old.values().copied().filter(|_| !trial.deploy.prune);
        let new = by_name(stays.chain(&trial.deploy.services));
        let [before, after] = [&old, &new]
            .map(|services| request_sources(stack, &services.values().copied().collect::<Vec<_>>(), setup));
        let successors: SortedMap<String, &Source> =
            after.iter().map(|source| (address(source), source)).collect();
        let kept: SortedSet<(String, &String)> =
            after.iter().map(|source| (address(source), &source.service)).collect();
        let mut senders: Vec<Sender> = Vec::new();
        let mut counts: SortedMap<(&str, bool), usize> = SortedMap::new();
        for source in &before {
            let successor = successors.get(&address(source));
            let is_needed = match &source.way {
                Way::Port(_) => successor.is_some(),
                // What a proxy answers itself is measured at its port.
                Way::Route(route) => route.proxy != source.service,
                Way::Call(call) => call.resolves && successor.is_some(),
            };
            let count = counts.entry((&source.service, source.route().is_some())).or_default();
            *count += usize::from(is_needed && !matches!(source.way, Way::Port(_)));
            if is_needed && (*count <= WAYS_MAX || matches!(source.way, Way::Port(_))) {
                let renamed = successor.filter(|_| !kept.contains(&(address(source), &source.service)));
                let service = renamed.map_or(&source.service, |new| &new.service).clone();
                let way = way_during_deployment(source, successor.copied());
                senders.push(Sender {
                    source: Source { service, way },
                    old_service: source.service.clone(),
                    declared_in: if successor.is_some() { DeclaredIn::Both } else { DeclaredIn::OldFiles },
                });
            }
        }
        let old_addresses: SortedSet<String> = before.iter().map(address).collect();
        for source in after.iter().filter(|source| old.contains_key(&source.service)) {
            let is_in_mesh = matches!(source.way, Way::Port(port) if port.mode == PublishMode::Ingress);
            if is_in_mesh && !old_addresses.contains(&address(source)) {
                senders.push(Sender {
                    source: source.clone(),
                    old_service: source.service.clone(),
                    declared_in: DeclaredIn::NewFiles,
                });
            }
        }
        senders.extend(senders_for_needs(&old, &new, trial));
        Senders(senders)
    }

    /// The URLs of the routed sources, by the name of the source.
    pub(super) fn urls(&self) -> SortedMap<String, RequestUrl> {
        self.routes().map(|route| (name_of_route(route), route.url.clone())).collect()
    }

    fn routes(&self) -> impl Iterator<Item = &Route> {
        self.0.iter().filter_map(|sender| sender.source.route())
    }

    /// The longest time between two polls of a proxy.
    pub(super) fn poll(&self) -> SimDuration {
        self.routes().map(|route| route.poll).max().unwrap_or_default().min(POLL_MAX)
    }

    /// Starts the requests, and runs to a whole second at least two seconds later.
    pub(super) fn start(mut self, cluster: &mut Cluster, trial: &Trial<'_>) -> Vec<Stream> {
        if trial.setup.without_gossip {
            return Vec::new();
        }
        self.0.extend(senders_for_dynamic_ports(cluster, trial));
        let ready_nodes = cluster.nodes().into_iter().filter(|node| node.state == NodeState::Ready);
        let ready_nodes: Vec<String> = ready_nodes.map(|node| node.host).collect();
        let fair_share = (LOAD_MAX / self.0.len().max(1) as u64).max(LOAD_MIN);
        let sites = &trial.prepared.sites;
        let mut entries = self.0.iter().filter_map(|sender| sender.source.entry());
        let has_warm_up = entries.any(|(_, port)| sites.follows_tasks(port.mode));
        let counts_from =
            cluster.now().as_nanos() / 1_000_000_000 + if has_warm_up { CHECK_WARM_UP_SECONDS } else { 0 };
        let mut streams = Vec::new();
        for sender in self.0 {
            let (requests, default_rate, nodes) = match &sender.source.way {
                Way::Port(port) => {
                    let nodes = entry_nodes(cluster, &sender.old_service, *port, &ready_nodes, trial);
                    let name = format!("users of {}, port {}", sender.source.service, port.published);
                    (from_outside(&sender.old_service, *port, name, &nodes, trial), PORT_LOAD, nodes)
                }
                Way::Route(route) => {
                    let mut nodes = entry_nodes(cluster, &route.proxy, route.port, &ready_nodes, trial);
                    if route.is_assumed {
                        nodes.retain(|node| Some(node) != trial.crash.as_ref());
                        if sites.follows_tasks(route.port.mode) {
                            let proxy_nodes = task_nodes(cluster, &route.proxy);
                            nodes.retain(|node| proxy_nodes.contains(node));
                        }
                        nodes.truncate(1);
                    }
                    (
                        from_outside(&route.proxy, route.port, name_of_route(route), &nodes, trial),
                        ROUTE_LOAD,
                        nodes,
                    )
                }
                Way::Call(call) => (Some(from_caller(call, cluster, trial)), CALL_LOAD, Vec::new()),
            };
            let Some(requests) = requests else { continue };
            let rate = trial
                .prepared
                .load
                .get(&sender.source.service)
                .copied()
                .unwrap_or(default_rate.min(fair_share))
                .max(1);
            let id = cluster.send(requests.every(SimDuration::from_nanos(1_000_000_000 / rate)));
            let is_host_port = matches!(sender.source.way, Way::Port(port) if port.mode == PublishMode::Host);
            let nodes =
                if is_host_port && !sites.follows_tasks(PublishMode::Host) { nodes } else { Vec::new() };
            streams.push(Stream { sender, id, rate, nodes, counts_from });
        }
        let until = SimTime::from_secs(counts_from + 3);
        cluster.run_for(until.since(cluster.now()));
        streams
    }
}

/// The sources for the calls that only the model of sites knows. Their port is a guess, so a service gets none if its port changes.
fn senders_for_needs(old: &ByName<'_>, new: &ByName<'_>, trial: &Trial<'_>) -> Vec<Sender> {
    let mut senders = Vec::new();
    for call in &trial.prepared.needed_calls {
        let Some((before, after)) = old.get(&call.service).zip(new.get(&call.service)) else { continue };
        let new_port = first_port(&after.spec, trial);
        // A proxy that reads labels goes to the addresses of tasks, for which calls by name cannot stand in.
        if old.get(&call.caller).is_some_and(|caller| label_proxy(&caller.spec, &trial.setup).is_none())
            && (new_port.is_none() || new_port == first_port(&before.spec, trial))
        {
            let source = Source { service: call.service.clone(), way: Way::Call(call.clone()) };
            senders.push(Sender { source, old_service: call.service.clone(), declared_in: DeclaredIn::Both });
        }
    }
    senders
}

/// The old way of `source`, adapted to the `successor` that answers at the same address after the deployment.
fn way_during_deployment(source: &Source, successor: Option<&Source>) -> Way {
    let mut way = source.way.clone();
    // The proxy sends the same requests to the port that the new labels name.
    if let (Way::Route(route), Some(new)) = (&mut way, successor.and_then(Source::route)) {
        route.target = new.target;
    }
    // Clients of nodes without a task have to change, which is a finding of its own.
    if let (Way::Port(port), Some(Source { way: Way::Port(new), .. })) = (&mut way, successor)
        && new.mode == PublishMode::Host
    {
        port.mode = new.mode;
    }
    way
}

/// Lets time pass until the proxies have seen the services as they have been since `stable`, and unanswered requests have
/// timed out.
pub(super) fn finish(streams: &[Stream], cluster: &mut Cluster, stable: SimTime, poll: SimDuration) {
    if streams.is_empty() {
        return;
    }
    let end = (stable + poll + COOL_DOWN).max(cluster.now() + secs(2));
    cluster.run_for(end.since(cluster.now()));
    // A few are always in flight.
    if streams.iter().any(|stream| cluster.requests(stream.id).total().under_way() > 1 + stream.rate / 20) {
        cluster.run_for(CLIENT_TIMEOUT);
    }
}

/// Services by name. Of two with one name, the later one counts.
fn by_name<'a>(services: impl Iterator<Item = &'a ServiceCreate>) -> ByName<'a> {
    services.map(|create| (&create.spec.annotations.name, create)).collect()
}

/// The address that the clients of a source use, whichever service answers.
fn address(source: &Source) -> String {
    match &source.way {
        Way::Port(port) => port.published.to_string(),
        Way::Route(route) => name_of_route(route),
        Way::Call(call) => format!("{} {} {:?}", call.caller, call.host, call.port),
    }
}

/// The name of the source for a route. It is printed, so the path is only in it as a checksum.
fn name_of_route(route: &Route) -> String {
    let RequestUrl { host, path, .. } = &route.url;
    let sum = path.bytes().fold(0_u16, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    let path = if path == "/" { String::new() } else { format!(", path {sum:04x}") };
    let port = if route.is_assumed { String::new() } else { format!(", port {}", route.port.published) };
    format!("users of {host}{port}{path}")
}

/// The sources for the ports whose numbers the managers have chosen.
fn senders_for_dynamic_ports(cluster: &Cluster, trial: &Trial<'_>) -> Vec<Sender> {
    let mut senders = Vec::new();
    for create in trial.deploy.services.iter().filter(|create| !create.spec.mode.is_job()) {
        let name = &create.spec.annotations.name;
        let Some(service) = cluster.store().and_then(|store| store.service_by_name(name)) else { continue };
        let is_chosen = |port: &Port| {
            [&create.spec, &*service.spec].into_iter().all(|spec| {
                let mut wanted = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
                wanted.any(|wanted| wanted.published_port == 0 && wanted.target_port == port.target)
            })
        };
        for port in service.published_ports().filter_map(Port::of).filter(is_chosen) {
            let source = Source { service: name.clone(), way: Way::Port(port) };
            senders.push(Sender { source, old_service: name.clone(), declared_in: DeclaredIn::Both });
        }
    }
    senders
}

/// The ready nodes through which users reach a port of a service.
fn entry_nodes(
    cluster: &Cluster,
    service: &str,
    port: Port,
    ready: &[String],
    trial: &Trial<'_>,
) -> Vec<String> {
    let task_nodes = task_nodes(cluster, service);
    trial.prepared.sites.entry_nodes(port.mode, ready.iter().cloned(), |node| task_nodes.contains(node))
}

fn task_nodes(cluster: &Cluster, service: &str) -> SortedSet<String> {
    let running = cluster.tasks(service).into_iter().filter(|task| task.state == TaskState::Running);
    running.filter_map(|task| task.host).collect()
}

/// Requests from outside to `port` of `service`, through `nodes`. `None` without nodes. A load balancer checks the nodes if
/// it has to follow a port in host mode, or if the trial crashes a node and the files do not deny that there is one.
fn from_outside(
    service: &str,
    port: Port,
    name: String,
    nodes: &[String],
    trial: &Trial<'_>,
) -> Option<Requests> {
    let sites = &trial.prepared.sites;
    let is_checked =
        sites.follows_tasks(port.mode) || trial.crash.is_some() && sites.load_balancer != Some(false);
    Some(through_nodes(service, port.published, nodes, name)?.with(|traffic| {
        if let Origin::Outside { check, .. } = &mut traffic.origin {
            *check = is_checked.then_some(ENTRY_CHECK);
        }
    }))
}

/// The first TCP port that the image of a service is known to open.
fn first_port(spec: &ServiceSpec, trial: &Trial<'_>) -> Option<u16> {
    let ports = trial.setup.images.profile(&spec.task.container.image, HostId(0)).server.ports.as_ref()?;
    ports.iter().find(|(protocol, _)| *protocol == TransportProtocol::Tcp).map(|(_, port)| *port)
}

/// The requests of a call between services. Without a port, they go to the first TCP port of the old or else the new
/// image, or else to port 80.
fn from_caller(call: &Call, cluster: &Cluster, trial: &Trial<'_>) -> Requests {
    let old =
        cluster.store().and_then(|store| store.service_by_name(&call.service)).map(|service| &*service.spec);
    let new = trial
        .deploy
        .services
        .iter()
        .map(|create| &create.spec)
        .find(|spec| spec.annotations.name == call.service);
    let default_port = || old.into_iter().chain(new).find_map(|spec| first_port(spec, trial));
    let requests =
        Requests::to(&call.service).from(&call.caller).port(call.port.or_else(default_port).unwrap_or(80));
    requests.with(|traffic| {
        traffic.name = format!("calls of {} to {}", call.caller, call.service);
        traffic.address = call.host.to_ascii_lowercase();
    })
}
