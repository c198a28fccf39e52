//! What a case of `swarm-sim storm FILE` breaks, and why.
use std::cmp::Reverse;

use from_stack::words::shortened;
use reports::locale::Locale;
use reports::phrases::{joined, list};
use reports::{counted, plural, why};
use scenarios::reporting::finished_run;
use scenarios::runner::progress::run_for_unmet;
use scenarios::runner::{self, RunOptions, RunOutcome, StateHashes};
use scenarios::{ExpectationSubject, NodeCondition, Scenario, ServiceCondition};
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::Fact;
use sim_core::record::Keep;
use storms::around::{Base, Case, Need, Report};
use trials::{Recovery, whole_seconds};

use super::super::describe;
use super::sites::{SiteOutage, scenario_with_sites};
use crate::{advice, progress};

/// A finding names at most so many expectations, and so many failed commands.
const LINES_MAX: usize = 3;

/// The findings of a search.
pub(super) struct Findings {
    /// What fails without any added fault.
    pub(super) anyway: Option<Finding>,
    /// One for each of [`Report::found`].
    pub(super) found: Vec<Finding>,
}

/// A case that fails.
pub(super) struct Finding {
    /// A sentence for each service or expectation that fails.
    pub(super) failures: Vec<String>,
    /// The services that fail. Empty if the scenario has expectations of its own.
    pub(super) services: Vec<ServiceFailure>,
    /// The lines of the expectations that fail. Empty unless the scenario has its own.
    pub(super) lines: Vec<usize>,
    /// The sites that its faults take down.
    pub(super) sites: Vec<SiteOutage>,
    /// A line for each added fault.
    pub(super) faults: Vec<String>,
    pub(super) causes: Vec<String>,
}

/// How a service fails in a case.
pub(super) struct ServiceFailure {
    pub(super) name: String,
    /// The needs that are not met.
    pub(super) needs: Vec<Need>,
    /// Its downtime, beyond that of the scenario itself.
    pub(super) downtime: SimDuration,
    own_downtime: SimDuration,
    /// True if it is down when the run ends.
    pub(super) is_unfinished: bool,
    /// Its replicas, if all run in the end, but the scenario alone leaves it with more.
    stays_at: Option<u64>,
    has_one_replica: bool,
    /// True if the cluster was still busy when the run ended, so that missing replicas may yet come.
    may_recover: bool,
}

impl Findings {
    /// Runs the cases of a report again, to explain them. Unless the scenario has expectations, it also puts the worst first.
    pub(super) fn of(base: &Base, report: &mut Report) -> Self {
        if report.found.is_empty() && report.broken_anyway.is_empty() {
            return Findings { anyway: None, found: Vec::new() };
        }
        let bar = progress::bar(
            report.found.len() as u64,
            "{bar:30} {pos} of {len} counterexamples explained, {elapsed}",
        );
        let own = Case::default();
        let reference = run_with_facts(&scenario_with_sites(base, &own), None);
        let anyway = (!report.broken_anyway.is_empty())
            .then(|| Finding::of(base, &own, &report.broken_anyway, &reference));
        let mut explained = Vec::new();
        for found in report.found.drain(..) {
            explained.push((Finding::of(base, &found.case, &found.broken, &reference), found));
            bar.inc(1);
        }
        bar.finish_and_clear();
        if !base.survival.is_empty() && !base.sites.sites.is_empty() {
            explained.sort_indirect_by_key(|(finding, _)| Reverse(finding.severity()));
        }
        let (found, cases) = explained.into_iter().unzip();
        report.found = cases;
        Findings { anyway, found }
    }
}

impl Finding {
    /// Whether data is lost, then whether a site is certain to go down, then whether one is assumed to.
    fn severity(&self) -> [bool; 3] {
        [
            self.services.iter().any(|service| service.needs.contains(&Need::Data)),
            self.sites.iter().any(|site| site.assumed.is_empty()),
            !self.sites.is_empty(),
        ]
    }

    /// `broken` are indices of expectations. `reference` is the run without any added fault.
    fn of(base: &Base, case: &Case, broken: &[usize], reference: &RunOutcome) -> Self {
        let scenario = scenario_with_sites(base, case);
        let (outcome, unmet) = run_for_unmet(&scenario, Locale::ENGLISH);
        let mut broken = broken.to_vec();
        broken.sort_indirect_by_key(|index| !is_about_data(&scenario, *index));

        // The state of a subject does not say why a controller has brought it about. Its requests do, and are shown apart.
        let causes = match base.controllers() {
            [] => {
                let failed_at = unmet[broken[0]].as_ref().map(|failure| failure.at);
                let outage = base.survival.get(broken[0]).filter(|check| check.need == Need::Replica);
                // An objective is only judged at the end of its window, when the service may long be back.
                let outage = outage.and_then(|check| check.first_added_outage(&outcome.recording));
                causes(base, &scenario, (broken[0], outage.or(failed_at)), reference)
            }
            _ => Vec::new(),
        };
        let sites = SiteOutage::all(base, &outcome, reference);
        let faults = base.words(case);
        if base.survival.is_empty() {
            let lines = broken.iter().map(|index| base.scenario.expectations[*index].at.line).collect();
            let failures = failed_expectations(base, &broken, &outcome);
            return Finding { failures, services: Vec::new(), lines, sites, faults, causes };
        }
        let services = ServiceFailure::all(base, case, &broken, &outcome);
        let sentence =
            if faults.is_empty() { ServiceFailure::without_faults } else { ServiceFailure::sentence };
        Finding {
            failures: services.iter().map(sentence).collect(),
            services,
            lines: Vec::new(),
            sites,
            faults,
            causes,
        }
    }
}

