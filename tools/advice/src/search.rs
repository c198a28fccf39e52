//! The search for advice, which `run`, `plan` and `audit` share. Each of them says what a trial runs and measures, and
//! [`Impact`] says what helps and which changes are unnecessary.
//!
//! [`search`] finds a small set of steps for each subject, such as a service. Remedies that are advised together then have
//! to pass [`confirm`].
use reports::analysis::impact::Impact;
use scenarios::runner::further::Purpose;

/// Maximum number of steps that a search combines by itself.
const STEPS_MAX: usize = 3;
/// Maximum number of trials that confirm a set of remedies.
const ATTEMPTS_MAX: usize = 3;

/// How remedies are made and tried.
pub trait Experiment {
    /// A change that can be combined with others.
    type Step: Clone + PartialEq;
    /// Steps that are applied to a subject, ready for a trial.
    type Remedy;
    /// The kinds of harm that a trial tells apart.
    type Harm: Copy + Ord;
    /// True if one trial measures a remedy for each subject. Otherwise each remedy takes a trial.
    const SHARES_TRIALS: bool;

    /// The events and requests of one trial.
    fn work(&self) -> u64;

    /// How many trials of the budget have gone into something else.
    fn spent(&self) -> usize {
        0
    }

    /// Applies steps to the subject with this index. None if one of the steps does not apply, or is not safe.
    fn remedy(&self, subject: usize, steps: &[Self::Step]) -> Option<Self::Remedy>;

    /// The steps of a remedy that may be unnecessary, the least wanted first.
    fn optional_steps(&self, remedy: &Self::Remedy) -> Vec<Self::Step>;

    /// The impact with each remedy. None if its trial does not count. A shared trial also applies the `others`: the
    /// remedies that were found for the remaining subjects.
    fn measure(
        &mut self,
        remedies: &[Self::Remedy],
        others: &[&Self::Remedy],
    ) -> Vec<Option<Impact<Self::Harm>>>;
}

/// Steps that are worth a trial for the subject with this index.
pub type Candidate<E> = (usize, Vec<<E as Experiment>::Step>);

/// Something that needs a remedy, such as a service, and the remedies that were tried for it.
pub struct Subject<E: Experiment> {
    before: Impact<E::Harm>,
    combines_steps: bool,
    tried: Vec<Tried<E>>,
    /// The index of the best remedy in `tried`, which need not help, and its impact.
    best: Option<(usize, Impact<E::Harm>)>,
}

struct Tried<E: Experiment> {
    steps: Vec<E::Step>,
    remedy: E::Remedy,
    impact: Option<Impact<E::Harm>>,
}

impl<E: Experiment> Subject<E> {
    /// A subject that suffers this impact without a remedy. With `combines_steps`, the steps that were tried alone are then
    /// tried together.
    pub fn new(before: Impact<E::Harm>, combines_steps: bool) -> Self {
        Subject { before, combines_steps, tried: Vec::new(), best: None }
    }

    /// The remedy that was found to help, with its impact.
    pub fn found(&self) -> Option<(&E::Remedy, Impact<E::Harm>)> {
        let (index, impact) = self.best.filter(|(_, impact)| impact.helps(self.before))?;
        Some((&self.tried[index].remedy, impact))
    }

    /// The impact with these steps, if they were tried.
    pub fn impact_with(&self, steps: &[E::Step]) -> Option<Impact<E::Harm>> {
        self.tried[self.position(steps)?].impact
    }

    fn position(&self, steps: &[E::Step]) -> Option<usize> {
        self.tried.iter().position(|tried| tried.steps == steps)
    }

    /// The best steps so far, extended by each other step that was tried alone. Empty unless the best are `count` steps
    /// and leave a loss.
    fn extensions(&self, count: usize) -> Vec<Vec<E::Step>> {
        let has_loss = |impact: Impact<E::Harm>| impact.failed_requests > 0 || !impact.outage.is_zero();
        let best = self.best.filter(|(_, impact)| self.combines_steps && has_loss(*impact));
        let Some(best) = best.map(|(index, _)| &self.tried[index].steps) else { return Vec::new() };
        let is_new =
            |steps: &&Vec<E::Step>| best.len() == count && steps.len() == 1 && !best.contains(&steps[0]);
        let singles = self.tried.iter().map(|tried| &tried.steps).filter(is_new);
        singles.map(|single| [best.as_slice(), single].concat()).collect()
    }
}

