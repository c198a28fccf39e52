//! Runs of scenarios, and the results of their expectations.
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use scenarios::runner::{self, NoRunObserver, RunObserver, RunOptions, RunOutcome, Verdict};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{BackendEvent, Fact, FactRecord};
use sim_core::record::Keep;

fn scenario(name: &str, options: &ScenarioOptions) -> Scenario {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("testdata/runner").join(name);
    let text = fs::read_to_string(path).expect("the file exists");
    Scenario::parse(&text, name, options).unwrap_or_else(|errors| panic!("{errors}"))
}

fn of_library(name: &str) -> Scenario {
    let text = library::text(name).expect("the library has it");
    Scenario::parse(text, name, &ScenarioOptions::default()).unwrap_or_else(|errors| panic!("{errors}"))
}

fn run(scenario: &Scenario, options: RunOptions) -> RunOutcome {
    runner::run(scenario, options, &mut NoRunObserver)
}

/// One line per expectation.
fn judgements(outcome: &RunOutcome) -> String {
    let mut text = String::new();
    for judgement in &outcome.judgements {
        let verdict = match judgement.verdict {
            Verdict::Passed => "pass",
            Verdict::Failed => "FAIL",
            Verdict::NotReached => "skip",
        };
        writeln!(text, "{verdict} {}: {}: {}", judgement.at.line, judgement.expected, judgement.seen)
            .expect("a text takes everything");
    }
    text
}

#[test]
fn every_form_of_expectation_is_judged() {
    let outcome = run(&scenario("forms.yaml", &ScenarioOptions::default()), RunOptions::default());
    expect_file!["../testdata/runner/forms.txt"].assert_eq(&judgements(&outcome));
    assert!(!outcome.passed());
}

#[test]
fn what_a_shorter_run_does_not_reach_does_not_fail() {
    let options = ScenarioOptions { until: Some(SimTime::from_secs(25)), ..ScenarioOptions::default() };
    let outcome = run(&scenario("forms.yaml", &options), RunOptions::default());
    expect_file!["../testdata/runner/shorter.txt"].assert_eq(&judgements(&outcome));
}

#[test]
fn a_client_that_waits_has_succeeded_when_it_has_seen_enough() {
    let outcome = run(&scenario("waiting-clients.yaml", &ScenarioOptions::default()), RunOptions::default());
    expect_file!["../testdata/runner/waiting-clients.txt"].assert_eq(&judgements(&outcome));
}

/// The hashes of a run with certain options.
fn hashes(scenario: &Scenario, options: RunOptions) -> (u64, u64) {
    let outcome = run(scenario, options);
    let (time, state) = *outcome.state_hashes.last().expect("the end is hashed");
    assert_eq!(time, scenario.setup.until);
    (outcome.simulation.trace_hash(), state)
}

#[test]
fn looking_at_a_run_does_not_change_it() {
    for name in effort::named(library::short_runs()) {
        let whole = of_library(name);
        let bare = Scenario { expectations: Vec::new(), ..whole.clone() };
        let plain = hashes(&bare, RunOptions::default());
        let looks = RunOptions { keep: Keep::Facts, check: true, hash_every_second: true, explain: None };
        assert_eq!(hashes(&whole, looks), plain, "{name}");
    }
}

#[test]
fn a_story_lacks_only_what_nodes_learn_of_the_backends_of_others() {
    let scenario = of_library("availability-tour");
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let all = run(&scenario, options.clone()).recording;
    let story = runner::run_for_story(&scenario, options, &mut NoRunObserver).recording;
    let mut lacking = all.facts.iter().filter(|record| story.fact(record.id).is_none()).peekable();
    assert!(lacking.peek().is_some());
    assert!(
        lacking.all(|record| matches!(record.fact, Fact::Backends { event: BackendEvent::Added, .. })),
        "only these are left out"
    );
    for record in &story.facts {
        assert_eq!(story.fact(record.cause), all.fact(record.cause), "the cause of fact {}", record.id.0);
    }
}

