//! The docker commands of repairs.
use dumps::history::ServiceHistory;
use from_stack::specs::starts_first;
use sim_core::model::initial_state::is_hostname;

use super::case::Case;

pub(super) fn words(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

impl<'a> Case<'a> {
    /// What commands call the node with this ID: its hostname, or the ID if the hostname is ambiguous or no plain word.
    pub(super) fn argument(&self, node: &str) -> String {
        let name = self.hostname(node);
        let is_unique =
            self.dump.nodes.iter().filter(|other| other.description.hostname == name).count() == 1;
        if is_unique && is_hostname(&name) && !name.starts_with('-') { name } else { node.to_owned() }
    }

    /// The constraint that only this node meets.
    pub(super) fn pin(&self, node: &str) -> String {
        let argument = self.argument(node);
        format!("node.{}=={argument}", if argument == self.hostname(node) { "hostname" } else { "id" })
    }

    /// The ID of the node with the data of a single replica, unless its constraints allow only that one.
    pub(super) fn missing_pin(&self, service: &ServiceHistory<'a>) -> Option<&'a str> {
        let is_free = |node: &&str| {
            self.allowed[service.name()].len() != 1 || self.allows(service.name(), node) != Some(true)
        };
        self.data_nodes(service).pop_first().filter(|node| {
            service.replicas.len() == 1 && is_free(node) && self.earlier_data_nodes(service).is_empty()
        })
    }

    /// `service update` with these flags. It keeps a single replica on the node that has its data, and apart from its predecessor.
    pub(super) fn update(&self, service: &ServiceHistory<'a>, flags: &[&str]) -> Vec<String> {
        let mut command = words(&[&["service", "update"], flags].concat());
        command.extend(
            self.missing_pin(service)
                .into_iter()
                .flat_map(|node| ["--constraint-add".to_owned(), self.pin(node)]),
        );
        // While an older task runs beside a restart loop, the next one meets it as soon as the cause is gone, before any command.
        if self.has_one_writer(service)
            && self.spec(service.name()).is_some_and(starts_first)
            && service.tasks().all(|task| task.is_current || !task.runs())
            && !flags.contains(&"--update-order")
        {
            command.extend(words(&["--update-order", "stop-first"]));
        }
        command.push(service.name().to_owned());
        command
    }
}
