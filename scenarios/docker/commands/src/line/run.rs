//! `docker run` and `docker create`, and the other commands for containers that belong to no service.
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::Arc;

use clap::{Args, Subcommand};
use sim_core::model::program::usual::usual_ports;
use sim_core::model::spec::{ContainerOptions, DnsConfig, Mount, MountKind, MountOptions};
use sim_core::model::standalone::{
    ContainerRestart, HostPort, Inspected, LocalCommand, NetworkRequest, StandaloneSpec,
};
use sim_core::model::{ContainerSpec, PortConfig, TaskSpec};

use super::flags::HealthFlags;
use super::values::{self, Refused, refused};
use super::{CommandError, Surroundings, container, format, image, mounts, ports};

/// The ports of one flag.
type HostPorts = Vec<HostPort>;

/// They stand after `docker`, or after `docker container`.
#[derive(Debug, Subcommand)]
pub(super) enum StandaloneArgs {
    Run {
        #[arg(short, long)]
        detach: bool,
        #[command(flatten)]
        create: Box<CreateArgs>,
    },
    Create(Box<CreateArgs>),
    Start {
        #[arg(required = true, value_name = "CONTAINER")]
        containers: Vec<String>,
    },
    Rename {
        container: String,
        new_name: String,
    },
    Port {
        container: String,
        #[arg(value_parser = private_port)]
        private_port: Option<u16>,
    },
}

/// Flags end at the image: the words after it are arguments of the program.
#[derive(Debug, Args)]
pub(super) struct CreateArgs {
    #[arg(long, default_value = "")]
    name: String,
    #[arg(long)]
    rm: bool,
    #[arg(long, default_value = "no", value_parser = restart)]
    restart: ContainerRestart,
    #[arg(short, long)]
    interactive: bool,
    #[arg(short, long)]
    tty: bool,
    #[arg(short, long, value_parser = host_ports)]
    publish: Vec<HostPorts>,
    #[arg(short = 'P', long)]
    publish_all: bool,
    #[arg(long, value_parser = private_port)]
    expose: Vec<u16>,
    #[arg(long, alias = "net", value_parser = network)]
    network: Vec<NetworkRequest>,
    #[arg(long, alias = "net-alias")]
    network_alias: Vec<String>,
    #[arg(long, value_parser = link)]
    link: Vec<(String, String)>,
    #[arg(long)]
    ip: Option<Ipv4Addr>,
    #[arg(long, value_parser = values::extra_host)]
    add_host: Vec<String>,
    #[arg(long, value_parser = values::nameserver)]
    dns: Vec<String>,
    #[arg(short, long)]
    env: Vec<String>,
    #[arg(short, long, value_parser = values::label)]
    label: Vec<(String, String)>,
    #[arg(short, long, value_parser = typed_volume)]
    volume: Vec<Mount>,
    #[arg(long, value_parser = mounts::mount)]
    mount: Vec<Mount>,
    #[arg(long)]
    entrypoint: Option<String>,
    #[arg(short, long, default_value = "")]
    hostname: String,
    #[arg(short, long, default_value = "")]
    workdir: String,
    #[arg(short, long, default_value = "")]
    user: String,
    #[arg(long)]
    init: bool,
    #[arg(long)]
    read_only: bool,
    #[arg(long, value_parser = tmpfs)]
    tmpfs: Vec<Mount>,
    #[command(flatten)]
    health: HealthFlags,
    #[command(flatten)]
    _inert: InertFlags,
    /// The lab shell runs the program, and reports its end.
    #[arg(long, hide = true)]
    interpreted: bool,
    #[arg(required = true, trailing_var_arg = true, value_name = "IMAGE")]
    image_and_args: Vec<String>,
}

