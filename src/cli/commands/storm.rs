//! `swarm-sim storm`: runs random clusters under random faults, and writes each failed storm as a scenario file. With a
//! file, it searches around that instead.
mod around;
mod finding;
mod report;
mod sites;

use std::path::{Path, PathBuf};

use indicatif::ProgressBar;
use rayon::iter::{ParallelBridge, ParallelIterator};
use reports::{Text, Tone, counted};
use sim_core::kernel::SortIndirect;
use sim_core::model::Sabotage;
use storms::{self, StormFailure as FailedStorm, StormPlan};
use sweeps::{Row, storm_remarks};

use crate::arguments::StormArguments;
use crate::failure::CliError;
use crate::files::{Content, InputPaths, Output, Transaction, check_folder, head, write};
use crate::{ExitStatus, output, parallel, progress};

pub(crate) fn run(arguments: &StormArguments) -> Result<ExitStatus, CliError> {
    let StormArguments { file, around, strict, zones, seeds, minutes, basic, jobs, out, .. } = arguments;
    let Some(seeds) = seeds else {
        return around::run(file.as_deref(), around, *strict, *jobs, out);
    };
    check_folder(out, "the scenarios")?;
    let bar = progress::bar(seeds.end - seeds.start, "{bar:40} {pos} of {len} storms, {eta} left");
    let run = |seed| {
        let plan = if *basic { StormPlan::drawn } else { StormPlan::with_scheduling };
        let plan = plan(seed, *minutes);
        let plan = if *zones { plan.with_zone_outages() } else { plan };
        let report = storms::report_of(plan, Sabotage::default());
        let row = Row::of_storm(seed, &report);
        if let Some(failed) = report.outcome.failure {
            follow_up(failed, seed, out, &bar)?;
        }
        bar.inc(1);
        Ok(row)
    };
    // Storms differ much in length, so each thread takes one at a time.
    let rows: Result<Vec<Row>, CliError> =
        parallel::run(*jobs, &bar, || seeds.clone().par_bridge().map(run).collect());
    let mut rows: Vec<Row> = rows?;
    rows.sort_indirect_by_key(|row| row.seed);
    publish(&rows, *strict, |seed| format!("swarm-sim run {} --check", output::quoted(file_of(seed, out))))
}

/// Prints what storms have shown. `command` repeats the failed storm of a seed.
pub(super) fn publish(
    rows: &[Row],
    is_strict: bool,
    command: impl Fn(u64) -> String,
) -> Result<ExitStatus, CliError> {
    let failed: Vec<&Row> = rows.iter().filter(|row| !row.passed).collect();
    for row in &failed {
        output::print(&describe(row, &command(row.seed)))?;
    }
    output::print(&summary(rows.len() as u64, failed.len() as u64))?;
    output::print_plain(&sweeps::storm_activity::storm_activity(rows))?;
    output::print_plain(&storm_remarks(rows))?;
    output::print_plain(&sweeps::storms::storm_coverage(rows))?;
    if sweeps::storms::storms_left_untested(rows, is_strict) {
        output::print_plain("Something was not tested, so the storms fail.\n")?;
        return Ok(ExitStatus::Failed);
    }
    Ok(if failed.is_empty() { ExitStatus::Passed } else { ExitStatus::Failed })
}

/// Reduces a failed storm. That takes minutes; until then, its file contains the whole storm.
fn follow_up(failed: FailedStorm, seed: u64, folder: &Path, bar: &ProgressBar) -> Result<(), CliError> {
    let path = file_of(seed, folder);
    let is_that_storm = head(&path).contains(&format!("name: storm-{seed}\n"));
    let file =
        Output::scenario(&path, &InputPaths::default()).with(Content::Public).recognized(is_that_storm);
    let mut transaction = Transaction::default();
    transaction.create_folder(folder)?;
    transaction.write(file.clone(), &failed.plan.text())?;
    transaction.commit()?;
    bar.println(format!("storm-{seed} failed: {}; reducing it to the steps that matter", failed.finding));
    write(file, &failed.minimised(Sabotage::default()).plan.text())
}

fn file_of(seed: u64, folder: &Path) -> PathBuf {
    folder.join(format!("storm-{seed}.yaml"))
}

fn describe(failed: &Row, command: &str) -> Text {
    let finding = failed.expectations.keys().next().map_or("", String::as_str);
    let mut text = Text::new();
    text.push(Tone::Bad, "FAIL");
    text.plain(format!(" storm-{}: {finding}\n  {command}\n", failed.seed));
    text
}

fn summary(storms: u64, failed: u64) -> Text {
    let mut text = Text::new();
    match failed {
        0 => text.push(Tone::Good, format!("{} passed", counted(storms, "storm"))),
        _ => text.push(Tone::Bad, format!("{} passed, {failed} failed", counted(storms - failed, "storm"))),
    }
    text.end_line();
    text
}
