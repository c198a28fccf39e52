//! Keys that no renaming can fix, but whose meaning is clear: they ask for something that is written in another way, or that is
//! not simulated.
use crate::docker::not_simulated::NotSimulated;
use crate::file::{
    ClusterFile, ClusterStateFile, EntryFile, ExpectationFile, FaultFile, FromNode, HealthFile, HostFile,
    ImageFile, ScenarioFile, ServerFile, SettingsFile, Shape, TableShape, TrafficFile, is_name,
};
use crate::units;

/// How to write what some words ask for.
struct Recipe {
    /// The tables in which the words have this meaning. Empty for all tables.
    tables: &'static [Shape],
    /// The words, separated by spaces.
    words: &'static str,
    /// The hint. The author's own value replaces a name or a duration in angle brackets.
    help: &'static str,
}

/// The hint for a word that is used as a key of this table, with this value.
pub(super) fn help(word: &str, value: &str, table: &TableShape) -> Option<String> {
    for recipe in RECIPES {
        let applies = recipe.tables.is_empty() || recipe.tables.iter().any(|shape| table.is(*shape));
        if applies && recipe.words.split(' ').any(|known| known == word) {
            return Some(with_value(recipe.help, value));
        }
    }
    let word = if word == "version" && table.is(HOST) { "engine_version" } else { word };
    NotSimulated::named(word).map(NotSimulated::help)
}

/// A hint with `value` in place of the example in angle brackets, if both are names or both are durations.
fn with_value(help: &str, value: &str) -> String {
    let Some(example) = help.split(['<', '>']).nth(1) else { return help.to_owned() };
    let fits = if is_name(example) { is_name(value) } else { units::duration(value).is_ok() };
    help.replace(&format!("<{example}>"), if fits { value } else { example })
}

const SCENARIO: Shape = ScenarioFile::SHAPE;
const CLUSTER: Shape = ClusterFile::SHAPE;
const SETTINGS: Shape = SettingsFile::SHAPE;
const HOST: Shape = HostFile::SHAPE;
const IMAGE: Shape = ImageFile::SHAPE;
const HEALTH: Shape = HealthFile::SHAPE;
const SERVER: Shape = ServerFile::SHAPE;
const ENTRY: Shape = EntryFile::SHAPE;
const FAULT: Shape = FaultFile::SHAPE;
const TRAFFIC: Shape = TrafficFile::SHAPE;
const EXPECTATION: Shape = ExpectationFile::SHAPE;
const CLUSTER_STATE: Shape = ClusterStateFile::SHAPE;

