//! What an audit has left out, could not know, or has assumed.
use from_stack::inputs::{NODES_WITH_REQUESTS, shown};
use reports::counted;
use scenarios::known_images;
use scenarios::profile::{Answer, Clue};
use sim_core::kernel::{SortIndirect, SortedSet};
use sim_core::model::ServiceSpec;

use super::{ColdStart, may_search_for_image, unseen_loops};
use crate::audit::data::data_harm;
use crate::audit::events::Kind;
use crate::audit::harm::{Case, is_replaced_needlessly};
use crate::audit::model::{Model, Service};
use crate::audit::seeds::{SEEDS_MAX, SEEDS_MIN};
use crate::audit::trial::{RATE, REQUEST_TIMEOUT};
use crate::audit::{Trials, broken};

/// The most unknown values that the caveats name.
const UNKNOWN_MAX: usize = 4;

/// Sentences about what the audit has left out or could not know.
pub(super) fn caveats(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let model = trials.model;
    let mut caveats = mistakes(model);
    caveats.extend(broken::caveats(model));
    caveats.extend(model.names().any(unseen_loops(trials, cases)).map(|names| {
        format!("A bad release leaves tasks of {names} in a crash loop. No request of the trial failed, but with more traffic some can.")
    }));
    caveats.extend(model.input.assumptions.shared_folders().map(|assumption| assumption.text.clone()));
    caveats.extend(needless_replacements(trials));
    caveats.extend(unchecked_data(model));
    caveats.extend(untried_partition(model));
    caveats.extend(ColdStart::of(trials, cases).and_then(|cold_start| cold_start.caveat(model)));
    caveats.extend(
        model
            .names()
            .any(&trials.untried_on_leader)
            .map(|names| format!("Not tried on the leader, whose loss takes longest: {names}.")),
    );
    let unknown = model.input.unknown.all().len();
    caveats.extend(match unknown {
        0..=UNKNOWN_MAX => unknown_sentence(model),
        _ => Some(format!("{unknown} variables or files are unknown (--env-file sets variables).")),
    });
    if model.is_large {
        caveats.push(format!("With more than {NODES_WITH_REQUESTS} nodes, no requests are sent."));
    }
    let losses = trials
        .events
        .iter()
        .filter(|event| event.kind == Kind::Loss && !event.lacks_registry && event.is_first_trial());
    let without_users: usize =
        losses.clone().filter(|event| event.omits_users).map(|event| event.all_hosts().count()).sum();
    if without_users > 0 {
        let hosts = counted(without_users as u64, "host");
        caveats.push(format!(
            "To save time, no requests were sent during the loss or drain of {hosts}. `swarm-sim run --mtbf 30d` loses each host with requests."
        ));
    }
    let skipped = losses.map(|event| event.alike.len() as u64).sum::<u64>();
    if skipped > 0 && !model.is_assumed {
        let hosts = counted(skipped, "host");
        caveats.push(format!(
            "Not tried: {hosts} with the same role and the same kinds of tasks as one that was."
        ));
    }
    if trials.outcomes.iter().any(|outcome| outcome.is_refused) {
        caveats.push(
            "Docker refused a command of a trial, so some drains or releases were not tried.".to_owned(),
        );
    }
    for finding in &model.suspect_settings {
        caveats.push(format!("Not confirmed ({}): {}", finding.code, finding.text));
    }
    caveats
}

/// Sentences about the keys and codes in the stack files that have no effect.
pub(super) fn mistakes(model: &Model) -> Vec<String> {
    let ignored_keys = model.input.stated.ignored.iter().map(|ignored_key| &ignored_key.text);
    ignored_keys.chain(&model.input.accepted.mistakes).cloned().collect()
}

