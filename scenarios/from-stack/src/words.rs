//! Formats durations, sizes and lists.
use std::time::Duration;

use dumps::errors::readable_error;
pub use dumps::scenario::cpus;
use dumps::secrets::HIDDEN;
pub use reports::analysis::sites::key_in_stack as key;
use reports::counted;
use reports::locale::Locale;
pub use reports::on_one_line as plain;
pub use reports::phrases::joined;
pub use reports::phrases::shortened;
use reports::wording::obstacles::{breakdown_text, obstacle_label};
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::command::STACK_LABEL;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::spec::Labels;

/// The most names of a list.
pub const NAMES_MAX: usize = 5;

/// A rounded duration: `17 s`, `0.4 s`, `3 min`.
pub fn span(duration: SimDuration) -> String {
    let (number, unit) = round(duration);
    format!("{number} {unit}")
}

/// A range of rounded durations: `38 to 46 s`, or `38 s` if both ends round to that.
pub fn spans(least: SimDuration, most: SimDuration) -> String {
    match (round(least), round(most)) {
        (low, high) if low == high => span(most),
        ((low, unit), (_, other_unit)) if unit == other_unit => format!("{low} to {}", span(most)),
        _ => format!("{} to {}", span(least), span(most)),
    }
}

/// `restart delay`
pub fn obstacle_name(obstacle: Obstacle) -> String {
    obstacle_label(obstacle.kind(), Locale::ENGLISH)
}

/// `5.0 s restart delay, 0.4 s start`
pub fn time_spent(breakdown: &Breakdown) -> String {
    breakdown_text(breakdown, Locale::ENGLISH)
}

/// The number and the unit of a rounded duration.
fn round(duration: SimDuration) -> (String, &'static str) {
    let millis = duration.as_nanos().div_ceil(1_000_000);
    match millis {
        0 => ("0".to_owned(), "s"),
        1..1_000 => (format!("0.{}", millis.div_ceil(100).min(9)), "s"),
        1_000..120_000 => (((millis + 500) / 1_000).to_string(), "s"),
        _ => (((millis + 30_000) / 60_000).to_string(), "min"),
    }
}

/// A duration as stack files have it: `1m30s`.
pub(crate) fn stack_duration(span: SimDuration) -> String {
    let nanos = span.as_nanos();
    if nanos == 0 {
        return "0s".to_owned();
    }
    let units = [("h", 3_600_000_000_000), ("m", 60_000_000_000), ("s", 1_000_000_000), ("ms", 1_000_000)];
    let mut rest = nanos;
    let mut text = String::new();
    for (unit, length) in units {
        if rest >= length {
            text.push_str(&format!("{}{unit}", rest / length));
            rest %= length;
        }
    }
    if rest > 0 { format!("{nanos}ns") } else { text }
}

/// A number of bytes as stack files have it: `512m`.
#[must_use]
pub fn memory(bytes: i64) -> String {
    let units = [("g", 1_i64 << 30), ("m", 1 << 20), ("k", 1 << 10)];
    let unit = units.into_iter().find(|(_, size)| bytes != 0 && bytes % size == 0);
    unit.map_or_else(|| format!("{bytes}b"), |(unit, size)| format!("{}{unit}", bytes / size))
}

/// The name of a variable as it may be printed. A malformed one can have its value in it.
pub fn variable_name(name: &str) -> String {
    plain(&dumps::secrets::readable_name(name))
}

/// `w1, w2 and w3`, with a number instead of names that would make it long.
pub fn list<S: AsRef<str>>(names: &[S]) -> String {
    list_with(names, "and")
}

/// `w1, w2 or w3` with any conjunction. More than [`NAMES_MAX`] names end with the number of the rest.
pub fn list_with<S: AsRef<str>>(names: &[S], conjunction: &str) -> String {
    let (named, more) = names.split_at(if names.len() > NAMES_MAX { NAMES_MAX - 1 } else { names.len() });
    let more = (!more.is_empty()).then(|| format!("{} more", more.len()));
    let items: Vec<&str> = named.iter().map(AsRef::as_ref).chain(more.as_deref()).collect();
    if items.is_empty() { "nothing".to_owned() } else { joined(&items, conjunction) }
}

