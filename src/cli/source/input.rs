//! Reads what a command line names as its scenario, and tells stack files from scenario files.
use std::io::Read;
use std::path::{Path, PathBuf};

use dumps::engine::LocalEngine;
use dumps::pasted::is_docker_output;
use dumps::read::read_with_engine;
use dumps::{Dump, DumpError, DumpFile, Imported, Values};
use scenarios::limits::{self, Budget};
use scenarios::{Scenario, ScenarioOptions, is_stack_file, keys, library};
use stacks::StackFile;

use super::names::{self, NamedStack};
use super::{
    LoadedStack, Loader, ScenarioSource, ServiceNames, StackOptions, scenario_help, similar_scenario, stack,
    year,
};
use crate::arguments::StackArguments;
use crate::failure::CliError;
use crate::files::{InputPaths, STANDARD, STANDARD_LABEL, label, open_input, read_input};
use crate::{output, secrets};

/// What a command line names as its scenario.
#[derive(Clone)]
pub(crate) enum Input {
    Scenario(ScenarioSource),
    /// A file of `swarm-sim dump`, and the scenario that `import` writes for it.
    Dump(ScenarioSource, DumpFile),
    Stack(LoadedStack),
}

/// What a single file has turned out to be.
pub(super) enum Contents {
    StackFile(StackFile),
    Other(Box<Input>),
}

impl Input {
    /// Reads the only scenario or stack of a command. With `must_be_stack`, a scenario is an error, and anything else
    /// counts as a stack file.
    pub(crate) fn load(
        argument: Option<&str>,
        must_be_stack: bool,
        options: &StackArguments,
    ) -> Result<Self, CliError> {
        let named = names::only(&options.compose_file, argument.as_slice())?;
        let loader = Loader::new(options, std::slice::from_ref(&named), &[])?;
        let input = loader.input(named, must_be_stack)?;
        loader.check_inputs([&input])?;
        Ok(input)
    }

    /// The input of a file of `swarm-sim dump`.
    pub(crate) fn of_dump(dump: DumpFile, file: Option<PathBuf>) -> Result<Self, CliError> {
        let imported = import(std::slice::from_ref(&dump), false)?;
        imported.remarks.iter().for_each(|remark| output::print_remark(remark));
        let source = ScenarioSource::new(dump.name.clone(), file, imported.text.into_bytes());
        Ok(Input::Dump(ScenarioSource { is_imported: true, ..source }, dump))
    }

    /// The stack, if it is one.
    pub(crate) fn stack(&self) -> Option<&LoadedStack> {
        if let Input::Stack(stack) = self { Some(stack) } else { None }
    }

    /// Its files, or its name in the library.
    pub(crate) fn paths(&self) -> InputPaths {
        match self {
            Input::Stack(stack) => InputPaths::new(&stack.paths),
            Input::Scenario(source) | Input::Dump(source, _) => {
                let name = source.label.strip_suffix(".yaml").unwrap_or(&source.label);
                InputPaths::new([source.file.clone().unwrap_or_else(|| name.into())])
            }
        }
    }

    pub(crate) fn is_stack(&self) -> bool {
        self.stack().is_some()
    }

    /// The name that a service or task has in the scenario of this input, under whichever name the user knows it.
    pub(crate) fn name_in(&self, scenario: &Scenario, name: &str) -> String {
        self.stack().map_or_else(
            || name.to_owned(),
            |stack| ServiceNames::of(stack).deployed_as(&scenario.name, name),
        )
    }

