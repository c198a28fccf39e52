//! `swarm-sim sweep`: runs a scenario with many seeds and parameters.
mod folder;
mod shards;

use std::ops::{ControlFlow, Range};
use std::path::{Path, PathBuf};

use reports::{counted, plural};
use sim_core::kernel::SimTime;
use sweeps::assumptions::merged_sentences;
use sweeps::cells::{Variants, combination_name};
use sweeps::{Results, Runner, Sweep, SweepError, Varied};

use self::folder::{Folder, Purpose, read_results};
use crate::arguments::{ClusterArguments, SweepArguments, TiesArgument};
use crate::failure::CliError;
use crate::files::{Journal, Output, STANDARD, Transaction};
use crate::output::quoted;
use crate::source::{Input, ScenarioSource, StackOptions, missing_scenario, names};
use crate::{ExitStatus, output, parallel, progress};

pub(crate) fn run(arguments: &SweepArguments) -> Result<ExitStatus, CliError> {
    let SweepArguments { plan, shard, merge, jobs, force, .. } = arguments;
    if let Some(shard) = shard {
        return shards::run(shard, *jobs);
    }
    if let Some(folder) = merge {
        return shards::merge(folder, *jobs, arguments.verdict);
    }
    let runner = Runner::new(from_arguments(arguments)?)?;
    if let Some(folder) = plan {
        return shards::plan(&runner, folder, arguments.shards, *force);
    }
    let path = arguments.out.clone().unwrap_or_else(|| default_folder(&runner));
    let (folder, manifest) = Folder::claim(&path, &runner, Purpose::Run, *force)?;
    manifest.commit()?;
    let results = resume(&runner, &folder, *jobs)?;
    folder.publish(runner.sweep(), results, arguments.verdict, Transaction::default())
}

impl From<SweepError> for CliError {
    fn from(error: SweepError) -> Self {
        match error {
            SweepError::Scenario(errors) => errors.into(),
            SweepError::Refused(problem, help) => CliError::refused(problem, help),
        }
    }
}

/// The sweep that the arguments describe.
fn from_arguments(arguments: &SweepArguments) -> Result<Sweep, CliError> {
    if arguments.storms {
        return Ok(Sweep::of_storms(arguments.minutes, arguments.seeds.clone())?);
    }
    let SweepArguments { file, stacks, .. } = arguments;
    if file.is_none() && stacks.compose_file.is_empty() {
        return Err(missing_scenario("sweep"));
    }
    let input = Input::load(file.as_deref(), arguments.stack, stacks)?;
    let file = &names::as_one_argument(&stacks.compose_file, file.as_deref());
    let failures = arguments.failures.rates()?;
    let on = |nodes| {
        input.to_scenario(&StackOptions { nodes: Some(nodes), failures, ..StackOptions::with_users() })
    };
    let mut vary = arguments.vary.clone();
    let is_of_cluster =
        |varied: &Varied| input.is_stack() && ClusterArguments::NAMES.contains(&varied.name.as_str());
    // The commands that a sweep prints name only what it varies.
    let given = stacks.nodes.values().into_iter().filter(|_| input.is_stack());
    vary.extend(given.map(|(name, value)| Varied { name: name.to_owned(), values: vec![value] }));
    let of_cluster: Vec<Varied> = vary.iter().filter(|varied| is_of_cluster(varied)).cloned().collect();
    let mut variants = Variants::default();
    let mut assumptions = Vec::new();
    for values in Variants::cells(&of_cluster)? {
        let variant = on(super::with_values(ClusterArguments::default(), &values)?)?;
        assumptions.extend(variant.year.as_ref().map(|year| (combination_name(&values), year.assumptions())));
        variants.insert(values, variant.text()?);
    }
    let source = on(stacks.nodes)?;
    let mut sweep = with_variants(
        &source,
        file,
        vary,
        arguments.ties,
        (arguments.seeds.clone(), arguments.until),
        variants,
    )?;
    if !assumptions.is_empty() {
        sweep.year_assumptions = Some(merged_sentences(&assumptions));
    }
    source.remark_on_unknown();
    sweep.stack_flags = [stacks.reading_flags(), arguments.failures.flags()?].concat();
    if is_pipe(file) {
        STANDARD.clone_into(&mut sweep.label);
    }
    Ok(sweep)
}

/// True for a name that a later command cannot read again.
fn is_pipe(name: &str) -> bool {
    let path = Path::new(name);
    name == "/dev/stdin" || path.starts_with("/dev/fd") || path.exists() && !path.is_file()
}

/// `sweep-` and the name of the last file or, for a pipe, of the scenario.
fn default_folder(runner: &Runner) -> PathBuf {
    let label = &runner.sweep().label;
    let name = match runner.first_scenario().filter(|_| label == STANDARD) {
        Some(scenario) => scenario.name.replace(|c: char| !c.is_alphanumeric() && c != '_', "-"),
        None => {
            let last_file =
                names::parse(label).ok().and_then(|mut named| named.files.pop()).unwrap_or_default();
            Path::new(&last_file).file_stem().unwrap_or_default().to_string_lossy().into_owned()
        }
    };
    format!("sweep-{name}").into()
}

