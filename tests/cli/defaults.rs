//! What happens without any setting or flag, and that input means what it says.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect;

use crate::common::{folder, run};

/// A copy of a folder of test data, since some commands write beside their input.
fn copy_of(data: &str, test: &str) -> PathBuf {
    let folder = folder(&format!("defaults-{test}"));
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata").join(data);
    for entry in fs::read_dir(source).expect("the data is there") {
        let entry = entry.expect("the folder can be read");
        fs::copy(entry.path(), folder.join(entry.file_name())).expect("it can be copied");
    }
    folder
}

/// For each command: its exit code, and the first line of its output that has one of the `words`.
fn transcript(folder: &Path, lines: &[&str], words: &[&str]) -> String {
    let mut transcript = String::new();
    for line in lines {
        let arguments: Vec<String> = line.split(' ').map(|word| word.replace('␣', " ")).collect();
        let ran = run(folder, &arguments.iter().map(String::as_str).collect::<Vec<_>>());
        transcript += &format!("$ {line} (exit {})\n", ran.code);
        let text = ran.stdout + &ran.stderr;
        if let Some(found) = text.lines().find(|line| words.iter().any(|word| line.contains(word))) {
            transcript += &format!("  {}\n", found.trim());
        }
    }
    transcript
}

fn with_scenario(test: &str, text: &str) -> PathBuf {
    let folder = folder(&format!("defaults-{test}"));
    fs::write(folder.join("a.yaml"), text).expect("it can be written");
    folder
}

