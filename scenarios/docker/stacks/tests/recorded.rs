//! What the docker client made of small stack files agrees with the crate.
use std::path::Path;

use stacks::conform::{Verdict, conform};

#[test]
fn recorded_stacks_agree() {
    let verdicts = conform(&Path::new(env!("CARGO_MANIFEST_DIR")).join("data")).expect("they can be read");
    assert_eq!(verdicts.len(), 541, "all recordings are read");
    let differ: String =
        verdicts.iter().filter(|verdict| !verdict.differences.is_empty()).map(Verdict::to_string).collect();
    assert_eq!(differ, "");
}

#[test]
fn a_folder_without_recordings_is_refused() {
    let error = conform(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src")).expect_err("it has none");
    assert!(error.to_string().ends_with("src: the folder has no recording"), "{error}");
}
