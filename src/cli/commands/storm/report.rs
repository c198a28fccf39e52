//! What `swarm-sim storm FILE` prints: the verdict, each failure with its faults and its cause, and what was tried.
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::PathBuf;

use plans::internal::shortened;
use reports::locale::Locale;
use reports::phrases::{joined, list, wrap};
use reports::{Text, Tone, counted, on_one_line, plural, why};
use scenarios::internal::{Unmet, run_for_unmet};
use scenarios::reporting::finished_run;
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use scenarios::storm::internal::{Base, Case, Found, Need, Report, Survival, coverage, noun};
use scenarios::{Expectation, ExpectationSubject, ExtendedCondition, NodeCondition, Scenario};
use sim_core::kernel::SimTime;
use sim_core::metrics::keys;
use sim_core::model::Fact;
use sim_core::record::Keep;

use super::super::{capacity, describe};
use crate::output::quoted;
use crate::source::ScenarioSource;
use crate::{advice, output};

/// A finding names at most so many expectations, and so many failed commands.
const LINES_MAX: usize = 3;

/// The whole output of a search. `paths` are the files of the findings.
pub(super) fn text(base: &Base, report: &Report, source: &ScenarioSource, paths: &[PathBuf]) -> Text {
    let mut text = Text::new();
    let label = &source.label;
    let tried = coverage(&report.levels);
    let anyway =
        LazyCell::new(|| failed_commands(&run_with_facts(&base.read(&base.text(&Case::default())), None)));
    let verdict = match report.found.iter().map(|finding| finding.case.step_count()).min() {
        Some(1) => format!("One fault is enough to break {label}."),
        Some(steps) => format!("{steps} faults together break {label}."),
        None if !report.broken_anyway.is_empty() => format!("{label} fails even without an added fault."),
        None => format!("No failure of {label} in {tried}."),
    };
    paragraph(&mut text, Tone::Heading, "", &verdict);
    if !report.broken_anyway.is_empty() {
        text.end_line();
        paragraph(
            &mut text,
            Tone::Plain,
            "",
            "These fail without any added fault, and were left out of the search:",
        );
        write_finding(&mut text, base, &Case::default(), &report.broken_anyway, &anyway, "   ");
    }
    for ((found, path), number) in report.found.iter().zip(paths).zip(1..) {
        text.end_line();
        write_finding(&mut text, base, &found.case, &found.broken, &anyway, &format!("{number}. "));
        paragraph(&mut text, Tone::Faint, "   also:  ", &evidence(found));
        text.push(Tone::Faint, format!("   swarm-sim run {}\n", quoted(path)));
    }
    text.end_line();
    write_what_held(&mut text, base, report, &tried);
    for line in assumptions(base, report, source) {
        paragraph(&mut text, Tone::Faint, "", &line);
    }
    text
}

/// Appends how many properties no fault has broken, and how many were not tested. `tried` describes the cases.
fn write_what_held(text: &mut Text, base: &Base, report: &Report, tried: &str) {
    let broken =
        report.broken_anyway.len() + report.found.iter().map(|finding| finding.broken.len()).sum::<usize>();
    let is_early = |(index, expectation): &(usize, &Expectation)| {
        let is_over = expectation.when.last().is_some_and(|last| last < SimTime::from_secs(base.calm));
        is_over && base.survival.is_empty() && !report.broken_anyway.contains(index)
    };
    let early = base.scenario.expectations.iter().enumerate().filter(is_early).count();
    let held = (base.property_count() - broken - early) as u64;
    let ending = match (report.levels.is_empty(), report.found.is_empty()) {
        (true, _) => String::new(),
        (false, true) if report.broken_anyway.is_empty() => {
            format!("{} held in all of them.", properties(base, held, ""))
        }
        (false, _) if held == 0 => format!("Tried {tried}."),
        (false, _) => format!("Tried {tried}. {} held in all of them.", properties(base, held, "other ")),
    };
    paragraph(text, Tone::Plain, "", &ending);
    if early > 0 {
        let count = counted(early as u64, "expectation");
        let verb = plural(early as u64, "ends", "end");
        paragraph(
            text,
            Tone::Plain,
            "",
            &format!("Not tested: {count} that {verb} before the first faults, at {} s.", base.calm),
        );
    }
}

