//! Writes the columns of the time series as counters, gauges and a histogram, with a sample at the end of each step.
use std::{io, iter};

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::traffic::LatencyHistogram;

use super::writer::{Family, Writer, seconds};
use crate::formats::data_tables::schema::{Cell, Column, Export, Schema};
use crate::formats::data_tables::steps::{self, Step};

/// The default buckets of Prometheus's client libraries. Every run has them, so that queries can name them.
const DEFAULT_BOUNDS_MILLIS: [u64; 11] = [5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000];

/// Writes the exported columns of a table. The series of a family must be adjacent, so each column takes a pass over the rows.
pub(super) fn write_table<Sample>(
    table: &Schema<Step<Sample>>,
    recording: &Recording,
    writer: &mut Writer<'_>,
) -> io::Result<()> {
    let key = table.columns.iter().find(|column| column.export == Some(Export::Label));
    for column in &table.columns {
        let Some(metric) = column.export.and_then(Export::metric) else { continue };
        let family = Family::new(metric, column.meaning);
        for rows in rows_by_object(table, recording) {
            let labels = key.iter().map(|key| (key.name.as_str(), rows[0].object.to_string())).collect();
            let samples: Vec<_> = rows.iter().map(|row| (row.period.end, column.cell(row))).collect();
            write_column(column, &family, labels, &samples, writer)?;
        }
    }
    Ok(())
}

/// Writes the values that one object has in a column.
fn write_column<'a, Row>(
    column: &'a Column<Row>,
    family: &Family,
    mut labels: Vec<(&'a str, String)>,
    samples: &[(SimTime, Cell)],
    writer: &mut Writer<'_>,
) -> io::Result<()> {
    let has_values = samples.iter().any(|(_, cell)| *cell != Cell::Missing);
    match column.export.filter(|_| has_values) {
        None | Some(Export::Label) => Ok(()),
        Some(Export::Gauge(_)) => writer.series(family, &labels, samples),
        Some(Export::Counter(_)) => writer.series(family, &labels, &running_totals(samples)),
        Some(Export::CounterByCause(_, cause)) => {
            labels.push(("cause", cause.to_owned()));
            writer.series(family, &labels, &running_totals(samples))
        }
        Some(Export::States(_)) => {
            let states: SortedSet<&str> = samples.iter().filter_map(|(_, cell)| text(cell)).collect();
            for state in states {
                let flags =
                    samples.iter().map(|(time, cell)| (*time, Cell::Boolean(text(cell) == Some(state))));
                labels.push((&column.name, state.to_owned()));
                writer.series(family, &labels, &flags.collect::<Vec<_>>())?;
                labels.pop();
            }
            Ok(())
        }
    }
}

/// Writes the latencies of each source as a cumulative histogram.
pub(super) fn write_histogram(recording: &Recording, writer: &mut Writer<'_>) -> io::Result<()> {
    let family =
        Family::histogram("request_latency_ns", "Time from sending to the response, including retries.");
    let bounds = bucket_bounds(recording);
    for rows in rows_by_object(&steps::traffic(), recording) {
        writer.begin(&family)?;
        let names = histogram_series(&family, &rows[0].object, &bounds);
        let mut total = LatencyHistogram::default();
        let mut time = SimTime::ZERO;
        for next in rows.iter().map(Some).chain([None]) {
            for (name, value) in names.iter().zip(histogram_values(&total, &bounds)) {
                writer.sample(name, &value, time, next.map(|row| row.period.end))?;
            }
            if let Some(row) = next {
                total.merge(&row.sample.requests.latency);
                time = row.period.end;
            }
        }
    }
    Ok(())
}

/// The bounds of all sources, so that their buckets can be added up. A bound between two empty buckets changes no quantile.
fn bucket_bounds(recording: &Recording) -> SortedSet<SimDuration> {
    let mut bounds = SortedSet::from(DEFAULT_BOUNDS_MILLIS.map(SimDuration::from_millis));
    for row in (steps::latency().rows)(recording) {
        bounds.insert(row.sample.above);
        bounds.extend(row.sample.up_to);
    }
    bounds.remove(&SimDuration::ZERO);
    bounds
}

/// The series of one histogram: its buckets, its count and its sum.
fn histogram_series(family: &Family, source: &str, bounds: &SortedSet<SimDuration>) -> Vec<String> {
    let traffic = || ("traffic", source.to_owned());
    // The canonical form of a whole bound is `1.0`.
    let finite = bounds.iter().map(|bound| format!("{:?}", bound.as_nanos() as f64 / 1e9));
    let buckets =
        finite.chain(["+Inf".to_owned()]).map(|bound| family.series("_bucket", &[traffic(), ("le", bound)]));
    buckets.chain(["_count", "_sum"].map(|suffix| family.series(suffix, &[traffic()]))).collect()
}

/// A value for each of [`histogram_series`].
fn histogram_values(histogram: &LatencyHistogram, bounds: &SortedSet<SimDuration>) -> Vec<String> {
    let counts = bounds.iter().map(|bound| histogram.count_within(*bound)).chain([histogram.count(); 2]);
    counts.map(|count| count.to_string()).chain([seconds(histogram.sum_nanos())]).collect()
}

/// The rows of each object, in a table with one row for each object and step.
fn rows_by_object<Row>(table: &Schema<Row>, recording: &Recording) -> impl Iterator<Item = Vec<Row>> {
    let steps = recording.series().map_or(0, |series| series.periods().count());
    let mut rows = (table.rows)(recording);
    iter::repeat_with(move || rows.by_ref().take(steps).collect::<Vec<_>>())
        .take_while(|rows| !rows.is_empty())
}

/// The samples of a counter. It starts at zero, so that `increase()` sees the first step.
fn running_totals(samples: &[(SimTime, Cell)]) -> Vec<(SimTime, Cell)> {
    let mut total = 0;
    let mut totals = vec![(SimTime::ZERO, Cell::Integer(0))];
    for (time, cell) in samples {
        if let Cell::Integer(increase) = cell {
            total += increase;
        }
        totals.push((*time, Cell::Integer(total)));
    }
    totals
}

fn text(cell: &Cell) -> Option<&str> {
    if let Cell::Text(text) = cell { Some(text) } else { None }
}
