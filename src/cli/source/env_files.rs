//! The files of `--env-file`.
use std::collections::BTreeMap;

use stacks::StackFile;
use stacks::client::environment_variables;
use stacks::dotenv::{Dotenv, InvalidLine, UnsetVariable};

use crate::failure::CliError;

pub(crate) type Variables = BTreeMap<String, String>;

/// Files with variables. Later ones override earlier ones, and the environment overrides all.
pub(crate) struct EnvFiles(pub(super) Vec<StackFile>);

impl EnvFiles {
    /// The variables of the files and of the environment.
    pub(crate) fn variables(&self) -> Result<Variables, CliError> {
        let environment = environment_variables();
        let mut all = Dotenv::new(&environment, UnsetVariable::Unknown);
        for file in &self.0 {
            if let Some(InvalidLine { number, problem }) = all.add(&file.contents)? {
                let help = "write one NAME=value on each line, in UTF-8";
                return Err(CliError::refused(format!("{}:{number}: {problem}", file.name), help));
            }
        }
        Ok(all.with_environment())
    }

    /// The variables with the old content of each file, if it is known. Lines that have been repaired since are skipped.
    pub(crate) fn old_variables(
        &self,
        old_content: impl Fn(&str) -> Result<Option<Vec<u8>>, CliError>,
    ) -> Result<Variables, CliError> {
        let environment = environment_variables();
        let mut all = Dotenv::new(&environment, UnsetVariable::Unknown);
        for file in &self.0 {
            all.add(old_content(&file.name)?.as_ref().unwrap_or(&file.contents))?;
        }
        Ok(all.with_environment())
    }
}
