//! The format of stack files: each key, what it may hold, and the version that introduced it.
use super::{Format, Key, NEWEST, PatternKeys, Schema, Type};

const ANY: Schema = Schema {
    types: &[],
    keys: &[],
    others: &[],
    is_open: true,
    required: &[],
    items: None,
    is_set: false,
    forms: &[],
    format: None,
    words: &[],
    minimum: None,
};

const fn of(types: &'static [Type]) -> Schema {
    Schema { types, ..ANY }
}

const fn one_of(forms: &'static [&'static Schema]) -> Schema {
    Schema { forms, ..ANY }
}

const fn list(items: &'static Schema) -> Schema {
    Schema { types: &[Type::List], items: Some(items), ..ANY }
}

/// A list of unique strings.
const fn set(items: &'static Schema) -> Schema {
    Schema { is_set: true, ..list(items) }
}

/// A map with these keys and no others.
const fn map(keys: &'static [Key]) -> Schema {
    Schema { types: &[Type::Map], keys, is_open: false, ..ANY }
}

/// A map that ignores other keys.
const fn open(keys: &'static [Key]) -> Schema {
    Schema { is_open: true, ..map(keys) }
}

/// A map with arbitrary keys.
const fn named(others: &'static [PatternKeys]) -> Schema {
    Schema { others, ..map(&[]) }
}

const fn key(name: &'static str, schema: &'static Schema) -> Key {
    Key { name, schema, since: 0, until: NEWEST }
}

impl Key {
    /// The first minor version that knows the key.
    const fn since(self, since: u8) -> Key {
        Key { since, ..self }
    }

    const fn until(self, until: u8) -> Key {
        Key { until, ..self }
    }
}

const fn others(fits: fn(&str) -> bool, schema: &'static Schema) -> PatternKeys {
    PatternKeys { fits, schema, since: 0 }
}

/// Extension keys (`x-`), which the client ignores.
const fn extensions(since: u8) -> PatternKeys {
    PatternKeys { fits: |key| key.starts_with("x-"), schema: &ANYTHING, since }
}

fn is_name(key: &str) -> bool {
    !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
}

fn is_given(key: &str) -> bool {
    !key.is_empty()
}

fn is_lower_case(key: &str) -> bool {
    !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_lowercase())
}

static ANYTHING: Schema = ANY;
static NULL: Schema = of(&[Type::Null]);
static BOOLEAN: Schema = of(&[Type::Boolean]);
static INTEGER: Schema = of(&[Type::Integer]);
static NUMBER: Schema = of(&[Type::Number]);
static TEXT: Schema = of(&[Type::Text]);
static TEXT_OR_NULL: Schema = of(&[Type::Text, Type::Null]);
static TEXT_OR_NUMBER: Schema = of(&[Type::Text, Type::Number]);
static NUMBER_OR_TEXT: Schema = of(&[Type::Number, Type::Text]);
static INTEGER_OR_TEXT: Schema = of(&[Type::Integer, Type::Text]);
static TEXT_NUMBER_OR_NULL: Schema = of(&[Type::Text, Type::Number, Type::Null]);
static DURATION: Schema = Schema { format: Some(Format::Duration), ..of(&[Type::Text]) };
static OBJECT: Schema = open(&[]);

static TEXTS: Schema = list(&TEXT);
static TEXT_SET: Schema = set(&TEXT);
static TEXT_OR_TEXTS: Schema = one_of(&[&TEXT, &TEXTS]);
static TEXT_OR_SET: Schema = one_of(&[&TEXT, &TEXT_SET]);
static PAIRS: Schema = named(&[others(is_given, &TEXT_NUMBER_OR_NULL)]);
/// `NAME: value` or `- NAME=value`
static PAIRS_OR_SET: Schema = one_of(&[&PAIRS, &TEXT_SET]);
static OPTIONS: Schema = Schema { others: &[others(is_given, &TEXT_OR_NUMBER)], ..open(&[]) };

pub(super) static FILE: Schema = Schema {
    others: &[extensions(4)],
    ..map(&[
        key("version", &TEXT),
        key("services", &SERVICES),
        key("networks", &NETWORKS),
        key("volumes", &VOLUMES),
        key("secrets", &SECRETS).since(1),
        key("configs", &CONFIGS).since(3),
    ])
};
static SERVICES: Schema = named(&[others(is_name, &SERVICE)]);
static NETWORKS: Schema = Schema { is_open: true, ..named(&[others(is_name, &NETWORK)]) };
static VOLUMES: Schema = named(&[others(is_name, &VOLUME)]);
static SECRETS: Schema = named(&[others(is_name, &SECRET)]);
static CONFIGS: Schema = named(&[others(is_name, &CONFIG)]);

