//! Commands and flags that docker has and the simulator lacks, so that errors can name them.

use sim_core::client::is_simulated;
use sim_core::model::DockerCommand;
use sim_core::model::command::SwarmCommand;

/// The hint for commands about the contents of images.
const IMAGES: &str = "images have no contents here: `build`, `tag`, `push` and `pull` move their names";
/// The hint for commands about the inside of containers.
const INSIDE: &str = "the processes and files of containers are not simulated";

/// The docker commands that the simulator lacks, with a hint. The hint is empty if there is no alternative.
const COMMANDS: &[(&str, &str)] = &[
    ("network prune", "use `network rm` with the names of the networks"),
    ("volume update", "it is for cluster volumes, which are not simulated"),
    ("plugin", "the plugins of a host are listed under `plugins`"),
    ("exec", "write it in a `script`"),
    ("prune", "write `system prune` in a `script`, or use `container prune` and `volume prune`"),
    ("image", IMAGES),
    ("df", "disks have no contents here"),
    ("pause", "use `node update --availability pause` for a node"),
    ("unpause", "use `node update --availability active` for a node"),
    ("stats", INSIDE),
    ("top", INSIDE),
    ("cp", INSIDE),
    ("diff", INSIDE),
    ("export", INSIDE),
    ("events", "use `swarm-sim run --trace` to record all events"),
    ("login", "use `--with-registry-auth` for images that need a password"),
    ("logout", "use `--with-registry-auth` for images that need a password"),
    ("buildx", IMAGES),
    ("builder", IMAGES),
    ("commit", IMAGES),
    ("history", IMAGES),
    ("import", IMAGES),
    ("load", IMAGES),
    ("manifest", IMAGES),
    ("save", IMAGES),
    ("search", IMAGES),
    ("trust", IMAGES),
    ("compose", "use `stack deploy -c FILE NAME`, or write it in a `script`"),
    ("context", "a client always uses the engine of its own host: choose the host with `on`"),
    ("update", "use `service update` or `node update`"),
    ("wait", "write the next command in an entry with a later `at`"),
    ("attach", "use `logs`"),
    ("checkpoint", ""),
];

/// The flags with which `volume create` makes a cluster volume.
const CLUSTER_VOLUME_FLAGS: &[&str] = &[
    "--availability",
    "--group",
    "--limit-bytes",
    "--required-bytes",
    "--scope",
    "--secret",
    "--sharing",
    "--topology-preferred",
    "--topology-required",
    "--type",
];

/// Flags of `docker run` whose effects only the containers of services have here, or none.
const RUN_FLAGS: &[&str] = &[
    "--attach",
    "-a",
    "--cidfile",
    "--cpuset-cpus",
    "--dns-option",
    "--dns-search",
    "--domainname",
    "--group-add",
    "--ipc",
    "--label-file",
    "--mac-address",
    "--memory-reservation",
    "--memory-swap",
    "--oom-kill-disable",
    "--pids-limit",
    "--quiet",
    "-q",
    "--runtime",
    "--shm-size",
    "--sig-proxy",
    "--userns",
    "--uts",
    "-c",
    "--cpus",
    "--cpu-shares",
    "--device",
    "--env-file",
    "--gpus",
    "--log-driver",
    "--log-opt",
    "--memory",
    "-m",
    "--platform",
    "--pull",
    "--stop-signal",
    "--stop-timeout",
    "--sysctl",
    "--ulimit",
    "--volumes-from",
];

const BUILD_FLAGS: &[&str] = &[
    "--cache-from",
    "--label",
    "--load",
    "--network",
    "--platform",
    "--progress",
    "--push",
    "--quiet",
    "-q",
    "--secret",
    "--squash",
    "--ssh",
];
const TRANSFER_FLAGS: &[&str] = &["--all-tags", "-a", "--platform", "--quiet", "-q"];

