//! The lists in which a sorted map keeps its entries.
use std::borrow::Borrow;
use std::cmp::Ordering;

use super::CHUNK_MAX;

/// The number of entries that a search passes in one step.
const STRIDE: usize = 8;

/// Entries in the order of their keys.
pub(super) type Chunk<K, V> = Vec<(K, V)>;
/// Index of a chunk, and of an entry in it.
pub(super) type Position = (usize, usize);

/// An iterator over the entries of a map that is used up.
pub(super) type IntoEntries<K, V> =
    std::iter::Chain<std::vec::IntoIter<(K, V)>, std::iter::Flatten<std::vec::IntoIter<Chunk<K, V>>>>;

/// The chunk in which a key belongs, with its index.
#[inline(never)]
pub(super) fn chunk_of<'a, K: Borrow<Q>, V, Q: Ord + ?Sized>(
    chunks: &'a [Chunk<K, V>],
    key: &Q,
) -> (usize, &'a [(K, V)]) {
    let [others @ .., _] = chunks else { return (0, &[]) };
    // A binary search that begins at the end, because new objects have the highest ids.
    let (mut low, mut high) = (0, others.len());
    let mut middle = high.wrapping_sub(1);
    while low < high {
        match others[middle].as_slice() {
            [.., (last, _)] if last.borrow() < key => low = middle.wrapping_add(1),
            _ => high = middle,
        }
        middle = low.midpoint(high);
    }
    (low, &chunks[low])
}

/// The index of a key in a chunk, or the index at which it would be inserted.
///
/// The search goes backwards, first in strides: most keys that are asked for are recent ids. And unlike those of a binary
/// search, its reads do not wait for each other if the chunk is not in the cache.
#[inline]
pub(super) fn search<K: Borrow<Q>, V, Q: Ord + ?Sized>(
    mut entries: &[(K, V)],
    key: &Q,
) -> Result<usize, usize> {
    while let Some((before, [(first, _), ..])) = entries.split_last_chunk::<STRIDE>()
        && first.borrow() > key
    {
        entries = before;
    }
    while let [before @ .., (last, _)] = entries {
        match last.borrow().cmp(key) {
            Ordering::Greater => entries = before,
            Ordering::Equal => return Ok(before.len()),
            Ordering::Less => break,
        }
    }
    Err(entries.len())
}

/// All chunks of a map. Most maps are small, so they have one chunk without a list around it.
pub(super) enum Chunks<K, V> {
    /// The only chunk, which may be empty.
    One(Chunk<K, V>),
    /// Chunks of which none is empty, and the number of their entries.
    Many(Vec<Chunk<K, V>>, usize),
}

impl<K: Clone, V: Clone> Clone for Chunks<K, V> {
    #[inline(never)]
    fn clone(&self) -> Self {
        match self {
            Chunks::One(chunk) => Chunks::One(chunk.clone()),
            Chunks::Many(chunks, length) => {
                let mut copies = Vec::with_capacity(chunks.len());
                let mut rest = chunks.as_slice();
                while let [chunk, others @ ..] = rest {
                    append(&mut copies, chunk.clone());
                    rest = others;
                }
                Chunks::Many(copies, *length)
            }
        }
    }
}

/// Adds a chunk at the end. All that lengthens a list of chunks goes through here, so that it is compiled once.
#[inline(never)]
fn append<K, V>(chunks: &mut Vec<Chunk<K, V>>, chunk: Chunk<K, V>) {
    chunks.push(chunk);
}

impl<K, V> Chunks<K, V> {
    pub(super) const fn new() -> Self {
        Chunks::One(Vec::new())
    }

    /// The number of entries.
    pub(super) fn len(&self) -> usize {
        match self {
            Chunks::One(chunk) => chunk.len(),
            Chunks::Many(_, length) => *length,
        }
    }

    /// The chunks that have entries.
    pub(super) fn filled(&self) -> &[Chunk<K, V>] {
        match self {
            Chunks::One(chunk) if chunk.is_empty() => &[],
            Chunks::One(chunk) => std::slice::from_ref(chunk),
            Chunks::Many(chunks, _) => chunks,
        }
    }

