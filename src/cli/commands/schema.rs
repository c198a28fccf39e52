//! `swarm-sim schema`: prints the JSON Schema of scenario files.
use crate::failure::CliError;
use crate::{ExitStatus, output};

pub(crate) fn run() -> Result<ExitStatus, CliError> {
    output::print_plain(&format!("{:#}\n", scenarios::json_schema()))?;
    Ok(ExitStatus::Passed)
}
