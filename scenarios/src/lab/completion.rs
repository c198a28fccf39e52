//! The words that can complete a line.

use sim_core::kernel::SortedSet;
use sim_core::metrics::ObjectIndex;

use super::commands;
use crate::docker;

/// The names of the hosts, and of the services and tasks that exist.
fn names(objects: &ObjectIndex) -> impl Iterator<Item = String> {
    let hosts = objects.names().hosts().map(|(_, name)| name.to_owned());
    let services =
        objects.services().filter(|(_, service)| !service.removed).map(|(_, service)| service.name.clone());
    let tasks = objects.tasks().filter(|(_, task)| !task.removed).map(|(id, _)| objects.task_name(id));
    hosts.chain(services).chain(tasks)
}

/// The words that can stand for the last one of a line, which may be empty, in alphabetical order.
#[must_use]
pub fn completions(line: &str, objects: &ObjectIndex) -> Vec<String> {
    let command = line.rsplit(['|', ';', '&', '(', '`']).next().unwrap_or_default();
    let (before, prefix) = command.rsplit_once(' ').unwrap_or(("", command));
    let before: Vec<String> =
        before.split_whitespace().skip_while(|word| *word == "sudo").map(str::to_owned).collect();
    let mut words: SortedSet<String> = match before.split_first() {
        None => commands::names().map(str::to_owned).collect(),
        Some((first, rest)) if first == "docker" => docker::next_words(rest).into_iter().collect(),
        Some((first, [])) if first == "kubernetes" => commands::KUBERNETES_WORDS.map(str::to_owned).into(),
        Some(_) => SortedSet::new(),
    };
    words.retain(|word| word.starts_with('-') == prefix.starts_with('-'));
    if words.is_empty() {
        words.extend(names(objects));
    }
    words.into_iter().filter(|word| word.starts_with(prefix)).collect()
}

/// All words that are worth completing, wherever they stand: commands, docker's commands and flags, and a limited
/// number of the names of hosts, services and tasks.
#[must_use]
pub fn words(objects: &ObjectIndex) -> Vec<String> {
    const NAMES_MAX: usize = 500;
    let mut words: SortedSet<String> = super::grammar::grammar().into_values().flatten().collect();
    words.extend(commands::KUBERNETES_WORDS.map(str::to_owned));
    words.into_iter().chain(names(objects).take(NAMES_MAX).collect::<SortedSet<_>>()).collect()
}
