//! Tasks that go, or may go, to another node than their data.
use from_stack::inputs::assumed::{is_assumed, wanted};
use from_stack::inputs::data_nodes::{CHECK_COPIES, REMOVED_NODE};
use from_stack::specs::{names_node, replicas};
use from_stack::trial::Runs;
use from_stack::words::list;
use sim_core::kernel::SortedSet;
use sim_core::model::constraint::{Constraint, Operator};
use sim_core::model::{ServiceSpec, Storage};

use crate::findings::deployed::{self, DeployedService};
use crate::findings::origin::Origin;
use crate::findings::places::{DataMount, is_external};
use crate::findings::{Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "volume-left-behind",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "a task may start on a different node from its local volume or host path, because nothing pins it, its node takes no tasks, or a new constraint or name moves it",
        "A problem if a volume has declared data, the task is replaced, and the nodes are known",
    ],
    find: |evidence| deployed::each(evidence, |service| find(service, evidence.runs)),
};

const FINE_IF_COPIED: &str = "That is fine if you have copied the data since you stopped it.";
const HOW_TO_FIND_VOLUME: &str = "look with `docker volume ls` on each";

/// A way in which a task may be separated from its data.
struct Risk {
    finding: Finding,
    /// True if this deployment puts existing data at stake.
    is_at_stake: bool,
}

fn find(service: &DeployedService<'_>, runs: &Runs<'_>) -> Option<Finding> {
    let tasks = replicas(service.after);
    if tasks == Some(0) || service.after.mode.is_job() {
        return None;
    }
    let is_tied_to_node =
        |data_mount: &&DataMount<'_>| data_mount.place.is_local() && !data_mount.mount.changes_on_purpose();
    // Of equal levels the first one counts, since declared data comes first.
    service
        .data_mounts(service.after)
        .iter()
        .filter(is_tied_to_node)
        .filter_map(|data_mount| of_mount(service, data_mount, runs))
        .rev()
        .max_by_key(|finding| finding.level)
}

