//! Names of earlier versions, kept at their old paths so that existing programs still compile.
use scenarios::Scenario;

use crate::{Availability, Row, Summary};

/// The old name of [`Availability`].
#[deprecated(note = "renamed to Availability")]
pub type Kept = Availability;

/// The old name of [`Metrics`](crate::Metrics).
#[deprecated(note = "renamed to Metrics")]
pub type Figures = crate::Metrics;

/// The old name of [`MIN_SAMPLES`](crate::MIN_SAMPLES).
#[deprecated(note = "renamed to MIN_SAMPLES")]
pub const FEWEST: usize = crate::MIN_SAMPLES;

/// The old name of [`availability`](crate::availability).
#[deprecated(note = "renamed to availability")]
#[must_use]
pub fn kept(scenario: &Scenario, days: f64) -> Option<Availability> {
    crate::availability(scenario, days)
}

/// The old name of [`compare`](crate::compare).
#[deprecated(note = "renamed to compare")]
#[must_use]
pub fn compared(names: [&str; 2], rows: [&[Row]; 2]) -> String {
    crate::compare(names, rows)
}

impl Summary {
    /// The old name of [`Summary::main_metric`].
    #[deprecated(note = "renamed to main_metric")]
    #[must_use]
    pub fn main_figure(&self) -> Option<String> {
        self.main_metric()
    }
}
