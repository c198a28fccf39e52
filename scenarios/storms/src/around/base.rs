//! The scenario that a search begins with, and the cases that it makes of it.
use std::fmt;
use std::sync::Arc;

use reports::analysis::untested::Untested;
use scenarios::budget::work;
use scenarios::edit::{self, yaml};
use scenarios::runner::{self, RunOptions, RunOutcome, StateHashes, Verdict};
use scenarios::sites::{SiteList, sites_of_cluster};
use scenarios::{Cluster, Scenario, ScenarioErrors, When};
use serde_json::Value;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::model::ServiceId;
use sim_core::record::Keep;
use trials::{DELAY_MAX, Goal, Trial, Unsettled};

use super::case::{Case, ControllerOutcome, Outcome};
use super::changes::Changes;
use super::crash_points::CrashPoints;
use super::exercise::{Ending, Exercise, expectation_lines};
use super::forks::CaseFork;
use super::hints::Hint;
use super::interrupts::{Interrupt, JUST_BEFORE_SECONDS};
use super::moments::{Aim, AimedSecond, Moments};
use super::observer::{CaseObserver, ReferenceObserver};
use super::own_run::{second, started, targets};
use super::search::Reference;
use super::step::{Bounds, LONG_SECONDS, Step, Targets};
use super::survival::{Need, Survival};

/// Seconds that a run goes on after its last repair, besides twice the time that its services took to start.
const SETTLE_SECONDS: u64 = 120;
/// The seconds that a service gets to recover in a harness. No trial can tell when the controllers of a user have finished.
const HARNESS_RECOVERY_SECONDS: u64 = 3_600;
/// Seconds after a repair at which a cluster is taken to be calm again.
const CALM_AGAIN_SECONDS: u64 = 30;

/// Runs of crash points, that go on until they have settled end at a multiple of this, so that many can share their past.
pub(super) const SHARED_END_SECONDS: u64 = 30;

/// How often a case is run until its repairs succeed.
const REPAIR_ATTEMPTS: usize = 6;

/// The most groups of services whose start is followed by steps, besides the last group.
const STARTS_MAX: usize = 3;

/// The most looks of each controller of a harness that get a moment of their own.
const LOOKS_MAX: u64 = 2;

/// The most time spans of expectations that get a moment of their own.
const SPANS_MAX: usize = 8;

/// Reads the text of a scenario with the files that it refers to.
pub type Parse = Arc<dyn Fn(&str) -> Result<Scenario, ScenarioErrors> + Send + Sync>;

/// What the cases expect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Properties {
    /// The expectations of the file. Runs end when the file does.
    OfFile,
    /// The expectations of the file, and the claims of a harness. Runs go on until they have settled.
    OfFileAndHarness,
    /// Only the claims of a harness.
    OfHarness,
    /// The [survival](Survival) of its services, instead of the expectations of the file.
    Survival,
}

impl Case {
    /// Collects the moments of its run at which another step can follow.
    #[must_use]
    pub fn moments(&self, base: &Base) -> Moments {
        Moments::after(self.steps.last().map_or(base.calm, |step| step.at))
    }

    /// Follows its steps through its run.
    #[must_use]
    pub fn observer(&self, base: &Base) -> CaseObserver {
        CaseObserver::default().following(self.steps.iter().map(|step| base.targets.planned(step)))
    }
}

/// A scenario, with what its own run has shown.
#[derive(Clone)]
pub struct Base {
    text: String,
    parse: Parse,
    /// The scenario as it was given.
    pub scenario: Scenario,
    /// Which steps can be added.
    pub bounds: Bounds,
    pub(super) properties: Properties,
    pub(super) is_stack: bool,
    /// What the cases expect instead of the file, if that is their survival.
    pub survival: Vec<Survival>,
    /// The services of which survival asks nothing: jobs, other programs that end with success, and those without replicas.
    pub unchecked: Vec<String>,
    /// The sites at the end of its own run.
    pub sites: SiteList,
    /// What its own run has not tested. Empty if the cases leave out parts of the file.
    pub(super) untested: Vec<Untested>,
    /// Empty unless the cases have the expectations of the file, and no controllers.
    pub(super) hints: Vec<Hint>,
    pub(super) targets: Targets,
    /// The second by which each service has started.
    pub(super) started: SortedMap<ServiceId, u64>,
    /// The second by which the first services have started. Only crash points can be earlier.
    pub calm: u64,
    /// The seconds at which a first step can come: `calm`, and when services that are created later have started.
    starts: Vec<u64>,
    /// The seconds just before the controllers of a harness look at the cluster.
    before_looks: Vec<u64>,
    /// The last second at which a step can still matter.
    last: u64,
    /// The events and requests of its run.
    pub work: u64,
}

