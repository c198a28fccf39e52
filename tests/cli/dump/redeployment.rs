//! Deploying the file that is deployed changes nothing: generated stacks are served, dumped and planned.
use std::io::ErrorKind;
use std::process::Command;

use daemon::{Reply, Request, Session};
use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::HostId;
use stacks::Client;

use super::Stub;
use crate::common::{command, finish};
use crate::serve::Served;

/// Keys of a service, each with values that the generator chooses from. Many are defaults that are written out.
const KEYS: [(&str, &[&str]); 31] = [
    (
        "command",
        &["serve --port 80", "[sh, -c, 'a=1 run; sleep 1000']", "[--token=x, '', /a.conf]", "sleep 3"],
    ),
    ("entrypoint", &["[/start.sh]", "[]"]),
    (
        "environment",
        &[
            r#"{Z: 1, A: '', DB_HOST: s0, LINE: "a\n"}"#,
            "['B=$$x y', 'A={{.Task.Slot}}', 'URL=http://s1:80/é']",
        ],
    ),
    ("labels", &["{a: b, c: ''}", "[caddy=a.test]"]),
    ("hostname", &["one", "'{{.Node.Hostname}}'"]),
    ("user", &["'1000:1000'"]),
    ("working_dir", &["/app"]),
    ("init", &["true", "false"]),
    ("tty", &["true", "false"]),
    ("stdin_open", &["true"]),
    ("read_only", &["true", "false"]),
    ("isolation", &["default"]),
    ("stop_signal", &["SIGINT"]),
    ("stop_grace_period", &["10s", "0s", "1m"]),
    (
        "healthcheck",
        &[
            "{disable: true}",
            "{test: check -p x, interval: 1s}",
            "{test: [CMD, 'true'], interval: 2s, retries: 3}",
            "{}",
        ],
    ),
    ("cap_add", &["[SYS_TIME, net_admin]", "[ALL]"]),
    ("cap_drop", &["[MKNOD, CHOWN]"]),
    ("sysctls", &["{net.core.somaxconn: 1024, net.ipv4.ip_local_port_range: '1024 65000'}"]),
    ("ulimits", &["{nproc: 10, nofile: {soft: 1, hard: 2}}"]),
    ("dns", &["[9.9.9.9, 1.1.1.1]"]),
    ("dns_search", &["[b.test, a.test]"]),
    ("extra_hosts", &["['z:10.0.0.2', 'a:10.0.0.1']"]),
    ("logging", &["{driver: json-file, options: {max-size: 1m}}", "{options: {tag: x}}", "{}"]),
    ("networks", &["[front, back]", "{back: {aliases: [z, a]}, default: {}}", "[host]"]),
    ("ports", &["['81', '80/udp']", "[{target: 80, mode: host}]", "['80@1:81', '80@0:80']"]),
    (
        "volumes",
        &[
            "['/z:/z:ro', 'data:/a', /anonymous]",
            "['nfs:/n', {type: tmpfs, target: /t, tmpfs: {size: 1000}}]",
            "[{type: bind, source: /b, target: /b, bind: {propagation: rshared}}, {type: volume, source: data, target: /d, volume: {nocopy: true}}]",
        ],
    ),
    (
        "configs",
        &["[site]", "[{source: site, target: /z, mode: 0400, uid: '1'}, {source: site, target: /a}]"],
    ),
    ("secrets", &["[key]", "[{source: key, target: z}, {source: key, target: a}]"]),
    ("credential_spec", &["{file: a.json}", "{config: site}"]),
    ("oom_score_adj", &["100"]),
    ("domainname", &["a.test"]),
];
const DEPLOY_KEYS: [(&str, &[&str]); 8] = [
    ("", &["mode: global", "replicas: 0", "replicas: 3"]),
    (
        "restart_policy",
        &[
            "{condition: on-failure}",
            "{condition: any, delay: 5s}",
            "{}",
            "{max_attempts: 0, window: 0s}",
            "{condition: none, delay: 0s}",
            "{max_attempts: 3}",
        ],
    ),
    (
        "update_config",
        &[
            "{}",
            "{parallelism: 1, monitor: 5s}",
            "{order: start-first, max_failure_ratio: 0.1, parallelism: 0}",
        ],
    ),
    ("rollback_config", &["{}", "{delay: 3s, failure_action: continue}"]),
    (
        "resources",
        &[
            "{limits: {}}",
            "{reservations: {}}",
            "{limits: {cpus: '0.25', memory: 1g, pids: 9}, reservations: {memory: 20m}}",
        ],
    ),
    (
        "placement",
        &[
            "{constraints: [node.role!=manager, node.platform.os == linux]}",
            "{preferences: [{spread: node.labels.zone}], max_replicas_per_node: 2}",
            "{constraints: [node.labels.none == 1]}",
        ],
    ),
    ("labels", &["{own: x, traefik.http.routers.@.rule: 'Host(`@.test`) && Query(`a`, `b`)'}"]),
    ("endpoint_mode", &["vip"]),
];
const IMAGES: [&str; 6] = [
    "app",
    "app:1",
    "docker.io/library/redis:7",
    "registry.test:5000/team/app",
    "app@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
    "app:2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
];
const REST: &str =
    "networks: {front: {attachable: true}, back: {driver_opts: {encrypted: ''}}, host: {external: true}}
