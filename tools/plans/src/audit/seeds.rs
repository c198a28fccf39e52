//! Repeats events with other seeds, which change elections, the detection of lost nodes, and the scheduler's ties.
//!
//! Repetitions give each row its range and its frequency, and check what would be called fine. Most of them run without requests and
//! gossip, which makes them cheap. One that shows a new harm is run again in full, and becomes an event of its own.
use std::cmp::Reverse;
use std::sync::{Arc, OnceLock};

use from_stack::trial::in_parallel;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::setup::Ties;
use sim_core::model::{Setup, TaskState};
use sim_core::record::Keep;
use trials::{Base, start_cluster};

use super::Trials;
use super::cause::Evidence;
use super::events::{Event, Kind};
use super::harm::{self, Case, Harm};
use super::model::Model;
use super::rows::{self, Family, Row, family};
use super::trial::{self, Outcome};

/// The number of seeds of a repeated event, including that of its first trial.
const SEEDS: u64 = 3;
/// The number of seeds of the events that vary least.
pub(super) const SEEDS_MIN: u64 = 2;
/// The number of seeds of the election, which varies most.
pub(super) const SEEDS_MAX: u64 = 5;
/// An event of up to so many simulated events and requests is always repeated.
const CHEAP_WORK: u64 = 20_000;

/// An event with a further seed.
pub(super) struct Repetition {
    seed: u64,
    has_users: bool,
    outcome: Outcome,
    /// Its cases have the index of the repeated event.
    pub(super) cases: Vec<Case>,
}

/// The repetitions by the index of their event.
pub(super) type Repetitions = SortedMap<usize, Vec<Repetition>>;

/// The events to repeat by their index, each with whether it needs requests.
type Selection = SortedMap<usize, bool>;

/// How often an event has done a harm.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Frequency {
    pub(super) harmful: usize,
    pub(super) seeds: usize,
}

/// The settled cluster with each seed, without and with requests. Each is brought up when it is first needed.
#[derive(Default)]
pub(super) struct SeededBases([[OnceLock<Option<Base>>; 2]; SEEDS_MAX as usize]);

