//! `sweep`, `compare`, `run --without` and `why` count slowness as harm, and agree with `run` and with each other.
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::common::folder;
use crate::common::with_advice::run;

/// A folder whose `s.yaml` is a scenario from `tests/testdata/verdicts`, with some texts replaced.
fn with_scenario(test: &str, name: &str, changes: &[(&str, &str)]) -> PathBuf {
    let path = format!("{}/tests/testdata/verdicts/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(path).expect("it is there");
    let folder = folder(&format!("verdicts-{test}"));
    fs::write(folder.join("s.yaml"), changes.iter().fold(text, |text, (old, new)| text.replace(old, new)))
        .expect("written");
    folder
}

fn printed(folder: &Path, line: &str) -> String {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    assert!(ran.code < 2, "{line}: {}", ran.stderr);
    ran.stdout
}

fn json(folder: &Path, line: &str) -> Value {
    serde_json::from_str(&printed(folder, &format!("{line} --format json"))).expect("JSON")
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is no number"))
}

/// The first item of a list that has these values.
fn item<'a>(list: &'a Value, values: &[(&str, &str)]) -> &'a Value {
    let mut items = list.as_array().expect("a list").iter();
    items
        .find(|item| values.iter().all(|(key, value)| item[*key] == *value))
        .unwrap_or_else(|| panic!("{values:?} in {list}"))
}

/// The metrics of each run of the sweep in a folder.
fn figures(folder: &Path) -> Vec<Value> {
    let rows = fs::read_to_string(folder.join("sweep-s/runs.jsonl")).expect("it is there");
    rows.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON")["figures"].take()).collect()
}

#[track_caller]
fn assert_says(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "`{part}` is not in:\n{text}");
    }
}

#[test]
fn all_commands_give_the_same_availability_and_downtime() {
    let folder = with_scenario("agree", "outage", &[]);
    printed(&folder, "sweep s.yaml --seeds 0..6");
    let rows = figures(&folder);
    let scenario = fs::read_to_string(folder.join("s.yaml")).expect("it is there");
    fs::write(folder.join("calm.yaml"), scenario.replace("fault: { crash: w1, for: 10s }", "note: calm"))
        .expect("written");
    let compared = printed(&folder, "compare s.yaml calm.yaml --seeds 0..6");
    let whole = json(&folder, "run s.yaml --seed 3 --no-advice --no-tie-check");
    let differences = &json(&folder, "run s.yaml --seed 3 --without 20s")["differences"];
    for service in ["web", "db"] {
        let of_run = item(&whole["summary"]["services"], &[("name", service)]);
        let of_why = &json(&folder, &format!("why s.yaml {service} --seed 3 --no-tie-check"))["impact"];
        // `--without` has whole milliseconds, and `compare` prints one decimal of percent or of seconds.
        for (name, key, column, scale, tolerance, printed_scale) in [
            ("availability", "availability", "availability_ratio", 1.0, 1e-12, 100.0),
            ("downtime", "downtime_ns", "downtime_seconds", 1e9, 1e6, 1.0),
        ] {
            let swept = |row: &Value| number(&row[format!("{column}{{service={service}}}")]);
            let of_without = &item(differences, &[("kind", name), ("subject", service)])["full"];
            for other in [number(&of_why[key]), number(of_without), swept(&rows[3]) * scale] {
                assert!((other - number(&of_run[key])).abs() < tolerance, "{name}: {other}, {of_run}");
            }
            let line = compared
                .lines()
                .find_map(|line| line.trim_start().strip_prefix(&format!("{name} ({service})")));
            let mean: f64 =
                line.and_then(|line| line.split_whitespace().next()?.parse().ok()).expect(&compared);
            assert!(
                (mean - rows.iter().map(swept).sum::<f64>() / 6.0 * printed_scale).abs() < 0.1,
                "{compared}"
            );
        }
    }
}

#[test]
fn overloaded_survivors_are_worst_and_the_settings_that_suffice_are_named() {
    let objective = "expect: [{ at: 90s, traffic: users, p90: { max: 1s } }]\nuntil:";
    let folder = with_scenario("survivors", "busy-survivors", &[("until:", objective)]);
    let swept = printed(&folder, "sweep s.yaml --vary n=3,6 --seeds 0..6 --ties by-id");
    assert_says(
        &swept,
        &["Best:  n=6", "Worst: n=3", "Every run meets the expectations with n=6", "latency p90"],
    );
    let compared = printed(&folder, "compare s.yaml n=3 n=6 --seeds 0..6 --ties by-id");
    assert_says(&compared, &["Better: n=6: availability (web) ", "latency p90"]);
}

