//! The scenarios that show an answer: one holds at it, and one fails one step beyond it.
use scenarios::Scenario;
use scenarios::edit::{self, ties_name, yaml};
use serde_json::{Value, json};
use sim_core::kernel::SimTime;

/// The beginning of their texts.
pub const WITNESS_MARK: &str = "# Written by swarm-sim survive or size.";

/// Scenario files with the same expectations.
#[derive(Clone, Debug, Default)]
pub struct Witnesses {
    /// The text of a scenario that meets its expectations. None if there is no answer.
    pub holds: Option<String>,
    /// The text of a scenario that fails its expectations. None if no single run shows why one step more is too much.
    pub fails: Option<String>,
}

/// A scenario that goes on after its end.
pub(crate) struct Sequel<'a> {
    /// The text from which the scenario was read.
    pub(crate) text: &'a str,
    pub(crate) scenario: &'a Scenario,
    pub(crate) seed: u64,
    /// What happens at the old end, as entries without a time.
    pub(crate) events: Vec<Value>,
    pub(crate) end: SimTime,
    /// The expectations, which replace those of the scenario.
    pub(crate) expect: Vec<Value>,
}

impl Sequel<'_> {
    /// The text of its file.
    pub(crate) fn write(self, name: &str, about: &str) -> Option<String> {
        let mut file = edit::value(self.text)?;
        let setup = &self.scenario.setup;
        let mut timeline = file["timeline"].as_array().cloned().unwrap_or_default();
        for event in self.events {
            let mut entry = json!({ "at": time(setup.until) });
            entry.as_object_mut()?.extend(event.as_object()?.clone());
            timeline.push(entry);
        }
        let settings =
            file.get_mut("cluster")?.as_object_mut()?.entry("settings").or_insert_with(|| json!({}));
        settings.as_object_mut()?.insert("ties".to_owned(), ties_name(setup.settings.ties).into());
        let keys = json!({
            "name": name,
            "about": about.replace('$', "$$"),
            "seed": self.seed,
            "timeline": timeline,
            "until": time(self.end),
            "expect": self.expect,
        });
        file.as_object_mut()?.extend(keys.as_object()?.clone());
        Some(format!(
            "{WITNESS_MARK} They replace or remove it, unless you edit or rename it.\n{}",
            yaml::file(&file)
        ))
    }
}

/// A time as scenario files write it.
pub(crate) fn time(time: SimTime) -> String {
    time.to_string().replace(' ', "")
}
