//! The trials of `run`: each is the scenario with rules that may remove an obstacle, or prevent failed, late and slow requests.
pub(crate) mod baseline;
mod image_keys;

use std::borrow::Cow;
use std::sync::Arc;

use reports::analysis::fix::{FixAction, FixStep};
use reports::analysis::impact::Impact;
use reports::{LossCounts, Remedy, Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::runner::further::Purpose;
use scenarios::runner::progress::WithoutRepetitions;
use scenarios::runner::{RunObserver, RunOutcome};
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::{Fact, Failure, ObjectId, Setup, TrafficId};
use sim_core::record::Keep;

use self::baseline::{Baseline, requests};
use super::change::{Change, ServiceOption, Syntax};
use super::draft::Draft;
use super::evidence::Evidence;
use super::fix;
use super::rules::{DataRisk, RULES, Rule};
use super::search::{self, Experiment, Subject};

/// By how many percent of their interval the polls of proxies are moved in the further runs of a trial.
const POLL_SHIFTS: [u8; 2] = [33, 66];
/// How much later the faults come when a repair is confirmed. It is about half a heartbeat, and no multiple of a Raft tick.
const FAULT_SHIFT: SimDuration = SimDuration::from_millis(2_300);

/// A scenario with one or more changes that concern one service.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The changes in words, such as `--update-order start-first`.
    pub with: String,
    /// The service, or the one whose clients change.
    pub service: String,
    /// The number of changes.
    pub changes: usize,
    with_service: String,
    /// The changes as the user would make them.
    fix: Vec<FixStep>,
    scenario: Scenario,
    steps: Vec<AppliedRule>,
    baseline: Arc<Baseline>,
    /// True if the service need not end as in the first run: it was broken there, or the repair is a further update.
    pub(crate) may_end_differently: bool,
}

/// One rule, applied to one service and its clients.
#[derive(Clone, Debug, PartialEq, Eq)]
struct AppliedRule {
    /// Its index in [`RULES`].
    rule: usize,
    service: String,
    /// The sources whose requests it may save.
    sources: Vec<TrafficId>,
}

/// What has gone wrong with some requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Trouble {
    Failed(Failure),
    /// They were answered late or slowly.
    Delayed,
}

impl Trouble {
    fn may_be_prevented_by(self, rule: &Rule) -> bool {
        match self {
            Trouble::Failed(failure) => rule.prevents.contains(&failure),
            Trouble::Delayed => rule.prevents_delays,
        }
    }
}

/// Records what a trial is compared by.
struct TrialObserver(Option<SeriesOptions>);

impl RunObserver for TrialObserver {
    fn omits_repetitions_from(&self) -> Option<usize> {
        WithoutRepetitions.omits_repetitions_from()
    }

    fn series(&self, _scenario: &Scenario) -> Option<SeriesOptions> {
        self.0
    }
}

/// The requests to a service that had the same trouble.
#[derive(Debug, Default)]
struct Lost {
    count: u64,
    sources: SortedSet<TrafficId>,
}

/// Searches for changes that prevent the losses of a run, which must have kept its facts. `measure` runs trials and
/// returns the number of requests that each of them did not answer in time, or None for those that do not count.
///
/// At first, every change is tried alone. Then those to the cluster are combined: the best one with each of the others,
/// and so on as long as that helps. At last, changes that have become unnecessary are taken away. Nothing
/// is tried if no request was lost, late or slow, or if the run was too long.
pub fn search(scenario: &Scenario, outcome: &RunOutcome, measure: impl FnMut(&[Trial]) -> Vec<Option<u64>>) {
    search_after(0, scenario, outcome, measure);
}

/// Like [`search`], after `spent` runs of the budget have gone into repairs.
pub(crate) fn search_after(
    spent: usize,
    scenario: &Scenario,
    outcome: &RunOutcome,
    measure: impl FnMut(&[Trial]) -> Vec<Option<u64>>,
) {
    let lost = losses(scenario, outcome);
    let baseline = Arc::new(Baseline::new(scenario, outcome, lost.keys().copied()));
    // Changes to the clients, which an operator often cannot make, are a subject of their own and are not combined.
    let owners: Vec<(&str, bool)> =
        lost.keys().flat_map(|service| [(*service, false), (service, true)]).collect();
    let before = Impact::of_requests(baseline.harm);
    let mut subjects: Vec<_> =
        owners.iter().map(|(_, is_for_clients)| Subject::new(before, !is_for_clients)).collect();
    let as_candidate = |step: AppliedRule| {
        let owner = (step.service.as_str(), RULES[step.rule].is_for_clients);
        Some((owners.iter().position(|known| *known == owner)?, vec![step]))
    };
    let only_hides = |step: &AppliedRule| {
        adds_replicas(&RULES[step.rule])
            && baseline.is_always_blocked(&step.service, &step.sources, &outcome.recording)
    };
    let singles =
        steps(&lost).into_iter().filter(|step| !only_hides(step)).filter_map(as_candidate).collect();
    search::search(&mut Reruns { scenario, baseline, measure, spent }, &mut subjects, vec![singles]);
}

