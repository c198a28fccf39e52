//! No fix of an audit may harm data.
use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};

use super::{assert_has, audited, database, dump, risk, risks, web, with_ended_tasks, with_file};
use crate::common::run;

const NODES: [&str; 3] = ["m1:a", "w1:a", "w2:a"];

fn commands(audit: &Value) -> Vec<&str> {
    let lists = risks(audit).iter().filter_map(|risk| risk["fix"]["commands"].as_array());
    lists.flatten().filter_map(Value::as_str).collect()
}

#[test]
fn a_pin_comes_with_stop_first_and_only_once() {
    let mut db = database();
    db["UpdateConfig"] = json!({ "Parallelism": 1, "Order": "start-first" });
    let text = dump(&NODES, &[("db", db, &["w1"]), ("other", database(), &["w2"])]);
    let audit = audited(&with_file("pin", "dump.json", &text), &["dump.json"]);
    let writers = risk(&audit, "start-first-with-data", "db");
    assert_has(&writers["text"], "while no other node can take its task, two tasks of it write");
    assert_has(&risk(&audit, "local-volume", "db")["fix"]["text"], "with order: stop-first for db");
    assert_has(&risk(&audit, "no-rollback", "other")["why_no_fix"], "a rollback is not advised");
    let pins: Vec<&str> =
        commands(&audit).into_iter().filter(|line| line.contains("--constraint-add")).collect();
    assert_eq!(
        pins,
        [
            "docker service update --detach --update-order stop-first --rollback-order stop-first --constraint-add node.hostname==w1 db",
            "docker service update --detach --constraint-add node.hostname==w2 other"
        ]
    );
}

#[test]
fn a_service_that_ran_elsewhere_is_not_pinned_to_its_present_node() {
    let mut db = database();
    db["Labels"] = json!({ "com.docker.stack.namespace": "s" });
    db["TaskTemplate"]["ContainerSpec"]["Mounts"][0]["Source"] = json!("s_data");
    let text = dump(&NODES, &[("s_db", db.clone(), &["w1"])]);
    let folder =
        with_file("moved", "moved.json", &with_ended_tasks(&text, ("s_db", &db), &[("w2", "failed", "")]));
    let audit = audited(&folder, &["moved.json"]);
    let why = &risk(&audit, "local-volume", "s_db")["why_no_fix"];
    assert_has(why, "s_db runs on w1 but ran on w2 before");
    assert_has(why, "check which copy is the right one");
    assert!(commands(&audit).iter().all(|line| !line.ends_with("w1 s_db")), "{:?}", commands(&audit));
    assert_has(&risk(&audit, "data-left-behind", "s_db")["fix"]["text"], "export that first");

    let stack = "services: { db: { image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data'] } }\nvolumes: { data: {} }";
    fs::write(folder.join("s.yml"), stack).expect("written");
    let plan = |dump| {
        run(&folder, &["plan", "-c", "s.yml", "--stack", "s", "--cluster", dump, "--format", "json"]).stdout
    };
    let output = plan("moved.json");
    assert!(
        output.contains("db runs on w1 but ran on w2 before") && !output.contains("has the data now"),
        "{output}"
    );

    // A task that was rejected has written nothing.
    fs::write(folder.join("stayed.json"), with_ended_tasks(&text, ("s_db", &db), &[("w2", "rejected", "")]))
        .expect("written");
    assert_eq!(
        risk(&audited(&folder, &["stayed.json"]), "local-volume", "s_db")["fix"]["text"],
        "pin it to w1"
    );
    assert!(plan("stayed.json").contains("has the data now (w1)"));
}

#[test]
fn no_command_touches_a_service_that_a_restart_empties() {
    let image = |image: &str| json!({ "TaskTemplate": { "ContainerSpec": { "Image": image, "Env": ["POSTGRES_PASSWORD=x"] } } });
    let mut queue = image("rabbitmq:4");
    queue["TaskTemplate"]["ContainerSpec"]["Mounts"] =
        json!([{ "Type": "volume", "Source": "queue", "Target": "/var/lib/rabbitmq" }]);
    let text = dump(&NODES, &[("db", image("postgres:16"), &["m1"]), ("queue", queue, &["w1"])]);
    let audit = audited(&with_file("empty", "dump.json", &text), &["dump.json"]);
    let fix = &risk(&audit, "data-in-container", "db")["fix"];
    assert_has(&fix["text"], "back up the data first, as the change starts it empty");
    assert_has(&fix["remains"], "data from after the change is kept");
    assert_has(&risk(&audit, "no-rollback", "queue")["why_no_fix"], "a rollback is not advised");
    let lines: BTreeSet<&str> = commands(&audit).into_iter().collect();
    assert_eq!(lines, BTreeSet::from(["docker node promote w1", "docker node promote w2"]));
}

