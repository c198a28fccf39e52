//! Docker gives up.
use std::collections::BTreeMap;
use std::sync::Arc;

use from_stack::fields::{RENEWED, differences};
use from_stack::inputs::Prepared;
use from_stack::trial::{Action, Refusal, Runs, ServicePlan, full_name};
use from_stack::words::{full_list, key, list, plain};
use reports::counted;
use scenarios::sites::published_ports;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::ServiceCreate;
use sim_core::model::details::{self, ObjectChange};
use sim_core::model::{FileSpec, PublishMode, ServiceSpec};

use crate::findings::deployed::earlier_services;
use crate::findings::{Finding, Kind, Level, Topic, how_often};

pub(crate) const KIND: Kind = Kind {
    code: "refused",
    level: Level::Problem,
    topic: Topic::Refusal,
    meaning: &["docker gives up; the plan says what it has changed by then"],
    find: |evidence| refusal(evidence.runs).into_iter().collect(),
};

/// The subject of a refusal that depends on the order and the pace of the client.
pub(crate) const BY_CHANCE: &str = "order";

/// Reports docker's error, what it has changed by then, and what helps. `None` if no run is refused.
fn refusal(runs: &Runs<'_>) -> Option<Finding> {
    let refusals: Vec<&Refusal> =
        runs.outcomes.iter().filter_map(|outcome| outcome.refusal.as_ref()).collect();
    // Docker takes the services in a random order. The run in which it gets furthest leaves the most behind.
    let steps = |refusal: &Refusal| if let Refusal::Errors { done, .. } = refusal { done.len() } else { 0 };
    let furthest = refusals.iter().min_by_key(|refusal| std::cmp::Reverse(steps(refusal)))?;
    let frequency = how_often(refusals.len(), runs.outcomes.len());
    let error = plain(furthest.to_string().trim_end_matches('.'));
    let certain = KIND.finding(None, format!("Docker refuses the deployment{frequency}: {error}."));
    let refused = if let Refusal::Errors { errors, .. } = furthest {
        errors.iter().find_map(|error| error.attempt.as_ref())
    } else {
        None
    };
    let handover =
        refused.and_then(|attempt| Some((&attempt.name, handovers(runs.prepared, &attempt.name).pop()?)));
    let mut finding = match handover {
        Some((name, _)) if waits_for_itself(runs.prepared, name) => certain.because([
            "The services wait for each other's ports. First deploy one of them with a free port.",
        ]),
        Some((_, (port, owner))) => {
            let owner = plain(key(&runs.prepared.deploy.stack, owner));
            KIND.finding(None, format!("Docker may refuse the deployment: {error}.")).about(BY_CHANCE).because([format!(
                "That depends on whether {owner} has given up port {port} by then. Deploy its change first."
            )])
        }
        None => certain,
    };
    let Prepared { gaps, unknown, .. } = runs.prepared;
    finding.is_new =
        !refusals.iter().any(|refusal| gaps.old_refusal == Some(unknown.show(&refusal.to_string())));
    if let Refusal::Errors { done, .. } = furthest {
        if let Some(attempt) = refused {
            let section = format!("{}s", attempt.kind);
            finding = finding.at_keys(&[&section, key(&runs.prepared.deploy.stack, &attempt.name)]);
        }
        finding.reasons.push(done_by_then(done, refused.map(|attempt| attempt.kind)));
    }
    if let Some(edit) = furthest.edit() {
        finding.reasons.extend(rename_advice(runs.prepared, edit));
    }
    finding.reasons.extend(furthest.remedy().map(|remedy| format!("To avoid it, {remedy}.")));
    Some(finding)
}

/// Advises new names for the config or secret whose `edit` docker has refused, and for all other edited ones.
fn rename_advice(prepared: &Prepared, edit: &ObjectChange) -> Vec<String> {
    let kind = edit.kind;
    let stack = &prepared.deploy.stack;
    let mut advice = vec![format!(
        "The content of a {kind} cannot change. Give it a new name, such as {}_v2; the services that use it then get \
             new tasks.",
        plain(key(stack, &edit.name))
    )];
    let others = edited_files(prepared).into_iter().filter(|name| **name != edit.name);
    let others: Vec<String> = others.map(|name| plain(key(stack, name))).collect();
    advice.extend((!others.is_empty()).then(|| format!("Do the same for {}.", list(&others))));
    advice
}

/// The ports of the routing mesh that the service `name` takes over from other services of the files, each with the
/// full name of its old owner.
fn handovers<'a>(prepared: &'a Prepared, name: &str) -> Vec<(u16, &'a str)> {
    let ports = |name: &str| {
        let create = prepared.deploy.services.iter().find(|create| create.spec.annotations.name == name)?;
        Some(Vec::from_iter(published_ports(&create.spec).iter().map(|port| port.published)))
    };
    let wanted = ports(name).unwrap_or_default();
    let given_up = |old: &'a ServiceCreate| {
        let owner = old.spec.annotations.name.as_str();
        let old = published_ports(&old.spec);
        let kept = ports(owner)?;
        let mut in_mesh =
            old.iter().filter(|port| port.mode == PublishMode::Ingress).map(|port| port.published);
        Some((in_mesh.find(|port| wanted.contains(port) && !kept.contains(port))?, owner))
    };
    earlier_services(prepared).filter_map(given_up).collect()
}

