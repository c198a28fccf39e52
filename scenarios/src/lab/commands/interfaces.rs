//! The addresses of a host or a container, and the ports on which a host listens.
use std::net::{IpAddr, Ipv4Addr};

use sim_core::cluster::probe::Socket;
use sim_core::kernel::SortIndirect;
use sim_core::model::TransportProtocol;

use super::super::job::{Job, Outcome};
use super::{Arguments, Flags};

/// The length of the prefix that the network of the hosts is taken to have.
const HOST_PREFIX: u8 = 24;

impl Job<'_> {
    /// The interfaces beside `lo`, each with its address and the length of its prefix.
    pub(super) fn interfaces(&self) -> Vec<(String, IpAddr, u8)> {
        let host = self.shell.host;
        let container = self
            .container()
            .filter(|container| container.endpoints.iter().all(|endpoint| endpoint.network != "host"));
        let addresses: Vec<(IpAddr, u8)> = match &container {
            Some(container) => container
                .endpoints
                .iter()
                .filter_map(|endpoint| endpoint.address)
                .map(|(address, subnet, _)| (address.into(), subnet.prefix_bits))
                .collect(),
            None => {
                let others = self
                    .view()
                    .setup()
                    .hosts
                    .get(host)
                    .into_iter()
                    .flat_map(|host| host.other_addresses.clone());
                std::iter::once(self.address_of(host))
                    .chain(others.map(IpAddr::V4))
                    .map(|address| (address, HOST_PREFIX))
                    .collect()
            }
        };
        let ethernet = addresses
            .into_iter()
            .enumerate()
            .map(|(index, (address, bits))| (format!("eth{index}"), address, bits));
        let engine = self.cluster().simulation().engine(host).ok().filter(|_| container.is_none());
        let networks = engine.and_then(|engine| engine.networks(&[]).ok()).unwrap_or_default();
        let chosen_name = |network: &str| {
            let bridge = self.host_view(host).bridges().find(|bridge| bridge.spec.name == network)?;
            bridge.spec.options.get("com.docker.network.bridge.name").cloned()
        };
        let bridges = networks.iter().filter(|network| !network.is_swarm).filter_map(|network| {
            let name = match network.name.as_str() {
                "bridge" => "docker0".to_owned(),
                "docker_gwbridge" => network.name.clone(),
                _ if let Some(name) = chosen_name(&network.name) => name,
                _ => format!("br-{}", &network.id[..12]),
            };
            network.subnets.first().map(|(subnet, gateway)| (name, IpAddr::V4(*gateway), subnet.prefix_bits))
        });
        // The default bridge outlives its engine.
        let leftover_bridge = (networks.is_empty() && container.is_none())
            .then(|| ("docker0".to_owned(), IpAddr::from([172, 17, 0, 1]), 16));
        ethernet.chain(bridges).chain(leftover_bridge).collect()
    }
}

/// `ip route`, and `ip addr` and `ifconfig` with only the addresses.
pub(super) fn ip(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    const USAGE: &str = "ip [-4] [-br] [-o] addr [show DEVICE], or ip route [get ADDRESS]";
    let (flags, mut words): (Vec<&str>, Vec<&str>) = arguments.iter().partition(|word| word.starts_with('-'));
    words.retain(|word| !["show", "list", "s", "dev"].contains(word));
    let has = |names: &[&str]| flags.iter().any(|flag| names.contains(&flag.trim_start_matches('-')));
    let known: &[&str] =
        if program == "ip" { &["4", "br", "brief", "c", "color", "o", "oneline"] } else { &["a"] };
    let device = match (program, &words[..]) {
        _ if flags.iter().any(|flag| !known.contains(&flag.trim_start_matches('-'))) => {
            return job.usage(USAGE);
        }
        ("ifconfig", device @ ([] | [_])) => device.first(),
        ("ip", [object, device @ ..]) if "address".starts_with(object) && device.len() < 2 => device.first(),
        ("ip", [object]) if "route".starts_with(object) => return Ok(routes(job)),
        ("ip", [object, "get", address]) if "route".starts_with(object) => {
            // Scripts often write `1` for 1.0.0.0.
            let Ok(address) = address.parse().or(format!("{address}.0.0.0").parse()) else {
                return job.usage(USAGE);
            };
            return Ok(route_to(job, address));
        }
        _ => return job.usage(USAGE),
    };
    let all = std::iter::once(("lo".to_owned(), IpAddr::from([127, 0, 0, 1]), 8)).chain(job.interfaces());
    let shown = (1..).zip(all).filter(|(_, (name, ..))| device.is_none_or(|device| device == name));
    let text: String = shown
        .map(|(number, (name, address, bits))| {
            let (scope, state) = if number == 1 { ("host", "UNKNOWN") } else { ("global", "UP") };
            let inet = format!("    inet {address}/{bits} scope {scope} {name}");
            match program {
                "ip" if has(&["br", "brief"]) => format!("{name:<16} {state:<14} {address}/{bits}\n"),
                "ip" if has(&["o", "oneline"]) => format!("{number}: {name}{inet}\n"),
                "ip" => format!("{number}: {name}: <UP>\n{inet}\n"),
                _ => format!("{name}: flags=<UP>\n        inet {address}\n"),
            }
        })
        .collect();
    if text.is_empty() {
        return Ok(job.fail(&format!("Device \"{}\" does not exist.", device.unwrap_or(&""))));
    }
    job.print(&text);
    Ok(0)
}

