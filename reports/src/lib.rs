//! Reports of a run: story, tables, JSON, CSV and charts, all as text.
//!
//! Nothing here accesses files or terminals or knows scenario files: the caller runs the simulation and passes a
//! [`Run`]. Equal runs give equal bytes.
//!
//! There are three layers, and each uses only those before it: `analysis` finds out what happened, `wording` says it in a
//! language, and `formats` lays it out.
pub mod analysis;
pub mod formats;
pub mod progress;
pub mod wording;

#[cfg(test)]
mod tests;

pub use analysis::raft::{RaftHistory, RaftView};
pub use analysis::run::{ExpectationResult, ExpectationStatus, PlacementExplanation, Run, ScenarioInfo};
#[cfg(feature = "charts")]
pub use formats::charts::{CHARTS, ChartKind, CostChart, CostCurve, CostPanel};
pub use formats::csv::{metrics_csv, write_metrics_csv};
pub use formats::json::run_json;
pub use formats::metrics_json::{metrics_json, write_metrics_json};
pub use formats::open_metrics::{open_metrics, write_open_metrics};
pub use formats::page::{PageView, page_json, page_json_in, page_json_value};
pub use formats::perfetto::perfetto_json;
pub use formats::report::{expectation_lines, expectation_lines_in, metrics_table, report, report_in};
pub use formats::timeline::Timeline;
pub use formats::trace::{trace_header, trace_line};
pub use formats::{document, palette, phrases, shell};
pub use wording::locale;
pub use wording::story::{story, story_between, story_between_in, story_in};
pub use wording::text::{Text, Tone};
pub use wording::why::{Answer, UnknownSubject, why, why_in};
pub use {
    analysis::answer::only_reads,
    analysis::check_commands::hosts_of_check,
    analysis::mounts::WritableMount,
    analysis::remedy::Remedy,
    formats::csv::csv_cell,
    wording::plural::{counted, plural},
    wording::proxy_words::{proxy_sentence, why_proxy_exits},
    wording::remarks::data_sentence,
    wording::table::Table,
    wording::text::{char_width, on_one_line, width},
    wording::why::{chain_of_causes, task_name},
};