/// A sentence about how often a new leader has given up a healthy node, if that has harmed a service.
fn needless_replacements(trials: &Trials<'_>) -> Option<String> {
    let model = trials.model;
    let index = trials.election()?;
    let mut harmed = SortedSet::new();
    let mut harmful_runs = SortedSet::new();
    let mut harms_data = false;
    for (run, outcome) in trials.with_each_seed(index).enumerate() {
        for (name, service) in model.services.iter().filter(|(_, service)| service.is_judged) {
            if !is_replaced_needlessly(service, &trials.events[index], outcome) {
                continue;
            }
            let has_data_harm = data_harm(model, name, service, outcome).is_some();
            if has_data_harm || outcome.impacts.get(name).is_some_and(|impact| !impact.downtime.is_zero()) {
                harmed.insert(name);
                harmful_runs.insert(run);
                harms_data |= has_data_harm;
            }
        }
    }
    let names = model.names().any(harmed)?;
    let frequency = format!("{} of {}", harmful_runs.len(), trials.with_each_seed(index).count());
    let effect = if harms_data { "harmed data" } else { "caused downtime" };
    Some(format!(
        "In {frequency} elections, the new leader gave up a healthy node and replaced a task of {names}, which {effect}."
    ))
}

/// A sentence about the databases to which a network partition is known to be dangerous.
fn untried_partition(model: &Model) -> Option<String> {
    let can_write_twice = |service: &Service| {
        service.is_judged && service.is_database && service.has_shared_data && service.eligible.len() > 1
    };
    let endangered = model.services.iter().filter(|(_, service)| can_write_twice(service));
    let names = model.names().any(endangered.map(|(name, _)| name))?;
    Some(format!(
        "Not tried: a network partition, in which two tasks of {names} may write to shared data (storm --faults cut)."
    ))
}

/// A sentence that names the services which may keep data in their containers unnoticed, the likeliest first.
fn unchecked_data(model: &Model) -> Option<String> {
    let mut unchecked: Vec<_> = model
        .services
        .iter()
        .filter(|(_, service)| {
            service.is_judged && !service.has_data && service.profile.data.clue != Clue::Stated
        })
        .collect();
    unchecked.retain(|(_, service)| {
        let image = &service.spec.task.container.image;
        known_images::of_reference(image).is_none() && model.setup.data_of(image).is_none()
    });
    unchecked.sort_indirect_by_key(|(_, service)| service.profile.concurrent.value == Answer::Yes);
    let names = model.names().any(unchecked.into_iter().map(|(name, _)| name))?;
    Some(format!("Not checked for data (unknown image, no volume): {names}."))
}

fn unknown_sentence(model: &Model) -> Option<String> {
    shown::summary(&model.input.unknown, false).map(|unknown| unknown.text)
}

/// Sentences about what the audit assumes of users, images and hosts.
pub(super) fn assumptions(trials: &Trials<'_>, cases: &[Case]) -> Vec<String> {
    let model = trials.model;
    let made = &model.input.assumptions;
    // Shared folders are among the caveats.
    let others = made.iter().filter(|assumption| Some(*assumption) != made.shared_folders());
    let mut assumptions: Vec<String> = others.map(|assumption| assumption.text.clone()).collect();
    assumptions.extend(model.notes_on_checks.iter().cloned());
    assumptions.extend(unknown_sentence(model).filter(|_| model.input.unknown.all().len() > UNKNOWN_MAX));
    if !model.sites.is_empty() {
        assumptions.push(format!(
            "Users send {RATE} requests per second to each site, wait {} s, and avoid a lost node if another one has the port.", REQUEST_TIMEOUT.as_secs()
        ));
    }
    assumptions.push("Nodes have only the images of their own tasks, and a pull takes 5 s unless the inputs say otherwise.".to_owned());
    assumptions.extend(model.names().any(may_search_for_image(trials, cases)).map(|names| {
        format!("After a cold start without the registry, tasks of {names} may be rejected for a while, until they get a node that has their image.")
    }));
    assumptions.push("One fault happens at a time: `swarm-sim storm` also tries network partitions and faults that overlap.".to_owned());
    assumptions.push(format!("The worst event of each row, and harmless events that end tasks, are tried with {SEEDS_MIN} to {SEEDS_MAX} seeds. Most repetitions judge only downtime and data."));
    assumptions.push("Times are those of the trials, and no upper bounds. Those of a fix are from one run with that fix alone.".to_owned());
    let mut specs: Vec<ServiceSpec> =
        model.services.values().map(|service| (*service.spec).clone()).collect();
    for ServiceSpec { annotations, .. } in &mut specs {
        annotations.name = model.names().of(&annotations.name).to_owned();
    }
    assumptions.extend(known_images::sentence(&model.setup, &model.start.known_images, &specs));
    assumptions
}
