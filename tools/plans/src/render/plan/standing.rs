//! What is not news, in few words: the findings that any update has too, and what a bad release would do.
use reports::{counted, plural};
use sim_core::kernel::SimDuration;

use super::summary::{ASSUMED_NODES, ASSUMED_TIMES};
use crate::findings::{Level, ReportedFinding, Setting, Topic, in_short, kinds};
use crate::plan::PlanReport;
use crate::trial::{ServicePlan, WhatIf, what_if};
use crate::words::{distinct, full_list, grouped, list, span};

/// The most kinds of pre-existing findings that one part of the line names.
const KINDS_MAX: usize = 3;
/// From this length on, the time of a rollback is named.
const SLOW_ROLLBACK: SimDuration = SimDuration::from_secs(300);

/// The pre-existing findings that matter for this change. None if there are none.
pub(super) fn line(report: &PlanReport) -> Option<String> {
    let matters = |finding: &&ReportedFinding| finding.level != Level::Note;
    let (passing, others): (Vec<&ReportedFinding>, Vec<&ReportedFinding>) =
        report.standing().filter(matters).partition(|finding| finding.is_passing);
    let (data, others): (Vec<&ReportedFinding>, Vec<&ReportedFinding>) =
        others.into_iter().partition(|finding| finding.topic() == Some(Topic::Data));

    let opening = if data.is_empty() { "As before" } else { "Also as before" };
    let is_broken = report.broken.iter().any(|own| !own.diagnosis.services.is_empty());
    let state = if is_broken { " in this state" } else { "" };
    let parts = [
        (!passing.is_empty())
            .then(|| format!("As with any update{state}: {}.", interruptions(report, &passing))),
        remedies(&passing),
        part("As before, data is at risk", &data),
        part(opening, &others),
    ];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    let has_diff =
        passing.iter().chain(&data).any(|finding| finding.diff.is_some() && finding.unwritten.is_none());
    let flags = if has_diff && report.offers_fix { "--details, --fix" } else { "--details" };
    (!parts.is_empty()).then(|| format!("{} ({flags})", parts.join(" ")))
}

/// What was tried against interruptions and saves all requests.
fn remedies(findings: &[&ReportedFinding]) -> Option<String> {
    let advised = findings.iter().filter_map(|finding| Some((finding.advice.first()?, *finding)));
    let remedies = advised
        .filter(|(advice, _)| advice.lost == 0)
        .map(|(advice, finding)| (in_short(&advice.settings), finding));
    let clause = |(settings, own): (String, Vec<&ReportedFinding>)| {
        let mut advised =
            own.iter().flat_map(|finding| finding.advice.first()).flat_map(|advice| &advice.settings);
        // The deployment that adds a label ends tasks before the proxy has read it.
        match advised.any(Setting::is_label) {
            true => format!(
                "with {settings}, hardly any request to {} fails once the label is deployed",
                list(&names(&own))
            ),
            false => format!("with {settings}, no request to {} fails", list(&names(&own))),
        }
    };
    let clauses: Vec<String> = grouped(remedies).into_iter().map(clause).collect();
    (!clauses.is_empty()).then(|| format!("Tried: {}.", clauses.join("; ")))
}

