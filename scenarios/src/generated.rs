//! The entries of a timeline that depend on the seed: those of failure processes, faults of the leader, and the steps of maintenance.
//!
//! A set-up keeps the plan from which they were made, so that a run with another seed can replace them.
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::{Stimulus, TimelineEntry};
use sim_core::model::{CommandId, Fault, HostId, Setup};
use sim_core::{Keep, Simulation};

use crate::Cluster;
use crate::fault_plan::{FaultPlan, Generated, Outage, leader};
use crate::maintenance::{Action, MaintenanceRound, Operator, PlayedRound};
use crate::resolve::selected;

/// What stands in the timeline instead of a fault of the leader, if there is none.
const NO_LEADER: &str = "no manager is the leader now, so the fault of the leader does not happen";

/// True if a set-up has entries that were made for another seed.
pub(crate) fn is_stale(setup: &Setup, seed: u64) -> bool {
    setup.generated.as_ref().is_some_and(|generated| generated.seed != Some(seed))
}

/// Makes the entries of the plan of a set-up for a seed, in place of those that it has.
pub(crate) fn generate(setup: &mut Setup, seed: u64) {
    if let Some(outages) = FaultPlan::of(setup).map(|plan| crate::fault_plan::draw_outages(plan, seed)) {
        generate_from(setup, seed, &outages);
    }
}

/// Takes the faults of the leader and of `host_of` out of a timeline, and returns them with their placeholder, for a swarm that
/// chooses other hosts than the simulated one.
pub fn take_faults_of_leader(setup: &mut Setup, seed: u64) -> Vec<Outage> {
    let outages =
        FaultPlan::of(setup).map(|plan| crate::fault_plan::draw_outages(plan, seed)).unwrap_or_default();
    let (of_leader, others): (Vec<_>, Vec<_>) =
        outages.into_iter().partition(|outage| leader::is_target(&outage.faults));
    generate_from(setup, seed, &others);
    of_leader
}

/// Takes the rounds of maintenance out of a timeline, for a swarm in which their steps take other times.
pub fn take_rounds(setup: &mut Setup) -> Vec<MaintenanceRound> {
    let Some(mut plan) = FaultPlan::of(setup).cloned() else { return Vec::new() };
    let rounds = std::mem::take(&mut plan.rounds);
    replace_plan(setup, plan);
    rounds
}

/// Removes the entries that were made from the plan of a set-up, and gives it another plan.
pub(crate) fn replace_plan(setup: &mut Setup, plan: FaultPlan) {
    if let Some(generated) = setup.generated.clone() {
        remove(setup, &generated.entries);
    }
    plan.store_in(setup);
}

/// Like [`generate`], with these outages instead of those that the plan has for the seed.
pub(crate) fn generate_from(setup: &mut Setup, seed: u64, outages: &[Outage]) {
    let stored = setup.generated.clone();
    let Some(Generated { plan, entries, .. }) = stored.as_deref() else { return };
    remove(setup, entries);
    let (mut of_leader, others): (Vec<_>, Vec<_>) =
        outages.iter().cloned().partition(|outage| leader::is_target(&outage.faults));
    let mut entries = SortedMap::new();
    add(setup, &others, Vec::new(), &mut entries);
    let mut rounds = Vec::new();
    if !of_leader.is_empty() || !plan.rounds.is_empty() {
        let mut probe = setup.clone();
        if let Some(stops) = &mut probe.fast_forward {
            stops.extend(of_leader.iter().map(|outage| outage.at));
            stops.sort_indirect();
        }
        of_leader.retain(|outage| outage.at <= setup.until);
        let steps = follow_run(&mut of_leader, &plan.rounds, &probe, seed);
        rounds = steps.rounds;
        add(setup, &of_leader, Vec::new(), &mut entries);
        add(setup, &steps.reboots, steps.entries, &mut entries);
    }
    let generated = Generated { plan: Arc::clone(plan), seed: Some(seed), entries, rounds };
    setup.generated = Some(Arc::new(generated));
}

