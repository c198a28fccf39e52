//! A scenario that is ready to run.
use std::collections::BTreeMap;
use std::sync::Arc;

use reports::ScenarioInfo;
use reports::analysis::load_files::LoadSummary;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::setup::Stimulus;
use sim_core::model::{CommandId, DockerCommand, Setup};
use stacks::StackFile;

use crate::cluster::processes::seam::SharedProgram;
use crate::controllers::DeclaredController;
use crate::declared::Declared;
use crate::edit;
use crate::expect::Expectation;
use crate::source_file::{SourceFile, TextPosition};

/// A scenario. All names are resolved and all units are integers, so it cannot be invalid any more.
#[derive(Clone, Debug)]
pub struct Scenario {
    /// Its name, as used for pinned hashes.
    pub name: String,
    /// Its description in one sentence; empty if there is none.
    pub about: String,
    /// Seed of its random streams.
    pub seed: u64,
    /// Its parameters with their current values, and the settings that were changed on the command line.
    pub parameters: BTreeMap<String, String>,
    /// The set-up of the simulation.
    #[doc(hidden)]
    pub setup: Setup,
    /// The expectations, in the order of the file.
    pub expectations: Vec<Expectation>,
    /// The commands of each entry of the timeline that has an id.
    pub command_names: BTreeMap<String, Vec<CommandId>>,
    /// True if seed, parameters and end are those of the file. Only then does a pinned hash apply.
    pub is_unchanged: bool,
    /// True if the run ends before the end of the file.
    pub is_cut_short: bool,
    /// Its controllers, in the order of the file.
    #[doc(hidden)]
    pub controllers: Vec<DeclaredController>,
    /// The programs that runs start for the controllers, by their names.
    #[doc(hidden)]
    pub programs: Vec<(String, SharedProgram)>,
    /// How its load files were read.
    #[doc(hidden)]
    pub load_files: Vec<Arc<LoadSummary>>,
    /// The inputs that its file declares, with their lines.
    #[doc(hidden)]
    pub declared: Arc<Declared>,
}

/// Changes to a scenario from the command line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScenarioOptions {
    /// Another seed.
    pub seed: Option<u64>,
    /// Other values of parameters, and of settings of the cluster, such as `settings.heartbeat`. The last value for a name
    /// counts.
    pub sets: Vec<(String, String)>,
    /// Another end. Later expectations are kept, but not reached.
    pub until: Option<SimTime>,
}

/// The description of a scenario. `label` names the file that it was read from.
#[must_use]
pub fn describe(scenario: &Scenario, label: &str) -> ScenarioInfo {
    let names = scenario.command_names.iter();
    ScenarioInfo {
        name: scenario.name.clone(),
        about: scenario.about.clone(),
        file: label.to_owned(),
        seed: scenario.seed,
        params: displayed_parameters(scenario),
        load_files: scenario.load_files.clone(),
        command_names: names.flat_map(|(name, ids)| ids.iter().map(|id| (*id, name.clone()))).collect(),
    }
}

/// The parameters of a scenario. One is masked if its name or its use in a command shows that it may be secret.
fn displayed_parameters(scenario: &Scenario) -> Vec<(String, String)> {
    let mut secrets = Vec::new();
    if !scenario.parameters.is_empty() {
        for line in scenario.typed_lines() {
            secrets.extend(masking::find(line).into_iter().map(|secret| &line[secret.value]));
        }
    }

    let file = scenario.declared.source.as_ref();
    let text = file.map_or("", |file| file.text());
    let mut displayed = Vec::new();
    for (name, value) in &scenario.parameters {
        let is_used_as_secret = secrets.contains(&value.as_str()) || masking::is_secret_parameter(text, name);
        let is_hidden = is_used_as_secret && !masking::is_revealed();
        let shown = if is_hidden { masking::HIDDEN.into() } else { masking::mask_value(name, value) };
        displayed.push((name.clone(), shown.into_owned()));
    }
    displayed
}

impl Scenario {
    /// One text for the scenario and its bases, without their comments. None if it has no base.
    #[doc(hidden)]
    #[must_use]
    pub fn flat_text(&self) -> Option<String> {
        Some(edit::yaml::of_tree(&self.declared.bases()?.root))
    }

    /// Its docker commands and scripts with the values of its parameters, and with their secrets.
    #[doc(hidden)]
    #[must_use]
    pub fn typed_lines(&self) -> Vec<&str> {
        let session = self.setup.shell.as_ref();
        let of_scripts: SortedSet<usize> =
            session.iter().flat_map(|session| &session.source.entries).copied().collect();
        let mut lines =
            self.lines_of((0..self.setup.timeline.len()).filter(|index| !of_scripts.contains(index)));
        lines.extend(
            session.iter().flat_map(|session| &session.source.scripts).map(|(_, _, script)| script.as_str()),
        );
        lines
    }

    /// The docker commands that its scripts have run, with their secrets.
    #[doc(hidden)]
    #[must_use]
    pub fn expanded_lines(&self) -> Vec<&str> {
        let session = self.setup.shell.as_ref();
        self.lines_of(session.iter().flat_map(|session| &session.source.entries).copied())
    }

    fn lines_of(&self, entries: impl Iterator<Item = usize>) -> Vec<&str> {
        let mut lines = Vec::new();
        for entry in entries.filter_map(|index| self.setup.timeline.get(index)) {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                lines.extend(commands.iter().map(|command| &*command.line));
            }
        }
        // An entry with `every` repeats its lines.
        lines.dedup();
        lines
    }
}

/// Says that the user has no file with the text of a scenario. `label` names that text in the list of what runs have not tested,
/// and `stack_files` are the files that it deploys, as the user has written and named them.
pub fn mark_generated(scenario: &mut Scenario, label: String, stack_files: &[StackFile]) {
    let mut files = Vec::new();
    for StackFile { name, contents } in stack_files {
        let text = String::from_utf8_lossy(contents);
        files.push(Arc::new(SourceFile::new(name.clone(), &text, TextPosition::Whole)));
    }
    let mut stack_files = SortedMap::new();
    for entry in &scenario.setup.timeline {
        let Stimulus::Commands { commands, .. } = &entry.stimulus else { continue };
        for command in commands.iter().filter(|command| matches!(*command.command, DockerCommand::Stack(_))) {
            stack_files.insert(command.id.0, files.clone());
        }
    }
    scenario.declared =
        Arc::new(Declared { file: label, source: None, stack_files, ..Declared::clone(&scenario.declared) });
}
