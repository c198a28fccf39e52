//! A scenario in which a round of maintenance has a longer pause.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::ObjectId;
use sim_core::model::setup::Stimulus;

use crate::expect::{ExpectationSubject, When};
use crate::fault_plan::FaultPlan;
use crate::maintenance::{Pause, rounds};
use crate::{Scenario, generated};

/// With another seed or pause, the steps of a round can take so much longer in all.
const MARGIN: SimDuration = SimDuration::from_secs(60);

/// The scenario with a pause for the round with this index. Whatever goes on during the round lasts as much longer as the round can,
/// and whatever follows it comes as much later, so that no host escapes the requests and the expectations. None unless the round has
/// finished as it is.
#[must_use]
pub fn with_pause(scenario: &Scenario, index: usize, pause: SimDuration) -> Option<Scenario> {
    let (round, played) = rounds(&scenario.setup).nth(index)?;
    let (start, end) = (round.at, played.ended?);
    let added = match round.pause {
        Pause::Fixed(earlier) => pause.saturating_sub(earlier),
        Pause::UntilHealed => pause,
    };
    let extra = SimDuration::from_secs(added.times(round.hosts.len() as u64 - 1).as_secs()) + MARGIN;
    let moved = |time: SimTime| if time >= end { time + extra } else { time };
    let stretched = |time: SimTime| if time > start { time + extra } else { time };

    let mut plan = FaultPlan::of(&scenario.setup)?.clone();
    plan.rounds[index].pause = Pause::Fixed(pause);
    for other in &mut plan.rounds {
        other.at = moved(other.at);
    }
    for outage in &mut plan.of_leader {
        outage.at = moved(outage.at);
    }

    let mut changed = scenario.clone();
    let setup = &mut changed.setup;
    generated::replace_plan(setup, plan);
    setup.until += extra;
    for entry in &mut setup.timeline {
        if let Stimulus::Traffic(source) = entry.stimulus
            && let source = &mut setup.traffic[source.index()]
            && entry.at < end
        {
            source.lasts = stretched(entry.at + source.lasts).since(entry.at);
        }
        entry.at = moved(entry.at);
    }

    for expectation in &mut changed.expectations {
        expectation.when = match expectation.when {
            When::At(time) => When::At(moved(time)),
            When::By(time) => When::By(moved(time)),
            When::Between(first, last) => When::Between(moved(first), moved(last)),
            When::Sometimes(first, last) => When::Sometimes(moved(first), moved(last)),
            When::Always(first, last) => When::Always(moved(first), stretched(last)),
            When::Never(first, last) => When::Never(moved(first), stretched(last)),
            When::Over(first, last) => When::Over(moved(first), stretched(last)),
            When::AtEnd => When::AtEnd,
        };
        if let ExpectationSubject::Traffic { over: Some((first, last)), .. } = &mut expectation.subject {
            (*first, *last) = (moved(*first), stretched(*last));
        }
    }
    Some(changed)
}
