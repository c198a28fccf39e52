//! The form in which facts are hashed.
//!
//! Users pin trace hashes in their own repositories, so this form must never change. Every name that goes into a hash is a
//! literal in this file, and no rename in the code can change one. The parts of facts that derive their digest add only the
//! position of their variant and their fields in order: add new variants of these at the end.
use std::fmt::Write as _;
use std::net::Ipv4Addr;

use super::{ContainerEvent, Fact, InfrastructureEvent, NoEffect, ProxyFact, ProxyProblem, RequestsFailed};
use crate::kernel::{Digest, SimDuration, SortedSet, StateDigest};
use crate::model::{
    ContainerAction, EndSignal, Fault, Firewall, HostId, LogOnFullDisk, ObjectId, Packets, Place,
    RegistryState, SwarmPort,
};

/// The number of names that an [`Announcement`] lists.
const NAMES_MAX: usize = 6;

/// Adds values to a digest, in order.
macro_rules! add {
    ($digest:ident: $($value:expr),*) => {{ $($value.digest($digest);)* }};
}

/// The name of a kind of fact, in hashes and in trace files.
pub(super) fn kind(fact: &Fact) -> &'static str {
    match fact {
        Fact::Start => "start",
        Fact::Command { .. } => "command",
        Fact::Answer { .. } => "answer",
        Fact::Fault { fault } if matches!(**fault, Fault::Heal { .. }) => "heal",
        Fact::Fault { .. } => "fault",
        Fact::WithoutEffect(_) => "without-effect",
        Fact::Note { .. } => "note",
        Fact::RaftRole { .. } => "raft-role",
        Fact::Leadership { .. } => "leadership",
        Fact::Manager { .. } => "manager",
        Fact::RaftMember { .. } => "raft-member",
        Fact::NodeFailed { .. } => "node-failed",
        Fact::Lost { .. } => "lost",
        Fact::Session { .. } => "session",
        Fact::NodeCreated { .. } => "node-created",
        Fact::NodeStatus { .. } => "node-status",
        Fact::NodeAvailability { .. } => "node-availability",
        Fact::NodeRole { .. } => "node-role",
        Fact::NodeDesiredRole { .. } => "node-desired-role",
        Fact::NodeUpdated { .. } => "node-updated",
        Fact::NodeRemoved { .. } => "node-removed",
        Fact::ServiceCreated { .. } => "service-created",
        Fact::ServiceUpdated { .. } => "service-updated",
        Fact::ServiceUpdateStatus { .. } => "service-update-status",
        Fact::ServiceRemoved { .. } => "service-removed",
        Fact::Network { .. } => "network",
        Fact::TaskCreated { .. } => "task-created",
        Fact::TaskAssigned { .. } => "task-assigned",
        Fact::TaskState { .. } => "task-state",
        Fact::TaskDesired { .. } => "task-desired",
        Fact::TaskRemoved { .. } => "task-removed",
        Fact::Container { .. } => "container",
        Fact::Traffic { .. } => "traffic",
        Fact::RequestsFailed(_) => "request-failed",
        Fact::Backends { .. } => "backends",
        Fact::Infrastructure(_) => "infrastructure",
        Fact::Proxy(_) => "proxy",
        Fact::OutOfMemory(_) => "out-of-memory",
        Fact::MemoryInUse(_) => "memory-in-use",
        Fact::Need(_) => "need",
        Fact::Data(_) => "data",
        Fact::Standalone(_) => "standalone",
    }
}

