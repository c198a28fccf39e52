//! Cuts the sentences of documents.

/// The beginning of a text that is too long for a title or a cell.
#[must_use]
pub fn shortened(text: &str) -> String {
    const CHARACTERS_MAX: usize = 300;
    let end = |text: &str| text.char_indices().nth(CHARACTERS_MAX).map(|(end, _)| end);
    if end(text).is_none() {
        return text.to_owned();
    }
    // Half a secret could not be recognized later.
    let text = masking::mask(text);
    end(&text).map_or_else(|| text.to_string(), |end| format!("{}…", &text[..end]))
}