    /// The scenario itself or, for a stack, its first deployment to a new cluster. With failure rates, a year.
    pub(crate) fn to_scenario(&self, options: &StackOptions<'_>) -> Result<ScenarioSource, CliError> {
        match (self, options.failures) {
            (Input::Scenario(source) | Input::Dump(source, _), None) => Ok(source.clone()),
            (Input::Stack(stack), None) => stack::first_deployment(stack, options),
            (Input::Stack(stack), Some(rates)) => year::of_stack(stack, options, rates),
            (Input::Dump(source, file), Some(rates)) => {
                year::of_dump(&parse_dump(std::slice::from_ref(file))?, &source.label, rates)
            }
            (Input::Scenario(source), Some(_)) => {
                // A stack file with invalid YAML is taken for a scenario.
                source.parse(&ScenarioOptions::default())?;
                Err(CliError::refused(
                    format!("--mtbf is for stack files and dumps, but {} is a scenario", source.label),
                    "write `failures` in the scenario; if it has such a parameter, use `--set mtbf=30d`",
                ))
            }
        }
    }
}

impl Loader<'_> {
    /// Reads one argument of a command; see [`Input::load`]. All that only a stack can have makes it one.
    pub(crate) fn input(&self, named: NamedStack, must_be_stack: bool) -> Result<Input, CliError> {
        let must_be_stack = must_be_stack
            || named.name.is_some()
            || named.files.len() > 1
            || named.files == self.arguments.compose_file
            || self.arguments.render.is_some();
        let mut total = Budget::new(&limits::REFERENCED_FILES);
        let mut files = Vec::new();
        for name in &named.files {
            match recognize(name, must_be_stack)? {
                Contents::StackFile(file) => {
                    total.spend(file.contents.len())?;
                    files.push(file);
                }
                Contents::Other(input) => return Ok(*input),
            }
        }
        self.stack(named, files).map(Input::Stack)
    }

    /// Refuses the options for stack files if none of the inputs of a command is one.
    pub(crate) fn check_inputs<'i>(
        &self,
        inputs: impl IntoIterator<Item = &'i Input>,
    ) -> Result<(), CliError> {
        let mut label = "";
        for input in inputs {
            match input {
                Input::Scenario(source) | Input::Dump(source, _) => label = &source.label,
                Input::Stack(_) => return Ok(()),
            }
        }
        self.check_without_stack(label)?;
        if self.images.is_some() {
            let problem = format!("--images is for stack files, but {label} is a scenario");
            return Err(CliError::refused(problem, "write the entries under `images` in the scenario"));
        }
        Ok(())
    }
}

/// Reads a file, standard input or, if there is no such file, a scenario of the library.
pub(super) fn recognize(name: &str, must_be_stack: bool) -> Result<Contents, CliError> {
    let path = Path::new(name);
    let (label, file, bytes) = match library::text(name) {
        _ if name == STANDARD => (STANDARD_LABEL.to_owned(), None, read(name, must_be_stack)?),
        Some(text) if !path.exists() || path.is_dir() => {
            (format!("{}.yaml", library::full_name(name)), None, text.into())
        }
        _ => {
            if !must_be_stack && !path.exists() {
                check_library_name(name)?;
            }
            (name.to_owned(), Some(path.to_owned()), read(name, must_be_stack)?)
        }
    };
    if from_stack::dump::is_concealed(&bytes) {
        if must_be_stack {
            let help = "give a stack file, as for `docker stack deploy`; `audit`, `run` and `survive` take dumps too";
            return Err(CliError::refused(format!("{label} is a dump, not a stack file"), help));
        }
        return Ok(Contents::Other(Box::new(Input::of_dump(
            DumpFile { name: label, contents: bytes },
            file,
        )?)));
    }
    check_not_pasted(&label, &bytes)?;
    let is_inspected = || parse_dump(&[DumpFile { name: label.clone(), contents: bytes.clone() }]).is_ok();
    if bytes.trim_ascii_start().starts_with(b"[") && is_inspected() {
        let help = "`swarm-sim import` makes a scenario of it, without the values that could be secret";
        return Err(CliError::refused(format!("{label} is the output of `docker inspect`"), help));
    }
    if must_be_stack && keys(&bytes).is_some_and(|keys| keys.iter().any(|key| key == "cluster")) {
        let help = "give a stack file, as for `docker stack deploy`; `run`, `sweep` and `survive` take scenarios too";
        return Err(CliError::refused(format!("{label} is a scenario, not a stack file"), help));
    }
    Ok(match must_be_stack || is_stack_file(&bytes) {
        true => Contents::StackFile(StackFile { name: label, contents: bytes }),
        false => Contents::Other(Box::new(Input::Scenario(ScenarioSource::new(label, file, bytes)))),
    })
}

