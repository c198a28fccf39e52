//! Recognizes the lines of a wrapped value, such as a key in base64, that docker has taken for variables.
//!
//! Each line of an env file is a variable. So the last line of such a value, `cmVhbCBrZXk=`, becomes a name, and its padding
//! the equals sign. In a list below `environment`, the other lines become names without values.

/// From this length on, a name can be told from encoded data without the padding.
const UNPADDED_LENGTH_MIN: usize = 16;
/// The characters that can stand before a single `=` in base64: their last two bits are zero.
const BEFORE_PADDING: &str = "AEIMQUYcgkosw048";

/// True if the name of a variable or label looks like a line of base64, base32 or hexadecimal data. `value` is what follows
/// the first `=`, and is empty without one.
#[must_use]
pub fn is_wrapped_line(name: &str, value: &str) -> bool {
    // The wrapped value may end in a quote or bracket, or in the escaped last line of a PEM file.
    let after_padding = value.trim_start_matches('=');
    let is_end = after_padding.chars().all(|c| "\"'`,;)]} \t".contains(c))
        || after_padding.starts_with("\\n")
        || after_padding.starts_with("-----END");
    let name = name.trim_matches(['"', '\'']);
    if !is_end || name.is_empty() || !name.chars().all(|c| c.is_ascii_alphanumeric() || "+/-_".contains(c)) {
        return false;
    }
    if value.starts_with('=') || name.contains('+') {
        return true;
    }
    let has_both_cases = name.contains(char::is_lowercase) && name.contains(char::is_uppercase);
    let is_long = name.len() >= UNPADDED_LENGTH_MIN;
    if !has_both_cases {
        return is_long && !name.contains(['_', '-']) && name.contains(char::is_numeric);
    }
    let is_padded = name.len() % 4 == 3 && name.ends_with(|c| BEFORE_PADDING.contains(c));
    // The words of a name have about six characters, and the "words" of base64 about two.
    (is_long || is_padded) && name.len() < 4 * word_count(name)
}

/// The number of words and numbers in a name in camel case or snake case: 4 for `S3_HTTPProxy`.
fn word_count(name: &str) -> usize {
    let bytes = name.as_bytes();
    let starts_word = |index: &usize| {
        let previous = bytes[index - 1];
        match bytes[*index] {
            b'0'..=b'9' => !previous.is_ascii_digit(),
            b'a'..=b'z' => !previous.is_ascii_alphabetic(),
            b'A'..=b'Z' => {
                !previous.is_ascii_uppercase() || bytes.get(index + 1).is_some_and(u8::is_ascii_lowercase)
            }
            _ => false,
        }
    };
    1 + (1..bytes.len()).filter(starts_word).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_wrapped(line: &str) -> bool {
        let (name, value) = line.split_once('=').unwrap_or((line, ""));
        is_wrapped_line(name, value)
    }

    #[test]
    fn lines_of_encoded_data_are_recognized() {
        for line in [
            "IQ==",
            "a2V5IQ==\"",
            "cmVhbCBrZXk=",
            "cmVhbCBrZXk='",
            "cmVhbCBrZXk=\\n-----END KEY-----",
            "q-7_Zx0=",
            "MZXW6===",
            "Zmlyc3QgbGluZSBvZiBhbiBleGFtcGxl",
            "9f86d081884c7d659a2feaa0",
        ] {
            assert!(is_wrapped(line), "{line}");
        }
    }

    #[test]
    fn usual_names_are_not() {
        for line in [
            "VERBOSE=",
            "http_proxy",
            "S3_ACCESS_KEY_ID_2=",
            "apiKey=",
            "ConnectionStrings__Default=",
            "Auth0ClientSecret=",
            "KEY=a2V5IQ==",
            "MODE==fast",
            "discovery.type=",
        ] {
            assert!(!is_wrapped(line), "{line}");
        }
    }
}
