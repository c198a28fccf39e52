//! What is wrong with a service, a task or a host at the end of the run, whatever the managers believe.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::internal::{Conditions, Event, Events, FaultKind, Faults};
use sim_core::model::image::ImageReference;
use sim_core::model::{
    Availability, ContainerEvent, Fact, FactId, HostId, Place, ProxyFact, ServiceId, ServiceMode, Subject,
    Task, TaskState,
};
use sim_core::record::Existence;

use super::history::lifetimes;
use super::quorum::moved_leader;
use super::reasons::because;
use super::state::{State, service_of};
use super::untested::hindrances;
use crate::data::separate_copies;
use crate::losses::{ongoing_losses, overdue};
use crate::story::Narrator;
use crate::updates::origin;
use crate::{Run, say};

/// Maximum number of sentences of one kind.
const SENTENCES_MAX: usize = 3;

/// What is wrong, in sentences.
#[derive(Default)]
pub(super) struct Troubles {
    /// Requests that fail, with their causes.
    pub(super) requests: Vec<String>,
    /// The faults of a host, and dead containers that are still listed.
    pub(super) acute: Vec<String>,
    /// What need not do a service any harm: requests that wait, stale routes, the faults of its hosts, and an image that is older than its tag.
    pub(super) latent: Vec<String>,
    /// Faults of all links of another host.
    pub(super) elsewhere: Vec<String>,
}

