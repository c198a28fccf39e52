//! The short form of `run`: its transcripts, the causes that it names, and its size on the whole library.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::{expect, expect_file};
use serde_json::Value;

use crate::common::with_advice::run;
use crate::common::{as_typed, folder};

/// Each case with the kind and name of the cause of its first finding, and the edit of its first fix, if that was tried.
const CASES: [(&str, &str, Option<&str>); 101] = [
    ("bystander", "obstacle undetected-loss", Some("--health-cmd your-check --health-interval 2s")),
    ("dead-node-counts", "expectation", None),
    (
        "drain-all",
        "obstacle no-suitable-node",
        Some("- { at: 41s, docker: \"node update --availability active m1\" }"),
    ),
    ("drain-too-soon", "obstacle not-listening", Some("at: 130s")),
    ("long-day", "requests error-response", Some("connect_timeout: 250ms, retries: 3")),
    ("missing-secret", "command", None),
    ("one-zone", "obstacle undetected-loss", Some("--placement-pref spread=node.labels.zone")),
    ("orderly-reboot", "obstacle undetected-loss", Some("--replicas 2")),
    ("rollback-order", "obstacle exits", Some("deploy.rollback_config.order: start-first")),
    ("run-once", "anomaly work-cut-off", Some("--restart-condition on-failure")),
    ("scale-down", "expectation", Some("- { at: 40s, docker: \"service update --force web\" }")),
    ("slow-check", "requests hang", Some("--health-interval 3s --health-timeout 2s")),
    ("unlabelled-manager", "expectation", None),
    ("unlabelled-worker", "expectation", None),
    ("check-in-one-word", "obstacle unhealthy", None),
    ("check-without-curl", "obstacle unhealthy", None),
    ("checks-need-peers", "obstacle needed-service", None),
    ("client-in-ingress", "requests client-in-overlay", None),
    ("cut-worker", "", None),
    ("cycle", "obstacle needed-service", None),
    ("dead-manager", "obstacle no-quorum", None),
    ("deploy-hangs", "anomaly client-waits", None),
    ("drained-job", "anomaly work-repeated", None),
    ("expired", "obstacle no-quorum", None),
    ("failed-expectation", "requests stale-node", Some("connect_timeout: 250ms, retries: 3")),
    ("failed-job", "anomaly work-failed", None),
    ("finished", "", None),
    ("flapping", "heartbeats", Some("settings.heartbeat: 30s")),
    ("full-subnet", "obstacle no-address", Some("--subnet 10.9.0.0/24")),
    ("grace-kill", "anomaly killed-after-grace-period", Some("--stop-grace-period 26s")),
    ("hidden-name", "anomaly shared-name", None),
    ("host-network", "requests port-not-published", Some("ports: [\"8043:8043\"]")),
    ("host-port", "requests host-port", Some("--replicas 2 -p published=80,target=80")),
    ("host-port-all", "requests host-port", Some("-p published=80,target=80")),
    ("idle", "requests connection-idle", None),
    ("idle-source", "requests connection-idle", None),
    ("job-delay", "warning", None),
    ("job-in-stack", "warning", None),
    ("job-misses-node", "warning", None),
    ("kept-connection", "anomaly idle-replicas", None),
    ("left-and-off", "obstacle no-quorum", None),
    ("local-image", "obstacle pull-fails", None),
    ("locked", "obstacle unusable-data", None),
    ("long-stop", "anomaly ran-twice", None),
    ("lost-managers", "obstacle no-quorum", None),
    ("manager-moved", "nodes", None),
    ("memory-limit", "obstacle out-of-memory", None),
    ("migration-skipped", "warning", None),
    ("missing-plugin", "warning", None),
    ("never-started", "obstacle pull-fails", None),
    ("new-addresses", "obstacle no-quorum", None),
    ("no-command", "obstacle exits", None),
    ("no-ingress", "command", None),
    ("not-attachable", "command", None),
    ("not-run-again", "warning", None),
    ("old-digest", "warning", None),
    ("nodes-not-removed", "command", None),
    ("one-shot-update", "update", None),
    ("order", "obstacle needed-service", None),
    ("out-of-sequence", "command", None),
    ("own-network", "anomaly shared-name", None),
    ("pending-timeouts", "requests stale-lookup", Some("--endpoint-mode vip")),
    ("periodic", "", None),
    (
        "ports-closed",
        "obstacle needed-service",
        Some("delete: fault: { block: [all, all], port: [7946, 4789] }"),
    ),
    ("periodic-client", "anomaly client-waits", None),
    ("proxy-apart", "requests no-shared-network", None),
    ("proxy-flag", "obstacle exits", None),
    ("proxy-in-other-stack", "requests proxy", None),
    ("quorum", "obstacle no-quorum", None),
    ("raised-grace", "anomaly killed-after-grace-period", None),
    ("random-network", "requests proxy", Some("- traefik.swarm.network=edge")),
    ("rebalance", "", None),
    ("reboot", "obstacle restarts-given-up", Some("deploy.restart_policy.condition: any")),
    ("registry-back", "obstacle pull-fails", None),
    ("removed-stack", "command", None),
    ("quorum-then-need", "obstacle no-quorum", None),
    ("rerun", "obstacle exits", None),
    ("repeated-update", "anomaly ran-twice", None),
    ("repeated-cuts", "heartbeats", Some("settings.heartbeat: 50s")),
    ("same-deployment", "", None),
    ("same-name", "anomaly shared-name", None),
    ("scale-reset", "anomaly scaling-undone", Some("deploy.replicas: 6")),
    ("scattered-data", "data", None),
    ("scheduled-run", "anomaly scaling-undone", None),
    ("server-exited", "anomaly server-exited", None),
    ("shared-image", "anomaly shared-name", None),
    ("slot-twice", "anomaly ran-twice", None),
    ("slow-requests", "requests ended-mid-request", Some("--stop-grace-period 62s")),
    ("stack-takes-name", "anomaly shared-name", None),
    ("stale-address", "requests stale-lookup", Some("--update-order start-first")),
    ("start-first-crash", "obstacle exits", None),
    (
        "stranded",
        "obstacle no-suitable-node",
        Some("- { at: 16s, docker: \"service update --force app-1\" }"),
    ),
    ("two-copies", "anomaly ran-twice", Some("--constraint node.hostname==w1")),
    (
        "two-refusals",
        "obstacle no-suitable-node",
        Some("- { at: 40s, docker: \"node update --availability active m1\" }"),
    ),
    ("two-managers", "obstacle no-quorum", None),
    ("two-thirds", "requests firewall", Some("delete: fault: { block: [all, all], port: 4789 }")),
    ("volume-on-one-node", "warning", None),
    ("wrong-advertised", "requests tasks-unknown", None),
    ("wrong-name", "requests unknown-name", None),
    ("wrong-port", "requests wrong-port", Some("proxy.to: \"flask:5555\"")),
    ("wrong-tag", "obstacle pull-fails", None),
];

