//! The cluster on which a recorded variant is replayed: one scenario for each topic and variant.
//!
//! Where a scenario file cannot say what was done, the variant is not compared, and the report says why.
mod containers;
mod hosts;
mod managers;
mod services;

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::recording::EngineRecording;

/// When the action happens, unless a plan says otherwise. Services have long been running by then.
const ACTION_MS: i64 = 60_000;

/// What is compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Measure {
    /// The life of each task, and the final table.
    #[default]
    Tasks,
    /// The life of each task, the final table, and what the docker client prints.
    TasksAndClient,
    /// How many tasks a service created, and how many of them have completed.
    Job,
    /// How many updates replaced the tasks.
    Replacements,
    /// What the docker client prints, without the tasks.
    Client,
}

/// A scenario that repeats a recorded run.
#[derive(Clone, Debug, Default)]
pub(super) struct Plan {
    /// The file, as JSON, without seed and end.
    pub(super) scenario: Value,
    pub(super) action_ms: i64,
    pub(super) measure: Measure,
    /// What each service stands for, so that those of other runs can be compared with it. Without an entry, that is its
    /// name.
    pub(super) roles: BTreeMap<String, String>,
    /// Services that cannot be simulated, with the reasons.
    pub(super) left_out: BTreeMap<String, String>,
    /// True if the leader at the action must have led before. Which manager wins an election cannot be chosen.
    pub(super) leads_again: bool,
    /// How long to watch, if the recording does not say.
    pub(super) watched_ms: Option<i64>,
    /// A name in texts that stands for another one in the recording.
    pub(super) renamed: Option<(String, String)>,
}

/// The plans for a run. One is enough: they differ in what the run itself decides. An error is the reason why the run
/// cannot be replayed.
pub(super) fn plans(recording: &EngineRecording) -> Result<Vec<Plan>, String> {
    let as_list = |plan: Result<Plan, String>| plan.map(|plan| vec![plan]);
    match recording.topic.as_str() {
        "a-power-loss" => as_list(hosts::power_loss(recording)),
        "b-orderly-stop" => as_list(hosts::orderly_stop(recording)),
        "c-engine-killed" => as_list(hosts::engine_killed(recording)),
        "d-container-by-hand" => as_list(containers::by_hand(recording)),
        "e-cannot-start" => as_list(containers::cannot_start(recording)),
        "f-mesh-to-host-port" => as_list(services::mesh_to_host_port(recording)),
        "g-env-add" => as_list(services::env_add(recording)),
        "h-health" => as_list(containers::health(recording)),
        "j-leader-lost-while-starting" => as_list(managers::lost_while_starting(recording)),
        "k-job-second-time-leader" => managers::second_time_leader(recording),
        "m-frozen-host" => as_list(hosts::frozen(recording)),
        "m-live-restore" => as_list(hosts::live_restore(recording)),
        _ => Err("unknown topic".to_owned()),
    }
}

/// A variant, or a part of one, that no plan knows.
fn unknown(text: &str) -> String {
    format!("unknown variant: {text}")
}

/// The number between two texts: `ends after 3 s` has 3 between `ends after ` and ` s`.
fn number(text: &str, before: &str, after: &str) -> Option<u64> {
    text.strip_prefix(before)?.strip_suffix(after)?.parse().ok()
}

/// A scenario file that is being written.
#[derive(Debug, Default)]
struct File {
    managers: Vec<String>,
    workers: Vec<String>,
    images: Map<String, Value>,
    settings: Map<String, Value>,
    /// What hosts have besides their names.
    hosts: BTreeMap<String, Value>,
    /// Entries with their times in milliseconds.
    timeline: Vec<(i64, Value)>,
    action_ms: Option<i64>,
    /// What the plan has besides its file.
    plan: Plan,
}

impl File {
    /// The hosts of a recording.
    fn new(recording: &EngineRecording) -> Self {
        let managers = recording.managers();
        let workers = recording.hosts().into_iter().filter(|host| !managers.contains(host)).collect();
        File { managers: managers.into_iter().collect(), workers, ..File::default() }
    }

    fn image(&mut self, name: &str, behaviour: Value) {
        self.images.insert(name.to_owned(), behaviour);
    }

    fn docker(&mut self, at: i64, line: &str) {
        self.timeline.push((at, json!({ "docker": literal(line) })));
    }

    fn fault(&mut self, at: i64, fault: Value) {
        self.timeline.push((at, json!({ "fault": fault })));
    }

    fn finish(mut self) -> Plan {
        self.timeline.sort_by_key(|(at, _)| *at);
        let timeline: Vec<Value> = self
            .timeline
            .into_iter()
            .map(|(at, mut entry)| {
                entry["at"] = json!(format!("{at}ms"));
                entry
            })
            .collect();
        let host = |name: &String| {
            let mut host = self.hosts.get(name).cloned().unwrap_or_else(|| json!({}));
            host["name"] = json!(name);
            host
        };
        let managers: Vec<Value> = self.managers.iter().map(host).collect();
        let workers: Vec<Value> = self.workers.iter().map(host).collect();
        let scenario = json!({
            "name": "recorded",
            "cluster": { "managers": managers, "workers": workers, "settings": self.settings },
            "images": self.images,
            "timeline": timeline,
        });
        Plan { scenario, action_ms: self.action_ms.unwrap_or(ACTION_MS), ..self.plan }
    }
}

/// A text in which a dollar sign is not a parameter.
fn literal(text: &str) -> String {
    text.replace('$', "$$")
}
