//! Going back from an update that has failed, if that cannot harm data.
use advice::DataRisk;
use docker_api::ContainerSpec;
use dumps::errors::ErrorClass;
use dumps::history::{ReplicaHistory, ServiceHistory, TaskRecord};
use from_stack::inputs::releases;
use from_stack::specs::starts_first;
use scenarios::profile::keeps_data;
use sim_core::model::UpdateState;
use sim_core::model::initial_state::FailureScope;

use crate::doctor::case::{Case, DAY};
use crate::doctor::commands::words;
use crate::doctor::draft::{Candidate, Draft};
use crate::findings::versions::refuses_data;

/// The errors that concern a whole registry, and so the old image too.
const REGISTRY_ERRORS: [ErrorClass; 4] = [
    ErrorClass::RateLimit,
    ErrorClass::RegistryTls,
    ErrorClass::RegistryUnreachable,
    ErrorClass::Unauthorized,
];

/// The last image that has worked, if it is not the present one.
fn old_image<'a>(service: &ServiceHistory<'a>) -> Option<&'a str> {
    let writer = service
        .replicas
        .iter()
        .filter_map(|replica| replica.writers().next())
        .min_by_key(|task| (task.is_current, task.age));
    let spec = writer.map(|writer| &writer.task.spec).or(service
        .service
        .previous_spec
        .as_ref()
        .map(|previous| &previous.task_template))?;
    Some(&*spec.container_spec.image)
        .filter(|old| *old != service.service.spec.task_template.container_spec.image)
}

/// The last image that has worked, without its digest, if the present image is known to refuse its data.
pub(super) fn unreadable_version<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<&'a str> {
    let old = old_image(service)?.split('@').next()?;
    // An update that was complete long ago may have worked on migrated data.
    let is_shown = service.is_paused()
        || service.has_failed_update()
        || service.replicas.iter().any(|replica| replica.writers().next().is_some());
    (is_shown && refuses_data_of(case, service, old)?).then_some(old)
}

/// True if the image of a service does not start on what another version has written. None if that is not known.
pub(super) fn refuses_data_of(case: &Case<'_>, service: &ServiceHistory<'_>, old: &str) -> Option<bool> {
    refuses_data(&case.copy.as_ref()?.setup, &case.spec(service.name())?.task.container.image, old)
}

/// Why the previous spec is not the way back, in a sentence. A trial would not show it.
fn obstacle<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Option<String> {
    let name = service.name();
    let previous = &service.service.previous_spec.as_ref()?.task_template.container_spec;
    let files = |container: &'a ContainerSpec| {
        let secrets =
            container.secrets.iter().map(|secret| ("secret", &secret.secret_name, &secret.secret_id));
        secrets
            .chain(container.configs.iter().map(|config| ("config", &config.config_name, &config.config_id)))
    };
    let exists = |(kind, name, id): &(&str, &String, &String)| {
        let mut in_use =
            case.dump.services.iter().flat_map(|user| files(&user.spec.task_template.container_spec));
        // One that was created again has another ID.
        match in_use.find(|used| (used.0, used.1) == (*kind, *name)) {
            Some(used) => used.2 == *id,
            None if *kind == "secret" => case.dump.secrets.iter().any(|secret| secret.name == **name),
            None => case.dump.configs.iter().any(|config| config.name == **name),
        }
    };
    if let Some((kind, file, _)) = files(previous).find(|file| !exists(file)) {
        return Some(format!(
            "A rollback of {name} needs its earlier {kind} {file}, which was not found. Create it again, and deploy the file that has worked."
        ));
    }
    let older =
        || service.replicas.iter().flat_map(ReplicaHistory::writers).filter(|writer| !writer.is_current);
    let is_running = older().any(TaskRecord::runs);
    let mut worked = older().filter(|writer| writer.runs() || !is_running).peekable();
    (worked.peek().is_some() && !worked.any(|writer| writer.is_previous)).then(|| {
        format!("{name} was changed again since it last worked, so a rollback would not return to that. Deploy the file that has worked.")
    })
}

/// True if the update of a service has ended within the last hour.
fn is_recent(case: &Case<'_>, service: &ServiceHistory<'_>) -> bool {
    let status =
        service.service.update_status.as_ref().filter(|_| service.update == Some(UpdateState::Completed));
    status.is_some_and(|status| case.age(&status.completed_at) < Some(DAY / 24))
}

/// True if a task with the previous spec of a service has worked, and its update is unfinished or recent. Any further update replaces that spec.
pub(in crate::doctor) fn has_way_back(case: &Case<'_>, service: &ServiceHistory<'_>) -> bool {
    let mut writers = service.replicas.iter().flat_map(ReplicaHistory::writers);
    (service.update == Some(UpdateState::Updating) || service.has_failed_update() || is_recent(case, service))
        && writers.any(|writer| writer.is_previous && !writer.is_current)
}

