//! The first step of `run`: reads the scenario, and refuses what cannot work before any time is spent on it.
use std::path::PathBuf;

use reports::ScenarioInfo;
use scenarios::{NoSuchTask, Scenario, library};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::ExplainRequest;

use super::folder::ReportFolder;
use super::short;
use crate::arguments::RunArguments;
use crate::commands::{check_duration, describe};
use crate::failure::CliError;
use crate::files::{Output, check_distinct, check_output_file};
use crate::output;
use crate::source::ScenarioSource;

/// A scenario that is ready to run, with what the flags ask of it.
pub(super) struct Loaded {
    pub(super) scenario: Scenario,
    pub(super) source: ScenarioSource,
    pub(super) info: ScenarioInfo,
    /// The task of `--explain`, by its name in the run.
    pub(super) explained_task: Option<String>,
    pub(super) explain: Option<ExplainRequest>,
    pub(super) series: SeriesOptions,
}

pub(super) fn load(arguments: &RunArguments) -> Result<Loaded, CliError> {
    let typed_name = arguments.selection.file.as_deref();
    check_outputs(arguments)?;
    let (input, source, scenario) = crate::commands::load(typed_name, &arguments.selection, &arguments.also)?;
    check_distinct(&outputs(arguments))?;

    let is_built_in = source.file.is_none();
    if let Some(alias) = typed_name.filter(|name| is_built_in && library::full_name(name) != *name) {
        output::print_remark(&format!("{alias} is another name for the built-in scenario {}", scenario.name));
    }
    if short::is_wanted(arguments) {
        source.remark_on_assumptions();
    }

    if arguments.check {
        check_duration(&scenario)?;
    }
    let explained_task = arguments.explain.as_deref().map(|task| input.name_in(&scenario, task));
    let explain = explained_task.as_deref().map(|task| scenario.explain_request(task)).transpose();
    let explain = explain.map_err(|NoSuchTask { problem, help }| CliError::refused(problem, help))?;
    let series = series_options(arguments, &scenario)?;

    let info = describe(&scenario, &source.label);
    Ok(Loaded { scenario, source, info, explained_task, explain, series })
}

/// Refuses outputs that would replace files of the user, before the scenario is read.
fn check_outputs(arguments: &RunArguments) -> Result<(), CliError> {
    let scenario = arguments.selection.stacks.first_file(arguments.selection.file.as_deref());
    for path in arguments.trace.iter().chain(&arguments.perfetto).chain(&arguments.json) {
        check_output_file(&Output::export(path), scenario)?;
    }
    if let Some(folder) = &arguments.report {
        ReportFolder::at(folder).check(arguments.force)?;
    }
    Ok(())
}

/// All paths that the command may write, each with its flag.
pub(super) fn outputs(arguments: &RunArguments) -> Vec<(&'static str, PathBuf)> {
    let RunArguments { trace, perfetto, json, report, .. } = arguments;
    let flags = [("--trace", trace), ("--perfetto", perfetto), ("--json", json), ("--report", report)];
    let mut outputs: Vec<_> =
        flags.into_iter().filter_map(|(flag, path)| Some((flag, path.clone()?))).collect();
    if let Some(folder) = report {
        outputs
            .extend(ReportFolder::at(folder).names().into_iter().map(|name| ("--report", folder.join(name))));
    }
    outputs
}

/// How the time series are recorded. Only a report has the table of tasks.
fn series_options(arguments: &RunArguments, scenario: &Scenario) -> Result<SeriesOptions, CliError> {
    let options = match arguments.series.step {
        None => scenario.default_series(),
        Some(step) => SeriesOptions::with_step(step, Some(scenario.setup.until), scenario.series_width())
            .map_err(|error| {
                CliError::refused(
                    format!("--step {step}: {error}"),
                    "leave out --step to get one that fits the run",
                )
            })?,
    };
    Ok(if arguments.report.is_some() { options } else { options.without_task_table() })
}
