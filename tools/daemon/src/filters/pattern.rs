//! The regular expressions of filters such as `name`, as far as names need them.
//!
//! Matching follows all paths at once, so its cost is the length of the pattern times that of the name.
use std::iter::Peekable;
use std::ops::RangeInclusive;
use std::str::Chars;

/// The length of a pattern, at most.
const LENGTH_MAX: usize = 1_000;

/// Alternatives, each a sequence of items.
#[derive(Clone, Debug)]
pub(crate) struct Pattern(Vec<Vec<Item>>);

#[derive(Clone, Debug)]
enum Item {
    Start,
    End,
    /// A character in these ranges or, if negated, outside them.
    Class {
        ranges: Vec<RangeInclusive<char>>,
        is_negated: bool,
        repeats: bool,
    },
    Optional(Box<Item>),
    Group(Pattern),
}

impl Pattern {
    /// `None` for an invalid pattern, and for one with counts, flags, repeated or nested groups, or named classes.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        (text.len() <= LENGTH_MAX).then(|| Pattern::read(&mut text.chars().peekable(), false))?
    }

    fn read(text: &mut Peekable<Chars<'_>>, in_group: bool) -> Option<Self> {
        let (mut alternatives, mut items) = (Vec::new(), Vec::new());
        loop {
            let mut item = match text.next() {
                end @ (None | Some(')')) => {
                    alternatives.push(items);
                    return (end.is_some() == in_group).then_some(Pattern(alternatives));
                }
                Some('|') => {
                    alternatives.push(std::mem::take(&mut items));
                    continue;
                }
                Some('^') => Item::Start,
                Some('$') => Item::End,
                Some('(') if !in_group => Item::Group(Pattern::read(text, true)?),
                Some('(' | '{' | '*' | '+' | '?') => return None,
                Some('.') => class(Vec::new(), true),
                Some('[') => read_class(text)?,
                Some('\\') => class(escaped(text.next()?)?, false),
                Some(other) => class(vec![other..=other], false),
            };
            let count = text.next_if(|c| "*+?".contains(*c));
            if let Some('*' | '+') = count {
                let Item::Class { repeats, .. } = &mut item else { return None };
                *repeats = true;
            }
            items.push(if let Some('*' | '?') = count { Item::Optional(Box::new(item)) } else { item });
        }
    }

    /// True if a part of the name matches.
    pub(crate) fn matches(&self, name: &str) -> bool {
        let name: Vec<char> = name.chars().collect();
        self.ends(&name, &vec![true; name.len() + 1]).contains(&true)
    }

    /// For each position in the name, whether a match that begins at one of `starts` can end there.
    fn ends(&self, name: &[char], starts: &[bool]) -> Vec<bool> {
        let after =
            |items: &Vec<Item>| items.iter().fold(starts.to_vec(), |from, item| item.ends(name, &from));
        self.0.iter().map(after).fold(vec![false; starts.len()], |one, other| either(&one, &other))
    }
}

impl Item {
    fn ends(&self, name: &[char], starts: &[bool]) -> Vec<bool> {
        let mut ends = vec![false; starts.len()];
        match self {
            Item::Start => ends[0] = starts[0],
            Item::End => ends[name.len()] = starts[name.len()],
            Item::Class { ranges, is_negated, repeats } => {
                for (index, c) in name.iter().enumerate() {
                    let is_reached = starts[index] || *repeats && ends[index];
                    ends[index + 1] =
                        is_reached && ranges.iter().any(|range| range.contains(c)) != *is_negated;
                }
            }
            Item::Optional(item) => return either(starts, &item.ends(name, starts)),
            Item::Group(pattern) => return pattern.ends(name, starts),
        }
        ends
    }
}

fn either(one: &[bool], other: &[bool]) -> Vec<bool> {
    one.iter().zip(other).map(|(one, other)| *one || *other).collect()
}

fn class(ranges: Vec<RangeInclusive<char>>, is_negated: bool) -> Item {
    Item::Class { ranges, is_negated, repeats: false }
}

/// Reads what follows `[`.
fn read_class(text: &mut Peekable<Chars<'_>>) -> Option<Item> {
    let (is_negated, mut ranges) = (text.next_if_eq(&'^').is_some(), Vec::new());
    loop {
        match text.next()? {
            ']' if !ranges.is_empty() => return Some(class(ranges, is_negated)),
            '[' => return None,
            '\\' => ranges.extend(escaped(text.next()?)?),
            first if text.peek() == Some(&'-') && text.clone().nth(1) != Some(']') => {
                ranges.push(first..=text.nth(1).filter(|last| *last >= first && *last != '\\')?);
            }
            single => ranges.push(single..=single),
        }
    }
}

/// The characters that a backslash and this one stand for.
fn escaped(c: char) -> Option<Vec<RangeInclusive<char>>> {
    match c {
        'd' => Some(vec!['0'..='9']),
        'w' => Some(vec!['0'..='9', 'A'..='Z', 'a'..='z', '_'..='_']),
        _ => c.is_ascii_punctuation().then(|| vec![c..=c]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_match_as_in_go() {
        for (pattern, matching, other) in [
            ("eb", "web", "we"),
            ("^/?web$", "/web", "web.1"),
            (r"^web\.\d+\.", "web.12.x", "web..x"),
            ("^a.*z$", "az", "azb"),
            ("^db$|^web", "web2", "db2"),
            ("^(db|web)(_old)?$", "web_old", "web_"),
            ("^[a-c_-]+$", "a_-c", "ad"),
            ("^[^0-9]*$", "abc", "a1"),
        ] {
            let parsed = Pattern::parse(pattern).expect(pattern);
            assert!(parsed.matches(matching) && !parsed.matches(other), "{pattern}");
        }
        for pattern in ["*a", "a{2}", "(a", "a)", "(a)+", "((a))", "[a", "[[:alpha:]]", r"\b", "(?i)a"] {
            assert!(Pattern::parse(pattern).is_none(), "{pattern}");
        }
    }
}