/// The audit of a stack with a service `web` that has users, these keys, and these services beside it.
fn audit_of_web(test: &str, keys: &str, others: &str) -> Value {
    let stack = format!("services: {{ web: {{ image: app, ports: ['80:80'], {keys} }}, {others} }}");
    audited(&with_file(test, "s.yml", &stack), &["s.yml", "--workers", "0"])
}

#[test]
fn no_rollback_is_advised_for_a_service_that_may_use_a_database() {
    let rolls_back =
        |audit: &Value| commands(audit).iter().any(|line| line.contains("failure-action rollback"));
    assert!(rolls_back(&audit_of_web("rollback", "environment: [MODE=fast]", "")));
    for (keys, others) in effort::rows([
        ("environment: ['URL=postgres://outside.example/shop']", ""),
        ("environment: ['URL=${URL_OF_SOMETHING}']", ""),
        ("entrypoint: [start, --migrate]", ""),
        ("", "store: { image: store, volumes: ['/srv/store:/data'] }"),
    ]) {
        let audit = audit_of_web("rollback", keys, others);
        assert!(!rolls_back(&audit), "{keys}{others}");
        let risk = risk(&audit, "no-rollback", "s_web");
        match keys.contains("--migrate") {
            // Two tasks that migrate must not run at once, so start-first is no advice either.
            true => assert_has(&risk["why_no_fix"], "a release may migrate data"),
            false => assert_has(&risk["fix"]["text"], "a health check"),
        }
    }
    let mut concealed = web();
    concealed["TaskTemplate"]["ContainerSpec"]["Env"] =
        json!([format!("URL=(digest-00-{})", "0".repeat(32))]);
    let folder = with_file("rollback-digest", "dump.json", &dump(&NODES, &[("web", concealed, &["w1"])]));
    let audit = audited(&folder, &["dump.json"]);
    assert!(!rolls_back(&audit));
    assert_has(&risk(&audit, "no-rollback", "web")["fix"]["text"], "a health check");
}

#[test]
fn start_first_is_advised_without_a_rollback_if_that_is_enough() {
    let keys = "environment: [DB_HOST=outside.example], healthcheck: { test: [CMD, check], interval: 5s }";
    let fix = risk(&audit_of_web("start-first", keys, ""), "no-rollback", "s_web")["fix"].clone();
    assert_eq!(fix["text"], "order: start-first, if it can run twice");
    assert_eq!(fix["remains"], "no request fails");
}

#[test]
fn a_migration_or_a_scheduler_gets_no_second_task() {
    for keys in ["command: [manage, migrate]", "command: celery beat"] {
        let audit = audit_of_web("once", keys, "");
        assert_has(&risk(&audit, "single-replica", "s_web")["why_no_fix"], "two replicas may be unsafe");
        assert!(commands(&audit).iter().all(|line| !line.contains("start-first")), "{keys}");
    }
}

#[test]
fn a_migration_is_not_restarted_without_end() {
    let migrate =
        "migrate: { image: app, deploy: { restart_policy: { condition: on-failure, max_attempts: 2 } } }";
    assert!(commands(&audit_of_web("migration", "", migrate)).iter().all(|line| !line.contains("s_migrate")));
    let audit = audit_of_web("migration", "", &migrate.replace("on-failure", "any"));
    assert_has(&risk(&audit, "not-restarted", "s_migrate")["why_no_fix"], "a restart may repeat a migration");
}

#[test]
fn no_fix_makes_updates_hang() {
    let mut full = web();
    full["TaskTemplate"]["Placement"] = json!({ "MaxReplicas": 1 });
    let (nodes, hosts): (_, &[&str]) = (["m1:a"], &["m1"]);
    let folder = with_file("hangs", "dump.json", &dump(&nodes, &[("web", full.clone(), hosts)]));
    let audit = audited(&folder, &["dump.json"]);
    assert!(risks(&audit).iter().any(|risk| risk["code"] == "no-rollback"), "{audit}");
    assert!(commands(&audit).iter().all(|line| !line.contains("start-first")), "{audit}");

    full["UpdateConfig"] = json!({ "Parallelism": 1, "Order": "start-first" });
    fs::write(folder.join("dump.json"), dump(&nodes, &[("web", full, hosts)])).expect("written");
    let audit = audited(&folder, &["dump.json"]);
    assert_eq!(risk(&audit, "update-hangs", "web")["text"], "If web is updated, the update hangs.");
    assert!(!audit.to_string().contains("a bad release of web"), "{audit}");
}

