//! Checks that every worked conformance case has a test that carries its id, or an explanation in `STATUS.md`.
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Folders with tests and their data.
const TESTED: [&str; 7] = [
    "sim-core/src",
    "sim-core/testdata",
    "tests/conformance/src",
    "scenarios/library",
    "scenarios/tests",
    "scenarios/testdata",
    "tests/cli",
];

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// The text of every file in a folder and its subfolders.
fn texts(folder: &Path) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("folders can be read").path();
        match path.is_dir() {
            true => found.extend(texts(&path)),
            false => found.extend(fs::read_to_string(&path)),
        }
    }
    found
}

/// The numbers of all ids with this prefix in a text. `SCH-300 to SCH-306` gives seven numbers.
fn numbers(prefix: &str, text: &str) -> BTreeSet<u32> {
    let marker = format!("{prefix}-");
    let number_at = |rest: &str| -> Option<u32> { rest.get(..3)?.parse().ok() };
    let mut found = BTreeSet::new();
    let mut pieces = text.split(&marker).skip(1).peekable();
    while let Some(piece) = pieces.next() {
        let Some(first) = number_at(piece) else { continue };
        let last = match pieces.peek().filter(|_| &piece[3..] == " to ") {
            Some(next) => number_at(next).expect("a range has two ends"),
            None => first,
        };
        found.extend(first..=last);
    }
    found
}

/// The numbers of all ids with this prefix in the tests.
fn automated(prefix: &str) -> BTreeSet<u32> {
    let texts = TESTED.iter().flat_map(|folder| texts(&workspace().join(folder)));
    texts.flat_map(|text| numbers(prefix, &text)).collect()
}

/// Checks that every case of a page in `cases` is either automated or excused, but not both. Returns the number of cases.
fn check(page: &str, prefixes: &[&str]) -> usize {
    let page = workspace().join("tests/conformance/cases").join(page);
    let page = fs::read_to_string(page).expect("the page exists");
    let status =
        fs::read_to_string(workspace().join("tests/conformance/STATUS.md")).expect("the status exists");
    let mut count = 0;
    for prefix in prefixes {
        let (cases, excused, automated) =
            (numbers(prefix, &page), numbers(prefix, &status), automated(prefix));
        let forgotten: Vec<&u32> =
            cases.difference(&automated).filter(|case| !excused.contains(case)).collect();
        assert!(forgotten.is_empty(), "{prefix}: neither automated nor in STATUS.md: {forgotten:?}");
        let unknown: Vec<&u32> = automated.difference(&cases).collect();
        assert!(unknown.is_empty(), "{prefix}: ids without a case: {unknown:?}");
        let done: Vec<&u32> = automated.intersection(&excused).collect();
        assert!(done.is_empty(), "{prefix}: automated, but excused in STATUS.md: {done:?}");
        count += cases.len();
    }
    count
}

#[test]
fn every_case_of_the_scheduler_is_automated_or_has_a_reason_why_not() {
    assert_eq!(check("scheduler.md", &["SCH"]), 286);
}

#[test]
fn every_case_of_the_orchestrators_is_automated_or_has_a_reason_why_not() {
    let prefixes =
        ["DTY", "REP", "RST", "DRN", "INI", "UPD", "GLB", "JOB", "RPR", "CEN", "VEN", "ORP", "SRV"];
    assert_eq!(check("orchestration.md", &prefixes), 171);
}

#[test]
fn every_case_of_the_network_is_automated_or_has_a_reason_why_not() {
    assert_eq!(check("networking.md", &["NET", "PORT", "DNS"]), 160);
}

#[test]
fn every_case_of_the_control_plane_is_automated_or_has_a_reason_why_not() {
    let prefixes = ["RAFT", "MGR", "STO", "ROLE", "NODE", "CA", "DSP", "AGT", "EXEC", "CLU"];
    assert_eq!(check("control-plane.md", &prefixes), 301);
}

#[test]
fn ids_are_found_one_by_one_and_as_ranges() {
    let text = "// SCH-001, and SCH-010 to SCH-012; CST-099 and SCH-xyz are none";
    assert_eq!(numbers("SCH", text), BTreeSet::from([1, 10, 11, 12]));
}
