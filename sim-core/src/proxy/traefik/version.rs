//! The version of Traefik in an image, and which spelling of labels it reads.
use super::keys::Spelling;
use crate::model::image::ImageReference;

/// The version of Traefik, as far as the tag of its image shows it. A tag such as `v3.2` stands for the newest release that
/// begins so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version([u32; 3]);

impl Version {
    /// The first one that reads [`Spelling::Swarm`], and in which [`Spelling::Docker`] is deprecated.
    pub const SWARM_LABELS: Version = Version([3, 2, 2]);

    /// None unless the image is Traefik's own and its tag shows a release.
    #[must_use]
    pub fn of(image: &str) -> Option<Self> {
        let image = ImageReference::parse(image)?;
        let (repository, tag) = (format!("/{}", image.repository()), image.version());
        let is_own = repository.ends_with("/library/traefik") || repository == "/traefik/traefik";
        let mut numbers = tag.strip_prefix('v').unwrap_or(tag).split(['-', '_']).next()?.split('.');
        let mut next = || numbers.next().and_then(|number| number.parse().ok());
        let version = Version([next()?, next().unwrap_or(u32::MAX), next().unwrap_or(u32::MAX)]);
        (is_own && !tag.contains("beta")).then_some(version)
    }

    pub(super) fn major(self) -> u32 {
        self.0[0]
    }

    /// True if the tables of flags and labels were checked against its series. A later one may have any other.
    pub(super) fn is_in_tables(self) -> bool {
        self <= Version([3, 8, u32::MAX])
    }

    /// True if it knows the labels with a spelling.
    #[must_use]
    pub fn reads(self, spelling: Spelling) -> bool {
        spelling == Spelling::Docker || self >= Version::SWARM_LABELS
    }
}

impl std::fmt::Display for Version {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let numbers = self.0.iter().filter(|number| **number != u32::MAX).map(u32::to_string);
        f.write_str(&numbers.collect::<Vec<_>>().join("."))
    }
}
