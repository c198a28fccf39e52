//! What a run of a deployment has shown, read from the cluster at its end.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock};

use scenarios::Cluster;
use scenarios::advice::internal::data_notes;
use sim_core::internal::{LOOP_LENGTH_MIN, RestartLoop, user_options};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{
    Network, NetworkId, OomKill, Service, ServiceSpec, Setup, TaskId, TaskState, UpdateState,
};
use sim_core::record::Recording;
use sim_core::{DataNote, Store};

use super::exits::{
    DELAY_MAX, Fate, fates, has_ended_unhealthy, is_slow_loop, memory_kill, profiles, restart_loop,
};
use super::progress::{
    Progress, RunningCounts, allowed_nodes, eligible_nodes, free_memory, is_well, last_end, running_tasks,
    takes_tasks, time_to_converge,
};
use super::{NodeMemory, Obstacle, Refusal, RequestLoss, STALL_TIMEOUT, Trial, WayOutcome};
use crate::fields::differences;
use crate::inputs::assumed::as_written;
use crate::inputs::users::published_ports;
use crate::specs::{restart_delay, restarts_always, runs_once};
use crate::words::belongs;

/// After this many failures of a service on a node, the scheduler prefers others (spec scheduler 9).
const FAILURES_PER_NODE: usize = 5;
/// The most nodes with a behaviour of their own whose failures are waited for.
const ODD_NODES_MAX: usize = 4;

/// What a run has shown.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outcome {
    /// Why docker gave up, and what it had done by then.
    pub(crate) refusal: Option<Refusal>,
    /// The services of the stack by name, including those that the files no longer have.
    pub(crate) services: BTreeMap<String, ServiceOutcome>,
    /// The number of networks that did not exist.
    pub(crate) new_networks: u64,
    /// The names of all networks.
    pub(crate) networks: BTreeMap<NetworkId, String>,
    /// Existing networks, with the options that the files change and docker ignores.
    pub(crate) ignored_network_options: Vec<(String, Vec<&'static str>)>,
    /// Events and requests.
    pub(crate) work: u64,
    /// The story, if it was kept.
    pub(crate) story: String,
    /// When the deployment started.
    pub(crate) start: SimTime,
    /// If the story was kept: the set-up with the commands and requests of the run, and the end of that.
    pub(crate) script: Option<(Setup, SimTime)>,
    /// The memory of each node, if the story was kept.
    pub(crate) memory: Vec<NodeMemory>,
}

