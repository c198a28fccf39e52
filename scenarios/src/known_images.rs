//! Images that many stacks use, such as PostgreSQL and Traefik: their ports, their data, and a usual time to start.
//!
//! They apply wherever their name appears, and an entry of `images` takes one with `like: postgres`. The data is
//! in `known_images/images.yaml`, which is parsed when it is first needed.
mod automatic;
mod fit;
mod like;
mod stack;

use std::sync::LazyLock;

use serde_json::Value;
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::ContainerSpec;
use sim_core::model::image::ImageReference;

pub use self::automatic::remove;
pub(crate) use self::automatic::{Fitting, is_proxy};
pub use self::fit::last_check;
pub(crate) use self::like::expand;
pub use self::stack::{ImagesFile, describe, entries_for, sentence};
pub use crate::specs::services_of;
use crate::{edit, units};

/// Registries that have the images of Docker Hub under their own names.
const MIRRORS: [&str; 4] =
    ["registry-1.docker.io/", "registry.hub.docker.com/", "mirror.gcr.io/", "public.ecr.aws/docker/"];

static ALL: LazyLock<Vec<KnownImage>> = LazyLock::new(|| {
    let Some(Value::Object(entries)) = edit::value(include_str!("known_images/images.yaml")) else {
        unreachable!("the file of known images is a table")
    };
    entries.into_iter().map(|(name, entry)| KnownImage { name, entry }).collect()
});

static BY_REPOSITORY: LazyLock<SortedMap<&str, &KnownImage>> = LazyLock::new(|| {
    let mut images = SortedMap::new();
    for image in all() {
        for repository in image.repositories() {
            images.entry(repository).or_insert(image);
        }
    }
    images
});

/// An image whose behaviour is built in.
#[derive(Debug)]
pub struct KnownImage {
    name: String,
    entry: Value,
}

/// All known images.
#[must_use]
pub fn all() -> &'static [KnownImage] {
    &ALL
}

/// The known image that a reference stands for, whatever its tag and digest. An image of the same name in another registry
/// or namespace, such as `bitnami/postgresql` or `registry.example.com/postgres`, is another image.
#[must_use]
pub fn of_reference(reference: &str) -> Option<&'static KnownImage> {
    let name = ImageReference::parse(reference)?.name().to_string();
    let name = MIRRORS.into_iter().find_map(|mirror| name.strip_prefix(mirror)).unwrap_or(&name);
    // A cache of Docker Hub keeps the official images under `library`.
    let name = name
        .rsplit_once("library/")
        .filter(|(above, _)| above.is_empty() || above.ends_with('/'))
        .map_or(name, |(_, name)| name);
    BY_REPOSITORY.get(name).copied()
}

impl KnownImage {
    /// Its name after `like`.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The repositories that are this image.
    pub fn repositories(&self) -> impl Iterator<Item = &str> {
        let listed = &self.entry["names"];
        texts(listed).chain(listed.is_null().then_some(self.name()))
    }

    /// The addresses of the pages that its description rests on.
    pub fn sources(&self) -> impl Iterator<Item = &str> {
        texts(&self.entry["sources"])
    }

    /// The values that a key of its `data` has in any variant: the programs of `commands`, or the `variable` that moves it.
    pub fn data_values<'a>(&'a self, key: &'a str) -> impl Iterator<Item = &'a str> {
        let variants = self.entry["variants"].as_array().into_iter().flatten();
        let values =
            std::iter::once(&self.entry).chain(variants).map(move |variant| &variant["image"]["data"][key]);
        values.flat_map(|value| texts(value).chain(value.as_str()))
    }

    /// A shell command for a health check of the image with this reference. None if it has no tool for one, or a check of
    /// its own.
    #[must_use]
    pub fn health_check(&self, reference: &str) -> Option<&str> {
        self.value_for_tag(reference, "check").as_str()
    }

    /// True if the image with this reference is known not to have a program.
    #[must_use]
    pub fn lacks(&self, reference: &str, program: &str) -> bool {
        texts(self.value_for_tag(reference, "lacks")).any(|lacking| lacking == program)
    }

    /// The environment variables of which it needs one to start without data. Each may also end in `_FILE`.
    pub fn required_variables(&self) -> impl Iterator<Item = &str> {
        texts(&self.entry["requires"])
    }

    /// True if it is mostly used for data that may be lost.
    #[must_use]
    pub fn is_cache(&self) -> bool {
        self.entry["used_as"] == "cache"
    }

    /// The key `health` of its entry, if the image has a health check of its own.
    #[must_use]
    pub fn own_health_check(&self) -> Option<&Value> {
        self.entry["image"].get("health")
    }

    /// True if the image is mostly used as a cache, and this container does not ask for an append-only file.
    #[must_use]
    pub fn is_cache_in(&self, container: &ContainerSpec) -> bool {
        let words = container.command.iter().chain(&container.args).flat_map(|word| word.split_whitespace());
        let value = words.skip_while(|word| *word != "--appendonly").nth(1);
        self.is_cache()
            && value.is_none_or(|value| value.trim_matches(['"', '\'']).eq_ignore_ascii_case("no"))
    }

    /// The bytes of memory that the image with this reference is assumed to need with its default settings.
    #[must_use]
    pub fn least_memory(&self, reference: &str) -> Option<i64> {
        Some(self.value_for_tag(reference, "least_mib").as_str()?.parse::<i64>().ok()? << 20)
    }

    /// The time that it is assumed to need until it listens.
    #[must_use]
    pub fn time_to_start(&self) -> Option<SimDuration> {
        units::duration(self.entry["image"]["server"]["listens_after"].as_str()?).ok()
    }

    /// The value of a top-level key of the entry, or that of the last variant that applies to the reference's tag and has the key.
    fn value_for_tag(&self, reference: &str, key: &str) -> &Value {
        let variants = self.variants(&fit::Usage { tag: tag_of(reference), is_version: true, services: &[] });
        variants.into_iter().rev().find_map(|variant| variant.get(key)).unwrap_or(&self.entry[key])
    }
}

/// The texts of a list.
fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// The tag of a reference; empty if it has none.
#[must_use]
pub fn tag_of(reference: &str) -> &str {
    let tagged = reference.split('@').next().unwrap_or_default();
    tagged[sim_core::model::setup::image_name(tagged).len()..].trim_start_matches(':')
}
