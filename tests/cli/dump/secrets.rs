//! What a dump hides, what it keeps, and what a plan can still tell from it.
use std::fs::File;

use serde_json::{Value, json};

use super::Stub;
use super::redeployment::deployed;
use crate::common::finish;

/// Has `SECRET` in each place that a dump conceals.
const STACK: &str = r#"
version: "3.9"
services:
  proxy:
    image: traefik:v3.1
    command: [--providers.swarm.network=shop_front, --entrypoints.web.address, ":80", --hub.token=SECRET, --key, SECRET,
      "--providers.swarm.constraints=Label(`tier`, `public`)"]
    environment: { CF_TOKEN: SECRET, TRAEFIK_PROVIDERS_SWARM_ENDPOINT: "tcp://a:SECRET@engine" }
    labels: ["key:SECRET", "other: SECRET"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    networks: [front]
  web:
    image: app:1
    entrypoint: [SECRET, -pSECRET]
    command: [SECRET=, /SECRET, --SECRET]
    environment: { DATABASE_URL: "postgres://app:SECRET@db:5432/SECRET", TOKEN: SECRET.1, MODE: "" }
    labels: { own: SECRET, caddy.basicauth.admin: SECRET, caddy.reverse_proxy: "http://a:SECRET@web" }
    healthcheck: { test: "curl -u 'a:SECRET b' localhost || exit 1", interval: 1s }
    logging: { driver: splunk, options: { splunk-token: SECRET } }
    sysctls: { kernel.domainname: SECRET }
    credential_spec: { file: SECRET.json }
    networks: [front, back]
    configs: [site]
    deploy:
      labels:
        tier: public
        caddy.reverse_proxy.lb_policy: cookie name SECRET
        traefik.http.routers.web.rule: Host(`shop.test`) || Host(`b.test`) && Header(`X-Token`, `SECRET`)
        traefik.tcp.routers.other.rule: SECRET
        traefik.http.services.web.loadbalancer.server.port: 8000
        traefik.http.middlewares.login.basicauth.users: admin:SECRET
        traefik.http.middlewares.key.headers.customrequestheaders.key: SECRET
  db:
    image: postgres:16
    command: [sh, -c, "KEY=SECRET; echo SECRET >file && exec postgres -c key=SECRET"]
    environment: { PGDATA: /var/lib/postgresql/data/main, POSTGRES_PASSWORD: SECRET, KEY: /var/lib/postgresql/data/SECRET }
    healthcheck: { test: [CMD, check, SECRET], interval: 1s }
    volumes: ["data:/var/lib/postgresql/data", "share:/share"]
    networks: [back]
  job:
    image: job:1
    environment: ["PASSWORD:SECRET", "TOKEN: SECRET"]
networks:
  front: { labels: { own: SECRET } }
  back: { driver_opts: { key: SECRET } }
volumes:
  data: { labels: { own: SECRET }, driver_opts: { type: nfs, o: "addr=10.0.0.9,password=SECRET", device: ":/export" } }
  share: { driver_opts: { type: cifs, o: "password=SECRET", device: "//a:SECRET@nas/share", key: SECRET } }
configs:
  site: { file: site.conf, labels: { own: SECRET } }
"#;

/// Added to [`STACK`]: the secrets that a simulated docker, a proxy or a finding would quote.
const QUOTED: &str = r#"
version: "3.9"
services:
  proxy:
    command: [--providers.swarm, --entrypoints.web.address=:80, --providers.swarm.httpClientTimeout=SECRET,
      "--providers.swarm.defaultRule=Host(`{{ .Name }}.test`) && Query(`key`, `SECRET`)"]
  web:
    env_file: web.env
    environment: { A: '"SECRET"', B: /run/secrets/../SECRET, C: "redis://u:a/SECRET@db", D: "${PASSWORD}" }
    labels: { traefik.http.routers.c.rule: "Header(`X-Key`, `SECRET`)" }
    deploy:
      labels:
        traefik.http.routers.query.rule: ' Query("key", "SECRET")'
        traefik.http.routers.open.rule: Header(`X-Key`, `SECRET
        traefik.http.routers.bare.rule: SECRET
        traefik.http.services.web.loadbalancer.healthcheck.path: /h?key=SECRET
  url:
    image: small:1
    command: /SECRET now
    environment: ["PASSWORD:SECRET", "KEY: SECRET=="]
    labels: ["key:SECRET"]
    deploy: { labels: { traefik.http.services.url.loadbalancer.server.url: "http://u:SECRET@a" } }
  db:
    volumes: ["share:/var/lib/postgresql/data", "path:/data", "login:/db"]
    deploy: { update_config: { order: start-first } }
volumes:
  share: { driver_opts: { type: cifs, device: "//u:SECRET@nas/db?key=SECRET" } }
  login: { driver_opts: { device: "//u:SECRET@nas/db" } }
  path: { driver_opts: { type: fuse, device: "/mnt/data,token=SECRET" } }
"#;

/// `SECRET` in base64.
const CONFIG_DATA: &str = "U0VDUkVU";

/// A cluster that runs [`STACK`], and a folder with its files.
fn cluster(name: &str) -> Stub {
    cluster_of(name, STACK)
}

fn cluster_of(name: &str, stack: &str) -> Stub {
    let mut objects = deployed(&[stack], b"SECRET");
    for (kind, object) in &mut objects {
        if *kind == "service" {
            object["PreviousSpec"] = object["Spec"].clone();
            object["PreviousSpec"]["TaskTemplate"]["Networks"][0]["DriverOpts"] = json!({ "key": "SECRET" });
            object["UpdateStatus"] = json!({ "State": "completed", "Message": "SECRET" });
            object["Spec"]["TaskTemplate"]["FutureField"] = "SECRET".into();
        }
    }
    let mut failed = objects.iter().find(|(kind, _)| *kind == "task").expect("tasks run").1.clone();
    (failed["ID"], failed["DesiredState"]) = ("failed".into(), "shutdown".into());
    failed["Status"] =
        json!({ "State": "failed", "Message": "SECRET", "Err": "task: non-zero exit (3): SECRET" });
    let driver = json!({ "Name": "vault", "Options": { "token": "SECRET" } });
    let secret = json!({ "Name": "key", "Labels": { "own": "SECRET" }, "Driver": driver });
    objects.extend([("task", failed), ("secret", json!({ "ID": "key", "Version": {}, "Spec": secret }))]);
    let stub = Stub::new(name, &objects);
    stub.swarm(&json!({ "LocalNodeState": "active", "ControlAvailable": true, "JoinTokens": { "Worker": "SECRET" } }));
    stub.write("stack.yml", stack);
    stub.write("site.conf", "SECRET");
    stub
}

/// A text whose secrets all differ, so that a leak names its place: `SECRET` and the mark, then its number.
fn numbered(text: &str, mark: &str) -> String {
    let parts = text.split_inclusive("SECRET").enumerate();
    parts.map(|(index, part)| part.replace("SECRET", &format!("SECRET{mark}{index}"))).collect()
}

#[test]
fn no_output_and_no_error_has_a_planted_secret() {
    let stub = cluster_of("planted", &numbered(STACK, "a"));
    let inspected = ["node", "service", "task", "network", "config", "secret"]
        .map(|kind| stub.read(&format!("objects/{kind}")));
    let inspected: String =
        inspected.concat().lines().filter_map(|line| Some(line.split_once(' ')?.1)).collect();
    for (name, text) in [
        ("raw.json", inspected.as_str()),
        ("old.yml", numbered(&QUOTED.replace("/SECRET now", "sh"), "b").as_str()),
        ("new.yml", numbered(QUOTED, "c").as_str()),
        ("web.env", "KEY=SECRETd\n"),
        ("ci.env", "PASSWORD=SECRETe\n"),
        ("images.yml", "images: {small: {programs: [sh]}}"),
        ("template.yml", "services: {web: {image: app, environment: {A: 'SECRETf{{.Node.SECRETg}}'}}}"),
        ("hostname.yml", "services: {web: {image: app, hostname: '{{.SECRETh}}'}}"),
        ("syntax.yml", "services: {web: {image: app, environment: {A: *SECRETi}}}"),
        ("dollar.yml", "services: {web: {image: app, command: 'pa$ SECRETj'}}"),
        ("wrong.env", "A=1\nSECRETk SECRETl\n"),
        ("env.yml", "services: {web: {image: app, env_file: wrong.env}}"),
        ("cut.json", inspected.replacen("\"Env\":[", "\"Env\":", 1).as_str()),
        ("type.json", inspected.replacen("\"Env\":[", "\"Env\":[[\"SECRETm\"],", 1).as_str()),
    ] {
        stub.write(name, text);
    }
    stub.output("dump -o dump.json");
    // What a line prints, and something that shows that it has got as far as the secrets.
    let mut lines = vec![("dump".to_owned(), "(digest-"), ("import dump.json".to_owned(), "(digest-")];
    let new = "-c stack.yml -c new.yml --stack shop --env-file ci.env --images images.yml";
    for format in ["text --details", "markdown", "json", "sarif"] {
        lines.push((format!("plan {new} --was stack.yml --was old.yml --format {format}"), "exec: (hidden)"));
    }
    lines.push((format!("plan {new} --cluster raw.json --details"), "nas/db(hidden)/main"));
    for format in ["text --details", "markdown", "json", "html"] {
        lines.push((format!("audit raw.json --format {format}"), "shop_db"));
    }
    lines.extend(
        [
            ("audit stack.yml --workers 1 --format json", "(hidden-"),
            ("audit template.yml", "A=(hidden)"),
            ("plan -c template.yml --stack shop --cluster dump.json --details", "A=(hidden)"),
            ("audit syntax.yml", "(hidden)"),
            ("plan -c hostname.yml --details", "expanding hostname failed"),
            ("plan -c syntax.yml", "syntax.yml:1"),
            ("plan -c dollar.yml", "dollar.yml:1"),
            ("plan -c env.yml", "wrong.env"),
            ("plan -c stack.yml --env-file wrong.env", "wrong.env:2"),
            ("plan -c stack.yml --was template.yml", "A=(hidden)"),
            ("plan -c stack.yml --cluster cut.json", "not JSON"),
            ("import type.json", "Env"),
        ]
        .map(|(line, sign)| (line.to_owned(), sign)),
    );
    let stub = &stub;
    std::thread::scope(|scope| {
        for (line, sign) in effort::rows(&lines) {
            scope.spawn(move || {
                let ran = stub.run(line);
                let text = ran.stdout + &ran.stderr;
                let leaks: Vec<&str> = text
                    .lines()
                    .filter(|output_line| {
                        output_line.contains("SECRET")
                            || output_line.contains(CONFIG_DATA)
                            || output_line.contains("CERTIFICATE")
                    })
                    .collect();
                assert!(leaks.is_empty(), "{line}: {leaks:#?}");
                assert!(text.replace("\\_", "_").contains(*sign), "{line} lacks {sign}: {text}");
            });
        }
    });
}

#[test]
fn an_import_conceals_arguments_as_a_dump_does() {
    let stub = Stub::new("default-rule", &[]);
    let (flag, rule) = ("--providers.swarm.defaultRule", "Host(`{{ .Name }}.test`) && Query(`k`, `hunter2`)");
    let (next, kept) = ("--core.defaultRuleSyntax=", "(removed)");
    for (arguments, kept) in [
        (json!([format!("{flag}={rule}"), next]), kept),
        (json!(["--providers.docker.defaultrule", rule, next]), kept),
        (json!(["sh", "-c", format!("traefik '{flag}={rule}' {flag} '{rule}' {next}")]), kept),
        (json!([format!("{flag}=Query(`k`, `a --hunter2"), next]), "defaultRule=(removed)"),
        (json!(["hunter2", "http://a.test/?t=hunter2", next]), kept),
        (json!(["--tokenhunter2", "--db-passwordhunter2==", next]), "--token(removed)"),
    ] {
        let task = json!({ "ContainerSpec": { "Image": "traefik:v3.4", "Args": arguments } });
        let dump = json!([
            { "ID": "m1", "Spec": { "Role": "manager", "Availability": "active" }, "Description": { "Hostname": "m1" }, "Status": { "State": "ready" } },
            { "ID": "proxy", "Spec": { "Name": "proxy", "Mode": { "Global": {} }, "TaskTemplate": task } },
        ]);
        stub.write("raw.json", &dump.to_string());
        let text = stub.output("import raw.json");
        assert!(!text.contains("hunter2") && text.contains(kept) && text.contains(next), "{text}");
    }
}

