//! What lies behind an obstacle, a failure or lost data, as far as the run has recorded it.
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::obstacles::{ObstacleTime, TaskFailure};
use sim_core::model::command::STACK_LABEL;
use sim_core::model::image::ImageReference;
use sim_core::model::obstacle::{Obstacle, PlacementFilter};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::image_name;
use sim_core::model::spec::HealthConfig;
use sim_core::model::standalone::{ImageCommand, LocalCommand};
use sim_core::model::{
    Absence, Availability, DataCopy, DataEvent, DockerCommand, Fact, Fault, HostId, NodeId, NodeState,
    RegistryState, Resources, Storage, SwarmPort, TaskId, TaskState, UpdateOrder,
};
use sim_core::{DataNote, Recording};

use super::episodes::Episode;
use super::reasons::{Reason, Unavailable};
use crate::Run;
use crate::analysis::absences::AbsenceReason;
use crate::analysis::constraint_sets::ConstraintSets;
use crate::analysis::data::DataTrouble;
use crate::analysis::leadership::last_quorum_loss;
use crate::analysis::lifetimes::Lifetimes;
use crate::analysis::setbacks::{Setback, SetbackKind, token_expiry};

/// A manager that has been down for this long could have been removed in time.
const LONG_ABSENCE: SimDuration = SimDuration::from_secs(120);

/// What has used up, holds or withholds the thing that a setback waits for.
pub(super) fn of_obstacle(setback: &Setback, part: ObstacleTime, run: &Run<'_>) -> Option<Reason> {
    let mut absent = setback.absent_hosts(part.obstacle, run.recording);
    // The trigger or the obstacle has said which hosts were down.
    if !setback.is_lasting || !matches!(part.obstacle, Obstacle::NoQuorum { reachable: 1.., .. }) {
        absent.retain(|absence| absence.reason != AbsenceReason::Down);
    }
    if !absent.is_empty() {
        return Some(Reason::Absent { hosts: absent, is_lasting: setback.is_lasting });
    }
    if let Some(expired) = token_expiry(part.obstacle, part.task, run.recording) {
        return Some(Reason::TokenExpired(expired));
    }
    if part.obstacle == Obstacle::HealthCheck {
        return first_check(part.task?, run);
    }
    // The rest reads the state at the end of the run.
    if !setback.is_lasting {
        return None;
    }
    if part.obstacle == Obstacle::NoAddress {
        return Some(Reason::AddressShortage { task: part.task? });
    }
    if let Obstacle::NoSuitableNode(refusal) = part.obstacle {
        if refusal.filter.counts_tasks() && starts_first(setback, run) {
            return Some(Reason::StartFirst);
        }
        if refusal.filter == PlacementFilter::Platform {
            return platforms(part.task?, run);
        }
        if refusal.has_unavailable_node {
            return unavailable_nodes(part.task?, run);
        }
        let host = refusal.only_host.filter(|_| refusal.filter == PlacementFilter::Resources)?;
        return reservations(host, run);
    }
    if let Obstacle::NeededService {
        reason: reason @ (Absence::NotAnnounced | Absence::Unreachable), ..
    } = part.obstacle
    {
        return no_path(part.task?, reason == Absence::NotAnnounced, run.recording);
    }
    let members = setback.deadlock(run.recording);
    (!members.is_empty()).then_some(Reason::Deadlock(members))
}

/// The platforms that the spec of a task allows, and those of all nodes.
fn platforms(task: TaskId, run: &Run<'_>) -> Option<Reason> {
    let image = run.view.store()?.task(task)?.spec.placement.as_ref()?.platforms.clone();
    let hosts = run.recording.census.nodes().filter(|(_, node)| !node.removed);
    let nodes = hosts.map(|(_, node)| run.view.setup().hosts[node.host].platform.clone()).collect();
    Some(Reason::Platforms { image, nodes })
}

/// The fault that keeps gossip, or else overlay traffic, from the node of a task at the end of the run.
fn no_path(task: TaskId, lacks_name: bool, recording: &Recording) -> Option<Reason> {
    let objects = &recording.census;
    let host = objects.node(objects.task(task)?.node?)?.host;
    let port = if lacks_name { SwarmPort::Gossip } else { SwarmPort::Data };
    let stops_it = |kind: &Fault| {
        matches!(kind, Fault::Block { port: closed, .. } if *closed == port)
            || matches!(kind, Fault::Cut { .. })
    };
    let faults = Conditions::at(recording.ended, objects).around(host);
    let fault = faults.into_iter().find(|fault| stops_it(&fault.kind)).map(|fault| fault.id);
    (lacks_name || fault.is_some()).then_some(Reason::NoPath { lacks_name, fault })
}

