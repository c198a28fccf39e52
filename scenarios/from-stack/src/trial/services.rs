//! What the runs of a deployment have shown about each service, summed up.
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::obstacles::Breakdown;
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{NetworkId, ServiceSpec, TaskSpec, UpdateState};

use super::{End, Runs, ServiceOutcome};
use crate::fields::{Field, differences};
use crate::inputs::Prepared;
use crate::words::{key, plain};

/// What happens to a service.
#[derive(Clone, Debug)]
pub struct ServicePlan {
    /// Its name in the stack file.
    pub name: String,
    /// What docker does with it.
    pub action: Action,
    /// Its image.
    pub image: String,
    /// The settings that differ.
    pub fields: Vec<Field>,
    /// Tasks that keep running.
    pub kept: u64,
    /// Tasks that are replaced.
    pub replaced: u64,
    /// Tasks that are added.
    pub new: u64,
    /// Tasks that are stopped.
    pub stopped: u64,
    /// How many tasks an update replaces at once; zero for all.
    pub parallelism: u64,
    /// The nodes on which its tasks were in any of the runs.
    pub nodes: Vec<String>,
    /// The number of ready nodes that meet its constraints.
    pub eligible: usize,
    /// Its published ports.
    pub ports: Vec<u16>,
    /// True if it got all its tasks in every run.
    pub converges: bool,
    /// The shortest and the longest time until it converged.
    pub took: (SimDuration, SimDuration),
    /// The smallest number of tasks that ran at any time.
    pub fewest: u64,
    /// The maximum number of failed requests in a run.
    pub lost: u64,
}

/// What docker does with a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// It is created.
    Create,
    /// It is updated.
    Update,
    /// It stays as it is.
    None,
    /// It is removed.
    Remove,
    /// The files no longer have it, but it keeps running.
    Orphan,
}

impl Action {
    /// In lower case: `create`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Action::Create => "create",
            Action::Update => "update",
            Action::None => "none",
            Action::Remove => "remove",
            Action::Orphan => "orphan",
        }
    }
}

impl ServicePlan {
    /// True if its only task stops before the new one runs.
    pub fn restarts_only_task(&self) -> bool {
        self.before() == 1 && self.replaced == 1 && self.fewest == 0
    }

    /// The number of its tasks before the deployment.
    #[must_use]
    pub fn before(&self) -> u64 {
        self.kept + self.replaced + self.stopped
    }

    /// True if the deployment leaves the service unchanged.
    pub fn stays(&self) -> bool {
        matches!(self.action, Action::None | Action::Orphan)
    }
}

/// The downtime of a service over all runs.
#[derive(Clone, Debug)]
pub struct Downtime {
    pub min: SimDuration,
    pub max: SimDuration,
    /// The obstacle in the worst run.
    pub obstacle: Option<Obstacle>,
    /// Where the downtime of the worst run went.
    pub breakdown: Breakdown,
}

/// What becomes of a service that the deployment changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The final state in the first run that fails, or [`End::Converged`] if none does.
    Run(End),
    /// In the first run that fails, the update is undone and the rollback pauses.
    PausedRollback,
    /// An existing job runs again.
    RunsAgain,
    /// Its new tasks do their work and exit, although it is not a job.
    RunsOnce,
    /// A new job completes.
    FirstRun,
    /// The final state of a job in the first run in which it does not complete.
    FailedJob(End),
    /// Docker gives up the deployment, in some runs only after it has changed this service.
    Refused { may_be_reached: bool },
}

impl Ending {
    pub fn name(&self) -> &'static str {
        match self {
            Ending::Run(end) | Ending::FailedJob(end) => end.name(),
            Ending::PausedRollback => End::Paused.name(),
            Ending::RunsAgain => "runs-again",
            Ending::RunsOnce | Ending::FirstRun => End::Converged.name(),
            Ending::Refused { .. } => "refused",
        }
    }
}

impl Runs<'_> {
    /// Sums up how `service` ends over all runs. A run that fails outweighs those that succeed.
    pub fn ending(&self, service: &ServicePlan) -> Ending {
        let name = super::full_name(self, &service.name);
        match self.of(&name).find(|run| run.end != End::Converged) {
            _ if self.outcomes.iter().all(|outcome| outcome.refusal.is_some()) => {
                Ending::Refused { may_be_reached: !service.stays() }
            }
            Some(run) if run.after.as_ref().is_some_and(|spec| spec.mode.is_job()) => {
                Ending::FailedJob(run.end.clone())
            }
            Some(run) if run.end == End::Paused && run.update == Some(UpdateState::RollbackPaused) => {
                Ending::PausedRollback
            }
            Some(run) => Ending::Run(run.end.clone()),
            None if self.of(&name).any(|run| run.runs_again) => Ending::RunsAgain,
            None if service.action == Action::Create
                && self.of(&name).any(|run| run.after.as_ref().is_some_and(|spec| spec.mode.is_job())) =>
            {
                Ending::FirstRun
            }
            None if self.of(&name).all(|run| run.is_down && run.has_new_task_run && run.stopped == 0) => {
                Ending::RunsOnce
            }
            None => Ending::Run(End::Converged),
        }
    }

    /// The number of runs for each way in which `service` ends, by [`Ending::name`].
    pub fn ends(&self, service: &ServicePlan) -> SortedMap<&'static str, usize> {
        let mut counts = SortedMap::new();
        let name = super::full_name(self, &service.name);
        for outcome in &self.outcomes {
            let Some(run) = outcome.services.get(&name) else { continue };
            let is_refused = outcome.refusal.is_some() && run.end == End::Converged;
            let ending =
                if is_refused { Ending::Refused { may_be_reached: true }.name() } else { run.end.name() };
            *counts.entry(ending).or_default() += 1;
        }
        counts
    }

    /// The downtime of `service` in the runs.
    pub fn downtime(&self, service: &ServicePlan) -> Downtime {
        let name = super::full_name(self, &service.name);
        let downtimes = || self.of(&name).map(|run| run.downtime);
        let worst = self.of(&name).max_by_key(|run| (run.end != End::Converged, run.downtime));
        Downtime {
            min: downtimes().min().unwrap_or_default(),
            max: downtimes().max().unwrap_or_default(),
            obstacle: worst.and_then(ServiceOutcome::obstacle),
            breakdown: worst.map(|run| run.breakdown.clone()).unwrap_or_default(),
        }
    }

    /// Sums up what the runs have shown about each service.
    pub fn services(&self) -> Vec<ServicePlan> {
        let names: SortedSet<&String> =
            self.outcomes.iter().flat_map(|outcome| outcome.services.keys()).collect();
        names.into_iter().map(|name| service_plan(self, name)).collect()
    }
}

