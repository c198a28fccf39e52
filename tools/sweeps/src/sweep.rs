//! What a sweep varies, and over which seeds.
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use reports::wording::time::time_as_written;
use ring::digest::{Context, SHA256};
use scenarios::edit::ties_name;
use scenarios::limits::{self, Exceeded};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions};
use serde::{Deserialize, Serialize};
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::setup::Ties;
use stacks::{Client, FileError};

use crate::cells::{Variants, Varied, combinations};
use crate::format::printable;
use crate::results::PROGRAM;

/// The version of the format of sweeps.
const FORMAT: u32 = 1;
/// The setting that says how ties are broken.
pub(crate) const TIES_SETTING: &str = "settings.ties";
/// At most this many seeds of a sweep are run a second time, so that large sweeps hardly take longer.
const TIE_SEEDS_MAX: u64 = 200;

/// The name and value that break ties at random.
pub(crate) fn seeded_setting() -> (String, String) {
    (TIES_SETTING.to_owned(), ties_name(Ties::Seeded).to_owned())
}

/// A scenario with everything that its runs depend on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sweep {
    format: u32,
    /// What the scenario is called in errors and commands.
    pub label: String,
    /// True if this is the name of a stack file, so that commands need `--stack`.
    #[serde(default)]
    pub is_stack: bool,
    /// The further words with which a command reads the same stack: `--env-file prod.env`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stack_flags: Vec<String>,
    /// What the scenario rests on, if it is the generated year of a stack or a dump.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub year_assumptions: Option<Vec<String>>,
    /// The text of the scenario.
    scenario: String,
    /// The texts that replace it in some cells.
    #[serde(default, skip_serializing_if = "Variants::is_empty")]
    variants: Variants,
    /// The folder of the scenario, and the files that it refers to, as Base64.
    folder: String,
    files: BTreeMap<String, String>,
    /// The environment variables that the scenario or one of these files names, and HOME.
    variables: BTreeMap<String, String>,
    /// What is varied.
    pub vary: Vec<Varied>,
    /// The half-open range of seeds.
    seeds: (u64, u64),
    /// The minutes of faults, if each seed has its own storm instead of the scenario.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    storm_minutes: Option<u32>,
    /// The end of all runs in nanoseconds, if it is not that of the scenario.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until_ns: Option<u64>,
    /// In a shard other than the first: the first seed of the whole sweep.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    first_seed: Option<u64>,
    /// In a manifest: the digest that replaces the scenario, its files and its environment variables.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    digest: Option<String>,
    /// In a manifest: the version of the program that wrote it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    program: Option<String>,
}

/// Why a sweep cannot run.
#[derive(Debug)]
pub enum SweepError {
    /// The scenario has mistakes, perhaps only with some values.
    Scenario(ScenarioErrors),
    /// Anything else, with its remedy.
    Refused(String, String),
}

impl fmt::Display for SweepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SweepError::Scenario(errors) => write!(f, "{errors}"),
            SweepError::Refused(problem, help) => write!(f, "{problem}: {help}"),
        }
    }
}

impl std::error::Error for SweepError {}

impl From<Exceeded> for SweepError {
    fn from(exceeded: Exceeded) -> Self {
        SweepError::Refused(exceeded.to_string(), exceeded.help().to_owned())
    }
}

impl Sweep {
    /// Reads the files that the scenario refers to, and checks it with every combination of values.
    ///
    /// # Errors
    /// If a parameter does not exist, or the scenario is wrong with some of the values.
    pub fn new(
        text: &str,
        label: &str,
        client: &Client<'_>,
        vary: Vec<Varied>,
        seeds: Range<u64>,
    ) -> Result<Self, SweepError> {
        Self::with_variants(text, label, client, (vary, Variants::default()), (seeds, None))
    }

