//! The key `cluster` of a scenario file: hosts, links, settings, and objects that exist from the start.
use super::shapes::tables;
use super::{NameList, NamedTable, TextOrList, TextOrTable, YamlText};
use crate::yaml::{Spanned, YamlNode};

tables! {
    /// The hosts and the settings of the cluster.
    struct ClusterFile like "{ managers: 3, workers: 5 }" {
        /// The initial state: `settled` (a running swarm, the default), `empty` (no swarm) or `off` (no power).
        start: Option<YamlText>,
        /// The number of managers, or a list of names and hosts.
        managers: Option<TextOrList<TextOrTable<HostFile>>>,
        /// The number of workers, or a list of names and hosts.
        workers: Option<TextOrList<TextOrTable<HostFile>>>,
        /// Links between zones that differ from the settings.
        links: Vec<LinkFile>,
        /// Folders in which all hosts see the same files, such as `[/mnt/nfs]`. Default: none.
        shared_folders: Option<NameList>,
        /// Settings of the whole cluster.
        settings: Option<SettingsFile>,
        /// Networks that exist from the start, as `docker network inspect` shows them.
        networks: Vec<YamlNode>,
        /// The ingress network at the start, written like one of `networks`, or `none`. Default: that of `docker swarm init`.
        ingress: Option<YamlNode>,
        /// Secrets that exist from the start: a name, or `{ Name: ..., Labels: ... }`.
        secrets: Vec<YamlNode>,
        /// Configs that exist from the start: a name, or `{ Name: ..., Labels: ... }`.
        configs: Vec<YamlNode>,
        /// Services that exist from the start.
        services: Vec<Spanned<ServiceFile>>,
    }

    /// A service that the cluster has from the start.
    struct ServiceFile {
        /// The `Spec` that `docker service inspect` shows.
        spec: YamlNode,
        /// The spec before the last update, to which a rollback returns.
        previous: Option<YamlNode>,
        /// How the last update ended: `completed`, `paused` and so on.
        update: Option<YamlText>,
        /// The tasks: for each the name of its node, or a table.
        tasks: Vec<TextOrTable<TaskFile>>,
        /// How its new tasks fail, for reasons that are not simulated.
        failures: Vec<FailureFile>,
    }

    /// How the new tasks of a service fail.
    struct FailureFile {
        /// The state in which they end: `rejected`, `failed` or `complete`.
        state: YamlText,
        /// The error that they report.
        error: Option<YamlText>,
        /// How long a program runs before it exits. Default: `1s`.
        after: Option<YamlText>,
        /// `false`: it never passes its health check.
        healthy: Option<YamlText>,
        /// The part of the spec whose change ends the failures: `image`, `mounts`, `ports`, `limits`, `container` (the default), or `node` for none.
        depends_on: Option<YamlText>,
        /// The hosts on which they fail. Default: all.
        nodes: Option<NameList>,
    }

    /// A task that the cluster has from the start.
    struct TaskFile {
        /// The host that runs the task. A replica that is `new` or `pending` has none.
        node: Option<YamlText>,
        /// The number of the replica.
        slot: Option<YamlText>,
        /// The state of the task, such as `running`.
        state: Option<YamlText>,
        /// The error that the task reports.
        error: Option<YamlText>,
        /// The spec of the task, if it is not the current spec of the service. `previous` stands for that spec.
        older: Option<YamlNode>,
        /// The desired state: `ready`, `running` or `shutdown`. Default: what suits the state.
        desired: Option<YamlText>,
        /// What its state does not show: `awaited`, `stuck`, `failing`, `last-attempt`, `last-writer` or `earlier-writer`.
        flags: Option<NameList>,
    }

    /// A host.
    struct HostFile {
        /// The name of the host in this file.
        name: YamlText,
        /// The hostname in the swarm. Default: the name.
        hostname: Option<YamlText>,
        /// The zone, for faults and links. Placement does not see it: add a label as well.
        zone: Option<YamlText>,
        /// Node labels.
        labels: NamedTable<YamlText>,
        /// The number of CPUs. Default: 4.
        cpus: Option<YamlText>,
        /// The memory. Default: `8g`.
        memory: Option<YamlText>,
        /// User-defined resources: `{ gpu: 2 }` for an amount, `{ gpu: [a, b] }` for named ones.
        generic: NamedTable<NameList>,
        /// `active` (the default), `pause` or `drain`.
        availability: Option<YamlText>,
        /// Operating system and architecture. Default: `linux/x86_64`.
        platform: Option<YamlText>,
        /// Plugins that are not built in.
        plugins: Option<PluginsFile>,
        /// Labels of the engine, for constraints such as `engine.labels.rack==r1`.
        engine_labels: NamedTable<YamlText>,
        /// The folders that exist for bind mounts. Default: all.
        folders: Option<NameList>,
        /// `true`: the engine runs with `--live-restore`, so it cannot join a swarm.
        live_restore: Option<YamlText>,
        /// The IP address, or a list of them. Default: 172.31.0.1 upwards.
        ip: Option<NameList>,
        /// `false`: the host is not in a swarm at the start.
        swarm: Option<YamlText>,
        /// `true`: the node is Down from the start, for an unknown reason. The fault `restart` brings it back.
        down: Option<YamlText>,
    }

    /// The plugins that were installed on an engine.
    struct PluginsFile {
        /// Volume drivers.
        volume: Option<NameList>,
        /// Log drivers.
        log: Option<NameList>,
    }

    /// The links between two zones, or within one.
    struct LinkFile {
        /// Two zones, or the same zone twice for the links inside it.
        between: Spanned<Vec<YamlText>>,
        /// The one-way latency. Default: as in the settings.
        latency: Option<YamlText>,
        /// How much the latency varies. Default: 0.
        jitter: Option<YamlText>,
        /// The packet loss, such as `0.1%`. Default: 0%.
        loss: Option<YamlText>,
    }

    /// Settings of the whole cluster.
    #[derive(Default)]
    struct SettingsFile {
        /// The heartbeat period of the agents. Default: `5s`.
        heartbeat: Option<YamlText>,
        /// Tasks kept per slot; a negative number keeps all. Default: 5.
        history: Option<YamlText>,
        /// Raft entries between snapshots; 0 turns snapshots off. Default: 10000.
        snapshot_interval: Option<YamlText>,
        /// Raft entries kept behind a snapshot for slow followers. Default: 500.
        slow_follower_entries: Option<YamlText>,
        /// How ties are broken: `seeded` (the default) at random, or `by-id` in the same way with every seed.
        ties: Option<YamlText>,
        /// Another number breaks ties differently and changes nothing else. Default: 0.
        tie_seed: Option<YamlText>,
        /// How nodes are ranked: `swarmkit` (the default), `classic-spread`, `classic-binpack` or `classic-random`.
        scheduler: Option<YamlText>,
        /// The one-way latency inside a zone. Default: `0.2ms`.
        latency: Option<YamlText>,
        /// The one-way latency between two zones. Default: `1ms`.
        latency_between_zones: Option<YamlText>,
        /// The shortest and longest time of a manager's disk write. Default: `[0.5ms, 1.5ms]`.
        persist: Option<Spanned<Vec<YamlText>>>,
        /// How long an engine waits for the answer to a client's call. Default: `20s`.
        call_limit: Option<YamlText>,
        /// `containerd` (the default) or `classic`. Only the errors of failed pulls differ.
        image_store: Option<YamlText>,
        /// What decides when a health check passes: `by-command` (the default), or `by-image`: it passes once the program listens.
        health_checks: Option<YamlText>,
        /// By default, each host has its own files. `per-host`: it has only those of its system at first. `shared`: all see the same.
        shell_files: Option<YamlText>,
        /// `true`: the run jumps over the periods in which nothing changes. Default: `true` only with `failures`.
        fast_forward: Option<YamlText>,
        /// The UDP port for packets between containers. Default: 4789.
        data_path_port: Option<YamlText>,
        /// The range from which overlay networks get their subnets, or a list of ranges. Default: `10.0.0.0/8`.
        default_addr_pool: Option<NameList>,
        /// With `default_addr_pool`: the prefix length of these subnets. Default: 24.
        default_addr_pool_mask_length: Option<YamlText>,
        /// The time to pull an image that does not set its own. Default: `5s`.
        pull: Option<YamlText>,
        /// The time to create a container, unless its image sets it. Default: `200ms`.
        prepare: Option<YamlText>,
        /// The time to start a container, unless its image sets it. Default: `300ms`.
        start: Option<YamlText>,
        /// The time to stop a container, unless its image sets it. Default: `200ms`.
        stop: Option<YamlText>,
    }
}

impl ClusterFile {
    /// Gives platforms the names that nodes report: docker writes `linux/amd64` where a node says `x86_64`.
    pub(crate) fn name_platforms(&mut self) {
        for group in [&mut self.managers, &mut self.workers].into_iter().flatten() {
            let TextOrList::List(hosts) = group else { continue };
            for host in &mut hosts.value {
                let TextOrTable::Table(host) = host else { continue };
                let Some(platform) = &mut host.value.platform else { continue };
                for (name, reported) in [("/amd64", "/x86_64"), ("/arm64", "/aarch64")] {
                    if let Some(os) = platform.value.strip_suffix(name) {
                        platform.value = format!("{os}{reported}");
                    }
                }
            }
        }
    }
}
