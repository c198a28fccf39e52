//! The impact of a run as metrics: for each service, and without a subject for the whole run.
use reports::analysis::data::fates_of_data;
use sim_core::Recording;
use sim_core::kernel::{Ratio, SimDuration};
use sim_core::metrics::impact::{RequestOutcomes, ServiceImpact};
use sim_core::model::{DataState, TaskState};

use super::{
    AVAILABILITY, DATA_DAMAGED, DATA_HARMED, FAILURE_RATE, Metric, Metrics, NEVER_SERVED, OVERDUE, Subject,
    UNAVAILABLE, USER_REQUESTS, seconds,
};

/// Adds the metrics of impact. The availability of a run is that of all users' requests or, without any, the lowest of any
/// service.
pub(super) fn measure(recording: &Recording, metrics: &mut Metrics) {
    let mut set = |name: &str, subject: Option<Subject<'_>>, value: Option<f64>| {
        metrics.extend(value.map(|value| (Metric { name, subject }.key(), value)));
    };
    let impacts = recording.impact();
    let mut requests = RequestOutcomes::default();
    let mut unavailable = SimDuration::ZERO;
    for impact in &impacts {
        let service = Some(Subject::Service(&impact.name));
        set(AVAILABILITY, service, impact.availability().map(super::stored_ratio));
        set(USER_REQUESTS, service, count(&impact.requests()));
        for (source, outcomes) in &impact.sources {
            let source = Subject::Traffic(recording.census.names().traffic(*source));
            set(OVERDUE, Some(source), Some(outcomes.overdue as f64));
        }
        requests.add(&impact.requests());
        if !impact.is_job {
            set(UNAVAILABLE, service, Some(seconds(impact.unavailable_time())));
            set(NEVER_SERVED, service, Some(f64::from(has_never_served(impact, recording))));
            unavailable = unavailable + impact.unavailable_time();
        }
    }
    let fates = fates_of_data(recording);
    for (_, service) in recording.census.services().filter(|(_, service)| !service.removed) {
        let Some(fate) = fates.get(&service.name) else { continue };
        let service = Some(Subject::Service(&service.name));
        set(DATA_HARMED, service, Some(1.0));
        set(DATA_DAMAGED, service, (*fate >= DataState::Destroyed).then_some(1.0));
    }
    let lowest = impacts.iter().filter_map(ServiceImpact::availability).min();
    set(AVAILABILITY, None, requests.availability().or(lowest).map(super::stored_ratio));
    set(UNAVAILABLE, None, Some(seconds(unavailable)));
    set(FAILURE_RATE, None, Ratio::of(requests.failed, requests.total()).map(super::stored_ratio));
}

/// The number of requests, unless there are none.
fn count(requests: &RequestOutcomes) -> Option<f64> {
    (requests.total() > 0).then(|| requests.total() as f64)
}

/// True if no replica has served, even if none was wanted. A program that has done its work and ended does not count.
fn has_never_served(impact: &ServiceImpact, recording: &Recording) -> bool {
    let has_finished = || {
        let mut complete = recording.census.tasks().filter(|(_, task)| task.state == TaskState::Complete);
        complete.any(|(_, task)| task.service.is_some_and(|service| impact.ids.contains(&service)))
    };
    let requests = impact.requests();
    let has_served = !impact.uptime.is_zero() || requests.in_time + requests.late > 0;
    !has_served && (!impact.failed_start.is_zero() || !has_finished())
}
