//! No file is lost in silence, and a closed pipe does not change the verdict.
#[cfg(unix)]
mod failed_writes;
#[cfg(unix)]
mod signals;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use crate::common::{command, files, folder, run, scenario};

const PASSING: &str = "{ at: 9s, service: web, running: 4 }";
const FAILING: &str = "{ at: 9s, service: web, running: 5 }";

/// A folder with the scenario `s.yaml`.
fn with_scenario(name: &str, expectation: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("s.yaml"), scenario(expectation)).expect("written");
    folder
}

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).expect("the file exists")
}

#[test]
fn a_closed_pipe_keeps_the_verdict() {
    let folder = with_scenario("closed-pipe", FAILING);
    fs::write(folder.join("stack.yml"), "services: {web: {image: nginx}}").expect("written");
    for (line, code) in [
        ("run s.yaml", 1),
        ("run s.yaml --format json", 1),
        ("run s.yaml --trace - --json result.json", 1),
        ("test s.yaml", 1),
        ("plan -c stack.yml --workers 0 --managers 1 --fail-on change", 1),
        ("list", 0),
    ] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let status = command(&folder, &words(line)).stdout(writer).stderr(Stdio::null()).status();
        assert_eq!(status.expect("it runs").code(), Some(code), "{line}");
    }
    assert!(folder.join("result.json").exists());
}

#[test]
fn two_outputs_cannot_have_one_path() {
    let folder = with_scenario("one-path", PASSING);
    fs::create_dir(folder.join("out")).expect("created");
    for flags in [
        "--trace f --perfetto f",
        "--json ./f --trace out/../f",
        "--json out/metrics.json --report out",
        "--trace f --report f",
    ] {
        let ran = run(&folder, &words(&format!("run s.yaml --force {flags}")));
        assert!(ran.code == 2 && ran.stderr.contains("would both write"), "{flags}: {ran:?}");
    }
    assert_eq!((files(&folder), files(&folder.join("out")).len()), (vec!["out".into(), "s.yaml".into()], 0));
}

#[test]
fn no_output_replaces_an_input() {
    let folder = folder("inputs-stay");
    let inputs = [
        (
            "s.yaml",
            "{name: s, cluster: {managers: 1}, timeline: [{at: 0s, docker: stack deploy -c stack.yml s}]}",
        ),
        ("stack.yml", "services: {web: {image: nginx, env_file: metrics.txt}}"),
        ("metrics.txt", "A=1"),
    ];
    inputs.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("written"));
    for line in [
        "run s.yaml --trace stack.yml",
        "run s.yaml --report .",
        "run stack.yml --json ./metrics.txt",
        "survive s.yaml --seeds 0..1 --out stack.yml",
    ] {
        let ran = run(&folder, &words(&format!("{line} --force")));
        assert!(ran.code == 2 && ran.stderr.contains("is an input of this command"), "{line}: {ran:?}");
    }
    inputs.iter().for_each(|(name, text)| assert_eq!(read(&folder.join(name)), *text));
}

#[test]
fn files_of_the_user_stay() {
    let folder = with_scenario("own-files-stay", PASSING);
    let of_user = ["f.partial", "requests.svg"];
    of_user.iter().for_each(|name| fs::write(folder.join(name), "mine").expect("written"));
    // The second run finds a report in the folder.
    for _ in 0..2 {
        assert_eq!(run(&folder, &words("run s.yaml --trace f --report . --force")).code, 0);
        of_user.iter().for_each(|name| assert_eq!(read(&folder.join(name)), "mine"));
    }
}

#[cfg(target_os = "linux")]
#[test]
fn what_a_killed_run_has_left_does_not_block_a_report() {
    let folder = with_scenario("killed-report", PASSING);
    fs::create_dir(folder.join("out")).expect("created");
    for name in ["out/swarm-sim-17-0.partial", "out/report.html.partial"] {
        fs::write(folder.join(name), "half").expect("written");
        assert_eq!(run(&folder, &words("run s.yaml --report out")).code, 0, "{name}");
    }
    assert!(!folder.join("out/swarm-sim-17-0.partial").exists());
    fs::write(folder.join("out/thesis.partial"), "mine").expect("written");
    assert_eq!(run(&folder, &words("run s.yaml --report out")).code, 2);
}

#[cfg(unix)]
#[test]
fn only_regular_files_of_a_folder_are_read() {
    let folder = with_scenario("pipe-in-folder", PASSING);
    let made = std::process::Command::new("mkfifo").arg(folder.join("pipe.yaml")).status();
    assert!(made.expect("mkfifo runs").success());
    let ran = run(&folder, &["test", "."]);
    assert!(ran.code == 0 && ran.stderr.contains("pipe.yaml"), "{ran:?}");
}

