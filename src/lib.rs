//! A deterministic simulator of Docker Swarm clusters: Raft, the scheduler, reconciliation, rolling updates and the
//! routing mesh, in virtual time. Equal inputs give equal runs on every machine.
//!
//! ```toml
//! [dev-dependencies]
//! swarm-sim = { path = "../swarm-sim", default-features = false, features = ["proptest"] }
//! ```
//!
//! | feature | adds |
//! |---|---|
//! | `cli` (default) | the program `swarm-sim`, with its HTTP server and file formats. The library needs none of it |
//! | `stack-files` | [`scenario::read`] and `cases` take stack files too. It is a part of `cli` |
//! | `proptest` | the modules `cases` and `bench`: strategies and checks for property tests |
//!
//! # A cluster as a value
//!
//! Give a [`Cluster`] docker commands and faults, let time pass, and ask questions. [`Cluster::fork`] copies it.
//!
//! ```
//! use swarm_sim::{Cluster, secs};
//!
//! let mut swarm = Cluster::builder().managers(3).workers(3).seed(7).start();
//! swarm.docker("service create --name web --replicas 6 --publish 8080:80 nginx")?;
//! swarm.run_for(secs(30));
//! swarm.crash("worker-2");
//! swarm.run_until(|swarm| swarm.service("web").running() == 6, secs(60))?;
//! assert!(swarm.try_why("web.5")?.to_string().contains("worker-2"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Time passes only inside methods that run the cluster or wait for it. [`Cluster::docker`] waits for the answer to a command, but not for
//! its tasks, which [`Cluster::converge`] does. An image without a description has no data, and runs forever unless its command ends:
//! see [`ClusterBuilder::image`] and [`ClusterBuilder::known_images`].
//!
//! An invariant must hold after every event. [`Cluster::try_run`] returns a broken one as an error, with the chain of its causes. Outside
//! of `try_run`, the call during which it breaks panics.
//!
//! ```
//! use swarm_sim::{Cluster, secs};
//!
//! let mut swarm = Cluster::builder().managers(3).workers(3).start();
//! swarm.docker("service create --name web --replicas 6 nginx")?;
//! swarm.converge(secs(30))?;
//! swarm.add_invariant("five replicas run", |swarm| match swarm.service("web").running() {
//!     5.. => Ok(()),
//!     running => Err(format!("only {running} do")),
//! });
//! let outcome = swarm.try_run(|swarm| {
//!     swarm.docker("service update --force --update-parallelism 2 web").expect("a valid command");
//!     swarm.run_for(secs(60));
//! });
//! let failure = outcome.expect_err("two replicas stop at once").to_string();
//! assert!(failure.contains("only 4 do") && failure.contains("because web gets a new spec (forced)"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Your own placement policy
//!
//! A [`PlacementPolicy`](policy::PlacementPolicy) filters and ranks nodes. Policies and invariants work on a [`ClusterBuilder`], and on a
//! [`Harness`], which runs scenarios.
//!
//! ```
//! use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
//! use swarm_sim::{Cluster, Harness, RunFailure, Scenario, ScenarioOptions};
//!
//! /// Fills the fullest node first.
//! struct Pack;
//!
//! impl PlacementPolicy for Pack {
//!     fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
//!         Rank::new().highest("tasks", node.tasks())
//!     }
//! }
//!
//! fn two_per_host(swarm: &Cluster) -> Result<(), String> {
//!     let tasks = swarm.tasks("web");
//!     for host in ["manager-1", "worker-1"] {
//!         let count = tasks.iter().filter(|task| task.host.as_deref() == Some(host)).count();
//!         if count > 2 {
//!             return Err(format!("{host} has {count} replicas"));
//!         }
//!     }
//!     Ok(())
//! }
//!
//! let file = "
//! name: four-replicas
//! cluster: { managers: 1, workers: 1 }
//! timeline: [{ at: 0s, docker: service create --name web --replicas 4 nginx }]
//! ";
//! let scenario = Scenario::parse(file, "four-replicas.yaml", &ScenarioOptions::default())?;
//! let harness = Harness::new().invariant("two per host", two_per_host);
//! assert_eq!(harness.run(&scenario)?.try_service("web")?.running(), 4);
//! assert!(matches!(harness.policy(Pack).run(&scenario), Err(RunFailure::Invariant(_))));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! On a cluster that was built with [`explained`](ClusterBuilder::explained), [`Cluster::explain`] shows how a task was placed:
//!
//! ```
//! use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
//! use swarm_sim::{Cluster, secs};
//!
//! /// Prefers the node with the most free memory, and avoids nodes on which the service keeps failing.
//! struct MostFreeMemory;
//!
//! impl PlacementPolicy for MostFreeMemory {
//!     fn filter(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
//!         if node.recent_failures() < 3 { Ok(()) } else { Err("the service keeps failing there".to_owned()) }
//!     }
//!
//!     fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
//!         Rank::new().highest("free MiB", node.free().memory_bytes >> 20).then(node.swarmkit_rank())
//!     }
//! }
//!
//! let mut swarm = Cluster::builder().workers(1).policy(MostFreeMemory).explained().start();
//! swarm.docker("service create --name web --replicas 2 --reserve-memory 1g nginx")?;
//! swarm.run_for(secs(5));
//! let explanation = swarm.explain("web.1")? + &swarm.explain("web.2")?;
//! assert!(explanation.contains("by free MiB (8192 against 7168)"));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Where to look
//!
//! | to | use |
//! |---|---|
//! | describe machines, services and traffic | [`Machine`], [`Service`], [`Requests`] |
//! | ask why something is as it is, or why a task got its node | [`Cluster::try_why`], [`Cluster::explain`] |
//! | read scenario and stack files, and judge their expectations | [`scenario::read`], [`Scenario`], [`Harness`] |
//! | find out what a scenario has not tested | [`Cluster::untested`], [`scenario::Untested`] |
//! | place tasks by your own rules | [`policy`] |
//! | claim that something recovers, or always, eventually or sometimes holds | [`Harness`], [`Cluster::add_invariant`] |
//! | test a controller against crashes, errors and lost answers | [`controller`], [`Harness::process`] |
//! | try the decisions of an autoscaler or rebalancer | [`Harness::controller`], with examples in `cases` and [`metrics`] |
//! | read nodes, services, tasks and facts | [`Cluster::store`], [`Cluster::facts`], [`model`] |
//! | read availability, latency, load and time series | [`metrics`] |
//! | read metrics, hashes and the state of Raft | [`Cluster::metrics`], [`Cluster::simulation`], [`engine`] |
//! | search generated clusters, or faults around your own stack | `cases` |
//! | test the scheduler or the orchestrators alone, which is much faster | `bench` |
//!
//! `docs/guides/rust.md` is the guide to property tests, and `examples/own-policy` a crate to copy.