impl Trials<'_> {
    /// Repeats the events that seem harmless, and those that will head a row. Returns the cases that only other seeds show.
    pub(super) fn add_chance_cases(&mut self, cases: &[Case]) -> Vec<Case> {
        let mut rows = rows::group_into_rows(self, cases);
        // Most of these become a remark in another row. The others are repeated later.
        rows.retain(|row| row.family != Family::Registry);
        let mut selection = self.events_of_rows(&rows);
        let can_leave_users = self.model.services.values().any(|service| service.can_leave_users());
        for (index, event) in self.events.iter().enumerate() {
            if self.may_be_called_fine(index, cases) {
                *selection.entry(index).or_default() |= can_leave_users && event.kind != Kind::Loss;
            }
        }
        if let Some(index) = self.election() {
            selection.entry(index).or_default();
        }
        self.repeat(selection);

        let mut known = cases.to_vec();
        for (index, repetitions) in std::mem::take(&mut self.repetitions) {
            for repetition in &repetitions {
                if repetition.cases.iter().any(|case| self.is_new(case, &known)) {
                    let mut found = self.add_with_seed(index, repetition);
                    found.retain(|case| self.is_new(case, &known) && repetition.shows(case));
                    known.extend(found);
                }
            }
            self.repetitions.insert(index, repetitions);
        }
        known.split_off(cases.len())
    }

    /// Repeats the event of each row, unless that has been done.
    pub(super) fn repeat_rows(&mut self, rows: &[Row]) {
        let mut selection = self.events_of_rows(rows);
        selection.retain(|index, needs_users| {
            let done = self.repetitions.get(index);
            done.is_none_or(|done| *needs_users && done.iter().all(|repetition| !repetition.has_users))
        });
        self.repeat(selection);
    }

    fn events_of_rows(&self, rows: &[Row]) -> Selection {
        let mut selection = Selection::new();
        for row in rows {
            // Requests that meet a lost replica fail until the mesh drops it, whether or not its node was the leader.
            let cases = row.cases.iter().filter(|case| {
                self.events[case.event].placement.is_none() || !matches!(case.harm, Harm::Errors(_))
            });
            let Some(worst) = cases.min_by_key(|case| Reverse(case.harm)) else { continue };
            if self.events[worst.event].original.is_none() && !self.is_too_costly(worst.event) {
                *selection.entry(worst.event).or_default() |= worst.needs_users();
            }
        }
        selection
    }

    /// True if an event alone has taken a third of the work of all first trials, so that repeating it would multiply their cost.
    fn is_too_costly(&self, index: usize) -> bool {
        let first_trials = self.events.iter().zip(&self.outcomes).filter(|(event, _)| event.is_first_trial());
        let total: u64 = first_trials.map(|(_, outcome)| outcome.work).sum();
        self.outcomes[index].work > CHEAP_WORK.max(total / 3)
    }

    /// True if the event of a case was not repeated because of its cost.
    pub(super) fn is_single_draw(&self, case: &Case) -> bool {
        self.frequency(case).seeds == 1 && self.is_too_costly(case.event)
    }

    /// True if an event ends tasks, and has done no harm, or none to one of the services that it updates.
    fn may_be_called_fine(&self, index: usize, cases: &[Case]) -> bool {
        let event = &self.events[index];
        let harmed: Vec<Option<&String>> =
            cases.iter().filter(|case| case.event == index).map(|case| case.service.as_ref()).collect();
        let judged = self.model.services.values().filter(|service| service.is_judged);
        let hits_tasks = judged.flat_map(|service| &service.hosts).any(|host| event.hosts.contains(host));
        let mut spared = event.services.iter().filter(|name| !harmed.contains(&Some(name)));
        match event.kind {
            // No node has a missing tag, so neither ties nor timing decide what its release does.
            Kind::Nothing | Kind::MissingImage | Kind::TaskFailures => false,
            Kind::Loss | Kind::Drain | Kind::ColdStart | Kind::EngineRestart => {
                hits_tasks && harmed.is_empty() && !event.lacks_registry
            }
            Kind::Update => spared.any(|name| self.model.services[name].can_leave_data),
            Kind::BrokenImage => spared.next().is_some(),
        }
    }

    fn repeat(&mut self, selection: Selection) {
        let mut runs = Vec::new();
        let election = self.election();
        for (index, needs_users) in selection {
            let event = &self.events[index];
            for seed in 1..if election == Some(index) { SEEDS_MAX } else { seed_count(event.kind) } {
                runs.push((index, seed, needs_users && event.has_users() && seed < SEEDS));
            }
            self.repetitions.insert(index, Vec::new());
        }
        let results = in_parallel(runs, self.meter, |(index, seed, has_users)| {
            let event = &self.events[index];
            let model = self.model_of(event);
            let outcome = trial::run(model, model.base_with(seed, has_users)?, event);
            let cases = harm::cases(model, index, event, &outcome);
            (!outcome.is_refused).then_some((index, Repetition { seed, has_users, outcome, cases }))
        });
        for (index, repetition) in results.into_iter().flatten() {
            self.repetitions.entry(index).or_default().push(repetition);
        }
    }

    /// True if no `known` case does such harm in that family of events.
    fn is_new(&self, case: &Case, known: &[Case]) -> bool {
        let family_of = |case: &Case| family(case, &self.events[case.event]);
        !known.iter().any(|other| other.is_as_bad_as(case) && family_of(other) == family_of(case))
    }

    /// Adds an event again with another seed, and returns its cases.
    fn add_with_seed(&mut self, index: usize, repetition: &Repetition) -> Vec<Case> {
        let seed = repetition.seed;
        let Some(base) = self.model.base_with(seed, true) else { return Vec::new() };
        let event = Event { seed, original: Some(index), ..self.events[index].clone() };
        let outcome = match self.model.is_complete(repetition.has_users) {
            true => repetition.outcome.clone(),
            false => trial::run(self.model, base, &event),
        };
        let cases = harm::cases(self.model, self.events.len(), &event, &outcome);
        self.events.push(event);
        self.outcomes.push(outcome);
        cases
    }

    /// The index of the event that loses the leader, if the other managers elect a new one.
    pub(super) fn election(&self) -> Option<usize> {
        let index = self.events.iter().position(|event| event.loses_leader(self.model))?;
        self.outcomes[index].has_quorum.then_some(index)
    }

    /// The outcome of an event with each seed.
    pub(super) fn with_each_seed(&self, event: usize) -> impl Iterator<Item = &Outcome> {
        let repetitions = self.repetitions.get(&event).into_iter().flatten();
        std::iter::once(&self.outcomes[event]).chain(repetitions.map(|repetition| &repetition.outcome))
    }

    /// The time without a leader in an event, with each seed.
    pub(super) fn election_times(&self, event: usize) -> Vec<SimDuration> {
        self.with_each_seed(event).map(|outcome| Evidence::of_managers(outcome).breakdown.total()).collect()
    }

    /// The repetitions that could have shown the harm of a case.
    fn repetitions_of(&self, case: &Case) -> Vec<&Repetition> {
        let all = self.repetitions.get(&self.events[case.event].original.unwrap_or(case.event));
        all.into_iter().flatten().filter(|repetition| repetition.has_users || !case.needs_users()).collect()
    }

    pub(super) fn frequency(&self, case: &Case) -> Frequency {
        let repetitions = self.repetitions_of(case);
        let in_first_trial = usize::from(self.events[case.event].original.is_none());
        let repeated = repetitions.iter().filter(|repetition| repetition.shows(case)).count();
        Frequency { harmful: (in_first_trial + repeated).max(1), seeds: 1 + repetitions.len() }
    }

    /// The seconds of a case with each seed with which its outage ends by itself.
    pub(super) fn seconds_with_each_seed(&self, case: &Case) -> Vec<u64> {
        let mut seconds = Vec::from_iter(case.harm.seconds());
        for other in self.repetitions_of(case).into_iter().flat_map(|repetition| &repetition.cases) {
            if other.service == case.service && other.harm.class() == case.harm.class() {
                seconds.extend(other.harm.seconds());
            }
        }
        seconds
    }
}

