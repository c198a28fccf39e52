//! What is wrong at the end of the run although no replica need be missing: failing requests, faults in force, stale routes.

use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::image::ImageReference;
use sim_core::model::{
    Availability, ContainerEvent, Fact, FactId, Fault, HostId, Place, ProxyFact, ServiceId, ServiceMode,
    Subject, Task, TaskState,
};
use sim_core::record::Existence;

use super::hindrances::hindrances;
use super::quorum::moved_leader;
use super::state::{State, service_of};
use crate::analysis::losses::Losses;
use crate::wording::data::separate_copies;
use crate::wording::losses::overdue;
use crate::wording::story::Narrator;
use crate::{Run, say};

/// Maximum number of sentences of one kind.
const SENTENCES_MAX: usize = 3;

/// What need not do a service or a task any harm: requests that wait, stale routes, the `faults` of its hosts, and an image that is
/// older than its tag.
pub(super) fn risks(
    subject: Subject,
    faults: Vec<String>,
    requests_fail: bool,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let mut risks = if let Subject::Service(service) = subject {
        risks_of_service(service, faults, requests_fail, run, narrator)
    } else {
        faults
    };
    let mut listed = tasks_of(subject, run).into_iter().filter(|task| is_listed(task, subject));
    risks.extend(
        listed.find_map(|task| {
            old_image(task, run, narrator).or_else(|| skipped_by_update(task, run, narrator))
        }),
    );
    risks.extend(unmanaged(subject, run, narrator));
    risks
}

/// True if a task is listed as running, and is either wanted or the subject itself.
fn is_listed(task: &Task, subject: Subject) -> bool {
    task.status.state == TaskState::Running
        && (task.desired_state <= TaskState::Running || subject == Subject::Task(task.id))
}

/// The host that a subject is, or those of its tasks. The managers may have given up tasks that still run.
fn hosts_of(subject: Subject, run: &Run<'_>) -> SortedSet<HostId> {
    let tasks =
        tasks_of(subject, run).into_iter().filter(|task| is_listed(task, subject) || is_running(task, run));
    tasks.filter_map(|task| host_of_task(task, run)).chain(host_of(subject, run)).collect()
}

/// The stored tasks of a service, a node or a host, or the task that the subject is.
fn tasks_of<'a>(subject: Subject, run: &Run<'a>) -> Vec<&'a Task> {
    let Some(store) = run.view.store() else { return Vec::new() };
    let subject_host = host_of(subject, run);
    let belongs_to_subject = |task: &&Task| {
        subject == Subject::Task(task.id)
            || task.service.map(Subject::Service) == Some(subject)
            || subject_host.is_some() && host_of_task(task, run) == subject_host
    };
    store.tasks().map(|task| &**task).filter(belongs_to_subject).collect()
}

