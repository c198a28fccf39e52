//! What docker clients do to single containers of a host: `docker kill`, `stop`, `restart` and `rm`.
use super::SwarmNode;
use super::requests::EngineAnswer;
use crate::client::{ClientError, EngineError};
use crate::kernel::StateDigest;
use crate::model::details::ErrorKind;
use crate::model::{ContainerAction, TaskId};
use crate::protocol::{CallId, ContainerListing, ContainerState, Effects, EngineResponse, find_container};

/// A client that waits until a container has stopped, or runs again.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct ContainerWait {
    #[digest(debug = (call, name, task))]
    call: CallId,
    /// The container as the client named it.
    #[digest(skip = "added with `call`")]
    name: String,
    #[digest(skip = "added with `call`")]
    task: TaskId,
}

impl SwarmNode {
    /// The containers of the host.
    pub(crate) fn containers(&self, effects: &Effects) -> Vec<ContainerListing> {
        self.agent.as_ref().map_or(Vec::new(), |agent| agent.executor.containers(effects))
    }

    /// The container with this name, and its id.
    fn container(&self, name: &str, effects: &Effects) -> Result<(ContainerListing, String), EngineError> {
        let (seed, containers) = (self.life.seed, self.containers(effects));
        let id = |container: &ContainerListing| container.task.id.container_id(seed);
        let found = find_container(&containers, name, id).cloned();
        let found = found.ok_or_else(|| EngineError::no_such_container(name))?;
        let id = id(&found);
        Ok((found, id))
    }

    /// The container with this name, if a signal can reach its process.
    fn running_container(&self, name: &str, effects: &Effects) -> Result<TaskId, ClientError> {
        let found = self.container(name, effects).and_then(|(container, id)| match container.state {
            ContainerState::Running => Ok(container.task.id),
            ContainerState::Created | ContainerState::Exited(_) => {
                Err(EngineError::new(ErrorKind::Conflict, format!("container {id} is not running")))
            }
        });
        found.map_err(|error| error.with_context(format!("cannot kill container: {name}")).into())
    }

    /// Kills the process of a container.
    pub(super) fn kill_container(&mut self, name: &str, effects: &mut Effects) -> EngineAnswer {
        let task = self.running_container(name, effects)?;
        let agent = self.agent.as_mut().expect("an engine with containers has an agent");
        agent.kill_task(task, false, effects);
        self.follow(false, effects);
        Ok(EngineResponse::Done(name.to_owned()))
    }

    /// Stops, restarts or signals the process of a container. The answer to a stop or restart comes later, unless the
    /// container has already stopped.
    pub(super) fn act_on_container(
        &mut self,
        call: CallId,
        name: &str,
        action: ContainerAction,
        effects: &mut Effects,
    ) -> Option<EngineAnswer> {
        let found = match action {
            ContainerAction::Signal(_) => self.running_container(name, effects),
            ContainerAction::Stop(_) | ContainerAction::Restart(_) => {
                let found = self.container(name, effects).map(|(container, _)| container.task.id);
                found.map_err(ClientError::Engine)
            }
        };
        let task = match found {
            Ok(task) => task,
            Err(error) => return Some(Err(error)),
        };
        let agent = self.agent.as_mut().expect("an engine with containers has an agent");
        agent.act_on_container(task, action, effects);
        let name = name.to_owned();
        if agent.executor.is_acted_on(task) && !matches!(action, ContainerAction::Signal(_)) {
            self.life.clients.containers.push(ContainerWait { call, name, task });
            return None;
        }
        Some(Ok(EngineResponse::Done(name)))
    }

    /// Removes a container. One that runs is killed first, if `force` is set.
    pub(super) fn remove_container(
        &mut self,
        name: &str,
        force: bool,
        effects: &mut Effects,
    ) -> EngineAnswer {
        let (container, _) = self.container(name, effects).map_err(ClientError::Engine)?;
        if container.state == ContainerState::Running && !force {
            return Err(ClientError::engine(
                ErrorKind::Conflict,
                format!(
                    "cannot remove container \"{name}\": container is running: stop the container before removing or force remove"
                ),
            ));
        }
        let agent = self.agent.as_mut().expect("an engine with containers has an agent");
        agent.remove_container(container.task.id, effects);
        self.follow(false, effects);
        Ok(EngineResponse::Done(name.to_owned()))
    }

    /// Answers the clients whose containers have stopped, or run again.
    pub(super) fn answer_container_waits(&mut self) {
        if self.life.clients.containers.is_empty() {
            return;
        }
        let agent = self.agent.as_ref();
        let is_done =
            |wait: &mut ContainerWait| !agent.is_some_and(|agent| agent.executor.is_acted_on(wait.task));
        let done: Vec<ContainerWait> = self.life.clients.containers.extract_if(.., is_done).collect();
        for ContainerWait { call, name, task: _ } in done {
            self.life.clients.answer(call, Ok(EngineResponse::Done(name)));
        }
    }
}