fn adds_replicas(rule: &Rule) -> bool {
    rule.options.contains(&ServiceOption::Replicas)
}

/// Further runs of a scenario.
struct Reruns<'a, M> {
    scenario: &'a Scenario,
    baseline: Arc<Baseline>,
    measure: M,
    spent: usize,
}

impl<M: FnMut(&[Trial]) -> Vec<Option<u64>>> Experiment for Reruns<'_, M> {
    type Step = AppliedRule;
    type Remedy = Trial;
    type Harm = ();
    const SHARES_TRIALS: bool = false;

    fn work(&self) -> u64 {
        self.baseline.work * (1 + self.baseline.poll_shifts().len() as u64)
    }

    fn spent(&self) -> usize {
        (self.baseline.experiments + self.spent) / (1 + self.baseline.poll_shifts().len())
    }

    fn remedy(&self, _: usize, steps: &[AppliedRule]) -> Option<Trial> {
        Trial::new(self.scenario, steps, Evidence::default(), &self.baseline)
    }

    fn optional_steps(&self, trial: &Trial) -> Vec<AppliedRule> {
        trial.steps.iter().rev().cloned().collect()
    }

    fn measure(&mut self, trials: &[Trial], _: &[&Trial]) -> Vec<Option<Impact>> {
        (self.measure)(trials).into_iter().map(|lost| lost.map(Impact::of_requests)).collect()
    }
}

/// The harmed requests by service and trouble.
fn losses<'a>(
    scenario: &'a Scenario,
    outcome: &'a RunOutcome,
) -> SortedMap<&'a str, SortedMap<Trouble, Lost>> {
    let mut services = SortedMap::<&str, SortedMap<Trouble, Lost>>::new();
    for record in &outcome.recording.facts {
        // A request that failed because of a call is saved by whatever saves the call.
        let Fact::RequestsFailed(failed) = &record.fact else { continue };
        if failed.via.is_none() {
            let recording = &outcome.recording;
            let behind_proxy = recording
                .proxy_failure(record.id)
                .and_then(|failure| recording.census.service(failure.service?));
            let addressed = &scenario.setup.traffic[failed.traffic.index()].service;
            let service = behind_proxy.map_or(addressed, |service| &service.name).as_str();
            let lost =
                services.entry(service).or_default().entry(Trouble::Failed(failed.failure)).or_default();
            lost.count += failed.count;
            lost.sources.insert(failed.traffic);
        }
    }
    for (index, (source, tally)) in scenario.setup.traffic.iter().zip(&outcome.recording.tallies).enumerate()
    {
        let id = TrafficId::from_index(index);
        let slow_periods = outcome.recording.series().into_iter().flat_map(|series| series.slow_periods(id));
        let slow: u64 =
            slow_periods.map(|slow| tally.between(slow.period.start, slow.period.end).answered).sum();
        let count = slow.max(tally.total().late());
        // A few late answers come with most failures, and go away with them.
        if count > 2 * tally.total().failed() {
            let lost = services.entry(&source.service).or_default().entry(Trouble::Delayed).or_default();
            lost.count += count;
            lost.sources.insert(id);
        }
    }
    services
}

/// All steps that may save requests, those that may save most first.
fn steps(lost: &SortedMap<&str, SortedMap<Trouble, Lost>>) -> Vec<AppliedRule> {
    let mut steps = Vec::new();
    for (service, failures) in lost {
        for (index, rule) in RULES.iter().enumerate() {
            let mut count = 0;
            let mut sources = SortedSet::new();
            for (_, lost) in failures.iter().filter(|(trouble, _)| trouble.may_be_prevented_by(rule)) {
                count += lost.count;
                sources.extend(lost.sources.iter().copied());
            }
            let sources: Vec<TrafficId> = sources.into_iter().collect();
            let size = if rule.is_per_source { 1 } else { sources.len().max(1) };
            for sources in sources.chunks(size) {
                steps.push((
                    count,
                    AppliedRule { rule: index, service: (*service).to_owned(), sources: sources.to_vec() },
                ));
            }
        }
    }
    steps.sort_indirect_by_key(|(count, _)| std::cmp::Reverse(*count));
    steps.into_iter().map(|(_, step)| step).collect()
}