static SERVICE: Schema = Schema {
    others: &[extensions(super::INNER_EXTENSIONS_SINCE)],
    ..map(&[
        key("deploy", &DEPLOY),
        key("build", &BUILD_3_0).until(10),
        key("build", &BUILD).since(11),
        key("cap_add", &TEXT_SET),
        key("cap_drop", &TEXT_SET),
        key("cgroupns_mode", &TEXT).since(9),
        key("cgroup_parent", &TEXT),
        key("command", &TEXT_OR_TEXTS),
        key("configs", &FILE_REFERENCES).since(3),
        key("container_name", &TEXT),
        key("credential_spec", &CREDENTIAL_SPEC).since(3),
        key("depends_on", &TEXT_SET),
        key("devices", &TEXT_SET),
        key("dns", &TEXT_OR_SET),
        key("dns_search", &TEXT_OR_SET),
        key("domainname", &TEXT),
        key("entrypoint", &TEXT_OR_TEXTS),
        key("env_file", &TEXT_OR_SET),
        key("environment", &PAIRS_OR_SET),
        key("expose", &EXPOSE),
        key("external_links", &TEXT_SET),
        key("extra_hosts", &PAIRS_OR_SET),
        key("healthcheck", &HEALTHCHECK),
        key("hostname", &TEXT),
        key("image", &TEXT),
        key("init", &BOOLEAN).since(7),
        key("ipc", &TEXT),
        key("isolation", &TEXT).since(5),
        key("labels", &PAIRS_OR_SET),
        key("links", &TEXT_SET),
        key("logging", &LOGGING),
        key("mac_address", &TEXT),
        key("network_mode", &TEXT),
        key("networks", &SERVICE_NETWORKS),
        key("pid", &TEXT_OR_NULL),
        key("ports", &PORTS_3_0).until(1),
        key("ports", &PORTS).since(2),
        key("privileged", &BOOLEAN),
        key("read_only", &BOOLEAN),
        key("restart", &TEXT),
        key("security_opt", &TEXT_SET),
        key("shm_size", &NUMBER_OR_TEXT),
        key("secrets", &FILE_REFERENCES).since(1),
        key("sysctls", &PAIRS_OR_SET),
        key("stdin_open", &BOOLEAN),
        key("stop_grace_period", &DURATION),
        key("stop_signal", &TEXT),
        key("tmpfs", &TEXT_OR_SET),
        key("tty", &BOOLEAN),
        key("ulimits", &ULIMITS),
        key("oom_score_adj", &INTEGER).since(13),
        key("user", &TEXT),
        key("userns_mode", &TEXT),
        key("volumes", &TEXT_SET).until(1),
        key("volumes", &MOUNTS).since(2),
        key("working_dir", &TEXT),
    ])
};

static BUILD_3_0: Schema = one_of(&[&TEXT, &BUILD_MAP_3_0]);
static BUILD: Schema = one_of(&[&TEXT, &BUILD_MAP]);
static BUILD_MAP_3_0: Schema = map(BUILD_KEYS);
static BUILD_MAP: Schema = open(BUILD_KEYS);
const BUILD_KEYS: &[Key] = &[
    key("context", &TEXT),
    key("dockerfile", &TEXT),
    key("args", &PAIRS_OR_SET),
    key("labels", &PAIRS_OR_SET).since(3),
    key("cache_from", &TEXT_SET).since(2),
    key("network", &TEXT).since(4),
    key("target", &TEXT).since(4),
    key("shm_size", &INTEGER_OR_TEXT).since(5),
    key("extra_hosts", &PAIRS_OR_SET).since(9),
];

static FILE_REFERENCES: Schema = list(&FILE_REFERENCE);
static FILE_REFERENCE: Schema = one_of(&[&TEXT, &FILE_REFERENCE_MAP]);
static FILE_REFERENCE_MAP: Schema = open(&[
    key("source", &TEXT),
    key("target", &TEXT),
    key("uid", &TEXT),
    key("gid", &TEXT),
    key("mode", &NUMBER),
]);

static CREDENTIAL_SPEC: Schema =
    map(&[key("config", &TEXT).since(8), key("file", &TEXT), key("registry", &TEXT)]);

static EXPOSE: Schema = set(&TEXT_OR_NUMBER);

static LOGGING: Schema = map(&[key("driver", &TEXT), key("options", &LOGGING_OPTIONS)]);
static LOGGING_OPTIONS: Schema = Schema { others: &[others(is_given, &TEXT_NUMBER_OR_NULL)], ..open(&[]) };

