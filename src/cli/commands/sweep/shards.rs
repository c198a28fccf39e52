//! A sweep on several machines: `--plan`, `--shard` and `--merge`.
use std::ops::Range;
use std::path::{Path, PathBuf};

use rayon::iter::{IntoParallelRefIterator, ParallelIterator};
use reports::{counted, plural};
use sweeps::{CheckedResults, Results, Runner};

use super::folder::{Folder, MANIFEST, Purpose, in_file, read_results, read_sweep};
use super::{NOT_REPRODUCED, other_version, results_file, run_seeds};
use crate::arguments::VerdictArguments;
use crate::failure::CliError;
use crate::files::{Content, NewFile, Output, Transaction, entries, is_same_file};
use crate::output::{self, quoted};
use crate::{ExitStatus, parallel, progress};

/// The file of a shard, and its seeds.
struct Shard {
    path: PathBuf,
    seeds: Range<u64>,
}

/// Writes the shards of a sweep.
pub(super) fn plan(runner: &Runner, path: &Path, count: u64, force: bool) -> Result<ExitStatus, CliError> {
    let (folder, mut transaction) = Folder::claim(path, runner, Purpose::Plan, force)?;
    if !force && !files_in(path, "json")?.is_empty() {
        let problem = format!("{} has the shards of this sweep already", quoted(path));
        return Err(CliError::refused(problem, "run and merge them, or add --force to write them again"));
    }
    for old in shards_and_results(path)? {
        transaction.remove(folder.output(old.file_name().unwrap_or_default()));
    }
    let shards = runner.sweep().shards(count);
    let is_private = runner.sweep().may_contain_secrets();
    let content = if is_private { Content::Private } else { Content::Public };
    for (number, shard) in shards.iter().enumerate() {
        transaction.write(folder.output(shard_file(Path::new(""), number)).with(content), &shard.json())?;
    }
    transaction.commit()?;
    output::print_plain(&format!(
        "{}. On any machine, in any order:\n  swarm-sim sweep --shard {}\nThen here:\n  swarm-sim sweep --merge {}\n",
        counted(shards.len() as u64, "shard"),
        quoted(shard_file(path, 0)),
        quoted(path)
    ))?;
    if is_private {
        let access = if cfg!(unix) { " Only you can read them (mode 600)." } else { "" };
        output::print_remark(&format!("warning: {SECRETS}.{access}"));
    }
    Ok(ExitStatus::Passed)
}

const SECRETS: &str =
    "the files shard-*.json contain the input files and environment variables, including any secrets";

/// Runs one shard.
pub(super) fn run(path: &Path, jobs: Option<u16>) -> Result<ExitStatus, CliError> {
    let runner = Runner::new(read_sweep(path)?).map_err(|error| in_file(path, error))?;
    Shard { path: path.to_owned(), seeds: runner.sweep().seeds() }.run(&runner, jobs)?;
    Ok(ExitStatus::Passed)
}

/// Checks and merges the results of all shards.
pub(super) fn merge(
    path: &Path,
    jobs: Option<u16>,
    verdict: VerdictArguments,
) -> Result<ExitStatus, CliError> {
    // A folder that is not ours does not get a lock.
    read_sweep(&path.join(MANIFEST))?;
    let folder = Folder::lock(path)?;
    folder.check_tables()?;
    let (runner, shards) = read_shards(path)?;
    let checked = read_all_results(&runner, &shards)?;
    let why_outdated = |checked: &CheckedResults| match &checked.other_version {
        Some(version) => Some(format!("of {}", other_version(version))),
        None => (!runner.reproduces(&checked.usable)).then(|| NOT_REPRODUCED.to_owned()),
    };
    let bar = progress::bar(checked.len() as u64, "{bar:30} {pos} of {len} shards checked, {elapsed}");
    let outdated: Vec<Option<String>> =
        parallel::run(jobs, &bar, || checked.par_iter().map(why_outdated).inspect(|_| bar.inc(1)).collect());
    let mut transaction = Transaction::default();
    if let Some(reason) = outdated.iter().flatten().next() {
        let count = outdated.iter().flatten().count() as u64;
        output::print_remark(&format!(
            "{} {} runs {reason}: running them again here.\n\
             To use other machines, press Ctrl-C and run the shards there with this version.",
            counted(count, "shard"),
            plural(count, "has", "have")
        ));
        folder.remove_tables(&mut transaction);
    }
    let mut results = Results::default();
    for ((shard, checked), outdated) in shards.iter().zip(checked).zip(outdated) {
        results.append(if outdated.is_some() { shard.run(&runner, jobs)? } else { checked.usable });
    }
    transaction
        .write(results_file(folder.runs(), &runner, runner.sweep().seeds(), &results.text)?, &results.text)?;
    let status = folder.publish(runner.sweep(), results, verdict, transaction)?;
    if runner.sweep().may_contain_secrets() {
        output::print_remark(&format!("warning: {SECRETS}. Remove them before you share the folder."));
    }
    Ok(status)
}

