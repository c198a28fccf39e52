//! `swarm-sim conform`: starts `swarm-sim-conform`, which compares the simulation with recordings of the real system.
//!
//! It is a separate program, because its readers of recordings take long to compile and few people need them.
use std::env;
use std::path::Path;
use std::process::Command;

use crate::arguments::ConformArguments;
use crate::children;
use crate::failure::CliError;

const PROGRAM: &str = "swarm-sim-conform";

/// Runs the other program to its end and returns its exit code.
pub(crate) fn run(arguments: &ConformArguments) -> Result<u8, CliError> {
    let main_program =
        env::current_exe().map_err(|error| CliError::file(Path::new(PROGRAM), "find", error))?;
    let program = main_program.with_file_name(format!("{PROGRAM}{}", env::consts::EXE_SUFFIX));
    build(&main_program)?;
    if !program.exists() {
        let help = "build it with `cargo build --release`, or install the package `conformance`";
        return Err(CliError::refused(format!("cannot find {PROGRAM} next to swarm-sim"), help));
    }
    let status = children::status(Command::new(&program).args(&arguments.arguments));
    let status = status.map_err(|error| CliError::file(&program, "start", error))?;
    // Without an exit code, a signal ended it, such as Ctrl-C.
    Ok(status.code().and_then(|code| u8::try_from(code).ok()).unwrap_or(130))
}

/// Builds the program if this one was started by its own `cargo run`, which builds nothing else.
fn build(main_program: &Path) -> Result<(), CliError> {
    if env::var_os("CARGO_PKG_NAME").is_none_or(|package| package != env!("CARGO_PKG_NAME")) {
        return Ok(());
    }
    let folders = main_program.parent().and_then(|profile| Some((profile.file_name()?, profile.parent()?)));
    let (Some(cargo), Some((profile, target))) = (env::var_os("CARGO"), folders) else { return Ok(()) };
    let profile = if profile == "debug" { "dev".as_ref() } else { profile };
    let mut build = Command::new(&cargo);
    build
        .args(["build", "--package", "conformance", "--target-dir"])
        .arg(target)
        .arg("--profile")
        .arg(profile);
    let status =
        children::status(&mut build).map_err(|error| CliError::file(Path::new(&cargo), "start", error))?;
    if status.success() { Ok(()) } else { Err(CliError::refused(format!("building {PROGRAM} failed"), "")) }
}