#[test]
fn a_lucky_placement_makes_no_combination_the_best() {
    // By ID, the node that crashes has one of four replicas. In a real swarm it may have two.
    let swept =
        printed(&with_scenario("lucky", "busy-survivors", &[]), "sweep s.yaml --vary n=4,6 --seeds 0..8");
    assert_says(&swept, &["The ranking uses random ties", "lucky placement. With random ties, n=6 is ahead"]);
    assert!(!swept.contains("Best:  n=4"), "{swept}");
}

#[test]
fn latency_decides_only_if_it_differs_a_lot() {
    let folder = with_scenario(
        "latency",
        "slow-link",
        &[("200ms", "'${by}'"), ("until:", "params: { by: 200ms }\nuntil:")],
    );
    assert_says(
        &printed(&folder, "sweep s.yaml --vary by=200ms,5ms --seeds 0..6"),
        &["Best:  by=5ms: availability (web) 100 %"],
    );
    assert_says(
        &printed(&folder, "compare s.yaml by=5ms --seeds 0..6"),
        &["Better: by=5ms: request latency p50"],
    );
    assert_says(
        &printed(&folder, "sweep s.yaml --vary by=200ms,180ms --seeds 0..6 --force"),
        &["about equally well"],
    );
    assert_says(&printed(&folder, "compare s.yaml by=180ms --seeds 0..6"), &["Neither is clearly better"]);
}

#[test]
fn a_service_does_not_win_by_never_starting_or_by_having_few_replicas() {
    let folder = with_scenario("never", "outage", &[]);
    let sweep = |vary| printed(&folder, &format!("sweep s.yaml --seeds 0..6 --force --vary {vary}"));
    assert_says(
        &sweep("node=none,w1"),
        &["Best:  node=w1", "With node=none, db never served in 6 of 6 runs"],
    );
    assert_says(&sweep("replicas=0,1"), &["Best:  replicas=1"]);
    assert_says(&sweep("replicas=1,8"), &["about equally well"]);
    assert_says(
        &printed(&folder, "compare s.yaml node=none --seeds 0..6"),
        &["Better: s.yaml: never served (db)"],
    );
    let answer = printed(&folder, "why s.yaml db --set node=none --no-tie-check");
    assert!(answer.contains("it has never served") && !answer.contains("no downtime"), "{answer}");
}

#[test]
fn jobs_and_reservations_have_figures() {
    let folder = with_scenario("batch", "batch", &[]);
    let swept = printed(&folder, "sweep s.yaml --seeds 0..6 --vary at_once=1,2,8");
    assert_says(&swept, &["Best:  at_once=8", "Worst: at_once=1", "nodes in use", "job waiting time"]);
    let rows = figures(&folder);
    assert!(rows[0]["job_completion_seconds"].is_null(), "eight tasks in turn take longer than the run");
    assert!((40.0..48.0).contains(&number(&rows[1]["job_completion_seconds"])), "{}", rows[1]);
    assert_eq!(rows[1]["reserved_memory_ratio"], 0.25);
    let compared = printed(&folder, "compare s.yaml settings.scheduler=classic-binpack --seeds 0..6");
    assert_says(&compared.split_whitespace().collect::<Vec<_>>().join(" "), &["nodes in use 4 1 -3"]);
}

#[test]
fn a_slow_link_costs_a_round_trip_even_if_it_is_short() {
    let short = [("by: 200ms", "by: 200ms, for: 5s"), ("for: 60s", "for: 900s"), ("80s", "920s")];
    for changes in [&[][..], &short] {
        let folder = with_scenario("link", "slow-link", changes);
        let result = json(&folder, "run s.yaml --without 20s");
        let latency = item(&result["differences"], &[("kind", "latency"), ("subject", "users")]);
        assert!((number(&latency["full"]) - number(&latency["without"]) - 4e8).abs() < 2e7, "{latency}");
        assert_eq!(latency["from_ns"].is_null(), changes.is_empty());
    }
}

#[test]
fn why_tells_of_overload_while_it_lasts() {
    let folder = with_scenario("overload", "slow-but-answered", &[]);
    let why = |question| printed(&folder, &format!("why s.yaml {question} --no-tie-check --no-advice"));
    assert_says(&why("web --at 80s"), &["web is overloaded: utilization ", "queue length ", "latency p50 "]);
    assert_says(
        &why("web --at 110s"),
        &["the 2 replicas of web run; 71 % of requests to web were late", "no downtime"],
    );
    assert_says(
        &why("web --at 25s --set replicas=40"),
        &["nothing is wrong with web now", "availability 100 %"],
    );
    assert_says(&why("users"), &["answers came late", "availability "]);
}