/// True if this is a regular file that is recognized as a stack file.
pub(crate) fn is_stack_file_at(name: &str) -> bool {
    Path::new(name).is_file() && read(name, false).is_ok_and(|bytes| is_stack_file(&bytes))
}

fn read(name: &str, must_be_stack: bool) -> Result<Vec<u8>, CliError> {
    if must_be_stack {
        return read_input(name, &limits::STACK_FILE);
    }
    // With one byte more than a scenario may have, the parser reports the size among the errors of other files.
    let mut bytes = Vec::new();
    let failure = |error| CliError::file(Path::new(label(name)), "read", error);
    let mut input = open_input(name).map_err(failure)?;
    input.by_ref().take(limits::SCENARIO_FILE.max + 1).read_to_end(&mut bytes).map_err(failure)?;
    if from_stack::dump::is_concealed(&bytes) {
        return limits::DUMP_FILES.read(bytes.as_slice().chain(input)).map_err(failure);
    }
    secrets::learn_file(&bytes);
    Ok(bytes)
}

/// Rejects the name of a missing file if it looks as if a scenario of the library was meant.
fn check_library_name(name: &str) -> Result<(), CliError> {
    let stem = Path::new(name).file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    if library::text(stem).is_some() {
        let help = format!("a built-in scenario has this name: write `{stem}`");
        return Err(CliError::refused(format!("no such file: {name}"), help));
    }
    if name.contains(['.', '/', std::path::MAIN_SEPARATOR]) {
        return Ok(());
    }
    let help = similar_scenario(name).unwrap_or_else(scenario_help);
    Err(CliError::refused(format!("unknown scenario `{name}`"), help))
}

/// The scenario of a dump. Nothing needs to be removed from the files of `swarm-sim dump`.
pub(crate) fn import(files: &[DumpFile], with_values: bool) -> Result<Imported, CliError> {
    let keeps = with_values || files.iter().all(|file| from_stack::dump::is_concealed(&file.contents));
    let dump = parse_dump(files)?;
    let mut imported = dump.to_scenario(if keeps { Values::Keep } else { Values::Remove });
    match plans::audit::year::sites_of_dump(&dump) {
        // The timeline stays last, where people extend it.
        Ok(sites) => imported
            .text
            .insert_str(imported.text.rfind("\ntimeline:").map_or(imported.text.len(), |at| at + 1), &sites),
        Err(_) => imported
            .remarks
            .push("the scenario has no `sites`, because the cluster cannot be simulated as it is".to_owned()),
    }
    Ok(imported)
}

pub(crate) fn parse_dump(files: &[DumpFile]) -> Result<Dump, CliError> {
    Dump::read(files).map_err(refusal)
}

/// Also reads a dump without nodes and services.
pub(crate) fn parse_with_engine(files: &[DumpFile]) -> Result<(Dump, LocalEngine), CliError> {
    read_with_engine(files).map_err(refusal)
}

fn refusal(DumpError { at, problem, help }: DumpError) -> CliError {
    CliError::refused(format!("{at}: {problem}"), help)
}

/// Refuses a table or a message of docker.
pub(crate) fn check_not_pasted(label: &str, contents: &[u8]) -> Result<(), CliError> {
    let help = "`swarm-sim doctor` reads such text, and `swarm-sim dump` makes a dump";
    if is_docker_output(contents) {
        Err(CliError::refused(format!("{label} is a table or a message of docker"), help))
    } else {
        Ok(())
    }
}