static SERVICE_NETWORKS: Schema = one_of(&[&TEXT_SET, &SERVICE_NETWORK_MAP]);
static SERVICE_NETWORK_MAP: Schema = named(&[others(is_name, &SERVICE_NETWORK_OR_NULL)]);
static SERVICE_NETWORK_OR_NULL: Schema = one_of(&[&SERVICE_NETWORK, &NULL]);
static SERVICE_NETWORK: Schema = map(&[
    key("aliases", &TEXT_SET),
    key("driver_opts", &OPTIONS).since(13),
    key("ipv4_address", &TEXT),
    key("ipv6_address", &TEXT),
]);

static PORTS_3_0: Schema = set(&PORT_3_0);
static PORT_3_0: Schema = Schema { format: Some(Format::Ports), ..of(&[Type::Text, Type::Number]) };
static PORTS: Schema = set(&PORT);
static PORT: Schema = one_of(&[&PORT_NUMBER, &PORT_TEXT, &PORT_MAP]);
static PORT_NUMBER: Schema = Schema { format: Some(Format::Ports), ..of(&[Type::Number]) };
static PORT_TEXT: Schema = Schema { format: Some(Format::Ports), ..of(&[Type::Text]) };
static PORT_MAP: Schema =
    map(&[key("mode", &TEXT), key("target", &INTEGER), key("published", &INTEGER), key("protocol", &TEXT)]);

static ULIMITS: Schema = Schema { is_open: true, ..named(&[others(is_lower_case, &ULIMIT)]) };
static ULIMIT: Schema = one_of(&[&INTEGER, &ULIMIT_MAP]);
static ULIMIT_MAP: Schema =
    Schema { required: &["soft", "hard"], ..map(&[key("hard", &INTEGER), key("soft", &INTEGER)]) };

static MOUNTS: Schema = list(&MOUNT);
static MOUNT: Schema = one_of(&[&TEXT, &MOUNT_MAP]);
static MOUNT_MAP: Schema = Schema {
    required: &["type"],
    ..map(&[
        key("type", &TEXT),
        key("source", &TEXT),
        key("target", &TEXT),
        key("read_only", &BOOLEAN),
        key("consistency", &TEXT),
        key("bind", &BIND),
        key("volume", &VOLUME_OPTIONS),
        key("tmpfs", &TMPFS).since(6),
    ])
};
static BIND: Schema = open(&[key("propagation", &TEXT)]);
static VOLUME_OPTIONS: Schema = open(&[key("nocopy", &BOOLEAN)]);
static TMPFS: Schema = open(&[key("size", &NOT_NEGATIVE)]);
static NOT_NEGATIVE: Schema = Schema { minimum: Some(0), ..of(&[Type::Integer]) };

static HEALTHCHECK: Schema = map(&[
    key("disable", &BOOLEAN),
    key("interval", &TEXT).until(3),
    key("interval", &DURATION).since(4),
    key("retries", &NUMBER),
    key("test", &TEXT_OR_TEXTS),
    key("timeout", &TEXT).until(3),
    key("timeout", &DURATION).since(4),
    key("start_period", &DURATION).since(4),
    key("start_interval", &DURATION).since(12),
]);

static DEPLOY: Schema = Schema {
    types: &[Type::Map, Type::Null],
    ..map(&[
        key("mode", &TEXT),
        key("endpoint_mode", &TEXT).since(2),
        key("replicas", &INTEGER),
        key("labels", &PAIRS_OR_SET),
        key("rollback_config", &UPDATE_CONFIG).since(7),
        key("update_config", &UPDATE_CONFIG),
        key("resources", &RESOURCES),
        key("restart_policy", &RESTART_POLICY),
        key("placement", &PLACEMENT),
    ])
};
static UPDATE_CONFIG: Schema = map(&[
    key("parallelism", &INTEGER),
    key("delay", &DURATION),
    key("failure_action", &TEXT),
    key("monitor", &DURATION),
    key("max_failure_ratio", &NUMBER),
    key("order", &ORDER).since(4),
]);
static ORDER: Schema = Schema { words: &["start-first", "stop-first"], ..of(&[Type::Text]) };
static RESOURCES: Schema = map(&[key("limits", &LIMITS), key("reservations", &RESERVATIONS)]);
static LIMITS: Schema = map(&[key("cpus", &TEXT), key("memory", &TEXT), key("pids", &INTEGER).since(9)]);
static RESERVATIONS: Schema =
    map(&[key("cpus", &TEXT), key("memory", &TEXT), key("generic_resources", &GENERIC_RESOURCES).since(5)]);
