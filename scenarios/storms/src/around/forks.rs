//! Starts cases from forks of one run, instead of reading their files and running them from time zero.
use scenarios::cluster::Harness;
use scenarios::runner::paused::{PausedRun, can_fork};
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::model::setup::{Stimulus, TimelineEntry};

use super::base::{Base, Properties};
use super::case::Case;
use super::observer::CaseObserver;
use super::step::Step;

/// Makes a fork for one case after the other. Cases share a run as long as they come in order of time, and have the same past and end.
pub struct Forks<'a> {
    base: &'a Base,
    harness: Option<&'a Harness>,
    shared: Option<SharedRun>,
}

/// The run with the steps that cases have in common.
struct SharedRun {
    run: PausedRun,
    steps: Vec<Step>,
    end: SimTime,
    observer: CaseObserver,
}

/// A case just before its last step.
pub struct CaseFork {
    /// Its run.
    pub run: PausedRun,
    /// What has observed the run so far.
    pub observer: CaseObserver,
}

impl<'a> Forks<'a> {
    /// Runs nothing yet.
    #[must_use]
    pub fn new(base: &'a Base, harness: Option<&'a Harness>) -> Self {
        Forks { base, harness, shared: None }
    }

    /// Sorts cases into the groups that share a run, each in order of time. With each case comes its index.
    #[must_use]
    pub fn groups(base: &Base, cases: Vec<Case>) -> Vec<Vec<(usize, Case)>> {
        let mut groups: Vec<(SimTime, Vec<(usize, Case)>)> = Vec::new();
        for (index, case) in cases.into_iter().enumerate() {
            let end = base.end(&case);
            let shares = |(other_end, group): &&mut (SimTime, Vec<(usize, Case)>)| {
                *other_end == end && past_of(&group[0].1) == past_of(&case)
            };
            match groups.iter_mut().find(shares) {
                Some((_, group)) => group.push((index, case)),
                None => groups.push((end, vec![(index, case)])),
            }
        }
        for (_, group) in &mut groups {
            group.sort_indirect_by_key(|(_, case)| case.steps.last().map(Step::time));
        }
        groups.into_iter().map(|(_, group)| group).collect()
    }

    /// None if the case has to be run from its text.
    pub fn fork(&mut self, case: &Case) -> Option<CaseFork> {
        let (base, end) = (self.base, self.base.end(case));
        let (last, past) = case.steps.split_last().filter(|_| self.can_fork(case))?;
        let fits =
            |shared: &SharedRun| shared.end == end && shared.steps == past && shared.run.now() <= last.time();
        if !self.shared.as_ref().is_some_and(fits) {
            self.shared = Some(self.start(past, end)?);
        }

        let SharedRun { run, observer, .. } = self.shared.as_mut()?;
        let run = run.fork_with(base.targets.added_entries(&[*last]), observer);
        Some(CaseFork { run, observer: observer.following([base.targets.planned(last)]) })
    }

    fn can_fork(&self, case: &Case) -> bool {
        let Base { scenario, targets, is_stack, .. } = self.base;
        let (past, last) = case.steps.split_at(case.steps.len() - 1);
        // An added entry would come before the others of its instant.
        let meets_other_entry = |time: SimTime| {
            let timeline = &scenario.setup.timeline;
            let later = &timeline[timeline.partition_point(|entry| entry.at < time)..];
            let mut own = later.iter().take_while(|entry| entry.at == time);
            // The cases of a stack lack its requests.
            own.any(|entry| !is_stack || !is_traffic(entry)) || targets.times(past).any(|other| other == time)
        };
        case.may_fork
            && can_fork(scenario)
            && targets.is_last_independent(&case.steps)
            && !targets.times(last).any(meets_other_entry)
    }

    fn start(&self, steps: &[Step], end: SimTime) -> Option<SharedRun> {
        let scenario = self.base.beginning_with(steps, end);
        let mut run = PausedRun::new(&scenario, self.harness)?;
        let has_requests = scenario.setup.timeline.iter().any(is_traffic);
        if self.base.properties == Properties::Survival && self.harness.is_none() && !has_requests {
            run.omit_routing();
        }
        let observer = Case::of(steps.to_vec()).observer(self.base);
        Some(SharedRun { run, steps: steps.to_vec(), end, observer })
    }
}

/// The steps of a case without the last one.
fn past_of(case: &Case) -> &[Step] {
    case.steps.split_last().map_or(&[], |(_, past)| past)
}

fn is_traffic(entry: &TimelineEntry) -> bool {
    matches!(entry.stimulus, Stimulus::Traffic(_))
}
