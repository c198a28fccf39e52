//! Managers that lock themselves (spec control-plane 3.8). With autolock, the disk of a manager is encrypted with the
//! swarm's unlock key. After a restart, its node does not start before a user has typed the key that was valid when the
//! manager last ran.
use super::{Activity, Components, Life, SwarmNode};
use crate::model::Cluster;
use crate::model::details::ErrorKind;
use crate::model::token::is_unlock_key;
use crate::protocol::{CallId, Effects};

/// The error of an engine whose manager is locked.
pub(crate) const LOCKED: &str = "Swarm is encrypted and needs to be unlocked before it can be used. Please use \"docker swarm unlock\" to unlock it.";
/// The error when such an engine is told to leave without `--force`.
pub(super) const LEAVES_LOCKED: &str =
    "Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.";

impl Life {
    /// The key with which the disk of the host's manager is encrypted.
    fn disk_key(&self) -> Option<String> {
        self.resources.written_swarm.as_deref().and_then(|swarm: &Cluster| swarm.unlock_key(self.seed))
    }

    /// True if the node has not started because its manager is locked.
    pub(super) fn is_locked(&self) -> bool {
        self.phase.error() == Some(LOCKED)
    }
}

impl SwarmNode {
    /// True if the engine process lacks the key of the manager that it is about to start.
    pub(super) fn lacks_key(&self) -> bool {
        self.manager_disk.is_some()
            && self.life.disk_key().is_some_and(|key| self.life.typed_key.as_ref() != Some(&key))
    }

    /// Starts the node with the key that a user has typed. The client waits until the node is ready.
    pub(super) fn unlock(&mut self, client: CallId, key: String, effects: &mut Effects) {
        let (kind, message) = if !self.life.is_locked() {
            (ErrorKind::Conflict, "swarm is not locked")
        } else if !is_unlock_key(&key) {
            (ErrorKind::Invalid, "invalid key string")
        } else if self.life.disk_key().as_ref() != Some(&key) {
            (ErrorKind::Invalid, "swarm could not be unlocked: invalid key provided")
        } else {
            self.life.typed_key = Some(key);
            self.life.activity = Activity::Unlock { client };
            if let Some(member) = self.life.phase.member_mut() {
                member.components.cancel_restart(effects);
                member.components = Components::Starting { error: None };
            }
            return self.start_components(effects);
        };
        self.life.clients.refuse(client, kind, message);
    }
}
