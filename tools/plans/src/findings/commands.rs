//! What the environment, the command and the health check of a container name.
use shell::{Call, outline_of_check};
pub(super) use shell::{file_name, script_at};
use sim_core::model::ContainerSpec;

/// Words that only a shell understands.
const OPERATORS: [&str; 7] = ["&&", "||", "|", ">", ">>", "2>&1", ">/dev/null"];

/// The names and values of the environment.
pub(super) fn variables(container: &ContainerSpec) -> impl Iterator<Item = (&str, &str)> {
    container.env.iter().map(|entry| entry.split_once('=').unwrap_or((entry, "")))
}

/// The value of the environment variable `name`.
pub(super) fn variable<'a>(container: &'a ContainerSpec, name: &str) -> Option<&'a str> {
    variables(container).find(|(key, _)| *key == name).map(|(_, value)| value)
}

/// The entry point and the command.
pub(super) fn words(container: &ContainerSpec) -> Vec<&str> {
    container.command.iter().chain(&container.args).map(String::as_str).collect()
}

/// The command of the health check, and whether a shell runs it.
pub(super) fn check(container: &ContainerSpec) -> Option<(&[String], bool)> {
    let (form, command) = container.health.as_ref()?.test.split_first()?;
    (!command.is_empty()).then_some((command, form == "CMD-SHELL"))
}

/// The commands of the health check, or of the script that it gives to a shell.
pub(super) fn check_calls(container: &ContainerSpec) -> Vec<Call> {
    check(container).map(|(command, _)| outline_of_check(command)).unwrap_or_default()
}

/// True if the health check of the image is turned off.
pub(super) fn disables_check(container: &ContainerSpec) -> bool {
    container.health.as_ref().is_some_and(|health| health.test.first().is_some_and(|form| form == "NONE"))
}

/// A shell operator, such as `&&`, that is one of `words`. Without a shell, the program gets it as an argument.
pub(super) fn stray_operator<S: AsRef<str>>(words: &[S]) -> Option<&'static str> {
    let is_among_words = |operator: &&str| words.iter().any(|word| word.as_ref() == *operator);
    OPERATORS.into_iter().find(is_among_words)
}

/// The variables that a script reads without a default: `$NAME` and `${NAME}`.
pub(super) fn references(script: &str) -> impl Iterator<Item = &str> {
    script.split('$').skip(1).filter_map(|rest| {
        let inner = rest.strip_prefix('{');
        let rest = inner.unwrap_or(rest);
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        (end > 0 && (inner.is_none() || rest[end..].starts_with('}'))).then(|| &rest[..end])
    })
}

/// The absolute paths in a value, also those after `=`, `unix://` and `file://`.
pub(super) fn paths(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|c: char| c.is_whitespace() || "=,;\"'()<>|&`".contains(c));
    let parts = parts.map(|part| {
        ["unix://", "file://"].iter().find_map(|scheme| part.strip_prefix(scheme)).unwrap_or(part)
    });
    parts.filter(|part| part.len() > 1 && part.starts_with('/') && !part.contains(['$', '*', '{']))
}
