//! Finds the harm that a run ends with, as a check in CI needs it: one entry for each kind and subject.
//!
//! It reads the same records as the answer, but no facts, so that `test` gets the same list as `run`.
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::impact::is_from_users;
use sim_core::metrics::keys;
use sim_core::metrics::obstacles::{GapEnd, UpdateOutcome};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{DataState, ServiceId, ServiceMode, TaskState, UpdateState};
use sim_core::record::restart_loops::replica;
use sim_core::{Recording, View};

use crate::analysis::anomalies::exits::leaves_stopped;
use crate::analysis::anomalies::has_data;
use crate::analysis::anomalies::work::final_refusal;
use crate::analysis::data::troubles;
use crate::analysis::last_requests::failing_at_end;
use crate::analysis::lasting::{Detail, HarmKind, LastingHarm};
use crate::analysis::roles::{Role, Roles};
use crate::analysis::setbacks::{Setback, SetbackKind, stuck_at};

/// So many tasks of a replica have failed by themselves, one after the other, if it is in a crash loop.
const FAILURES_OF_LOOP: u64 = 3;

/// All lasting harm of a run that does not depend on its expectations, the most serious first.
#[must_use]
pub fn lasting_harms(recording: &Recording, view: View<'_>) -> Vec<LastingHarm> {
    let roles = Roles::of(recording, view);
    let setbacks = Setback::all(recording, &roles);
    let mut harms = of_data(recording);
    harms.extend(second_copies(recording, view));
    harms.extend(setbacks.iter().filter_map(|setback| of_setback(setback, &roles, recording)));
    harms.extend(of_final_states(&roles, recording));
    harms.extend(never_restarted(&roles, recording, view));
    harms.extend(slow_crash_loops(&roles, recording));
    harms.extend(failing_requests(&setbacks, recording, view));
    harms.sort_indirect_by_key(|harm| harm.kind);
    let mut known = SortedSet::new();
    harms.retain(|harm| known.insert((harm.kind, harm.subject.clone())));
    harms
}

fn of_data(recording: &Recording) -> Vec<LastingHarm> {
    let mut harms = Vec::new();
    for trouble in troubles(recording) {
        let (kind, detail) = match trouble.state == DataState::Damaged {
            true => (HarmKind::TwoWriters, Detail::Damaged),
            false => (HarmKind::LostData, Detail::None),
        };
        harms.push(LastingHarm::new(kind, trouble.service, SimTime::ZERO, detail));
    }
    harms
}

