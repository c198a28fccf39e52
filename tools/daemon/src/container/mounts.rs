//! What a container has mounted.
use serde_json::{Value, json};
use sim_core::View;
use sim_core::model::spec::MountKind;
use sim_core::model::{ANONYMOUS_LABEL, HostId, Task, Volume};

#[derive(Clone, Debug)]
pub(crate) struct MountPoint {
    kind: MountKind,
    volume: Option<Volume>,
    /// The path on the host; empty for `tmpfs`.
    source: String,
    destination: String,
    is_anonymous: bool,
    read_only: bool,
    propagation: String,
}

impl MountPoint {
    /// The mounts of the task's spec, then the volumes of its image.
    pub(super) fn of_task(task: &Task, host: HostId, view: View<'_>) -> Vec<Self> {
        let spec = &task.spec.container;
        let volume = |name: &str, destination: &str| {
            let copy = view.volumes().copy_at(task.id, destination);
            let mut used = view.volumes_of_host(host).filter(|volume| volume.containers.contains(&task.id));
            let found = used.find(|volume| match name {
                "" => {
                    volume.spec.labels.contains_key(ANONYMOUS_LABEL)
                        && copy.as_ref().is_some_and(|copy| copy.source == volume.copy.source)
                }
                name => volume.spec.name == name,
            });
            found.cloned()
        };
        let point = |kind, source: String, destination: String| {
            let volume = if kind == MountKind::Volume { volume(&source, &destination) } else { None };
            let is_anonymous = source.is_empty();
            let source = volume.as_ref().map_or(source, Volume::mountpoint);
            MountPoint {
                kind,
                volume,
                source,
                destination,
                is_anonymous,
                read_only: false,
                propagation: String::new(),
            }
        };
        let mut points = Vec::new();
        for mount in &spec.mounts {
            let expand = |text: &str| {
                if task.service.is_some() { view.expanded(host, task, text) } else { text.to_owned() }
            };
            let default = if mount.kind == MountKind::Bind { "rprivate" } else { "" };
            let propagation = mount.options.other.get("bind-propagation").map_or(default, String::as_str);
            points.push(MountPoint {
                read_only: mount.read_only,
                propagation: propagation.to_owned(),
                ..point(mount.kind, expand(&mount.source), expand(&mount.target))
            });
        }
        let image = view.setup().data_of(&spec.image);
        for path in image.into_iter().flat_map(|image| &image.volumes) {
            if points
                .iter()
                .all(|point| point.destination.trim_end_matches('/') != path.trim_end_matches('/'))
            {
                points.push(point(MountKind::Volume, String::new(), path.clone()));
            }
        }
        points
    }

    /// True for its path in the container, and for the name of its volume or else its path on the host.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.destination == name
            || self.volume.as_ref().map_or(&self.source, |volume| &volume.spec.name) == name
    }

    /// The name of its volume, if that was created for this container.
    pub(crate) fn anonymous_volume(&self) -> Option<&str> {
        self.volume.as_ref().filter(|_| self.is_anonymous).map(|volume| volume.spec.name.as_str())
    }

    pub(super) fn json(&self) -> Value {
        let mut point = json!({
            "Type": self.kind.name(), "Source": self.source, "Destination": self.destination, "Mode": "",
            "RW": !self.read_only, "Propagation": self.propagation,
        });
        if let Some(volume) = &self.volume {
            point["Name"] = json!(volume.spec.name);
            point["Driver"] = json!(volume.spec.driver);
        }
        point
    }
}
