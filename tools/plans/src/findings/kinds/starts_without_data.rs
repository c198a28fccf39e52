//! A change of the mounts takes its data from a service.
use from_stack::trial::End;
use from_stack::words::{belongs, key, plain};
use sim_core::model::command::ServiceCreate;
use sim_core::model::spec::Mount;
use sim_core::model::{ServiceSpec, Storage};

use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::{DataMount, Place, contains, is_external, is_same_volume, mount_at};
use crate::findings::versions::is_same_repository;
use crate::findings::{Finding, Kind, Level, Topic, commands};

pub(crate) const KIND: Kind = Kind {
    code: "starts-without-data",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "a mount with data is renamed, removed, moved or made read-only, or a new service replaces one with the same image and gets other mounts",
        "A problem if the image declares its data there, and is not a cache",
    ],
    find: |evidence| deployed::each(evidence, find),
};

/// What happens to one set of data.
struct Loss {
    text: String,
    remedy: &'static str,
    is_certain: bool,
    /// Its path in the new container.
    target: String,
}

const KEEP_OR_COPY: &str = "Keep the old mount, or stop the service and copy the data first.";
const SAME_MOUNT: &str = "The mount is the same, but with the new image or settings the program looks elsewhere. Move or convert the data first.";

pub(super) fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let Some(before) = service.before else { return in_place_of_another(service) };
    let losses = losses(service, before);
    let (first, more) = losses.split_first()?;
    let is_undone = service.outcomes.iter().all(|run| run.end == End::RolledBack);
    let text = format!("{}{}", if is_undone { "Until its update is rolled back, " } else { "" }, first.text);
    let finding = service.finding(&KIND, text, &[]).at_keys(&["volumes", &first.target]);
    let reasons = more.iter().map(|loss| loss.text.as_str()).chain([first.remedy]);
    Some(finding.because(reasons).problem_if(first.is_certain && !service.is_cache()))
}

/// Reports a new service that has the image of a service which the files remove, but other places for its data.
/// Service and volume may both have been renamed.
fn in_place_of_another(service: &DeployedService<'_>) -> Option<Finding> {
    let deploy = &service.prepared.deploy;
    let new = service.data_mounts(service.after);
    let is_gone = |old: &&ServiceSpec| {
        belongs(&old.annotations.labels, &deploy.stack)
            && deploy.services.iter().all(|create| create.spec.annotations.name != old.annotations.name)
            && is_same_repository(&old.task.container.image, &service.container().image)
    };
    let earlier = deployed::earlier_services(service.prepared).map(|create| &create.spec).filter(is_gone);
    let mut old_mounts: Vec<_> = earlier
        .flat_map(|old| service.data_mounts(old).into_iter().map(move |data_mount| (old, data_mount)))
        .collect();
    old_mounts.retain(|(_, old)| {
        new.iter().any(|new| new.is_declared && old.is_declared || new.mount.target == old.mount.target)
    });
    if old_mounts.iter().any(|(_, old)| new.iter().any(|new| service.may_be_same(&old.place, &new.place))) {
        return None;
    }
    let (old, old_mount) = old_mounts.iter().find(|(_, old)| new_owner(service, old.mount).is_none())?;
    let name = service.name;
    let old = plain(key(&deploy.stack, &old.annotations.name));
    let text = format!("{name} does not get the data that {old} has in {}.", old_mount.place);
    let remedy = format!(
        "If {name} is the new name of {old}, keep the old mount, or stop {old} and copy the data first."
    );
    Some(service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &new[0].mount.target]))
}

/// The data that the service loses compared with its spec `before`: first at the paths that the image declares, then
/// in other mounts.
fn losses<'a>(service: &DeployedService<'a>, before: &'a ServiceSpec) -> Vec<Loss> {
    let old_paths = service.data_paths(before);
    let new_paths = service.data_paths(service.after);
    let mut losses = Vec::new();
    for (old, new) in old_paths.iter().zip(&new_paths) {
        losses.extend(match (&old.data_mount, &new.data_mount) {
            (Some(old), data_mount) => loss_at_path(service, old, data_mount.as_ref(), &new.path),
            (None, Some(data_mount)) => first_mount(service, data_mount),
            (None, None) => None,
        });
    }
    let others =
        service.data_mounts(before).into_iter().filter(|old| !old.is_declared || new_paths.is_empty());
    losses.extend(others.filter_map(|old| of_mount(service, &old)));
    losses
}

