//! The table of all runs as an Arrow IPC file, which other programs map into memory and use without copying.
//!
//! The file has one record batch of flat, nullable columns. That small part of the format is written here, because the
//! Arrow and Parquet crates would add a fifth to the build time. The tests of the Python package read it with pyarrow.
//! The numbers of fields and types are those of `Schema.fbs`, `Message.fbs` and `File.fbs` of the Arrow format.
mod flatbuffer;

use self::flatbuffer::Value::{self, Number, Structs, Table, Tables, Text};
use crate::columns::{bitmap, presence};
use crate::rows::{Column, Row, columns};

const MAGIC: &[u8] = b"ARROW1";
/// Stands before the length of each message.
const CONTINUATION: [u8; 4] = [0xff; 4];
/// `MetadataVersion.V5`.
const VERSION: i64 = 4;
/// The members of the union `MessageHeader`.
const SCHEMA: i64 = 1;
const RECORD_BATCH: i64 = 3;

/// The table of all runs as a file of Arrow's IPC format.
///
/// # Panics
/// If the texts of one column add up to 2 GiB.
#[must_use]
pub fn arrow(rows: &[Row]) -> Vec<u8> {
    let columns = columns(rows);
    let mut batch = Batch::default();
    for (_, column) in &columns {
        batch.add(column);
    }
    let Batch { nodes, buffers, body } = batch;

    let mut file = [MAGIC, &[0, 0]].concat();
    file.extend(message(SCHEMA, schema(&columns), 0));
    let header =
        Table(vec![(0, Number(rows.len() as i64)), (1, Structs(2, nodes)), (2, Structs(2, buffers))]);
    let header = message(RECORD_BATCH, header, body.len());
    let block = [file.len(), header.len(), body.len()].map(|bytes| bytes as i64);
    file.extend(header);
    file.extend(body);
    // A message without content ends the stream.
    file.extend(CONTINUATION);
    file.extend([0; 4]);

    let footer = Table(vec![(0, Number(VERSION)), (1, schema(&columns)), (3, Structs(3, block.to_vec()))]);
    let footer = footer.to_bytes();
    file.extend(&footer);
    file.extend(length(footer.len()));
    file.extend(MAGIC);
    file
}

fn schema(columns: &[(String, Column)]) -> Value {
    let field = |(name, column): &(String, Column)| {
        // The members of the union `Type`: signed `Int`, `FloatingPoint` of double precision, `Utf8` and `Bool`.
        let (kind, parameters) = match column {
            Column::Whole(_) => (2, vec![(0, Number(64)), (1, Number(1))]),
            Column::Number(_) => (3, vec![(0, Number(2))]),
            Column::Text(_) => (5, Vec::new()),
            Column::Flag(_) => (6, Vec::new()),
        };
        let nullable = Number(1);
        let children = Tables(Vec::new());
        Table(vec![
            (0, Text(name.clone())),
            (1, nullable),
            (2, Number(kind)),
            (3, Table(parameters)),
            (5, children),
        ])
    };
    Table(vec![(1, Tables(columns.iter().map(field).collect()))])
}

/// What stands before a body of this many bytes.
fn message(kind: i64, header: Value, body_bytes: usize) -> Vec<u8> {
    let fields = vec![(0, Number(VERSION)), (1, Number(kind)), (2, header), (3, Number(body_bytes as i64))];
    let metadata = Table(fields).to_bytes();
    [&CONTINUATION[..], &length(metadata.len()), &metadata].concat()
}

fn length(bytes: usize) -> [u8; 4] {
    i32::try_from(bytes).expect("a column has less than 2 GiB of text").to_le_bytes()
}

/// A record batch.
#[derive(Default)]
struct Batch {
    /// For each column, the numbers of rows and of nulls.
    nodes: Vec<i64>,
    /// For each buffer, its offset in the body and its length.
    buffers: Vec<i64>,
    body: Vec<u8>,
}

impl Batch {
    fn add(&mut self, column: &Column) {
        let present = presence(column);
        let nulls = present.iter().filter(|is_present| !**is_present).count();
        self.nodes.extend([present.len() as i64, nulls as i64]);
        self.buffer(&bitmap(&present));
        let mut data = Vec::new();
        match column {
            Column::Whole(values) => {
                values.iter().for_each(|value| data.extend(value.unwrap_or_default().to_le_bytes()));
            }
            Column::Number(values) => {
                values.iter().for_each(|value| data.extend(value.unwrap_or_default().to_le_bytes()));
            }
            Column::Flag(values) => {
                data = bitmap(&values.iter().map(|value| *value == Some(true)).collect::<Vec<_>>());
            }
            Column::Text(values) => {
                let mut offsets = length(0).to_vec();
                for text in values {
                    data.extend(text.as_deref().unwrap_or_default().as_bytes());
                    offsets.extend(length(data.len()));
                }
                self.buffer(&offsets);
            }
        }
        self.buffer(&data);
    }

    fn buffer(&mut self, bytes: &[u8]) {
        self.buffers.extend([self.body.len() as i64, bytes.len() as i64]);
        self.body.extend(bytes);
        self.body.resize(self.body.len().next_multiple_of(8), 0);
    }
}