/// The finding for one local mount: a new constraint, an unavailable node, or the lack of a pin.
fn of_mount(service: &DeployedService<'_>, data_mount: &DataMount<'_>, runs: &Runs<'_>) -> Option<Finding> {
    let tasks = replicas(service.after);
    let origins = service.origins(data_mount, runs);
    let first_risk = |rule: &dyn Fn(&Origin<'_>) -> Option<Risk>| origins.iter().find_map(rule);
    let Risk { finding, is_at_stake } = first_risk(&|origin| excluded(service, data_mount, origin))
        .or_else(|| {
            first_risk(&|origin| unavailable(service, data_mount, origin).filter(|risk| risk.is_at_stake))
        })
        .or_else(|| unpinned(service, data_mount, origins.first(), tasks?))
        .or_else(|| first_risk(&|origin| unavailable(service, data_mount, origin)))?;
    // Neither the files nor a dump say what is behind a path or an external volume.
    if data_mount.place.storage == Storage::HostPath {
        return Some(finding.because([
            "If all nodes share the path, as over NFS, list it under `x-swarm-sim: {shared_folders: [...]}`.",
        ]));
    }
    let is_certain = is_at_stake
            // A global service may have a copy on each node.
            && (tasks.is_some() || service.plan.before() <= 1)
            && !origins.iter().all(Origin::is_stopped)
            && data_mount.is_declared
            && !service.is_cache()
            && !is_external(data_mount.mount)
            && !service.is_unknown(data_mount.place.source.expose());
    Some(finding.problem_if(is_certain))
}

/// The risk that a new constraint excludes a node that has the data, or may have it.
fn excluded(service: &DeployedService<'_>, data_mount: &DataMount<'_>, origin: &Origin<'_>) -> Option<Risk> {
    let [old, new] = [origin.spec, service.after].map(|spec| spec.task.constraints());
    let added: Vec<&Constraint> = new.iter().filter(|constraint| !is_among(&old, constraint)).collect();
    let has_unknown = |spec: &ServiceSpec| {
        spec.task
            .placement
            .iter()
            .flat_map(|placement| &placement.constraints)
            .any(|text| service.is_unknown(text))
    };
    if added.is_empty()
        || old.iter().any(|constraint| names_node(constraint) && is_among(&new, constraint))
        || service.prepared.basis.nodes == (1, 0)
        || has_unknown(origin.spec)
        || has_unknown(service.after)
    {
        return None;
    }
    let is_certain = match origin.nodes.as_ref().zip(service.allowed_nodes()) {
        // Without any node, the task waits.
        Some((data, allowed)) if data.is_subset(&allowed) || allowed.is_empty() => return None,
        Some((_, allowed)) => origin.is_seen_running() || origin.is_apart_from(&allowed),
        // The nodes are made up, so only a constraint that contradicts an old one is certain to move the task.
        None => added.iter().any(|new| {
            old.iter().any(|old| {
                old.key() == new.key() && old.operator() == Operator::Equal && !new.compares([old.value()])
            })
        }),
    };
    let name = service.name;
    let place = &data_mount.place;
    let text = match (&origin.other_service, is_certain) {
        (None, true) => format!("The new constraint moves {name} away from its data in {place}."),
        (None, false) => format!("The new constraint may move {name} away from its data in {place}."),
        (Some(_), _) => starts_elsewhere(service, data_mount, Some(origin), is_certain) + ".",
    };
    let remedy = constraint_remedy(service, origin, is_certain);
    // A first pin is what `unpinned` advises.
    let is_first_pin = origin.other_service.is_none()
        && !origin.is_stopped()
        && origin.history.is_none()
        && added.iter().all(|constraint| is_assumed(constraint))
        && old.iter().all(|constraint| is_among(&new, constraint) || !is_assumed(constraint));
    let finding = service
        .finding(&KIND, text, &[&remedy])
        .at_keys(&["deploy", "placement", "constraints"])
        .about("constraint")
        .at_level(if is_first_pin && !is_certain { Level::Note } else { KIND.level });
    // Unless the constraint is a pin, the task may go to any of the known nodes, as if there were none.
    let is_free = !added.iter().all(|constraint| is_assumed(constraint)) || service.outcomes[0].eligible > 1;
    let is_at_stake = is_certain
        || is_free && service.starts_anew() && origin.nodes.is_some() && service.allowed_nodes().is_some();
    let cause = added.iter().map(|constraint| wanted(constraint)).collect();
    let finding = if origin.other_service.is_some() || origin.is_stopped() {
        finding
    } else {
        finding.caused_by(cause)
    };
    Some(Risk { finding, is_at_stake })
}

/// True if one of `constraints` has the key, the operator and the value of `constraint`.
fn is_among(constraints: &[Constraint], constraint: &Constraint) -> bool {
    constraints.iter().any(|other| {
        (other.key(), other.operator()) == (constraint.key(), constraint.operator())
            && other.compares([constraint.value()]) == (other.operator() == Operator::Equal)
    })
}

/// What to do before a new constraint moves a service away from the data of `origin`. `is_certain` says that it will.
fn constraint_remedy(service: &DeployedService<'_>, origin: &Origin<'_>, is_certain: bool) -> String {
    let owner = origin.other_service.as_deref().unwrap_or(service.name);
    let on_purpose = format!("To move on purpose, stop {owner} and copy the data first.");
    match several_copies_warning(service, origin) {
        _ if origin.is_stopped() && is_certain => FINE_IF_COPIED.to_owned(),
        _ if origin.is_stopped() => {
            format!("Make sure that the node with the data meets the constraint ({}).", data_location(origin))
        }
        Some(warning) => format!("{warning}, and make sure that its node meets the constraint. {on_purpose}"),
        None => format!(
            "Before you deploy, make sure that the node that has the data now meets {} ({}). {on_purpose}",
            if origin.other_service.is_some() { "the constraint" } else { "it" },
            data_location(origin)
        ),
    }
}

/// The risk that a node which may have the data takes no tasks or has lost a label. The data is at stake if that
/// holds for all such nodes.
fn unavailable(
    service: &DeployedService<'_>,
    data_mount: &DataMount<'_>,
    origin: &Origin<'_>,
) -> Option<Risk> {
    let data_nodes = origin.nodes.as_ref()?;
    let available = service.available_nodes()?;
    let unavailable_nodes: SortedSet<String> = data_nodes.difference(&available).cloned().collect();
    let is_certain = origin.is_apart_from(&available);
    // The other tasks of a global service stay on their nodes.
    let stays = replicas(service.after).is_none() && origin.other_service.is_none() && !is_certain;
    if unavailable_nodes.is_empty() || stays || !service.starts_anew() {
        return None;
    }
    let name = service.name;
    let nodes = list(&Vec::from_iter(&unavailable_nodes));
    let text = starts_elsewhere(service, data_mount, Some(origin), is_certain);
    let text = claim(text, &format!(", which {} on {nodes}.", if is_certain { "stays" } else { "may be" }));
    let remedy = match is_certain && unavailable_nodes.len() == 1 {
        true => format!(
            "Let {nodes} take the task again (`docker node ls`) and pin {name} there, or copy the data first."
        ),
        false => format!(
            "Find the node with the data ({HOW_TO_FIND_VOLUME}), let it take the task again (`docker node ls`) and pin {name} there, or copy the data first."
        ),
    };
    let finding = service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &data_mount.mount.target]);
    Some(Risk { finding: finding.about("restart"), is_at_stake: is_certain })
}

