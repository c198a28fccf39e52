//! The old versions of the files that a stack refers to, and which of them are unknown.
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use from_stack::inputs::{History, relative};
use sim_core::kernel::SortedMap;
use stacks::FileError;

use super::commit::{Commit, OldFile};
use super::git;
use crate::files::{canonical, client_in};

/// Where the old versions are.
#[derive(Debug)]
pub(super) enum Origin {
    Commit(Arc<Commit>),
    /// The folder of the file of `--was`.
    Folder(String),
    Nowhere,
}

/// The history of one stack.
#[derive(Debug)]
pub(super) struct Past {
    /// The folder of the new files.
    folder: String,
    origin: Origin,
    uncompared: Mutex<SortedMap<PathBuf, bool>>,
}

impl Past {
    pub(super) fn new(folder: &str, origin: Origin) -> Self {
        Past { folder: folder.to_owned(), origin, uncompared: Mutex::default() }
    }

    /// The files whose old version was needed and is unknown, each with true if a commit may have changed it.
    pub(super) fn uncompared(&self) -> MutexGuard<'_, SortedMap<PathBuf, bool>> {
        self.uncompared.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The old content of a file. Without one, the file is noted as not compared.
    pub(super) fn content(&self, path: &Path, old: OldFile) -> Option<Vec<u8>> {
        let may_have_changed = match old {
            OldFile::Content(content) => return Some(content),
            OldFile::Absent => git::is_tracked(path),
            OldFile::Unfetched => path.exists(),
            OldFile::Private => false,
        };
        self.uncompared().insert(path.to_owned(), may_have_changed);
        None
    }
}

impl History for Past {
    fn old_file(&self, path: &str) -> Result<Vec<u8>, FileError> {
        let old = match &self.origin {
            Origin::Commit(commit) => commit.file(Path::new(path)).map_err(FileError::Other)?,
            Origin::Folder(folder) => {
                let client = client_in(Path::new(folder));
                let beside = client.path_of(&relative(&self.folder, path));
                match (client.files)(&beside) {
                    Ok(content) if canonical(beside.as_ref()) != canonical(path.as_ref()) => {
                        OldFile::Content(content)
                    }
                    Ok(_) | Err(FileError::NotFound | FileError::IsFolder) => OldFile::Private,
                    Err(error) => return Err(error),
                }
            }
            Origin::Nowhere => OldFile::Private,
        };
        self.content(Path::new(path), old).ok_or(FileError::NotFound)
    }

    fn was_tracked(&self, path: &str) -> bool {
        let Origin::Commit(commit) = &self.origin else { return false };
        !git::is_skipped(Path::new(path)) && matches!(commit.file(Path::new(path)), Ok(OldFile::Content(_)))
    }

    fn is_ignored(&self, path: &str) -> bool {
        git::is_ignored(Path::new(path))
    }
}