/// The loss of the data in the mount `old`, for which the image declares no path. `None` if the program still finds
/// the data.
fn of_mount(service: &DeployedService<'_>, old: &DataMount<'_>) -> Option<Loss> {
    let container = service.container();
    let target = &old.mount.target;
    let now = mount_at(container, target).and_then(|mount| {
        Some(DataMount { mount, place: service.place_in(mount, target)?, is_declared: false })
    });
    let loss = loss_at_path(service, old, now.as_ref(), target)?;
    let is_moved =
        |mount: &&Mount| mount.target != *target && service.place(mount).as_ref() == Some(&old.place);
    let Some(moved) = container.mounts.iter().find(is_moved) else { return Some(loss) };
    // The program may have been told where its data is now.
    let values = commands::variables(container).map(|(_, value)| value).chain(commands::words(container));
    let names_new_path = values.flat_map(commands::paths).any(|path| contains(&moved.target, path));
    let name = service.name;
    let place = &old.place;
    let from = plain(target);
    let to = plain(&moved.target);
    (!names_new_path).then(|| Loss {
        text: format!("{name} no longer finds its data at {from}: {place} is now mounted at {to}."),
        remedy: "Make sure that the program looks there.",
        is_certain: false,
        target: moved.target.clone(),
    })
}

/// The loss if the mount `old` held `path`, and now `new` or no mount does. `None` if the service keeps its access to
/// the data.
fn loss_at_path(
    service: &DeployedService<'_>,
    old: &DataMount<'_>,
    new: Option<&DataMount<'_>>,
    path: &str,
) -> Option<Loss> {
    let name = service.name;
    let old_place = &old.place;
    let target = new.map_or(path, |new| &new.mount.target).to_owned();
    let loss = |text, remedy| Some(Loss { text, remedy, is_certain: old.is_declared, target });
    let remedy = if service.container().mounts.contains(old.mount) { SAME_MOUNT } else { KEEP_OR_COPY };
    let Some(new) = new else {
        if let Some(new_owner) = new_owner(service, old.mount) {
            let text =
                format!("{name} no longer sees the data in {old_place}, which {new_owner} gets instead.");
            return loss(text, "Make sure that it runs on the node that has the data.")
                .map(|loss| Loss { is_certain: false, ..loss });
        }
        let text = format!(
            "{name} no longer sees the data in {old_place}; what it writes to {} ends with each task.",
            plain(path)
        );
        return loss(text, remedy);
    };
    // New options of a volume are a finding of their own.
    let has_new_options =
        is_same_volume(old.mount, new.mount) && service.place(old.mount) != service.place(new.mount);
    if new.place == *old_place || has_new_options {
        let text = format!("{name} can no longer write to {old_place}: the mount is read-only now.");
        return loss(text, "If the program writes there, remove `ro`.")
            .filter(|_| new.mount.read_only && !old.mount.read_only);
    }
    if service.may_be_same(old_place, &new.place) {
        return None;
    }
    let instead = match is_new_volume(service, new.mount, &new.place) {
        true => format!("{} is new and empty", plain(&new.place.name)),
        false => format!("it gets {} instead", new.place),
    };
    loss(format!("{name} no longer sees the data in {old_place}; {instead}."), remedy)
}

/// The short name of a service that mounts the volume of `mount` in the new files, and did not before.
fn new_owner(service: &DeployedService<'_>, mount: &Mount) -> Option<String> {
    let prepared = service.prepared;
    let mounts_volume = |create: &&ServiceCreate| {
        create.spec.task.container.mounts.iter().any(|other| is_same_volume(other, mount))
    };
    let before = deployed::earlier_services(prepared).filter(mounts_volume);
    let old_users: Vec<&String> = before.map(|create| &create.spec.annotations.name).collect();
    let mut names =
        prepared.deploy.services.iter().filter(mounts_volume).map(|create| &create.spec.annotations.name);
    names.find(|name| !old_users.contains(name)).map(|name| plain(key(&prepared.deploy.stack, name)))
}

/// The loss of the data in the old container, when a program that has run without a mount gets one.
fn first_mount(service: &DeployedService<'_>, new: &DataMount<'_>) -> Option<Loss> {
    (service.plan.before() > 0 && !service.is_cache()).then(|| Loss {
        text: format!(
            "{} leaves its data in its old container: nothing copies it to {}.",
            service.name, new.place
        ),
        remedy: "If you need that data, export it before you deploy.",
        is_certain: false,
        target: new.mount.target.clone(),
    })
}

/// True if the stack creates a local volume that no service has had.
fn is_new_volume(service: &DeployedService<'_>, mount: &Mount, place: &Place) -> bool {
    let all = deployed::earlier_services(service.prepared);
    let mut mounts = all.flat_map(|create| &create.spec.task.container.mounts);
    place.storage == Storage::NamedVolume
        && !is_external(mount)
        && !mounts.any(|old| is_same_volume(old, mount))
}
