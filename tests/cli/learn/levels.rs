//! `learn LEVEL`: its texts and files, and programs that break the protocol. The page's tests play the levels in JavaScript and Python.
#![cfg(unix)]

use std::fs;

use levels::LEVELS;
use missions::course;

use super::{learn, reads};
use crate::common::folder;

/// Orders a container on node-1 in every call.
const ALWAYS_STARTS: &str =
    r#"while read call; do echo '{"orders":[{"action":"start","node":"node-1"}],"log":["one more"]}'; done"#;

#[test]
fn each_level_is_listed_under_a_name_that_no_mission_has() {
    let folder = folder("learn-levels");
    reads(&learn(&folder, &[], ""), &LEVELS.each_ref().map(|level| level.name));
    for level in &LEVELS {
        assert!(
            course::entries()
                .all(|entry| !entry.name.contains(level.name) && !level.name.contains(entry.name))
        );
        reads(&learn(&folder, &[level.name], ""), &["Level", "Rules", "desired.replicas", "--program"]);
        reads(&learn(&folder, &[level.name, "--lang", "ko", "--hint", "3"], ""), &["힌트 3/3"]);
    }
}

#[test]
fn a_failure_shows_what_the_program_saw_and_ordered() {
    let ran = learn(&folder("learn-level-failure"), &["keep-them-running", "--program", ALWAYS_STARTS], "");
    assert_eq!(ran.code, 1);
    reads(
        &ran,
        &[
            "Failed. At 4 s, your function ordered too many containers: that makes 4, and 3 are allowed.",
            "1 s 0 0 0 0 0 0 order: start web.1 on node-1 log: one more",
            "4 s 3 0 0 3 0 0 order: start web.4 on node-1",
            "--hint 1",
        ],
    );
}

#[test]
fn wrong_use_is_explained() {
    let folder = folder("learn-level-errors");
    for (arguments, explanation) in [
        (&["spread-them", "--program", "no-such-program"][..], "has ended without an answer"),
        (&["spread-them", "--program", "echo hello; cat"], "a line that is not an answer: hello"),
        (&["spread-them", "--program", "cat"], "an answer is a JSON object with `orders`"),
        (&["spread-them", "--program", "cat /dev/zero"], "the maximum size of a line"),
        (&["spread-them", "--hint", "4"], "its hints are 1 to 3"),
        (&["spread-them", "--verify"], "take a mission"),
        (&["a-node-dies", "--program", "cat"], "is a mission"),
        (&["spread-then"], "did you mean the level `spread-them`?"),
        (&["--check", ".", "--runner", "python3"], "expected EXTENSION=COMMAND"),
    ] {
        let ran = learn(&folder, arguments, "");
        assert!(ran.code == 2 && ran.stderr.contains(explanation), "{arguments:?}: {}", ran.stderr);
    }
}

#[test]
fn a_handed_in_program_runs_only_with_a_runner() {
    let folder = folder("learn-level-class");
    fs::create_dir(folder.join("class")).expect("the folder can be written to");
    fs::write(folder.join("class/spread-them.sh"), format!("touch ran\n{ALWAYS_STARTS}"))
        .expect("it can be written");
    fs::write(folder.join("class/a-node-dies.sh"), "docker service update --force web")
        .expect("it can be written");
    for runners in [&[][..], &["--runner", "py=sh"]] {
        let ran = learn(&folder, &[&["--check", "class"], runners].concat(), "");
        reads(
            &ran,
            &["a-node-dies.sh a-node-dies pass", "spread-them.sh spread-them not tested no runner for .sh"],
        );
        assert_eq!((ran.code, folder.join("ran").exists()), (1, false));
    }
    let ran = learn(&folder, &["--check", "class", "--runner", "sh=sh"], "");
    reads(
        &ran,
        &[
            "a-node-dies pass",
            "spread-them FAIL At 2 s, your function put 2 containers on node-1",
            "0 of 1 programs",
        ],
    );
}
