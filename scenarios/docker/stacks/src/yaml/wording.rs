//! Errors in YAML: the messages of the docker client, the line that it names, and how to fix the usual mistakes.
use super::cursor::Mark;
use crate::error::Help;
use crate::source::{Fault, Position};

/// An error at a character, with the position at which its context began.
pub(super) fn scanner_fault(text: &str, problem: &str, start: Mark, at: Mark) -> Fault {
    fault(text, problem, named_line(start, at).map(|line| line + 1), start, at)
}

/// An error at a token. Here the client counts lines from zero.
pub(super) fn parser_fault(text: &str, problem: &str, start: Mark, at: Mark) -> Fault {
    fault(text, problem, named_line(start, at), start, at)
}

/// The client names the line of the beginning, unless that is the first.
fn named_line(start: Mark, at: Mark) -> Option<usize> {
    [start.line, at.line].into_iter().find(|line| *line > 0)
}

fn fault(text: &str, problem: &str, line: Option<usize>, start: Mark, at: Mark) -> Fault {
    // What is not closed is shown where it opens.
    let at = if at.byte == text.len() { start } else { at };
    let at = position(at, at);
    let place = line.map(|line| format!("line {line}: ")).unwrap_or_default();
    super::fault(at, &format!("{place}{problem}"), help(problem, text, at))
}

pub(super) fn position(start: Mark, end: Mark) -> Position {
    Position { line: start.line + 1, column: start.column + 1, bytes: (start.byte, end.byte) }
}

fn help(problem: &str, text: &str, at: Position) -> Help {
    let line = text.lines().nth(at.line - 1).unwrap_or_default();
    let indentation = &line[..line.len() - line.trim_start().len()];
    let (kind, text) = match problem {
        _ if line.trim_start().starts_with("```") => {
            ("fence", "this is a Markdown code fence: remove it, and the other one")
        }
        _ if indentation.contains('\t') => ("tab", "indent with spaces, not with tabs"),
        "did not find expected key" | "did not find expected '-' indicator" => {
            ("indent", "indent this line like the others of its list or map")
        }
        "mapping values are not allowed in this context" => (
            "colon",
            "write a value with a colon in quotes, and check the indentation of this line and of the one above",
        ),
        "could not find expected ':'" => {
            ("entry", "write `key: value`, or a dash and a space for an item of a list")
        }
        "found unexpected end of stream" => ("open-quote", "close the quote"),
        "did not find expected ',' or ']'" | "did not find expected ',' or '}'" => {
            ("comma", "write a comma between two values, and close the bracket")
        }
        "found character that cannot start any token" => ("quote", "write the value in quotes"),
        _ => return Help::default(),
    };
    Help::new(kind, "", text)
}
