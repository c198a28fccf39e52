//! How a request of the Engine API has written a service, where the rest of the model cannot tell.
//!
//! SwarmKit keeps a spec as it was sent. An empty block differs from an absent one, and `nginx` from `nginx:latest`: a
//! change between them replaces the tasks. [`ContainerSpec::other`] stores what differs from the form of
//! `docker service create`. This module is the only one that knows those names.
use std::sync::Arc;

use super::{ContainerSpec, Labels, MountOptions, ServiceSpec, pinned_image};
use crate::model::image::ImageReference;

const NO_DNS: &str = "absent-dns-config";
const NO_ENDPOINT: &str = "absent-endpoint-spec";
const PRIVILEGES: &str = "empty-privileges";
const SELINUX: &str = "empty-selinux-context";
const IMAGE_PREFIX: &str = "image-prefix";
const NO_TAG: &str = "absent-image-tag";
/// Only in commands: the manager removes it.
const NETWORK_ORDER: &str = "network-order";
/// The option of a mount that lists its blocks that are present, but empty.
pub(super) const EMPTY_BLOCKS: &str = "empty-blocks";
/// The names in [`ContainerSpec::other`] that belong to this module.
pub(super) const NAMES: [&str; 7] =
    [NO_DNS, NO_ENDPOINT, PRIVILEGES, SELINUX, IMAGE_PREFIX, NO_TAG, NETWORK_ORDER];

/// The blocks that a container's spec has. One with content is always present.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ContainerBlocks {
    /// `DNSConfig`.
    pub dns: bool,
    /// `Privileges`.
    pub privileges: bool,
    /// `SELinuxContext`.
    pub selinux_context: bool,
}

/// A block of a mount that can be present although it is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MountBlock {
    /// `VolumeOptions`.
    Volume,
    /// `DriverConfig` in `VolumeOptions`.
    Driver,
    /// `TmpfsOptions`.
    Tmpfs,
}

impl MountBlock {
    fn name(self) -> &'static str {
        match self {
            MountBlock::Volume => "volume",
            MountBlock::Driver => "driver",
            MountBlock::Tmpfs => "tmpfs",
        }
    }
}

impl MountOptions {
    /// Notes that a block is present, but empty.
    #[doc(hidden)]
    pub fn add_empty_block(&mut self, block: MountBlock) {
        *self.other.entry(EMPTY_BLOCKS.to_owned()).or_default() += &format!("{},", block.name());
    }

    pub(crate) fn has_empty_block(&self, block: MountBlock) -> bool {
        self.other.get(EMPTY_BLOCKS).is_some_and(|names| names.split(',').any(|name| name == block.name()))
    }
}

impl ServiceSpec {
    /// Keeps the form of a request: these blocks of its container, whether it has an endpoint, the spelling of its
    /// image, and the order of its networks.
    #[doc(hidden)]
    pub fn keep_form(&mut self, blocks: ContainerBlocks) {
        let container = &mut Arc::make_mut(&mut self.task).container;
        let usual = ContainerBlocks::with_content(container);
        let image = ImageReference::parse(&container.image);
        let prefix =
            image.and_then(|image| container.image.strip_suffix(&image.to_string())).unwrap_or_default();
        let switches = [
            (NO_DNS, !blocks.dns),
            (NO_ENDPOINT, self.endpoint.is_none()),
            (PRIVILEGES, blocks.privileges && !usual.privileges),
            (SELINUX, blocks.selinux_context && !usual.selinux_context),
            (NO_TAG, image.is_some_and(|image| image != image.tagged())),
            (NETWORK_ORDER, true),
        ];
        let switches = switches.into_iter().filter(|(_, is_on)| *is_on).map(|(name, _)| (name, "true"));
        let options = switches.chain([(IMAGE_PREFIX, prefix)]).filter(|(_, value)| !value.is_empty());
        let options: Labels = options.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        container.other.extend(options);
    }
}

impl ContainerBlocks {
    pub(crate) fn of(container: &ContainerSpec) -> Self {
        let (usual, has) =
            (ContainerBlocks::with_content(container), |name| container.other.contains_key(name));
        ContainerBlocks {
            dns: usual.dns || !has(NO_DNS),
            privileges: usual.privileges || has(PRIVILEGES),
            selinux_context: usual.selinux_context || has(SELINUX),
        }
    }

    fn with_content(container: &ContainerSpec) -> Self {
        ContainerBlocks {
            dns: container.dns != super::DnsConfig::default(),
            privileges: super::options::has_privileges(container),
            selinux_context: super::options::has_selinux_context(container),
        }
    }
}

impl ContainerSpec {
    /// The image as it was sent, with the digest that the client or an engine has added.
    pub(crate) fn image_as_sent(&self) -> String {
        let (mut image, (prefix, lacks_tag)) = (pinned_image(self), self.image_spelling());
        if lacks_tag && let Some(name) = image.strip_suffix(":latest") {
            image.truncate(name.len());
        }
        image.insert_str(0, prefix);
        image
    }

    /// What was sent before the short form of the image, such as `docker.io/library/`, and whether its tag was left out.
    pub(super) fn image_spelling(&self) -> (&str, bool) {
        (self.other.get(IMAGE_PREFIX).map_or("", String::as_str), self.other.contains_key(NO_TAG))
    }

    /// Forgets how the image was spelled. Docker's client sends its short form with a tag.
    pub(crate) fn forget_image_spelling(&mut self) {
        self.other.retain(|name, _| name != IMAGE_PREFIX && name != NO_TAG);
    }

    /// True once if the networks of its service have to stay in the order in which they were sent.
    pub(crate) fn take_network_order(&mut self) -> bool {
        self.other.remove(NETWORK_ORDER).is_some()
    }

    /// True if its blocks are known to differ from those of `docker service create`.
    pub(super) fn has_own_blocks(&self) -> bool {
        [NO_DNS, PRIVILEGES].into_iter().any(|name| self.other.contains_key(name))
    }
}
