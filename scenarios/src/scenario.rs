//! A scenario that is ready to run, its expectations, and their results.
use std::collections::BTreeMap;
use std::sync::Arc;

use reports::ScenarioInfo;
use reports::analysis::load_files::LoadSummary;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::setup::{Stimulus, TimelineEntry};
use sim_core::model::{CommandId, DockerCommand, Setup};

use crate::cluster::processes::seam::SharedProgram;
use crate::controllers::DeclaredController;
use crate::declared::Declared;
use crate::error::Location;
use crate::expect::{
    ClusterCondition, ContainerCount, ExpectationSubject, NodeCondition, Objective, ServiceCondition,
    TrafficCondition, When,
};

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

/// An expectation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// The instants that count.
    pub when: When,
    /// The subject and its conditions.
    pub subject: ExpectationSubject,
    /// The name of the site, if its objectives are those of a site. Its subject is then the service that answers for that site.
    pub site: Option<String>,
    /// The explanation by the author.
    pub because: Option<String>,
    /// Where it is written.
    pub at: Location,
}

impl Expectation {
    /// The service level objectives among its conditions.
    pub fn objectives(&self) -> impl Iterator<Item = &Objective> {
        let mut objectives = Vec::new();
        if let ExpectationSubject::Service { conditions, .. } = &self.subject {
            for condition in conditions {
                if let ServiceCondition::Objective(objective) = condition {
                    objectives.push(objective);
                }
            }
        } else if let ExpectationSubject::Traffic { conditions, .. } = &self.subject {
            for condition in conditions {
                if let TrafficCondition::Objective(objective) = condition {
                    objectives.push(objective);
                }
            }
        }
        objectives.into_iter()
    }

    /// The standalone containers that it counts, if they are its subject.
    pub(crate) fn counted_containers(&self) -> Option<&ContainerCount> {
        let ExpectationSubject::Cluster { conditions } = &self.subject else { return None };
        if let [ClusterCondition::Containers(count)] = &conditions[..] { Some(count) } else { None }
    }

    /// True if it is about containers, data or objectives, which a fault or a command can change without changing a task.
    pub(crate) fn looks_beyond_store(&self) -> bool {
        match &self.subject {
            ExpectationSubject::Service { conditions, .. } => {
                !conditions.iter().all(ServiceCondition::reads_store)
            }
            ExpectationSubject::Node { conditions, .. } => {
                conditions.iter().any(|condition| matches!(condition, NodeCondition::Alive(_)))
            }
            ExpectationSubject::Cluster { .. } => self.counted_containers().is_some(),
            ExpectationSubject::Traffic { conditions, .. } => conditions.iter().any(|condition| {
                matches!(condition, TrafficCondition::Late(_) | TrafficCondition::Objective(_))
            }),
            ExpectationSubject::Task { .. } | ExpectationSubject::Command { .. } => false,
        }
    }
}

/// The result of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It held.
    Passed,
    /// It did not hold.
    Failed,
    /// The run ended before it could be decided.
    NotReached,
}

/// An expectation in words, and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// Where it is written.
    pub at: Location,
    /// The expectation: `at 29s, service web: running 6`.
    pub expected: String,
    /// The observed state, and since when. For a failure, what was expected instead: `expected no failed request, saw 131`.
    pub seen: String,
    /// The author's explanation.
    pub because: Option<String>,
    /// The result.
    pub verdict: Verdict,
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

/// The docker commands of a timeline, in order.
pub(crate) fn commands_of(timeline: &[TimelineEntry]) -> impl Iterator<Item = &DockerCommand> {
    let commands = timeline.iter().flat_map(|entry| match &entry.stimulus {
        Stimulus::Commands { commands, .. } => &commands[..],
        Stimulus::Fault(_) | Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => &[],
    });
    commands.map(|client| &*client.command)
}
