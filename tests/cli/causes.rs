//! What gets the blame, and the runs without it that check that.
use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use serde_json::{Value, json};

use crate::common::folder;
use crate::common::with_advice::run;

#[test]
fn each_case_is_explained() {
    effort::check_files("tests/testdata/causes", ["yaml", "txt"], is_explained);
}

/// The lines of the story that give a reason, the sections of causes, and the first sentences of `why` at 100 s.
fn is_explained([scenario, expected]: [&Path; 2]) {
    let file = scenario.to_str().expect("the path is text");
    let output_of =
        |arguments: &[&str]| run(Path::new("."), &[arguments, &["--no-tie-check"]].concat()).stdout;
    let report = output_of(&["run", file]);
    let is_telling = |line: &&str| {
        line.contains("leader") && line.contains(" at ") && !line.contains("requests")
            || line.contains("web.1 needs")
            || line.contains("web.1 is running")
    };
    let mut transcript: String = report.lines().filter(is_telling).map(|line| format!("{line}\n")).collect();
    let is_of_causes =
        |part: &&str| part.starts_with("Requests lost\n") || part.starts_with("Outages and lost data\n");
    report.split("\n\n").filter(is_of_causes).for_each(|part| transcript += &format!("{part}\n"));
    let service = if report.contains("stack deploy") { "s_web" } else { "web" };
    for subject in [service, "w1"] {
        let answer: Value =
            serde_json::from_str(&output_of(&["why", file, subject, "--at", "100s", "--format", "json"]))
                .expect("JSON");
        writeln!(transcript, "why {subject}: {}", answer["summary"][0].as_str().unwrap_or("(no conclusion)"))
            .expect("written");
    }
    expect_file![expected].assert_eq(&transcript);
}

#[test]
fn an_outage_of_the_registry_is_the_reason_for_a_rejection() {
    let folder = folder("registry-blamed");
    let scenario = "name: a\ncluster: { managers: 1 }\nimages: { 'web:2': { cached: none } }\ntimeline:
  - { at: 0s, docker: service create -d --name web web:1 }
  - { at: 10s, fault: { registry: docker.io } }
  - { at: 15s, docker: service update -d --image web:2 web }\nuntil: 60s\n";
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    let answer = run(&folder, &["why", "a.yaml", "web"]).stdout;
    assert!(answer.contains("because of the outage of the registry docker.io at 10 s"), "{answer}");
}

#[test]
fn why_begins_with_what_the_managers_do_not_know() {
    let folder = folder("why-now");
    let scenario = "name: a\ncluster: { managers: [m1], workers: [w1] }\ntimeline:
  - { at: 0s, docker: service create -d --name web --constraint node.hostname==w1 web:1 }
  - { at: 10s, fault: { push: 'web:1' } }
  - { at: 20s, docker: service update -d --image web:1 web }
  - { at: 40s, fault: { disk_full: w1, for: 10s } }
  - { at: 60s, fault: { crash: w1 } }\nuntil: 70s\n";
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    for (subject, at, first) in [
        ("web", "5s", "nothing is wrong with web now: its replica serves"),
        (
            "web",
            "15s",
            "the replica of web runs; web runs an older image than its tag, which was pushed again at 10 s",
        ),
        ("web", "39s", "web works now: its replica serves"),
        (
            "w1",
            "45s",
            "w1 is Ready; not yet repaired: the full disk of w1 at 40 s (no container can be created there)",
        ),
        ("w1", "55s", "nothing is wrong with w1 now: it is Ready, and has no fault"),
        (
            "web.1",
            "61s",
            "web.1#2 does not serve, because of the crash of w1 at 60 s; the managers need time to notice that web has lost its task on w1",
        ),
    ] {
        let answer = run(&folder, &["why", "a.yaml", subject, "--at", at, "--format", "json"]).stdout;
        assert_eq!(serde_json::from_str::<Value>(&answer).expect("JSON")["summary"][0], first);
    }
}

#[test]
fn a_name_stands_for_the_latest_node_or_task() {
    let folder = folder("why-latest");
    let scenario = "name: a\ncluster: { managers: [m1], workers: [w1] }\ntimeline:
  - { at: 0s, docker: service create -d --name web web:1 }
  - { at: 10s, docker: service update -d --force web }
  - { at: 30s, docker: service scale -d web=0 }
  - { at: 40s, on: w1, docker: swarm leave }
  - { at: 70s, on: w1, docker: swarm join --token worker-token m1 }\nuntil: 90s\n";
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    for (subject, part) in [
        ("web.1", "docker service scale"),
        ("w1", "nothing is wrong with w1#2"),
        ("w1#1", "has joined again as w1#2"),
    ] {
        let ran = run(&folder, &["why", "a.yaml", subject]);
        let unfolded = ran.stdout.replace("\n    ", "; ");
        let first = unfolded.lines().skip_while(|line| *line != "In short").nth(1);
        assert!(first.is_some_and(|first| first.contains(part)), "{}{}", ran.stdout, ran.stderr);
    }
}

