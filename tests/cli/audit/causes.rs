//! Rows name the event that was tried, and the obstacle that the engine has recorded.
use std::fs;

use expect_test::expect;
use serde_json::Value;

use super::{audited, risks, with_file};

fn audit_of(name: &str, stack: &str, images: &str) -> Value {
    let folder = with_file(&format!("cause-{name}"), "s.yml", stack);
    fs::write(folder.join("images.yml"), images).expect("written");
    audited(&folder, &["s=s.yml", "--images", "images.yml"])
}

/// The rows with one of these codes: code and obstacle, text, cause and fix.
fn rows(audit: &Value, codes: &[&str]) -> String {
    let mut text = String::new();
    for risk in risks(audit).iter().filter(|risk| codes.iter().any(|code| risk["code"] == *code)) {
        text.push_str(&format!("{} {}\n", risk["code"], risk["obstacle"]));
        for part in [
            &risk["text"],
            &risk["cause"],
            &risk["fix"]["text"],
            &risk["fix"]["remains"],
            &risk["why_no_fix"],
        ] {
            text.extend(part.as_str().map(|line| format!("  {}\n", line.replace(". ", ".\n  "))));
        }
    }
    text
}

#[test]
fn a_long_restart_delay_is_named_and_shortened() {
    let stack = "
services:
  app:
    image: shop/app:1
    ports: ['80:8080']
    deploy: { restart_policy: { delay: 3m } }";
    let images = "images: {}";
    let audit = audit_of("delay", stack, images);
    expect![[r#"
        "single-replica" "restart-delay"
          If the node of app fails or is drained, it is down for 2 s to 4 min.
          It has one replica, which has to start elsewhere.
          In a trial that lost the leader, it took 4 min: 26.2 s without a leader, 28.2 s until the loss was noticed, 180.0 s restart delay, 0.4 s start.
          Trials without an election took 2 s to 3 min.
          restart_policy.delay: 5s, which restarts it
          down for about 60 s, instead of for about 4 min
    "#]].assert_eq(&rows(&audit, &["single-replica"]));
}

#[test]
fn a_row_names_the_node_of_the_service_that_a_health_check_needs() {
    let stack = "
services:
  app:
    image: shop/app:1
    ports: ['80:8080']
    healthcheck: { test: [CMD, /app, health], interval: 5s }
    deploy: { replicas: 3 }
  search:
    image: shop/search:1";
    let images = "images:
  shop/app: { health: { needs: ['search:9200'] } }
  shop/search: { server: { listens_after: 20s } }";
    let audit = audit_of("dependency", stack, images);
    expect![[r#"
        "needs-service" "needed-service"
          If a release of search is bad, app is down until an operator intervenes.
          Its health check needs search, and fails without it.
          Not tried: let the health check of app test only its own program, on localhost; a name resolves only to healthy tasks.
        "needs-service" "health-check"
          If the node of search is drained, app is down for 10 to 12 s.
          Its health check needs search, and fails without it.
          In a trial, it took 10 s: 5.0 s restart delay, 0.4 s start, 5.0 s waiting for the health check.
          Not tried: let the health check of app test only its own program, on localhost; a name resolves only to healthy tasks.
        "needs-service" "needed-service"
          If the node of search fails while the registry is down, app is down until the registry is back (only 1 seed was tried).
          Its health check needs search, and fails without it.
          Not tried: let the health check of app test only its own program, on localhost; a name resolves only to healthy tasks.
    "#]].assert_eq(&rows(&audit, &["needs-service"]));
}

#[test]
fn the_crash_of_a_pinned_database_takes_down_what_needs_it() {
    let stack = "
services:
  app:
    image: shop/app:1
    ports: ['80:8080']
    healthcheck: { test: [CMD, /app, health], interval: 5s }
    deploy: { replicas: 3 }
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: example }
    volumes: [data:/var/lib/postgresql/data]
    deploy: { placement: { constraints: [node.hostname == worker-1] } }
volumes: { data: {} }";
    let images = "images:
  shop/app: { health: { needs: ['db:5432'] } }";
    let audit = audit_of("pinned-db", stack, images);
    expect![[r#"
        "needs-service" "needed-service"
          If the node of db fails or is drained, app is down until the node is back.
          Its health check needs db, and fails without it.
          Not tried: let the health check of app test only its own program, on localhost; a name resolves only to healthy tasks.
        "needs-service" "needed-service"
          If a release of db is bad, app is down until an operator intervenes.
          Its health check needs db, and fails without it.
          Not tried: let the health check of app test only its own program, on localhost; a name resolves only to healthy tasks.
    "#]].assert_eq(&rows(&audit, &["needs-service", "other"]));
}

#[test]
fn replicas_that_exhaust_the_remaining_node_are_in_a_crash_loop() {
    let stack = "
x-swarm-sim: { managers: 3, workers: 2, memory: 4g }
services:
  app:
    image: shop/app:1
    ports: ['80:8080']
    deploy: { replicas: 2, placement: { constraints: [node.role == worker] } }";
    let images = "images:
  shop/app: { memory: 3G }";
    let audit = audit_of("memory", stack, images);
    expect![[r#"
        "tasks-fail" "out-of-memory"
          If a node of app fails or is drained, it ends up in a crash loop.
          A remaining node runs out of its 4g of memory, and the kernel kills tasks.
          Not tried: give the services on the node memory limits and matching reservations, or add memory.
    "#]]
    .assert_eq(&rows(&audit, &["tasks-fail", "stale-route"]));
}

#[test]
fn a_failure_after_the_monitor_period_is_not_rolled_back() {
    let stack = "
services:
  app:
    image: shop/app:1
    ports: ['80:8080']
    deploy: { replicas: 2, update_config: { failure_action: rollback, monitor: 500ms, parallelism: 2 } }";
    let images = "images: {}";
    let audit = audit_of("monitor", stack, images);
    expect![[r#"
        "no-rollback" "exits"
          If a release exits at its start, app is down until an operator intervenes.
          New tasks fail after the monitor period of 0.5 s, so the update is never rolled back.
          update_config.monitor: 30s
          down for about 9 s, instead of until an operator intervenes
        "slow-rollback" "old-task-stopping"
          If the tag of a release is missing, app is down for 3 to 6 s.
          The old task is gone before the update is rolled back.
          In a trial, it took 3 s: 2.2 s old task stopping, 0.4 s start.
          order: start-first, if it can run twice
          no request fails
    "#]]
    .assert_eq(&rows(&audit, &["no-rollback", "slow-rollback"]));
}

#[test]
fn a_proxy_that_keeps_a_dead_address_has_not_given_up_restarts() {
    let stack = "
services:
  front:
    image: shop/front:1
    ports: ['80:80']
    deploy: { replicas: 2, restart_policy: { condition: on-failure } }
  app:
    image: shop/app:1
    deploy: { endpoint_mode: dnsrr }";
    let images = "images:
  shop/front: { proxy: { kind: nginx, to: 'app:8080' } }";
    let audit = audit_of("proxy", stack, images);
    expect![[r#"
        "stale-route" null
          If the node of app fails or is drained, front is down until an operator intervenes.
          The proxy keeps the address of a task of app that has ended.
          No safe fix is known.
        "stale-route" null
          If a release of app is bad, front is down until an operator intervenes.
          The proxy keeps the address of a task of app that has ended.
          No safe fix is known.
        "not-restarted" "restarts-given-up"
          If docker is restarted on the nodes with tasks, front is down until an operator intervenes.
          Its restart_policy does not replace a task that has ended normally (assumed: the program exits with code 0 on its stop signal).
          restart_policy.condition: any, which restarts it
          it comes back after the restart
        "stale-route" "undetected-loss"
          If a node of front fails, some requests to it fail for 4 to 7 s.
          Requests go to a lost task until Swarm or the proxy notices.
          No safe fix is known.
    "#]]
    .assert_eq(&rows(&audit, &["stale-route", "not-restarted"]));
}

#[test]
fn a_task_is_only_placed_where_its_image_is() {
    let stack = "
services:
  app:
    image: shop/app:1
    ports: ['80:8080']";
    let images = "images:
  shop/app: { missing: true, cached: [manager-1] }";
    let audit = audit_of("local-image", stack, images);
    expect![[r#"
        "image-not-on-node" "pull-fails"
          If the node of app fails or is drained, it is down until the node is back.
          The new node lacks the image, and cannot pull it.
          No fix found.
          This did not help, or harmed data: replicas: 2, if it can run twice.
          Not tried: let the pull succeed: all nodes must reach the registry, and it must have an image of that name; a private one needs a valid `docker login` as well as `--with-registry-auth`.
    "#]].assert_eq(&rows(&audit, &["image-not-on-node", "single-replica"]));
}

#[test]
fn one_unlucky_election_is_a_caveat_with_its_frequency() {
    let stack = "
services:
  db:
    image: postgres:16.4
    environment: { POSTGRES_PASSWORD: example }
    volumes: ['data:/var/lib/postgresql/data']
    deploy:
      placement: { constraints: [node.hostname == node1] }
volumes: { data: {} }";
    let images = "images: {}";
    let audit = audit_of("named", stack, images);
    expect![[r#"
        "tied-to-node" "no-suitable-node"
          If the node of db fails or is drained, it is down until the node is back.
          Only that node satisfies node.hostname == node1.
          No fix tried: it has data, so a second task needs replication in the program itself.
    "#]]
    .assert_eq(&rows(&audit, &["replicas-share-data", "tied-to-node"]));
    expect![[r#"
        "a new leader is elected in 12 to 26 s (5 seeds)"
        "In 1 of 5 elections, the new leader gave up a healthy node and replaced a task of db, which harmed data.""#]].assert_eq(&format!("{}\n{}", audit["fine"][1], audit["based_on"]["caveats"][0]));
}
