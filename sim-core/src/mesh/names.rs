//! The names that a node knows on one network (spec networking 9.1).
//!
//! Every entry has an owner. An address with two owners under the same name remains until both have been removed.
use std::borrow::Cow;
use std::net::Ipv4Addr;

use crate::kernel::{Digest, SortedMap, SortedSet, StateDigest};
use crate::model::{EndpointRecord, ServiceId, ServiceRecord, TaskId};

/// The owner of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
enum NameOwner {
    /// All backends of a service together, for its virtual IP.
    Service(ServiceId),
    /// One endpoint, identified by its task.
    Endpoint(TaskId),
}

/// Names in lower case, with their addresses.
#[derive(Clone, Debug, Default)]
pub(super) struct NameTable {
    forward: SortedMap<String, SortedSet<(Ipv4Addr, NameOwner)>>,
}

impl NameTable {
    /// The addresses of a name, sorted and without duplicates. `None` if the name is unknown.
    pub(super) fn addresses(&self, name: &str) -> Option<Vec<Ipv4Addr>> {
        let entries = self.forward.get(&*lowercase(name))?;
        let mut addresses: Vec<Ipv4Addr> = entries.iter().map(|(address, _)| *address).collect();
        addresses.dedup();
        Some(addresses)
    }

    /// Adds the names of an endpoint that accepts connections. `balanced` is the virtual IP of its load balancer,
    /// which is that of the first backend even if this record has another one. `first` is true for that first
    /// backend, which also adds the name of the service.
    pub(super) fn enable(&mut self, record: &EndpointRecord, balanced: Option<Ipv4Addr>, first: bool) {
        let holder = NameOwner::Endpoint(record.id.task);
        for name in endpoint_names(record) {
            self.add(&name, record.address, holder);
        }
        let (Some(service), Some(address)) = (&record.service, balanced) else { return };
        if first {
            self.add(&service.name, address, NameOwner::Service(service.id));
        }
        for alias in &service.aliases {
            self.add(alias, address, holder);
        }
    }

    /// Removes the names of an endpoint that accepts no new connections. Names that lead to the virtual IP remain.
    pub(super) fn disable(&mut self, record: &EndpointRecord) {
        for name in endpoint_names(record) {
            self.remove(&name, record.address, NameOwner::Endpoint(record.id.task));
        }
    }

    /// Removes all names of an endpoint. `balanced` is the virtual IP of its load balancer, and `last` is true if it
    /// was the last backend there.
    pub(super) fn forget(&mut self, record: &EndpointRecord, balanced: Option<Ipv4Addr>, last: bool) {
        self.disable(record);
        let Some(service) = &record.service else { return };
        // With DNS round robin there is no virtual IP to remove, so the one that the service had before remains.
        if let Some(address) = service.virtual_ip.filter(|_| last) {
            self.remove(&service.name, address, NameOwner::Service(service.id));
        }
        let Some(address) = balanced else { return };
        for alias in &service.aliases {
            self.remove(alias, address, NameOwner::Endpoint(record.id.task));
        }
    }

    fn add(&mut self, name: &str, address: Ipv4Addr, holder: NameOwner) {
        self.forward.entry(name.to_ascii_lowercase()).or_default().insert((address, holder));
    }

    fn remove(&mut self, name: &str, address: Ipv4Addr, holder: NameOwner) {
        let name = lowercase(name);
        let Some(entries) = self.forward.get_mut(&*name) else { return };
        entries.remove(&(address, holder));
        if entries.is_empty() {
            self.forward.remove(&*name);
        }
    }
}

/// The names that lead to the endpoint's own address. With DNS round robin they include those of its service.
fn endpoint_names(record: &EndpointRecord) -> Vec<Cow<'_, str>> {
    let mut names: Vec<_> = std::iter::once(&record.name).chain(&record.aliases).map(Cow::from).collect();
    if let Some(service @ ServiceRecord { virtual_ip, .. }) = &record.service {
        for name in std::iter::once(&service.name).chain(&service.aliases) {
            names.push(["tasks.", name].concat().into());
            if virtual_ip.is_none() {
                names.push(name.into());
            }
        }
    }
    names
}

fn lowercase(name: &str) -> Cow<'_, str> {
    if name.bytes().any(|byte| byte.is_ascii_uppercase()) {
        name.to_ascii_lowercase().into()
    } else {
        name.into()
    }
}

impl StateDigest for NameTable {
    fn digest(&self, digest: &mut Digest) {
        let Self { forward } = self;
        for (name, entries) in forward {
            digest.text(name);
            for (address, holder) in entries {
                digest.u32(address.to_bits());
                let (kind, number) = match holder {
                    NameOwner::Service(service) => (0, service.0),
                    NameOwner::Endpoint(task) => (1, task.0),
                };
                digest.u8(kind);
                digest.u32(number);
            }
        }
    }
}
