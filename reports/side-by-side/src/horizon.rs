//! How long both systems run. Most scenarios are written for Swarm, and end before the timers of Kubernetes do.
use std::collections::BTreeSet;
use std::sync::Arc;

use kubernetes::Fact;
use kubernetes::fact::{NodeEvent, PodEvent, Progress, WorkloadEvent};
use sim_core::Recording;
use sim_core::internal::RunInput;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::{ServiceEntry, keys};
use sim_core::model::{self, Setup, UpdateState};

use crate::translation::{EXTENSION_MAX, Translation};

/// A service that has not changed for this long is in no restart loop.
const QUIET: SimDuration = SimDuration::from_secs(300);

/// When a comparison ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum End {
    /// With the scenario.
    AsPlanned,
    /// Up to 15 minutes later, if Kubernetes is still reacting then, or Swarm is still updating, healing or running a job.
    WhenSettled,
}

impl End {
    /// The time, for a scenario with this recording. It is never before the end of the recording. `record` runs the
    /// scenario under Swarm up to a later time.
    #[must_use]
    pub fn time(
        self,
        setup: &Setup,
        recording: &Recording,
        record: impl FnOnce(SimTime) -> Recording,
    ) -> SimTime {
        if self == End::AsPlanned {
            return recording.ended;
        }
        let translation = Translation::new(&RunInput::from(Arc::new(setup.clone())), recording);
        let limit = recording.ended + EXTENSION_MAX;
        let mut last = last_reaction(translation.setup, recording.census.names().seed(), limit);
        let is_updating = |service: &ServiceEntry| {
            !service.removed
                && matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
        };
        let lacks_replicas = losses(recording).any(|(_, lost)| lost > 0);
        let is_job = |recording: &Recording, task| {
            let service = recording.census.task(task).and_then(|own| recording.census.service(own.service?));
            service.is_some_and(|own| own.mode.is_job() || translation.run_once.contains(&own.name))
        };
        let is_working =
            recording.census.tasks().any(|(id, task)| !task.state.is_terminal() && is_job(recording, id));
        if lacks_replicas
            || is_working
            || recording.census.services().any(|(_, service)| is_updating(service))
        {
            let longer = record(limit);
            let update = longer
                .facts
                .iter()
                .rfind(|record| matches!(record.fact, model::Fact::ServiceUpdateStatus { .. }));
            let healed = losses(&longer)
                .filter(|(time, lost)| *lost == 0 && *time + QUIET < limit)
                .map(|(time, _)| time);
            let completion = longer.facts.iter().rfind(|record| {
                matches!(record.fact, model::Fact::Container { task, event: model::ContainerEvent::Exited { code: 0 }, .. } if is_job(&longer, task))
            });
            last = healed
                .chain(update.into_iter().chain(completion).map(|record| record.time))
                .fold(last, SimTime::max);
        }
        after(last, recording.ended)
    }
}

/// For each service that has lacked replicas, the last change of their number.
fn losses(recording: &Recording) -> impl Iterator<Item = (SimTime, u64)> {
    let all = recording.measurements.iter().filter(|own| own.kind().name == keys::REPLICAS_LOST);
    all.filter_map(|own| own.history.last().copied())
}

/// The end of a run that was planned up to one time, and has its last reaction at another.
pub(crate) fn after(last: SimTime, planned: SimTime) -> SimTime {
    let rounded = SimTime::from_secs((last.since(SimTime::ZERO).as_secs() + 15) / 10 * 10);
    if last < planned { planned } else { rounded.min(planned + EXTENSION_MAX) }
}

/// The time of the last fact that is more than another round of a crash loop.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other facts follow from these")]
pub(crate) fn last_reaction(mut setup: kubernetes::Setup, seed: u64, limit: SimTime) -> SimTime {
    setup.traffic.clear();
    let outcome = kubernetes::run(&setup, seed, limit);
    let (mut last, mut were_ready) = (SimTime::ZERO, BTreeSet::new());
    for record in &outcome.facts {
        let is_reaction = match &record.fact {
            Fact::Node(node, NodeEvent::Ready(true)) => {
                outcome.store[*node].pods.iter().for_each(|pod| _ = were_ready.remove(pod));
                true
            }
            Fact::Pod(pod, PodEvent::Ready(true)) => were_ready.insert(*pod),
            fact => matches!(
                fact,
                Fact::Elected(_)
                    | Fact::Node(..)
                    | Fact::Pod(_, PodEvent::Created | PodEvent::Deleting(_) | PodEvent::Gone)
                    | Fact::Workload(
                        _,
                        WorkloadEvent::Progress(Progress::ProgressDeadlineExceeded)
                            | WorkloadEvent::Complete
                            | WorkloadEvent::Failed
                    )
            ),
        };
        if is_reaction {
            last = record.time;
        }
    }
    last
}
