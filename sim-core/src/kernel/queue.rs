//! The event queue: all pending events, in the order of `(time, sequence)`.
//!
//! `sequence` counts insertions, so events of one instant come out in the order in which they went in. The payload
//! plays no part in the order. Payloads stay in place in `slots`; only their 16-byte `Key`s move.
//!
//! Keys are in one of three places, split by time at `near_until`:
//!
//! ```text
//!        at or before near_until              after near_until
//!  ┌────────────────┬─────────────────┐   ┌──────────────────────┐
//!  │ due: a sorted  │ late: a heap of │   │ wheel: unsorted      │
//!  │ bucket         │ what came since │   │ buckets of far keys  │
//!  └────────────────┴─────────────────┘   └──────────────────────┘
//! ```
//!
//! **Why the order is exact.** `pop` takes the smaller of the first key in `due` and the first key in `late`. Both
//! are ordered by the whole key, and every key in the wheel is later. Once both are empty, the first bucket of the
//! wheel becomes `due`, sorted by the whole key, and `near_until` becomes the end of this bucket. A push compares its
//! time with `near_until` and goes to the near part or to the wheel, so the split stays correct.
//!
//! **Why it is fast.** With many pending events, nearly all pushes append to a bucket, and nearly all pops take the
//! end of a sorted list. With few, the wheel stays empty: a key that is among the next ones is sorted into `due`, and
//! `late` is a small heap of the others. If `late` grows, it is spilled into the wheel. Where that is impossible, it is
//! still a heap, so an event costs O(log n) on average over the run, whatever the pattern of pushes and pops.
//!
//! Cancelling an event frees its payload at once. Its key stays behind and is skipped later; when such keys outnumber
//! the live ones, they are swept out. Memory therefore depends on the largest number of events pending at one time,
//! not on how many are cancelled.
mod slots;
mod wheel;

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use self::slots::Slots;
use self::wheel::{SMALL, Wheel};
use super::{SimDuration, SimTime};

/// Identifies a pushed event. Ids are never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimerId(u64);

/// Events with a payload `T`, ordered by time and, at one instant, by insertion.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    slots: Slots<T>,
    /// Near keys, sorted, the next one at the end.
    due: Vec<Key>,
    /// Near keys pushed after `due` was sorted.
    late: BinaryHeap<Reverse<Key>>,
    /// The last instant of the near part. Later keys are in the wheel.
    near_until: SimTime,
    wheel: Wheel,
    /// Keys whose event was cancelled.
    stale: usize,
    /// True if `due` was refilled since the last call of `upcoming`.
    refilled: bool,
    /// The time of the last popped event.
    now: SimTime,
}

/// A time in the high half and a [`TimerId`] in the low half, so that keys are compared by time first and by
/// insertion second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key(u128);

/// The number of late keys above which the wheel is faster than the heap.
const LATE_MAX: usize = 48;

/// The number of sorted keys that a push moves at most.
const NEXT_FEW: usize = 16;

/// The number of keys of cancelled events that is always tolerated, because a sweep visits all buckets.
const STALE_MAX: usize = 1024;

impl<T> Default for EventQueue<T> {
    fn default() -> Self {
        EventQueue::new()
    }
}

impl<T> EventQueue<T> {
    /// A queue without events, at the start of the run.
    #[must_use]
    pub fn new() -> Self {
        EventQueue {
            slots: Slots::new(),
            due: Vec::new(),
            late: BinaryHeap::new(),
            near_until: SimTime::FAR_FUTURE,
            wheel: Wheel::new(),
            stale: 0,
            refilled: false,
            now: SimTime::ZERO,
        }
    }

    /// The number of pending events.
    #[must_use]
    pub fn len(&self) -> usize {
        self.slots.len()
    }

