//! One record of comma-separated values, as docker reads the values of flags.

/// What is wrong with the quotes of a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuoteError {
    /// A field that does not begin with a quote contains one.
    InsideField,
    /// A field goes on behind its closing quote.
    TextBehind,
    /// A field has no closing quote.
    Unclosed,
}

/// The fields of one record. A field that starts with a quote ends at the closing quote; a doubled quote inside stands
/// for a single one.
///
/// # Errors
/// If a quote is in the wrong place or missing.
pub fn csv_fields(text: &str) -> Result<Vec<String>, QuoteError> {
    let mut fields = Vec::new();
    let mut rest = text;
    loop {
        let (field, behind) = match rest.strip_prefix('"') {
            Some(quoted) => quoted_field(quoted)?,
            None => match rest.split_at(rest.find(',').unwrap_or(rest.len())) {
                (field, _) if field.contains('"') => return Err(QuoteError::InsideField),
                (field, behind) => (field.to_owned(), behind),
            },
        };
        fields.push(field);
        if behind.is_empty() {
            return Ok(fields);
        }
        rest = behind.strip_prefix(',').ok_or(QuoteError::TextBehind)?;
    }
}

/// The content of a quoted field, and what follows its closing quote.
fn quoted_field(text: &str) -> Result<(String, &str), QuoteError> {
    let mut field = String::new();
    let mut rest = text;
    while let Some((part, behind)) = rest.split_once('"') {
        field.push_str(part);
        let Some(more) = behind.strip_prefix('"') else { return Ok((field, behind)) };
        field.push('"');
        rest = more;
    }
    Err(QuoteError::Unclosed)
}
