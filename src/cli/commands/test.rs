//! `swarm-sim test`: runs many scenarios and checks their expectations.
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use indicatif::ProgressBar;
use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
use reports::analysis::untested::UntestedKind;
use reports::analysis::verdict_notes::VerdictNotes;
use reports::{Text, Tone, counted};
use scenarios::runner::{self, RunOptions};
use scenarios::ties::{Scope, TieCheck};
use scenarios::{Scenario, ScenarioOptions, limits};
use sim_core::kernel::SortedMap;
use sim_core::model::setup::Ties;

use super::{check_duration, simulate};
use crate::arguments::{RunPurpose, TestArguments, TestFormat};
use crate::controllers::Programs;
use crate::failure::CliError;
use crate::files::{self, STANDARD_LABEL, Transaction};
use crate::progress::{self, VirtualTime};
use crate::source::{Loader, ScenarioSource, StackOptions, names, scenarios_in};
use crate::{ExitStatus, output, parallel, ties};

mod causes;
mod formats;
mod hashes;
mod results;

use hashes::{Pins, pins_beside};
use results::{Problem, ProblemKind, RunResult, ScenarioResults};
use sweeps::untested::UntestedRuns;

/// A planned run.
#[derive(Clone)]
struct Job {
    /// Shared by the runs of all seeds.
    scenario: Arc<Scenario>,
    /// None for the seed of the scenario.
    seed: Option<u64>,
    label: String,
    /// The folder with the pinned hashes of the run.
    folder: Option<PathBuf>,
    /// The command that runs its scenario, without a seed.
    command: Arc<str>,
    /// True if this run is to find out what ties decide.
    checks_ties: bool,
    /// True if a failed expectation gets its cause, which takes a second run.
    explains_failures: bool,
    /// True if the scenario only deploys a stack file.
    is_first_deployment: bool,
}

pub(crate) fn run(arguments: &TestArguments) -> Result<ExitStatus, CliError> {
    let jobs = jobs(arguments)?;
    let mut pins = SortedMap::new();
    for folder in jobs.iter().filter_map(|job| job.folder.as_ref()) {
        if !pins.contains_key(folder) {
            pins.insert(folder.clone(), pins_beside(folder)?);
        }
    }

    let mut finished = run_all(&jobs, arguments, &pins);
    if let Some(defect) = finished.iter().find_map(|run| run.notes.controller_defect()) {
        return Err(defect.into());
    }
    keep_common_untested(&jobs, &mut finished);
    explain_failures(&jobs, &mut finished, arguments, &pins);

    let mut all = Vec::new();
    for range in ranges_of_scenarios(&jobs) {
        let Job { scenario, label, command, .. } = &jobs[range.start];
        all.push(ScenarioResults { scenario, file: label, command, runs: &finished[range] });
    }
    match arguments.format {
        TestFormat::Text => print_text(&all, &jobs, arguments)?,
        TestFormat::Json => output::print_plain(&format!("{:#}\n", formats::json(&all)))?,
        TestFormat::Junit => output::stream(|out| formats::junit(&all, out))?,
    }
    if arguments.update {
        update(&jobs, &finished)?;
    }
    Ok(if finished.iter().all(RunResult::passed) { ExitStatus::Passed } else { ExitStatus::Failed })
}

