//! What is not news, in few words: the findings that any update has too, and what a bad release would do.
use from_stack::trial::{ServicePlan, WhatIf, what_if};
use from_stack::words::{distinct, full_list, grouped, list, span};
use reports::{counted, plural};
use sim_core::kernel::{SimDuration, SortIndirect};

use super::summary::{ASSUMED_NODES, ASSUMED_TIMES};
use crate::findings::{Finding, Setting, Topic, kinds, summarize_settings};
use crate::plan::Plan;

/// The most kinds of pre-existing findings that one part of the line names.
const KINDS_MAX: usize = 3;
/// From this length on, the time of a rollback is named.
const SLOW_ROLLBACK: SimDuration = SimDuration::from_secs(300);

/// The pre-existing findings that matter for this change. None if there are none.
pub(super) fn line(report: &Plan) -> Option<String> {
    let (passing, others): (Vec<&Finding>, Vec<&Finding>) =
        report.standing().filter(|finding| finding.matters()).partition(|finding| finding.is_transient);
    let (data, others): (Vec<&Finding>, Vec<&Finding>) =
        others.into_iter().partition(|finding| finding.topic() == Some(Topic::Data));

    let opening = if data.is_empty() { "As before" } else { "Also as before" };
    let is_broken = report.broken.iter().any(|problem| !problem.diagnosis.services.is_empty());
    let state = if is_broken { " in this state" } else { "" };
    let parts = [
        (!passing.is_empty())
            .then(|| format!("As with any update{state}: {}.", interruptions(report, &passing))),
        inherent(&passing),
        remedies(&passing),
        summary_by_kind("As before, data is at risk", &data),
        summary_by_kind(opening, &others),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    (!parts.is_empty()).then(|| format!("{} ({})", parts.join(" "), flags(report, &passing, &data, &others)))
}

/// The problems of the services that the deployment leaves alone. None if there are none.
pub(super) fn broken(report: &Plan) -> Option<String> {
    let mut findings: Vec<&Finding> =
        report.standing().filter(|finding| finding.is_broken_already()).collect();
    let more = findings.split_off(KINDS_MAX.min(findings.len()));
    let mut sentences: Vec<String> =
        findings.iter().map(|finding| super::findings::sentence(report, finding)).collect();
    sentences.extend((!more.is_empty()).then(|| format!("Also: {}.", by_kind(&more))));
    (!sentences.is_empty()).then(|| format!("Broken already, and unchanged: {}", sentences.join(" ")))
}

/// `That is inherent for db, which has data.` None if no interruption is inherent.
fn inherent(findings: &[&Finding]) -> Option<String> {
    let inherent: Vec<&Finding> = findings.iter().copied().filter(|finding| finding.is_inherent).collect();
    let names = service_names(&inherent);
    let has = plural(names.len() as u64, "has", "have");
    (!names.is_empty()).then(|| format!("That is inherent for {}, which {has} data.", list(&names)))
}

/// The flags that tell or do more about the findings of the line. If `--fix` leaves one of the lasting findings as it is,
/// the text says what it writes.
fn flags(report: &Plan, passing: &[&Finding], data: &[&Finding], others: &[&Finding]) -> String {
    let is_fixed = |finding: &&Finding| finding.diff.is_some() && finding.unwritten.is_none();
    let fixed: Vec<&Finding> = passing.iter().chain(data).copied().filter(is_fixed).collect();
    if fixed.is_empty() || !report.offers_fix {
        return "--details".to_owned();
    }
    if data.iter().chain(others).all(is_fixed) {
        return "--details, --fix".to_owned();
    }
    let advised = fixed
        .iter()
        .filter_map(|finding| Some((summarize_settings(&finding.advice.first()?.settings), *finding)));
    let edit = |(settings, group): (String, Vec<&Finding>)| {
        format!("{settings} for {}", list(&service_names(&group)))
    };
    let edits: Vec<String> = grouped(advised).into_iter().map(edit).collect();
    format!("--details; --fix writes only {}", edits.join(", and "))
}

/// `Tried: with X, no request to web fails.`, for the advice that saves all requests. None if there is no such advice.
fn remedies(findings: &[&Finding]) -> Option<String> {
    let advised = findings.iter().filter_map(|finding| Some((finding.advice.first()?, *finding)));
    let remedies = advised
        .filter(|(advice, _)| advice.lost == 0)
        .map(|(advice, finding)| (summarize_settings(&advice.settings), finding));
    let clause = |(settings, group): (String, Vec<&Finding>)| {
        let mut advised =
            group.iter().flat_map(|finding| finding.advice.first()).flat_map(|advice| &advice.settings);
        // The deployment that adds a label ends tasks before the proxy has read it.
        match advised.any(Setting::is_label) {
            true => format!(
                "with {settings}, hardly any request to {} fails once the label is deployed",
                list(&service_names(&group))
            ),
            false => format!("with {settings}, no request to {} fails", list(&service_names(&group))),
        }
    };
    let clauses: Vec<String> = grouped(remedies).into_iter().map(clause).collect();
    (!clauses.is_empty()).then(|| format!("Tried: {}.", clauses.join("; ")))
}

/// `db and worker restart (...); some requests to web fail`
fn interruptions(report: &Plan, findings: &[&Finding]) -> String {
    let is_restart = |finding: &&Finding| {
        let service = report.service(finding.service.as_deref());
        service.is_some_and(ServicePlan::restarts_only_task)
    };
    let (restarts, others): (Vec<&Finding>, Vec<&Finding>) = findings.iter().copied().partition(is_restart);
    let mut clauses = Vec::new();
    if !restarts.is_empty() {
        clauses.push(restart_clause(report, &restarts));
    }
    for (interruption, group) in
        grouped(others.into_iter().map(|finding| (Interruption::of(report, finding), finding)))
    {
        clauses.push(interruption.clause(&list(&service_names(&group)), &longest_time(report, &group)));
    }
    clauses.join("; ")
}

/// `db restarts (one replica; down for up to 12 s)`, for services whose only task is replaced.
fn restart_clause(report: &Plan, restarts: &[&Finding]) -> String {
    let names = service_names(restarts);
    let count = names.len() as u64;
    let is_measured =
        |finding: &&Finding| finding.counts_start || report.was_sent_requests(finding.service.as_deref());
    let time = if restarts.iter().any(|finding| report.rests_on_assumed_times(finding)) {
        format!("down at least as long as {} to start", plural(count, "it takes", "they take"))
    } else if restarts.iter().all(is_measured) {
        format!("down {}", longest_time(report, restarts))
    } else if restarts.iter().any(|finding| finding.counts_start) {
        // A program that was not measured may take much longer to answer.
        format!("no task runs or listens {}", longest_time(report, restarts))
    } else {
        format!("no task runs {}", longest_time(report, restarts))
    };
    let verb = plural(count, "restarts", "restart");
    let each = plural(count, "", " each");
    format!("{} {verb} (one replica{each}; {time})", list(&names))
}

/// `for up to 12 s`: the longest interruption among these findings, and whether it rests on assumed times.
fn longest_time(report: &Plan, findings: &[&Finding]) -> String {
    let times = findings.iter().filter_map(|finding| finding.times);
    let lengths = times.map(|(from, to)| to.as_nanos().saturating_sub(from.as_nanos()));
    let partial_losses = findings.iter().filter_map(|finding| Some(finding.partial_loss?.as_nanos()));
    let longest = SimDuration::from_nanos(lengths.chain(partial_losses).max().unwrap_or(0));
    let is_assumed = findings.iter().any(|finding| report.rests_on_assumed_times(finding));
    let assumed = if is_assumed { format!(" {ASSUMED_TIMES}") } else { String::new() };
    format!("for up to {}{assumed}", span(longest))
}

/// How an update interrupts a service. Findings with equal values share one clause.
#[derive(PartialEq)]
struct Interruption<'a> {
    is_outage: bool,
    /// True for an outage around which some requests fail for longer.
    is_mixed: bool,
    was_sent_requests: bool,
    /// True if the time includes the start of the program, although no requests were sent.
    counts_start: bool,
    /// What ends the interruption: `until Traefik's next poll`.
    until: Option<&'a str>,
}

