//! Finds out whether a tie decided the outcome of a run.
//!
//! Nearly every run has ties, and most are harmless. So the run is repeated with other random choices among equals (a
//! *draw*: `ties: seeded` with another `tie_seed`) and everything else unchanged, and the outcomes are compared.
pub mod outcome;

use reports::locale::Locale;
use reports::{Text, Tone, say};
use serde_json::{Value, json};
use sim_core::kernel::SortedMap;
use sim_core::model::explanation::{PlacementOutcome, WonBy};
use sim_core::model::setup::Ties;
use sim_core::model::{Subject, TaskId};

use self::outcome::{Aspect, Outcome};
use crate::Scenario;
use crate::budget::work;
use crate::runner::further::Purpose;
use crate::runner::{NoRunObserver, RunOutcome};
use crate::words::{Words, words};

/// Fewer draws would miss too much to be worth their time.
const DRAWS_MIN: usize = 3;

/// The part of the outcome that is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Verdicts, lost requests, and what happens to services.
    Run,
    /// Only the verdicts of expectations. The first run need not have kept its facts.
    Expectations,
    /// What concerns one subject of the first run; for a task, also its node.
    Subject(Subject),
}

/// The draws that are to be compared with a run.
#[derive(Debug)]
pub struct TieCheck<'a> {
    scenario: &'a Scenario,
    work: u64,
    first: Outcome,
    tie_seeds: Vec<u64>,
    /// What the scheduler has recorded about a tie, for runs that are too large to repeat.
    recorded: Option<Words>,
}

/// How one draw differs from the first run.
#[derive(Debug)]
pub struct Draw {
    tie_seed: u64,
    differences: SortedMap<Aspect, Words>,
}

/// What the ties of a run have decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TieEffects {
    /// The number of draws that were compared.
    draws: usize,
    /// The most important one first.
    effects: Vec<Effect>,
}

/// One part of the outcome that differs in some draws.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Effect {
    kind: &'static str,
    /// What happens instead in the first of these draws, as a clause.
    instead: Words,
    tie_seeds: Vec<u64>,
}

impl<'a> TieCheck<'a> {
    /// Plans the draws for a finished run, which must have kept its facts. There are none if it had no tasks, was large, or has controllers.
    #[must_use]
    pub fn new(scenario: &'a Scenario, run: &RunOutcome, scope: Scope) -> Self {
        let work = work(&run.simulation);
        let affordable = Purpose::Ties.runs(work);
        let has_tasks = run.recording.census.tasks().next().is_some();
        let first = match has_tasks && affordable >= DRAWS_MIN && scenario.controllers.is_empty() {
            true => Outcome::within(scope, scenario, run),
            false => Outcome::default(),
        };
        let count = if first.is_empty() { 0 } else { affordable };
        let first_seed = scenario.setup.tie_seed;
        let tie_seeds = (1..).filter(|tie_seed| *tie_seed != first_seed).take(count).collect();
        let recorded =
            if let Scope::Subject(Subject::Task(task)) = scope { recorded_tie(run, task) } else { None };
        TieCheck { scenario, work, first, tie_seeds, recorded }
    }

    /// The values of `tie_seed` to call [`draw`](Self::draw) with.
    #[must_use]
    pub fn tie_seeds(&self) -> &[u64] {
        &self.tie_seeds
    }

    /// Repeats the run with other ties. None if that takes too much work.
    #[must_use]
    pub fn draw(&self, tie_seed: u64) -> Option<Draw> {
        let mut scenario = self.scenario.clone();
        scenario.setup.settings.ties = Ties::Seeded;
        scenario.setup.tie_seed = tie_seed;
        crate::load::aim_again(&mut scenario.setup, scenario.seed);
        let run = Purpose::Ties.run(&scenario, self.first.needs(), self.work, &mut NoRunObserver)?;
        Some(Draw { tie_seed, differences: self.first.differences(&scenario, &run) })
    }

    /// True if these draws differ in the most important way in which any can, so that [`TieEffects::line`] needs no others.
    #[must_use]
    pub fn is_shown_by(&self, draws: &[Draw]) -> bool {
        draws.iter().flat_map(|draw| draw.differences.keys()).any(|aspect| self.first.has_none_above(aspect))
    }

    /// Sums up the draws.
    #[must_use]
    pub fn effects(self, draws: Vec<Draw>) -> TieEffects {
        let count = draws.len();
        let mut effects = SortedMap::new();
        for Draw { tie_seed, differences } in draws {
            for (aspect, instead) in differences {
                let effect = Effect { kind: aspect.kind(), instead, tie_seeds: Vec::new() };
                effects.entry(aspect).or_insert(effect).tie_seeds.push(tie_seed);
            }
        }
        let has_node = effects.keys().any(|aspect| matches!(aspect, Aspect::Node { .. }));
        let recorded = self.recorded.filter(|_| !has_node);
        let recorded = recorded.map(|instead| Effect { kind: "node", instead, tie_seeds: Vec::new() });
        TieEffects { draws: count, effects: recorded.into_iter().chain(effects.into_values()).collect() }
    }
}

/// The node that was as good as the chosen one, as a clause, if the run has explained the placement of the task.
fn recorded_tie(run: &RunOutcome, task: TaskId) -> Option<Words> {
    let decision = run.simulation.explanations().iter().rfind(|decision| decision.task == task)?;
    let PlacementOutcome::Placed { node, won_by: WonBy::Tie(other) } = decision.outcome else { return None };
    let census = &run.recording.census;
    let task = census.task_name(task);
    let node = census.node_name(node);
    let other = census.node_name(other);
    Some(words!("tie-as-well", task, other, node))
}

impl TieEffects {
    /// One line with the most important effect and the way to see it, or nothing if no tie has decided anything.
    /// `command` is what the flags are added to, or empty for the command that the user has typed.
    #[must_use]
    pub fn line(&self, command: &str) -> Text {
        self.line_in(command, Locale::ENGLISH)
    }

    /// Like [`TieEffects::line`], in the language of `locale`.
    #[must_use]
    pub fn line_in(&self, command: &str, locale: Locale) -> Text {
        let mut text = Text::new();
        let Some(Effect { instead, tie_seeds, .. }) = self.effects.first() else { return text };
        text.push(Tone::Fault, say!(locale, "tie-decided") + ": ");
        let instead = instead.say(locale);
        let command = if command.is_empty() { String::new() } else { format!("{command} ") };
        text.plain(match tie_seeds.first() {
            Some(seed) => say!(
                locale,
                "tie-differs",
                count = tie_seeds.len(),
                draws = self.draws,
                command,
                seed,
                instead
            ),
            None => say!(locale, "tie-recorded", instead, command),
        });
        text.end_line();
        text
    }

    /// The value of the key `ties` in JSON. `decided` is null if the run was not compared with any draw.
    #[must_use]
    pub fn json(&self) -> Value {
        let effect = |Effect { kind, instead, tie_seeds }: &Effect| json!({ "kind": kind, "instead": instead.say(Locale::ENGLISH), "tie_seeds": tie_seeds });
        let is_decided = !self.effects.is_empty();
        json!({
            "decided": (is_decided || self.draws > 0).then_some(is_decided),
            "draws": self.draws,
            "differences": self.effects.iter().map(effect).collect::<Vec<_>>(),
        })
    }
}