fn print_text(all: &[ScenarioResults<'_>], jobs: &[Job], arguments: &TestArguments) -> Result<(), CliError> {
    for results in all {
        output::print(&formats::text(results))?;
    }

    let runs = || all.iter().flat_map(|results| results.runs);
    let gates = arguments.verdict.gates(RunPurpose::Test);
    let untested = runs().filter(|run| !run.notes.untested.is_empty()).count() as u64;
    if untested > 0 {
        let advice = if gates.untested {
            " Correct it, or add `allow_no_effect: true` to an entry that is meant so."
        } else {
            ""
        };
        output::print_plain(&format!("Something was not tested in {}.{advice}\n", counted(untested, "run")))?;
    }
    let harmed = runs().filter(|run| !run.notes.unexpected.is_empty()).count() as u64;
    if harmed > 0 {
        let advice = if gates.harm { " Prevent it, or add an expectation that describes it." } else { "" };
        let runs = counted(harmed, "run");
        output::print_plain(&format!("Harm that no expectation names remains in {runs}.{advice}\n"))?;
    }
    if jobs.iter().any(|job| job.is_first_deployment) {
        output::print_plain(
            "No fault was tried on a stack file. `swarm-sim audit` finds what can break it.\n",
        )?;
    }

    let (count, failed) = formats::totals(all);
    output::print(&summary(count, failed))
}

/// The indices of the jobs of each scenario.
fn ranges_of_scenarios(jobs: &[Job]) -> Vec<Range<usize>> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    for of_scenario in jobs.chunk_by(|job, next| Arc::ptr_eq(&job.scenario, &next.scenario)) {
        let start = ranges.last().map_or(0, |range| range.end);
        ranges.push(start..start + of_scenario.len());
    }
    ranges
}

/// All requested runs. If one of the files has an error, there are none.
fn jobs(arguments: &TestArguments) -> Result<Vec<Job>, CliError> {
    let programs = Programs::of(&arguments.controllers)?;
    let sources: Vec<_> =
        sources(arguments)?.into_iter().map(|source| source.with_programs(&programs)).collect();
    let seeds: Vec<Option<u64>> = match &arguments.seeds {
        Some(seeds) => seeds.clone().map(Some).collect(),
        None => vec![None],
    };
    limits::RUNS.check(sources.len() as u64 * seeds.len() as u64)?;
    let options = ScenarioOptions {
        sets: arguments.ties.setting().into_iter().collect(),
        ..ScenarioOptions::default()
    };
    // Many seeds look like all outcomes, but they do not vary ties that are broken by id. The last run says so.
    let last_seed =
        arguments.seeds.as_ref().map(|seeds| seeds.end - 1).filter(|_| arguments.ties.rule().is_none());
    let mut jobs = Vec::new();
    let mut mistakes = Vec::new();
    for source in &sources {
        if source.is_stack && arguments.update {
            let problem = format!("{} is a stack file, which has no hash to pin", source.label);
            return Err(CliError::refused(problem, "`swarm-sim new FILE` prints it as a scenario"));
        }
        source.remark_on_assumptions();
        // The run of a stack file depends on environment variables, and may share its name with a scenario.
        let file = source.file.as_deref().filter(|_| !source.is_stack);
        let folder = file.map(|file| file.parent().unwrap_or(Path::new("")).to_owned());
        let scenario = match source.parse(&options) {
            Ok(scenario) => Arc::new(scenario),
            Err(errors) => {
                mistakes.push(errors);
                continue;
            }
        };
        let command: Arc<str> = run_command(source, &scenario, arguments).into();
        for &seed in &seeds {
            let checks_ties =
                seed.is_some() && seed == last_seed && scenario.setup.settings.ties == Ties::ById;
            jobs.push(Job {
                scenario: Arc::clone(&scenario),
                seed,
                label: source.label.clone(),
                folder: folder.clone(),
                command: Arc::clone(&command),
                checks_ties,
                explains_failures: seeds.len() == 1,
                is_first_deployment: source.is_first_deployment(),
            });
        }
    }
    if arguments.check {
        jobs.iter().try_for_each(|job| check_duration(&job.scenario))?;
    }
    if !mistakes.is_empty() {
        return Err(CliError::Scenarios(mistakes));
    }
    programs.check_used(jobs.iter().map(|job| &*job.scenario))?;
    Ok(jobs)
}

/// The command that runs a scenario as this test does, but for the seed.
fn run_command(source: &ScenarioSource, scenario: &Scenario, arguments: &TestArguments) -> String {
    let named = match &source.file {
        Some(_) => &source.label,
        None if source.label == STANDARD_LABEL => "-",
        None => &scenario.name,
    };
    let mut words = vec!["swarm-sim run".to_owned(), output::quoted(named)];
    if source.is_stack {
        words.extend(arguments.stacks.reading_flags().iter().map(output::quoted));
        words.extend(arguments.stacks.nodes.values().iter().map(|(name, value)| format!("--{name} {value}")));
    }
    words.extend(arguments.ties.setting().map(|(_, rule)| format!("--ties {rule}")));
    words.extend(arguments.check.then(|| "--check".to_owned()));
    for (name, line) in &arguments.controllers.controllers {
        if scenario.controllers.iter().any(|controller| controller.name == *name) {
            words.push(format!("--controller {}", output::quoted_word(format!("{name}={line}").into())));
        }
    }
    words.join(" ")
}

