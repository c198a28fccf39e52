//! Parses flag values as docker's client does.
use sim_core::kernel::SimDuration;
use sim_core::model::{
    Availability, EndpointMode, FailureAction, HEARTBEAT_EPSILON, NodeRole, RestartCondition, UpdateOrder,
};
use stacks::units::{ParseError, ParseErrorKind};

use super::CommandError;
use crate::units::{self, Quantity, UnitError, UnitFault};

/// The reason why a value is rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Refused {
    pub(super) reason: String,
    /// True if docker may accept the value.
    pub(super) is_limitation: bool,
}

impl From<String> for Refused {
    fn from(reason: String) -> Self {
        Refused { reason, is_limitation: false }
    }
}

impl From<Refused> for String {
    fn from(refused: Refused) -> Self {
        refused.reason
    }
}

impl std::fmt::Display for Refused {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.reason)
    }
}

impl std::error::Error for Refused {}

/// The result of a parser for a value that docker rejects too.
pub(super) fn refused<T>(reason: impl Into<String>) -> Result<T, Refused> {
    Err(reason.into().into())
}

/// The result of a parser for a value that only the simulator is known to reject.
pub(super) fn not_simulated<T>(reason: impl Into<String>) -> Result<T, Refused> {
    Err(Refused { reason: reason.into(), is_limitation: true })
}

/// The value of a boolean flag, as Go parses booleans.
pub(super) fn boolean(text: &str) -> Result<bool, Refused> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => refused("expected true or false"),
    }
}

/// The heartbeat period; zero is docker's default. The dispatcher shortens each period by up to half a second, so a
/// shorter one cannot be simulated.
pub(super) fn heartbeat(text: &str) -> Result<SimDuration, Refused> {
    let period = duration(text).map_err(|error| error.to_string())?;
    if !period.is_zero() && period <= HEARTBEAT_EPSILON {
        return not_simulated(format!("the simulator needs a period longer than {HEARTBEAT_EPSILON}"));
    }
    Ok(period)
}

/// A Go duration that is not negative.
pub(super) fn duration(text: &str) -> Result<SimDuration, UnitError> {
    let nanos = stacks::units::duration(text).map_err(|error| unit_error(Quantity::Duration, error))?.0;
    let negative = |_| UnitError { quantity: Quantity::Duration, fault: UnitFault::Negative };
    u64::try_from(nanos).map(SimDuration::from_nanos).map_err(negative)
}

/// A duration that the client does not check. Managers reject negative ones, which are in the upper half of the range.
pub(super) fn signed_duration(text: &str) -> Result<SimDuration, UnitError> {
    let nanos = stacks::units::duration(text).map_err(|error| unit_error(Quantity::Duration, error))?.0;
    Ok(SimDuration::from_nanos(nanos.cast_unsigned()))
}

/// A size; a bare number is bytes.
pub(super) fn size(text: &str) -> Result<i64, UnitError> {
    match stacks::units::size(text).map_err(|error| unit_error(Quantity::Size, error))? {
        i64::MAX => Err(UnitError { quantity: Quantity::Size, fault: UnitFault::TooLarge }),
        bytes => Ok(bytes),
    }
}

/// A number of CPUs. Docker's client accepts negative numbers, and managers reject them (spec scheduler 18).
pub(super) fn cpus(text: &str) -> Result<i64, UnitError> {
    stacks::units::cpus(text).map_err(|error| unit_error(Quantity::Cpus, error))
}

/// An error of docker's parsers as a scenario error, which has a hint.
fn unit_error(quantity: Quantity, error: ParseError) -> UnitError {
    let fault = match error.kind {
        ParseErrorKind::MissingUnit => UnitFault::NoUnit,
        ParseErrorKind::UnknownUnit(unit) => UnitFault::UnknownUnit(unit),
        ParseErrorKind::Negative => UnitFault::Negative,
        ParseErrorKind::Overflow => UnitFault::TooLarge,
        ParseErrorKind::TooPrecise => UnitFault::TooPrecise,
        ParseErrorKind::Syntax => UnitFault::NotANumber,
    };
    UnitError { quantity, fault }
}

