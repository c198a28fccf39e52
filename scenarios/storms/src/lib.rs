//! Storms: random clusters under random faults, which must recover afterwards.
//!
//! A storm is a generated scenario file: a seed determines its cluster, commands and faults. During the faults, all
//! invariants are checked after every event. Then everything is repaired, and after a fixed time the cluster must be
//! healthy again: one leader, every node that kept its disk is Ready, every service runs as desired, and commands work.
//! A storm that fails is shrunk by delta debugging to the few steps that make it fail. Its result is a
//! normal scenario file, which the caller writes.
pub mod activity;
mod application;
pub mod around;
mod draw;
mod excuse;
mod fault_generator;
mod file;
mod jobs;
mod minimise;
mod plan;
mod programs;
mod scheduling;
mod storm_observer;
mod waiver;
mod zone_outages;

use std::any::Any;
use std::collections::BTreeSet;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

use scenarios::runner::progress::ScenarioRun;
use scenarios::runner::{Judgement, RunOptions, RunOutcome, Verdict};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::invariants::Coverage;
use sim_core::kernel::SimTime;
use sim_core::model::Sabotage;
use sim_core::{Simulation, Violation};

use self::activity::Activity;
pub use self::excuse::Excuse;
use self::plan::Expected;
pub use self::plan::{CONVERGENCE_BOUND, StormPlan};
use self::storm_observer::{StormObserver, no_node_accepts_tasks};
pub use self::waiver::Waiver;

/// A problem found by a storm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// An invariant is violated.
    Violation {
        /// Its name.
        invariant: &'static str,
        /// When it was found.
        time: SimTime,
        /// The details.
        text: String,
    },
    /// An assertion in the simulator failed.
    Assertion {
        /// The approximate time.
        time: SimTime,
        /// Its message.
        text: String,
    },
    /// An expectation for the end of the storm failed.
    Expectation {
        /// The expectation.
        expected: String,
        /// The observed state.
        seen: String,
    },
}

/// A storm that failed.
#[derive(Clone, Debug)]
pub struct StormFailure {
    /// The first problem.
    pub finding: Finding,
    /// The storm, possibly reduced.
    pub plan: StormPlan,
}

/// How a storm ended.
#[derive(Clone, Debug)]
pub struct StormOutcome {
    /// The storm, if it failed.
    pub failure: Option<StormFailure>,
    /// What did not recover in time, and is allowed because the real system does the same.
    pub excuses: BTreeSet<Excuse>,
}

/// How a storm ended, and what was checked.
#[derive(Clone, Debug)]
pub struct StormReport {
    /// How it ended.
    pub outcome: StormOutcome,
    /// Why some checks did not apply.
    pub waivers: BTreeSet<Waiver>,
    /// The hash of its trace, as far as it ran.
    pub trace_hash: u64,
    /// What the invariants of scheduling have met.
    pub coverage: Coverage,
    /// What has happened in it.
    pub activity: Activity,
}

/// Generates the basic storm of a seed and runs it. Returns it if it fails.
#[must_use]
pub fn run(seed: u64, minutes: u32, sabotage: Sabotage) -> Option<StormFailure> {
    outcome(seed, minutes, sabotage).failure
}

/// Generates the basic storm of a seed and runs it.
#[must_use]
pub fn outcome(seed: u64, minutes: u32, sabotage: Sabotage) -> StormOutcome {
    report(seed, minutes, sabotage).outcome
}

/// Like [`outcome`], and says what was checked.
#[must_use]
pub fn report(seed: u64, minutes: u32, sabotage: Sabotage) -> StormReport {
    report_of(StormPlan::drawn(seed, minutes), sabotage)
}

/// Runs any storm, and says what was checked.
#[must_use]
pub fn report_of(plan: StormPlan, sabotage: Sabotage) -> StormReport {
    let Observed { findings, excuses, waivers, trace_hash, coverage, activity } =
        observe(&plan, sabotage, |_| true);
    let failure = findings.into_iter().next().map(|finding| StormFailure { finding, plan });
    StormReport { outcome: StormOutcome { failure, excuses }, waivers, trace_hash, coverage, activity }
}

impl StormFailure {
    /// Reduces the storm to the steps that make it fail. This takes one run for each attempt to remove something.
    #[must_use]
    pub fn minimised(self, sabotage: Sabotage) -> StormFailure {
        let plan = minimise::minimise(self.plan, &self.finding, sabotage);
        StormFailure { plan, ..self }
    }
}

/// Runs a storm until the first problem, and returns it.
#[must_use]
pub fn first_finding(plan: &StormPlan, sabotage: Sabotage) -> Option<Finding> {
    observe(plan, sabotage, |_| true).findings.into_iter().next()
}

/// Runs a storm until the invariant with this name is violated, and returns all problems up to then.
#[must_use]
pub fn findings_until(plan: &StormPlan, invariant: &str, sabotage: Sabotage) -> Vec<Finding> {
    observe(plan, sabotage, |violation| violation.invariant == invariant).findings
}

/// What a storm showed.
#[derive(Default)]
struct Observed {
    findings: Vec<Finding>,
    excuses: BTreeSet<Excuse>,
    waivers: BTreeSet<Waiver>,
    trace_hash: u64,
    coverage: Coverage,
    activity: Activity,
}

impl Observed {
    fn of(simulation: &Simulation) -> Self {
        let coverage = simulation.invariant_coverage().expect("a storm is checked");
        Observed { trace_hash: simulation.trace_hash(), coverage, ..Observed::default() }
    }
}

