//! Long sessions, requests above the limits, and a panic of the engine.
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use scenarios::cluster::SimTime;
use serde_json::{Value, json};
use sim_core::model::HostId;

use super::history::{assert_saved_has_same_hash, control};
use super::{ask, get, session, web};
use crate::{Request, Session};

fn hash(session: &Session) -> u64 {
    session.cluster().simulation().trace_hash()
}

#[test]
fn too_many_replicas_are_refused_on_every_way_in() {
    const MANY: u64 = 1_000_000_000;
    let mut session = session();
    control(&mut session, &["docker service create -d --name web nginx", "run 10s"]);
    let before = hash(&session);
    let update =
        format!("/services/web/update?version={}", get(&mut session, "/services/web")["Version"]["Index"]);
    let mut job = web("nginx", 1);
    job["Mode"] = json!({ "ReplicatedJob": { "MaxConcurrent": MANY, "TotalCompletions": MANY } });
    let many = web("nginx", MANY);
    for (target, spec) in [("/services/create", &many), ("/services/create", &job), (&update, &many)] {
        let response = ask(&mut session, "POST", target, spec);
        assert_eq!(response.status, 400);
        assert!(
            response.text_of_body().contains("maximum number of replicas"),
            "{}",
            response.text_of_body()
        );
    }
    for line in [
        "service create -d --replicas 1000000000 nginx",
        "service create -d --mode replicated-job --replicas 1000000000 --max-concurrent 1000000000 nginx",
        "service update -d --replicas 1000000000 web",
        "service scale -d web=1000000000",
        "stack deploy -c - s\nservices: { a: { image: a, deploy: { replicas: 1000000000 } } }",
        "stack deploy -c - s\nservices: { a: &a { image: a, deploy: { replicas: 1000000 } }, b: *a, c: *a }",
    ] {
        let error = session.control(&format!("docker {line}")).unwrap_err().to_string();
        assert!(error.contains("maximum"), "{line}: {error}");
    }
    assert_eq!(hash(&session), before);
}

#[test]
fn the_longest_heartbeat_period_overflows_no_deadline() {
    let mut session = session();
    let longest = "docker swarm update --dispatcher-heartbeat 2562047h";
    control(
        &mut session,
        &[longest, "run 1m", "crash manager-1 worker-1", "run 2m", "restart manager-1", "run 2m"],
    );
    // The new leader still waits for it.
    assert_eq!(get(&mut session, "/nodes/worker-1")["Status"]["State"], "unknown");
}

#[test]
fn after_a_panic_clients_are_told_and_the_session_can_be_saved_and_go_back() {
    let mut session = session();
    control(&mut session, &["docker service create -d --name web nginx", "run 1m"]);
    session.state.break_engine();
    for (method, target) in [("GET", "/_ping"), ("GET", "/services"), ("DELETE", "/services/web")] {
        let response = ask(&mut session, method, target, &Value::Null);
        let text = response.text_of_body();
        assert_eq!(response.status, 500);
        assert!(text.contains("internal error of the simulator") && text.contains("nowhere"), "{text}");
    }
    assert_eq!(session.control("run 1s").err(), session.failure());
    assert!(session.control("save").unwrap().contains("--name web"));
    control(&mut session, &["back 10s"]);
    assert_eq!(get(&mut session, "/services/web")["Spec"]["Name"], "web");
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn a_long_session_returns_to_each_of_its_moments() {
    let mut session = session();
    let mut moments = Vec::new();
    for round in 0..40 {
        ask(&mut session, "POST", "/services/create", &web("nginx", 3));
        ask(&mut session, "POST", "/networks/create", &json!({ "Name": format!("local-{round}") }));
        control(&mut session, &["fault cut: [worker-2, all], for: 5s", "run 5m"]);
        let networks = get(&mut session, "/networks");
        moments.push((
            session.cluster().now(),
            hash(&session),
            networks,
            session.control("why web.2").unwrap(),
        ));
        control(&mut session, &["run 1s", "docker service rm web", "run 20s"]);
    }
    for (time, earlier_hash, networks, why) in moments.into_iter().rev().step_by(3) {
        let span = session.cluster().now().since(time);
        control(&mut session, &[&format!("back {}ns", span.as_nanos())]);
        assert_eq!((session.cluster().now(), hash(&session)), (time, earlier_hash));
        assert_eq!(get(&mut session, "/networks"), networks);
        assert_eq!(session.control("why web.2").unwrap(), why);
    }
    assert_saved_has_same_hash(&mut session);
    control(&mut session, &["back 100h"]);
    assert_eq!(session.cluster().now(), SimTime::from_nanos(1));
}

/// Lines for `ctl`, and requests of the API. The runs are long enough for checkpoints to be kept and thinned out.
const STEPS: &[&str] = &[
    "run 2s",
    "run 20m",
    "run 1h",
    "fork a",
    "back a",
    "back 1s",
    "back 25m",
    "crash manager-1",
    "restart manager-1",
    "crash worker-1",
    "restart worker-1",
    "fault cut: [manager-2, all], for: 40s",
    "fault freeze: worker-2, for: 30s",
    "fault kill_task: web.1",
    "why web.1",
    "why web",
    "why worker-1",
    "why leader",
    "on manager-2 docker service create -d --name job -p 80:80 --mount src=data,dst=/data --mode global nginx",
    "on manager-2 docker service rm job",
    "on manager-2 docker swarm update --task-history-limit 0",
    "on manager-2 docker service scale -d web=4",
    "on manager-2 docker service update -d --force web",
    "on manager-2 docker node update --availability drain worker-3",
    r#"POST /services/create {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"nginx"}}}"#,
    r#"POST /networks/create {"Name":"net","Driver":"overlay"}"#,
    r#"POST /configs/create {"Name":"site","Data":"eA=="}"#,
    "DELETE /services/web null",
    "DELETE /networks/net null",
    "GET /tasks null",
];

proptest! {
    #![proptest_config(ProptestConfig {
        cases: effort::cases(24),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 50,
        ..ProptestConfig::default()
    })]

    #[test]
    fn long_random_sessions_do_not_panic_and_repeat(
        steps in prop::collection::vec((prop::sample::select(STEPS), 0..3_u32), 20..50)
    ) {
        let mut session = session();
        session.state.remember_only(10);
        session.set_runs_on_demand(steps.len() % 2 == 0);
        for (step, host) in steps {
            match step.splitn(3, ' ').collect::<Vec<_>>()[..] {
                [method @ ("GET" | "POST" | "DELETE"), target, body] => {
                    session.answer(HostId(host), &Request::new(method, target, body.to_owned()).unwrap());
                }
                // Steps may fail, for example `back a` before `fork a`.
                _ => drop(session.control(step)),
            }
            prop_assert_eq!(session.failure(), None);
        }
        prop_assert!(serde_json::from_str::<Value>(&session.page()).is_ok());
        assert_saved_has_same_hash(&mut session);
    }
}