static GENERIC_RESOURCES: Schema = list(&GENERIC_RESOURCE);
static GENERIC_RESOURCE: Schema = map(&[key("discrete_resource_spec", &DISCRETE_RESOURCE)]);
static DISCRETE_RESOURCE: Schema = map(&[key("kind", &TEXT), key("value", &NUMBER)]);
static RESTART_POLICY: Schema = map(&[
    key("condition", &TEXT),
    key("delay", &DURATION),
    key("max_attempts", &INTEGER),
    key("window", &DURATION),
]);
static PLACEMENT: Schema = map(&[
    key("constraints", &TEXTS),
    key("preferences", &PREFERENCES).since(3),
    key("max_replicas_per_node", &INTEGER).since(8),
]);
static PREFERENCES: Schema = list(&PREFERENCE);
static PREFERENCE: Schema = map(&[key("spread", &TEXT)]);

static NETWORK: Schema = Schema {
    types: &[Type::Map, Type::Null],
    others: &[extensions(super::INNER_EXTENSIONS_SINCE)],
    ..map(&[
        key("name", &TEXT).since(5),
        key("driver", &TEXT),
        key("driver_opts", &OPTIONS),
        key("ipam", &IPAM),
        key("external", &EXTERNAL),
        key("internal", &BOOLEAN),
        key("attachable", &BOOLEAN).since(2),
        key("labels", &PAIRS_OR_SET),
    ])
};
static IPAM: Schema = map(&[key("driver", &TEXT), key("config", &IPAM_POOLS)]);
static IPAM_POOLS: Schema = list(&IPAM_POOL);
static IPAM_POOL: Schema = map(&[key("subnet", &TEXT)]);
static EXTERNAL: Schema = Schema { types: &[Type::Boolean, Type::Map], ..map(&[key("name", &TEXT)]) };

static VOLUME: Schema = Schema {
    types: &[Type::Map, Type::Null],
    others: &[extensions(super::INNER_EXTENSIONS_SINCE)],
    ..map(&[
        key("name", &TEXT).since(4),
        key("driver", &TEXT),
        key("driver_opts", &OPTIONS),
        key("external", &EXTERNAL),
        key("labels", &PAIRS_OR_SET),
        key("x-cluster-spec", &CLUSTER_SPEC).since(10),
    ])
};
static CLUSTER_SPEC: Schema = open(&[
    key("group", &TEXT),
    key("access_mode", &ACCESS_MODE),
    key("accessibility_requirements", &TOPOLOGY_REQUIREMENT),
    key("capacity_range", &CAPACITY_RANGE),
    key("availability", &TEXT),
]);
static ACCESS_MODE: Schema = open(&[
    key("scope", &TEXT),
    key("sharing", &TEXT),
    key("block_volume", &OBJECT),
    key("mount_volume", &MOUNT_VOLUME),
]);
static MOUNT_VOLUME: Schema = open(&[key("fs_type", &TEXT), key("mount_flags", &TEXTS)]);
static TOPOLOGY_REQUIREMENT: Schema = open(&[key("requisite", &TOPOLOGIES), key("preferred", &TOPOLOGIES)]);
static TOPOLOGIES: Schema = list(&TOPOLOGY);
static TOPOLOGY: Schema = open(&[key("segments", &PAIRS_OR_SET)]);
static CAPACITY_RANGE: Schema = open(&[key("required_bytes", &TEXT), key("limit_bytes", &TEXT)]);

static SECRET: Schema = Schema {
    others: &[extensions(super::INNER_EXTENSIONS_SINCE)],
    ..map(&[
        key("name", &TEXT).since(5),
        key("file", &TEXT),
        key("external", &OPEN_EXTERNAL),
        key("labels", &PAIRS_OR_SET),
        key("driver", &TEXT).since(8),
        key("driver_opts", &OPTIONS).since(8),
        key("template_driver", &TEXT).since(8),
    ])
};
static OPEN_EXTERNAL: Schema = Schema { types: &[Type::Boolean, Type::Map], ..open(&[key("name", &TEXT)]) };

static CONFIG: Schema = Schema {
    others: &[extensions(super::INNER_EXTENSIONS_SINCE)],
    ..map(&[
        key("name", &TEXT).since(5),
        key("file", &TEXT),
        key("external", &OPEN_EXTERNAL),
        key("labels", &PAIRS_OR_SET),
        key("template_driver", &TEXT).since(8),
    ])
};
