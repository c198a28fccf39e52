//! The figures that `sweep` and `compare` always show, and what a reader must know about them.

use reports::phrases::list;
use sim_core::kernel::SortedSet;

use crate::format::printable;
use crate::metrics::{
    AVAILABILITY, DOWNTIME, FAILURE_RATE, LATENCY_P90, Metric, NEVER_SERVED, OVERDUE, UNAVAILABLE,
    USER_REQUESTS,
};
use crate::rows::Row;

/// Why rows without the metrics of impact get no verdict.
pub(crate) const OUTDATED: &str = "These runs cannot be ranked: they come from a version that did not measure availability. Run them again.";

/// The keys of the main figures of some runs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Headline {
    /// All keys that any run has.
    keys: SortedSet<String>,
    /// The availability of the run, under the key of a site or a service if that has the same values.
    pub(crate) availability: String,
    /// Likewise the unavailable time, under the key of a downtime if no start has failed.
    pub(crate) unavailable: String,
    /// The 90th percentile of latency of the users' source in which it varies most.
    pub(crate) latency: Option<String>,
    /// True if some runs were stored before impact was measured.
    pub(crate) is_outdated: bool,
    /// True if all runs have measured sites.
    pub(crate) has_sites: bool,
    /// The services that get users' requests.
    with_users: Vec<String>,
    /// True if some run has no users' requests.
    lacks_users: bool,
}

impl Headline {
    pub(crate) fn new(rows: &[&Row]) -> Self {
        let keys = crate::rows::names(rows.iter().map(|row| &row.figures));
        let named = |name: &'static str| {
            let metrics = keys.iter().map(|key| Metric::from_key(key));
            metrics.filter(move |metric| metric.name == name && metric.subject.is_some())
        };
        let specific = |total: &str, candidates: &mut dyn Iterator<Item = Metric<'_>>| {
            let is_same =
                |key: &String| rows.iter().all(|row| row.figures.get(key) == row.figures.get(total));
            let same: Vec<String> = candidates.map(Metric::key).filter(is_same).collect();
            if let [only] = &same[..] { Some(only.clone()) } else { None }
        };
        let has_sites = !rows.is_empty() && rows.iter().all(|row| has_sites(row));
        let availability = specific(
            AVAILABILITY,
            &mut named(AVAILABILITY).filter(|metric| metric.is_of_site() == has_sites),
        );
        let unavailable = specific(UNAVAILABLE, &mut named(DOWNTIME))
            .or_else(|| specific(UNAVAILABLE, &mut named(UNAVAILABLE)));
        let latencies = named(OVERDUE).map(|source| Metric { name: LATENCY_P90, ..source }.key());
        let latencies = latencies.filter(|key| keys.contains(key)).map(|key| (range_of(&key, rows), key));
        Headline {
            availability: availability.unwrap_or_else(|| AVAILABILITY.to_owned()),
            unavailable: unavailable.unwrap_or_else(|| UNAVAILABLE.to_owned()),
            latency: latencies.max_by(|(range, _), (other, _)| range.total_cmp(other)).map(|(_, key)| key),
            is_outdated: rows.iter().any(|row| !row.figures.contains_key(UNAVAILABLE)),
            has_sites,
            with_users: named(USER_REQUESTS)
                .filter_map(|metric| Some(printable(metric.subject?.name())))
                .collect(),
            lacks_users: !rows.iter().all(|row| has_users(row)),
            keys: keys.iter().map(|key| (*key).clone()).collect(),
        }
    }

    /// The metrics with a name, one for each subject.
    pub(crate) fn metrics<'a>(&'a self, name: &'a str) -> impl Iterator<Item = Metric<'a>> {
        self.keys.iter().map(|key| Metric::from_key(key)).filter(move |metric| metric.name == name)
    }

    /// The lines that say whether availability is of requests or of time. Empty if no run has one.
    pub(crate) fn legend(&self) -> Vec<String> {
        if self.has_sites {
            let mut lines = vec![
                "A site is available while it answers in time, and has the services and data that it needs."
                    .to_owned(),
            ];
            if self.availability == AVAILABILITY {
                lines.push(
                    "If no site is named, the figure is that of the worst site in each run.".to_owned(),
                );
            }
            return lines;
        }
        let services = self.metrics(AVAILABILITY).filter(|metric| metric.subject.is_some()).count();
        let meaning = match (services, self.with_users.len()) {
            (0, _) => return Vec::new(),
            (1, 0) => "the time with a serving replica: no users send requests".to_owned(),
            (_, 0) => "the time with a serving replica, for the weakest service if none is named".to_owned(),
            (all, some) if all == some && !self.lacks_users => {
                "users' requests that were answered in time".to_owned()
            }
            _ => format!(
                "users' requests to {} that were answered in time; without requests, of uptime",
                list(self.with_users.iter().cloned())
            ),
        };
        vec![format!("Availability is the share of {meaning}.")]
    }

    /// A line about the services that have no serving replica at any time in some of the runs of a setting.
    pub(crate) fn never_served(&self, setting: &str, rows: &[&Row]) -> Option<String> {
        let mut services = Vec::new();
        let mut seeds = SortedSet::new();
        for metric in self.metrics(NEVER_SERVED) {
            let key = metric.key();
            let mut without =
                rows.iter().filter(|row| row.figures.get(&key).is_some_and(|flag| *flag > 0.0)).peekable();
            if without.peek().is_some() {
                services.extend(metric.subject.map(|service| printable(service.name())));
                seeds.extend(without.map(|row| row.seed));
            }
        }
        let runs = format!("{} of {}", seeds.len(), reports::counted(rows.len() as u64, "run"));
        (!services.is_empty())
            .then(|| format!("With {setting}, {} never served in {runs}.\n", list(services)))
    }
}

/// True if the availability of a run is that of requests.
pub(crate) fn has_users(row: &Row) -> bool {
    row.figures.contains_key(FAILURE_RATE)
}

/// True if the availability of a run is that of its worst site.
pub(crate) fn has_sites(row: &Row) -> bool {
    row.figures.keys().any(|key| Metric::from_key(key).is_of_site())
}

/// The largest value of a metric minus the smallest.
fn range_of(key: &str, rows: &[&Row]) -> f64 {
    let values = || rows.iter().filter_map(|row| row.figures.get(key).copied());
    values().fold(f64::MIN, f64::max) - values().fold(f64::MAX, f64::min)
}
