//! What the runs of a deployment have shown about each service, summed up.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::kernel::SimDuration;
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
    /// The number of its tasks before the deployment.
    #[must_use]
    pub fn before(&self) -> u64 {
        self.kept + self.replaced + self.stopped
    }

    pub(crate) fn stays(&self) -> bool {
        matches!(self.action, Action::None | Action::Orphan)
    }
}

/// What becomes of a service that the deployment changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// That of its first run that fails, if any does.
    Run(End),
    /// In that run the update is undone, and the rollback pauses.
    PausedRollback,
    RunsAgain,
    /// Its new tasks do their work and exit, although it is not a job.
    RunsOnce,
    /// A new job completes.
    FirstRun,
    /// That of the first run in which a job does not complete.
    FailedJob(End),
    /// Docker gives up the deployment, in some runs only after it has changed this service.
    Refused {
        may_be_reached: bool,
    },
}

impl Ending {
    pub(crate) fn name(&self) -> &'static str {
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
    pub(crate) fn ending(&self, service: &ServicePlan) -> Ending {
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

    /// In how many runs a service has each end, by the name of that.
    pub(crate) fn ends(&self, service: &ServicePlan) -> BTreeMap<&'static str, usize> {
        let mut counts = BTreeMap::new();
        let name = super::full_name(self, &service.name);
        for outcome in &self.outcomes {
            let Some(run) = outcome.services.get(&name) else { continue };
            let is_refused = outcome.refusal.is_some() && run.end == End::Converged;
            *counts
                .entry(if is_refused {
                    Ending::Refused { may_be_reached: true }.name()
                } else {
                    run.end.name()
                })
                .or_default() += 1;
        }
        counts
    }

    /// Sums up what the runs have shown about each service.
    pub(crate) fn services(&self) -> Vec<ServicePlan> {
        let names: BTreeSet<&String> =
            self.outcomes.iter().flat_map(|outcome| outcome.services.keys()).collect();
        names.into_iter().map(|name| service(self, name)).collect()
    }
}

fn service(runs: &Runs<'_>, name: &str) -> ServicePlan {
    let seen: Vec<&ServiceOutcome> = runs.of(name).collect();
    // Where the runs differ, one that fails counts, or else the one that moves most tasks.
    let moved = |run: &&&ServiceOutcome| run.replaced + run.new + run.stopped;
    let first = seen
        .iter()
        .rev()
        .max_by_key(|run| (run.end != End::Converged, run.before != run.after, moved(run)))
        .copied()
        .unwrap_or(seen[0]);
    let stack = &runs.prepared.deploy.stack;
    let is_in_files = runs.prepared.deploy.services.iter().any(|create| create.spec.annotations.name == name);
    let fields = match (&first.before, &first.after) {
        (Some(before), Some(after)) => differences(before, after, &|id| network(runs, id)),
        _ => Vec::new(),
    };
    let touched =
        seen.iter().any(|run| run.replaced + run.new + run.stopped > 0) && !keeps_spec(runs.prepared, first);
    let action = match (&first.before, &first.after) {
        (_, None) => Action::Remove,
        (None, _) => Action::Create,
        _ if !is_in_files => Action::Orphan,
        _ if fields.is_empty() && !touched && !seen.iter().any(|run| run.runs_again) => Action::None,
        _ => Action::Update,
    };
    let spec: &ServiceSpec =
        first.after.as_ref().or(first.before.as_ref()).expect("it exists before or after");
    let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let mut ports: Vec<u16> = ports.map(|port| port.published_port).filter(|port| *port > 0).collect();
    ports.sort_unstable();
    // A task that is being restarted may have no node yet.
    let nodes: BTreeSet<&String> =
        seen.iter().flat_map(|run| &run.nodes).filter(|node| !node.is_empty()).collect();
    let took = || seen.iter().map(|run| run.took);
    let has_converged = |run: &&ServiceOutcome| run.end == End::Converged;
    // The run may have ended while a task that is going to fail was up.
    let doomed = || first.lasting().map_or(0, |lasting| first.replaced.saturating_sub(lasting - first.kept));
    let doomed = if first.replaced > 0 && !first.has_slow_loop { doomed() } else { 0 };
    ServicePlan {
        name: plain(key(stack, name)),
        action,
        image: plain(&spec.task.container.image),
        fields,
        kept: first.kept,
        replaced: first.replaced - doomed,
        new: first.new,
        stopped: first.stopped + doomed,
        parallelism: spec.update.unwrap_or_default().parallelism,
        eligible: first.eligible,
        nodes: nodes.into_iter().map(|node| plain(node)).collect(),
        ports,
        converges: seen.iter().all(has_converged),
        took: (took().min().unwrap_or_default(), took().max().unwrap_or_default()),
        lost: seen.iter().filter_map(|run| Some(run.requests.as_ref()?.lost)).max().unwrap_or(0),
        fewest: seen.iter().map(|run| run.fewest).min().unwrap_or(0),
    }
}

/// The name of a network as the stack file has it.
fn network(runs: &Runs<'_>, id: NetworkId) -> String {
    let names = &runs.outcomes[0].networks;
    let name = names.get(&id).map_or("?", String::as_str);
    key(&runs.prepared.deploy.stack, name).to_owned()
}

/// True if the deployment gives a service the spec that it and all its tasks have. Tasks that come and go meanwhile were
/// starting anyway, or end by themselves.
fn keeps_spec(prepared: &Prepared, seen: &ServiceOutcome) -> bool {
    let (Some(before), Some(after)) = (&seen.before, &seen.after) else { return false };
    let comparable = |spec: &ServiceSpec| {
        let mut task = TaskSpec::clone(&spec.task);
        task.placement.iter_mut().for_each(|placement| placement.platforms.clear());
        (task, spec.endpoint.clone(), spec.mode)
    };
    let mut existing = prepared.setup.initial.existing.services.iter();
    let own = existing.find(|service| service.create.spec.annotations.name == after.annotations.name);
    comparable(before) == comparable(after)
        && own.is_none_or(|service| service.tasks.iter().all(|task| task.older.is_none()))
}
