//! `swarm-sim test` and `swarm-sim conform` from outside, and the files that commands read and write.
use std::fs;
use std::path::Path;

use crate::common::{command, files, finish, folder, run, scenario};

const VERSION: &str = env!("CARGO_PKG_VERSION");
const HOLDS: &str = "{ by: 35s, service: web, running: 4 }";
const BREAKS: &str = "{ at: 35s, node: worker-2, availability: Drain }";

fn write(folder: &Path, name: &str, expectation: &str) {
    let text = scenario(expectation).replace("name: small", &format!("name: {name}"));
    fs::write(folder.join(format!("{name}.yaml")), text).expect("the file can be written");
}

#[test]
fn every_scenario_of_a_folder_is_run_and_failures_are_explained() {
    let folder = folder("test-folder");
    write(&folder, "good", HOLDS);
    write(&folder, "wrong", BREAKS);
    let ran = run(&folder, &["test", "."]);
    assert_eq!((ran.code, ran.stderr.as_str()), (1, ""));
    assert_eq!(
        ran.stdout,
        "PASS good (seed 7)\n\
         FAIL wrong (seed 7)\n  \
           FAIL  at 35s, node worker-2: availability Drain\n        \
                 expected availability Drain, saw Active since 0.000 s (./wrong.yaml:9)\n        \
                 The run recorded no harm to its subject at that time.\n  \
           To replay it: swarm-sim run ./wrong.yaml\n\
         1 passed, 1 failed\n"
    );
}

#[test]
fn subfolders_and_all_endings_are_tested_and_the_rest_is_named() {
    let folder = folder("test-endings");
    fs::create_dir_all(folder.join("sub")).expect("the folder can be made");
    for name in ["a.yml", "b.YAML", "sub/c.Json"] {
        fs::write(folder.join(name), scenario(HOLDS)).expect("written");
    }
    for name in ["notes.md", "docker-compose.yml", "stack.yaml", ".hidden.yaml"] {
        fs::write(folder.join(name), "services: {}").expect("written");
    }
    // A report can lie beside its scenario.
    fs::write(folder.join("sub/metrics.json"), "{ \"schema\": 1 }").expect("written");
    let ran = run(&folder, &["test", "."]);
    assert_eq!((ran.code, ran.stdout.lines().last()), (0, Some("3 passed")));
    assert_eq!(
        ran.stderr,
        "skipped these files, which are not scenarios: ./docker-compose.yml, ./notes.md, ./stack.yaml, \
         ./sub/metrics.json\n"
    );
}

#[test]
fn a_range_of_seeds_gives_a_run_for_each() {
    let ran = run(&folder("test-seeds"), &["test", "worker-failure", "--seeds", "0..3", "--jobs", "2"]);
    assert_eq!((ran.code, ran.stdout.as_str()), (0, "PASS worker-failure (seeds 0 to 2)\n3 passed\n"));
}

#[test]
fn pinned_hashes_are_written_on_demand_and_compared_ever_after() {
    let folder = folder("test-pins");
    write(&folder, "good", HOLDS);
    assert_eq!(run(&folder, &["test", "."]).code, 0);
    assert_eq!(files(&folder), ["good.yaml"], "nothing is pinned without --update");
    assert_eq!(run(&folder, &["test", ".", "--update"]).code, 0);
    let pins = fs::read_to_string(folder.join("hashes.txt")).expect("hashes are pinned");
    let start = format!("#pinned-by-{VERSION} 0 0\ngood 7 ");
    assert!(pins.starts_with(&start) && pins.len() == start.len() + 17, "{pins}");
    assert_eq!(run(&folder, &["test", "."]).code, 0);
    fs::write(folder.join("hashes.txt"), "good 7 0123456789abcdef\n").expect("written");
    let ran = run(&folder, &["test", "."]);
    assert_eq!(ran.code, 1);
    assert!(ran.stdout.contains("but 0123456789abcdef is pinned"), "{}", ran.stdout);
    assert_eq!(run(&folder, &["test", ".", "--seeds", "8..9"]).code, 0, "other seeds have no pinned hash");
    fs::write(folder.join("hashes.txt"), "good seven\n").expect("written");
    assert_eq!(run(&folder, &["test", "."]).code, 2);
}

#[test]
fn a_mismatch_names_the_version_that_pinned_the_hash() {
    let folder = folder("test-pin-versions");
    write(&folder, "good", HOLDS);
    let hint = |note: &str| {
        fs::write(folder.join("hashes.txt"), format!("{note}good 7 0123456789abcdef\n")).expect("written");
        let ran = run(&folder, &["test", "."]);
        assert_eq!(ran.code, 1, "{}", ran.stderr);
        ran.stdout.lines().find(|line| line.contains("pinned by")).map(str::to_owned)
    };
    let older = format!(
        "  it was pinned by swarm-sim 0.1.0, and this is {VERSION}: \
         since 0.7.0, the seed breaks ties and known images apply everywhere, which changes most hashes; --update pins the new one"
    );
    assert_eq!(hint(""), Some(older));
    assert_eq!(hint(&format!("#pinned-by-{VERSION} 0 0\n")), None);
    assert!(hint("#pinned-by-10.0.0 0 0\n").is_some_and(|hint| hint.contains("upgrade swarm-sim")));
    fs::write(folder.join("hashes.txt"), "#pinned-by-me 0 0\n").expect("written");
    assert_eq!(run(&folder, &["test", "."]).code, 2);
}

