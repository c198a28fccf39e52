//! Plays the scripts of a scenario: the step between reading and running. What they do becomes a part of the set-up.
use std::sync::Arc;

use reports::locale::Locale;
use sim_core::model::setup::{Exchange, Printed, Stimulus};
use sim_core::model::{HostId, ObjectId, Setup};
use stacks::Client;

use super::assemble::{Unplayed, assemble};
use crate::declared::{Declared, DeclaredCommand, DeclaredFault, DeclaredTraffic};
use crate::error::{Problem, ScenarioError, ScenarioErrors};
use crate::file::ScenarioFile;
use crate::generated;
use crate::lab::{Player, Wording};
use crate::resolve::{ScriptEntry, Scripts, kubernetes, parameters};
use crate::scenario::{Scenario, ScenarioOptions};
use crate::source::SourceText;
use crate::yaml::YamlPosition;

/// The scenario of a file, with its scripts played.
///
/// The rest of the file is needed to play a script, and may name the services and hosts that it creates. So a file with
/// scripts is resolved twice: before them, and with what they have created.
pub(super) fn resolve_and_play(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    options: &ScenarioOptions,
    client: &Client<'_>,
) -> Result<Scenario, ScenarioErrors> {
    if file.timeline.iter().all(|entry| entry.value.script.is_none()) {
        return Ok(assemble(file, source, options, client, Scripts::NONE)?.scenario);
    }
    let first = assemble(file, source, options, client, Scripts::Unplayed)?;
    let mut player = play(&first, client);
    check(&player, &first.scripts, source)?;
    let all = player.cluster().simulation().view().setup().hosts.iter();
    let hosts: Vec<(String, HostId)> = all.map(|(id, host)| (host.name.clone(), id)).collect();
    let played =
        Scripts::Played { services: &player.shell.created, hosts: &hosts, end: player.cluster().now() };
    let second = assemble(file, source, options, client, played)?;
    // The target of requests can be the alias of a service that a script creates.
    if second.scenario.setup.traffic != first.scenario.setup.traffic {
        player = play(&second, client);
    }
    let mut setup = Setup { until: second.scenario.setup.until, ..player.setup() };
    if let Some(settings) = player.shell.kubernetes {
        setup.changed_kubernetes = Some(kubernetes::with_flags(settings, source, &options.sets));
    }
    let declared = Arc::new(declared_with_scripts(&second, &player, source));
    Ok(Scenario { setup, declared, ..second.scenario })
}

/// The inputs of a file, with the lines that the shell has played and the parameters that they have not found.
fn declared_with_scripts(
    Unplayed { scenario, scripts }: &Unplayed,
    player: &Player,
    source: &SourceText<'_>,
) -> Declared {
    let mut declared = Declared::clone(&scenario.declared);
    let first_line = |entry: &ScriptEntry| {
        if entry.is_block { source.row(&entry.at, 0).joined_line() } else { entry.at.joined_line() }
    };
    let first_lines: Vec<usize> = scripts.iter().map(first_line).collect();
    let line = |index: usize, row: usize| first_lines[index] + if scripts[index].is_block { row } else { 0 };
    for (exchange, &(index, row)) in player.places.iter().enumerate() {
        if scripts[index].expects_effect {
            declared.script_lines.insert(exchange, line(index, row));
        }
        declare_entries(&mut declared, player, exchange, line(index, row));
    }
    // A script may test a variable before it sets it.
    let mut undefined = player.shell.never_set_variables();
    for (index, entry) in scripts.iter().enumerate().filter(|(_, entry)| entry.expects_effect) {
        let (_, _, script) = &entry.script;
        for (row, text) in script.trim_start_matches('\n').lines().enumerate() {
            for name in parameters::references(text).into_iter().filter(|name| undefined.remove(*name)) {
                declared.gaps.push(parameters::undefined(name, line(index, row), &scenario.parameters));
            }
        }
    }
    declared
}

/// Declares the commands, faults and traffic sources of one exchange of the shell, which is written on `line`.
fn declare_entries(declared: &mut Declared, player: &Player, exchange: usize, line: usize) {
    let expects_effect = false;
    for entry in &player.timeline()[player.entries[exchange].clone()] {
        if let Stimulus::Commands { commands, .. } = &entry.stimulus {
            for command in commands {
                declared.commands.insert(command.id.0, DeclaredCommand { line, expects_effect });
            }
        } else if let Stimulus::Traffic(source) = entry.stimulus {
            declared.traffic.insert(source.index(), DeclaredTraffic { line, table: None, expects_effect });
        } else if let Some(fault) = entry.stimulus.fault().cloned() {
            let position = YamlPosition { line, ..YamlPosition::default() };
            declared.faults.push(DeclaredFault {
                position,
                time: entry.at,
                faults: vec![fault],
                expects_effect,
            });
        }
    }
}

/// A set-up whose failures were drawn, and whose scripts were played, with this seed. The ids, tokens and waiting times of scripts
/// depend on it.
pub(crate) fn played_with(mut setup: Arc<Setup>, seed: u64) -> Arc<Setup> {
    if setup.shell.is_none() && generated::is_stale(&setup, seed) {
        generated::generate(Arc::make_mut(&mut setup), seed);
    }
    let fits = setup.shell.as_ref().is_none_or(|session| session.source.seed == seed);
    if fits {
        return setup;
    }
    Player::repeating(&setup, seed, Wording::default()).map_or(setup, |player| Arc::new(player.setup()))
}

fn play(Unplayed { scenario, scripts }: &Unplayed, client: &Client<'_>) -> Player {
    generated::with_scripts(
        &scenario.setup,
        scenario.seed,
        |setup| {
            let mut player =
                Player::new(setup, scenario.seed, client, Wording::of(scenario, Locale::ENGLISH));
            scripts
                .iter()
                .for_each(|entry| player.play(entry.script.clone(), &client.in_folder(&entry.folder)));
            player
        },
        Player::setup,
    )
}

/// Reports the lines that the shell has not understood.
fn check(player: &Player, scripts: &[ScriptEntry], source: &SourceText<'_>) -> Result<(), ScenarioErrors> {
    let mut errors = Vec::new();
    for (exchange, &(index, row)) in player.exchanges.iter().zip(&player.places) {
        let entry = &scripts[index];
        if exchange.is_mistake && !entry.allows_mistakes {
            let (problem, help) = mistake(exchange);
            let at = if entry.is_block { source.row(&entry.at, row) } else { entry.at.clone() };
            errors.push(ScenarioError::new(at, Problem::Refused(problem), help));
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(ScenarioErrors::new(errors)) }
}

/// The first line of the last error that a line has printed, and the note after it.
fn mistake(exchange: &Exchange) -> (String, String) {
    let mut problem = String::new();
    let mut help = String::new();
    for printed in &exchange.output {
        if let Printed::Error(text) = printed {
            problem = text.lines().next().unwrap_or_default().to_owned();
            help = String::new();
        } else if let Printed::Note(key, values) = printed
            && help.is_empty()
        {
            help = reports::shell::note(key, values, Locale::ENGLISH);
        }
    }
    (problem, help)
}