/// Searches a remedy for all subjects at once, in three phases:
///
/// 1. The `rounds` of candidates are tried in their order, for each subject until one helps.
/// 2. Forward selection: the best steps get one more, as long as that lessens the impact.
/// 3. Backward elimination: each step is taken away, unless the others then do clearly worse.
pub fn search<E: Experiment>(
    experiment: &mut E,
    subjects: &mut [Subject<E>],
    rounds: Vec<Vec<Candidate<E>>>,
) {
    let budget = Purpose::Advice.runs(experiment.work()).saturating_sub(experiment.spent());
    let mut search = Search { experiment, subjects, budget };
    let is_better = |new: Impact<E::Harm>, best: Impact<E::Harm>, before| {
        (!new.helps(before), new) < (!best.helps(before), best)
    };
    for mut candidates in rounds {
        candidates.retain(|(subject, _)| search.subjects[*subject].found().is_none());
        search.try_all(&candidates, is_better);
    }
    for count in 1..STEPS_MAX {
        search.try_all(&search.candidates(|_, subject| subject.extensions(count)), is_better);
    }
    search.drop_unnecessary_steps();
}

struct Search<'a, E: Experiment> {
    experiment: &'a mut E,
    subjects: &'a mut [Subject<E>],
    /// The number of trials that are left.
    budget: usize,
}

impl<E: Experiment> Search<'_, E> {
    /// Backward elimination: tries each remedy that was found without each of its optional steps in turn.
    fn drop_unnecessary_steps(&mut self) {
        let optional_steps = |subject: &Subject<E>| match subject.found() {
            Some((remedy, _)) => self.experiment.optional_steps(remedy),
            None => Vec::new(),
        };
        let optional: Vec<Vec<E::Step>> = self.subjects.iter().map(optional_steps).collect();
        for round in 0..optional.iter().map(Vec::len).max().unwrap_or(0) {
            let smaller = self.candidates(|index, subject| {
                let dropped = optional[index].get(round)?;
                let (best, _) = subject.best?;
                Some(subject.tried[best].steps.iter().filter(|step| *step != dropped).cloned().collect())
            });
            self.try_all(&smaller, Impact::can_replace);
        }
    }

    /// The sets of steps that `propose` gives for each subject and its index.
    fn candidates<I: IntoIterator<Item = Vec<E::Step>>>(
        &self,
        propose: impl Fn(usize, &Subject<E>) -> I,
    ) -> Vec<Candidate<E>> {
        let mut candidates = Vec::new();
        for (index, subject) in self.subjects.iter().enumerate() {
            candidates.extend(propose(index, subject).into_iter().map(|steps| (index, steps)));
        }
        candidates
    }

    /// Measures the new candidates as far as the budget allows, and updates the best remedy of each subject.
    /// `replaces_best` gets the impact with a candidate, with the best remedy so far, and without any.
    fn try_all(
        &mut self,
        candidates: &[Candidate<E>],
        replaces_best: impl Fn(Impact<E::Harm>, Impact<E::Harm>, Impact<E::Harm>) -> bool,
    ) {
        let affordable = if E::SHARES_TRIALS && self.budget > 0 { candidates.len() } else { self.budget };
        let (new, remedies): (Vec<&Candidate<E>>, Vec<E::Remedy>) = candidates
            .iter()
            .filter(|(subject, steps)| !steps.is_empty() && self.subjects[*subject].position(steps).is_none())
            .filter_map(|candidate| Some((candidate, self.experiment.remedy(candidate.0, &candidate.1)?)))
            .take(affordable)
            .unzip();
        if !new.is_empty() {
            self.budget -= if E::SHARES_TRIALS { 1 } else { new.len() };
            let idle = self
                .subjects
                .iter()
                .enumerate()
                .filter(|(index, _)| new.iter().all(|(subject, _)| subject != index));
            let others: Vec<&E::Remedy> = idle.filter_map(|(_, subject)| Some(subject.found()?.0)).collect();
            let impacts = self.experiment.measure(&remedies, &others);
            for (((subject, steps), remedy), impact) in new.into_iter().zip(remedies).zip(impacts) {
                self.subjects[*subject].tried.push(Tried { steps: steps.clone(), remedy, impact });
            }
        }
        for (subject, steps) in candidates {
            let subject = &mut self.subjects[*subject];
            if let Some((index, impact)) = subject.position(steps).zip(subject.impact_with(steps))
                && subject.best.is_none_or(|(_, best)| replaces_best(impact, best, subject.before))
            {
                subject.best = Some((index, impact));
            }
        }
    }
}

/// What a trial of several remedies has shown about one of them.
pub struct Measurement<K, S> {
    /// The impact on its subject without any remedy.
    pub before: Impact<K>,
    /// The impact in the trial.
    pub after: Impact<K>,
    /// A harm that only arises with the remedies, and for which this one may be to blame.
    pub side_effect: Option<S>,
}

