//! `swarm-sim audit`.
mod causes;
mod fixes;
mod inherent;
mod rows;
mod sites;
mod timing;

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::common::{command, files, finish, folder, run};

const SHOP: &str = r#"
services:
  proxy:
    image: traefik:v3.4
    command: [--providers.swarm, --providers.swarm.exposedByDefault=false, --entrypoints.web.address=:80]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: { placement: { constraints: [node.labels.edge == true] } }
  web:
    image: shop/web:1.0
    environment: { DATABASE_URL: "postgres://shop:hunter2secret@db:5432/shop" }
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.auth.rule=Host(`shop.example`)
        - traefik.http.services.auth.loadbalancer.server.port=8000
  db:
    image: postgres:16.3
    command: [postgres, -c, ssl_passphrase=hunter2secret]
    environment: { POSTGRES_PASSWORD: hunter2secret }
    volumes: ["data:/var/lib/postgresql/data"]
volumes: { data: {} }
"#;

fn with_file(test: &str, name: &str, text: &str) -> PathBuf {
    let folder = folder(&format!("audit-{test}"));
    fs::write(folder.join(name), text).expect("written");
    folder
}

/// The audit as JSON. Each of its scenarios must show the harm that it expects.
fn audited(folder: &Path, arguments: &[&str]) -> Value {
    let _ = fs::remove_dir_all(folder.join("runs"));
    let ran = run(folder, &[&["audit", "--format", "json", "--scenarios", "runs"], arguments].concat());
    let audit: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    assert_eq!(files(&folder.join("runs")).len(), risks(&audit).len());
    let tested = run(folder, &["test", "runs"]);
    assert_eq!(tested.code, 0, "{}{}", tested.stdout, tested.stderr);
    audit
}

fn risks(audit: &Value) -> &[Value] {
    audit["risks"].as_array().expect("a list")
}

/// The risk with this code that concerns a service.
#[track_caller]
fn risk<'a>(audit: &'a Value, code: &str, service: &str) -> &'a Value {
    let has = |risk: &&Value| {
        risk["code"] == code && risk["services"].as_array().is_some_and(|all| all.contains(&json!(service)))
    };
    risks(audit).iter().find(has).unwrap_or_else(|| {
        let all: Vec<String> =
            risks(audit).iter().map(|risk| format!("{} {}", risk["code"], risk["text"])).collect();
        panic!("no {code} of {service} in {all:#?}")
    })
}

#[track_caller]
fn assert_has(text: &Value, part: &str) {
    assert!(text.as_str().is_some_and(|text| text.contains(part)), "`{part}` is not in {text}");
}

/// A dump with nodes as `NAME:ZONE`, and services with the node of each task.
fn dump(nodes: &[&str], services: &[(&str, Value, &[&str])]) -> String {
    let mut objects = Vec::new();
    for (name, zone) in nodes.iter().filter_map(|node| node.split_once(':')) {
        let role = if name.starts_with('m') { "manager" } else { "worker" };
        let spec = json!({ "Role": role, "Availability": "active", "Labels": { "zone": zone } });
        objects.push(json!({ "ID": name, "Spec": spec, "Description": { "Hostname": name }, "Status": { "State": "ready" } }));
    }
    for (name, spec, hosts) in services {
        let mut spec = spec.clone();
        (spec["Name"], spec["Mode"]) =
            (json!(name), json!({ "Replicated": { "Replicas": hosts.len().max(1) } }));
        for (slot, host) in hosts.iter().enumerate() {
            objects.push(json!({
                "ServiceID": name, "NodeID": host, "Slot": slot + 1, "Spec": spec["TaskTemplate"],
                "DesiredState": "running", "Status": { "State": "running" },
            }));
        }
        objects.push(json!({ "ID": name, "Spec": spec }));
    }
    json!(objects).to_string()
}

/// A dump with earlier tasks of a service, each with its node, state and error.
fn with_ended_tasks(dump: &str, (name, spec): (&str, &Value), tasks: &[(&str, &str, &str)]) -> String {
    let mut objects: Vec<Value> = serde_json::from_str(dump).expect("a list");
    objects.extend(tasks.iter().map(|(node, state, error)| {
        json!({
            "ServiceID": name, "NodeID": node, "Slot": 1, "Spec": spec["TaskTemplate"],
            "DesiredState": "shutdown", "Status": { "State": state, "Err": error },
        })
    }));
    json!(objects).to_string()
}

