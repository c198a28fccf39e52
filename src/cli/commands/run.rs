//! `swarm-sim run`: runs one scenario and prints its story or JSON.
mod folder;
mod report;
mod short;
mod tables;
mod without;

use std::io::Write;
use std::path::PathBuf;
use std::sync::Arc;

use plans::audit::year::Year;
use reports::analysis::answer::{AnswerInput, RunAnswer};
use reports::analysis::sites::fixes::SiteFixes;
use reports::analysis::verdict_notes::VerdictNotes;
use reports::formats::json::RunJson;
use reports::formats::report::{report_beginning, report_end};
use reports::locale::Locale;
use reports::wording::text::ReportStyle;
use reports::{
    PageView, PlacementExplanation, RaftHistory, RaftView, Remedy, Run, ScenarioInfo, perfetto_json, phrases,
    say, trace_header, trace_line,
};
use scenarios::kubernetes::{self, Comparison};
use scenarios::reporting::{answer_input, finished_run};
use scenarios::runner::{self, RunObserver, RunOptions, RunOutcome, StateHashes};
use scenarios::ties::{Scope, TieCheck, TieEffects};
use scenarios::{NoSuchTask, Scenario, ScenarioOptions, library};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::FactRecord;
use sim_core::record::Keep;
use sim_core::{Simulation, View};

use self::folder::ReportFolder;
use super::{check_duration, describe, end_of_comparison, expectations, load, simulate, stack_for_both};
use crate::arguments::{Format, RunArguments};
use crate::failure::CliError;
use crate::files::{NewFile, Output, Transaction, check_distinct, check_output_file, is_standard_output};
use crate::progress::{self, RunBar, Steps};
use crate::source::ScenarioSource;
use crate::ties::{self, Wanted};
use crate::{ExitStatus, advice, controllers, output, secrets};