const RECIPES: &[Recipe] = &[
    Recipe {
        tables: &[SCENARIO, CLUSTER],
        words: "nodes hosts machines servers size",
        help: "hosts are listed by role, as a number or by name: `cluster: { managers: 3, workers: [w1, w2] }`",
    },
    Recipe {
        tables: &[SCENARIO],
        words: "services service docker commands",
        help: "services are created in the `timeline`: `{ at: 0s, docker: service create --name api nginx }`",
    },
    Recipe {
        tables: &[SCENARIO, ENTRY],
        words: "stack stacks compose deploy",
        help: "a stack file is deployed in the `timeline`: `{ at: 0s, docker: stack deploy -c shop.yml shop }`",
    },
    Recipe {
        tables: &[SCENARIO],
        words: "fault faults chaos",
        help: "a fault is an entry of the `timeline`: `{ at: 30s, fault: { crash: worker-1 } }`",
    },
    Recipe {
        tables: &[SCENARIO],
        words: "traffic load",
        help: "traffic is an entry of the `timeline`: \
               `{ at: 30s, traffic: { name: visitors, to: \"web:8080\", through: all, rate: 10/s, for: 60s } }`",
    },
    Recipe {
        tables: &[SCENARIO],
        words: "version apiversion kind",
        help: "remove it: scenario files have no such header",
    },
    Recipe {
        tables: &[SCENARIO, CLUSTER],
        words: "zone zones labels cpus resources platform",
        help: "each host has its own: `workers: [{ name: w1, zone: az1, labels: { disk: ssd }, cpus: 2 }]`",
    },
    Recipe {
        tables: &[CLUSTER, SETTINGS],
        words: "autolock",
        help: "turn it on in the `timeline`: `{ at: 0s, docker: swarm update --autolock=true }`",
    },
    Recipe {
        tables: &[HOST],
        words: "arch architecture",
        help: "it is a part of the platform: write `platform: linux/<arm64>`",
    },
    Recipe {
        tables: &[HOST],
        words: "os",
        help: "it is a part of the platform: write `platform: <windows>/amd64`",
    },
    Recipe {
        tables: &[HOST],
        words: "role manager worker",
        help: "remove it: the role of a host is the list that it is in, `managers` or `workers`",
    },
    Recipe {
        tables: &[HOST],
        words: "count",
        help: "remove it: list each host by name, or give only their number, as in `workers: 3`",
    },
    Recipe {
        tables: &[HOST],
        words: "gpu gpus",
        help: "it is a user-defined resource, such as `generic: { gpu: 2 }`",
    },
    Recipe { tables: &[HOST], words: "drain drained", help: "write `availability: drain`" },
    Recipe {
        tables: &[IMAGE, SERVER],
        words: "crash crashes crash_after crashes_after crash_loop fails fail_after fails_after dies_after exit_code",
        help: "a program that crashes has `exit: { code: 1, after: <30s> }`, directly under its image",
    },
    Recipe {
        tables: &[IMAGE, SERVER],
        words: "exits exit_after exits_after ends_after runs_for lifetime",
        help: "a program that ends by itself has `exit: { code: 0, after: <30s> }`, directly under its image",
    },
    Recipe {
        tables: &[IMAGE, SERVER],
        words: "stop_after stops_after",
        help: "directly under the image, `stop: <30s>` is the time from the stop signal until the program ends, and with \
               `exit: { code: 0, after: <30s> }` it ends by itself",
    },
    Recipe {
        tables: &[IMAGE, SERVER, HEALTH],
        words: "healthy unhealthy failing fails passes",
        help: "directly under the image, `health: { after: 10s, until: 60s }` says when its health checks pass",
    },
    Recipe {
        tables: &[HEALTH],
        words: "test cmd command",
        help: "remove it: a service gets the command with `--health-cmd` or in its stack file, and `after` and `until` say \
               when it passes",
    },
    Recipe {
        tables: &[IMAGE],
        words: "exists available",
        help: "if the registry does not have the image, write `missing: true`",
    },
    Recipe { tables: &[IMAGE], words: "arch architecture", help: "write `platforms: [linux/<arm64>]`" },
    Recipe {
        tables: &[IMAGE],
        words: "replicas env environment command restart restart_policy constraints networks deploy",
        help: "remove it: it belongs to a service, as a flag of `service create` or in a stack file",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "join add_node add_worker add_manager",
        help: "list the host under `managers` or `workers` as `{ name: <worker-4>, swarm: false }`, and let it join with \
               `{ at: 30s, on: <worker-4>, docker: \"swarm join --token worker-token manager-1:2377\" }`, or with \
               `manager-token`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "leave remove_node",
        help: "this is a docker command: `{ at: 30s, on: <worker-1>, docker: swarm leave }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "drain maintenance",
        help: "this is a docker command: `{ at: 30s, docker: node update --availability drain <worker-1> }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "promote",
        help: "this is a docker command: `{ at: 30s, docker: node promote <worker-1> }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "demote",
        help: "this is a docker command: `{ at: 30s, docker: node demote <manager-1> }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "scale",
        help: "this is a docker command: `{ at: 30s, docker: service scale <web>=5 }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "update",
        help: "this is a docker command: `{ at: 30s, docker: \"service update --image nginx:1.28 <web>\" }`",
    },
    Recipe {
        tables: &[ENTRY, FAULT],
        words: "rollback",
        help: "this is a docker command: `{ at: 30s, docker: service rollback <web> }`",
    },
    Recipe {
        tables: &[ENTRY],
        words: "wait sleep",
        help: "time passes by itself: give the next entry a later `at`",
    },
    Recipe {
        tables: &[ENTRY],
        words: "expect assert verify",
        help: "expectations are a list at the top level: `expect: [{ at: 60s, service: web, running: 3 }]`",
    },
    Recipe {
        tables: &[ENTRY],
        words: "comment description",
        help: "remove it: a comment begins with `#`, and a remark for the story is an entry such as \
               `{ at: 30s, note: Lunch }`",
    },
    Recipe {
        tables: &[ENTRY],
        words: "node nodes host hosts target",
        help: "a command runs `on` one host, traffic goes `through` hosts, and a fault has its target as its value: \
               `fault: { crash: <worker-1> }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "node nodes host hosts target on",
        help: "the kind of a fault is a key, and its target is the value: `fault: { crash: <worker-1> }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "task container service",
        help: "the kind of a fault is a key, and its target is the value: `fault: { kill_task: web.1 }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "between from to",
        help: "a fault of the network has a list of two sides: `fault: { cut: [worker-1, all] }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "quorum lose_quorum",
        help: "the quorum is lost with half of the managers or more: `fault: { crash: [manager-1, manager-2] }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "unhealthy health exit crash_loop",
        help: "the behaviour of a program belongs to its image: `images: { nginx: { exit: { code: 1, after: 30s } } }` or \
               `images: { nginx: { health: { until: 30s } } }`",
    },
    Recipe {
        tables: &[FAULT],
        words: "protocol",
        help: "remove it: `block` closes a port for TCP and UDP, and `gossip_loss` drops only the gossip over UDP",
    },
    Recipe {
        tables: &[FAULT, TRAFFIC],
        words: "until end",
        help: "say how long it lasts, such as `for: 30s`",
    },
    Recipe {
        tables: &[TRAFFIC],
        words: "rps qps requests_per_second",
        help: "a rate has a unit, such as `rate: 10/s`",
    },
    Recipe { tables: &[TRAFFIC], words: "port", help: "the port follows the service: `to: \"web:8080\"`" },
    Recipe {
        tables: &[EXPECTATION, CLUSTER_STATE],
        words: "quorum has_quorum has_leader",
        help: "a swarm without a quorum has no leader: `{ at: 60s, cluster: { leader: none } }` expects that, and \
               `{ never: [50s, 60s], cluster: { leader: none } }` the opposite",
    },
    Recipe {
        tables: &[EXPECTATION, CLUSTER_STATE],
        words: "managers reachable unreachable role is_leader",
        help: "each manager has its own status: `{ at: 60s, node: manager-2, manager: Reachable }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "leader",
        help: "the leader is a condition of the cluster: `{ at: 60s, cluster: { leader: <manager-1> } }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "restarts restarted restart_count replaced rescheduled",
        help: "each restart adds a task, up to the history limit, so three replicas without a restart are \
               `{ at: 60s, service: web, tasks: 3 }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "image version tag",
        help: "run `{ at: 60s, id: list, docker: service ls }` in the `timeline` and expect \
               `{ command: list, prints: \"<nginx:1.28>\" }`, or expect `{ at: 60s, service: web, update: completed }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "healthy unhealthy health converged",
        help: "a task with a health check only runs while it is healthy: `{ at: 60s, service: web, running: 3 }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "up down ready",
        help: "expect `{ at: 60s, node: worker-1, status: Down }`, `{ at: 60s, service: web, running: 3 }` or \
               `{ at: 60s, cluster: { ready: 3 } }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "on host nodes placement spread runs_on per_node",
        help: "expect where a task is, `{ at: 60s, task: web.1, node: worker-1 }`, or how many a node has, \
               `{ at: 60s, node: worker-1, running: 2 }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "rollback rolled_back updated paused",
        help: "expect the state of the update, such as `{ at: 60s, service: web, update: rollback_completed }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "errors failures lost requests",
        help: "requests are counted by traffic source: `{ traffic: users, failed: 0 }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "latency response_time",
        help: "name a percentile of a traffic source: `{ traffic: users, p99: <200ms> }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "exit exit_code",
        help: "expect `{ command: create, succeeds: true }` of the command with this `id`, or \
               `{ sometimes: [0s, 60s], task: web.1, state: Failed }` of a task",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "from to until for",
        help: "a period is a list of two times: `{ always: [30s, 60s], service: web, running: 3 }`",
    },
    Recipe {
        tables: &[EXPECTATION],
        words: "min at_least at_most min_running",
        help: "bounds are the value of a condition: `{ at: 60s, service: web, running: { min: 2 } }`",
    },
    Recipe {
        tables: &[],
        words: "oom oom_kill oom_killed out_of_memory memory mem_limit memory_limit memory_leak leak",
        help: "a program's use of memory is `memory: { start: 200M, grows: 10M/s }` under its image in `images`, its limit \
               is `--limit-memory`, and a host's memory is `memory` of that host",
    },
    Recipe {
        tables: &[],
        words: "disk_full full_disk fill_disk no_space enospc",
        help: "a full disk is an entry of the timeline: `{ at: 30s, fault: { disk_full: <worker-1>, for: 60s } }`",
    },
    Recipe {
        tables: &[],
        words: "depends_on depends dependencies requires wait_for needs",
        help: "Swarm starts services in no order; say what a program needs with `needs: [\"db:5432\"]` under `images`",
    },
    Recipe {
        tables: &[],
        words: "volume volumes mount mounts",
        help: "a service gets a volume with `--mount` or in its stack file; where a program keeps its data is \
               `data: { paths: [/data] }` under `images`",
    },
    Recipe {
        tables: &[],
        words: "token token_expires credentials credentials_expire expire expires registry_auth token_lasts",
        help: "credentials of a registry expire with `token_lasts: 12h` under `images`, for services with \
               `--with-registry-auth`",
    },
    Recipe {
        tables: &[],
        words: "data_path_port vxlan_port default_addr_pool address_pool addr_pool subnet_size",
        help: "`data_path_port`, `default_addr_pool` and `default_addr_pool_mask_length` are under `cluster.settings`, or \
               flags of `swarm init`",
    },
    Recipe {
        tables: &[],
        words: "esp ipsec encrypted",
        help: "`network create --opt encrypted` encrypts a network, and `fault: { block: [worker-1, all], port: esp }` \
               drops its packets",
    },
];
