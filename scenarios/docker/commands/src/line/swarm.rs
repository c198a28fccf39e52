//! `docker swarm ...`.
use std::net::IpAddr;

use clap::{Args, Subcommand};
use sim_core::kernel::SimDuration;
use sim_core::model::command::{Advertised, JoinToken, RemoteAddress, SwarmChange, SwarmCommand, UnlockKey};
use sim_core::model::{Availability, NodeRole};

use super::values::{self, Refused, refused};
use super::{CommandError, FindHost};

/// The port on which managers listen.
const MANAGER_PORT: u16 = 2377;

#[derive(Debug, Subcommand)]
pub(super) enum SwarmArgs {
    Init {
        #[arg(long)]
        advertise_addr: Option<String>,
        #[command(flatten)]
        own_addresses: OwnAddresses,
        #[arg(long, value_parser = values::availability, default_value = "active")]
        availability: Availability,
        #[arg(long)]
        force_new_cluster: bool,
        #[command(flatten)]
        networking: super::swarm_networking::NetworkingFlags,
        #[command(flatten)]
        settings: SwarmFlags,
    },
    Join {
        #[arg(long, value_parser = token)]
        token: JoinToken,
        #[arg(long)]
        advertise_addr: Option<String>,
        #[command(flatten)]
        own_addresses: OwnAddresses,
        #[arg(long, value_parser = values::availability, default_value = "active")]
        availability: Availability,
        remote: String,
    },
    Leave {
        #[arg(short, long)]
        force: bool,
    },
    Update(SwarmFlags),
    UnlockKey {
        #[arg(long)]
        rotate: bool,
        #[arg(short, long)]
        quiet: bool,
    },
    Unlock,
    JoinToken {
        #[arg(long)]
        rotate: bool,
        #[arg(short, long)]
        quiet: bool,
        #[arg(value_parser = values::role)]
        role: NodeRole,
    },
    Ca {
        #[arg(long)]
        rotate: bool,
        #[arg(short, long)]
        detach: bool,
        /// Suppresses the progress output, which is never printed here.
        #[arg(short, long)]
        quiet: bool,
    },
}

/// Flags for the addresses that a host uses itself. It has only one.
#[derive(Debug, Args)]
pub(super) struct OwnAddresses {
    #[arg(long)]
    listen_addr: Option<String>,
    #[arg(long)]
    data_path_addr: Option<String>,
}

impl OwnAddresses {
    /// The address at which the manager listens.
    fn listen(self, find_host: FindHost<'_>) -> Result<Option<Advertised>, CommandError> {
        let refused = |flag, text: &str, reason| Err(CommandError::value(flag, text, reason).of_simulator());
        if let Some(text) = self.data_path_addr.as_ref().filter(|text| !is_interface(text)) {
            let reason =
                "expected an interface such as eth0: a simulated host has one address, also for containers";
            return refused("--data-path-addr", text, reason);
        }
        let Some(text) = self.listen_addr else { return Ok(None) };
        let (address, port) = address_and_port(&text);
        if port.is_some_and(|port| port != MANAGER_PORT.to_string()) {
            return refused("--listen-addr", &text, "simulated managers listen on port 2377");
        }
        if address.parse::<IpAddr>().is_err() && !is_interface(address) {
            return refused(
                "--listen-addr",
                &text,
                "expected an IP address or a network interface such as eth0",
            );
        }
        Ok(Some(Advertised { host: find_host(address), text }))
    }
}

/// Flags of `init` and `update`.
#[derive(Debug, Args)]
pub(super) struct SwarmFlags {
    #[arg(long, value_parser = values::heartbeat)]
    dispatcher_heartbeat: Option<SimDuration>,
    #[arg(long, allow_negative_numbers = true)]
    task_history_limit: Option<i64>,
    #[arg(long, value_parser = values::number)]
    snapshot_interval: Option<u64>,
    #[arg(long, value_parser = values::duration)]
    cert_expiry: Option<SimDuration>,
    #[arg(long, value_parser = values::boolean, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    autolock: Option<bool>,
}

