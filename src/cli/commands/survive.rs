//! `swarm-sim survive`: how many hosts or zones can be lost until a service no longer serves.
use reports::counted;
use scenarios::{ScenarioOptions, edit, limits};
use sim_core::model::setup::Ties;
use sweeps::{Survival, Unit, assumptions};

use super::sweep::quoted;
use crate::arguments::SurviveArguments;
use crate::failure::CliError;
use crate::files::{check_trace, is_in_same_folder, write};
use crate::source::{ScenarioSource, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

pub(crate) fn run(arguments: &SurviveArguments) -> Result<ExitStatus, CliError> {
    let SurviveArguments { file, stack, managers, workers, zones, seeds, orders, out, jobs, force, ties } =
        arguments;
    limits::SWEEP_RUNS.check((seeds.end - seeds.start).saturating_mul(*orders as u64))?;
    if let Some(out) = out {
        check_trace(out, file, *force)?;
    }
    let has_absolute_path = out.as_deref().is_some_and(|out| !is_in_same_folder(out, file.as_ref()));
    let nodes = plans::internal::ClusterFlags { managers: *managers, workers: *workers, resolve_image: None };
    let source = ScenarioSource::find_with(
        file,
        &StackOptions { has_absolute_path, nodes, ..StackOptions::from_flag(*stack) },
    )?;
    if !source.is_stack && managers.or(*workers).is_some() {
        let problem = format!("--managers and --workers are for stack files, but {file} is a scenario");
        return Err(CliError::refused(problem, "change them under `cluster` in the scenario"));
    }
    let text = source.text()?;
    // Each seed has another placement, unless the flag or the scenario says how ties are broken.
    let sets_ties = edit::value(&text).is_some_and(|file| !file["cluster"]["settings"]["ties"].is_null());
    let ties = ties.rule().or((!sets_ties).then_some(Ties::Seeded));
    let setting = ties.map(|ties| ("settings.ties".to_owned(), edit::ties_name(ties).to_owned()));
    let options = ScenarioOptions { sets: setting.into_iter().collect(), ..ScenarioOptions::default() };
    let scenario = source.parse(&options)?;
    // The labels of the nodes of a stack file are made up.
    if *zones && (source.is_stack || scenarios::zones::hosts(&scenario.setup).len() < 2) {
        let problem = format!("all hosts of {file} are in one zone");
        return Err(CliError::refused(
            problem,
            "give them a `zone` in the scenario or a node label `zone`, or leave out --zones",
        ));
    }
    let unit = if *zones { Unit::Zone } else { Unit::Host };
    let work = || Survival::new(&scenario, unit, seeds.clone(), *orders);
    let survival = parallel::run(*jobs, &progress::spinner("losing hosts"), work);
    output::print_plain(&survival.text())?;
    if source.is_stack {
        let (all, managers) = (scenario.setup.hosts.values().count(), scenario.setup.managers().count());
        let [managers, workers] = [(managers, "manager"), (all - managers, "worker")]
            .map(|(count, noun)| counted(count as u64, noun));
        output::print_plain(&format!("With {managers} and {workers} (--managers, --workers).\n"))?;
    }
    if let Some(assumption) = assumptions(&scenario).filter(|_| source.is_stack) {
        output::print_plain(&format!("{assumption}\n"))?;
    }
    let fatal = survival.fatal_scenario(&text, &scenario)?;
    if let (Some(out), Some(fatal)) = (out, fatal) {
        // Not every style of YAML can be edited in place.
        let (fatal, flag) = match ties.map(|ties| (edit::with_ties(&fatal, ties), ties)) {
            Some((Some(edited), _)) => (edited, String::new()),
            Some((None, ties)) => (fatal, format!(" --ties {}", edit::ties_name(ties))),
            None => (fatal, String::new()),
        };
        write(out, &fatal)?;
        output::print_remark(&format!("`swarm-sim run {}{flag}` shows the most dangerous loss", quoted(out)));
    }
    Ok(ExitStatus::Passed)
}
