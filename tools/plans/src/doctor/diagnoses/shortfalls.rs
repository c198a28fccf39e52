//! Services that lack tasks, and have no other diagnosis. Each gets a row, or a stated reason why that is harmless.
use std::time::Duration;

use dumps::history::{Condition, ReplicaHistory, ServiceHistory, TaskRecord};
use from_stack::words::{age, plain};
use sim_core::model::TaskState;

use super::counts;
use crate::doctor::Topic;
use crate::doctor::case::{Case, wanted};
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::findings::Level;

pub(super) const HIDDEN: Kind = Kind {
    code: "replaced-without-history",
    topic: Topic::FailingTasks,
    errors: &[],
    text: "Tasks of {services} have just been replaced, and the swarm keeps no history that shows why.",
    causes: &[
        ("They exit again and again.", "docker service logs --tail 30 {service}"),
        ("Their node has failed or was drained.", "docker node ls"),
    ],
    advice: Advice::Text(
        "Keep a history with `docker swarm update --task-history-limit 5`, and run `swarm-sim doctor` again.",
    ),
};

/// A task that is this much younger than the last change of its service was not created by that change.
const AFTER_CHANGE_MIN: Duration = Duration::from_secs(10);
const RECENT: Duration = Duration::from_secs(60);

/// The row for a service of a dump without any other one.
pub(super) fn find<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<Draft> {
    if !case.is_whole() || service.is_job() {
        return None;
    }
    let replaced = service.tasks().find(|task| has_hidden_predecessor(case, service, task));
    let kind = match replaced {
        Some(_) => &HIDDEN,
        None if lacks_tasks(service)
            && case.progress(service).is_none()
            && excuse(case, service).is_none() =>
        {
            &counts::FEWER
        }
        None => return None,
    };
    let mut draft =
        kind.draft(&vec![("services", case.with_count(service)), ("service", service.name().to_owned())]);
    draft.row.level = Level::Warning;
    draft.row.services.push(service.name().to_owned());
    draft.row.evidence.extend(replaced.map(|task| case.evidence(service, task)));
    Some(draft)
}

/// Why it is taken to be harmless that a service lacks tasks, in a sentence. None if it lacks none, or there is no such reason.
pub(in crate::doctor) fn excuse(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<String> {
    if !case.is_whole() || service.is_job() || !lacks_tasks(service) {
        return None;
    }
    if service.replicas.is_empty() {
        return Some(format!(
            "The dump has no task of {}, which may have just been created.",
            plain(service.name())
        ));
    }
    let mut idle = service.replicas.iter().filter(|replica| replica.working().is_none());
    let (replica, last) = idle.find_map(|replica| Some((replica, completed(replica)?)))?;
    let name = plain(&case.with_count(service));
    Some(match replica.condition {
        Condition::Ended => {
            format!("{name} has completed {} ago, and is taken to be a one-time task.", age(last.age))
        }
        Condition::Running
        | Condition::Starting
        | Condition::Unschedulable
        | Condition::Stuck
        | Condition::Stranded
        | Condition::Looping => {
            format!("{name} has completed {} ago, and is taken to do periodic work.", age(last.age))
        }
    })
}

/// The last task of a replica that has ended, if it has exited with code 0.
fn completed<'h, 'a>(replica: &'h ReplicaHistory<'a>) -> Option<&'h TaskRecord<'a>> {
    replica
        .tasks
        .iter()
        .find(|task| task.state.is_terminal())
        .filter(|task| task.state == TaskState::Complete)
}

/// True if fewer tasks run than are wanted. A global service wants those that it has tried to start.
fn lacks_tasks(service: &ServiceHistory<'_>) -> bool {
    let is_missed = |replica: &ReplicaHistory<'_>| {
        let newest = &replica.tasks[0];
        !replica.tasks.iter().any(TaskRecord::runs)
            && replica.condition != Condition::Unschedulable
            && (newest.is_live() || newest.state == TaskState::Complete && !newest.is_on_lost_node)
    };
    match wanted(service) {
        Some(count) => (service.tasks().filter(|task| task.runs()).count() as u64) < count,
        None => service.replicas.iter().any(is_missed),
    }
}

/// True for a new task that replaces one which the limit of the history has removed, or is about to remove after its failure.
fn has_hidden_predecessor(case: &Case<'_>, service: &ServiceHistory<'_>, task: &TaskRecord<'_>) -> bool {
    let keeps_none = case.dump.settings.get("history").is_some_and(|limit| (0..=1).contains(limit));
    let changed = case
        .engine
        .updated
        .get(&service.service.id)
        .and_then(|time| case.dump.taken_at?.duration_since(*time).ok());
    let created = task.age + task.took;
    let is_late = !service.is_per_node()
        && created <= RECENT
        && changed.is_some_and(|changed| changed > created + AFTER_CHANGE_MIN);
    keeps_none
        && !service.is_updating()
        && task.is_live()
        && (task.desired == TaskState::Ready || is_late)
        && service.tasks().all(|other| !other.state.is_terminal() || other.state == TaskState::Failed)
}
