//! Sentences with "because": the decisive facts about a subject, each with its causes.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::metrics::ObjectIndex;
use sim_core::model::explanation::{PlacementOutcome, WonBy};
use sim_core::model::{CommandId, Fact, FactRecord, ServiceId, Subject, TaskId};
use sim_core::progress::{ProgressEnd, ServiceProgress};

use super::clauses::{because, clause};
use super::starts;
use crate::analysis::blame::is_misconfigured;
use crate::analysis::causes::{is_heartbeat_timeout, late_effect};
use crate::analysis::changes::changes_nothing;
use crate::analysis::decisive_facts::{Replaced, decisive_facts, links, replaced_tasks};
use crate::analysis::joins;
use crate::analysis::losses::Losses;
use crate::analysis::no_effect::Unaffected;
use crate::wording::locale::Locale;
use crate::wording::story::Narrator;
use crate::wording::words::Enumeration;
use crate::{Run, say};

/// Maximum number of causes in a sentence. Of a longer chain, the last one is the origin.
const LINKS_MAX: usize = 3;

/// A fact with its explanation.
pub(crate) struct Reason<'a> {
    pub(crate) fact: &'a FactRecord,
    /// Its causes, nearest first.
    pub(crate) links: Vec<&'a FactRecord>,
    pub(crate) sentence: String,
}

/// The facts that decided the state of the subject, in order of time.
pub(super) fn reasons<'a>(
    subject: Subject,
    facts: &[&'a FactRecord],
    losses: &Losses<'a>,
    narrator: &Narrator<'a>,
) -> Vec<Reason<'a>> {
    let (run, locale) = (losses.run, narrator.locale);
    let unaffected = Unaffected::of(run.recording);
    let mut reasons = Vec::new();
    for fact in decisive_facts(subject, facts, &unaffected, &run.recording.census) {
        let mut reason = explain(fact, None, subject, run, narrator);
        if fact.fact.fault().is_some() {
            let spared = unaffected.spared_by(&narrator.fault(fact.id).facts);
            let names =
                locale.enumerate(spared.map(|host| run.recording.census.names().host(host).to_owned()));
            if names.total > 0 {
                reason.sentence.push_str(&format!("; {}", say!(locale, "why-no-effect", names = names.text)));
            }
        }
        reasons.push(reason);
    }
    if let Subject::Traffic(traffic) = subject {
        let losses = losses.only(traffic);
        for (key, loss) in &losses.by_key {
            if let Some(fact) = run.recording.fact(loss.last) {
                reasons.push(explain(fact, Some(losses.sentence(key, loss, locale)), subject, run, narrator));
            }
        }
    }
    if let Subject::Service(service) = subject {
        reasons.extend(replacements(service, narrator));
        reasons.sort_indirect_by_key(|reason| reason.fact.id);
    }
    reasons
}

/// Why tasks of a service were replaced other than by an update, the most recent reason first.
fn replacements<'a>(service: ServiceId, narrator: &Narrator<'a>) -> Vec<Reason<'a>> {
    let locale = narrator.locale;
    let reason = |Replaced { fact, since, links, tasks }| {
        let Enumeration { text, distinct, .. } = narrator.tasks.list(tasks, locale);
        let (first, last) = (locale.time(since), locale.time(fact.time));
        let first = (first != last).then_some(first);
        let mut sentence = say!(locale, "why-replaced", names = text, count = distinct, first, last);
        append_chain(fact, &links, narrator, &mut sentence);
        Reason { fact, links, sentence }
    };
    replaced_tasks(service, &narrator.causes).into_iter().map(reason).collect()
}

/// Puts a fact and its causes into a sentence: `web.3 was created at 43.913 s, because worker-2 went Down at 43.912 s:
/// its heartbeats stopped because of the crash of worker-2 at 30 s`.
///
/// `group_sentence` replaces the words for the fact, if that stands for a group. `asked` is the subject of the answer.
fn explain<'a>(
    fact: &'a FactRecord,
    group_sentence: Option<String>,
    asked: Subject,
    run: &'a Run<'a>,
    narrator: &Narrator<'a>,
) -> Reason<'a> {
    let locale = narrator.locale;
    let recording = run.recording;
    let links = links(fact, &narrator.causes);
    let mut sentence =
        group_sentence.or_else(|| answer(fact, run, narrator)).unwrap_or_else(|| clause(fact, narrator));
    if let Fact::TaskAssigned { task, .. } = fact.fact {
        sentence.extend(placement(task, run, locale).map(|reason| format!(": {reason}")));
        return Reason { fact, links: Vec::new(), sentence };
    }
    if let Fact::Answer { command, .. } = fact.fact
        && changes_nothing(command, SimTime::ZERO, recording)
    {
        sentence.push_str(&format!("; {}", say!(locale, "why-unchanged")));
    }
    if let Fact::Answer { command, exit: 0, .. } = fact.fact
        && let Some(end) = end_of_client(command, recording, locale)
    {
        sentence.push_str(&format!("; {end}"));
    } else if let Fact::Answer { command, .. } = fact.fact
        && let Some(late) = late_effect(command, recording)
    {
        sentence.push_str(&format!("; {}", say!(locale, "why-late-effect", at = locale.time(late))));
    }
    // Events of the timeline need no reason, answers and updates belong to their command, and a missing common network
    // needs no event.
    let has_same_subject = |link: &&FactRecord| link.fact.subject() == fact.fact.subject();
    let is_asked = |link: &&FactRecord| matches!(asked, Subject::Command(_)) && link.fact.subject() == asked;
    let is_complete = matches!(fact.fact, Fact::Command { .. })
        || fact.fact.fault().is_some()
        || links.first().is_some_and(is_asked)
        || matches!(fact.fact, Fact::Answer { .. }) && links.first().is_none_or(has_same_subject);
    if !is_complete && !is_misconfigured(fact, recording) {
        append_chain(fact, &links, narrator, &mut sentence);
    }
    Reason { fact, links, sentence }
}