#[test]
fn a_cut_that_keeps_an_old_task_alive_has_no_time_to_heal() {
    let folder = folder("loss-put-off");
    let scenario = "name: a\ncluster: { managers: [m1], workers: [w1, w2] }\nimages: { 'web:2': { server: { hangs_after: 5s } } }\ntimeline:
  - { at: 0s, docker: service create -d --name web --constraint node.role==worker web:1 }
  - { at: 10s, fault: { cut: [w1, all], for: 70s } }
  - { at: 40s, docker: service update -d --image web:2 web }\nuntil: 150s\n";
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    let report = run(&folder, &["run", "a.yaml", "--no-tie-check"]).stdout;
    let rows: Vec<&str> = report.lines().filter(|line| line.starts_with("  time to heal")).collect();
    assert!(matches!(rows[..], [row] if row.contains("not begun by any fault")), "{report}");
}

/// Every kind of fault that can cost requests, and good and bad commands.
fn disturbances() -> Vec<Value> {
    let updates = ["v2", "exits", "hangs", "leaks", "missing"]
        .map(|tag| format!("service update -d --image web:{tag} web"));
    let others = [
        "service update -d --image api:hangs api",
        "service scale -d api=0",
        "node update --availability drain w1",
    ];
    let commands = updates.into_iter().chain(others.map(str::to_owned)).map(|line| json!({ "docker": line }));
    let faults = [
        json!({ "crash": "w1", "for": "25s" }),
        json!({ "crash": ["m1", "m2"] }),
        json!({ "lose_disk": "w2" }),
        json!({ "kill": "w2", "for": "20s" }),
        json!({ "stop": "m1", "for": "20s" }),
        json!({ "freeze": "w1", "for": "30s" }),
        json!({ "slow_disk": "m1", "by": "5s", "for": "30s" }),
        json!({ "disk_full": "w2", "for": "40s" }),
        json!({ "cut": ["w1", "all"], "for": "30s" }),
        json!({ "slow": ["w2", "all"], "by": "6s", "for": "20s" }),
        json!({ "loss": ["w1", "all"], "rate": "70%", "for": "20s" }),
        json!({ "block": ["w2", "all"], "port": 4789, "for": "20s" }),
        json!({ "block": ["w1", "all"], "port": 7946 }),
        json!({ "registry": "docker.io", "for": "40s" }),
        json!({ "kill_task": "web.1" }),
        json!({ "stop_task": "api.1" }),
    ];
    commands.chain(faults.map(|fault| json!({ "fault": fault }))).collect()
}

/// The result of a run with some entries, each at its second.
fn result(folder: &Path, seed: u64, entries: &BTreeMap<u64, Value>) -> Value {
    let create = |name: &str, flags: &str| {
        format!(
            "service create -d --name {name} --network net --limit-memory 256M --constraint node.role==worker {flags} {name}"
        )
    };
    let commands = [
        "network create -d overlay net".to_owned(),
        create("api", ""),
        create("web", &format!("-p 80:80 --replicas {}", 1 + seed % 2)),
    ];
    let traffic =
        json!({ "name": "users", "to": "web:80", "rate": "4/s", "through": ["m3", "w1"], "for": "100s" });
    let mut timeline =
        vec![json!({ "at": "0s", "docker": commands }), json!({ "at": "10s", "traffic": traffic })];
    for (second, entry) in entries {
        timeline.push(entry.clone());
        timeline.last_mut().expect("it was added")["at"] = json!(format!("{second}s"));
    }
    let scenario = json!({
        "name": "generated",
        "seed": seed,
        "cluster": { "managers": ["m1", "m2", "m3"], "workers": ["w1", "w2"] },
        "images": {
            "web": { "server": { "calls": ["api:80"] } },
            "web:exits": { "exit": { "code": 1, "after": "8s" } },
            "web:hangs": { "server": { "hangs_after": "10s" } },
            "web:leaks": { "memory": { "start": "100M", "grows": "10M/s" } },
            "web:missing": { "missing": true },
            "api:hangs": { "server": { "hangs_after": "10s" } },
        },
        "timeline": timeline,
        "until": "130s",
    });
    fs::write(folder.join("a.json"), scenario.to_string()).expect("written");
    let ran = run(folder, &["run", "a.json", "--format", "json", "--no-advice", "--no-tie-check"]);
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr))
}

/// Three disturbances, each at its second. The strides share no factor with the number of kinds, so all kinds and
/// many pairs occur.
fn drawn(seed: u64) -> BTreeMap<u64, Value> {
    let kinds = disturbances();
    let kind =
        |index: u64| (seed * [1, 7, 11][index as usize] / 5 + index * (seed % 5 + 5)) as usize % kinds.len();
    (0..3).map(|index| (20 + index * (3 + seed % 23), kinds[kind(index)].clone())).collect()
}

