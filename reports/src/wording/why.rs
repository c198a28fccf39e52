//! Explains the state of something: conclusions, reasons from the chains of causes, what it is waiting for, and its facts.
//!
//! The run ends at the time in question, so "right now" is the end of the run. What keeps a service from serving comes
//! from the record of obstacles. Facts and the view of the cluster add the evidence.
mod aliases;
mod chains;
mod clauses;
mod commands;
mod conclusions;
mod final_state;
mod hangs;
mod hindrances;
mod history;
mod impact;
mod incidents;
mod lines;
mod obstacles;
mod overlaps;
mod present;
mod problems;
mod quorum;
mod reasons;
mod restart_loops;
mod roots;
mod slots;
mod slowness;
mod starts;
mod state;
mod subject;
mod summary;
mod totals;
mod traffic;
mod updates;
pub(crate) mod waits;

use std::borrow::Cow;
use std::ops::RangeInclusive;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect, SortedSet};
use sim_core::model::{BackendEvent, ExplainRequest, Fact, FactRecord, Subject, TaskState, TrafficId};

use self::history::{Entry, history};
use self::lines::{INDENT, answer, command_name, line, paragraph};
pub use self::problems::{Problem, ProblemKind};
pub(crate) use self::reasons::Reason;
use self::reasons::reasons;
pub use self::subject::UnknownSubject;
use self::summary::Summary;
use crate::analysis::answer::RunAnswer;
use crate::analysis::blame::{Harm, HarmKind, is_misconfigured};
use crate::analysis::losses::Losses;
use crate::analysis::remedy::Remedy;
use crate::analysis::subject_facts::{facts_about, link_faults};
use crate::analysis::subject_impact::SubjectImpact;
use crate::analysis::task_ends::unrequested_ends;
use crate::analysis::task_names::namesakes;
use crate::wording::harms::append_harms;
use crate::wording::locale::Locale;
use crate::wording::losses::{append_delays, losses_text};
use crate::wording::story::Narrator;
use crate::wording::text::{Text, Tone};
use crate::wording::words::{forgotten, subject_name};
use crate::{Run, say};

/// Maximum number of lines in the history. The last ones are shown.
const LINES_MAX: usize = 40;

/// Maximum number of reasons. The last ones are shown.
const REASONS_MAX: usize = 12;

/// The explanation of the state of a subject at the end of a run.
pub struct Answer<'a> {
    pub(crate) run: &'a Run<'a>,
    pub(crate) subject: Subject,
    pub(crate) narrator: Narrator<'a>,
    summary: Summary,
    pub(crate) impact: Option<SubjectImpact>,
    pub(crate) reasons: Vec<Reason<'a>>,
    /// What the subject is waiting for, in sentences.
    pub(crate) now: Vec<String>,
    pub(crate) facts: Vec<&'a FactRecord>,
    /// The answer of the whole run, if the subject is a service or a traffic source.
    pub(crate) of_run: Option<RunAnswer<'a>>,
}

/// Explains the state of a task, node, host, service, command or traffic source at the end of the run. The run must
/// have kept its facts.
///
/// A task is named `web.2`, which means the newest task of that name, `web.2#1` for the first one, `the old web.2` for
/// the one before the newest, or by the start of its id. A command is named by its `id` in the scenario.
/// Names from traces, such as `service/web`, are unambiguous. `leader`, `quorum` and `managers` ask about the
/// managers as a whole.
///
/// # Errors
/// If nothing has this name.
pub fn why<'a>(run: &'a Run<'a>, name: &str) -> Result<Answer<'a>, UnknownSubject> {
    why_in(run, name, Locale::ENGLISH)
}

/// Like [`why`], in a language.
///
/// # Errors
/// If nothing has this name.
pub fn why_in<'a>(run: &'a Run<'a>, name: &str, locale: Locale) -> Result<Answer<'a>, UnknownSubject> {
    why_with(run, name, locale, || RunAnswer::of(run))
}

