//! `doctor` prints no cause that the spec rules out.
use plans::doctor::Checkup;
use scenarios::budget::Meter;
use serde_json::{Value, json};

use super::read;

/// The causes for a service whose last three tasks have this spec, state and error.
fn causes(mut spec: Value, state: &str, error: &str) -> String {
    spec["ContainerSpec"]["Image"] = "app:1".into();
    let service = json!({ "Name": "a", "TaskTemplate": spec, "Mode": { "Replicated": { "Replicas": 1 } } });
    let mut objects = vec![json!({ "ID": "a", "Spec": service })];
    for desired in [if state == "shutdown" { state } else { "running" }, "shutdown", "shutdown"] {
        let status = json!({ "State": state, "Err": error });
        objects.push(json!({ "ServiceID": "a", "NodeID": "w1", "Slot": 1, "DesiredState": desired, "Status": status, "Spec": spec }));
    }
    let (dump, engine) = read(Value::from(objects).to_string());
    Checkup::of_dump(&dump, &engine, Meter::SILENT).to_json()["diagnoses"][0]["causes"].to_string()
}

#[test]
fn a_cause_needs_the_setting_that_it_presumes() {
    let container = |key: &str, value: Value| json!({ "ContainerSpec": { key: value } });
    let limit = |bytes: u64| json!({ "Resources": { "Limits": { "MemoryBytes": bytes } } });
    let policy = |condition: &str| json!({ "RestartPolicy": { "Condition": condition } });
    let mount = |kind: &str| container("Mounts", json!([{ "Type": kind, "Target": "/data" }]));
    let driver = |name: &str| json!({ "LogDriver": { "Name": name } });
    let platform = |name: &str| json!({ "Placement": { "Platforms": [{ "Architecture": name }] } });
    let slow_check = json!({ "Test": ["CMD", "check"], "Interval": 30_000_000_000_u64, "Retries": 3 });
    let cases = [
        ("shutdown", "", "`none`", policy("none"), policy("any")),
        ("complete", "", "health check", json!({}), container("Healthcheck", json!({ "Test": ["NONE"] }))),
        ("complete", "", "health check", json!({}), container("Healthcheck", slow_check)),
        ("failed", "task: non-zero exit (137)", "at their limit", limit(1 << 30), json!({})),
        ("failed", "error setting cgroup config", "memory limit", limit(1 << 20), limit(1 << 30)),
        ("failed", "error mounting", "volume plugin", mount("volume"), mount("bind")),
        ("failed", "unknown log opt", "server", driver("gelf"), driver("json-file")),
        (
            "failed",
            "failed to allocate gateway",
            "VXLAN",
            json!({ "Networks": [{ "Target": "net" }] }),
            json!({}),
        ),
        (
            "pending",
            "no suitable node (unsupported platform on 1 node)",
            "armv7l",
            platform("arm"),
            platform("s390x"),
        ),
    ];
    for (state, error, cause, allowing, excluding) in cases {
        let [possible, narrowed] = [allowing, excluding].map(|spec| causes(spec, state, error));
        assert!(possible.contains(cause), "{cause}: {possible}");
        assert!(!narrowed.contains(cause) && narrowed.contains("text"), "{cause}: {narrowed}");
    }
}