impl StateDigest for Fact {
    fn digest(&self, digest: &mut Digest) {
        kind(self).digest(digest);
        match self {
            Fact::Start => {}
            Fact::Command { command, host, line } => add!(digest: command, host, line),
            Fact::Answer { command, exit, stdout, stderr, took } => {
                add!(digest: command, exit, stdout, stderr, took)
            }
            Fact::Fault { fault } => digest.terminated_text(&fault_text(fault)),
            Fact::WithoutEffect(reason) => add!(digest: reason),
            Fact::Note { text } => add!(digest: text),
            Fact::RaftRole { host, role, term, leader } => add!(digest: host, role, term, number(*leader)),
            Fact::Leadership { host, active } => add!(digest: host, active),
            Fact::Manager { host, event } => add!(digest: host, event),
            Fact::RaftMember { host, is_member } => add!(digest: host, is_member),
            Fact::NodeFailed { host, error } => add!(digest: host, error),
            Fact::Lost { host, loss } => add!(digest: host, loss),
            Fact::Session { host, event } => add!(digest: host, event),
            Fact::NodeCreated { node, host } => add!(digest: node, host),
            Fact::NodeStatus { node, from, to, message } => add!(digest: node, from, to, message),
            Fact::NodeAvailability { node, from, to } => add!(digest: node, from, to),
            Fact::NodeRole { node, from, to } | Fact::NodeDesiredRole { node, from, to } => {
                add!(digest: node, from, to)
            }
            Fact::NodeUpdated { node } | Fact::NodeRemoved { node } => add!(digest: node),
            Fact::ServiceCreated { service }
            | Fact::ServiceUpdated { service }
            | Fact::ServiceRemoved { service } => {
                add!(digest: service)
            }
            Fact::ServiceUpdateStatus { service, from, to, message } => {
                let [from, to] = [from, to].map(|state| state.map_or(0, |state| state as u8));
                add!(digest: service, from, to, message)
            }
            Fact::Network { network, created } => add!(digest: network, created),
            Fact::TaskCreated { task, service, slot, node, desired } => {
                add!(digest: task, number(*service), slot, number(*node), desired)
            }
            Fact::TaskAssigned { task, node } => add!(digest: task, node),
            Fact::TaskState { task, from, to, message, err } => add!(digest: task, from, to, message, err),
            Fact::TaskDesired { task, from, to } => add!(digest: task, from, to),
            Fact::TaskRemoved { task } => add!(digest: task),
            Fact::Container { task, host, event } => add!(digest: task, host, event),
            Fact::Traffic { traffic } => add!(digest: traffic),
            Fact::RequestsFailed(failed) => add!(digest: failed),
            Fact::Backends { host, network, service, event, tasks } => {
                add!(digest: host, network, service, event, tasks)
            }
            Fact::Infrastructure(event) => add!(digest: event),
            Fact::Proxy(fact) => add!(digest: fact),
            Fact::OutOfMemory(kill) => add!(digest: kill),
            Fact::MemoryInUse(share) => add!(digest: share),
            Fact::Need(fact) => add!(digest: fact),
            Fact::Data(fact) => add!(digest: fact),
            Fact::Standalone(fact) => add!(digest: fact),
        }
    }
}

/// The number of an object, or one that stands for "none".
fn number(id: Option<impl ObjectId>) -> u32 {
    id.map_or(u32::MAX, |id| u32::try_from(id.index()).expect("ids have 32 bits"))
}

impl StateDigest for RequestsFailed {
    fn digest(&self, digest: &mut Digest) {
        let RequestsFailed {
            traffic,
            failure,
            via,
            count,
            first_sent,
            last_sent,
            entry,
            task,
            host,
            address,
        } = *self;
        add!(digest: traffic, failure.name(), number(via), count, first_sent, last_sent);
        add!(digest: number(entry), number(task), number(host), address.map_or(0, Ipv4Addr::to_bits));
    }
}

impl StateDigest for ContainerEvent {
    fn digest(&self, digest: &mut Digest) {
        let text = match self {
            ContainerEvent::Pulling => "Pulling",
            ContainerEvent::Pulled => "Pulled",
            ContainerEvent::Created => "Created",
            ContainerEvent::Started => "Started",
            ContainerEvent::Healthy => "Healthy",
            ContainerEvent::Unhealthy => "Unhealthy",
            ContainerEvent::StopSignal => "StopSignal",
            ContainerEvent::Killed => "Killed",
            ContainerEvent::Exited { code } => &format!("Exited {{ code: {code} }}"),
            ContainerEvent::Lost => "Lost",
            ContainerEvent::Unmanaged => "Unmanaged",
        };
        digest.terminated_text(text);
    }
}

