//! Every kind of fault reaches every reader: the metrics, the story, `why` and the exports.
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::sync::Arc;

use expect_test::{expect, expect_file};
use reports::{Run, metrics_csv, run_json, story};
use scenarios::reporting::{describe, finished_run};
use scenarios::runner::{NoRunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimTime;
use sim_core::metrics::Label;
use sim_core::model::{Fault, Setup};
use sim_core::{Keep, NoObserver, Simulation};

/// The faults of one run, and the subject about which `why` has to name the first of them. m1 leads, `web.1` runs on w1,
/// requests enter through m2, and the service is scaled at 25 s.
const CASES: &[(&str, &str)] = &[
    ("crash: w1, for: 40s", "w1"),
    ("lose_disk: w1", "w1"),
    ("kill: m1", "leader"),
    ("stop: m1", "leader"),
    ("reboot: w1", "w1"),
    ("stop: w1 } }, { at: 24s, fault: { restart: w1, ip: 10.9.9.9", "w1"),
    ("freeze: w1, for: 40s", "w1"),
    ("slow_disk: m1, by: 40s", "leader"),
    ("disk_full: m1, for: 50s", "leader"),
    ("cut: [w1, all], for: 40s", "w1"),
    ("slow: [w1, all], by: 20s", "w1"),
    ("loss: [w1, all], rate: 100%", "w1"),
    ("block: [w1, all], port: 2377", "w1"),
    ("block: [w1, all], port: esp, for: 10s", "users"),
    ("gossip_loss: [w1, all], rate: 100%", "leader"),
    ("kill_task: web.1", "web.1"),
    ("stop_task: web.1", "web.1"),
    ("push: \"nginx:latest\"", ""),
    ("registry: docker.io, is: away", ""),
];

/// A number for each variant. A new variant does not compile until it has one, and then needs a case.
fn number(fault: &Fault) -> usize {
    match fault {
        Fault::Crash { .. } => 0,
        Fault::LoseDisk { .. } => 1,
        Fault::Kill { .. } => 2,
        Fault::Stop { .. } => 3,
        Fault::Restart { .. } => 4,
        Fault::Readdress { .. } => 5,
        Fault::Freeze { .. } => 6,
        Fault::Thaw { .. } => 7,
        Fault::SlowDisk { .. } => 8,
        Fault::DiskFull { .. } => 9,
        Fault::FreeDisk { .. } => 10,
        Fault::Cut { .. } => 11,
        Fault::Heal { .. } => 12,
        Fault::Slow { .. } => 13,
        Fault::Loss { .. } => 14,
        Fault::Block { .. } => 15,
        Fault::GossipLoss { .. } => 16,
        Fault::BlockPackets(_) => 17,
        Fault::UnblockPackets(_) => 18,
        Fault::KillTask { .. } => 19,
        Fault::ByHand { .. } => 20,
        Fault::Push { .. } => 21,
        Fault::Registry { .. } => 22,
        Fault::Shutdown { .. } => 23,
    }
}

const VARIANTS: usize = 24;

fn scenario(text: &str) -> Scenario {
    Scenario::parse(text, "faults.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"))
}

fn with_run<T>(scenario: &Scenario, read: impl FnOnce(&Run<'_>) -> T) -> T {
    let outcome =
        run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver);
    read(&finished_run(&describe(scenario, "faults.yaml"), &outcome, &[]))
}

fn why(run: &Run<'_>, subject: &str) -> String {
    reports::why(run, subject).expect("the subject exists").text().to_string()
}

fn swarm_with(fault: &str) -> Scenario {
    scenario(&format!(
        "name: faults\ncluster: {{ managers: [m1, m2, m3], workers: [w1], settings: {{ ties: by-id }} }}\nuntil: 120s\ntimeline: [
          {{ at: 0s, docker: 'network create -d overlay --opt encrypted safe' }},
          {{ at: 1s, docker: 'service create -d --name web --network safe --constraint node.role==worker nginx' }},
          {{ at: 1s, docker: 'service create -d --name client --network safe --constraint node.hostname==m2 nginx' }},
          {{ at: 15s, traffic: {{ name: users, from: client, to: 'web:80', rate: 1/s, for: 20s }} }},
          {{ at: 20s, fault: {{ {fault} }} }},
          {{ at: 25s, on: m2, docker: 'service scale -d client=2' }} ]"
    ))
}

