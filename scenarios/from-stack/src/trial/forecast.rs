//! What becomes of the replicas whose tasks end by themselves.
//!
//! A deployment can be over before a loop shows, or in the middle of one that will end. So a copy of the cluster runs ahead,
//! without requests. The trial follows it to the last change that is not a repetition, and so ends in the final state.
use std::borrow::Cow;

use scenarios::Cluster;
use scenarios::budget::work;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::manager::scheduler::failures::MAX_FAILURES;
use sim_core::model::{Fact, FactRecord, Service, ServiceId, TaskId, UpdateState};
use sim_core::record::restart_loops::{LOOP_LENGTH_MIN, RestartLoop, tasks_by_replica};
use trials::{BAD_NODES_MAX, DELAY_MAX};

use super::exits::{Fate, differs_by_node, fate, fates, lifetime};
use super::progress::{eligible_nodes, recent_end};
use super::{TaskEnd, Trial};
use crate::specs::{restart_delay, restart_policy, runs_once};
use crate::words::belongs;

/// Into how many steps a forecast is divided. It stops after a step if all fates are certain.
const SAMPLE_COUNT: u64 = 16;

/// The future of restarting services, as a fork of the cluster without traffic has shown it.
#[derive(Default)]
pub(super) struct Forecast {
    /// The fate of each replica, for the services whose tasks may keep restarting.
    pub(super) fates: SortedMap<ServiceId, Vec<Fate>>,
    /// The latest [`last_change`], if that is still to come.
    pub(super) last_change: Option<SimTime>,
    /// The number of events that the fork has simulated.
    pub(super) work: u64,
}

impl Forecast {
    /// Looks ahead of a deployment that began at `start`, and in which all services had their tasks from `settled` on.
    pub(super) fn of(trial: &Trial<'_>, cluster: &Cluster, start: SimTime, settled: SimTime) -> Self {
        let services = cluster.store().into_iter().flat_map(|store| store.services());
        let services =
            services.filter(|service| belongs(&service.spec.annotations.labels, &trial.deploy.stack));
        let restarting: Vec<_> =
            services.filter(|service| may_keep_restarting(trial, service, cluster, start, settled)).collect();
        let times = restarting.iter().map(|service| {
            lifetime_of_old_tasks(trial, service)
                + time_to_detect_loop(trial, service, cluster.now().since(start))
        });
        let Some(horizon) = times.max() else { return Forecast::default() };
        let is_over = |fork: &Cluster| {
            fork.now() >= cluster.now() + horizon
                || restarting.iter().all(|service| is_fate_certain(trial, service, fork, start))
        };
        let mut fork = Cow::Borrowed(cluster);
        if !is_over(cluster) {
            fork = Cow::Owned(cluster.fork_without_traffic());
        }
        while !is_over(&fork) {
            fork.to_mut().run_for(SimDuration::from_nanos(horizon.as_nanos().div_ceil(SAMPLE_COUNT)));
        }
        let changes = restarting.iter().filter_map(|service| last_change(service.id, &fork, start));
        Forecast {
            work: work(fork.simulation()) - work(cluster.simulation()),
            last_change: changes.max().filter(|time| *time > cluster.now()),
            fates: restarting.iter().map(|service| (service.id, fates(service.id, &fork))).collect(),
        }
    }
}

/// True if the tasks of a service may go on ending and starting.
fn may_keep_restarting(
    trial: &Trial<'_>,
    service: &Service,
    cluster: &Cluster,
    start: SimTime,
    settled: SimTime,
) -> bool {
    let update = service.update_status.as_ref().filter(|status| status.started_at >= Some(start));
    restart_delay(&service.spec) <= DELAY_MAX
        && match update.map(|status| status.state) {
            Some(UpdateState::Paused | UpdateState::RollbackPaused) => {
                !trial.is_bad_release || !lifetime_of_old_tasks(trial, service).is_zero()
            }
            Some(UpdateState::Updating | UpdateState::RollbackStarted | UpdateState::RollbackCompleted) => {
                false
            }
            Some(UpdateState::Completed) | None => {
                recent_end(service, cluster, start, settled).is_some_and(|end| {
                    end != TaskEnd::Completed
                        || !runs_once(&service.spec, cluster.simulation().view().setup())
                })
            }
        }
}

