//! The types of scalars. They are neither those of YAML 1.1 nor of 1.2: `yes` is a string, and `010` is 8.
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

use crate::timestamp::Timestamp;
use crate::value::Value;

/// The value of a scalar, or what the client says if it does not fit its tag.
pub(super) fn value(text: &str, is_plain: bool, tag: Option<&str>) -> Result<Value, String> {
    let wanted = match tag {
        Some(tag) if tag != "!" => match tag.strip_prefix("tag:yaml.org,2002:") {
            Some(name) => name,
            None => return Ok(text.into()),
        },
        _ if is_plain => return Ok(plain(text)),
        _ => return Ok(text.into()),
    };
    if wanted == "binary" {
        // Go's decoder skips line breaks.
        let bytes = BASE64_STANDARD
            .decode(text.replace(['\r', '\n'], ""))
            .map_err(|_| "!!binary value contains invalid base64 data")?;
        return Ok(Value::Text(String::from_utf8_lossy(&bytes).into_owned()));
    }
    match (wanted, plain(text)) {
        ("bool", value @ Value::Bool(_))
        | ("int", value @ Value::Int(_))
        | ("float", value @ Value::Float(_))
        | ("null", value @ Value::Null)
        | ("timestamp", value @ Value::Time(_)) => Ok(value),
        ("float", Value::Int(value)) => Ok(Value::Float(value as f64)),
        ("bool" | "int" | "float" | "null" | "timestamp", value) => {
            let found = match value {
                Value::Null => "null",
                Value::Bool(_) => "bool",
                Value::Int(_) => "int",
                Value::Float(_) => "float",
                Value::Time(_) => "timestamp",
                Value::Text(_) | Value::List(_) | Value::Map(_) => "str",
            };
            Err(format!("cannot decode !!{found} `{text}` as a !!{wanted}"))
        }
        _ => Ok(text.into()),
    }
}

/// The value of a plain scalar without a tag.
pub(super) fn plain(text: &str) -> Value {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => return Value::Null,
        "true" | "True" | "TRUE" => return Value::Bool(true),
        "false" | "False" | "FALSE" => return Value::Bool(false),
        ".nan" | ".NaN" | ".NAN" => return Value::Float(f64::NAN),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => return Value::Float(f64::INFINITY),
        "-.inf" | "-.Inf" | "-.INF" => return Value::Float(f64::NEG_INFINITY),
        _ if !text.starts_with(|c: char| matches!(c, '0'..='9' | '+' | '-' | '.')) => return text.into(),
        _ => {}
    }
    if let Some(time) = Timestamp::parse(text) {
        return Value::Time(time);
    }
    let digits = if text.starts_with('.') { text.to_owned() } else { text.replace('_', "") };
    let float = || digits.parse().ok().filter(|value: &f64| is_decimal(&digits) && value.is_finite());
    match integer(&digits) {
        Some(value) => Value::Int(value),
        None => float().map_or_else(|| text.into(), Value::Float),
    }
}

/// A whole number in Go's notation: `0x1f`, `0o17`, `017`, `0b1`.
fn integer(text: &str) -> Option<i128> {
    let (sign, digits) = match text.strip_prefix(['-', '+']) {
        Some(digits) => (&text[..1], digits),
        None => ("", text),
    };
    let (radix, digits) = match digits.as_bytes() {
        [b'0', b'x' | b'X', ..] => (16, &digits[2..]),
        [b'0', b'o' | b'O', ..] => (8, &digits[2..]),
        [b'0', b'b' | b'B', ..] => (2, &digits[2..]),
        [b'0', _, ..] => (8, &digits[1..]),
        _ => (10, digits),
    };
    if !digits.starts_with(|c: char| c.is_ascii_alphanumeric()) {
        return None;
    }
    let value = i128::from_str_radix(digits, radix).ok()?;
    let value = if sign == "-" { -value } else { value };
    let largest = if sign.is_empty() { u64::MAX.into() } else { i64::MAX.into() };
    (i64::MIN.into()..=largest).contains(&value).then_some(value)
}

/// True for decimal numbers: digits around at most one dot, and an exponent.
fn is_decimal(text: &str) -> bool {
    let text = text.strip_prefix(['-', '+']).unwrap_or(text);
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    is_number(&format!("{whole}{fraction}"))
        && is_number(exponent.strip_prefix(['-', '+']).unwrap_or(exponent))
}

/// True if a text can be written without quotes and still is a string, also in YAML 1.1.
pub(crate) fn is_text(text: &str) -> bool {
    let is_old_boolean = matches!(text.to_lowercase().as_str(), "y" | "yes" | "n" | "no" | "on" | "off")
        && (text.chars().skip(1).all(char::is_lowercase) || text.chars().all(char::is_uppercase));
    !is_old_boolean && !is_sexagesimal(text) && matches!(plain(text), Value::Text(_))
}

/// True for numbers such as `1:30`, which YAML 1.1 reads as the sexagesimal 90.
fn is_sexagesimal(text: &str) -> bool {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (number, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let has_only = |text: &str, allowed: fn(char) -> bool| text.chars().all(allowed);
    let mut parts = number.split(':');
    let is_first = |part: &str| part.starts_with(|c: char| c.is_ascii_digit());
    let is_later = |part: &str| matches!(part.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9']);
    let is_digit_or_line = |c: char| c.is_ascii_digit() || c == '_';
    parts.next().is_some_and(|first| is_first(first) && has_only(first, is_digit_or_line))
        && number.contains(':')
        && parts.all(is_later)
        && has_only(fraction, is_digit_or_line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scalars_have_the_types_of_the_client() {
        for (text, printed) in [
            ("010", "8"),
            ("08", "8"),
            ("0x1F", "31"),
            ("-0b11", "-3"),
            ("1_000", "1000"),
            ("1.50", "1.5"),
            ("1e3", "1000"),
            ("18446744073709551615", "18446744073709551615"),
            ("+.5", "0.5"),
            ("2024-01-31", "2024-01-31 00:00:00 +0000 UTC"),
        ] {
            assert!(!matches!(plain(text), Value::Text(_)), "{text}");
            assert_eq!(plain(text).to_string(), printed);
        }
        for text in ["yes", "on", "1.2.3", "0x", "1:30", "12e", "--1", "5m", "."] {
            assert_eq!(plain(text), Value::Text(text.to_owned()));
        }
    }
}
