//! Strings, units and paths as Go has them, because the docker client does.

/// The nanoseconds in a unit of a duration.
#[must_use]
pub fn nanos_per(unit: &str) -> Option<u64> {
    Some(match unit {
        "ns" => 1,
        "us" | "µs" | "μs" => 1_000,
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        "m" => 60_000_000_000,
        "h" => 3_600_000_000_000,
        _ => return None,
    })
}

/// The bytes in a unit of memory, which is given in lower case.
#[must_use]
pub fn bytes_per(unit: &str) -> Option<u64> {
    Some(match unit {
        "" | "b" => 1,
        "k" | "kb" | "kib" => 1 << 10,
        "m" | "mb" | "mib" => 1 << 20,
        "g" | "gb" | "gib" => 1 << 30,
        "t" | "tb" | "tib" => 1 << 40,
        "p" | "pb" | "pib" => 1 << 50,
        _ => return None,
    })
}

/// Go's `%q`.
pub(crate) fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '\u{7}' => quoted.push_str("\\a"),
            '\u{8}' => quoted.push_str("\\b"),
            '\u{b}' => quoted.push_str("\\v"),
            '\u{c}' => quoted.push_str("\\f"),
            '\n' => quoted.push_str("\\n"),
            '\r' => quoted.push_str("\\r"),
            '\t' => quoted.push_str("\\t"),
            ' ' => quoted.push(c),
            '\0'..='\u{1f}' | '\u{7f}' => quoted.push_str(&format!("\\x{:02x}", u32::from(c))),
            _ if is_printable(c) => quoted.push(c),
            _ => quoted.push_str(&format!("\\u{:04x}", u32::from(c))),
        }
    }
    quoted.push('"');
    quoted
}

fn is_printable(c: char) -> bool {
    !c.is_control()
        && !c.is_whitespace()
        && !matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

/// A floating point number, given in Rust's exponential notation: `1.5e6` is `1.5e+06`, `1.5e3` is `1500`.
pub(crate) fn float(exponential: &str) -> String {
    let Some((mantissa, exponent)) = exponential.split_once('e') else {
        return match exponential {
            "inf" => "+Inf".to_owned(),
            "-inf" => "-Inf".to_owned(),
            _ => "NaN".to_owned(),
        };
    };
    let exponent: i32 = exponent.parse().expect("Rust prints a whole exponent");
    if !(-4..6).contains(&exponent) {
        let sign = if exponent < 0 { '-' } else { '+' };
        return format!("{mantissa}e{sign}{:02}", exponent.abs());
    }
    let (sign, mantissa) = mantissa.strip_prefix('-').map_or(("", mantissa), |rest| ("-", rest));
    let digits = mantissa.replace('.', "");
    let (whole, fraction) = match usize::try_from(exponent) {
        Err(_) => ("0".to_owned(), "0".repeat(exponent.unsigned_abs() as usize - 1) + &digits),
        Ok(exponent) if digits.len() > exponent + 1 => {
            (digits[..=exponent].to_owned(), digits[exponent + 1..].to_owned())
        }
        Ok(exponent) => (format!("{digits}{}", "0".repeat(exponent + 1 - digits.len())), String::new()),
    };
    if fraction.is_empty() { format!("{sign}{whole}") } else { format!("{sign}{whole}.{fraction}") }
}

/// True for absolute paths of Windows: `C:\data`, `\\server\share\data`.
pub(crate) fn is_absolute_on_windows(path: &str) -> bool {
    let is_slash = |c: char| matches!(c, '\\' | '/');
    if let [drive, b':', ..] = path.as_bytes() {
        return drive.is_ascii_alphabetic() && path[2..].starts_with(is_slash);
    }
    let Some(rest) = path.strip_prefix(is_slash).and_then(|rest| rest.strip_prefix(is_slash)) else {
        return false;
    };
    let mut parts = rest.splitn(3, is_slash);
    let is_name = |part: Option<&str>| part.is_some_and(|part| !part.is_empty() && !part.starts_with('.'));
    is_name(parts.next()) && is_name(parts.next()) && parts.next().is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_texts_look_as_in_go() {
        let printed = |value: f64| float(&format!("{value:e}"));
        for (value, text) in [
            (1.5, "1.5"),
            (0.25, "0.25"),
            (-0.000_1, "-0.0001"),
            (0.000_01, "1e-05"),
            (1e5, "100000"),
            (1e6, "1e+06"),
            (1_234_567.5, "1.2345675e+06"),
            (1e21, "1e+21"),
            (0.0, "0"),
        ] {
            assert_eq!(printed(value), text);
        }
        assert_eq!(quoted("a\"\n\u{a0}é\u{1}"), r#""a\"\n\u00a0é\x01""#);
    }

    #[test]
    fn absolute_paths_of_windows_are_recognized() {
        for (path, is_absolute) in
            [("C:\\x", true), ("C:x", false), ("\\\\server\\share\\x", true), ("\\\\.\\pipe\\x", false)]
        {
            assert_eq!(is_absolute_on_windows(path), is_absolute, "{path}");
        }
    }
}
