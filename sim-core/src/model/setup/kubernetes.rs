//! The settings of Kubernetes that Swarm has no counterpart for.
use super::Setup;
use crate::kernel::SimDuration;

/// What a scenario has under `kubernetes`. Each setting applies to all workloads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    /// `tolerationSeconds` for a lost node.
    pub toleration: Option<SimDuration>,
    /// `minReadySeconds`.
    pub min_ready: Option<SimDuration>,
    /// The PodDisruptionBudget of each Deployment.
    pub budget: Option<Budget>,
    /// How long a `preStop` hook sleeps.
    pub pre_stop: Option<SimDuration>,
    /// True if a crash hits the node that runs the same services under Kubernetes, whatever its name.
    pub loses_counterpart: bool,
}

impl Settings {
    /// The settings that apply to a set-up.
    #[doc(hidden)]
    #[must_use]
    pub fn of(setup: &Setup) -> Self {
        setup.changed_kubernetes.unwrap_or(setup.kubernetes)
    }

    /// What is set, as a scenario file has it: `toleration: 30s`.
    #[must_use]
    pub fn keys(self) -> Vec<String> {
        let spans =
            [("toleration", self.toleration), ("min_ready", self.min_ready), ("pre_stop", self.pre_stop)];
        let spans = spans.into_iter().filter_map(|(key, span)| Some(format!("{key}: {}", span?)));
        let budget = self.budget.map(|budget| match budget {
            Budget::MinAvailable(amount) => format!("budget: {{ min_available: {amount} }}"),
            Budget::MaxUnavailable(amount) => format!("budget: {{ max_unavailable: {amount} }}"),
        });
        spans.chain(budget).collect()
    }
}

/// A number of pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    /// An absolute number of pods.
    Pods(u64),
    /// A percentage of the replicas.
    Percent(u64),
}

impl Amount {
    /// The number among these replicas, rounded up.
    #[must_use]
    pub fn rounded_up(self, replicas: u64) -> u64 {
        match self {
            Amount::Pods(pods) => pods,
            Amount::Percent(percent) => (replicas * percent).div_ceil(100),
        }
    }

    /// The number among these replicas, rounded down.
    #[must_use]
    pub fn rounded_down(self, replicas: u64) -> u64 {
        match self {
            Amount::Pods(pods) => pods,
            Amount::Percent(percent) => replicas * percent / 100,
        }
    }
}

/// As in a manifest: `2` or `25%`.
impl std::fmt::Display for Amount {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Amount::Pods(pods) => write!(f, "{pods}"),
            Amount::Percent(percent) => write!(f, "{percent}%"),
        }
    }
}

/// A PodDisruptionBudget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Budget {
    /// `minAvailable`.
    MinAvailable(Amount),
    /// `maxUnavailable`.
    MaxUnavailable(Amount),
}
