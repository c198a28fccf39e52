//! The containers and networks of an engine as values, with the ids and names that clients see.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::DisplayContext;
use super::container::{labels, status};
use super::words::pinned_image;
use crate::kernel::SimTime;
use crate::model::program::image_defaults::command_of;
use crate::model::spec::ContainerOptions;
use crate::model::{ContainerSpec, Labels, Network, PortConfig, Subnet, Task};
use crate::protocol::{ContainerListing, ContainerState};

/// The container of a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskContainer {
    /// Its id of 64 hex digits.
    pub id: String,
    /// Its name, without a leading slash: `web.1.TASK_ID`.
    pub name: String,
    /// Its task, as the agent knows it.
    pub task: Arc<Task>,
    /// The image reference, with the digest if the service has one.
    pub image: String,
    /// The entry point and its arguments, with those of the image if it is a well-known one.
    pub command: Vec<String>,
    /// The labels of the spec, and those that the engine adds.
    pub labels: Labels,
    /// The result of its health check, if it has one: `starting`, `healthy` or `unhealthy`.
    pub health: Option<&'static str>,
    /// The column `STATUS` of `docker ps`: `Up 5 seconds`.
    pub status: String,
    /// The ports that are published in host mode.
    pub ports: Vec<PortConfig>,
    /// When it was created.
    pub created_at: SimTime,
    /// When its process last started. `None` if it never did.
    pub started_at: Option<SimTime>,
    /// When its process exited, and with which code. `None` until then.
    pub exited: Option<(SimTime, i32)>,
    /// True if the kernel has killed one of its processes for lack of memory: `State.OOMKilled`.
    pub oom_killed: bool,
}

impl TaskContainer {
    pub(crate) fn of(listed: &ContainerListing, view: DisplayContext) -> Self {
        let (task, seed, times) = (&listed.task, view.seed, listed.times);
        let spec = &task.spec.container;
        let replica = listed.name.rsplit_once('.').map_or(&*listed.name, |(replica, _)| replica);
        let name = format!("{replica}.{}", task.id.text(seed));
        let started_at = Some(times.started_at.unwrap_or(times.created_at));
        let (started_at, exited) = match listed.state {
            ContainerState::Created => (None, None),
            ContainerState::Running => (started_at, None),
            ContainerState::Exited(code) => (started_at, Some((times.ended_at.unwrap_or(view.now), code))),
        };
        TaskContainer {
            id: task.id.container_id(seed),
            name: listed.name.clone(),
            task: Arc::clone(task),
            image: pinned_image(spec),
            command: command_of(spec),
            labels: labels(listed, &name, seed),
            health: listed.health.map(|health| health.name()),
            status: status(listed, view.now),
            ports: listed.ports.clone(),
            created_at: times.created_at,
            started_at,
            exited,
            oom_killed: times.oom_killed,
        }
    }
}

/// True if containers of this spec have a terminal (`--tty`).
#[must_use]
pub fn has_terminal(spec: &ContainerSpec) -> bool {
    ContainerOptions::of(spec).tty
}

/// A network of the swarm, or one of the predefined networks of an engine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NetworkSummary {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// True if its scope is `swarm`, false if it is `local`.
    pub is_swarm: bool,
    /// True if standalone containers may join a network of the swarm.
    pub attachable: bool,
    /// True for the network of the routing mesh.
    pub ingress: bool,
    /// Its IPv4 subnets, each with its gateway.
    pub subnets: Vec<(Subnet, Ipv4Addr)>,
}

impl NetworkSummary {
    pub(crate) fn of(network: &Network, seed: u64) -> Self {
        let allocated = network.allocated.iter().flatten();
        NetworkSummary {
            id: network.id.text(seed),
            name: network.name().to_owned(),
            is_swarm: true,
            attachable: network.spec.attachable,
            ingress: network.spec.ingress,
            subnets: allocated.map(|allocated| (allocated.subnet, allocated.gateway)).collect(),
        }
    }
}
