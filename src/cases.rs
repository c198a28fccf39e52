//! A proptest strategy for whole clusters with commands and faults.
//!
//! [`ClusterCases`] generates [`ClusterCase`]s. A failing case shrinks to fewer steps, services, hosts and replicas and to
//! shorter times, and proptest prints it as a scenario file. Run a case with a [`Harness`](crate::Harness), which carries
//! your policy and invariants: `harness.run(&case.scenario())?`.
//!
//! Shrinking takes one run per attempt, and proptest stops after four attempts per configured case. With fewer than 100
//! cases, raise `max_shrink_iters`.
mod case;
mod generate;
mod shrink;

use std::ops::RangeInclusive;

use proptest::prelude::any;
use proptest::strategy::{NewTree, Strategy, ValueTree};
use proptest::test_runner::TestRunner;

pub use self::case::ClusterCase;
pub use self::shrink::ClusterCaseTree;
use crate::{SimDuration, secs};

/// A kind of fault. All but `KillTask` are repaired after 1 to 60 s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultKind {
    /// A host loses power.
    Crash,
    /// The engine of a host shuts down gracefully.
    Stop,
    /// The engine of a host is killed.
    Kill,
    /// A host is paused.
    Freeze,
    /// A host is cut off from all others.
    Partition,
    /// A container gets SIGKILL.
    KillTask,
}

/// A kind of docker command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CommandKind {
    /// `docker service scale`.
    Scale,
    /// `docker service update --force`: a rolling update.
    Update,
    /// `docker node update --availability drain`, and `active` again after 1 to 60 s.
    Drain,
}

/// An option that some services get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ServiceOption {
    /// `--reserve-memory` of 1 to 3 GiB. Hosts have 2 to 8 GiB.
    ReserveMemory,
    /// `--replicas-max-per-node` of 1 or 2.
    MaxPerNode,
    /// `--update-order start-first`.
    StartFirst,
    /// `--placement-pref spread=node.labels.zone`.
    SpreadOverZones,
}

/// The strategy for [`ClusterCase`]s. Cases shrink towards the lower ends of its ranges.
///
/// The methods that take a range panic if it is empty, or if it starts at zero where at least one is needed.
#[derive(Clone, Debug)]
pub struct ClusterCases {
    managers: RangeInclusive<u32>,
    workers: RangeInclusive<u32>,
    zones: u32,
    services: RangeInclusive<u32>,
    replicas: RangeInclusive<u32>,
    steps: RangeInclusive<u32>,
    faults: Vec<FaultKind>,
    commands: Vec<CommandKind>,
    service_options: Vec<ServiceOption>,
    spares_managers: bool,
    settle_time: SimDuration,
}

impl Default for ClusterCases {
    fn default() -> Self {
        use FaultKind::{Crash, Freeze, Kill, KillTask, Partition, Stop};
        use ServiceOption::{MaxPerNode, ReserveMemory, SpreadOverZones, StartFirst};
        ClusterCases {
            managers: 1..=3,
            workers: 0..=5,
            zones: 3,
            services: 1..=3,
            replicas: 1..=8,
            steps: 0..=8,
            faults: vec![Crash, Stop, Kill, Freeze, Partition, KillTask],
            commands: vec![CommandKind::Scale, CommandKind::Update, CommandKind::Drain],
            service_options: vec![ReserveMemory, MaxPerNode, StartFirst, SpreadOverZones],
            spares_managers: false,
            settle_time: secs(120),
        }
    }
}

impl ClusterCases {
    /// Small clusters with all kinds of commands, faults and service options.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The number of managers, at least one. Default `1..=3`.
    #[must_use]
    pub fn managers(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { managers: validated("managers", count, 1), ..self }
    }

    /// The number of workers. Default `0..=5`.
    #[must_use]
    pub fn workers(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { workers: validated("workers", count, 0), ..self }
    }

    /// The number of zones among which hosts are distributed at random, at least one. Default 3.
    #[must_use]
    pub fn zones(self, count: u32) -> Self {
        ClusterCases { zones: *validated("zones", count..=count, 1).end(), ..self }
    }

    /// The number of services, at least one. Default `1..=3`.
    #[must_use]
    pub fn services(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { services: validated("services", count, 1), ..self }
    }

    /// The replicas of a service, when it is created or scaled. Default `1..=8`.
    #[must_use]
    pub fn replicas(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { replicas: validated("replicas", count, 0), ..self }
    }

    /// The number of commands and faults, which come 0 to 30 s apart. Default `0..=8`. There are none if no kind of command
    /// or fault can apply.
    #[must_use]
    pub fn steps(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { steps: validated("steps", count, 0), ..self }
    }

    /// The kinds of faults. Default: all.
    #[must_use]
    pub fn faults(self, kinds: &[FaultKind]) -> Self {
        ClusterCases { faults: kinds.to_vec(), ..self }
    }

    /// The kinds of commands. Default: all.
    #[must_use]
    pub fn commands(self, kinds: &[CommandKind]) -> Self {
        ClusterCases { commands: kinds.to_vec(), ..self }
    }

    /// The options that a service may get. Default: all.
    #[must_use]
    pub fn service_options(self, options: &[ServiceOption]) -> Self {
        ClusterCases { service_options: options.to_vec(), ..self }
    }

    /// Aims faults and drains at workers only. Otherwise the quorum can be lost, and commands fail in the meantime,
    /// including the one that ends a drain.
    #[must_use]
    pub fn spare_managers(self) -> Self {
        ClusterCases { spares_managers: true, ..self }
    }

    /// How long a case goes on after its last step or repair. It does not shrink, so that claims about the end stay fair.
    /// Default 120 s.
    #[must_use]
    pub fn settle_time(self, span: SimDuration) -> Self {
        ClusterCases { settle_time: span, ..self }
    }

    /// The case of a seed, without proptest: for comparing policies on the same clusters.
    #[must_use]
    pub fn case(&self, seed: u64) -> ClusterCase {
        generate::case(self, seed)
    }
}

fn validated(what: &str, range: RangeInclusive<u32>, least: u32) -> RangeInclusive<u32> {
    assert!(!range.is_empty(), "the range of {what} is empty: {range:?}");
    assert!(*range.start() >= least, "the number of {what} must be at least {least}: {range:?}");
    range
}

impl Strategy for ClusterCases {
    type Tree = ClusterCaseTree;
    type Value = ClusterCase;

    fn new_tree(&self, runner: &mut TestRunner) -> NewTree<Self> {
        let seed = any::<u64>().new_tree(runner)?.current();
        Ok(ClusterCaseTree::new(self.case(seed), self.clone()))
    }
}
