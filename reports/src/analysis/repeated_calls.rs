//! Finds the failed calls between programs that a report need not tell, because it tells the users' requests that failed with them.

use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::impact::is_from_users;
use sim_core::model::{Fact, FactId, Failure, ObjectId, RequestsFailed, TaskId, TrafficId};

use crate::Run;

/// Failures become facts once a second, so those of a call and of its caller can be this far apart.
const DISTANCE_MAX: SimDuration = SimDuration::from_secs(1);

/// Where requests have failed. A call has the same place as the request that failed with it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Place {
    /// In the innermost call.
    Call { source: TrafficId, failure: Failure, task: Option<TaskId> },
    /// At the task that works on a user's request, and makes its calls.
    Caller(Option<TaskId>),
}

impl Place {
    fn of(failed: &RequestsFailed, is_from_user: bool) -> Place {
        if failed.failure == Failure::ClientGone || is_from_user && failed.via.is_none() {
            return Place::Caller(failed.task);
        }
        Place::Call {
            source: failed.via.unwrap_or(failed.traffic),
            failure: failed.failure,
            task: failed.task,
        }
    }
}

/// The facts about calls that failed at the same place and time as a user's request. Calls that no user noticed are not among them.
pub(crate) fn repeated_calls(run: &Run<'_>) -> SortedSet<FactId> {
    let sources = &run.view.setup().traffic;
    if sources.iter().all(is_from_users) {
        return SortedSet::new();
    }
    let (mut of_users, mut calls) = (SortedSet::new(), Vec::new());
    for record in &run.recording.facts {
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        if is_from_users(&sources[failed.traffic.index()]) {
            of_users.insert((Place::of(failed, true), record.time));
        } else {
            calls.push((Place::of(failed, false), record));
        }
    }
    calls.retain(|(place, record)| {
        let earliest = SimTime::from_nanos(record.time.as_nanos().saturating_sub(DISTANCE_MAX.as_nanos()));
        of_users.range((*place, earliest)..=(*place, record.time + DISTANCE_MAX)).next().is_some()
    });
    calls.into_iter().map(|(_, record)| record.id).collect()
}
