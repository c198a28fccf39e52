//! The names of faults in the language of a report. Traces have the English ones of [`Names`].
use sim_core::metrics::Names;
use sim_core::model::{ContainerAction, Fault, NoEffect, Packets, RegistryState, SwarmPort};

use crate::say;
use crate::wording::locale::Locale;

/// What a group of faults hits.
pub(super) struct Target<'a> {
    /// Its hosts, its tasks or its links.
    pub(super) words: &'a str,
    /// The number of hosts or tasks.
    pub(super) count: u64,
    /// Its links as the place of a firewall.
    pub(super) firewall: &'a str,
}

/// A fault as a noun.
pub(super) fn noun(fault: &Fault, target: &Target<'_>, names: &Names, locale: Locale) -> String {
    let Target { words: target, count, firewall: place } = *target;
    match fault {
        Fault::Crash { .. } => say!(locale, "fault-crash", target),
        Fault::LoseDisk { .. } => say!(locale, "fault-lose-disk", target),
        Fault::Kill { containers_survive: false, .. } => say!(locale, "fault-kill", target),
        Fault::Kill { containers_survive: true, .. } => {
            say!(locale, "fault-kill-survived", target)
        }
        Fault::Shutdown { reboots: true, .. } => say!(locale, "fault-reboot", target),
        Fault::Shutdown { reboots: false, .. } => say!(locale, "fault-shutdown", target),
        Fault::Stop { .. } => say!(locale, "fault-stop", target),
        Fault::Restart { .. } => say!(locale, "fault-restart", target),
        Fault::Readdress { host, address } => {
            say!(locale, "fault-readdress", address = address.to_string(), host = names.host(*host))
        }
        Fault::Freeze { .. } => say!(locale, "fault-freeze", target),
        Fault::Thaw { .. } => say!(locale, "fault-thaw", target),
        Fault::Cut { .. } => say!(locale, "fault-cut", target),
        Fault::Heal { .. } => say!(locale, "fault-heal", target),
        Fault::Slow { by, .. } => say!(locale, "fault-slow", by = by.to_string(), target),
        Fault::Loss { rate, .. } => say!(locale, "fault-loss", rate = rate.to_string(), target),
        Fault::Block { port, .. } => {
            say!(locale, "fault-block-of", what = port_name(*port, locale), place)
        }
        Fault::BlockPackets(rule) => {
            say!(locale, "fault-block-of", what = packets_name(rule.packets, locale), place)
        }
        Fault::UnblockPackets(rule) => {
            say!(locale, "fault-unblock", what = packets_name(rule.packets, locale), place)
        }
        Fault::DiskFull { .. } => say!(locale, "fault-disk-full", count, hosts = target),
        Fault::FreeDisk { .. } => say!(locale, "fault-free-disk", count, hosts = target),
        Fault::GossipLoss { rate, .. } => {
            say!(locale, "fault-gossip-loss", rate = rate.to_string(), target)
        }
        Fault::KillTask { .. } => say!(locale, "fault-kill-task", target),
        Fault::ByHand { action: ContainerAction::Stop(_), .. } => {
            say!(locale, "fault-stop-task", target)
        }
        Fault::ByHand { action: ContainerAction::Restart(_), .. } => {
            say!(locale, "fault-restart-task", target)
        }
        Fault::ByHand { action: ContainerAction::Signal(signal), .. } => {
            say!(locale, "fault-signal-task", signal = signal.name(), target)
        }
        Fault::Push { image } => say!(locale, "fault-push", image),
        Fault::Registry { name, state } => match state {
            RegistryState::Well => say!(locale, "fault-registry-well", name),
            RegistryState::Slow(by) => say!(locale, "fault-registry-slow", by = by.to_string(), name),
            RegistryState::Away => say!(locale, "fault-registry-away", name),
            RegistryState::Closed => say!(locale, "fault-registry-closed", name),
        },
        Fault::SlowDisk { .. } if fault.is_repair() => say!(locale, "fault-fast-disk", target),
        Fault::SlowDisk { by, .. } => say!(locale, "fault-slow-disk", by = by.to_string(), target),
    }
}

pub(super) fn port_name(port: SwarmPort, locale: Locale) -> String {
    let purpose = match port {
        SwarmPort::Management => say!(locale, "port-management"),
        SwarmPort::Gossip => say!(locale, "port-gossip"),
        SwarmPort::Data => say!(locale, "port-data"),
    };
    say!(locale, "port-name", number = port.number(), purpose)
}

pub(super) fn packets_name(packets: Packets, locale: Locale) -> String {
    if let Packets::DataPathPort(number) = packets {
        let purpose = say!(locale, "port-data");
        say!(locale, "port-name", number, purpose)
    } else {
        format!("{} ({})", packets.name(), say!(locale, "port-encrypted"))
    }
}

/// Why a fault has no effect: `worker-2 is already running`.
pub fn no_effect(reason: &NoEffect, names: &Names, locale: Locale) -> String {
    match reason {
        NoEffect::HasNoPower(host) => say!(locale, "fault-in-vain-off", host = names.host(*host)),
        NoEffect::EngineDown(host) => say!(locale, "fault-in-vain-no-engine", host = names.host(*host)),
        NoEffect::EngineRuns(host) => say!(locale, "fault-in-vain-running", host = names.host(*host)),
        NoEffect::Frozen(host) => say!(locale, "fault-in-vain-frozen", host = names.host(*host)),
        NoEffect::NotFrozen(host) => say!(locale, "fault-in-vain-not-frozen", host = names.host(*host)),
        NoEffect::NoContainer { task } => say!(locale, "fault-in-vain-no-container", task),
        NoEffect::NoManager(host) => say!(locale, "fault-in-vain-no-manager", host = names.host(*host)),
        NoEffect::SameLink { from, to, one_way } => {
            let (near, far) = (names.place(*from), names.place(*to));
            let links = match one_way {
                true => say!(locale, "link-one-way", near, far),
                false => say!(locale, "link-both-ways", near, far),
            };
            say!(locale, "fault-in-vain-link", links)
        }
    }
}
