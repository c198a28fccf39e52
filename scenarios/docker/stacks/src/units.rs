//! Durations, sizes and numbers of CPUs, parsed as the docker client does in stack files and in flags.
use std::fmt;

use docker_api::Nanoseconds;

use crate::go;
use crate::go::{bytes_per, nanos_per};

/// Why docker rejects a quantity. It prints as docker's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// What is wrong.
    pub kind: ParseErrorKind,
    message: String,
}

/// What is wrong with a quantity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseErrorKind {
    /// It is not a number.
    Syntax,
    /// A duration has no unit.
    MissingUnit,
    /// There is no such unit.
    UnknownUnit(String),
    /// A size is negative.
    Negative,
    /// It does not fit into 64 bits.
    Overflow,
    /// A number of CPUs has more than nine decimal places.
    TooPrecise,
}

impl ParseErrorKind {
    fn saying(self, message: String) -> ParseError {
        ParseError { kind: self, message }
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for ParseError {}

/// Parses a Go duration such as `1m30s`, which may be negative.
///
/// # Errors
/// Where Go's `time.ParseDuration` fails.
pub fn duration(text: &str) -> Result<Nanoseconds, ParseError> {
    let error = |kind: ParseErrorKind| kind.saying(format!("time: invalid duration {}", go::quoted(text)));
    let invalid = || error(ParseErrorKind::Syntax);
    let overflow = || error(ParseErrorKind::Overflow);
    let (is_negative, mut rest) = match text.strip_prefix(['-', '+']) {
        Some(rest) => (text.starts_with('-'), rest),
        None => (false, text),
    };
    if rest == "0" {
        return Ok(Nanoseconds(0));
    }
    if rest.is_empty() {
        return Err(invalid());
    }
    let mut total: u64 = 0;
    while !rest.is_empty() {
        let (whole, behind) = split_digits(rest);
        let (fraction, behind) = behind.strip_prefix('.').map_or(("", behind), split_digits);
        if whole.is_empty() && fraction.is_empty() {
            return Err(invalid());
        }
        let end = behind.find(|c: char| c == '.' || c.is_ascii_digit()).unwrap_or(behind.len());
        let (unit, behind) = behind.split_at(end);
        if unit.is_empty() {
            let message = format!("time: missing unit in duration {}", go::quoted(text));
            return Err(ParseErrorKind::MissingUnit.saying(message));
        }
        let Some(factor) = nanos_per(unit) else {
            let message = format!("time: unknown unit {} in duration {}", go::quoted(unit), go::quoted(text));
            return Err(ParseErrorKind::UnknownUnit(unit.to_owned()).saying(message));
        };
        let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().map_err(|_| overflow())? };
        let part = whole.checked_mul(factor).and_then(|whole| whole.checked_add(part_of(fraction, factor)));
        total = part
            .and_then(|part| total.checked_add(part))
            .filter(|total| *total <= 1 << 63)
            .ok_or_else(overflow)?;
        rest = behind;
    }
    match i64::try_from(total) {
        Ok(total) => Ok(Nanoseconds(if is_negative { -total } else { total })),
        Err(_) if is_negative => Ok(Nanoseconds(i64::MIN)),
        Err(_) => Err(overflow()),
    }
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()))
}

/// A fraction of a unit, given by its digits, rounded as Go does.
fn part_of(fraction: &str, unit: u64) -> u64 {
    // More digits than these change nothing.
    let digits = &fraction[..fraction.len().min(18)];
    let number: u64 = digits.parse().unwrap_or_default();
    (number as f64 * (unit as f64 / 10_f64.powi(digits.len() as i32))) as u64
}

/// Parses an amount of memory such as `512m`, in bytes. Units are powers of 1024, and a bare number is bytes. What does
/// not fit is `i64::MAX`.
///
/// # Errors
/// Where docker's `RAMInBytes` fails.
pub fn size(text: &str) -> Result<i64, ParseError> {
    let error = |kind: ParseErrorKind| kind.saying(format!("invalid size: '{text}'"));
    let Some(end) = text.rfind(|c: char| matches!(c, '0'..='9' | '.' | ' ')) else {
        return Err(error(ParseErrorKind::Syntax));
    };
    let number = text[..=end].strip_suffix(' ').unwrap_or(&text[..=end]);
    let unit = &text[end + 1..];
    let number = float(number).map_err(|message| ParseErrorKind::Syntax.saying(message))?;
    if number < 0.0 {
        return Err(error(ParseErrorKind::Negative));
    }
    let lower = unit.to_lowercase();
    let Some(factor) = bytes_per(&lower) else {
        let message = format!("invalid suffix: '{}'", if unit.len() > 3 { unit } else { &lower });
        return Err(ParseErrorKind::UnknownUnit(unit.to_owned()).saying(message));
    };
    Ok((number * factor as f64) as i64)
}