/// The networks of the interfaces. A default route is left out unless its gateway is known.
fn routes(job: &mut Job<'_>) -> u8 {
    let container =
        job.container().filter(|details| job.has_way_out() && details.container.task.networks.is_empty());
    match container.and_then(|details| details.endpoints.first()?.address) {
        Some((.., gateway)) => job.print(&format!("default via {gateway} dev eth0\n")),
        None if job.has_way_out() => job.note("shell-default-route", &[]),
        None => {}
    }
    for (name, address, bits) in job.interfaces() {
        let IpAddr::V4(ipv4) = address else { continue };
        let network = network_of(ipv4, bits);
        job.print(&format!("{network}/{bits} dev {name} proto kernel scope link src {address}\n"));
    }
    0
}

/// `ip route get`, from which scripts take the address of their host. The gateway is assumed to be the last address of the network.
fn route_to(job: &mut Job<'_>, target: Ipv4Addr) -> u8 {
    let interfaces = job.interfaces().into_iter();
    let interfaces: Vec<(String, Ipv4Addr, u8)> = interfaces
        .filter_map(
            |(name, address, bits)| {
                if let IpAddr::V4(address) = address { Some((name, address, bits)) } else { None }
            },
        )
        .collect();
    let direct =
        interfaces.iter().find(|(_, address, bits)| network_of(*address, *bits) == network_of(target, *bits));
    let is_local = target.is_loopback() || direct.is_some_and(|(_, address, _)| *address == target);
    let route = match (direct, interfaces.first().filter(|_| job.has_way_out())) {
        _ if is_local => format!("local {target} dev lo src {target} uid 0 \n    cache <local> \n"),
        (Some((name, address, _)), _) => format!("{target} dev {name} src {address} uid 0 \n    cache \n"),
        (None, Some((name, address, bits))) => {
            let gateway =
                Ipv4Addr::from_bits((address.to_bits() | u32::MAX.unbounded_shr((*bits).into())) & !1);
            job.note("shell-assumed-gateway", &[]);
            format!("{target} via {gateway} dev {name} src {address} uid 0 \n    cache \n")
        }
        (None, None) => return job.fail("RTNETLINK answers: Network is unreachable") + 1,
    };
    job.print(&route);
    0
}

fn network_of(address: Ipv4Addr, prefix_bits: u8) -> Ipv4Addr {
    Ipv4Addr::from_bits(address.to_bits() & !u32::MAX.unbounded_shr(prefix_bits.into()))
}

/// `ss`, `netstat` and `lsof -i`. Connections are not listed.
pub(super) fn sockets(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let mut sockets = job.host_view(job.shell.host).sockets();
    sockets.sort_indirect_by_key(|socket| (socket.protocol, socket.port, socket.program == "dockerd"));
    // The engine cannot bind a port for the routing mesh that a container already has.
    sockets.dedup_by(|later, first| {
        (later.protocol, later.port, later.program) == (first.protocol, first.port, "dockerd")
    });
    if program == "lsof" {
        return lsof(job, arguments, sockets);
    }
    let options = Arguments::read(arguments, "t u l n p a 4 tcp udp listening numeric all", Flags::Anywhere);
    let Some(options) = options.filter(|options| options.rest.is_empty() && options.has("l a listening all"))
    else {
        return job.usage(&format!("{program} -l [-tunp]"));
    };
    sockets.retain(|socket| {
        !options.has("t u tcp udp") || options.has(if is_tcp(socket) { "t tcp" } else { "u udp" })
    });
    sockets.retain(|socket| !(options.has("4") && is_dual_stack(socket)));
    print_sockets(job, program == "ss", &options, &sockets);
    Ok(0)
}

