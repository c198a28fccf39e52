//! Selects the columns of times and rates in a load file: those that the scenario states, or else the only ones that fit.
use super::column::{RATE_NAMES, TIME_NAMES, TableError, begins_with};
use super::table::CsvTable;
use super::{times, values};

/// The most columns that an error lists.
const LISTED_MAX: usize = 12;

/// The indices of the columns of times and of rates. `time` and `rate` are the keys `time` and `column` of the scenario.
pub(super) fn select(
    table: &CsvTable,
    time: Option<&str>,
    rate: Option<&str>,
) -> Result<(usize, usize), TableError> {
    let mut time = time.map(|name| find(table, "time", name)).transpose()?;
    let mut rate = rate.map(|name| find(table, "column", name)).transpose()?;
    if time.is_some() && time == rate {
        return Err(TableError::new(None, "`time` and `column` are the same column", &listing(table)));
    }
    let candidates = candidates(table);
    let only = |taken: Option<usize>, fits: &dyn Fn(usize) -> bool| {
        let mut fitting = candidates.iter().copied().filter(|index| Some(*index) != taken && fits(*index));
        fitting.next().filter(|_| fitting.next().is_none())
    };
    if table.has_several_names() {
        time = time.or_else(|| only(rate, &|index| begins_with(table.header.cell(index), &TIME_NAMES)));
        rate = rate.or_else(|| only(time, &|index| begins_with(table.header.cell(index), &RATE_NAMES)));
    }
    time = time.or_else(|| only(rate, &|index| times::is_time(table.data[0].cell(index))));
    match (time, rate, &candidates[..]) {
        (Some(time), Some(rate), _) => Ok((time, rate)),
        (None, None, &[left, right]) => Ok((left, right)),
        (_, _, &[left, right]) if time == Some(left) || rate == Some(right) => Ok((left, right)),
        (_, _, &[left, right]) if time == Some(right) || rate == Some(left) => Ok((right, left)),
        _ => Err(ambiguity(table, time, rate)),
    }
}

/// A column for people: its name, or else its number.
pub(super) fn label(table: &CsvTable, index: usize) -> String {
    match table.header.cell(index) {
        "" => (index + 1).to_string(),
        name => format!("`{name:.60}`"),
    }
}

/// The column that the value of a key means: by its exact name, by its name in any case, or by its number.
fn find(table: &CsvTable, key: &str, name: &str) -> Result<usize, TableError> {
    let columns = 0..table.width();
    let mut found: Vec<usize> = columns.clone().filter(|index| table.header.cell(*index) == name).collect();
    if found.is_empty() {
        found.extend(columns.filter(|index| table.header.cell(*index).eq_ignore_ascii_case(name)));
    }
    let number = name.parse::<usize>().ok().filter(|number| (1..=table.width()).contains(number));
    let problem = match (&found[..], number) {
        ([index], _) => return Ok(*index),
        ([], Some(number)) => return Ok(number - 1),
        ([], None) => format!("there is no column `{name:.60}`"),
        _ => format!("{} columns are called `{name:.60}`", found.len()),
    };
    let help = format!("{}; `{key}` takes a name, or a number from 1 to {}", listing(table), table.width());
    Err(TableError::new(None, &problem, &help))
}

/// The columns that may be meant. Among named columns, one without a name is a row number, unless it has times.
fn candidates(table: &CsvTable) -> Vec<usize> {
    if table.width() == 2 {
        return vec![0, 1];
    }
    let has_names = table.has_several_names();
    let is_candidate = |index: &usize| {
        let cell = table.data[0].cell(*index);
        if has_names {
            !table.header.cell(*index).is_empty() || times::is_time(cell)
        } else {
            !cell.is_empty()
        }
    };
    (0..table.width()).filter(is_candidate).collect()
}

/// The error for a file in which at most one of the two columns is known.
fn ambiguity(table: &CsvTable, time: Option<usize>, rate: Option<usize>) -> TableError {
    let first = &table.data[0];
    let example_time = time.unwrap_or(usize::from(rate == Some(0)));
    let example_rate = (example_time + 1..table.width()).find(|index| values::is_rate(first.cell(*index)));
    let time_key = format!("time: {}", as_value(table, example_time));
    let rate_key =
        format!("column: {}", as_value(table, example_rate.unwrap_or(usize::from(example_time == 0))));
    let (unknown, keys) = match (time, rate) {
        (Some(_), _) => ("column has the rates", rate_key),
        (None, Some(_)) => ("column has the times", time_key),
        (None, None) => ("columns have the times and the rates", format!("{time_key}, {rate_key}")),
    };
    let mut help = listing(table);
    if !table.has_several_names() {
        help += " (a number with a decimal comma needs quotes or the separator `;`)";
    }
    help += "; choose by name or number";
    TableError::new(None, &format!("it is not clear which {unknown}"), &help).solved_by(&keys)
}

/// A column as the value of `time` or `column`: its name if that is short, unique and needs no escapes, or else its number.
fn as_value(table: &CsvTable, index: usize) -> String {
    let name = table.header.cell(index);
    let is_simple =
        (1..=40).contains(&name.len()) && !name.contains(|c: char| c.is_control() || "\"\\$`".contains(c));
    let is_unique = table.header.cells.iter().filter(|other| *other == name).count() == 1;
    if is_simple && is_unique { format!("\"{name}\"") } else { (index + 1).to_string() }
}

fn listing(table: &CsvTable) -> String {
    let mut labels: Vec<String> =
        (0..table.width().min(LISTED_MAX)).map(|index| label(table, index)).collect();
    if table.width() > LISTED_MAX {
        labels.push(format!("{} more", table.width() - LISTED_MAX));
    }
    format!("the columns are {}", reports::phrases::joined(&labels, "and"))
}
