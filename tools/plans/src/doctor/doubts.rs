//! What a trial on the copy takes for granted, although the dump gives reason to doubt it.
use dumps::errors::ErrorClass;
use dumps::history::{Condition, ServiceHistory, TaskRecord};
use dumps::objects::time;
use sim_core::model::TaskState;
use sim_core::model::setup::SecondWriter;

use super::Diagnosis;
use super::case::Case;
use super::diagnoses::successor;
use super::group::image;

/// Notes the doubts about the services of a row. Returns them as clauses that follow "assuming".
pub(super) fn of(case: &Case<'_>, services: &[String], row: &mut Diagnosis) -> Vec<String> {
    let mut clauses = Vec::new();
    for service in case.services.iter().filter(|service| services.iter().any(|name| name == service.name())) {
        let name = service.name();
        if let Some(task) = earlier_failure(service) {
            row.hides_failure = true;
            row.notes.push(format!(
                "Before they had to wait, tasks with {} failed, and they may do so again ({}).",
                image(task),
                case.evidence(service, task)
            ));
            clauses.push(format!("the earlier failures of {name} are over"));
        } else if let Some(image) = untried_image(case, service) {
            // The client finds no digest for an image that the registry lacks.
            row.hides_failure |= !service.service.spec.task_template.container_spec.image.contains('@');
            clauses.push(format!("{image} works"));
        } else if has_untried_settings(service) {
            clauses.push(format!("the other new settings of {name} work"));
        }
        if let Some(node) = node_of_old_writer(case, service) {
            row.notes.push(format!(
                "If {node} is only cut off or frozen, the old container of {name} still runs, and a new one beside it would damage the data. Then scale {name} to 0 first, and up again once {node} is back and that has stopped."
            ));
            clauses.push(format!("the old container of {name} has stopped"));
        }
        let is_free = case.allowed.get(name).is_some_and(|hosts| hosts.len() > 1);
        if let Some(mount) = case
            .local_mount(service)
            .filter(|_| is_free && waits(service) && case.data_nodes(service).is_empty())
        {
            row.notes.push(format!(
                "Its history does not show that {name} has run. If it has, look for {} on each node, and first pin it to that one.",
                mount.source
            ));
            clauses.push(format!("{name} has no data on another node"));
        }
    }
    clauses
}

/// True if a replica has a task that gets no node.
pub(super) fn waits(service: &ServiceHistory<'_>) -> bool {
    service.replicas.iter().any(|replica| {
        matches!(replica.condition, Condition::Unschedulable | Condition::Stuck)
            && replica.witness().state == TaskState::Pending
    })
}

/// The node that is Down, if a database that waits has last run there and does not notice a second writer.
fn node_of_old_writer(case: &Case<'_>, service: &ServiceHistory<'_>) -> Option<String> {
    let damages =
        case.has_one_writer(service) && case.second_writer(service.name()) == Some(SecondWriter::Damages);
    let mut last = service.replicas.iter().filter_map(|replica| replica.writers().next());
    let lost = last.find(|writer| {
        writer.is_on_lost_node
            && matches!(writer.state, TaskState::Running | TaskState::Orphaned)
            && case.node(&writer.task.node_id).is_some_and(|node| successor(case, node).is_none())
    })?;
    (damages && waits(service)).then(|| case.hostname(&lost.task.node_id))
}

/// The image of a service that waits for a node, if no task of the cluster has run with it.
fn untried_image<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<&'a str> {
    let wanted = service.service.spec.task_template.container_spec.image.split('@').next()?;
    let has_run = || {
        case.services
            .iter()
            .flat_map(ServiceHistory::tasks)
            .any(|record| record.may_have_run() && image(record) == wanted)
    };
    (waits(service) && !has_run()).then_some(wanted)
}

/// True if a service waits for a node with settings for its containers that none of its tasks has run with.
fn has_untried_settings(service: &ServiceHistory<'_>) -> bool {
    let Some(waiting) = service.tasks().find(|record| record.is_current).filter(|_| waits(service)) else {
        return false;
    };
    let mut started = service.tasks().filter(|record| record.may_have_run()).peekable();
    started.peek().is_some()
        && started.all(|record| record.task.spec.container_spec != waiting.task.spec.container_spec)
}

/// The last task of a replica that waits for a node, if it has failed with the present image and none has run with that since.
fn earlier_failure<'h, 'a>(service: &'h ServiceHistory<'a>) -> Option<&'h TaskRecord<'a>> {
    let wanted = service.service.spec.task_template.container_spec.image.split('@').next()?;
    if !waits(service) || service.tasks().any(|record| record.runs() && image(record) == wanted) {
        return None;
    }
    service.replicas.iter().find_map(|replica| {
        // An update or a drain also stops the task that sits out its restart delay.
        let has_started = |record: &&TaskRecord<'_>| {
            let was_stopped =
                record.state == TaskState::Shutdown || record.class() == Some(ErrorClass::Evicted);
            record.state.is_terminal() && !(was_stopped && record.took <= record.restart_delay() * 2)
        };
        let has_failed = |record: &&TaskRecord<'_>| {
            matches!(record.state, TaskState::Failed | TaskState::Rejected)
                && record.class() != Some(ErrorClass::Evicted)
                && image(record) == wanted
        };
        let failures: Vec<_> = replica.tasks.iter().filter(has_started).take_while(has_failed).collect();
        failures.first().copied().filter(|last| failures.len() > 1 || !last.may_have_run())
    })
}

/// True if a task waits since before the last change of its service. The scheduler drops such a task when it next finds no node
/// for it, and nothing shows whether it has.
pub(super) fn may_be_dropped(case: &Case<'_>, service: &ServiceHistory<'_>) -> bool {
    let changed = match &service.service.update_status {
        Some(status) => time(&status.started_at),
        None => {
            service.service.previous_spec.as_ref().and(case.engine.updated.get(&service.service.id).copied())
        }
    };
    let is_older = |record: &TaskRecord<'_>| {
        time(&record.task.created_at).is_some_and(|created| Some(created) < changed)
    };
    service.tasks().any(|record| {
        record.is_live() && record.state == TaskState::Pending && record.is_current && is_older(record)
    })
}