fn plan(stub: &Stub) -> Value {
    let text =
        stub.output("plan -c stack.yml --stack shop --cluster dump.json --format json --fail-on never");
    assert!(!text.contains("SECRET") && !text.contains("(digest-"), "{text}");
    serde_json::from_str(&text).expect("it is JSON")
}

#[test]
fn a_dump_keeps_what_is_simulated() {
    let stub = cluster("dump-secrets");
    assert!(stub.read("objects/config").contains(CONFIG_DATA));
    assert!(stub.read("objects/node").contains("CERTIFICATE"));
    let ran = stub.run("dump");
    let dump = ran.stdout;
    assert!(ran.stderr.contains("`TaskTemplate.FutureField` is not simulated"), "{}", ran.stderr);
    for kept in [
        r#""--providers.swarm.network=shop_front","--entrypoints.web.address",":80""#,
        "Host(`shop.test`) || Host(`b.test`) && Header(`(digest-",
        r#"loadbalancer.server.port":"8000""#,
        r#""tier":"public""#,
        "DATABASE_URL=tcp://db:5432,(digest-",
        "PGDATA=/var/lib/postgresql/data/main",
        "&& exec postgres -",
        r#""device":":/export","o":"addr=10.0.0.9,(digest-"#,
        r#""type":"nfs""#,
        "task: non-zero exit (3): (hidden)",
    ] {
        assert!(dump.contains(kept), "{kept} is missing in {dump}");
    }
    let digest = |dump: &str| dump.split("\"TOKEN=").nth(1).expect("it is there")[..58].to_owned();
    assert_ne!(digest(&dump), digest(&stub.output("dump")), "each dump has its own salt");
    stub.write("dump.json", &dump);
    assert!(stub.output("import dump.json").contains("DATABASE_URL=tcp://db:5432"));
    assert!(stub.output("run dump.json --until 10s").contains("shop_web"));
    assert!(stub.output("survive dump.json --orders 1").contains("shop_db"));
}

