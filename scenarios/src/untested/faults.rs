//! Faults, repairs and failure processes that have changed nothing.
//!
//! An entry has had an effect if it has changed any of its targets at any of its times, so `restart: all` may include hosts that run.
use std::mem::discriminant;

use reports::analysis::untested::UntestedKind;
use reports::wording::fault_groups::no_effect;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::image::ImageReference;
use sim_core::model::setup::tagged;
use sim_core::model::{AppliedFault, Fault, NoEffect};

use super::{Finished, images};
use crate::declared::{Gap, Reason};
use crate::fault_plan::{FaultPlan, leader};
use crate::suggest;
use crate::words::{Words, words};

/// What the occurrences of an entry have done, from the least to the most.
#[derive(Clone, Copy, Default)]
enum Outcome<'a> {
    #[default]
    NotApplied,
    /// There was no leader, or no host of the task, at this time.
    NoTarget(SimTime),
    WithoutEffect(&'a AppliedFault),
    Effective,
}

/// The faults of a run that are not attributed to an entry yet, by their times. Each list begins with the last one.
struct Applied<'a>(SortedMap<SimTime, Vec<&'a AppliedFault>>);

impl<'a> Applied<'a> {
    fn of(run: &Finished<'a>) -> Self {
        let mut by_time: SortedMap<SimTime, Vec<&AppliedFault>> = SortedMap::new();
        for fault in run.objects.faults().all().iter().rev().filter(|fault| fault.ends.is_none()) {
            by_time.entry(fault.time).or_default().push(fault);
        }
        Applied(by_time)
    }

    /// Adds one occurrence of an entry to its outcome.
    fn attribute(&mut self, time: SimTime, faults: &[Fault], outcome: &mut Outcome<'a>, run: &Finished<'_>) {
        let is_of_leader = leader::is_target(faults);
        let candidates = self.0.entry(time).or_default();
        for fault in faults {
            // Faults of the leader come after the others of their time.
            let index = match is_of_leader {
                true => {
                    candidates.iter().position(|applied| discriminant(&*applied.kind) == discriminant(fault))
                }
                false => candidates.iter().rposition(|applied| *applied.kind == *fault),
            };
            *outcome = match (index.map(|index| candidates.remove(index)), *outcome) {
                (Some(applied), _) if has_effect(applied, run) => Outcome::Effective,
                (Some(applied), Outcome::NotApplied | Outcome::NoTarget(_)) => {
                    Outcome::WithoutEffect(applied)
                }
                (None, Outcome::NotApplied) if is_of_leader && time <= run.simulation.now() => {
                    Outcome::NoTarget(time)
                }
                (_, unchanged) => unchanged,
            };
        }
    }
}

pub(super) fn gaps(run: &Finished<'_>) -> Vec<Gap> {
    let mut applied = Applied::of(run);
    // By kind, line, and a number that tells the entries of one line apart.
    let mut outcomes: SortedMap<(UntestedKind, usize, usize), Outcome<'_>> = SortedMap::new();
    for entry in run.declared.faults.iter().filter(|entry| entry.expects_effect) {
        let outcome =
            outcomes.entry((UntestedKind::Fault, entry.position.line, entry.position.column)).or_default();
        applied.attribute(entry.time, &entry.faults, outcome, run);
    }
    if let Some(plan) = FaultPlan::of(&run.scenario.setup) {
        for process in &plan.processes {
            let outcome =
                outcomes.entry((UntestedKind::FailureProcess, process.line, process.entry)).or_default();
            for outage in crate::fault_plan::draw_process(process, run.simulation.view().seed(), plan.end) {
                applied.attribute(outage.at, &outage.faults, outcome, run);
            }
        }
    }
    let mut gaps = Vec::new();
    for ((kind, line, _), outcome) in outcomes {
        let reason = match outcome {
            Outcome::NotApplied if kind == UntestedKind::FailureProcess => {
                Reason::new(words!("untested-process"), words!("untested-process.fix"))
            }
            Outcome::NotApplied | Outcome::Effective => continue,
            Outcome::NoTarget(time) if let Some(task) = aimed_task(time, run) => {
                without_effect(words!("untested-no-host", task), words!("untested-no-host.fix"))
            }
            Outcome::NoTarget(_) => {
                without_effect(words!("untested-no-leader"), words!("untested-no-leader.fix"))
            }
            Outcome::WithoutEffect(fault) => reason(fault, run),
        };
        gaps.push(reason.about(kind, "", line));
    }
    gaps
}

