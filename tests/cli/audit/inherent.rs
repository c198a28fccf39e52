//! What the owner cannot change, or has solved already, is not a problem.
use expect_test::expect;

use super::{assert_has, audited, risk, risks, with_file};
use crate::common::run;

#[test]
fn one_node_and_a_service_with_data_take_one_line() {
    let stack = "services: {web: {image: app, ports: ['80:80'], volumes: ['/srv/uploads:/uploads']}}";
    let ran =
        run(&with_file("inherent", "shop.yml", stack), &["audit", "shop.yml", "--managers=1", "--workers=0"]);
    expect![[r#"
        1 service of shop on 1 manager and 0 workers: only inherent risks.
        Site port 80: web.
        A load balancer is assumed to keep users away from a lost node.

        Fine: a cold start took about 7 s (3 seeds); services recover from a restart of docker; a registry
        outage adds no downtime to a node failure or cold start.
        Inherent in this setup: nothing runs while the only node is down; a bad release interrupts a service
        with data or a cache (web).
        14 trials; pull and start times are assumed.
        --details shows all causes, commands and assumptions; --scenarios DIR writes the runs.
    "#]]
    .assert_eq(&ran.stdout);
    assert_eq!(ran.code, 0);
}

#[test]
fn data_on_a_path_that_looks_shared_is_not_pinned() {
    let stack = "services:
  web: {image: app, volumes: ['/mnt/gluster/uploads:/uploads'], deploy: {replicas: 3, update_config: {order: start-first}}}
  grafana: {image: grafana/grafana, volumes: ['/mnt/gluster/grafana:/var/lib/grafana']}
  single: {image: app, volumes: ['/mnt/nfs/single:/data'], deploy: {update_config: {order: start-first}}}
  local: {image: app, volumes: ['/mnt/disk/local:/data']}";
    let audit =
        audited(&with_file("looks-shared", "shop.yml", stack), &["shop.yml", "--managers=3", "--workers=0"]);
    let of_data = risks(&audit).iter().filter(|risk| risk["data"] == true);
    let fixes: Vec<String> =
        of_data.map(|risk| format!("{} {}\n", risk["services"], risk["fix"]["text"])).collect();
    expect![[r#"
        ["shop_local"] "pin it to the node that has its data"
        ["shop_single"] "order: stop-first"
    "#]]
    .assert_eq(&fixes.concat());
    assert_has(&audit["based_on"]["caveats"][0], "shared by all nodes: /mnt/gluster and /mnt/nfs");
}

#[test]
fn a_proxy_with_certificates_may_roll_back() {
    let stack = "services: {edge: {image: 'traefik:v3.4', ports: ['80:80'], volumes: ['/srv/acme:/acme']}}";
    let audit = audited(
        &with_file("proxy-rollback", "shop.yml", stack),
        &["shop.yml", "--managers=1", "--workers=0"],
    );
    assert_eq!(risk(&audit, "no-rollback", "shop_edge")["fix"]["text"], "failure_action: rollback");
}