/// Like [`why_in`]. `derive` gives the answer of the whole run, if the subject needs it.
///
/// # Errors
/// If nothing has this name.
pub fn why_with<'a>(
    run: &'a Run<'a>,
    name: &str,
    locale: Locale,
    derive: impl FnOnce() -> RunAnswer<'a>,
) -> Result<Answer<'a>, UnknownSubject> {
    let subject = subject::find(run, name)?;
    let of_run = matches!(subject, Subject::Service(_) | Subject::Traffic(_)).then(derive);
    let narrator = Narrator::numbering_tasks(run.recording, locale);
    let facts = facts_about(subject, &narrator.causes);
    let now = waits::now(subject, run, locale);
    let losses = match &of_run {
        Some(answer) => Cow::Borrowed(&answer.losses),
        None => Cow::Owned(Losses::collect(run)),
    };
    let reasons = reasons(subject, &facts, &losses, &narrator);
    // What there is to say about a task that has ended is why it has.
    let end = if let Subject::Task(task) = subject {
        run.recording.census.task(task).and_then(|task| task.ended)
    } else {
        None
    };
    let of_end = reasons.iter().find(|reason| Some(reason.fact.id) == end);
    let impacts = run.recording.impact();
    let impact = SubjectImpact::of(subject, &impacts, run.recording);
    let summary = summary::summary(
        subject,
        of_end.map(|reason| &reason.sentence),
        &now,
        &impacts,
        of_run.as_ref(),
        &losses,
        &narrator,
    );
    Ok(Answer { run, subject, narrator, summary, impact, reasons, now, facts, of_run })
}

/// The name of the task that [`why`] would explain: `web.2` for the start of its id. None for other subjects.
#[must_use]
pub fn task_name(run: &Run<'_>, name: &str) -> Option<String> {
    let Ok(Subject::Task(task)) = subject::find(run, name) else { return None };
    Some(run.recording.census.task_name(task))
}

/// A fact and its causes, nearest first, one per line. The run must have kept its facts.
#[must_use]
pub fn chain_of_causes(run: &Run<'_>, fact: &FactRecord) -> Text {
    let mut text = Text::new();
    chains::whole(fact, run, &Narrator::new(run.recording, Locale::ENGLISH), &mut text);
    text
}

impl<'a> Answer<'a> {
    /// What the answer is about.
    #[must_use]
    pub fn subject(&self) -> Subject {
        self.subject
    }

    /// The conclusions of the answer, which the text has under "In short". Here the first has the state and its main problem,
    /// however long that is.
    #[must_use]
    pub fn conclusions(&self) -> &[String] {
        &self.summary.conclusions
    }

    /// Adds the changes that were tried against lost requests and incidents.
    #[must_use]
    pub fn with_remedies(self, remedies: &'a [Remedy]) -> Self {
        Answer { of_run: self.of_run.map(|answer| answer.with_remedies(remedies)), ..self }
    }

