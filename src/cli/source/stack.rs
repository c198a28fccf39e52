//! Turns stack files into the scenario of their first deployment.
use std::path::Path;

use plans::{FirstScenario, PlanError, relative};
use scenarios::known_images::ImagesFile;
use scenarios::{ScenarioError, limits};
use stacks::{Client, StackFile};

use super::{Input, ScenarioSource};
use crate::arguments::ClusterArguments;
use crate::failure::CliError;
use crate::files::{STANDARD, canonical, client_in, folder_of_standard_output, label, read_input};
use crate::progress;

/// How a stack file becomes a scenario.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StackOptions<'a> {
    /// The file must be a stack file, whatever it looks like: `--stack`.
    pub(crate) is_stack: bool,
    /// The name of the stack. By default it is named after the folder of its file.
    pub(crate) name: Option<&'a str>,
    /// The size of the cluster.
    pub(crate) nodes: ClusterArguments,
    /// The scenario may be saved in another folder, so it refers to the stack file by its absolute path.
    pub(crate) has_absolute_path: bool,
    /// The file that says how images behave: `--images`.
    pub(crate) images: Option<&'a Path>,
}

impl StackOptions<'_> {
    /// The default options, for a command with the flag `--stack`.
    pub(crate) fn from_flag(is_stack: bool) -> Self {
        StackOptions { is_stack, ..StackOptions::default() }
    }
}

/// The scenario that deploys a stack file to a new cluster.
pub(super) fn first_deployment(
    stack: &Input,
    options: &StackOptions<'_>,
) -> Result<ScenarioSource, CliError> {
    let path = match stack.regular_file() {
        None => STANDARD.into(),
        Some(file) if options.has_absolute_path => {
            std::path::absolute(file).map_err(|error| CliError::file(file, "read", error))?
        }
        Some(file) => file.file_name().unwrap_or_default().into(),
    };
    let FirstScenario { text, known_images, has_assumed_labels, unset_variables, ignored_keys, .. } =
        deployment(std::slice::from_ref(stack), &[path.to_string_lossy().into_owned()], options)?;
    // Paths in a stack file from a pipe are relative to the working directory.
    let file = Some(stack.compose_file().into());
    Ok(ScenarioSource {
        label: stack.label.clone(),
        file,
        is_stack: true,
        known_images,
        caveats: unset_variables.into_iter().chain(ignored_keys).collect(),
        has_assumed_labels,
        bytes: text.into_bytes(),
    })
}

impl Input {
    /// The file, unless it is a pipe. A pipe can be read only once, so the scenario has to contain its text.
    fn regular_file(&self) -> Option<&Path> {
        self.file.as_deref().filter(|file| file.is_file())
    }

    /// The argument of `docker stack deploy -c` for this file, in the working directory.
    fn compose_file(&self) -> &str {
        if self.regular_file().is_some() { &self.label } else { STANDARD }
    }
}

/// The text of the scenario that deploys these files as one stack. It is printed, and refers to them by paths
/// that hold where it is saved.
pub(crate) fn deployment_of_files(names: &[String], options: &StackOptions<'_>) -> Result<String, CliError> {
    let files = names.iter().map(|name| Input::read(name, true)).collect::<Result<Vec<_>, _>>()?;
    let paths: Vec<String> = files.iter().map(|file| path_in_scenario(file.compose_file())).collect();
    if paths.iter().filter(|path| *path == STANDARD).count() > 1 {
        return Err(CliError::refused(
            "only one stack file can come from a pipe",
            "save the others as files",
        ));
    }
    Ok(deployment(&files, &paths, options)?.text)
}

/// Paths in a scenario start at its own folder. If that is not known, a file in the working directory is taken to be beside
/// it, and any other gets its absolute path.
fn path_in_scenario(name: &str) -> String {
    let path = Path::new(name);
    if name == STANDARD || path.is_absolute() {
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

/// `paths` are the names of the files in the scenario.
fn deployment(
    files: &[Input],
    paths: &[String],
    options: &StackOptions<'_>,
) -> Result<FirstScenario, CliError> {
    let images = options.images.map(read_images).transpose()?;
    let stack_file = |file: &Input| StackFile { name: file.label.clone(), contents: file.bytes.clone() };
    let stack_files = files.iter().map(stack_file).collect::<Vec<_>>();
    let client = client(files.first().map_or(STANDARD, Input::compose_file));
    progress::during("trying the deployment", || {
        plans::internal::first_deployment(
            &stack_files,
            paths,
            &client,
            options.name,
            images.as_ref(),
            options.nodes.flags(),
        )
    })
    .map_err(refusal)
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

/// A docker client as it would be here: with the environment variables of this process, and in the folder of the first file.
pub(crate) fn client(first: &str) -> Client<'static> {
    let here = std::env::current_dir().unwrap_or_default();
    let mut client = client_in(&here);
    client.variables = super::variables();
    if first != STANDARD {
        client.folder = client.folder_of(first);
    }
    client
}

/// The images of a scenario, or of a file that has nothing but `images`.
pub(crate) fn read_images(path: &Path) -> Result<ImagesFile, CliError> {
    let path = path.to_string_lossy();
    let name = label(&path);
    let bytes = read_input(&path, &limits::SCENARIO_FILE)?;
    let text = scenarios::text_of(&bytes, name)?;
    // A file that is not YAML has no keys, and the parser explains its mistake.
    if scenarios::keys(text.as_bytes()).is_some_and(|keys| keys.iter().all(|key| key != "images")) {
        let help = "write them below `images:`, as in scenario files";
        return Err(CliError::refused(format!("{name} does not have the key `images`"), help));
    }
    let is_call = |error: &ScenarioError| error.at.pointer.contains("/server/calls/");
    match ImagesFile::parse(&text, name) {
        Ok(images) => Ok(images),
        Err(errors) if errors.iter().all(is_call) => {
            let problem = format!("{name}: a plan does not follow the calls between services");
            Err(CliError::refused(problem, "leave out `calls`"))
        }
        Err(errors) => Err(errors.into()),
    }
}
