//! Writes groups as lines: time, what happened, why.
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::details::{Action, ErrorReason};
use sim_core::model::{CommandId, Fact};
use sim_core::progress::{ProgressEnd, ServiceProgress};

use super::groups::{CommandAnswer, CommandLine, Group, Reason};
use super::narrator::{Narrator, StoryName};
use crate::analysis::causes::late_effect;
use crate::analysis::changes::changes_nothing;
use crate::analysis::fact_kinds::{FactKind, Weight};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::remarks::{Remark, remarks};
use crate::wording::text::{Text, Tone};
use crate::wording::time;
use crate::wording::words::{reason_of_command, reason_of_fault, typed};

/// Answers that take at least this long are mentioned.
const LONG_ANSWER: SimDuration = SimDuration::from_millis(100);
/// A reason that happened less than this before its effect stands just above it.
const JUST_NOW: SimDuration = SimDuration::from_secs(1);
/// Width of the column of times.
const TIME_WIDTH: usize = 11;

/// The whole story, or an excerpt: the lines that start in an interval, without the output of commands.
pub(super) fn print(
    groups: &[Group],
    narrator: &Narrator<'_>,
    excerpt: Option<Range<SimTime>>,
    output_lines_max: usize,
) -> Text {
    let recording = narrator.recording;
    let locale = narrator.locale;
    let mut printer = Printer {
        groups,
        recording,
        objects: &recording.census,
        locale,
        narrator,
        is_excerpt: excerpt.is_some(),
        output_lines_max,
        text: Text::new(),
        known_reason: None,
        last_lines: SortedMap::new(),
        unindexed: Vec::new(),
    };
    let is_shown = |time: SimTime| excerpt.as_ref().is_none_or(|times| times.contains(&time));
    let mut order: Vec<usize> = (0..groups.len()).filter(|index| is_shown(groups[*index].first)).collect();
    // The removal of a node and the end of its tasks are one commit, which lists the tasks first.
    order.sort_indirect_by_key(|index| (groups[*index].first, groups[*index].kind != FactKind::NodeRemoved));
    let told = excerpt.clone().unwrap_or(SimTime::ZERO..recording.ended);
    let asides =
        [super::reachability::lines(recording, locale), super::late::lines(recording, told, locale)].concat();
    let mut remarks: Vec<Remark> =
        asides.into_iter().map(Remark::aside).chain(remarks(recording, locale)).collect();
    remarks.sort_indirect_by_key(|remark| remark.at);
    let mut remarks = remarks.into_iter().filter(|remark| is_shown(remark.at)).peekable();
    for index in order {
        while let Some(line) = remarks.next_if(|remark| remark.at < groups[index].first) {
            printer.print_remark(line);
        }
        printer.print_group(index);
    }
    remarks.for_each(|line| printer.print_remark(line));
    printer.text
}

struct Printer<'a> {
    groups: &'a [Group],
    recording: &'a Recording,
    objects: &'a ObjectIndex,
    locale: Locale,
    narrator: &'a Narrator<'a>,
    is_excerpt: bool,
    output_lines_max: usize,
    text: Text,
    /// The last group that was printed, or named as a reason.
    known_reason: Option<usize>,
    /// The last line about each name under the key `false`, and the last headline under `true`.
    last_lines: SortedMap<(bool, StoryName), LastLine>,
    /// The printed groups that are not in `last_lines` yet. They are added on demand: there may be a million names.
    unindexed: Vec<usize>,
}

/// A line that explains later lines about the same thing.
#[derive(Clone, Copy)]
struct LastLine {
    group: usize,
    reason: Option<usize>,
}

