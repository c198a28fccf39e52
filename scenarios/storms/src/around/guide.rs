//! The guide of a search: it keeps the moments at which runs have reached something new, and chooses the next steps from there.
//!
//! All its choices come from one seed and from the runs in their order, so they do not depend on threads.
use std::ops::Range;
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet, Stream};

use super::effects::{Effects, Role};
use super::kinds::{Move, StepKind};
use super::situations::{HINTS_MAX, Situation, SituationTally, Situations, bits};

/// So many steps are tried from one moment. They share the run up to there.
const STEPS_PER_MOMENT: usize = 4;
/// The most starts that are kept for one combination. Later ones replace earlier ones.
const STARTS_MAX: usize = 128;
/// After so many moments in a row without a new case, there is nothing left to try.
const MISSES_MAX: usize = 200;
/// Cases with this many steps or more count as equally long.
const STEPS_COUNTED: usize = 3;
/// The largest weight of a choice. Weights are whole numbers, so that all machines choose alike.
const UNIT: u64 = 1_000_000;
/// A step that is to come early in a situation comes within this time.
const EARLY: SimDuration = SimDuration::from_secs(1);
/// Any other step comes within this time.
const LATE: SimDuration = SimDuration::from_secs(60);

/// The cases that a search can make.
pub trait Space {
    /// A scenario with steps.
    type Case: Clone;
    /// A fault or command with all its details.
    type Step: Copy;

    /// The time from which steps can come.
    fn earliest(&self) -> SimTime;

    /// The most steps of a case.
    fn steps_max(&self) -> usize;

    /// The steps of a case, in order of time.
    fn moves(&self, case: &Self::Case) -> Vec<(SimTime, Move)>;

    /// The steps that can come at a moment.
    fn next_steps(&self, moment: &Moment<'_, Self::Case>, random: &mut Stream) -> Vec<(Move, Self::Step)>;

    /// The case that has one of those steps in place of all that follow the moment.
    fn with_step(&self, moment: &Moment<'_, Self::Case>, step: Self::Step) -> Self::Case;
}

/// A moment in the run of a case.
pub struct Moment<'a, C> {
    /// The case.
    pub case: &'a C,
    /// The number of its steps that come before.
    pub kept: usize,
    /// The time.
    pub at: SimTime,
    pub(super) situation: &'a Situation,
}

/// A situation of a run from which further steps can be tried.
struct Start<C> {
    case: Arc<C>,
    /// The number of its steps that come before.
    kept: usize,
    situation: Situation,
    tried: SortedSet<(SimTime, Move)>,
}

/// What makes a situation new.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Combination {
    hints: u32,
    states: u32,
    steps: usize,
}

/// The starts with one combination.
struct Starts<C> {
    list: Vec<Start<C>>,
    /// How often the search has gone on from them.
    visits: u64,
}

/// The state of a guided search.
pub struct Guide<C> {
    random: Stream,
    starts: SortedMap<Combination, Starts<C>>,
    /// How often each kind was tried with a set of hints or a set of states, times the size of its family.
    kinds_tried: SortedMap<((u32, u32), StepKind), u64>,
    effects: Effects,
    hint_count: usize,
    /// A bit for each hint that any case has reached.
    reached_hints: u32,
    tally: SituationTally,
}

impl<C: Clone> Guide<C> {
    /// A guide that has seen no run.
    #[must_use]
    pub fn new(seed: u64, hint_count: usize) -> Self {
        Guide {
            random: Stream::named(seed, "guide"),
            starts: SortedMap::new(),
            kinds_tried: SortedMap::new(),
            effects: Effects::default(),
            hint_count: hint_count.min(HINTS_MAX),
            reached_hints: 0,
            tally: SituationTally::default(),
        }
    }

    /// How many cases to run before the guide learns from them, after so many. The number grows to keep many cores busy.
    #[must_use]
    pub fn batch_size(runs_so_far: usize) -> usize {
        (runs_so_far / 16).clamp(16, 512)
    }

    /// What the cases have reached.
    #[must_use]
    pub fn situations(&self, hint_names: &[String]) -> Situations {
        self.tally.named(hint_names)
    }

    /// Counts a case with the situations of its run.
    pub fn count(&mut self, situations: &[Situation]) {
        self.tally.add(situations);
    }