#[test]
fn services_in_a_scenario_do_what_they_do_in_docker() {
    let lines = [
        "test pg-docker.yaml",
        "test pg-upgrade.yaml",
        "test wrong-port.yaml",
        "test health-true.yaml",
        "test health-port.yaml",
        "test sleep-traffic.yaml",
        "test files.yaml",
        "test sleep-stop.yaml",
        "test socket.yaml",
    ];
    expect![[r#"
        $ test pg-docker.yaml (exit 1)
          Why: s_db exits because it cannot read or initialize its data (its container ended after 0.5 s, 16 times in a row).
        $ test pg-upgrade.yaml (exit 1)
          Why: db exits because it cannot read or initialize its data (its container ended after 0.5 s, 15 times in a row).
        $ test wrong-port.yaml (exit 1)
          Why: The published port 8080 leads to port 8080 of the container, but web listens on 80.
        $ test health-true.yaml (exit 1)
          Why: The update had stopped the only replica of web before a new task served.
        $ test health-port.yaml (exit 1)
          Why: web is stopped as unhealthy before its health check has ever passed (its container ended after 6.2 s, 8 times in a row).
        $ test sleep-traffic.yaml (exit 1)
          Why: The published port 80 leads to port 80 of the container, but idle listens on no port.
        $ test files.yaml (exit 1)
          Why: The node cannot start the container of web: "invalid mount config for type "bind": bind source path does not exist: /srv/site" (15 times in a row).
        $ test sleep-stop.yaml (exit 0)
          PASS sleep-stop (seed 0)
        $ test socket.yaml (exit 0)
          PASS socket (seed 0)
    "#]].assert_eq(&transcript(&copy_of("defaults", "services"), &lines, &["Why:", "PASS"]));
}

#[test]
fn stated_settings_and_images_keep_their_meaning() {
    let folder = copy_of("defaults", "stated");
    let described = fs::read_to_string(folder.join("pg-upgrade.yaml")).expect("it is there")
        + "images: { postgres: {} }\n";
    fs::write(folder.join("described.yaml"), described).expect("it can be written");
    let lines = [
        "test described.yaml",
        "run health-port.yaml --set settings.health_checks=by-image",
        "run files.yaml --set settings.shell_files=shared",
        "test ties.yaml --seeds 0..8 --ties by-id",
        "test ties.yaml --seeds 0..8",
    ];
    expect![[r#"
        $ test described.yaml (exit 0)
          1 passed
        $ run health-port.yaml --set settings.health_checks=by-image (exit 0)
          passed at 90 s: 1 of 1 expectations hold
        $ run files.yaml --set settings.shell_files=shared (exit 0)
          passed at 70 s: 1 of 1 expectations hold
        $ test ties.yaml --seeds 0..8 --ties by-id (exit 0)
          8 passed
        $ test ties.yaml --seeds 0..8 (exit 1)
          7 passed, 1 failed
    "#]]
    .assert_eq(&transcript(&folder, &lines, &["passed"]));
}

#[test]
fn a_test_fails_for_what_it_has_not_tested_and_for_lasting_harm() {
    let lines = [
        "test untested.yaml",
        "run untested.yaml",
        "sweep untested.yaml --seeds 0..2",
        "test untested.yaml --no-strict",
        "test harm.yaml",
        "run harm.yaml",
        "sweep harm.yaml --seeds 0..2",
        "sweep harm.yaml --seeds 0..2 --fail-on expectations",
        "test harm.yaml --fail-on expectations",
        "test dead-cluster.yaml --no-strict",
        "test dead-cluster.yaml --fail-on expectations",
        "run wrong-port-stack.yml",
        "storm zones.yaml --runs 150",
    ];
    expect![[r#"
        $ test untested.yaml (exit 1)
        $ run untested.yaml (exit 1)
          FAILED at 90 s: 1 of 1 expectations hold; 3 items were not tested
        $ sweep untested.yaml --seeds 0..2 (exit 1)
        $ test untested.yaml --no-strict (exit 0)
        $ test harm.yaml (exit 1)
        $ run harm.yaml (exit 1)
          FAILED at 120 s: 1 of 1 expectations hold; db is without its earlier data
        $ sweep harm.yaml --seeds 0..2 (exit 1)
        $ sweep harm.yaml --seeds 0..2 --fail-on expectations (exit 0)
        $ test harm.yaml --fail-on expectations (exit 0)
        $ test dead-cluster.yaml --no-strict (exit 1)
        $ test dead-cluster.yaml --fail-on expectations (exit 1)
        $ run wrong-port-stack.yml (exit 1)
          FAILED at 51 s: 1 of 1 expectations hold
        $ storm zones.yaml --runs 150 (exit 1)
    "#]]
    .assert_eq(&transcript(&copy_of("defaults", "verdict"), &lines, &["passed at", "FAILED"]));
}

#[test]
fn exploring_fails_only_on_request_and_never_passes() {
    let lines = [
        "run harm.yaml --until 100s",
        "run harm.yaml --until 100s --fail-on harm",
        "run harm.yaml --until 100s --format json",
        "run untested.yaml --until 5s",
        "run untested.yaml --until 5s --strict",
        "compare untested.yaml settings.heartbeat=2s --seeds 0..6",
        "compare untested.yaml settings.heartbeat=2s --seeds 0..6 --strict",
    ];
    let words = ["passed", "FAILED", "done at"];
    expect![[r#"
        $ run harm.yaml --until 100s (exit 0)
          done at 100 s: 1 of 1 expectations hold; db is without its earlier data
        $ run harm.yaml --until 100s --fail-on harm (exit 1)
          FAILED at 100 s: 1 of 1 expectations hold; db is without its earlier data
        $ run harm.yaml --until 100s --format json (exit 0)
          "passed": null,
        $ run untested.yaml --until 5s (exit 0)
          done at 5 s: 0 of 1 expectations hold, 1 not reached; 2 items were not tested
        $ run untested.yaml --until 5s --strict (exit 1)
          FAILED at 5 s: 0 of 1 expectations hold, 1 not reached; 2 items were not tested
        $ compare untested.yaml settings.heartbeat=2s --seeds 0..6 (exit 0)
        $ compare untested.yaml settings.heartbeat=2s --seeds 0..6 --strict (exit 1)
    "#]]
    .assert_eq(&transcript(&copy_of("defaults", "exploring"), &lines, &words));
}

#[test]
fn an_objective_is_judged_wherever_the_run_ends() {
    let folder = folder("defaults-objective");
    let stack = "services: { web: { image: nginx, ports: ['80:80'], deploy: { placement: { constraints: [node.hostname==worker-1] } } } }";
    fs::write(folder.join("s.yml"), stack).expect("it can be written");
    let lines =
        ["run s.yml --mtbf 2d --until 20d --keep 99.9%", "run s.yml --mtbf 2d --until 20d --keep 50%"];
    expect![[r#"
        $ run s.yml --mtbf 2d --until 20d --keep 99.9% (exit 1)
          FAILED at day 20 00:00:00: 0 of 1 expectations hold
        $ run s.yml --mtbf 2d --until 20d --keep 50% (exit 0)
          done at day 20 00:00:00: 1 of 1 expectations hold
    "#]]
    .assert_eq(&transcript(&folder, &lines, &["passed at", "FAILED", "done at"]));
}

#[test]
fn a_fault_finds_the_host_of_a_task_with_every_seed() {
    let scenario = "name: a
cluster: { managers: 1, workers: 5 }
timeline:
  - { at: 0s, docker: service create --name web --constraint node.role==worker app }
  - { at: 20s, fault: { crash: { host_of: web.1 }, for: 40s } }
  - { at: +60s, fault: { cut: [{ host_of: web.1 }, all], for: 40s } }
until: 200s
expect:
  - { at: 21s, service: web, alive: 0 }
  - { at: 79s, cluster: { ready: 6 } }
  - { at: 110s, service: web, alive: 2, because: The one behind the partition still runs. }
";
    let folder = with_scenario("host-of", scenario);
    assert!(run(&folder, &["test", "a.yaml", "--seeds", "0..12"]).stdout.ends_with("12 passed\n"));

    let mut crashed: Vec<String> = Vec::new();
    for seed in ["0", "1", "2", "3"] {
        let story = run(&folder, &["run", "a.yaml", "--seed", seed]).stdout;
        crashed.extend(story.lines().filter(|line| line.contains("fault: crash")).map(str::to_owned));
    }
    crashed.dedup();
    assert!(crashed.len() > 1, "{crashed:?}");
}

#[test]
fn the_host_of_a_task_is_that_of_its_replacement_and_moves_with_ties() {
    let scenario = "name: a
cluster: { managers: 1, workers: 3 }
timeline:
  - { at: 0s, docker: service create --name web --constraint node.role==worker app }
  - { at: 20s, fault: { cut: [{ host_of: web.1 }, all] } }
  - { at: 80s, fault: { crash: { host_of: web.1 } } }
until: 130s
expect:
  - { at: 120s, cluster: { ready: 2 } }
  - { at: 85s, service: web, alive: 1, because: Only the one behind the partition is left. }
";
    let ran = crate::common::as_typed::run(&with_scenario("replacement", scenario), &["run", "a.yaml"]);
    assert!(ran.code == 0 && !ran.stdout.contains("A real swarm may differ"), "{}", ran.stdout);
}

#[test]
fn without_a_manager_expectations_see_the_last_committed_state() {
    let scenario = "name: a
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create --name web --constraint node.role==worker app }
  - { at: 20s, fault: { crash: managers } }
expect:
  - { at: 60s, task: web.1, state: Running, node: workers }
  - { at: 60s, service: web, running: 1 }
  - { at: 60s, cluster: { leader: none } }
  - { at: 60s, node: worker-1, availability: [active, pause, drain] }
";
    let lines = ["test a.yaml", "test a.yaml --no-strict"];
    expect![[r#"
        $ test a.yaml (exit 1)
          a.yaml:10: this expectation passed without evidence: its bounds allow every value
        $ test a.yaml --no-strict (exit 0)
          a.yaml:10: this expectation passed without evidence: its bounds allow every value
    "#]]
    .assert_eq(&transcript(&with_scenario("committed", scenario), &lines, &["a.yaml:"]));
}

#[test]
fn a_rule_that_applies_to_no_assumed_node_does_not_fail_a_stack() {
    let folder = folder("defaults-rules");
    for placement in ["preferences: [spread: node.labels.zone]", "constraints: [node.hostname != db1]"] {
        let stack =
            format!("services: {{ web: {{ image: nginx, deploy: {{ placement: {{ {placement} }} }} }} }}");
        fs::write(folder.join("s.yml"), stack).expect("it can be written");
        assert_eq!(run(&folder, &["test", "s.yml"]).code, 0, "{placement}");
    }
}

#[test]
fn a_target_without_a_host_is_no_silent_pass() {
    let mut all = String::new();
    for fault in [
        "crash: { host_of: web.2 }",
        "crash: { host_of: wbe.1 }",
        "crash: { host_of: web }",
        "crash: [{ host_of: web.1 }, leader]",
    ] {
        let scenario = format!(
            "name: a\ncluster: {{ managers: 1, workers: 1 }}\ntimeline:\n- {{ at: 0s, docker: service create --name web app }}\n\
             - {{ at: 20s, fault: {{ {fault} }} }}\n"
        );
        all += &transcript(&with_scenario("no-host", &scenario), &["test a.yaml"], &["error", "a.yaml:"]);
    }
    expect![[r#"
        $ test a.yaml (exit 1)
          a.yaml:5: this fault had no effect: web.2 had no container
        $ test a.yaml (exit 2)
          error: a.yaml:5:41: unknown service `wbe`
        $ test a.yaml (exit 2)
          error: a.yaml:5:41: invalid task name `web`
        $ test a.yaml (exit 2)
          error: a.yaml:5:51: a fault can have only one `host_of` or `leader`
    "#]]
    .assert_eq(&all);
}

#[test]
fn relative_times_groups_of_hosts_and_lists_of_states() {
    let scenario = "name: a
cluster: { managers: 1, workers: 2 }
images: { app: { cached: workers, pull: 1s } }
timeline:
  - { at: 10s, docker: service create -d --name web --replicas 3 -p 80:80 app }
  - { at: +5s, traffic: { name: users, to: 'web:80', through: workers, rate: 2/s, for: 5s } }
  - { at: +15s, fault: { reboot: workers, for: 30s } }
until: 120s
expect:
  - { at: 25s, traffic: users, ok: 10 }
  - { at: 29.9s, node: worker-1, alive: 1 }
  - { at: 55s, node: worker-1, status: [Down, Unknown], availability: [active, pause] }
  - { at: 55s, task: web.1, node: managers, state: [Ready, Running] }
  - { at: 120s, node: manager-1, manager: [Leader, Reachable] }
";
    let folder = with_scenario("relative", scenario);
    fs::write(folder.join("b.yaml"), scenario.replace("at: 29.9s", "at: +20s")).expect("it can be written");
    fs::write(folder.join("c.yaml"), scenario.replace("Leader, Reachable", "Unreachable, none"))
        .expect("it can be written");
    let lines = ["run a.yaml", "test b.yaml", "test c.yaml"];
    expect![[r#"
        $ run a.yaml (exit 0)
          30.000 s  fault: reboot of worker-1 and worker-2
        $ test b.yaml (exit 2)
          error: b.yaml:11:11: invalid time `+20s`
        $ test c.yaml (exit 1)
          expected manager status Unreachable or none, saw Leader since 0.000 s (c.yaml:14)
    "#]]
    .assert_eq(&transcript(&folder, &lines, &["fault:", "error", "expected"]));
}

#[test]
fn managers_campaign_while_fast_forward_jumps_over_a_partition() {
    let scenario = "name: a\ncluster: { managers: 3 }\nuntil: 145m\n\
        timeline: [{ at: 30m, fault: { cut: [managers, managers], for: 110m } }]";
    let folder = with_scenario("campaigns", scenario);
    for setting in ["settings.fast_forward=false", "settings.fast_forward=true"] {
        let story = run(&folder, &["run", "a.yaml", "--details", "--set", setting]).stdout;
        let (_, term) = story.rsplit_once("is elected leader of term ").expect("the partition ends");
        let term: u32 = term
            .split(|letter: char| !letter.is_ascii_digit())
            .next()
            .unwrap_or_default()
            .parse()
            .expect("a number");
        // A campaign takes 14.5 s on average, so there are 455, give or take 4.
        assert!((440..480).contains(&term), "{setting}: {term}");
    }
}

#[test]
fn a_reboot_is_one_event() {
    let report = run(&copy_of("defaults", "reboot"), &["run", "orderly-reboot.yaml", "--brief"]).stdout;
    assert!(report.contains("after worker-1 was rebooted at 20 s") && !report.contains("crash"), "{report}");
}

#[test]
fn traefik_starts_and_routes_as_its_source_code_says() {
    let lines = [
        "run unknown-flag.yml --brief",
        "run port-8080-twice.yml --brief",
        "run api-not-enabled.yml --brief",
        "run no-entry-point.yml --brief",
        "run provider-label.yml --brief",
        "run dashboard.yml --brief",
        "run traefik-3.8.yml --brief",
        "plan -c old-traefik.yml",
    ];
    let words = ["exits at its start", "Why: The proxy", "passed at", "NOTE"];
    expect![[r#"
        $ run unknown-flag.yml --brief (exit 1)
          defaults-traefik_proxy exits at its start: its version does not know
        $ run port-8080-twice.yml --brief (exit 1)
          defaults-traefik_proxy exits at its start: "--api.insecure" needs port 8080, which an entry
        $ run api-not-enabled.yml --brief (exit 1)
          Why: The proxy defaults-traefik_proxy drops a router of defaults-traefik_proxy: "api@internal"
        $ run no-entry-point.yml --brief (exit 1)
          Why: The proxy defaults-traefik_proxy drops a router of defaults-traefik_app: "web" does not
        $ run provider-label.yml --brief (exit 1)
          Why: The proxy defaults-traefik_proxy skips defaults-traefik_app: field not found in the label
        $ run dashboard.yml --brief (exit 0)
          passed at 66 s: 4 of 4 expectations hold
        $ run traefik-3.8.yml --brief (exit 0)
          passed at 66 s: 3 of 3 expectations hold
        $ plan -c old-traefik.yml (exit 0)
          NOTE  traefik:v3.3 does not work with current engines, such as 29.7.2. [old-traefik.yml:3]
    "#]]
    .assert_eq(&transcript(&copy_of("outside", "traefik"), &lines, &words));
}

#[test]
fn databases_read_only_the_versions_that_they_can() {
    let mut all = String::new();
    for (old, new, path) in [
        ("mongo:7", "mongo:8.0", "/data/db"),
        ("mongo:7", "mongo:8", "/data/db"),
        ("mysql:8.0", "mysql:8", "/var/lib/mysql"),
        ("mysql:5.7", "mysql:8", "/var/lib/mysql"),
        ("mysql:8.4", "mysql:9", "/var/lib/mysql"),
        ("mysql:8.0", "mysql:9", "/var/lib/mysql"),
        ("elasticsearch:7.17.3", "elasticsearch:8.15.0", "/usr/share/elasticsearch/data"),
        ("elasticsearch:7.10.1", "elasticsearch:8.15.0", "/usr/share/elasticsearch/data"),
    ] {
        let scenario = format!(
            "name: a\ncluster: {{ managers: 1 }}\ntimeline:\n\
             - {{ at: 0s, docker: 'service create --name db -e MYSQL_ROOT_PASSWORD=x --mount src=db,dst={path} {old}' }}\n\
             - {{ at: 60s, docker: 'service update -d --image {new} db' }}\nexpect: [{{ at: 150s, service: db, update: completed }}]"
        );
        let starts = run(&with_scenario("versions", &scenario), &["test", "a.yaml"]).code == 0;
        all += &format!("{old} to {new}: {}\n", if starts { "starts" } else { "exits" });
    }
    expect![[r"
        mongo:7 to mongo:8.0: starts
        mongo:7 to mongo:8: exits
        mysql:8.0 to mysql:8: starts
        mysql:5.7 to mysql:8: exits
        mysql:8.4 to mysql:9: starts
        mysql:8.0 to mysql:9: exits
        elasticsearch:7.17.3 to elasticsearch:8.15.0: starts
        elasticsearch:7.10.1 to elasticsearch:8.15.0: exits
    "]]
    .assert_eq(&all);
}

#[test]
fn doctor_reads_the_errors_of_the_newer_client() {
    let ran = run(&copy_of("outside", "client"), &["doctor", "client-29.8.txt"]);
    assert_eq!(ran.code, 1, "{ran:?}");
}

#[cfg(unix)]
#[test]
fn hand_written_requests_get_the_statuses_of_the_engine() {
    let folder = copy_of("outside", "requests");
    run(&folder, &["run", "controller.yaml", "--until", "6s", "--controller", "c=sh requests.sh"]);
    assert_eq!(fs::read_to_string(folder.join("statuses.txt")).expect("it has run"), "200\n400\n400\n");
}

#[cfg(unix)]
#[test]
fn events_are_forgotten_at_a_restart_and_awaited_in_simulated_time() {
    let scenario = "name: a
cluster: { managers: 3 }
controllers: [{ name: c, on: manager-1, every: 60s, from: 30s }]
timeline:
  - { at: 10s, docker: service create -d --name web app }
  - { at: 40s, docker: service update -d --label-add a=b web }
  - { at: 70s, fault: { crash: manager-1, for: 5s } }
until: 140s
";
    // The first tick waits for 20 s. Each tick notes the events of services that it gets.
    let script = r#"ask() { curl -gsS --unix-socket "${DOCKER_HOST#unix://}" "http://localhost/$1"; }
now=$(date -d "$(ask info | sed 's/.*"SystemTime":"\([^"]*\)".*/\1/')" +%s)
echo $(ask "events?since=1&until=$((now + 20))&filters={\"type\":[\"service\"]}" | sed 's/.*"Action":"\([a-z]*\)".*/\1/') >>seen.txt"#;
    let folder = with_scenario("events", scenario);
    fs::write(folder.join("listen.sh"), script).expect("it can be written");
    run(&folder, &["run", "a.yaml", "--controller", "c=sh listen.sh"]);

    let seen = fs::read_to_string(folder.join("seen.txt")).expect("it has run");
    assert_eq!(seen, "create update\n\n");
}

#[cfg(unix)]
#[test]
fn a_controller_that_fails_in_every_tick_does_not_pass() {
    let scenario = "name: a\ncluster: { managers: 1 }\ncontrollers: [{ name: c, on: manager-1, every: 20s }]\n\
        timeline: [{ at: 0s, docker: service create -d --name web app }]\nexpect: [{ at: 30s, service: web, running: 1 }]";
    let folder = with_scenario("failing-controller", scenario);
    let script = r#"curl -s --unix-socket "${DOCKER_HOST#unix://}" http://localhost/services; exit $1"#;
    fs::write(folder.join("c.sh"), script).expect("it can be written");
    let lines = ["test a.yaml --controller c=sh␣c.sh␣3", "test a.yaml --controller c=sh␣c.sh␣0"];
    expect![[r#"
        $ test a.yaml --controller c=sh␣c.sh␣3 (exit 1)
          a.yaml:3: the controller c failed in every tick, first with exit code 3
        $ test a.yaml --controller c=sh␣c.sh␣0 (exit 0)
          PASS a (seed 0)
    "#]]
    .assert_eq(&transcript(&folder, &lines, &["a.yaml:", "PASS"]));
}
