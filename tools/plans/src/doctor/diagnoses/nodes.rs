//! Nodes that are Down or Unreachable. The managers do not know why.
use std::net::IpAddr;

use docker_api::Node;
use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, is_away};
use dumps::objects::availability;
use from_stack::words::{age, grouped, list, quoted};
use reports::plural;
use sim_core::kernel::SortIndirect;
use sim_core::model::obstacle::ObstacleKind;
use sim_core::model::{Availability, TaskState};

use super::{leader, quorum};
use crate::doctor::case::{Case, capitalized};
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind, Support};
use crate::doctor::{Cause, Topic, shell};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "node-down",
    topic: Topic::Nodes,
    errors: &[ErrorClass::Heartbeat],
    text: "A node is Down or Unreachable.",
    causes: &[
        ("The host is off, cut off, or has another address.", "ping -c 3 {address}"),
        (
            "Its engine is stopped, locked, out of disk space or out of the swarm, or its certificate has expired.",
            "ssh {node} docker info",
        ),
        ("Port 2377 is closed between it and the managers.", "ssh {node} nc -zv {manager} 2377"),
    ],
    advice: Advice::Text("Bring the node back. Remove it with `docker node rm` only if it is lost for good."),
};

pub(super) const STALE: Kind = Kind {
    code: "stale-node",
    topic: Topic::Nodes,
    errors: &[],
    text: "An old entry for {node} is Down, while another node of that name is Ready.",
    causes: &[(
        "The host has probably left the swarm and joined again, which gives it a new ID and no labels.",
        "",
    )],
    advice: Advice::Text("Give the new node the labels of the old one, and remove the old entry by its ID."),
};

fn is_unreachable(node: &Node) -> bool {
    node.manager_status.as_ref().is_some_and(|status| status.reachability == "unreachable")
}

/// The Ready node that has taken the place of one that is away.
pub(crate) fn successor<'a>(case: &Case<'a>, old: &Node) -> Option<&'a Node> {
    let mut namesakes =
        case.dump.nodes.iter().filter(|node| {
            node.description.hostname == old.description.hostname && node.status.state == "ready"
        });
    namesakes.next().filter(|_| is_away(old) && namesakes.next().is_none())
}

/// A row for each stale entry of a node that has joined again, and one for all other nodes that are not Ready or are
/// Unreachable. `waiting` are the services that lack tasks because of such a node.
pub(super) fn find<'a>(case: &Case<'a>, waiting: &[&ServiceHistory<'a>]) -> Vec<Draft> {
    let lost =
        case.dump.nodes.iter().filter(|node| {
            node.status.state != "ready" && !node.status.state.is_empty() || is_unreachable(node)
        });
    let (stale, mut lost): (Vec<_>, Vec<_>) = lost.partition(|node| successor(case, node).is_some());
    lost.sort_indirect_by_key(|node| (!is_unreachable(node), !is_away(node), &node.description.hostname));
    stale.into_iter().map(|node| of_stale(case, node)).chain(of_lost(case, &lost, waiting)).collect()
}

