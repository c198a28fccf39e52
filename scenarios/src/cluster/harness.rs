//! Your own placement policy, controllers and claims, for any number of clusters.
use std::fmt;
use std::sync::Arc;

use reports::analysis::controllers::ControllerDefect;
use reports::analysis::untested::Untested;
use serde_json::Value;
use sim_core::Simulation;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedSet};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::Setup;
use sim_core::policy::SharedPolicy;
use sim_core::record::Keep;

use super::controller::{ARE_VALID, ClosureController};
use super::deadline::Deadline;
use super::invariant::{ClaimKind, Invariant};
use super::trigger::Trigger;
use super::{Claim, Cluster, Controller, InvariantFailure, QueryError};
use crate::Periods;
use crate::expect::{Judgement, Verdict};

/// The name of generated scenarios. They differ in their number of services, so a test may ask for one that some lack.
pub const GENERATED: &str = "generated-case";

/// What a test adds to scenarios: a placement policy, controllers, and claims. One harness can run any number of them.
///
/// Without a policy or a controller, a run has the same trace hash as with `swarm-sim run`.
#[derive(Clone, Debug, Default)]
pub struct Harness {
    policy: Option<SharedPolicy>,
    invariants: Vec<Invariant>,
    controllers: Vec<ClosureController>,
    triggers: Vec<Trigger>,
    pub(super) processes: Vec<Controller>,
    begin: SimTime,
    is_checked: bool,
    is_explained: bool,
    series_step: Option<SimDuration>,
    pub(crate) runs_twice: bool,
}

/// The run of a scenario, with what only several runs can judge.
pub struct Trial {
    /// The cluster at the end.
    pub cluster: Cluster,
    /// What is wrong in this run alone.
    pub failure: Option<RunFailure>,
    /// The claims that must hold sometimes, each with the periods in which it has.
    pub reached: Vec<(String, Periods)>,
    /// The results of the scenario's expectations. Empty if a claim has failed.
    pub judgements: Vec<Judgement>,
    /// The services that a generated case lacks although the test has asked for them.
    pub absent: Vec<(String, QueryError)>,
    /// What controllers and triggers have added, as entries of a timeline. Without the former if the failure only shows with the controllers
    /// themselves.
    pub entries: Vec<Value>,
}

/// Why the run of a scenario failed.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum RunFailure {
    /// An invariant did not hold.
    Invariant(InvariantFailure),
    /// These expectations of the scenario failed.
    Expectations(Vec<Judgement>),
    /// A claim or a controller has asked for a service that never existed.
    UnknownName(QueryError),
    /// The claim with this name, which must hold [sometimes](Harness::sometimes), never did.
    NeverReached(String),
    /// Two runs of the same scenario differ from this time on: see [`Harness::run_twice`].
    NotDeterministic(SimTime),
    /// In a search, the test's own code has panicked with this message.
    Panic(String),
    /// The test could not have failed, for this reason.
    NothingToCheck(String),
    /// Nothing has failed, but these things were not tested.
    NotTested(Vec<Untested>),
    /// A controller that is a [process](Harness::process) could not be tested, for this reason.
    Controller(String),
}

impl Harness {
    /// SwarmKit's scheduler, and no invariants.
    #[must_use]
    pub fn new() -> Self {
        Harness::default()
    }

    /// Places tasks with this policy, under every leader and in every fork. It takes precedence over the setting
    /// `scheduler`.
    #[must_use]
    pub fn policy(mut self, policy: impl Into<SharedPolicy>) -> Self {
        self.policy = Some(policy.into());
        self
    }

