//! The exit code of `run` and `test` can be trusted: sites have objectives, lasting harm is listed, and a pass needs evidence.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::{expect, expect_file};
use serde_json::Value;

use crate::common::{ProgramOutput, folder, run};
use crate::transcripts::assert_cases;

const HOSTS: &str = "name: a\ncluster: { managers: 1, workers: 2 }\n";
const SITE: &str = r#"
sites: [{ name: shop, service: web, needs: [db], traffic: users }]
timeline:
  - { at: 0s, docker: "service create -d --name web -p 80:80 --constraint node.role==manager web" }
  - { at: 0s, docker: "service create -d --name db --constraint node.hostname==worker-1 db" }
  - { at: 20s, traffic: { name: users, to: "web:80", through: [manager-1], rate: 10/s, for: 100s } }
"#;
const STACK: &str = r#"
services:
  web:
    image: shop/web:1
    ports: ["80:8080"]
    environment: { DATABASE_URL: "postgres://db:5432/shop" }
    deploy: { replicas: 3 }
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: x }
    volumes: [rows:/var/lib/postgresql/data]
volumes: { rows: {} }
"#;

fn folder_with(name: &str, text: &str) -> PathBuf {
    let folder = folder(&format!("gates-{name}"));
    fs::write(folder.join("a.yaml"), text).expect("it can be written");
    folder
}

fn typed(folder: &Path, line: &str) -> ProgramOutput {
    run(folder, &line.split(' ').collect::<Vec<_>>())
}

fn json(folder: &Path, flags: &str) -> Value {
    let ran = typed(folder, &format!("run a.yaml --no-advice --no-tie-check --format json{flags}"));
    let json: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"));
    assert_eq!(json["passed"] == true, ran.code == 0);
    json
}

fn texts(list: &Value, key: &str) -> Vec<String> {
    let entries = list.as_array().expect("it is a list").iter();
    entries.map(|entry| entry[key].as_str().expect("it is a text").to_owned()).collect()
}

