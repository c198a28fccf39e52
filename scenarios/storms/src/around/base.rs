//! The scenario that a search begins with, and the cases that it makes of it.
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use scenarios_core::edit::{self, yaml};
use scenarios_core::internal::work;
use scenarios_core::runner::{self, RunOptions, Verdict};
use scenarios_core::{Scenario, ScenarioErrors, When};
use serde_json::Value;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::record::Keep;

use super::moments::{Aim, Moment, Moments};
use super::own_run::{second, started, targets};
use super::step::{Bounds, Step, Targets};
use super::survival::{Need, Survival};

/// Seconds that a run goes on after its last repair, besides twice the time that its services took to start.
const SETTLE: u64 = 120;
/// Before a service is said not to recover, it gets so many seconds.
const PATIENCE: u64 = 3_600;
/// Seconds after a repair at which a cluster is taken to be calm again.
const CALM_AGAIN: u64 = 30;

/// Steps follow the start of so many groups of services, and that of the last one.
const STARTS_MAX: usize = 3;

/// So many spans of expectations can get a moment of their own.
const SPANS_MAX: usize = 8;

/// Reads the text of a scenario with the files that it refers to.
pub type Parse = Arc<dyn Fn(&str) -> Result<Scenario, ScenarioErrors> + Send + Sync>;

/// What the cases expect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Properties {
    /// What the file does. Runs end when it does.
    OfFile,
    /// The same, and claims of a harness. Runs go on until they have settled.
    OfFileAndHarness,
    /// Only the claims of a harness.
    OfHarness,
    /// That its services [survive](Survival), instead of what it expects.
    Survival,
}

/// The steps that are added to the scenario, in order of time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    pub(super) steps: Vec<Step>,
    /// True if its services get [`PATIENCE`].
    pub(super) is_patient: bool,
}

impl Case {
    pub(super) fn of(steps: Vec<Step>) -> Self {
        Case { steps, is_patient: false }
    }

    /// The number of its steps, without their repairs.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.steps.len()
    }

    /// False if all its steps are commands.
    #[must_use]
    pub fn has_fault(&self) -> bool {
        self.steps.iter().any(Step::is_fault)
    }

    /// Collects the moments of its run at which another step can follow.
    #[must_use]
    pub fn moments(&self, base: &Base) -> Moments {
        Moments::after(self.steps.last().map_or(base.calm, |step| step.at))
    }
}

