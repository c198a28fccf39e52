//! `swarm-sim dump`, with a script in place of docker, and plans from its dumps.
#![cfg(unix)]
mod connection;
mod proxies;
mod redeployment;
mod secrets;
mod whole_errors;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::common::{ProgramOutput, command, files, finish, folder};

/// A docker without `dial-stdio` that records its arguments, runs `hook`, and answers from the files in `objects`, which have a line for each ID.
const DOCKER: &str = r#"#!/bin/sh
echo "$*" >>calls
case $1 in --context=* | --host=*) shift ;; esac
. ./hook
case "$1 $2" in
"system dial-stdio") exit 125 ;;
"info --format") cat info.json ;;
"service ps") cut -d' ' -f1 objects/task ;;
*" ls") cut -d' ' -f1 "objects/$1" ;;
*)
    kind=$1
    shift 2
    if [ "$kind" = inspect ]; then kind=task && shift; fi
    awk -v ids="$*" 'BEGIN { wanted = split(ids, list); for (i in list) asked[list[i]]; printf "[" }
        $1 in asked { sub(/^[^ ]* /, ""); printf "%s%s", found++ ? "," : "", $0 }
        END { print "]"; if (found < wanted) { print "Error: no such object" >"/dev/stderr"; exit 1 } }' "objects/$kind"
    ;;
esac
"#;

/// A folder with a docker that describes a cluster.
pub(crate) struct Stub(pub(crate) PathBuf);

impl Stub {
    /// A swarm of one manager, with these objects by their kind.
    pub(crate) fn new(name: &str, objects: &[(&str, Value)]) -> Self {
        let stub = Stub(folder(name));
        let _ = fs::remove_dir_all(stub.configuration());
        fs::create_dir(stub.0.join("objects")).expect("the folder is there");
        let node = json!({
            "ID": "node1",
            "Spec": { "Role": "manager", "Availability": "active" },
            "Description": { "Hostname": "m1", "TLSInfo": { "TrustRoot": "SECRET certificate" } },
            "Status": { "State": "ready" },
        });
        for kind in ["node", "service", "task", "network", "config", "secret"] {
            let of_kind =
                objects.iter().filter(|(object_kind, _)| *object_kind == kind).map(|(_, object)| object);
            let all: Vec<&Value> = of_kind.collect();
            let all = if kind == "node" && all.is_empty() { vec![&node] } else { all };
            let line = |object: &&Value| {
                format!(
                    "{} {object}\n",
                    object["ID"].as_str().or(object["Id"].as_str()).expect("it has an ID")
                )
            };
            stub.write(&format!("objects/{kind}"), &all.iter().map(line).collect::<String>());
        }
        stub.swarm(&json!({ "LocalNodeState": "active", "ControlAvailable": true }));
        stub.write("hook", "");
        stub.write("script", DOCKER);
        // A file that this process has written cannot be run while a child of another test holds it open.
        let installed =
            Command::new("install").args(["-m", "755", "script", "docker"]).current_dir(&stub.0).status();
        assert!(installed.expect("there is `install`").success());
        stub
    }

    fn swarm(&self, swarm: &Value) {
        let info = json!({ "Name": "m1", "ServerVersion": "29.7.2", "HttpProxy": "http://a:SECRET@proxy", "Swarm": swarm });
        self.write("info.json", &info.to_string());
    }

    /// Where its user keeps the key of dumps.
    fn configuration(&self) -> PathBuf {
        self.0.with_extension("configuration")
    }

    pub(crate) fn write(&self, name: &str, text: &str) {
        fs::write(self.0.join(name), text).expect("the folder is there");
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).expect("the file is there")
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let mut command = command(&self.0, &line.split(' ').collect::<Vec<_>>());
        command.env("PATH", format!("{}:/usr/bin:/bin", self.0.display()));
        command.env("DOCKER_HOST", format!("unix://{}/none.sock", self.0.display()));
        command.env("XDG_CONFIG_HOME", self.configuration());
        command.env_remove("SWARM_SIM_DUMP_KEY").env_remove("DOCKER_API_VERSION");
        command
    }

    fn run(&self, line: &str) -> ProgramOutput {
        finish(self.command(line))
    }

    /// The standard output of a command that succeeds.
    fn output(&self, line: &str) -> String {
        let ran = self.run(line);
        assert_eq!(ran.code, 0, "{line}: {}{}", ran.stdout, ran.stderr);
        ran.stdout
    }
}

