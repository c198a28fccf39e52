//! Placement constraints: `node.labels.zone==a` and the like (spec scheduler 12).
//!
//! The scheduler's filter, the constraint enforcer and the global orchestrators use them to check whether a node
//! satisfies all constraints of a list. A value is always literal: it may contain the special characters of regular
//! expressions, but they have no special meaning.
use std::fmt;
use std::net::IpAddr;

use super::{Node, NodeRole};

/// One parsed constraint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Constraint {
    key: String,
    operator: Operator,
    value: String,
    subject: ConstraintKey,
}

/// How a constraint compares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    /// `==`: the node must have the value.
    Equal,
    /// `!=`: the node must not have the value.
    NotEqual,
}

/// Why a constraint expression does not parse; the texts are SwarmKit's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ConstraintError {
    /// Neither `==` nor `!=` occurs.
    NoOperator,
    /// The text before the operator is not a valid key.
    InvalidKey(String),
    /// The text after the operator is not a valid value.
    InvalidValue(String),
}

/// The property of a node that a constraint is about, determined once from its key.
#[derive(Clone, Debug, PartialEq, Eq)]
enum ConstraintKey {
    Id,
    Hostname,
    Address(Option<AddressRange>),
    Role,
    Os,
    Architecture,
    NodeLabel(String),
    EngineLabel(String),
    /// An unknown key: no node satisfies the constraint, whatever its operator.
    Unknown,
}

/// The value of a `node.ip` constraint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AddressRange {
    One(IpAddr),
    Network { address: IpAddr, prefix_bits: u32 },
}

/// Parses a list of expressions. Fails at the first invalid one.
pub fn parse<'a>(expressions: impl IntoIterator<Item = &'a str>) -> Result<Vec<Constraint>, ConstraintError> {
    expressions.into_iter().map(Constraint::parse).collect()
}

/// True if the node satisfies all constraints. The text of the node's id depends on `seed`, the seed of the run.
#[must_use]
pub fn node_matches(constraints: &[Constraint], node: &Node, seed: u64) -> bool {
    constraints.iter().all(|constraint| constraint.holds_for(node, seed))
}

impl Constraint {
    /// Parses one expression.
    pub fn parse(expression: &str) -> Result<Self, ConstraintError> {
        // The whole text is searched for `==` before `!=`, so `a!=b==c` has the key `a!=b`.
        let (operator, (key, value)) = (expression.split_once("==").map(|parts| (Operator::Equal, parts)))
            .or_else(|| expression.split_once("!=").map(|parts| (Operator::NotEqual, parts)))
            .ok_or(ConstraintError::NoOperator)?;
        let (key, value) = (key.trim(), value.trim());
        if !is_key(key) {
            return Err(ConstraintError::InvalidKey(key.to_owned()));
        }
        if value.is_empty() || !value.chars().all(is_value_character) {
            return Err(ConstraintError::InvalidValue(value.to_owned()));
        }
        let subject = ConstraintKey::of(key, value);
        Ok(Constraint { key: key.to_owned(), operator, value: value.to_owned(), subject })
    }

    /// The key as the user wrote it.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }

    /// The operator.
    #[must_use]
    pub fn operator(&self) -> Operator {
        self.operator
    }

    /// The value as the user wrote it.
    #[must_use]
    pub fn value(&self) -> &str {
        &self.value
    }

    /// Compares the value with those of a node: `==` requires it to be among `found`, `!=` requires it not to be.
    #[must_use]
    pub fn compares<'a>(&self, found: impl IntoIterator<Item = &'a str>) -> bool {
        self.wants(found.into_iter().any(|text| equal_fold(text, &self.value)))
    }

    /// True if the node satisfies the constraint.
    #[must_use]
    pub fn holds_for(&self, node: &Node, seed: u64) -> bool {
        match &self.subject {
            ConstraintKey::Id => self.compares([node.id.text(seed).as_str()]),
            ConstraintKey::Address(None) | ConstraintKey::Unknown => false,
            ConstraintKey::Address(Some(range)) => {
                self.wants(node.status.address.is_some_and(|address| range.contains(address)))
            }
            ConstraintKey::Hostname
            | ConstraintKey::Role
            | ConstraintKey::Os
            | ConstraintKey::Architecture
            | ConstraintKey::NodeLabel(_)
            | ConstraintKey::EngineLabel(_) => self.compares([self.subject.text_of(node)]),
        }
    }

    /// The node's value for the key of this constraint, for explanations.
    #[must_use]
    pub fn found_on(&self, node: &Node, seed: u64) -> String {
        match &self.subject {
            ConstraintKey::Id => node.id.text(seed),
            ConstraintKey::Address(_) => node.status.address.map_or_else(String::new, |ip| ip.to_string()),
            ConstraintKey::Unknown
            | ConstraintKey::Hostname
            | ConstraintKey::Role
            | ConstraintKey::Os
            | ConstraintKey::Architecture
            | ConstraintKey::NodeLabel(_)
            | ConstraintKey::EngineLabel(_) => self.subject.text_of(node).to_owned(),
        }
    }

    /// True if it compares a label of the node or of its engine.
    pub(crate) fn is_about_label(&self) -> bool {
        matches!(self.subject, ConstraintKey::NodeLabel(_) | ConstraintKey::EngineLabel(_))
    }

    fn wants(&self, equal: bool) -> bool {
        equal == (self.operator == Operator::Equal)
    }
}

