//! Stack files with Traefik: what its version, flags, files and labels make of the routes.
use std::fs;
use std::path::PathBuf;

use expect_test::expect_file;
use serde_json::Value;

use crate::common::with_advice::run;
use crate::common::{ProgramOutput, folder};
use crate::transcripts::assert_cases;

const STACK: &str = "services:
  proxy:
    image: traefik:v3.1
    command: [--providers.swarm, '--entrypoints.web.address=:80']
    ports: ['8000:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock']
    deploy: {placement: {constraints: [node.role==manager]}}
  web:
    image: nginx:1.27
    deploy:
      labels:
        - traefik.http.routers.w.rule=Host(`a.test`) && PathPrefix(`/shop`)
        - traefik.http.services.w.loadbalancer.server.port=80
";
const SWARM_MODE: (&str, &str) = ("--providers.swarm", "--providers.docker.swarmMode=true");
const VERSION_2: (&str, &str) = ("v3.1", "v2.11");
const FILE: (&str, &str) = ("volumes: [", "volumes: ['/srv/t.yml:/etc/traefik/traefik.yml', ");
const ON_CONTAINERS: (&str, &str) = ("    deploy:\n      labels:", "    labels:");

/// The stack with some texts replaced, and with more labels below `traefik.http`.
fn stack(changes: &[(&str, &str)], labels: &[&str]) -> String {
    let changed = changes.iter().fold(STACK.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    });
    labels.iter().fold(changed, |text, label| text + "        - traefik.http." + label + "\n")
}

fn saved(name: &str, text: &str) -> PathBuf {
    let folder = folder(&format!("traefik-{name}"));
    fs::write(folder.join("stack.yml"), text).expect("written");
    folder
}

