//! How a table is described: its typed columns, their metrics, and where its rows come from.
use std::convert::identity;

use serde::Serialize;
use sim_core::Recording;
use sim_core::kernel::{Ratio, SimDuration, SimTime};

/// The rows of a table, computed one by one.
pub(crate) type Rows<'a, Row> = Box<dyn Iterator<Item = Row> + 'a>;

/// The description of a table.
pub(crate) struct Schema<Row> {
    pub(crate) name: &'static str,
    pub(crate) columns: Vec<Column<Row>>,
    pub(crate) rows: fn(&Recording) -> Rows<'_, Row>,
}

/// The description of a column.
pub(crate) struct Column<Row> {
    pub(crate) name: String,
    pub(crate) meaning: &'static str,
    pub(crate) kind: Kind,
    pub(crate) export: Option<Export>,
    read: Box<dyn Fn(&Row) -> Cell>,
}

/// What a column becomes in OpenMetrics. Metrics are named like those of the engine, with `_ns` and `_total`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Export {
    /// The label of all metrics of its table.
    Label,
    /// A gauge with its values.
    Gauge(&'static str),
    /// A counter with its running total.
    Counter(&'static str),
    /// Like `Counter`, for adjacent columns that share a metric and differ in the label `cause`.
    CounterByCause(&'static str, &'static str),
    /// For each text in the column, a gauge that is 1 while it has that text.
    States(&'static str),
}

impl Export {
    pub(crate) fn metric(self) -> Option<&'static str> {
        match self {
            Export::Label => None,
            Export::Gauge(name)
            | Export::Counter(name)
            | Export::CounterByCause(name, _)
            | Export::States(name) => Some(name),
        }
    }
}

/// The type of a column.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Kind {
    Text,
    Integer,
    Float,
    Boolean,
}

/// One value. Times are integers: nanoseconds.
#[derive(Clone, PartialEq, Serialize)]
#[serde(untagged)]
pub(crate) enum Cell {
    Missing,
    Text(String),
    Integer(u64),
    Float(f64),
    Boolean(bool),
}

impl<Row> Schema<Row> {
    pub(super) fn new(name: &'static str, rows: fn(&Recording) -> Rows<'_, Row>) -> Self {
        Schema { name, columns: Vec::new(), rows }
    }

    /// Adds a column, with the type that `read` returns.
    pub(super) fn column<T: IntoCell>(
        mut self,
        name: &str,
        meaning: &'static str,
        read: impl Fn(&Row) -> T + 'static,
    ) -> Self {
        let read = Box::new(move |row: &Row| read(row).into_cell());
        self.columns.push(Column { name: name.to_owned(), meaning, kind: T::KIND, export: None, read });
        self
    }

    /// Exports the last column to OpenMetrics.
    pub(super) fn export(mut self, export: Export) -> Self {
        self.columns.last_mut().expect("a column was added before").export = Some(export);
        self
    }

    pub(super) fn cells(&self, row: &Row) -> Vec<Cell> {
        self.columns.iter().map(|column| column.cell(row)).collect()
    }
}

impl<Row> Column<Row> {
    pub(crate) fn cell(&self, row: &Row) -> Cell {
        (self.read)(row)
    }
}

/// A type that a column can have.
pub(super) trait IntoCell {
    const KIND: Kind;

    fn into_cell(self) -> Cell;
}

impl<T: IntoCell> IntoCell for Option<T> {
    const KIND: Kind = T::KIND;

    fn into_cell(self) -> Cell {
        self.map_or(Cell::Missing, T::into_cell)
    }
}

macro_rules! into_cell {
    ($($type:ty => $kind:ident($convert:path),)*) => {$(
        impl IntoCell for $type {
            const KIND: Kind = Kind::$kind;

            fn into_cell(self) -> Cell {
                Cell::$kind($convert(self))
            }
        }
    )*};
}

into_cell! {
    String => Text(identity),
    &'static str => Text(String::from),
    u64 => Integer(identity),
    SimTime => Integer(SimTime::as_nanos),
    SimDuration => Integer(SimDuration::as_nanos),
    Ratio => Float(Ratio::to_f64),
    bool => Boolean(identity),
}