#[test]
fn the_objectives_of_a_site_count_what_it_needs() {
    // The database is away for about a quarter of the requests.
    let scenario = format!(
        "{HOSTS}{SITE}  - {{ at: 50s, docker: service scale -d db=0 }}\n  - {{ at: 75s, docker: service scale -d db=1 }}\n\
         until: 120s\nexpect:\n\
         - {{ service: web, availability: 100% }}\n\
         - {{ site: shop, availability: 99.9% }}\n\
         - {{ site: shop, availability: {{ min: 73%, max: 77% }}, downtime: {{ min: 23s, max: 27s }} }}\n\
         - {{ over: [80s, 120s], site: shop, downtime: 0s }}\n\
         - {{ at: 49s, site: shop, availability: 100% }}\n"
    );
    let folder = folder_with("site", &scenario);
    let result = json(&folder, "");
    assert_eq!(texts(&result["expectations"], "verdict"), ["passed", "failed", "passed", "passed", "passed"]);
    let availability = result["sites"][0]["availability"].as_f64().expect("it has requests");
    assert!((0.73..0.77).contains(&availability), "{availability}");
    expect![[r#"
        FAIL a (seed 0)
          FAIL  at the end, site shop: availability at least 99.9%
                expected availability at least 99.9%, saw 76 %, 240 of 1000 requests lost, 24000 % of the error budget (a.yaml:14)
                The greatest loss: db did not run.
          To replay it: swarm-sim run a.yaml
        0 passed, 1 failed
    "#]].assert_eq(&typed(&folder, "test a.yaml").stdout);
}

#[test]
fn mistakes_in_the_objective_of_a_site_are_refused() {
    let mut errors = String::new();
    for (sites, expectation) in [
        (SITE, "site: shpo, availability: 99%"),
        (SITE, "site: shop, running: 1"),
        (SITE, "site: shop, always: [1s, 2s], downtime: 1s"),
        ("\ntimeline: []\n", "site: shop, availability: 99%"),
    ] {
        let folder =
            folder_with("site-mistakes", &format!("{HOSTS}{sites}expect:\n  - {{ {expectation} }}\n"));
        let ran = typed(&folder, "test a.yaml");
        assert_eq!(ran.code, 2);
        let lines = ran.stderr.lines().filter(|line| line.contains("error") || line.contains("help"));
        errors.extend(lines.map(|line| format!("{}\n", line.trim())));
    }
    expect![[r#"
        error: a.yaml:10:13: invalid site `shpo`
        help: did you mean `shop`? sites: shop
        error: a.yaml:10:28: the key `running` cannot be used here: it does not apply to this subject
        help: conditions for `site`: availability, downtime
        error: a.yaml:10:5: percentages, downtime and availability describe a period, not an instant
        help: use `over` for a window, or leave the time out for the whole run
        error: a.yaml:6:13: invalid site `shop`
        help: describe the site under the key `sites`
    "#]]
    .assert_eq(&errors);
}

#[test]
fn keep_fails_the_year_of_a_stack_and_changes_nothing_else() {
    let folder = folder_with("keep", STACK);
    let year = " --mtbf 20d --until 60d";
    let plain = json(&folder, year);
    let availability = plain["sites"][0]["availability"].as_f64().expect("the site has users");
    assert!(plain["passed"] == true && (0.01..0.99).contains(&availability), "{availability}");
    // `--until` would cut the year short, so the saved scenario gets the earlier end.
    for (target, passes) in effort::rows([(availability - 0.005, true), (availability + 0.005, false)]) {
        let saved = typed(&folder, &format!("new a.yaml --mtbf 20d --keep {:.2}%", target * 100.0)).stdout;
        let kept = json(
            &folder_with("keep-saved", &saved.replace("until: 365d", "until: 60d")),
            " --fail-on expectations",
        );
        assert_eq!(
            (&kept["passed"], &kept["sites"][0]["availability"]),
            (&passes.into(), &availability.into())
        );
    }
    assert_eq!(typed(&folder, "run a.yaml --mtbf 300d --keep 99.9% --no-advice --no-tie-check").code, 1);

    let without_site =
        folder_with("keep-nothing", "services:\n  once: { image: x, deploy: { replicas: 0 } }\n");
    for (folder, line) in [
        (&folder, "run a.yaml --keep 99%"),
        (&folder, "run a.yaml --mtbf 20d --keep 0.999"),
        (&without_site, "run a.yaml --mtbf 20d --keep 99%"),
    ] {
        assert_eq!(typed(folder, line).code, 2, "{line}");
    }
}

#[test]
fn a_run_of_a_stack_has_users_behind_the_proxy_of_another_stack() {
    let stack = |port: u16| {
        format!(
            "services:\n  app:\n    image: nginx:1.27\n    networks: [edge]\n    deploy:\n      labels:\n\
             \x20       traefik.http.routers.app.rule: Host(`shop.example`)\n\
             \x20       traefik.http.services.app.loadbalancer.server.port: {port}\n\
             networks: {{ edge: {{ external: true }} }}\n"
        )
    };
    for (port, passes) in [(80, true), (8080, false)] {
        let folder = folder_with("outer-proxy", &stack(port));
        fs::write(folder.join("images.yaml"), "images:\n  nginx: { server: { ports: [80] } }\n")
            .expect("it can be written");
        let ran = typed(&folder, "run a.yaml --images images.yaml --strict --brief --no-tie-check");
        assert_eq!(ran.code == 0, passes, "{ran:?}");
        assert!(ran.stderr.contains("Traefik is assumed to run in another stack"), "{ran:?}");
    }
}

/// A kind of lasting harm, a timeline that ends with it, an expectation that names it, and one that only seems to.
const HARMS: [(&str, &str, &str, &str); 13] = [
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker web }\n\
         - { at: 20s, fault: { crash: worker-1 } }\n- { at: 60s, fault: { crash: worker-2 } }",
        "at: 99s, service: s, running: 0",
        "at: 55s, service: s, running: { min: 1 }",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s --replicas 3 --constraint node.labels.disk==ssd web }",
        "never: [0s, 100s], service: s, alive: 3",
        "always: [1s, 100s], service: s, alive: { max: 3 }",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s --mode global --constraint node.hostname==worker-1 web }\n\
         - { at: 20s, fault: { crash: worker-1 } }",
        "at: 90s, service: s, running: 0",
        "at: 10s, service: s, running: 1",
    ),
    (
        "failing-requests",
        "- { at: 0s, docker: service create -d --name s --replicas 3 -p 80:80 web }\n\
         - { at: 10s, traffic: { name: users, to: 's:80', through: [manager-1], rate: 1/s, timeout: 2s, for: 80s } }\n\
         - { at: 20s, fault: { block: [manager-1, worker-1], port: 4789 } }",
        "traffic: users, failed: { min: 1 }",
        "traffic: users, failed: { max: 50% }",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s --constraint node.hostname==worker-1 web }\n\
         - { at: 20s, fault: { crash: worker-1 } }",
        "at: 90s, service: s, running: 0",
        "at: 10s, service: s, running: { max: 1 }",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s crasher }",
        "sometimes: [80s, 100s], service: s, running: 0",
        "sometimes: [80s, 100s], service: s, running: 1",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s -p 80:80 --restart-condition on-failure quitter }",
        "at: 90s, service: s, replicas: 0/1",
        "at: 90s, service: s, pending: 0",
    ),
    (
        "short-of-spec",
        "- { at: 0s, docker: service create -d --name s --mode replicated-job --restart-max-attempts 1 crasher }",
        "at: 90s, service: s, completed: 0",
        "at: 90s, service: s, running: 0",
    ),
    (
        "lost-data",
        "- { at: 0s, docker: 'service create -d --name s --constraint node.role==worker --mount src=rows,dst=/data store' }\n\
         - { at: 20s, docker: service update -d --constraint-rm node.role==worker --constraint-add node.role==manager s }",
        "at: 90s, service: s, data: lost",
        "at: 90s, service: s, running: 1",
    ),
    (
        "two-writers",
        "- { at: 0s, docker: 'service create -d --name s --constraint node.hostname==worker-1 --mount src=rows,dst=/files web' }\n\
         - { at: 10s, docker: service update -d --constraint-rm node.hostname==worker-1 s }\n\
         - { at: 20s, fault: { cut: [worker-1, all] } }",
        "at: 90s, service: s, alive: 2",
        "at: 90s, service: s, running: 1",
    ),
    (
        "stuck-update",
        "- { at: 0s, docker: service create -d --name s --update-order start-first web }\n\
         - { at: 20s, docker: service update -d --constraint-add node.labels.disk==ssd s }",
        "never: [20s, 100s], service: s, update: completed",
        "sometimes: [20s, 100s], service: s, update: updating",
    ),
    (
        "lost-quorum",
        "- { at: 20s, fault: { crash: manager-1 } }",
        "at: 90s, cluster: { leader: none }",
        "at: 10s, cluster: { leader: manager-1 }",
    ),
    (
        "failing-requests",
        "- { at: 0s, docker: service create -d --name s -p 80:81 web }\n\
         - { at: 20s, traffic: { name: users, to: 's:80', through: [manager-1], rate: 5/s, for: 20s } }",
        "traffic: users, ok: 0",
        "traffic: users, sent: 100",
    ),
];

