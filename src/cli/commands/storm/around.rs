//! `swarm-sim storm FILE`: searches for the fewest faults that break a scenario or a stack.
use std::path::Path;
use std::sync::Arc;

use indicatif::ProgressBar;
use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use reports::analysis::controllers::ControllerDefect;
use scenarios::budget::Share;
use scenarios::{Scenario, ScenarioOptions, zones};
use sim_core::kernel::SortIndirect;
use storms::around::{
    Base, Bounds, Budget, CONTROLLER_RUNS, Case, CaseFork, CommandKind, FaultKind, Forks, Outcome,
    Properties, RECOVERY_TICKS, Reference, Report, is_vacuous, search, search_controllers, untested,
};

use super::super::{scenario_folder, simulate};
use super::finding::Findings;
use super::report::Answer;
use crate::arguments::{AroundArguments, Format, StormKind};
use crate::commands::scenario_folder::ScenarioFolder;
use crate::controllers::Programs;
use crate::failure::CliError;
use crate::files::{Content, Transaction, check_folder, head, is_in_same_folder};
use crate::source::{Destination, Input, ScenarioSource, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// The beginning of the scenarios that it writes.
const MARK: &str = "# Written by swarm-sim storm.";
/// Reading a file, and the repairs of its faults, take about as long as so many events.
const WORK_BESIDES: u64 = 5_000;
/// The fewest cases that a search tries by default, however long they take.
const RUNS_MIN: u64 = 100;
/// The most forks of one run that wait for a thread at a time, which bounds their memory.
const FORKS_MAX: usize = 64;

pub(super) fn run(
    file: Option<&str>,
    arguments: &AroundArguments,
    is_strict: bool,
    jobs: Option<u16>,
    out: &Path,
) -> Result<ExitStatus, CliError> {
    check_folder(out, "the scenarios")?;
    let AroundArguments { stack, stacks, runs, .. } = arguments;
    let input = Input::load(file, *stack, stacks)?;
    let source = input.to_scenario(&StackOptions::to(Destination::Anywhere))?;
    let programs = Programs::of(&arguments.controllers)?;
    let source = source.with_programs(&programs);
    if source
        .file
        .as_deref()
        .is_some_and(|file| is_in_same_folder(file, &out.join("-")) && head(file).starts_with(MARK))
    {
        let problem = format!("{} is among the scenarios that this search would replace", source.label);
        return Err(CliError::refused(problem, "choose another folder with --out"));
    }
    let scenario = source.parse(&ScenarioOptions::default())?;
    programs.check_used([&scenario])?;
    check_controllers(&scenario, &source.label, arguments)?;
    if reports::analysis::run::is_long_run(&scenario.setup) {
        let problem =
            format!("{} is a long run, and a search would repeat it hundreds of times", source.label);
        let help =
            "try other random failures with `swarm-sim sweep`, or search in a short copy without `failures`";
        return Err(CliError::refused(problem, help));
    }
    let properties = if source.is_stack || scenario.expectations.is_empty() {
        Properties::Survival
    } else {
        Properties::OfFile
    };
    let text = source.text()?;
    let owned_source = source.clone();
    let parse = move |text: &str| owned_source.parse_text(text);
    let base = simulate(&scenario, &source.label, || {
        progress::counting("run 1 of 2 without faults", progress::Unit::VirtualSeconds, || {
            Base::new(&text, Arc::new(parse), source.is_stack, properties, bounds(arguments, &source))
        })
    })??;
    if base.property_count() == 0 {
        let problem =
            format!("{} has neither an expectation nor a service that should keep running", source.label);
        return Err(CliError::refused(problem, "write what must hold under `expect` in a scenario"));
    }
    let reference = simulate(&scenario, &source.label, || {
        progress::counting("run 2 of 2 without faults", progress::Unit::VirtualSeconds, || {
            base.run_reference()
        })
    })?;
    let has_controllers = !base.controllers().is_empty();
    let mut budget = Budget::from_environment(if has_controllers {
        CONTROLLER_RUNS
    } else {
        default_runs(&base, &reference)
    })
    .map_err(|problem| CliError::refused(problem, "correct the variable, or unset it"))?;
    budget.runs = runs.map_or(budget.runs, |runs| runs as usize);
    let mut found = if has_controllers {
        search_with_controllers(&base, reference.outcome, budget, jobs)?
    } else {
        search_cluster(&base, &reference, budget, jobs)
    };
    if !found.has_tried_anything() && found.broken_anyway.is_empty() {
        if found.controllers.is_some() {
            return Err(CliError::refused(
                format!("{} gives its controllers no time to recover from a fault", source.label),
                format!(
                    "let {RECOVERY_TICKS} more ticks come before its last expectation, or expect something `always`"
                ),
            ));
        }
        if base.bounds.faults == [FaultKind::ZoneOutage] && zones::hosts(&scenario.setup).len() < 2 {
            return Err(CliError::refused(
                format!("all hosts of {} are in one zone", source.label),
                "give them a `zone` in the scenario or a node label `zone`, or allow more kinds with --faults",
            ));
        }
        let problem = format!(
            "no fault can be tried on {} between the start of its services and its last expectation",
            source.label
        );
        return Err(CliError::refused(
            problem,
            "expect something at a later time, or allow more kinds with --faults",
        ));
    }
    let findings = simulate(&scenario, &source.label, || Findings::of(&base, &mut found))?;
    let files = found.found.iter().zip(1..).map(|(finding, number)| {
        let text = format!(
            "{MARK} The next search of this input replaces or removes it, unless you edit or rename it.\n{}",
            base.counterexample(&finding.case)
        );
        (format!("{number}-{}.yaml", scenario.name), text)
    });
    let files: Vec<(String, String)> = files.collect();
    let paths: Vec<_> = files.iter().map(|(name, _)| out.join(name)).collect();
    let untested = untested(&base, &found, false);
    let is_strict = is_strict || is_vacuous(&base, &found, &untested);
    let commands = &arguments.controllers.controllers;
    let answer = Answer {
        base: &base,
        report: &found,
        findings,
        source: &source,
        paths: &paths,
        commands,
        untested,
        is_strict,
    };
    // A long search still tells what it has found if an edited file is in the way.
    let texts: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let folder = ScenarioFolder { path: out, inputs: input.paths(), mark: MARK, content: Content::Replay };
    let has_changes = !files.is_empty() || out.is_dir();
    let written = if has_changes { folder.stage(&texts).and_then(Transaction::commit) } else { Ok(()) };
    match arguments.format {
        Format::Text => output::print_blocks(&answer.to_blocks())?,
        Format::Json => output::print_plain(&format!("{:#}\n", answer.to_json()))?,
    }
    written?;
    files
        .first()
        .into_iter()
        .for_each(|(_, text)| scenario_folder::remark_on_what_it_lacks(out, text, &source));
    Ok(if answer.has_passed() { ExitStatus::Passed } else { ExitStatus::Failed })
}

/// Refuses a search that could not test the controllers of a scenario, or that asks for those which it lacks.
fn check_controllers(scenario: &Scenario, label: &str, arguments: &AroundArguments) -> Result<(), CliError> {
    let has_controllers = !scenario.controllers.is_empty();
    if has_controllers && scenario.expectations.is_empty() {
        let problem = format!("{label} does not say what its controllers have to achieve");
        return Err(CliError::refused(problem, "write what must hold under `expect`"));
    }
    if !has_controllers && arguments.faults.contains(&StormKind::Interrupt) {
        let problem = format!("{label} has no controller to interrupt");
        return Err(CliError::refused(problem, "declare one under `controllers`, or leave out `interrupt`"));
    }
    Ok(())
}

fn search_cluster(base: &Base, reference: &Reference, budget: Budget, jobs: Option<u16>) -> Report {
    let bar = progress::growing_bar("runs");
    parallel::run(jobs, &bar, || {
        search(base, reference, base.property_count(), &[], budget, &mut |cases| run_all(base, cases, &bar))
    })
}

fn search_with_controllers(
    base: &Base,
    reference: Outcome,
    budget: Budget,
    jobs: Option<u16>,
) -> Result<Report, CliError> {
    let bar = progress::bar(0, &format!("{{pos}} of at most {} runs, {{elapsed}}", budget.runs));
    let report = parallel::run(jobs, &bar, || {
        search_controllers(base, reference, base.property_count(), budget, &mut |cases| {
            run_all(base, cases, &bar)
        })
    });
    let Some((case, defect)) =
        report.controllers.as_ref().and_then(|controllers| controllers.defect.as_ref())
    else {
        return Ok(report);
    };
    let faults = base.words(case).into_iter().map(|fault| format!("; with the fault {fault}"));
    let problem = defect.problem.clone() + &faults.collect::<String>();
    Err((&ControllerDefect { problem, help: defect.help.clone() }).into())
}

/// As many runs as take a few seconds, and up to as many again for crash points.
fn default_runs(base: &Base, reference: &Reference) -> usize {
    let runs = Share::StormCases.runs(base.work + WORK_BESIDES).max(RUNS_MIN) as usize;
    let for_points = reference.points.case_count().min(runs);
    let singles = reference.singles(base).count();
    // Single faults are all tried if they fit, which must not be at the expense of the points.
    let for_others = if singles <= runs + for_points { runs.max(singles) } else { runs };
    for_others + for_points
}

/// Runs cases in the current thread pool, and returns their outcomes in their order.
fn run_all(base: &Base, cases: Vec<Case>, bar: &ProgressBar) -> Vec<Outcome> {
    bar.inc_length(cases.len() as u64);
    let groups = Forks::groups(base, cases).into_par_iter().with_max_len(1);
    let mut outcomes: Vec<(usize, Outcome)> =
        groups.flat_map_iter(|group| run_group(base, group, bar)).collect();
    outcomes.sort_indirect_by_key(|(index, _)| *index);
    outcomes.into_iter().map(|(_, outcome)| outcome).collect()
}

/// One thread makes all forks of a group, so they do not depend on the number of threads.
fn run_group(base: &Base, cases: Vec<(usize, Case)>, bar: &ProgressBar) -> Vec<(usize, Outcome)> {
    type Job = (usize, Case, Option<Box<CaseFork>>);
    let variant = |(_, case, _): &Job| format!("with these faults ({})", base.words(case).join("; "));
    let run = |(index, case, fork): Job| match fork {
        Some(fork) => Some((index, base.run_fork(case, *fork))),
        None => Some((index, base.run(&case))),
    };
    let mut forks = Forks::new(base, None);
    let mut outcomes = Vec::new();
    let mut batch = Vec::new();
    for (index, case) in cases {
        let fork = forks.fork(&case).map(Box::new);
        if fork.is_some() && batch.len() >= FORKS_MAX {
            outcomes.extend(parallel::further_runs(std::mem::take(&mut batch), bar, variant, run));
        }
        batch.push((index, case, fork));
    }
    outcomes.extend(parallel::further_runs(batch, bar, variant, run));
    outcomes.into_iter().flatten().collect()
}

fn bounds(arguments: &AroundArguments, source: &ScenarioSource) -> Bounds {
    let AroundArguments { faults, at_once, no_repair, .. } = arguments;
    let mut bounds = Bounds { at_once: usize::from(*at_once), are_repaired: !no_repair, ..Bounds::default() };
    bounds.steps = bounds.steps.max(bounds.at_once);
    // Nobody has declared the zones of an assumed cluster.
    bounds.faults.retain(|kind| *kind != FaultKind::ZoneOutage || !source.has_assumed_labels);
    let names = [
        (StormKind::Crash, FaultKind::Crash),
        (StormKind::KillTask, FaultKind::KillTask),
        (StormKind::Stop, FaultKind::Stop),
        (StormKind::Kill, FaultKind::Kill),
        (StormKind::Freeze, FaultKind::Freeze),
        (StormKind::Cut, FaultKind::Partition),
        (StormKind::Zone, FaultKind::ZoneOutage),
        (StormKind::Slow, FaultKind::SlowLink),
    ];
    let commands = [(StormKind::Update, CommandKind::Update), (StormKind::Drain, CommandKind::Drain)];
    if !faults.is_empty() {
        (bounds.names_faults, bounds.names_commands) = (true, true);
        bounds.interrupts = faults.contains(&StormKind::Interrupt);
        bounds.faults =
            names.iter().filter(|(name, _)| faults.contains(name)).map(|(_, kind)| *kind).collect();
        bounds.commands.retain(|kind| faults.iter().any(|name| commands.contains(&(*name, *kind))));
    }
    bounds
}
