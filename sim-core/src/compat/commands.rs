//! The released commands that stand in for extended ones in a timeline.
use std::sync::Arc;

use crate::model::RunInput;
use crate::model::command::{
    DockerCommand, ExtendedCommand, FileCommand, Listing, NodeChange, NodeCommand, SwarmChange, SwarmCommand,
};
use crate::model::setup::ClientCommand;
use crate::model::standalone::LocalCommand;

impl ExtendedCommand {
    /// The released command that is most like it: one that changes nothing, unless it creates a swarm.
    #[must_use]
    pub fn stand_in(&self) -> DockerCommand {
        match self {
            ExtendedCommand::Volume(_) | ExtendedCommand::Local(_) => {
                DockerCommand::ContainerList { all: true, listing: Listing::default() }
            }
            ExtendedCommand::InitSwarm { init, .. } => DockerCommand::Swarm(init.clone()),
            ExtendedCommand::UpdateSwarm(_) => {
                DockerCommand::Swarm(SwarmCommand::Update(SwarmChange::default()))
            }
            ExtendedCommand::UpdateNode { node, .. } => {
                DockerCommand::Node(NodeCommand::Update { node: node.clone(), change: NodeChange::default() })
            }
            ExtendedCommand::UpdateFile(spec) => {
                DockerCommand::File(FileCommand::List(spec.kind, Listing::default()))
            }
        }
    }
}

impl RunInput {
    /// True if a command only reports what the lab shell knows: the end of a program, or missing paths. No user has typed it, so it is not
    /// recorded. Neither is a probe.
    pub(crate) fn is_report(&self, command: crate::model::CommandId) -> bool {
        let options = self.command(command);
        options.is_probe
            || matches!(options.extended.as_deref(), Some(ExtendedCommand::Local(local)) if matches!(**local, LocalCommand::Exit { .. } | LocalCommand::MissingPaths(_)))
    }

    /// The docker command whose requests a client sends. None if the one in the timeline is a mere stand-in.
    pub(crate) fn docker_command<'a>(&self, typed: &'a ClientCommand) -> Option<&'a Arc<DockerCommand>> {
        match self.command(typed.id).extended.as_deref() {
            Some(ExtendedCommand::Volume(_) | ExtendedCommand::Local(_) | ExtendedCommand::UpdateFile(_)) => {
                None
            }
            Some(
                ExtendedCommand::InitSwarm { .. }
                | ExtendedCommand::UpdateSwarm(_)
                | ExtendedCommand::UpdateNode { .. },
            )
            | None => Some(&typed.command),
        }
    }
}
