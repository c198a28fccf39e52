//! `resolve-scenario FILE...` loads scenarios as `swarm-sim` does, and prints each as one line of JSON.
//!
//! `tests/real-swarm/script.py` has the types of that JSON. What the rig cannot play is listed under `refusals`. Where the types
//! allow it, structs are taken apart field by field and matches are exhaustive, so that the compiler notices what is new.
//! `test_keys.py` notices the other new keys of the format.
mod cluster;
mod commands;
mod expectations;
mod faults;
mod images;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::ExitCode;

use scenarios::generated::{take_faults_of_leader, take_rounds};
use scenarios::maintenance::{MaintenanceRound, Pause};
use scenarios::{Scenario, ScenarioOptions, text_of};
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::Setup;
use stacks::{Client, FileError};

use self::commands::Commands;

/// The reasons for which a scenario cannot be played.
#[derive(Default)]
struct Refusals(BTreeSet<String>);

impl Refusals {
    fn add(&mut self, reason: &str) {
        self.0.insert(reason.to_owned());
    }

    fn add_if(&mut self, applies: bool, reason: &str) {
        if applies {
            self.add(reason);
        }
    }
}

fn main() -> ExitCode {
    for file in std::env::args().skip(1) {
        match load(&file) {
            Ok((text, scenario)) => println!("{}", script(&text, scenario)),
            Err(error) => {
                eprintln!("{error}");
                return ExitCode::from(2);
            }
        }
    }
    ExitCode::SUCCESS
}

/// The text of a file and its scenario. Files that its commands name are relative to its folder.
fn load(file: &str) -> Result<(String, Scenario), String> {
    let bytes = std::fs::read(file).map_err(|error| format!("cannot read {file}: {error}"))?;
    let path = std::path::absolute(file).map_err(|error| format!("cannot find {file}: {error}"))?;
    let folder = path.parent().unwrap_or(Path::new("/"));
    let files =
        |name: &str| std::fs::read(folder.join(name)).map_err(|error| FileError::Other(error.to_string()));
    let client = Client { folder: folder.display().to_string(), variables: BTreeMap::new(), files: &files };
    let text = text_of(&bytes, file).map_err(|errors| errors.to_string())?;
    let scenario = Scenario::parse_beside(&text, file, &ScenarioOptions::default(), &client)
        .map_err(|errors| errors.to_string())?;
    Ok((scenario.flat_text().unwrap_or(text), scenario))
}

fn script(text: &str, mut scenario: Scenario) -> Value {
    let mut refusals = Refusals::default();
    // The groups of nodes are read from the whole simulated run.
    let expectations: Vec<Value> =
        scenario.expectations.iter().map(|expectation| expectations::json(expectation, &scenario)).collect();
    let rounds = take_rounds(&mut scenario.setup);
    let of_leader = take_faults_of_leader(&mut scenario.setup, scenario.seed);
    let setup = &scenario.setup;
    refusals.add_if(!scenario.controllers.is_empty(), "controllers");
    let commands = Commands::of(text, &scenario, &mut refusals);
    let mut script = json!({
        "name": scenario.name,
        "until": instant(setup.until),
        "cluster": cluster::json(setup, &mut refusals),
        "images": images::json(setup, &commands.images, &mut refusals),
        "endings": commands.endings,
        "check_programs": commands.check_programs,
        "folders": commands.folders,
        "strangers": commands.strangers,
        "clients": commands.clients,
        "faults": faults::json(setup, &of_leader, &mut refusals),
        "expectations": expectations,
        "refusals": refusals.0,
    });
    if !rounds.is_empty() {
        script["rounds"] = rounds.iter().map(|round| round_json(round, setup)).collect();
    }
    script
}

fn round_json(round: &MaintenanceRound, setup: &Setup) -> Value {
    let MaintenanceRound { at, hosts, down, pause, line: _, expects_effect: _ } = round;
    let pause = match pause {
        Pause::Fixed(pause) => Some(seconds(*pause)),
        Pause::UntilHealed => None,
    };
    let hosts: Vec<&String> = hosts.iter().map(|host| &setup.hosts[*host].name).collect();
    json!({ "at": instant(*at), "hosts": hosts, "down": seconds(*down), "pause": pause })
}

fn seconds(duration: SimDuration) -> f64 {
    duration.as_nanos() as f64 / 1e9
}

/// Seconds since the start.
fn instant(time: SimTime) -> f64 {
    seconds(time.since(SimTime::ZERO))
}
