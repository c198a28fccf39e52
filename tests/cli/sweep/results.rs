//! The folder of a sweep: what it holds, and what is checked when it is read.
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use super::file;
use crate::common::{ProgramOutput, command, files, finish, folder, run};

const CRASH: &str = r#"name: crash
params: { t: 10s }
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create -d --name web --replicas 3 nginx" }
  - { at: "${t}", fault: { crash: worker-1 } }
until: 60s
expect: [{ at: 60s, service: web, running: 3 }]
"#;

const STACK: &str = r#"services:
  web: { image: nginx, secrets: [password], env_file: web.env, environment: { TOKEN: "${TOKEN}", A: LEAK-1 } }
secrets:
  password: { file: ../password.txt }
"#;

fn put(folder: &Path, name: &str, text: &str) {
    let path = folder.join(name);
    fs::create_dir_all(path.parent().expect("it is in a folder")).expect("the folder can be made");
    fs::write(path, text).expect("the folder is there");
}

fn with_scenario(name: &str) -> PathBuf {
    let folder = folder(name);
    put(&folder, "s.yaml", CRASH);
    folder
}

fn sweep(folder: &Path, arguments: &str) -> ProgramOutput {
    run(folder, &format!("sweep {arguments}").split(' ').collect::<Vec<_>>())
}

#[track_caller]
fn assert_says(ran: &ProgramOutput, code: i32, remark: &str) {
    assert!(ran.code == code && ran.stderr.contains(remark), "{ran:?}");
}

#[test]
fn results_that_do_not_belong_to_their_shard_are_not_merged() {
    let folder = with_scenario("sweep-foreign");
    put(&folder, "other.yaml", &CRASH.replace("replicas 3", "replicas 4"));
    for (scenario, plan) in [("s.yaml", "p"), ("other.yaml", "q")] {
        sweep(&folder, &format!("{scenario} --seeds 0..6 --plan {plan} --shards 3"));
        for shard in 0..3 {
            assert_eq!(sweep(&folder, &format!("--shard {plan}/shard-000{shard}.json")).code, 0);
        }
    }
    let right = file(&folder, "p/shard-0002.jsonl");
    for (wrong, problem) in [
        (file(&folder, "p/shard-0001.jsonl"), ": line 1 has seed 2 instead of 4"),
        (file(&folder, "q/shard-0002.jsonl"), ": line 1 is from another sweep"),
        (
            right.replace(
                "\"seed\":5,\"parameters\":{},\"hash\":\"",
                "\"seed\":5,\"parameters\":{},\"hash\":\"0",
            ),
            ": line 2 is damaged",
        ),
        (right.replace("\"passed\":true", "\"passed\":false"), ": line 1 is damaged"),
        (right.repeat(2), ": line 3 comes after the last run"),
        (right[..right.len() - 9].to_owned(), " is incomplete"),
    ] {
        put(&folder, "p/shard-0002.jsonl", &wrong);
        let merged = sweep(&folder, "--merge p");
        assert_says(&merged, 2, &format!("p/shard-0002.jsonl{problem}"));
        let help = merged.stderr.lines().last().and_then(|line| line.strip_prefix("help: swarm-sim sweep "));
        let help = help.expect("it says what to run");
        assert_eq!(help.ends_with("--force"), problem != " is incomplete");
        assert_says(&sweep(&folder, help), 0, "");
        assert_eq!(file(&folder, "p/shard-0002.jsonl"), right);
    }
    assert!(sweep(&folder, "--merge p").stdout.starts_with("All 6 runs meet"));
    for name in ["shard-0000.json", "shard-0001.json"] {
        let shard = file(&folder, &format!("p/{name}"));
        put(&folder, &format!("p/{name}"), &file(&folder, &format!("q/{name}")));
        assert_says(&sweep(&folder, "--merge p"), 2, &format!("p/{name} belongs to another sweep"));
        put(&folder, &format!("p/{name}"), &shard);
    }
    assert_says(&sweep(&folder, "--shard p/sweep.json"), 2, "has only a digest");
}

