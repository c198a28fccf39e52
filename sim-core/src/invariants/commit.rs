//! A manager's term and commit index never decrease, even across restarts, and it never applies uncommitted
//! entries (spec control-plane 10, I-R5, I-R6).

use super::Invariant;
use crate::kernel::SortedMap;
use crate::manager::Manager;
use crate::model::HostId;
use crate::raft::{RaftId, Term};

/// The term and commit index that each member had on disk at the last check.
#[derive(Clone, Debug, Default)]
pub(super) struct CommitMonotone(SortedMap<RaftId, (Term, u64)>);

impl Invariant for CommitMonotone {
    fn after_event(&mut self, host: HostId, manager: &Manager) -> Result<(), String> {
        let raft = manager.raft();
        let (term, applied) = (raft.term(), raft.applied_index());
        if applied > raft.commit_index() || raft.commit_index() > raft.last().index {
            let (commit, last) = (raft.commit_index(), raft.last().index);
            return Err(format!(
                "{host:?} has applied {applied}, committed {commit} and logged {last} entries"
            ));
        }
        // A crash may lose a term or a commit index that was not on disk yet, but never a vote. So only the
        // state on disk is compared.
        let durable = manager.durable_state();
        let (known_term, known_commit) = self.0.entry(raft.id()).or_insert((durable.term, durable.commit));
        if durable.term < *known_term || durable.commit < *known_commit {
            let known = (*known_term, *known_commit);
            return Err(format!("{host:?} went back from {known:?} to {durable:?} (term now {term:?})"));
        }
        (*known_term, *known_commit) = (durable.term, durable.commit);
        Ok(())
    }
}
