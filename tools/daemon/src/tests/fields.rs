//! Generated specs come back as they were sent, and replace tasks when they do in SwarmKit. The files in `fields/` list the
//! fields of the API description with their values.
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use scenarios::cluster::SimDuration;
use serde_json::{Value, json};

use super::history::control;
use super::{ask, get};
use crate::Session;
use crate::http::merge_patch;

const SERVICE: &str = include_str!("fields/service.txt");
const SWARM: &str = include_str!("fields/swarm.txt");
const NODE: &str = include_str!("fields/node.txt");
const NETWORK: &str = include_str!("fields/network.txt");
const WAYS: &str = include_str!("fields/ways.txt");

/// The objects that specs refer to, each with the path and the key of its id.
const OBJECTS: [(&str, &str, &str); 4] = [
    ("back", "networks", "Id"),
    ("front", "networks", "Id"),
    ("key", "secrets", "ID"),
    ("site", "configs", "ID"),
];

/// What an engine shows for a field that was left out, unless that is zero or empty.
const DEFAULTS: [(&str, &str); 11] = [
    ("Name", r#""default""#),
    ("Mode", r#"{"Replicated":{"Replicas":1}}"#),
    ("Mode", r#""vip""#),
    ("Isolation", r#""default""#),
    ("Runtime", r#""container""#),
    ("Condition", r#""any""#),
    ("FailureAction", r#""pause""#),
    ("Order", r#""stop-first""#),
    ("Protocol", r#""tcp""#),
    ("PublishMode", r#""ingress""#),
    ("Labels", "{}"),
];

/// For each line of a table, the number of its value, counted from 1. Zero leaves the field out.
type Choice = Vec<usize>;

fn rows(table: &str) -> Vec<Vec<&str>> {
    table.lines().filter(|line| !line.starts_with('#')).map(|line| line.split(" | ").collect()).collect()
}

/// Leaves out about half of the fields.
fn choices(table: &str) -> impl Strategy<Value = Choice> {
    rows(table).iter().map(|row| prop_oneof![Just(0), 1..row.len()]).collect::<Vec<_>>()
}

/// Reads JSON, and puts in the ids of [`OBJECTS`].
fn parse(session: &mut Session, text: &str) -> Value {
    let mut text = text.to_owned();
    for (name, path, key) in OBJECTS {
        if text.contains(&format!("<{name}>")) {
            let object = get(session, &format!("/{path}/{name}"));
            text = text.replace(&format!("<{name}>"), object[key].as_str().unwrap());
        }
    }
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn spec(session: &mut Session, mut spec: Value, table: &str, choice: &[usize]) -> Value {
    for (row, number) in rows(table).into_iter().zip(choice).filter(|(_, number)| **number > 0) {
        let value = parse(session, row[*number]);
        let field = row[0].split('/').fold(&mut spec, |object, name| &mut object[name]);
        if field.is_null() || value != json!({}) {
            *field = value;
        }
    }
    spec
}

fn service(session: &mut Session, choice: &[usize]) -> Value {
    let base = json!({
        "Name": "web", "Mode": { "Replicated": { "Replicas": 1 } }, "TaskTemplate": { "ContainerSpec": { "Image": "app:1" } },
    });
    spec(session, base, SERVICE, choice)
}

/// One host that has [`OBJECTS`], and these further entries in its timeline.
fn host(timeline: &[Value]) -> Session {
    let mut entries = vec![
        json!({ "at": "0s", "docker": "network create -d overlay back" }),
        json!({ "at": "1s", "docker": "network create -d overlay front" }),
        json!({ "at": "2s", "docker": "secret create key -", "input": "x" }),
        json!({ "at": "3s", "docker": "config create site -", "input": "x" }),
    ];
    entries.extend_from_slice(timeline);
    let entries: String = entries.iter().map(|entry| format!("  - {entry}\n")).collect();
    let cluster = "{ managers: [ { name: one, generic: { gpu: 2 } } ] }";
    let text = format!("name: one\ncluster: {cluster}\ntimeline:\n{entries}");
    let mut session =
        Session::new(&text, "one.yaml", SimDuration::ZERO).unwrap_or_else(|errors| panic!("{errors}"));
    wait(&mut session);
    session
}

fn wait(session: &mut Session) {
    session.advance_to(session.cluster().now() + SimDuration::from_secs(60));
}

fn post(session: &mut Session, target: &str, body: &Value) {
    let response = ask(session, "POST", target, body);
    assert!(response.status < 300, "{target} {body}: {}", response.text_of_body());
    wait(session);
}

fn shown(session: &mut Session, path: &str) -> Value {
    get(session, path)["Spec"].take()
}

/// Sends a spec, which has to raise the version and come back.
fn update(session: &mut Session, path: &str, spec: &Value) {
    let version = |session: &mut Session| get(session, path)["Version"]["Index"].as_u64().unwrap();
    let before = version(session);
    post(session, &format!("{path}/update?version={before}"), spec);
    assert!(version(session) > before, "{path} {spec}");
    assert_as_sent(&shown(session, path), spec, path);
}

/// Asserts that `shown` has all that was sent, and besides that only zeros and defaults.
fn assert_as_sent(shown: &Value, sent: &Value, path: &str) {
    match (shown, sent) {
        (Value::Object(fields), Value::Object(sent)) => {
            sent.iter()
                .for_each(|(name, sent)| assert_as_sent(&shown[name], sent, &format!("{path}/{name}")));
            for (name, value) in fields.iter().filter(|(name, _)| !sent.contains_key(*name)) {
                let is_default = DEFAULTS.contains(&(name, &value.to_string()));
                // The blocks of the swarm are always there.
                let is_zero = without_zeros(value).is_null() && (!value.is_object() || path == "/swarm");
                assert!(is_default || is_zero, "{path}/{name} was not sent: {value}");
            }
        }
        (Value::Array(items), Value::Array(sent)) if items.len() == sent.len() => {
            items.iter().zip(sent).for_each(|(shown, sent)| assert_as_sent(shown, sent, path));
        }
        _ => assert_eq!(shown, sent, "{path}"),
    }
}

/// A value without the fields that are zero or empty; null if nothing remains.
fn without_zeros(value: &Value) -> Value {
    let value = match value {
        Value::Object(fields) => {
            let fields = fields.iter().map(|(name, value)| (name.clone(), without_zeros(value)));
            Value::Object(fields.filter(|(_, value)| !value.is_null()).collect())
        }
        Value::Array(items) => items.iter().map(without_zeros).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => value.clone(),
    };
    if [json!(0), json!(false), json!(""), json!([]), json!({})].contains(&value) {
        Value::Null
    } else {
        value
    }
}

/// The ids of the tasks that should run.
fn tasks(session: &mut Session) -> Vec<Value> {
    let tasks = get(session, r#"/tasks?filters={"desired-state":["running"]}"#);
    tasks.as_array().unwrap().iter().map(|task| task["ID"].clone()).collect()
}

/// SwarmKit's `IsTaskDirty`, for a task whose node meets all constraints.
fn replaces_tasks(old: &Value, new: &Value) -> bool {
    let compared = |spec: &Value| {
        let mut task = spec["TaskTemplate"].clone();
        task["Placement"].take();
        (task, spec["EndpointSpec"].clone())
    };
    compared(old) != compared(new)
}

/// Updates the service `web` from one spec to another, and then sends back what it shows.
fn change_service(session: &mut Session, old: &Value, new: &Value) {
    let before = tasks(session);
    update(session, "/services/web", new);
    let after = tasks(session);
    assert_eq!(after.len(), 1, "{new}");
    assert_eq!(after != before, replaces_tasks(old, new), "from {old}\nto {new}");
    let same = shown(session, "/services/web");
    update(session, "/services/web", &same);
    assert_eq!(tasks(session), after, "{same}");
}

/// Asserts that the saved session leads to the same objects.
fn assert_saved(session: &mut Session, paths: &[&str]) {
    let text = session.scenario().unwrap();
    let mut again =
        Session::new(&text, "saved.yaml", SimDuration::ZERO).unwrap_or_else(|errors| panic!("{errors}"));
    again.advance_to(session.cluster().now());
    for path in paths {
        assert_eq!(get(&mut again, path), get(session, path), "{path}");
    }
}

#[test]
fn each_value_of_a_service_comes_back_and_replaces_tasks_as_in_swarmkit() {
    let rows = rows(SERVICE);
    for (index, row) in rows.iter().enumerate() {
        let (mut session, mut choice) = (host(&[]), vec![0; rows.len()]);
        let mut old = service(&mut session, &choice);
        post(&mut session, "/services/create", &old);
        for number in (1..row.len()).chain([0]) {
            choice[index] = number;
            let new = service(&mut session, &choice);
            change_service(&mut session, &old, &new);
            old = new;
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 16,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        max_shrink_iters: 200,
        ..ProptestConfig::default()
    })]

    #[test]
    fn services_come_back_and_replace_tasks_as_in_swarmkit(
        mut choice in choices(SERVICE),
        changes in prop::collection::vec(any::<(prop::sample::Index, prop::sample::Index)>(), 4),
    ) {
        let mut session = host(&[]);
        let rows = rows(SERVICE);
        let mut old = service(&mut session, &choice);
        post(&mut session, "/services/create", &old);
        assert_as_sent(&shown(&mut session, "/services/web"), &old, "");
        for (field, value) in changes {
            choice[field.index(rows.len())] = value.index(field.get(&rows).len());
            let new = service(&mut session, &choice);
            change_service(&mut session, &old, &new);
            old = new;
        }
        assert_saved(&mut session, &["/services/web", "/tasks"]);
    }

    #[test]
    fn the_swarm_and_its_nodes_come_back(
        first in choices(SWARM),
        updates in prop::collection::vec((choices(SWARM), choices(NODE)), 2),
    ) {
        let mut session = host(&[]);
        post(&mut session, "/swarm/leave?force=1", &Value::Null);
        let mut wanted = spec(&mut session, json!({}), SWARM, &first);
        post(&mut session, "/swarm/init", &json!({ "Spec": wanted }));
        // A new swarm has defaults for what it is not given.
        let mut defaults = shown(&mut host(&[]), "/swarm");
        merge_patch(&mut defaults, wanted);
        assert_as_sent(&shown(&mut session, "/swarm"), &defaults, "/swarm");
        for (swarm, node) in updates {
            wanted = spec(&mut session, json!({}), SWARM, &swarm);
            update(&mut session, "/swarm", &wanted);
            assert_eq!(get(&mut session, "/info")["Swarm"]["Cluster"]["Spec"], shown(&mut session, "/swarm"));
            wanted = spec(&mut session, json!({ "Role": "manager", "Availability": "active" }), NODE, &node);
            update(&mut session, "/nodes/one", &wanted);
            update(&mut session, "/nodes/one", &wanted);
        }
        assert_saved(&mut session, &["/swarm", "/nodes/one"]);
    }

    #[test]
    fn networks_come_back(choice in choices(NETWORK), driver in prop::sample::select(&["overlay", "bridge"][..])) {
        let mut session = host(&[]);
        let sent = spec(&mut session, json!({ "Name": "net", "Driver": driver }), NETWORK, &choice);
        post(&mut session, "/networks/create", &sent);
        let mut network = get(&mut session, "/networks/net");
        merge_patch(&mut network, json!({ "Options": { "com.docker.network.driver.overlay.vxlanid_list": null } }));
        for path in rows(NETWORK).iter().map(|row| format!("/{}", row[0])) {
            match sent.pointer(&path) {
                Some(sent) => assert_eq!(network.pointer(&path), Some(sent), "{path}"),
                None if path == "/IPAM/Config" => {}
                None => assert_eq!(without_zeros(network.pointer(&path).unwrap()), Value::Null, "{path}"),
            }
        }
        assert_saved(&mut session, if driver == "overlay" { &["/networks/net"] } else { &[] });
    }

    #[test]
    fn all_ways_in_give_the_same_service(chosen in prop::collection::vec(any::<bool>(), rows(WAYS).len())) {
        let rows = rows(WAYS);
        let rows: Vec<_> = rows.iter().zip(chosen).filter_map(|(row, is_chosen)| is_chosen.then_some(row)).collect();
        let flags: String = rows.iter().map(|row| format!("{} ", row[0])).collect();
        let line = |name: &str| format!("service create --detach --no-resolve-image --name {name} {flags}app:1");
        let mut keys = json!({ "image": "app:1" });
        rows.iter().for_each(|row| merge_patch(&mut keys, serde_json::from_str(row[1]).unwrap()));
        let stack = json!({ "services": { "file": keys }, "secrets": { "key": { "external": true } } });
        let mut session = host(&[
            json!({ "at": "9s", "docker": line("scenario") }),
            json!({ "at": "9s", "docker": "stack deploy --resolve-image never -c - stack", "input": stack.to_string() }),
        ]);
        control(&mut session, &[&format!("docker {}", line("ctl"))]);
        let mut request = json!({ "Name": "api", "TaskTemplate": { "ContainerSpec": { "Image": "app:1" } } });
        for row in rows {
            merge_patch(&mut request, parse(&mut session, row[2]));
        }
        post(&mut session, "/services/create", &request);

        let before = tasks(&mut session);
        let specs = ["api", "ctl", "scenario", "stack_file"].map(|name| {
            let path = format!("/services/{name}");
            let mut spec = shown(&mut session, &path);
            update(&mut session, &path, &spec);
            // A stack adds its labels and a network.
            let labels = json!({ "com.docker.stack.namespace": null, "com.docker.stack.image": null });
            let task = json!({ "Networks": null, "ContainerSpec": { "Labels": labels } });
            merge_patch(&mut spec, json!({ "Name": null, "Labels": labels, "TaskTemplate": task }));
            spec["EndpointSpec"]["Mode"] = json!("vip");
            without_zeros(&spec)
        });
        assert_eq!(tasks(&mut session), before);
        specs.iter().for_each(|spec| assert_eq!(*spec, specs[0]));
    }
}

#[test]
fn the_real_client_deploys_a_stack_of_the_scenario_again_without_a_change() {
    let stack = "services: { web: { image: 'app:1', networks: [front, back], volumes: ['v:/a'] } }\n\
                 networks: { front: { external: true }, back: { external: true } }\nvolumes: { v: { external: true } }";
    let mut session = host(&[json!({ "at": "9s", "docker": "stack deploy -c - shop", "input": stack })]);
    let before = tasks(&mut session);
    let mut spec = get(&mut session, "/services/shop_web");
    let task = &mut spec["Spec"]["TaskTemplate"];
    task["Networks"].as_array_mut().unwrap().reverse();
    task["ContainerSpec"]["Mounts"][0]["VolumeOptions"] = json!({});
    merge_patch(
        task,
        json!({ "ContainerSpec": { "DNSConfig": null, "Privileges": { "NoNewPrivileges": false } } }),
    );
    post(
        &mut session,
        &format!("/services/shop_web/update?version={}", spec["Version"]["Index"]),
        &spec["Spec"],
    );
    assert_eq!(tasks(&mut session), before);
}

#[test]
fn modes_come_back() {
    let mut session = host(&[]);
    let job = json!({ "ReplicatedJob": { "MaxConcurrent": 2, "TotalCompletions": 3 } });
    for (name, mode) in [("a", json!({ "Global": {} })), ("b", json!({ "GlobalJob": {} })), ("c", job)] {
        let spec =
            json!({ "Name": name, "Mode": mode, "TaskTemplate": { "ContainerSpec": { "Image": "app:1" } } });
        post(&mut session, "/services/create", &spec);
        assert_as_sent(&shown(&mut session, &format!("/services/{name}")), &spec, "");
        update(&mut session, &format!("/services/{name}"), &spec);
    }
}

#[test]
fn a_stack_file_changes_labels_of_secrets_and_keeps_ipv6_subnets() {
    let deploy = |at: &str, label: &str| {
        let stack = format!(
            "services: {{ web: {{ image: app, secrets: [key] }} }}\n\
             secrets: {{ key: {{ driver: vault, labels: {{ a: {label} }} }} }}\n\
             networks: {{ default: {{ ipam: {{ config: [ {{ subnet: 'fd00:1::/64' }} ] }} }} }}"
        );
        json!({ "at": at, "docker": "stack deploy -c - shop", "input": stack })
    };
    let mut session = host(&[deploy("9s", "old"), deploy("20s", "new")]);
    assert_eq!(shown(&mut session, "/secrets/shop_key")["Labels"]["a"], "new");
    let pools = get(&mut session, "/networks/shop_default")["IPAM"]["Config"].take();
    assert_eq!(pools[0], json!({ "Subnet": "fd00:1::/64", "Gateway": "fd00:1::1" }));
    assert_eq!(tasks(&mut session).len(), 1);
}

#[test]
fn labels_of_secrets_and_configs_change_and_nothing_else() {
    let mut session = host(&[]);
    for (path, mut spec) in [
        ("/secrets", json!({ "Name": "new", "Driver": { "Name": "vault", "Options": { "a": "b" } } })),
        ("/configs", json!({ "Name": "new", "Data": "AP8=", "Templating": { "Name": "golang" } })),
    ] {
        post(&mut session, &format!("{path}/create"), &spec);
        for labels in [json!({ "a": "1", "b=c": "" }), json!({ "a": "2" }), json!({}), json!({})] {
            spec["Labels"] = labels;
            update(&mut session, &format!("{path}/new"), &spec);
        }
    }
    update(&mut session, "/secrets/key", &json!({ "Name": "key", "Labels": { "a": "1" } }));
    assert_saved(&mut session, &["/secrets", "/configs"]);
}

#[test]
fn a_rotation_gives_all_nodes_a_new_root_certificate_and_new_tokens() {
    let mut session = host(&[]);
    let mut roots = vec![get(&mut session, "/swarm")];
    for counter in 1..=3 {
        let mut spec = shown(&mut session, "/swarm");
        spec["CAConfig"]["ForceRotate"] = json!(counter);
        update(&mut session, "/swarm", &spec);
        let swarm = get(&mut session, "/swarm");
        let last = roots.last().unwrap();
        let read = docker_api::TlsInfo::of_certificate(swarm["TLSInfo"]["TrustRoot"].as_str().unwrap());
        assert_eq!(json!(read), swarm["TLSInfo"]);
        assert_eq!(get(&mut session, "/nodes/one")["Description"]["TLSInfo"], swarm["TLSInfo"]);
        assert!(roots.iter().all(|earlier| earlier["TLSInfo"]["TrustRoot"] != swarm["TLSInfo"]["TrustRoot"]));
        for field in ["/TLSInfo/CertIssuerPublicKey", "/JoinTokens/Worker", "/JoinTokens/Manager"] {
            assert_ne!(swarm.pointer(field), last.pointer(field), "{field}");
        }
        // The same counter again is not a rotation.
        update(&mut session, "/swarm", &spec);
        assert_eq!(get(&mut session, "/swarm")["JoinTokens"], swarm["JoinTokens"]);
        roots.push(swarm);
    }

    let version = get(&mut session, "/swarm")["Version"]["Index"].take();
    let target = format!("/swarm/update?version={version}");
    let chosen = |certificate: &Value| json!({ "CAConfig": { "SigningCACert": certificate, "SigningCAKey": "PRIVATE" } });
    assert_eq!(ask(&mut session, "POST", &target, &chosen(&json!("x"))).status, 400);
    post(&mut session, &target, &chosen(&roots[0]["TLSInfo"]["TrustRoot"]));
    assert_eq!(get(&mut session, "/swarm")["TLSInfo"], roots[0]["TLSInfo"]);
    assert!(!session.scenario().unwrap().contains("PRIVATE"));
    assert_saved(&mut session, &["/swarm"]);
}

#[test]
fn a_forced_init_outside_a_swarm_has_its_address_pool() {
    let mut session = host(&[]);
    post(&mut session, "/swarm/leave?force=1", &Value::Null);
    let request = json!({ "ForceNewCluster": true, "DefaultAddrPool": ["10.20.0.0/16"], "SubnetSize": 26 });
    post(&mut session, "/swarm/init", &request);
    let swarm = get(&mut session, "/swarm");
    assert_eq!((&swarm["DefaultAddrPool"], &swarm["SubnetSize"]), (&request["DefaultAddrPool"], &json!(26)));
}

#[test]
fn a_refused_init_changes_no_setting() {
    let mut session = host(&[]);
    let before = get(&mut session, "/swarm");
    let request = json!({ "Spec": { "Labels": { "a": "1" } } });
    assert_eq!(ask(&mut session, "POST", "/swarm/init", &request).status, 503);
    assert_eq!(get(&mut session, "/swarm"), before);
}

#[test]
fn a_local_network_takes_its_settings_from_another() {
    let mut session = host(&[]);
    let ipam = json!({ "Driver": "default", "Options": { "a": "b" }, "Config": [{ "Subnet": "10.8.0.0/24", "Gateway": "10.8.0.9" }] });
    let user = json!({ "Name": "lan", "Driver": "macvlan", "ConfigFrom": { "Network": "template" } });
    assert_eq!(ask(&mut session, "POST", "/networks/create", &user).status, 404);
    post(&mut session, "/networks/create", &json!({ "Name": "template", "ConfigOnly": true, "IPAM": ipam }));
    post(&mut session, "/networks/create", &user);
    let template = get(&mut session, "/networks/template");
    let lan = get(&mut session, "/networks/lan");
    assert_eq!((&template["ConfigOnly"], &template["Driver"]), (&json!(true), &json!("null")));
    assert_eq!((&lan["ConfigFrom"], &lan["IPAM"]), (&user["ConfigFrom"], &ipam));
}
