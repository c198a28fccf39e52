//! The names that a node knows on one network (spec networking 9.1).
//!
//! Every entry has an owner. An address with two owners under the same name remains until both have been removed.
//!
//! Each node learns the names of all tasks, and most nodes never look one up. So a table only lists its changes until it is first read.
use std::borrow::Cow;
use std::net::Ipv4Addr;
use std::sync::{Arc, OnceLock};

use crate::kernel::{Digest, SortedMap, SortedSet, StateDigest};
use crate::model::{EndpointRecord, ServiceId, ServiceRecord, TaskId};

/// The most changes that a table defers, which bounds its memory.
const DEFERRED_MAX: usize = 4_096;

/// The owner of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
enum NameOwner {
    /// All backends of a service together, for its virtual IP.
    Service(ServiceId),
    /// One endpoint, identified by its task.
    Endpoint(TaskId),
}

/// A change of an endpoint. `balanced` is the virtual IP of its load balancer, which is that of the first backend even if this
/// endpoint has another one.
#[derive(Clone, Copy, Debug)]
pub(super) enum NameChange {
    /// It accepts connections. The `first` backend also adds the name of the service.
    Enable { balanced: Option<Ipv4Addr>, first: bool },
    /// It accepts no new connections. Names that lead to the virtual IP remain.
    Disable,
    /// It is gone. The `last` backend also removes the name of the service.
    Forget { balanced: Option<Ipv4Addr>, last: bool },
}

/// The names of a network.
#[derive(Clone, Debug, Default)]
pub(super) struct NameTable {
    /// All changes so far. Empty from the first change after `entries` is set.
    deferred: Vec<(Arc<EndpointRecord>, NameChange)>,
    entries: OnceLock<Entries>,
}

/// Names in lower case, with their addresses.
#[derive(Clone, Debug, Default)]
struct Entries {
    forward: SortedMap<String, SortedSet<(Ipv4Addr, NameOwner)>>,
}

impl NameTable {
    /// The addresses of a name, sorted and without duplicates. `None` if the name is unknown.
    pub(super) fn addresses(&self, name: &str) -> Option<Vec<Ipv4Addr>> {
        let entries = self.entries().forward.get(&*lowercase(name))?;
        let mut addresses: Vec<Ipv4Addr> = entries.iter().map(|(address, _)| *address).collect();
        addresses.dedup();
        Some(addresses)
    }

    pub(super) fn change(&mut self, record: &Arc<EndpointRecord>, change: NameChange) {
        if self.deferred.len() == DEFERRED_MAX {
            self.entries();
        }
        match self.entries.get_mut() {
            Some(entries) => {
                self.deferred = Vec::new();
                entries.change(record, change);
            }
            None => self.deferred.push((Arc::clone(record), change)),
        }
    }

    fn entries(&self) -> &Entries {
        self.entries.get_or_init(|| {
            let mut entries = Entries::default();
            self.deferred.iter().for_each(|(record, change)| entries.change(record, *change));
            entries
        })
    }
}

impl Entries {
    fn change(&mut self, record: &EndpointRecord, change: NameChange) {
        match change {
            NameChange::Enable { balanced, first } => self.enable(record, balanced, first),
            NameChange::Disable => self.disable(record),
            NameChange::Forget { balanced, last } => self.forget(record, balanced, last),
        }
    }

    fn enable(&mut self, record: &EndpointRecord, balanced: Option<Ipv4Addr>, first: bool) {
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

    fn disable(&mut self, record: &EndpointRecord) {
        for name in endpoint_names(record) {
            self.remove(&name, record.address, NameOwner::Endpoint(record.id.task));
        }
    }

    fn forget(&mut self, record: &EndpointRecord, balanced: Option<Ipv4Addr>, last: bool) {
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
        let Entries { forward } = self.entries();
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
