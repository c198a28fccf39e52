//! What one case has exercised, read from the facts of its run: which steps took effect, what they hit, and which tasks ran.
use reports::analysis::untested::{Untested, UntestedKind};
use scenarios::runner::RunObserver;
use scenarios::{Location, Periods, Scenario};
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{CommandId, Fact, FactId, FactRecord, Fault, HostId, Place, ServiceMode};

use super::kinds::{FaultKind, StepKind};

/// What the run of a case has recorded.
#[derive(Clone, Debug, Default)]
pub struct Exercise {
    /// What happened during the run.
    pub steps: StepObserver,
    /// What its end shows.
    pub end: Ending,
}

/// A fault or a command that a search has put into a timeline.
#[derive(Clone, Debug)]
pub struct PlannedStep {
    /// When it is due.
    pub at: SimTime,
    /// Its kind.
    pub kind: StepKind,
    /// What it is aimed at.
    pub target: Target,
    /// The line of a command, or the name of the task that is killed. Empty for other faults.
    pub text: String,
}

/// What a step is aimed at, by name.
#[derive(Clone, Debug)]
pub enum Target {
    /// One host, or those of a zone.
    Hosts(Vec<String>),
    /// A service, or one of its tasks.
    Service(String),
}

/// Follows the planned steps through the facts of a run. The scenario's own faults and commands do not count.
#[derive(Clone, Debug, Default)]
pub struct StepObserver {
    pub(super) steps: Vec<FollowedStep>,
    /// True once the scheduler has chosen a node for a task.
    pub(super) has_chosen_node: bool,
    /// The first error of a task of each service.
    pub(super) errors: SortedMap<String, String>,
}

/// A step, and what has become of it.
#[derive(Clone, Debug)]
pub(super) struct FollowedStep {
    pub(super) plan: PlannedStep,
    /// The services that had a running container on its target when it began. None until then.
    pub(super) hit: Option<SortedSet<String>>,
    /// The facts of its fault, each with the number of targets that it has changed.
    faults: Vec<(FactId, usize)>,
    command: Option<CommandId>,
    has_succeeded: bool,
}

/// What the end of a run says about the whole run.
#[derive(Clone, Debug, Default)]
pub struct Ending {
    pub(super) tasks_placed: u64,
    pub(super) services: SortedMap<String, ServiceUse>,
    /// For each controller, whether docker has accepted one of its commands.
    pub controllers: Vec<bool>,
    /// The places of the file's hints that have held.
    pub(super) held: Vec<usize>,
    /// What the run has not tested. None if it has no such list, or one with the lines of another file.
    pub(super) gaps: Option<Vec<Gap>>,
}

/// What the tasks of a service have done.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ServiceUse {
    /// False if it was only ever meant to have no replicas.
    pub(super) wants_tasks: bool,
    pub(super) has_run: bool,
    /// True if it still runs at the end, unlike a job.
    pub(super) keeps_running: bool,
}

/// An entry of the list of what a run has not tested.
#[derive(Clone, Debug)]
pub(super) struct Gap {
    pub(super) entry: Untested,
    /// The index of the expectation that it is about. Unlike its line, that is the same in all cases.
    pub(super) expectation: Option<usize>,
}

impl PlannedStep {
    /// True if a fault that is recorded at its time is this step, or one of its links.
    fn is_recorded_as(&self, fault: &Fault, objects: &ObjectIndex) -> bool {
        let StepKind::Fault(kind) = self.kind else { return false };
        let is_same_kind = match kind {
            FaultKind::Crash | FaultKind::ZoneOutage => matches!(fault, Fault::Crash { .. }),
            FaultKind::Stop => matches!(fault, Fault::Stop { .. }),
            FaultKind::Kill => matches!(fault, Fault::Kill { .. }),
            FaultKind::Freeze => matches!(fault, Fault::Freeze { .. }),
            FaultKind::Partition => matches!(fault, Fault::Cut { .. }),
            FaultKind::SlowLink => matches!(fault, Fault::Slow { .. }),
            FaultKind::KillTask => {
                return matches!(fault, Fault::KillTask { task } if *task == self.text);
            }
        };
        let is_target = |place| matches!(place, Place::Host(host) if self.aims_at(host, objects));
        is_same_kind
            && match fault.link() {
                Some((from, to, _)) => is_target(from) || is_target(to),
                None => fault.hosts().iter().all(|host| self.aims_at(*host, objects)),
            }
    }

    fn aims_at(&self, host: HostId, objects: &ObjectIndex) -> bool {
        matches!(&self.target, Target::Hosts(names) if names.iter().any(|name| name == objects.names().host(host)))
    }

    /// The services that have a running container on its target.
    fn running_services(&self, objects: &ObjectIndex) -> SortedSet<String> {
        let mut names = SortedSet::new();
        for (id, task) in objects.tasks() {
            let Some(host) = objects.host_of_container(id) else { continue };
            let Some(service) = task.service.and_then(|service| objects.service(service)) else { continue };
            let is_named = matches!(&self.target, Target::Service(name) if *name == service.name);
            if is_named || self.aims_at(host, objects) {
                names.insert(service.name.clone());
            }
        }
        names
    }
}