impl<'a> Interruption<'a> {
    fn of(report: &Plan, finding: &'a Finding) -> Self {
        let is_outage = finding.code == kinds::outage::KIND.code;
        Interruption {
            is_outage,
            is_mixed: is_outage && finding.partial_loss.is_some(),
            was_sent_requests: report.was_sent_requests(finding.service.as_deref()),
            counts_start: finding.counts_start,
            until: finding.until.as_deref(),
        }
    }

    fn clause(&self, services: &str, time: &str) -> String {
        let until = self.until.map(|until| format!(", {until}")).unwrap_or_default();
        match (self.is_outage, self.was_sent_requests) {
            _ if self.is_mixed => {
                format!("some requests to {services}, and at times all, fail {time}{until}")
            }
            (true, true) => format!("requests to {services} fail {time}{until}"),
            (true, false) if self.counts_start => format!("no task of {services} listens {time}{until}"),
            (true, false) => format!("no task of {services} runs {time}{until}"),
            (false, _) => format!("some requests to {services} fail {time}{until}"),
        }
    }
}

/// The first finding of each of the worst kinds in short, and the number of the others.
fn summary_by_kind(opening: &str, findings: &[&Finding]) -> Option<String> {
    let kinds = grouped(findings.iter().map(|finding| (finding.code, *finding)));
    let sentence = |(_, group): &(&str, Vec<&Finding>)| {
        let more =
            if group.len() > 1 { format!(", and {} more like it", group.len() - 1) } else { String::new() };
        let remedy =
            group[0].advice.first().filter(|_| group.len() == 1 && group[0].topic() == Some(Topic::Data));
        let remedy = remedy.map(|advice| format!("; {} prevents that", summarize_settings(&advice.settings)));
        let nodes = if group[0].rests_on_assumed_nodes { format!(" {ASSUMED_NODES}") } else { String::new() };
        format!("{}{nodes}{more}{}.", group[0].claim, remedy.unwrap_or_default())
    };
    let mut sentences: Vec<String> = kinds.iter().take(KINDS_MAX).map(sentence).collect();
    let rest: u64 = kinds.iter().skip(KINDS_MAX).map(|(_, group)| group.len() as u64).sum();
    sentences.extend((rest > 0).then(|| format!("And {}.", counted(rest, "other finding"))));
    (!sentences.is_empty()).then(|| format!("{opening}: {}", sentences.join(" ")))
}