/// A sentence for each assumption and limit of the search.
fn assumptions(base: &Base, report: &Report, source: &ScenarioSource) -> Vec<String> {
    const SURVIVAL: &str =
        "The search looks for a service that loses its last replica or its data, or does not recover.";
    const PROGRAMS: &str = "Programs are assumed to run until they are stopped, unless the stack, a known image or --images says otherwise.";
    let mut lines = Vec::new();
    if !base.survival.is_empty() {
        lines.push(SURVIVAL.to_owned());
    }
    if !report.levels.is_empty() {
        let repairs =
            if base.bounds.are_repaired { "Each fault is repaired." } else { "No fault is repaired." };
        lines.push(format!("{repairs} With another placement of the tasks, other hosts can matter."));
    }
    if source.is_stack {
        lines.push(capacity::sentence(&base.scenario.setup));
    }
    lines.extend(source.assumptions(&base.scenario));
    if source.is_stack {
        lines.push(PROGRAMS.to_owned());
    }
    lines
}

fn properties(base: &Base, count: u64, other: &str) -> String {
    counted(count, &format!("{other}{}", if base.survival.is_empty() { "expectation" } else { "check" }))
}

/// Appends `words`, wrapped to the terminal, with `start` before the first line and the others indented.
fn paragraph(text: &mut Text, tone: Tone, start: &str, words: &str) {
    let indent = " ".repeat(start.chars().count() + if start.trim().is_empty() { 2 } else { 0 });
    let lines = wrap(&on_one_line(words), output::width().saturating_sub(indent.len()).max(20));
    for (number, line) in lines.into_iter().enumerate().filter(|(_, line)| !line.is_empty()) {
        text.push(tone, format!("{}{line}", if number == 0 { start } else { &indent }));
        text.end_line();
    }
}

fn run(base: &Base, case: &Case) -> (RunOutcome, Vec<Option<Unmet>>) {
    run_for_unmet(&base.read(&base.text(case)), Locale::ENGLISH)
}

/// Appends what a case breaks, its faults, and the causes. `broken` are indexes of expectations.
/// `anyway` are the commands that also fail without any added fault.
fn write_finding(
    text: &mut Text,
    base: &Base,
    case: &Case,
    broken: &[usize],
    anyway: &[(String, SimTime)],
    number: &str,
) {
    let (outcome, unmet) = run(base, case);
    let scenario = base.read(&base.text(case));
    let is_about_data = |index: &usize| {
        scenario.expectations[*index]
            .extended_conditions()
            .iter()
            .any(|condition| matches!(condition, ExtendedCondition::Data(_)))
    };
    let mut broken = broken.to_vec();
    broken.sort_by_key(|index| !is_about_data(index));
    let mut block = |tone, label: &str, lines: &[String]| {
        for (index, line) in lines.iter().enumerate() {
            paragraph(text, tone, &if index == 0 { label.to_owned() } else { " ".repeat(label.len()) }, line);
        }
    };
    block(Tone::Bad, number, &failures(base, case, &broken, &outcome));
    for (index, step) in base.words(case).chunks(1).enumerate() {
        block(Tone::Fault, if index == 0 { "   if:    " } else { "   and:   " }, step);
    }
    let subject = &scenario.expectations[broken[0]].subject;
    let failed = unmet[broken[0]].as_ref().map(|failure| failure.at);
    let outcome = run_with_facts(&scenario, answered(&scenario, subject).or(failed));
    let defeated = failed_commands(&outcome)
        .into_iter()
        .filter(|(line, _)| anyway.iter().all(|(known, _)| known != line));
    let mut causes = conclusions(&scenario, subject, outcome);
    // The first conclusion about a service sums up its state. Any later one can say how its data was lost.
    causes.truncate(if is_about_data(&broken[0]) {
        LINES_MAX + 1
    } else if base.survival.is_empty() {
        2
    } else {
        1
    });
    if let Some(state) = causes.first_mut().filter(|_| is_about_data(&broken[0])) {
        state.insert_str(0, "afterwards, ");
    }
    causes.splice(
        ..0,
        defeated
            .take(LINES_MAX)
            .map(|(line, at)| format!("`docker {line}` fails at {} s", at.since(SimTime::ZERO).as_secs())),
    );
    block(Tone::Plain, "   why:   ", &causes);
}

