//! A stable sort that is compiled once.
//!
//! The standard library compiles its sort anew for each item type and comparison, which takes about a third of a second
//! each time. This one sorts indices through a trait object, so it is slower: use it wherever sorting is rare.
use std::cmp::Ordering;

/// Stable sorts, with the meaning of `sort`, `sort_by` and `sort_by_key`.
pub trait SortIndirect<T> {
    /// Sorts in ascending order.
    fn sort_indirect(&mut self)
    where
        T: Ord,
    {
        self.sort_indirect_by(T::cmp);
    }

    /// Sorts by a comparison.
    fn sort_indirect_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key, which is computed for each comparison.
    fn sort_indirect_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.sort_indirect_by(|left, right| key(left).cmp(&key(right)));
    }
}

impl<T> SortIndirect<T> for [T] {
    fn sort_indirect_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        if self.len() > 1 {
            let order = sorted_indices(self.len(), &mut |left, right| compare(&self[left], &self[right]));
            permute(order, &mut |left, right| self.swap(left, right));
        }
    }
}

#[inline(never)]
fn sorted_indices(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..length).collect();
    order.sort_by(|left, right| compare(*left, *right));
    order
}

/// Moves the item at `order[index]` to `index`, one cycle of the permutation after the other.
#[inline(never)]
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut index = start;
        loop {
            let source = std::mem::replace(&mut order[index], index);
            if source == start || source == index {
                break;
            }
            swap(index, source);
            index = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn it_sorts_like_the_standard_library(mut items in prop::collection::vec((0..9_u8, any::<u8>()), 0..60)) {
            let mut expected = items.clone();
            expected.sort_by_key(|(key, _)| *key);
            items.sort_indirect_by_key(|(key, _)| *key);
            prop_assert_eq!(items, expected);
        }
    }
}
