//! The requests of a plan, through proxies and between services, and the cluster that it assumes without a dump.
use plans::{Finding, Level, Plan};

use crate::world::{Case, found};

const TRAEFIK: &str = "  proxy:
    image: traefik:v3.1
    command: [--providers.swarm, '--entrypoints.web.address=:80']
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
    networks: [edge]
    deploy: {placement: {constraints: [node.role == manager]}}
";
const ROUTED: &str = "  web:
    image: shop/web:1.4
    networks: [edge]
    deploy:
      labels:
        - traefik.http.routers.web.rule=Host(`shop.example`)
        - traefik.http.services.web.loadbalancer.server.port=8000
";

fn with_own_proxy() -> String {
    format!("services:\n{TRAEFIK}{ROUTED}networks: {{edge: {{}}}}\n")
}

fn with_proxy_elsewhere(services: &str) -> String {
    format!("services:\n{services}networks: {{edge: {{external: true}}}}\n")
}

fn web(settings: &str) -> String {
    format!("services:\n  web:\n    image: shop/web:1.4\n{settings}")
}

fn newer(text: &str) -> String {
    text.replace(":1.4", ":1.5")
}

#[track_caller]
fn says(finding: &Finding, words: &str) {
    let mut all = finding.reasons.iter().chain([&finding.text]);
    assert!(all.any(|sentence| sentence.contains(words)), "no `{words}` in {finding:#?}");
}

#[track_caller]
fn lacks(plan: &Plan, code: &str) {
    assert!(plan.findings.iter().all(|finding| finding.code != code), "{}", plan.to_text(true));
}

#[test]
fn requests_go_through_the_proxy_of_the_stack() {
    let text = with_own_proxy();
    let case = Case::was(&text).images("  shop/web: {server: {listens_after: 20s}}\n").load("web", 50);
    let plan = case.plan(&newer(&text));
    let outage = found(&plan, "outage");
    says(outage, "shop.example -> proxy -> web:8000");
    says(outage, "up to 20 s before it listens");
    let requests = outage.requests.as_ref().expect("web has got requests");
    assert_eq!(requests.rate, 50);
    assert!((22..=25).contains(&requests.silence.as_secs()), "{requests:?}");
}

#[test]
fn an_assumed_proxy_lists_a_stopped_task_until_its_next_poll() {
    let middleware = "        - traefik.http.routers.web.middlewares=login@swarm,zip@file\n";
    let text =
        with_proxy_elsewhere(&format!("{ROUTED}{middleware}      update_config: {{order: start-first}}\n"));
    let plan = Case::was(&text).plan(&newer(&text));
    let outage = found(&plan, "outage");
    says(outage, "shop.example -> traefik (assumed) -> web:8000");
    says(outage, "until its next poll, for up to 15 s");
    // The length depends on when the proxy polls.
    assert!(outage.text.contains(" to 1"), "{}", outage.text);
}

#[test]
fn labels_for_caddy_get_a_proxy_too() {
    let labels = "{caddy: shop.example, caddy.reverse_proxy: '{{upstreams 8000}}'}";
    let text = with_proxy_elsewhere(&format!(
        "  web: {{image: 'shop/web:1.4', networks: [edge], deploy: {{labels: {labels}}}}}\n"
    ));
    let plan = Case::was(&text).plan(&newer(&text));
    says(found(&plan, "outage"), "shop.example -> caddy (assumed) -> web:8000");
}

#[test]
fn the_proxy_of_a_dump_is_not_assumed() {
    let text = with_own_proxy();
    let plan = Case::runs(&text, &[("proxy", &["m1"]), ("web", &["w1"])]).plan(&newer(&text));
    says(found(&plan, "outage"), "shop.example -> proxy -> web:8000");
}

