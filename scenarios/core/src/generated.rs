//! The entries of a timeline that depend on the seed: those of failure processes, and faults of the leader.
//!
//! A set-up keeps the plan from which they were made, so that a run with another seed can replace them.
mod distribution;
pub(crate) mod leader;

use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::internal::{FaultKind, end_stimulus, fault_stimulus, secure_extensions};
use sim_core::kernel::{SimDuration, SimTime, Stream};
use sim_core::model::setup::{Stimulus, TimelineEntry, UserData};
use sim_core::model::{HostId, Place, Setup};

pub(crate) use self::distribution::Distribution;
use crate::resolve::selected;

/// What stands in the timeline instead of a fault of the leader, if there is none.
const NO_LEADER: &str = "no manager is the leader now, so the fault of the leader does not happen";

/// The failures of one target.
#[derive(Clone, Debug)]
pub(crate) struct FailureProcess {
    /// The index of its entry under `failures`, which it shares with the other targets of that entry.
    pub(crate) entry: usize,
    /// The line of that entry.
    pub(crate) line: usize,
    /// Its kind and its target, such as `crash: worker-1`.
    pub(crate) label: String,
    /// The name of its random stream. It does not depend on other hosts, so two designs meet the same failures.
    pub(crate) stream: String,
    pub(crate) faults: Arc<[FaultKind]>,
    pub(crate) between: Distribution,
    pub(crate) repair: Option<Distribution>,
}

/// Faults that begin together, and end together.
#[derive(Clone, Debug)]
pub(crate) struct Outage {
    pub(crate) at: SimTime,
    pub(crate) lasts: Option<SimDuration>,
    pub(crate) faults: Arc<[FaultKind]>,
}

/// What the entries are made from.
#[derive(Clone, Debug, Default)]
pub(crate) struct FaultPlan {
    pub(crate) processes: Vec<FailureProcess>,
    /// The faults of the leader that the timeline has.
    pub(crate) of_leader: Vec<Outage>,
    /// No process fails from this time on.
    pub(crate) end: SimTime,
    /// What a run leaves out: indices of entries under `failures`, followed by those of [`FaultPlan::failures`].
    omitted: Vec<usize>,
}

/// What a set-up remembers.
struct Generated {
    plan: Arc<FaultPlan>,
    /// None until the entries are made.
    seed: Option<u64>,
    entries: BTreeMap<SimTime, Vec<Stimulus>>,
}

impl FailureProcess {
    /// Its failures before a time, in order.
    pub(crate) fn outages(&self, seed: u64, end: SimTime) -> impl Iterator<Item = Outage> {
        // With a stream of their own, other times to repair leave the times between failures as they are.
        let mut failures = Stream::named(seed, &format!("failures/{}", self.stream));
        let mut repairs = Stream::named(seed, &format!("repairs/{}", self.stream));
        let mut at = SimTime::ZERO + self.between.draw_first(&mut failures);
        std::iter::from_fn(move || {
            if at >= end {
                return None;
            }
            let lasts = self.repair.map(|repair| repair.draw(&mut repairs));
            let outage = Outage { at, lasts, faults: Arc::clone(&self.faults) };
            at = at + lasts.unwrap_or_default() + self.between.draw(&mut failures);
            Some(outage)
        })
    }
}

impl FaultPlan {
    /// The plan of a set-up, if it has one.
    pub(crate) fn of(setup: &Setup) -> Option<&FaultPlan> {
        setup.extensions().generated.get::<Generated>().map(|generated| &*generated.plan)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.processes.is_empty() && self.of_leader.is_empty()
    }

    /// Stores the plan in a set-up that has none. [`generate`] makes its entries.
    pub(crate) fn store_in(self, setup: &mut Setup) {
        let generated = Generated { plan: Arc::new(self), seed: None, entries: BTreeMap::new() };
        setup.extensions_mut().generated = UserData::new(generated);
    }

