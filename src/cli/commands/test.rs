//! `swarm-sim test`: runs many scenarios and checks their expectations.
use std::path::{Path, PathBuf};
use std::sync::Arc;

use indicatif::ProgressBar;
use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
use reports::analysis::verdict_notes::VerdictNotes;
use reports::formats::untested::{UNTESTED_MAX, untested_lines};
use reports::locale::Locale;
use reports::wording::lasting::unexpected_sentence;
use reports::{Text, Tone, counted};
use scenarios::runner::{self, RunOptions};
use scenarios::ties::{Scope, TieCheck};
use scenarios::{Scenario, ScenarioOptions, limits};
use sim_core::kernel::SortedMap;
use sim_core::model::setup::Ties;

use super::{check_duration, simulate};
use crate::arguments::{RunPurpose, TestArguments};
use crate::controllers::Programs;
use crate::failure::CliError;
use crate::files::{self, Transaction};
use crate::progress::{self, VirtualTime};
use crate::source::{Loader, ScenarioSource, StackOptions, names, scenarios_in};
use crate::{ExitStatus, output, parallel, ties};

mod causes;
mod hashes;

use hashes::{Pins, pins_beside};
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
    /// The arguments of `swarm-sim run` for its scenario, if this run is to find out what ties decide.
    checks_ties: Option<String>,
    /// True if a failed expectation gets its cause, which takes a second run.
    explains_failures: bool,
    /// True if the scenario only deploys a stack file.
    is_first_deployment: bool,
}

/// The result of a run.
struct Finished {
    /// False if an expectation or an invariant has failed.
    holds: bool,
    has_other_hash: bool,
    notes: VerdictNotes,
    /// The lines about what has failed.
    failures: Text,
    /// The lines about its hash and its ties.
    remarks: Text,
    trace_hash: Option<u64>,
}

impl Finished {
    fn passed(&self) -> bool {
        self.holds && !self.has_other_hash && !self.notes.fails()
    }

    /// The lines that report the run.
    fn text(&self, job: &Job) -> Text {
        let mut text = heading(job, self.passed());
        text.append(self.failures.clone());
        text.append(untested_lines(&self.notes.untested, UNTESTED_MAX, Locale::ENGLISH));
        if let Some(sentence) = unexpected_sentence(&self.notes.unexpected, Locale::ENGLISH) {
            text.push(Tone::Fault, format!("  {sentence}"));
            text.end_line();
        }
        text.append(self.remarks.clone());
        text
    }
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
    explain_first_failures(&jobs, &mut finished, arguments, &pins);
    keep_common_untested(&jobs, &mut finished);
    for (job, run) in jobs.iter().zip(&finished) {
        output::print(&run.text(job))?;
    }
    if arguments.update {
        update(&jobs, &finished)?;
    }

