//! The table of all runs in the format of Apache Arrow: other programs map it into their memory and use it as it is.
use std::sync::Arc;

use arrow_array::{ArrayRef, BooleanArray, Float64Array, Int64Array, RecordBatch, StringArray};
use arrow_ipc::writer::FileWriter;
use arrow_schema::{ArrowError, Field, Schema};

use crate::rows::{Column, Row, columns};

/// The table of all runs as a file of Arrow's IPC format.
///
/// # Panics
/// Never: everything is written to memory.
#[must_use]
pub fn arrow(rows: &[Row]) -> Vec<u8> {
    written(columns(rows)).expect("all columns have as many rows")
}

fn written(columns: Vec<(String, Column)>) -> Result<Vec<u8>, ArrowError> {
    let array = |column| -> ArrayRef {
        match column {
            Column::Whole(values) => Arc::new(Int64Array::from(values)),
            Column::Text(values) => Arc::new(StringArray::from(values)),
            Column::Flag(values) => Arc::new(BooleanArray::from(values)),
            Column::Number(values) => Arc::new(Float64Array::from(values)),
        }
    };
    let (names, arrays): (Vec<String>, Vec<ArrayRef>) =
        columns.into_iter().map(|(name, column)| (name, array(column))).unzip();
    let fields =
        names.into_iter().zip(&arrays).map(|(name, array)| Field::new(name, array.data_type().clone(), true));
    let schema = Arc::new(Schema::new(fields.collect::<Vec<_>>()));
    let mut writer = FileWriter::try_new(Vec::new(), &schema)?;
    writer.write(&RecordBatch::try_new(schema, arrays)?)?;
    writer.into_inner()
}
