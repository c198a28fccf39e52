//! Jobs that wait for a task on a lost node (spec orchestration 11.4).
use from_stack::words::{distinct, list};
use sim_core::model::HostId;
use sim_core::model::obstacle::Obstacle;

use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::Group;
use crate::doctor::{Repair, Topic};

pub(super) const STRANDED: Kind = Kind {
    code: "job-stranded",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "The job {service} waits for a task on a node that is Down.",
    causes: &[(
        "Jobs ignore the loss of a node. The task keeps its last state until the node returns, is removed, or has been Down for 24 hours.",
        "",
    )],
    advice: Advice::Table(Obstacle::StrandedJob { host: HostId(0) }),
};

/// Names the lost nodes, and offers to wait for them or to run the job again.
pub(super) fn explain(group: &Group<'_, '_>, draft: &mut Draft) {
    let case = group.case;
    let service = group.service();
    draft.row.nodes =
        distinct(group.members.iter().map(|(_, replica)| case.hostname(&replica.witness().task.node_id)));
    let nodes = list(&draft.row.nodes);
    draft.row.evidence[0] += ", as last reported";
    draft
        .row
        .notes
        .push("On a node that is only cut off, the task may still run, or may have finished.".to_owned());
    if case.copy.is_none() {
        return;
    }
    // The copy has no containers on lost nodes, so a trial would not show what their return does.
    let text = format!("Bring {nodes} back. If the task has failed there, the restart policy applies.");
    draft.row.repairs.push(Repair { text, ..Repair::default() });
    let omission = if service.is_per_node() { format!(", and leaves out {nodes}") } else { String::new() };
    let text = format!(
        "Run the whole job again, if that is safe: it repeats the work of completed tasks{omission}."
    );
    draft.candidates.push(group.updates(text, &["--force"]));
}