/// Flags about the kernel, which have no effect on anything that is simulated.
#[derive(Debug, Args)]
struct InertFlags {
    #[arg(long)]
    privileged: bool,
    #[arg(long)]
    cap_add: Vec<String>,
    #[arg(long)]
    cap_drop: Vec<String>,
    #[arg(long)]
    security_opt: Vec<String>,
    #[arg(long)]
    pid: Option<String>,
}

/// `docker inspect`.
#[derive(Debug, Args)]
pub(super) struct InspectArgs {
    #[arg(short, long)]
    format: Option<String>,
    #[arg(required = true, value_name = "NAME")]
    names: Vec<String>,
}

impl InspectArgs {
    pub(super) fn into_command(self, only: Option<Inspected>) -> Result<LocalCommand, CommandError> {
        let format = format::of_inspect(self.format.as_deref(), false)?;
        Ok(LocalCommand::Inspect { references: self.names, format, only })
    }
}

impl StandaloneArgs {
    pub(super) fn into_command(self, surroundings: &Surroundings<'_>) -> Result<LocalCommand, CommandError> {
        Ok(match self {
            StandaloneArgs::Run { detach, create } => {
                LocalCommand::Run { spec: create.into_spec(surroundings)?, detach }
            }
            StandaloneArgs::Create(create) => LocalCommand::Create(create.into_spec(surroundings)?),
            StandaloneArgs::Start { containers } => LocalCommand::Start(containers),
            StandaloneArgs::Rename { container, new_name } => {
                LocalCommand::Rename { container, name: new_name }
            }
            StandaloneArgs::Port { container, private_port } => {
                LocalCommand::Port { container, port: private_port }
            }
        })
    }
}

impl CreateArgs {
    fn into_spec(mut self, surroundings: &Surroundings<'_>) -> Result<Arc<StandaloneSpec>, CommandError> {
        if self.rm && self.restart != ContainerRestart::No {
            return Err(CommandError::usage("conflicting options: cannot specify both --restart and --rm"));
        }
        let networks = self.networks()?;
        let mounts = [self.volume, self.mount, self.tmpfs].concat();
        let is_relative = |mount: &&Mount| mount.kind == MountKind::Bind && !is_path(&mount.source);
        if let Some(Mount { source, .. }) = mounts.iter().find(is_relative) {
            let problem = format!("invalid mount path: '{source}' mount path must be absolute");
            return Err(CommandError::usage(&problem).suggesting(&format!("source=./{source}")));
        }
        // The engine takes a repeated anonymous volume once.
        let named = || mounts.iter().filter(|mount| !mount.source.is_empty());
        let mut targets = BTreeSet::new();
        if let Some(mount) = named().find(|mount| !targets.insert(mount.target.trim_end_matches('/'))) {
            return Err(CommandError::usage(&format!("Duplicate mount point: {}", mount.target)));
        }
        let mut words = self.image_and_args.into_iter();
        let image = words.next().expect("the parser demands an image");
        image::reference(&image).map_err(|reason| CommandError::usage(&reason.reason).about(&image))?;
        let mut ports = self.publish.concat();
        if self.publish_all {
            publish_all(&mut ports, &image, &self.expose);
        }
        // A name alone takes the value that the client has.
        let variable = |entry: String| match entry.contains('=') {
            true => Some(entry),
            false => Some(format!("{entry}={}", surroundings.client.variables.get(&entry)?)),
        };
        let mut options = ContainerOptions::default();
        options.tty = self.tty;
        options.open_stdin = self.interactive;
        options.read_only = self.read_only;
        options.init = self.init.then_some(true).or(options.init);
        let container = ContainerSpec {
            image,
            command: self.entrypoint.into_iter().filter(|program| !program.is_empty()).collect(),
            args: words.collect(),
            env: self.env.into_iter().filter_map(variable).collect(),
            labels: self.label.into_iter().collect(),
            mounts,
            hosts: self.add_host,
            dns: DnsConfig { nameservers: self.dns, ..DnsConfig::default() },
            hostname: self.hostname,
            directory: self.workdir,
            user: self.user,
            health: self.health.into_config()?,
            other: options.to_text(),
            ..ContainerSpec::default()
        };
        Ok(Arc::new(StandaloneSpec {
            name: self.name,
            task: Arc::new(TaskSpec { container, ..TaskSpec::default() }),
            ports,
            publishes_all: self.publish_all,
            networks,
            restart: self.restart,
            auto_remove: self.rm,
            is_interpreted: self.interpreted,
            request: String::new(),
        }))
    }

