//! The program's own files in the user's home: the key of dumps, receipts, copies of old outputs, and the progress of learners.
//! Only the user may read them.
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use etcetera::{BaseStrategy, choose_base_strategy};

use super::paths::parent;
use super::temporary::{Access, Temporary, folder_builder};

const NAME: &str = "swarm-sim";

/// `~/.config/swarm-sim`, unless the system or the user has another place. `None` for a user without a home.
pub(crate) fn configuration_folder() -> Option<PathBuf> {
    Some(choose_base_strategy().ok()?.config_dir().join(NAME))
}

/// Likewise `~/.local/share/swarm-sim`.
pub(crate) fn data_folder() -> Option<PathBuf> {
    Some(choose_base_strategy().ok()?.data_dir().join(NAME))
}

/// Replaces a file in one of these folders.
pub(crate) fn store(path: &Path, text: &str) -> io::Result<()> {
    let temporary = staged(path, text)?;
    fs::rename(temporary.path(), path)?;
    temporary.keep();
    Ok(())
}

/// Writes a file in one of these folders, unless it exists. Of two processes, the first one wins.
pub(crate) fn create_once(path: &Path, text: &str) -> io::Result<()> {
    match fs::hard_link(staged(path, text)?.path(), path) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(()),
        linked => linked,
    }
}

/// Copies files that are about to be replaced into a new folder here.
pub(super) fn keep_copies(files: &[PathBuf]) -> io::Result<PathBuf> {
    let all = data_folder().ok_or_else(|| io::Error::other("there is no home folder"))?.join("replaced");
    create_private_folder(&all)?;
    let mut number = 1;
    let folder = loop {
        let folder = all.join(number.to_string());
        match fs::create_dir(&folder) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => number += 1,
            created => break created.map(|()| folder)?,
        }
    };
    for file in files {
        fs::copy(file, folder.join(file.file_name().unwrap_or_default()))?;
    }
    Ok(folder)
}

pub(super) fn create_private_folder(folder: &Path) -> io::Result<()> {
    folder_builder(Access::OwnerOnly).recursive(true).create(folder)
}

fn staged(path: &Path, text: &str) -> io::Result<Temporary> {
    create_private_folder(parent(path))?;
    let (temporary, mut file) = Temporary::file_beside(path, Access::OwnerOnly)?;
    file.write_all(text.as_bytes())?;
    Ok(temporary)
}
