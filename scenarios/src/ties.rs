//! Finds out how much of the outcome of a run is chance.
//!
//! One run is one draw: its seed decides ties, heartbeats and elections. So the run is repeated with the next seeds, always with
//! `ties: seeded`, and the outcomes are compared.
pub mod outcome;
mod ranges;

use reports::analysis::run::TimeUnit;
use reports::analysis::run::is_long_run;
use reports::locale::Locale;
use reports::{Text, Tone, say};
use serde_json::{Value, json};
use sim_core::kernel::SortedMap;
use sim_core::model::explanation::{PlacementOutcome, WonBy};
use sim_core::model::setup::Ties;
use sim_core::model::{Subject, TaskId};
use sim_core::record::Keep;

use self::outcome::{Aspect, Outcome};
use self::ranges::{Amounts, Range};
use crate::Scenario;
use crate::budget::work;
use crate::reporting::time_unit;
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
    /// The main figures of the first run, if their ranges are wanted.
    amounts: Option<Amounts>,
    /// The service to which the figures are restricted.
    service: Option<String>,
    seeds: Vec<u64>,
    /// What the scheduler has recorded about a tie, for runs that are too large to repeat.
    recorded: Option<Words>,
}

/// How one draw differs from the first run.
#[derive(Debug)]
pub struct Draw {
    seed: u64,
    differences: SortedMap<Aspect, Words>,
    amounts: Amounts,
}

/// What the ties of a run have decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TieEffects {
    /// The number of draws that were compared.
    draws: usize,
    /// The most important one first.
    effects: Vec<Effect>,
    ranges: Vec<Range>,
    /// True if the run itself has broken its ties by id, unlike the draws.
    is_by_id: bool,
    time_unit: TimeUnit,
}

/// One part of the outcome that differs in some draws.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Effect {
    kind: &'static str,
    /// What happens instead in the first of these draws, as a clause.
    instead: Words,
    seeds: Vec<u64>,
    /// True if a range shows it already.
    is_amount: bool,
}

impl<'a> TieCheck<'a> {
    /// Plans the draws for a finished run, which must have kept its facts. There are none if it was large or long, or has controllers.
    #[must_use]
    pub fn new(scenario: &'a Scenario, run: &RunOutcome, scope: Scope) -> Self {
        let work = work(&run.simulation);
        let affordable = Purpose::Ties.runs(work);
        let has_tasks = run.recording.census.tasks().next().is_some();
        let has_chance = has_tasks || !run.recording.census.faults().all().is_empty();
        let is_repeated = has_chance
            && affordable >= DRAWS_MIN
            && scenario.controllers.is_empty()
            && !is_long_run(&scenario.setup);
        let first = if is_repeated { Outcome::within(scope, scenario, run) } else { Outcome::default() };

        let service = if let Scope::Subject(Subject::Service(id)) = scope {
            Some(run.recording.census.service_name(id))
        } else {
            None
        };
        let has_ranges = is_repeated && (scope == Scope::Run || service.is_some());
        let amounts = has_ranges.then(|| Amounts::of(run, service.as_deref()));

        let count = if first.is_empty() && !has_ranges { 0 } else { affordable as u64 };
        let seeds = (1..=count).map(|number| scenario.seed.wrapping_add(number)).collect();
        let recorded =
            if let Scope::Subject(Subject::Task(task)) = scope { recorded_tie(run, task) } else { None };
        TieCheck { scenario, work, first, amounts, service, seeds, recorded }
    }

    /// The seeds to call [`draw`](Self::draw) with.
    #[must_use]
    pub fn seeds(&self) -> &[u64] {
        &self.seeds
    }

    /// Repeats the run with another seed. None if that takes too much work.
    #[must_use]
    pub fn draw(&self, seed: u64) -> Option<Draw> {
        let mut scenario = Scenario { seed, ..self.scenario.clone() };
        scenario.setup.settings.ties = Ties::Seeded;
        let keep = if self.amounts.is_some() { Keep::Facts } else { self.first.needs() };
        let run = Purpose::Ties.run(&scenario, keep, self.work, &mut NoRunObserver)?;

        let amounts =
            self.amounts.as_ref().map(|_| Amounts::of(&run, self.service.as_deref())).unwrap_or_default();
        Some(Draw { seed, differences: self.first.differences(&scenario, &run), amounts })
    }

    /// Sums up the draws.
    #[must_use]
    pub fn effects(self, draws: Vec<Draw>) -> TieEffects {
        let count = draws.len();
        let others: Vec<&Amounts> = draws.iter().map(|draw| &draw.amounts).collect();
        let ranges = self.amounts.as_ref().map(|first| Range::all(first, &others)).unwrap_or_default();

        let mut effects = SortedMap::new();
        for Draw { seed, differences, .. } in draws {
            for (aspect, instead) in differences {
                let is_amount =
                    !ranges.is_empty() && matches!(aspect, Aspect::LostRequests(..) | Aspect::FaultHit(_));
                let effect = Effect { kind: aspect.kind(), instead, seeds: Vec::new(), is_amount };
                effects.entry(aspect).or_insert(effect).seeds.push(seed);
            }
        }
        let has_node = effects.keys().any(|aspect| matches!(aspect, Aspect::Node { .. }));
        let recorded = self.recorded.filter(|_| !has_node);
        let recorded =
            recorded.map(|instead| Effect { kind: "node", instead, seeds: Vec::new(), is_amount: false });
        let effects = recorded.into_iter().chain(effects.into_values()).collect();
        TieEffects {
            draws: count,
            time_unit: time_unit(self.scenario),
            effects,
            ranges,
            is_by_id: self.scenario.setup.settings.ties != Ties::Seeded,
        }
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
    /// A line with the ranges of the main figures, and one with the most important other effect and the way to see it.
    /// `command` is what the flags are added to, or empty for the command that the user has typed.
    #[must_use]
    pub fn line(&self, command: &str) -> Text {
        self.line_in(command, Locale::ENGLISH)
    }

    /// Like [`TieEffects::line`], in the language of `locale`.
    #[must_use]
    pub fn line_in(&self, command: &str, locale: Locale) -> Text {
        let mut text = Text::new();
        if !self.ranges.is_empty() {
            let clauses: Vec<String> =
                self.ranges.iter().map(|range| range.clause(locale.in_units(self.time_unit))).collect();
            text.plain(say!(locale, "range-line", count = self.draws, ranges = clauses.join("; ")));
            text.end_line();
        }

        let Some(Effect { instead, seeds, .. }) = self.effects.iter().find(|effect| !effect.is_amount) else {
            return text;
        };
        text.push(Tone::Fault, say!(locale, "tie-decided") + ": ");
        let instead = instead.say(locale);
        let command = if command.is_empty() { String::new() } else { format!("{command} ") };
        text.plain(match seeds.first() {
            Some(seed) => say!(
                locale,
                "tie-differs",
                count = seeds.len(),
                draws = self.draws,
                command,
                seed = seed.to_string(),
                ties = if self.is_by_id { " --ties seeded" } else { "" },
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
        let effect = |Effect { kind, instead, seeds, .. }: &Effect| json!({ "kind": kind, "instead": instead.say(Locale::ENGLISH), "tie_seeds": seeds });
        let is_decided = !self.effects.is_empty();
        json!({
                   "decided": (is_decided || self.draws > 0).then_some(is_decided),
                   "draws": self.draws,
                   "differences": self.effects.iter().map(effect).collect::<Vec<_>>(),
        "ranges": self.ranges.iter().map(Range::json).collect::<Vec<_>>(),
               })
    }
}
