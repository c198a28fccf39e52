//! Other words for keys. A word that needs another value than its key has a recipe instead.
use crate::file::{
    BoundsFile, ClusterFile, ClusterStateFile, EntryFile, ExitFile, ExpectationFile, FaultFile, FromNode,
    HealthFile, HostFile, ImageFile, ProcessFile, ScenarioFile, ServerFile, SettingsFile, Shape, TableShape,
    TrafficFile,
};

/// Keys, each with its synonyms separated by spaces.
type Synonyms = &'static [(&'static str, &'static str)];

/// The key among `keys` of a table that is this word, or has it as a synonym.
pub(super) fn key_for(word: &str, table: &TableShape, keys: &[&'static str]) -> Option<&'static str> {
    if let Some(key) = keys.iter().find(|key| **key == word) {
        return Some(key);
    }
    let own = BY_TABLE.iter().find(|(shape, _)| table.is(*shape)).map(|(_, synonyms)| *synonyms);
    for (key, words) in own.unwrap_or_default().iter().chain(EVERYWHERE) {
        if keys.contains(key) && words.split(' ').any(|synonym| synonym == word) {
            return Some(key);
        }
    }
    None
}

const EVERYWHERE: Synonyms =
    &[("for", "duration lasts length"), ("at", "time when after"), ("to", "target url service")];

const BY_TABLE: &[(Shape, Synonyms)] = &[
    (ScenarioFile::SHAPE, SCENARIO),
    (ClusterFile::SHAPE, &[("managers", "masters manager_count"), ("workers", "agents worker_count")]),
    (SettingsFile::SHAPE, SETTINGS),
    (HostFile::SHAPE, HOST),
    (ImageFile::SHAPE, IMAGE),
    (ExitFile::SHAPE, &[("code", "exit_code status"), ("after", "in delay")]),
    (HealthFile::SHAPE, HEALTH),
    (ServerFile::SHAPE, SERVER),
    (EntryFile::SHAPE, ENTRY),
    (FaultFile::SHAPE, FAULT),
    (TrafficFile::SHAPE, TRAFFIC),
    (ProcessFile::SHAPE, &[("between", "mtbf every interval"), ("repair", "mttr for duration")]),
    (ExpectationFile::SHAPE, EXPECTATION),
    (ClusterStateFile::SHAPE, &[("ready", "nodes ready_nodes nodes_ready")]),
    (BoundsFile::SHAPE, &[("min", "at_least minimum gte"), ("max", "at_most maximum lte")]),
];

const SCENARIO: Synonyms = &[
    ("name", "title scenario"),
    ("about", "description summary comment"),
    ("params", "parameters variables vars"),
    ("cluster", "swarm topology"),
    ("timeline", "events steps actions"),
    ("until", "duration end length run_for timeout"),
    ("expect", "expectations assert asserts assertions checks verify"),
];

const SETTINGS: Synonyms = &[
    ("heartbeat", "dispatcher_heartbeat heartbeat_period heartbeat_interval"),
    ("history", "task_history task_history_limit"),
    ("scheduler", "strategy"),
];

const HOST: Synonyms = &[
    ("name", "id host node"),
    ("zone", "az region site datacenter dc availability_zone"),
    ("labels", "node_labels tags"),
    ("cpus", "cores vcpus"),
    ("memory", "ram mem"),
    ("ip", "address addr ip_address advertise_addr"),
    ("swarm", "joined member in_swarm"),
];

const IMAGE: Synonyms = &[
    ("pull", "pull_time pull_takes pull_duration"),
    ("stop", "stop_time stop_delay shutdown shutdown_time"),
    ("ignores_stop", "ignore_sigterm ignores_sigterm"),
    ("health", "healthcheck health_check"),
    ("missing", "not_found pull_fails"),
    ("private", "auth needs_auth"),
];

const HEALTH: Synonyms = &[("after", "healthy_after passes_after"), ("until", "unhealthy_after fails_after")];

const SERVER: Synonyms = &[
    ("ports", "port"),
    ("listens_after", "startup startup_time startup_delay start_time start_delay starts_after ready_after"),
    ("takes", "latency response_time"),
    ("at_once", "concurrency threads max_connections"),
    ("errors", "error_rate failure_rate"),
];

const ENTRY: Synonyms = &[
    ("docker", "command commands cmd run exec"),
    ("script", "shell sh bash"),
    ("fault", "faults failure inject chaos repair"),
    ("traffic", "load requests"),
    ("on", "node host machine manager from where"),
    ("id", "name"),
    ("input", "stdin"),
    ("every", "interval"),
];

const FAULT: Synonyms = &[
    ("crash", "power_off poweroff power_loss fail down outage node_down kill_node crash_node node_failure"),
    ("reboot", "reboot_node restart_node restart_host"),
    ("shutdown", "halt shut_down stop_node"),
    ("stop", "stop_docker stop_daemon stop_engine restart_docker restart_daemon restart_engine"),
    ("kill", "kill_docker kill_daemon kill_engine"),
    ("freeze", "pause suspend hang stall"),
    ("lose_disk", "wipe wipe_disk disk_failure destroy"),
    ("disk_full", "full_disk fill_disk no_space enospc"),
    ("slow_disk", "disk_latency disk_slow"),
    ("cut", "partition network_partition disconnect isolate split netsplit unplug"),
    ("block", "firewall iptables ufw close close_port close_ports block_port block_ports deny"),
    ("slow", "latency delay lag slow_network"),
    ("loss", "packet_loss drop flaky"),
    ("kill_task", "kill_container crash_container crash_task"),
    ("stop_task", "stop_container"),
    ("restart_task", "restart_container"),
    ("registry", "registry_down registry_outage"),
    ("restart", "start boot power_on recover restore revive up"),
    ("thaw", "unfreeze unpause resume"),
    ("heal", "reconnect unblock uncut"),
    ("by", "latency delay"),
    ("rate", "percent percentage probability"),
    ("port", "ports"),
    ("one_way", "asymmetric"),
    ("is", "state status"),
    ("ip", "address new_ip"),
    ("for", "downtime down_for back_after recover_after"),
];

const TRAFFIC: Synonyms = &[
    ("name", "id"),
    ("through", "via on node nodes hosts entry"),
    ("users", "concurrency"),
    ("retries", "retry"),
];

const EXPECTATION: Synonyms = &[
    ("by", "within"),
    ("always", "during throughout"),
    ("node", "host on"),
    ("running", "count running_tasks"),
    ("update", "update_state update_status"),
    ("availability", "uptime success_rate"),
    ("manager", "manager_status reachability"),
    ("desired", "desired_state"),
    ("error", "message"),
    ("prints", "output stdout contains"),
    ("succeeds", "success"),
    ("sent", "requests total"),
    ("ok", "succeeded successful answered"),
    ("failed", "errors failures lost dropped"),
    ("retried", "retries"),
    ("p50", "median"),
    ("because", "note comment description reason why"),
];
