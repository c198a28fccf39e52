//! What a command replaces and removes of its earlier outputs.
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use expect_test::expect;

use crate::common::{command, files, folder, run, scenario};
use crate::released::stored;

/// A scenario that one crash breaks.
fn fragile(name: &str) -> String {
    format!(
        "name: {name}\ncluster: {{ managers: 1, workers: 1 }}\ntimeline:\n  \
         - {{ at: 0s, docker: service create -d --name web --constraint node.role==worker nginx }}\n\
         expect:\n  - {{ always: [10s, 60s], service: web, alive: 1 }}\n"
    )
}

fn with_files(name: &str, inputs: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    inputs.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("written"));
    folder
}

fn code(folder: &Path, line: &str) -> i32 {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    assert!(ran.code < 2, "{line}: {}", ran.stderr);
    ran.code
}

#[test]
fn a_search_removes_only_the_unedited_counterexamples_of_its_own_input() {
    let folder = with_files("receipts-storm", &[("a.yaml", &fragile("a")), ("b.yaml", &fragile("b"))]);
    let storms = folder.join("storms");
    let search = |file: &str| code(&folder, &format!("storm {file} --faults crash --runs 4"));
    assert_eq!([search("a.yaml"), search("b.yaml")], [1, 1]);
    fs::copy(storms.join("1-a.yaml"), storms.join("2-a.yaml")).expect("copied");
    let edited = fs::read_to_string(storms.join("1-b.yaml")).expect("read").replace("60s", "61s");
    fs::write(storms.join("1-b.yaml"), &edited).expect("written");
    assert_eq!(files(&storms), ["1-a.yaml", "1-b.yaml", "2-a.yaml"]);

    // The whole project moves, Git changes its line ends, and both bugs are fixed.
    let moved = crate::common::folder("receipts-storm-moved");
    fs::rename(&folder, &moved).expect("moved");
    let saved = moved.join("storms/1-a.yaml");
    fs::write(&saved, fs::read_to_string(&saved).expect("read").replace('\n', "\r\n")).expect("written");
    for name in ["a", "b"] {
        fs::write(moved.join(format!("{name}.yaml")), fragile(name).replace("alive: 1", "alive: { max: 2 }"))
            .expect("written");
        assert_eq!(code(&moved, &format!("storm ./{name}.yaml --faults crash --runs 4")), 0);
    }
    assert_eq!(files(&moved.join("storms")), ["1-b.yaml", "2-a.yaml"]);
}

#[test]
fn a_search_tells_its_finding_even_if_an_edited_file_is_in_the_way() {
    let folder = with_files("receipts-in-the-way", &[("a.yaml", &fragile("a"))]);
    code(&folder, "storm a.yaml --faults crash --runs 4");
    let saved = folder.join("storms/1-a.yaml");
    fs::write(&saved, fs::read_to_string(&saved).expect("read").replace("60s", "61s")).expect("written");
    let ran = run(&folder, &["storm", "a.yaml", "--faults", "crash", "--runs", "4"]);
    assert!(ran.code == 2 && ran.stdout.contains("One fault is enough"), "{ran:?}");
    expect![[r#"
        error: storms/1-a.yaml has been edited since it was written
        help: rename it to keep it, or use --force to replace it
    "#]]
    .assert_eq(&ran.stderr);
}

#[test]
fn a_command_does_not_replace_what_another_has_written() {
    let folder = with_files("receipts-other", &[("a.yaml", &fragile("a"))]);
    code(&folder, "survive a.yaml --seeds 0..1 --out dump.json");
    let ran = run(&folder, &["dump", "-o", "dump.json"]);
    expect![[r#"
        error: dump.json was written by `swarm-sim survive`, not by `swarm-sim dump`
        help: rename it to keep it, or use --force to replace it
    "#]]
    .assert_eq(&ran.stderr);
}

#[test]
fn commands_run_again_over_the_outputs_of_the_last_release_after_an_edit_of_their_input() {
    let folder = stored("c45a4c64", "outputs");
    for (file, old, new) in [("small.yaml", "rate: 5/s", "rate: 4/s"), ("web.yml", "8080:80", "8081:80")] {
        let text = fs::read_to_string(folder.join(file)).expect("read");
        assert!(text.contains(old));
        if file == "small.yaml" {
            code(&folder, "sweep small.yaml --seeds 0..4 --vary replicas=2,3 --out outputs/sweep");
        }
        fs::write(folder.join(file), text.replace(old, new)).expect("written");
    }
    let table = fs::read_to_string(folder.join("outputs/report/services.csv")).expect("read") + "My notes.\n";
    fs::write(folder.join("outputs/report/services.csv"), &table).expect("written");
    let counterexample = fs::read_to_string(folder.join("outputs/storm/1-small.yaml")).expect("read");

    for line in [
        "run small.yaml --report outputs/report",
        "storm small.yaml --faults crash --runs 20 --out outputs/storm",
        "audit web.yml --managers 1 --workers 1 --scenarios outputs/audit",
        "plan -c web-next.yml --was web.yml --stack shop --managers 1 --workers 1 --scenarios outputs/plan",
        "size web.yml --managers 1 --workers 1 --keep 50% --scenarios outputs/size",
    ] {
        for _ in 0..2 {
            let mut program = command(&folder, &line.split(' ').collect::<Vec<_>>());
            program.env("XDG_DATA_HOME", folder.join("home"));
            let ran = crate::common::finish(program);
            assert!(ran.code < 2, "{line}: {}", ran.stderr);
        }
    }
    let copies = folder.join("home/swarm-sim/replaced");
    let kept = files(&copies)
        .iter()
        .find_map(|number| fs::read_to_string(copies.join(number).join("services.csv")).ok());
    assert_eq!(kept, Some(table));
    // Nothing tells whether a scenario of that version has been edited.
    assert_eq!(files(&folder.join("outputs/storm")), ["1-small.yaml", "1-small.yaml.old"]);
    assert_eq!(
        fs::read_to_string(folder.join("outputs/storm/1-small.yaml.old")).expect("read"),
        counterexample
    );
    assert!(fs::read_to_string(folder.join("outputs/storm/1-small.yaml")).expect("read").contains("4/s"));
}

#[test]
fn updates_at_the_same_time_keep_all_pins_and_the_comments() {
    let folder = with_files(
        "receipts-pins",
        &[("hashes.txt", "# Pinned for the audit.\r\ns0 7 0\r\n\r\n# The end.\r\n")],
    );
    let names: Vec<String> = (0..12).map(|number| format!("s{number}.yaml")).collect();
    for name in &names {
        let text = scenario("{ at: 40s, service: web, running: 4 }")
            .replace("small", name.trim_end_matches(".yaml"));
        fs::write(folder.join(name), text).expect("written");
    }
    let start = |name: &String| {
        command(&folder, &["test", "--update", name]).stdout(Stdio::null()).stderr(Stdio::null()).spawn()
    };
    let updates: Vec<_> = names.iter().map(start).collect();
    for update in updates {
        assert!(update.expect("it starts").wait().expect("it ends").success());
    }

    let pins = fs::read_to_string(folder.join("hashes.txt")).expect("read");
    assert_eq!(pins.lines().filter(|line| line.starts_with('s')).count(), 12, "{pins}");
    assert!(pins.contains("# Pinned for the audit.\ns0 7 ") && pins.ends_with("\n\n# The end.\n"), "{pins}");
    assert_eq!(code(&folder, "test ."), 0);
}
