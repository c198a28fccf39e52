//! `swarm-sim sweep`: runs a scenario with many seeds and parameters.
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use reports::{counted, plural};
use scenarios::shell::quote;
use sweeps::{Row, Summary, Sweep, SweepError, arrow, csv, distribution, heat_map, parquet};

use super::storm;
use crate::arguments::SweepArguments;
use crate::failure::CliError;
use crate::files::{remove, write};
use crate::source::{ScenarioSource, StackOptions, missing_scenario};
use crate::{ExitStatus, output, parallel, progress};

const SWEEP: &str = "sweep.json";
const RUNS: &str = "runs.jsonl";
const SUMMARY: &str = "summary.csv";
const DISTRIBUTION: &str = "distribution.svg";
const HEAT_MAP: &str = "heat-map.svg";

pub(crate) fn run(arguments: &SweepArguments) -> Result<ExitStatus, CliError> {
    let SweepArguments { plan, shard, merge, jobs, .. } = arguments;
    if let Some(shard) = shard {
        return run_shard(shard, *jobs);
    }
    if let Some(folder) = merge {
        return merge_shards(folder, *jobs);
    }
    let sweep = from_arguments(arguments)?;
    if let Some(folder) = plan {
        return split(&sweep, folder, arguments.shards, arguments.force);
    }
    let name = Path::new(&sweep.label).file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let folder = arguments.out.clone().unwrap_or_else(|| format!("sweep-{name}").into());
    let rows = run_locally(&sweep, &folder, *jobs, arguments.force)?;
    publish(&sweep, &rows, &folder)
}

/// The sweep that the arguments describe.
fn from_arguments(arguments: &SweepArguments) -> Result<Sweep, CliError> {
    if arguments.storms {
        return Sweep::of_storms(arguments.minutes, arguments.seeds.clone()).map_err(refused);
    }
    let file = arguments.file.as_ref().ok_or_else(|| missing_scenario("sweep"))?;
    let source = ScenarioSource::find_with(file, &StackOptions::from_flag(arguments.stack))?;
    let mut sweep = new_sweep(&source, file, arguments.vary.clone(), arguments.seeds.clone())?;
    sweep.is_stack = source.is_stack;
    Ok(sweep)
}

/// `name` is what a command calls the scenario.
pub(super) fn new_sweep(
    source: &ScenarioSource,
    name: &str,
    vary: Vec<sweeps::Varied>,
    seeds: std::ops::Range<u64>,
) -> Result<Sweep, CliError> {
    let text = source.text().map_err(|errors| CliError::Scenarios(vec![errors]))?;
    Sweep::new(&text, name, &source.client(), vary, seeds).map_err(refused)
}

pub(super) fn refused(error: SweepError) -> CliError {
    match error {
        SweepError::Scenario(errors) => CliError::Scenarios(vec![errors]),
        SweepError::Refused(problem, help) => CliError::refused(problem, help),
    }
}

/// All rows of a sweep, without files.
pub(super) fn rows(sweep: &Sweep, jobs: Option<u16>) -> Result<Vec<Row>, CliError> {
    let mut rows = Vec::new();
    run_with_progress(sweep, jobs, &mut |new| {
        rows.extend(new);
        Ok(())
    })?;
    Ok(rows)
}

/// Runs a sweep with a progress bar.
fn run_with_progress(
    sweep: &Sweep,
    jobs: Option<u16>,
    done: &mut (dyn FnMut(Vec<Row>) -> Result<(), CliError> + Send),
) -> Result<(), CliError> {
    let seeds = sweep.seeds();
    let cells = sweep.cells().len() as u64;
    let template = "{bar:40} {pos} of {len} runs, {per_sec}, {eta} left";
    let bar = progress::bar((seeds.end - seeds.start) * cells, template);
    let mut failure = None;
    let mut add = |rows: Vec<Row>| {
        bar.inc(cells);
        if failure.is_none() {
            failure = done(rows).err();
        }
    };
    parallel::run(jobs, &bar, || sweep.run(&mut add)).map_err(refused)?;
    failure.map_or(Ok(()), Err)
}

/// Makes a folder ready for a sweep. True if it has this one already.
fn prepare(sweep: &Sweep, folder: &Path, force: bool) -> Result<bool, CliError> {
    let planned = folder.join(SWEEP);
    let text = fs::read_to_string(&planned).ok();
    let known = text.as_deref().and_then(|known| Sweep::read(known).ok());
    if known.as_ref() == Some(sweep) {
        return Ok(true);
    }
    let is_empty = fs::read_dir(folder).map_or(true, |mut entries| entries.next().is_none());
    if !is_empty && !force {
        let what = match known {
            Some(known) if known.with_seeds(sweep.seeds()) == *sweep => {
                format!("the runs with the seeds {}..{}", known.seeds().start, known.seeds().end)
            }
            _ if text.is_some() => "the runs of another sweep".to_owned(),
            _ => "files that are not from a sweep".to_owned(),
        };
        let problem = format!("{} has {what}", folder.display());
        return Err(CliError::refused(problem, "choose another folder, or add --force"));
    }
    fs::create_dir_all(folder).map_err(|error| CliError::file(folder, "make", error))?;
    remove(&folder.join(RUNS))?;
    write(&planned, &sweep.json())?;
    Ok(false)
}