#[test]
fn every_kind_of_fault_is_told_explained_and_measured() {
    let (mut seen, mut transcript) = (BTreeSet::new(), String::new());
    for (fault, subject) in CASES {
        with_run(&swarm_with(fault), |run| {
            let (recording, story_text) = (run.recording, story(run.recording).to_string());
            let faults = recording.census.faults().all();
            seen.extend(faults.iter().map(|fault| number(&fault.kind)));
            let lines: Vec<&str> = story_text
                .lines()
                .filter(|line| line.contains(" s  fault: ") || line.contains(" s  repair: "))
                .collect();
            let times: BTreeSet<SimTime> = faults.iter().map(|fault| fault.time).collect();
            assert!(lines.len() >= times.len(), "{fault}:\n{story_text}");
            writeln!(transcript, "{fault}\n{}", lines.join("\n")).expect("written");
            if !subject.is_empty() {
                let answer = why(run, subject);
                let naming = answer.lines().find(|line| {
                    line.contains(" at 20 s")
                        || line.starts_with("   20.000 s  ") && !line.contains("request")
                });
                writeln!(
                    transcript,
                    "  why {subject}: {}",
                    naming.unwrap_or_else(|| panic!("{fault}:\n{answer}")).trim()
                )
                .expect("written");
            }
            if faults[0].kind.hosts().is_empty() == faults[0].kind.links().is_empty() {
                assert!(["web.1", ""].contains(subject), "{fault} hits neither hosts nor links");
            } else {
                let answer = why(run, if fault.contains("m1") { "m1" } else { "w1" });
                assert!(lines.iter().all(|line| answer.contains(line.trim())), "{lines:?}\n{answer}");
            }
            let (csv, json) = (metrics_csv(recording), run_json(run));
            for measurement in &recording.measurements {
                let Some(Label::Fault(id)) = measurement.labels.first() else { continue };
                let name = recording
                    .census
                    .names()
                    .fault(&recording.census.faults().get(*id).expect("a fault").kind);
                assert!(csv.contains(&name) && json.contains(&name), "{name}");
                let millis =
                    measurement.value.map_or("never".to_owned(), |nanos| format!("{} ms", nanos / 1_000_000));
                writeln!(transcript, "  {}, {name}: {millis}", measurement.kind().label).expect("written");
            }
        });
    }
    assert_eq!(seen, (0..VARIANTS).collect(), "each variant needs a case");
    expect_file!["../testdata/every-fault.txt"].assert_eq(&transcript);
}

