//! Advice on the path of a request: firewalls, load balancers, published ports and networks.
use std::net::Ipv4Addr;
use std::sync::Arc;

use sim_core::kernel::{Ppm, SimDuration};
use sim_core::model::command::{DockerCommand, NetworkCommand, NetworkReference, StackCommand};
use sim_core::model::setup::by_image::has_image_key;
use sim_core::model::setup::{EntryCheck, Origin, Stimulus, SwarmPart, Traffic};
use sim_core::model::spec::{PortConfig, PublishMode};
use sim_core::model::{
    Failure, Fault, HostId, NetworkSpec, Packets, Subnet, SubnetSpec, SwarmPort, TransportProtocol,
};

use super::{DataRisk, Rule};
use crate::change::{Change, ServiceOption};
use crate::draft::{Draft, commands_mut};

/// The failures in which the node that received the request could not pass it on.
const ENTRY_FAILURES: &[Failure] =
    &[Failure::EntrySilent, Failure::EntryStopped, Failure::PortClosed, Failure::NotListening];
/// The failures in which nodes do not reach each other, or do not know of each other's tasks.
const FIREWALL_FAILURES: &[Failure] = &[
    Failure::Unreachable,
    Failure::DatagramLost,
    Failure::Gone,
    Failure::NoAddress,
    Failure::NoBackend,
    Failure::NoName,
    Failure::PortClosed,
];
/// A subnet of the default size, far from those that the default pool hands out first.
const UNUSED_SUBNET: Subnet = Subnet { address: Ipv4Addr::new(10, 200, 0, 0), prefix_bits: 24 };
const NODE_CHECK: EntryCheck = EntryCheck { every: SimDuration::from_secs(2), falls: 3, rises: 2 };

pub(crate) const OPEN_DATA_PORT: Rule = Rule {
    name: "VXLAN port",
    explanation: "The firewall lets port 4789 through, which carries the traffic of overlay networks.",
    prevents: FIREWALL_FAILURES,
    ..Rule::new(DataRisk::None, |draft| open_port(draft, SwarmPort::Data))
};

pub(crate) const OPEN_GOSSIP_PORT: Rule = Rule {
    name: "gossip port",
    explanation: "The firewall lets port 7946 through, on which nodes learn of each other's tasks.",
    prevents: FIREWALL_FAILURES,
    ..Rule::new(DataRisk::None, |draft| open_port(draft, SwarmPort::Gossip))
};

pub(crate) const OPEN_MANAGEMENT_PORT: Rule = Rule {
    name: "management port",
    explanation: "The firewall lets port 2377 through, on which nodes reach the managers.",
    prevents: FIREWALL_FAILURES,
    ..Rule::new(DataRisk::None, |draft| open_port(draft, SwarmPort::Management))
};

pub(crate) const OPEN_OWN_DATA_PORT: Rule = Rule {
    name: "data path port",
    explanation: "The firewall lets the port through that `--data-path-port` has chosen for the traffic of overlay networks.",
    prevents: FIREWALL_FAILURES,
    ..Rule::new(DataRisk::None, |draft| let_through(draft, |packets| packets != Packets::Esp))
};

pub(crate) const OPEN_ESP: Rule = Rule {
    name: "ESP",
    explanation: "The firewall lets IP protocol 50 through, which carries the traffic of encrypted networks.",
    prevents: FIREWALL_FAILURES,
    ..Rule::new(DataRisk::None, |draft| let_through(draft, |packets| packets == Packets::Esp))
};

/// Removes the rules of firewalls that drop some packets.
fn let_through(draft: &mut Draft, is_wanted: fn(Packets) -> bool) -> Option<Change> {
    let mut change = None;
    for index in 0..draft.setup.timeline.len() {
        if let Some(Fault::BlockPackets(rule)) = draft.setup.timeline[index].stimulus.fault().cloned()
            && is_wanted(rule.packets)
        {
            change = Some(Change::LetThrough(rule.packets));
            // The entry has to stay, because later ones refer to others by their index.
            draft.setup.timeline[index].stimulus = Stimulus::Note("the firewall stays open".into());
        }
    }
    change
}

