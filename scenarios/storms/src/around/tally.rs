//! What all cases of a search have exercised together, and which situations none of them has reached.
use std::collections::BTreeMap;
use std::fmt;

use reports::analysis::untested::{Untested, UntestedKind};
use reports::counted;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};

use super::exercise::{Ending, Exercise, Gap, ServiceUse, StepObserver};
use super::kinds::{CommandKind, FaultKind, StepKind};

/// What the cases of a search have exercised, as their runs have recorded it. It prints as one or two sentences.
///
/// A fault takes effect if it changes a host, a link or a container, and a command if docker accepts it. Either one hits the tasks that
/// run on its host, or those of its service. The faults and commands of your own scenario are not counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Exercised {
    /// The number of cases.
    pub cases: u64,
    /// The tasks that had a node, in all cases together.
    pub tasks_placed: u64,
    /// The cases in which a task ran.
    pub cases_with_tasks: u64,
    /// The cases in which a fault or a command hit a running task.
    pub cases_with_hits: u64,
    /// For each kind of fault that was tried, the cases in which it took effect.
    pub faults: BTreeMap<FaultKind, u64>,
    /// For each kind of command that was tried, the cases in which it took effect.
    pub commands: BTreeMap<CommandKind, u64>,
}

impl Exercised {
    /// The name of each kind that was tried, with the cases in which it took effect.
    #[doc(hidden)]
    pub fn by_name(&self) -> impl Iterator<Item = (&'static str, u64)> {
        let faults = self.faults.iter().map(|(kind, cases)| (StepKind::Fault(*kind).name(), *cases));
        faults.chain(self.commands.iter().map(|(kind, cases)| (StepKind::Command(*kind).name(), *cases)))
    }

    fn cases_with(&mut self, kind: StepKind) -> &mut u64 {
        match kind {
            StepKind::Fault(kind) => self.faults.entry(kind).or_default(),
            StepKind::Command(kind) => self.commands.entry(kind).or_default(),
        }
    }

    /// None if no case has tried this kind.
    fn effective(&self, kind: StepKind) -> Option<u64> {
        match kind {
            StepKind::Fault(kind) => self.faults.get(&kind).copied(),
            StepKind::Command(kind) => self.commands.get(&kind).copied(),
        }
    }
}

impl fmt::Display for Exercised {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Exercised { cases, tasks_placed, cases_with_tasks, cases_with_hits, .. } = self;
        write!(f, "Tasks ran in {cases_with_tasks} of {} ({tasks_placed} placed)", counted(*cases, "case"))?;
        let kinds: Vec<String> = self.by_name().map(|(name, cases)| format!("{name} in {cases}")).collect();
        if kinds.is_empty() {
            return f.write_str(".");
        }
        write!(
            f,
            ", and were hit by a fault or command in {cases_with_hits}. Took effect: {}.",
            kinds.join(", ")
        )
    }
}

/// The sum of what the cases of a search have exercised.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// The figures.
    pub exercised: Exercised,
    services: SortedMap<String, ServiceUse>,
    /// The first error of a task of each service.
    errors: SortedMap<String, String>,
    /// For each kind, the services whose running tasks it has hit.
    hits: SortedMap<StepKind, SortedSet<String>>,
    has_chosen_node: bool,
    /// For each controller, whether docker has accepted one of its commands.
    controllers: Vec<bool>,
    /// The earliest time at which a step has taken effect.
    pub(super) first_effect: Option<SimTime>,
    /// The places of the file's hints that have held in any case.
    pub(super) held: SortedSet<usize>,
    /// What every run with such a list has left untested.
    pub(super) gaps: Option<Vec<Gap>>,
}

impl Tally {
    /// Adds a case.
    pub fn add(&mut self, Exercise { steps, end }: Exercise) {
        self.exercised.cases += 1;
        self.add_steps(steps);
        self.add_ending(end);
    }

    fn add_steps(&mut self, observed: StepObserver) {
        let mut kinds = SortedMap::<StepKind, bool>::new();
        let mut has_hit = false;
        for step in observed.steps {
            *kinds.entry(step.plan.kind).or_default() |= step.took_effect();
            if step.took_effect() {
                self.first_effect = self.first_effect.into_iter().chain([step.plan.at]).min();
                for service in step.hit.unwrap_or_default() {
                    has_hit = true;
                    self.hits.entry(step.plan.kind).or_default().insert(service);
                }
            }
        }
        for (kind, took_effect) in kinds {
            *self.exercised.cases_with(kind) += u64::from(took_effect);
        }
        self.exercised.cases_with_hits += u64::from(has_hit);
        self.has_chosen_node |= observed.has_chosen_node;
        for (service, error) in observed.errors {
            self.errors.entry(service).or_insert(error);
        }
    }

    fn add_ending(&mut self, end: Ending) {
        self.exercised.tasks_placed += end.tasks_placed;
        self.exercised.cases_with_tasks += u64::from(end.services.values().any(|usage| usage.has_run));
        for (name, usage) in end.services {
            let sum = self.services.entry(name).or_default();
            sum.wants_tasks |= usage.wants_tasks;
            sum.has_run |= usage.has_run;
            sum.keeps_running |= usage.keeps_running;
        }
        self.held.extend(end.held);
        self.controllers.resize(end.controllers.len(), false);
        for (sum, has_acted) in self.controllers.iter_mut().zip(end.controllers) {
            *sum |= has_acted;
        }
        if let Some(gaps) = end.gaps {
            let common = self.gaps.get_or_insert_with(|| gaps.clone());
            common.retain(|known| gaps.iter().any(|gap| known.is_like(&gap.entry, gap.expectation)));
        }
    }

