//! The sites of an audit, what other seeds show, and fixes that the next audit keeps.
use expect_test::expect;
use serde_json::{Value, json};

use super::{assert_has, audited, risk, risks, with_file};
use crate::common::run;

const EDGE: &str = include_str!("../../testdata/stacks-and-sites/edge.yml");
const EDGE_PINNED: &str = include_str!("../../testdata/stacks-and-sites/edge-pinned.yml");
const FRONT: &str = include_str!("../../testdata/stacks-and-sites/front.yml");

fn audit_of(test: &str, stack: &str) -> Value {
    audited(&with_file(&format!("sites-{test}"), "s.yml", stack), &["s=s.yml"])
}

/// Each problem and warning with its fix.
fn rows(audit: &Value) -> String {
    let mut text = String::new();
    for risk in risks(audit).iter().filter(|risk| risk["level"] != "note") {
        let fix = if risk["fix"].is_null() { &risk["why_no_fix"] } else { &risk["fix"]["text"] };
        text.push_str(&format!("{}: {}\n  {fix}\n", risk["level"], risk["text"]).replace('"', ""));
    }
    text
}

#[test]
fn a_cold_start_that_loses_data_with_some_seeds_is_not_fine() {
    let stack = "
x-swarm-sim: { managers: 1, workers: 2, memory: 4g }
services:
  api:
    image: shop/api:1
    deploy: &large { resources: { reservations: { memory: 3G } }, placement: { constraints: [node.role == worker] } }
  search: { image: 'elasticsearch:8.14.0', ports: ['9200:9200'], volumes: ['es:/usr/share/elasticsearch/data'], deploy: *large }
volumes: { es: {} }";
    let audit = audit_of("chance", stack);
    let row = risk(&audit, "local-volume", "s_search");
    expect![[r#""If all hosts restart, search starts without its data (1 of 3 seeds)." 1/3"#]].assert_eq(
        &format!("{} {}/{}", row["text"], row["cases"][0]["harmful_seeds"], row["cases"][0]["seeds"]),
    );
    assert!(!audit["fine"].to_string().contains("cold start"), "{}", audit["fine"]);
}

#[test]
fn the_next_audit_keeps_the_pin_of_a_port_in_host_mode() {
    expect![[r#"
        problem: If the node of web fails or is drained, it is down until an operator intervenes.
          pin it to its node
        problem: If a release is bad, web is down until an operator intervenes.
          failure_action: rollback, unless releases migrate a database, and pin it to its node (run the commands of row 1 first)
    "#]].assert_eq(&rows(&audit_of("edge", EDGE)));
    expect![[r#"
        problem: If the node of web fails or is drained, it is down until the node is back.
          No fix tried: users do not follow a port in host mode to another node. Use the routing mesh, or a load balancer that checks all nodes (`load_balancer: true` under `x-swarm-sim`).
        problem: If a release is bad, web is down until an operator intervenes.
          failure_action: rollback, unless releases migrate a database
    "#]].assert_eq(&rows(&audit_of("pinned", EDGE_PINNED)));
}

#[test]
fn a_stated_load_balancer_follows_a_port_in_host_mode() {
    let audit = audit_of("balancer", &format!("{EDGE}x-swarm-sim: {{ load_balancer: true }}"));
    assert_eq!(audit["based_on"]["without_requests"], json!([]));
    expect![[r#"
        problem: If a release is bad, web is down until an operator intervenes.
          failure_action: rollback, unless releases migrate a database
        warning: If the node of web fails or is drained, it is down for 2 to 61 s.
          replicas: 2, if it can run twice
    "#]]
    .assert_eq(&rows(&audit));
}

#[test]
fn a_promotion_pins_a_port_in_host_mode() {
    expect![[r#"
        problem: If the node of web fails or is drained, it is down until the node is back.
          No fix tried: users do not follow a port in host mode to another node. Use the routing mesh, or a load balancer that checks all nodes (`load_balancer: true` under `x-swarm-sim`).
        problem: If a release is bad, web is down until an operator intervenes.
          failure_action: rollback, unless releases migrate a database
        warning: If the manager fails, the swarm has no quorum until it is back.
          pin web, which could then move, and promote 2 workers
    "#]]
        .assert_eq(&rows(&audit_of("quorum", &format!("{EDGE}x-swarm-sim: {{ managers: 1, workers: 2 }}"))));
}

#[test]
fn a_broker_with_a_fixed_id_gets_no_second_replica() {
    let stack = "services:
  fixed: { image: a, ports: ['81:80'], command: start --node-id 0 }
  numbered: { image: b, ports: ['82:80'], environment: ['NODE_ID={{.Task.Slot}}'] }";
    let audit = audit_of("broker", stack);
    assert_has(&risk(&audit, "single-replica", "s_fixed")["why_no_fix"], "two replicas may be unsafe");
    assert_has(&risk(&audit, "single-replica", "s_numbered")["fix"]["text"], "replicas: 2");
}

#[test]
fn a_restart_of_docker_ends_a_service_that_only_restarts_on_failure() {
    let stack = "services: { web: { image: shop/app, ports: ['80:80'], deploy: { replicas: 2, restart_policy: { condition: on-failure } } } }";
    expect![[r#"
        problem: If a release exits at its start, web is down until an operator intervenes.
          failure_action: rollback and order: start-first, if it can run twice and no release migrates a database
        warning: If docker is restarted on the nodes with tasks, web is down until an operator intervenes.
          restart_policy.condition: any, which restarts it
    "#]].assert_eq(&rows(&audit_of("engine", stack)));
}

#[test]
fn an_update_that_must_not_roll_back_is_paused() {
    let stack = "services:
  a: { image: a, ports: ['81:80'], environment: [DB_HOST=x], deploy: { update_config: { failure_action: rollback, max_failure_ratio: 1 } } }";
    expect![[r#""a health check and order: start-first, if it can run twice; also update_config.failure_action: pause and update_config.max_failure_ratio: 0""#]]
        .assert_eq(&risk(&audit_of("pause", stack), "no-rollback", "s_a")["fix"]["text"].to_string());
}

#[test]
fn the_application_behind_nginx_has_users() {
    expect![[r#"
        problem: If the node of db fails or is drained, it is down until the node is back.
          No fix tried: it has data, so a second task needs replication in the program itself.
        problem: If a release is bad, app is down until an operator intervenes.
          a health check and order: start-first, if it can run twice
        warning: If the node of app fails or is drained, it is down for 2 to 61 s.
          replicas: 2, if it can run twice
    "#]]
    .assert_eq(&rows(&audit_of("front", FRONT)));
}

#[test]
fn an_assumed_need_is_only_a_warning() {
    let audit = audit_of("assumed", &FRONT.replace("depends_on: [app]", ""));
    assert_eq!(audit["verdict"], "warning");
    assert_eq!(audit["sites"][0]["assumed"], json!(["s_app", "s_db"]));
    assert_has(
        &risk(&audit, "no-rollback", "s_app")["cause"],
        "only assumed to need app; `needs` under `x-swarm-sim`",
    );
}

#[test]
fn a_cache_is_not_pinned_at_the_cost_of_its_site() {
    let stack = "services: { web: { image: app, ports: ['80:80'], depends_on: [cache] }, cache: { image: 'redis:7' } }";
    assert_has(
        &risk(&audit_of("cache", stack), "data-in-container", "s_cache")["why_no_fix"],
        "this is taken for a cache",
    );
}

#[test]
fn closing_remarks_make_room_for_problems() {
    let folder =
        with_file("sites-screen", "s.yml", include_str!("../../testdata/stacks-and-sites/front-none.yml"));
    expect![[r#"
        3 services of s on an assumed cluster of 3 managers and 5 workers: 4 problems.
        Site port 80: front; needs app, db, the data of db.
        A load balancer is assumed to keep users away from a lost node.

         1 PROBLEM  If the node of app fails or is drained, it is down until an operator intervenes.
                    Its restart_policy gives up, so the task is not replaced. front uses it.
                    Fix: restart_policy.condition: any, which restarts it. In a trial with this fix: down
                    for about 60 s, instead of until an operator intervenes.
         2 PROBLEM  If the node of db fails or is drained, it is down until the node is back.
                    Only that node satisfies node.hostname == store. app uses it.
                    No fix tried: it has data, so a second task needs replication in the program itself. To
                    live with it: --accept db:tied-to-node.
         3 PROBLEM  If all hosts restart, app is down until an operator intervenes.
                    Its restart_policy gives up, so the task is not replaced. front uses it.
                    Fix: restart_policy.condition: any, which restarts it. In a trial with this fix: it
                    comes back after the restart.
         4 PROBLEM  If a release is bad, app is down until an operator intervenes.
                    The update stops old tasks, and nothing rolls it back. front uses it.
                    No fix tried: a rollback is not advised, as a release may migrate data: it has a setting
                    that names a database. Try releases on a copy. If that is safe, write `x-swarm-sim:
                    {migrates: false}` in the service. To live with it: --accept app:no-rollback.

        On a single node, whose loss stops everything, row 2 vanishes. State your nodes with --managers and
        --workers.
        Fine: the loss of any other node; a new leader is elected in 12 to 26 s (5 seeds); a bad release of
        front.
        Inherent in this setup: a bad release interrupts a service with data or a cache (db); some requests
        fail until a lost replica is noticed (front).
        --details shows all commands and caveats; --scenarios DIR writes the runs.
    "#]]
    .assert_eq(&run(&folder, &["audit", "s=s.yml"]).stdout);
}

#[test]
fn a_preference_that_names_no_label_is_mentioned() {
    let stack =
        "services: { web: { image: nginx, deploy: { placement: { preferences: [spread: node.id] } } } }";
    let folder = with_file("ignored-spread", "s.yml", stack);
    let printed = run(&folder, &["audit", "s=s.yml", "--details"]).stdout.replace('\n', " ");
    assert!(printed.contains("`spread: node.id`"), "{printed}");
}

#[test]
fn a_mistake_in_the_settings_is_one_problem() {
    expect![[r#"
        problem: Broken already: Swarm ignores `tmpfs` of web: with `read_only`, it cannot write to these paths. Write `type: tmpfs` under `volumes`.
          No fix tried.
    "#]].assert_eq(&rows(&audit_of(
        "readonly",
        include_str!("../../testdata/stacks-and-sites/readonly.yml"),
    )));
    let stack = "services: { proxy: { image: 'traefik:v3.4', ports: ['80:80'], command: [--providers.docker.swarmMode=true] } }";
    let audit = audit_of("traefik", stack);
    assert_eq!(risks(&audit).len(), 1);
    expect![[r#""New tasks fail, in a crash loop: task: non-zero exit (1). proxy exits at its start: \"--providers.docker.swarmmode\" has been removed in Traefik 3 (use --providers.swarm). Change the flags together with the version of the image.""#]].assert_eq(&risk(&audit, "tasks-fail", "s_proxy")["cause"].to_string());
}
