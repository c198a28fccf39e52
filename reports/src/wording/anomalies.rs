//! Anomalies, the named exceptions of Swarm's guarantees, and the outcomes of work, in words.
use sim_core::RestartRefusal;
use sim_core::invariants::Exception;
use sim_core::kernel::SimDuration;
use sim_core::model::{CommandId, Fact, RestartCondition};

use crate::analysis::anomalies::{
    Anomaly, AnomalyKind, CutOffWork, FailedWork, IdleReplicas, Overlap, OverlapReason, SharedName,
    UndoneScaling,
};
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::outcomes::{WorkOutcome, WorkState};
use crate::analysis::roles::Role;
use crate::wording::entries::entry_clause;
use crate::wording::locale::Locale;
use crate::wording::obstacles::tenths;
use crate::wording::words::{command_words, typed};
use crate::{Run, say};

/// What an anomaly has cost, as a clause without its trigger: `db ran twice for 75.8 s, on w1 and w2`.
pub(crate) fn cost(anomaly: &Anomaly, run: &Run<'_>, locale: Locale) -> String {
    let Anomaly { service, count, is_lasting, .. } = anomaly;
    match &anomaly.kind {
        AnomalyKind::RanTwice(overlap) => overlap_cost(anomaly, overlap, run, locale),
        AnomalyKind::Killed(kill) if kill.needs.is_some() => say!(locale, "anomaly-killed", service, count),
        AnomalyKind::Killed(_) => say!(locale, "anomaly-killed.ignores", service, count),
        AnomalyKind::CutOff(work) => {
            let key = if work.repeated_at.is_some() { "anomaly-repeated" } else { "anomaly-cut-off" };
            say!(locale, key, service, count, time = tenths(work.worked, locale))
        }
        AnomalyKind::Failed(work) => {
            say!(locale, "anomaly-failed", service, count, code = work.code.to_string())
        }
        AnomalyKind::Exited(_) => say!(locale, "anomaly-exited", service, count),
        AnomalyKind::WaitingClient { command, .. } => waiting_client(*command, service, run, locale),
        AnomalyKind::UndoneScaling(UndoneScaling { from, to, .. }) => {
            say!(locale, "anomaly-scaling", service, from, to)
        }
        AnomalyKind::Idle(IdleReplicas { idle, running }) => {
            say!(locale, "anomaly-idle", service, idle, running)
        }
        AnomalyKind::SharedName(SharedName { name, services, hidden: Some(hidden), .. }) => {
            say!(locale, "anomaly-hidden-name", service, name, other = services[0], hidden)
        }
        AnomalyKind::SharedName(SharedName { name, services, .. }) => {
            let services = locale.enumerate(services.iter().cloned()).text;
            say!(locale, "anomaly-name", service, name, services, is_lasting)
        }
    }
}

/// `` `service scale web` at 120 s never returns ``
fn waiting_client(id: CommandId, service: &str, run: &Run<'_>, locale: Locale) -> String {
    for record in &run.recording.facts {
        if let Fact::Command { command, line, .. } = &record.fact
            && *command == id
        {
            let command = command_words(line, id, run.recording.census.names());
            return say!(locale, "anomaly-client", command, at = locale.moment(record.time));
        }
    }
    say!(locale, "anomaly-client.forgotten", service)
}

/// Why an anomaly has happened, in one or two sentences.
pub(crate) fn explain(anomaly: &Anomaly, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let service = &anomaly.service;
    match &anomaly.kind {
        AnomalyKind::RanTwice(overlap) => explain_overlap(overlap, run, locale),
        AnomalyKind::Killed(kill) => {
            let (grace, needs) =
                (locale.short_span(kill.grace), kill.needs.map(|needs| locale.short_span(needs)));
            let raised = kill.was_raised.then(|| say!(locale, "anomaly-killed.raised"));
            [say!(locale, "anomaly-killed.why", service, grace, needs)].into_iter().chain(raised).collect()
        }
        AnomalyKind::CutOff(work) => explain_cut_off(anomaly, work, run, locale),
        AnomalyKind::Failed(work) => explain_failure(anomaly, work, locale),
        AnomalyKind::Exited(refusal) => {
            let condition = if *refusal == RestartRefusal::Never { "none" } else { "on-failure" };
            vec![say!(
                locale,
                "anomaly-exited.why",
                service,
                at = locale.moment(anomaly.period.start),
                condition
            )]
        }
        AnomalyKind::WaitingClient { is_periodic: false, .. } => {
            vec![say!(locale, "anomaly-client.why", service)]
        }
        AnomalyKind::WaitingClient { is_periodic: true, .. } => {
            vec![say!(locale, "anomaly-client.periodic", service)]
        }
        AnomalyKind::UndoneScaling(scaling) => explain_scaling(scaling, run, locale),
        AnomalyKind::Idle(_) => vec![say!(locale, "anomaly-idle.why")],
        AnomalyKind::SharedName(shared) => {
            let network = run.recording.census.network_name(shared.network).unwrap_or_default();
            let why = match shared.hidden {
                Some(_) => say!(locale, "anomaly-hidden-name.why", name = shared.name, network),
                None => say!(locale, "anomaly-name.why", name = shared.name, network),
            };
            let shares =
                answer_shares(shared, locale).map(|shares| say!(locale, "anomaly-name.shares", shares));
            [why].into_iter().chain(shares).collect()
        }
    }
}

