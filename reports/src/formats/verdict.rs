//! What a run says about its expectations and invariants, as sections of its report.
use sim_core::Recording;
use sim_core::kernel::SimTime;

use crate::analysis::data;
use crate::formats::document::{Block, Check, Section, Topic, Verdict};
use crate::wording::data::verdicts;
use crate::wording::lasting::unexpected_sentence;
use crate::wording::locale::Locale;
use crate::wording::story::Narrator;
use crate::wording::text::Tone;
use crate::{ExpectationResult, ExpectationStatus, Run, say};

/// Number of facts that are shown before a violated invariant.
const LAST_FACTS: usize = 8;

/// The last lines of a report: whether the run has passed, any lost data, and the hashes. `findings` counts what the answer has.
pub(crate) fn verdict_sections(
    run: &Run<'_>,
    findings: Option<(Tone, String)>,
    locale: Locale,
) -> Vec<Section> {
    let hashes = format!("trace {}  state {}", hash(run.trace_hash), hash(run.state_hash()));
    let mut sections = Vec::from_iter(unexpected_harm(run, locale));
    sections.push(Section::new(Topic::Verdict, vec![Block::Verdict(verdict(run, findings, locale))]));
    sections.push(Section::new(Topic::Footer, vec![Block::Hashes(hashes)]));
    sections
}

/// The harm that a passed check would hide. A run that checks nothing has only its answer.
fn unexpected_harm(run: &Run<'_>, locale: Locale) -> Option<Section> {
    let notes = run.notes;
    let is_check = notes.gates.harm || !run.expectations.is_empty();
    let sentence = unexpected_sentence(&notes.unexpected, locale).filter(|_| is_check)?;
    Some(Section::new(Topic::Caveats, vec![Block::Line(Tone::Bad, sentence)]))
}

/// A hash in the format that all outputs use.
pub(crate) fn hash(hash: u64) -> String {
    format!("{hash:016x}")
}

fn verdict(run: &Run<'_>, findings: Option<(Tone, String)>, locale: Locale) -> Verdict {
    let count = |verdict| run.expectations.iter().filter(|result| result.verdict == verdict).count();
    let passed = count(ExpectationStatus::Passed);
    let skipped = count(ExpectationStatus::NotReached);
    // A run can pass its checks although users have suffered, and should not look like good news then.
    let has_harm = run.recording.impact().iter().any(|service| service.requests().harmed() > 0);
    let good = if has_harm { Tone::Plain } else { Tone::Good };
    let (tone, word) = match (run.passed(), run.expectations.is_empty() || run.notes.is_exploration) {
        (true, true) => (good, say!(locale, "report-done")),
        (true, false) => (good, say!(locale, "report-passed")),
        (false, _) => (Tone::Bad, say!(locale, "report-failed")),
    };
    let mut text = say!(locale, "report-ended", at = locale.time(run.recording.ended));
    if !run.expectations.is_empty() {
        text.push_str(&format!(": {}", say!(locale, "report-holding", passed, all = run.expectations.len())));
    }
    if skipped > 0 {
        text.push_str(&format!(", {}", say!(locale, "report-not-reached", skipped)));
    }
    if !run.violations.is_empty() {
        text.push_str(&format!(", {}", say!(locale, "report-violations", count = run.violations.len())));
    }
    let mut remarks = Vec::from_iter(findings);
    let untested = run.notes.untested.len();
    if untested > 0 {
        remarks.push((Tone::Fault, say!(locale, "untested-count", count = untested)));
    }
    if let Some(verdicts) = verdicts(&data::troubles(run.recording), locale) {
        remarks.push((Tone::Bad, verdicts));
    }
    Verdict { tone, word: Some(word), text, remarks }
}

/// Each expectation with its result, the observed state, and the explanation of its author.
pub(crate) fn checks<'a>(
    expectations: impl IntoIterator<Item = &'a ExpectationResult>,
    locale: Locale,
) -> Block {
    let mut checks = Vec::new();
    for ExpectationResult { place, text, seen, because, verdict } in expectations {
        let result = match verdict {
            ExpectationStatus::Passed => (Tone::Good, say!(locale, "report-pass")),
            ExpectationStatus::Failed => (Tone::Bad, say!(locale, "report-fail")),
            ExpectationStatus::NotReached => (Tone::Faint, say!(locale, "report-skip")),
        };
        let failed_at = (*verdict == ExpectationStatus::Failed).then(|| place.clone());
        checks.push(Check {
            result,
            expected: text.clone(),
            seen: seen.clone(),
            failed_at,
            because: because.clone(),
        });
    }
    Block::Checks(checks)
}

/// Every violation with the scenario and seed that reproduce it.
pub(crate) fn violations(run: &Run<'_>) -> Vec<Block> {
    let (file, seed) = (&run.scenario.file, run.scenario.seed);
    let mut parts = Vec::new();
    for violation in run.violations {
        parts.push(Block::Line(Tone::Bad, violation.to_string()));
        parts.push(Block::line(format!("scenario {file}, seed {seed}; the last facts before it:")));
        parts.push(Block::Nested(last_facts(run.recording, violation.time)));
    }
    parts
}

fn last_facts(recording: &Recording, time: SimTime) -> Vec<Block> {
    let before = recording.facts.partition_point(|record| record.time <= time);
    let narrator = Narrator::new(recording, Locale::ENGLISH);
    let mut lines = Vec::new();
    for record in &recording.facts[before.saturating_sub(LAST_FACTS)..before] {
        let words = narrator.fact(record);
        lines.push(Block::faint_line(format!(
            "fact {} at {}: {words}",
            record.id.0,
            record.time.in_seconds()
        )));
    }
    lines
}
