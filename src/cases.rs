//! Generated cases: whole clusters with commands and faults, or faults around a scenario or stack of your own.
//!
//! [`ClusterCases::check`] runs them with a [`Harness`], which carries your policy, controllers and claims. A failing
//! case shrinks to fewer steps, services, hosts and replicas and to shorter times, and is printed as a scenario file.
//!
//! They are also proptest strategies: `harness.run(&case.scenario())?`. Shrinking takes one run per attempt, and proptest stops
//! after four attempts per configured case. With fewer than 100 cases, raise `max_shrink_iters`.
//! `check` repeats its cases and is guided by your claims, whereas proptest draws new ones blindly.
//!
//! ```
//! use proptest::prelude::*;
//! use swarm_sim::Harness;
//! use swarm_sim::bench::placement::nothing_is_spent_twice;
//! use swarm_sim::cases::{ClusterCases, FaultKind};
//!
//! let config = ProptestConfig { cases: 32, max_shrink_iters: 2_000, ..ProptestConfig::default() };
//! proptest!(config, |(case in ClusterCases::new().faults(&[FaultKind::Crash, FaultKind::Partition]))| {
//!     let harness =
//!         Harness::new().always("reservations fit", |swarm| swarm.store().map_or(Ok(()), nothing_is_spent_twice));
//!     harness.run(&case.scenario())?;
//! });
//! ```
//!
//! To see what happened in a failing case, save it as `case.yaml`, and run `swarm-sim run case.yaml`. The program does not have your
//! claims, controllers or policy, and lists those that the file needs as not tested. To replay the case with them, load it with [`scenario::read`](crate::scenario::read).
//!
//! # The guided search
//!
//! `check` keeps the moments at which a run has reached something new: a claim that holds [sometimes](Harness::sometimes), several at once,
//! or a new combination of an update, a missing leader, a Down node, a drained node and a starting task. From forks of those moments, it tries
//! further steps. [`Coverage::situations`] says what was reached. [`Harness::when`] does a step of your own at such a moment.
//!
//! The cases run on all cores, with the same result for any number of them. These variables change a `check`:
//!
//! | variable | meaning |
//! |---|---|
//! | `SWARM_SIM_SEED` | the seed of the first case and of the search; default 0 |
//! | `SWARM_SIM_RUNS` | the number of cases, in place of `runs` |
//! | `SWARM_SIM_TIME` | a time such as `10m`, after which no further cases begin; alone, it lifts the limit on their number |
//! | `RAYON_NUM_THREADS` | the number of threads |
//!
//! # Your own controller
//!
//! A [controller](Harness::controller) inspects the cluster at an interval, and returns docker commands. These take time, and fail without
//! a quorum. This test finds a bug in an autoscaler, which keeps adding replicas when tasks cannot run:
//!
//! ```
//! use swarm_sim::cases::ClusterCases;
//! use swarm_sim::{Cluster, Harness, secs};
//!
//! let autoscaler = |swarm: &Cluster| {
//!     let app = swarm.service("app-1");
//!     (app.running() < app.wanted()).then(|| format!("service scale --detach app-1={}", app.wanted() + 1))
//! };
//! let harness = Harness::new()
//!     .controller(secs(10), autoscaler)
//!     .always("at most 12", |swarm| swarm.service("app-1").wanted() <= 12);
//! let found = ClusterCases::new().check(&harness.run_twice()).expect_err("it makes up for tasks that have no room");
//! assert!(found.scenario.is_some_and(|file| file.contains("app-1=13")));
//! ```
//!
//! The counterexample has the controller's commands in its timeline, so the program can show it. A harness with a controller leaves them
//! out, so the file is a regression test: it passes once the controller is repaired.
//!
//! Such a controller never dies, and its reads never fail. The module [`controller`](crate::controller) has the kind that does.
//!
//! # A test that checks nothing fails
//!
//! - A claim or a controller asks for a service that exists in no case. To claim that a service is missing, use `try_service`.
//! - The claims or controllers would begin only after the end of the run.
//! - A `check` has neither a claim nor an expectation. [`Harness::checked`] counts as a claim, and so does [`Harness::run_twice`] with a
//!   policy or a controller.
//! - The faults of a `check` have nothing that they could hit, none of its steps takes effect, or no task runs in any case.
//! - An input of the scenario around which a `check` searches has no effect in any case.
//!
//! # A search that never reached its situation
//!
//! A `check` without a failure returns its [`Coverage`]: what the cases have exercised, and what none of them has tested, such as a service
//! that never ran, a kind of fault that never hit a task, or a controller that never acted. With [`strict`](ClusterCases::strict), any such
//! entry fails the check. A proptest strategy sees one case at a time, and has no such list.
mod around;
mod case;
mod check;
mod controllers;
mod generate;
mod greedy;
mod search;
mod search_around;
mod shrink;
mod space;
mod text;

