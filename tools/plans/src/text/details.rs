//! The details of a plan: standing and accepted findings in full, what happens if something else goes wrong, and a run.
use reports::{Table, Text, Tone};

use super::services::SERVICES_MAX;
use super::{findings, paragraph};
use crate::findings::ReportedFinding;
use crate::plan::PlanReport;
use crate::trial::{NodeMemory, WhatIf};
use crate::words::span;

/// The details, each part after an empty line.
pub(crate) fn of(report: &PlanReport, with_story: bool) -> Text {
    let (plan, mut text) = (&report.plan, Text::new());
    let standing: Vec<&ReportedFinding> = report.standing().collect();
    if !standing.is_empty() {
        text.end_line();
        text.push(Tone::Heading, "Standing findings, which the stack had before this change:");
        text.end_line();
        findings::print(report, &standing, true, &mut text);
    }
    for finding in report.findings.iter().filter(|finding| finding.is_accepted) {
        text.end_line();
        paragraph(
            &mut text,
            &format!("Accepted ({}): {}", finding.code, findings::sentence(report, finding)),
            0,
        );
    }
    if !plan.what_if.is_empty() {
        text.end_line();
        text.append(what_if_table(&plan.what_if).to_text());
    }
    if !with_story {
        return text;
    }
    let reserved: Vec<&NodeMemory> = plan.memory.iter().filter(|node| node.before + node.after > 0).collect();
    if !reserved.is_empty() {
        let mut table =
            Table::with_header(["node", "memory reserved", "after the deployment"]).indent(2).gap(3);
        for node in reserved.iter().take(SERVICES_MAX) {
            let before = format!("{} of {}", gibibytes(node.before), gibibytes(node.total));
            table.row([node.node.clone(), before, gibibytes(node.after)]);
        }
        text.end_line();
        text.append(table.to_text());
    }
    if !plan.story.trim().is_empty() {
        text.plain(format!("\nOne of the runs, with the deployment at {}:\n\n", plan.begins));
        text.plain(format!("{}\n", plan.story.trim_end()));
    }
    text
}

/// `2.5 GiB`
fn gibibytes(bytes: i64) -> String {
    let tenths = (bytes * 10 + (1 << 29)) >> 30;
    if tenths % 10 == 0 {
        format!("{} GiB", tenths / 10)
    } else {
        format!("{}.{} GiB", tenths / 10, tenths % 10)
    }
}

fn what_if_table(cases: &[WhatIf]) -> Table {
    let mut table =
        Table::with_header(["what if", "running tasks", "failed requests", "the update"]).indent(2).gap(3);
    for case in cases {
        let failed = case.requests.as_ref().map_or("none sent".to_owned(), |requests| match requests.lost {
            0 => "none".to_owned(),
            lost if requests.is_lasting => format!("{} %, without end", lost * 100 / requests.sent.max(1)),
            lost => {
                format!("{} % for {}", (lost * 100).div_ceil(requests.sent.max(1)), span(requests.length()))
            }
        });
        let tasks = format!("{}: {} of {}", case.service, case.fewest, case.before);
        table.row([case.text.clone(), tasks, failed, case.ending()]);
    }
    table
}