#[cfg(feature = "proptest")]
pub mod cases;
pub mod controller;
pub mod engine;
mod file;
pub mod model;

pub use reports::{Text, Tone};
pub use scenarios::cluster::{
    Claim, Cluster, ClusterBuilder, CommandFailure, CommandOutput, Controller, GroupTasks, Harness,
    InvariantFailure, Machine, NodeStatus, NotConverged, NotReached, QueryError, Requests, RunFailure,
    Service, ServiceStatus, TaskStatus, millis, secs,
};
pub use scenarios::{ManagerCondition, NotSaved, Scenario, ScenarioErrors, ScenarioOptions};
pub use sim_core::kernel::{SimDuration, SimTime};
pub use sim_core::model::{Availability, NodeRole, NodeState, TaskState, UpdateState};
#[doc(inline)]
pub use sim_core::policy;

/// Runs a scenario under Kubernetes, side by side with its run under Swarm: see [`compare`](kubernetes::compare).
pub mod kubernetes {
    pub use ::kubernetes::setup::{Amount, Budget};
    pub use scenarios::kubernetes::*;
}

/// Availability and downtime ([`Cluster::impact`]), where the time of an outage went ([`Cluster::recoveries`]), recent traffic
/// ([`Cluster::recent_requests`], [`Cluster::recent_load`]), and time series ([`Harness::series`]).
///
/// # Does an autoscaler keep up with a spike?
///
/// ```
/// use swarm_sim::{Cluster, Harness, Scenario, ScenarioOptions, secs};
///
/// /// Keeps the replicas of web 60 % busy.
/// fn autoscaler(swarm: &Cluster) -> Option<String> {
///     let web = swarm.service("web");
///     let busy = swarm.recent_load("web", secs(10)).utilization?.to_f64() * web.alive() as f64;
///     let wanted = ((busy / 0.6).ceil() as u64).clamp(2, 20);
///     (wanted != web.wanted()).then(|| format!("service scale --detach web={wanted}"))
/// }
///
/// let harness = Harness::new().controller(secs(15), autoscaler).series(secs(10));
/// let harness = harness.recovers("users get fast answers", secs(90), |swarm| {
///     let recent = swarm.recent_requests("users", secs(10));
///     recent.failed == 0 && recent.latency.percentile(99).is_none_or(|p99| p99 < secs(1))
/// });
/// let spike = |rate: u32| {
///     let file = format!("
/// name: spike
/// cluster: {{ managers: [m1], workers: [w1] }}
/// images: {{ app: {{ on_stop: finish, server: {{ takes: 400ms, at_once: 1 }} }} }}
/// timeline:
///   - {{ at: 0s, docker: service create -d --name web --replicas 2 -p 80:80 app }}
///   - {{ at: 10s, traffic: {{ name: users, to: 'web:80', through: [m1], rate: 2/s, for: 290s }} }}
///   - {{ at: 60s, traffic: {{ name: spike, to: 'web:80', through: [m1], rate: {rate}/s, for: 240s }} }}
/// until: 290s");
///     Scenario::parse(&file, "spike.yaml", &ScenarioOptions::default())
/// };
///
/// let swarm = harness.run(&spike(8)?)?;
/// let availability = swarm.impact("web")?.availability().expect("web has users").to_f64();
/// assert!((0.5..1.0).contains(&availability));
///
/// // Ten requests a second keep four replicas busy, which is 60 % of seven.
/// let recording = swarm.recording();
/// let series = recording.series().expect("the harness records them");
/// let web = series.services().iter().find(|service| service.name == "web").expect("it exists");
/// let replicas: Vec<u64> = series.service(web).map(|sample| sample.replicas.serving).collect();
/// assert_eq!((replicas[3], replicas[28]), (2, 7));
///
/// let failure = harness.run(&spike(60)?).expect_err("twenty replicas manage 50 requests a second");
/// assert!(failure.to_string().contains("does not hold at 150s"));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
///
/// To find out whether an autoscaler oscillates, claim with [`Harness::recovers`] that the number of replicas stays within a range.
pub mod metrics {
    #[doc(inline)]
    pub use sim_core::kernel::Ratio;
    #[doc(inline)]
    pub use sim_core::metrics::history::{ReplicaCounts, ServiceHistory};
    #[doc(inline)]
    pub use sim_core::metrics::impact::{LatencyRise, RequestOutcomes, ServiceImpact, SlowPeriod};
    #[doc(inline)]
    pub use sim_core::metrics::obstacles::{Breakdown, ObstacleTime, Recovery};
    #[doc(inline)]
    pub use sim_core::metrics::time_series::{
        ClusterSample, JobRun, NodeSample, ServiceSample, TaskTimes, TimeSeries, TrafficSample,
    };
    #[doc(inline)]
    pub use sim_core::model::obstacle::ObstacleKind;
    #[doc(inline)]
    pub use sim_core::traffic::{LatencyHistogram, RequestStats, ServiceLoad};
}

