//! The data of the Network view: hosts, links, networks, load balancers, proxies, and the ways of requests.
//! `views/NetworkData.ts` of the page reads it.
mod flows;

use serde_json::{Value, json};
use sim_core::capture::{Capture, HostCondition, LinkFaults, ListedRoute, ServiceAccess};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::setup::Origin;
use sim_core::model::spec::PublishMode;
use sim_core::model::{BackendEvent, Fact, HostId, Packets, Place, ServiceId, ServiceSpec, TaskId};
use sim_core::traffic::Flows;

use super::json::{Json, Table, object};
use super::rows::{Distinct, NONE, differences, id, number, time};
use super::{Indices, micros};
use crate::Run;

/// The number of changes of load balancers that the page has. Beyond it, those of whole hosts are left out.
const BACKEND_CHANGES_MAX: usize = 12_000;
/// The number of changes of routes and their upstreams that the page has: the latest ones.
const ROUTE_PARTS_MAX: usize = 8_000;

/// The data of the Network view. Null unless the run was captured.
pub(super) fn network(run: &Run<'_>, indices: &Indices) -> Json {
    let Some((capture, flows)) = run.view.capture() else { return Value::Null.into() };
    let mut faults = Distinct::default();
    let links = capture.links.iter().map(|(at, (from, to), state)| {
        [time(at), place(to), place(from), state.map_or(NONE, |state| faults.index(link(state)))]
    });
    let services = capture.services.iter().filter_map(|(at, service, state)| {
        Some(json!([micros(at), indices.services.get(&service)?, state.map(access)]))
    });
    let addresses =
        capture.addresses.iter().filter_map(|(task, known)| Some((indices.tasks.get(task)?, known)));
    let addresses = addresses.flat_map(|(task, known)| {
        known.iter().map(|(network, address)| [number(*task), address.to_bits().into(), id(*network)])
    });
    let (routes, routes_since) = routes(capture, indices);
    let kept_since = [capture.hosts.since(), capture.links.since(), capture.services.since()];
    object! {
        "hosts": hosts(capture),
        "links": differences(links),
        "faults": faults.values,
        "networks": networks(run),
        "services": services.collect::<Vec<_>>(),
        "addresses": differences(addresses),
        "balancers": balancers(run, flows, indices),
        "routes": routes,
        "sources": sources(run),
        "needs": needs(run, indices),
        "flows": flows::flows(run, flows, indices),
        "since": kept_since.map(micros).into_iter().fold(routes_since, u64::max),
    }
}

/// A host by its number, and a zone as -1, -2 and so on.
fn place(place: Place) -> i64 {
    match place {
        Place::Host(host) => id(host),
        Place::Zone(zone) => -1 - id(zone),
    }
}

impl Indices {
    fn task(&self, task: Option<TaskId>) -> i64 {
        task.and_then(|task| self.tasks.get(&task)).map_or(NONE, |index| number(*index))
    }

    fn service(&self, service: Option<ServiceId>) -> i64 {
        service.and_then(|service| self.services.get(&service)).map_or(NONE, |index| number(*index))
    }
}

/// Time, host, IPv4 address, condition, whether it is in a swarm, its engine process, and its port for containers.
fn hosts(capture: &Capture) -> Table {
    let states = capture.hosts.iter().filter_map(|(at, host, state)| Some((at, host, state?)));
    differences(states.map(|(at, host, state)| {
        let condition = match state.condition {
            HostCondition::Runs => 0,
            HostCondition::NoPower => 1,
            HostCondition::EngineDown => 2,
            HostCondition::Frozen => 3,
        };
        let address = if let std::net::IpAddr::V4(address) = state.address { address.to_bits() } else { 0 };
        let is_member = state.is_member.into();
        let process = state.process.into();
        let port = state.data_port.into();
        [time(at), id(host), address.into(), condition, is_member, process, port]
    }))
}

fn link(faults: &LinkFaults) -> Value {
    let port = |packets: &Packets| if let Packets::DataPathPort(port) = packets { Some(*port) } else { None };
    json!({
        "cut": faults.is_cut,
        "closed": faults.closed,
        "slow": faults.slow.as_nanos() / 1_000,
        "loss": faults.loss.0,
        "gossipLoss": faults.gossip_loss.0,
        "esp": faults.dropped.contains(&Packets::Esp),
        "ports": faults.dropped.iter().filter_map(port).collect::<Vec<_>>(),
    })
}

fn networks(run: &Run<'_>) -> Vec<Value> {
    let networks = run.recording.allocated_networks().iter().map(|allocated| &allocated.network);
    let overlays = networks.filter(|network| network.is_overlay()).map(|network| {
        json!({
            "id": id(network.id),
            "name": network.name(),
            "subnet": network.subnet().map(|subnet| subnet.to_string()),
            "ingress": network.spec.ingress,
            "encrypted": network.is_encrypted(),
        })
    });
    overlays.collect()
}