fn database() -> Value {
    let mount = json!({ "Type": "volume", "Source": "data", "Target": "/var/lib/postgresql/data" });
    json!({ "TaskTemplate": { "ContainerSpec": { "Image": "postgres:16", "Env": ["POSTGRES_PASSWORD=x"], "Mounts": [mount] } } })
}

fn web() -> Value {
    let ports = json!({ "Ports": [{ "Protocol": "tcp", "TargetPort": 80, "PublishedPort": 80 }] });
    json!({ "TaskTemplate": { "ContainerSpec": { "Image": "shop/web:1" } }, "EndpointSpec": ports })
}

#[test]
fn a_stack_is_ranked_by_data_and_then_by_its_users() {
    let folder = with_file("stack", "shop.yml", SHOP);
    let audit = audited(&folder, &["shop.yml", "--workers", "2"]);
    let data = &risks(&audit)[0];
    assert_eq!(data, risk(&audit, "local-volume", "shop_db"));
    assert_eq!(data["text"], "If the node of db fails or is drained, it starts without its data.");
    assert_eq!(data["fix"]["remains"], "no data lost, down until the node is back");
    assert_eq!(
        data["fix"]["commands"],
        json!(["docker service update --detach --constraint-add node.hostname==NODE shop_db"])
    );
    let proxy = risk(&audit, "tied-to-node", "shop_proxy");
    assert_has(&proxy["text"], "shop.example behind proxy is down until the node is back");
    assert_has(&proxy["cause"], "assumed");
    assert_has(&risk(&audit, "single-replica", "shop_web")["fix"]["text"], "replicas: 2");
    assert_has(
        &risk(&audit, "no-rollback", "shop_web")["fix"]["text"],
        "a health check and order: start-first",
    );
    assert_eq!(audit["based_on"]["without_requests"], json!(["shop_db"]));
    assert!(!audit.to_string().contains("hunter2"), "a secret is in the audit");
    for risk in risks(&audit) {
        let words = format!("{} {} {}", risk["text"], risk["cause"], risk["fix"]);
        assert!(!words.contains("worker-") && !words.contains("manager-"), "a made-up host is in {words}");
        for line in risk["fix"]["commands"].as_array().into_iter().flatten().filter_map(Value::as_str) {
            let is_risky = ["start-first", "--replicas", "--force", "--constraint-rm"]
                .iter()
                .any(|flag| line.contains(flag));
            assert!(!(is_risky && line.ends_with("shop_db")), "{line}");
        }
    }
}

#[test]
fn each_way_to_lose_data_has_its_own_row() {
    let stack = "
services:
  bare: { image: 'mariadb:11', environment: { MARIADB_ROOT_PASSWORD: x } }
  cache: { image: 'redis:7' }
  files: { image: app, volumes: ['/srv/files:/files'] }
  twice:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: x }
    volumes: ['data:/var/lib/postgresql/data']
    deploy: { update_config: { order: start-first }, placement: { constraints: [node.hostname == db] } }
  shared: { image: app, volumes: ['nfs:/files', 'sockets:/run/app'] }
volumes:
  data: {}
  sockets: {}
  nfs: { driver_opts: { type: nfs, o: 'addr=10.0.0.9', device: ':/files' } }
";
    let audit = audited(&with_file("data", "s.yml", stack), &["s.yml", "--workers", "1"]);
    for (code, service, level, fix) in [
        ("start-first-with-data", "s_twice", "problem", "stop-first"),
        ("data-in-container", "s_bare", "problem", "back up the data"),
        ("host-path", "s_files", "warning", "pin it"),
    ] {
        let risk = risk(&audit, code, service);
        assert_eq!(risk["level"], level, "{service}");
        assert_has(&risk["fix"]["text"], fix);
    }
    assert_eq!(risk(&audit, "data-in-container", "s_cache")["inherent"], true);
    assert_has(&risk(&audit, "host-path", "s_files")["text"], "unless the path is shared");
    assert_has(&risk(&audit, "single-replica", "s_shared")["why_no_fix"], "it can write to the volume s_nfs");
}

