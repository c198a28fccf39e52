//! The sentence at the top of the page, and the times of lost requests.
use expect_test::expect;
use serde_json::{Value, json};

use crate::languages::{items, page};

/// The headlines of a scenario that last for at least some milliseconds.
fn headlines(scenario: &str, millis: u64) -> String {
    let run = page(json!({ "ask": "run", "text": format!("name: headlines\n{scenario}") }));
    let steps: Vec<&Value> = items(&run["headlines"]).collect();
    let ends = steps.iter().skip(1).map(|step| &step[0]).chain([&run["ended"]]);
    let micros = |time: &Value| time.as_u64().expect("it is a time");
    let lasting =
        steps.iter().zip(ends).filter(|(step, end)| micros(end) - micros(&step[0]) >= millis * 1_000);
    lasting
        .map(|(step, _)| {
            format!("{} s: {}\n", micros(&step[0]) / 1_000_000, step[1].as_str().unwrap_or_default())
        })
        .collect()
}

#[test]
fn a_swarm_is_formed_and_given_up() {
    let scenario = "
cluster: { managers: [{ name: a }], workers: [{ name: b }, { name: c }], start: empty }
timeline:
  - { at: 5s, on: a, docker: swarm init }
  - { at: 10s, on: b, docker: swarm join --token worker-token a:2377 }
  - { at: 20s, on: c, docker: swarm join --token manager-token a:2377 }
  - { at: 30s, on: a, docker: node demote c }
  - { at: 40s, on: b, docker: swarm leave }
  - { at: 50s, on: a, docker: swarm leave --force }
until: 60s";
    expect![[r#"
        0 s: There is no swarm yet. `docker swarm init` on a host creates one.
        5 s: The swarm has 1 manager, but no worker and no service. b and c are not in the swarm.
        10 s: The swarm has 1 manager, but no worker and no service. b is joining. c is not in the swarm.
        10 s: The swarm has 1 manager and 1 worker, but no service. c is not in the swarm.
        20 s: The swarm has 1 manager and 1 worker, but no service. c is joining.
        20 s: The swarm has 2 managers and 1 worker, but no service.
        30 s: The swarm has 1 manager and 2 workers, but no service.
        40 s: The swarm has 1 manager and 1 worker, but no service. b is not in the swarm.
        50 s: There is no swarm any more. `docker swarm init` on a host creates one.
    "#]]
    .assert_eq(&headlines(scenario, 0));
}

#[test]
fn a_service_without_tasks_is_still_there() {
    let scenario = "
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create -d --name web nginx }
  - { at: 20s, docker: service scale -d web=0 }
  - { at: 40s, docker: service rm web }
until: 50s";
    expect![[r#"
        0 s: Docker asks the managers to create web.
        0 s: Service web has no running task.
        0 s: Service web has no running task; one is waiting for a node.
        0 s: Service web has no running task; one is starting.
        0 s: The only task of web is running.
        20 s: 1 task of web is stopping.
        21 s: Service web exists, but runs no task.
        40 s: The swarm has 1 manager and 1 worker, but no service.
    "#]]
    .assert_eq(&headlines(scenario, 0));
}

#[test]
fn a_job_is_complete_or_removed_and_not_running() {
    let scenario = "
cluster: { managers: 1, workers: 1 }
images: { batch: { exit: { code: 0, after: 5s } } }
timeline:
  - { at: 0s, docker: service create -d --name some --mode replicated-job --replicas 3 --max-concurrent 2 batch }
  - { at: 30s, docker: service rm some }
  - { at: 40s, docker: service create -d --name each --mode global-job batch }
  - { at: 60s, docker: service create -d --name cut --mode replicated-job --replicas 9 batch }
  - { at: 64s, docker: service rm cut }
until: 90s";
    expect![[r#"
        0 s: Job some has completed 0 of 3 tasks; 2 are starting.
        0 s: Job some has completed 0 of 3 tasks; 2 are running.
        5 s: Job some has completed 2 of 3 tasks; one is starting.
        6 s: Job some has completed 2 of 3 tasks; one is running.
        11 s: Job some is complete.
        30 s: The swarm has 1 manager and 1 worker, but no service.
        40 s: Job each has completed 0 of 2 tasks; 2 are starting.
        40 s: Job each has completed 0 of 2 tasks; 2 are running.
        45 s: Job each is complete.
        60 s: Job cut has completed 0 of 9 tasks; 9 are starting.
        60 s: Job cut has completed 0 of 9 tasks; 9 are running.
        64 s: 9 tasks of cut are stopping.
        65 s: Job each is complete.
    "#]]
    .assert_eq(&headlines(scenario, 500));
}

/// Clients give up on these requests seconds after they have sent them.
#[test]
fn story_and_tracks_lose_requests_in_the_same_seconds() {
    for name in ["worker-crash", "gossip-and-vxlan-blocked"] {
        let run = page(json!({ "ask": "run", "name": name }));
        let seconds = items(&run["traffic"]).flat_map(|source| items(&source["seconds"]));
        let losing = seconds.filter(|second| items(second).skip(2).any(|lost| lost != 0));
        let tracks: Vec<u64> = losing.filter_map(|second| second[0].as_u64()).collect();
        let lines = items(&run["story"]).filter(|line| line[2] == "loss");
        let story: Vec<u64> = lines
            .flat_map(|line| [&line[0], &line[1]])
            .filter_map(Value::as_u64)
            .map(|micros| micros / 1_000_000)
            .collect();
        assert!(!story.is_empty() && story.iter().all(|second| tracks.contains(second)), "{name}: {story:?}");
        assert_eq!((story.iter().min(), story.iter().max()), (tracks.iter().min(), tracks.iter().max()));
    }
}

#[test]
fn a_leader_that_is_cut_off_leads_until_it_steps_down() {
    let of = |other: &str| {
        let text = format!(
            "cluster: {{ managers: 3, workers: 1 }}\ntimeline: [{{ at: 5s, fault: {{ cut: [manager-1, {other}] }} }}]\nuntil: 6s"
        );
        let run = page(json!({ "ask": "run", "text": format!("name: cut\n{text}") }));
        let line = items(&run["hosts"][0]["lines"]).last().expect("it has a line").clone();
        (headlines(&text, 500), !line[6].is_null())
    };
    let ((partly, leads), (wholly, still_leads)) = (of("worker-1"), of("all"));
    assert!(partly.contains("manager-1 is cut off from worker-1.") && leads, "{partly}");
    assert!(wholly.trim_end().ends_with("manager-1 is cut off.") && still_leads, "{wholly}");
}

/// The headlines of a service with two replicas, one on each worker, that is updated at 10 s.
fn headlines_of_update(flags: &str) -> String {
    let scenario = format!(
        "
cluster: {{ managers: [ {{ name: m1, availability: drain }} ], workers: [ w1, w2 ] }}
timeline:
  - {{ at: 0s, docker: service create --name db --replicas 2 cache }}
  - {{ at: 10s, docker: service update {flags} db }}
until: 600s"
    );
    headlines(&scenario, 100)
}

#[test]
fn tasks_that_may_stay_are_not_being_updated() {
    for flags in [
        "--constraint-add node.role==worker",
        "--placement-pref-add spread=node.id",
        "--replicas-max-per-node 1",
    ] {
        let headlines = headlines_of_update(flags);
        assert!(headlines.ends_with("0 s: Both tasks of db are running.\n"), "{headlines}");
        assert!(!headlines.contains("updated"), "{headlines}");
    }
}

#[test]
fn an_update_that_moves_one_task_ends() {
    let headlines = headlines_of_update("--constraint-add node.hostname==w1");
    assert!(headlines.ends_with("Both tasks of db are running.\n"), "{headlines}");
    assert!(!headlines.contains("0 of 2 tasks have the new version"), "{headlines}");
}

#[test]
fn an_update_ends_although_a_paused_node_keeps_its_old_task() {
    let scenario = "
cluster: { managers: [ m1 ], workers: [ w1 ] }
timeline:
  - { at: 0s, docker: service create --name logs --mode global app:1 }
  - { at: 5s, docker: node update --availability pause w1 }
  - { at: 10s, docker: service update --detach --image app:2 logs }
until: 600s";
    let headlines = headlines(scenario, 100);
    assert!(headlines.lines().last().is_some_and(|last| !last.contains("updated")), "{headlines}");
}
