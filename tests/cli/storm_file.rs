//! `storm FILE`: what it finds in stacks and scenarios, and that each written file shows it.
mod crash_points;
mod hints;
mod untested;

use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;

use crate::common::{folder, run};

const STACK: &str = "x-swarm-sim: { managers: 1, workers: 2 }
services:
  web:
    image: web:1
    deploy: { replicas: 2, placement: { constraints: [node.role == worker] } }
  db:
    image: postgres:17
    environment: [POSTGRES_PASSWORD=example]
    volumes: ['data:/var/lib/postgresql/data']
    deploy: { placement: { constraints: [node.role == worker] } }
volumes: { data: {} }
";

const SCENARIO: &str = "name: pair
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 --constraint node.role==worker nginx }
  - { at: 30s, docker: service update -d --image nginx:2 web }
expect:
  - { always: [5s, 60s], service: web, alive: { min: 1 } }
  - { at: 200s, service: web, running: 2 }
";

fn with_file(name: &str, file: &str, text: &str) -> PathBuf {
    let folder = folder(name).join("shop");
    fs::create_dir_all(&folder).expect("the folder is writable");
    fs::write(folder.join(file), text).expect("the folder is writable");
    folder
}

/// Its exit code and all that it prints. Each file that it writes must fail.
fn storm(folder: &Path, line: &str) -> String {
    let ran = run(folder, &format!("storm {line}").split(' ').collect::<Vec<_>>());
    for entry in fs::read_dir(folder.join("storms")).into_iter().flatten().flatten() {
        let again = run(folder, &["run", &entry.path().to_string_lossy(), "--no-advice", "--no-tie-check"]);
        assert_eq!(again.code, 1, "{}{}", again.stdout, again.stderr);
    }
    format!("{}{}exit {}\n", ran.stdout, ran.stderr, ran.code)
}