/// Docker flags that the simulator lacks, by command. Those in front of any command come first.
const FLAGS: &[(&str, &[&str])] = &[
    (
        "",
        &[
            "--config",
            "--context",
            "-c",
            "--debug",
            "-D",
            "--host",
            "-H",
            "--log-level",
            "-l",
            "--tls",
            "--tlscacert",
            "--tlscert",
            "--tlskey",
            "--tlsverify",
            "--version",
            "-v",
        ],
    ),
    ("service create", &["--credential-spec", "--env-file", "--memory-swap", "--memory-swappiness"]),
    ("service update", &["--credential-spec", "--memory-swap", "--memory-swappiness"]),
    (
        "network create",
        &[
            "--scope",
            "--config-only",
            "--config-from",
            "--ipam-driver",
            "--ipam-opt",
            "--ip-range",
            "--aux-address",
            "--ipv4",
            "--ipv6",
        ],
    ),
    ("run", RUN_FLAGS),
    ("create", RUN_FLAGS),
    ("container run", RUN_FLAGS),
    ("container create", RUN_FLAGS),
    ("build", BUILD_FLAGS),
    ("image build", BUILD_FLAGS),
    ("push", TRANSFER_FLAGS),
    ("pull", TRANSFER_FLAGS),
    ("image push", TRANSFER_FLAGS),
    ("image pull", TRANSFER_FLAGS),
    ("start", &["--attach", "-a", "--interactive", "-i"]),
    ("container start", &["--attach", "-a", "--interactive", "-i"]),
    ("inspect", &["--type", "--size", "-s"]),
    ("images", &["--filter", "-f", "--digests", "--tree"]),
    ("image ls", &["--filter", "-f", "--digests", "--tree"]),
    ("volume create", CLUSTER_VOLUME_FLAGS),
    ("volume ls", &["--cluster"]),
    ("swarm init", &["--max-snapshots", "--external-ca"]),
    ("swarm update", &["--max-snapshots", "--external-ca"]),
    ("swarm ca", &["--ca-cert", "--ca-key", "--cert-expiry", "--external-ca"]),
    ("rm", &["--link", "--volumes", "-v"]),
    ("container rm", &["--link", "--volumes", "-v"]),
    ("stop", &["--signal", "-s"]),
    ("container stop", &["--signal", "-s"]),
    ("restart", &["--signal", "-s"]),
    ("container restart", &["--signal", "-s"]),
    ("ps", &["--size", "-s"]),
    ("container ls", &["--size", "-s"]),
];

/// The hint for a command that can be parsed but not run.
pub(super) fn by_the_core(command: &DockerCommand) -> Option<&'static str> {
    // Only `swarm ca` is parsed and not simulated.
    (!is_simulated(command))
        .then_some("certificates have no contents in a simulation, and nodes never move to a new root")
}

/// True for a command that can be parsed but not run, so that no hint offers it.
pub(super) fn is_hidden(path: &str, name: &str) -> bool {
    let rotation = SwarmCommand::Ca { rotate: true, detach: true };
    (path, name) == ("swarm", "ca") && !is_simulated(&DockerCommand::Swarm(rotation))
}

/// The hint for a docker command that the simulator lacks.
pub(super) fn command(path: &str) -> Option<String> {
    // `container stop` is the long form of `stop`.
    let path = path.strip_prefix("container ").or(path.strip_prefix("system ")).unwrap_or(path);
    let is_path = |known: &str| path == known || path.starts_with(&format!("{known} "));
    COMMANDS.iter().find(|(known, _)| is_path(known)).map(|(_, hint)| (*hint).to_owned())
}

/// The hint for a flag of docker that the simulator lacks.
pub(super) fn flag_hint(path: &str, flag: &str) -> &'static str {
    match flag {
        _ if path.starts_with("volume") => {
            "it is for cluster volumes, which are not simulated; a volume of a plugin or with `type=nfs` is shared too"
        }
        "--memory" | "-m" | "--cpus" => "leave it out: limits are simulated for services only",
        "--env-file" => "write each line of the file as `--env NAME=VALUE`: clients have no files here",
        "--memory-swap" | "--memory-swappiness" => {
            "leave it out: `--limit-memory` and `--reserve-memory` are simulated, swap is not"
        }
        "--credential-spec" => "leave it out: it is for Windows containers, which are not simulated",
        "-s" | "--signal" if path.ends_with("stop") || path.ends_with("restart") => {
            "leave it out: all signals that ask programs to end have the same effect here"
        }
        "--size" | "-s" => "leave it out: containers have no size here",
        "-v" | "--volumes" if path.ends_with("rm") => "leave it out, and remove the volume with `volume rm`",
        "--ip-range" | "--aux-address" => "use `--subnet` for the addresses of a network",
        "--ipam-driver" | "--ipam-opt" => "leave it out: addresses always come from the usual driver",
        "--ipv4" | "--ipv6" => "leave it out: all networks use IPv4",
        "--scope" => "leave it out: overlay networks belong to the swarm",
        "--config-only" | "--config-from" => "leave it out, and give all options to the network itself",
        "--max-snapshots" => "leave it out: old snapshots are never kept",
        "--external-ca" | "--ca-cert" | "--ca-key" => "leave it out: certificates have no contents here",
        _ => "docker has this flag, but the simulator does not",
    }
}

/// True if the docker command has the flag.
pub(super) fn has_flag(path: &str, flag: &str) -> bool {
    FLAGS.iter().any(|(known, flags)| *known == path && flags.contains(&flag))
}
