//! Tasks that go, or may go, to another node than their data.
use sim_core::model::constraint::{Constraint, Operator};
use sim_core::model::{ServiceSpec, Storage};

use crate::findings::deployed::{self, Deployed};
use crate::findings::origin::Origin;
use crate::findings::places::{Kept, is_external};
use crate::findings::{Kind, Level, ReportedFinding, Topic, claim};
use crate::inputs::assumed::{is_assumed, wanted};
use crate::inputs::data_nodes::{CHECK_COPIES, REMOVED_NODE};
use crate::specs::{names_node, replicas};
use crate::trial::Runs;
use crate::words::list;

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

const COPIED: &str = "That is fine if you have copied the data since you stopped it.";
const LOOK: &str = "look with `docker volume ls` on each";

/// A finding, and whether this deployment puts existing data at stake.
type Risk = (ReportedFinding, bool);

fn find(service: &Deployed<'_>, runs: &Runs<'_>) -> Option<ReportedFinding> {
    let tasks = replicas(service.after);
    if tasks == Some(0) || service.after.mode.is_job() {
        return None;
    }
    let is_tied = |kept: &&Kept<'_>| kept.place.is_local() && !kept.mount.changes_on_purpose();
    let risk = |kept: &Kept<'_>| {
        let origins = service.origins(kept, runs);
        let first = |rule: &dyn Fn(&Origin<'_>) -> Option<Risk>| origins.iter().find_map(rule);
        let (finding, is_at_stake) = first(&|origin| excluded(service, kept, origin))
            .or_else(|| {
                first(&|origin| unavailable(service, kept, origin).filter(|(_, is_certain)| *is_certain))
            })
            .or_else(|| unpinned(service, kept, origins.first(), tasks?))
            .or_else(|| first(&|origin| unavailable(service, kept, origin)))?;
        // Neither the files nor a dump say what is behind a path or an external volume.
        if kept.place.storage == Storage::HostPath {
            return Some(finding.because([
                "If all nodes share the path, as over NFS, list it under `x-swarm-sim: {shared_folders: [...]}`.",
            ]));
        }
        let is_certain = is_at_stake
            // A global service may have a copy on each node.
            && (tasks.is_some() || service.plan.before() <= 1)
            && !origins.iter().all(Origin::is_stopped)
            && kept.is_declared
            && !service.is_cache()
            && !is_external(kept.mount)
            && !service.is_unknown(kept.place.source.expose());
        Some(finding.problem_if(is_certain))
    };
    // Of equal levels the first one counts, since declared data comes first.
    service
        .data_mounts(service.after)
        .iter()
        .filter(is_tied)
        .filter_map(risk)
        .rev()
        .max_by_key(|own| own.level)
}

/// A new constraint excludes a node that has the data, or may have it.
fn excluded(service: &Deployed<'_>, kept: &Kept<'_>, origin: &Origin<'_>) -> Option<Risk> {
    let [old, new] = [origin.spec, service.after].map(|spec| spec.task.constraints());
    let is_among = |all: &[Constraint], one: &Constraint| {
        all.iter().any(|own| {
            (own.key(), own.operator()) == (one.key(), one.operator())
                && own.compares([one.value()]) == (own.operator() == Operator::Equal)
        })
    };
    let added: Vec<&Constraint> = new.iter().filter(|own| !is_among(&old, own)).collect();
    let has_unknown = |spec: &ServiceSpec| {
        spec.task.placement.iter().flat_map(|own| &own.constraints).any(|text| service.is_unknown(text))
    };
    if added.is_empty()
        || old.iter().any(|own| names_node(own) && is_among(&new, own))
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
    let (name, place) = (service.name, &kept.place);
    let text = match (&origin.other, is_certain) {
        (None, true) => format!("The new constraint moves {name} away from its data in {place}."),
        (None, false) => format!("The new constraint may move {name} away from its data in {place}."),
        (Some(_), _) => starts_elsewhere(service, kept, Some(origin), is_certain) + ".",
    };
    let owner = origin.other.as_deref().unwrap_or(name);
    let on_purpose = format!("To move on purpose, stop {owner} and copy the data first.");
    let remedy = match doubt(service, origin) {
        _ if origin.is_stopped() && is_certain => COPIED.to_owned(),
        _ if origin.is_stopped() => {
            format!("Make sure that the node with the data meets the constraint ({}).", where_it_is(origin))
        }
        Some(doubt) => format!("{doubt}, and make sure that its node meets the constraint. {on_purpose}"),
        None => format!(
            "Before you deploy, make sure that the node that has the data now meets {} ({}). {on_purpose}",
            if origin.other.is_some() { "the constraint" } else { "it" },
            where_it_is(origin)
        ),
    };
    // A first pin is what `unpinned` advises.
    let is_first_pin = origin.other.is_none()
        && !origin.is_stopped()
        && origin.history.is_none()
        && added.iter().all(|own| is_assumed(own))
        && old.iter().all(|own| is_among(&new, own) || !is_assumed(own));
    let finding = service
        .finding(&KIND, text, &[&remedy])
        .at_keys(&["deploy", "placement", "constraints"])
        .about("constraint")
        .at_level(if is_first_pin && !is_certain { Level::Note } else { KIND.level });
    // Unless the constraint is a pin, the task may go to any of the known nodes, as if there were none.
    let is_free = !added.iter().all(|own| is_assumed(own)) || service.seen[0].eligible > 1;
    let is_at_stake = is_certain
        || is_free && service.starts_anew() && origin.nodes.is_some() && service.allowed_nodes().is_some();
    let cause = added.iter().map(|own| wanted(own)).collect();
    Some((
        if origin.other.is_some() || origin.is_stopped() { finding } else { finding.caused_by(cause) },
        is_at_stake,
    ))
}