#[test]
fn lasting_harm_fails_run_and_test_unless_an_expectation_names_it() {
    let images = "images:\n  web: { server: { ports: [80] } }\n  store: { data: { paths: [/data] } }\n\
                  \x20 crasher: { exit: { after: 2s, code: 1 } }\n  quitter: { exit: { after: 20s, code: 0 } }\n";
    assert_cases(expect_file!["../testdata/lasting-harm.txt"], HARMS, |(kind, timeline, naming, other)| {
        let mut sentences = String::new();
        for (expectation, is_listed) in [(naming, false), (other, true)] {
            let text = format!(
                "{HOSTS}{images}until: 100s\ntimeline:\n{timeline}\nexpect:\n- {{ {expectation} }}\n"
            );
            let folder = folder_with("harm", &text);
            let result = json(&folder, " --no-strict --fail-on expectations");
            assert_eq!(result["passed"], true, "{text}{}", result["expectations"]);
            let listed = &result["unexpected_harm"];
            assert_eq!(texts(listed, "kind").contains(&kind.to_owned()), is_listed, "{text}{listed}");
            let tested = typed(&folder, "test a.yaml --no-strict");
            assert_eq!(tested.code == 0, texts(listed, "kind").is_empty(), "{text}{tested:?}");
            assert!(
                texts(listed, "text").iter().all(|clause| tested.stdout.contains(clause)),
                "{text}{tested:?}"
            );
            if is_listed {
                let answer = json(&folder, " --fail-on harm");
                let findings = answer["answer"]["findings"].as_array().expect("it is a list");
                assert_eq!(answer["passed"], false, "{text}");
                // For the answer, a global service wants no task on a node that is down.
                let is_told = findings.iter().any(|finding| finding["lasting"] == true);
                assert!(is_told || timeline.contains("--mode global"), "{text}");
                sentences += &format!("{kind}: {}\n", texts(listed, "text").join("; "));
            }
        }
        sentences
    });
}

