//! `docker network ...`.
use std::net::{IpAddr, Ipv4Addr};

use clap::Subcommand;
use sim_core::model::command::{Listing, NetworkCommand};
use sim_core::model::standalone::{BridgeSpec, LocalCommand, NetworkRequest};
use sim_core::model::{Annotations, DockerCommand, NetworkSpec, Subnet, SubnetSpec};

use super::listing::ContainerFlags;
use super::values::{self, Refused, refused};
use super::{CommandError, format};
use crate::api::convert::address_range;

#[derive(Debug, Subcommand)]
pub(super) enum NetworkArgs {
    Create {
        #[arg(short, long, default_value = "bridge")]
        driver: String,
        #[arg(long)]
        attachable: bool,
        #[arg(long)]
        internal: bool,
        #[arg(long)]
        ingress: bool,
        #[arg(long, value_parser = values::label)]
        label: Vec<(String, String)>,
        #[arg(short = 'o', long, value_parser = values::label)]
        opt: Vec<(String, String)>,
        #[arg(long, value_parser = subnet, value_delimiter = ',')]
        subnet: Vec<Subnet>,
        #[arg(long, value_delimiter = ',')]
        gateway: Vec<Ipv4Addr>,
        network: String,
    },
    Connect {
        #[arg(long, value_delimiter = ',')]
        alias: Vec<String>,
        #[arg(long)]
        ip: Option<Ipv4Addr>,
        network: String,
        container: String,
    },
    Disconnect {
        /// It is for containers that the engine has lost, which does not happen here.
        #[arg(short = 'f', long = "force")]
        _force: bool,
        network: String,
        container: String,
    },
    #[command(alias = "list")]
    Ls(ContainerFlags),
    #[command(alias = "remove")]
    Rm {
        #[arg(short, long)]
        force: bool,
        #[arg(required = true, value_name = "NETWORK")]
        networks: Vec<String>,
    },
    Inspect {
        #[arg(short, long)]
        format: Option<String>,
        #[arg(short, long)]
        verbose: bool,
        #[arg(required = true, value_name = "NETWORK")]
        networks: Vec<String>,
    },
}

impl NetworkArgs {
    pub(super) fn into_command(self) -> Result<DockerCommand, CommandError> {
        let command = match self {
            NetworkArgs::Connect { alias, ip, network, container } => {
                let network =
                    NetworkRequest { network, aliases: alias, address: ip, ..NetworkRequest::default() };
                return Ok(LocalCommand::Connect { container, network }.into());
            }
            NetworkArgs::Disconnect { network, container, .. } => {
                return Ok(LocalCommand::Disconnect { container, network }.into());
            }
            NetworkArgs::Create {
                driver,
                attachable,
                internal,
                ingress,
                label,
                opt,
                subnet,
                gateway,
                network,
            } => {
                if driver == "bridge" && !ingress {
                    let labels = label.into_iter().collect();
                    let options = opt.into_iter().collect();
                    let subnets = with_gateways(&subnet, gateway)?;
                    let request = String::new();
                    let spec = BridgeSpec {
                        name: network,
                        driver,
                        subnets,
                        labels,
                        options,
                        internal,
                        attachable,
                        request,
                    };
                    return Ok(LocalCommand::CreateNetwork(spec.into()).into());
                }
                if driver != "overlay" {
                    let reason = if ingress {
                        "the ingress network is an overlay"
                    } else {
                        "only overlay and bridge networks are simulated"
                    };
                    let drivers: &[&str] = if ingress { &["overlay"] } else { &["bridge", "overlay"] };
                    let error = CommandError::value("--driver", &driver, reason)
                        .offering(&driver, drivers, "drivers");
                    return Err(if ingress { error } else { error.of_simulator() });
                }
                let annotations = Annotations { name: network, labels: label.into_iter().collect() };
                let spec = NetworkSpec {
                    annotations,
                    driver,
                    options: opt.into_iter().collect(),
                    ingress,
                    attachable,
                    internal,
                    ipam_driver: String::new(),
                    subnets: with_gateways(&subnet, gateway)?,
                    extras: Default::default(),
                };
                NetworkCommand::Create { spec: Box::new(spec) }
            }
            NetworkArgs::Ls(flags) => NetworkCommand::List(checked(flags.into_listing()?)?),
            NetworkArgs::Rm { force, networks } => NetworkCommand::Remove { networks, force },
            NetworkArgs::Inspect { format, verbose, networks } => {
                let format = format::of_inspect(format.as_deref(), false)?;
                if verbose {
                    return Ok(LocalCommand::InspectNetworks { networks, format }.into());
                }
                NetworkCommand::Inspect { networks, format }
            }
        };
        Ok(DockerCommand::Network(command))
    }
}

/// The supported filters. Which networks are in use is only known to each engine.
fn checked(listing: Listing) -> Result<Listing, CommandError> {
    for (key, value) in &listing.filters {
        if key == "dangling" {
            let error =
                CommandError::value("--filter", &format!("{key}={value}"), "this filter is not supported")
                    .of_simulator();
            return Err(error
                .with_hint("shell-hint-used-networks", "`service inspect` shows the networks of a service"));
        }
        if key == "type" && !matches!(value.as_str(), "custom" | "builtin") {
            let reason = "expected one of: custom, builtin";
            return Err(CommandError::value("--filter", &format!("{key}={value}"), reason));
        }
    }
    Ok(listing)
}

/// Assigns each gateway to its subnet. Subnets must not overlap.
fn with_gateways(subnets: &[Subnet], gateways: Vec<Ipv4Addr>) -> Result<Vec<SubnetSpec>, CommandError> {
    if subnets.is_empty() && !gateways.is_empty() {
        return Err(CommandError::usage("every ip-range or gateway must have a corresponding subnet"));
    }
    let mut specs: Vec<SubnetSpec> = Vec::new();
    for subnet in subnets {
        if specs.iter().any(|known| known.subnet.aligned().overlaps(subnet.aligned())) {
            return Err(CommandError::usage("multiple overlapping subnet configuration is not supported"));
        }
        specs.push(SubnetSpec { subnet: *subnet, gateway: None });
    }
    for gateway in gateways {
        let Some(spec) = specs.iter_mut().find(|spec| spec.subnet.aligned().contains(gateway)) else {
            return Err(CommandError::usage(&format!("no matching subnet for gateway {gateway}")));
        };
        if let Some(known) = spec.gateway.replace(gateway) {
            return Err(CommandError::usage(&format!(
                "cannot configure multiple gateways ({gateway}, {known}) for the same subnet ({})",
                spec.subnet
            )));
        }
    }
    Ok(specs)
}

pub(super) fn subnet(text: &str) -> Result<Subnet, Refused> {
    match address_range(text) {
        Some((IpAddr::V4(address), prefix_bits)) => Ok(Subnet { address, prefix_bits }),
        _ => refused("expected a subnet, such as 10.9.0.0/29"),
    }
}
