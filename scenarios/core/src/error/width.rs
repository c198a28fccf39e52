//! How characters look on a terminal.

/// The name of a character that looks like a plain space or like nothing.
pub(super) fn invisible(c: char) -> Option<&'static str> {
    Some(match c {
        '\u{a0}' | '\u{2007}' | '\u{202f}' => "a no-break space",
        '\u{2000}'..='\u{2006}' | '\u{2008}'..='\u{200a}' => "a special space",
        '\u{200b}' | '\u{2060}' | '\u{feff}' => "a space without width",
        '\u{ad}' => "an invisible hyphen",
        _ => return None,
    })
}
