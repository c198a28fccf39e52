//! What the engine that serves a controller can do to the running cluster. Nothing here lets time pass.
use std::net::Ipv4Addr;

use sim_core::model::command::{FileCommand, Listing};
use sim_core::model::details::DockerError;
use sim_core::model::setup::{ClientCommand, Stimulus};
use sim_core::model::{CommandId, DockerCommand, FileKind, HostId};

use crate::cluster::{Cluster, Watcher};

/// A running cluster, and the host whose engine has a request.
pub struct EngineAccess<'a> {
    pub(super) cluster: &'a mut Cluster,
    pub(super) watcher: &'a mut dyn Watcher,
    pub(super) host: HostId,
}

impl EngineAccess<'_> {
    /// The cluster as it is now.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        self.cluster
    }

    /// The host of the engine.
    #[must_use]
    pub fn host(&self) -> HostId {
        self.host
    }

    /// Lets the host take an address with its next command: see [`Cluster::adopt_address`].
    pub fn adopt_address(&mut self, address: Ipv4Addr) {
        self.cluster.adopt_address(address);
    }

    /// Starts the command that a write stands for. With a `version`, the leader refuses it if its object has another one by then.
    pub fn send(&mut self, line: &str, command: DockerCommand, version: Option<u64>) -> CommandId {
        let command = ClientCommand { based_on: version, ..self.cluster.next_command(line, command) };
        self.enter(command)
    }

    /// Sends a read to the leader and back, with all the delays and errors of that way. It leaves no fact.
    pub fn ask_leader(&mut self) -> CommandId {
        let cheapest_read = DockerCommand::File(FileCommand::List(FileKind::Config, Listing::default()));
        let command =
            ClientCommand { is_probe: true, ..self.cluster.next_command("config ls", cheapest_read) };
        self.enter(command)
    }

    fn enter(&mut self, command: ClientCommand) -> CommandId {
        let id = command.id;
        self.cluster.controllers.adopt(id);
        self.cluster
            .enter(Stimulus::Commands { host: Some(self.host), commands: vec![command] }, self.watcher);
        id
    }

    /// How [`Self::ask_leader`] has ended. None until then.
    #[must_use]
    pub fn answer_of_leader(&self, question: CommandId) -> Option<Result<(), &DockerError>> {
        Some(self.cluster.simulation.probe_result(question)?.errors.first().map_or(Ok(()), Err))
    }
}
