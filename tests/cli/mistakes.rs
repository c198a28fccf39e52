//! Mistakes that `plan` names from the files alone, each beside similar files that are right.
use std::fs;

use expect_test::expect;
use serde_json::Value;

use crate::common::{folder, run};

const FIRST: &str = "-c new.yml --stack shop";
const CHANGE: &str = "-c new.yml --was old.yml --stack shop --prune";

/// The new findings of some kinds, one in each line.
fn found(kinds: &str, arguments: &str, files: &[(&str, &str)]) -> String {
    let folder = folder(&std::thread::current().name().expect("tests have names").replace("::", "-"));
    for (name, text) in files {
        fs::write(folder.join(name), text).expect("the folder is there");
    }
    let line = format!("plan {arguments} --managers 1 --workers 0 --format json");
    let ran = run(&folder, &line.split(' ').collect::<Vec<_>>());
    let report: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}", ran.stderr));
    let findings = report.pointer("/plans/0").unwrap_or(&report)["findings"].as_array().expect("a list");
    let line = |finding: &Value| {
        let [code, level, text] = ["code", "level", "text"].map(|key| finding[key].as_str().expect("text"));
        assert_ne!(code, "refused", "{text}");
        (kinds.contains(code) && finding["new"] == true).then(|| format!("{level}: {text}\n"))
    };
    findings.iter().filter_map(line).collect()
}

