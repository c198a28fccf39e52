//! The test of a function: it plays cases until one fails, and then shrinks that one.
//!
//! The calls and their order depend only on the answers. So the page and the terminal come to the same verdict.
use std::cmp::Reverse;

use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};

use crate::call::{Answer, Mistake};
use crate::case::Case;
use crate::history::{Failure, Violation};
use crate::level::{LEVELS, Level};
use crate::play::{Play, State};
use crate::score::{Comparison, Score, Tally};
use crate::swarm;

/// The number of cases that each level adds to those of the levels before it. Each has its own seed, from 0 on.
pub const CASES: u64 = 50;
/// How often a failure is made smaller at most.
const SHRINK_ROUNDS_MAX: usize = 6;
/// The most cases in which Swarm is run for comparison.
const COMPARED_MAX: usize = 10;

/// The result of a test.
#[derive(Clone, Debug)]
pub enum Verdict {
    /// No case has failed.
    Passed {
        /// The number of cases.
        cases: u64,
        /// None if Swarm cannot meet the faults of any of them.
        comparison: Option<Comparison>,
        /// What the function has logged in the case without faults, each line with its second.
        log: Vec<(u32, String)>,
    },
    /// A case has failed.
    Failed(Failure),
}

/// How far a test is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// So many of its cases have passed.
    Searching(u64),
    /// It has a failure, and looks for a smaller one.
    Shrinking,
}

enum Phase {
    /// The case without faults goes first. If it fails, the others need not be set up.
    Plain,
    Faults,
    /// The number of the round.
    Shrinking(usize),
    /// The calls of the failure are repeated, to find a function that keeps state elsewhere.
    Repeating(Failure),
    Done(Verdict),
}

/// A test in progress. Give [`Test::answer`] the answers to [`Test::calls`] until there is a [`Test::verdict`].
pub struct Test {
    level: &'static Level,
    cases: u64,
    phase: Phase,
    /// The cases of this phase that have not ended. Those after one that has failed are dropped.
    plays: Vec<Play>,
    /// The earliest case of this phase that has failed, or else that of the previous phase.
    failed: Option<(Play, Violation)>,
    /// True if a case of this phase has failed.
    has_found: bool,
    /// The cases that have passed, before any failure.
    passed: Vec<(&'static Level, Case, Tally)>,
    log: Vec<(u32, String)>,
    /// The calls that wait for answers, as JSON.
    calls: Vec<String>,
    first_call: String,
    /// Cases share their beginnings and their calm times, so most calls are asked only once.
    answers: SortedMap<String, Answer>,
}

impl Test {
    /// A test with so many cases of the level and of each earlier one, usually [`CASES`].
    #[must_use]
    pub fn new(level: &'static Level, cases: u64) -> Self {
        let mut test = Test {
            level,
            cases,
            phase: Phase::Plain,
            plays: vec![Play::new(level, Case::generate(level, 0))],
            failed: None,
            has_found: false,
            passed: Vec::new(),
            log: Vec::new(),
            calls: Vec::new(),
            first_call: String::new(),
            answers: SortedMap::new(),
        };
        test.run();
        test.first_call.clone_from(&test.calls[0]);
        test
    }

    /// The number of all its cases.
    #[must_use]
    pub fn cases(&self) -> u64 {
        self.cases * self.level.number as u64
    }

    /// The calls to answer next, each a line of JSON. Empty if there is a verdict.
    #[must_use]
    pub fn calls(&self) -> &[String] {
        &self.calls
    }

    /// The result, once there is one.
    #[must_use]
    pub fn verdict(&self) -> Option<&Verdict> {
        if let Phase::Done(verdict) = &self.phase { Some(verdict) } else { None }
    }

    /// How far it is.
    #[must_use]
    pub fn progress(&self) -> Progress {
        match self.phase {
            Phase::Plain | Phase::Faults => Progress::Searching(self.passed.len() as u64),
            Phase::Shrinking(_) | Phase::Repeating(..) | Phase::Done(_) => Progress::Shrinking,
        }
    }

    /// Takes the answers to the calls, in their order. After a [timeout](Answer::timeout), no more are needed.
    pub fn answer(&mut self, answers: Vec<Answer>) {
        let calls = std::mem::take(&mut self.calls);
        if let Phase::Repeating(failure) = &self.phase {
            let is_impure =
                calls.iter().zip(&answers).any(|(call, again)| !self.answers[call].has_same_effect(again));
            self.phase = Phase::Done(Verdict::Failed(Failure { is_impure, ..failure.clone() }));
            return;
        }
        for (call, answer) in calls.into_iter().zip(answers) {
            if answer.result.as_ref().is_err_and(|mistake| *mistake == Mistake::Timeout) {
                return self.give_up(&call, &answer);
            }
            self.answers.insert(call, answer);
        }
        self.run();
    }

