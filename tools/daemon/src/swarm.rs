//! Changes of the swarm itself: its settings, tokens and unlock key.
use serde_json::{Value, json};
use sim_core::model::{ClusterSpec, HostId};
use sim_core::{EngineQuery, Store};

use crate::changes::{availability, field, quoted};
use crate::http::{Request, Response};
use crate::session::{Reply, Session, Success};

/// Settings of the swarm that are not simulated, or not changed by commands. Null stands for the usual value.
#[derive(Clone, Debug, Default)]
pub(crate) struct SwarmExtras {
    address_pools: Value,
    subnet_size: Value,
    data_path_port: Value,
    entries_for_slow_followers: Value,
    forced_rotations: Value,
}

impl Session {
    /// The swarm with its join tokens.
    pub(crate) fn swarm(&self, host: HostId) -> Response {
        let response = self.ask(host, &EngineQuery::Swarm);
        if response.status != 200 {
            return response;
        }
        let mut swarm: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let extras = &self.aside.swarm;
        for (place, value) in [
            ("/DefaultAddrPool", &extras.address_pools),
            ("/SubnetSize", &extras.subnet_size),
            ("/DataPathPort", &extras.data_path_port),
            ("/Spec/Raft/LogEntriesForSlowFollowers", &extras.entries_for_slow_followers),
        ] {
            if let Some(known) = swarm.pointer_mut(place).filter(|_| !value.is_null()) {
                *known = value.clone();
            }
        }
        if !extras.forced_rotations.is_null() {
            swarm["Spec"]["CAConfig"]["ForceRotate"] = extras.forced_rotations.clone();
        }
        Response::json(200, swarm.to_string())
    }

    pub(crate) fn init(&mut self, host: HostId, body: &Value) -> Reply {
        let mut line = "swarm init".to_owned();
        if field(body, "ForceNewCluster") == &Value::Bool(true) {
            line += " --force-new-cluster";
        }
        let address = field(body, "AdvertiseAddr").as_str().unwrap_or_default();
        // The name of an interface leads to the host's own address, which is the default.
        if address.starts_with(|c: char| c.is_ascii_digit()) {
            line += &format!(" --advertise-addr {}", quoted(address));
        }
        line += &availability(body);
        let usual = ClusterSpec::default();
        let usual = json!({
            "Orchestration": { "TaskHistoryRetentionLimit": usual.task_history_retention_limit },
            "Raft": { "SnapshotInterval": usual.raft.snapshot_interval },
            "Dispatcher": { "HeartbeatPeriod": usual.heartbeat_period.as_nanos() },
            "CAConfig": { "NodeCertExpiry": usual.certificate_validity.as_nanos() },
            "EncryptionConfig": { "AutoLockManagers": usual.auto_lock },
        });
        let spec = field(body, "Spec");
        line += &settings(spec, &usual);
        let reply = self.send(host, &line, None, Success::OwnNode);
        if !is_refused(&reply) {
            self.aside.swarm = SwarmExtras {
                address_pools: given(body, "DefaultAddrPool"),
                subnet_size: given(body, "SubnetSize"),
                data_path_port: given(body, "DataPathPort"),
                entries_for_slow_followers: given(field(spec, "Raft"), "LogEntriesForSlowFollowers"),
                forced_rotations: given(field(spec, "CAConfig"), "ForceRotate"),
            };
        }
        reply
    }

    /// The client sends the whole spec of the swarm. The difference becomes a command, and so does each new token.
    pub(crate) fn update_swarm(&mut self, host: HostId, request: &Request, body: &Value) -> Reply {
        let current = match Self::current(self.swarm(host), request) {
            Ok(current) => current["Spec"].clone(),
            Err(refused) => return Reply::Done(refused),
        };
        let mut lines = Vec::new();
        let settings = settings(body, &current);
        if !settings.is_empty() {
            lines.push(format!("swarm update{settings}"));
        }
        for (key, line) in [
            ("rotateWorkerToken", "swarm join-token --rotate --quiet worker"),
            ("rotateManagerToken", "swarm join-token --rotate --quiet manager"),
            ("rotateManagerUnlockKey", "swarm unlock-key --rotate --quiet"),
        ] {
            if request.is_set(key) {
                lines.push(line.to_owned());
            }
        }
        let rotations = given(field(body, "CAConfig"), "ForceRotate");
        if !rotations.is_null() && rotations != current["CAConfig"]["ForceRotate"] {
            lines.push("swarm ca --rotate --detach".to_owned());
        }
        let mut reply = Reply::Done(Response::empty(200));
        for line in lines {
            reply = self.send(host, &line, None, Success::Empty(200));
            if is_refused(&reply) {
                return reply;
            }
        }
        let extras = &mut self.aside.swarm;
        extras.forced_rotations = rotations;
        extras.entries_for_slow_followers = given(field(body, "Raft"), "LogEntriesForSlowFollowers");
        reply
    }

    /// The key that unlocks managers; empty if they do not lock themselves.
    pub(crate) fn unlock_key(&self, host: HostId) -> Response {
        let response = self.ask(host, &EngineQuery::Swarm);
        if response.status != 200 {
            return response;
        }
        let view = self.cluster().simulation().view();
        let swarm = view.store().and_then(Store::cluster);
        let key = swarm.and_then(|swarm| swarm.unlock_key(view.seed()));
        Response::json(200, json!({ "UnlockKey": key.unwrap_or_default() }).to_string())
    }
}

/// What a client gives; null for nothing and zero, which stand for the usual value.
fn given(object: &Value, name: &str) -> Value {
    let value = field(object, name);
    if *value == json!(0) || *value == json!([]) { Value::Null } else { value.clone() }
}

fn is_refused(reply: &Reply) -> bool {
    matches!(reply, Reply::Done(response) if response.status != 200)
}

/// The flags for the settings that a client wants, without those that are so already.
fn settings(wanted: &Value, present: &Value) -> String {
    let nanoseconds = |value: &Value| value.as_u64().map(|value| format!("{value}ns"));
    let number = |value: &Value| value.as_i64().map(|value| value.to_string());
    let flag = |value: &Value| value.as_bool().map(|value| value.to_string());
    type Written<'a> = &'a dyn Fn(&Value) -> Option<String>;
    let settings: [(&str, &str, &str, Written<'_>); 5] = [
        ("Orchestration", "TaskHistoryRetentionLimit", "--task-history-limit", &number),
        ("Raft", "SnapshotInterval", "--snapshot-interval", &number),
        ("Dispatcher", "HeartbeatPeriod", "--dispatcher-heartbeat", &nanoseconds),
        ("CAConfig", "NodeCertExpiry", "--cert-expiry", &nanoseconds),
        ("EncryptionConfig", "AutoLockManagers", "--autolock", &flag),
    ];
    let mut flags = String::new();
    for (group, key, option, written) in settings {
        let value = field(field(wanted, group), key);
        if value != &present[group][key]
            && let Some(value) = written(value)
        {
            flags += &format!(" {option}={value}");
        }
    }
    flags
}