#[test]
fn a_plan_tells_changed_values_from_unchanged_ones() {
    let stub = cluster("dump-compare");
    stub.output("dump -o dump.json");
    let mut piped = stub.command("plan -c stack.yml --cluster -");
    piped.stdin(File::open(stub.0.join("dump.json")).expect("it is written"));
    let piped = finish(piped);
    assert!(piped.stdout.contains("nothing changes"), "{}{}", piped.stdout, piped.stderr);
    stub.write("stack.yml", &STACK.replace("SECRET.1", "SECRET.2").replace("admin:SECRET", "root:SECRET"));
    let changed = plan(&stub);
    let services = changed["services"].as_array().expect("a list");
    let fields = services.iter().flat_map(|service| service["fields"].as_array().expect("a list"));
    let paths: Vec<&Value> = fields.map(|field| &field["path"]).collect();
    assert_eq!(paths, ["deploy.labels.traefik.http.middlewares.login.basicauth.users", "environment.TOKEN"]);
    stub.write("stack.yml", STACK);
    stub.write("site.conf", "edited");
    let findings = plan(&stub)["findings"].to_string();
    assert!(findings.contains("\"refused\"") && findings.contains("shop_site"), "{findings}");
}

#[test]
fn values_that_ci_does_not_have_are_taken_to_be_those_of_the_cluster() {
    let stub = cluster("dump-unknown");
    stub.output("dump -o dump.json");
    stub.write(
        "stack.yml",
        &STACK.replace("SECRET", "$PRIVATE_VALUE").replace("\"data:", "\"${FOLDER}data:"),
    );
    std::fs::remove_file(stub.0.join("site.conf")).expect("it is there");
    let plan = stub.output("plan -c stack.yml --cluster dump.json --fail-on never");
    let plan = plan.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(!plan.contains("shop_back"), "{plan}");
    assert!(
        plan.contains("nothing changes") && plan.contains("not compared with the dump's digests"),
        "{plan}"
    );
}

