//! `swarm-sim size`: how many workers a stack needs.
use std::sync::Arc;

use reports::{Table, counted, on_one_line, plural};
use scenarios::{Scenario, ScenarioOptions, known_images};
use sim_core::model::command::StackCommand;
use sim_core::model::constraint::Operator;
use sim_core::model::setup::Stimulus;
use sim_core::model::{DockerCommand, ServiceSpec, Setup};
use sweeps::{Availability, Sizing, assumptions, shortfalls, sizing};

use crate::arguments::SizeArguments;
use crate::failure::CliError;
use crate::source::{Input, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// The search stops when this many further workers have not raised the availability.
const PLATEAU: usize = 6;

/// The result for a number of workers.
struct Attempt {
    workers: u16,
    /// None if not all tasks run.
    sizing: Option<Sizing>,
}

impl Attempt {
    fn part(&self) -> Option<f64> {
        self.sizing.as_ref().map(|sizing| sizing.availability.part)
    }
}

pub(crate) fn run(arguments: &SizeArguments) -> Result<ExitStatus, CliError> {
    let SizeArguments { keep: target, most, days, jobs, .. } = arguments;
    let (fewest, most) = arguments.workers.map_or((1, *most), |only| (only, only));
    let stack = Input::read(&arguments.stack, true)?;
    let bar = progress::bar(u64::from(most), "{pos} workers tried, {elapsed}");
    let attempts = parallel::run(*jobs, &bar, || {
        let mut attempts = Vec::new();
        for workers in fewest..=most {
            let scenario = with_workers(&stack, arguments, workers)?;
            attempts.push(Attempt { workers, sizing: sizing(&scenario, *days) });
            bar.inc(1);
            let before = highest(&attempts[..attempts.len().saturating_sub(PLATEAU)]);
            let is_on_plateau = before > 0.0 && highest(&attempts) <= before;
            if highest(&attempts) >= *target || is_on_plateau {
                break;
            }
        }
        Ok::<_, CliError>(attempts)
    })?;
    let Some(last) = attempts.last() else { return Ok(ExitStatus::Failed) };
    let mut table = Table::with_header(["workers", "availability"]).gap(3).align_right(0..1);
    for attempt in &attempts {
        table.row([
            attempt.workers.to_string(),
            attempt.part().map_or("not all tasks run".to_owned(), percent),
        ]);
    }
    let scenario = with_workers(&stack, arguments, last.workers)?;
    let assumption = assumptions(&scenario).map_or(String::new(), |assumption| assumption + "\n");
    let often = if *days <= 1.0 { "once a day".to_owned() } else { format!("once in {days} days") };
    output::print_plain(&format!(
        "{}\n{}\n{table}\nAvailability is the share of the time for which tasks run, averaged over all tasks.\n\
         With {}. Each host fails {often}, never two at once, and is back after an hour.\n{assumption}",
        answer(last, &scenario, *target, most),
        remarks(last, &scenario, arguments.count_limits),
        counted(scenario.setup.managers().count() as u64, "manager")
    ))?;
    let is_enough = last.part().is_some_and(|part| part >= *target);
    Ok(if is_enough { ExitStatus::Passed } else { ExitStatus::Failed })
}

fn highest(attempts: &[Attempt]) -> f64 {
    attempts.iter().filter_map(Attempt::part).fold(0.0, f64::max)
}

/// The start of the output. It names the services that lack tasks, or the weakest one if that misses the target.
fn answer(last: &Attempt, scenario: &Scenario, target: f64, most: u16) -> String {
    let count = u64::from(last.workers);
    let workers = counted(count, "worker");
    let Some(Sizing { availability: Availability { part, weakest, weakest_part }, .. }) = &last.sizing else {
        let reasons: String =
            shortfalls(scenario).iter().map(|shortfall| format!("\n  {shortfall}")).collect();
        return format!("Not even {workers} can run all tasks.{reasons}");
    };
    let weakest = format!("{weakest} has the lowest availability, only {}", percent(*weakest_part));
    if *part >= target {
        let warning = if *weakest_part < target { format!(" But {weakest}.") } else { String::new() };
        format!("{workers} {} enough.{warning}", plural(count, "is", "are"))
    } else if last.workers < most {
        format!("More workers do not help: {weakest}.")
    } else {
        format!("Not even {workers} can reach {}: {weakest}.", percent(target))
    }
}

/// A line for each thing that the number of workers does not show.
fn remarks(last: &Attempt, scenario: &Scenario, counts_limits: bool) -> String {
    let Some(Sizing { without_data, without_proxy, .. }) = &last.sizing else { return String::new() };
    let mut text = String::new();
    let mut add = |services: &[String], line: &dyn Fn(String) -> String| {
        if !services.is_empty() {
            text += &line(on_one_line(&services.join(", ")));
            text.push('\n');
        }
    };
    add(without_data, &|names| {
        format!(
            "Data is left behind if a host fails: {names}.\n  That counts as down for the hour, but the data does not \
             come back by itself. `swarm-sim audit` tries what helps."
        )
    });
    add(without_proxy, &|names| format!("Cut off whenever the host of the proxy fails: {names}."));
    let specs = known_images::services_of(&scenario.setup);
    let resources = |spec: &ServiceSpec| spec.task.resources.clone().unwrap_or_default();
    let unreserved: Vec<&ServiceSpec> = specs
        .iter()
        .filter(|spec| {
            resources(spec).reservations.is_none_or(|own| own.memory_bytes == 0 && own.nano_cpus == 0)
        })
        .collect();
    let offer = match !counts_limits && unreserved.iter().any(|spec| resources(spec).limits.is_some()) {
        true => "\n  --count-limits reserves their limits instead.",
        false => "",
    };
    let names: Vec<String> = unreserved.iter().map(|spec| spec.annotations.name.clone()).collect();
    add(&names, &|names| {
        format!("Without reservations, these fit on any host, whatever they need: {names}.{offer}")
    });
    let is_assumed = |spec: &&ServiceSpec| {
        let is_label = |key: &str| key.starts_with("node.labels.") || key == "node.hostname";
        spec.task.constraints().iter().any(|rule| rule.operator() == Operator::Equal && is_label(rule.key()))
    };
    let names: Vec<String> =
        specs.iter().filter(is_assumed).map(|spec| spec.annotations.name.clone()).collect();
    add(&names, &|names| format!("Further workers are assumed not to meet the constraints of {names}."));
    text
}

/// Lets each service of the stack reserve its limit of memory or CPU, where it reserves none.
fn reserve_limits(setup: &mut Setup) {
    for entry in &mut setup.timeline {
        let Stimulus::Commands { commands, .. } = &mut entry.stimulus else { continue };
        for command in commands {
            let DockerCommand::Stack(StackCommand::Deploy(deploy)) = Arc::make_mut(&mut command.command)
            else {
                continue;
            };
            for create in &mut deploy.services {
                let Some(resources) = &mut Arc::make_mut(&mut create.spec.task).resources else { continue };
                let limits = resources.limits.unwrap_or_default();
                let own = resources.reservations.get_or_insert_default();
                for (reserved, limit) in
                    [(&mut own.memory_bytes, limits.memory_bytes), (&mut own.nano_cpus, limits.nano_cpus)]
                {
                    if *reserved == 0 {
                        *reserved = limit;
                    }
                }
            }
        }
    }
}

fn percent(proportion: f64) -> String {
    format!("{:.4} %", proportion * 100.0)
}

/// The first deployment of the stack to a cluster with so many workers.
fn with_workers(stack: &Input, arguments: &SizeArguments, workers: u16) -> Result<Scenario, CliError> {
    let SizeArguments { managers, cpus, memory, ties, .. } = arguments;
    let nodes =
        plans::internal::ClusterFlags { managers: *managers, workers: Some(workers), resolve_image: None };
    let source = stack.to_scenario(&StackOptions { nodes, ..StackOptions::default() })?;
    let sets = ties.setting().into_iter().collect();
    let scenario = source.parse(&ScenarioOptions { sets, ..ScenarioOptions::default() });
    let mut scenario = scenario?;
    for host in scenario.setup.hosts.values_mut() {
        host.resources.nano_cpus = cpus.unwrap_or(host.resources.nano_cpus);
        host.resources.memory_bytes = memory.unwrap_or(host.resources.memory_bytes);
    }
    if arguments.count_limits {
        reserve_limits(&mut scenario.setup);
    }
    Ok(scenario)
}
