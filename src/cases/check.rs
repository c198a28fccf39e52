//! Runs many cases with one harness, and judges what no single run can.
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::mem::discriminant;
use std::panic::{AssertUnwindSafe, catch_unwind};

use rayon::ThreadPoolBuilder;
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use reports::formats::controllers::{CONTROLLER_LINES_MAX, controllers_text};
use reports::locale::Locale;
use reports::plural;
use scenarios::cluster::Trial;
use scenarios::edit;
use serde_json::Map;
use storms::around::{Base, Budget, CaseObserver, Ending, Exercise, Situation, Window};

use super::{Exercised, FaultKind, Situations};
use crate::scenario::Untested;
use crate::{Harness, QueryError, RunFailure, SimTime, secs};

/// How many cases are run by default, as in proptest.
pub(super) const RUNS: usize = 256;

/// What a search has tried without a failure. It prints as `no failure in 256 generated cases`, followed by lines
/// on what they have exercised, and on what they have not tested.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Coverage {
    /// The number of runs.
    pub runs: u64,
    /// For each claim that should hold sometimes, the number of runs in which it did.
    pub reached: BTreeMap<String, u64>,
    /// What the cases have exercised.
    pub exercised: Exercised,
    /// Which situations they have reached, and which never. Empty after a search of [processes](Harness::process).
    pub situations: Situations,
    /// What no case has tested. It fails a strict check, and one that has tested nothing.
    pub untested: Vec<Untested>,
    tried: String,
}

impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no failure in {}", self.tried)?;
        if let count @ 1.. = self.untested.len() as u64 {
            write!(f, ", but {count} {} not tested", plural(count, "item was", "items were"))?;
        }
        self.reached.iter().try_for_each(|(name, runs)| write!(f, "; `{name}` held in {runs}"))?;
        write!(f, "\n{}", self.exercised)?;
        if self.situations != Situations::default() {
            write!(f, "\n{}", self.situations)?;
        }
        self.untested.iter().try_for_each(|entry| write!(f, "\nNot tested: {entry}"))
    }
}

/// Why a search has failed. It prints the failure, and then the scenario file.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct CheckFailure {
    /// What is wrong.
    pub failure: Box<RunFailure>,
    /// The text of the smallest scenario that shows it. The key `counterexample` names the claim, and whether a policy is needed.
    /// The timeline has the commands of [`Harness::controller`], except after a wrong command, a panic or two runs that differ; a harness
    /// with controllers leaves them out. Of a [process](Harness::process), it has only the faults.
    /// None if no single case is to blame.
    pub scenario: Option<String>,
    /// When the only step of that scenario does harm, if it is aimed at something.
    pub(super) window: Option<Box<Window>>,
    /// The requests of the processes in that scenario, and what qualifies the finding, as lines.
    pub(super) remarks: String,
}

impl fmt::Display for CheckFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.failure.to_string().trim_end())?;
        if let Some(window) = &self.window {
            write!(f, "\nThe added step is {window}.")?;
        }
        if !self.remarks.is_empty() {
            write!(f, "\n{}", self.remarks.trim_end())?;
        }
        self.scenario.iter().try_for_each(|text| write!(f, "\nThe smallest scenario that shows it:\n{text}"))
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for CheckFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\n{self}")
    }
}

impl std::error::Error for CheckFailure {}

impl CheckFailure {
    /// Adds the variables that repeat the search, if it has any.
    pub(super) fn repeated_by(mut self, variables: Option<String>) -> Self {
        self.remarks.extend(variables.map(|variables| format!("To repeat this search, set {variables}\n")));
        self
    }
}

impl From<RunFailure> for CheckFailure {
    fn from(failure: RunFailure) -> Self {
        CheckFailure { failure: Box::new(failure), scenario: None, window: None, remarks: String::new() }
    }
}

/// The failure of one run, with what its controllers have sent.
pub(super) struct Failed {
    pub(super) failure: RunFailure,
    /// Adds these commands to a file.
    pub(super) trial: Option<Box<Trial>>,
}

