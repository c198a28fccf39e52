//! `ufw`: the firewall of a host. For the ports of Swarm it is a fault, and for others only `nc` and `curl` meet it.
use sim_core::internal::local::Socket;
use sim_core::model::{HostId, SwarmPort, TransportProtocol};

use super::super::action::ActionKind;
use super::super::job::{Job, Outcome, Stop};

const USAGE: &str =
    "ufw enable|disable|reset|status, ufw default allow|deny, ufw [delete] allow|deny PORT[/tcp|/udp]";
/// The names of ports that tutorials use.
const SERVICES: [(&str, u16); 4] = [("ssh", 22), ("OpenSSH", 22), ("http", 80), ("https", 443)];

/// The firewall of a host. As on Ubuntu, it is off at first, and then denies what no rule allows.
#[derive(Clone, Debug, Default)]
pub(in crate::lab) struct Firewall {
    is_enabled: bool,
    allows_by_default: bool,
    /// Each rule with whether it allows. The first one that matches counts.
    rules: Vec<(Ports, bool)>,
    /// The faults that stand for it in the cluster.
    faults: Vec<String>,
}

/// The packets that a rule matches.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Ports {
    /// As it was typed.
    text: String,
    ranges: Vec<(u16, u16)>,
    /// `None` for both.
    protocol: Option<&'static str>,
}

impl Ports {
    /// `2377`, `4789/udp`, `80,443/tcp`, `2376:2377/tcp` or `ssh`.
    fn parse(text: &str) -> Option<Self> {
        let (ports, protocol) = match text.split_once('/') {
            Some((ports, protocol)) => {
                (ports, Some(["tcp", "udp"].into_iter().find(|known| *known == protocol)?))
            }
            None => (text, None),
        };
        let number = |text: &str| {
            SERVICES.iter().find(|(name, _)| *name == text).map(|(_, port)| *port).or(text.parse().ok())
        };
        let range = |text: &str| {
            let (first, last) = text.split_once(':').unwrap_or((text, text));
            Some((number(first)?, number(last)?))
        };
        Some(Ports {
            text: text.to_owned(),
            ranges: ports.split(',').map(range).collect::<Option<_>>()?,
            protocol,
        })
    }

    fn has(&self, port: u16) -> bool {
        self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&port))
    }
}

impl Firewall {
    fn drops(&self, port: SwarmPort, protocol: &str) -> bool {
        self.drops_number(port.number(), protocol)
    }

    fn drops_number(&self, port: u16, protocol: &str) -> bool {
        let matches = |ports: &Ports| ports.has(port) && ports.protocol.is_none_or(|name| name == protocol);
        let rule = self.rules.iter().find(|(ports, _)| matches(ports));
        self.is_enabled && !rule.map_or(self.allows_by_default, |(_, allows)| *allows)
    }

    /// The ports of Swarm that the firewall closes, each with the text of the fault that closes it on `host`.
    fn closed(&self, host: &str) -> Vec<(&'static str, String)> {
        let block = |port: SwarmPort| format!("block: [all, {host}], port: {}, one_way: true", port.number());
        let gossip = match (self.drops(SwarmPort::Gossip, "tcp"), self.drops(SwarmPort::Gossip, "udp")) {
            (true, true) => Some(("7946", block(SwarmPort::Gossip))),
            (false, true) => {
                Some(("7946/udp", format!("gossip_loss: [all, {host}], rate: 100%, one_way: true")))
            }
            (_, false) => None,
        };
        let management =
            self.drops(SwarmPort::Management, "tcp").then(|| ("2377/tcp", block(SwarmPort::Management)));
        let data = self.drops(SwarmPort::Data, "udp").then(|| ("4789/udp", block(SwarmPort::Data)));
        [management, gossip, data].into_iter().flatten().collect()
    }

    fn status(&self, is_verbose: bool) -> String {
        let row = |(ports, allows): &(Ports, bool)| {
            format!("{:26} {:11} Anywhere\n", ports.text, if *allows { "ALLOW" } else { "DENY" })
        };
        let rows: String = self.rules.iter().map(row).collect();
        let head = format!("\n{:26} {:11} From\n{:26} {:11} ----\n", "To", "Action", "--", "------");
        let policy = if self.allows_by_default { "allow" } else { "deny" };
        let default = format!("\nDefault: {policy} (incoming), allow (outgoing), disabled (routed)");
        let active = format!("Status: active{}", if is_verbose { &default } else { "" });
        match (self.is_enabled, rows.is_empty()) {
            (false, _) => "Status: inactive".to_owned(),
            (true, true) => active,
            (true, false) => format!("{active}\n{head}{}", rows.trim_end()),
        }
    }
}

