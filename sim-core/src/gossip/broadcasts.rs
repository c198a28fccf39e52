//! Queues of messages that are sent a limited number of times (spec networking 8.2).
//!
//! Messages that were sent least often go first; among equals the longest, then the newest. If a message does not fit
//! into the rest of a packet, shorter ones are sent instead.
use std::cmp::Reverse;
use std::collections::VecDeque;
use std::hash::Hash;

use crate::kernel::{Digest, LookupMap, SortedMap, StateDigest};

/// Messages `M`, at most one per subject `S`: a newer one replaces an older one.
#[derive(Clone, Debug)]
pub(super) struct Broadcasts<S, M> {
    /// The messages in sending order, but with the newest at the end of each list. No list is empty.
    queue: SortedMap<Place, VecDeque<Queued<S, M>>>,
    /// The number of each subject's message, once a message may have replaced another one.
    marks: Option<LookupMap<S, u32>>,
    /// Number of messages.
    length: usize,
    /// Number of packets that had room for all messages. In each such round, every message was sent once.
    rounds: i64,
    /// Sum of the lengths of all messages.
    size_bytes: u64,
    next: u32,
}

/// Number of messages for which a packet usually has room.
pub(super) const USUAL_MESSAGES: usize = 8;

/// How often a message was sent outside full rounds, minus the rounds before it was queued; and its length.
type Place = (i64, Reverse<u32>);

#[derive(Clone, Debug)]
struct Queued<S, M> {
    number: u32,
    subject: S,
    message: M,
}

impl<S: Copy + Eq + Hash, M: Clone> Broadcasts<S, M> {
    pub(super) fn new() -> Self {
        Broadcasts { queue: SortedMap::new(), marks: None, length: 0, rounds: 0, size_bytes: 0, next: 0 }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.length == 0
    }

    pub(super) fn len(&self) -> usize {
        self.length
    }

    /// All messages in sending order.
    pub(super) fn messages(&self) -> impl Iterator<Item = &M> {
        self.queue.values().flat_map(|queued| queued.iter().rev()).map(|queued| &queued.message)
    }

    /// The size of all messages in a packet, where each takes `overhead` additional bytes.
    pub(super) fn packed_bytes(&self, overhead: u32) -> u64 {
        self.size_bytes + self.len() as u64 * u64::from(overhead)
    }

    /// True if a message about this subject is queued.
    pub(super) fn contains(&self, subject: S) -> bool {
        match &self.marks {
            Some(marks) => marks.get(&subject).is_some(),
            None => self.queue.values().flatten().any(|queued| queued.subject == subject),
        }
    }

    /// Queues a message. It replaces an earlier one about the same subject.
    pub(super) fn push(&mut self, subject: S, size_bytes: u32, message: M) {
        let queue = &self.queue;
        let marks = || queue.values().flatten().map(|queued| (queued.subject, queued.number)).collect();
        if let Some(earlier) = self.marks.get_or_insert_with(marks).get(&subject).copied() {
            self.drop_queued(earlier);
        }
        self.push_first(subject, size_bytes, message);
    }

    /// Queues a message about a subject that has none in the queue.
    pub(super) fn push_first(&mut self, subject: S, size_bytes: u32, message: M) {
        self.next += 1;
        let number = self.next;
        if let Some(marks) = &mut self.marks {
            marks.insert(subject, number);
        }
        self.length += 1;
        self.size_bytes += u64::from(size_bytes);
        let place = (-self.rounds, Reverse(size_bytes));
        self.queue.entry(place).or_default().push_back(Queued { number, subject, message });
    }

    /// Takes the messages for one packet with this much room, where each takes `overhead` additional bytes. A message
    /// is dropped once it was sent `limit` times.
    pub(super) fn take(&mut self, room: &mut u32, overhead: u32, limit: u32, into: &mut Vec<M>) {
        if self.is_empty() {
            return;
        }
        let all = u32::try_from(self.packed_bytes(overhead)).ok();
        let Some(rest) = all.and_then(|all| room.checked_sub(all)) else {
            return self.take_some(room, overhead, limit, into);
        };
        *room = rest;
        into.extend(self.messages().cloned());
        self.skip(limit);
    }

    /// Counts all messages as sent once more.
    pub(super) fn skip(&mut self, limit: u32) {
        self.rounds += 1;
        while let Some((place @ (sent, Reverse(size_bytes)), _)) = self.queue.last_key_value()
            && sent + self.rounds >= i64::from(limit)
        {
            let (place, size_bytes) = (*place, *size_bytes);
            for queued in self.queue.remove(&place).into_iter().flatten() {
                self.forget(size_bytes, &queued);
            }
        }
    }

