//! Stands between this program and a shell command of the user, as a second process of the same program.
//!
//! As a child subreaper, it inherits every orphan of the command, so it can end them all: when the command exits, at a signal, and when
//! its own parent is gone. It can also enter a namespace first, which only a process with one thread may do.
use std::ffi::OsString;
use std::os::unix::process::{CommandExt, ExitStatusExt, parent_id};
use std::path::Path;
use std::process::{Command, ExitCode};
use std::time::Duration;
use std::{io, thread};

use nix::sys::wait::waitpid;
use nix::unistd::Pid;

use super::namespace::Redirection;
use super::process_group::kill_descendants;
use crate::output;
use crate::signals::{self, Cleanup};

/// What it is called as, in place of the name of the program.
const NAME: &str = "swarm-sim-supervisor";
/// This program, even if its file has been replaced.
const PROGRAM: &str = "/proc/self/exe";
/// The exit code with which a shell says that it could not run a command.
const CANNOT_RUN: u8 = 126;
/// How often it looks whether its parent is still there. A parent that is killed cannot tell it.
const PARENT_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A command whose further arguments are those of `sh`. `None` on a system without `/proc`.
pub(crate) fn shell(redirection: Option<&Redirection>) -> Option<Command> {
    Path::new(PROGRAM).exists().then(|| {
        let mut command = Command::new(PROGRAM);
        command.arg0(NAME).arg(std::process::id().to_string());
        command.args(redirection.into_iter().flat_map(Redirection::arguments)).arg("--");
        command
    })
}

/// Does the work of a supervisor, if this process was started as one.
pub(crate) fn run_if_called() -> Option<ExitCode> {
    let mut arguments = std::env::args_os();
    arguments.next().filter(|name| name == NAME)?;
    let parent: u32 = arguments.next()?.to_str()?.parse().ok()?;
    let own: Vec<OsString> = arguments.by_ref().take_while(|word| word != "--").collect();

    let code = supervise(parent, Redirection::of_arguments(&own), arguments).unwrap_or_else(|error| {
        output::print_remark(&format!("cannot start the command: {error}"));
        CANNOT_RUN
    });
    signals::handle_pending();
    Some(ExitCode::from(code))
}

fn supervise(
    parent: u32,
    redirection: Option<Redirection>,
    arguments: impl Iterator<Item = OsString>,
) -> io::Result<u8> {
    redirection.as_ref().map(Redirection::enter).transpose()?;
    nix::sys::prctl::set_child_subreaper(true)?;
    let _end_all = Cleanup::new(end_descendants);
    thread::Builder::new().spawn(move || {
        while parent_id() == parent {
            thread::sleep(PARENT_POLL_INTERVAL);
        }
        signals::exit(CANNOT_RUN)
    })?;

    let mut shell = signals::uninterrupted(|| Command::new("/bin/sh").args(arguments).spawn())?;
    let status = shell.wait()?;
    let code = status.code().or(status.signal().map(|signal| 128 + signal));
    Ok(code.and_then(|code| u8::try_from(code).ok()).unwrap_or(1))
}

fn end_descendants() {
    // A process that was just being forked is found in the next round.
    while kill_descendants(Pid::this()) && waitpid(None, None).is_ok() {}
}