#[test]
fn a_dump_names_its_hosts_and_zones() {
    let nodes = ["m1:a", "m2:a", "m3:b", "w1:b", "w2:b", "w3:c", "w4:c", "w5:a"];
    let mut lost = web();
    lost["EndpointSpec"] = json!({});
    lost["TaskTemplate"]["Placement"] = json!({ "Constraints": ["node.labels.gpu==1"] });
    let text =
        dump(&nodes, &[("db", database(), &["w1"]), ("web", web(), &["w3", "w4"]), ("lost", lost, &[])]);
    let folder = with_file("dump", "dump.json", &text);
    let audit = audited(&folder, &["dump.json"]);
    assert_eq!(risk(&audit, "local-volume", "db")["fix"]["text"], "pin it to w1");
    assert_has(&risk(&audit, "replicas-together", "web")["text"], "If zone=c fails");
    assert_has(&risk(&audit, "stale-route", "web")["text"], "If w3 or w4 fails");
    assert_has(&risk(&audit, "no-node", "lost")["text"], "Broken already");
    let quorum =
        risks(&audit).iter().find(|risk| risk["code"] == "no-quorum").expect("zone a has two managers");
    assert_has(&quorum["text"], "If zone=a fails");
    assert_has(&quorum["fix"]["text"], "promote 2 workers");
    assert_has(&json!(audit["based_on"]["caveats"].to_string()), "same role and the same kinds of tasks");
    let piped = |jobs| {
        let mut command = command(&folder, &["audit", "-", "--details", "--jobs", jobs]);
        command.stdin(fs::File::open(folder.join("dump.json")).expect("written"));
        finish(command).stdout
    };
    assert_has(&json!(piped("1")), "If w1 fails or is drained, db starts without its data.");
    assert_eq!(piped("1"), piped("3"));
}

#[test]
fn an_assumed_proxy_carries_requests_and_has_no_rows() {
    let stack = "services: { web: { image: app, networks: [edge], deploy: { replicas: '${N}', labels: [traefik.enable=true,
        'traefik.http.routers.web.rule=Host(`a.example`)', traefik.http.services.web.loadbalancer.server.port=80] } } }
networks: { edge: { external: true } }";
    let audit = audited(&with_file("assumed", "s.yml", stack), &["s.yml", "--workers", "0"]);
    assert_eq!(audit["based_on"]["services"], json!(["s_web"]));
    let release = risk(&audit, "no-rollback", "s_web");
    assert_eq!(release["cases"][0]["sites"], json!(["a.example"]));
    assert_has(&release["cause"], "the replicas are unknown");
}

#[test]
fn a_route_that_fails_from_the_start_is_broken_already() {
    let stack = SHOP.replace("image: shop/web:1.0", "image: shop/web:1.0\n    networks: [inner]")
        + "networks: { inner: {} }";
    let audit = audited(&with_file("broken", "s.yml", &stack), &["s.yml", "--workers", "0"]);
    let broken = risk(&audit, "proxy-network", "s_web");
    assert_has(&broken["text"], "Broken already");
    assert_has(&broken["cause"], "Requests to shop.example fail in the simulation");
}

#[test]
fn a_service_that_gives_up_stays_down_after_the_registry_is_back() {
    let stack =
        "services: { web: { image: app, ports: ['80:80'], deploy: { restart_policy: { max_attempts: 2, window: 1h },
        placement: { constraints: [node.role == worker] } } } }";
    let audit = audited(&with_file("registry", "s.yml", stack), &["s.yml", "--workers", "2"]);
    let risk = risk(&audit, "not-restarted", "s_web");
    assert_has(&risk["text"], "while the registry is down, it is down until an operator intervenes");
    assert_eq!(
        risk["fix"]["remains"],
        "down until the registry is back, instead of until an operator intervenes"
    );
}

#[test]
fn a_promotion_does_not_set_data_adrift() {
    let text = dump(&["m1:a", "w1:a", "w2:a"], &[("db", database(), &["m1"])]);
    let audit = audited(&with_file("promotion", "dump.json", &text), &["dump.json"]);
    assert_eq!(
        risk(&audit, "no-quorum", "db")["fix"]["text"],
        "pin db, which could then move, and promote 2 workers (run the commands of row 1 first)"
    );
}

