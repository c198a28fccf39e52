//! External objects that the stack has not used before, and that a plan cannot see.
use from_stack::words::{list, plain};
use sim_core::kernel::SortedSet;
use sim_core::model::FileKind;
use sim_core::model::command::{ServiceCreate, StackDeploy};

use crate::findings::deployed::earlier_services;
use crate::findings::places::is_external;
use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "must-exist",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &[
        "a new external secret, config, network or volume has to exist before the deployment",
        "With a dump only volumes are listed, because the others are checked",
    ],
    find,
};

const VOLUME: &str = "volume";
/// The networks that every engine has.
const BUILT_IN: [&str; 3] = ["host", "bridge", "none"];

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let mut old: SortedSet<(&str, &str)> = earlier_services(prepared).flat_map(volumes).collect();
    if let Some(was) = &prepared.was {
        old.extend(externals(was));
        old.extend(was.files.iter().map(|file| (file.kind.name(), file.annotations.name.as_str())));
        old.extend(was.networks.iter().map(|network| ("network", network.annotations.name.as_str())));
    }
    let mut new = externals(&prepared.deploy);
    new.retain(|object| !old.contains(object) && (object.0 == VOLUME || prepared.basis.cluster.is_none()));
    let of_kind = |kind: &str| {
        let names: Vec<&str> =
            new.iter().filter(|(object_kind, _)| *object_kind == kind).map(|(_, name)| *name).collect();
        let first = *names.first()?;
        let section = format!("{kind}s");
        let noun = if names.len() == 1 { kind } else { &section };
        let names: Vec<String> = names.iter().map(|name| plain(name)).collect();
        let text = format!("The external {noun} {} must exist before the deployment.", list(&names));
        let mut finding = KIND.finding(None, text).at_keys(&[&section, first]).about(kind);
        let volume_caveat = "A node that lacks such a volume creates an empty one, without an error.";
        finding.reasons.extend((kind == VOLUME).then(|| volume_caveat.to_owned()));
        Some(finding)
    };
    ["secret", "config", "network", VOLUME].into_iter().filter_map(of_kind).collect()
}

/// The sources of all mounts of a service, each with the kind `volume`.
fn volumes(create: &ServiceCreate) -> impl Iterator<Item = (&'static str, &str)> {
    create.spec.task.container.mounts.iter().map(|mount| (VOLUME, mount.source.as_str()))
}

/// The kinds and names of the objects that a stack uses and does not create.
fn externals(deploy: &StackDeploy) -> SortedSet<(&'static str, &str)> {
    let networks =
        deploy.external_networks.iter().map(String::as_str).filter(|name| !BUILT_IN.contains(name));
    let mut objects: SortedSet<(&str, &str)> = networks.map(|name| ("network", name)).collect();
    let created_files: SortedSet<(&str, &str)> =
        deploy.files.iter().map(|file| (file.kind.name(), file.annotations.name.as_str())).collect();
    for container in deploy.services.iter().map(|create| &create.spec.task.container) {
        for kind in FileKind::ALL {
            let files = container.files(kind).iter().map(|file| (kind.name(), file.name.as_str()));
            objects.extend(files.filter(|file| !created_files.contains(file)));
        }
        let mounts = container.mounts.iter().filter(|mount| is_external(mount));
        objects.extend(mounts.map(|mount| (VOLUME, mount.source.as_str())));
    }
    objects
}
