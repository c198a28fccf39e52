//! Controllers in Rust with one bug each: a search finds it with at most two faults, and nothing in the repaired one.
use swarm_sim::cases::{CasesAround, ClusterCases};
use swarm_sim::controller::api::ServiceSpec;
use swarm_sim::controller::{self, Docker, Error};
use swarm_sim::{Controller, Harness, Scenario, ScenarioOptions, secs};

/// Returns the faults of the counterexample, which must be a regression test.
fn search(expectation: &str, controller: fn(bool) -> Controller) -> Vec<String> {
    search_among(cases(expectation), controller)
}

fn cases(expectation: &str) -> CasesAround {
    let text = format!(
        "name: planted
cluster: {{ managers: 3, workers: 2 }}
controllers: [{{ name: own, on: manager-1, every: 60s, from: 30s }}]
timeline:
  - {{ at: 0s, docker: service create -d --name web --replicas 2 app }}
expect:
  - {{ at: 300s, {expectation} }}
"
    );
    ClusterCases::around_text(&text).expect("it is valid").runs(if effort::runs_all() { 256 } else { 100 })
}

fn search_among(cases: CasesAround, controller: fn(bool) -> Controller) -> Vec<String> {
    let (buggy, repaired) =
        (Harness::new().process(controller(true)), Harness::new().process(controller(false)));
    let found = cases.check(&buggy).expect_err("it has a bug");
    let file = found.scenario.as_deref().unwrap_or_else(|| panic!("{found}"));
    let saved = Scenario::parse(file, "saved.yaml", &ScenarioOptions::default()).expect("it is valid");
    assert!(buggy.run(&saved).is_err(), "{found}");
    repaired.run(&saved).unwrap_or_else(|failure| panic!("{failure}\n{file}"));
    cases.check(&repaired).unwrap_or_else(|failure| panic!("{failure}"));
    let faults = file.lines().filter(|line| line.contains("interrupt:") || line.contains("fault:"));
    faults.map(|line| line.trim().to_owned()).collect()
}

fn set_availability(docker: &mut Docker, availability: &str) -> Result<(), Error> {
    let mut node = docker.node("worker-1")?;
    node.spec.availability = availability.to_owned();
    docker.update_node(&node)
}

#[test]
fn a_drain_that_only_memory_knows_never_ends() {
    let maintenance = |is_buggy: bool| {
        let mut has_to_end_drain = false;
        controller::from_fn("own", move |docker| {
            if has_to_end_drain || !is_buggy && docker.load("phase").as_deref() == Some("drained") {
                set_availability(docker, "active")?;
                docker.save("phase", "done");
                has_to_end_drain = false;
            } else if docker.load("phase").is_none() {
                docker.save("phase", "drained");
                has_to_end_drain = true;
                set_availability(docker, "drain")?;
            }
            Ok(())
        })
    };
    assert_eq!(
        search("node: worker-1, availability: active", maintenance),
        [
            "- { at: 30s, interrupt: { controller: own, command: \"node update --availability drain worker-1\", by: kill_after } }"
        ]
    );
}

#[test]
fn a_service_is_lost_between_its_removal_and_its_creation() {
    let recreate = |is_buggy: bool| {
        controller::from_fn("own", move |docker| {
            let mut spec: ServiceSpec = match docker.service("web") {
                Ok(web) if web.spec.labels.contains_key("recreated") => return Ok(()),
                Ok(web) => {
                    if !is_buggy {
                        docker.save("spec", &serde_json::to_string(&web.spec).expect("it is JSON"));
                    }
                    docker.remove_service("web")?;
                    web.spec
                }
                Err(error) => match docker.load("spec") {
                    Some(saved) if error.is_not_found() => {
                        serde_json::from_str(&saved).expect("it was saved")
                    }
                    Some(_) | None => return Err(error),
                },
            };
            spec.labels.insert("recreated".to_owned(), "yes".to_owned());
            docker.create_service(&spec)
        })
    };
    assert_eq!(
        search("service: web, running: 2", recreate),
        ["- { at: 30s, interrupt: { controller: own, command: \"service rm web\", by: lose_answer } }"]
    );
}

#[test]
fn a_node_that_is_down_for_a_moment_is_removed() {
    let janitor = |is_buggy: bool| {
        let mut sightings = std::collections::BTreeMap::<String, u32>::new();
        controller::from_fn("own", move |docker| {
            for node in docker.nodes()?.into_iter().filter(|node| node.spec.role == "worker") {
                let count = sightings.entry(node.id.clone()).or_default();
                *count = if node.status.state == "down" { *count + 1 } else { 0 };
                if *count >= if is_buggy { 1 } else { 3 } {
                    docker.request("DELETE", &format!("/nodes/{}", node.id), "")?;
                }
            }
            Ok(())
        })
    };
    let faults = search("cluster: { ready: 5 }", janitor);
    assert!(
        matches!(&faults[..], [only] if only.contains("fault:") && only.contains("worker-")),
        "{faults:?}"
    );
}

#[test]
fn a_retry_whose_result_is_ignored_takes_two_faults() {
    let scaler = |is_buggy: bool| {
        controller::from_fn("own", move |docker| {
            let scale = |docker: &mut Docker| {
                let mut web = docker.service("web")?;
                web.spec.mode.replicated.as_mut().expect("web has replicas").replicas = Some(3);
                docker.update_service(&web)
            };
            if docker.load("done").is_none() {
                if scale(docker).is_err() {
                    docker.sleep(secs(75));
                    scale(docker).or_else(|error| if is_buggy { Ok(()) } else { Err(error) })?;
                }
                docker.save("done", "yes");
            }
            Ok(())
        })
    };
    // One long fault of its manager can outlast the retry too.
    assert!(search("service: web, running: 3", scaler).len() <= 2);
    let faults = search_among(cases("service: web, running: 3").spare_managers(), scaler);
    assert_eq!(faults.len(), 2, "{faults:?}");
}