impl Printer<'_> {
    /// Prints a line that stands for no fact.
    fn print_remark(&mut self, Remark { at, sentence, is_warning, .. }: Remark) {
        self.text.push(Tone::Faint, format!("{:>TIME_WIDTH$}", time::seconds(at)));
        let (indent, tone) = if is_warning { ("  ", Tone::Bad) } else { ("    ", Tone::Plain) };
        self.text.plain(indent);
        self.text.begin_sentence();
        self.text.line(tone, sentence);
    }

    fn print_group(&mut self, index: usize) {
        let group = &self.groups[index];
        let indent = if group.kind.weight() == Weight::Headline { "" } else { "  " };
        self.text.push(Tone::Faint, format!("{:>TIME_WIDTH$}", time::seconds(group.first)));
        self.text.plain(format!("  {indent}"));
        match &group.command {
            Some(command) => self.print_command(command, group.first),
            None => self.print_event(index, group),
        }
        if group.kind.is_reason() {
            self.known_reason = Some(index);
        }
    }

    fn print_event(&mut self, index: usize, group: &Group) {
        let (sentence, extent) = self.narrator.line(group);
        self.text.begin_sentence();
        self.text.push(group.kind.phrase().tone, sentence);
        self.text.push(Tone::Faint, extent);
        if !group.kind.is_fault() {
            let unclear = group.reason.as_ref().filter(|reason| !self.is_reason_known(group, reason));
            if let Some(reason) = unclear {
                let words = self.reason(reason, group);
                self.text.push(Tone::Faint, format!(", {words}"));
                self.known_reason = Some(reason.group);
            }
            self.unindexed.push(index);
        }
        self.text.end_line();
    }

    /// The last line about each name.
    fn last_lines(&mut self) -> &SortedMap<(bool, StoryName), LastLine> {
        for index in std::mem::take(&mut self.unindexed) {
            let group = &self.groups[index];
            let line = LastLine { group: index, reason: group.reason.as_ref().map(|reason| reason.group) };
            for member in &group.members {
                let name = StoryName::of(member.subject, self.objects);
                if group.kind.weight() == Weight::Headline {
                    self.last_lines.insert((true, name.clone()), line);
                }
                self.last_lines.insert((false, name), line);
            }
        }
        &self.last_lines
    }

    /// True if the reader knows the reason of a group: it stands just above, or the last line about the same things
    /// had the same reason or is the reason.
    fn is_reason_known(&mut self, group: &Group, reason: &Reason) -> bool {
        let groups = self.groups;
        let is_headline = group.kind.weight() == Weight::Headline;
        let cause_of = |index: &usize| groups[*index].reason.as_ref().map(|reason| reason.group);
        let is_read = std::iter::successors(self.known_reason, cause_of).any(|known| known == reason.group);
        let is_recent = || group.first.since(groups[reason.group].only(&reason.facts).first) < JUST_NOW;
        if is_read && (!is_headline || is_recent()) {
            return true;
        }
        let objects = self.objects;
        let last_lines = self.last_lines();
        group.members.iter().all(|member| {
            let last = last_lines.get(&(is_headline, StoryName::of(member.subject, objects)));
            last.is_some_and(|line| line.group == reason.group || line.reason == Some(reason.group))
        })
    }

    /// The reason of a line. What follows the end of a task is introduced by "after", unless it is a headline.
    fn reason(&self, reason: &Reason, line: &Group) -> String {
        let cause = self.groups[reason.group].only(&reason.facts);
        let group = self.narrator.seen_from(cause, line.members[0].fact);
        let end = group.kind.end_of_task().filter(|_| line.kind.weight() != Weight::Headline);
        match (&group.command, end) {
            (Some(command), _) => {
                reason_of_command(&command.line, command.id, self.objects.names(), group.first, self.locale)
            }
            (None, Some(key)) => {
                let names = group.age.of(&self.narrator.names(&group).text, self.locale);
                say!(self.locale, key, names, at = self.locale.time(group.first))
            }
            (None, None) if group.kind.is_fault() => reason_of_fault(
                &self.narrator.fault_words(group.members[0].fact).noun,
                group.first,
                self.locale,
            ),
            (None, None) => match group.kind.update_reason() {
                Some(key) => say!(
                    self.locale,
                    key,
                    names = self.narrator.names(&group).text,
                    at = self.locale.time(group.first)
                ),
                // The line of the reason itself has the details.
                None => say!(self.locale, "story-because", clause = self.narrator.clause(&group)),
            },
        }
    }

    /// Prints a command and, unless this is an excerpt, its output and how it ended.
    fn print_command(&mut self, command: &CommandLine, at: SimTime) {
        let prompt = format!("{}$ ", self.objects.names().host(command.host));
        self.text.command(&prompt, &typed(&command.line));
        if self.is_excerpt {
            return;
        }
        let Some(CommandAnswer { exit, took, stdout, stderr }) = &command.answer else {
            self.print_indented(Tone::Bad, &say!(self.locale, "story-no-answer"));
            return;
        };
        self.print_output(Tone::Plain, stdout);
        self.print_output(if *exit == 0 { Tone::Plain } else { Tone::Bad }, stderr);
        let after = self.locale.span(took.as_nanos());
        if *exit != 0 {
            self.print_indented(Tone::Bad, &say!(self.locale, "detail-answer", exit, took = after));
            if let Some(late) = late_effect(command.id, self.recording) {
                let late = self.locale.exact_time(late);
                self.print_indented(Tone::Bad, &say!(self.locale, "story-late-effect", late));
            }
            if let Some(creator) = creator(command.id, at, self.recording) {
                let hint = say!(self.locale, "story-same-time", creator);
                self.print_indented(Tone::Faint, &hint);
            }
        } else if *took >= LONG_ANSWER || stdout.is_empty() {
            self.print_indented(Tone::Faint, &say!(self.locale, "story-answered", after));
        }
        if changes_nothing(command.id, at, self.recording) {
            self.print_indented(Tone::Faint, &say!(self.locale, "story-unchanged"));
        }
        let recording = self.recording;
        for progress in recording.progress.iter().filter(|progress| progress.command == command.id) {
            self.print_progress(progress);
        }
    }

    /// The last output of the client while it waited. Tasks in their normal state are left out.
    fn print_progress(&mut self, progress: &ServiceProgress) {
        let lines: Vec<&str> = progress.notable_lines().collect();
        self.print_output(Tone::Faint, &lines.join("\n"));
        match &progress.end {
            None => self.print_indented(Tone::Bad, &say!(self.locale, "story-waited-to-end")),
            Some((at, end)) => {
                let at = self.locale.exact_time(*at);
                match end {
                    ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver => {
                        self.print_indented(Tone::Faint, &say!(self.locale, "story-waited", at));
                    }
                    ProgressEnd::Failed(text) => {
                        self.print_output(Tone::Bad, text);
                        self.print_indented(Tone::Bad, &say!(self.locale, "story-client-failed", at));
                    }
                    ProgressEnd::Lost => {
                        self.print_indented(Tone::Bad, &say!(self.locale, "story-client-lost", at))
                    }
                }
            }
        }
    }

    fn print_output(&mut self, tone: Tone, output: &str) {
        let prefix = format!("{:TIME_WIDTH$}    | ", "");
        self.text.output(&prefix, tone, output.lines().take(self.output_lines_max));
        let hidden = output.lines().count().saturating_sub(self.output_lines_max);
        if hidden > 0 {
            self.print_indented(Tone::Faint, &say!(self.locale, "story-more-lines", hidden));
        }
    }

    fn print_indented(&mut self, tone: Tone, line: &str) {
        self.text.plain(format!("{:TIME_WIDTH$}    ", ""));
        self.text.line(tone, line.trim_end());
    }
}

/// Another command at the same time that creates the object that this one did not find.
fn creator(command: CommandId, at: SimTime, recording: &Recording) -> Option<&str> {
    let (kind, name) =
        recording.command_details(command).errors.iter().find_map(|error| match &error.reason {
            Some(ErrorReason::Missing { kind, name }) => Some((*kind, name)),
            _ => None,
        })?;
    let simultaneous = &recording.facts[recording.facts.partition_point(|record| record.time < at)..];
    simultaneous.iter().take_while(|record| record.time == at).find_map(|record| {
        let Fact::Command { command, line, .. } = &record.fact else { return None };
        let mut changes = recording.command_details(*command).changes.iter();
        let creates = changes
            .any(|change| change.action == Action::Create && change.kind == kind && change.name == *name);
        creates.then_some(&**line)
    })
}
