//! How long both systems run. Most scenarios are written for Swarm, and end before the timers of Kubernetes do.
use std::collections::BTreeSet;

use kubernetes::fact::{NodeEvent, PodEvent, Progress, WorkloadEvent};
use kubernetes::{Fact, Outcome};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::ServiceEntry;
use sim_core::model::{self, Setup, UpdateState};

use crate::translation::Translation;

/// Enough for a toleration of 300 s, or a progress deadline of 600 s, after a change of leader.
pub(crate) const EXTENSION_MAX: SimDuration = SimDuration::from_secs(900);

/// When a comparison ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum End {
    /// With the scenario.
    AsPlanned,
    /// Up to 15 minutes later, if Kubernetes is still reacting then, or Swarm is in an update.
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
        let (translation, seed) = (Translation::new(setup, recording), recording.census.names().seed());
        let limit = recording.ended + EXTENSION_MAX;
        let mut last = last_reaction(&kubernetes::run(&translation.setup, seed, limit));
        let is_updating = |service: &ServiceEntry| {
            !service.removed
                && matches!(service.update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
        };
        if recording.census.services().any(|(_, service)| is_updating(service)) {
            let longer = record(limit);
            let mut facts = longer.facts.iter();
            last = facts
                .rfind(|record| matches!(record.fact, model::Fact::ServiceUpdateStatus { .. }))
                .map_or(last, |record| last.max(record.time));
        }
        let rounded = SimTime::from_secs((last.since(SimTime::ZERO).as_secs() + 15) / 10 * 10);
        if last < recording.ended { recording.ended } else { rounded.min(limit) }
    }
}

/// The time of the last fact that is more than another round of a crash loop.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other facts follow from these")]
fn last_reaction(outcome: &Outcome) -> SimTime {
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
