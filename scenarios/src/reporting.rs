//! What reports need to know about a scenario and its run.
use reports::analysis::answer::{AnswerInput, Claim, ClaimSubject};
use reports::analysis::run::TimeUnit;
use reports::analysis::sites::SiteList;
use reports::{ExpectationResult, ExpectationStatus, Run, ScenarioInfo};
use sim_core::kernel::SimTime;
use sim_core::model::Explanation;

use crate::budget::work;
use crate::expect::{Expectation, ExpectationSubject, NodeCondition, ServiceCondition, TaskCondition, When};
use crate::expect::{Replica, TaskName};
use crate::runner::further::{self, Purpose};
use crate::runner::{Judgement, RunOutcome, Verdict};
use crate::scenario::Scenario;
pub use crate::scenario::describe;
use crate::source_map::SourceMap;
pub use crate::source_map::places;
use sim_core::model::Setup;

/// A decision has a row for each node. The decisions of a run are only recorded if they have at most so many.
const DECISION_ROWS_MAX: usize = 200_000;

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
    let mut input = AnswerInput {
        places: places(scenario, outcome),
        time_unit: time_unit(scenario),
        ..AnswerInput::default()
    };
    for (expectation, judgement) in scenario.expectations.iter().zip(&outcome.judgements) {
        if let ExpectationSubject::Command { commands, .. } = &expectation.subject {
            input.checked_commands.extend(commands.iter().copied());
        }
        if judgement.verdict == Verdict::Failed {
            let mut claim = claim(expectation, &scenario.setup, outcome.recording.ended);
            let mut sites = SiteList::of(&scenario.setup).into_iter().flat_map(|list| &list.sites);
            if let Some(site) = sites.find(|site| Some(site.name.as_str()) == expectation.site.as_deref()) {
                claim.subject = ClaimSubject::Site(site.clone());
            }
            if let (ClaimSubject::Service(name), Some(group)) = (&claim.subject, &judgement.unmet_group) {
                let (service, hosts) = (name.clone(), group.hosts.clone());
                claim.subject = ClaimSubject::Group { service, hosts, has_too_many: group.has_too_many };
            }
            // A placement is explained as it was when the expectation failed.
            if let Some(time) = judgement.failed_at.filter(|_| claim.is_about_placement()) {
                claim.period = time..=time;
            }
            input.failed_claims.push(claim);
        }
    }

    if input.failed_claims.iter().any(Claim::is_about_placement) {
        input.decisions = decisions(scenario, outcome);
    }
    input
}

/// What the scheduler has decided in a run. It records that only on request, so this takes a further run. Empty if that is too large.
fn decisions(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Explanation> {
    let (census, work) = (&outcome.recording.census, work(&outcome.simulation));
    let rows = census.tasks().count() * scenario.setup.hosts.len();
    if rows > DECISION_ROWS_MAX || Purpose::Causes.runs(work) == 0 || !scenario.controllers.is_empty() {
        return Vec::new();
    }
    further::decisions(scenario, census.services().map(|(_, service)| service.name.clone()), work)
}

/// The largest unit in the times of the timeline.
pub(crate) fn time_unit(scenario: &Scenario) -> TimeUnit {
    let unit = |time: &str| match (time.contains(['d', 'h']), time.replace("ms", "").contains('m')) {
        _ if time.contains('$') => TimeUnit::Seconds,
        (true, _) => TimeUnit::Hours,
        (false, true) => TimeUnit::Minutes,
        (false, false) => TimeUnit::Seconds,
    };
    SourceMap::of(scenario).written_times().map(unit).max().unwrap_or_default()
}

/// The subject of an expectation and the time that it judges, in a run that has `ended`.
fn claim(expectation: &Expectation, setup: &Setup, ended: SimTime) -> Claim {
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
        ExpectationSubject::Task { task, conditions } => match &conditions[..] {
            [TaskCondition::Node(hosts)] => (
                ClaimSubject::Placement {
                    hosts: hosts.clone(),
                    task: Some(task_name(task, setup)),
                    tasks_max: u64::MAX,
                },
                period,
            ),
            _ => (ClaimSubject::Service(task.service.clone()), period),
        },
        ExpectationSubject::Node { host, conditions, .. } => match &conditions[..] {
            [NodeCondition::Running(bounds) | NodeCondition::Alive(bounds)] => {
                let is_forbidden = matches!(expectation.when, When::Never(..));
                let tasks_max =
                    if is_forbidden { bounds.min.checked_sub(1).unwrap_or(u64::MAX) } else { bounds.max };
                (ClaimSubject::Placement { hosts: vec![*host], task: None, tasks_max }, period)
            }
            _ => (ClaimSubject::Host(*host), period),
        },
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
    let counts_stopped_tasks = matches!(&expectation.subject, ExpectationSubject::Service { conditions, .. }
        if conditions.iter().any(|condition| matches!(condition, ServiceCondition::Replicas { .. })));
    Claim { subject, period, line: expectation.at.joined_line(), counts_stopped_tasks }
}

/// `web.2`, or `agent.worker-1` for a global service.
fn task_name(task: &TaskName, setup: &Setup) -> String {
    match task.replica {
        Replica::Slot(slot) => format!("{}.{slot}", task.service),
        Replica::Host(host) => format!("{}.{}", task.service, setup.hosts[host].name),
    }
}
