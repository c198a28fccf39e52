//! Events, logs, timestamps, and hosts that do not answer.
use scenarios::cluster::SimDuration;
use serde_json::{Value, json};
use sim_core::model::HostId;

use super::{CLUSTER, ask, get, request, session, web};
use crate::clock::START_UNIX_SECONDS;
use crate::{Events, Reply, Request, Session};

pub(super) fn control(session: &mut Session, lines: &[&str]) {
    for line in lines {
        session.control(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

fn listen(session: &mut Session, target: &str) -> Events {
    let Reply::Events(events) = session.answer(HostId(0), &request(target)) else { panic!("{target}") };
    events
}

fn events(session: &mut Session, target: &str) -> Vec<Value> {
    let mut events = listen(session, target);
    let lines = session.more_events(&mut events).unwrap();
    lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn a_host_without_power_answers_nothing_until_it_is_back() {
    let mut session = session();
    control(&mut session, &["run 1s"]);
    let mut events = listen(&mut session, "/events");
    control(&mut session, &["crash manager-1"]);
    assert_eq!(session.more_events(&mut events), None);
    let cases = [
        ("GET", "/_ping", 200),
        ("HEAD", "/_ping", 200),
        ("GET", "/version", 200),
        ("GET", "/containers/one/json", 404),
        ("GET", "/images/json", 200),
        ("GET", "/events", 503),
        ("POST", "/containers/one/start", 503),
        ("POST", "/services/create", 503),
    ];
    let waiting = cases.map(|(method, target, status)| {
        let request = Request::new(method, target, web("nginx", 1).to_string()).unwrap();
        let Reply::Pending(pending) = session.answer(HostId(0), &request) else { panic!("{target}") };
        (target, status, pending)
    });
    control(&mut session, &["run 1m"]);
    for (target, _, pending) in &waiting {
        assert_eq!(session.finished(HostId(0), pending), None, "{target}");
    }
    assert!(matches!(session.answer(HostId(1), &request("/_ping")), Reply::Done(_)));
    control(&mut session, &["restart manager-1", "run 3m"]);
    for (target, status, pending) in &waiting {
        assert_eq!(session.finished(HostId(0), pending).unwrap().status, *status, "{target}");
    }
    assert_eq!(get(&mut session, "/services"), json!([]));
    control(&mut session, &["fault kill: manager-1", "run 1s"]);
    let refused = session.answer(HostId(0), &request("/_ping"));
    assert!(matches!(refused, Reply::Done(response) if response.status == 503));
}

#[test]
fn a_node_that_is_down_takes_only_its_own_logs() {
    let text = format!("{CLUSTER}images: {{ app: {{ logs: [ hello ] }} }}\n");
    let mut session = Session::new(&text, "session.yaml", SimDuration::ZERO).unwrap();
    let create = "docker service create -d --name web --mode global app";
    control(&mut session, &[create, "run 10s", "crash worker-1", "run 1m"]);
    let mut read = |target: &str| {
        let response = ask(&mut session, "GET", target, &Value::Null);
        (response.status, response.text_of_body().into_owned())
    };
    let (status, text) = read("/services/web/logs?stdout=1");
    assert_eq!((status, text.matches("hello").count()), (200, 5), "{text}");
    let error = text.rsplit_once("hello\n").unwrap().1;
    assert!(error.starts_with("\x03\0\0\0") && error.ends_with("is not available\n"), "{error:?}");
    assert!(error.contains("Error grabbing logs: ") && !error.contains("from daemon"), "{error:?}");
    assert!(!read("/services/web/logs?stderr=1").1.contains("hello"));
    assert_eq!(read("/services/nope/logs?stdout=1").0, 404);
    for target in ["/services/web/logs?stdout=1&since=x", "/events?until=1.x"] {
        assert_eq!(read(target).0, 400, "{target}");
    }
    for (node, has_logs) in [("worker-1", false), ("worker-2", true)] {
        let tasks = get(&mut session, &format!(r#"/tasks?filters={{"node":["{node}"]}}"#));
        let target = format!("/tasks/{}/logs?stdout=1", tasks[0]["ID"].as_str().unwrap());
        let text = ask(&mut session, "GET", &target, &Value::Null).text_of_body().into_owned();
        assert_eq!((text.contains("hello"), text.contains("incomplete")), (has_logs, !has_logs), "{text}");
    }
    let follow = request("/services/web/logs?stdout=1&follow=1");
    let Reply::Logs(mut logs) = session.answer(HostId(0), &follow) else { panic!("it is a stream") };
    assert_eq!(String::from_utf8_lossy(&session.more_logs(&mut logs).unwrap()).matches("hello").count(), 5);
    control(&mut session, &["run 1s"]);
    assert_eq!(session.more_logs(&mut logs), Some(Vec::new()));
}

#[test]
fn commands_in_a_row_are_in_sequence_while_time_stands_still() {
    let mut session = session();
    let update = |session: &mut Session, spec: &Value| {
        let version = get(session, "/services/web")["Version"]["Index"].clone();
        let response = ask(session, "POST", &format!("/services/web/update?version={version}"), spec);
        assert_eq!(response.status, 200, "{}", response.text_of_body());
    };
    control(&mut session, &["docker service create -d --name web --publish 80:80 nginx:1"]);
    update(&mut session, &web("nginx:1", 3));
    control(&mut session, &["run 1m"]);
    for tag in 2..12 {
        update(&mut session, &web(&format!("nginx:{tag}"), 3));
    }
    ask(&mut session, "POST", "/networks/create", &json!({ "Name": "back", "Driver": "overlay" }));
    let network = get(&mut session, "/networks/back");
    assert!(
        network["Driver"] == "overlay" && network["IPAM"]["Config"][0]["Subnet"].is_string(),
        "{network}"
    );
}

#[test]
fn timestamps_stay_and_streams_end_while_time_stands_still() {
    let mut session = session();
    control(&mut session, &["docker service create -d --name web nginx"]);
    let created = get(&mut session, "/services/web")["CreatedAt"].clone();
    let mut events = listen(
        &mut session,
        &format!(r#"/events?until={}&filters={{"type":["volume"]}}"#, START_UNIX_SECONDS + 5),
    );
    session.set_real_time(SimDuration::from_secs(3));
    assert_eq!(session.more_events(&mut events), Some(String::new()));
    session.set_real_time(SimDuration::from_secs(6));
    assert_eq!(session.more_events(&mut events), None);
    assert_eq!(get(&mut session, "/services/web")["CreatedAt"], created);
    control(&mut session, &["run 1m"]);
    session.set_real_time(SimDuration::from_secs(7));
    assert_eq!(get(&mut session, "/services/web")["CreatedAt"], created);
}

#[test]
fn events_have_the_values_of_their_time() {
    let mut session = session();
    let create = "docker service create -d --name web --constraint node.hostname==manager-1 nginx:1";
    control(&mut session, &[create, "run 10s"]);
    for replicas in 2..5 {
        control(&mut session, &[&format!("docker service scale -d web={replicas}"), "run 10s"]);
    }
    control(&mut session, &["docker service update -d --image nginx:2 web", "run 2m"]);
    control(&mut session, &["docker service rm web", "run 1m", create]);
    let values = |events: &[Value], name: &str| -> Vec<String> {
        events
            .iter()
            .filter_map(|event| event["Actor"]["Attributes"][name].as_str().map(str::to_owned))
            .collect()
    };
    let updates = events(&mut session, r#"/events?since=0&filters={"type":["service"]}"#);
    assert_eq!(values(&updates, "replicas.old"), ["1", "2", "3"]);
    assert_eq!(values(&updates, "replicas.new"), ["2", "3", "4"]);
    let starts = events(&mut session, r#"/events?since=0&filters={"event":["start"]}"#);
    let is_old: Vec<bool> =
        values(&starts, "image").iter().map(|image| image.starts_with("nginx:1")).collect();
    assert_eq!(is_old, [[true; 4], [false; 4]].concat());
    control(&mut session, &["docker node update --label-add disk=ssd worker-1"]);
    let of_nodes = events(
        &mut session,
        &format!(r#"/events?since={}&filters={{"type":["node"]}}"#, START_UNIX_SECONDS + 60),
    );
    assert_eq!(values(&of_nodes, "name"), ["worker-1"]);
}

#[test]
fn events_of_containers_have_more_fields_in_older_versions() {
    let mut session = session();
    control(&mut session, &["docker service create -d --name web --mode global nginx:1", "run 10s"]);
    let mut first = |version: &str, kind: &str| {
        events(&mut session, &format!(r#"{version}/events?since=0&filters={{"type":["{kind}"]}}"#)).remove(0)
    };
    let old = first("/v1.51", "container");
    assert_eq!([&old["status"], &old["id"]], [&old["Action"], &old["Actor"]["ID"]]);
    assert!(old["from"].as_str().unwrap().starts_with("nginx:1"), "{old}");
    for (version, kind) in [("/v1.52", "container"), ("", "container"), ("/v1.51", "service")] {
        assert_eq!(first(version, kind).get("status"), None, "{version} {kind}");
    }
}
