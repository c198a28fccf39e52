//! What a period of a run has cost each service. Downtime is that of the engine's [`ServiceImpact`].
//!
//! [`ServiceImpact`]: sim_core::metrics::impact::ServiceImpact
use std::ops::Range;

use sim_core::DataNote;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::metrics::history::ReplicaCounts;
use sim_core::metrics::obstacles::{Breakdown, ObstacleTime};
use sim_core::record::Recording;

use crate::goal::STABLE_PERIOD;

/// How a service is at the end of a trial, the worst last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Recovery {
    /// It serves, or it would be down without the actions too.
    #[default]
    Recovered,
    /// It was still down when the trial ended, and may recover later.
    NotYet,
    /// It is down, and nothing is under way that could change that.
    Never,
}

/// What a trial has cost one service.
#[derive(Clone, Debug, Default)]
pub struct Impact {
    /// The periods without a serving replica, in order, including those that it would have had anyway.
    pub outages: Vec<Range<SimTime>>,
    /// Their length, less the downtime without the actions.
    pub downtime: SimDuration,
    /// Where the time of its outages went.
    pub breakdown: Breakdown,
    /// What a replica still waits for at the end of the recording, even if others serve.
    pub remaining: Option<ObstacleTime>,
    /// Whether the last outage is over.
    pub recovery: Recovery,
    /// Its replicas in each period in which their numbers were constant, in order.
    pub replicas: Vec<(Range<SimTime>, ReplicaCounts)>,
    /// What its tasks have found in their volumes.
    pub data: Vec<DataNote>,
}

impl Impact {
    /// The number of its replicas that served at a time of the trial.
    #[must_use]
    pub fn serving_at(&self, time: SimTime) -> u64 {
        let begun = self.replicas.partition_point(|(period, _)| period.start <= time);
        self.replicas[..begun].last().map_or(0, |(_, counts)| counts.serving)
    }

    /// The part of its outages that it would have had without the actions too.
    #[must_use]
    pub fn downtime_anyway(&self) -> SimDuration {
        let lengths = self.outages.iter().map(|outage| outage.end.since(outage.start));
        lengths.fold(SimDuration::ZERO, |sum, length| sum + length).saturating_sub(self.downtime)
    }

    /// Takes away what the service suffers anyway: the `outages` that it has in a run without the actions.
    pub(crate) fn subtract(&mut self, outages: &[Range<SimTime>], period: &Range<SimTime>) {
        let within = outages.iter().map(|outage| outage.start.max(period.start)..outage.end.min(period.end));
        let within: Vec<Range<SimTime>> = within.filter(|outage| !outage.is_empty()).collect();
        for outage in &within {
            self.downtime = self.downtime.saturating_sub(outage.end.since(outage.start));
        }
        if is_down_at_end(&within, period) {
            self.recovery = Recovery::Recovered;
        }
    }
}

/// The impact on each service in a period of a recorded run, by name. Only a trial knows that a service never recovers, so one that
/// is down at the end has [`Recovery::NotYet`].
#[must_use]
pub fn impacts(recording: &Recording, period: &Range<SimTime>) -> SortedMap<String, Impact> {
    let mut impacts = SortedMap::new();
    for service in recording.impact_during(period.clone()) {
        let recovery =
            if is_down_at_end(&service.outages, period) { Recovery::NotYet } else { Recovery::Recovered };
        let downtime = service.downtime();
        impacts.insert(
            service.name,
            Impact { outages: service.outages, downtime, recovery, ..Impact::default() },
        );
    }
    let mut remaining = remaining_obstacles(recording);
    for history in recording.service_histories() {
        if let Some(impact) = impacts.get_mut(&history.name) {
            impact.replicas = history.spans(period.clone()).collect();
            impact.breakdown = recording.obstacles().breakdown(&history.ids, &impact.outages);
            impact.remaining = remaining.remove(&history.name);
        }
    }
    let objects = &recording.census;
    for note in recording.volumes().notes().iter().filter(|note| period.contains(&note.time)) {
        let service = objects.task(note.fact.task).and_then(|task| objects.service(task.service?));
        if let Some(impact) = service.and_then(|service| impacts.get_mut(&service.name)) {
            impact.data.push(note.clone());
        }
    }
    impacts
}

/// What stands in the way of each service that lacks a replica at the end of a recording. Of several obstacles, the latest
/// counts, unless it is a routine step and an earlier one is not.
#[must_use]
pub fn remaining_obstacles(recording: &Recording) -> SortedMap<String, ObstacleTime> {
    let mut remaining: SortedMap<String, ObstacleTime> = SortedMap::new();
    for recovery in recording.recoveries() {
        let Some(latest) = recovery.remaining else { continue };
        let known = remaining.entry(recovery.service).or_insert(latest);
        if known.kind.is_routine() || !latest.kind.is_routine() {
            *known = latest;
        }
    }
    remaining
}

/// A downtime as reports state it: rounded to whole seconds, and at least one unless it is zero.
#[must_use]
pub fn whole_seconds(downtime: SimDuration) -> u64 {
    let rounded = (downtime + SimDuration::from_millis(500)).as_secs();
    rounded.max(u64::from(!downtime.is_zero()))
}

/// True if a service has not served throughout the last seconds of a period. The tasks of a crash loop serve for moments.
fn is_down_at_end(outages: &[Range<SimTime>], period: &Range<SimTime>) -> bool {
    outages.last().is_some_and(|last| last.end + STABLE_PERIOD > period.end)
}