/// At an all-clear, requests are answered. Where no replica is said to serve, requests fail or wait.
#[test]
fn the_first_sentence_of_why_agrees_with_the_requests() {
    let (folder, mut seen) = (folder("why-holds"), [0, 0]);
    for seed in effort::sample(0..120_u64) {
        let full = result(&folder, seed, &drawn(seed));
        let seconds = full["traffic"][0]["seconds"].as_array().expect("a list");
        let at = 60 + seed % 40;
        let near = |counts: &&Value| {
            counts["time_ns"].as_u64().is_some_and(|time| (at - 1..=at).contains(&(time / 1_000_000_000)))
        };
        let count = |key: &str| -> u64 {
            seconds.iter().filter(near).map(|counts| counts[key].as_u64().expect("a count")).sum()
        };
        let answer = run(
            &folder,
            &["why", "a.json", "web", "--at", &format!("{at}s"), "--format", "json", "--no-tie-check"],
        )
        .stdout;
        let first = serde_json::from_str::<Value>(&answer).expect("JSON")["summary"][0].to_string();
        if first.contains("nothing is wrong") || first.contains("works now") {
            assert!(count("failed") < count("sent"), "seed {seed}: {first}");
            seen[0] += 1;
        } else if first.contains("no replica of web serves") {
            assert!(count("failed") + count("late") > 0, "seed {seed}: {first}");
            seen[1] += 1;
        }
    }
    assert!(seen[0] > 0 && seen[1] > 0, "{seen:?}");
}

/// The figure of each experiment is that of a file from which the entry was deleted, and a confirmed cause makes a difference.
#[test]
fn a_stated_cause_holds_in_a_run_of_the_file_without_it() {
    let (folder, mut confirmed) = (folder("causes-hold"), 0);
    let second = |time: &Value| time.as_u64().map(|nanoseconds| nanoseconds / 1_000_000_000);
    for seed in effort::sample(0..120_u64) {
        let entries = drawn(seed);
        let full = result(&folder, seed, &entries);
        let mut headings = BTreeMap::<String, Vec<&Value>>::new();
        for row in
            full["lost_requests"].as_array().expect("a list").iter().filter(|row| row["source"] == "users")
        {
            headings.entry(row["because"].to_string()).or_default().push(row);
        }
        for (because, rows) in headings {
            let experiment = &rows[0]["experiment"];
            assert_ne!(experiment["verdict"], "unchecked", "seed {seed}: {because}");
            if experiment["verdict"] != "confirmed" && experiment["verdict"] != "redundant" {
                continue;
            }
            let mut others = entries.clone();
            others
                .remove(&second(&experiment["entry_ns"]).expect("it has a time"))
                .expect("an entry is blamed");
            let first = rows.iter().filter_map(|row| second(&row["first_sent_ns"])).min();
            let last = rows.iter().filter_map(|row| second(&row["last_sent_ns"])).max();
            let failed = |result: &Value| -> u64 {
                let seconds = result["traffic"][0]["seconds"].as_array().expect("a list").iter();
                seconds
                    .filter(|counts| (first..=last).contains(&second(&counts["time_ns"])))
                    .filter_map(|counts| counts["failed"].as_u64())
                    .sum()
            };
            let (with, without) = (failed(&full), failed(&result(&folder, seed, &others)));
            assert_eq!(
                json!([with, without]),
                json!([experiment["failed"], experiment["failed_without"]]),
                "seed {seed}: {because}"
            );
            if experiment["verdict"] == "confirmed" {
                let blamed: u64 = rows.iter().filter_map(|row| row["requests"].as_u64()).sum();
                assert!(4 * without + blamed <= 4 * with, "seed {seed}: {because}");
                confirmed += 1;
            }
        }
    }
    assert!(confirmed >= effort::share(120), "only {confirmed} causes were confirmed");
}

#[test]
fn a_crash_during_an_update_has_a_time_to_heal() {
    let folder = folder("heal-in-update");
    let text = "name: heal\ncluster: { managers: 3, workers: 3, settings: { ties: by-id } }\ntimeline:\n  \
                - { at: 0s, docker: \"service create --name web --replicas 6 nginx:1\" }\n  \
                - { at: 29s, fault: { crash: worker-2 } }\n  \
                - { at: 30s, docker: \"service update --image nginx:2 --update-parallelism 6 web\" }\nuntil: 90s\n";
    fs::write(folder.join("heal.yaml"), text).expect("the file can be written");
    let ran = run(&folder, &["run", "heal.yaml"]);
    let line = ran.stdout.lines().find(|line| line.trim_start().starts_with("time to heal"));
    assert_eq!(line, Some("  time to heal                    crash of worker-2 at 29 s, web       18.699 s"));
}
