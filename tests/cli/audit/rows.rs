//! What is broken already, what was not checked, and rows that tell one story.
use std::fs;

use serde_json::{Value, json};

use super::{SHOP, assert_has, audited, database, dump, risk, risks, web, with_ended_tasks, with_file};
use crate::common::run;

fn codes_of<'a>(audit: &'a Value, service: &str) -> Vec<&'a str> {
    let has = |risk: &&Value| risk["services"].as_array().is_some_and(|all| all.contains(&json!(service)));
    risks(audit).iter().filter(has).filter_map(|risk| risk["code"].as_str()).collect()
}

#[test]
fn the_tasks_of_a_dead_service_give_its_cause() {
    let with =
        |mount: Value| json!({ "TaskTemplate": { "ContainerSpec": { "Image": "app", "Mounts": [mount] } } });
    let relative = with(json!({ "Type": "volume", "Target": "x:/y" }));
    let driver = json!({ "DriverConfig": { "Name": "vieux/sshfs" } });
    let plugin = with(json!({ "Type": "volume", "Source": "ssh", "Target": "/y", "VolumeOptions": driver }));
    let services: [(&str, Value, &[&str]); 4] = [
        ("web", web(), &["m1"]),
        ("relative", relative, &[]),
        ("plugin", plugin, &[]),
        ("db", database(), &[]),
    ];
    let exit = ("w1", "failed", "task: non-zero exit (1): hunter2");
    let text = with_ended_tasks(&dump(&["m1:a", "w1:a"], &services), ("db", &database()), &[exit, exit]);
    let audit = audited(&with_file("dead", "dump.json", &text), &["dump.json"]);
    assert_has(&risk(&audit, "tasks-fail", "relative")["cause"], "invalid mount target");
    assert_has(&risk(&audit, "no-node", "plugin")["cause"], "missing plugin");
    assert_has(&risk(&audit, "tasks-fail", "db")["cause"], "task: non-zero exit (1)");
    assert_eq!(codes_of(&audit, "db"), ["tasks-fail"]);
    assert!(!audit.to_string().contains("hunter2"));
}

#[test]
fn a_service_of_a_stack_file_that_never_runs_has_one_row() {
    let stack = "services: { web: { image: app }, queue: { image: 'redis:7', volumes: ['q:/data'] } }\nvolumes: { q: {} }";
    let audit = audited(&with_file("never", "s.yml", stack), &["s.yml", "--workers", "0"]);
    assert_eq!(codes_of(&audit, "s_queue"), ["tasks-fail"]);
}

#[test]
fn what_was_not_checked_is_named() {
    let hook =
        "        - traefik.http.routers.hook.rule=Host(`hook.example`) && Header(`X-Key`, `hunter2`)\n  db:";
    let stack =
        SHOP.replacen("  db:", hook, 1).replace("`shop.example`)", "`shop.example`) || Host(`www.example`)");
    let folder = with_file("unchecked", "s.yml", &stack);
    let audit = audited(&folder, &["s.yml", "--workers", "0"]);
    let caveats = json!(audit["based_on"]["caveats"].to_string());
    assert_has(&caveats, "No requests were sent to the route hook for hook.example of web:");
    assert_has(&caveats, "Not checked for data (unknown image, no volume): web.");
    assert!(!audit.to_string().contains("hunter2"));
}

#[test]
fn a_variable_with_the_name_of_a_service_counts_as_a_call() {
    for (variable, is_assumed) in [("DB", false), ("POSTGRES_DB", true)] {
        let stack = format!(
            "services: {{ app: {{ image: app, ports: ['80:80'], environment: {{ {variable}: db }} }}, db: {{ image: 'postgres:16', environment: [POSTGRES_PASSWORD=x] }} }}"
        );
        let audit = audited(&with_file(variable, "s.yml", &stack), &["s.yml", "--workers", "0"]);
        assert_eq!(risk(&audit, "data-in-container", "s_db")["need_assumed"], is_assumed, "{variable}");
    }
}

