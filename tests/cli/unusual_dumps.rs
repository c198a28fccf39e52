//! Dumps of unusual clusters, and damaged dumps, in all commands that read them.
mod mutations;
#[cfg(unix)]
mod pasting;

use std::fs;
use std::path::{Path, PathBuf};

use scenarios::cluster::{Requests, secs};
use serde_json::{Value, json};

use crate::common::{folder, run};

/// Two nodes and no network. The service `web` runs, and `big` fits on no node.
const NO_INGRESS: &str = include_str!("../testdata/doctor/unusual/no-ingress.json");
/// The network `back` has an MTU of 1350, and is full.
const SMALL_MTU: &str = include_str!("../testdata/doctor/unusual/small-mtu.json");

const DOCTOR: &[&str] = &["doctor", "dump.json", "--details"];
const PLAN: &[&str] = &["plan", "-c", "stack.yml", "--stack", "s", "--cluster", "dump.json"];
const IMPORT: &[&str] = &["import", "dump.json"];
const COMMANDS: [&[&str]; 6] = [
    DOCTOR,
    PLAN,
    IMPORT,
    &["audit", "dump.json"],
    &["run", "dump.json", "--until", "20s"],
    &["why", "dump.json", "leader"],
];

fn objects(dump: &str) -> Vec<Value> {
    serde_json::from_str(dump).expect("it is an array")
}

fn network(name: &str, subnet: &str, is_ingress: bool) -> Value {
    json!({
        "Name": name, "Id": subnet, "Scope": "swarm", "Driver": "overlay", "Ingress": is_ingress,
        "IPAM": { "Config": [{ "Subnet": subnet }] },
    })
}

/// [`NO_INGRESS`] with further objects.
fn dump_with(added: &[Value]) -> String {
    json!([&objects(NO_INGRESS)[..], added].concat()).to_string()
}

/// A folder with `dump.json`, and with a `stack.yml` that publishes a port.
fn folder_with(name: &str, dump: &str) -> PathBuf {
    let folder = folder(&format!("unusual-dumps-{name}"));
    fs::write(folder.join("dump.json"), dump).expect("it is written");
    fs::write(folder.join("stack.yml"), "services: { app: { image: nginx, ports: ['8099:80'] } }")
        .expect("it is written");
    folder
}

