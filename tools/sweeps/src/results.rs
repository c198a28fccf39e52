//! Files of results: JSON Lines in which each row names its sweep and program, and ends with a checksum.
use std::fmt;
use std::ops::Range;

use reports::analysis::lasting::LastingHarm;
use reports::analysis::untested::Untested;
use reports::analysis::verdict_notes::Gates;
use reports::formats::json::harm_json;
use serde::Deserialize;
use serde_json::{Value, json};
use sim_core::kernel::Digest;

use crate::format::printable;
use crate::rows::Row;
use crate::untested::UntestedRuns;

/// The version of the program that writes results.
pub(crate) const PROGRAM: &str = env!("CARGO_PKG_VERSION");
/// The version whose rows name neither sweep nor program.
const FIRST_PROGRAM: &str = "0.1.0";

/// The results of consecutive seeds.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Results {
    /// A row for each run: by seed, then by combination.
    pub rows: Vec<Row>,
    /// The rows of the seeds that were run a second time, with ties broken at random.
    pub seeded_ties: Vec<Row>,
    /// Both as the lines of `runs.jsonl`.
    pub text: String,
    /// What the runs of `rows` have not tested.
    pub untested: UntestedRuns,
    /// For each of `rows`, the clauses about its lasting harm that no expectation names.
    pub unexpected_harm: Vec<Vec<String>>,
}

/// What stands beside the verdict of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct RowNotes {
    pub(crate) untested: Vec<Untested>,
    pub(crate) unexpected: Vec<LastingHarm>,
}

/// What a line has besides its row.
#[derive(Deserialize)]
struct Stamp {
    #[serde(default)]
    untested: Vec<Value>,
    #[serde(default)]
    unexpected_harm: Vec<Value>,
    seeded_ties: Option<Row>,
    sweep: Option<String>,
    program: Option<String>,
    checksum: Option<String>,
}

impl Results {
    /// `notes` and `seeded_ties` are empty, or have an item for each of `rows`.
    pub(crate) fn of_seed(digest: &str, rows: &[Row], notes: &[RowNotes], seeded_ties: &[Row]) -> Self {
        let mut results = Results::default();
        for (index, row) in rows.iter().enumerate() {
            let mut line = row.json();
            line.truncate(line.len() - "}\n".len());
            if let Some(list) = notes.get(index).map(|notes| &notes.untested).filter(|list| !list.is_empty())
            {
                line += &format!(",\"untested\":{}", list.iter().map(Untested::json).collect::<Value>());
            }
            if let Some(list) =
                notes.get(index).map(|notes| &notes.unexpected).filter(|list| !list.is_empty())
            {
                line += &format!(",\"unexpected_harm\":{}", list.iter().map(harm_json).collect::<Value>());
            }
            if let Some(seeded) = seeded_ties.get(index) {
                line += &format!(",\"seeded_ties\":{}", seeded.json().trim_end());
            }
            line += &format!(",\"sweep\":{},\"program\":{}", json!(digest), json!(PROGRAM));
            line += &ending(&line);
            // Parsing may round the last digit of a number, and new results must equal stored ones.
            let (row, stamp) = parse(&line).expect("a row can be read back");
            results.push(&line, row, stamp);
        }
        results
    }

    /// Adds the results of the following seeds.
    pub fn append(&mut self, later: Results) {
        self.rows.extend(later.rows);
        self.seeded_ties.extend(later.seeded_ties);
        self.untested.append(later.untested);
        self.unexpected_harm.extend(later.unexpected_harm);
        self.text += &later.text;
    }

    /// True if these gates fail any run.
    #[must_use]
    pub fn fails(&self, gates: Gates) -> bool {
        gates.untested && self.untested.has_gap()
            || gates.harm && self.unexpected_harm.iter().any(|harm| !harm.is_empty())
    }

    /// Lets the rows fail that do not get through these gates. The text stays as it is: other flags can judge it again.
    pub fn judge(&mut self, gates: Gates) {
        let fails_all = gates.untested && self.untested.has_gap();
        for (index, harm) in self.unexpected_harm.iter().enumerate() {
            if fails_all || gates.harm && !harm.is_empty() {
                self.rows[index].passed = false;
                self.seeded_ties.get_mut(index).into_iter().for_each(|row| row.passed = false);
            }
        }
    }

