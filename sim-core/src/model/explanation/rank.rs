//! The rank that a placement policy gives a node. Its keys have names, so that it explains itself.
use std::cmp::Ordering;
use std::fmt;

/// Named sort keys, compared in order: the first key that differs decides. Give all nodes the same keys.
///
/// `Rank::new().lowest("tasks in the zone", 2).highest("free memory", bytes)` prefers the emptiest zone, and within it the
/// node with the most free memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rank {
    keys: Vec<RankKey>,
}

/// One sort key of a [`Rank`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RankKey {
    /// What is compared.
    pub name: &'static str,
    /// The node's value.
    pub value: i64,
    /// True if a higher value is better.
    pub prefers_highest: bool,
}

impl Rank {
    /// A rank without keys, with which all nodes tie.
    #[must_use]
    pub fn new() -> Self {
        Rank::default()
    }

    /// Adds a key for which the lowest value wins. It can be any integer; one that `i64` cannot hold counts as `i64::MAX`.
    #[must_use]
    pub fn lowest(mut self, name: &'static str, value: impl TryInto<i64>) -> Self {
        self.keys.push(RankKey { name, value: value.try_into().unwrap_or(i64::MAX), prefers_highest: false });
        self
    }

    /// Adds a key for which the highest value wins.
    #[must_use]
    pub fn highest(mut self, name: &'static str, value: impl TryInto<i64>) -> Self {
        self.keys.push(RankKey { name, value: value.try_into().unwrap_or(i64::MAX), prefers_highest: true });
        self
    }

    /// Adds the keys of another rank, which break the remaining ties.
    #[must_use]
    pub fn then(mut self, tie_breaker: Rank) -> Self {
        self.keys.extend(tie_breaker.keys);
        self
    }

    /// The keys in order.
    #[must_use]
    pub fn keys(&self) -> &[RankKey] {
        &self.keys
    }

    /// `Less` if this rank is the better one.
    pub(crate) fn compare(&self, other: &Rank) -> Ordering {
        self.keys.iter().map(RankKey::cost).cmp(other.keys.iter().map(RankKey::cost))
    }

    /// The first pair of keys that differ.
    pub(super) fn deciding_keys(&self, other: &Rank) -> Option<(RankKey, RankKey)> {
        let mut pairs = self.keys.iter().copied().zip(other.keys.iter().copied());
        pairs.find(|(key, others)| key.cost() != others.cost())
    }
}

impl RankKey {
    /// Lower is better.
    fn cost(&self) -> i128 {
        if self.prefers_highest { -i128::from(self.value) } else { i128::from(self.value) }
    }
}

/// `tasks in the zone: 2, all tasks: 5`.
impl fmt::Display for Rank {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.keys.is_empty() {
            return f.write_str("accepted");
        }
        let keys: Vec<String> = self.keys.iter().map(|key| format!("{}: {}", key.name, key.value)).collect();
        f.write_str(&keys.join(", "))
    }
}
