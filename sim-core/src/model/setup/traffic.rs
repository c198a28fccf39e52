//! Sources of requests: their clients, targets and rates; and how programs serve the requests.
use std::collections::BTreeMap;
use std::num::{NonZeroU16, NonZeroU32};

use crate::kernel::{Ppm, SimDuration, Stream};
use crate::model::{HostId, TrafficId, TransportProtocol};

/// A source of requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Traffic {
    /// Its name, unique in the scenario.
    pub name: String,
    /// The name that clients inside the swarm look up.
    pub address: String,
    /// The service for which the requests are meant.
    pub service: String,
    /// The published port; for clients inside the swarm, a port of the service's program.
    pub port: u16,
    /// The transport protocol. With UDP, the request and its answer are one datagram each.
    pub protocol: TransportProtocol,
    /// Where its requests come from.
    pub origin: Origin,
    /// How often there are requests.
    pub load: Load,
    /// How its clients behave.
    pub client: ClientBehaviour,
    /// How long it lasts.
    pub lasts: SimDuration,
}

impl Traffic {
    /// True if there are no connections: lost datagrams are not sent again, and the sender is not notified.
    #[must_use]
    pub fn sends_datagrams(&self) -> bool {
        self.protocol == TransportProtocol::Udp
    }
}

/// Where requests come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Clients outside the swarm send to nodes.
    Outside {
        /// The nodes, which are used in turn.
        through: Vec<HostId>,
        /// How a load balancer in front of the nodes checks which of them answer, if there is one.
        check: Option<EntryCheck>,
    },
    /// The tasks of a service send the requests, in turn.
    Tasks {
        /// Name of the service.
        service: String,
    },
    /// Programs of an image send the requests while they serve other requests.
    Calls {
        /// The image.
        image: String,
    },
}

/// How a load balancer in front of the nodes checks which of them answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryCheck {
    /// Time between two checks of a node.
    pub every: SimDuration,
    /// Consecutive failed checks after which a node gets no more requests.
    pub falls: u32,
    /// Consecutive passed checks after which it gets requests again.
    pub rises: u32,
}

/// How often there are requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Load {
    /// One per interval, whatever happens to the previous ones.
    Constant(SimDuration),
    /// Independent of each other, with this mean interval.
    Poisson(SimDuration),
    /// Each user sends the next request some time after the answer to the previous one.
    Users {
        /// Number of users.
        users: u32,
        /// Time between an answer and the next request of the same user.
        think: Spread,
    },
    /// One for each served request that needs it.
    OnDemand,
}

/// How clients send requests and wait for answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientBehaviour {
    /// How long a client waits for a connection. Default 5 s.
    pub connect_timeout: SimDuration,
    /// How long it waits for the answer, the connection included. Default 10 s.
    pub timeout: SimDuration,
    /// Number of retries after a failure. Default: none.
    pub retries: u8,
    /// Number of connections, or of client ports for datagrams, that are kept for further requests; zero: each
    /// request has its own. Default 0.
    pub kept_connections: u32,
    /// True if addresses are cached for their time to live; false if each request looks them up.
    pub keeps_addresses: bool,
}

impl Default for ClientBehaviour {
    fn default() -> Self {
        ClientBehaviour {
            connect_timeout: SimDuration::from_secs(5),
            timeout: SimDuration::from_secs(10),
            retries: 0,
            kept_connections: 0,
            keeps_addresses: false,
        }
    }
}

/// The addresses, ports, kernel and backoff of the clients of a source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientNetwork {
    /// Number of source addresses of external clients, as the nodes see them: 1 behind a proxy. Default: so many that
    /// the ICMP rate limit never applies. Clients inside the swarm always have the address of their task.
    pub addresses: Option<NonZeroU32>,
    /// Number of source ports that each of these addresses uses in turn. It has no effect without `addresses`. Default:
    /// no port is reused.
    pub source_ports: Option<NonZeroU16>,
    /// The address of external clients, as the nodes see it. It only matters if an overlay network has it in its subnet.
    /// Default: one that none has.
    pub address: Option<std::net::Ipv4Addr>,
    /// When an unanswered SYN is sent again.
    pub retransmission: SynRetransmission,
    /// How long a client waits before a retry. Default: not at all.
    pub backoff: Option<Backoff>,
}

/// Exponential backoff: the pause before a retry doubles with each failed attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backoff {
    /// The pause before the first retry.
    pub initial: SimDuration,
    /// The longest pause. Default 30 s, or `initial` if that is longer.
    pub max: SimDuration,
    /// True for full jitter: the client waits for a uniformly random part of the pause. Default true.
    pub jitter: bool,
}

impl Backoff {
    /// Backoff with full jitter.
    #[must_use]
    pub fn new(initial: SimDuration) -> Self {
        Backoff { initial, max: initial.max(SimDuration::from_secs(30)), jitter: true }
    }

