//! What an engine knows besides its swarm, and what its host and its containers can reach. Nothing here is promised to
//! programs.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::probe::{Origin, Port, Reach, Socket};
use super::{EngineView, SimulatedCluster};
use crate::client::ContainerDetails;
use crate::model::setup::HostImage;
use crate::model::standalone::{Bridge, Standalone};
use crate::model::{HostId, TaskId};
use crate::protocol::Effects;

/// A host with its containers, whether its engine runs or not.
#[derive(Clone, Copy)]
pub struct HostView<'a> {
    pub(crate) cluster: &'a SimulatedCluster,
    pub(crate) host: HostId,
    pub(crate) effects: &'a Effects,
}

impl<'a> From<EngineView<'a>> for HostView<'a> {
    fn from(engine: EngineView<'a>) -> Self {
        HostView { cluster: engine.cluster, host: engine.id, effects: engine.effects }
    }
}

impl<'a> HostView<'a> {
    /// All its containers, the newest first.
    #[must_use]
    pub fn containers(self) -> Vec<ContainerDetails> {
        let mut listed = self.cluster.all_containers(self.host, self.effects);
        listed.sort_by_key(|container| std::cmp::Reverse((container.times.created_at, container.task.id)));
        listed.iter().map(|container| self.cluster.details(self.host, container, self.effects)).collect()
    }

    /// A container by its name, its id, or a prefix of its id.
    #[must_use]
    pub fn container(self, reference: &str) -> Option<ContainerDetails> {
        let listed = self.cluster.find_listing(self.host, reference, self.effects)?;
        Some(self.cluster.details(self.host, &listed, self.effects))
    }

    /// A standalone container, also one of those that were removed last.
    #[must_use]
    pub fn standalone(self, id: TaskId) -> Option<&'a Arc<Standalone>> {
        self.cluster.standalones.containers.get(&id)
    }

    /// All that such a container has printed.
    #[must_use]
    pub fn output(self, id: TaskId) -> Option<String> {
        self.standalone(id).map(|_| self.cluster.standalone_output(id, self.effects).0)
    }

    /// The networks that users have created on it.
    pub fn bridges(self) -> impl Iterator<Item = &'a Arc<Bridge>> {
        self.cluster.standalones.bridges_on(self.host)
    }

    /// Its images, the newest first.
    #[must_use]
    pub fn images(self) -> Vec<HostImage> {
        self.cluster.images_on(self.host, self.effects)
    }

    /// An image by its name, its id, or a prefix of its id.
    #[must_use]
    pub fn image(self, reference: &str) -> Option<HostImage> {
        self.cluster.find_image(self.host, reference, self.effects)
    }

    /// True if an image exists only where users have built or pushed it.
    #[must_use]
    pub fn is_own_image(self, image: &str) -> bool {
        self.effects.registries.own.is_own(image)
    }

    /// The repositories and tags that one of its containers has, if that is a registry.
    #[must_use]
    pub fn catalog(self, container: TaskId) -> Option<Vec<(String, String)>> {
        self.cluster.catalog(self.host, container, self.effects)
    }

    /// The ports on which it listens.
    #[must_use]
    pub fn sockets(self) -> Vec<Socket> {
        self.cluster.sockets(self.host, self.effects)
    }

    /// The addresses that the name server in one of its containers gives for a name.
    #[must_use]
    pub fn resolve(self, container: TaskId, name: &str) -> Vec<Ipv4Addr> {
        self.cluster.resolve_in(self.host, container, name)
    }

    /// The time in which a packet gets to another host and back. None if no answer comes.
    #[must_use]
    pub fn round_trip_to(self, other: HostId) -> Option<crate::kernel::SimDuration> {
        let reach = self.cluster.probe_host(self.host, Some(other), None, self.effects);
        if let Reach::Host { round_trip, .. } = reach { Some(round_trip) } else { None }
    }

    /// What a packet meets that it sends, or one of its containers.
    #[must_use]
    pub fn probe(self, container: Option<TaskId>, address: Ipv4Addr, port: Port) -> Reach {
        self.cluster.probe(Origin { host: self.host, container }, address, port, self.effects)
    }
}
