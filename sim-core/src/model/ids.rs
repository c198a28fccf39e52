//! Ids are small numbers in order of creation. Real ids are random; where the real system sorts by id, the simulator
//! uses the order of creation. The 25-character text is computed only when something is printed.
use std::fmt;

use crate::kernel::{BitSet, Digest, StateDigest};

/// An id that is a dense number, counted from zero.
pub trait ObjectId: Copy + Ord + fmt::Debug {
    /// The id with this number.
    fn from_index(index: usize) -> Self;
    /// The number of this id.
    fn index(self) -> usize;
}

macro_rules! ids {
    ($($(#[$doc:meta])* $name:ident, $kind:literal;)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, StateDigest)]
        pub struct $name(pub u32);

        impl ObjectId for $name {
            fn from_index(index: usize) -> Self {
                $name(u32::try_from(index).expect("fewer than four billion objects of a kind"))
            }

            fn index(self) -> usize {
                self.0 as usize
            }
        }

        impl $name {
            /// The text that docker would print: 25 base-36 digits, a pure function of seed, kind and number.
            #[must_use]
            pub fn text(self, seed: u64) -> String {
                id_text(seed, $kind, u64::from(self.0))
            }

            /// True if this is the text that docker would print.
            #[must_use]
            pub fn is_text(self, seed: u64, text: &str) -> bool {
                text.len() == ID_TEXT_LENGTH
                    && text.bytes().eq(id_digits(seed, $kind, u64::from(self.0)))
            }
        }

    )*};
}

ids! {
    /// A machine: power, engine process, disk, containers, links, images.
    HostId, "host";
    /// A group of hosts whose links to each other, and to another zone, all have the same properties.
    ZoneId, "zone";
    /// A node object in the swarm. A host that leaves and joins again gets a second one.
    NodeId, "node";
    /// A service object.
    ServiceId, "service";
    /// A task object.
    TaskId, "task";
    /// A network object.
    NetworkId, "network";
    /// A secret or config.
    FileId, "file";
    /// A source of requests: traffic of the timeline, or calls that the tasks of an image make.
    TrafficId, "traffic";
    /// A swarm.
    ClusterId, "cluster";
}

impl TaskId {
    /// The id of the task's container: 64 hexadecimal digits.
    #[must_use]
    pub fn container_id(self, seed: u64) -> String {
        super::spec::hex_id(seed, "container", &[u64::from(self.0)])
    }
}

/// Length of an id's text.
const ID_TEXT_LENGTH: usize = 25;

/// The id text of the `number`-th object of a kind: 25 digits of base 36.
#[must_use]
pub fn id_text(seed: u64, kind: &str, number: u64) -> String {
    id_digits(seed, kind, number).map(char::from).collect()
}

/// The digits of an id's text. Most comparisons need only the first one.
fn id_digits(seed: u64, kind: &str, number: u64) -> impl Iterator<Item = u8> {
    const DIGITS: &[u8; 36] = b"0123456789abcdefghijklmnopqrstuvwxyz";
    let mut name = Digest::new();
    name.u64(seed);
    name.text(kind);
    name.u64(number);
    let mut state = name.finish();
    std::iter::repeat_with(move || {
        // SplitMix64 mixes the consecutive states of a counter.
        state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = state;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^= mixed >> 31;
        DIGITS[(mixed % 36) as usize]
    })
    .take(ID_TEXT_LENGTH)
}

/// A table keyed by dense ids. Iteration is in id order.
#[derive(Clone, Debug)]
pub struct IdMap<I, T> {
    slots: Vec<Option<T>>,
    length: usize,
    id: std::marker::PhantomData<I>,
}

impl<I, T> Default for IdMap<I, T> {
    fn default() -> Self {
        IdMap { slots: Vec::new(), length: 0, id: std::marker::PhantomData }
    }
}

impl<I: ObjectId + PartialEq, T: PartialEq> PartialEq for IdMap<I, T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<I: ObjectId, T> IdMap<I, T> {
    /// An empty table.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The value of an id.
    #[must_use]
    pub fn get(&self, id: I) -> Option<&T> {
        self.slots.get(id.index())?.as_ref()
    }

    /// The mutable value of an id.
    pub fn get_mut(&mut self, id: I) -> Option<&mut T> {
        self.slots.get_mut(id.index())?.as_mut()
    }

    /// True if the id has a value.
    #[must_use]
    pub fn contains(&self, id: I) -> bool {
        self.get(id).is_some()
    }

    /// Sets the value of an id and returns the previous one.
    pub fn insert(&mut self, id: I, value: T) -> Option<T> {
        let index = id.index();
        if index >= self.slots.len() {
            self.slots.resize_with(index + 1, || None);
        }
        let old = self.slots[index].replace(value);
        self.length += usize::from(old.is_none());
        old
    }

    /// Removes the value of an id and returns it.
    pub fn remove(&mut self, id: I) -> Option<T> {
        let old = self.slots.get_mut(id.index())?.take();
        self.length -= usize::from(old.is_some());
        old
    }

    /// Removes the values of all ids but those with these numbers.
    pub(crate) fn retain_among(&mut self, kept: &BitSet) {
        for (_, slot) in self.slots.iter_mut().enumerate().filter(|(index, _)| !kept.contains(*index)) {
            self.length -= usize::from(slot.take().is_some());
        }
    }

    /// The value of an id. Inserts the result of `default` if there is none.
    pub fn get_or_insert_with(&mut self, id: I, default: impl FnOnce() -> T) -> &mut T {
        if !self.contains(id) {
            self.insert(id, default());
        }
        self.get_mut(id).expect("inserted above")
    }

    /// The number of ids that have a value.
    #[must_use]
    pub fn len(&self) -> usize {
        self.length
    }

    /// True if no id has a value.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.length == 0
    }

    /// All pairs in id order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (I, &T)> {
        self.slots.iter().enumerate().filter_map(|(index, slot)| Some((I::from_index(index), slot.as_ref()?)))
    }

    /// All values in id order.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.slots.iter().filter_map(Option::as_ref)
    }

    /// All values in id order, mutable.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.slots.iter_mut().filter_map(Option::as_mut)
    }

    /// All ids in order.
    pub fn ids(&self) -> impl Iterator<Item = I> {
        self.iter().map(|(id, _)| id)
    }
}