    /// The answer as text.
    #[must_use]
    pub fn text(&self) -> Text {
        let locale = self.narrator.locale;
        let mut text = Text::new();
        let at = locale.time(self.run.recording.ended);
        text.line(Tone::Heading, say!(locale, "why-heading", subject = self.heading(), at));
        if let Some(others) = self.other_commands().or_else(|| self.other_tasks()) {
            text.line(Tone::Faint, others);
        }
        if let Some(forgotten) = forgotten(self.recording(), locale) {
            text.line(Tone::Faint, say!(locale, "why-forgotten", forgotten));
        }
        paragraph(&say!(locale, "why-in-short"), self.summary.lines.iter().map(String::as_str), &mut text);
        let impact = self.impact.as_ref().map(|impact| impact.sentences(locale)).unwrap_or_default();
        paragraph(&say!(locale, "why-impact"), impact.iter().map(String::as_str), &mut text);
        self.append_incidents(&mut text);
        self.append_recoveries(&mut text);
        let hidden = self.reasons.len().saturating_sub(REASONS_MAX);
        let left_out = (hidden > 0).then(|| say!(locale, "why-earlier-reasons", hidden));
        let reasons = self.reasons[hidden..].iter().map(|reason| reason.sentence.as_str());
        paragraph(&say!(locale, "why-why"), left_out.as_deref().into_iter().chain(reasons), &mut text);
        self.explain_hint(&mut text);
        let not_in_summary = self
            .now
            .iter()
            .filter(|sentence| self.now.len() == 1 || !self.summary.conclusions.contains(sentence));
        paragraph(&say!(locale, "why-now"), not_in_summary.map(String::as_str), &mut text);
        if let Subject::Traffic(traffic) = self.subject {
            self.append_losses(traffic, &mut text);
        }
        self.append_harms(&mut text);
        self.history(&mut text);
        let has_cause =
            |last: &FactRecord| self.recording().causes(last.id).any(|cause| cause.fact != Fact::Start);
        if let Some(last) = self
            .notable_facts()
            .next_back()
            .filter(|last| has_cause(last) && !is_misconfigured(last, self.run.recording))
        {
            text.section(&say!(locale, "why-causes"));
            chains::shortened(last, self.run, &self.narrator, &mut text);
        }
        text
    }

    /// For a task that has got a node: which decisions of the scheduler the run has to record for the answer to
    /// say why, and the time from its creation to its assignment.
    #[must_use]
    pub fn placement_request(&self) -> Option<(ExplainRequest, RangeInclusive<SimTime>)> {
        let Subject::Task(task) = self.subject else { return None };
        let objects = &self.recording().census;
        let entry = objects.task(task)?;
        let assigned = self.facts.iter().find(|record| matches!(record.fact, Fact::TaskAssigned { .. }))?;
        Some((
            ExplainRequest { service: objects.service_name(entry.service?), slot: Some(entry.slot) },
            self.facts.first()?.time..=assigned.time,
        ))
    }

    /// Appends the outages and the lost data of a service. One that is meant to end is judged by its work, and has no outages.
    fn append_harms(&self, text: &mut Text) {
        let Some((name, answer)) = self.service_name().zip(self.of_run.as_ref()) else { return };
        let serves = answer.work.iter().all(|outcome| outcome.service != name);
        let is_wanted =
            |harm: &Harm| harm.service == name && (serves || matches!(harm.kind, HarmKind::Data { .. }));
        append_harms(text, self.recording(), is_wanted, self.narrator.locale);
    }

    /// Appends the sections on the lost and the late requests of a source.
    fn append_losses(&self, source: TrafficId, text: &mut Text) {
        let locale = self.narrator.locale;
        let Some(RunAnswer { losses, .. }) = &self.of_run else { return };
        // A delay can be a side effect of what other sources have lost.
        let delays = losses.delays(Some(source));
        let losses = losses.only(source);
        if let Some(lost) = losses_text(&losses, &SortedSet::new(), locale) {
            text.section(&say!(locale, "report-losses"));
            text.append(lost);
        }
        append_delays(text, &losses, &delays, locale);
    }

    /// For a task that the scheduler has considered, where to see how it ranked the nodes.
    fn explain_hint(&self, text: &mut Text) {
        let locale = self.narrator.locale;
        let is_decision = |record: &&FactRecord| {
            matches!(record.fact, Fact::TaskAssigned { .. } | Fact::TaskState { to: TaskState::Pending, .. })
        };
        if matches!(self.subject, Subject::Task(_)) && self.facts.iter().any(is_decision) {
            let name = subject_name(self.subject, &self.recording().census, locale);
            text.line(Tone::Faint, format!("  {}", say!(locale, "why-explain", name)));
        }
    }