    /// True if no event is pending.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.slots.len() == 0
    }

    /// Adds an event. The returned id can cancel it.
    ///
    /// # Panics
    /// If `at` is before the last popped event.
    pub fn push(&mut self, at: SimTime, payload: T) -> TimerId {
        assert!(at >= self.now, "an event at {at} is pushed after the one at {} has happened", self.now);
        let id = self.slots.insert(payload);
        let key = Key::new(at, id);
        if at <= self.near_until && self.insert_due(key) {
            return id;
        }
        self.place(key);
        if self.late.len() > LATE_MAX {
            self.spill();
        }
        id
    }

    /// Cancels a pending event and returns its payload. `None` if it has happened or was cancelled before.
    pub fn cancel(&mut self, id: TimerId) -> Option<T> {
        let payload = self.slots.take(id)?;
        self.stale += 1;
        if self.stale > self.slots.len() + STALE_MAX {
            self.sweep();
        }
        Some(payload)
    }

    /// The time of the next event. It takes `&mut self` because it may have to sort the next bucket.
    #[inline]
    pub fn peek_time(&mut self) -> Option<SimTime> {
        loop {
            let key = self.first()?;
            if self.stale == 0 || self.slots.holds(key.id()) {
                return Some(key.time());
            }
            self.remove_first();
            self.stale -= 1;
        }
    }

    /// Removes the next event.
    #[inline(always)]
    pub fn pop(&mut self) -> Option<(SimTime, T)> {
        loop {
            let key = self.remove_first()?;
            if let Some(payload) = self.slots.take(key.id()) {
                self.now = key.time();
                return Some((self.now, payload));
            }
            self.stale -= 1;
        }
    }

    /// The next events, as far as they are sorted already. Each batch is returned once.
    pub fn upcoming(&mut self) -> Option<impl Iterator<Item = &T>> {
        let keys = std::mem::take(&mut self.refilled).then_some(&self.due)?;
        Some(keys.iter().filter_map(|key| self.slots.get(key.id())))
    }

    /// All pending events with their times, in no particular order.
    pub fn pending(&self) -> impl Iterator<Item = (SimTime, &T)> {
        let near = self.due.iter().chain(self.late.iter().map(|Reverse(key)| key));
        near.chain(self.wheel.keys()).filter_map(|key| Some((key.time(), self.slots.get(key.id())?)))
    }

    /// Moves the chosen events to a later time. They keep their ids, and their order among each other.
    pub(crate) fn postpone(&mut self, by: SimDuration, is_chosen: impl Fn(&T) -> bool) {
        let near = self.due.iter().chain(self.late.iter().map(|Reverse(key)| key));
        let mut keys = Vec::with_capacity(self.len());
        for key in near.chain(self.wheel.keys()) {
            let Some(payload) = self.slots.get(key.id()) else { continue };
            keys.push(Reverse(if is_chosen(payload) { Key::new(key.time() + by, key.id()) } else { *key }));
        }
        self.due.clear();
        (self.late, self.wheel) = (keys.into(), Wheel::new());
        (self.near_until, self.stale) = (SimTime::FAR_FUTURE, 0);
    }

    /// Sorts a near key into `due` if it is among the next few, as messages are. False if it is not.
    fn insert_due(&mut self, key: Key) -> bool {
        let mut place = self.due.len();
        if place >= SMALL || place > NEXT_FEW && self.due[place - NEXT_FEW - 1] < key {
            return false;
        }
        self.due.push(key);
        while place > 0 && self.due[place - 1] < key {
            self.due[place] = self.due[place - 1];
            place -= 1;
        }
        self.due[place] = key;
        true
    }

    /// Puts a key on its side of `near_until`.
    fn place(&mut self, key: Key) {
        if key.time() <= self.near_until {
            self.late.push(Reverse(key));
        } else {
            self.wheel.insert(key);
        }
    }

    #[inline]
    fn first(&mut self) -> Option<Key> {
        loop {
            match (self.due.last(), self.late.peek()) {
                (Some(&due), Some(&Reverse(late))) => return Some(due.min(late)),
                (Some(&due), None) => return Some(due),
                (None, Some(&Reverse(late))) => return Some(late),
                (None, None) if self.wheel.is_empty() => return None,
                (None, None) => self.refill(),
            }
        }
    }

    fn remove_first(&mut self) -> Option<Key> {
        loop {
            match (self.due.last(), self.late.peek()) {
                (Some(due), Some(Reverse(late))) if due < late => return self.due.pop(),
                (Some(_), None) => return self.due.pop(),
                (_, Some(_)) => return self.late.pop().map(|Reverse(key)| key),
                (None, None) if self.wheel.is_empty() => return None,
                (None, None) => self.refill(),
            }
        }
    }

    /// Makes the first bucket of the wheel the near part, which ends up empty if all its events were cancelled.
    fn refill(&mut self) {
        self.near_until = self.wheel.take_first(&mut self.due);
        let taken = self.due.len();
        // Looking up all slots in a row also loads them into the cache before their events are popped.
        self.due.retain(|key| self.slots.holds(key.id()));
        self.stale -= taken - self.due.len();
        self.due.sort_unstable_by_key(|key| Reverse(*key));
        self.refilled = true;
    }

    /// Moves the near part to the wheel, except events due at this instant.
    ///
    /// This gains nothing if the near part is this instant alone, or a crowded instant to come. Otherwise `due` is
    /// small, so the cost is covered by the pushes that made `late` grow.
    fn spill(&mut self) {
        if self.near_until == self.now || self.due.len() > SMALL || !self.wheel.restart(self.now) {
            return;
        }
        self.near_until = self.now;
        let due = std::mem::take(&mut self.due);
        let late = std::mem::take(&mut self.late);
        for key in due.into_iter().chain(late.into_iter().map(|Reverse(key)| key)) {
            self.place(key);
        }
    }

    /// Drops the keys of cancelled events.
    fn sweep(&mut self) {
        let live = |key: &Key| self.slots.holds(key.id());
        self.due.retain(live);
        self.late.retain(|Reverse(key)| live(key));
        self.wheel.retain(live);
        self.stale = 0;
    }
}

impl Key {
    fn new(time: SimTime, id: TimerId) -> Self {
        Key(u128::from(time.as_nanos()) << 64 | u128::from(id.0))
    }

    fn time(self) -> SimTime {
        SimTime::from_nanos((self.0 >> 64) as u64)
    }

    fn id(self) -> TimerId {
        TimerId(self.0 as u64)
    }
}

#[cfg(test)]
mod tests;
