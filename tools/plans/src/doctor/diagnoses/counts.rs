//! Services with another number of tasks than they want, in a pasted `docker service ls`.
use from_stack::words::{grouped, list};

use crate::doctor::Topic;
use crate::doctor::case::Case;
use crate::doctor::draft::{Advice, Draft, Kind};
use crate::findings::Level;

pub(super) const FEWER: Kind = Kind {
    code: "tasks-missing",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "Not all tasks of {services} run.",
    causes: &[(
        "They are starting, wait for a node, fail, or have done their work. Their list tells which:",
        "docker service ps --no-trunc {service}",
    )],
    advice: Advice::Text(""),
};

pub(super) const MORE: Kind = Kind {
    code: "tasks-surplus",
    topic: Topic::WaitingTasks,
    errors: &[],
    text: "More tasks of {services} are listed than are wanted.",
    causes: &[
        ("Tasks on a node that is Down still count as running.", "docker node ls"),
        ("Old tasks have not stopped yet.", "docker service ps --no-trunc {service}"),
    ],
    advice: Advice::Text(""),
};

/// One row for the services with too few tasks and one for those with too many, unless they have a diagnosis already.
pub(super) fn find(case: &Case<'_>, is_diagnosed: &dyn Fn(&str) -> bool) -> Vec<Draft> {
    let mismatched = case
        .pasted
        .iter()
        .flat_map(|pasted| &pasted.counts)
        .filter(|(name, running, wanted)| running != wanted && !is_diagnosed(name));
    let draft = |(lacks, rows): (bool, Vec<&(String, u64, u64)>)| {
        let names: Vec<String> =
            rows.iter().map(|(name, running, wanted)| format!("{name} ({running}/{wanted})")).collect();
        let mut draft = if lacks { &FEWER } else { &MORE }
            .draft(&vec![("services", list(&names)), ("service", rows[0].0.clone())]);
        draft.row.level = if lacks { Level::Problem } else { Level::Warning };
        draft.row.services = rows.iter().map(|(name, ..)| name.clone()).collect();
        draft
    };
    grouped(mismatched.map(|row| (row.1 < row.2, row))).into_iter().map(draft).collect()
}
