//! Charts as SVG texts. To add one, write `charts/<name>.rs` and add a line to [`CHARTS`].
//!
//! The colours are those of the page ([`palette`](crate::formats::palette)), and no information is shown by
//! hue alone. Floats are used only here: no number of a chart flows back into a run.
mod canvas;
mod costs;
mod frame;
mod harm;
mod latency;
mod layout;
mod markers;
mod nodes;
mod panel;
mod recoveries;
mod requests;
mod scale;
mod steps;
mod tasks;

use sim_core::Recording;

pub use self::costs::{CostChart, CostCurve, CostPanel};
pub use self::harm::{ErrorBudget, HARM_CHART, harm_chart};
use crate::ScenarioInfo;
use crate::formats::document::Svg;
use crate::wording::locale::Locale;

/// All charts, in the order in which reports write them.
pub const CHARTS: &[ChartKind] = &[tasks::KIND, requests::KIND, latency::KIND, nodes::KIND, recoveries::KIND];

/// A chart.
#[derive(Debug)]
pub struct ChartKind {
    /// Its file name.
    pub file: &'static str,
    /// Its description, in one sentence.
    pub meaning: &'static str,
    /// Its SVG, if there is something to draw.
    draw: fn(&Recording, &ScenarioInfo, Locale) -> Option<Svg>,
}

impl ChartKind {
    /// The chart of a run as SVG; none if it would be empty. Those of latency and nodes need [`Recording::series`].
    #[must_use]
    pub fn draw(&self, recording: &Recording, scenario: &ScenarioInfo) -> Option<String> {
        Some(self.draw_in(recording, scenario, Locale::ENGLISH)?.wide)
    }

    /// Like [`draw`](Self::draw), in a language, and in each layout that it has.
    #[must_use]
    pub fn draw_in(&self, recording: &Recording, scenario: &ScenarioInfo, locale: Locale) -> Option<Svg> {
        (self.draw)(recording, scenario, locale)
    }

    /// Its description in a language.
    #[must_use]
    pub fn meaning_in(&self, locale: Locale) -> String {
        let key = format!("about-chart-{}", self.file.trim_end_matches(".svg"));
        locale.translation(&key, &[]).unwrap_or_else(|| self.meaning.to_owned())
    }
}