pub(crate) fn run(arguments: &RunArguments) -> Result<ExitStatus, CliError> {
    if !arguments.without.is_empty() {
        return without::run(arguments);
    }
    check_outputs(arguments)?;
    let (input, source, scenario) =
        load(arguments.selection.file.as_deref(), &arguments.selection, &arguments.also)?;
    check_distinct(&outputs(arguments))?;
    if let Some(alias) = arguments
        .selection
        .file
        .as_deref()
        .filter(|name| source.file.is_none() && library::full_name(name) != *name)
    {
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
    let trace = arguments.trace.as_deref().map(Output::export).map(NewFile::create).transpose()?;
    let raft = arguments.raft.then(RaftView::default);
    let page = arguments.report.is_some().then(PageView::default);
    let RunArguments { check, .. } = *arguments;
    let reads_each_task =
        check || explain.is_some() || arguments.perfetto.is_some() || arguments.also.has_kubernetes();
    let bar = RunBar::new(scenario.setup.until);
    let writes_json = arguments.format == Format::Json || arguments.json.is_some();
    let prints_all_hashes = writes_json || arguments.report.is_some();
    let mut observer =
        ProgressAndTrace { trace, raft, page, bar, series, reads_each_task, prints_all_hashes };
    observer.write_line(|| trace_header(&info));
    let shows_all = check || arguments.report.is_some() || arguments.perfetto.is_some();

    // Hashing each second would take far longer than a long run itself.
    let hash_every_second = check && !reports::analysis::run::is_long_run(&scenario.setup);
    let options = RunOptions { keep: Keep::Facts, check, hash_every_second, explain };
    let mut outcome =
        simulate(&scenario, &source.label, || match shows_all || arguments.lang != Locale::ENGLISH {
            true => runner::run_in(&scenario, options, &mut observer, arguments.lang),
            false => runner::run_for_story(&scenario, options, &mut observer),
        })?;
    secrets::allow_output_of(&outcome);
    controllers::check(&outcome)?;
    controllers::remark_on_failed_ticks(&outcome);
    let notes = VerdictNotes {
        untested: source.untested(&scenario, &outcome),
        is_strict: arguments.strict,
        unexpected: outcome.unexpected_harm(&scenario),
        fails_on_harm: arguments.fail_on.is_some(),
        controllers: outcome.notes.controllers.clone(),
    };
    outcome.notes = notes;
    let mut files = Transaction::default();
    let (raft, page) = observer.finish(&mut files)?;
    advice::check_causes(&scenario, &mut outcome);
    let mut site_fixes = SiteFixes::default();
    if let Some(year) = source.year.as_ref().filter(|_| !arguments.no_advice) {
        let options = ScenarioOptions {
            seed: Some(scenario.seed),
            sets: Vec::from_iter(scenario.parameters.clone()),
            until: arguments.selection.until,
        };
        let bar = progress::growing_bar("runs that look for fixes");
        let fixes = simulate(&scenario, &source.label, || {
            progress::metered(&bar, |meter| year.fixes(&outcome, &options, meter))
        });
        bar.finish_and_clear();
        site_fixes = fixes?;
    }
    let simulation = &outcome.simulation;
    let raft = raft.map(|raft| raft.finish(simulation.now(), simulation.view()));
    let compared = arguments.also.has_kubernetes().then(|| compare(arguments, &scenario, &source, &outcome));
    let (comparison, extended) =
        compared.transpose()?.map_or((None, None), |(comparison, extended)| (Some(comparison), extended));
    // Beside Kubernetes, the terminal has no room for the advice about Swarm.
    let is_read = comparison.is_none()
        || shows_whole_report(arguments, &outcome)
        || writes_json
        || arguments.report.is_some();
    let check = (!arguments.no_tie_check).then(|| TieCheck::new(&scenario, &outcome, Scope::Run));
    let (ties, remedies) =
        ties::effects_beside(check, if writes_json { Wanted::All } else { Wanted::Line }, || {
            if tells_story_first(arguments) {
                let expectations = expectations(&outcome);
                let run = finished_run(&info, &outcome, &expectations);
                output::print(&progress::during("writing the story", || {
                    report_beginning(&run, style(arguments))
                }))?;
            }
            let is_advised = is_read && !arguments.no_advice;
            Ok::<_, CliError>(if is_advised { advice::remedies(&scenario, &outcome) } else { Vec::new() })
        });
    let remedies = remedies?;
    let assumptions = if page.is_some() { source.assumptions(&scenario) } else { Vec::new() };
    publish(
        arguments,
        &scenario,
        &info,
        &outcome,
        &RunExtras {
            raft,
            page,
            remedies,
            ties,
            comparison,
            extended,
            explained_task,
            assumptions,
            site_fixes,
            is_first_deployment: source.is_first_deployment(),
            year: source.year.clone(),
        },
        files,
    )?;
    let passed = outcome.passed() && !outcome.notes.fails();
    let status = if passed { ExitStatus::Passed } else { ExitStatus::Failed };
    // The process is about to end. Dropping a million tasks one by one would take seconds.
    std::mem::forget(outcome);
    Ok(status)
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

/// Runs the scenario under Kubernetes. For a stack file, also returns the longer scenario that both systems get.
fn compare(
    arguments: &RunArguments,
    scenario: &Scenario,
    source: &ScenarioSource,
    outcome: &RunOutcome,
) -> Result<(Comparison, Option<Scenario>), CliError> {
    progress::counting("comparing with Kubernetes", progress::Unit::VirtualSeconds, || {
        let extended = stack_for_both(source, scenario, arguments.selection.until)?;
        let end = end_of_comparison(&arguments.selection);
        let comparison = simulate(scenario, &source.label, || {
            let comparison = match &extended {
                Some(extended) => kubernetes::compare(extended, end),
                None => kubernetes::compare_run(scenario, &outcome.recording, end),
            };
            if arguments.no_advice { comparison } else { comparison.with_trials() }
        })?;
        Ok((comparison.with_details(arguments.also.details), extended))
    })
}

/// True if the story is printed before advice and ties are looked for. Otherwise a file may yet fail to be written, or the
/// output has another form.
fn tells_story_first(arguments: &RunArguments) -> bool {
    arguments.format == Format::Text
        && !short::is_wanted(arguments)
        && !arguments.also.has_kubernetes()
        && outputs(arguments).is_empty()
}

/// True if Swarm's own report is printed even beside Kubernetes, because only that has what was asked for.
fn shows_whole_report(arguments: &RunArguments, outcome: &RunOutcome) -> bool {
    arguments.explain.is_some() || arguments.raft || !outcome.simulation.violations().is_empty()
}

/// All paths that the command may write, each with its flag.
fn outputs(arguments: &RunArguments) -> Vec<(&'static str, PathBuf)> {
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

/// What is known about a run besides its outcome.
struct RunExtras {
    raft: Option<RaftHistory>,
    page: Option<PageView>,
    remedies: Vec<Remedy>,
    ties: TieEffects,
    comparison: Option<Comparison>,
    /// The scenario of the comparison, if it has more steps than that of the run.
    extended: Option<Scenario>,
    /// The task of `--explain`, by its name in the run.
    explained_task: Option<String>,
    /// What was assumed about a stack or a dump. Empty without `--report`.
    assumptions: Vec<String>,
    /// What has written the year of a stack or a dump, and what helps its sites.
    year: Option<Arc<Year>>,
    site_fixes: SiteFixes,
    is_first_deployment: bool,
}

/// Adds the remaining outputs to `files`, commits them, and prints the result.
fn publish(
    arguments: &RunArguments,
    scenario: &Scenario,
    info: &ScenarioInfo,
    outcome: &RunOutcome,
    extras: &RunExtras,
    mut files: Transaction,
) -> Result<(), CliError> {
    let RunExtras { raft, page, remedies, ties, comparison, .. } = extras;
    let expectations = expectations(outcome);
    let run = Run {
        placement: extras
            .explained_task
            .as_deref()
            .map(|task| PlacementExplanation { task, decisions: outcome.simulation.explanations() }),
        raft: raft.as_ref(),
        ..finished_run(info, outcome, &expectations)
    };
    let (assumptions, uncounted) =
        extras.year.as_ref().map(|year| (year.basis(), year.uncounted())).unwrap_or_default();
    let input = AnswerInput { assumptions, uncounted, ..answer_input(scenario, outcome) };
    let has_story = arguments.format == Format::Text;
    let mut steps = Steps::new(1 + 2 * u32::from(page.is_some()) + u32::from(has_story));
    let answer = steps.next("finding the answer", || RunAnswer::new(&run, input));
    let answer = answer.with_remedies(remedies).with_site_fixes(extras.site_fixes.clone());
    let write_json = |out: &mut dyn Write| {
        let mut object = RunJson::of(&answer);
        object.insert("ties", ties.json());
        if let Some(comparison) = comparison {
            object.insert("kubernetes", comparison.json());
        }
        object.write(out)
    };
    if let (Some(folder), Some(page)) = (&arguments.report, page) {
        let data = report::page_data(scenario, &answer, page, extras, arguments.lang, &mut steps)?;
        steps.next("writing the report", || {
            let document = report::document(&answer, extras, arguments.lang);
            report::write_files(
                &mut files,
                &ReportFolder::at(folder),
                (scenario, &answer),
                (document, &data),
                arguments.series.start_time,
            )
        })?;
    }
    if let Some(path) = &arguments.perfetto {
        files.write(Output::export(path), &perfetto_json(run.recording))?;
    }
    if let Some(path) = &arguments.json {
        files.write_with(Output::export(path), write_json)?;
    }
    files.commit()?;
    if let Some(folder) = &arguments.report {
        let page = folder.join(folder::PAGE);
        output::print_remark(&format!("report written: open {} in a browser", page.display()));
    }
    // Programs that read a file from standard output expect nothing else there.
    let outputs = [&arguments.trace, &arguments.perfetto, &arguments.json];
    let is_stdout_taken = outputs.into_iter().flatten().any(|path| is_standard_output(path));
    let mut story = || steps.next("writing the story", || story_text(arguments, &answer, outcome, extras));
    match arguments.format {
        Format::Text if is_stdout_taken => output::print_aside(&story()),
        Format::Json if is_stdout_taken => output::stream_aside(write_json),
        Format::Text => return output::print(&story()),
        Format::Json => return output::stream(write_json),
    }
    Ok(())
}

/// The text of a run for the terminal, without what was printed before the search for advice.
fn story_text(
    arguments: &RunArguments,
    answer: &RunAnswer<'_>,
    outcome: &RunOutcome,
    extras: &RunExtras,
) -> reports::Text {
    let (run, RunExtras { ties, comparison, extended, .. }) = (answer.run(), extras);
    let mut caveat = ties.line_in("", arguments.lang);
    if extras.is_first_deployment && extended.is_none() {
        caveat.plain(say!(arguments.lang, "answer-no-fault-tried"));
        caveat.end_line();
    }
    let style = style(arguments);
    if short::is_wanted(arguments) {
        return short::text(&arguments.selection, answer, caveat, style);
    }
    if tells_story_first(arguments) {
        return report_end(answer, caveat, style);
    }
    let whole_report = |caveat| {
        let mut text = report_beginning(run, style);
        text.append(report_end(answer, caveat, style));
        text
    };
    let Some(comparison) = comparison else {
        return whole_report(caveat);
    };
    let (mut text, ending) = match shows_whole_report(arguments, outcome) {
        true => (whole_report(caveat), reports::Text::new()),
        false => (style.fit(phrases::heading(run)), style.fit(phrases::ending(run, caveat))),
    };
    if extended.is_some() {
        text.plain("Both systems then update every service, and lose a node. Expectations cover only the deployment.\n");
    }
    text.append(comparison.text(output::width()));
    text.append(ending);
    text
}

fn style(arguments: &RunArguments) -> ReportStyle {
    ReportStyle { locale: arguments.lang, details: arguments.also.details, screen: output::screen() }
}

/// Writes the trace during the run, and shows its progress.
struct ProgressAndTrace {
    trace: Option<NewFile>,
    raft: Option<RaftView>,
    page: Option<PageView>,
    bar: RunBar,
    series: SeriesOptions,
    /// True if the facts about every task of a crash loop are needed afterwards.
    reads_each_task: bool,
    prints_all_hashes: bool,
}

impl ProgressAndTrace {
    fn write_line(&mut self, line: impl FnOnce() -> String) {
        if let Some(trace) = &mut self.trace {
            trace.write(&(line() + "\n"));
        }
    }

    fn finish(self, files: &mut Transaction) -> Result<(Option<RaftView>, Option<PageView>), CliError> {
        drop(self.bar);
        self.trace.map_or(Ok(()), |trace| files.add(trace))?;
        Ok((self.raft, self.page))
    }
}

impl RunObserver for ProgressAndTrace {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if self.trace.is_some() {
            secrets::allow_answer(record);
        }
        self.write_line(|| trace_line(record, objects));
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        if let Some(raft) = &mut self.raft {
            raft.look(time, view);
        }
        if let Some(page) = &mut self.page {
            page.look(time, view);
        }
    }

    fn reached(&mut self, time: SimTime) {
        self.bar.reached(time);
    }

    fn slice_over(&mut self, simulation: &Simulation) {
        self.bar.slice_over(simulation);
    }

    fn state_hashes(&self) -> StateHashes {
        if self.prints_all_hashes { StateHashes::All } else { StateHashes::Last }
    }

    fn needs_capture(&self) -> bool {
        self.page.is_some()
    }

    fn series(&self, _scenario: &Scenario) -> Option<SeriesOptions> {
        Some(self.series)
    }

    fn omits_repetitions_from(&self) -> Option<usize> {
        (!self.reads_each_task).then_some(runner::ALL_FACTS_MAX)
    }
}
