//! The specs that services had at each time of a run.
//!
//! Facts carry ids, so the spec is read from the store when a fact reports a change. To explain failed
//! requests, a report needs the spec that was in force at the time, not the one at the end of the run.
use std::sync::Arc;

use crate::kernel::{SimTime, SortedMap, SortedSet};
use crate::model::{Fact, FactRecord, Service, ServiceId, ServiceSpec};
use crate::store::Store;

/// All specs that services have had.
#[derive(Clone, Debug, Default)]
pub struct SpecHistory {
    versions: SortedMap<ServiceId, Vec<Version>>,
    /// The services that have had each name.
    by_name: SortedMap<String, SortedSet<ServiceId>>,
}

/// The spec of a service from some time on.
#[derive(Clone, Debug)]
struct Version {
    since: SimTime,
    /// None once the service is removed.
    spec: Option<Arc<ServiceSpec>>,
}

/// The state of a service at some time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Existence<'a> {
    /// It did not exist yet.
    NotYet,
    /// It existed with this spec.
    Present(&'a ServiceSpec),
    /// It had been removed.
    Removed,
}

impl SpecHistory {
    /// Processes a fact. `store` is called only at the start, and when a service appears or its spec changes.
    pub(super) fn learn<'a>(&mut self, record: &FactRecord, store: impl Fn() -> Option<&'a Store>) {
        let specify = |service: &Arc<Service>| (service.id, Some(Arc::clone(&service.spec)));
        if record.fact == Fact::Start {
            let services = store().into_iter().flat_map(Store::services).map(specify);
            services.for_each(|(service, spec)| self.change(service, record.time, spec));
        } else if let Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } = record.fact {
            let stored = store().and_then(|store| store.service(service)).map(specify);
            stored.into_iter().for_each(|(service, spec)| self.change(service, record.time, spec));
        } else if let Fact::ServiceRemoved { service } = record.fact {
            self.change(service, record.time, None);
        }
    }

    /// Replaces all specs with those of another swarm.
    pub(super) fn follow(&mut self, since: SimTime, store: &Store) {
        let known = self.versions.keys().copied();
        let all: SortedSet<ServiceId> = known.chain(store.services().map(|service| service.id)).collect();
        for id in all {
            self.change(id, since, store.service(id).map(|service| Arc::clone(&service.spec)));
        }
    }

    pub(super) fn retain(&mut self, keeps: impl Fn(ServiceId) -> bool) {
        self.versions.retain(|service, _| keeps(*service));
        self.by_name.retain(|_, services| {
            services.retain(|service| keeps(*service));
            !services.is_empty()
        });
    }

    fn change(&mut self, service: ServiceId, since: SimTime, spec: Option<Arc<ServiceSpec>>) {
        let versions = self.versions.entry(service).or_default();
        if let (true, Some(spec)) = (versions.is_empty(), &spec) {
            self.by_name.entry(spec.annotations.name.clone()).or_default().insert(service);
        }
        versions.push(Version { since, spec });
    }

    /// The state at a time of the latest service with this name.
    #[must_use]
    pub fn at(&self, name: &str, time: SimTime) -> Existence<'_> {
        let latest = self.versions(name, time).last();
        latest.map_or(Existence::NotYet, |version| {
            version.spec.as_deref().map_or(Existence::Removed, Existence::Present)
        })
    }

    /// All specs up to a time of the latest service with this name, in order.
    pub fn until(&self, name: &str, time: SimTime) -> impl DoubleEndedIterator<Item = &ServiceSpec> {
        self.versions(name, time).iter().filter_map(|version| version.spec.as_deref())
    }

    fn versions(&self, name: &str, time: SimTime) -> &[Version] {
        let services = self.by_name.get(name).into_iter().flat_map(|services| services.iter().rev());
        let mut all = services.filter_map(|service| self.versions.get(service));
        let versions = all.find(|versions| versions[0].since <= time).map_or(&[][..], Vec::as_slice);
        &versions[..versions.partition_point(|version| version.since <= time)]
    }

    /// The specs of all services that existed at a time.
    pub fn present(&self, time: SimTime) -> impl Iterator<Item = &ServiceSpec> {
        self.present_with_ids(time).map(|(_, spec)| spec)
    }

    /// The specs of all services that existed at a time, each with the id of its service.
    pub fn present_with_ids(&self, time: SimTime) -> impl Iterator<Item = (ServiceId, &ServiceSpec)> {
        self.versions.iter().filter_map(move |(service, versions)| {
            let latest = versions.iter().rfind(|version| version.since <= time)?;
            Some((*service, latest.spec.as_deref()?))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kernel::SimDuration;
    use crate::model::FactId;

    fn replicas(existence: Existence<'_>) -> String {
        match existence {
            Existence::NotYet => "not yet".to_owned(),
            Existence::Present(spec) => format!("{:?}", spec.mode),
            Existence::Removed => "removed".to_owned(),
        }
    }

    #[test]
    fn each_time_has_the_spec_that_was_in_force_then() {
        let mut history = SpecHistory::default();
        let web = |replicas| Some(Arc::new(ServiceSpec::replicated("web", "web:1", replicas)));
        let seconds = SimTime::from_secs;
        history.change(ServiceId(0), seconds(1), web(1));
        history.change(ServiceId(0), seconds(2), web(2));
        history.learn(&record(3, Fact::ServiceRemoved { service: ServiceId(0) }), || None);
        history.change(ServiceId(1), seconds(4), web(4));
        let seen = [0, 1, 2, 3, 4, 5].map(|second| replicas(history.at("web", seconds(second))));
        assert_eq!(seen[0], "not yet");
        assert_eq!(seen[3], "removed");
        assert_eq!([1, 2, 4, 5].map(|place| seen[place].contains(&place.min(4).to_string())), [true; 4]);
        assert_eq!(history.at("other", seconds(5)), Existence::NotYet);
        assert_eq!(history.until("web", seconds(2)).count(), 2);
        assert_eq!([0, 2, 3, 5].map(|second| history.present(seconds(second)).count()), [0, 1, 0, 1]);
    }

    fn record(second: u64, fact: Fact) -> FactRecord {
        let time = SimTime::ZERO + SimDuration::from_secs(second);
        FactRecord { id: FactId(0), time, cause: FactId(0), commit: None, fact }
    }
}