/// The ratio of failures. The client accepts any number, and managers reject what is not between 0 and 1, with the same
/// words for too much and too little.
pub(super) fn ratio(text: &str) -> Result<u32, UnitError> {
    match units::ratio(&without_exponent(text)) {
        Err(UnitError { fault: UnitFault::Negative, .. }) => Ok(u32::MAX),
        ratio => ratio,
    }
}

/// A number such as `1e-2` as a plain decimal one. Any other text remains as it is.
fn without_exponent(text: &str) -> String {
    let parts = text.split_once(['e', 'E']).and_then(|(number, exponent)| {
        let exponent = exponent.parse::<i32>().ok().filter(|exponent| exponent.abs() <= 12)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let is_plain =
            !number.is_empty() && (whole.to_owned() + fraction).chars().all(|c| c.is_ascii_digit());
        is_plain.then_some((whole, fraction, exponent))
    });
    let Some((whole, fraction, exponent)) = parts else { return text.to_owned() };
    let zeros = "0".repeat(exponent.unsigned_abs() as usize);
    let (digits, point) = match exponent {
        ..0 => (format!("{zeros}{whole}{fraction}"), whole.len()),
        0.. => (format!("{whole}{fraction}{zeros}"), whole.len() + exponent as usize),
    };
    format!("{}.{}", &digits[..point], &digits[point..])
}

/// A whole number of a flag. Like Go, docker reads `010` as octal, `0x10` as hexadecimal and `0b10` as binary.
pub(super) fn number(text: &str) -> Result<u64, Refused> {
    // Between digits, Go ignores underscores.
    let is_grouped = text.split('_').all(|group| !group.is_empty());
    let text = if is_grouped { text.replace('_', "") } else { text.to_owned() };
    let text = text.as_str();
    let (radix, digits) = match text.as_bytes() {
        [b'0', b'x' | b'X', ..] => (16, &text[2..]),
        [b'0', b'o' | b'O', ..] => (8, &text[2..]),
        [b'0', b'b' | b'B', ..] => (2, &text[2..]),
        [b'0', _, ..] => (8, &text[1..]),
        _ => (10, text),
    };
    match whole_number(digits, radix) {
        Err(_) if radix == 8 && whole_number(digits, 10).is_ok() => {
            refused("docker reads a number that begins with 0 as octal; leave out the 0")
        }
        number => number,
    }
}

fn whole_number(digits: &str, radix: u32) -> Result<u64, Refused> {
    if digits.is_empty() || !digits.chars().all(|c| c.is_digit(radix)) {
        return refused("expected a whole number");
    }
    u64::from_str_radix(digits, radix).or_else(|_| refused("the number is too large"))
}

/// The number of replicas of a flag.
pub(super) fn replicas(text: &str) -> Result<u64, Refused> {
    at_most_replicas_max(number(text)?)
}

/// The number of replicas in `service scale web=3`, which is always decimal.
pub(super) fn decimal_replicas(text: &str) -> Result<u64, Refused> {
    at_most_replicas_max(whole_number(text, 10)?)
}

fn at_most_replicas_max(replicas: u64) -> Result<u64, Refused> {
    let limit = &stacks::limits::REPLICAS;
    limit.check(replicas).or_else(|_| not_simulated(format!("the maximum is {}", limit.max)))
}

/// A whole number that may be negative.
pub(super) fn signed_number(text: &str) -> Result<i64, Refused> {
    let (sign, digits) = text.strip_prefix('-').map_or((1, text), |digits| (-1, digits));
    let number = i64::try_from(number(digits)?);
    number.map(|number| sign * number).or_else(|_| refused("the number is too large"))
}

/// The retries of a health check. Managers reject negative ones, which are in the upper half of the range.
pub(super) fn retries(text: &str) -> Result<u32, Refused> {
    let number = i32::try_from(signed_number(text)?);
    number.map(i32::cast_unsigned).or_else(|_| refused("the number is too large"))
}

