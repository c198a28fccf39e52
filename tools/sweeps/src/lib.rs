//! Runs a scenario many times, with other seeds and parameters, and says how often things happen.
//!
//! A [`Sweep`] contains everything that its runs depend on, so that any machine can run a shard of them. Its rows are the same
//! on each, and in the same order: by seed, then by the values of the parameters.
mod arrow;
mod assumptions;
mod cells;
mod chart;
mod columns;
mod comparison;
mod compat;
mod end_state;
mod format;
mod loss;
mod metrics;
mod parquet;
mod results;
mod rows;
mod runner;
mod serving;
mod shortfall;
mod size;
mod statistics;
mod storms;
mod summary;
mod survive;
mod sweep;
mod trouble;

pub use arrow::arrow;
pub use assumptions::{assumed_labels, assumptions};
pub use cells::Varied;
pub use chart::{distribution, heat_map};
pub use comparison::{compare, compare_results};
pub use compat::*;
pub use loss::compare_losses;
pub use metrics::Metrics;
pub use parquet::parquet;
pub use results::{CheckedResults, Defect, Results};
pub use rows::{Row, csv};
pub use runner::Runner;
pub use shortfall::{Shortfall, shortfalls};
pub use size::{Availability, Sizing, availability, sizing};
pub use statistics::{MIN_SAMPLES, Share, Spread, difference};
pub use storms::storm_remarks;
pub use summary::{Cell, Summary};
pub use survive::{Survival, Unit};
pub use sweep::{Sweep, SweepError};
