//! Writes a run that a test has driven by hand as a scenario file, and checks that the file repeats it.
mod faults;
mod setup;

use std::fmt;

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap};
use sim_core::model::Setup;
use sim_core::model::setup::{Stimulus, TimelineEntry};

use crate::cluster::{Cluster, Harness, local_client};
use crate::edit::yaml;
use crate::{Scenario, ScenarioOptions};

/// Why no scenario file repeats a run.
#[derive(Clone, PartialEq, Eq)]
pub struct NotSaved(String);

impl fmt::Display for NotSaved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the run cannot be saved as a scenario: {}", self.0)
    }
}

/// Like `Display`, because `unwrap` and tests that return an error print this.
impl fmt::Debug for NotSaved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for NotSaved {}

impl Cluster {
    /// The text of a scenario file with the machines of this cluster, and all its commands, faults and requests so far. The file is run
    /// once, to make sure that it has the same trace. Secrets that commands contain are written as they are.
    ///
    /// # Errors
    /// If the file does not repeat the run, which happens with the rarer properties of images, settings and requests.
    pub fn to_scenario(&self) -> Result<String, NotSaved> {
        let view = self.simulation().view();
        let mut file =
            json!({ "name": "by-hand", "seed": view.seed(), "cluster": setup::cluster(view.setup()) });
        let images = setup::images(view.setup());
        if !images.is_empty() {
            file["images"] = images.into();
        }
        file["timeline"] = self.timeline().into();
        file["until"] = self.now().to_string().into();
        if self.policy.is_some() {
            file["counterexample"] = json!({ "policy": true });
        }

        let text = yaml::file(&file);
        let scenario =
            Scenario::parse_beside(&text, "by-hand.yaml", &ScenarioOptions::default(), &local_client())
                .map_err(|errors| NotSaved(format!("its file would be refused:\n{errors}")))?;
        if !self.is_repeated_by(&scenario) {
            let part = differing_part(view.setup(), &scenario.setup);
            return Err(NotSaved(format!("its file would lack a part of {part}, and give another trace")));
        }
        Ok(text)
    }

    /// The entries of the file, in order of time.
    fn timeline(&self) -> Vec<Value> {
        let setup = self.simulation().view().setup();
        let mut durations = SortedMap::new();
        for TimelineEntry { at, stimulus } in &setup.timeline {
            if let Stimulus::Healing { of, .. } = stimulus {
                durations.insert(*of, at.since(setup.timeline[*of].at));
            }
        }

        let mut begun: Vec<_> = setup.timeline.iter().enumerate().collect();
        begun.retain(|(_, entry)| entry.at <= self.now());
        begun.sort_indirect_by_key(|(index, entry)| (entry.at, *index));
        let mut entries = Vec::new();
        for (index, TimelineEntry { at, stimulus }) in begun {
            let mut entry = json!({ "at": at.to_string() });
            match stimulus {
                Stimulus::Commands { host, commands } => {
                    if let Some(host) = host {
                        entry["on"] = setup.hosts[*host].name.as_str().into();
                    }
                    let lines: Vec<&str> = commands.iter().map(|command| &*command.line).collect();
                    entry["docker"] = if let [only] = lines[..] { json!(only) } else { json!(lines) };
                    if let Some((_, input)) = self.inputs.iter().find(|(id, _)| *id == commands[0].id) {
                        entry["input"] = input.as_str().into();
                    }
                }
                Stimulus::Fault(fault) => {
                    entry["fault"] = faults::keys(fault, durations.get(&index).copied(), setup);
                }
                Stimulus::Traffic(source) => entry["traffic"] = setup::traffic(setup, *source),
                Stimulus::Note(text) => entry["note"] = json!(**text),
                Stimulus::Healing { .. } => continue,
            }
            entries.push(entry);
        }
        entries
    }

    /// True if a scenario has the same trace, up to the end of the current instant.
    fn is_repeated_by(&self, scenario: &Scenario) -> bool {
        const INSTANT: SimDuration = SimDuration::from_nanos(1);
        let harness = self.policy.iter().cloned().fold(Harness::new(), Harness::policy);
        let mut replay = harness.start(scenario);
        replay.run_for(self.now().since(replay.now()) + INSTANT);
        let mut own = self.simulation().clone();
        own.run_before(replay.now(), &mut sim_core::NoObserver);
        own.trace_hash() == replay.simulation().trace_hash()
    }
}

/// The first part of a set-up that its file has lost.
fn differing_part(own: &Setup, written: &Setup) -> &'static str {
    if own.hosts != written.hosts || own.initial != written.initial {
        "what the cluster has at the start"
    } else if own.settings != written.settings || own.links != written.links {
        "its settings"
    } else if own.images != written.images || own.needs != written.needs || own.memory != written.memory {
        "the behaviour of its images"
    } else if !own.traffic.is_empty() {
        "the options of its requests"
    } else {
        "its commands and faults"
    }
}
