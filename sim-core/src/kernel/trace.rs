//! The trace: every fact of a run in order, each with the fact that caused it.
//!
//! A trace counts and hashes facts, but does not store them. It buffers new ones only until the simulation loop has
//! passed them to its observers.
use super::{Digest, SimTime, StateDigest};

/// Number of a fact, counted from 0. A cause is always smaller than its effect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, StateDigest)]
pub struct FactId(pub u64);

impl FactId {
    /// The first fact: the run began. It is its own cause, and the cause of everything that comes from outside.
    pub const START: FactId = FactId(0);
}

/// A position in a replicated log. A run may have several logs, each with a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub struct LogPlace {
    /// Number of the log.
    pub log: u32,
    /// Index of the entry.
    pub index: u64,
}

/// A fact with its number, time and cause.
#[derive(Debug, PartialEq, Eq, StateDigest)]
pub struct Record<F> {
    /// Number of the fact.
    pub id: FactId,
    /// When it happened.
    pub time: SimTime,
    /// The fact that led to it; the first fact is its own cause.
    pub cause: FactId,
    /// The entry of a replicated log that led to it, if any.
    pub commit: Option<LogPlace>,
    /// What happened.
    pub fact: F,
}

impl<F: Clone> Clone for Record<F> {
    fn clone(&self) -> Self {
        // Each fork of a cluster copies all its facts. Inlined, that moves the fields of every variant for each of them.
        #[inline(never)]
        fn copy<F: Clone>(fact: &F) -> F {
            fact.clone()
        }

        Record { fact: copy(&self.fact), ..*self }
    }
}

/// Numbers and hashes facts.
#[derive(Clone, Debug)]
pub struct Trace<F> {
    next: u64,
    hash: Digest,
    fresh: Vec<Record<F>>,
}

impl<F> Default for Trace<F> {
    fn default() -> Self {
        Trace { next: 0, hash: Digest::new(), fresh: Vec::new() }
    }
}

impl<F: StateDigest> Trace<F> {
    /// Adds a fact and returns its number.
    ///
    /// # Panics
    /// If the cause is not an earlier fact.
    pub fn add(&mut self, time: SimTime, cause: FactId, commit: Option<LogPlace>, fact: F) -> FactId {
        let record = self.number(time, cause, commit, fact);
        let id = record.id;
        self.fresh.push(record);
        id
    }

    /// Adds a fact that is hashed as two records, the first of which causes the second. It gets the number of the first.
    pub(crate) fn add_as_pair(
        &mut self,
        time: SimTime,
        cause: FactId,
        fact: F,
        (first, second): (impl StateDigest, impl StateDigest),
    ) -> FactId {
        let id = self.number(time, cause, None, first).id;
        self.number(time, id, None, second);
        self.fresh.push(Record { id, time, cause, commit: None, fact });
        id
    }

    /// Numbers and hashes a record.
    #[inline]
    fn number<G: StateDigest>(
        &mut self,
        time: SimTime,
        cause: FactId,
        commit: Option<LogPlace>,
        fact: G,
    ) -> Record<G> {
        let id = FactId(self.next);
        assert!(cause < id || self.next == 0, "fact {id:?} at {time} claims to be caused by {cause:?}");
        let record = Record { id, time, cause, commit, fact };
        record.digest(&mut self.hash);
        self.next += 1;
        record
    }

    /// The hash over all facts so far.
    #[must_use]
    pub fn hash(&self) -> u64 {
        self.hash.finish()
    }

    /// The number of facts so far.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.next
    }

    /// True if there are buffered facts.
    #[must_use]
    pub fn has_fresh(&self) -> bool {
        !self.fresh.is_empty()
    }

    /// Hands over the buffered facts in exchange for a list whose memory is reused.
    pub fn swap_fresh(&mut self, room: &mut Vec<Record<F>>) {
        room.clear();
        std::mem::swap(&mut self.fresh, room);
    }
}
