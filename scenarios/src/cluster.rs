//! A cluster as a value: give it docker commands and faults, let time pass, and look at it.
//!
//! Time passes only in methods that say so. Equal calls give equal facts and hashes on every machine, and the same ones as
//! a scenario file with the same commands at the same times.
//!
//! - [`Cluster::fault`] takes any fault as scenario files write it: `swarm.fault("cut: [worker-1, all], for: 30s")?`.
//! - [`Cluster::send`] sends requests: `swarm.send(Requests::to("web").port(8080).every(millis(10)))`.
//! - [`Cluster::nodes`], [`Cluster::tasks`] and [`Cluster::backends`] show the cluster at one moment, and
//!   [`Cluster::facts_since`] what has happened.
//! - [`Cluster::add_invariant`] checks your own claim after every event, and [`ClusterBuilder::checked`] the built-in
//!   invariants of Raft and Swarm.
//! - [`Cluster::to_scenario`] writes the run so far as a scenario file.
//! - [`ClusterBuilder::policy`] places tasks by your own rules, and [`Harness`] runs scenario files with them.
mod added;
mod builder;
mod closure;
mod command;
mod console;
mod controller;
mod converge;
mod deadline;
mod fault;
mod harness;
mod invariant;
mod measures;
pub mod processes;
mod query;
mod requests;
mod resident;
mod service;
mod status;
mod status_cache;
mod trigger;

use std::fmt;
use std::sync::{Arc, Mutex};

use reports::analysis::untested::Untested;
use sim_core::kernel::SortedSet;
pub use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::metrics::{Measurement, ObjectIndex};
use sim_core::model::setup::{Stimulus, TimelineEntry, Traffic};
pub use sim_core::model::{Availability, Fact, NodeRole, NodeState, TaskState};
use sim_core::model::{CommandId, FactRecord, HostId, TrafficId};
use sim_core::policy::SharedPolicy;
use sim_core::record::{Keep, Recorder, Recording};
use sim_core::traffic::Tally;
use sim_core::{Observer, Simulation, Store, View};

pub use self::added::AddedEntry;
pub use self::builder::{ClusterBuilder, Machine};
pub(crate) use self::command::{ANSWER_TIMEOUT, local_client};
pub use self::command::{CommandFailure, CommandOutput};
use self::controller::Controllers;
pub(crate) use self::controller::without_replayed_commands;
pub use self::converge::NotConverged;
pub use self::harness::{GENERATED, Harness, RunFailure, Trial};
use self::invariant::Invariants;
pub use self::invariant::{Claim, InvariantFailure};
use self::processes::Processes;
pub use self::query::QueryError;
pub use self::requests::Requests;
pub use self::resident::Controller;
pub use self::service::Service;
pub use self::status::{NodeStatus, ServiceStatus, TaskStatus};
use self::status_cache::StatusCache;
use self::trigger::Triggers;
pub use crate::placement::GroupTasks;
use crate::specs::commands_of;

/// A span of whole seconds.
#[must_use]
pub const fn secs(seconds: u64) -> SimDuration {
    SimDuration::from_secs(seconds)
}

/// A span of whole milliseconds.
#[must_use]
pub const fn millis(milliseconds: u64) -> SimDuration {
    SimDuration::from_millis(milliseconds)
}

/// A running cluster. A clone continues exactly like the original, and shares its memory until one of them changes it.
#[derive(Clone)]
pub struct Cluster {
    simulation: Simulation,
    recorder: Arc<Recorder>,
    /// The number of commands so far.
    commands: u32,
    /// The address that the host of the next command takes.
    adopted_address: Option<std::net::Ipv4Addr>,
    /// True if a violation of a built-in invariant panics.
    is_checked: bool,
    invariants: Invariants,
    controllers: Controllers,
    processes: Processes,
    triggers: Triggers,
    statuses: StatusCache,
    /// What [`Cluster::to_scenario`] needs besides the set-up: the placement policy, and the standard input of commands.
    pub(crate) policy: Option<SharedPolicy>,
    pub(crate) inputs: Vec<(CommandId, String)>,
    /// In the run of a harness: the services that were asked for while they did not exist.
    missed: Option<Arc<Mutex<SortedSet<String>>>>,
    /// The sources of [`Cluster::send`] whose requests come from a service.
    senders: Vec<(TrafficId, String)>,
    /// When [`Cluster::converge`] has last returned.
    converged: SimTime,
    pub(crate) untested: Vec<Untested>,
}