#[test]
fn harm_that_keeps_coming_back_is_listed_until_it_is_repaired() {
    let images = "images:\n  flaky: { server: { errors: 3% } }\n  leaky: { exit: { after: 100s, code: 1 } }\n\
                  \x20 task: { exit: { after: 20s, code: 0 } }\n";
    let users = "- { at: 10s, traffic: { name: users, to: 's:80', through: [manager-1], rate: 5/s } }\n";
    let cases = [
        ("-p 80:80 flaky", users, "--image web", "the last requests of users have failed"),
        ("leaky", "", "--image web", "tasks of s keep failing"),
        ("--update-order start-first leaky", "", "--image web", "tasks of s keep failing"),
        ("--mode replicated-job leaky", "", "--image task", "the work of s is not done"),
    ];
    for (service, traffic, repair, harm) in effort::rows(cases) {
        let repaired = format!("- {{ at: 560s, docker: service update -d {repair} s }}\n");
        for seed in 0..3 {
            let listed = |last: &str| {
                let text = format!(
                    "{HOSTS}{images}seed: {seed}\nuntil: 700s\ntimeline:\n\
                     - {{ at: 0s, docker: service create -d --name s {service} }}\n{traffic}{last}"
                );
                texts(&json(&folder_with("recurring", &text), " --fail-on harm")["unexpected_harm"], "text")
            };
            assert_eq!((listed(""), listed(&repaired)), (vec![harm.to_owned()], Vec::new()), "{service}");
        }
    }
}

#[test]
fn harm_that_is_over_or_intended_is_not_listed() {
    let scenario = format!(
        "{HOSTS}images:\n  task: {{ exit: {{ after: 2s, code: 0 }} }}\nuntil: 100s\ntimeline:\n\
         - {{ at: 0s, docker: service create -d --name web --replicas 3 -p 80:80 web }}\n\
         - {{ at: 0s, docker: service create -d --name agent --mode global web }}\n\
         - {{ at: 0s, docker: service create -d --name once --restart-condition none task }}\n\
         - {{ at: 0s, docker: service create -d --name cron --restart-delay 40s task }}\n\
         - {{ at: 0s, docker: service create -d --name job --mode replicated-job task }}\n\
         - {{ at: 10s, traffic: {{ name: users, to: 'web:80', through: [manager-1], rate: 10/s, for: 90s }} }}\n\
         - {{ at: 20s, fault: {{ crash: worker-1 }} }}\n\
         - {{ at: 99.9s, docker: service scale -d web=4 }}\n"
    );
    assert_eq!(
        json(&folder_with("no-harm", &scenario), " --fail-on harm")["unexpected_harm"],
        Value::Array(Vec::new())
    );
}

