//! The last lines: the inputs and the assumptions.
use from_stack::assumption::Assumption;
use from_stack::inputs::shared_folders;
use from_stack::inputs::shown::listing;
use from_stack::inputs::stated::IGNORED_KEY;
use from_stack::words::{Names, distinct, list, plain};
use reports::{counted, plural};

use crate::findings::{Finding, Level, Topic};
use crate::plan::{Plan, merged};

/// The most characters of the names of unknown values without details.
const NAMES_WIDTH: usize = 45;

/// What plans for one cluster rest on. Each sentence is there once. Without details, there are only the unknowns and the
/// assumptions that bear on a printed figure or finding.
pub(super) fn sentences(reports: &[&Plan], with_details: bool) -> Vec<String> {
    let tried: Vec<&Plan> = reports.iter().copied().filter(|report| report.basis.runs > 0).collect();
    let assumes_pull = tried.iter().any(|report| report.basis.assumes_pull);
    let assumptions = merged(reports);
    let mut sentences: Vec<String> = Vec::new();
    if with_details {
        let has_known_images = tried.iter().any(|report| !report.known_images.is_empty());
        let programs = if has_known_images { "unknown programs" } else { "programs" };
        sentences.extend(based_on(&tried));
        sentences.extend(
            assumes_pull.then(|| format!("Assumed: a pull takes 5 s, and {programs} listen at once.")),
        );
        sentences.extend(assumptions.into_iter().map(|assumption| assumption.text));
        return distinct(sentences);
    }
    let says_something = |report: &&Plan| {
        report.changes() || report.is_refused() || report.news().any(|finding| finding.level != Level::Note)
    };
    let has_answer = reports.iter().any(says_something);
    // That nothing changes holds only for the time of a dump.
    let has_dump = tried.iter().any(|report| report.basis.cluster.is_some());
    sentences.extend(based_on(&tried).filter(|_| has_answer || has_dump));
    let has_before = reports.iter().any(|report| !report.is_new);
    sentences
        .extend(assumptions.iter().filter_map(|assumption| sentence_about_unknown(assumption, has_before)));
    let printed = reports
        .iter()
        .flat_map(|report| report.news().chain(report.standing().filter(|finding| finding.is_transient)));
    let printed: Vec<&Finding> = printed.collect();
    let pull = assumes_pull.then(|| "pulls take 5 s".to_owned());
    let phrases = pull
        .into_iter()
        .chain(assumptions.iter().filter_map(|assumption| phrase(assumption, reports, &printed)));
    let phrases = distinct(phrases);
    if has_answer && !phrases.is_empty() {
        sentences.push(format!("Assumed: {} (--details).", phrases.join("; ")));
    }
    distinct(sentences)
}

/// The sentence of an assumption about what the inputs leave open. None for other assumptions.
fn sentence_about_unknown(assumption: &Assumption, has_before: bool) -> Option<String> {
    let names = &assumption.subjects;
    let width = |count: &usize| names[..*count].iter().map(|name| name.len() + 2).sum::<usize>();
    let shown = (2..=names.len()).take_while(|count| width(count) <= NAMES_WIDTH).last().unwrap_or(1);
    match assumption.code {
        "unknown" if shown < names.len() => {
            Some(format!("{}.", listing(&names[..shown], names.len(), has_before)))
        }
        "late-failure"
        | "container-labels"
        | "unknown"
        | "unknown-tag"
        | "uncompared-values"
        | "uncompared-files"
        | "deleted-file"
        | IGNORED_KEY
        | shared_folders::CODE => Some(assumption.text.clone()),
        _ => None,
    }
}

/// An assumption in a few words. None unless something that is printed depends on it.
fn phrase(assumption: &Assumption, reports: &[&Plan], printed: &[&Finding]) -> Option<String> {
    let subjects = &assumption.subjects;
    let about = |topic: Topic| printed.iter().filter(move |finding| finding.topic() == Some(topic));
    let lacks_node = printed.iter().any(|finding| !finding.nodes.is_empty());
    let subjects_where = |is_meant: &dyn Fn(&String) -> bool| {
        Names(None).any(subjects.iter().filter(|subject| is_meant(subject)))
    };
    match assumption.code {
        "start" => {
            let services = || reports.iter().flat_map(|report| &report.services);
            let images = subjects_where(&|image| {
                services().any(|service| service.image == *image && !service.stays())
            })?;
            Some(format!("the usual behaviour of {images}"))
        }
        "health-check" => {
            let checks = plural(subjects.len() as u64, "check", "checks");
            let pass = plural(subjects.len() as u64, "passes", "pass");
            Some(format!("the health {checks} of {} {pass} once the program listens", list(subjects)))
        }
        "slow-pulls" => Some(format!("pulls as slow as the starts in the dump ({})", list(subjects))),
        "calls" => {
            let called = subjects_where(&|name| {
                about(Topic::Requests).any(|finding| finding.service.as_ref() == Some(name))
            })?;
            Some(format!("calls to {called}"))
        }
        "proxy" => (about(Topic::Requests).chain(about(Topic::Reachability)).next())
            .map(|_| "a proxy in another stack".to_owned()),
        "node-labels" if lacks_node => Some(format!("few nodes with {}", list(subjects))),
        "resources" => Some(format!("nodes with {}", list(subjects))),
        "placement" => Some(format!("the nodes of {} meet the new constraints", list(subjects))),
        "unknown-name" => Some("edited configs and secrets get new names".to_owned()),
        "unknown-replicas" => Some(format!("one replica of {}", list(subjects))),
        _ => None,
    }
}

/// `Based on 3 managers and 5 workers, 20 runs.` None if nothing was simulated.
fn based_on(reports: &[&Plan]) -> Option<String> {
    let bases = || reports.iter().map(|report| &report.basis);
    let first = bases().next()?;
    let dump =
        first.cluster.as_deref().map(|name| if name == "-" { "the dump on standard input" } else { name });
    let cluster = match (dump, first.age_seconds) {
        (Some(name), Some(age)) => format!("{} ({} old)", plain(name), format_age(age)),
        (Some(name), None) => plain(name),
        (None, _) => {
            let managers = first.nodes.0 as u64;
            let workers = first.nodes.1 as u64;
            let nodes = [counted(managers, "manager"), counted(workers, "worker")];
            nodes.join(" and ")
                + if reports[0].knows_nodes { "" } else { " (assumed; --cluster reads yours)" }
        }
    };
    let mut parts = vec![cluster, counted(bases().map(|basis| basis.runs as u64).sum(), "run")];
    if !first.has_requests {
        parts.push("no requests, because the cluster is large".to_owned());
    }
    Some(format!("Based on {}.", parts.join(", ")))
}

fn format_age(seconds: u64) -> String {
    match seconds {
        0..120 => "less than 2 minutes".to_owned(),
        120..7_200 => format!("{} minutes", seconds / 60),
        7_200..172_800 => format!("{} hours", seconds / 3_600),
        172_800..63_072_000 => format!("{} days", seconds / 86_400),
        _ => format!("{} years", seconds / 31_536_000),
    }
}
