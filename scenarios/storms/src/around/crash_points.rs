//! Crash points: a crash of the leader after each commit, and of a task's host after each of its states.
//!
//! A microsecond lies between a change and its crash, because commits can follow each other within a millisecond.
use std::cmp::Reverse;
use std::collections::VecDeque;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::{ObjectId, ServiceId};

use super::base::{Base, Properties};
use super::case::Case;
use super::changes::{Change, ChangeKind, Changes, Victim};
use super::kinds::FaultKind;
use super::step::Step;

/// A replica that changes in the same way more often than this is taken to be in a crash loop.
const REPETITIONS_MAX: usize = 4;

/// How many of some things were tried.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// The number that were tried.
    pub tried: usize,
    /// The number that could be tried.
    pub all: usize,
}

/// Which crash points a search has tried.
#[derive(Clone, Debug, Default)]
pub struct PointCoverage {
    /// The cases. A point has one for each duration of a crash.
    pub crashes: Share,
    /// The points of the leader.
    pub commits: Share,
    /// The points of the hosts of tasks.
    pub task_states: Share,
    /// The times of the first and the last point that was tried.
    pub span: Option<(SimTime, SimTime)>,
    /// The changes that are no points, because services are starting for the first time.
    pub while_starting: usize,
    /// The changes that are no points, because no manager leads or the scenario has its own fault on the host.
    pub host_unavailable: usize,
}

/// A crash at a point.
#[derive(Clone, Copy, Debug)]
struct Crash {
    step: Step,
    /// The index of the change that it follows.
    change: usize,
}

/// The crash points of a scenario that the bounds of a search allow.
#[derive(Debug, Default)]
pub struct CrashPoints {
    changes: Vec<Change>,
    /// Each prefix is a balanced sample.
    crashes: Vec<Crash>,
    /// The coverage before any point is tried.
    untried: PointCoverage,
}

/// What a sample is balanced over.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stratum {
    Origin(usize),
    Victim(Victim),
    Kind(ChangeKind),
    Phase(Option<ServiceId>, usize),
}

impl CrashPoints {
    /// The points after the changes of the run without added steps.
    #[must_use]
    pub fn new(base: &Base, changes: Changes) -> Self {
        if !base.bounds.faults.contains(&FaultKind::Crash) {
            return CrashPoints::default();
        }
        let mut untried = PointCoverage::default();
        let mut seen = SortedSet::new();
        // Every point gets one crash before any gets a second, and crash loops come last.
        let mut tiers = SortedMap::<(bool, usize), Vec<Crash>>::new();
        for (index, change) in changes.found.iter().enumerate() {
            let time = SimTime::ZERO + SimDuration::from_micros(change.time.as_nanos() / 1_000 + 1);
            let is_manager = change.host.is_none_or(|host| base.targets.hosts[host.index()].is_manager);
            let is_spared = is_manager && base.bounds.spares_managers;
            if is_spared || base.is_too_late(time) || !seen.insert((time, change.host)) {
                continue;
            }
            if is_starting(base, &changes, change) {
                untried.while_starting += 1;
                continue;
            }
            let steps = change.host.map(|host| base.targets.crashes(&base.bounds, host.index(), time));
            let Some(steps) = steps.filter(|steps| !steps.is_empty()) else {
                untried.host_unavailable += 1;
                continue;
            };
            untried.points_of(change.victim).all += 1;
            untried.crashes.all += steps.len();
            for (round, step) in steps.into_iter().enumerate() {
                let tier = (change.repetition >= REPETITIONS_MAX, round);
                tiers.entry(tier).or_default().push(Crash { step, change: index });
            }
        }
        let crashes = tiers.into_values().flat_map(|tier| stratified(tier, &changes.found, 0, 0)).collect();
        CrashPoints { changes: changes.found, crashes, untried }
    }

    /// The number of cases that it takes to try all points.
    #[must_use]
    pub fn case_count(&self) -> usize {
        self.crashes.len()
    }