    /// The same plan without some entries under `failures`, or some of their failures.
    pub(crate) fn without(&self, omitted: Vec<usize>) -> Self {
        FaultPlan { omitted, ..self.clone() }
    }

    /// The number of entries under `failures`.
    pub(crate) fn entry_count(&self) -> usize {
        self.processes.last().map_or(0, |process| process.entry + 1)
    }

    /// The failures of all processes, in order of time.
    pub(crate) fn failures(&self, seed: u64) -> Vec<(&FailureProcess, Outage)> {
        let mut failures = Vec::new();
        for process in &self.processes {
            failures.extend(process.outages(seed, self.end).map(|outage| (process, outage)));
        }
        failures.sort_by_key(|(_, outage)| outage.at);
        failures
    }

    /// All outages that are not omitted, in order of time.
    fn outages(&self, seed: u64) -> Vec<Outage> {
        let mut outages = self.of_leader.clone();
        for (index, (process, outage)) in (self.entry_count()..).zip(self.failures(seed)) {
            if !self.omitted.contains(&index) && !self.omitted.contains(&process.entry) {
                outages.push(outage);
            }
        }
        outages.sort_by_key(|outage| outage.at);
        outages
    }
}

/// True if a set-up has entries that were made for another seed.
pub(crate) fn is_stale(setup: &Setup, seed: u64) -> bool {
    setup.extensions().generated.get::<Generated>().is_some_and(|generated| generated.seed != Some(seed))
}

/// Makes the entries of the plan of a set-up for a seed, in place of those that it has.
pub(crate) fn generate(setup: &mut Setup, seed: u64) {
    let stored = setup.extensions().generated.clone();
    let Some(Generated { plan, entries, .. }) = stored.get() else { return };
    remove(setup, entries);
    let (mut of_leader, others): (Vec<_>, Vec<_>) =
        plan.outages(seed).into_iter().partition(|outage| leader::is_target(&outage.faults));
    let mut entries = BTreeMap::new();
    add(setup, &others, &mut entries);
    if !of_leader.is_empty() {
        let mut probe = setup.clone();
        if let Some(stops) = &mut probe.extensions_mut().fast_forward {
            stops.extend(of_leader.iter().map(|outage| outage.at));
            stops.sort();
        }
        of_leader.retain(|outage| outage.at <= setup.until);
        leader::aim(&mut of_leader, &probe, seed);
        add(setup, &of_leader, &mut entries);
    }
    let generated = Generated { plan: Arc::clone(plan), seed: Some(seed), entries };
    setup.extensions_mut().generated = UserData::new(generated);
    secure_extensions(setup);
}

/// Removes these entries from the timeline, wherever they are by now.
fn remove(setup: &mut Setup, entries: &BTreeMap<SimTime, Vec<Stimulus>>) {
    let is_listed = |entry: &TimelineEntry| {
        entries.get(&entry.at).is_some_and(|stimuli| stimuli.contains(&entry.stimulus))
    };
    let is_kept = |index: &usize| match &setup.timeline[*index].stimulus {
        Stimulus::Healing { of, .. } => !is_listed(&setup.timeline[*of]),
        Stimulus::Commands { .. } | Stimulus::Traffic(_) => true,
        Stimulus::Fault(_) | Stimulus::Note(_) => !is_listed(&setup.timeline[*index]),
    };
    let kept: Vec<usize> = (0..setup.timeline.len()).filter(is_kept).collect();
    setup.timeline = selected(&setup.timeline, &kept);
}

