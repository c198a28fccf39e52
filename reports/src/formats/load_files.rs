//! The lines about load files in the heading of a report.

use std::sync::Arc;

use crate::analysis::load_files::LoadSummary;
use crate::formats::document::Block;
use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;

/// What was read from each load file.
pub(crate) fn load_file_parts(loads: &[Arc<LoadSummary>], locale: Locale) -> Vec<Block> {
    let line = |sentence: String| Block::faint_line(on_one_line(&sentence));
    let mut parts = Vec::new();
    for load in loads {
        let mut details = vec![line(load.columns_sentence(locale))];
        details.extend(load.start_sentence(locale).map(line));
        parts.extend([line(load.curve_sentence(locale)), Block::Nested(details)]);
    }
    parts
}
