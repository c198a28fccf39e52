//! `swarm-sim why`: explains the state of a task, node, service, command or traffic source, or of a pod.
use plans::doctor::Diagnosis;
use reports::analysis::answer::RunAnswer;
use reports::analysis::run::is_long_run;
use reports::formats::long_run::IncidentReport;
use reports::locale::Locale;
use reports::wording::why::why_with;
use reports::{PlacementExplanation, Run, Text, Tone, UnknownSubject, on_one_line, task_name};
use scenarios::kubernetes::{self, Comparison};
use scenarios::reporting::{answer_input, finished_run};
use scenarios::runner::without::Fork;
use scenarios::runner::{self, RunOptions};
use scenarios::ties::{Scope, TieCheck};
use scenarios::{Scenario, suggest};
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::record::Keep;

use super::{describe, doctor, end_of_comparison, load, simulate, stack_for_both};
use crate::arguments::{Format, WhyArguments};
use crate::failure::CliError;
use crate::progress::{self, RunBar, WithLatency};
use crate::source::{Input, parse_with_engine};
use crate::{ExitStatus, advice, controllers, output, ties};

/// The subject that stands for an incident of a long run.
const INCIDENT: &str = "incident";

/// The run ends at the time in question, so that the answer is about its end.
pub(crate) fn run(arguments: &WhyArguments) -> Result<ExitStatus, CliError> {
    let (file, Some(subject)) = arguments.file_and_subject() else {
        let help = "name a task, a service or a node after the files: `swarm-sim why -c stack.yml web`";
        return Err(CliError::refused("`swarm-sim why` needs a subject", help));
    };
    let (input, source, mut scenario) = load(file, &arguments.selection, &arguments.also)?;
    let subject = &input.name_in(&scenario, subject);
    if subject == INCIDENT && is_long_run(&scenario.setup) && !arguments.also.has_kubernetes() {
        return incident(arguments, &scenario, &source.label);
    }
    // A question about a dump is about its moment, unless it names a later one.
    let is_about_dump = arguments.at.or(arguments.selection.until).is_none_or(|time| time == SimTime::ZERO)
        && !arguments.also.has_kubernetes();
    if matches!(input, Input::Dump(..)) && is_about_dump {
        scenario.setup.until = SimTime::ZERO;
    }
    source.remark_on_assumptions();
    let mut comparison = None;
    if arguments.also.has_kubernetes() {
        progress::counting("comparing with Kubernetes", progress::Unit::VirtualSeconds, || {
            if let Some(extended) = stack_for_both(&source, &scenario, arguments.selection.until)? {
                scenario = extended;
            }
            let compare = || kubernetes::compare(&scenario, end_of_comparison(&arguments.selection));
            comparison =
                Some(simulate(&scenario, &source.label, compare)?.with_details(arguments.also.details));
            Ok::<_, CliError>(())
        })?;
    }
    let until = comparison.as_ref().map_or(scenario.setup.until, Comparison::ended);
    let at = arguments.at.unwrap_or(until);
    check_time(at, until)?;
    scenario.setup.until = at;
    if at < until {
        comparison = comparison.map(|whole| whole.rewound(at));
    }
    let swarm = under_swarm(arguments, subject, &scenario, &source.label)?;
    let (mut text, mut object, explanation) =
        match (swarm, comparison.as_ref().map(|other| other.why(subject))) {
            (Ok((text, object)), explanation) => (text, object, explanation.and_then(Result::ok)),
            (Err(_), Some(Ok(explanation))) => (Text::new(), json!({}), Some(explanation)),
            (Err(unknown), other) => {
                let others = other.and_then(Result::err).map(|unknown| unknown.known).unwrap_or_default();
                let known =
                    unknown.known.iter().chain(others.iter().filter(|name| !unknown.known.contains(name)));
                let help = suggest::help(&unknown.name, known.map(String::as_str), "known subjects");
                return Err(CliError::refused(format!("{unknown} up to {at}"), help));
            }
        };
    if let Input::Dump(_, file) = input {
        let (dump, engine) = parse_with_engine(&[file])?;
        let checkup = doctor::examine(&dump, &engine)?;
        let (summary, diagnoses) = checkup.about(subject, &dump);
        if !is_about_dump {
            // The copy does not have all that a history shows, such as data on another node.
            diagnoses.iter().for_each(|diagnosis| {
                text.plain(format!("\nAt the moment of the dump: {}\n", diagnosis.text))
            });
        } else if !summary.is_empty() {
            text = Text::new();
            text.push(Tone::Heading, format!("{} at the moment of the dump", on_one_line(subject)));
            text.end_line();
            for diagnosis in &diagnoses {
                text.end_line();
                text.append(diagnosis.to_text());
            }
            summary.iter().skip(diagnoses.len()).for_each(|line| text.plain(format!("\n{line}\n")));
            object["summary"] = summary.into();
        }
        object["diagnoses"] = diagnoses.iter().map(|diagnosis| diagnosis.to_json()).collect();
    }
    if let Some(comparison) = comparison {
        object["kubernetes"] = explanation.as_ref().map_or(Value::Null, kubernetes::Explanation::json);
        if !text.is_empty() {
            text.end_line();
        }
        match explanation {
            Some(explanation) => text.append(explanation.text(output::width())),
            None => text
                .plain("Under Kubernetes, `why` explains pods such as web-2, their services, and nodes.\n"),
        }
        text.end_line();
        text.append(comparison.notes(output::width()));
    }
    match arguments.format {
        Format::Text => output::print(&text)?,
        Format::Json => output::print_plain(&format!("{object:#}\n"))?,
    }
    Ok(ExitStatus::Passed)
}