volumes: {data: {labels: {a: b}}, nfs: {driver_opts: {type: nfs, o: 'addr=nas,rw', device: ':/x'}}}
configs: {site: {file: site.conf}}
secrets: {key: {file: site.conf}}
";
/// The content of `site.conf`.
const CONTENT: &str = "text";

/// A stack of six services, each with about a third of the keys.
fn generated(seed: u64) -> String {
    let mut state = seed;
    let mut below = |limit: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % limit
    };
    let mut text = "version: '3.13'\nservices:\n".to_owned();
    for service in 0..6 {
        text += &format!("  s{service}:\n    image: {}\n", IMAGES[below(IMAGES.len())]);
        let mut entries = |keys: &[(&str, &[&str])]| -> Vec<String> {
            let chosen =
                keys.iter().filter_map(|(key, values)| Some((key, values.get(below(3 * values.len()))?)));
            let entries =
                chosen.map(|(key, value)| format!("{key}: {}", value.replace('@', &service.to_string())));
            entries.map(|entry| entry.trim_start_matches(": ").to_owned()).collect()
        };
        let mut service_entries = entries(&KEYS);
        if service_entries.iter().any(|entry| entry == "networks: [host]") {
            service_entries.retain(|entry| !entry.starts_with("ports"));
        }
        service_entries.push(format!("deploy: {{{}}}", entries(&DEPLOY_KEYS).join(", ")));
        text.extend(service_entries.iter().map(|entry| format!("    {entry}\n")));
    }
    text + REST
}

/// The objects of a served cluster, as `docker inspect` asks for them, after these files were deployed as `shop` in turn.
/// Each file that they refer to has `content`.
pub(super) fn deployed(stacks: &[&str], content: &[u8]) -> Vec<(&'static str, Value)> {
    let deploy = |(index, stack): (usize, &&str)| json!({ "at": format!("{}s", 30 * index), "docker": "stack deploy -d -c - shop", "input": stack });
    let timeline: Vec<Value> = stacks.iter().enumerate().map(deploy).collect();
    let scenario =
        json!({ "name": "served", "cluster": { "managers": 1, "workers": 2 }, "timeline": timeline });
    let client = Client { files: &|_| Ok(content.to_vec()), ..Client::without_files() };
    let session = Session::with_files(&scenario.to_string(), "served", SimDuration::ZERO, &client);
    let mut session = session.unwrap_or_else(|errors| panic!("{errors}"));
    session.advance_to(SimTime::from_secs(30 * stacks.len() as u64));
    let mut get = |target: &str| -> Value {
        let request = Request::new("GET", target, String::new()).expect("the version is known");
        let Reply::Done(response) = session.answer(HostId(0), &request) else {
            panic!("{target} is a stream")
        };
        serde_json::from_slice(&response.body).expect("the engine answers with JSON")
    };
    let mut objects = Vec::new();
    for kind in ["node", "service", "task", "network", "config", "secret"] {
        for mut object in get(&format!("/{kind}s")).as_array().expect("a list").clone() {
            if kind == "service" {
                object =
                    get(&format!("/services/{}?insertDefaults=true", object["ID"].as_str().expect("an ID")));
            }
            objects.extend((object["Scope"] != "local").then_some((kind, object)));
        }
    }
    objects
}

