//! The pending checks for expired tombstones.
//!
//! A peer sets a further timer whenever it learns of a tombstone that expires before all others, and every timer sets the
//! next one. Their number thus grows for as long as records are deleted. Those that are due together have the effect of
//! one, so one event stands for all of them. They are still counted, because the state hash covers the number of timers.
use super::PeerId;
use crate::kernel::{SimTime, SortedMap};

/// For each event in the queue, the number of further timers that it stands for.
#[derive(Clone, Debug, Default)]
pub(super) struct ReapTimers {
    merged: SortedMap<(SimTime, PeerId), usize>,
}

impl ReapTimers {
    /// Sets a timer. Returns true if it needs an event of its own.
    pub(super) fn set(&mut self, at: SimTime, peer: PeerId) -> bool {
        let merged = self.merged.get(&(at, peer)).map_or(0, |merged| merged + 1);
        self.merged.insert((at, peer), merged);
        merged == 0
    }

    /// Adds further timers to one that has been set.
    pub(super) fn merge(&mut self, at: SimTime, peer: PeerId, count: usize) {
        *self.merged.entry((at, peer)).or_default() += count;
    }

    /// Forgets an event that is due, and returns the number of further timers that it stood for.
    pub(super) fn take(&mut self, at: SimTime, peer: PeerId) -> usize {
        self.merged.remove(&(at, peer)).unwrap_or(0)
    }

    /// The number of timers without an event of their own.
    pub(super) fn merged(&self) -> usize {
        self.merged.values().sum()
    }
}
