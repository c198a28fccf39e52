//! What a client sends to `swarm-sim serve` comes back, and replaces tasks when it does in SwarmKit.
#![cfg(unix)]
use std::os::unix::net::UnixStream;

use serde_json::{Value, json};

use crate::common::exchange;
use crate::serve::Served;

fn ask(served: &Served, line: &str, body: &str) -> (u16, String) {
    let socket = served.docker_host.strip_prefix("unix://").expect("a socket");
    exchange(UnixStream::connect(socket).expect("it listens"), line, "Host: docker\r\n", body)
}

fn get(served: &Served, path: &str) -> Value {
    let (status, body) = ask(served, &format!("GET {path}"), "");
    assert_eq!(status, 200, "{path}: {body}");
    serde_json::from_str(&body).expect("it is JSON")
}

/// Sends a request that succeeds, and lets the cluster settle.
fn post(served: &Served, path: &str, body: &Value) {
    let (status, answer) = ask(served, &format!("POST {path}"), &body.to_string());
    assert!(status < 300, "{path}: {answer}");
    assert_eq!(served.ctl("run 1m").code, 0);
}

/// Reads the spec of an object, changes it, and sends it back. Returns what was sent.
fn update(served: &Served, path: &str, change: impl FnOnce(&mut Value)) -> Value {
    let mut object = get(served, path);
    change(&mut object["Spec"]);
    post(served, &format!("{path}/update?version={}", object["Version"]["Index"]), &object["Spec"]);
    object["Spec"].take()
}

/// The id of the only task that should run.
fn task(served: &Served) -> Value {
    let tasks = get(served, "/tasks");
    let mut running =
        tasks.as_array().expect("a list").iter().filter(|task| task["DesiredState"] == "running");
    running.next().expect("a task should run")["ID"].clone()
}

#[test]
fn fields_of_a_container_come_back_as_sent_and_only_a_change_replaces_its_task() {
    let served = Served::new("fields-service");
    let container = json!({
        "Image": format!("app:1@sha256:{}", "1".repeat(64)),
        "Privileges": {
            "CredentialSpec": null, "SELinuxContext": null, "NoNewPrivileges": false,
            "Seccomp": { "Mode": "custom", "Profile": "e30=" }, "AppArmor": { "Mode": "disabled" },
        },
        "Mounts": [
            { "Type": "tmpfs", "Target": "/a", "TmpfsOptions": { "Options": [["noexec"], ["mpol", "bind=0,1"]] } },
            { "Type": "bind", "Source": "/b", "Target": "/b", "BindOptions": {
                "NonRecursive": true, "CreateMountpoint": true, "ReadOnlyNonRecursive": true,
            } },
        ],
        "DNSConfig": { "Search": ["example.com"] },
        "Isolation": "default",
        "CapabilityAdd": ["sys_time", "CHOWN"],
        "CapabilityDrop": ["all"],
        "Ulimits": [{ "Name": "nproc", "Soft": 1, "Hard": 2 }, { "Name": "core", "Soft": 3, "Hard": 4 }],
    });
    let shown = || get(&served, "/services/app")["Spec"]["TaskTemplate"]["ContainerSpec"].take();
    post(
        &served,
        "/services/create",
        &json!({ "Name": "app", "TaskTemplate": { "ContainerSpec": container } }),
    );
    assert_eq!(shown(), container);

    let first = task(&served);
    update(&served, "/services/app", |spec| spec["Labels"] = json!({ "a": "b" }));
    assert_eq!(task(&served), first);

    for (field, value) in [
        ("/Image", json!(format!("app:1@sha256:{}", "2".repeat(64)))),
        ("/Privileges/Seccomp/Profile", json!("e30K")),
        ("/Privileges/Seccomp", json!({ "Mode": "unconfined" })),
        ("/Privileges/AppArmor/Mode", json!("default")),
        ("/Mounts/0/TmpfsOptions/Options", json!([["exec"]])),
        ("/CapabilityAdd", json!(["CAP_CHOWN", "CAP_SYS_TIME"])),
        ("/Ulimits", json!([container["Ulimits"][1], container["Ulimits"][0]])),
    ] {
        let before = task(&served);
        let sent = update(&served, "/services/app", |spec| {
            *spec["TaskTemplate"]["ContainerSpec"].pointer_mut(field).expect("it is shown") = value;
        });
        assert_eq!(shown(), sent["TaskTemplate"]["ContainerSpec"], "{field}");
        assert_ne!(task(&served), before, "{field}");
    }

    let garbled = r#"{"Name":"x","TaskTemplate":{"ContainerSpec":{"Image":"x","Privileges":{"Seccomp":{"Profile":"{}"}}}}}"#;
    let (status, answer) = ask(&served, "POST /services/create", garbled);
    assert_eq!(status, 400);
    assert!(answer.contains("Seccomp.Profile: expected a Base64 string"), "{answer}");
}

#[test]
fn settings_of_the_swarm_come_back_until_a_client_leaves_them_out() {
    let served = Served::new("fields-swarm");
    let original = get(&served, "/swarm")["Spec"].take();
    let sent = update(&served, "/swarm", |spec| {
        spec["Labels"] = json!({ "stage": "test" });
        spec["Raft"]["KeepOldSnapshots"] = json!(2);
        spec["Raft"]["ElectionTick"] = json!(20);
        spec["Raft"]["HeartbeatTick"] = json!(2);
        spec["CAConfig"]["ExternalCAs"] =
            json!([{ "Protocol": "cfssl", "URL": "https://ca.example.com", "CACert": "" }]);
        spec["TaskDefaults"] = json!({ "LogDriver": { "Name": "local", "Options": { "max-size": "1m" } } });
    });
    assert_eq!(get(&served, "/swarm")["Spec"], sent);
    update(&served, "/swarm", |spec| spec.clone_from(&original));
    assert_eq!(get(&served, "/swarm")["Spec"], original);
}

#[test]
fn settings_of_an_overlay_come_back() {
    let served = Served::new("fields-network");
    let mut sent = json!({
        "Name": "back", "Driver": "overlay", "EnableIPv6": true, "ConfigFrom": { "Network": "template" },
        "IPAM": { "Driver": "default", "Options": { "a.b": "c" }, "Config": [
            { "Subnet": "10.8.0.0/24", "Gateway": "10.8.0.1" },
            { "Subnet": "10.7.0.0/24", "IPRange": "10.7.0.0/25", "Gateway": "10.7.0.1" },
        ] },
    });
    post(&served, "/networks/create", &sent);
    let shown = get(&served, "/networks/back");
    for (field, value) in sent.as_object().expect("an object") {
        assert_eq!(&shown[field], value, "{field}");
    }
    let options: Vec<&String> = shown["Options"].as_object().expect("an object").keys().collect();
    assert_eq!(options, ["com.docker.network.driver.overlay.vxlanid_list"]);

    sent["Name"] = json!("front");
    sent["IPAM"]["Config"][1]["IPRange"] = json!("10.7.0.0/99");
    let (status, answer) = ask(&served, "POST /networks/create", &sent.to_string());
    assert_eq!(status, 400);
    assert!(answer.contains("range 10.7.0.0/99"), "{answer}");
}
