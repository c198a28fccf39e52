//! Which images a run has used, and which faults of registries they have met. Nothing in the cluster depends on it.
use crate::kernel::{SortedMap, SortedSet};
use crate::model::image::ImageReference;
use crate::model::{FactId, Fault, HostId};

/// What hosts and docker clients have asked for so far.
#[derive(Clone, Debug, Default)]
pub struct ImageUsage {
    /// Each reference, with the hosts that have needed it for a container or a pull.
    pub images: SortedMap<String, SortedSet<HostId>>,
    /// The faults of registries and the pushes that no use of an image has met, and the repairs of registries that were well.
    pub unmet_faults: SortedSet<FactId>,
    /// The fault that each registry has now.
    outages: SortedMap<String, FactId>,
    /// The pushes of each whole reference since it was last used.
    pushes: SortedMap<String, Vec<FactId>>,
}

impl ImageUsage {
    /// Records a fault or a repair, if it concerns registries.
    pub(crate) fn add_fault(&mut self, fault: &Fault, fact: FactId) {
        if let Fault::Registry { name, .. } = fault {
            if !fault.is_repair() {
                self.outages.insert(name.clone(), fact);
            } else if self.outages.remove(name).is_some() {
                return;
            }
        } else if let Fault::Push { image } = fault
            && let Some(pushed) = ImageReference::parse(image)
        {
            self.pushes.entry(pushed.whole()).or_default().push(fact);
        }
        self.unmet_faults.insert(fact);
    }

    /// Records that a host needs an image or, without a host, that a client looks it up.
    pub(crate) fn add_use(&mut self, image: &str, host: Option<HostId>) {
        match self.images.get_mut(image) {
            Some(hosts) => hosts.extend(host),
            None => {
                self.images.insert(image.to_owned(), host.into_iter().collect());
            }
        }
        if self.unmet_faults.is_empty() {
            return;
        }
        let Some(reference) = ImageReference::parse(image) else { return };
        let pushes = self.pushes.remove(&reference.without_digest().whole()).unwrap_or_default();
        for fact in pushes.iter().chain(self.outages.get(reference.registry())) {
            self.unmet_faults.remove(fact);
        }
    }
}