#[test]
fn a_trial_waits_for_old_tasks_that_a_completed_update_still_stops() {
    let mut web = web();
    web["UpdateConfig"] = json!({ "Parallelism": 1, "Order": "start-first", "FailureAction": "continue" });
    let text = dump(&NODES, &[("web", web, &["m1", "w1", "w2"])]);
    let audit = audited(&with_file("continues", "dump.json", &text), &["dump.json"]);
    assert_has(&risk(&audit, "no-rollback", "web")["text"], "If a release is bad, web is down");
    assert!(!audit.to_string().contains("election"), "{audit}");
}

/// The audit of a single replica that fills one of two workers.
fn audit_of_large_task(test: &str) -> Value {
    let deploy = "resources: { reservations: { memory: 3g } }, placement: { constraints: [node.role==worker] }, \
                  restart_policy: { max_attempts: 3 }";
    let stack =
        format!("services: {{ api: {{ image: 'acme/api:1', ports: ['80:80'], deploy: {{ {deploy} }} }} }}");
    let arguments = ["s=s.yml", "--managers", "1", "--workers", "2", "--memory", "4g"];
    audited(&with_file(test, "s.yml", &stack), &arguments)
}

#[test]
fn of_two_fixes_that_block_updates_together_the_later_is_withdrawn() {
    let audit = audit_of_large_task("conflict");
    assert_has(
        &risk(&audit, "single-replica", "s_api")["why_no_fix"],
        "together with the other fixes, updates of api hang",
    );
}

#[test]
fn a_fix_that_fails_alone_is_tried_again_after_the_other_fixes_of_its_service() {
    let stack = "services:
  proxy:
    image: traefik:3
    command: [--providers.swarm, --certificatesresolvers.le.acme.storage=/certs/acme.json]
    ports: ['80:80']
    volumes: ['certs:/certs', '/var/run/docker.sock:/var/run/docker.sock:ro']
    deploy: { update_config: { order: ORDER } }
  web:
    image: nginx
    deploy:
      labels: ['traefik.http.routers.web.rule=Host(`example.com`)', traefik.http.services.web.loadbalancer.server.port=80]
volumes: { certs: {} }
";
    let fix_with = |order: &str| {
        let folder = with_file(&format!("retried-{order}"), "s.yml", &stack.replace("ORDER", order));
        let audit = audited(&folder, &["s=s.yml", "--managers", "1", "--workers", "0"]);
        risk(&audit, "no-rollback", "s_proxy")["fix"]["text"].clone()
    };
    // With start-first, a rollback would let two tasks write to the certificates at once.
    assert_eq!(
        fix_with("start-first"),
        "failure_action: rollback (together with the fixes of the other rows)"
    );
    assert_eq!(fix_with("stop-first"), "failure_action: rollback");
}

#[test]
fn a_fix_that_moves_a_service_is_tried_at_its_new_host() {
    let audit = audit_of_large_task("moves");
    let restarted = risk(&audit, "not-restarted", "s_api");
    assert!(!restarted["fix"].to_string().contains("no request fails"), "{restarted}");
}

#[test]
fn a_fix_is_not_blamed_for_updates_that_hang_without_it() {
    let deploy = "replicas: 3, placement: { max_replicas_per_node: 1 }, update_config: { order: start-first }, \
                  restart_policy: { condition: none }";
    let stack = format!("services: {{ web: {{ image: nginx, ports: ['80:80'], deploy: {{ {deploy} }} }} }}");
    let arguments = ["s=s.yml", "--managers", "1", "--workers", "2"];
    let audit = audited(&with_file("hangs-anyway", "s.yml", &stack), &arguments);
    let fix = &risk(&audit, "not-restarted", "s_web")["fix"];
    assert_has(&fix["text"], "condition: any");
    assert_eq!(fix["remains"], "it comes back after the restart");
}

