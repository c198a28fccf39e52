//! Other programs that this one starts. None of them outlives it, except the user's browser.
#[cfg(target_os = "linux")]
pub(crate) mod namespace;
mod output;
#[cfg(unix)]
pub(crate) mod process_group;
#[cfg(target_os = "linux")]
pub(crate) mod supervisor;

use std::io;
use std::process::{Command, ExitStatus};

pub(crate) use self::output::{HOOK_VARIABLES, output, output_within};
use crate::signals::Cleanup;

/// `sh`, for a command of the user. On Linux, all that it starts ends with it, even what leaves its process group.
pub(crate) fn shell() -> Command {
    #[cfg(target_os = "linux")]
    if let Some(supervised) = supervisor::shell(None) {
        return supervised;
    }
    Command::new(if cfg!(unix) { "/bin/sh" } else { "sh" })
}

/// Runs a program to its end, with the terminal of this one.
pub(crate) fn status(command: &mut Command) -> io::Result<ExitStatus> {
    let mut child = command.spawn()?;
    let end_child = Cleanup::of_child(&child);
    let status = child.wait();
    end_child.cancel();
    status
}
