//! The roles of services, the harm that is no missing replica, and its repairs.
use std::fmt::Write;
use std::fs;

use advice::TrialRun;
use advice::remedies::remedies;
use expect_test::expect_file;
use reports::analysis::anomalies::Anomaly;
use reports::analysis::profile::Role;
use reports::analysis::repairs::RepairSubject;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::Setback;
use reports::locale::Locale;
use reports::{Remedy, Run, ScenarioInfo};
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::Keep;
use stacks::Client;

use crate::common::{folder, run};

const CLUSTER: &str = "
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2] }
images:
  export: { exit: { code: 0, after: 60s } }
  quick: { exit: { code: 0, after: 2s } }
  daemon: { exit: { code: 0, after: 100ms } }
  'web:2': { pull: 60s, cached: [] }
  cleanup: { exit: { code: 0, after: 20s } }
  broken: { exit: { code: 3, after: 2s } }
  slow: { stop: 25s }
  slower: { stop: 90s }
  stubborn: { ignores_stop: true }
  client: { needs: ['api:80'] }
";

const STACK: &str = "services:\n  web:\n    image: web\n    deploy:\n      replicas: ${REPLICAS:-2}\n";

/// The name and the whole scenario of each case.
fn cases() -> Vec<(String, String)> {
    let all = fs::read_to_string("tests/testdata/harms/cases.txt").expect("the cases exist");
    let name = |case: &str| case.split_whitespace().nth(1).expect("a case begins with its name").to_owned();
    all.split("---\n").map(|case| (name(case), format!("{case}{CLUSTER}"))).collect()
}

fn case(name: &str) -> String {
    cases().into_iter().find(|(known, _)| known == name).expect("the case exists").1
}

fn simulate(text: &str) -> (Scenario, RunOutcome) {
    let client = Client { files: &|_| Ok(STACK.into()), ..Client::without_files() };
    let scenario = Scenario::parse_beside(text, "test", &ScenarioOptions::default(), &client)
        .unwrap_or_else(|errors| panic!("{errors}"));
    let outcome =
        runner::run(&scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver);
    (scenario, outcome)
}

fn anomalies(outcome: &RunOutcome) -> Vec<Anomaly> {
    let roles = Roles::of(&outcome.recording, outcome.simulation.view());
    Anomaly::all(&Run::new(&ScenarioInfo::default(), &outcome.recording, &outcome.simulation), &roles)
}

/// The roles, incidents, anomalies and repairs of a run, one in each line.
fn findings(scenario: &Scenario, outcome: &RunOutcome) -> Vec<String> {
    let (recording, mut lines) = (&outcome.recording, Vec::new());
    let roles = Roles::of(recording, outcome.simulation.view());
    for (service, role) in roles.not_serving() {
        lines
            .push(format!("{service} runs {}", if role == Role::RunsOnce { "once" } else { "periodically" }));
    }
    for service in recording.impact() {
        let outages = service.outages.iter().filter(|outage| roles.is_outage(&service.name, outage)).count();
        lines.extend((outages > 0).then(|| format!("outages of {}: {outages}", service.name)));
    }
    for setback in Setback::all(recording, &roles).iter().filter(|setback| setback.is_incident) {
        let obstacle = setback.obstacle.map_or("update", |part| part.kind.name());
        lines.push(format!(
            "setback: {obstacle}, lasting {}, {:?}",
            setback.is_lasting,
            setback.exception(recording)
        ));
    }
    for anomaly in anomalies(outcome) {
        let Anomaly { service, count, is_lasting, .. } = &anomaly;
        let level = if anomaly.is_problem() { "problem" } else { "warning" };
        let entry = anomaly.entry.and_then(|entry| recording.fact(entry)).map(|entry| entry.time.to_string());
        let (kind, exception) = (anomaly.kind.name(), anomaly.exception());
        lines.push(format!("{level}: {kind} of {service}, {count} times, lasting {is_lasting}, after {entry:?}, {exception:?}"));
    }
    for remedy in remedies(scenario, outcome, &mut |runs| runs.into_iter().map(TrialRun::run).collect()) {
        match remedy {
            Remedy::Tried(fix) => {
                let measures: Vec<&str> = fix
                    .figures
                    .iter()
                    .filter(|figure| figure.after < figure.before)
                    .map(|figure| figure.measure.name())
                    .collect();
                lines.push(format!("tried: {} -> less {}", fix.with, measures.join(", ")));
            }
            Remedy::Manual(fix) => {
                let subject =
                    if let RepairSubject::Anomaly(kind, _) = fix.subject { kind } else { "setback" };
                lines.push(format!(
                    "advice for {subject}: {}",
                    fix.repair.text(&fix.service, fix.has_data, Locale::ENGLISH)
                ));
            }
            Remedy::Withheld { .. } => {}
        }
    }
    lines.dedup();
    lines
}