impl fmt::Debug for Base {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Base")
            .field("name", &self.scenario.name)
            .field("bounds", &self.bounds)
            .finish_non_exhaustive()
    }
}

impl Base {
    /// Runs the scenario once. With `is_stack`, it is the generated first deployment of a stack, whose requests and
    /// expectations are left out.
    ///
    /// # Errors
    /// If the text is wrong, or has a form that cannot be edited.
    pub fn new(
        text: &str,
        parse: Parse,
        is_stack: bool,
        properties: Properties,
        bounds: Bounds,
    ) -> Result<Self, ScenarioErrors> {
        let scenario = parse(text)?;
        // A counterexample must not change when a base of the scenario does.
        let flat_text = scenario.flat_text();
        let text = flat_text.as_deref().unwrap_or(text);
        let ready = scenario.expectations.iter().filter_map(|expectation| {
            if let When::By(time) | When::Always(time, _) = expectation.when {
                Some(second(time))
            } else {
                None
            }
        });
        let jobs_end = second(scenario.setup.until);
        let ready = ready.filter(|time| is_stack && *time < jobs_end).max();
        let is_rewritten = is_stack || matches!(properties, Properties::OfHarness | Properties::Survival);
        let text = if is_rewritten { without_expectations(text, is_stack) } else { text.to_owned() };
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let is_whole = !is_rewritten || !is_stack && scenario.expectations.is_empty();
        let own = if is_whole { &scenario } else { &parse(&text)? };
        let run = runner::run_for_story(own, options, &mut StateHashes::None);
        let mut started = started(&run);
        started.values_mut().for_each(|start| *start = ready.unwrap_or(0).max(*start));
        let starts = first_step_seconds(started.values().copied().collect());
        let calm = starts[0];
        let expected = scenario
            .expectations
            .iter()
            .map(|expectation| expectation.when.last().unwrap_or(scenario.setup.until));
        let mut base = Base {
            last: if properties == Properties::OfFile { expected.max().map_or(0, second) } else { u64::MAX },
            survival: if properties == Properties::Survival {
                Survival::all(&run, &started, bounds.are_repaired)
            } else {
                Vec::new()
            },
            unchecked: Vec::new(),
            sites: sites_of_cluster(run.simulation.view()),
            untested: if is_whole { run.untested().to_vec() } else { Vec::new() },
            hints: if is_rewritten || !scenario.controllers.is_empty() {
                Vec::new()
            } else {
                Hint::all(&scenario, &run)
            },
            targets: targets(&run, &started),
            work: work(&run.simulation),
            text,
            parse,
            scenario,
            bounds,
            properties,
            is_stack,
            started,
            calm,
            starts,
            before_looks: Vec::new(),
        };
        // What fails for any case is an error of the file, and not a defect of the search.
        let sample_case = base.next(&Case::default(), &Moments::after(0)).next().unwrap_or_default();
        (base.parse)(&base.try_text(&sample_case, base.end(&sample_case))?)?;
        if properties == Properties::Survival {
            base.unchecked = unchecked_services(&run, &base.survival);
        }
        // The first deployment of a stack has no outage of its own to allow for.
        if !base.survival.is_empty() && !is_stack {
            let own_run = runner::run(
                &base.read(&base.text(&Case::default())),
                RunOptions::default(),
                &mut StateHashes::None,
            );
            let about_downtime = base.survival.iter_mut().filter(|survival| survival.need == Need::Replica);
            about_downtime.for_each(|survival| survival.allow_downtime_of(&own_run.recording));
        }
        Ok(base)
    }

    /// Also tries first steps just after `time`: claims that begin then do not see what earlier steps do for a while.
    #[must_use]
    pub fn with_start(mut self, time: SimTime) -> Self {
        let at = second(time) + 1;
        if let Err(place @ 1..) = self.starts.binary_search(&at) {
            self.starts.insert(place, at);
        }
        self
    }

