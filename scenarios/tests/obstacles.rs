//! The record of obstacles: each kind where it belongs, and its sums against the metrics, which are computed separately.
use std::collections::BTreeSet;
use std::fmt::Write;

use expect_test::expect;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::metrics::obstacles::{Breakdown, GapEnd};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use storms::StormPlan;

use crate::docs::page;

const IMAGES: &str = "
  crashes: { exit: { code: 1, after: 2s } }
  crashes-late: { exit: { code: 1, after: 20s } }
  large: { pull: 40s }
  slow: { server: { listens_after: 30s }, health: { after: 30s } }
  hangs: { server: { hangs_after: 30s } }
  hungry: { memory: { start: 200M } }
  needy: { needs: ['db:5432'] }
  batch: { exit: { code: 0, after: 1h } }
  stubborn: { ignores_stop: true }
  absent: { missing: true }
";

fn record(text: &str) -> Recording {
    let scenario = Scenario::parse(text, "test", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"));
    let outcome =
        runner::run(&scenario, RunOptions { check: true, ..RunOptions::default() }, &mut NoRunObserver);
    assert_eq!(outcome.simulation.violations(), []);
    outcome.recording
}

/// A run in which `web` is created on w1 or w2, and the entries are applied at 20 s.
fn with_web(create: &str, entries: &[&str], until: &str) -> Recording {
    let mut text = format!(
        "
name: test
cluster:
  managers: [{{ name: m1, availability: drain }}, {{ name: m2, availability: drain }}, {{ name: m3, availability: drain }}]
  workers: [w1, w2]
images: {IMAGES}
until: {until}
timeline:
  - {{ at: 0s, docker: 'network create -d overlay --subnet 10.9.0.0/29 tiny' }}
  - {{ at: 1s, docker: 'service create -d --name web {create}' }}
"
    );
    for entry in entries {
        writeln!(text, "  - {{ at: 20s, {entry} }}").expect("a text takes everything");
    }
    record(&text)
}

/// The parts of a second or more, in whole seconds.
fn seconds(breakdown: &Breakdown) -> String {
    let mut parts = Vec::new();
    for part in breakdown.parts.iter().filter(|part| part.time.as_millis() >= 900) {
        let filter = if let Obstacle::NoSuitableNode(refusal) = part.obstacle {
            format!(" ({})", refusal.filter.name())
        } else {
            String::new()
        };
        parts.push(format!("{} {}{filter}", (part.time.as_millis() + 500) / 1_000, part.kind.name()));
    }
    parts.join(", ")
}

#[test]
fn each_wait_of_a_replica_has_its_obstacle() {
    let crash = "fault: { crash: w1 }";
    let cases: &[(&str, &[&str])] = &[
        ("app", &[crash]),
        ("--restart-delay 60s app", &[crash]),
        ("--restart-condition none app", &[crash]),
        ("app", &["fault: { crash: [w1, m1] }"]),
        ("app", &["fault: { crash: [w1, m1, m2] }"]),
        ("--constraint node.hostname==w1 app", &["fault: { crash: w1, for: 60s }"]),
        ("--replicas 2 --replicas-max-per-node 1 app", &[crash]),
        ("--mode global app", &[crash]),
        ("--mode replicated-job batch", &[crash]),
        ("stubborn", &["docker: node update --availability drain w1"]),
        ("--constraint node.labels.rack==a app", &[]),
        ("--reserve-memory 900G app", &[]),
        ("--replicas 3 -p mode=host,published=80,target=80 app", &[]),
        ("--replicas 9 --network tiny app", &[]),
        ("large", &[]),
        ("absent", &[]),
        ("--limit-cpu 900 app", &[]),
        ("slow", &[]),
        ("--health-cmd check --health-interval 20s app", &[]),
        ("--health-cmd check --health-interval 5s slow", &[]),
        ("crashes", &[]),
        ("--restart-max-attempts 2 crashes", &[]),
        ("--limit-memory 100M hungry", &[]),
        ("needy", &[]),
        ("hangs", &[]),
    ];
    let mut transcript = String::new();
    for (create, entries) in cases {
        let recovery =
            with_web(create, entries, "120s").recoveries().pop().expect("web has at least started");
        let end = recovery.remaining.map_or("healed", |remaining| remaining.kind.name());
        let (trigger, parts) = (recovery.trigger_name(), seconds(&recovery.breakdown));
        writeln!(transcript, "{create} {entries:?}\n  {trigger}: {parts} -> {end}")
            .expect("a text takes everything");
    }
    expect![[r#"
        app ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 5 restart-delay -> healed
        --restart-delay 60s app ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 60 restart-delay -> healed
        --restart-condition none app ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 86 restarts-given-up -> restarts-given-up
        app ["fault: { crash: [w1, m1] }"]
          fault: 10 no-leader, 30 undetected-loss, 5 restart-delay -> healed
        app ["fault: { crash: [w1, m1, m2] }"]
          fault: 100 no-quorum -> no-quorum
        --constraint node.hostname==w1 app ["fault: { crash: w1, for: 60s }"]
          fault: 14 undetected-loss, 46 no-suitable-node (ready) -> healed
        --replicas 2 --replicas-max-per-node 1 app ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 85 no-suitable-node (max-replicas) -> no-suitable-node
        --mode global app ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 86 node-unavailable -> node-unavailable
        --mode replicated-job batch ["fault: { crash: w1 }"]
          fault: 14 undetected-loss, 86 stranded-job -> stranded-job
        stubborn ["docker: node update --availability drain w1"]
          drain: 11 old-task-stopping -> healed
        --constraint node.labels.rack==a app []
          first-start: 119 no-suitable-node (constraints) -> no-suitable-node
        --reserve-memory 900G app []
          first-start: 119 no-suitable-node (resources) -> no-suitable-node
        --replicas 3 -p mode=host,published=80,target=80 app []
          first-start: 119 no-suitable-node (host-ports) -> no-suitable-node
        --replicas 9 --network tiny app []
          first-start: 119 no-address -> no-address
        large []
          first-start: 40 pull -> healed
        absent []
          first-start: 119 pull-fails -> pull-fails
        --limit-cpu 900 app []
          first-start: 119 rejected -> rejected
        slow []
          first-start: 30 not-listening -> healed
        --health-cmd check --health-interval 20s app []
          first-start: 20 health-check -> healed
        --health-cmd check --health-interval 5s slow []
          first-start: 119 unhealthy -> unhealthy
        crashes []
          failure: 5 restart-delay, 6 start, 75 exits -> exits
        --restart-max-attempts 2 crashes []
          failure: 5 restart-delay, 5 exits, 102 restarts-given-up -> restarts-given-up
        --limit-memory 100M hungry []
          failure: 5 restart-delay, 8 start, 103 out-of-memory -> out-of-memory
        needy []
          first-start: 119 needed-service -> needed-service
        hangs []
          failure: 88 hangs -> hangs
    "#]]
    .assert_eq(&transcript);
}

#[test]
fn each_update_has_its_waits_and_an_outcome() {
    let mut transcript = String::new();
    for flags in [
        "--image app:2 --update-delay 3s",
        "--image large",
        "--image crashes",
        "--image crashes --update-failure-action rollback",
        "--image crashes --update-failure-action continue",
        "--image crashes --update-max-failure-ratio 1",
        "--image crashes-late --update-failure-action rollback",
        "--image crashes-late --update-failure-action rollback --update-monitor 30s",
        "--image absent --update-order start-first",
        "--image app:2 --update-order start-first --replicas-max-per-node 1",
    ] {
        let recording =
            with_web("--replicas 2 app", &[&format!("docker: service update -d {flags} web")], "120s");
        let (web, _) = recording.census.services().next().expect("web exists");
        let [update] = recording.obstacles().updates(web) else {
            panic!("one update is expected for {flags}")
        };
        let failure = update
            .failure
            .map(|failed| (failed.failure.map(|failure| failure.obstacle.kind()), failed.reaction));
        let parts = seconds(&Breakdown::of(&update.intervals));
        writeln!(transcript, "{flags}\n  {}: {parts}; {failure:?}", update.outcome.name())
            .expect("a text takes everything");
    }
    expect![[r#"
        --image app:2 --update-delay 3s
          completed: 3 old-task-stopping, 1 start, 6 update-delay, 5 update-monitor; None
        --image large
          completed: 3 old-task-stopping, 78 pull, 1 start, 5 update-monitor; None
        --image crashes
          paused: 3 old-task-stopping, 1 start; Some((Some(Exits), Acted))
        --image crashes --update-failure-action rollback
          rolled-back: 4 old-task-stopping, 2 start, 5 update-monitor; Some((Some(Exits), Acted))
        --image crashes --update-failure-action continue
          completed: 3 old-task-stopping, 1 start, 5 update-monitor; Some((Some(Exits), Ignored))
        --image crashes --update-max-failure-ratio 1
          completed: 3 old-task-stopping, 1 start, 5 update-monitor; Some((Some(Exits), Tolerated))
        --image crashes-late --update-failure-action rollback
          completed: 3 old-task-stopping, 1 start, 5 update-monitor; Some((Some(Exits), AfterMonitor { ran_for: SimDuration(19898398721), monitor: SimDuration(5000000000) }))
        --image crashes-late --update-failure-action rollback --update-monitor 30s
          rolled-back: 4 old-task-stopping, 2 start, 23 update-monitor; Some((Some(Exits), Acted))
        --image absent --update-order start-first
          paused: ; Some((Some(PullFails), Acted))
        --image app:2 --update-order start-first --replicas-max-per-node 1
          in-progress: 100 no-suitable-node (max-replicas); None
    "#]].assert_eq(&transcript);
}

#[test]
fn the_record_of_a_crash_loop_does_not_grow_with_its_length() {
    for create in ["crashes", "absent", "--health-cmd check --health-interval 1s slow"] {
        let [short, long] = ["15m", "30m"].map(|until| {
            let recording = with_web(create, &[], until);
            let web = &recording.impact()[0];
            let breakdown = recording.obstacles().breakdown(&web.ids, &web.outages);
            assert_eq!(breakdown.total(), web.downtime(), "{create}");
            recording.obstacles().gaps(web.ids[0]).map(|gap| gap.intervals.len()).sum::<usize>()
        });
        // The runs end at different steps of an attempt.
        assert!(long <= short + 3, "{create}: {short} intervals, and then {long}");
    }
}

#[test]
fn in_storms_all_downtime_has_an_obstacle_and_no_routine_step_lasts() {
    for seed in effort::sample(0..20) {
        let recording = record(&StormPlan::with_scheduling(seed, 10).text());
        for service in recording.impact() {
            let breakdown = recording.obstacles().breakdown(&service.ids, &service.outages);
            assert_eq!(breakdown.total(), service.downtime(), "storm {seed}, {}", service.name);
            // These kinds would hide a wait that the record does not know.
            for gap in service.ids.iter().flat_map(|id| recording.obstacles().gaps(*id)) {
                let last = gap.last_obstacle();
                let is_vague = gap.end == GapEnd::Open
                    && matches!(last.kind, ObstacleKind::Scheduling | ObstacleKind::Start);
                assert!(
                    !is_vague || last.time < SimDuration::from_secs(30),
                    "storm {seed}, {}: {gap:?}",
                    service.name
                );
            }
        }
    }
}

#[test]
fn the_manual_has_a_row_for_each_kind() {
    let page = page("reference/causes.md");
    let documented: BTreeSet<&str> =
        page.lines().filter_map(|line| Some(line.strip_prefix("| `")?.split_once('`')?.0)).collect();
    let missing: Vec<_> = ObstacleKind::ALL.iter().filter(|kind| !documented.contains(kind.name())).collect();
    assert!(missing.is_empty(), "{missing:?}");
}
