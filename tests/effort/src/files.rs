//! Case files and other cases with names, which are too costly to run all in `cargo test`.
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// True if all cases with names run, so that a test can also check totals over them.
#[must_use]
pub fn runs_all_named() -> bool {
    crate::runs_all() || env::var_os("ALL_FILES").is_some() || env::var_os("UPDATE_EXPECT").is_some()
}

/// The files or names to run. Only its own name decides whether a case is in the sample, so a new case changes nothing for the others.
pub fn named<T: AsRef<Path>>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let runs_all = runs_all_named();
    cases.into_iter().filter(move |case| runs_all || is_sampled(&name(case.as_ref())))
}

/// The rows of a table of cases to run, which must not depend on each other. The first one is always among them.
pub fn rows<T>(table: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    table.into_iter().step_by(if runs_all_named() { 1 } else { crate::STEP })
}

/// The part of a count over all named cases that their sample must reach: half of its expected share.
#[must_use]
pub fn share_of_named(count: usize) -> usize {
    if runs_all_named() { count } else { count / crate::STEP / 2 }
}

/// Uses the hash FNV-1a, which unlike that of the standard library is the same with every compiler.
fn is_sampled(name: &str) -> bool {
    let hash =
        name.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    (hash as usize).is_multiple_of(crate::STEP)
}

/// Runs `check` on the [`named`] cases in a folder. A case is a file with the first extension, and `check` gets its path
/// with each extension. `CASE=TEXT` selects the cases whose names contain the text.
///
/// # Panics
/// If no case is selected, or after all have run, if any of them has failed.
pub fn check_files<const N: usize>(folder: &str, extensions: [&str; N], check: fn([&Path; N])) {
    let cases = select(files(folder, extensions[0]));
    assert!(!cases.is_empty(), "{folder} has no such case");
    let mut failed = Vec::new();
    for case in &cases {
        let paths = extensions.map(|extension| case.with_extension(extension));
        if catch_unwind(AssertUnwindSafe(|| check(paths.each_ref().map(PathBuf::as_path)))).is_err() {
            failed.push(format!("CASE={}", name(case)));
        }
    }
    assert!(failed.is_empty(), "these cases of {folder} have failed: {}", failed.join(", "));
}

/// The absolute paths of the files in a folder that have an extension, sorted.
///
/// # Panics
/// If the folder cannot be read.
pub fn files(folder: impl AsRef<Path>, extension: &str) -> Vec<PathBuf> {
    let entries = folder.as_ref().canonicalize().and_then(fs::read_dir).expect("the folder can be read");
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("the entry can be read").path()).collect();
    paths.retain(|path| path.extension() == Some(extension.as_ref()));
    paths.sort();
    paths
}

fn select(cases: Vec<PathBuf>) -> Vec<PathBuf> {
    match env::var("CASE") {
        Ok(text) => cases.into_iter().filter(|case| name(case).contains(&text)).collect(),
        Err(_) => named(cases).collect(),
    }
}

fn name(case: &Path) -> String {
    case.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}
