//! The folder of a sweep: its lock, its manifest, and its page, tables and charts.
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use reports::formats::document::html::is_report_page;
use scenarios::limits;
use sweeps::page::report_page;
use sweeps::{Results, Runner, Summary, Sweep, SweepError, arrow, csv, distribution, heat_map, parquet};

use super::shards;
use crate::ExitStatus;
use crate::arguments::{InputKind, RunPurpose, VerdictArguments};
use crate::commands::storm;
use crate::failure::CliError;
use crate::files::{self, Content, Output, Transaction, head, is_chart, is_temporary, read_regular};
use crate::output::{self, quoted};

pub(super) const MANIFEST: &str = "sweep.json";
/// An empty file. It stays, because removing it would let two processes lock different files.
const LOCK: &str = ".lock";
const RUNS: &str = "runs.jsonl";
const CSV: &str = "runs.csv";
const PARQUET: &str = "runs.parquet";
const ARROW: &str = "runs.arrow";
const UNTESTED: &str = "untested.json";
const SUMMARY: &str = "summary.csv";
const PAGE: &str = "report.html";
const DISTRIBUTION: &str = "distribution.svg";
const HEAT_MAP: &str = "heat-map.svg";

/// A folder that no other process uses while this value lives.
pub(super) struct Folder {
    path: PathBuf,
    /// The sweep that it had before, if any.
    previous: Option<Sweep>,
    /// True if that sweep has left no receipts, as in versions up to 0.6.0.
    is_of_earlier_version: bool,
    _lock: File,
}

/// What a folder is claimed for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    /// Running a sweep here. It may have more seeds than the one in the folder.
    Run,
    /// Writing shards.
    Plan,
}

impl Folder {
    /// Locks a folder that exists.
    pub(super) fn lock(path: &Path) -> Result<Self, CliError> {
        let Some(lock) = files::lock_for_work(&path.join(LOCK))? else {
            let problem = format!("{} is in use by another sweep", quoted(path));
            return Err(CliError::refused(problem, "wait until it has ended, or choose another folder"));
        };
        let previous = read_sweep(&path.join(MANIFEST)).ok();
        let is_of_earlier_version = previous.is_some() && !Output::in_folder(path, MANIFEST).is_in_ledger();
        Ok(Folder { path: path.to_owned(), previous, is_of_earlier_version, _lock: lock })
    }

    /// One of its files.
    pub(super) fn output(&self, name: impl AsRef<Path>) -> Output {
        let path = self.path.join(&name);
        let looks_right = path.extension().is_none_or(|extension| extension != "svg") || is_chart(&path);
        Output::in_folder(&self.path, name).recognized(self.is_of_earlier_version && looks_right)
    }

    /// Refuses to replace an edited table, before any run.
    pub(super) fn check_tables(&self) -> Result<(), CliError> {
        let page = self.has_own_page().then_some(PAGE);
        let mut tables =
            [CSV, PARQUET, ARROW, SUMMARY, UNTESTED, DISTRIBUTION, HEAT_MAP].into_iter().chain(page);
        tables.try_for_each(|name| self.output(name).check())
    }

    /// Makes and locks the folder of a sweep. Other contents are an error without `force`. The returned transaction
    /// writes the manifest, and removes the results of another sweep.
    pub(super) fn claim(
        path: &Path,
        runner: &Runner,
        purpose: Purpose,
        force: bool,
    ) -> Result<(Self, Transaction), CliError> {
        let refuse = |conflict: String| {
            let problem = format!("{} has {conflict}", quoted(path));
            Err(CliError::refused(problem, "choose another folder, or add --force"))
        };
        // A folder that is not ours does not even get a lock.
        if !force && !path.join(LOCK).exists() && !path.join(MANIFEST).exists() && has_files(path) {
            return refuse(FOREIGN_FILES.to_owned());
        }
        // A plan removes all earlier shards, but data sets have files with such names too.
        if purpose == Purpose::Plan
            && path.is_dir()
            && !path.join(MANIFEST).exists()
            && let Some(foreign) = shards::shards_and_results(path)?.first()
        {
            let problem = format!("{} has the name of a shard, but its folder has no sweep", quoted(foreign));
            return Err(CliError::refused(problem, "move it, or choose another folder"));
        }
        let mut creation = Transaction::default();
        creation.create_folder(path)?;
        creation.commit()?;
        let folder = Folder::lock(path)?;
        let mut transaction = Transaction::default();
        if let Some(conflict) = folder.conflict(runner, purpose)? {
            if !force {
                return refuse(conflict);
            }
            folder.remove_tables(&mut transaction);
            if purpose == Purpose::Run || folder.previous.is_some() {
                transaction.remove(folder.runs());
            }
        }
        folder.check_tables()?;
        let content = if runner.sweep().varies_secret() { Content::Private } else { Content::Public };
        transaction.write(folder.output(MANIFEST).with(content), &runner.manifest())?;
        Ok((folder, transaction))
    }

