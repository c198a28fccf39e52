//! Reads what a command line names as its scenario, and tells stack files from scenario files.
use std::io::Read;
use std::path::{Path, PathBuf};

use scenarios::dump::internal::{LocalEngine, is_docker_output, read_with_engine};
use scenarios::dump::{Dump, DumpError, DumpFile, Imported, Values};
use scenarios::{is_stack_file, keys, library, limits};

use super::{ScenarioSource, StackOptions, scenario_help, similar_scenario, stack};
use crate::failure::CliError;
use crate::files::{STANDARD, STANDARD_LABEL, label, open_input, read_input};
use crate::output;

/// A scenario file or a stack file, as it was read.
#[derive(Clone, Debug)]
pub(crate) struct Input {
    /// The name of the input in messages.
    pub(super) label: String,
    /// The file; none for standard input and scenarios of the library.
    pub(super) file: Option<PathBuf>,
    pub(super) bytes: Vec<u8>,
    pub(crate) is_stack: bool,
    /// The dump that it was made from.
    pub(crate) dump: Option<DumpFile>,
}

impl Input {
    /// Reads a file, standard input or, if there is no such file, a scenario of the library. With `must_be_stack`,
    /// a scenario is an error, and anything else counts as a stack file.
    pub(crate) fn read(name: &str, must_be_stack: bool) -> Result<Self, CliError> {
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
        if plans::dump::is_concealed(&bytes) {
            return Input::of_dump(DumpFile { name: label, contents: bytes }, file, must_be_stack);
        }
        check_not_pasted(&label, &bytes)?;
        let is_inspected =
            || parse_dump(&[DumpFile { name: label.clone(), contents: bytes.clone() }]).is_ok();
        if bytes.trim_ascii_start().starts_with(b"[") && is_inspected() {
            let help = "`swarm-sim import` makes a scenario of it, without the values that could be secret";
            return Err(CliError::refused(format!("{label} is the output of `docker inspect`"), help));
        }
        if must_be_stack && keys(&bytes).is_some_and(|keys| keys.iter().any(|key| key == "cluster")) {
            let help = "give a stack file, as for `docker stack deploy`; `run`, `sweep` and `survive` take scenarios too";
            return Err(CliError::refused(format!("{label} is a scenario, not a stack file"), help));
        }
        Ok(Input { is_stack: must_be_stack || is_stack_file(&bytes), label, file, bytes, dump: None })
    }

    /// A file of `swarm-sim dump` stands for the scenario that `import` writes.
    pub(crate) fn of_dump(
        dump: DumpFile,
        file: Option<PathBuf>,
        must_be_stack: bool,
    ) -> Result<Self, CliError> {
        let label = dump.name.clone();
        if must_be_stack {
            let help = "give a stack file, as for `docker stack deploy`; `audit`, `run` and `survive` take dumps too";
            return Err(CliError::refused(format!("{label} is a dump, not a stack file"), help));
        }
        let imported = import(std::slice::from_ref(&dump), false)?;
        imported.remarks.iter().for_each(|remark| output::print_remark(remark));
        Ok(Input { label, file, bytes: imported.text.into_bytes(), is_stack: false, dump: Some(dump) })
    }

    /// The scenario itself or, for a stack file, the first deployment of the stack to a new cluster.
    pub(crate) fn to_scenario(&self, options: &StackOptions<'_>) -> Result<ScenarioSource, CliError> {
        if self.is_stack {
            return stack::first_deployment(self, options);
        }
        let Input { label, file, bytes, is_stack, .. } = self.clone();
        if options.nodes.is_given() {
            let problem = format!(
                "--managers, --workers, --cpus and --memory are for stack files, but {label} is not one"
            );
            return Err(CliError::refused(
                problem,
                "leave them out; a scenario has its nodes under `cluster`",
            ));
        }
        if options.images.is_some() {
            let problem = format!("--images is for stack files, but {label} is a scenario");
            return Err(CliError::refused(problem, "write the entries under `images` in the scenario"));
        }
        Ok(ScenarioSource {
            label,
            file,
            is_stack,
            known_images: None,
            caveats: Vec::new(),
            has_assumed_labels: false,
            bytes,
        })
    }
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
    if plans::dump::is_concealed(&bytes) {
        return limits::DUMP_FILES.read(bytes.as_slice().chain(input)).map_err(failure);
    }
    Ok(bytes)
}

/// Rejects the name of a missing file if it looks as if a scenario of the library was meant.
fn check_library_name(name: &str) -> Result<(), CliError> {
    let stem = Path::new(name).file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    if library::text(stem).is_some() {
        let help = format!("the library has a scenario of this name: write `{stem}`");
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
    let keeps = with_values || files.iter().all(|file| plans::dump::is_concealed(&file.contents));
    Ok(parse_dump(files)?.to_scenario(if keeps { Values::Keep } else { Values::Remove }))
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