    /// Ends with the case of a call that does not return, because each smaller case would take as long again.
    fn give_up(&mut self, call: &str, timeout: &Answer) {
        let index = self.plays.iter().position(|play| pending_call(play).as_deref() == Some(call));
        let mut play = self.plays.swap_remove(index.expect("each call has its case"));
        play.answer(timeout);
        self.plays.clear();
        self.phase =
            Phase::Done(Verdict::Failed(play.into_failure(Violation::Mistake(Mistake::Timeout), self.level)));
    }

    /// Goes on until answers are needed, or there is a verdict.
    fn run(&mut self) {
        while matches!(self.phase, Phase::Plain | Phase::Faults | Phase::Shrinking(_)) {
            self.run_plays();
            if !self.plays.is_empty() {
                return;
            }
            self.begin_next_phase();
        }
    }

    fn run_plays(&mut self) {
        let mut asked = SortedSet::new();
        for mut play in std::mem::take(&mut self.plays) {
            while let Some(call) = pending_call(&play) {
                match self.answers.get(&call) {
                    Some(answer) => play.answer(answer),
                    None => {
                        self.calls.extend(asked.insert(call.clone()).then_some(call));
                        break;
                    }
                }
            }
            match &play.state {
                State::Calling(_) => self.plays.push(play),
                State::Passed if self.failed.is_none() => {
                    if matches!(self.phase, Phase::Plain) {
                        self.log = play.log();
                    }
                    self.passed.push((play.level, play.case.clone(), play.tally()));
                }
                State::Passed => {}
                State::Failed(violation) => {
                    let violation = violation.clone();
                    (self.failed, self.has_found) = (Some((play, violation)), true);
                    return;
                }
            }
        }
    }

    fn begin_next_phase(&mut self) {
        let round = if let Phase::Shrinking(round) = self.phase { round + 1 } else { 0 };
        let has_found = std::mem::take(&mut self.has_found);
        let (phase, cases) = match self.failed.take() {
            None if matches!(self.phase, Phase::Plain) => (Phase::Faults, self.further_cases()),
            None => (
                Phase::Done(Verdict::Passed {
                    cases: self.cases(),
                    comparison: self.compare(),
                    log: self.log.clone(),
                }),
                Vec::new(),
            ),
            Some((play, violation)) if has_found && round < SHRINK_ROUNDS_MAX => {
                let smaller =
                    play.case.smaller(play.level).into_iter().map(|case| (play.level, case)).collect();
                self.failed = Some((play, violation));
                (Phase::Shrinking(round), smaller)
            }
            Some((play, violation)) => (self.repeat(play.into_failure(violation, self.level)), Vec::new()),
        };
        self.phase = phase;
        self.plays = cases.into_iter().map(|(level, case)| Play::new(level, case)).collect();
    }

    /// All cases after the first, the simplest first. Each is judged by the rules of its own level, so that a function which
    /// fails a level fails all later ones.
    fn further_cases(&self) -> Vec<(&'static Level, Case)> {
        let mut cases = Vec::new();
        for level in &LEVELS[..self.level.number] {
            let first_seed = u64::from(level == self.level);
            cases.extend((first_seed..self.cases).map(|seed| (level, Case::generate(level, seed))));
        }
        cases.sort_indirect_by_key(|(level, case)| (case.faults.len(), Reverse(level.number)));
        cases
    }

    /// Asks for the calls of a failure again, the last one first, and then for the only call that no other came before.
    fn repeat(&mut self, failure: Failure) -> Phase {
        let exchanges = failure.steps.iter().rev().filter_map(|step| step.exchange.as_ref());
        self.calls = exchanges.map(|exchange| exchange.call.to_line()).collect();
        self.calls.push(self.first_call.clone());
        Phase::Repeating(failure)
    }

    fn compare(&self) -> Option<Comparison> {
        // Cases pass in an order that depends on the function, and every function is compared in the same ones.
        let generated = (1..self.cases).map(|seed| Case::generate(self.level, seed));
        let (mut learner, mut swarm) = (Vec::new(), Vec::new());
        for case in generated.filter(swarm::is_comparable).take(COMPARED_MAX) {
            learner.extend(
                self.passed
                    .iter()
                    .find(|(level, passed, _)| *level == self.level && *passed == case)
                    .map(|(.., tally)| *tally),
            );
            swarm.push(swarm::tally(&case));
        }
        (!swarm.is_empty()).then(|| Comparison {
            cases: swarm.len(),
            learner: Score::of(&learner),
            swarm: Score::of(&swarm),
        })
    }
}

fn pending_call(play: &Play) -> Option<String> {
    if let State::Calling(call) = &play.state { Some(call.to_line()) } else { None }
}