/// `name` is what a command calls the scenario. `--ties` counts as a setting with one value.
pub(super) fn new_sweep(
    source: &ScenarioSource,
    name: &str,
    vary: Vec<Varied>,
    ties: TiesArgument,
    seeds_and_end: (Range<u64>, Option<SimTime>),
) -> Result<Sweep, CliError> {
    with_variants(source, name, vary, ties, seeds_and_end, Variants::default())
}

fn with_variants(
    source: &ScenarioSource,
    name: &str,
    mut vary: Vec<Varied>,
    ties: TiesArgument,
    seeds_and_end: (Range<u64>, Option<SimTime>),
    variants: Variants,
) -> Result<Sweep, CliError> {
    if let Some((name, value)) = ties.setting() {
        if vary.iter().any(|varied| varied.name == name) {
            return Err(CliError::refused(
                format!("both --ties and {name} are given"),
                "leave out one of them",
            ));
        }
        vary.push(Varied { name, values: vec![value] });
    }
    let text = source.text().map_err(SweepError::Scenario)?;
    let mut sweep = Sweep::with_variants(&text, name, &source.client(), (vary, variants), seeds_and_end)?;
    sweep.is_stack = source.is_stack;
    sweep.year_assumptions = source.year.as_ref().map(|year| year.assumptions());
    Ok(sweep)
}

/// Runs seeds with a progress bar. `save` gets the lines of each seed in order; its first error stops the runs.
pub(super) fn run_seeds(
    runner: &Runner,
    seeds: Range<u64>,
    jobs: Option<u16>,
    save: &mut (dyn FnMut(&str) -> Result<(), CliError> + Send),
) -> Result<Results, CliError> {
    let template = "{bar:40} {pos} of {len} runs, {per_sec:1}, {eta} left";
    let bar = progress::bar((seeds.end - seeds.start) * runner.cell_count(), template);
    let mut all = Results::default();
    let mut failure = None;
    let mut add = |results: Results| {
        bar.inc(runner.cell_count());
        failure = save(&results.text).err();
        all.append(results);
        if failure.is_some() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    parallel::run(jobs, &bar, || runner.run(seeds, &mut add));
    failure.map_or(Ok(all), Err)
}

/// Runs what an earlier call has not done. Each seed is written as soon as it and all before it are done, so that Ctrl-C
/// loses little.
fn resume(runner: &Runner, folder: &Folder, jobs: Option<u16>) -> Result<Results, CliError> {
    let mut results = usable_results(runner, folder)?;
    let seeds = runner.sweep().seeds();
    let count = results.rows.len() as u64;
    let missing = seeds.start + count / runner.cell_count()..seeds.end;
    let mut transaction = Transaction::default();
    if !missing.is_empty() {
        folder.remove_tables(&mut transaction);
    }
    transaction.write(results_file(folder.runs(), runner, seeds, &results.text)?, &results.text)?;
    transaction.commit()?;
    if count > 0 && !missing.is_empty() {
        output::print_remark(&format!(
            "{} {} done already",
            counted(count, "run"),
            plural(count, "is", "are")
        ));
    }
    let mut journal = Journal::open(folder.runs())?;
    results.append(run_seeds(runner, missing, jobs, &mut |lines| journal.append(lines))?);
    journal.finish().map(|()| results)
}

/// The file of the rows, ready to get a new text. An interrupted sweep leaves it without a receipt, so its lines decide.
fn results_file(
    file: Output,
    runner: &Runner,
    seeds: Range<u64>,
    new_text: &str,
) -> Result<Output, CliError> {
    let old = runner.read(&read_results(file.path())?, seeds);
    let is_sound = old.defect.is_none();
    let keeps_all_rows = is_sound && old.other_version.is_none() && new_text.starts_with(&old.usable.text);
    Ok(file.verified(is_sound).forced(keeps_all_rows))
}

/// The results in a folder that this program would give too. Says which are not.
fn usable_results(runner: &Runner, folder: &Folder) -> Result<Results, CliError> {
    let file = folder.runs();
    let checked = runner.read(&read_results(file.path())?, runner.sweep().seeds());
    let runs = quoted(file.path());
    if let Some(version) = &checked.other_version {
        output::print_remark(&format!("{runs} has runs of {}: running them again", other_version(version)));
    } else if let Some(defect) = checked.defect {
        if file.clone().verified(false).check().is_err() {
            return Err(CliError::refused(
                format!("{runs}: {defect}"),
                "--force discards it and all later lines",
            ));
        }
        output::print_remark(&format!("{runs}: {defect}. It and all later lines are discarded"));
    }
    if runner.reproduces(&checked.usable) {
        return Ok(checked.usable);
    }
    output::print_remark(&format!("{runs} has runs {NOT_REPRODUCED}: running them again"));
    Ok(Results::default())
}

/// Describes runs that have the version of this program, but not its results.
const NOT_REPRODUCED: &str = "that this build of the program does not reproduce";

fn other_version(version: &str) -> String {
    format!("another version of this program ({version}), whose results can differ")
}