/// Plays scripts in a set-up without failure processes. What they do can move the hosts that its faults aim at, and these faults can
/// change what they do, so they are played until the two agree. Each round settles at least one more fault, in order of time.
///
/// `setup_of` gives the set-up that repeats what the scripts have done.
pub(crate) fn with_scripts<T>(
    base: &Setup,
    seed: u64,
    mut play: impl FnMut(Setup) -> T,
    setup_of: fn(&T) -> Setup,
) -> T {
    let Some(plan) = FaultPlan::of(base) else { return play(base.clone()) };
    let aimed_in = |setup: &Setup| {
        let (mut probe, mut outages) = (setup.clone(), plan.of_leader.clone());
        generate_from(&mut probe, seed, &[]);
        follow_run(&mut outages, &[], &probe, seed);
        outages
    };

    let mut outages = aimed_in(base);
    let mut rounds_left = outages.len();
    loop {
        let mut setup = base.clone();
        generate_from(&mut setup, seed, &outages);
        let played = play(setup);
        let now_aimed = aimed_in(&setup_of(&played));
        if now_aimed == outages || rounds_left == 0 {
            return played;
        }
        (outages, rounds_left) = (now_aimed, rounds_left - 1);
    }
}

/// What the rounds of maintenance have done in a run.
#[derive(Default)]
struct MaintenanceSteps {
    /// Their commands and notes.
    entries: Vec<TimelineEntry>,
    reboots: Vec<Outage>,
    rounds: Vec<PlayedRound>,
}

/// Runs a set-up, plays rounds of maintenance in it, and aims each of the outages at the leader of its time. They must be in order of
/// time. One that finds no leader has no faults afterwards.
fn follow_run(
    outages: &mut [Outage],
    rounds: &[MaintenanceRound],
    setup: &Setup,
    seed: u64,
) -> MaintenanceSteps {
    const INSTANT: SimDuration = SimDuration::from_nanos(1);
    let mut cluster = Cluster::around(Simulation::new(Arc::new(setup.clone()), seed), Keep::Nothing);
    cluster.allow_fast_forward();

    let mut outages = outages.iter_mut().peekable();
    let mut operators: Vec<Operator<'_>> = rounds.iter().map(Operator::new).collect();
    let mut next_command = first_free_command(setup);
    let mut steps = MaintenanceSteps::default();
    loop {
        let polls = operators.iter().filter_map(|operator| operator.due).filter(|due| *due <= setup.until);
        let Some(now) = polls.chain(outages.peek().map(|outage| outage.at)).min() else { break };
        let just_before = SimTime::ZERO + now.since(SimTime::ZERO).saturating_sub(INSTANT);
        if just_before > cluster.now() {
            cluster.run_for(just_before.since(cluster.now()));
        }
        let delay = now.since(cluster.now());

        while let Some(outage) = outages.next_if(|outage| outage.at == now) {
            let host = leader::host_in(cluster.simulation(), outage.task.as_deref());
            outage.faults =
                host.map(|host| leader::aimed_at(&outage.faults, host)).unwrap_or_default().into();
            cluster.schedule_faults(delay, outage.faults.to_vec(), outage.lasts);
        }
        for index in 0..operators.len() {
            if operators[index].due != Some(now) {
                continue;
            }
            let busy: Vec<HostId> = operators.iter().filter_map(Operator::busy_host).collect();
            match operators[index].act(&cluster, now, next_command, &busy) {
                Some(Action::Entry(entry)) => {
                    next_command.0 += u32::from(matches!(entry.stimulus, Stimulus::Commands { .. }));
                    cluster.schedule(delay, entry.stimulus.clone());
                    steps.entries.push(entry);
                }
                Some(Action::Reboot(reboot)) => {
                    cluster.schedule_faults(delay, reboot.faults.to_vec(), reboot.lasts);
                    steps.reboots.push(reboot);
                }
                None => {}
            }
        }
    }
    steps.rounds = operators.into_iter().map(|operator| operator.finish(&cluster)).collect();
    steps
}

fn first_free_command(setup: &Setup) -> CommandId {
    let mut free = 0;
    for entry in &setup.timeline {
        if let Stimulus::Commands { commands, .. } = &entry.stimulus {
            free = commands.iter().map(|command| command.id.0 + 1).fold(free, Ord::max);
        }
    }
    CommandId(free)
}

