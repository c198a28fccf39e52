//! Another version gets the data of a service, and no rule says that it can read it.
use sim_core::model::setup::Reads;

use super::data_unusable;
use crate::findings::deployed::{self, Deployed};
use crate::findings::places::{Kept, contains, is_same_volume};
use crate::findings::versions::{is_same_repository, shown};
use crate::findings::{Kind, Level, ReportedFinding, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "data-not-checked",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: &[
        "an older version or a new major version gets the data of a service, and no [rule](scenario-format.md#data) says that it can read it",
        "For declared data, also another image or a tag without a number",
        "A note for a smaller step of an image without such a rule",
    ],
    find: |evidence| deployed::each(evidence, find),
};

pub(super) fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (before, (old, new)) = (service.before?, service.images()?);
    // A tool of a database image, such as a backup, does not read what it has written.
    let is_tool = service.behaviour(service.after).is_some_and(|data| {
        !data.paths.is_empty()
            && data.paths_of(service.container()).is_empty()
            && service
                .data_mounts(service.after)
                .iter()
                .all(|kept| data.paths.iter().all(|path| !contains(&kept.mount.target, path)))
    });
    if is_tool || !service.may_have_data() || data_unusable::find(service).is_some() {
        return None;
    }
    let mounts = service.data_mounts(service.after);
    let stays = |old: &Kept<'_>| {
        mounts.iter().any(|new| new.place == old.place || is_same_volume(old.mount, new.mount))
    };
    let kept = service.data_mounts(before).into_iter().find(stays)?;
    let (old_data, new_data) =
        (service.behaviour(before).filter(|_| kept.is_declared), service.behaviour(service.after));
    let rule =
        old_data.zip(new_data).map(|(was, is)| (was.version_of(old).zip(is.version_of(new)), is.reads));
    let is_new_major = service.versions().is_some_and(|(old, new)| new.is_new_major_after(&old));
    let (why, level) = match rule {
        _ if !is_same_repository(old, new) && kept.is_declared => ("They are different images.", KIND.level),
        Some((Some(_), reads)) if reads.is_complete() => return None,
        _ if service.is_downgraded() => {
            ("The new version is older, and upgrades of data are rarely undone.", KIND.level)
        }
        Some(_) if service.is_cache() => return None,
        _ if is_new_major => {
            ("A new major version may refuse the files, or convert them irreversibly.", KIND.level)
        }
        None => return None,
        Some((Some((written, own)), _)) if written == own => return None,
        Some((versions, reads)) => (
            versions.map_or(
                "A tag without a number can be any version.",
                |_| "No rule for these two versions is known.",
            ),
            if reads == Reads::Any { Level::Note } else { KIND.level },
        ),
    };
    let (name, old, new) = (service.name, shown(old), shown(new));
    let text =
        format!("It was not checked whether {new} can read the data of {name}, which {old} has written.");
    let remedy = format!("Read the upgrade notes of the image, and back up {} first.", kept.place);
    Some(service.finding(&KIND, text, &[why, &remedy]).at_keys(&["image"]).at_level(level))
}
