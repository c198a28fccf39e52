//! Faults and commands around a scenario or a stack of the user.
use std::fmt;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use proptest::prelude::any;
use proptest::strategy::{NewTree, Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use scenarios::runner::{self, RunOptions};
use sim_core::kernel::Stream;
use storms::around::{Base, Bounds, Case, Properties, simpler};

use super::greedy::Greedy;
use super::search_around::with_recovery_time;
use super::{
    CheckFailure, ClusterCases, CommandKind, Coverage, FaultKind, check, controllers, search_around,
};
use crate::file::{ReadError, ScenarioFile};
use crate::{Harness, RunFailure, Scenario, ScenarioErrors};

impl ClusterCases {
    /// Cases that add faults and commands to a scenario file, a scenario of the library, or a stack file. It is found as by
    /// [`scenario::read`](crate::scenario::read).
    ///
    /// # Errors
    /// If it cannot be read.
    pub fn around(file: impl AsRef<Path>) -> Result<CasesAround, ReadError> {
        CasesAround::new(ScenarioFile::read(file.as_ref())?)
    }

    /// Cases that add faults and commands to the text of a scenario or stack. Its paths are relative to the working directory,
    /// which also names a stack: prefer [`ClusterCases::around_stack`] for one.
    ///
    /// # Errors
    /// If it has a mistake.
    pub fn around_text(text: &str) -> Result<CasesAround, ReadError> {
        CasesAround::new(ScenarioFile::of_text(text, None)?)
    }

    /// Like [`ClusterCases::around_text`], for the text of a stack file that is deployed as `name`. Its service `web` is then
    /// `name_web`, wherever the test runs.
    ///
    /// # Errors
    /// If it has a mistake.
    pub fn around_stack(name: &str, text: &str) -> Result<CasesAround, ReadError> {
        CasesAround::new(ScenarioFile::of_text(text, Some(name))?)
    }
}

/// Cases that add up to three steps to a scenario: faults of its hosts and containers, drains, and updates of its services.
///
/// Steps begin once the services run. They are aimed at what the scenario and the earlier steps cause: an update, an election, a
/// restart, the return of a node. A case goes on for at least 120 s after its last repair. The expectations of a scenario stay in
/// force; a stack file has none.
///
/// Unlike `swarm-sim run`, it reads an unset variable of a stack file as empty, and a missing env file, config or secret is an error.
///
/// As a proptest strategy, it draws no timed crashes, and does not know when the claims of your harness begin. Give the scenario an
/// `until` that is late enough for them.
#[derive(Clone, Debug)]
pub struct CasesAround {
    file: ScenarioFile,
    bounds: Bounds,
    properties: Properties,
    runs: usize,
    is_strict: bool,
    base: OnceLock<Arc<Base>>,
}

impl CasesAround {
    fn new(file: ScenarioFile) -> Result<Self, ReadError> {
        let bounds = Bounds::default();
        let properties = Properties::OfFileAndHarness;
        let cases = CasesAround {
            file,
            bounds,
            properties,
            runs: check::RUNS,
            is_strict: false,
            base: OnceLock::new(),
        };
        Ok(CasesAround { base: Arc::new(cases.try_base()?).into(), ..cases })
    }

    fn try_base(&self) -> Result<Base, ReadError> {
        let ScenarioFile { text, is_stack, .. } = &self.file;
        let file = self.file.clone();
        Ok(Base::new(
            text,
            Arc::new(move |text| file.parse(text)),
            *is_stack,
            self.properties,
            self.bounds.clone(),
        )?)
    }

    /// The base whose own run has the processes of a harness.
    fn base_with(&self, harness: &Harness) -> Result<Base, RunFailure> {
        let text = harness.declared_in(&self.file.text);
        let invalid = |errors: ScenarioErrors| RunFailure::Controller(errors.to_string());
        harness.bind(&mut self.file.parse(&text).map_err(invalid)?)?;
        let (file, harness) = (self.file.clone(), harness.clone());
        let parse = move |text: &str| {
            let mut scenario = file.parse(text)?;
            harness.bind(&mut scenario).expect("each case has the controllers of its scenario");
            Ok(scenario)
        };
        Base::new(&text, Arc::new(parse), self.file.is_stack, self.properties, self.bounds.clone())
            .map_err(invalid)
    }

    fn base(&self) -> &Arc<Base> {
        self.base.get_or_init(|| Arc::new(self.try_base().unwrap_or_else(|error| panic!("{error}"))))
    }

    fn with(mut self, change: impl FnOnce(&mut Self)) -> Self {
        change(&mut self);
        CasesAround { base: OnceLock::new(), ..self }
    }

    /// The kinds of faults. Default: all but `SlowLink`, which [`FaultKind::ALL`] has too. A slow link adds 2 s in
    /// each direction.
    #[must_use]
    pub fn faults(self, kinds: &[FaultKind]) -> Self {
        self.with(|cases| (cases.bounds.faults, cases.bounds.names_faults) = (kinds.to_vec(), true))
    }

    /// The kinds of commands. `Scale` adds a replica for a while. Default: `Update` and `Drain`.
    ///
    /// # Panics
    /// For other kinds than these and `Pause`, since they would change what the scenario is about.
    #[must_use]
    pub fn commands(self, kinds: &[CommandKind]) -> Self {
        use CommandKind::{Drain, Pause, Scale, Update};
        let other = kinds.iter().find(|kind| ![Update, Scale, Drain, Pause].contains(kind));
        assert!(
            other.is_none(),
            "{other:?} is only for generated clusters: use Update, Scale, Drain or Pause"
        );
        self.with(|cases| (cases.bounds.commands, cases.bounds.names_commands) = (kinds.to_vec(), true))
    }

    /// The most steps of a case, without their repairs. Default 3.
    ///
    /// # Panics
    /// If it is zero.
    #[must_use]
    pub fn max_steps(self, count: u32) -> Self {
        assert!(count > 0, "a case needs at least one step");
        self.with(|cases| cases.bounds.steps = count as usize)
    }

    /// The most steps that are in force at a time. With 1, each begins after the repair of the one before. Default 3.
    ///
    /// # Panics
    /// If it is zero.
    #[must_use]
    pub fn at_once(self, count: u32) -> Self {
        assert!(count > 0, "at least one step must be in force at a time");
        self.with(|cases| cases.bounds.at_once = count as usize)
    }

    /// With `true`, the default, steps are repaired after 60 s, and a crash also after 5 s. With `false`, never.
    #[must_use]
    pub fn repaired(self, are_repaired: bool) -> Self {
        self.with(|cases| cases.bounds.are_repaired = are_repaired)
    }

    /// Aims faults of hosts and drains at workers only. A zone with a manager has no outage.
    #[must_use]
    pub fn spare_managers(self) -> Self {
        self.with(|cases| cases.bounds.spares_managers = true)
    }

    /// Leaves out the expectations of the scenario, so that only the claims of the harness can fail.
    #[must_use]
    pub fn without_expectations(self) -> Self {
        // The expectations of survival have replaced them already.
        if self.properties == Properties::Survival {
            self
        } else {
            self.with(|cases| cases.properties = Properties::OfHarness)
        }
    }

    /// Replaces the expectations by those that `swarm-sim storm` has for a stack: every service keeps a replica and its data,
    /// and recovers.
    #[must_use]
    pub fn expect_survival(self) -> Self {
        self.with(|cases| cases.properties = Properties::Survival)
    }

    /// How many cases [`check`](Self::check) runs at most, unless the [environment](super#the-guided-search) says otherwise. Default 256.
    ///
    /// # Panics
    /// If it is zero.
    #[must_use]
    pub fn runs(self, count: u32) -> Self {
        assert!(count > 0, "the number of runs must be at least 1");
        CasesAround { runs: count as usize, ..self }
    }

    /// Lets [`check`](Self::check) fail if its cases have left anything [untested](Coverage::untested).
    #[must_use]
    pub fn strict(self) -> Self {
        CasesAround { is_strict: true, ..self }
    }

    /// Runs the scenario itself, then with each single step, then with a crash of the leader after each Raft commit and of a
    /// task's host after each change of the task, then with the further steps of the [guided search](super#the-guided-search). The first case that fails is reduced to the fewest
    /// steps.
    ///
    /// With a [process](Harness::process), the faults are aimed at that instead: see the module [`controller`](crate::controller).
    ///
    /// # Errors
    /// The first failure with its scenario file, or else a claim that should hold sometimes and did in no case, or else
    /// what a [strict](Self::strict) check has not tested.
    pub fn check(&self, harness: &Harness) -> Result<Coverage, CheckFailure> {
        check::on_all_cores(self.runs, |budget| {
            if harness.has_processes() {
                return controllers::check(&self.base_with(harness)?, harness, budget, self.is_strict);
            }
            let base = Base::clone(self.base()).with_start(harness.begin());
            search_around::check(
                &base.with_looks(&harness.controller_intervals()),
                harness,
                budget,
                self.is_strict,
            )
        })
    }
}

/// A scenario with some more steps. `Display` and `Debug` print it as a scenario file.
#[derive(Clone)]
pub struct CaseAround {
    base: Arc<Base>,
    case: Case,
}

impl CaseAround {
    /// The case as a scenario that is ready to run. It is read from the printed file, so both behave the same.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        self.base.read(&self.to_string())
    }

    /// The number of its steps, without their repairs.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.case.step_count()
    }
}

