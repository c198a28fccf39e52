//! The evidence on tasks that get no node or cannot start: a removed secret, a filter, an image that cannot be pulled.

use sim_core::Recording;
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::details::ObjectKind;
use sim_core::model::explanation::PlacementOutcome;
use sim_core::model::spec::MountKind;
use sim_core::model::{
    Explanation, FactRecord, FileKind, NodeId, ServiceId, Task, TaskId, TaskSpec, TaskState,
};

use crate::analysis::task_ends::{TaskError, failed_start};
use crate::wording::locale::Locale;
use crate::wording::refusals::removal;
use crate::wording::story::Narrator;
use crate::wording::words::Enumeration;
use crate::{Run, say};

/// Maximum number of different errors that are told.
const ERRORS_MAX: usize = 2;

/// The removed secret or config that a task needs, or else the errors with which `tasks` could not start.
pub(super) fn rejection(
    task: TaskId,
    tasks: &[TaskId],
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let locale = narrator.locale;
    let Some(spec) = narrator.spec_of(task) else { return Vec::new() };
    let names = match is_current(task, run, narrator) {
        true => say!(locale, "why-new-tasks", service = spec.annotations.name),
        false => narrator.tasks.name(task),
    };
    let sentences = missing_files(&names, &spec.task, run, locale);
    if sentences.is_empty() { failed_starts(tasks.iter().copied(), run, narrator) } else { sentences }
}

/// Why a task could not start, or its predecessor. That also tells why the task is where it is.
pub(super) fn of_task(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let mut both = [task].into_iter().chain(narrator.predecessor(task));
    let failed = both.find(|task| failed_start(*task, run.recording).is_some());
    failed.map_or_else(Vec::new, |failed| rejection(failed, &[failed], run, narrator))
}

fn waits_for_node(task: &Task) -> bool {
    task.status.state == TaskState::Pending && task.is_active()
}

/// Sentences about the secrets and configs of a spec that no longer exist. `tasks` names the tasks that need them.
fn missing_files(tasks: &str, spec: &TaskSpec, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let Some(store) = run.view.store() else { return Vec::new() };
    let mut sentences = Vec::new();
    for kind in FileKind::ALL {
        for reference in spec.container.files(kind) {
            let Some(id) = reference.file.filter(|id| store.file(*id).is_none()) else { continue };
            let noun = kind.name();
            let name = &reference.name;
            let id = id.text(run.view.seed());
            let is_meant = |typed: &str| typed == name || id.starts_with(typed);
            let object = say!(locale, "why-file", noun, name, id);
            let fate = removal(&object, ObjectKind::File(kind), is_meant, None, run.recording, locale);
            let fate = fate.unwrap_or_else(|| say!(locale, "why-no-longer-exists", object));
            sentences.push(say!(locale, "why-cannot-start", tasks, fate));
            let exists = store.file_by_name(kind, name).is_some();
            sentences.push(say!(locale, "why-refers-to-id", noun, exists));
        }
    }
    sentences
}

/// Why no node takes a task.
pub(super) fn without_node(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let stored = run.view.store().and_then(|store| store.task(task));
    let Some(task) = stored.filter(|task| waits_for_node(task)) else { return Vec::new() };
    let locale = narrator.locale;
    let name = narrator.tasks.name(task.id);
    if let Some(mount) = task.spec.container.mounts.iter().find(|mount| mount.kind == MountKind::Cluster) {
        return vec![
            say!(locale, "why-no-cluster-volume", name, volume = mount.source),
            say!(locale, "why-create-cluster-volume"),
        ];
    }
    let decision = run.view.explain_now(task.id, run.recording.ended);
    // A task of a global service is only considered for its own node.
    let refusal = decision.filter(|decision| matches!(decision.outcome, PlacementOutcome::Refused { .. }));
    let filters = refusal.and_then(|decision| rejections(&decision, task.node, run.recording, locale));
    filters.map(|filters| say!(locale, "why-no-node", name, filters)).into_iter().collect()
}

