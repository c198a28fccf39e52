//! Help texts and completions for the docker commands that the simulator has.
use clap::{Arg, ArgAction, Command};
use sim_core::kernel::SortIndirect;

use super::problem::{command_names, leaf};
use super::summaries::summary;
use super::with_parser;

/// The words that name the innermost command of a line, such as `service create`. Empty if the first one is unknown.
#[must_use]
pub fn command_words(words: &[String]) -> String {
    with_parser(|parser| leaf(words, parser).0)
}

/// The commands and long flags that can follow these words, in alphabetical order.
#[must_use]
pub fn next_words(words: &[String]) -> Vec<String> {
    with_parser(|parser| {
        let (path, command) = leaf(words, parser);
        let flags = command
            .get_arguments()
            .filter(|arg| !arg.is_hide_set())
            .filter_map(|arg| Some(format!("--{}", arg.get_long()?)));
        let mut next: Vec<String> = command_names(&path, command).map(str::to_owned).chain(flags).collect();
        next.sort_indirect();
        next
    })
}

/// The usage of the innermost command that the words name, with its commands or flags.
#[must_use]
pub fn usage(words: &[String]) -> String {
    with_parser(|parser| {
        let (path, command) = leaf(words, parser);
        let mut commands: Vec<&str> = command_names(&path, command).collect();
        commands.sort_indirect();
        let mut flags: Vec<&Arg> =
            command.get_arguments().filter(|arg| arg.get_long().is_some() && !arg.is_hide_set()).collect();
        flags.sort_indirect_by_key(|arg| arg.get_long());
        let mut text = format!("Usage:  {}\n", synopsis(&path, command, !flags.is_empty()));
        if !commands.is_empty() {
            text += "\nCommands:\n";
            for name in commands {
                text += &format!("  {name:<12}{}\n", summary(path.trim(), name).unwrap_or_default());
            }
        }
        if !flags.is_empty() {
            text += "\nOptions:\n";
            text.extend(flags.into_iter().map(flag_line));
        }
        text
    })
}

fn synopsis(path: &str, command: &Command, has_flags: bool) -> String {
    let positional = |arg: &Arg| {
        let name =
            arg.get_value_names().and_then(<[_]>::first).map_or(arg.get_id().as_str(), |name| name.as_str());
        let more = if matches!(arg.get_action(), ArgAction::Append) { "..." } else { "" };
        let name = format!("{}{more}", name.to_uppercase());
        if arg.is_required_set() { name } else { format!("[{name}]") }
    };
    let mut parts: Vec<String> =
        ["docker"].into_iter().chain(path.split_whitespace()).map(str::to_owned).collect();
    parts.extend(command.has_subcommands().then(|| "COMMAND".to_owned()));
    parts.extend(has_flags.then(|| "[OPTIONS]".to_owned()));
    parts.extend(command.get_positionals().map(positional));
    parts.join(" ")
}

fn flag_line(arg: &Arg) -> String {
    let short = arg.get_short().map_or("    ".to_owned(), |short| format!("-{short}, "));
    let value = match (arg.is_require_equals_set(), matches!(arg.get_action(), ArgAction::Append)) {
        (true, _) => "",
        (false, true) => " list",
        (false, false) => " value",
    };
    format!("  {short}--{}{value}\n", arg.get_long().unwrap_or_default())
}
