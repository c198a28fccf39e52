//! Arguments of the commands that set up a shell.
use std::path::PathBuf;

use clap::{Args, ValueHint};

use super::ForceArgument;
use clap_complete::Shell;

#[derive(Args, Debug)]
pub(crate) struct CompletionsArguments {
    /// The shell that will load the script
    #[arg(value_enum)]
    pub(crate) shell: Shell,
}

#[derive(Args, Debug)]
pub(crate) struct ManArguments {
    /// Print the man page of this command [default: the man page of swarm-sim itself]
    pub(crate) command: Option<String>,
    /// Write the pages of swarm-sim and of all its commands to this folder
    #[arg(long, value_hint = ValueHint::DirPath, value_name = "DIR", conflicts_with = "command")]
    pub(crate) out: Option<PathBuf>,
    #[command(flatten)]
    force: ForceArgument,
}
