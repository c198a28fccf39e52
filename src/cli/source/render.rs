//! `--render`: the user's command that makes a stack file from its sources.
use std::io::IsTerminal;
use std::path::Path;
use std::process::Stdio;

use scenarios::limits;
use stacks::StackFile;

use super::Variables;
use crate::failure::CliError;
use crate::files::STANDARD;
use crate::{children, secrets};

/// Follows the name of a source, because lines are counted in the output of the command.
pub(crate) const SUFFIX: &str = " (rendered)";
/// How much of the command's standard error is kept.
const ERROR_BYTES_MAX: u64 = 4_000;

/// Refuses sources that the command could not read again.
pub(crate) fn check_sources(sources: &[String]) -> Result<(), CliError> {
    let is_stream =
        |name: &String| name == STANDARD || Path::new(name).metadata().is_ok_and(|data| !data.is_file());
    if sources.iter().any(is_stream) {
        return Err(CliError::refused("--render needs regular files", "give the path of the template"));
    }
    Ok(())
}

/// Runs a command in a folder, with the sources as its arguments. Messages call them `name`.
pub(crate) fn run(
    command: &str,
    folder: &Path,
    sources: &[String],
    variables: &Variables,
    name: &str,
) -> Result<StackFile, CliError> {
    let mut shell = children::shell();
    shell.args(["-ec", command, "sh"]).args(sources).current_dir(folder).envs(variables).env_remove("PWD");
    for name in children::HOOK_VARIABLES {
        shell.env_remove(name);
    }
    let failure = |why: &str, help| CliError::refused(format!("--render fails for {name}: {why}"), help);
    let child = shell.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let child = child.map_err(|error| failure(&format!("cannot run sh: {error}"), "put `sh` on the PATH"))?;
    let usage = "the command must print one stack file; it gets the sources as \"$@\"";
    let output = children::output(child, &limits::STACK_FILE, ERROR_BYTES_MAX)
        .map_err(|error| failure(&error.to_string(), usage))?;
    if !output.status.success() {
        let status = output.status.to_string();
        let errors = String::from_utf8_lossy(&output.stderr);
        return Err(match std::io::stderr().is_terminal() {
            true => failure(format!("{status}\n{errors}").trim_end(), usage),
            false => failure(
                &status,
                "run this in a terminal to see the command's errors, which may quote secrets",
            ),
        });
    }
    if output.stdout.trim_ascii().is_empty() {
        return Err(failure("it prints nothing", usage));
    }
    secrets::learn_file(&output.stdout);
    Ok(StackFile { name: format!("{name}{SUFFIX}"), contents: output.stdout })
}