/// Why the scheduler chose the node of a task, if the run has recorded that.
fn placement(task: TaskId, run: &Run<'_>, locale: Locale) -> Option<String> {
    let decision = run.placement?.decisions.iter().rfind(|decision| decision.task == task)?;
    let PlacementOutcome::Placed { won_by, .. } = decision.outcome else { return None };
    let reason = ranking(won_by, &run.recording.census, locale);
    let rejected =
        starts::rejections(decision, None, run.recording, locale).filter(|_| won_by == WonBy::OnlyNode);
    Some(rejected.map_or_else(|| reason.clone(), |rejected| format!("{reason}; {rejected}")))
}

/// Why a node has won. The English belongs to the scheduler.
fn ranking(won_by: WonBy, objects: &ObjectIndex, locale: Locale) -> String {
    let key = match won_by {
        WonBy::OnlyNode => "rank-only-node",
        WonBy::OnlyNodeOfBranch => "rank-only-node-of-branch",
        WonBy::FewerFailures(_) => "rank-fewer-failures",
        WonBy::FewerTasksOfService(_) => "rank-fewer-tasks-of-service",
        WonBy::FewerTasks(_) => "rank-fewer-tasks",
        WonBy::Tie(_) => "rank-tie",
        WonBy::OrderOfGroup(_) => "rank-order-of-group",
        WonBy::ClassicStrategy => "rank-classic",
    };
    let other = won_by.rival().map(|other| objects.node_name(other)).unwrap_or_default();
    locale
        .translation(key, &[("node", other.into())])
        .unwrap_or_else(|| won_by.text(|node| objects.node_name(node)))
}

/// The answer of a command, in the past tense. None for other facts.
fn answer(record: &FactRecord, run: &Run<'_>, narrator: &Narrator<'_>) -> Option<String> {
    let locale = narrator.locale;
    let Fact::Answer { command, exit, took, .. } = &record.fact else { return None };
    let at = locale.time(record.time);
    let took = locale.span(took.as_nanos());
    if *exit == 0 {
        return Some(say!(locale, "why-was-answered", at, took));
    }
    let obstacle = joins::obstacle(record, run);
    let obstacle = obstacle
        .map_or_else(String::new, |fault| narrator.fault(fault.id).during(narrator.recording, locale));
    let errors = run.recording.command_details(*command).errors.iter();
    let errors: Vec<&str> = errors.flat_map(|error| error.printed.lines()).collect();
    Some(say!(locale, "why-failed", at, took, exit, obstacle, errors = errors.join("; ")))
}

/// The end of a client that waited for the tasks after its command was answered. If it waited for several services, the
/// one with an error counts, or the last one.
pub(super) fn end_of_client(command: CommandId, recording: &Recording, locale: Locale) -> Option<String> {
    let waits = || recording.progress.iter().filter(|progress| progress.command == command);
    let has_failed = |progress: &&ServiceProgress| matches!(progress.end, Some((_, ProgressEnd::Failed(_))));
    let end = &waits().find(has_failed).or_else(|| waits().next_back())?.end;
    let at = end.as_ref().map_or_else(String::new, |(at, _)| locale.time(*at));
    Some(match end.as_ref().map(|(_, end)| end) {
        None => say!(locale, "why-client-waits"),
        Some(ProgressEnd::Converged | ProgressEnd::JobComplete | ProgressEnd::UpdateOver) => {
            say!(locale, "why-client-waited", at)
        }
        Some(ProgressEnd::Failed(text)) => {
            say!(locale, "why-client-failed", at, text)
        }
        Some(ProgressEnd::Lost) => say!(locale, "why-client-lost", at),
    })
}

/// Appends the causes `links` to the sentence about a fact. Of a long chain, only the nearest ones and the origin.
fn append_chain(fact: &FactRecord, links: &[&FactRecord], narrator: &Narrator<'_>, sentence: &mut String) {
    let locale = narrator.locale;
    let named_count = if links.len() > LINKS_MAX { LINKS_MAX - 1 } else { links.len() };
    let mut effect = fact;
    for link in &links[..named_count] {
        let is_outage = is_heartbeat_timeout(effect) && link.fact.fault().is_some();
        let because = because(link, narrator);
        *sentence = match is_outage {
            true => say!(locale, "why-heartbeats-stopped", sentence = *sentence, because),
            false => format!("{sentence}, {because}"),
        };
        effect = link;
    }
    if let Some(last) = links.last().filter(|_| links.len() > named_count) {
        *sentence = say!(locale, "why-ultimately", sentence = *sentence, because = because(last, narrator));
    }
}