/// Sums up all runs for the service with the full name `name`.
fn service_plan(runs: &Runs<'_>, name: &str) -> ServicePlan {
    let outcomes: Vec<&ServiceOutcome> = runs.of(name).collect();
    let worst = worst_outcome(&outcomes);
    let stack = &runs.prepared.deploy.stack;
    let is_in_files = runs.prepared.deploy.services.iter().any(|create| create.spec.annotations.name == name);
    let fields = match (&worst.before, &worst.after) {
        (Some(before), Some(after)) => differences(before, after, &|id| network_name(runs, id)),
        _ => Vec::new(),
    };
    let is_touched = outcomes.iter().any(|run| run.replaced + run.new + run.stopped > 0)
        && !keeps_spec(runs.prepared, worst);
    let action = match (&worst.before, &worst.after) {
        (_, None) => Action::Remove,
        (None, _) => Action::Create,
        _ if !is_in_files => Action::Orphan,
        _ if fields.is_empty() && !is_touched && !outcomes.iter().any(|run| run.runs_again) => Action::None,
        _ => Action::Update,
    };
    let spec: &ServiceSpec =
        worst.after.as_ref().or(worst.before.as_ref()).expect("it exists before or after");
    let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let mut ports: Vec<u16> = ports.map(|port| port.published_port).filter(|port| *port > 0).collect();
    ports.sort_indirect();
    // A task that is being restarted may have no node yet.
    let nodes: SortedSet<&String> =
        outcomes.iter().flat_map(|run| &run.nodes).filter(|node| !node.is_empty()).collect();
    let took = || outcomes.iter().map(|run| run.took);
    let has_converged = |run: &&ServiceOutcome| run.end == End::Converged;
    let about_to_fail = replacements_about_to_fail(worst);
    ServicePlan {
        name: plain(key(stack, name)),
        action,
        image: plain(&spec.task.container.image),
        fields,
        kept: worst.kept,
        replaced: worst.replaced - about_to_fail,
        new: worst.new,
        stopped: worst.stopped + about_to_fail,
        parallelism: spec.update.unwrap_or_default().parallelism,
        eligible: worst.eligible,
        nodes: nodes.into_iter().map(|node| plain(node)).collect(),
        ports,
        converges: outcomes.iter().all(has_converged),
        took: (took().min().unwrap_or_default(), took().max().unwrap_or_default()),
        lost: outcomes.iter().filter_map(|run| Some(run.requests.as_ref()?.lost)).max().unwrap_or(0),
        fewest: outcomes.iter().map(|run| run.fewest).min().unwrap_or(0),
    }
}

/// The run that represents a service: one that fails, or else one that changes its spec, or else the one that moves
/// most tasks. Of equal runs, the first one.
fn worst_outcome<'a>(outcomes: &[&'a ServiceOutcome]) -> &'a ServiceOutcome {
    let severity = |run: &&ServiceOutcome| {
        let moved_tasks = run.replaced + run.new + run.stopped;
        (run.end != End::Converged, run.before != run.after, moved_tasks)
    };
    outcomes.iter().copied().rev().max_by_key(severity).unwrap_or(outcomes[0])
}

/// The number of replacement tasks that happened to be up at the end of a run, and are going to fail.
fn replacements_about_to_fail(outcome: &ServiceOutcome) -> u64 {
    if outcome.replaced == 0 || outcome.has_slow_loop {
        return 0;
    }
    outcome.lasting().map_or(0, |lasting| outcome.replaced.saturating_sub(lasting - outcome.kept))
}

/// The name of a network as the stack file has it.
fn network_name(runs: &Runs<'_>, id: NetworkId) -> String {
    let names = &runs.outcomes[0].networks;
    let name = names.get(&id).map_or("?", String::as_str);
    key(&runs.prepared.deploy.stack, name).to_owned()
}

/// True if the deployment gives a service the spec that it and all its tasks have. Tasks that come and go meanwhile were
/// starting anyway, or end by themselves.
fn keeps_spec(prepared: &Prepared, outcome: &ServiceOutcome) -> bool {
    let (Some(before), Some(after)) = (&outcome.before, &outcome.after) else { return false };
    let comparable = |spec: &ServiceSpec| {
        let mut task = TaskSpec::clone(&spec.task);
        task.placement.iter_mut().for_each(|placement| placement.platforms.clear());
        (task, spec.endpoint.clone(), spec.mode)
    };
    let mut existing = prepared.setup.initial.existing.services.iter();
    let in_dump = existing.find(|service| service.create.spec.annotations.name == after.annotations.name);
    comparable(before) == comparable(after)
        && in_dump.is_none_or(|service| service.tasks.iter().all(|task| task.older.is_none()))
}