#[test]
fn a_kill_by_the_kernel_is_the_reason_for_the_requests_that_it_costs() {
    let cache = |cluster: &str, flags: &str| {
        scenario(&format!(
            "name: memory\ncluster: {cluster}\nimages: {{ cache: {{ memory: {{ start: 100M, grows: 2M/s }} }} }}\nuntil: 140s\ntimeline: [
              {{ at: 0s, docker: 'service create --name cache --publish 8080:80 {flags} cache:1' }},
              {{ at: 10s, traffic: {{ name: users, to: 'cache:8080', through: m1, rate: 5/s, for: 120s }} }} ]"
        ))
    };
    let reasons = |scenario: Scenario| {
        let answer = with_run(&scenario, |run| why(run, "users"));
        answer
            .lines()
            .filter(|line| line.contains("memory") && !line.contains("docker"))
            .map(|line| format!("{}\n", line.trim()))
            .collect::<String>()
    };
    expect![[r#"
        54 of 600 requests failed because the kernel kills cache at its memory limit of 200 MiB, introduced by `service create cache` at 0 s: m1 has no backends
        Why: The kernel kills cache at its memory limit of 200 MiB (its container ended after 50.1 s, 2 times in a row).
        because the kernel kills cache at its memory limit of 200 MiB, introduced by `service create cache` at 0 s
        106.270 s    because the kernel kills cache.1#2 at the memory limit of 200 MiB
        50.753 s    because the kernel kills cache.1#1 at the memory limit of 200 MiB
    "#]].assert_eq(&reasons(cache("{ managers: [m1] }", "--limit-memory 200M")));
    expect![[r#"
        54 of 600 requests failed because m1 runs out of memory: m1 has no backends
        Why: The kernel kills cache because m1 runs out of its 200 MiB of memory (its container ended after 50.1 s, 2 times in a row).
        At 50.8 s, m1 runs out of its 200 MiB of memory: the kernel kills cache.1 (highest OOM score, 200 MiB) (2 times until 106.27 s).
        because m1 runs out of memory
        106.270 s    because m1 runs out of its 200 MiB of memory: the kernel kills cache.1#2 (highest OOM score, 200 MiB)
        50.753 s    because m1 runs out of its 200 MiB of memory: the kernel kills cache.1#1 (highest OOM score, 200 MiB)
    "#]].assert_eq(&reasons(cache("{ managers: [{ name: m1, memory: 200M }] }", "")));
}

#[test]
fn a_kill_is_not_blamed_for_requests_that_fail_without_it() {
    let headings = |image: &str, later: &str| {
        let scenario = scenario(&format!(
            "name: memory\ncluster: {{ managers: [m1], workers: [w1] }}\nuntil: 90s
images: {{ app: {{ memory: {{ start: 100M, grows: 10M/s }}, {image} }} }}\ntimeline: [
              {{ at: 0s, docker: 'service create --name web --limit-memory 400M -p 80:80 --constraint node.role==worker app' }},
              {{ at: 10s, traffic: {{ name: users, to: 'web:80', through: m1, rate: 10/s, for: 50s }} }}, {later} ]"
        ));
        let answer = with_run(&scenario, |run| why(run, "users"));
        answer
            .lines()
            .filter(|line| line.starts_with("  because"))
            .map(|line| format!("{}\n", line.trim()))
            .collect::<String>()
    };
    expect![[r#"
        because the kernel kills web at its memory limit of 400 MiB, introduced by `service create web` at 0 s
        because of `service scale web=0` at 33 s
    "#]]
    .assert_eq(&headings("", "{ at: 33s, docker: 'service scale -d web=0' }"));
    expect![[r#"
        because the kernel kills web at its memory limit of 400 MiB, introduced by `service create web` at 0 s
        because of the crash of w1 at 32 s
    "#]]
    .assert_eq(&headings("", "{ at: 32s, fault: { crash: w1 } }"));
    expect![[r#"
        because of `service scale web=0` at 29 s
    "#]]
    .assert_eq(&headings("", "{ at: 29s, docker: 'service scale -d web=0' }"));
    expect![[r#"
        because the kernel kills web at its memory limit of 400 MiB, introduced by `service create web` at 0 s
    "#]]
    .assert_eq(&headings("", "{ at: 32s, docker: 'node update --availability drain w1' }"));
    expect![[r#"
        because the kernel kills web at its memory limit of 400 MiB, introduced by `service create web` at 0 s
    "#]]
    .assert_eq(&headings("", "{ at: 25s, fault: { kill: w1 } }"));
    expect![[r#"
        because the program of web hangs, introduced by `service create web` at 0 s
        because the kernel kills web at its memory limit of 400 MiB, introduced by `service create web` at 0 s
    "#]]
    .assert_eq(&headings("server: { hangs_after: 15s }", ""));
}

#[test]
fn a_node_that_goes_down_twice_was_detected_the_first_time() {
    let text = "name: flaps\ncluster: { managers: [m1, m2, m3], workers: [w1, w2] }\nuntil: 240s\ntimeline: [
        { at: 0s, docker: 'service create -d --name web --replicas 5 nginx:1.27' },
        { at: 30s, fault: { slow: [w1, all], by: 12s } } ]";
    let report = with_run(&scenario(text), |run| reports::report(run).to_string());
    let rows = report.lines().filter(|line| line.contains("time to detect") || line.contains("w1 is Down"));
    let rows: String = rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ") + "\n").collect();
    expect![[r#"
        45.573 s w1 is Down: heartbeat failure, because of the delay of 12s between w1 and [m1 to m3, w2] at 30 s
        201.724 s w1 is Down: heartbeat failure, because of the delay of 12s between w1 and [m1 to m3, w2] at 30 s
        time to detect delay of 12s between w1 and [m1 to m3, w2] at 30 s, w1 15.573 s
    "#]].assert_eq(&rows);
}

#[test]
fn a_leader_works_on_beside_full_disks() {
    let leaderless = |faults: &str| {
        let text = format!(
            "name: disks\ncluster: {{ managers: [m1, m2, m3] }}\nuntil: 200s\ntimeline: [ {faults} ]"
        );
        with_run(&scenario(&text), |run| {
            let report = reports::report(run).to_string();
            let rows = report
                .lines()
                .filter(|line| line.contains("without a leader") || line.contains("takes over"));
            rows.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ") + "\n").collect::<String>()
        })
    };
    let write = "docker: 'network create -d overlay net'";
    expect![[r#"
        65.036 s m3 takes over as leader, because of the cleanup of the disks of m1 and m2 at 50 s
        time without a leader full disks of m1 and m2 at 20 s, m3 35.035 s
        Time without a leader: 35.035 s.
    "#]]
    .assert_eq(&leaderless(&format!(
        "{{ at: 20s, fault: {{ disk_full: [m1, m2], for: 30s }} }}, {{ at: 30s, {write} }}"
    )));
    expect![[r#"
        131.873 s m2 takes over as leader, because of the cleanup of the disks of m2 and m3 at 120 s
        time without a leader full disks of m2 and m3 at 20 s, m2 111.873 s
        Time without a leader: 111.873 s.
    "#]]
    .assert_eq(&leaderless(&format!(
        "{{ at: 20s, fault: {{ disk_full: [m2, m3], for: 100s }} }}, {{ at: 100s, {write} }}"
    )));
    expect![[r#"
        175.036 s m3 takes over as leader, because of the cleanup of the disk of m2 at 150 s
        time without a leader crash of m1 at 60 s, m3 115.036 s
        Time without a leader: 115.036 s.
    "#]]
    .assert_eq(&leaderless(
        "{ at: 20s, fault: { disk_full: m2, for: 130s } }, { at: 60s, fault: { crash: m1 } }",
    ));
}

fn trace_hash(setup: Setup) -> u64 {
    let mut simulation = Simulation::new(Arc::new(setup), 0);
    simulation.run_until(SimTime::from_secs(100), &mut NoObserver);
    simulation.trace_hash()
}

#[test]
fn equal_setups_give_equal_runs() {
    let overlapping = "disk_full: m1, for: 50s } }, { at: 22s, fault: { disk_full: m1, log: spared, for: 2s";
    let (first, second) = (swarm_with(overlapping).setup, swarm_with(overlapping).setup);
    assert_eq!(first, second);
    assert_eq!(trace_hash(first), trace_hash(second));
}

#[test]
fn a_note_that_reads_like_a_fault_stays_a_note() {
    let (note, fault) = ("note: 'fault: full disk on m1'", "fault: { disk_full: m1 }");
    for [(first, at), (second, later)] in [[(note, 10), (fault, 20)], [(fault, 20), (note, 30)]] {
        let scenario = scenario(&format!(
            "name: notes\ncluster: {{ managers: [m1] }}\nuntil: 40s\ntimeline: [
              {{ at: {at}s, {first} }}, {{ at: {later}s, {second} }} ]"
        ));
        with_run(&scenario, |run| {
            let times: Vec<SimTime> =
                run.recording.census.faults().all().iter().map(|fault| fault.time).collect();
            assert_eq!(times, [SimTime::from_secs(20)]);
            assert!(story(run.recording).to_string().contains("note: fault: full disk on m1\n"));
        });
    }
}
