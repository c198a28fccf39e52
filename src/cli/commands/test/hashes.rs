//! Pinned trace hashes: `hashes.txt` next to the scenarios, with a line `name seed hash` for each.
//!
//! They have their own file, so that a new hash never changes a file of the author. A hash only applies to a scenario
//! with its own seed, parameters and end.
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use scenarios::Scenario;

use crate::failure::CliError;
use crate::files::write;

const FILE: &str = "hashes.txt";

/// The pinned hashes of a folder.
#[derive(Debug)]
pub(super) struct Pins {
    path: PathBuf,
    hashes: BTreeMap<(String, u64), u64>,
    changed: bool,
}

/// Reads the pinned hashes of a folder. Without a file there are none.
pub(super) fn pins_beside(folder: &Path) -> Result<Pins, CliError> {
    let path = folder.join(FILE);
    let text = match std::fs::read_to_string(&path) {
        Ok(text) => text,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => String::new(),
        Err(error) => return Err(CliError::file(&path, "read", error)),
    };
    let mut hashes = BTreeMap::new();
    for (number, line) in text.lines().enumerate() {
        let (name, seed, hash) = parse(line).ok_or_else(|| {
            let problem = format!("{}:{}: invalid line", path.display(), number + 1);
            CliError::refused(problem, "a line needs a name, a seed and a hash of 16 hexadecimal digits")
        })?;
        hashes.insert((name, seed), hash);
    }
    Ok(Pins { path, hashes, changed: false })
}

fn parse(line: &str) -> Option<(String, u64, u64)> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let [name, seed, hash] = words.as_slice() else { return None };
    Some(((*name).to_owned(), seed.parse().ok()?, u64::from_str_radix(hash, 16).ok()?))
}

impl Pins {
    /// The pinned hash of an unchanged scenario.
    pub(super) fn get(&self, scenario: &Scenario) -> Option<u64> {
        let key = (scenario.name.clone(), scenario.seed);
        self.hashes.get(&key).copied().filter(|_| scenario.is_unchanged)
    }

    /// Pins a hash, and removes those of the same scenario with other seeds.
    pub(super) fn set(&mut self, scenario: &Scenario, hash: u64) {
        self.hashes.retain(|(name, seed), _| *name != scenario.name || *seed == scenario.seed);
        let before = self.hashes.insert((scenario.name.clone(), scenario.seed), hash);
        self.changed |= before != Some(hash);
    }

    /// Writes the file if it has changed.
    pub(super) fn write(&self) -> Result<(), CliError> {
        if !self.changed {
            return Ok(());
        }
        let line = |((name, seed), hash): (&(String, u64), &u64)| format!("{name} {seed} {hash:016x}\n");
        write(&self.path, &self.hashes.iter().map(line).collect::<String>())
    }
}
