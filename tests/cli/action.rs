//! The scripts of `action.yml`, in a scratch repository and with a stand-in for GitHub's client.
use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::common::{ProgramOutput, finish, folder};

/// Logs its arguments, keeps the comment, and answers from the files `comments`, `read-only` and `release`.
const GH: &str = r#"#!/usr/bin/env bash
echo "$*" >>"$RUNNER_TEMP/calls"
echo "$GH_HOST $GH_ENTERPRISE_TOKEN" >"$RUNNER_TEMP/host"
case "$*" in
"api user"*) exit 1 ;;
*--paginate*) cat "$RUNNER_TEMP/comments" ;;
*/commits/*) echo "$2" ;;
*body=@*) [ ! -e "$RUNNER_TEMP/read-only" ] && last=${*: -1} && cp "${last#body=@}" "$RUNNER_TEMP/comment" ;;
"release download"*) cp "$RUNNER_TEMP"/release/* . ;;
esac
"#;
const STACK: &str = "services:\n  web:\n    image: shop/web:1\n";

/// A runner. Its temporary folder is the folder of the test.
struct Runner(PathBuf);

impl Runner {
    fn new(name: &str) -> Self {
        let runner = Runner(folder(name));
        fs::create_dir(runner.0.join("bin")).expect("created");
        symlink(env!("CARGO_BIN_EXE_swarm-sim"), runner.0.join("bin/swarm-sim")).expect("linked");
        runner.write("bin/gh", GH);
        fs::set_permissions(runner.0.join("bin/gh"), fs::Permissions::from_mode(0o755)).expect("set");
        runner.write("comments", "");
        runner
    }

    /// With a shallow checkout of a change that has not fetched its base.
    fn with_change(name: &str, stack: &str) -> Self {
        let runner = Runner::new(name);
        runner.write("old.yml", STACK);
        runner.write("new.yml", stack);
        runner.shell(
            "git init -q -b main origin && cd origin && mkdir stacks
            commit() { cp ../$1 stacks/shop.yml; git add .; git -c user.name=a -c user.email=a@example.com commit -qm $1; }
            commit old.yml && git checkout -qb change && commit new.yml
            git clone -q --depth 1 file://$PWD ../checkout",
        );
        runner
    }

    fn shell(&self, script: &str) {
        let mut command = Command::new("bash");
        command.args(["-ec", script]).current_dir(&self.0);
        let ran = finish(command);
        assert_eq!(ran.code, 0, "{}", ran.stderr);
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).expect("written");
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).unwrap_or_default()
    }

    fn script(&self, name: &str) -> Command {
        for file in ["calls", "comment", "output", "summary"] {
            self.write(file, "");
        }
        let mut command = Command::new("bash");
        command.arg(Path::new(env!("CARGO_MANIFEST_DIR")).join("tools/action").join(name));
        command
            .env("PATH", format!("{}/bin:{}", self.0.display(), std::env::var("PATH").unwrap_or_default()));
        command.env("RUNNER_TEMP", &self.0).env("SWARM_SIM_FOLDER", &self.0);
        command
            .env("GITHUB_OUTPUT", self.0.join("output"))
            .env("GITHUB_STEP_SUMMARY", self.0.join("summary"));
        command.envs([("GITHUB_REPOSITORY", "shop/stacks"), ("GH_TOKEN", "hunter2")]);
        command
            .envs([("GITHUB_EVENT_NAME", "pull_request"), ("GITHUB_BASE_REF", "main")])
            .env_remove("GITHUB_SHA");
        command
    }

    fn plan(&self, inputs: &[(&str, &str)]) -> ProgramOutput {
        finish(self.plan_command(inputs))
    }

    fn plan_command(&self, inputs: &[(&str, &str)]) -> Command {
        let defaults = [
            ("FILES", "stacks/*.yml"),
            ("ARGUMENTS", "--workers 2"),
            ("BASE", "main"),
            ("FAIL_ON", "new"),
            ("SARIF", "false"),
            ("PULL_REQUEST", "7"),
        ];
        let mut command = self.script("plan");
        command.envs(defaults.iter().chain(inputs).map(|(name, value)| (format!("SWARM_SIM_{name}"), value)));
        command.current_dir(self.0.join("checkout"));
        command
    }

    /// Runs a copy of the script in an action of version 9.9.9.
    fn download(&self, reference: &str) -> ProgramOutput {
        let original = self.script("install");
        fs::create_dir_all(self.0.join("action/tools/action")).expect("created");
        let copy = self.0.join("action/tools/action/install");
        fs::copy(original.get_args().next().expect("it runs a script"), &copy).expect("copied");
        let script = Path::new(original.get_args().next().expect("it runs a script"));
        fs::copy(script.with_file_name("host.sh"), copy.with_file_name("host.sh")).expect("copied");
        self.write("action/Cargo.toml", "version = \"9.9.9\"\n");
        let mut command = Command::new("bash");
        command
            .arg(copy)
            .arg("download")
            .envs(original.get_envs().filter_map(|(name, value)| Some((name, value?))));
        command.envs([("RUNNER_OS", "Linux"), ("RUNNER_ARCH", "X64")]);
        command.envs([("SWARM_SIM_REPOSITORY", "tools/swarm-sim"), ("SWARM_SIM_REF", reference)]);
        finish(command)
    }
}

#[test]
fn the_action_comments_once_and_then_updates_its_own_comment() {
    let runner = Runner::with_change("action-comment", &STACK.replace("web:1", "web:2${GH_TOKEN}"));
    let ran = runner.plan(&[("SARIF", "true")]);
    let comment = runner.read("comment");
    assert!(
        ran.code == 0 && comment.contains("shop/web:2") && !comment.contains("hunter2"),
        "{ran:?}\n{comment}"
    );
    assert!(runner.read("calls").contains("POST repos/shop/stacks/issues/7/comments"));
    let output = runner.read("output");
    let sarif = output.lines().find_map(|line| line.strip_prefix("sarif=")).expect("it is an output");
    assert!(runner.read(sarif).contains("\"runs\""));

    let mark = comment.lines().next().expect("it has a mark");
    runner.write(
        "comments",
        &format!("1\tann\tUser\t{mark}\n2\tci[bot]\tBot\tother\n3\tci[bot]\tBot\t{mark}\n"),
    );
    runner.plan(&[]);
    let calls = runner.read("calls");
    assert!(
        calls.contains("PATCH repos/shop/stacks/issues/comments/3 ") && !calls.contains("POST"),
        "{calls}"
    );
}

#[test]
fn the_action_reports_problems_and_errors_even_if_it_cannot_comment() {
    let runner = Runner::with_change("action-failures", &format!("{STACK}    port: 80\n"));
    let ran = runner.plan(&[]);
    assert!(ran.code > 0 && runner.read("comment").contains("port"), "{ran:?}");

    assert_eq!(runner.plan(&[("BASE", "gone")]).code, 2);
    assert!(runner.read("comment").contains("could not make a plan"));

    runner.write("read-only", "");
    let ran = runner.plan(&[("FILES", "$(touch ran) stacks/shop.yml")]);
    assert!(
        ran.stdout.contains("only in the summary") && runner.read("summary").contains("swarm-sim"),
        "{ran:?}"
    );
    assert!(!runner.0.join("checkout/ran").exists());
}

#[test]
fn the_action_takes_only_its_own_release_with_the_right_checksum() {
    let runner = Runner::new("action-download");
    runner.shell(
        "name=swarm-sim-9.9.9-x86_64-unknown-linux-gnu; mkdir release $name
        printf '#!/bin/sh\\n' >$name/swarm-sim; chmod +x $name/swarm-sim; tar -czf release/$name.tar.gz $name
        cd release; { sha256sum swarm* || shasum -a 256 swarm*; } >SHA256SUMS",
    );
    let program = runner.0.join("swarm-sim/bin/swarm-sim");
    assert!(runner.download("main").stdout.contains("main is not the release v9.9.9"));
    let key = runner.read("output");
    assert!(key.contains("key=swarm-sim-9.9.9-") && !program.exists(), "{key}");
    runner.write("action/changed.rs", "fn main() {}");
    runner.download("main");
    assert_ne!(runner.read("output"), key);

    let sums = runner.read("release/SHA256SUMS");
    runner.write("release/SHA256SUMS", &format!("0{sums}"));
    assert!(runner.download("v9.9.9").stdout.contains("wrong checksum") && !program.exists());
    runner.write("release/SHA256SUMS", &sums);
    let ran = runner.download("v9.9.9");
    assert!(program.exists() && !runner.read("output").contains("key="), "{ran:?}");
}

#[test]
fn the_action_is_silent_about_what_others_have_merged() {
    let runner = Runner::with_change("action-moved", &format!("# A comment\n{STACK}"));
    runner.shell(
        "cd origin; git config user.name a; git config user.email a@example.com
        git checkout -qb merge main; git merge -q --no-ff change -m merge; git checkout -q main
        sed s/web:1/web:2/ ../old.yml >stacks/shop.yml; git commit -qam other; git tag deployed",
    );
    for branch in ["change", "merge"] {
        runner.shell(&format!(
            "rm -rf checkout; git clone -q --depth 1 -b {branch} file://$PWD/origin checkout"
        ));
        let ran = runner.plan(&[]);
        assert!(
            runner.read("summary").contains("nothing changes") && runner.read("comment").is_empty(),
            "{ran:?}"
        );
    }
    runner.plan(&[("BASE", "deployed")]);
    let comment = runner.read("comment");
    assert!(comment.contains("web:2"), "{comment}");
    runner
        .write("comments", &format!("3\tci[bot]\tBot\t{}\n", comment.lines().next().expect("it has a mark")));
    runner.plan(&[]);
    assert!(runner.read("comment").contains("nothing changes"));
}

#[test]
fn the_action_reads_quotes_and_patterns_as_a_shell_does() {
    let runner = Runner::with_change("action-inputs", &STACK.replace("web:1", "web:2"));
    let arguments = "--stack \"store\"\n--render 'sed s/shop/mall/ \"$1\"'";
    let ran = runner.plan(&[("FILES", "stacks/*.{yml,yaml}"), ("ARGUMENTS", arguments)]);
    let comment = runner.read("comment");
    assert!(comment.contains("### store:") && comment.contains("mall/web:2"), "{ran:?}");
    assert_eq!(runner.plan(&[("FILES", "*.yaml")]).code, 2);
    assert!(runner.plan(&[("ARGUMENTS", "--stack 'a")]).stderr.contains("Close the quote"));
}

#[test]
fn the_action_needs_no_base_if_its_arguments_say_what_is_deployed() {
    let runner = Runner::with_change("action-cluster", &STACK.replace("web:1", "web:2"));
    let dump = Path::new(env!("CARGO_MANIFEST_DIR")).join("examples/pending-tasks.json");
    fs::copy(dump, runner.0.join("dump.json")).expect("copied");
    for arguments in ["--cluster ../dump.json", "--cluster=../dump.json", "--was ../old.yml"] {
        let ran = runner.plan(&[("ARGUMENTS", arguments), ("BASE", ""), ("FAIL_ON", "never")]);
        assert!(ran.code == 0 && runner.read("comment").contains("### shop"), "{ran:?}");
    }
}

#[test]
fn each_plan_of_a_job_has_its_own_category_in_code_scanning() {
    let runner = Runner::with_change("action-category", &format!("# A comment\n{STACK}"));
    let category = |input| {
        runner.plan(&[("SARIF", "true"), input]);
        let output = runner.read("output");
        output.lines().find_map(|line| line.strip_prefix("category=")).expect("it is an output").to_owned()
    };
    assert_ne!(category(("ARGUMENTS", "--stack a")), category(("ARGUMENTS", "--stack b")));
    assert_eq!(category(("CATEGORY", "staging")), "staging");
}

#[test]
fn on_an_enterprise_server_the_token_goes_to_that_server_and_not_to_the_stack() {
    let runner =
        Runner::with_change("action-enterprise", &STACK.replace("web:1", "web:2${GH_ENTERPRISE_TOKEN}"));
    let mut command = runner.plan_command(&[]);
    command.env("GITHUB_SERVER_URL", "https://github.shop.example/");
    assert_eq!(finish(command).code, 0);
    assert_eq!(runner.read("host"), "github.shop.example hunter2\n");
    assert!(runner.read("comment").contains("shop/web:2") && !runner.read("comment").contains("hunter2"));
}

#[test]
fn without_a_token_the_plan_is_in_the_summary_and_decides_the_job() {
    let runner = Runner::with_change("action-no-token", &STACK.replace("web:1", "web:2"));
    let mut command = runner.plan_command(&[]);
    command.env("GH_TOKEN", "");
    let ran = finish(command);
    assert!(ran.code == 0 && ran.stdout.contains("the input 'token' is empty"), "{ran:?}");
    assert!(runner.read("summary").contains("shop/web:2") && runner.read("calls").is_empty());
}

#[test]
fn a_merge_queue_compares_with_the_base_of_its_group() {
    let action =
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("action.yml")).expect("it exists");
    assert!(action.contains("github.base_ref || github.event.merge_group.base_sha || github.event.before"));

    let runner = Runner::with_change("action-merge-queue", &STACK.replace("web:1", "web:2"));
    runner.shell("git -C origin rev-parse main >base");
    let mut command = runner.plan_command(&[("BASE", runner.read("base").trim()), ("PULL_REQUEST", "")]);
    command.env("GITHUB_EVENT_NAME", "merge_group").env("GITHUB_BASE_REF", "");
    let ran = finish(command);
    assert!(ran.code == 0 && runner.read("summary").contains("shop/web:2"), "{ran:?}");
    assert_eq!(runner.read("calls"), "");
}

fn test_suite(runner: &Runner, arguments: &str) -> ProgramOutput {
    let mut command = runner.script("test");
    command.env("SWARM_SIM_TEST", arguments).current_dir(&runner.0);
    finish(command)
}

#[test]
fn the_action_marks_the_line_that_fails_in_a_suite() {
    let runner = Runner::new("action-suite");
    fs::create_dir(runner.0.join("my suite")).expect("created");
    let base = "cluster: { managers: 1 }\ntimeline: [{ at: 0s, docker: service create --name web nginx }]\n\
                expect:\n  - { at: 9s, service: web, running: 1, because: \"100%\" }\n";
    runner.write("my suite/base.yaml", base);
    runner.write("my suite/calm.yaml", "extends: base.yaml\n");
    runner.write(
        "my suite/scaled.yaml",
        "extends: base.yaml\ntimeline: [{ at: 1s, docker: service scale web=2 }]\n",
    );

    let ran = test_suite(&runner, "'my suite' --seeds 0..3");
    let marks: Vec<&str> = ran.stdout.lines().filter(|line| line.starts_with("::error")).collect();
    assert_eq!((ran.code, marks.len()), (1, 1), "{}{}", ran.stdout, ran.stderr);
    assert!(
        marks[0].starts_with("::error file=my suite/base.yaml,line=4,title=scaled::at 9s, service web"),
        "{}",
        marks[0]
    );
    assert!(marks[0].ends_with("%0ATo replay it: swarm-sim run 'my suite/scaled.yaml'"), "{}", marks[0]);
    assert!(runner.read("summary").contains("    PASS calm\n    FAIL scaled (3 of 3 seeds)\n"));

    runner.write("my suite/scaled.yaml", "extends: base.yaml\nuntil: soon\n");
    let ran = test_suite(&runner, "'my suite'");
    assert_eq!(ran.code, 2);
    assert!(
        ran.stdout.contains("\n::error file=my suite/scaled.yaml,line=2,title=swarm-sim::"),
        "{}",
        ran.stdout
    );
}
