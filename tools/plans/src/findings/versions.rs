//! The versions that the tags of images stand for.
use std::cmp::Ordering;

use from_stack::words::plain;
use scenarios::known_images::tag_of;
use sim_core::model::Setup;
use sim_core::model::command::ResolveImage;
use sim_core::model::image::ImageReference;
use sim_core::model::setup::image_name;

use super::configured::ConfiguredService;

/// The prefixes of version numbers in tags.
const PREFIXES: [&str; 6] = ["version-", "release-", "RELEASE.", "pg", "v", ""];
/// A single number above this is a build or a date, and says nothing about formats.
const MAJOR_MAX: u64 = 99;

/// The numbers at the beginning of a tag, such as `v3.4.1-alpine`.
pub(super) struct Version {
    pub(super) prefix: &'static str,
    numbers: Vec<u64>,
}

impl Version {
    /// Parses the tag of an image reference. `None` for a name such as `latest`, and for the id of a commit.
    pub(super) fn of(reference: &str) -> Option<Self> {
        Self::of_tag(tag_of(reference))
    }

    /// Parses a tag, or the version of an engine.
    pub(super) fn of_tag(tag: &str) -> Option<Self> {
        let (prefix, rest) =
            PREFIXES.into_iter().find_map(|prefix| Some((prefix, tag.strip_prefix(prefix)?)))?;
        let (digits, after) =
            rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len()));
        let numbers: Vec<u64> = digits.split('.').map_while(|number| number.parse().ok()).collect();
        let is_date = digits.len() == 8 && digits.starts_with("20");
        let is_commit =
            numbers.len() == 1 && (after.starts_with(char::is_alphabetic) || digits.len() > 6 && !is_date);
        (!numbers.is_empty() && !is_commit).then_some(Version { prefix, numbers })
    }

    /// Compares the numbers that both versions have: `3.6` stands for any `3.6.x`. `None` if only one of them is a
    /// date.
    pub(super) fn compare(&self, other: &Version) -> Option<Ordering> {
        let is_date = |version: &Version| version.numbers[0] >= 2000;
        let length = self.numbers.len().min(other.numbers.len());
        (is_date(self) == is_date(other)).then(|| self.numbers[..length].cmp(&other.numbers[..length]))
    }

    pub(super) fn is_new_major_after(&self, old: &Version) -> bool {
        old.numbers[0] < self.numbers[0] && self.numbers[0] <= MAJOR_MAX
    }
}

/// True if two references differ at most in their tags and digests.
pub(super) fn is_same_repository(left: &str, right: &str) -> bool {
    let name = |reference| ImageReference::parse(reference).map(|image| image.name().to_string());
    name(left) == name(right)
}

/// True if the second reference is an older version of the first one.
pub(crate) fn is_downgrade(old: &str, new: &str) -> bool {
    let versions = Version::of(old).zip(Version::of(new)).filter(|_| is_same_repository(old, new));
    versions.is_some_and(|(old, new)| new.compare(&old) == Some(Ordering::Less))
}

/// An image reference as findings print it, without its digest.
pub(crate) fn printable_image(reference: &str) -> String {
    plain(reference.split('@').next().unwrap_or_default())
}

impl<'a> ConfiguredService<'a> {
    /// The old and the new image, if their names or tags are known to differ.
    pub(super) fn images(&self) -> Option<(&'a str, &'a str)> {
        let old = self.old_container()?.image.as_str();
        let new = self.container().image.as_str();
        // Unless images are resolved, docker keeps one that was set by hand.
        let is_kept = self
            .outcomes
            .iter()
            .all(|run| run.after.as_ref().is_some_and(|spec| spec.task.container.image == old))
            && self.context.source.is_some_and(|source| source.deploy.resolve_image != ResolveImage::Always);
        let is_same = is_kept || is_same_repository(old, new) && tag_of(old) == tag_of(new);
        // The registry of both may be unknown.
        let compared = if is_same_repository(old, new) { [tag_of(old), tag_of(new)] } else { [old, new] };
        (!is_same && !compared.iter().any(|text| self.is_unknown(text))).then_some((old, new))
    }

    /// The old and the new version, if the tag of its image changes.
    pub(super) fn versions(&self) -> Option<(Version, Version)> {
        let (old, new) = self.images().filter(|(old, new)| is_same_repository(old, new))?;
        Version::of(old).zip(Version::of(new))
    }

    /// True if it gets an older version of its image.
    pub(super) fn is_downgraded(&self) -> bool {
        self.images().is_some_and(|(old, new)| is_downgrade(old, new))
    }
}

/// True if `image` does not start on data that `writer`, another version of it, has written. `None` if that is not
/// known.
pub(crate) fn refuses_data(setup: &Setup, image: &str, writer: &str) -> Option<bool> {
    let data = setup.data_of(image).filter(|_| image_name(writer) == image_name(image))?;
    Some(!data.reads.allows(data.version_of(image)?, data.version_of(writer.split('@').next()?)?))
}
