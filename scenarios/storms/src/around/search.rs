//! Tries single steps, then pairs, then more, and reduces what breaks a property to the fewest steps.

use sim_core::kernel::{SortedSet, Stream};

use super::base::{Base, Case, Outcome};
use super::moments::Aim;

/// A case that breaks properties, and from which no step can be left out.
#[derive(Clone, Debug)]
pub struct Found {
    /// The case.
    pub case: Case,
    /// The properties that it breaks, and no earlier finding does. Without any one of its steps, they hold.
    pub broken: Vec<usize>,
    /// How many other cases with as many steps were seen to break them all.
    pub alike: usize,
}

/// The cases with one number of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Level {
    /// How many were run.
    pub tried: usize,
    /// How many there are. Unknown unless all cases with fewer steps were run, since these offer the moments.
    pub all: Option<usize>,
}

/// The result of a search.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The properties that the scenario breaks by itself.
    pub broken_anyway: Vec<usize>,
    /// The findings, ordered by their number of steps.
    pub found: Vec<Found>,
    /// What was tried: single steps first.
    pub levels: Vec<Level>,
}

/// Runs cases, and returns their outcomes in the order of the cases. A case that cannot be run is left out.
type Run<'a> = &'a mut dyn FnMut(Vec<Case>) -> Vec<Outcome>;

/// Searches until all `properties` (their number) are broken, or `runs` cases were tried. The result is deterministic.
pub fn search(base: &Base, properties: usize, mut runs: usize, run: Run<'_>) -> Report {
    let mut parents = run(vec![Case::default()]);
    let mut report = Report {
        broken_anyway: parents.iter().flat_map(|outcome| outcome.broken.clone()).collect(),
        ..Report::default()
    };
    let mut unbroken: SortedSet<usize> =
        (0..properties).filter(|property| !report.broken_anyway.contains(property)).collect();
    for steps in 1..=base.bounds.steps {
        let all = || parents.iter().flat_map(|parent| base.next(&parent.case, &parent.moments));
        let count = if unbroken.is_empty() || runs == 0 { 0 } else { all().count() };
        if count == 0 {
            break;
        }
        // Single steps come before anything else. Each further level leaves a quarter to the next.
        let share = if steps == 1 || steps == base.bounds.steps { runs } else { (runs * 3).div_ceil(4) };
        let chosen = sample(count, share, steps);
        runs -= chosen.len();
        let outcomes = run(all()
            .enumerate()
            .filter(|(index, _)| chosen.contains(index))
            .map(|(_, case)| case)
            .collect());
        let is_known = report.levels.iter().all(|level| level.all == Some(level.tried));
        report.levels.push(Level { tried: outcomes.len(), all: is_known.then_some(count) });
        report.found.extend(findings(base, outcomes.clone(), &mut unbroken, run));
        parents = outcomes;
    }
    report
}

/// A uniform sample of at most `most` of the numbers below `count`, by Floyd's algorithm. `level` is the seed.
fn sample(count: usize, most: usize, level: usize) -> SortedSet<usize> {
    let mut random = Stream::named(level as u64, "cases");
    let mut chosen = SortedSet::new();
    for limit in count.saturating_sub(most)..count {
        if !chosen.insert(random.below(limit as u64 + 1) as usize) {
            chosen.insert(limit);
        }
    }
    chosen
}

