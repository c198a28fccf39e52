//! Measurements that a run only takes on request. None of them changes a hash.
use std::ops::Range;

use super::{Observer, Simulation};
use crate::kernel::{SimDuration, SimTime};
use crate::model::TrafficId;
use crate::traffic::{RequestStats, ServiceLoad};

impl Simulation {
    /// Measures traffic in steps, and calls [`Observer::step_over`] after each.
    pub(crate) fn measure_steps(&mut self, step: SimDuration) {
        self.cluster.traffic.measure_steps(self.effects.now(), step);
        (self.series_step, self.step_end) = (step, self.now() + step);
    }

    /// Tells the observer that the clock is about to move to `time`, which ends one step or more.
    #[cold]
    pub(super) fn end_steps(&mut self, time: SimTime, observer: &mut dyn Observer) {
        if !self.series_step.is_zero() {
            observer.step_over(time, self.view());
            self.step_end = time.rounded_down(self.series_step) + self.series_step;
        }
    }

    /// Measures the latencies of the requests that a source will send in a period, for
    /// [`View::window_latency`](crate::View::window_latency).
    #[doc(hidden)]
    pub fn measure_window(&mut self, source: TrafficId, period: Range<SimTime>) {
        self.cluster.traffic.measure_window(source, period);
    }

    /// From now on, keeps what [`Self::recent_requests`] and [`Self::recent_load`] need.
    #[doc(hidden)]
    pub fn measure_recent(&mut self) {
        self.cluster.traffic.measure_recent(self.effects.now());
    }

    /// The requests of a source that ended in the last whole seconds that cover `span`. `None` unless they are measured.
    #[doc(hidden)]
    #[must_use]
    pub fn recent_requests(&self, source: TrafficId, span: SimDuration) -> Option<RequestStats> {
        let (seconds, period) = self.cluster.traffic.meter()?.recent(self.now(), span)?;
        Some(seconds.requests(source, period.start, period.end))
    }

    /// The load of a service in the last whole seconds that cover `span`. `None` unless it is measured.
    #[doc(hidden)]
    #[must_use]
    pub fn recent_load(&self, service: &str, span: SimDuration) -> Option<ServiceLoad> {
        let (seconds, period) = self.cluster.traffic.meter()?.recent(self.now(), span)?;
        Some(seconds.load(service, period.start, period.end))
    }
}
