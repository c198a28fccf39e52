//! The cases that a guide can make from generated ones.
use sim_core::kernel::Stream;
use storms::around::{Moment, Move, Space};

use super::case::{Action, ClusterCase, FIRST_STEP, Step};
use super::{ClusterCases, generate};
use crate::SimTime;

/// The cases within some limits.
pub(super) struct GeneratedSpace<'a>(pub(super) &'a ClusterCases);

impl Space for GeneratedSpace<'_> {
    type Case = ClusterCase;
    type Step = Action;

    fn earliest(&self) -> SimTime {
        FIRST_STEP
    }

    fn steps_max(&self) -> usize {
        *self.0.steps.end() as usize
    }

    fn moves(&self, case: &ClusterCase) -> Vec<(SimTime, Move)> {
        case.timed_actions().map(|(at, action)| (at, action.to_move())).collect()
    }

    fn next_steps(&self, moment: &Moment<'_, ClusterCase>, random: &mut Stream) -> Vec<(Move, Action)> {
        // A case keeps the least number of steps that the user has asked for.
        if moment.kept + 1 < *self.0.steps.start() as usize {
            return Vec::new();
        }
        let actions = generate::all_actions(moment.case, self.0, random);
        actions.into_iter().map(|action| (action.to_move(), action)).collect()
    }

    fn with_step(&self, moment: &Moment<'_, ClusterCase>, action: Action) -> ClusterCase {
        let mut case = moment.case.clone();
        case.steps.truncate(moment.kept);
        let last = case.timed_actions().last().map_or(FIRST_STEP, |(at, _)| at);
        case.steps.push(Step { pause: moment.at.since(last), action });
        case
    }
}
