//! Gives access to the impact and the time series of a run.
use std::ops::Range;

use super::sampler::Sampler;
use super::{Recorder, Recording};
use crate::cluster::View;
use crate::kernel::SimTime;
use crate::metrics::history::ServiceHistory;
use crate::metrics::impact::{ImpactDetails, ImpactInput, ServiceImpact, WHOLE_RUN};
use crate::metrics::obstacles::{Obstacles, Recovery, coverage};
use crate::metrics::time_series::{SeriesOptions, TimeSeries};
use crate::metrics::{Readiness, Totals};
use crate::model::ObjectId;
use crate::model::ServiceId;
use crate::run::Simulation;

impl Recorder {
    /// Records the time series, for [`Recording::series`]. No hash changes.
    ///
    /// # Panics
    /// If the run has begun.
    pub fn record_series(&mut self, simulation: &mut Simulation, options: SeriesOptions) {
        assert!(self.at_start.is_none(), "time series are recorded from the start of a run");
        simulation.measure_steps(options.step);
        self.sampler = Some(Box::new(Sampler::new(options)));
    }

    /// Like [`Recording::impact_during`], for a run that has reached `now`.
    #[must_use]
    pub fn impact_during(&self, period: Range<SimTime>, now: SimTime, view: View<'_>) -> Vec<ServiceImpact> {
        let input = ImpactInput {
            objects: self.objects(),
            measurements: &self.metrics.read(now, Totals::default()),
            details: &self.impact_details(now, view),
            sources: view.setup().traffic.iter().zip(view.tallies().map(|(_, tally)| tally)).collect(),
            ended: now,
        };
        input.measure(&period)
    }

    /// Like [`Recording::service_histories`], for a run that has reached `now`.
    #[must_use]
    pub fn service_histories(&self, now: SimTime) -> Vec<ServiceHistory> {
        ServiceHistory::all(self.objects(), &self.metrics.read(now, Totals::default()))
    }

    /// The readiness of each running container, with its service, in a run that has reached `now`.
    pub fn readiness(&self, now: SimTime) -> impl Iterator<Item = (ServiceId, Readiness)> {
        self.metrics.readiness(now)
    }

    pub(super) fn impact_details(&self, now: SimTime, view: View<'_>) -> ImpactDetails {
        ImpactDetails { finished: self.metrics.finished_services(), overdue: view.overdue_requests(now) }
    }
}

impl Recording {
    /// The availability and the downtime of each service, in the order of their creation.
    #[must_use]
    pub fn impact(&self) -> Vec<ServiceImpact> {
        self.impact_during(WHOLE_RUN)
    }

    /// Like [`Self::impact`], for a part of the run. It has the requests that were sent in the seconds that begin in `period`.
    #[must_use]
    pub fn impact_during(&self, period: Range<SimTime>) -> Vec<ServiceImpact> {
        let sources = self.setup.traffic.iter();
        let input = ImpactInput {
            objects: &self.census,
            measurements: &self.measurements,
            details: &self.census.impact_details,
            sources: sources.zip(&self.tallies).collect(),
            ended: self.ended,
        };
        input.measure(&period)
    }

    /// The periods in which the users of a service were locked out: at least three in four of their requests failed.
    /// Unlike downtime, they include the time in which a replica runs, but is not reached or lacks a service that it calls.
    #[must_use]
    pub fn user_outages(&self, service: &ServiceImpact) -> Vec<Range<SimTime>> {
        let tallies: Vec<_> =
            service.sources.iter().map(|(source, _)| &self.tallies[source.index()]).collect();
        crate::metrics::impact::user_outages(&tallies, self.ended)
    }

    /// Each time that a service has lacked replicas, with where the time went, in the order in which they began.
    #[must_use]
    pub fn recoveries(&self) -> Vec<Recovery> {
        Recovery::all(&self.census, self.ended, &|fact| self.origins.nearest(fact))
    }

    /// What each replica and each update has waited for.
    #[doc(hidden)]
    #[must_use]
    pub fn obstacles(&self) -> &Obstacles {
        &self.census.obstacles
    }

    /// If the run of this recording is checked, checks that every missing replica has an obstacle.
    #[doc(hidden)]
    pub fn check_obstacles(&self, simulation: &mut Simulation) {
        let event = simulation.events();
        let Some(checks) = &mut simulation.checks else { return };
        let histories = self.service_histories();
        if let Err((time, what)) =
            histories.iter().try_for_each(|history| coverage::check(history, &self.census, self.ended))
        {
            checks.add_uncovered_time(time, event, what);
        }
    }

    /// Every change of the replicas of each service. Unlike the time series, every recording has them.
    #[doc(hidden)]
    #[must_use]
    pub fn service_histories(&self) -> Vec<ServiceHistory> {
        ServiceHistory::all(&self.census, &self.measurements)
    }

    /// The time series. `None` unless they were asked for before the run.
    #[must_use]
    pub fn series(&self) -> Option<TimeSeries<'_>> {
        Some(TimeSeries { data: self.census.series.as_deref()?, tallies: &self.tallies, ended: self.ended })
    }
}

/// Why the requests of a run have failed or were late.
#[must_use]
pub fn request_reasons(recording: &Recording) -> &crate::traffic::reasons::RequestReasons {
    &recording.census.request_reasons
}
