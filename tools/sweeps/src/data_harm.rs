//! Harm to data. It outranks every other harm, and a single run is enough to show it.
use std::borrow::Cow;

use reports::counted;
use reports::phrases::list;
use sim_core::kernel::{SortedMap, SortedSet};

use crate::format::printable;
use crate::metrics::{
    DATA_DAMAGED, DATA_DAMAGED_AT_RANDOM, DATA_HARMED, DATA_HARMED_AT_RANDOM, DATA_HARMS, Metric,
};
use crate::rows::Row;

/// The flags of harm to data that a run has.
fn flags(row: &Row) -> impl Iterator<Item = Metric<'_>> {
    row.figures.keys().map(|key| Metric::from_key(key)).filter(|metric| metric.is_data_harm())
}

/// True if a run has any flag of harm to data.
pub(crate) fn is_in(row: &Row) -> bool {
    flags(row).next().is_some()
}

/// The number of services with damaged data in the run itself, and of those with any harm to it.
pub(crate) fn severity(row: &Row) -> [usize; 2] {
    [DATA_DAMAGED, DATA_HARMED].map(|name| flags(row).filter(|flag| flag.name == name).count())
}

/// The rows, each with flags for the harm in its repetition with random ties: a lucky placement does not make a setting safe.
pub(crate) fn with_random_ties<'a>(rows: &'a [Row], seeded: &[Row]) -> Cow<'a, [Row]> {
    let harmful: SortedMap<_, _> =
        seeded.iter().filter(|row| is_in(row)).map(|row| ((row.seed, &row.parameters), row)).collect();
    let mut marked = Cow::Borrowed(rows);
    for (index, row) in rows.iter().enumerate() {
        let Some(repetition) = harmful.get(&(row.seed, &row.parameters)) else { continue };
        for flag in flags(repetition) {
            let name = if flag.name == DATA_DAMAGED { DATA_DAMAGED_AT_RANDOM } else { DATA_HARMED_AT_RANDOM };
            marked.to_mut()[index].figures.insert(Metric { name, ..flag }.key(), 1.0);
        }
    }
    marked
}

/// A line about the worst harm to the data of each service in the runs of a setting. None if there is no harm.
pub(crate) fn warning(setting: &str, rows: &[&Row]) -> Option<String> {
    let mut told = SortedSet::new();
    let mut clauses = Vec::new();
    for name in DATA_HARMS {
        let mut services = SortedSet::new();
        let mut runs = 0_u64;
        for row in rows {
            let subjects = flags(row).filter(|flag| flag.name == name).filter_map(|flag| flag.subject);
            let mut harmed: Vec<String> = subjects.map(|service| printable(service.name())).collect();
            harmed.retain(|service| !told.contains(service));
            runs += u64::from(!harmed.is_empty());
            services.extend(harmed);
        }
        if runs == 0 {
            continue;
        }
        let harm = match name {
            DATA_DAMAGED | DATA_DAMAGED_AT_RANDOM => "is damaged or destroyed",
            _ => "goes missing",
        };
        let runs = match name {
            DATA_DAMAGED | DATA_HARMED => format!("{runs} of {}", counted(rows.len() as u64, "run")),
            _ => format!("{} with random ties", counted(runs, "run")),
        };
        clauses.push(format!("data of {} {harm} in {runs}", list(services.iter().cloned())));
        told.append(&mut services);
    }
    (!clauses.is_empty()).then(|| format!("With {setting}, {}.\n", clauses.join("; ")))
}