pub(super) fn ufw(job: &mut Job<'_>, _: &str, arguments: &[&str]) -> Outcome {
    let words = arguments
        .iter()
        .take_while(|word| **word != "comment")
        .filter(|word| !["--force", "in"].contains(word));
    let words: Vec<&str> = words.copied().collect();
    let host = job.shell.host;
    let mut firewall = job.shell.firewalls.get(&host).cloned().unwrap_or_default();
    let ports = words.last().and_then(|text| Ports::parse(text));
    let printed = match (&words[..], ports.clone()) {
        (["status"] | ["status", "verbose" | "numbered"], _) => firewall.status(words.contains(&"verbose")),
        (["enable"], _) => {
            firewall.is_enabled = true;
            "Firewall is active and enabled on system startup".to_owned()
        }
        (["disable"], _) => {
            firewall.is_enabled = false;
            "Firewall stopped and disabled on system startup".to_owned()
        }
        (["reset"], _) => {
            firewall = Firewall { faults: firewall.faults, ..Firewall::default() };
            "Resetting all rules to installed defaults.".to_owned()
        }
        (["reload"], _) => {
            if firewall.is_enabled { "Firewall reloaded" } else { "Firewall not enabled (skipping reload)" }
                .to_owned()
        }
        (["default", "allow", "outgoing"], _) => "Default outgoing policy changed to 'allow'".to_owned(),
        (
            ["default", policy @ ("allow" | "deny")] | ["default", policy @ ("allow" | "deny"), "incoming"],
            _,
        ) => {
            firewall.allows_by_default = *policy == "allow";
            format!("Default incoming policy changed to '{policy}'")
        }
        ([verb @ ("allow" | "deny"), _], Some(ports)) => {
            let known = firewall.rules.iter().position(|(other, _)| *other == ports);
            match known {
                Some(index) => firewall.rules[index].1 = *verb == "allow",
                None => firewall.rules.push((ports, *verb == "allow")),
            }
            match (firewall.is_enabled, known) {
                (false, _) => "Rules updated",
                (true, Some(_)) => "Rule updated",
                (true, None) => "Rule added",
            }
            .to_owned()
        }
        (["delete", verb @ ("allow" | "deny"), _], Some(ports)) => {
            let known = firewall
                .rules
                .iter()
                .position(|(other, allows)| *other == ports && *allows == (*verb == "allow"));
            known
                .map(|index| firewall.rules.remove(index))
                .map_or("Could not delete non-existent rule", |_| "Rule deleted")
                .to_owned()
        }
        _ => return job.usage(USAGE),
    };
    job.print(&format!("{printed}\n"));
    if let (["deny", _], Some(ports)) = (&words[..], ports) {
        if !SwarmPort::ALL.iter().any(|port| ports.has(port.number())) {
            job.note("shell-ufw-other-port", &[]);
        } else if !firewall.is_enabled {
            job.note("shell-ufw-is-off", &[]);
        }
    }
    apply(job, host, firewall)?;
    Ok(0)
}

impl Job<'_> {
    /// True if the firewall of a host drops what other hosts send to a port. Published ports bypass it.
    pub(super) fn firewall_drops(&self, host: HostId, (protocol, port): (TransportProtocol, u16)) -> bool {
        let is_published = |socket: &Socket| {
            (socket.protocol, socket.port, socket.program) == (protocol, port, "docker-proxy")
        };
        self.shell.firewalls.get(&host).is_some_and(|firewall| firewall.drops_number(port, protocol.name()))
            && !self.host_view(host).sockets().iter().any(is_published)
    }

    /// Notes the ports that the firewall of a host closes, if this is the name of such a host.
    pub(super) fn note_firewall(&mut self, name: &str) {
        let firewall = self.find_host(name).and_then(|host| self.shell.firewalls.get(&host));
        let ports: Vec<&str> =
            firewall.into_iter().flat_map(|firewall| firewall.closed(name)).map(|(port, _)| port).collect();
        if !ports.is_empty() {
            self.note("shell-ufw-closed", &[("host", name), ("ports", &ports.join(", "))]);
        }
    }

    /// Closes the ports of all firewalls again, after a repair of links that has opened some.
    pub(super) fn restore_firewalls(&mut self) -> Result<(), Stop> {
        for fault in
            self.shell.firewalls.values().flat_map(|firewall| firewall.faults.clone()).collect::<Vec<_>>()
        {
            self.act(ActionKind::EndOfFault(fault.clone()))?;
            self.act(ActionKind::Fault(fault))?;
        }
        Ok(())
    }
}

/// Begins and ends faults until the cluster agrees with a firewall.
fn apply(job: &mut Job<'_>, host: HostId, mut firewall: Firewall) -> Result<(), Stop> {
    let name = job.name_of(host);
    let (ports, mut faults): (Vec<&str>, Vec<String>) = firewall.closed(&name).into_iter().unzip();
    if job.view().setup().hosts.len() == 1 {
        faults.clear();
    }
    for ended in firewall.faults.iter().filter(|fault| !faults.contains(fault)) {
        job.act(ActionKind::EndOfFault(ended.clone()))?;
    }
    for begun in faults.iter().filter(|fault| !firewall.faults.contains(fault)) {
        job.inject(begun.clone())?;
    }
    if faults != firewall.faults {
        let key = if ports.is_empty() { "shell-ufw-all-open" } else { "shell-ufw-closed" };
        job.note(key, &[("host", &name), ("ports", &ports.join(", "))]);
    }
    let data_port = job.view().networking().and_then(|networking| networking.data_path_port);
    if firewall.drops(SwarmPort::Gossip, "tcp") && !firewall.drops(SwarmPort::Gossip, "udp") {
        job.note("shell-ufw-not-simulated", &[("port", "7946/tcp")]);
    }
    if let Some(port) = data_port.filter(|port| firewall.is_enabled && *port != SwarmPort::Data.number()) {
        job.note("shell-ufw-not-simulated", &[("port", &format!("{port}/udp"))]);
    }
    firewall.faults = faults;
    job.shell.firewalls.insert(host, firewall);
    Ok(())
}
