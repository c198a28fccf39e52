//! Comma-separated `key=value` lists, the long form of several flags.
use sim_core::model::csv::{QuoteError, csv_fields};

use super::values::{Refused, refused};

/// True if docker reads a value as the long form: it contains `=` between letters or digits.
pub(super) fn is_long_form(text: &str) -> bool {
    let is_word = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'_';
    text.as_bytes().windows(3).any(|three| is_word(three[0]) && three[1] == b'=' && is_word(three[2]))
}

/// The fields of one record.
pub(super) fn fields(text: &str) -> Result<Vec<String>, Refused> {
    csv_fields(text).or_else(|wrong| match wrong {
        QuoteError::InsideField => refused("unexpected quote inside a field"),
        QuoteError::TextBehind => refused("unexpected text after a closing quote"),
        QuoteError::Unclosed => refused("missing closing quote"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_split_at_commas_outside_quotes() {
        assert_eq!(fields("a=1,b=2").unwrap(), ["a=1", "b=2"]);
        assert_eq!(fields("\"a=1,2\",b=\"").unwrap_err().reason, "unexpected quote inside a field");
        assert_eq!(fields("\"a=\"\"x\"\"\",b").unwrap(), ["a=\"x\"", "b"]);
        assert_eq!(fields("\"a").unwrap_err().reason, "missing closing quote");
        assert!(is_long_form("target=80") && !is_long_form("8080:80") && !is_long_form("a="));
    }
}
