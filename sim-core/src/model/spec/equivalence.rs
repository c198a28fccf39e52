//! Keeps the stored form of a spec where an update means the same.
//!
//! SwarmKit compares typed specs. Here, some parts have several forms that `inspect` cannot tell apart, such as
//! `nofile=1024` and `nofile=1024:1024`. Without this step, a client that sends a spec back unchanged would replace all
//! tasks.
use std::sync::Arc;

use super::{ContainerOptions, Labels, ServiceSpec, pinned_image};

/// Mount options with the values that equal their absence.
const MOUNT_DEFAULTS: [(&str, &str); 4] =
    [("volume-nocopy", "false"), ("bind-recursive", "enabled"), ("tmpfs-size", "0"), ("tmpfs-mode", "0")];

impl ServiceSpec {
    /// Takes over the image, container options and mount options of `stored` where they mean the same as its own.
    pub(crate) fn keep_equivalent(&mut self, stored: &ServiceSpec) {
        if self.task == stored.task {
            return;
        }
        let (new, old) = (&mut Arc::make_mut(&mut self.task).container, &stored.task.container);
        if pinned_image(new) == pinned_image(old) {
            new.image.clone_from(&old.image);
            new.digest = old.digest;
        }
        // The labels decide what an absent `init` means.
        if new.labels == old.labels && ContainerOptions::of(new) == ContainerOptions::of(old) {
            new.other.clone_from(&old.other);
        }
        for (new, old) in new.mounts.iter_mut().zip(&old.mounts) {
            if significant(&new.options.other).eq(significant(&old.options.other)) {
                new.options.other.clone_from(&old.options.other);
            }
        }
    }

    /// Takes over from `stored` what the body of an API request cannot express: the difference between an absent block
    /// and an empty one.
    pub(crate) fn keep_unsent(&mut self, stored: &ServiceSpec) {
        fn keep_absent<T: Default + PartialEq>(new: &mut Option<T>, old: Option<&T>) {
            new.take_if(|new| old.is_none() && *new == T::default());
        }
        keep_absent(&mut self.endpoint, stored.endpoint.as_ref());
        let task = Arc::make_mut(&mut self.task);
        keep_absent(&mut task.resources, stored.task.resources.as_ref());
        keep_absent(&mut task.placement, stored.task.placement.as_ref());
    }
}

fn significant(options: &Labels) -> impl Iterator<Item = (&str, &str)> {
    let options = options.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    options.filter(|option| !MOUNT_DEFAULTS.iter().any(|default| default == option))
}