/// What Swarm does in a named exception, as a sentence that ends with its name.
pub(crate) fn exception_sentence(exception: Exception, service: &str, locale: Locale) -> String {
    say!(locale, "anomaly-sentence", clause = exception_clause(exception, service, locale))
}

/// [`exception_sentence`] without a full stop.
pub(crate) fn exception_clause(exception: Exception, service: &str, locale: Locale) -> String {
    let name = exception_name(exception);
    let key = format!("exception-{name}");
    let clause = locale.find_with(&key, &[("service", service.into())]);
    let clause = clause.unwrap_or_else(|| say!(locale, "exception-other"));
    say!(locale, "exception-known", clause, name)
}

/// The name of an exception in the manual and in JSON.
pub(crate) fn exception_name(exception: Exception) -> &'static str {
    Exception::ALL.iter().find(|(known, _)| *known == exception).map_or("", |(_, name)| name)
}

/// `one_api answered 75 and two_api answered 75`. None if no request was answered.
pub(crate) fn answer_shares(shared: &SharedName, locale: Locale) -> Option<String> {
    let shares: Vec<String> = shared
        .answers
        .iter()
        .map(|(service, count)| say!(locale, "why-alias-answered", service, count))
        .collect();
    (!shares.is_empty()).then(|| locale.conjoin(&shares))
}

/// `cleanup ran 6 times, about every 5 min, and each run succeeded.`
pub(crate) fn outcome_sentence(outcome: &WorkOutcome, locale: Locale) -> String {
    let sentence = say!(locale, "anomaly-sentence", clause = outcome_clause(outcome, locale));
    match outcome.stays_stopped_by {
        Some(RestartCondition::None) => say!(locale, "work-not-restarted", sentence),
        Some(_) => say!(locale, "work-stays-stopped", sentence, condition = "on-failure"),
        None => sentence,
    }
}

/// [`outcome_sentence`] without a full stop.
pub(crate) fn outcome_clause(outcome: &WorkOutcome, locale: Locale) -> String {
    let clause = runs_clause(outcome, locale);
    match &outcome.not_started {
        Some((count, error)) if outcome.runs > 0 => say!(locale, "work-not-started", clause, count, error),
        Some(_) | None => clause,
    }
}

fn runs_clause(outcome: &WorkOutcome, locale: Locale) -> String {
    let WorkOutcome { service, runs, succeeded, failed, cut_off, .. } = outcome;
    if *runs == 0 {
        return say!(locale, "work-not-run", service);
    }
    let mut ends = Vec::new();
    for (key, count) in [("work-succeeded", succeeded), ("work-failed", failed), ("work-cut-off", cut_off)] {
        ends.extend((*count > 0).then(|| say!(locale, key, count)));
    }
    let tally = (failed + cut_off > 0 && *runs > 1).then(|| locale.conjoin(&ends));
    if let (Role::Periodic(schedule), true) = (outcome.role, succeeded + failed + cut_off > 0) {
        let Some(interval) = outcome.interval else {
            let key = if failed + cut_off > 0 { "work-periodic.first-bad" } else { "work-periodic.first" };
            return say!(locale, key, service, delay = locale.rounded_span(schedule.delay));
        };
        let every = locale.rounded_span(roughly(interval));
        return say!(
            locale,
            "work-periodic",
            service,
            runs,
            every,
            tally,
            is_running = outcome.state == WorkState::Running
        );
    }
    let clause = match outcome.state {
        WorkState::Finished(at) => say!(locale, "work-finished", service, at = locale.moment(at)),
        WorkState::Running => say!(locale, "work-running", service),
        WorkState::Waiting => say!(locale, "work-waiting", service),
        WorkState::Idle | WorkState::Unfinished => say!(locale, "work-unfinished", service),
    };
    say!(locale, "work-once", clause, runs, tally)
}