use std::ops::RangeInclusive;

use proptest::prelude::any;
use proptest::strategy::{NewTree, Strategy, ValueTree};
use proptest::test_runner::TestRunner;

#[doc(inline)]
pub use storms::around::{CommandKind, Exercised, FaultKind, Situations};

pub use self::around::{CaseAround, CaseAroundTree, CasesAround};
pub use self::case::ClusterCase;
use self::check::Check;
pub use self::check::{CheckFailure, Coverage};
pub use self::shrink::ClusterCaseTree;
use crate::{Harness, SimDuration, secs};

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
    /// `--reserve-cpu` of 1 to 3. Hosts then have 2 or 4 CPUs.
    ReserveCpu,
    /// `--generic-resource gpu=1`. Hosts then have up to two.
    ReserveGpu,
    /// One or two constraints on the role, the hostname, the zone, or the label `disk=ssd`, which some hosts then have.
    Constraint,
    /// An image for `linux/amd64` only. Some hosts are then `linux/arm64`.
    Platform,
    /// A log driver that only some hosts have.
    Plugin,
    /// `--mode global`.
    Global,
    /// `--mode replicated-job`, with a program that ends after 10 s.
    Job,
    /// `--mode global-job`, with a program that ends after 10 s.
    GlobalJob,
    /// A port of its own in the routing mesh: 8001 for `app-1`.
    IngressPort,
    /// Port 80 or 81 in `host` mode.
    HostPort,
    /// A health check every 5 or 10 s.
    HealthCheck,
    /// `--update-parallelism` of 2, 3 or 0.
    UpdateParallelism,
    /// `--update-delay` of 5 or 10 s.
    UpdateDelay,
    /// `--update-failure-action` `rollback` or `continue`.
    FailureAction,
    /// Another delay, limit or condition for restarts.
    RestartPolicy,
}

impl ServiceOption {
    const ALL: [ServiceOption; 19] = [
        Self::ReserveMemory,
        Self::MaxPerNode,
        Self::StartFirst,
        Self::SpreadOverZones,
        Self::ReserveCpu,
        Self::ReserveGpu,
        Self::Constraint,
        Self::Platform,
        Self::Plugin,
        Self::Global,
        Self::Job,
        Self::GlobalJob,
        Self::IngressPort,
        Self::HostPort,
        Self::HealthCheck,
        Self::UpdateParallelism,
        Self::UpdateDelay,
        Self::FailureAction,
        Self::RestartPolicy,
    ];
    /// The options that [`ClusterCases::new`] uses.
    const BASIC: &[ServiceOption] = Self::ALL.split_at(4).0;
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
    /// True if the user has chosen the kinds of faults.
    names_faults: bool,
    commands: Vec<CommandKind>,
    service_options: Vec<ServiceOption>,
    spares_managers: bool,
    has_lasting_faults: bool,
    runs: usize,
    is_strict: bool,
    settle_time: SimDuration,
}

impl Default for ClusterCases {
    fn default() -> Self {
        use FaultKind::{Crash, Freeze, Kill, KillTask, Partition, Stop, ZoneOutage};
        ClusterCases {
            managers: 1..=3,
            workers: 0..=5,
            zones: 3,
            services: 1..=3,
            replicas: 1..=8,
            steps: 0..=8,
            faults: vec![Crash, Stop, Kill, Freeze, Partition, KillTask, ZoneOutage],
            names_faults: false,
            commands: vec![CommandKind::Scale, CommandKind::Update, CommandKind::Drain],
            service_options: ServiceOption::BASIC.to_vec(),
            spares_managers: false,
            has_lasting_faults: false,
            runs: check::RUNS,
            is_strict: false,
            settle_time: secs(120),
        }
    }
}