    /// Like [`Sweep::new`], if some of the values choose another text, or the runs end at another time.
    ///
    /// # Errors
    /// See [`Sweep::new`].
    pub fn with_variants(
        text: &str,
        label: &str,
        client: &Client<'_>,
        (vary, variants): (Vec<Varied>, Variants),
        (seeds, until): (Range<u64>, Option<SimTime>),
    ) -> Result<Self, SweepError> {
        let read = RefCell::new(BTreeMap::new());
        let files = |path: &str| {
            let content = (client.files)(path)?;
            read.borrow_mut().insert(path.to_owned(), content.clone());
            Ok(content)
        };
        let recording_client =
            Client { folder: client.folder.clone(), variables: client.variables.clone(), files: &files };
        let sweep = Sweep {
            scenario: text.to_owned(),
            folder: client.folder.clone(),
            vary,
            variants,
            until_ns: until.map(SimTime::as_nanos),
            ..Sweep::empty(label, seeds)
        };
        sweep.check_size()?;
        sweep.parse(&recording_client, &[])?;
        let read = read.into_inner();
        let texts = read.values().map(Vec::as_slice).chain([text.as_bytes()]);
        let variables = referenced_variables(&client.variables, texts);
        let files = read.iter().map(|(path, content)| (path.clone(), BASE64_STANDARD.encode(content)));
        Ok(Sweep { files: files.collect(), variables, ..sweep })
    }

    /// The storms of these seeds, each with this many virtual minutes of faults. See [`Row::of_storm`] for their rows.
    ///
    /// # Errors
    /// If there are no seeds, or too many.
    pub fn of_storms(minutes: u32, seeds: Range<u64>) -> Result<Self, SweepError> {
        let sweep = Sweep { storm_minutes: Some(minutes), ..Sweep::empty("storms", seeds) };
        sweep.check_size().map(|()| sweep)
    }

    fn empty(label: &str, seeds: Range<u64>) -> Self {
        Sweep {
            format: FORMAT,
            label: label.to_owned(),
            is_stack: false,
            stack_flags: Vec::new(),
            year_assumptions: None,
            scenario: String::new(),
            variants: Variants::default(),
            folder: String::new(),
            files: BTreeMap::new(),
            variables: BTreeMap::new(),
            vary: Vec::new(),
            seeds: (seeds.start, seeds.end),
            storm_minutes: None,
            until_ns: None,
            first_seed: None,
            digest: None,
            program: None,
        }
    }

    /// Checks that there is at least one run, that each has its own values, and that they are within the limits.
    fn check_size(&self) -> Result<(), SweepError> {
        let refused = |problem: String, help: &str| Err(SweepError::Refused(problem, help.to_owned()));
        if self.seeds().is_empty() {
            return refused(
                "there are no seeds".into(),
                "write a range that excludes its end: 0..100 is 0 to 99",
            );
        }
        if self.storm_minutes.is_some() && !self.vary.is_empty() {
            return refused(
                "storms have no parameters to vary".into(),
                "write the sweep with `sweep --plan`",
            );
        }
        let mut names = SortedSet::new();
        let mut cells = 1_u64;
        for Varied { name, values } in &self.vary {
            if !names.insert(name) {
                return refused(
                    format!("{} is varied twice", printable(name)),
                    "give all its values at once",
                );
            }
            if values.is_empty() {
                return refused(format!("{} has no values", printable(name)), "give it at least one");
            }
            cells = limits::COMBINATIONS.check(cells.saturating_mul(values.len() as u64))?;
        }
        limits::SWEEP_RUNS.check(cells.saturating_mul(self.seeds.1 - self.seeds.0))?;
        Ok(())
    }

    /// The minutes of faults, if this is a sweep of storms.
    #[must_use]
    pub fn storm_minutes(&self) -> Option<u32> {
        self.storm_minutes
    }

