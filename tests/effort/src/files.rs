//! Folders in which each file is a test case, and which are too costly to run whole in `cargo test`.
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Runs `check` on a sample of the cases in a folder. A case is a file with the first extension, and `check` gets its path
/// with each extension. `CASE=TEXT` selects the cases whose names contain the text, and `UPDATE_EXPECT` all of them.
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
        Err(_) if env::var_os("UPDATE_EXPECT").is_some() => cases,
        Err(_) => crate::sample(cases).collect(),
    }
}

fn name(case: &Path) -> String {
    case.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}