fn access(access: &ServiceAccess) -> Value {
    let ports = access.endpoint.iter().flat_map(|endpoint| &endpoint.ports).map(|port| {
        let protocol = port.protocol.name().to_lowercase();
        json!([port.published_port, port.target_port, protocol, port.publish_mode == PublishMode::Host])
    });
    let addresses = access.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
    let addresses = addresses.filter_map(|ip| Some(json!([id(ip.network), ip.address?.to_string()])));
    json!({
        "networks": access.networks.iter().map(|network| id(*network)).collect::<Vec<_>>(),
        "ports": ports.collect::<Vec<_>>(),
        "vips": addresses.collect::<Vec<_>>(),
    })
}

/// For each host the changes of its load balancers: task, time, event and network. Null for a host that is left out.
/// Hosts at which requests entered are the last to be left out.
fn balancers(run: &Run<'_>, flows: &Flows, indices: &Indices) -> Json {
    let mut changes: SortedMap<HostId, Vec<[i64; 4]>> = SortedMap::new();
    for record in &run.recording.facts {
        let Fact::Backends { host, network, event, tasks, .. } = &record.fact else { continue };
        let event = match event {
            BackendEvent::Added => 0,
            BackendEvent::Disabled => 1,
            BackendEvent::Removed => 2,
        };
        let tasks = tasks.iter().filter_map(|task| indices.tasks.get(task));
        let rows = tasks.map(|task| [number(*task), time(record.time), event, id(*network)]);
        changes.entry(*host).or_default().extend(rows);
    }
    let entries: SortedSet<HostId> = flows.counts.keys().filter_map(|(_, flow)| flow.entry).collect();
    let hosts = &run.view.setup().hosts;
    let mut budget = BACKEND_CHANGES_MAX;
    let mut kept = Vec::from_iter(hosts.ids().map(|_| Value::Null.into()));
    for host in entries.iter().copied().chain(hosts.ids().filter(|host| !entries.contains(host))) {
        let rows = changes.remove(&host).unwrap_or_default();
        if let Some(rest) = budget.checked_sub(rows.len()) {
            budget = rest;
            kept[host.0 as usize] = differences(rows).into();
        }
    }
    Json::List(kept)
}

/// The routes of proxies over time: time, task and routes. Also the time from which they are complete.
fn routes(capture: &Capture, indices: &Indices) -> (Vec<Value>, u64) {
    let route = |route: &ListedRoute| {
        let upstreams = route.upstreams.iter().map(|upstream| {
            json!([
                indices.task(upstream.task),
                upstream.address.map(|address| address.to_string()),
                upstream.port
            ])
        });
        let problem = route.problem.map(|problem| problem.name());
        json!([route.rule, indices.service(route.service), problem, upstreams.collect::<Vec<_>>()])
    };
    let changes: Vec<_> = capture.routes.iter().collect();
    let mut budget = ROUTE_PARTS_MAX;
    let mut since = capture.routes.since();
    let mut kept = Vec::new();
    let mut has_initial_routes = SortedSet::new();
    for (at, task, routes) in changes.into_iter().rev() {
        let routes = routes.map_or(&[][..], Vec::as_slice);
        if budget == 0 {
            // Each proxy keeps the routes that it had when the complete part begins.
            since = since.max(at);
            if !has_initial_routes.insert(task) {
                continue;
            }
        }
        budget = budget.saturating_sub(routes.iter().map(|route| 1 + route.upstreams.len()).sum());
        kept.push(json!([
            micros(at),
            indices.task(Some(task)),
            routes.iter().map(route).collect::<Vec<_>>()
        ]));
    }
    kept.reverse();
    (kept, micros(since))
}

/// For each source of requests: its port and protocol, whether it is outside the swarm, and the URL that it asks for.
fn sources(run: &Run<'_>) -> Vec<Value> {
    let setup = run.view.setup();
    let sources = setup.traffic.iter().map(|plan| {
        let url = setup.urls.get(&plan.name).map(|url| format!("{}{}", url.host, url.path));
        json!({
            "port": plan.port,
            "protocol": plan.protocol.name().to_lowercase(),
            "outside": matches!(plan.origin, Origin::Outside { .. }),
            "url": url,
        })
    });
    sources.collect()
}

/// The services that the program of a service looks for when it starts or is checked: the two, and the port.
fn needs(run: &Run<'_>, indices: &Indices) -> Vec<Value> {
    let recording = run.recording;
    let specs: Vec<(ServiceId, &ServiceSpec)> = recording
        .census
        .services()
        .filter_map(|(id, entry)| Some((id, recording.specs.until(&entry.name, recording.ended).last()?)))
        .collect();
    let mut named = SortedMap::new();
    for (service, spec) in &specs {
        for attachment in &spec.task.networks {
            let names = attachment.aliases.iter().chain([&spec.annotations.name]);
            named.extend(names.map(|name| ((attachment.network, name.as_str()), *service)));
        }
    }
    let mut found = SortedSet::new();
    for (service, spec) in &specs {
        let needs = run.view.setup().needs_of(&spec.task.container.image);
        for need in needs.start.iter().map(|start| &start.need).chain(&needs.health) {
            let name = need.name.strip_prefix("tasks.").unwrap_or(&need.name);
            let target =
                spec.task.networks.iter().find_map(|attachment| named.get(&(attachment.network, name)));
            found.extend(
                target.map(|target| {
                    (indices.service(Some(*service)), indices.service(Some(*target)), need.port)
                }),
            );
        }
    }
    found.into_iter().map(|need| json!(need)).collect()
}
