//! What an engine knows about its containers.
use std::fmt;
use std::sync::Arc;

use crate::model::standalone::{Phase, Standalone};
use crate::model::{PortConfig, Task};
use crate::protocol::ContainerTimes;

/// A container of an engine.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ContainerListing {
    /// Its name: service, slot or node, and task.
    pub name: String,
    /// The name of its host.
    pub hostname: String,
    /// Its task.
    pub task: Arc<Task>,
    /// How far it is.
    pub state: ContainerState,
    /// The result of its health checks, if it has any.
    pub health: Option<ContainerHealth>,
    /// Ports of the host that lead to it.
    pub ports: Vec<PortConfig>,
    /// When it was created, started and ended.
    pub times: ContainerTimes,
    /// What only a container has that belongs to no service. Its task is made up.
    pub standalone: Option<Arc<Standalone>>,
}

impl ContainerListing {
    /// True while it waits for its restart policy to start it.
    pub(crate) fn is_restarting(&self) -> bool {
        self.standalone.as_ref().is_some_and(|standalone| matches!(standalone.phase, Phase::Restarting(_)))
    }

    /// Docker's name of its state.
    pub(crate) fn state_name(&self) -> &'static str {
        if self.is_restarting() { "restarting" } else { self.state.name() }
    }
}

/// Shows what the containers of tasks have, because state hashes contain this text.
impl fmt::Debug for ContainerListing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, hostname, task, state, health, ports, times, standalone: _ } = self;
        let mut text = f.debug_struct("ContainerListing");
        text.field("name", name).field("hostname", hostname).field("task", task).field("state", state);
        text.field("health", health).field("ports", ports).field("times", times).finish()
    }
}

/// How far a container is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ContainerState {
    /// It has no process yet.
    Created,
    /// Its process runs.
    Running,
    /// Its process has ended with this exit code.
    Exited(i32),
}

/// The result of health checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ContainerHealth {
    /// The health checks have no verdict yet.
    Starting,
    /// The health checks pass.
    Healthy,
    /// The health checks fail.
    Unhealthy,
}

impl ContainerState {
    /// Docker's name: `running`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            ContainerState::Created => "created",
            ContainerState::Running => "running",
            ContainerState::Exited(_) => "exited",
        }
    }
}

impl ContainerHealth {
    /// Docker's name: `healthy`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            ContainerHealth::Starting => "starting",
            ContainerHealth::Healthy => "healthy",
            ContainerHealth::Unhealthy => "unhealthy",
        }
    }
}

/// Finds a container by its name, its id, or the beginning of its id. Names end in ids that cannot be known before a
/// run, so `web.1`, or `agent.w1` for a global service, is the newest container of that replica.
pub(crate) fn find_container<'a>(
    containers: &'a [ContainerListing],
    reference: &str,
    id: impl Fn(&ContainerListing) -> String,
) -> Option<&'a ContainerListing> {
    let is_named = |container: &&ContainerListing| container.name == reference;
    let has_id =
        |container: &&ContainerListing| !reference.is_empty() && id(container).starts_with(reference);
    let is_replica = |container: &&ContainerListing| {
        if container.standalone.is_some() {
            return false;
        }
        let service = &container.task.service_annotations.name;
        let rest = container.name.strip_prefix(reference);
        rest.is_some_and(|rest| rest.starts_with('.') && !rest[1..].contains('.'))
            || *reference == format!("{service}.{}", container.hostname)
    };
    let newest = |of: &dyn Fn(&&ContainerListing) -> bool| {
        containers.iter().filter(|container| of(container)).max_by_key(|container| container.times.created_at)
    };
    newest(&is_named).or_else(|| newest(&has_id)).or_else(|| newest(&is_replica))
}
