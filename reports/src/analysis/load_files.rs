//! What was read from the load files of a scenario.

use sim_core::kernel::SimDuration;

/// How a load file was read.
#[derive(Debug, PartialEq)]
pub struct LoadSummary {
    /// Its path, as the scenario has it.
    pub file: String,
    /// The quoted name or the number of the column of times.
    pub time_column: String,
    /// The quoted name or the number of the column of rates.
    pub rate_column: String,
    /// The unit of its rates.
    pub unit: LoadUnit,
    /// The factor that the scenario states.
    pub scale: Option<f64>,
    /// The number of its points.
    pub points: usize,
    /// The age of the source at the first point.
    pub first: SimDuration,
    /// The age of the source at the last point.
    pub last: SimDuration,
    /// The lowest rate after scaling, in millionths of a request per second.
    pub rate_min: u64,
    /// The highest rate, in the same unit.
    pub rate_max: u64,
    /// The time of day at which the source is assumed to start, if that is not midnight.
    pub assumed_start: Option<String>,
}

/// The period in which the numbers of a load file count requests, and how it is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoadUnit {
    /// The scenario states it.
    Stated(SimDuration),
    /// The header has it.
    Header(SimDuration),
    /// Each cell has its own.
    Cells,
    /// Nothing says what it is, so it is one second.
    Assumed,
}
