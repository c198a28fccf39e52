//! Reads stack files for every command: with their env files, their rendering, their images and their names.
use std::path::Path;

use scenarios::ScenarioError;
use scenarios::known_images::ImagesFile;
use scenarios::limits::{self, Budget};
use sim_core::model::setup::by_image::image_key;
use sim_core::model::setup::image_name;
use stacks::{Client, StackFile};

use super::names::{self, NamedStack};
use super::{EnvFiles, Variables, check_not_pasted, render};
use crate::arguments::{ClusterArguments, StackArguments};
use crate::failure::CliError;
use crate::files::{STANDARD, client_in, label, read_input};
use crate::output::print_remark;

/// What the options of a command give to all its stacks.
pub(crate) struct Loader<'a> {
    pub(super) arguments: &'a StackArguments,
    pub(crate) env_files: EnvFiles,
    /// The variables of the env files and of the environment.
    pub(crate) variables: Variables,
    pub(crate) images: Option<ImagesFile>,
    /// True if the stacks replace earlier releases, whose tags `images` may describe too.
    pub(crate) has_earlier_release: bool,
}

/// A stack whose files have been read.
#[derive(Clone)]
pub(crate) struct LoadedStack {
    /// None: it is named after its folder, or as in a dump.
    pub(crate) name: Option<String>,
    /// True if the name comes from the path of its file.
    pub(crate) is_guessed: bool,
    /// Its files, as the command line names them. At least one.
    pub(crate) paths: Vec<String>,
    /// What docker reads: the files, or the output of `--render`.
    pub(crate) files: Vec<StackFile>,
    pub(super) is_rendered: bool,
    pub(super) variables: Variables,
    pub(super) images: Option<ImagesFile>,
    pub(super) nodes: ClusterArguments,
}

impl<'a> Loader<'a> {
    /// Reads the env files and the images. `stacks` and `other_files` are all else that the command will read.
    pub(crate) fn new(
        arguments: &'a StackArguments,
        stacks: &[NamedStack],
        other_files: &[String],
    ) -> Result<Self, CliError> {
        let images = arguments.images.as_deref().map(|path| path.to_string_lossy().into_owned());
        let files = stacks.iter().flat_map(|stack| &stack.files);
        let all = files.chain(other_files).chain(&arguments.env_file).chain(&images);
        if all.filter(|name| *name == STANDARD).count() > 1 {
            return Err(CliError::refused(
                "only one file can come from standard input",
                "save the others as files",
            ));
        }
        if arguments.render.is_some() {
            stacks.iter().try_for_each(|stack| render::check_sources(&stack.files))?;
        }
        let env_files = EnvFiles(read_files(&arguments.env_file)?);
        let variables = env_files.variables()?;
        let images = images.as_deref().map(read_images).transpose()?;
        Ok(Loader { arguments, env_files, variables, images, has_earlier_release: false })
    }

    /// The stacks of one cluster, each with a name of its own. `files` has the contents of each.
    pub(crate) fn stacks(
        &self,
        named: Vec<NamedStack>,
        files: Vec<Vec<StackFile>>,
    ) -> Result<Vec<LoadedStack>, CliError> {
        let stacks = named.into_iter().zip(files).map(|(named, files)| self.stack(named, files));
        let mut stacks = stacks.collect::<Result<Vec<_>, _>>()?;
        names::guess_names(&mut stacks)?;
        Ok(stacks)
    }

    /// Renders the files of a stack. Unless the command line names it, it gets the name that they state.
    pub(super) fn stack(&self, named: NamedStack, files: Vec<StackFile>) -> Result<LoadedStack, CliError> {
        let NamedStack { name, is_guessed, files: paths } = named;
        let files = match self.arguments.render.as_ref().zip(paths.last()) {
            Some((command, last)) => {
                vec![render::run(command, Path::new("."), &paths, &self.variables, last)?]
            }
            None => files,
        };
        let mut stack = LoadedStack {
            name,
            is_guessed,
            paths,
            files,
            is_rendered: self.arguments.render.is_some(),
            variables: self.variables.clone(),
            images: self.images.clone(),
            nodes: self.arguments.nodes,
        };
        if stack.name.is_none() {
            stack.name = from_stack::inputs::outline::stated_name(&stack.files, &stack.client());
            stack.is_guessed &= stack.name.is_none();
        }
        stack.warn_of_misspelt_images(self.has_earlier_release);
        Ok(stack)
    }