#[test]
fn an_update_of_the_proxy_counts_for_the_proxy_only() {
    let text = with_own_proxy();
    let plan = Case::was(&text).plan(&text.replace("v3.1", "v3.2"));
    let about_requests = plan.findings.iter().filter(|finding| finding.requests.is_some());
    let services: Vec<_> = about_requests.map(|finding| finding.service.as_deref()).collect();
    assert_eq!(services, [Some("proxy")], "{}", plan.to_text(true));
}

#[test]
fn a_route_that_breaks_is_not_an_outage_as_well() {
    let text = with_own_proxy();
    let plan = Case::was(&text).plan(&text.replace("server.port=8000", "passhostheader=true"));
    lacks(&plan, "outage");
    assert!(plan.findings.iter().any(|finding| finding.level == Level::Problem), "{}", plan.to_text(true));
}

/// The plan of an update of db, which api may name in a variable.
fn update_of_db(variable: &str) -> Plan {
    let text = format!(
        "services:
  api: {{image: shop/api:1, environment: ['{variable}']}}
  db: {{image: shop/db:1.4, networks: {{default: {{aliases: [store]}}}}}}
"
    );
    Case::was(&text).plan(&newer(&text))
}

#[test]
fn a_service_calls_the_one_that_it_names() {
    for variable in effort::rows([
        "DATABASE_URL=postgres://me:pass/word@db:5432/shop?ssl=off",
        "PGHOST=shop_db",
        "BROKERS=one:9092,tasks.db:9092",
        "CACHE=store:6379",
        "DSN=user=me host=db",
        "DSN=me:secret@tcp(db:3306)/shop",
    ]) {
        let plan = update_of_db(variable);
        let name = variable.split('=').next().expect("it has a name");
        says(found(&plan, "outage"), &format!("calls to db from api ({name}) fail"));
    }
}

#[test]
fn a_word_that_equals_the_name_of_a_service_is_not_a_call() {
    for variable in effort::rows([
        "POSTGRES_USER=db",
        "DB_TYPE=db",
        "IMAGE=db:80",
        "ALLOWED_HOSTS=db",
        "BUCKET_URL=s3://db/x",
    ]) {
        assert_eq!(found(&update_of_db(variable), "outage").requests, None, "{variable}");
    }
}

#[test]
fn a_job_has_no_outage_and_its_task_is_not_added() {
    for deploy in ["{mode: replicated-job}", "{restart_policy: {condition: none}}"] {
        let text = web(&format!("    deploy: {deploy}\n"));
        lacks(&Case::was(&text).plan(&newer(&text)), "outage");
    }
    let text = web("    deploy: {restart_policy: {condition: on-failure}}\n");
    let plan =
        Case::was(&text).images("  'shop/web:1.4': {exit: {code: 0, after: 1s}}\n").plan(&newer(&text));
    assert_eq!((plan.services[0].replaced, plan.services[0].new), (1, 0), "{}", plan.to_text(true));
}

#[test]
fn a_port_in_host_mode_is_down_for_a_while_and_moves() {
    let text = web("    ports: [{target: 80, published: 80, mode: host}]\n");
    let plan = Case::was(&text).plan(&newer(&text));
    says(found(&plan, "outage"), "for 6 s");
    says(found(&plan, "address-moves"), "the address of its port 80");
}

#[test]
fn a_port_closes_and_another_one_opens() {
    let text =
        web("    ports: ['8080:80']\n    deploy: {replicas: 2, update_config: {order: start-first}}\n");
    let plan = Case::was(&text).plan(&text.replace("8080", "8081"));
    says(found(&plan, "port-changes"), "Port 8080 of web closes, port 8081 opens.");
    says(found(&plan, "port-changes"), "Port 8081 answers all requests after");
    lacks(&plan, "outage");
}

#[test]
fn a_renamed_service_has_a_gap() {
    let text = web("    ports: ['80:80']\n");
    let plan = Case::was(&text).prune().plan(&newer(&text).replace("  web:", "  site:"));
    says(found(&plan, "outage"), "site does not answer for");
}

