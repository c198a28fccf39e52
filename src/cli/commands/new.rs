//! `swarm-sim new`: prints a scenario to begin with.
use scenarios::library;
use sim_core::model::setup::Ties;

use crate::arguments::NewArguments;
use crate::failure::CliError;
use crate::source::{StackOptions, deployment_of_files, similar_scenario};
use crate::{ExitStatus, output, ties};

/// A short scenario with comments.
const TEMPLATE: &str = include_str!("new/template.yaml");

pub(crate) fn run(arguments: &NewArguments) -> Result<ExitStatus, CliError> {
    let NewArguments { files, from, stack, nodes, images } = arguments;
    let stack_files = if files.is_empty() { stack } else { files };
    if let Some(name) = files.iter().find(|name| is_only_in_library(name)) {
        let help = format!("to copy this scenario of the library, write `swarm-sim new --from {name}`");
        return Err(CliError::refused(format!("no such file: {name}"), help));
    }
    let text = match from {
        Some(name) => library::text(name).ok_or_else(|| not_in_library(name))?.to_owned(),
        None if stack_files.is_empty() && nodes.is_given() => {
            let problem = "--managers, --workers, --cpus and --memory are for stack files, but there is none";
            return Err(CliError::refused(problem, "write `swarm-sim new STACK`"));
        }
        None if stack_files.is_empty() => TEMPLATE.to_owned(),
        None => {
            let options =
                StackOptions { nodes: *nodes, images: images.as_deref(), ..StackOptions::default() };
            let text = deployment_of_files(stack_files, &options)?;
            ties::written_into(&text, "the scenario", Ties::Seeded)?
        }
    };
    output::print_plain(&text)?;
    Ok(ExitStatus::Passed)
}

fn is_only_in_library(name: &str) -> bool {
    library::text(name).is_some() && !std::path::Path::new(name).exists()
}

fn not_in_library(name: &str) -> CliError {
    let similar = similar_scenario(name.strip_suffix(".yaml").unwrap_or(name));
    let help = similar.unwrap_or_else(|| "`swarm-sim list` shows the library".to_owned());
    CliError::refused(format!("the library has no scenario `{name}`"), help)
}
