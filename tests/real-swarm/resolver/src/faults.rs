//! The faults and repairs of the timeline, with hosts in place of zones.
use scenarios::fault_plan::Outage;
use scenarios::fault_plan::leader::LEADER;
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::model::setup::{Stimulus, SwarmPart};
use sim_core::model::{
    ContainerAction, Fault, Firewall, HostId, LogOnFullDisk, Packets, Place, RegistryState, Setup,
};

use crate::{Refusals, instant, seconds};

/// Stands for the manager that leads when a fault begins. No host can have this name.
const LEADER_NAME: &str = "<leader>";

/// A fault of the timeline. If it is the end of a fault with a duration, `ends` has the number of that fault.
struct Numbered {
    at: SimTime,
    number: usize,
    ends: Option<usize>,
    kind: Fault,
}

pub(crate) fn json(setup: &Setup, of_leader: &[Outage], refusals: &mut Refusals) -> Value {
    let aims_at_task = of_leader.iter().any(|outage| outage.task.is_some());
    refusals.add_if(aims_at_task, "the player does not look for the host of a task");

    let mut faults = numbered(setup, of_leader);
    faults.sort_by_key(|fault| (fault.at, fault.ends.is_none()));
    let mut list = Vec::new();
    for Numbered { at, number, ends, kind } in faults {
        match fault_json(setup, &kind) {
            Ok(fault) => {
                list.push(json!({ "at": instant(at), "number": number, "ends": ends, "fault": fault }))
            }
            Err(reason) => refusals.add(reason),
        }
    }
    list.into()
}

fn numbered(setup: &Setup, of_leader: &[Outage]) -> Vec<Numbered> {
    let mut faults = Vec::new();
    for (number, entry) in setup.timeline.iter().enumerate() {
        let Some(kind) = entry.stimulus.fault().cloned() else { continue };
        let ends = if let Stimulus::Healing { of, .. } = entry.stimulus { Some(of) } else { None };
        faults.push(Numbered { at: entry.at, number, ends, kind });
    }
    for outage in of_leader {
        for kind in outage.faults.iter() {
            let number = setup.timeline.len() + faults.len();
            faults.push(Numbered { at: outage.at, number, ends: None, kind: kind.clone() });
            if let Some((lasts, repair)) = outage.lasts.zip(kind.repair()) {
                faults.push(Numbered {
                    at: outage.at + lasts,
                    number: number + 1,
                    ends: Some(number),
                    kind: repair,
                });
            }
        }
    }
    faults
}

