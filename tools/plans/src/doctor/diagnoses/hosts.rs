//! What is wrong with the host of a task.
use dumps::errors::ErrorClass;
use from_stack::words::list;

use super::exits;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;
use crate::doctor::{Cause, Topic, shell};
use crate::findings::Level;

pub(super) const DISK: Kind = Kind {
    code: "disk-full",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::DiskFull],
    text: "Tasks of {services} find the disk of {nodes} full.",
    causes: &[(
        "Images, logs or volumes have taken all space, or all inodes.",
        "ssh {node} docker system df",
    )],
    advice: Advice::Text(
        "Free space there, first with `docker image prune` and `docker builder prune`. Do not prune volumes: those of stopped tasks count as unused.",
    ),
};

pub(super) const OVERLAP: Kind = Kind {
    code: "subnet-overlap",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Overlap],
    text: "Tasks of {services} cannot join a network on {nodes}: its subnet overlaps another one.",
    causes: &[(
        "The node has a local network in that range, or a leftover of a removed overlay network.",
        "ssh {node} docker network ls",
    )],
    advice: Advice::Text("Remove the other network there, or give this one another subnet."),
};

pub(super) const GATEWAY: Kind = Kind {
    code: "gateway-bridge",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::GatewayBridge],
    text: "Tasks of {services} cannot join docker_gwbridge on {nodes}, the local network that leads out of overlay networks.",
    causes: &[(
        "That network is missing or has no free address, or its bridge was removed.",
        "ssh {node} docker network inspect docker_gwbridge",
    )],
    advice: Advice::Text("Drain the node, and restart its engine, which creates a missing bridge again."),
};

pub(super) const KERNEL: Kind = Kind {
    code: "kernel-module-missing",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::KernelModule],
    text: "The kernel of a node lacks VXLAN or IPVS, which overlay networks and their load balancing need.",
    causes: &[(
        "The module is not installed, as with minimal kernels on a Raspberry Pi, or the node is an LXC or OpenVZ container whose host has not loaded it.",
        "ssh {node} sudo modprobe -a vxlan ip_vs",
    )],
    advice: Advice::Text(
        "Install the kernel's extra modules and reboot. For an LXC container, load them on its host, or use a virtual machine.",
    ),
};

pub(super) const NETWORK: Kind = Kind {
    code: "network-failed",
    topic: Topic::FailingTasks,
    errors: &[ErrorClass::Network],
    text: "Tasks of {services} cannot join a network on {nodes}.",
    causes: &[
        (
            "The network is missing or cannot be combined with another one, or the address is taken.",
            "docker service ps --no-trunc {service}",
        ),
        (
            "The node has leftovers of an earlier network, or cannot use VXLAN, as in an LXC container.",
            "ssh {node} ip -d link show type vxlan",
        ),
    ],
    advice: Advice::Text(
        "Correct the networks of the service, or remove the leftovers; a reboot of the node does that too.",
    ),
};

/// Explains a task that waits on a node whose disk was full. Its agent could not record it, and does not try again.
pub(super) fn explain_stuck(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let earlier = case.full_disk(&group.task().task.node_id);
    draft.row.evidence.extend(earlier.map(|(service, task)| case.evidence(service, task)));
    draft.row.nodes = group.nodes();
    draft.candidates.push(group.assumed(
        format!("{} Then replace the tasks that wait.", DISK.advice.text(&Vec::new())),
        "",
        &["--force"],
    ));
}

/// A warning for each node whose disk was full a moment ago, unless a row says that it is.
pub(super) fn recently_full(case: &Case<'_>, drafts: &[Draft]) -> Vec<Draft> {
    let mut warnings = Vec::new();
    for node in case.by_node.keys() {
        let name = case.hostname(node);
        let Some((service, task)) = case.full_disk(node) else { continue };
        let says_it = |Draft { row, .. }: &Draft| match row.code == DISK.code {
            true => row.nodes.is_empty() || row.nodes.contains(&name),
            // The row of a paused update has the causes of its failed task.
            false => service.is_paused() && row.services == [service.name()],
        };
        if drafts.iter().any(says_it) {
            continue;
        }
        let mut draft = DISK.draft(&vec![("node", name.clone())]);
        (draft.row.level, draft.row.topic) = (Level::Warning, Topic::Nodes);
        draft.row.text = format!("The disk of {name} was full a moment ago, and may be so again.");
        draft.row.evidence.push(case.evidence(service, task));
        draft.row.nodes.push(name);
        warnings.push(draft);
    }
    warnings
}

/// Adds the node as a cause, if a program fails again and again on one node only, and works on others.
pub(super) fn compare_nodes(group: &Group<'_, '_>, draft: &mut Draft) {
    let working = group.case.working_nodes(group.service());
    let [node] = &group.nodes()[..] else { return };
    if !working.is_empty() && !working.contains(node) && group.replica().ends.len() > 1 {
        let has_network = !group.service().service.spec.task_template.networks.is_empty();
        let network = if has_network {
            "its overlay network (port 4789/udp, the MTU or checksum offload), "
        } else {
            ""
        };
        let text = format!(
            "Something is different on {node}: {network}its files, its memory or its CPU. That fits, because the same spec works on {}.",
            list(&working)
        );
        let check = shell::ssh(node, &["journalctl", "-u", "docker", "-n", "50"]);
        // One node that differs from several others says more than a log that is not at hand.
        let is_unexplained = draft.row.code == exits::EXIT.code && draft.row.causes.len() == 1;
        let place = if is_unexplained && working.len() > 1 { 0 } else { draft.row.causes.len() };
        if place == 0 {
            draft.advice = format!("Find what differs on {node}, and correct that.");
        }
        draft.row.causes.insert(place, Cause { text, check: Some(check) });
        draft.row.nodes.push(node.clone());
    }
}