#[test]
fn a_stack_must_keep_a_replica_and_its_data_and_recover() {
    let folder = with_file("storm-stack", "stack.yml", STACK);
    let printed = storm(&folder, "stack.yml --runs 60");
    expect![[r#"
        One fault is enough to break stack.yml.

        1. shop_db, which has one replica, loses its data and is down for 25 s
           if:    at 13 s: worker-2 loses power for 60 s
           why:   afterwards, the replica of shop_db runs; shop_db is without its earlier data: shop_db.1
                  now uses the volume shop_data on worker-1; what it wrote before is in the volume shop_data
                  on worker-2
                  at 33.282 s, shop_db.1 starts on worker-1 with an empty volume: its data stays behind in
                  the volume shop_data on worker-2
           also:  4 other single faults do the same
           swarm-sim run storms/1-shop.yaml

        2. shop_web is down for 48 s
           if:    at 13 s: worker-1 is frozen for 60 s
           and:   at 25 s: worker-2 loses power for 60 s
           why:   no replica of shop_web serves, because of the crash of worker-2 at 25 s; the managers need
                  time to notice that shop_web has lost its task on worker-2
           also:  it takes both faults; 1 other pair does the same
           swarm-sim run storms/2-shop.yaml

        Tried 26 single faults at 1 moment, 30 pairs and 4 triples. 2 other checks held in all of them.
        Tasks ran in 60 of 60 cases (305 placed), and were hit by a fault or command in 53. Took effect:
        crash in 8, stop in 12, kill in 14, freeze in 11, cut in 7, kill_task in 10, update in 18, drain in
        11.
        The single faults began at 13 s.
        Not tried: crashes while services first start.
        No site: no service is known to have users.
        The search looks for a service that has downtime, loses its data, or does not recover.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        With 1 manager and 2 workers, each with 4 CPUs and 8g of memory.
        Known images, with ports and data as in their docs and an assumed time to start: postgres:17 (5 s).
        Programs are assumed to run until they are stopped, unless the stack, a known image or --images says
        otherwise.
        exit 1
    "#]]
    .assert_eq(&printed);
    assert_eq!(storm(&folder, "stack.yml --runs 60 --jobs 1"), printed);
}

#[test]
fn a_scenario_must_meet_its_expectations_and_faults_aim_at_its_update() {
    let folder = with_file("storm-scenario", "pair.yaml", SCENARIO);
    expect![[r#"
        One fault is enough to break pair.yaml.

        1. line 7, always from 5s to 60s, service web: alive at least 1: expected at least 1 task alive, saw
           none at 33.250 s
           if:    at 32 s, during an update: the container of web.1 is killed
           when:  harmful at all 7 moments tried from 31.907 s to 33.639 s; harmless at 31.875 s and
                  33.928 s
           why:   no replica of web serves; its update has not finished; the new task of web waits for the
                  old one to stop
                  web.2#2 starts when the old web.2#1 on worker-2 has stopped, at 91.892 s at the latest
           swarm-sim run storms/1-pair.yaml

        Tried 4 single faults at 2 moments and 16 pairs. 1 other expectation held in all of them.
        Tasks ran in 20 of 20 cases (102 placed), and were hit by a fault or command in 20. Took effect:
        kill_task in 20.
        The single faults began at 3 s and 32 s.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 1
    "#]]
    .assert_eq(&storm(&folder, "pair.yaml --faults kill_task --runs 20"));
    // A search that finds nothing removes the files of the one before.
    expect![[r#"
        No failure of pair.yaml in 10 single faults at 2 moments and 2 pairs. Faults at other moments may
        still break it.

        2 expectations held in all of them.
        Tasks ran in 12 of 12 cases (54 placed), and were hit by a fault or command in 6. Took effect:
        freeze in 12.
        Reached: a Down node in 12, a starting task in 12, an update in 12, and 4 of their combinations.
        Never reached: no leader; a drained node.
        The single faults began at 3 s and 32 s.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0
    "#]]
    .assert_eq(&storm(&folder, "pair.yaml --faults freeze --at-once 1 --runs 12"));
    assert_eq!(fs::read_dir(folder.join("storms")).expect("it is still there").count(), 0);
}

#[test]
fn a_service_that_is_only_slow_does_not_count_as_lost() {
    let scenario = |flags: &str| {
        format!(
            "name: slow\ncluster: {{ managers: 1 }}\ntimeline: [{{ at: 0s, docker: service create -d --name web --replicas 2 {flags} app }}]\n"
        )
    };
    let first_lines = |flags: &str, count| {
        let folder = with_file("storm-slow", "slow.yaml", &scenario(flags));
        let printed = storm(&folder, "slow.yaml --faults kill_task --runs 2");
        printed.lines().take(count).collect::<Vec<_>>().join("\n")
    };
    expect![[r#"
        No failure of slow.yaml in 2 single faults at 1 moment. Faults at other moments may still break it.

        2 checks held in all of them.
        Tasks ran in 2 of 2 cases (6 placed), and were hit by a fault or command in 2. Took effect:
        kill_task in 2.
        Reached: a starting task in 2. Never reached: an update; no leader; a Down node; and 1 more.
        The single faults began at 3 s.
        The search looks for a service that has downtime, loses its data, or does not recover."#]]
    .assert_eq(&first_lines("--restart-delay 10m", 8));
    expect![[r#"
        One fault is enough to break slow.yaml.

        1. web does not get all its replicas back
           if:    at 3 s: the container of web.1 is killed
           why:   only 1 of the 2 replicas of web serves, because of the SIGKILL to the container of web.1"#]]
    .assert_eq(&first_lines("--restart-condition none", 5));
}

#[test]
fn what_fails_by_itself_is_no_finding() {
    let folder = with_file("storm-broken", "pair.yaml", &SCENARIO.replace("running: 2", "running: 3"));
    expect![[r#"
        pair.yaml fails even without an added fault.

        These fail without any added fault, and were left out of the search:
           line 8, at 200s, service web: running 3: expected 3 tasks listed as running, saw 2 since 33.804 s
           why:   nothing is wrong with web now: its 2 replicas serve

        Tried 3 of 10 single faults at 2 moments. 1 other expectation held in all of them.
        Tasks ran in 3 of 3 cases (14 placed), and were hit by a fault or command in 2. Took effect: freeze
        in 3.
        Reached: a Down node in 3, a starting task in 3, an update in 3, and 4 of their combinations. Never
        reached: no leader; a drained node.
        The single faults began at 3 s and 32 s.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 1
    "#]]
    .assert_eq(&storm(&folder, "pair.yaml --faults freeze --runs 3"));
}

#[test]
fn a_file_and_seeds_exclude_each_other() {
    let folder = with_file("storm-flags", "empty.yaml", "name: empty\ncluster: { managers: 1 }\n");
    for line in [
        "shop --seeds 0..1",
        "shop --minutes 5",
        "--seeds 0..1 --no-repair",
        "--jobs 1",
        "shop --faults fire",
        "shop --workers 2",
        "empty.yaml",
    ] {
        assert!(storm(&folder, line).ends_with("exit 2\n"), "{line}");
    }
}

#[test]
fn no_step_ends_a_fault_or_a_drain_of_the_scenario_itself() {
    let text = "name: own
cluster: { managers: 1, workers: [w1, w2, { name: w3, down: true }] }
timeline:
  - { at: 0s, docker: service create -d --name web nginx }
  - { at: 1s, docker: node update --availability drain w2 }
  - { at: 10s, fault: { crash: w1 } }
expect:
  - { at: 200s, node: w1, status: Down }
  - { at: 200s, node: w2, availability: drain }
  - { at: 200s, node: w3, status: Down }
";
    let printed = storm(
        &with_file("storm-own", "own.yaml", text),
        "own.yaml --faults crash,drain --at-once 1 --runs 10",
    );
    assert!(printed.starts_with("No failure"), "{printed}");
}

#[test]
fn a_command_of_the_scenario_that_a_fault_defeats_is_named() {
    let text = "name: late\ncluster: { managers: 1, workers: 1 }\ntimeline: [{ at: 10s, docker: node update --availability drain worker-1 }]\n\
                expect: [{ at: 200s, node: worker-1, availability: drain }]\n";
    let printed = storm(&with_file("storm-command", "late.yaml", text), "late.yaml --faults crash --runs 4");
    assert!(
        printed.contains("why:   `docker node update --availability drain worker-1` fails at 10 s"),
        "{printed}"
    );
}

#[test]
fn a_finding_can_be_searched_again_but_is_never_replaced_by_that() {
    let folder = with_file("storm-again", "stack.yml", STACK);
    storm(&folder, "stack.yml --faults crash --runs 8");
    let printed = storm(&folder, "storms/1-shop.yaml --runs 1");
    assert!(
        printed.contains("--out")
            && printed.ends_with("exit 2\n")
            && folder.join("storms/1-shop.yaml").exists(),
        "{printed}"
    );
    assert!(
        storm(&folder, "storms/1-shop.yaml --runs 1 --out more").contains("fail without any added fault")
    );
}

#[test]
fn it_says_what_is_assumed_and_what_its_files_lack() {
    let folder = with_file(
        "storm-lacks",
        "stack.yml",
        &STACK.replace("POSTGRES_PASSWORD=example", "'POSTGRES_PASSWORD=${UNSET_PASSWORD}'"),
    );
    let printed = storm(&folder, "stack.yml --faults crash --runs 3");
    assert!(printed.contains("Unknown: UNSET_PASSWORD"), "{printed}");
    fs::write(folder.join("keys.yml"), STACK.replace("workers:", "worker:")).expect("the folder is writable");
    assert!(storm(&folder, "keys.yml --runs 1").contains("the unknown key `worker` is ignored"));
    fs::write(folder.join("stack.yml"), STACK).expect("the folder is writable");
    let scenario = "name: beside\ncluster: { managers: 1, workers: 1 }\ntimeline: [{ at: 0s, docker: stack deploy -c stack.yml shop }]\n";
    fs::write(folder.join("beside.yaml"), scenario).expect("the folder is writable");
    let remark = run(&folder, &["storm", "beside.yaml", "--runs", "3"]).stderr;
    assert!(remark.starts_with("the scenarios refer to other files: first move them to /"), "{remark}");
}

#[test]
fn parameters_and_dollar_signs_stay_as_they_are_in_written_scenarios() {
    let text = "name: signs
params: { host: worker-1 }
cluster: { managers: 1, workers: 1 }
timeline:
  - at: 0s
    docker: stack deploy -c - shop
    input: |
      services:
        web: { image: web, environment: ['A=$$HOME'], deploy: { placement: { constraints: ['node.hostname == ${host}'] } } }
";
    let folder = with_file("storm-signs", "signs.yaml", text);
    assert!(storm(&folder, "signs.yaml --faults crash --runs 4").starts_with("One fault is enough"));
    run(&folder, &["survive", "signs.yaml", "--seeds", "0..1", "--orders", "1", "--scenarios", "witnesses"]);
    for file in ["storms/1-signs.yaml", "witnesses/1-holds.yaml"] {
        let written = fs::read_to_string(folder.join(file)).expect("it was written");
        assert!(written.contains("A=$$HOME") && written.contains("== ${host}"), "{written}");
    }
    assert_eq!(run(&folder, &["run", "witnesses/1-holds.yaml"]).code, 0);
}

#[test]
fn a_migration_need_not_keep_running_and_an_empty_search_is_an_error() {
    let once = "services:\n  migrate: { image: app, command: sleep 3, deploy: { restart_policy: { condition: none } } }\n";
    let folder = with_file("storm-once", "stack.yml", &STACK.replace("services:\n", once));
    let printed = storm(&folder, "stack.yml --faults crash --runs 3");
    assert!(printed.starts_with("One fault") && printed.matches("migrate").count() == 1, "{printed}");
    assert!(
        printed.contains("Not checked, as nothing has to keep running there: shop_migrate."),
        "{printed}"
    );
    fs::write(
        folder.join("early.yaml"),
        "name: early\ncluster: { managers: 1 }\nexpect: [{ at: 1s, node: manager-1, status: Ready }]\n",
    )
    .expect("the folder is writable");
    assert!(storm(&folder, "early.yaml").ends_with("exit 2\n"));
}

#[test]
fn faults_begin_when_the_first_service_runs_and_earlier_expectations_are_not_said_to_hold() {
    let text = "name: late
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create --name web nginx }
  - { at: 150s, docker: service create --name late nginx }
expect:
  - { at: 1s, service: web, tasks: 1 }
  - { always: [10s, 140s], service: web, running: 1 }
  - { always: [155s, 200s], service: late, running: 1 }
";
    let printed = storm(&with_file("storm-late", "late.yaml", text), "late.yaml --faults kill_task --runs 6");
    let lines: Vec<&str> = printed
        .lines()
        .filter(|line| ["   if:", "Tried", "Not"].iter().any(|prefix| line.starts_with(prefix)))
        .collect();
    expect![[r#"
           if:    at 10 s: the container of web.1 is killed
           if:    at 153 s: the container of late.1 is killed
        Tried 6 single faults at 4 moments.
        Not tested: late.yaml:7: this expectation ends before the first faults, at 3 s. Let it last longer,"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn a_command_is_explained_as_of_its_failure() {
    let text = "name: ask\ncluster: { managers: 1 }\ntimeline: [{ at: 30s, id: list, docker: service ls }]\nuntil: 200s\n\
                expect: [{ command: list, succeeds: true }]\n";
    let printed = storm(&with_file("storm-ask", "ask.yaml", text), "ask.yaml --faults crash --runs 2");
    expect![[r#"
        One fault is enough to break ask.yaml.

        1. line 5, at the end, command list: succeeds: it exited with code 1 and printed "Cannot connect to
           the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?"
           if:    at 2 s: manager-1 loses power for 60 s
           when:  harmful at 2 s and 2.25 s; not tried earlier or later
           why:   `docker service ls` fails at 30 s
                  there is no leader, and none can be elected: 0 of 1 manager is up, and a quorum needs 1
                  manager-1 is down, because of the crash of manager-1 at 2 s"#]]
    .assert_eq(&printed.lines().take_while(|line| !line.contains("storms/")).collect::<Vec<_>>().join("\n"));
}

#[test]
fn the_output_of_docker_inspect_is_sent_to_import() {
    let nodes = r#"[{ "ID": "a", "Spec": { "Role": "manager", "Availability": "active" }, "Description": { "Hostname": "m1" }, "Status": { "State": "ready" } }]"#;
    expect![[r#"
        error: nodes.json is the output of `docker inspect`
        help: `swarm-sim import` makes a scenario of it, without the values that could be secret
        exit 2
    "#]]
    .assert_eq(&storm(&with_file("storm-inspect", "nodes.json", nodes), "nodes.json"));
}

#[test]
fn variables_work_in_a_stack_from_standard_input() {
    let folder = with_file("storm-piped", "stack.yml", &STACK.replace("web:1", "'web:${UNSET_TAG:-1}'"));
    let mut piped = crate::common::command(&folder, &["storm", "-", "--runs", "30"]);
    let ran = piped
        .stdin(fs::File::open(folder.join("stack.yml")).expect("it was written"))
        .output()
        .expect("it starts");
    assert!(ran.stdout.starts_with(b"One fault"), "{ran:?}");
    assert_eq!(run(&folder, &["run", "storms/1-shop.yaml"]).code, 1);
}

#[test]
fn the_order_of_updates_plays_no_part_without_an_update() {
    let printed = ["start-first", "stop-first"].map(|order| {
        let stack = STACK.replace("{ placement: { constraints: [node.role == worker] } }\nvolumes", &format!("{{ placement: {{ constraints: [node.hostname == worker-1] }}, update_config: {{ order: {order} }} }}\nvolumes"));
        storm(&with_file("storm-order", "stack.yml", &stack), "stack.yml --faults freeze --runs 3")
    });
    assert!(printed[0].contains("which damages the data"), "{}", printed[0]);
    assert_eq!(printed[0], printed[1]);
}

#[test]
fn an_outage_that_outlasts_the_run_has_no_known_length() {
    let stack = "services: { web: { image: web, deploy: { restart_policy: { delay: 2h } } } }\n";
    let printed =
        storm(&with_file("storm-long", "stack.yml", stack), "stack.yml --faults kill_task --runs 1");
    assert!(printed.contains("is down for at least"), "{printed}");
}

#[test]
fn faults_wait_for_a_database_that_starts_slowly() {
    let stack = STACK
        .replace("postgres:17", "mysql:8")
        .replace("POSTGRES", "MYSQL_ROOT")
        .replace("postgresql/data", "mysql");
    let printed = storm(&with_file("storm-mysql", "stack.yml", &stack), "stack.yml --faults crash --runs 6");
    assert!(printed.contains("loses its data and is down for"), "{printed}");
}

#[test]
fn the_update_order_that_damages_data_is_named() {
    let pinned = "{ placement: { constraints: [node.hostname == worker-1] }, update_config: { order: start-first } }\nvolumes";
    let stack = STACK.replace("{ placement: { constraints: [node.role == worker] } }\nvolumes", pinned);
    let printed = storm(&with_file("storm-first", "stack.yml", &stack), "stack.yml --faults update --runs 2");
    assert!(printed.contains("start-first"), "{printed}");
}
