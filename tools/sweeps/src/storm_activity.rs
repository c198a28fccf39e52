//! In how many storms of a batch tasks have run and faults have happened, and what none of them has reached.
use reports::counted;
use storms::activity::Activity;

use crate::rows::Row;

/// Something without which a storm tests little.
struct Situation {
    /// The figure of a row that counts it.
    key: &'static str,
    count: fn(&Activity) -> Option<usize>,
    /// What the storms with it have done.
    reached: &'static str,
    /// The problem and its fix, if no storm has it.
    unreached: &'static str,
}

const SITUATIONS: [Situation; 3] = [
    Situation {
        key: "exercised{event=task-start}",
        count: |activity| Some(activity.task_starts()),
        reached: "ran tasks",
        unreached: "no task ran in any storm. Try more seeds.",
    },
    Situation {
        key: "exercised{event=fault}",
        count: |activity| Some(activity.faults()),
        reached: "had a fault",
        unreached: "no fault took effect in any storm. Try more seeds, or more minutes.",
    },
    Situation {
        key: "exercised{event=zone-outage}",
        count: Activity::zone_outages,
        reached: "lost a zone",
        unreached: "no storm lost a zone. Try more seeds, since some clusters have only one.",
    },
];

/// The figures for the row of a storm.
pub(crate) fn figures(activity: &Activity) -> impl Iterator<Item = (String, f64)> {
    SITUATIONS
        .iter()
        .filter_map(|situation| Some((situation.key.to_owned(), (situation.count)(activity)? as f64)))
}

impl Situation {
    /// The number of storms that have it, and of those that have counted it. The rows of earlier versions have not.
    fn share(&self, rows: &[Row]) -> (u64, u64) {
        let counts = rows.iter().filter_map(|row| row.figures.get(self.key));
        (counts.clone().filter(|count| **count > 0.0).count() as u64, counts.count() as u64)
    }

    fn is_unreached(&self, rows: &[Row]) -> bool {
        matches!(self.share(rows), (0, 1..))
    }
}

/// True if no storm has run a task, had a fault, or lost a zone although it was meant to.
pub(crate) fn is_empty(rows: &[Row]) -> bool {
    SITUATIONS.iter().any(|situation| situation.is_unreached(rows))
}

/// A line with the number of storms that have reached each situation, and one for each that none has.
#[must_use]
pub fn storm_activity(rows: &[Row]) -> String {
    let mut parts = Vec::new();
    let mut untested = String::new();
    for situation in &SITUATIONS {
        let (reached, all) = situation.share(rows);
        if all > 0 {
            let storms =
                if parts.is_empty() { format!(" of {}", counted(all, "storm")) } else { String::new() };
            parts.push(format!("{reached}{storms} {}", situation.reached));
        }
        if situation.is_unreached(rows) {
            untested += &format!("Not tested: {}\n", situation.unreached);
        }
    }
    if parts.is_empty() { String::new() } else { format!("{}.\n{untested}", parts.join(", ")) }
}
