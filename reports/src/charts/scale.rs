//! The vertical axis of a panel: where a value lies, and which values have a label.
use plotters::coord::ranged1d::Ranged;
use plotters::coord::types::RangedCoordf64;

use super::canvas::number;

/// The most labels of a linear axis.
const LABELS_MAX: usize = 5;

/// A vertical axis.
pub(super) struct Scale {
    low: f64,
    high: f64,
    is_logarithmic: bool,
    /// The values that have a grid line, each with its label.
    pub(super) ticks: Vec<(f64, String)>,
}

impl Scale {
    /// From zero to a little above `max`. Each label ends with `unit`.
    pub(super) fn linear(max: f64, unit: &str) -> Self {
        let high = if max > 0.0 { max * 1.1 } else { 1.1 };
        let values = RangedCoordf64::from(0.0..high).key_points(LABELS_MAX);
        let ticks = values.into_iter().map(|value| (value, number(value.abs()) + unit)).collect();
        Scale { low: 0.0, high, is_logarithmic: false, ticks }
    }

    /// Like [`Self::linear`], with labels only at whole numbers.
    pub(super) fn count(max: f64) -> Self {
        let mut scale = Scale::linear(max.max(1.0), "");
        scale.ticks.retain(|(value, _)| value.fract() == 0.0);
        scale
    }

    /// From 0 % to at least 100 %.
    pub(super) fn percent(max: f64) -> Self {
        Scale::linear(max.max(100.0), " %")
    }

    /// A logarithmic axis of milliseconds, between the powers of ten around `min` and `max`.
    pub(super) fn milliseconds(min: f64, max: f64) -> Self {
        let mut decade = 0.01;
        while decade * 12.0 <= min {
            decade *= 10.0;
        }
        let (low, mut values) = (decade, vec![decade]);
        while decade < max || decade == low {
            decade *= 10.0;
            values.push(decade);
        }
        let label = |value| if value < 1e3 { number(value) + " ms" } else { number(value / 1e3) + " s" };
        let ticks = values.into_iter().map(|value| (value, label(value))).collect();
        Scale { low, high: decade, is_logarithmic: true, ticks }
    }

    /// A row for each name, from the top down. The first one spans the values from 0 to 1.
    pub(super) fn rows(names: &[String]) -> Self {
        let ticks = names.iter().enumerate().map(|(row, name)| (row as f64 + 0.5, name.clone())).collect();
        Scale { low: names.len() as f64, high: 0.0, is_logarithmic: false, ticks }
    }

    /// Where a value lies: 0 is the bottom, and 1 the top.
    pub(super) fn position(&self, value: f64) -> f64 {
        let position = if self.is_logarithmic {
            (value / self.low).log(self.high / self.low)
        } else {
            (value - self.low) / (self.high - self.low)
        };
        position.clamp(0.0, 1.0)
    }
}