/// The risk that a task moves, because the service has more eligible nodes than copies of its data. `tasks` is its
/// new number of replicas.
fn unpinned(
    service: &DeployedService<'_>,
    data_mount: &DataMount<'_>,
    origin: Option<&Origin<'_>>,
    tasks: u64,
) -> Option<Risk> {
    // A further replica of a database may take the node of the first one, or start empty beside it.
    let before = origin.and_then(|origin| replicas(origin.spec)).unwrap_or(service.plan.before());
    let copies =
        Some(before).filter(|old| data_mount.is_declared && *old > 0).map_or(tasks, |old| old.min(tasks));
    if service.outcomes[0].eligible as u64 <= copies {
        return None;
    }
    let name = service.name;
    let remedy = match (tasks, origin.map(|origin| (origin, several_copies_warning(service, origin)))) {
        (1, None) => format!("Pin {name} to one node, with a constraint on node.hostname."),
        (1, Some((_, Some(warning)))) => format!("{warning}, and pin {name} to its node."),
        (1, Some((origin, None))) => format!(
            "Pin {name} to the node that has the data now ({}), with a constraint on node.hostname.",
            data_location(origin)
        ),
        _ => format!(
            "Each node has its own copy. If each replica of {name} needs its data, make each a service, pinned to its node."
        ),
    };
    let text = claim(starts_elsewhere(service, data_mount, origin, false), ": nothing pins it.");
    let finding = service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &data_mount.mount.target]);
    let is_known = service.prepared.knows_nodes();
    let starts = service.starts_anew();
    // The owner of a running stack knows its nodes, and a new mount has nothing to lose yet.
    let may_lose = origin.is_some_and(|origin| starts || !origin.spec.task.constraints().is_empty());
    let level = if is_known || may_lose || service.prepared.was.is_none() { KIND.level } else { Level::Note };
    Some(Risk {
        finding: finding.at_level(level).assumed_if(!is_known),
        is_at_stake: is_known && origin.is_some() && starts,
    })
}

/// The claim of a finding: `db may start on a different node from its data in the volume data`.
fn starts_elsewhere(
    service: &DeployedService<'_>,
    data_mount: &DataMount<'_>,
    origin: Option<&Origin<'_>>,
    is_certain: bool,
) -> String {
    let other_service = origin.and_then(|origin| origin.other_service.as_ref());
    let data = other_service
        .map_or("its data".to_owned(), |other_service| format!("the data that {other_service} has"));
    let starts = if is_certain { "starts" } else { "may start" };
    format!("{} {starts} on a different node from {data} in {}", service.name, data_mount.place)
}

/// Sentences that say on which nodes `origin` has run, and advise checking their copies. `None` unless a dump shows
/// an earlier node and several in all.
fn several_copies_warning(service: &DeployedService<'_>, origin: &Origin<'_>) -> Option<String> {
    let history = origin
        .history
        .filter(|nodes| !nodes.earlier.is_empty() && nodes.now.len() + nodes.earlier.len() > 1)?;
    Some(format!(
        "{}. {CHECK_COPIES}",
        history.history(origin.other_service.as_deref().unwrap_or(service.name))
    ))
}

/// The nodes that may have the data of `origin`: those of its tasks in a dump or, if none has run, all that meet its
/// constraints. If they are unknown or were removed, says how to find the data instead.
fn data_location(origin: &Origin<'_>) -> String {
    match &origin.nodes {
        _ if origin.is_stopped() => HOW_TO_FIND_VOLUME.to_owned(),
        Some(nodes) if nodes.contains(REMOVED_NODE) => HOW_TO_FIND_VOLUME.to_owned(),
        Some(nodes) if origin.history.is_some() => list(&Vec::from_iter(nodes)),
        _ => "`docker service ps` shows it".to_owned(),
    }
}
