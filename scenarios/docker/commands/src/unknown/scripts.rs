//! Placeholders that a script replaces before it deploys: `{{version}}`, `__TAG__`, `<domain>`.
use stacks::StackFile;

use super::{Missing, Unknown};

/// Tells for each line of a stack file whether its values may be secret.
pub(super) type SecretLines = fn(&str) -> Vec<bool>;

/// How placeholders begin and end, and whether their names are in upper case.
const STYLES: [(&str, &str, bool); 11] = [
    ("${{", "}}", false),
    ("{{", "}}", false),
    ("<%=", "%>", false),
    ("#{", "}#", false),
    ("[[", "]]", true),
    ("%%", "%%", false),
    ("$(", ")", true),
    ("__", "__", true),
    ("<", ">", false),
    ("%", "%", true),
    ("@", "@", true),
];

/// The longest text between the marks.
const LENGTH_MAX: usize = 120;

/// What begins a template of Swarm or of Caddy's labels. Others of these begin with a dot.
const FUNCTIONS: [&str; 12] = [
    "index",
    "join",
    "json",
    "if",
    "else",
    "end",
    "range",
    "with",
    "printf",
    "secret",
    "config",
    "upstreams",
];

/// The files with a word for each placeholder. All lines keep their numbers. Without `secret_lines`, any line may be secret.
pub(super) fn filled(
    files: &[StackFile],
    secret_lines: Option<SecretLines>,
    unknown: &mut Unknown,
) -> Vec<StackFile> {
    let fill = |file: &StackFile| {
        let Ok(text) = std::str::from_utf8(&file.contents) else { return file.clone() };
        let secret_lines = secret_lines.map(|find| find(text)).unwrap_or_default();
        let lines = text.split_inclusive('\n').zip(secret_lines.into_iter().chain(std::iter::repeat(true)));
        let text: String = lines.map(|(line, is_secret)| filled_line(line, is_secret, unknown)).collect();
        StackFile { name: file.name.clone(), contents: text.into_bytes() }
    };
    files.iter().map(fill).collect()
}

fn filled_line(line: &str, is_secret: bool, unknown: &mut Unknown) -> String {
    if line.trim_start().starts_with('#') {
        return line.to_owned();
    }
    let mut filled = String::new();
    let mut done = 0;
    for (at, _) in line.match_indices(['$', '{', '<', '#', '[', '%', '_', '@']) {
        let found = if at < done { None } else { placeholder(&line[..at], &line[at..]) };
        let Some((length, shown)) = found else { continue };
        filled.push_str(&line[done..at]);
        // A comment can have any value.
        filled.push_str(&unknown.word(match is_secret || line[..at].contains(" #") {
            true => Missing::Concealed(shown),
            false => Missing::Placeholder(shown),
        }));
        done = at + length;
    }
    filled + &line[done..]
}

/// The length of the placeholder with which a text begins, and its form without filters and defaults.
fn placeholder(before: &str, text: &str) -> Option<(usize, String)> {
    STYLES.into_iter().find_map(|(open, close, is_upper_case)| {
        let rest = text.strip_prefix(open)?;
        let end = rest
            .as_bytes()
            .windows(close.len())
            .take(LENGTH_MAX)
            .position(|part| part == close.as_bytes())?;
        let inner = &rest[..end];
        let after = &rest[end + close.len()..];
        let is_expression = open.ends_with("{{") || open == "<%=";
        let inner = if is_expression || open == "[[" { inner.trim() } else { inner };
        let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
        let name = inner.split(|c| !is_part(c)).next()?;
        let is_name = name.starts_with(|c: char| c.is_ascii_alphabetic())
            && (is_expression && !FUNCTIONS.contains(&name) || !is_expression && name == inner)
            && !(is_upper_case && name.contains(char::is_lowercase));
        // `AIRFLOW__CORE__EXECUTOR` is an ordinary name, and `$$(DATE)` belongs to a shell.
        let is_inside = open == "__"
            && (before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric));
        let is_escaped = open.starts_with('$') && before.ends_with('$');
        (is_name && !is_inside && !is_escaped)
            .then(|| (text.len() - after.len(), format!("{open}{name}{close}")))
    })
}