/// One row for all `lost` nodes, with the checks for the first. None if there are none.
fn of_lost<'a>(case: &Case<'a>, lost: &[&Node], waiting: &[&ServiceHistory<'a>]) -> Option<Draft> {
    let first = lost.first()?;
    let leader =
        case.dump.nodes.iter().find(|node| node.manager_status.as_ref().is_some_and(|status| status.leader));
    let values = vec![
        ("node", case.hostname(&first.id)),
        ("address", address(first)),
        ("manager", leader.map(address).unwrap_or_default()),
    ];
    let mut draft = KIND.draft(&values);
    if first.manager_status.is_some() && !is_unreachable(first) {
        let check = Some(shell::ssh(&case.hostname(&first.id), &["journalctl", "-u", "docker", "-n", "50"]));
        draft.row.causes = vec![Cause {
            text: format!(
                "{} is listed as a working manager, but its agent has not reported to the leader. Its log says why.",
                case.hostname(&first.id)
            ),
            check,
        }];
        "If that lasts, restart its engine, as long as the other managers have a quorum without it or it is the only one.".clone_into(&mut draft.advice);
    } else {
        weigh_causes(case, first, &mut draft);
    }
    let states = grouped(lost.iter().map(|node| (state(node), case.hostname(&node.id))));
    let states: Vec<_> = states
        .iter()
        .map(|(state, names)| format!("{} {} {state}", list(names), plural(names.len() as u64, "is", "are")))
        .collect();
    draft.row.text = format!("{}.", states.join("; "));
    draft.row.nodes = lost.iter().map(|node| case.hostname(&node.id)).collect();
    draft.row.evidence.push(evidence(case, first));
    if !waiting.is_empty() {
        draft.row.text += &format!(
            " Tasks of {} have no other node.",
            list(&waiting.iter().map(|service| case.with_count(service)).collect::<Vec<_>>())
        );
        let are_global = waiting.iter().all(|service| service.is_per_node());
        draft.row.obstacle =
            Some(if are_global { ObstacleKind::NodeUnavailable } else { ObstacleKind::NoSuitableNode });
        draft.row.services = waiting.iter().map(|service| service.name().to_owned()).collect();
    } else if lost.iter().all(|node| {
        !is_unreachable(node)
            && (availability(node) == Some(Availability::Drain) || node.status.state != "down")
    }) {
        draft.row.level = Level::Warning;
    }
    if lost.iter().any(|node| node.status.state == "unknown") {
        draft.row.notes.push(
            "After a change of the leader, nodes are Unknown until they report, for up to 30 s.".to_owned(),
        );
    }
    add_quorum(case, first, &mut draft);
    let returning: Vec<String> =
        lost.iter().filter(|node| is_away(node)).map(|node| node.id.clone()).collect();
    if !returning.is_empty() {
        let names = list(&returning.iter().map(|node| case.hostname(node)).collect::<Vec<_>>());
        let back =
            Candidate::new(format!("Bring {names} back."), []).assuming("disks and certificates are intact");
        draft.candidates.push(Candidate { returning, ..back });
    }
    Some(draft)
}

/// True if the engine that was asked still gossips with a node, whose engine therefore runs.
fn gossips(case: &Case<'_>, node: &Node) -> bool {
    let has_address = |other: &&Node| other.status.addr == node.status.addr;
    let mut peers = case.engine.peers.values().flatten();
    case.dump.nodes.iter().filter(has_address).count() == 1
        && peers.any(|peer| peer.to_string() == node.status.addr)
}

/// Orders the causes of [`KIND`] by what the dump shows of a node, and adds those that only a manager can have.
fn weigh_causes(case: &Case<'_>, node: &Node, draft: &mut Draft) {
    let name = case.hostname(&node.id);
    if node.status.state != "ready" {
        let in_gossip = gossips(case, node)
            .then(|| Support::For(format!("{name} still gossips with {}", case.engine.name)));
        let mut supports = vec![Support::Open, Support::Open, in_gossip.unwrap_or_default()];
        // Only a manager of a swarm with autolock can be locked, and that gets a cause of its own.
        if case.is_whole() && !case.engine.state.is_empty() {
            "Its engine is stopped, out of disk space or out of the swarm, or its certificate has expired."
                .clone_into(&mut draft.row.causes[1].text);
        }
        if case.engine.has_autolock && node.is_manager() {
            let check = Some(shell::ssh(&name, &["docker", "info"]));
            draft.row.causes.push(Cause {
                text: "Its engine was restarted, and waits for `docker swarm unlock`.".to_owned(),
                check,
            });
            supports.push(Support::For("the swarm has autolock".to_owned()));
        }
        draft.weigh(supports);
        return;
    }
    let (advertised, seen) = (address(node), &node.status.addr);
    let check = Some(format!("nc -zv {} 2377", shell::operand(&advertised, "ADDRESS")));
    let stopped = "Its host or engine has only just stopped, and the managers have not marked it Down yet.";
    draft.row.causes = vec![
        Cause { text: "The leader cannot connect to its port 2377.".to_owned(), check },
        Cause { text: stopped.to_owned(), check: Some(shell::ssh(&name, &["docker", "info"])) },
    ];
    draft.advice = format!("If {name} stays Ready, open its port 2377 to the other managers.");
    if seen.parse::<IpAddr>().is_ok_and(|seen| !seen.is_unspecified() && !seen.is_loopback())
        && *seen != advertised
    {
        let check = Some(shell::ssh(&name, &["ip", "-br", "addr"]));
        draft.row.causes.push(Cause { text: "Its address has changed.".to_owned(), check });
        draft.weigh([
            Support::Open,
            Support::Open,
            Support::For(format!("it reports from {seen}, and the managers call it at {advertised}")),
        ]);
        draft.advice = format!(
            "If its address has changed, give {name} the old one back, or demote it and let it leave and join again. Otherwise open its port 2377."
        );
    }
}

