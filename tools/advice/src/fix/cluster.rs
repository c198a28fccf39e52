//! What a trial has changed in the cluster: its firewalls, and its heartbeat period.
use reports::analysis::fix::{Edit, FirewallPort, FixAction, Trend};
use scenarios::edit::yaml::inline;
use scenarios::yaml::to_json;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::setup::Stimulus;
use sim_core::model::{Fault, Packets, Setup, SwarmPort};

use super::{Comparison, Steps, duration, item, key_of, removal};

/// What a firewall drops.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Blocked {
    Port(FirewallPort),
    Esp,
}

pub(super) fn compare(comparison: &Comparison<'_>, steps: &mut Steps) {
    compare_firewalls(comparison, steps);
    let [old, new] = [comparison.old, comparison.new].map(|setup| setup.settings.cluster.heartbeat_period);
    if old != new {
        let edit = match comparison.map.scenario().and_then(|scenario| scenario.get("cluster")) {
            Some(cluster) => key_of(cluster, "settings.heartbeat", &duration(new)),
            None => item(format!("docker swarm update --dispatcher-heartbeat {}", duration(new)), None),
        };
        steps.add(FixAction::Heartbeat(Trend::between(old, new), new), [edit]);
    }
}

/// Rules open a port on all links and at all times.
fn compare_firewalls(comparison: &Comparison<'_>, steps: &mut Steps) {
    let still_blocked: SortedSet<Blocked> = blocks(comparison.new).map(|(_, _, blocked)| blocked).collect();
    let mut ports = SortedSet::new();
    let mut port_edits = Vec::new();
    for (time, fault, blocked) in blocks(comparison.old) {
        if still_blocked.contains(&blocked) {
            continue;
        }
        let edit = without_block(comparison, time, &fault, &still_blocked);
        if let Blocked::Port(port) = blocked {
            ports.insert(port);
            port_edits.extend(edit);
        } else {
            steps.add(FixAction::AllowEsp, edit);
        }
    }
    if !ports.is_empty() {
        steps.add(FixAction::OpenPorts(ports.into_iter().collect()), port_edits);
    }
}

/// The rules of firewalls in a timeline.
fn blocks(setup: &Setup) -> impl Iterator<Item = (SimTime, Fault, Blocked)> {
    let entries = setup.timeline.iter().filter(|entry| !matches!(entry.stimulus, Stimulus::Healing { .. }));
    entries.filter_map(|entry| {
        let fault = entry.stimulus.fault().cloned()?;
        blocked_by(&fault).map(|blocked| (entry.at, fault, blocked))
    })
}

fn blocked_by(fault: &Fault) -> Option<Blocked> {
    if let Fault::Block { port, .. } = fault {
        let protocols = match port {
            SwarmPort::Management => "tcp",
            SwarmPort::Gossip => "tcp+udp",
            SwarmPort::Data => "udp",
        };
        return Some(Blocked::Port(FirewallPort { number: port.number(), protocols }));
    }
    let Fault::BlockPackets(rule) = fault else { return None };
    Some(if let Packets::DataPathPort(number) = rule.packets {
        Blocked::Port(FirewallPort { number, protocols: "udp" })
    } else {
        Blocked::Esp
    })
}

/// Leaves the entry of a fault only the ports that stay blocked, or deletes it. None if a script has set up the firewall.
fn without_block(
    comparison: &Comparison<'_>,
    time: SimTime,
    fault: &Fault,
    still_blocked: &SortedSet<Blocked>,
) -> Option<Edit> {
    let (table, faults) = comparison.map.fault(time, fault)?;
    let kept: SortedSet<Blocked> =
        faults.iter().filter_map(blocked_by).filter(|blocked| still_blocked.contains(blocked)).collect();
    if kept.is_empty() {
        return Some(removal(
            format!("fault: {}", inline(&to_json(table.node.clone()))),
            Some(table.place()),
        ));
    }
    let word =
        |blocked| if let Blocked::Port(port) = blocked { port.number.to_string() } else { "esp".to_owned() };
    let words: Vec<String> = kept.into_iter().map(word).collect();
    Some(key_of(table, "port", &format!("[{}]", words.join(", "))))
}