impl StateDigest for NoEffect {
    fn digest(&self, digest: &mut Digest) {
        let number: u8 = match self {
            NoEffect::HasNoPower(_) => 0,
            NoEffect::EngineDown(_) => 1,
            NoEffect::EngineRuns(_) => 2,
            NoEffect::Frozen(_) => 3,
            NoEffect::NotFrozen(_) => 4,
            NoEffect::NoContainer { task } => {
                digest.text(task);
                5
            }
            NoEffect::NoManager(_) => 6,
            NoEffect::SameLink { from, to, one_way } => {
                digest.terminated_text(&format!("({}, {}, {one_way})", place_text(*from), place_text(*to)));
                7
            }
        };
        add!(digest: number, self.host());
    }
}

impl StateDigest for InfrastructureEvent {
    fn digest(&self, digest: &mut Digest) {
        match self {
            InfrastructureEvent::DiskNotFull { host } => add!(digest: "disk-not-full", host),
            InfrastructureEvent::NoSpace { task, host } => add!(digest: "no-space", task, host),
            InfrastructureEvent::LogTorn { host, is_repairable } => {
                add!(digest: "log-torn", host, is_repairable)
            }
            InfrastructureEvent::LogRepaired { host } => add!(digest: "log-repaired", host),
            InfrastructureEvent::TokenExpired { task, host, issued, expired } => {
                add!(digest: "token-expired", task, host, issued, expired)
            }
            InfrastructureEvent::DataPathPort { host, port } => add!(digest: "data-path-port", host, port),
        }
    }
}

impl StateDigest for ProxyFact {
    fn digest(&self, digest: &mut Digest) {
        match self {
            ProxyFact::Lists { proxy, service, tasks } => add!(digest: "lists", proxy, service, tasks),
            ProxyFact::PollFails { proxy, problem, keeps_routes } => {
                add!(digest: "poll-fails", proxy, problem, keeps_routes)
            }
            ProxyFact::PollSucceeds { proxy } => add!(digest: "poll-succeeds", proxy),
            ProxyFact::Notices { proxy, service, problem, name } => {
                add!(digest: "notices", proxy, service, problem, name)
            }
            ProxyFact::Loses(failure) => add!(digest: "loses", failure),
        }
    }
}

impl StateDigest for ProxyProblem {
    fn digest(&self, digest: &mut Digest) {
        let name = match self {
            ProxyProblem::NotOnManager => "not-on-manager",
            ProxyProblem::NoLeader => "no-leader",
            ProxyProblem::NoEngine => "no-engine",
            ProxyProblem::NoRoute => "no-route",
            ProxyProblem::NoEntryPoint => "no-entry-point",
            ProxyProblem::NoTask => "no-task",
            ProxyProblem::AllFailed => "all-failed",
            ProxyProblem::NoName => "no-name",
            ProxyProblem::LabelsOnContainers => "labels-on-containers",
            ProxyProblem::NotEnabled => "not-enabled",
            ProxyProblem::Constrained => "constrained",
            ProxyProblem::PortMissing => "port-missing",
            ProxyProblem::BothSpellings => "both-spellings",
            ProxyProblem::InvalidValue => "invalid-value",
            ProxyProblem::RouterConflict => "router-conflict",
            ProxyProblem::DefinitionConflict => "definition-conflict",
            ProxyProblem::AmbiguousService => "ambiguous-service",
            ProxyProblem::MissingReference => "missing-reference",
            ProxyProblem::SharedService => "shared-service",
            ProxyProblem::UnknownNetwork => "unknown-network",
            ProxyProblem::RandomNetwork => "random-network",
            ProxyProblem::OtherNetwork => "other-network",
            ProxyProblem::NoSwarmProvider => "no-swarm-provider",
            ProxyProblem::ConfigurationFile => "configuration-file",
            ProxyProblem::ConfigurationFolder => "configuration-folder",
            ProxyProblem::FlagRemoved => "flag-removed",
            ProxyProblem::UnknownFlag => "unknown-flag",
            ProxyProblem::PortTaken => "port-taken",
            ProxyProblem::FlagTooNew => "flag-too-new",
            ProxyProblem::UnknownLabel => "unknown-label",
            ProxyProblem::MissingProvider => "missing-provider",
            ProxyProblem::NoSocket => "no-socket",
            ProxyProblem::ContainersNotSimulated => "containers-not-simulated",
            ProxyProblem::Ignored => "ignored",
            ProxyProblem::NotSimulated => "not-simulated",
        };
        name.digest(digest);
    }
}

