//! What a learner has entered for a goal: the one value that the page shows, saves and has checked.
use scenarios::{edit, units};
use serde_json::Value;
use sim_core::kernel::SimTime;

use super::Mission;

/// A solution, as scripts with the times at which they were entered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The seed with which the learner has seen the cluster, if that is not the one of the mission.
    pub seed: Option<u64>,
    /// In order of time.
    pub scripts: Vec<(SimTime, String)>,
}

impl Mission {
    /// The session in a file that is handed in: a scenario that the page has saved, or lines that are entered at once.
    pub(super) fn session_in(&self, text: &str) -> Session {
        let saved =
            edit::value(text).filter(|file| file["cluster"].is_object() && file["timeline"].is_array());
        let Some(saved) = saved else {
            return Session { seed: None, scripts: vec![(self.goal.start.begins, text.to_owned())] };
        };

        // The cluster and the beginning are always those of the mission, whatever the file says.
        let opening = edit::value(&self.goal_opening().scenario).unwrap_or_default();
        let own = opening["timeline"].as_array().map_or(&[][..], Vec::as_slice);
        let entered = saved["timeline"].as_array().into_iter().flatten().filter(|entry| !own.contains(entry));

        let script = |entry: &Value| {
            let at = SimTime::ZERO + units::duration(entry["at"].as_str()?).ok()?;
            Some((at, entry["script"].as_str()?.to_owned()))
        };
        let seed = saved["seed"].to_string().trim_matches('"').parse().ok();
        Session { seed, scripts: entered.filter_map(script).collect() }
    }
}
