//! Design rules that a compiler does not know: who may import whom, how long a file may be.
mod comments;
mod manual;
mod modules;
mod paths;
mod reports;
mod sources;
mod writers;

use std::path::Path;
use std::process::Command;

use self::modules::Imports;
use self::paths::{module_of, named_paths};
use self::sources::{Source, sources};

/// Names from the bottom up. Each may use those of lower layers, and no other that is listed.
type Layers = &'static [&'static [&'static str]];

/// The crates of the workspace.
const CRATES: Layers = &[
    &["sim-derive", "docker-api", "masking", "shell", "effort", "tidy"],
    &["sim-core", "sim-core-tests", "stacks"],
    &["reports", "docker-commands", "kubernetes"],
    &["side-by-side"],
    &["scenarios"],
    &["advice", "dumps", "levels", "missions", "trials", "resolver"],
    &["storms", "from-stack"],
    &["plans", "sweeps", "viewer", "conformance", "benches"],
    &["daemon", "browser"],
    &["swarm-sim"],
    &["fuzz", "own-policy", "workspace-hack"],
];

/// The crates whose modules have a stated order.
const MODULES: &[(&str, Layers)] = &[
    (
        "sim-core/src/lib.rs",
        &[
            &["kernel"],
            &["model"],
            &["store", "raft", "gossip", "volumes"],
            &["policy", "proxy"],
            &["protocol"],
            &["net"],
            &["manager", "worker", "mesh", "client"],
            &["node"],
            &["traffic"],
            &["bench", "cluster"],
            &["inject", "invariants", "metrics", "progress"],
            &["run"],
            &["record"],
        ],
    ),
    ("reports/src/lib.rs", &[&["analysis"], &["wording"], &["formats"]]),
    (
        "scenarios/src/lib.rs",
        &[&["file"], &["resolve"], &["cluster"], &["scenario"], &["lab"], &["load"], &["runner"]],
    ),
    ("scenarios/from-stack/src/lib.rs", &[&["inputs"], &["trial"], &["scenario"]]),
    ("tools/plans/src/lib.rs", &[&["findings"], &["plan", "audit"], &["render"]]),
    (
        "tools/daemon/src/lib.rs",
        &[
            &["clock", "http"],
            &["container", "filters"],
            &["session", "stubs"],
            &["routes", "control", "clients", "measures"],
            &["server", "controller"],
        ],
    ),
];

/// The control loops of a leading manager. They share the store, and know nothing of each other.
const LOOPS: &[&str] =
    &["allocator", "scheduler", "orchestrator", "reaper", "enforcer", "dispatcher", "ca", "role_manager"];

#[test]
fn modules_have_no_cycles() {
    let (all, mut wrong) = (sources("", ".rs"), Vec::new());
    let is_root = |source: &&Source| source.path.ends_with("lib.rs") || source.path.ends_with("main.rs");
    for root in all.iter().filter(is_root) {
        let imports = Imports::of(root, &all);
        let cycles = imports.modules().filter_map(|module| imports.chain(module, module));
        wrong.extend(cycles.map(|cycle| format!("{}: {cycle}", root.path.display())));
    }
    assert!(wrong.is_empty(), "move what both need below them:\n{}", wrong.join("\n"));
}

#[test]
fn modules_use_lower_layers_only() {
    let (all, mut wrong) = (sources("", ".rs"), Vec::new());
    for (path, layers) in MODULES {
        let root = all.iter().find(|source| source.path == Path::new(path)).expect("the crate exists");
        let imports = Imports::of(root, &all);
        for (height, layer) in layers.iter().enumerate() {
            for module in *layer {
                assert!(imports.modules().any(|known| known == *module), "{path} has no module {module}");
                let chains =
                    layers[height..].concat().into_iter().filter_map(|other| imports.chain(module, other));
                wrong.extend(chains.map(|chain| format!("{path}: {chain}")));
            }
        }
    }
    assert!(wrong.is_empty(), "modules use lower layers only:\n{}", wrong.join("\n"));
}

#[test]
fn control_loops_do_not_know_each_other() {
    let all = sources("sim-core/src/manager", ".rs");
    let module =
        |source: &Source| module_of(source.path.strip_prefix("sim-core/src").expect("it lies there"));
    for control_loop in LOOPS {
        let files: Vec<&Source> = all.iter().filter(|source| module(source)[1] == *control_loop).collect();
        assert!(!files.is_empty(), "the control loop {control_loop} has no file");
        for source in files {
            let others = used_loops(&module(source), &source.code());
            assert!(others.is_empty(), "{} uses {others:?}, not only the store", source.path.display());
        }
    }
}

#[test]
fn crates_depend_on_those_below_them() {
    for Source { text, .. } in sources("", "Cargo.toml") {
        let package = text.split("\n[workspace]").next().expect("a split has a first part");
        // The tests of a crate may use those that build on it.
        let sections = package.split("\n[").filter(|section| !section.starts_with("dev-dependencies]"));
        let package = &sections.collect::<Vec<_>>().join("\n[");
        let name =
            package.lines().find_map(|line| line.strip_prefix("name = ")).expect("a package has a name");
        let height = CRATES.iter().position(|layer| layer.contains(&name.trim_matches('"')));
        for other in CRATES[height.unwrap_or_else(|| panic!("{name} has no place in CRATES"))..].concat() {
            assert!(!depends(package, other), "{name} depends on {other}");
        }
    }
}

#[test]
fn files_say_what_they_are_for() {
    for source in sources("", ".rs") {
        let path = source.path.display();
        assert!(source.text.starts_with("//!") || source.is_test(), "{path} does not say what it is for");
    }
}

/// The library that reads stack files is built without the tools.
#[test]
fn the_library_needs_no_plans_advice_or_missions() {
    let tree = Command::new(env!("CARGO"))
        .args([
            "tree",
            "--offline",
            "--package",
            "swarm-sim",
            "--no-default-features",
            "--edges",
            "normal,build",
        ])
        .args(["--features", "stack-files,proptest", "--prefix", "none"])
        .current_dir(sources::workspace())
        .output()
        .expect("cargo runs");
    let tree = String::from_utf8(tree.stdout).expect("it prints text");
    let crates: Vec<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();

    assert!(crates.contains(&"from-stack"), "{tree}");
    for tool in ["plans", "advice", "missions"] {
        assert!(!crates.contains(&tool), "the library depends on {tool}");
    }
}

/// The control loops that the text of a module names, but for its own.
fn used_loops(module: &[String], text: &str) -> Vec<&'static str> {
    let named = named_paths(module, text);
    let is_named =
        |other: &str| named.iter().any(|path| path.len() > 1 && path[0] == "manager" && path[1] == other);
    LOOPS
        .iter()
        .copied()
        .filter(|other| module.get(1).is_none_or(|this_loop| this_loop != other) && is_named(other))
        .collect()
}

