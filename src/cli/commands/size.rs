//! `swarm-sim size`: how many workers a stack needs.
mod report;

use std::sync::Arc;

use scenarios::sites::published_ports;
use scenarios::{ScenarioOptions, known_images};
use sim_core::model::command::StackCommand;
use sim_core::model::setup::{Stimulus, Ties};
use sim_core::model::{DockerCommand, PublishMode, ServiceMode, ServiceSpec, Setup};
use sweeps::size::attempt::Attempt;
use sweeps::witness::Witnesses;

use super::capacity;
use crate::arguments::{ClusterArguments, Format, SizeArguments};
use crate::failure::CliError;
use crate::files::check_folder;
use crate::source::{Destination, Input, ScenarioSource, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// If no obstacle settles the question, the search stops when this many further workers have not raised the availability.
const PLATEAU: usize = 6;
/// A rise of the availability by less than this is chance, if each host fails once a day: five seconds of that day.
const NOISE: f64 = 5.0 / 86_400.0;

/// The numbers of workers that were tried, in rising order.
struct Search<'a> {
    arguments: &'a SizeArguments,
    attempts: Vec<Attempt>,
}

pub(crate) fn run(arguments: &SizeArguments) -> Result<ExitStatus, CliError> {
    let SizeArguments { most, days, keep, jobs, scenarios, .. } = arguments;
    scenarios.iter().try_for_each(|folder| check_folder(folder, "the scenarios"))?;
    let (fewest, most) = arguments.stacks.nodes.workers.map_or((1, *most), |only| (only, only));
    let stack = Input::load(arguments.file.as_deref(), true, &arguments.stacks)?;
    let bar = progress::bar(u64::from(most - fewest) + 1, "{pos} of at most {len} sizes, {elapsed}");
    let (search, sources) = parallel::run(*jobs, &bar, || {
        let mut search = Search { arguments, attempts: Vec::new() };
        let mut sources = Vec::new();
        for workers in fewest..=most {
            let source = with_workers(&stack, arguments, workers)?;
            let sets = arguments.ties.setting().into_iter().collect();
            let mut scenario = source.parse(&ScenarioOptions { sets, ..ScenarioOptions::default() })?;
            if arguments.count_limits {
                reserve_limits(&mut scenario.setup);
            }
            search.attempts.push(Attempt::new(
                source.text()?,
                scenario,
                *days,
                *keep,
                arguments.ties.rule() != Some(Ties::ById),
                workers == most,
            ));
            sources.push(source);
            bar.inc(1);
            if search.is_over() {
                break;
            }
        }
        Ok::<_, CliError>((search, sources))
    })?;
    let index = search.answer().unwrap_or(search.attempts.len() - 1);
    let shown = &search.attempts[index];
    let mut assumptions = sources[index].assumptions(&shown.scenario);
    assumptions.extend(operator_assumption(shown));
    let sites = shown.sites();
    match arguments.format {
        Format::Text => {
            let notes = [capacity::site_lines(&sites, &sources[index]), assumptions].concat();
            output::print_blocks(&search.to_blocks(index, &notes))?;
        }
        Format::Json => {
            let answer = capacity::with_sites(search.to_json(index), &sites);
            capacity::print_json(answer, &shown.scenario.setup, &assumptions)?;
        }
    }
    if let Some(folder) = scenarios {
        let witnesses =
            |index: usize| shown.witnesses(index.checked_sub(1).map(|fewer| &search.attempts[fewer]));
        let witnesses = search.answer().map_or_else(Witnesses::default, witnesses);
        capacity::stage(folder, stack.paths(), &witnesses)?.commit()?;
        capacity::remark_on_witnesses(folder, &witnesses, &sources[index]);
    }
    Ok(if search.answer().is_some() { ExitStatus::Passed } else { ExitStatus::Failed })
}

impl Search<'_> {
    fn is_enough(&self, attempt: &Attempt) -> bool {
        attempt.weakest_availability().is_some_and(|part| part >= self.arguments.keep)
    }

    /// The index of the first attempt that reaches the target, with as few updates that wait as any.
    fn answer(&self) -> Option<usize> {
        let enough = self.attempts.iter().enumerate().filter(|(_, attempt)| self.is_enough(attempt));
        enough.min_by_key(|(_, attempt)| attempt.waiting().count()).map(|(index, _)| index)
    }

    fn is_over(&self) -> bool {
        let Some(index) = self.answer() else {
            if self.attempts.last().is_some_and(|attempt| attempt.is_hopeless) {
                return true;
            }
            let earlier = &self.attempts[..self.attempts.len().saturating_sub(PLATEAU)];
            let has_plateaued = |figure: fn(&Attempt) -> Option<f64>| {
                let highest = |attempts: &[Attempt]| attempts.iter().filter_map(figure).fold(0.0, f64::max);
                highest(earlier) > 0.0
                    && highest(&self.attempts) <= highest(earlier) + NOISE / self.arguments.days
            };
            return has_plateaued(Attempt::weakest_availability) && has_plateaued(Attempt::availability);
        };
        // An update that starts all new tasks first needs twice the room.
        let answer = &self.attempts[index];
        let hosts = answer.scenario.setup.hosts.values().count();
        answer.waiting().next().is_none() || self.attempts.len() > index + hosts
    }
}

/// The sentence about harm that outlasts the repair of a host, and so is not in the figures. None if the stack can have none.
fn operator_assumption(attempt: &Attempt) -> Option<String> {
    let has_moving_port = |spec: &ServiceSpec| {
        spec.mode != ServiceMode::Global
            && published_ports(spec).iter().any(|port| port.mode == PublishMode::Host)
    };
    let loses_data = !attempt.sizing.as_ref()?.without_data.is_empty();
    (loses_data || known_images::services_of(&attempt.scenario.setup).iter().any(has_moving_port)).then(|| {
        "Users are assumed to follow a port in host mode, and lost data to return with its host. `run --mtbf` assumes neither.".to_owned()
    })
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
                let reservations = resources.reservations.get_or_insert_default();
                for (reserved, limit) in [
                    (&mut reservations.memory_bytes, limits.memory_bytes),
                    (&mut reservations.nano_cpus, limits.nano_cpus),
                ] {
                    if *reserved == 0 {
                        *reserved = limit;
                    }
                }
            }
        }
    }
}

/// The first deployment of the stack to a cluster with so many workers.
fn with_workers(stack: &Input, arguments: &SizeArguments, workers: u16) -> Result<ScenarioSource, CliError> {
    let nodes = ClusterArguments { workers: Some(workers), ..arguments.stacks.nodes };
    let destination = if arguments.scenarios.is_some() { Destination::Anywhere } else { Destination::Memory };
    stack.to_scenario(&StackOptions { nodes: Some(nodes), ..StackOptions::to(destination) })
}
