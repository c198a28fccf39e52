//! Tries single steps, then crash points, then what its guide proposes, and reduces what breaks a property to the fewest steps.

use sim_core::kernel::{SimTime, SortIndirect, SortedSet, Stream};

use super::aimed::ControllerReport;
use super::base::{Base, Properties};
use super::budget::Budget;
use super::case::{Case, Outcome};
use super::crash_points::{CrashPoints, PointCoverage, Share};
use super::guide::Guide;
use super::moments::{Aim, Moments};
use super::situations::Situations;
use super::step::Step;
use super::tally::Tally;
use super::window::Window;

/// So many single steps or crash points run between two looks at the clock.
const CHUNK: usize = 1_024;

/// What the run without added steps has shown.
pub struct Reference {
    /// Its outcome.
    pub outcome: Outcome,
    /// The moments for single steps.
    pub moments: Moments,
    /// Its crash points.
    pub points: CrashPoints,
}

impl Reference {
    /// The cases with one step, without crash points.
    pub fn singles<'a>(&'a self, base: &'a Base) -> impl Iterator<Item = Case> {
        base.next(&self.outcome.case, &self.moments)
    }
}

/// A case that breaks properties, and from which no step can be left out.
#[derive(Clone, Debug)]
pub struct Found {
    /// The case.
    pub case: Case,
    /// The properties that it breaks. Without any one of its steps, they hold. Only a crash point repeats those of an earlier finding.
    pub broken: Vec<usize>,
    /// How many other cases with as many steps were seen to break them all.
    pub alike: usize,
    /// When its step breaks any of them. None if it has several steps, or breaks the survival of a calm cluster.
    pub window: Option<Window>,
}

/// The cases with one number of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Level {
    /// How many were run.
    pub tried: usize,
    /// How many there are. Unknown for those of the guide, which chooses their moments.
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
    /// When the single steps of the first level began.
    pub moments: SortedSet<SimTime>,
    /// The crash points, which belong to no level.
    pub crash_points: PointCoverage,
    /// The budget that covers all crash points, if some were left untried for lack of runs.
    pub runs_for_all_points: Option<usize>,
    /// What the cases of the levels and of the crash points have exercised.
    pub tally: Tally,
    /// Which situations they have reached.
    pub situations: Situations,
    /// The variables that repeat the search, if the environment has changed it.
    pub to_repeat: Option<String>,
    /// Present after a search of controllers.
    pub controllers: Option<ControllerReport>,
}

/// Runs cases, and returns their outcomes in the order of the cases. A case that cannot be run is left out.
pub(super) type Run<'a> = &'a mut dyn FnMut(Vec<Case>) -> Vec<Outcome>;

/// Searches until all `properties` (their number) are broken, or the budget is spent. `claims` are the names of the hints that the
/// runs have after those of the file. Without a time limit, the result is deterministic.
pub fn search(
    base: &Base,
    reference: &Reference,
    properties: usize,
    claims: &[String],
    budget: Budget,
    run: Run<'_>,
) -> Report {
    let broken_anyway = reference.outcome.broken.clone();
    let is_open = |property: &usize| !broken_anyway.contains(property);
    let unbroken: SortedSet<usize> = (0..properties).filter(is_open).collect();
    let report = Report { broken_anyway, ..Report::default() };
    let hint_names = [base.hint_names(), claims.to_vec()].concat();
    let guide = Guide::new(budget.seed, hint_names.len());
    let mut search = Search { base, run, budget, runs: budget.runs, unbroken, guide, report };
    if search.is_done() {
        return search.report;
    }
    search.guide.learn(base, &reference.outcome.case, false, &reference.outcome.situations);

    // Single steps come first. With hints, they leave at least half of the runs to the guide.
    let is_guided = !hint_names.is_empty();
    let for_guide = if is_guided { budget.runs / 2 } else { 0 };
    let (singles, points) = (reference.singles(base).count(), reference.points.case_count());
    search.runs -= for_guide;
    // If they have to be sampled anyway, they leave up to half of their runs to crash points.
    let for_points = if singles > search.runs { points.min(search.runs / 2) } else { 0 };
    let mut known = search.try_singles(reference, search.runs - for_points);
    known.extend(search.try_crash_points(&reference.points, &known));
    let report = &mut search.report;
    report.runs_for_all_points = report.runs_for_all_points.map(|runs| runs * (1 + usize::from(is_guided)));

    search.runs += for_guide;
    search.follow_guide();
    search.report.situations = search.guide.situations(&hint_names);
    search.report.to_repeat = budget.to_repeat((budget.runs - search.runs).max(2 * (singles + points)));
    search.measure_windows(&known, budget.runs / 2);
    search.report
}

