//! `swarm-sim new` without a stack file.
use std::fs;

use scenarios::library;

use crate::common::{folder, run};

#[test]
fn the_template_is_short_and_passes_with_any_seed() {
    let folder = folder("new-template");
    let new = run(&folder, &["new"]);
    assert_eq!((new.code, new.stderr.as_str()), (0, ""));
    assert!(new.stdout.starts_with("# ") && new.stdout.lines().count() <= 25, "{}", new.stdout);
    fs::write(folder.join("first.yaml"), new.stdout).expect("written");
    let tested = run(&folder, &["test", "first.yaml", "--seeds", "0..20"]);
    assert_eq!(tested.code, 0, "{}{}", tested.stdout, tested.stderr);
}

#[test]
fn a_scenario_of_the_library_is_copied_as_it_is() {
    let new = run(&folder("new-from"), &["new", "--from", "quorum-lost"]);
    assert_eq!((new.code, Some(new.stdout.as_str())), (0, library::text("quorum-lost")));
}

#[test]
fn mistakes_get_a_hint() {
    let folder = folder("new-mistakes");
    for (arguments, hint) in [
        (&["new", "--from", "qourum-lost"][..], "did you mean `quorum-lost`?"),
        (&["new", "--from", "quorum-lost.yaml"], "did you mean `quorum-lost`?"),
        (&["new", "--from", "zzzz"], "`swarm-sim list`"),
        (&["new", "quorum-lost"], "`swarm-sim new --from quorum-lost`"),
        (&["new", "missing.yml"], "cannot read missing.yml"),
        (&["new", "--workers", "9"], "STACK"),
        (&["new", "--from", "quorum-lost", "--workers", "9"], "cannot be used with"),
    ] {
        let new = run(&folder, arguments);
        assert_eq!((new.code, new.stdout.as_str()), (2, ""), "{arguments:?}");
        assert!(new.stderr.contains(hint), "{arguments:?}: {}", new.stderr);
    }
}

#[test]
fn the_examples_are_written_once_and_replace_no_file() {
    let folder = folder("new-examples");
    let doctor = ["doctor", "./examples/pending-tasks.json"];
    assert!(run(&folder, &doctor).stderr.contains("help: `swarm-sim new --examples`"));
    assert!(!run(&folder, &["doctor", "examples/mine.json"]).stderr.contains("--examples"));

    let first = run(&folder, &["new", "--examples"]);
    assert_eq!((first.code, first.stdout.as_str()), (0, "Wrote 29 example files to the folder examples.\n"));
    assert_eq!(run(&folder, &doctor).code, 1);
    assert!(run(&folder, &["plan", "examples/shop"]).stderr.contains("help: name a file in that folder"));

    fs::write(folder.join("examples/update.yaml"), "mine").expect("written");
    fs::remove_file(folder.join("examples/shop/images.yml")).expect("removed");
    assert_eq!(
        run(&folder, &["new", "--examples"]).stdout,
        "Wrote 1 example file to the folder examples.\nKept examples/update.yaml, which differs from the example.\n"
    );
    assert_eq!(fs::read_to_string(folder.join("examples/update.yaml")).expect("it is there"), "mine");

    assert_eq!(run(&folder, &["new", "--examples", "other/place"]).code, 0);
    assert!(folder.join("other/place/blog/docker-stack.yml").is_file());
    assert_eq!(run(&folder, &["new", "--examples", "examples/update.yaml"]).code, 2);
}