#[test]
fn a_site_that_misses_the_objective_of_its_service_is_listed() {
    let scenario = format!(
        "{HOSTS}{SITE}  - {{ at: 50s, fault: {{ crash: worker-1, for: 25s }} }}\nuntil: 120s\nexpect:\n\
         - {{ service: web, availability: 99.9% }}\n"
    );
    let ran =
        typed(&folder_with("site-missed", &scenario), "run a.yaml --brief --fail-on harm --no-tie-check");
    let ending = ran.stdout.split("\n\n").last().and_then(|ending| ending.split("trace").next());
    expect![[r#"
        Lasting harm that no expectation names: the site shop is available for only 74 %, and so misses the
          objective of its service.
        FAILED at 120 s: 1 of 1 expectations hold; 1 problem
    "#]]
    .assert_eq(ending.expect("it has a verdict"));
    let named = format!("{scenario}- {{ site: shop, availability: 50% }}\n");
    assert_eq!(typed(&folder_with("site-named", &named), "test a.yaml --fail-on harm").code, 0);
}

/// What happens to a service with three replicas, an expectation that passes without evidence, and a similar one that has some.
const WITHOUT_EVIDENCE: [(&str, &str, &str); 10] = [
    (
        "- { at: 30s, docker: service scale -d web=0 }",
        "service: web, downtime: 5s",
        "over: [5s, 30s], service: web, downtime: 5s",
    ),
    ("", "at: 30s, service: web, running: { min: 0 }", "at: 30s, service: web, running: { min: 1 }"),
    (
        "- { at: 30s, fault: { crash: worker-1 } }",
        "by: 35s, service: web, running: 3",
        "by: 60s, service: web, running: 3",
    ),
    (
        "- { at: 30s, fault: { crash: worker-1 } }",
        "at: 35s, node: worker-1, running: 1",
        "at: 35s, node: worker-1, running: 1, alive: 0",
    ),
    (
        "- { at: 30s, fault: { crash: all } }",
        "always: [20s, 90s], service: web, replicas: 3/3",
        "always: [20s, 29s], service: web, replicas: 3/3",
    ),
    (
        "- { at: 30s, fault: { crash: all } }",
        "never: [20s, 90s], service: web, running: { max: 2 }",
        "never: [20s, 90s], service: web, running: { min: 4 }",
    ),
    (
        "- { at: 20s, docker: service update -d --force web }\n- { at: 60s, traffic: { name: users, to: 'web:80', through: [manager-1], rate: 5/s, for: 20s } }",
        "traffic: users, failed: 0",
        "over: [60s, 80s], traffic: users, failed: 0",
    ),
    (
        "- { at: 20s, fault: { cut: [worker-1, all], for: 2s } }\n- { at: 60s, traffic: { name: users, to: 'web:80', through: [manager-1], rate: 5/s, for: 20s } }",
        "service: web, availability: 100%",
        "service: web, downtime: 0s",
    ),
    (
        "- { at: 10s, traffic: { name: before, to: 'web:80', through: [manager-1], rate: 5/s, for: 5s } }\n- { at: 20s, docker: service update -d --force web }\n\
         - { at: 60s, traffic: { name: after, to: 'web:80', through: [manager-1], rate: 5/s, for: 40s } }",
        "service: web, availability: 100%",
        "traffic: after, ok: 200",
    ),
    (
        "- { at: 0s, docker: 'service create -d --name edge -p 81:80 traefik --providers.swarm --entrypoints.web.address=:80' }\n\
         - { at: 30s, traffic: { name: users, to: 'edge:81', through: [manager-1], rate: 5/s, for: 20s } }",
        "traffic: users, failed: 0",
        "traffic: users, sent: { min: 1 }",
    ),
];

#[test]
fn a_pass_that_could_not_have_failed_is_not_tested() {
    let mut problems = String::new();
    for (events, empty, sound) in WITHOUT_EVIDENCE {
        let text = format!(
            "{HOSTS}images: {{ traefik: {{ proxy: traefik, allow_no_effect: true }} }}\nuntil: 100s\n\
             expect: [{{ {empty} }},\n  {{ {sound} }}]\ntimeline:\n\
             - {{ at: 0s, docker: service create -d --name web --replicas 3 -p 80:80 web }}\n{events}\n"
        );
        let result = json(&folder_with("evidence", &text), " --no-strict --fail-on expectations");
        assert_eq!(result["passed"], true, "{text}{}", result["expectations"]);
        let [entry] = &result["untested"].as_array().expect("it is a list")[..] else {
            panic!("{text}{}", result["untested"])
        };
        assert_eq!(entry["line"], 5, "{text}");
        problems += &format!("{empty}\n  {}\n", entry["problem"].as_str().expect("it is a text"));
    }
    expect![[r#"
        service: web, downtime: 5s
          this expectation passed without evidence: web wanted no replica for 66.697 s, which does not count as downtime
        at: 30s, service: web, running: { min: 0 }
          this expectation passed without evidence: its bounds allow every value
        by: 35s, service: web, running: 3
          this expectation passed without evidence: it counts 1 task that the managers list as running, although its container is gone
        at: 35s, node: worker-1, running: 1
          this expectation passed without evidence: it counts 1 task that the managers list as running, although its container is gone
        always: [20s, 90s], service: web, replicas: 3/3
          this expectation passed without evidence: it counts 3 tasks that the managers list as running, although their containers are gone
        never: [20s, 90s], service: web, running: { max: 2 }
          this expectation passed without evidence: it counts 3 tasks that the managers list as running, although their containers are gone
        traffic: users, failed: 0
          this expectation passed without evidence: no request was sent to web until 60s, after web lost a serving replica at 23s
        service: web, availability: 100%
          this expectation passed without evidence: no request was sent to web until 60s, after the fault at 20s was over
        service: web, availability: 100%
          this expectation passed without evidence: no request was sent to web until 60s, after web lost a serving replica at 23s
        traffic: users, failed: 0
          this expectation passed without evidence: edge answered requests of users itself, instead of passing them on to a service behind it
    "#]].assert_eq(&problems);
}

#[test]
fn a_year_says_which_sites_its_target_could_not_judge() {
    let stack = STACK.replace(
        "    volumes: [rows",
        "    deploy: { resources: { reservations: { memory: 900G } } }\n    volumes: [rows",
    );
    let folder = folder_with("keep-unjudged", &format!("x-swarm-sim: {{ memory: 4g }}{stack}"));
    let result = json(&folder, " --mtbf 3000d --keep 99% --strict");
    assert_eq!(result["passed"], false);
    expect!["the site port 80 needs gates-keep-unjudged_db, of which no simulated task keeps running"]
        .assert_eq(&texts(&result["untested"], "problem").join("\n"));
}

#[test]
fn a_year_does_not_vouch_for_a_site_that_cannot_reach_its_database() {
    let untested = |stack: &str| {
        let result = json(&folder_with("keep-uncounted", stack), " --mtbf 3000d --keep 99% --strict");
        let problems = texts(&result["untested"], "problem");
        assert_eq!(result["passed"], problems.is_empty());
        problems.join("\n")
    };
    let with_db =
        |keys: &str| STACK.replace("    volumes: [rows", &format!("    {keys}\n    volumes: [rows"));
    let stopped = with_db("deploy: { replicas: 0 }");
    let problems = [
        untested(&STACK.replace("db:5432", "db:5433")),
        untested(&(with_db("networks: [inner]") + "networks: { inner: {} }")),
        untested(&stopped),
    ];
    expect![[r#"
        no request has tested this: DATABASE_URL of web names port 5433 of db, but its image listens on 5432
        no request has tested this: DATABASE_URL of web names db, but the two share no network
        no request has tested this: DATABASE_URL of web names db, which has 0 replicas"#]]
    .assert_eq(&problems.join("\n"));
    assert_eq!(untested(&with_db("deploy: { placement: { constraints: [node.hostname == worker-1] } }")), "");
    assert_eq!(untested(&format!("x-swarm-sim: {{ needs: {{ web: [] }} }}{stopped}")), "");
}

#[test]
fn a_partition_is_not_tested_for_a_site_without_calls() {
    let scenario = format!(
        "{HOSTS}{SITE}  - {{ at: 30s, fault: {{ cut: [worker-1, all], for: 8s }} }}\nuntil: 120s\nexpect:\n- {{ site: shop, availability: 99% }}\n"
    );
    expect![[r#"
        FAIL a (seed 0)
          a.yaml:12: this expectation passed without evidence: no call to db was simulated, so the fault of the network at 30s may have cost more
            Give the image of its caller `calls` under `server`.
          To replay it: swarm-sim run a.yaml
        Something was not tested in 1 run. Correct it, or add `allow_no_effect: true` to an entry that is meant so.
        0 passed, 1 failed
    "#]].assert_eq(&typed(&folder_with("site-partition", &scenario), "test a.yaml --strict").stdout);
}

#[test]
fn the_requests_of_a_site_must_cover_its_outages() {
    let scenario = format!(
        "{HOSTS}{SITE}  - {{ at: 130s, docker: service scale -d db=0 }}\nuntil: 200s\nexpect:\n\
         - {{ site: shop, availability: 99% }}\n- {{ over: [20s, 120s], site: shop, availability: 99% }}\n"
    );
    expect![[r#"
        FAIL a (seed 0)
          a.yaml:12: this expectation passed without evidence: the site shop was down for 68.697 s in which no request was sent to it
            Let the traffic cover that time: check its `at` and `for`.
          To replay it: swarm-sim run a.yaml
        Something was not tested in 1 run. Correct it, or add `allow_no_effect: true` to an entry that is meant so.
        0 passed, 1 failed
    "#]]
        .assert_eq(&typed(&folder_with("site-unobserved", &scenario), "test a.yaml --strict").stdout);
}
