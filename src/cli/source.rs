//! Finds scenarios and stacks: in files, on standard input, and in the built-in library.
//!
//! One [`Loader`] reads the stack files of every command. Commands that also take scenarios get an [`Input`] from it, for
//! which a stack stands for its first deployment.
mod env_files;
mod folder;
mod input;
mod loader;
pub(crate) mod names;
pub(crate) mod render;
mod service_names;
mod stack;
pub(crate) mod year;

use std::path::{Path, PathBuf};
use std::sync::Arc;

pub(crate) use from_stack::scenario::STATED_NODES;
use plans::audit::year::Year;
use reports::analysis::untested::{Untested, UntestedKind};
use scenarios::declared::generated_label;
use scenarios::runner::RunOutcome;
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, lab, library, mark_generated};
use sim_core::model::setup::Ties;
use stacks::{Client, FileError, StackFile};

pub(crate) use self::env_files::{EnvFiles, Variables};
pub(crate) use self::folder::scenarios_in;
pub(crate) use self::input::{
    Input, check_not_pasted, import, is_stack_file_at, parse_dump, parse_with_engine,
};
pub(crate) use self::loader::{LoadedStack, Loader, client, read_files};
pub(crate) use self::service_names::ServiceNames;
pub(crate) use self::stack::{Destination, StackOptions, refusal};
use crate::arguments::StackArguments;
use crate::controllers::Programs;
use crate::failure::CliError;
use crate::files::STANDARD_LABEL;
use crate::{files, output, secrets, ties};

/// Reads a file by its absolute path.
type ReadFile = Arc<dyn Fn(&str) -> Result<Vec<u8>, FileError> + Send + Sync>;

const ASSUMED_NODES: &str = "The nodes are assumed: state yours with --managers and --workers. \
                             `swarm-sim audit` says what a single node changes.";

/// An unparsed scenario.
#[derive(Clone)]
pub(crate) struct ScenarioSource {
    /// The name of the scenario in messages.
    pub(crate) label: String,
    /// The file; none for standard input and scenarios of the library.
    pub(crate) file: Option<PathBuf>,
    /// True if the scenario was generated from a stack file.
    pub(crate) is_stack: bool,
    /// True if the scenario was generated from a dump.
    is_imported: bool,
    /// The stack files that the scenario was generated from. Empty if docker reads the output of `--render` instead.
    stack_files: Vec<StackFile>,
    /// What has written the scenario, if it is the year of a stack or a dump.
    pub(crate) year: Option<Arc<Year>>,
    /// The line that names the known images of a stack file.
    known_images: Option<String>,
    /// The line about the placeholders in a stack file.
    unknown: Option<String>,
    /// The lines about the folders that are assumed to be shared, and about the unknown keys of a stack file.
    caveats: Vec<String>,
    /// True if the nodes of a stack file were given the labels or names that its constraints ask for.
    pub(crate) has_assumed_labels: bool,
    /// True if the user has not said to how many nodes a stack file is deployed.
    has_assumed_nodes: bool,
    /// The variables of its docker client. Only a stack file has any: scenario files set their own.
    variables: Variables,
    /// The variables that its text lacks, because they may be secret.
    withheld_variables: Vec<String>,
    /// The files of its docker client.
    files: ReadFile,
    /// What runs as its controllers.
    programs: Programs,
    bytes: Vec<u8>,
}

impl ScenarioSource {
    /// A scenario file.
    fn new(label: String, file: Option<PathBuf>, bytes: Vec<u8>) -> Self {
        ScenarioSource {
            label,
            file,
            is_stack: false,
            is_imported: false,
            stack_files: Vec::new(),
            year: None,
            known_images: None,
            unknown: None,
            caveats: Vec::new(),
            has_assumed_labels: false,
            has_assumed_nodes: false,
            variables: Variables::new(),
            withheld_variables: Vec::new(),
            files: Arc::new(files::read_referenced),
            programs: Programs::default(),
            bytes,
        }
    }

    /// The scenario of a command without options for stack files; see [`Input::load`].
    pub(crate) fn find(name: &str, must_be_stack: bool, destination: Destination) -> Result<Self, CliError> {
        Input::load(Some(name), must_be_stack, &StackArguments::default())?
            .to_scenario(&StackOptions::to(destination))
    }

    /// Hosts without a swarm.
    pub(crate) fn playground() -> Self {
        ScenarioSource::new(format!("{}.yaml", lab::PLAYGROUND_NAME), None, lab::PLAYGROUND.into())
    }

    pub(crate) fn parse(&self, options: &ScenarioOptions) -> Result<Scenario, ScenarioErrors> {
        let mut scenario = Scenario::parse_bytes_beside(&self.bytes, &self.label, options, &self.client())?;
        // Its lines are not those of the stack file.
        if self.is_stack || self.year.is_some() {
            let label = generated_label(&self.label);
            scenario.expectations.iter_mut().for_each(|expectation| expectation.at.file.clone_from(&label));
            mark_generated(&mut scenario, label, &self.stack_files);
        } else if self.is_imported {
            mark_generated(&mut scenario, self.label.clone(), &[]);
        }
        self.programs.bind(&mut scenario)?;
        secrets::learn_scenario(&scenario);
        Ok(scenario)
    }