/// The services of findings, each once.
fn service_names<'a>(findings: &[&'a Finding]) -> Vec<&'a str> {
    distinct(
        findings
            .iter()
            .filter_map(|finding| finding.service.as_deref())
            .chain(findings.iter().flat_map(|finding| &finding.other_services).map(String::as_str)),
    )
}

/// `outage (db, worker), key-ignored`
pub(super) fn by_kind(findings: &[&Finding]) -> String {
    let kind = |(code, group): (&str, Vec<&Finding>)| match service_names(&group).as_slice() {
        [] => code.to_owned(),
        names => format!("{code} ({})", names.join(", ")),
    };
    let kinds = grouped(findings.iter().map(|finding| (finding.code, *finding)));
    kinds.into_iter().map(kind).collect::<Vec<_>>().join(", ")
}

/// What a bad release does to a service, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum BadReleaseEnding {
    Down,
    RolledBackLate { minutes: u64 },
    RolledBackAfterOutage,
    StopsWithSome { running: u64, of: u64 },
    RolledBack,
    StopsWithAll,
}

impl BadReleaseEnding {
    /// How the bad release of a case ends. None if the update completes, as if nothing were wrong.
    fn of(case: &WhatIf) -> Option<Self> {
        Some(match (case.outcome, case.fewest) {
            ("done", _) => return None,
            ("rolled-back", 0) if case.took >= SLOW_ROLLBACK => {
                BadReleaseEnding::RolledBackLate { minutes: (case.took.as_secs() + 30) / 60 }
            }
            ("rolled-back", 0) => BadReleaseEnding::RolledBackAfterOutage,
            ("rolled-back", _) => BadReleaseEnding::RolledBack,
            (_, 0) => BadReleaseEnding::Down,
            (_, running) if running < case.before => {
                BadReleaseEnding::StopsWithSome { running, of: case.before }
            }
            _ => BadReleaseEnding::StopsWithAll,
        })
    }

