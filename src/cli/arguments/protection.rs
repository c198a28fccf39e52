//! The flags that switch a protection off. `main` reads them for all commands alike.
use clap::Args;

#[derive(Args, Debug)]
pub(crate) struct ValuesArgument {
    /// Show the values that may be secret, such as passwords in commands
    #[arg(long)]
    values: bool,
}

#[derive(Args, Debug)]
pub(crate) struct ForceArgument {
    /// Replace a file that has been edited, or that this command has not written
    #[arg(long)]
    force: bool,
}
