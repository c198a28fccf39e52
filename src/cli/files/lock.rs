//! Advisory locks, so that two commands never read, change and write one file at the same time.
use std::fs::{File, TryLockError};
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use crate::failure::CliError;
use crate::output::{self, quoted};

/// Locks are held only while files are renamed or edited. A longer wait means that another program holds this one.
const WAIT_MAX: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// Locks a folder until the result is dropped. Its files cannot hold the lock, because they are replaced. `None` if the folder does
/// not exist yet, or if its file system cannot lock one.
pub(super) fn lock_folder(folder: &Path) -> Result<Option<File>, CliError> {
    let Ok(file) = File::open(folder) else { return Ok(None) };
    Ok(wait_for_lock(&file, folder)?.then_some(file))
}

/// False if the file system has no locks, as some on networks.
pub(super) fn wait_for_lock(file: &File, path: &Path) -> Result<bool, CliError> {
    let began = Instant::now();
    loop {
        match file.try_lock() {
            Ok(()) => return Ok(true),
            Err(TryLockError::Error(_)) => return Ok(false),
            Err(TryLockError::WouldBlock) if began.elapsed() < WAIT_MAX => thread::sleep(POLL_INTERVAL),
            Err(TryLockError::WouldBlock) => {
                let problem = format!("another program has locked {}", quoted(path));
                return Err(CliError::refused(problem, "run the command again when it has ended"));
            }
        }
    }
}

/// Locks an empty file, which stands for long work in its folder. `None` if another process does that work.
pub(crate) fn lock_for_work(path: &Path) -> Result<Option<File>, CliError> {
    let file = File::options().read(true).write(true).create(true).truncate(false).open(path);
    let file = file.map_err(|error| CliError::file(path, "write", error))?;
    match file.try_lock() {
        Ok(()) => {}
        Err(TryLockError::WouldBlock) => return Ok(None),
        Err(TryLockError::Error(error)) => output::print_remark(&format!(
            "warning: cannot lock {}: {error}. Do not start a second command in its folder",
            quoted(path)
        )),
    }
    Ok(Some(file))
}