#[test]
fn a_skipped_service_is_tied_to_the_routers_that_use_its_middleware() {
    let site = |name| {
        format!(
            "
  {name}:
    image: shop/{name}:1
    deploy:
      labels:
        - traefik.http.routers.{name}.rule=Host(`{name}.example`)
        - traefik.http.services.{name}.loadbalancer.server.port=8000
        #- traefik.http.routers.{name}.middlewares=login"
        )
    };
    let old = "services:
  proxy:
    image: traefik:v3.3
    command: [--providers.swarm=true, '--entrypoints.web.address=:80']
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
    deploy: {labels: ['traefik.http.middlewares.login.forwardauth.address=https://login.example']}"
        .to_owned()
        + &site("admin")
        + &site("wiki");
    let new = old.replace('#', "");
    let plan =
        |old: &str, new: &str| found("no-route cut-off", CHANGE, &[("old.yml", old), ("new.yml", new)]);
    expect![[r#"
        problem: Traefik skips proxy, because no label names its port. Without its middleware login, Traefik drops routers of admin and wiki (admin.example and wiki.example).
    "#]].assert_eq(&plan(&old, &new));
    assert_eq!(plan(&new, &old.replacen('#', "", 1)), "");
}

#[test]
fn only_a_service_that_ends_with_a_migration_repeats_it() {
    let stack = "services:
  django: {image: app, command: python manage.py migrate --noinput}
  rails: {image: app, command: [sh, -c, 'sleep 5 && rake db:migrate && echo done']}
  alembic: {image: app, command: alembic upgrade head}
  script: {image: app, command: node dist/migrate.js}
  db-migrations: {image: app}
  once: {image: app, command: migrate, deploy: {restart_policy: {condition: on-failure}}}
  idle: {image: app, command: migrate, deploy: {replicas: 0}}
  web: {image: app, command: [sh, -c, 'manage migrate && gunicorn app']}
  wrapped: {image: app, entrypoint: /migrate.sh, command: gunicorn app}
  flag: {image: app, command: app --migrate --queue migrations}
  migration-api: {image: app}";
    expect![[r#"
        warning: alembic looks like a migration, and runs again whenever it has finished: Swarm also restarts a task that exits with code 0.
        warning: db-migrations looks like a migration, and runs again whenever it has finished: Swarm also restarts a task that exits with code 0.
        warning: django looks like a migration, and runs again whenever it has finished: Swarm also restarts a task that exits with code 0.
        warning: rails looks like a migration, and runs again whenever it has finished: Swarm also restarts a task that exits with code 0.
        warning: script looks like a migration, and runs again whenever it has finished: Swarm also restarts a task that exits with code 0.
    "#]].assert_eq(&found("migration-repeats", FIRST, &[("new.yml", stack)]));
}

#[test]
fn a_volume_is_no_network_and_no_file() {
    let old = "services:
  app: {image: app, volumes: ['data:/data', 'conf:/etc/conf.d', 'files:/opt/wiki.js']}
  backup: {image: app, volumes: ['data:/data']}
volumes: {data: {driver: local}, conf: {}, files: {}}";
    let new = old.replace("local", "overlay").replace("wiki.js", "load.sh");
    expect![[r#"
        problem: The volume shop_data of app has the driver overlay, which is not a volume driver: tasks stay pending. The same holds for backup.
        warning: app mounts the volume shop_files at /opt/load.sh, but a volume is a folder and not a file.
    "#]].assert_eq(&found(
        "volume-suspect volume-options-ignored",
        CHANGE,
        &[("old.yml", old), ("new.yml", &new)],
    ));
}

#[test]
fn two_stacks_publish_the_same_variable() {
    let first = "services: {files: {image: app, ports: ['${FILES_PORT}:80']}}";
    let plan =
        |second: &str| found("port-in-other-stack", "a.yml b.yml", &[("a.yml", first), ("b.yml", second)]);
    let other = first.replace("files", "archive");
    expect![[r#"
        warning: files publishes port ${FILES_PORT}, and so does b_archive. If both get the same value, docker refuses the stack that is deployed later.
    "#]].assert_eq(&plan(&other));
    assert_eq!(plan(&other.replace("FILES", "ARCHIVE")) + &plan(first), "");
}

#[test]
fn elasticsearch_needs_a_size() {
    let stack = "services:
  search: {image: 'elasticsearch:8.11.1'}
  old: {image: 'elasticsearch:7.10.1'}
  heap: {image: 'elasticsearch:8.11.1', environment: {ES_JAVA_OPTS: -Xmx1g}}
  private: {image: 'elasticsearch:8.11.1', env_file: private.env}
  limited: {image: 'elasticsearch:8.11.1', deploy: {resources: {limits: {memory: 2g}}}}";
    expect![[r#"
        warning: search has neither a heap size nor a memory limit: Elasticsearch then takes about half of the memory of its node, up to 31g.
    "#]].assert_eq(&found("memory-unbounded", FIRST, &[("new.yml", stack)]));
}

#[test]
fn a_copied_service_keeps_the_image_of_its_sibling() {
    let old = "services:\n  cart: {image: shop/cart}\n  orders: {image: shop/orders}\n";
    let plan =
        |more| found("image-suspect", CHANGE, &[("old.yml", old), ("new.yml", &format!("{old}  {more}"))]);
    expect![[r#"
        warning: The new service billing has shop/orders:latest, the image of orders.
    "#]]
    .assert_eq(&plan("billing: {image: shop/orders}"));
    assert_eq!(plan("billing: {image: shop/orders, environment: {ROLE: billing}}"), "");
}

#[test]
fn an_example_stands_for_a_private_env_file() {
    let old = "services:
  api: {image: app, env_file: api.env, networks: [front, back]}
  web: {image: app, env_file: api.env, networks: [front]}
  redis: {image: 'redis:7', networks: [back]}
networks: {front: {}, back: {}}";
    let new = old.replace("front, back", "front");
    let files =
        [("old.yml", old), ("new.yml", &new), ("api.env.example", "REDIS_URL=redis://:hunter2@redis:6379/")];
    expect![[r#"
        warning: The file api.env.example of api names redis, but the two share no network: the name does not resolve.
    "#]].assert_eq(&found("peer-unreachable", CHANGE, &files));
}

#[test]
fn a_configuration_names_a_service_that_is_renamed() {
    let old = "services:
  one: {image: nginx, configs: [site]}
  two: {image: nginx, volumes: ['./site.conf:/etc/nginx/nginx.conf']}
  api: {image: app}
configs: {site: {file: site.conf}}";
    let new = old.replace("api", "backend");
    let plan =
        |text| found("peer-unreachable", CHANGE, &[("old.yml", old), ("new.yml", &new), ("site.conf", text)]);
    expect![[r#"
        warning: The config site of one names api, which this deployment removes.
        warning: The file site.conf of two names api, which this deployment removes.
    "#]]
    .assert_eq(&plan("location / { proxy_pass http://api:8000; }"));
    assert_eq!(
        plan(
            "# was api:8000\nupstream api { server backend:8000; }\nlocation /api { proxy_pass http://api; }"
        ),
        ""
    );
    assert_eq!(plan("backend api\n  server api backend:8000 check"), "");
}

#[test]
fn a_proxy_keeps_the_addresses_of_replaced_tasks() {
    let cases = [
        ("nginx", "dnsrr", "proxy_pass http://web:8000;"),
        ("nginx", "vip", "proxy_pass http://web:8000;"),
        ("nginx", "vip", "upstream all { server tasks.web:8000; }"),
        ("nginx", "dnsrr", "root /srv;"),
        ("nginx", "dnsrr", "resolver 127.0.0.11; set $to web; proxy_pass http://$to:8000;"),
        ("nginx", "dnsrr", "resolver 127.0.0.11 valid=10s; set $to web:8000; proxy_pass http://$to;"),
        ("haproxy", "dnsrr", "server web web:8000"),
        ("haproxy", "dnsrr", "server-template web 4 web:8000 resolvers docker"),
        ("caddy", "dnsrr", "reverse_proxy web:8000"),
    ];
    let lines = cases.map(|(image, mode, text)| {
        let old = format!(
            "services:
  edge: {{image: {image}, configs: [site]}}
  web: {{image: 'app:1', deploy: {{endpoint_mode: {mode}}}}}
configs: {{site: {{file: site.conf}}}}"
        );
        let files = [("old.yml", &*old), ("new.yml", &old.replace("app:1", "app:2")), ("site.conf", text)];
        format!("> {image}, {mode}: {text}\n{}", found("stale-address", CHANGE, &files))
    });
    expect![[r#"
        > nginx, dnsrr: proxy_pass http://web:8000;
        warning: edge keeps sending requests to the old tasks of web until it is restarted: it looks up their addresses only at its start.
        > nginx, vip: proxy_pass http://web:8000;
        > nginx, vip: upstream all { server tasks.web:8000; }
        warning: edge keeps sending requests to the old tasks of web until it is restarted: it looks up their addresses only at its start.
        > nginx, dnsrr: root /srv;
        > nginx, dnsrr: resolver 127.0.0.11; set $to web; proxy_pass http://$to:8000;
        warning: edge keeps sending requests to the old tasks of web for up to 10 min: its resolver has no valid=.
        > nginx, dnsrr: resolver 127.0.0.11 valid=10s; set $to web:8000; proxy_pass http://$to;
        > haproxy, dnsrr: server web web:8000
        warning: edge keeps sending requests to the old tasks of web until it is restarted: it looks up their addresses only at its start.
        > haproxy, dnsrr: server-template web 4 web:8000 resolvers docker
        > caddy, dnsrr: reverse_proxy web:8000
    "#]].assert_eq(&lines.concat());
}