pub(crate) const OPEN_ALL_PORTS: Rule = Rule {
    name: "ports of the swarm",
    explanation: "If the firewall closes several ports of the swarm, it lets all of them through. One alone may not help.",
    prevents: FIREWALL_FAILURES,
    weight: 2,
    ..Rule::new(DataRisk::None, open_all_ports)
};

fn open_all_ports(draft: &mut Draft) -> Option<Change> {
    let is_closed = |port: &SwarmPort| {
        draft.setup.timeline.iter().any(|entry| {
            let Stimulus::Fault(fault) = &entry.stimulus else { return false };
            matches!(**fault, Fault::Block { port: closed, .. } if closed == *port)
        })
    };
    let closed: Vec<SwarmPort> = SwarmPort::ALL.into_iter().filter(is_closed).collect();
    if closed.len() < 2 {
        return None;
    }
    for port in &closed {
        open_port(draft, *port);
    }
    Some(Change::OpenPorts(closed))
}

/// Opens a port wherever the timeline blocks it.
fn open_port(draft: &mut Draft, wanted: SwarmPort) -> Option<Change> {
    let mut change = None;
    for entry in &mut draft.setup.timeline {
        let Stimulus::Fault(fault) = &mut entry.stimulus else { continue };
        if let Fault::Block { from, to, one_way, port } = **fault
            && port == wanted
        {
            // The entry has to stay, because later ones refer to it by its index.
            *fault = Arc::new(Fault::Loss { from, to, one_way, rate: Ppm(0) });
            change = Some(Change::OpenPort(port));
        }
    }
    change
}

pub(crate) const PUBLISHED_PORT: Rule = Rule {
    name: "published port",
    explanation: "The service publishes the port that clients use, and forwards it to one on which the program listens.",
    options: &[ServiceOption::Publish],
    prevents: &[Failure::PortClosed, Failure::WrongPort],
    is_per_source: true,
    ..Rule::new(DataRisk::None, published_port)
};

fn published_port(draft: &mut Draft) -> Option<Change> {
    let source = draft.traffic().find(|source| matches!(source.origin, Origin::Outside { .. }))?;
    let protocol = source.protocol;
    let published_port = source.port;
    let listens_on = &draft.program()?.server.ports;
    // Among several other ports, the right one is anyone's guess.
    let has_it = listens_on.as_ref().is_none_or(|ports| ports.contains(&(protocol, published_port)));
    let target_port = if has_it { published_port } else { only_port(draft, protocol)? };
    let is_same = |port: &PortConfig| port.published_port == published_port && port.protocol == protocol;
    let ports = draft.specs().next()?.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    for port in ports.filter(|port| is_same(port)) {
        let is_right = listens_on.as_ref().is_none_or(|ports| ports.contains(&(protocol, port.target_port)));
        // The new port is in ingress mode, so replacing one in host mode has the risk of `INGRESS_MODE`.
        if is_right
            || port.publish_mode == PublishMode::Host && draft.withheld(DataRisk::Colocation).is_some()
        {
            return None;
        }
    }
    draft.edit_specs(|spec| {
        let ports = &mut spec.endpoint.get_or_insert_default().ports;
        ports.retain(|port| !is_same(port));
        ports.push(PortConfig { protocol, target_port, published_port, ..PortConfig::default() });
    });
    let suffix = if protocol == TransportProtocol::Udp { "/udp" } else { "" };
    Some(Change::Settings(vec![
        ServiceOption::Publish.set_to(format!("{published_port}:{target_port}{suffix}")),
    ]))
}