/// Finds a smallest case for each `unbroken` property that one of the outcomes breaks, and removes the property from
/// that set. A case that breaks several stands for all of them.
fn findings(
    base: &Base,
    mut outcomes: Vec<Outcome>,
    unbroken: &mut SortedSet<usize>,
    run: Run<'_>,
) -> Vec<Found> {
    let mut found = Vec::new();
    while let Some(target_property) = unbroken
        .iter()
        .copied()
        .find(|property| outcomes.iter().any(|outcome| outcome.broken.contains(property)))
    {
        let breaks = |outcome: &Outcome| outcome.broken.contains(&target_property);
        let newly_broken =
            |outcome: &Outcome| outcome.broken.iter().filter(|property| unbroken.contains(property)).count();
        let breaking: Vec<usize> = (0..outcomes.len()).filter(|index| breaks(&outcomes[*index])).collect();
        let rank =
            |index: &&usize| (outcomes[**index].case.has_long_timeout, newly_broken(&outcomes[**index]));
        let Some(index) = breaking.iter().rev().max_by_key(rank).copied() else { break };
        let mut best = outcomes[index].clone();
        // That a service does not recover is only said, or written into a file, after a long run.
        let longer_case = |seen: &Outcome| {
            seen.broken.iter().find_map(|property| base.with_long_timeout(&outcomes[index].case, *property))
        };
        let steps = best.case.step_count();
        let mut smaller = Vec::new();
        while longer_case(&best).is_none() {
            smaller = run(simpler(base, &best.case));
            let Some(next) = smaller.iter().find(|outcome| breaks(outcome)) else { break };
            best = next.clone();
        }
        if let Some(case_with_more_time) = longer_case(&best) {
            outcomes.splice(index..=index, run(vec![case_with_more_time]));
            continue;
        }
        let needs_all_steps = |property: &usize| {
            smaller.iter().all(|outcome| {
                outcome.case.step_count() == best.case.step_count() || !outcome.broken.contains(property)
            })
        };
        let broken: Vec<usize> = best
            .broken
            .iter()
            .copied()
            .filter(|property| needs_all_steps(property) && unbroken.remove(property))
            .collect();
        let is_alike = |other: &&Outcome| {
            broken.iter().all(|property| {
                other.broken.contains(property) && base.with_long_timeout(&other.case, *property).is_none()
            })
        };
        let others = outcomes
            .iter()
            .filter(|other| other.case.steps != best.case.steps && steps == best.case.step_count());
        let alike = others.filter(is_alike).count();
        found.push(Found { case: best.case, broken, alike });
    }
    found
}

/// The cases that lack one step of this one, or have its only step at a calm moment.
#[must_use]
pub fn simpler(base: &Base, case: &Case) -> Vec<Case> {
    let changed = |change: &dyn Fn(&mut Case)| {
        let mut simpler = case.clone();
        change(&mut simpler);
        simpler
    };
    match &case.steps[..] {
        [] => Vec::new(),
        [only] if only.at == base.calm => Vec::new(),
        [_] => vec![changed(&|case| (case.steps[0].at, case.steps[0].aim) = (base.calm, Aim::Calm))],
        steps => {
            // The steps after the missing one were aimed at what it had caused.
            let without = |index: usize| {
                changed(&|case| {
                    case.steps.remove(index);
                    case.steps[index..].iter_mut().for_each(|step| step.aim = Aim::Calm);
                })
            };
            (0..steps.len()).rev().map(without).collect()
        }
    }
}

/// `all 46 single faults, 2000 of 31000 pairs and 500 triples`
#[must_use]
pub fn coverage(levels: &[Level]) -> String {
    let words = levels.iter().zip(1..).map(|(Level { tried, all }, steps)| match all {
        Some(all) if all == tried && *all > 1 => format!("all {all} {}", noun(steps, *all)),
        Some(all) if all > tried => format!("{tried} of {all} {}", noun(steps, *all)),
        Some(_) | None => format!("{tried} {}", noun(steps, *tried)),
    });
    let mut words: Vec<String> = words.collect();
    let last = words.pop().unwrap_or_default();
    if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) }
}

/// What a number of cases with so many steps is called.
#[must_use]
pub fn noun(steps: usize, count: usize) -> String {
    let ending = if count == 1 { "" } else { "s" };
    match steps {
        1 => format!("single fault{ending}"),
        2 => format!("pair{ending}"),
        3 => format!("triple{ending}"),
        _ => format!("case{ending} with {steps} faults"),
    }
}
