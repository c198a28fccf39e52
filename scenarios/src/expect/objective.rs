//! Service level objectives: conditions on what users got during a period, and not on the state at an instant.
use std::ops::RangeInclusive;

use sim_core::kernel::{Ppm, SimDuration};

use super::RequestCount;

/// Every share, from 0 % to 100 %.
pub(crate) const ANY_SHARE: RangeInclusive<Ppm> = Ppm(0)..=Ppm(1_000_000);
/// Every duration.
pub(crate) const ANY_DURATION: RangeInclusive<SimDuration> =
    SimDuration::ZERO..=SimDuration::from_nanos(u64::MAX);

/// A service level objective with its allowed values. It covers the window of `over`, or else the run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Objective {
    /// For a traffic source: the share of its requests that were answered, or that failed.
    Share(RequestCount, RangeInclusive<Ppm>),
    /// For a traffic source: the share of its requests that were late.
    LateShare(RangeInclusive<Ppm>),
    /// For a traffic source: a percentile of the latency of its answered requests, in tenths of a percent.
    Latency(u16, RangeInclusive<SimDuration>),
    /// For a service: the time without a serving replica.
    Downtime(RangeInclusive<SimDuration>),
    /// For a service or a traffic source: the share of requests that were answered in time. For a service without
    /// requests, the share of uptime.
    Availability(RangeInclusive<Ppm>),
}

impl Objective {
    /// The key in scenario files.
    #[must_use]
    pub fn key(&self) -> &'static str {
        match self {
            Objective::Share(count, _) => count.key(),
            Objective::LateShare(_) => "late",
            Objective::Latency(permille, _) => percentile_key(*permille),
            Objective::Downtime(_) => "downtime",
            Objective::Availability(_) => "availability",
        }
    }

    /// True if a run in which all goes well cannot meet it, as with `failed: { min: 5% }`.
    #[doc(hidden)]
    #[must_use]
    pub fn requires_harm(&self) -> bool {
        match self {
            Objective::Share(RequestCount::Answered, allowed) | Objective::Availability(allowed) => {
                allowed.end() < ANY_SHARE.end()
            }
            Objective::Share(_, allowed) | Objective::LateShare(allowed) => {
                allowed.start() > ANY_SHARE.start()
            }
            Objective::Downtime(allowed) => !allowed.start().is_zero(),
            Objective::Latency(..) => false,
        }
    }
}

/// The key in scenario files of a percentile, which is given in tenths of a percent.
pub(crate) fn percentile_key(permille: u16) -> &'static str {
    match permille {
        500 => "p50",
        900 => "p90",
        950 => "p95",
        990 => "p99",
        999 => "p99.9",
        _ => "max",
    }
}