    /// At most so many cases: those of the leader first, and in an order in which they can share a run.
    #[must_use]
    pub fn cases(&self, most: usize) -> Vec<Case> {
        let mut chosen: Vec<&Crash> = self.crashes.iter().take(most).collect();
        chosen.sort_indirect_by_key(|crash| {
            (self.changes[crash.change].victim, Reverse(crash.step.lasts), crash.change)
        });
        chosen.iter().map(|crash| Case::at_point(crash.step, &self.changes[crash.change].words)).collect()
    }

    /// What the cases that were run have covered.
    pub(super) fn coverage<'a>(&self, cases: impl Iterator<Item = &'a Case>) -> PointCoverage {
        let mut coverage = self.untried.clone();
        let mut points = SortedSet::new();
        for step in cases.flat_map(|case| &case.steps) {
            coverage.crashes.tried += 1;
            points.insert((step.time(), step.host()));
        }
        coverage.span = points.first().zip(points.last()).map(|((first, _), (last, _))| (*first, *last));
        for Crash { step, change } in &self.crashes {
            if points.remove(&(step.time(), step.host())) {
                coverage.points_of(self.changes[*change].victim).tried += 1;
            }
        }
        coverage
    }
}

impl PointCoverage {
    fn points_of(&mut self, victim: Victim) -> &mut Share {
        match victim {
            Victim::Leader => &mut self.commits,
            Victim::TaskHost => &mut self.task_states,
        }
    }
}

/// True if a crash after a change would only show that services then start later, or are never created.
fn is_starting(base: &Base, changes: &Changes, change: &Change) -> bool {
    let is_before = |second: u64| change.time < SimTime::from_secs(second);
    match base.properties {
        Properties::OfFile => is_before(base.calm) && changes.is_of_first_deployment(change),
        Properties::OfFileAndHarness | Properties::OfHarness => is_before(base.calm),
        Properties::Survival => {
            let started = change.service.and_then(|service| base.started.get(&service).copied());
            is_before(started.unwrap_or(base.calm))
        }
    }
}

/// Orders crashes for stratified sampling. Commands and faults take turns; within each, the victims do, then the kinds of
/// changes, then the services. `turn` lets neighbouring strata begin with different parts.
fn stratified(crashes: Vec<Crash>, changes: &[Change], depth: usize, turn: usize) -> Vec<Crash> {
    let mut strata = SortedMap::<Stratum, Vec<Crash>>::new();
    for crash in &crashes {
        let change = &changes[crash.change];
        let stratum = match depth {
            0 => Stratum::Origin(change.origin),
            1 => Stratum::Victim(change.victim),
            2 => Stratum::Kind(change.kind),
            3 => Stratum::Phase(change.service, change.phase),
            _ => return spread(crashes),
        };
        strata.entry(stratum).or_default().push(*crash);
    }
    let count = strata.len();
    let mut queue = VecDeque::new();
    for (index, stratum) in spread(strata.into_values().collect()).into_iter().enumerate() {
        queue.push_back(stratified(stratum, changes, depth + 1, turn / count + index).into_iter());
    }
    queue.rotate_left(turn % count);
    let mut ordered = Vec::new();
    while let Some(mut stratum) = queue.pop_front() {
        if let Some(crash) = stratum.next() {
            ordered.push(crash);
            queue.push_back(stratum);
        }
    }
    ordered
}

/// The first item, the last one, and then the others in bit-reversal order, which halves the gaps between them.
fn spread<T>(items: Vec<T>) -> Vec<T> {
    let count = items.len();
    let mut numbered: Vec<(usize, T)> = items.into_iter().enumerate().collect();
    numbered.sort_indirect_by_key(|(index, _)| if index + 1 == count { 1 } else { index.reverse_bits() });
    numbered.into_iter().map(|(_, item)| item).collect()
}
