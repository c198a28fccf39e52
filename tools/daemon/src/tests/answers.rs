//! Refusals, filters, older API versions and volumes: each line is a request, with its status and a part of its answer.
use scenarios::cluster::{SimDuration, SimTime};
use serde_json::{Value, json};

use super::containers::talk;
use super::{ask, get, web};
use crate::Session;

/// One host. It has the volume `spare`, which nothing uses.
fn host() -> Session {
    let text = "name: one\ncluster: { managers: 1 }\ntimeline: [ { at: 1s, docker: volume create spare } ]\n";
    let mut session = Session::new(text, "one.yaml", SimDuration::ZERO).expect("the scenario is valid");
    session.advance_to(SimTime::from_secs(2));
    session
}

fn wait(session: &mut Session) {
    session.advance_to(session.cluster().now() + SimDuration::from_secs(10));
}

/// A request to create a service, with more fields for its spec, its task and its container.
fn create(version: &str, spec: &str, task: &str, container: &str) -> String {
    let task = format!(r#"{{{task}"ContainerSpec":{{{container}"Image":"app:1"}}}}"#);
    format!(r#"POST {version}/services/create {{{spec}"TaskTemplate":{task}}}"#)
}

fn names(list: &Value) -> String {
    let mut names: Vec<&str> =
        list.as_array().unwrap().iter().map(|item| item["Name"].as_str().unwrap()).collect();
    names.sort_unstable();
    names.join(" ")
}

#[test]
fn invalid_specs_are_refused() {
    let mut session = host();
    talk(&mut session, &[(r#"POST /secrets/create {"Name":"key","Data":"eA=="}"#, 201, "ID")]);
    let id = get(&mut session, "/secrets/key")["ID"].as_str().unwrap().to_owned();
    let secret = |id: &str, name: &str| {
        let file = r#"{"Name":"key","UID":"0","GID":"0","Mode":292}"#;
        let secrets = format!(r#""Secrets":[{{"SecretID":"{id}","SecretName":"{name}","File":{file}}}],"#);
        create("", r#""Name":"app","#, "", &secrets)
    };
    let overlay = |pool: &str| {
        format!(r#"POST /networks/create {{"Name":"back","Driver":"overlay","IPAM":{{"Config":[{pool}]}}}}"#)
    };
    talk(
        &mut session,
        &[
            ("POST /services/create", 400, "invalid JSON"),
            ("POST /secrets/create", 400, "invalid JSON"),
            (&create("", r#""UpdateConfig":{"MaxFailureRatio":-1},"#, "", ""), 400, "maxfailureratio"),
            (&create("", r#""RollbackConfig":{"MaxFailureRatio":1.5},"#, "", ""), 400, "maxfailureratio"),
            (&create("", "", r#""runtime":"bogus","#, ""), 400, "unsupported runtime"),
            (
                &create("", "", "", r#""Configs":[{"ConfigName":"site","Runtime":{}}],"#),
                400,
                "malformed config reference",
            ),
            (&create("", "", "", r#""Configs":[{"ConfigName":"site"}],"#), 400, "either File or Runtime"),
            (&create("", "", "", r#""Privileges":{"CredentialSpec":{}},"#), 400, "invalid CredentialSpec"),
            (&create("", "", r#""Resources":{"SwapBytes":-1},"#, ""), 400, "no memory-limit"),
            (&secret("", "key"), 400, "malformed secret reference"),
            (&secret("key", "key"), 400, "secret not found: key"),
            (&secret(&id, "other"), 400, "secret not found: other"),
            (&secret(&id, "key"), 201, "ID"),
            (&overlay(r#"{"Subnet":"10.0.0.0/99"}"#), 400, "invalid subnet"),
            (&overlay(r#"{"Subnet":"10.7.0.0/24","Gateway":"10.8.0.1"}"#), 400, "does not contain gateway"),
            (&overlay(r#"{"Subnet":"10.7.0.0/24","IPRange":"x"}"#), 400, "invalid range"),
            (&overlay(r#"{"Subnet":"10.7.0.0/24","Gateway":"10.7.0.9"}"#), 201, "Id"),
        ],
    );
    wait(&mut session);
    let service = get(&mut session, "/services/app");
    let again =
        format!("POST /services/app/update?version={} {}", service["Version"]["Index"], service["Spec"]);
    talk(&mut session, &[(&again, 200, "Warnings")]);
}

#[test]
fn parameters_and_references_are_read_as_docker_does() {
    let mut session = host();
    ask(&mut session, "POST", "/services/create", &web("app:1", 1));
    wait(&mut session);
    let mut version = |path: &str| get(&mut session, path)["Version"]["Index"].clone();
    let service = version("/services/web");
    let node = version("/nodes/manager-1");
    let swarm = version("/swarm");
    let task = get(&mut session, "/tasks")[0]["ID"].as_str().unwrap().to_owned();
    let spec = web("app:1", 1);
    talk(
        &mut session,
        &[
            (&format!("POST /services/web/update {spec}"), 400, "invalid version"),
            (&format!("POST /services/web/update?version=abc {spec}"), 400, "invalid version 'abc'"),
            (
                &format!("POST /services/web/update?version={service}&rollback=x {spec}"),
                500,
                "rollback option x",
            ),
            (&format!("POST /services/web/update?version={service} {{}}"), 501, "renaming"),
            (&format!("POST /nodes/manager-1/update?version={node} {{}}"), 400, "invalid Role"),
            (
                &format!(r#"POST /nodes/manager-1/update?version={node} {{"Role":"manager"}}"#),
                400,
                "Availability",
            ),
            (
                &format!("POST /swarm/update?version={swarm}&rotateWorkerToken=x {{}}"),
                400,
                "rotateWorkerToken",
            ),
            (
                &format!(r#"POST /swarm/update?version={swarm} {{"CAConfig":{{"SigningCAKey":"x"}}}}"#),
                400,
                "signing CA cert must also be provided",
            ),
            ("GET /services?status=banana", 400, "invalid value for status"),
            ("GET /services/web?insertDefaults=banana", 400, "invalid value for insertDefaults"),
            (&format!("GET /tasks/web.1.{task}"), 200, &task),
            (&format!("GET /tasks/web.2.{task}"), 404, "not found"),
            ("DELETE /services/-x", 404, "service -x not found"),
            ("DELETE /nodes/--force", 404, "not found"),
            ("POST /containers/-x/kill", 404, "No such container"),
            (
                r#"POST /networks/ingress/disconnect {"Container":"ingress-endpoint"}"#,
                404,
                "No such container",
            ),
            (r#"POST /networks/ingress/disconnect {"Container":"ingress-endpoint","Force":true}"#, 200, ""),
        ],
    );
}

#[test]
fn filters_find_networks_of_all_kinds() {
    let mut session = host();
    talk(
        &mut session,
        &[
            (r#"POST /networks/create {"Name":"home","Labels":{"a":"1"}}"#, 201, ""),
            (r#"POST /networks/create {"Name":"back","Driver":"overlay","Labels":{"a":"2"}}"#, 201, ""),
            (r#"GET /networks?filters={"type":["x"]}"#, 400, "invalid filter"),
            (r#"GET /networks?filters={"dangling":["x"]}"#, 400, "invalid filter"),
            (r#"GET /networks?filters={"x":["x"]}"#, 400, "invalid filter"),
        ],
    );
    wait(&mut session);
    for (filters, expected) in [
        (r#"{"name":["bridge"]}"#, "bridge docker_gwbridge"),
        (r#"{"name":["^bridge$","ack"]}"#, "back bridge"),
        (r#"{"driver":["host"]}"#, "host"),
        (r#"{"type":["builtin"]}"#, "bridge host none"),
        (r#"{"scope":["local"],"type":["custom"]}"#, "docker_gwbridge home"),
        (r#"{"scope":["swarm"]}"#, "back ingress"),
        (r#"{"label":["a"]}"#, "back home"),
        (r#"{"dangling":["true"],"scope":["local"]}"#, "home"),
    ] {
        assert_eq!(names(&get(&mut session, &format!("/networks?filters={filters}"))), expected, "{filters}");
    }
}

#[test]
fn older_versions_have_their_own_fields() {
    let mut session = host();
    let networks = |name: &str| format!(r#""Name":"{name}","Networks":[{{"Target":"back"}}],"#);
    let capability = r#""CapabilityAdd":["CAP_NET_ADMIN"],"#;
    talk(
        &mut session,
        &[
            (r#"POST /networks/create {"Name":"back","Driver":"overlay"}"#, 201, ""),
            (&create("/v1.40", &networks("old"), r#""Networks":[],"#, capability), 201, ""),
            (&create("/v1.44", &networks("new"), "", capability), 201, ""),
        ],
    );
    wait(&mut session);
    for (name, is_old) in [("old", true), ("new", false)] {
        let task = &get(&mut session, &format!("/services/{name}"))["Spec"]["TaskTemplate"];
        assert_eq!(task["Networks"][0].is_object(), is_old, "{task}");
        assert_eq!(task["ContainerSpec"]["CapabilityAdd"][0].is_null(), is_old, "{task}");
    }
    assert_eq!(get(&mut session, "/v1.43/images/json")[0]["VirtualSize"], 0);
    assert_eq!(get(&mut session, "/v1.43/images/app:1/json")["VirtualSize"], 0);
    assert!(get(&mut session, "/v1.44/images/json")[0]["VirtualSize"].is_null());
    let old = get(&mut session, "/v1.51/system/df");
    assert!(old["Images"][0]["Containers"] == 2 && old["ImageUsage"].is_null(), "{old}");
    let new = get(&mut session, "/system/df?verbose=1&type=container");
    assert!(new["ContainerUsage"]["ActiveCount"] == 2 && new.as_object().unwrap().len() == 1, "{new}");
}

#[test]
fn containers_show_their_volumes_and_ports() {
    let mut session = host();
    let mut spec = web("app:1", 1);
    spec["TaskTemplate"]["ContainerSpec"]["Mounts"] = json!([
        { "Type": "volume", "Source": "data-{{.Task.Slot}}", "Target": "/data", "ReadOnly": true },
        { "Type": "volume", "Target": "/cache" },
    ]);
    spec["EndpointSpec"] =
        json!({ "Ports": [{ "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "host" }] });
    assert_eq!(ask(&mut session, "POST", "/services/create", &spec).status, 201);
    wait(&mut session);
    let mounts = get(&mut session, "/containers/json")[0]["Mounts"].clone();
    assert_eq!(mounts, get(&mut session, "/containers/web.1/json")["Mounts"]);
    assert!(mounts[0]["Name"] == "data-1" && mounts[0]["RW"] == false, "{mounts}");
    let anonymous = format!("GET /volumes/{}", mounts[1]["Name"].as_str().unwrap());
    assert_eq!(names(&get(&mut session, r#"/volumes?filters={"dangling":["1"]}"#)["Volumes"]), "spare");
    let usage = &get(&mut session, "/system/df")["VolumeUsage"];
    assert!(usage["TotalCount"] == 3 && usage["ActiveCount"] == 2, "{usage}");
    talk(
        &mut session,
        &[
            (&anonymous, 200, "com.docker.volume.anonymous"),
            ("GET /volumes/data-1", 200, "/var/lib/docker/volumes/data-1/_data"),
            ("GET /volumes/nope", 404, "no such volume"),
            (r#"GET /containers/json?filters={"status":["x"]}"#, 400, "invalid filter"),
            (r#"GET /containers/json?filters={"publish":["1:2"]}"#, 400, "invalid filter"),
            (r#"GET /containers/json?filters={"since":["nope"]}"#, 404, "No such container"),
            (r#"POST /containers/create?name=later {"Image":"app:1"}"#, 201, ""),
        ],
    );
    for (filters, count) in [
        (r#"{"volume":["data-1"]}"#, 1),
        (r#"{"volume":["/cache"]}"#, 1),
        (r#"{"volume":["spare"]}"#, 0),
        (r#"{"publish":["8000-8090"]}"#, 1),
        (r#"{"publish":["8080/udp"]}"#, 0),
        (r#"{"publish":["1"],"expose":["80"]}"#, 1),
        (r#"{"before":["later"]}"#, 1),
        (r#"{"since":["later"]}"#, 0),
        (r#"{"since":["web.1"]}"#, 1),
    ] {
        let listed = get(&mut session, &format!("/containers/json?all=1&filters={filters}"));
        assert_eq!(listed.as_array().map(Vec::len), Some(count), "{filters}");
    }
}
