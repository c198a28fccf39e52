//! A program as it was written for the first release of the libraries. It uses their names on purpose.
#![allow(deprecated)]

use std::sync::Arc;

use reports::{
    Expectation, Run, ScenarioInfo, Verdict, metrics_csv, metrics_json, report, run_json, trace_line,
};
use scenarios::runner::{self, Outcome, RunOptions, Spectator};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimTime;
use sim_core::metrics::Census;
use sim_core::model::command::Listing;
use sim_core::model::{DockerCommand, FactRecord};
use sim_core::{Keep, Observer, Recorder, Recording, Simulation, Store, View};

const SCENARIO: &[u8] = b"name: outage
about: A worker loses power.
seed: 7
cluster: { managers: 3, workers: 3 }
timeline:
  - { at: 0s, docker: 'service create --name web --replicas 6 nginx' }
  - { at: 30s, fault: { crash: worker-2 } }
until: 90s
expect:
  - { by: 60s, service: web, running: 6 }
";

fn scenario() -> Scenario {
    Scenario::parse_bytes(SCENARIO, "outage.yaml", &ScenarioOptions::default()).expect("a good file")
}

#[derive(Default)]
struct Lines {
    lines: Vec<String>,
    instants: u32,
}

impl Spectator for Lines {
    fn fact(&mut self, record: &FactRecord, census: &Census) {
        self.lines.push(trace_line(record, census));
    }

    fn instant_over(&mut self, _time: SimTime, view: View<'_>) {
        self.instants += 1;
        assert!(view.running_managers() <= 3);
    }
}

#[test]
fn a_scenario_is_run_and_reported() {
    let scenario = scenario();
    let mut lines = Lines::default();
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let outcome: Outcome = runner::run(&scenario, options, &mut lines);
    assert!(outcome.passed() && lines.instants > 0);
    assert_eq!(lines.lines.len() as u64, outcome.simulation.fact_count());

    let recording: &Recording = &outcome.recording;
    assert_eq!(recording.facts.len(), lines.lines.len());
    let info = ScenarioInfo { name: scenario.name.clone(), seed: scenario.seed, ..ScenarioInfo::default() };
    let convert = |judged: &runner::Judgement| Expectation {
        place: judged.at.file.clone(),
        text: judged.expected.clone(),
        seen: judged.seen.clone(),
        because: judged.because.clone(),
        verdict: if judged.verdict == runner::Verdict::Passed { Verdict::Passed } else { Verdict::Failed },
    };
    let expectations: Vec<Expectation> = outcome.judgements.iter().map(convert).collect();
    let run = Run {
        scenario: &info,
        recording,
        view: outcome.simulation.view(),
        trace_hash: outcome.simulation.trace_hash(),
        state_hashes: &outcome.state_hashes,
        expectations: &expectations,
        violations: outcome.simulation.violations(),
        placement: None,
        raft: None,
    };
    let story: String = report(&run).spans().map(|(_, part)| part).collect();
    assert!(story.contains("worker-2 is Down"), "{story}");
    assert!(run_json(&run).contains("\"schema\""));
    assert!(metrics_json(&run).contains("time_to_heal"));
    assert!(metrics_csv(recording).lines().count() > 1);
}

#[test]
fn commands_are_built_and_matched() {
    let listing = Listing { quiet: true, ..Listing::default() };
    let (ps, info) = (DockerCommand::ContainerList { all: true, listing }, DockerCommand::Info);
    assert!(matches!(&ps, DockerCommand::ContainerList { all: true, listing } if listing.quiet));
    assert!(matches!(&info, DockerCommand::Info));
}

struct Facts(u64);

impl Observer for Facts {
    fn fact(&mut self, _record: &FactRecord, _view: View<'_>) {
        self.0 += 1;
    }

    fn instant_over(&mut self, _time: SimTime, _view: View<'_>) {}
}

#[test]
fn a_simulation_is_driven_by_hand() {
    let setup = Arc::new(scenario().setup);
    let mut simulation = Simulation::new(Arc::clone(&setup), 7);
    let mut facts = Facts(0);
    simulation.run_until(SimTime::from_secs(20), &mut facts);
    assert_eq!(facts.0, simulation.fact_count());
    let view = simulation.view();
    let store: &Store = view.store().expect("a manager runs");
    let web = store.service_by_name("web").expect("it was created");
    assert_eq!((view.running_of_service(web.id), store.tasks_of_service(web.id).count()), (6, 6));
    assert!(view.leader().is_some() && store.node_count() == 6);

    let mut simulation = Simulation::new(setup, 7);
    let mut recorder = Recorder::new(&simulation, Keep::Facts);
    simulation.run_until(SimTime::from_secs(90), &mut recorder);
    let recording = recorder.finish(&simulation);
    assert_eq!((recording.facts.len() as u64, recording.ended), (simulation.fact_count(), simulation.now()));
    assert!(!recording.measurements.is_empty());
}
