//! The table of all runs as a Parquet file.
//!
//! The file has one row group of flat, optional columns in plain encoding, without compression. That small part of the
//! format is written here, for the same reason as in [`crate::arrow`]. The numbers of fields and of enum members are those
//! of `parquet.thrift`.
mod thrift;

use std::ops::Range;

use self::thrift::Value::{self, I32, I64, List, Struct, Text};
use crate::columns::{bitmap, presence};
use crate::rows::{Column, Row, columns};

const MAGIC: &[u8] = b"PAR1";
/// Rows in a data page.
const PAGE_ROWS: usize = 1024;
/// Members of `Encoding`.
const PLAIN: i32 = 0;
const RLE: i32 = 3;

/// The table of all runs in the format of Apache Parquet.
///
/// # Panics
/// If 1 024 texts of one column add up to 2 GiB.
#[must_use]
pub fn parquet(rows: &[Row]) -> Vec<u8> {
    let columns = columns(rows);
    let row_count = rows.len() as i64;
    let mut file = MAGIC.to_vec();
    let mut schema = vec![Struct(vec![(4, Text("runs".to_owned())), (5, I32(size(columns.len())))])];
    let mut chunks = Vec::new();
    for (name, column) in &columns {
        let start = file.len();
        let present = presence(column);
        for first in (0..rows.len()).step_by(PAGE_ROWS) {
            file.extend(page(column, &present, first..rows.len().min(first + PAGE_ROWS)));
        }
        let bytes = (file.len() - start) as i64;
        let uncompressed = I32(0);
        let metadata = vec![
            (1, physical_type(column)),
            (2, List(vec![I32(PLAIN), I32(RLE)])),
            (3, List(vec![Text(name.clone())])),
            (4, uncompressed),
            (5, I64(row_count)),
            (6, I64(bytes)),
            (7, I64(bytes)),
            (9, I64(start as i64)),
        ];
        chunks.push(Struct(vec![(2, I64(0)), (3, Struct(metadata))]));
        schema.push(schema_element(name, column));
    }
    let bytes = (file.len() - MAGIC.len()) as i64;
    let group = Struct(vec![(1, List(chunks)), (2, I64(bytes)), (3, I64(row_count))]);
    let groups = if rows.is_empty() { Vec::new() } else { vec![group] };
    let version = I32(1);
    let created_by = Text("swarm-sim".to_owned());
    let footer =
        vec![(1, version), (2, List(schema)), (3, I64(row_count)), (4, List(groups)), (6, created_by)];
    let footer = Struct(footer).to_bytes();
    file.extend(&footer);
    file.extend(size(footer.len()).to_le_bytes());
    file.extend(MAGIC);
    file
}

/// `BOOLEAN`, `INT64`, `DOUBLE` or `BYTE_ARRAY`.
fn physical_type(column: &Column) -> Value {
    I32(match column {
        Column::Flag(_) => 0,
        Column::Whole(_) => 2,
        Column::Number(_) => 5,
        Column::Text(_) => 6,
    })
}

fn schema_element(name: &str, column: &Column) -> Value {
    let optional = I32(1);
    let mut fields = vec![(1, physical_type(column)), (3, optional), (4, Text(name.to_owned()))];
    if let Column::Text(_) = column {
        let (utf8, string) = (I32(0), Struct(vec![(1, Struct(Vec::new()))]));
        fields.extend([(6, utf8), (10, string)]);
    }
    Struct(fields)
}

/// A data page with its header: the definition levels of some rows, then their values without the nulls.
fn page(column: &Column, present: &[bool], rows: Range<usize>) -> Vec<u8> {
    let count = size(rows.len());
    // One bit-packed run.
    let bits = bitmap(&present[rows.clone()]);
    let mut levels = Vec::new();
    thrift::varint(&mut levels, (bits.len() as u64) << 1 | 1);
    levels.extend(bits);

    let mut data = size(levels.len()).to_le_bytes().to_vec();
    data.extend(levels);
    match column {
        Column::Whole(values) => {
            values[rows].iter().flatten().for_each(|value| data.extend(value.to_le_bytes()))
        }
        Column::Number(values) => {
            values[rows].iter().flatten().for_each(|value| data.extend(value.to_le_bytes()))
        }
        Column::Flag(values) => {
            data.extend(bitmap(&values[rows].iter().flatten().copied().collect::<Vec<_>>()))
        }
        Column::Text(values) => {
            for text in values[rows].iter().flatten() {
                data.extend(size(text.len()).to_le_bytes());
                data.extend(text.as_bytes());
            }
        }
    }
    let data_page = I32(0);
    let bytes = size(data.len());
    let encodings = Struct(vec![(1, I32(count)), (2, I32(PLAIN)), (3, I32(RLE)), (4, I32(RLE))]);
    let mut page = Struct(vec![(1, data_page), (2, I32(bytes)), (3, I32(bytes)), (5, encodings)]).to_bytes();
    page.extend(data);
    page
}

fn size(size: usize) -> i32 {
    i32::try_from(size).expect("a page has less than 2 GiB")
}
