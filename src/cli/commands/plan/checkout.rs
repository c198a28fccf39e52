//! A temporary copy of a commit, in which the command of `--render` runs.
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use scenarios::limits::{self, Budget};

use super::commit::Commit;
use super::git;
use crate::failure::CliError;
use crate::files::{Temporary, canonical};
use crate::signals;

/// The copy. It is removed when this is dropped, or when a signal ends the process.
pub(super) struct Checkout {
    temporary: Temporary,
    /// The top of the work tree.
    original: PathBuf,
    /// The top of the copy. It has the same name, which tools take for that of the project.
    top: PathBuf,
    /// The ignored files of the work tree, which it has as they are now.
    pub(super) private: Vec<PathBuf>,
}

impl Checkout {
    pub(super) fn of(commit: &Commit) -> Result<Self, CliError> {
        let temporary = Temporary::scratch_folder()
            .map_err(|error| CliError::file(&std::env::temp_dir(), "write", error))?;
        let top = temporary.path().join("old").join(commit.top.file_name().unwrap_or_default());
        let mut checkout = Checkout { temporary, original: commit.top.clone(), top, private: Vec::new() };
        checkout.add(commit, &mut Budget::new(&limits::RENDERED_COMMIT))?;
        Ok(checkout)
    }

    fn add(&mut self, commit: &Commit, total: &mut Budget) -> Result<(), CliError> {
        for line in git::listing(&commit.top, &["ls-tree", "-r", "--long", "-z", &commit.id])? {
            total.spend(line.split_whitespace().nth(3).and_then(|size| size.parse().ok()).unwrap_or(0))?;
        }
        git::export(
            &commit.top,
            &commit.id,
            &self.path_of(&commit.top),
            &self.temporary.path().join("index"),
        )?;
        let ignored = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];
        for path in git::listing(&commit.top, &ignored)?.iter().map(|name| commit.top.join(name)) {
            let copy = self.path_of(&path);
            let is_free =
                copy.symlink_metadata().is_err() && copy.parent().is_some_and(|folder| self.has(folder));
            let is_input =
                |data: &fs::Metadata| data.is_file() && limits::STACK_FILE.check(data.len()).is_ok();
            if let Some(data) = path.metadata().ok().filter(|data| is_free && is_input(data)) {
                total.spend(data.len() as usize)?;
                signals::uninterrupted(|| copy_as_outdated(&path, &copy))
                    .map_err(|error| CliError::file(&path, "copy", error))?;
                self.private.push(path);
            }
        }
        for (path, inner) in commit.submodules().filter(|(path, _)| path.join(".git").exists()) {
            let problem = format!("the submodule {} lacks its old commit", path.display());
            let help = "run `git fetch` in it, with `--unshallow` if it is shallow";
            self.add(inner.ok_or_else(|| CliError::refused(problem, help))?, total)?;
        }
        Ok(())
    }

    /// True for a folder that is inside the copy.
    pub(super) fn has(&self, folder: &Path) -> bool {
        folder.is_dir() && canonical(folder).starts_with(&self.top)
    }

    /// Where the copy has a path of the work tree. Other paths stay.
    pub(super) fn path_of(&self, path: &Path) -> PathBuf {
        let top = path.ancestors().filter(|folder| canonical(folder) == self.original).last();
        top.and_then(|top| path.strip_prefix(top).ok())
            .map_or_else(|| path.to_owned(), |rest| self.top.join(rest))
    }

    /// A text with the paths of the work tree in place of those of the copy.
    pub(super) fn with_original_paths(&self, text: &[u8]) -> Vec<u8> {
        let text = String::from_utf8_lossy(text);
        let copy = self.top.to_string_lossy();
        let original = self.original.to_string_lossy();
        let mut text = text.replace(&*copy, &original);
        if cfg!(windows) {
            // Tools also print its paths with forward slashes, or escaped as in JSON.
            for separator in ["/", r"\\"] {
                text = text.replace(&copy.replace('\\', separator), &original.replace('\\', separator));
            }
        }
        text.into_bytes()
    }
}

/// An ignored file may have been generated from the new sources. With an old date, `make` generates it again.
fn copy_as_outdated(from: &Path, to: &Path) -> io::Result<()> {
    let mut original = File::open(from)?;
    let mut copy = File::create_new(to)?;
    io::copy(&mut original, &mut copy)?;
    copy.set_modified(UNIX_EPOCH)?;
    copy.set_permissions(original.metadata()?.permissions())
}
