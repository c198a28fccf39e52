//! Files that docker refuses: errors without secrets, and the plan that reports one.
use stacks::{Client, ErrorKind, StackError, StackFile, limits};

use crate::findings::kinds::refused;
use crate::findings::ReportedFinding;
use crate::hidden;
use crate::unknown::Unknown;
use crate::words::plain;

/// Shorter values of variables are no secrets, and occur in messages by chance.
const SECRET_LENGTH_MIN: usize = 4;

/// Removes stand-ins and values that may be secret from an error.
pub(super) fn make_printable(error: &mut StackError, files: &[StackFile], client: &Client<'_>, unknown: &Unknown) {
    let line = error.at.as_ref().map(|at| at.excerpt.clone()).unwrap_or_default();
    hidden::in_error(error, files.iter());
    let names = line.split('$').skip(1).map(|rest| rest.trim_start_matches('{'));
    let names = names.filter_map(|rest| rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next());
    let set = names.filter_map(|name| client.variables.get_key_value(name));
    for (name, value) in set.filter(|(_, value)| value.len() >= SECRET_LENGTH_MIN) {
        for text in [&mut error.message, &mut error.help] {
            *text = text.replace(value, &format!("${{{name}}}"));
        }
    }
    // Docker quotes the invalid line of an env file.
    if error.kind == ErrorKind::File
        && let Some(start) = error.message.find(" '").or_else(|| error.message.find(" ["))
        && let Some(end) = error.message.rfind(['\'', ']']).filter(|end| *end > start + 1)
    {
        error.message.replace_range(start + 1..=end, hidden::HIDDEN);
    }
    error.message = unknown.show(&error.message);
    error.help = unknown.show(&error.help);
    if let Some(at) = &mut error.at {
        at.excerpt = unknown.show(&at.excerpt);
    }
}

/// True if the input is beyond a limit of this program, which says nothing about docker.
pub(super) fn is_limit(error: &StackError) -> bool {
    limits::ALL.iter().any(|limit| error.help == limit.help || error.message.contains(&limit.exceeded().to_string()))
}

/// Docker's message on one line. Files are named by their way from the folder of the stack.
pub(super) fn message(error: &StackError, client: &Client<'_>) -> String {
    let words: Vec<&str> = error.message.split_whitespace().collect();
    let message = plain(words.join(" ").trim_end_matches('.'));
    if client.folder.len() > 1 { message.replace(&format!("{}/", client.folder), "") } else { message }
}

/// The finding about new files that the client refuses.
pub(super) fn finding(error: &StackError, client: &Client<'_>) -> ReportedFinding {
    let file = error.at.as_ref().map_or("the files".to_owned(), |at| plain(&at.file));
    let mut finding = refused::KIND.finding(None, format!("Docker refuses {file}: {}.", message(error, client)));
    if !error.help.is_empty() {
        finding.reasons.push(format!("Help: {}{}", plain(&error.help), if error.help.ends_with('?') { "" } else { "." }));
    }
    finding.at = error.at.as_deref().cloned();
    finding
}