/// When the first health check of a task runs. None with a start period, in which checks are more frequent.
fn first_check(task: TaskId, run: &Run<'_>) -> Option<Reason> {
    let task = run.view.store()?.task(task)?;
    let container = &task.spec.container;

    // The run may end before the retries of a check that can never pass are used up.
    if let Some(CheckVerdict::NeverPasses { closed_port }) =
        CheckVerdict::on_usual_host(container, run.view.setup())
    {
        return Some(Reason::CheckNeverPasses { closed_port });
    }
    let image =
        run.view.setup().images.profile(&container.image, run.recording.census.node(task.node?)?.host);
    let check = HealthConfig::merged(container.health.as_ref(), image.health.check.as_ref())?;
    check
        .start_period
        .unwrap_or_default()
        .is_zero()
        .then_some(Reason::FirstCheck { interval: check.interval })
}

/// The nodes that meet the constraints of a task, but take no tasks at the end of the run.
fn unavailable_nodes(task: TaskId, run: &Run<'_>) -> Option<Reason> {
    let (objects, store) = (&run.recording.census, run.view.store()?);
    // The task of a global service has only its own node.
    let task = store.task(task).filter(|task| task.node.is_none())?;
    let sets = ConstraintSets::of(&task.spec.constraints(), store, run.view.seed());
    let mut by_state = SortedMap::<_, Vec<NodeId>>::new();
    for id in sets.common(&Vec::from_iter(0..sets.sets.len())) {
        let node = objects.node(id)?;
        let state = match node.availability {
            Availability::Drain => Unavailable::Drained,
            Availability::Pause => Unavailable::Paused,
            Availability::Active if node.state == NodeState::Ready => continue,
            Availability::Active => Unavailable::NotReady,
        };
        by_state.entry(state).or_default().push(id);
    }
    (!by_state.is_empty()).then_some(Reason::UnavailableNodes(by_state))
}

/// True for an update with `start-first`. A rollback has its own order.
fn starts_first(setback: &Setback, run: &Run<'_>) -> bool {
    let SetbackKind::Update(update) = &setback.kind else { return false };
    let config = setback.service.and_then(|id| run.view.store()?.service(id)?.spec.update);
    update.failure.is_none()
        && !update.is_manual_rollback
        && config.is_some_and(|config| config.order == UpdateOrder::StartFirst)
}

/// The services whose tasks have reserved resources on a host.
fn reservations(host: HostId, run: &Run<'_>) -> Option<Reason> {
    let node = run.recording.census.node_of_host(host)?;
    let mut services = SortedSet::new();
    for task in run.view.store()?.tasks().filter(|task| task.node == Some(node)) {
        let reserved = task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
        let is_placed = (TaskState::Assigned..=TaskState::Running).contains(&task.status.state);
        if is_placed && reserved.is_some_and(|reserved| *reserved != Resources::default()) {
            services.extend(task.service);
        }
    }
    (!services.is_empty()).then_some(Reason::Reservations { host, services })
}

/// The managers that had been down for long when the quorum was lost for good.
pub(super) fn dead_managers(setback: &Setback, part: ObstacleTime, recording: &Recording) -> Option<Reason> {
    if !setback.is_lasting || !matches!(part.obstacle, Obstacle::NoQuorum { reachable: 1.., .. }) {
        return None;
    }
    let lost = last_quorum_loss(recording)?;
    let mut absent = setback.absent_hosts(part.obstacle, recording);
    absent.retain(|absence| absence.reason == AbsenceReason::Down && absence.since + LONG_ABSENCE <= lost);
    let since = absent.iter().map(|absence| absence.since).max()?;
    Some(Reason::DeadManagers { hosts: absent.iter().map(|absence| absence.host).collect(), since })
}

