//! Keys that a table does not have, but whose meaning is clear: they ask for something that is not simulated, or that is
//! written elsewhere.
use crate::docker::not_simulated::NotSimulated;

/// Words, and how to write what they mean.
const ELSEWHERE: &[(&[&str], &str)] = &[
    (
        &[
            "oom",
            "oom_kill",
            "oom_killed",
            "out_of_memory",
            "memory",
            "mem_limit",
            "memory_limit",
            "memory_leak",
            "leak",
        ],
        "a program's use of memory is `memory` under `images`, its limit is `--limit-memory`, and a host's memory is `memory` \
         of that host",
    ),
    (
        &["disk_full", "full_disk", "fill_disk", "no_space", "enospc"],
        "a full disk is an entry of the timeline: `{ at: 30s, fault: { disk_full: HOST, for: 60s } }`",
    ),
    (
        &["depends_on", "depends", "dependencies", "requires", "wait_for", "needs"],
        "Swarm starts services in no order; say what a program needs with `needs: [\"db:5432\"]` under `images`",
    ),
    (
        &["volume", "volumes", "mount", "mounts"],
        "a service gets a volume with `--mount` or in its stack file; where a program keeps its data is \
         `data: { paths: [...] }` under `images`",
    ),
    (
        &[
            "token",
            "token_expires",
            "credentials",
            "credentials_expire",
            "expire",
            "expires",
            "registry_auth",
            "token_lasts",
        ],
        "credentials of a registry expire with `token_lasts: 12h` under `images`, for services with `--with-registry-auth`",
    ),
    (
        &["data_path_port", "vxlan_port", "default_addr_pool", "address_pool", "addr_pool", "subnet_size"],
        "`data_path_port`, `default_addr_pool` and `default_addr_pool_mask_length` are under `cluster.settings`, or flags of \
         `swarm init`",
    ),
    (
        &["esp", "ipsec", "encrypted"],
        "`network create --opt encrypted` encrypts a network, and `fault: { block: [w1, all], port: esp }` drops its packets",
    ),
];

/// The hint for a key that asks for something which is not simulated or is written elsewhere. `known` are the keys of its table.
pub(super) fn help(key: &str, known: &[&str]) -> Option<String> {
    let key = key.replace('-', "_");
    if known.contains(&key.as_str()) {
        return None;
    }
    // A version is that of an engine in the table of a host.
    let key = if key == "version" && known.contains(&"engine_labels") { "engine_version" } else { &key };
    let elsewhere =
        || ELSEWHERE.iter().find(|(words, _)| words.contains(&key)).map(|(_, help)| (*help).to_owned());
    NotSimulated::named(key).map(NotSimulated::help).or_else(elsewhere)
}