/// The scenarios of all arguments. The options for stack files apply to each stack among them.
fn sources(arguments: &TestArguments) -> Result<Vec<ScenarioSource>, CliError> {
    let TestArguments { paths, stacks, .. } = arguments;
    let named = match stacks.compose_file.as_slice() {
        [] => paths.iter().map(|path| names::parse(path)).collect::<Result<_, _>>()?,
        files => vec![names::only(files, &paths.iter().map(String::as_str).collect::<Vec<_>>())?],
    };
    let loader = Loader::new(stacks, &named, &[])?;
    let mut inputs = Vec::new();
    for argument in named {
        let path = Path::new(&argument.files[0]);
        if !path.is_dir() || !paths.contains(&argument.files[0]) {
            inputs.push(loader.input(argument, false)?);
            continue;
        }
        let found = scenarios_in(path)?;
        if !found.skipped.is_empty() {
            let names: Vec<String> = found.skipped.iter().map(|path| path.display().to_string()).collect();
            output::print_remark(&format!(
                "skipped these files, which are not scenarios: {}",
                names.join(", ")
            ));
        }
        inputs.extend(found.inputs);
    }
    loader.check_inputs(&inputs)?;
    inputs.iter().map(|input| input.to_scenario(&StackOptions::with_users())).collect()
}

fn with_seed(scenario: &Scenario, seed: Option<u64>) -> Scenario {
    let scenario_seed = scenario.seed;
    let seed = seed.unwrap_or(scenario_seed);
    Scenario { seed, is_unchanged: scenario.is_unchanged && seed == scenario_seed, ..scenario.clone() }
}

/// Executes all runs in parallel. The results are in the order of the jobs.
fn run_all(jobs: &[Job], arguments: &TestArguments, pins: &SortedMap<PathBuf, Pins>) -> Vec<RunResult> {
    let bar = progress::bar(jobs.len() as u64, "{bar:30} {pos} of {len} runs, {elapsed} {msg}");
    let run = |job: &Job| {
        let finished = run_one(job, arguments, pins, &bar);
        bar.inc(1);
        finished
    };
    parallel::run(arguments.jobs, &bar, || jobs.par_iter().with_max_len(1).map(run).collect())
}

/// Of the seeds of a scenario that fail alike, the first is run again to get its cause.
fn explain_failures(
    jobs: &[Job],
    finished: &mut [RunResult],
    arguments: &TestArguments,
    pins: &SortedMap<PathBuf, Pins>,
) {
    let mut first = Vec::new();
    for range in ranges_of_scenarios(jobs) {
        for group in results::groups(&finished[range.clone()]) {
            let index = range.start + group[0];
            let has_cause =
                finished[index].problems.iter().any(|problem| problem.kind == ProblemKind::Expectation);
            first.extend((has_cause && !jobs[index].explains_failures).then_some(index));
        }
    }

    let with_cause =
        |index: &usize| Job { explains_failures: true, checks_ties: false, ..jobs[*index].clone() };
    let again: Vec<Job> = first.iter().map(with_cause).collect();
    for (index, explained) in first.into_iter().zip(run_all(&again, arguments, pins)) {
        finished[index].failures = explained.failures;
    }
}

