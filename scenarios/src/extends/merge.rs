//! Merges the tree of a scenario with those of its bases.
use std::collections::VecDeque;
use std::path::Path;

use sim_core::kernel::{SimDuration, SortedMap};

use super::normalized;
use crate::bases::WrittenIndices;
use crate::units;
use crate::yaml::{Spanned, YamlEntries, YamlNode, YamlPosition, YamlValue};

const TIMELINE: &str = "timeline";
/// The keys that describe one file, and that another file does not inherit.
const OWN_KEYS: [&str; 3] = ["name", "about", "counterexample"];
/// The actions of the timeline that can name files.
const ACTIONS_WITH_FILES: [&str; 3] = ["docker", "script", "traffic"];

/// The tree of one file.
pub(super) struct Layer {
    pub(super) root: YamlNode,
    /// Its folder, as seen from that of the scenario. Empty if that is the same.
    pub(super) folder: String,
}

/// One tree for a scenario and the bases that follow it in `layers`. `name` is its name unless it states one.
pub(super) fn merged(layers: Vec<Layer>, name: &str) -> (YamlNode, WrittenIndices) {
    let mut entries = YamlEntries::new();
    let mut at = YamlPosition::default();
    // The first byte of an item tells it from all others.
    let mut indices = SortedMap::new();
    for Layer { root, folder } in layers.into_iter().rev() {
        let YamlValue::Table(mut own) = root.value else {
            unreachable!("each file was checked to have keys")
        };
        own.retain(|(key, node)| key.value != super::KEY && !matches!(node.value, YamlValue::Empty));
        for (key, node) in &mut own {
            detach(&key.value, node, &folder);
            for (index, item) in items(node).iter().enumerate() {
                indices.insert(item.at.bytes.0, index);
            }
        }

        entries.retain(|(key, _)| !OWN_KEYS.contains(&key.value.as_str()));
        merge_tables(&mut entries, own, true);
        at = root.at;
    }

    if entries.iter().all(|(key, _)| key.value != "name") {
        entries.push(text_entry("name", name.to_owned(), at));
    }
    entries.sort_by_key(|(key, _)| !OWN_KEYS.contains(&key.value.as_str()));

    let mut written = WrittenIndices::new();
    for (key, node) in &entries {
        written.insert(key.value.clone(), items(node).iter().map(|item| indices[&item.at.bytes.0]).collect());
    }
    (Spanned { value: YamlValue::Table(entries), at }, written)
}

/// Puts the entries of a table over those of its base.
fn merge_tables(base: &mut YamlEntries, own: YamlEntries, is_top_level: bool) {
    let places: SortedMap<String, usize> =
        base.iter().enumerate().map(|(index, (key, _))| (key.value.clone(), index)).collect();
    for (key, mut node) in own {
        let Some(&place) = places.get(&key.value) else {
            base.push((key, node));
            continue;
        };
        node.value = match (std::mem::take(&mut base[place].1.value), node.value) {
            (YamlValue::Table(mut inherited), YamlValue::Table(own)) => {
                merge_tables(&mut inherited, own, false);
                YamlValue::Table(inherited)
            }
            (YamlValue::List(inherited), YamlValue::List(own)) if is_top_level && key.value == TIMELINE => {
                YamlValue::List(interleaved(inherited, own))
            }
            (YamlValue::List(mut inherited), YamlValue::List(own)) if is_top_level => {
                inherited.extend(own);
                YamlValue::List(inherited)
            }
            (_, own) => own,
        };
        base[place] = (key, node);
    }
}

/// Two timelines in order of time. Each keeps its own order, so that a mistake in that is still found. At the same time, the base
/// comes first.
fn interleaved(base: Vec<YamlNode>, own: Vec<YamlNode>) -> Vec<YamlNode> {
    let mut base = VecDeque::from(base);
    let mut all = Vec::new();
    for entry in own {
        // An entry whose time depends on a parameter may stand anywhere.
        let time = fixed_time(&entry);
        while let Some(earlier) = base.pop_front_if(|inherited| fixed_time(inherited) <= time) {
            all.push(earlier);
        }
        all.push(entry);
    }
    all.extend(base);
    all
}

fn fixed_time(entry: &YamlNode) -> Option<SimDuration> {
    units::duration(entry.get("at")?.value.text()).ok()
}

/// Makes a top-level value mean the same outside of its file: times count from the start, and paths begin at the scenario.
fn detach(key: &str, node: &mut YamlNode, folder: &str) {
    let from_scenario = |path: &str| normalized(&Path::new(folder).join(path));
    if let ("files", YamlValue::Table(files)) = (key, &mut node.value) {
        for (path, _) in files {
            path.value = from_scenario(&path.value);
        }
    }

    let (TIMELINE, YamlValue::List(timeline)) = (key, &mut node.value) else { return };
    let mut before = "0s".to_owned();
    for entry in timeline {
        let written_folder = entry.get("folder").map_or("", |node| node.value.text()).to_owned();
        let has_files = ACTIONS_WITH_FILES.iter().any(|action| entry.get(action).is_some());
        let YamlValue::Table(keys) = &mut entry.value else { continue };
        if has_files && !folder.is_empty() {
            keys.retain(|(key, _)| key.value != "folder");
            keys.push(text_entry("folder", from_scenario(&written_folder), entry.at));
        }

        let at = keys.iter_mut().find(|(key, _)| key.value == "at").map(|(_, at)| &mut at.value);
        let Some(YamlValue::Text(at)) = at else { continue };
        // Durations add up when they are joined, also if one is a parameter. A wrong one stays for its error.
        if let Some(span) =
            at.strip_prefix('+').filter(|span| span.contains("${") || units::duration(span).is_ok())
        {
            let joined = format!("{before}{span}");
            *at = units::duration(&joined).map_or(joined, |sum| sum.to_string());
        }
        before.clone_from(at);
    }
}

fn items(node: &YamlNode) -> &[YamlNode] {
    if let YamlValue::List(items) = &node.value { items } else { &[] }
}

fn text_entry(key: &str, text: String, at: YamlPosition) -> (Spanned<String>, YamlNode) {
    (Spanned { value: key.to_owned(), at }, Spanned { value: YamlValue::Text(text), at })
}