#[test]
fn a_key_is_not_stored_and_a_plan_needs_it() {
    let stub = cluster("dump-key");
    let with_key = |line: &str, key: &str| {
        let mut command = stub.command(line);
        command.env("SWARM_SIM_DUMP_KEY", key);
        finish(command)
    };
    assert_eq!(with_key("dump", "").code, 2);
    assert_eq!(with_key("dump -o dump.json", "long-random-text").code, 0);
    assert!(!stub.read("dump.json").contains("long-random-text"));
    let line = "plan -c stack.yml --cluster dump.json";
    assert!(with_key(line, "long-random-text").stdout.contains("nothing changes"));
    for (ran, problem) in [(with_key(line, "other"), "another key"), (stub.run(line), "made with a key")] {
        assert!(ran.code == 2 && ran.stderr.contains(problem), "{}", ran.stderr);
    }
}

#[test]
fn a_dump_has_the_users_own_key_by_default_and_only_a_plan_needs_it() {
    use std::os::unix::fs::PermissionsExt;

    let stub = cluster("dump-default-key");
    let first = stub.run("dump -o dump.json");
    assert!(first.code == 0 && first.stderr.contains("created a key for dumps in"), "{first:?}");
    assert!(!stub.run("dump -o dump.json").stderr.contains("created a key"));
    let file = stub.configuration().join("swarm-sim/dump-key");
    let key = std::fs::read_to_string(&file).expect("it was created");
    assert_eq!(
        (key.trim().len(), file.metadata().expect("it exists").permissions().mode() & 0o777),
        (64, 0o600)
    );
    let plan = "plan -c stack.yml --cluster dump.json";
    assert!(stub.run(plan).stdout.contains("nothing changes"));

    let as_another_user = |line: &str, key: Option<&str>| {
        let mut command = stub.command(line);
        command
            .env("XDG_CONFIG_HOME", stub.0.join("elsewhere"))
            .envs(key.map(|key| ("SWARM_SIM_DUMP_KEY", key)));
        finish(command)
    };
    let refused = as_another_user(plan, None);
    assert!(refused.code == 2 && refused.stderr.contains("set SWARM_SIM_DUMP_KEY"), "{refused:?}");
    assert!(as_another_user(plan, Some(key.trim())).stdout.contains("nothing changes"));
    for line in ["doctor dump.json", "audit dump.json", "import dump.json", "run dump.json"] {
        assert!(as_another_user(line, None).code < 2, "{line}");
    }
    assert!(!stub.0.join("elsewhere").exists());
}

