//! Every command that takes a scenario recognizes a stack file.
use std::fs;
use std::path::PathBuf;

use crate::common::{folder, run};

const STACK: &str = "services: { web: { image: app, environment: [PRICE=$$5] } }\n";

/// A folder with `shop/stack.yml`.
fn with_stack(name: &str) -> PathBuf {
    let folder = folder(name);
    fs::create_dir(folder.join("shop")).expect("the folder is new");
    fs::write(folder.join("shop/stack.yml"), STACK).expect("written");
    folder
}

#[test]
fn a_stack_file_gives_the_same_output_without_the_flag() {
    let folder = with_stack("stack-recognized");
    for (command, rest) in [("run", &[][..]), ("why", &["shop_web.1"]), ("new", &[])] {
        let plain = run(&folder, &[&[command, "shop/stack.yml"], rest].concat());
        let flagged = run(&folder, &[&[command, "--stack", "shop/stack.yml"], rest].concat());
        assert!(plain.code == 0 && plain.stdout.contains("shop_web"), "{command}: {}", plain.stderr);
        assert_eq!(plain.stdout, flagged.stdout, "{command}");
    }
}

#[test]
fn a_stack_file_is_tested_if_it_is_named_and_has_no_pinned_hash() {
    let folder = with_stack("stack-tested");
    fs::write(folder.join("shop/hashes.txt"), "shop 0 0000000000000000\n").expect("written");
    let tested = run(&folder, &["test", "shop/stack.yml"]);
    assert_eq!(
        (tested.code, tested.stdout.as_str()),
        (
            0,
            "PASS shop (seed 0)\nNo fault was tried on a stack file. `swarm-sim audit` finds what can break it.\n1 passed\n"
        ),
        "{}",
        tested.stderr
    );
    let pinned = run(&folder, &["test", "shop/stack.yml", "--update"]);
    assert!(pinned.code == 2 && pinned.stderr.contains("no hash to pin"), "{}", pinned.stderr);
}

#[test]
fn a_stack_file_is_compared_with_a_scenario_under_its_own_name() {
    let folder = with_stack("stack-compared");
    let scenario = run(&folder, &["new", "shop/stack.yml"]).stdout;
    fs::write(folder.join("shop.yaml"), scenario).expect("written");
    let compare = |first, second| run(&folder, &["compare", first, second, "--seeds", "0..6"]);
    let same = compare("shop.yaml", "shop.yaml").stdout.replace("shop.yaml", "");
    for mixed in [compare("shop/stack.yml", "shop.yaml"), compare("shop.yaml", "shop/stack.yml")] {
        assert_eq!(
            mixed.stdout.replace("shop/stack.yml", "").replace("shop.yaml", ""),
            same,
            "{}",
            mixed.stderr
        );
    }
}

#[test]
fn a_scenario_that_lacks_its_cluster_is_not_taken_for_a_stack_file() {
    let folder = folder("stack-mistaken");
    fs::write(folder.join("mine.yaml"), "name: mine\nservices: []\ntimeline: []\n").expect("written");
    let ran = run(&folder, &["run", "mine.yaml"]);
    assert!(ran.code == 2 && ran.stderr.contains("unknown key `services`"), "{}", ran.stderr);
}

#[test]
fn a_stack_whose_tasks_find_no_node_fails() {
    let folder = folder("stack-too-large");
    let stack = "services: { web: { image: app, deploy: { replicas: 2, resources: { reservations: { memory: 999G } } } } }";
    fs::write(folder.join("stack.yml"), stack).expect("written");
    let tested = run(&folder, &["test", "stack.yml"]);
    assert!(tested.code == 1 && tested.stdout.contains("running 2"), "{}{}", tested.stdout, tested.stderr);
    let planned = run(&folder, &["plan", "-c", "stack.yml"]).stdout;
    assert!(planned.contains("WARNING  Each task of web needs a node with 999g of memory free"), "{planned}");
}

#[test]
fn a_run_says_that_node_labels_are_assumed() {
    let folder = folder("stack-with-labels");
    let stack =
        "services: { web: { image: app, deploy: { placement: { constraints: [node.labels.x==y] } } } }";
    fs::write(folder.join("stack.yml"), stack).expect("written");
    let ran = run(&folder, &["run", "stack.yml"]);
    assert!(ran.code == 0 && ran.stdout.contains("assumed to have the node labels"), "{}", ran.stdout);
}

/// The workflows run the same script on Windows and macOS.
#[cfg(unix)]
#[test]
fn referenced_files_are_found_from_any_folder() {
    let mut script = std::process::Command::new("bash");
    script.args([concat!(env!("CARGO_MANIFEST_DIR"), "/.ci/native-paths"), env!("CARGO_BIN_EXE_swarm-sim")]);
    let ran = crate::common::finish(script);
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}