impl FollowedStep {
    /// True if its fault has changed something, or docker has accepted its command.
    pub(super) fn took_effect(&self) -> bool {
        self.has_succeeded || self.faults.iter().any(|(_, changed)| *changed > 0)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts say nothing about a step")]
    fn follow(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        let is_due = record.time == self.plan.at;
        if is_due
            && let Some(fault) = record.fact.fault()
            && self.plan.is_recorded_as(fault, objects)
        {
            self.faults.push((record.id, fault.hosts().len().max(1)));
            self.begin(objects);
        }
        match &record.fact {
            Fact::WithoutEffect(_) => {
                for (_, changed) in self.faults.iter_mut().filter(|(fault, _)| *fault == record.cause) {
                    *changed = changed.saturating_sub(1);
                }
            }
            Fact::Command { command, line, .. } if is_due && **line == *self.plan.text => {
                self.command.get_or_insert(*command);
                self.begin(objects);
            }
            Fact::Answer { command, exit: 0, .. } if self.command == Some(*command) => {
                self.has_succeeded = true;
            }
            _ => {}
        }
    }

    fn begin(&mut self, objects: &ObjectIndex) {
        self.hit.get_or_insert_with(|| self.plan.running_services(objects));
    }
}

impl StepObserver {
    /// Follows these steps.
    #[must_use]
    pub fn new(planned: Vec<PlannedStep>) -> Self {
        let mut observer = StepObserver::default();
        observer.follow(planned);
        observer
    }

    /// Also follows these steps.
    pub(super) fn follow(&mut self, planned: impl IntoIterator<Item = PlannedStep>) {
        let followed =
            |plan| FollowedStep { plan, hit: None, faults: Vec::new(), command: None, has_succeeded: false };
        self.steps.extend(planned.into_iter().map(followed));
    }

    /// How many of the steps have taken effect.
    #[must_use]
    pub fn effective_count(&self) -> usize {
        self.steps.iter().filter(|step| step.took_effect()).count()
    }
}

impl RunObserver for StepObserver {
    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        for step in &mut self.steps {
            step.follow(record, objects);
        }
        self.has_chosen_node |= matches!(record.fact, Fact::TaskAssigned { .. });
        if let Fact::TaskState { task, err, .. } = &record.fact
            && !err.is_empty()
            && let Some(service) = objects.task(*task).and_then(|task| objects.service(task.service?))
        {
            self.errors.entry(service.name.clone()).or_insert_with(|| err.to_string());
        }
    }
}

impl Ending {
    /// Reads the objects of a finished run.
    #[must_use]
    pub fn of(objects: &ObjectIndex) -> Self {
        let mut ending = Ending::default();
        for (id, service) in objects.services() {
            let usage = ending.services.entry(service.name.clone()).or_default();
            usage.wants_tasks |= service.mode != ServiceMode::Replicated { replicas: 0 };
            usage.keeps_running |= objects.alive_of_service(id) > 0 && !service.mode.is_job();
        }
        for (_, task) in objects.tasks() {
            let Some(service) = task.service.and_then(|service| objects.service(service)) else { continue };
            ending.tasks_placed += u64::from(task.node.is_some());
            if let Some(usage) = ending.services.get_mut(&service.name) {
                usage.wants_tasks = true;
                usage.has_run |= task.has_run;
            }
        }
        ending
    }

    /// Adds when the hints of the file have held.
    #[must_use]
    pub fn with_hints<'a>(self, hints: impl Iterator<Item = &'a Periods>) -> Self {
        let held = hints.enumerate().filter(|(_, periods)| periods.has_held());
        Ending { held: held.map(|(place, _)| place).collect(), ..self }
    }

    /// Adds what the run has not tested. `lines` are the [`expectation_lines`] of its scenario.
    #[must_use]
    pub fn with_untested(self, untested: &[Untested], lines: &[Location]) -> Self {
        let mut gaps = Vec::new();
        for entry in untested {
            let is_expectation = entry.kind == UntestedKind::Expectation;
            let base = entry.is_inherited.then_some(entry.file.as_str());
            let on_line = lines.iter().position(|at| (at.line, at.base()) == (entry.line, base));
            gaps.push(Gap { entry: entry.clone(), expectation: on_line.filter(|_| is_expectation) });
        }
        Ending { gaps: Some(gaps), ..self }
    }
}

/// The file and line of each expectation of a scenario.
#[must_use]
pub fn expectation_lines(scenario: &Scenario) -> Vec<Location> {
    scenario.expectations.iter().map(|expectation| expectation.at.clone()).collect()
}

impl Gap {
    /// True if an entry from another case of the same scenario is about the same input. Added steps shift the lines.
    pub(super) fn is_like(&self, other: &Untested, expectation: Option<usize>) -> bool {
        let Untested { kind, subject, problem, .. } = &self.entry;
        let is_identified = expectation.is_some() || !subject.is_empty();
        (*kind, subject, self.expectation) == (other.kind, &other.subject, expectation)
            && (is_identified || *problem == other.problem)
    }
}