/// True if a manifest lists another crate of the workspace among its dependencies, in whichever way.
fn depends(manifest: &str, other: &str) -> bool {
    manifest.lines().map(str::trim).any(|line| {
        let is_key = line.strip_prefix(other).is_some_and(|rest| rest.starts_with([' ', '=', '.']));
        let is_table = line.starts_with('[') && line.ends_with(&format!("dependencies.{other}]"));
        is_key || is_table || line.contains(&format!("package = \"{other}\""))
    })
}

#[test]
fn a_loop_that_knows_another_is_noticed() {
    let used = |text: &str| used_loops(&module_of(Path::new("manager/reaper/slots.rs")), text);
    assert_eq!(used("use crate::manager::orchestrator::slot::newest;"), ["orchestrator"]);
    assert_eq!(used("use super::super::scheduler::Scheduler;"), ["scheduler"]);
    assert_eq!(used("use super::super::{loops::Context, ca};"), ["ca"]);
    assert_eq!(used("use crate::{manager::{enforcer, loops}, model};"), ["enforcer"]);
    assert_eq!(used("use super::Reaper;\nuse super::super::loops::Context;"), [""; 0]);
}

#[test]
fn a_dependency_is_noticed_however_it_is_written() {
    for manifest in [
        "reports.workspace = true",
        "reports = { workspace = true }",
        "reports={ path = \"../reports\" }",
        "[dependencies.reports]",
        "[dev-dependencies.reports]",
        "stories = { package = \"reports\" }",
    ] {
        assert!(depends(manifest, "reports"), "{manifest}");
    }
    assert!(!depends("name = \"reports\"\nreports-more = \"1\"", "reports"));
}