#[test]
fn hashes_that_are_not_pinned_again_keep_their_version() {
    let folder = folder("test-pin-some");
    write(&folder, "good", HOLDS);
    write(&folder, "other", HOLDS);
    fs::write(folder.join("hashes.txt"), "good 7 0123456789abcdef\nother 7 0123456789abcdef\n")
        .expect("written");
    assert_eq!(run(&folder, &["test", "good.yaml", "--update"]).code, 0);
    let ran = run(&folder, &["test", "."]);
    assert!(ran.stdout.starts_with("PASS good (seed 7)\nFAIL other"), "{}", ran.stdout);
    assert!(ran.stdout.contains("pinned by swarm-sim 0.1.0"), "{}", ran.stdout);
}

#[test]
fn the_library_has_its_pinned_hashes_and_tests_all_its_inputs() {
    let library = concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/library");
    let ran = run(&folder("test-library"), &["test", "--strict", library]);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn one_bad_file_stops_all_runs_before_they_begin() {
    let folder = folder("test-bad-file");
    write(&folder, "good", HOLDS);
    fs::write(folder.join("bad.yaml"), "name: bad\n").expect("written");
    let ran = run(&folder, &["test", ".", "--update"]);
    assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
    assert!(ran.stderr.contains("bad.yaml"), "{}", ran.stderr);
    assert_eq!(files(&folder), ["bad.yaml", "good.yaml"]);
}

#[test]
fn recordings_are_compared_class_by_class() {
    let data =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/conformance/data/scheduler/constraints.jsonl");
    let path = data.to_str().expect("the path is text");
    let ran = run(&folder("conform"), &["conform", "scheduler", path]);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(ran.stdout.starts_with("class"), "{}", ran.stdout);
}

#[test]
fn a_scenario_can_come_from_standard_input() {
    let folder = folder("standard-input");
    fs::write(folder.join("a.yaml"), scenario("{ by: 35s, service: web, running: 4 }")).expect("written");
    let mut command = command(&folder, &["run", "-"]);
    command.stdin(fs::File::open(folder.join("a.yaml")).expect("readable"));
    let ran = finish(command);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    assert!(ran.stdout.contains("1 of 1 expectations hold"), "{}", ran.stdout);
}

#[test]
fn arguments_without_a_scenario_lead_to_one() {
    let folder = folder("no-scenario");
    fs::write(folder.join("mine.txt"), "").expect("written");
    for (arguments, expected) in [
        (&["run"][..], "\n  worker-failure "),
        (&["run", "zzzzzzzz"], "\n  worker-failure "),
        (&["run", "worker-failur"], "did you mean `worker-failure`?"),
        (&["run", "worker-failure.yaml"], "write `worker-failure`"),
        (&["worker-failure"], "write `swarm-sim run worker-failure`"),
        (&["mine.txt"], "write `swarm-sim run mine.txt`"),
    ] {
        let ran = run(&folder, arguments);
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""), "{arguments:?}");
        assert!(ran.stderr.contains(expected), "{arguments:?}: {}", ran.stderr);
    }
}

#[test]
fn a_trace_can_go_to_standard_output_alone() {
    let folder = folder("trace-stdout");
    let ran = run(&folder, &["run", "worker-failure", "--trace", "-"]);
    assert_eq!(ran.code, 0);
    assert!(ran.stdout.lines().all(|line| line.starts_with('{')), "{}", ran.stdout);
    assert!(ran.stderr.contains("Story"), "{}", ran.stderr);
    assert_eq!(files(&folder), [""; 0]);
}

#[cfg(unix)]
#[test]
fn a_trace_never_replaces_links_pipes_and_the_scenario() {
    let folder = folder("trace-special");
    let text = scenario("{ by: 35s, service: web, running: 4 }");
    fs::write(folder.join("a.yaml"), &text).expect("written");
    fs::write(folder.join("full.jsonl"), "mine").expect("written");
    for (link, target) in [("new", "new.jsonl"), ("full", "full.jsonl"), ("self", "a.yaml")] {
        std::os::unix::fs::symlink(target, folder.join(link)).expect("linked");
    }
    let made = std::process::Command::new("mkfifo").arg(folder.join("pipe")).status().expect("mkfifo runs");
    assert!(made.success());
    let pipe = folder.join("pipe");
    let reader = std::thread::spawn(move || fs::read_to_string(pipe).expect("readable"));
    assert_eq!(run(&folder, &["run", "a.yaml", "--trace", "pipe", "--force"]).code, 0);
    assert!(reader.join().expect("the trace is read").starts_with("{\"schema\""));
    assert_eq!(run(&folder, &["run", "a.yaml", "--trace", "new"]).code, 0);
    assert!(folder.join("new").is_symlink() && folder.join("new.jsonl").is_file());
    assert_eq!(run(&folder, &["run", "a.yaml", "--trace", "full"]).code, 2, "the file has a content");
    assert_eq!(run(&folder, &["run", "a.yaml", "--trace", "full", "--force"]).code, 0);
    assert!(folder.join("full").is_symlink());
    for trace in ["a.yaml", "self", "./a.yaml"] {
        let ran = run(&folder, &["run", "a.yaml", "--trace", trace, "--force"]);
        assert_eq!(ran.code, 2);
        assert!(ran.stderr.contains("is the scenario itself"), "{}", ran.stderr);
    }
    assert_eq!(fs::read_to_string(folder.join("a.yaml")).expect("readable"), text);
}
