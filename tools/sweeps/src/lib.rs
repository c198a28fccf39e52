//! Runs a scenario many times, with other seeds and parameters, and says how often things happen.
//!
//! A [`Sweep`] contains everything that its runs depend on, so that any machine can run a shard of them. Its rows are the same
//! on each, and in the same order: by seed, then by the values of the parameters.
mod arrow;
pub mod assumptions;
pub mod cells;
mod chart;
mod columns;
pub mod comparison;
mod data_harm;
mod end_state;
mod estimates;
mod format;
mod headline;
mod long_runs;
pub mod loss;
mod metrics;
pub mod outages;
pub mod page;
mod parquet;
mod ranking;
mod results;
mod rows;
mod runner;
pub mod serving;
mod shortfall;
pub mod sites;
pub mod size;
mod statistics;
pub mod storm_activity;
pub mod storms;
mod summary;
pub mod survive;
mod sweep;
mod trouble;
pub mod untested;
pub mod witness;

pub use {
    arrow::arrow,
    assumptions::{assumed_labels, assumptions},
    cells::Varied,
    chart::{distribution, heat_map},
    comparison::{compare, compare_results},
    loss::compare_losses,
    metrics::Metrics,
    parquet::parquet,
    results::{CheckedResults, Defect, Results},
    rows::{Row, csv},
    runner::Runner,
    shortfall::{Shortfall, shortfalls},
    size::{Availability, Sizing, availability, sizing},
    statistics::{MIN_SAMPLES, Share, Spread, difference},
    storms::storm_remarks,
    summary::{Cell, Summary},
    survive::{Survival, Unit},
    sweep::{Sweep, SweepError},
};
