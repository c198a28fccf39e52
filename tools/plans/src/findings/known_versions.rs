//! Engines, and pairs of an engine and an image, that are known not to work. `known_versions.tsv` has them with their sources.
use std::cmp::Ordering;

use sim_core::model::setup::image_name;

use super::versions::Version;

const TABLE: &str = include_str!("known_versions.tsv");

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KnownProblem {
    engines: &'static str,
    /// The last part of the name of an image. Empty for a problem of the engine alone.
    image: &'static str,
    versions: &'static str,
    /// What the engine or the image does, as the rest of a sentence.
    pub(crate) effect: &'static str,
    pub(crate) remedy: &'static str,
    /// The address of the report.
    pub(crate) source: &'static str,
}

fn all() -> impl Iterator<Item = KnownProblem> {
    TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(|line| {
        let [engines, image, versions, effect, remedy, source] =
            line.split('\t').collect::<Vec<_>>().try_into().ok()?;
        Some(KnownProblem { engines, image, versions, effect, remedy, source })
    })
}

/// The problem of an engine by itself.
pub(crate) fn of_engine(engine: &str) -> Option<KnownProblem> {
    all().find(|row| row.image.is_empty() && is_within(engine, row.engines))
}

/// The problem of an image that talks to an engine.
pub(crate) fn of_image(reference: &str, engine: &str) -> Option<KnownProblem> {
    let name = image_name(reference).rsplit('/').next().filter(|name| !name.is_empty())?;
    let tag = scenarios::known_images::tag_of(reference);
    all().find(|row| row.image == name && is_within(engine, row.engines) && is_within(tag, row.versions))
}

/// True if a version is certainly in a range. `3.6` is the newest `3.6.x`, so it is not before `3.6.1`.
fn is_within(version: &str, range: &str) -> bool {
    let (first, fixed) = range.split_once("..").unwrap_or_default();
    let Some(version) = Version::of_tag(version) else { return false };
    let order = |bound: &str| Version::of_tag(bound).and_then(|bound| version.compare(&bound));
    (first.is_empty() || order(first).is_some_and(Ordering::is_ge))
        && (fixed.is_empty() || order(fixed) == Some(Ordering::Less))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_is_whole_and_has_a_source() {
        assert_eq!(all().count(), TABLE.lines().filter(|line| !line.starts_with('#')).count());
        assert!(all().all(|row| row.source.starts_with("https://") && row.engines.contains("..")));
    }

    #[test]
    fn only_tags_that_are_certainly_too_old_count() {
        for (tag, is_bad) in [
            ("v3.5", true),
            ("v3.6.0", true),
            ("2.10.7", true),
            ("v3.6", false),
            ("v3", false),
            ("v3.6.1", false),
            ("v2.11", false),
            ("latest", false),
        ] {
            assert_eq!(of_image(&format!("traefik:{tag}"), "29.7.2").is_some(), is_bad, "{tag}");
            assert_eq!(of_image(&format!("traefik:{tag}"), "28.5.1"), None);
        }
        assert_eq!(
            ["28.2.2", "29.6.2", "29.8.0", "28.3.0", "26.1.5+dfsg1", ""]
                .map(|engine| of_engine(engine).is_some()),
            [true, true, false, false, false, false]
        );
    }
}
