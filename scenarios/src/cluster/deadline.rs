//! Claims that may be false for a limited time: `eventually` and `recovers`.
use std::ops::Range;

use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::ObjectId;
use sim_core::model::setup::Stimulus;

use super::Cluster;

/// When and how a claim has failed.
pub(super) struct Violation {
    pub(super) time: SimTime,
    pub(super) message: String,
    /// The indices of the facts of the event that made the claim false. `None` if no event is to blame.
    pub(super) facts: Option<Range<usize>>,
}

/// The time that a claim has to become true.
#[derive(Clone)]
pub(super) struct Deadline {
    within: SimDuration,
    /// True if the time only counts from disturbances. Otherwise it also begins whenever the claim becomes false.
    must_last: bool,
    /// Set while the claim is false.
    unmet: Option<Unmet>,
}

/// A period in which the claim does not hold.
#[derive(Clone)]
struct Unmet {
    since: SimTime,
    deadline: SimTime,
    message: String,
    /// The facts of the event with which it began. None if it has never held.
    facts: Option<Range<usize>>,
}

impl Deadline {
    pub(super) fn of_eventually(within: SimDuration) -> Self {
        Deadline { within, must_last: false, unmet: None }
    }

    pub(super) fn of_recovers(within: SimDuration) -> Self {
        Deadline { within, must_last: true, unmet: None }
    }

    /// Takes the result of the claim after an event with these facts: its message if it is false.
    pub(super) fn update(&mut self, failure: Option<String>, facts: Option<Range<usize>>, cluster: &Cluster) {
        let now = cluster.now();
        self.unmet = match (failure, self.unmet.take()) {
            (None, _) => None,
            (Some(message), Some(before)) => Some(Unmet { message, ..before }),
            (Some(message), None) => {
                let start = if self.must_last { self.last_disturbance(now, cluster) } else { now };
                Some(Unmet { since: now, deadline: start + self.within, message, facts })
            }
        };
    }

    /// The violation, if the claim was false at its last check and its time is over.
    pub(super) fn missed(&mut self, cluster: &Cluster) -> Option<Violation> {
        let (now, within) = (cluster.now(), self.within);
        let mut deadline = self.unmet.as_ref().filter(|unmet| unmet.deadline < now)?.deadline;
        for time in self.disturbances(cluster) {
            if time <= deadline {
                deadline = deadline.max(time + within);
            }
        }
        let unmet = self.unmet.as_mut()?;
        unmet.deadline = deadline;
        if deadline >= now {
            return None;
        }
        let Unmet { since, message, facts, .. } = unmet.clone();
        let disturbed = deadline - within;
        let problem = if since > deadline {
            format!("it is false, although nothing has disturbed the cluster since {disturbed}")
        } else if since > disturbed {
            format!("it has been false since {since}, and had to recover within {within} from {disturbed}")
        } else {
            format!("it has been false since {since}, for more than {within}")
        };
        let last = if message.is_empty() { message } else { format!("; at last, {message}") };
        Some(Violation { time: deadline.max(since), message: problem + &last, facts })
    }

    /// Until when a run whose scenario ends at `end` has to go on to decide the claim. `None` if it is decided.
    pub(super) fn undecided_until(&self, end: SimTime, cluster: &Cluster) -> Option<SimTime> {
        let horizon = if self.must_last {
            end.max(self.last_disturbance(end, cluster) + self.within.times(2))
        } else {
            end
        };
        match &self.unmet {
            Some(unmet) if unmet.since <= horizon => Some(unmet.deadline),
            Some(_) | None => (cluster.now() < horizon).then_some(horizon),
        }
    }

    /// The last disturbance up to `time`, or else the start of the run.
    fn last_disturbance(&self, time: SimTime, cluster: &Cluster) -> SimTime {
        self.disturbances(cluster).range(..=time).next_back().copied().unwrap_or(SimTime::ZERO)
    }

    /// The times of all commands, faults and repairs that no controller has sent. For a claim that must last, also those at
    /// which traffic begins and ends.
    fn disturbances(&self, cluster: &Cluster) -> SortedSet<SimTime> {
        let setup = cluster.simulation.view().setup();
        let mut times = SortedSet::new();
        for entry in &setup.timeline {
            if let Stimulus::Traffic(source) = entry.stimulus {
                if self.must_last {
                    times.extend([entry.at, entry.at + setup.traffic[source.index()].lasts]);
                }
            } else if !cluster.controllers.has_sent(&entry.stimulus) {
                times.insert(entry.at);
            }
        }
        times
    }
}
