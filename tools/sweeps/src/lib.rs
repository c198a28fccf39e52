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
mod data_harm;
mod end_state;
mod estimates;
mod format;
mod headline;
mod long_runs;
mod loss;
mod metrics;
mod page;
mod parquet;
mod ranking;
mod results;
mod rows;
mod runner;
mod serving;
mod shortfall;
mod sites;
mod size;
mod statistics;
mod storm_activity;
mod storms;
mod summary;
mod survive;
mod sweep;
mod trouble;
mod untested;
mod witness;

#[doc(hidden)]
pub use {
    arrow::arrow,
    assumptions::{assumed_labels, assumptions},
    cells::Varied,
    chart::{distribution, heat_map},
    comparison::{compare, compare_results},
    compat::*,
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

/// What only the other crates of swarm-sim use. Nothing here is promised to programs.
#[doc(hidden)]
pub mod internal {
    pub use crate::assumptions::{assumption_lines, merged_sentences, run_length};
    pub use crate::cells::{Variants, combination_name};
    pub use crate::comparison::results_comparison;
    pub use crate::loss::loss_comparison;
    pub use crate::page::report_page;
    pub use crate::serving::Replicas;
    pub use crate::sites::{long_run_sites, site_sentences};
    pub use crate::size::attempt::Attempt;
    pub use crate::size::causes::Cause;
    pub use crate::size::updates::UpdateEnd;
    pub use crate::storm_activity::storm_activity;
    pub use crate::storms::{storm_coverage, storms_left_untested};
    pub use crate::survive::SurvivalOptions;
    pub use crate::untested::UntestedRuns;
    pub use crate::witness::{WITNESS_MARK, Witnesses};
}
