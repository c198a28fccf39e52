//! All links of the manual resolve, and its contents list every page.
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use crate::sources::{Source, sources, workspace};

/// The lines outside blocks of code.
fn prose(text: &str) -> impl Iterator<Item = &str> {
    let mut is_code = false;
    text.lines().filter(move |line| {
        let is_fence = line.trim_start().starts_with("```");
        is_code ^= is_fence;
        !is_code && !is_fence
    })
}

/// The targets of the links and images that stay in the repository.
fn links(text: &str) -> Vec<&str> {
    let outside_code = prose(text).flat_map(|line| line.split('`').step_by(2));
    let targets =
        outside_code.flat_map(|part| part.split("](").skip(1)).filter_map(|rest| rest.split(')').next());
    targets.filter(|target| !target.contains("://")).collect()
}

/// The anchors of the headings, as GitHub and mdBook make them.
fn anchors(text: &str) -> BTreeSet<String> {
    let mut anchors = BTreeSet::new();
    for heading in prose(text).filter(|line| line.starts_with('#')) {
        let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        let anchor: String = title.chars().filter(|c| c.is_alphanumeric() || "-_".contains(*c)).collect();
        let mut names = [anchor.clone()].into_iter().chain((1..).map(|number| format!("{anchor}-{number}")));
        anchors.extend(names.find(|name| !anchors.contains(name)));
    }
    anchors
}

/// The file that a link of a page leads to, if it exists.
fn target(page: &Path, file: &str) -> Option<PathBuf> {
    let page = workspace().join(page);
    if file.is_empty() { page } else { page.with_file_name(file) }.canonicalize().ok()
}

#[test]
fn every_link_and_anchor_resolves() {
    let pages = sources("", ".md");
    let known: BTreeMap<_, _> =
        pages.iter().map(|page| (target(&page.path, ""), anchors(&page.text))).collect();
    let (mut broken, mut count) = (Vec::new(), 0);
    for Source { path, text } in &pages {
        for link in links(text) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let file = target(path, file);
            let has_anchor =
                anchor.is_empty() || known.get(&file).is_some_and(|anchors| anchors.contains(anchor));
            broken.extend((file.is_none() || !has_anchor).then(|| format!("{}: {link}", path.display())));
            count += 1;
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
    assert!(count > 1_000, "only {count} links are found");
}

#[test]
fn every_page_that_the_code_names_exists() {
    let mut named: BTreeSet<String> = BTreeSet::new();
    for source in sources("", ".rs") {
        let words = source.text.split([' ', '`', '"']).filter(|word| !word.contains('{'));
        named.extend(
            words.filter(|word| word.starts_with("docs/") && word.ends_with(".md")).map(str::to_owned),
        );
    }
    named.retain(|page| !workspace().join(page).exists());
    assert_eq!(named, BTreeSet::new());
}

#[test]
fn the_contents_list_every_page() {
    let pages = sources("docs", ".md");
    let contents = pages.iter().find(|page| page.path.ends_with("SUMMARY.md")).expect("it exists");
    let listed = links(&contents.text).into_iter().map(|link| Path::new("docs").join(link));
    let listed: BTreeSet<PathBuf> = listed.chain([contents.path.clone()]).collect();
    assert_eq!(pages.iter().map(|page| page.path.clone()).collect::<BTreeSet<_>>(), listed);
}

#[test]
fn the_changelog_has_the_section_that_a_release_needs() {
    let heading = format!("## {}", env!("CARGO_PKG_VERSION"));
    assert!(include_str!("../../CHANGELOG.md").lines().any(|line| line == heading), "it lacks {heading}");
}

#[test]
fn links_and_anchors_are_read_outside_code() {
    let text = "# A `b`, c\n[`x`](a.md#b) `[y](no)` ![z](https://z)\n```\n# [w](no)\n```\n## A b c\n";
    assert_eq!(links(text), ["a.md#b"]);
    assert_eq!(Vec::from_iter(anchors(text)), ["a-b-c", "a-b-c-1"]);
}
