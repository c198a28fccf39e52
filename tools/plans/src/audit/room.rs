//! Finds the services whose next task has no node: as the cluster is, and after a fix that takes up room.
use std::collections::BTreeSet;

use super::Trials;
use super::events::{Event, Kind, update_line};
use super::fix::Fix;
use super::harm::{self, Case, Harm, Length};
use super::model::Model;
use super::trial::{self, Outcome};
use crate::specs::starts_first;
use crate::trial::{Base, in_parallel};

/// What a fix costs. None of it happens without the fix.
#[derive(Clone, Default)]
pub(super) struct Shortage {
    /// The services whose update hangs, because it starts a task first and that finds no node.
    pub(super) updates: BTreeSet<String>,
    /// The services that lack a replica for good, or stay down when a node fails or is drained.
    pub(super) tasks: BTreeSet<String>,
    /// The number of forks that it took to find out.
    pub(super) forks: usize,
}

impl Shortage {
    /// Tries the updates of a cluster with a fix. If that takes up room, it also tries each loss and drain again.
    /// A service that the fix pins waits for its node on purpose.
    pub(super) fn after(trials: &Trials<'_>, all: &[Case], fixed: &Base, fix: &Fix) -> Self {
        let (model, cluster, takes_room) = (trials.model, fixed.fork(), fix.takes_room(trials.model));
        let judged = || model.services.iter().filter(|(_, own)| own.is_judged).map(|(name, _)| name);
        let needs_room = |name: &&String| {
            let service = cluster.store().and_then(|store| store.service_by_name(name));
            (takes_room || fix.changes(name)) && service.is_some_and(|own| starts_first(&own.spec))
        };
        let mut shortage = Shortage::default();
        let services: Vec<String> = judged().filter(needs_room).cloned().collect();
        if !services.is_empty() {
            shortage.updates = hanging_updates(model, fixed, services).0;
            shortage.forks += 1;
        }
        if !shortage.updates.is_empty() {
            let (before, _) = hanging_updates(model, &model.base, shortage.updates.iter().cloned().collect());
            shortage.updates.retain(|name| !before.contains(name));
            shortage.forks += 1;
        }
        if takes_room {
            shortage.tasks = &trial::pending(&cluster) - &trial::pending(&model.base.fork());
            let stranded = shortage.stranded(trials, all, fixed);
            shortage.tasks.extend(stranded);
            shortage.tasks.retain(|name| !fix.pins(name));
        }
        // The next release places the tasks of the fix anew.
        let added = fix.changes.iter().filter(|change| change.takes_room);
        let updates: Vec<String> = added.map(|change| update_line(&change.service, "--force")).collect();
        if shortage.is_empty() && !updates.is_empty() {
            let mut after_updates = |base: &Base| {
                shortage.forks += 1;
                shortage.stranded(trials, all, &trial::prepare(model, base, &updates).0)
            };
            let mut stranded = after_updates(fixed);
            stranded.retain(|name| !fix.pins(name));
            if !stranded.is_empty() {
                shortage.tasks = &stranded - &after_updates(&model.base);
            }
        }
        shortage
    }

    /// The services that stay down for lack of a node while one is away, and do not in `all` the first cases.
    fn stranded(&mut self, trials: &Trials<'_>, all: &[Case], fixed: &Base) -> BTreeSet<String> {
        let model = trials.model;
        let is_of_nodes = |(_, event): &(usize, &Event)| {
            matches!(event.kind, Kind::Loss | Kind::Drain) && !event.lacks_registry
        };
        let events: Vec<(usize, &Event)> = trials.events.iter().enumerate().filter(is_of_nodes).collect();
        self.forks += events.len();
        let is_lasting = |case: &Case| matches!(case.harm, Harm::Down(Length::UntilRepair | Length::Forever));
        let is_new = |case: &Case| {
            !all.iter().any(|old| (old.event, &old.service) == (case.event, &case.service) && is_lasting(old))
        };
        let stranded = in_parallel(events, trials.tick, |(index, event)| {
            let outcome = trial::run(model, fixed, event);
            let cases = harm::cases(model, (index, event), &outcome).into_iter();
            let names = cases.filter(|case| is_lasting(case) && is_new(case)).filter_map(|case| case.service);
            names.filter(|name| outcome.pending.contains(name)).collect::<Vec<_>>()
        });
        stranded.into_iter().flatten().collect()
    }

    pub(super) fn services(&self) -> impl Iterator<Item = &String> {
        self.updates.union(&self.tasks)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.services().next().is_none()
    }
}

/// Updates services on a fork. Returns those whose update does not end for lack of a node, and the run.
pub(super) fn hanging_updates(
    model: &Model,
    base: &Base,
    services: Vec<String>,
) -> (BTreeSet<String>, Outcome) {
    let event = Event { services, ..Event::of(Kind::Update) };
    let outcome = trial::run(model, base, &event);
    (event.services.into_iter().filter(|name| outcome.hangs(model, name)).collect(), outcome)
}
