//! What is wrong with a service, a task or a host at the end of the run, whatever the managers believe.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::internal::{Conditions, FaultKind, Faults};
use sim_core::metrics::keys;
use sim_core::model::image::ImageReference;
use sim_core::model::{
    Availability, FactId, HostId, NodeState, Place, ServiceId, Subject, Task, TaskState, UpdateState,
};
use sim_core::record::Existence;

use super::history::lifetimes;
use super::reasons::because;
use super::restart_loops::restart_loops;
use crate::locale::Locale;
use crate::losses::ongoing_losses;
use crate::story::Narrator;
use crate::updates::origin;
use crate::{Run, say};

/// Maximum number of sentences of one kind.
const SENTENCES_MAX: usize = 3;

/// What is wrong, in sentences.
#[derive(Default)]
pub(super) struct Troubles {
    /// The faults of a host, failing requests, and dead containers that are still listed.
    pub(super) acute: Vec<String>,
    /// What need not do a service any harm: the faults of its hosts, and an image that is older than its tag.
    pub(super) latent: Vec<String>,
}

pub(super) fn troubles(subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Troubles {
    let (locale, objects) = (narrator.locale, &run.recording.census);
    let own_host = host_of(subject, run);
    let host = |task: &Task| host_of(Subject::Node(task.node?), run);
    let is_own = |task: &&Task| {
        let owners = [Some(Subject::Task(task.id)), task.service.map(Subject::Service)];
        owners.contains(&Some(subject)) || own_host.is_some() && host(task) == own_host
    };
    let all = run.view.store().into_iter().flat_map(|store| store.tasks()).map(|task| &**task);
    let is_listed =
        |task: &&Task| task.status.state == TaskState::Running && task.desired_state <= TaskState::Running;
    let tasks: Vec<&Task> = all.filter(is_listed).filter(is_own).collect();

    let conditions = Conditions::at(run.recording.ended, objects);
    let hosts: BTreeSet<HostId> = tasks.iter().filter_map(|task| host(task)).chain(own_host).collect();
    let in_force = hosts.iter().flat_map(|host| conditions.around(*host));
    let in_force: BTreeSet<FactId> = in_force.map(|fault| narrator.fault(fault.id).facts[0]).collect();
    let mut in_force = Vec::from_iter(in_force);
    // A fault of all links of another host touches this one too.
    in_force.sort_by_key(|first| {
        let mut all = narrator.fault(*first).facts.iter().filter_map(|id| objects.faults().get(*id));
        let is_elsewhere = |(from, to, _): (Place, Place, bool)| {
            own_host.is_some_and(|host| ![from, to].contains(&Place::Host(host)))
        };
        all.any(|fault| fault.kind.links().iter().copied().any(is_elsewhere))
    });
    let faults = in_force.into_iter().take(SENTENCES_MAX).map(|fault| {
        let group = narrator.fault(fault);
        say!(locale, "why-in-force", fault = group.noun, at = locale.time(group.time))
    });
    let mut sentences = ongoing_losses(subject, own_host, run, locale);
    sentences.truncate(SENTENCES_MAX);
    if own_host.is_some() {
        return Troubles { acute: faults.chain(sentences).collect(), latent: Vec::new() };
    }
    sentences.extend(dead_containers(&tasks, run, narrator));
    let image = tasks.iter().find_map(|task| old_image(task, run, narrator));
    Troubles { acute: sentences, latent: faults.chain(image).collect() }
}

/// The sentence that says so, if a subject without troubles is also as the managers want it. If it `had_trouble`, that may
/// come back, so the sentence only gives its state.
pub(super) fn all_is_well(
    subject: Subject,
    had_trouble: bool,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Option<String> {
    let (locale, objects, name) = (narrator.locale, &run.recording.census, narrator.name(subject));
    let state = match subject {
        Subject::Service(service) => {
            is_complete(service, run).map(|count| say!(locale, "why-service-is-well", count))
        }
        Subject::Task(task) => {
            let entry =
                objects.task(task).filter(|entry| [entry.state, entry.desired] == [TaskState::Running; 2])?;
            is_complete(entry.service?, run).map(|_| say!(locale, "why-task-is-well"))
        }
        Subject::Node(node) => {
            let entry = objects.node(node).filter(|entry| !entry.removed)?;
            let is_well = entry.state == NodeState::Ready && entry.availability == Availability::Active;
            is_well.then(|| say!(locale, "why-node-is-well"))
        }
        Subject::Run | Subject::Host(_) | Subject::Network(_) | Subject::Command(_) | Subject::Traffic(_) => {
            None
        }
    }?;
    Some(say!(locale, if had_trouble { "why-has-recovered" } else { "why-is-well" }, name, state))
}

/// The number of replicas of a service, if they all serve, are listed as running, and are not in a loop or an update.
fn is_complete(service: ServiceId, run: &Run<'_>) -> Option<u64> {
    let entry =
        run.recording.census.service(service).filter(|entry| !entry.removed && !entry.mode.is_job())?;
    let serving = run.recording.measurement(keys::REPLICAS_SERVING, service)?.value?;
    let is_settled =
        matches!(entry.update, None | Some(UpdateState::Completed | UpdateState::RollbackCompleted))
            && restart_loops(run.view.store()?.service(service)?, run.recording, Locale::ENGLISH).is_none();
    (is_settled && serving > 0 && [serving, entry.counts.running] == [entry.desired(); 2]).then_some(serving)
}

fn host_of(subject: Subject, run: &Run<'_>) -> Option<HostId> {
    match subject {
        Subject::Host(host) => Some(host),
        Subject::Node(node) => Some(run.recording.census.node(node)?.host),
        Subject::Run
        | Subject::Service(_)
        | Subject::Task(_)
        | Subject::Network(_)
        | Subject::Command(_)
        | Subject::Traffic(_) => None,
    }
}

/// Those of some tasks whose containers a fault has ended. Other ends reach the managers at once.
fn dead_containers(tasks: &[&Task], run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let (lifetimes, mut by_fault) = (lifetimes(run.recording), BTreeMap::<FactId, Vec<_>>::new());
    for task in tasks {
        let end = lifetimes.get(&task.id).and_then(|life| life.end).filter(|_| !is_running(task, run));
        let fault = end
            .and_then(|end| origin(run.recording, end.id))
            .filter(|own| run.recording.census.fault(own).is_some());
        fault.into_iter().for_each(|fault| by_fault.entry(fault.id).or_default().push(task.id));
    }
    let sentence = |(fault, tasks): (FactId, Vec<_>)| {
        let (names, because) =
            (narrator.tasks.list(tasks, narrator.locale), because(run.recording.fact(fault)?, narrator));
        Some(say!(
            narrator.locale,
            "why-dead-but-listed",
            names = names.text,
            count = names.distinct,
            because
        ))
    };
    by_fault.into_iter().filter_map(sentence).take(SENTENCES_MAX).collect()
}

fn is_running(task: &Task, run: &Run<'_>) -> bool {
    task.node
        .and_then(|node| host_of(Subject::Node(node), run))
        .is_some_and(|host| run.view.runs_task(host, task.id))
}

/// Says so if the tag of a task's image was pushed after the task was created, or after its service was pinned to a digest.
fn old_image(task: &Task, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let (image, service) = (&task.spec.container.image, run.recording.census.service_name(task.service?));
    let reference = ImageReference::parse(image)?;
    let tag = reference.without_digest().whole();
    let is_its_tag = |pushed: &str| ImageReference::parse(pushed).is_some_and(|pushed| pushed.whole() == tag);
    let mut faults = run.recording.census.faults().all().iter();
    let push =
        faults.rfind(|fault| matches!(&*fault.kind, FaultKind::Push { image } if is_its_tag(image)))?;
    let was_pinned = matches!(run.recording.specs.at(&service, push.time), Existence::Present(spec) if spec.task.container.image == *image);
    let is_old = if reference.has_digest() { was_pinned } else { task.meta.created_at < push.time };
    is_old.then(|| say!(narrator.locale, "why-old-image", service, at = narrator.locale.time(push.time)))
}
