//! Sorted maps and sets that cost little to compile and to iterate.
//!
//! They offer the part of `BTreeMap` and `BTreeSet` that the engine uses, with the same meaning. The engine has some
//! 170 types of maps, most of them with few entries; as trees of the standard library they would make up half of its
//! machine code. Entries are stored in vectors of up to `CHUNK_MAX`, so a change moves few of them, however large
//! the map is.
mod chunks;
pub mod set;

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::fmt;
use std::ops::{Bound, RangeBounds};

use self::chunks::{Chunk, Chunks, IntoEntries, Position, chunk_of, search};
pub use self::set::{SetIter, SortedSet};
use super::{Digest, StateDigest};

/// Maximum number of entries in a chunk.
const CHUNK_MAX: usize = 128;

/// A map sorted by key.
#[derive(Clone)]
pub struct SortedMap<K, V> {
    chunks: Chunks<K, V>,
}

impl<K: PartialEq, V: PartialEq> PartialEq for SortedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other)
    }
}

impl<K: Eq, V: Eq> Eq for SortedMap<K, V> {}

impl<K: Ord, V: Ord> PartialOrd for SortedMap<K, V> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord, V: Ord> Ord for SortedMap<K, V> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.iter().cmp(other)
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K, V> SortedMap<K, V> {
    /// An empty map.
    #[must_use]
    pub const fn new() -> Self {
        SortedMap { chunks: Chunks::new() }
    }

    /// True if the map is empty.
    #[must_use]
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.chunks.len() == 0
    }

    /// Number of entries.
    #[must_use]
    pub fn len(&self) -> usize {
        self.chunks.len()
    }

    /// All entries in order.
    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter { entries: Entries::new(self.chunks.filled()), left: self.len() }
    }

    /// All entries in order, with mutable values.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        self.into_iter()
    }

    /// All keys in order.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.iter().map(|(key, _)| key)
    }

    /// All values in the order of their keys.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.iter().map(|(_, value)| value)
    }

    /// All values in the order of their keys, mutable.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.chunks.as_mut().iter_mut().flatten().map(|(_, value)| value)
    }

    /// All keys in order.
    pub fn into_keys(self) -> impl Iterator<Item = K> {
        self.into_iter().map(|(key, _)| key)
    }

    /// All values in the order of their keys.
    pub fn into_values(self) -> impl Iterator<Item = V> {
        self.into_iter().map(|(_, value)| value)
    }

    /// The entry with the smallest key.
    #[must_use]
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.chunks.filled().first()?.first().map(|(key, value)| (key, value))
    }

    /// The entry with the largest key.
    #[must_use]
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.chunks.filled().last()?.last().map(|(key, value)| (key, value))
    }

    /// Removes and returns the entry with the smallest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.is_empty() { None } else { Some(self.chunks.take((0, 0))) }
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        self.chunks.clear();
    }

    /// Removes and returns all entries in order. The map keeps its memory.
    pub(crate) fn drain(&mut self) -> std::vec::Drain<'_, (K, V)> {
        self.chunks.drain()
    }

    /// Keeps only the entries that pass a test.
    pub fn retain(&mut self, mut keeps: impl FnMut(&K, &mut V) -> bool) {
        for chunk in self.chunks.as_mut() {
            chunk.retain_mut(|(key, value)| keeps(key, value));
        }
        self.chunks.tidy();
    }

    #[inline(never)]
    fn put(&mut self, (mut chunk, mut index): Position, key: K, value: V) -> &mut V {
        let full = match &self.chunks {
            Chunks::One(entries) => entries.len() == CHUNK_MAX,
            Chunks::Many(chunks, _) => chunk < chunks.len() && chunks[chunk].len() == CHUNK_MAX,
        };
        if full {
            // Keys inserted in ascending order leave full chunks behind.
            let middle = if index == CHUNK_MAX { CHUNK_MAX } else { CHUNK_MAX / 2 };
            self.chunks.split(chunk, middle);
            if index >= middle {
                (chunk, index) = (chunk + 1, index - middle);
            }
        }
        let entries = self.chunks.filling(chunk);
        &mut entries.insert_mut(index, (key, value)).1
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The position of a key, or the position at which it would be inserted.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<Position, Position>
    where
        K: Borrow<Q>,
    {
        let (chunk, entries) = match &self.chunks {
            Chunks::One(entries) => (0, &entries[..]),
            Chunks::Many(chunks, _) => chunk_of(chunks, key),
        };
        match search(entries, key) {
            Ok(index) => Ok((chunk, index)),
            Err(index) => Err((chunk, index)),
        }
    }

    /// The value of a key.
    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let entries = match &self.chunks {
            Chunks::One(entries) => entries,
            Chunks::Many(chunks, _) => chunk_of(chunks, key).1,
        };
        Some(&entries[search(entries, key).ok()?].1)
    }

    /// The stored key and its value.
    pub fn get_key_value<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let (chunk, index) = self.find(key).ok()?;
        let (key, value) = &self.chunks.filled()[chunk][index];
        Some((key, value))
    }

    /// The mutable value of a key.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let entries = match &mut self.chunks {
            Chunks::One(entries) => entries,
            Chunks::Many(chunks, _) => {
                let chunk = chunk_of(chunks, key).0;
                chunks.get_mut(chunk)?
            }
        };
        let index = search(entries, key).ok()?;
        Some(&mut entries[index].1)
    }

    /// True if the key has a value.
    #[must_use]
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// Sets the value of a key and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok((chunk, index)) => Some(std::mem::replace(&mut self.chunks.as_mut()[chunk][index].1, value)),
            Err(position) => {
                self.put(position, key, value);
                None
            }
        }
    }

    /// Removes a key and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let position = self.find(key).ok()?;
        Some(self.chunks.take(position).1)
    }

    /// The entry of a key, to change or insert its value.
    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        Entry { found: self.find(&key), map: self, key }
    }

    /// The entries with keys in a range, in order.
    pub fn range<Q: Ord + ?Sized>(&self, range: impl RangeBounds<Q>) -> Entries<'_, K, V>
    where
        K: Borrow<Q>,
    {
        let from = |key: &Q| self.find(key).unwrap_or_else(|position| position);
        let behind = |key: &Q| self.find(key).map_or_else(|place| place, |(chunk, index)| (chunk, index + 1));
        let chunks = self.chunks.filled();
        let start = match range.start_bound() {
            Bound::Unbounded => (0, 0),
            Bound::Included(key) => from(key),
            Bound::Excluded(key) => behind(key),
        };
        // Most ranges end in the chunk in which they begin.
        let rest = chunks.get(start.0).map_or(&[][..], |chunk| &chunk[start.1..]);
        let ends_here = |key: &Q| rest.last().is_some_and(|(last, _)| key < last.borrow());
        let end = match range.end_bound() {
            Bound::Unbounded => (chunks.len(), 0),
            Bound::Included(key) if ends_here(key) => {
                (start.0, start.1 + rest.iter().take_while(|(found, _)| found.borrow() <= key).count())
            }
            Bound::Included(key) => behind(key),
            Bound::Excluded(key) => from(key),
        };
        if start >= end {
            return Entries::new(&[]);
        }
        let last = chunks.get(end.0).map_or(&[][..], |chunk| &chunk[..end.1]);
        if start.0 == end.0 {
            return Entries { front: last[start.1..].iter(), ..Entries::new(&[]) };
        }
        Entries {
            front: chunks[start.0][start.1..].iter(),
            chunks: chunks[start.0 + 1..end.0].iter(),
            back: last.iter(),
        }
    }

    /// Removes and returns all entries from a key on.
    pub fn split_off<Q: Ord + ?Sized>(&mut self, key: &Q) -> Self
    where
        K: Borrow<Q>,
    {
        let position = self.find(key).unwrap_or_else(|position| position);
        SortedMap { chunks: self.chunks.split_off(position) }
    }

    /// Moves all entries of another map into this one.
    pub fn append(&mut self, other: &mut Self) {
        self.extend(std::mem::take(other));
    }
}