/// The filter that each node fails first, or that `only` fails: `w1 and w2 fail the filter "ready" (w1: the node is Down)`.
pub(super) fn rejections(
    decision: &Explanation,
    only: Option<NodeId>,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let mut by_filter = SortedMap::<usize, Vec<(String, &str)>>::new();
    for node in decision.nodes.iter().filter(|node| only.is_none_or(|only| only == node.node)) {
        if let Some((filter, verdict)) = node.verdicts.iter().enumerate().find(|(_, verdict)| !verdict.passes)
        {
            by_filter
                .entry(filter)
                .or_default()
                .push((recording.census.node_name(node.node), &verdict.detail));
        }
    }
    let clause = |(filter, nodes): (usize, Vec<(String, &str)>)| {
        let (first, detail) = &nodes[0];
        let is_common = nodes.iter().all(|(_, other)| other == detail);
        let example = if is_common { String::new() } else { format!("{first}: ") };
        let other = nodes.iter().find(|(_, other)| other != detail);
        let detail = other.map_or((*detail).to_owned(), |(name, other)| format!("{detail}; {name}: {other}"));
        let Enumeration { text, distinct, .. } = locale.enumerate(nodes.iter().map(|(name, _)| name.clone()));

        say!(
            locale,
            "why-fails-filter",
            names = text,
            count = distinct,
            filter = decision.filters[filter],
            example,
            detail
        )
    };
    let clauses: Vec<String> = by_filter.into_iter().map(clause).collect();
    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// The latest errors with which these tasks could not start, unless only earlier specs of their service had them.
pub(super) fn failed_starts(
    tasks: impl Iterator<Item = TaskId>,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let locale = narrator.locale;
    let recording = run.recording;
    let objects = &run.recording.census;
    let mut by_error = SortedMap::<(ServiceId, Option<TaskError<'_>>), Vec<(TaskId, &FactRecord)>>::new();
    for (task, end) in tasks.filter_map(|task| Some((task, failed_start(task, recording)?))) {
        if let Some(service) = objects.task(task).and_then(|task| task.service) {
            by_error.entry((service, TaskError::of(&end.fact))).or_default().push((task, end));
        }
    }
    // An error that the present spec still has is counted from its beginning.
    by_error.retain(|_, ends| ends.iter().any(|(task, _)| is_current(*task, run, narrator)));
    let mut errors: Vec<_> = by_error.into_iter().collect();
    errors.sort_indirect_by_key(|(_, ends)| ends.iter().map(|(_, end)| end.id).max());
    let mut sentences = Vec::new();
    for ((service, _), ends) in &errors[errors.len().saturating_sub(ERRORS_MAX)..] {
        let Some(&(task, last)) = ends.iter().max_by_key(|(_, end)| end.id) else { continue };
        let failed: Vec<NodeId> = ends.iter().filter_map(|(task, _)| objects.task(*task)?.node).collect();
        let nodes = locale.enumerate(failed.iter().map(|node| objects.node_name(*node)));
        let nodes = nodes.text;
        let (at, error) = (locale.time(last.time), narrator.describe(last).detail);
        sentences.push(match ends.len() {
            1 => say!(locale, "why-failed-start", name = narrator.tasks.name(task), nodes, at, error),
            count => say!(
                locale,
                "why-failed-starts",
                count,
                service = objects.service_name(*service),
                nodes,
                at,
                error
            ),
        });
        if is_current(task, run, narrator) && lacks_image(task, run, narrator) {
            sentences.extend(image_elsewhere(task, &failed, run, narrator));
        }
    }
    sentences
}

/// True if a task has the spec that its service has now.
fn is_current(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> bool {
    let service = run.recording.census.task(task).and_then(|task| run.view.store()?.service(task.service?));
    service.zip(narrator.spec_of(task)).is_some_and(|(service, spec)| service.spec.task == spec.task)
}

/// True if neither the node of a task nor the registry has its image.
fn lacks_image(task: TaskId, run: &Run<'_>, narrator: &Narrator<'_>) -> bool {
    let objects = &run.recording.census;
    let node = objects.task(task).and_then(|task| objects.node(task.node?));
    node.zip(narrator.spec_of(task)).is_some_and(|(node, spec)| {
        let profile = run.view.setup().images.profile(&spec.task.container.image, node.host);
        profile.missing && !profile.cached
    })
}

/// The nodes on which the image that others could not pull did start.
fn image_elsewhere(
    task: TaskId,
    failed: &[NodeId],
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let locale = narrator.locale;
    let objects = &run.recording.census;
    let service = objects.task(task)?.service;
    let image = &narrator.spec_of(task)?.task.container.image;
    let ran = objects.tasks().filter(|(other, entry)| {
        entry.service == service && entry.has_run && is_current(*other, run, narrator)
    });
    let nodes = ran.filter_map(|(_, entry)| entry.node).filter(|node| !failed.contains(node));
    let having = locale.enumerate(nodes.map(|node| objects.node_name(node)));
    let lacking = locale.enumerate(failed.iter().map(|node| objects.node_name(*node)));
    (having.total > 0).then(|| {
        say!(
            locale,
            "why-image-elsewhere",
            having = having.text,
            count = having.distinct,
            image,
            lacking = lacking.text
        )
    })
}
