//! The library as its users see it: the guide to property tests, and generated cases beside the program.
#![cfg(feature = "proptest")]
mod around;
mod cases;
mod committed_state;
mod controller_bugs;
mod exercised;
mod guide;
mod guided;
mod harness;
mod measures;
mod planted;
mod processes;
mod promised;
mod saving;
mod wide;
mod zones;

use std::path::Path;

/// The README and all pages of the manual.
fn pages() -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let read = |path: &Path| std::fs::read_to_string(path).expect("the page is text");
    let contents = read(&root.join("docs/SUMMARY.md"));

    let mut pages = read(&root.join("README.md"));
    for link in contents.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
        pages += &read(&root.join("docs").join(link));
    }
    pages
}

/// A text without indentation and empty lines.
fn unindented(text: &str) -> String {
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

#[test]
fn every_rust_example_of_the_manual_is_a_test() {
    let pages = pages();
    let tests = include_str!("library/guide.rs");
    let examples: Vec<&str> =
        pages.split("```rust\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    assert!(examples.len() >= 3);
    for example in examples {
        assert!(unindented(tests).contains(&unindented(example)), "not in guide.rs:\n{example}");
    }
}
