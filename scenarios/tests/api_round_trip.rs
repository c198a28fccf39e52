//! The way into the engine and the way out agree: what a client of the API sends is shown, and what it reads and sends
//! back changes nothing.
use std::sync::Arc;

use scenarios::cluster::{Cluster, secs};
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::client::with_digest;
use sim_core::kernel::SimDuration;
use sim_core::model::command::{ClientWait, ServiceCommand, ServiceCreate};
use sim_core::model::{DockerCommand, ServiceSpec, TaskId};

use crate::flag_effects::flags;

/// Values that have several spellings, or that `flags.txt` does not reach.
const MORE_FLAGS: [&str; 22] = [
    "init=false",
    "tty=false",
    "read-only=false",
    "oom-score-adj 0",
    "isolation process",
    "ulimit nofile=1024:2048 --ulimit core=0",
    "sysctl a.b=1 --sysctl a.b.c=2,3",
    "group b --group a,c --group b",
    "cap-add all --cap-drop kill",
    "mount type=volume,target=/a,volume-nocopy=false",
    "mount type=volume,source=v,target=/b,volume-driver=local,volume-opt=a=b,volume-label=c=d,volume-subpath=e",
    "mount type=tmpfs,target=/b,tmpfs-size=1m,tmpfs-mode=1770 --mount type=tmpfs,target=/a,tmpfs-size=0",
    "mount type=bind,source=/a,target=/a,bind-recursive=enabled",
    "mount type=bind,source=/a,target=/a,bind-recursive=disabled,consistency=cached",
    "mount type=bind,source=/a,target=/a,readonly,bind-recursive=writable",
    "mount type=bind,source=/a,target=/a,readonly,bind-recursive=readonly,bind-propagation=rprivate",
    "network name=back,alias=a,driver-opt=b=c",
    "secret source=key,target=k,uid=1,mode=0400",
    "log-driver json-file --log-opt max-size=1m",
    "restart-delay 0 --restart-window 0 --stop-grace-period 0",
    "update-monitor 0 --update-parallelism 0 --health-interval 0",
    "publish mode=host,target=53,protocol=udp --publish 81",
];

const STACK: &str = "
services:
  plain: { image: nginx }
  full:
    image: nginx
    init: false
    stdin_open: true
    credential_spec: { file: spec.json }
    cap_add: [ net_admin ]
    sysctls: { net.ipv4.ip_local_reserved_ports: '8080,9090' }
    ulimits: { nofile: 1024 }
";

fn cluster() -> Cluster {
    let mut swarm = Cluster::builder().managers(1).workers(2).start();
    swarm.docker("network create -d overlay back").unwrap();
    swarm.docker_with_input("secret create key -\nconfig create settings -", "x").unwrap();
    swarm
}

/// The spec as `GET /services/NAME` returns it.
fn read(swarm: &Cluster, service: &str) -> Value {
    let query = EngineQuery::Service { service: service.to_owned(), defaults: false };
    let leader = swarm.simulation().view().leader().unwrap();
    let answer = swarm.simulation().engine_answer(leader, &query, SimDuration::ZERO).unwrap();
    serde_json::from_str::<Value>(&answer).unwrap()["Spec"].take()
}

fn send(swarm: &mut Cluster, verb: &str, spec: &Value) {
    let line = format!("api service {verb} {}", spec["Name"].as_str().unwrap());
    swarm.docker_with_input(&line, &spec.to_string()).unwrap_or_else(|error| panic!("{spec}: {error}"));
}

/// The stored spec of a service, and its tasks.
fn stored(swarm: &Cluster, service: &str) -> (ServiceSpec, Vec<TaskId>) {
    let store = swarm.simulation().view().store().unwrap();
    let service = store.service_by_name(service).unwrap();
    (ServiceSpec::clone(&service.spec), store.tasks_of_service(service.id).map(|task| task.id).collect())
}

fn assert_round_trips_change_nothing(swarm: &mut Cluster) {
    swarm.run_for(secs(20));
    let services: Vec<String> = swarm.services().map(str::to_owned).collect();
    let before: Vec<_> = services.iter().map(|service| stored(swarm, service)).collect();
    for service in &services {
        let spec = read(swarm, service);
        send(swarm, "update", &spec);
    }
    swarm.run_for(secs(20));
    for (service, before) in services.iter().zip(before) {
        assert_eq!(stored(swarm, service), before);
    }
}

