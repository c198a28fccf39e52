//! Commands that docker has refused. Only pasted text shows them.
use dumps::errors::ErrorClass;

use crate::doctor::Topic;
use crate::doctor::draft::{Advice, Kind};

pub(super) const JOIN: Kind = Kind {
    code: "join-refused",
    topic: Topic::Swarm,
    errors: &[ErrorClass::JoinRefused],
    text: "The other side does not accept this node.",
    causes: &[
        (
            "The token is cut off, rotated or of another swarm, or the port is not that of the swarm, usually 2377. On a manager:",
            "docker swarm join-token worker",
        ),
        ("The clock of a host is wrong, or its certificate is no longer valid.", "timedatectl"),
    ],
    advice: Advice::Text("Join with the command that the manager prints."),
};

pub(super) const JOINER: Kind = Kind {
    code: "new-manager-unreachable",
    topic: Topic::Swarm,
    errors: &[ErrorClass::JoinerUnreachable],
    text: "The leader cannot connect to the node that wants to become a manager.",
    causes: &[(
        "That node advertises an address that the leader cannot reach, or its port 2377 is closed. On the leader:",
        "nc -zv {address} 2377",
    )],
    advice: Advice::Text("Open the port, and join with the right `--advertise-addr`."),
};

pub(super) const MEMBER: Kind = Kind {
    code: "already-in-swarm",
    topic: Topic::Swarm,
    errors: &[ErrorClass::AlreadyMember],
    text: "This engine is in a swarm already, or is still trying to join one.",
    causes: &[("An earlier `init` or `join` still counts.", "docker info")],
    advice: Advice::Text(
        "A worker can run `docker swarm leave` first. If the last manager leaves, all services and secrets are deleted.",
    ),
};

pub(super) const NETWORK: Kind = Kind {
    code: "network-not-found",
    topic: Topic::Updates,
    errors: &[ErrorClass::UnknownNetwork],
    text: "A deployment does not find a network of the swarm.",
    causes: &[
        ("It does not exist under that name, or is only local.", "docker network ls"),
        ("A `docker stack rm` just before was still removing it.", ""),
    ],
    advice: Advice::Text(
        "Create it with `--driver overlay`, or wait until the old one is gone. Then deploy again.",
    ),
};

pub(super) const PORT: Kind = Kind {
    code: "port-published",
    topic: Topic::Updates,
    errors: &[ErrorClass::PortPublished],
    text: "A service cannot publish its port.",
    causes: &[("Another service has it in the routing mesh, which spans all nodes.", "docker service ls")],
    advice: Advice::Text("Publish another port."),
};

pub(super) const FILE: Kind = Kind {
    code: "secret-not-found",
    topic: Topic::Updates,
    errors: &[ErrorClass::UnknownFile],
    text: "A deployment does not find a secret or a config.",
    causes: &[(
        "It does not exist under that name. The name of an external one gets no prefix of the stack.",
        "docker secret ls; docker config ls",
    )],
    advice: Advice::Text("Create it or correct the name, and deploy again."),
};

pub(super) const FILE_CHANGED: Kind = Kind {
    code: "secret-changed",
    topic: Topic::Updates,
    errors: &[ErrorClass::FileChanged],
    text: "A deployment cannot update a secret or a config.",
    causes: &[("Its file has changed, but the content of an existing one is immutable.", "")],
    advice: Advice::Text("Give it a new `name` in the stack file, and deploy again."),
};

pub(super) const SPEC: Kind = Kind {
    code: "spec-refused",
    topic: Topic::Updates,
    errors: &[ErrorClass::SpecRefused],
    text: "Docker refuses the spec of a service, so the deployment has stopped there.",
    causes: &[(
        "The end of the error names the setting. With Docker Desktop, the source of a bind mount must exist and be shared.",
        "swarm-sim plan -c {file}",
    )],
    advice: Advice::Text("Correct that, and deploy again."),
};

pub(super) const SOCKET: Kind = Kind {
    code: "socket-denied",
    topic: Topic::Swarm,
    errors: &[ErrorClass::SocketDenied],
    text: "This user may not use the engine's socket.",
    causes: &[(
        "The user is neither root nor in the group that owns the socket. In a container, that is the group ID of the host.",
        "ls -ln /var/run/docker.sock",
    )],
    advice: Advice::Text(
        "Use `sudo`, or add the user to that group and log in again. Access to the socket amounts to root on the host.",
    ),
};

