//! Whether a service serves: a replica serves and has its data, and the sites of the service have all that they need.

use reports::analysis::sites::must_last;
use reports::phrases::joined;
use scenarios::cluster::{Cluster, SimDuration, SimTime};
use scenarios::sites::{Site, SiteList, sites_of_cluster};
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::{DataState, Storage, TaskId};
use trials::{Impact, serving_replicas};

/// What a service lacks to serve its users, the worst last. Why replicas are missing is in the engine's record of obstacles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lack {
    /// Its requirement with this index is not met.
    Requirement(usize),
    /// None of its replicas serves, or fewer than it must keep.
    Replicas,
    /// The service runs, but has left its data behind.
    Data,
}

/// How many replicas a service must keep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replicas {
    /// So many, or all if it has fewer.
    Count(u64),
    /// A percentage of the desired replicas, rounded up.
    Percent(u64),
}

impl Replicas {
    pub(crate) fn of(self, desired: u64) -> u64 {
        match self {
            Replicas::Count(count) => count.min(desired),
            Replicas::Percent(percent) => (desired * percent).div_ceil(100),
        }
        .max(1)
    }
}

/// What a site asks of other services than the one that answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Requirement {
    pub(crate) role: Role,
    /// The services of which one is enough. There is at least one.
    pub(crate) services: Vec<String>,
    pub(crate) is_assumed: bool,
}

/// What another service provides to a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Proxy,
    Service,
    Data,
}

impl Requirement {
    fn all_of(site: &Site) -> Vec<Self> {
        let mut all = Vec::new();
        for service in site.data.iter().filter(|service| **service != site.service) {
            let is_assumed = site.needs.iter().any(|need| need.is_assumed && need.services.contains(service));
            all.push(Requirement { role: Role::Data, services: vec![service.clone()], is_assumed });
        }
        if let Some(proxy) = &site.proxy {
            all.push(Requirement { role: Role::Proxy, services: vec![proxy.clone()], is_assumed: false });
        }
        for need in &site.needs {
            all.push(Requirement {
                role: Role::Service,
                services: need.services.clone(),
                is_assumed: need.is_assumed,
            });
        }
        all
    }

    /// `db`, `the data of db`, or `cache (an assumed need)`.
    pub(crate) fn phrase(&self) -> String {
        let data = if self.role == Role::Data { "the data of " } else { "" };
        let assumed = if self.is_assumed { " (an assumed need)" } else { "" };
        format!("{data}{}{assumed}", joined(&self.services, "and"))
    }
}

/// A part of a trial.
pub(crate) struct Period<'a> {
    pub(crate) length: SimDuration,
    /// The replicas of a service that serve. Zero while something is missing.
    pub(crate) reachable: u64,
    /// The first proxy or needed service that does not serve.
    pub(crate) missing: Option<&'a Requirement>,
}

/// What the services of a cluster need, as it is before any loss.
pub(crate) struct Serving {
    pub(crate) sites: SiteList,
    /// What the sites of each service require.
    requirements: SortedMap<String, Vec<Requirement>>,
    /// The requirements whose services do not run before any loss, by service. They are left out, or no loss would show an effect.
    pub(crate) unmet: SortedMap<String, Vec<Requirement>>,
    /// For each part of a site, whether some site needs its data.
    is_data_needed: SortedMap<String, bool>,
    /// How many tasks each service must keep. Without an entry, one.
    least: SortedMap<String, u64>,
    /// The number of notes about data so far.
    known_notes: usize,
}

impl Serving {
    pub(crate) fn of(cluster: &Cluster) -> Self {
        let sites = sites_of_cluster(cluster.simulation().view());
        let statuses = cluster.service_statuses();
        let runs = |name: &String| statuses.get(name.as_str()).is_some_and(|status| status.running() > 0);
        let mut requirements: SortedMap<String, Vec<Requirement>> = SortedMap::new();
        let mut unmet = SortedMap::new();
        let mut is_data_needed = SortedMap::new();
        for site in &sites.sites {
            for requirement in Requirement::all_of(site) {
                let is_met = requirement.role == Role::Data || requirement.services.iter().any(runs);
                let lists = if is_met { &mut requirements } else { &mut unmet };
                let known = lists.entry(site.service.clone()).or_default();
                if !known.contains(&requirement) {
                    known.push(requirement);
                }
            }
            for service in site.parts().flatten().chain(&site.data) {
                *is_data_needed.entry(service.clone()).or_insert(false) |= site.data.contains(service);
            }
        }
        let known_notes = cluster.volumes().notes().len();
        Serving { sites, requirements, unmet, is_data_needed, least: SortedMap::new(), known_notes }
    }

    /// Sets how many running tasks each service needs to count as serving.
    pub(crate) fn keeping(self, replicas: Replicas, cluster: &Cluster) -> Self {
        let statuses = cluster.service_statuses().into_iter();
        Serving {
            least: statuses.map(|(name, status)| (name.to_owned(), replicas.of(status.wanted()))).collect(),
            ..self
        }
    }

    pub(crate) fn least(&self, service: &str) -> u64 {
        self.least.get(service).copied().unwrap_or(1)
    }

    /// Judges each service by its own replicas and data.
    pub(crate) fn without_requirements(self) -> Self {
        Serving { requirements: SortedMap::new(), ..self }
    }

    pub(crate) fn requirements(&self, service: &str) -> &[Requirement] {
        self.requirements.get(service).map_or(&[], Vec::as_slice)
    }

    /// The requirement that a lack is about. None if the service lacks its own replicas or data.
    pub(crate) fn missing(&self, service: &str, lack: Lack) -> Option<&Requirement> {
        let Lack::Requirement(index) = lack else { return None };
        self.requirements(service).get(index)
    }