/// Adds the seeds after those that a folder has, if nothing else is new. The shards for several machines stay as they are.
fn add_seeds(sweep: &Sweep, folder: &Path) -> Result<(), CliError> {
    let planned = folder.join(SWEEP);
    let known = fs::read_to_string(&planned).ok().and_then(|known| Sweep::read(&known).ok());
    let Some(known) = known.filter(|known| known.with_seeds(sweep.seeds()) == *sweep) else { return Ok(()) };
    let (old, new) = (known.seeds(), sweep.seeds());
    if old.start == new.start && old.end < new.end && shards_in(folder, "json")?.is_empty() {
        write(&planned, &sweep.json())?;
    }
    Ok(())
}

/// False if another version of the program has written these rows: runs the first seed again, and compares.
fn is_reproducible(sweep: &Sweep, known: &[Row], jobs: Option<u16>) -> Result<bool, CliError> {
    if known.is_empty() {
        return Ok(true);
    }
    let first = sweep.seeds().start;
    let again = rows(&sweep.with_seeds(first..first + 1), jobs)?;
    Ok(again.iter().zip(known).all(|(again, known)| Row::read(&again.json()).as_ref() == Some(known)))
}

/// Runs what an earlier call has not done. Each seed is written as soon as it and all before it are done, so that Ctrl-C
/// loses little.
fn run_locally(sweep: &Sweep, folder: &Path, jobs: Option<u16>, force: bool) -> Result<Vec<Row>, CliError> {
    add_seeds(sweep, folder)?;
    prepare(sweep, folder, force)?;
    let runs = folder.join(RUNS);
    let cells = sweep.cells().len();
    let mut rows = read_rows(&runs);
    rows.truncate(rows.len() / cells * cells);
    if !is_reproducible(sweep, &rows, jobs)? {
        if !force {
            let problem = format!("{} has runs of another version of this program", folder.display());
            return Err(CliError::refused(problem, "choose another folder, or add --force to run all again"));
        }
        rows.clear();
    }
    write(&runs, &rows.iter().map(Row::json).collect::<String>())?;
    let seeds = sweep.seeds();
    let done = seeds.start + (rows.len() / cells) as u64;
    if done < seeds.end {
        if done > seeds.start {
            let count = rows.len() as u64;
            output::print_remark(&format!(
                "{} {} done already",
                counted(count, "run"),
                plural(count, "is", "are")
            ));
        }
        let failure = |error| CliError::file(&runs, "write", error);
        let mut file = OpenOptions::new().append(true).open(&runs).map_err(failure)?;
        run_with_progress(&sweep.with_seeds(done..seeds.end), jobs, &mut |new| {
            let lines: String = new.iter().map(Row::json).collect();
            file.write_all(lines.as_bytes()).map_err(failure)
        })?;
        rows = read_rows(&runs);
    }
    Ok(rows)
}

/// The rows of a file, up to the first truncated line.
fn read_rows(path: &Path) -> Vec<Row> {
    let text = fs::read_to_string(path).unwrap_or_default();
    text.split_inclusive('\n').map_while(|line| Row::read(line.strip_suffix('\n')?)).collect()
}

/// Writes the tables and charts, and prints what they say.
fn publish(sweep: &Sweep, rows: &[Row], folder: &Path) -> Result<ExitStatus, CliError> {
    write(&folder.join("runs.csv"), &csv(rows))?;
    for (name, table) in [("runs.parquet", parquet(rows)), ("runs.arrow", arrow(rows))] {
        let file = folder.join(name);
        fs::write(&file, table).map_err(|error| CliError::file(&file, "write", error))?;
    }
    if let Some(minutes) = sweep.storm_minutes() {
        // Another sweep may have left these.
        [SUMMARY, DISTRIBUTION, HEAT_MAP].iter().try_for_each(|name| remove(&folder.join(name)))?;
        let status = storm::publish(rows, |seed| {
            format!("swarm-sim storm --seeds {seed}..{} --minutes {minutes}", seed + 1)
        })?;
        output::print_remark(&format!("All runs are in {}", folder.display()));
        return Ok(status);
    }
    let summary = Summary::new(sweep, rows);
    write(&folder.join(SUMMARY), &summary.csv())?;
    for (name, chart) in [(DISTRIBUTION, distribution(&summary)), (HEAT_MAP, heat_map(&summary))] {
        match chart {
            Some(svg) => write(&folder.join(name), &svg)?,
            None => remove(&folder.join(name))?,
        }
    }
    output::print_plain(&summary.text())?;
    output::print_remark(&format!("All runs, tables and charts are in {}", folder.display()));
    let has_passed = summary.cells.iter().all(|cell| cell.passed.part >= 1.0);
    Ok(if has_passed { ExitStatus::Passed } else { ExitStatus::Failed })
}