pub(super) const FLAG: Kind = Kind {
    code: "flag-unknown",
    topic: Topic::Updates,
    errors: &[ErrorClass::UnknownFlag],
    text: "The client does not know a flag of this command.",
    causes: &[(
        "The flag belongs to another command, such as `docker compose` or `docker run`, is misspelt, or needs a newer client.",
        "docker version",
    )],
    advice: Advice::Text("Remove or correct the flag. The command's `--help` lists the valid ones."),
};

pub(super) const ADVERTISE: Kind = Kind {
    code: "advertise-address",
    topic: Topic::Swarm,
    errors: &[ErrorClass::AdvertiseAddress],
    text: "The engine cannot tell which address to use for the swarm.",
    causes: &[(
        "The host has several addresses, or the given one is not on any of its interfaces, like a public address behind NAT.",
        "ip -brief address",
    )],
    advice: Advice::Text(
        "Give `--advertise-addr` a fixed address of this host that the other nodes can reach. Behind NAT, also give `--listen-addr` a local one.",
    ),
};

pub(super) const LIVE_RESTORE: Kind = Kind {
    code: "live-restore",
    topic: Topic::Swarm,
    errors: &[ErrorClass::LiveRestore],
    text: "This engine cannot be in a swarm, because live restore is on.",
    causes: &[("The configuration of the engine has `live-restore`.", "cat /etc/docker/daemon.json")],
    advice: Advice::Text("Remove that setting, and restart the engine. Its containers restart too."),
};

pub(super) const NODE_REMOVAL: Kind = Kind {
    code: "node-removal-refused",
    topic: Topic::Swarm,
    errors: &[ErrorClass::NodeRemoval],
    text: "The swarm refuses to let a node leave, be demoted or be removed.",
    causes: &[(
        "The node is still a manager or still up, or the swarm needs it for its quorum.",
        "docker node ls",
    )],
    advice: Advice::Text(
        "Promote another node if this is a needed manager. Then demote this node, run `docker swarm leave` on it, and remove it once it is Down. Forcing the last manager out deletes all services and secrets.",
    ),
};

pub(super) const IN_USE: Kind = Kind {
    code: "object-in-use",
    topic: Topic::Updates,
    errors: &[ErrorClass::InUse],
    text: "A network, secret or config cannot be removed, because it is in use.",
    causes: &[(
        "A service or a container still uses it, or the tasks of a removed service are still stopping.",
        "docker service ls",
    )],
    advice: Advice::Text(
        "Detach it from the service or container that the error names. After `docker stack rm`, wait a few seconds and try again.",
    ),
};

pub(super) const NETWORK_SCOPE: Kind = Kind {
    code: "network-scope",
    topic: Topic::Updates,
    errors: &[ErrorClass::NetworkScope],
    text: "This kind of network cannot be used here.",
    causes: &[(
        "Services need an overlay network, and containers outside services need one that is also attachable.",
        "docker network inspect --format '{{.Driver}} {{.Scope}} {{.Attachable}}' {network}",
    )],
    advice: Advice::Text(
        "Create a network with `docker network create --driver overlay --attachable`, and use that. An existing network cannot be changed.",
    ),
};

pub(super) const NO_INGRESS: Kind = Kind {
    code: "no-ingress",
    topic: Topic::Updates,
    errors: &[ErrorClass::NoIngress],
    text: "A port cannot be published, because the swarm has no ingress network.",
    causes: &[("The ingress network was removed.", "docker network ls --filter driver=overlay")],
    advice: Advice::Text(
        "Create it with `docker network create --driver overlay --ingress ingress`, or publish the port in host mode.",
    ),
};

pub(super) const NEW_CLIENT: Kind = Kind {
    code: "client-too-new",
    topic: Topic::Updates,
    errors: &[ErrorClass::NewClient],
    text: "A client asks for a newer version of the Engine API than the engine has.",
    causes: &[("The engine is older than the client, which does not negotiate a version.", "docker version")],
    advice: Advice::Text(
        "Upgrade the engine, or set the client's `DOCKER_API_VERSION` to the maximum that the error names.",
    ),
};
