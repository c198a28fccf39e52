//! Another version gets the data of a service, and no rule says that it can read it.
use sim_core::model::setup::Reads;

use super::data_unusable;
use crate::findings::deployed::{self, DeployedService};
use crate::findings::places::{DataMount, contains, is_same_volume};
use crate::findings::versions::{is_same_repository, printable_image};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "data-not-checked",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "an older version or a new major version gets the data of a service, and no [rule](../reference/scenario-images.md#data) says that it can read it",
        "For declared data, also another image or a tag without a number",
        "A note for a smaller step of an image that declares its data, but has no such rule",
    ],
    find: |evidence| deployed::each(evidence, find),
};

pub(super) fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let before = service.before?;
    let (old, new) = service.images()?;
    if is_database_tool(service) || !service.may_have_data() || data_unusable::find(service).is_some() {
        return None;
    }
    let mounts = service.data_mounts(service.after);
    let stays = |old: &DataMount<'_>| {
        mounts.iter().any(|new| new.place == old.place || is_same_volume(old.mount, new.mount))
    };
    let data_mount = service.data_mounts(before).into_iter().find(stays)?;
    let old_data = service.data_behaviour(before).filter(|_| data_mount.is_declared);
    let new_data = service.data_behaviour(service.after);
    // If both images declare data: the versions of their formats, and which versions the new image reads.
    let rule = old_data
        .zip(new_data)
        .map(|(old_data, new_data)| (old_data.version_of(old).zip(new_data.version_of(new)), new_data.reads));
    let is_new_major = service.versions().is_some_and(|(old, new)| new.is_new_major_after(&old));
    let (reason, level) = match rule {
        _ if !is_same_repository(old, new) && data_mount.is_declared => {
            ("They are different images.", KIND.level)
        }
        Some((Some(_), reads)) if reads.is_complete() => return None,
        _ if service.is_downgraded() => {
            ("The new version is older, and upgrades of data are rarely undone.", KIND.level)
        }
        Some(_) if service.is_cache() => return None,
        _ if is_new_major => {
            ("A new major version may refuse the files, or convert them irreversibly.", KIND.level)
        }
        None => return None,
        Some((Some((writer, reader)), _)) if writer == reader => return None,
        Some((versions, reads)) => (
            versions.map_or(
                "A tag without a number can be any version.",
                |_| "No rule for these two versions is known.",
            ),
            if reads == Reads::Any { Level::Note } else { KIND.level },
        ),
    };
    let name = service.name;
    let old = printable_image(old);
    let new = printable_image(new);
    let text =
        format!("It was not checked whether {new} can read the data of {name}, which {old} has written.");
    let remedy = format!("Read the upgrade notes of the image, and back up {} first.", data_mount.place);
    Some(service.finding(&KIND, text, &[reason, &remedy]).at_keys(&["image"]).at_level(level))
}

/// True if the service runs a tool of a database image, such as a backup, which does not read what it has written.
fn is_database_tool(service: &DeployedService<'_>) -> bool {
    service.data_behaviour(service.after).is_some_and(|data| {
        !data.paths.is_empty()
            && data.paths_of(service.container()).is_empty()
            && service
                .data_mounts(service.after)
                .iter()
                .all(|data_mount| data.paths.iter().all(|path| !contains(&data_mount.mount.target, path)))
    })
}
