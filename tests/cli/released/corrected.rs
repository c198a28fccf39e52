//! Compares what has changed in the files of a release with the list of corrections, `corrected.txt`.
use std::collections::BTreeSet;

/// Requires that `changes` are exactly those that are listed for the file or folder `scope`. All paths are relative to
/// `tests/compat`, and a change is `FILE hash` or `FILE:LINE`.
pub(crate) fn assert_listed(scope: &str, changes: &BTreeSet<String>, details: &str) {
    let text = include_str!("../../compat/corrected.txt");
    let (mut listed, mut has_correction) = (BTreeSet::new(), false);
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        match line.strip_prefix("  ") {
            Some(change) => {
                assert!(has_correction, "corrected.txt names no correction for {change}");
                listed.extend(change.starts_with(scope).then(|| change.to_owned()));
            }
            None => has_correction = !line.is_empty(),
        }
    }
    let lines = |first: &BTreeSet<String>, second: &BTreeSet<String>| -> String {
        first.difference(second).map(|change| format!("  {change}\n")).collect()
    };
    assert!(
        *changes == listed,
        "{details}\nchanged, but not listed in tests/compat/corrected.txt:\n{}listed, but not changed:\n{}",
        lines(changes, &listed),
        lines(&listed, changes)
    );
}
