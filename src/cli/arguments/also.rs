//! The flag `--also`, which runs a scenario under a second orchestrator.
use clap::builder::Resettable;
use clap::{Arg, Args, ValueEnum};

#[derive(Args, Clone, Copy, Debug, Default)]
pub(crate) struct AlsoArgument {
    /// Also run the same workload under this system, and show both side by side, in English
    #[arg(long, value_enum, value_name = "SYSTEM")]
    also: Option<System>,
    /// With --also: show all assumptions. For a single run, also show all differing metrics and all events
    #[arg(long, requires = "also")]
    pub(crate) details: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum System {
    /// Kubernetes 1.34 with its default settings
    Kubernetes,
}

/// `--details` as `run` has it, where it also works without `--also`.
pub(super) fn details_of_run(flag: Arg) -> Arg {
    flag.requires(Resettable::Reset).conflicts_with("without").help(
        "Print everything: all events, tables, metrics and findings, and failed calls between services. \
         With --also, add all assumptions, differing metrics and events",
    )
}

impl AlsoArgument {
    pub(crate) fn has_kubernetes(self) -> bool {
        self.also == Some(System::Kubernetes)
    }
}