    /// Reads a sweep from JSON.
    ///
    /// # Errors
    /// If the text is something else, or comes from a later version.
    pub fn read(json: &str) -> Result<Self, SweepError> {
        let refused =
            |problem: String| SweepError::Refused(problem, "write it with `sweep --plan`".to_owned());
        let sweep: Sweep =
            serde_json::from_str(json).map_err(|error| refused(format!("this is not a sweep: {error}")))?;
        if sweep.format != FORMAT {
            return Err(refused(format!("format {} of sweeps is not known", sweep.format)));
        }
        sweep.check_size().map(|()| sweep)
    }

    /// The sweep as JSON, with its files and environment variables, which may be secret.
    #[must_use]
    pub fn json(&self) -> String {
        serde_json::to_string(self).expect("a sweep is data") + "\n"
    }

    /// The values of all parameters in each cell, as results show them. One that may be secret has its number instead.
    #[must_use]
    pub fn cells(&self) -> Vec<Vec<(String, String)>> {
        let [typed, masked] = self.spellings_of_cells();
        if masking::is_revealed() { typed } else { masked }
    }

    /// The cells with their values as they were typed, and masked. Results can have either.
    pub(crate) fn spellings_of_cells(&self) -> [Vec<Vec<(String, String)>>; 2] {
        let mut masked = self.vary.clone();
        // A base of the scenario can use its parameters too.
        let files = self
            .files
            .values()
            .filter(|_| !masked.is_empty())
            .filter_map(|file| BASE64_STANDARD.decode(file).ok());
        let bases: Vec<String> = files.filter_map(|bytes| scenarios::text_of(&bytes, "").ok()).collect();
        for Varied { name, values } in &mut masked {
            let is_used_as_secret =
                bases.iter().chain([&self.scenario]).any(|text| masking::is_secret_parameter(text, name));
            for (value, number) in values.iter_mut().zip(1..) {
                if is_used_as_secret
                    || masking::may_be_secret(name, value)
                    || !masking::find(value).is_empty()
                {
                    *value = format!("(hidden-{number})");
                }
            }
        }
        [combinations(&self.vary), combinations(&masked)]
    }

    /// True if the value of a parameter may be secret.
    #[must_use]
    pub fn varies_secret(&self) -> bool {
        let [typed, masked] = self.spellings_of_cells();
        typed != masked
    }

    /// The seeds.
    #[must_use]
    pub fn seeds(&self) -> Range<u64> {
        self.seeds.0..self.seeds.1
    }

    /// A copy of the sweep with other seeds.
    #[must_use]
    pub fn with_seeds(&self, seeds: Range<u64>) -> Self {
        Sweep { seeds: (seeds.start, seeds.end), first_seed: None, ..self.clone() }
    }

    /// Shards with about equally many seeds, at most one for each seed.
    #[must_use]
    pub fn shards(&self, count: u64) -> Vec<Sweep> {
        let (first, end) = self.seeds;
        let count = count.clamp(1, end - first);
        let boundary = |shard: u64| {
            first
                + u64::try_from(u128::from(end - first) * u128::from(shard) / u128::from(count))
                    .unwrap_or(end)
        };
        let shard = |shard| Sweep {
            first_seed: self.first_seed.or((shard > 0).then_some(first)),
            ..self.with_seeds(boundary(shard)..boundary(shard + 1))
        };
        (0..count).map(shard).collect()
    }

    /// True if its JSON has more than the text of a scenario: a stack, other files or environment variables.
    #[must_use]
    pub fn may_contain_secrets(&self) -> bool {
        let has_other_inputs = self.is_stack || !self.files.is_empty() || !self.variables.is_empty();
        has_other_inputs || self.varies_secret() || masking::may_contain_secret(&self.scenario)
    }

    /// A copy of the sweep with a digest instead of everything that may be secret or depend on the machine.
    pub(crate) fn without_inputs(&self, digest: &str) -> Self {
        Sweep {
            is_stack: self.is_stack,
            stack_flags: self.stack_flags.clone(),
            vary: self.vary.clone(),
            storm_minutes: self.storm_minutes,
            until_ns: self.until_ns,
            digest: Some(digest.to_owned()),
            program: Some(PROGRAM.to_owned()),
            ..Sweep::empty(&self.label, self.seeds())
        }
    }

