//! The repairs that `run` advises for each obstacle, and what following them achieves.
use std::fs;

use expect_test::expect_file;
use serde_json::Value;

use crate::common::folder;
use crate::common::with_advice::run;
use crate::transcripts::assert_cases;

/// The name and the text of each scenario.
fn cases() -> Vec<(String, String)> {
    let all = fs::read_to_string("tests/testdata/repairs/cases.txt").expect("the cases exist");
    let name = |case: &str| case.split_whitespace().nth(1).expect("a case begins with its name").to_owned();
    all.split("---\n").map(|case| (name(case), case.to_owned())).collect()
}

fn case(name: &str) -> String {
    cases().into_iter().find(|(known, _)| known == name).expect("the case exists").1
}

fn output(test: &str, scenario: &str, flags: &[&str]) -> String {
    let folder = folder(&format!("repairs-{test}"));
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    let ran = run(&folder, &[&["run", "a.yaml", "--no-tie-check"], flags].concat());
    assert!(!ran.stdout.is_empty(), "{}", ran.stderr);
    ran.stdout
}

fn json(test: &str, scenario: &str) -> Value {
    serde_json::from_str(&output(test, scenario, &["--format", "json"])).expect("it is JSON")
}

#[test]
fn each_obstacle_gets_its_repair() {
    assert_cases(expect_file!["../testdata/repairs/advice.txt"], cases(), |(name, scenario)| {
        let mut transcript = format!("{name}\n");
        let is_shown = |line: &&str| {
            ["Data: ", "Obstacle: ", "Repair: ", "Warning: "]
                .iter()
                .any(|label| line.trim().starts_with(label))
        };
        for line in output("each", &scenario, &[]).lines().filter(is_shown) {
            transcript += &format!("  {}\n", line.trim());
        }
        transcript
    });
}

#[test]
fn more_replicas_are_not_advised_against_a_crash_loop() {
    let text = output("replicas", &case("late-crash"), &[]);
    let (_, losses) = text.split_once("\n  because ").expect("requests were lost");
    assert!(!losses.contains("--replicas"), "{losses}");
}

/// The whole seconds that all recoveries have waited for an obstacle.
fn seconds_of(obstacle: &str, result: &Value) -> u64 {
    let recoveries = result["recoveries"].as_array().expect("a list");
    let parts = recoveries.iter().flat_map(|recovery| recovery["breakdown"].as_array().expect("a list"));
    let times = parts.filter(|part| part["obstacle"] == obstacle).filter_map(|part| part["time_ns"].as_u64());
    times.sum::<u64>() / 1_000_000_000
}

#[test]
fn the_advised_flags_shorten_or_remove_the_interval() {
    for (name, image, obstacle, effect, seconds_max) in effort::rows([
        ("restart-delay", " app", "restart-delay", "softens", 5),
        ("on-failure", " nginx", "restarts-given-up", "removes", 0),
        ("memory-limit", " app\"", "out-of-memory", "removes", 0),
        ("per-node", " app", "no-suitable-node", "removes", 0),
        ("slow-start", " slow\"", "unhealthy", "removes", 0),
    ]) {
        let before = json("flags", &case(name));
        let repair = &before["incidents"][0]["repairs"][0];
        assert_eq!(repair["effect"], effect, "{name}");
        let (flags, _service) =
            repair["with"].as_str().and_then(|with| with.rsplit_once(" for ")).expect("a text");
        let after = json("flags", &case(name).replace(image, &format!(" {flags}{image}")));
        assert!(seconds_of(obstacle, &before) > 60, "{name}");
        assert!(seconds_of(obstacle, &after) <= seconds_max, "{name} with {flags}");
    }
}

#[test]
fn a_repair_that_only_works_with_one_timing_is_not_called_tested() {
    // The replacement pulls at 41 s, or one heartbeat later if the crash comes a little later.
    let scenario = "name: token
cluster: { managers: 1, workers: [w1, w2], settings: { ties: by-id } }
images: { registry.example.com/app: { token_lasts: 44s } }
timeline:
  - at: 0s
    docker: service create -d --name web --with-registry-auth --restart-condition none --constraint node.role==worker registry.example.com/app
  - { at: 30s, fault: { crash: w1 } }
until: 2m
";
    let effect = |scenario: &str| json("token", scenario)["incidents"][0]["repairs"][0]["effect"].clone();
    assert!(output("token", &scenario.replace("none", "any"), &[]).contains("web healed in"));
    assert_eq!(effect(scenario), "untested");
    assert_eq!(effect(&scenario.replace("44s", "60s")), "removes");
}

#[test]
fn advice_that_only_saves_requests_with_one_timing_is_dropped() {
    // Quick retries of the requests at 30 s outlast this freeze, but not one that comes a little later.
    let scenario = "name: freeze
cluster: { managers: 1, workers: [w1] }
timeline:
  - { at: 0s, docker: 'service create -d --name web -p 80:80 --constraint node.hostname==w1 app' }
  - { at: 10s, traffic: { name: a, to: 'web:80', through: [manager-1], rate: 3/m, timeout: 1s } }
  - { at: 10s, traffic: { name: b, to: 'web:80', through: [manager-1], rate: 3/m, timeout: 1s } }
  - { at: 10s, traffic: { name: c, to: 'web:80', through: [manager-1], rate: 3/m, timeout: 1s } }
  - { at: 26s, fault: { freeze: w1, for: 4400ms } }
until: 40s
";
    let incident = |scenario: &str| json("freeze", scenario)["incidents"][0].clone();
    let unchanged = incident(scenario);
    assert_eq!(unchanged["failed"], 3);
    assert_eq!(unchanged["advice"], Value::Null);
    let retrying = scenario.replace("timeout: 1s", "timeout: 1s, connect_timeout: 250ms, retries: 3");
    assert_eq!(incident(&retrying)["failed"], 0);

    // The retries save most requests of this freeze at any time.
    let shorter = |scenario: &str| {
        incident(&scenario.replace("26s", "29900ms").replace("4400ms", "1200ms").replace("3/m", "2/s"))
    };
    assert_eq!([&shorter(scenario)["advice"]["requests"], &shorter(&retrying)["failed"]], [3, 3]);
}

#[test]
fn scaling_to_zero_is_blamed_for_the_loss_of_an_anonymous_volume() {
    let scenario = case("scaled-to-zero");
    let text = output("zero", &scenario, &[]);
    assert!(text.contains("Data of db went missing, after db was scaled to 0 at 60 s (line 6)."), "{text}");
    for harmless in [scenario.replace("lib/mariadb", "lib/mysql"), scenario.replace("scale db=0", "rm db")] {
        assert_eq!(json("zero", &harmless)["incidents"][0], Value::Null, "{harmless}");
    }
}

#[test]
fn repairs_are_worded_in_korean() {
    let text = output("korean", &case("late-crash"), &["--lang", "ko"]);
    for words in [
        "60초 동안 지켜보게 하세요. 처음부터 적용해 시험한 결과: 종료 시점에 metrics 서비스가 명세대로 실행됨",
        "참고). 시험하지 않음.",
    ] {
        assert!(text.contains(words), "{text}");
    }
}
