//! A service only migrates a database, and its restart policy starts it again whenever it has finished.
use from_stack::specs::{replicas, restarts_always};
use scenarios::profile::names::has_word;
use shell::outline_of_check;
use sim_core::model::setup::image_name;

use crate::findings::commands::{self, file_name};
use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, claim, settings};

pub(crate) const KIND: Kind = Kind {
    code: "migration-repeats",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a service ends with a database migration, and its restart policy runs it again and again"],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// Subcommands, scripts and services that migrate and exit.
const MIGRATION_NAMES: [&str; 3] = ["migrate", "migrations", "migrator"];
/// Commands of two words that migrate and exit.
const MIGRATION_COMMANDS: [[&str; 2]; 5] = [
    ["alembic", "upgrade"],
    ["db", "upgrade"],
    ["liquibase", "update"],
    ["migration", "run"],
    ["migration", "up"],
];
/// Words of a command that keeps running.
const SERVER_WORDS: [&str; 10] =
    ["consume", "daemon", "runserver", "serve", "server", "sleep", "start", "tail", "watch", "worker"];

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    let is_unknown = |path: &&str| service.is_unknown_setting(&format!("deploy.{path}"));
    let is_restarted = restarts_always(service.after)
        && replicas(service.after) != Some(0)
        && !["mode", "replicas", "restart_policy.condition", "restart_policy.max_attempts"]
            .iter()
            .any(is_unknown);
    let serves = service.after.endpoint.iter().any(|endpoint| !endpoint.ports.is_empty())
        || service.after.annotations.labels.keys().any(|key| has_word(key, &["routers", "caddy"]));
    if !is_restarted || serves || !ends_with_migration(service) {
        return None;
    }
    let text = claim(
        format!("{} looks like a migration, and runs again whenever it has finished", service.name),
        ": Swarm also restarts a task that exits with code 0.",
    );
    let remedy = "Set deploy.restart_policy.condition to on-failure.";
    Some(service.finding(&KIND, text, &[remedy]).at_keys(&["deploy", "restart_policy"]))
}

/// True if the last command of the service looks like a migration or, without a command, its name does. Many servers
/// migrate before they start, so earlier commands do not count.
fn ends_with_migration(service: &ConfiguredService<'_>) -> bool {
    let container = service.container();
    let words = [&container.command[..], &container.args].concat();
    if words.is_empty() {
        return service.key.rsplit(['-', '_']).next().is_some_and(|last| MIGRATION_NAMES.contains(&last));
    }
    let calls = outline_of_check(&words);
    let Some(last) = calls.iter().rfind(|call| !["echo", "exit"].contains(&call.program())) else {
        return false;
    };
    let may_keep_running = |word: &String| has_word(word, &SERVER_WORDS) || word.contains([' ', ';']);
    if last.words.iter().any(may_keep_running) || commands::stray_operator(&last.words).is_some() {
        return false;
    }
    // What follows a flag may be its value.
    let positional = last.words.iter().enumerate().filter(|(index, word)| {
        let flag = last.words[..*index].last().filter(|word| word.starts_with('-'));
        !word.starts_with('-') && flag.is_none_or(|flag| flag.contains('=') || flag == "--")
    });
    let parts: Vec<&str> = positional.flat_map(|(_, word)| word.split(':')).collect();
    let script = parts.last().and_then(|path| file_name(path).split('.').next());
    parts.iter().chain(&script).any(|part| MIGRATION_NAMES.contains(part))
        || parts.windows(2).any(|pair| MIGRATION_COMMANDS.iter().any(|known| known == pair))
        || container.command.is_empty() && image_name(&container.image) == "migrate/migrate"
}
