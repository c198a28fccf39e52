//! Writes and removes several files: all of them, or none.
use std::collections::VecDeque;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use sim_core::kernel::{SortedMap, SortedSet};

use super::checks::{check_not_input, is_chart};
use super::paths::canonical;
use super::temporary::{Access, Temporary};
use super::write::{NewFile, StagedFile};
use crate::failure::CliError;
use crate::{output, signals};

/// Changes of files that take effect together at [`Transaction::commit`]. Dropping it leaves everything as it was.
#[derive(Default)]
pub(crate) struct Transaction {
    /// The new files, by canonical path.
    staged: SortedMap<PathBuf, StagedFile>,
    to_remove: SortedSet<PathBuf>,
    /// Inner folders come first, and the field comes last, so that each folder is empty when it is dropped.
    new_folders: VecDeque<Temporary>,
}

/// How to take back one step of a commit.
enum Undo {
    Restore { path: PathBuf, backup: Temporary },
    Remove(PathBuf),
}

impl Transaction {
    /// Creates a folder and its parents, as far as they are missing.
    pub(crate) fn create_folder(&mut self, folder: &Path) -> Result<(), CliError> {
        let mut path = PathBuf::new();
        for component in folder.components() {
            path.push(component);
            if path.is_dir() || matches!(component, std::path::Component::Prefix(_)) {
                continue;
            }
            match Temporary::folder(&path, Access::Default) {
                Ok(created) => self.new_folders.push_front(created),
                // Another thread or process was faster.
                Err(_) if path.is_dir() => {}
                Err(error) => return Err(CliError::file(folder, "write", error)),
            }
        }
        Ok(())
    }

    pub(crate) fn write(&mut self, path: &Path, text: &str) -> Result<(), CliError> {
        self.write_with(path, |out| out.write_all(text.as_bytes()))
    }

    /// Adds a file whose content a function writes piece by piece.
    pub(crate) fn write_with(
        &mut self,
        path: &Path,
        content: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), CliError> {
        let mut file = NewFile::create(path)?;
        file.write_with(content);
        self.add(file)
    }

    /// Adds a file whose content is complete.
    pub(crate) fn add(&mut self, file: NewFile) -> Result<(), CliError> {
        let Some(file) = file.stage()? else { return Ok(()) };
        let Some(earlier) = self.staged.insert(canonical(&file.path), file) else { return Ok(()) };
        let problem = format!("two outputs would both write {}", earlier.path.display());
        Err(CliError::refused(problem, "give each output a name of its own"))
    }

    /// Removes the file that has this path now, if any. Fails for an input of the command.
    pub(crate) fn remove(&mut self, path: &Path) -> Result<(), CliError> {
        check_not_input(path)?;
        self.to_remove.insert(path.to_owned());
        Ok(())
    }

    /// Removes a chart that an earlier run has left. Any other file of that name stays.
    pub(crate) fn remove_chart(&mut self, path: &Path) -> Result<(), CliError> {
        if is_chart(path) { self.remove(path) } else { Ok(()) }
    }

    /// Applies all changes. If one fails, the earlier ones are taken back.
    pub(crate) fn commit(mut self) -> Result<(), CliError> {
        if self.staged.is_empty() && self.to_remove.is_empty() && self.new_folders.is_empty() {
            return Ok(());
        }
        signals::uninterrupted(|| {
            let mut undo_log = Vec::new();
            let applied = self.apply(&mut undo_log);
            match applied {
                Ok(()) => self.new_folders.drain(..).for_each(Temporary::keep),
                Err(_) => undo_log.into_iter().rev().for_each(Undo::apply),
            }
            applied
        })
    }

    fn apply(&mut self, undo_log: &mut Vec<Undo>) -> Result<(), CliError> {
        for path in &self.to_remove {
            // A new file of that name replaces it anyway, and a link to that file must stay.
            if !self.staged.contains_key(&canonical(path)) {
                undo_log.extend(move_aside(path).map_err(|error| CliError::file(path, "remove", error))?);
            }
        }
        while let Some((_, file)) = self.staged.pop_first() {
            let path = file.path.clone();
            // Nothing can fail after the last file, so it needs no backup.
            if !self.staged.is_empty() {
                undo_log.extend(move_aside(&path).map_err(|error| CliError::file(&path, "write", error))?);
            }
            file.rename()?;
            undo_log.push(Undo::Remove(path));
        }
        Ok(())
    }
}

/// Gives a file a temporary name. `None` if it does not exist.
fn move_aside(path: &Path) -> io::Result<Option<Undo>> {
    match path.symlink_metadata() {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        Ok(metadata) if metadata.is_dir() => return Err(io::ErrorKind::IsADirectory.into()),
        _ => {}
    }
    let (backup, _) = Temporary::file_beside(path, Access::OwnerOnly)?;
    fs::rename(path, backup.path())?;
    Ok(Some(Undo::Restore { path: path.to_owned(), backup }))
}

impl Undo {
    fn apply(self) {
        match self {
            Undo::Remove(path) => drop(fs::remove_file(path)),
            Undo::Restore { path, backup } => {
                if let Err(error) = fs::rename(backup.path(), &path) {
                    output::print_remark(&format!(
                        "cannot restore {}: {error}. Its content is in {}",
                        path.display(),
                        backup.path().display()
                    ));
                }
                backup.keep();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::read::entries;
    use super::*;

    #[test]
    fn a_failed_commit_is_taken_back() -> Result<(), CliError> {
        let folder = Temporary::scratch_folder().expect("created");
        let path = |name: &str| folder.path().join(name);
        for name in ["removed", "replaced"] {
            fs::write(path(name), "old").expect("written");
        }
        let mut transaction = Transaction::default();
        transaction.remove(&path("removed"))?;
        transaction.create_folder(&path("a/b"))?;
        for name in ["a/b/new", "replaced", "taken"] {
            transaction.write(&path(name), "new")?;
        }
        fs::create_dir(path("taken")).expect("created");
        assert!(transaction.commit().is_err());
        assert_eq!(entries(folder.path())?, ["removed", "replaced", "taken"].map(path));
        assert_eq!(fs::read_to_string(path("replaced")).expect("read"), "old");
        Ok(())
    }
}
