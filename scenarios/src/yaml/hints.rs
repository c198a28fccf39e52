//! Hints for the usual mistakes in YAML, which the parser only describes in its own terms.

/// The hint for an error of the parser, by its message, the line that it marks and the line above. Empty if there is
/// none.
pub(crate) fn of_syntax(message: &str, line: &str, above: &str) -> String {
    let has = |parts: &[&str]| parts.iter().any(|part| message.contains(part));
    let line = line.trim();
    let hint = if line.starts_with("```") {
        "this is a Markdown code fence: remove it, and the other one"
    } else if is_foreign_comment(line) {
        "comments begin with `#`"
    } else if has(&["tabs disallowed", "found a tab"]) {
        "YAML does not allow tabs here: indent with spaces"
    } else if has(&["escape character"]) {
        "in double quotes, write `\\\\` for a backslash; in single quotes, it is a plain character"
    } else if has(&["unclosed bracket"]) {
        "add the missing bracket"
    } else if has(&["trailing content after"]) {
        "quotes must surround the whole text; to use them inside it, surround it with the other kind"
    } else if has(&["',' or"]) {
        "add the missing comma or bracket; a text that contains such characters needs quotes"
    } else if lacks_space(line) {
        "put a space after the colon"
    } else if has(&["mapping values"]) && lacks_space(above.trim()) {
        "put a space after the colon in the line above"
    } else if has(&[
        "mapping values",
        "anchor",
        "block sequence entries",
        "block scalar",
        "unexpected character",
    ]) {
        "if this is a text, put it in quotes"
    } else if has(&["simple key", "expected key", "expected '-'", "invalid indentation"]) {
        "if this line continues a text, indent it further than the key; otherwise align it with the lines above"
    } else {
        ""
    };
    hint.to_owned()
}

/// The hint for a text where a table or a list should be. `is_key` knows what can stand before a colon: `web:8080` may be
/// an address.
pub(crate) fn of_text(text: &str, is_key: impl Fn(&str) -> bool) -> &'static str {
    let key = text.split(':').next().unwrap_or_default();
    match text {
        _ if is_foreign_comment(text) => "comments begin with `#`",
        _ if lacks_space(text) && is_key(key) => "put a space after the colon",
        _ => "",
    }
}

fn is_foreign_comment(line: &str) -> bool {
    line.starts_with("//") || line.starts_with("/*")
}

/// True for `key:value`, which YAML reads as one text.
fn lacks_space(line: &str) -> bool {
    let line = line.trim_start_matches(['-', ' ', '{']);
    let key = line.chars().take_while(|c| c.is_ascii_alphabetic() || *c == '_').count();
    let mut behind = line[key..].chars();
    key > 0 && behind.next() == Some(':') && behind.next().is_some_and(|c| c != ' ' && c != '/')
}
