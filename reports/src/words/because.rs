//! Reasons, as the end of a sentence.
use sim_core::kernel::SimTime;
use sim_core::metrics::Names;
use sim_core::model::{CommandId, DockerCommand};

use crate::locale::Locale;
use crate::say;

/// The reason for something that a command caused: `because of `service scale web=9` at 30 s`. The flags of the command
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

/// A command without its flags: `service scale web`.
pub(crate) fn command_words(line: &str, command: CommandId, names: &Names) -> String {
    let words = || line.split_whitespace().skip_while(|word| word.contains('=') || *word == "docker");
    let services = names.services_of(command).iter().map(String::as_str);
    // A stack can have many services. Its own name is the last word.
    let stack = words().last().filter(|_| matches!(names.command(command), Some(DockerCommand::Stack(_))));
    let is_of_nodes = matches!(names.command(command), Some(DockerCommand::Node(_)));
    let nodes = words().skip(2).filter(|word| is_of_nodes && names.hosts().any(|(_, host)| host == *word));
    let words = words().take(2).chain(stack).chain(nodes).chain(services.filter(|_| stack.is_none()));
    words.collect::<Vec<_>>().join(" ")
}

/// The reason for something that a fault caused: `because of the crash of w1 at 30 s`.
pub(crate) fn reason_of_fault(fault: &str, at: SimTime, locale: Locale) -> String {
    say!(locale, "story-because-fault", fault, at = locale.time(at))
}