fn words(ran: &ProgramOutput) -> String {
    ran.stdout.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Runs a stack, and checks the exit code and a part of the report.
#[track_caller]
fn check(name: &str, text: &str, code: i32, part: &str) {
    let ran = run(&saved(name, text), &["run", "stack.yml"]);
    assert!(ran.code == code && words(&ran).contains(part), "{name}: {}{}", ran.stdout, ran.stderr);
}

const ALL_OK: &str = "users-of-a.test 300 300 0";

#[test]
fn requests_go_to_the_hosts_in_the_labels() {
    let scenario = run(&saved("new", STACK), &["new", "stack.yml"]).stdout;
    assert!(
        scenario.contains("host: a.test, path: /shop") && !scenario.contains("users-of-proxy"),
        "{scenario}"
    );
    check("works", STACK, 0, ALL_OK);
    check("by-label", &stack(&[("role==manager", "labels.edge==yes")], &[]), 0, ALL_OK);
    check("on-worker", &stack(&[("==manager", "==worker")], &[]), 1, "users-of-a.test 300 0 300");
    check("misplaced", &stack(&[ON_CONTAINERS], &[]), 1, "they belong under deploy.labels");
    check("no-host", &stack(&[("Host(`a.test`) && ", "")], &[]), 0, "test its ports and not its routes");
}

#[test]
fn the_open_dashboard_has_a_port_of_its_own() {
    let labels = "    deploy:
      placement: {constraints: [node.role==manager]}
      labels:
        - traefik.http.routers.d.rule=Host(`d.test`)
        - traefik.http.services.d.loadbalancer.server.port=8080
        - traefik.docker.network=inner";
    let routed = ("    deploy: {placement: {constraints: [node.role==manager]}}", labels);
    let with =
        |flags| stack(&[routed, ("--providers.swarm", flags)], &[]) + "networks: {default: {name: inner}}\n";
    let (works, fails) = ("users-of-d.test 300 300 0", "users-of-d.test 300 0 300");
    check("dashboard", &with("--providers.swarm, --api.insecure"), 0, works);
    check("dashboard-closed", &with("--providers.swarm, --api.insecure=false"), 1, fails);
    let moved = with("--providers.swarm, --api.insecure, '--entrypoints.traefik.address=:9000'");
    check("dashboard-moved", &moved, 1, fails);
}

#[test]
fn flags_of_another_version_make_it_exit() {
    check("removed", &stack(&[SWARM_MODE], &[]), 1, "has been removed in Traefik 3");
    check("too-new", &stack(&[VERSION_2], &[]), 1, "Traefik 2 does not know");
    check("version-2", &stack(&[VERSION_2, SWARM_MODE], &[]), 0, ALL_OK);
    check("no-version", &stack(&[("v3.1", "latest"), SWARM_MODE], &[]), 0, ALL_OK);
    check("flags-unread", &stack(&[VERSION_2, FILE], &[]), 0, ALL_OK);
}

#[test]
fn a_plan_finds_that_an_upgrade_with_old_flags_never_works() {
    let folder = saved("upgrade", &stack(&[SWARM_MODE], &[]));
    fs::write(folder.join("old.yml"), stack(&[VERSION_2, SWARM_MODE], &[])).expect("written");
    let plan = words(&run(&folder, &["plan", "-c", "stack.yml", "--was", "old.yml"]));
    assert!(plan.contains("never recovers") && plan.contains("has been removed in Traefik 3"), "{plan}");
}

#[test]
fn a_file_replaces_the_flags() {
    let label = ["routers.w.entrypoints=websecure"];
    check("no-entry-point", &stack(&[], &label), 1, "\"websecure\" does not exist");
    check("file", &stack(&[FILE], &label), 0, ALL_OK);
    check("folder", &stack(&[(FILE.0, "volumes: ['/srv:/etc/traefik', ")], &label), 0, ALL_OK);
    check(
        "other-file",
        &stack(&[(FILE.0, "volumes: ['/srv/t.yml:/dynamic/traefik.yml', ")], &label),
        1,
        "404",
    );
}

#[test]
fn other_providers_give_no_status() {
    let scenario = "name: s\ncluster: {managers: 1}\nimages: {traefik: {like: traefik}}\nuntil: 30s\ntimeline:\n  \
                    - {at: 0s, docker: stack deploy -c stack.yml s}\n  \
                    - {at: 20s, traffic: {name: u, to: 's_proxy:8000', host: a.test, path: /shop, through: all, rate: 1/s, for: 2s}}\n";
    let cases = [
        ("--providers.docker", ON_CONTAINERS),
        ("--providers.docker, --providers.swarm", ON_CONTAINERS),
        ("--providers.file.directory=/routes, --providers.swarm", ("a.test", "b.test")),
    ];
    for (flags, change) in effort::rows(cases) {
        let folder = saved("containers", &stack(&[("--providers.swarm", flags), change], &[]));
        fs::write(folder.join("s.yaml"), scenario).expect("written");
        let report = words(&run(&folder, &["run", "s.yaml"]));
        assert!(report.contains("may not fail in reality") && !report.contains("404:"), "{report}");
    }
}

#[test]
fn a_value_in_the_name_of_a_label_is_hidden() {
    for label in effort::rows([
        "traefik.http.routers.b.rule: Header(`Key`,`SECRET`)",
        "traefic.http.middlewares.m.basicauth.users:a:secret",
    ]) {
        let folder = saved("value-in-name", &format!("{STACK}        - '{label}'\n"));
        for format in ["text", "json", "markdown", "sarif"] {
            let output = run(&folder, &["plan", "-c", "stack.yml", "--details", "--format", format]).stdout;
            assert!(
                output.contains("hidden") && !output.contains("SECRET") && !output.contains(":secret"),
                "{output}"
            );
        }
    }
}

#[test]
fn broken_labels_and_a_missing_socket_are_told() {
    let using = |name: &str| format!("routers.w.middlewares={name}");
    let with = |name: &str| stack(&[], &["middlewares.c.compress=true", &using(name)]);
    check("own-provider", &with("c@swarm"), 0, ALL_OK);
    check("docker-provider", &with("c@docker"), 1, "\"c@docker\" does not exist");
    check("file-provider", &with("c@file"), 1, "\"c@file\" does not exist");
    for label in effort::rows(["routers.w.entrypoint=web", "router.w.tls=true", "middlewares.c.compres=true"])
    {
        check("field", &stack(&[], &[label]), 1, "field not found in the label");
    }
    check(
        "fields",
        &stack(&[], &["routers.w.tls.domains[0].main=a.test", "routers.w.entryPoints=web"]),
        0,
        ALL_OK,
    );
    check(
        "no-socket",
        &stack(&[("'/var/run/docker.sock:/var/run/docker.sock'", "")], &[]),
        0,
        "has no mount for",
    );
}

#[test]
fn why_names_the_network_that_traefik_cannot_use() {
    let networks = "    networks: [back]\n    deploy:\n      labels:\n        - traefik.docker.network=back";
    let text = stack(&[(ON_CONTAINERS.0, networks)], &[]) + "networks: {back: {}}\n";
    let why = words(&run(&saved("network", &text), &["why", "stack.yml", "users-of-a.test"]));
    assert!(why.contains("_back\", which it took") && why.contains("prefix missing?"), "{why}");
}

#[test]
fn a_run_and_a_plan_agree_on_the_labels_that_a_version_reads() {
    let (old, new) = ("traefik.docker.network=front", "traefik.swarm.network=front");
    for (version, labels, works) in effort::rows([
        ("v3.2.1", &[new][..], false),
        ("v3.2.1", &[old], true),
        ("v3.2.1", &[old, new], true),
        ("v3.2.2", &[new], true),
        ("v3.2", &[new], true),
        ("v3.2.2", &[old, new], false),
    ]) {
        let labels: String = labels.iter().map(|label| format!("\n        - {label}")).collect();
        let networks = format!("    networks: [back, front]\n{}{labels}", ON_CONTAINERS.0);
        let changes = [
            ("v3.1", version),
            ("--providers.swarm", "--providers.swarm, --providers.swarm.network=back"),
            ("    ports:", "    networks: [front]\n    ports:"),
            (ON_CONTAINERS.0, &networks),
        ];
        let text = stack(&changes, &[]) + "networks: {back: {name: back}, front: {name: front}}\n";
        let folder = saved("spelling", &text);
        let ran = words(&run(&folder, &["run", "stack.yml"]));
        let plan = run(&folder, &["plan", "-c", "stack.yml", "--format", "json"]).stdout;
        let is_found = ["\"proxy-network\"", "\"no-route\""].iter().any(|code| plan.contains(code));
        assert_eq!((ran.contains(ALL_OK), !is_found), (works, works), "{version}{labels}\n{ran}\n{plan}");
        if version == "v3.2.1" {
            let audit = words(&run(&folder, &["audit", "stack.yml", "--details"]));
            assert_eq!(audit.contains("Broken already"), !works, "{labels}\n{audit}");
        }
        let why = words(&run(&folder, &["why", "stack.yml", "users-of-a.test"]));
        let is_named =
            |text: &str| text.contains("is Traefik 3.2.1 and ignores the label traefik.swarm.network of");
        assert_eq!([is_named(&ran), is_named(&why)], [version == "v3.2.1" && !works; 2], "{ran}\n{why}");
    }
}

#[test]
fn flags_that_do_not_fit_the_tag_are_named() {
    let plan = run(&saved("latest", &stack(&[("v3.1", "latest"), SWARM_MODE], &[])), &["plan", "stack.yml"]);
    assert!(words(&plan).contains("A new pull of traefik:latest gives a later version"), "{}", plan.stdout);
}

#[test]
fn curl_gets_the_status_of_the_proxy() {
    let scenario = "name: a\ncluster: { managers: [m1] }\nimages: { traefik: { proxy: traefik } }\ntimeline:
  - { at: 0s, docker: stack deploy -c stack.yml s }
  - { at: 40s, script: \"curl -H 'Host: a.test' m1:8000/shop; curl -H 'Host: b.test' m1:8000\" }";
    for (version, has_route) in [("v3.1", true), ("v1.7", false)] {
        let folder = saved("curl", &stack(&[("v3.1", version)], &[]));
        fs::write(folder.join("a.yaml"), scenario).expect("written");
        let output = run(&folder, &["run", "a.yaml"]).stdout;
        assert_eq!(output.contains("Hello from s_web.1"), has_route, "{output}");
        assert!(output.contains(if has_route { "HTTP status 404" } else { "not simulated" }), "{output}");
    }
}

#[test]
fn names_of_entry_points_are_case_sensitive() {
    let label = ["routers.w.entrypoints=Web"];
    check("same-case", &stack(&[("points.web", "Points.Web")], &label), 0, ALL_OK);
    let plan = run(&saved("case-planned", &stack(&[], &label)), &["plan", "stack.yml"]);
    assert!(words(&plan).contains("Its entry points are web"), "{}", plan.stdout);
    check("other-case", &stack(&[], &label), 1, "users-of-a.test 300 0");
}

#[test]
fn a_migration_to_version_3_that_is_half_done_fails() {
    let both = ("--providers.swarm", "--providers.swarm, --providers.docker.swarmMode=true");
    check("both-providers", &stack(&[("v3.1", "latest"), both], &[]), 1, "has been removed in Traefik 3");
    check("old-matcher", &stack(&[("Host(", "HostHeader(")], &[]), 1, "404");
}

/// A stack for one node, whose Traefik reads the labels of containers.
const WITH_DOCKER_PROVIDER: &str = "x-swarm-sim: {managers: 1}
services:
  proxy:
    image: traefik:v3.3
    command: [--providers.docker, --providers.docker.exposedbydefault=false, '--entrypoints.web.address=:80']
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
  web:
    image: shop/web:1
    labels:
      - traefik.enable=true
      - traefik.http.routers.web.rule=Host(`shop.example`)
      - traefik.http.services.web.loadbalancer.server.port=8000
";

/// Plans a change of [`WITH_DOCKER_PROVIDER`]. Returns each warning and problem about reachability with its line.
fn findings_for_containers(changes: &[(&str, &str)]) -> String {
    let changed = changes.iter().fold(WITH_DOCKER_PROVIDER.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    });
    let folder = saved("docker-provider", &changed);
    fs::write(folder.join("old.yml"), WITH_DOCKER_PROVIDER).expect("written");
    let ran =
        run(&folder, &["plan", "-c", "stack.yml", "--was", "old.yml", "--stack", "s", "--format", "json"]);
    let plan: Value = serde_json::from_str(&ran.stdout).expect("it is JSON");
    let mut lines = String::new();
    for finding in plan["findings"].as_array().expect("it has findings") {
        let text = |key: &str| finding[key].as_str().unwrap_or_default();
        if text("level") != "note" && text("code") != "outage" {
            let remedy = finding["reasons"][0].as_str().unwrap_or_default();
            lines += &format!("  {} in line {}: {} {remedy}\n", text("level"), finding["line"], text("text"));
        }
    }
    lines
}

#[test]
fn labels_of_containers_get_the_same_rules() {
    let port = "      - traefik.http.services.web.loadbalancer.server.port=8000\n";
    let label = |label: &str| format!("      - traefik.http.{label}\n");
    let own_middleware =
        label("routers.web.middlewares=zip@docker") + &label("middlewares.zip.compress=true");
    let two_hosts = ("`shop.example`", "`shop.example`, `www.shop.example`");
    let two_nodes = ("managers: 1", "managers: 1, workers: 1");
    let pinned = "    deploy: {placement: {constraints: [node.role == manager]}}\n    image:";
    let cases: [(&str, &[(&str, &str)]); 13] = [
        ("a new image", &[("web:1", "web:2")]),
        ("no port", &[(port, "")]),
        ("a middleware of this provider", &[(port, &own_middleware)]),
        ("both providers", &[("[--providers.docker,", "[--providers.swarm, --providers.docker,")]),
        ("two hosts in Traefik 3", &[two_hosts]),
        ("two hosts in Traefik 2", &[two_hosts, ("v3.3", "v2.11")]),
        ("not enabled", &[("      - traefik.enable=true\n", "")]),
        ("an unknown entry point", &[(port, &label("routers.web.entrypoints=https"))]),
        ("another network", &[(port, "    networks: [back]\nnetworks: {back: {}}\n")]),
        ("the wrong port", &[("shop/web:1", "nginx:1.27")]),
        ("no socket", &[("'/var/run/docker.sock:/var/run/docker.sock:ro'", "")]),
        ("two nodes", &[two_nodes, ("v3.3", "v3.4")]),
        ("two nodes, both on the manager", &[two_nodes, ("    image:", pinned)]),
    ];
    let case =
        |(name, changes): (&str, &[(&str, &str)])| format!("{name}\n{}", findings_for_containers(changes));
    assert_cases(expect_file!["../testdata/traefik-containers.txt"], cases, case);
}
