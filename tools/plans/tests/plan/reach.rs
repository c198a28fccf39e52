//! Routes, networks and ports that do not lead to a service.
use std::collections::BTreeMap;

use from_stack::inputs::{Question, Target};
use plans::Level::{self, Note, Problem, Warning};
use plans::Plan;
use stacks::Client;

use crate::world::{Case, files, found};

const CODES: [&str; 9] = [
    "cut-off",
    "no-route",
    "peer-unreachable",
    "port-exposed",
    "proxy-network",
    "proxy-settings",
    "route-changed",
    "route-conflict",
    "wrong-port",
];

const TRAEFIK: &str = "
  proxy:
    image: traefik:v3.6
    command: [--providers.swarm, --providers.swarm.exposedByDefault=false, --entrypoints.http.address=:80]
    volumes: ['/var/run/docker.sock:/var/run/docker.sock']
    networks: [ edge ]
    deploy: {placement: {constraints: [node.role == manager]}}";

const WEB: &str = "
  web:
    image: shop/web:1
    networks: [edge]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(`shop.example`)
        - traefik.http.routers.web.entrypoints=http
        - traefik.http.services.web.loadbalancer.server.port=8000";

const CADDY_SITE: &str = "
  web:
    image: shop/web:1
    networks: [edge]
    deploy:
      labels: {caddy: shop.example, caddy.reverse_proxy: '{{upstreams 8000}}'}";

const API: &str = "
  api:
    image: shop/api:1
    environment: {DATABASE_URL: 'postgres://shop:hunter2@store:5432/shop'}
    networks: [inner]
  store:
    image: postgres:16
    networks: [ inner ]";

fn stack(services: &[&str]) -> String {
    format!(
        "services:{}\nnetworks: {{edge: {{external: true}}, other: {{external: true}}, inner: {{}}}}\n",
        services.concat()
    )
}

fn edited(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "no `{from}` in {text}");
    text.replace(from, to)
}

fn codes(plan: &Plan) -> Vec<&str> {
    plan.findings.iter().map(|finding| finding.code).filter(|code| CODES.contains(code)).collect()
}

/// Each case replaces a text of the stack, and has the only finding about reachability with a part of its sentences.
#[track_caller]
fn assert_found(old: &str, cases: &[(&str, &str, &str, Level, &str)]) {
    for (from, to, code, level, part) in effort::rows(cases) {
        let plan = Case::was(old).plan(&edited(old, from, to));
        let all = plan.to_text(true).to_string();
        assert_eq!(codes(&plan), [*code], "{to}:\n{all}");
        let finding = found(&plan, code);
        let text = format!("{} {}", finding.text, finding.reasons.join(" "));
        assert!(text.contains(part), "no `{part}` in: {text}");
        assert_eq!(finding.level, *level, "{text}");
        assert!(!all.contains("hunter2"), "{all}");
    }
}

#[track_caller]
fn assert_quiet(old: &str, cases: &[(&str, &str)]) {
    for (from, to) in effort::rows(cases) {
        let plan = Case::was(old).plan(&edited(old, from, to));
        assert_eq!(codes(&plan), [""; 0], "{to}:\n{}", plan.to_text(true));
    }
}

const ENABLE: &str = "- traefik.enable=true";

/// The label that enables the service, and another one.
fn and(label: &str) -> String {
    format!("{ENABLE}\n        - traefik.{label}")
}

#[test]
fn labels_that_traefik_drops() {
    let port = "- traefik.http.services.web.loadbalancer.server.port=8000";
    assert_found(
        &stack(&[TRAEFIK, WEB]),
        &[
            ("      labels:", "    labels:", "no-route", Problem, "Move them from services.web.labels"),
            (ENABLE, "", "no-route", Problem, "Add traefik.enable=true"),
            (port, "", "no-route", Problem, "Add traefik.http.services.web.loadbalancer.server.port=8000"),
            ("web.entrypoints=http", "web.entrypoint=http", "no-route", Problem, "field not found"),
            ("web.entrypoints=http", "web.entrypoints=web", "no-route", Problem, "Its entry points are http"),
            ("traefik.enable", "treafik.enable", "no-route", Warning, "Write traefik.enable."),
            ("`shop.example`", "'shop.example'", "no-route", Problem, "with backticks"),
            ("`shop.example`", "`shop.example`,`b.example`", "no-route", Problem, "takes one argument"),
            (
                "`shop.example`)",
                "`shop.example`) && Header(`Key`, `hunter2`",
                "no-route",
                Problem,
                "backticks",
            ),
            (ENABLE, &and("http.routers.web.service=shop"), "no-route", Problem, "define web under"),
            (
                ENABLE,
                &and("http.services.b.loadbalancer.server.port=1"),
                "no-route",
                Problem,
                "one of b and web",
            ),
            (ENABLE, &and("http.routers.web.middlewares=auth@file"), "no-route", Problem, "does not run"),
            (
                ENABLE,
                &and("http.routers.web.tls.certresolver=le"),
                "no-route",
                Warning,
                "no certificate resolver le",
            ),
        ],
    );
}