/// The hashed text of a fault. Texts that users have written are quoted as in Rust.
fn fault_text(fault: &Fault) -> String {
    let of_hosts =
        |name: &str, rest: &str| format!("{name} {{ hosts: {}{rest} }}", hosts_text(fault.hosts()));
    let of_link = |name: &str, rest: &str| {
        let (from, to, one_way) = fault.link().expect("it is a fault of one link");
        format!("{name} {{ from: {}, to: {}, one_way: {one_way}{rest} }}", place_text(from), place_text(to))
    };

    match fault {
        Fault::Crash { .. } => of_hosts("Crash", ""),
        Fault::LoseDisk { .. } => of_hosts("LoseDisk", ""),
        Fault::Kill { containers_survive, .. } => {
            of_hosts("Kill", &format!(", containers_survive: {containers_survive}"))
        }
        Fault::Stop { .. } => of_hosts("Stop", ""),
        Fault::Shutdown { reboots, .. } => of_hosts("Shutdown", &format!(", reboots: {reboots}")),
        Fault::Restart { .. } => of_hosts("Restart", ""),
        Fault::Readdress { host, address } => {
            format!("Readdress {{ host: HostId({}), address: {address} }}", host.0)
        }
        Fault::Freeze { .. } => of_hosts("Freeze", ""),
        Fault::Thaw { .. } => of_hosts("Thaw", ""),
        Fault::Cut { .. } => of_link("Cut", ""),
        Fault::Heal { .. } => of_link("Heal", ""),
        Fault::Slow { by, .. } => of_link("Slow", &format!(", by: {}", duration_text(*by))),
        Fault::Loss { rate, .. } => of_link("Loss", &format!(", rate: Ppm({})", rate.0)),
        Fault::Block { port, .. } => of_link("Block", &format!(", port: {}", port_text(*port))),
        Fault::GossipLoss { rate, .. } => of_link("GossipLoss", &format!(", rate: Ppm({})", rate.0)),
        Fault::KillTask { task } => format!("KillTask {{ task: {task:?} }}"),
        Fault::ByHand { task, action } => {
            format!("ByHand {{ task: {task:?}, action: {} }}", action_text(*action))
        }
        Fault::Push { image } => format!("Push {{ image: {image:?} }}"),
        Fault::Registry { name, state } => {
            format!("Registry {{ name: {name:?}, state: {} }}", registry_text(*state))
        }
        Fault::SlowDisk { by, .. } => of_hosts("SlowDisk", &format!(", by: {}", duration_text(*by))),
        Fault::DiskFull { log, .. } => of_hosts("DiskFull", &format!(", log: {}", log_text(*log))),
        Fault::FreeDisk { .. } => of_hosts("FreeDisk", ""),
        Fault::BlockPackets(firewall) => format!("Block({})", firewall_text(firewall)),
        Fault::UnblockPackets(firewall) => format!("Unblock({})", firewall_text(firewall)),
    }
}

fn hosts_text(hosts: &[HostId]) -> String {
    let hosts: Vec<String> = hosts.iter().map(|host| format!("HostId({})", host.0)).collect();
    format!("[{}]", hosts.join(", "))
}

fn place_text(place: Place) -> String {
    match place {
        Place::Host(host) => format!("Host(HostId({}))", host.0),
        Place::Zone(zone) => format!("Zone(ZoneId({}))", zone.0),
    }
}

fn duration_text(duration: SimDuration) -> String {
    format!("SimDuration({})", duration.as_nanos())
}

fn port_text(port: SwarmPort) -> &'static str {
    match port {
        SwarmPort::Management => "Management",
        SwarmPort::Gossip => "Gossip",
        SwarmPort::Data => "Data",
    }
}

fn action_text(action: ContainerAction) -> String {
    match action {
        ContainerAction::Stop(None) => "Stop(None)".to_owned(),
        ContainerAction::Stop(Some(delay)) => format!("Stop(Some({}))", duration_text(delay)),
        ContainerAction::Restart(None) => "Restart(None)".to_owned(),
        ContainerAction::Restart(Some(delay)) => format!("Restart(Some({}))", duration_text(delay)),
        ContainerAction::Signal(EndSignal::Int) => "Signal(Int)".to_owned(),
        ContainerAction::Signal(EndSignal::Quit) => "Signal(Quit)".to_owned(),
        ContainerAction::Signal(EndSignal::Term) => "Signal(Term)".to_owned(),
    }
}