/// The parts of a [`Scenario`], its errors, the built-in library, and the runner behind `swarm-sim run`.
pub mod scenario {
    pub use reports::ScenarioInfo;
    #[doc(inline)]
    pub use reports::analysis::lasting::{HarmKind, LastingHarm};
    #[doc(inline)]
    pub use reports::analysis::untested::{Untested, UntestedKind};
    pub use reports::locale::{Locale, Value};
    pub use scenarios::runner::{
        Judgement, NoRunObserver, RunObserver, RunOptions, RunOutcome, Verdict, run,
    };
    pub use scenarios::units::{Quantity, UnitError, UnitFault};
    pub use scenarios::{
        Bounds, ClusterCondition, CommandOutcome, CommandProblem, ContainerCount, DataCondition, Expectation,
        ExpectationSubject, GroupCondition, GroupCount, Grouping, Location, NameKind, NoSuchTask,
        NodeCondition, Objective, Problem, Replica, RequestCount, ScenarioError, ServiceCondition,
        TaskCondition, TaskName, TrafficCondition, When, library,
    };
    /// The files and environment variables that `docker stack deploy` sees, for [`Scenario::parse_beside`](crate::Scenario::parse_beside).
    pub use stacks::Client;
    pub use stacks::FileError;

    pub use crate::file::{ReadError, read};
}