impl ConstraintKey {
    fn of(key: &str, value: &str) -> Self {
        const FIXED: [(&str, ConstraintKey); 5] = [
            ("node.id", ConstraintKey::Id),
            ("node.hostname", ConstraintKey::Hostname),
            ("node.role", ConstraintKey::Role),
            ("node.platform.os", ConstraintKey::Os),
            ("node.platform.arch", ConstraintKey::Architecture),
        ];
        if let Some((_, subject)) = FIXED.into_iter().find(|(name, _)| equal_fold(key, name)) {
            return subject;
        }
        if equal_fold(key, "node.ip") {
            return ConstraintKey::Address(AddressRange::parse(value));
        }
        if let Some(label) = label_name(key, "node.labels.") {
            return ConstraintKey::NodeLabel(label.to_owned());
        }
        if let Some(label) = label_name(key, "engine.labels.") {
            return ConstraintKey::EngineLabel(label.to_owned());
        }
        ConstraintKey::Unknown
    }

    /// The node's value; empty if the node has not reported one.
    fn text_of<'a>(&self, node: &'a Node) -> &'a str {
        let platform = node.description.as_ref().and_then(|description| description.platform.as_ref());
        match self {
            ConstraintKey::Hostname => node.hostname(),
            // The observed role, not the desired one.
            ConstraintKey::Role if node.role == NodeRole::Manager => "MANAGER",
            ConstraintKey::Role => "WORKER",
            ConstraintKey::Os => platform.map_or("", |platform| &platform.os),
            ConstraintKey::Architecture => platform.map_or("", |platform| &platform.architecture),
            ConstraintKey::NodeLabel(label) => node.label(label),
            ConstraintKey::EngineLabel(label) => node.engine_label(label),
            ConstraintKey::Id | ConstraintKey::Address(_) | ConstraintKey::Unknown => "",
        }
    }
}

impl AddressRange {
    fn parse(text: &str) -> Option<Self> {
        if let Ok(address) = text.parse::<IpAddr>() {
            return Some(AddressRange::One(address.to_canonical()));
        }
        let (address, bits) = text.split_once('/')?;
        let address: IpAddr = address.parse().ok()?;
        if bits.is_empty() || !bits.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let prefix_bits: u32 = bits.parse().ok()?;
        let width = if address.is_ipv4() { 32 } else { 128 };
        if prefix_bits > width {
            return None;
        }
        // An IPv4 network written as IPv6 is an IPv4 network if its prefix covers the mapping.
        let canonical = address.to_canonical();
        if canonical != address && prefix_bits >= 96 {
            return Some(AddressRange::Network { address: canonical, prefix_bits: prefix_bits - 96 });
        }
        Some(AddressRange::Network { address, prefix_bits })
    }

    fn contains(self, other: IpAddr) -> bool {
        match (self, other.to_canonical()) {
            (AddressRange::One(address), other) => address == other,
            (AddressRange::Network { address: IpAddr::V4(address), prefix_bits }, IpAddr::V4(other)) => {
                let host_bits = 32 - prefix_bits;
                (u64::from(address.to_bits()) >> host_bits) == (u64::from(other.to_bits()) >> host_bits)
            }
            (AddressRange::Network { address: IpAddr::V6(address), prefix_bits }, IpAddr::V6(other)) => {
                let differing = address.to_bits() ^ other.to_bits();
                differing.checked_shr(128 - prefix_bits).unwrap_or(0) == 0
            }
            (AddressRange::Network { .. }, _) => false,
        }
    }
}

/// The label name after a prefix, which is compared case-insensitively. `None` if no name follows.
#[must_use]
pub fn label_name<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let (start, label) = text.split_at_checked(prefix.len())?;
    (equal_fold(start, prefix) && !label.is_empty()).then_some(label)
}

/// True if two texts differ in case only.
fn equal_fold(left: &str, right: &str) -> bool {
    let mut right = right.chars().map(fold);
    left.chars().all(|character| right.next() == Some(fold(character))) && right.next().is_none()
}

/// Simple case folding, limited to ASCII letters and the two other characters that fold to one. Keys and values need
/// no more.
fn fold(character: char) -> char {
    match character {
        '\u{17f}' => 's',
        '\u{212a}' => 'k',
        _ => character.to_ascii_lowercase(),
    }
}

/// `[a-z_][a-z0-9\-_.]+`, case-insensitive.
fn is_key(text: &str) -> bool {
    let mut characters = text.chars().map(fold);
    let first = characters.next();
    let mut rest = characters.peekable();
    first.is_some_and(|c| c.is_ascii_lowercase() || c == '_')
        && rest.peek().is_some()
        && rest.all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_.".contains(c))
}

fn is_value_character(character: char) -> bool {
    fold(character).is_ascii_alphanumeric() || ":-_ \t\n\u{c}\r.*()?+[]\\^$|/".contains(character)
}

impl fmt::Display for Operator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Operator::Equal => "==",
            Operator::NotEqual => "!=",
        })
    }
}

impl fmt::Display for Constraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.key, self.operator, self.value)
    }
}

impl fmt::Display for ConstraintError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConstraintError::NoOperator => f.write_str("constraint expected one operator from ==, !="),
            ConstraintError::InvalidKey(key) => write!(f, "key '{key}' is invalid"),
            ConstraintError::InvalidValue(value) => write!(f, "value '{value}' is invalid"),
        }
    }
}

impl std::error::Error for ConstraintError {}

#[cfg(test)]
mod tests;
