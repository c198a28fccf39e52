//! The commands that `doctor` prints, pasted into `sh`. Functions stand in for all programs, and the `PATH` is an empty folder.
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use super::{NO_INGRESS, folder_with};
use crate::common::{files, finish, folder, run};

/// Each prints its arguments, one on a line. Like the real one, `ssh` joins its words and lets a shell read them again.
const STAND_INS: &str = r#"
show() { printf '%s\n' "$@"; }
ssh() { show "$1"; shift; eval "$*"; }
for program in docker journalctl ls findmnt nc ping sudo ip; do eval "$program() { show \"\$@\"; }"; done
"#;

/// Names that create a file if a shell reads them. Quotes can carry them.
const QUOTABLE: [&str; 3] = ["a;echo>MARK", "a$(echo>MARK)`echo>MARK`", "a'\";echo>MARK;\\"];
/// Names that no quotes make safe.
const UNQUOTABLE: [&str; 2] = ["-oMARK", "a\n';echo>MARK;'"];

/// Runs all checks and repairs that `doctor` prints for an input, and returns the arguments that the programs get.
fn pasted_arguments(test: &str, input: &str) -> Vec<String> {
    let output = run(&folder_with(test, input), &["doctor", "dump.json", "--format", "json"]);
    assert!(output.code < 2 && output.stderr.is_empty(), "{}", output.stderr);
    let checkup: Value = serde_json::from_str(&output.stdout).expect("it is JSON");
    let empty = folder(&format!("unusual-dumps-{test}-shell"));
    let mut arguments = Vec::new();
    for row in items(&checkup["diagnoses"]) {
        let checks = items(&row["causes"]).map(|cause| &cause["check"]);
        let repairs = items(&row["repairs"]).flat_map(|repair| items(&repair["commands"]));
        for line in checks.chain(repairs).filter_map(Value::as_str) {
            arguments.extend(paste(line, &empty).lines().map(str::to_owned));
        }
    }
    assert!(!arguments.is_empty(), "no command is printed: {}", output.stdout);
    arguments
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().expect("it is a list").iter()
}

fn paste(line: &str, empty: &Path) -> String {
    let mut shell = Command::new("/bin/sh");
    shell.arg("-c").arg(format!("{STAND_INS}{line}")).env_clear().env("PATH", empty).current_dir(empty);
    let output = finish(shell);
    assert!(output.code == 0 && output.stderr.is_empty() && files(empty).is_empty(), "{line}: {output:?}");
    assert!(!output.stdout.contains("\n-oMARK") && !output.stdout.starts_with("-oMARK"), "{line}");
    output.stdout
}

#[test]
fn names_in_a_table_arrive_unchanged_or_as_placeholders() {
    let row = |service: &str, image: &str, node: &str| {
        format!(
            "abcdefabcdef {service}.1 {image} {node} Shutdown Rejected 5 seconds ago \"No such image: a\"\n"
        )
    };
    for name in QUOTABLE {
        let arguments = pasted_arguments("table", &row("web", name, "w1"));
        assert!(arguments.windows(3).any(|words| words == ["w1", "pull", name]), "{arguments:?}");
    }
    for node in ["-oMARK", "root@w1", QUOTABLE[1]] {
        let arguments = pasted_arguments("table", &row("-oMARK", "-oMARK", node));
        assert!(arguments.windows(3).any(|words| words == ["NODE", "pull", "IMAGE"]), "{arguments:?}");
    }
}

#[test]
fn names_in_a_dump_are_neither_run_nor_taken_for_options() {
    let missing_folder = include_str!("../../testdata/doctor/dumps/missing-folder.json");
    let moved = include_str!("../../testdata/doctor/dumps/one-of-three-moved.json");
    let node_down = include_str!("../../testdata/doctor/dumps/pinned-to-dead-node.json");
    let drained = NO_INGRESS
        .replace("\"Availability\":\"active\"", "\"Availability\":\"drain\"")
        .replace("21474836480", "4194304");
    let places = [
        (missing_folder, "Source"),
        (missing_folder, "Hostname"),
        (moved, "Source"),
        (node_down, "Addr"),
        (&drained, "Hostname"),
        (missing_folder, "Name"),
    ];
    for (dump, key) in places {
        for name in QUOTABLE
            .into_iter()
            .take(if effort::runs_all_named() { QUOTABLE.len() } else { 1 })
            .chain(UNQUOTABLE)
        {
            // The name goes in front of each value, so that values which differ still do.
            let quoted = json!(name).to_string();
            let renamed =
                dump.replace(&format!("\"{key}\":\""), &format!("\"{key}\":{}", &quoted[..quoted.len() - 1]));
            assert_ne!(renamed, dump);
            pasted_arguments("names", &renamed);
        }
    }
}