fn run_one(
    job: &Job,
    arguments: &TestArguments,
    pins: &SortedMap<PathBuf, Pins>,
    bar: &ProgressBar,
) -> RunResult {
    let scenario = &with_seed(&job.scenario, job.seed);
    let TestArguments { check, .. } = *arguments;
    let options = RunOptions { check, ..RunOptions::default() };
    let Ok(outcome) =
        simulate(scenario, &job.label, || runner::run(scenario, options, &mut VirtualTime(bar)))
    else {
        return broken_run(scenario.seed);
    };
    let trace_hash = outcome.simulation.trace_hash();
    let pins = job.folder.as_ref().and_then(|folder| pins.get(folder));
    let pinned = pins.and_then(|pins| pins.get(scenario)).filter(|_| !arguments.update);
    let moved = pinned.filter(|pinned| pinned.hash != trace_hash);
    let notes = VerdictNotes {
        unexpected: outcome.unexpected_harm(scenario),
        gates: arguments.verdict.gates(RunPurpose::Test),
        ..outcome.notes.clone()
    };
    let mut failures = Text::new();
    if !outcome.passed() && notes.controller_defect().is_none() {
        failures = causes::failures(scenario, &job.label, &outcome, job.explains_failures);
    }

    let mut problems = causes::problems(&outcome);
    let mut hash_remarks = Text::new();
    if let Some(pinned) = moved {
        let message = format!("the trace hash is {trace_hash:016x}, but {:016x} is pinned", pinned.hash);
        hash_remarks.push(Tone::Bad, format!("  {message}"));
        hash_remarks.end_line();
        if let Some(hint) = pinned.version_hint() {
            hash_remarks.plain(format!("  {hint}"));
            hash_remarks.end_line();
        }
        problems.push(Problem::of_run(ProblemKind::Hash, "", message));
    }

    let mut tie_remarks = Text::new();
    if job.checks_ties {
        let effects = ties::run_draws(TieCheck::new(scenario, &outcome, Scope::Expectations));
        let line = effects.line(&job.command);
        if !line.is_empty() {
            tie_remarks.plain("  ");
            tie_remarks.append(line);
        }
    }
    RunResult {
        seed: scenario.seed,
        problems,
        notes,
        failures,
        hash_remarks,
        tie_remarks,
        trace_hash: Some(trace_hash),
    }
}

/// The result of a run in which the simulator itself has failed.
fn broken_run(seed: u64) -> RunResult {
    let message = "internal error: an assertion in the simulator failed";
    let mut failures = Text::new();
    failures.push(Tone::Bad, format!("  {message}"));
    failures.end_line();

    let problems = vec![Problem::of_run(ProblemKind::Internal, "", message.to_owned())];
    let (hash_remarks, tie_remarks) = (Text::new(), Text::new());
    RunResult {
        seed,
        problems,
        notes: VerdictNotes::default(),
        failures,
        hash_remarks,
        tie_remarks,
        trace_hash: None,
    }
}

/// Over many seeds, something is tested if any run of its scenario has tested it. But a round of maintenance has to finish in each.
fn keep_common_untested(jobs: &[Job], finished: &mut [RunResult]) {
    for range in ranges_of_scenarios(jobs) {
        let runs = &mut finished[range];
        let mut all = UntestedRuns::default();
        runs.iter().for_each(|run| all.append(UntestedRuns::of_run(run.notes.untested.clone())));
        for run in runs {
            run.notes
                .untested
                .retain(|entry| entry.kind == UntestedKind::Maintenance || all.is_in_every_run(entry));
        }
    }
}

fn summary(runs: usize, failed: usize) -> Text {
    let mut text = Text::new();
    match failed {
        0 => text.push(Tone::Good, format!("{runs} passed")),
        _ => text.push(Tone::Bad, format!("{} passed, {failed} failed", runs - failed)),
    }
    text.end_line();
    text
}

/// Pins the hashes of all runs that passed.
fn update(jobs: &[Job], finished: &[RunResult]) -> Result<(), CliError> {
    // Two spellings of one folder share their file, and all commands lock folders in this order.
    let mut passed: SortedMap<PathBuf, Vec<_>> = SortedMap::new();
    for (job, run) in jobs.iter().zip(finished) {
        if let (Some(folder), Some(hash), true) = (&job.folder, run.trace_hash, run.passed()) {
            passed.entry(files::canonical(&folder.join("."))).or_default().push((&*job.scenario, hash));
        }
    }
    let mut transaction = Transaction::default();
    for (folder, of_folder) in &passed {
        hashes::update(folder, of_folder, &mut transaction)?;
    }
    transaction.commit()
}
