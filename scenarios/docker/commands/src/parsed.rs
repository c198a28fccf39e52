//! The result of parsing a command line or a request.
use sim_core::model::DockerCommand;
use sim_core::model::command::ExtendedCommand;

/// A command line, parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParsedCommand {
    /// The command, or the one that stands for it in a timeline.
    pub command: DockerCommand,
    /// The command itself, if [`DockerCommand`] has no variant for it.
    pub extended: Option<ExtendedCommand>,
}

impl From<DockerCommand> for ParsedCommand {
    fn from(command: DockerCommand) -> Self {
        ParsedCommand { command, extended: None }
    }
}

impl From<ExtendedCommand> for ParsedCommand {
    fn from(command: ExtendedCommand) -> Self {
        ParsedCommand { command: command.stand_in(), extended: Some(command) }
    }
}

impl From<sim_core::model::standalone::LocalCommand> for ParsedCommand {
    fn from(command: sim_core::model::standalone::LocalCommand) -> Self {
        ExtendedCommand::Local(Box::new(command)).into()
    }
}
