//! A command of the user as a process group, which ends as a whole, also when a signal ends this program.
use std::io;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use nix::sys::signal::{SIGKILL, SIGSTOP, kill, killpg};
use nix::unistd::Pid;

use crate::signals::{self, Cleanup};

/// Starts a command, and returns it with what kills its group. Set `has_exited` once it has been waited for.
pub(crate) fn spawn(command: &mut Command, has_exited: Arc<AtomicBool>) -> io::Result<(Child, Cleanup)> {
    signals::uninterrupted(|| {
        let child = command.process_group(0).spawn()?;
        let leader = Pid::from_raw(child.id().cast_signed());
        Ok((child, Cleanup::new(move || kill_all(leader, has_exited.load(Ordering::SeqCst)))))
    })
}

/// Kills a process group, and the descendants of its leader that have a group of their own, as those of `timeout` do.
fn kill_all(leader: Pid, has_exited: bool) {
    // Stopped first, no script sees its command die and goes on with its next line.
    let _ = killpg(leader, SIGSTOP);
    if !has_exited {
        kill_descendants(leader);
    }
    let _ = killpg(leader, SIGKILL);
}

/// Kills all that descend from a process. False if there are none that can be killed.
pub(super) fn kill_descendants(ancestor: Pid) -> bool {
    let mut descendants = children_of(ancestor);
    let mut next = 0;
    while let Some(process) = descendants.get(next).copied() {
        let _ = kill(process, SIGSTOP);
        descendants.extend(children_of(process));
        next += 1;
    }
    // Not one that has become another user, as with `sudo`.
    let killed = descendants.into_iter().filter(|process| kill(*process, SIGKILL).is_ok());
    killed.count() > 0
}

/// Empty on a system without `/proc`.
fn children_of(process: Pid) -> Vec<Pid> {
    let mut children = Vec::new();
    for thread in std::fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten() {
        let list = std::fs::read_to_string(thread.path().join("children")).unwrap_or_default();
        children.extend(list.split_whitespace().filter_map(|id| id.parse().ok()).map(Pid::from_raw));
    }
    children
}