fn overlap_cost(anomaly: &Anomaly, overlap: &Overlap, run: &Run<'_>, locale: Locale) -> String {
    let objects = &run.recording.census;
    let time = tenths(overlap.period.end.since(overlap.period.start), locale);
    if anomaly.count > 1 {
        let key =
            if anomaly.entry.is_some() && !overlap.is_single && overlap.reason != OverlapReason::Unmanaged {
                "anomaly-twice.tasks"
            } else {
                "anomaly-twice.often"
            };
        let clause = say!(locale, key, service = anomaly.service, count = anomaly.count, time);
        return if anomaly.is_lasting { say!(locale, "anomaly-twice.goes-on", clause) } else { clause };
    }
    let name = if overlap.is_single { anomaly.service.clone() } else { objects.task_name(overlap.new) };
    let mut hosts = overlap.hosts.map(|host| objects.names().host(host).to_owned()).to_vec();
    hosts.dedup();
    let key = if overlap.is_lasting { "anomaly-twice.lasting" } else { "anomaly-twice" };
    say!(locale, key, name, time, hosts = locale.conjoin(&hosts))
}

fn explain_overlap(overlap: &Overlap, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let objects = &run.recording.census;
    let (task, host) = (objects.task_name(overlap.old), objects.names().host(overlap.hosts[0]));
    let mut clause = match overlap.reason {
        OverlapReason::LostNode(_) => say!(locale, "anomaly-twice.lost-node", task, host),
        OverlapReason::StopTimeout => say!(locale, "anomaly-twice.timeout", task),
        OverlapReason::NewLeader => say!(locale, "anomaly-twice.new-leader", task),
        OverlapReason::PausedUpdate => say!(locale, "anomaly-twice.paused", task),
        OverlapReason::ClearedStatus(at) => {
            say!(locale, "anomaly-twice.cleared-status", task, time = locale.time(at))
        }
        OverlapReason::Unmanaged => say!(locale, "anomaly-twice.unmanaged", task, host),
        OverlapReason::Surplus => say!(locale, "anomaly-twice.surplus", task),
    };
    if let Some(exception) = overlap.reason.exception() {
        clause = say!(locale, "exception-known", clause, name = exception_name(exception));
    }
    let mut sentences = vec![say!(locale, "anomaly-sentence", clause)];
    if overlap.shares_data {
        sentences.push(say!(locale, "anomaly-twice.same-data"));
    } else if overlap.has_data {
        sentences.push(say!(locale, "anomaly-twice.data", is_apart = overlap.hosts[0] != overlap.hosts[1]));
    }
    sentences
}

fn explain_cut_off(anomaly: &Anomaly, work: &CutOffWork, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let (service, host) = (&anomaly.service, run.recording.census.names().host(work.host));
    let event = work.by.and_then(|entry| entry_clause(entry, run, &FaultIndex::of(run.recording), locale));
    let ended =
        say!(locale, "anomaly-cut-off.why", service, host, event, at = locale.moment(anomaly.worst.start));
    let sequel = match work.repeated_at {
        Some(at) => Some(say!(locale, "anomaly-repeated.why", at = locale.moment(at))),
        None => work.is_given_up.then(|| say!(locale, "anomaly-cut-off.given-up")),
    };
    [ended].into_iter().chain(sequel).collect()
}

fn explain_failure(anomaly: &Anomaly, work: &FailedWork, locale: Locale) -> Vec<String> {
    let at = locale.moment(anomaly.worst.start);
    let policy = match work.refusal {
        RestartRefusal::AttemptsUsed { .. } => {
            say!(locale, "anomaly-failed.attempts", count = work.attempts, at)
        }
        RestartRefusal::Never | RestartRefusal::OnlyFailures | RestartRefusal::JobDone => {
            say!(locale, "anomaly-failed.never", at)
        }
    };
    let client = work.has_waiting_client.then(|| say!(locale, "anomaly-failed.client"));
    [policy].into_iter().chain(client).collect()
}

fn explain_scaling(scaling: &UndoneScaling, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let mut sentences = vec![say!(locale, "anomaly-scaling.why", to = scaling.to)];
    if let Some(record) = run.recording.fact(scaling.scaled_by)
        && let Fact::Command { line, .. } = &record.fact
    {
        sentences.push(say!(
            locale,
            "anomaly-scaling.by",
            line = typed(line),
            at = locale.moment(record.time)
        ));
    }
    sentences
}

/// A span in whole minutes from three minutes on, and else in whole seconds.
fn roughly(span: SimDuration) -> SimDuration {
    let unit_ms = if span.as_secs() >= 180 { 60_000 } else { 1_000 };
    SimDuration::from_millis((span.as_millis() + unit_ms / 2) / unit_ms * unit_ms)
}
