//! Plans read the model of sites, and judge settings and inherent outages as audits do.
use serde_json::{Value, json};

use super::{Change, WEB};

const FRONT: &str = include_str!("../../testdata/stacks-and-sites/front.yml");
const ROUTED: &str = include_str!("../../testdata/stacks-and-sites/routed.yml");
const PLAN: &str = "plan -c new.yml --was old.yml --stack s";
const BROKEN_PROXY: &str =
    "image: 'traefik:v3.1', command: [--providers.docker.swarmMode=true], ports: ['81:80']";

/// A change that gives the service with `image` a new release.
fn release(name: &str, stack: &str, image: &str) -> Change {
    let change = Change::of(name, "", WEB);
    change.write("old.yml", stack);
    change.write("new.yml", &stack.replace(image, &format!("{image}1")));
    change
}

fn as_json(change: &Change, line: &str) -> Value {
    serde_json::from_str(&change.says(&format!("{line} --format json --fail-on never"), 0, &[])).unwrap()
}

#[test]
fn plan_and_audit_report_the_same_problems_with_settings() {
    let cases = [
        ("key-ignored", "ignores `tmpfs`", "image: app, read_only: true, tmpfs: [/tmp]"),
        (
            "check-fails",
            "write CMD-SHELL",
            "image: app, healthcheck: {test: [CMD, 'curl -f localhost'], interval: 2s}",
        ),
        (
            "placeholder-check",
            "runs the placeholder",
            "image: app, healthcheck: {test: your-check, interval: 2s}",
        ),
        ("variable-missing", "does not get POSTGRES_PASSWORD", "image: 'postgres:16'"),
        ("volume-suspect", "not a volume driver", "image: app, volumes: ['odd:/data']"),
        ("proxy-settings", "removed in Traefik 3", BROKEN_PROXY),
    ];
    for (code, words, service) in effort::rows(cases) {
        let stack = format!(
            "x-swarm-sim: {{managers: 1}}\nservices:\n  app: {{{service}}}\n  other: {{image: other}}\nvolumes: {{odd: {{driver: overlay}}}}"
        );
        let change = release("settings", &stack, "none");
        let plan = as_json(&change, "plan old.yml");
        let finding =
            plan["findings"].as_array().unwrap().iter().find(|finding| finding["code"] == code).expect(code);
        assert_eq!(finding["level"], "problem", "{finding}");

        // If the tasks fail for the setting, the audit gives the finding as the cause of that.
        let audit = as_json(&change, "audit old.yml");
        let risks = audit["risks"].as_array().unwrap().iter().filter(|risk| risk["level"] == "problem");
        let texts = risks.flat_map(|risk| [&risk["text"], &risk["cause"]]).filter_map(Value::as_str);
        assert_eq!(texts.filter(|text| text.contains(words)).count(), 1, "{code}: {}", audit["risks"]);
        assert!(finding["text"].as_str().unwrap().contains(words), "{finding}");
    }
}

#[test]
fn the_restart_of_a_single_replica_with_data_is_inherent_in_plan_and_audit() {
    let change = release("inherent", ROUTED, "wiki:2.1");
    change.says(
        &format!("{PLAN} --fail-on warning"),
        0,
        &["wiki restarts", "inherent for wiki, which has data", "--fix"],
    );
    let audit = as_json(&change, "audit new.yml");
    assert!(audit["risks"].as_array().unwrap().iter().any(|risk| risk["inherent"] == true), "{audit}");

    let slow_check = "    healthcheck: {test: ready, interval: 2m}\n    networks: [edge]";
    change.write("new.yml", &ROUTED.replace("    networks: [edge]", slow_check));
    change.says(PLAN, 1, &["PROBLEM wiki does not answer"]);
}

#[test]
fn a_preexisting_problem_that_decides_the_exit_code_is_printed() {
    let change = Change::of("decisive", "", WEB);
    change.says(PLAN, 1, &["The exit code is 1", "PROBLEM app does not answer", "[new.yml:3]"]);
    let comment = change.says(&format!("{PLAN} --format markdown"), 1, &["The exit code is 1"]);
    assert!(comment.split("<details").next().unwrap().contains("does not answer"), "{comment}");
    for format in effort::rows(["json", "sarif"]) {
        change.says(
            &format!("{PLAN} --format {format}"),
            1,
            &["app does not answer", "\"level\": \"problem\""],
        );
    }
    assert!(!change.says("PLAN", 0, &[]).contains("PROBLEM"));
}

#[test]
fn an_unchanged_service_that_cannot_start_is_mentioned() {
    let stack = format!(
        "services:\n  proxy: {{{BROKEN_PROXY}}}\n  gone: {{image: gone}}\n  app: {{image: 'app:1', deploy: {{replicas: 2}}}}"
    );
    let change = release("unchanged", &stack, "app:1");
    change.write("images.yml", "images: {gone: {missing: true}}");
    let parts = ["Broken already", "proxy exits at its start", "gone has no working task"];
    change.says(&format!("{PLAN} --images images.yml"), 0, &parts);
    change.says("plan -c old.yml --was old.yml --images images.yml", 0, &parts);
}

#[test]
fn a_service_that_a_site_needs_gets_requests() {
    let needed = release("needed", FRONT, "app:1");
    let site = "Site port 80: front; needs app, db, the data of db.";
    needed.says(PLAN, 1, &["PROBLEM app does not answer", "with start-first, no request to app fails", site]);

    let assumed = release("assumed-need", &FRONT.replace("depends_on: [app]", ""), "app:1");
    assumed.says(PLAN, 1, &["PROBLEM app does not answer", "app (assumed)"]);

    let unneeded = release("unneeded", &format!("{FRONT}x-swarm-sim: {{needs: {{front: []}}}}"), "app:1");
    let plan = as_json(&unneeded, PLAN);
    assert_eq!(plan["verdict"], "problem");
    assert_eq!(plan["sites"][0]["service"], "s_front");
    assert_eq!(plan["left_out"], json!(["s_app", "s_db"]));
}

#[test]
fn a_stated_load_balancer_follows_a_port_in_host_mode() {
    let web = "image: 'web:VERSION', ports: [{target: 80, published: 80, mode: host}]";
    let change = Change::of("balancer", "x-swarm-sim: {load_balancer: true}", web);
    let parts =
        ["app does not answer for", "load balancer is assumed to check", "The scenario 01-s-outage.yaml"];
    let text = change.says("PLAN --details --scenarios runs", 0, &parts);
    assert!(!text.contains("the address of its port"), "{text}");
    assert!(change.read("runs/01-s-outage.yaml").contains("falls"));
}
