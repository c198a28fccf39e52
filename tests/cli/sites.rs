//! The sites of a stack: their model, its corrections, and their availability with `--mtbf`.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::{expect, expect_file};
use serde_json::Value;

use crate::common::as_typed::run;
use crate::common::folder;
use crate::transcripts::assert_cases;

fn stacks() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/testdata/stacks-and-sites")
}

fn output(folder: &Path, line: &str) -> String {
    let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
    if ran.code == 2 { format!("exit code 2\n{}", ran.stderr) } else { ran.stdout }
}

fn json(folder: &Path, line: &str) -> Value {
    let text = output(folder, &format!("{line} --format json"));
    serde_json::from_str(&text).unwrap_or_else(|_| panic!("{text}"))
}

/// Each case of the file is a stack, followed by the lines that are printed about its sites.
#[test]
fn the_model_of_each_stack_is_printed() {
    let (path, folder) = (stacks().join("models.txt"), folder("site-models"));
    fs::write(folder.join("nginx.conf"), "server { location / { proxy_pass http://api:8000; } }")
        .expect("it can be written");
    let all = fs::read_to_string(&path).expect("it can be read");
    assert_cases(expect_file![path], all.split("\n\n"), |case| {
        let stack: String =
            case.lines().filter(|line| !line.starts_with('>')).map(|line| format!("{line}\n")).collect();
        fs::write(folder.join("stack.yml"), &stack).expect("it can be written");
        let printed = output(&folder, "run -c stack.yml s --mtbf 30d --until 20m --no-advice");
        let section = printed.split_once("\nSites\n").map_or(printed.as_str(), |(_, rest)| rest);
        let mut transcript = format!("\n{stack}");
        transcript.extend(
            section.lines().take_while(|line| !line.is_empty()).map(|line| format!("> {}\n", line.trim())),
        );
        transcript
    });
}

#[test]
fn designs_are_ranked_as_their_users_would_rank_them() {
    let files = ["mesh", "site-pinned", "routed", "site", "hostport", "front-none"];
    assert_cases(expect_file![stacks().join("availability.txt")], files, |file| {
        let text = output(&stacks(), &format!("run -c {file}.yml shop --mtbf 10d --mttr 1h --until 30d"));
        format!("{file}\n{}\n", text.split("\n\n").nth(2).expect("it has a figure"))
    });
}

#[test]
fn a_cause_that_two_sites_share_is_told_once() {
    let folder = folder("site-shared-cause");
    let stack = r#"
services:
  shop: { image: shop, ports: ["80:80"], environment: { DB_HOST: db }, deploy: { replicas: 2 } }
  wiki: { image: wiki, ports: ["81:80"], environment: { DB_HOST: db }, deploy: { replicas: 2 } }
  db: { image: db, volumes: [rows:/data], deploy: { placement: { constraints: [node.hostname == worker-1] } } }
volumes: { rows: {} }
"#;
    fs::write(folder.join("stack.yml"), stack).expect("it can be written");
    let text = output(&folder, "run -c stack.yml s --mtbf 10d --until 30d");
    for sentence in
        ["s_db was down (no suitable node)", "Only the application", "the same cause as for port 8"]
    {
        assert_eq!(text.matches(sentence).count(), 1, "{sentence}\n{text}");
    }
}

#[test]
fn the_port_of_a_proxy_is_measured_by_the_requests_for_its_dashboard() {
    let folder = folder("site-dashboard");
    let stack = r#"
services:
  proxy:
    image: traefik:v3.6
    command: [--providers.swarm, --entrypoints.web.address=:80, --api]
    ports: ["80:80"]
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy:
      placement: { constraints: [node.role == manager] }
      labels:
        - traefik.http.routers.admin.rule=Host(`admin.example`)
        - traefik.http.routers.admin.service=api@internal
        - traefik.http.services.admin.loadbalancer.server.port=8080
"#;
    fs::write(folder.join("stack.yml"), stack).expect("it can be written");
    let result = json(&folder, "run stack.yml --mtbf 3000d --keep 99% --strict --no-advice");
    assert_eq!(result["sites"].as_array().map(Vec::len), Some(2));
    assert_eq!(result["passed"], true, "{}", result["untested"]);
}

#[test]
fn the_chart_of_harm_shows_what_a_site_has_lost() {
    let folder = folder("site-chart");
    fs::copy(stacks().join("site.yml"), folder.join("site.yml")).expect("it can be copied");
    let result = json(&folder, "run -c site.yml shop --mtbf 5d --until 10d --no-advice --report out");
    let chart = fs::read_to_string(folder.join("out/harm.svg")).expect("a long run has this chart");
    let site = &result["sites"][0];
    let title = format!("Site {}: cumulative lost requests", site["name"].as_str().expect("it has a name"));
    assert!(chart.contains(&title) && chart.contains("lost data (shop_db)"), "{chart}");
    // The site is far below one nine, while each of its services alone is far above.
    assert!(site["availability"].as_f64() < Some(0.9));
    assert!(chart.contains("An availability of 90 % allows"));
    assert_eq!(chart.matches(": cumulative").count(), 1);
}