#[test]
fn the_level_decides_the_exit_code() {
    let safe =
        "services: { web: { image: app, ports: ['80:80'], healthcheck: { test: [CMD, check], interval: 5s },
        deploy: { replicas: 3, update_config: { order: start-first, failure_action: rollback } } } }";
    let folder = with_file("exit", "safe.yml", safe);
    fs::write(folder.join("one.yml"), "services: { web: { image: app, ports: ['80:80'] } }")
        .expect("written");
    let code = |arguments: &[&str]| run(&folder, &[&["audit", "--workers", "1"], arguments].concat()).code;
    assert_eq!([code(&["safe.yml"]), code(&["one.yml"])], [0, 1]);
    assert_eq!(["data", "never", "warning"].map(|level| code(&["one.yml", "--fail-on", level])), [0, 0, 1]);
}

#[test]
fn the_text_fits_a_screen_and_what_users_write_stays_text() {
    let stack = SHOP
        .replace("node.labels.edge == true", "'node.labels.edge == ${EDGE}'")
        .replace("data:/var", "/srv/<b>@x|y:/var");
    let folder = with_file("formats", "shop.yml", &stack);
    let output_of =
        |format| run(&folder, &["audit", "shop.yml", "--workers", "1", "--format", format]).stdout;
    let text = output_of("text");
    assert!(text.lines().count() <= 30 && text.lines().all(|line| line.chars().count() <= 100), "{text}");
    assert!(text.contains("/srv/<b>@x|y") && text.contains("EDGE"), "{text}");
    let markdown = output_of("markdown");
    assert!(markdown.contains(r"`/srv/<b>@x\|y`") && !markdown.contains("<b>@x|y"), "{markdown}");
    let page = output_of("html");
    assert!(
        page.contains("/srv/&lt;b&gt;@x|y")
            && page.contains("<iframe")
            && !page.contains("<b>@x")
            && !page.contains("hunter2")
    );
}

#[test]
fn scenarios_replace_only_those_of_an_audit() {
    let folder = with_file("files", "dump.json", &dump(&["m1:a"], &[("web", web(), &["m1"])]));
    let audit = || run(&folder, &["audit", "dump.json", "--scenarios", "runs", "--fail-on", "never"]);
    assert_eq!(audit().code, 0);
    let (runs, written) = (folder.join("runs"), files(&folder.join("runs")));
    let first = runs.join(&written[0]);
    for copy in ["mine.yaml".to_owned(), written[0].replacen("01", "77", 1)] {
        fs::copy(&first, runs.join(copy)).expect("copied");
    }
    assert_eq!(audit().code, 0);
    assert_eq!(
        files(&runs),
        [written, vec!["77-no-rollback.yaml".to_owned(), "mine.yaml".to_owned()]].concat()
    );
    fs::write(&first, "notes").expect("written");
    let refused = audit();
    assert!(refused.code == 2 && refused.stderr.contains("already exists"), "{}", refused.stderr);
    assert_eq!(fs::read_to_string(first).expect("it stays"), "notes");
}

#[test]
fn bad_input_is_explained() {
    let folder = with_file("input", "dump.json", &dump(&["m1:a"], &[]));
    fs::write(folder.join("a.yml"), "services: { web: { image: app, ports: ['80:80'] } }").expect("written");
    let bad = "services: { web: { image: app, deploy: { placement: { constraints: [node.role] } } } }";
    fs::write(folder.join("bad.yml"), bad).expect("written");
    for (name, host) in [("web.json", "m1"), ("later.json", "w1")] {
        fs::write(folder.join(name), dump(&["m1:a", "w1:a"], &[("web", web(), &[host])])).expect("written");
    }
    for (arguments, message) in [
        (&["dump.json"][..], "the dump has no services"),
        (&["dump.json", "a.yml"], "is a dump, and a.yml is not"),
        (&["dump.json", "--workers", "2"], "are for stack files"),
        (&["bad.yml"], "docker refuses the stack bad"),
        (&["web.json", "later.json"], "web.json and later.json are two dumps"),
        (&["a.yml", "--scenarios", "a.yml"], "is not a folder"),
    ] {
        let ran = run(&folder, &[&["audit"], arguments].concat());
        assert!(ran.code == 2 && ran.stderr.contains(message), "{arguments:?}: {}", ran.stderr);
    }
}
