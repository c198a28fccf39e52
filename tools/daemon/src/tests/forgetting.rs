//! A long session forgets removed tasks and services, and says so.
use serde_json::Value;

use super::history::{assert_saved_has_same_hash, control};
use super::session;
use crate::Session;

const FORGOTTEN: &str = "are forgotten";

fn forgetful() -> Session {
    let mut session = session();
    session.state.remember_only(200);
    session
}

fn rounds(session: &mut Session, count: usize) {
    let create = "docker service create -d --name job --replicas 3 -p 80:80 nginx";
    for _ in 0..count {
        control(session, &[create, "run 10s", "docker service rm job", "run 20s"]);
    }
}

/// The facts, tasks and services that a session remembers.
fn size(session: &Session) -> [usize; 3] {
    let cluster = session.cluster();
    let objects = session.cluster().objects();
    [cluster.facts().len(), objects.tasks().count(), objects.services().count()]
}

#[test]
fn what_is_remembered_does_not_grow_with_the_rounds() {
    let mut session = forgetful();
    rounds(&mut session, 100);
    let [facts, tasks, services] = size(&session);
    assert!(session.cluster().simulation().fact_count() > 5_000);
    assert!(facts < 1_000 && tasks < 45 && services < 15, "{:?}", size(&session));
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn nor_with_the_length_of_a_crash_loop() {
    let mut session = forgetful();
    control(&mut session, &["docker service create -d --name job nginx false"]);
    control(&mut session, &["run 1m"; 30]);
    let [facts, tasks, _] = size(&session);
    assert!(session.cluster().simulation().fact_count() > 3_000);
    assert!(facts < 1_000 && tasks < 80, "{:?}", size(&session));
    assert!(session.control("why job").unwrap().contains(FORGOTTEN));
}

#[test]
fn an_old_task_keeps_its_explanation_even_if_its_predecessor_is_removed() {
    let answers = [session(), forgetful()].map(|mut session| {
        control(&mut session, &["docker swarm update --task-history-limit 1"]);
        control(&mut session, &["docker service create -d --name db nginx", "run 1m"]);
        control(&mut session, &["fault kill_task: db.1", "run 1m"]);
        rounds(&mut session, 30);
        session.control("why db.1").unwrap()
    });
    let [whole, partial] = answers.each_ref().map(|answer| answer.lines().collect::<Vec<_>>());
    let (notes, rest): (Vec<&str>, Vec<&str>) = partial.iter().partition(|line| line.contains(FORGOTTEN));
    assert!(answers[0].contains("SIGKILL"), "{}", answers[0]);
    assert_eq!((notes.len(), rest), (1, whole));
}

#[test]
fn the_page_says_what_it_lacks() {
    let mut session = forgetful();
    control(&mut session, &["docker service create -d --name db nginx"]);
    rounds(&mut session, 30);
    let page: Value = serde_json::from_str(&session.page()).unwrap();
    let headlines = page["headlines"].as_array().unwrap();
    assert!(page["summary"][0].as_str().unwrap().contains(FORGOTTEN));
    assert!(headlines[0][1].as_str().unwrap().contains(FORGOTTEN));
    assert_eq!(headlines.last().unwrap()[1], "The only task of db is running.");
}

#[test]
fn going_back_brings_back_what_was_forgotten() {
    let mut session = forgetful();
    control(&mut session, &["docker service create -d --name first nginx", "run 1m"]);
    let then = session.cluster().now();
    let answer = session.control("why first.1").unwrap();
    control(&mut session, &["run 1s", "docker service rm first"]);
    rounds(&mut session, 30);
    assert!(session.control("why first.1").unwrap_err().to_string().contains(FORGOTTEN));
    let span = session.cluster().now().since(then);
    control(&mut session, &[&format!("back {}ns", span.as_nanos())]);
    assert_eq!(session.control("why first.1").unwrap(), answer);
}