    /// Takes as many messages as fit, if not all do. Skips those that are too long.
    fn take_some(&mut self, room: &mut u32, overhead: u32, limit: u32, into: &mut Vec<M>) {
        let mut taken: Vec<(Place, Queued<S, M>)> = Vec::with_capacity(USUAL_MESSAGES);
        for (place, queued) in &mut self.queue {
            if *room <= overhead {
                break;
            }
            let Reverse(size_bytes) = place.1;
            while size_bytes + overhead <= *room
                && let Some(next) = queued.pop_back()
            {
                *room -= size_bytes + overhead;
                into.push(next.message.clone());
                taken.push((*place, next));
            }
        }
        self.queue.retain(|_, queued| !queued.is_empty());
        // In ascending order of their numbers, each usually goes to the end of its new list.
        let mut taken = taken.into_iter().rev().peekable();
        while let Some(((sent, size_bytes), queued)) = taken.next() {
            if sent + self.rounds + 1 >= i64::from(limit) {
                self.forget(size_bytes.0, &queued);
                continue;
            }
            let queue = self.queue.entry((sent + 1, size_bytes)).or_default();
            put(queue, queued);
            while let Some((_, alike)) = taken.next_if(|(place, _)| *place == (sent, size_bytes)) {
                put(queue, alike);
            }
        }
    }

    fn drop_queued(&mut self, number: u32) {
        let index =
            |queued: &VecDeque<Queued<S, M>>| queued.binary_search_by_key(&number, |other| other.number);
        let mut places = self.queue.iter();
        let found = places.find_map(|(place, queued)| Some((*place, index(queued).ok()?)));
        let (place, index) = found.expect("a message with a mark is queued");
        let queued = self.queue.get_mut(&place).expect("found above");
        queued.remove(index);
        if queued.is_empty() {
            self.queue.remove(&place);
        }
        self.length -= 1;
        self.size_bytes -= u64::from(place.1.0);
    }

    /// Forgets a message that has left the queue.
    fn forget(&mut self, size_bytes: u32, queued: &Queued<S, M>) {
        if let Some(marks) = &mut self.marks {
            marks.remove(&queued.subject);
        }
        self.length -= 1;
        self.size_bytes -= u64::from(size_bytes);
    }
}

/// Puts a message into a list, which is in the order of their numbers. Its place is usually near the end, so that is where
/// the search begins: the front of a long list is no longer in the cache.
fn put<S, M>(queued: &mut VecDeque<Queued<S, M>>, message: Queued<S, M>) {
    let comes_later = |index: usize| queued[index].number > message.number;
    let (mut later, mut step) = (queued.len(), 1);
    while later >= step && comes_later(later - step) {
        (later, step) = (later - step, step * 2);
    }
    // The last message with a lower number is less than a step away.
    let mut earlier = later.saturating_sub(step);
    while earlier < later {
        let middle = earlier.midpoint(later);
        if comes_later(middle) { later = middle } else { earlier = middle + 1 }
    }
    queued.insert(later, message);
}

impl<S, M> StateDigest for Broadcasts<S, M> {
    fn digest(&self, digest: &mut Digest) {
        // The content of the queue follows from the state of the sender, but not how often each message was sent.
        let Self { queue, marks: _, length: _, rounds, size_bytes: _, next } = self;
        digest.u64(u64::from(*next));
        for ((sent, Reverse(size_bytes)), queued) in queue {
            for Queued { number, .. } in queued.iter().rev() {
                digest.u64((sent + rounds) as u64);
                digest.u32(*size_bytes);
                digest.u64(u64::from(*number));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn packet(queue: &mut Broadcasts<u32, &'static str>, mut room: u32) -> Vec<&'static str> {
        let mut taken = Vec::new();
        queue.take(&mut room, 2, 3, &mut taken);
        taken
    }

    #[test]
    fn the_message_sent_least_often_goes_first_and_the_newest_among_equals() {
        let mut queue = Broadcasts::new();
        queue.push(1, 48, "a");
        queue.push(2, 48, "b");
        assert_eq!(packet(&mut queue, 50), ["b"]);
        assert_eq!(packet(&mut queue, 50), ["a"]);
        queue.push(3, 48, "c");
        assert_eq!(packet(&mut queue, 100), ["c", "b"]);
    }

    #[test]
    fn a_message_is_dropped_once_its_limit_is_reached() {
        let mut queue = Broadcasts::new();
        queue.push(1, 48, "a");
        for _ in 0..3 {
            assert_eq!(packet(&mut queue, 100), ["a"]);
        }
        assert!(packet(&mut queue, 100).is_empty() && !queue.contains(1));
    }

    #[test]
    fn a_newer_message_replaces_an_older_one_and_short_ones_fill_the_packet() {
        let mut queue = Broadcasts::new();
        queue.push_first(1, 48, "old");
        assert!(queue.contains(1) && !queue.contains(2));
        queue.push(1, 40, "new");
        queue.push(2, 90, "long");
        queue.push(3, 10, "short");
        assert_eq!(packet(&mut queue, 105), ["long", "short"]);
        assert_eq!(packet(&mut queue, 60), ["new", "short"]);
    }
}
