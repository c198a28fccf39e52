//! A property that differs from image to image, and which entry of it applies to a reference.
use std::borrow::Cow;
use std::collections::BTreeMap;

use super::image_name;
use crate::model::image::ImageReference;

/// What docker leaves out of the short form of a reference.
const DEFAULT_PREFIXES: [&str; 3] = ["docker.io/", "index.docker.io/", "library/"];

/// A reference as the key of an entry, in docker's short form: `nginx:1.27` for `docker.io/library/nginx:1.27`.
#[must_use]
pub fn image_key(reference: &str) -> Cow<'_, str> {
    if DEFAULT_PREFIXES.iter().any(|prefix| reference.starts_with(prefix))
        && let Some(parsed) = ImageReference::parse(reference)
    {
        return parsed.to_string().into();
    }
    reference.into()
}

/// The most specific entry for a reference: that of its digest, else of its tag, else of its name. `get` looks up one key.
pub fn find_by_image<T>(reference: &str, get: impl Fn(&str) -> Option<T>) -> Option<T> {
    let mut found = None;
    has_image_key(reference, &mut |key| {
        found = get(key);
        found.is_some()
    });
    found
}

/// True if `is_key` accepts one of the keys that apply to a reference. It gets the most specific one first.
pub fn has_image_key(reference: &str, is_key: &mut dyn FnMut(&str) -> bool) -> bool {
    let short = image_key(reference);
    if is_key(&short) || short != reference && is_key(reference) {
        return true;
    }
    let name = image_name(&short);
    match short.split_once('@') {
        Some((tagged, digest)) => is_key(&format!("{name}@{digest}")) || is_key(tagged) || is_key(name),
        None if name == short => is_key(&format!("{name}:latest")),
        None => is_key(name),
    }
}

/// The entry for an image in a map by full reference (`nginx:1.27`) or by name (`nginx`).
pub(crate) fn by_image<'a, T>(entries: &'a BTreeMap<String, T>, reference: &str) -> Option<&'a T> {
    if entries.is_empty() {
        return None;
    }
    find_by_image(reference, |key| entries.get(key))
}