/// The fault, or the reason for which the rig cannot play it.
#[allow(
    unreachable_patterns,
    clippy::wildcard_enum_match_arm,
    reason = "a new fault is refused until the player knows it"
)]
fn fault_json(setup: &Setup, fault: &Fault) -> Result<Value, &'static str> {
    let of_hosts = |kind: &str| {
        let hosts: Vec<_> = fault.hosts().iter().map(|host| host_name(setup, *host)).collect();
        json!({ "kind": kind, "hosts": hosts })
    };
    let links = fault.link().map(|link| pairs(setup, link)).unwrap_or_default();
    let drop = |links, packets: &[String], share: f64| json!({ "kind": "drop", "links": links, "packets": packets, "share": share });
    let all = ["all".to_owned()];
    Ok(match fault {
        Fault::Crash { .. } => of_hosts("crash"),
        Fault::LoseDisk { .. } => of_hosts("lose_disk"),
        // Whether the containers survive is up to the real engine.
        Fault::Kill { .. } => of_hosts("kill"),
        Fault::Stop { .. } => of_hosts("stop"),
        Fault::Restart { .. } => of_hosts("restart"),
        Fault::DiskFull { hosts, log } => {
            let is_manager = |host: &HostId| *host == LEADER || setup.hosts[*host].part == SwarmPart::Manager;
            if *log != LogOnFullDisk::Spared && hosts.iter().any(is_manager) {
                return Err("a real manager notices a full disk only when it has used up 64 MB of its log");
            }
            of_hosts("disk_full")
        }
        Fault::FreeDisk { .. } => of_hosts("free_disk"),
        Fault::Cut { .. } => drop(links, &all, 1.0),
        Fault::Loss { rate, .. } => drop(links, &all, f64::from(rate.0) / 1e6),
        Fault::Block { port, .. } => {
            drop(links, &[format!("tcp/{}", port.number()), format!("udp/{}", port.number())], 1.0)
        }
        Fault::GossipLoss { rate, .. } => drop(links, &["udp/7946".to_owned()], f64::from(rate.0) / 1e6),
        Fault::BlockPackets(firewall) => drop(firewall_pairs(setup, firewall), &[packets(firewall)?], 1.0),
        Fault::Heal { .. } => json!({ "kind": "heal", "links": links, "packets": [] }),
        Fault::UnblockPackets(firewall) => {
            json!({ "kind": "heal", "links": firewall_pairs(setup, firewall), "packets": [packets(firewall)?] })
        }
        Fault::KillTask { task } => json!({ "kind": "container", "task": task, "action": "kill" }),
        Fault::ByHand { task, action } => {
            json!({ "kind": "container", "task": task, "action": container_route(*action) })
        }
        Fault::Push { image } => json!({ "kind": "push", "image": image }),
        Fault::Registry { name, state } => {
            let delay = match state {
                RegistryState::Well => 0.0,
                RegistryState::Slow(by) => seconds(*by),
                RegistryState::Away | RegistryState::Closed => {
                    return Err("the player's registry is always reachable");
                }
            };
            json!({ "kind": "registry", "name": name, "delay": delay })
        }
        Fault::Freeze { .. } | Fault::Thaw { .. } => {
            return Err("the rig cannot freeze a whole host");
        }
        Fault::Readdress { .. } => return Err("a host of the rig keeps its address"),
        Fault::Shutdown { .. } => return Err("the player cannot cut the power once an engine has stopped"),
        Fault::SlowDisk { .. } => return Err("the rig cannot slow down a disk"),
        Fault::Slow { .. } => return Err("the rig cannot delay packets"),
        _ => return Err("the player does not know this fault"),
    })
}

/// The end of the path of the Engine API's route.
fn container_route(action: ContainerAction) -> String {
    match action {
        ContainerAction::Stop(limit) => format!("stop?t={}", limit.map_or(-1.0, seconds)),
        ContainerAction::Restart(limit) => format!("restart?t={}", limit.map_or(-1.0, seconds)),
        ContainerAction::Signal(signal) => format!("kill?signal={}", signal.name()),
    }
}

fn packets(firewall: &Firewall) -> Result<String, &'static str> {
    match firewall.packets {
        Packets::Esp => Ok("esp".to_owned()),
        Packets::DataPathPort(port) => Ok(format!("udp/{port}")),
    }
}

fn firewall_pairs<'a>(setup: &'a Setup, firewall: &Firewall) -> Vec<[&'a str; 2]> {
    firewall.links.iter().flat_map(|(from, to)| pairs(setup, (*from, *to, firewall.one_way))).collect()
}

/// The sender and the receiver of each direction of a link.
fn pairs(setup: &Setup, (from, to, one_way): (Place, Place, bool)) -> Vec<[&str; 2]> {
    let mut pairs = Vec::new();
    for sender in hosts_at(setup, from) {
        for receiver in hosts_at(setup, to).into_iter().filter(|receiver| *receiver != sender) {
            pairs.push([sender, receiver]);
            if !one_way {
                pairs.push([receiver, sender]);
            }
        }
    }
    pairs
}

fn hosts_at(setup: &Setup, place: Place) -> Vec<&str> {
    match place {
        Place::Host(host) => vec![host_name(setup, host)],
        Place::Zone(zone) => {
            setup.hosts.iter().filter(|(_, host)| host.zone == zone).map(|(_, host)| &*host.name).collect()
        }
    }
}

fn host_name(setup: &Setup, host: HostId) -> &str {
    if host == LEADER { LEADER_NAME } else { &setup.hosts[host].name }
}
