//! Finds the services whose next task has no node: as the cluster is, and after a fix that takes up room.
use from_stack::specs::starts_first;
use from_stack::trial::in_parallel;
use scenarios::Cluster;
use sim_core::kernel::SortedSet;
use sim_core::model::TaskState;
use sim_core::model::obstacle::Obstacle;
use trials::{Action, Base};

use super::Trials;
use super::events::{Event, Kind};
use super::fix::Fix;
use super::harm::{self, Case, Harm, Length};
use super::model::Model;
use super::remedy::Change;
use super::trial::{self, Outcome};

/// The lack of room on nodes that a fix causes. None of it happens without the fix.
#[derive(Clone, Default)]
pub(super) struct Shortage {
    /// The services whose update hangs, because it starts a task first and that finds no node.
    pub(super) updates: SortedSet<String>,
    /// The services that lack a replica for good, or stay down when a node fails or is drained.
    pub(super) tasks: SortedSet<String>,
    /// The number of forks that it took to find out.
    pub(super) forks: usize,
}

impl Shortage {
    /// Tries the updates of a cluster with a fix. If that takes up room, it also tries each loss and drain again.
    /// A service that the fix pins waits for its node on purpose.
    pub(super) fn after(trials: &Trials<'_>, baseline: &[Case], fixed: &Base, fix: &Fix) -> Self {
        let model = trials.model;
        let cluster = fixed.fork();
        let takes_room = fix.takes_room(model) && !has_ample_room(model, &cluster, fix);
        let needs_room = |name: &&String| {
            let stored = cluster.store().and_then(|store| store.service_by_name(name));
            (takes_room || fix.changes(name)) && stored.is_some_and(|service| starts_first(&service.spec))
        };
        let judged = model.services.iter().filter(|(_, service)| service.is_judged).map(|(name, _)| name);
        let mut shortage = Shortage::default();
        shortage.find_hanging_updates(model, fixed, judged.filter(needs_room).cloned().collect());
        if takes_room {
            shortage.tasks =
                trial::pending(&cluster).difference(&trial::pending(&model.base.fork())).cloned().collect();
            let stranded = shortage.stranded(trials, baseline, fixed);
            shortage.tasks.extend(stranded);
            shortage.tasks.retain(|name| !fix.pins(name));
        }
        // The next release places the tasks of the fix anew.
        let added = fix.changes.iter().filter(|change| takes_room && change.takes_room);
        let updates: Vec<Action> = added.map(|change| Action::ForceUpdate(change.service.clone())).collect();
        if shortage.is_empty() && !updates.is_empty() {
            let mut after_updates = |base: &Base| {
                shortage.forks += 1;
                shortage.stranded(trials, baseline, &trial::prepare(model, base, vec![updates.clone()]).0)
            };
            let mut stranded = after_updates(fixed);
            stranded.retain(|name| !fix.pins(name));
            if !stranded.is_empty() {
                shortage.tasks =
                    stranded.difference(&after_updates(model.first_base(false))).cloned().collect();
            }
        }
        shortage
    }

    /// Records the `services` whose update hangs on the `fixed` cluster, but not without the fix.
    fn find_hanging_updates(&mut self, model: &Model, fixed: &Base, services: Vec<String>) {
        if !services.is_empty() {
            self.updates = hanging_updates(model, fixed, services).0;
            self.forks += 1;
        }
        if !self.updates.is_empty() {
            let (without_fix, _) =
                hanging_updates(model, model.first_base(false), self.updates.iter().cloned().collect());
            self.updates.retain(|name| !without_fix.contains(name));
            self.forks += 1;
        }
    }

    /// Tries each loss and drain on the `fixed` cluster. Returns the services that stay down for lack of a node, and did
    /// not in `baseline`, the cases without a fix.
    fn stranded(&mut self, trials: &Trials<'_>, baseline: &[Case], fixed: &Base) -> SortedSet<String> {
        let model = trials.model;
        let is_of_nodes = |(_, event): &(usize, &Event)| {
            matches!(event.kind, Kind::Loss | Kind::Drain) && !event.lacks_registry && event.is_first_trial()
        };
        let events: Vec<(usize, &Event)> = trials.events.iter().enumerate().filter(is_of_nodes).collect();
        self.forks += events.len();
        let is_lasting = |case: &Case| matches!(case.harm, Harm::Down(Length::UntilRepair | Length::Forever));
        let is_new = |case: &Case| {
            !baseline
                .iter()
                .any(|old| (old.event, &old.service) == (case.event, &case.service) && is_lasting(old))
        };
        let stranded = in_parallel(events, trials.meter, |(index, event)| {
            let outcome = trial::run(model, fixed, event);
            let cases = harm::cases(model, index, event, &outcome).into_iter();
            let without_node =
                cases.filter(|case| matches!(case.evidence.obstacle, Some(Obstacle::NoSuitableNode(_))));
            without_node
                .filter(|case| is_lasting(case) && is_new(case))
                .filter_map(|case| case.service)
                .collect::<Vec<_>>()
        });
        stranded.into_iter().flatten().collect()
    }

    pub(super) fn services(&self) -> impl Iterator<Item = &String> {
        self.updates.iter().chain(self.tasks.difference(&self.updates))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.services().next().is_none()
    }
}

/// True if no placement can leave a task without room, because a fix only adds reservations of CPU and memory, and every node could
/// hold all tasks of the `fixed` cluster twice, as during an update.
fn has_ample_room(model: &Model, fixed: &Cluster, fix: &Fix) -> bool {
    let takes_port = |change: &Change| change.takes_room && model.services[&change.service].has_host_port();
    let Some(store) =
        fixed.store().filter(|_| fix.promoted.is_empty() && !fix.changes.iter().any(takes_port))
    else {
        return false;
    };
    let (mut nano_cpus, mut memory_bytes) = (0_i128, 0_i128);
    for task in store.tasks().filter(|task| task.desired_state <= TaskState::Complete) {
        let Some(reserved) =
            task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref())
        else {
            continue;
        };
        if !reserved.generic.is_empty() {
            return false;
        }
        nano_cpus += 2 * i128::from(reserved.nano_cpus);
        memory_bytes += 2 * i128::from(reserved.memory_bytes);
    }
    fixed.nodes().iter().all(|node| {
        nano_cpus <= node.capacity.nano_cpus.into() && memory_bytes <= node.capacity.memory_bytes.into()
    })
}

/// Updates services on a fork. Returns those whose update does not end for lack of a node, and the run.
pub(super) fn hanging_updates(
    model: &Model,
    base: &Base,
    services: Vec<String>,
) -> (SortedSet<String>, Outcome) {
    let event = Event { services, ..Event::of(Kind::Update) };
    let outcome = trial::run(model, base, &event);
    (event.services.into_iter().filter(|name| outcome.hangs(model, name)).collect(), outcome)
}