fn is_about_data(scenario: &Scenario, expectation: usize) -> bool {
    let ExpectationSubject::Service { conditions, .. } = &scenario.expectations[expectation].subject else {
        return false;
    };
    conditions.iter().any(|condition| matches!(condition, ServiceCondition::Data(_)))
}

/// Why the expectation with an index has failed at a time: the commands that the faults have defeated, and the state of its subject.
fn causes(
    base: &Base,
    scenario: &Scenario,
    (index, failed_at): (usize, Option<SimTime>),
    reference: &RunOutcome,
) -> Vec<String> {
    let subject = &scenario.expectations[index].subject;
    let until_failure = run_with_facts(scenario, answered(scenario, subject).or(failed_at));
    let failing_anyway = failed_commands(reference);
    let mut defeated = failed_commands(&until_failure);
    defeated.retain(|(line, _)| failing_anyway.iter().all(|(known, _)| known != line));
    let mut causes = Vec::new();
    for (line, at) in defeated.into_iter().take(LINES_MAX) {
        causes.push(format!("`docker {line}` fails at {} s", at.since(SimTime::ZERO).as_secs()));
    }
    // The first conclusion about a service sums up its state. Any later one can say how its data was lost.
    let mut conclusions = conclusions(scenario, subject, until_failure);
    if is_about_data(scenario, index) {
        conclusions.truncate(LINES_MAX + 1);
        conclusions.iter_mut().take(1).for_each(|state| state.insert_str(0, "afterwards, "));
    } else {
        conclusions.truncate(if base.survival.is_empty() { 2 } else { 1 });
    }
    causes.extend(conclusions);
    causes
}

impl ServiceFailure {
    /// The services of the `broken` checks, in their order.
    fn all(base: &Base, case: &Case, broken: &[usize], outcome: &RunOutcome) -> Vec<Self> {
        let mut failures: Vec<Self> = Vec::new();
        for check in broken.iter().map(|index| &base.survival[*index]) {
            match failures.iter_mut().find(|failure| failure.name == check.service) {
                Some(failure) => failure.needs.push(check.need),
                None => failures.push(Self::of(base, case, &check.service, check.need, outcome)),
            }
        }
        failures
    }

    fn of(base: &Base, case: &Case, name: &str, need: Need, outcome: &RunOutcome) -> Self {
        let checks = || base.survival.iter().filter(|check| check.service == name);
        let check = checks().find(|check| check.need == Need::Replica).expect("each service needs a replica");
        let impact = check.impact(&outcome.recording);
        let last = impact.replicas.last().map(|(_, counts)| *counts).unwrap_or_default();
        ServiceFailure {
            name: name.to_owned(),
            needs: vec![need],
            downtime: impact.downtime.saturating_sub(check.own_downtime),
            own_downtime: check.own_downtime,
            is_unfinished: impact.recovery != Recovery::Recovered,
            stays_at: (last.lost == 0 && last.serving >= last.desired.max(1) && check.is_replicated)
                .then_some(last.desired),
            may_recover: case.is_unfinished,
            has_one_replica: base.bounds.are_repaired
                && checks().any(|check| check.need == Need::Recovery(1)),
        }
    }

    /// The sentence for a service that fails although no fault was added.
    fn without_faults(&self) -> String {
        let what = if self.needs[0] == Need::Data {
            "loses its data"
        } else {
            "does not keep all its replicas running"
        };
        format!("{} {what}", self.name)
    }

    /// `db, which has one replica, loses its data and is down for 23 s`
    fn sentence(&self) -> String {
        let mut needs = self.needs.clone();
        if self.stays_down() {
            needs.retain(|need| *need != Need::Replica);
        }
        let harms: Vec<String> = needs.into_iter().map(|need| self.harm(need)).collect();
        let remark = if self.has_one_replica { ", which has one replica," } else { "" };
        format!("{}{remark} {}", self.name, joined(&harms, "and"))
    }