    /// Adds an invariant: see [`Cluster::add_invariant`]. Each run gets a fresh clone of the closure.
    #[must_use]
    pub fn invariant<E: fmt::Display>(
        mut self,
        name: &str,
        check: impl FnMut(&Cluster) -> Result<(), E> + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, ClaimKind::Always, check));
        self
    }

    /// Claims that something holds after every event. It is [`Harness::invariant`] for closures that may return a `bool`.
    #[must_use]
    pub fn always<C: Claim>(
        mut self,
        name: &str,
        claim: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, ClaimKind::Always, claim));
        self
    }

    /// Claims that something recovers and stays recovered: it may only be false `within` this time after a disturbance. Those are
    /// the start of the run, each command, fault and repair of the scenario, and the start and the end of its traffic, but not
    /// the commands of controllers. So a crash loop or an oscillating controller fails it.
    ///
    /// If the scenario ends less than twice that time after its last disturbance, a copy of the cluster runs on until then.
    #[must_use]
    pub fn recovers<C: Claim>(
        mut self,
        name: &str,
        within: SimDuration,
        claim: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, ClaimKind::Within(Deadline::of_recovers(within)), claim));
        self
    }

    /// Claims that whenever something does not hold, it holds again within a time. Each command, fault or repair of the scenario
    /// starts that time anew; the commands of controllers do not. If the scenario ends before, a copy of the cluster runs on.
    ///
    /// Holding for one event is enough, as in a crash loop. [`Harness::recovers`] demands that it stays true.
    #[must_use]
    pub fn eventually<C: Claim>(
        mut self,
        name: &str,
        within: SimDuration,
        claim: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, ClaimKind::Within(Deadline::of_eventually(within)), claim));
        self
    }

    /// Claims that something holds at least once, which shows that the test is not empty. [`Harness::run`] demands that of its one
    /// run, and the `check` of generated cases of any one of them.
    ///
    /// It is also a hint: a `check` tries further faults and commands while it holds, and tries to make several such claims hold at once.
    #[must_use]
    pub fn sometimes<C: Claim>(
        mut self,
        name: &str,
        claim: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
    ) -> Self {
        self.invariants.push(Invariant::new(name, ClaimKind::Sometimes(Periods::default()), claim));
        self
    }

    /// Does something in each run, within a microsecond after a condition holds for the first time. `action` returns an entry of a
    /// timeline without its time: `fault: { crash: leader, for: 30s }` or `docker: service update -d --force web`.
    ///
    /// The condition has to hold [sometimes](Harness::sometimes). A counterexample has the entry in its timeline, and the harness does not
    /// add it there a second time.
    #[must_use]
    pub fn when<C: Claim, A: Into<String>>(
        mut self,
        name: &str,
        condition: impl FnMut(&Cluster) -> C + Clone + Send + Sync + 'static,
        action: impl FnMut(&Cluster) -> A + Clone + Send + Sync + 'static,
    ) -> Self {
        self.triggers.push(Trigger::new(name, condition.clone(), action));
        self.sometimes(name, condition)
    }

    /// Checks none of its claims, be they added before or after this call, until this much time has passed, so that services can start first.
    #[must_use]
    pub fn after(self, span: SimDuration) -> Self {
        Harness { begin: SimTime::ZERO + span, ..self }
    }

    /// Adds a controller: a function that sees the cluster at this interval, and returns docker commands, as an `Option` or a `Vec`.
    /// A client on a manager runs them in order. Each run gets a fresh clone of the closure, which may keep state.
    ///
    /// Docker may refuse a command, as it does without a quorum. One that is not understood, or for which docker answers that it
    /// does not find a name, fails the run, unless a service or node was removed. The entries `controller-N`, with which a
    /// counterexample replays earlier commands, are left out.
    ///
    /// Such a controller never dies, sees the whole cluster at once, and learns of no error. So it cannot show a crash between two
    /// steps, a failed read, a lost answer or a lost update. [`Harness::process`] can.
    ///
    /// # Panics
    /// If the interval is shorter than 1 ms.
    #[must_use]
    pub fn controller<L: IntoIterator<Item: Into<String>>>(
        mut self,
        every: SimDuration,
        decide: impl FnMut(&Cluster) -> L + Clone + Send + Sync + 'static,
    ) -> Self {
        self.controllers.push(ClosureController::new(every, decide));
        self
    }

    /// Runs each scenario twice, and fails if the runs differ: then a policy or a controller is not deterministic.
    #[must_use]
    pub fn run_twice(self) -> Self {
        Harness { runs_twice: true, ..self }
    }

    /// True if a run can fail without an expectation.
    #[doc(hidden)]
    #[must_use]
    pub fn checks_anything(&self) -> bool {
        let has_own_code =
            self.policy.is_some() || !self.controllers.is_empty() || !self.processes.is_empty();
        !self.invariants.is_empty() || self.is_checked || self.runs_twice && has_own_code
    }

    /// True if a policy of the user places the tasks.
    #[doc(hidden)]
    #[must_use]
    pub fn has_policy(&self) -> bool {
        self.policy.is_some()
    }

    /// The intervals of the functions that [`Harness::controller`] has added.
    #[doc(hidden)]
    #[must_use]
    pub fn controller_intervals(&self) -> Vec<SimDuration> {
        self.controllers.iter().map(ClosureController::every).collect()
    }

    /// The names of the claims that must hold sometimes.
    #[doc(hidden)]
    #[must_use]
    pub fn hint_names(&self) -> Vec<String> {
        self.invariants.iter().filter(|claim| claim.is_hint()).map(|claim| claim.name().to_owned()).collect()
    }

    /// True if it checks a claim of this name.
    pub(super) fn has_claim(&self, name: &str) -> bool {
        self.invariants.iter().any(|claim| claim.name() == name)
            || name == ARE_VALID && !self.controllers.is_empty()
    }

    /// When its claims begin.
    #[doc(hidden)]
    #[must_use]
    pub fn begin(&self) -> SimTime {
        self.begin
    }

    /// Also checks the built-in invariants of Raft and Swarm, which takes time. A violation panics.
    #[must_use]
    pub fn checked(mut self) -> Self {
        self.is_checked = true;
        self
    }

    /// Records the scheduler's decisions for [`Cluster::explain`], which takes memory for each pair of task and node.
    #[must_use]
    pub fn explained(mut self) -> Self {
        self.is_explained = true;
        self
    }

    /// Records time series with this step, which `cluster.recording().series()` returns. No hash changes.
    ///
    /// # Panics
    /// When a run starts, if the step is not whole seconds, is longer than the scenario, or gives it more than 100 000 steps.
    #[must_use]
    pub fn series(self, step: SimDuration) -> Self {
        Harness { series_step: Some(step), ..self }
    }

    /// Starts a cluster from a set-up without scripts.
    #[doc(hidden)]
    #[must_use]
    pub fn start_setup(&self, setup: Arc<Setup>, seed: u64, keep: Keep) -> Cluster {
        let until = Some(setup.until).filter(|until| *until < SimTime::FAR_FUTURE);
        let series = self.series_step.map(|step| SeriesOptions::with_step(step, until, setup.hosts.len()));
        let mut simulation = Simulation::with_policy(setup, seed, self.policy.clone());
        simulation.expect_traffic();
        if self.is_checked {
            simulation.check_invariants();
        }
        if self.is_explained {
            simulation.explain_all();
        }
        let mut cluster = Cluster::around(simulation, keep);
        if let Some(options) = series {
            cluster.record_series(options.unwrap_or_else(|error| panic!("{error}")));
        }
        if self.looks_at_every_instant() {
            cluster.measure_recent();
        }
        cluster.is_checked = self.is_checked;
        cluster.invariants.list.clone_from(&self.invariants);
        cluster.invariants.begin = self.begin;
        cluster.controllers.list.clone_from(&self.controllers);
        cluster.triggers.waiting.clone_from(&self.triggers);
        cluster.policy.clone_from(&self.policy);
        cluster
    }

    /// True if the user's own code watches the run, which therefore cannot jump.
    pub(crate) fn looks_at_every_instant(&self) -> bool {
        !self.invariants.is_empty() || !self.controllers.is_empty()
    }
}

