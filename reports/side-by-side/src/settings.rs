//! The settings of Kubernetes that Swarm has no counterpart for.
use kubernetes::setup::{Budget, Template, Workload};
use sim_core::kernel::SimDuration;
use sim_core::model::Setup;
use sim_core::model::setup::UserData;

/// What a scenario has under `kubernetes`. Each setting applies to all workloads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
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
    #[doc(hidden)]
    pub loses_counterpart: bool,
}

/// The user data of a set-up whose scripts have changed the settings. It keeps the earlier ones, to play them again.
struct Overridden {
    before: Settings,
    now: Settings,
}

impl Settings {
    /// The settings in the user data of a set-up, or else the defaults.
    #[must_use]
    pub fn of(setup: &Setup) -> Self {
        let annex = &setup.extensions().annex;
        annex
            .get()
            .copied()
            .or_else(|| annex.get().map(|overridden: &Overridden| overridden.now))
            .unwrap_or_default()
    }

    /// Makes these the settings of a set-up.
    pub fn override_in(self, setup: &mut Setup) {
        let before = Settings::before_overrides(setup);
        setup.extensions_mut().annex = UserData::new(Overridden { before, now: self });
    }

    /// The settings that a set-up had before any [`Settings::override_in`].
    #[must_use]
    pub fn before_overrides(setup: &Setup) -> Self {
        setup
            .extensions()
            .annex
            .get::<Overridden>()
            .map_or_else(|| Settings::of(setup), |overridden| overridden.before)
    }

    /// Overrides in a workload what is set.
    pub(crate) fn apply(self, workload: &mut Workload) {
        workload.min_ready = self.min_ready.unwrap_or(workload.min_ready);
        workload.budget = self.budget.or(workload.budget);
        let template: &mut Template = std::sync::Arc::make_mut(&mut workload.template);
        template.toleration = self.toleration.unwrap_or(template.toleration);
        template.pre_stop = self.pre_stop.unwrap_or(template.pre_stop);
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
            _ => "budget".to_owned(),
        });
        spans.chain(budget).collect()
    }
}
