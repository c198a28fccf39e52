//! What the run has cost the users of a service or of a traffic source so far.
use sim_core::Recording;
use sim_core::kernel::SortIndirect;
use sim_core::metrics::impact::{RequestOutcomes, ServiceImpact, SlowPeriod};
use sim_core::model::{Subject, TrafficId};

/// The impact on a subject that can have one.
pub(crate) enum SubjectImpact {
    Service { impact: ServiceImpact, slow_periods: Vec<SlowPeriod> },
    Source { requests: RequestOutcomes, slow_periods: Vec<SlowPeriod> },
}

/// What became of the requests of a source. None for calls between services.
pub(crate) fn outcomes(source: TrafficId, impacts: &[ServiceImpact]) -> Option<RequestOutcomes> {
    impacts
        .iter()
        .flat_map(|impact| &impact.sources)
        .find(|(id, _)| *id == source)
        .map(|(_, outcomes)| *outcomes)
}

impl SubjectImpact {
    /// None for jobs, for calls between services, and for other kinds of subjects.
    pub(crate) fn of(subject: Subject, impacts: &[ServiceImpact], recording: &Recording) -> Option<Self> {
        let periods_of =
            |source| recording.series().map(|series| series.slow_periods(source)).unwrap_or_default();
        if let Subject::Traffic(source) = subject {
            let slow_periods = periods_of(source);
            return Some(SubjectImpact::Source { requests: outcomes(source, impacts)?, slow_periods });
        }
        let Subject::Service(service) = subject else { return None };
        let impact = impacts.iter().find(|impact| impact.ids.contains(&service) && !impact.is_job)?;
        let mut slow_periods: Vec<_> =
            impact.sources.iter().flat_map(|(source, _)| periods_of(*source)).collect();
        slow_periods.sort_indirect_by_key(|slow| slow.period.start);
        Some(SubjectImpact::Service { impact: impact.clone(), slow_periods })
    }
}
