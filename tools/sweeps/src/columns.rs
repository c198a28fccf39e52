//! What the columnar file formats have in common.
use crate::rows::Column;

/// For each row of a column, false if its value is null.
pub(crate) fn presence(column: &Column) -> Vec<bool> {
    match column {
        Column::Whole(values) => values.iter().map(Option::is_some).collect(),
        Column::Text(values) => values.iter().map(Option::is_some).collect(),
        Column::Flag(values) => values.iter().map(Option::is_some).collect(),
        Column::Number(values) => values.iter().map(Option::is_some).collect(),
    }
}

/// One bit for each flag, the least significant first.
pub(crate) fn bitmap(flags: &[bool]) -> Vec<u8> {
    flags.chunks(8).map(|byte| byte.iter().rev().fold(0, |bits, flag| bits << 1 | u8::from(*flag))).collect()
}