/// The services with data of which one replica has two containers, and no update is about to stop one.
fn second_copies(recording: &Recording, view: View<'_>) -> Vec<LastingHarm> {
    let objects = &recording.census;
    let (mut running, mut harms) = (SortedSet::new(), Vec::new());
    for (task, _) in objects.tasks().filter(|(task, _)| objects.host_of_container(*task).is_some()) {
        let Some(replica) = replica(task, objects).filter(|replica| !running.insert(*replica)) else {
            continue;
        };
        let Some(entry) = objects.service(replica.0).filter(|entry| !entry.removed) else { continue };
        let is_updating = matches!(entry.update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        let stored = view.store().and_then(|store| store.service(replica.0));
        let keeps_data = match stored {
            Some(stored) => has_data(&stored.spec, recording, view.setup()),
            None => recording.volumes().state_of(&entry.name).is_some(),
        };
        if keeps_data && !is_updating {
            let since =
                recording.obstacles().gaps(replica.0).last().map_or(SimTime::ZERO, |gap| gap.period.start);
            harms.push(LastingHarm::new(HarmKind::TwoWriters, &entry.name, since, Detail::None));
        }
    }
    harms
}

fn of_setback(setback: &Setback, roles: &Roles, recording: &Recording) -> Option<LastingHarm> {
    if !setback.is_lasting || !setback.is_incident {
        return None;
    }
    let name = setback.service.map(|service| recording.census.service_name(service)).unwrap_or_default();
    let (kind, detail) = match &setback.kind {
        SetbackKind::Quorum => (HarmKind::LostQuorum, Detail::None),
        SetbackKind::Update(update) if stuck_at(update).is_some() => (HarmKind::StuckUpdate, Detail::None),
        SetbackKind::Update(update)
            if matches!(update.outcome, UpdateOutcome::Paused | UpdateOutcome::RollbackPaused) =>
        {
            (HarmKind::StuckUpdate, Detail::Paused)
        }
        SetbackKind::Replicas(_) if roles.get(&name) != Role::Serves => {
            (HarmKind::ShortOfSpec, Detail::WorkUndone)
        }
        SetbackKind::Replicas(recovery) => {
            let has_failed = recovery.failure.is_some_and(|failure| failure.has_served && failure.count > 1);
            let otherwise = if has_failed { Detail::KeepsFailing } else { Detail::None };
            (HarmKind::ShortOfSpec, shortfall(recovery.id, recording).unwrap_or(otherwise))
        }
        SetbackKind::Update(_) | SetbackKind::NeedlessRestart(_) | SetbackKind::Nodes(_) => return None,
    };
    let stuck = if let SetbackKind::Update(update) = &setback.kind { stuck_at(update) } else { None };
    Some(LastingHarm::new(kind, &name, stuck.map_or(setback.period.start, |wait| wait.period.start), detail))
}

/// What is no setback, because Swarm waits for nothing: a global service without any node, and an update that was paused from the start.
fn of_final_states(roles: &Roles, recording: &Recording) -> Vec<LastingHarm> {
    let (objects, mut harms) = (&recording.census, Vec::new());
    for (id, service) in objects.services().filter(|(_, service)| !service.removed) {
        let has_no_task = service.desired() == 0 && objects.alive_of_service(id) == 0;
        if service.mode == ServiceMode::Global && has_no_task && roles.get(&service.name) == Role::Serves {
            let since = recording.obstacles().gaps(id).last().map_or(SimTime::ZERO, |gap| gap.period.start);
            harms.push(LastingHarm::new(HarmKind::ShortOfSpec, &service.name, since, Detail::NoTask));
        }
        if matches!(service.update, Some(UpdateState::Paused | UpdateState::RollbackPaused)) {
            harms.push(LastingHarm::new(HarmKind::StuckUpdate, &service.name, SimTime::ZERO, Detail::Paused));
        }
    }
    harms
}

/// How many replicas of a service serve at the end, if those are too few.
fn shortfall(service: ServiceId, recording: &Recording) -> Option<Detail> {
    let serving = recording.measurement(keys::REPLICAS_SERVING, service)?.value?;
    let desired = recording.census.service(service)?.desired();
    (serving < desired).then_some(Detail::Replicas { serving, desired })
}

/// Servers that have exited with code 0, and work that has failed or was cut off, if no task follows.
fn never_restarted(roles: &Roles, recording: &Recording, view: View<'_>) -> Vec<LastingHarm> {
    let (objects, mut harms) = (&recording.census, Vec::new());
    for (id, service) in objects.services().filter(|(_, service)| !service.removed) {
        let mut gaps = recording.obstacles().gaps(id);
        if roles.get(&service.name) == Role::RunsOnce
            && let Some(gap) = gaps.find(|gap| gap.end == GapEnd::Open && final_refusal(gap).is_some())
        {
            harms.push(LastingHarm::new(
                HarmKind::ShortOfSpec,
                &service.name,
                gap.period.start,
                Detail::WorkUndone,
            ));
        }
    }
    let newest: SortedMap<_, _> =
        objects.tasks().filter_map(|(task, _)| Some((replica(task, objects)?, task))).collect();
    for ((service, ..), task) in newest {
        if leaves_stopped(service, task, roles, recording, view).is_some() {
            let detail = shortfall(service, recording).unwrap_or(Detail::None);
            harms.push(LastingHarm::new(
                HarmKind::ShortOfSpec,
                &objects.service_name(service),
                SimTime::ZERO,
                detail,
            ));
        }
    }
    harms
}

/// Replicas whose tasks keep failing by themselves, although the run ends while the next one works: it is not yet twice as old as the last became.
fn slow_crash_loops(roles: &Roles, recording: &Recording) -> Vec<LastingHarm> {
    let (objects, mut harms) = (&recording.census, Vec::new());
    let mut last_tasks = SortedMap::new();
    for (task, entry) in objects.tasks() {
        let Some(replica) = replica(task, objects) else { continue };
        let is_at_work = entry.desired != TaskState::Remove && entry.ended.is_none() && !entry.removed;
        let previous = last_tasks.get(&replica).map(|(_, previous, _)| *previous);
        last_tasks.insert(replica, (previous, task, is_at_work));
    }
    let followed: SortedSet<_> = last_tasks
        .values()
        .filter_map(|(previous, _, is_at_work)| previous.filter(|_| *is_at_work))
        .collect();
    for (id, service) in objects.services().filter(|(_, service)| !service.removed) {
        let mut streaks = SortedMap::new();
        for gap in recording.obstacles().gaps(id) {
            let Some(failure) = gap.failure.filter(|failure| failure.obstacle != Obstacle::Exits { code: 0 })
            else {
                streaks.remove(&gap.replica);
                continue;
            };
            let (since, count) = streaks.entry(gap.replica).or_insert((gap.period.start, 0));
            *count += gap.count.max(failure.count);
            let is_due = failure.age.is_some_and(|age| recording.ended <= gap.period.end + age.times(2));
            if *count >= FAILURES_OF_LOOP && is_due && followed.contains(&failure.task) {
                let detail = if roles.get(&service.name) == Role::Serves {
                    Detail::KeepsFailing
                } else {
                    Detail::WorkUndone
                };
                harms.push(LastingHarm::new(HarmKind::ShortOfSpec, &service.name, *since, detail));
            }
        }
    }
    harms
}

/// The sources whose last requests have failed, unless missing replicas explain that or a later source was answered.
fn failing_requests(setbacks: &[Setback], recording: &Recording, view: View<'_>) -> Vec<LastingHarm> {
    let sources =
        || view.setup().traffic.iter().zip(&recording.tallies).filter(|(source, _)| is_from_users(source));
    let mut harms = Vec::new();
    for (source, tally) in sources() {
        let Some((since, last)) = failing_at_end(tally) else { continue };
        let is_explained = setbacks.iter().filter_map(Setback::recovery).any(|recovery| {
            recovery.service == source.service && recovery.period.start <= last && last <= recovery.period.end
        });
        let is_over = sources().any(|(other, tally)| {
            (&other.service, other.port) == (&source.service, source.port)
                && tally.seconds().next().is_some_and(|(first, _)| first > since)
                && tally.total().answered > 0
                && failing_at_end(tally).is_none()
        });
        if !is_explained && !is_over {
            harms.push(LastingHarm::new(HarmKind::FailingRequests, &source.name, since, Detail::None));
        }
    }
    harms
}