/// What a run has shown about a service.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServiceOutcome {
    /// Its spec before; none if it is new.
    pub(crate) before: Option<Arc<ServiceSpec>>,
    /// Its spec before the last change that preceded the deployment.
    pub(crate) previous: Option<Arc<ServiceSpec>>,
    pub(crate) seed: u64,
    /// True if docker has given up before it has changed the service. Requests to a port that it was to get then fail.
    pub(crate) is_unreached: bool,
    /// True for a job that has run before, and runs again.
    pub(crate) runs_again: bool,
    /// The spec that the deployment has given it, also if that is rolled back. None if it was removed.
    pub(crate) after: Option<Arc<ServiceSpec>>,
    pub(crate) kept: u64,
    pub(crate) replaced: u64,
    pub(crate) new: u64,
    pub(crate) stopped: u64,
    /// The nodes of its tasks at the end.
    pub(crate) nodes: BTreeSet<String>,
    /// The nodes of its tasks before the deployment.
    pub(crate) nodes_before: BTreeSet<String>,
    /// The number of ready nodes that meet its constraints.
    pub(crate) eligible: usize,
    /// Their names, if it has a mount.
    pub(crate) available: BTreeSet<String>,
    /// The same with the nodes that take no tasks.
    pub(crate) allowed: BTreeSet<String>,
    /// The same for its constraints before the deployment.
    pub(crate) allowed_before: BTreeSet<String>,
    /// The most memory that one of these nodes has free, in bytes, if the service is stuck.
    pub(crate) free_memory: Option<i64>,
    /// What has happened to its data since the deployment, each in a sentence.
    pub(crate) data: Vec<(DataNote, String)>,
    pub(crate) end: End,
    /// True if it has all its tasks at the end and they last, whether or not the deployment has touched it.
    pub(crate) is_well: bool,
    /// True if it existed before the deployment, without a task that worked.
    pub(crate) was_down: bool,
    /// The state of its last update, as docker shows it.
    pub(crate) update: Option<UpdateState>,
    /// The time until it converged.
    pub(crate) took: SimDuration,
    /// The minimum number of running tasks.
    pub(crate) fewest: u64,
    /// The longest time without a running task: its start, counted from the deployment, and its length. None if it runs
    /// only once.
    pub(crate) down: Option<(SimDuration, SimDuration)>,
    /// True if none of its tasks ran at the end.
    pub(crate) is_down: bool,
    /// The requests on the worst of its ways that [count](WayOutcome::counts). None if it has no such way.
    pub(crate) requests: Option<RequestLoss>,
    /// What requests have shown about its ports, its routes and the calls to it.
    pub(crate) ways: Vec<WayOutcome>,
    /// How the latest of its new tasks has ended by itself.
    pub(crate) task_end: Option<TaskEnd>,
    /// What has ended its latest failed task, if that was lack of memory.
    pub(crate) memory_kill: Option<OomKill>,
    /// What becomes of its replicas, if its update has paused or its tasks exit.
    fates: Option<Fates>,
    /// True if a task that was created since the deployment has run.
    pub(crate) has_new_task_run: bool,
    /// True if its tasks serve most of the time nevertheless. One that waits for its restart then counts as running.
    pub(crate) has_slow_loop: bool,
}

/// The result of running a copy of the cluster ahead. That takes longer than the trial itself, and findings only ask it of the
/// runs that they tell of.
type Fates = Arc<LazyLock<Vec<Fate>, Box<dyn FnOnce() -> Vec<Fate> + Send>>>;

impl ServiceOutcome {
    /// What becomes of each replica after the run. Empty unless the update has paused, or tasks exit.
    pub(crate) fn fates(&self) -> &[Fate] {
        self.fates.as_ref().map_or(&[], |fates| fates)
    }

    /// The number of its replicas that have a task which lasts. None if [`fates`](Self::fates) is empty.
    pub(crate) fn lasting(&self) -> Option<u64> {
        let lasting = self.fates().iter().filter(|fate| **fate == Fate::Lasts).count() as u64;
        (!self.fates().is_empty()).then_some(lasting.max(self.kept))
    }

    /// The loop that one of its replicas is in at the end.
    pub(crate) fn restart_loop(&self) -> Option<RestartLoop> {
        if let End::Exits(kind, _) = self.end { kind } else { restart_loop(self.fates()) }
    }

    /// The way that [`ServiceOutcome::requests`] is about: the one with the longest outage, or else with the most failures.
    pub(crate) fn worst_way(&self) -> Option<&WayOutcome> {
        let harm = |way: &&WayOutcome| {
            (way.loss.silence.as_secs(), way.loss.lost * 10 / way.loss.rate, way.loss.lost)
        };
        self.ways.iter().rev().filter(|way| way.counts()).max_by_key(harm)
    }

    /// How long it does not answer or, if it has no users, has no running task.
    pub(crate) fn outage(&self) -> SimDuration {
        match (&self.requests, self.down) {
            (Some(requests), _) => requests.silence,
            (None, Some((_, length))) => length,
            (None, None) => SimDuration::ZERO,
        }
    }

    /// True if it still does not answer at the end or, if it has no users, has no running task.
    pub(crate) fn stays_down(&self) -> bool {
        self.requests.as_ref().map_or(self.is_down, |requests| requests.is_lasting)
    }

    pub(crate) fn failed_requests(&self) -> u64 {
        self.requests.as_ref().map_or(0, |requests| requests.lost)
    }
}

