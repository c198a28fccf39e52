//! Going back, and saving: whatever clients have done, the saved scenario gives the served cluster.
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use scenarios::cluster::{SimDuration, SimTime};
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::HostId;

use super::{CLUSTER, ask, get, session, web};
use crate::{Reply, Request, Session};

pub(super) fn control(session: &mut Session, lines: &[&str]) {
    for line in lines {
        session.control(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

fn run_saved(session: &Session) -> RunOutcome {
    let text = session.scenario().unwrap();
    let scenario = Scenario::parse(&text, "saved", &ScenarioOptions::default());
    run(
        &scenario.unwrap_or_else(|errors| panic!("{errors}\n{text}")),
        RunOptions::default(),
        &mut NoRunObserver,
    )
}

pub(super) fn assert_saved_has_same_hash(session: &mut Session) {
    // A run includes its last instant, and a session stops before it, so the session ends at an odd time.
    control(session, &["run 1234567891ns"]);
    let served = session.cluster().simulation().trace_hash();
    assert_eq!(run_saved(session).simulation.trace_hash(), served, "{}", session.scenario().unwrap());
}

const CREATE_ONE: &str = "docker service create -d --name one nginx";
const CREATE_TWO: &str = "docker service create -d --name two nginx";

#[test]
fn a_fork_cannot_be_named_like_a_time() {
    assert!(session().control("fork 30s").is_err_and(|error| error.to_string().contains("means a time")));
}

#[test]
fn a_fork_keeps_its_own_commands() {
    let mut session = session();
    control(&mut session, &["fork a", CREATE_ONE, "fork b", "back a", CREATE_TWO, "back b"]);
    let saved = session.scenario().unwrap();
    assert!(saved.contains("--name one") && !saved.contains("--name two"), "{saved}");
    assert_saved_has_same_hash(&mut session);
}

#[test]
fn a_fork_keeps_its_own_past() {
    let mut session = session();
    control(
        &mut session,
        &["fork a", CREATE_ONE, "run 1m", "fork b", "back a", CREATE_TWO, "back b", "back 30s"],
    );
    assert_eq!(session.control("docker service ls --format {{.Name}}").unwrap(), "one\n");
}

#[test]
fn a_fork_keeps_its_page_and_its_stubs() {
    let mut session = session();
    ask(&mut session, "POST", "/networks/create", &json!({ "Name": "home" }));
    control(&mut session, &["run 5s", "fork a"]);
    let page = session.page();
    ask(&mut session, "DELETE", "/networks/home", &Value::Null);
    control(&mut session, &[CREATE_ONE]);
    session.advance_to(SimTime::from_secs(60));
    control(&mut session, &["back a"]);
    assert_eq!(session.page(), page);
    assert_eq!(get(&mut session, "/networks/home")["Name"], "home");
}

#[test]
fn a_request_that_was_undone_does_not_get_the_answer_of_another() {
    let mut session = session();
    control(&mut session, &["fork a", "crash manager-2 manager-3"]);
    let request = Request::new("POST", "/services/create", web("nginx", 1).to_string()).unwrap();
    let Reply::Pending(pending) = session.answer(HostId(0), &request) else { panic!("there is no quorum") };
    control(&mut session, &["back a", CREATE_ONE]);
    let response = session.finished(HostId(0), &pending).unwrap();
    assert!(response.status == 500 && response.text_of_body().contains("gone back"), "{response:?}");
}

#[test]
fn a_session_can_be_saved_before_its_scenario_is_over() {
    let text = format!("{CLUSTER}timeline:\n  - {{ at: 30s, fault: {{ crash: worker-1 }} }}\n");
    let mut session = Session::new(&text, "session.yaml", SimDuration::ZERO).unwrap();
    control(&mut session, &[CREATE_ONE, "run 5s"]);
    let saved = run_saved(&session).simulation;
    session.advance_to(saved.now());
    assert_eq!(saved.trace_hash(), session.cluster().simulation().trace_hash());
}

#[test]
fn a_scenario_with_commands_of_its_own_gives_the_same_tasks() {
    let text =
        format!("{CLUSTER}timeline:\n  - {{ at: 10s, docker: service create -d --name late nginx }}\n");
    let mut session = Session::new(&text, "session.yaml", SimDuration::ZERO).unwrap();
    control(&mut session, &[CREATE_ONE]);
    session.advance_to(SimTime::from_secs(10));
    control(&mut session, &[CREATE_TWO, "run 10s"]);
    let query = EngineQuery::Tasks(Vec::new());
    assert_eq!(
        run_saved(&session).simulation.engine_answer(HostId(0), &query, SimDuration::ZERO).unwrap(),
        session.cluster().simulation().engine_answer(HostId(0), &query, SimDuration::ZERO).unwrap()
    );
}

/// Lines for `ctl`, and requests of the API.
const STEPS: &[&str] = &[
    "fork a",
    "fork b",
    "back a",
    "back b",
    "back 0s",
    "back 3s",
    "back 1h",
    "run 1s",
    "run 10s",
    "crash worker-1",
    "restart worker-1",
    "crash manager-2",
    "fault cut: [worker-2, all], for: 10s",
    "fault kill_task: one.1",
    CREATE_ONE,
    CREATE_TWO,
    "docker service scale -d one=3",
    "docker service rm two\ninput that nothing reads",
    "docker secret create key -\n$ecret",
    r#"POST /services/create {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"nginx","Env":["A=${B}"]}}}"#,
    r#"POST /secrets/create {"Name":"a | 'b","Data":"eA=="}"#,
    r#"POST /networks/create {"Name":"home"}"#,
    "DELETE /services/web null",
];

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 64,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_saved_scenario_repeats_any_session(steps in prop::collection::vec(prop::sample::select(STEPS), 0..30)) {
        let mut session = session();
        for step in steps {
            match step.splitn(3, ' ').collect::<Vec<_>>()[..] {
                [method @ ("POST" | "DELETE"), target, body] => {
                    session.answer(HostId(0), &Request::new(method, target, body.to_owned()).unwrap());
                }
                // Steps may fail, for example `back a` before `fork a`.
                _ => drop(session.control(step)),
            }
        }
        assert_saved_has_same_hash(&mut session);
    }
}
