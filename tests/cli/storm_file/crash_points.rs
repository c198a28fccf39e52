//! Crashes after each commit and each change of a task, and the windows in which they do harm.
use std::fs;
use std::sync::Arc;

use expect_test::expect;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, library};
use serde_json::Value;
use storms::around::{
    Base, Bounds, Budget, Case, Changes, CrashPoints, Forks, Outcome, Properties, Report, search, untested,
};
use swarm_sim::cases::{ClusterCases, FaultKind};
use swarm_sim::{Cluster, Harness, secs};

use super::{storm, with_file};
use crate::common::run;

/// The update is rolled back, unless the leader is lost while the last slot is replaced.
const BAD_RELEASE: &str = "name: bad
cluster: { managers: 3, workers: 3, settings: { ties: by-id } }
images: { 'app:2': { exit: { after: 2s, code: 1 } } }
until: 250s
expect: [{ at: 250s, service: web, running: { min: 4 } }]
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 4 --constraint node.role==worker --update-order start-first --update-failure-action rollback app:1 }
  - { at: 30s, on: manager-2, docker: service update -d --image app:2 web }
";

const SCALED: &str = "name: scaled
cluster: { managers: 3, workers: 2, settings: { ties: by-id } }
expect: [{ at: 300s, service: web, running: { min: 1 } }]
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker app }
  - { at: 30s, docker: service scale -d web=2 }
";

fn base(text: &str, properties: Properties) -> Base {
    let parse = |text: &str| Scenario::parse(text, "test.yaml", &ScenarioOptions::default());
    Base::new(text, Arc::new(parse), false, properties, Bounds::default()).expect("it is a scenario")
}