/// The final state of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum End {
    /// It has all its tasks.
    #[default]
    Converged,
    /// Its update stopped and waits for the user.
    Paused,
    /// Its update was undone.
    RolledBack,
    /// It never gets all its tasks.
    Stuck(Obstacle),
    /// Its new tasks exit, in a loop or until the restart policy gives up. The text is docker's error, if they fail.
    Exits(Option<RestartLoop>, Option<String>),
}

impl End {
    /// Its name for programs.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            End::Converged => "done",
            End::Paused => "paused",
            End::RolledBack => "rolled-back",
            End::Stuck(_) | End::Exits(..) => "never-ends",
        }
    }
}

/// How a task has ended by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TaskEnd {
    /// With this error of docker.
    Failed(String),
    /// With the exit code 0, because Swarm has stopped it as unhealthy.
    Unhealthy,
    /// With the exit code 0 otherwise.
    Completed,
}

/// A service before the deployment.
pub(super) struct Snapshot {
    spec: Arc<ServiceSpec>,
    previous: Option<Arc<ServiceSpec>>,
    /// Its running tasks with their nodes.
    running: BTreeMap<TaskId, String>,
    allowed: BTreeSet<String>,
    /// The number of its tasks that do not run, because they wait or have ended.
    idle: u64,
    has_converged: bool,
    /// The number of its tasks that run and are not going to fail.
    working: u64,
}

impl Snapshot {
    /// The services of a stack, by name.
    pub(super) fn of_stack(cluster: &Cluster, trial: &Trial<'_>) -> BTreeMap<String, Snapshot> {
        let stack = &trial.deploy.stack;
        let Some(store) = cluster.simulation().view().store() else { return BTreeMap::new() };
        let (mut snapshots, is_pinned) = (BTreeMap::new(), !trial.prepared.pins.is_empty());
        for service in store.services().filter(|service| belongs(&service.spec.annotations.labels, stack)) {
            let (progress, running) =
                (Progress::of(service, store, cluster), running_tasks(service.id, store, cluster, false));
            let snapshot = Snapshot {
                spec: as_written(&service.spec),
                // The first placement of the old tasks is not a part of their history.
                previous: service.previous_spec.as_ref().filter(|_| !is_pinned).map(as_written),
                idle: progress.desired.saturating_sub(running.len() as u64),
                running,
                allowed: allowed_nodes(&service.spec, cluster, trial.seed, |_| true),
                has_converged: progress.has_converged(),
                working: trial
                    .prepared
                    .recovering
                    .get(service.name())
                    .copied()
                    .unwrap_or_else(|| super::working(service, cluster).count() as u64),
            };
            snapshots.insert(service.name().to_owned(), snapshot);
        }
        snapshots
    }

    fn desired(&self) -> u64 {
        self.running.len() as u64 + self.idle
    }

    /// The outcome if the deployment has removed the service.
    fn into_removed(self) -> ServiceOutcome {
        ServiceOutcome {
            before: Some(self.spec),
            previous: self.previous,
            stopped: self.running.len() as u64,
            nodes_before: self.running.into_values().collect(),
            allowed_before: self.allowed,
            is_down: true,
            ..ServiceOutcome::default()
        }
    }
}

fn is_rollback(state: UpdateState) -> bool {
    matches!(
        state,
        UpdateState::RollbackStarted | UpdateState::RollbackPaused | UpdateState::RollbackCompleted
    )
}

/// A cluster after a deployment.
pub(super) struct Deployed<'a> {
    pub(super) trial: &'a Trial<'a>,
    pub(super) cluster: &'a Cluster,
    pub(super) recording: &'a Recording,
    /// When the deployment started.
    pub(super) start: SimTime,
    /// When all services had their tasks, if they ever did.
    pub(super) converged: Option<SimTime>,
}

