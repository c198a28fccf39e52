//! `memory` of an image.
use sim_core::model::setup::MemoryUse;

use super::reader::{HERE, Reader};
use crate::error::{Location, Problem};
use crate::file::{MemoryFile, TextOrTable};
use crate::{limits, units};

/// The memory that a program uses: a size, or a table.
pub(super) fn of_image(reader: &mut Reader<'_>, file: &TextOrTable<MemoryFile>) -> MemoryUse {
    let table = match file {
        TextOrTable::Text(text) => {
            return MemoryUse::fixed(reader.given(text, HERE, size).unwrap_or_default());
        }
        TextOrTable::Table(table) => table,
    };
    let MemoryFile { start, grows, up_to, in_child } = &table.value;
    let mut memory = MemoryUse::default();
    memory.initial = reader.given(start, "start", size).unwrap_or_default();
    memory.growth_per_hour = reader.given(grows, "grows", growth).unwrap_or_default();
    memory.ceiling = reader.given(up_to, "up_to", size);
    memory.in_child = reader.given(in_child, "in_child", Reader::boolean) == Some(true);
    let mistake = if start.is_none() && grows.is_none() {
        Some(("the table does not say how much memory is used", "add `start: 200M` or `grows: 10M/m`"))
    } else if up_to.is_some() && grows.is_none() {
        Some(("memory that does not grow has no `up_to`", "add `grows`, such as `grows: 10M/m`"))
    } else if memory.ceiling.is_some_and(|ceiling| ceiling < memory.initial) {
        Some(("`up_to` is less than `start`", "memory only grows: raise `up_to`, or lower `start`"))
    } else {
        None
    };
    if let Some((problem, help)) = mistake {
        reader.fail(reader.place(table.at, HERE), Problem::Contradiction(problem), help);
    }
    memory
}

fn size(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<u64> {
    let bytes = reader.unit(text, at, units::size)?.unsigned_abs();
    limits::PROGRAM_MEMORY.check(bytes).map_err(|exceeded| reader.exceed(at.clone(), exceeded)).ok()
}

/// `10M/s`, as bytes in an hour.
fn growth(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<u64> {
    let (amount, times) = match text.split_once('/').map(|(amount, period)| (amount.trim(), period.trim())) {
        Some((amount, "s")) => (amount, 3_600),
        Some((amount, "m")) => (amount, 60),
        Some((amount, "h")) => (amount, 1),
        Some(_) | None => {
            let help = "write a size per second, minute or hour: `10M/s`, `10M/m` or `10M/h`";
            return reader.invalid(text, at, "growth of memory", help);
        }
    };
    Some(size(reader, amount, at)? * times)
}
