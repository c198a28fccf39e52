//! The commands of the shell as a table, for a terminal that completes lines without asking.
use std::collections::BTreeMap;

use super::commands;
use crate::docker;

/// The commands and flags that can follow each beginning of a line, such as `docker service` or the empty one.
#[must_use]
pub fn grammar() -> BTreeMap<String, Vec<String>> {
    let mut table = BTreeMap::from([(String::new(), commands::names().map(str::to_owned).collect())]);
    let mut paths = vec![vec!["docker".to_owned()]];
    while let Some(path) = paths.pop() {
        let next = docker::next_words(&path[1..]);
        let commands = next.iter().filter(|word| !word.starts_with('-'));
        paths.extend(commands.map(|word| [&path[..], std::slice::from_ref(word)].concat()));
        table.insert(path.join(" "), next);
    }
    table
}
