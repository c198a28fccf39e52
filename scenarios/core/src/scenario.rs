//! A scenario that is ready to run.
use std::collections::BTreeMap;

use sim_core::kernel::SimTime;
use sim_core::model::{CommandId, Setup};

use stacks::Client;

use crate::error::ScenarioErrors;
use crate::expect::Expectation;
use crate::source::SourceText;
use crate::{known_images, parse, resolve};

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
    pub setup: Setup,
    /// The expectations, in the order of the file.
    pub expectations: Vec<Expectation>,
    /// The commands of each entry of the timeline that has an id.
    pub command_names: BTreeMap<String, Vec<CommandId>>,
    /// True if seed, parameters and end are those of the file. Only then does a pinned hash apply.
    pub is_unchanged: bool,
    /// True if the run ends before the end of the file.
    pub is_cut_short: bool,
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

impl Scenario {
    /// Reads a scenario. The file name is only used in errors.
    ///
    /// # Errors
    /// All errors that can be found, or the first one that hides the rest.
    pub fn parse(text: &str, file_name: &str, options: &ScenarioOptions) -> Result<Self, ScenarioErrors> {
        Self::parse_beside(text, file_name, options, &Client::without_files())
    }

    /// Reads a scenario whose commands may refer to files, such as `docker stack deploy -c FILE`. They are those of
    /// `client`.
    ///
    /// # Errors
    /// As for [`Scenario::parse`].
    pub fn parse_beside(
        text: &str,
        file_name: &str,
        options: &ScenarioOptions,
        client: &Client<'_>,
    ) -> Result<Self, ScenarioErrors> {
        let text = parse::with_line_feeds(text.strip_prefix('\u{feff}').unwrap_or(text));
        let source = SourceText::new(file_name, &text);
        let resolve = |file| {
            let mut scenario =
                client.with_file_budget(|client| resolve::resolve(file, &source, options, client))?;
            sim_core::internal::secure_extensions(&mut scenario.setup);
            Ok(scenario)
        };
        let file = parse::parse(&text, &source, &options.sets, &[])?;
        let scenario = resolve(&file)?;
        if file.images.0.iter().all(|(_, image)| image.value.like.is_none()) {
            return Ok(scenario);
        }
        // Known images depend on the tags and settings of their services, which only the timeline tells.
        let fitted =
            parse::parse(&text, &source, &options.sets, &known_images::services_of(&scenario.setup))?;
        resolve(&fitted)
    }

    /// Reads a scenario from the bytes of a file.
    ///
    /// # Errors
    /// As for [`Scenario::parse`], and if the bytes are neither UTF-8 nor UTF-16 with a byte order mark.
    pub fn parse_bytes(
        bytes: &[u8],
        file_name: &str,
        options: &ScenarioOptions,
    ) -> Result<Self, ScenarioErrors> {
        Self::parse_bytes_beside(bytes, file_name, options, &Client::without_files())
    }

    /// Reads the bytes of a scenario whose commands may refer to files; see [`Scenario::parse_beside`].
    ///
    /// # Errors
    /// As for [`Scenario::parse_bytes`].
    pub fn parse_bytes_beside(
        bytes: &[u8],
        file_name: &str,
        options: &ScenarioOptions,
        client: &Client<'_>,
    ) -> Result<Self, ScenarioErrors> {
        let text = parse::decoded(bytes, file_name)?;
        Self::parse_beside(&text, file_name, options, client)
    }
}