/// Tells the incident that is nearest to `--at`, or else the worst one. The run goes on to its end, so that the incident is whole.
fn incident(arguments: &WhyArguments, scenario: &Scenario, label: &str) -> Result<ExitStatus, CliError> {
    let until = scenario.setup.until;
    check_time(arguments.at.unwrap_or(until), until)?;
    let info = describe(scenario, label);
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome = simulate(scenario, label, || {
        runner::run_for_story(scenario, options, &mut WithLatency(RunBar::new(until)))
    })?;
    let run = finished_run(&info, &outcome, &[]);
    let locale = if arguments.format == Format::Json { Locale::ENGLISH } else { arguments.lang };
    let Some(mut report) = IncidentReport::of(&run, arguments.at, locale) else {
        let help = "no service was down, and no request was lost: try another `--seed`";
        return Err(CliError::refused("this run has no incident", help));
    };
    progress::counting("running it without the cause", progress::Unit::VirtualSeconds, || {
        report.check(|without| Some(Fork::all(vec![without], scenario, &outcome, None).pop()?.run()?.1));
    });
    match arguments.format {
        Format::Text => output::print(&report.text(output::screen()))?,
        Format::Json => output::print_plain(&format!("{:#}\n", report.json()))?,
    }
    Ok(ExitStatus::Passed)
}

fn check_time(at: SimTime, until: SimTime) -> Result<(), CliError> {
    if at > until {
        let [at, until] = [at, until].map(reports::wording::time::time_as_written);
        let problem = format!("{at} is after the end of the run at {until}");
        return Err(CliError::refused(problem, "use --until to extend the run"));
    }
    Ok(())
}

/// The answer as text and as JSON, unless Swarm has no such subject.
fn under_swarm(
    arguments: &WhyArguments,
    subject: &str,
    scenario: &Scenario,
    label: &str,
) -> Result<Result<(Text, Value), UnknownSubject>, CliError> {
    let info = describe(scenario, label);
    let run_explaining = |explain| {
        let options = RunOptions { keep: Keep::Facts, explain, ..RunOptions::default() };
        simulate(scenario, label, || {
            runner::run(scenario, options, &mut WithLatency(RunBar::new(scenario.setup.until)))
        })
    };
    // The scheduler records its reasons only on request, and only a run can tell which task an id stands for.
    let request = scenario.explain_request(subject).ok();
    let mut outcome = run_explaining(request.clone())?;
    if request.is_none()
        && let Some(task) = task_name(&finished_run(&info, &outcome, &[]), subject)
    {
        outcome = run_explaining(scenario.explain_request(&task).ok())?;
    }
    controllers::check(&outcome)?;
    advice::check_causes(scenario, &mut outcome);
    let placement = PlacementExplanation { task: subject, decisions: outcome.simulation.explanations() };
    let run = Run { placement: Some(placement), ..finished_run(&info, &outcome, &[]) };
    let derive = || RunAnswer::new(&run, answer_input(scenario, &outcome));
    Ok(why_with(&run, subject, arguments.lang, derive).map(|answer| {
        let scope = Scope::Subject(answer.subject());
        let check = (!arguments.no_tie_check).then(|| TieCheck::new(scenario, &outcome, scope));
        let wants_fixes = !arguments.no_advice && answer.lists_incidents();
        let (ties, remedies) = ties::effects_beside(check, || {
            if wants_fixes { advice::remedies(scenario, &outcome) } else { Vec::new() }
        });
        let answer = answer.with_remedies(&remedies);
        if arguments.format == Format::Json {
            let mut object = answer.json_value();
            let problems: Vec<Diagnosis> =
                answer.problems().iter().filter_map(Diagnosis::of_problem).collect();
            if !problems.is_empty() {
                object["diagnoses"] = problems.iter().map(|problem| problem.to_json()).collect();
            }
            object["ties"] = ties.json();
            return (Text::new(), object);
        }
        let mut text = answer.text();
        let line = ties.line_in("", arguments.lang);
        if !line.is_empty() {
            text.end_line();
            text.append(line);
        }
        (text, json!({}))
    }))
}
