//! Checks mounts as Docker Engine does. The docker client and the managers accept mounts that the engine rejects, so
//! the task fails on its node at every attempt.
use std::borrow::Cow;

use super::ExecutorHost;
use crate::model::host_paths::{is_of_system, is_on_every_host};
use crate::model::setup::HostSetup;
use crate::model::spec::{Mount, MountKind};
use crate::model::template::is_template;
use crate::model::{Task, unix_path};
use crate::protocol::Effects;
use crate::volumes::is_shared_folder;

/// The mounts of a task, with their templates expanded.
pub(super) fn mounts_of<'a>(task: &'a Task, site: &ExecutorHost) -> Cow<'a, [Mount]> {
    let mounts = &task.spec.container.mounts;
    if !mounts.iter().any(|mount| is_template(&mount.source) || is_template(&mount.target)) {
        return Cow::Borrowed(mounts);
    }
    let expand = |text: &str| site.expand(task, text).into_owned();
    let expanded = mounts.iter().map(|mount| Mount {
        source: expand(&mount.source),
        target: expand(&mount.target),
        ..mount.clone()
    });
    Cow::Owned(expanded.collect())
}

/// The error for the first invalid mount, if there is one.
pub(super) fn invalid_mount(mounts: &[Mount]) -> Option<Cow<'static, str>> {
    mounts.iter().find_map(|mount| {
        let is_absolute = |path: &str| path.starts_with('/');
        let Mount { kind, source, target, .. } = mount;
        if !is_absolute(target) && *kind != MountKind::NamedPipe {
            return Some(format!("invalid mount target, must be an absolute path: {target}").into());
        }
        match kind {
            MountKind::Bind if !is_absolute(source) => {
                Some(format!("invalid bind mount source, must be an absolute path: {source}").into())
            }
            // A host directory requires `type=bind`.
            MountKind::Volume if is_absolute(source) => {
                Some(format!("invalid volume mount source, must not be an absolute path: {source}").into())
            }
            MountKind::Tmpfs if !source.is_empty() => {
                Some("invalid tmpfs source, source must be empty".into())
            }
            MountKind::NamedPipe if source.is_empty() => {
                Some("invalid npipe source, source must not be empty".into())
            }
            MountKind::Bind
            | MountKind::Volume
            | MountKind::Tmpfs
            | MountKind::NamedPipe
            | MountKind::Cluster => None,
        }
    })
}

impl ExecutorHost {
    /// The source of the first bind mount that does not exist on this host. A folder exists together with those above
    /// it. If no host of the scenario lists folders, all exist that the lab shell has not reported missing. So does a path
    /// of the system that no host lists.
    pub(super) fn missing_source<'a>(&self, mounts: &'a [Mount], effects: &Effects) -> Option<&'a str> {
        let hosts = &self.setup.hosts;
        let exists = |source: &str| {
            let lists_it =
                |host: &HostSetup| host.folders.iter().any(|folder| unix_path::is_within(folder, source));
            let is_assumed = || match is_of_system(source) {
                true => !hosts.values().any(lists_it),
                false => hosts.values().all(|host| host.folders.is_empty()),
            };
            lists_it(&hosts[self.host])
                || is_on_every_host(source)
                || is_shared_folder(&self.setup.shared_folders, source)
                || is_assumed()
        };
        let is_reported =
            |source: &str| effects.infrastructure.missing_paths.contains(&(self.host, source.to_owned()));
        let mut bound = mounts.iter().filter(|mount| mount.kind == MountKind::Bind);
        bound.find(|mount| !exists(&mount.source) || is_reported(&mount.source)).map(|mount| &*mount.source)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::spec::MountOptions;

    #[test]
    fn a_host_directory_is_not_a_volume() {
        let mount = |kind, source: &str, target: &str| Mount {
            kind,
            source: source.to_owned(),
            target: target.to_owned(),
            read_only: false,
            driver: String::new(),
            options: MountOptions::default(),
        };
        let good = [mount(MountKind::Volume, "data", "/data"), mount(MountKind::Bind, "/srv", "/data")];
        assert_eq!(invalid_mount(&good), None);
        for (kind, source, target, error) in [
            (
                MountKind::Volume,
                "/srv",
                "/data",
                "invalid volume mount source, must not be an absolute path: /srv",
            ),
            (MountKind::Bind, "srv", "/data", "invalid bind mount source, must be an absolute path: srv"),
            (MountKind::Tmpfs, "", "data", "invalid mount target, must be an absolute path: data"),
        ] {
            assert_eq!(invalid_mount(&[mount(kind, source, target)]).as_deref(), Some(error));
        }
    }
}
