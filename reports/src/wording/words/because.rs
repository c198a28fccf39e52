//! Reasons, as the end of a sentence.
use sim_core::kernel::SimTime;
use sim_core::metrics::Names;
use sim_core::model::command::{NodeCommand, ServiceCommand};
use sim_core::model::{Availability, CommandId, DockerCommand};

use crate::say;
use crate::wording::locale::Locale;

/// The reason for something that a command caused: `because of `service scale web=9` at 30 s`. Most flags of the command
/// and the environment variables in front of it are left out.
pub(crate) fn reason_of_command(
    line: &str,
    command: CommandId,
    names: &Names,
    at: SimTime,
    locale: Locale,
) -> String {
    say!(locale, "story-because-command", command = command_words(line, command, names), at = locale.time(at))
}

/// A command without its flags: `service scale web=3`. A `node update` keeps those that say what it does.
pub(crate) fn command_words(line: &str, command: CommandId, names: &Names) -> String {
    // `api` is how a served cluster writes down the request of a real client.
    let is_prefix = |word: &&str| word.contains('=') || ["docker", "api"].contains(word);
    let words = || line.split_whitespace().skip_while(is_prefix);
    let operands = match names.command(command) {
        Some(DockerCommand::Service(ServiceCommand::Scale { replicas, .. })) => {
            replicas.iter().map(|(service, count)| format!("{service}={count}")).collect()
        }
        _ => names.services_of(command).to_vec(),
    };
    let services = operands.iter().map(String::as_str);
    // A stack can have many services. Its own name is the last word.
    let stack = words().last().filter(|_| matches!(names.command(command), Some(DockerCommand::Stack(_))));
    let is_of_nodes = matches!(names.command(command), Some(DockerCommand::Node(_)));
    let nodes = words().skip(2).filter(|word| is_of_nodes && names.hosts().any(|(_, host)| host == *word));
    let flags = node_flags(names.command(command));
    let verb =
        words().take(2).take_while(|word| !word.starts_with('-')).chain(flags.iter().map(String::as_str));
    let words = verb.chain(stack).chain(nodes).chain(services.filter(|_| stack.is_none()));
    words.collect::<Vec<_>>().join(" ")
}

/// The flags with which a `node update` changes the availability or the labels of a node.
fn node_flags(command: Option<&DockerCommand>) -> Vec<String> {
    let availability = |to: Availability| format!("--availability {}", to.name().to_ascii_lowercase());
    let change = match command {
        Some(DockerCommand::Node(NodeCommand::Update { change, .. })) => change,
        Some(DockerCommand::Node(NodeCommand::Replace { spec, .. })) => {
            return vec![availability(spec.availability)];
        }
        _ => return Vec::new(),
    };

    let mut flags = Vec::from_iter(change.availability.map(availability));
    flags.extend(
        change
            .labels
            .add
            .iter()
            .map(|(name, value)| format!("--label-add {name}={}", masking::mask_value(name, value))),
    );
    flags.extend(change.labels.remove.iter().map(|name| format!("--label-rm {name}")));
    flags
}

/// The reason for something that a fault caused: `because of the crash of w1 at 30 s`.
pub(crate) fn reason_of_fault(fault: &str, at: SimTime, locale: Locale) -> String {
    say!(locale, "story-because-fault", fault, at = locale.time(at))
}