impl Trial {
    /// The scenario with these rules applied. None if one of them does not apply.
    fn new(
        scenario: &Scenario,
        steps: &[AppliedRule],
        evidence: Evidence,
        baseline: &Arc<Baseline>,
    ) -> Option<Self> {
        let service = steps.first()?.service.clone();
        let draft = Draft::of_run(scenario.setup.clone(), &service, baseline.specs[&service].clone());
        let mut draft = draft.with_profile(baseline.profiles.get(&service));
        draft.evidence = evidence;
        draft.has_harmed_data = !baseline.data_harms.is_empty();
        draft.placement.clone_from(&baseline.placements[&service]);
        let mut changes = Vec::new();
        for step in steps {
            draft.sources.clone_from(&step.sources);
            let change = RULES[step.rule].apply(&mut draft)?;
            changes.push((draft.syntax_of(change.named_service().unwrap_or(&service)), change));
        }
        let later =
            if draft.overrules_commands { ", also where later commands set another value" } else { "" };
        let details = image_keys::describe(&scenario.setup, &draft) + later;
        let with_service = describe(&changes, &service, true) + &details;
        let mut fix = fix::steps(scenario, &draft);
        if fix.is_empty() {
            fix.push(FixStep { action: FixAction::Other(with_service.clone()), edits: Vec::new() });
        }
        Some(Trial {
            with: describe(&changes, &service, false) + &details,
            with_service,
            fix,
            service,
            changes: steps.iter().map(|step| RULES[step.rule].weight).sum(),
            scenario: Scenario { setup: draft.setup, expectations: Vec::new(), ..scenario.clone() },
            steps: steps.to_vec(),
            baseline: Arc::clone(baseline),
            may_end_differently: false,
        })
    }

    /// The scenario with some repairs of the table. None if one of them does not apply.
    pub(crate) fn of_repair(
        scenario: &Scenario,
        service: &str,
        rules: &[&Rule],
        evidence: &Evidence,
        baseline: &Arc<Baseline>,
    ) -> Option<Self> {
        let mut steps = Vec::new();
        for rule in rules {
            let rule = RULES.iter().position(|listed| listed == *rule)?;
            steps.push(AppliedRule { rule, service: service.to_owned(), sources: Vec::new() });
        }
        Trial::new(scenario, &steps, evidence.clone(), baseline)
    }

