//! The metrics of a long run.
use reports::analysis::leadership::Leadership;
use reports::analysis::profile::Role;
use reports::analysis::roles::Roles;
use reports::analysis::run::is_long_run;
use reports::analysis::sites::availability::{SiteImpact, SiteMeter};
use scenarios::runner::RunOutcome;

use super::{
    AVAILABILITY, DATA_NEEDED, Metric, Metrics, OUTAGES, PERIODIC, QUORUM_LOSSES, SHORT_OF_REPLICAS, Subject,
    TIME_TO_DETECT, TIME_TO_HEAL, TIME_TO_LEAD, TIME_UNTIL_LISTED_AS_HEALED, UNHEALED, WITHOUT_LEADER,
    WITHOUT_QUORUM, seconds, stored_ratio,
};
use crate::statistics::float;

/// The metrics that stand for the one worst fault of a run, for the moment at which it happens to end, or for the part that
/// fast-forward has simulated.
const MISLEADING: [&str; 7] = [
    TIME_TO_DETECT,
    TIME_TO_HEAL,
    TIME_UNTIL_LISTED_AS_HEALED,
    TIME_TO_LEAD,
    UNHEALED,
    SHORT_OF_REPLICAS,
    "messages_total",
];

/// Adds the metrics that only long runs have, and removes those that say nothing about them.
pub(super) fn measure(outcome: &RunOutcome, metrics: &mut Metrics) {
    if !is_long_run(outcome.simulation.view().setup()) {
        return;
    }
    metrics.retain(|key, _| !MISLEADING.contains(&Metric::from_key(key).name));
    let leadership = Leadership::of(&outcome.recording);
    metrics.insert(QUORUM_LOSSES.to_owned(), float(leadership.quorum_losses.len()));
    metrics.insert(WITHOUT_QUORUM.to_owned(), seconds(leadership.without_quorum()));
    metrics.insert(WITHOUT_LEADER.to_owned(), seconds(leadership.without_leader));
    let roles = Roles::of(&outcome.recording, outcome.simulation.view());
    for (name, _) in roles.not_serving().filter(|(_, role)| matches!(role, Role::Periodic(_))) {
        metrics.insert(Metric { name: PERIODIC, subject: Some(Subject::Service(name)) }.key(), 1.0);
    }
    for impact in outcome.recording.impact().iter().filter(|impact| !impact.is_job) {
        let metric = Metric { name: OUTAGES, subject: Some(Subject::Service(&impact.name)) };
        metrics.insert(metric.key(), float(impact.outages.len()));
    }
    measure_sites(outcome, metrics);
}

/// Adds the availability of each site. The lowest becomes that of the run.
fn measure_sites(outcome: &RunOutcome, metrics: &mut Metrics) {
    let impacts = SiteMeter::new(&outcome.recording, outcome.simulation.view()).impacts();
    for impact in &impacts {
        let Some(availability) = impact.availability() else { continue };
        let metric = Metric { name: AVAILABILITY, subject: Some(Subject::Site(&impact.site.name)) };
        metrics.insert(metric.key(), stored_ratio(availability));
        for service in &impact.site.data {
            metrics.insert(Metric { name: DATA_NEEDED, subject: Some(Subject::Service(service)) }.key(), 1.0);
        }
    }
    if let Some(lowest) = impacts.iter().filter_map(SiteImpact::availability).min() {
        metrics.insert(AVAILABILITY.to_owned(), stored_ratio(lowest));
    }
}