impl Deployed<'_> {
    /// Compares the cluster with the services that the stack had before.
    pub(super) fn outcome(&self, mut before: BTreeMap<String, Snapshot>) -> Outcome {
        let simulation = self.cluster.simulation();
        let requests: u64 = simulation.view().tallies().map(|(_, tally)| tally.total().sent).sum();
        let mut outcome =
            Outcome { work: simulation.events() + requests, start: self.start, ..Outcome::default() };
        if let Some(store) = simulation.view().store() {
            let counts = RunningCounts::of(self.recording);
            let stack = &self.trial.deploy.stack;
            for service in store.services().filter(|service| belongs(&service.spec.annotations.labels, stack))
            {
                let snapshot = before.remove(service.name());
                let service_outcome = self.service(service, snapshot.as_ref(), store, &counts);
                outcome.services.insert(service.name().to_owned(), service_outcome);
            }
            for network in store.networks() {
                outcome.networks.insert(network.id, network.name().to_owned());
                if network.meta.created_at >= self.start {
                    outcome.new_networks += 1;
                } else {
                    outcome.ignored_network_options.extend(self.ignored_options(network));
                }
            }
        }
        self.add_data_notes(&mut outcome);
        outcome.services.extend(before.into_iter().map(|(name, snapshot)| (name, snapshot.into_removed())));
        outcome
    }

    fn add_data_notes(&self, outcome: &mut Outcome) {
        let notes = self.recording.volumes().notes();
        let notes = &notes[notes.partition_point(|note| note.time < self.start)..];
        for (name, note) in data_notes(notes, &self.recording.census) {
            if let Some(service) = outcome.services.get_mut(name).filter(|_| !self.is_earlier_failure(note)) {
                service.data.push((note.clone(), reports::data_sentence(note, self.recording)));
            }
        }
    }

    /// True if a task of a crash loop that the update ends has failed once more. That is not the deployment's doing.
    fn is_earlier_failure(&self, note: &DataNote) -> bool {
        let is_earlier = || {
            let store = self.cluster.store()?;
            let service = store.service(self.cluster.objects().task(note.fact.task)?.service?)?;
            let update = service.update_status.as_ref().filter(|own| !is_rollback(own.state))?;
            let created = store.task(note.fact.task).map_or(note.time, |task| task.meta.created_at);
            Some(created < update.started_at?)
        };
        note.fact.event.ends_the_program() && is_earlier() == Some(true)
    }

    fn service(
        &self,
        service: &Service,
        before: Option<&Snapshot>,
        store: &Store,
        counts: &RunningCounts,
    ) -> ServiceOutcome {
        let no_tasks = BTreeMap::new();
        let old_tasks = before.map_or(&no_tasks, |before| &before.running);
        let deployed = self.deployed_spec(service);
        let after = as_written(&deployed);
        let running = running_tasks(service.id, store, self.cluster, false);
        // Docker may have stored the same settings with other defaults or another digest.
        let is_same = |old: &ServiceSpec| {
            *old == *after
                || running.keys().eq(old_tasks.keys())
                    && differences(old, &after, &|id| format!("{id:?}")).is_empty()
        };
        // The deployment is not to blame for a service that was stuck before and that it leaves alone.
        let is_untouched = before.is_some_and(|before| !before.has_converged && is_same(&before.spec));
        let mut end = if is_untouched { End::Converged } else { self.end(service, store) };
        let new_tasks =
            || store.tasks_of_service(service.id).filter(|task| task.meta.created_at >= self.start);
        let task_end = last_end(new_tasks(), self.cluster);
        let has_new_task_run =
            new_tasks().any(|task| self.cluster.objects().task(task.id).is_some_and(|task| task.has_run));
        // A service without a port that did not run before may be meant to do its work and exit.
        let must_last = !(runs_once(&after) || published_ports(&after).is_empty() && old_tasks.is_empty());
        let is_over =
            || running.is_empty() || self.final_fates(service).iter().all(|fate| *fate == Fate::Idle);
        if must_last && end == End::Converged && task_end == Some(TaskEnd::Completed) && is_over() {
            end = End::Exits(None, None);
        }
        let may_move = matches!((&end, &task_end), (End::Stuck(_), Some(TaskEnd::Failed(_))))
            && profiles(&self.trial.setup, &after.task.container.image).nth(1).is_some();
        let exits = may_move || matches!(end, End::Exits(..));
        let is_paused = end == End::Paused && !self.trial.is_bad_release;
        let fates =
            ((exits || is_paused) && restart_delay(&after) <= DELAY_MAX).then(|| self.look_ahead(service));
        let known = ServiceOutcome { end: end.clone(), fates, ..ServiceOutcome::default() };
        let has_slow_loop = is_slow_loop(&self.trial.setup, &after) && known.restart_loop().is_some();
        let tasks =
            if has_slow_loop { running_tasks(service.id, store, self.cluster, true) } else { running };
        let is_stuck = matches!(end, End::Stuck(_));
        let is_updated = service.update_status.as_ref().is_some_and(|own| own.started_at >= Some(self.start));
        // Without an update, the tasks of a service that was failing before come and go by themselves.
        let failing = before.filter(|before| {
            !is_updated && !is_stuck && !service.spec.mode.is_job() && before.working < before.desired()
        });
        let (kept, gone, added, idle) = if let Some(before) = failing {
            let (old, new) = (before.desired(), Progress::of(service, store, self.cluster).desired);
            (old.min(new), old.saturating_sub(new), new.saturating_sub(old), 0)
        } else {
            let kept = tasks.keys().filter(|id| old_tasks.contains_key(id)).count() as u64;
            (kept, old_tasks.len() as u64 - kept, tasks.len() as u64 - kept, before.map_or(0, |own| own.idle))
        };
        // A new task in the place of one that did not run replaces that one.
        let replaced = (gone + idle).min(added);
        let eligible = || eligible_nodes(service, store, self.trial.seed);
        let (fewest, down) = counts.since(service.id, self.start, self.cluster.now());
        ServiceOutcome {
            seed: self.trial.seed,
            runs_again: service.spec.mode.is_job() && before.is_some() && new_tasks().next().is_some(),
            nodes_before: old_tasks.values().cloned().collect(),
            before: before.map(|before| Arc::clone(&before.spec)),
            previous: before.and_then(|before| before.previous.clone()),
            available: allowed_nodes(&deployed, self.cluster, self.trial.seed, takes_tasks),
            allowed: allowed_nodes(&deployed, self.cluster, self.trial.seed, |_| true),
            allowed_before: before.map(|before| before.allowed.clone()).unwrap_or_default(),
            after: Some(after),
            kept,
            replaced,
            new: added - replaced,
            stopped: gone.saturating_sub(replaced),
            is_down: tasks.is_empty(),
            nodes: tasks.into_values().collect(),
            eligible: eligible().count(),
            free_memory: eligible().filter(|_| is_stuck).map(|node| free_memory(node, store)).max(),
            task_end,
            memory_kill: memory_kill(service.id, store, self.recording, self.start),
            has_new_task_run,
            has_slow_loop,
            was_down: before.is_some_and(|before| before.working == 0),
            update: service.update_status.as_ref().map(|status| status.state),
            is_well: is_well(service, self.cluster) && end == End::Converged,
            end,
            took: time_to_converge(service, store, self.start),
            // The tasks of a crash loop are listed as running for a moment.
            fewest: before.map_or(fewest, |before| fewest.min(before.working)),
            down: down.filter(|_| before.is_some() && failing.is_none() && !runs_once(&service.spec)),
            ..known
        }
    }

    fn deployed_spec(&self, service: &Service) -> Arc<ServiceSpec> {
        let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(self.start));
        let is_undone = update.is_some_and(|status| is_rollback(status.state));
        let mut specs = self.recording.specs.until(service.name(), self.cluster.now()).filter(|_| is_undone);
        specs
            .rfind(|spec| **spec != *service.spec)
            .map_or_else(|| Arc::clone(&service.spec), |spec| Arc::new(spec.clone()))
    }

    fn end(&self, service: &Service, store: &Store) -> End {
        let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(self.start));
        match update.map(|status| status.state) {
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => return End::Paused,
            Some(UpdateState::RollbackCompleted) => return End::RolledBack,
            Some(UpdateState::Updating | UpdateState::RollbackStarted | UpdateState::Completed) | None => {}
        }
        let has_converged = Progress::of(service, store, self.cluster).has_converged();
        let since = Some(self.converged.unwrap_or(self.start));
        // A service counts as converged from the moment at which an unhealthy task is complete and not replaced.
        let recent = store.tasks_of_service(service.id).filter(|task| {
            task.status.timestamp > since && task.status.state != TaskState::Rejected
                || task.meta.created_at >= self.start && has_ended_unhealthy(task.id, self.cluster)
        });
        // A program that exits after the monitoring period does not fail the update.
        let is_updated = update.is_none_or(|status| status.completed_at.is_some());
        let is_restarted_soon = !runs_once(&service.spec) && restart_delay(&service.spec) <= STALL_TIMEOUT;
        let last = last_end(recent, self.cluster).filter(|_| is_updated);
        let has_failed = last.as_ref().is_some_and(|end| *end != TaskEnd::Completed);
        let (fates, error) = match last {
            Some(TaskEnd::Failed(error)) => (self.final_fates(service), Some(error)),
            Some(TaskEnd::Unhealthy) => (self.final_fates(service), None),
            Some(TaskEnd::Completed) if is_restarted_soon => (self.final_fates(service), None),
            _ if has_converged => return End::Converged,
            // Its successor sits out a delay that is too long to wait for several times.
            Some(TaskEnd::Completed) if restarts_always(&service.spec) => {
                return End::Exits(Some(RestartLoop::Completion), None);
            }
            _ => (fates(service.id, self.cluster), None),
        };
        match restart_loop(&fates) {
            kind @ Some(RestartLoop::Crash) if error.is_some() => End::Exits(kind, error),
            _ if has_failed && fates.contains(&Fate::GivenUp) => End::Exits(None, error),
            kind @ Some(RestartLoop::Completion) => End::Exits(kind, None),
            _ if has_converged => End::Converged,
            _ => End::Stuck(Obstacle::of(service, store, self.cluster)),
        }
    }

    /// What becomes of the replicas of a service. The run may have ended before a loop shows, or just after one that is over.
    fn final_fates(&self, service: &Service) -> Vec<Fate> {
        self.look_ahead(service).to_vec()
    }

    /// The same, to be found out later.
    fn look_ahead(&self, service: &Service) -> Fates {
        let round = self.cluster.now().since(self.start) + restart_delay(&service.spec);
        let (mut later, id) = (self.cluster.fork_without_traffic(), service.id);
        // A loop can end because the scheduler avoids a node after several failures there.
        let odd_nodes =
            profiles(&self.trial.setup, &service.spec.task.container.image).skip(1).take(ODD_NODES_MAX);
        let rounds = LOOP_LENGTH_MIN + FAILURES_PER_NODE * odd_nodes.count();
        Arc::new(LazyLock::new(Box::new(move || {
            later.run_for(round.times(rounds as u64));
            fates(id, &later)
        })))
    }

    /// The name of an existing network and the options that the files change, if they change any.
    fn ignored_options(&self, network: &Network) -> Option<(String, Vec<&'static str>)> {
        let wanted =
            self.trial.deploy.networks.iter().find(|spec| spec.annotations.name == network.name())?;
        let spec = &network.spec;
        let given = user_options(&spec.options);
        let has_other_options = user_options(&wanted.options) != given;
        // IPv6 subnets are stored among the options. Dumps leave them out.
        let has_other_ipv6 = !has_other_options && spec.options != given && wanted.options != spec.options;
        let options = [
            ("attachable", wanted.attachable != spec.attachable),
            ("internal", wanted.internal != spec.internal),
            ("driver", wanted.driver() != spec.driver()),
            ("driver_opts", has_other_options),
            ("ipam", has_other_ipv6 || !wanted.subnets.is_empty() && wanted.subnets != spec.subnets),
        ];
        let options: Vec<&str> =
            options.into_iter().filter(|(_, differs)| *differs).map(|(key, _)| key).collect();
        (!options.is_empty()).then(|| (network.name().to_owned(), options))
    }
}
