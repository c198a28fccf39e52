//! Results that must not depend on the moment at which a trial looks.
use std::fs;

use serde_json::json;

use super::{assert_has, audited, risk, with_file};
use crate::common::run;

#[test]
fn a_service_whose_tasks_keep_exiting_is_not_judged_as_if_it_lasted() {
    let stack = "services:
  ok: { image: ok }
  slow: { image: slow, deploy: { replicas: 2 } }
  sick: { image: sick, healthcheck: { test: [CMD, check], interval: 2s } }
  tired: { image: tired, deploy: { restart_policy: { max_attempts: 1 } } }
  tick: { image: tick }
  tock: { image: tock }
  site: { image: tock, ports: ['80:80'] }";
    let images = "images:
  slow: { exit: { code: 1, after: 25s } }
  sick: { health: { until: 40s }, stop_code: 143 }
  tired: { exit: { code: 2, after: 25s } }
  tick: { exit: { code: 0, after: 1s } }
  tock: { exit: { code: 0, after: 25s } }";
    let folder = with_file("loops", "s.yml", stack);
    fs::write(folder.join("images.yml"), images).expect("written");
    let audit = audited(&folder, &["s.yml", "--workers", "0", "--images", "images.yml"]);
    assert_eq!(audit["based_on"]["services"], json!(["s_ok"]));
    for (service, text) in effort::rows([
        ("s_slow", "Broken already: slow is in a crash loop."),
        ("s_sick", "Broken already: sick is in a crash loop."),
        ("s_tired", "Broken already: tired has no task."),
        ("s_site", "Broken already: site keeps exiting."),
    ]) {
        assert_eq!(risk(&audit, "tasks-fail", service)["text"], text);
    }
    assert_has(&audit["based_on"]["caveats"][0], "tasks exit with code 0 and are restarted: tick and tock.");
}

#[test]
fn an_outage_without_the_registry_ends_on_a_node_that_has_the_image() {
    let stack = "services: { a: { image: app }, b: { image: app }, own: { image: own } }";
    let audit = audited(&with_file("shared-image", "s.yml", stack), &["s.yml"]);
    let search = risk(&audit, "image-not-on-node", "s_a");
    assert_eq!(search["services"].as_array().map(Vec::len), Some(2));
    assert_has(&search["cause"], "until one gets a node that has it");
    assert_has(&risk(&audit, "single-replica", "s_own")["cause"], "lasts for own until that is back");
}

#[test]
fn a_service_in_a_crash_loop_is_down_although_it_answers_some_requests() {
    for delay in effort::rows(2..6) {
        let stack = format!(
            "services: {{ web: {{ image: app, ports: ['80:80'], deploy: {{ replicas: 2, restart_policy: {{ delay: {delay}s }} }} }} }}"
        );
        let audit = audited(&with_file("some-answers", "s.yml", &stack), &["s.yml", "--workers", "0"]);
        let release = risk(&audit, "no-rollback", "s_web");
        assert_has(&release["text"], "web is down until an operator intervenes");
        assert_eq!(release["cases"][0]["sites"], json!(["port 80"]));
    }
}

#[test]
fn a_port_that_fails_on_one_of_many_nodes_fails_for_good() {
    let stack = "services: { peer: { image: app, ports: [{ target: 80, published: 80, mode: host }],
        deploy: { mode: global, restart_policy: { delay: 20s, max_attempts: 20 } } } }";
    let folder = with_file("one-of-many", "s.yml", stack);
    for workers in effort::rows(["7", "9", "11"]) {
        let audit = audited(&folder, &["s.yml", "--workers", workers]);
        assert_has(&risk(&audit, "no-rollback", "s_peer")["text"], "fail until an operator intervenes");
    }
}

#[test]
fn a_long_restart_delay_ends_by_itself() {
    let stack = "services: { backup: { image: app, deploy: { restart_policy: { delay: 15m } } } }";
    let audit = audited(&with_file("long-delay", "s.yml", stack), &["s.yml", "--workers", "0"]);
    assert_has(&risk(&audit, "single-replica", "s_backup")["text"], "it is down for 2 s to 16 min");
    assert!(super::risks(&audit).iter().all(|risk| risk["code"] != "other"), "{audit}");
}

#[test]
fn unhealthy_tasks_and_leaks_without_a_limit_are_broken_already() {
    let stack = "services:
  never: { image: app, healthcheck: { test: [CMD, 'false'], interval: 2s } }
  later: { image: sick, deploy: { restart_policy: { condition: on-failure } } }
  leak: { image: leak }";
    let images =
        "images: { sick: { health: { until: 20s, interval: 2s } }, leak: { memory: { grows: 8G/m } } }";
    let folder = with_file("unhealthy", "s.yml", stack);
    fs::write(folder.join("images.yml"), images).expect("written");
    let audit = audited(&folder, &["s.yml", "--workers", "0", "--images", "images.yml"]);
    assert_has(&risk(&audit, "tasks-fail", "s_never")["text"], "later and never fail their health checks");
    assert_has(&risk(&audit, "tasks-fail", "s_leak")["text"], "leak is in a crash loop");
}

#[test]
fn a_row_gives_the_longest_time_of_its_cases() {
    let stack = "services:
  a: { image: app, ports: ['80:80'], volumes: ['/srv/a:/tmp'] }
  b: { image: app, volumes: ['/srv/b:/tmp'], healthcheck: { test: [CMD, check], interval: 3m } }";
    let audit = audited(&with_file("longest", "s.yml", stack), &["s.yml", "--workers", "0"]);
    let row = risk(&audit, "single-replica", "s_b");
    assert_eq!(row["services"], json!(["s_b", "s_a"]));
    assert_has(&row["text"], " min.");
}

