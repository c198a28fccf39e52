//! An edit as a unified diff that `git apply` and `patch -p1` take, without lines that may contain a secret.
use std::ops::Range;

use scenarios::edit::editor::{Splice, apply};
use sim_core::kernel::SortIndirect;

use super::document::StackDocument;

/// The most lines around a change.
const CONTEXT: usize = 2;

/// Lines of a file, counted from 0, and what replaces them.
struct Change {
    old: Range<usize>,
    new: Vec<String>,
}

/// None if a changed line may not be shown, or the line after it: both programs take a hunk without one for the end of the
/// file.
pub(super) fn unified(document: &StackDocument<'_>, splices: &[&Splice]) -> Option<String> {
    let changes = changes(document, splices)?;
    let may_show = |mut lines: Range<usize>| lines.all(|line| document.may_show(line));
    let is_close = |first: &Change, second: &Change| {
        second.old.start - first.old.end <= 2 * CONTEXT && may_show(first.old.end..second.old.start)
    };
    let name = stacks::paths::path_text(document.name.as_ref());
    let name = name.trim_start_matches("./").trim_start_matches('/');
    let tab = if name.contains(' ') { "\t" } else { "" };
    let mut diff = format!("--- a/{name}{tab}\n+++ b/{name}{tab}\n");
    let mut done = 0;
    let mut removed = 0;
    let mut added = 0;
    for hunk in changes.chunk_by(is_close) {
        let start = hunk.first()?.old.start;
        let end = hunk.last()?.old.end;
        let after =
            (end..document.line_count()).take(CONTEXT).take_while(|line| document.may_show(*line)).count();
        let is_last = end + after == document.line_count();
        if after == 0 && !is_last || !may_show(start..end) {
            return None;
        }
        // `patch` also takes a hunk with more lines before than after for the end of the file.
        let before = (done..start).rev().take(if is_last { CONTEXT } else { after });
        let first = start - before.take_while(|line| document.may_show(*line)).count();
        let mut body = String::new();
        let mut at = first;
        let old_count = end + after - first;
        let new_first = first + added - removed;
        for change in hunk {
            (at..change.old.start).for_each(|line| push(&mut body, ' ', document.line(line)));
            change.old.clone().for_each(|line| push(&mut body, '-', document.line(line)));
            change.new.iter().for_each(|line| push(&mut body, '+', line));
            at = change.old.end;
            removed += change.old.len();
            added += change.new.len();
        }
        done = end + after;
        (end..done).for_each(|line| push(&mut body, ' ', document.line(line)));
        let new_count = done + added - removed - new_first;
        if old_count == 0 {
            return None;
        }
        diff.push_str(&format!("@@ -{},{old_count} +{},{new_count} @@\n{body}", first + 1, new_first + 1));
    }
    Some(diff)
}

fn push(body: &mut String, sign: char, line: &str) {
    body.push(sign);
    body.push_str(line);
    if !line.ends_with('\n') {
        body.push_str("\n\\ No newline at end of file\n");
    }
}

/// The lines that splices change, in their order.
fn changes(document: &StackDocument<'_>, splices: &[&Splice]) -> Option<Vec<Change>> {
    let mut sorted = splices.to_vec();
    sorted.sort_indirect_by_key(|splice| splice.range.start);
    let line = |byte: usize| document.line_of(byte);
    let mut changes = Vec::new();
    for group in sorted.chunk_by(|first, second| line(first.range.end) == line(second.range.start)) {
        let mut old = line(group.first()?.range.start)..line(group.last()?.range.end) + 1;
        let start = document.line_start(old.start);
        let edited = apply(&document.text[start..document.line_start(old.end)], start, group)?;
        let mut new: Vec<String> = edited.split_inclusive('\n').map(str::to_owned).collect();
        if new.first().is_some_and(|first| first == document.line(old.start)) {
            new.remove(0);
            old.start += 1;
        } else if new.last().is_some_and(|last| last == document.line(old.end - 1)) {
            new.pop();
            old.end -= 1;
        }
        changes.push(Change { old, new });
    }
    Some(changes)
}
