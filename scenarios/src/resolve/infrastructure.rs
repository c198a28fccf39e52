//! The keys for disks, registry tokens, firewalls and the options of a swarm's networks.

use sim_core::kernel::SortedSet;
use sim_core::model::command::SwarmCommand;
use sim_core::model::setup::{ImageProfile, Start, SwarmNetworking, SwarmPart};
use sim_core::model::{DockerCommand, LogOnFullDisk, Packets, SwarmPort};

use super::cluster::ResolvedCluster;
use super::reader::{Reader, word};
use crate::error::{Location, Problem};
use crate::file::{FaultFile, ImageFile, NameList, SettingsFile};
use crate::{docker, limits};

/// The word for IP protocol 50 among the ports of a `block`.
const ESP: &str = "esp";
/// The addresses of the ingress network that no node can have: the first, the last and the gateway.
const RESERVED_ADDRESSES: u64 = 3;

/// What a `block` closes.
#[derive(Debug, Default)]
pub(super) struct ClosedPorts {
    pub(super) ports: Vec<SwarmPort>,
    pub(super) packets: SortedSet<Packets>,
}

/// Reads `port` of a fault. Other numbers than those of the swarm's usual ports are left to [`check_data_path_ports`].
pub(super) fn closed_ports(reader: &mut Reader<'_>, file: &FaultFile) -> ClosedPorts {
    let mut closed = ClosedPorts::default();
    for text in file.port.iter().flat_map(NameList::texts) {
        reader.given(text, "port", |reader, text, at| {
            let number = text.parse::<u16>().ok().filter(|number| number.to_string() == text);
            if let Some(port) = SwarmPort::ALL.into_iter().find(|port| Some(port.number()) == number) {
                closed.ports.push(port);
            } else if let Some(number) = number {
                reader.blocked_ports.push((number, at.clone()));
                closed.packets.insert(Packets::DataPathPort(number));
            } else if text.eq_ignore_ascii_case(ESP) {
                closed.packets.insert(Packets::Esp);
            } else {
                refuse_port(reader, text, at.clone());
            }
            Some(())
        });
    }
    closed
}

/// Reports the blocked ports that no swarm uses. Call it when all commands are known.
pub(crate) fn check_data_path_ports(reader: &mut Reader<'_>) {
    let used = data_path_ports(reader);
    for (port, at) in std::mem::take(&mut reader.blocked_ports) {
        if !used.contains(&port) {
            refuse_port(reader, &port.to_string(), at);
        }
    }
}

fn data_path_ports(reader: &Reader<'_>) -> SortedSet<u16> {
    reader.data_path_ports.iter().copied().chain(reader.setup.networking.moved_port()).collect()
}

/// The data path port that a command chooses for a new swarm, unless it is the usual one.
pub(super) fn moved_port(command: &DockerCommand) -> Option<u16> {
    let DockerCommand::Swarm(SwarmCommand::Init { networking, .. }) = command else { return None };
    networking.as_ref()?.moved_port()
}

fn refuse_port(reader: &mut Reader<'_>, text: &str, at: Location) {
    let help = match text {
        "50" => format!("write `{ESP}` for IP protocol 50"),
        _ => {
            let ports = SwarmPort::ALL.map(SwarmPort::number).into_iter().chain(data_path_ports(reader));
            let ports: Vec<String> = ports.map(|port| port.to_string()).collect();
            format!("expected one of: {}, {ESP}", ports.join(", "))
        }
    };
    reader.fail(at, Problem::Invalid { what: "swarm port", text: text.to_owned() }, help);
}

/// Reads `log` of a full disk.
pub(super) fn log_on_full_disk(reader: &mut Reader<'_>, file: &FaultFile) -> LogOnFullDisk {
    let words = [
        ("repairable", LogOnFullDisk::Repairable),
        ("irreparable", LogOnFullDisk::Irreparable),
        ("spared", LogOnFullDisk::Spared),
    ];
    let log = reader.given(&file.log, "log", word("state of the log", &words));
    log.unwrap_or_default()
}

/// Reads `token_lasts` of an image, which makes it private.
pub(super) fn token_lifetime(
    reader: &mut Reader<'_>,
    image: &str,
    file: &ImageFile,
    profile: &mut ImageProfile,
) {
    let lifetime = reader.given(&file.token_lasts, "token_lasts", |reader, text, at| {
        if file.private.is_some() && !profile.private {
            let problem = Problem::Contradiction("an image that is not private needs no token");
            reader.fail(at.clone(), problem, "remove `private` or `token_lasts`");
        }
        reader.positive_duration(text, at)
    });
    if let Some(lifetime) = lifetime {
        profile.private = true;
        reader.setup.token_lifetimes.insert(image.to_owned(), lifetime);
    }
}

/// The settings for the networks of a swarm.
#[derive(Debug, Default)]
pub(crate) struct NetworkSettings {
    networking: SwarmNetworking,
    /// The place of the last one that was given.
    at: Option<Location>,
}

impl NetworkSettings {
    /// Applies those that a table has.
    pub(crate) fn read(&mut self, reader: &mut Reader<'_>, file: &SettingsFile) {
        let NetworkSettings { networking, at: last } = self;
        reader.given(&file.data_path_port, "data_path_port", |reader, text, at| {
            networking.data_path_port = u16::try_from(reader.number(text, at, "port", u16::MAX.into())?).ok();
            last.replace(at.clone())
        });
        if let Some(pools) = &file.default_addr_pool {
            let at = reader.place(pools.at(), "default_addr_pool");
            if let Err(exceeded) = limits::ADDRESS_POOLS.check(pools.texts().len() as u64) {
                return reader.exceed(at, exceeded);
            }
            (networking.pools, *last) =
                (reader.each(pools.texts(), "default_addr_pool", read_pool), Some(at));
        }
        let length = file.default_addr_pool_mask_length.as_ref();
        reader.given(length, "default_addr_pool_mask_length", |reader, text, at| {
            networking.subnet_bits = u8::try_from(reader.number(text, at, "mask length", 32)?).ok();
            last.replace(at.clone())
        });
    }

    /// Checks them together, and puts them into the set-up.
    pub(crate) fn keep(self, reader: &mut Reader<'_>, cluster: &ResolvedCluster) {
        let NetworkSettings { networking, at: Some(at) } = self else { return };
        let nodes = cluster.hosts.values().filter(|host| host.part != SwarmPart::None).count();
        let ingress = networking.ingress_at_start(nodes);
        let room = (1u64 << (32 - ingress.prefix_bits)).saturating_sub(RESERVED_ADDRESSES);
        if let Some(refusal) = networking.refusal() {
            let help = "the port is from 1024 to 49151, and the mask length (default: 24) from that of the pools to 29";
            reader.fail(at, Problem::Refused(format!("docker refuses these settings: {refusal}")), help);
        } else if networking.subnet_bits.is_some() && networking.pools.is_empty() {
            let problem = Problem::Contradiction("docker ignores a mask length without a pool");
            reader.fail(at, problem, "add `default_addr_pool`, such as `10.0.0.0/8`");
        } else if cluster.start != Start::Empty && !networking.pools.is_empty() && room < nodes as u64 {
            let problem =
                format!("the ingress network {ingress} has addresses for {room} of the {nodes} nodes");
            reader.fail(at, Problem::Refused(problem), "write a smaller `default_addr_pool_mask_length`");
        }
        reader.setup.networking = networking;
    }
}

fn read_pool(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<sim_core::model::Subnet> {
    let help = "write a range of IPv4 addresses, such as `10.20.0.0/16`";
    docker::address_pool(text).or_else(|| reader.invalid(text, at, "address pool", help))
}
