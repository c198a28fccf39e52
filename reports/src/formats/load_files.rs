//! The lines about load files in the heading of a report.

use std::sync::Arc;

use crate::analysis::load_files::LoadSummary;
use crate::formats::document::report::Part;
use crate::wording::locale::Locale;
use crate::wording::text::on_one_line;

/// What was read from each load file.
pub(crate) fn load_file_parts(loads: &[Arc<LoadSummary>], locale: Locale) -> Vec<Part> {
    let line = |sentence: String| Part::faint(on_one_line(&sentence));
    let mut parts = Vec::new();
    for load in loads {
        let mut details = vec![line(load.columns_sentence(locale))];
        details.extend(load.start_sentence(locale).map(line));
        parts.extend([line(load.curve_sentence(locale)), Part::Nested(details)]);
    }
    parts
}
