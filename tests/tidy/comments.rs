//! Every citation in a comment resolves to a heading.
//!
//! Comments cite the reference as `(spec control-plane 6.8, 7.4)` and the project's own decisions as `(decisions: trace)`.
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;

use crate::sources::{Source, sources, workspace};

const PAGES: [&str; 8] = [
    "proxies",
    "hosts-and-networks",
    "scheduler",
    "orchestration",
    "control-plane",
    "networking",
    "volumes",
    "programs",
];

/// The comments of a source file as one text, without line breaks.
fn comments(source: &str) -> String {
    let lines = source.lines().filter_map(|line| line.trim_start().strip_prefix("//"));
    lines.map(|line| line.trim_start_matches(['/', '!']).trim()).collect::<Vec<_>>().join(" ")
}

/// What stands in parentheses behind an opening such as `(spec `.
fn cited<'a>(comments: &'a str, opening: &'a str) -> impl Iterator<Item = &'a str> {
    comments.split(opening).skip(1).filter_map(|rest| rest.split(')').next())
}

/// Headings by their numbers (`6`, `6.8`), and the text of the page for ids such as `I-R1`.
struct Page {
    numbers: Vec<String>,
    text: String,
}

fn page(name: &str) -> Page {
    let text =
        fs::read_to_string(workspace().join(format!("docs/swarm/{name}.md"))).expect("the page exists");
    let headings = text.lines().filter_map(|line| line.strip_prefix("### ").or(line.strip_prefix("## ")));
    let number = |heading: &str| heading.split(' ').next().map(|word| word.trim_end_matches('.').to_owned());
    Page { numbers: headings.filter_map(number).collect(), text }
}

/// The parts of a citation that are not on their page: `control-plane 6.8, 7.4 to 7.6, scheduler 12`.
fn unresolved(citation: &str, pages: &BTreeMap<&str, Page>) -> Vec<String> {
    let (mut page, mut wrong) = (None, Vec::new());
    for word in citation.split([' ', ',']).filter(|word| !word.is_empty()) {
        if let Some(named) = pages.get(word) {
            page = Some(named);
            continue;
        }
        let is_number = word.starts_with(|c: char| c.is_ascii_digit());
        let is_id = word.starts_with('I') && word.ends_with(|c: char| c.is_ascii_digit());
        let is_there = match page {
            None => false,
            Some(page) if is_number => page.numbers.iter().any(|number| number == word),
            Some(page) if is_id => page.text.contains(word),
            Some(_) => true,
        };
        if !is_there {
            wrong.push(word.to_owned());
        }
    }
    wrong
}

#[test]
fn every_citation_resolves() {
    let pages: BTreeMap<&str, Page> = PAGES.into_iter().map(|name| (name, page(name))).collect();
    let decisions =
        fs::read_to_string(workspace().join("docs/internals/decisions.md")).expect("the page exists");
    let decisions = decisions.to_lowercase();
    let (mut wrong, mut count) = (String::new(), 0);
    for Source { path, text } in
        sources("", ".rs").iter().filter(|source| !source.path.ends_with("comments.rs"))
    {
        let comments = comments(text);
        for citation in cited(&comments, "(spec ") {
            count += 1;
            for part in unresolved(citation, &pages) {
                writeln!(wrong, "{}: (spec {citation}): {part}", path.display()).expect("a string grows");
            }
        }
        for citation in cited(&comments, "(decisions: ") {
            count += 1;
            if !decisions.contains(&format!("\n## {}\n", citation.trim_matches('`').to_lowercase())) {
                writeln!(wrong, "{}: (decisions: {citation})", path.display()).expect("a string grows");
            }
        }
    }
    assert_eq!(wrong, "");
    assert!(count > 300, "only {count} citations are found");
}

#[test]
fn a_citation_of_nothing_is_noticed() {
    let page = Page { numbers: vec!["6".to_owned(), "6.8".to_owned()], text: "I-R1".to_owned() };
    let pages = BTreeMap::from([("control-plane", page)]);
    assert_eq!(unresolved("control-plane 6, 6.8, I-R1", &pages), [""; 0]);
    assert_eq!(unresolved("control-plane 6 to 6.9, I-R2", &pages), ["6.9", "I-R2"]);
    assert_eq!(unresolved("6.8", &pages), ["6.8"]);
}