/// Sentences about the unrepaired faults that touch the hosts of the subject. The second list has the faults
/// that only do so because they hit all links of another host.
pub(super) fn faults_in_force(
    subject: Subject,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> (Vec<String>, Vec<String>) {
    let subject_host = host_of(subject, run);
    let hosts = hosts_of(subject, run);
    let conditions = Conditions::at(run.recording.ended, &run.recording.census);
    let is_unhealthy =
        || State::of(subject, run, narrator).is_some_and(|state| state.healthy_clause.is_none());
    let mut faults: Vec<_> = hosts.iter().flat_map(|host| conditions.around(*host)).collect();
    if let Some(leader) = run.view.leader()
        && subject_host.is_none()
        && is_unhealthy()
    {
        // A slow disk of the leader delays every change.
        let of_leader = conditions.around(leader).into_iter();
        faults.extend(of_leader.filter(|fault| matches!(*fault.kind, Fault::SlowDisk { .. })));
    }
    // Of faults that happened together, the first stands for all.
    let groups: SortedSet<FactId> = faults.iter().map(|fault| narrator.fault(fault.id).facts[0]).collect();

    let mut direct = Vec::new();
    let mut elsewhere = Vec::new();
    for fault in groups {
        let is_elsewhere = common_host_of_links(fault, narrator)
            .is_some_and(|host| !hosts.contains(&host) && run.view.leader() != Some(host));
        let sentences = if is_elsewhere { &mut elsewhere } else { &mut direct };
        if sentences.len() < SENTENCES_MAX {
            sentences.push(unrepaired(fault, narrator));
        }
    }
    if let Some((leader, sentence)) = moved_leader(run, narrator.locale)
        && (subject_host == Some(leader) || is_unhealthy())
    {
        direct.push(sentence);
    }
    (direct, elsewhere)
}

/// The one host at which all links of a fault, and of those that happened together with it, have an end.
fn common_host_of_links(fault: FactId, narrator: &Narrator<'_>) -> Option<HostId> {
    let group =
        narrator.fault(fault).facts.iter().filter_map(|id| narrator.recording.census.faults().get(*id));
    let links: Vec<[Place; 2]> =
        group.flat_map(|fault| fault.kind.links().to_vec()).map(|(from, to, _)| [from, to]).collect();
    let is_common = |place: &&Place| links.iter().all(|link| link.contains(place));
    let common: Vec<&Place> = links.first()?.iter().filter(is_common).collect();
    if let [Place::Host(host)] = common[..] { Some(*host) } else { None }
}

/// Sentences about the requests that still fail. If they fail at another service that lacks tasks, its state is added.
pub(super) fn failing_requests(
    subject: Subject,
    losses: &Losses<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let run = losses.run;
    let subject_host = host_of(subject, run);

    let mut sentences = Vec::new();
    for loss in losses.ongoing(subject, subject_host).iter().take(SENTENCES_MAX) {
        let mut sentence = losses.ongoing_sentence(loss, narrator.locale);
        if let Some(target) = loss.latest.target
            && subject_host.is_none()
            && service_of(subject, run.recording) != Some(target)
            && let Some(state) = State::of(Subject::Service(target), run, narrator)
            && state.lacks_tasks
        {
            sentence = format!("{sentence}; {}", state.clause);
        }
        sentences.push(sentence);
        sentences.extend(losses.second_cause(loss.key.reason, narrator.locale));
    }
    sentences.truncate(SENTENCES_MAX);
    sentences
}

/// Sentences about what need not harm a service, the most important first. `faults` are those about its hosts.
fn risks_of_service(
    service: ServiceId,
    faults: Vec<String>,
    requests_fail: bool,
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let mut sentences = Vec::from_iter(stale_routes(service, run, narrator));
    sentences.extend(faults);
    if !requests_fail {
        sentences.extend(hindrances(service, run, narrator));
    }
    // A global service is meant to have data on each node.
    if let Some(entry) = run.recording.census.service(service)
        && matches!(entry.mode, ServiceMode::Replicated { .. })
    {
        sentences.extend(separate_copies(&entry.name, run.recording, narrator.locale));
    }
    if let Some(waiting) = overdue(service, run, narrator.locale) {
        match sentences.first_mut() {
            Some(first) => *first = format!("{waiting}; {first}"),
            None => sentences.push(waiting),
        }
    }
    sentences
}

/// A fault in force, with what it means unless its name says that.
fn unrepaired(fault: FactId, narrator: &Narrator<'_>) -> String {
    let locale = narrator.locale;
    let group = narrator.fault(fault);
    let sentence =
        say!(locale, "why-in-force", fault = narrator.fault_words(fault).noun, at = locale.time(group.time));
    let is_disk = narrator
        .recording
        .census
        .faults()
        .get(fault)
        .is_some_and(|fault| matches!(*fault.kind, Fault::DiskFull { .. }));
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

fn host_of_task(task: &Task, run: &Run<'_>) -> Option<HostId> {
    host_of(Subject::Node(task.node?), run)
}

/// The tasks that a proxy lists although they have ended, if the service is that proxy or theirs.
fn stale_routes(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let objects = &run.recording.census;
    let mut lists = SortedMap::new();
    for record in run.recording.details() {
        if let Fact::Proxy(ProxyFact::Lists { proxy, service: listed_service, tasks }) = &record.fact
            && objects.host_of_container(*proxy).is_some()
            && (*listed_service == service
                || objects.task(*proxy).is_some_and(|task| task.service == Some(service)))
        {
            lists.insert((*proxy, *listed_service), tasks);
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
        let is_of_subject = objects.task(task)?.service.map(Subject::Service) == Some(subject);
        (is_of_subject && objects.host_of_container(task).is_some())
            .then(|| say!(narrator.locale, "why-state-unmanaged", name = narrator.tasks.name(task)))
    })
}

/// True if the container of a task really runs, whatever the managers believe.
fn is_running(task: &Task, run: &Run<'_>) -> bool {
    host_of_task(task, run).is_some_and(|host| run.view.runs_task(host, task.id))
}

/// A sentence that a global task has kept its container through an update because its node is paused, if it has.
fn skipped_by_update(task: &Task, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let service = run.view.store()?.service(task.service?)?;
    let is_over = service.update_status.as_ref().is_none_or(|status| status.completed_at.is_some());
    let is_paused = run.recording.census.node(task.node?)?.availability == Availability::Pause;
    (is_over
        && is_paused
        && service.spec.mode == ServiceMode::Global
        && task.spec.container != service.spec.task.container)
        .then(|| say!(narrator.locale, "why-left-out", name = narrator.tasks.name(task.id)))
}

/// A sentence that a task runs an outdated image, if its tag was pushed after the task was created, or after its
/// service was pinned to a digest.
fn old_image(task: &Task, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let image = &task.spec.container.image;
    let service = run.recording.census.service_name(task.service?);
    let reference = ImageReference::parse(image)?;
    let tag = reference.without_digest().whole();
    let is_its_tag = |pushed: &str| ImageReference::parse(pushed).is_some_and(|pushed| pushed.whole() == tag);
    let mut faults = run.recording.census.faults().all().iter();
    let push = faults.rfind(|fault| matches!(&*fault.kind, Fault::Push { image } if is_its_tag(image)))?;
    let was_pinned = match run.recording.specs.at(&service, push.time) {
        Existence::Present(spec) => spec.task.container.image == *image,
        Existence::NotYet | Existence::Removed => false,
    };
    let is_old = if reference.has_digest() { was_pinned } else { task.meta.created_at < push.time };
    is_old.then(|| say!(narrator.locale, "why-old-image", service, at = narrator.locale.time(push.time)))
}
