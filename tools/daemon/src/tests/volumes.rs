//! Volumes that clients create and remove.
use scenarios::runner::{NoRunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};

use super::containers::talk;
use super::streams::control;
use super::{ask, get, session};
use crate::Session;

const DB: &str = "docker service create -d --name db --constraint node.hostname==manager-1 \
                  --mount src=data,dst=/data --mount dst=/cache db:1";

/// The names of the volumes, with `?` for an anonymous one.
fn volumes(session: &mut Session) -> String {
    let listed = get(session, "/volumes");
    let names = listed["Volumes"].as_array().unwrap().iter().map(|volume| volume["Name"].as_str().unwrap());
    let mut names: Vec<&str> = names.map(|name| if name.len() == 64 { "?" } else { name }).collect();
    names.sort_unstable();
    names.join(" ")
}

#[test]
fn volumes_are_created_and_removed_with_the_answers_of_an_engine() {
    let mut session = session();
    control(&mut session, &[DB, "run 10s"]);
    talk(
        &mut session,
        &[
            (r#"POST /volumes/create {"Name":"logs","Labels":{"a=b":"<$x>"}}"#, 201, r#"{"a=b":"<$x>"}"#),
            (r#"POST /volumes/create {"Name":"logs","Labels":{"c":"d"}}"#, 201, r#"{"a=b":"<$x>"}"#),
            (r#"POST /volumes/create {"Name":"logs","Driver":"other"}"#, 409, "must be unique"),
            (
                r#"POST /volumes/create {"Name":"new","Driver":"other"}"#,
                404,
                "plugin \\\"other\\\" not found",
            ),
            (r#"POST /volumes/create {"Name":"-x y"}"#, 400, "invalid characters"),
            (r#"POST /volumes/create {"Name":"new","DriverOpts":{"x":"y"}}"#, 400, "invalid option"),
            (r#"POST /volumes/create {"Name":7}"#, 400, "invalid JSON"),
            (r#"POST /volumes/create {"Name":"csi","ClusterVolumeSpec":{}}"#, 501, "cluster volumes"),
            ("PUT /volumes/logs?version=1 {}", 501, "cluster volumes"),
            ("POST /volumes/create", 201, "com.docker.volume.anonymous"),
            ("DELETE /volumes/data?force=1", 409, "remove data: volume is in use - ["),
            ("DELETE /volumes/-x", 404, "get -x: no such volume"),
            ("DELETE /volumes/nope?force=1", 204, ""),
            ("DELETE /volumes/logs", 204, ""),
        ],
    );
    assert_eq!(volumes(&mut session), "? ? data");
    talk(&mut session, &[("DELETE /containers/db.1?v=1", 409, "is running")]);
    assert_eq!(volumes(&mut session), "? ? data");
    talk(&mut session, &[("DELETE /containers/db.1?v=1&force=1", 204, "")]);
    assert_eq!(volumes(&mut session), "? data");
}

#[test]
fn a_prune_takes_only_unused_local_volumes_that_pass_its_filters() {
    let mut session = session();
    control(
        &mut session,
        &[
            DB,
            "docker volume create",
            "docker volume create old",
            "docker volume create --label keep=1 kept",
            "docker volume create --label team=a ours",
            "docker volume create -o type=nfs -o o=addr=10.0.0.9 -o device=:/x share",
            "run 10s",
        ],
    );
    talk(
        &mut session,
        &[
            (r#"POST /volumes/prune?filters={"until":["1h"]}"#, 400, "invalid filter 'until'"),
            (r#"POST /volumes/prune?filters={"all":["x"]}"#, 400, "invalid filter 'all'"),
            (r#"POST /v1.41/volumes/prune?filters={"all":["false"]}"#, 400, "only one value"),
            (r#"POST /volumes/prune?filters={"label":["team"]}"#, 200, r#""VolumesDeleted":[]"#),
            (r#"POST /volumes/prune?filters={"label":["team"],"all":["1"]}"#, 200, r#"["ours"]"#),
            ("POST /volumes/prune", 200, "SpaceReclaimed"),
        ],
    );
    assert_eq!(volumes(&mut session), "? data kept old share");
    talk(&mut session, &[(r#"POST /v1.41/volumes/prune?filters={"label!":["keep"]}"#, 200, r#"["old"]"#)]);
    // The container of a task that has ended still uses its volumes.
    control(&mut session, &["docker service update -d --constraint-add node.labels.x==y db", "run 1m"]);
    let printed = session.control("docker volume prune --all").unwrap();
    assert!(printed.ends_with("[y/N] y\nDeleted Volumes:\nkept\n\nTotal reclaimed space: 0B\n"), "{printed}");
    let pruned = ask(&mut session, "POST", "/containers/prune", &Value::Null);
    let pruned: Value = serde_json::from_slice(&pruned.body).unwrap();
    assert_eq!(pruned["ContainersDeleted"].as_array().map(Vec::len), Some(1), "{pruned}");
    control(&mut session, &["docker volume prune -af"]);
    assert_eq!(volumes(&mut session), "share");
}

#[test]
fn volumes_go_back_in_time_and_are_in_the_saved_scenario() {
    let mut session = session();
    let create = json!({ "Name": "logs", "Labels": { "a": "$b 'c'" } });
    control(&mut session, &["run 1s", "on worker-1 docker volume create elsewhere"]);
    assert_eq!(ask(&mut session, "POST", "/volumes/create", &create).status, 201);
    control(&mut session, &["run 1m"]);
    talk(&mut session, &[("DELETE /volumes/logs", 204, ""), ("POST /volumes/create {}", 201, "")]);
    control(&mut session, &["run 10s", "back 30s"]);
    assert_eq!(volumes(&mut session), "logs");
    talk(&mut session, &[(r#"POST /volumes/prune?filters={"all":["1"],"label":["a=$b+'c'"]}"#, 200, "logs")]);
    control(&mut session, &["run 1s"]);
    let text = session.scenario().unwrap();
    let scenario = Scenario::parse(&text, "saved", &ScenarioOptions::default());
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
    let repeated = run(&scenario, RunOptions::default(), &mut NoRunObserver);
    assert_eq!(repeated.simulation.trace_hash(), session.cluster().simulation().trace_hash(), "{text}");
}