pub(super) fn troubles(subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Troubles {
    let (locale, objects) = (narrator.locale, &run.recording.census);
    let own_host = host_of(subject, run);
    let host = |task: &Task| host_of(Subject::Node(task.node?), run);
    let is_own = |task: &&Task| {
        let owners = [Some(Subject::Task(task.id)), task.service.map(Subject::Service)];
        owners.contains(&Some(subject)) || own_host.is_some() && host(task) == own_host
    };
    let all = || run.view.store().into_iter().flat_map(|store| store.tasks()).map(|task| &**task);
    let is_listed = |task: &&Task| {
        task.status.state == TaskState::Running
            && (task.desired_state <= TaskState::Running || subject == Subject::Task(task.id))
    };
    let tasks: Vec<&Task> = all().filter(is_listed).filter(is_own).collect();

    let conditions = Conditions::at(run.recording.ended, objects);
    // The managers may have given up tasks that still run.
    let running = all().filter(is_own).filter(|task| is_running(task, run));
    let hosts: BTreeSet<HostId> =
        tasks.iter().copied().chain(running).filter_map(host).chain(own_host).collect();
    let is_unwell = || State::of(subject, run, narrator).is_some_and(|state| state.well.is_none());
    // It delays every change.
    let slow_leader = run
        .view
        .leader()
        .filter(|_| own_host.is_none() && is_unwell())
        .into_iter()
        .flat_map(|leader| conditions.around(leader))
        .filter(|fault| matches!(*fault.kind, FaultKind::SlowDisk { .. }));
    let in_force = hosts.iter().flat_map(|host| conditions.around(*host)).chain(slow_leader);
    let in_force: BTreeSet<FactId> = in_force.map(|fault| narrator.fault(fault.id).facts[0]).collect();
    // A fault of all links of another host touches these too.
    let is_elsewhere = |first: &FactId| {
        let all = narrator.fault(*first).facts.iter().filter_map(|id| objects.faults().get(*id));
        let links: Vec<[Place; 2]> =
            all.flat_map(|fault| fault.kind.links().to_vec()).map(|(from, to, _)| [from, to]).collect();
        let is_centre = |place: &&Place| links.iter().all(|link| link.contains(place));
        let centres: Vec<&Place> = links.first().into_iter().flatten().filter(is_centre).collect();
        matches!(centres[..], [Place::Host(centre)] if !hosts.contains(centre) && run.view.leader() != Some(*centre))
    };
    let (elsewhere, own): (Vec<FactId>, Vec<FactId>) = in_force.into_iter().partition(is_elsewhere);
    let [elsewhere, mut faults] = [elsewhere, own].map(|all| {
        all.into_iter().take(SENTENCES_MAX).map(|fault| unrepaired(fault, narrator)).collect::<Vec<_>>()
    });
    let moved = moved_leader(run, locale).filter(|(leader, _)| own_host == Some(*leader) || is_unwell());
    faults.extend(moved.map(|(_, sentence)| sentence));
    let with_culprit = |(sentence, target): (String, Option<ServiceId>)| {
        let other =
            target.filter(|target| own_host.is_none() && service_of(subject, run.recording) != Some(*target));
        let state = other
            .and_then(|other| State::of(Subject::Service(other), run, narrator))
            .filter(|state| state.lacks_tasks);
        state.into_iter().fold(sentence, |sentence, state| format!("{sentence}; {}", state.clause))
    };
    let requests: Vec<String> = ongoing_losses(subject, own_host, run, locale)
        .into_iter()
        .take(SENTENCES_MAX)
        .map(with_culprit)
        .collect();
    if own_host.is_some() {
        return Troubles { requests, acute: faults, latent: Vec::new(), elsewhere };
    }
    let acute = dead_containers(&tasks, run, narrator);
    let mut latent = faults;
    if let Subject::Service(service) = subject {
        latent.splice(..0, stale_routes(service, run, narrator));
        if requests.is_empty() {
            latent.extend(hindrances(service, run, narrator));
        }
        // A global service is meant to have data on each node.
        let replicated =
            objects.service(service).filter(|own| matches!(own.mode, ServiceMode::Replicated { .. }));
        latent.extend(replicated.and_then(|own| separate_copies(&own.name, run.recording, locale)));
        if let Some(waiting) = overdue(service, run, locale) {
            let both = [waiting].into_iter().chain(latent.drain(..latent.len().min(1))).collect::<Vec<_>>();
            latent.insert(0, both.join("; "));
        }
    }
    let image = tasks
        .iter()
        .find_map(|task| old_image(task, run, narrator).or_else(|| left_out(task, run, narrator)));
    Troubles {
        requests,
        acute,
        latent: latent.into_iter().chain(image).chain(unmanaged(subject, run, narrator)).collect(),
        elsewhere,
    }
}

/// A fault in force, with what it means unless its name says that.
fn unrepaired(fault: FactId, narrator: &Narrator<'_>) -> String {
    let (locale, group) = (narrator.locale, narrator.fault(fault));
    let sentence = say!(locale, "why-in-force", fault = group.noun, at = locale.time(group.time));
    let is_disk = narrator
        .recording
        .census
        .faults()
        .get(fault)
        .is_some_and(|fault| matches!(*fault.kind, FaultKind::DiskFull { .. }));
    if is_disk { format!("{sentence} ({})", say!(locale, "why-effect-disk")) } else { sentence }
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

/// The tasks that a proxy lists although they have ended, if the service is that proxy or theirs.
fn stale_routes(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let (objects, mut lists) = (&run.recording.census, BTreeMap::new());
    for record in run.recording.further_events() {
        if let Event::Proxy(ProxyFact::Lists { proxy, service: of, tasks }) = record.fact
            && objects.host_of_container(*proxy).is_some()
            && (*of == service || objects.task(*proxy).is_some_and(|task| task.service == Some(service)))
        {
            lists.insert((*proxy, *of), tasks);
        }
    }
    lists.into_iter().find_map(|((proxy, _), tasks)| {
        let ended = narrator.tasks.list(
            tasks.iter().copied().filter(|task| objects.host_of_container(*task).is_none()),
            narrator.locale,
        );
        (ended.total > 0).then(|| {
            say!(
                narrator.locale,
                "why-lists-ended",
                proxy = narrator.tasks.name(proxy),
                names = ended.text,
                count = ended.distinct
            )
        })
    })
}

/// A container of a service that has outlived its task.
fn unmanaged(subject: Subject, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let objects = &run.recording.census;
    run.recording.facts.iter().find_map(|record| {
        let Fact::Container { task, event: ContainerEvent::Unmanaged, .. } = record.fact else { return None };
        let is_own = objects.task(task)?.service.map(Subject::Service) == Some(subject);
        (is_own && objects.host_of_container(task).is_some())
            .then(|| say!(narrator.locale, "why-state-unmanaged", name = narrator.tasks.name(task)))
    })
}

fn is_running(task: &Task, run: &Run<'_>) -> bool {
    task.node
        .and_then(|node| host_of(Subject::Node(node), run))
        .is_some_and(|host| run.view.runs_task(host, task.id))
}

/// Says so if a task has kept its container through an update, because its node is paused.
fn left_out(task: &Task, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let service = run.view.store()?.service(task.service?)?;
    let is_over = service.update_status.as_ref().is_none_or(|status| status.completed_at.is_some());
    let is_paused = run.recording.census.node(task.node?)?.availability == Availability::Pause;
    (is_over
        && is_paused
        && service.spec.mode == ServiceMode::Global
        && task.spec.container != service.spec.task.container)
        .then(|| say!(narrator.locale, "why-left-out", name = narrator.tasks.name(task.id)))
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