#[test]
fn a_load_balancer_can_be_stated_or_denied() {
    let folder = folder("site-load-balancer");
    let availability = |file: &str, exists: bool| {
        let stack = fs::read_to_string(stacks().join(file)).expect("it can be read");
        fs::write(folder.join(file), format!("{stack}x-swarm-sim: {{load_balancer: {exists}}}\n"))
            .expect("it can be written");
        let site = &json(&folder, &format!("run {file} --mtbf 10d --until 10d --no-advice"))["sites"][0];
        assert!(site["traffic"].is_string());
        site["availability"].as_f64().expect("it is measured")
    };
    assert!(availability("hostport.yml", true) > 0.9999);
    // Without one, each user sees the uptime of a host, which is 240 hours in 241.
    assert!((0.992..0.999).contains(&availability("mesh.yml", false)));
}

#[test]
fn the_saved_year_needs_no_other_file_and_has_no_secret() {
    let folder = folder("saved-year");
    let stack = fs::read_to_string(stacks().join("site.yml")).expect("it can be read");
    fs::write(folder.join("site.yml"), stack.replace("example", "hunter2")).expect("it can be written");
    let direct = json(&folder, "run site.yml --mtbf 5d --mttr 30m --until 10d --no-advice");
    let saved = output(&folder, "new site.yml --mtbf 5d --mttr 30m");
    assert!(!saved.contains("hunter2"));
    fs::remove_file(folder.join("site.yml")).expect("it exists");
    fs::write(folder.join("year.yaml"), saved).expect("it can be written");
    assert_eq!(json(&folder, "run year.yaml --until 10d")["sites"], direct["sites"]);
    assert_eq!(direct["sites"][0]["costs"][0]["obstacle"], "lost-data");
}

#[test]
fn a_dump_has_the_same_year_as_its_import() {
    let (stored, folder) =
        (Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat/73a179de/stored"), folder("year-of-dump"));
    fs::write(folder.join("year.yaml"), output(&stored, "import dump.json --mtbf 5d"))
        .expect("it can be written");
    let direct = json(&stored, "run dump.json --mtbf 5d --until 5d --no-advice");
    assert!(direct["sites"][0]["availability"].as_f64().is_some_and(|share| share < 1.0));
    assert_eq!(json(&folder, "run year.yaml --until 5d")["sites"], direct["sites"]);
}

#[test]
fn bad_rates_are_refused() {
    let mut errors = String::new();
    for line in [
        "mesh.yml --mtbf 30",
        "mesh.yml --mtbf 6m",
        "mesh.yml --mtbf 30d --mttr -1h",
        "mesh.yml --mtbf 1h --mttr 30d",
        "drain --mtbf 30d",
    ] {
        let text = output(&stacks(), &format!("run {line}"));
        errors += &format!("{}\n", text.lines().take(2).collect::<Vec<_>>().join(": "));
    }
    expect![[r#"
        exit code 2: error: invalid value '30' for '--mtbf <TIME>': expected a time from 1h to 3650d, such as 30d; the units are s, m (minutes), h and d
        exit code 2: error: invalid value '6m' for '--mtbf <TIME>': expected a time from 1h to 3650d, such as 30d; the units are s, m (minutes), h and d
        exit code 2: error: invalid value '-1h' for '--mttr <TIME>': expected a time from 1s to 3650d in whole seconds, such as 90s, 15m or 1h
        exit code 2: error: --mttr is not shorter than --mtbf, so hosts would be down for half of the time or more
        exit code 2: error: --mtbf is for stack files and dumps, but drain-for-maintenance.yaml is a scenario
    "#]].assert_eq(&errors);
}

#[test]
fn invalid_yaml_is_reported_as_that() {
    let folder = folder("invalid-year");
    fs::write(folder.join("stack.yml"), "services:\n  web: {image: nginx}\n  web: {image: httpd}\n")
        .expect("it can be written");
    let text = output(&folder, "run stack.yml --mtbf 30d");
    assert!(text.starts_with("exit code 2") && text.contains("stack.yml:3"), "{text}");
}

#[test]
fn the_sites_of_a_scenario_name_what_exists() {
    let folder = folder("wrong-sites");
    let scenario = "name: x\ncluster: {managers: 1}\ntimeline: [{at: 0s, docker: service create --name web nginx}]\n\
                    sites:\n- {name: shop, service: wbe, traffic: users}\n- {name: shop, service: web, needs: [[]]}\n";
    fs::write(folder.join("x.yaml"), scenario).expect("it can be written");
    let text = output(&folder, "run x.yaml");
    expect![[r#"
        exit code 2
        error: x.yaml:5:25: unknown service `wbe`
        error: x.yaml:5:39: unknown traffic source `users`
        error: x.yaml:6:10: another site has this name
        error: x.yaml:6:38: the list of services is empty"#]]
    .assert_eq(&text.lines().filter(|line| line.starts_with('e')).collect::<Vec<_>>().join("\n"));
}