/// Words that only the manual explains.
const PRIVATE_WORDS: [&str; 5] = ["Obstacle", "filter:", "#1", "A tie", "black hole"];

fn cases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/answers")
}

fn output(arguments: &[&str]) -> String {
    let ran = run(&cases(), arguments);
    assert!(ran.code <= 1 && ran.stderr.is_empty(), "{arguments:?}: {}", ran.stderr);
    ran.stdout
}

fn json(arguments: &[&str]) -> Value {
    serde_json::from_str(&output(&[arguments, &["--format", "json"]].concat())).expect("it is JSON")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn sum(values: &Value, pointer: &str) -> u64 {
    list(values).iter().filter_map(|value| value.pointer(pointer)?.as_u64()).sum()
}

#[test]
fn each_case_reads_as_its_transcript() {
    for (name, ..) in effort::rows(CASES) {
        let text = output(&["run", &format!("{name}.yaml"), "--brief"]);
        expect_file![cases().join(name).with_extension("txt")].assert_eq(&text);
    }
}

#[test]
fn each_case_names_its_real_cause_and_its_fix() {
    for (name, cause, edit) in effort::rows(CASES) {
        let result = json(&["run", &format!("{name}.yaml")]);
        let first = &result["answer"]["findings"][0];
        let found = ["kind", "name"].map(|key| first["cause"][key].as_str().unwrap_or_default());
        assert_eq!(found.join(" ").trim(), cause, "{name}");
        assert_eq!(first["fixes"][0]["edits"][0]["text"].as_str(), edit, "{name}");
        assert_eq!(first["fixes"][0]["tried"] == true, edit.is_some(), "{name}");
    }
}

#[test]
fn korean_has_the_same_blocks_and_edits() {
    let mut all = String::new();
    for name in [
        "failed-expectation",
        "grace-kill",
        "dead-manager",
        "scale-reset",
        "periodic",
        "two-copies",
        "reboot",
        "deploy-hangs",
    ] {
        all += &output(&["run", &format!("{name}.yaml"), "--brief", "--lang", "ko"]);
    }
    expect_file![cases().join("korean.txt")].assert_eq(&all);
}

#[test]
fn a_pipe_has_the_same_answer_below_its_sections_and_ends_with_the_same_hashes() {
    let [short, long] =
        [&["--brief"][..], &[]].map(|flags| output(&[&["run", "host-port.yaml"], flags].concat()));
    let (story, summary) = long.split_once("\nSummary\n").expect("there is a summary");
    assert!(story.contains("\nRequests lost\n") && !short.contains("Requests lost"), "{long}");
    let why = "Port 80 is published in host mode, so only a node with a task of web answers.";
    assert!(summary.contains(why) && short.contains(why), "{summary}");
    assert_eq!(short.lines().last(), long.lines().last());
}

#[test]
fn test_and_why_give_the_cause_that_run_gives() {
    let result = json(&["run", "failed-expectation.yaml"]);
    let finding = &result["answer"]["findings"][0];
    let why = finding["why"][0].as_str().expect("there is a reason");
    assert!(output(&["test", "failed-expectation.yaml"]).contains(&format!("Why: {why}")));
    assert_eq!(json(&["why", "failed-expectation.yaml", "web"])["findings"][0]["why"], finding["why"]);
}

#[test]
fn why_does_not_call_a_service_well_that_the_answer_complains_about() {
    let mut lasting = 0;
    for name in effort::named(CASES.iter().map(|(name, ..)| *name)) {
        let file = format!("{name}.yaml");
        let result = json(&["run", &file]);
        let Some(finding) = list(&result["answer"]["findings"]).first() else { continue };
        for service in list(&finding["services"]).iter().filter_map(Value::as_str) {
            // A finding can name what requests were sent to, although no service has that name.
            if !list(&result["services"]).iter().any(|known| known["name"] == service) {
                continue;
            }
            let why = json(&["why", &file, service]);
            let opening = why["summary"][0].as_str().expect("there is a conclusion");
            assert!(!opening.starts_with("nothing is wrong"), "{name}: {opening}");
            if finding["lasting"] == true {
                lasting += 1;
                assert!(
                    !opening.contains("works now") && !opening.starts_with("no problem"),
                    "{name}: {opening}"
                );
            }
        }
    }
    assert!(lasting > 0);
}

#[test]
fn why_has_the_warning_of_the_answer_and_its_fix() {
    let folder = folder("answer-why-warning");
    let scenario = "name: it
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create --name shop --replicas 2 acme/shop:stable }
  - { at: 0s, docker: service create --name other nginx }
  - { at: 20s, fault: { push: \"acme/shop:stable\" } }
  - { at: 30s, docker: service update --env-add A=1 shop }
until: 70s
";
    fs::write(folder.join("it.yaml"), scenario).expect("written");
    let [shop, other] = ["shop", "other"].map(|name| run(&folder, &["why", "it.yaml", name]).stdout);
    let warning = "shop does not run the image that was pushed as acme/shop:stable at 20 s";
    assert!(shop.contains(&format!("shop works now: its 2 replicas serve\n  {warning}")), "{shop}");
    assert!(
        shop.contains(&format!("WARNING  {warning}")) && shop.contains("Fix: To run the new image"),
        "{shop}"
    );
    assert!(other.contains("nothing is wrong with other") && !other.contains("WARNING"), "{other}");
}

#[test]
fn why_does_not_wait_for_a_manager_that_cannot_come_back() {
    let why = output(&["why", "left-and-off.yaml", "quorum"]);
    assert!(why.contains("waiting does not help") && why.contains("swarm leave --force"), "{why}");
    assert!(!why.contains("m2 is down"), "{why}");
}

#[test]
fn a_share_of_requests_counts_a_source_that_failed_only_at_its_start() {
    // One source fails for 27 s. The other fails for the 3 s before that, for the same kind of reason, and is then answered.
    let ran =
        run(&folder("answer-two-sources"), &["run", "published-port-conflicts", "--brief", "--no-advice"]);
    let first = ran.stdout.lines().next();
    assert_eq!(first, Some("published-port-conflicts: 49 % of requests to a failed for 29.7 s."));
}

#[test]
fn why_does_not_call_a_failed_job_down() {
    let folder = folder("answer-why-job");
    let scenario = "name: it
cluster: { managers: 1 }
images: { backup: { exit: { code: 1, after: 3s } } }
timeline:
  - { at: 0s, docker: service create -d --name backup --mode replicated-job --restart-condition none backup }
until: 5m
";
    fs::write(folder.join("it.yaml"), scenario).expect("written");
    let why = run(&folder, &["why", "it.yaml", "backup"]).stdout;
    assert!(why.contains("backup failed with exit code 1") && !why.contains("was down"), "{why}");
}

#[test]
fn what_the_user_asks_to_see_stays_in_the_short_form() {
    let folder = folder("answer-requested");
    let scenario = "name: it
cluster: { managers: 3, workers: 1 }
timeline:
  - { at: 0s, docker: service create --name web nginx }
  - { at: 10s, docker: node ls }
  - { at: 11s, id: listing, docker: service ls }
expect:
  - { command: listing, prints: web }
";
    fs::write(folder.join("it.yaml"), scenario).expect("written");
    let short = |flags: &[&str]| run(&folder, &[&["run", "it.yaml", "--brief"], flags].concat()).stdout;
    let plain = short(&[]);
    assert!(plain.contains("MANAGER STATUS") && !plain.contains("REPLICAS"), "{plain}");
    assert!(!plain.contains("Placement") && short(&["--explain", "web.1"]).contains("Placement"));
    assert!(!plain.contains("Raft") && short(&["--raft"]).contains("Raft"));
}

#[test]
fn the_answers_of_the_library_fit_one_screen_and_account_for_every_request() {
    let folder = folder("answer-library");
    let (mut all, mut long) = (0, Vec::new());
    for name in effort::named(scenarios::library::names()) {
        let ran = as_typed::run(&folder, &["run", name, "--brief", "--json", "run.json", "--force"]);
        // What the scenario asks to see stands above the first sentence.
        let start = ran.stdout.find(&format!("\n{name}: ")).map_or(0, |index| index + 1);
        let answer = &ran.stdout[start..];
        assert!(answer.lines().count() <= 45, "{answer}");
        assert_eq!(answer.lines().find(|line| reports::width(line) > 100), None, "{name}");
        let prose: String =
            answer.lines().filter(|line| !line.contains("--") || !line.contains('#')).collect();
        assert_eq!(PRIVATE_WORDS.iter().find(|word| prose.contains(**word)), None, "{answer}");
        all += 1;
        long.extend((answer.lines().count() > 40).then_some(name));

        let result: Value =
            serde_json::from_slice(&fs::read(folder.join("run.json")).expect("written")).expect("JSON");
        for key in ["/failed", "/late"] {
            assert_eq!(
                sum(&result["answer"]["findings"], key),
                sum(&result["incidents"], key),
                "{name}: {key}"
            );
        }
    }
    assert!(all > 0 && long.len() * 10 <= all, "{long:?}");
}

#[test]
fn the_outcome_of_periodic_work_has_the_tasks_that_could_not_start() {
    let folder = folder("answer-pruned-task");
    let scenario = "\
name: pruned-task
cluster: { managers: [m1] }
images:
  report: { exit: { code: 0, after: 20s } }
timeline:
  - { at: 0s, docker: service create --detach --name report --restart-delay 60s report }
  - { at: 40s, script: docker system prune --force }
until: 300s
";
    fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
    let ran = run(&folder, &["run", "a.yaml", "--brief", "--no-advice", "--no-tie-check"]);
    let words = ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words.contains("each run succeeded; 1 more task could not start (\"No"), "{ran:?}");
    assert!(!ran.stdout.contains("was down"), "{ran:?}");
}

fn brief(name: &str, timeline: &str) -> String {
    let folder = folder(&format!("answer-{name}"));
    let text =
        format!("name: {name}\ncluster: {{ managers: [m1], workers: [w1] }}\nuntil: 4m\ntimeline:{timeline}");
    fs::write(folder.join("a.yaml"), text).expect("it can be written");
    run(&folder, &["run", "a.yaml", "--brief", "--no-advice", "--no-tie-check"]).stdout
}

#[test]
fn a_global_service_without_a_node_is_named() {
    let answer = brief(
        "nowhere",
        "\n- { at: 0s, docker: service create -d --name agent --mode global --constraint node.labels.a==b app }",
    );
    assert!(answer.starts_with("nowhere: the global service agent ends without any task.\n"), "{answer}");
}

#[test]
fn a_stranded_task_does_not_wait_for_a_node_that_is_back() {
    let timeline = "
- { at: 0s, docker: service create -d --name web --constraint node.hostname==w1 nginx }
- { at: 30s, fault: { stop: w1, for: 70s } }
- { at: 70s, docker: service update -d --label-add revision=2 web }
- { at: 80s, docker: node update --label-add any=1 m1 }
- { at: 150s, docker: service update -d --force web }";
    let answer = brief("stranded", timeline);
    assert!(answer.contains("s Pending (the") && !answer.contains("without a suitable"), "{answer}");
}

#[test]
fn a_share_of_requests_holds_for_all_its_sources_and_all_its_time() {
    let folder = folder("answer-uneven-sources");
    let scenario = r#"
name: a
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==manager web" }
  - { at: 10s, traffic: { name: near, to: "web:80", through: [worker-1], rate: 10/s, for: 100s } }
  - { at: 10s, traffic: { name: far, to: "web:80", through: [worker-2], rate: 10/s, for: 100s } }
  - { at: 30s, fault: { crash: [worker-1, worker-2] } }
  - { at: 40s, fault: { restart: worker-1 } }
  - { at: 90s, fault: { restart: worker-2 } }
"#;
    fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
    let answer = run(&folder, &["run", "a.yaml", "--brief"]).stdout;
    expect!["a: 56 % of requests to web failed for 60.4 s."]
        .assert_eq(answer.lines().next().expect("it has a headline"));
}

#[test]
fn the_answer_counts_all_nodes_that_run_out_of_memory() {
    let folder = folder("answer-all-out-of-memory");
    let scenario = r#"
name: a
cluster: { managers: [{ name: m1, memory: 2g }], workers: [{ name: w1, memory: 2g }, { name: w2, memory: 2g }] }
images: { app: { memory: 1200M } }
timeline: [{ at: 0s, docker: "service create -d --name app --replicas 6 app" }]
"#;
    fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
    let answer = run(&folder, &["run", "a.yaml", "--brief"]).stdout;
    let words: Vec<&str> = answer.split_whitespace().collect();
    assert!(words.join(" ").contains("2 other nodes run out of memory too"), "{answer}");
}

#[test]
fn an_outage_goes_on_while_the_later_requests_wait_for_their_timeout() {
    let folder = folder("answer-waiting");
    let outage = |repair: &str| {
        let scenario = format!(
            "name: a
cluster: {{ managers: [m1], workers: [w1] }}
timeline:
  - {{ at: 0s, docker: service create --name api --constraint node.hostname==w1 -p 80:80 nginx }}
  - {{ at: 10s, traffic: {{ name: users, to: 'api:80', through: [m1], rate: 5/s, timeout: 25s, connect_timeout: 25s }} }}
  - {{ at: 40s, fault: {{ block: [all, all], port: 4789{repair} }} }}
until: 120s"
        );
        fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
        let printed = run(&folder, &["run", "a.yaml", "--format", "json", "--no-advice"]).stdout;
        let run: Value = serde_json::from_str(&printed).expect("it is JSON");
        run["summary"]["services"][0]["user_outage_ns"].as_u64().expect("it has users") / 1_000_000_000
    };
    assert_eq!(outage(""), 80);
    assert!(outage(", for: 60s") < 60);
}

#[test]
fn a_lost_run_is_no_part_of_a_period() {
    let folder = folder("answer-lost-run");
    let answer = |until: u32| {
        let scenario = format!(
            "name: a
cluster: {{ managers: [m1] }}
timeline:
  - {{ at: 0s, docker: service create -d --name tick --restart-delay 60s alpine sleep 20 }}
  - {{ at: 40s, script: docker system prune --force }}
until: {until}s"
        );
        fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
        run(&folder, &["run", "a.yaml", "--brief"]).stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let (short, long) = (answer(200), answer(260));
    assert!(short.contains("could not start") && !short.contains("about every"), "{short}");
    assert!(long.contains("about every 1 min 2"), "{long}");
}

#[test]
fn what_goes_on_at_the_end_is_not_told_as_over_or_hidden_by_a_fix() {
    let folder = folder("answer-goes-on");
    let answer = |timeline: &str| {
        let scenario =
            format!("name: a\nuntil: 180s\ncluster: {{ managers: [m1, m2, m3] }}\ntimeline:{timeline}");
        fs::write(folder.join("a.yaml"), scenario).expect("it can be written");
        run(&folder, &["run", "a.yaml", "--brief"]).stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let strays = answer(
        "
  - { at: 0s, docker: service create --name app --mode global alpine top }
  - { at: 20s, on: m1, docker: restart app.m1 }
  - { at: 20s, on: m2, docker: restart app.m2 }",
    );
    assert!(strays.contains("and at least one still does"), "{strays}");
    let lost = answer(
        "
  - { at: 0s, docker: service create --name web --replicas 3 nginx }
  - { at: 20s, fault: { disk_full: m3, log: irreparable } }
  - { at: 25s, docker: service scale web=4 }
  - { at: 80s, fault: { free_disk: m3 } }
  - { at: 90s, fault: { reboot: m3, for: 20s } }",
    );
    assert!(lost.contains("ran twice") && lost.starts_with("a: m3 has not come back"), "{lost}");
}
