//! How long both systems run. Most scenarios are written for Swarm, and end before the timers of Kubernetes do.

use kubernetes::Fact;
use kubernetes::fact::{NodeEvent, PodEvent, Progress, WorkloadEvent};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::{ServiceEntry, keys};
use sim_core::model::{self, Setup, TaskId, UpdateState};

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
    /// When the comparison of a scenario with this recording ends, which is never before the end of the recording.
    /// `record` runs the scenario under Swarm up to a later time.
    #[doc(hidden)]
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
        let translation = Translation::new(setup, recording);
        let limit = recording.ended + EXTENSION_MAX;
        let mut last = last_reaction(translation.setup, recording.census.names().seed(), limit);
        if is_swarm_busy(recording, &translation.run_once) {
            last = last.max(last_swarm_reaction(&record(limit), &translation.run_once, limit));
        }
        extended_end(last, recording.ended)
    }
}

/// True if Swarm still lacks replicas, runs a job or updates a service at the end of the recording.
fn is_swarm_busy(recording: &Recording, run_once: &SortedSet<String>) -> bool {
    let census = &recording.census;
    let is_updating = |service: &ServiceEntry| {
        !service.removed
            && matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
    };
    final_lost_replicas(recording).any(|(_, lost)| lost > 0)
        || census.tasks().any(|(id, task)| !task.state.is_terminal() && is_job(recording, run_once, id))
        || census.services().any(|(_, service)| is_updating(service))
}

/// When Swarm last healed a service for good, changed the status of an update, or completed a task of a job.
fn last_swarm_reaction(recording: &Recording, run_once: &SortedSet<String>, limit: SimTime) -> SimTime {
    let is_progress = |fact: &model::Fact| {
        if let model::Fact::Container { task, event: model::ContainerEvent::Exited { code: 0 }, .. } = fact {
            is_job(recording, run_once, *task)
        } else {
            matches!(fact, model::Fact::ServiceUpdateStatus { .. })
        }
    };
    let last_progress = recording.facts.iter().rfind(|record| is_progress(&record.fact));
    let mut last = last_progress.map_or(SimTime::ZERO, |record| record.time);
    for (since, lost) in final_lost_replicas(recording) {
        if lost == 0 && since + QUIET < limit {
            last = last.max(since);
        }
    }
    last
}

/// True if `task` belongs to a job, or to one of the services that `run_once`.
fn is_job(recording: &Recording, run_once: &SortedSet<String>, task: TaskId) -> bool {
    let service = recording.census.task(task).and_then(|task| recording.census.service(task.service?));
    service.is_some_and(|service| service.mode.is_job() || run_once.contains(&service.name))
}

/// For each service that has lacked replicas: when their number last changed, and how many it lacks at the end.
fn final_lost_replicas(recording: &Recording) -> impl Iterator<Item = (SimTime, u64)> {
    let measurements = recording.measurements.iter();
    measurements
        .filter(|measurement| measurement.kind().name == keys::REPLICAS_LOST)
        .filter_map(|measurement| measurement.history.last().copied())
}

/// The `planned` end of a run, or a multiple of 10 s shortly after its `last` reaction if that is not earlier. The
/// run is extended by at most [`EXTENSION_MAX`].
pub(crate) fn extended_end(last: SimTime, planned: SimTime) -> SimTime {
    let rounded = SimTime::from_secs((last.since(SimTime::ZERO).as_secs() + 15) / 10 * 10);
    if last < planned { planned } else { rounded.min(planned + EXTENSION_MAX) }
}

/// Runs Kubernetes up to `limit`, and returns the time of its last fact that is more than another round of a crash
/// loop.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other facts follow from these")]
pub(crate) fn last_reaction(mut setup: kubernetes::Setup, seed: u64, limit: SimTime) -> SimTime {
    setup.traffic.clear();
    let outcome = crate::run_kubernetes(&setup, seed, limit);
    let mut last = SimTime::ZERO;
    let mut were_ready = SortedSet::new();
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