#[test]
fn networks_of_a_known_proxy() {
    let old = stack(&[TRAEFIK, WEB]);
    let both = edited(&old, "[edge]", "[edge, inner]");
    assert_found(
        &old,
        &[
            ("[edge]", "[inner]", "proxy-network", Problem, "Add edge to services.web.networks"),
            ("[edge]", "[edge, inner]", "proxy-network", Problem, "Write traefik.swarm.network=edge"),
            ("[edge]", "[edge]\n    ports: ['81:8000']", "proxy-network", Problem, "for its published port"),
        ],
    );
    assert_quiet(
        &both,
        &[(ENABLE, &and("swarm.network=edge")), ("swarm,", "swarm, --providers.swarm.network=edge,")],
    );
    let labelled = edited(&both, ENABLE, &and("swarm.network=edge"));
    assert_found(
        &labelled,
        &[
            ("network=edge", "network=shop_inner", "proxy-network", Problem, "is not on that network"),
            ("network=edge", "network=egde", "proxy-network", Problem, "the full name of none"),
        ],
    );
    let older = edited(&both, "v3.6", "v3.1");
    assert_found(
        &older,
        &[(ENABLE, &and("swarm.network=edge"), "proxy-network", Warning, "only from 3.2.2 on")],
    );
}

#[test]
fn a_proxy_in_another_stack_is_assumed() {
    let old = stack(&[WEB]);
    assert_found(
        &old,
        &[
            ("[edge]", "[inner]", "proxy-network", Warning, "Traefik (assumed) cannot reach it"),
            ("[edge]", "[other]", "proxy-network", Warning, "web leaves edge"),
            ("[edge]", "[edge, inner]", "proxy-network", Warning, "Write traefik.docker.network=edge"),
            (ENABLE, "", "no-route", Warning, "exposedByDefault"),
            (
                ENABLE,
                &and("http.routers.web.middlewares=auth"),
                "no-route",
                Warning,
                "Check that auth exists",
            ),
            (
                ENABLE,
                &and("http.middlewares.cut.stripprefix.prefixes=/a"),
                "route-conflict",
                Warning,
                "shop-web-cut",
            ),
        ],
    );
    assert_quiet(
        &old,
        &[("web:1", "web:2"), ("routers.web.", "routers.shop."), ("`)", "`) || Host(`b.example`)")],
    );
    assert_found(
        &stack(&[CADDY_SITE]),
        &[
            ("[edge]", "[inner]", "proxy-network", Warning, "Caddy (assumed) cannot reach it"),
            ("8000", "800", "wrong-port", Warning, "it was 8000"),
            ("shop.example", "shpo.example", "route-changed", Warning, "shop.example no longer reach web"),
        ],
    );
    assert_quiet(&stack(&[CADDY_SITE]), &[("[edge]", "[edge, inner]")]);
}

#[test]
fn a_network_label_gives_away_the_name_of_the_stack() {
    let text = edited(&stack(&[TRAEFIK, WEB]), "edge: {external: true}", "edge: {}");
    let text = edited(&edited(&text, "[edge]", "[edge, inner]"), ENABLE, &and("swarm.network=store_edge"));
    assert_eq!(codes(&Case::default().plan(&text)), ["proxy-network"]);
    let question = Question {
        files: &files(&[&text]),
        client: &Client::without_files(),
        stack: None,
        cluster: Target::Nodes { managers: 1, workers: 0 },
        was: &[],
        images: None,
        load: BTreeMap::new(),
        prune: false,
        now: None,
    };
    let plan = plans::plan(&question, &|| ()).expect("docker accepts the file");
    assert_eq!((plan.stack.as_str(), codes(&plan)), ("store", Vec::new()));
}

