//! Errors of stack files. Their line may have any key, also a misspelt one, so it is shown unless a key forbids that.
use stacks::{ErrorKind, Location, StackError, StackFile};

use super::HIDDEN;

/// The keys of stack files whose values may be secret. Extensions hold the anchors that they refer to.
const SECRET_KEYS: [&str; 11] = [
    "environment",
    "labels",
    "command",
    "entrypoint",
    "healthcheck",
    "options",
    "driver_opts",
    "sysctls",
    "credential_spec",
    "args",
    "x-",
];

/// An error of a stack file without its line and the values that it quotes, if they may be secret.
pub fn conceal_error(error: &mut StackError, quotation: Option<&str>, files: &[StackFile]) {
    let redacted = quotation.map(|quotation| error.message.replace(quotation, HIDDEN));
    // Any line of an env file may be secret.
    if let Some(message) = redacted.as_ref().filter(|_| error.kind == ErrorKind::File) {
        error.message.clone_from(message);
    }
    let Some(at) = &mut error.at else { return };
    let mut files = files.iter().filter(|file| file.name == at.file);
    let may_be_secret = |file: &StackFile| {
        let text = String::from_utf8_lossy(&file.contents).replace('\0', "");
        secret_lines(&text).take(at.line).last() == Some(true)
    };
    if !files.any(may_be_secret) {
        if error.kind == ErrorKind::Schema {
            hide_value_of_marked_key(at);
        }
        return;
    }
    let line = std::mem::replace(&mut at.excerpt, format!("{HIDDEN}: this line may contain a secret"));
    at.mark = 0;
    at.width = HIDDEN.len();
    if let Some(message) = redacted {
        error.message = message;
    }
    if error.kind == ErrorKind::Yaml {
        error.message = without_quotations(&error.message, &line);
        error.help = without_quotations(&error.help, &line);
    }
}

/// Hides the words that a text quotes from a line. Of a long line, only the start of such a word may be known.
fn without_quotations(text: &str, line: &str) -> String {
    let mut hidden = text.to_owned();
    for quote in ['\'', '`'] {
        for quotation in text.split(quote).skip(1).step_by(2) {
            let start: String = quotation.trim_start_matches('&').chars().take(8).collect();
            if quotation.contains(char::is_alphanumeric) && line.contains(&start) {
                hidden = hidden.replace(&format!("{quote}{quotation}{quote}"), HIDDEN);
            }
        }
    }
    hidden
}

/// A key that docker does not know may be a misspelt one whose values are secret.
fn hide_value_of_marked_key(at: &mut Location) {
    let Some((end, ':')) = at.excerpt.char_indices().nth(at.mark + at.width) else { return };
    if at.excerpt[end + 1..].trim().chars().any(|c| !c.is_ascii_digit()) {
        at.excerpt.replace_range(end + 1.., &format!(" {HIDDEN}"));
    }
}

/// For each line of a stack file, whether it or a line that encloses it has a secret key. The file may not be valid YAML,
/// so this goes by indentation. An empty line counts as the one before it.
pub fn secret_lines(text: &str) -> impl Iterator<Item = bool> {
    let mut outermost = None;
    let mut is_secret = false;
    text.lines().map(move |line| {
        if line.trim().is_empty() {
            return is_secret;
        }
        // The items of a list may be indented like its key.
        let indent = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
        let is_enclosed = outermost.is_some_and(|depth| indent > depth);
        let mut words = line.split([' ', '\t', '{', ',', '"', '\'', ':', '\u{feff}']);
        is_secret = is_enclosed || words.any(|word| SECRET_KEYS.iter().any(|key| word.starts_with(key)));
        if !is_enclosed && !line.trim_start().starts_with('#') {
            outermost = is_secret.then_some(indent);
        }
        is_secret
    })
}