impl Report {
    /// False if no case with a step was run.
    #[must_use]
    pub fn has_tried_anything(&self) -> bool {
        !self.levels.is_empty() || self.crash_points.crashes.tried > 0
    }
}

/// A search in progress.
struct Search<'a> {
    base: &'a Base,
    run: Run<'a>,
    budget: Budget,
    /// How many more cases may be tried.
    runs: usize,
    unbroken: SortedSet<usize>,
    guide: Guide<Case>,
    report: Report,
}

impl Search<'_> {
    /// True once nothing is left to break. Goals alone are only searched for as long as nothing has failed.
    fn is_done(&self) -> bool {
        let has_failed = !self.report.found.is_empty() || !self.report.broken_anyway.is_empty();
        self.unbroken.iter().all(|property| has_failed && !self.base.has_to_hold(*property))
    }

    /// Runs new cases for as long as there is time, counts what they have exercised, and lets the guide learn from them.
    fn try_cases(&mut self, cases: Vec<Case>) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for chunk in cases.chunks(CHUNK) {
            // Even the shortest time is enough for the first cases.
            if self.report.tally.exercised.cases > 0 && self.budget.is_out_of_time() {
                break;
            }
            self.runs -= chunk.len();
            for mut outcome in (self.run)(chunk.to_vec()) {
                self.report.tally.add(std::mem::take(&mut outcome.exercise));
                self.guide.count(&outcome.situations);
                self.guide.learn(self.base, &outcome.case, true, &std::mem::take(&mut outcome.situations));
                outcomes.push(outcome);
            }
        }
        outcomes
    }

    /// Tries at most `share` of the single steps.
    fn try_singles(&mut self, reference: &Reference, share: usize) -> Vec<Outcome> {
        let count = reference.singles(self.base).count();
        if count == 0 || share == 0 {
            return Vec::new();
        }
        let chosen = sample(count, share, self.budget.seed);
        let cases = reference.singles(self.base).enumerate().filter(|(index, _)| chosen.contains(index));
        let outcomes = self.try_cases(cases.map(|(_, case)| Case { may_fork: true, ..case }).collect());
        self.report.levels.push(Level { tried: outcomes.len(), all: Some(count) });
        self.report.moments = outcomes.iter().map(|outcome| outcome.case.steps[0].time()).collect();
        self.report.found.extend(findings(self.base, outcomes.clone(), &mut self.unbroken, self.run));
        outcomes
    }

    /// Tries the cases of the guide, which learns from each batch.
    fn follow_guide(&mut self) {
        let first = self.runs;
        while self.runs > 0 && !self.is_done() {
            let size = Guide::<Case>::batch_size(first - self.runs);
            // A batch is cut afterwards, so that a smaller budget only ends the same sequence earlier.
            let cases = self.guide.next_cases(self.base, size).into_iter().flatten().take(self.runs);
            let outcomes = self.try_cases(cases.collect());
            if outcomes.is_empty() {
                break;
            }
            outcomes.iter().for_each(|outcome| self.count(&outcome.case));
            self.report.found.extend(findings(self.base, outcomes, &mut self.unbroken, self.run));
        }
        self.report.found.sort_indirect_by_key(|found| found.case.step_count());
    }

    /// Counts a case of the guide among those with as many steps.
    fn count(&mut self, case: &Case) {
        let Report { levels, moments, .. } = &mut self.report;
        levels.resize(levels.len().max(case.step_count()), Level { tried: 0, all: None });
        let level = &mut levels[case.step_count() - 1];
        *level = Level { tried: level.tried + 1, all: level.all.map(|all| all + 1) };
        if let [only] = case.steps[..] {
            moments.insert(only.time());
        }
    }

    /// Tries as many crash points as the runs allow, against the properties that no crash among the `singles` has broken. That
    /// another kind of step breaks a property must not hide that a crash does.
    fn try_crash_points(&mut self, points: &CrashPoints, singles: &[Outcome]) -> Vec<Outcome> {
        let mut open = self.unbroken.clone();
        let crashes = singles.iter().filter(|single| single.case.steps.iter().all(Step::is_crash));
        for found in self.report.found.iter().filter(|found| !found.case.steps.iter().all(Step::is_crash)) {
            for &property in &found.broken {
                if crashes.clone().all(|crash| breaks_any(self.base, crash, &[property]) != Some(true)) {
                    open.insert(property);
                }
            }
        }
        if !open.is_empty() && self.runs < points.case_count() {
            let all_singles = self.report.levels.first().and_then(|level| level.all).unwrap_or(0);
            self.report.runs_for_all_points = Some(all_singles + points.case_count());
        }
        let cases = points.cases(if open.is_empty() { 0 } else { self.runs });
        let outcomes = self.try_cases(cases);
        self.report.crash_points = points.coverage(outcomes.iter().map(|outcome| &outcome.case));
        self.report.found.extend(findings(self.base, outcomes.clone(), &mut open, self.run));
        self.unbroken.retain(|property| open.contains(property));
        outcomes
    }

    /// Gives findings of one step their windows. They share at most so many further `runs`.
    fn measure_windows(&mut self, known: &[Outcome], runs: usize) {
        let Search { base, run, report, .. } = self;
        // Survival asks the same at all times, so what breaks it in a calm cluster has no window.
        let has_window = |case: &Case| {
            case.is_aimed_single() || case.step_count() == 1 && base.properties == Properties::OfFile
        };
        let timed: Vec<&mut Found> =
            report.found.iter_mut().filter(|found| has_window(&found.case)).collect();
        let share = runs / timed.len().max(1);
        for Found { case, broken, window, .. } in timed {
            let verdicts = known.iter().map(|outcome| (&outcome.case, breaks_any(base, outcome, broken)));
            let mut does_harm = |moved: Case| breaks_any(base, run(vec![moved]).first()?, broken);
            *window = Window::measure(base, case, verdicts, share, &mut does_harm);
        }
    }
}

