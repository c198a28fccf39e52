//! What a search has learned about steps: how often each kind, on each target, has made a hint true.
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::ObjectId;

use super::kinds::{Move, StepKind};
use super::situations::{HINTS_MAX, Situation, bits};

/// A step gets the credit for what becomes true within this time, unless another step comes first. A node is Down after half of it.
const EFFECT_TIME: SimDuration = SimDuration::from_secs(40);

/// A way to describe the target of a step. What a role does carries over to other moments and clusters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Any,
    Leader,
    /// The host on which a task starts.
    Starting,
    Numbered(usize),
}

impl Role {
    /// The roles of the target of a step in a situation.
    pub(super) fn all(step: Move, situation: &Situation) -> Vec<Role> {
        let mut roles = vec![Role::Any, Role::Numbered(step.target)];
        let hosts =
            [(Role::Leader, situation.cluster.leader), (Role::Starting, situation.cluster.starting_on)];
        for (role, host) in hosts {
            if step.kind.aims_at_host() && host.is_some_and(|host| host.index() == step.target) {
                roles.push(role);
            }
        }
        roles
    }
}

/// How often a step was tried while a hint was false, and how often the hint then became true.
#[derive(Clone, Copy, Debug, Default)]
struct Record {
    tries: u64,
    successes: u64,
}

impl Record {
    fn percent(self) -> u64 {
        // The added try keeps a single lucky run from counting as a certainty.
        100 * self.successes / (self.tries + 1)
    }
}

/// The records of all steps, for each hint.
#[derive(Clone, Debug, Default)]
pub(super) struct Effects(SortedMap<(StepKind, Role), [Record; HINTS_MAX]>);

impl Effects {
    /// Learns from some consecutive steps of a run.
    pub(super) fn learn(&mut self, steps: &[(SimTime, Move)], situations: &[Situation]) {
        for (index, &(at, step)) in steps.iter().enumerate() {
            let (before, after) =
                situations.split_at(situations.partition_point(|next| next.during.start < at));
            let Some(before) = before.last() else { continue };
            let next_step = steps.get(index + 1).map_or(SimTime::FAR_FUTURE, |(at, _)| *at);
            let end = next_step.min(at + EFFECT_TIME);
            let following = after.iter().take_while(|situation| situation.during.start < end);
            let reached = following.fold(0, |hints, situation| hints | situation.hints);

            for role in Role::all(step, before) {
                let records = self.0.entry((step.kind, role)).or_default();
                for hint in bits(!before.hints).take_while(|hint| *hint < HINTS_MAX) {
                    records[hint].tries += 1;
                    records[hint].successes += u64::from(reached & 1 << hint != 0);
                }
            }
        }
    }

    /// The estimated chance in percent that a step in a situation makes a hint true.
    pub(super) fn chance(&self, step: Move, situation: &Situation, hint: usize) -> u64 {
        let records =
            Role::all(step, situation).into_iter().filter_map(|role| self.0.get(&(step.kind, role)));
        records.map(|records| records[hint].percent()).max().unwrap_or(0)
    }

    /// Likewise for the best step whose target exists in a situation.
    pub(super) fn best_chance(&self, situation: &Situation, hint: usize) -> u64 {
        let exists = |role: Role| match role {
            Role::Any => true,
            Role::Leader => situation.cluster.leader.is_some(),
            Role::Starting => situation.cluster.starting_on.is_some(),
            // Its success may have come from another role that it had.
            Role::Numbered(_) => false,
        };
        let records = self.0.iter().filter(|((_, role), _)| exists(*role));
        records.map(|(_, records)| records[hint].percent()).max().unwrap_or(0)
    }
}
