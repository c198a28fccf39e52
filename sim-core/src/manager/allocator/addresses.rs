//! The addresses of one network (spec networking 4.2), for services, tasks and nodes. Each subnet has one counter.
use std::net::Ipv4Addr;

use super::error::AllocationError;
use super::serial::Serial;
use crate::kernel::StateDigest;
use crate::model::{AllocatedSubnet, Subnet};

/// From this prefix length on, a subnet has neither a network address nor a broadcast address.
const POINT_TO_POINT_BITS: u8 = 31;

/// The addresses of a network, subnet by subnet.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Addresses {
    subnets: Vec<(Subnet, Serial)>,
}

impl Addresses {
    /// Everything but the gateways is free.
    pub(super) fn new(allocated: &[AllocatedSubnet]) -> Self {
        let subnets = allocated.iter().map(|AllocatedSubnet { subnet, gateway, .. }| {
            let (first, last) = (subnet.address.to_bits(), subnet.last().to_bits());
            let ends = u32::from(subnet.prefix_bits < POINT_TO_POINT_BITS);
            let mut serial = Serial::new(first + ends, last - ends);
            serial.hold(gateway.to_bits());
            (*subnet, serial)
        });
        Addresses { subnets: subnets.collect() }
    }

    /// Takes the next address of the first subnet that has one left.
    pub(super) fn take_next(&mut self) -> Result<Ipv4Addr, AllocationError> {
        let mut found = self.subnets.iter_mut().find_map(|(_, serial)| serial.take_next().ok());
        found.take().map(Ipv4Addr::from_bits).ok_or(AllocationError::NoAddress)
    }

    /// Takes a certain address. False if it is taken or outside the network.
    pub(super) fn take(&mut self, address: Ipv4Addr) -> bool {
        self.serial_of(address).is_some_and(|serial| serial.take(address.to_bits()).is_ok())
    }

    pub(super) fn free(&mut self, address: Ipv4Addr) {
        if let Some(serial) = self.serial_of(address) {
            serial.free(address.to_bits());
        }
    }

    fn serial_of(&mut self, address: Ipv4Addr) -> Option<&mut Serial> {
        let containing = self.subnets.iter_mut().find(|(subnet, _)| subnet.contains(address));
        containing.map(|(_, serial)| serial)
    }
}
