//! A dense table keyed by id, stored in pages. Clones share each page until one of them writes to it, so a clone
//! costs one pointer per page, and many nearly equal tables cost little more than one.
use std::marker::PhantomData;
use std::sync::Arc;

use super::ObjectId;
use crate::kernel::{Digest, StateDigest};

const PAGE: usize = 64;

type Page<T> = [Option<T>; PAGE];

/// Values by id.
#[derive(Clone, Debug)]
pub(crate) struct PagedMap<I, T> {
    pages: Vec<Option<Arc<Page<T>>>>,
    length: usize,
    id: PhantomData<I>,
}

impl<I, T> Default for PagedMap<I, T> {
    fn default() -> Self {
        PagedMap { pages: Vec::new(), length: 0, id: PhantomData }
    }
}

impl<I: ObjectId, T> PagedMap<I, T> {
    /// The value of an id.
    pub(crate) fn get(&self, id: I) -> Option<&T> {
        let page = self.pages.get(id.index() / PAGE)?.as_ref()?;
        page[id.index() % PAGE].as_ref()
    }

    /// How many ids have a value.
    pub(crate) fn len(&self) -> usize {
        self.length
    }

    /// All values in id order.
    pub(crate) fn values(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.pages.iter().flatten().flat_map(|page| page.iter().flatten())
    }

    /// All pairs in id order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (I, &T)> {
        let pages = self.pages.iter().enumerate().filter_map(|(number, page)| Some((number, page.as_ref()?)));
        pages.flat_map(|(number, page)| {
            let places = page.iter().enumerate();
            places
                .filter_map(move |(place, slot)| Some((I::from_index(number * PAGE + place), slot.as_ref()?)))
        })
    }
}

impl<I: ObjectId, T: Clone> PagedMap<I, T> {
    /// The mutable value of an id.
    pub(crate) fn get_mut(&mut self, id: I) -> Option<&mut T> {
        // Looks first, so that a page without the id is not copied.
        self.get(id)?;
        let page = self.pages[id.index() / PAGE].as_mut()?;
        Arc::make_mut(page)[id.index() % PAGE].as_mut()
    }

    /// Sets or removes a value, and returns the previous one. Frees a page that has no values left.
    pub(crate) fn put(&mut self, id: I, value: Option<T>) -> Option<T> {
        let (page, place) = (id.index() / PAGE, id.index() % PAGE);
        if page >= self.pages.len() {
            self.pages.resize(page + 1, None);
        }
        let shared = self.pages[page].get_or_insert_with(|| Arc::new(std::array::from_fn(|_| None)));
        let owned = Arc::make_mut(shared);
        let removes = value.is_none();
        let previous = std::mem::replace(&mut owned[place], value);
        self.length += usize::from(!removes);
        self.length -= usize::from(previous.is_some());
        if removes && owned.iter().all(Option::is_none) {
            self.pages[page] = None;
        }
        previous
    }
}

impl<I: ObjectId + StateDigest, T: StateDigest> StateDigest for PagedMap<I, T> {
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
    use crate::model::TaskId;

    #[test]
    fn a_clone_does_not_see_what_the_other_writes() {
        let mut original = PagedMap::default();
        original.put(TaskId(3), Some("three"));
        original.put(TaskId(200), Some("two hundred"));
        let mut other = original.clone();
        *other.get_mut(TaskId(3)).expect("it is there") = "trois";
        other.put(TaskId(200), None);
        assert_eq!(
            original.iter().collect::<Vec<_>>(),
            [(TaskId(3), &"three"), (TaskId(200), &"two hundred")]
        );
        assert_eq!((other.values().collect::<Vec<_>>(), other.len()), (vec![&"trois"], 1));
    }
}
