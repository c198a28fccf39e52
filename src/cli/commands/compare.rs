//! `swarm-sim compare`: what is different in another scenario, or with other settings.
mod systems;

use std::path::Path;

use reports::analysis::verdict_notes::Gates;
use reports::document::Block;
use scenarios::ScenarioOptions;
use sim_core::model::setup::Ties;
use sweeps::assumptions::{assumption_lines, merged_sentences, run_length};
use sweeps::comparison::results_comparison;
use sweeps::loss::loss_comparison;
use sweeps::outages::timelines;
use sweeps::sites::long_run_sites;
use sweeps::untested::UntestedRuns;
use sweeps::{MIN_SAMPLES, Runner, Varied};

use super::sweep::{new_sweep, run_seeds};
use crate::arguments::{CompareArguments, RunPurpose};
use crate::failure::CliError;
use crate::source::names::{self, NamedStack};
use crate::source::{Input, Loader, StackOptions};
use crate::{ExitStatus, output, parallel, progress};

/// The width of the timelines in a wide terminal.
const DRAWING_COLUMNS_MAX: usize = 100;

/// One of the two sides: a scenario, and what is changed in it.
struct Side<'a> {
    file: &'a str,
    changes: Option<&'a str>,
}

pub(crate) fn run(arguments: &CompareArguments) -> Result<ExitStatus, CliError> {
    let CompareArguments { stacks, seeds, jobs, ties, .. } = arguments;
    // After `-c`, all arguments are about the other side.
    let mut others: Vec<String> = arguments.file.iter().chain(&arguments.others).cloned().collect();
    let file = if stacks.compose_file.is_empty() { others.remove(0) } else { stacks.compose_file.join(",") };
    let file = file.as_str();
    if arguments.also.has_kubernetes() {
        let changes = changes_for_both(&others)?;
        return systems::run(arguments, &read_inputs(arguments, [file, file])?[0], changes);
    }
    if seeds.end - seeds.start < MIN_SAMPLES as u64 {
        let problem = "there are too few seeds for a significance test";
        return Err(CliError::refused(
            problem,
            format!("use at least {MIN_SAMPLES}, such as `--seeds 0..100`"),
        ));
    }
    let sides = sides(file, &others)?;
    let [first, second] = read_inputs(arguments, sides.each_ref().map(|side| side.file))?;
    let stack = first.is_stack() && second.is_stack();
    let failures = arguments.failures.rates()?;
    let are_deployments = stack && failures.is_none();
    // Two stacks are compared service by service, so both get the same name.
    let given_name = [&first, &second].into_iter().find_map(|input| input.stack()?.name.as_deref());
    let name = stack.then(|| given_name.unwrap_or(names::COMPARED_STACK));
    // A stack file has no rule for ties, so it gets that of the scenario on the other side.
    let rule = match (first.is_stack(), second.is_stack()) {
        (false, true) if failures.is_none() => Some(rule_for_ties(&first)?),
        (true, false) if failures.is_none() => Some(rule_for_ties(&second)?),
        _ => None,
    };
    let runner = |side: &Side<'_>, input: &Input, is_first: bool| {
        let mut changes = side.changes.map_or(Ok(Vec::new()), parse_changes)?;
        let nodes = super::take_cluster_values(input, stacks.nodes, &mut changes)?;
        let options = StackOptions { name, nodes: Some(nodes), failures, ..StackOptions::with_users() };
        let source = input.to_scenario(&options)?.with_ties(rule.filter(|_| input.is_stack()))?;
        if is_first || side.file != file {
            source.remark_on_unknown();
        }
        let changes = changes.into_iter().map(|(name, value)| Varied { name, values: vec![value] }).collect();
        let sweep = new_sweep(&source, side.file, changes, *ties, (seeds.clone(), arguments.until))?;
        let runner = Runner::new(sweep)?;
        let scenario = runner.first_scenario().filter(|_| source.is_stack);
        let assumptions = scenario.map(|scenario| assumption_lines(scenario, source.has_assumed_labels));
        Ok::<_, CliError>((runner, assumptions.unwrap_or_default()))
    };
    let (first_runner, mut assumptions) = runner(&sides[0], &first, true)?;
    let (second_runner, mut further) = runner(&sides[1], &second, false)?;
    further.retain(|assumption| !assumptions.contains(assumption));
    assumptions.append(&mut further);
    let runners = [first_runner, second_runner];
    let run = |runner| run_seeds(runner, seeds.clone(), *jobs, &mut |_| Ok(()));
    let names = sides.each_ref().map(|side| side.changes.unwrap_or(side.file));
    let results = [run(&runners[0])?, run(&runners[1])?];
    output::print_blocks(&results_comparison(names, results.each_ref()))?;
    if let [Some(first), Some(second)] = runners.each_ref().map(Runner::first_scenario) {
        let rows = results.each_ref().map(|side| &side.rows[..]);
        output::print_blocks(&timelines(
            names,
            [first, second],
            rows,
            output::width().min(DRAWING_COLUMNS_MAX),
        ))?;
    }

    let gates = arguments.verdict.gates(RunPurpose::Exploration);
    let fails_for_harm = results.iter().any(|side| side.fails(Gates { untested: false, ..gates }));
    for (name, side) in names.iter().zip(&results) {
        let is_check = gates.harm || side.rows.iter().any(|row| !row.expectations.is_empty());
        if let Some(sentence) = side.harm_sentence().filter(|_| is_check) {
            output::print_blocks(&[Block::plain(format!("{}: {sentence}", reports::on_one_line(name)))])?;
        }
    }
    let mut lists: Vec<(String, UntestedRuns)> = Vec::new();
    for (runner, side) in runners.iter().zip(results) {
        let label = runner.sweep().scenario_label();
        match lists.last_mut().filter(|(same_file, _)| *same_file == label) {
            Some((_, list)) => list.append(side.untested),
            None => lists.push((label, side.untested)),
        }
    }
    let mut blocks =
        Vec::from_iter(run_length(runners.iter().filter_map(Runner::first_scenario)).map(Block::faint));
    if let (true, [Some(first), Some(second)]) =
        (are_deployments, runners.each_ref().map(Runner::first_scenario))
    {
        blocks.push(Block::faint(
            "Replica time is summed over the replicas, so more of them take more of it to start.",
        ));
        blocks.push(Block::Gap);
        let bar = progress::growing_bar("losses of a host");
        let work = || progress::metered(&bar, |meter| loss_comparison(names, [first, second], meter));
        blocks.extend(parallel::run(*jobs, &bar, work));
    }
    blocks.extend(long_run_notes(names, &runners).iter().chain(&assumptions).map(Block::faint));
    output::print_blocks(&blocks)?;
    if are_deployments {
        output::print_remark(
            "Only first deployments were compared. `plan -c NEW --was OLD` runs the update from one to the other.",
        );
    }
    let status = print_untested(&lists, gates.untested)?;
    Ok(if fails_for_harm { ExitStatus::Failed } else { status })
}