/// Moves the way back before a candidate that is only assumed to help, if that would end the way back or cannot be pasted.
pub(super) fn prefer(case: &Case<'_>, service: &ServiceHistory<'_>, draft: &mut Draft) {
    let mut errors = service.replicas.iter().filter_map(|replica| replica.ends.first()?.class());
    let is_one_image =
        errors.any(|class| class.scope() == FailureScope::Image && !REGISTRY_ERRORS.contains(&class));
    let gives_way =
        |first: &Candidate| first.assumes_success && (first.changes_spec(service.name()) || is_one_image);
    if let Some(index) = draft.candidates.iter().position(|candidate| candidate.goes_back)
        && draft.candidates.first().is_some_and(gives_way)
        && has_way_back(case, service)
    {
        draft.candidates[..=index].rotate_right(1);
    }
}

/// Adds a rollback, or a return to the old image, to the candidates of a service whose update is unfinished or recent.
/// If that would be unsafe or useless, it adds a note instead. None if nothing is offered.
pub(super) fn offer<'a>(case: &Case<'a>, service: &ServiceHistory<'a>, draft: &mut Draft) -> Option<()> {
    let name = service.name();
    let setup = &case.copy.as_ref()?.setup;
    let is_unfinished = service.update? == UpdateState::Updating || service.has_failed_update();
    let is_recent = is_recent(case, service);
    let create = case.create(name).filter(|_| is_unfinished || is_recent)?;
    let old = old_image(service);
    let previous = &service.service.previous_spec.as_ref()?.task_template.container_spec;
    let obstacle = obstacle(case, service);
    let is_only_previous = |task: &TaskRecord<'_>| task.is_previous && !task.is_current;
    if releases::failures(service).into_iter().any(is_only_previous) {
        draft.row.notes.push(format!("Tasks with the previous spec of {name} have failed too."));
        return None;
    }
    let changes_image =
        old.is_some() || previous.image != service.service.spec.task_template.container_spec.image;
    let has_run = is_recent || service.tasks().any(|task| task.is_current && task.may_have_run());
    let may_have_migrated = changes_image && has_run && unreadable_version(case, service).is_none();
    let has_database = may_have_migrated && case.withheld(name, DataRisk::Downgrade).is_some();
    if has_database && keeps_data(setup, &create.spec) {
        draft.row.notes.push(format!("A rollback of {name} is only safe if the new version has not changed its data. Read its log, and make a backup first."));
        return None;
    }
    let unless = if has_database { ", unless the new version has migrated a database" } else { "" };
    let with_image = old.map(|old| case.update(service, &["--image", old]));
    // A rollback cannot add a constraint.
    let needs_image = obstacle.is_some()
        || old.is_some_and(|old| old != previous.image)
        || case.missing_pin(service).is_some();
    let running = service.tasks().find(|task| task.runs() && !task.is_current);
    let mut candidate = match (with_image.filter(|_| needs_image), obstacle) {
        (Some(command), _) => {
            let candidate =
                Candidate::new(format!("Go back to the image that has worked{unless}."), [command]);
            let present = &service.service.spec.task_template.container_spec;
            let differs = |task: &&TaskRecord<'_>| {
                let working = &task.task.spec.container_spec;
                (
                    &working.command,
                    &working.args,
                    &working.env,
                    &working.user,
                    &working.mounts,
                    &working.secrets,
                    &working.configs,
                ) != (
                    &present.command,
                    &present.args,
                    &present.env,
                    &present.user,
                    &present.mounts,
                    &present.secrets,
                    &present.configs,
                )
            };
            match running.filter(differs) {
                Some(_) => candidate.assuming("that works with the other new settings"),
                None => candidate,
            }
        }
        (None, Some(obstacle)) => {
            draft.row.notes.push(obstacle);
            return None;
        }
        (None, None) => Candidate::new(
            format!("Go back to the previous spec{unless}."),
            [words(&["service", "rollback", name])],
        ),
    };
    if running.is_none() {
        candidate = candidate.assuming(if changes_image {
            "that works"
        } else {
            "that works, though it has the same image"
        });
    }
    let has_error = |classes: &[ErrorClass]| {
        let mut ends = service.replicas.iter().filter_map(|replica| replica.ends.first()?.class());
        ends.any(|class| classes.contains(&class))
    };
    let is_registry = has_error(&REGISTRY_ERRORS);
    if is_registry || has_error(&[ErrorClass::Denied, ErrorClass::NoImage]) {
        candidate.also_assume("the nodes have that image or can pull it");
    }
    // Nothing shows that a previous spec with the same image has ever worked.
    candidate.assumes_success = running.is_none() && !changes_image && !has_way_back(case, service);
    candidate.goes_back = true;
    let is_second = is_recent
        || is_registry
        || draft.candidates.first().is_some_and(|first| first.completes_update)
        || candidate.assumes_success
        || starts_first(&create.spec) && !service.is_paused();
    draft.candidates.insert(usize::from(is_second).min(draft.candidates.len()), candidate);
    Some(())
}
