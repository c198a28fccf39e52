//! Once a docker client has reported success, its writes are in the log and in the store of every later
//! leader (spec control-plane 10, I-S3).
//!
//! Each write carries the fact of its command. When the command succeeds, the entries committed for it become
//! due: every later leader must have applied them, and must have the services they created unless those have
//! been removed. Removals are read from log entries, and from facts if an entry was compacted in the same
//! event that applied it.

use super::Invariant;
use crate::kernel::{SortedMap, SortedSet};
use crate::manager::Manager;
use crate::model::{CommandId, Fact, FactId, FactRecord, HostId, ServiceId};
use crate::protocol::StoreEntry;
use crate::raft::{EntryData, EntryId, RaftId, Role, Term};
use crate::store::ObjectChange;

/// Follows the writes of commands.
#[derive(Clone, Debug, Default)]
pub(super) struct AcknowledgedWrites {
    /// Writes of commands that are still running.
    running: SortedMap<FactId, Written>,
    /// Entries written by commands that succeeded.
    due: SortedMap<EntryId, CommandId>,
    /// Services created by commands that succeeded, with the term of their creation.
    services: SortedMap<ServiceId, (CommandId, Term)>,
    removed: SortedSet<ServiceId>,
    /// Index up to which the committed log was read.
    followed: u64,
    /// The last term in which each member was checked as a leader.
    checked: SortedMap<RaftId, Term>,
}

#[derive(Clone, Debug, Default)]
struct Written {
    entries: Vec<EntryId>,
    services: Vec<(ServiceId, Term)>,
}

impl AcknowledgedWrites {
    /// Records which newly applied entries belong to commands.
    fn follow(&mut self, manager: &Manager) {
        let raft = manager.raft();
        let applied = raft.applied_index();
        for entry in raft.entries_from(self.followed + 1).take_while(|entry| entry.id.index <= applied) {
            let EntryData::Normal(StoreEntry(changes)) = &entry.data else { continue };
            for change in changes.iter() {
                if let ObjectChange::Service(delta) = &change.object
                    && delta.new.is_none()
                {
                    self.removed.insert(delta.id());
                }
                let Some(written) = self.running.get_mut(&change.cause) else { continue };
                written.entries.push(entry.id);
                if let ObjectChange::Service(delta) = &change.object
                    && delta.old.is_none()
                {
                    written.services.push((delta.id(), entry.id.term));
                }
            }
        }
        self.followed = self.followed.max(applied);
    }

    fn check(&self, host: HostId, manager: &Manager) -> Result<(), String> {
        let raft = manager.raft();
        // A leader that was frozen may still lead in its old term for a moment after the others have moved on.
        let concerns = |term: Term| term <= raft.term();
        for (entry, command) in self.due.iter().filter(|(entry, _)| concerns(entry.term)) {
            let is_compacted = entry.index < raft.first_index();
            let is_there = raft.term_at(entry.index) == Some(entry.term);
            if raft.applied_index() < entry.index || !(is_compacted || is_there) {
                return Err(format!("{host:?} leads without entry {entry}, although {command:?} succeeded"));
            }
        }
        let lost = self.services.iter().find(|(service, (_, term))| {
            let is_there = || manager.store().service(**service).is_some();
            concerns(*term) && !self.removed.contains(service) && !is_there()
        });
        match lost {
            Some((service, (command, _))) => {
                Err(format!("{host:?} leads without {service:?}, although {command:?} succeeded"))
            }
            None => Ok(()),
        }
    }
}

impl Invariant for AcknowledgedWrites {
    fn after_event(&mut self, host: HostId, manager: &Manager) -> Result<(), String> {
        if manager.raft().applied_index() > self.followed {
            self.follow(manager);
        }
        // A deposed leader learns of it with its next Ready. Until then, its loops run.
        let is_leader = manager.leads() && manager.raft().role() == Role::Leader;
        let (id, term) = (manager.raft().id(), manager.raft().term());
        if !is_leader || self.checked.insert(id, term) == Some(term) {
            return Ok(());
        }
        self.check(host, manager)
    }

    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        if let Fact::ServiceRemoved { service } = record.fact {
            self.removed.insert(service);
        }
        if let Fact::Command { .. } = record.fact {
            self.running.insert(record.id, Written::default());
        }
        if let Fact::Answer { command, exit, .. } = record.fact
            && let Some(written) = self.running.remove(&record.cause)
            && exit == 0
        {
            self.due.extend(written.entries.into_iter().map(|entry| (entry, command)));
            self.services
                .extend(written.services.into_iter().map(|(service, term)| (service, (command, term))));
        }
        Ok(())
    }
}