#[test]
fn rows_are_ranked_by_level_and_do_not_repeat_each_other() {
    let on_manager = |mut spec: Value| {
        spec["TaskTemplate"]["Placement"] = json!({ "Constraints": ["node.role==manager"] });
        spec
    };
    let image = |image: &str| json!({ "TaskTemplate": { "ContainerSpec": { "Image": image } } });
    let mut files = web();
    files["TaskTemplate"]["ContainerSpec"]["Mounts"] =
        json!([{ "Type": "volume", "Source": "files", "Target": "/files" }]);
    let services: [(&str, Value, &[&str]); 4] = [
        ("web", on_manager(files), &["m1"]),
        ("db", on_manager(database()), &["m1"]),
        ("cache", image("redis:7"), &["w1"]),
        ("worker", image("worker"), &["w2"]),
    ];
    let text = dump(&["m1:a", "w1:a", "w2:a"], &services);
    let audit = audited(&with_file("noise", "dump.json", &text), &["dump.json"]);
    assert!(risks(&audit).is_sorted_by_key(|risk| risk["level"] != "problem"));
    assert_eq!(risk(&audit, "data-in-container", "cache")["level"], "note");
    assert_eq!(risk(&audit, "tied-to-node", "web"), risk(&audit, "tied-to-node", "db"));
    assert_has(&risk(&audit, "single-replica", "worker")["cause"], "If the registry is down");
    assert!(!codes_of(&audit, "worker").contains(&"image-not-on-node"));
}

#[test]
fn replicas_that_exist_are_not_advised() {
    let mut web = web();
    web["TaskTemplate"]["Placement"] = json!({ "Constraints": ["node.labels.zone==a"] });
    let text = dump(&["m1:b", "w1:a", "w2:a", "w3:c"], &[("web", web, &["w1", "w2"])]);
    let audit = audited(&with_file("replicas", "dump.json", &text), &["dump.json"]);
    assert_eq!(
        risk(&audit, "tied-to-node", "web")["fix"]["text"],
        "if nothing needs it there, drop that constraint"
    );
}

#[test]
fn a_node_that_misses_the_gossip_of_a_cold_start_is_told_apart() {
    let stack = "services: { web: { image: app, ports: ['80:80'], deploy: { replicas: 3 } } }";
    let audit = audited(&with_file("cold", "s.yml", stack), &["s.yml"]);
    assert_has(&json!(audit["based_on"]["caveats"].to_string()), "which varies widely from run to run");
}

#[test]
fn stacks_share_a_proxy_in_any_order_and_a_refused_one_is_a_row() {
    let edge = "
services:
  proxy:
    image: traefik:v3.4
    command: [--providers.swarm, --providers.swarm.exposedByDefault=false, --entrypoints.web.address=:80]
    ports: ['80:80']
    networks: [public]
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
    deploy: { placement: { constraints: [node.role == manager] } }
networks: { public: {} }";
    let folder = with_file("stacks", "edge.yml", edge);
    let site = |name: &str| {
        format!(
            "services: {{ web: {{ image: app, networks: [edge_public], deploy: {{ labels: [traefik.enable=true,
            'traefik.http.routers.{name}.rule=Host(`{name}.example`)', traefik.http.services.{name}.loadbalancer.server.port=80] }} }} }}
networks: {{ edge_public: {{ external: true }} }}"
        )
    };
    let others = [
        ("shop.yml", site("shop")),
        ("wiki.yml", site("wiki")),
        ("port.yml", "services: { web: { image: app, ports: ['80:80'] } }".to_owned()),
        ("typo.yml", "services: { web: { image: app, prots: [] } }".to_owned()),
    ];
    others.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("written"));
    let audit =
        audited(&folder, &["typo.yml", "shop.yml", "edge.yml", "port.yml", "wiki.yml", "--workers", "0"]);
    assert_eq!(audit["based_on"]["services"], json!(["edge_proxy", "shop_web", "wiki_web"]));
    assert_eq!(audit["based_on"]["without_requests"], json!([]));
    assert_eq!(
        risk(&audit, "no-rollback", "edge_proxy")["cases"][0]["sites"],
        json!(["shop.example", "wiki.example"])
    );
    let refused: Vec<&Value> = risks(&audit).iter().filter(|risk| risk["code"] == "refused").collect();
    assert_has(&refused[0]["cause"], "prots");
    assert_has(&refused[1]["text"], "docker refuses the stack port");
}