    let failed = finished.iter().filter(|run| !run.passed()).count();
    let gates = arguments.verdict.gates(RunPurpose::Test);
    let untested = finished.iter().filter(|run| !run.notes.untested.is_empty()).count() as u64;
    if untested > 0 {
        let advice = if gates.untested {
            " Correct it, or add `allow_no_effect: true` to an entry that is meant so."
        } else {
            ""
        };
        output::print_plain(&format!("Something was not tested in {}.{advice}\n", counted(untested, "run")))?;
    }
    let harmed = finished.iter().filter(|run| !run.notes.unexpected.is_empty()).count() as u64;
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
    output::print(&summary(finished.len(), failed))?;
    Ok(if failed == 0 { ExitStatus::Passed } else { ExitStatus::Failed })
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
        let run_argument = if source.file.is_some() { &source.label } else { &scenario.name };
        let mut words = vec![output::quoted(run_argument)];
        if source.is_stack {
            let flags = arguments.stacks.reading_flags();
            words.extend(flags.iter().map(output::quoted));
            let nodes = arguments.stacks.nodes.values();
            words.extend(nodes.iter().map(|(name, value)| format!("--{name} {value}")));
        }
        for &seed in &seeds {
            let checks_ties =
                seed.is_some() && seed == last_seed && scenario.setup.settings.ties == Ties::ById;
            jobs.push(Job {
                scenario: Arc::clone(&scenario),
                seed,
                label: source.label.clone(),
                folder: folder.clone(),
                checks_ties: checks_ties.then(|| words.join(" ")),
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
fn run_all(jobs: &[Job], arguments: &TestArguments, pins: &SortedMap<PathBuf, Pins>) -> Vec<Finished> {
    let bar = progress::bar(jobs.len() as u64, "{bar:30} {pos} of {len} runs, {elapsed} {msg}");
    let run = |job: &Job| {
        let finished = run_one(job, arguments, pins, &bar);
        bar.inc(1);
        finished
    };
    parallel::run(arguments.jobs, &bar, || jobs.par_iter().with_max_len(1).map(run).collect())
}

/// Of the many seeds of a scenario, the first that fails is run again to get its cause.
fn explain_first_failures(
    jobs: &[Job],
    finished: &mut [Finished],
    arguments: &TestArguments,
    pins: &SortedMap<PathBuf, Pins>,
) {
    let mut first = Vec::<usize>::new();
    for (index, job) in jobs.iter().enumerate() {
        let is_known = first.last().is_some_and(|last| Arc::ptr_eq(&jobs[*last].scenario, &job.scenario));
        if finished[index].trace_hash.is_some()
            && !finished[index].holds
            && !job.explains_failures
            && !is_known
        {
            first.push(index);
        }
    }
    let again: Vec<Job> =
        first.iter().map(|index| Job { explains_failures: true, ..jobs[*index].clone() }).collect();
    for (index, explained) in first.into_iter().zip(run_all(&again, arguments, pins)) {
        finished[index] = explained;
    }
}

fn run_one(
    job: &Job,
    arguments: &TestArguments,
    pins: &SortedMap<PathBuf, Pins>,
    bar: &ProgressBar,
) -> Finished {
    let scenario = &with_seed(&job.scenario, job.seed);
    let TestArguments { check, .. } = *arguments;
    let options = RunOptions { check, ..RunOptions::default() };
    let Ok(outcome) =
        simulate(scenario, &job.label, || runner::run(scenario, options, &mut VirtualTime(bar)))
    else {
        let mut failures = Text::new();
        failures.push(Tone::Bad, "  internal error: an assertion in the simulator failed");
        failures.end_line();
        let (notes, remarks) = (VerdictNotes::default(), Text::new());
        return Finished { holds: false, has_other_hash: false, notes, failures, remarks, trace_hash: None };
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

    let mut text = Text::new();
    if let Some(pinned) = moved {
        text.push(
            Tone::Bad,
            format!("  the trace hash is {trace_hash:016x}, but {:016x} is pinned", pinned.hash),
        );
        text.end_line();
        if let Some(hint) = pinned.version_hint() {
            text.plain(format!("  {hint}"));
            text.end_line();
        }
    }
    if let Some(file) = &job.checks_ties {
        let effects = ties::run_draws(TieCheck::new(scenario, &outcome, Scope::Expectations));
        let line = effects.line(&format!("swarm-sim run {file}"));
        if !line.is_empty() {
            text.plain("  ");
            text.append(line);
        }
    }
    let has_other_hash = moved.is_some();
    Finished {
        holds: outcome.passed(),
        has_other_hash,
        notes,
        failures,
        remarks: text,
        trace_hash: Some(trace_hash),
    }
}

/// Over many seeds, something is tested if any run of its scenario has tested it.
fn keep_common_untested(jobs: &[Job], finished: &mut [Finished]) {
    let mut rest = finished;
    for of_scenario in jobs.chunk_by(|job, next| Arc::ptr_eq(&job.scenario, &next.scenario)) {
        let runs = rest.split_off_mut(..of_scenario.len()).expect("each job has a result");
        let mut all = UntestedRuns::default();
        runs.iter().for_each(|run| all.append(UntestedRuns::of_run(run.notes.untested.clone())));
        for run in runs {
            run.notes.untested.retain(|entry| all.is_in_every_run(entry));
        }
    }
}

fn heading(job: &Job, passed: bool) -> Text {
    let mut text = Text::new();
    match passed {
        true => text.push(Tone::Good, "PASS"),
        false => text.push(Tone::Bad, "FAIL"),
    }
    text.plain(format!(" {}", job.scenario.name));
    text.push(Tone::Faint, format!(" (seed {})", job.seed.unwrap_or(job.scenario.seed)));
    text.end_line();
    text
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
fn update(jobs: &[Job], finished: &[Finished]) -> Result<(), CliError> {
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
