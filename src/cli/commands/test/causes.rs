//! What `test` says about a run that has failed: each failed expectation with its cause, and the violated invariants.
use reports::analysis::answer::RunAnswer;
use reports::formats::answer::failure_causes;
use reports::formats::controllers::{CONTROLLER_LINES_MAX, controllers_text};
use reports::locale::Locale;
use reports::{ExpectationStatus, Text, Tone, expectation_lines};
use scenarios::Scenario;
use scenarios::reporting::{answer_input, describe, expectations, finished_run};
use scenarios::runner::progress::WithoutRepetitions;
use scenarios::runner::{self, Judgement, RunOptions, RunOutcome, Verdict};
use sim_core::record::Keep;

use super::results::{Problem, ProblemKind};
use crate::progress::WithLatency;

/// The failed expectations and the violated invariants of a run.
pub(super) fn problems(outcome: &RunOutcome) -> Vec<Problem> {
    let mut problems = Vec::new();
    for Judgement { at, expected, seen, .. } in
        outcome.judgements.iter().filter(|judgement| judgement.verdict == Verdict::Failed)
    {
        problems.push(Problem {
            kind: ProblemKind::Expectation,
            place: Some((at.file.clone(), at.line)),
            subject: expected.clone(),
            message: format!("{expected}: {seen}"),
        });
    }
    for violation in outcome.simulation.violations() {
        problems.push(Problem::of_run(ProblemKind::Invariant, violation.invariant, violation.to_string()));
    }
    problems
}

/// The lines below a failed run. If they are to have causes, the scenario is run again, because tests keep no facts.
pub(super) fn failures(scenario: &Scenario, label: &str, outcome: &RunOutcome, has_causes: bool) -> Text {
    let mut failed = expectations(outcome);
    failed.retain(|expectation| expectation.verdict == ExpectationStatus::Failed);
    let mut text = Text::new();
    // The requests of controllers say more than the harm that has followed from them.
    let logs = &outcome.notes.controllers;
    if has_causes && !failed.is_empty() && logs.is_empty() {
        let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
        let recorded = runner::run_for_story(scenario, options, &mut WithLatency(WithoutRepetitions));
        let info = describe(scenario, label);
        let run = finished_run(&info, &recorded, &[]);
        let input = answer_input(scenario, &recorded);
        let claims = input.failed_claims.clone();
        let (answer, mut told) = (RunAnswer::new(&run, input), Vec::new());
        for (expectation, claim) in failed.iter().zip(&claims) {
            text.append(expectation_lines(std::slice::from_ref(expectation)));
            text.append(failure_causes(&answer, claim, &mut told));
        }
    } else {
        text.append(expectation_lines(&failed));
    }
    if has_causes {
        text.append(indented(controllers_text(logs, CONTROLLER_LINES_MAX, Locale::ENGLISH)));
    }
    for violation in outcome.simulation.violations() {
        text.push(Tone::Bad, format!("  {violation}"));
        text.end_line();
    }
    text
}

fn indented(text: Text) -> Text {
    let mut indented = Text::new();
    for line in text.to_string().lines() {
        indented.plain(format!("  {line}"));
        indented.end_line();
    }
    indented
}
