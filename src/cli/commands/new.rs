//! `swarm-sim new`: prints a scenario to begin with, or writes the example files.
mod examples;

use scenarios::{Scenario, ScenarioOptions, library};

use crate::arguments::NewArguments;
use crate::failure::CliError;
use crate::files::{client_in, folder_of_standard_output};
use crate::source::names::{self, NamedStack};
use crate::source::{Destination, Loader, StackOptions, similar_scenario};
use crate::{ExitStatus, output};

/// A short scenario with comments.
const TEMPLATE: &str = include_str!("new/template.yaml");

pub(crate) fn run(arguments: &NewArguments) -> Result<ExitStatus, CliError> {
    let NewArguments { files, from, examples, stack, stacks, failures } = arguments;
    if let Some(folder) = examples {
        examples::write(folder)?;
        return Ok(ExitStatus::Passed);
    }
    if let Some(name) = files.iter().find(|name| stacks.compose_file.is_empty() && is_only_in_library(name)) {
        let help = format!("to copy this built-in scenario, write `swarm-sim new --from {name}`");
        return Err(CliError::refused(format!("no such file: {name}"), help));
    }
    let has_stack = !(files.is_empty() && stack.is_empty() && stacks.compose_file.is_empty());
    let text = match from {
        Some(name) => library::text(name).ok_or_else(|| not_in_library(name))?.to_owned(),
        None if has_stack => of_stack(arguments)?,
        None if failures.mtbf.is_some() || stacks.nodes.is_given() || !stacks.reading_flags().is_empty() => {
            let problem = "these options are for stack files, but there is none";
            return Err(CliError::refused(problem, "write `swarm-sim new STACK`"));
        }
        None => TEMPLATE.to_owned(),
    };
    // Only a scenario that is made from a stack can have the user's secrets.
    if has_stack { output::print_replay(&text) } else { output::print_plain(&text) }?;
    Ok(ExitStatus::Passed)
}

/// The scenario for all files as one stack: its first deployment, or a year of failures.
fn of_stack(arguments: &NewArguments) -> Result<String, CliError> {
    let NewArguments { files, stack, stacks, .. } = arguments;
    let named = match files.as_slice() {
        [] if !stack.is_empty() => NamedStack::of(stack),
        [_, _, ..] if stacks.compose_file.is_empty() => NamedStack::of(files),
        _ => names::only(&stacks.compose_file, &files.iter().map(String::as_str).collect::<Vec<_>>())?,
    };
    let input = Loader::new(stacks, std::slice::from_ref(&named), &[])?.input(named, true)?;
    let failures = arguments.failures.rates()?;
    let source = input.to_scenario(&StackOptions {
        failures,
        adds_proxies: true,
        ..StackOptions::to(Destination::StandardOutput)
    })?;
    if failures.is_some() {
        source.parse(&ScenarioOptions::default())?;
        return Ok(source.text()?);
    }
    let text = source.text()?;
    // It is read as `run` will read it, so that a scenario that would be refused is never printed.
    let folder = folder_of_standard_output().unwrap_or_else(|| std::env::current_dir().unwrap_or_default());
    Scenario::parse_beside(&text, "the new scenario", &ScenarioOptions::default(), &client_in(&folder))?;
    source.remark_on_withheld_variables();
    Ok(text)
}

fn is_only_in_library(name: &str) -> bool {
    library::text(name).is_some() && !std::path::Path::new(name).exists()
}

fn not_in_library(name: &str) -> CliError {
    let similar = similar_scenario(name.strip_suffix(".yaml").unwrap_or(name));
    let help = similar.unwrap_or_else(|| "`swarm-sim list` shows the built-in scenarios".to_owned());
    CliError::refused(format!("there is no built-in scenario `{name}`"), help)
}