/// Runs a storm to its end, to a violation for which `is_enough` holds, or to a failed assertion. If a late leader or
/// lost reports may explain a failed expectation, the storm is run once more with more time.
fn observe(plan: &StormPlan, sabotage: Sabotage, is_enough: impl Fn(&Violation) -> bool) -> Observed {
    let text = plan.text();
    let mut scenario = Scenario::parse(&text, "storm", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("a storm is a correct scenario, but:\n{errors}\n{text}"));
    scenario.setup.sabotage = sabotage;
    let mut observer = StormObserver::default();
    observer.activity = Activity::new(plan);
    let options = RunOptions { check: true, ..RunOptions::default() };
    let mut running = ScenarioRun::new(&scenario, options, &mut observer);
    let ended = catch_unwind(AssertUnwindSafe(|| {
        while running.next_slice() && !running.simulation().violations().iter().any(&is_enough) {}
    }));
    let mut findings: Vec<Finding> =
        running.simulation().violations().iter().map(Finding::violation).collect();
    if let Err(payload) = ended {
        findings.push(Finding::assertion(payload.as_ref(), running.simulation().now()));
    }
    if !findings.is_empty() {
        let observed = Observed::of(running.simulation());
        return Observed { findings, activity: observer.activity, ..observed };
    }
    let outcome = running.finish();
    let observed = judge(plan, &outcome, &observer);
    let delay = observer.delay(plan.leader_needed()).filter(|_| !observed.findings.is_empty());
    let Some((delay, rested)) = delay.and_then(|delay| Some((delay, plan.with_rest(delay)?))) else {
        return observed;
    };
    let mut observed = observe(&rested, sabotage, is_enough);
    observed.excuses.insert(delay);
    observed
}

/// Compares the end of a storm with its expectations.
fn judge(plan: &StormPlan, outcome: &RunOutcome, observer: &StormObserver) -> Observed {
    let view = outcome.simulation.view();
    let misreported = observer.misreported_nodes(view);
    let ready = outcome.recording.census.ready() + misreported.down + misreported.old;
    let all_ready = ready == plan.hosts().len() as u64 + misreported.ghosts;
    let nowhere_to_run = misreported.down + misreported.old > 0 && no_node_accepts_tasks(view);
    let gave_up = view.setup().hosts.iter().any(|(host, _)| view.considers_itself_gone(host));
    let mut observed = Observed { activity: observer.activity.clone(), ..Observed::of(&outcome.simulation) };
    observed.findings.extend(outcome.simulation.violations().iter().map(Finding::violation));
    observed.waivers.extend(observer.has_lost_log.then_some(Waiver::LostLog));
    observed.waivers.extend(plan.falls_apart.then_some(Waiver::Split));
    for (expected, judged) in Expected::ALL.into_iter().zip(&outcome.judgements) {
        let has_failed = judged.verdict == Verdict::Failed;
        match expected {
            // A node that wrongly counts as Ready could hide one that is missing.
            Expected::Ready if !all_ready => observed.findings.push(Finding::expectation(judged)),
            _ if !has_failed => {}
            Expected::Ready => observed.excuses.extend(misreported.excuses()),
            _ if nowhere_to_run => observed.excuses.extend(misreported.excuses()),
            Expected::Running | Expected::Command if misreported.ghosts > 0 => {
                observed.excuses.insert(Excuse::StaysReady);
            }
            Expected::Answers if gave_up => {
                observed.excuses.insert(Excuse::ConsidersItselfGone);
            }
            Expected::Leader | Expected::Running | Expected::Answers | Expected::Command => {
                observed.findings.push(Finding::expectation(judged));
            }
        }
    }
    observed
}

impl Finding {
    fn violation(violation: &Violation) -> Self {
        let Violation { invariant, time, .. } = violation;
        Finding::Violation { invariant, time: *time, text: violation.to_string() }
    }

    fn expectation(judged: &Judgement) -> Self {
        Finding::Expectation { expected: judged.expected.clone(), seen: judged.seen.clone() }
    }

    fn assertion(payload: &(dyn Any + Send), time: SimTime) -> Self {
        let text = payload.downcast_ref::<String>().cloned();
        let text = text.or_else(|| payload.downcast_ref::<&str>().map(|text| (*text).to_owned()));
        Finding::Assertion { time, text: text.unwrap_or_default() }
    }

    /// True if the other is the same problem, possibly at another time or with other numbers.
    fn is_like(&self, other: &Finding) -> bool {
        match (self, other) {
            (Finding::Violation { invariant: left, .. }, Finding::Violation { invariant: right, .. }) => {
                left == right
            }
            (Finding::Assertion { text: left, .. }, Finding::Assertion { text: right, .. }) => {
                without_numbers(left).eq(without_numbers(right))
            }
            (Finding::Expectation { expected: left, .. }, Finding::Expectation { expected: right, .. }) => {
                left == right
            }
            _ => false,
        }
    }

    /// When a violation or a failed assertion was found. None for an expectation, which needs the whole storm.
    fn time(&self) -> Option<SimTime> {
        match self {
            Finding::Violation { time, .. } | Finding::Assertion { time, .. } => Some(*time),
            Finding::Expectation { .. } => None,
        }
    }
}

fn without_numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_ascii_digit()).filter(|part| !part.is_empty())
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Finding::Violation { text, .. } => text.fmt(f),
            Finding::Assertion { time, text } => write!(f, "an assertion failed at {time}: {text}"),
            Finding::Expectation { expected, seen } => write!(f, "expected {expected}; saw {seen}"),
        }
    }
}
