//! Recognizes files that another program must turn into a stack file, so that no help says to break them.
use crate::error::{ErrorDetail, ErrorKind, Help, StackError};

/// The end of each such help.
pub(crate) const RENDER: &str = "render it first; `--render COMMAND` does that";

/// How the statements of Jinja, Go templates, ERB and Terraform begin.
const STATEMENTS: [&str; 5] = ["{%", "{#", "{{", "<%", "%{"];

/// An error with other help, if it comes from the syntax of a template or an overlay.
pub(crate) fn explain<'a>(
    mut error: StackError,
    content_of: impl Fn(&str) -> Option<&'a [u8]>,
) -> StackError {
    let place = error.at.as_ref().and_then(|at| Some((at.line, content_of(&at.file)?)));
    if let Some((number, content)) = place.filter(|_| !matches!(error.detail, Some(ErrorDetail::Limit(_)))) {
        let text = String::from_utf8_lossy(content);
        let lines = text.lines().take(number).map(str::trim);
        let lines: Vec<&str> = lines.filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
        // A parser may only stumble in the next line.
        let mut near = lines.iter().rev().take(if error.kind == ErrorKind::Yaml { 2 } else { 1 });
        let what = if near
            .any(|line| STATEMENTS.iter().any(|start| line.starts_with(start)) || line.contains("{% "))
        {
            Some("a template")
        } else {
            lines
                .last()
                .is_some_and(|line| has_operator(line))
                .then_some("an overlay for a tool such as spruce")
        };
        if let Some(what) = what {
            let help = Help::new("template", "", format!("this file is {what}: {RENDER}"));
            error.help = help.text;
            error.hint = help.hint;
        }
    }
    error
}

/// True for `- (( append ))` and `key: (( grab other ))`.
fn has_operator(line: &str) -> bool {
    line.split_once("((").is_some_and(|(before, after)| {
        before.trim_end_matches([' ', '"', '\'']).ends_with(['-', ':', '[']) && after.contains("))")
    })
}