/// Parses a decimal number. The error is that of Go.
pub(crate) fn float(text: &str) -> Result<f64, String> {
    let error = |problem: &str| Err(format!("strconv.ParseFloat: parsing {}: {problem}", go::quoted(text)));
    match text.parse::<f64>() {
        Ok(value) if value.is_infinite() && !text.to_lowercase().contains("inf") => {
            error("value out of range")
        }
        Ok(value) => Ok(value),
        Err(_) => error("invalid syntax"),
    }
}

/// Parses a whole number. The error is that of Go.
pub(crate) fn integer(text: &str) -> Result<i64, String> {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    let problem = if is_number { "value out of range" } else { "invalid syntax" };
    text.parse().map_err(|_| format!("strconv.Atoi: parsing {}: {problem}", go::quoted(text)))
}

/// Parses a number of CPUs such as `0.5` or `1/2`, in billionths of a CPU. It may be negative.
///
/// # Errors
/// Where docker's `ParseCPUs` fails or overflows.
pub fn cpus(text: &str) -> Result<i64, ParseError> {
    let invalid = || ParseErrorKind::Syntax.saying(format!("failed to parse {text} as a rational number"));
    let (numerator, denominator) = match text.split_once('/') {
        Some((numerator, denominator)) => {
            let denominator: i128 = denominator.parse().map_err(|_| invalid())?;
            (numerator.parse().map_err(|_| invalid())?, denominator)
        }
        None => decimal(text).ok_or_else(invalid)?,
    };
    let billionths =
        1_000_000_000_i128.checked_mul(numerator).filter(|_| denominator > 0).ok_or_else(invalid)?;
    if billionths % denominator != 0 {
        return Err(ParseErrorKind::TooPrecise.saying("value is too precise".to_owned()));
    }
    let overflow = |_| ParseErrorKind::Overflow.saying("value is out of range".to_owned());
    i64::try_from(billionths / denominator).map_err(overflow)
}

/// A decimal number as a fraction.
fn decimal(text: &str) -> Option<(i128, i128)> {
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let is_number = fraction.bytes().all(|byte| byte.is_ascii_digit());
    let digits: i128 = format!("{whole}{fraction}").parse().ok().filter(|_| is_number)?;
    let exponent = exponent.parse::<i32>().ok()?.checked_sub(i32::try_from(fraction.len()).ok()?)?;
    let factor = 10_i128.checked_pow(exponent.unsigned_abs())?;
    if exponent < 0 { Some((digits, factor)) } else { Some((digits.checked_mul(factor)?, 1)) }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn durations_are_those_of_go() {
        for (text, nanos, printed) in [
            ("1m30s", 90_000_000_000, "1m30s"),
            ("90m", 5_400_000_000_000, "1h30m0s"),
            ("1.5ms", 1_500_000, "1.5ms"),
            ("-.5s", -500_000_000, "-500ms"),
            ("0", 0, "0s"),
            ("1s1ns", 1_000_000_001, "1.000000001s"),
        ] {
            assert_eq!(duration(text), Ok(Nanoseconds(nanos)));
            assert_eq!(Nanoseconds(nanos).to_string(), printed);
        }
        let error = |text| duration(text).expect_err("it is invalid").to_string();
        assert_eq!(error("10"), "time: missing unit in duration \"10\"");
        assert_eq!(error("1 day"), "time: unknown unit \" day\" in duration \"1 day\"");
        assert_eq!(error(""), "time: invalid duration \"\"");
        assert_eq!(error("9999999h"), "time: invalid duration \"9999999h\"");
    }

    #[test]
    fn sizes_and_cpus_are_those_of_docker() {
        let size = |text| size(text).map_err(|error| error.to_string());
        let cpus = |text| cpus(text).map_err(|error| error.to_string());
        assert_eq!(cpus("1e10"), Err("value is out of range".to_owned()));
        assert_eq!(size("1.5G"), Ok(3 << 29));
        assert_eq!(size("50 MB"), Ok(50 << 20));
        assert_eq!(size("100"), Ok(100));
        assert_eq!(size("5x"), Err("invalid suffix: 'x'".to_owned()));
        assert_eq!(size("much"), Err("invalid size: 'much'".to_owned()));
        assert_eq!(cpus("0.001"), Ok(1_000_000));
        assert_eq!(cpus("1/4"), Ok(250_000_000));
        assert_eq!(cpus("25e-2"), Ok(250_000_000));
        assert_eq!(cpus("1e-10"), Err("value is too precise".to_owned()));
        assert_eq!(cpus("1/0"), Err("failed to parse 1/0 as a rational number".to_owned()));
    }

    proptest! {
        #[test]
        fn a_printed_duration_is_read_back(nanos: i64) {
            let printed = Nanoseconds(nanos).to_string();
            // Go's fractions are floating point numbers, so the last digit of a long one can differ.
            let read = duration(&printed).expect("it is printed as Go does").0;
            prop_assert!(read.abs_diff(nanos) <= 1, "{} {}", printed, read);
        }

        #[test]
        fn no_text_makes_a_unit_panic(text in "[-+0-9.eE/ hmskgpiB\u{e9}]{0,20}|.{0,20}") {
            let _ = (duration(&text), size(&text), cpus(&text), integer(&text), float(&text));
        }
    }
}
