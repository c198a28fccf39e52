//! The resolver has a script for each scenario of the library, and passes on the errors of the loader.
use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

fn resolve(name: &str) -> Output {
    let library = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../scenarios/library");
    Command::new(env!("CARGO_BIN_EXE_resolve-scenario"))
        .arg(library.join(name))
        .output()
        .expect("the resolver starts")
}

#[test]
fn each_scenario_of_the_library_has_a_script() {
    for name in effort::named(scenarios::library::short_runs()) {
        let output = resolve(&format!("{name}.yaml"));
        let script: Value = serde_json::from_slice(&output.stdout).expect("the resolver prints JSON");
        assert_eq!(script["name"], name);
    }
}

#[test]
fn a_file_that_is_no_scenario_is_an_error() {
    let output = resolve("hashes.txt");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stdout.is_empty());
}
