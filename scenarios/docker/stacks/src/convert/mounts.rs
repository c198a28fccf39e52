//! Mounts of a service: volumes carry how to create them, because the client never creates any.
use docker_api as api;

use super::{Converter, Problem};
use crate::compose::Mount;
use crate::error::ErrorKind;

impl Converter<'_> {
    pub(super) fn mount(&self, mount: &Mount) -> Result<api::Mount, Problem> {
        let Mount { r#type: kind, source, target, read_only, consistency, bind, volume, tmpfs } = mount;
        let conflict = |message: String| Problem::new(ErrorKind::Conflict, message, &["volumes", target]);
        let refused: &[&str] = match kind.as_str() {
            "" | "volume" => &["tmpfs", "bind"],
            "bind" | "npipe" => &["volume", "tmpfs"],
            "tmpfs" => &["bind", "volume"],
            "image" => &["volume", "bind", "tmpfs"],
            "cluster" => &["tmpfs", "bind", "volume"],
            _ => {
                return Err(conflict(
                    "volume type must be volume, bind, tmpfs, npipe, or cluster".to_owned(),
                ));
            }
        };
        match kind.as_str() {
            "" | "volume" => {}
            "tmpfs" if source.is_empty() => {}
            "tmpfs" => return Err(conflict("invalid tmpfs source, source must be empty".to_owned())),
            _ if source.is_empty() => {
                return Err(conflict(format!("invalid {kind} source, source cannot be empty")));
            }
            _ => {}
        }
        let is_given = |options: &str| match options {
            "bind" => bind.is_some(),
            "volume" => volume.is_some(),
            _ => tmpfs.is_some(),
        };
        if let Some(options) = refused.iter().find(|options| is_given(options)) {
            let kind = if kind.is_empty() { "volume" } else { kind };
            return Err(conflict(format!("{options} options are incompatible with type {kind}")));
        }
        let propagation = bind.as_ref().map(|bind| bind.propagation.clone());
        let mut converted = api::Mount {
            r#type: kind.clone(),
            source: source.clone(),
            target: target.clone(),
            read_only: *read_only,
            consistency: consistency.clone(),
            bind_options: propagation
                .map(|propagation| api::BindOptions { propagation, ..api::BindOptions::default() }),
            tmpfs_options: tmpfs
                .as_ref()
                .map(|tmpfs| api::TmpfsOptions { size_bytes: tmpfs.size, ..api::TmpfsOptions::default() }),
            ..api::Mount::default()
        };
        match kind.as_str() {
            "" | "volume" if !source.is_empty() => self.add_volume(mount, &mut converted)?,
            "cluster" => {
                converted.cluster_options = Some(api::ClusterOptions {});
                if !source.starts_with("group:") {
                    converted.source = self.name(&self.volume(source)?.name, source);
                }
            }
            _ => {}
        }
        Ok(converted)
    }

    fn add_volume(&self, mount: &Mount, converted: &mut api::Mount) -> Result<(), Problem> {
        let volume = self.volume(&mount.source)?;
        let mut options = api::VolumeOptions::default();
        if let Some(given) = &mount.volume {
            options.no_copy = given.nocopy;
            options.subpath.clone_from(&given.subpath);
        }
        if !volume.external.is_external {
            options.labels = self.labels(&volume.labels.0);
            let driver = api::Driver { name: volume.driver.clone(), options: volume.driver_opts.0.clone() };
            options.driver_config = (driver != api::Driver::default()).then_some(driver);
        }
        converted.source = self.name(&volume.name, &mount.source);
        converted.volume_options = Some(options);
        Ok(())
    }

    fn volume(&self, key: &str) -> Result<&crate::compose::Volume, Problem> {
        self.compose.volumes.get(key).ok_or_else(|| {
            Problem::new(ErrorKind::Reference, format!("undefined volume \"{key}\""), &["volumes", key])
                .with_help(format!("add `{key}:` to the top-level `volumes`"))
        })
    }
}