pub(crate) const PORT_OF_PROGRAM: Rule = Rule {
    name: "port of the program",
    explanation: "A service that calls another one uses the port on which that program listens, and not a published one.",
    prevents: &[Failure::WrongPort],
    is_per_source: true,
    ..Rule::new(DataRisk::None, port_of_program)
};

fn port_of_program(draft: &mut Draft) -> Option<Change> {
    let is_direct_call = |source: &&Traffic| {
        source.service == draft.service && !matches!(source.origin, Origin::Outside { .. })
    };
    let port = only_port(draft, draft.traffic().find(is_direct_call)?.protocol)?;
    let has_changed = draft.edit_traffic(|source| std::mem::replace(&mut source.port, port) != port);
    has_changed.then(|| Change::Clients { before: format!("port {port} in the "), after: "" })
}

/// The port on which the program of the service listens, if it has exactly one of a protocol.
pub(super) fn only_port(draft: &Draft, protocol: TransportProtocol) -> Option<u16> {
    let mut ports = draft.program()?.server.ports.iter().flatten().filter(|(known, _)| *known == protocol);
    let (_, port) = ports.next()?;
    ports.next().is_none().then_some(*port)
}

pub(crate) const INGRESS_MODE: Rule = Rule {
    name: "ingress mode",
    explanation: "A port in host mode only leads to a task on the same node. In ingress mode, every node reaches all tasks.",
    options: &[ServiceOption::Publish],
    prevents: ENTRY_FAILURES,
    ..Rule::new(DataRisk::Colocation, ingress_mode)
};

fn ingress_mode(draft: &mut Draft) -> Option<Change> {
    if !draft.has_host_port() {
        return None;
    }
    draft.edit_specs(|spec| {
        let ports = spec.endpoint.iter_mut().flat_map(|endpoint| &mut endpoint.ports);
        ports.for_each(|port| port.publish_mode = PublishMode::Ingress);
    });
    Some(Change::Described("a port in ingress mode"))
}

pub(crate) const COMMON_NETWORK: Rule = Rule {
    name: "common network",
    explanation: "The calling service joins a network of the called one. If it uses a name that ends with one of its own \
                  networks, the called service joins that one.",
    options: &[ServiceOption::Network],
    prevents: &[Failure::NoName],
    is_per_source: true,
    ..Rule::new(DataRisk::None, common_network)
};

fn common_network(draft: &mut Draft) -> Option<Change> {
    let source = draft.traffic().next()?;
    let caller = match &source.origin {
        Origin::Outside { .. } => return None,
        Origin::Tasks { service } => service.clone(),
        Origin::Calls { image } => draft.setup.traffic.iter().find_map(|other| {
            let used = &draft.definitions_of(&other.service).next()?.spec.task.container.image;
            has_image_key(used, &mut |key| key == image).then(|| other.service.clone())
        })?,
    };
    let networks = |service: &str| {
        let references = draft.definitions_of(service).take(1).flat_map(|create| &create.networks);
        references.map(|reference| reference.network.clone()).collect::<Vec<_>>()
    };
    let domain = source.address.rsplit_once('.').map(|(_, domain)| domain.to_owned());
    let (service, network) = match domain.filter(|domain| networks(&caller).contains(domain)) {
        Some(network) => (draft.service.clone(), network),
        None => (caller, networks(&draft.service).first()?.clone()),
    };
    if networks(&service).contains(&network) {
        return None;
    }
    Some(join_network(draft, service, network))
}

pub(crate) const BALANCER_CHECKS: Rule = Rule {
    name: "load balancer checks",
    explanation: "The load balancer in front of the nodes checks them, and skips those that do not answer.",
    prevents: ENTRY_FAILURES,
    ..Rule::new(DataRisk::None, balancer_checks)
};

fn balancer_checks(draft: &mut Draft) -> Option<Change> {
    if draft.has_harmed_data {
        return None;
    }
    let has_changed = draft.edit_traffic(|source| {
        if source.sends_datagrams() {
            return false;
        }
        let Origin::Outside { through, check: check @ None } = &mut source.origin else { return false };
        *check = (through.len() > 1).then_some(NODE_CHECK);
        check.is_some()
    });
    has_changed.then_some(Change::Described("a load balancer that checks the nodes every 2 s"))
}

