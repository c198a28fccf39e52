//! A set of addresses. It suits the endpoints of a network, whose addresses are close to each other.
use std::net::Ipv4Addr;

use crate::kernel::LookupMap;

/// Addresses in groups of 64.
#[derive(Clone, Debug, Default)]
pub(super) struct AddressSet(LookupMap<u32, u64>);

impl AddressSet {
    /// Adds an address. False if the set had it already.
    pub(super) fn insert(&mut self, address: Ipv4Addr) -> bool {
        let (group, bit) = place(address);
        let members = self.0.get_or_default(group);
        let is_new = *members & bit == 0;
        *members |= bit;
        is_new
    }

    /// Removes an address.
    pub(super) fn remove(&mut self, address: Ipv4Addr) {
        let (group, bit) = place(address);
        let Some(members) = self.0.get_mut(&group) else { return };
        *members &= !bit;
        if *members == 0 {
            self.0.remove(&group);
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
    }
}
