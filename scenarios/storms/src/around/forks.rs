//! Starts cases from forks of one run, instead of reading their files and running them from time zero.
use scenarios::cluster::Harness;
use scenarios::runner::RunObserver;
use scenarios::runner::paused::{PausedRun, can_fork};
use sim_core::kernel::{SimTime, SortIndirect, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::FactRecord;
use sim_core::model::setup::{Stimulus, TimelineEntry};

use super::base::{Base, Properties, SHARED_END_SECONDS};
use super::case::Case;
use super::exercise::StepObserver;
use super::observer::CaseObserver;
use super::own_run::second;

/// Makes a fork for one case after the other. Cases share a run as long as they come in order of time, and have the same end.
pub struct Forks<'a> {
    base: &'a Base,
    harness: Option<&'a Harness>,
    shared: Option<SharedRun>,
}

/// The run without added steps.
struct SharedRun {
    run: PausedRun,
    end: SimTime,
    past: Past,
}

/// What the observer of a case would have seen before its first step.
#[derive(Default)]
struct Past {
    facts: Vec<FactRecord>,
    steps: StepObserver,
}

/// A case just before its first step.
pub struct CaseFork {
    /// Its run.
    pub run: PausedRun,
    pub(super) observer: CaseObserver,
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
        let mut by_end: SortedMap<SimTime, Vec<(usize, Case)>> = SortedMap::new();
        for (index, case) in cases.into_iter().enumerate() {
            by_end.entry(end_of_fork(base, &case)).or_default().push((index, case));
        }
        by_end.values_mut().for_each(|group| group.sort_indirect_by_key(|(_, case)| case.begin()));
        by_end.into_values().collect()
    }

    /// None if the case has to be run from its text.
    pub fn fork(&mut self, case: &Case) -> Option<CaseFork> {
        if !self.can_fork(case) {
            return None;
        }
        let (base, end) = (self.base, end_of_fork(self.base, case));
        if self.shared.as_ref().is_none_or(|shared| shared.end != end || shared.run.now() > case.begin()) {
            self.shared = Some(SharedRun { run: self.start(end)?, end, past: Past::default() });
        }
        let SharedRun { run, past, .. } = self.shared.as_mut()?;
        let run = run.fork_with(base.targets.added_entries(&case.steps), past);
        let mut moments = case.moments(base);
        past.facts.iter().for_each(|record| moments.add(record));
        let steps = StepObserver { steps: case.step_observer(base).steps, ..past.steps.clone() };
        Some(CaseFork { run, observer: CaseObserver::new(moments, steps) })
    }

    fn can_fork(&self, case: &Case) -> bool {
        let setup = &self.base.scenario.setup;
        let meets_own_entry = |time: SimTime| {
            let later = &setup.timeline[setup.timeline.partition_point(|entry| entry.at < time)..];
            // The cases of a stack lack its requests.
            later
                .iter()
                .take_while(|entry| entry.at == time)
                .any(|entry| !self.base.is_stack || !is_traffic(entry))
        };
        // The commands of a harness would get other ids than beside a file.
        case.may_fork
            && (self.harness.is_none() || case.is_at_point())
            && can_fork(&self.base.scenario)
            && !self.base.targets.times(&case.steps).any(meets_own_entry)
    }

    fn start(&self, end: SimTime) -> Option<PausedRun> {
        let scenario = self.base.without_steps(end);
        let mut run = PausedRun::new(&scenario, self.harness)?;
        let has_requests = scenario.setup.timeline.iter().any(is_traffic);
        if self.base.properties == Properties::Survival && self.harness.is_none() && !has_requests {
            run.omit_routing();
        }
        Some(run)
    }
}

/// Cases with several steps have many different ends. Those that only wait for services to settle can wait a little longer.
fn end_of_fork(base: &Base, case: &Case) -> SimTime {
    let end = base.end(case);
    if base.properties != Properties::Survival || case.step_count() < 2 {
        return end;
    }
    SimTime::from_secs(second(end).next_multiple_of(SHARED_END_SECONDS))
}

fn is_traffic(entry: &TimelineEntry) -> bool {
    matches!(entry.stimulus, Stimulus::Traffic(_))
}

impl RunObserver for Past {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.facts.push(record.clone());
        self.steps.fact(record, objects);
    }
}