#[test]
fn why_in_the_lab_tells_of_late_answers() {
    let folder =
        with_scenario("lab", "slow-but-answered", &[("until:", "  - { at: 80s, script: why web }\nuntil:")]);
    assert_says(
        &printed(&folder, "run s.yaml --no-tie-check --no-advice"),
        &["requests from \"users\" are slow: "],
    );
}

#[test]
fn why_names_the_cause_of_a_slow_period() {
    let answer = json(&with_scenario("cause", "slow-link", &[]), "why s.yaml users --no-tie-check");
    assert_eq!(answer["impact"]["slow_periods"][0]["from_ns"], 20_000_000_000_u64);
    assert_says(&answer["summary"].to_string(), &["because of", "at 20 s"]);
}

#[test]
fn a_long_first_sentence_is_broken_up() {
    let answer = printed(&with_scenario("long", "neighbour", &[]), "why s.yaml web --at 100s --no-tie-check");
    let first = answer.lines().skip_while(|line| *line != "In short").nth(1).expect("a sentence");
    assert!(first.contains("runs out of memory") && first.split(' ').count() <= 25, "{first}");
    assert_says(&answer, &["the kernel kills web.1"]);
}

#[test]
fn harm_to_data_outranks_availability() {
    let folder = with_scenario("data", "database", &[]);
    assert_says(&printed(&folder, "run s.yaml --set n=3"), &["db has damaged data"]);
    let damage = "With n=3, data of db is damaged or destroyed in";
    let sweep = printed(&folder, "sweep s.yaml --vary n=1,3 --seeds 0..4");
    assert_says(&sweep, &["Least bad: n=1", "With n=1, data of db goes missing in 4 of 4 runs", damage]);
    assert_says(&printed(&folder, "compare s.yaml n=3 --seeds 0..6"), &["Less bad: s.yaml", damage]);
}

#[test]
fn advice_names_the_image_keys_that_repeat_its_trial() {
    let health = "--health-cmd check --health-interval 2s --health-timeout 2s -p";
    for (name, keys, flags, before) in [
        ("hang", &["health: {until: 40s, hangs: true}"][..], health, 786),
        ("kept-connections", &["stop: 2s", "on_stop: finish"][..], "-p", 9),
    ] {
        let image = format!("{}, server:", keys.join(", "));
        let followed =
            with_scenario(&format!("{name}-followed"), name, &[("server:", &image), ("-p", flags)]);
        printed(&followed, "sweep s.yaml --seeds 0..1");
        let failed = number(&figures(&followed)[0]["requests_failed_total{traffic=users}"]);

        let result = printed(&with_scenario(name, name, &[]), "run s.yaml --format json");
        let result: Value = serde_json::from_str(&result).expect("it is JSON");
        let advice = &result["avoidable_losses"][0];
        assert_says(&advice["with"].to_string(), &[&format!("(image keys `{}`)", keys.join("`, `"))]);
        assert_eq!((number(&advice["lost"]), &advice["instead_of"]), (failed, &before.into()), "{name}");
    }
}

#[test]
fn failures_that_vary_by_chance_do_not_hide_advice_against_overload() {
    let folder = with_scenario("one-too-few", "one-too-few", &[]);
    for seed in [0, 3] {
        assert_says(
            &printed(&folder, &format!("run s.yaml --seed {seed}")),
            &["Fix: Run at least 6 replicas of web. Tried: "],
        );
    }
}

#[test]
fn a_random_scheduler_does_not_place_tasks_alike() {
    for (strategy, is_alike) in [("binpack", true), ("random", false)] {
        let folder = folder(&format!("verdicts-{strategy}"));
        let scenario = scenarios::library::text("spread-or-binpack").expect("it is built in");
        fs::write(folder.join("s.yaml"), scenario.replace("settings: { ", "settings: { ties: by-id, "))
            .expect("written");
        let text = printed(&folder, &format!("sweep s.yaml --vary strategy=spread,{strategy} --seeds 0..2"));
        assert_eq!(text.contains("place tasks alike"), is_alike, "{text}");
    }
}

#[test]
fn a_slowdown_is_told_although_availability_is_perfect() {
    let folder = with_scenario("told", "slow-link", &[]);
    assert_says(
        &printed(&folder, "why s.yaml web --no-tie-check"),
        &["p90 latency was ", " from 20 s to 70 s"],
    );
    let slow = fs::read_to_string(folder.join("s.yaml")).expect("it is there");
    let fast = slow.replace("slow: [m1, w1], by: 200ms", "kill_task: web.1");
    fs::write(folder.join("fast.yaml"), fast).expect("written");
    assert_says(
        &printed(&folder, "compare s.yaml fast.yaml --seeds 0..6"),
        &["Better: s.yaml", "But much faster: fast.yaml"],
    );
}
