//! How the host's networks learn about a task's container, and the addresses that a task waits for (spec networking
//! 3.6, 6.2).
use std::sync::Arc;

use super::container::{Health, Owner};
use super::ports::HostPorts;
use crate::kernel::Digest;
use crate::model::setup::OnStop;
use crate::model::{
    AttachedNetwork, EndpointId, EndpointRecord, NetworkAttachment, PortConfig, PublishMode, ServiceRecord,
    Task,
};
use crate::protocol::{Effects, NetworkOrder, Program};

/// Length of the short container id, which also serves as a host name.
const CONTAINER_ID_DIGITS: usize = 12;

/// True if the task takes part in load balancing: it has a network other than the default bridge, or an ingress port.
pub(super) fn has_service_binding(task: &Task) -> bool {
    task.networks.iter().any(|network| network.network.spec.driver() != "bridge")
        || ports(task, PublishMode::Ingress).next().is_some()
}

/// The overlay networks of the task. The node needs an address on each before it can create the container.
pub(super) fn overlays(task: &Task) -> impl Iterator<Item = &NetworkAttachment> {
    // The engine indexes attachments by network, so the last one of each counts.
    let is_last = |attachment: &NetworkAttachment| {
        let last = task.networks.iter().rfind(|other| other.network.id == attachment.network.id);
        last.is_some_and(|last| std::ptr::eq(last, attachment))
    };
    task.networks.iter().filter(move |attachment| attachment.network.is_overlay() && is_last(attachment))
}

/// Why the networks of a task cannot be combined. The host network excludes all others, even the ingress network,
/// which a published port needs.
pub(super) fn network_conflict(task: &Task) -> Option<&'static str> {
    let is_host = |attachment: &NetworkAttachment| attachment.network.spec.driver() == "host";
    match &*task.networks {
        [first, _, ..] if is_host(first) => Some(
            "container sharing network namespace with another container or host cannot be connected to any other network",
        ),
        [_, others @ ..] if others.iter().any(is_host) => {
            Some("cannot connect container to host network - container must be created in host network mode")
        }
        _ => None,
    }
}

impl Owner<'_> {
    /// Connects the container to its networks before it starts.
    pub(super) fn attach(&self, effects: &mut Effects) {
        let networks = self.task.networks.iter().map(AttachedNetwork::of).collect();
        effects.order(NetworkOrder::Attach { task: self.task.id, networks });
    }

    /// The first host port of the task on which the routing mesh listens.
    pub(super) fn port_in_use(&self, host_ports: &HostPorts) -> Option<PortConfig> {
        ports(self.task, PublishMode::Host).find(|port| host_ports.is_in_mesh(port)).cloned()
    }

    /// The first host port of the task that leads to a standalone container.
    pub(super) fn allocated_port(&self, host_ports: &HostPorts) -> Option<u16> {
        let mut wanted = ports(self.task, PublishMode::Host).map(|port| (port.protocol, port.published_port));
        wanted.find(|port| host_ports.standalone.contains(port)).map(|(_, number)| number)
    }

    /// The name of the container's endpoint on the host, with an id that only errors show.
    pub(super) fn host_endpoint(&self) -> String {
        let name = self.site.container_name(self.task);
        let part = |number: u8| {
            let mut id = Digest::new();
            id.u8(number);
            id.text(&name);
            format!("{:016x}", id.finish())
        };
        let id: String = (0..4).map(part).collect();
        format!("{name} ({id})")
    }

    /// Binds the host ports and announces the program that starts in the container.
    pub(super) fn start_network(&self, host_ports: &mut HostPorts, effects: &mut Effects) {
        let id = self.task.id;
        host_ports.bind(id, ports(self.task, PublishMode::Host).cloned().collect());
        let host_ports = host_ports.of(id).to_vec();
        let program = Program {
            service: self.task.service_annotations.name.clone(),
            image: self.task.spec.container.image.clone(),
            spec: self.task.spec.clone(),
        };
        effects.order(NetworkOrder::Start { task: id, program, host_ports });
    }

    /// Adds the container to load balancing.
    pub(super) fn enable(&self, effects: &mut Effects) {
        let records = overlays(self.task).filter_map(|attachment| self.record(attachment, effects)).collect();
        effects.order(NetworkOrder::Enable { task: self.task.id, records });
    }

    /// Sets up the networks again for a running container that the host's networks do not know.
    pub(super) fn join_again(&self, health: Health, host_ports: &mut HostPorts, effects: &mut Effects) {
        self.attach(effects);
        self.start_network(host_ports, effects);
        if matches!(health, Health::Unchecked | Health::Healthy) {
            self.enable(effects);
        }
    }

    /// Removes the container from load balancing, so that it gets no new connections.
    pub(super) fn disable(&self, effects: &mut Effects) {
        effects.order(NetworkOrder::Disable { task: self.task.id });
    }

    /// Announces that the program closes its port, if it does so at the stop signal.
    pub(super) fn close_port(&self, effects: &mut Effects) {
        let on_stop = self.site.setup.on_stop_of(&self.task.spec.container.image);
        if on_stop != OnStop::KeepServing && !self.ignores_stop() {
            effects.order(NetworkOrder::Signal { task: self.task.id, on_stop });
        }
    }

    /// Disconnects the container after its process has ended.
    pub(super) fn remove_network(&self, effects: &mut Effects) {
        effects.order(NetworkOrder::Remove { task: self.task.id });
    }

    /// Releases the networks of a container that has been removed.
    pub(super) fn detach(&self, effects: &mut Effects) {
        effects.order(NetworkOrder::Detach { task: self.task.id });
    }

    fn record(&self, attachment: &NetworkAttachment, effects: &mut Effects) -> Option<EndpointRecord> {
        let task = self.task;
        let network = &attachment.network;
        let mesh = network.spec.ingress;
        let name = self.site.container_name(task);
        let virtual_ips = task.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
        let virtual_ip = virtual_ips.into_iter().find(|known| known.network == network.id);
        let service = task.service.map(|id| ServiceRecord {
            id,
            name: task.service_annotations.name.clone(),
            virtual_ip: virtual_ip.and_then(|known| known.address),
            ingress_ports: if mesh {
                effects.ports(ports(task, PublishMode::Ingress).cloned().collect())
            } else {
                Arc::from([])
            },
            aliases: attachment.aliases.clone(),
        });
        Some(EndpointRecord {
            id: EndpointId { network: network.id, task: task.id },
            host: self.site.host,
            aliases: self.names(),
            name,
            service,
            address: *attachment.addresses.first()?,
            disabled: false,
        })
    }

    /// Further names of the container: its short id, and its host name if the service sets one.
    pub(super) fn names(&self) -> Vec<String> {
        let mut id = self.task.id.container_id(self.site.seed);
        id.truncate(CONTAINER_ID_DIGITS);
        let hostname = self.site.expand(self.task, &self.task.spec.container.hostname);
        std::iter::once(id).chain((!hostname.is_empty()).then(|| hostname.into_owned())).collect()
    }
}

fn ports(task: &Task, mode: PublishMode) -> impl Iterator<Item = &PortConfig> {
    let ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    ports.filter(move |port| port.publish_mode == mode)
}