    /// All chunks, to change their entries. [`Chunks::tidy`] has to follow if entries were removed.
    pub(super) fn as_mut(&mut self) -> &mut [Chunk<K, V>] {
        match self {
            Chunks::One(chunk) => std::slice::from_mut(chunk),
            Chunks::Many(chunks, _) => chunks,
        }
    }

    /// The chunk with this index, to insert an entry. It is new if there was none.
    pub(super) fn filling(&mut self, index: usize) -> &mut Chunk<K, V> {
        match self {
            Chunks::One(chunk) => chunk,
            Chunks::Many(chunks, length) => {
                *length += 1;
                if chunks.is_empty() {
                    append(chunks, Vec::new());
                }
                &mut chunks[index]
            }
        }
    }

    /// Moves the entries of a chunk from an index on into a new chunk behind it. The caller fills it if it is empty.
    #[cold]
    #[inline(never)]
    pub(super) fn split(&mut self, chunk: usize, index: usize) {
        let length = self.len();
        let entries = &mut self.as_mut()[chunk];
        // An empty chunk is filled by the keys that follow.
        let behind = if index < CHUNK_MAX { entries.split_off(index) } else { Vec::with_capacity(CHUNK_MAX) };
        let mut chunks = match self {
            Chunks::One(only) => {
                let mut chunks = Vec::new();
                append(&mut chunks, std::mem::take(only));
                chunks
            }
            Chunks::Many(chunks, _) => std::mem::take(chunks),
        };
        chunks.insert(chunk + 1, behind);
        *self = Chunks::Many(chunks, length);
    }

    /// Removes an entry.
    pub(super) fn take(&mut self, (chunk, index): Position) -> (K, V) {
        match self {
            Chunks::One(entries) => entries.remove(index),
            Chunks::Many(chunks, length) => {
                *length -= 1;
                let entry = chunks[chunk].remove(index);
                if chunks[chunk].is_empty() {
                    chunks.remove(chunk);
                }
                entry
            }
        }
    }

    /// Drops the chunks that have become empty, and counts the entries again.
    pub(super) fn tidy(&mut self) {
        if let Chunks::Many(chunks, length) = self {
            chunks.retain(|chunk| !chunk.is_empty());
            *length = chunks.iter().map(Vec::len).sum();
        }
    }

    /// Removes and returns all entries from a position on.
    pub(super) fn split_off(&mut self, (chunk, index): Position) -> Self {
        let mut behind = match self {
            Chunks::One(entries) => Chunks::One(entries.split_off(index.min(entries.len()))),
            Chunks::Many(chunks, _) if chunk < chunks.len() => {
                let mut behind = chunks.split_off(chunk);
                let rest = behind[0].split_off(index);
                chunks.push(std::mem::replace(&mut behind[0], rest));
                Chunks::Many(behind, 0)
            }
            Chunks::Many(..) => Chunks::new(),
        };
        behind.tidy();
        self.tidy();
        behind
    }

    /// Removes and returns all entries. A single chunk keeps its memory.
    pub(super) fn drain(&mut self) -> std::vec::Drain<'_, (K, V)> {
        if let Chunks::Many(chunks, _) = self {
            *self = Chunks::One(chunks.drain(..).flatten().collect());
        }
        self.as_mut()[0].drain(..)
    }

    /// Removes all entries.
    pub(super) fn clear(&mut self) {
        match self {
            Chunks::One(chunk) => chunk.clear(),
            Chunks::Many(..) => *self = Chunks::new(),
        }
    }

    pub(super) fn into_entries(self) -> IntoEntries<K, V> {
        let (single, many) = match self {
            Chunks::One(chunk) => (chunk, Vec::new()),
            Chunks::Many(chunks, _) => (Vec::new(), chunks),
        };
        single.into_iter().chain(many.into_iter().flatten())
    }
}
