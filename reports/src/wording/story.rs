//! The story of a run: what happened, when and why, short enough to read even for ten thousand tasks.
//!
//! Facts are put into groups: if the same thing happens to several tasks or nodes for the same reason within a short
//! time, that is one line. So is a crash loop. If the story is still too long, the time window of groups grows. The
//! reason of a line is the group of the fact that `causes` names. A story names a reason once: it is left out if it
//! stands just above, or if an earlier line about the same things has it.
mod assignments;
mod groups;
mod late;
mod lines;
mod narrator;
mod reachability;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect};
use sim_core::model::FactId;

use self::groups::{Abridgement, StoryGroups};
pub(crate) use self::groups::{Group, merge_window};
pub(crate) use self::narrator::Narrator;
use crate::Run;
use crate::analysis::crash_loops::CrashLoops;
use crate::analysis::fact_kinds::{FactKind, Weight};
use crate::analysis::repeated_calls::repeated_calls;
use crate::analysis::run::is_long_run;
use crate::wording::locale::Locale;
use crate::wording::remarks::remarks;
use crate::wording::text::{ReportStyle, Text};
use crate::wording::words::typed;

/// Target for the length of a story. Wider groups are tried until it is met.
const LINES_MAX: usize = 150;

/// Maximum number of lines of a command's output without `--details`.
const OUTPUT_LINES_MAX: usize = 40;

/// Maximum distance within a group, in milliseconds. The first value that makes the story short enough is used.
const WINDOWS_MS: [u64; 7] = [1_000, 3_000, 10_000, 30_000, 120_000, 600_000, u64::MAX / 1_000_000];

/// The story of a run whose facts were kept.
#[must_use]
pub fn story(recording: &Recording) -> Text {
    story_in(recording, Locale::ENGLISH)
}

/// Like [`story`], in a language.
#[must_use]
pub fn story_in(recording: &Recording, locale: Locale) -> Text {
    let narrator = Narrator::new(recording, locale);
    lines::print(&groups(&narrator, &Abridgement::default()), &narrator, None, OUTPUT_LINES_MAX)
}

/// The story as a report tells it: abridged, unless details are wanted.
pub(crate) fn story_of_report(run: &Run<'_>, style: ReportStyle) -> Text {
    let narrator = Narrator::new(run.recording, style.locale);
    let abridgement = match style.details {
        true => Abridgement::default(),
        false => Abridgement { omitted: repeated_calls(run), joins_services: true },
    };
    lines::print(&groups(&narrator, &abridgement), &narrator, None, style.limit(OUTPUT_LINES_MAX))
}

/// The lines of the story that start at or after `from` and before `to`, without the output of commands.
#[must_use]
pub fn story_between(recording: &Recording, from: SimTime, to: SimTime) -> Text {
    story_between_in(recording, from, to, Locale::ENGLISH)
}

/// Like [`story_between`], in a language.
#[must_use]
pub fn story_between_in(recording: &Recording, from: SimTime, to: SimTime, locale: Locale) -> Text {
    let narrator = Narrator::new(recording, locale);
    lines::print(&groups(&narrator, &Abridgement::default()), &narrator, Some(from..to), 0)
}

/// A line of the story as data.
pub(crate) struct Event {
    pub(crate) first: SimTime,
    pub(crate) last: SimTime,
    /// What happened, without its reason and without the output of commands.
    pub(crate) sentence: String,
    pub(crate) is_headline: bool,
    /// All its facts, in order. A remark has none.
    pub(crate) facts: Vec<FactId>,
}

/// The lines of the story in order.
pub(crate) fn events(narrator: &Narrator<'_>) -> Vec<Event> {
    let event = |group: &Group| Event {
        first: group.first,
        last: group.last,
        sentence: match &group.command {
            Some(command) => typed(&command.line),
            None if group.kind.is_fault() || group.kind == FactKind::Note => group.detail.clone(),
            None => narrator.whole_line(group),
        },
        is_headline: group.kind.weight() == Weight::Headline,
        facts: match &group.command {
            Some(command) => vec![command.fact],
            None => group.members.iter().map(|member| member.fact).collect(),
        },
    };
    let remarks = remarks(narrator.recording, narrator.locale).into_iter().map(|remark| Event {
        first: remark.at,
        last: remark.at,
        sentence: remark.sentence,
        is_headline: remark.is_warning,
        facts: Vec::new(),
    });
    let mut events: Vec<Event> =
        groups(narrator, &Abridgement::default()).iter().map(event).chain(remarks).collect();
    events.sort_indirect_by_key(|event| event.first);
    events
}

/// The groups of a run, few enough to read.
fn groups(narrator: &Narrator<'_>, abridgement: &Abridgement) -> Vec<Group> {
    let loops = CrashLoops::of(narrator.recording);
    let collect = |window_ms, groups_max| {
        StoryGroups::collect(narrator, &loops, abridgement, SimDuration::from_millis(window_ms), groups_max)
    };
    let [narrowest, between @ .., widest] = WINDOWS_MS;
    // Wider windows would join the incidents of a long run.
    let is_long = is_long_run(&narrator.recording.setup);
    if let Some(groups) = collect(narrowest, if is_long { usize::MAX } else { LINES_MAX }) {
        return groups;
    }
    let fewest = collect(widest, usize::MAX).unwrap_or_default();
    if fewest.len() > LINES_MAX {
        // No window is wide enough, so the others need not be tried.
        return fewest;
    }
    between.into_iter().find_map(|window_ms| collect(window_ms, LINES_MAX)).unwrap_or(fewest)
}
