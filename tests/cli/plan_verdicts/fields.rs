//! What a plan says of a changed field, against the run of that plan.
use serde_json::Value;

use super::{Change, ONE_NODE};

#[test]
fn a_field_is_said_to_replace_tasks_only_if_the_run_replaces_them() {
    let services = [
        "deploy: {replicas: 2, endpoint_mode: dnsrr}",
        "deploy: {replicas: 3}",
        "deploy: {replicas: 2, labels: {team: shop}}",
        "deploy: {replicas: 2, update_config: {delay: 5s}}",
        "deploy: {replicas: 2, rollback_config: {delay: 5s}}",
        "deploy: {replicas: 2, placement: {constraints: [node.role==manager]}}",
        "deploy: {replicas: 2, restart_policy: {delay: 9s}}",
        "deploy: {replicas: 2}, labels: {team: shop}",
        "deploy: {replicas: 2}, ports: ['80:80']",
    ];
    let change = Change::of("fields", ONE_NODE, "image: web, deploy: {replicas: 2}");
    for service in effort::rows(services) {
        change.write("new.yml", &change.read("old.yml").replace("deploy: {replicas: 2}", service));
        let json: Value = serde_json::from_str(&change.says("PLAN --format json", 0, &[])).unwrap();
        let planned = &json["services"][0];
        let [field] = planned["fields"].as_array().unwrap().as_slice() else { panic!("{planned}") };
        assert_eq!(field["replaces_tasks"], planned["replaced_tasks"] == 2, "{service}: {planned}");
    }
}
