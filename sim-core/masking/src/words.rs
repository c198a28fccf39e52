//! Splits a line into words as a shell would, and finds the parts of a word.
use std::ops::Range;

use crate::values::{is_placeholder, looks_random};

/// True for `Server=db;Pwd=x`, and for a URL whose login goes on after a space.
pub(crate) fn is_connection_string(value: &str) -> bool {
    let first_word = value.split(' ').next().unwrap_or_default();
    let has_split_login = first_word.contains("://") && !first_word.contains('@') && value.contains('@');
    has_split_login || first_word.contains('=') && value.contains(';')
}

/// Where the login of `scheme://user:password@host` or `user:password@host` begins, and its secret part.
pub(crate) fn password_of_login(word: &str) -> Option<(usize, Range<usize>)> {
    // A password can have an `@` of its own.
    let (before, host) = word.rsplit_once('@')?;
    if host.starts_with("sha256:") {
        return None;
    }
    let start = match before.find("//") {
        Some(slashes) => slashes + 2,
        None => before.split(':').next()?.rfind('=').map_or(0, |equals| equals + 1),
    };

    let login = &before[start..];
    match login.split_once(':') {
        Some((user, password)) if !user.contains('/') && !is_placeholder(password) => {
            Some((start, start + user.len() + 1..before.len()))
        }
        // A token can be the whole login.
        None if !login.contains('/') && looks_random(login) => Some((start, start..before.len())),
        Some(_) | None => None,
    }
}

pub(crate) fn is_name_char(c: char) -> bool {
    c.is_alphanumeric() || "_.-".contains(c)
}

/// Splits at white space outside of quotes. A quote that is never closed reaches to the end.
pub(crate) fn split(text: &str, range: Range<usize>) -> Vec<Range<usize>> {
    let mut words = Vec::new();
    let (mut start, mut quote, mut is_escaped) = (None, None, false);
    for (offset, c) in text[range.clone()].char_indices() {
        let at = range.start + offset;
        if c.is_whitespace() && quote.is_none() && !is_escaped {
            words.extend(start.take().map(|start| start..at));
            continue;
        }
        start.get_or_insert(at);
        // Within a string of YAML or JSON, the quotes of a command line are escaped.
        match c {
            '“' if quote.is_none() => quote = Some(('”', false)),
            '"' | '\'' if quote.is_none() => quote = Some((c, is_escaped)),
            _ if quote == Some((c, is_escaped)) => quote = None,
            _ => {}
        }
        is_escaped = c == '\\' && !is_escaped && quote != Some(('\'', false));
    }
    words.extend(start.map(|start| start..range.end));
    words
}

/// A word without the quotes around it, and without the brackets and commas of a list around those.
pub(crate) fn unquoted(text: &str, range: Range<usize>) -> Range<usize> {
    let word = &text[range.clone()];
    // Word processors and chats replace quotes.
    if let Some(inside) = word.strip_prefix('“').and_then(|rest| rest.strip_suffix('”')) {
        let start = range.start + '“'.len_utf8();
        return start..start + inside.len();
    }
    let opened = word.trim_start_matches(['[', '\\']);
    let Some(quote) = opened.chars().next().filter(|c| matches!(c, '"' | '\'')) else { return range };
    let inside = &opened[1..];
    let closed = inside.trim_end_matches([',', ']', '}']).strip_suffix(quote);
    let length = closed.map_or(inside.len(), |closed| closed.trim_end_matches('\\').len());
    let start = range.end - inside.len();
    start..start + length
}