/// With how many seeds an event is tried, unless it is the election.
fn seed_count(kind: Kind) -> u64 {
    match kind {
        Kind::BrokenImage | Kind::MissingImage | Kind::EngineRestart | Kind::TaskFailures => SEEDS_MIN,
        Kind::Nothing | Kind::Loss | Kind::Drain | Kind::ColdStart | Kind::Update => SEEDS,
    }
}

impl Repetition {
    fn shows(&self, case: &Case) -> bool {
        self.cases.iter().any(|other| other.is_as_bad_as(case))
    }
}

impl Model {
    /// The settled cluster of the first trials, or its cheaper twin that gets no requests.
    pub(super) fn first_base(&self, has_users: bool) -> &Base {
        self.base_with(0, has_users).unwrap_or(&self.base)
    }

    /// The settled cluster with a seed. None if it then has another leader or placement, so that events would hit other things.
    pub(super) fn base_with(&self, seed: u64, has_users: bool) -> Option<&Base> {
        let is_complete = self.is_complete(has_users);
        if seed == 0 && is_complete {
            return Some(&self.base);
        }
        self.seeded_bases.0[seed as usize][usize::from(is_complete)]
            .get_or_init(|| self.settle(seed, is_complete))
            .as_ref()
    }

    /// True if a trial with or without users has the gossip of the first trials. Programs that look for others need it anyway.
    fn is_complete(&self, has_users: bool) -> bool {
        has_users || self.setup.without_gossip || !self.setup.needs.is_empty()
    }

    /// Brings the cluster up with a seed. Unless it `is_complete`, it has no gossip, and gets no requests.
    fn settle(&self, seed: u64, is_complete: bool) -> Option<Base> {
        let mut setup = Setup::clone(&self.setup);
        setup.without_gossip |= !is_complete;
        setup.expects_traffic &= is_complete;
        if seed > 0 && self.can_vary_ties() {
            setup.settings.ties = Ties::Seeded;
        }
        let keep = if setup.expects_traffic { Keep::Facts } else { Keep::Nothing };
        let mut cluster = start_cluster(Arc::new(setup), seed, keep);
        cluster.run_for(SimTime::from_secs(self.settled_at).since(cluster.now()));
        let mut judged = self.services.iter().filter(|(_, service)| service.is_judged);
        let has_same_placement =
            judged.all(|(name, service)| trial::hosts_of(&cluster, name) == service.hosts);
        (has_same_placement && cluster.leader() == self.leader.as_deref())
            .then(|| Base::with_further_seed(cluster, &self.base))
    }

    /// True if the inputs give the node of each task, so that other ties only affect the tasks after an event.
    pub(super) fn can_vary_ties(&self) -> bool {
        self.setup.initial.existing.services.iter().all(|existing| {
            let placed = existing.tasks.iter().filter(|task| task.state == TaskState::Running).count();
            let service = self.services.get(&existing.create.spec.annotations.name);
            service.is_none_or(|service| !service.is_judged || placed >= service.hosts.len())
        })
    }
}