/// What lies behind the failure of a task. The details of its spec are only known while the store has the task.
pub(super) fn of_failure(failure: &TaskFailure, run: &Run<'_>) -> Option<Reason> {
    if let Some(expired) = token_expiry(failure.obstacle, Some(failure.task), run.recording) {
        return Some(Reason::TokenExpired(expired));
    }
    if failure.obstacle == Obstacle::PullFails
        && let Some(since) = registry_back(failure.task, run.recording)
    {
        return Some(Reason::RegistryBack(since));
    }
    if failure.obstacle == (Obstacle::Exits { code: 0 }) {
        let stored = run.view.store().and_then(|store| store.task(failure.task));
        if let Some(task) = stored.filter(|task| run.view.setup().images.ends_at_once(&task.spec.container)) {
            return Some(Reason::NoCommand { image: image_name(&task.spec.container.image).to_owned() });
        }
        let is_in_stack = stored.is_some_and(|task| task.spec.container.labels.contains_key(STACK_LABEL));
        return (failure.count > 1).then_some(Reason::RestartsFinished { is_in_stack });
    }
    if let Obstacle::UnusableData { is_locked } = failure.obstacle {
        return note_on_unusable_data(failure.task, is_locked, run.recording);
    }
    let (objects, store) = (&run.recording.census, run.view.store()?);
    let failed = store.task(failure.task)?;
    if let Obstacle::Exits { .. } = failure.obstacle {
        let (problem, flag) = sim_core::proxy::rejection(run.view.setup(), &failed.spec.container)?;
        return Some(Reason::ProxyRejectsFlag {
            service: objects.service_name(failed.service?),
            problem,
            flag,
        });
    }
    if let Obstacle::Unhealthy { was_healthy, .. } = failure.obstacle {
        let verdict = CheckVerdict::on_usual_host(&failed.spec.container, run.view.setup());
        if !was_healthy && let Some(CheckVerdict::NeverPasses { closed_port }) = verdict {
            let missing = CheckVerdict::missing_program(&failed.spec.container, run.view.setup());
            return Some(missing.map_or(Reason::CheckNeverPasses { closed_port }, Reason::CheckLacksProgram));
        }
        let profile =
            run.view.setup().images.profile(&failed.spec.container.image, objects.node(failed.node?)?.host);
        return profile.health.hangs.then_some(Reason::CheckTimesOut);
    }
    if !matches!(failure.obstacle, Obstacle::PullFails | Obstacle::Rejected(_)) || store.node_count() < 2 {
        return None;
    }
    let built =
        (failure.obstacle == Obstacle::PullFails).then(|| only_built(&failed.spec.container.image, run));
    built.flatten().or_else(|| failed_nodes(failure.task, run))
}

/// The first note that says who has locked the data of a service, or else why its program cannot use them.
fn note_on_unusable_data(task: TaskId, is_locked: bool, recording: &Recording) -> Option<Reason> {
    let service_of = |task| recording.census.task(task).and_then(|entry| entry.service);
    let is_its_note = |note: &DataNote| {
        let explains = if is_locked {
            matches!(note.fact.event, DataEvent::SecondWriter { .. })
        } else {
            matches!(note.fact.event, DataEvent::Unreadable { .. } | DataEvent::VariableMissing { .. })
        };
        explains && service_of(note.fact.task) == service_of(task)
    };
    recording.volumes().notes().iter().position(is_its_note).map(Reason::DataNote)
}

/// When the registry of a task's image recovered for good, if it was out of reach when the task was rejected.
fn registry_back(task: TaskId, recording: &Recording) -> Option<SimTime> {
    let entry = recording.census.task(task)?;
    let rejected = recording.fact(entry.ended?)?.time;
    let spec = recording.specs.until(&recording.census.service_name(entry.service?), rejected).next_back()?;
    let registry = ImageReference::parse(&spec.task.container.image)?.registry();
    let (mut was_away, mut back) = (false, None);
    for fault in recording.census.faults().all() {
        if let Fault::Registry { name, state } = &*fault.kind
            && name == registry
        {
            let is_away = matches!(state, RegistryState::Away | RegistryState::Closed);
            if fault.time <= rejected {
                was_away = is_away;
            }
            back = (!is_away).then(|| back.unwrap_or(fault.time));
        }
    }
    back.filter(|_| was_away)
}

/// The hosts that have built an image, if no command has pushed one of its name.
fn only_built(image: &str, run: &Run<'_>) -> Option<Reason> {
    let mut hosts = SortedSet::new();
    for record in &run.recording.facts {
        let Fact::Command { command, host, .. } = record.fact else { continue };
        let Some(DockerCommand::Local(local)) = run.recording.census.names().command(command) else {
            continue;
        };
        let is_same = |name: &String| image_name(name) == image_name(image);
        if let LocalCommand::Image(ImageCommand::Build { tags }) = &**local {
            hosts.extend(tags.iter().any(is_same).then_some(host));
        } else if matches!(&**local, LocalCommand::Image(ImageCommand::Push(name)) if is_same(name)) {
            return None;
        }
    }
    (!hosts.is_empty()).then_some(Reason::OnlyBuilt { hosts })
}

