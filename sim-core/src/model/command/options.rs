//! Changes the lists among the container options: capabilities, groups, kernel parameters and ulimits. Each is stored
//! sorted, so that the same values never replace a task.
use super::ListChange;
use crate::kernel::{SortIndirect, SortedSet};
use crate::model::Labels;
use crate::model::spec::{join_list, split_list};

/// Stands for all capabilities.
const ALL: &str = "ALL";
/// Forgets what was added or dropped before.
const RESET: &str = "RESET";

/// Changes the capabilities as docker does. Adding one takes precedence over dropping it. What was dropped before and is
/// added now is in neither list afterwards, and the other way round.
pub(super) fn change_capabilities(options: &mut Labels, add: &[String], drop: &[String]) {
    let mut added = capabilities(list(options, "cap-add"));
    let mut dropped = capabilities(list(options, "cap-drop"));
    let (mut add, mut drop) = (capabilities(add.to_vec()), capabilities(drop.to_vec()));
    if add.remove(RESET) {
        added.clear();
    }
    if drop.remove(RESET) {
        dropped.clear();
    }
    for name in drop.iter().filter(|name| !add.contains(*name)) {
        if !added.remove(name) {
            dropped.insert(name.clone());
        }
    }
    for name in add {
        if !dropped.remove(&name) {
            added.insert(name);
        }
    }
    for (option, names) in [("cap-add", added), ("cap-drop", dropped)] {
        let names = if names.contains(ALL) { vec![ALL.to_owned()] } else { names.iter().cloned().collect() };
        set(options, option, &names);
    }
}

/// Changes one of the other lists. Entries with a value replace those of the same name.
pub(super) fn change_list(options: &mut Labels, option: &str, change: &ListChange) {
    let name = |entry: &str| entry.split_once('=').map_or(entry, |(name, _)| name).to_owned();
    let mut entries = list(options, option);
    if option == "group" {
        entries.extend_from_slice(&change.add);
        entries.retain(|entry| !change.remove.contains(entry));
    } else {
        entries.retain(|entry| !change.remove.iter().any(|removed| name(removed) == name(entry)));
        for added in &change.add {
            entries.retain(|entry| name(entry) != name(added));
            entries.push(added.clone());
        }
    }
    entries.sort_indirect();
    set(options, option, &entries);
}

fn list(options: &Labels, option: &str) -> Vec<String> {
    split_list(options.get(option).map_or("", String::as_str))
}

fn set(options: &mut Labels, option: &str, entries: &[String]) {
    if entries.is_empty() {
        options.remove(option);
    } else {
        options.insert(option.to_owned(), join_list(entries));
    }
}

/// Capabilities with their full names.
fn capabilities(names: Vec<String>) -> SortedSet<String> {
    let full = |name: String| {
        let name = name.trim().to_uppercase();
        let is_full = name == ALL || name == RESET || name.starts_with("CAP_");
        if is_full { name } else { format!("CAP_{name}") }
    };
    names.into_iter().map(full).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(changes: &[(&[&str], &[&str])]) -> Labels {
        let mut options = Labels::new();
        let owned = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        for (add, drop) in changes {
            change_capabilities(&mut options, &owned(add), &owned(drop));
        }
        options
    }

    #[test]
    fn capabilities_return_to_what_they_were() {
        let labels = |pairs: &[(&str, &str)]| {
            pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect::<Labels>()
        };
        assert_eq!(
            after(&[(&["net_admin", "CAP_CHOWN"], &[])]),
            labels(&[("cap-add", "CAP_CHOWN,CAP_NET_ADMIN")])
        );
        assert_eq!(after(&[(&["CHOWN"], &[]), (&[], &["CHOWN"])]), Labels::new());
        assert_eq!(after(&[(&["CHOWN"], &["CHOWN"])]), labels(&[("cap-add", "CAP_CHOWN")]));
        assert_eq!(after(&[(&["ALL", "CHOWN"], &[])]), labels(&[("cap-add", "ALL")]));
        assert_eq!(after(&[(&["CHOWN"], &[]), (&["RESET"], &["KILL"])]), labels(&[("cap-drop", "CAP_KILL")]));
    }

    #[test]
    fn entries_with_a_value_are_replaced_by_name() {
        let mut options = Labels::new();
        let change = |add: &[&str], remove: &[&str]| ListChange {
            add: add.iter().map(|entry| (*entry).to_owned()).collect(),
            remove: remove.iter().map(|entry| (*entry).to_owned()).collect(),
        };
        change_list(&mut options, "ulimit", &change(&["nofile=1", "core=0"], &[]));
        change_list(&mut options, "ulimit", &change(&["nofile=2"], &["core"]));
        assert_eq!(options.get("ulimit").map(String::as_str), Some("nofile=2"));
        change_list(&mut options, "ulimit", &change(&[], &["nofile"]));
        assert!(options.is_empty());
    }
}
