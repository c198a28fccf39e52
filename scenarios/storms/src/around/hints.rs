//! The `sometimes` expectations of a scenario, which guide a search around it.
//!
//! One that holds without any added fault is also a property that faults can break. Any other is a *goal*: some case has to reach it.
use scenarios::edit::{self, yaml};
use scenarios::runner::{Judgement, RunOutcome, Verdict};
use scenarios::{Periods, Scenario, When};
use serde_json::Value;

use super::base::Base;
use super::case::Case;

/// A `sometimes` expectation.
#[derive(Clone, Debug)]
pub(super) struct Hint {
    /// Its index among the expectations.
    pub(super) index: usize,
    pub(super) is_goal: bool,
}

impl Hint {
    /// The hints of a scenario, with its own run.
    pub(super) fn all(scenario: &Scenario, run: &RunOutcome) -> Vec<Hint> {
        let mut hints = Vec::new();
        for (index, (expectation, judgement)) in scenario.expectations.iter().zip(&run.judgements).enumerate()
        {
            if matches!(expectation.when, When::Sometimes(..)) {
                hints.push(Hint { index, is_goal: judgement.verdict == Verdict::Failed });
            }
        }
        hints
    }
}

impl Base {
    /// The indices of the expectations that only some case has to reach.
    pub fn goals(&self) -> impl Iterator<Item = usize> {
        self.hints.iter().filter(|hint| hint.is_goal).map(|hint| hint.index)
    }

    /// True if the expectation with this index has to hold in every case.
    #[must_use]
    pub fn has_to_hold(&self, index: usize) -> bool {
        self.goals().all(|goal| goal != index)
    }

    /// When each hint has held in a run.
    pub fn hint_periods<'a>(&self, judgements: &'a [Judgement]) -> impl Iterator<Item = &'a Periods> {
        self.hints.iter().filter_map(|hint| Some(&judgements.get(hint.index)?.held))
    }

    /// The name of each hint.
    pub(super) fn hint_names(&self) -> Vec<String> {
        let mut names = Vec::new();
        for hint in &self.hints {
            let name = format!("line {}", self.scenario.expectations[hint.index].at.line_label());
            let earlier =
                names.iter().filter(|other: &&String| other.split(',').next() == Some(&name)).count();
            names.push(if earlier == 0 { name } else { format!("{name}, number {}", earlier + 1) });
        }
        names
    }

    /// The file of a case that breaks some expectations. It has no goals, which would keep it from passing after a fix.
    #[must_use]
    pub fn counterexample(&self, case: &Case) -> String {
        let text = self.text(case);
        let mut file = edit::value(&text).filter(|_| self.goals().next().is_some()).unwrap_or_default();
        let Some(expect) = file.get_mut("expect").and_then(Value::as_array_mut) else { return text };
        let mut hints = self.hints.iter();
        expect.retain(|item| item["sometimes"].is_null() || hints.next().is_none_or(|hint| !hint.is_goal));
        yaml::file(&file)
    }
}
