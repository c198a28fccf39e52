//! Keeps the stored form of a spec where an update means the same.
//!
//! SwarmKit compares typed specs. Here, some parts have several forms that `inspect` cannot tell apart, such as
//! `nofile=1024` and `nofile=1024:1024`. Without this step, a client that sends a spec back unchanged would replace all
//! tasks.
use std::sync::Arc;

use super::form::EMPTY_BLOCKS;
use super::{ContainerBlocks, ContainerOptions, Labels, ServiceSpec, pinned_image};
use crate::model::command::STACK_LABEL;

/// Mount options with the values that equal their absence.
const MOUNT_DEFAULTS: [(&str, &str); 4] =
    [("volume-nocopy", "false"), ("bind-recursive", "enabled"), ("tmpfs-size", "0"), ("tmpfs-mode", "0")];

impl ServiceSpec {
    /// Takes over the image, container options and mount options of `stored` where they mean the same as its own.
    pub(crate) fn keep_equivalent(&mut self, stored: &ServiceSpec) {
        if self.task == stored.task {
            return;
        }
        let task = Arc::make_mut(&mut self.task);
        let (new, old) = (&mut task.container, &stored.task.container);
        // The simulated `docker stack deploy` does not note which empty blocks it sends, nor its order of networks. They
        // are those of the real one.
        let is_deployed_alike =
            new.labels.contains_key(STACK_LABEL) && new.has_own_blocks() != old.has_own_blocks();
        let (networks, old_networks) = (&mut task.networks, &stored.task.networks);
        if is_deployed_alike
            && networks.len() == old_networks.len()
            && networks.iter().all(|network| old_networks.contains(network))
        {
            networks.clone_from(old_networks);
        }
        let has_same_form = new.image_spelling() == old.image_spelling()
            && self.endpoint.is_some() == stored.endpoint.is_some()
            && (is_deployed_alike || ContainerBlocks::of(new) == ContainerBlocks::of(old));
        if pinned_image(new) == pinned_image(old) {
            new.image.clone_from(&old.image);
            new.digest = old.digest;
        }
        // The labels decide what an absent `init` means.
        if has_same_form && new.labels == old.labels && ContainerOptions::of(new) == ContainerOptions::of(old)
        {
            new.other.clone_from(&old.other);
        }
        for (new, old) in new.mounts.iter_mut().zip(&old.mounts) {
            let significant = |options| significant(options, is_deployed_alike);
            if significant(&new.options.other) == significant(&old.options.other) {
                new.options.other.clone_from(&old.options.other);
            }
        }
    }
}

fn significant(options: &Labels, without_blocks: bool) -> Labels {
    let mut options = options.clone();
    options.retain(|name, value| {
        !(MOUNT_DEFAULTS.contains(&(name.as_str(), value.as_str())) || without_blocks && name == EMPTY_BLOCKS)
    });
    options
}