    /// The pause before the next retry, after `earlier` ones.
    pub(crate) fn pause(self, earlier: u8, rng: &mut Stream) -> SimDuration {
        let longest = self.initial.times(2_u64.saturating_pow(earlier.into())).min(self.max);
        if self.jitter { rng.span(SimDuration::ZERO, longest) } else { longest }
    }
}

/// The share of requests that the program of an image answers with an error, after it has worked on them as usual.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ErrorRate {
    /// The share on all hosts that `on` does not list.
    pub usual: Ppm,
    /// The hosts on which it differs.
    pub on: BTreeMap<HostId, Ppm>,
}

impl ErrorRate {
    /// The HTTP status of these errors.
    pub const STATUS: u16 = 500;

    /// The share on a host.
    #[must_use]
    pub fn on_host(&self, host: HostId) -> Ppm {
        self.on.get(&host).copied().unwrap_or(self.usual)
    }
}

/// When the kernel of a client retransmits the first packet of a TCP connection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SynRetransmission {
    /// After 1, 3, 7, 15 seconds and so on, as Linux 6.1 does.
    #[default]
    Exponential,
    /// After 1, 2, 3, 4, 5, 7, 11 seconds and so on, as Linux 6.12 does (`net.ipv4.tcp_syn_linear_timeouts`).
    Linear,
}

impl SynRetransmission {
    /// The delay before the next retransmission, after `earlier` ones.
    pub(crate) fn pause(self, earlier: u8) -> SimDuration {
        let doublings = match self {
            SynRetransmission::Exponential => earlier,
            SynRetransmission::Linear => earlier.saturating_sub(4),
        };
        SimDuration::from_secs(1 << doublings.min(10))
    }
}

/// What a program does with its connections between the stop signal and its end.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnStop {
    /// It serves as before.
    #[default]
    KeepServing,
    /// It closes its port and all connections at once.
    Die,
    /// It closes its port and idle connections, and the other connections after their answer.
    Finish,
}

/// How the program of an image serves requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerBehaviour {
    /// Ports that it listens on. Default: all.
    pub ports: Option<Vec<(TransportProtocol, u16)>>,
    /// Time from the start of the process until it listens. Default 0.
    pub listens_after: SimDuration,
    /// Time that a request takes. Default 1 ms.
    pub takes: Spread,
    /// Number of requests that it handles at the same time. Default: any number.
    pub at_once: Option<u32>,
    /// Number of further requests that can wait. Default 128.
    pub queue: u32,
    /// Time from the start of the process after which it accepts connections and never answers. Default: never.
    pub hangs_after: Option<SimDuration>,
    /// How much slower it is after its start. Default: not at all.
    pub slow_start: Option<SlowStart>,
    /// Requests to other services, one after the other, before it answers.
    pub calls: Vec<TrafficId>,
}

/// A program that is slow at first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlowStart {
    /// Time until it reaches its normal speed.
    pub lasts: SimDuration,
    /// How many times longer a request takes at the very beginning.
    pub times: u32,
}

impl ServerBehaviour {
    /// True if the program listens on a port, once it accepts connections at all.
    pub(crate) fn has_port(&self, port: (TransportProtocol, u16)) -> bool {
        self.ports.as_ref().is_none_or(|ports| ports.contains(&port))
    }
}

impl Default for ServerBehaviour {
    fn default() -> Self {
        ServerBehaviour {
            ports: None,
            listens_after: SimDuration::ZERO,
            takes: Spread::Constant(SimDuration::from_millis(1)),
            at_once: None,
            queue: 128,
            hangs_after: None,
            slow_start: None,
            calls: Vec::new(),
        }
    }
}

/// A span of time, constant or random.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spread {
    /// Always the same.
    Constant(SimDuration),
    /// Uniform, from the first to below the second.
    Uniform(SimDuration, SimDuration),
    /// Exponentially distributed with this mean.
    Exponential(SimDuration),
}

impl Spread {
    /// Chooses a span.
    #[doc(hidden)]
    pub fn draw(self, rng: &mut Stream) -> SimDuration {
        match self {
            Spread::Constant(span) => span,
            Spread::Uniform(shortest, longest) => rng.span(shortest, longest),
            Spread::Exponential(mean) => rng.exponential(mean),
        }
    }

    /// The longest span. For an exponential distribution, its 99.9th percentile.
    #[must_use]
    pub fn longest(self) -> SimDuration {
        match self {
            Spread::Constant(span) | Spread::Uniform(_, span) => span,
            Spread::Exponential(mean) => mean.times(7),
        }
    }

    /// The mean span.
    #[must_use]
    pub fn mean(self) -> SimDuration {
        match self {
            Spread::Constant(span) | Spread::Exponential(span) => span,
            Spread::Uniform(low, high) => SimDuration::from_nanos((low + high).as_nanos() / 2),
        }
    }
}