/// The sites of both sides, and then what their generated years rest on.
fn long_run_notes(names: [&str; 2], runners: &[Runner; 2]) -> Vec<String> {
    let [mut sites, mut assumptions] = [Vec::new(), Vec::new()];
    for (name, runner) in names.into_iter().zip(runners) {
        sites.push((name.to_owned(), runner.first_scenario().map(long_run_sites).unwrap_or_default()));
        assumptions.push((name.to_owned(), runner.sweep().year_assumptions.clone().unwrap_or_default()));
    }
    [merged_sentences(&sites), merged_sentences(&assumptions)].concat()
}

/// Prints what the runs of each file have not tested, and returns the status of the command.
fn print_untested(lists: &[(String, UntestedRuns)], is_strict: bool) -> Result<ExitStatus, CliError> {
    for (file, list) in lists {
        output::print(&list.text(file))?;
    }
    let fails = is_strict && lists.iter().any(|(_, list)| list.has_gap());
    Ok(if fails { ExitStatus::Failed } else { ExitStatus::Passed })
}

/// Reads the files of both sides. The same file is read once, because it may be a pipe.
fn read_inputs(arguments: &CompareArguments, [first, second]: [&str; 2]) -> Result<[Input; 2], CliError> {
    let mut named = match arguments.stacks.compose_file.as_slice() {
        [] => vec![names::parse(first)?],
        files => vec![NamedStack::of(files)],
    };
    if second != first {
        named.push(names::parse(second)?);
    }
    let loader = Loader::new(&arguments.stacks, &named, &[])?;
    let first = loader.input(named.remove(0), arguments.stack)?;
    let second =
        named.pop().map_or_else(|| Ok(first.clone()), |other| loader.input(other, arguments.stack))?;
    loader.check_inputs([&first, &second])?;
    Ok([first, second])
}

