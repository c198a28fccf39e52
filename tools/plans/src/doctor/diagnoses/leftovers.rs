//! Replicas in which several versions keep running, because updates with start-first were paused.
use std::time::Duration;

use dumps::history::{ReplicaHistory, ServiceHistory};
use from_stack::words::{distinct, list};

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::doctor::group::image;

pub(super) const KIND: Kind = Kind {
    code: "old-tasks-run",
    topic: Topic::Updates,
    errors: &[],
    text: "Old tasks of {services} keep running beside the new ones.",
    causes: &[(
        "An update with start-first was paused before it stopped them. Its status shows that:",
        "docker service inspect --format '{{json .UpdateStatus}}' {service}",
    )],
    advice: Advice::Text("Resume the update with `docker service update`, which stops the old tasks."),
};

/// With start-first, the old task is stopped as soon as the new one runs.
const OVERLAP_MAX: Duration = Duration::from_secs(2 * 60);

/// Says in the row of a service that several of its versions run, or adds a row for that.
pub(super) fn add(case: &Case<'_>, service: &ServiceHistory<'_>, drafts: &mut Vec<Draft>) {
    let lasting = |replica: &ReplicaHistory<'_>| {
        replica.tasks.iter().filter(|task| task.runs() && task.age > OVERLAP_MAX).count()
    };
    let Some(replica) = service.replicas.iter().find(|replica| lasting(replica) > 1) else { return };
    let running: Vec<&str> = replica.tasks.iter().filter(|task| task.runs()).map(image).collect();
    let sentence = format!(
        " {} tasks of one replica run, with {}, and all get requests.",
        running.len(),
        list(&distinct(running))
    );
    let name = service.name().to_owned();
    if let Some(draft) = drafts.iter_mut().find(|draft| draft.row.services == [name.clone()]) {
        draft.row.text += &sentence;
        return;
    }
    let mut draft = KIND.draft(&vec![("services", case.with_count(service)), ("service", name.clone())]);
    draft.row.text += &sentence;
    draft.row.services.push(name);
    draft
        .row
        .evidence
        .extend(replica.tasks.iter().rfind(|task| task.runs()).map(|task| case.evidence(service, task)));
    drafts.push(draft);
}
