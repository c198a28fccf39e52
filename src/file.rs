//! Finds and reads a scenario file, a scenario of the library, or a stack file, as the program does.
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

use scenarios::{
    Scenario, ScenarioErrors, ScenarioOptions, is_stack_file, library, limits, suggest, text_of,
};
use stacks::Client;
use stacks::client::environment_variables;

/// Why a file cannot be used. It says what is wrong, where, and how to fix it.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadError(String);

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.trim_end())
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for ReadError {}

impl From<ScenarioErrors> for ReadError {
    fn from(errors: ScenarioErrors) -> Self {
        ReadError(errors.to_string())
    }
}

/// Reads a scenario file with the files that it refers to or, if there is no such file, a scenario of the library.
///
/// With the feature `stack-files`, a stack file becomes the scenario of its first deployment, as for `swarm-sim run`: with its known
/// images, your environment variables, and the cluster of its `x-swarm-sim`, or else 3 managers and 5 workers. The stack is named after
/// the folder of the file.
///
/// # Errors
/// If it cannot be read, or has a mistake. An unknown key under `x-swarm-sim` is one.
pub fn read(file: impl AsRef<Path>) -> Result<Scenario, ReadError> {
    let file = ScenarioFile::read(file.as_ref())?;
    Ok(file.parse(&file.text)?)
}

/// The text of a scenario, and where its docker client is.
#[derive(Clone)]
pub(crate) struct ScenarioFile {
    pub(crate) text: String,
    /// True if it was generated from a stack file.
    pub(crate) is_stack: bool,
    label: String,
    folder: String,
}

impl fmt::Debug for ScenarioFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.label)
    }
}

impl ScenarioFile {
    pub(crate) fn read(path: &Path) -> Result<Self, ReadError> {
        let label = path.to_string_lossy().into_owned();
        if let Some(text) = library::text(&label).filter(|_| !path.exists() || path.is_dir()) {
            return ScenarioFile::new(
                text.as_bytes(),
                format!("{}.yaml", library::full_name(&label)),
                None,
                None,
            );
        }
        let unreadable = |error: std::io::Error| {
            let similar = suggest::closest(&label, &library::names().collect::<Vec<_>>());
            let hint = similar
                .map_or(String::new(), |name| format!(", and there is the built-in scenario `{name}`"));
            let here = std::env::current_dir().unwrap_or_default();
            ReadError(format!("cannot read {label}: {error}; paths begin at {}{hint}", here.display()))
        };
        let bytes = std::fs::File::open(path)
            .and_then(|file| limits::SCENARIO_FILE.read(file))
            .map_err(unreadable)?;
        let path = std::path::absolute(path).map_err(unreadable)?;
        ScenarioFile::new(&bytes, label, Some(&path), None)
    }

    #[cfg(feature = "proptest")]
    pub(crate) fn of_text(text: &str, stack: Option<&str>) -> Result<Self, ReadError> {
        ScenarioFile::new(text.as_bytes(), "<text>".to_owned(), None, stack)
    }

    /// `path` is absolute. `stack` names the stack of a stack file, instead of its folder.
    fn new(bytes: &[u8], label: String, path: Option<&Path>, stack: Option<&str>) -> Result<Self, ReadError> {
        let here = std::env::current_dir().unwrap_or_default();
        let folder = path.and_then(Path::parent).unwrap_or(&here).to_string_lossy().into_owned();
        let mut file = ScenarioFile {
            text: String::new(),
            is_stack: stack.is_some() || is_stack_file(bytes),
            label,
            folder,
        };
        file.text = if file.is_stack {
            file.first_deployment(bytes, path, stack)?
        } else {
            text_of(bytes, &file.label)?
        };
        Ok(file)
    }

    /// Only a stack file sees the environment variables of this process: scenario files set their own.
    fn client(&self) -> Client<'static> {
        let variables = if self.is_stack { environment_variables() } else { BTreeMap::new() };
        Client { variables, ..Client::on_disk(&self.folder) }
    }

    /// Reads its text, or an edited one.
    pub(crate) fn parse(&self, text: &str) -> Result<Scenario, ScenarioErrors> {
        Scenario::parse_beside(text, &self.label, &ScenarioOptions::default(), &self.client())
    }

    #[cfg(feature = "stack-files")]
    fn first_deployment(
        &self,
        bytes: &[u8],
        path: Option<&Path>,
        stack: Option<&str>,
    ) -> Result<String, ReadError> {
        let file = stacks::StackFile { name: self.label.clone(), contents: bytes.to_vec() };
        let path = path.map_or("-".into(), Path::to_string_lossy).into_owned();
        let deployment = from_stack::scenario::Deployment::Files { paths: &[path], saved: None };
        let options = from_stack::scenario::FirstOptions { stack, adds_proxies: true, ..Default::default() };
        let scenario = from_stack::scenario::first_deployment(&[file], &self.client(), deployment, options);
        let scenario = scenario.map_err(|error| match &error {
            from_stack::error::PlanError::Refused { problem, help } => {
                ReadError(format!("{problem}\nhelp: {help}"))
            }
            from_stack::error::PlanError::Stack(_) | from_stack::error::PlanError::Cluster(_) => {
                ReadError(error.to_string())
            }
        })?;
        // Nobody reads the warnings of a test that passes.
        scenario
            .ignored_keys
            .first()
            .map_or(Ok(scenario.text), |key| Err(ReadError(format!("{key}\nhelp: correct or remove it"))))
    }

    #[cfg(not(feature = "stack-files"))]
    fn first_deployment(
        &self,
        _bytes: &[u8],
        _path: Option<&Path>,
        _stack: Option<&str>,
    ) -> Result<String, ReadError> {
        Err(ReadError(format!(
            "{} is a stack file: turn on the feature `stack-files` of swarm-sim to read it",
            self.label
        )))
    }
}