/// The row for the old entry of a host that has joined again, with the commands that remove it.
fn of_stale(case: &Case<'_>, node: &Node) -> Draft {
    let mut draft = STALE.draft(&vec![("node", case.hostname(&node.id))]);
    draft.row.level = Level::Warning;
    draft.row.evidence = vec![evidence(case, node)];
    add_quorum(case, node, &mut draft);
    let commands = node
        .is_manager()
        .then_some("demote")
        .into_iter()
        .chain(["rm"])
        .map(|verb| words(&["node", verb, &node.id]));
    draft.candidates.push(
        Candidate::new("Copy the labels that you need, and remove the old entry.", commands)
            .assuming("it is the same host"),
    );
    draft
}

/// Turns a row into a problem of the quorum if its node is an unreachable manager and no other can be spared.
fn add_quorum(case: &Case<'_>, node: &Node, draft: &mut Draft) {
    if let Some((reachable, managers)) = quorum::without_margin(case).filter(|_| quorum::is_lost(case, node))
    {
        let has_quorum = reachable > managers / 2;
        let effect = if has_quorum { "one more loss ends the quorum" } else { "that is no quorum" };
        draft.row.text += &format!(
            " {reachable} of {managers} managers {} left: {effect}.",
            plural(reachable as u64, "is", "are")
        );
        draft.row.code = quorum::KIND.code;
        draft.row.topic = Topic::Swarm;
        draft.row.level = Level::Problem;
        if has_quorum {
            draft.row.notes.push(
                "If a manager is lost for good, demote and remove it, then promote another node.".to_owned(),
            );
        } else {
            // Without a quorum, no node can be demoted or removed.
            draft.advice = leader::KIND.advice.text(&Vec::new());
        }
    }
}

fn state(node: &Node) -> String {
    match (is_unreachable(node), capitalized(&node.status.state)) {
        (true, _) if node.status.state == "ready" => "Unreachable as a manager".to_owned(),
        (true, state) => state + " and Unreachable",
        (false, state) => state,
    }
}

/// Where to reach a node: its advertised address as a manager, or the address that the managers see, or its hostname.
fn address(node: &Node) -> String {
    let advertised = node.manager_status.as_ref().and_then(|status| Some(status.addr.rsplit_once(':')?.0));
    advertised
        .into_iter()
        .chain([&*node.status.addr])
        .find(|address| !["", "0.0.0.0"].contains(address))
        .unwrap_or(&node.description.hostname)
        .to_owned()
}

/// The state of a node in one line, and for how long it has been away, which the replacements of its tasks show.
fn evidence(case: &Case<'_>, node: &Node) -> String {
    let pairs = case
        .services
        .iter()
        .flat_map(|service| &service.replicas)
        .flat_map(|replica| replica.tasks.windows(2));
    let replaced = pairs.filter(|pair| {
        pair[1].task.node_id == node.id && pair[1].state == TaskState::Running && pair[1].is_on_lost_node
    });
    let since = replaced
        .map(|pair| (pair[0].age + pair[0].took, pair[0].state.is_terminal()))
        .max()
        .filter(|_| case.pasted.is_none());
    // If the oldest replacement has ended, earlier ones may have left the history.
    let since = since
        .map(|(time, has_ended)| {
            format!("; its tasks were given up {}{} ago", if has_ended { "at least " } else { "" }, age(time))
        })
        .unwrap_or_default();
    format!(
        "{}: {}, {}{}{since}",
        case.hostname(&node.id),
        state(node),
        capitalized(&node.spec.availability),
        quoted(&node.status.message)
    )
}
