//! While time stands still, it passes for clients that wait.
use scenarios::cluster::{SimTime, secs};
use serde_json::{Value, json};
use sim_core::model::HostId;

use super::history::{assert_saved_has_same_hash, control};
use super::{ask, get, session, web};
use crate::{Reply, Request, Session};

const PROGRESS: &str = r#"/tasks?filters={"_up-to-date":{"true":true},"service":{"web":true}}"#;
const WANTED: &str = r#"/tasks?filters={"desired-state":["running"],"service":["web"]}"#;

fn with_new(service: &Value) -> Session {
    let mut session = session();
    session.set_runs_on_demand(true);
    assert_eq!(ask(&mut session, "POST", "/services/create", service).status, 201);
    session
}

fn running(session: &mut Session, target: &str) -> usize {
    let tasks = get(session, target);
    tasks.as_array().unwrap().iter().filter(|task| task["Status"]["State"] == "running").count()
}

/// The time after many polls.
fn polled(session: &mut Session, target: &str) -> SimTime {
    (0..30).for_each(|_| drop(get(session, target)));
    session.cluster().now()
}

#[test]
fn the_docker_client_gets_its_tasks_and_its_monitor_period_however_long_it_polls() {
    let mut session = with_new(&web("nginx", 3));
    assert!((0..10).any(|_| running(&mut session, PROGRESS) == 3));
    let converged = session.cluster().now();
    assert_eq!(polled(&mut session, PROGRESS), converged + secs(5));
    assert_eq!(polled(&mut session, PROGRESS), converged + secs(5));
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn two_reads_leave_time_alone_and_the_third_gets_the_tasks() {
    let mut session = with_new(&web("nginx", 3));
    assert_eq!([(); 3].map(|()| running(&mut session, WANTED)), [0, 0, 3]);
    let converged = session.cluster().now();
    assert_eq!((running(&mut session, WANTED), session.cluster().now()), (3, converged));

    control(&mut session, &["docker service update -d --image nginx:2 --update-delay 1m web"]);
    polled(&mut session, "/services/web");
    assert_eq!(get(&mut session, "/services/web")["UpdateStatus"]["State"], "completed");
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn after_a_run_polls_leave_time_alone() {
    let mut session = with_new(&web("nginx", 3));
    control(&mut session, &["run 100ms"]);
    let now = session.cluster().now();
    assert_eq!((polled(&mut session, WANTED), running(&mut session, WANTED)), (now, 0));
}

#[test]
fn a_task_without_a_node_is_at_rest_and_polls_get_ten_minutes_in_all() {
    let mut nowhere = web("nginx", 1);
    nowhere["TaskTemplate"]["Placement"] = json!({ "Constraints": ["node.labels.a==b"] });
    let mut session = with_new(&nowhere);
    assert_eq!([(); 4].map(|()| running(&mut session, WANTED)), [0; 4]);
    assert!(session.cluster().now() < SimTime::from_secs(2));
    let end = (0..5).map(|_| polled(&mut session, WANTED)).last().unwrap();
    assert!((SimTime::from_secs(600)..SimTime::from_secs(606)).contains(&end), "{end}");
}

#[test]
fn loops_that_wait_for_other_things_end_too() {
    let mut session = with_new(&web("nginx", 1));
    let here = "--constraint node.hostname==manager-1";
    control(
        &mut session,
        &[&format!("docker service create -d --name db {here} --mount src=data,dst=/a db"), "run 1m"],
    );
    control(&mut session, &["docker service rm db"]);
    let statuses = [(); 3].map(|()| ask(&mut session, "DELETE", "/volumes/data", &Value::Null).status);
    assert_eq!(statuses, [409, 409, 204]);

    control(&mut session, &["docker service create -d --name once --restart-condition none alpine sleep 20"]);
    assert!((0..12).any(|_| session.control("docker service ps once").unwrap().contains("Complete")));

    control(&mut session, &["docker node promote worker-1"]);
    assert!(
        (0..12).any(|_| get(&mut session, "/nodes/worker-1")["ManagerStatus"]["Reachability"] == "reachable")
    );
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn the_first_look_at_a_removed_stack_shows_no_task() {
    let mut session = with_new(&web("nginx", 1));
    let deploy = "docker stack deploy -d -c - x\nservices: { a: { image: alpine, command: 'false' }, b: { image: nginx } }";
    let tasks = r#"/tasks?filters={"label":{"com.docker.stack.namespace=x":true}}"#;
    control(&mut session, &[deploy, "run 20s"]);
    assert_eq!(running(&mut session, tasks), 1);
    control(&mut session, &["docker stack rm x"]);
    assert_eq!(get(&mut session, tasks), json!([]));
}

#[test]
fn a_write_waits_for_the_next_leader_but_not_for_a_host_without_power() {
    let mut session = session();
    session.set_runs_on_demand(true);
    control(&mut session, &["crash manager-1"]);
    let create = Request::new("POST", "/services/create", web("nginx", 1).to_string()).unwrap();
    assert!(matches!(session.answer(HostId(0), &create), Reply::Pending(_)));
    assert!(session.cluster().now() < SimTime::from_secs(1));
    assert!(matches!(session.answer(HostId(1), &create), Reply::Done(_)));
    assert!(session.cluster().now() > SimTime::from_secs(5));
}