fn service(id: &str) -> (&'static str, Value) {
    let spec = json!({ "Name": id, "TaskTemplate": { "ContainerSpec": { "Image": "app:1" } } });
    ("service", json!({ "ID": id, "Spec": spec }))
}

fn task(slot: usize) -> (&'static str, Value) {
    let task = json!({
        "ID": format!("task{slot:021}"), "ServiceID": "web", "NodeID": "node1", "Slot": slot, "DesiredState": "running",
        "Status": { "State": "running" }, "Spec": { "ContainerSpec": { "Image": "app:1" } },
    });
    ("task", task)
}

#[test]
fn it_runs_only_the_commands_that_the_docs_list() {
    let file =
        |id: &str, data: &str| json!({ "ID": id, "Version": {}, "Spec": { "Name": id, data: "eA==" } });
    let network = json!({ "Id": "net", "Name": "net", "Scope": "swarm", "Driver": "overlay" });
    let files = [("config", file("site", "Data")), ("secret", file("key", "Other"))];
    let stub =
        Stub::new("dump-commands", &[&[service("web"), task(1), ("network", network)], &files[..]].concat());
    assert_eq!(stub.output("dump --context production -o cluster.json"), "");
    let ids = ["web", "node1", "net", "site", "key", &format!("task{:021}", 1)];
    let mut calls: Vec<String> = Vec::new();
    for call in stub.read("calls").lines().skip(1) {
        let call = call.strip_prefix("--context=production ").expect("each call has the context");
        let words: Vec<&str> =
            call.split(' ').map(|word| if ids.contains(&word) { "ID..." } else { word }).collect();
        let call = format!("docker {}", words.join(" "));
        if !calls.contains(&call) {
            calls.push(call);
        }
    }
    let page = include_str!("../../docs/reference/dumps.md");
    let listed = &page[page.find("docker info --format").expect("the docs list the commands")..];
    let listed = listed.split("```").next().expect("they are a block").replace('\'', "");
    assert_eq!(calls, listed.lines().collect::<Vec<_>>());
    let reads = |call: &String| call.split(' ').any(|word| ["info", "ls", "ps", "inspect"].contains(&word));
    assert!(calls.iter().all(reads));
    let mode = fs::metadata(stub.0.join("cluster.json")).expect("it is written").permissions().mode();
    assert_eq!(mode & 0o777, 0o600);
    let imported = stub.output("import cluster.json");
    assert!(
        imported.contains("1 nodes, 1 services, 1 running tasks") && imported.contains("secrets: [key]"),
        "{imported}"
    );
}

#[test]
fn a_swarm_may_have_no_services() {
    let stub = Stub::new("dump-empty", &[]);
    stub.output("dump -H ssh://admin@m1 -o cluster.json");
    assert!(stub.read("calls").lines().all(|call| call.starts_with("--host=ssh://admin@m1 ")));
    assert!(!stub.read("calls").contains("service ps"));
    assert!(stub.output("import cluster.json").contains("1 nodes, 0 services"));
}

#[test]
fn thousands_of_tasks_are_read_in_batches() {
    let objects: Vec<_> = (1..=3000).map(task).chain([service("web")]).collect();
    let stub = Stub::new("dump-many", &objects);
    assert_eq!(stub.output("dump").matches("DesiredState").count(), 3000);
    assert!(stub.read("calls").lines().all(|call| call.len() < 8000));
}

#[test]
fn objects_may_vanish_while_they_are_read() {
    let stub =
        Stub::new("dump-vanish", &[service("gone"), service("late"), service("web"), task(1), task(2)]);
    let hook = r#"drop() { grep -v "^$2" "objects/$1" >rest; mv rest "objects/$1"; }
        case "$*" in
        "service inspect"*) drop service gone ;;
        "service ps"*late*) drop service late; echo "no such service: late" >&2; exit 1 ;;
        "inspect --type task"*) drop task 'task0*2' ;;
        esac"#;
    stub.write("hook", hook);
    let dump = stub.output("dump");
    assert!(dump.contains("\"web\"") && !dump.contains("gone"), "{dump}");
    assert_eq!(dump.matches("DesiredState").count(), 1);
}

