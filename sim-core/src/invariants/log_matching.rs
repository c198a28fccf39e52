//! If two logs have an entry with the same index and term, they are equal up to that entry (spec
//! control-plane 10, I-R3).
//!
//! It is enough that entries with equal ids have equal contents and equal predecessors: the rest follows
//! entry by entry. So only the entries appended since the last check are compared.

use super::{Invariant, REMEMBERED};
use crate::kernel::SortedMap;
use crate::manager::Manager;
use crate::model::HostId;
use crate::raft::{EntryId, RaftId, Term, entry_digest};

/// The entries of all logs.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMatching {
    /// By index and term: the term of the previous entry, and the digest of the content.
    entries: SortedMap<(u64, Term), (Option<Term>, u64)>,
    /// End of each member's log at the last check.
    seen: SortedMap<RaftId, EntryId>,
}

impl Invariant for LogMatching {
    fn after_event(&mut self, host: HostId, manager: &Manager) -> Result<(), String> {
        let raft = manager.raft();
        let seen = self.seen.insert(raft.id(), raft.last()).unwrap_or_default();
        if seen == raft.last() {
            return Ok(());
        }
        // If the last entry seen is gone, a suffix was replaced. Then all entries that can be replaced count as new.
        let appended = raft.term_at(seen.index) == Some(seen.term);
        let first = if appended { seen.index + 1 } else { raft.commit_index().min(seen.index) + 1 };
        for entry in raft.entries_from(first) {
            let EntryId { term, index } = entry.id;
            let local = (raft.term_at(index - 1), entry_digest(entry));
            let known = *self.entries.entry((index, term)).or_insert(local);
            let same_before = known.0.is_none() || local.0.is_none() || known.0 == local.0;
            if !same_before || known.1 != local.1 {
                return Err(format!(
                    "entry {} of {host:?} differs from the entry that others have under this id",
                    entry.id
                ));
            }
        }
        while self.entries.len() > REMEMBERED {
            self.entries.pop_first();
        }
        Ok(())
    }
}