fn registry_text(state: RegistryState) -> String {
    match state {
        RegistryState::Well => "Well".to_owned(),
        RegistryState::Slow(delay) => format!("Slow({})", duration_text(delay)),
        RegistryState::Away => "Away".to_owned(),
        RegistryState::Closed => "Closed".to_owned(),
    }
}

fn log_text(log: LogOnFullDisk) -> &'static str {
    match log {
        LogOnFullDisk::Repairable => "Repairable",
        LogOnFullDisk::Irreparable => "Irreparable",
        LogOnFullDisk::Spared => "Spared",
    }
}

fn firewall_text(Firewall { links, one_way, packets }: &Firewall) -> String {
    let links: Vec<String> =
        links.iter().map(|(from, to)| format!("({}, {})", place_text(*from), place_text(*to))).collect();
    let packets = match packets {
        Packets::Esp => "Esp".to_owned(),
        Packets::DataPathPort(port) => format!("DataPathPort({port})"),
    };
    format!("Firewall {{ links: [{}], one_way: {one_way}, packets: {packets} }}", links.join(", "))
}

/// The form of four faults in hashes and trace files, where each takes two records: a note with the names of its targets, and
/// then a record of the kind `infrastructure`. The fact of the fault has the number of the note.
pub struct Announcement {
    /// The text of the note: `fault: full disk on w1`.
    pub note: String,
    /// The kind of the fault in the second record.
    pub kind: &'static str,
}

impl Announcement {
    /// None for a fault that is one record, as new faults are. `name` gives the names of hosts and zones.
    #[must_use]
    #[expect(clippy::wildcard_enum_match_arm, reason = "no further fault gets this form")]
    pub fn of<'a>(fault: &Fault, name: &dyn Fn(Place) -> &'a str) -> Option<Self> {
        let hosts = || name_list(fault.hosts().iter().map(|host| Place::Host(*host)), name);
        let rule = |firewall: &Firewall| {
            let near = name_list(firewall.links.iter().map(|(from, _)| *from), name);
            let far = name_list(firewall.links.iter().map(|(_, to)| *to), name);
            let packets = match firewall.packets {
                Packets::Esp => "ESP".to_owned(),
                Packets::DataPathPort(port) => format!("port {port}"),
            };
            let (before, between) = if firewall.one_way { ("from", "to") } else { ("between", "and") };
            format!("{packets} {before} {near} {between} {far}")
        };

        let (kind, note) = match fault {
            Fault::DiskFull { .. } => ("disk-full", format!("fault: full disk on {}", hosts())),
            Fault::FreeDisk { .. } => ("free-disk", format!("repair: free space on {}", hosts())),
            Fault::BlockPackets(firewall) => ("block", format!("fault: block of {}", rule(firewall))),
            Fault::UnblockPackets(firewall) => {
                ("unblock", format!("repair: end of the block of {}", rule(firewall)))
            }
            _ => return None,
        };
        Some(Announcement { note, kind })
    }

    /// What is hashed for its two records.
    pub(crate) fn records(self, fault: &Fault) -> (impl StateDigest, impl StateDigest) {
        (Fact::Note { text: self.note.into() }, AnnouncedFault(fault_text(fault)))
    }
}

/// The second record of an [`Announcement`], with the text of its fault.
struct AnnouncedFault(String);

impl StateDigest for AnnouncedFault {
    fn digest(&self, digest: &mut Digest) {
        add!(digest: "infrastructure", "fault");
        digest.terminated_text(&self.0);
    }
}

/// `w1`, or `[w1, w2]` as in a scenario file.
fn name_list<'a>(places: impl Iterator<Item = Place>, name: &dyn Fn(Place) -> &'a str) -> String {
    let places: SortedSet<Place> = places.collect();
    let names: Vec<&str> = places.iter().take(NAMES_MAX).map(|place| name(*place)).collect();

    let mut list = names.join(", ");
    if places.len() > NAMES_MAX {
        let _ = write!(list, ", {} more", places.len() - NAMES_MAX);
    }
    if places.len() == 1 { list } else { format!("[{list}]") }
}