    /// Also tries first steps just before the first looks of controllers that see the cluster at these intervals.
    #[must_use]
    pub fn with_looks(mut self, intervals: &[SimDuration]) -> Self {
        for every in intervals {
            let earliest = SimDuration::from_secs(self.calm + JUST_BEFORE_SECONDS);
            let first = earliest.as_nanos().div_ceil(every.as_nanos());
            let looks = (first..first + LOOKS_MAX).map(|number| SimTime::ZERO + every.times(number));
            let looks = looks.filter(|look| *look < self.scenario.setup.until);
            self.before_looks.extend(looks.map(|look| second(look) - JUST_BEFORE_SECONDS));
        }
        self
    }

    /// The number of properties that [`Base::run`] judges.
    #[must_use]
    pub fn property_count(&self) -> usize {
        if self.properties == Properties::Survival {
            self.survival.len()
        } else {
            self.scenario.expectations.len()
        }
    }

    /// True if the cases have the expectations of the file.
    pub(super) fn keeps_expectations(&self) -> bool {
        matches!(self.properties, Properties::OfFile | Properties::OfFileAndHarness) && !self.is_stack
    }

    /// True if nothing is expected any more at a time.
    pub(super) fn is_too_late(&self, time: SimTime) -> bool {
        time.since(SimTime::ZERO).as_secs() >= self.last
    }

    /// A case with its only step at another time. None if the step is impossible then.
    pub(super) fn moved(&self, case: &Case, time: SimTime) -> Option<Case> {
        let step = case.steps.first()?.moved_to(time);
        let is_possible = !self.is_too_late(time) && self.targets.is_possible(&step, &self.bounds);
        is_possible.then(|| Case { steps: vec![step], change: None, is_guided: false, ..case.unforked() })
    }

    /// An end that leaves a case time to settle.
    pub(super) fn end(&self, case: &Case) -> SimTime {
        let settle = match self.properties {
            Properties::OfFile => 0,
            _ if case.has_long_timeout && case.trial_end.is_none() => {
                HARNESS_RECOVERY_SECONDS + 2 * self.calm
            }
            Properties::OfFileAndHarness | Properties::OfHarness | Properties::Survival => {
                SETTLE_SECONDS + 2 * self.calm
            }
        };
        let timeline = self
            .scenario
            .setup
            .timeline
            .iter()
            .map(|entry| entry.at)
            .filter(|at| *at <= self.scenario.setup.until);
        let last = timeline
            .map(second)
            .chain(self.starts.iter().copied())
            .fold(second(self.targets.last_time(&case.steps)), u64::max);
        // The cases that go on from one moment all get the time of the longest step, so that they can share their past.
        let guided = case.steps.last().filter(|_| case.is_guided && settle > 0);
        let last = guided.map_or(last, |step| last.max(second(step.time()) + LONG_SECONDS));
        let has_to_recover = settle > 0 && case.step_count() > 0 && !self.controllers().is_empty();
        let mut settled =
            if has_to_recover { last.max(second(self.recovered(case, &[]))) } else { last } + settle;
        if case.is_at_point() && self.properties != Properties::OfFile {
            settled = settled.next_multiple_of(SHARED_END_SECONDS);
        }
        self.scenario.setup.until.max(SimTime::from_secs(case.trial_end.unwrap_or(0).max(settled)))
    }

    /// The scenario file with more steps and another end. Fails if the file cannot be edited.
    fn try_text(&self, case: &Case, end: SimTime) -> Result<String, ScenarioErrors> {
        let name = &self.scenario.name;
        let mut text = self.text.clone();
        if self.properties == Properties::Survival {
            let expect = self.survival.iter().map(|survival| survival.expectation(second(end))).collect();
            text += &yaml::entry("expect", &Value::Array(expect));
        }
        let end = if self.properties == Properties::Survival { SimTime::from_secs(second(end)) } else { end };
        text = edit::with_entries(&text, name, &self.targets.entries(&case.steps))?;
        for interrupt in &case.interrupts {
            text = edit::with_entry(&text, name, &interrupt.entry())?;
        }
        edit::with_end(&text, name, end)
    }

    /// The scenario file of a case.
    #[must_use]
    pub fn text(&self, case: &Case) -> String {
        self.edited(case, self.end(case))
    }

    /// What all cases have in common that begin with some steps, and have this end.
    pub(super) fn beginning_with(&self, steps: &[Step], end: SimTime) -> Scenario {
        self.read(&self.edited(&Case::of(steps.to_vec()), end))
    }

