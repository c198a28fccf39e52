//! Faults and commands around a scenario or a stack of the user.
use std::fmt;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use proptest::prelude::any;
use proptest::strategy::{NewTree, Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use scenarios::storm::internal::{Base, Bounds, Case, Outcome, Properties, coverage, search, simpler};
use sim_core::kernel::Stream;

use super::check::{self, Check, Failed};
use super::greedy::Greedy;
use super::{CheckFailure, ClusterCases, CommandKind, Coverage, FaultKind};
use crate::file::{ReadError, ScenarioFile};
use crate::{Cluster, Harness, RunFailure, Scenario};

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
#[derive(Clone, Debug)]
pub struct CasesAround {
    file: ScenarioFile,
    bounds: Bounds,
    properties: Properties,
    runs: u64,
    base: OnceLock<Arc<Base>>,
}

impl CasesAround {
    fn new(file: ScenarioFile) -> Result<Self, ReadError> {
        let bounds = Bounds::default();
        let properties = Properties::OfFileAndHarness;
        let cases = CasesAround { file, bounds, properties, runs: check::RUNS, base: OnceLock::new() };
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

    fn base(&self) -> &Arc<Base> {
        self.base.get_or_init(|| Arc::new(self.try_base().unwrap_or_else(|error| panic!("{error}"))))
    }

    fn with(mut self, change: impl FnOnce(&mut Self)) -> Self {
        change(&mut self);
        CasesAround { base: OnceLock::new(), ..self }
    }

    /// The kinds of faults. Default: all.
    #[must_use]
    pub fn faults(self, kinds: &[FaultKind]) -> Self {
        self.with(|cases| cases.bounds.faults = kinds.to_vec())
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
        self.with(|cases| cases.bounds.commands = kinds.to_vec())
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

    /// Aims faults of hosts and drains at workers only.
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

    /// How many cases [`check`](Self::check) runs at most. Default 256.
    ///
    /// # Panics
    /// If it is zero.
    #[must_use]
    pub fn runs(self, count: u32) -> Self {
        assert!(count > 0, "the number of runs must be at least 1");
        CasesAround { runs: count.into(), ..self }
    }

    /// Runs the scenario itself, then with each single step, then with pairs, and so on. The first case that fails is reduced to
    /// the fewest steps.
    ///
    /// # Errors
    /// The first failure with its scenario file, or else a claim that should hold sometimes and did in no case.
    pub fn check(&self, harness: &Harness) -> Result<Coverage, CheckFailure> {
        let base = &Base::clone(self.base()).with_start(harness.begin());
        let mut first = None;
        let without_faults = Case::default();
        let mut check = Check::new(harness, !base.read(&base.text(&without_faults)).expectations.is_empty())?;
        let mut has_fault =
            base.next(&without_faults, &without_faults.moments(base)).any(|case| case.has_fault());
        let mut run = |mut case: Case| {
            let mut moments = case.moments(base);
            first.is_none().then_some(())?;
            has_fault |= case.has_fault();
            match run_case(base, &mut check, &mut case, &mut |swarm| {
                swarm.facts().iter().for_each(|record| moments.add(record))
            }) {
                Ok(()) => Some(Outcome { case, broken: Vec::new(), moments }),
                Err(failed) => first.replace((case, failed)).and(None),
            }
        };
        let report = search(base, 1, self.runs as usize, &mut |cases| {
            cases.into_iter().filter_map(&mut run).collect()
        });
        match first {
            Some(first) => {
                let (case, failed) = check.shrink(
                    first,
                    |case| simpler(base, case),
                    |check, case| run_case(base, check, case, &mut |_| ()),
                );
                // After another failure, nobody has looked whether the services recover in less time.
                let case = if matches!(failed.failure, RunFailure::Expectations(_)) {
                    case
                } else {
                    with_recovery_time(base, case)
                };
                Err(failed.in_file(&base.text(&case)))
            }
            None if report.levels.is_empty() => {
                Err(RunFailure::NothingToCheck("the bounds leave no fault or command to try".to_owned())
                    .into())
            }
            None if !self.bounds.faults.is_empty() && !has_fault => {
                Err(Check::without_faults(&self.bounds.faults))
            }
            None => check.finish(coverage(&report.levels)),
        }
    }
}

/// The case with all the time that services get to recover, if they are expected to.
fn with_recovery_time(base: &Base, case: Case) -> Case {
    (0..base.survival.len()).find_map(|need| base.with_long_timeout(&case, need)).unwrap_or(case)
}

/// If a service has not recovered, the case gets much more time, and runs again.
fn run_case(
    base: &Base,
    check: &mut Check<'_>,
    case: &mut Case,
    observe: &mut dyn FnMut(&Cluster),
) -> Result<(), Failed> {
    let scenario = base.read(&base.text(case));
    let outcome = check.run(&scenario, observe);
    let Err(Failed { failure: RunFailure::Expectations(failed), .. }) = &outcome else { return outcome };
    let mut broken = scenario
        .expectations
        .iter()
        .enumerate()
        .filter(|(_, expectation)| failed.iter().any(|unmet| unmet.at == expectation.at));
    let Some(longer) = broken.find_map(|(index, _)| base.with_long_timeout(case, index)) else {
        return outcome;
    };
    *case = longer;
    check.run(&base.read(&base.text(case)), &mut |_| ())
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

/// Each step is aimed by a run of those before it, without a harness.
impl Strategy for CasesAround {
    type Tree = CaseAroundTree;
    type Value = CaseAround;

    fn new_tree(&self, runner: &mut TestRunner) -> NewTree<Self> {
        let base = Arc::clone(self.base());
        let mut case = Case::default();
        let mut random = Stream::named(any::<u64>().new_tree(runner)?.current(), "case-around");
        for _ in 0..=random.below(self.bounds.steps as u64) {
            let mut next: Vec<Case> = base.next(&case, &base.run(&case).moments).collect();
            if !next.is_empty() {
                case = next.swap_remove(random.below(next.len() as u64) as usize);
            }
        }
        // A strategy does not learn how a run ends, so services always get all their time to recover.
        let case = with_recovery_time(&base, case);
        Ok(CaseAroundTree { base, cases: Greedy::new(case) })
    }
}