    /// The networks. The flags for names and addresses apply to the first one.
    fn networks(&mut self) -> Result<Vec<NetworkRequest>, CommandError> {
        let mut networks = std::mem::take(&mut self.network);
        if networks.is_empty() {
            networks.push(NetworkRequest { network: "bridge".to_owned(), ..NetworkRequest::default() });
        }
        let first = &mut networks[0];
        if ["bridge", "host", "none"].contains(&first.network.as_str()) {
            if !self.network_alias.is_empty() {
                return Err(CommandError::usage(
                    "network-scoped aliases are only supported for user-defined networks",
                ));
            } else if self.ip.is_some() {
                return Err(CommandError::usage(
                    "user specified IP address is supported on user defined networks only",
                ));
            }
        }
        first.aliases.append(&mut self.network_alias);
        first.links = std::mem::take(&mut self.link);
        first.address = self.ip.or(first.address);
        Ok(networks)
    }
}

/// Adds the ports that an image is known to expose, and these further ones. The engine chooses their numbers on the host.
pub(super) fn publish_all(ports: &mut Vec<HostPort>, image: &str, exposed: &[u16]) {
    for &target_port in usual_ports(image).iter().chain(exposed) {
        if ports.iter().all(|known| known.port.target_port != target_port) {
            ports.push(HostPort {
                address: Ipv4Addr::UNSPECIFIED,
                port: PortConfig { target_port, ..PortConfig::default() },
            });
        }
    }
}

fn network(text: &str) -> Result<NetworkRequest, Refused> {
    if text.starts_with("container:") {
        return values::not_simulated("the networks of another container cannot be shared here");
    }
    let (addresses, fields): (Vec<&str>, Vec<&str>) =
        text.split(',').partition(|field| field.starts_with("ip="));
    let address = addresses.last().map(|field| field["ip=".len()..].parse()).transpose();
    let address = address.or_else(|_| refused("expected an IPv4 address after `ip=`"))?;
    let named = container::network(&fields.join(","))?;
    let network = if named.network == "default" { "bridge".to_owned() } else { named.network };
    Ok(NetworkRequest { network, aliases: named.aliases, address, ..NetworkRequest::default() })
}

/// Parses the link `CONTAINER[:ALIAS]` into the name of the container and its alias.
pub(super) fn link(text: &str) -> Result<(String, String), Refused> {
    match text.split_once(':').unwrap_or((text, text)) {
        ("", _) => refused("empty string specified for links"),
        (container, alias) => {
            Ok((container.to_owned(), alias.rsplit('/').next().unwrap_or(alias).to_owned()))
        }
    }
}

/// `no`, `always`, `unless-stopped` or `on-failure[:COUNT]`.
pub(super) fn restart(text: &str) -> Result<ContainerRestart, Refused> {
    match text.split_once(':').map_or((text, None), |(name, count)| (name, Some(count))) {
        ("" | "no", None) => Ok(ContainerRestart::No),
        ("always", None) => Ok(ContainerRestart::Always),
        ("unless-stopped", None) => Ok(ContainerRestart::UnlessStopped),
        ("on-failure", count) if let Ok(most) = count.map_or(Ok(0), str::parse) => {
            Ok(ContainerRestart::OnFailure(most))
        }
        _ => refused("expected one of: no, always, unless-stopped, on-failure, on-failure:COUNT"),
    }
}

