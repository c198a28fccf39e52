//! The constructors that take all steps up to a run: they read a text, resolve it, and play its scripts.
mod assemble;
mod migration;
mod scripts;

use std::sync::Arc;

use sim_core::model::{ServiceSpec, Setup};
use sim_core::{Keep, Simulation};
use stacks::Client;

pub(crate) use self::scripts::played_with;
use self::scripts::resolve_and_play;
use crate::embedded_files::EmbeddedFiles;
use crate::fault_plan::FaultPlan;
use crate::file::ScenarioFile;
use crate::generated;
use crate::known_images::{self, ImagesFile};
use crate::lab::Lab;
use crate::source::SourceText;
use crate::{
    Cluster, NameKind, Problem, Scenario, ScenarioError, ScenarioErrors, ScenarioOptions, edit, extends,
    parse,
};

impl Scenario {
    /// Reads a scenario, and plays its scripts. The file name is only used in errors.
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
        parse_without(text, file_name, options, client, &[])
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

/// Reads a scenario as if its timeline lacked the entries with these indices, which are those of
/// [`WrittenEntry`](crate::entries::WrittenEntry). All other lines keep their numbers.
///
/// # Errors
/// As for [`Scenario::parse`], such as for an expectation about what a missing entry creates.
pub fn parse_without(
    text: &str,
    file_name: &str,
    options: &ScenarioOptions,
    client: &Client<'_>,
    omitted: &[usize],
) -> Result<Scenario, ScenarioErrors> {
    let text = parse::with_line_feeds(text.strip_prefix('\u{feff}').unwrap_or(text));
    let joined = extends::join(&text, file_name, client)?;
    let source = match &joined {
        Some(joined) => SourceText::joined(file_name, joined),
        None => SourceText::new(file_name, &text),
    };
    let read = |services: &[ServiceSpec]| {
        let mut file = parse::parse(&text, &source, |root| {
            known_images::expand(root, &source, &options.sets, services)
        })?;
        let written = file.timeline.len();
        // An entry keeps its time if the one from which it counts is left out. Durations add up when they are joined.
        for index in (1..written).filter(|index| omitted.contains(&(index - 1))) {
            if let Some(span) = file.timeline[index].value.at.value.strip_prefix('+') {
                file.timeline[index].value.at.value =
                    format!("{}{span}", file.timeline[index - 1].value.at.value);
            }
        }
        let kept = file.timeline.into_iter().enumerate().filter(|(index, _)| !omitted.contains(index));
        file.timeline = kept.map(|(_, entry)| entry).collect();
        Ok::<_, ScenarioErrors>((file, written))
    };
    let load = |file: &ScenarioFile| {
        let play = |client: &Client<'_>| resolve_and_play(file, &source, options, client);
        EmbeddedFiles::of_file(file).before(client, |client| client.with_file_budget(play))
    };
    let (file, written) = read(&[])?;
    let mut scenario = load(&file)?;
    // Known images depend on the tags and settings of their services, which only the timeline tells.
    let fitted;
    if file.images.0.iter().any(|(_, image)| image.value.like.is_some()) {
        (fitted, _) = read(&known_images::services_of(&scenario.setup))?;
        scenario = load(&fitted)?;
    }
    // Scripts have aimed the faults of the plan already.
    if let Some(plan) = FaultPlan::of(&scenario.setup).filter(|_| scenario.setup.shell.is_none()) {
        let omitted = omitted.iter().filter_map(|index| index.checked_sub(written)).collect();
        FaultPlan { omitted, ..plan.clone() }.store_in(&mut scenario.setup);
        generated::generate(&mut scenario.setup, scenario.seed);
    }
    Ok(scenario)
}

impl Cluster {
    /// The cluster of a set-up, with its whole timeline still to come. Certificates are renewed only up to its `until`, so
    /// a cluster that is to run for months needs `SimTime::FAR_FUTURE` there. Scripts that were played with
    /// another seed are played again first.
    #[doc(hidden)]
    #[must_use]
    pub fn new(setup: Arc<Setup>, seed: u64, keep: Keep) -> Self {
        Cluster::around(Simulation::new(played_with(setup, seed), seed), keep)
    }

    /// See [`Simulation::omit_routing`].
    pub fn omit_routing(&mut self) {
        self.parts_mut().0.omit_routing();
    }

    /// See [`Simulation::allow_fast_forward`].
    pub fn allow_fast_forward(&mut self) {
        self.parts_mut().0.allow_fast_forward();
    }
}

impl Lab {
    /// Starts the cluster of a scenario, and plays its scripts. The rest of its timeline happens as time passes.
    ///
    /// # Errors
    /// If the text is not a scenario.
    pub fn new(
        text: &str,
        label: &str,
        options: &ScenarioOptions,
        client: &Client<'_>,
    ) -> Result<Self, ScenarioErrors> {
        let scenario = Scenario::parse_beside(text, label, options, client)?;
        Ok(Lab::of(scenario, text, label, options.seed, client))
    }
}

impl ImagesFile {
    /// Reads a scenario, or a file that has nothing but `images`. The name is only used in errors.
    ///
    /// # Errors
    /// As for [`Scenario::parse`], except for unknown hosts: [`ImagesFile::add_to`] reports those.
    pub fn parse(text: &str, name: &str) -> Result<Self, ScenarioErrors> {
        let mut text = text.to_owned();
        // A file that is not YAML has no keys, and the parser explains its mistake.
        let keys = parse::keys(text.as_bytes());
        for (key, value) in [("name", "images"), ("cluster", "{managers: 1}")] {
            if keys.as_ref().is_some_and(|keys| keys.iter().all(|known| known != key)) {
                text = edit::with_key(&text, key, value);
            }
        }
        // The hosts are those of the cluster that gets the images, and are checked then.
        let is_host = |error: &ScenarioError| {
            matches!(error.problem, Problem::UnknownName { kind: NameKind::Host, .. })
                && error.at.pointer.starts_with("/images/")
        };
        match Scenario::parse(&text, name, &ScenarioOptions::default()) {
            Err(errors) if !errors.iter().all(is_host) => {
                Err(ScenarioErrors::new(errors.iter().filter(|error| !is_host(error)).cloned().collect()))
            }
            Ok(_) | Err(_) => Ok(ImagesFile { name: name.to_owned(), text }),
        }
    }
}
