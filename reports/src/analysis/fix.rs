//! A fix as a value: what an operator does, and what they write on which line of their files.
use sim_core::kernel::{SimDuration, SortedSet};

use super::places::Place;

/// Edits of one line are only joined up to this many characters, so that their place fits beside them.
const JOINED_MAX: usize = 56;

/// One thing that a tried remedy has changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FixStep {
    /// What an operator does.
    pub action: FixAction,
    /// What they write for it. Empty if no file of theirs describes it, such as the clients of a stack file.
    pub edits: Vec<Edit>,
}

/// A change of one of the user's files.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Edit {
    /// The text, in the syntax of its place.
    pub text: String,
    /// The line that changes, or that of the table which gets a new key.
    pub place: Option<Place>,
    /// What to do with the text.
    pub kind: EditKind,
}

/// What to do with the text of an [`Edit`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EditKind {
    /// Words of a command line. They replace the earlier value of their flag, port or label.
    Flags,
    /// YAML keys with their values, which replace earlier ones. Dots separate nested keys.
    Keys,
    /// A line of its own: an item of the list or table at its place, or a command to type.
    Item,
    /// The text is deleted.
    Removal,
}

/// What an operator does. Services and nodes are given by their names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum FixAction {
    /// A change of the spec or the program of a service.
    Service { service: String, fix: ServiceFix },
    /// A change of those who send requests to a service.
    Clients { service: String, fix: ClientFix },
    /// A change of the service `proxy`. `kind` is the name of its program, such as `traefik`.
    Proxy { proxy: String, kind: &'static str, fix: ProxyFix },
    /// The firewall lets these ports through between the nodes.
    OpenPorts(Vec<FirewallPort>),
    /// The firewall lets IP protocol 50 through between the nodes.
    AllowEsp,
    /// The swarm gets this heartbeat period.
    Heartbeat(Trend, SimDuration),
    /// A network is created with another subnet.
    Subnet { network: String, subnet: String },
    /// These workers become managers.
    Promote(Vec<String>),
    /// These dead managers are demoted.
    Demote(Vec<String>),
    /// Steps of the timeline come so much later after the step before them.
    Wait(SimDuration),
    /// A round of maintenance gets the shortest pause that was safe with so many seeds. With the slowest of these, it `takes` this long.
    Pause { pause: SimDuration, takes: SimDuration, seeds: usize },
    /// This node becomes active.
    Activate(String),
    /// A node gets a label, which is written as `key=value`.
    LabelNode { node: String, label: String },
    /// Any other docker command, without `docker`.
    Command(String),
    /// A change that has no variant, in a few words.
    Other(String),
}