#[test]
fn survive_takes_the_zones_of_a_dump_from_its_labels() {
    let text = dump(&["m1:a", "m2:b", "m3:c"], &[("web", web(), &["m1", "m2"])]);
    let text = with_ended_tasks(&text, ("web", &web()), &[("", "shutdown", "")]);
    let folder = with_file("zones", "dump.json", &text);
    let imported = run(&folder, &["import", "dump.json"]);
    assert!(!imported.stderr.contains("without a node"), "{}", imported.stderr);
    fs::write(folder.join("cluster.yaml"), imported.stdout).expect("written");
    let ran = run(&folder, &["survive", "cluster.yaml", "--zones", "--seeds", "0..1"]);
    assert!(ran.code == 0 && ran.stdout.contains("zone=a"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn a_row_says_if_no_fix_was_tried_and_if_its_length_is_assumed() {
    let stack = "services: { web: { image: app, networks: [edge], deploy: { replicas: 3, restart_policy: { delay: 1s }, labels: [
        traefik.enable=true, 'traefik.http.routers.web.rule=Host(`a.example`)', traefik.http.services.web.loadbalancer.server.port=80] } } }
networks: { edge: { external: true } }";
    let audit = audited(&with_file("simulated", "s.yml", stack), &["s.yml", "--workers", "0"]);
    assert_has(&risk(&audit, "stale-route", "s_web")["why_no_fix"], "No safe fix is known");
    let release = risk(&audit, "no-rollback", "s_web");
    assert_has(&release["text"], "until an operator intervenes (assumed: the crash loop goes on)");
    assert_eq!(release["cases"][0]["until_assumed"], true);

    let text = dump(&["m1:a"], &[("web", web(), &["m1"])]);
    let audit = audited(&with_file("observed", "dump.json", &text), &["dump.json"]);
    assert_eq!(
        risk(&audit, "no-rollback", "web")["text"],
        "If a release is bad, web is down until an operator intervenes."
    );
}

#[test]
fn only_services_and_volumes_lose_the_name_of_their_stack() {
    let stack =
        "services: { web: { image: app, deploy: { placement: { constraints: [node.hostname == s_1] } } } }";
    let audit = audited(&with_file("prefix", "s.yml", stack), &["s.yml", "--workers", "1"]);
    assert_has(&risk(&audit, "tied-to-node", "s_web")["cause"], "node.hostname == s_1");
}

#[test]
fn a_middleware_that_no_stack_defines_is_a_warning() {
    let stack = SHOP.replace(
        "- traefik.enable=true",
        "- traefik.enable=true\n        - traefik.http.routers.auth.middlewares=login",
    );
    let folder = with_file("middleware", "s.yml", &stack);
    let audit = audited(&folder, &["s.yml", "--workers", "0"]);
    let row = risk(&audit, "no-route", "s_web");
    assert_eq!(row["level"], "warning");
    assert_has(&row["text"], "unless the middleware login exists");
    let plan = run(&folder, &["plan", "-c", "s.yml"]).stdout;
    assert!(plan.contains("unless the middleware login exists"), "{plan}");
}

#[test]
fn a_kill_for_memory_is_told_from_other_exits_with_its_code() {
    let stack = "services: { web: { image: app, deploy: { resources: { limits: { memory: 200M } } } }, big: { image: big }, own: { image: own } }";
    let folder = with_file("memory", "s.yml", stack);
    let images =
        "images: { app: { memory: 400M }, big: { memory: 100G }, own: { exit: { code: 137, after: 1s } } }";
    fs::write(folder.join("images.yml"), images).expect("written");
    let audit = audited(&folder, &["s.yml", "--workers", "0", "--images", "images.yml"]);
    let plan = run(&folder, &["plan", "-c", "s.yml", "--images", "images.yml", "--format", "json"]).stdout;
    for (service, why) in effort::rows([
        ("s_web", "The kernel kills a task at its memory limit of 200m."),
        ("s_big", "The kernel kills a task when its node runs out of its 8g of memory (assumed)."),
    ]) {
        assert_has(&risk(&audit, "tasks-fail", service)["cause"], why);
        assert!(plan.contains(why), "{plan}");
    }
    assert!(!risk(&audit, "tasks-fail", "s_own")["cause"].to_string().contains("kernel"));
}