    /// The situations that no case has reached. `kinds` are the steps that the search was asked to try.
    #[must_use]
    pub fn unreached(&self, kinds: &[StepKind], has_policy: bool) -> Vec<Untested> {
        // All else follows from this.
        if self.exercised.cases_with_tasks == 0 && !self.services.is_empty() {
            return vec![self.without_tasks()];
        }
        let mut list = Vec::new();
        if has_policy && !self.has_chosen_node {
            let problem = "the placement policy never chose a node";
            let fix = "Only new tasks of replicated services and jobs need that: add such a service, or a fault that moves a task.";
            list.push(entry(UntestedKind::Placement, "", problem, fix));
        }
        for (number, _) in (1..).zip(&self.controllers).filter(|(_, has_acted)| !**has_acted) {
            let problem = format!("controller {number} never sent a command that docker accepted");
            let fix = "Choose cases in which it has to act. Write a controller that only watches as a claim.";
            list.push(entry(UntestedKind::Controller, &number.to_string(), &problem, fix));
        }
        list.extend(kinds.iter().filter_map(|kind| self.gap_of_kind(*kind)));
        list.extend(
            self.services.iter().filter_map(|(name, usage)| self.gap_of_service(name, *usage, kinds)),
        );
        list
    }

    /// True if no task ran in any case, or none of the steps that the search was asked to try took effect.
    #[must_use]
    pub fn reaches_nothing(&self, kinds: &[StepKind]) -> bool {
        let has_no_tasks = self.exercised.cases_with_tasks == 0 && !self.services.is_empty();
        has_no_tasks || !kinds.is_empty() && self.first_effect.is_none()
    }

    fn without_tasks(&self) -> Untested {
        let (problem, fix) = if self.services.values().all(|usage| !usage.wants_tasks) {
            ("no task ran in any case, because no service has replicas", "Give a service at least one.")
        } else if self.exercised.tasks_placed == 0 {
            (
                "no task got a node in any case",
                "Check the placement policy, the constraints and the reservations.",
            )
        } else {
            ("no task ran in any case", "Run one case to see why they do not start.")
        };
        entry(UntestedKind::Service, "", &with_error(problem, self.errors.values().next()), fix)
    }

    fn gap_of_kind(&self, kind: StepKind) -> Option<Untested> {
        let name = kind.name();
        let has_tasks_to_hit = self.services.values().any(|usage| usage.keeps_running);
        let (problem, fix) = match self.exercised.effective(kind) {
            None => (
                format!("no case had `{name}`"),
                format!("It needs enough runs and {}. Otherwise leave it out.", needs(kind)),
            ),
            Some(0) => {
                (format!("`{name}` never took effect"), "Allow more runs, or leave it out.".to_owned())
            }
            Some(_) if has_tasks_to_hit && !self.hits.contains_key(&kind) => {
                (format!("`{name}` never hit a running task"), AIM_AT_TASKS.to_owned())
            }
            Some(_) => return None,
        };
        let category = if kind.is_fault() { UntestedKind::Fault } else { UntestedKind::Command };
        Some(entry(category, name, &problem, &fix))
    }

    fn gap_of_service(&self, name: &str, usage: ServiceUse, kinds: &[StepKind]) -> Option<Untested> {
        if usage.wants_tasks && !usage.has_run {
            let problem = with_error(&format!("no task of {name} ran in any case"), self.errors.get(name));
            return Some(entry(
                UntestedKind::Service,
                name,
                &problem,
                "Run one case to see what it waits for.",
            ));
        }
        // An update hits any service, which must not hide that no fault does.
        let wants_faults = kinds.iter().any(|kind| kind.is_fault());
        let mut hits = self.hits.iter().filter(|(kind, _)| kind.is_fault() == wants_faults).peekable();
        // If nothing at all was hit, the entries of the kinds say so.
        let is_left_out = hits.peek().is_some() && !hits.any(|(_, services)| services.contains(name));
        let what = if wants_faults { "fault" } else { "command" };
        let problem = format!("no {what} hit a running task of {name}");
        (usage.keeps_running && is_left_out)
            .then(|| entry(UntestedKind::Service, name, &problem, AIM_AT_TASKS))
    }
}

const AIM_AT_TASKS: &str = "Allow more runs, and do not spare the hosts on which the tasks run.";

/// What a cluster must have for a kind of step.
fn needs(kind: StepKind) -> &'static str {
    match kind {
        StepKind::Fault(FaultKind::ZoneOutage) => "hosts in two zones, not all with a spared manager",
        StepKind::Fault(FaultKind::Partition | FaultKind::SlowLink) => "two hosts, not both spared",
        StepKind::Command(CommandKind::Scale) => "a replicated service",
        StepKind::Command(CommandKind::RemoveNode) => "a worker",
        _ if kind.aims_at_service() => "a service that keeps running",
        StepKind::Fault(_) | StepKind::Command(_) => "a host that is not spared",
    }
}

fn with_error(problem: &str, error: Option<&String>) -> String {
    error.map_or_else(|| problem.to_owned(), |error| format!("{problem}: {error}"))
}

/// An entry that is about no line of a file.
pub(super) fn entry(kind: UntestedKind, subject: &str, problem: &str, fix: &str) -> Untested {
    Untested::new(kind, subject.to_owned(), String::new(), 0, problem.to_owned(), fix.to_owned())
}
