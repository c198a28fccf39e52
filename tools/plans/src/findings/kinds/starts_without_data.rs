//! A change of the mounts takes its data from a service.
use sim_core::model::command::ServiceCreate;
use sim_core::model::spec::Mount;
use sim_core::model::{ServiceSpec, Storage};

use crate::findings::commands;
use crate::findings::deployed::{self, Deployed};
use crate::findings::places::{Kept, Place, contains, is_external, is_same_volume, mount_at};
use crate::findings::versions::is_same_repository;
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::trial::End;
use crate::words::{belongs, key, plain};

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

pub(super) fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let Some(before) = service.before else { return in_place_of_another(service) };
    let losses = losses(service, before);
    let (first, more) = losses.split_first()?;
    let is_undone = service.seen.iter().all(|run| run.end == End::RolledBack);
    let text = format!("{}{}", if is_undone { "Until its update is rolled back, " } else { "" }, first.text);
    let finding = service.finding(&KIND, text, &[]).at_keys(&["volumes", &first.target]);
    let reasons = more.iter().map(|loss| loss.text.as_str()).chain([first.remedy]);
    Some(finding.because(reasons).problem_if(first.is_certain && !service.is_cache()))
}

/// A new service has the image of one that the files remove, and other places for its data: both may have been renamed.
fn in_place_of_another(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (deploy, new) = (&service.prepared.deploy, service.data_mounts(service.after));
    let is_gone = |old: &&ServiceSpec| {
        belongs(&old.annotations.labels, &deploy.stack)
            && deploy.services.iter().all(|own| own.spec.annotations.name != old.annotations.name)
            && is_same_repository(&old.task.container.image, &service.container().image)
    };
    let earlier = deployed::earlier_services(service.prepared).map(|create| &create.spec).filter(is_gone);
    let mut kept: Vec<_> =
        earlier.flat_map(|old| service.data_mounts(old).into_iter().map(move |own| (old, own))).collect();
    kept.retain(|(_, old)| {
        new.iter().any(|new| new.is_declared && old.is_declared || new.mount.target == old.mount.target)
    });
    if kept.iter().any(|(_, old)| new.iter().any(|new| service.may_be_same(&old.place, &new.place))) {
        return None;
    }
    let (old, had) = kept.iter().find(|(_, old)| heir(service, old.mount).is_none())?;
    let (name, old) = (service.name, plain(key(&deploy.stack, &old.annotations.name)));
    let text = format!("{name} does not get the data that {old} has in {}.", had.place);
    let remedy = format!(
        "If {name} is the new name of {old}, keep the old mount, or stop {old} and copy the data first."
    );
    Some(service.finding(&KIND, text, &[&remedy]).at_keys(&["volumes", &new[0].mount.target]))
}

fn losses<'a>(service: &Deployed<'a>, before: &'a ServiceSpec) -> Vec<Loss> {
    let (old_paths, new_paths) = (service.data_paths(before), service.data_paths(service.after));
    let mut losses = Vec::new();
    for (old, new) in old_paths.iter().zip(&new_paths) {
        losses.extend(match (&old.kept, &new.kept) {
            (Some(old), kept) => compare(service, old, kept.as_ref(), &new.path),
            (None, Some(kept)) => first_mount(service, kept),
            (None, None) => None,
        });
    }
    let others =
        service.data_mounts(before).into_iter().filter(|old| !old.is_declared || new_paths.is_empty());
    losses.extend(others.filter_map(|old| of_mount(service, &old)));
    losses
}

/// What becomes of a mount, if the image does not say where its data is.
fn of_mount(service: &Deployed<'_>, old: &Kept<'_>) -> Option<Loss> {
    let (container, target) = (service.container(), &old.mount.target);
    let now = mount_at(container, target)
        .and_then(|mount| Some(Kept { mount, place: service.place_in(mount, target)?, is_declared: false }));
    let loss = compare(service, old, now.as_ref(), target)?;
    let is_moved =
        |mount: &&Mount| mount.target != *target && service.place(mount).as_ref() == Some(&old.place);
    let Some(moved) = container.mounts.iter().find(is_moved) else { return Some(loss) };
    // The program may have been told where its data is now.
    let values = commands::variables(container).map(|(_, value)| value).chain(commands::words(container));
    let is_told = values.flat_map(commands::paths).any(|path| contains(&moved.target, path));
    let (name, place, from, to) = (service.name, &old.place, plain(target), plain(&moved.target));
    (!is_told).then(|| Loss {
        text: format!("{name} no longer finds its data at {from}: {place} is now mounted at {to}."),
        remedy: "Make sure that the program looks there.",
        is_certain: false,
        target: moved.target.clone(),
    })
}

/// What is lost if a path had one place and gets another, or none.
fn compare(service: &Deployed<'_>, old: &Kept<'_>, new: Option<&Kept<'_>>, path: &str) -> Option<Loss> {
    let (name, had) = (service.name, &old.place);
    let target = new.map_or(path, |new| &new.mount.target).to_owned();
    let loss = |text, remedy| Some(Loss { text, remedy, is_certain: old.is_declared, target });
    let remedy = if service.container().mounts.contains(old.mount) { SAME_MOUNT } else { KEEP_OR_COPY };
    let Some(new) = new else {
        if let Some(heir) = heir(service, old.mount) {
            let text = format!("{name} no longer sees the data in {had}, which {heir} gets instead.");
            return loss(text, "Make sure that it runs on the node that has the data.")
                .map(|loss| Loss { is_certain: false, ..loss });
        }
        let text = format!(
            "{name} no longer sees the data in {had}; what it writes to {} ends with each task.",
            plain(path)
        );
        return loss(text, remedy);
    };
    // New options of a volume are a finding of their own.
    let has_new_options =
        is_same_volume(old.mount, new.mount) && service.place(old.mount) != service.place(new.mount);
    if new.place == *had || has_new_options {
        let text = format!("{name} can no longer write to {had}: the mount is read-only now.");
        return loss(text, "If the program writes there, remove `ro`.")
            .filter(|_| new.mount.read_only && !old.mount.read_only);
    }
    if service.may_be_same(had, &new.place) {
        return None;
    }
    let instead = match is_new_volume(service, new.mount, &new.place) {
        true => format!("{} is new and empty", plain(&new.place.name)),
        false => format!("it gets {} instead", new.place),
    };
    loss(format!("{name} no longer sees the data in {had}; {instead}."), remedy)
}

/// The service that mounts a volume in place of this one.
fn heir(service: &Deployed<'_>, mount: &Mount) -> Option<String> {
    let prepared = service.prepared;
    let has_it = |create: &&ServiceCreate| {
        create.spec.task.container.mounts.iter().any(|own| is_same_volume(own, mount))
    };
    let before = deployed::earlier_services(prepared).filter(has_it);
    let had: Vec<&String> = before.map(|create| &create.spec.annotations.name).collect();
    let mut names =
        prepared.deploy.services.iter().filter(has_it).map(|create| &create.spec.annotations.name);
    names.find(|name| !had.contains(name)).map(|name| plain(key(&prepared.deploy.stack, name)))
}

/// A program that has run without a mount gets one.
fn first_mount(service: &Deployed<'_>, new: &Kept<'_>) -> Option<Loss> {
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
fn is_new_volume(service: &Deployed<'_>, mount: &Mount, place: &Place) -> bool {
    let all = deployed::earlier_services(service.prepared);
    let mut mounts = all.flat_map(|create| &create.spec.task.container.mounts);
    place.storage == Storage::NamedVolume
        && !is_external(mount)
        && !mounts.any(|old| is_same_volume(old, mount))
}
