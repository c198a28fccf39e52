//! The results of `test`: the problems of each run, and the runs of a scenario grouped by their problems.
use std::ops::Range;
use std::sync::Arc;

use reports::analysis::untested::Untested;
use reports::analysis::verdict_notes::VerdictNotes;
use reports::formats::untested::{UNTESTED_MAX, untested_lines};
use reports::locale::Locale;
use reports::wording::lasting::unexpected_sentence;
use reports::{Text, Tone};
use scenarios::Scenario;
use sim_core::kernel::SortedMap;

/// What a run has found.
pub(super) struct RunResult {
    pub(super) seed: u64,
    /// Its failed expectations, violated invariants and changed hash.
    pub(super) problems: Vec<Problem>,
    pub(super) notes: VerdictNotes,
    /// The lines about its expectations and invariants.
    pub(super) failures: Text,
    /// The lines about its hash.
    pub(super) hash_remarks: Text,
    /// The line about its ties.
    pub(super) tie_remarks: Text,
    /// None if the simulator itself has failed.
    pub(super) trace_hash: Option<u64>,
}

/// One reason for which a run fails.
#[derive(Clone)]
pub(super) struct Problem {
    pub(super) kind: ProblemKind,
    /// The file and line that have it. None if it is about the scenario as a whole.
    pub(super) place: Option<(String, usize)>,
    /// What tells it from others of its kind and place. It is the same with every seed.
    pub(super) subject: String,
    pub(super) message: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ProblemKind {
    Expectation,
    Invariant,
    Untested,
    Harm,
    Hash,
    Internal,
}

/// The runs of one scenario.
pub(super) struct ScenarioResults<'a> {
    pub(super) scenario: &'a Arc<Scenario>,
    /// Its file, as the user has named it.
    pub(super) file: &'a str,
    /// The command that runs it, without a seed.
    pub(super) command: &'a str,
    pub(super) runs: &'a [RunResult],
}

impl ProblemKind {
    /// Its name in JSON and JUnit.
    pub(super) fn name(self) -> &'static str {
        match self {
            ProblemKind::Expectation => "expectation",
            ProblemKind::Invariant => "invariant",
            ProblemKind::Untested => "untested",
            ProblemKind::Harm => "unexpected_harm",
            ProblemKind::Hash => "hash",
            ProblemKind::Internal => "internal",
        }
    }
}

impl Problem {
    /// A problem that no line has.
    pub(super) fn of_run(kind: ProblemKind, subject: &str, message: String) -> Self {
        Problem { kind, place: None, subject: subject.to_owned(), message }
    }

    fn of_untested(Untested { kind, subject, file, line, problem, fix, .. }: &Untested) -> Self {
        Problem {
            kind: ProblemKind::Untested,
            place: (*line > 0).then(|| (file.clone(), *line)),
            subject: format!("{} {subject}", kind.name()),
            message: format!("{problem}. {fix}"),
        }
    }
}

impl RunResult {
    pub(super) fn passed(&self) -> bool {
        self.problems.is_empty() && !self.notes.fails()
    }

    /// All that makes it fail.
    pub(super) fn all_problems(&self) -> Vec<Problem> {
        self.with_notes(self.notes.gates.untested, self.notes.gates.harm)
    }

    fn with_notes(&self, has_untested: bool, has_harm: bool) -> Vec<Problem> {
        let mut all = self.problems.clone();
        all.extend(self.notes.untested.iter().filter(|_| has_untested).map(Problem::of_untested));
        for harm in self.notes.unexpected.iter().filter(|_| has_harm) {
            let subject = format!("{} {}", harm.kind.name(), harm.subject);
            all.push(Problem::of_run(
                ProblemKind::Harm,
                &subject,
                format!("no expectation names this harm: {harm}"),
            ));
        }
        all
    }

    /// The indented lines that say what has failed, and what was not tested.
    pub(super) fn details(&self) -> Text {
        let mut text = self.failures.clone();
        text.append(untested_lines(&self.notes.untested, UNTESTED_MAX, Locale::ENGLISH));
        if let Some(sentence) = unexpected_sentence(&self.notes.unexpected, Locale::ENGLISH) {
            text.push(Tone::Fault, format!("  {sentence}"));
            text.end_line();
        }
        text.append(self.hash_remarks.clone());
        text
    }
}

/// The indices of the runs, grouped by their problems and notes, in the order of the first run of each group.
pub(super) fn groups(runs: &[RunResult]) -> Vec<Vec<usize>> {
    let mut groups: Vec<Vec<usize>> = Vec::new();
    let mut places = SortedMap::new();
    for (index, run) in runs.iter().enumerate() {
        let problems = run.with_notes(true, true).into_iter();
        let key: Vec<_> =
            problems.map(|Problem { kind, place, subject, .. }| (kind, place, subject)).collect();
        let place = *places.entry(key).or_insert(groups.len());
        if place == groups.len() {
            groups.push(Vec::new());
        }
        groups[place].push(index);
    }
    groups
}

impl ScenarioResults<'_> {
    /// The runs that have ended alike. The first of a group stands for the others.
    pub(super) fn groups(&self) -> Vec<Vec<&RunResult>> {
        let runs_of = |indices: Vec<usize>| indices.into_iter().map(|index| &self.runs[index]).collect();
        groups(self.runs).into_iter().map(runs_of).collect()
    }

    pub(super) fn failed(&self) -> usize {
        self.runs.iter().filter(|run| !run.passed()).count()
    }

    /// The command that repeats one of the runs.
    pub(super) fn replay(&self, run: &RunResult) -> String {
        if run.seed == self.scenario.seed {
            self.command.to_owned()
        } else {
            format!("{} --seed {}", self.command, run.seed)
        }
    }

    /// The lines below the heading of a failed run.
    pub(super) fn explanation(&self, run: &RunResult) -> Text {
        let mut text = run.details();
        text.plain("  To replay it: ");
        text.push(Tone::Command, self.replay(run));
        text.end_line();
        text
    }
}

/// The seeds of some runs as stretches without gaps.
pub(super) fn stretches(runs: &[&RunResult]) -> Vec<Range<u64>> {
    let adjacent = runs.chunk_by(|run, next| run.seed + 1 == next.seed);
    adjacent.map(|stretch| stretch[0].seed..stretch[0].seed.saturating_add(stretch.len() as u64)).collect()
}