    pub(crate) fn recording(&self) -> &'a Recording {
        self.run.recording
    }

    fn heading(&self) -> String {
        let locale = self.narrator.locale;
        let name = self.narrator.name(self.subject);
        match self.subject {
            Subject::Task(task) => {
                say!(locale, "why-task", name, id = task.text(self.recording().census.names().seed()))
            }
            Subject::Service(_) => say!(locale, "why-service", name),
            Subject::Node(_) => say!(locale, "why-node", name),
            Subject::Host(_) => say!(locale, "why-host", name),
            Subject::Command(command) => command_name(command, self.run, locale),
            Subject::Traffic(_) => say!(locale, "why-traffic", name),
            Subject::Run => say!(locale, "why-managers"),
            Subject::Network(_) => name,
        }
    }

    /// If the `id` stands for a list of commands: how to ask for the others.
    fn other_commands(&self) -> Option<String> {
        let locale = self.narrator.locale;
        let Subject::Command(command) = self.subject else { return None };
        let names = &self.run.scenario.command_names;
        let (_, name) = names.iter().find(|(id, _)| *id == command)?;
        let others = names.iter().filter(|(id, other)| other == name && *id != command);
        let others: Vec<String> = others.map(|(id, _)| format!("command/{}", id.0)).collect();
        (!others.is_empty())
            .then(|| say!(locale, "why-other-commands", count = others.len() + 1, others = others.join(", ")))
    }

    /// If other tasks have had the name of this one: how to ask for them.
    fn other_tasks(&self) -> Option<String> {
        let locale = self.narrator.locale;
        let Subject::Task(task) = self.subject else { return None };
        let objects = &self.recording().census;
        let others = self
            .narrator
            .tasks
            .list(namesakes(task, objects).into_iter().filter(|other| *other != task), locale);
        (others.total > 0).then(|| {
            say!(
                locale,
                "why-other-tasks",
                count = others.total + 1,
                name = objects.task_name(task),
                others = others.text
            )
        })
    }

    /// The facts without those that only say that a service was created, or that a load balancer has learned a backend.
    fn notable_facts(&self) -> impl DoubleEndedIterator<Item = &'a FactRecord> {
        let is_routine = |fact: &Fact| match self.subject {
            Subject::Service(_) => matches!(fact, Fact::ServiceCreated { .. }),
            Subject::Node(_) | Subject::Host(_) => {
                matches!(fact, Fact::Backends { event: BackendEvent::Added, .. })
            }
            Subject::Run
            | Subject::Task(_)
            | Subject::Network(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => false,
        };
        self.facts.iter().copied().filter(move |record| !is_routine(&record.fact))
    }

    /// Appends the section with the facts about the subject. For a service it includes the ends of its tasks, and for
    /// a host the faults of its links.
    fn history(&self, text: &mut Text) {
        let locale = self.narrator.locale;
        let mut facts: Vec<&FactRecord> = self.notable_facts().collect();
        if let Subject::Service(service) = self.subject {
            facts.extend(unrequested_ends(service, self.recording()));
        }
        facts.extend(link_faults(self.subject, self.run).into_iter().flatten());
        facts.sort_indirect_by_key(|record| record.id);
        text.section(&say!(locale, "why-history"));
        let mut entries = history(&facts, &self.narrator);
        entries.sort_indirect_by_key(|entry| entry.group.first);
        let hidden = entries.len().saturating_sub(LINES_MAX);
        if hidden > 0 {
            text.line(Tone::Faint, format!("{INDENT}{}", say!(locale, "why-earlier-lines", hidden)));
        }
        for Entry { group, message } in &entries[hidden..] {
            let single = group.single().and_then(|fact| self.recording().fact(fact));
            let answer = single.and_then(|record| answer(record, self.run, &self.narrator));
            line(group.first, &answer.unwrap_or_else(|| self.narrator.whole_line(group)), text);
            if let Some(message) = message {
                text.line(Tone::Faint, format!("{INDENT}| {message}"));
            }
        }
        if facts.is_empty() {
            let is_service = matches!(self.subject, Subject::Service(_));
            let key = if is_service { "why-only-routine" } else { "why-no-events" };
            text.line(Tone::Plain, format!("{INDENT}{}", say!(locale, key)));
        }
    }
}
