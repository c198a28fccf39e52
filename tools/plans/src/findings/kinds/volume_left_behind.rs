//! Tasks that go, or may go, to another node than their data.
use std::collections::BTreeMap;

use sim_core::DataNote;
use sim_core::model::{DataCertainty, ServiceSpec, Storage};

use crate::findings::data::local_volume;
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic, full_name, how_often};
use crate::plan::{Action, Runs, ServicePlan, replicas};
use crate::trial::ServiceOutcome;
use crate::words::{list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "volume-left-behind",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: "a task may start on another node than its local volume or its folder of the host. A problem if the deployment moves it and its image declares its data. Accept it if all nodes share the folder",
    find: find,
};

/// What a plan cannot know about a folder of a host.
const MAY_BE_SHARED: &str = "If all nodes share the folder, as over NFS, no data is left behind: then write \
                             `x-swarm-sim: {accept: [volume-left-behind]}` in the service.";

/// How a service leaves its data. Services that do it in the same way share a finding.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Move {
    level: Level,
    /// True if the data is in a folder of the host, and not in a volume.
    is_folder: bool,
    remedy: String,
}

fn find(&Evidence { runs, services, .. }: &Evidence<'_>) -> Vec<ReportedFinding> {
    let is_open = |service: &&ServicePlan| !runs.prepared.accepts(&service.name, KIND.code);
    let services: Vec<&ServicePlan> = services.iter().filter(is_open).collect();
    unpinned(runs, &services).into_iter().chain(abandoned(runs, &services)).collect()
}

/// New services that may lose their data when a node fails.
fn unpinned(runs: &Runs<'_>, services: &[&ServicePlan]) -> Option<ReportedFinding> {
    let (mut names, mut has_folder) = (Vec::new(), false);
    for service in services.iter().filter(|service| service.action == Action::Create && service.eligible > 1)
    {
        let Some(seen) = runs.of(&full_name(runs, &service.name)).next() else { continue };
        let Some(spec) = seen.after.as_ref().filter(|spec| replicas(spec) == Some(1)) else { continue };
        let is_folder = seen.declared.iter().any(|copy| copy.storage == Storage::HostPath);
        if is_folder || local_volume(spec).is_some() {
            names.push(service.name.as_str());
            has_folder |= is_folder;
        }
    }
    let (text, service, starts, it) = match names.as_slice() {
        [] => return None,
        [only] => {
            let place = if has_folder { "a folder" } else { "a volume" };
            (format!("{only} keeps its data in {place}"), Some(*only), "it starts", "it")
        }
        _ => {
            let place = if has_folder { "volumes or folders" } else { "volumes" };
            (format!("{} keep their data in {place}", list(&names)), None, "they start", "each")
        }
    };
    let text = format!("{text} of one node, but may run on several.");
    let mut finding = KIND.finding(service, text);
    finding.reasons.push(format!(
        "After a failure {starts} elsewhere without the data. Pin {it} to one node with a placement constraint: to \
         the node that has the data now, if there is any."
    ));
    finding.reasons.extend(has_folder.then(|| MAY_BE_SHARED.to_owned()));
    Some(finding)
}

/// Services whose new task goes to another node than their data.
fn abandoned(runs: &Runs<'_>, services: &[&ServicePlan]) -> Vec<ReportedFinding> {
    let mut moves: BTreeMap<Move, Vec<(&str, String)>> = BTreeMap::new();
    for service in services {
        let seen: Vec<&ServiceOutcome> = runs.of(&full_name(runs, &service.name)).collect();
        let has_volume = |run: &ServiceOutcome| run.after.as_deref().and_then(local_volume).is_some();
        let has_left = |run: &&ServiceOutcome| {
            run.has_moved && has_volume(run) || starts_elsewhere(run).next().is_some()
        };
        let moved: Vec<&ServiceOutcome> = seen.iter().copied().filter(has_left).collect();
        let Some(first) = moved.first() else { continue };
        let surest = moved.iter().flat_map(|run| starts_elsewhere(run)).max_by_key(|note| note.certainty);
        let is_declared = surest.is_some_and(|note| note.certainty == DataCertainty::Declared);
        let how = Move {
            level: if is_declared { Level::Problem } else { KIND.level },
            is_folder: surest.is_some_and(|note| note.fact.copy.storage == Storage::HostPath),
            remedy: remedy(runs, service, first),
        };
        let text = format!("{}{}", service.name, how_often(moved.len(), seen.len()));
        moves.entry(how).or_default().push((service.name.as_str(), text));
    }
    let finding = |(how, moving): (Move, Vec<(&str, String)>)| {
        let place = if how.is_folder { "folder" } else { "volume" };
        let (place, service, start) = match moving.as_slice() {
            [(only, _)] => (format!("its {place}"), Some(*only), "It starts without its data."),
            _ => (format!("their {place}s"), None, "They start without their data."),
        };
        let texts: Vec<String> = moving.into_iter().map(|(_, text)| text).collect();
        let text = format!("On another node than {place}: the new task of {}.", list(&texts));
        let mut finding = KIND.finding(service, text);
        finding.level = how.level;
        finding.reasons.push(format!("{start} {}", how.remedy));
        finding.reasons.extend(how.is_folder.then(|| MAY_BE_SHARED.to_owned()));
        finding
    };
    moves.into_iter().map(finding).collect()
}

/// The starts with the same volume or folder as before, but on another host.
fn starts_elsewhere(run: &ServiceOutcome) -> impl Iterator<Item = &DataNote> {
    run.data.iter().map(|(note, _)| note).filter(|note| {
        let own = &note.fact.copy;
        let left = note.fact.event.left().map(|left| &left.copy);
        left.is_some_and(|left| {
            left.host != own.host && left.source == own.source && left.folder == own.folder
        })
    })
}

/// What keeps a service with its data. A constraint for any other node would take it away for good.
fn remedy(runs: &Runs<'_>, service: &ServicePlan, seen: &ServiceOutcome) -> String {
    let constraints = |spec: Option<&ServiceSpec>| {
        let placement = spec.and_then(|spec| spec.task.placement.as_ref());
        placement.map(|placement| placement.constraints.clone()).unwrap_or_default()
    };
    let before = constraints(seen.before.as_deref());
    let has_new_constraint = constraints(seen.after.as_deref()).iter().any(|new| !before.contains(new));
    // Without a dump, the nodes are made up.
    let node = match seen.nodes_before.first().filter(|_| runs.prepared.basis.cluster.is_some()) {
        Some(node) => plain(node),
        None => "`docker service ps` or --cluster shows it".to_owned(),
    };
    match (has_new_constraint, service.before() > 1) {
        (true, false) => format!(
            "The new constraint moves a task whose node does not meet it. Before you deploy, make sure that only the \
             node that has the data now meets it ({node}). To move on purpose, stop the service and copy the data first."
        ),
        (true, true) => "The new constraint moves each task whose node does not meet it. Before you deploy, make sure \
                         that the nodes that have the data now meet it. To move on purpose, stop the service and copy \
                         the data first."
            .to_owned(),
        (false, false) => format!(
            "Pin the service to the node that has the data now ({node}), with a constraint on node.hostname. A \
             constraint for another node leaves the data behind, too."
        ),
        (false, true) => "Swarm cannot pin single replicas. If each needs its own data, give each a service of its \
                          own, pinned to the node that has its data now."
            .to_owned(),
    }
}
