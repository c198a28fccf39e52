//! The packets that a rule of `ufw` is about, in its short and its long form.
use std::net::{IpAddr, Ipv4Addr};

/// The names of ports that tutorials use.
const SERVICES: [(&str, u16); 4] = [("ssh", 22), ("OpenSSH", 22), ("http", 80), ("https", 443)];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Packets {
    /// An address and the length of its prefix. `None` for any sender.
    source: Option<(Ipv4Addr, u8)>,
    /// The ports as they were typed, and their ranges. `None` for all.
    ports: Option<(String, Vec<(u16, u16)>)>,
    /// `None` for both.
    protocol: Option<&'static str>,
}

impl Packets {
    /// `4789/udp`, `80,443/tcp`, `2376:2377/tcp`, `ssh`, or `from 10.0.0.0/24 to any port 4789 proto udp` with its parts in any order.
    pub(super) fn parse(words: &[&str]) -> Option<Self> {
        if let [short] = words {
            let (ports, protocol) = match short.split_once('/') {
                Some((ports, name)) => (ports, Some(protocol(name)?)),
                None => (*short, None),
            };
            return Some(Packets { source: None, ports: Some(port_ranges(ports)?), protocol });
        }
        let mut packets = Packets::default();
        let mut last_key = None;
        for pair in words.chunks(2) {
            match *pair {
                ["from" | "to", "any"] => {}
                ["from", source] => packets.source = Some(subnet(source)?),
                // After `from`, it would be the port of the sender.
                ["port", ports] if last_key == Some("to") => packets.ports = Some(port_ranges(ports)?),
                ["proto", name] => packets.protocol = Some(protocol(name)?),
                _ => return None,
            }
            last_key = Some(pair[0]);
        }
        last_key.map(|_| packets)
    }

    /// True for a list or range of ports without a protocol, which ufw refuses.
    pub(super) fn lack_protocol(&self) -> bool {
        self.protocol.is_none() && self.ports.as_ref().is_some_and(|(text, _)| text.contains([',', ':']))
    }

    pub(super) fn have_port(&self, port: u16) -> bool {
        self.ports
            .as_ref()
            .is_none_or(|(_, ranges)| ranges.iter().any(|(first, last)| (*first..=*last).contains(&port)))
    }

    pub(super) fn include(&self, sender: IpAddr, port: u16, protocol: &str) -> bool {
        let is_in = |(address, bits): (Ipv4Addr, u8)| {
            let prefix = |address: Ipv4Addr| address.to_bits().unbounded_shr(32 - u32::from(bits));
            matches!(sender, IpAddr::V4(sender) if prefix(sender) == prefix(address))
        };
        self.source.is_none_or(is_in)
            && self.have_port(port)
            && self.protocol.is_none_or(|name| name == protocol)
    }

    /// The column `To` of `ufw status`.
    pub(super) fn to(&self) -> String {
        let ports = self.ports.as_ref().map_or("Anywhere", |(text, _)| text);
        self.protocol.map_or_else(|| ports.to_owned(), |name| format!("{ports}/{name}"))
    }

    /// The column `From` of `ufw status`.
    pub(super) fn from(&self) -> String {
        match self.source {
            None => "Anywhere".to_owned(),
            Some((address, 32)) => address.to_string(),
            Some((address, bits)) => format!("{address}/{bits}"),
        }
    }
}

fn protocol(name: &str) -> Option<&'static str> {
    ["tcp", "udp"].into_iter().find(|known| *known == name)
}

fn port_ranges(text: &str) -> Option<(String, Vec<(u16, u16)>)> {
    let number = |text: &str| {
        SERVICES.iter().find(|(name, _)| *name == text).map(|(_, port)| *port).or(text.parse().ok())
    };
    let range = |text: &str| {
        let (first, last) = text.split_once(':').unwrap_or((text, text));
        Some((number(first)?, number(last)?))
    };
    Some((text.to_owned(), text.split(',').map(range).collect::<Option<_>>()?))
}

fn subnet(text: &str) -> Option<(Ipv4Addr, u8)> {
    let (address, bits) = text.split_once('/').unwrap_or((text, "32"));
    Some((address.parse().ok()?, bits.parse().ok().filter(|bits| *bits <= 32)?))
}