    /// What the folder has that the sweep would replace or be mixed with.
    fn conflict(&self, runner: &Runner, purpose: Purpose) -> Result<Option<String>, CliError> {
        let Some(previous) = &self.previous else {
            let what = match self.path.join(MANIFEST).exists() {
                true => "a sweep.json that this program cannot read",
                false => FOREIGN_FILES,
            };
            return Ok(has_files(&self.path).then(|| what.to_owned()));
        };
        // Shards keep the scenario that they were planned with.
        let has_shards = !shards::files_in(&self.path, "json")?.is_empty();
        let is_upgrade = !has_shards && runner.sweep().is_built_in_of_other_version(previous);
        if !is_upgrade && !runner.has_inputs_of(previous) {
            let cause = match previous.is_stack && runner.sweep().is_stack {
                true => {
                    " (files, environment variables and values count, and the folder that names the stack)"
                }
                false => "",
            };
            return Ok(Some(format!("the runs of another sweep{cause}")));
        }
        let old = previous.seeds();
        let new = runner.sweep().seeds();
        let adds_seeds =
            purpose == Purpose::Run && old.start == new.start && old.end < new.end && !has_shards;
        Ok((old != new && !adds_seeds).then(|| format!("the runs with the seeds {}..{}", old.start, old.end)))
    }

    /// The rows as JSON Lines.
    pub(super) fn runs(&self) -> Output {
        self.output(RUNS)
    }

    /// Removes the page, tables and charts of the previous sweep, so that they are not taken for those of the new runs.
    pub(super) fn remove_tables(&self, transaction: &mut Transaction) {
        let Some(previous) = &self.previous else { return };
        let summary = previous.storm_minutes().is_none().then_some([SUMMARY, UNTESTED]);
        let page = self.has_own_page().then_some(PAGE);
        for name in [CSV, PARQUET, ARROW].into_iter().chain(summary.into_iter().flatten()).chain(page) {
            transaction.remove(self.output(name));
        }
        for name in [DISTRIBUTION, HEAT_MAP] {
            transaction.remove_if_own(self.output(name));
        }
    }

    /// True if a sweep has written the page in the folder. Earlier versions wrote none, so users may have taken its name.
    fn has_own_page(&self) -> bool {
        is_report_page(&head(&self.path.join(PAGE)))
    }

    /// Adds the page, tables and charts to a transaction, commits it, and prints what they say.
    pub(super) fn publish(
        &self,
        sweep: &Sweep,
        mut results: Results,
        verdict: VerdictArguments,
        mut transaction: Transaction,
    ) -> Result<ExitStatus, CliError> {
        let has_expectations = results.rows.iter().any(|row| !row.expectations.is_empty());
        let kind = InputKind::of(sweep.is_stack, sweep.year_assumptions.is_some());
        results.judge(verdict.gates(RunPurpose::of(has_expectations, kind, sweep.has_other_end())));
        let (results, rows) = (&results, &results.rows);
        transaction.write(self.output(CSV), &csv(rows))?;
        for (name, table) in [(PARQUET, parquet(rows)), (ARROW, arrow(rows))] {
            transaction.write_with(self.output(name).with(Content::Public), |out| out.write_all(&table))?;
        }
        if let Some(minutes) = sweep.storm_minutes() {
            transaction.commit()?;
            let status = storm::publish(rows, verdict.strict, |seed| {
                format!("swarm-sim storm --seeds {seed}..{} --minutes {minutes}", seed + 1)
            })?;
            output::print_remark(&format!("All runs are in {}", quoted(&self.path)));
            return Ok(status);
        }
        let summary = Summary::of_results(sweep, results);
        transaction.write(self.output(SUMMARY), &summary.csv())?;
        transaction.write(self.output(UNTESTED), &results.untested.json())?;
        for (name, chart) in [(DISTRIBUTION, distribution(&summary)), (HEAT_MAP, heat_map(&summary))] {
            match chart {
                Some(svg) => transaction.write(self.output(name), &svg)?,
                None => transaction.remove_if_own(self.output(name)),
            }
        }
        let page = self.path.join(PAGE);
        let remark = if page.exists() && !self.has_own_page() {
            format!("no report written: {} is not from a sweep", quoted(&page))
        } else {
            transaction.write(self.output(PAGE), &report_page(&summary))?;
            format!("report written: open {} in a browser", page.display())
        };
        transaction.commit()?;
        output::print_plain(&summary.text())?;
        output::print_remark(&remark);
        output::print_remark(&format!("All runs, tables and charts are in {}", quoted(&self.path)));
        Ok(if rows.iter().all(|row| row.passed) { ExitStatus::Passed } else { ExitStatus::Failed })
    }
}

const FOREIGN_FILES: &str = "files that are not from a sweep";

/// True if a folder has more than what a sweep leaves that is killed at its start.
fn has_files(folder: &Path) -> bool {
    let mut names = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.file_name());
    names.any(|name| name != LOCK && !is_temporary(&name) && !files::is_ledger(&name))
}

/// Reads a shard or a manifest.
pub(super) fn read_sweep(path: &Path) -> Result<Sweep, CliError> {
    let bytes =
        read_regular(path, &limits::SWEEP_FILE).map_err(|error| CliError::file(path, "read", error))?;
    Sweep::read(&String::from_utf8_lossy(&bytes)).map_err(|error| in_file(path, error))
}

/// An error that names the file it is about.
pub(super) fn in_file(path: &Path, error: SweepError) -> CliError {
    match error {
        SweepError::Refused(problem, help) => CliError::refused(format!("{}: {problem}", quoted(path)), help),
        SweepError::Scenario(errors) => errors.into(),
    }
}

/// The contents of a file of results; empty if it does not exist.
pub(super) fn read_results(path: &Path) -> Result<Vec<u8>, CliError> {
    match read_regular(path, &limits::SWEEP_RESULTS) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Vec::new()),
        bytes => bytes.map_err(|error| CliError::file(path, "read", error)),
    }
}
