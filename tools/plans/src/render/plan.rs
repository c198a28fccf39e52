//! Plans as a document: what changes, what is new, what any update has too, and the assumptions.
mod basis;
mod details;
pub(super) mod findings;
mod fold;
mod json;
mod services;
mod sites;
mod standing;
mod summary;

use std::cmp::Reverse;

use from_stack::words::shortened;
use reports::document::{Block, Document, Language, terminal};
use sim_core::kernel::SortIndirect;

use crate::findings::Finding;
use crate::plan::Plan;

/// The most sentences at the end of a comment.
const SENTENCES_MAX: usize = 20;

/// How much a document has. The steps between the first and the last are for comments, and each adds to the one before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    /// A terminal without `--details`.
    Screen,
    /// The kinds of findings, with up to this many of their services.
    Kinds(usize),
    /// One sentence for each new finding.
    Sentences,
    /// Also their reasons and advice.
    Reasons,
    /// Also the table of the services that change.
    Table,
    /// Pre-existing findings in full, and what happens if something else goes wrong.
    Standing,
    /// Also the story of a run.
    Story,
    /// A terminal with `--details`.
    Everything,
}

impl Detail {
    pub(super) fn of_terminal(with_details: bool) -> Self {
        if with_details { Detail::Everything } else { Detail::Screen }
    }

    /// The options that show what this leaves out.
    fn flags_for_all(self) -> &'static str {
        if self.is_comment() { "--format text --details" } else { "--details" }
    }

    fn is_comment(self) -> bool {
        !matches!(self, Detail::Screen | Detail::Everything)
    }
}

/// The plan of one stack with its new findings, which are folded once for all versions of a document.
struct Section<'a> {
    report: &'a Plan,
    news: Vec<Finding>,
}

impl<'a> Section<'a> {
    fn of_each(reports: &[&'a Plan]) -> Vec<Self> {
        reports.iter().map(|&report| Section { report, news: fold::folded(report, report.news()) }).collect()
    }

    fn heading(&self, detail: Detail) -> Block {
        self.report.heading(&self.news, detail)
    }
}

/// Ever shorter versions of a comment. All keep the findings, and say what they leave out.
pub(super) fn comments(reports: &[&Plan]) -> impl Iterator<Item = Document> {
    let steps = [
        (Detail::Story, ""),
        (Detail::Standing, "the story of a run"),
        (Detail::Table, "the details"),
        (Detail::Reasons, "the changes and details"),
        (Detail::Sentences, "the changes, reasons, advice and details"),
    ];
    let kinds = [usize::MAX, 1_000, 100, 10, 0]
        .map(|names| (Detail::Kinds(names), "all but the kinds of findings and their services"));
    // Several stacks never have stories.
    let steps = steps.into_iter().chain(kinds).skip(usize::from(reports.len() != 1));
    let sections = Section::of_each(reports);
    steps.enumerate().map(move |(index, (detail, left_out))| {
        let notice = format!("Left out to fit: {left_out}. The text format with `--details` has all.");
        document_with(&sections, detail, (index > 0).then(|| Block::plain(notice)))
    })
}

pub(super) fn document(reports: &[&Plan], detail: Detail) -> Document {
    document_with(&Section::of_each(reports), detail, None)
}

/// The document for one or more stacks. `notice` says what a shortened comment leaves out.
fn document_with(sections: &[Section<'_>], detail: Detail, notice: Option<Block>) -> Document {
    let reports: Vec<&Plan> = sections.iter().map(|section| section.report).collect();
    let (name, heading) = match sections {
        [only] => (format!("plan: {}", only.report.stack), only.heading(detail)),
        _ => ("plans".to_owned(), summary::heading_of_all(&reports, detail)),
    };
    let mut blocks = vec![heading];
    blocks.extend(match (sections, detail) {
        (_, Detail::Kinds(names_max)) => vec![findings::kinds(&reports, names_max)],
        ([only], _) => body(only, detail),
        _ => several_stacks(sections, detail),
    });
    blocks.extend(notice);
    let mut sentences = basis::sentences(&reports, detail == Detail::Everything);
    if detail.is_comment() {
        let more = sentences.len().saturating_sub(SENTENCES_MAX);
        sentences = sentences.iter().take(SENTENCES_MAX).map(|sentence| shortened(sentence)).collect();
        sentences.extend((more > 0).then(|| format!("The text format has {more} more.")));
    }
    if !sentences.is_empty() {
        blocks.extend([Block::Gap, Block::Footnote(sentences)]);
    }
    Document::new(name, blocks)
}

/// A heading and a body for each stack. Stacks without news share one line. A comment begins with the worst stack.
fn several_stacks(sections: &[Section<'_>], detail: Detail) -> Vec<Block> {
    let mut shown = Vec::new();
    let mut quiet = Vec::new();
    for section in sections {
        let report = section.report;
        let has_old_problem =
            !report.decisive().is_empty() || report.standing().any(Finding::is_broken_already);
        if report.has_news() || has_old_problem || detail == Detail::Everything && !report.findings.is_empty()
        {
            shown.push(section);
        } else {
            quiet.push(report);
        }
    }
    if detail.is_comment() {
        shown.sort_indirect_by_key(|section| {
            Reverse(section.report.news().map(|finding| finding.level).max())
        });
    }
    let mut blocks = Vec::new();
    for section in shown {
        blocks.extend([Block::Gap, section.heading(detail)]);
        blocks.extend(body(section, detail));
    }
    blocks.extend(summary::unchanged(&quiet).into_iter().flat_map(|line| [Block::Gap, Block::plain(line)]));
    blocks
}

fn body(section: &Section<'_>, detail: Detail) -> Vec<Block> {
    let report = section.report;
    let has_table = detail == Detail::Screen || detail >= Detail::Table;
    let mut blocks: Vec<Block> =
        report.broken.iter().map(|problem| Block::Paragraph(reports::Tone::Fault, problem.text())).collect();
    if has_table {
        blocks.extend(services::table(report, detail));
    }
    blocks.extend(findings::blocks(report, section.news.iter(), detail));
    let mut lines: Vec<Block> = report.closing_lines().into_iter().map(Block::plain).collect();
    lines.extend(sites::paragraph(report, detail).filter(|_| has_table));
    if !lines.is_empty() {
        blocks.push(Block::Gap);
        blocks.extend(lines);
    }
    // With `--details`, all pre-existing findings follow in full.
    if detail != Detail::Everything {
        blocks.extend(findings::decisive(report));
    }
    let details =
        if detail >= Detail::Standing { details::of(report, detail >= Detail::Story) } else { Vec::new() };
    if detail.is_comment() && !details.is_empty() {
        let text = terminal::text(&details).to_string().trim_start_matches('\n').to_owned();
        blocks.push(Block::Fold("Details".to_owned(), vec![Block::Code(Language::Text, text)]));
    } else {
        blocks.extend(details);
    }
    blocks
}