#[test]
fn a_dump_shows_that_a_middleware_does_not_exist() {
    let old = edited(&stack(&[TRAEFIK, WEB]), "edge: {external: true}", "edge: {}");
    let case = Case::runs(&old, &[("proxy", &["m1"]), ("web", &["w1"])]);
    assert_eq!(codes(&case.plan(&old)), [""; 0]);
    let plan = case.plan(&edited(&old, ENABLE, &and("http.routers.web.middlewares=auth")));
    assert_eq!(found(&plan, "no-route").level, Problem);
    assert_eq!(codes(&plan), ["no-route"]);
    let new = edited(&old, ENABLE, &and("http.routers.web.middlewares=auth"));
    let plan = case.plan(&edited(&new, "entrypoints=http", "entrypoints=nope"));
    for name in ["\"auth\"", "\"nope\""] {
        assert!(
            plan.findings.iter().any(|finding| finding.level == Problem && finding.text.contains(name)),
            "{name}"
        );
    }
}

#[test]
fn routes_that_change() {
    let old = edited(&stack(&[WEB]), ENABLE, &and("http.routers.web.tls=true"));
    assert_found(
        &old,
        &[
            ("`)", "`) && PathPrefix(`/a`)", "route-changed", Warning, "now for shop.example/a"),
            ("enable=true", "enable=false", "route-changed", Warning, "shop.example no longer reach web"),
            ("entrypoints=http", "entrypoints=web", "route-changed", Warning, "needs the entry point web"),
            ("tls=true", "tls=false", "route-changed", Warning, "no longer has TLS"),
        ],
    );
    let off = "services: {db: {image: shop/db, deploy: {labels: [traefik.enable=false]}}}";
    assert_found(off, &[("traefik.enable=false", "", "route-changed", Note, "port is missing")]);
}

#[test]
fn services_that_share_names_or_rules() {
    let blog = WEB.replace("web", "blog").replace("shop.example", "blog.example");
    let old = stack(&[WEB, &blog]);
    assert_found(
        &old,
        &[
            ("routers.blog", "routers.web", "route-conflict", Problem, "blog and web define it differently"),
            ("services.blog", "services.web", "route-conflict", Problem, "spreads the requests"),
        ],
    );
    let twin = stack(&[WEB, &blog.replace("blog.example", "shop.example")]);
    assert!(found(&Case::was(&stack(&[WEB])).plan(&twin), "route-conflict").text.contains("the same rule"));
    let renamed = edited(&stack(&[WEB]), "  web:\n    image: shop/web", "  site:\n    image: shop/site");
    let plan = Case::was(&stack(&[WEB])).plan(&renamed);
    assert!(found(&plan, "route-conflict").reasons.concat().contains("--prune"));
    assert_eq!(codes(&Case::was(&stack(&[WEB])).prune().plan(&renamed)), [""; 0]);
}

#[test]
fn ports_on_which_nothing_listens() {
    let old = stack(&[WEB]);
    assert_found(
        &old,
        &[
            ("port=8000", "port=9000", "wrong-port", Warning, "it was 8000"),
            ("shop/web:1", "grafana/grafana:11.0.0", "wrong-port", Problem, "its image listens on 3000"),
            ("web:1", "web:1\n    environment: {PORT: 3000}", "wrong-port", Warning, "PORT has 3000"),
        ],
    );
    let moved = edited(&edited(&old, "port=8000", "port=9000"), "web:1", "web:2");
    assert_eq!(codes(&Case::was(&old).plan(&moved)), [""; 0]);
    assert_found(&stack(&[API]), &[("store:5432", "store:5433", "wrong-port", Problem, "write 5432")]);
    let nginx = "services: {web: {image: 'nginx:1.27', ports: ['8080:80']}}";
    assert_found(nginx, &[("8080:80", "80:8080", "wrong-port", Warning, "write 8080:80")]);
}