/// What the run of a case has shown.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The case as it was run.
    pub case: Case,
    /// The numbers of the properties that it breaks, in order.
    pub broken: Vec<usize>,
    /// Where another step can be aimed.
    pub moments: Moments,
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
    properties: Properties,
    is_stack: bool,
    /// What the cases expect instead of the file, if that is their survival.
    pub survival: Vec<Survival>,
    targets: Targets,
    /// The second of the earliest step: the first services have started then.
    pub calm: u64,
    /// That one, and such seconds for services that are created later.
    starts: Vec<u64>,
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
        let ready = scenario.expectations.iter().filter_map(|own| {
            if let When::By(time) | When::Always(time, _) = own.when { Some(second(time)) } else { None }
        });
        let jobs_end = second(scenario.setup.until);
        let ready = ready.filter(|time| is_stack && *time < jobs_end).max();
        let is_rewritten = is_stack || matches!(properties, Properties::OfHarness | Properties::Survival);
        let mut file = edit::value(text).unwrap_or_default();
        if let Some(keys) = file.as_object_mut().filter(|_| is_rewritten) {
            keys.shift_remove("expect");
            let timeline = keys.get_mut("timeline").and_then(Value::as_array_mut);
            timeline
                .into_iter()
                .for_each(|entries| entries.retain(|entry| !is_stack || entry["traffic"].is_null()));
        }
        let text = if is_rewritten { yaml::file(&file) } else { text.to_owned() };
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let run = runner::run_for_story(&parse(&text)?, options, &mut runner::NoRunObserver);
        let mut started = started(&run);
        started.values_mut().for_each(|own| *own = ready.unwrap_or(0).max(*own));
        let mut starts: Vec<u64> = BTreeSet::from_iter(started.values().copied()).into_iter().collect();
        if starts.len() > STARTS_MAX {
            starts.drain(STARTS_MAX..starts.len() - 1);
        }
        starts.extend(starts.is_empty().then_some(2));
        let calm = starts[0];
        let expected =
            scenario.expectations.iter().map(|own| own.when.last().unwrap_or(scenario.setup.until));
        let base = Base {
            last: if properties == Properties::OfFile { expected.max().map_or(0, second) } else { u64::MAX },
            survival: if properties == Properties::Survival {
                Survival::all(&run, &started, bounds.are_repaired)
            } else {
                Vec::new()
            },
            targets: targets(&run, &started),
            work: work(&run.simulation),
            text,
            parse,
            scenario,
            bounds,
            properties,
            is_stack,
            calm,
            starts,
        };
        // What fails for any case is an error of the file, and not a defect of the search.
        let any = base.next(&Case::default(), &Moments::after(0)).next().unwrap_or_default();
        (base.parse)(&base.try_text(&any)?)?;
        Ok(base)
    }

    /// The same, with steps just after a time too: claims that begin then do not see what earlier steps do for a while.
    #[must_use]
    pub fn with_start(mut self, time: SimTime) -> Self {
        let at = second(time) + 1;
        if let Err(place @ 1..) = self.starts.binary_search(&at) {
            self.starts.insert(place, at);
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

    fn try_text(&self, case: &Case) -> Result<String, ScenarioErrors> {
        let settle = match self.properties {
            Properties::OfFile => 0,
            _ if case.is_patient => PATIENCE + 2 * self.calm,
            Properties::OfFileAndHarness | Properties::OfHarness | Properties::Survival => {
                SETTLE + 2 * self.calm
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
            .fold(self.targets.last_second(&case.steps), u64::max);
        let end = self.scenario.setup.until.max(SimTime::ZERO + SimDuration::from_secs(last + settle));
        let (name, mut text) = (&self.scenario.name, self.text.clone());
        if self.properties == Properties::Survival {
            let expect = self.survival.iter().map(|own| own.expectation(second(end))).collect();
            text += &yaml::entry("expect", &Value::Array(expect));
        }
        let end = if self.properties == Properties::Survival { SimTime::from_secs(second(end)) } else { end };
        edit::with_end(&edit::with_entries(&text, name, &self.targets.entries(&case.steps))?, name, end)
    }

    /// The scenario file of a case.
    #[must_use]
    pub fn text(&self, case: &Case) -> String {
        self.try_text(case).unwrap_or_else(|errors| panic!("the file could be edited before, but:\n{errors}"))
    }

    /// Reads the file of a case, perhaps with further entries.
    #[must_use]
    pub fn read(&self, text: &str) -> Scenario {
        let mut scenario =
            (self.parse)(text).unwrap_or_else(|errors| panic!("a case is a valid scenario, but:\n{errors}"));
        // Their lines are not those of the user's file.
        scenario.expectations.iter_mut().for_each(|own| own.at.file = "case.yaml".to_owned());
        scenario
    }

    /// A line for each step of a case.
    #[must_use]
    pub fn words(&self, case: &Case) -> Vec<String> {
        case.steps.iter().map(|step| self.targets.words(step, &case.steps)).collect()
    }

    /// Runs a case. Its properties are the expectations of its file.
    #[must_use]
    pub fn run(&self, case: &Case) -> Outcome {
        let mut moments = case.moments(self);
        let run = runner::run(&self.read(&self.text(case)), RunOptions::default(), &mut moments);
        let failed = run.judgements.iter().enumerate().filter(|(_, own)| own.verdict == Verdict::Failed);
        Outcome { case: case.clone(), broken: failed.map(|(index, _)| index).collect(), moments }
    }

    /// The same case with much more time, if a property says that a service does not recover.
    #[must_use]
    pub fn with_patience(&self, case: &Case, property: usize) -> Option<Case> {
        let is_recovery = matches!(self.survival.get(property)?.need, Need::Recovery(_));
        (is_recovery && !case.is_patient).then(|| Case { is_patient: true, ..case.clone() })
    }

    /// All cases that have one step more than one whose run has offered these moments.
    pub fn next<'a>(&'a self, case: &'a Case, offered: &Moments) -> impl Iterator<Item = Case> + use<'a> {
        let mut moments: Vec<Moment> = match case.steps.last() {
            None => self.starts.iter().map(|at| (*at, Aim::Calm)).collect(),
            Some(last) => {
                let over = case.steps.iter().map(Step::end).max().filter(|end| *end < u64::MAX);
                let aim = if last.lasts.is_some() { Aim::Afterwards } else { Aim::Calm };
                let calm = over.map_or((last.at + CALM_AGAIN * 2, Aim::Calm), |end| (end + CALM_AGAIN, aim));
                vec![(last.at + 1, Aim::Together), calm]
            }
        };
        for moment in &offered.found {
            if moments.iter().all(|(at, _)| *at != moment.0) {
                moments.push(*moment);
            }
        }
        // What must hold for a time gets a step within that time.
        let is_kept =
            matches!(self.properties, Properties::OfFile | Properties::OfFileAndHarness) && !self.is_stack;
        let spans = self.scenario.expectations.iter().filter_map(|own| {
            let (When::Always(from, to) | When::Never(from, to) | When::Over(from, to)) = own.when else {
                return None;
            };
            Some(second(from).max(self.calm)..second(to))
        });
        let most = moments.len() + SPANS_MAX;
        for span in spans.filter(|span| is_kept && case.steps.is_empty() && !span.is_empty()) {
            if moments.len() < most && moments.iter().all(|(at, _)| !span.contains(at)) {
                moments.push((span.start, Aim::Calm));
            }
        }
        let steps = moments.into_iter().filter(|(at, _)| *at < self.last);
        let steps = steps.flat_map(|moment| self.targets.steps(&self.bounds, &case.steps, moment));
        steps.map(|step| Case::of(case.steps.iter().copied().chain([step]).collect()))
    }
}
