//! What is needed to save a session as a scenario, without its cluster.
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};

use crate::{ScenarioErrors, edit};

/// How long a saved session goes on after its last line.
const AFTERWARDS: SimDuration = SimDuration::from_secs(30);

/// The scenario in which a session began, and all that was entered since.
#[derive(Clone)]
pub struct Draft {
    pub(super) text: String,
    pub(super) label: String,
    /// The seed, if it is not that of the text.
    pub(super) seed: Option<u64>,
    /// The end of the scenario in the text.
    pub(super) until: SimTime,
    /// What was entered, as entries of a timeline.
    pub(super) entries: Vec<Value>,
}

/// How far a script of several statements has run.
#[derive(Clone, Copy, Debug)]
pub struct Progress {
    /// When the script began.
    pub(super) began: SimTime,
    /// The row of the first statement that has not ended; see `Statement::row`.
    pub(super) next_row: usize,
    /// When the statement before that one ended.
    pub(super) now: SimTime,
}

impl Draft {
    /// The text of a scenario that repeats the session, whose cluster has reached the time `now`.
    ///
    /// # Errors
    /// None for a text that `Lab::new` has accepted.
    pub fn scenario(&self, now: SimTime) -> Result<String, ScenarioErrors> {
        let mut text = edit::with_end(&self.text, &self.label, self.until.max(now + AFTERWARDS))?;
        if let Some(seed) = self.seed {
            text = edit::with_seed(&text, &self.label, seed)?;
        }
        edit::with_entries(&text, &self.label, &self.entries)
    }

    /// The text of a scenario that repeats the session, and then the finished lines of a script that still runs.
    ///
    /// # Errors
    /// None for a text that `Lab::new` has accepted.
    pub fn scenario_during(&self, script: &str, progress: Progress) -> Result<String, ScenarioErrors> {
        let mut draft = self.clone();
        // Without the rest of the script, prose or pasted output may be taken for a command.
        draft.add_script(progress.began, progress.finished_part(script), true);
        draft.scenario(progress.now)
    }

    pub(super) fn add_script(&mut self, at: SimTime, script: &str, allows_mistakes: bool) {
        let mut entry = json!({ "at": at.to_string(), "script": script.trim_end() });
        if allows_mistakes {
            entry["allow_mistakes"] = true.into();
        }
        self.entries.push(entry);
    }
}

impl Progress {
    /// The lines of the script whose statements have ended.
    #[must_use]
    pub fn finished_part(self, script: &str) -> &str {
        let script = script.trim_start_matches(['\u{feff}', '\r', '\n']);
        let length: usize = script.split_inclusive('\n').take(self.next_row).map(str::len).sum();
        &script[..length]
    }
}