/// `db and worker restart (...); some requests to web fail`
fn interruptions(report: &PlanReport, findings: &[&ReportedFinding]) -> String {
    let is_restart = |finding: &&ReportedFinding| {
        let service = report.service(finding.service.as_deref());
        service.is_some_and(|service| service.before() == 1 && service.replaced == 1 && service.fewest == 0)
    };
    let (restarts, others): (Vec<&ReportedFinding>, Vec<&ReportedFinding>) =
        findings.iter().copied().partition(is_restart);
    let up_to = |findings: &[&ReportedFinding]| {
        let times = findings.iter().filter_map(|finding| finding.times);
        let longest = times
            .map(|(from, to)| to.as_nanos().saturating_sub(from.as_nanos()))
            .chain(findings.iter().filter_map(|own| Some(own.partial_loss?.as_nanos())))
            .max();
        let is_assumed = findings.iter().any(|finding| report.rests_on_assumed_times(finding));
        let assumed = if is_assumed { format!(" {ASSUMED_TIMES}") } else { String::new() };
        format!("for up to {}{assumed}", span(SimDuration::from_nanos(longest.unwrap_or(0))))
    };
    let mut clauses = Vec::new();
    if !restarts.is_empty() {
        let (verb, each, they) = match names(&restarts).len() {
            1 => ("restarts", "", "it takes"),
            _ => ("restart", " each", "they take"),
        };
        let is_measured = |finding: &&ReportedFinding| {
            finding.counts_start || report.was_sent_requests(finding.service.as_deref())
        };
        let time = match restarts.iter().any(|finding| report.rests_on_assumed_times(finding)) {
            true => format!("down at least as long as {they} to start"),
            false if restarts.iter().all(is_measured) => format!("down {}", up_to(&restarts)),
            // Its program may take much longer to answer.
            false if restarts.iter().any(|own| own.counts_start) => {
                format!("no task runs or listens {}", up_to(&restarts))
            }
            false => format!("no task runs {}", up_to(&restarts)),
        };
        clauses.push(format!("{} {verb} (one replica{each}; {time})", list(&names(&restarts))));
    }
    let kind = |finding: &ReportedFinding| {
        let is_measured = report.was_sent_requests(finding.service.as_deref());
        (
            finding.code == kinds::outage::KIND.code,
            finding.partial_loss.is_some() && finding.code == kinds::outage::KIND.code,
            is_measured,
            finding.counts_start,
            finding.until.clone(),
        )
    };
    for ((is_outage, is_mixed, is_measured, counts_start, until), own) in
        grouped(others.into_iter().map(|own| (kind(own), own)))
    {
        let (services, time) = (list(&names(&own)), up_to(&own));
        let until = until.map(|until| format!(", {until}")).unwrap_or_default();
        clauses.push(match (is_outage, is_measured) {
            _ if is_mixed => format!("some requests to {services}, and at times all, fail {time}{until}"),
            (true, true) => format!("requests to {services} fail {time}{until}"),
            (true, false) if counts_start => format!("no task of {services} listens {time}{until}"),
            (true, false) => format!("no task of {services} runs {time}{until}"),
            (false, _) => format!("some requests to {services} fail {time}{until}"),
        });
    }
    clauses.join("; ")
}

/// The first finding of each of the worst kinds in short, and the number of the others.
fn part(opening: &str, findings: &[&ReportedFinding]) -> Option<String> {
    let kinds = grouped(findings.iter().map(|finding| (finding.code, *finding)));
    let sentence = |(_, own): &(&str, Vec<&ReportedFinding>)| {
        let more =
            if own.len() > 1 { format!(", and {} more like it", own.len() - 1) } else { String::new() };
        let remedy = own[0].advice.first().filter(|_| own.len() == 1 && own[0].topic() == Some(Topic::Data));
        let remedy = remedy.map(|advice| format!("; {} prevents that", in_short(&advice.settings)));
        let nodes = if own[0].rests_on_assumed_nodes { format!(" {ASSUMED_NODES}") } else { String::new() };
        format!("{}{nodes}{more}{}.", own[0].claim, remedy.unwrap_or_default())
    };
    let mut sentences: Vec<String> = kinds.iter().take(KINDS_MAX).map(sentence).collect();
    let rest: u64 = kinds.iter().skip(KINDS_MAX).map(|(_, own)| own.len() as u64).sum();
    sentences.extend((rest > 0).then(|| format!("And {}.", counted(rest, "other finding"))));
    (!sentences.is_empty()).then(|| format!("{opening}: {}", sentences.join(" ")))
}

/// The services of findings, each once.
fn names<'a>(findings: &[&'a ReportedFinding]) -> Vec<&'a str> {
    distinct(
        findings
            .iter()
            .filter_map(|finding| finding.service.as_deref())
            .chain(findings.iter().flat_map(|own| &own.other_services).map(String::as_str)),
    )
}

