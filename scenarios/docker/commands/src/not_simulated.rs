//! Features that are not simulated, each with the nearest alternative that works. Errors about keys, flags
//! and commands take their words from here.

/// Something that is not simulated.
#[derive(Debug, PartialEq, Eq)]
pub struct NotSimulated {
    /// The keys and flags with which people ask for it.
    pub words: &'static [&'static str],
    /// What it is, as the subject of "are not simulated".
    pub what: &'static str,
    /// What can stand in for it.
    pub nearest: &'static str,
}

/// Containers that belong to no service, as a part of the cluster at the start.
pub const PLAIN_CONTAINERS: NotSimulated = NotSimulated {
    words: &["containers", "plain_containers", "standalone"],
    what: "containers outside services that exist from the start",
    nearest: "start one with `docker run` in the timeline, and choose its host with `on`",
};

/// The sizes of packets.
pub const PACKET_SIZES: NotSimulated = NotSimulated {
    words: &[
        "mtu",
        "packet_size",
        "payload",
        "request_size",
        "response_size",
        "answer_size",
        "offload",
        "bandwidth",
    ],
    what: "the sizes of packets and requests",
    nearest: "a path that drops large packets comes closest to `fault: { loss: [w1, all], rate: 30% }`, and one that drops \
              all overlay traffic to `fault: { block: [w1, all], port: 4789 }`",
};

/// All of them.
pub const ALL: &[NotSimulated] = &[
    PACKET_SIZES,
    PLAIN_CONTAINERS,
    NotSimulated {
        words: &["engine", "engine_version", "docker_version", "api_version", "upgrade", "downgrade"],
        what: "versions of the engine",
        nearest: "all hosts run the same one; write an upgrade as `fault: { stop: HOST, for: 30s }`, and use \
                  `image_store: classic` under `settings` for the errors of older installations",
    },
    NotSimulated {
        words: &["processes", "host_ports", "open_ports", "listens", "systemd", "daemons"],
        what: "programs on hosts",
        nearest: "`docker run --publish PORT:PORT` holds a port of its host in the same way",
    },
    NotSimulated {
        words: &["disk", "disk_size", "disk_space", "disk_usage", "storage", "inodes", "image_size"],
        what: "the sizes of disks, images and files",
        nearest: "say when a disk runs out of space with `fault: { disk_full: HOST }`",
    },
    NotSimulated {
        words: &["cpu_usage", "cpu_load", "throttle", "throttling", "load_average"],
        what: "the loads of CPUs",
        nearest: "`takes` under `server` makes a program slow, and `fault: { freeze: HOST, for: 20s }` stalls a host",
    },
];

impl NotSimulated {
    /// What a key or a flag asks for, if it is not simulated.
    #[must_use]
    pub fn named(word: &str) -> Option<&'static NotSimulated> {
        let word = word.trim_start_matches('-').replace('-', "_").to_ascii_lowercase();
        ALL.iter().find(|topic| topic.words.contains(&word.as_str()))
    }

    /// The reason, and what works instead.
    #[must_use]
    pub fn help(&self) -> String {
        format!("{} are not simulated: {}", self.what, self.nearest)
    }
}