    /// The changed scenario.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The rules that it applies.
    pub fn rules(&self) -> impl Iterator<Item = &'static Rule> {
        self.steps.iter().map(|step| &RULES[step.rule])
    }

    /// What reports need to know about this trial, given the losses of its run.
    #[must_use]
    pub fn remedy(&self, losses: LossCounts) -> Remedy {
        let blocked = self.baseline.blocked.get(&self.service).filter(|_| self.rules().any(adds_replicas));
        Remedy {
            with: self.with.clone(),
            with_service: self.with_service(),
            service: self.service.clone(),
            changes: self.changes,
            losses: losses.hiding(blocked.cloned().unwrap_or_default()),
            steps: self.fix.clone(),
            repair: None,
            withheld: None,
        }
    }

    /// Runs the changed scenario with its first fault and all that follows a little later or, without faults, with another
    /// seed. None if that takes too much work, or if data suffers a new harm.
    #[must_use]
    pub fn run_with_other_timing(&self) -> Option<RunOutcome> {
        let mut scenario = self.scenario.clone();
        let setup = &mut scenario.setup;
        match setup.timeline.iter().position(|entry| entry.stimulus.fault().is_some()) {
            Some(first) => {
                for entry in &mut setup.timeline[first..] {
                    entry.at += FAULT_SHIFT;
                }
                setup.until += FAULT_SHIFT;
            }
            None => scenario.seed = scenario.seed.wrapping_add(1),
        }
        let outcome = Purpose::Advice.run(
            &scenario,
            Keep::Facts,
            self.baseline.work,
            &mut TrialObserver(self.baseline.series),
        )?;
        (!self.baseline.has_new_data_harm(&outcome.recording)).then_some(outcome)
    }

    /// A trial like this one that changes nothing of `scenario`, to compare it with.
    #[must_use]
    pub fn unchanged(&self, scenario: &Scenario) -> Trial {
        self.with_setup(scenario.setup.clone())
    }

    fn with_setup(&self, setup: Setup) -> Trial {
        Trial { scenario: Scenario { setup, ..self.scenario.clone() }, ..self.clone() }
    }

    /// True if it halves the harm of the first run with these `losses`, and saves nothing if the faults come a little later. A smaller
    /// saving would be lost in the differences between the two timings.
    pub(crate) fn helps_by_accident(&self, losses: &LossCounts) -> bool {
        let baseline = &self.baseline;
        let Some(setup) =
            baseline.with_faults.as_ref().filter(|_| losses.harm(&baseline.losses) * 2 <= baseline.harm)
        else {
            return false;
        };
        let later_harm =
            |trial: &Trial| Some(losses_of(&trial.run_with_other_timing()?).harm(&baseline.losses));
        let unchanged =
            *baseline.harm_with_later_faults.get_or_init(|| later_harm(&self.with_setup(setup.clone())));
        unchanged.is_some_and(|unchanged| {
            unchanged > 0 && later_harm(self).is_none_or(|changed| changed >= unchanged)
        })
    }

    /// The changes in words, with the service that they concern.
    #[must_use]
    pub fn with_service(&self) -> String {
        self.with_service.clone()
    }

    /// Runs the changed scenario and keeps the facts that tell its story. None if that takes much more work than the first
    /// run, if a service does not get as far as it did there, if data suffers a new harm, or if the harm only moves: beyond
    /// the end, or to other services or clients.
    ///
    /// Behind a proxy, a change can save requests merely because a poll then comes at the right moment. So it is also run
    /// with the polls at other times, and the run with the most failed and late requests counts. A change that only helps because
    /// of the moment at which a fault strikes does not count either.
    #[must_use]
    pub fn run(&self) -> Option<RunOutcome> {
        let runs: Option<Vec<_>> = (0..self.run_count()).map(|number| self.run_number(number)).collect();
        let runs = runs.filter(|runs| !self.helps_by_accident(&losses_of(&runs[0])))?;
        runs.into_iter().rev().max_by_key(|outcome| requests(&outcome.recording.impact()).harmed())
    }

    /// The number of runs that [`Trial::run`] makes.
    #[must_use]
    pub fn run_count(&self) -> usize {
        1 + self.baseline.poll_shifts().len()
    }

    /// Makes one of the runs of [`Trial::run`], and returns None in the same cases. Number 0 has the usual polls.
    #[must_use]
    pub fn run_number(&self, number: usize) -> Option<RunOutcome> {
        let mut scenario = Cow::Borrowed(&self.scenario);
        if let Some(shift) = number.checked_sub(1) {
            let proxies = scenario.to_mut().setup.proxies.values_mut();
            proxies.for_each(|proxy| proxy.poll_shift_percent = POLL_SHIFTS[shift]);
        }
        let outcome = Purpose::Advice.run(
            &scenario,
            Keep::Facts,
            self.baseline.work,
            &mut TrialObserver(self.baseline.series),
        )?;

        let exempt = self.may_end_differently.then_some(self.service.as_str());
        let restricts_placement = self.rules().any(|rule| rule.data_risk == DataRisk::Relocation);
        let changes_clients = self.rules().any(|rule| rule.is_for_clients);
        let (baseline, trial) = (&self.baseline, &outcome.recording);
        let counts = baseline.is_reached_by(trial, restricts_placement, exempt)
            && !baseline.has_new_data_harm(trial)
            && !baseline.postpones_failures(trial)
            && !baseline.harms_others(trial, &self.service)
            && (!changes_clients || !baseline.holds_users_back(trial));
        counts.then_some(outcome)
    }
}

/// The lost requests of a run, in the form in which runs are compared.
pub(crate) fn losses_of(outcome: &RunOutcome) -> LossCounts {
    LossCounts::of(&Run::new(&ScenarioInfo::default(), &outcome.recording, &outcome.simulation))
}

/// Changes as a list: `A, B and C for web`. The service is named if `names_service` says so. If a change names a service of
/// its own, each of the others does too.
fn describe(changes: &[(Syntax, Change)], service: &str, names_service: bool) -> String {
    let each_names_it = changes.iter().any(|(_, change)| change.named_service().is_some());
    let last_implied = changes.iter().rposition(|(_, change)| change.implies_service()).unwrap_or(0);
    let texts = changes.iter().enumerate().map(|(index, (syntax, change))| {
        let is_named = each_names_it || names_service && index == last_implied;
        change.text(*syntax, is_named.then_some(service))
    });
    let mut texts: Vec<String> = texts.collect();
    let last = texts.pop().unwrap_or_default();
    if texts.is_empty() { last } else { format!("{} and {last}", texts.join(", ")) }
}
