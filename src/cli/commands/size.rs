//! `swarm-sim size`: how many workers a stack needs.
use reports::counted;
use scenarios::ScenarioOptions;
use sweeps::{Kept, kept};

use crate::arguments::SizeArguments;
use crate::failure::CliError;
use crate::source::{Input, Nodes, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// After so many workers that do not help, no more are tried.
const FRUITLESS: usize = 6;

pub(crate) fn run(arguments: &SizeArguments) -> Result<ExitStatus, CliError> {
    let SizeArguments { keep, managers, most, days, jobs, .. } = arguments;
    let stack = Input::read(&arguments.stack, true)?;
    let bar = progress::bar(u64::from(*most), "{pos} workers tried, {elapsed}");
    let tried = parallel::run(*jobs, &bar, || {
        let mut tried = Vec::new();
        for workers in 1..=*most {
            tried.push((workers, with_workers(&stack, arguments, workers)?));
            bar.inc(1);
            let best = |tried: &[(u16, Option<Kept>)]| {
                tried.iter().filter_map(|(_, kept)| Some(kept.as_ref()?.part)).fold(0.0, f64::max)
            };
            let earlier = tried.len().saturating_sub(FRUITLESS);
            let before = best(&tried[..earlier]);
            let is_fruitless = before > 0.0 && best(&tried) <= before;
            if best(&tried) >= *keep || is_fruitless {
                break;
            }
        }
        Ok::<_, CliError>(tried)
    })?;
    let percent = |part: f64| format!("{:.4} %", part * 100.0);
    let Some((workers, kept)) = tried.last() else { return Ok(ExitStatus::Failed) };
    let is_enough = kept.as_ref().is_some_and(|kept| kept.part >= *keep);
    let hidden = kept.as_ref().filter(|kept| kept.weakest_part < *keep);
    let hidden = hidden.map_or(String::new(), |kept| {
        format!(" But {} alone only keeps {}.", kept.weakest, percent(kept.weakest_part))
    });
    let answer = match (workers, kept) {
        (1, _) if is_enough => format!("1 worker is enough.{hidden}"),
        (_, _) if is_enough => format!("{workers} workers are enough.{hidden}"),
        (_, Some(kept)) if workers < most => {
            format!("More workers do not help: {} loses the most, wherever it runs.", kept.weakest)
        }
        (_, Some(_)) => {
            format!("Not even {} can keep {}.", counted(u64::from(*workers), "worker"), percent(*keep))
        }
        (_, None) => {
            format!(
                "Not even {} can run all tasks. Most often, the nodes lack memory, CPUs or a label that a task needs.",
                counted(u64::from(*workers), "worker")
            )
        }
    };
    let often = if *days <= 1.0 { "once a day".to_owned() } else { format!("once in {days} days") };
    let managers = counted(u64::from(*managers), "manager");
    let line = |(workers, kept): &(u16, Option<Kept>)| {
        let kept = kept.as_ref().map_or("not all tasks run".to_owned(), |kept| percent(kept.part));
        format!("{workers:>7}   {kept}\n")
    };
    let table: String = tried.iter().map(line).collect();
    output::print_plain(&format!(
        "{answer}\n\nworkers   tasks run on average\n{table}\nWith {managers}. Each host fails {often}, never two at once, and is back after an hour.\n"
    ))?;
    Ok(if is_enough { ExitStatus::Passed } else { ExitStatus::Failed })
}

/// What the stack keeps on so many workers.
fn with_workers(stack: &Input, arguments: &SizeArguments, workers: u16) -> Result<Option<Kept>, CliError> {
    let SizeArguments { managers, cpus, memory, days, .. } = arguments;
    let nodes = Nodes { managers: *managers, workers };
    let source = stack.to_scenario(&StackOptions { nodes, ..StackOptions::default() })?;
    let scenario = source.parse(&ScenarioOptions::default());
    let mut scenario = scenario.map_err(|errors| CliError::Scenarios(vec![errors]))?;
    for host in scenario.setup.hosts.values_mut() {
        host.resources.nano_cpus = cpus.unwrap_or(host.resources.nano_cpus);
        host.resources.memory_bytes = memory.unwrap_or(host.resources.memory_bytes);
    }
    Ok(kept(&scenario, *days))
}
