//! Env files, with one `NAME=value` on each line. Quotes and `$` have no meaning in them.
use std::collections::BTreeMap;

use crate::client::{Client, FileError};
use crate::error::ErrorDetail;

/// The maximum line length.
const LINE_MAX: usize = 64 << 10;

/// The message of the client, and what it quotes.
type Invalid = (String, Option<ErrorDetail>);

/// Reads the file at an absolute path.
pub(crate) fn read(path: &str, client: &Client<'_>) -> Result<BTreeMap<String, Option<String>>, Invalid> {
    let invalid = |problem: String| (format!("invalid env file ({path}): {problem}"), None);
    let quoting = |before: &str, quotation: String, after: &str| {
        (invalid(format!("{before} {quotation}{after}")).0, Some(ErrorDetail::Quotation(quotation)))
    };
    let bytes = client.read(path).map_err(|error| match error {
        FileError::IsFolder => invalid(error.message(path)),
        FileError::NotFound | FileError::Other(_) => (error.message(path), None),
    })?;
    let lines = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(&bytes).split(|byte| *byte == b'\n');
    let mut variables = BTreeMap::new();
    for (index, line) in lines.enumerate() {
        if line.len() >= LINE_MAX {
            return Err(invalid("bufio.Scanner: token too long".to_owned()));
        }
        let Ok(text) = std::str::from_utf8(line) else {
            let bytes: Vec<String> = line.iter().map(u8::to_string).collect();
            return Err(quoting(
                &format!("invalid utf8 bytes at line {}:", index + 1),
                format!("[{}]", bytes.join(" ")),
                "",
            ));
        };
        let text = text.strip_suffix('\r').unwrap_or(text).trim_start();
        if text.is_empty() || text.starts_with('#') {
            continue;
        }
        let (name, value) = text.split_once('=').map_or((text, None), |(name, value)| (name, Some(value)));
        if name.is_empty() {
            return Err(quoting("no variable name on line", format!("'{text}'"), ""));
        }
        if name.contains([' ', '\t']) {
            return Err(quoting("variable", format!("'{name}'"), " contains whitespaces"));
        }
        // A name without a value takes that of the client, and is left out if the client has none.
        if let Some(value) = value.map(str::to_owned).or_else(|| client.variable(name)) {
            variables.insert(name.to_owned(), Some(value));
        }
    }
    Ok(variables)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Result<BTreeMap<String, Option<String>>, String> {
        let variables = BTreeMap::from([("HOME".to_owned(), "/root".to_owned())]);
        let files = |_: &str| Ok(text.as_bytes().to_vec());
        read("/e", &Client { folder: "/".to_owned(), variables, files: &files })
            .map_err(|(message, _)| message)
    }

    #[test]
    fn values_are_taken_literally() {
        let variables = parsed("\u{feff}A='$x' \r\n  # no\n\n B=b=c\nHOME\nUNSET\n").expect("it is valid");
        let expected = [("A", "'$x' "), ("B", "b=c"), ("HOME", "/root")];
        let expected = expected.map(|(name, value)| (name.to_owned(), Some(value.to_owned())));
        assert_eq!(variables, BTreeMap::from(expected));
    }

    #[test]
    fn a_bad_line_is_an_error() {
        let error = |text| parsed(text).expect_err("it is invalid");
        assert_eq!(error("export A=1"), "invalid env file (/e): variable 'export A' contains whitespaces");
        assert_eq!(error("=1"), "invalid env file (/e): no variable name on line '=1'");
    }
}
