//! The page of a sweep.
use reports::document::{Block, Svg};

use crate::chart::{distribution, heat_map, narrow_distribution};
use crate::summary::Summary;

/// The summary of a sweep and its charts as one HTML file.
#[must_use]
pub fn report_page(summary: &Summary) -> String {
    let mut charts = Vec::new();
    if let Some(wide) = distribution(summary) {
        let meaning = "The most important metric in each combination, over all its runs.".to_owned();
        charts.push(Block::Chart { meaning, svg: Svg { wide, narrow: narrow_distribution(summary) } });
    }
    if let Some(wide) = heat_map(summary) {
        // It has a column for each value, so it scrolls on a phone, as a table would.
        let meaning = "The result for each pair of values.".to_owned();
        charts.push(Block::Chart { meaning, svg: Svg { wide, narrow: None } });
    }
    summary.report(charts).page()
}
