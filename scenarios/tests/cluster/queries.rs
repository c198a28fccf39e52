//! Questions about unknown names are errors, with a suggestion.
use scenarios::cluster::{Cluster, QueryError, secs};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::model::NodeState;

use super::Played;

fn shop(builder: scenarios::cluster::ClusterBuilder) -> Cluster {
    let mut swarm = builder.workers(1).start();
    swarm.docker("service create --name web --replicas 2 --publish 8080:80 nginx").expect("a valid command");
    swarm.run_for(secs(10));
    swarm
}

#[test]
fn an_unknown_name_is_an_error_that_suggests_the_known_one() {
    let swarm = shop(Cluster::builder());
    let hash = swarm.simulation().trace_hash();
    let errors = [
        (swarm.try_why("wbe").err(), "web"),
        (swarm.try_service("wbe").err(), "web"),
        (swarm.explain("wbe.2").err(), "web.2"),
    ];
    for (error, meant) in errors {
        let error = error.expect("the name is unknown");
        assert!(matches!(error, QueryError::UnknownName { .. }), "{error}");
        assert!(error.to_string().contains(&format!("did you mean `{meant}`?")), "{error}");
    }
    assert_eq!(swarm.simulation().trace_hash(), hash);
}

#[test]
fn known_names_get_answers_also_without_a_manager() -> Played {
    let mut swarm = shop(Cluster::builder());
    assert_eq!(swarm.try_service("web")?.running(), 2);
    assert_eq!((swarm.tasks("web").len(), swarm.backends("worker-1", 8080).len()), (2, 2));
    assert_eq!(swarm.node("worker-1"), Some(NodeState::Ready));
    assert!(swarm.explain("web.1")?.starts_with("If it were placed now: web.1 at 10"));
    swarm.kill_task("web.1");
    swarm.run_for(secs(1));
    assert_eq!(swarm.service("web").running(), 1);
    let committed = swarm.tasks("web").len();
    swarm.crash("manager-1");
    assert_eq!(swarm.tasks("web").len(), committed);
    assert_eq!(swarm.node("worker-1"), Some(NodeState::Ready));
    assert_eq!(swarm.explain("web.2"), Err(QueryError::NoDecision("web.2".to_owned())));
    Ok(())
}

#[test]
fn a_recorded_decision_outlives_its_leader() -> Played {
    let mut swarm = shop(Cluster::builder().explained());
    swarm.crash("manager-1");
    let explanation = swarm.explain("web.2")?;
    assert!(
        explanation.starts_with("web.2 at ") && explanation.contains("goes to worker-1"),
        "{explanation}"
    );
    Ok(())
}

#[test]
fn a_service_that_exists_from_the_start_can_be_explained() -> Played {
    let text = "name: a
cluster:
  managers: 1
  services:
    - spec: { Name: web, TaskTemplate: { ContainerSpec: { Image: nginx } }, Mode: { Replicated: { Replicas: 3 } } }
";
    let scenario = Scenario::parse(text, "a.yaml", &ScenarioOptions::default())?;
    assert!(scenario.explain_request("web.3").is_ok());
    assert_eq!(
        scenario.explain_request("web.4").expect_err("three replicas").help,
        "web has at most 3 replicas"
    );
    Ok(())
}

#[test]
fn a_task_on_a_crashed_host_is_listed_as_running_but_is_not_alive() {
    let mut swarm = shop(Cluster::builder());
    let on_worker = |swarm: &Cluster| {
        let mut tasks = swarm.tasks("web").into_iter();
        tasks.find(|task| task.host.as_deref() == Some("worker-1")).expect("the replicas are spread")
    };
    let before = on_worker(&swarm);
    assert!(before.is_alive);

    swarm.crash("worker-1");
    swarm.run_for(secs(1));
    let lost = on_worker(&swarm);
    assert_eq!((lost.id, lost.state, lost.is_alive), (before.id, sim_core::model::TaskState::Running, false));

    // Its replacement has the same name, and another id.
    swarm.run_for(secs(60));
    let tasks = swarm.tasks("web");
    let replacement =
        tasks.iter().find(|task| task.name == lost.name && task.is_alive).expect("it is replaced");
    assert_ne!(replacement.id, lost.id);
}
