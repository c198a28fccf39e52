//! The chain of causes of a fact, one cause per line.
use sim_core::model::{Fact, FactRecord, Subject};

use super::lines::{INDENT, answer, line};
use crate::analysis::fact_kinds::Weight;
use crate::analysis::story_facts::span;
use crate::wording::remarks::kill_clause;
use crate::wording::story::Narrator;
use crate::wording::text::{Text, Tone};
use crate::{Run, say};

/// Chains up to this length are shown in full.
const CAUSES_MAX: usize = 9;
/// The number of nearest causes that a shortened chain has, and the number of earliest ones.
const NEAREST: usize = 4;
const EARLIEST: usize = 3;

/// Appends a fact and all its causes, nearest first.
pub(super) fn whole(last: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>, text: &mut Text) {
    line(span(last).0, &sentence(last, run, narrator), text);
    reason_line(last, run, narrator, text);
    narrator.causes.steps(last).for_each(|cause| cause_line(cause, run, narrator, text));
}

/// Appends a fact and its causes, nearest first. A long chain loses its minor steps, and if it is still long, its
/// middle.
pub(super) fn shortened(last: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>, text: &mut Text) {
    line(span(last).0, &sentence(last, run, narrator), text);
    reason_line(last, run, narrator, text);
    let mut causes: Vec<&FactRecord> = match narrator.causes.follows_chain(last) {
        false => Vec::from_iter(narrator.causes.reason(last)),
        true => narrator.causes.steps(last).collect(),
    };
    // That a leader has become a follower is the same event as the end of its leadership.
    let steps_down = matches!(last.fact, Fact::Leadership { active: false, .. });
    causes.retain(|cause| {
        !(steps_down && matches!(cause.fact, Fact::RaftRole { .. }) && cause.time == last.time)
    });
    if causes.len() > CAUSES_MAX {
        causes.retain(|cause| {
            narrator.describe(cause).kind.weight() != Weight::Step
                || run.recording.kill_behind(cause).is_some()
        });
    }
    let hidden = if causes.len() > CAUSES_MAX { NEAREST..causes.len() - EARLIEST } else { 0..0 };
    for (index, cause) in causes.into_iter().enumerate() {
        if !hidden.contains(&index) {
            cause_line(cause, run, narrator, text);
        } else if index == hidden.start {
            text.line(
                Tone::Faint,
                format!("{INDENT}  {}", say!(narrator.locale, "why-more-causes", count = hidden.len())),
            );
        }
    }
}

fn sentence(record: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>) -> String {
    answer(record, run, narrator).unwrap_or_else(|| narrator.fact(record))
}

fn cause_line(cause: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>, text: &mut Text) {
    let is_noun = matches!(cause.fact, Fact::Command { .. }) || cause.fact.fault().is_some();
    let key = if is_noun { "why-because-of" } else { "story-because" };
    line(
        cause.time,
        &format!("  {}", say!(narrator.locale, key, clause = sentence(cause, run, narrator))),
        text,
    );
    reason_line(cause, run, narrator, text);
}

/// The reason of a fact, if it has one besides its cause.
fn reason_line(record: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>, text: &mut Text) {
    if let Some(kill) = run.recording.kill_behind(record) {
        let clause =
            kill_clause(kill, &narrator.name(Subject::Task(kill.task)), run.recording, narrator.locale);
        line(record.time, &format!("  {}", say!(narrator.locale, "story-because", clause)), text);
    }
}