    /// Learns from a run. If it `branches` off an earlier run, only its last step and what follows are new.
    pub fn learn(
        &mut self,
        space: &impl Space<Case = C>,
        case: &C,
        branches: bool,
        situations: &[Situation],
    ) {
        let moves = space.moves(case);
        let first_new = if branches { moves.len() } else { 0 };
        self.effects.learn(&moves[first_new.saturating_sub(1)..], situations);
        self.reached_hints |= situations.iter().fold(0, |hints, situation| hints | situation.hints);

        // A step divides a situation, since only what follows it has that step behind it.
        let mut found: SortedMap<Combination, Vec<(usize, Situation)>> = SortedMap::new();
        for kept in first_new..(moves.len() + 1).min(space.steps_max()) {
            let from = kept.checked_sub(1).map_or(space.earliest(), |last| moves[last].0);
            let to = moves.get(kept).map_or(SimTime::FAR_FUTURE, |(at, _)| *at);
            for situation in situations {
                let during = situation.during.start.max(from)..situation.during.end.min(to);
                let has_room = during.start + SimDuration::from_micros(1) < during.end;
                // Without a hint, a first step needs no guide: a search begins with those.
                if has_room && (kept > 0 || situation.hints != 0) {
                    let (hints, states) = (situation.hints, situation.states());
                    let combination = Combination { hints, states, steps: kept.min(STEPS_COUNTED) };
                    found
                        .entry(combination)
                        .or_default()
                        .push((kept, Situation { during, ..situation.clone() }));
                }
            }
        }

        let case = Arc::new(case.clone());
        for (combination, mut all) in found {
            // The first time leaves the most room for an overlap. Another one differs in details, or comes after the repairs.
            let other = (all.len() > 1)
                .then(|| all.swap_remove(1 + self.random.below(all.len() as u64 - 1) as usize));
            for (kept, situation) in all.into_iter().take(1).chain(other) {
                self.keep(
                    combination,
                    Start { case: Arc::clone(&case), kept, situation, tried: SortedSet::new() },
                );
            }
        }
    }

    fn keep(&mut self, combination: Combination, start: Start<C>) {
        let Starts { list, .. } =
            self.starts.entry(combination).or_insert_with(|| Starts { list: Vec::new(), visits: 0 });
        if list.len() < STARTS_MAX {
            list.push(start);
        } else {
            list[self.random.below(STARTS_MAX as u64) as usize] = start;
        }
    }

    /// About `count` new cases, in groups that differ only in their last step. Fewer if there is nothing left to try.
    pub fn next_cases(&mut self, space: &impl Space<Case = C>, count: usize) -> Vec<Vec<C>> {
        let mut groups = Vec::new();
        let (mut total, mut misses) = (0, 0);
        while total < count && misses < MISSES_MAX {
            // A bug may have nothing to do with the hints, and a hint that has never held has to be found first.
            let has_unseen_hint = (self.reached_hints.count_ones() as usize) < self.hint_count;
            let explores =
                self.hint_count == 0 || self.random.below(if has_unseen_hint { 2 } else { 6 }) == 0;
            let combination = if explores { self.rare_states() } else { self.promising_combination() };
            let Some(combination) = combination else { break };

            let group = self.go_on_from(space, combination, explores, STEPS_PER_MOMENT.min(count - total));
            misses = if group.is_empty() { misses + 1 } else { 0 };
            total += group.len();
            groups.extend(Some(group).filter(|group| !group.is_empty()));
        }
        groups
    }

    /// A combination whose states have rarely been visited, whatever its hints.
    fn rare_states(&mut self) -> Option<Combination> {
        let states = self.rarely_visited(|combination| combination.states, |_| UNIT)?;
        let candidates = self.starts.iter().filter(|(combination, _)| combination.states == states);
        let weights = candidates.map(|(combination, starts)| (*combination, starts.worth(*combination)));
        weighted(weights.collect(), &mut self.random)
    }

    /// A combination with many hints, and a good chance of a further one.
    fn promising_combination(&mut self) -> Option<Combination> {
        let most = self.starts.keys().map(|combination| combination.hints.count_ones()).max()?;
        let worth = |hints: u32| UNIT / 4_u64.pow((most - hints.count_ones()).min(4));
        let hints = self.rarely_visited(|combination| combination.hints, worth)?;

        let mut weights = Vec::new();
        for (combination, starts) in self.starts.iter().filter(|(combination, _)| combination.hints == hints)
        {
            // What counts is the missing hint that is hardest to add there.
            let missing = bits(self.reached_hints & !hints);
            let chance = missing.map(|hint| self.effects.best_chance(&starts.list[0].situation, hint)).min();
            weights.push((*combination, (chance.unwrap_or(0) + 5).pow(2) * starts.worth(*combination)));
        }
        weighted(weights, &mut self.random)
    }

    /// One of the values that a `part` of the combinations has, in proportion to its worth for each visit.
    fn rarely_visited(&mut self, part: fn(&Combination) -> u32, worth: impl Fn(u32) -> u64) -> Option<u32> {
        let mut visits: SortedMap<u32, u64> = SortedMap::new();
        for (combination, starts) in self.starts.iter() {
            *visits.entry(part(combination)).or_default() += starts.visits;
        }
        let weights = visits.iter().map(|(value, visits)| (*value, worth(*value) / (visits + 1) + 1));
        weighted(weights.collect(), &mut self.random)
    }

