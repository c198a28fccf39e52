//! The results of a set of recorded cases, as text and as a verdict.
use std::collections::BTreeMap;
use std::fmt;

/// The results of a set of cases.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The results by class of case.
    pub classes: BTreeMap<String, ClassReport>,
}

/// The results of the cases of one class.
#[derive(Clone, Debug, Default)]
pub struct ClassReport {
    /// Number of cases.
    pub cases: usize,
    /// Number of facts that agree.
    pub facts: usize,
    /// Cases that broke a rule.
    pub failed: Vec<CaseReport>,
    /// Cases with an outcome that the recorded runs did not have.
    pub warned: Vec<CaseReport>,
}

/// The differences in one case.
#[derive(Clone, Debug)]
pub struct CaseReport {
    /// Id of the case.
    pub id: String,
    /// The seed of the replay, if ties were broken at random.
    pub seed: Option<u64>,
    /// The first difference.
    pub difference: Difference,
    /// Number of further differences.
    pub further: usize,
}

/// A difference between a recording and its replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The fact that was compared: `placement of web`.
    pub what: String,
    /// A table of the recorded and the simulated values.
    pub details: String,
}

impl CaseReport {
    /// A report of the first difference, if there is one.
    pub(crate) fn first_of(id: &str, seed: Option<u64>, differences: Vec<Difference>) -> Option<Self> {
        let further = differences.len().saturating_sub(1);
        let difference = differences.into_iter().next()?;
        Some(CaseReport { id: id.to_owned(), seed, difference, further })
    }
}

impl ClassReport {
    /// Adds the results of other cases.
    pub(crate) fn add(&mut self, other: ClassReport) {
        let ClassReport { cases, facts, failed, warned } = other;
        self.cases += cases;
        self.facts += facts;
        self.failed.extend(failed);
        self.warned.extend(warned);
    }

    fn row(&self, name: &str) -> Vec<String> {
        let ClassReport { cases, facts, failed, warned } = self;
        let counts = [*cases, cases - failed.len(), failed.len(), warned.len(), *facts];
        std::iter::once(name.to_owned()).chain(counts.map(|count| count.to_string())).collect()
    }
}

impl Report {
    /// Sorts cases by id, because they are replayed in parallel.
    pub(crate) fn sort(&mut self) {
        for class in self.classes.values_mut() {
            class.failed.sort_by(|left, right| left.id.cmp(&right.id));
            class.warned.sort_by(|left, right| left.id.cmp(&right.id));
        }
    }

    /// True if facts were compared and no case broke a rule.
    #[must_use]
    pub fn passed(&self) -> bool {
        let agreed: usize = self.classes.values().map(|class| class.facts).sum();
        agreed > 0 && self.classes.values().all(|class| class.failed.is_empty())
    }

    /// Number of cases with a random outcome that the recorded runs did not have, which proves nothing.
    #[must_use]
    pub fn warnings(&self) -> usize {
        self.classes.values().map(|class| class.warned.len()).sum()
    }

    /// Number of cases.
    #[must_use]
    pub fn cases(&self) -> usize {
        self.classes.values().map(|class| class.cases).sum()
    }
}

/// A line per class, then the first difference of each failed case, then the warnings.
impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let columns = ["class", "cases", "passed", "failed", "warnings", "facts"];
        let mut table = reports::Table::with_header(columns).align_right(1..6);
        let mut total = ClassReport::default();
        for (name, class) in &self.classes {
            table.row(class.row(name));
            total.add(class.clone());
        }
        table.row(total.row("total"));
        write!(f, "{table}")?;
        let failed = self.classes.values().flat_map(|class| &class.failed).map(|case| ("failed", case));
        let warned = self.classes.values().flat_map(|class| &class.warned).map(|case| ("warning", case));
        for (word, case) in failed.chain(warned) {
            writeln!(f, "\n{word}: {case}")?;
        }
        Ok(())
    }
}

impl fmt::Display for CaseReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let CaseReport { id, seed, difference, further } = self;
        write!(f, "{id}")?;
        if let Some(seed) = seed {
            write!(f, " (seed {seed})")?;
        }
        writeln!(f, ": {}", difference.what)?;
        for line in difference.details.lines() {
            writeln!(f, "  {line}")?;
        }
        if *further > 0 {
            writeln!(f, "  and {further} more")?;
        }
        Ok(())
    }
}
