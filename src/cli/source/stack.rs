//! Turns a stack into the scenario of its first deployment.
use std::path::Path;
use std::sync::Arc;

use from_stack::error::PlanError;
use from_stack::inputs::relative;
use from_stack::scenario::{Deployment, FirstOptions, FirstScenario, SavedVariables};
use plans::audit::year::FailureRates;
use stacks::Client;

use super::{LoadedStack, ScenarioSource, client};
use crate::arguments::ClusterArguments;
use crate::failure::CliError;
use crate::files::{STANDARD, canonical, folder_of_standard_output, label};
use crate::progress;

/// How a stack becomes a scenario.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StackOptions<'a> {
    /// Replaces the name of the stack.
    pub(crate) name: Option<&'a str>,
    /// Replaces the flags for the cluster.
    pub(crate) nodes: Option<ClusterArguments>,
    pub(crate) destination: Destination,
    /// If set, the scenario is a year of failures instead of the first deployment.
    pub(crate) failures: Option<FailureRates>,
    /// True if users also come through a proxy of another stack. Commands that judge every service leave it out.
    pub(crate) adds_proxies: bool,
}

/// Where the text of a generated scenario goes. A saved one must run without the variables and options of this command,
/// and has no values that may be secret.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Destination {
    /// It is only run.
    #[default]
    Memory,
    /// It is saved beside the first stack file.
    Beside,
    /// It may be saved in any folder.
    Anywhere,
    /// It is printed, and not run by this command.
    StandardOutput,
}

impl StackOptions<'_> {
    /// The options of commands that ask what users get.
    pub(crate) fn with_users() -> Self {
        StackOptions { adds_proxies: true, ..StackOptions::default() }
    }

    /// The default options for a destination.
    pub(crate) fn to(destination: Destination) -> Self {
        StackOptions { destination, ..StackOptions::default() }
    }
}

/// The scenario that deploys a stack to a new cluster.
pub(super) fn first_deployment(
    stack: &LoadedStack,
    options: &StackOptions<'_>,
) -> Result<ScenarioSource, CliError> {
    let is_saved = options.destination != Destination::Memory;
    let is_rendered = stack.is_rendered;
    let first_file = compose_file(&stack.paths[0]);
    // Paths in a stack file from a pipe are relative to the working directory.
    let client = Client { variables: stack.variables.clone(), ..client(first_file) };
    let paths = paths_in_scenario(stack, options.destination, &client)?;
    let saved = (is_saved && !is_rendered).then(|| SavedVariables::of(&stack.files, &client));
    // No scenario runs a command of the user, and the output of one can have any secret.
    let deployment = match is_saved && is_rendered {
        true => Deployment::Objects,
        false => Deployment::Files { paths: &paths, saved: saved.as_ref() },
    };
    let generate = |client: &Client<'_>| {
        let options = FirstOptions {
            stack: options.name.or(stack.name.as_deref()),
            images: stack.images.as_ref(),
            cluster: options.nodes.unwrap_or(stack.nodes).flags(),
            allows_unknown: true,
            adds_proxies: options.adds_proxies,
        };
        let work = || from_stack::scenario::first_deployment(&stack.files, client, deployment, options);
        progress::counting("trying the deployment", progress::Unit::Services, work).map_err(refusal)
    };
    let mut scenario = generate(&client)?;
    if let Some(saved) = saved.as_ref().filter(|saved| !saved.withheld.is_empty())
        && options.destination == Destination::StandardOutput
    {
        // Its expectations must hold with the variables that it has.
        scenario = generate(&Client { variables: saved.written.clone(), ..client })?;
    }
    let FirstScenario {
        text,
        known_images,
        has_assumed_labels,
        has_assumed_nodes,
        unset_variables,
        ignored_keys,
        assumed_sharing,
        assumed_proxies,
        ..
    } = scenario;
    let label = stack.paths.iter().map(|path| label(path)).collect::<Vec<_>>().join(",");
    let mut source = ScenarioSource {
        is_stack: true,
        stack_files: stack.written_files(),
        known_images,
        unknown: unset_variables,
        caveats: assumed_sharing.into_iter().chain(assumed_proxies).chain(ignored_keys).collect(),
        has_assumed_labels,
        has_assumed_nodes,
        variables: stack.variables.clone(),
        withheld_variables: saved.map(|saved| saved.withheld).unwrap_or_default(),
        ..ScenarioSource::new(label, Some(first_file.into()), text.into_bytes())
    };
    if is_rendered && !is_saved {
        replace_file(&mut source, &paths[0], stack.files[0].contents.clone());
    }
    Ok(source)
}

/// Lets the docker client of a scenario find these contents in one of its files.
fn replace_file(source: &mut ScenarioSource, name: &str, contents: Vec<u8>) {
    let replaced = source.client().path_of(name);
    let others = Arc::clone(&source.files);
    source.files = Arc::new(move |path| if path == replaced { Ok(contents.clone()) } else { others(path) });
}

/// The argument of `docker stack deploy -c` for a file. A pipe can be read only once, so the scenario has to contain its text.
fn compose_file(name: &str) -> &str {
    if name != STANDARD && Path::new(name).is_file() { name } else { STANDARD }
}

/// The path by which a scenario names each file that docker reads. `client` is in the folder of the first one.
fn paths_in_scenario(
    stack: &LoadedStack,
    destination: Destination,
    client: &Client<'_>,
) -> Result<Vec<String>, CliError> {
    let mut paths = Vec::new();
    for name in stack.paths.iter().take(stack.files.len()).map(|name| compose_file(name)) {
        if name == STANDARD && paths.iter().any(|path| path == STANDARD) {
            return Err(CliError::refused(
                "only one stack file can come from a pipe",
                "save the others as files",
            ));
        }
        let absolute =
            || std::path::absolute(name).map_err(|error| CliError::file(Path::new(name), "read", error));
        paths.push(match destination {
            _ if name == STANDARD => name.to_owned(),
            Destination::Memory | Destination::Beside if paths.is_empty() => {
                Path::new(name).file_name().unwrap_or_default().to_string_lossy().into_owned()
            }
            Destination::Memory | Destination::Beside => {
                relative(&client.folder, &absolute()?.to_string_lossy())
            }
            Destination::Anywhere => absolute()?.to_string_lossy().into_owned(),
            Destination::StandardOutput => path_in_printed_scenario(name),
        });
    }
    Ok(paths)
}

/// Paths in a scenario start at its own folder. If that is not known, a file in the working directory is taken to be beside
/// it, and any other gets its absolute path.
fn path_in_printed_scenario(name: &str) -> String {
    let path = Path::new(name);
    if path.is_absolute() {
        return name.to_owned();
    }
    let folder = canonical(path.parent().filter(|folder| folder.is_dir()).unwrap_or(Path::new(".")));
    let absolute = folder.join(path.file_name().unwrap_or_default()).to_string_lossy().into_owned();
    match folder_of_standard_output() {
        Some(saved_in) => relative(&saved_in.to_string_lossy(), &absolute),
        None if folder == canonical(Path::new(".")) => name.to_owned(),
        None => absolute,
    }
}

/// Why there is no plan, as an error of the command.
pub(crate) fn refusal(error: PlanError) -> CliError {
    match error {
        PlanError::Stack(mut error) => {
            let help = std::mem::take(&mut error.help);
            CliError::refused(error.to_string().trim_end(), help)
        }
        PlanError::Cluster(errors) => errors.into(),
        PlanError::Refused { problem, help } => CliError::refused(problem, help),
    }
}
