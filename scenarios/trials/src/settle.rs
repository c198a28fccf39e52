//! The loop in which every trial waits.
use scenarios_core::cluster::secs;
use sim_core::kernel::SimDuration;

/// How long a cluster must stay calm before it has settled, besides the time that its programs need.
pub const STABLE_PERIOD: SimDuration = secs(3);

/// A sample of the state of a cluster. A trial takes one each second.
#[derive(Default)]
pub struct Sample {
    /// True if the managers have nothing left to do.
    pub is_idle: bool,
    /// True if nothing is missing that the trial waits for.
    pub is_healthy: bool,
    /// True if the managers have made progress since the previous sample.
    pub has_progress: bool,
    /// How long after the last progress the trial gives up, unless the cluster is healthy.
    pub timeout: SimDuration,
}

/// Why a wait has ended although the cluster is not healthy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsettled {
    /// Nothing more happens.
    Stalled,
    /// The time was up while things were still happening.
    TimedOut,
}

/// Consumes one sample for each second until the cluster is healthy and its managers have been idle for `stable`.
/// Returns how long they have been idle.
///
/// # Errors
/// If the cluster stalls for longer than the timeout of a sample, or the samples end.
pub fn settle(stable: SimDuration, samples: impl Iterator<Item = Sample>) -> Result<SimDuration, Unsettled> {
    let (mut idle_time, mut stalled_time) = (None, SimDuration::ZERO);
    for sample in samples {
        idle_time =
            sample.is_idle.then(|| idle_time.map_or(SimDuration::ZERO, |idle_time| idle_time + secs(1)));
        stalled_time = if sample.has_progress { SimDuration::ZERO } else { stalled_time + secs(1) };
        match idle_time {
            Some(time) if sample.is_healthy && time >= stable => return Ok(time),
            _ if !sample.is_healthy && stalled_time > sample.timeout => return Err(Unsettled::Stalled),
            _ => {}
        }
    }
    Err(Unsettled::TimedOut)
}
