//! The details of a plan: standing and accepted findings in full, what happens if something else goes wrong, and a run.
use from_stack::trial::what_if::{ENDS_AT_ONCE, WhatIf};
use from_stack::words::span;
use reports::document::{Block, Language};

use super::services::SERVICES_MAX;
use super::{Detail, findings, fold};
use crate::plan::Plan;

/// The details, each part after an empty line.
pub(super) fn of(report: &Plan, with_story: bool) -> Vec<Block> {
    let mut blocks = Vec::new();
    if report.standing().next().is_some() {
        let heading = "Pre-existing findings:";
        blocks.extend([Block::Gap, Block::Heading(heading.to_owned())]);
        let standing = fold::folded(report, report.standing());
        blocks.extend(findings::blocks(report, standing.iter(), Detail::Everything));
    }
    for finding in report.findings.iter().filter(|finding| finding.is_accepted) {
        let line = format!("Accepted ({}): {}", finding.code, findings::sentence(report, finding));
        blocks.extend([Block::Gap, Block::plain(line)]);
    }
    let mut add_table = |header: &'static [&'static str], rows: Vec<Vec<String>>| {
        if !rows.is_empty() {
            blocks.extend([Block::Gap, Block::table(header.iter().copied(), rows)]);
        }
    };
    add_table(
        &["what if", "running tasks", "failed requests", "the update"],
        report.what_if.iter().map(what_if_row).collect(),
    );
    let reserved = report.memory.iter().filter(|node| with_story && node.before + node.after > 0);
    let reserved = reserved.take(SERVICES_MAX).map(|node| {
        let before = format!("{} of {}", gibibytes(node.before), gibibytes(node.total));
        vec![node.node.clone(), before, gibibytes(node.after)]
    });
    add_table(&["node", "memory reserved", "after the deployment"], reserved.collect());
    if with_story && !report.story.trim().is_empty() {
        let run = report
            .story_seed
            .map_or("One of the runs".to_owned(), |seed| format!("The run with seed {seed}"));
        let introduction = Block::plain(format!("{run}, with the deployment at {}:", report.begins));
        let story = Block::Code(Language::Text, report.story.trim_end().to_owned());
        blocks.extend([Block::Gap, introduction, Block::Gap, story]);
    }
    blocks
}

/// `2.5 GiB`
fn gibibytes(bytes: i64) -> String {
    let tenths = (bytes * 10 + (1 << 29)) >> 30;
    let fraction = if tenths % 10 == 0 { String::new() } else { format!(".{}", tenths % 10) };
    format!("{}{fraction} GiB", tenths / 10)
}

/// The cells for one case: what goes wrong, the running tasks, the failed requests, and how the update ends.
fn what_if_row(case: &WhatIf) -> Vec<String> {
    // A trial sees too few rounds of a crash loop to know the share of the requests that it costs.
    let loops_beside_old_tasks =
        case.case == ENDS_AT_ONCE && case.fewest > 0 && case.outcome != "rolled-back";
    let failed = case.requests.as_ref().map_or("none sent".to_owned(), |requests| match requests.lost {
        0 if loops_beside_old_tasks => "none in this run".to_owned(),
        0 => "none".to_owned(),
        _ if loops_beside_old_tasks => "some".to_owned(),
        lost if requests.is_lasting => format!("{} %, never recovers", lost * 100 / requests.sent.max(1)),
        lost => format!("{} % for {}", (lost * 100).div_ceil(requests.sent.max(1)), span(requests.length())),
    });
    let tasks = format!("{}: {} of {}", case.service, case.fewest, case.before);
    vec![case.text.clone(), tasks, failed, case.ending.clone()]
}
