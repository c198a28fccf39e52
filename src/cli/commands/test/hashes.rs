//! Pinned trace hashes: `hashes.txt` next to the scenarios, with a line `name seed hash` for each.
//!
//! They have their own file, so that a new hash never changes a file of the author. A hash only applies to a scenario
//! with its own seed, parameters and end.
//!
//! A line `#pinned-by-VERSION 0 0` names the version that pinned the hashes below it. It has the shape of a hash line,
//! because version 0.1.0 rejects every other line.
use std::fmt;
use std::path::Path;

use scenarios::{Scenario, limits};
use sim_core::kernel::{SortIndirect, SortedMap};

use crate::failure::CliError;
use crate::files::{Transaction, read_regular};

const FILE: &str = "hashes.txt";
const VERSION_PREFIX: &str = "#pinned-by-";
/// The version that wrote no version line.
const FIRST_VERSION: &str = "0.1.0";
const SEEDED_TIES_SINCE: &str = "0.7.0";
const THIS_VERSION: &str = env!("CARGO_PKG_VERSION");

/// The pinned hashes of a folder.
#[derive(Debug)]
pub(super) struct Pins {
    hashes: SortedMap<(String, u64), Pin>,
    /// The user's comments, by the scenario whose line follows them. Those at the end have none.
    comments: SortedMap<Option<String>, String>,
    changed: bool,
}

/// A pinned hash, and the version of the program that pinned it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pin {
    pub(super) hash: u64,
    version: String,
}

/// Reads the pinned hashes of a folder. Without a file there are none.
pub(super) fn pins_beside(folder: &Path) -> Result<Pins, CliError> {
    let path = folder.join(FILE);
    let text = match read_regular(&path, &limits::TEXT_FILE) {
        Ok(bytes) => scenarios::text_of(&bytes, &path.to_string_lossy())?,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => String::new(),
        Err(error) => return Err(CliError::file(&path, "read", error)),
    };
    let mut hashes = SortedMap::new();
    let mut version = FIRST_VERSION;
    let mut comments = SortedMap::new();
    let mut comment = String::new();
    for (number, line) in text.lines().enumerate() {
        let content = line.trim();
        if content.is_empty() || content.starts_with('#') && !content.starts_with(VERSION_PREFIX) {
            comment += &format!("{content}\n");
            continue;
        }
        let invalid =
            |help| CliError::refused(format!("{}:{}: invalid line", path.display(), number + 1), help);
        let (name, seed, hash) = parse(line)
            .ok_or_else(|| invalid("a line needs a name, a seed and a hash of 16 hexadecimal digits"))?;
        match name.strip_prefix(VERSION_PREFIX) {
            Some(named) if release_number(named).is_some() => version = named,
            Some(_) => return Err(invalid("a version has three numbers: `#pinned-by-0.2.0 0 0`")),
            None => {
                hashes.insert((name.to_owned(), seed), Pin { hash, version: version.to_owned() });
                let of_scenario: &mut String = comments.entry(Some(name.to_owned())).or_default();
                of_scenario.push_str(&std::mem::take(&mut comment));
            }
        }
    }
    comments.insert(None, comment);
    Ok(Pins { hashes, comments, changed: false })
}

/// Pins hashes in a folder. Its file is read again under a lock, because another command may have changed it during the runs.
pub(super) fn update(
    folder: &Path,
    passed: &[(&Scenario, u64)],
    transaction: &mut Transaction,
) -> Result<(), CliError> {
    transaction.update(&folder.join(FILE), || {
        let mut pins = pins_beside(folder)?;
        passed.iter().for_each(|(scenario, hash)| pins.set(scenario, *hash));
        Ok(pins.changed.then(|| pins.to_string()))
    })
}

fn parse(line: &str) -> Option<(&str, u64, u64)> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let [name, seed, hash] = words.as_slice() else { return None };
    Some((*name, seed.parse().ok()?, u64::from_str_radix(hash, 16).ok()?))
}

/// The major, minor and patch number of a version.
fn release_number(version: &str) -> Option<[u64; 3]> {
    let numbers = version.split(['-', '+']).next()?.split('.').map(|number| number.parse().ok());
    numbers.collect::<Option<Vec<u64>>>()?.try_into().ok()
}

impl Pin {
    /// What may explain a mismatch, if another version pinned the hash.
    pub(super) fn version_hint(&self) -> Option<String> {
        let Pin { version, .. } = self;
        let advice = match release_number(version) > release_number(THIS_VERSION) {
            true => {
                "upgrade swarm-sim, or pin this version's hash with --update; CHANGELOG.md lists what differs"
            }
            false if release_number(version) < release_number(SEEDED_TIES_SINCE) => {
                "since 0.7.0, the seed breaks ties and known images apply everywhere, which changes most hashes; --update pins the new one"
            }
            false => "CHANGELOG.md lists the results that were corrected since; --update pins the new hash",
        };
        (version != THIS_VERSION)
            .then(|| format!("it was pinned by swarm-sim {version}, and this is {THIS_VERSION}: {advice}"))
    }
}

impl Pins {
    /// The pinned hash of an unchanged scenario.
    pub(super) fn get(&self, scenario: &Scenario) -> Option<&Pin> {
        self.hashes.get(&(scenario.name.clone(), scenario.seed)).filter(|_| scenario.is_unchanged)
    }

    /// Pins a hash, and removes those of the same scenario with other seeds.
    fn set(&mut self, scenario: &Scenario, hash: u64) {
        self.hashes.retain(|(name, seed), _| *name != scenario.name || *seed == scenario.seed);
        let pin = Pin { hash, version: THIS_VERSION.to_owned() };
        let before = self.hashes.insert((scenario.name.clone(), scenario.seed), pin.clone());
        self.changed |= before != Some(pin);
    }
}

/// The text of the file. Hashes that were not pinned again keep their version.
impl fmt::Display for Pins {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut versions: Vec<&str> = self.hashes.values().map(|pin| pin.version.as_str()).collect();
        versions.sort_indirect();
        versions.dedup();
        let mut comments = self.comments.clone();
        for version in versions {
            writeln!(f, "{VERSION_PREFIX}{version} 0 0")?;
            for ((name, seed), pin) in self.hashes.iter().filter(|(_, pin)| pin.version == version) {
                let comment = comments.remove(&Some(name.clone())).unwrap_or_default();
                writeln!(f, "{comment}{name} {seed} {:016x}", pin.hash)?;
            }
        }
        f.write_str(&comments.remove(&None).unwrap_or_default())
    }
}