/// The value of an enumeration.
fn one_of<T: Copy>(text: &str, words: &[(&str, T)]) -> Result<T, Refused> {
    if let Some((_, meaning)) = words.iter().find(|(word, _)| *word == text) {
        return Ok(*meaning);
    }
    let words = words.iter().map(|(word, _)| *word).collect::<Vec<_>>();
    refused(format!("expected one of: {}", words.join(", ")))
}

pub(super) fn restart_condition(text: &str) -> Result<RestartCondition, Refused> {
    let words = [
        ("none", RestartCondition::None),
        ("on-failure", RestartCondition::OnFailure),
        ("any", RestartCondition::Any),
    ];
    one_of(text, &words)
}

pub(super) fn update_failure_action(text: &str) -> Result<FailureAction, Refused> {
    let words = [
        ("pause", FailureAction::Pause),
        ("continue", FailureAction::Continue),
        ("rollback", FailureAction::Rollback),
    ];
    one_of(text, &words)
}

pub(super) fn update_order(text: &str) -> Result<UpdateOrder, Refused> {
    one_of(text, &[("start-first", UpdateOrder::StartFirst), ("stop-first", UpdateOrder::StopFirst)])
}

pub(super) fn endpoint_mode(text: &str) -> Result<EndpointMode, Refused> {
    one_of(&text.to_lowercase(), &[("vip", EndpointMode::Vip), ("dnsrr", EndpointMode::DnsRoundRobin)])
}

pub(super) fn availability(text: &str) -> Result<Availability, Refused> {
    let words =
        [("active", Availability::Active), ("pause", Availability::Pause), ("drain", Availability::Drain)];
    one_of(&text.to_lowercase(), &words)
}

pub(super) fn role(text: &str) -> Result<NodeRole, Refused> {
    one_of(text, &[("worker", NodeRole::Worker), ("manager", NodeRole::Manager)])
}

/// Parsed by the engine instead of the client.
pub(super) fn role_in_any_case(text: &str) -> Result<NodeRole, Refused> {
    role(&text.to_lowercase())
}

/// A node label. Unlike other labels, its name may contain white space.
pub(super) fn node_label(text: &str) -> Result<(String, String), Refused> {
    match text.split_once('=').unwrap_or((text, "")) {
        ("", _) => refused("the name is empty"),
        (key, value) => Ok((key.to_owned(), value.to_owned())),
    }
}

/// A label: `key=value`, or only a key with an empty value.
pub(super) fn label(text: &str) -> Result<(String, String), Refused> {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    match key.trim_start_matches([' ', '\t', '\n']) {
        "" => refused("the name is empty"),
        key if key.contains(char::is_whitespace) => refused("the name contains whitespace"),
        _ => Ok((key.to_owned(), value.to_owned())),
    }
}

/// An environment variable. Without a value, docker would take it from the environment of the client, which does not
/// exist here.
pub(super) fn env(text: &str) -> Result<String, Refused> {
    match text.split_once('=') {
        Some(("", _)) => refused("the name is empty"),
        Some((_, value)) => template(value).map(|_| text.to_owned()),
        // Without such a variable in the client environment, docker sends only the name, which removes the variable.
        None if !text.is_empty() => Ok(text.to_owned()),
        None => refused("the name is empty"),
    }
}

/// A string that may contain Go templates, such as `{{.Task.Slot}}`.
pub(super) fn template(text: &str) -> Result<String, Refused> {
    match sim_core::model::template::check(text) {
        Ok(()) => Ok(text.to_owned()),
        Err(error) => refused(error.to_string()),
    }
}

/// A placement preference; only `spread=...` exists.
pub(super) fn preference(text: &str) -> Result<String, Refused> {
    match text.split_once('=') {
        Some(("spread", descriptor)) => Ok(descriptor.to_owned()),
        Some((strategy, _)) if !strategy.is_empty() => {
            refused(format!("unsupported placement preference {strategy} (only spread is supported)"))
        }
        _ => refused("placement preference must be of the format \"<strategy>=<arg>\""),
    }
}

