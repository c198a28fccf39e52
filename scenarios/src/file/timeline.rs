//! The key `timeline` of a scenario file: commands, faults and traffic.
use super::shapes::tables;
use super::{
    DurationOrSpread, FaultFile, InterruptFile, NameList, RatesFile, TextOrList, TextOrTable, YamlText,
};
use crate::yaml::Spanned;

tables! {
    /// An entry of the timeline: exactly one of docker, script, fault, maintain, interrupt, traffic and note.
    struct EntryFile like "{ at: 10s, docker: \"service scale web=5\" }" {
        /// The time since the start of the run, such as `30s`, or since the entry before, such as `+20s`.
        at: YamlText,
        /// Repeats the entry at this interval, such as `1d`. It requires `until`.
        every: Option<YamlText>,
        /// A name by which expectations and `swarm-sim why` refer to the command.
        id: Option<YamlText>,
        /// The host of the docker client. Default: the first manager with a running engine. For a script: the host to which the shell moves first.
        on: Option<YamlText>,
        /// With `docker` and `on`: the address that this host, which is in no swarm, takes first.
        ip: Option<YamlText>,
        /// The standard input of the command.
        input: Option<YamlText>,
        /// The folder at which the paths of this entry begin. Default: that of the file.
        folder: Option<YamlText>,
        /// A docker command, a list of them, or a `|` block with one on each line.
        docker: Option<TextOrList<YamlText>>,
        /// With `docker`: `true` lets `stack deploy` use placeholders for unset variables and missing files.
        placeholders: Option<YamlText>,
        /// Lines of the lab shell, which waits for each command as a real one does.
        script: Option<YamlText>,
        /// With `script`: `true` lets the script go on after a line that the shell does not understand.
        allow_mistakes: Option<YamlText>,
        /// `true`: the entry is not listed as untested if it has no effect.
        allow_no_effect: Option<YamlText>,
        /// A fault or a repair.
        fault: Option<Spanned<FaultFile>>,
        /// Drains and reboots hosts, one after the other.
        maintain: Option<Spanned<MaintenanceFile>>,
        /// A fault at one request of a controller.
        interrupt: Option<Spanned<InterruptFile>>,
        /// Clients begin to send requests.
        traffic: Option<Spanned<TrafficFile>>,
        /// A remark for the story.
        note: Option<YamlText>,
    }

    /// Rolling maintenance: each host is drained, rebooted once it is empty, and activated again.
    struct MaintenanceFile like "{ hosts: workers, down: 60s, pause: healed }" {
        /// The hosts in their order, or `workers`, `managers` or `all`. The leader comes last.
        hosts: NameList,
        /// How long each host is down. Default: `60s`.
        down: Option<YamlText>,
        /// The time before the next host, or `healed` (the default): until all services have their replicas again.
        pause: Option<YamlText>,
    }

    /// Requests from outside, or from the tasks of a service.
    struct TrafficFile like "{ name: users, to: \"web:8080\", through: all, rate: 10/s, for: 30s }" {
        /// The name of the traffic source, unique in the scenario.
        name: YamlText,
        /// Service and port, such as `web:8080` or `dns:53/udp`.
        to: YamlText,
        /// If `to` is a proxy: the host name that requests ask for, such as `shop.example.com`.
        host: Option<YamlText>,
        /// If `to` is a proxy: the path that requests ask for. Default: `/`.
        path: Option<YamlText>,
        /// `tcp` (the default) or `udp`.
        protocol: Option<YamlText>,
        /// From outside the swarm: the hosts to which clients send, in turn.
        through: Option<NameList>,
        /// From outside, over TCP: the health check of a load balancer in front of the hosts.
        check: Option<Spanned<CheckFile>>,
        /// From inside the swarm: the service whose tasks send, in turn.
        from: Option<YamlText>,
        /// Requests per time, such as `50/s`.
        rate: Option<YamlText>,
        /// Instead of `rate`: points between which the rate changes linearly, or a CSV file of times and rates: its path, or a table with `file`.
        rates: Option<RatesFile>,
        /// With `rates`: the time after which they begin again, such as `1d`. Default: the last rate stays.
        repeat: Option<YamlText>,
        /// With `rate` or `rates`: `constant` (the default) or `poisson`.
        arrivals: Option<YamlText>,
        /// Instead of `rate`: the number of users, each of whom waits for an answer.
        users: Option<YamlText>,
        /// With `users`: the time between an answer and the next request.
        think: Option<DurationOrSpread>,
        /// From outside, with `rate`: the number of clients. Default: 1.
        clients: Option<YamlText>,
        /// From outside: the number of source addresses that the nodes see, such as 1 behind a proxy. Default: many.
        addresses: Option<YamlText>,
        /// From outside: the address of the clients, which matters if it lies in the subnet of an overlay network.
        client_ip: Option<YamlText>,
        /// From outside, over TCP: the number of source ports that each address uses in turn. Default: none is reused.
        source_ports: Option<YamlText>,
        /// `true`: each client keeps its connection for further requests.
        keep_alive: Option<YamlText>,
        /// From inside: `each` request looks the name up (the default), or addresses are `cached`.
        dns: Option<YamlText>,
        /// How long a client waits for an answer. Default: `10s`.
        timeout: Option<YamlText>,
        /// How long a client waits for a TCP connection. Default: `5s`.
        connect_timeout: Option<YamlText>,
        /// When an unanswered connection attempt is repeated: as by `linux-6.1` (the default) or `linux-6.12`.
        retransmission: Option<YamlText>,
        /// Further attempts after a failed one. Default: 0.
        retries: Option<YamlText>,
        /// With `retries`: the pause before the first retry, such as `100ms`. It doubles, and has full jitter. Default: none.
        backoff: Option<TextOrTable<BackoffFile>>,
        /// How long the source sends. Default: until the end of the run, if the scenario has `until`.
        lasts as "for": Option<YamlText>,
    }

    /// Exponential backoff between the attempts of a request.
    struct BackoffFile like "{ initial: 100ms, max: 5s }" {
        /// The pause before the first retry. It doubles with each further one.
        initial: YamlText,
        /// The longest pause. Default: `30s`.
        max: Option<YamlText>,
        /// `true` (the default): a client waits for a random part of the pause. `false`: for all of it.
        jitter: Option<YamlText>,
    }

    /// How an external load balancer checks the nodes.
    struct CheckFile {
        /// The interval of the checks. Default: `2s`.
        every: Option<YamlText>,
        /// Failed checks in a row until a host is left out. Default: 3.
        falls: Option<YamlText>,
        /// Passed checks in a row until it is used again. Default: 2.
        rises: Option<YamlText>,
    }

    /// A distribution of durations: exactly one of the two.
    struct SpreadFile {
        /// A uniform distribution between two durations, such as `[10ms, 30ms]`.
        uniform: Option<Spanned<Vec<YamlText>>>,
        /// An exponential distribution with this mean.
        exponential: Option<YamlText>,
    }
}
