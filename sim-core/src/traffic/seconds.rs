//! The counts of each second of a source. A long run has many seconds, but few different ones.
use super::tally::Counts;
use crate::kernel::SortedMap;

/// The latest seconds are stored one by one, because their requests may still be under way.
const RECENT: usize = 2_048;

/// Counts by the number of their second, from zero.
#[derive(Clone, Default)]
pub(super) struct Seconds {
    /// For each earlier second, the index of its counts in `distinct`.
    earlier: Vec<u32>,
    distinct: Vec<Counts>,
    indices: SortedMap<[u64; Counts::NUMBERS], u32>,
    recent: Vec<Counts>,
}

impl Seconds {
    pub(super) fn len(&self) -> usize {
        self.earlier.len() + self.recent.len()
    }

    pub(super) fn get(&self, second: usize) -> &Counts {
        match second.checked_sub(self.earlier.len()) {
            Some(recent) => &self.recent[recent],
            None => &self.distinct[self.earlier[second] as usize],
        }
    }

    /// The counts of a second, which is added with all before it if it is new.
    #[inline]
    pub(super) fn get_mut(&mut self, second: usize) -> &mut Counts {
        let recent = second.wrapping_sub(self.earlier.len());
        if recent < self.recent.len() { &mut self.recent[recent] } else { self.add(second) }
    }

    #[inline(never)]
    fn add(&mut self, second: usize) -> &mut Counts {
        if second < self.earlier.len() {
            // Other seconds may share its counts.
            let (new_index, counts) = (self.distinct.len(), *self.get(second));
            self.earlier[second] = index(new_index);
            self.distinct.push(counts);
            return &mut self.distinct[new_index];
        }
        while second >= self.len() {
            if self.recent.len() == 2 * RECENT {
                self.settle();
            }
            self.recent.push(Counts::default());
        }
        self.recent.last_mut().expect("the second was added")
    }

    /// Moves the older half of the recent seconds to the earlier ones.
    #[cold]
    fn settle(&mut self) {
        for counts in self.recent.drain(..RECENT) {
            let known = self.indices.entry(counts.numbers()).or_insert_with(|| {
                self.distinct.push(counts);
                index(self.distinct.len() - 1)
            });
            self.earlier.push(*known);
        }
    }
}

fn index(number: usize) -> u32 {
    u32::try_from(number).expect("a run has fewer than four billion seconds")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_seconds_are_stored_once_and_can_still_change_alone() {
        let mut seconds = Seconds::default();
        let sent = |second: usize| second as u64 % 3;
        for second in 0..10 * RECENT {
            seconds.get_mut(second).sent = sent(second);
        }
        assert_eq!(seconds.distinct.len(), 3);
        seconds.get_mut(4).sent += 10;
        for second in 0..seconds.len() {
            assert_eq!(seconds.get(second).sent, if second == 4 { 11 } else { sent(second) });
        }
    }
}