/// Writes the shards of a sweep for several machines.
fn split(sweep: &Sweep, folder: &Path, shards: u64, force: bool) -> Result<ExitStatus, CliError> {
    if prepare(sweep, folder, force)? && !force && !shards_in(folder, "json")?.is_empty() {
        let problem = format!("{} has the shards of this sweep already", folder.display());
        return Err(CliError::refused(problem, "run and merge them, or add --force to write them again"));
    }
    for old in shards_in(folder, "json")?.iter().chain(&shards_in(folder, "jsonl")?) {
        remove(old)?;
    }
    let shards = sweep.shards(shards);
    for (number, shard) in shards.iter().enumerate() {
        write(&shard_file(folder, number), &shard.json())?;
    }
    let (first, folder) = (quote(&shard_file(folder, 0).to_string_lossy()), quote(&folder.to_string_lossy()));
    output::print_plain(&format!(
        "{}. On any machine, in any order:\n  swarm-sim sweep --shard {first}\nThen here:\n  swarm-sim sweep --merge {folder}\n",
        counted(shards.len() as u64, "shard")
    ))?;
    Ok(ExitStatus::Passed)
}

fn run_shard(path: &Path, jobs: Option<u16>) -> Result<ExitStatus, CliError> {
    let text = fs::read_to_string(path).map_err(|error| CliError::file(path, "read", error))?;
    let sweep = Sweep::read(&text).map_err(refused)?;
    let lines: String = rows(&sweep, jobs)?.iter().map(Row::json).collect();
    // Written atomically, so that a shard is either done or not started.
    write(&path.with_extension("jsonl"), &lines)?;
    Ok(ExitStatus::Passed)
}

/// Merges the results of all shards.
fn merge_shards(folder: &Path, jobs: Option<u16>) -> Result<ExitStatus, CliError> {
    let path = folder.join(SWEEP);
    let text = fs::read_to_string(&path).map_err(|error| CliError::file(&path, "read", error))?;
    let sweep = Sweep::read(&text).map_err(refused)?;
    let (mut rows, mut missing, mut next) = (Vec::new(), Vec::new(), sweep.seeds().start);
    let absent = |number| {
        let problem = format!("{} is missing", shard_file(folder, number).display());
        CliError::refused(problem, "copy it here, or write all shards again with --plan")
    };
    let shards = shards_in(folder, "json")?;
    for (number, path) in shards.iter().enumerate() {
        if *path != shard_file(folder, number) {
            return Err(absent(number));
        }
        let text = fs::read_to_string(path).map_err(|error| CliError::file(path, "read", error))?;
        let shard = Sweep::read(&text).map_err(refused)?;
        let seeds = shard.seeds();
        if shard.with_seeds(sweep.seeds()) != sweep || seeds.start != next {
            let problem = format!("{} belongs to another sweep", path.display());
            return Err(CliError::refused(problem, "write the shards again with --plan"));
        }
        next = seeds.end;
        let done = read_rows(&path.with_extension("jsonl"));
        if done.len() as u64 == (seeds.end - seeds.start) * sweep.cells().len() as u64 {
            rows.extend(done);
        } else {
            missing.push(format!("swarm-sim sweep --shard {}", quote(&path.to_string_lossy())));
        }
    }
    if next != sweep.seeds().end {
        return Err(absent(shards.len()));
    }
    if !missing.is_empty() {
        let count = missing.len() as u64;
        let problem = format!("{} {} not done", counted(count, "shard"), plural(count, "is", "are"));
        return Err(CliError::refused(problem, missing.join("\n")));
    }
    if !is_reproducible(&sweep, &rows, jobs)? {
        let problem = format!("another version of this program ran the shards in {}", folder.display());
        return Err(CliError::refused(
            problem,
            "merge them with that version, or run them again with this one",
        ));
    }
    write(&folder.join(RUNS), &rows.iter().map(Row::json).collect::<String>())?;
    publish(&sweep, &rows, folder)
}

/// The file of a shard.
fn shard_file(folder: &Path, number: usize) -> PathBuf {
    folder.join(format!("shard-{number:04}.json"))
}

/// The shards in a folder, or their results, in order.
fn shards_in(folder: &Path, extension: &str) -> Result<Vec<PathBuf>, CliError> {
    let failure = |error| CliError::file(folder, "read", error);
    let entries = fs::read_dir(folder).map_err(failure)?;
    let paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>, _>>().map_err(failure)?;
    let is_shard = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let number =
            name.strip_prefix("shard-").and_then(|name| name.strip_suffix(extension)?.strip_suffix('.'));
        number.is_some_and(|number| number.len() == 4 && number.bytes().all(|byte| byte.is_ascii_digit()))
    };
    let mut shards: Vec<PathBuf> = paths.into_iter().filter(is_shard).collect();
    shards.sort();
    Ok(shards)
}
