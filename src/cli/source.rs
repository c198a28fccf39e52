//! Finds scenarios: in files, on standard input, and in the built-in library.
//!
//! Every command reads its scenario with [`Input::read`], which also recognizes stack files; most of them through
//! [`ScenarioSource::find_with`].
mod folder;
mod input;
mod stack;

use std::path::{Path, PathBuf};

pub(crate) use plans::internal::STATED_NODES;
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, lab, library};
use sim_core::model::setup::Ties;
use stacks::Client;
pub(crate) use stacks::internal::environment_variables as variables;

pub(crate) use self::input::{Input, check_not_pasted, import, parse_dump, parse_with_engine};
pub(crate) use self::stack::{StackOptions, client, deployment_of_files, read_images, refusal};
use crate::failure::CliError;
use crate::files::STANDARD_LABEL;
use crate::{files, output, ties};

/// An unparsed scenario.
#[derive(Clone, Debug)]
pub(crate) struct ScenarioSource {
    /// The name of the scenario in messages.
    pub(crate) label: String,
    /// The file; none for standard input and scenarios of the library.
    pub(crate) file: Option<PathBuf>,
    /// True if the scenario was generated from a stack file. Only then does its docker client see the environment
    /// variables of this process: scenario files set their own.
    pub(crate) is_stack: bool,
    /// The line that names the known images of a stack file.
    known_images: Option<String>,
    /// The lines about variables of a stack file that are not set, and about its unknown keys.
    caveats: Vec<String>,
    /// True if the nodes of a stack file were given the labels or names that its constraints ask for.
    pub(crate) has_assumed_labels: bool,
    bytes: Vec<u8>,
}

impl ScenarioSource {
    /// [`find_with`](Self::find_with) the default options.
    pub(crate) fn find(name: &str) -> Result<Self, CliError> {
        Self::find_with(name, &StackOptions::default())
    }

    /// Hosts without a swarm.
    pub(crate) fn playground() -> Self {
        let label = format!("{}.yaml", lab::PLAYGROUND_NAME);
        let bytes = lab::PLAYGROUND.into();
        ScenarioSource {
            label,
            file: None,
            is_stack: false,
            known_images: None,
            caveats: Vec::new(),
            has_assumed_labels: false,
            bytes,
        }
    }

    /// The scenario in a file, on standard input or, if there is no such file, in the library. For a stack file, it is
    /// the first deployment of the stack to a new cluster.
    pub(crate) fn find_with(name: &str, options: &StackOptions<'_>) -> Result<Self, CliError> {
        Input::read(name, options.is_stack)?.to_scenario(options)
    }

    pub(crate) fn parse(&self, options: &ScenarioOptions) -> Result<Scenario, ScenarioErrors> {
        let mut scenario = Scenario::parse_bytes_beside(&self.bytes, &self.label, options, &self.client())?;
        // Their lines are not those of the stack file.
        for expectation in scenario.expectations.iter_mut().filter(|_| self.is_stack) {
            expectation.at.file = format!("<scenario generated from {}>", self.label);
        }
        Ok(scenario)
    }

    /// Writes a rule for ties into the text of the scenario, for commands that show or save the text.
    pub(crate) fn with_ties(self, rule: Option<Ties>) -> Result<Self, CliError> {
        let Some(rule) = rule else { return Ok(self) };
        self.parse(&ScenarioOptions::default())?;
        let text = ties::written_into(&self.text()?, &self.label, rule)?;
        Ok(ScenarioSource { bytes: text.into_bytes(), ..self })
    }

    /// Says which known images a stack file uses, for commands that do not show `about`.
    pub(crate) fn remark_on_images(&self) {
        self.known_images.as_deref().into_iter().for_each(output::print_remark);
    }

    /// What is assumed about the nodes, images and variables of a stack file, a line for each.
    pub(crate) fn assumptions(&self, scenario: &Scenario) -> Vec<String> {
        let mut all = sweeps::internal::assumption_lines(scenario, self.has_assumed_labels);
        all.extend(self.caveats.clone());
        if self.is_stack { all } else { Vec::new() }
    }

    /// The text of the scenario.
    pub(crate) fn text(&self) -> Result<String, ScenarioErrors> {
        scenarios::text_of(&self.bytes, &self.label)
    }

    /// True if its docker client sees files.
    pub(crate) fn has_files(&self) -> bool {
        self.file.is_some() || self.label == STANDARD_LABEL
    }

    /// A docker client beside the scenario: in the folder of its file, or in the working directory for standard input.
    pub(crate) fn client(&self) -> Client<'static> {
        let folder = self.file.as_deref().and_then(Path::parent).unwrap_or(Path::new(""));
        match std::path::absolute(folder.join(".")) {
            Ok(folder) if self.has_files() => {
                let mut client = files::client_in(&folder);
                if self.is_stack {
                    client.variables = variables();
                }
                client
            }
            Ok(_) | Err(_) => Client::without_files(),
        }
    }
}

/// A hint at the closest scenarios of the library, if any are close.
pub(crate) fn similar_scenario(name: &str) -> Option<String> {
    let names: Vec<String> = library::closest(name).iter().map(|name| format!("`{name}`")).collect();
    let choices = reports::phrases::joined(&names, "or");
    (!names.is_empty()).then(|| format!("did you mean {choices}? `swarm-sim list` shows the library"))
}

/// The error of a command that was called without its scenario.
pub(crate) fn missing_scenario(command: &str) -> CliError {
    CliError::refused(format!("`swarm-sim {command}` needs a scenario"), scenario_help())
}

fn scenario_help() -> String {
    "give a scenario file, a stack file, `-` for standard input, or a name from the library, such as\n  \
     worker-failure           a worker loses power\n  \
     leader-failover          the managers elect a new leader\n  \
     rolling-update-defaults  a service gets a new image\n\
     `swarm-sim list` shows the whole library, and `swarm-sim new` prints a scenario to begin with"
        .to_owned()
}
