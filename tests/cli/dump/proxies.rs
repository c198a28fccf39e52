//! Proxies that treat docker's own requests differently, and clusters that cannot be read at all.
use serde_json::{Value, json};

use super::connection::{ENGINE, answer, engine, pending};
use super::{Stub, service, task};
use crate::common::finish;

/// A docker whose commands work as well as `dial-stdio`. It runs `before` first.
fn behind_proxy(name: &str, objects: &[(&str, Value)], before: &str) -> Stub {
    let stub = engine(name, objects);
    stub.write("hook", &format!("{before}\nif [ $1 = system ]; then{ENGINE}fi"));
    stub
}

/// Checks the exit code of a command and a part of what it prints, however that is wrapped.
#[track_caller]
fn assert_ends(stub: &Stub, line: &str, code: i32, expected: &str) {
    let ran = stub.run(line);
    let printed = (ran.stdout + &ran.stderr).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(ran.code == code && printed.contains(expected), "{line} exits with {}: {printed}", ran.code);
}

#[test]
fn commands_read_what_requests_cannot() {
    let stub = behind_proxy("proxy-refuses", &[service("web"), pending()], "");
    let whole = stub.output("dump");
    assert!(whole.contains("insufficient resources"), "{whole}");
    for (path, reply) in [
        ("*", "send 401 'a header is missing'"),
        ("*", "send 200 '<html>another site</html>'"),
        ("*", "send 200 {}"),
        ("*", "exit"),
        ("/tasks", "send 307 ''"),
        ("/services/*", "send 404 'no such route'"),
        ("/secrets", "send 403 ''"),
    ] {
        answer(&stub, path, reply);
        assert_eq!(stub.output("dump"), whole, "{path}: {reply}");
    }
}

#[test]
fn a_service_that_is_removed_meanwhile_is_left_out() {
    let stub = engine("proxy-removed", &[service("gone")]);
    answer(&stub, "/services/*", ": >objects/service; send 404 ''");
    assert!(!stub.output("dump").contains("gone"));
}

#[test]
fn requests_have_the_version_that_docker_is_told_to_use() {
    let stub = engine("proxy-version", &[]);
    stub.write("answer", "path=${path#/v1.44}");
    let mut command = stub.command("dump");
    command.env("DOCKER_API_VERSION", "1.44");
    assert_eq!(finish(command).code, 0);
    assert!(stub.read("requests").ends_with("GET /v1.44/secrets\n"));
}

#[test]
fn another_engine_behind_the_same_proxy_is_not_mistaken_for_the_cluster() {
    let swarm = json!({ "LocalNodeState": "active", "ControlAvailable": true });
    let other = json!({ "ID": "other", "Name": "staging", "ServerVersion": "29.7.2", "Swarm": swarm });
    let fails = "echo refused >&2; exit 1";
    for (address, info, code, expected) in [
        ("tcp://proxy/production", ":", 0, r#""Name":"m1""#),
        ("tcp://proxy/production", fails, 2, "`docker info` failed: refused"),
        ("unix:///socket", fails, 0, r#""Name":"staging""#),
        ("ssh://staging", ":", 0, r#""Name":"staging""#),
    ] {
        let before = format!("case $1 in context) echo {address}; exit ;; info) {info} ;; esac");
        let stub = behind_proxy("proxy-routes", &[], &before);
        answer(&stub, "/info", &format!("send 200 '{other}'"));
        assert_ends(&stub, "dump", code, expected);
        assert_eq!(stub.read("requests").contains("/nodes"), expected.contains("staging"), "{address}");
    }
}

#[test]
fn a_part_that_cannot_be_read_is_a_problem_with_the_words_of_the_engine() {
    let healthy = [service("web"), task(1)];
    let stub = engine("proxy-message", &healthy);
    assert_ends(&stub, "doctor", 0, "no problem found");
    let refusal = r#"send 503 '{"message": "the store is busy"}'"#;
    for path in effort::rows(["*", "/info", "/services", "/services/*", "/tasks", "/nodes", "/networks*"]) {
        answer(&stub, path, refusal);
        assert_ends(&stub, "doctor", 1, "HTTP status 503: the store is busy");
        assert_ends(&stub, "dump", 2, "HTTP status 503: the store is busy");
    }
    answer(&stub, "/secrets", refusal);
    assert_ends(&stub, "doctor", 0, "the store is busy");
    assert!(!stub.output("dump").contains("busy"));

    let stub = behind_proxy("proxy-denied", &healthy, "[ $1 != node ] || { echo denied >&2; exit 1; }");
    answer(&stub, "*", "send 401 ''");
    assert_ends(&stub, "doctor", 1, "`docker node ls` failed: denied");
}

#[test]
fn a_saved_dump_that_lacks_an_essential_part_is_a_problem() {
    let (kind, mut web) = service("web");
    web["Spec"]["Mode"] = json!({ "Replicated": { "Replicas": 1 } });
    let stub = Stub::new("dump-partial", &[(kind, web), task(1)]);
    let mut objects: Vec<Value> = serde_json::from_str(&stub.output("dump")).expect("a dump is an array");
    objects[0]["Swarm"]["Cluster"]["Spec"]["Orchestration"]["TaskHistoryRetentionLimit"] = 5.into();
    for (field, code, expected) in [
        ("/Nothing", 0, "no problem found"),
        ("/Description", 1, "The input lacks the nodes"),
        ("/Spec/TaskTemplate", 1, "The input lacks the services"),
        ("/DesiredState", 1, "The input lacks the tasks"),
    ] {
        let rest: Value = objects.iter().filter(|object| object.pointer(field).is_none()).cloned().collect();
        stub.write("part.json", &rest.to_string());
        assert_ends(&stub, "doctor part.json", code, expected);
    }
    for reason in [json!(503), json!("a reason of a later version")] {
        objects[0]["Unread"] = json!({ "networks": reason });
        stub.write("part.json", &json!(objects).to_string());
        assert_ends(&stub, "doctor part.json", 1, "The networks could not be read");
    }
}