    fn edited(&self, case: &Case, end: SimTime) -> String {
        self.try_text(case, end)
            .unwrap_or_else(|errors| panic!("the file could be edited before, but:\n{errors}"))
    }

    /// Reads the file of a case, perhaps with further entries.
    #[must_use]
    pub fn read(&self, text: &str) -> Scenario {
        let mut scenario =
            (self.parse)(text).unwrap_or_else(|errors| panic!("a case is a valid scenario, but:\n{errors}"));
        // Their lines are not those of the user's file.
        scenario.expectations.iter_mut().for_each(|expectation| expectation.at.file = "case.yaml".to_owned());
        scenario
    }

    /// A line for each step of a case.
    #[must_use]
    pub fn words(&self, case: &Case) -> Vec<String> {
        let steps =
            case.steps.iter().map(|step| self.targets.words(step, &case.steps, case.change.as_deref()));
        steps.chain(case.interrupts.iter().map(Interrupt::words)).collect()
    }

    /// Runs a case. Its properties are the expectations of its file. A repair that docker refuses, as during an election, is the
    /// fault of the search, so the case is run again with that repair put off.
    #[must_use]
    pub fn run(&self, case: &Case) -> Outcome {
        let mut case = case.unforked();
        let mut attempts = 1;
        loop {
            if case.has_long_timeout {
                self.extend_by_trial(&mut case);
            }
            let mut observer = case.observer(self);
            let scenario = self.read(&self.text(&case));
            let run = runner::run(&scenario, RunOptions::default(), &mut observer);
            if attempts < REPAIR_ATTEMPTS
                && self.targets.put_off_repairs(&mut case.steps, &observer.failed_commands)
            {
                attempts += 1;
                continue;
            }
            return self.outcome(case, &run, observer, &scenario);
        }
    }

    /// What the run of a case has shown.
    fn outcome(&self, case: Case, run: &RunOutcome, observer: CaseObserver, scenario: &Scenario) -> Outcome {
        let has_failed = |index: &usize| run.judgements[*index].verdict == Verdict::Failed;
        let failed = (0..run.judgements.len()).filter(has_failed);
        let end =
            Ending::of(&run.recording.census).with_untested(run.untested(), &expectation_lines(scenario));
        let end = end.with_hints(self.hint_periods(&run.judgements));
        let (logs, facts) = (run.notes.controllers.clone(), &run.recording.facts);
        Outcome {
            case,
            broken: failed.filter(|index| self.has_to_hold(*index)).collect(),
            situations: observer.situations(self.hint_periods(&run.judgements), scenario.setup.until),
            exercise: Exercise { steps: observer.steps, end },
            controllers: ControllerOutcome::new(logs, &scenario.setup, facts, run.simulation.trace_hash()),
        }
    }

    /// What observes the run without added steps.
    #[must_use]
    pub fn reference_observer(&self) -> ReferenceObserver {
        let moments = Case::default().moments(self);
        ReferenceObserver { case: CaseObserver::default(), moments, changes: Changes::default() }
    }

    /// Runs the scenario without added steps.
    #[must_use]
    pub fn run_reference(&self) -> Reference {
        let mut observer = self.reference_observer();
        let scenario = self.read(&self.text(&Case::default()));
        let run = runner::run(&scenario, RunOptions::default(), &mut observer);
        let outcome = self.outcome(Case::default(), &run, observer.case, &scenario);
        Reference { outcome, moments: observer.moments, points: CrashPoints::new(self, observer.changes) }
    }

    /// Completes the fork of a case, with the outcome of [`Base::run`].
    #[must_use]
    pub fn run_fork(&self, case: Case, CaseFork { run, mut observer }: CaseFork) -> Outcome {
        let scenario = run.scenario().clone();
        let run = run.finish(&mut observer);
        if self.targets.put_off_repairs(&mut case.steps.clone(), &observer.failed_commands) {
            return self.run(&case);
        }
        self.outcome(case, &run, observer, &scenario)
    }

