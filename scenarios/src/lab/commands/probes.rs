//! `ping` and `nc -z`: whether a packet gets an answer now.
use std::net::{IpAddr, Ipv4Addr};

use sim_core::client::ContainerDetails;
use sim_core::cluster::probe::{Port, Reach, Silence};
use sim_core::kernel::SimDuration;
use sim_core::model::{HostId, TransportProtocol};
use sim_core::run::HostState;

use super::super::job::{Job, Outcome};
use super::builtins::duration;
use super::dns::Resolved;
use super::{Arguments, Flags};

/// The packets of a `ping` that would go on until Ctrl-C.
const PINGS: u64 = 4;
/// How long `nc` waits if the user sets no limit. A real one waits two minutes.
const TIMEOUT: SimDuration = SimDuration::from_secs(10);
const SECOND: SimDuration = SimDuration::from_secs(1);

impl Job<'_> {
    /// What a packet from the shell meets.
    pub(super) fn probe(&self, address: Ipv4Addr, port: Port) -> Reach {
        let reach = self.host_view(self.shell.host).probe(
            self.shell.inside.as_ref().map(|inside| inside.task),
            address,
            port,
        );
        let target = self.cluster().host_at(address.into());
        if (reach == Reach::Outside || target.is_some()) && !self.has_way_out() {
            return Reach::Silent(Silence::NoRoute);
        }
        let from = self.shell.host;
        match target.filter(|to| *to != from && port.is_some_and(|port| self.firewall_drops(*to, port))) {
            Some(to) if !matches!(reach, Reach::Silent(_) | Reach::Balancer { .. }) => {
                Reach::Silent(Silence::Dropped(from, to))
            }
            Some(_) | None => reach,
        }
    }

    /// True if the kernel refuses to send, because the shell's container has no default route.
    pub(super) fn lacks_route(&self, reach: &Reach) -> bool {
        *reach == Reach::Silent(Silence::NoRoute) && !self.has_way_out()
    }

    /// True if a name leads to a host, and thus to published ports.
    pub(super) fn is_of_host(&self, name: &str) -> bool {
        let Resolved::Addresses(addresses) = self.resolve(name) else { return self.shell.inside.is_none() };
        let is_gateway = |container: ContainerDetails| {
            container
                .endpoints
                .iter()
                .any(|endpoint| endpoint.address.is_some_and(|(.., gateway)| gateway == addresses[0]))
        };
        let is_local = self.shell.inside.is_none()
            && self.interfaces().iter().any(|(_, address, _)| *address == addresses[0]);
        is_local
            || self.cluster().host_at(addresses[0].into()).is_some()
            || self
                .container()
                .filter(|details| details.endpoints.iter().all(|endpoint| endpoint.network != "host"))
                .map_or(addresses[0].is_loopback(), is_gateway)
    }

    /// Notes that the shell reaches a host whose port for ssh is closed.
    pub(super) fn note_closed_ssh(&mut self, host: HostId) {
        if let IpAddr::V4(address) = self.address_of(host)
            && let Reach::Silent(Silence::Dropped(..)) =
                self.probe(address, Some((TransportProtocol::Tcp, 22)))
        {
            self.note("shell-ssh-console", &[("host", &self.name_of(host))]);
        }
    }

    /// The result of one connection. A load balancer gives each to its next backend.
    pub(super) fn connect(&mut self, reach: Reach) -> Reach {
        let Reach::Balancer { entry, service, mut backends } = reach else { return reach };
        let turn =
            *self.shell.connections.entry((entry, service)).and_modify(|count| *count += 1).or_insert(1);
        let dead = backends.iter().filter(|backend| !matches!(backend, Reach::Container { .. })).count();
        if dead > 0 && dead < backends.len() {
            self.note(
                "shell-some-backends",
                &[("dead", &dead.to_string()), ("all", &backends.len().to_string())],
            );
        }
        if backends.is_empty() { Reach::Refused } else { backends.swap_remove(turn % backends.len()) }
    }

    /// Says why a packet has no answer.
    pub(super) fn note_silence(&mut self, silence: Silence) {
        match silence {
            Silence::HostDown(host) => {
                let key = if self.state_of(host) == HostState::Frozen {
                    "shell-host-is-frozen"
                } else {
                    "shell-host-is-off"
                };
                self.note(key, &[("host", &self.name_of(host))]);
            }
            Silence::Dropped(from, to) => {
                self.note("shell-dropped", &[("from", &self.name_of(from)), ("to", &self.name_of(to))])
            }
            Silence::NoSuchContainer => self.note("shell-no-container-there", &[]),
            Silence::NoRoute => self.note("shell-no-route", &[]),
        }
    }

    /// The first address of a name, or the exit code of a program that cannot go on.
    fn target(&mut self, name: &str, unknown: &str, failure: u8) -> Result<Ipv4Addr, u8> {
        match self.resolve(name) {
            Resolved::Addresses(addresses)
                if self.probe(addresses[0], None) != Reach::Outside || addresses[0].is_private() =>
            {
                Ok(addresses[0])
            }
            Resolved::Addresses(_) | Resolved::Internet => {
                self.note("shell-internet", &[("name", name)]);
                Err(0)
            }
            Resolved::Unknown => {
                self.fail(unknown);
                self.note_unknown_name(name);
                Err(failure)
            }
        }
    }
}