/// Only its time and seed, which is what `unwrap_err` prints of a run that has passed.
impl fmt::Debug for Cluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a cluster at {} (seed {})", self.now(), self.simulation.view().seed())
    }
}

/// A condition that did not come true in time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct NotReached {
    /// The time allowed.
    pub limit: SimDuration,
    /// The time at which waiting ended.
    pub now: SimTime,
}

impl fmt::Display for NotReached {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the condition did not hold within {} (now {})", self.limit, self.now)
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for NotReached {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NotReached {}

/// Observes a run together with the cluster's own recorder.
pub(crate) trait Watcher {
    /// A fact was recorded.
    fn fact(&mut self, _record: &FactRecord, _recorder: &Recorder) {}

    /// Nothing more happens at this instant. `client_ended` is true if a waiting docker client has finished.
    fn instant_over(&mut self, _time: SimTime, _client_ended: bool, _recorder: &Recorder, _view: View<'_>) {}

    /// See [`Observer::silent_instant_over`].
    fn silent_instant_over(&mut self, _time: SimTime, _recorder: &Recorder, _view: View<'_>) {}

    /// See [`Observer::needs_every_instant`].
    fn needs_every_instant(&self) -> bool {
        false
    }
}

/// Ignores everything.
pub(crate) struct NoWatcher;

impl Watcher for NoWatcher {}

/// Records first, because watchers read what was recorded.
struct Watched<'a> {
    recorder: &'a mut Recorder,
    watcher: &'a mut dyn Watcher,
}

impl Observer for Watched<'_> {
    fn fact(&mut self, record: &FactRecord, view: View<'_>) {
        self.recorder.fact(record, view);
        self.watcher.fact(record, self.recorder);
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        let client_ended = self.recorder.clients_look(time, view);
        self.watcher.instant_over(time, client_ended, self.recorder, view);
        self.recorder.instant_over(time, view);
    }

    fn silent_instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.watcher.silent_instant_over(time, self.recorder, view);
        self.recorder.silent_instant_over(time, view);
    }

    fn step_over(&mut self, time: SimTime, view: View<'_>) {
        self.recorder.step_over(time, view);
    }

    fn needs_every_instant(&self) -> bool {
        self.watcher.needs_every_instant()
    }
}

impl Cluster {
    /// Describes a new cluster. Without further calls it has one manager.
    #[must_use]
    pub fn builder() -> ClusterBuilder {
        ClusterBuilder::default()
    }

    /// Wraps a simulation that has not started, and whose scripts have been played.
    pub(crate) fn around(simulation: Simulation, keep: Keep) -> Self {
        let commands = commands_of(&simulation.view().setup().timeline).count();
        let commands = u32::try_from(commands).expect("fewer than four billion commands");
        let recorder = Arc::new(Recorder::new(&simulation, keep));
        Cluster {
            simulation,
            recorder,
            commands,
            adopted_address: None,
            is_checked: false,
            invariants: Invariants::default(),
            controllers: Controllers::default(),
            processes: Processes::default(),
            triggers: Triggers::default(),
            statuses: StatusCache::default(),
            policy: None,
            inputs: Vec::new(),
            missed: None,
            senders: Vec::new(),
            converged: SimTime::ZERO,
            untested: Vec::new(),
        }
    }

    /// Saves memory in large clusters with published services: see [`Recorder::omit_learned_backends`].
    #[doc(hidden)]
    pub fn omit_learned_backends(&mut self) {
        Arc::make_mut(&mut self.recorder).omit_learned_backends();
    }

    /// Saves memory in a long crash loop: see [`Recorder::omit_repetitions`].
    #[doc(hidden)]
    pub fn omit_repetitions(&mut self) {
        let now = self.now();
        Arc::make_mut(&mut self.recorder).omit_repetitions(now);
    }

    /// Saves memory in a long run: see [`Recorder::forget_before`]. Metrics and reports then lack what was forgotten.
    #[doc(hidden)]
    pub fn forget_before(&mut self, horizon: SimTime) {
        Arc::make_mut(&mut self.recorder).forget_before(horizon);
    }

    /// The current virtual time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.simulation.now()
    }