/// A node that has the data, or may have it, takes no tasks or has lost a label. Certain if that holds for all of them.
fn unavailable(service: &Deployed<'_>, kept: &Kept<'_>, origin: &Origin<'_>) -> Option<Risk> {
    let (data, available) = (origin.nodes.as_ref()?, service.available_nodes()?);
    let (away, is_certain) = (data - &available, origin.is_apart_from(&available));
    // The other tasks of a global service stay on their nodes.
    let stays = replicas(service.after).is_none() && origin.other.is_none() && !is_certain;
    if away.is_empty() || stays || !service.starts_anew() {
        return None;
    }
    let (name, nodes) = (service.name, list(&Vec::from_iter(&away)));
    let text = starts_elsewhere(service, kept, Some(origin), is_certain);
    let text = claim(text, &format!(", which {} on {nodes}.", if is_certain { "stays" } else { "may be" }));
    let remedy = match is_certain && away.len() == 1 {
        true => format!(
            "Let {nodes} take the task again (`docker node ls`) and pin {name} there, or copy the data first."
        ),
        false => format!(
            "Find the node with the data ({LOOK}), let it take the task again (`docker node ls`) and pin {name} there, or copy the data first."
        ),
    };
    let finding = service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &kept.mount.target]);
    Some((finding.about("restart"), is_certain))
}

/// A service has more nodes to choose from than it has tasks.
fn unpinned(
    service: &Deployed<'_>,
    kept: &Kept<'_>,
    origin: Option<&Origin<'_>>,
    tasks: u64,
) -> Option<Risk> {
    // A further replica of a database may take the node of the first one, or start empty beside it.
    let before = origin.and_then(|own| replicas(own.spec)).unwrap_or(service.plan.before());
    let copies = Some(before).filter(|old| kept.is_declared && *old > 0).map_or(tasks, |old| old.min(tasks));
    if service.seen[0].eligible as u64 <= copies {
        return None;
    }
    let name = service.name;
    let remedy = match (tasks, origin.map(|origin| (origin, doubt(service, origin)))) {
        (1, None) => format!("Pin {name} to one node, with a constraint on node.hostname."),
        (1, Some((_, Some(doubt)))) => format!("{doubt}, and pin {name} to its node."),
        (1, Some((origin, None))) => format!(
            "Pin {name} to the node that has the data now ({}), with a constraint on node.hostname.",
            where_it_is(origin)
        ),
        _ => format!(
            "Each node has its own copy. If each replica of {name} needs its data, make each a service, pinned to its node."
        ),
    };
    let text = claim(starts_elsewhere(service, kept, origin, false), ": nothing pins it.");
    let finding = service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &kept.mount.target]);
    let (is_known, starts) = (service.prepared.knows_nodes(), service.starts_anew());
    // The owner of a running stack knows its nodes, and a new mount has nothing to lose yet.
    let may_lose = origin.is_some_and(|own| starts || !own.spec.task.constraints().is_empty());
    let level = if is_known || may_lose || service.prepared.was.is_none() { KIND.level } else { Level::Note };
    Some((finding.at_level(level).assumed_if(!is_known), is_known && origin.is_some() && starts))
}

/// `db may start on a different node from its data in the volume data`.
fn starts_elsewhere(
    service: &Deployed<'_>,
    kept: &Kept<'_>,
    origin: Option<&Origin<'_>>,
    is_certain: bool,
) -> String {
    let other = origin.and_then(|own| own.other.as_ref());
    let data = other.map_or("its data".to_owned(), |other| format!("the data that {other} has"));
    let starts = if is_certain { "starts" } else { "may start" };
    format!("{} {starts} on a different node from {data} in {}", service.name, kept.place)
}

/// That a service has run on several nodes, and what to do then.
fn doubt(service: &Deployed<'_>, origin: &Origin<'_>) -> Option<String> {
    let history =
        origin.history.filter(|own| !own.earlier.is_empty() && own.now.len() + own.earlier.len() > 1)?;
    Some(format!("{}. {CHECK_COPIES}", history.history(origin.other.as_deref().unwrap_or(service.name))))
}

fn where_it_is(origin: &Origin<'_>) -> String {
    match &origin.nodes {
        _ if origin.is_stopped() => LOOK.to_owned(),
        Some(nodes) if nodes.contains(REMOVED_NODE) => LOOK.to_owned(),
        Some(nodes) if origin.history.is_some() => list(&Vec::from_iter(nodes)),
        _ => "`docker service ps` shows it".to_owned(),
    }
}
