//! Lists of names in natural language: `web.1, web.4 to web.9 and 3 more`.

use sim_core::kernel::{SortIndirect, SortedMap};

use crate::say;
use crate::wording::locale::Locale;

/// Maximum number of parts that are written out. The rest is counted.
const PARTS_MAX: usize = 4;

/// A list of names in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Enumeration {
    pub(crate) text: String,
    /// Number of different names.
    pub(crate) distinct: usize,
    /// Number of names, including repeated ones.
    pub(crate) total: usize,
}

impl Locale {
    /// A list of names. Consecutive numbers become ranges, and repeated names are written once.
    pub(crate) fn enumerate(self, names: impl IntoIterator<Item = String>) -> Enumeration {
        self.enumerate_split(names.into_iter().map(split_number).collect())
    }

    /// Like [`enumerate`](Self::enumerate), for names that are split into their prefix and the number at their end.
    pub(crate) fn enumerate_split<P: AsRef<str> + Ord>(
        self,
        mut names: Vec<(P, Option<u64>)>,
    ) -> Enumeration {
        let total = names.len();
        let text = self.list(&ranges(&mut names, ""));
        Enumeration { text, distinct: names.len(), total }
    }

    /// One name, or several as a YAML list: `[az2, az3]`.
    pub(crate) fn bracketed(self, names: impl IntoIterator<Item = String>) -> String {
        let mut names: Vec<_> = names.into_iter().map(split_number).collect();
        let (shown, hidden) = self.parts(&ranges(&mut names, ""));
        match (shown.join(", "), hidden) {
            (list, 0) if names.len() > 1 => format!("[{list}]"),
            (list, 0) => list,
            (names, count) => say!(self, "list-bracketed-more", names, count),
        }
    }

    /// `a`, `a and b`, `a, b and c`.
    pub(crate) fn conjoin(self, parts: &[String]) -> String {
        match parts {
            [] => String::new(),
            [only] => only.clone(),
            [first @ .., last] => say!(self, "list-and", names = first.join(", "), last),
        }
    }

    /// Joins `parts`, and adds the `count` of those that are left out: `a, b and 3 more`.
    pub(crate) fn conjoin_with_more(self, parts: &[String], count: u64) -> String {
        if count == 0 {
            self.conjoin(parts)
        } else {
            say!(self, "list-more", names = parts.join(", "), count)
        }
    }

    fn list(self, ranges: &[Range<'_>]) -> String {
        let (shown, hidden) = self.parts(ranges);
        self.conjoin_with_more(&shown, hidden)
    }

    /// The first ranges, and the number of names in the others.
    fn parts(self, ranges: &[Range<'_>]) -> (Vec<String>, u64) {
        let (shown, hidden) =
            ranges.split_at(if ranges.len() > PARTS_MAX { PARTS_MAX - 1 } else { ranges.len() });
        (shown.iter().map(|range| range.text(self)).collect(), hidden.iter().map(|range| range.count).sum())
    }
}

/// A list of tasks, each with its name and its number among the tasks of that name. Ranges run over slots,
/// `web.1#2 to web.4#2`, or over the tasks of each slot, `web.1#1 to web.1#9`, whichever is shorter.
pub(super) fn enumerate_tasks(tasks: Vec<(String, Option<usize>)>, locale: Locale) -> Enumeration {
    let total = tasks.len();
    let mut by_number = SortedMap::<Option<usize>, Vec<(String, Option<u64>)>>::new();
    let mut by_slot = Vec::new();
    for (name, number) in tasks {
        let prefix = if number.is_some() { format!("{name}#") } else { name.clone() };
        by_slot.push((prefix, number.map(|number| number as u64)));
        by_number.entry(number).or_default().push(split_number(name));
    }
    let suffix = |number: &Option<usize>| number.map_or_else(String::new, |number| format!("#{number}"));
    let suffixes: Vec<String> = by_number.keys().map(suffix).collect();
    let over_slots: Vec<Range<'_>> =
        by_number.values_mut().zip(&suffixes).flat_map(|(names, suffix)| ranges(names, suffix)).collect();
    let over_tasks = ranges(&mut by_slot, "");
    let text = locale.list(if over_tasks.len() < over_slots.len() { &over_tasks } else { &over_slots });
    Enumeration { text, distinct: by_slot.len(), total }
}

/// Names with consecutive numbers.
struct Range<'a> {
    prefix: &'a str,
    numbers: Option<(u64, u64)>,
    suffix: &'a str,
    count: u64,
}

impl Range<'_> {
    fn text(&self, locale: Locale) -> String {
        let Range { prefix, suffix, .. } = self;
        match self.numbers {
            None => format!("{prefix}{suffix}"),
            Some((first, last)) if first == last => format!("{prefix}{first}{suffix}"),
            Some((first, last)) => {
                let [first, last] = [first, last].map(|number| format!("{prefix}{number}{suffix}"));
                say!(locale, "list-range", first, last)
            }
        }
    }
}

