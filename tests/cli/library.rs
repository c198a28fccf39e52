//! The library as its users see it: the guide to property tests, and generated cases beside the program.
#![cfg(feature = "proptest")]
mod around;
mod cases;
mod controller_bugs;
mod exercised;
mod guide;
mod harness;
mod measures;
mod planted;
mod processes;
mod wide;
mod zones;

const PAGES: &str = concat!(include_str!("../../README.md"), include_str!("../../docs/guides/rust.md"));

/// A text without indentation and empty lines.
fn unindented(text: &str) -> String {
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

#[test]
fn every_example_of_the_guide_is_a_test() {
    let tests = include_str!("library/guide.rs");
    let examples: Vec<&str> =
        PAGES.split("```rust\n").skip(1).filter_map(|rest| rest.split("```").next()).collect();
    assert!(examples.len() >= 3);
    for example in examples {
        assert!(unindented(tests).contains(&unindented(example)), "not in guide.rs:\n{example}");
    }
}