    /// True if it is down in the end, and cannot recover.
    fn stays_down(&self) -> bool {
        self.is_unfinished
            && !self.may_recover
            && self.needs.iter().any(|need| matches!(need, Need::Recovery(_)))
    }

    /// How it has failed a need, as the predicate of a sentence: `is down for 12 s`.
    fn harm(&self, need: Need) -> String {
        match (need, self.stays_at) {
            (Need::Data, _) => "loses its data".to_owned(),
            (Need::Recovery(wanted), Some(replicas)) => {
                format!("stays at {} instead of {wanted}", counted(replicas, "replica"))
            }
            (Need::Recovery(_), None) if self.stays_down() => "stays down".to_owned(),
            (Need::Recovery(_), None) if self.may_recover => {
                "still lacks replicas when the run ends".to_owned()
            }
            (Need::Recovery(_), None) => "does not get all its replicas back".to_owned(),
            (Need::Replica, _) if self.downtime < SimDuration::from_secs(1) => {
                "is down for less than a second".to_owned()
            }
            (Need::Replica, _) => {
                let at_least = if self.is_unfinished { "at least " } else { "" };
                let more = if self.own_downtime.is_zero() { "" } else { " more than without the fault" };
                format!("is down for {at_least}{} s{more}", whole_seconds(self.downtime))
            }
        }
    }
}

/// A sentence for each of the first failed expectations, and the line numbers of the others.
fn failed_expectations(base: &Base, broken: &[usize], outcome: &RunOutcome) -> Vec<String> {
    let line = |index: &usize| {
        let judgement = &outcome.judgements[*index];
        let line = base.scenario.expectations[*index].at.line_label();
        format!("line {line}, {}: {}", judgement.expected, shortened(&judgement.seen))
    };
    let more = broken.iter().skip(LINES_MAX).map(|index| base.scenario.expectations[*index].at.line_label());
    let more: Vec<String> = more.collect();
    let rest = (!more.is_empty())
        .then(|| format!("and {} {}", plural(more.len() as u64, "line", "lines"), list(more.clone())));
    broken.iter().take(LINES_MAX).map(line).chain(rest).collect()
}

/// The run of a scenario up to a time, or to its end.
fn run_with_facts(scenario: &Scenario, until: Option<SimTime>) -> RunOutcome {
    let mut scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
    scenario.setup.until = until.unwrap_or(scenario.setup.until);
    runner::run_for_story(
        &scenario,
        RunOptions { keep: Keep::Facts, ..RunOptions::default() },
        &mut StateHashes::None,
    )
}

/// When docker has answered the command of an expectation with an error. Such an expectation is only judged later.
fn answered(scenario: &Scenario, subject: &ExpectationSubject) -> Option<SimTime> {
    let ExpectationSubject::Command { commands, .. } = subject else { return None };
    let is_error =
        |fact: &Fact| matches!(fact, Fact::Answer { command, exit: 1.., .. } if commands.contains(command));
    run_with_facts(scenario, None)
        .recording
        .facts
        .iter()
        .find(|record| is_error(&record.fact))
        .map(|record| record.time)
}

/// The commands that docker has answered with an error, each with when it was sent.
fn failed_commands(outcome: &RunOutcome) -> Vec<(String, SimTime)> {
    let failed = outcome.recording.facts.iter().filter_map(|record| {
        let Fact::Command { command, line, .. } = &record.fact else { return None };
        let has_errors = !outcome.recording.command_details(*command).errors.is_empty();
        has_errors.then(|| (line.to_string(), record.time))
    });
    failed.collect()
}

/// What `why` concludes about the subject of an expectation at the end of a run.
fn conclusions(scenario: &Scenario, subject: &ExpectationSubject, mut outcome: RunOutcome) -> Vec<String> {
    let subject = match subject {
        ExpectationSubject::Service { name, .. } => format!("service/{name}"),
        ExpectationSubject::Task { task, .. } => format!("service/{}", task.service),
        // `why` judges the health of a node, and not how many tasks it has.
        ExpectationSubject::Node { conditions, .. }
            if conditions.iter().all(|condition| {
                matches!(condition, NodeCondition::Running(_) | NodeCondition::Alive(_))
            }) =>
        {
            return Vec::new();
        }
        ExpectationSubject::Node { host, .. } => scenario.setup.hosts[*host].name.clone(),
        ExpectationSubject::Cluster { .. } => "managers".to_owned(),
        ExpectationSubject::Traffic { name, .. } | ExpectationSubject::Command { name, .. } => name.clone(),
    };
    let mut scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
    scenario.setup.until = outcome.recording.ended;
    advice::check_causes(&scenario, &mut outcome);
    let info = describe(&scenario, "");
    why(&finished_run(&info, &outcome, &[]), &subject)
        .map(|answer| answer.conclusions().to_vec())
        .unwrap_or_default()
}
