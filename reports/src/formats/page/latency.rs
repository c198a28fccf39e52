//! The latency of a traffic source over time.
use sim_core::metrics::impact::SlowPeriod;
use sim_core::metrics::time_series::TimeSeries;
use sim_core::model::TrafficId;

use super::json::{Json, Table, object};
use super::rows::time;
use crate::Run;
use crate::analysis::latency_sources::latency_sources;

/// A source whose latency the page shows.
pub(super) struct SourceLatency<'a> {
    series: TimeSeries<'a>,
    pub(super) source: TrafficId,
    slow_periods: Vec<SlowPeriod>,
}

impl<'a> SourceLatency<'a> {
    /// All such sources. A run without time series has none.
    pub(super) fn all(run: &Run<'a>) -> Vec<Self> {
        let Some(series) = run.recording.series() else { return Vec::new() };
        let sources = latency_sources(run.recording).into_iter();
        sources
            .map(|source| SourceLatency { series, source, slow_periods: series.slow_periods(source) })
            .collect()
    }

    /// `steps` has the start and p50, p90 and p99 of the requests sent from then on, or only the start if none was answered.
    /// `slow` has the start and end of each slow period.
    pub(super) fn json(&self) -> Json {
        let (mut steps, mut previous) = (Table::default(), [None; 3]);
        for (period, sample) in self.series.periods().zip(self.series.traffic(self.source)) {
            let percentiles = [50, 90, 99].map(|percent| sample.latency.percentile(percent));
            if percentiles != previous {
                let mut row = vec![time(period.start)];
                row.extend(
                    percentiles.iter().flatten().map(|latency| (latency.as_nanos() / 1_000).cast_signed()),
                );
                steps.push_numbers(&row);
                previous = percentiles;
            }
        }
        let slow = self.slow_periods.iter().map(|slow| [time(slow.period.start), time(slow.period.end)]);
        object! { "steps": steps, "slow": Table::of_numbers(slow) }
    }
}
