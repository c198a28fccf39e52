//! Finds the scenarios that an unknown name may mean.
use std::cmp::Reverse;

use sim_core::kernel::SortIndirect;

use super::{ALIASES, about, full_name, names};
use crate::suggest;

const SUGGESTIONS_MAX: usize = 3;
/// Longer names are not searched further.
const WORDS_MAX: usize = 8;
/// Shorter words must be equal, because too many others begin with them or differ by a letter.
const FUZZY_LENGTH_MIN: usize = 4;
/// Words that say nothing about the subject.
const STOP_WORDS: [&str; 11] = ["a", "an", "and", "for", "in", "is", "no", "not", "of", "on", "the"];

/// The scenario whose name differs by a typo. Otherwise those that share the most words with it, in their names or descriptions.
#[must_use]
pub fn closest(wrong: &str) -> Vec<&'static str> {
    let known: Vec<&str> = names().chain(ALIASES.map(|(alias, _)| alias)).collect();
    if let Some(name) = suggest::closest(wrong, &known) {
        return vec![full_name(name)];
    }
    let wrong = wrong.to_lowercase();
    let wanted: Vec<&str> = words(&wrong).take(WORDS_MAX).collect();
    let mut rated: Vec<(usize, &str)> = names().map(|name| (score(&wanted, name), name)).collect();
    let best = rated.iter().map(|(score, _)| *score).max().unwrap_or(0);
    rated.retain(|(score, _)| 2 * score > best);
    rated.sort_indirect_by_key(|(score, name)| (Reverse(*score), name.len()));
    rated.into_iter().take(SUGGESTIONS_MAX).map(|(_, name)| name).collect()
}

/// A word counts most in the name, and less with a typo or in the description.
fn score(wanted: &[&str], name: &str) -> usize {
    let about = about(name).unwrap_or_default().to_lowercase();
    let score_of = |word: &&str| {
        let is_long = word.len() >= FUZZY_LENGTH_MIN;
        let matches = |other: &str| other == *word || is_long && other.starts_with(word);
        let is_typo = word.len() > FUZZY_LENGTH_MIN
            && suggest::closest(word, &words(name).collect::<Vec<_>>()).is_some();
        if words(name).any(matches) { 3 } else { usize::from(is_typo || words(&about).any(matches)) }
    };
    wanted.iter().map(score_of).sum()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty() && !STOP_WORDS.contains(word))
}
