//! Text that was copied from a terminal.
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use test_each_file::test_each_path;

use crate::common::{folder, run};

test_each_path! { for ["log", "txt"] in "./tests/testdata/doctor/pasted" as text => is_read }

/// Checks that `doctor` reads a pasted text, also with the spaces, line ends and encoding that it has after a chat on
/// Windows, and with lone carriage returns. Other commands point to `doctor`.
fn is_read([input, expected]: [&Path; 2]) {
    let (file, here) = (input.to_str().expect("the path is text"), Path::new("."));
    let answer = run(here, &["doctor", "--details", file]).stdout;
    assert!(!answer.contains("hunter2"), "{answer}");
    expect_file![expected].assert_eq(&answer);
    let text = fs::read_to_string(input).expect("it is there");
    let lines = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ") + "\r\n");
    let saved: Vec<u8> =
        format!("\u{feff}{}", lines.collect::<String>()).encode_utf16().flat_map(u16::to_le_bytes).collect();
    let folder = folder(&format!("pasted-{}", input.file_stem().unwrap_or_default().display()));
    fs::write(folder.join("saved.txt"), saved).expect("written");
    assert_eq!(run(&folder, &["doctor", "--details", "saved.txt"]).stdout, answer);
    fs::write(folder.join("lone-cr.txt"), text.lines().collect::<Vec<_>>().join("\r")).expect("written");
    assert_eq!(run(&folder, &["doctor", "--details", "lone-cr.txt"]).stdout, answer);
    for command in effort::rows([&["run"][..], &["audit"], &["import"], &["plan", "-c"]]) {
        let refused = run(here, &[command, &[file]].concat());
        assert!(
            refused.code == 2 && refused.stderr.contains("swarm-sim doctor"),
            "{command:?}: {}",
            refused.stderr
        );
    }
}

#[test]
fn json_may_follow_a_prompt_unless_it_is_damaged() {
    let folder = folder("pasted-prompt");
    let doctor = |text: &str| {
        fs::write(folder.join("pasted.txt"), text).expect("written");
        run(&folder, &["doctor", "pasted.txt"])
    };
    let node = r#"{ "ID": "a", "Spec": { "Role": "worker" }, "Description": { "Hostname": "w1" }, "Status": { "State": "down" } }"#;
    for prompt in ["admin@m1:~$", "[root@m1 ~]#"] {
        let ran = doctor(&format!("{prompt} docker node inspect w1\n[\n{node}\n]\n{prompt}\n"));
        assert!(ran.stdout.contains("w1 is Down.") && ran.stdout.contains("were ignored"), "{}", ran.stderr);
        for damaged in [format!("[\n{node},\n{node}"), format!("{node},\n{node}\n]")] {
            assert_eq!(doctor(&format!("{prompt} docker node inspect w1\n{damaged}\n")).code, 2);
        }
    }
}

#[test]
fn a_rejection_counts_until_a_task_has_run_on_its_node() {
    let folder = folder("pasted-rejection");
    let table =
        include_str!("../../testdata/doctor/pasted/one-node-rejects.log").replace("2 minutes", "3 days");
    let later = "abcdefghijkl st_web.6 nginx:latest worker-1 Running Running 2 hours ago\n";
    for (text, verdict) in [(table.clone(), "1 warning"), (table + later, "no problem found")] {
        fs::write(folder.join("pasted.txt"), text).expect("written");
        let answer = run(&folder, &["doctor", "pasted.txt"]).stdout;
        assert!(answer.contains(verdict), "{answer}");
    }
}
