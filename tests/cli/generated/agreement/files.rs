//! The first two properties on stack files that people have written. `STACK_FILES` names a folder of them.
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::{ELECTION_JITTER, Project, cases, check_all, items, seconds, unconfirmed_figures};
use crate::common::run;

/// The `.yml` files in `STACK_FILES`, or else an example of the project.
fn stack_files() -> Vec<PathBuf> {
    let Some(folder) = std::env::var_os("STACK_FILES") else {
        return vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/blog/docker-stack.yml")];
    };
    let entries = fs::read_dir(folder).expect("STACK_FILES is a folder");
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.expect("it can be listed").path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "yml"));
    files.sort();
    files
}

/// What a single crash does in a storm, beyond the worst case of the audit. The storm has one placement, and repairs the node.
fn beyond_audit(audit: &Value, storm: &Value) -> Vec<String> {
    let mut wrong = Vec::new();
    for failure in items(&storm["findings"]).flat_map(|finding| items(&finding["services"])) {
        let service = &failure["service"];
        let of_service = || cases(audit).map(|(_, case)| case).filter(|case| case["service"] == *service);
        let loses_data = of_service().any(|case| case["harm"] == "data-lost");
        if failure["loses_data"] == true && !loses_data {
            wrong.push(format!("only the storm says that {service} loses its data"));
        }
        let downtime = seconds(&failure["downtime_ns"]).expect("a time");
        let covers = |case: &Value| {
            let is_outage =
                case["event"] == "loss" && case["harm"] == "down" && case["registry_away"] == false;
            is_outage && seconds(&case["lasts"]).is_none_or(|worst| downtime <= worst + ELECTION_JITTER)
        };
        // The audit reports the loss of data instead of a short outage that comes with it.
        if downtime > 0.0 && !loses_data && !of_service().any(covers) {
            wrong.push(format!("only the storm says that {service} is down for {downtime} s"));
        }
    }
    wrong
}

#[test]
fn audits_and_storms_of_stack_files_agree_with_each_other_and_with_longer_runs() {
    let files = stack_files();
    check_all(0..files.len() as u64, |index| {
        let file = &files[usize::try_from(index).expect("there are few files")];
        let project = Project::with_text("file", index, &fs::read_to_string(file).expect("it is text"));
        let [audit, storm] =
            ["audit shop.yml --scenarios runs", "storm shop.yml --faults crash --at-once 1 --runs 16"].map(
                |line| {
                    let ran =
                        run(&project.folder, &format!("{line} --format json").split(' ').collect::<Vec<_>>());
                    (ran.code != 2)
                        .then(|| serde_json::from_str::<Value>(&ran.stdout).expect("the output is JSON"))
                },
            );
        let wrong = match (audit, storm) {
            (Some(audit), Some(storm)) => {
                [beyond_audit(&audit, &storm), unconfirmed_figures(&project, &audit, &storm)].concat()
            }
            // An audit also refuses a stack that has only jobs, or of which no task can start.
            (None, _) => Vec::new(),
            (Some(_), None) => vec!["only the storm refuses it".to_owned()],
        };
        project.finish(wrong.iter().map(|line| format!("{}: {line}", file.display())).collect())
    });
}
