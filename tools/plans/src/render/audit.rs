//! An audit as a document: a ranking of its risks, what is fine, and what it rests on.
mod json;

use from_stack::words::{Names, full_list, grouped, plain};
use reports::document::{Block, Document, Entry, Finding, Fix, Language, Span, terminal};
use reports::locale::Locale;
use reports::wording::sites::{SITES_MAX, site_sentences};
use reports::{Tone, counted};
use sim_core::kernel::{SortIndirect, SortedSet};

use crate::audit::{Audit, Inherent, Risk, SingleNode};
use crate::findings::kinds::{image_of_client, path_of_client};
use crate::findings::{Level, risks};

/// The lines of one screen.
const SCREEN_LINES: usize = 30;
/// The most commands or cases of one row in a comment.
const LINES_MAX: usize = 50;

const PROFILES: &str = "Profiles";

/// What a document is made for.
#[derive(Clone, Copy)]
pub(super) enum Medium<'a> {
    /// One screen: the first rows have their cause and fix, and further ones only their sentence.
    Screen {
        explained: usize,
        shown: usize,
        remarks: Remarks,
    },
    Terminal,
    /// This many rows have their commands and cases.
    Comment {
        detailed: usize,
    },
    /// The pages of the runs of the first rows.
    Page {
        runs: &'a [Option<String>],
    },
}

/// Which closing remarks a document has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Remarks {
    All,
    /// What is fine and what is inherent, without the caveats.
    Results,
    None,
}

/// The audit with as many rows and details as its medium asks for.
pub(super) fn document(audit: &Audit, medium: Medium<'_>) -> Document {
    let shown = match medium {
        Medium::Screen { shown, .. } => shown,
        Medium::Comment { .. } => actionable_count(audit),
        Medium::Terminal | Medium::Page { .. } => audit.risks.len(),
    };
    let remarks = if let Medium::Screen { remarks, .. } = medium { remarks } else { Remarks::All };
    let mut footnote = if remarks == Remarks::All { basis(audit) } else { audit.mistakes.clone() };
    if !matches!(medium, Medium::Screen { .. }) {
        footnote.extend(audit.assumptions.iter().cloned());
    }
    let mut blocks = vec![match medium {
        Medium::Screen { .. } | Medium::Terminal => Block::Paragraph(Tone::Heading, headline(audit)),
        Medium::Comment { .. } => Block::Heading(format!("Audit of {}", headline(audit))),
        Medium::Page { .. } => Block::Heading(headline(audit)),
    }];
    blocks.extend(sites(audit, medium).into_iter().map(|sentence| Block::Paragraph(Tone::Faint, sentence)));
    if shown > 0 {
        let entries =
            audit.risks[..shown].iter().enumerate().map(|(index, risk)| entry(audit, risk, index, medium));
        let header = &["", "level", "what happens", "cause", "fix"];
        blocks.extend([Block::Gap, Block::Ranking { header, entries: entries.collect() }]);
    }
    blocks.push(Block::Gap);
    if let Medium::Comment { detailed } = medium
        && detailed < shown
    {
        let rows = counted((shown - detailed) as u64, "row");
        blocks.push(Block::plain(format!("The details of {rows} did not fit.")));
    }
    let is_of_client =
        |risk: &Risk| [image_of_client::KIND.code, path_of_client::KIND.code].contains(&risk.code);
    if audit.risks.iter().any(is_of_client) {
        blocks.push(Block::plain(
            "Unless a row says otherwise, all nodes are assumed to have the images and paths.",
        ));
    }
    blocks.extend(hidden_data(audit, shown).map(Block::plain));
    blocks.extend(down_with_nodes(audit, shown).filter(|_| remarks != Remarks::None).map(Block::plain));
    blocks.extend(single_node(audit, shown).map(Block::plain));
    if !audit.fine.is_empty() && remarks != Remarks::None {
        blocks.push(Block::Paragraph(Tone::Good, format!("Fine: {}.", audit.fine.join("; "))));
    }
    blocks.extend(inherent(audit).filter(|_| remarks != Remarks::None).map(Block::plain));
    blocks.extend(accepted(audit).map(Block::plain));
    if matches!(medium, Medium::Terminal | Medium::Page { .. }) {
        let title =
            matches!(medium, Medium::Terminal).then(|| Block::Paragraph(Tone::Heading, PROFILES.to_owned()));
        blocks.extend([Block::Gap].into_iter().chain(title).chain([profiles(audit), Block::Gap]));
    }
    blocks.extend((!footnote.is_empty()).then_some(Block::Footnote(footnote)));
    Document::new("audit".to_owned(), blocks)
}

