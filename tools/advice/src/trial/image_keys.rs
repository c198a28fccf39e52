//! The keys under `images` that a scenario needs to repeat a trial in which a program behaves differently.

use sim_core::kernel::SortedMap;
use sim_core::model::HostId;
use sim_core::model::setup::{OnStop, Setup};

use crate::draft::Draft;

/// The changed keys in parentheses, with the images named if they differ. Empty if no program has changed.
pub(super) fn describe(original: &Setup, draft: &Draft) -> String {
    let mut by_image = SortedMap::new();
    for image in draft.image_references() {
        let keys = changed_keys(&image, original, &draft.setup).join(", ");
        by_image.insert(image, keys);
    }
    let Some(first) = by_image.values().find(|keys| !keys.is_empty()) else { return String::new() };
    if by_image.values().all(|keys| keys == first) {
        return format!(" (image keys {first})");
    }
    let changed = by_image.iter().filter(|(_, keys)| !keys.is_empty());
    let parts: Vec<String> = changed.map(|(image, keys)| format!("{keys} for {image}")).collect();
    format!(" (image keys {})", parts.join("; "))
}

fn changed_keys(image: &str, original: &Setup, edited: &Setup) -> Vec<String> {
    let [old, new] = [original, edited].map(|setup| setup.images.profile(image, HostId(0)));
    let mut health = Vec::new();
    if new.health.healthy_after != old.health.healthy_after {
        health.push(format!("after: {}", new.health.healthy_after));
    }
    if new.health.unhealthy_after != old.health.unhealthy_after {
        health.extend(new.health.unhealthy_after.map(|time| format!("until: {time}")));
    }
    if new.health.hangs != old.health.hangs {
        health.push(format!("hangs: {}", new.health.hangs));
    }
    let mut keys = Vec::new();
    if !health.is_empty() {
        keys.push(format!("`health: {{{}}}`", health.join(", ")));
    }
    if new.stop != old.stop {
        keys.push(format!("`stop: {}`", new.stop));
    }
    let on_stop = edited.on_stop_of(image);
    if on_stop != original.on_stop_of(image) || new.ignores_stop != old.ignores_stop {
        keys.push(if on_stop == OnStop::Finish { "`on_stop: finish`" } else { "no `on_stop`" }.to_owned());
    }
    if new.ignores_stop != old.ignores_stop {
        keys.push("no `ignores_stop`".to_owned());
    }
    keys
}
