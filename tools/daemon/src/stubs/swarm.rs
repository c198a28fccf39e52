//! Settings of the swarm that clients can set and read back, but that have no effect.
use docker_api::SwarmSpec;
use serde_json::{Value, json};

use crate::http::merge_patch;

#[derive(Clone, Debug, Default)]
pub(crate) struct InertSettings {
    /// Zero and empty stand for the simulation's own value.
    spec: SwarmSpec,
    pub(crate) force_rotate: u64,
}

impl InertSettings {
    pub(crate) fn of(spec: &SwarmSpec) -> Self {
        let mut settings = InertSettings::default();
        settings.update(spec);
        settings
    }

    /// A client sends the whole spec, so what it leaves out returns to its default.
    pub(crate) fn update(&mut self, wanted: &SwarmSpec) {
        let spec = &mut self.spec;
        spec.labels.clone_from(&wanted.labels);
        spec.task_defaults.clone_from(&wanted.task_defaults);
        spec.raft.keep_old_snapshots = wanted.raft.keep_old_snapshots;
        spec.raft.log_entries_for_slow_followers = wanted.raft.log_entries_for_slow_followers;
        spec.raft.election_tick = wanted.raft.election_tick;
        spec.raft.heartbeat_tick = wanted.raft.heartbeat_tick;
        spec.ca_config.external_cas.clone_from(&wanted.ca_config.external_cas);
        self.force_rotate = wanted.ca_config.force_rotate;
    }

    /// Writes the settings that clients have set into a response to `GET /swarm`.
    pub(crate) fn apply(&self, swarm: &mut Value) {
        let mut spec = self.spec.clone();
        spec.ca_config.force_rotate = self.force_rotate;
        merge_patch(swarm, json!({ "Spec": spec }));
    }
}