    /// The sentence about the lasting harm that no expectation names, with the first run that has any.
    #[must_use]
    pub fn harm_sentence(&self) -> Option<String> {
        let mut harmed = self.rows.iter().zip(&self.unexpected_harm).filter(|(_, harm)| !harm.is_empty());
        let (row, harm) = harmed.next()?;
        let (count, all) = (harmed.count() + 1, self.rows.len());
        Some(format!(
            "Lasting harm that no expectation names remains in {count} of {all} runs. With seed {}: {}.",
            row.seed,
            printable(&harm.join("; "))
        ))
    }

    fn push(&mut self, line: &str, row: Row, stamp: Stamp) {
        self.rows.push(row);
        self.seeded_ties.extend(stamp.seeded_ties);
        self.untested
            .append(UntestedRuns::of_run(stamp.untested.iter().filter_map(Untested::from_json).collect()));
        let clauses = stamp.unexpected_harm.iter().filter_map(|harm| harm["text"].as_str());
        self.unexpected_harm.push(clauses.map(str::to_owned).collect());
        self.text.extend([line, "\n"]);
    }
}

/// The end of a line that begins with this text.
fn ending(start: &str) -> String {
    let mut checksum = Digest::new();
    checksum.bytes(start.as_bytes());
    format!(",\"checksum\":\"{:016x}\"}}", checksum.finish())
}

/// None if the line is not a row, or has been changed.
fn parse(line: &str) -> Option<(Row, Stamp)> {
    let stamp: Stamp = serde_json::from_str(line).ok()?;
    let is_intact = match stamp.checksum {
        Some(_) => line.rfind(",\"checksum\":").is_some_and(|end| line[end..] == ending(&line[..end])),
        None => stamp.sweep.is_none() && stamp.program.is_none(),
    };
    Some((Row::read(line).filter(|_| is_intact)?, stamp))
}

/// What a file of results contains.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CheckedResults {
    /// The complete seeds at its start that belong to the sweep and come from this version.
    pub usable: Results,
    /// The first line that does not belong there. A last line that was cut off does not count.
    pub defect: Option<Defect>,
    /// The version of the program that wrote some of the rows, if it is not this one.
    pub other_version: Option<String>,
    /// True if there is a row, of any version, for each run.
    pub is_complete: bool,
}

/// A line that does not belong in a file of results. Prints as `line 3 is from another sweep`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Defect {
    /// From 1.
    line: usize,
    kind: DefectKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DefectKind {
    Damaged,
    OtherSweep,
    OtherSeed { found: u64, expected: u64 },
    OtherCombination,
    Surplus,
}

impl fmt::Display for Defect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} ", self.line)?;
        match self.kind {
            DefectKind::Damaged => {
                f.write_str("is damaged, was edited, or comes from another version of this program")
            }
            DefectKind::OtherSweep => f.write_str("is from another sweep"),
            DefectKind::OtherSeed { found, expected } => write!(f, "has seed {found} instead of {expected}"),
            DefectKind::OtherCombination => f.write_str("has the wrong combination of values"),
            DefectKind::Surplus => f.write_str("comes after the last run"),
        }
    }
}

impl CheckedResults {
    pub(crate) fn new(
        bytes: &[u8],
        digest: &str,
        cells: &[Vec<(String, String)>],
        spellings: &[Vec<Vec<(String, String)>>],
        seeds: Range<u64>,
    ) -> Self {
        let mut expected = seeds.flat_map(|seed| (0..cells.len()).map(move |cell| (seed, cell))).peekable();
        let mut checked = CheckedResults::default();
        let mut current_seed = Results::default();
        for (index, line) in bytes.split_inclusive(|byte| *byte == b'\n').enumerate() {
            let text = std::str::from_utf8(line).unwrap_or_default().trim_end_matches(['\r', '\n']);
            let parsed = parse(text);
            if parsed.is_none() && !line.ends_with(b"\n") && expected.peek().is_some() {
                break;
            }
            let (mut row, stamp) = match check(parsed, expected.peek().copied(), spellings, digest) {
                Ok(parsed) => parsed,
                Err(kind) => {
                    checked.defect = Some(Defect { line: index + 1, kind });
                    break;
                }
            };
            if let Some((_, cell)) = expected.next() {
                row.parameters = cells[cell].iter().cloned().collect();
            }
            let version = stamp.program.as_deref().unwrap_or(FIRST_PROGRAM);
            if version != PROGRAM {
                checked.other_version.get_or_insert_with(|| printable(version));
            }
            if checked.other_version.is_none() {
                current_seed.push(text, row, stamp);
                if current_seed.rows.len() == cells.len() {
                    checked.usable.append(std::mem::take(&mut current_seed));
                }
            }
        }
        CheckedResults { is_complete: expected.peek().is_none(), ..checked }
    }
}

