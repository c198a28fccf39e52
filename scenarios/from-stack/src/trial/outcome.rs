//! What a run of a deployment has shown.
use std::sync::Arc;

use sim_core::DataNote;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{NetworkId, OomKill, ServiceSpec, Setup, UpdateState};
use sim_core::record::restart_loops::RestartLoop;

use super::exits::{Fate, restart_loop};
use super::{Blockage, NodeMemory, Refusal, RequestLoss, WayOutcome};

/// What a run has shown.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// Why docker gave up, and what it had done by then.
    pub refusal: Option<Refusal>,
    /// The services of the stack by name, including those that the files no longer have.
    pub services: SortedMap<String, ServiceOutcome>,
    /// The number of networks that did not exist.
    pub new_networks: u64,
    /// The names of all networks.
    pub networks: SortedMap<NetworkId, String>,
    /// Existing networks, with the options that the files change and docker ignores.
    pub ignored_network_options: Vec<(String, Vec<&'static str>)>,
    /// The cost of the run: the number of simulated events and requests.
    pub work: u64,
    /// The story, if it was kept.
    pub story: String,
    /// When the deployment started.
    pub start: SimTime,
    /// If the story was kept: the set-up with the commands and requests of the run, and the time at which the run
    /// ended.
    pub script: Option<(Setup, SimTime)>,
    /// The memory of each node, if the story was kept.
    pub memory: Vec<NodeMemory>,
}

/// What a run has shown about a service.
#[derive(Clone, Debug, Default)]
pub struct ServiceOutcome {
    /// Its spec before; none if it is new.
    pub before: Option<Arc<ServiceSpec>>,
    /// Its spec before the last change that preceded the deployment.
    pub previous: Option<Arc<ServiceSpec>>,
    pub seed: u64,
    /// True if docker has given up before it has changed the service. Requests to a port that it was to get then fail.
    pub is_unreached: bool,
    /// True for a job that has run before, and runs again.
    pub runs_again: bool,
    /// The spec that the deployment has given it, also if that is rolled back. None if it was removed.
    pub after: Option<Arc<ServiceSpec>>,
    /// The number of old tasks that keep running.
    pub kept: u64,
    /// The number of old tasks that a new one has replaced.
    pub replaced: u64,
    /// The number of tasks that were added.
    pub new: u64,
    /// The number of old tasks that have stopped without a replacement.
    pub stopped: u64,
    /// The nodes of its tasks at the end.
    pub nodes: SortedSet<String>,
    /// The nodes of its tasks before the deployment.
    pub nodes_before: SortedSet<String>,
    /// The number of ready nodes that meet its constraints.
    pub eligible: usize,
    /// The ready and active nodes that meet its constraints. Empty if it has no mount.
    pub available: SortedSet<String>,
    /// All nodes that meet its constraints, including those that take no tasks. Empty if it has no mount.
    pub allowed: SortedSet<String>,
    /// All nodes that met its constraints before the deployment. Empty if it had no mount.
    pub allowed_before: SortedSet<String>,
    /// The most free memory on any eligible node, in bytes. `None` unless the service is stuck.
    pub free_memory: Option<i64>,
    /// What has happened to its data since the deployment, each in a sentence.
    pub data: Vec<(DataNote, String)>,
    pub end: End,
    /// True if it has all its tasks at the end and they last, whether or not the deployment has touched it.
    pub is_healthy: bool,
    /// True if it existed before the deployment, without a task that worked.
    pub was_down: bool,
    /// True if its tasks did not start or soon failed before the deployment.
    pub was_failing: bool,
    /// The state of its last update, as docker shows it.
    pub update: Option<UpdateState>,
    /// The time until it converged.
    pub took: SimDuration,
    /// The minimum number of running tasks.
    pub fewest: u64,
    /// The longest time without a running task. None if it runs only once.
    pub down: Option<Gap>,
    /// The longest time without a program that serves, if `--images` says that it listens late or hangs.
    pub not_listening: Option<Gap>,
    /// The longest time without a program that serves, whatever `--images` says.
    pub time_without_program: SimDuration,
    /// Its downtime since the deployment, as all commands measure it.
    pub downtime: SimDuration,
    /// Where that time went.
    pub breakdown: Breakdown,
    /// What a replica still waits for at the end.
    pub remaining: Option<Obstacle>,
    /// The number of its tasks that run at the end, but whose program still waits for another, or hangs.
    pub not_serving: u64,
    /// True if none of its tasks ran at the end.
    pub is_down: bool,
    /// The requests on the worst of its ways that [count](WayOutcome::counts). None if it has no such way.
    pub requests: Option<RequestLoss>,
    /// What requests have shown about its ports, its routes and the calls to it.
    pub ways: Vec<WayOutcome>,
    /// How the latest of its new tasks has ended by itself.
    pub task_end: Option<TaskEnd>,
    /// What has ended its latest failed task, if that was lack of memory.
    pub memory_kill: Option<OomKill>,
    /// The dependency that a task lacked when it ended by itself: `db:5432`.
    pub missing_need: Option<String>,
    /// What becomes of each of its replicas. Empty unless its update has paused, or a new task has ended by itself.
    pub fates: Vec<Fate>,
    /// The nodes on which new tasks have ended by themselves, if their image behaves differently from node to node.
    pub ended_on: SortedSet<String>,
    /// True if a task that was created since the deployment has run.
    pub has_new_task_run: bool,
    /// True if its tasks are in a restart loop, but serve most of the time. A task that waits for its restart then
    /// counts as running.
    pub has_slow_loop: bool,
    /// True if the tasks of its loop serve for some seconds at least.
    pub serves_in_loop: bool,
}