/// The audit of services with a published port each, given their `deploy` keys, on one manager and some workers of 8 GiB.
fn audit_of_deployments(test: &str, workers: &str, services: &[(&str, &str)]) -> Value {
    let service = |(port, (name, deploy)): (u16, &(&str, &str))| {
        format!("  {name}: {{ image: 'acme/{name}:1', ports: ['{port}:80'], deploy: {{ {deploy} }} }}\n")
    };
    let stack = format!("services:\n{}", (80..).zip(services).map(service).collect::<String>());
    let arguments = ["s=s.yml", "--managers", "1", "--workers", workers, "--memory", "8g"];
    audited(&with_file(test, "s.yml", &stack), &arguments)
}

const LARGE: &str = "resources: { reservations: { memory: 5g } }";

#[test]
fn no_fix_takes_the_last_room_of_another_service() {
    let web = format!("{LARGE}, update_config: {{ order: start-first }}");
    let audit = audit_of_deployments("last-room", "2", &[("api", LARGE), ("web", &web)]);
    assert!(commands(&audit).iter().all(|line| !line.contains("--replicas")), "{audit}");
    let reason = &risk(&audit, "single-replica", "s_api")["why_no_fix"];
    assert_has(reason, "updates of web hang");
    assert_has(reason, "tasks of web can be left without a node");

    let audit = audit_of_deployments("enough-room", "4", &[("api", LARGE), ("web", &web)]);
    assert_has(&risk(&audit, "single-replica", "s_web")["fix"]["text"], "replicas: 2");
}

#[test]
fn no_promotion_takes_the_spare_workers_of_a_service() {
    let web = ("web", "placement: { constraints: [node.role != manager] }");
    let audit = audit_of_deployments("spare-workers", "3", &[web]);
    assert!(commands(&audit).iter().all(|line| !line.contains("promote")), "{audit}");
    assert!(audit.to_string().contains("tasks of web can be left without a node"), "{audit}");
}

#[test]
fn a_service_on_the_only_manager_is_helped_by_promotions_which_are_given_once() {
    let web = ("web", "placement: { constraints: [node.role == manager] }");
    let audit = audit_of_deployments("only-manager", "2", &[web]);
    let fix = &risk(&audit, "tied-to-node", "s_web")["fix"];
    assert_eq!(fix["text"], "promote 2 workers");
    assert_has(&fix["remains"], "down for about");
    assert_eq!(commands(&audit).iter().filter(|line| line.contains("promote")).count(), 2);
}

#[test]
fn room_is_also_checked_after_the_next_release() {
    let stack = format!(
        "services:
  api:
    image: acme/api:1
    ports: ['81:80']
    deploy: {{ {LARGE}, restart_policy: {{ condition: on-failure, max_attempts: 1 }} }}
  web:
    image: acme/web:1
    ports: ['80:80']
    deploy: {{ {LARGE}, restart_policy: {{ condition: none }}, placement: {{ constraints: [node.role == worker] }} }}"
    );
    let arguments = ["s=s.yml", "--managers", "3", "--workers", "2", "--memory", "8g"];
    let audit = audited(&with_file("next-release", "s.yml", &stack), &arguments);
    let reason = &risk(&audit, "single-replica", "s_api")["why_no_fix"];
    assert_has(reason, "other fixes, tasks of web can be left without a node");
}

#[test]
fn a_promotion_does_not_pin_a_service_whose_volume_follows_it() {
    let stack = "
services:
  web:
    image: acme/web:1
    ports: ['80:80']
    volumes: ['files:/files']
    deploy: { placement: { constraints: [node.role == manager] } }
  app: { image: acme/app:1, ports: ['81:80'], volumes: ['more:/files'] }
volumes: { files: { driver: rexray/dobs }, more: { driver: rexray/dobs } }";
    let audit =
        audited(&with_file("plugin", "s.yml", stack), &["s=s.yml", "--managers", "1", "--workers", "2"]);
    assert!(commands(&audit).iter().any(|line| line.contains("promote")), "{audit}");
    assert!(commands(&audit).iter().all(|line| !line.contains("--constraint-add")), "{audit}");
}

#[test]
fn a_row_without_room_also_says_why_there_is_no_rollback() {
    let stack = "
services:
  web: { image: acme/web:1, ports: ['80:80'], environment: { DB_HOST: x }, deploy: { placement: { max_replicas_per_node: 1 } } }";
    let audit =
        audited(&with_file("no-rollback", "s.yml", stack), &["s=s.yml", "--managers", "1", "--workers", "0"]);
    let reason = &risk(&audit, "no-rollback", "s_web")["why_no_fix"];
    assert_has(reason, "updates of web hang");
    assert_has(reason, "a rollback is not advised");
}