/// All that a command prints, on one line. It must neither panic nor refuse its input.
fn accepted(folder: &Path, arguments: &[&str]) -> String {
    let output = run(folder, arguments);
    assert!(output.code < 2 && !output.stderr.contains("panicked"), "{arguments:?}: {}", output.stderr);
    (output.stdout + &output.stderr).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_swarm_without_an_ingress_network_refuses_published_ports() {
    for dump in effort::rows([dump_with(&[]), dump_with(&[network("ingress", "10.0.0.0/24", false)])]) {
        let folder = folder_with("no-ingress", &dump);
        for command in COMMANDS {
            assert!(accepted(&folder, command).contains("has no ingress network"), "{command:?}");
        }
        assert!(accepted(&folder, PLAN).contains("no ingress network is present"));
    }
}

#[test]
fn files_that_leave_out_the_networks_get_the_standard_ingress_network() {
    let folder = folder_with("no-networks", &NO_INGRESS.replace("SwarmSimDump", "Containers"));
    assert!(!accepted(&folder, IMPORT).contains("ingress"));
    assert_eq!(run(&folder, PLAN).code, 0);
}

#[test]
fn an_ingress_network_keeps_its_name_and_subnet_and_carries_requests() {
    // The second range is that of `docker0` on a simulated host.
    for subnet in ["10.255.0.0/16", "172.17.4.0/24"] {
        let folder = folder_with(
            "custom-ingress",
            &dump_with(&[network("ingress", "10.0.0.0/24", false), network("mesh", subnet, true)]),
        );
        let text = run(&folder, IMPORT).stdout;
        let mut scenario =
            scenarios::Scenario::parse(&text, "imported", &Default::default()).expect("it is valid");
        scenario.setup.expects_traffic = true;
        let mut cluster = scenarios::Cluster::new(scenario.setup.into(), 0, sim_core::Keep::Nothing);
        let store = cluster.store().expect("there is a leader");
        let ingress = store.networks().find(|network| network.spec.ingress).expect("there is one");
        assert_eq!(ingress.name(), "mesh");
        assert_eq!(ingress.subnets().map(|subnet| subnet.to_string()).collect::<Vec<_>>(), [subnet]);

        cluster
            .docker("service create -d --name app -p 80:80 --constraint node.role==worker nginx")
            .expect("it is accepted");
        cluster.run_for(secs(10));
        let source = cluster.send(Requests::to("app").port(80).through("manager-1").every(secs(1)));
        cluster.run_for(secs(10));
        assert!(cluster.requests(source).total().answered >= 9);
    }
}

#[test]
fn values_that_cannot_be_simulated_are_adjusted_with_a_remark() {
    let dump = dump_with(&[network("ingress", "10.0.0.0/24", true)]);
    let mut namesake = objects(NO_INGRESS).remove(4);
    namesake["ID"] = "again".into();
    let cases = [
        (dump.replace("worker-1", &"w".repeat(64)), "in the simulation"),
        (dump.replace("worker-1", "büro 1"), "is called bro1"),
        (dump.replace("worker-1", "default"), "is called default-2"),
        (dump.replace("Period\":5000000000", "Period\":500000000"), "500 ms is too short"),
        (dump.replace("\"linux\"},\"Resources", "\"\"},\"Resources"), "no operating system"),
        (dump.replace("\"Leader\":true,", "").replacen("ready", "down", 1), "all managers are Down"),
        (dump.replace("\"big\"", "\"\""), "it has no name"),
        (dump_with(&[namesake]), "several services are called web"),
        (
            dump_with(&[network("a", "10.1.0.0/24", false), network("A", "10.2.0.0/24", false)]),
            "called a was left out",
        ),
        (include_str!("../testdata/doctor/unusual/task-without-slot.json").to_owned(), "no valid slot"),
    ];
    for (dump, remark) in effort::rows(cases) {
        let folder = folder_with("adjusted", &dump);
        for command in COMMANDS.into_iter().take(if effort::runs_all_named() { COMMANDS.len() } else { 3 }) {
            let output = accepted(&folder, command);
            assert!(output.contains(remark), "{command:?} lacks `{remark}`: {output}");
        }
    }
}

#[test]
fn a_stack_can_be_pinned_to_a_long_hostname() {
    let hostname = "w".repeat(64);
    let folder = folder_with("long-hostname", &NO_INGRESS.replace("worker-1", &hostname));
    let stack = json!({ "services": { "app": { "image": "nginx", "deploy": {
        "placement": { "constraints": [format!("node.hostname=={hostname}")] },
    } } } });
    fs::write(folder.join("stack.yml"), stack.to_string()).expect("it is written");
    assert!(accepted(&folder, PLAN).contains("Everything runs"));
}

#[test]
fn a_cluster_that_cannot_be_simulated_is_diagnosed_without_trials() {
    let folder = folder_with("untried", &NO_INGRESS.replace("stop-first", "sideways"));
    let output = accepted(&folder, DOCTOR);
    assert!(output.contains("insufficient resources") && output.contains("Repair (not tried)"), "{output}");
}

#[test]
fn scenario_files_with_impossible_objects_are_refused() {
    let spec = "spec: { Name: a, TaskTemplate: { ContainerSpec: { Image: a } } }";
    let folder = folder("unusual-dumps-scenarios");
    for (keys, problem) in [
        ("networks: [{ Name: Ingress }]", "is taken"),
        ("ingress: { Name: host }", "is taken"),
        ("ingress: { Driver: bridge }", "must be an overlay"),
        ("services: [{ spec: { TaskTemplate: { ContainerSpec: { Image: a } } } }]", "has no name"),
        ("secrets: [a, A]", "is taken"),
        (&format!("services: [{{ {spec} }}, {{ {spec} }}]"), "is taken"),
    ] {
        fs::write(folder.join("a.yaml"), format!("name: a\ncluster: {{ managers: [m], {keys} }}\n"))
            .expect("it is written");
        let output = run(&folder, &["run", "a.yaml"]);
        assert!(output.code == 2 && output.stderr.contains(problem), "{keys}: {}", output.stderr);
    }
}

#[test]
fn a_recreated_network_keeps_its_options_and_names_the_concealed_ones() {
    let mut dump = objects(SMALL_MTU);
    let back = dump.iter_mut().find(|object| object["Name"] == "back").expect("it is there");
    back["Options"]["encrypted"] = "".into();
    back["Options"]["plugin.token"] = "LEAK".into();
    back["Options"]["plugin.mode"] = format!("(digest-00-{})", "0".repeat(32)).into();
    dump.push(network("back-2", "10.77.0.0/24", false));
    let output = accepted(&folder_with("options", &json!(dump).to_string()), DOCTOR);
    assert!(
        output.contains("/22 --opt=com.docker.network.driver.mtu=1350 --opt=encrypted back-3"),
        "{output}"
    );
    assert!(output.contains("the option plugin.mode, the option plugin.token, the label team."), "{output}");
    assert!(!output.contains("LEAK") && !output.contains("vxlanid"), "{output}");
}

#[test]
fn a_stack_that_joins_the_ingress_network_is_refused_as_by_docker() {
    let folder = folder("unusual-dumps-external");
    let stack =
        "services: { a: { image: nginx, networks: [ingress] } }\nnetworks: { ingress: { external: true } }";
    fs::write(folder.join("stack.yml"), stack).expect("it is written");
    assert!(accepted(&folder, &["plan", "-c", "stack.yml"]).contains("cannot be explicitly attached"));
    let audit = run(&folder, &["audit", "stack.yml"]);
    assert_eq!((audit.code, audit.stdout.as_str()), (2, ""));
    assert!(
        audit.stderr.contains("cannot be explicitly attached to the ingress network"),
        "{}",
        audit.stderr
    );
}

/// Version 0.3.0 imported damaged dumps like this.
#[test]
fn a_task_whose_slot_does_not_fit_its_mode_is_replaced_like_any_other() {
    let folder = folder("unusual-dumps-slots");
    for (mode, slot) in [(json!({ "Replicated": { "Replicas": 1 } }), 0), (json!({ "Global": {} }), 2)] {
        for mut entry in [
            json!({ "fault": { "crash": "m", "for": "5s" } }),
            json!({ "docker": "service update -d --force a" }),
        ] {
            entry["at"] = "5s".into();
            let spec =
                json!({ "Name": "a", "Mode": mode, "TaskTemplate": { "ContainerSpec": { "Image": "a" } } });
            let service = json!({ "spec": spec, "tasks": [{ "node": "m", "slot": slot }] });
            let scenario = json!({
                "name": "a",
                "cluster": { "managers": ["m"], "services": [service] },
                "timeline": [entry],
                "expect": [{ "at": "90s", "service": "a", "running": 1 }],
            });
            fs::write(folder.join("a.json"), scenario.to_string()).expect("it is written");
            let output = run(&folder, &["run", "a.json", "--check"]);
            assert_eq!(output.code, 0, "{scenario}\n{}{}", output.stdout, output.stderr);
        }
    }
}

#[test]
fn a_proxy_can_use_an_ordinary_network_called_ingress() {
    let dump = include_str!("../testdata/doctor/dumps/wrong-port-in-label.json");
    let renamed = dump.replace(r#""Name":"ingress""#, r#""Name":"mesh""#).replace("shop_edge", "ingress");
    let [usual, unusual] = [dump, &renamed].map(|dump| accepted(&folder_with("proxy", dump), DOCTOR));
    assert_eq!(unusual, usual.replace("shop_edge", "ingress"));
}

#[test]
fn no_command_has_a_service_name_that_a_shell_or_docker_would_interpret() {
    let renamed =
        |name: &str| folder_with("service-names", &NO_INGRESS.replace("\"web\"", &json!(name).to_string()));
    let output = accepted(&renamed("web;>MARK"), &["run", "dump.json", "--until", "5s"]);
    assert!(output.contains("docker service ps SERVICE"), "{output}");
    let output = accepted(&renamed("-oweb"), &["audit", "dump.json", "--details"]);
    assert!(output.contains("was left out") && !output.contains("-oweb"), "{output}");
}

#[test]
fn an_audit_names_a_node_by_its_id_if_docker_would_not_find_its_name() {
    let dump = include_str!("../testdata/doctor/dumps/bind-source.json");
    let node = objects(dump)
        .into_iter()
        .find(|object| object["Description"]["Hostname"] == "w2")
        .expect("it is there");
    let command = format!("docker node promote {}", node["ID"].as_str().expect("it has an ID"));
    for hostname in ["w 2", "w1"] {
        let renamed = dump.replace(r#""Hostname":"w2""#, &format!(r#""Hostname":"{hostname}""#));
        let output = accepted(&folder_with("node-ids", &renamed), &["audit", "dump.json", "--details"]);
        assert!(output.contains(&command), "{output}");
    }
}

#[test]
fn the_offset_of_a_time_needs_no_colon() {
    let time = dumps::objects::time;
    let noon = time("2026-03-01T12:00:00.5Z");
    assert!(noon.is_some());
    for text in [
        "2026-03-01T13:30:00.5+01:30",
        "2026-03-01T13:30:00.5+0130",
        "2026-03-01T07:00:00.5-05",
        "2026-03-01 13:00:00.5 +0100 CET",
    ] {
        assert_eq!(time(text), noon, "{text}");
    }
}