    /// True if this is a sweep of a built-in scenario, and `manifest` is the same sweep as another version of the program
    /// wrote it. The text of the scenario may differ between the two.
    #[must_use]
    pub fn is_built_in_of_other_version(&self, manifest: &Sweep) -> bool {
        scenarios::library::text(&self.label) == Some(&self.scenario)
            && manifest.program.as_deref() != Some(PROGRAM)
            && (&self.label, self.is_stack, &self.vary, self.until_ns)
                == (&manifest.label, manifest.is_stack, &manifest.vary, manifest.until_ns)
    }

    pub(crate) fn stored_digest(&self) -> Option<&str> {
        self.digest.as_deref()
    }

    /// The scenario of each cell.
    ///
    /// # Errors
    /// If one of them is wrong, which [`Sweep::new`] has excluded, if this is a sweep of storms, or if it was read from
    /// a `sweep.json`, which has only a digest of the scenario.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, SweepError> {
        self.scenarios_with(&[], &mut |_| {})
    }

    /// The scenario of each cell, with further settings. `on_read` gets the contents of each file when it is first read.
    pub(crate) fn scenarios_with(
        &self,
        settings: &[(String, String)],
        on_read: &mut dyn FnMut(&[u8]),
    ) -> Result<Vec<Scenario>, SweepError> {
        if self.digest.is_some() {
            let help = "use a shard that `sweep --plan` has written".to_owned();
            return Err(SweepError::Refused("this file has only a digest of its scenario".to_owned(), help));
        }
        let read = RefCell::new((SortedSet::new(), on_read));
        let files = |path: &str| {
            let encoded = self.files.get(path).ok_or(FileError::NotFound)?;
            let content =
                BASE64_STANDARD.decode(encoded).map_err(|error| FileError::Other(error.to_string()))?;
            let (paths, on_read) = &mut *read.borrow_mut();
            if paths.insert(path.to_owned()) {
                on_read(&content);
            }
            Ok(content)
        };
        let client = Client { folder: self.folder.clone(), variables: self.variables.clone(), files: &files };
        self.parse(&client, settings)
    }

    /// The scenario of each cell (none for storms), and a SHA-256 digest of all that the runs of a seed depend on. Files
    /// count by their contents, in the order in which they are read, so the digest stays when they move.
    pub(crate) fn scenarios_and_digest(&self) -> Result<(Vec<Scenario>, String), SweepError> {
        let mut digest = Context::new(&SHA256);
        let mut may_use_home = false;
        let mut add = |bytes: &[u8]| {
            digest.update(&(bytes.len() as u64).to_le_bytes());
            digest.update(bytes);
            may_use_home |= bytes.contains(&b'~') || words(bytes).any(|word| word == b"HOME");
        };
        add(self.scenario.as_bytes());
        add(serde_json::json!([self.vary, self.storm_minutes]).to_string().as_bytes());
        if let Some(until) = self.until_ns {
            add(until.to_string().as_bytes());
        }
        if !self.variants.is_empty() {
            add(serde_json::json!(self.variants).to_string().as_bytes());
        }
        let scenarios =
            if self.storm_minutes.is_some() { Vec::new() } else { self.scenarios_with(&[], &mut add)? };
        for (name, value) in self.variables.iter().filter(|(name, _)| may_use_home || *name != "HOME") {
            digest.update(serde_json::json!([name, value]).to_string().as_bytes());
        }
        // Each row has the digest, and half of it is enough.
        let digest = digest.finish();
        Ok((scenarios, digest.as_ref()[..16].iter().map(|byte| format!("{byte:02x}")).collect()))
    }

    /// The name of the file to which the lines of its scenario refer.
    #[must_use]
    pub fn scenario_label(&self) -> String {
        if self.is_generated() {
            scenarios::declared::generated_label(&self.label)
        } else {
            self.label.clone()
        }
    }

    /// True if `--until` has moved the end of its runs.
    #[must_use]
    pub fn has_other_end(&self) -> bool {
        self.until_ns.is_some()
    }

    /// True if the user has no file with the text of its scenario.
    pub(crate) fn is_generated(&self) -> bool {
        self.is_stack || self.year_assumptions.is_some()
    }

    /// The words that `run` needs to repeat one of its runs, besides the scenario, the seed and the varied values.
    pub(crate) fn flags_of_run(&self) -> Vec<String> {
        let until =
            self.until_ns.map(|until| ["--until".to_owned(), time_as_written(SimTime::from_nanos(until))]);
        self.stack_flags.iter().cloned().chain(until.into_iter().flatten()).collect()
    }

    /// True if a scenario breaks ties the same way with every seed, although the command line does not ask for that.
    pub(crate) fn has_fixed_ties(&self, scenario: &Scenario) -> bool {
        let is_varied = self.vary.iter().any(|varied| varied.name == TIES_SETTING);
        !is_varied && scenario.setup.settings.ties == Ties::ById && !scenario.setup.timeline.is_empty()
    }

    /// The seeds that are run a second time if ties are fixed: the first ones of the whole sweep.
    pub(crate) fn tie_seeds(&self) -> Range<u64> {
        let first = self.first_seed.unwrap_or(self.seeds.0);
        first..first.saturating_add(TIE_SEEDS_MAX)
    }

    fn parse(&self, client: &Client<'_>, settings: &[(String, String)]) -> Result<Vec<Scenario>, SweepError> {
        let scenario = |mut sets: Vec<(String, String)>| {
            let text = self.variants.take(&mut sets).unwrap_or(&self.scenario);
            sets.extend_from_slice(settings);
            let plain = ScenarioOptions {
                until: self.until_ns.map(SimTime::from_nanos),
                ..ScenarioOptions::default()
            };
            let options = ScenarioOptions { sets, ..plain.clone() };
            let with = |options: &ScenarioOptions| Scenario::parse_beside(text, &self.label, options, client);
            with(&options).map_err(|errors| {
                let is_right_without = with(&plain).is_ok();
                let errors = if is_right_without { errors.caused_by(&options.sets) } else { errors };
                SweepError::Scenario(errors.typed_with("--vary"))
            })
        };
        combinations(&self.vary).into_iter().map(scenario).collect()
    }
}

