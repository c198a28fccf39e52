//! The last step of `run`: writes the files that were asked for, and prints the result.
use std::io::Write;

use reports::analysis::answer::{AnswerInput, RunAnswer};
use reports::formats::json::RunJson;
use reports::formats::report::{report_beginning, report_end};
use reports::wording::text::ReportStyle;
use reports::{PlacementExplanation, Run, perfetto_json, phrases, say};
use scenarios::reporting::{answer_input, finished_run};
use scenarios::runner::RunOutcome;

use super::examine::Examined;
use super::folder::{self, ReportFolder};
use super::load::{Loaded, outputs};
use super::simulate::Simulated;
use super::{report, short};
use crate::arguments::{Format, RunArguments};
use crate::commands::expectations;
use crate::failure::CliError;
use crate::files::{Output, Transaction, is_standard_output};
use crate::output;
use crate::progress::{self, Steps};

/// Adds the remaining outputs to `files`, commits them, and prints the result.
pub(super) fn print(
    arguments: &RunArguments,
    loaded: &Loaded,
    simulated: &Simulated,
    examined: &Examined,
    mut files: Transaction,
) -> Result<(), CliError> {
    let Loaded { scenario, source, .. } = loaded;
    let Simulated { outcome, raft, page } = simulated;
    let has_story = arguments.format == Format::Text;
    let mut steps = Steps::new(1 + 2 * u32::from(page.is_some()) + u32::from(has_story));

    // All outputs tell the same answer.
    let expectations = expectations(outcome);
    let decisions = outcome.simulation.explanations();
    let run = Run {
        placement: loaded.explained_task.as_deref().map(|task| PlacementExplanation { task, decisions }),
        raft: raft.as_ref(),
        ..finished_run(&loaded.info, outcome, &expectations)
    };
    let (assumptions, uncounted) =
        source.year.as_ref().map(|year| (year.basis(), year.uncounted())).unwrap_or_default();
    let input = AnswerInput { assumptions, uncounted, ..answer_input(scenario, outcome) };
    let answer = steps.next("writing the summary", || RunAnswer::new(&run, input));
    let answer = answer.with_remedies(&examined.remedies).with_site_fixes(examined.site_fixes.clone());
    let write_json = |out: &mut dyn Write| {
        let mut object = RunJson::of(&answer);
        object.insert("ties", examined.ties.json());
        if let Some(comparison) = &examined.comparison {
            object.insert("kubernetes", comparison.json());
        }
        object.write(out)
    };

    // The files appear together or not at all.
    if let (Some(folder), Some(page)) = (&arguments.report, page) {
        let data = report::page_data(scenario, &answer, page, examined, arguments.lang, &mut steps)?;
        steps.next("writing the report", || {
            let document = report::document(&answer, loaded, examined, arguments.lang);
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
    let mut story =
        || steps.next("writing the story", || story_text(arguments, &answer, loaded, outcome, examined));
    match arguments.format {
        Format::Text if is_stdout_taken => output::print_aside(&story()),
        Format::Json if is_stdout_taken => output::stream_aside(write_json),
        Format::Text => return output::print(&story()),
        Format::Json => return output::stream(write_json),
    }
    Ok(())
}

/// Prints the story before the further runs have ended, if nothing that follows can make it wrong.
pub(super) fn print_story_early(
    arguments: &RunArguments,
    loaded: &Loaded,
    outcome: &RunOutcome,
) -> Result<(), CliError> {
    if !tells_story_first(arguments) {
        return Ok(());
    }
    let expectations = expectations(outcome);
    let run = finished_run(&loaded.info, outcome, &expectations);
    output::print(&progress::during("writing the story", || report_beginning(&run, style(arguments))))
}

/// The text of a run for the terminal, without what was printed before the search for advice.
fn story_text(
    arguments: &RunArguments,
    answer: &RunAnswer<'_>,
    loaded: &Loaded,
    outcome: &RunOutcome,
    examined: &Examined,
) -> reports::Text {
    let (run, Examined { ties, comparison, extended, .. }) = (answer.run(), examined);
    let mut caveat = ties.line_in("", arguments.lang);
    if loaded.source.is_first_deployment() && extended.is_none() {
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

/// True if the story is printed before advice and ties are looked for. Otherwise a file may yet fail to be written, or the
/// output has another form.
fn tells_story_first(arguments: &RunArguments) -> bool {
    arguments.format == Format::Text
        && !short::is_wanted(arguments)
        && !arguments.also.has_kubernetes()
        && outputs(arguments).is_empty()
}

/// True if Swarm's own report is printed even beside Kubernetes, because only that has what was asked for.
pub(super) fn shows_whole_report(arguments: &RunArguments, outcome: &RunOutcome) -> bool {
    arguments.explain.is_some() || arguments.raft || !outcome.simulation.violations().is_empty()
}

/// True if JSON is printed or written to a file.
pub(super) fn writes_json(arguments: &RunArguments) -> bool {
    arguments.format == Format::Json || arguments.json.is_some()
}

fn style(arguments: &RunArguments) -> ReportStyle {
    ReportStyle { locale: arguments.lang, details: arguments.also.details, screen: output::screen() }
}