/// What the other runs say about a finding.
fn evidence(Found { case, alike, .. }: &Found) -> String {
    let steps = case.step_count();
    let needs_all =
        (steps > 1).then(|| format!("it takes {} faults", if steps == 2 { "both" } else { "all these" }));
    let others = (*alike > 0).then(|| {
        format!("{alike} other {} {} the same", noun(steps, *alike), plural(*alike as u64, "does", "do"))
    });
    needs_all.into_iter().chain(others).collect::<Vec<_>>().join("; ")
}

/// A sentence for each service or expectation that has failed in a run.
fn failures(base: &Base, case: &Case, broken: &[usize], outcome: &RunOutcome) -> Vec<String> {
    if base.survival.is_empty() {
        failed_expectations(base, broken, outcome)
    } else {
        failed_services(base, case, broken, outcome)
    }
}

/// A sentence for each of the first failed expectations, and the line numbers of the others.
fn failed_expectations(base: &Base, broken: &[usize], outcome: &RunOutcome) -> Vec<String> {
    let line = |index: &usize| {
        let judgement = &outcome.judgements[*index];
        let line = base.scenario.expectations[*index].at.line;
        format!("line {line}, {}: {}", judgement.expected, shortened(&judgement.seen))
    };
    let more =
        broken.iter().skip(LINES_MAX).map(|index| base.scenario.expectations[*index].at.line.to_string());
    let more: Vec<String> = more.collect();
    let rest = (!more.is_empty())
        .then(|| format!("and {} {}", plural(more.len() as u64, "line", "lines"), list(more.clone())));
    broken.iter().take(LINES_MAX).map(line).chain(rest).collect()
}

/// A sentence for each service that has lost its replicas or its data, or has not recovered.
fn failed_services(base: &Base, case: &Case, broken: &[usize], outcome: &RunOutcome) -> Vec<String> {
    let mut seen = BTreeSet::new();
    if case.step_count() == 0 {
        let checks =
            broken.iter().map(|index| &base.survival[*index]).filter(|check| seen.insert(&check.service));
        let what = |check: &Survival| {
            if check.need == Need::Data { "loses its data" } else { "does not keep all its replicas running" }
        };
        return checks.map(|check| format!("{} {}", check.service, what(check))).collect();
    }
    let services =
        broken.iter().map(|index| &base.survival[*index].service).filter(|name| seen.insert(*name));
    let sentence = |name: &String| {
        let needs = broken.iter().map(|index| &base.survival[*index]).filter(|check| check.service == *name);
        let is_single =
            base.survival.iter().any(|check| check.service == *name && check.need == Need::Recovery(1))
                && base.bounds.are_repaired;
        format!(
            "{name}{} {}",
            if is_single { ", which has one replica," } else { "" },
            joined(&needs.map(|check| loss(check, outcome)).collect::<Vec<_>>(), "and")
        )
    };
    services.map(sentence).collect()
}

/// How a service has failed a check, as the predicate of a sentence: `is down for 12 s`.
fn loss(Survival { need, service, .. }: &Survival, outcome: &RunOutcome) -> String {
    let census = &outcome.recording.census;
    let id = census.services().filter(|(_, candidate)| candidate.name == *service).last().map(|(id, _)| id);
    let downtime = id.and_then(|id| outcome.recording.measurement(keys::DOWNTIME, id)?.value).unwrap_or(0);
    let serving = id.and_then(|id| outcome.recording.measurement(keys::REPLICAS_SERVING, id)?.history.last());
    let at_least = if serving.is_some_and(|(_, count)| *count == 0) { "at least " } else { "" };
    match need {
        Need::Data => "loses its data".to_owned(),
        Need::Recovery(_) => "still lacks replicas after an hour".to_owned(),
        Need::Replica if downtime >= 1_000_000_000 => {
            format!("is down for {at_least}{} s", (downtime + 500_000_000) / 1_000_000_000)
        }
        Need::Replica if downtime > 0 => "is down for less than a second".to_owned(),
        Need::Replica => "is without any container for a while".to_owned(),
    }
}

/// The run of a scenario up to a time, or to its end.
fn run_with_facts(scenario: &Scenario, until: Option<SimTime>) -> RunOutcome {
    let mut scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
    scenario.setup.until = until.unwrap_or(scenario.setup.until);
    runner::run_for_story(
        &scenario,
        RunOptions { keep: Keep::Facts, ..RunOptions::default() },
        &mut NoRunObserver,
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
            if conditions.iter().all(|condition| matches!(condition, NodeCondition::Running(_))) =>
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
