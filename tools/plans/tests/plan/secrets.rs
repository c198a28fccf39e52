//! Values that may be secret stay out of plans, and out of their errors.
use plans::{Plan, PlanReport, PlanSet};

use crate::world::{Case, found};

const MARK: &str = "hunter2";

fn assert_hidden(plan: &Plan) {
    for text in [plan.to_text(true).to_string(), plan.to_markdown(), plan.to_json().to_string()] {
        assert!(!text.contains(MARK), "{text}");
    }
}

#[test]
fn no_output_has_a_value_that_may_be_secret() {
    let secret = |mark: &str| {
        format!(
            "
services:
  web:
    image: shop/web:1.4
    command: serve --token {mark}
    entrypoint: [run, {mark}]
    environment: {{PASSWORD: {mark}}}
    labels: {{users: 'admin:{mark}'}}
    healthcheck: {{test: curl -u admin:{mark} localhost}}
    logging: {{driver: splunk, options: {{splunk-token: {mark}}}}}
    volumes: ['data:/data']
    deploy: {{labels: {{auth: {mark}}}}}
volumes:
  data: {{driver: local, driver_opts: {{o: 'password={mark}'}}}}
"
        )
    };
    for (was, now) in [(MARK, "other"), ("other", MARK)] {
        let plan = Case::was(&secret(was)).plan(&secret(now));
        assert!(plan.services[0].fields.len() >= 7, "{}", plan.to_text(true));
        assert_hidden(&plan);
    }
}

#[test]
fn a_value_that_docker_refuses_is_named_and_not_quoted() {
    for value in ["x{{hunter2}}", "hunter2{{", "{{.Node.hunter2}}", "{{hunter2 | a}}", "\\n\\\"{{hunter2}}"] {
        let stack = format!("services: {{web: {{image: w, environment: {{PASSWORD: \"{value}\"}}}}}}");
        let plan = Case::default().plan(&stack);
        assert!(found(&plan, "refused").text.contains("PASSWORD=(hidden)"), "{}", plan.to_text(true));
        assert_hidden(&plan);
        let error = Case::was(&stack).try_plan("services: {web: {image: w}}").unwrap_err().to_string();
        assert!(error.contains("PASSWORD") && !error.contains(MARK), "{error}");
    }
}

#[test]
fn a_program_that_the_image_lacks_is_not_quoted() {
    for program in ["hunter2", "/bin/hunter2"] {
        let case = Case::default().images("  w: {programs: [sh]}");
        let plan = case.plan(&format!("services: {{web: {{image: w, command: {program} now}}}}"));
        assert!(plan.to_text(true).to_string().contains("exec: (hidden)"), "{}", plan.to_text(true));
        assert_hidden(&plan);
    }
}

#[test]
fn an_error_shows_its_line_unless_that_may_be_secret() {
    let error = |rest: &str| {
        let stack = format!("services:\n  web:\n    image: w\n{rest}");
        Case::default().try_plan(&stack).unwrap_err().to_string()
    };
    for rest in [
        "    environment:\n      USER: a\n      PASSWORD: pa$ hunter2\n",
        "    environment:\n    - PASSWORD=pa$ hunter2\n",
        "    environment: {PASSWORD: *hunter2}\n",
        "    environment: {PASSWORD: !!int hunter2}\n",
        "    command: login 'hunter2\n",
        "    enviroment: [PASSWORD=hunter2]\n",
        "    comand: login hunter2\n",
        "    sysctls: {kernel.domainname: pa$ hunter2}\n",
        "    credential_spec: {file: pa$ hunter2}\n",
        "    build: {args: {TOKEN: pa$ hunter2}}\n",
        "x-common: &common\n  PASSWORD: [hunter2\n",
    ] {
        let error = error(rest);
        assert!(error.contains("docker-stack.yml:") && !error.contains(MARK), "{error}");
    }
    assert!(error("    environment: {A: b}\n    ports: [eighty]\n").contains("ports: [eighty]"));
}

/// A stack with a proxy, which has `MARK` in each kind of value that a dump conceals.
const PLANTED: &str = r#"
services:
  proxy:
    image: traefik:v3.3
    command:
      - --providers.swarm
      - --entrypoints.web.address=:80
      - --providers.swarm.defaultRule=Host(`{{ .Name }}.example`) && Query(`key`, `MARK`)
      - --providers.swarm.httpClientTimeout=MARK
      - --certificatesresolvers.a.acme.eab.hmacencoded=MARK
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock']
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: shop/web:TAG
    command: [serve, -pMARK, --token, MARK, /MARK/a.conf, '&&', http://MARK@db:1/MARK]
    environment: {A: 'postgres://u:MARK@db:1/MARK', B: '"MARK"', C: /run/secrets/../MARK, D: 'redis://u:a/MARK@db'}
    healthcheck: {test: 'curl -u a:MARK localhost:1/MARK', interval: 5s}
    logging: {driver: splunk, options: {splunk-token: MARK}}
    labels: {traefik.http.routers.c.rule: 'Header(`X-Key`, `MARK`)'}
    deploy:
      labels:
        traefik.http.routers.web.rule: Host(`shop.example`)
        traefik.http.routers.hook.rule: Host(`hook.example`) && Header(`X-Key`, `MARK`)
        traefik.http.routers.query.rule: ' Query("key", "MARK")'
        traefik.http.routers.open.rule: Header(`X-Key`, `MARK
        traefik.http.routers.bare.rule: MARK
        traefik.http.services.web.loadbalancer.server.port: '80'
        traefik.http.services.web.loadbalancer.healthcheck.path: /h?key=MARK
        traefik.http.middlewares.a.basicauth.users: admin:MARK
  plain:
    image: shop/plain:TAG
    deploy: {labels: {traefik.http.services.plain.loadbalancer.server.port: '80'}}
  url:
    image: shop/url:TAG
    deploy: {labels: {traefik.http.services.url.loadbalancer.server.url: 'http://u:MARK@a'}}
  db:
    image: postgres:16.TAG
    environment: {POSTGRES_PASSWORD: MARK}
    volumes: ['share:/var/lib/postgresql/data', 'path:/data']
    deploy: {update_config: {order: start-first}}
volumes:
  share: {driver_opts: {type: cifs, o: 'password=MARK', device: '//u:MARK@nas/db?key=MARK'}}
  path: {driver_opts: {type: fuse, device: '/mnt/data,token=MARK'}}
"#;

#[test]
fn no_format_quotes_rules_flags_or_the_options_of_volumes() {
    let stack = |tag: &str, mark: &str| PLANTED.replace("TAG", tag).replace("MARK", mark);
    let new = stack("2", MARK);
    let reports = [
        Case::default().report(&new),
        Case::was(&stack("1", MARK)).report(&new),
        Case::was(&stack("1", "other")).report(&new),
        Case::was(&new).report(&stack("3", "other")),
    ];
    assert!(reports[2].plan.story.contains("Header(`(hidden)`, `(hidden)`)"), "{}", reports[2].plan.story);
    let set = PlanSet::new(reports.to_vec());
    let mut texts =
        vec![set.to_text(true).to_string(), set.to_json().to_string(), set.to_sarif().to_string()];
    texts.extend(reports.iter().map(PlanReport::to_markdown));
    for text in texts {
        let leaks: Vec<&str> = text.lines().filter(|line| line.contains(MARK)).collect();
        assert!(leaks.is_empty(), "{leaks:#?}");
    }
}