#[test]
fn each_case_has_its_role_its_harm_and_its_repair() {
    let mut transcript = String::new();
    for (name, text) in cases() {
        let (scenario, outcome) = simulate(&text);
        writeln!(transcript, "{name}").expect("a text takes everything");
        for line in findings(&scenario, &outcome) {
            writeln!(transcript, "  {line}").expect("a text takes everything");
        }
    }
    expect_file!["../testdata/harms/findings.txt"].assert_eq(&transcript);
}

#[test]
fn what_is_intended_is_no_anomaly() {
    let harmless: Vec<_> = cases().into_iter().filter(|(name, _)| name.starts_with("no-")).collect();
    assert!(harmless.len() >= 10);
    for (name, text) in harmless {
        let found = anomalies(&simulate(&text).1);
        assert!(found.is_empty(), "{name}: {found:?}");
    }
}

#[test]
fn why_tells_anomalies_and_names_exceptions() {
    let folder = folder("harms-why");
    fs::write(folder.join("stack.yml"), STACK).expect("written");
    for (name, service, expected) in [
        ("grace-kill", "web", "2 tasks of web were killed before they had finished"),
        ("no-harm-in-periodic", "cleanup", "cleanup ran 6 times, about every 5 min, and each run succeeded"),
        ("two-copies", "db", "(see \"lost-old-task\" in"),
        ("stranded", "web", "(see \"stranded-task\" in"),
        ("paused-with-two-tasks", "web", "(see \"paused-update\" in"),
        ("one-shot-update", "migrate", "exited with code 0 inside the monitor period"),
        ("undone-scaling", "shop_web", "shop_web went back from 6 to 2 replicas"),
        ("shared-name", "web", "the name api leads to one and two"),
    ] {
        fs::write(folder.join("a.yaml"), case(name)).expect("written");
        let answer = run(&folder, &["why", "a.yaml", service]).stdout;
        assert!(answer.contains(expected) && !answer.contains("nothing is wrong"), "{name}: {answer}");
    }
}

#[test]
fn a_rollback_is_advised_only_if_it_ends_the_failures() {
    let later_commands = [
        ("service ls", true),
        ("service update -d --image broken web", false),
        ("service scale -d web=4", false),
        ("service update -d --env-add LEVEL=debug web", false),
    ];
    for (later, helps) in later_commands {
        let with_last = |last: &str| {
            simulate(&format!(
                "name: later\nuntil: 200s\ntimeline:\n\
                 - {{ at: 0s, docker: 'service create -d --name web --replicas 3 app' }}\n\
                 - {{ at: 10s, docker: 'service update -d --image broken web' }}\n\
                 - {{ at: 40s, docker: '{later}' }}\n\
                 - {{ at: 100s, docker: '{last}' }}\n{CLUSTER}"
            ))
        };
        let (scenario, outcome) = with_last("service ls");
        let advice = findings(&scenario, &outcome).join("\n");
        assert_eq!(advice.contains("docker service rollback web"), helps, "{later}: {advice}");
        assert_eq!(advice.contains("no longer has a spec"), !helps, "{later}: {advice}");

        let (_, rolled_back) = with_last("service rollback -d web");
        let store = rolled_back.simulation.view().store().expect("the swarm has a leader");
        let is_restored =
            store.services().all(|service| service.spec.task.container.image.starts_with("app"));
        assert_eq!(is_restored, helps, "{later}");
    }
}
