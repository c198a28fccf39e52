//! Subnets for networks (spec networking 4.1), and the VXLAN ids of their tunnels.
//!
//! Unlike an address, a freed subnet is reused at once: the lowest free one is handed out.
use std::net::Ipv4Addr;

use super::error::AllocationError;
use super::serial::Serial;
use crate::kernel::{SortIndirect, SortedSet, StateDigest};
use crate::model::{AllocatedSubnet, NetworkSpec, Subnet, SubnetSpec};

/// The first VXLAN id that is chosen automatically (spec networking 1).
const VXLAN_FIRST: u32 = 4096;
/// The last VXLAN id (spec networking 1).
const VXLAN_LAST: u32 = 16_777_215;
/// The driver option that lists the requested VXLAN ids.
const VXLAN_OPTION: &str = "com.docker.network.driver.overlay.vxlanid_list";

/// The address pools and everything that was cut from them.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Subnets {
    /// Pools in ascending order, each with the prefix length of its blocks.
    pools: Vec<(Subnet, u8)>,
    taken: SortedSet<Subnet>,
    vxlans: Serial,
    /// Requested VXLAN ids below the automatic ones.
    low_vxlans: SortedSet<u32>,
}

impl Subnets {
    /// Drops pools that lie within another one.
    pub(super) fn new(pools: &[Subnet], block_bits: u8) -> Self {
        let mut sorted: Vec<Subnet> = pools.to_vec();
        sorted.sort_indirect();
        let mut kept: Vec<(Subnet, u8)> = Vec::new();
        for pool in sorted {
            if !kept.iter().any(|(known, _)| known.overlaps(pool)) {
                kept.push((pool, block_bits));
            }
        }
        Subnets {
            pools: kept,
            taken: SortedSet::new(),
            vxlans: Serial::new(VXLAN_FIRST, VXLAN_LAST),
            low_vxlans: SortedSet::new(),
        }
    }

    /// Allocates everything that a network asks for, in the order of its spec, or nothing if one part fails.
    pub(super) fn allocate(&mut self, spec: &NetworkSpec) -> Result<Vec<AllocatedSubnet>, AllocationError> {
        let wanted: Vec<Option<SubnetSpec>> = match spec.subnets.as_slice() {
            [] => vec![None],
            subnets => subnets.iter().copied().map(Some).collect(),
        };
        let mut vxlans = wanted_vxlans(spec).into_iter();
        let mut allocated = Vec::new();
        for request in wanted {
            match self.allocate_one(request, vxlans.next()) {
                Ok(subnet) => allocated.push(subnet),
                Err(error) => {
                    self.free(&allocated);
                    return Err(error);
                }
            }
        }
        Ok(allocated)
    }

    /// Marks the stored subnets of a network as taken.
    pub(super) fn restore(&mut self, allocated: &[AllocatedSubnet]) {
        for AllocatedSubnet { subnet, vxlan, .. } in allocated {
            self.taken.insert(*subnet);
            if *vxlan >= VXLAN_FIRST {
                self.vxlans.hold(*vxlan);
            } else {
                self.low_vxlans.insert(*vxlan);
            }
        }
    }

    /// Releases all subnets and VXLAN ids of a network.
    pub(super) fn free(&mut self, allocated: &[AllocatedSubnet]) {
        for AllocatedSubnet { subnet, vxlan, .. } in allocated {
            self.taken.remove(subnet);
            self.low_vxlans.remove(vxlan);
            self.vxlans.free(*vxlan);
        }
    }

    fn allocate_one(
        &mut self,
        request: Option<SubnetSpec>,
        vxlan: Option<u32>,
    ) -> Result<AllocatedSubnet, AllocationError> {
        let subnet = self.choose(request)?;
        let gateway = request.and_then(|request| request.gateway).unwrap_or_else(|| first_host(subnet));
        if !subnet.contains(gateway) {
            return Err(AllocationError::AddressOutOfRange);
        }
        if subnet.reserves(gateway) {
            return Err(AllocationError::AddressInUse);
        }
        let vxlan = match vxlan {
            None => self.vxlans.take_next()?,
            Some(vxlan) => {
                let reason = self.take_vxlan(vxlan).map_err(Box::new);
                reason.map_err(|reason| AllocationError::VxlanTaken { vxlan, subnet, reason })?;
                vxlan
            }
        };
        self.taken.insert(subnet);
        Ok(AllocatedSubnet { subnet, gateway, vxlan })
    }

    fn choose(&self, request: Option<SubnetSpec>) -> Result<Subnet, AllocationError> {
        match request.map(|request| request.subnet) {
            None => self.lowest_free(None),
            Some(Subnet { address: Ipv4Addr::UNSPECIFIED, prefix_bits }) => {
                self.lowest_free(Some(prefix_bits))
            }
            Some(subnet) if self.overlaps(subnet) => Err(AllocationError::PoolOverlap),
            Some(subnet) => Ok(subnet),
        }
    }

    /// The lowest free block of the first pool with room.
    fn lowest_free(&self, size: Option<u8>) -> Result<Subnet, AllocationError> {
        for (pool, block_bits) in &self.pools {
            let prefix_bits = size.unwrap_or(*block_bits).max(pool.prefix_bits);
            let mut block = Subnet { address: pool.address, prefix_bits };
            while pool.contains(block.address) {
                if !self.overlaps(block) {
                    return Ok(block);
                }
                let Some(next) = block.last().to_bits().checked_add(1) else { break };
                block.address = Ipv4Addr::from_bits(next);
            }
        }
        Err(AllocationError::PoolsExhausted)
    }

    /// Taken subnets do not overlap each other, so only the last one that starts before the end of `subnet`
    /// can overlap it.
    fn overlaps(&self, subnet: Subnet) -> bool {
        let end = Subnet { address: subnet.last(), prefix_bits: u8::MAX };
        self.taken.range(..=end).next_back().is_some_and(|known| known.overlaps(subnet))
    }

    fn take_vxlan(&mut self, vxlan: u32) -> Result<(), AllocationError> {
        if vxlan >= VXLAN_FIRST {
            self.vxlans.take(vxlan)
        } else if self.low_vxlans.insert(vxlan) {
            Ok(())
        } else {
            Err(AllocationError::BitAllocated)
        }
    }
}

/// The VXLAN ids that a user requests, one per subnet.
fn wanted_vxlans(spec: &NetworkSpec) -> Vec<u32> {
    let list = spec.options.get(VXLAN_OPTION);
    list.into_iter()
        .flat_map(|list| list.split(','))
        .filter_map(|number| number.trim().parse().ok())
        .collect()
}

fn first_host(subnet: Subnet) -> Ipv4Addr {
    Ipv4Addr::from_bits(subnet.address.to_bits().saturating_add(1))
}
