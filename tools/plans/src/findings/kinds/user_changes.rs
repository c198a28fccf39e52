//! A service gets another user, and its files keep their owner.
use from_stack::words::plain;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "user-changes",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a service with data in a local volume or host path gets a new non-root `user`, who may not own the files",
    ],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let [old, new] = [service.old_container()?, service.container()]
        .map(|container| container.user.split(':').next().unwrap_or_default());
    if ["", "0", "root"].contains(&new) || !service.prepared.unknown.differ(old, new) {
        return None;
    }
    let data_mount = service.lasting_mounts().into_iter().find(|data_mount| data_mount.place.is_local())?;
    let writer =
        if old.is_empty() { "the user of its image".to_owned() } else { format!("user {}", plain(old)) };
    let text = format!(
        "{} now runs as user {}, but {writer} has written its files in {}.",
        service.name,
        plain(new),
        data_mount.place
    );
    let reason = "Docker does not change their owner. Check that the new user may write there.";
    Some(service.finding(&KIND, text, &[reason]).at_keys(&["user"]))
}