/// The model of the sites, in sentences.
fn sites(audit: &Audit, medium: Medium<'_>) -> Vec<String> {
    let limit = match medium {
        Medium::Screen { .. } | Medium::Comment { .. } => SITES_MAX,
        Medium::Terminal | Medium::Page { .. } => usize::MAX,
    };
    let mut sentences =
        site_sentences(&audit.sites, audit.stack.as_deref().unwrap_or_default(), limit, Locale::ENGLISH);
    sentences.extend(audit.load_balancer.clone());
    sentences
}

/// A sentence for the services whose data is at risk only in rows that are not shown. None if there are none.
fn hidden_data(audit: &Audit, shown: usize) -> Option<String> {
    let services = |rows: &'_ [Risk]| -> SortedSet<String> {
        let of_data = rows.iter().filter(|risk| is_actionable(risk) && risk.is_of_data);
        of_data.flat_map(|risk| risk.services.iter().cloned()).collect()
    };
    let (named, hidden) = (services(&audit.risks[..shown]), services(&audit.risks[shown..]));
    let names =
        Names(audit.stack.as_deref()).any(hidden.iter().filter(|service| !named.contains(*service)))?;
    Some(format!("Data is also at risk (see --details): {}.", plain(&names)))
}

/// A sentence each for the rows about pinned services and about single replicas that are not shown. None if there are none.
fn down_with_nodes(audit: &Audit, shown: usize) -> Option<String> {
    let names = |code: &str| {
        let is_meant = |risk: &&Risk| is_actionable(risk) && risk.code == code;
        let hidden = audit.risks.iter().skip(shown).filter(is_meant);
        let services: SortedSet<&String> = hidden.flat_map(|risk| &risk.services).collect();
        Names(audit.stack.as_deref()).any(services).map(|names| plain(&names))
    };
    let tied = names(risks::TIED_TO_NODE.code).map(|names| {
        format!("Down with their node, as no other is known to meet their constraints: {names}.")
    });
    let is_assumed = |risk: &Risk| risk.code == risks::SINGLE_REPLICA.code && risk.assumption.is_some();
    let assumed = if audit.risks.iter().skip(shown).any(is_assumed) {
        " (assumed where the number is unknown)"
    } else {
        ""
    };
    let single = names(risks::SINGLE_REPLICA.code)
        .map(|names| format!("Down while their one replica{assumed} moves to another node: {names}."));
    let sentences: Vec<String> = tied.into_iter().chain(single).collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// The line about the rows that a single node does not have. None if the user has named a cluster.
fn single_node(audit: &Audit, shown: usize) -> Option<String> {
    let result = match audit.single_node.as_ref()? {
        SingleNode::TooSmall => "The stack needs several nodes".to_owned(),
        SingleNode::Without(gone) if gone.is_empty() => "The same holds on a single node".to_owned(),
        SingleNode::Without(gone) => {
            let numbers: Vec<String> =
                gone.iter().filter(|index| **index < shown).map(|index| (index + 1).to_string()).collect();
            let (rows, verb) = match numbers.len() {
                0 => ("only rows of --details".to_owned(), "vanish"),
                1 => (format!("row {}", numbers[0]), "vanishes"),
                _ => (format!("rows {}", full_list(&numbers)), "vanish"),
            };
            let is_outage = |index: &usize| {
                audit.risks[*index].cases.iter().any(|case| case.event == "loss" && case.harm == "down")
            };
            let price = if gone.iter().filter(|index| **index < shown).any(is_outage) {
                ", whose loss stops everything"
            } else {
                ""
            };
            format!("On a single node{price}, {rows} {verb}")
        }
    };
    Some(format!("{result}. State your nodes with --managers and --workers."))
}

/// What each service is taken for, as far as there is evidence.
fn profiles(audit: &Audit) -> Block {
    let mut lines = Vec::new();
    for profile in &audit.profiles {
        let known = profile
            .parts
            .iter()
            .filter_map(|part| Some((part.evidence.as_ref()?, format!("{}: {}", part.key, part.value))));
        let parts: Vec<String> = grouped(known)
            .into_iter()
            .map(|(evidence, parts)| format!("{} ({evidence})", parts.join(", ")))
            .collect();
        let service = plain(Names(audit.stack.as_deref()).of(&profile.service));
        lines.push(vec![Span::Words(format!("{service}: {}", parts.join("; ")))]);
    }
    Block::Fold(PROFILES.to_owned(), vec![Block::List(lines)])
}

/// The number of risks that the owner can act on. They come first.
fn actionable_count(audit: &Audit) -> usize {
    audit.risks.iter().filter(|risk| is_actionable(risk)).count()
}

fn is_actionable(risk: &Risk) -> bool {
    !risk.is_inherent && !risk.is_accepted
}

/// One sentence about the risks that are accepted: `Accepted: tied-to-node (db).` None if there are none.
fn accepted(audit: &Audit) -> Option<String> {
    let risks = audit.risks.iter().filter(|risk| risk.is_accepted);
    let mut parts = Vec::new();
    for (code, services) in grouped(risks.map(|risk| (risk.code, &risk.services))) {
        let services: SortedSet<&String> = services.into_iter().flatten().collect();
        let names = Names(audit.stack.as_deref()).any(services).map(|names| format!(" ({})", plain(&names)));
        parts.push(format!("{code}{}", names.unwrap_or_default()));
    }
    (!parts.is_empty()).then(|| format!("Accepted: {}.", parts.join("; ")))
}

/// The flag that accepts a problem which has no fix, as a sentence that begins with a space. Empty for any other risk.
fn how_to_accept(audit: &Audit, risk: &Risk) -> String {
    let code = risk.code;
    let is_open_problem = risk.level == Level::Problem && !risk.is_accepted;
    // What is broken already has to be repaired.
    if !is_open_problem || risk.cases.iter().any(|case| case.event == "none") {
        return String::new();
    }
    let value = match risk.services.as_slice() {
        [service] if code != risks::NO_QUORUM.code => {
            format!("{}:{code}", Names(audit.stack.as_deref()).of(service))
        }
        _ => code.to_owned(),
    };
    format!(" To live with it: --accept {value}.")
}

/// One sentence about the risks that no setting avoids. None if there are none.
fn inherent(audit: &Audit) -> Option<String> {
    let risks = audit.risks.iter().filter(|risk| !risk.is_accepted);
    let mut by_kind = grouped(risks.filter_map(|risk| Some((risk.inherent?, &risk.services))));
    by_kind.sort_indirect_by_key(|(kind, _)| *kind);
    let mut parts = Vec::new();
    for (kind, services) in by_kind {
        let services: SortedSet<&String> = services.into_iter().flatten().collect();
        let names = plain(&Names(audit.stack.as_deref()).any(services).unwrap_or_default());
        parts.push(match kind {
            Inherent::OnlyNode => "nothing runs while the only node is down".to_owned(),
            Inherent::ReleaseWithData => {
                format!("a bad release interrupts a service with data or a cache ({names})")
            }
            Inherent::LostCache => {
                format!(
                    "an assumed cache is interrupted and can start empty if its task is replaced ({names})"
                )
            }
            Inherent::LostReplica => format!("some requests fail until a lost replica is noticed ({names})"),
        });
    }
    (!parts.is_empty()).then(|| format!("Inherent in this setup: {}.", parts.join("; ")))
}

/// As much as fits on a screen. Every problem and the first three rows are explained, even if that takes more. Closing
/// remarks make room for them.
pub(super) fn screen(audit: &Audit) -> Document {
    let all = actionable_count(audit);
    let problems =
        audit.risks[..all].iter().rposition(|risk| risk.level == Level::Problem).map_or(0, |last| last + 1);
    let version = |explained, shown, remarks| document(audit, Medium::Screen { explained, shown, remarks });
    // The hint at the end takes a line.
    let fits = |explained, shown, remarks| {
        terminal::text(&version(explained, shown, remarks).blocks).to_string().lines().count() < SCREEN_LINES
    };
    // Minor warnings and notes only get rows if there is nothing worse.
    let listed =
        match audit.risks[..all].iter().filter(|risk| risk.level > Level::Note && !risk.is_minor).count() {
            0 => all,
            worse => worse,
        };
    let required = problems.max(listed.min(3));
    let fitting = [Remarks::All, Remarks::Results]
        .into_iter()
        .find(|remarks| required == 0 || fits(required, required, *remarks));
    let remarks = fitting.unwrap_or(Remarks::None);
    // Free lines go to showing more rows, and then to explaining those.
    // An earlier row of the same kind can name the services of a later one.
    let is_new = |row: &Risk, earlier: &[Risk]| earlier.iter().all(|other| kind(other) != kind(row));
    let adds = |more: &usize| {
        is_new(&audit.risks[more - 1], &audit.risks[..more - 1]) && fits(required, *more, remarks)
    };
    let shown = required + (required + 1..=listed).take_while(adds).count();
    let explained = required + (required + 1..=shown).take_while(|more| fits(*more, shown, remarks)).count();
    let rest = match remarks {
        Remarks::All if shown == all => "all causes, commands and assumptions",
        Remarks::All => "all causes and commands",
        Remarks::Results => "all commands and caveats",
        Remarks::None => "all commands and closing remarks",
    };
    let more = match all - shown {
        0 => rest.to_owned(),
        more => format!("{}, and {rest}", counted(more as u64, "more row")),
    };
    let hint = format!("--details shows {more}; --scenarios DIR writes the runs.");
    let mut document = version(explained, shown, remarks);
    document.blocks.extend((!audit.risks.is_empty()).then_some(Block::Paragraph(Tone::Faint, hint)));
    document
}

fn entry(audit: &Audit, risk: &Risk, index: usize, medium: Medium<'_>) -> Entry {
    let fix = match &risk.fix {
        Some(fix) => Block::Fix(
            "Fix:".to_owned(),
            Fix::tried(format!("{}. In a trial with this fix: {}.", fix.text, fix.remains)),
        ),
        None => Block::Paragraph(Tone::Faint, risk.why_no_fix.clone() + &how_to_accept(audit, risk)),
    };
    let mut body = vec![Block::Paragraph(Tone::Faint, risk.cause.clone()), fix];
    match medium {
        Medium::Screen { explained, .. } => body.retain(|_| index < explained),
        Medium::Terminal => body.extend(details(risk, usize::MAX)),
        Medium::Comment { detailed } => body.extend(details(risk, LINES_MAX).filter(|_| index < detailed)),
        Medium::Page { runs } => {
            let frame = |page| Block::Frame { title: format!("Run {}", index + 1), page };
            let run = runs.get(index).cloned().flatten().map(frame);
            body.extend(run.map(|run| Block::Fold("Watch the run".to_owned(), vec![run])));
            body.extend(details(risk, usize::MAX));
        }
    }
    let is_data = risk.is_of_data && risk.level == Level::Problem;
    let label = match (risk.is_accepted, is_data) {
        (true, _) => "accepted",
        (false, true) => "data",
        (false, false) => risk.level.name(),
    }
    .to_uppercase();
    // The cause names the assumptions, and is left out.
    let hides_cause = matches!(medium, Medium::Screen { explained, .. } if index >= explained);
    let text = match risk.assumption.filter(|_| hides_cause) {
        Some(assumption) => format!("{} Assumed: {assumption}.", risk.text),
        None => risk.text.clone(),
    };
    let text = match medium {
        Medium::Screen { shown, .. } => text + &hidden_alike(audit, index, shown).unwrap_or_default(),
        Medium::Terminal | Medium::Comment { .. } | Medium::Page { .. } => text,
    };
    let place = risk.at.as_ref().map(|at| plain(&format!("{}:{}", at.file, at.line)));
    Entry { finding: Finding { place, ..Finding::new(risk.level, label, text) }, body, alert: None }
}

/// The code and the event of a row.
fn kind(risk: &Risk) -> (&str, Option<&str>) {
    (risk.code, risk.cases.first().map(|case| case.event))
}

/// A sentence that begins with a space, for the last shown row of a kind: the further services that hidden rows of this kind have.
/// Rows are split by their fixes, so one alone can seem to name all that an event hits.
fn hidden_alike(audit: &Audit, index: usize, shown: usize) -> Option<String> {
    let is_alike = |other: &&Risk| is_actionable(other) && kind(other) == kind(&audit.risks[index]);
    // A closing line names these.
    let is_told = [risks::TIED_TO_NODE.code, risks::SINGLE_REPLICA.code].contains(&audit.risks[index].code);
    if is_told || audit.risks[index + 1..shown].iter().any(|other| is_alike(&other)) {
        return None;
    }
    let services = |rows: &'_ [Risk]| -> SortedSet<String> {
        rows.iter().filter(is_alike).flat_map(|risk| risk.services.iter().cloned()).collect()
    };
    let (named, hidden) = (services(&audit.risks[..shown]), services(&audit.risks[shown..]));
    let names =
        Names(audit.stack.as_deref()).any(hidden.iter().filter(|service| !named.contains(*service)))?;
    Some(format!(" See --details for {}.", plain(&names)))
}