/// [`SHOP`] with further labels of routers.
fn with_routers(labels: &[&str]) -> String {
    let lines: Vec<String> =
        labels.iter().map(|label| format!("        - traefik.http.routers.{label}\n")).collect();
    SHOP.replacen("  db:", &(lines.concat() + "  db:"), 1)
}

#[test]
fn failed_requests_confirm_only_the_finding_that_causes_them() {
    let stack = with_routers(&["b.rule=Host(`b.example`)", "b.entrypoints=nope"])
        .replace("image: shop/web:1.0", "image: shop/web:1.0\n    networks: [inner]")
        .replace("image: postgres:16.3", "image: nginx\n    networks: [inner]")
        .replace("command: [postgres, -c, ssl_passphrase=hunter2secret]", "")
        .replace("5432/shop\"", "5433/shop\", OTHER_URL: 'postgres://db:5434'")
        + "networks: { inner: {} }";
    let audit = audited(&with_file("proof", "s.yml", &stack), &["s.yml", "--workers", "0"]);
    assert_has(&risk(&audit, "proxy-network", "s_web")["cause"], "Requests to shop.example fail");
    assert_has(&risk(&audit, "no-route", "s_web")["cause"], "Requests to b.example fail");
    let calls = risk(&audit, "wrong-port", "s_web");
    assert_has(&calls["cause"], "no request confirms it. Also: ");
    assert_eq!(calls["cases"][0]["sites"], json!([]));
    assert!(!calls["cause"].to_string().contains("too."), "{calls}");
}

#[test]
fn another_broken_route_does_not_hide_an_undefined_middleware() {
    let stack =
        with_routers(&["auth.middlewares=login,zip", "b.rule=Host(`b.example`)", "b.entrypoints=nope"]);
    let without_port = stack.replace("server.port=8000", "passhostheader=true");
    for (name, stack, other) in
        effort::rows([("entry", stack, "nope"), ("port", without_port, "no label names its port")])
    {
        let folder = with_file(&format!("middleware-{name}"), "s.yml", &stack);
        for line in
            [&["audit", "s.yml", "--workers", "0", "--details"][..], &["plan", "-c", "s.yml", "--details"]]
        {
            let text = run(&folder, line).stdout.split_whitespace().collect::<Vec<_>>().join(" ");
            for part in [other, "unless the middleware login exists", "unless the middleware zip exists"] {
                assert!(text.contains(part), "no `{part}` in {text}");
            }
        }
    }
}

#[test]
fn equivalent_hosts_are_tried_once_unless_the_first_does_harm() {
    let nodes = ["m1:a", "w1:a", "w2:a", "w3:a", "w4:a"];
    let job = || json!({ "TaskTemplate": { "ContainerSpec": { "Image": "app" } } });
    let audit_of = |name, services: &[(&str, Value, &[&str])]| {
        audited(&with_file(name, "dump.json", &dump(&nodes, services)), &["dump.json"])
    };
    let harmless = audit_of("equivalent", &[("a", job(), &["w1", "w2"]), ("b", job(), &["w3", "w4"])]);
    assert_has(&json!(harmless["based_on"]["caveats"].to_string()), "Not tried: 3 hosts");
    assert_has(&harmless["fine"][0], "the loss of w1, w2, w3 and w4");
    let harmful = audit_of("not-equivalent", &[("a", job(), &["w1"]), ("b", job(), &["w3"])]);
    assert_eq!(risk(&harmful, "single-replica", "b")["services"].as_array().map(Vec::len), Some(2));
}