impl SwarmArgs {
    pub(super) fn into_command(self, find_host: FindHost<'_>) -> Result<SwarmCommand, CommandError> {
        let advertised = |text: Option<String>| text.map(|text| advertised(text, find_host)).transpose();
        Ok(match self {
            SwarmArgs::Init {
                advertise_addr,
                own_addresses,
                availability,
                force_new_cluster,
                networking,
                settings,
            } => {
                let networking = networking.into_networking(force_new_cluster)?;
                let advertise = advertised(advertise_addr)?;
                let change = settings.into_change();
                let listen = own_addresses.listen(find_host)?;
                SwarmCommand::Init {
                    advertise,
                    listen,
                    availability,
                    force_new_cluster,
                    change,
                    networking,
                    settings: None,
                }
            }
            SwarmArgs::Join { token, advertise_addr, own_addresses, availability, remote } => {
                let advertise = advertised(advertise_addr)?;
                let remote = remote_address(remote, find_host)?;
                let listen = own_addresses.listen(find_host)?;
                SwarmCommand::Join { token, remote, advertise, listen, availability }
            }
            SwarmArgs::Leave { force } => SwarmCommand::Leave { force },
            SwarmArgs::Update(settings) => {
                let change = settings.into_change();
                if change == SwarmChange::default() {
                    return Err(CommandError::usage("`swarm update` needs at least one flag"));
                }
                SwarmCommand::Update(change)
            }
            SwarmArgs::UnlockKey { rotate, quiet } => SwarmCommand::UnlockKey { rotate, quiet },
            SwarmArgs::Unlock => SwarmCommand::Unlock { key: UnlockKey::default() },
            SwarmArgs::JoinToken { rotate, quiet, role } => SwarmCommand::JoinToken { role, rotate, quiet },
            SwarmArgs::Ca { rotate, detach, quiet: _ } => SwarmCommand::Ca { rotate, detach },
        })
    }
}

impl SwarmFlags {
    fn into_change(self) -> SwarmChange {
        SwarmChange {
            heartbeat_period: self.dispatcher_heartbeat,
            task_history_retention_limit: self.task_history_limit,
            snapshot_interval: self.snapshot_interval,
            certificate_validity: self.cert_expiry,
            auto_lock: self.autolock,
        }
    }
}

/// What the user types at the prompt of `swarm unlock`. Keys have names, because their text depends on the seed.
#[must_use]
pub fn typed_key(text: &str) -> UnlockKey {
    match text {
        "unlock-key" => UnlockKey::Current,
        "old-unlock-key" => UnlockKey::Previous,
        _ => UnlockKey::Text(text.to_owned()),
    }
}

/// A token by name, because its text depends on the seed. Any other text is used as written.
fn token(text: &str) -> Result<JoinToken, Refused> {
    Ok(match text {
        "worker-token" => JoinToken::Current(NodeRole::Worker),
        "manager-token" => JoinToken::Current(NodeRole::Manager),
        "old-worker-token" => JoinToken::Previous(NodeRole::Worker),
        "old-manager-token" => JoinToken::Previous(NodeRole::Manager),
        "foreign-worker-token" => JoinToken::Foreign(NodeRole::Worker),
        "foreign-manager-token" => JoinToken::Foreign(NodeRole::Manager),
        _ if text.starts_with("SWMTKN-") => JoinToken::Text(text.to_owned()),
        _ => {
            return refused(
                "expected `worker-token` or `manager-token`, with the prefix `old-` for a rotated token or \
                 `foreign-` for one of another swarm, or a token that starts with `SWMTKN-`",
            );
        }
    })
}

fn advertised(text: String, find_host: FindHost<'_>) -> Result<Advertised, CommandError> {
    let (address, _) = address_and_port(&text);
    let host = find_host(address);
    if address.parse::<IpAddr>().is_ok_and(|address| address.is_unspecified()) {
        let reason = "expected an address at which other hosts find this one";
        return Err(CommandError::value("--advertise-addr", &text, reason));
    }
    if host.is_none() && address.parse::<IpAddr>().is_err() && !is_interface(address) {
        let reason = "expected an IP address, a host name or a network interface such as eth0";
        return Err(CommandError::value("--advertise-addr", &text, reason));
    }
    Ok(Advertised { host, text })
}

/// True for the usual names of network interfaces. Every host has one, with its only address.
fn is_interface(name: &str) -> bool {
    let kinds = ["eth", "en", "em", "wl", "bond", "br"];
    kinds.iter().any(|kind| name.starts_with(kind)) && name.ends_with(|c: char| c.is_ascii_digit())
}

fn remote_address(text: String, find_host: FindHost<'_>) -> Result<RemoteAddress, CommandError> {
    let (address, port) = address_and_port(&text);
    let host = find_host(address);
    if host.is_none() && address.parse::<IpAddr>().is_err() {
        return Err(CommandError::value("HOST:PORT", &text, "expected an IP address or a host name"));
    }
    match port.map_or(Ok(MANAGER_PORT), str::parse) {
        Ok(port) => Ok(RemoteAddress { host, port, text }),
        Err(_) => Err(CommandError::value("HOST:PORT", &text, "expected a port number up to 65535")),
    }
}

fn address_and_port(text: &str) -> (&str, Option<&str>) {
    text.split_once(':').map_or((text, None), |(address, port)| (address, Some(port)))
}
