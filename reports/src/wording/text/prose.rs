//! Cuts and wraps the sentences of documents, which are measured in characters.
use super::wrap::is_unit;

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

/// Wraps a text. A longer word has a line of its own, and a number keeps its unit.
#[must_use]
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match words.last_mut() {
            Some(last) if is_unit(word) && last.ends_with(|c: char| c.is_ascii_digit()) => {
                last.push(' ');
                last.push_str(word);
            }
            _ => words.push(word.to_owned()),
        }
    }
    let mut lines: Vec<String> = Vec::new();
    for word in words {
        match lines.last_mut() {
            Some(line) if line.chars().count() + 1 + word.chars().count() <= width => {
                line.push(' ');
                line.push_str(&word);
            }
            _ => lines.push(word),
        }
    }
    lines
}