/// The commands, the cases and the scenario of a risk. Commands and cases are each cut at `lines_max`.
fn details(risk: &Risk, lines_max: usize) -> impl Iterator<Item = Block> {
    let more = |count: usize| (count > lines_max).then(|| format!("and {} more", count - lines_max));
    let commands = risk.fix.as_ref().map(|fix| &fix.commands).filter(|all| !all.is_empty()).map(|all| {
        let lines =
            all.iter().take(lines_max).cloned().chain(more(all.len()).map(|more| format!("# {more}")));
        let code = Block::Code(Language::Shell, lines.collect::<Vec<_>>().join("\n"));
        Block::Fold("Commands that were tried".to_owned(), vec![code])
    });
    let count = risk.cases.len();
    let cases = risk.cases.iter().take(lines_max).map(|case| case.text.clone()).chain(more(count));
    let cases = Block::List(cases.map(|case| vec![Span::Words(case)]).collect());
    let cases = (count > 1).then(|| Block::Fold(format!("{count} cases"), vec![cases]));
    let file = Block::File { title: "Scenario", name: risk.file_name.clone(), text: risk.scenario.clone() };
    [commands, cases, Some(file)].into_iter().flatten()
}

/// `12 services on 8 nodes: 2 problems, 3 warnings.`
fn headline(audit: &Audit) -> String {
    let nodes = match audit.is_assumed {
        true => format!(
            "{}{} and {}",
            if audit.has_stated_nodes { "" } else { "an assumed cluster of " },
            counted(audit.managers as u64, "manager"),
            counted(audit.workers as u64, "worker")
        ),
        false => counted((audit.managers + audit.workers) as u64, "node"),
    };
    let count = |level: Level| {
        let count =
            audit.risks.iter().filter(|risk| risk.level == level && is_actionable(risk)).count() as u64;
        (count > 0).then(|| counted(count, level.name()))
    };
    let counts: Vec<String> =
        [Level::Problem, Level::Warning, Level::Note].into_iter().filter_map(count).collect();
    let has = |is_kind: fn(&Risk) -> bool| audit.risks.iter().any(is_kind);
    let nothing = match (has(|risk| risk.is_inherent && !risk.is_accepted), has(|risk| risk.is_accepted)) {
        (false, false) => "no harm found",
        (true, false) => "only inherent risks",
        (false, true) => "only accepted risks",
        (true, true) => "only inherent and accepted risks",
    };
    let found = if counts.is_empty() { nothing.to_owned() } else { counts.join(", ") };
    let stack = audit.stack.as_ref().map(|stack| format!(" of {}", plain(stack))).unwrap_or_default();
    // Services that are broken already are not judged, but count here.
    let reported = audit.risks.iter().flat_map(|risk| &risk.services);
    let services: SortedSet<&String> = audit.services.iter().chain(reported).collect();
    format!("{}{stack} on {nodes}: {found}.", counted(services.len() as u64, "service"))
}

/// What the answer rests on, in sentences.
fn basis(audit: &Audit) -> Vec<String> {
    let by_tasks = Names(audit.stack.as_deref()).any(&audit.without_requests).map(|names| {
        match audit.without_requests.len() == audit.services.len() {
            true => "No requests were sent: services are judged by their downtime.".to_owned(),
            false => format!("Judged by their downtime, without requests: {names}."),
        }
    });
    let trials = format!("{}; pull and start times are assumed.", counted(audit.trials as u64, "trial"));
    std::iter::once(trials).chain(by_tasks).chain(audit.caveats.iter().cloned()).collect()
}
