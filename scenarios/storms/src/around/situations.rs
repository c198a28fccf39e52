//! Situations: the periods of a run in which the same hints and the same states of the cluster hold. A *hint* is a `sometimes` property
//! or expectation.
use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;

use scenarios::Periods;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};

use super::moments::Aim;
use super::states::{STATES, Snapshot, StateObserver};

/// Only so many hints guide a search, so that they fit into a `u32` beside the states.
pub(super) const HINTS_MAX: usize = 24;
/// The report is about combinations of up to so many conditions.
const COMBINED_MAX: u32 = 3;
/// Its text names so many of those that were never reached.
const NAMED_MAX: usize = 3;

/// A period of a run in which nothing changes that guides a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Situation {
    pub(super) during: Range<SimTime>,
    /// A bit for each hint that holds.
    pub(super) hints: u32,
    pub(super) cluster: Snapshot,
}

impl Situation {
    /// Divides a run that ends at `end` into its situations.
    pub(super) fn all<'a>(
        states: &StateObserver,
        hints: impl IntoIterator<Item = &'a Periods>,
        end: SimTime,
    ) -> Vec<Situation> {
        // For each time, the bits of the hints that change then.
        let mut changes: SortedMap<SimTime, u32> =
            states.changes.iter().map(|(time, _)| (*time, 0)).collect();
        for (bit, held) in hints.into_iter().take(HINTS_MAX).enumerate() {
            for time in held.ranges().iter().flat_map(|period| [period.start, period.end]) {
                *changes.entry(time).or_default() ^= 1 << bit;
            }
        }

        let mut situations: Vec<Situation> = Vec::new();
        let mut snapshots = states.changes.iter().peekable();
        let (mut hints, mut cluster) = (0, Snapshot::default());
        for (&time, changed) in changes.iter().take_while(|(time, _)| **time < end) {
            hints ^= changed;
            cluster = snapshots.next_if(|(at, _)| *at == time).map_or(cluster, |(_, snapshot)| *snapshot);
            if let Some(before) = situations.last_mut() {
                before.during.end = time;
            }
            situations.push(Situation { during: time..end, hints, cluster });
        }
        situations
    }

    /// A bit for each state of the cluster that holds.
    pub(super) fn states(&self) -> u32 {
        self.cluster.states.iter().rev().fold(0, |bits, holds| bits << 1 | u32::from(*holds))
    }

    /// The bits of its states, and above them those of its hints.
    fn conditions(&self) -> u32 {
        self.states() | self.hints << STATES.len()
    }

    /// What a step in it is aimed at.
    pub(super) fn aim(&self) -> Aim {
        match self.cluster.states {
            [_, true, ..] => Aim::Election,
            [true, ..] => Aim::Update,
            [.., true] => Aim::Start,
            _ => Aim::Calm,
        }
    }
}

/// Which situations the cases of a search have reached: those of the `sometimes` properties and expectations, five states of the cluster,
/// and their combinations of two and three. It prints as one or two sentences.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Situations {
    /// Each condition or combination that has held for some time, with the number of cases in which it did.
    pub reached: BTreeMap<Vec<String>, u64>,
    /// Those that never have, although all their parts have. The ones with the most `sometimes` come first.
    pub never: Vec<Vec<String>>,
}

impl fmt::Display for Situations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut singles: Vec<_> = self.reached.iter().filter(|(names, _)| names.len() == 1).collect();
        // `line 9` comes before `line 10`.
        singles.sort_indirect_by_key(|(names, _)| (names[0].replace(char::is_numeric, ""), names[0].len()));
        let singles: Vec<String> =
            singles.into_iter().map(|(names, cases)| format!("{} in {cases}", names[0])).collect();
        let combinations = self.reached.len() - singles.len();
        match (singles.is_empty(), combinations) {
            (true, _) => f.write_str("Reached: only a calm cluster.")?,
            (false, 0) => write!(f, "Reached: {}.", singles.join(", "))?,
            (false, _) => {
                write!(f, "Reached: {}, and {combinations} of their combinations.", singles.join(", "))?
            }
        }

        let mut never: Vec<String> =
            self.never.iter().take(NAMED_MAX).map(|names| names.join(" + ")).collect();
        if self.never.len() > NAMED_MAX {
            never.push(format!("and {} more", self.never.len() - NAMED_MAX));
        }
        if never.is_empty() { Ok(()) } else { write!(f, " Never reached: {}.", never.join("; ")) }
    }
}

/// Counts the cases that have reached each combination.
#[derive(Clone, Debug, Default)]
pub(super) struct SituationTally(SortedMap<u32, u64>);

impl SituationTally {
    /// Adds the situations of a case.
    pub(super) fn add(&mut self, situations: &[Situation]) {
        let distinct: SortedSet<u32> = situations.iter().map(Situation::conditions).collect();
        let reached: SortedSet<u32> =
            distinct.iter().flat_map(|conditions| combinations(*conditions)).collect();
        for combination in reached {
            *self.0.entry(combination).or_default() += 1;
        }
    }

    /// The result, with the names of the hints.
    pub(super) fn named(&self, hints: &[String]) -> Situations {
        let quoted = hints.iter().take(HINTS_MAX).map(|hint| format!("`{hint}`"));
        let all: Vec<String> = STATES.map(str::to_owned).into_iter().chain(quoted).collect();
        let names = |combination: u32| bits(combination).map(|bit| all[bit].clone()).collect::<Vec<_>>();

        let is_reached = |combination: u32| combination == 0 || self.0.contains_key(&combination);
        let mut never = combinations((1 << all.len()) - 1);
        never.retain(|combination| {
            !is_reached(*combination) && bits(*combination).all(|bit| is_reached(combination ^ 1 << bit))
        });
        never.sort_indirect_by_key(|combination| {
            let states = combination & ((1 << STATES.len()) - 1);
            (states.count_ones() == combination.count_ones(), states.count_ones(), combination.count_ones())
        });

        Situations {
            reached: self.0.iter().map(|(combination, cases)| (names(*combination), *cases)).collect(),
            never: never.into_iter().map(names).collect(),
        }
    }
}

/// The positions of the bits that are set.
pub(super) fn bits(set: u32) -> impl Iterator<Item = usize> {
    (0..u32::BITS as usize).filter(move |bit| set & 1 << bit != 0)
}

/// The subsets of a set of bits that are not empty and have at most [`COMBINED_MAX`] members.
fn combinations(set: u32) -> Vec<u32> {
    let mut subsets = vec![0_u32];
    for bit in bits(set) {
        let smaller = subsets.iter().filter(|subset| subset.count_ones() < COMBINED_MAX);
        subsets.extend(smaller.map(|subset| subset | 1 << bit).collect::<Vec<_>>());
    }
    subsets.split_off(1)
}
