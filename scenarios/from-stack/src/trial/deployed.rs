//! Reads the outcome of a run from the cluster at its end.
use std::sync::Arc;

use reports::analysis::data_notes::data_notes;
use scenarios::Cluster;
use scenarios::budget::work;
use scenarios::sites::published_ports;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::keys;
use sim_core::metrics::obstacles::ObstacleTime;
use sim_core::model::{Network, Service, ServiceId, ServiceSpec, Setup, TaskId, UpdateState};
use sim_core::record::Recording;
use sim_core::record::restart_loops::RestartLoop;
use sim_core::{DataNote, Store};
use trials::Progress;

use super::exits::{
    Fate, differs_by_node, fates, is_periodic, is_slow_loop, lifetime, listens_for_a_while, memory_kill,
    missing_need, nodes_of_ends, profiles, restart_loop, time_to_hang,
};
use super::progress::{
    TaskCountHistory, allowed_nodes, eligible_nodes, free_memory, is_healthy, last_end, recent_end,
    running_tasks, takes_tasks, time_to_converge,
};
use super::{Blockage, End, Outcome, ServiceOutcome, TaskEnd, Trial};
use crate::fields::differences;
use crate::inputs::assumed::as_written;
use crate::specs::{restarts_always, runs_once};
use crate::words::belongs;

/// A service before the deployment.
pub(super) struct Snapshot {
    spec: Arc<ServiceSpec>,
    /// The spec before the last change that preceded the deployment.
    previous: Option<Arc<ServiceSpec>>,
    /// Its running tasks with their nodes.
    running: SortedMap<TaskId, String>,
    /// The nodes that meet its constraints. Empty if it has no mount.
    allowed: SortedSet<String>,
    /// The number of its tasks that do not run, because they wait or have ended.
    idle: u64,
    has_converged: bool,
    /// The number of its tasks that run and are not going to fail.
    working: u64,
    /// True if a task with its spec has done its work and exited with code 0.
    completes: bool,
}

