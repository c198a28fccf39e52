//! What reports need to know about a scenario and its run.
use reports::analysis::answer::{AnswerInput, Claim, ClaimSubject};
use reports::analysis::sites::SiteList;
use reports::{ExpectationResult, ExpectationStatus, Run, ScenarioInfo};
use sim_core::kernel::SimTime;

use crate::expect::{Expectation, ExpectationSubject, When};
use crate::runner::{Judgement, RunOutcome, Verdict};
use crate::scenario::Scenario;
pub use crate::scenario::describe;
pub use crate::source_map::places;

/// A finished run as the input of reports. `info` comes from [`describe`], and `expectations` from [`expectations`].
#[must_use]
pub fn finished_run<'a>(
    info: &'a ScenarioInfo,
    outcome: &'a RunOutcome,
    expectations: &'a [ExpectationResult],
) -> Run<'a> {
    let run = Run::new(info, &outcome.recording, &outcome.simulation);
    Run { state_hashes: &outcome.state_hashes, expectations, notes: &outcome.notes, ..run }
}

/// The expectations of a run with their results.
#[must_use]
pub fn expectations(outcome: &RunOutcome) -> Vec<ExpectationResult> {
    let convert = |judgement: &Judgement| ExpectationResult {
        place: format!("{}:{}", judgement.at.file, judgement.at.line),
        text: judgement.expected.clone(),
        seen: judgement.seen.clone(),
        because: judgement.because.clone(),
        verdict: match judgement.verdict {
            Verdict::Passed => ExpectationStatus::Passed,
            Verdict::Failed => ExpectationStatus::Failed,
            Verdict::NotReached => ExpectationStatus::NotReached,
        },
    };
    outcome.judgements.iter().map(convert).collect()
}

/// What the answer of a run needs to know about its scenario.
#[must_use]
pub fn answer_input(scenario: &Scenario, outcome: &RunOutcome) -> AnswerInput {
    let mut input = AnswerInput { places: places(scenario, outcome), ..AnswerInput::default() };
    for (expectation, judgement) in scenario.expectations.iter().zip(&outcome.judgements) {
        if let ExpectationSubject::Command { commands, .. } = &expectation.subject {
            input.checked_commands.extend(commands.iter().copied());
        }
        if judgement.verdict == Verdict::Failed {
            let mut claim = claim(expectation, outcome.recording.ended);
            let mut sites = SiteList::of(&scenario.setup).into_iter().flat_map(|list| &list.sites);
            if let Some(site) = sites.find(|site| Some(site.name.as_str()) == expectation.site.as_deref()) {
                claim.subject = ClaimSubject::Site(site.clone());
            }
            input.failed_claims.push(claim);
        }
    }
    input
}

/// The subject of an expectation and the time that it judges, in a run that has `ended`.
fn claim(expectation: &Expectation, ended: SimTime) -> Claim {
    let (first, last) = match expectation.when {
        When::At(time) | When::By(time) => (time, time),
        When::AtEnd => (ended, ended),
        When::Between(first, last)
        | When::Always(first, last)
        | When::Never(first, last)
        | When::Sometimes(first, last)
        | When::Over(first, last) => (first, last),
    };
    let is_cumulative =
        expectation.objectives().next().is_some() && !matches!(expectation.when, When::Over(..));
    let period = if is_cumulative { SimTime::ZERO..=last } else { first..=last };
    let (subject, period) = match &expectation.subject {
        ExpectationSubject::Service { name, .. } => (ClaimSubject::Service(name.clone()), period),
        ExpectationSubject::Task { task, .. } => (ClaimSubject::Service(task.service.clone()), period),
        ExpectationSubject::Node { host, .. } => (ClaimSubject::Host(*host), period),
        ExpectationSubject::Cluster { .. } => (ClaimSubject::Cluster, period),
        ExpectationSubject::Traffic { traffic, over, .. } => {
            let counted = if matches!(expectation.when, When::Over(..)) {
                (first, last)
            } else {
                (SimTime::ZERO, last)
            };
            let (first, last) = over.unwrap_or(counted);
            (ClaimSubject::Traffic(*traffic), first..=last)
        }
        ExpectationSubject::Command { commands, .. } => {
            (ClaimSubject::Commands(commands.clone()), SimTime::ZERO..=last)
        }
    };
    Claim { subject, period }
}
