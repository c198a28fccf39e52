//! Consecutive entries with their digest: the body of a log, in memory and on disk.
use std::collections::VecDeque;
use std::sync::OnceLock;

use crate::kernel::{Digest, StateDigest};

use super::{Entry, EntryId, EntryPayload, Term};

/// Entries that follow `base` without a gap.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct EntryList<P: EntryPayload> {
    base: EntryId,
    #[digest(value = list.len())]
    list: VecDeque<Entry<P>>,
    /// How many of the first entries have been hashed, and the sum of their digests. A state hash only visits the others, and
    /// a run without one hashes none.
    #[digest(skip = "a part of the sum")]
    hashed: (usize, u64),
    /// The sum over all entries, if it has been asked for since the last change.
    #[digest(value = *sum.get_or_init(|| sum_of_digests(list, *hashed)))]
    sum: OnceLock<u64>,
}

impl<P: EntryPayload> EntryList<P> {
    pub(super) fn following(base: EntryId) -> Self {
        EntryList { base, list: VecDeque::new(), hashed: (0, 0), sum: OnceLock::new() }
    }

    /// The entry before the first one. Its term is still known.
    pub(super) fn base(&self) -> EntryId {
        self.base
    }

    pub(super) fn first_index(&self) -> u64 {
        self.base.index + 1
    }

    pub(super) fn last(&self) -> EntryId {
        self.list.back().map_or(self.base, |entry| entry.id)
    }

    /// The entry at `index`, unless it has been compacted or does not exist yet.
    pub(super) fn get(&self, index: u64) -> Option<&Entry<P>> {
        self.list.get(self.position(index)?)
    }

    /// The term at `index`, also for the base.
    pub(super) fn term_at(&self, index: u64) -> Option<Term> {
        if index == self.base.index {
            return Some(self.base.term);
        }
        self.get(index).map(|entry| entry.id.term)
    }

    /// The entries from `first` on.
    ///
    /// # Panics
    /// If `first` has been compacted, or lies beyond the next index.
    pub(super) fn starting_at(&self, first: u64) -> impl Iterator<Item = &Entry<P>> {
        let position = self.position(first).expect("the entry is not compacted");
        self.list.range(position..)
    }

    pub(super) fn push(&mut self, entry: Entry<P>) {
        assert_eq!(entry.id.index, self.last().index + 1, "a log has no gap");
        self.keep_sum();
        self.list.push_back(entry);
    }

    /// Removes the entries from `first` on.
    pub(super) fn truncate(&mut self, first: u64) {
        let keep = self.position(first).expect("the entry is not compacted");
        self.keep_sum();
        while self.list.len() > keep {
            let entry = self.list.pop_back().expect("there are more than `keep`");
            if self.list.len() < self.hashed.0 {
                self.unhash(&entry);
            }
        }
    }

    /// Removes the entries up to and including `last`, which becomes the base.
    pub(super) fn compact(&mut self, last: u64) {
        self.keep_sum();
        while self.base.index < last {
            let entry = self.list.pop_front().expect("compaction stays within the log");
            if self.hashed.0 > 0 {
                self.unhash(&entry);
            }
            self.base = entry.id;
        }
    }

    /// Prepares a change of the entries.
    fn keep_sum(&mut self) {
        if let Some(sum) = self.sum.take() {
            self.hashed = (self.list.len(), sum);
        }
    }

    fn unhash(&mut self, entry: &Entry<P>) {
        self.hashed = (self.hashed.0 - 1, self.hashed.1.wrapping_sub(entry_digest(entry)));
    }

    fn position(&self, index: u64) -> Option<usize> {
        index.checked_sub(self.first_index()).map(|position| position as usize)
    }
}

fn sum_of_digests<P: EntryPayload>(list: &VecDeque<Entry<P>>, (count, sum): (usize, u64)) -> u64 {
    list.range(count..).map(entry_digest).fold(sum, u64::wrapping_add)
}

/// The digest of an entry, including its id.
pub(crate) fn entry_digest<P: EntryPayload>(entry: &Entry<P>) -> u64 {
    let mut digest = Digest::new();
    entry.digest(&mut digest);
    digest.finish()
}

#[cfg(test)]
mod tests {
    use super::super::EntryData;
    use super::super::tests::text::TextPayload;
    use super::*;

    fn run(base: u64, indices: impl Iterator<Item = u64>) -> EntryList<TextPayload> {
        let id = |index| EntryId { term: Term(1), index };
        let mut entries = EntryList::following(id(base));
        for index in indices {
            entries
                .push(Entry { id: id(index), data: EntryData::Normal(TextPayload::new(&index.to_string())) });
        }
        entries
    }

    #[test]
    fn the_running_digest_equals_a_recomputed_one() {
        let hash = |entries: &EntryList<TextPayload>| {
            let mut digest = Digest::new();
            entries.digest(&mut digest);
            digest.finish()
        };
        for hashed in 0..=9 {
            let mut entries = run(0, 1..=hashed);
            hash(&entries);
            run(hashed, hashed + 1..=9).list.into_iter().for_each(|entry| entries.push(entry));
            entries.truncate(8);
            entries.compact(3);
            assert_eq!(hash(&entries), hash(&run(3, 4..=7)), "{hashed}");
            assert_ne!(hash(&entries), hash(&run(3, 4..=8)), "{hashed}");
        }
    }

    #[test]
    #[should_panic(expected = "a log has no gap")]
    fn a_gap_is_refused() {
        run(0, [1, 3].into_iter());
    }
}