#[test]
fn a_resumed_sweep_discards_rows_that_do_not_belong_only_with_force() {
    let folder = with_scenario("sweep-rows");
    let whole = sweep(&folder, "s.yaml --seeds 0..3 --out o");
    let runs = file(&folder, "o/runs.jsonl");
    let lines: Vec<&str> = runs.split_inclusive('\n').collect();
    for (wrong, remark) in [
        (runs.repeat(2), "line 4 comes after the last run"),
        ([lines[0], lines[0], lines[2]].concat(), "line 2 has seed 0 instead of 1"),
        ([lines[0], lines[1], &lines[2].replace("true", "false")].concat(), "line 3 is damaged"),
    ] {
        put(&folder, "o/runs.jsonl", &wrong);
        assert_says(&sweep(&folder, "s.yaml --seeds 0..3 --out o"), 2, remark);
        assert_eq!(file(&folder, "o/runs.jsonl"), wrong);
        let resumed = sweep(&folder, "s.yaml --seeds 0..3 --out o --force");
        assert_says(&resumed, 0, remark);
        assert_eq!((&resumed.stdout, &file(&folder, "o/runs.jsonl")), (&whole.stdout, &runs));
    }
}

#[test]
fn a_folder_has_one_sweep_at_a_time() {
    let folder = with_scenario("sweep-lock");
    assert_eq!(sweep(&folder, "s.yaml --seeds 0..2 --out o").code, 0);
    let lock = File::options().write(true).open(folder.join("o/.lock")).expect("the sweep has left it");
    lock.lock().expect("the sweep has ended");
    for arguments in
        ["s.yaml --seeds 0..2 --out o", "s.yaml --out o --force", "s.yaml --plan o --force", "--merge o"]
    {
        assert_says(&sweep(&folder, arguments), 2, "o is in use by another sweep");
    }
    lock.unlock().expect("it is locked");
    assert_eq!(sweep(&folder, "s.yaml --seeds 0..2 --out o").code, 0);
}

#[cfg(unix)]
#[test]
fn a_failed_write_stops_the_sweep() {
    let folder = with_scenario("sweep-full");
    sweep(&folder, "s.yaml --seeds 0..5000000 --plan p --shards 1");
    for arguments in ["s.yaml --seeds 0..5000000 --out o", "--shard p/shard-0000.json"] {
        // A limit on the size of files stands in for a full disk. All seeds would take hours.
        let script = format!("trap '' XFSZ; ulimit -f 8; ulimit -t 60; exec \"$0\" sweep {arguments}");
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_swarm-sim")]).current_dir(&folder);
        assert_says(&finish(shell), 2, "cannot write");
    }
    assert!(!folder.join("p/shard-0000.jsonl").exists());
}

/// A stack with a marked value in each place that can hold a secret.
fn with_stack(folder: &Path) {
    put(folder, "shop/stack.yml", STACK);
    put(folder, "shop/web.env", "KEY=LEAK-2\n");
    put(folder, "password.txt", "LEAK-3");
}

fn sweep_stack(folder: &Path, token: &str, arguments: &[&str]) -> ProgramOutput {
    let mut command = command(folder, &[&["sweep", "--seeds", "0..2"], arguments].concat());
    command.env("TOKEN", token).env("HOME", folder);
    finish(command)
}

#[test]
fn only_shards_contain_secrets() {
    let folder = folder("sweep-secrets");
    with_stack(&folder);
    let input = "{ at: 0s, docker: secret create key -, input: LEAK-5 }\n  - { at: 0s, docker";
    put(&folder, "s.yaml", &CRASH.replace("{ at: 0s, docker", input));
    assert_eq!(sweep_stack(&folder, "LEAK-4", &["shop/stack.yml", "--out", "stack"]).code, 0);
    assert_eq!(sweep_stack(&folder, "LEAK-4", &["s.yaml", "--out", "scenario"]).code, 0);
    let planned = sweep_stack(&folder, "LEAK-4", &["shop/stack.yml", "--plan", "plan", "--shards", "1"]);
    assert_says(&planned, 0, "including any secrets");
    assert_eq!(sweep(&folder, "--shard plan/shard-0000.json").code, 0);
    assert_says(&sweep(&folder, "--merge plan"), 0, "Remove them before you share the folder");
    for results in ["stack", "scenario", "plan"].map(|name| folder.join(name)) {
        for name in files(&results) {
            let text =
                String::from_utf8_lossy(&fs::read(results.join(&name)).expect("it is a file")).into_owned();
            // The second is the file of the secret in Base64.
            let has_secret = text.contains("LEAK") || text.contains("TEVBSy0z");
            assert_eq!(has_secret, name == "shard-0000.json", "{name}");
        }
    }
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        let shard = fs::metadata(folder.join("plan/shard-0000.json")).expect("it is there");
        assert_eq!(shard.permissions().mode() & 0o777, 0o600);
    }
}

