//! A set of addresses. It suits the endpoints of a network, whose addresses are close to each other.
use std::net::Ipv4Addr;

/// Addresses in groups of 64: the number of each group, in ascending order, and a bit for each of its addresses.
#[derive(Clone, Debug, Default)]
pub(super) struct AddressSet(Vec<(u32, u64)>);

impl AddressSet {
    /// Adds an address. False if the set had it already.
    pub(super) fn insert(&mut self, address: Ipv4Addr) -> bool {
        let (group, bit) = place(address);
        let index = self.find(group).unwrap_or_else(|index| {
            self.0.insert(index, (group, 0));
            index
        });
        let (_, members) = &mut self.0[index];
        let is_new = *members & bit == 0;
        *members |= bit;
        is_new
    }

    /// Removes an address.
    pub(super) fn remove(&mut self, address: Ipv4Addr) {
        let (group, bit) = place(address);
        let Ok(index) = self.find(group) else { return };
        let (_, members) = &mut self.0[index];
        *members &= !bit;
        if *members == 0 {
            self.0.remove(index);
        }
    }

    /// The index of a group, or where it belongs. The groups of a large service have no gaps, and need no search.
    fn find(&self, group: u32) -> Result<usize, usize> {
        let guess = self.0.first().map_or(0, |(first, _)| group.saturating_sub(*first) as usize);
        match self.0.get(guess) {
            Some((found, _)) if *found == group => Ok(guess),
            Some(_) | None => self.0.binary_search_by_key(&group, |(other, _)| *other),
        }
    }
}

fn place(address: Ipv4Addr) -> (u32, u64) {
    let number = address.to_bits();
    (number / u64::BITS, 1 << (number % u64::BITS))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_new_until_it_is_added_and_again_after_its_removal() {
        let mut set = AddressSet::default();
        let address = |last| Ipv4Addr::new(10, 0, 0, last);
        assert!(set.insert(address(63)) && set.insert(address(64)));
        assert!(!set.insert(address(63)) && !set.insert(address(64)));
        set.remove(address(63));
        assert!(set.insert(address(63)) && !set.insert(address(64)));
        assert!(set.insert(address(255)) && !set.insert(address(255)), "after a gap");
        assert!(set.insert(address(128)) && !set.insert(address(255)), "in the gap");
    }
}