#[test]
fn a_failure_says_what_to_do_and_writes_nothing() {
    let stub = Stub::new("dump-failures", &[service("web"), task(1)]);
    let fails = |expected: &[&str]| {
        let ran = stub.run("dump -o cluster.json");
        assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
        assert!(expected.iter().all(|text| ran.stderr.contains(text)), "{}", ran.stderr);
        assert!(!ran.stderr.contains("SECRET"));
        assert!(files(&stub.0).iter().all(|name| name != "cluster.json" && !name.ends_with(".partial")));
    };
    for (hook, expected) in [
        ("echo 'Cannot connect' >&2; exit 1", ["`docker info` failed: Cannot connect", "the engine runs"]),
        (r#"echo '{"ServerErrors":["timeout"]}'; exit 0"#, ["`docker info` failed: timeout", "--context"]),
        (
            "[ $1 != inspect ] || { echo SECRET; echo denied >&2; exit 1; }",
            ["`docker inspect` failed", "denied"],
        ),
        ("[ $2 != ps ] || { echo denied >&2; exit 1; }", ["`docker service ps` failed", "denied"]),
        (
            "[ $2 != ls ] || echo --SECRET",
            ["`docker service ls` has printed more than IDs", "standard error"],
        ),
    ] {
        stub.write("hook", hook);
        fails(&expected);
    }
    stub.write("hook", "");

    stub.swarm(&json!({ "LocalNodeState": "inactive" }));
    fails(&["m1 is not in a swarm", "--context"]);

    let mut alone = stub.command("dump");
    alone.env("PATH", stub.0.join("objects"));
    let alone = finish(alone);
    assert!(alone.code == 2 && alone.stderr.contains("install the docker client"), "{}", alone.stderr);
}

#[test]
fn an_engine_that_cannot_list_the_swarm_still_tells_what_it_knows() {
    let stub = Stub::new("dump-local", &[service("web")]);
    let no_leader = "SECRET: The swarm does not have a leader.";
    for (swarm, expected) in [
        (
            json!({ "LocalNodeState": "active", "RemoteManagers": [{ "Addr": "10.0.0.7:2377" }] }),
            "ssh://USER@10.0.0.7",
        ),
        (json!({ "LocalNodeState": "locked" }), "docker swarm unlock"),
        (
            json!({ "LocalNodeState": "active", "ControlAvailable": true, "Error": no_leader }),
            "This manager sees no leader",
        ),
    ] {
        stub.swarm(&swarm);
        stub.write("local.json", &stub.output("dump"));
        assert!(!stub.read("local.json").contains("SECRET"));
        for ran in ["doctor", "doctor local.json"].map(|line| stub.run(line)) {
            assert!(ran.code == 1 && ran.stdout.contains(expected), "{}{}", ran.stdout, ran.stderr);
        }
        assert_eq!(stub.run("audit local.json").code, 2);
    }
    assert!(stub.read("calls").lines().all(|call| call.starts_with("info") || call.starts_with("system")));
}

/// The objects of a dump that was made by hand, by their kind.
fn objects_of(path: &Path) -> Vec<(&'static str, Value)> {
    let text = fs::read_to_string(path).expect("the dump is there");
    let documents = serde_json::Deserializer::from_str(&text).into_iter::<Value>();
    let lists = documents.filter_map(|document| document.expect("it is JSON").as_array().cloned());
    let kinds =
        [("DesiredState", "task"), ("Description", "node"), ("Scope", "network"), ("Endpoint", "service")];
    let with_kind =
        |object: Value| Some((kinds.iter().find(|(key, _)| object.get(key).is_some())?.1, object));
    lists.flatten().filter_map(with_kind).collect()
}

#[test]
fn the_deployed_file_changes_nothing_in_recorded_dumps() {
    for case in ["tests/conformance/data/proxy/unchanged-redeploy", "tests/testdata/plans/04-restart-policy"]
    {
        let case = Path::new(env!("CARGO_MANIFEST_DIR")).join(case);
        let mut objects = objects_of(&case.join("cluster.json"));
        let stub = Stub::new("dump-recorded", &objects);
        for name in ["cluster.json", "stack.yml"] {
            fs::copy(case.join(name), stub.0.join(name)).expect("the case has the file");
        }
        stub.output("dump -o digests.json");
        objects.retain(|(kind, _)| *kind != "task");
        stub.write(
            "no-tasks.json",
            &objects.into_iter().map(|(_, object)| object).collect::<Value>().to_string(),
        );
        for dump in ["cluster.json", "digests.json", "no-tasks.json"] {
            let plan = stub.output(&format!("plan -c stack.yml --cluster {dump} --fail-on change"));
            assert!(plan.contains("nothing changes"), "{plan}");
        }
    }
}
