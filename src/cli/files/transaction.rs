//! Writes and removes several files: all of them, or none.
use std::collections::VecDeque;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use sim_core::kernel::{SortedMap, SortedSet};

use super::checks::{check_not_folder, check_not_input, is_stream};
use super::ledger::{Ledger, LedgerPlace};
use super::lock::lock_folder;
use super::output::{Content, Keeper, Output, Provenance};
use super::paths::canonical;
use super::read::{entries, is_input};
use super::receipt::{Checksum, Receipt};
use super::temporary::{Access, Temporary, is_abandoned};
use super::user;
use super::write::{NewFile, StagedFile};
use crate::failure::CliError;
use crate::{output, signals};

/// Changes of files that take effect together at [`Transaction::commit`]. Dropping it leaves everything as it was.
#[derive(Default)]
pub(crate) struct Transaction {
    /// The new files, by canonical path.
    staged: SortedMap<PathBuf, StagedFile>,
    /// The outputs that are to go, and on what condition.
    obsolete: Vec<(Output, Removal)>,
    to_remove: SortedSet<PathBuf>,
    receipts: Vec<(Output, Option<Receipt>)>,
    /// The ledgers of the outputs. Their folders are locked.
    ledgers: SortedMap<LedgerPlace, Ledger>,
    /// By canonical folder.
    locks: SortedMap<PathBuf, Option<File>>,
    /// What to tell the user after the commit.
    remarks: Vec<String>,
    /// Inner folders come first, and the field comes last, so that each folder is empty when it is dropped.
    new_folders: VecDeque<Temporary>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Removal {
    /// It has to go, so it is checked as if it were replaced.
    Required,
    /// It stays unless it is an unedited output of this command.
    IfOwn,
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

    pub(crate) fn write(&mut self, output: Output, text: &str) -> Result<(), CliError> {
        check_path(&output)?;
        self.add(NewFile::of_text(output, text)?)
    }

    /// Adds a file without secrets, whose content a function writes piece by piece.
    pub(crate) fn write_with(
        &mut self,
        output: Output,
        content: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    ) -> Result<(), CliError> {
        assert!(
            matches!(output.content, Content::Displayed | Content::Public),
            "its mode depends on its text"
        );
        check_path(&output)?;
        let mut file = NewFile::open(output, false)?;
        file.write_with(content);
        self.add(file)
    }

    /// Adds a file whose content is complete.
    pub(crate) fn add(&mut self, file: NewFile) -> Result<(), CliError> {
        let Some(file) = file.stage()? else { return Ok(()) };
        if !matches!(file.output.keeper, Keeper::Inside(_)) {
            let checksum = Checksum::of_file(file.temporary.path());
            let checksum = checksum.map_err(|error| CliError::file(&file.path, "write", error))?;
            self.set_receipt(&file.output, Some(file.output.receipt(checksum)));
        }
        let Some(earlier) = self.staged.insert(canonical(&file.path), file) else { return Ok(()) };
        let problem = format!("two outputs would both write {}", earlier.path.display());
        Err(CliError::refused(problem, "give each output a name of its own"))
    }

    /// Changes a user's file that other commands may change at the same time. `change` reads the file under a lock, which lasts until
    /// the commit, and returns its new text, if any. Call this in the order of the canonical paths.
    pub(crate) fn update(
        &mut self,
        path: &Path,
        change: impl FnOnce() -> Result<Option<String>, CliError>,
    ) -> Result<(), CliError> {
        self.lock(super::paths::parent(&canonical(path)))?;
        let Some(text) = change()? else { return Ok(()) };
        self.write(Output::work(path).with(Content::Public).forced(true), &text)
    }

    /// Removes an earlier output. That needs `--force` whenever replacing it would.
    pub(crate) fn remove(&mut self, output: Output) {
        self.obsolete.push((output, Removal::Required));
    }

    /// Removes an earlier output if this command has written it and nobody has edited it. A scenario also has to come from the same
    /// inputs. Any other file stays, even with `--force`.
    pub(crate) fn remove_if_own(&mut self, output: Output) {
        self.obsolete.push((output, Removal::IfOwn));
    }

    /// Removes the temporary files that killed processes have left in a folder.
    pub(crate) fn remove_abandoned(&mut self, folder: &Path) -> Result<(), CliError> {
        self.to_remove.extend(entries(folder)?.into_iter().filter(|path| is_abandoned(path)));
        Ok(())
    }

    pub(super) fn set_receipt(&mut self, output: &Output, receipt: Option<Receipt>) {
        self.receipts.push((output.clone(), receipt));
    }

    /// Applies all changes. If one fails, the earlier ones are taken back.
    pub(crate) fn commit(mut self) -> Result<(), CliError> {
        self.prepare()?;
        self.apply()
    }

    /// Takes the locks, and decides about each file that is in the way. Nothing changes yet.
    pub(super) fn prepare(&mut self) -> Result<(), CliError> {
        self.read_ledgers()?;

        // Nothing tells whether a file without a receipt has been edited.
        let (mut beside, mut others) = (Vec::new(), Vec::new());
        for file in self.staged.values() {
            let ledger = file.output.ledger().and_then(|place| self.ledgers.get(place));
            if file.output.check_with(ledger)? == Provenance::Recognized {
                if file.output.is_scenario() { &mut beside } else { &mut others }.push(file.path.clone());
            }
        }
        for (output, removal) in std::mem::take(&mut self.obsolete) {
            if self.staged.contains_key(&canonical(&output.path)) {
                continue;
            }
            let Some(provenance) = self.removable(&output, removal)? else { continue };
            if provenance == Provenance::Recognized {
                others.push(output.path.clone());
            }
            self.to_remove.insert(output.path.clone());
            self.set_receipt(&output, None);
        }

        // People edit scenarios, and should find them. Other files do not stay beside their successors,
        // which may be shared, because earlier versions did not mask secrets.
        if let Some(first) = others.first() {
            match user::keep_copies(&others) {
                Ok(copies) => self.remarks.push(format!(
                    "the earlier output in {} had no receipts, so a copy is kept in {}",
                    super::paths::parent(first).display(),
                    copies.display()
                )),
                // A job in a container often has no home.
                Err(_) => beside.append(&mut others),
            }
        }
        beside.iter().try_for_each(|path| self.back_up(path))?;
        self.stage_ledgers()
    }

    fn lock(&mut self, folder: &Path) -> Result<(), CliError> {
        let folder = canonical(folder);
        if !self.locks.contains_key(&folder) {
            let lock = lock_folder(&folder)?;
            self.locks.insert(folder, lock);
        }
        Ok(())
    }

    fn read_ledgers(&mut self) -> Result<(), CliError> {
        let outputs = self.receipts.iter().map(|(output, _)| output);
        let outputs = outputs.chain(self.obsolete.iter().map(|(output, _)| output));
        let places: SortedSet<LedgerPlace> = outputs.filter_map(|output| output.ledger().cloned()).collect();
        for place in places {
            if let LedgerPlace::User(folder) = &place {
                // See `store_receipts` for a home that cannot be written.
                let _ = user::create_private_folder(folder);
            }
            self.lock(place.folder())?;
            let mut ledger = Ledger::read(&place);
            ledger.prune();
            self.ledgers.insert(place, ledger);
        }
        Ok(())
    }

    /// What an obsolete output is, if it may be removed.
    fn removable(&self, output: &Output, removal: Removal) -> Result<Option<Provenance>, CliError> {
        let ledger = output.ledger().and_then(|place| self.ledgers.get(place));
        if removal == Removal::Required {
            let provenance = output.check_with(ledger)?;
            return Ok((!is_stream(&output.path)).then_some(provenance));
        }
        if output.path.is_symlink() || is_input(&output.path) {
            return Ok(None);
        }

        let provenance = output.provenance(ledger);
        let may_go = match &provenance {
            Provenance::Own { input } if output.is_scenario() => {
                input.is_some() && *input == output.inputs.tag_for(&output.path)
            }
            Provenance::Own { .. } => true,
            Provenance::Recognized => !output.is_scenario(),
            Provenance::Free | Provenance::Edited | Provenance::OtherCommand(_) | Provenance::Foreign => {
                false
            }
        };
        Ok(may_go.then_some(provenance))
    }

    /// Keeps a copy of a file as `NAME.old`, which only its owner can read.
    fn back_up(&mut self, path: &Path) -> Result<(), CliError> {
        let old = fs::read(path).map_err(|error| CliError::file(path, "read", error))?;
        let mut backup = path.with_added_extension("old");
        while backup.symlink_metadata().is_ok() {
            backup.add_extension("old");
        }
        let mut file = NewFile::open(Output::work(&backup), true)?;
        file.write_with(|out| out.write_all(&old));
        self.add(file)?;
        self.remarks.push(format!(
            "{} had no receipt, so it is kept as {}",
            path.display(),
            backup.display()
        ));
        Ok(())
    }

    fn stage_ledgers(&mut self) -> Result<(), CliError> {
        for (output, receipt) in &self.receipts {
            if let Some(ledger) = output.ledger().and_then(|place| self.ledgers.get_mut(place)) {
                ledger.set(&output.path, receipt.clone());
            }
        }
        for (place, ledger) in &self.ledgers {
            if matches!(place, LedgerPlace::Folder(_)) {
                let output = Output::work(&place.file()).with(Content::Public);
                let staged = NewFile::of_text(output, &ledger.text())?.stage()?;
                self.staged.extend(staged.map(|file| (canonical(&file.path), file)));
            }
        }
        Ok(())
    }

    /// Makes the changes that [`Self::prepare`] has allowed.
    pub(super) fn apply(mut self) -> Result<(), CliError> {
        if self.staged.is_empty() && self.to_remove.is_empty() && self.new_folders.is_empty() {
            return Ok(());
        }
        signals::uninterrupted(|| {
            let mut undo_log = Vec::new();
            if let Err(error) = self.rename_all(&mut undo_log) {
                undo_log.into_iter().rev().for_each(Undo::apply);
                return Err(error);
            }
            self.new_folders.drain(..).for_each(Temporary::keep);
            self.store_receipts();
            Ok(())
        })?;
        self.remarks.iter().for_each(|remark| output::print_remark(remark));
        Ok(())
    }

    /// Stores the receipts that are not beside their files.
    fn store_receipts(&mut self) {
        for (place, ledger) in &self.ledgers {
            if matches!(place, LedgerPlace::User(_)) {
                // The output is there. Without its receipt, replacing it only needs `--force`.
                let _ = user::store(&place.file(), &ledger.text());
            }
        }
        for (output, receipt) in self.receipts.drain(..) {
            if let (Keeper::ThisProcess, Some(receipt)) = (&output.keeper, receipt) {
                output.remember(receipt);
            }
        }
    }

    fn rename_all(&mut self, undo_log: &mut Vec<Undo>) -> Result<(), CliError> {
        for path in &self.to_remove {
            undo_log.extend(move_aside(path).map_err(|error| CliError::file(path, "remove", error))?);
        }
        while let Some((_, StagedFile { path, temporary, .. })) = self.staged.pop_first() {
            // Nothing can fail after the last file, so it needs no backup.
            if !self.staged.is_empty() {
                undo_log.extend(move_aside(&path).map_err(|error| CliError::file(&path, "write", error))?);
            }
            fs::rename(temporary.path(), &path).map_err(|error| CliError::file(&path, "write", error))?;
            temporary.keep();
            undo_log.push(Undo::Remove(path));
        }
        Ok(())
    }
}

/// Writes a single file.
pub(crate) fn write(output: Output, text: &str) -> Result<(), CliError> {
    let mut transaction = Transaction::default();
    transaction.write(output, text)?;
    transaction.commit()
}

/// Refuses a path that no option makes writable.
fn check_path(output: &Output) -> Result<(), CliError> {
    if is_stream(&output.path) {
        return Ok(());
    }
    check_not_input(&output.path)?;
    check_not_folder(&output.path)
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
    use super::*;

    #[test]
    fn a_failed_commit_is_taken_back() -> Result<(), CliError> {
        let folder = Temporary::scratch_folder().expect("created");
        let path = |name: &str| folder.path().join(name);
        for name in ["removed", "replaced"] {
            fs::write(path(name), "old").expect("written");
        }
        let mut transaction = Transaction::default();
        let output = |name: &str| Output::work(&path(name)).forced(true);
        transaction.remove(output("removed"));
        transaction.create_folder(&path("a/b"))?;
        for name in ["a/b/new", "replaced", "taken"] {
            transaction.write(output(name), "new")?;
        }
        transaction.prepare()?;
        fs::create_dir(path("taken")).expect("created");
        assert!(transaction.apply().is_err());
        assert_eq!(entries(folder.path())?, ["removed", "replaced", "taken"].map(path));
        assert_eq!(fs::read_to_string(path("replaced")).expect("read"), "old");
        Ok(())
    }
}
