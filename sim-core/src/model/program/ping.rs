//! `ping`, in the words of BusyBox. No packet is simulated: addresses on the internet and all round-trip times are assumed.
use std::net::Ipv4Addr;

use shell::print;

use super::shell::{Flow, Shell, unknown};
use super::tools::duration;
use crate::kernel::{Digest, SimDuration};

/// The endings of names that public name servers do not know.
const PRIVATE_DOMAINS: [&str; 7] = ["local", "internal", "lan", "home", "test", "invalid", "example"];

/// What answers a ping.
#[derive(Clone, Copy)]
struct Peer {
    address: Ipv4Addr,
    ttl: u8,
    /// The shortest round trip. The longest takes a quarter more.
    micros: u64,
}

impl Shell<'_> {
    pub(super) fn ping(&mut self, arguments: &[&str]) -> Flow {
        let (name, count, interval) = options(arguments).ok_or_else(|| unknown("this use of `ping`"))?;
        let Peer { address, ttl, micros } =
            self.peer(name).ok_or_else(|| unknown(format!("`ping {name}`")))?;
        print(self, &format!("PING {name} ({address}): 56 data bytes\n"))?;
        let (mut sent, mut shortest, mut longest, mut sum) = (0, u64::MAX, 0, 0);
        loop {
            let time = micros + self.random(sent) % (micros / 4);
            // The sequence number has 16 bits.
            let sequence = sent % 65_536;
            print(
                self,
                &format!("64 bytes from {address}: seq={sequence} ttl={ttl} time={} ms\n", millis(time)),
            )?;
            (sent, shortest, longest, sum) = (sent + 1, shortest.min(time), longest.max(time), sum + time);
            if count == Some(sent) {
                break;
            }
            self.sleep(interval)?;
            if count.is_none() {
                sent += self.skip_rounds(interval, 1);
            }
        }
        let times = [shortest, sum / sent, longest].map(millis).join("/");
        print(
            self,
            &format!(
                "\n--- {name} ping statistics ---\n{sent} packets transmitted, {sent} packets received, 0% packet loss\nround-trip min/avg/max = {times} ms\n"
            ),
        )
    }

    /// `None` if the answer depends on what happens in the cluster: for hosts, tasks and unknown names.
    fn peer(&self, name: &str) -> Option<Peer> {
        let near = |address| Peer { address, ttl: 64, micros: 80 };
        let far = |address| Peer { address, ttl: 54, micros: 12_000 };
        let address = name.parse::<Ipv4Addr>().ok();
        // The load balancer of the container's own node answers for a virtual address.
        let is_named = |(known, virtual_ip): &&(String, Ipv4Addr)| {
            known.eq_ignore_ascii_case(name) || address == Some(*virtual_ip)
        };
        if let Some((_, address)) = self.program.services.iter().find(is_named) {
            return Some(near(*address));
        }
        match address.or((name == "localhost").then_some(Ipv4Addr::LOCALHOST)) {
            Some(address) if address.is_loopback() => Some(near(address)),
            Some(address) => {
                let is_public =
                    !address.is_private() && !address.is_link_local() && address.octets()[0] < 224;
                (is_public && !self.program.hosts.contains(&address)).then(|| far(address))
            }
            None => {
                let (first, domain) = (name.split('.').next()?, name.rsplit_once('.')?.1);
                let is_service = self.program.services.iter().any(|(known, _)| known == first);
                let is_domain = domain.len() > 1 && domain.bytes().all(|letter| letter.is_ascii_alphabetic());
                let is_public =
                    is_domain && first != "tasks" && !is_service && !PRIVATE_DOMAINS.contains(&domain);
                let mut digest = Digest::new();
                digest.text(name);
                // An address from a range that is reserved for documentation.
                is_public.then(|| far(Ipv4Addr::new(203, 0, 113, (digest.finish() % 254) as u8 + 1)))
            }
        }
    }
}

/// The name, the number of packets and the time between them.
fn options<'a>(arguments: &[&'a str]) -> Option<(&'a str, Option<u64>, SimDuration)> {
    let (mut name, mut count, mut interval) = (None, None, SimDuration::from_secs(1));
    let mut words = arguments.iter().copied();
    while let Some(word) = words.next() {
        let (flag, attached) = word.split_at_checked(2).unwrap_or((word, ""));
        let mut value = || if attached.is_empty() { words.next() } else { Some(attached) };
        match flag {
            "-c" => count = Some(value()?.parse().ok().filter(|count| *count > 0)?),
            "-i" => interval = duration(value()?).filter(|interval| !interval.is_zero())?,
            "-W" => _ = value()?,
            "-4" | "-n" if attached.is_empty() => {}
            _ if word.starts_with('-') || name.is_some() => return None,
            _ => name = Some(word),
        }
    }
    Some((name?, count, interval))
}

fn millis(micros: u64) -> String {
    format!("{}.{:03}", micros / 1_000, micros % 1_000)
}