    /// The service whose missing replicas explain a lack. None for a lack of data.
    pub(crate) fn owner<'a>(&'a self, service: &'a str, lack: Lack) -> Option<&'a str> {
        match self.missing(service, lack) {
            Some(missing) => (missing.role != Role::Data).then(|| missing.services[0].as_str()),
            None => (lack == Lack::Replicas).then_some(service),
        }
    }

    /// For a later state of the cluster: what each service lacks, or else how many of its replicas serve.
    pub(crate) fn health<'a>(&'a self, cluster: &'a Cluster) -> impl Fn(&str) -> Result<u64, Lack> {
        let mut counts: SortedMap<&str, u64> = SortedMap::new();
        for (id, count) in serving_replicas(cluster) {
            counts.extend(cluster.objects().service(id).map(|service| (service.name.as_str(), count)));
        }
        move |service| {
            let serving = |service: &str| counts.get(service).copied().unwrap_or(0);
            self.lack(cluster, service, serving).map_or(Ok(serving(service)), Err)
        }
    }

    /// Divides a trial into the periods in which a service and the services that it requires did not change.
    pub(crate) fn periods(&self, service: &str, impacts: &SortedMap<String, Impact>) -> Vec<Period<'_>> {
        let Some(impact) = impacts.get(service) else { return Vec::new() };
        let required = self.required_services(service);
        let others =
            required.iter().flat_map(|required| &required.services).filter_map(|name| impacts.get(name));
        let spans = others.chain([impact]).flat_map(|impact| &impact.replicas);
        let mut changes: Vec<SimTime> = spans.flat_map(|(span, _)| [span.start, span.end]).collect();
        changes.sort_indirect();
        changes.dedup();
        let mut periods = Vec::new();
        for ends in changes.windows(2) {
            let serves = |name: &String| impacts.get(name).is_some_and(|other| other.serving_at(ends[0]) > 0);
            let missing = required.iter().copied().find(|required| !required.services.iter().any(serves));
            let reachable = if missing.is_some() { 0 } else { impact.serving_at(ends[0]) };
            periods.push(Period { length: ends[1].since(ends[0]), reachable, missing });
        }
        periods
    }

    /// The downtime that a service and the services that it requires would have had without the events of a trial.
    pub(crate) fn downtime_anyway(&self, service: &str, impacts: &SortedMap<String, Impact>) -> SimDuration {
        let anyway = |name: &str| impacts.get(name).map_or(SimDuration::ZERO, Impact::downtime_anyway);
        let mut sum = anyway(service);
        for required in self.required_services(service) {
            sum = sum + required.services.iter().map(|name| anyway(name)).min().unwrap_or_default();
        }
        sum
    }

    fn required_services(&self, service: &str) -> Vec<&Requirement> {
        self.requirements(service).iter().filter(|requirement| requirement.role != Role::Data).collect()
    }

    fn lack(&self, cluster: &Cluster, service: &str, serving: impl Fn(&str) -> u64) -> Option<Lack> {
        if serving(service) < self.least(service) {
            return Some(Lack::Replicas);
        }
        if self.lacks_data(cluster, service) {
            return Some(Lack::Data);
        }
        let is_missing = |requirement: &Requirement| match requirement.role {
            Role::Data => self.lacks_data(cluster, &requirement.services[0]),
            Role::Proxy | Role::Service => requirement.services.iter().all(|name| serving(name) == 0),
        };
        self.requirements(service).iter().position(is_missing).map(Lack::Requirement)
    }

    /// True if a service has left behind data that counts. The model says nothing about a service outside of all sites, which lacks
    /// its data if no replica has kept what is in its mounts.
    fn lacks_data(&self, cluster: &Cluster, service: &str) -> bool {
        let mut sets = self.data_sets(cluster, service);
        if let Some(is_needed) = self.is_data_needed.get(service) {
            return *is_needed && sets.iter().any(|set| set.is_left && set.must_last);
        }
        sets.retain(|set| set.must_last && set.is_mounted);
        let deprived: SortedSet<TaskId> = sets.iter().filter(|set| set.is_left).map(|set| set.task).collect();
        !sets.is_empty() && sets.iter().all(|set| deprived.contains(&set.task))
    }

    /// True if any replica of a service has started without its data, wherever that was kept.
    pub(crate) fn has_left_any_data(&self, cluster: &Cluster, service: &str) -> bool {
        self.data_sets(cluster, service).iter().any(|set| set.is_left)
    }

    fn data_sets(&self, cluster: &Cluster, service: &str) -> Vec<DataSet> {
        let volumes = cluster.volumes();
        let mut sets = Vec::new();
        for replica in volumes.replicas_of(service) {
            let mut starts =
                volumes.notes()[self.known_notes..].iter().filter(|note| note.fact.event.left().is_some());
            sets.push(DataSet {
                task: replica.task,
                is_mounted: !matches!(replica.copy.storage, Storage::Container | Storage::AnonymousVolume),
                must_last: must_last(cluster.simulation().view(), service, replica.copy, replica.certainty),
                is_left: replica.state != DataState::Kept
                    && starts.any(|note| note.fact.copy == *replica.copy),
            });
        }
        sets
    }
}

/// The data that one replica keeps in one place.
struct DataSet {
    task: TaskId,
    is_mounted: bool,
    /// False for temporary files, and for a mounted folder beside a volume, which more likely has settings or logs.
    must_last: bool,
    /// True if a start has left it behind since the losses began.
    is_left: bool,
}
