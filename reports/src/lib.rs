//! Reports of a run: story, tables, JSON, CSV and charts, all as text.
//!
//! Nothing here accesses files or terminals or knows scenario files: the caller runs the simulation and passes a
//! [`Run`]. Equal runs give equal bytes. `words` has the wording of the story, `story` selects and groups the facts
//! worth showing.
mod absences;
mod address_shortage;
mod available_nodes;
mod backends;
mod blame;
mod causes;
mod changes;
#[cfg(feature = "charts")]
mod charts;
mod compat;
mod constraint_sets;
mod csv;
mod cycles;
mod data;
mod deadlocks;
#[doc(hidden)]
pub mod document;
mod failure_details;
mod fault_groups;
mod harms;
mod impact;
mod incidents;
mod json;
mod latency_sources;
mod load_files;
pub mod locale;
mod long_run;
mod losses;
mod metrics_json;
mod obstacles;
mod open_metrics;
mod overview;
mod page;
#[doc(hidden)]
pub mod palette;
mod perfetto;
mod periodic;
#[doc(hidden)]
pub mod phrases;
mod placement;
mod plural;
mod proxy_words;
mod raft;
mod remarks;
mod repairs;
mod repeated_calls;
mod run;
mod setbacks;
#[doc(hidden)]
pub mod shell;
mod sites;
mod story;
mod summary;
mod table;
mod tables;
mod text;
mod time;
mod trace;
mod traffic;
mod untested;
mod updates;
mod why;
mod words;

#[cfg(test)]
mod tests;

#[cfg(feature = "charts")]
pub use charts::{CHARTS, ChartKind, CostChart, CostCurve, CostPanel};
pub use compat::*;
pub use csv::{metrics_csv, write_metrics_csv};
pub use json::{run_json, run_json_value, run_json_with};
pub use metrics_json::{metrics_json, write_metrics_json};
pub use open_metrics::{open_metrics, write_open_metrics};
pub use page::{PageView, page_json, page_json_in, page_json_value};
pub use perfetto::perfetto_json;
pub use raft::{RaftHistory, RaftView};
pub use run::{ExpectationResult, ExpectationStatus, PlacementExplanation, Run, ScenarioInfo};
pub use story::{story, story_between, story_between_in, story_in};
pub use summary::{
    expectation_lines, expectation_lines_in, metrics_table, report, report_in, report_with,
    report_with_caveat,
};
pub use text::{Text, Tone};
pub use trace::{extended_trace_line, trace_header, trace_line};
pub use why::{Answer, UnknownSubject, why, why_in};
#[doc(hidden)]
pub use {
    csv::csv_cell,
    losses::{LossCounts, Remedy, WritableMount},
    plural::{counted, plural},
    proxy_words::{proxy_sentence, why_proxy_exits},
    remarks::{check_commands::hosts_of_check, data_sentence},
    table::Table,
    text::{char_width, on_one_line, width},
    why::{chain_of_causes, task_name},
};

/// What only the other crates of the workspace need. It is not a part of the stable API.
#[doc(hidden)]
pub mod internal {
    pub use crate::absences::{AbsenceReason, HostAbsence};
    pub use crate::blame::{counterfactual, series_for_further_runs, wanted_experiments};
    #[cfg(feature = "charts")]
    pub use crate::charts::{ErrorBudget, HARM_CHART, harm_chart};
    pub use crate::constraint_sets::{ConstraintSets, Mismatch};
    pub use crate::data::fates_of_data;
    pub use crate::document::report::{
        Check, Figure, IncidentEntry, Part, RecoveryEntry, Report, Section, Topic, Verdict, is_report_page,
        sections_text,
    };
    pub use crate::fault_groups::no_effect;
    pub use crate::impact::Impact;
    pub use crate::latency_sources::has_latency_history;
    pub use crate::load_files::{LoadSummary, LoadUnit};
    pub use crate::locale::strict::panic_on_broken_messages;
    pub use crate::long_run::hindrance_sentences;
    pub use crate::long_run::sites::{SiteFix, SiteFixes};
    pub use crate::long_run::{IncidentReport, Leadership};
    pub use crate::losses::{depends_on_polls, is_advised};
    pub use crate::obstacles::{
        ObstacleWords, breakdown_json, breakdown_text, obstacle_label, recovery_json,
    };
    pub use crate::open_metrics::{needed_lookback, write_open_metrics_from};
    pub use crate::overview::workload::{JobTimes, Utilization};
    pub use crate::page::{Json, Table, page_data};
    pub use crate::periodic::periodic_services;
    pub use crate::repairs::{ManualRepair, RepairEffect, RepairNote, RepairSubject, RepairVerdict};
    pub use crate::run::is_long_run;
    pub use crate::setbacks::{Setback, SetbackKind, lacks_nodes, token_expiry};
    pub use crate::sites::availability::{SiteCost, SiteImpact, SiteMeter, SiteObstacle};
    pub use crate::sites::{Need, SITES_MAX, Site, SiteList, is_scratch, key_in_stack, must_last};
    pub use crate::summary::{report_beginning, report_end, report_for_page};
    pub use crate::tables::{
        DataTable, TABLES_JSON_HEADER, data_tables, impact_rows_json, series_width, write_tables_json,
    };
    pub use crate::text::{ReportStyle, Screen, wrapped};
    pub use crate::time::{rounded_span, time_as_written};
    pub use crate::traffic::traffic_json;
    pub use crate::untested::{
        UNTESTED_MAX, Untested, UntestedKind, UntestedList, nothing_untested, untested_lines,
        untested_section, untested_topic,
    };
    pub use crate::why::{Problem, ProblemKind};
}