    /// Lets time pass.
    pub fn run_for(&mut self, span: SimDuration) {
        self.run_up_to(self.now() + span, &mut NoWatcher);
    }

    /// Lets time pass until a condition holds. It is checked now, whenever something has happened, and at the end.
    /// Returns how long it took.
    ///
    /// # Errors
    /// If the condition does not hold within `limit`, which has then passed.
    pub fn run_until(
        &mut self,
        mut holds: impl FnMut(&Cluster) -> bool,
        limit: SimDuration,
    ) -> Result<SimDuration, NotReached> {
        let start = self.now();
        let end = self.now() + limit;
        let mut changes = None;
        loop {
            let count = Some(self.simulation.change_count());
            let is_over = self.now() >= end;
            if (changes != count || is_over) && holds(self) {
                return Ok(self.now().since(start));
            }
            if is_over {
                return Err(NotReached { limit, now: self.now() });
            }
            changes = count;
            self.next_instant(end);
        }
    }

    /// Lets time pass until the end of the next instant at which anything happens, at most until `end`. This also counts
    /// heartbeats and other events that leave no trace.
    pub fn next_instant(&mut self, end: SimTime) {
        self.run_next_instant(end, &mut NoWatcher);
    }

    /// A cluster that continues exactly like this one.
    #[must_use]
    pub fn fork(&self) -> Cluster {
        self.clone()
    }

    /// A copy whose sources send no further requests. It shows at less cost what becomes of tasks.
    #[doc(hidden)]
    #[must_use]
    pub fn fork_without_traffic(&self) -> Cluster {
        let mut fork = self.fork();
        fork.simulation.stop_traffic();
        fork
    }

    /// Starts a source of requests and returns its id for [`Cluster::requests`].
    #[doc(hidden)]
    pub fn traffic(&mut self, traffic: Traffic) -> TrafficId {
        let id = self.simulation.add_traffic(traffic);
        self.stimulate(Stimulus::Traffic(id));
        id
    }

    /// The requests of a source so far, by second, cause, task and node.
    ///
    /// # Panics
    /// If this cluster has no such source, or if its requests should come [from](Requests::from) a service that has never existed.
    #[must_use]
    pub fn requests(&self, traffic: TrafficId) -> &Tally {
        for (_, service) in self.senders.iter().filter(|(id, _)| *id == traffic) {
            self.find_past_service(service).unwrap_or_else(|error| panic!("no request was sent: {error}"));
        }
        let mut all = self.simulation.view().tallies();
        all.find(|(id, _)| *id == traffic).expect("the source belongs to this cluster").1
    }

    /// The store of the managers, with all nodes, services and tasks; the last committed one while no manager runs. It only moves
    /// forward. None if there has never been a swarm.
    #[must_use]
    pub fn store(&self) -> Option<&Store> {
        self.simulation.view().committed_store()
    }

    /// All facts so far, in order. Empty if the cluster keeps none.
    #[must_use]
    pub fn facts(&self) -> &[FactRecord] {
        self.recorder.facts()
    }

    /// The facts from a time on, in order. Empty if the cluster keeps none.
    #[must_use]
    pub fn facts_since(&self, time: SimTime) -> &[FactRecord] {
        let facts = self.facts();
        &facts[facts.partition_point(|record| record.time < time)..]
    }

    /// All objects by id, with their names and states.
    #[must_use]
    pub fn objects(&self) -> &ObjectIndex {
        self.recorder.objects()
    }

    /// The values of all metrics so far.
    #[must_use]
    pub fn metrics(&self) -> Vec<Measurement> {
        self.recording().measurements
    }

    /// What was recorded so far, as reports need it.
    #[must_use]
    pub fn recording(&self) -> Recording {
        Recorder::clone(&self.recorder).finish(&self.simulation)
    }

    /// From now on, keeps what the engines report as `docker events`. The run does not change.
    #[doc(hidden)]
    pub fn keep_engine_events(&mut self) {
        self.simulation.keep_engine_events();
    }

    /// Captures what the page shows beside the facts. Call this before time passes. The run does not change.
    #[doc(hidden)]
    pub fn start_capture(&mut self) {
        self.simulation.start_capture();
    }

    /// Like [`Cluster::start_capture`], and also captures every message between agents and managers.
    pub(crate) fn capture_messages(&mut self) {
        sim_core::run::messages::capture_messages(&mut self.simulation);
    }