/// Whether an outcome breaks any of some properties. None if only a longer run could tell.
fn breaks_any(base: &Base, outcome: &Outcome, properties: &[usize]) -> Option<bool> {
    let mut verdict = Some(false);
    for property in properties.iter().filter(|property| outcome.broken.contains(property)) {
        if base.with_long_timeout(&outcome.case, *property).is_none() {
            return Some(true);
        }
        verdict = None;
    }
    verdict
}

/// A uniform sample of at most `most` of the numbers below `count`, by Floyd's algorithm.
fn sample(count: usize, most: usize, seed: u64) -> SortedSet<usize> {
    let mut random = Stream::named(seed.wrapping_add(1), "cases");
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
        if best.case.may_fork && longer_case(&best).is_none() {
            outcomes.splice(index..=index, run(vec![best.case.unforked()]));
            continue;
        }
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
        found.push(Found { case: best.case, broken, alike, window: None });
    }
    found
}

/// The cases that lack one step of this one, or have its only step at a calm moment.
#[must_use]
pub fn simpler(base: &Base, case: &Case) -> Vec<Case> {
    let changed = |change: &dyn Fn(&mut Case)| {
        let mut simpler = Case { is_guided: false, ..case.clone() };
        change(&mut simpler);
        simpler
    };
    match &case.steps[..] {
        [] => Vec::new(),
        [only] if only.time() <= SimTime::from_secs(base.calm) => Vec::new(),
        [_] => Vec::from_iter(base.moved(case, SimTime::from_secs(base.calm))),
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

/// `46 single faults at 2 moments, 120 timed crashes, 2000 pairs and 500 triples`
#[must_use]
pub fn coverage(report: &Report) -> String {
    let number =
        |tried: usize, all: usize| if tried < all { format!("{tried} of {all}") } else { tried.to_string() };
    let mut words = Vec::new();
    for (level, steps) in report.levels.iter().zip(1..) {
        let all = level.all.unwrap_or(level.tried);
        words.push(format!("{} {}", number(level.tried, all), noun(steps, all)));
    }
    if let Some(singles) = words.first_mut() {
        let count = report.moments.len();
        *singles += &format!(" at {count} moment{}", if count == 1 { "" } else { "s" });
    }
    let Share { tried, all } = report.crash_points.crashes;
    if all > 0 {
        let crashes = format!("{} timed crash{}", number(tried, all), if all == 1 { "" } else { "es" });
        words.insert(words.len().min(1), crashes);
    }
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
