//! The cases that a guide can make around a scenario.
use sim_core::kernel::{SimTime, Stream};

use super::base::Base;
use super::case::Case;
use super::guide::{Moment, Space};
use super::kinds::Move;
use super::step::Step;

impl Space for Base {
    type Case = Case;
    type Step = Step;

    fn earliest(&self) -> SimTime {
        SimTime::from_secs(self.calm)
    }

    fn steps_max(&self) -> usize {
        self.bounds.steps
    }

    fn moves(&self, case: &Case) -> Vec<(SimTime, Move)> {
        case.steps.iter().map(|step| (step.time(), step.to_move())).collect()
    }

    fn next_steps(&self, moment: &Moment<'_, Case>, _random: &mut Stream) -> Vec<(Move, Step)> {
        if self.is_too_late(moment.at) {
            return Vec::new();
        }
        let (second, aim) = (moment.at.since(SimTime::ZERO).as_secs(), moment.situation.aim());
        let mut steps = Vec::new();
        for step in self.targets.steps(&self.bounds, &moment.case.steps[..moment.kept], (second, aim)) {
            let mut step = step.moved_to(moment.at);
            step.aim = aim;
            steps.push((step.to_move(), step));
        }
        steps
    }

    fn with_step(&self, moment: &Moment<'_, Case>, step: Step) -> Case {
        let steps = moment.case.steps[..moment.kept].iter().copied().chain([step]).collect();
        Case { may_fork: true, is_guided: true, ..Case::of(steps) }
    }
}