#[test]
fn a_bad_release_lasts_as_long_as_a_task_of_it_is_wanted() {
    let stack = "services: { web: { image: app, ports: ['80:80'], deploy: { replicas: 4 } } }";
    let cluster = ["s.yml", "--managers", "1", "--workers", "2"];
    let audit = audited(&with_file("rare-failures", "s.yml", stack), &cluster);
    assert_has(&risk(&audit, "no-rollback", "s_web")["text"], "fail until an operator intervenes (assumed");

    let checked = stack.replace("deploy:", "healthcheck: { test: [CMD, check], interval: 2s }, deploy:");
    let audit = audited(&with_file("harmless-loop", "s.yml", &checked), &cluster);
    assert!(audit["fine"].to_string().contains("the update stays paused"), "{audit}");

    let stack = "services: { web: { image: prom/prometheus, volumes: ['/srv:/prometheus'], ports: ['9090:9090'], deploy: { replicas: 2,
        placement: { max_replicas_per_node: 1 }, update_config: { failure_action: rollback, delay: 30s },
        rollback_config: { delay: 30s } } } }";
    let audit = audited(
        &with_file("pending-rollback", "s.yml", stack),
        &["s.yml", "--managers", "1", "--workers", "0"],
    );
    assert_has(&risk(&audit, "slow-rollback", "s_web")["text"], "web is down for ");
}

#[test]
fn a_task_that_loses_its_room_to_another_waits_for_the_node() {
    let stack = "
services:
  api:
    image: httpd
    ports: ['81:80']
    deploy:
      restart_policy: { delay: 60s }
      resources: { reservations: { memory: 4g } }
      placement: { constraints: [node.role == worker] }
  web:
    image: nginx
    ports: ['80:80']
    deploy:
      replicas: 2
      resources: { reservations: { memory: 3g } }
      placement: { constraints: [node.role == worker] }";
    let arguments = ["s=s.yml", "--managers", "3", "--workers", "2", "--memory", "8g"];
    let audit = audited(&with_file("room-without-registry", "s.yml", stack), &arguments);
    // With some ties, a task of web takes that room even if the registry works.
    assert_has(&risk(&audit, "no-room", "s_api")["text"], "it is down until the node is back (2 of 3 seeds)");
}

#[test]
fn a_time_behind_a_proxy_says_how_much_its_polls_can_add() {
    let stack = include_str!("../../../examples/blog/deployed.yml");
    let audit = audited(&with_file("polls", "s.yml", stack), &["blog=s.yml"]);
    let cause = &risk(&audit, "stale-route", "blog_app")["cause"];
    assert_has(cause, "The proxy polls every 15 s, so the time for requests can vary by that much.");
}

#[test]
fn of_two_services_that_compete_for_room_one_waits_for_the_node() {
    let stack = "
services:
  api:
    image: api:1
    ports: ['81:80']
    deploy:
      restart_policy: { condition: on-failure, delay: 10s, window: 60s }
      resources: { reservations: { memory: 600M } }
  back:
    image: back:1
    ports: ['82:80']
    deploy: { restart_policy: { delay: 20s }, resources: { reservations: { memory: 700M } } }
  last:
    image: app:1
    ports: ['84:80']
    deploy:
      replicas: 2
      restart_policy: { delay: 20s, max_attempts: 10 }
      resources: { reservations: { memory: 600M } }
  more: { image: 'more:1', ports: ['83:80'], deploy: { resources: { reservations: { memory: 700M } } } }
  web:
    image: app:1
    ports: ['80:80']
    deploy:
      replicas: 2
      restart_policy: { delay: 1s, window: 60s }
      resources: { reservations: { memory: 400M } }";
    let arguments = ["s=s.yml", "--managers", "1", "--workers", "2", "--memory", "2g"];
    let audit = audited(&with_file("competing-for-room", "s.yml", stack), &arguments);
    let row = risk(&audit, "no-room", "s_back");
    assert_has(&row["text"], "down until the node is back");
    assert_has(&row["cause"], "It hit more with 1 of 3 seeds. It hit back with 2 of 3 seeds.");
}

#[test]
fn the_key_of_a_constraint_may_have_capitals() {
    let advice = |key: &str| {
        let stack = format!(
            "services: {{ a: {{ image: a, ports: ['80:80'], deploy: {{ placement: {{ constraints: ['{key} == worker'] }} }} }} }}"
        );
        let audit = audited(
            &with_file("capitals", "s.yml", &stack),
            &["s=s.yml", "--managers", "3", "--workers", "1"],
        );
        risk(&audit, "tied-to-node", "s_a")["fix"].to_string().to_lowercase()
    };
    assert_eq!(advice("Node.Role"), advice("node.role"));
}

#[test]
fn an_outage_of_the_registry_lasts_until_slow_restarts_have_given_up_or_found_the_image() {
    let text = |policy: &str, other_image: &str| {
        let stack = format!(
            "
services:
  back: {{ image: 'app:1', ports: ['82:80'], deploy: {{ restart_policy: {policy} }} }}
  other: {{ image: '{other_image}', deploy: {{ placement: {{ constraints: [node.role == worker] }} }} }}"
        );
        let folder = with_file("slow-restarts", "s.yml", &stack);
        let ran = run(&folder, &["audit", "s=s.yml", "--managers", "3", "--workers", "1", "--details"]);
        ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let beginning = "If the node of back fails while the registry is down, it is down";
    let gives_up = text("{ delay: 60s, max_attempts: 5, window: 1h }", "other:1");
    assert!(gives_up.contains(&format!("{beginning} until an operator intervenes")), "{gives_up}");
    let finds_image = text("{ delay: 30s }", "app:1");
    assert!(finds_image.contains(&format!("{beginning} for ")), "{finds_image}");
}