    /// Lets a case go on until its services have all their replicas, or a trial shows that they will not get them.
    fn extend_by_trial(&self, case: &mut Case) {
        case.trial_end = Some(0);
        let scenario = self.read(&self.text(case));
        let until = scenario.setup.until;
        let mut cluster = Cluster::new(Arc::new(scenario.setup), scenario.seed, Keep::Nothing);
        cluster.run_for(until.since(cluster.now()));
        let services = cluster.objects().services();
        let checked =
            services.filter(|(_, service)| self.survival.iter().any(|need| need.service == service.name));
        let watched: Vec<ServiceId> = checked.map(|(id, _)| id).collect();
        let mut trial = Trial::new(cluster.fork_without_traffic()).watching(watched);
        case.is_unfinished =
            trial.wait_for(Goal::CONVERGED.with_deadline(DELAY_MAX)) == Err(Unsettled::TimedOut);
        case.trial_end = Some(second(trial.cluster().now()));
    }

    /// A copy of a case with as much time as its services need, if the property is the recovery of a service. None if it had that time
    /// already.
    #[must_use]
    pub fn with_long_timeout(&self, case: &Case, property: usize) -> Option<Case> {
        let is_recovery = matches!(self.survival.get(property)?.need, Need::Recovery(_));
        (is_recovery && !case.has_long_timeout).then(|| Case { has_long_timeout: true, ..case.unforked() })
    }

    /// All cases that add one step to `case`, at the usual moments and at those that its run has `offered`.
    pub fn next<'a>(&'a self, case: &'a Case, offered: &Moments) -> impl Iterator<Item = Case> + use<'a> {
        let mut moments: Vec<AimedSecond> = match case.steps.last() {
            None => self.starts.iter().map(|at| (*at, Aim::Calm)).collect(),
            Some(last) => {
                let over = case.steps.iter().map(Step::end).max().filter(|end| *end < u64::MAX);
                let aim = if last.lasts.is_some() { Aim::Afterwards } else { Aim::Calm };
                let calm = over.map_or((last.at + CALM_AGAIN_SECONDS * 2, Aim::Calm), |end| {
                    (end + CALM_AGAIN_SECONDS, aim)
                });
                vec![(last.at + 1, Aim::Together), calm]
            }
        };
        let looks = self.before_looks.iter().filter(|_| case.steps.is_empty()).map(|at| (*at, Aim::Tick));
        for moment in offered.found.iter().copied().chain(looks) {
            if moments.iter().all(|(at, _)| *at != moment.0) {
                moments.push(moment);
            }
        }
        // What must hold for a time gets a step within that time.
        let spans = self.scenario.expectations.iter().filter_map(|expectation| {
            let (When::Always(from, to) | When::Never(from, to) | When::Over(from, to)) = expectation.when
            else {
                return None;
            };
            Some(second(from).max(self.calm)..second(to))
        });
        let most = moments.len() + SPANS_MAX;
        for span in
            spans.filter(|span| self.keeps_expectations() && case.steps.is_empty() && !span.is_empty())
        {
            if moments.len() < most && moments.iter().all(|(at, _)| !span.contains(at)) {
                moments.push((span.start, Aim::Calm));
            }
        }
        let steps = moments.into_iter().filter(|(at, _)| *at < self.last);
        let steps = steps.flat_map(|moment| self.targets.steps(&self.bounds, &case.steps, moment));
        steps.map(|step| Case::of(case.steps.iter().copied().chain([step]).collect()))
    }
}

/// The services at the end of a run that have no need.
fn unchecked_services(run: &RunOutcome, needs: &[Survival]) -> Vec<String> {
    let checked: SortedSet<&String> = needs.iter().map(|need| &need.service).collect();
    let services = run.recording.census.services().map(|(_, service)| service);
    let unchecked = services.filter(|service| !service.removed && !checked.contains(&service.name));
    unchecked.map(|service| service.name.clone()).collect()
}

/// The text of a scenario without `expect`, and with `drops_traffic` also without its requests.
fn without_expectations(text: &str, drops_traffic: bool) -> String {
    let mut file = edit::value(text).unwrap_or_default();
    if let Some(keys) = file.as_object_mut() {
        keys.shift_remove("expect");
        if drops_traffic && let Some(timeline) = keys.get_mut("timeline").and_then(Value::as_array_mut) {
            timeline.retain(|entry| entry["traffic"].is_null());
        }
    }
    yaml::file(&file)
}

/// The first few and the last of the seconds by which services have started. Second 2 if there are no services.
fn first_step_seconds(service_starts: SortedSet<u64>) -> Vec<u64> {
    let mut seconds = Vec::from_iter(service_starts);
    if seconds.len() > STARTS_MAX {
        seconds.drain(STARTS_MAX..seconds.len() - 1);
    }
    if seconds.is_empty() { vec![2] } else { seconds }
}