impl<I: ObjectId, T> std::ops::Index<I> for IdMap<I, T> {
    type Output = T;

    fn index(&self, id: I) -> &T {
        self.get(id).expect("the table has this id")
    }
}

impl<I: ObjectId + StateDigest, T: StateDigest> StateDigest for IdMap<I, T> {
    fn digest(&self, digest: &mut Digest) {
        digest.u64(self.length as u64);
        for (id, value) in self.iter() {
            id.digest(digest);
            value.digest(digest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn id_texts_have_25_base_36_digits_and_differ() {
        let first = NodeId(0).text(42);
        assert_eq!(first.len(), 25);
        assert!(first.bytes().all(|b| b.is_ascii_digit() || b.is_ascii_lowercase()));
        assert_eq!(first, NodeId(0).text(42));
        assert_ne!(first, NodeId(1).text(42));
        assert_ne!(first, ServiceId(0).text(42));
        assert_ne!(first, NodeId(0).text(43));
        assert!(NodeId(0).is_text(42, &first));
        assert!(!NodeId(1).is_text(42, &first) && !NodeId(0).is_text(42, &first[..24]));
    }

    #[test]
    fn an_id_map_counts_and_orders_its_values() {
        let mut map = IdMap::new();
        map.insert(TaskId(5), "five");
        map.insert(TaskId(1), "one");
        assert_eq!(map.insert(TaskId(5), "cinq"), Some("five"));
        assert_eq!(map.len(), 2);
        assert_eq!(map.ids().collect::<Vec<_>>(), [TaskId(1), TaskId(5)]);
        assert_eq!(map.remove(TaskId(1)), Some("one"));
        assert_eq!((map.len(), map.get(TaskId(1))), (1, None));
    }
}
