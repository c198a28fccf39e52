//! Follows the needs that a service lacks to the service at which the trouble begins.
use sim_core::Recording;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{Absence, MissingNeed, ServiceId, Subject};

use super::obstacles::recent_warnings;
use super::waits;
use crate::analysis::deadlocks::{Deadlocks, awaited};
use crate::analysis::open_obstacles::OpenObstacle;
use crate::wording::deadlocks;
use crate::wording::story::Narrator;
use crate::wording::words::needed;
use crate::{Run, say};

/// Maximum number of needs that a sentence lists. The last one is always among them.
const NEEDS_MAX: usize = 4;
/// Maximum number of sentences about the service at the end of a chain.
const TROUBLES_MAX: usize = 3;

/// The chain of needs that holds a service back, and what is wrong at its end. Nothing for a cycle.
pub(super) fn of_service(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let locale = narrator.locale;
    let recording = run.recording;
    let deadlocks = Deadlocks::of(run.recording);
    let name = |service| recording.census.service_name(service);
    let mut chain = Vec::<(ServiceId, &MissingNeed)>::new();
    let mut root = service;
    while let Some(missing) = deadlocks.blocked.get(&root).filter(|_| still_tries(root, recording))
        && let Some(provider) = provider_at_fault(missing)
    {
        chain.push((root, missing));
        if chain.iter().any(|(client, _)| *client == provider) {
            return Vec::new();
        }
        root = provider;
    }
    // A provider that runs is not at fault if its name has just not arrived.
    let runs = recording.census.service(root).is_some_and(|root| root.counts.running > 0);
    let is_innocent = chain.last().is_none_or(|(_, missing)| runs && missing.reason == Absence::NotAnnounced);
    let troubles = if is_innocent { Vec::new() } else { troubles(root, run, narrator) };
    if troubles.is_empty() {
        return troubles;
    }
    let mut needs: Vec<String> = chain
        .iter()
        .map(|(client, missing)| {
            say!(locale, "why-needs", client = name(*client), need = needed(missing, locale))
        })
        .collect();
    if needs.len() > NEEDS_MAX {
        needs.splice(NEEDS_MAX - 1..needs.len() - 1, [say!(locale, "list-so-on")]);
    }
    let way = say!(
        locale,
        "why-held-back",
        service = name(service),
        root = name(root),
        needs = locale.conjoin(&needs)
    );
    [way].into_iter().chain(troubles).collect()
}

/// What holds back a service to which requests go: a cycle or a chain of needs, or else what it lacks itself.
pub(super) fn of_target(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let locale = narrator.locale;
    let mut sentences = deadlocks::of_service(service, run.recording, locale);
    sentences.extend(of_service(service, run, narrator));
    if sentences.is_empty() && Deadlocks::of(run.recording).blocked.contains_key(&service) {
        return recent_warnings(service, run.recording, locale);
    }
    sentences
}

/// The provider of a need, unless the trouble lies in the need itself or in the way there.
fn provider_at_fault(missing: &MissingNeed) -> Option<ServiceId> {
    // A provider in a crash loop is met in these states too.
    let comes_and_goes = [Absence::Gone, Absence::NotAnnounced].contains(&missing.reason);
    awaited(missing).or(missing.provider.filter(|_| comes_and_goes))
}

fn still_tries(service: ServiceId, recording: &Recording) -> bool {
    recording
        .census
        .tasks()
        .any(|(_, task)| task.service == Some(service) && task.ended.is_none() && !task.removed)
}

/// What keeps a service from serving.
fn troubles(service: ServiceId, run: &Run<'_>, narrator: &Narrator<'_>) -> Vec<String> {
    let locale = narrator.locale;
    let objects = &run.recording.census;
    let Some(entry) = objects.service(service) else { return Vec::new() };
    if entry.removed {
        return vec![say!(locale, "why-provider-removed", name = entry.name)];
    }
    if entry.desired() == 0 {
        return vec![say!(locale, "why-provider-without-replicas", name = entry.name)];
    }
    let mut sentences = Vec::new();
    for open in OpenObstacle::all(service, None, run.recording) {
        sentences.push(open.clause(run, locale));
        sentences.extend(open.evidence(run, narrator));
    }
    if sentences.is_empty() {
        // A provider whose program has finished lacks no replica.
        sentences = waits::given_up(Subject::Service(service), run, locale).unwrap_or_default();
        sentences.extend(recent_warnings(service, run.recording, locale));
    }
    sentences.truncate(TROUBLES_MAX);
    sentences
}

/// Each obstacle with its evidence. A needed service is followed to where the trouble begins.
pub(super) fn of_obstacles(
    obstacles: &[OpenObstacle],
    run: &Run<'_>,
    narrator: &Narrator<'_>,
) -> Vec<String> {
    let mut sentences = Vec::new();
    for open in obstacles {
        sentences.push(open.clause(run, narrator.locale));
        if matches!(open.obstacle, Obstacle::NeededService { .. }) {
            sentences.extend(deadlocks::of_service(open.service, run.recording, narrator.locale));
            sentences.extend(of_service(open.service, run, narrator));
        }
        sentences.extend(open.evidence(run, narrator));
    }
    sentences
}
