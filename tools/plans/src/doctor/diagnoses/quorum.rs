//! One more loss would end the quorum. A single manager is taken to be meant.

use docker_api::Node;

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::draft::{Advice, Candidate, Draft, Kind};
use crate::findings::Level;

pub(super) const KIND: Kind = Kind {
    code: "quorum-at-risk",
    topic: Topic::Swarm,
    errors: &[],
    text: "The loss of one more manager would leave the swarm without a leader.",
    causes: &[("A leader needs more than half of the managers, so two of them survive no loss.", "")],
    advice: Advice::Text(
        "Have three or five managers that are Reachable. Demote one that is lost for good before you add another.",
    ),
};

/// True for a manager that does not vote. One that has left with `--force` and joined again is still listed as Reachable.
pub(super) fn is_lost(case: &Case<'_>, node: &Node) -> bool {
    let status = node.manager_status.as_ref();
    status
        .is_some_and(|status| status.reachability == "unreachable" || super::successor(case, node).is_some())
}

/// The numbers of the managers that are reachable, and of all, if none can be spared.
pub(super) fn without_margin(case: &Case<'_>) -> Option<(usize, usize)> {
    let managers = || case.dump.nodes.iter().filter_map(|node| node.manager_status.as_ref());
    let reachable = managers().count() - case.dump.nodes.iter().filter(|node| is_lost(case, node)).count();
    (managers().count() > 1 && reachable <= managers().count() / 2 + 1)
        .then_some((reachable, managers().count()))
}

/// The warning for a swarm with two managers. If one is unreachable, the row about its node says this instead.
pub(super) fn find(case: &Case<'_>) -> Option<Draft> {
    without_margin(case).filter(|(reachable, managers)| reachable == managers)?;
    let mut draft = KIND.draft(&Vec::new());
    draft.row.level = Level::Warning;
    "The loss of either manager would leave the swarm without a leader.".clone_into(&mut draft.row.text);
    draft.row.evidence.push("docker node ls: 2 managers".to_owned());
    let worker = case.dump.nodes.iter().find(|node| !node.is_manager() && node.status.state == "ready");
    draft.candidates.extend(worker.map(|node| {
        Candidate::new("Add a third manager.", [words(&["node", "promote", &case.argument(&node.id)])])
            .assuming("its port 2377 is open")
    }));
    Some(draft)
}