/// True if each replica of a service still has its old task, or is in a loop that nothing can end.
fn is_fate_certain(trial: &Trial<'_>, service: &Service, cluster: &Cluster, start: SimTime) -> bool {
    let (Some(store), spec) = (cluster.store(), &service.spec) else { return false };
    let may_end = restart_policy(&spec.task).max_attempts > 0
        || differs_by_node(&trial.setup, spec)
        || !trial.setup.needs_of(&spec.task.container.image).is_empty()
        || service.previous_spec.as_ref().is_some_and(|old| lifetime(&trial.setup, old).is_some());
    // On another node, a task may find other data or more memory.
    let may_move = eligible_nodes(service, store, trial.seed).nth(1).is_some();
    let loop_length_min = if may_move { MAX_FAILURES as usize + LOOP_LENGTH_MIN } else { LOOP_LENGTH_MIN };
    let is_certain = |tasks: &Vec<TaskId>| {
        let states = tasks.iter().rev().filter_map(|task| Some(cluster.objects().task(*task)?.state));
        match fate(tasks, cluster) {
            Fate::Loops(_) => RestartLoop::of(states).is_some_and(|(_, length)| length >= loop_length_min),
            Fate::Lasts => tasks
                .last()
                .and_then(|task| store.task(*task))
                .is_some_and(|task| task.meta.created_at < start),
            Fate::GivenUp | Fate::Done | Fate::Idle => false,
        }
    };
    !may_end && tasks_by_replica(service.id, cluster.objects()).iter().all(is_certain)
}

/// How long the old tasks of a paused update may still run, if they end by themselves too. New ones then replace them.
fn lifetime_of_old_tasks(trial: &Trial<'_>, service: &Service) -> SimDuration {
    let is_paused = service.update_status.as_ref().is_some_and(|status| status.state == UpdateState::Paused);
    let old = service.previous_spec.as_ref().filter(|_| is_paused);
    old.and_then(|spec| lifetime(&trial.setup, spec)).unwrap_or_default()
}

/// How long it takes until a loop shows or is over. A task lives at most as long as the trial has watched it.
fn time_to_detect_loop(trial: &Trial<'_>, service: &Service, watched: SimDuration) -> SimDuration {
    // The scheduler avoids a node after several failures there.
    let other_nodes = trial.setup.hosts.ids().skip(1).take(BAD_NODES_MAX).count();
    let bad_nodes = if differs_by_node(&trial.setup, &service.spec) { other_nodes } else { 0 };
    let rounds = LOOP_LENGTH_MIN + MAX_FAILURES as usize * bad_nodes;
    (watched + restart_delay(&service.spec)).times(rounds as u64)
}

/// The latest time at which a replica of `service` has got its final task, lost it, or got the first new task of its
/// restart loop.
fn last_change(service: ServiceId, cluster: &Cluster, start: SimTime) -> Option<SimTime> {
    let creation = |record: &FactRecord| {
        if let Fact::TaskCreated { task, .. } = record.fact { Some((task, record.time)) } else { None }
    };
    let recent = cluster.facts().iter().rev().take_while(|record| record.time >= start);
    let created: SortedMap<TaskId, SimTime> = recent.filter_map(creation).collect();
    let change = |tasks: &Vec<TaskId>| match fate(tasks, cluster) {
        Fate::Loops(_) => tasks.iter().find_map(|task| created.get(task).copied()),
        Fate::Idle => None,
        Fate::Lasts | Fate::GivenUp | Fate::Done => cluster.store()?.task(*tasks.last()?)?.status.timestamp,
    };
    tasks_by_replica(service, cluster.objects()).iter().filter_map(change).max()
}