    fn clause(self, names: &[&str]) -> String {
        let is = plural(names.len() as u64, "is", "are");
        let names = list(names);
        match self {
            BadReleaseEnding::Down => format!("{names} {is} down until an operator intervenes"),
            BadReleaseEnding::RolledBackLate { minutes } => {
                let took = span(SimDuration::from_secs(minutes * 60));
                format!(
                    "{names} {is} down until Swarm has rolled back and the old tasks run, which takes {took}"
                )
            }
            BadReleaseEnding::RolledBackAfterOutage => {
                format!("{names} {is} down until Swarm has rolled back")
            }
            BadReleaseEnding::StopsWithSome { running, of } => {
                format!(
                    "{names} {is} left with {running} of {} until an operator intervenes",
                    counted(of, "task")
                )
            }
            BadReleaseEnding::RolledBack => {
                format!("{names} {is} rolled back, with a task running all the time")
            }
            BadReleaseEnding::StopsWithAll => {
                format!("the update of {names} stops, and the old tasks keep running")
            }
        }
    }
}

/// What happens if a new image is missing or broken: for each service, the worse of the two.
pub(super) fn bad_release(report: &Plan) -> Option<String> {
    let worst = |service: &ServicePlan| {
        let cases = report.what_if.iter().filter(|case| case.service == service.name && case.before > 0);
        let cases: Vec<&WhatIf> = cases.filter(|case| case.is_bad_release()).collect();
        let ending = cases.iter().filter_map(|case| BadReleaseEnding::of(case)).min()?;
        let causes = cases.iter().filter(|case| BadReleaseEnding::of(case) == Some(ending));
        let causes =
            causes.map(|case| if case.case == what_if::IMAGE_MISSING { "missing" } else { "broken" });
        Some((ending, causes.collect::<Vec<_>>().join(" or ")))
    };
    let services = report.services.iter().filter(|service| service.converges);
    let mut groups = grouped(services.filter_map(|service| Some((worst(service)?, service.name.as_str()))));
    groups.sort_indirect();
    let is_single = matches!(groups.as_slice(), [(_, names)] if names.len() == 1);
    let image = if is_single { "the new image" } else { "a new image" };
    let clauses = groups.into_iter().map(|((ending, cause), names)| (cause, ending.clause(&names)));
    let sentence =
        |(cause, clauses): (String, Vec<String>)| format!("If {image} is {cause}: {}.", clauses.join("; "));
    let mut sentences: Vec<String> = grouped(clauses).into_iter().map(sentence).collect();
    let remedies = report
        .against_bad_release
        .iter()
        .map(|(name, settings)| (summarize_settings(settings), name.as_str()));
    let clause = |(settings, names): (String, Vec<&str>)| {
        let lose = plural(names.len() as u64, "loses", "lose");
        format!("with {settings}, {} then {lose} no request", full_list(&names))
    };
    let remedies: Vec<String> = grouped(remedies).into_iter().map(clause).collect();
    if !sentences.is_empty() && !remedies.is_empty() {
        sentences.push(format!("Tried: {}.", remedies.join("; ")));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