pub(super) fn ping(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "ping [-c COUNT] HOST";
    let Some(options) = Arguments::read(arguments, "c= W= w= 4 n q", Flags::Anywhere) else {
        return job.usage(USAGE);
    };
    let (&[name], Ok(count @ 1..)) =
        (&options.rest[..], options.value("c").or(options.value("w")).map_or(Ok(PINGS), str::parse))
    else {
        return job.usage(USAGE);
    };
    let address = match job.target(name, &format!("ping: bad address '{name}'"), 1) {
        Ok(address) => address,
        Err(exit) => return Ok(exit),
    };
    let millis = |micros: u64| format!("{}.{:03}", micros / 1_000, micros % 1_000);
    job.print(&format!("PING {name} ({address}): 56 data bytes\n"));
    if job.lacks_route(&job.probe(address, None)) {
        return Ok(job.fail("ping: sendto: Network unreachable"));
    }
    let mut times = Vec::new();
    let mut last_silence = None;
    for number in 0..count {
        job.count_command()?;
        match job.probe(address, None) {
            Reach::Host { round_trip, .. } | Reach::Container { round_trip, .. } => {
                let micros = (round_trip.as_nanos() / 1_000).max(50);
                times.push(micros);
                if !options.has("q") {
                    job.print(&format!(
                        "64 bytes from {address}: seq={number} ttl=64 time={} ms\n",
                        millis(micros)
                    ));
                }
            }
            Reach::Silent(silence) => last_silence = Some(silence),
            Reach::Balancer { .. } | Reach::Refused | Reach::Outside => {
                last_silence = Some(Silence::NoSuchContainer)
            }
        }
        if number + 1 < count || (times.len() as u64) < count {
            job.pass(SECOND)?;
        }
    }
    let received = times.len() as u64;
    let loss = (count - received) * 100 / count;
    job.print(&format!("\n--- {name} ping statistics ---\n{count} packets transmitted, {received} packets received, {loss}% packet loss\n"));
    if let (Some(shortest), Some(longest)) = (times.iter().min(), times.iter().max()) {
        let times = [*shortest, times.iter().sum::<u64>() / received, *longest].map(millis).join("/");
        job.print(&format!("round-trip min/avg/max = {times} ms\n"));
    }
    if let Some(silence) = last_silence {
        job.note_silence(silence);
    }
    if !options.has("c w") {
        job.note("shell-ping-ends", &[("count", &PINGS.to_string())]);
    }
    Ok(u8::from(received == 0))
}

pub(super) fn nc(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let usage = format!("{program} -z [-uv] [-w SECONDS] HOST PORT...");
    let options = Arguments::read(arguments, "z v u n 4 w=", Flags::Anywhere)
        .filter(|options| options.has("z"))
        .unwrap_or_default();
    let range = |text: &&str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(first.parse::<u16>().ok()?..=last.parse().ok()?)
    };
    let ranges: Option<Vec<_>> = options.rest.iter().skip(1).map(range).collect();
    let (Some(name), Some(ranges @ [_, ..]), Some(timeout)) =
        (options.rest.first(), ranges.as_deref(), options.value("w").map_or(Some(TIMEOUT), duration))
    else {
        return job.usage(&usage);
    };
    let address =
        match job.target(name, &format!("nc: getaddrinfo for host \"{name}\": Name or service not known"), 1)
        {
            Ok(address) => address,
            Err(exit) => return Ok(exit),
        };
    let protocol = if options.has("u") { TransportProtocol::Udp } else { TransportProtocol::Tcp };
    let mut exit = 1;
    let kind = protocol.name();
    for port in ranges.iter().cloned().flatten() {
        job.count_command()?;
        let reach = job.probe(address, Some((protocol, port)));
        let reach = job.connect(reach);
        let silence = match reach {
            Reach::Silent(silence) => Some(silence),
            Reach::Outside => Some(Silence::NoSuchContainer),
            Reach::Host { .. } | Reach::Container { .. } | Reach::Balancer { .. } | Reach::Refused => None,
        };
        // A datagram that is lost looks like one that has arrived.
        let line = if reach == Reach::Refused {
            format!("nc: connect to {name} ({address}) port {port} ({kind}) failed: Connection refused")
        } else if job.lacks_route(&reach) {
            format!("nc: connect to {name} ({address}) port {port} ({kind}) failed: Network unreachable")
        } else if silence.is_some() && protocol == TransportProtocol::Tcp {
            job.pass(timeout)?;
            format!(
                "nc: connect to {name} ({address}) port {port} (tcp) timed out: Operation now in progress"
            )
        } else {
            exit = 0;
            format!("Connection to {name} ({address}) {port} port [{kind}/*] succeeded!")
        };
        if options.has("v") {
            job.print_error(&format!("{line}\n"));
        }
        if let Reach::Container { host, task, .. } = reach {
            job.note_listener(host, task, port, job.is_of_host(name));
        }
        if let Some(silence) = silence {
            job.note_silence(silence);
            if protocol == TransportProtocol::Udp {
                job.note("shell-udp-silence", &[]);
            }
        }
    }
    Ok(exit)
}