pub(crate) const BALANCER_FOR_ALL_NODES: Rule = Rule {
    name: "load balancer",
    explanation: "Instead of a single node, clients use a load balancer that sends to all nodes and checks them.",
    prevents: ENTRY_FAILURES,
    ..Rule::new(DataRisk::None, balancer_for_all_nodes)
};

fn balancer_for_all_nodes(draft: &mut Draft) -> Option<Change> {
    if draft.has_harmed_data {
        return None;
    }
    let members = draft.setup.hosts.iter().filter(|(_, host)| host.part != SwarmPart::None);
    let nodes: Vec<HostId> = members.map(|(id, _)| id).collect();
    let has_changed = draft.edit_traffic(|source| {
        if source.sends_datagrams() {
            return false;
        }
        let Origin::Outside { through, check } = &mut source.origin else { return false };
        let applies = through.len() == 1 && nodes.len() > 1;
        if applies {
            through.clone_from(&nodes);
            *check = Some(NODE_CHECK);
        }
        applies
    });
    has_changed
        .then_some(Change::Described("a load balancer that sends to all nodes and checks them every 2 s"))
}

pub(crate) const NETWORK_OF_PROVIDER: Rule = Rule {
    name: "common network",
    explanation: "A service joins a network of the service that it needs in order to start.",
    options: &[ServiceOption::Network],
    ..Rule::new(DataRisk::None, network_of_provider)
};

fn network_of_provider(draft: &mut Draft) -> Option<Change> {
    let provider = draft.evidence.provider.as_ref()?;
    let network = draft.definitions_of(provider).next()?.networks.first()?.network.clone();
    Some(join_network(draft, draft.service.clone(), network))
}

fn join_network(draft: &mut Draft, service: String, network: String) -> Change {
    draft.edit_definitions_of(&service, |create| {
        create.networks.push(NetworkReference { network: network.clone(), ..NetworkReference::default() });
    });
    Change::SettingOf { service, setting: ServiceOption::Network.set_to(network) }
}

pub(crate) const LARGER_SUBNET: Rule = Rule {
    name: "subnet",
    explanation: "The smallest network of the service is created with at least four times as many addresses.",
    caveat: Some("repair-caveat-new-network"),
    needs_obstacle: true,
    ..Rule::new(DataRisk::None, larger_subnet)
};

fn larger_subnet(draft: &mut Draft) -> Option<Change> {
    let references = draft.definitions_of(&draft.service).flat_map(|create| &create.networks);
    let names: Vec<String> = references.map(|reference| reference.network.clone()).collect();
    let subnet_of = |spec: &NetworkSpec| spec.subnets.first().map_or(UNUSED_SUBNET, |first| first.subnet);
    let mut networks = Vec::new();
    for command in commands_mut(&mut draft.setup) {
        if let DockerCommand::Network(NetworkCommand::Create { spec }) = command {
            networks.push(&mut **spec);
        } else if let DockerCommand::Stack(StackCommand::Deploy(deploy)) = command {
            networks.extend(&mut deploy.networks);
        }
    }
    networks.retain(|spec| names.contains(&spec.annotations.name));
    let smallest = networks.into_iter().min_by_key(|spec| std::cmp::Reverse(subnet_of(spec).prefix_bits))?;
    let old = subnet_of(smallest);
    let prefix_bits = old.prefix_bits.checked_sub(2)?.min(UNUSED_SUBNET.prefix_bits);
    let subnet = Subnet { prefix_bits, ..old }.aligned();
    smallest.subnets = vec![SubnetSpec { subnet, gateway: None }];
    Some(Change::Subnet { network: smallest.annotations.name.clone(), subnet })
}