#[test]
fn an_images_file_may_be_utf_16_or_json() {
    let folder = folder("images-encodings");
    fs::write(folder.join("stack.yml"), "services: {web: {image: app}}").expect("written");
    let plan = |images: Vec<u8>| {
        fs::write(folder.join("images"), images).expect("written");
        let ran = run(&folder, &words("plan -c stack.yml --managers 1 --workers 0 --images images"));
        assert_eq!(ran.stderr, "");
        ran.stdout
    };
    let text = "images: {app: {start: 17s}}\n";
    let expected = plan(text.into());
    assert_ne!(plan("images: {}".into()), expected);
    assert_eq!(plan(format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()), expected);
    assert_eq!(plan(r#"{"images": {"app": {"start": "17s"}}}"#.into()), expected);
}

#[test]
fn a_failed_command_is_reported_with_its_errors() {
    let folder = folder("failed-deployment");
    let stack = "{services: {api: {image: api, secrets: [password]}}, secrets: {password: {external: true}}}";
    let timeline = format!(
        "[{{at: 0s, docker: stack deploy -c - shop, input: '{stack}'}}, {{at: 1s, docker: service rm a b}}]"
    );
    fs::write(folder.join("s.yaml"), format!("{{name: s, cluster: {{managers: 1}}, timeline: {timeline}}}"))
        .expect("written");
    let ran = run(&folder, &["run", "s.yaml"]);
    let errors: Vec<&str> = ran
        .stdout
        .lines()
        .filter_map(|line| line.strip_prefix("  s.yaml:1: a docker command failed: "))
        .collect();
    assert_eq!(
        errors,
        [
            "service api: secret not found: password",
            "Error response from daemon: service a not found; Error response from daemon: service b not found"
        ]
    );
}

#[test]
fn control_characters_of_input_are_escaped() {
    let folder = folder("control-characters");
    let scenario = r#"{name: s, about: "a\rb\n", cluster: {managers: 1},
        expect: [{at: 1s, cluster: {ready: 1}, because: "c\e[2J"}]}"#;
    fs::write(folder.join("s.yaml"), scenario).expect("written");
    let ran = run(&folder, &["run", "s.yaml"]);
    assert!(ran.stdout.starts_with("s: a b") && ran.stdout.contains(r"c\u001b[2J"), "{ran:?}");
}

#[test]
fn a_trace_can_go_into_the_folder_of_the_report() {
    let folder = with_scenario("trace-in-report", PASSING);
    fs::create_dir(folder.join("out")).expect("created");
    let ran = run(&folder, &words("run s.yaml --report out --trace out/trace"));
    assert!(ran.code == 0 && folder.join("out/trace").exists(), "{ran:?}");
}

#[test]
fn a_sweep_keeps_files_that_are_only_named_like_its_results() {
    let folder = with_scenario("foreign-shards", PASSING);
    for (name, code) in [("shard-0007.jsonl", 2), ("runs.jsonl", 0)] {
        fs::write(folder.join(name), "mine").expect("written");
        assert_eq!(run(&folder, &words("sweep s.yaml --seeds 0..1 --plan . --force")).code, code);
        assert_eq!(read(&folder.join(name)), "mine");
        fs::remove_file(folder.join(name)).expect("removed");
    }
    fs::copy(folder.join("shard-0000.json"), folder.join("job.jsonl")).expect("copied");
    assert_eq!(run(&folder, &words("sweep --shard job.jsonl")).code, 2);
    assert_eq!(read(&folder.join("job.jsonl")), read(&folder.join("shard-0000.json")));
}

#[test]
fn paths_in_printed_commands_are_single_words_and_no_flags() {
    let folder = with_scenario("printed-paths", PASSING);
    fs::copy(folder.join("s.yaml"), folder.join("a;b.yaml")).expect("copied");
    assert!(run(&folder, &words("learn a;b.yaml")).stderr.contains("`swarm-sim shell 'a;b.yaml'`"));
    assert!(run(&folder, &words("sweep s.yaml --seeds 0..1 --plan=-p")).stdout.contains("--merge ./-p\n"));
}

#[test]
fn the_command_that_fetches_a_branch_quotes_it() {
    let folder = folder("printed-branch");
    fs::write(folder.join("s.yml"), "services: {web: {image: nginx}}").expect("written");
    std::process::Command::new("git").args(["init", "-q"]).current_dir(&folder).status().expect("git runs");
    let ran = run(&folder, &words("plan s.yml --was git:origin/a;b"));
    assert!(ran.stderr.contains("`git fetch origin 'a;b:refs/remotes/origin/a;b'`"), "{ran:?}");
}