    /// At most `count` new cases that go on from one moment with a combination. Unless it `explores`, half of their steps aim at a
    /// further hint. The others are balanced by kind.
    fn go_on_from(
        &mut self,
        space: &impl Space<Case = C>,
        combination: Combination,
        explores: bool,
        count: usize,
    ) -> Vec<C> {
        let Guide { random, starts, kinds_tried, effects, reached_hints, .. } = self;
        let Starts { list, visits } = starts.get_mut(&combination).expect("it was chosen among these");
        *visits += 1;
        let index = random.below(list.len() as u64) as usize;
        let Start { case, kept, situation, tried } = &mut list[index];
        let moment = Moment { case: &**case, kept: *kept, at: time_in(&situation.during, random), situation };
        let mut steps = space.next_steps(&moment, random);
        steps.retain(|(step, _)| !tried.contains(&(moment.at, *step)));

        let mut cases = Vec::new();
        let missing: Vec<usize> = bits(*reached_hints & !situation.hints).collect();
        let place = if explores { (0, combination.states) } else { (combination.hints, 0) };
        for number in 0..count {
            let moves: Vec<Move> = steps.iter().map(|(step, _)| *step).collect();
            let aims = !explores && number % 2 == 0;
            let aimed = aims.then(|| towards_hint(&moves, situation, &missing, effects, random)).flatten();
            let times_tried = |kind| kinds_tried.get(&(place, kind)).copied().unwrap_or(0);
            let Some(index) = aimed.or_else(|| of_rarest_kind(&moves, situation, times_tried, random)) else {
                break;
            };

            let (chosen, step) = steps[index];
            steps.retain(|(other, _)| *other != chosen);
            tried.insert((moment.at, chosen));
            *kinds_tried.entry((place, chosen.kind)).or_default() += chosen.kind.family_size();
            cases.push(space.with_step(&moment, step));
        }
        cases
    }
}

impl<C> Starts<C> {
    /// Fewer steps leave room for more, and give smaller counterexamples.
    fn worth(&self, combination: Combination) -> u64 {
        UNIT / 3_u64.pow(combination.steps as u32) / (self.visits + 1) + 1
    }
}

/// The index of a step that has often made one of the `missing` hints true. None if no step has.
fn towards_hint(
    steps: &[Move],
    situation: &Situation,
    missing: &[usize],
    effects: &Effects,
    random: &mut Stream,
) -> Option<usize> {
    let hint = weighted(missing.iter().map(|hint| (*hint, 1)).collect(), random)?;
    // The power lets the few steps that nearly always work outweigh the many that were lucky.
    let weights = steps.iter().map(|step| effects.chance(*step, situation, hint).pow(4));
    weighted(weights.enumerate().collect(), random)
}

/// The index of a step of the kind that was tried least. The leader and the host of a starting task are hit more often than others.
fn of_rarest_kind(
    steps: &[Move],
    situation: &Situation,
    times_tried: impl Fn(StepKind) -> u64,
    random: &mut Stream,
) -> Option<usize> {
    let kinds: SortedSet<StepKind> = steps.iter().map(|step| step.kind).collect();
    let fewest = kinds.iter().map(|kind| times_tried(*kind)).min()?;
    let kind = weighted(
        kinds.iter().map(|kind| (*kind, u64::from(times_tried(*kind) == fewest))).collect(),
        random,
    )?;

    let of_kind: Vec<usize> = (0..steps.len()).filter(|index| steps[*index].kind == kind).collect();
    let weight = |index: usize| {
        let roles = Role::all(steps[index], situation);
        let bonus = |role, factor| if roles.contains(&role) { factor * of_kind.len() as u64 } else { 0 };
        2 + bonus(Role::Leader, 1) + bonus(Role::Starting, 3)
    };
    weighted(of_kind.iter().map(|index| (*index, weight(*index))).collect(), random)
}

/// A time within a period, however short, with as few decimals as possible. Most are early, so that what a step causes overlaps with
/// the period.
fn time_in(period: &Range<SimTime>, random: &mut Stream) -> SimTime {
    let slack = period.end.since(period.start).min(LATE).as_secs().saturating_sub(EARLY.as_secs());
    let delay = if random.below(4) == 0 { random.below(slack + 1) } else { 0 };
    let after = period.start + SimDuration::from_secs(delay);
    // The first half of a short period leaves a command the time to arrive.
    let latest = after + EARLY.min(SimDuration::from_nanos(period.end.since(after).as_nanos() / 2));

    let units = (0..=6).rev().map(|digits| SimDuration::from_micros(10_u64.pow(digits)));
    let mut rounded = units.map(|unit| after.rounded_down(unit) + unit);
    rounded.find(|time| *time <= latest).unwrap_or(after + SimDuration::from_micros(1))
}

/// One of some items, each with a chance in proportion to its weight. None if all weights are zero.
fn weighted<T>(items: Vec<(T, u64)>, random: &mut Stream) -> Option<T> {
    let total: u64 = items.iter().map(|(_, weight)| weight).sum();
    let mut rest = (total > 0).then(|| random.below(total))?;
    for (item, weight) in items {
        match rest.checked_sub(weight) {
            Some(smaller) => rest = smaller,
            None => return Some(item),
        }
    }
    None
}
