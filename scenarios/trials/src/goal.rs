//! What a trial waits for.
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::kernel::SimDuration;
use sim_core::model::Service;

use crate::progress::Progress;

/// The longest restart delay, or start of a program, that a trial sits out.
pub const DELAY_MAX: SimDuration = secs(3_600);
/// How long a cluster must stay calm before it has settled, besides the time that its programs need.
pub const STABLE_PERIOD: SimDuration = secs(3);

/// Why a wait has ended without its goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsettled {
    /// Nothing more happens.
    Stalled,
    /// The time was up while things were still happening.
    TimedOut,
}

/// The state that each watched service of a trial should reach. The rule by which the trial waits for it is the same for all goals.
#[derive(Clone, Copy)]
pub struct Goal {
    /// What the managers have to achieve for a service. None if one serving replica is enough.
    pub(crate) condition: Option<fn(&Service, &Cluster) -> bool>,
    pub(crate) watch: SimDuration,
    /// The longest restart delay that keeps the cluster busy. None if any does, until the time is up.
    pub(crate) delay_max: Option<SimDuration>,
    /// The time after which the wait ends even if services still make progress. None if it goes on as long as they do.
    pub(crate) deadline: Option<SimDuration>,
}

impl Goal {
    /// A replica of each service serves.
    pub const SERVING: Goal =
        Goal { condition: None, watch: SimDuration::ZERO, delay_max: None, deadline: Some(DELAY_MAX) };

    /// Each service has all its tasks and no update in progress, or its update has paused.
    pub const CONVERGED: Goal = Goal::each_service(has_converged);

    /// Each service meets a condition.
    #[must_use]
    pub const fn each_service(condition: fn(&Service, &Cluster) -> bool) -> Self {
        Goal { condition: Some(condition), deadline: None, ..Goal::SERVING }
    }

    /// The goal has to hold for so much longer, because programs may end by themselves in that time.
    #[must_use]
    pub fn held_for(self, watch: SimDuration) -> Self {
        Goal { watch, ..self }
    }

    /// Longer restart delays are not sat out. For callers that look ahead on a fork without requests.
    #[must_use]
    pub fn with_delays_up_to(self, delay_max: SimDuration) -> Self {
        Goal { delay_max: Some(delay_max), ..self }
    }

    /// The wait ends after about this time, even if an update still makes progress.
    #[must_use]
    pub fn with_deadline(self, deadline: SimDuration) -> Self {
        Goal { deadline: Some(deadline), ..self }
    }

    /// A restart delay, or zero if it is too long to wait for.
    pub(crate) fn sat_out(&self, delay: SimDuration) -> SimDuration {
        if delay <= self.delay_max.unwrap_or(DELAY_MAX) { delay } else { SimDuration::ZERO }
    }
}

fn has_converged(service: &Service, cluster: &Cluster) -> bool {
    cluster.store().is_some_and(|store| Progress::of(service, store, cluster).has_converged())
}
