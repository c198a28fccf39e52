//! Finds the entries of `--images` that miss an image of the stack by a mistake in its name.
//!
//! One file may describe the images of many stacks, so an entry is not suspicious merely because no service uses it.
use std::collections::BTreeSet;

use scenarios::known_images::ImagesFile;
use scenarios::suggest;
use sim_core::model::setup::image_name;

/// Each unused entry that resembles an image without an entry, together with that image. Tags are ignored.
pub(super) fn misspelt_images(file: &ImagesFile, used: &[String]) -> Vec<(String, String)> {
    let entries = file.entries();
    let described: BTreeSet<&str> = entries.keys().map(|reference| image_name(reference)).collect();
    let used: BTreeSet<&str> = used.iter().map(|reference| image_name(reference)).collect();
    let undescribed: Vec<&str> = used.difference(&described).copied().collect();
    let mut misspelt = Vec::new();
    for entry in described.difference(&used) {
        let in_other_registry = || undescribed.iter().copied().find(|image| differs_by_prefix(entry, image));
        if let Some(image) = suggest::closest(entry, &undescribed).or_else(in_other_registry) {
            misspelt.push(((*entry).to_owned(), image.to_owned()));
        }
    }
    misspelt
}

/// True for `shop/api` and `localhost:5000/shop/api`, in either order.
fn differs_by_prefix(left: &str, right: &str) -> bool {
    let extends =
        |long: &str, short: &str| long.strip_suffix(short).is_some_and(|prefix| prefix.ends_with('/'));
    extends(left, right) || extends(right, left)
}