fn assert_unchanged(stub: &Stub, stack: &str) {
    stub.write("stack.yml", stack);
    stub.write("site.conf", CONTENT);
    let plan =
        stub.output("plan -c stack.yml --stack shop --cluster dump.json --fail-on never --format json");
    let json: Value = serde_json::from_str(&plan).expect("it is JSON");
    let stays = |service: &Value| {
        service["action"] == "none"
            || service["outcome"] == "runs-again" && service["fields"] == serde_json::json!([])
    };
    let services = json["services"].as_array().expect("a list");
    assert!(
        !services.is_empty()
            && services.iter().all(stays)
            && json["new_networks"] == 0
            && json["new_problem"] == false,
        "{stack}\n{plan}"
    );
}

/// `PROPTEST_RNG_SEED` and `PROPTEST_CASES` choose other stacks, as in the other property tests.
#[test]
fn a_generated_stack_that_is_deployed_changes_nothing() {
    let number = |name: &str| std::env::var(name).ok().and_then(|number| number.parse::<u64>().ok());
    for seed in (number("PROPTEST_RNG_SEED").unwrap_or(0)..).take(effort::cases(6) as usize) {
        let stack = generated(seed);
        let stub = Stub::new("dump-generated", &deployed(&[&stack], CONTENT.as_bytes()));
        assert_eq!(stub.read("objects/service").lines().count(), 6, "{stack}");
        stub.output("dump -o dump.json");
        assert_unchanged(&stub, &stack);
    }
}

#[test]
fn tasks_that_have_kept_an_earlier_placement_stay() {
    let before = "services: {web: {image: app:1, stop_grace_period: 10s, deploy: {restart_policy: {max_attempts: 3}}}}";
    let after =
        before.replace("deploy: {", "deploy: {placement: {constraints: [node.platform.os == linux]}, ");
    let stub = Stub::new("dump-placement", &deployed(&[before, &after], b""));
    assert_eq!(stub.read("objects/task").lines().count(), 1);
    stub.output("dump -o dump.json");
    assert_unchanged(&stub, &after);
}

#[test]
fn tasks_that_are_starting_and_networks_with_ipv6_are_no_change() {
    let stack = "services: {web: {image: app:1, deploy: {replicas: 2, restart_policy: {delay: 5s}}}}";
    let mut objects = deployed(&[stack], b"");
    for (kind, object) in &mut objects {
        if *kind == "task" {
            object["Status"]["State"] = "preparing".into();
        } else if *kind == "network" {
            object["IPAM"]["Config"].as_array_mut().expect("a list").push(json!({ "Subnet": "fd00::/64" }));
        }
    }
    let stub = Stub::new("dump-starting", &objects);
    stub.output("dump -o dump.json");
    assert_unchanged(&stub, stack);
}

/// The other tests have a script for docker. This one checks that script against the real client, where it is installed.
#[test]
fn the_real_client_deploys_and_dumps_a_served_cluster() {
    let served = Served::new("dump-client");
    let to_served = |mut command: Command| {
        command.current_dir(&served.folder).env("DOCKER_HOST", &served.docker_host);
        command
            .env("DOCKER_CONFIG", &served.folder)
            .env_remove("DOCKER_CONTEXT")
            .env_remove("DOCKER_TLS_VERIFY");
        command
    };
    let deploy = || {
        to_served(Command::new("docker")).args(["stack", "deploy", "-d", "-c", "stack.yml", "shop"]).output()
    };
    let stub = Stub(served.folder.clone());
    let stack = generated(100);
    stub.write("stack.yml", &stack);
    stub.write("site.conf", CONTENT);
    let first = match deploy() {
        Err(error) if error.kind() == ErrorKind::NotFound => return eprintln!("docker is not installed"),
        first => first.expect("docker starts"),
    };
    assert!(first.status.success(), "{}", String::from_utf8_lossy(&first.stderr));
    served.ctl("run 30s");
    let mut dump = to_served(command(&served.folder, &["dump", "-o", "dump.json"]));
    dump.env("XDG_CONFIG_HOME", stub.configuration());
    let dumped = finish(dump);
    assert_eq!(dumped.code, 0, "{}", dumped.stderr);
    assert_unchanged(&stub, &stack);
    assert!(deploy().expect("it has run before").status.success());
    stub.write("site.conf", "edited");
    let edited = deploy().expect("it has run before");
    assert!(String::from_utf8_lossy(&edited.stderr).contains("only updates to Labels are allowed"));
}
