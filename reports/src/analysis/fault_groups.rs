//! Faults as readers see them: the same fault on several hosts, tasks or links at one instant is one event with one
//! name. Traces, JSON and CSV list each fault by itself.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::{AppliedFault, FactId, Fault, Place, SwarmPort};

/// Faults at one instant that differ only in their targets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FaultGroup {
    /// Their facts, in order.
    pub(crate) facts: Vec<FactId>,
    pub(crate) time: SimTime,
    pub(crate) is_repair: bool,
}

/// What the repair of some links has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Healed {
    /// The fault of this time, while others remain in force.
    OneOfSeveral(SimTime),
    Cut,
    Block(SwarmPort),
    Other,
}

impl FaultGroup {
    /// Its faults, in order.
    pub(crate) fn members<'a>(&self, recording: &'a Recording) -> Vec<&'a AppliedFault> {
        self.facts.iter().filter_map(|fact| recording.census.faults().get(*fact)).collect()
    }

    /// What it has ended, if it is the repair of links.
    pub(crate) fn healed(&self, recording: &Recording) -> Option<Healed> {
        let (members, all) = (self.members(recording), recording.census.faults().all());
        let record = members.first()?;
        let Fault::Heal { from, to, .. } = *record.kind else { return None };
        let is_same_link = |earlier: &&AppliedFault| {
            earlier.kind.link().is_some_and(|(near, far, _)| [(near, far), (far, near)].contains(&(from, to)))
        };
        let earlier = &all[..all.partition_point(|earlier| earlier.id < record.id)];
        let ended = earlier.iter().rfind(|earlier| record.ends == Some(earlier.id));
        // The end of a fault with a duration leaves the others in force.
        if let Some(ended) = ended
            && other_fault_remains(&members, earlier, all)
        {
            return Some(Healed::OneOfSeveral(ended.time));
        }
        Some(match ended.or_else(|| earlier.iter().rfind(is_same_link)).map(|earlier| &*earlier.kind) {
            Some(Fault::Cut { .. }) => Healed::Cut,
            Some(Fault::Block { port, .. }) => Healed::Block(*port),
            _ => Healed::Other,
        })
    }
}

/// Finds the group of each fault of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct FaultIndex {
    groups: Vec<FaultGroup>,
    group_of: SortedMap<FactId, usize>,
}

impl FaultIndex {
    pub(crate) fn of(recording: &Recording) -> Self {
        let groups = fault_groups(recording);
        let entries = groups
            .iter()
            .enumerate()
            .flat_map(|(index, group)| group.facts.iter().map(move |fact| (*fact, index)));
        FaultIndex { group_of: entries.collect(), groups }
    }

    /// The group of a fact, if it is a fault.
    pub(crate) fn find(&self, fact: FactId) -> Option<&FaultGroup> {
        self.group_of.get(&fact).map(|index| &self.groups[*index])
    }

    /// The first of the faults that happened together with a fact, which stands for all. Any other fact stands for itself.
    pub(crate) fn first_of_group(&self, fact: FactId) -> FactId {
        self.find(fact).map_or(fact, |group| group.facts[0])
    }

    /// All groups in order.
    pub(crate) fn groups(&self) -> &[FaultGroup] {
        &self.groups
    }

    /// The group of a fault. Panics if the fact is not a fault of this run.
    pub(crate) fn group(&self, fault: FactId) -> &FaultGroup {
        self.find(fault).expect("the recording has all faults")
    }
}

/// All faults of a run in order.
pub(crate) fn fault_groups(recording: &Recording) -> Vec<FaultGroup> {
    let records = recording.census.faults().all();
    let mut groups: Vec<FaultGroup> = Vec::new();
    for simultaneous in records.chunk_by(|first, second| first.time == second.time) {
        let mut kinds: Vec<(Fault, Vec<&AppliedFault>)> = Vec::new();
        for record in simultaneous {
            let kind = record.kind.without_target();
            match kinds.iter_mut().find(|(known, _)| *known == kind) {
                Some((_, members)) => members.push(record),
                None => kinds.push((kind, vec![record])),
            }
        }
        let events = kinds.into_iter().flat_map(|(_, members)| split_by_far_end(members));
        groups.extend(events.map(|members| FaultGroup {
            facts: members.iter().map(|record| record.id).collect(),
            time: members[0].time,
            is_repair: members[0].kind.is_repair(),
        }));
    }
    groups.sort_indirect_by_key(|group| group.facts[0]);
    groups
}

/// Splits faults of links into sets that each connect every place of one side with every place of the other.
fn split_by_far_end(members: Vec<&AppliedFault>) -> Vec<Vec<&AppliedFault>> {
    let mut far_ends = SortedMap::<Place, SortedSet<Place>>::new();
    for (from, to, _) in members.iter().filter_map(|record| record.kind.link()) {
        far_ends.entry(from).or_default().insert(to);
    }
    let mut sets = SortedMap::<Option<&SortedSet<Place>>, Vec<&AppliedFault>>::new();
    for record in members {
        sets.entry(record.kind.link().and_then(|(from, ..)| far_ends.get(&from))).or_default().push(record);
    }
    sets.into_values().collect()
}

/// True if one of the `earlier` faults may still affect the links of some simultaneous `repairs`. A zone is taken to
/// overlap with any place. `all` has the faults of the whole run.
fn other_fault_remains(repairs: &[&AppliedFault], earlier: &[AppliedFault], all: &[AppliedFault]) -> bool {
    let so_far = all.iter().take_while(|fault| fault.time <= repairs[0].time);
    let ended: SortedSet<FactId> = so_far.filter_map(|fault| fault.ends).collect();
    let links = repairs.iter().filter_map(|repair| repair.kind.link());
    let places: Vec<Place> = links.flat_map(|(near, far, _)| [near, far]).collect();
    let is_zone = |place: &Place| matches!(place, Place::Zone(_));
    let may_overlap = |place: &Place| places.contains(place) || is_zone(place) || places.iter().any(is_zone);
    let mut in_force = earlier.iter().filter(|fault| !fault.kind.is_repair() && !ended.contains(&fault.id));
    in_force
        .any(|fault| fault.kind.links().iter().any(|(near, far, _)| may_overlap(near) && may_overlap(far)))
}
