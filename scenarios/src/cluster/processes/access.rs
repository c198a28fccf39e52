//! What the engine that serves a controller can do to the running cluster. Nothing here lets time pass.
use std::net::Ipv4Addr;

use sim_core::compat::setup::{base_on_version, mark_as_probe, probe_result};
use sim_core::model::command::{FileCommand, Listing};
use sim_core::model::details::DockerError;
use sim_core::model::setup::Stimulus;
use sim_core::model::{CommandId, DockerCommand, FileKind, HostId};

use crate::cluster::{Cluster, Watcher};
use crate::docker::ParsedCommand;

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
    pub fn send(&mut self, line: &str, parsed: ParsedCommand, version: Option<u64>) -> CommandId {
        let id = CommandId(self.cluster.commands);
        if let Some(extended) = parsed.extended {
            self.cluster.simulation.extend_command(id, extended);
        }
        let command = self.cluster.next_command(line, parsed.command);
        if let Some(version) = version {
            base_on_version(&mut self.cluster.simulation, id, version);
        }
        self.cluster.controllers.adopt(id);
        self.cluster
            .enter(Stimulus::Commands { host: Some(self.host), commands: vec![command] }, self.watcher);
        id
    }

    /// Sends a read to the leader and back, with all the delays and errors of that way. It leaves no fact.
    pub fn ask_leader(&mut self) -> CommandId {
        mark_as_probe(&mut self.cluster.simulation, CommandId(self.cluster.commands));
        let cheapest_read = DockerCommand::File(FileCommand::List(FileKind::Config, Listing::default()));
        self.send("config ls", cheapest_read.into(), None)
    }

    /// How [`Self::ask_leader`] has ended. None until then.
    #[must_use]
    pub fn answer_of_leader(&self, question: CommandId) -> Option<Result<(), &DockerError>> {
        Some(probe_result(&self.cluster.simulation, question)?.errors.first().map_or(Ok(()), Err))
    }
}
