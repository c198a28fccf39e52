//! What was read from the load files of a scenario, in words.
use sim_core::kernel::SimDuration;
use sim_core::kernel::decimal::decimal;
use sim_core::model::setup::rate_curve::RATE_UNIT;

use crate::analysis::load_files::{LoadSummary, LoadUnit};
use crate::say;
use crate::wording::locale::Locale;

impl LoadSummary {
    pub(crate) fn curve_sentence(&self, locale: Locale) -> String {
        let span = nearest_span(self.last.saturating_sub(self.first), locale);
        let min = per_second(self.rate_min);
        let max = per_second(self.rate_max);
        say!(locale, "report-load", file = self.file, count = self.points, span, min, max)
    }

    pub(crate) fn columns_sentence(&self, locale: Locale) -> String {
        let mut unit = match self.unit {
            LoadUnit::Stated(period) => {
                say!(locale, "report-load-stated", period = locale.rounded_span(period))
            }
            LoadUnit::Header(period) => {
                say!(locale, "report-load-header", period = locale.rounded_span(period))
            }
            LoadUnit::Cells => say!(locale, "report-load-cells"),
            LoadUnit::Assumed => say!(locale, "report-load-assumed"),
        };
        if let Some(scale) = self.scale {
            unit = say!(locale, "report-load-scaled", unit, scale = scale.to_string());
        }
        say!(locale, "report-load-columns", times = self.time_column, rates = self.rate_column, unit)
    }

    pub(crate) fn start_sentence(&self, locale: Locale) -> Option<String> {
        match &self.assumed_start {
            Some(time) => Some(say!(locale, "report-load-start", time)),
            None if self.first.is_zero() => None,
            None => Some(say!(locale, "report-load-offset", span = nearest_span(self.first, locale))),
        }
    }
}

/// A span in words. Times that were floating-point numbers can be just below a round value.
fn nearest_span(span: SimDuration, locale: Locale) -> String {
    locale.rounded_span(SimDuration::from_nanos(span.as_nanos() + 500_000))
}

/// A rate as a whole number, or with three significant digits.
fn per_second(rate: u64) -> String {
    let mut step = 1;
    while step < RATE_UNIT && rate / step >= 1_000 {
        step *= 10;
    }
    decimal((rate + step / 2) / step * step, RATE_UNIT.ilog10())
}
