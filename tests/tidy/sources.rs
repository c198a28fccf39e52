//! The files of the workspace.
use std::fs;
use std::path::{Path, PathBuf};

/// A file with its text.
pub struct Source {
    /// Its path from the root of the workspace.
    pub path: PathBuf,
    pub text: String,
}

impl Source {
    pub fn is_test(&self) -> bool {
        self.path.iter().any(|part| part == "tests" || part == "tests.rs")
    }

    /// What is compiled when the crate is not tested, without the lines that are comments.
    pub fn code(&self) -> String {
        let lines = if self.is_test() { "" } else { &self.text }.lines();
        let code: Vec<&str> = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
        let is_inline_tests = |pair: &[&str]| {
            pair[0] == "#[cfg(test)]" && pair[1].starts_with("mod ") && pair[1].ends_with('{')
        };
        code[..code.windows(2).position(is_inline_tests).unwrap_or(code.len())].join("\n")
    }
}

pub fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// The files below a folder of the workspace whose names end like this, in order.
pub fn sources(folder: impl AsRef<Path>, ending: &str) -> Vec<Source> {
    let (folder, workspace) = (folder.as_ref(), workspace());
    let entries = fs::read_dir(workspace.join(folder));
    let entries = entries.unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    let mut names: Vec<_> = entries.map(|entry| entry.expect("folders can be read").file_name()).collect();
    names.sort();
    let mut found = Vec::new();
    for name in names.iter().map(|name| name.to_string_lossy()) {
        let path = folder.join(&*name);
        let on_disk = workspace.join(&path);
        let is_generated =
            ["target", "node_modules"].contains(&&*name) || on_disk.join("CACHEDIR.TAG").exists();
        if is_generated || name.starts_with('.') {
            continue;
        }
        if on_disk.is_dir() {
            found.extend(sources(path, ending));
        } else if name.ends_with(ending) {
            found.push(Source { path, text: fs::read_to_string(on_disk).expect("source files are text") });
        }
    }
    found
}

#[test]
#[should_panic(expected = "no-such-folder")]
fn a_folder_that_is_not_there_is_noticed() {
    sources("no-such-folder", ".rs");
}