impl<'a> Range<'a> {
    /// Splits a range of two, because two names are shorter.
    fn without_pair(self) -> Vec<Self> {
        match self.numbers {
            Some((first, last)) if first + 1 == last => {
                [first, last].map(|number| Range { numbers: Some((number, number)), count: 1, ..self }).into()
            }
            _ => vec![self],
        }
    }
}

/// Sorts and deduplicates names, and joins them into ranges. The suffix follows each name.
fn ranges<'a, P: AsRef<str> + Ord>(names: &'a mut Vec<(P, Option<u64>)>, suffix: &'a str) -> Vec<Range<'a>> {
    names.sort_indirect();
    names.dedup();
    let mut ranges: Vec<Range<'_>> = Vec::new();
    for (prefix, number) in &*names {
        let prefix = prefix.as_ref();
        let previous = ranges.last_mut().filter(|range| range.prefix == prefix);
        match (previous, number) {
            (Some(Range { numbers: Some((_, last)), count, .. }), Some(number)) if *last + 1 == *number => {
                *last = *number;
                *count += 1;
            }
            _ => ranges.push(Range {
                prefix,
                numbers: number.map(|number| (number, number)),
                suffix,
                count: 1,
            }),
        }
    }
    ranges.into_iter().flat_map(Range::without_pair).collect()
}

/// A name and the number at its end, if it has one without leading zeros.
fn split_number(mut name: String) -> (String, Option<u64>) {
    let prefix = name.trim_end_matches(|c: char| c.is_ascii_digit()).len();
    let digits = &name[prefix..];
    let number = digits.parse().ok().filter(|_| digits == "0" || !digits.starts_with('0'));
    if number.is_some() {
        name.truncate(prefix);
    }
    (name, number)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(names: &[&str]) -> String {
        Locale::ENGLISH.enumerate(names.iter().map(|name| (*name).to_owned())).text
    }

    #[test]
    fn few_names_are_written_out() {
        assert_eq!(list(&["web.3"]), "web.3");
        assert_eq!(list(&["web.6", "web.3"]), "web.3 and web.6");
        assert_eq!(list(&["web.6", "web.5", "db"]), "db, web.5 and web.6");
    }

    #[test]
    fn consecutive_numbers_become_a_range() {
        assert_eq!(list(&["web.1", "web.2", "web.3", "web.10"]), "web.1 to web.3 and web.10");
        assert_eq!(
            Locale::ENGLISH.enumerate((1..=10_000).map(|slot| format!("web.{slot}"))).text,
            "web.1 to web.10000"
        );
    }

    #[test]
    fn long_lists_are_counted() {
        let odd = (0..50).map(|slot| format!("web.{}", 2 * slot + 1));
        assert_eq!(Locale::ENGLISH.enumerate(odd).text, "web.1, web.3, web.5 and 47 more");
    }

    #[test]
    fn what_happened_to_one_thing_several_times_is_counted() {
        let names = ["a.1", "a.1", "a.2"].map(str::to_owned);
        assert_eq!(
            Locale::ENGLISH.enumerate(names),
            Enumeration { text: "a.1 and a.2".to_owned(), distinct: 2, total: 3 }
        );
    }

    #[test]
    fn ranges_of_tasks_run_over_slots_or_over_the_tasks_of_a_slot() {
        let list = |tasks: &[(u32, usize)]| {
            let task = |(slot, number): &(u32, usize)| {
                (format!("web.{slot}"), Some(*number).filter(|number| *number > 0))
            };
            enumerate_tasks(tasks.iter().map(task).collect(), Locale::ENGLISH).text
        };
        assert_eq!(list(&[(1, 2), (2, 2), (3, 2), (4, 0)]), "web.4 and web.1#2 to web.3#2");
        assert_eq!(list(&[(1, 1), (1, 2), (1, 3), (1, 4)]), "web.1#1 to web.1#4");
    }

    #[test]
    fn a_number_with_leading_zeros_is_part_of_the_name() {
        assert_eq!(list(&["node-01", "node-02"]), "node-01 and node-02");
    }
}
