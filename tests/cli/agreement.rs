//! Stacks about which the commands have to give the same, known answer. `generated::agreement` has the general properties.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;

use crate::common::{folder, run};

/// A folder `home` with these files.
fn home(test: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = folder(&format!("agreement-{test}")).join("home");
    fs::create_dir_all(&folder).expect("the folder is writable");
    for (name, text) in files {
        fs::write(folder.join(name), text).expect("the folder is writable");
    }
    folder
}

/// For each command: its exit code, and those sentences of its output that have one of the `words`.
fn sentences(folder: &Path, lines: &[&str], words: &[&str]) -> String {
    let mut transcript = String::new();
    for line in lines {
        let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
        transcript += &format!("$ {line} (exit {})\n", ran.code);
        let text = (ran.stdout + &ran.stderr).replace("if: ", ". ").replace("also: ", ". ");
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        for sentence in text.split(". ").filter(|sentence| words.iter().any(|word| sentence.contains(word))) {
            transcript += &format!("{}\n", sentence.trim());
        }
    }
    transcript
}

#[test]
fn a_slow_start_counts_as_downtime_everywhere() {
    let stack = "x-swarm-sim: { managers: 3, workers: 2 }
services:
  ui: { image: 'kibana:8.15.0', ports: ['5601:5601'], deploy: { placement: { constraints: [node.role==worker] } } }";
    let lines = [
        "audit s.yml --details",
        "storm s.yml --faults crash --runs 10",
        "survive s.yml --seeds 0..1 --orders 1",
        "size s.yml --keep 99.999%",
    ];
    expect![[r#"
        $ audit s.yml --details (exit 1)
        Scenario: 01-no-rollback.yaml 2 WARNING If the node of ui fails or is drained, it is down for 32 to 52 s
        If the node of ui fails, it is down for 50 to 52 s
        If the node of ui is drained, it is down for about 32 s
        $ storm s.yml --faults crash --runs 10 (exit 1)
        home_ui, which has one replica, is down for 50 s
        $ survive s.yml --seeds 0..1 --orders 1 (exit 0)
        It is back after 48 s: 11.9 s until the loss was noticed, 5.0 s restart delay, 1.1 s image pull, 0.5 s start, 30.0 s in which the program did not listen
        $ size s.yml --keep 99.999% (exit 1)
        More workers do not help: home_ui is available only 99.9981 % of the time
        Each host fails once in 30 days, never two at once, and is back after an hour
    "#]]
    .assert_eq(&sentences(
        &home("slow", &[("s.yml", stack)]),
        &lines,
        &["is down for", "back after", "available only"],
    ));
}

#[test]
fn a_database_that_locks_its_data_recovers_from_a_paused_update() {
    let old = "services:
  db:
    image: mongo:7.0.13
    ports: ['27017:27017']
    volumes: ['/mnt/shared/db:/data/db']
    deploy: { update_config: { order: start-first } }";
    let folder = home("locked", &[("old.yml", old), ("s.yml", &old.replace("0.13", "0.14"))]);
    let lines =
        ["plan -c s.yml --was old.yml", "storm s.yml --faults update --runs 1", "audit s.yml --details"];
    expect![[r#"
        $ plan -c s.yml --was old.yml (exit 1)
        [s.yml:6] db does not answer for 11 s
        Assumed from the name to be shared by all nodes: /mnt/shared
        $ storm s.yml --faults update --runs 1 (exit 1)
        home_db, which has one replica, is down for 8 s
        Assumed from the name to be shared by all nodes: /mnt/shared
        $ audit s.yml --details (exit 0)
        1 WARNING If db is updated, it is down for 8 to 9 s
        It has one replica, which has to start elsewhere
        Assumed from the name to be shared by all nodes: /mnt/shared
    "#]]
    .assert_eq(&sentences(
        &folder,
        &lines,
        &["does not answer", "one replica,", "is updated,", "from the name"],
    ));
}

#[test]
fn a_path_that_looks_shared_loses_no_data_in_any_command() {
    let stack = "services: { db: { image: 'mongo:7.0.14', volumes: ['/mnt/shared/db:/data/db'] } }";
    let folder = home("shared", &[("s.yml", stack), ("local.yml", &stack.replace("mnt/shared", "srv"))]);
    for command in effort::rows([
        "plan -c FILE",
        "audit FILE",
        "storm FILE --faults crash --runs 40",
        "survive FILE --seeds 0..1 --orders 1",
        "size FILE --workers 1",
    ]) {
        let about_data = |file| {
            let words = [
                "without its data",
                "from its data",
                "loses its data",
                "left behind",
                "from the name to be shared",
            ];
            let all = sentences(&folder, &[&command.replace("FILE", file)], &words);
            // A storm also says what it looks for.
            let found: Vec<&str> = all.lines().filter(|line| !line.starts_with("The search looks")).collect();
            found.join("\n")
        };
        let (shared, local) = (about_data("s.yml"), about_data("local.yml"));
        assert!(shared.lines().count() == 2 && shared.contains("by all nodes: /mnt/shared"), "{shared}");
        assert!(local.lines().count() > 1 && !local.contains("from the name"), "{local}");
    }
}

#[test]
fn the_worst_case_is_on_the_leader_whatever_the_services_are_called() {
    let stack = "services: { admin: { image: 'shop/admin:1', ports: ['81:80'] }, web: { image: 'shop/web:1', ports: ['80:80'] } }";
    let folder = home("leader", &[("a.yml", stack), ("z.yml", &stack.replace("{ admin:", "{ worker:"))]);
    let lines = [
        "audit a.yml --workers 5 --details",
        "audit z.yml --workers 5 --details",
        "compare a.yml z.yml --seeds 0..6",
    ];
    expect![[r#"
        $ audit a.yml --workers 5 --details (exit 1)
        In a trial that lost the leader, admin took 61 s: 26.2 s without a leader, 28.2 s until the loss was noticed, 5.0 s restart delay, 1.1 s image pull, 0.5 s start
        Trials without an election took 2 to 17 s
        docker service update --detach --replicas 2 a_admin docker service update --detach --replicas 2 a_web If the node of admin fails while it is the leader, it is down for 48 to 61 s
        If the node of web fails while it is the leader, it is down for 48 to 61 s
        If the node of web fails, it is down for 17 to 20 s
        If the node of admin fails, it is down for about 17 s
        If the node of web is drained, it is down for about 2 s
        If the node of admin is drained, it is down for about 2 s
        $ audit z.yml --workers 5 --details (exit 1)
        In a trial that lost the leader, web took 61 s: 26.2 s without a leader, 28.2 s until the loss was noticed, 5.0 s restart delay, 1.1 s image pull, 0.5 s start
        Trials without an election took 2 to 17 s
        docker service update --detach --replicas 2 z_web docker service update --detach --replicas 2 z_worker If the node of web fails while it is the leader, it is down for 48 to 61 s
        If the node of worker fails while it is the leader, it is down for 48 to 61 s
        If the node of worker fails, it is down for 17 to 20 s
        If the node of web fails, it is down for about 17 s
        If the node of worker is drained, it is down for about 2 s
        If the node of web is drained, it is down for about 2 s
        $ compare a.yml z.yml --seeds 0..6 (exit 0)
        The loss of each host was tried with 5 placements: the services in common are down about equally long
    "#]]
    .assert_eq(&sentences(
        &folder,
        &lines,
        &["is down for", "lost the leader", "without an election", "of each host"],
    ));
}

const SITE: &str = "services:
  web:
    image: shop/web:1
    environment: { DATABASE_URL: 'postgres://db:5432/shop' }
    ports: ['80:80']
    deploy: { replicas: 2 }
  db:
    image: postgres:16.4
    environment: { POSTGRES_PASSWORD: example }
    volumes: ['data:/var/lib/postgresql/data']
    deploy: { placement: { constraints: [node.hostname == worker-1] } }
volumes: { data: {} }
";

#[test]
fn a_site_with_a_pinned_database_can_pass_the_audit() {
    let check = "healthcheck: { test: [CMD, probe], interval: 5s }\n    deploy: { replicas: 2, update_config: { order: start-first } }";
    let checked = SITE.replace("deploy: { replicas: 2 }", check);
    let accepted = checked.replace("  db:\n", "  db:\n    x-swarm-sim: { accept: [tied-to-node] }\n");
    let folder = home("site", &[("site.yml", SITE), ("checked.yml", &checked), ("accepted.yml", &accepted)]);
    let lines = [
        "audit site.yml --workers 2 --details",
        "audit checked.yml --workers 2 --accept db:tied-to-node",
        "audit checked.yml --workers 2 --accept web:tied-to-node",
        "audit checked.yml --workers 2 --accept bd:tied-to-node",
        "audit accepted.yml --workers 2",
        "plan -c accepted.yml --details",
    ];
    expect![[r#"
        $ audit site.yml --workers 2 --details (exit 1)
        To live with it: --accept db:tied-to-node
        Fix: a health check and order: start-first, if it can run twice
        docker service update --detach --health-cmd your-check --health-interval 5s --health-start-period 60s --update-order start-first --rollback-order start-first site_web Scenario: 02-no-rollback.yaml 3 NOTE If a release is bad, db is down until an operator intervenes
        $ audit checked.yml --workers 2 --accept db:tied-to-node (exit 0)
        Accepted: tied-to-node (db)
        $ audit checked.yml --workers 2 --accept web:tied-to-node (exit 1)
        To live with it: --accept db:tied-to-node
        $ audit checked.yml --workers 2 --accept bd:tied-to-node (exit 2)
        error: --accept names `bd`, but there is no such service help: the services are checked_db and checked_web
        $ audit accepted.yml --workers 2 (exit 0)
        Accepted: tied-to-node (db)
        $ plan -c accepted.yml --details (exit 0)
    "#]].assert_eq(&sentences(
        &folder,
        &lines,
        &["health check and", "--health-cmd", "--accept", "Accepted", "`accept`"],
    ));
}

#[test]
fn a_risk_can_be_accepted_by_the_name_that_either_command_gives_it() {
    let unpinned = SITE.replace("[node.hostname == worker-1]", "[]");
    let folder = home("alias", &[("s.yml", &unpinned)]);
    let lines = [
        "audit s.yml --workers 1 --fail-on data",
        "audit s.yml --workers 1 --fail-on data --accept db:volume-left-behind",
        "plan -c s.yml --accept db:local-volume",
    ];
    expect![[r#"
        $ audit s.yml --workers 1 --fail-on data (exit 1)
        $ audit s.yml --workers 1 --fail-on data --accept db:volume-left-behind (exit 0)
        Accepted: local-volume (db)
        $ plan -c s.yml --accept db:local-volume (exit 0)
        Accepted: volume-left-behind (db)
    "#]]
    .assert_eq(&sentences(&folder, &lines, &["Accepted"]));
}

#[test]
fn many_replicas_of_one_service_do_not_hide_another_from_size() {
    let folder =
        home("weakest", &[("two.yml", SITE), ("twenty.yml", &SITE.replace("replicas: 2", "replicas: 20"))]);
    let lines = ["size two.yml --keep 99.99%", "size twenty.yml --keep 99.99%"];
    expect![[r#"
        $ size two.yml --keep 99.99% (exit 1)
        There is nothing to size: no service reserves memory or CPU, so any node has room
        More workers do not help: home_web is available only 99.8596 % of the time
        $ size twenty.yml --keep 99.99% (exit 1)
        There is nothing to size: no service reserves memory or CPU, so any node has room
        More workers do not help: home_web is available only 99.8602 % of the time
    "#]]
    .assert_eq(&sentences(
        &folder,
        &lines,
        &["nothing to size", "do not help", "enough", "All services but"],
    ));
}

#[test]
fn an_outage_that_outlasts_a_trial_is_not_said_to_be_permanent() {
    let stack = "services: { web: { image: shop/app, ports: ['80:80'], deploy: { restart_policy: { delay: 2h }, placement: { constraints: [node.role == worker] } } } }";
    let lines = ["audit s.yml --workers 2", "survive s.yml --workers 2 --seeds 0..1 --orders 1"];
    expect![[r#"
        $ audit s.yml --workers 2 (exit 1)
        2 WARNING If the node of web fails, it is down for more than 20 min, when the trial ended
        In a trial with this fix: down for about 18 s, instead of for more than 20 min, when the trial ended
        3 WARNING If all hosts restart, web is down for more than 10 min, when the trial ended
        $ survive s.yml --workers 2 --seeds 0..1 --orders 1 (exit 0)
        It was not back after 600 s, when the trial ended
    "#]]
    .assert_eq(&sentences(&home("unfinished", &[("s.yml", stack)]), &lines, &["trial ended"]));
}

#[test]
fn a_storm_counts_only_what_its_faults_add() {
    let dead = "name: dead
cluster: { managers: 1, workers: 1 }
images: { app: { health: { until: 30s, interval: 2s, retries: 2 } } }
timeline: [{ at: 0s, docker: service create -d --name web --replicas 2 --restart-max-attempts 1 app }]
until: 120s";
    let frozen = "name: frozen
cluster: { managers: [m1], workers: [w1] }
timeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker nginx }
  - { at: 40s, fault: { freeze: w1, for: 120s } }
until: 200s";
    let scaled = "name: scaled
cluster: { managers: [m1], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 nginx }
  - { at: 40s, docker: service scale -d web=4 }";
    let folder = home("storms", &[("dead.yaml", dead), ("frozen.yaml", frozen), ("scaled.yaml", scaled)]);
    let lines = [
        "storm dead.yaml --faults crash --runs 2",
        "storm frozen.yaml --faults kill_task --runs 3",
        "storm scaled.yaml --faults crash --runs 6",
    ];
    expect![[r#"
        $ storm dead.yaml --faults crash --runs 2 (exit 1)
        dead.yaml fails even without an added fault
        $ storm frozen.yaml --faults kill_task --runs 3 (exit 1)
        web, which has one replica, is down for 5 s more than without the fault
        web is down for 120 s without any added fault, which does not count
        $ storm scaled.yaml --faults crash --runs 6 (exit 1)
        web stays at 3 replicas instead of 4
    "#]]
    .assert_eq(&sentences(&folder, &lines, &["without an added", "is down for", "stays at", "still lacks"]));
}

#[test]
fn a_storm_repeats_a_repair_that_falls_into_an_election() {
    let scenario = "name: election
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 0s, docker: service create -d --name agent --mode global app }
  - { at: 58s, fault: { crash: manager-1, for: 30s } }";
    let lines = ["storm s.yaml --faults drain --at-once 1 --runs 4"];
    expect![[r#"
        $ storm s.yaml --faults drain --at-once 1 --runs 4 (exit 0)
        No failure of s.yaml in 4 of 12 single faults at 3 moments
    "#]]
    .assert_eq(&sentences(
        &home("repair", &[("s.yaml", scenario)]),
        &lines,
        &["No failure", "lacks replicas"],
    ));
}

#[test]
fn a_health_check_that_always_passes_does_not_stop_a_bad_release() {
    let stack = |tag: &str, check: &str| {
        format!(
            "x-swarm-sim: {{ managers: 3, workers: 0 }}
services:
  web:
    image: shop/web:{tag}
    ports: ['80:80']
    healthcheck: {{ test: '{check}', interval: 10s }}
    deploy: {{ replicas: 2, update_config: {{ order: start-first }} }}"
        )
    };
    let transcript = |name: &str, check: &str| {
        let folder = home(name, &[("old.yml", &stack("1", check)), ("new.yml", &stack("2", check))]);
        let plan = run(&folder, &["plan", "-c", "new.yml", "--was", "old.yml", "--details"]).stdout;
        let is_bad_release = |line: &&str| line.contains("never becomes") || line.contains("exits with");
        let what_if = plan.lines().find(is_bad_release).expect("the plan tries a bad release");
        let what_if = what_if.split_whitespace().collect::<Vec<_>>().join(" ");
        format!("{}plan: {what_if}\n", sentences(&folder, &["audit old.yml"], &["release"]))
    };
    expect![[r#"
        $ audit old.yml (exit 1)
        1 PROBLEM If a release exits at its start, web is down until an operator intervenes
        Fix: failure_action: rollback, unless releases migrate a database
        plan: shop/web:2 exits with an error after 11 s web: 0 of 2 52 %, never recovers pauses
    "#]]
    .assert_eq(&transcript("passing-check", "exit 0"));
    expect![[r#"
        $ audit old.yml (exit 0)
        Fine: the loss of any other node; a drain of any node; a new leader is elected in 12 to 26 s (5 seeds); a cold start took 26 to 27 s (3 seeds); services recover from a restart of docker; a registry outage adds no downtime to a node failure; old tasks of web outlast a bad release, but the update stays paused until an operator intervenes
        plan: shop/web:2 never becomes healthy web: 2 of 2 none pauses
    "#]].assert_eq(&transcript("asking-check", "curl -f http://localhost/"));
}

#[test]
fn an_audit_names_the_faults_that_only_a_storm_tries() {
    let stack = "services:
  web: { image: nginx, deploy: { restart_policy: { condition: on-failure } } }
  db: { image: 'postgres:16', environment: [POSTGRES_PASSWORD=x], volumes: ['/mnt/nfs/db:/var/lib/postgresql/data'] }";
    let lines = [
        "audit s.yml --details",
        "storm s.yml --faults stop --runs 16",
        "storm s.yml --faults cut --runs 16",
    ];
    let words = ["Not tried", "docker is restarted", "home_web, which", "home_db, which"];
    expect![[r#"
        $ audit s.yml --details (exit 0)
        1 WARNING If docker is restarted on the nodes with tasks, web is down until an operator intervenes
        Not tried: a network partition, in which two tasks of db may write to shared data (storm --faults cut)
        $ storm s.yml --faults stop --runs 16 (exit 1)
        home_web, which has one replica, is down for 20 s
        home_db, which has one replica, is down for 22 s
        $ storm s.yml --faults cut --runs 16 (exit 1)
        home_db, which has one replica, loses its data and is down for 12 s
    "#]]
    .assert_eq(&sentences(&home("untried", &[("s.yml", stack)]), &lines, &words));
}

#[test]
fn a_health_check_keeps_requests_from_a_replica_that_is_starting() {
    let stack = "services: { ui: { image: 'kibana:8.15.0', ports: ['5601:5601'], deploy: { replicas: 2 } } }";
    let words = ["before it listens", "Fix: a health check", "this fix: some"];
    expect![[r#"
        $ audit s.yml --workers 0 --details (exit 1)
        Requests go to a lost task for a while, and to a new one before it listens
        Fix: a health check that succeeds when the program answers
        In a trial with this fix: some requests fail for about 3 s, instead of for about 91 s
    "#]]
    .assert_eq(&sentences(
        &home("early", &[("s.yml", stack)]),
        &["audit s.yml --workers 0 --details"],
        &words,
    ));
}

#[test]
fn plans_and_audits_advise_the_same_health_check() {
    let stack = |release: u8| {
        format!(
            "services:\n  web:\n    image: nginx:1.{release}\n    ports: ['80:80']\n    deploy:\n      replicas: 2\n      \
             update_config:\n        order: start-first\n        failure_action: rollback\n"
        )
    };
    let images = "images: { nginx: { like: nginx, server: { listens_after: 30s } } }";
    let folder =
        home("health-check", &[("old.yml", &stack(26)), ("new.yml", &stack(27)), ("images.yml", images)]);
    let mut advice = String::new();
    for command in ["audit old.yml --details", "plan -c new.yml --was old.yml --details"] {
        let ran = run(&folder, &format!("{command} --images images.yml").split(' ').collect::<Vec<_>>());
        let keys = ["--health-", "test:", "interval:", "start_period:"];
        let lines = ran.stdout.lines().filter(|line| keys.iter().any(|key| line.contains(key)));
        advice.extend(lines.map(|line| format!("{}\n", line.trim())));
    }
    expect![[r#"
        docker service update --detach --health-cmd 'curl -so /dev/null http://127.0.0.1/' --health-interval 5s --health-start-period 90s old_web
        docker service update --detach --health-cmd 'curl -so /dev/null http://127.0.0.1/' --health-interval 5s --health-start-period 90s old_web
        +      test: [CMD-SHELL, "curl -so /dev/null http://127.0.0.1/"]
        +      interval: 5s
        +      start_period: 90s
    "#]].assert_eq(&advice);
}
