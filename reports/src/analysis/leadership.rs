//! How long a swarm had no leader, and how long it had no quorum with which to elect one.
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::Label;
use sim_core::metrics::conditions::Conditions;
use sim_core::model::obstacle::ObstacleKind;

/// The metric that says how long a fault has left the swarm without a leader.
pub(crate) const TIME_TO_LEAD: &str = "time_to_lead_ns";

/// The times at which nobody managed a swarm.
#[derive(Debug, Default)]
pub struct Leadership {
    /// How often faults have left it without a leader.
    pub(crate) leader_losses: u64,
    /// The sum of the metric `time_to_lead_ns`. A period that has not ended counts up to the end of the run.
    pub without_leader: SimDuration,
    /// The periods in which faults left no majority of the managers running and connected, in order.
    pub quorum_losses: Vec<Range<SimTime>>,
}

impl Leadership {
    /// Measures a run, which need not have kept its facts.
    #[must_use]
    pub fn of(recording: &Recording) -> Self {
        let quorum_losses = Conditions::quorum_losses(&recording.census, recording.ended);
        let mut leadership = Leadership { quorum_losses, ..Leadership::default() };
        let faults = recording.census.faults().all();
        for measurement in recording.measurements.iter().filter(|found| found.kind().name == TIME_TO_LEAD) {
            let until_end = || {
                let fault = faults.iter().find(|fault| measurement.labels.contains(&Label::Fault(fault.id)));
                fault.map(|fault| recording.ended.since(fault.time)).unwrap_or_default()
            };
            leadership.leader_losses += 1;
            leadership.without_leader =
                leadership.without_leader + measurement.value.map_or_else(until_end, SimDuration::from_nanos);
        }
        leadership
    }

    /// The length of all losses of the quorum.
    #[must_use]
    pub fn without_quorum(&self) -> SimDuration {
        self.quorum_losses.iter().fold(SimDuration::ZERO, |sum, loss| sum + loss.end.since(loss.start))
    }
}

/// When the managers last lost their quorum, as the record of obstacles has it.
pub(crate) fn last_quorum_loss(recording: &Recording) -> Option<SimTime> {
    let spells = recording.obstacles().managers().chunk_by(|first, next| {
        first.period.end == next.period.start && first.obstacle.kind() == next.obstacle.kind()
    });
    let mut firsts = spells.map(|spell| &spell[0]);
    firsts.rfind(|first| first.obstacle.kind() == ObstacleKind::NoQuorum).map(|first| first.period.start)
}