/// The nodes on which tasks have ended like this one, if its version runs on others.
fn failed_nodes(task: TaskId, run: &Run<'_>) -> Option<Reason> {
    let (store, lifetimes) = (run.view.store()?, Lifetimes::of(run.recording));
    let (failed, version) = (store.task(task)?, &lifetimes.spec(task)?.task);
    let (mut failing, mut running) = (SortedSet::new(), SortedSet::new());
    // The store keeps only the last few tasks of a replica.
    for (id, other) in run.recording.census.tasks().filter(|(_, other)| other.service == failed.service) {
        if lifetimes.spec(id).is_none_or(|spec| spec.task != *version) {
            continue;
        }
        if other.state == failed.status.state {
            failing.extend(other.node);
        } else if other.state == TaskState::Running && other.desired == TaskState::Running {
            running.extend(other.node);
        }
    }
    running.retain(|node| !failing.contains(node));
    (!running.is_empty()).then_some(Reason::FailedOn { failing, running })
}

/// What the tasks of an episode have found in the volumes of each service that has lost data.
pub(super) fn of_lost_data(episode: &Episode, troubles: &[DataTrouble<'_>], run: &Run<'_>) -> Vec<Reason> {
    let (recording, objects) = (run.recording, &run.recording.census);
    let notes = recording.volumes().notes();
    let mut reasons = Vec::new();
    for part in episode.parts.iter().filter(|part| !part.cost.lost_data.is_empty()) {
        let is_its_note = |note: &DataNote| {
            let service = objects.task(note.fact.task).and_then(|task| task.service);
            note.time == part.period.start
                && service.is_some_and(|id| part.cost.lost_data.contains(&objects.service_name(id)))
        };
        if let Some(index) = notes.iter().position(is_its_note) {
            let note = &notes[index];
            reasons.push(Reason::DataNote(index));
            reasons.extend(scattered_data(note, recording));
            reasons.extend(image_volume(note.fact.task, &note.fact.copy, note.time, run));
        } else if let Some(trouble) =
            troubles.iter().find(|trouble| part.cost.lost_data.contains(trouble.service))
            && let Some((time, data)) = trouble.deleted_with_task(recording)
        {
            reasons.push(Reason::DataDeleted { task: data.task, copy: data.copy.clone() });
            reasons.extend(image_volume(data.task, data.copy, time, run));
        }
    }
    reasons
}

/// The hosts on which the service of a note has used the same volume or folder, if they are more than the two that a note names.
fn scattered_data(first: &DataNote, recording: &Recording) -> Option<Reason> {
    let service_of = |note: &DataNote| recording.census.task(note.fact.task)?.service;
    let service = service_of(first)
        .filter(|_| matches!(first.fact.copy.storage, Storage::NamedVolume | Storage::HostPath))?;
    let mut hosts = SortedSet::new();
    for note in recording.volumes().notes().iter().filter(|note| service_of(note) == Some(service)) {
        if let Some(left) = note.fact.event.left().filter(|_| note.fact.copy.source == first.fact.copy.source)
        {
            hosts.extend(left.copy.host.into_iter().chain(note.fact.copy.host));
        }
    }
    (hosts.len() > 2)
        .then(|| Reason::ScatteredData { service: recording.census.service_name(service), hosts })
}

/// The `VOLUME` of an image that the mounts of a service miss, if a task has its data in an anonymous volume.
fn image_volume(task: TaskId, copy: &DataCopy, time: SimTime, run: &Run<'_>) -> Option<Reason> {
    let objects = &run.recording.census;
    let service = objects.task(task)?.service.filter(|_| copy.storage == Storage::AnonymousVolume)?;
    let container = match run.view.store()?.task(task) {
        Some(task) => &task.spec.container,
        None => &run.recording.specs.until(&objects.service(service)?.name, time).next_back()?.task.container,
    };
    let targets: Vec<String> =
        container.mounts.iter().map(|mount| mount.target.trim_end_matches('/').to_owned()).collect();
    let mut volumes = run.view.setup().data_of(&container.image)?.volumes.iter();
    let path = volumes.find(|path| targets.iter().all(|target| target != path.trim_end_matches('/')))?;
    Some(Reason::ImageVolume { path: path.to_string(), targets })
}