/// A filter: `key=value`.
pub(super) fn filter(text: &str) -> Result<(String, String), Refused> {
    match text.split_once('=') {
        Some((key, value)) => Ok((key.trim().to_lowercase(), value.trim().to_owned())),
        None => refused("bad format of filter (expected name=value)"),
    }
}

/// The words in the value of a flag, split as a shell does.
pub(super) fn shell_words(flag: &str, text: &str) -> Result<Vec<String>, CommandError> {
    if text.trim().is_empty() {
        return Ok(Vec::new());
    }
    crate::shell::split(text).map_err(|error| CommandError::value(flag, text, &error.problem.to_string()))
}

/// The address of a name server.
pub(super) fn nameserver(text: &str) -> Result<String, Refused> {
    match text.trim().parse::<std::net::IpAddr>() {
        Ok(address) => Ok(address.to_string()),
        Err(_) => refused(format!("{text} is not an ip address")),
    }
}

/// An extra host: `name:address` or `name=address`, as the line `address name`.
pub(super) fn extra_host(text: &str) -> Result<String, Refused> {
    let (name, address) = match text.split_once('=').or_else(|| text.split_once(':')) {
        Some((name, address)) if !name.is_empty() && !name.contains(':') => (name, address),
        _ => return refused("expected NAME:ADDRESS"),
    };
    let address = address.strip_prefix('[').and_then(|inner| inner.strip_suffix(']')).unwrap_or(address);
    if address != "host-gateway" && address.parse::<std::net::IpAddr>().is_err() {
        return refused(format!("`{address}` is not an IP address"));
    }
    Ok(format!("{address} {name}"))
}

/// A kernel parameter: `name=value`.
pub(super) fn sysctl(text: &str) -> Result<String, Refused> {
    match text.split_once('=') {
        Some((name, _)) if !name.is_empty() => Ok(text.to_owned()),
        _ => refused(format!("sysctl '{text}' is not whitelisted: expected NAME=VALUE")),
    }
}

/// A ulimit: `name=soft` or `name=soft:hard`.
pub(super) fn ulimit(text: &str) -> Result<String, Refused> {
    const NAMES: [&str; 15] = [
        "core",
        "cpu",
        "data",
        "fsize",
        "locks",
        "memlock",
        "msgqueue",
        "nice",
        "nofile",
        "nproc",
        "rss",
        "rtprio",
        "rttime",
        "sigpending",
        "stack",
    ];
    let Some((name, limits)) = text.split_once('=') else {
        return refused(format!("invalid ulimit argument: {text}"));
    };
    if !NAMES.contains(&name) {
        return refused(format!("invalid ulimit type: {name}"));
    }
    let (soft, hard) = limits.split_once(':').unwrap_or((limits, limits));
    match (soft.parse::<i64>(), hard.parse::<i64>()) {
        // -1 means no limit.
        (Ok(soft), Ok(hard)) if hard != -1 && (soft > hard || soft == -1) => {
            refused(format!("ulimit soft limit must be less than or equal to hard limit: {soft} > {hard}"))
        }
        (Ok(soft), Ok(hard)) if soft == hard => Ok(format!("{name}={soft}")),
        (Ok(soft), Ok(hard)) => Ok(format!("{name}={soft}:{hard}")),
        _ => refused("expected whole numbers, such as nofile=1024:2048"),
    }
}

/// A domain of `--dns-search`; a dot stands for none.
pub(super) fn domain(text: &str) -> Result<String, Refused> {
    let domain = text.trim();
    let is_label = |label: &str| {
        let in_label = |character: char| character.is_ascii_alphanumeric() || character == '-';
        !label.is_empty() && label.chars().all(in_label) && !label.starts_with('-') && !label.ends_with('-')
    };
    let has_letter = domain.contains(|character: char| character.is_ascii_alphabetic());
    if domain == "." || (has_letter && domain.strip_suffix('.').unwrap_or(domain).split('.').all(is_label)) {
        return Ok(domain.to_owned());
    }
    refused(format!("{text} is not a valid domain"))
}
