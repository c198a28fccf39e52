//! `ufw`: the firewall of a host. For the ports of Swarm it is a fault, and for others only `nc` and `curl` meet it.
mod rule;

use std::net::IpAddr;

use sim_core::cluster::probe::Socket;
use sim_core::model::{HostId, SwarmPort, TransportProtocol};

use self::rule::Packets;
use super::super::action::ActionKind;
use super::super::job::{Job, Outcome, Stop};

const USAGE: &str = "ufw enable|disable|reset|status, ufw default allow|deny, ufw [delete] allow|deny PORT[/tcp|/udp], \
                     ufw [delete] allow|deny [from ADDRESS[/BITS]] [to any port PORT] [proto tcp|udp]";

/// A way in which a firewall can close a port of Swarm.
struct Closure {
    name: &'static str,
    port: SwarmPort,
    /// The protocols that it drops, and one that it lets pass.
    dropped: &'static [&'static str],
    passed: Option<&'static str>,
}

const CLOSURES: [Closure; 4] = [
    Closure { name: "2377/tcp", port: SwarmPort::Management, dropped: &["tcp"], passed: None },
    Closure { name: "7946", port: SwarmPort::Gossip, dropped: &["tcp", "udp"], passed: None },
    Closure { name: "7946/udp", port: SwarmPort::Gossip, dropped: &["udp"], passed: Some("tcp") },
    Closure { name: "4789/udp", port: SwarmPort::Data, dropped: &["udp"], passed: None },
];

impl Closure {
    /// The text of the fault that has its effect on the packets from one place to a host.
    fn fault(&self, from: &str, host: &str) -> String {
        match self.passed {
            Some(_) => format!("gossip_loss: [{from}, {host}], rate: 100%, one_way: true"),
            None => format!("block: [{from}, {host}], port: {}, one_way: true", self.port.number()),
        }
    }
}

/// A sender that only the rules without `from` match.
const ANYWHERE: IpAddr = IpAddr::V4(std::net::Ipv4Addr::UNSPECIFIED);

/// The firewall of a host. As on Ubuntu, it is off at first, and then denies what no rule allows.
#[derive(Clone, Debug, Default)]
pub(in crate::lab) struct Firewall {
    is_enabled: bool,
    allows_by_default: bool,
    /// Each rule with whether it allows. The first one that matches counts.
    rules: Vec<(Packets, bool)>,
    /// The faults that stand for it in the cluster.
    faults: Vec<String>,
}

impl Firewall {
    fn drops(&self, sender: IpAddr, port: u16, protocol: &str) -> bool {
        let rule = self.rules.iter().find(|(packets, _)| packets.include(sender, port, protocol));
        self.is_enabled && !rule.map_or(self.allows_by_default, |(_, allows)| *allows)
    }

    /// The ports of Swarm that the firewall of `host` closes to some of the other hosts, each with the text of a fault that closes it.
    fn closed(&self, host: &str, others: &[(String, IpAddr)]) -> Vec<(&'static str, String)> {
        let mut closed = Vec::new();
        for port in &CLOSURES {
            let is_hit = |sender: IpAddr| {
                let drops = |protocol| self.drops(sender, port.port.number(), protocol);
                port.dropped.iter().all(|protocol| drops(protocol)) && !port.passed.is_some_and(drops)
            };
            let mut senders: Vec<&str> = others
                .iter()
                .filter(|(_, address)| is_hit(*address))
                .map(|(name, _)| name.as_str())
                .collect();
            if senders.len() == others.len() && (!others.is_empty() || is_hit(ANYWHERE)) {
                senders = vec!["all"];
            }
            closed.extend(senders.iter().map(|from| (port.name, port.fault(from, host))));
        }
        closed
    }

