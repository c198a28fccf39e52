//! The swarm has no leader.
use dumps::errors::ErrorClass;
use from_stack::words::{quoted, span};
use scenarios::Cluster;
use scenarios::cluster::secs;

use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::{Cause, Repair, Topic, copy};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "no-leader",
    topic: Topic::Swarm,
    errors: &[ErrorClass::NoLeader],
    text: "This manager sees no leader. If the swarm has none, containers that run are left alone, but nothing is replaced or changed.",
    causes: &[
        (
            "Only this manager is cut off, by a closed port 2377 or a changed address. Then another one lists the nodes:",
            "ssh {manager} docker node ls",
        ),
        (
            "Half of the managers or more are off, or their engines are stopped or locked.",
            "ssh {manager} docker info",
        ),
        (
            "Port 2377 is closed between all managers, or their addresses have changed.",
            "nc -zv {manager} 2377",
        ),
    ],
    advice: Advice::Text(
        "Bring managers back until more than half of them run. If they are lost for good, `docker swarm init --force-new-cluster` on a surviving one makes it the only manager: its tasks are stopped, and changes that it had not received are lost.",
    ),
};

const PRICE: &str = "Only if the others are lost for good, make this manager the only one. If they still run, that makes two swarms, which run the same services. The price: the tasks on this node are stopped, changes that it has not received are lost, and the swarm survives no loss until it has managers again. Back up /var/lib/docker/swarm first. The command can take half a minute.";

/// A warning if a pasted text has the error that there is no leader, and after it a table that needs a leader.
pub(super) fn find_earlier_loss(case: &Case<'_>) -> Option<Draft> {
    case.pasted.filter(|pasted| pasted.had_no_leader)?;
    let mut draft = KIND.draft(&Vec::new());
    draft.row.level = Level::Warning;
    "The swarm had no leader for a while, and has one again.".clone_into(&mut draft.row.text);
    draft
        .row
        .evidence
        .push("The error: \"The swarm does not have a leader\"; then a list of nodes".to_owned());
    let text = "Managers were restarted, or they miss each other's heartbeats because of a slow disk, too much load or a lossy network.";
    draft.row.causes = vec![Cause {
        text: text.to_owned(),
        check: Some("journalctl -u docker --grep raft -n 50".to_owned()),
    }];
    "Nothing, if it was a restart. If it happens again, take load off the managers and check the network between them."
        .clone_into(&mut draft.advice);
    Some(draft)
}

/// The row for a swarm without a leader. The return of managers is tried on an empty swarm with as many managers.
pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    let engine = case.engine;
    ErrorClass::of(&engine.error).filter(|class| *class == ErrorClass::NoLeader)?;
    let managers: Vec<String> = engine.managers.iter().map(|manager| manager.ip().to_string()).collect();
    let other = engine.managers.iter().find(|manager| Some(manager.ip()) != engine.address);
    let mut draft =
        KIND.draft(&other.map(|manager| ("manager", manager.ip().to_string())).into_iter().collect());
    draft.row.evidence.push(format!("docker info: Swarm {}{}", engine.state, quoted(&engine.error)));
    if managers.len() > 1 {
        let quorum = managers.len() / 2 + 1;
        draft.row.evidence.push(format!("Manager addresses: {}", managers.join(", ")));
        let back = |cluster: &mut Cluster| {
            (2..=quorum).for_each(|number| cluster.restart(&format!("manager-{number}")))
        };
        let text = format!("Bring managers back until {quorum} of the {} reach each other.", managers.len());
        draft.row.repairs.push(Repair {
            text,
            assumption: Some("they have their disks and addresses".to_owned()),
            tried: tried(managers.len(), back),
            commands: Vec::new(),
        });
        let command = "docker swarm init --force-new-cluster";
        let address =
            engine.address.map(|address| format!(" --advertise-addr {address}")).unwrap_or_default();
        draft.row.repairs.push(Repair {
            text: PRICE.to_owned(),
            commands: vec![format!("{command}{address}")],
            ..Repair::default()
        });
    }
    Some(draft)
}

/// Tries a repair on a swarm of which only the first manager is left.
fn tried(managers: usize, repair: impl Fn(&mut Cluster)) -> Option<String> {
    let mut cluster =
        copy::start(copy::parse(&format!("name: swarm\ncluster: {{ managers: {managers} }}\n"))?);
    (2..=managers).for_each(|number| cluster.crash(&format!("manager-{number}")));
    cluster.run_for(secs(60));
    let start = cluster.now();
    repair(&mut cluster);
    cluster.run_until(|cluster| cluster.leader().is_some(), secs(180)).ok()?;
    Some(format!("there is a leader after {}", span(cluster.now().since(start))))
}