impl Cluster {
    /// For the cluster that [`Harness::run`] returns: the inputs of the scenario that had no effect, and the expectations that passed
    /// without evidence. Empty for any other cluster.
    #[must_use]
    pub fn untested(&self) -> &[Untested] {
        &self.untested
    }

    /// From now on, asking for a service that does not exist is noted instead of causing a panic.
    pub(crate) fn collect_missed_services(&mut self) {
        self.missed = Some(Arc::default());
    }
}

impl Trial {
    /// Lets a function run a cluster to its end, and judge the expectations of its scenario.
    pub(crate) fn of(
        mut cluster: Cluster,
        name: &str,
        run: impl FnOnce(&mut Cluster) -> Vec<Judgement>,
    ) -> Self {
        cluster.collect_missed_services();
        let (mut sent, mut entries) = Default::default();
        let judgements = cluster.try_run(|cluster| {
            let judgements = run(cluster);
            cluster.check_names();
            // Claims that must hold eventually may need time beyond the end. A fork leaves the cluster at the end.
            let mut later = cluster.fork_with_processes();
            later.await_deadlines();
            later.end_processes();
            cluster.processes = later.processes;
            (sent, entries) = (later.controllers.sent, later.triggers.entries);
            judgements
        });
        let missed: SortedSet<String> =
            cluster.missed.take().and_then(|names| Some(names.lock().ok()?.clone())).unwrap_or_default();
        let unknown = missed
            .into_iter()
            .filter_map(|name| cluster.find_past_service(&name).err().map(|error| (name, error)));
        let could_exist = |service: &str| {
            name == GENERATED
                && service.strip_prefix("app-").is_some_and(|number| number.parse::<u32>().is_ok())
        };
        let (absent, unknown): (Vec<_>, Vec<_>) = unknown.partition(|(service, _)| could_exist(service));
        let ends_before = |what| {
            Some(RunFailure::NothingToCheck(format!("the run ends at {}, before {what}", cluster.now())))
        };
        let defect = cluster.controller_logs().iter().find_map(|log| log.defect.as_ref());
        let (judgements, broken) =
            judgements.map_or_else(|broken| (Vec::new(), Some(broken)), |all| (all, None));
        let failure = match (unknown.into_iter().next(), broken) {
            _ if let Some(ControllerDefect { problem, help }) = defect => {
                Some(RunFailure::Controller(format!("{problem}\nhelp: {help}")))
            }
            (Some((_, error)), _) => Some(RunFailure::UnknownName(error)),
            (None, Some(mut broken)) => {
                if broken.invariant == ARE_VALID {
                    sent.clear();
                    broken.controller_commands.clear();
                }
                for (service, _) in &absent {
                    broken.causes += &format!("This case has no service {service}.\n");
                }
                Some(RunFailure::Invariant(broken))
            }
            _ if cluster.invariants.begin > cluster.now() => ends_before("the claims begin"),
            _ if cluster.controllers.any_never_ran() => ends_before("a controller first looks"),
            (None, None) => RunFailure::of_expectations(&judgements),
        };
        let reached = cluster.invariants.reached().collect();
        entries.extend(sent.iter().map(|sent| (sent.at, sent.entry())));
        entries.sort_indirect_by_key(|(at, _)| *at);
        let entries = entries.into_iter().map(|(_, entry)| entry).collect();
        Trial { cluster, failure, reached, judgements, absent, entries }
    }