#[test]
fn a_sweep_resumes_after_a_move_but_not_after_a_change() {
    let folder = folder("sweep-moved");
    let (here, there) = (folder.join("here"), folder.join("deeper/there"));
    with_stack(&here);
    assert_eq!(sweep_stack(&here, "a", &["shop/stack.yml", "--out", "o"]).code, 0);
    let (manifest, runs) = (file(&here, "o/sweep.json"), file(&here, "o/runs.jsonl"));
    fs::create_dir(folder.join("deeper")).expect("it is new");
    fs::rename(&here, &there).expect("it can be moved");
    put(&there, "o/runs.jsonl", runs.split_inclusive('\n').next().expect("a row"));
    assert_says(&sweep_stack(&there, "a", &["./shop/stack.yml", "--out", "o"]), 0, "1 run is done already");
    assert_eq!(sweep_stack(&there, "a", &["shop/stack.yml", "--out", "o"]).code, 0);
    assert_eq!((file(&there, "o/sweep.json"), file(&there, "o/runs.jsonl")), (manifest, runs));

    assert_says(&sweep_stack(&there, "b", &["shop/stack.yml", "--out", "o"]), 2, "runs of another sweep");
    put(&there, "password.txt", "other");
    assert_says(&sweep_stack(&there, "a", &["shop/stack.yml", "--out", "o"]), 2, "runs of another sweep");
}

#[test]
fn a_folder_of_the_first_release_is_run_again() {
    let folder = folder("sweep-released");
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat/fb6fe456");
    // The release wrote the same rows for a sweep on one machine as for a shard.
    put(&folder, "old/sweep.json", &file(&released, "sweep/sweep.json"));
    put(&folder, "old/runs.jsonl", &file(&released, "sweep/shard-0000.jsonl"));
    put(&folder, "s.yaml", &file(&released, "library/worker-failure.yaml"));
    let arguments = "s.yaml --seeds 0..6 --vary settings.heartbeat=2s,5s --out";
    let resumed = sweep(&folder, &format!("{arguments} old"));
    assert_says(
        &resumed,
        1,
        "another version of this program (0.1.0), whose results can differ: running them again",
    );
    assert_eq!(resumed.stdout, sweep(&folder, &format!("{arguments} new")).stdout);
    for name in ["sweep.json", "runs.jsonl", "runs.csv"] {
        assert_eq!(file(&folder, &format!("old/{name}")), file(&folder, &format!("new/{name}")));
    }
}

#[test]
fn a_released_folder_of_a_built_in_scenario_is_run_again_although_its_text_has_changed() {
    let folder = folder("sweep-released-built-in");
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat/fb6fe456");
    let manifest = file(&released, "sweep/sweep.json");
    put(&folder, "old/sweep.json", &manifest.replace("A worker loses power.", "An earlier wording."));
    assert_ne!(file(&folder, "old/sweep.json"), manifest);
    put(&folder, "old/runs.jsonl", &file(&released, "sweep/shard-0000.jsonl"));
    let arguments = "--seeds 0..6 --vary settings.heartbeat=2s,5s --out";
    for other in [format!("worker-crash {arguments} old"), "worker-failure --seeds 0..6 --out old".to_owned()]
    {
        assert_says(&sweep(&folder, &other), 2, "the runs of another sweep");
    }
    let resumed = sweep(&folder, &format!("worker-failure {arguments} old"));
    assert_says(&resumed, 1, "another version of this program (0.1.0)");
    assert_eq!(resumed.stdout, sweep(&folder, &format!("worker-failure {arguments} new")).stdout);
    assert_eq!(file(&folder, "old/runs.jsonl"), file(&folder, "new/runs.jsonl"));
}

#[test]
fn the_time_of_a_fault_can_have_thousands_of_values() {
    let folder = with_scenario("sweep-deep");
    put(&folder, "s.yaml", &CRASH.replace("until: 60s", "until: 12s").replace("at: 60s", "at: 5s"));
    let ran = sweep(&folder, "s.yaml --seeds 0..1 --vary t=10s..11s/1ms --fail-on expectations");
    assert!(ran.stdout.starts_with("All 1001 runs meet"), "{}", ran.stderr);
}

