//! The table of services, and its worst cells, which a page repeats in large type.
use sim_core::kernel::Ratio;
use sim_core::metrics::history::ReplicaCounts;

use crate::analysis::services::{Healing, ServiceRow};
use crate::analysis::setbacks::LONG_STARTUP;
use crate::formats::document::Figure;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::obstacles::tenths;
use crate::wording::table::Table;
use crate::wording::text::{Tone, on_one_line};

/// The table of services. The columns after the time to heal are only there if they tell something.
pub(crate) fn services_table(rows: &[&ServiceRow], locale: Locale) -> Table {
    let shows_startup = rows.iter().any(|row| row.impact.startup >= LONG_STARTUP);
    let shows_replicas = rows.iter().any(|row| row.lacks_replicas());
    let shows_latency = rows.iter().any(|row| row.latency.is_some());
    let titles = ["column-service", "column-availability", "column-downtime", "column-time-to-heal"];
    let mut header = titles.map(|key| say!(locale, key)).to_vec();
    header.extend(shows_startup.then(|| say!(locale, "column-startup")));
    header.extend(shows_replicas.then(|| say!(locale, "column-serving")));
    if shows_latency {
        header.extend(["p50", "p99"].map(str::to_owned));
    }
    let columns = header.len();
    let mut table = Table::with_header(header).indent(2).align_right(2..columns);
    for row in rows {
        let name = (Tone::Plain, on_one_line(&row.impact.name));
        let mut cells =
            vec![name, row.availability_cell(locale), row.downtime_cell(locale), row.healing_cell(locale)];
        if shows_startup {
            let startup = Some(row.impact.startup).filter(|time| !time.is_zero());
            cells.push(startup.map_or_else(no_value, |time| (Tone::Plain, locale.short_span(time))));
        }
        if shows_replicas {
            let ReplicaCounts { serving, desired, .. } = row.final_replicas();
            cells.push((Tone::Plain, format!("{serving}/{desired}")));
        }
        if shows_latency {
            cells.extend(latency_cells(row, locale));
        }
        table.toned_row(cells);
    }
    table
}

/// The lowest availability, the longest downtime, and the longest time to heal. `services` begins with
/// the least available.
pub(crate) fn key_figures(services: &[&ServiceRow], locale: Locale) -> Vec<Figure> {
    let figure = |column: &str, row: &ServiceRow, value| Figure {
        label: say!(locale, column),
        subject: Some(row.impact.name.clone()),
        value,
    };
    let mut figures = Vec::new();
    if let Some(row) = services.iter().find(|row| row.impact.availability().is_some()) {
        figures.push(figure("column-availability", row, row.availability_cell(locale)));
    }
    let down = services
        .iter()
        .filter(|row| !row.impact.downtime().is_zero())
        .max_by_key(|row| row.impact.downtime());
    if let Some(row) = down {
        figures.push(figure("column-downtime", row, (Tone::Bad, tenths(row.impact.downtime(), locale))));
    }
    let healing =
        services.iter().filter(|row| row.healing != Healing::NotNeeded).max_by_key(|row| row.healing);
    if let Some(row) = healing {
        let value = if let Healing::Took(time) = row.healing {
            (Tone::Plain, tenths(time, locale))
        } else {
            row.healing_cell(locale)
        };
        figures.push(figure("report-longest-healing", row, value));
    }
    figures
}

impl ServiceRow {
    pub(crate) fn availability_cell(&self, locale: Locale) -> (Tone, String) {
        let Some(availability) = self.impact.availability() else { return no_value() };
        let key = if self.has_users() { "overview-of-requests" } else { "overview-of-time" };
        let tone = if availability == Ratio::ONE { Tone::Good } else { Tone::Bad };
        (tone, say!(locale, key, share = availability.percent_text()))
    }

    fn downtime_cell(&self, locale: Locale) -> (Tone, String) {
        let impact = &self.impact;
        let downtime = locale.short_span(impact.downtime());
        if impact.ids.is_empty() && impact.requests().failed < impact.requests().total() {
            // Requests were answered, so the name is an alias of other services.
            no_value()
        } else if impact.ids.is_empty() {
            (Tone::Bad, say!(locale, "overview-never-created"))
        } else if impact.failed_start.is_zero() {
            (if impact.outages.is_empty() { Tone::Plain } else { Tone::Bad }, downtime)
        } else if impact.uptime.is_zero() {
            (Tone::Bad, say!(locale, "overview-never-served"))
        } else {
            (Tone::Bad, say!(locale, "overview-failed-start", downtime))
        }
    }

    fn healing_cell(&self, locale: Locale) -> (Tone, String) {
        match self.healing {
            Healing::NotNeeded => no_value(),
            Healing::Took(time) => (Tone::Plain, locale.short_span(time)),
            Healing::Unfinished => (Tone::Bad, say!(locale, "overview-not-healed")),
        }
    }
}

/// The median and the 99th percentile of the latency of a service's users.
pub(crate) fn latency_cells(row: &ServiceRow, locale: Locale) -> [(Tone, String); 2] {
    row.latency.map_or_else(
        || [no_value(), no_value()],
        |times| times.map(|time| (Tone::Plain, locale.latency(time))),
    )
}

fn no_value() -> (Tone, String) {
    (Tone::Faint, "-".to_owned())
}
