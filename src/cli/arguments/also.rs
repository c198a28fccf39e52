//! The flag `--also`, which runs a scenario under a second orchestrator.
use clap::{Args, ValueEnum};

#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct AlsoArgument {
    /// Also run the same workload under this system, and show both side by side, in English
    #[arg(long, value_enum, value_name = "SYSTEM")]
    also: Option<System>,
    /// With --also: show all assumptions and, for one run, all metrics that differ and the whole story
    #[arg(long, requires = "also")]
    pub(crate) details: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum System {
    /// Kubernetes 1.34 with its default settings
    #[value(alias = "k8s")]
    Kubernetes,
}

impl AlsoArgument {
    pub(crate) fn has_kubernetes(self) -> bool {
        self.also == Some(System::Kubernetes)
    }
}
