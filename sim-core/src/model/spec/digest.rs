//! Image digests. Contents are not simulated, so a digest follows from the reference and from the number of pushes to
//! its tag.
use super::ContainerSpec;
use crate::kernel::Digest;
use crate::model::image::ImageReference;

impl ContainerSpec {
    /// Splits an image with a digest into its tag and [`ContainerSpec::digest`], if the registry has had that digest
    /// under the tag. `pushes` gives the number of pushes to a tag so far. Any other digest stays in the image.
    pub(crate) fn recognize_digest(&mut self, pushes: &dyn Fn(&str) -> u32) {
        let Some(pinned) = ImageReference::parse(&self.image).filter(|image| image.has_digest()) else {
            return;
        };
        if pinned.without_digest().has_digest() {
            return;
        }
        let (tagged, pinned) = (pinned.without_digest().to_string(), pinned.to_string());
        if let Some(push) = (0..=pushes(&tagged)).rev().find(|push| with_digest(&tagged, *push) == pinned) {
            (self.image, self.digest) = (tagged, Some(push));
        }
    }
}

/// The image of a container with the digest that the client or an engine has added to it.
pub(crate) fn pinned_image(container: &ContainerSpec) -> String {
    container.digest.map_or(container.image.clone(), |pushes| with_digest(&container.image, pushes))
}

/// An image with its digest after this many pushes to its tag. An image that has a digest keeps it.
#[must_use]
pub fn with_digest(image: &str, pushes: u32) -> String {
    match ImageReference::parse(image).filter(|reference| !reference.has_digest()) {
        Some(reference) => {
            let tagged = reference.tagged();
            let pushes = (pushes > 0).then_some(u64::from(pushes));
            format!("{tagged}@sha256:{}", hex_id(0, &tagged.whole(), pushes.as_slice()))
        }
        None => image.to_owned(),
    }
}

/// An id of 64 hexadecimal digits, as engines generate for containers and local networks.
pub(crate) fn hex_id(seed: u64, kind: &str, of: &[u64]) -> String {
    let part = |number: u64| {
        let mut digest = Digest::new();
        digest.u64(seed);
        digest.text(kind);
        of.iter().for_each(|part| digest.u64(*part));
        digest.u64(number);
        format!("{:016x}", digest.finish())
    };
    (0..4).map(part).collect()
}