/// The parts of a text that could be names of environment variables.
fn words(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_' || !byte.is_ascii();
    text.split(move |byte| !is_part(byte)).filter(|word| !word.is_empty())
}

/// The environment variables that these texts name, and HOME, which paths may need. The others stay here: they may be secret.
fn referenced_variables<'a>(
    variables: &BTreeMap<String, String>,
    texts: impl Iterator<Item = &'a [u8]>,
) -> BTreeMap<String, String> {
    let known: SortedSet<&[u8]> = texts.flat_map(words).chain([b"HOME".as_slice()]).collect();
    let is_named = |name: &str| words(name.as_bytes()).all(|word| known.contains(word));
    let named = variables.iter().filter(|(name, _)| is_named(name));
    named.map(|(name, value)| (name.clone(), value.clone())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_named_variables_are_kept() {
        let variables =
            ["HOME", "TAG", "TAG_OLD", "TOKEN", "my.name"].map(|name| (name.to_owned(), "x".to_owned()));
        let texts: [&[u8]; 2] = [b"image: app:${TAG:-1}", b"my.name"];
        let kept = referenced_variables(&variables.into(), texts.into_iter());
        assert_eq!(kept.keys().collect::<Vec<_>>(), ["HOME", "TAG", "my.name"]);
    }
}