/// Control loops on a store, without Raft, network or agents: much faster than whole clusters.
///
/// [`placement`](bench::placement) has strategies and checks for the scheduler, [`reconciliation`](bench::reconciliation)
/// for the orchestrators. [`Bench`](bench::Bench) runs any control loops on transactions of your own.
///
/// # A policy under test
///
/// A `Scene` is a small cluster with a list of events. `always` calls your check at the start and after every event, each time once the
/// scheduler has nothing left to do.
///
/// ```
/// use proptest::prelude::*;
/// use swarm_sim::bench::placement::{SchedulerUnderTest, scenes_from_nothing};
/// use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
///
/// struct MostFreeMemory;
///
/// impl PlacementPolicy for MostFreeMemory {
///     fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
///         Rank::new().highest("free MiB", node.free().memory_bytes >> 20)
///     }
/// }
///
/// proptest!(|(scene in scenes_from_nothing())| {
///     let scheduler = SchedulerUnderTest::with_policy(MostFreeMemory);
///     scheduler.is_sound(&scene)?;
///     scheduler.always(&scene, |store| {
///         for task in store.tasks().filter(|task| task.node.is_none()) {
///             prop_assert!(!task.status.err.is_empty(), "{:?} waits without a reason", task.id);
///         }
///         Ok(())
///     })?;
/// });
/// ```
///
/// `SchedulerUnderTest::settings` replaces all settings, so call it before `seeded_ties`.
///
/// # What Swarm guarantees about spreading
///
/// The scheduler places the pending tasks of a service as a group. `spreads_evenly` checks its only two guarantees:
///
/// - Without placement preferences, a group widens the gap between the node with the most tasks of the service and the node with the
///   fewest by at most one. Only nodes that pass the filters count.
/// - With one placement preference, the task counts of the zones differ by at most one, if the service had no tasks before and every zone
///   has a node that passes the filters.
///
/// Neither holds if nodes fill up meanwhile, or if the scheduler avoids a node because the service has recently failed there five times.
#[cfg(feature = "proptest")]
pub mod bench {
    pub use sim_core::bench::{
        ApiError, Bench, CONTROL_LOOPS, Change, ChangeSet, Delta, EmptyWorld, LoopKind, LoopSettings,
        MemberList, NetworkError, ObjectChange, SpecError, StoreError, Transaction, World, create_service,
        remove_node, remove_service, rollback_service, update_node, update_service,
    };
    #[doc(inline)]
    pub use sim_core::bench::{lives as reconciliation, properties as placement};
    #[doc(inline)]
    pub use sim_core::protocol::FileError;
}