/// `w1, w2 and w3`, however many there are.
pub fn full_list<S: AsRef<str>>(names: &[S]) -> String {
    if names.is_empty() { list(names) } else { joined(names, "and") }
}

/// How sentences name the services and volumes of a stack that is audited alone: `web` for `shop_web`. None for full names.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub Option<&'a str>);

impl Names<'_> {
    pub fn of(self, name: &str) -> &str {
        self.0.map_or(name, |stack| key(stack, name))
    }

    pub fn list<S: AsRef<str>>(self, names: &[S]) -> String {
        list(&names.iter().map(|name| self.of(name.as_ref())).collect::<Vec<_>>())
    }

    /// The list of these names, if there are any.
    pub fn any(self, names: impl IntoIterator<Item = impl AsRef<str>>) -> Option<String> {
        let names = Vec::from_iter(names);
        (!names.is_empty()).then(|| self.list(&names))
    }
}

/// Values by their keys, in the order in which these first appear.
pub fn grouped<K: PartialEq, V>(pairs: impl Iterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut groups: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in pairs {
        match groups.iter_mut().find(|(group_key, _)| *group_key == key) {
            Some((_, values)) => values.push(value),
            None => groups.push((key, vec![value])),
        }
    }
    groups
}

/// Each item once, where it first appears.
pub fn distinct<T: Ord + Clone>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut seen = SortedSet::new();
    items.into_iter().filter(|item| seen.insert(item.clone())).collect()
}

/// True if labels say that an object belongs to a stack.
pub fn belongs(labels: &Labels, stack: &str) -> bool {
    labels.get(STACK_LABEL).is_some_and(|label| label == stack)
}

/// `, "the readable part of an error"`, if it has one.
pub fn quoted(error: &str) -> String {
    let parts = readable_error(error)
        .replace(&format!(": {HIDDEN}"), " …")
        .replace(HIDDEN, "…")
        .replace("…:", "…")
        .replace("… /v2/ …", "…")
        .replace("… exec …", "…");
    if parts.contains(char::is_alphabetic) { format!(", \"{parts}\"") } else { String::new() }
}

/// `40 s`, `3 min`, `5 hours` or `2 days`.
pub fn age(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..120 => format!("{seconds} s"),
        seconds @ 120..7_200 => format!("{} min", seconds / 60),
        seconds @ 7_200..172_800 => counted(seconds / 3_600, "hour"),
        seconds => counted(seconds / 86_400, "day"),
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn spans_are_rounded_as_people_say_them() {
        let texts = [0, 40, 1_170, 17_490, 125_000].map(|millis| span(SimDuration::from_millis(millis)));
        assert_eq!(texts, ["0 s", "0.1 s", "1 s", "17 s", "2 min"]);
        let from_to = |least, most| spans(SimDuration::from_secs(least), SimDuration::from_secs(most));
        assert_eq!(
            [from_to(38, 46), from_to(5, 5), from_to(50, 300)],
            ["38 to 46 s", "5 s", "50 s to 5 min"]
        );
    }

    #[test]
    fn settings_are_written_as_in_stack_files() {
        assert_eq!(stack_duration(SimDuration::from_secs(90)), "1m30s");
        assert_eq!([memory(512 << 20), memory(2 << 30), memory(1_000)], ["512m", "2g", "1000b"]);
        assert_eq!([cpus(500_000_000), cpus(2_000_000_000)], ["0.5", "2"]);
    }

    #[test]
    fn long_lists_are_cut() {
        assert_eq!(list(&["a", "b", "c", "d", "e", "f"]), "a, b, c, d and 2 more");
    }
}