/// Removes these entries from the timeline, wherever they are by now.
fn remove(setup: &mut Setup, entries: &SortedMap<SimTime, Vec<Stimulus>>) {
    let is_listed = |entry: &TimelineEntry| {
        entries.get(&entry.at).is_some_and(|stimuli| stimuli.contains(&entry.stimulus))
    };
    let is_kept = |index: &usize| match &setup.timeline[*index].stimulus {
        Stimulus::Healing { of, .. } => !is_listed(&setup.timeline[*of]),
        Stimulus::Traffic(_) => true,
        Stimulus::Commands { .. } | Stimulus::Fault(_) | Stimulus::Note(_) => {
            !is_listed(&setup.timeline[*index])
        }
    };
    let kept: Vec<usize> = (0..setup.timeline.len()).filter(is_kept).collect();
    setup.timeline = selected(&setup.timeline, &kept);
}

/// Adds the faults and repairs of outages to the timeline, and `others` as they are. Lists all of them in `entries`.
fn add(
    setup: &mut Setup,
    outages: &[Outage],
    others: Vec<TimelineEntry>,
    entries: &mut SortedMap<SimTime, Vec<Stimulus>>,
) {
    let mut timeline = std::mem::take(&mut setup.timeline);
    let written = timeline.len();
    timeline.extend(others);
    let downtimes = Downtimes::of(outages);
    let mut repairs = SortedSet::new();
    for outage in outages {
        if outage.faults.is_empty() {
            let no_container =
                |task| format!("{task} has no container now, so the fault of its host does not happen");
            let note = outage.task.as_ref().map_or_else(|| NO_LEADER.to_owned(), no_container);
            timeline.push(TimelineEntry { at: outage.at, stimulus: Stimulus::Note(note.into()) });
        }
        for fault in outage.faults.iter() {
            let of = timeline.len();
            timeline.push(TimelineEntry { at: outage.at, stimulus: fault.clone().into() });
            let Some(lasts) = outage.lasts else { continue };
            for (at, part) in downtimes.repairs(fault, outage.at + lasts) {
                let end = Stimulus::end_of(of, part.as_ref().unwrap_or(fault));
                repairs.extend(end.as_ref().map(|_| timeline.len()));
                timeline.extend(end.map(|stimulus| TimelineEntry { at, stimulus }));
            }
        }
    }
    for entry in &timeline[written..] {
        entries.entry(entry.at).or_default().push(entry.stimulus.clone());
    }
    // At the same time, repairs come before new faults.
    let mut order: Vec<usize> = (0..timeline.len()).collect();
    order.sort_indirect_by_key(|index| (timeline[*index].at, !repairs.contains(index)));
    setup.timeline = selected(&timeline, &order);
}

/// When each host is down without a break, as beginnings and ends in order.
///
/// A repair starts a host whatever has stopped it. So the repair of a host waits while its zone is down, and the other way round.
struct Downtimes(SortedMap<HostId, Vec<(SimTime, SimTime)>>);

impl Downtimes {
    fn of(outages: &[Outage]) -> Self {
        let mut downtimes: SortedMap<HostId, Vec<(SimTime, SimTime)>> = SortedMap::new();
        for outage in outages {
            let Some(end) = outage.lasts.map(|lasts| outage.at + lasts) else { continue };
            for host in outage.faults.iter().filter(|fault| takes_down(fault)).flat_map(Fault::hosts) {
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
    fn repairs(&self, fault: &Fault, due: SimTime) -> Vec<(SimTime, Option<Fault>)> {
        if !takes_down(fault) {
            return vec![(due, None)];
        }
        let mut hosts_by_end: SortedMap<SimTime, Vec<HostId>> = SortedMap::new();
        for host in fault.hosts() {
            let periods = &self.0[host];
            let (_, end) = periods[periods.partition_point(|(_, end)| *end < due)];
            hosts_by_end.entry(end).or_default().push(*host);
        }
        let part = |hosts| match matches!(fault, Fault::Freeze { .. }) {
            true => Fault::Freeze { hosts },
            false => Fault::Crash { hosts },
        };
        hosts_by_end.into_iter().map(|(end, hosts)| (end, Some(part(hosts)))).collect()
    }
}

/// True if nothing runs on the hosts of a fault until its repair.
fn takes_down(fault: &Fault) -> bool {
    matches!(fault.repair(), Some(Fault::Restart { .. } | Fault::Thaw { .. }))
}