    /// Refuses the options that have no effect on a scenario or a dump. `label` names it.
    pub(crate) fn check_without_stack(&self, label: &str) -> Result<(), CliError> {
        let StackArguments { nodes, env_file, .. } = self.arguments;
        if !nodes.is_given() && env_file.is_empty() {
            return Ok(());
        }
        Err(CliError::refused(
            format!(
                "--managers, --workers, --cpus, --memory and --env-file are for stack files, but {label} is not one"
            ),
            "leave them out; scenarios and dumps have their own nodes and variables",
        ))
    }
}

impl LoadedStack {
    /// The docker client that reads its files.
    pub(crate) fn client(&self) -> Client<'static> {
        Client { variables: self.variables.clone(), ..client(&self.paths[0]) }
    }

    /// Its files as the user has written them. Empty if docker reads the output of `--render` instead.
    pub(super) fn written_files(&self) -> Vec<StackFile> {
        if self.is_rendered { Vec::new() } else { self.files.clone() }
    }

    fn warn_of_misspelt_images(&self, has_earlier_release: bool) {
        let Some(file) = &self.images else { return };
        let used = from_stack::inputs::outline::service_images(&self.files, &self.client());
        for entry in file.untested(&used) {
            let is_other_tag =
                used.iter().any(|image| image_name(&image_key(image)) == image_name(&entry.subject));
            if !(has_earlier_release && is_other_tag) {
                print_remark(&format!("warning: {entry}"));
            }
        }
    }

    /// The name of its folder, as the name of a stack.
    pub(crate) fn folder_name(&self) -> String {
        let folder = client(&self.paths[0]).folder;
        from_stack::inputs::stack_name(&Path::new(&folder).file_name().unwrap_or_default().to_string_lossy())
    }
}

/// Reads stack files. One of them can be standard input.
pub(crate) fn read_files(names: &[String]) -> Result<Vec<StackFile>, CliError> {
    let mut total = Budget::new(&limits::REFERENCED_FILES);
    let read = |name: &String| {
        let contents = read_input(name, &limits::STACK_FILE)?;
        check_not_pasted(label(name), &contents)?;
        total.spend(contents.len())?;
        Ok(StackFile { name: label(name).to_owned(), contents })
    };
    names.iter().map(read).collect()
}

/// A docker client without variables, in the folder of the first file of a stack.
pub(crate) fn client(first: &str) -> Client<'static> {
    let here = std::env::current_dir().unwrap_or_default();
    let mut client = client_in(&here);
    if first != STANDARD {
        client.folder = client.folder_of(first);
    }
    client
}

/// The images of a scenario, or of a file that has nothing but `images`.
fn read_images(path: &str) -> Result<ImagesFile, CliError> {
    let name = label(path);
    let bytes = read_input(path, &limits::SCENARIO_FILE)?;
    let text = scenarios::text_of(&bytes, name)?;
    let folder = std::path::absolute(Path::new(path).with_file_name(".")).unwrap_or_default();
    let text = scenarios::extends::flat_text(&text, name, &client_in(&folder))?.unwrap_or(text);
    // A file that is not YAML has no keys, and the parser explains its mistake.
    if scenarios::keys(text.as_bytes()).is_some_and(|keys| keys.iter().all(|key| key != "images")) {
        let help = "write them below `images:`, as in scenario files";
        return Err(CliError::refused(format!("{name} does not have the key `images`"), help));
    }
    let is_call = |error: &ScenarioError| error.at.pointer.contains("/server/calls/");
    match ImagesFile::parse(&text, name) {
        Ok(images) => Ok(images),
        Err(errors) if errors.iter().all(is_call) => {
            let problem = format!("{name}: --images does not follow the calls between services");
            let help =
                "leave out `calls`, and list what a program must reach under `needs`; or use a scenario";
            Err(CliError::refused(problem, help))
        }
        Err(errors) => Err(errors.into()),
    }
}
