//! What a sweep varies, and over which seeds.
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use rayon::iter::{ParallelBridge, ParallelIterator};
use scenarios::runner::families;
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, storm};
use serde::{Deserialize, Serialize};
use sim_core::model::Sabotage;
use sim_core::model::setup::Ties;
use stacks::{Client, FileError};

use crate::cells::{combinations, values};
use crate::rows::Row;

/// The version of the format of sweeps.
const FORMAT: u32 = 1;
/// More combinations than this are a mistake.
const CELLS_MAX: usize = 100_000;

/// A parameter and the values that it gets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Varied {
    /// The name of a parameter of the scenario.
    pub name: String,
    /// Its values, as `--set` takes them.
    pub values: Vec<String>,
}

impl Varied {
    /// Reads `update_parallelism=1,2,4` or `lost_at=10s..60s/5s`: both ends count, and the step is 1 if there is none.
    ///
    /// # Errors
    /// What is wrong, and what is expected instead.
    pub fn parse(text: &str) -> Result<Self, String> {
        let expected = "expected NAME=1,2,4 or NAME=10s..60s/5s";
        let (name, list) = text.split_once('=').ok_or(expected)?;
        let values = values(list).map_err(|problem| format!("{problem}; {expected}"))?;
        Ok(Varied { name: name.trim().to_owned(), values })
    }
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
    /// The text of the scenario.
    scenario: String,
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
        let refused = |problem: String, help: &str| Err(SweepError::Refused(problem, help.to_owned()));
        check_seeds(&seeds)?;
        let count = vary.iter().try_fold(1_usize, |count, varied| count.checked_mul(varied.values.len()));
        if count.is_none_or(|count| count > CELLS_MAX) {
            return refused(format!("there are more than {CELLS_MAX} combinations"), "vary fewer values");
        }
        if let Some(twice) = vary
            .iter()
            .enumerate()
            .find(|(index, varied)| vary[..*index].iter().any(|earlier| earlier.name == varied.name))
        {
            return refused(format!("{} is varied twice", twice.1.name), "give all its values at once");
        }
        let read = RefCell::new(BTreeMap::new());
        let files = |path: &str| {
            let content = (client.files)(path)?;
            read.borrow_mut().insert(path.to_owned(), content.clone());
            Ok(content)
        };
        let recording_client =
            Client { folder: client.folder.clone(), variables: client.variables.clone(), files: &files };
        let sweep = Sweep {
            format: FORMAT,
            label: label.to_owned(),
            is_stack: false,
            scenario: text.to_owned(),
            folder: client.folder.clone(),
            files: BTreeMap::new(),
            variables: BTreeMap::new(),
            vary,
            seeds: (seeds.start, seeds.end),
            storm_minutes: None,
        };
        sweep.parse(&recording_client)?;
        let read = read.into_inner();
        let texts = read.values().map(Vec::as_slice).chain([text.as_bytes()]);
        let variables = referenced_variables(&client.variables, texts);
        let files = read.iter().map(|(path, content)| (path.clone(), BASE64_STANDARD.encode(content)));
        Ok(Sweep { files: files.collect(), variables, ..sweep })
    }

    /// The storms of these seeds, each with this many virtual minutes of faults. See [`Row::of_storm`] for their rows.
    ///
    /// # Errors
    /// If there are no seeds.
    pub fn of_storms(minutes: u32, seeds: Range<u64>) -> Result<Self, SweepError> {
        check_seeds(&seeds)?;
        Ok(Sweep {
            format: FORMAT,
            label: "storms".to_owned(),
            is_stack: false,
            scenario: String::new(),
            folder: String::new(),
            files: BTreeMap::new(),
            variables: BTreeMap::new(),
            vary: Vec::new(),
            seeds: (seeds.start, seeds.end),
            storm_minutes: Some(minutes),
        })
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
        check_seeds(&sweep.seeds())?;
        Ok(sweep)
    }

    /// The sweep as JSON.
    #[must_use]
    pub fn json(&self) -> String {
        serde_json::to_string(self).expect("a sweep is data") + "\n"
    }

    /// The values of all parameters in each cell.
    #[must_use]
    pub fn cells(&self) -> Vec<Vec<(String, String)>> {
        combinations(&self.vary)
    }

    /// The seeds.
    #[must_use]
    pub fn seeds(&self) -> Range<u64> {
        self.seeds.0..self.seeds.1
    }

    /// The same with other seeds.
    #[must_use]
    pub fn with_seeds(&self, seeds: Range<u64>) -> Self {
        Sweep { seeds: (seeds.start, seeds.end), ..self.clone() }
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
        (0..count).map(|shard| self.with_seeds(boundary(shard)..boundary(shard + 1))).collect()
    }

    /// The scenario of each cell.
    ///
    /// # Errors
    /// If one of them is wrong, which [`Sweep::new`] has excluded, or if this is a sweep of storms.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, SweepError> {
        let files = |path: &str| {
            let content = self.files.get(path).ok_or(FileError::NotFound)?;
            BASE64_STANDARD.decode(content).map_err(|error| FileError::Other(error.to_string()))
        };
        let client = Client { folder: self.folder.clone(), variables: self.variables.clone(), files: &files };
        self.parse(&client)
    }

    /// The scenario of the first cell.
    pub(crate) fn first_scenario(&self) -> Option<Scenario> {
        let first =
            |varied: &Varied| Varied { name: varied.name.clone(), values: varied.values[..1].to_vec() };
        let one_cell = Sweep { vary: self.vary.iter().map(first).collect(), ..self.clone() };
        one_cell.scenarios().ok()?.pop()
    }

    /// True if the tasks of a scenario go to the same nodes with every seed, and there are several.
    pub(crate) fn has_fixed_placement(&self, scenario: &Scenario) -> bool {
        let is_varied = self.vary.iter().any(|varied| varied.name == "settings.ties");
        let is_alike = scenario.setup.settings.ties == Ties::ById && !scenario.setup.timeline.is_empty();
        !is_varied && self.seeds().count() > 1 && is_alike
    }

    fn parse(&self, client: &Client<'_>) -> Result<Vec<Scenario>, SweepError> {
        let scenario = |sets: Vec<(String, String)>| {
            let options = ScenarioOptions { sets, ..ScenarioOptions::default() };
            let with = |options: &ScenarioOptions| {
                Scenario::parse_beside(&self.scenario, &self.label, options, client)
            };
            with(&options).map_err(|errors| {
                let is_right_without = with(&ScenarioOptions::default()).is_ok();
                let errors = if is_right_without { errors.caused_by(&options.sets) } else { errors };
                SweepError::Scenario(errors.typed_with("--vary"))
            })
        };
        self.cells().into_iter().map(scenario).collect()
    }

    /// Runs all cells with all seeds on the threads of the current pool, in the order of the seeds. `done` gets the rows
    /// of each seed as soon as those of all earlier seeds are done.
    ///
    /// # Errors
    /// If the scenario of a cell is wrong.
    pub fn run(&self, done: &mut (dyn FnMut(Vec<Row>) + Send)) -> Result<(), SweepError> {
        if let Some(minutes) = self.storm_minutes {
            self.run_seeds(done, |seed| {
                vec![Row::of_storm(seed, &storm::report(seed, minutes, Sabotage::default()))]
            });
            return Ok(());
        }
        let scenarios = self.scenarios()?;
        let families = families(&scenarios);
        let cells = self.cells();
        self.run_seeds(done, |seed| {
            let mut rows: Vec<Option<Row>> = cells.iter().map(|_| None).collect();
            for family in &families {
                family.run(seed, &mut |index, outcome| {
                    rows[index] = Some(Row::new(seed, &cells[index], outcome));
                });
            }
            rows.into_iter().flatten().collect()
        });
        Ok(())
    }

    /// Runs all seeds in parallel, and passes their rows on in order.
    fn run_seeds(&self, done: &mut (dyn FnMut(Vec<Row>) + Send), run: impl Fn(u64) -> Vec<Row> + Sync) {
        let waiting = std::sync::Mutex::new((self.seeds.0, BTreeMap::new(), done));
        self.seeds().par_bridge().for_each(|seed| {
            let rows = run(seed);
            let mut waiting = waiting.lock().unwrap_or_else(std::sync::PoisonError::into_inner);
            let (next, early, done) = &mut *waiting;
            early.insert(seed, rows);
            while let Some(rows) = early.remove(next) {
                done(rows);
                *next += 1;
            }
        });
    }
}

fn check_seeds(seeds: &Range<u64>) -> Result<(), SweepError> {
    if seeds.is_empty() {
        let help = "write a range that excludes its end: 0..100 is 0 to 99";
        return Err(SweepError::Refused("there are no seeds".to_owned(), help.to_owned()));
    }
    Ok(())
}

/// The environment variables that these texts name, and HOME, which paths may need. The others stay here: they may be secret.
fn referenced_variables<'a>(
    variables: &BTreeMap<String, String>,
    texts: impl Iterator<Item = &'a [u8]>,
) -> BTreeMap<String, String> {
    fn words(text: &[u8]) -> impl Iterator<Item = &[u8]> {
        let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_' || !byte.is_ascii();
        text.split(move |byte| !is_part(byte)).filter(|word| !word.is_empty())
    }
    let known: BTreeSet<&[u8]> = texts.flat_map(words).chain([b"HOME".as_slice()]).collect();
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