#[test]
fn the_library_keeps_its_promises_whatever_the_seed() {
    for name in library::short_runs() {
        for seed in effort::sample((0..5).rev()) {
            let outcome = run(
                &Scenario { seed, ..of_library(name) },
                RunOptions { check: true, ..RunOptions::default() },
            );
            assert_eq!(outcome.simulation.violations(), [], "{name}, seed {seed}");
            assert!(outcome.passed(), "{name}, seed {seed}:\n{}", judgements(&outcome));
        }
    }
}

#[test]
fn the_census_agrees_with_the_store() {
    let mut compared = 0;
    for name in effort::named(library::names()) {
        let outcome = run(&of_library(name), RunOptions::default());
        let (objects, view) = (&outcome.recording.census, outcome.simulation.view());
        // Some scenarios end without a manager.
        let Some(store) = view.store() else { continue };
        compared += 1;
        for service in store.services() {
            let entry = objects.service(service.id).expect("the index has every service");
            assert_eq!(entry.counts.tasks, store.tasks_of_service(service.id).count() as u64, "{name}");
            assert_eq!(entry.counts.running, view.running_of_service(service.id) as u64, "{name}");
            if !service.spec.mode.is_job() {
                assert_eq!(entry.replicas(), view.service_replicas(service.id), "{name}");
            }
        }
        for node in store.nodes() {
            let entry = objects.node(node.id).expect("the index has every node");
            assert_eq!(entry.running, view.running_of_node(node.id) as u64, "{name}");
            assert_eq!(
                (entry.state, entry.availability),
                (node.status.state, node.spec.availability),
                "{name}"
            );
        }
    }
    assert!(compared > effort::share_of_named(50), "only {compared} scenarios were compared");
}

/// Counts the calls of an observer.
#[derive(Default)]
struct Counter {
    facts: u64,
    reached: Vec<SimTime>,
}

impl RunObserver for Counter {
    fn fact(&mut self, record: &FactRecord, _objects: &ObjectIndex) {
        assert_eq!(record.id.0, self.facts, "facts come in order");
        self.facts += 1;
    }

    fn reached(&mut self, time: SimTime) {
        self.reached.push(time);
    }
}

#[test]
fn a_spectator_sees_every_fact_and_how_far_the_run_is() {
    let (mut counter, scenario) = (Counter::default(), of_library("worker-failure"));
    let outcome = runner::run(&scenario, RunOptions::default(), &mut counter);
    assert_eq!(counter.facts, outcome.simulation.fact_count());
    assert!(counter.reached.is_sorted() && counter.reached.len() > 100);
    assert_eq!(counter.reached.last(), Some(&scenario.setup.until));
}

/// The hashes come from an orchestrator that kept whole tasks in its queue.
#[test]
fn a_task_that_goes_to_a_drained_node_is_replaced_after_a_long_batch() {
    let hashes = |until: &str| {
        let text = format!(
            "name: backlog
cluster: {{ managers: 3, workers: 5, settings: {{ ties: by-id }} }}
timeline:
  - {{ at: 0s, fault: {{ slow: [manager-1, all], by: 100ms }} }}
  - {{ at: 1s, docker: service create -d --name web --replicas 2000 app:1 }}
  - {{ at: 5s, docker: node update --availability drain worker-1 }}
until: {until}"
        );
        let scenario = Scenario::parse(&text, "backlog", &ScenarioOptions::default()).expect("it is valid");
        let simulation = run(&scenario, RunOptions::default()).simulation;
        (simulation.trace_hash(), simulation.state_hash())
    };
    assert_eq!(hashes("9s"), (0x609b_a2ae_97cf_f7c3, 0x2c31_b7d1_c5fd_c79c), "while the batch is written");
    assert_eq!(hashes("60s"), (0x203b_271b_ef24_b0d9, 0x7dbc_594c_3016_482a));
}
