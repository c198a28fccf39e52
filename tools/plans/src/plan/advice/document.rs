//! A stack file that is being edited, and which of its lines may be shown.
use std::ops::Deref;

use dumps::secrets::may_be_shown;
use scenarios::edit::document::{Document, ROOT};
use sim_core::kernel::SortedSet;
use stacks::StackFile;
use stacks::syntax::Form;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// A stack file that the stack reader has accepted. It dereferences to its text and syntax tree.
pub(super) struct StackDocument<'a> {
    pub(super) name: &'a str,
    document: Document<'a>,
    /// The lines, counted from 0, with a value that may be secret.
    secret_lines: SortedSet<usize>,
}

impl<'a> Deref for StackDocument<'a> {
    type Target = Document<'a>;

    fn deref(&self) -> &Document<'a> {
        &self.document
    }
}

impl<'a> StackDocument<'a> {
    /// None if the file is not YAML in UTF-8 with lines as `patch` counts them.
    pub(super) fn of(file: &'a StackFile) -> Option<Self> {
        let text = str::from_utf8(&file.contents).ok()?;
        if text.replace("\r\n", "").contains(['\r', '\u{85}', '\u{2028}', '\u{2029}']) {
            return None;
        }
        let document = StackDocument {
            name: &file.name,
            document: Document::of_stack(text)?,
            secret_lines: SortedSet::new(),
        };
        let mut secret_lines = SortedSet::new();
        document.find_secrets(ROOT, &mut Vec::new(), &mut secret_lines);
        // Further documents are not read.
        let unread = document.line_of(document.end(ROOT)?) + 1..document.line_count();
        secret_lines.extend(unread.filter(|line| !document.line(*line).trim().is_empty()));
        Some(StackDocument { secret_lines, ..document })
    }

    /// Adds the lines with values that may be secret in and below `node` to `lines`. `keys` is the path to that node.
    fn find_secrets<'b>(&'b self, node: usize, keys: &mut Vec<&'b str>, lines: &mut SortedSet<usize>) {
        let hide = |node: usize, lines: &mut SortedSet<usize>| {
            let start = self.line_of(self.head(node).start);
            lines.extend(self.end(node).into_iter().flat_map(|end| start..=self.line_of(end)));
        };
        match self.form(node) {
            Form::Scalar { .. } if !may_be_shown(keys) => hide(node, lines),
            Form::Scalar { .. } | Form::Alias(_) => {}
            Form::List(items) => items.iter().for_each(|item| self.find_secrets(*item, keys, lines)),
            Form::Map(entries) => {
                for (key, value) in entries {
                    let name = self.scalar(*key).unwrap_or_default();
                    // `{PASSWORD=secret}` is a key.
                    if name.contains(['=', ' ', ':']) {
                        hide(*key, lines);
                    }
                    keys.push(name);
                    self.find_secrets(*value, keys, lines);
                    keys.pop();
                }
            }
        }
    }

    /// True if a line has neither a value that may be secret, nor a comment that may once have been one.
    pub(super) fn may_show(&self, line: usize) -> bool {
        let is_remark = |(before, comment): (&str, &str)| {
            !before.trim_start_matches(BYTE_ORDER_MARK).trim().is_empty() && !comment.contains(['=', ':'])
        };
        !self.secret_lines.contains(&line) && self.line(line).split_once('#').is_none_or(is_remark)
    }
}