    fn status(&self, is_verbose: bool, is_numbered: bool) -> String {
        let row = |(number, (packets, allows)): (usize, &(Packets, bool))| {
            let action = if *allows { "ALLOW" } else { "DENY" };
            let (number, direction) =
                if is_numbered { (format!("[{number:2}] "), " IN") } else { (String::new(), "") };
            format!("{number}{:26} {:11} {}\n", packets.to(), format!("{action}{direction}"), packets.from())
        };
        let rows: String = (1..).zip(&self.rules).map(row).collect();
        let indent = if is_numbered { "     " } else { "" };
        let head =
            format!("\n{indent}{:26} {:11} From\n{indent}{:26} {:11} ----\n", "To", "Action", "--", "------");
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
    let packets =
        Packets::parse(words.get(1 + usize::from(words.first() == Some(&"delete"))..).unwrap_or_default());
    let printed = match (&words[..], packets.clone()) {
        (["status"] | ["status", "verbose" | "numbered"], _) => {
            firewall.status(words.contains(&"verbose"), words.contains(&"numbered"))
        }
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
        (["allow" | "deny", ..], Some(packets)) if packets.lack_protocol() => {
            return Ok(job.fail("ERROR: Must specify 'tcp' or 'udp' with multiple ports"));
        }
        ([verb @ ("allow" | "deny"), ..], Some(packets))
            if firewall.rules.contains(&(packets.clone(), *verb == "allow")) =>
        {
            "Skipping adding existing rule".to_owned()
        }
        ([verb @ ("allow" | "deny"), ..], Some(packets)) => {
            let known = firewall.rules.iter().position(|(other, _)| *other == packets);
            match known {
                Some(index) => firewall.rules[index].1 = *verb == "allow",
                None => firewall.rules.push((packets, *verb == "allow")),
            }
            match (firewall.is_enabled, known) {
                (false, _) => "Rules updated",
                (true, Some(_)) => "Rule updated",
                (true, None) => "Rule added",
            }
            .to_owned()
        }
        (["delete", verb @ ("allow" | "deny"), ..], Some(packets)) => {
            let known = firewall
                .rules
                .iter()
                .position(|(other, allows)| *other == packets && *allows == (*verb == "allow"));
            known
                .map(|index| firewall.rules.remove(index))
                .map_or("Could not delete non-existent rule", |_| "Rule deleted")
                .to_owned()
        }
        _ => return job.usage(USAGE),
    };
    job.print(&format!("{printed}\n"));
    if let (["deny", ..], Some(packets)) = (&words[..], packets) {
        if !SwarmPort::ALL.iter().any(|port| packets.have_port(port.number())) {
            job.note("shell-ufw-other-port", &[]);
        } else if !firewall.is_enabled {
            job.note("shell-ufw-is-off", &[]);
        }
    }
    apply(job, host, firewall)?;
    Ok(0)
}

impl Job<'_> {
    /// True if the firewall of a host drops what the shell's host sends to a port. Published ports bypass it.
    pub(super) fn firewall_drops(&self, host: HostId, (protocol, port): (TransportProtocol, u16)) -> bool {
        let is_published = |socket: &Socket| {
            (socket.protocol, socket.port, socket.program) == (protocol, port, "docker-proxy")
        };
        self.shell
            .firewalls
            .get(&host)
            .is_some_and(|firewall| firewall.drops(self.address_of(self.shell.host), port, protocol.name()))
            && !self.host_view(host).sockets().iter().any(is_published)
    }

    /// Notes the ports that the firewall of a host closes, if this is the name of such a host.
    pub(super) fn note_firewall(&mut self, name: &str) {
        let Some((host, firewall)) =
            self.find_host(name).and_then(|host| Some((host, self.shell.firewalls.get(&host)?)))
        else {
            return;
        };
        let mut ports: Vec<&str> =
            firewall.closed(name, &self.others(host)).into_iter().map(|(port, _)| port).collect();
        ports.dedup();
        if !ports.is_empty() {
            self.note("shell-ufw-closed", &[("host", name), ("ports", &ports.join(", "))]);
        }
    }

    /// The names and addresses of all hosts but one.
    fn others(&self, host: HostId) -> Vec<(String, IpAddr)> {
        let others = self.hosts().into_iter().filter(|other| *other != host);
        others.map(|other| (self.name_of(other), self.address_of(other))).collect()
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
    let others = job.others(host);
    let (mut ports, mut faults): (Vec<&str>, Vec<String>) =
        firewall.closed(&name, &others).into_iter().unzip();
    ports.dedup();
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
    let gossip = SwarmPort::Gossip.number();
    if others
        .iter()
        .any(|(_, from)| firewall.drops(*from, gossip, "tcp") && !firewall.drops(*from, gossip, "udp"))
    {
        job.note("shell-ufw-not-simulated", &[("port", "7946/tcp")]);
    }
    if let Some(port) = data_port.filter(|port| firewall.is_enabled && *port != SwarmPort::Data.number()) {
        job.note("shell-ufw-not-simulated", &[("port", &format!("{port}/udp"))]);
    }
    firewall.faults = faults;
    job.shell.firewalls.insert(host, firewall);
    Ok(())
}
