//! The page of a sweep.
use reports::document::Block;

use crate::chart::{distribution, heat_map};
use crate::summary::Summary;

/// The summary of a sweep and its charts as one HTML file.
#[must_use]
pub fn report_page(summary: &Summary) -> String {
    let charts = [
        ("The most important metric in each combination, over all its runs.", distribution(summary)),
        ("The result for each pair of values.", heat_map(summary)),
    ];
    let chart = |(meaning, svg): (&str, Option<String>)| {
        Some(Block::Chart { meaning: meaning.to_owned(), svg: svg? })
    };
    summary.report(charts.into_iter().filter_map(chart).collect()).page()
}
