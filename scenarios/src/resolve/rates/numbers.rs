//! Numbers in a load file, with a decimal point or comma, thousands separators and exponents.
use super::column::{Column, TableError};

/// The numbers of a column, which all have the same decimal mark.
pub(super) fn read(column: &Column<'_>) -> Result<Vec<f64>, TableError> {
    let mark = decimal_mark(column)?;
    let help = "write a number that is not negative, with the same decimal mark in all rows";
    column.each("a number", help, &|cell| number(cell, mark))
}

/// The value of a cell with either decimal mark. It only serves to tell what kind of cell this is.
pub(super) fn with_any_mark(cell: &str) -> Option<f64> {
    number(cell, '.').or_else(|| number(cell, ','))
}

/// The decimal mark, by the first cell that can be read in only one way.
fn decimal_mark(column: &Column<'_>) -> Result<char, TableError> {
    let mut ambiguous = None;
    for (line, cell) in column.cells.iter().filter(|(_, cell)| cell.contains(['.', ','])) {
        match (number(cell, '.'), number(cell, ',')) {
            (Some(_), None) => return Ok('.'),
            (None, Some(_)) => return Ok(','),
            (Some(one), Some(other)) if one != other && !(column.has_decimal_point && cell.contains('.')) => {
                ambiguous = ambiguous.or(Some((*line, cell)));
            }
            (Some(_), Some(_)) | (None, None) => {}
        }
    }
    let Some((line, cell)) = ambiguous else { return Ok('.') };
    let problem = format!("`{cell:.40}` could have a decimal mark or a thousands separator");
    let help = "save the numbers without thousands separators, or with two decimal places";
    Err(TableError::new(Some(line), &problem, help))
}

/// A number with this decimal mark. The other mark, a space or an apostrophe may separate its thousands, unless it has an exponent.
fn number(cell: &str, mark: char) -> Option<f64> {
    let (mantissa, exponent) = cell.split_at(cell.find(['e', 'E']).unwrap_or(cell.len()));
    let (whole, fraction) = mantissa.split_once(mark).unwrap_or((mantissa, "0"));
    let groups: Vec<&str> = whole.split(['.', ',', ' ', '\u{a0}', '\u{202f}', '\'']).collect();
    let is_grouped = exponent.is_empty()
        && (1..=3).contains(&groups[0].len())
        && !groups[0].starts_with('0')
        && groups[1..].iter().all(|group| group.len() == 3);
    let is_whole = groups.iter().all(|group| group.bytes().all(|byte| byte.is_ascii_digit()));
    if !is_whole || groups.len() > 1 && !is_grouped || mantissa.is_empty() {
        return None;
    }
    format!("{}.{fraction}{exponent}", groups.concat()).parse().ok().filter(|number: &f64| number.is_finite())
}
