//! Incidents: load, retries and delays as causes, and advice by the share of requests answered in time.
use std::fs;

use serde_json::Value;

use crate::common::folder;
use crate::common::with_advice::run;

fn case(name: &str) -> String {
    fs::read_to_string(format!("tests/testdata/incidents/{name}.yaml")).expect("the case exists")
}

/// The JSON of a run, whose incidents must add up to its requests and its downtime.
fn result(name: &str, scenario: &str, flags: &[&str]) -> Value {
    let folder = folder(&format!("incidents-{name}"));
    fs::write(folder.join("a.yaml"), scenario).expect("written");
    let ran = run(&folder, &[&["run", "a.yaml", "--format", "json", "--no-tie-check"], flags].concat());
    let result: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    for key in ["failed", "late"] {
        assert_eq!(sum(&result["incidents"], &format!("/{key}")), total(&result, key), "{name}: {key}");
    }
    let mut metrics = result["metrics"].as_array().expect("a list").iter();
    let downtime =
        metrics.find(|metric| metric["name"] == "downtime_ns").and_then(|metric| metric["value"].as_u64());
    assert_eq!(sum(&result["incidents"], "/downtime_ns/web"), downtime.unwrap_or(0), "{name}");
    result
}

fn sum(list: &Value, pointer: &str) -> u64 {
    list.as_array().expect("a list").iter().filter_map(|item| item.pointer(pointer)?.as_u64()).sum()
}

fn total(result: &Value, key: &str) -> u64 {
    sum(&result["traffic"], &format!("/total/{key}"))
}

fn causes(result: &Value) -> Vec<&str> {
    result["incidents"]
        .as_array()
        .expect("a list")
        .iter()
        .filter_map(|incident| incident["because"].as_str())
        .collect()
}

fn with_entry(scenario: &str, entry: &str) -> String {
    scenario.replace("until:", &format!("  - {entry}\nuntil:"))
}

#[test]
fn a_burst_and_retries_cause_a_storm_also_beside_a_harmless_crash() {
    let storm = case("retry-storm");
    let crash = with_entry(&storm.replace("[w1]", "[w1, w2]"), "{ at: 40s, fault: { crash: w2 } }");
    for scenario in [storm, crash] {
        let stormy = result("storm", &scenario, &[]);
        let calm = result("storm", &scenario, &["--set", "retries=0", "--no-advice"]);
        let burst = "because of overload from the traffic \"burst\" that starts at 40 s";
        assert_eq!(causes(&stormy), [format!("{burst}, amplified by a retry storm")]);
        assert_eq!(causes(&calm), [burst]);
        assert_eq!(stormy["incidents"][0]["experiment"]["failed_without_retries"], total(&calm, "failed"));
        assert_eq!(stormy["avoidable_losses"][0]["with"], "--replicas 4 for web");
    }
}

#[test]
fn load_is_blamed_for_a_queue_but_not_for_a_slow_program() {
    let scenario = case("slow-but-answered")
        .replace("users: 90, think: { exponential: 1s }, retries: 2", "rate: 30/s, timeout: 1s");
    let overloaded = result("load", &scenario, &["--no-advice"]);
    assert!(
        causes(&overloaded)[0].contains("overload from the traffic \"users\""),
        "{:?}",
        causes(&overloaded)
    );
    let slow = result("load", &scenario.replace("100ms, at_once: 1", "2s"), &["--no-advice"]);
    assert!(total(&slow, "failed") > 0 && !causes(&slow).concat().contains("overload"));
}

#[test]
fn a_fault_that_only_shifts_losses_is_no_cause() {
    let shifted = result("shift", &case("update-new-leader"), &["--no-advice"]);
    assert!(matches!(causes(&shifted)[..], [cause] if cause.starts_with("because of `service update")));

    // The crash also takes an entry node away, and is blamed for that alone.
    let both = result("shift", &case("update-new-leader").replace("[m3]", "[m1, m3]"), &["--no-advice"]);
    assert_eq!(both["incidents"][1]["failed"], both["traffic"][0]["total"]["causes"]["refused"]);
    assert_eq!(causes(&both)[1], "because of `service update web` at 30 s");
}

