//! What a docker command has done, as a clause.
use sim_core::Recording;
use sim_core::model::command::{
    NetworkCommand, NodeChange, NodeCommand, NodeReference, ServiceCommand, SpecChange, StackCommand,
    SwarmCommand,
};
use sim_core::model::{Availability, CommandId, DockerCommand, Fact, FactRecord, NodeRole};
use sim_core::record::Existence;

use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::command_words;

/// None if the fact is not a command.
pub(super) fn clause(record: &FactRecord, recording: &Recording, locale: Locale) -> Option<String> {
    let Fact::Command { command: id, host, line } = &record.fact else { return None };
    let names = recording.census.names();
    let host = names.host(*host);
    let typed = match names.command(*id).filter(|command| has_succeeded(*id, command, recording)) {
        Some(DockerCommand::Service(command)) => of_service(command, locale),
        Some(DockerCommand::Node(command)) => of_node(command, host, locale),
        Some(DockerCommand::Swarm(command)) => of_swarm(command, host, locale),
        Some(DockerCommand::Stack(StackCommand::Deploy(deploy))) => {
            let existed =
                |name: &String| matches!(recording.specs.at(name, record.time), Existence::Present(_));
            let is_again = names.services_of(*id).iter().any(existed);
            Some(say!(locale, "entry-deployed", name = deploy.stack, is_again))
        }
        Some(DockerCommand::Stack(StackCommand::Remove { stacks })) => {
            Some(of_names("entry-stack-removed", stacks.iter().cloned(), locale))
        }
        Some(DockerCommand::Network(NetworkCommand::Create { spec })) => {
            Some(say!(locale, "entry-network-created", name = spec.annotations.name))
        }
        Some(DockerCommand::Network(NetworkCommand::Remove { networks, .. })) => {
            Some(of_names("entry-network-removed", networks.iter().cloned(), locale))
        }
        _ => None,
    };
    Some(typed.unwrap_or_else(|| say!(locale, "entry-command", command = command_words(line, *id, names))))
}

/// True if a command has done what it says. One that writes a single spec can fail later, while it waits for the tasks.
fn has_succeeded(id: CommandId, command: &DockerCommand, recording: &Recording) -> bool {
    let details = recording.command_details(id);
    let is_one_write = matches!(command, DockerCommand::Service(command) if command.services().len() == 1);
    details.errors.is_empty() || is_one_write && !details.changes.is_empty()
}

fn of_service(command: &ServiceCommand, locale: Locale) -> Option<String> {
    let scaled = |service: &str, count: u64| say!(locale, "entry-scaled", service, count);
    Some(match command {
        ServiceCommand::Create(_) => say!(locale, "entry-created", service = command.services().first()?),
        ServiceCommand::Update { service, changes, .. } => match changes[..] {
            [SpecChange::Replicas(count)] => scaled(service, count),
            _ => say!(locale, "entry-updated", service),
        },
        ServiceCommand::Replace(create) => {
            say!(locale, "entry-updated", service = create.spec.annotations.name)
        }
        ServiceCommand::Scale { replicas, .. } => match &replicas[..] {
            [(service, count)] => scaled(service, *count),
            _ => {
                of_names("entry-scaled-several", replicas.iter().map(|(service, _)| service.clone()), locale)
            }
        },
        ServiceCommand::Rollback { service, .. } => say!(locale, "entry-rolled-back", service),
        ServiceCommand::Remove { services } => of_names("entry-removed", services.iter().cloned(), locale),
        ServiceCommand::List(_)
        | ServiceCommand::Tasks { .. }
        | ServiceCommand::Inspect { .. }
        | ServiceCommand::Logs { .. } => return None,
    })
}

/// `own` is the host of the client.
fn of_node(command: &NodeCommand, own: &str, locale: Locale) -> Option<String> {
    let name = |node: &NodeReference| match node {
        NodeReference::Own => own.to_owned(),
        NodeReference::Name(name) | NodeReference::Nth { hostname: name, .. } => name.clone(),
    };
    Some(match command {
        NodeCommand::Update { node, change } => of_node_update(&name(node), change, locale)?,
        NodeCommand::Promote { nodes } => of_names("entry-promoted", nodes.iter().map(name), locale),
        NodeCommand::Demote { nodes } => of_names("entry-demoted", nodes.iter().map(name), locale),
        NodeCommand::Remove { nodes, .. } => of_names("entry-node-removed", nodes.iter().map(name), locale),
        NodeCommand::Replace { .. }
        | NodeCommand::List(_)
        | NodeCommand::Tasks { .. }
        | NodeCommand::Inspect { .. } => return None,
    })
}

/// None if the update changes several things, or none.
fn of_node_update(node: &str, change: &NodeChange, locale: Locale) -> Option<String> {
    let mut clauses = Vec::new();
    clauses.extend(change.availability.map(|availability| match availability {
        Availability::Drain => say!(locale, "entry-drained", node),
        Availability::Pause => say!(locale, "entry-paused", node),
        Availability::Active => say!(locale, "entry-activated", node),
    }));
    clauses.extend(change.role.map(|role| {
        let key = if role == NodeRole::Manager { "entry-promoted" } else { "entry-demoted" };
        of_names(key, [node.to_owned()], locale)
    }));
    for (key, value) in &change.labels.add {
        clauses.push(say!(locale, "entry-label-added", node, label = format!("{key}={value}")));
    }
    for label in &change.labels.remove {
        clauses.push(say!(locale, "entry-label-removed", node, label));
    }
    clauses.pop().filter(|_| clauses.is_empty())
}

fn of_swarm(command: &SwarmCommand, host: &str, locale: Locale) -> Option<String> {
    Some(match command {
        SwarmCommand::Init { force_new_cluster: true, .. } => say!(locale, "entry-forced-cluster", host),
        SwarmCommand::Init { .. } => say!(locale, "entry-init", host),
        SwarmCommand::Join { .. } => say!(locale, "entry-joined", host),
        SwarmCommand::Leave { .. } => say!(locale, "entry-left", host),
        SwarmCommand::Unlock { .. } => say!(locale, "entry-unlocked", host),
        SwarmCommand::Update(_)
        | SwarmCommand::Replace(_)
        | SwarmCommand::UnlockKey { .. }
        | SwarmCommand::JoinToken { .. }
        | SwarmCommand::Ca { .. } => return None,
    })
}

/// A message about `$names`, whose number is `$count`.
fn of_names(key: &str, names: impl IntoIterator<Item = String>, locale: Locale) -> String {
    let names = locale.enumerate(names);
    say!(locale, key, names = names.text, count = names.distinct)
}