#[test]
fn a_dump_replaces_one_of_the_last_release() {
    let stub = cluster("dump-released");
    stub.write("dump.json", include_str!("../../compat/c45a4c64/stored/outputs/dump.json"));
    stub.output("dump -o dump.json");
    assert!(stub.read("dump.json").contains("swarm-sim receipt: dump"));
}

#[test]
fn the_lines_of_a_wrapped_value_are_not_printed_as_names() {
    const LINES: [&str; 3] = ["Zmlyc3QgbGluZSBvZiBhbiBleGFtcGxl", "c2Vjb25kIGxpbmUsIGtleQ==", "cmVhbCBrZXk="];
    let stack = format!("services: {{web: {{image: app:1, environment: {LINES:?}, labels: {LINES:?}}}}}");
    let stub = Stub::new("wrapped", &deployed(&[&stack], b""));
    stub.write("stack.yml", &stack);
    stub.write("plain.yml", "services: {web: {image: app:1}}");
    stub.write("env.yml", "services: {web: {image: app:1, env_file: key.env}}");
    stub.write("key.env", &format!("KEY={}", LINES.join("\n")));
    stub.output("dump -o dump.json");
    for (command, expected) in [
        ("dump", "(digest-"),
        ("plan -c env.yml --was plain.yml --format markdown", "environment.(hidden)"),
        ("plan -c stack.yml --was plain.yml --format json", "labels.(hidden)"),
        ("plan -c plain.yml --stack shop --cluster dump.json --details", "environment.(hidden)"),
        ("plan -c stack.yml --stack shop --cluster dump.json", "nothing changes"),
    ] {
        let ran = stub.run(command);
        let text = ran.stdout + &ran.stderr;
        let has_leak = LINES.iter().any(|line| text.contains(line.trim_end_matches('=')));
        assert!(!has_leak && text.contains(expected), "{command}: {text}");
    }
}
