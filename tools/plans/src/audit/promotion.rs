//! The fix that promotes workers, so that the swarm keeps its quorum.
use sim_core::kernel::SortedSet;
use sim_core::model::{Availability, ServiceMode};

use super::Trials;
use super::events::{Event, Kind};
use super::fix::Fix;
use super::harm::{Case, loses_data_on_restart};
use super::model::{Host, Model};
use super::remedy::Remedy;
use super::sharing::has_only_shared_data;
use crate::fixes::Fixer;

/// The most managers that are advised.
const MANAGERS_MAX: usize = 7;

/// A swarm that keeps its quorum in these `events` moves tasks, so services that could leave their data or their users are pinned
/// first. None if no promotion keeps the quorum, or if such a service cannot be pinned.
pub(super) fn promotion(trials: &Trials<'_>, baseline: &[Case], events: &SortedSet<usize>) -> Option<Fix> {
    let model = trials.model;
    let workers = workers_to_promote(model, &trials.events)?;
    let fixer = Fixer::new(&model.setup, &model.profiles);
    let mut changes = Vec::new();
    for (name, service) in
        model.services.iter().filter(|(_, service)| service.is_judged && !service.is_pinned())
    {
        let is_hit = |event: &&Event| event.all_hosts().any(|host| service.hosts.contains(host));
        let Some(event) = events.iter().map(|index| &trials.events[*index]).find(is_hit) else { continue };
        // A pin does nothing for data that all nodes have, and its restart would lose data that is in the container.
        let is_fragile = loses_data_on_restart(baseline, name);
        let has_local_data =
            service.has_data && !is_fragile && !has_only_shared_data(&model.setup, &service.spec);
        let is_replicated = service.spec.mode != ServiceMode::Global;
        let must_stay = has_local_data || service.has_fixed_users && is_replicated;
        if !must_stay || service.eligible.len() <= 1 && !service.has_constraint("node.role") {
            continue;
        }
        if service.hosts.len() == 1 && !is_fragile {
            if service.unclear_data.is_some() {
                return None;
            }
            changes.extend(Remedy::Pin.change(model, &fixer, name, event, &[]));
        } else if is_replicated && service.asks_for_role("manager") {
            return None;
        }
    }
    let promoted = workers.iter().map(|host| host.argument.clone()).collect();
    Some(Fix { changes, promoted, ..Fix::default() })
}

/// The fewest workers whose promotion keeps the quorum through each of these losses. Workers whose tasks ask for a role
/// are left alone, because those would move.
fn workers_to_promote<'a>(model: &'a Model, events: &[Event]) -> Option<Vec<&'a Host>> {
    let with_role = model.services.values().filter(|service| service.has_constraint("node.role"));
    let bound: SortedSet<&String> = with_role.flat_map(|service| &service.hosts).collect();
    let zones: Vec<&Event> =
        events.iter().filter(|event| event.kind == Kind::Loss && event.zone.is_some()).collect();
    let mut managers: Vec<&Host> = model.hosts.iter().filter(|host| host.is_manager).collect();
    let existing = managers.len();
    let down = model.managers - managers.len();
    let managers_in_zone = |zone: &Event, managers: &[&Host]| {
        managers.iter().filter(|host| zone.hosts.contains(&host.name)).count()
    };
    while managers.len() + down < MANAGERS_MAX {
        let is_free = |host: &&Host| {
            host.availability == Availability::Active
                && !bound.contains(&host.name)
                && managers.iter().all(|known| known.name != host.name)
        };
        let managers_nearby = |host: &&Host| -> usize {
            let zones_of_host = zones.iter().filter(|zone| zone.hosts.contains(&host.name));
            zones_of_host.map(|zone| managers_in_zone(zone, &managers)).sum()
        };
        let next = model.hosts.iter().filter(is_free).min_by_key(managers_nearby)?;
        managers.push(next);
        let most_lost = zones.iter().map(|zone| managers_in_zone(zone, &managers)).max().unwrap_or(0).max(1);
        let total = managers.len() + down;
        if total % 2 == 1 && (managers.len() - most_lost) * 2 > total {
            return Some(managers.split_off(existing));
        }
    }
    None
}
