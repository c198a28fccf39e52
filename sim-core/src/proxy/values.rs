//! Flags, variables and their values, as programs written in Go read them.
use crate::kernel::SimDuration;
use crate::model::spec::ContainerSpec;

const UNITS: [(&str, u64); 6] = [
    ("ns", 1),
    ("us", 1_000),
    ("ms", 1_000_000),
    ("s", 1_000_000_000),
    ("m", 60_000_000_000),
    ("h", 3_600_000_000_000),
];
/// Longer durations count as this one, which no run reaches.
pub(super) const FOREVER: SimDuration = SimDuration::from_secs(1_000_000_000);

/// The flags of a container, in lower case and without dashes, each with its value. A flag without one is `true`.
pub(super) fn flags(container: &ContainerSpec) -> Vec<(String, String)> {
    // A shell may have the whole command line as one argument.
    let split = |word: &'_ String| -> Vec<String> {
        if word.starts_with('-') {
            vec![word.clone()]
        } else {
            word.split_whitespace().map(str::to_owned).collect()
        }
    };
    let mut words = container.command.iter().chain(&container.args).flat_map(split).peekable();
    let mut flags = Vec::new();
    while let Some(word) = words.next() {
        let Some(flag) = word.strip_prefix("--") else { continue };
        let (name, value) = match flag.split_once('=') {
            Some((name, value)) => (name, value.to_owned()),
            None => (flag, words.next_if(|next| !next.starts_with('-')).unwrap_or_else(|| "true".to_owned())),
        };
        flags.push((name.to_ascii_lowercase(), value));
    }
    flags
}

/// The variables of a container that begin with a prefix, without it and in lower case, each with its value.
pub(super) fn variables(container: &ContainerSpec, prefix: &str) -> Vec<(String, String)> {
    let prefixed = container.env.iter().filter_map(|variable| variable.strip_prefix(prefix)?.split_once('='));
    prefixed.map(|(name, value)| (name.to_ascii_lowercase(), value.to_owned())).collect()
}

pub(super) fn boolean(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "1" | "t" | "true" => Some(true),
        "0" | "f" | "false" => Some(false),
        _ => None,
    }
}

/// `1m30s`, `1.5s`, or a number of seconds.
pub(super) fn duration(text: &str) -> Option<SimDuration> {
    let is_number = |letter: char| letter.is_ascii_digit() || letter == '.';
    let with_unit = if text.chars().all(is_number) { format!("{text}s") } else { text.to_owned() };
    let (mut rest, mut nanos) = (with_unit.as_str(), 0_u128);
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(|letter| !is_number(letter))?);
        let (unit, after) = after.split_at(after.find(is_number).unwrap_or(after.len()));
        let (_, size) = UNITS.iter().find(|(name, _)| *name == unit)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let digits: u64 = format!("{whole}{fraction}").parse().ok()?;
        let scale = 10_u128.checked_pow(u32::try_from(fraction.len()).ok()?)?;
        nanos = nanos.saturating_add(u128::from(digits) * u128::from(*size) / scale);
        rest = after;
    }
    Some(u64::try_from(nanos).map_or(FOREVER, SimDuration::from_nanos).min(FOREVER))
}

/// The items of a list with commas.
pub(super) fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}