fn has_effect(fault: &AppliedFault, run: &Finished<'_>) -> bool {
    let unaffected = run.usage.unaffected.get(&fault.id).map_or(&[][..], Vec::as_slice);
    // A slow disk also slows a manager that starts on it later.
    let is_promoted = |reason: &NoEffect| matches!(reason, NoEffect::NoManager(host) if run.usage.last_manager_start.get(host) > Some(&fault.id));
    let free_disks = run.usage.free_disks.get(&fault.id).copied().unwrap_or(0);
    let has_changed_target =
        unaffected.len() + free_disks < fault.kind.hosts().len().max(1) || unaffected.iter().any(is_promoted);
    has_changed_target && !run.simulation.image_usage().unmet_faults.contains(&fault.id)
}

fn without_effect(reason: Words, fix: Words) -> Reason {
    Reason::new(words!("untested-fault", reason), fix)
}

fn reason(fault: &AppliedFault, run: &Finished<'_>) -> Reason {
    if let Fault::Registry { name, .. } = &*fault.kind {
        return of_registry(name, fault.kind.is_repair(), run);
    }
    if let Fault::Push { image } = &*fault.kind {
        let pushed = tagged(image);
        let fix = match images::similar(&pushed, &run.used_images()) {
            Some(similar) if similar != pushed => words!("untested-did-you-mean", similar),
            Some(_) | None => words!("untested-push.fix"),
        };
        return without_effect(words!("untested-push", image = &**image), fix);
    }
    let Some(unaffected) = run.usage.unaffected.get(&fault.id).and_then(|all| all.first()) else {
        return without_effect(words!("untested-disk-not-full"), words!("untested-fault.repair"));
    };
    let names = run.objects.names();
    let fix = match unaffected {
        NoEffect::EngineRuns(host) => {
            words!("untested-fault.reboot", fault = format!("{{ reboot: {} }}", names.host(*host)))
        }
        NoEffect::NoContainer { .. } => words!("untested-fault.task"),
        NoEffect::NoManager(_) => words!("untested-fault.manager"),
        NoEffect::NotFrozen(_) => words!("untested-fault.repair"),
        NoEffect::SameLink { .. } if fault.kind.is_repair() => words!("untested-fault.repair"),
        NoEffect::SameLink { .. } => words!("untested-fault.link"),
        NoEffect::HasNoPower(_) | NoEffect::EngineDown(_) | NoEffect::Frozen(_) => {
            words!("untested-fault.overlap")
        }
    };
    without_effect(no_effect(unaffected, names, run.locale).into(), fix)
}

fn of_registry(registry: &str, is_repair: bool, run: &Finished<'_>) -> Reason {
    if is_repair {
        return without_effect(words!("untested-registry-well", registry), words!("untested-fault.repair"));
    }
    let used: SortedSet<&str> = run
        .used_images()
        .into_iter()
        .filter_map(ImageReference::parse)
        .map(ImageReference::registry)
        .collect();
    if used.is_empty() || used.contains(registry) {
        return without_effect(
            words!("untested-registry-idle", registry),
            words!("untested-registry-idle.fix"),
        );
    }
    let registries = suggest::listed(&Vec::from_iter(used));
    without_effect(words!("untested-registry", registry), words!("untested-registry.fix", registries))
}

/// The task at whose host a fault of this time aims.
fn aimed_task<'a>(time: SimTime, run: &Finished<'a>) -> Option<&'a str> {
    let mut outages = FaultPlan::of(&run.scenario.setup)?.of_leader.iter();
    outages.find(|outage| outage.at == time)?.task.as_deref()
}