impl Snapshot {
    /// The services of a stack, by name.
    pub(super) fn of_stack(cluster: &Cluster, trial: &Trial<'_>) -> SortedMap<String, Snapshot> {
        let stack = &trial.deploy.stack;
        let Some(store) = cluster.simulation().view().store() else { return SortedMap::new() };
        let mut snapshots = SortedMap::new();
        let is_pinned = !trial.prepared.pins.is_empty();
        for service in store.services().filter(|service| belongs(&service.spec.annotations.labels, stack)) {
            let progress = Progress::of(service, store, cluster);
            let running = running_tasks(service.id, store, cluster, false);
            let current_tasks =
                store.tasks_of_service(service.id).filter(|task| task.spec == service.spec.task);
            let snapshot = Snapshot {
                completes: last_end(current_tasks, cluster) == Some(TaskEnd::Completed),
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

    /// True if no task of the service works for long, although its tasks are neither meant to exit nor in a slow
    /// restart loop.
    fn is_failing(&self, setup: &Setup) -> bool {
        let ends = self.working == 0 || lifetime(setup, &self.spec).is_some();
        ends && !self.completes && !is_slow_loop(setup, &self.spec)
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

/// How many tasks of a service a deployment has kept, replaced, added and stopped.
struct TaskChanges {
    kept: u64,
    replaced: u64,
    new: u64,
    stopped: u64,
}

impl TaskChanges {
    /// Compares the running tasks before and after the deployment. `idle` more old tasks did not run.
    fn of_tasks(old: &SortedMap<TaskId, String>, new: &SortedMap<TaskId, String>, idle: u64) -> Self {
        let kept = new.keys().filter(|id| old.contains_key(id)).count() as u64;
        let gone = old.len() as u64 - kept;
        let added = new.len() as u64 - kept;
        // A new task in the place of one that did not run replaces that one.
        let replaced = (gone + idle).min(added);
        TaskChanges { kept, replaced, new: added - replaced, stopped: gone.saturating_sub(replaced) }
    }

    /// Compares only the numbers of replicas, so no task counts as replaced.
    fn of_replicas(old: u64, new: u64) -> Self {
        TaskChanges {
            kept: old.min(new),
            replaced: 0,
            new: new.saturating_sub(old),
            stopped: old.saturating_sub(new),
        }
    }
}

/// How a service ends.
struct Conclusion {
    end: End,
    fates: Vec<Fate>,
    /// True if its tasks exit and are restarted on purpose, as those of a cron job are.
    repeats: bool,
    /// True if a time without a running task is not an outage.
    is_meant_to_pause: bool,
}

/// A cluster after a deployment.
pub(super) struct FinishedRun<'a> {
    pub(super) trial: &'a Trial<'a>,
    pub(super) cluster: &'a Cluster,
    pub(super) recording: &'a Recording,
    /// When the deployment started.
    pub(super) start: SimTime,
    /// When all services first had their tasks, or else when the deployment started.
    pub(super) settled: SimTime,
    /// The forecast fate of each replica, for the services whose tasks may keep restarting.
    pub(super) fates: SortedMap<ServiceId, Vec<Fate>>,
    /// What each service that lacks a replica waits for.
    pub(super) remaining: SortedMap<String, ObstacleTime>,
}

impl FinishedRun<'_> {
    /// Compares the cluster with the services that the stack had before.
    pub(super) fn outcome(&self, mut before: SortedMap<String, Snapshot>) -> Outcome {
        let simulation = self.cluster.simulation();
        let mut outcome = Outcome { work: work(simulation), start: self.start, ..Outcome::default() };
        if let Some(store) = simulation.view().store() {
            let counts = [keys::TASKS_LISTED_AS_RUNNING, keys::REPLICAS_SERVING]
                .map(|key| TaskCountHistory::of(self.recording, key));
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
        for impact in self.recording.impact_during(self.start..self.cluster.now()) {
            if let Some(service) = outcome.services.get_mut(&impact.name) {
                service.downtime = impact.downtime();
                let id = self
                    .cluster
                    .store()
                    .and_then(|store| store.service_by_name(&impact.name))
                    .map(|stored| stored.id);
                service.breakdown = self.recording.obstacles().breakdown(id.as_slice(), &impact.outages);
                service.remaining = self.remaining.get(&impact.name).map(|part| part.obstacle);
            }
        }
        self.add_data_notes(&mut outcome);
        outcome.services.extend(before.into_iter().map(|(name, snapshot)| (name, snapshot.into_removed())));
        outcome
    }

    /// Gives each service the notes about its data since the deployment, each with its sentence.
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
            let update = service.update_status.as_ref().filter(|status| !is_rollback(status.state))?;
            let created = store.task(note.fact.task).map_or(note.time, |task| task.meta.created_at);
            Some(created < update.started_at?)
        };
        note.fact.event.ends_the_program() && is_earlier() == Some(true)
    }

    /// The outcome of one service. `before` is `None` for a new service. `listed` counts the tasks that docker lists
    /// as running, and `serving` the replicas whose program answers.
    fn service(
        &self,
        service: &Service,
        before: Option<&Snapshot>,
        store: &Store,
        [listed, serving]: &[TaskCountHistory<'_>; 2],
    ) -> ServiceOutcome {
        let no_tasks = SortedMap::new();
        let old_tasks = before.map_or(&no_tasks, |before| &before.running);
        let deployed = self.deployed_spec(service);
        let after = as_written(&deployed);
        let running = running_tasks(service.id, store, self.cluster, false);
        // Docker may have stored the same settings with other defaults or another digest.
        let is_unchanged = |old: &ServiceSpec| {
            *old == *after
                || running.keys().eq(old_tasks.keys())
                    && differences(old, &after, &|id| format!("{id:?}")).is_empty()
        };
        // The deployment is not to blame for a service that was stuck before and that it leaves alone.
        let is_untouched = before.is_some_and(|before| !before.has_converged && is_unchanged(&before.spec));
        let new_tasks =
            || store.tasks_of_service(service.id).filter(|task| task.meta.created_at >= self.start);
        // Tasks that stay can turn unhealthy because another service changes.
        let task_end = last_end(new_tasks(), self.cluster).or_else(|| {
            recent_end(service, self.cluster, self.start, self.settled)
                .filter(|end| *end == TaskEnd::Unhealthy)
        });
        let has_new_task_run =
            new_tasks().any(|task| self.cluster.objects().task(task.id).is_some_and(|task| task.has_run));
        let Conclusion { end, fates, repeats, is_meant_to_pause } =
            self.conclusion(service, &after, before, task_end == Some(TaskEnd::Completed), store);
        let (end, fates) = if is_untouched { (End::Converged, Vec::new()) } else { (end, fates) };
        let repeats = repeats && !is_untouched;
        let partial = ServiceOutcome { end: end.clone(), fates, ..ServiceOutcome::default() };
        let has_slow_loop = is_slow_loop(&self.trial.setup, &after) && partial.restart_loop().is_some();
        let tasks = if has_slow_loop || repeats {
            running_tasks(service.id, store, self.cluster, true)
        } else {
            running
        };
        let is_stuck = matches!(end, End::Stuck(_));
        let is_updated =
            service.update_status.as_ref().is_some_and(|status| status.started_at >= Some(self.start));
        // Without an update, the tasks of a service that was failing before come and go by themselves.
        let failing_before = before.filter(|before| {
            !is_updated && !is_stuck && !service.spec.mode.is_job() && before.working < before.desired()
        });
        let changes = match failing_before {
            Some(before) => {
                TaskChanges::of_replicas(before.desired(), Progress::of(service, store, self.cluster).desired)
            }
            None => TaskChanges::of_tasks(old_tasks, &tasks, before.map_or(0, |snapshot| snapshot.idle)),
        };
        let eligible = || eligible_nodes(service, store, self.trial.seed);
        let (fewest, down) = listed.since(service.id, self.start, self.cluster.now());
        let has_gaps = before.is_some() && failing_before.is_none() && !is_meant_to_pause;
        let counts_programs = partial.restart_loop().is_none() && self.may_not_serve(&after);
        let not_listening = serving.since(service.id, self.start, self.cluster.now()).1.filter(|_| has_gaps);
        let ended_on = (task_end.as_ref().filter(|_| differs_by_node(&self.trial.setup, &after)))
            .map(|end| nodes_of_ends(service.id, end, self.cluster, self.start))
            .unwrap_or_default();
        let not_serving = match counts_programs && end == End::Converged && !is_meant_to_pause {
            true => (tasks.len() as u64).saturating_sub(serving.last(service.id)),
            false => 0,
        };
        // The tasks that run at the end do not show when those that are meant to end have started, or when programs serve.
        let time_to_ready = match (service.spec.mode.is_job(), before) {
            _ if repeats => listed.first_task(service.id, self.start),
            (true, Some(_)) => {
                new_tasks().filter_map(|task| task.status.timestamp).max().map(|time| time.since(self.start))
            }
            (true, None) => listed.last_rise(service.id, self.start),
            (false, _) if counts_programs && !is_updated => serving.last_rise(service.id, self.start),
            (false, _) => None,
        };
        let serves_in_loop = partial.restart_loop().is_some()
            && listens_for_a_while(&self.trial.setup, &after)
            && serving.last_rise(service.id, self.start).is_some();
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
            kept: changes.kept,
            replaced: changes.replaced,
            new: changes.new,
            stopped: changes.stopped,
            is_down: tasks.is_empty(),
            nodes: tasks.into_values().collect(),
            eligible: eligible().count(),
            free_memory: eligible().filter(|_| is_stuck).map(|node| free_memory(node, store)).max(),
            task_end,
            memory_kill: memory_kill(service.id, store, self.recording, self.start),
            missing_need: missing_need(service.id, self.recording, self.start),
            has_new_task_run,
            has_slow_loop,
            serves_in_loop,
            was_failing: before.is_some_and(|before| before.is_failing(&self.trial.setup)),
            was_down: before.is_some_and(|before| before.working == 0),
            update: service.update_status.as_ref().map(|status| status.state),
            is_healthy: is_healthy(service, self.cluster) && end == End::Converged,
            end,
            took: time_to_converge(service, store, self.start, !repeats)
                .max(time_to_ready.unwrap_or_default()),
            // The tasks of a crash loop are listed as running for a moment.
            fewest: before.map_or(fewest, |before| fewest.min(before.working)),
            down: down.filter(|_| has_gaps),
            not_listening: not_listening.filter(|_| counts_programs),
            time_without_program: not_listening.map_or(SimDuration::ZERO, |gap| gap.length),
            ended_on,
            not_serving,
            ..partial
        }
    }

    /// Decides how a service ends. `completes` says that its new tasks exit with code 0, which may be what they are
    /// meant to do.
    fn conclusion(
        &self,
        service: &Service,
        after: &ServiceSpec,
        before: Option<&Snapshot>,
        completes: bool,
        store: &Store,
    ) -> Conclusion {
        let forecast = self.fates.get(&service.id);
        let current_fates = || forecast.cloned().unwrap_or_else(|| fates(service.id, self.cluster));
        // A service without a port that did not run before may be meant to do its work and exit.
        let has_run = before.is_some_and(|before| !before.running.is_empty());
        let must_last =
            !runs_once(after, &self.trial.setup) && (has_run || !published_ports(after).is_empty());
        let lacks_tasks = || {
            running_tasks(service.id, store, self.cluster, false).is_empty()
                || current_fates().contains(&Fate::Done)
        };
        let did_repeat = before.map(|before| before.completes && restarts_always(&before.spec));
        let (end, repeats) = match self.end(service, store, current_fates) {
            End::Converged if completes && must_last && lacks_tasks() => (End::Exits(None, None), false),
            End::Exits(Some(RestartLoop::Completion), None)
                if completes && is_periodic(&self.trial.setup, after, did_repeat) =>
            {
                (End::Converged, true)
            }
            end @ (End::Converged | End::Paused | End::RolledBack | End::Stuck(_) | End::Exits(..)) => {
                (end, false)
            }
        };
        let has_fates = !repeats && (forecast.is_some() || matches!(end, End::Exits(..)));
        let is_one_shot = completes && !must_last && before.is_some_and(|before| before.completes);
        Conclusion {
            end,
            fates: if has_fates { current_fates() } else { Vec::new() },
            repeats,
            is_meant_to_pause: runs_once(&service.spec, &self.trial.setup) || repeats || is_one_shot,
        }
    }

    /// True if `--images` says that the program of a service takes a while to listen, first waits for others, or hangs.
    fn may_not_serve(&self, spec: &ServiceSpec) -> bool {
        let setup = &self.trial.setup;
        let image = &spec.task.container.image;
        let is_slow = profiles(setup, image).any(|profile| !profile.server.listens_after.is_zero());
        let is_described_by_user =
            self.trial.prepared.is_described(image) && !self.trial.prepared.known_images.contains(image);
        is_slow && is_described_by_user
            || time_to_hang(setup, spec).is_some()
            || !setup.needs_of(image).start.is_empty()
    }

    /// The spec that the deployment has given a service. After a rollback, this is the spec that was undone.
    fn deployed_spec(&self, service: &Service) -> Arc<ServiceSpec> {
        let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(self.start));
        let is_undone = update.is_some_and(|status| is_rollback(status.state));
        let mut specs = self.recording.specs.until(service.name(), self.cluster.now()).filter(|_| is_undone);
        specs
            .rfind(|spec| **spec != *service.spec)
            .map_or_else(|| Arc::clone(&service.spec), |spec| Arc::new(spec.clone()))
    }

    /// Classifies the final state of a service by its update status, by how its tasks have ended, and by the `fates`
    /// of its replicas.
    fn end(&self, service: &Service, store: &Store, fates: impl Fn() -> Vec<Fate>) -> End {
        let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(self.start));
        match update.map(|status| status.state) {
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => return End::Paused,
            Some(UpdateState::RollbackCompleted) => return End::RolledBack,
            Some(UpdateState::Updating | UpdateState::RollbackStarted | UpdateState::Completed) | None => {}
        }
        let has_converged = Progress::of(service, store, self.cluster).has_converged();
        // A program that exits after the monitoring period does not fail the update.
        let is_updated = update.is_none_or(|status| status.completed_at.is_some());
        let task_end = recent_end(service, self.cluster, self.start, self.settled).filter(|_| is_updated);
        let has_failed = task_end.as_ref().is_some_and(|end| *end != TaskEnd::Completed);
        let error = match task_end {
            Some(TaskEnd::Failed(error)) => Some(error),
            Some(TaskEnd::Unhealthy) => None,
            Some(TaskEnd::Completed) if self.fates.contains_key(&service.id) => None,
            _ if has_converged => return End::Converged,
            // Its successor sits out a delay that is too long to wait for.
            Some(TaskEnd::Completed) if restarts_always(&service.spec) => {
                return End::Exits(Some(RestartLoop::Completion), None);
            }
            Some(TaskEnd::Completed) | None => None,
        };
        let fates = fates();
        match restart_loop(&fates) {
            kind @ Some(RestartLoop::Crash) if error.is_some() => End::Exits(kind, error),
            _ if has_failed && fates.contains(&Fate::GivenUp) => End::Exits(None, error),
            kind @ Some(RestartLoop::Completion) if is_updated => End::Exits(kind, None),
            _ if has_converged => End::Converged,
            _ => {
                let remaining = self.remaining.get(service.name()).copied();
                End::Stuck(Blockage::of(service.id, remaining, self.recording, self.cluster))
            }
        }
    }

    /// The name of an existing network and the options that the files change, if they change any.
    fn ignored_options(&self, network: &Network) -> Option<(String, Vec<&'static str>)> {
        let wanted =
            self.trial.deploy.networks.iter().find(|spec| spec.annotations.name == network.name())?;
        let spec = &network.spec;
        let has_other_options = wanted.options != spec.options;
        // Dumps leave IPv6 subnets out.
        let has_other_ipv6 =
            !has_other_options && spec.extras != Default::default() && wanted.extras != spec.extras;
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
