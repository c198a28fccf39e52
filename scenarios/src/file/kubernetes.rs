//! The key `kubernetes`.
use super::YamlText;
use super::shapes::tables;

tables! {
    /// Settings that Swarm has no counterpart for. They apply to all workloads.
    struct KubernetesFile like "{ toleration: 30s, pre_stop: 5s }" {
        /// `tolerationSeconds`: how long a pod stays on a lost node before it is replaced. Default: 300s.
        toleration: Option<YamlText>,
        /// `minReadySeconds`: how long a new pod must be ready before an update goes on. Default: the update delay.
        min_ready: Option<YamlText>,
        /// A PodDisruptionBudget for each Deployment, which slows a drain down. Default: none.
        budget: Option<crate::yaml::Spanned<BudgetFile>>,
        /// How long a `preStop` hook sleeps before a container gets its stop signal. Default: 0s.
        pre_stop: Option<YamlText>,
    }

    /// A PodDisruptionBudget. Give one of its keys, with a number of pods or a percentage.
    struct BudgetFile like "{ max_unavailable: 1 }" {
        /// How many pods may be unavailable, such as `1` or `25%`.
        max_unavailable: Option<YamlText>,
        /// How many pods must stay available, such as `2` or `50%`.
        min_available: Option<YamlText>,
    }
}
