//! Several tasks of a service have the same data open.
use from_stack::specs::{replicas, runs_once, starts_first};
use sim_core::model::setup::SecondWriter;
use sim_core::model::spec::Mount;
use sim_core::model::{PublishMode, ServiceSpec, UpdateOrder};

use super::{data_damaged, data_unusable};
use crate::findings::data::has_shown;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::DataMount;
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "two-on-one-volume",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "several tasks write to one volume, host path or share: with `start-first`, with more replicas than nodes, or on storage that nodes share",
        "A problem if this deployment starts the new task of a database first",
    ],
    find: |evidence| deployed::each(evidence, find),
};

/// The subject of a finding about tasks that run side by side for good.
pub(crate) const REPLICAS: &str = "replicas";

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let name = service.name;
    let spec = service.after;
    let nodes = service.outcomes[0].eligible as u64;
    let tasks =
        if service.is_unknown_setting("deploy.replicas") { 1 } else { replicas(spec).unwrap_or(nodes) };
    let is_reported_by_runs = [data_damaged::describe_harm, data_unusable::describe_harm]
        .into_iter()
        .any(|describe_harm| has_shown(&service.outcomes, describe_harm));
    if is_reported_by_runs || tasks == 0 || spec.mode.is_job() {
        return None;
    }
    let second_writer = service.data_behaviour(spec).and_then(|data_behaviour| data_behaviour.second_writer);
    let is_crowded = |data_mount: &DataMount<'_>| {
        let is_per_node = data_mount.place.is_local() || data_mount.mount.changes_on_purpose();
        can_have_two_writers(spec, data_mount, second_writer)
            && !has_template_field(data_mount.mount, &[".Task.Slot"])
            && tasks > if is_per_node { nodes.max(1) } else { 1 }
    };
    let (data_mount, mut finding) =
        if let Some(data_mount) = service.data_mounts(spec).into_iter().find(is_crowded) {
            let text = format!(
                "Several tasks of {name} write to {} at once, for as long as they run.",
                data_mount.place
            );
            let finding = service.finding(&KIND, text, &[]).at_keys(&["deploy", "replicas"]).about(REPLICAS);
            (data_mount, finding.assumed_if(service.is_crowding_assumed()))
        } else {
            overlap_with_start_first(service, second_writer)?
        };
    finding.reasons.push(consequence(name, second_writer.filter(|_| data_mount.is_declared)));
    // Whatever the nodes are, the new task either meets the old one or is away from its data.
    let is_harmed = finding.subject != REPLICAS
        && starts_first(spec)
        && data_mount.is_declared
        && second_writer.is_some()
        && !service.is_cache()
        && service.plan.replaced > 0
        && service.outcomes.iter().any(|run| !run.nodes_before.is_empty());
    let elsewhere = "On another node, the new task starts without the data instead.";
    Some(
        finding
            .because((is_harmed && data_mount.place.is_local()).then_some(elsewhere))
            .problem_if(is_harmed),
    )
}

/// True if two tasks of `spec` can get the same copy of `data_mount`, and the image does not say that they may share it.
fn can_have_two_writers(
    spec: &ServiceSpec,
    data_mount: &DataMount<'_>,
    second_writer: Option<SecondWriter>,
) -> bool {
    let is_alone_on_node = spec.task.placement.as_ref().is_some_and(|placement| placement.max_replicas == 1)
        || spec
            .endpoint
            .iter()
            .flat_map(|endpoint| &endpoint.ports)
            .any(|port| port.publish_mode == PublishMode::Host && port.published_port > 0);
    second_writer != Some(SecondWriter::Shares)
        && !has_template_field(data_mount.mount, &[".Task.ID", ".Task.Name"])
        && !(data_mount.place.is_local() && is_alone_on_node)
}

/// A sentence about what a second writer does to the service `name`.
fn consequence(name: &str, second_writer: Option<SecondWriter>) -> String {
    match second_writer {
        Some(SecondWriter::Damages) => format!("That damages the data of {name}."),
        Some(SecondWriter::Fails) => {
            format!("The second task of {name} then finds the data locked, and exits.")
        }
        Some(_) | None => {
            format!("That is safe only if the program allows for it. If {name} only reads there, add `ro`.")
        }
    }
}

/// True if another service writes to the same place all the time, so that it has several writers on purpose.
fn has_other_writer(service: &DeployedService<'_>, data_mount: &DataMount<'_>) -> bool {
    let others = service.prepared.deploy.services.iter().map(|create| &create.spec).filter(|spec| {
        spec.annotations.name != service.after.annotations.name && !runs_once(spec, service.context.setup)
    });
    others.flat_map(|spec| service.writable_mounts(spec)).any(|other| other.place == data_mount.place)
}

/// The first mount that an old and a new task can write to at once, in an update or else in a rollback, with its
/// finding.
fn overlap_with_start_first<'a>(
    service: &DeployedService<'a>,
    second_writer: Option<SecondWriter>,
) -> Option<(DataMount<'a>, Finding)> {
    let name = service.name;
    let spec = service.after;
    let can_meet = |data_mount: &DataMount<'_>| can_have_two_writers(spec, data_mount, second_writer);
    if spec.update.unwrap_or_default().order == UpdateOrder::StartFirst {
        let data_mount = service
            .writable_mounts(spec)
            .into_iter()
            .filter(can_meet)
            .find(|data_mount| data_mount.is_declared || !has_other_writer(service, data_mount))?;
        let text = format!(
            "In an update, the old and the new task of {name} can write to {} at once (start-first).",
            data_mount.place
        );
        let finding = service.finding(&KIND, text, &[]).at_keys(&["deploy", "update_config", "order"]);
        Some((data_mount, finding.about("order")))
    } else if spec.rollback.unwrap_or_default().order == UpdateOrder::StartFirst {
        let data_mount = service
            .data_mounts(spec)
            .into_iter()
            .filter(can_meet)
            .find(|data_mount| data_mount.is_declared)?;
        let text = format!(
            "In a rollback, two tasks of {name} can write to {} at once (start-first).",
            data_mount.place
        );
        let finding = service.finding(&KIND, text, &[]).at_keys(&["deploy", "rollback_config", "order"]);
        Some((data_mount, finding.about("rollback")))
    } else {
        None
    }
}

/// True if a template in the source or the options of a mount has one of these fields.
fn has_template_field(mount: &Mount, fields: &[&str]) -> bool {
    let mut texts = mount.options.driver.values().chain([&mount.source]);
    texts.any(|text| fields.iter().any(|field| text.contains(field)))
}