/// The whole sweep of a folder, and its shards, which must cover its seeds.
fn read_shards(folder: &Path) -> Result<(Runner, Vec<Shard>), CliError> {
    let manifest = read_sweep(&folder.join(MANIFEST))?;
    let foreign = |path: &Path| {
        let problem = format!("{} belongs to another sweep", quoted(path));
        CliError::refused(problem, "write the shards again with --plan")
    };
    let mut whole = None::<Runner>;
    let mut shards = Vec::new();
    let mut next = manifest.seeds().start;
    loop {
        let path = shard_file(folder, shards.len());
        if !path.exists() {
            let problem = format!("{} is missing", quoted(&path));
            return Err(CliError::refused(problem, "copy it here, or write all shards again with --plan"));
        }
        let shard = read_sweep(&path)?;
        let seeds = shard.seeds();
        let sweep = shard.with_seeds(manifest.seeds());
        let runner = match whole {
            Some(runner) => Some(runner).filter(|runner| *runner.sweep() == sweep),
            None => Some(Runner::new(sweep).map_err(|error| in_file(&path, error))?)
                .filter(|runner| runner.has_inputs_of(&manifest)),
        };
        let fits = seeds.start == next && seeds.end <= manifest.seeds().end;
        let runner = runner.filter(|_| fits).ok_or_else(|| foreign(&path))?;
        next = seeds.end;
        shards.push(Shard { path, seeds });
        if next == manifest.seeds().end {
            let surplus = files_in(folder, "json")?.into_iter().nth(shards.len());
            return surplus.map_or(Ok((runner, shards)), |path| Err(foreign(&path)));
        }
        whole = Some(runner);
    }
}

/// The results of each shard. It is an error if some are incomplete or belong elsewhere.
fn read_all_results(runner: &Runner, shards: &[Shard]) -> Result<Vec<CheckedResults>, CliError> {
    let mut all = Vec::new();
    let mut defects = String::new();
    let mut commands = Vec::new();
    for shard in shards {
        let path = shard.results();
        let checked = runner.read(&read_results(&path)?, shard.seeds.clone());
        match &checked.defect {
            Some(defect) => defects += &format!("\n  {}: {defect}", quoted(&path)),
            None if !checked.is_complete && path.exists() => {
                defects += &format!("\n  {} is incomplete", quoted(&path));
            }
            None => {}
        }
        if checked.defect.is_some() || !checked.is_complete {
            let force = if checked.defect.is_some() { " --force" } else { "" };
            commands.push(format!("swarm-sim sweep --shard {}{force}", quoted(&shard.path)));
        }
        all.push(checked);
    }
    if commands.is_empty() {
        return Ok(all);
    }
    let count = commands.len() as u64;
    let problem = format!("{} {} not done{defects}", counted(count, "shard"), plural(count, "is", "are"));
    Err(CliError::refused(problem, commands.join("\n")))
}

impl Shard {
    fn results(&self) -> PathBuf {
        self.path.with_extension("jsonl")
    }

    /// Runs the shard. Its file of results appears only when it is complete, so a shard is either done or not started.
    fn run(&self, runner: &Runner, jobs: Option<u16>) -> Result<Results, CliError> {
        if is_same_file(&self.path, &self.results()) {
            let problem = format!("the results of {} would replace it", quoted(&self.path));
            return Err(CliError::refused(problem, "give the shard a name that ends in .json"));
        }
        let path = self.results();
        let output =
            Output::in_folder(path.parent().unwrap_or(Path::new("")), path.file_name().unwrap_or_default());
        let old = runner.read(&read_results(&path)?, self.seeds.clone());
        // Results that have come from another machine have no receipt, and those of a broken transfer are no loss.
        let is_sound = old.defect.is_none();
        let mut file = NewFile::create(output.verified(is_sound).forced(is_sound && !old.is_complete))?;
        let results = run_seeds(runner, self.seeds.clone(), jobs, &mut |lines| {
            file.write(lines);
            file.check()
        })?;
        let mut transaction = Transaction::default();
        transaction.add(file)?;
        transaction.commit().map(|()| results)
    }
}

fn shard_file(folder: &Path, number: usize) -> PathBuf {
    folder.join(format!("shard-{number:04}.json"))
}

/// The files of a folder that are named like shards or their results.
pub(super) fn shards_and_results(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    Ok([files_in(folder, "json")?, files_in(folder, "jsonl")?].concat())
}

/// The shards in a folder (`json`) or their results (`jsonl`), in order.
pub(super) fn files_in(folder: &Path, extension: &str) -> Result<Vec<PathBuf>, CliError> {
    let is_shard = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let number =
            name.strip_prefix("shard-").and_then(|name| name.strip_suffix(extension)?.strip_suffix('.'));
        number.is_some_and(|number| number.len() == 4 && number.bytes().all(|byte| byte.is_ascii_digit()))
    };
    Ok(entries(folder)?.into_iter().filter(is_shard).collect())
}