/// A change of the spec or the program of a service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum ServiceFix {
    /// A setting gets another amount.
    Amount(Quantity, Trend, Amount),
    /// Updates get this order, as docker spells it.
    UpdateOrder(&'static str),
    /// Rollbacks get this order, as docker spells it.
    RollbackOrder(&'static str),
    /// Updates get this failure action, as docker spells it.
    FailureAction(&'static str),
    /// Tasks get this restart condition, as docker spells it.
    RestartCondition(&'static str),
    /// The service gets this mode, as docker spells it.
    Mode(&'static str),
    /// The service gets this endpoint mode, as docker spells it.
    EndpointMode(&'static str),
    /// The service gets a health check that queries its program.
    HealthCheck,
    /// The port `target` of its tasks is published.
    Publish { published: u16, target: u16 },
    /// Its ports in host mode change to ingress mode.
    IngressMode,
    /// Its tasks join this network.
    JoinNetwork(String),
    /// Its tasks leave this network.
    LeaveNetwork(String),
    /// A constraint is removed, added or replaced.
    Constraint { old: Option<String>, new: Option<String> },
    /// Its tasks are spread over the values of this label of nodes.
    Spread(String),
    /// A label tells Traefik to reach its tasks on this network.
    TraefikNetwork(String),
    /// A label tells Traefik to connect to this port of its tasks.
    TraefikPort(String),
    /// It gets any other label, which is written as `key=value`.
    Label(String),
    /// It is deployed with the credentials of the client.
    RegistryAuth,
    /// After the stop signal, its program finishes the open requests.
    FinishRequests,
    /// After the stop signal, its program serves for this long, and then exits.
    ServeOn(SimDuration),
    /// A forced update runs the job again.
    RunAgain,
    /// A forced update replaces its tasks.
    ForceUpdate,
    /// A constraint ties it to this node.
    Pin(String),
    /// An update moves its tasks off this node.
    MoveOff(String),
}

/// A setting of a service that has an amount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "these are docker's settings")]
pub enum Quantity {
    Replicas,
    ReplicasPerNode,
    MemoryLimit,
    MemoryReservation,
    CpuReservation,
    StopGracePeriod,
    HealthInterval,
    HealthTimeout,
    HealthStartPeriod,
    RestartDelay,
    RestartAttempts,
    UpdateParallelism,
    UpdateDelay,
    UpdateMonitor,
    UpdateFailureRatio,
}

/// The value of a [`Quantity`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Amount {
    /// A number of tasks or attempts.
    Count(u64),
    /// A duration.
    Time(SimDuration),
    /// An amount of memory.
    Bytes(i64),
    /// A number of CPUs or a ratio, in billionths.
    Billionths(i64),
}

/// How a new value compares with those that it replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trend {
    /// It is greater.
    Raise,
    /// It is less.
    Lower,
    /// There was none, or it lies between them.
    Set,
}

/// A change of the clients of a service, or of their load balancer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum ClientFix {
    /// They look the name up for each connection.
    NoDnsCache,
    /// They retry this often.
    Retries(Trend, u8),
    /// They give up connecting sooner, and retry.
    QuickRetries { connect_timeout: SimDuration, retries: u8 },
    /// They wait this long for an answer.
    Timeout(Trend, SimDuration),
    /// They pause before a retry, at first for this long.
    Backoff(SimDuration),
    /// They send to this name and port.
    Address(String),
    /// They send to these nodes.
    Nodes(Vec<String>),
    /// Their load balancer checks the nodes at this interval.
    CheckNodes(SimDuration),
    /// They get a load balancer that sends to all nodes, and checks them at this interval.
    Balancer(SimDuration),
}

/// A change of a reverse proxy.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the variants explain their fields")]
pub enum ProxyFix {
    /// It polls the managers, or looks up names, at this interval.
    Poll(SimDuration),
    /// It gives up connecting sooner, and retries.
    QuickRetries { connect_timeout: SimDuration, retries: u8 },
    /// A route leads to this name and port.
    Route(String),
}

/// A port that nodes use among each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FirewallPort {
    /// Its number.
    pub number: u16,
    /// Its protocols: `tcp`, `udp` or `tcp+udp`.
    pub protocols: &'static str,
}

impl Trend {
    /// The trend from one value to another.
    #[must_use]
    pub fn between<T: Ord>(old: T, new: T) -> Self {
        if new > old { Trend::Raise } else { Trend::Lower }
    }
}

impl Edit {
    /// The edits without repetitions. Flags and keys for the same line are joined, as far as they stay short.
    #[must_use]
    pub fn joined<'a>(edits: impl IntoIterator<Item = &'a Edit>) -> Vec<Edit> {
        let mut seen = SortedSet::new();
        let mut joined: Vec<Edit> = Vec::new();
        for edit in edits {
            if !seen.insert(edit) {
                continue;
            }
            let longer = joined.iter_mut().find_map(|earlier| Some((earlier.joined_text(edit)?, earlier)));
            match longer {
                Some((text, earlier)) => earlier.text = text,
                None => joined.push(edit.clone()),
            }
        }
        joined
    }

    /// The edits of a fix, [joined](Self::joined) only within one service, because a line can have the commands of several. Each
    /// comes with the name of its service, if it changes one.
    #[must_use]
    pub fn of_steps(steps: &[FixStep]) -> Vec<(Option<&str>, Edit)> {
        let mut all: Vec<(Option<&str>, Edit)> = Vec::new();
        let mut seen = SortedSet::new();
        for step in steps {
            let owner = if let FixAction::Service { service, .. } = &step.action {
                Some(service.as_str())
            } else {
                None
            };
            for edit in step.edits.iter().filter(|edit| seen.insert((owner, *edit))) {
                let mut own = all.iter_mut().filter(|(known, _)| *known == owner);
                match own.find_map(|(_, earlier)| Some((earlier.joined_text(edit)?, earlier))) {
                    Some((text, earlier)) => earlier.text = text,
                    None => all.push((owner, edit.clone())),
                }
            }
        }
        all
    }

    fn joined_text(&self, next: &Edit) -> Option<String> {
        let separator = match self.kind {
            EditKind::Flags => " ",
            EditKind::Keys => ", ",
            EditKind::Item | EditKind::Removal => return None,
        };
        if self.kind != next.kind || self.place.is_none() || self.place != next.place {
            return None;
        }
        let text = [self.text.as_str(), &next.text].join(separator);
        (text.chars().count() <= JOINED_MAX).then_some(text)
    }
}
