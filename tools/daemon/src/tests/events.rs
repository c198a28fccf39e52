//! Which events an engine reports, in which order and with which attributes.
use scenarios::cluster::SimDuration;
use serde_json::Value;
use sim_core::model::HostId;

use super::streams::control;
use super::{CLUSTER, get, request, session};
use crate::{Events, Reply, Session};

const HERE: &str = "--constraint node.hostname==manager-1";

pub(super) fn listen(session: &mut Session, host: u32, query: &str) -> Events {
    let target = format!("/events?{query}");
    let Reply::Events(events) = session.answer(HostId(host), &request(&target)) else { panic!("{target}") };
    events
}

/// The new events, each with its type, its action and those of some attributes that it has.
pub(super) fn read(session: &Session, events: &mut Events, attributes: &[&str]) -> Vec<String> {
    let line = |line: &str| {
        let event: Value = serde_json::from_str(line).unwrap();
        let attributes = attributes.iter().map(|name| &event["Actor"]["Attributes"][name]);
        let words = [&event["Type"], &event["Action"]].into_iter().chain(attributes);
        words.filter_map(Value::as_str).collect::<Vec<_>>().join(" ")
    };
    session.more_events(events).unwrap().lines().map(line).collect()
}

#[test]
fn a_container_has_events_from_its_creation_to_its_removal() {
    let mut session = session();
    let mut events = listen(&mut session, 0, r#"filters={"scope":["local"]}"#);
    let mut after = |lines: &[&str]| {
        control(&mut session, lines);
        control(&mut session, &["run 30s"]);
        read(&session, &mut events, &["signal", "exitCode", "destination", "read/write", "type", "reclaimed"])
            .join(", ")
    };
    let create = format!(
        "docker service create -d --name web {HERE} --stop-signal SIGQUIT --restart-condition none \
         --mount dst=/data,ro app:1"
    );
    let up = "network connect bridge, volume mount /data false, container start";
    let down = "network disconnect bridge, volume unmount";
    assert_eq!(after(&[&create]), format!("volume create, container create, {up}"));
    assert_eq!(
        after(&["docker service rm web"]),
        format!(
            "container kill 3, {down}, container stop, container die 0, volume destroy, container destroy"
        )
    );
    after(&[&create]);
    assert_eq!(after(&["docker kill -s INT web.1"]), format!("container kill 2, {down}, container die 0"));
    assert_eq!(after(&["docker restart web.1"]), format!("{up}, container restart"));
    assert_eq!(
        after(&["docker rm -f web.1", "docker volume prune -f"]),
        format!(
            "container kill 9, {down}, container die 137, container destroy, volume destroy, volume prune 0"
        )
    );
}

#[test]
fn a_container_that_runs_out_of_memory_says_so() {
    let text = format!("{CLUSTER}images: {{ app: {{ memory: 200M }} }}\n");
    let mut session = Session::new(&text, "session.yaml", SimDuration::ZERO).unwrap();
    let mut events = listen(&mut session, 0, r#"filters={"event":["oom","kill","die"]}"#);
    let create = format!("docker service create -d {HERE} --limit-memory 100M --restart-condition none app");
    control(&mut session, &[&create, "run 30s"]);
    assert_eq!(read(&session, &mut events, &["exitCode"]), ["container oom", "container die 137"]);
}

#[test]
fn each_manager_reports_the_changes_that_reach_it() {
    let mut session = session();
    let query = r#"filters={"type":["secret","config","network"],"scope":["swarm"]}"#;
    let [mut first, mut third, mut worker] = [0, 2, 3].map(|host| listen(&mut session, host, query));
    control(&mut session, &["cut manager-3 manager-1", "cut manager-3 manager-2", "run 1m"]);
    let changes = [
        "docker secret create key -\nx",
        "docker config create site -\nx",
        "docker network create -d overlay back",
        "docker secret rm key",
    ];
    control(&mut session, &changes);
    let expected = [
        "secret create key",
        "config create site",
        "network create back",
        "network update back",
        "secret remove key",
    ];
    assert_eq!(read(&session, &mut first, &["name"]), expected);
    assert_eq!(read(&session, &mut third, &["name"]), [""; 0]);
    control(&mut session, &["heal manager-3 manager-1", "heal manager-3 manager-2", "run 2m"]);
    assert_eq!(read(&session, &mut third, &["name"]), expected);
    assert_eq!(read(&session, &mut worker, &["name"]), [""; 0]);
    // A manager that starts again has forgotten its events, and replays its log in silence.
    control(&mut session, &["crash manager-3", "run 1m", "restart manager-3", "run 2m"]);
    let mut past = listen(&mut session, 2, &format!("since=0&{query}"));
    assert_eq!(read(&session, &mut past, &["name"]), [""; 0]);
}

#[test]
fn events_are_filtered_as_an_engine_does() {
    let mut session = session();
    let create = format!("docker service create -d --name web {HERE} registry.test:5000/app:1");
    control(&mut session, &[&create, "run 10s"]);
    let service = get(&mut session, "/services/web")["ID"].as_str().unwrap().to_owned();
    for (filter, expected) in [
        (r#""container":["web.1"]"#, "container create"),
        (r#""service":["we"]"#, "service create, container create"),
        (r#""image":["registry.test:5000/app"]"#, "container create"),
        (r#""image":["registry.test"]"#, ""),
        (&format!(r#""label":["com.docker.swarm.service.id={service}"]"#), "container create"),
        (r#""unknown":["x"]"#, "service create, container create"),
    ] {
        let mut events =
            listen(&mut session, 0, &format!(r#"since=0&filters={{"event":["create"],{filter}}}"#));
        assert_eq!(read(&session, &mut events, &[]).join(", "), expected, "{filter}");
    }
    let image = get(&mut session, "/containers/web.1/json")["Config"]["Image"].as_str().unwrap().to_owned();
    let mut events = listen(&mut session, 0, r#"since=0&filters={"event":["start"]}"#);
    assert_eq!(read(&session, &mut events, &["image"]), [format!("container start {image}")]);
}

#[test]
fn a_stream_continues_after_the_session_has_gone_back() {
    let mut session = session();
    let mut events = listen(&mut session, 0, "");
    control(&mut session, &["run 1m", "docker volume create one", "docker volume create two"]);
    assert_eq!(read(&session, &mut events, &[]).len(), 2);
    control(&mut session, &["back 30s"]);
    assert_eq!(read(&session, &mut events, &[]).len(), 0);
    control(&mut session, &["docker volume create three"]);
    assert_eq!(read(&session, &mut events, &["driver"]), ["volume create local"]);
}
