//! Exposure: how many replicas of a service a fault or a command took, and what those had in common.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::obstacles::{Gap, GapEnd, Recovery, Trigger, UpdateReaction};
use sim_core::model::{ContainerEvent, Fact, FactId, HostId, ServiceId, ServiceMode, Slot};

/// The start of a container is looked for in at most so many earlier facts, so that a long run stays linear.
const FACTS_MAX: usize = 100_000;

/// The replicas of a service that one trigger took.
#[derive(Clone)]
pub(crate) struct Exposure {
    pub(crate) service: String,
    pub(crate) taker: Taker,
    pub(crate) taken: u64,
    /// The replicas that the service wanted.
    pub(crate) wanted: u64,
    /// Where the replicas were. None for an update, which takes them wherever they are.
    pub(crate) place: Option<CommonPlace>,
    /// The replicas that were missing already.
    pub(crate) earlier: Option<EarlierLoss>,
}

/// What has taken replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Taker {
    Fault,
    Drain,
    Update,
    Rollback,
    /// The managers gave up a node, or it left.
    NodeLoss,
}

/// The narrowest place that all taken replicas shared.
#[derive(Clone)]
pub(crate) enum CommonPlace {
    /// One host, or several that have nothing in common.
    Hosts(SortedSet<HostId>),
    Zone(String),
    /// A label of their nodes, as `key=value`.
    Label(String),
}

/// Replicas that something else had taken, and that did not serve yet.
#[derive(Clone)]
pub(crate) struct EarlierLoss {
    pub(crate) replicas: u64,
    /// The command or fault behind the last of them.
    pub(crate) entry: Option<FactId>,
    /// How long that replica was missing in all. None if it never came back.
    pub(crate) took: Option<SimDuration>,
}

impl Taker {
    /// True if an operator has asked for it.
    pub(crate) fn is_planned(self) -> bool {
        matches!(self, Taker::Drain | Taker::Update | Taker::Rollback)
    }
}

impl Exposure {
    /// The exposure of a replicated service in a recovery. `outage` is when no replica served any more, if that happened.
    pub(crate) fn of(
        recovery: &Recovery,
        outage: Option<SimTime>,
        recording: &Recording,
    ) -> Option<Exposure> {
        let spec = recording.specs.until(&recovery.service, recovery.period.start).next_back()?;
        let ServiceMode::Replicated { replicas: wanted } = spec.mode else { return None };

        // An update takes its replicas in turns, which only matters at a moment at which none is left.
        let moment = if recovery.trigger == Trigger::Replacement { outage? } else { recovery.period.start };
        let taker = match recovery.trigger {
            Trigger::FirstStart | Trigger::Failure => return None,
            Trigger::Fault(_) => Taker::Fault,
            Trigger::Drain(_) => Taker::Drain,
            Trigger::NodeLost(_) | Trigger::Stopped => Taker::NodeLoss,
            Trigger::Replacement => updater_at(moment, recovery.id, recording)?,
        };

        let instant = moment..moment + SimDuration::from_nanos(1);
        let is_own = |gap: &&Gap| has_same_trigger(gap.trigger, recovery.trigger, recording);
        let period = if recovery.trigger == Trigger::Replacement { &instant } else { &recovery.period };
        let own = recording.obstacles().gaps_during(recovery.id, period).filter(is_own);
        let slots: SortedSet<u32> = own.filter_map(|gap| gap.replica).collect();
        if slots.is_empty() || slots.len() as u64 > wanted {
            return None;
        }

        let mut earlier: Vec<&Gap> = recording.obstacles().gaps_during(recovery.id, &instant).collect();
        earlier.retain(|gap| !is_own(gap) && gap.replica.is_some_and(|slot| !slots.contains(&slot)));

        let hosts =
            hosts_before(recovery, &slots, recording).filter(|_| recovery.trigger != Trigger::Replacement);
        Some(Exposure {
            service: recovery.service.clone(),
            taker,
            taken: slots.len() as u64,
            wanted,
            place: hosts.map(|hosts| common_place(hosts, recording)),
            earlier: earlier.last().map(|last| EarlierLoss::of(last, earlier.len() as u64, recording)),
        })
    }
}

impl EarlierLoss {
    fn of(last: &Gap, replicas: u64, recording: &Recording) -> Self {
        let entry = match last.trigger {
            Trigger::Fault(fault) => Some(fault),
            Trigger::Failure => None,
            Trigger::FirstStart
            | Trigger::Drain(_)
            | Trigger::NodeLost(_)
            | Trigger::Replacement
            | Trigger::Stopped => recording.origins.nearest(last.fact),
        };
        let took = (last.end == GapEnd::Healed).then(|| last.period.end.since(last.period.start));
        EarlierLoss { replicas, entry, took }
    }
}

/// Faults at the same time are one trigger.
fn has_same_trigger(first: Trigger, second: Trigger, recording: &Recording) -> bool {
    let time = |fault| recording.census.faults().get(fault).map(|fault| fault.time);
    match (first, second) {
        (Trigger::Fault(first), Trigger::Fault(second)) => time(first) == time(second),
        _ => first == second,
    }
}

/// Whether an update or a rollback was replacing the tasks of a service. None if neither was, as when a label was removed.
fn updater_at(moment: SimTime, service: ServiceId, recording: &Recording) -> Option<Taker> {
    let updates = recording.obstacles().updates(service);
    let update =
        updates.iter().rfind(|update| (update.period.start..=update.period.end).contains(&moment))?;
    let has_turned = update
        .failure
        .is_some_and(|failure| failure.reaction == UpdateReaction::Acted && failure.time <= moment);
    Some(if update.is_manual_rollback || has_turned { Taker::Rollback } else { Taker::Update })
}

/// The hosts on which some replicas had last started before a recovery. None if the run has not kept all those facts.
fn hosts_before(
    recovery: &Recovery,
    slots: &SortedSet<u32>,
    recording: &Recording,
) -> Option<SortedSet<HostId>> {
    let earlier =
        &recording.facts[..recording.facts.partition_point(|record| record.time < recovery.period.start)];
    let mut hosts = SortedMap::new();
    for record in earlier.iter().rev().take(FACTS_MAX) {
        let Fact::Container { task, host, event: ContainerEvent::Started } = record.fact else { continue };
        let Some(task) = recording.census.task(task).filter(|task| task.service == Some(recovery.id)) else {
            continue;
        };

        let Slot(slot) = task.slot;
        if slots.contains(&slot) {
            hosts.entry(slot).or_insert(host);
        }
        if hosts.len() == slots.len() {
            return Some(hosts.into_values().collect());
        }
    }
    None
}

/// A zone or a label only counts if other hosts differ in it.
fn common_place(hosts: SortedSet<HostId>, recording: &Recording) -> CommonPlace {
    let setup = &recording.setup;
    let Some(first) = hosts.first().filter(|_| hosts.len() > 1).map(|host| &setup.hosts[*host]) else {
        return CommonPlace::Hosts(hosts);
    };
    let members = || hosts.iter().map(|host| &setup.hosts[*host]);

    if members().all(|host| host.zone == first.zone)
        && setup.hosts.values().any(|host| host.zone != first.zone)
    {
        let name = recording.census.names().place(sim_core::model::Place::Zone(first.zone));
        return CommonPlace::Zone(name.to_owned());
    }
    for (key, value) in &first.labels {
        let is_shared = members().all(|host| host.labels.get(key) == Some(value));
        if is_shared && setup.hosts.values().any(|host| host.labels.get(key) != Some(value)) {
            return CommonPlace::Label(format!("{key}={value}"));
        }
    }
    CommonPlace::Hosts(hosts)
}