#[test]
fn a_proxy_that_cannot_work() {
    assert_found(
        &stack(&[TRAEFIK]),
        &[
            ("v3.6", "v2.11", "proxy-settings", Problem, "Traefik 2 does not know"),
            ("providers.swarm", "providers.docker", "proxy-settings", Warning, "Add --providers.swarm"),
            ("--entrypoints.", "--entrypoint.", "proxy-settings", Problem, "Write --entrypoints."),
            ("'/var/run/docker.sock:/var/run/docker.sock'", "", "proxy-settings", Problem, "no mount for"),
            ("== manager", "== worker", "proxy-settings", Problem, "runs on a worker"),
            (
                "entrypoints.http",
                "entrypoints.web",
                "proxy-settings",
                Warning,
                "no longer has the entry point http",
            ),
            ("[ edge ]", "[other]", "proxy-settings", Warning, "no longer has the network edge"),
        ],
    );
}

#[test]
fn services_that_name_each_other() {
    let old = stack(&[API]);
    assert_found(
        &old,
        &[
            ("[inner]", "[edge]", "peer-unreachable", Problem, "Add inner to services.api.networks"),
            ("[ inner ]", "[edge]", "peer-unreachable", Problem, "Add inner to services.store.networks"),
            ("@store", "@stroe", "peer-unreachable", Warning, "Is store meant?"),
            ("@store", "@localhost", "peer-unreachable", Warning, "its own container and not store"),
            ("  store:", "  db:", "peer-unreachable", Warning, "It works until store is removed"),
        ],
    );
    assert_quiet(&old, &[("@store", "@db.example.com"), ("@store", "@tasks.shop_store")]);
    let plan = Case::was(&old).prune().plan(&edited(&old, "  store:", "  db:"));
    assert!(found(&plan, "peer-unreachable").text.contains("which this deployment removes"));
    let named = edited(&old, "postgres:16", "postgres:16\n    container_name: pg");
    assert_found(&named, &[("@store", "@pg", "peer-unreachable", Problem, "container_name of store")]);
    let by_flag = edited(
        &old,
        "environment: {DATABASE_URL: 'postgres://shop:hunter2@store:5432/shop'}",
        "command: --db-host=store",
    );
    assert_found(
        &by_flag,
        &[("[inner]", "[edge]", "peer-unreachable", Problem, "--db-host of api names store")],
    );
}

#[test]
fn the_runs_confirm_a_rule() {
    let old = stack(&[WEB, API]);
    let plan = Case::was(&old).plan(&edited(&edited(&old, "[inner]", "[other]"), "[edge]", "[inner]"));
    let reason = |code| &found(&plan, code).reasons[0];
    assert!(
        reason("proxy-network").contains("shop.example -> traefik (assumed) -> web:8000 keep failing"),
        "{}",
        plan.to_text(true)
    );
    assert!(reason("peer-unreachable").contains("api -> store:5432 keep failing"), "{}", plan.to_text(true));
}

#[test]
fn the_runs_show_what_no_rule_names() {
    let old = stack(&[WEB, TRAEFIK]).replace("[ edge ]", "[edge]\n    ports: ['80:80']");
    let plan = Case::was(&old).plan(&edited(
        &old,
        "address=:80",
        "address=:80, --entrypoints.http.http.middlewares=gone",
    ));
    assert!(found(&plan, "cut-off").text.contains("shop.example -> proxy -> web:8000"));
}

#[test]
fn ports_that_are_open_to_all() {
    let old = "services: {web: {image: 'shop/web:1', ports: ['9000:9000']}}";
    assert_found(
        old,
        &[
            ("9000:9000", "127.0.0.1:9000:9000", "port-exposed", Warning, "Swarm ignores 127.0.0.1"),
            ("'9000:9000'", "'9000:9000', '6379:6379'", "port-exposed", Warning, "port 6379 (Redis)"),
        ],
    );
    assert_quiet(old, &[("9000:9000", "0.0.0.0:9000:9000")]);
}

#[test]
fn only_labels_that_cannot_be_secret_are_shown() {
    let old = stack(&[WEB]);
    let labels = and(
        "http.middlewares.web.basicauth.users=hunter2\n        - traefik.http.routers.b.rule=Query(`k`, `hunter2`)",
    );
    let plan = Case::was(&old).plan(&edited(&edited(&old, "port=8000", "port=9000"), ENABLE, &labels));
    let shown: Vec<_> = plan.services[0].fields.iter().filter_map(|field| field.values.clone()).collect();
    assert_eq!(shown, [("8000".to_owned(), "9000".to_owned())]);
    assert!(!plan.to_json().to_string().contains("hunter2"));
}
