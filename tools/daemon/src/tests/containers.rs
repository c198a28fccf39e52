//! Conversations about containers and images: each line is a request, with the status of its answer and a part of it.
use serde_json::{Value, json};
use sim_core::model::HostId;

use super::{CLUSTER, ask, get, request, session, web};
use crate::{Reply, Request, Session};
use scenarios::cluster::{SimDuration, SimTime};

pub(super) fn talk(session: &mut Session, lines: &[(&str, u16, &str)]) {
    for (line, status, part) in lines {
        let (method, rest) = line.split_once(' ').expect("a method and a target");
        let (target, body) = rest.split_once(' ').unwrap_or((rest, "null"));
        let body: Value = serde_json::from_str(body).expect("the body is JSON");
        let response = ask(session, method, target, &body);
        let text = response.text_of_body();
        assert!(response.status == *status && text.contains(part), "{line}: {} {text}", response.status);
    }
}

/// A session with an image and running containers of it.
fn with_containers(names: &[&str]) -> Session {
    let mut session = session();
    talk(&mut session, &[("POST /images/create?fromImage=nginx&tag=1", 200, "nginx:1")]);
    for name in names {
        let create = format!(r#"POST /containers/create?name={name} {{"Image":"nginx:1"}}"#);
        talk(&mut session, &[(&create, 201, "Id"), (&format!("POST /containers/{name}/start"), 204, "")]);
    }
    session
}

fn id(session: &mut Session, name: &str) -> String {
    let details = get(session, &format!("/containers/{name}/json"));
    details["Id"].as_str().expect("ids are text").to_owned()
}

#[test]
fn a_name_counts_more_than_the_beginning_of_an_id() {
    let mut session = with_containers(&["one"]);
    let container_id = id(&mut session, "one");
    let name = &container_id[..3];
    talk(
        &mut session,
        &[
            (&format!(r#"POST /containers/create?name={name} {{"Image":"nginx:1"}}"#), 201, "Id"),
            (&format!("DELETE /containers/{name}"), 204, ""),
            ("GET /containers/one/json", 200, "running"),
            (&format!("GET /containers/{name}/json"), 200, &container_id),
        ],
    );
}

#[test]
fn what_an_option_asks_for_is_done_or_refused() {
    let mut session = with_containers(&["old", "new"]);
    ask(&mut session, "POST", "/services/create", &web("nginx:1", 6));
    session.advance_to(SimTime::from_secs(5));
    let task = get(&mut session, r#"/containers/json?filters={"is-task":["true"]}"#);
    let task = task[0]["Id"].as_str().expect("a task runs here").to_owned();
    let labelled = r#"POST /containers/create?name=labelled {"Image":"nginx:1","Labels":{"a":"1"}}"#;
    talk(
        &mut session,
        &[
            (&format!("POST /containers/{task}/kill?signal=HUP"), 400, "expected KILL, TERM, INT or QUIT"),
            (&format!("GET /containers/{task}/json"), 200, r#""Running":true"#),
            (labelled, 201, ""),
            ("POST /containers/old/stop?t=5", 204, ""),
            (r#"POST /containers/prune?filters={"until":["1h"]}"#, 501, "is not simulated"),
            (r#"POST /containers/prune?filters={"label":["a=1"]}"#, 200, "ContainersDeleted"),
            ("GET /containers/labelled/json", 404, "No such container"),
            ("GET /containers/old/json", 200, "exited"),
        ],
    );
}

#[test]
fn a_container_survives_a_return_to_a_later_moment() {
    let mut session = with_containers(&[]);
    session.advance_to(SimTime::from_secs(5));
    talk(&mut session, &[(r#"POST /containers/create?name=one {"Image":"nginx:1"}"#, 201, "")]);
    session.control("run 1m").expect("time can pass");
    session.control("back 30s").expect("the session remembers");
    talk(&mut session, &[("GET /containers/one/json", 200, "created")]);
    session.control("back 1h").expect("the session remembers");
    talk(&mut session, &[("GET /containers/one/json", 404, "")]);
}

#[test]
fn images_are_known_by_their_ids() {
    let mut session = with_containers(&["one"]);
    let image = get(&mut session, "/images/json")[0]["Id"].as_str().expect("ids are text").to_owned();
    let digits = image.strip_prefix("sha256:").expect("an id is a digest").to_owned();
    talk(
        &mut session,
        &[
            ("POST /images/create?fromImage=registry.local/shop/cart&tag=2", 200, ""),
            (&format!("GET /images/{image}/json"), 200, r#""Created":"2026-01-01T"#),
            (&format!("GET /images/{}/json", &digits[..12]), 200, "nginx:1"),
            ("GET /containers/one/json", 200, &image),
            (r#"GET /images/json?filters={"reference":["nginx"]}"#, 200, &image),
            (r#"GET /images/json?filters={"reference":["*/shop/*:2"]}"#, 200, "cart:2"),
            (r#"GET /images/json?filters={"reference":["reg*cart"]}"#, 200, "[]"),
            (r#"GET /images/json?filters={"dangling":["true"]}"#, 200, "[]"),
            (&format!(r#"POST /containers/create?name=two {{"Image":"{}"}}"#, &digits[..12]), 201, ""),
            ("GET /containers/two/json", 200, "nginx:1"),
            ("DELETE /images/nginx:1", 409, "is using its referenced image"),
            ("DELETE /containers/one?force=1", 204, ""),
            ("DELETE /containers/two", 204, ""),
            (&format!("DELETE /images/{}", &digits[..12]), 200, r#"{"Untagged":"nginx:1"}"#),
            ("GET /images/nginx:1/json", 404, "No such image"),
        ],
    );
}

#[test]
fn containers_are_filtered_as_docker_does() {
    let mut session = with_containers(&["web", "my-web"]);
    let labels = r#""Labels":{"a":"1","b":"2"}"#;
    talk(
        &mut session,
        &[
            (
                &format!(
                    r#"POST /containers/create?name=ended {{"Image":"nginx:1","Cmd":["false"],{labels}}}"#
                ),
                201,
                "",
            ),
            ("POST /containers/ended/start", 204, ""),
        ],
    );
    let mut found = |filters: &str| {
        let listed = get(&mut session, &format!("/containers/json?all=1&filters={filters}"));
        listed.as_array().map_or(0, Vec::len)
    };
    for (filters, count) in [
        (r#"{"name":["web"]}"#, 2),
        (r#"{"name":["^web"]}"#, 1),
        (r#"{"name":["^/my-web$"]}"#, 1),
        (r#"{"ancestor":["nginx:1"]}"#, 3),
        (r#"{"ancestor":["nginx:2"]}"#, 0),
        (r#"{"exited":["1"]}"#, 1),
        (r#"{"exited":["0"]}"#, 0),
        (r#"{"health":["none"]}"#, 3),
        (r#"{"is-task":["false"]}"#, 3),
        (r#"{"label":["a=1","b=2"]}"#, 1),
        (r#"{"label":["a=1","b=3"]}"#, 0),
    ] {
        assert_eq!(found(filters), count, "{filters}");
    }
}

#[test]
fn a_container_finds_running_ones_on_its_networks() {
    let mut session = with_containers(&["usual", "other"]);
    talk(&mut session, &[("POST /networks/create {\"Name\":\"home\"}", 201, "")]);
    for name in ["a", "b", "c"] {
        let create = format!(
            r#"POST /containers/create?name={name} {{"Image":"nginx:1","HostConfig":{{"NetworkMode":"home"}}}}"#
        );
        talk(&mut session, &[(&create, 201, ""), (&format!("POST /containers/{name}/start"), 204, "")]);
    }
    let service = web("nginx:1", 6);
    ask(
        &mut session,
        "POST",
        "/networks/create",
        &serde_json::json!({ "Name": "back", "Driver": "overlay" }),
    );
    let mut service = service;
    service["TaskTemplate"]["Networks"] = serde_json::json!([{ "Target": "back" }]);
    ask(&mut session, "POST", "/services/create", &service);
    session.advance_to(SimTime::from_secs(5));
    let task = get(&mut session, r#"/containers/json?filters={"is-task":["true"]}"#)[0]["Id"].clone();
    let task = task.as_str().expect("a task runs here").to_owned();
    let mut finds = |container: &str, name: &str| {
        let create = format!("/containers/{container}/exec");
        let exec =
            ask(&mut session, "POST", &create, &serde_json::json!({ "Cmd": ["getent", "hosts", name] }));
        let exec: Value = serde_json::from_slice(&exec.body).expect("it has an id");
        let start = format!("/exec/{}/start", exec["Id"].as_str().expect("ids are text"));
        !ask(&mut session, "POST", &start, &Value::Null).body.is_empty()
    };
    assert!(finds("a", "b") && finds(&task, "web") && finds(&task, "tasks.web.back"));
    assert!(!finds("usual", "other"), "the usual network has no names");
    assert!(!finds("a", "web"), "it is not on the network of the service");
    // The address of a container that is gone is free again, and no other one is.
    talk(
        &mut session,
        &[
            ("POST /containers/b/stop", 204, ""),
            ("DELETE /containers/a?force=1", 204, ""),
            (
                r#"POST /containers/create?name=d {"Image":"nginx:1","HostConfig":{"NetworkMode":"home"}}"#,
                201,
                "",
            ),
            ("POST /containers/d/start", 204, ""),
        ],
    );
    let mut address = |name: &str| {
        get(&mut session, &format!("/containers/{name}/json"))["NetworkSettings"]["Networks"]["home"]["IPAddress"].clone()
    };
    assert_eq!([address("b"), address("c"), address("d")], ["", "172.19.0.4", "172.19.0.2"]);
}

#[test]
fn containers_of_clients_obey_as_those_of_docker_do() {
    let mut session = with_containers(&["one", "two"]);
    let published = r#""HostConfig":{"PortBindings":{"80/tcp":[{"HostPort":"8080"}]}}"#;
    talk(
        &mut session,
        &[
            (
                &format!(
                    r#"POST /containers/create?name=three {{"Image":"nginx:1","Hostname":"",{published}}}"#
                ),
                201,
                "",
            ),
            ("POST /containers/three/wait", 200, r#"{"StatusCode":0}"#),
            ("POST /containers/three/start", 204, ""),
            ("GET /containers/three/json", 200, r#"{"80/tcp":[{"HostIp":"0.0.0.0","HostPort":"8080"}]}"#),
            ("POST /containers/one/rename?name=two", 409, "is already in use"),
            ("POST /containers/one/rename?name=", 400, "may be empty"),
            ("POST /containers/one/stop", 204, ""),
            ("POST /containers/one", 404, "page not found"),
            ("GET /containers/one/json", 200, "exited"),
            ("POST /images/prune", 200, "ImagesDeleted"),
            ("POST /build/prune", 200, "CachesDeleted"),
        ],
    );
    let three = get(&mut session, "/containers/three/json");
    assert_eq!(three["Config"]["Hostname"].as_str(), three["Id"].as_str().map(|id| &id[..12]));
}

#[test]
fn logs_have_the_times_that_other_answers_have() {
    let text = format!("{CLUSTER}images: {{ app: {{ logs: {{ every: 1s, line: tick }} }} }}\n");
    // A day after the beginning of 2026.
    let mut session =
        Session::new(&text, "session.yaml", SimDuration::from_secs(86_400)).expect("it is valid");
    ask(&mut session, "POST", "/services/create", &web("app:1", 6));
    session.advance_to(SimTime::from_secs(10));
    let task = get(&mut session, "/containers/json")[0]["Id"].as_str().expect("a task runs here").to_owned();
    let mut lines = |parameters: &str| {
        let target = format!("/containers/{task}/logs?stdout=1&{parameters}");
        let response = ask(&mut session, "GET", &target, &Value::Null);
        response
            .text_of_body()
            .split("tick")
            .map(|line| line.chars().skip_while(|c| *c != '2').collect())
            .collect::<Vec<String>>()
    };
    assert!(lines("timestamps=1&tail=1")[0].starts_with("2026-01-02T00:00:0"));
    assert_eq!(lines("tail=1")[0], "");
    let midnight = 1_767_225_600 + 86_400;
    let until = lines(&format!("timestamps=1&tail=2&until={}.5", midnight + 5));
    assert!(
        until[1].starts_with("2026-01-02T00:00:05") || until[1].starts_with("2026-01-02T00:00:04"),
        "{until:?}"
    );
    assert_eq!(until.len(), 3, "{until:?}");
}

#[test]
fn events_of_containers_name_their_service_even_when_it_is_gone() {
    let mut session = session();
    ask(&mut session, "POST", "/services/create", &web("nginx:1", 6));
    session.advance_to(SimTime::from_secs(10));
    ask(&mut session, "DELETE", "/services/web", &Value::Null);
    session.advance_to(SimTime::from_secs(30));
    let mut listen = |filters: &str| {
        let target = format!("/events?since=1767225600&until=1767225630&filters={filters}");
        let Reply::Events(mut events) = session.answer(HostId(0), &request(&target)) else {
            panic!("it is a stream")
        };
        session.more_events(&mut events).unwrap_or_default()
    };
    let all = listen(r#"{"event":["die"]}"#);
    assert!(
        all.contains(r#""com.docker.swarm.service.name":"web""#) && all.contains(r#""image":"nginx:1"#),
        "{all}"
    );
    assert_eq!(
        listen(r#"{"event":["die"],"image":["nginx"],"label":["com.docker.swarm.service.name=web"]}"#),
        all
    );
    assert_eq!(listen(r#"{"image":["redis"]}"#), "");
}

#[test]
fn an_engine_knows_the_networks_and_variables_of_its_containers() {
    let mut session = session();
    let mut service = web("nginx:1", 6);
    service["TaskTemplate"]["ContainerSpec"]["Env"] = json!(["NODE={{.Node.Hostname}}"]);
    ask(&mut session, "POST", "/services/create", &service);
    session.advance_to(SimTime::from_secs(5));
    let task = get(&mut session, r#"/containers/json?filters={"is-task":["true"]}"#);
    let task = task[0]["Id"].as_str().expect("a task runs here").to_owned();
    let details = get(&mut session, &format!("/containers/{task}/json"));
    assert_eq!(details["Config"]["Env"], json!(["NODE=manager-1"]));
    // A worker answers for itself, and says what it does not know.
    let worker = HostId(3);
    let mut read = |target: &str| {
        let request = Request::new("GET", target, String::new()).expect("the version is known");
        let Reply::Done(response) = session.answer(worker, &request) else { panic!("{target} takes time") };
        (response.status, response.text_of_body().into_owned())
    };
    let (status, networks) = read("/networks");
    assert!(status == 200 && networks.contains("\"ingress\""), "{networks}");
    let (status, ingress) = read("/networks/ingress");
    assert!(status == 200 && ingress.contains("\"IP\":\"172.31.0.6\""), "{ingress}");
    assert_eq!(read("/networks/nowhere").0, 404);
}

#[test]
fn exec_keeps_standard_error_apart_from_standard_output() {
    let mut session = with_containers(&["a"]);
    let mut output = |mut body: Value| {
        body["Cmd"] = json!(["sh", "-c", "echo out; echo err >&2"]);
        let exec = ask(&mut session, "POST", "/containers/a/exec", &body);
        let exec: Value = serde_json::from_slice(&exec.body).expect("it has an id");
        let start = format!("/exec/{}/start", exec["Id"].as_str().expect("ids are text"));
        ask(&mut session, "POST", &start, &Value::Null).text_of_body().into_owned()
    };
    let stdout = "\x01\0\0\0\0\0\0\x04out\n";
    let stderr = "\x02\0\0\0\0\0\0\x04err\n";
    assert_eq!(output(json!({ "AttachStdout": true, "AttachStderr": true })), [stdout, stderr].concat());
    assert_eq!(output(json!({ "AttachStdout": true })), stdout);
    assert_eq!(output(json!({ "AttachStderr": true })), stderr);
    assert_eq!(output(json!({ "AttachStdout": true, "Tty": true })), "out\r\nerr\r\n");
}