/// A line for each crash that a search with so many runs for crash points tries.
fn crashes(text: &str, runs: usize) -> String {
    let base = base(text, Properties::OfFile);
    let cases = base.run_reference().points.cases(runs);
    cases.iter().flat_map(|case| base.words(case)).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_narrow_window_is_found_although_another_fault_breaks_the_same_expectation() {
    let printed = storm(&with_file("points-default", "bad.yaml", BAD_RELEASE), "bad.yaml");
    expect![[r#"
        One fault is enough to break bad.yaml.

        1. line 5, at 250s, service web: running at least 4: expected at least 4 tasks listed as running,
           saw 2 since 249.966 s
           if:    at 32 s, during an update: web is updated with --force
           when:  harmful at all 8 moments tried from 30.016 s to 32.75 s; harmless at 29.938 s and 32.875 s
           why:   only 2 of the 4 replicas of web serve, because the program of web exits, introduced by
                  `service update web` at 30 s; its rollback is paused; web.2#32 will end as its predecessor
                  did at 243.788 s, because the program of web exits, introduced by `service update web` at
                  30 s; the program of web exits with code 1 (its container ended after 2.0 s, 29 times in a
                  row)
                  the rollback of web was paused; web.1#3 ended at 34.663 s: the program of web exits with
                  code 1
           swarm-sim run storms/1-bad.yaml

        2. line 5, at 250s, service web: running at least 4: expected at least 4 tasks listed as running,
           saw none since 245.798 s
           if:    at 32.105328 s, just after the leader commits that a new task of web.4 is created:
                  manager-1 loses power for 60 s
           when:  harmful at all 12 moments tried from 32.105328 s to 32.812478 s; harmless at 32.102988 s
                  and 32.814643 s
           why:   no replica of web serves, because the program of web exits, introduced by `service update
                  web` at 30 s; the program of web exits with code 1 (its container ended after 2.0 s, 20
                  times in a row)
                  the update of web counts as completed although a new task failed; web.1#2 ended at
                  32.663 s: the program of web exits with code 1; the leader changed, and the new one did
                  not count the failure of web.1; so it was not rolled back
           also:  20 other timed crashes do the same
           swarm-sim run storms/2-bad.yaml

        Tried 90 single faults at 2 moments and 322 timed crashes.
        Tasks ran in 412 of 412 cases (8152 placed), and were hit by a fault or command in 186. Took effect:
        crash in 346, stop in 12, kill in 12, freeze in 12, cut in 12, kill_task in 4, update in 2, drain in
        12.
        The single faults began at 3 s and 32 s.
        The timed crashes, from 30.001 s to 41.147 s, hit the leader after 75 of 75 Raft commits, and a
        task's host after 86 of 86 task changes.
        Not tried: crashes while services first start.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 1
    "#]]
    .assert_eq(&printed);
}

#[test]
fn plain_files_confirm_the_edges_of_a_window_on_any_number_of_threads() {
    let folder = with_file("points-window", "bad.yaml", BAD_RELEASE);
    let search = |jobs: &str| {
        let line =
            format!("storm bad.yaml --faults crash --at-once 1 --runs 100 --format json --jobs {jobs}");
        run(&folder, &line.split(' ').collect::<Vec<_>>()).stdout
    };
    let printed = search("1");
    assert_eq!(search("3"), printed);
    assert_eq!(run(&folder, &["test", "storms/1-bad.yaml"]).code, 1);
    let answer: Value = serde_json::from_str(&printed).expect("it is JSON");
    expect![[r#"
        [{"faults":1,"tried":24,"all":24}]
        {"crashes":{"tried":76,"all":322},"commits":{"tried":38,"all":75},"task_changes":{"tried":38,"all":86},"from_ns":30001865000,"to_ns":41147001000,"left_out":25}"#]].assert_eq(&format!("{}\n{}", answer["tried"], answer["crash_points"]));
    for (key, code) in [("harmless_before_ns", 0), ("from_ns", 1), ("to_ns", 1), ("harmless_after_ns", 0)] {
        let at = &answer["findings"][0]["window"][key];
        let text = format!("{BAD_RELEASE}  - {{ at: {at}ns, fault: {{ crash: leader, for: 60s }} }}\n");
        fs::write(folder.join("plain.yaml"), text).expect("the folder is writable");
        assert_eq!(run(&folder, &["test", "plain.yaml"]).code, code, "{key} of {printed}");
    }
}

#[test]
fn points_come_before_pairs_and_the_verdict_says_what_was_not_tried() {
    let folder = with_file("points-budget", "scaled.yaml", SCALED);
    let options =
        ["crash --runs 8", "crash --runs 20 --no-repair --at-once 1", "crash --runs 37", "freeze --runs 5"];
    let printed = options.map(|options| storm(&folder, &format!("scaled.yaml --faults {options}")));
    expect![[r#"
        No failure of scaled.yaml in 4 of 10 single faults at 1 moment and 4 of 26 timed crashes. Faults at
        other moments may still break it.

        1 expectation held in all of them.
        Tasks ran in 8 of 8 cases (18 placed), and were hit by a fault or command in 1. Took effect: crash
        in 8.
        Reached: a Down node in 6, a starting task in 8, no leader in 4, and 3 of their combinations. Never
        reached: an update; a drained node; no leader + a Down node + a starting task.
        The single faults began at 3 s.
        The timed crashes, from 30.001 s to 30.687 s, hit the leader after 2 of 7 Raft commits, and a task's
        host after 2 of 6 task changes.
        Not tried: 22 of the crashes timed to follow a Raft commit or a task change. Trying all takes 36
        runs (--runs).
        Not tried: crashes while services first start.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0

        No failure of scaled.yaml in 5 single faults at 1 moment and 13 timed crashes. Faults at other
        moments may still break it.

        1 expectation held in all of them.
        Tasks ran in 18 of 18 cases (43 placed), and were hit by a fault or command in 3. Took effect: crash
        in 18.
        Reached: a Down node in 18, a starting task in 18, no leader in 8, and 2 of their combinations.
        Never reached: an update; a drained node; no leader + a Down node.
        The single faults began at 3 s.
        The timed crashes, from 30.001 s to 30.687 s, hit the leader after 7 of 7 Raft commits, and a task's
        host after 6 of 6 task changes.
        Not tried: crashes while services first start.
        No fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0

        No failure of scaled.yaml in 10 single faults at 1 moment, 26 timed crashes and 1 pair. Faults at
        other moments may still break it.

        1 expectation held in all of them.
        Tasks ran in 37 of 37 cases (84 placed), and were hit by a fault or command in 6. Took effect: crash
        in 37.
        Reached: a Down node in 19, a starting task in 37, no leader in 19, and 3 of their combinations.
        Never reached: an update; a drained node; no leader + a Down node + a starting task.
        The single faults began at 3 s.
        The timed crashes, from 30.001 s to 30.687 s, hit the leader after 7 of 7 Raft commits, and a task's
        host after 6 of 6 task changes.
        Not tried: crashes while services first start.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0

        No failure of scaled.yaml in 5 single faults at 1 moment. Faults at other moments may still break
        it.

        1 expectation held in all of them.
        Tasks ran in 5 of 5 cases (11 placed), and were hit by a fault or command in 1. Took effect: freeze
        in 5.
        Reached: a Down node in 5, a starting task in 5, and 1 of their combinations. Never reached: an
        update; no leader; a drained node.
        The single faults began at 3 s.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0
    "#]]
    .assert_eq(&printed.join("\n"));
}

#[test]
fn a_small_budget_reaches_every_command_and_fault_and_hits_whoever_leads() {
    let later = "  - { at: 100s, fault: { crash: manager-1, for: 40s } }
  - { at: 200s, docker: node update --availability drain worker-1 }
";
    expect![[r#"
        at 30.001665 s, just after the leader commits that web has a new spec: manager-1 loses power for 60 s
        at 30.385448 s, just after the leader commits that web.2 reaches the state STARTING: manager-1 loses power for 60 s
        at 126.177868 s, just after the leader commits that manager-1 is UNKNOWN: manager-3 loses power for 60 s
        at 126.880864 s, just after the leader commits that worker-2 is READY: manager-3 loses power for 60 s
        at 154.396803 s, just after the leader commits that manager-1 is DOWN: manager-3 loses power for 60 s
        at 162.99893 s, just after the leader commits that manager-1 is READY: manager-3 loses power for 60 s
        at 200.002238 s, just after the leader commits that worker-1 has the availability DRAIN: manager-3 loses power for 60 s
        at 201.607753 s, just after the leader commits that web.1 reaches the state STARTING: manager-3 loses power for 60 s
        at 30.385448 s, just after web.2 reaches the state STARTING: worker-2 loses power for 60 s
        at 30.687532 s, just after web.2 reaches the state RUNNING: worker-2 loses power for 60 s
        at 200.403771 s, just after web.1 reaches the state READY: worker-2 loses power for 60 s
        at 201.607753 s, just after web.1 reaches the state STARTING: worker-2 loses power for 60 s"#]].assert_eq(&crashes(&format!("{SCALED}{later}"), 12));
}

#[test]
fn an_election_after_the_repair_of_its_fault_has_points() {
    let all =
        crashes(&format!("{BAD_RELEASE}  - {{ at: 150s, fault: {{ crash: leader, for: 10s }} }}\n"), 1_000);
    assert!(all.contains("manager-1 is UNKNOWN: manager-3 loses power"), "{all}");
}

#[test]
fn the_first_rounds_of_a_crash_loop_come_first() {
    let looping = BAD_RELEASE.replace("action rollback", "action continue");
    let base = base(&looping, Properties::OfFile);
    let points = base.run_reference().points;
    assert!(points.case_count() > 2_000);
    for case in points.cases(50) {
        let crash = base.read(&base.text(&case)).setup.timeline[2].at;
        assert!(crash.as_nanos() < secs(75).as_nanos(), "{crash}");
    }
}

#[test]
fn a_fork_runs_exactly_like_the_file_of_its_case() {
    let of_library = ["worker-failure", "shop"].map(|name| library::text(name).expect("the library has it"));
    let mut texts = vec![(BAD_RELEASE, Properties::OfFile), (BAD_RELEASE, Properties::Survival)];
    texts.extend(of_library.map(|text| (text, Properties::OfFile)));
    for (text, properties) in texts {
        let base = base(text, properties);
        let mut forks = Forks::new(&base, None);
        let cases = base.run_reference().points.cases(4);
        assert_eq!(cases.len(), 4);
        for case in cases {
            let fork = forks.fork(&case).expect("it can fork");
            let (forked, file) = (fork.run.finish(&mut NoRunObserver), base.text(&case));
            let whole = runner::run(&base.read(&file), RunOptions::default(), &mut NoRunObserver);
            assert_eq!(forked.simulation.trace_hash(), whole.simulation.trace_hash(), "{file}");
            for (forked, whole) in forked.judgements.iter().zip(&whole.judgements) {
                assert_eq!((&forked.verdict, &forked.seen), (&whole.verdict, &whole.seen), "{file}");
            }
        }
    }
}

/// Its gossip and its proxy are left out of the forks that judge survival.
const ROUTED: &str = "name: routed
cluster: { managers: 3, workers: 3, settings: { ties: by-id } }
images: { traefik: { proxy: traefik } }
until: 40s
timeline:
  - { at: 0s, docker: network create -d overlay edge }
  - { at: 1s, docker: 'service create -d --name proxy --network edge -p 80:80 --constraint node.role==manager traefik:v3.6 --providers.swarm' }
  - { at: 1s, docker: 'service create -d --name web --network edge --replicas 2 -l traefik.http.services.web.loadbalancer.server.port=80 app' }
  - { at: 1s, docker: 'service create -d --name db --network edge --mount type=volume,src=db,dst=/data store' }
";

/// All that a search takes from an outcome.
fn told(base: &Base, outcome: &Outcome) -> String {
    let mut report = Report::default();
    report.tally.add(outcome.exercise.clone());
    let untested: Vec<String> =
        untested(base, &report, false).into_iter().map(|entry| entry.problem).collect();
    let Outcome { case, broken, situations, .. } = outcome;
    format!("{:?}", (base.words(case), broken, situations, report.tally.exercised, untested))
}

#[test]
fn a_fork_with_any_steps_has_the_outcome_of_its_file() {
    let shop = library::text("shop").expect("the library has it");
    let texts =
        [(BAD_RELEASE, Properties::OfFile), (shop, Properties::OfFile), (ROUTED, Properties::Survival)];
    for (text, properties) in effort::rows(texts) {
        let mut base = base(text, properties);
        base.bounds.faults.push(FaultKind::SlowLink);
        let mut forked = 0;
        let mut compare = |cases: Vec<Case>| -> Vec<Outcome> {
            let mut forks = Forks::new(&base, None);
            let mut outcomes = Vec::new();
            for case in cases {
                let mut whole = base.run(&case);
                if let Some(fork) = forks.fork(&case) {
                    let of_fork = base.run_fork(case.clone(), fork);
                    assert_eq!(told(&base, &of_fork), told(&base, &whole), "{}", base.text(&case));
                    forked += 1;
                }
                // Without findings, the search goes on to pairs and triples.
                whole.broken.clear();
                outcomes.push(whole);
            }
            outcomes
        };
        let mut reference = base.run_reference();
        reference.outcome.broken.clear();
        search(&base, &reference, 1, &[], Budget::of_runs(effort::cases(200) as usize), &mut compare);
        assert!(forked > 0, "{text}");
    }
}

#[test]
fn a_fork_keeps_the_state_of_a_controller() {
    let mut replicas = 2..6;
    let scale = move |_: &Cluster| replicas.next().map(|count| format!("service scale -d web={count}"));
    let harness = Harness::new().controller(secs(11), scale);
    let base = base(SCALED, Properties::OfFileAndHarness);
    let mut changes = Changes::default();
    assert!(harness.observed_trial(&base.scenario, &mut changes).failure.is_none());
    let mut forks = Forks::new(&base, Some(&harness));
    let cases = CrashPoints::new(&base, changes).cases(10);
    assert_eq!(cases.len(), 10);
    for case in cases {
        let forked = forks.fork(&case).expect("it can fork").run.finish_trial(&mut NoRunObserver).cluster;
        let whole = harness.trial(&base.read(&base.text(&case))).cluster;
        assert_eq!(forked.simulation().trace_hash(), whole.simulation().trace_hash());
    }
}

#[test]
fn a_test_in_rust_finds_the_window_unless_it_spares_managers() {
    let crashes_in = |text: &str| {
        let cases = ClusterCases::around_text(text).expect("it is a scenario");
        cases.faults(&[FaultKind::Crash]).commands(&[]).max_steps(1)
    };
    let found = crashes_in(BAD_RELEASE).check(&Harness::new()).expect_err("the leader can crash");
    expect![[r#"
        case.yaml:5: at 250s, service web: running at least 4: expected at least 4 tasks listed as running, saw none since 245.798 s
        The added step is harmful at all 6 moments tried from 32.104 s to 32.794 s; harmless at 32.102988 s and 32.825 s.
        The smallest scenario that shows it:
        name: bad
        cluster: { managers: 3, workers: 3, settings: { ties: by-id } }
        images: { 'app:2': { exit: { after: 2s, code: 1 } } }
        until: 250s
        expect: [{ at: 250s, service: web, running: { min: 4 } }]
        timeline:
          - { at: 0s, docker: service create -d --name web --replicas 4 --constraint node.role==worker --update-order start-first --update-failure-action rollback app:1 }
          - { at: 30s, on: manager-2, docker: service update -d --image app:2 web }
          - { at: 32.105328s, fault: { crash: manager-1, for: 60s } }
    "#]].assert_eq(&found.to_string());
    let has_leader =
        Harness::new().always("a manager leads", |swarm| swarm.simulation().view().leader().is_some());
    let spared = crashes_in(SCALED).spare_managers().check(&has_leader).expect("only workers crash");
    expect![[r#"
        no failure in 4 single faults at 1 moment and 12 timed crashes
        Tasks ran in 16 of 16 cases (42 placed), and were hit by a fault or command in 6. Took effect: crash in 16.
        Reached: a Down node in 8, a starting task in 16, and 1 of their combinations. Never reached: an update; no leader; a drained node."#]].assert_eq(&spared.to_string());
}