/// Parses the published ports `[[ADDRESS:][HOST_PORT]:]PORT[/PROTOCOL]`.
pub(super) fn host_ports(text: &str) -> Result<Vec<HostPort>, Refused> {
    let (address, rest) = match text.split_once(':').filter(|(_, rest)| rest.contains(':')) {
        Some(("", rest)) => (Ipv4Addr::UNSPECIFIED, rest),
        Some(_) if text.starts_with('[') => {
            return values::not_simulated("IPv6 addresses are not simulated: leave the address out");
        }
        Some((address, rest)) => {
            (address.parse().or_else(|_| refused(format!("invalid IP address: {address}")))?, rest)
        }
        None => (Ipv4Addr::UNSPECIFIED, text),
    };
    let mut ports = ports::ports(rest)?;
    // Of a range for one port, the engine takes a free one.
    if ports.len() > 1 && ports[0].target_port == ports[1].target_port {
        return values::not_simulated(
            "a range of host ports for one port is not simulated: give one, or leave it out",
        );
    }
    Ok(ports.drain(..).map(|port| HostPort { address, port }).collect())
}

fn private_port(text: &str) -> Result<u16, Refused> {
    text.split('/')
        .next()
        .unwrap_or_default()
        .parse()
        .or_else(|_| refused("expected a port number up to 65535"))
}

/// Parses the volume or bind mount `[SOURCE:]TARGET[:OPTIONS]`.
pub(super) fn volume(text: &str) -> Result<Mount, Refused> {
    let (source, target, options) = match text.split(':').collect::<Vec<_>>()[..] {
        [target] => ("", target, ""),
        [source, target] => (source, target, ""),
        [source, target, options] => (source, target, options),
        _ => return refused("expected SOURCE:TARGET, such as data:/var/lib/app"),
    };
    if !target.starts_with('/') {
        return refused(format!("invalid mount path: '{target}' mount path must be absolute"));
    }
    Ok(Mount {
        kind: if is_path(source) { MountKind::Bind } else { MountKind::Volume },
        source: source.to_owned(),
        target: target.to_owned(),
        read_only: options.split(',').any(|option| option == "ro"),
        driver: String::new(),
        options: MountOptions::default(),
    })
}

fn is_path(source: &str) -> bool {
    source.starts_with(['/', '.', '~'])
}

/// Parses the value of `--volume` on a command line, with the checks of the engine.
fn typed_volume(text: &str) -> Result<Mount, Refused> {
    if text.starts_with(':') {
        return refused(format!("invalid spec: {text}: empty section between colons"));
    }
    let mount = volume(text)?;
    let is_bind = mount.kind == MountKind::Bind;
    let is_part = |c: char| c.is_ascii_alphanumeric() || "_.-".contains(c);
    if !is_bind && !mount.source.chars().all(is_part) {
        return refused(format!(
            "\"{}\" includes invalid characters for a local volume name; a path on the host begins with `/` or `./`",
            mount.source
        ));
    } else if mount.target == "/" {
        return refused("invalid specification: destination can't be '/'");
    }
    // At most one option of each kind.
    let type_specific = if is_bind { "shared slave private rshared rslave rprivate" } else { "nocopy" };
    let mut kinds = vec!["ro rw", "z Z", "consistent cached delegated", type_specific];
    let mut takes = |option: &str| {
        let place = kinds.iter().position(|kind| kind.split(' ').any(|known| known == option));
        place.map(|place| kinds.swap_remove(place)).is_some()
    };
    match text.split(':').nth(2).filter(|mode| !mode.split(',').all(&mut takes)) {
        Some(mode) => refused(format!("invalid mode: {mode}; the usual ones are `ro` and `rw`")),
        None => Ok(mount),
    }
}

/// Parses the tmpfs mount `TARGET[:OPTIONS]`.
pub(super) fn tmpfs(text: &str) -> Result<Mount, Refused> {
    Ok(Mount { kind: MountKind::Tmpfs, ..volume(text.split(':').next().unwrap_or_default())? })
}
