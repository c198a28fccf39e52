//! The commands in a text that is pasted into the page.
use scenarios::ScenarioOptions;
use scenarios::lab::Lab;
use scenarios::lab::extraction::ExtractedCommand;
use scenarios::lab::statements::needs_guessing;
use serde::Deserialize;
use serde_json::{Value, json};
use stacks::Client;

use crate::runs::{locale, time};

/// A text, and the session into which it is pasted.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Pasted {
    /// The session as a scenario.
    text: String,
    label: String,
    seed: Option<u64>,
    at: String,
    pasted: String,
    lang: Option<String>,
}

impl Pasted {
    pub(crate) fn commands(&self, client: &Client<'_>) -> Result<String, String> {
        if !needs_guessing(&self.pasted) {
            return Ok(json!({ "commands": null }).to_string());
        }
        let options = ScenarioOptions { seed: self.seed, ..ScenarioOptions::default() };
        let mut lab =
            Lab::new(&self.text, &self.label, &options, client).map_err(|errors| errors.to_string())?;
        if !scenarios::fault_plan::takes_scripts(lab.cluster().simulation().view().setup()) {
            return Ok(json!({ "commands": null }).to_string());
        }
        lab.advance_to(time(&self.at).ok_or_else(|| format!("`{}` is not a time", self.at))?);
        let commands = lab.extract(&self.pasted, client, locale(self.lang.as_deref())?);
        let command = |ExtractedCommand { host, text, is_skipped, remarks }| json!({ "host": host, "text": text, "is_skipped": is_skipped, "remarks": remarks });
        Ok(json!({ "commands": commands.into_iter().map(command).collect::<Value>() }).to_string())
    }
}
