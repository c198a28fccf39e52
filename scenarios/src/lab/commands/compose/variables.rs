//! The variables of a Compose project: its env files, and their interpolation into the values of its Compose files.
use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::Value;
use sim_core::kernel::SortedSet;
use stacks::dotenv::{Dotenv, InvalidLine, UnsetVariable};
use stacks::interpolate::substitute;

use super::{Arguments, Job};
use crate::limits::{self, Budget};

type Variables = BTreeMap<String, String>;

/// The env file that Compose reads by default.
const USUAL_FILE: &str = ".env";

impl Job<'_> {
    /// The variables of `--env-file` or `.env`, and of the shell. `None` after an error.
    pub(super) fn project_variables(&mut self, program: &str, flags: &Arguments<'_>) -> Option<Variables> {
        let mut names: Vec<String> = flags.values("env-file").map(str::to_owned).collect();
        if names.is_empty() && self.contents(USUAL_FILE).is_some() {
            names.push(USUAL_FILE.to_owned());
        }
        let environment = self.shell.scope.environment();
        Some(self.env_files(program, &names, &environment)?.with_environment())
    }

    /// Reads env files, whose values may name the variables of `environment`. `None` after an error.
    pub(super) fn env_files<'a>(
        &mut self,
        program: &str,
        names: &[String],
        environment: &'a Variables,
    ) -> Option<Dotenv<'a>> {
        let mut files = Dotenv::new(environment, UnsetVariable::Empty);
        for name in names {
            let text = self.read_file(program, name)?;
            let problem = match files.add(text.as_bytes()) {
                Ok(None) => continue,
                Ok(Some(InvalidLine { number, problem })) => format!("line {number}: {problem}"),
                Err(exceeded) => exceeded.to_string(),
            };
            self.mistake(
                &format!("{program}: failed to read {name}: {problem}"),
                "shell-compose-env-file",
                &[],
            );
            return None;
        }
        Some(files)
    }

    /// A parsed file with the variables in its values replaced. Warns of those that are unset. The error says which value
    /// is malformed.
    pub(super) fn interpolated(&mut self, mut file: Value, variables: &Variables) -> Result<Value, String> {
        let expanded = RefCell::new(Budget::new(&limits::EXPANDED_TEXT));
        let lookup = |name: &str| {
            let value = variables.get(name)?;
            expanded.borrow_mut().spend(value.len()).ok().map(|()| value.clone())
        };
        let unset = RefCell::new(SortedSet::new());
        let note_unset = |name: &str| {
            unset.borrow_mut().insert(name.to_owned());
            None
        };
        let mut open = vec![&mut file];
        while let Some(value) = open.pop() {
            match value {
                Value::String(text) => *text = substitute(text, &lookup, &note_unset)?,
                Value::Array(items) => open.extend(items.iter_mut().rev()),
                Value::Object(table) => open.extend(table.values_mut().rev()),
                Value::Null | Value::Bool(_) | Value::Number(_) => {}
            }
        }
        expanded.borrow_mut().spend(0).map_err(|exceeded| exceeded.to_string())?;
        for name in unset.take() {
            self.print_error(&format!(
                "WARN[0000] The \"{name}\" variable is not set. Defaulting to a blank string.\n"
            ));
        }
        Ok(file)
    }
}
