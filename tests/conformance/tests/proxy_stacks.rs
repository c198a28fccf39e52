//! Commands on a real engine agree with the simulation, and the comparison notices when they do not.
use std::path::{Path, PathBuf};

use conformance::proxy::{self, StackRun, StepVerdict};

fn recordings() -> PathBuf {
    proxy::data().join("b-stacks.jsonl")
}

fn replayed(paths: &[PathBuf]) -> Vec<StackRun> {
    proxy::run(paths).expect("they are recordings").stacks
}

/// The result of the first run that has a text, after that text has been replaced.
fn changed(name: &str, text: &str, replacement: &str) -> StackRun {
    let all = std::fs::read_to_string(recordings()).expect("the recordings exist");
    let line = all.lines().find(|line| line.contains(text)).unwrap_or_else(|| panic!("no run has {text}"));
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("stacks-{name}.jsonl"));
    std::fs::write(&path, line.replacen(text, replacement, 1)).expect("the folder can be written to");
    replayed(&[path]).remove(0)
}

#[test]
fn all_runs_and_the_dump_agree() {
    let runs = replayed(&[recordings(), proxy::data().join("unchanged-redeploy")]);
    let differing: Vec<&StackRun> = runs.iter().filter(|run| !run.agrees()).collect();
    assert!(differing.is_empty(), "{differing:#?}");
    let steps = runs.iter().flat_map(|run| &run.steps);
    let skipped = steps.filter(|(_, verdict)| matches!(verdict, StepVerdict::NotCompared(_)));
    let skipped: Vec<&str> = skipped.filter_map(|(step, _)| step.split(" --").next()).collect();
    assert_eq!((runs.len(), skipped), (32, vec!["docker service logs", "docker run"]));
}

#[test]
fn a_changed_result_is_noticed() {
    let changes = [
        ("exit", r#""exit":1,"output":"Creating service"#, r#""exit":0,"output":"Creating service"#),
        ("error", "only updates to Labels", "only updates to Names"),
        ("task-error", "0.01 to 2.00", "0.01 to 4.00"),
        (
            "replaced",
            r"raw0.1 Running Running 17 seconds ago \n",
            r"raw0.1 Running Running 9 seconds ago \nraw0.1 Shutdown Shutdown 9 seconds ago \n",
        ),
        (
            "init",
            r#""stored":{"Name":"raw0","Labels":{},"TaskTemplate":{"ContainerSpec":{"#,
            r#""stored":{"Name":"raw0","Labels":{},"TaskTemplate":{"ContainerSpec":{"Init":false,"#,
        ),
        ("refusal", "hostip is not supported", "port is taken"),
        (
            "name",
            r#""task":"starting","lookups_of":["nvip-db","tasks.nvip-db","dbhost"],"answers":["** server can't find nvip-db.: SERVFAIL""#,
            r#""task":"starting","lookups_of":["nvip-db","tasks.nvip-db","dbhost"],"answers":["Address: 10.0.1.5""#,
        ),
        ("oom", "OOMKilled=true ExitCode", "OOMKilled=false ExitCode"),
        ("enough-memory", "eat 100", "eat 10"),
        (
            "subnet",
            r#"new0_default","exit":0,"output":"10.0.1.0/24""#,
            r#"new0_default","exit":0,"output":"10.0.2.0/24""#,
        ),
        ("network", r#""ms":17791,"seen""#, r#""ms":12200,"seen""#),
        ("files", r#"ls /data","exit":0,"output":"rows""#, r#"ls /data","exit":0,"output":"""#),
        ("options", r#"ls /data","exit":0,"output":"new""#, r#"ls /data","exit":0,"output":"old""#),
        ("volumes", r"vr_data\nvr_pgdata", "vr_pgdata"),
        (
            "read-only",
            r#""exit":1,"output":"touch: /tmp/x: Read-only file system""#,
            r#""exit":0,"output":"""#,
        ),
    ];
    for (name, text, replacement) in effort::rows(changes) {
        assert!(!changed(name, text, replacement).agrees(), "{name}");
    }
}

#[test]
fn the_name_of_a_case_does_not_matter() {
    assert!(changed("renamed", r#""case":"over-memory-limit""#, r#""case":"other""#).agrees());
}

#[test]
fn steps_after_a_change_that_is_not_simulated_are_not_compared() {
    let run = changed("diverged", "service update -d --limit-cpu 2.5 cpu2", "pause cpu2");
    assert_eq!((run.compared(), run.steps.len()), (3, 6), "{run:#?}");
}