    /// Records the time series, for [`Recording::series`]. Call this before anything happens. The run does not change.
    #[doc(hidden)]
    pub fn record_series(&mut self, options: SeriesOptions) {
        let (simulation, recorder) = self.parts_mut();
        recorder.record_series(simulation, options);
    }

    /// The simulation behind the cluster, with its hashes and its read-only view.
    #[must_use]
    pub fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    /// The host of this name. Panics if there is none.
    fn host(&self, name: &str) -> HostId {
        self.find_host(name).unwrap_or_else(|error| panic!("{error}"))
    }

    /// Applies a stimulus now. Returns its index in the timeline.
    fn stimulate(&mut self, stimulus: Stimulus) -> usize {
        self.watched(&mut NoWatcher, |simulation, observer| simulation.stimulate(stimulus, observer))
    }

    /// Schedules a stimulus, or applies it now. Returns its index in the timeline.
    pub(crate) fn schedule(&mut self, after: SimDuration, stimulus: Stimulus) -> usize {
        if after.is_zero() {
            return self.stimulate(stimulus);
        }
        let at = self.now() + after;
        self.simulation.schedule(TimelineEntry { at, stimulus })
    }

    /// Handles the next instant at which anything happens, at most until `end`.
    fn run_next_instant(&mut self, end: SimTime, watcher: &mut dyn Watcher) {
        let after = self.simulation.after_next_instant(end);
        self.run_up_to(after, watcher);
    }

    /// If there are invariants to check after each event, handles events one by one until `step` returns false.
    fn single_step(
        &mut self,
        watcher: &mut dyn Watcher,
        step: impl Fn(&mut Simulation, &mut Watched<'_>) -> bool,
    ) {
        while !self.invariants.list.is_empty() && self.watched(watcher, &step) {}
    }

    /// Acts on the simulation while the recorder and a watcher observe it, and then checks the invariants.
    fn watched<T>(
        &mut self,
        watcher: &mut dyn Watcher,
        act: impl FnOnce(&mut Simulation, &mut Watched<'_>) -> T,
    ) -> T {
        let recorder = Arc::make_mut(&mut self.recorder);
        let facts_before = recorder.facts().len();
        let outcome = act(&mut self.simulation, &mut Watched { recorder, watcher });
        if let Some(broken) = self.simulation.violations().first().filter(|_| self.is_checked) {
            panic!("{broken}");
        }
        if !self.invariants.list.is_empty() {
            self.check_invariants(facts_before);
        }
        outcome
    }
}

/// What the runner of scenarios needs.
impl Cluster {
    pub(crate) fn parts_mut(&mut self) -> (&mut Simulation, &mut Recorder) {
        (&mut self.simulation, Arc::make_mut(&mut self.recorder))
    }

    /// Handles all events up to and including `pause`. No stimulus may be added before `end`.
    pub(crate) fn run_towards(&mut self, end: SimTime, pause: SimTime, watcher: &mut dyn Watcher) {
        const NANOSECOND: SimDuration = SimDuration::from_nanos(1);
        self.control_before(pause + NANOSECOND, watcher);
        let end = self.next_control_time().map_or(end, |due| end.min(due - NANOSECOND));
        self.single_step(watcher, |simulation, observer| simulation.step_towards(end, pause, observer));
        self.watched(watcher, |simulation, observer| simulation.run_towards(end, pause, observer));
    }

    /// Handles all events before `end`.
    pub(crate) fn run_up_to(&mut self, end: SimTime, watcher: &mut dyn Watcher) {
        self.control_before(end, watcher);
        self.advance(end, watcher);
    }

    /// Handles all events before `end` without calling controllers, so `end` must not be after [`Self::next_control_time`].
    fn advance(&mut self, end: SimTime, watcher: &mut dyn Watcher) {
        self.single_step(watcher, |simulation, observer| simulation.step_before(end, observer));
        self.watched(watcher, |simulation, observer| simulation.run_before(end, observer));
    }

    /// Applies a stimulus now.
    pub(crate) fn enter(&mut self, stimulus: Stimulus, watcher: &mut dyn Watcher) {
        self.watched(watcher, |simulation, observer| simulation.stimulate(stimulus, observer));
    }

    pub(crate) fn into_parts(self) -> (Simulation, Recorder) {
        (self.simulation, Arc::unwrap_or_clone(self.recorder))
    }
}
