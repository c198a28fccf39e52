//! The section "Story" of reports: one scenario and its expected text for each kind of event.
use std::path::Path;

use crate::common::{folder, run, section};
use expect_test::expect_file;
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "./tests/testdata/story" => a_story_tells_causes_that_are_true }

fn a_story_tells_causes_that_are_true([file, expected]: [&Path; 2]) {
    expect_file![expected].assert_eq(&section("Story", file, run));
}

#[test]
fn a_task_can_end_after_the_one_that_replaces_it_was_created() {
    let file = "scenarios/testdata/control/two-jobs-orchestrators.yaml";
    let story = section("Story", &Path::new(env!("CARGO_MANIFEST_DIR")).join(file), run);
    assert!(story.contains(" is complete"), "{story}");
}

#[test]
fn a_manager_does_not_join_again_because_it_was_removed() {
    let file = folder("story-rejoin").join("rejoin.yaml");
    let scenario = "name: rejoin\ncluster: { managers: 3, workers: 2 }\nuntil: 100s
timeline: [{ at: 20s, on: manager-1, docker: swarm init --force-new-cluster }]";
    std::fs::write(&file, scenario).expect("the folder is writable");
    let story = section("Story", &file, run);
    let joins: Vec<&str> = story.lines().filter(|line| line.contains("is now a Raft member")).collect();
    assert!(!joins.is_empty() && joins.iter().all(|line| !line.contains("because")), "{story}");
}

/// The cut is two faults, one for each link. The second election follows from its repair.
#[test]
fn a_cut_has_one_name_and_only_time_without_a_leader_counts() {
    let report = run(&folder("story-one-cut"), &["run", "zone-partition", "--no-advice"]).stdout;
    assert_eq!(
        report.matches("between az1 and").count(),
        report.matches("between az1 and [az2, az3]").count()
    );
    let rows = report.lines().filter(|line| line.trim_start().starts_with("time without a leader"));
    let rows: Vec<String> = rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
    let expected = [
        "time without a leader cut between az1 and [az2, az3] at 60 s, m2 12.361 s",
        "time without a leader recovery of the network between az1 and [az2, az3] at 180 s, m3 31.209 s",
    ];
    assert_eq!(rows, expected);
}

#[test]
fn requests_lost_in_a_crash_loop_need_no_line_for_each_address() {
    let folder = folder("story-loop-addresses");
    let scenario = r#"
name: loop
cluster: { managers: 3, workers: 5 }
images: { app: { exit: { code: 1, after: 1s } } }
timeline:
  - { at: 0s, docker: service create -d --name web -p 80:80 app }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [worker-1], rate: 1/s, for: 20m } }
"#;
    std::fs::write(folder.join("loop.yaml"), scenario).expect("the folder is writable");
    let report = run(&folder, &["run", "loop.yaml", "--no-advice", "--no-tie-check"]).stdout;
    let lines = report.lines().filter(|line| line.contains(" s ") && line.contains("is gone, but"));
    assert_eq!(lines.count(), 1, "{report}");
}