#[test]
fn control_characters_are_escaped_and_paths_are_quoted() {
    let folder = with_scenario("sweep-text");
    put(&folder, "s.yaml", &CRASH.replace("t: 10s", "t: 10s, note: none"));
    let vary = ["--no-strict", "--vary", "note=a\u{1b}[31m<b>,c\nd\u{ffff}", "--vary", "t=10s,59s"];
    let ran =
        run(&folder, &[&["sweep", "s.yaml", "--seeds", "0..2", "--out", "my runs"], &vary[..]].concat());
    assert!(
        ran.stdout.contains("--set $'note=a\\x1b[31m<b>'") && ran.stderr.contains("in 'my runs'"),
        "{ran:?}"
    );
    let charts = ["distribution.svg", "heat-map.svg"].map(|name| file(&folder.join("my runs"), name));
    let page = file(&folder.join("my runs"), "report.html");
    assert!(page.contains("[31m&lt;b&gt;") && !page.contains("[31m<b>"), "{page}");
    for text in charts.iter().chain([&ran.stdout, &page]) {
        assert!(text.contains("c\\nd") && !text.contains(['\u{1b}', '\u{ffff}']), "{text}");
    }
    let planned = run(&folder, &["sweep", "s.yaml", "--plan", "my parts"]).stdout;
    assert!(planned.contains("--shard 'my parts/shard-0000.json'\n"), "{planned}");
    let fatal = run(&folder, &["survive", "s.yaml", "--seeds", "0..1", "--out", "my loss.yaml"]);
    assert_says(&fatal, 0, "`swarm-sim run 'my loss.yaml'` shows");
}

#[test]
fn a_sweep_from_a_pipe_is_named_after_its_scenario() {
    let folder = with_scenario("sweep-pipe");
    let mut command = command(&folder, &["sweep", "-", "--seeds", "0..1"]);
    command.stdin(File::open(folder.join("s.yaml")).expect("it is there"));
    let ran = finish(command);
    assert_says(&ran, 0, "are in sweep-crash\n");
    assert!(ran.stdout.contains("swarm-sim run - --seed 0 < FILE\nThe input came from a pipe"), "{ran:?}");
}

#[test]
fn force_keeps_files_that_no_sweep_has_written() {
    let folder = with_scenario("sweep-force");
    put(&folder, "o/heat-map.svg", "mine");
    assert_says(&sweep(&folder, "s.yaml --seeds 0..2 --out o"), 2, "not from a sweep");
    assert_eq!(files(&folder.join("o")), ["heat-map.svg"]);
    for seeds in ["0..2", "5..7"] {
        assert_eq!(sweep(&folder, &format!("s.yaml --seeds {seeds} --out o --force")).code, 0);
    }
    assert_eq!(file(&folder, "o/heat-map.svg"), "mine");
}

/// Earlier versions wrote no page, so their folders may have another file of that name.
#[test]
fn a_sweep_replaces_only_its_own_page() {
    let folder = with_scenario("sweep-page");
    for (seeds, runs) in [("0..2", ">2 runs<"), ("0..3", ">3 runs<")] {
        let ran = sweep(&folder, &format!("s.yaml --seeds {seeds} --out o"));
        assert_says(&ran, 0, "report written: open o/report.html in a browser\n");
        assert!(file(&folder, "o/report.html").contains(runs));
    }
    put(&folder, "o/report.html", "mine");
    assert_says(&sweep(&folder, "s.yaml --seeds 0..4 --out o"), 0, "o/report.html is not from a sweep");
    assert_eq!(file(&folder, "o/report.html"), "mine");
}

#[test]
fn too_many_runs_are_refused_at_once() {
    let folder = with_scenario("sweep-limits");
    for arguments in [
        "sweep s.yaml --seeds 0..10000000000",
        "sweep --storms --seeds 0..10000000000 --plan p",
        "sweep s.yaml --seeds 0..100000 --vary t=1s..200s",
        "sweep s.yaml --vary t=1s..2000s --vary settings.history=1..2000",
        "survive s.yaml --seeds 0..1000 --orders 1000000",
    ] {
        assert_says(&run(&folder, &arguments.split(' ').collect::<Vec<_>>()), 2, "the maximum number of");
    }
    assert_eq!(files(&folder), ["s.yaml"]);
}