#[test]
fn a_misspelled_label_moves_no_task() {
    let text = web("    deploy: {replicas: 2, placement: {constraints: [node.labels.tier == front]}}\n");
    let plan = Case::was(&text).plan(&text.replace("tier", "teir"));
    says(found(&plan, "needs-label"), "web needs a node with teir=front, which the old file did not need.");
    says(found(&plan, "needs-label"), "Did you mean tier=front?");
    assert_eq!((plan.services[0].kept, plan.findings.len()), (2, 1), "{}", plan.to_text(true));
}

#[test]
fn a_first_constraint_is_assumed_to_name_the_node_of_the_data() {
    let text = |deploy: &str| web(&format!("    volumes: ['data:/data']\n{deploy}volumes: {{data: {{}}}}\n"));
    let plan =
        Case::was(&text("")).plan(&text("    deploy: {placement: {constraints: [node.hostname == db1]}}\n"));
    says(found(&plan, "needs-label"), "node.hostname=db1");
    assert_eq!(plan.services[0].kept, 1);
    assert!(plan.findings.iter().all(|finding| finding.level < Level::Problem), "{}", plan.to_text(true));
}

#[test]
fn a_new_constraint_moves_tasks_in_an_ordinary_update() {
    let plan =
        Case::was(&web("")).plan(&web("    deploy: {placement: {constraints: [node.role == manager]}}\n"));
    says(
        found(&plan, "outage"),
        "Its only task no longer fits its node, and stops before the new one starts.",
    );
    assert_eq!(plan.services[0].replaced, 1);
}

#[test]
fn assumed_nodes_have_what_a_stack_needs() {
    let text = web("    volumes: ['data:/data']
    logging: {driver: loki}
    deploy:
      placement:
        constraints: [engine.labels.rack == r1, node.platform.arch == aarch64, node.id == x7k2, node.role != worker]
      resources:
        reservations: {memory: 40g, cpus: '12', generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}
volumes: {data: {driver: rexray/ebs}}
");
    let plan = Case::was(&text).plan(&newer(&text));
    let service = &plan.services[0];
    assert!(
        service.converges && service.replaced == 1 && service.fields.len() == 1,
        "{}",
        plan.to_text(true)
    );
}

#[test]
fn too_small_assumed_nodes_are_not_a_problem() {
    let plan =
        Case::default().plan(&web("    deploy: {replicas: 9, placement: {max_replicas_per_node: 1}}\n"));
    assert_eq!(found(&plan, "never-converges").level, Level::Problem);
    let full = |tag| {
        format!(
            "services: {{web: {{image: 'web:{tag}', deploy: {{replicas: 6, update_config: {{order: start-first}}, resources: {{reservations: {{memory: 5g}}}}}}}}}}"
        )
    };
    let plan = Case::was(&full(1)).plan(&full(2));
    assert_eq!(found(&plan, "never-converges").level, Level::Warning);
    let plan =
        Case::default().plan(&web("    deploy: {placement: {constraints: [node.platform.arch == amd64]}}\n"));
    assert_eq!(found(&plan, "never-converges").level, Level::Problem);
}

#[test]
fn a_restart_of_an_image_with_a_digest_is_standing() {
    let image = format!("shop/web:1.4@sha256:{}", "ab".repeat(32));
    let text = format!("services: {{web: {{image: '{image}', ports: ['80:80'], stop_grace_period: 1s}}}}");
    let report = Case::was(&text).plan(&text.replace("1s", "2s"));
    let outage = report.findings.iter().find(|finding| finding.code == "outage").expect("its task restarts");
    assert!(!outage.is_new, "{}", report.to_text(true));
}

#[test]
fn a_pause_has_its_reason() {
    let plan = Case::was(&web("")).images("  'shop/web:1.5': {missing: true}\n").plan(&newer(&web("")));
    says(found(&plan, "paused"), "A new task of web fails. Docker says: failed to resolve");
}