/// The place of a key in a map, whether it has a value or not.
#[derive(Debug)]
pub struct Entry<'a, K, V> {
    map: &'a mut SortedMap<K, V>,
    found: Result<Position, Position>,
    key: K,
}

impl<'a, K, V> Entry<'a, K, V> {
    /// The value. Inserts the result of `make` if there is none.
    pub fn or_insert_with(self, make: impl FnOnce() -> V) -> &'a mut V {
        match self.found {
            Ok((chunk, index)) => &mut self.map.chunks.as_mut()[chunk][index].1,
            Err(position) => self.map.put(position, self.key, make()),
        }
    }

    /// The value. Inserts `value` if there is none.
    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }

    /// The value. Inserts the default if there is none.
    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }

    /// Changes the value if there is one.
    pub fn and_modify(self, change: impl FnOnce(&mut V)) -> Self {
        if let Ok((chunk, index)) = self.found {
            change(&mut self.map.chunks.as_mut()[chunk][index].1);
        }
        self
    }
}

/// An iterator over part of a map, in order. Its length is unknown.
#[derive(Debug)]
pub struct Entries<'a, K, V> {
    front: std::slice::Iter<'a, (K, V)>,
    chunks: std::slice::Iter<'a, Chunk<K, V>>,
    back: std::slice::Iter<'a, (K, V)>,
}