impl Failed {
    /// A smaller case counts only if it fails for the same reason.
    pub(super) fn is_like(&self, other: &RunFailure) -> bool {
        match (&self.failure, other) {
            (RunFailure::Invariant(failure), RunFailure::Invariant(other)) => {
                failure.invariant == other.invariant
            }
            (failure, other) => discriminant(failure) == discriminant(other),
        }
    }

    pub(super) fn in_file(self, text: &str, harness: &Harness) -> CheckFailure {
        let Failed { mut failure, trial } = self;
        if is_mistake_of_test(&failure) {
            return failure.into();
        }
        let mut text = with_needs(&harness.declared_in(text), &failure, harness);
        let entries = trial.as_ref().map_or(&[][..], |trial| &trial.entries);
        if let (RunFailure::Invariant(broken), Some(trial)) = (&mut failure, &trial) {
            broken.controller_commands.clear();
            if broken.time > trial.cluster.now() {
                let end = SimTime::ZERO + secs(broken.time.since(SimTime::ZERO).as_secs() + 1);
                text = edit::with_end(&text, "", end).expect("the file of a case can be edited");
            }
        }
        let scenario = edit::with_entries(&text, "", entries).expect("the file of a case can be edited");
        let logs = trial.as_ref().map_or(&[][..], |trial| trial.cluster.controller_logs());
        let remarks = controllers_text(logs, CONTROLLER_LINES_MAX, Locale::ENGLISH).to_string();
        CheckFailure { failure: Box::new(failure), scenario: Some(scenario), window: None, remarks }
    }
}

/// The file of a counterexample, with the claim that it breaks and whether it needs a policy.
fn with_needs(text: &str, failure: &RunFailure, harness: &Harness) -> String {
    let mut needs = Map::new();
    if let RunFailure::Invariant(broken) = failure {
        needs.insert("claim".to_owned(), broken.invariant.clone().into());
        needs.insert("at".to_owned(), broken.time.to_string().into());
    }
    if harness.has_policy() {
        needs.insert("policy".to_owned(), true.into());
    }
    if needs.is_empty() {
        text.to_owned()
    } else {
        edit::with_key(text, "counterexample", &edit::yaml::inline(&needs.into()))
    }
}

/// True if no single case is to blame.
fn is_mistake_of_test(failure: &RunFailure) -> bool {
    matches!(failure, RunFailure::UnknownName(_) | RunFailure::NothingToCheck(_) | RunFailure::Controller(_))
}

/// Makes a search with a thread for each core, and with the budget of the environment, or else so many runs.
pub(super) fn on_all_cores(
    runs: usize,
    search: impl FnOnce(Budget) -> Result<Coverage, CheckFailure> + Send,
) -> Result<Coverage, CheckFailure> {
    let budget = Budget::from_environment(runs).map_err(RunFailure::NothingToCheck)?;
    // What threads print goes to the test that has started them, so each search starts its own.
    ThreadPoolBuilder::new().build().expect("threads can be started").install(|| search(budget))
}

/// Calls code of the user, whose panic is a failure.
pub(super) fn attempt<T>(run: impl FnOnce() -> T) -> Result<T, Failed> {
    catch_unwind(AssertUnwindSafe(run)).map_err(|panic| {
        let text =
            panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
        Failed { failure: RunFailure::Panic(text.unwrap_or_default().to_owned()), trial: None }
    })
}

/// The trial, if it has passed.
pub(super) fn judged(mut trial: Trial) -> Result<Trial, Failed> {
    match trial.failure.take() {
        None => Ok(trial),
        Some(failure) => Err(Failed { failure, trial: Some(Box::new(trial)) }),
    }
}

/// Takes the first simpler case that fails alike, until there is none.
pub(super) fn shrink_failure<T: Send>(
    mut smallest: (T, Failed),
    simpler: impl Fn(&T) -> Vec<T>,
    run: impl Fn(&mut T) -> Result<(), Failed> + Sync,
) -> (T, Failed) {
    while !is_mistake_of_test(&smallest.1.failure) {
        let failure = &smallest.1.failure;
        let failing = simpler(&smallest.0).into_par_iter().find_map_first(|mut case| {
            let failed = run(&mut case).err().filter(|candidate| candidate.is_like(failure))?;
            Some((case, failed))
        });
        let Some(smaller) = failing else { break };
        smallest = smaller;
    }
    smallest
}

