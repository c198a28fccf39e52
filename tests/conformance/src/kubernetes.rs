//! Compares recordings of the real control plane of Kubernetes with the model: single decisions, and whole runs.
//!
//! `data/kubernetes/README.md` describes the recordings, and `STATUS.md` the rules of the comparison.
mod decisions;
mod figures;
mod history;
mod recording;
mod replay;
mod runs;
mod times;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;
use std::path::PathBuf;

use rayon::prelude::*;
use reports::Table;

use self::decisions::Decision;
use self::recording::{Recording, is_recording};
use crate::recordings::{self, RecordedLine, RecordingError};

/// Settings of a comparison.
#[derive(Clone, Debug)]
pub struct KubernetesOptions {
    /// The first ten must all give what is certain. The others are tried until one gives what was chance.
    pub seeds: Range<u64>,
}

impl Default for KubernetesOptions {
    fn default() -> Self {
        KubernetesOptions { seeds: 0..5_000 }
    }
}

/// The results of a comparison.
#[derive(Clone, Debug, Default)]
pub struct KubernetesReport {
    /// How many decisions of each kind agree, and how many there are.
    decisions: BTreeMap<Decision, (usize, usize)>,
    /// How many whole runs agree, and how many there are.
    runs: (usize, usize),
    /// Each with the id of its run.
    differences: Vec<(String, String)>,
    skipped: Vec<PathBuf>,
}

/// Compares all recordings in these files, and in the `.jsonl` files of these folders. Other files are skipped.
///
/// # Errors
/// If a file cannot be read, if a line of a recording is broken, or if none of the files is a recording.
pub fn run(paths: &[PathBuf], options: &KubernetesOptions) -> Result<KubernetesReport, RecordingError> {
    let (mut report, mut recordings) = (KubernetesReport::default(), Vec::new());
    for file in recordings::files(paths)? {
        let lines = recordings::lines(std::slice::from_ref(&file))?;
        let is_foreign = |line: &RecordedLine| match line.parse() {
            Ok(value) => !is_recording(&value),
            Err(_) => !recordings::has_lines(&file),
        };
        if lines.iter().all(is_foreign) {
            report.skipped.push(file);
            continue;
        }
        for line in &lines {
            recordings.push(Recording::new(line.parse()?).map_err(|error| line.place.problem(&error))?);
        }
    }
    if let (Some(path), true) = (report.skipped.first(), recordings.is_empty()) {
        return Err(recordings::problem(path, None, &"the file has no recording of Kubernetes"));
    }
    let compare = |recording| (decisions::check(recording), runs::compare(recording, options.seeds.clone()));
    let results: Vec<_> = recordings.par_iter().map(compare).collect();
    for (recording, (verdicts, of_run)) in recordings.iter().zip(results) {
        let mut differences = Vec::new();
        for (decision, verdict) in verdicts {
            count(report.decisions.entry(decision).or_default(), verdict.is_ok());
            differences.extend(verdict.err());
        }
        count(&mut report.runs, of_run.is_empty());
        report
            .differences
            .extend(differences.into_iter().chain(of_run).map(|text| (recording.id.clone(), text)));
    }
    Ok(report)
}

fn count((agree, all): &mut (usize, usize), agrees: bool) {
    *agree += usize::from(agrees);
    *all += 1;
}

impl KubernetesReport {
    /// True if runs were compared, and nothing differs.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.runs.1 > 0 && self.differences.is_empty()
    }

    /// The skipped files, the differences, the counts, and what no recording can show.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        for path in &self.skipped {
            let _ = writeln!(text, "note: skipped {}, which has no recording of Kubernetes", path.display());
        }
        for (id, difference) in &self.differences {
            let _ = writeln!(text, "differs: {id}: {difference}");
        }
        let mut table = Table::with_header(["", "compared", "agree"]).align_right(1..3);
        let mut total = (0, 0);
        for (decision, (agree, all)) in &self.decisions {
            table.row([decision.name().to_owned(), all.to_string(), agree.to_string()]);
            total = (total.0 + agree, total.1 + all);
        }
        let gap = if text.is_empty() { "" } else { "\n" };
        format!(
            "{text}{gap}{table}\n{} of {} decisions and {} of {} runs agree.\n\
             The kubelet and kube-proxy are known from source only: no recording has them.\n",
            total.0, total.1, self.runs.0, self.runs.1
        )
    }
}
