//! A term has at most one leader (spec control-plane 10, I-R1).

use super::Invariant;
use crate::kernel::SortedMap;
use crate::manager::Manager;
use crate::model::HostId;
use crate::raft::{Role, Term};

/// The first leader of each term.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafety(SortedMap<Term, HostId>);

impl Invariant for ElectionSafety {
    fn after_event(&mut self, host: HostId, manager: &Manager) -> Result<(), String> {
        if manager.raft().role() != Role::Leader {
            return Ok(());
        }
        let term = manager.raft().term();
        let first = *self.0.entry(term).or_insert(host);
        if first == host {
            return Ok(());
        }
        Err(format!("{host:?} leads in {term:?}, in which {first:?} led before"))
    }
}