impl<'a, K, V> Entries<'a, K, V> {
    fn new(chunks: &'a [Chunk<K, V>]) -> Self {
        Entries { front: [].iter(), chunks: chunks.iter(), back: [].iter() }
    }
}

impl<K, V> Clone for Entries<'_, K, V> {
    fn clone(&self) -> Self {
        Entries { front: self.front.clone(), chunks: self.chunks.clone(), back: self.back.clone() }
    }
}

impl<'a, K, V> Iterator for Entries<'a, K, V> {
    type Item = (&'a K, &'a V);

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = self.front.next() {
                return Some((key, value));
            }
            match self.chunks.next() {
                Some(chunk) => self.front = chunk.iter(),
                None => return self.back.next().map(|(key, value)| (key, value)),
            }
        }
    }
}

impl<K, V> DoubleEndedIterator for Entries<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = self.back.next_back() {
                return Some((key, value));
            }
            match self.chunks.next_back() {
                Some(chunk) => self.back = chunk.iter(),
                None => return self.front.next_back().map(|(key, value)| (key, value)),
            }
        }
    }
}

/// An iterator over all entries, in order.
#[derive(Debug)]
pub struct Iter<'a, K, V> {
    entries: Entries<'a, K, V>,
    left: usize,
}

impl<K, V> Clone for Iter<'_, K, V> {
    fn clone(&self) -> Self {
        Iter { entries: self.entries.clone(), left: self.left }
    }
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        let entry = self.entries.next()?;
        self.left -= 1;
        Some(entry)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl<K, V> DoubleEndedIterator for Iter<'_, K, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        let entry = self.entries.next_back()?;
        self.left -= 1;
        Some(entry)
    }
}

impl<K, V> ExactSizeIterator for Iter<'_, K, V> {}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut SortedMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = std::iter::Map<
        std::iter::Flatten<std::slice::IterMut<'a, Chunk<K, V>>>,
        fn(&'a mut (K, V)) -> (&'a K, &'a mut V),
    >;

    fn into_iter(self) -> Self::IntoIter {
        self.chunks.as_mut().iter_mut().flatten().map(|(key, value)| (&*key, value))
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = IntoEntries<K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.chunks.into_entries()
    }
}

impl<K: Ord, V> Extend<(K, V)> for SortedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = SortedMap::new();
        map.extend(entries);
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        entries.into_iter().collect()
    }
}

impl<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V> std::ops::Index<&Q> for SortedMap<K, V> {
    type Output = V;

    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the key has a value")
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self).finish()
    }
}

impl<K: StateDigest, V: StateDigest> StateDigest for SortedMap<K, V> {
    #[inline(never)]
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.iter());
    }
}

#[cfg(test)]
mod tests;