    /// A run that has not begun, because of a mistake in the test.
    pub(crate) fn refused(cluster: Cluster, failure: RunFailure) -> Self {
        let (reached, judgements, absent, entries) = Default::default();
        Trial { cluster, failure: Some(failure), reached, judgements, absent, entries }
    }

    /// The time from which another run of the same scenario differs. `None` if their traces are equal.
    pub(crate) fn diverges_at(&self, other: &Trial) -> Option<SimTime> {
        let (first, second) = (&self.cluster, &other.cluster);
        if first.simulation.trace_hash() == second.simulation.trace_hash() {
            return None;
        }
        let mismatch = first.facts().iter().zip(second.facts()).find(|(left, right)| left != right);
        Some(mismatch.map_or(first.now(), |(left, right)| left.time.min(right.time)))
    }
}

impl RunFailure {
    /// The failure of those among some expectations that have failed, if any has.
    #[doc(hidden)]
    pub fn of_expectations<'a>(judgements: impl IntoIterator<Item = &'a Judgement>) -> Option<Self> {
        let failed = judgements.into_iter().filter(|judgement| judgement.verdict == Verdict::Failed);
        Some(failed.cloned().collect::<Vec<_>>()).filter(|failed| !failed.is_empty()).map(Self::Expectations)
    }
}

impl fmt::Display for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RunFailure::Invariant(failure) => write!(f, "{failure}"),
            RunFailure::Expectations(failed) => failed.iter().try_for_each(|judgement| {
                let Judgement { at, expected, seen, .. } = judgement;
                writeln!(f, "{}:{}: {expected}: {seen}", at.file, at.line)
            }),
            RunFailure::UnknownName(error) => {
                write!(f, "the test asks for a service that never existed: {error}")
            }
            RunFailure::NeverReached(name) => {
                write!(f, "`{name}` should hold sometimes, but never did, so the test does not cover it")
            }
            RunFailure::NotDeterministic(time) => write!(
                f,
                "two runs of the same scenario differ from {time} on: a policy or a controller depends on something else, such as the \
                 order of a `HashMap`, a clock, or state that outlasts a run"
            ),
            RunFailure::Panic(message) => write!(f, "the test has panicked: {message}"),
            RunFailure::Controller(problem) => f.write_str(problem),
            RunFailure::NothingToCheck(reason) => write!(f, "nothing is checked: {reason}"),
            RunFailure::NotTested(entries) => {
                writeln!(f, "nothing has failed, but something was not tested")?;
                entries.iter().try_for_each(|entry| writeln!(f, "Not tested: {entry}"))
            }
        }
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for RunFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for RunFailure {}