/// Adds the faults and repairs of outages to the timeline, and lists them in `entries`.
fn add(setup: &mut Setup, outages: &[Outage], entries: &mut BTreeMap<SimTime, Vec<Stimulus>>) {
    let (hosts, zones) = (setup.hosts.clone(), setup.zones.clone());
    let name = |place| match place {
        Place::Host(host) => hosts[host].name.clone(),
        Place::Zone(zone) => zones[zone].clone(),
    };
    let mut timeline = std::mem::take(&mut setup.timeline);
    let (written, extensions) = (timeline.len(), setup.extensions_mut());
    let downtimes = Downtimes::of(outages);
    for outage in outages {
        if outage.faults.is_empty() {
            timeline.push(TimelineEntry { at: outage.at, stimulus: Stimulus::Note(NO_LEADER.into()) });
        }
        for fault in outage.faults.iter() {
            let of = timeline.len();
            let stimulus = fault_stimulus(fault.clone(), extensions, &name);
            timeline.push(TimelineEntry { at: outage.at, stimulus });
            let Some(lasts) = outage.lasts else { continue };
            for (at, part) in downtimes.repairs(fault, outage.at + lasts) {
                let part = part.map(|part| fault_stimulus(part, extensions, &name));
                let end =
                    end_stimulus((of, part.as_ref().unwrap_or(&timeline[of].stimulus)), extensions, &name);
                timeline.extend(end.map(|stimulus| TimelineEntry { at, stimulus }));
            }
        }
    }
    for entry in &timeline[written..] {
        entries.entry(entry.at).or_default().push(entry.stimulus.clone());
    }
    // At the same time, repairs come before new faults.
    let is_repair = |entry: &TimelineEntry| {
        matches!(entry.stimulus, Stimulus::Healing { .. }) || extensions.is_end_of_fault(&entry.stimulus)
    };
    let mut order: Vec<usize> = (0..timeline.len()).collect();
    order.sort_by_key(|index| (timeline[*index].at, !is_repair(&timeline[*index])));
    setup.timeline = selected(&timeline, &order);
}

/// When each host is down without a break, as beginnings and ends in order.
///
/// A repair starts a host whatever has stopped it. So the repair of a host waits while its zone is down, and the other way round.
struct Downtimes(BTreeMap<HostId, Vec<(SimTime, SimTime)>>);

impl Downtimes {
    fn of(outages: &[Outage]) -> Self {
        let mut downtimes: BTreeMap<HostId, Vec<(SimTime, SimTime)>> = BTreeMap::new();
        for outage in outages {
            let Some(end) = outage.lasts.map(|lasts| outage.at + lasts) else { continue };
            for host in outage.faults.iter().filter(|fault| takes_down(fault)).flat_map(FaultKind::hosts) {
                let periods = downtimes.entry(*host).or_default();
                match periods.last_mut().filter(|(_, last_end)| *last_end > outage.at) {
                    Some((_, last_end)) => *last_end = end.max(*last_end),
                    None => periods.push((outage.at, end)),
                }
            }
        }
        Downtimes(downtimes)
    }

    /// When a fault that is due to end at a time is repaired. If its hosts come back at different times, each time has the part
    /// of the fault that ends then.
    fn repairs(&self, fault: &FaultKind, due: SimTime) -> Vec<(SimTime, Option<FaultKind>)> {
        if !takes_down(fault) {
            return vec![(due, None)];
        }
        let mut hosts_by_end: BTreeMap<SimTime, Vec<HostId>> = BTreeMap::new();
        for host in fault.hosts() {
            let periods = &self.0[host];
            let (_, end) = periods[periods.partition_point(|(_, end)| *end < due)];
            hosts_by_end.entry(end).or_default().push(*host);
        }
        let part = |hosts| match matches!(fault, FaultKind::Freeze { .. }) {
            true => FaultKind::Freeze { hosts },
            false => FaultKind::Crash { hosts },
        };
        hosts_by_end.into_iter().map(|(end, hosts)| (end, Some(part(hosts)))).collect()
    }
}

/// True if nothing runs on the hosts of a fault until its repair.
fn takes_down(fault: &FaultKind) -> bool {
    matches!(fault.repair(), Some(FaultKind::Restart { .. } | FaultKind::Thaw { .. }))
}
