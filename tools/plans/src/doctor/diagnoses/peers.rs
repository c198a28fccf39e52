//! Nodes that are Ready, but with which the engine does not gossip.
use docker_api::Node;
use from_stack::words::list;
use sim_core::kernel::SortIndirect;

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};

pub(super) const KIND: Kind = Kind {
    code: "peers-missing",
    topic: Topic::Swarm,
    errors: &[],
    text: "{engine} does not gossip with {nodes}, so names and published ports do not lead to the tasks on the other side.",
    causes: &[
        ("Port 7946 is closed between them.", "nc -zv {address} 7946"),
        (
            "The node advertises an address that the others cannot reach, or has only just failed or joined.",
            "ssh {node} docker info --format {{.Swarm.NodeAddr}}",
        ),
    ],
    advice: Advice::Text(
        "Open 7946/tcp, 7946/udp and 4789/udp between all nodes. If the peer is still missing after some minutes, restart its engine, which restarts its containers.",
    ),
};

/// The row for Ready nodes that are missing among the peers of the ingress network, which every node joins. The numbers
/// decide, because behind NAT a peer's address is not the one that the managers see.
pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    let ingress = case.dump.networks.iter().find(|network| network.ingress)?;
    let peers: Vec<String> = case.engine.peers.get(&ingress.id)?.iter().map(ToString::to_string).collect();
    let is_up = |node: &&Node| {
        node.status.state == "ready"
            && node.manager_status.as_ref().is_none_or(|status| status.reachability != "unreachable")
    };
    let ready = || case.dump.nodes.iter().filter(is_up);
    let count = ready().count().checked_sub(peers.len()).filter(|count| *count > 0 && !peers.is_empty())?;
    let mut missing: Vec<_> = ready()
        .filter(|node| !peers.contains(&node.status.addr) && node.description.hostname != case.engine.name)
        .collect();
    missing.sort_indirect_by_key(|node| &node.description.hostname);
    let names: Vec<String> = missing.iter().map(|node| case.hostname(&node.id)).collect();
    let nodes =
        if names.len() > count { format!("at least {count} of {}", list(&names)) } else { list(&names) };
    let mut draft = KIND.draft(&vec![
        ("engine", case.engine.name.clone()),
        ("nodes", nodes),
        ("node", names.first()?.clone()),
        ("address", missing[0].status.addr.clone()),
    ]);
    draft.row.evidence.push(format!(
        "docker network inspect {}: Peers lists {} of {} nodes that are Ready",
        ingress.name,
        peers.len(),
        ready().count()
    ));
    draft.row.nodes = names;
    Some(draft)
}