fn is_tcp(socket: &Socket) -> bool {
    socket.protocol == TransportProtocol::Tcp
}

/// Prints the table of `ss`, or else that of `netstat`.
fn print_sockets(job: &mut Job<'_>, is_ss: bool, options: &Arguments<'_>, sockets: &[Socket]) {
    // With only one protocol, `ss` has no column for it.
    let has_both = options.has("t tcp") == options.has("u udp");
    let row = |[kind, state, received, sent, local, peer, owner]: [&str; 7]| {
        let owner = if options.has("p") { owner } else { "" };
        let row = match (is_ss, has_both) {
            (true, true) => {
                format!("{kind:<6}{state:<7}{received:<7}{sent:<7}{local:>18} {peer:>17} {owner}")
            }
            (true, false) => format!("{state:<7}{received:<7}{sent:<7}{local:>18} {peer:>17} {owner}"),
            (false, _) => format!("{kind:<6}{received:>6} {sent:>6} {local:<24}{peer:<24}{state:<12}{owner}"),
        };
        format!("{}\n", row.trim_end())
    };
    job.print(&match is_ss {
        true => {
            row(["Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process"])
        }
        false => {
            let names = [
                "Proto",
                "State",
                "Recv-Q",
                "Send-Q",
                "Local Address",
                "Foreign Address",
                "PID/Program name",
            ];
            format!("Active Internet connections (only servers)\n{}", row(names))
        }
    });
    for socket in sockets {
        let owner = match (is_ss, socket.program) {
            (true, "") => String::new(),
            (true, name) => format!("users:((\"{name}\",pid={},fd=3))", process_id(name)),
            (false, "") => "-".to_owned(),
            (false, name) => format!("{}/{name}", process_id(name)),
        };
        let state = if is_tcp(socket) {
            "LISTEN"
        } else if is_ss {
            "UNCONN"
        } else {
            ""
        };
        let (family, address, peer) = match (is_dual_stack(socket), is_ss) {
            (true, true) => ("", "*".to_owned(), "*:*"),
            (true, false) => ("6", "::".to_owned(), ":::*"),
            (false, _) => ("", socket.address.to_string(), "0.0.0.0:*"),
        };
        let kind = format!("{}{family}", socket.protocol.name());
        let local = format!("{address}:{}", socket.port);
        job.print(&row([&kind, state, "0", "0", &local, peer, &owner]));
    }
}

/// The engine has one socket for IPv6 and IPv4 at each of its ports.
fn is_dual_stack(socket: &Socket) -> bool {
    socket.program == "dockerd" && socket.address.is_unspecified()
}

/// Processes are not simulated, so each program has a number that is made up.
fn process_id(program: &str) -> usize {
    100 * program.len() + 300
}

fn lsof(job: &mut Job<'_>, arguments: &[&str], mut sockets: Vec<Socket>) -> Outcome {
    let wanted =
        arguments.iter().filter(|word| !word.starts_with("-s")).find_map(|word| word.rsplit_once(':'));
    let port = wanted.map(|(_, port)| port.parse::<u16>()).transpose();
    let has_flag = |letter| {
        arguments.iter().any(|word| word.starts_with('-') && word.replace("tcp", "").contains(letter))
    };
    let (Ok(port), true) = (port, has_flag('i') && !has_flag('t')) else {
        return job.usage("lsof -i [:PORT]");
    };
    let is_named = |protocol: &str| arguments.iter().any(|word| word.to_lowercase().contains(protocol));
    // The kernel has the port of the tunnels, and no process.
    sockets.retain(|socket| !socket.program.is_empty() && port.is_none_or(|port| port == socket.port));
    sockets.retain(|socket| is_named(socket.protocol.name()) || !is_named("tcp") && !is_named("udp"));
    if !sockets.is_empty() {
        job.print("COMMAND        PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n");
    }
    for socket @ Socket { protocol, port, address, program } in &sockets {
        let family = if is_dual_stack(socket) { 6 } else { 4 };
        let address = if address.is_unspecified() { "*".to_owned() } else { address.to_string() };
        let state = if *protocol == TransportProtocol::Tcp { " (LISTEN)" } else { "" };
        job.print(&format!(
            "{program:<12} {:>5} root   3u   IPv{family}      0      0t0 {:>4} {address}:{port}{state}\n",
            process_id(program),
            protocol.name().to_uppercase()
        ));
    }
    Ok(u8::from(sockets.is_empty()))
}
