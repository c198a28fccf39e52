//! A trial of `run`: the scenario with some rules applied, as its author would edit the files.
mod image_keys;

use reports::analysis::fix::{FixAction, FixStep};
use scenarios::Scenario;
use scenarios::maintenance::has_rounds;
use scenarios::runner::further::{Purpose, variant};
use scenarios::runner::progress::WithoutRepetitions;
use sim_core::kernel::SimDuration;
use sim_core::model::TrafficId;
use sim_core::model::setup::Stimulus;
use sim_core::record::Keep;

use crate::change::{Change, Syntax};
use crate::draft::Draft;
use crate::fix;
use crate::harm::RunHarm;
use crate::rules::pace::in_order;
use crate::rules::{RULES, Rule};

/// With each further seed, faults come this much later. A seed alone leaves them at the same point of a command, a poll or a request.
const FAULT_SHIFT: SimDuration = SimDuration::from_millis(430);

/// One rule, applied to one service and its clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    /// Its index in [`RULES`].
    pub(crate) rule: usize,
    /// Which of the values of the rule it takes.
    pub(crate) variant: usize,
    pub(crate) service: String,
    /// The index of the evidence of the service.
    pub(crate) evidence: usize,
    /// The sources whose requests it may save.
    pub(crate) sources: Vec<TrafficId>,
    /// What the record says for it.
    pub(crate) relevance: Relevance,
}

/// How strongly the record of a run suggests a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relevance {
    None,
    /// It is known to help against a way in which requests have failed.
    Failure,
    /// The table of repairs has it for a recorded obstacle.
    Obstacle,
}

/// A scenario with one or more changes that concern one service, or the cluster.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The changes in words, such as `--update-order start-first for web`.
    pub with: String,
    /// The service, or the one whose clients change. Empty for the cluster.
    pub service: String,
    /// The changes as the user would make them.
    pub fix: Vec<FixStep>,
    /// The changed scenario.
    pub scenario: Scenario,
    pub(crate) steps: Vec<Step>,
}

/// One run of a scenario, which may be changed.
#[derive(Clone, Copy)]
pub struct TrialRun<'a> {
    /// The changes in words. None if there are none.
    pub with: Option<&'a str>,
    pub(crate) scenario: &'a Scenario,
    /// 0 for the seed of the scenario, 1 for the next seed, and so on.
    pub(crate) seed_number: u64,
    /// The work of the first run.
    pub(crate) first_work: u64,
}

impl Trial {
    /// The scenario of a draft to which steps have made these changes. None if they cannot be written into the files.
    pub(crate) fn new(
        scenario: &Scenario,
        steps: &[Step],
        draft: Draft,
        changes: &[(Syntax, Change)],
    ) -> Option<Self> {
        let service = steps.first()?.service.clone();
        let later =
            if draft.overrules_commands { ", also where later commands set another value" } else { "" };
        let with = describe(changes, &service) + &image_keys::describe(&scenario.setup, &draft) + later;

        let mut fix = fix::steps(scenario, &draft)?;
        if fix.is_empty() {
            fix.push(FixStep { action: FixAction::Other(with.clone()), edits: Vec::new() });
        }
        Some(Trial {
            with,
            service,
            fix,
            scenario: Scenario { setup: draft.setup, ..scenario.clone() },
            steps: steps.to_vec(),
        })
    }

    /// The least relevance of its rules that are meant to save requests. None if it has no such rule, or only ones that also repair
    /// a recorded obstacle. If such a rule prevents other harm, that is by the chance of another timing.
    pub(crate) fn only_for_requests(&self) -> Option<Relevance> {
        let for_requests = self.steps.iter().filter(|step| !RULES[step.rule].prevents.is_empty());
        for_requests.map(|step| step.relevance).filter(|relevance| *relevance < Relevance::Obstacle).min()
    }

    /// True if the table of repairs has one of its rules for a recorded obstacle.
    pub(crate) fn repairs_obstacle(&self) -> bool {
        self.steps.iter().any(|step| step.relevance == Relevance::Obstacle)
    }

    /// The rules that it applies.
    pub fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.steps.iter().map(|step| &RULES[step.rule])
    }

    /// Of two changes that help equally, the lighter one is preferred.
    pub(crate) fn weight(&self) -> usize {
        self.rules().map(|rule| rule.weight).sum()
    }

    /// True if it changes nothing of one service alone.
    pub(crate) fn is_of_cluster(&self) -> bool {
        !self.fix.iter().any(|step| {
            matches!(step.action, FixAction::Service { .. } | FixAction::Clients { .. } | FixAction::Other(_))
        })
    }
}

impl TrialRun<'_> {
    /// Runs it and measures its harm. None if that takes much more work than the first run.
    #[must_use]
    pub fn run(self) -> Option<RunHarm> {
        let mut scenario = variant(self.scenario, self.seed_number);
        // The steps of maintenance wait for each other.
        let may_shift = !has_rounds(&scenario.setup);
        for entry in &mut scenario.setup.timeline {
            if may_shift && matches!(entry.stimulus, Stimulus::Fault(_) | Stimulus::Healing { .. }) {
                entry.at += FAULT_SHIFT.times(self.seed_number);
            }
        }
        scenario.setup.timeline = in_order(&scenario.setup.timeline);

        let outcome =
            Purpose::Advice.run(&scenario, Keep::Facts, self.first_work, &mut WithoutRepetitions)?;
        Some(RunHarm::of(&outcome))
    }
}

/// Changes as a list: `A, B and C for web`. If a change names a service of its own, each of the others does too.
fn describe(changes: &[(Syntax, Change)], service: &str) -> String {
    let each_names_it = changes.iter().any(|(_, change)| change.named_service().is_some());
    let last_implied = changes.iter().rposition(|(_, change)| change.implies_service()).unwrap_or(0);

    let mut texts = Vec::new();
    for (index, (syntax, change)) in changes.iter().enumerate() {
        let is_named = (each_names_it || index == last_implied) && !service.is_empty();
        texts.push(change.text(*syntax, is_named.then_some(service)));
    }
    reports::phrases::joined(&texts, "and")
}
