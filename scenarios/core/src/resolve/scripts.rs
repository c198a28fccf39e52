//! `script` in the timeline: the lab shell plays it, and what it does becomes a part of the set-up.
//!
//! The rest of the file is needed to play a script, and may name the services and hosts that it creates. So the file is
//! resolved twice: before the scripts, and with what they have created.
use reports::locale::Locale;
use sim_core::kernel::SimTime;
use sim_core::model::command::ServiceCreate;
use sim_core::model::setup::{Exchange, Printed};
use sim_core::model::{HostId, Setup};
use stacks::Client;

use super::{Draft, draft, kubernetes};
use crate::error::{Location, Problem, ScenarioError, ScenarioErrors};
use crate::file::ScenarioFile;
use crate::lab::{Player, Script, Wording};
use crate::scenario::{Scenario, ScenarioOptions};
use crate::source::SourceText;

/// An entry with a script.
#[derive(Debug)]
pub(super) struct ScriptEntry {
    pub(super) script: Script,
    pub(super) at: Location,
    pub(super) is_block: bool,
    pub(super) allows_mistakes: bool,
}

/// What the rest of a file knows of its scripts.
#[derive(Clone, Copy)]
pub(super) enum Scripts<'a> {
    /// They have not been played: any service may exist, and expectations are not read.
    Unplayed,
    Played {
        services: &'a [ServiceCreate],
        hosts: &'a [(String, HostId)],
        end: SimTime,
    },
}

impl Scripts<'_> {
    pub(super) const NONE: Self = Scripts::Played { services: &[], hosts: &[], end: SimTime::ZERO };
}

pub(super) fn resolve(
    file: &ScenarioFile,
    source: &SourceText<'_>,
    options: &ScenarioOptions,
    client: &Client<'_>,
) -> Result<Scenario, ScenarioErrors> {
    let first = draft(file, source, options, client, Scripts::Unplayed)?;
    let mut player = play(&first, client);
    check(&player, &first.scripts, source)?;
    let added =
        player.cluster().simulation().view().setup().hosts.iter().skip(first.scenario.setup.hosts.len());
    let hosts: Vec<(String, HostId)> = added.map(|(id, host)| (host.name.clone(), id)).collect();
    let played =
        Scripts::Played { services: &player.shell.created, hosts: &hosts, end: player.cluster().now() };
    let second = draft(file, source, options, client, played)?;
    // The target of requests can be the alias of a service that a script creates.
    if second.scenario.setup.traffic != first.scenario.setup.traffic {
        player = play(&second, client);
    }
    let mut setup = Setup { until: second.scenario.setup.until, ..player.setup() };
    if let Some(settings) = player.shell.kubernetes {
        kubernetes::with_flags(settings, source, &options.sets).override_in(&mut setup);
    }
    Ok(Scenario { setup, ..second.scenario })
}

fn play(Draft { scenario, scripts }: &Draft, client: &Client<'_>) -> Player {
    let mut player =
        Player::new(scenario.setup.clone(), scenario.seed, client, Wording::of(scenario, Locale::ENGLISH));
    scripts.iter().for_each(|entry| player.play(entry.script.clone(), client));
    player
}

/// Reports the lines that the shell has not understood.
fn check(player: &Player, scripts: &[ScriptEntry], source: &SourceText<'_>) -> Result<(), ScenarioErrors> {
    let lines = player
        .exchanges
        .iter()
        .zip(&player.places)
        .map(|(exchange, (index, row))| (exchange, &scripts[*index], *row));
    let mistakes = lines.filter(|(exchange, entry, _)| exchange.is_mistake && !entry.allows_mistakes);
    let error = |(exchange, entry, row): (&Exchange, &ScriptEntry, usize)| {
        let (problem, help) = mistake(exchange);
        let at = if entry.is_block { source.row(&entry.at, row) } else { entry.at.clone() };
        ScenarioError { at, problem: Problem::Refused(problem), help }
    };
    let errors: Vec<ScenarioError> = mistakes.map(error).collect();
    if errors.is_empty() { Ok(()) } else { Err(ScenarioErrors::new(errors)) }
}

/// The first line of the last error that a line has printed, and the note after it.
fn mistake(exchange: &Exchange) -> (String, String) {
    let (mut problem, mut help) = (String::new(), String::new());
    for printed in &exchange.output {
        if let Printed::Error(text) = printed {
            (problem, help) = (text.lines().next().unwrap_or_default().to_owned(), String::new());
        } else if let (Printed::Note(key, values), true) = (printed, help.is_empty()) {
            help = reports::shell::note(key, values, Locale::ENGLISH);
        }
    }
    (problem, help)
}