#[test]
fn sending_a_service_back_changes_nothing_whatever_its_flags() {
    let mut swarm = cluster();
    for (number, flag) in flags("service create").into_iter().chain(MORE_FLAGS).enumerate() {
        let line = format!("service create --name s{number} --{flag} nginx");
        if swarm.parse_command(&line, None).is_ok() || MORE_FLAGS.contains(&flag) {
            swarm.docker(&line).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
    }
    assert!(swarm.services().count() > 90);
    assert_round_trips_change_nothing(&mut swarm);
}

#[test]
fn sending_a_service_back_changes_nothing_whatever_its_origin() {
    let mut swarm = cluster();
    swarm.docker_with_input("stack deploy -c - shop", STACK).unwrap();
    let spec = ServiceSpec::replicated("typed", "nginx:1", 1);
    let create = ServiceCreate { spec, networks: Vec::new(), wait: ClientWait::Detach, resolve_image: false };
    let create = DockerCommand::Service(ServiceCommand::Create(Box::new(create)));
    swarm.run_command(None, "service create typed", create).unwrap();
    let foreign = format!("nginx:1@sha256:{}", "a".repeat(64));
    for (name, image) in [("foreign", foreign), ("own", with_digest("nginx:1", 0))] {
        swarm.docker(&format!("service create --name {name} {image}")).unwrap();
    }
    swarm.fault("push: \"nginx:1\"").unwrap();
    swarm.docker("service create --name pushed nginx:1").unwrap();
    swarm.fault("push: \"nginx:1\"").unwrap();
    send(
        &mut swarm,
        "create",
        &json!({"Name": "api", "TaskTemplate": {"ContainerSpec": {"Image": "nginx"}}}),
    );
    assert_round_trips_change_nothing(&mut swarm);
}

#[test]
fn only_a_change_of_meaning_replaces_tasks() {
    let mut swarm = cluster();
    swarm.docker("service create --name web --ulimit nofile=1024 nginx").unwrap();
    let task = |swarm: &Cluster| Arc::clone(&stored(swarm, "web").0.task);
    let first = task(&swarm);
    swarm
        .docker("service update --init=false --tty=false --oom-score-adj 0 --isolation default web")
        .unwrap();
    assert_eq!(task(&swarm), first);
    let changes = [("Init", json!(true)), ("OomScoreAdj", json!(5)), ("Ulimits", json!([]))];
    let digests =
        ["a", "b"].map(|digit| ("Image", json!(format!("nginx:latest@sha256:{}", digit.repeat(64)))));
    for (field, value) in changes.into_iter().chain(digests) {
        // An update that is under way writes to the service, and a concurrent request would be out of sequence.
        swarm.run_for(secs(30));
        let (before, mut spec) = (task(&swarm), read(&swarm, "web"));
        spec["TaskTemplate"]["ContainerSpec"][field] = value;
        send(&mut swarm, "update", &spec);
        assert_ne!(task(&swarm), before, "{field}");
    }
}

#[test]
fn a_digest_is_recognized_after_any_number_of_pushes() {
    let mut swarm = cluster();
    (0..150).for_each(|_| swarm.fault("push: \"nginx:1\"").unwrap());
    swarm.run_for(secs(1));
    for push in [0, 120, 150] {
        let (name, image) = (format!("web{push}"), with_digest("nginx:1", push));
        send(
            &mut swarm,
            "create",
            &json!({"Name": name, "TaskTemplate": {"ContainerSpec": {"Image": image}}}),
        );
        let container = stored(&swarm, &name).0.task.container.clone();
        assert_eq!((container.image.as_str(), container.digest), ("nginx:1", Some(push)));
    }
}

/// Asserts that `shown` has all values of `sent`.
fn assert_contains(shown: &Value, sent: &Value, path: &str) {
    if let Some(fields) = sent.as_object() {
        assert!(shown.is_object(), "{path}");
        fields.iter().for_each(|(key, sent)| assert_contains(&shown[key], sent, &format!("{path}.{key}")));
    } else if let Some(items) = sent.as_array() {
        assert_eq!(shown.as_array().map(Vec::len), Some(items.len()), "{path}");
        items.iter().enumerate().for_each(|(index, sent)| assert_contains(&shown[index], sent, path));
    } else {
        assert_eq!(shown, sent, "{path}");
    }
}

#[test]
fn what_each_flag_shows_survives_a_creation_through_the_api() {
    let mut swarm = cluster();
    for flag in flags("service create").into_iter().chain(MORE_FLAGS) {
        let line = format!("service create --{flag} --name web nginx");
        if swarm.parse_command(&line, None).is_ok() {
            swarm.docker(&line).unwrap();
            let spec = read(&swarm, "web");
            swarm.docker("service rm web").unwrap();
            send(&mut swarm, "create", &spec);
            assert_eq!(read(&swarm, "web"), spec, "{flag}");
            swarm.docker("service rm web").unwrap();
        }
    }
}

#[test]
fn fields_that_no_simulated_flag_sets_survive_too() {
    let sent = json!({
        "Name": "web",
        "TaskTemplate": {
            "ContainerSpec": {
                "Image": format!("nginx:1@sha256:{}", "a".repeat(64)),
                "OpenStdin": true,
                "Groups": ["a,b", "\"c"],
                "Privileges": {
                    "CredentialSpec": {"File": "spec.json"},
                    "SELinuxContext": {"User": "u", "Level": "s0:c100,c200"},
                    "NoNewPrivileges": true,
                },
            },
            "Resources": {
                "Limits": {"MemoryBytes": 1 << 30},
                "Reservations": {"GenericResources": [{"NamedResourceSpec": {"Kind": "gpu", "Value": "a"}}]},
                "SwapBytes": -1,
                "MemorySwappiness": 0,
            },
            "Placement": {"Platforms": [{"Architecture": "arm64", "OS": "linux"}]},
        },
        "EndpointSpec": {"Ports": [{"Name": "http", "TargetPort": 80}]},
    });
    let mut swarm = cluster();
    send(&mut swarm, "create", &sent);
    assert_contains(&read(&swarm, "web"), &sent, "");
    assert_round_trips_change_nothing(&mut swarm);
}
