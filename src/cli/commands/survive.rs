//! `swarm-sim survive`: how many hosts or zones can be lost until a service no longer serves.
use std::ops::Range;
use std::path::Path;

use reports::document::Block;
use scenarios::{ScenarioOptions, edit, limits};
use sweeps::survive::SurvivalOptions;
use sweeps::{Survival, Unit};

use super::capacity;
use crate::arguments::{Format, SurviveArguments};
use crate::failure::CliError;
use crate::files::{InputPaths, Output, Transaction, check_folder, check_output_file, is_in_same_folder};
use crate::output::quoted;
use crate::source::{Destination, Input, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// The default of `--seeds`. Other seeds are all tried, whatever they cost.
const DEFAULT_SEEDS: Range<u64> = 0..10;

pub(crate) fn run(arguments: &SurviveArguments) -> Result<ExitStatus, CliError> {
    let SurviveArguments {
        file,
        stack,
        stacks,
        keep,
        zones,
        seeds,
        orders,
        out,
        scenarios,
        format,
        jobs,
        ties,
        ..
    } = arguments;
    limits::SWEEP_RUNS.check((seeds.end - seeds.start).saturating_mul(*orders as u64))?;
    let first_file = stacks.first_file(file.as_deref());
    if let Some(out) = out {
        check_output_file(&Output::scenario(out, &InputPaths::default()), first_file)?;
    }
    scenarios.iter().try_for_each(|folder| check_folder(folder, "the scenarios"))?;
    let input = Input::load(file.as_deref(), *stack, stacks)?;
    let is_beside =
        |out: &Path| input.stack().is_some_and(|stack| is_in_same_folder(out, stack.paths[0].as_ref()));
    let destination = match (scenarios, out) {
        (None, None) => Destination::Memory,
        (None, Some(out)) if is_beside(out) => Destination::Beside,
        _ => Destination::Anywhere,
    };
    let source = input.to_scenario(&StackOptions::to(destination))?;
    let (setting, ties) = (ties.setting(), ties.rule());
    let options = ScenarioOptions { sets: setting.into_iter().collect(), ..ScenarioOptions::default() };
    let scenario = source.parse(&options)?;
    let text = scenario.flat_text().map_or_else(|| source.text(), Ok)?;
    if *zones && (source.has_assumed_labels || scenarios::zones::hosts(&scenario.setup).len() < 2) {
        let problem = format!("all hosts of {first_file} are in one zone");
        return Err(CliError::refused(
            problem,
            "give them a `zone` in the scenario or a node label `zone`, also under x-swarm-sim, or leave out --zones",
        ));
    }
    let unit = if *zones { Unit::Zone } else { Unit::Host };
    let options = SurvivalOptions {
        keep: *keep,
        unit,
        seeds: seeds.clone(),
        has_budget: *seeds == DEFAULT_SEEDS,
        orders: *orders,
    };
    let bar = progress::growing_bar("orders of losses");
    let work = || progress::metered(&bar, |meter| Survival::search(&scenario, &options, meter));
    let survival = parallel::run(*jobs, &bar, work);
    let assumptions = source.assumptions(&scenario);
    match format {
        Format::Text => {
            let cluster = source.is_stack.then(|| capacity::sentence(&scenario.setup));
            let mut blocks = survival.to_blocks();
            blocks.extend(capacity::site_lines(survival.sites(), &source).iter().map(Block::faint));
            blocks.extend(cluster.iter().chain(&assumptions).map(Block::faint));
            output::print_blocks(&blocks)?;
        }
        Format::Json => capacity::print_json(
            capacity::with_sites(survival.to_json(), survival.sites()),
            &scenario.setup,
            &assumptions,
        )?,
    }
    let witnesses = scenarios.as_ref().map(|folder| (folder, survival.witnesses(&text, &scenario)));
    let mut files = match &witnesses {
        Some((folder, witnesses)) => capacity::stage(folder, input.paths(), witnesses)?,
        None => Transaction::default(),
    };
    let mut replay_command = None;
    let fatal = survival.fatal_scenario(&text, &scenario)?;
    if let (Some(out), Some(fatal)) = (out, fatal) {
        // Not every style of YAML can be edited in place.
        let (fatal, flag) = match ties.map(|ties| (edit::with_ties(&fatal, ties), ties)) {
            Some((Some(edited), _)) => (edited, String::new()),
            Some((None, ties)) => (fatal, format!(" --ties {}", edit::ties_name(ties))),
            None => (fatal, String::new()),
        };
        files.write(Output::scenario(out, &InputPaths::default()), &fatal)?;
        replay_command = Some(format!("swarm-sim run {}{flag}", quoted(out)));
    }
    files.commit()?;
    if let Some((folder, witnesses)) = &witnesses {
        capacity::remark_on_witnesses(folder, witnesses, &source);
    }
    if let Some(command) = replay_command {
        output::print_remark(&format!("`{command}` shows the most dangerous loss"));
        if witnesses.is_none() {
            source.remark_on_withheld_variables();
        }
    }
    Ok(ExitStatus::Passed)
}