#[test]
fn slowness_has_a_proven_cause_although_nothing_fails() {
    let slow = result("slow", &case("slow-link"), &[]);
    let incident = &slow["incidents"][0];
    assert_eq!(incident["proof"], "proven");
    // Ten requests a second from the fault at 20 s to 70 s.
    assert_eq!([&incident["experiment"]["slow"], &incident["experiment"]["slow_without"]], [500, 0]);

    let busy = result("slow", &case("busy-survivors"), &[]);
    assert_eq!(causes(&busy)[0], "because of the crash of w2 at 30 s");
}

#[test]
fn advice_against_late_answers_keeps_its_promise() {
    let advice = &result("promise", &case("slow-but-answered"), &[])["incidents"][0]["advice"];
    assert_eq!(
        advice["with"],
        "--replicas 8 and a load balancer that sends to all nodes and checks them every 2 s for web"
    );
    let balanced = case("slow-but-answered").replace("through: [m1]", "through: all, check: { every: 2s }");
    let applied = result("promise", &balanced, &["--set", "replicas=8", "--no-advice"]);
    assert_eq!(advice["requests"], total(&applied, "late") + total(&applied, "failed"));
}

#[test]
fn placement_is_advised_unless_it_could_move_data() {
    for (name, flag, service) in effort::rows([
        ("gathered", "--replicas-max-per-node 1", "web"),
        ("neighbour", "--reserve-memory 2000m", "batch"),
    ]) {
        let advice = result("placement", &case(name), &[])["incidents"][0]["advice"].to_string();
        assert!(advice.contains(flag), "{advice}");
        let option = format!("--name {service}");
        let with_data = case(name).replace(&option, &format!("{option} --mount source=data,target=/data"));
        assert!(!result("placement", &with_data, &[]).to_string().contains(flag), "{name}");
    }
}

#[test]
fn a_retry_that_only_makes_failures_late_is_not_advised() {
    let advice = result("late-retry", &case("gathered"), &[])["avoidable_losses"].to_string();
    assert!(!advice.contains("one retry") && advice.contains("added_late"), "{advice}");
}

#[test]
fn a_later_failure_of_the_replacement_is_an_incident_of_its_own() {
    let leak = case("later-failure");
    let exit = leak.replace("memory: {start: 100M, grows: 10M/s}", "exit: {code: 1, after: 40s}");
    let crash = leak.replace("kill_task: web.1", "crash: w1");
    for (scenario, flaw) in [(leak, "memory limit"), (exit, "web exits"), (crash, "memory limit")] {
        let result = result("later", &scenario, &["--no-advice"]);
        let (own, faults): (Vec<_>, Vec<_>) =
            causes(&result).into_iter().partition(|cause| cause.contains(flaw));
        assert!(
            own.len() == 1 && matches!(faults[..], [fault] if fault.ends_with("at 20 s")),
            "{own:?} {faults:?}"
        );
    }
}

#[test]
fn a_cause_says_what_is_known_and_no_more() {
    for (name, words) in [
        ("slow-anyway", "partly because of the crash of w1 at 30 s"),
        ("either-fault", "the crash of w1 at 32 s suffices too"),
        ("joint-faults", "together with the crash of m1 at 22 s"),
        ("slow-pull", "Pulling the image of web took"),
        ("no-room", "No node can take big"),
    ] {
        let incidents = result("claims", &case(name), &["--no-advice"])["incidents"].to_string();
        assert!(incidents.contains(words), "{name}: {incidents}");
    }
}

#[test]
fn a_call_shares_the_blame_for_an_overload() {
    let folder = folder("incidents-call");
    fs::write(folder.join("a.yaml"), case("overloaded-call")).expect("written");
    let text = run(&folder, &["run", "a.yaml", "--no-advice", "--no-tie-check"]).stdout;
    let headings: Vec<&str> = text.lines().filter(|line| line.starts_with("  because")).collect();
    assert_eq!(headings, ["  because of overload from the traffic \"users\" that starts at 10 s"]);
}
