//! Several tasks of a service have the same data open.
use sim_core::model::setup::SecondWriter;
use sim_core::model::spec::Mount;
use sim_core::model::{PublishMode, UpdateOrder};

use super::{data_damaged, data_unusable};
use crate::findings::data::has_shown;
use crate::findings::deployed::{self, Deployed};
use crate::findings::places::Kept;
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::specs::{replicas, runs_once, starts_first};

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

fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (name, spec, nodes) = (service.name, service.after, service.seen[0].eligible as u64);
    let tasks =
        if service.is_unknown_setting("deploy.replicas") { 1 } else { replicas(spec).unwrap_or(nodes) };
    let is_shown =
        [data_damaged::harm, data_unusable::harm].into_iter().any(|harm| has_shown(&service.seen, harm));
    if is_shown || tasks == 0 || spec.mode.is_job() {
        return None;
    }
    let second_writer = service.behaviour(spec).and_then(|behaviour| behaviour.second_writer);
    let is_alone_on_node = spec.task.placement.as_ref().is_some_and(|placement| placement.max_replicas == 1)
        || spec
            .endpoint
            .iter()
            .flat_map(|endpoint| &endpoint.ports)
            .any(|port| port.publish_mode == PublishMode::Host && port.published_port > 0);
    let can_meet = |kept: &Kept<'_>| {
        second_writer != Some(SecondWriter::Shares)
            && !has_field(kept.mount, &[".Task.ID", ".Task.Name"])
            && !(kept.place.is_local() && is_alone_on_node)
    };
    let is_crowded = |kept: &Kept<'_>| {
        let is_per_node = kept.place.is_local() || kept.mount.changes_on_purpose();
        can_meet(kept)
            && !has_field(kept.mount, &[".Task.Slot"])
            && tasks > if is_per_node { nodes.max(1) } else { 1 }
    };
    let (kept, mut finding) = if let Some(kept) = service.data_mounts(spec).into_iter().find(is_crowded) {
        let text =
            format!("Several tasks of {name} write to {} at once, for as long as they run.", kept.place);
        (
            kept,
            service
                .finding(&KIND, text, &[])
                .at_keys(&["deploy", "replicas"])
                .about(REPLICAS)
                .assumed_if(service.is_crowding_assumed()),
        )
    } else if spec.update.unwrap_or_default().order == UpdateOrder::StartFirst {
        let kept = service
            .writable_mounts(spec)
            .into_iter()
            .filter(can_meet)
            .find(|kept| kept.is_declared || !has_other_writer(service, kept))?;
        let text = format!(
            "In an update, the old and the new task of {name} can write to {} at once (start-first).",
            kept.place
        );
        (
            kept,
            service.finding(&KIND, text, &[]).at_keys(&["deploy", "update_config", "order"]).about("order"),
        )
    } else if spec.rollback.unwrap_or_default().order == UpdateOrder::StartFirst {
        let kept = service.data_mounts(spec).into_iter().filter(can_meet).find(|kept| kept.is_declared)?;
        let text =
            format!("In a rollback, two tasks of {name} can write to {} at once (start-first).", kept.place);
        (
            kept,
            service
                .finding(&KIND, text, &[])
                .at_keys(&["deploy", "rollback_config", "order"])
                .about("rollback"),
        )
    } else {
        return None;
    };
    finding.reasons.push(match second_writer.filter(|_| kept.is_declared) {
        Some(SecondWriter::Damages) => format!("That damages the data of {name}."),
        Some(SecondWriter::Fails) => {
            format!("The second task of {name} then finds the data locked, and exits.")
        }
        Some(_) | None => {
            format!("That is safe only if the program allows for it. If {name} only reads there, add `ro`.")
        }
    });
    // Whatever the nodes are, the new task either meets the old one or is away from its data.
    let is_harmed = finding.subject != REPLICAS
        && starts_first(spec)
        && kept.is_declared
        && second_writer.is_some()
        && !service.is_cache()
        && service.plan.replaced > 0
        && service.seen.iter().any(|run| !run.nodes_before.is_empty());
    let elsewhere = "On another node, the new task starts without the data instead.";
    Some(finding.because((is_harmed && kept.place.is_local()).then_some(elsewhere)).problem_if(is_harmed))
}

/// True if another service writes to the same place all the time, so that it has several writers on purpose.
fn has_other_writer(service: &Deployed<'_>, kept: &Kept<'_>) -> bool {
    let others = service
        .prepared
        .deploy
        .services
        .iter()
        .map(|create| &create.spec)
        .filter(|spec| spec.annotations.name != service.after.annotations.name && !runs_once(spec));
    others.flat_map(|spec| service.writable_mounts(spec)).any(|other| other.place == kept.place)
}

/// True if a template in the source or the options of a mount has one of these fields.
fn has_field(mount: &Mount, fields: &[&str]) -> bool {
    let mut texts = mount.options.driver.values().chain([&mount.source]);
    texts.any(|text| fields.iter().any(|field| text.contains(field)))
}
