//! The commands about the key of locked managers: `docker swarm unlock-key` and `unlock`, and `--autolock` (spec
//! control-plane 3.8).
use std::fmt::Write;

use super::CommandRun;
use crate::client::DisplayContext;
use crate::model::Cluster;
use crate::model::command::{DockerCommand, SwarmChange, SwarmCommand};
use crate::model::details::ErrorKind;
use crate::protocol::LocalState;

/// What the client prints when a manager is locked. The key itself is not shown while it is typed.
const PROMPT: &str = "Enter unlock key: \n";

impl CommandRun {
    /// True if the command reads the swarm because of its unlock key.
    pub(super) fn asks_for_unlock_key(&self) -> bool {
        matches!(
            self.docker(),
            Some(DockerCommand::Swarm(
                SwarmCommand::UnlockKey { .. }
                    | SwarmCommand::Update(SwarmChange { auto_lock: Some(true), .. })
            ))
        )
    }

    /// Prints the unlock key. If the swarm is still to be changed, this only decides whether and how the command
    /// continues.
    pub(super) fn unlock_key_answered(&mut self, swarm: &Cluster, view: DisplayContext) {
        let (key, is_last) = (swarm.unlock_key(view.seed), self.waiting.is_empty());
        match (&*self.command.clone().expect("only docker commands read the swarm"), key) {
            (DockerCommand::Swarm(SwarmCommand::UnlockKey { .. }), None) => {
                let error = match is_last {
                    true => "no unlock key is set",
                    false => "cannot rotate because autolock is not turned on",
                };
                self.fail(ErrorKind::Invalid, error);
                self.waiting.clear();
            }
            (DockerCommand::Swarm(SwarmCommand::UnlockKey { quiet: true, .. }), Some(key)) if is_last => {
                let _ = writeln!(self.stdout, "{key}");
            }
            (_, Some(key)) if is_last => self.stdout.push_str(&how_to_unlock(&key)),
            // The managers lock themselves already, so their key is not printed again.
            (DockerCommand::Swarm(SwarmCommand::Update(_)), Some(_)) => {
                self.waiting.pop_back();
            }
            _ => {}
        }
    }

    /// Types the key if the engine is locked.
    pub(super) fn unlock_if_locked(&mut self, state: LocalState) {
        match state {
            LocalState::Locked => return self.stdout.push_str(PROMPT),
            LocalState::Inactive => {
                self.fail(ErrorKind::Unavailable, "Error: This node is not part of a swarm")
            }
            LocalState::Pending | LocalState::Active | LocalState::Error => {
                self.fail(ErrorKind::Conflict, "Error: swarm is not locked");
            }
        }
        self.waiting.clear();
    }
}

/// The instructions for a manager that has restarted.
pub(super) fn how_to_unlock(key: &str) -> String {
    format!(
        "To unlock a swarm manager after it restarts, run the `docker swarm unlock`\ncommand and provide the following key:\n\n    {key}\n\nRemember to store this key in a password manager, since without it you\nwill not be able to restart the manager.\n"
    )
}