    /// Gives its controllers their programs.
    pub(crate) fn with_programs(self, programs: &Programs) -> Self {
        ScenarioSource { programs: programs.clone(), ..self }
    }

    /// Reads an edited copy of its text.
    pub(crate) fn parse_text(&self, text: &str) -> Result<Scenario, ScenarioErrors> {
        let mut scenario =
            Scenario::parse_beside(text, &self.label, &ScenarioOptions::default(), &self.client())?;
        self.programs.bind(&mut scenario)?;
        Ok(scenario)
    }

    /// Writes a rule for ties into the text of the scenario, for commands that show or save the text.
    pub(crate) fn with_ties(self, rule: Option<Ties>) -> Result<Self, CliError> {
        let Some(rule) = rule else { return Ok(self) };
        self.parse(&ScenarioOptions::default())?;
        let text = ties::written_into(&self.text()?, &self.label, rule)?;
        Ok(ScenarioSource { bytes: text.into_bytes(), ..self })
    }

    /// Says what is assumed about a stack file, for commands that do not show `about`.
    pub(crate) fn remark_on_assumptions(&self) {
        self.known_images.iter().chain(&self.caveats).for_each(|line| output::print_remark(line));
        self.remark_on_unknown();
    }

    /// True if the scenario only deploys a stack file, without any fault.
    pub(crate) fn is_first_deployment(&self) -> bool {
        self.is_stack && self.year.is_none()
    }

    /// Says which values of a stack file are placeholders.
    pub(crate) fn remark_on_unknown(&self) {
        self.unknown.iter().for_each(|line| output::print_remark(line));
    }

    /// Says which variables a saved copy of the scenario lacks.
    pub(crate) fn remark_on_withheld_variables(&self) {
        if !self.withheld_variables.is_empty() {
            output::print_remark(&format!(
                "not saved, because the values may be secret: {}. Scenarios use a default or a placeholder instead",
                self.withheld_variables.join(", ")
            ));
        }
    }

    /// What is assumed about the nodes, images and variables of a stack file, a line for each.
    pub(crate) fn assumptions(&self, scenario: &Scenario) -> Vec<String> {
        let mut all = Vec::from_iter(self.has_assumed_nodes.then(|| ASSUMED_NODES.to_owned()));
        all.extend(sweeps::assumptions::assumption_lines(scenario, self.has_assumed_labels));
        all.extend(self.unknown.iter().chain(&self.caveats).cloned());
        if self.is_stack { all } else { Vec::new() }
    }

    /// What a run of its scenario has not tested, including the sites that the year of a stack could not judge.
    pub(crate) fn untested(&self, scenario: &Scenario, outcome: &RunOutcome) -> Vec<Untested> {
        let mut entries = outcome.untested().to_vec();
        if let Some((year, first)) = self.year.as_ref().zip(scenario.expectations.first()) {
            for (problem, fix) in year.unjudged() {
                let (file, line) = (first.at.file.clone(), first.at.line);
                entries.push(Untested::new(
                    UntestedKind::Expectation,
                    String::new(),
                    file,
                    line,
                    problem,
                    fix,
                ));
            }
        }
        entries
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
    pub(crate) fn client(&self) -> Client<'_> {
        let client = self.client_on_disk();
        if self.has_files() { Client { files: &*self.files, ..client } } else { client }
    }

    /// A [client](Self::client) that can outlive the scenario. It does not see the output of `--render`.
    pub(crate) fn client_on_disk(&self) -> Client<'static> {
        let folder = self.file.as_deref().and_then(Path::parent).unwrap_or(Path::new(""));
        match std::path::absolute(folder.join(".")) {
            Ok(folder) if self.has_files() => {
                Client { variables: self.variables.clone(), ..files::client_in(&folder) }
            }
            Ok(_) | Err(_) => Client::without_files(),
        }
    }
}

/// A hint at the closest scenarios of the library, if any are close.
pub(crate) fn similar_scenario(name: &str) -> Option<String> {
    let names: Vec<String> = library::closest(name).iter().map(|name| format!("`{name}`")).collect();
    let choices = reports::phrases::joined(&names, "or");
    (!names.is_empty())
        .then(|| format!("did you mean {choices}? `swarm-sim list` shows the built-in scenarios"))
}

/// The error of a command that was called without its scenario.
pub(crate) fn missing_scenario(command: &str) -> CliError {
    CliError::refused(format!("`swarm-sim {command}` needs a scenario"), scenario_help())
}

fn scenario_help() -> String {
    "give a scenario file, a stack file, `-` for standard input, or a built-in scenario, such as\n  \
     worker-failure           a worker loses power\n  \
     leader-failover          the managers elect a new leader\n  \
     rolling-update-defaults  a service gets a new image\n\
     `swarm-sim list` shows the whole library, and `swarm-sim new` prints a scenario to begin with"
        .to_owned()
}
