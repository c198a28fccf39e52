//! Where the user has written the commands, faults, traffic and services of a run.
use std::fmt;

use sim_core::kernel::SortedMap;
use sim_core::model::FactId;

/// A line of one of the user's files.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// The file, as messages name it.
    pub file: String,
    /// The line, counted from 1.
    pub line: u32,
}

/// `stack.yml:12`
impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

/// A line as it follows the word "line": `7`, or `7 (base.yaml)` if it is in a base of the scenario.
#[must_use]
pub fn line_label(line: usize, base: Option<&str>) -> String {
    base.map_or_else(|| line.to_string(), |base| format!("{line} ({base})"))
}

/// The places of a run. What the user has not written, or not in a file, has none.
#[derive(Clone, Debug, Default)]
pub struct Places {
    /// By the fact of a command, a fault, a repair or a start of traffic.
    pub entries: SortedMap<FactId, Place>,
    /// By the full name of a service.
    pub services: SortedMap<String, Place>,
    /// The expectations that come from a base of the scenario, by the lines that their claims have.
    pub inherited_expectations: SortedMap<usize, Place>,
}

impl Places {
    /// The line in its own file of the expectation whose claim has this line, and that file if it is a base.
    pub(crate) fn of_expectation(&self, line: usize) -> (usize, Option<&str>) {
        let inherited = self.inherited_expectations.get(&line);
        inherited.map_or((line, None), |place| (place.line as usize, Some(&place.file)))
    }

    /// Where the command, fault, repair or start of traffic of a fact is written.
    #[must_use]
    pub fn of_entry(&self, entry: FactId) -> Option<&Place> {
        self.entries.get(&entry)
    }

    /// Where a service was last defined: its `service create`, or its key in a stack file.
    #[must_use]
    pub fn of_service(&self, service: &str) -> Option<&Place> {
        self.services.get(service)
    }
}
