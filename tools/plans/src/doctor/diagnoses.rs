//! Finds all diagnoses, with one row for each root cause.
mod certificates;
mod constraints;
mod counts;
mod engine;
mod exits;
mod filters;
mod hosts;
mod jobs;
mod kinds;
mod labels;
mod leader;
mod leftovers;
mod messages;
mod mounts;
mod nearest;
mod nodes;
mod peers;
mod ports;
mod programs;
mod pulls;
mod quorum;
mod refusals;
mod rejections;
mod releases;
mod replicas;
mod reservations;
mod restarts;
mod rollback;
mod routes;
mod ruled_out;
mod shortfalls;
mod stack_files;
mod stalls;
mod starts;
mod stuck;
mod subnets;
mod unread;
mod updates;
mod volumes;

use std::cmp::Reverse;

use sim_core::kernel::SortedSet;

pub use self::kinds::page;
pub(super) use self::nodes::successor;
pub(super) use self::rollback::has_way_back;
pub(super) use self::shortfalls::excuse;
pub(super) use self::unread::find_absent_parts;
pub(super) use self::updates::is_paused_at_end;
use super::Topic;
use super::case::Case;
use super::draft::Draft;

/// The drafts of all rows, the worst first.
pub(super) fn all(case: &Case<'_>) -> Vec<Draft> {
    let (mut drafts, waiting) = replicas::find(case);
    drafts.extend(
        [unread::find, leader::find, engine::find, certificates::find, quorum::find, peers::find]
            .iter()
            .filter_map(|find| find(case)),
    );
    drafts.extend(nodes::find(case, &waiting));
    let is_diagnosed =
        |name: &str| drafts.iter().any(|draft| draft.row.services.iter().any(|service| service == name));
    let mut others = counts::find(case, &is_diagnosed);
    others.extend(
        case.services
            .iter()
            .filter(|service| !is_diagnosed(service.name()))
            .filter_map(|service| updates::find(case, service)),
    );
    others.extend(volumes::find(case).into_iter().chain(routes::find(case)));
    add_callers(case, &mut drafts);
    if drafts.iter().any(|draft| draft.row.code == peers::KIND.code) {
        for draft in drafts.iter_mut().filter(|draft| is_program_failure(draft)) {
            draft.row.notes.push(
                "If it needs another service, the missing gossip may be the cause: repair that first."
                    .to_owned(),
            );
        }
    }
    drafts.extend(others);
    add_across_tasks(case, &mut drafts);
    drafts.extend(releases::find(case));
    messages::add(case, &mut drafts);
    if drafts.iter().all(|draft| draft.row.code != leader::KIND.code) {
        drafts.extend(leader::find_earlier_loss(case));
    }
    drafts.sort_by_cached_key(|Draft { row, .. }| {
        let down = row.services.iter().filter(|name| is_down(case, name)).count();
        (Reverse(row.level), row.topic.min(Topic::Nodes), Reverse(down), row.topic)
    });
    drafts
}

/// Adds what shows only across the tasks of a node or a service, and a row for each shortfall that nothing has explained.
fn add_across_tasks(case: &Case<'_>, drafts: &mut Vec<Draft>) {
    drafts.extend(hosts::recently_full(case, drafts));
    drafts.extend(case.dump.nodes.iter().filter_map(|node| stalls::find(case, node)));
    let diagnosed: SortedSet<String> = drafts.iter().flat_map(|draft| draft.row.services.clone()).collect();
    for service in &case.services {
        leftovers::add(case, service, drafts);
        if !diagnosed.contains(service.name()) {
            drafts.extend(shortfalls::find(case, service));
            drafts.extend(rejections::find(case, service));
        }
    }
}

/// True if a row is about a program that exits or is unhealthy, which another service could have caused.
fn is_program_failure(draft: &Draft) -> bool {
    [exits::EXIT.code, exits::UNHEALTHY.code, exits::COMPLETE.code].contains(&draft.row.code)
}

/// True if no replica of the service with this name works.
fn is_down(case: &Case<'_>, name: &str) -> bool {
    case.services.iter().any(|service| {
        service.name() == name && service.replicas.iter().all(|replica| replica.working().is_none())
    })
}

/// Moves a program that fails for no known reason into the row of a service that it names and that is down.
fn add_callers(case: &Case<'_>, drafts: &mut Vec<Draft>) {
    for call in case.calls.iter().filter(|call| call.resolves && is_down(case, &call.service)) {
        let Some(caller) = case.services.iter().find(|service| service.name() == call.caller) else {
            continue;
        };
        let is_unexplained =
            |draft: &Draft| draft.row.services.first() == Some(&call.caller) && is_program_failure(draft);
        let (Some(effect), Some(root)) = (
            drafts.iter().position(is_unexplained),
            drafts.iter().position(|draft| draft.row.services.contains(&call.service)),
        ) else {
            continue;
        };
        if effect == root || exits::known_cause(case, caller).is_some() {
            continue;
        }
        let place = if call.variable.is_empty() {
            "its command".to_owned()
        } else {
            from_stack::words::variable_name(&call.variable)
        };
        let link = format!("names {} in {place}", call.service);
        // These do not recover by themselves, so they need their own repair.
        if caller.is_paused() || !case.spec(&call.caller).is_some_and(from_stack::specs::restarts_always) {
            drafts[effect].row.notes.push(format!("It {link}, which is down: repair that first."));
            continue;
        }
        let row = drafts.remove(effect).row;
        let root = &mut drafts[root - usize::from(effect < root)];
        root.row.text += &format!(" {} fails too, probably because it {link}.", case.with_count(caller));
        root.row.evidence.extend(row.evidence);
        root.row.callers.extend(row.services.clone());
        root.row.services.extend(row.services);
    }
}