impl ServiceOutcome {
    /// What keeps the service from converging or, if it converges, has caused most of its downtime.
    pub fn obstacle(&self) -> Option<Obstacle> {
        let main = self.breakdown.main().map(|part| part.obstacle);
        match &self.end {
            End::Stuck(blockage) => blockage.obstacle,
            End::Paused | End::Exits(..) => self.remaining.or(main),
            End::Converged | End::RolledBack => main,
        }
    }

    /// The number of its replicas that have a task which lasts. None without [`fates`](Self::fates).
    pub fn lasting(&self) -> Option<u64> {
        let lasting = self.fates.iter().filter(|fate| **fate == Fate::Lasts).count() as u64;
        (!self.fates.is_empty()).then_some(lasting.max(self.kept))
    }

    /// The loop that one of its replicas is in at the end.
    pub fn restart_loop(&self) -> Option<RestartLoop> {
        if let End::Exits(kind, _) = self.end { kind } else { restart_loop(&self.fates) }
    }

    /// The way that [`ServiceOutcome::requests`] is about: the one with the longest outage, or else with the most failures.
    pub fn worst_way(&self) -> Option<&WayOutcome> {
        let harm = |way: &&WayOutcome| {
            (way.loss.silence.as_secs(), way.loss.lost * 10 / way.loss.rate, way.loss.lost)
        };
        self.ways.iter().rev().filter(|way| way.counts()).max_by_key(harm)
    }

    /// The longest downtime by task counts: without a serving program if that was measured, or else without a running
    /// task.
    pub fn gap(&self) -> Option<Gap> {
        self.not_listening.or(self.down)
    }

    /// The longest time in which the service answers no request or, if it gets no requests, is down.
    pub fn outage(&self) -> SimDuration {
        match &self.requests {
            Some(requests) => requests.silence,
            None => self.gap().map_or(SimDuration::ZERO, |gap| gap.length),
        }
    }

    /// True if requests to the service still fail at the end or, if it gets no requests, the service is down then.
    pub fn stays_down(&self) -> bool {
        match &self.requests {
            Some(requests) => requests.is_lasting,
            None => self.is_down || self.not_listening.is_some_and(|gap| gap.is_open),
        }
    }

    pub fn failed_requests(&self) -> u64 {
        self.requests.as_ref().map_or(0, |requests| requests.lost)
    }
}

/// A time in which a service has no task of some kind.
#[derive(Clone, Copy, Debug)]
pub struct Gap {
    /// Its start, counted from the deployment.
    pub from: SimDuration,
    pub length: SimDuration,
    /// True if it lasts until the end of the run.
    pub is_open: bool,
}

/// The final state of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum End {
    /// It has all its tasks.
    #[default]
    Converged,
    /// Its update stopped and waits for the user.
    Paused,
    /// Its update was undone.
    RolledBack,
    /// It never gets all its tasks.
    Stuck(Blockage),
    /// Its new tasks exit, in a loop or until the restart policy gives up. The text is docker's error, if they fail.
    Exits(Option<RestartLoop>, Option<String>),
}

impl End {
    /// The name of this state in machine-readable output.
    pub fn name(&self) -> &'static str {
        match self {
            End::Converged => "done",
            End::Paused => "paused",
            End::RolledBack => "rolled-back",
            End::Stuck(_) | End::Exits(..) => "never-ends",
        }
    }
}

/// How a task has ended by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskEnd {
    /// With this error of docker.
    Failed(String),
    /// With the exit code 0, because Swarm has stopped it as unhealthy.
    Unhealthy,
    /// With the exit code 0 otherwise.
    Completed,
}
