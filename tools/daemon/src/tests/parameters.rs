//! Parameters and filters of requests about containers, tasks and logs.
use scenarios::cluster::SimDuration;
use serde_json::Value;

use super::containers::talk;
use super::streams::control;
use super::{ask, get};
use crate::Session;

/// One host with the service `web`, whose task prints a line.
fn host(flags: &str) -> Session {
    let text = "name: one\ncluster: { managers: 1 }\nimages: { app: { logs: [ hello ] } }\n";
    let mut session = Session::new(text, "one.yaml", SimDuration::ZERO).unwrap();
    let create = format!("docker service create -d --name web --restart-condition none {flags} app");
    control(&mut session, &["docker network create -d overlay --label keep back", &create, "run 10s"]);
    session
}

#[test]
fn logs_have_the_parameters_of_their_kind() {
    let mut session = host("");
    let task = get(&mut session, "/tasks")[0]["ID"].as_str().unwrap().to_owned();
    talk(
        &mut session,
        &[
            ("GET /services/web/logs", 400, "must specify at least one of"),
            ("GET /services/web/logs?stdout=1&tail=x", 500, "tail value must be"),
            ("GET /services/web/logs?stdout=1&tail=-1", 500, "negative tail"),
            ("GET /services/web/logs?stdout=1&until=1", 200, "hello"),
            ("GET /containers/web.1/logs?stdout=1&tail=x&details=1", 200, " hello"),
            ("GET /containers/web.1/logs?stdout=1&format=x", 400, "unsupported log format"),
            (&format!("GET /tasks/web.1.{task}/logs?stdout=1"), 200, "hello"),
            (r#"POST /containers/create?name=echo {"Image":"app","Cmd":["echo","hi"]}"#, 201, ""),
            ("POST /containers/echo/start", 204, ""),
            ("GET /containers/echo/logs?stdout=1", 200, "hi"),
            ("GET /containers/echo/logs", 400, "must specify"),
        ],
    );
    assert!(ask(&mut session, "GET", "/containers/echo/logs?stderr=1", &Value::Null).body.is_empty());
    for (version, kind) in [("1.41", "raw-stream"), ("1.42", "multiplexed-stream")] {
        let logs = ask(&mut session, "GET", &format!("/v{version}/services/web/logs?stdout=1"), &Value::Null);
        assert!(logs.kind.ends_with(kind) && logs.body[0] == 1, "{logs:?}");
    }
    let silent = "GET /containers/web.1/logs?stdout=1";
    talk(&mut host("--log-driver none"), &[(silent, 501, "does not support reading")]);
}

#[test]
fn requests_about_containers_get_the_status_of_an_engine() {
    let mut session = host("");
    talk(
        &mut session,
        &[
            ("GET /containers/json?limit=x", 400, "invalid syntax"),
            ("POST /containers/web.1/stop?t=x", 400, "invalid syntax"),
            ("POST /containers/web.1/start", 304, ""),
            ("POST /containers/web.1/pause", 501, "not simulated"),
            ("GET /containers/web.1/export", 501, "not simulated"),
            ("GET /containers/nope/export", 404, "No such container"),
            ("POST /containers/web.1/dance", 404, "page not found"),
            (r#"GET /containers/json?filters={"name":["^/?web\\.\\d"]}"#, 200, "web.1"),
            (r#"GET /containers/json?filters={"name":["(?i)^(WE|B){2}"]}"#, 200, "web.1"),
            (r#"GET /containers/json?filters={"name":["*web"]}"#, 200, "[]"),
            (r#"GET /containers/json?filters={"name":"web"}"#, 400, "invalid filter"),
            (r#"GET /containers/json?filters={"is-task":["true","false"]}"#, 400, "invalid filter"),
            ("GET /containers/json", 200, r#""Health":{"Status":"none""#),
            ("POST /containers/web.1/kill?t=5", 204, ""),
            ("POST /containers/web.1/stop", 304, ""),
            ("GET /containers/web.1/top", 409, "is not running"),
            (r#"POST /containers/prune?filters={"x":["y"]}"#, 400, "invalid filter"),
            (r#"POST /containers/prune?filters={"label!":["com.docker.swarm.task"]}"#, 200, "[]"),
            (r#"POST /networks/prune?filters={"label!":["keep"]}"#, 200, "null"),
            (r#"POST /networks/prune?filters={"label!":["other"]}"#, 200, "back"),
            (r#"POST /containers/create?name=own {"Image":"app"}"#, 201, ""),
            ("POST /containers/own/wait?condition=x", 400, "invalid condition"),
        ],
    );
    let mut address = |version: &str| {
        get(&mut session, &format!("{version}/containers/own/json"))["NetworkSettings"]["IPAddress"]
            .is_string()
    };
    assert!(address("/v1.51") && !address("/v1.52"));
}

#[test]
fn requests_about_the_swarm_get_the_status_of_an_engine() {
    let mut session = host("--network back");
    let templated = r#"/configs/create {"Name":"site","Data":"eA==","Templating":{"Name":"golang"}}"#;
    talk(
        &mut session,
        &[
            ("POST /services/web/update?version=1&registryAuthFrom=x {}", 400, "invalid registryAuthFrom"),
            ("GET /v1.40/services?status=banana", 200, "web"),
            (r#"GET /configs?filters={"names":["x"]}"#, 400, "invalid filter 'names'"),
            (r#"GET /secrets?filters={"names":["x"]}"#, 200, "[]"),
            (&format!("POST /v1.36{templated}"), 400, "config templating"),
            (&format!("POST /v1.37{templated}"), 201, "ID"),
        ],
    );
    for (minor, is_pinned) in [(29, true), (30, false)] {
        let spec = format!(r#"{{"Name":"v{minor}","TaskTemplate":{{"ContainerSpec":{{"Image":"app"}}}}}}"#);
        talk(&mut session, &[(&format!("POST /v1.{minor}/services/create {spec}"), 201, "ID")]);
        let spec = get(&mut session, &format!("/services/v{minor}"))["Spec"].to_string();
        assert_eq!(spec.contains("app:latest@sha256:"), is_pinned, "{spec}");
    }
    assert!(get(&mut session, "/v1.24/services")[0]["Spec"]["Networks"][0].is_object());
    assert!(get(&mut session, "/v1.25/services/web")["Spec"]["Networks"].is_null());
}

#[test]
fn a_task_that_may_stay_is_up_to_date_and_one_without_a_node_has_no_container() {
    let mut session = host("");
    control(&mut session, &["docker service update -d --constraint-add node.role==manager web", "run 1m"]);
    let current = get(&mut session, r#"/tasks?filters={"_up-to-date":["true"]}"#);
    assert!(current[0]["Status"]["ContainerStatus"]["ContainerID"].is_string(), "{current}");
    control(
        &mut session,
        &["docker service create -d --name lost --constraint node.role==worker app", "run 5s"],
    );
    let pending = get(&mut session, r#"/tasks?filters={"service":["lost"]}"#);
    assert!(pending[0]["Status"]["State"] == "pending" && pending[0]["Status"]["ContainerStatus"].is_null());
}

#[test]
fn only_a_request_with_credentials_pulls_a_private_image() {
    for (has_credentials, state) in [(false, "rejected"), (true, "running")] {
        let text = format!("{}images: {{ app:1: {{ private: true }} }}\n", super::CLUSTER);
        let mut session = Session::new(&text, "private.yaml", SimDuration::ZERO).expect("it is valid");
        let mut request = crate::Request::new("POST", "/services/create", super::web("app:1", 1).to_string())
            .expect("the version is known");
        if has_credentials {
            request.note_credentials();
        }
        session.answer(sim_core::model::HostId(0), &request);
        session.advance_to(session.cluster().now() + scenarios::cluster::secs(20));
        let tasks = get(&mut session, "/tasks");
        let states: Vec<_> =
            tasks.as_array().into_iter().flatten().map(|task| &task["Status"]["State"]).collect();
        assert!(states.iter().any(|listed_state| *listed_state == state), "{states:?}");
    }
}
