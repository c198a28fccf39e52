//! Translates the errors of clap into those of the file format.
use std::error::Error as _;

use clap::Command;
use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::values::Refused;
use super::{CommandError, unsupported};
use crate::error::CommandProblem;
use crate::suggest;
use crate::units::{Quantity, UnitError};

#[expect(clippy::wildcard_enum_match_arm, reason = "the other kinds are about help, versions and output")]
pub(super) fn translated(error: &clap::Error, words: &[String], command: &Command) -> CommandError {
    let (path, leaf) = leaf(words, command);
    let context = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => text.clone(),
        Some(ContextValue::Strings(texts)) => texts.join(", "),
        _ => String::new(),
    };
    match error.kind() {
        ErrorKind::UnknownArgument => unknown_flag(&path, leaf, &context(ContextKind::InvalidArg)),
        ErrorKind::InvalidSubcommand => {
            unknown_command(&path, leaf, &context(ContextKind::InvalidSubcommand))
        }
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            let commands: Vec<&str> = command_names(&path, leaf).collect();
            CommandError::usage(&format!("`{path}` needs a command")).offering("", &commands, "commands")
        }
        ErrorKind::MissingRequiredArgument => {
            let missing = context(ContextKind::InvalidArg).replace(['<', '>'], "").replace("...", "");
            let missing = match &*missing {
                "IMAGE" => "an image",
                "SERVICE" => "a service",
                "NODE" => "a node",
                "NETWORK" => "a network",
                "CONTAINER" => "a container",
                other => other,
            };
            CommandError::usage(&format!("`{path}` requires {missing}"))
        }
        ErrorKind::ValueValidation | ErrorKind::InvalidValue => {
            bad_value(&context(ContextKind::InvalidArg), &context(ContextKind::InvalidValue), error)
        }
        ErrorKind::NoEquals
        | ErrorKind::TooManyValues
        | ErrorKind::TooFewValues
        | ErrorKind::WrongNumberOfValues
        | ErrorKind::ArgumentConflict
        | ErrorKind::InvalidUtf8 => {
            let flag = context(ContextKind::InvalidArg);
            CommandError::usage(&format!("invalid use of {flag}")).about(flag_name(&flag))
        }
        _ => CommandError::usage(&first_line(error)),
    }
}

/// The innermost command that the words name, and its path.
pub(super) fn leaf<'a>(words: &[String], command: &'a Command) -> (String, &'a Command) {
    let mut path = Vec::new();
    let mut leaf = command;
    for word in words {
        let Some(next) = leaf.find_subcommand(word) else { break };
        path.push(next.get_name());
        leaf = next;
    }
    (path.join(" "), leaf)
}

fn unknown_flag(path: &str, leaf: &Command, flag: &str) -> CommandError {
    let name = flag_name(flag).to_owned();
    let part = name.clone();
    if name == "-" || !name.starts_with('-') {
        return CommandError::usage(&format!("unexpected argument `{name}` for `{path}`")).about(&name);
    }
    if matches!(name.as_str(), "--help" | "-h") {
        let problem = CommandProblem::UnsupportedFlag(name);
        return CommandError::new(problem).about(&part).with_help("`--help` has no effect in a scenario");
    }
    if unsupported::has_flag(path, &name) {
        let names_host = path.is_empty() && matches!(name.as_str(), "--host" | "-H" | "--context" | "-c");
        let help = match names_host {
            true => "a client always uses the engine of its own host: choose the host with `on`",
            false => unsupported::flag_hint(path, &name),
        };
        return CommandError::new(CommandProblem::UnsupportedFlag(name)).about(&part).with_help(help);
    }
    if let Some(topic) = crate::not_simulated::NotSimulated::named(&name) {
        return CommandError::new(CommandProblem::UnknownFlag(name)).about(&part).with_help(&topic.help());
    }
    let flags: Vec<String> =
        leaf.get_arguments().filter_map(|arg| Some(format!("--{}", arg.get_long()?))).collect();
    let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
    let help = match continued(&name, &flags).or_else(|| suggest::closest(&name, &flags)) {
        Some(flag) => format!("did you mean `{flag}`?"),
        None if path.is_empty() => "`docker --help` lists docker's flags".to_owned(),
        None => format!("`docker {path} --help` lists docker's flags"),
    };
    CommandError::new(CommandProblem::UnknownFlag(name)).about(&part).with_help(&help)
}

/// The flag that continues an incomplete one: the one that ends in `-add`, or the only one.
fn continued<'a>(name: &str, flags: &[&'a str]) -> Option<&'a str> {
    let rest = |flag: &'a str| Some((flag.strip_prefix(name)?.strip_prefix('-')?, flag));
    let longer: Vec<(&str, &str)> = flags.iter().filter_map(|flag| rest(flag)).collect();
    let adds = longer.iter().find(|(rest, _)| *rest == "add");
    let only = || longer.first().filter(|_| longer.len() == 1);
    adds.or_else(only).map(|(_, flag)| *flag)
}

fn unknown_command(path: &str, leaf: &Command, word: &str) -> CommandError {
    let whole = if path.is_empty() { word.to_owned() } else { format!("{path} {word}") };
    let part = word.to_owned();
    if let Some(hint) = unsupported::command(&whole).filter(|_| path.is_empty() || whole != path) {
        let problem = CommandProblem::UnsupportedCommand(whole);
        return CommandError::new(problem).about(&part).with_help(&hint);
    }
    let help = suggest::help(word, command_names(path, leaf), "commands");
    CommandError::new(CommandProblem::UnknownCommand(whole)).about(&part).with_help(&help)
}

/// The commands that a hint can offer.
pub(super) fn command_names<'a>(path: &str, leaf: &'a Command) -> impl Iterator<Item = &'a str> {
    leaf.get_subcommands().map(Command::get_name).filter(move |name| !unsupported::is_hidden(path, name))
}

fn bad_value(argument: &str, value: &str, error: &clap::Error) -> CommandError {
    let name = flag_name(argument);
    let reason = match error.source() {
        Some(source) => source.to_string(),
        None if value.is_empty() => return CommandError::usage(&format!("{name} needs a value")).about(name),
        None => "unexpected type".to_owned(),
    };
    let refusal = CommandError::value(name, value, &reason);
    if error
        .source()
        .and_then(|source| source.downcast_ref::<Refused>())
        .is_some_and(|refused| refused.is_limitation)
    {
        return refusal.of_simulator();
    }
    let Some(unit) = error.source().and_then(|source| source.downcast_ref::<UnitError>()) else {
        return refusal;
    };
    let key = match unit.quantity {
        Quantity::Duration => "shell-hint-duration",
        Quantity::Size => "shell-hint-size",
        Quantity::Cpus => "shell-hint-cpus",
        Quantity::Ratio => "shell-hint-ratio",
        // No flag of docker has these.
        Quantity::Percentage | Quantity::Rate => "shell-hint",
    };
    refusal.with_hint(key, unit.quantity.example())
}

/// The name of an argument that clap prints as `--name <VALUE>`, or as `<NAME>...` if it has no flag.
fn flag_name(argument: &str) -> &str {
    let flag = argument.split([' ', '=', '[']).next().filter(|_| argument.starts_with('-'));
    flag.unwrap_or_else(|| argument.trim_start_matches('<').trim_end_matches(['.', '>']))
}

fn first_line(error: &clap::Error) -> String {
    let text = error.to_string();
    let line = text.lines().next().unwrap_or_default();
    line.strip_prefix("error: ").unwrap_or(line).to_owned()
}
