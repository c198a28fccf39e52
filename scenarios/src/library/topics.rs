//! The index of the library. The order is one for reading: the simplest scenario of a topic comes first.

/// Scenarios of the library that are about the same part of Swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Topic {
    /// A heading, such as `Rolling updates and rollbacks`.
    pub title: &'static str,
    /// The names of its scenarios.
    pub scenarios: &'static [&'static str],
}

/// The scenarios with failure processes.
pub(super) const LONG_RUNS: &[&str] = &["year-of-failures", "three-or-five-managers", "one-or-three-zones"];

/// All topics. Every scenario of the library is in exactly one.
pub const TOPICS: &[Topic] = &[
    Topic {
        title: "First steps",
        scenarios: &[
            "hello-scale-remove",
            "kill-a-container",
            "worker-failure",
            "one-node-swarm",
            "three-node-lab",
        ],
    },
    Topic {
        title: "Reconciliation",
        scenarios: &[
            "global-follows-nodes",
            "unhealthy-replaced",
            "isolated-worker",
            "healed-cut",
            "no-rebalance-on-join",
        ],
    },
    Topic {
        title: "Scheduling and placement",
        scenarios: &[
            "spread-evenly",
            "constraints-and-labels",
            "why-pending",
            "reservations-are-promises",
            "max-replicas-per-node",
            "zones-spread",
            "gpu-jobs-wait",
            "who-dies-on-scale-down",
            "scaling-forgets-waiting-tasks",
            "bad-node-avoided",
            "classic-spread",
            "classic-strategies",
            "classic-random",
            "spread-or-binpack",
        ],
    },
    Topic {
        title: "Failures of containers and images",
        scenarios: &["crash-loop", "image-cannot-be-pulled", "registry-token-expires", "history-limit"],
    },
    Topic {
        title: "Dependencies and memory",
        scenarios: &["slow-database", "health-checks-need-each-other", "memory-limit", "host-out-of-memory"],
    },
    Topic {
        title: "Failures of hosts and zones",
        scenarios: &[
            "worker-crash",
            "all-on-the-manager",
            "power-cut-cold-start",
            "staggered-boot",
            "zone-loss-headroom",
            "zone-partition",
            "disk-full",
        ],
    },
    Topic { title: "Availability over months", scenarios: LONG_RUNS },
    Topic {
        title: "Managers, Raft and quorum",
        scenarios: &[
            "leader-failover",
            "leader-crash",
            "how-many-managers",
            "enough-managers",
            "quorum-lost",
            "force-new-cluster",
            "promote-demote",
            "manager-leaves-by-force",
            "asymmetric-partition",
            "healed-manager-disturbs",
            "flapping-leader",
            "slow-disk-leader",
        ],
    },
    Topic {
        title: "Rolling updates and rollbacks",
        scenarios: &[
            "rolling-update-defaults",
            "delay-and-parallelism",
            "rolling-update-under-load",
            "single-replica-update",
            "zero-downtime-recipe",
            "slow-image-pull",
            "bad-image-pauses",
            "bad-image-rolls-back",
            "rollback-is-not-certain",
            "rollback-is-not-history",
            "start-first-continue-trap",
            "update-on-top-of-update",
            "update-stalls",
        ],
    },
    Topic {
        title: "Networking and the routing mesh",
        scenarios: &[
            "routing-mesh-any-node",
            "published-port-conflicts",
            "host-port-one-per-node",
            "names-instead-of-addresses",
            "vip-or-dnsrr",
            "request-chain",
            "keep-alive-clients",
            "stale-backends",
            "udp-sticks",
            "gossip-and-vxlan-blocked",
            "data-path-port",
            "encrypted-overlay-blocked",
            "subnet-full",
            "subnet-overlaps-hosts",
        ],
    },
    Topic { title: "Load and latency", scenarios: &["overload-after-node-loss", "retry-storm"] },
    Topic {
        title: "Proxies",
        scenarios: &["traefik-update", "traefik-labels", "proxies-without-a-leader", "nginx-resolves-once"],
    },
    Topic {
        title: "Node maintenance and membership",
        scenarios: &[
            "availability-tour",
            "drain-for-maintenance",
            "drained-node-still-answers",
            "maintenance-round",
            "force-rebalance",
            "leave-and-rejoin",
            "join-tokens",
            "join-blocked-2377",
        ],
    },
    Topic {
        title: "Volumes and data",
        scenarios: &[
            "data-left-behind",
            "shared-volume",
            "anonymous-volume",
            "two-writers",
            "one-replica-runs-twice",
            "database-major-upgrade",
            "volume-keeps-its-options",
            "known-images",
        ],
    },
    Topic { title: "Jobs", scenarios: &["replicated-job", "global-job", "run-once-tasks"] },
    Topic { title: "Stacks and secrets", scenarios: &["stack-voting-app", "shop", "secret-rotation"] },
    Topic {
        title: "Compared with Kubernetes",
        scenarios: &[
            "kubernetes-node-dies",
            "kubernetes-node-cut-off",
            "kubernetes-most-nodes-die",
            "kubernetes-update",
            "kubernetes-full-nodes",
            "kubernetes-never-healthy",
            "kubernetes-crashing-update",
            "kubernetes-unlike-nodes",
            "kubernetes-unlike-zones",
            "kubernetes-scale-down",
            "kubernetes-drain",
        ],
    },
    Topic { title: "Large clusters", scenarios: &["hundred-nodes", "hundred-nodes-mesh"] },
];