/// `outage (db, worker), key-ignored`
pub(super) fn by_kind(findings: &[&ReportedFinding]) -> String {
    let kind = |(code, own): (&str, Vec<&ReportedFinding>)| match names(&own).as_slice() {
        [] => code.to_owned(),
        names => format!("{code} ({})", names.join(", ")),
    };
    let kinds = grouped(findings.iter().map(|finding| (finding.code, *finding)));
    kinds.into_iter().map(kind).collect::<Vec<_>>().join(", ")
}

/// What a bad release does to a service, the worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Ending {
    Down,
    RolledBackLate { minutes: u64 },
    RolledBackAfterOutage,
    StopsWithSome { running: u64, of: u64 },
    RolledBack,
    StopsWithAll,
}

impl Ending {
    /// None if the update completes, as if nothing were wrong.
    fn of(case: &WhatIf) -> Option<Self> {
        Some(match (case.outcome, case.fewest) {
            ("done", _) => return None,
            ("rolled-back", 0) if case.took >= SLOW_ROLLBACK => {
                Ending::RolledBackLate { minutes: (case.took.as_secs() + 30) / 60 }
            }
            ("rolled-back", 0) => Ending::RolledBackAfterOutage,
            ("rolled-back", _) => Ending::RolledBack,
            (_, 0) => Ending::Down,
            (_, running) if running < case.before => Ending::StopsWithSome { running, of: case.before },
            _ => Ending::StopsWithAll,
        })
    }

    fn clause(self, names: &[&str]) -> String {
        let (is, names) = (plural(names.len() as u64, "is", "are"), list(names));
        match self {
            Ending::Down => format!("{names} {is} down until an operator intervenes"),
            Ending::RolledBackLate { minutes } => {
                let took = span(SimDuration::from_secs(minutes * 60));
                format!(
                    "{names} {is} down until Swarm has rolled back and the old tasks run, which takes {took}"
                )
            }
            Ending::RolledBackAfterOutage => format!("{names} {is} down until Swarm has rolled back"),
            Ending::StopsWithSome { running, of } => {
                format!(
                    "{names} {is} left with {running} of {} until an operator intervenes",
                    counted(of, "task")
                )
            }
            Ending::RolledBack => format!("{names} {is} rolled back, with a task running all the time"),
            Ending::StopsWithAll => format!("the update of {names} stops, and the old tasks keep running"),
        }
    }
}

/// What happens if a new image is missing or broken: for each service, the worse of the two.
pub(super) fn bad_release(report: &PlanReport) -> Option<String> {
    let worst = |service: &ServicePlan| {
        let cases = report.plan.what_if.iter().filter(|case| case.service == service.name && case.before > 0);
        let cases: Vec<&WhatIf> = cases.filter(|case| case.is_bad_release()).collect();
        let ending = cases.iter().filter_map(|case| Ending::of(case)).min()?;
        let causes = cases.iter().filter(|case| Ending::of(case) == Some(ending));
        let causes =
            causes.map(|case| if case.case == what_if::IMAGE_MISSING { "missing" } else { "broken" });
        Some((ending, causes.collect::<Vec<_>>().join(" or ")))
    };
    let services = report.plan.services.iter().filter(|service| service.converges);
    let mut groups = grouped(services.filter_map(|service| Some((worst(service)?, service.name.as_str()))));
    groups.sort();
    let is_single = matches!(groups.as_slice(), [(_, names)] if names.len() == 1);
    let image = if is_single { "the new image" } else { "a new image" };
    let clauses = groups.into_iter().map(|((ending, cause), names)| (cause, ending.clause(&names)));
    let sentence =
        |(cause, clauses): (String, Vec<String>)| format!("If {image} is {cause}: {}.", clauses.join("; "));
    let mut sentences: Vec<String> = grouped(clauses).into_iter().map(sentence).collect();
    let remedies =
        report.against_bad_release.iter().map(|(name, settings)| (in_short(settings), name.as_str()));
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