impl ClusterCases {
    /// Small clusters with replicated services and four of their options, which are scaled, updated and drained. Each fault is
    /// repaired within 60 s.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Small clusters with all service options and kinds of commands, and with faults that last. Not every task finds a node.
    #[must_use]
    pub fn wide() -> Self {
        use CommandKind::{
            Drain, NewImage, Pause, Relabel, RemoveNode, RemoveService, Rollback, Scale, Update,
        };
        let commands = [Scale, Update, Drain, Pause, NewImage, Rollback, RemoveService, Relabel, RemoveNode];
        Self::new().service_options(&ServiceOption::ALL).commands(&commands).repaired(false)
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

    /// The number of commands and faults, which come 0 to 30 s apart, or as the search aims them. Default `0..=8`. There are none if no kind of command
    /// or fault can apply.
    #[must_use]
    pub fn steps(self, count: RangeInclusive<u32>) -> Self {
        ClusterCases { steps: validated("steps", count, 0), ..self }
    }

    /// The kinds of faults. Default: all but `SlowLink`, which [`FaultKind::ALL`] has too.
    #[must_use]
    pub fn faults(self, kinds: &[FaultKind]) -> Self {
        ClusterCases { faults: kinds.to_vec(), names_faults: true, ..self }
    }

    /// The kinds of commands. With `Pause`, some workers are also paused or drained from the start. Default: `Scale`, `Update`
    /// and `Drain`.
    #[must_use]
    pub fn commands(self, kinds: &[CommandKind]) -> Self {
        ClusterCases { commands: kinds.to_vec(), ..self }
    }

    /// The options that a service may get. Default: the first four.
    #[must_use]
    pub fn service_options(self, options: &[ServiceOption]) -> Self {
        ClusterCases { service_options: options.to_vec(), ..self }
    }

    /// Aims faults and drains at workers only. Otherwise the quorum can be lost, and commands fail in the meantime,
    /// including the one that ends a drain. A zone with a manager has no outage.
    #[must_use]
    pub fn spare_managers(self) -> Self {
        ClusterCases { spares_managers: true, ..self }
    }

    /// With `false`, one in four faults, drains and pauses is never repaired. Default `true`.
    #[must_use]
    pub fn repaired(self, are_repaired: bool) -> Self {
        ClusterCases { has_lasting_faults: !are_repaired, ..self }
    }

    /// How many cases [`check`](Self::check) runs, unless the [environment](self#the-guided-search) says otherwise. Default 256.
    ///
    /// # Panics
    /// If it is zero.
    #[must_use]
    pub fn runs(self, count: u32) -> Self {
        assert!(count > 0, "the number of runs must be at least 1");
        ClusterCases { runs: count as usize, ..self }
    }

    /// Lets [`check`](Self::check) fail if its cases have left anything [untested](Coverage::untested).
    #[must_use]
    pub fn strict(self) -> Self {
        ClusterCases { is_strict: true, ..self }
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

    /// Runs the cases of the seeds from 0 on, adds steps where they have [reached something new](self#the-guided-search), and shrinks the first
    /// case that fails.
    ///
    /// # Errors
    /// The first failure with its scenario file, or else a claim that should hold sometimes and did in no case, or else
    /// what a [strict](Self::strict) check has not tested.
    pub fn check(&self, harness: &Harness) -> Result<Coverage, CheckFailure> {
        let check = Check::new(harness, false)?;
        let wants_faults = !self.faults.is_empty() && *self.steps.end() > 0;
        if wants_faults && !(0..check::RUNS as u64).any(|seed| self.case(seed).has_fault()) {
            return Err(Check::without_faults(&self.faults));
        }
        check::on_all_cores(self.runs, |budget| search::check(self, check, budget))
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