/// True if no order of the updates frees the ports that a service wants, as when two swap theirs.
fn waits_for_itself(prepared: &Prepared, name: &str) -> bool {
    let mut pending = vec![name];
    let mut visited = SortedSet::new();
    while let Some(next) = pending.pop() {
        pending.extend(
            handovers(prepared, next)
                .into_iter()
                .map(|(_, owner)| owner)
                .filter(|owner| visited.insert(*owner)),
        );
    }
    visited.contains(name)
}

/// The names of the configs and secrets that exist with another content.
fn edited_files(prepared: &Prepared) -> Vec<&String> {
    let old = prepared.was.iter().flat_map(|was| &was.files).chain(&prepared.setup.initial.existing.files);
    let old: SortedMap<_, _> =
        old.map(|file| ((file.kind.name(), &file.annotations.name), &file.data)).collect();
    let is_edited = |file: &&FileSpec| {
        old.get(&(file.kind.name(), &file.annotations.name))
            .is_some_and(|data| !data.is_empty() && **data != file.data)
    };
    prepared.deploy.files.iter().filter(is_edited).map(|file| &file.annotations.name).collect()
}

/// The changes that the files ask for, if docker refuses them in every run; otherwise empty. Edited configs and
/// secrets are taken to have new names.
pub(crate) fn intended(runs: &Runs<'_>) -> Vec<ServicePlan> {
    let Some(refusal) =
        runs.outcomes[0].refusal.as_ref().filter(|_| runs.outcomes.iter().all(|run| run.refusal.is_some()))
    else {
        return Vec::new();
    };
    if refusal.edit().is_none() {
        return with_unreached(runs);
    }
    // A longer name might exceed docker's limit.
    let renamed = |(index, name): (usize, &String)| (name.clone(), format!("edited-{index}-file"));
    let names: BTreeMap<String, String> =
        edited_files(runs.prepared).into_iter().enumerate().map(renamed).collect();
    let mut trial = runs.trial(1);
    trial.deploy.files.iter_mut().for_each(|file| rename(&mut file.annotations.name, &names));
    trial.deploy.services.iter_mut().for_each(|create| rename_files(&mut create.spec, &names));
    let mut retry = runs.variant(runs.prepared, []);
    retry.outcomes = runs.all(vec![trial]);
    let display_names = names.into_iter().map(|(old, new)| (new, format!("{old}{RENEWED}"))).collect();
    for spec in retry.outcomes[0].services.values_mut().filter_map(|service| service.after.as_mut()) {
        rename_files(Arc::make_mut(spec), &display_names);
    }
    let mut services = if retry.outcomes[0].refusal.is_none() { retry.services() } else { Vec::new() };
    services.retain(|service| !service.stays());
    services
}

/// The services that docker may change before it gives up, and those whose change it never makes.
fn with_unreached(runs: &Runs<'_>) -> Vec<ServicePlan> {
    let mut services = runs.services();
    for service in services.iter_mut().filter(|service| service.action == Action::None) {
        let name = full_name(runs, &service.name);
        let written =
            runs.prepared.deploy.services.iter().find(|create| create.spec.annotations.name == name);
        if let Some((before, create)) = runs.of(&name).find_map(|run| run.before.as_ref()).zip(written) {
            // Only managers give a spec its networks and its digest.
            let mut spec = create.spec.clone();
            let task = Arc::make_mut(&mut spec.task);
            task.networks.clone_from(&before.task.networks);
            task.container.digest = before.task.container.digest;
            service.fields = differences(before, &spec, &|_| String::new());
            service.action = if service.fields.is_empty() { Action::None } else { Action::Update };
        }
    }
    services.retain(|service| !service.stays());
    services
}

fn rename_files(spec: &mut ServiceSpec, names: &BTreeMap<String, String>) {
    let container = &mut Arc::make_mut(&mut spec.task).container;
    container.configs.iter_mut().chain(&mut container.secrets).for_each(|file| rename(&mut file.name, names));
}

fn rename(name: &mut String, names: &BTreeMap<String, String>) {
    if let Some(new) = names.get(name) {
        name.clone_from(new);
    }
}

/// Sentences that count what docker has `done` before it gives up, by action and kind of object. `refused` is the
/// kind of the object that it fails on.
fn done_by_then(done: &[ObjectChange], refused: Option<details::ObjectKind>) -> String {
    let mut parts = Vec::new();
    for (index, step) in done.iter().enumerate() {
        let is_same = |other: &&ObjectChange| (other.action, other.kind) == (step.action, step.kind);
        if done[..index].iter().any(|earlier| is_same(&earlier)) {
            continue;
        }
        let verb = match step.action {
            details::Action::Create => "created",
            details::Action::Update => "updated",
            details::Action::Remove => "removed",
            _ => "changed",
        };
        parts.push(format!(
            "{verb} {}",
            counted(done.iter().filter(is_same).count() as u64, &step.kind.to_string())
        ));
    }
    let is_by_chance = |step: &&ObjectChange| {
        (step.kind == details::ObjectKind::Service || Some(step.kind) == refused)
            && step.action != details::Action::Remove
    };
    match done.iter().rfind(is_by_chance) {
        _ if parts.is_empty() => "Nothing has changed by then.".to_owned(),
        Some(step) => format!(
            "By then it may have {}, since it takes the {}s in a random order. The rest stays as it is.",
            full_list(&parts),
            step.kind
        ),
        None => format!("By then it has {}. The rest stays as it is.", full_list(&parts)),
    }
}