/// Returns a line if it is the result of the expected seed and combination.
fn check(
    line: Option<(Row, Stamp)>,
    expected: Option<(u64, usize)>,
    spellings: &[Vec<Vec<(String, String)>>],
    digest: &str,
) -> Result<(Row, Stamp), DefectKind> {
    let (seed, cell) = expected.ok_or(DefectKind::Surplus)?;
    let (row, stamp) = line.ok_or(DefectKind::Damaged)?;
    let has_values = spellings.iter().map(|cells| &cells[cell]).any(|values| {
        row.parameters.len() == values.len()
            && values.iter().all(|(name, value)| row.parameters.get(name) == Some(value))
    });
    if stamp.sweep.as_ref().is_some_and(|sweep| sweep != digest) {
        Err(DefectKind::OtherSweep)
    } else if row.seed != seed {
        Err(DefectKind::OtherSeed { found: row.seed, expected: seed })
    } else if !has_values {
        Err(DefectKind::OtherCombination)
    } else {
        Ok((row, stamp))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cells() -> Vec<Vec<(String, String)>> {
        ["a", "b"].map(|value| vec![("checksum".to_owned(), value.to_owned())]).into()
    }

    fn rows(seed: u64) -> Vec<Row> {
        let row = |cell: Vec<(String, String)>| Row {
            seed,
            parameters: cell.into_iter().collect(),
            hash: "0123".to_owned(),
            passed: true,
            expectations: [("é".to_owned(), None)].into(),
            figures: [("lost".to_owned(), 1.5)].into(),
        };
        cells().into_iter().map(row).collect()
    }

    fn text(digest: &str, seeds: Range<u64>) -> String {
        seeds.map(|seed| Results::of_seed(digest, &rows(seed), &[], &rows(seed)).text).collect()
    }

    fn read(text: impl AsRef<[u8]>) -> CheckedResults {
        CheckedResults::new(text.as_ref(), "ours", &cells(), &[cells()], 4..6)
    }

    #[test]
    fn a_file_that_is_cut_off_anywhere_keeps_its_complete_seeds() {
        let whole = text("ours", 4..6);
        let first = text("ours", 4..5);
        for length in 0..whole.len() - 1 {
            let checked = read(&whole.as_bytes()[..length]);
            assert!(!checked.is_complete && checked.defect.is_none(), "{length}");
            assert_eq!(checked.usable.text, if length + 1 < first.len() { "" } else { &first });
        }
        let checked = read(whole.replace('\n', "\r\n"));
        assert!(checked.is_complete && checked.usable.text == whole && checked.usable.seeded_ties.len() == 4);
    }

    #[test]
    fn a_change_of_any_byte_is_noticed() {
        let whole = text("ours", 4..6).into_bytes();
        for index in 0..whole.len() {
            let mut changed = whole.clone();
            changed[index] ^= 1;
            assert!(read(changed).usable.rows.len() < 4, "{index}");
        }
    }

    #[test]
    fn rows_that_belong_elsewhere_are_named() {
        let whole = text("ours", 4..6);
        let lines: Vec<&str> = whole.split_inclusive('\n').collect();
        for (text, defect) in [
            (text("theirs", 4..6), "line 1 is from another sweep"),
            (text("ours", 6..8), "line 1 has seed 6 instead of 4"),
            (text("ours", 4..5).repeat(2), "line 3 has seed 4 instead of 5"),
            (lines[0].repeat(2), "line 2 has the wrong combination of values"),
            (whole.repeat(2), "line 5 comes after the last run"),
        ] {
            assert_eq!(read(text).defect.map(|defect| defect.to_string()).as_deref(), Some(defect));
        }
    }

    #[test]
    fn rows_of_another_version_are_never_usable() {
        let old: String = rows(5).iter().map(Row::json).collect();
        let checked = read(text("ours", 4..5) + &old);
        assert_eq!((checked.other_version.as_deref(), checked.is_complete), (Some("0.1.0"), true));
        assert_eq!((checked.usable.rows, checked.defect), (rows(4), None));
    }
}