/// What a search keeps of a run that has passed.
pub(super) struct Passed {
    pub(super) sightings: Sightings,
    pub(super) exercise: Exercise,
    pub(super) situations: Vec<Situation>,
}

impl Passed {
    /// `base` is the scenario around which the search goes, if there is one.
    pub(super) fn of(trial: &Trial, observer: CaseObserver, base: Option<&Base>) -> Self {
        let of_file = || base.into_iter().flat_map(|base| base.hint_periods(&trial.judgements));
        let hints = of_file().chain(trial.reached.iter().map(|(_, held)| held));
        let situations = observer.situations(hints, trial.cluster.now());
        let mut end = Ending::of(trial.cluster.objects()).with_hints(of_file());
        end.controllers = trial.cluster.effective_controllers();
        Passed {
            sightings: Sightings::of(trial),
            exercise: Exercise { steps: observer.steps, end },
            situations,
        }
    }
}

/// What one run adds to the questions that only all runs together can answer.
pub(super) struct Sightings {
    /// For each claim that should hold sometimes, whether it has.
    reached: Vec<(String, bool)>,
    absent: Vec<(String, QueryError)>,
    present: Vec<String>,
}

impl Sightings {
    pub(super) fn of(trial: &Trial) -> Self {
        Sightings {
            reached: trial.reached.iter().map(|(name, held)| (name.clone(), held.has_held())).collect(),
            absent: trial.absent.clone(),
            present: trial.cluster.objects().services().map(|(_, service)| service.name.clone()).collect(),
        }
    }
}

/// The runs so far.
pub(super) struct Check<'a> {
    pub(super) harness: &'a Harness,
    runs: u64,
    /// By the place of each claim, since names can repeat.
    reached: BTreeMap<(usize, String), u64>,
    /// The services that were asked for in a case that lacks them, and those that any case has had.
    absent: BTreeMap<String, QueryError>,
    present: BTreeSet<String>,
}

impl<'a> Check<'a> {
    pub(super) fn new(harness: &'a Harness, has_expectations: bool) -> Result<Self, CheckFailure> {
        if !has_expectations && !harness.checks_anything() {
            return Err(RunFailure::NothingToCheck(
                "the harness has no claim, and the cases have no expectation".to_owned(),
            )
            .into());
        }
        Ok(Check {
            harness,
            runs: 0,
            reached: BTreeMap::new(),
            absent: BTreeMap::new(),
            present: BTreeSet::new(),
        })
    }

    /// A test of faults is empty if none of them has a target.
    pub(super) fn without_faults(kinds: &[FaultKind]) -> CheckFailure {
        let reason = format!(
            "no case can have a fault of {kinds:?}: allow more hosts or managers, or say `faults(&[])` to test without faults"
        );
        RunFailure::NothingToCheck(reason).into()
    }

    /// Counts a run.
    pub(super) fn count(&mut self, Sightings { reached, absent, present }: Sightings) {
        self.runs += 1;
        for (place, (name, has_held)) in reached.into_iter().enumerate() {
            *self.reached.entry((place, name)).or_default() += u64::from(has_held);
        }
        self.absent.extend(absent);
        self.present.extend(present);
    }

    /// All cases have passed. `tried` says which they were.
    pub(super) fn finish(
        self,
        tried: String,
        exercised: Exercised,
        situations: Situations,
        untested: Vec<Untested>,
        fails_if_untested: bool,
    ) -> Result<Coverage, CheckFailure> {
        let unknown = self.absent.into_iter().find(|(name, _)| !self.present.contains(name));
        let unreached = self.reached.iter().find(|(_, runs)| **runs == 0);
        let mistake = unknown
            .map(|(_, error)| RunFailure::UnknownName(error))
            .or(unreached.map(|((_, name), _)| RunFailure::NeverReached(name.clone())))
            .or((fails_if_untested && !untested.is_empty()).then(|| RunFailure::NotTested(untested.clone())));
        mistake.map_or(
            Ok(Coverage {
                runs: self.runs,
                reached: self.reached.into_iter().map(|((_, name), runs)| (name, runs)).collect(),
                exercised,
                situations,
                untested,
                tried,
            }),
            |failure| Err(failure.into()),
        )
    }
}