/// The changes that a scenario gets under both systems.
fn changes_for_both(others: &[String]) -> Result<Vec<(String, String)>, CliError> {
    match others {
        [] => Ok(Vec::new()),
        [changes] if changes.contains('=') => parse_changes(changes),
        _ => {
            let help =
                "give one scenario, and perhaps one list of changes, such as `kubernetes.toleration=30s`";
            Err(CliError::refused("with `--also`, the other side is the other system", help))
        }
    }
}

fn rule_for_ties(input: &Input) -> Result<Ties, CliError> {
    let scenario = input.to_scenario(&StackOptions::default())?.parse(&ScenarioOptions::default());
    Ok(scenario?.setup.settings.ties)
}

fn sides<'a>(file: &'a str, others: &'a [String]) -> Result<[Side<'a>; 2], CliError> {
    let is_change = |other: &&String| {
        (other.contains('=') || other.starts_with("settings.")) && !Path::new(other).exists()
    };
    let changed = |changes| Side { file, changes: Some(changes) };
    let unchanged = |file| Side { file, changes: None };
    match others {
        [] => Err(CliError::refused(
            format!("there is nothing to compare {file} with"),
            "add another stack, such as `base.yml,next.yml`, or changes, such as `workers=2`",
        )),
        [_, _, _, ..] => {
            Err(CliError::refused("there are more than two sides", "give at most two sets of changes"))
        }
        [other] if is_change(&other) => Ok([unchanged(file), changed(other)]),
        [other] => Ok([unchanged(file), unchanged(other)]),
        [first, second] if is_change(&first) && is_change(&second) => Ok([changed(first), changed(second)]),
        _ => {
            let wrong = others.iter().find(|other| !is_change(other)).map_or("", String::as_str);
            let problem = format!("`{wrong}` is not NAME=VALUE");
            Err(CliError::refused(
                problem,
                "give two scenarios, or one scenario and its changes, without spaces",
            ))
        }
    }
}

/// Reads `NAME=VALUE,NAME=VALUE`. Only a list in brackets may contain commas.
fn parse_changes(text: &str) -> Result<Vec<(String, String)>, CliError> {
    let mut changes: Vec<(String, String)> = Vec::new();
    for part in text.split(',') {
        if let Some((_, list)) =
            changes.last_mut().filter(|(_, value)| value.starts_with('[') && !value.ends_with(']'))
        {
            *list += &format!(",{part}");
            continue;
        }
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        let name = name.trim();
        let value = value.trim();
        let refused = |problem: String| {
            let help = "separate several changes with commas; to compare two values, give both: \
                        `settings.heartbeat=2s settings.heartbeat=9s`";
            Err(CliError::refused(problem, help))
        };
        if value.is_empty() {
            return refused(format!("`{}` has no value", part.trim()));
        }
        if changes.iter().any(|(known, _)| known == name) {
            return refused(format!("`{name}` has two values"));
        }
        // `parallelism=4 order=start-first` in quotes; options of a command may contain anything.
        if !value.contains("--") && value.split_whitespace().skip(1).any(|word| word.contains('=')) {
            return refused(format!("`{value}` is not one value"));
        }
        changes.push((name.to_owned(), value.to_owned()));
    }
    Ok(changes)
}