/// What has become of a remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict<S> {
    /// It may be advised.
    Helps,
    /// It helps, but has this side effect.
    Harms(S),
    /// It does not help, or could not be tried.
    Fails,
}

/// Tries `count` remedies together, and again without those that fail, so that what is advised is exactly what was tried.
///
/// `trial` gets the indices of the remedies, removes those that it cannot try, and measures the others. Returns a verdict for
/// each remedy, and the trial in which all have helped.
pub fn confirm<K: Copy + Ord, S, T>(
    count: usize,
    mut trial: impl FnMut(&mut Vec<usize>) -> Option<(T, Vec<Measurement<K, S>>)>,
) -> (Vec<Verdict<S>>, Option<T>) {
    let mut verdicts: Vec<Verdict<S>> = (0..count).map(|_| Verdict::Fails).collect();
    let mut remaining: Vec<usize> = (0..count).collect();
    for _ in 0..ATTEMPTS_MAX {
        let Some((tried, measurements)) = (!remaining.is_empty()).then(|| trial(&mut remaining)).flatten()
        else {
            break;
        };
        let count = remaining.len();
        for (index, measured) in std::mem::take(&mut remaining).into_iter().zip(measurements) {
            match measured.side_effect {
                _ if !measured.after.helps(measured.before) => {}
                Some(side_effect) => verdicts[index] = Verdict::Harms(side_effect),
                None => remaining.push(index),
            }
        }
        if remaining.len() == count {
            remaining.into_iter().for_each(|index| verdicts[index] = Verdict::Helps);
            return (verdicts, Some(tried));
        }
    }
    (verdicts, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Steps are letters. Without a remedy, 100 requests fail.
    struct Table {
        losses: &'static [(&'static str, u64)],
        work: u64,
        log: Vec<String>,
    }

    impl Experiment for Table {
        type Step = char;
        type Remedy = String;
        type Harm = ();
        const SHARES_TRIALS: bool = false;

        fn work(&self) -> u64 {
            self.work
        }

        fn remedy(&self, _: usize, steps: &[char]) -> Option<String> {
            Some(steps.iter().collect())
        }

        fn optional_steps(&self, remedy: &String) -> Vec<char> {
            remedy.chars().rev().collect()
        }

        fn measure(&mut self, remedies: &[String], _: &[&String]) -> Vec<Option<Impact>> {
            self.log.push(remedies.join(" "));
            let loss =
                |remedy| self.losses.iter().find(|(known, _)| known == remedy).map_or(100, |row| row.1);
            remedies.iter().map(|remedy| Some(Impact::of_requests(loss(remedy)))).collect()
        }
    }

    /// The trials of each round, and the remedy that was found.
    fn transcript(rounds: &[&str], losses: &'static [(&'static str, u64)], work: u64) -> String {
        let mut table = Table { losses, work, log: Vec::new() };
        let mut subjects = [Subject::new(Impact::of_requests(100), true)];
        let round = |round: &&str| round.split(' ').map(|steps| (0, steps.chars().collect())).collect();
        search(&mut table, &mut subjects, rounds.iter().map(round).collect());
        format!("{} => {}", table.log.join(", "), subjects[0].found().map_or("nothing", |found| found.0))
    }

    #[test]
    fn the_first_step_goes_if_later_ones_make_it_unnecessary() {
        let losses = &[("a", 70), ("b", 80), ("ab", 40), ("abc", 0), ("bc", 0)];
        assert_eq!(transcript(&["a b c"], losses, 1), "a b c, ab ac, abc, bc => bc");
    }

    #[test]
    fn steps_that_only_help_together_are_found_from_a_larger_set() {
        let losses = &[("abd", 10), ("ad", 12)];
        assert_eq!(transcript(&["abc", "abd", "ab"], losses, 1), "abc, abd, ab, ad, d => ad");
    }

    #[test]
    fn the_budget_ends_a_search() {
        assert_eq!(transcript(&["a b c"], &[("a", 60), ("c", 0)], 4_000_000), "a b => nothing");
    }

    #[test]
    fn a_remedy_that_needs_a_rejected_one_is_not_advised() {
        // The first has a side effect, the second only helps beside the first, and the third helps alone.
        let (verdicts, last) = confirm(3, |remaining| {
            let measure = |index: &usize| Measurement {
                before: Impact::of_requests(100),
                after: Impact::of_requests(if *index == 1 && !remaining.contains(&0) { 100 } else { 0 }),
                side_effect: (*index == 0).then_some("data is lost"),
            };
            Some((remaining.clone(), remaining.iter().map(measure).collect()))
        });
        assert_eq!(verdicts, [Verdict::Harms("data is lost"), Verdict::Fails, Verdict::Helps]);
        assert_eq!(last, Some(vec![2]));
    }
}