impl fmt::Display for CaseAround {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.base.text(&self.case))
    }
}

/// The scenario file, on lines of its own: this is what proptest prints as the minimal failing input.
impl fmt::Debug for CaseAround {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\n{self}")
    }
}

/// The shrinking state of a [`CaseAround`].
#[derive(Clone, Debug)]
pub struct CaseAroundTree {
    base: Arc<Base>,
    cases: Greedy<Case>,
}

impl ValueTree for CaseAroundTree {
    type Value = CaseAround;

    fn current(&self) -> CaseAround {
        CaseAround { base: Arc::clone(&self.base), case: self.cases.current() }
    }

    fn simplify(&mut self) -> bool {
        self.cases.simplify(|case| simpler(&self.base, case))
    }

    fn complicate(&mut self) -> bool {
        self.cases.complicate()
    }
}

/// Each step is aimed by a run of those before it, without a harness. It draws no crash points, which depend on the harness.
impl Strategy for CasesAround {
    type Tree = CaseAroundTree;
    type Value = CaseAround;

    fn new_tree(&self, runner: &mut TestRunner) -> NewTree<Self> {
        let base = Arc::clone(self.base());
        let mut case = Case::default();
        let mut random = Stream::named(any::<u64>().new_tree(runner)?.current(), "case-around");
        for _ in 0..=random.below(self.bounds.steps as u64) {
            let mut moments = case.moments(&base);
            runner::run(&base.read(&base.text(&case)), RunOptions::default(), &mut moments);
            let mut next: Vec<Case> = base.next(&case, &moments).collect();
            if !next.is_empty() {
                case = next.swap_remove(random.below(next.len() as u64) as usize);
            }
        }
        // A strategy does not learn how a run ends, so services always get all their time to recover.
        let case = with_recovery_time(&base, case);
        Ok(CaseAroundTree { base, cases: Greedy::new(case) })
    }
}
