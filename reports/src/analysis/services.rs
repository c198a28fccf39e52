//! One row per service: its availability, downtime, time to heal and the latency of its users.
use std::cmp::Reverse;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{Ratio, SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::history::{ReplicaCounts, ServiceHistory};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::metrics::{Label, keys};
use sim_core::model::{ObjectId, ServiceId};
use sim_core::traffic::LatencyHistogram;

use crate::Run;
use crate::analysis::incidents::Incident;
use crate::analysis::roles::{Role, Roles};
use crate::analysis::setbacks::LONG_STARTUP;

/// What the summary knows about a service.
pub(crate) struct ServiceRow {
    pub(crate) impact: ServiceImpact,
    /// `None` if users have sent requests to a service that never existed.
    pub(crate) history: Option<ServiceHistory>,
    /// The time for which it was down for its users.
    pub(crate) user_outage: SimDuration,
    pub(crate) healing: Healing,
    pub(crate) role: Role,
    /// True if an incident has harmed it, even if only with slow answers or lost data.
    has_incident: bool,
    /// The median and the 99th percentile of its users' answered requests.
    pub(crate) latency: Option<[SimDuration; 2]>,
}

/// The longest time to heal of a service, ordered from good to bad.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Healing {
    #[default]
    NotNeeded,
    Took(SimDuration),
    Unfinished,
}

impl ServiceRow {
    /// All services, the least available first.
    pub(crate) fn all(run: &Run<'_>, incidents: &[Incident], roles: &Roles) -> Vec<ServiceRow> {
        let recording = run.recording;
        let harmed: SortedSet<&String> = incidents.iter().flat_map(|incident| &incident.services).collect();
        let healings = healings(recording);
        let mut histories: SortedMap<String, ServiceHistory> = recording
            .service_histories()
            .into_iter()
            .map(|history| (history.name.clone(), history))
            .collect();
        let row = |impact: ServiceImpact| ServiceRow {
            history: histories.remove(&impact.name),
            healing: impact.ids.iter().filter_map(|id| healings.get(id)).max().copied().unwrap_or_default(),
            has_incident: harmed.contains(&impact.name),
            user_outage: recording
                .user_outages(&impact)
                .iter()
                .fold(SimDuration::ZERO, |sum, outage| sum + outage.end.since(outage.start)),
            latency: users_latency(&impact, recording),
            role: roles.get(&impact.name),
            impact,
        };
        let mut rows: Vec<ServiceRow> = recording.impact().into_iter().map(row).collect();
        rows.sort_by_cached_key(|row| {
            let harm = (
                row.impact.unavailable_time(),
                row.has_incident,
                row.lacks_replicas(),
                row.healing,
                row.impact.startup >= LONG_STARTUP,
            );
            (row.impact.availability().unwrap_or(Ratio::ONE), Reverse(harm))
        });
        rows
    }

    /// False for a service that is meant to end, which has a sentence instead, and for one that never existed and has no users.
    pub(crate) fn is_worth_a_row(&self) -> bool {
        self.has_users() || self.role == Role::Serves && !self.impact.ids.is_empty()
    }

    /// The number of replicas that served for at least nine tenths of a period, if there is one and it was never lower.
    pub(crate) fn constant_serving(&self, period: &Range<SimTime>) -> Option<u64> {
        let mut times = SortedMap::<u64, u64>::new();
        for (span, counts) in self.history.as_ref()?.spans(period.clone()) {
            *times.entry(counts.serving).or_default() += span.end.since(span.start).as_millis();
        }
        let whole = period.end.since(period.start).as_millis();
        let (lowest, time) = times.into_iter().find(|(_, time)| *time > 0)?;
        (time * 10 >= whole * 9).then_some(lowest)
    }

    pub(crate) fn has_users(&self) -> bool {
        self.impact.requests().total() > 0
    }

    pub(crate) fn final_replicas(&self) -> ReplicaCounts {
        let last = self.history.as_ref().and_then(|history| history.changes.last());
        last.map(|(_, counts)| *counts).unwrap_or_default()
    }

    pub(crate) fn lacks_replicas(&self) -> bool {
        !self.impact.is_job && self.final_replicas().serving < self.final_replicas().desired
    }
}

fn healings(recording: &Recording) -> SortedMap<ServiceId, Healing> {
    let mut healings = SortedMap::<ServiceId, Healing>::new();
    for measurement in recording.measurements.iter().filter(|found| found.kind().name == keys::TIME_TO_HEAL) {
        let Some(Label::Service(service)) = measurement.labels.last() else { continue };
        let healing =
            measurement.value.map(SimDuration::from_nanos).map_or(Healing::Unfinished, Healing::Took);
        let longest = healings.entry(*service).or_default();
        *longest = healing.max(*longest);
    }
    healings
}

/// The percentiles of several sources need the time series.
fn users_latency(impact: &ServiceImpact, recording: &Recording) -> Option<[SimDuration; 2]> {
    if let [(source, _)] = impact.sources[..] {
        let tally = &recording.tallies[source.index()];
        return Some([tally.latency(50)?, tally.latency(99)?]);
    }
    let mut all = LatencyHistogram::default();
    for (source, _) in &impact.sources {
        all.merge(&recording.series()?.traffic_during(*source, SimTime::ZERO..recording.ended).latency);
    }
    Some([all.percentile(50)?, all.percentile(99)?])
}
