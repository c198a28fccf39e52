//! `swarm-sim new`: writes a scenario to begin with.
use std::collections::BTreeMap;
use std::path::Path;

use plans::{Question, Target, first_scenario};

use super::plan::{client, read_files, refusal};
use crate::arguments::NewArguments;
use crate::failure::CliError;
use crate::source::ScenarioSource;
use crate::{ExitStatus, output};

/// The managers and workers of a cluster for `run --stack`.
const NODES: (u16, u16) = (3, 5);

pub(crate) fn run(arguments: &NewArguments) -> Result<ExitStatus, CliError> {
    let NewArguments { stack, managers, workers } = arguments;
    output::print_plain(&scenario(stack, stack, None, (*managers, *workers))?)?;
    Ok(ExitStatus::Passed)
}

/// The scenario of the first deployment of a stack file, for `run --stack`.
pub(crate) fn from_stack(file: &str) -> Result<ScenarioSource, CliError> {
    with_nodes(file, NODES)
}

/// The same for a scenario that is written to another file, perhaps in another folder.
pub(super) fn from_stack_for(file: &str, out: Option<&Path>) -> Result<ScenarioSource, CliError> {
    let folder = |path: &Path| std::path::absolute(path).ok()?.parent().map(Path::to_owned);
    match (out, std::path::absolute(file)) {
        (Some(out), Ok(absolute)) if folder(out) != folder(Path::new(file)) => {
            let name = absolute.to_string_lossy().into_owned();
            Ok(ScenarioSource::made_from(file, scenario(&[file.to_owned()], &[name], None, NODES)?))
        }
        _ => from_stack(file),
    }
}

/// The same, with a name for the stack instead of that of its folder.
pub(super) fn from_stack_as(file: &str, name: &str) -> Result<ScenarioSource, CliError> {
    made(file, Some(name), NODES)
}

/// The same on a cluster with so many managers and workers.
pub(super) fn with_nodes(file: &str, nodes: (u16, u16)) -> Result<ScenarioSource, CliError> {
    made(file, None, nodes)
}

fn made(file: &str, stack: Option<&str>, nodes: (u16, u16)) -> Result<ScenarioSource, CliError> {
    let beside = Path::new(file).file_name().unwrap_or_default().to_string_lossy().into_owned();
    Ok(ScenarioSource::made_from(file, scenario(&[file.to_owned()], &[beside], stack, nodes)?))
}

/// `names` are those of the files in the scenario.
fn scenario(
    files: &[String],
    names: &[String],
    stack: Option<&str>,
    nodes: (u16, u16),
) -> Result<String, CliError> {
    let (managers, workers) = nodes;
    let question = Question {
        files: &read_files(files)?,
        client: &client(&files[0]),
        stack,
        cluster: Target::Nodes { managers, workers },
        was: &[],
        images: None,
        load: BTreeMap::new(),
        prune: false,
        now: None,
    };
    first_scenario(&question, names).map_err(|error| match files.iter().find(|file| is_scenario(file)) {
        Some(file) => CliError::refused(
            format!("{file} is a scenario, not a stack file"),
            "give a stack file, as for `docker stack deploy`; `run`, `sweep` and `survive` take scenarios too",
        ),
        None => refusal(error),
    })
}

fn is_scenario(file: &str) -> bool {
    std::fs::read_to_string(file).is_ok_and(|text| text.lines().any(|line| line.starts_with("cluster:")))
}
