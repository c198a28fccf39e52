//! Errors in the logs of programs that often have their cause in the swarm. Only pasted text shows them.
use dumps::errors::ErrorClass;

use crate::doctor::Topic;
use crate::doctor::draft::{Advice, Kind};

pub(super) const UNKNOWN_NAME: Kind = Kind {
    code: "name-unknown",
    topic: Topic::Routes,
    errors: &[ErrorClass::UnknownName],
    text: "A program cannot resolve a host name.",
    causes: &[
        (
            "If it is the name of a service: that has no task that runs and is healthy, or not yet.",
            "docker service ls",
        ),
        (
            "The two services share no overlay network, or the name is misspelt.",
            "docker service inspect --format '{{json .Spec.TaskTemplate.Networks}}' {service}",
        ),
        (
            "It is no service: the variable with the name is not set, or the DNS servers of the host fail.",
            "docker exec {container} cat /etc/resolv.conf",
        ),
    ],
    advice: Advice::Text(
        "Nothing, if the program has retried and connected. Otherwise correct what the checks show.",
    ),
};

pub(super) const REFUSED: Kind = Kind {
    code: "connection-refused",
    topic: Topic::Routes,
    errors: &[ErrorClass::ConnectionRefused],
    text: "A program's connection to another host is refused.",
    causes: &[
        (
            "If that is a service: it does not listen yet, or has no healthy task. Swarm ignores `depends_on`.",
            "docker service ps --no-trunc {service}",
        ),
        (
            "The address is wrong: `localhost` is the container itself, and services reach each other on the container's port, not the published one. Or the server listens only on 127.0.0.1.",
            "",
        ),
        (
            "If only the name of the service fails, and `tasks.SERVICE` works: the kernel lacks IPVS, as in many LXC containers.",
            "lsmod | grep ip_vs",
        ),
    ],
    advice: Advice::Text(
        "Nothing, if the program has retried and connected. Otherwise correct what the checks show.",
    ),
};

pub(super) const TIMEOUT: Kind = Kind {
    code: "connection-timeout",
    topic: Topic::Routes,
    errors: &[ErrorClass::ConnectionTimeout],
    text: "A program's connection to another host gets no answer.",
    causes: &[
        (
            "If it fails only between nodes: port 4789/udp is closed, or the MTU or checksum offloading drops VXLAN packets, as on some VMware and cloud networks.",
            "docker exec {container} ping -c 3 -s 1400 tasks.{service}",
        ),
        (
            "If it fails on one node too, and `tasks.SERVICE` works: the kernel lacks IPVS, as in many LXC containers. `--endpoint-mode dnsrr` avoids IPVS.",
            "lsmod | grep ip_vs",
        ),
        (
            "The other side is down or overloaded, or a proxy uses its address on a network that the two do not share.",
            "docker service ps --no-trunc {service}",
        ),
    ],
    advice: Advice::Text(
        "Nothing, if the program has retried and connected. Otherwise correct what the checks show.",
    ),
};

pub(super) const DENIED: Kind = Kind {
    code: "permission-denied",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::ProgramDenied],
    text: "A program may not use a file or a device.",
    causes: &[
        (
            "Its user does not own a mounted folder, or the mode of a secret or config excludes that user.",
            "docker service inspect --format '{{json .Spec.TaskTemplate.ContainerSpec}}' {service}",
        ),
        ("It needs `privileged` or `devices`, which Swarm ignores.", ""),
    ],
    advice: Advice::Text(
        "Give its user access to what the error names. A program that needs a device has to run outside the swarm.",
    ),
};

pub(super) const PROXY_PORT: Kind = Kind {
    code: "proxy-port-missing",
    topic: Topic::Routes,
    errors: &[ErrorClass::ProxyPort],
    text: "Traefik does not know the port of a service, and has no route to it.",
    causes: &[(
        "In a swarm, Traefik needs the label `traefik.http.services.NAME.loadbalancer.server.port` under `deploy.labels`. By default it tries to route to every service.",
        "docker service inspect --format '{{json .Spec.Labels}}' {service}",
    )],
    advice: Advice::Text(
        "Add the label. For services that need no route, set `exposedByDefault=false` on Traefik's provider.",
    ),
};

pub(super) const PROXY_PROVIDER: Kind = Kind {
    code: "proxy-provider",
    topic: Topic::Routes,
    errors: &[ErrorClass::ProxyProvider],
    text: "Traefik's configuration for Swarm belongs to another version of Traefik.",
    causes: &[(
        "Traefik 2 has `providers.docker.swarmMode`, and Traefik 3 has `providers.swarm`.",
        "docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' {service}",
    )],
    advice: Advice::Text("Use the options of the version that runs, and pin its tag."),
};
