//! A file that a command writes, and the rule for what is in its way: a command replaces only what it has written itself and nobody
//! has edited. Anything else needs `--force`.
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};

use scenarios::limits;
use sim_core::kernel::SortedMap;

use super::checks::{check_not_folder, check_not_input, is_stream};
use super::ledger::{Ledger, LedgerPlace};
use super::lock::lock_folder;
use super::paths::canonical;
use super::read::read_regular;
use super::receipt::{Checksum, InputPaths, Receipt, Stamp};
use crate::failure::CliError;

/// The command of this process.
struct Author {
    command: String,
    /// `None` if the command has no `--force`.
    is_forced: Option<bool>,
}

const SCENARIO_STAMP: Stamp = Stamp::Comment("# ");

static AUTHOR: OnceLock<Author> = OnceLock::new();
/// The receipts that last only as long as this process, by canonical path.
static OF_THIS_PROCESS: Mutex<SortedMap<PathBuf, Receipt>> = Mutex::new(SortedMap::new());

/// Names the command that writes all outputs of this process, and says whether it has got `--force`, if it has that flag.
pub(crate) fn begin_command(command: &str, is_forced: Option<bool>) {
    AUTHOR.get_or_init(|| Author { command: command.to_owned(), is_forced });
}

fn author() -> &'static Author {
    AUTHOR.get_or_init(|| Author { command: String::new(), is_forced: None })
}

/// What a file holds, as far as secrets are concerned.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Content {
    /// Text for people or programs. Secrets are masked.
    Displayed,
    /// What repeats a run, and so keeps its secrets. If it may have any, only its owner can read it.
    Replay,
    /// Only its owner can read it.
    Private,
    /// Written as it is, because it was made without secrets.
    Public,
}

/// Where the receipt of a file is kept.
#[derive(Clone)]
pub(super) enum Keeper {
    Inside(Stamp),
    Ledger(LedgerPlace),
    /// No later command may replace the file.
    ThisProcess,
}

#[derive(Clone)]
pub(crate) struct Output {
    pub(super) path: PathBuf,
    pub(super) content: Content,
    pub(super) keeper: Keeper,
    pub(super) inputs: InputPaths,
    /// True if what is at the path looks like such an output. Up to version 0.6.0, none had a receipt.
    is_recognized: bool,
    /// True if the caller has found nothing in it that this command would not write.
    is_verified: bool,
    /// `None` if the user has no way to force it.
    is_forced: Option<bool>,
}

/// What is at the path of an output.
#[derive(PartialEq, Eq)]
pub(super) enum Provenance {
    /// Nothing that could be lost.
    Free,
    /// An unedited output of this command.
    Own {
        input: Option<String>,
    },
    /// An output without a receipt, which may have been edited.
    Recognized,
    Edited,
    OtherCommand(String),
    Foreign,
}

impl Output {
    fn new(path: &Path, content: Content, keeper: Keeper) -> Self {
        let is_forced = author().is_forced;
        let inputs = InputPaths::default();
        Output {
            path: path.to_owned(),
            content,
            keeper,
            inputs,
            is_recognized: false,
            is_verified: false,
            is_forced,
        }
    }

    /// A single file with results, such as a trace.
    pub(crate) fn export(path: &Path) -> Self {
        Output::new(
            path,
            Content::Displayed,
            LedgerPlace::of_user().map_or(Keeper::ThisProcess, Keeper::Ledger),
        )
    }

    /// A file in the folder of a report or a sweep.
    pub(crate) fn in_folder(folder: &Path, name: impl AsRef<Path>) -> Self {
        let keeper = Keeper::Ledger(LedgerPlace::Folder(canonical(&folder.join("."))));
        Output::new(&folder.join(name), Content::Displayed, keeper)
    }

    /// A scenario that the command has made from these inputs.
    pub(crate) fn scenario(path: &Path, inputs: &InputPaths) -> Self {
        Output {
            inputs: inputs.clone(),
            ..Output::new(path, Content::Replay, Keeper::Inside(SCENARIO_STAMP))
        }
    }

    pub(crate) fn dump(path: &Path) -> Self {
        Output::new(path, Content::Private, Keeper::Inside(Stamp::DumpKey))
    }

    pub(crate) fn manual_page(path: &Path) -> Self {
        Output::new(path, Content::Public, Keeper::Inside(Stamp::Comment(".\\\" ")))
    }

    /// What the user has typed or is to edit, and no command could write again.
    pub(crate) fn work(path: &Path) -> Self {
        Output::new(path, Content::Replay, Keeper::ThisProcess)
    }

    pub(crate) fn with(self, content: Content) -> Self {
        Output { content, ..self }
    }

    /// Says whether the file that is there now looks like such an output. That only counts if it has no receipt.
    pub(crate) fn recognized(self, is_recognized: bool) -> Self {
        Output { is_recognized, ..self }
    }

    /// Likewise for a file whose every line the caller has checked.
    pub(crate) fn verified(self, is_verified: bool) -> Self {
        Output { is_verified, is_recognized: false, ..self }
    }

    /// Lets it replace anything, as `--force` does, if the caller has a reason of its own.
    pub(crate) fn forced(self, is_forced: bool) -> Self {
        Output { is_forced: Some(self.is_forced == Some(true) || is_forced), ..self }
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Refuses to replace what is at its path. Writing checks this again; calling it earlier saves a long run.
    pub(crate) fn check(&self) -> Result<(), CliError> {
        // Without the lock, another command could be between its files and their receipts.
        let _lock = self.ledger().map(|place| lock_folder(place.folder())).transpose()?;
        self.check_with(self.ledger().map(Ledger::read).as_ref()).map(drop)
    }

    /// True if this command has written what is at its path, and nobody has edited it.
    pub(crate) fn is_own(&self) -> bool {
        matches!(self.provenance(self.ledger().map(Ledger::read).as_ref()), Provenance::Own { .. })
    }

    /// False for the files of a report or a sweep up to version 0.6.0.
    pub(crate) fn is_in_ledger(&self) -> bool {
        self.ledger().is_some_and(|place| Ledger::read(place).get(&self.path).is_some())
    }

    pub(super) fn is_scenario(&self) -> bool {
        matches!(self.keeper, Keeper::Inside(SCENARIO_STAMP))
    }

    pub(super) fn ledger(&self) -> Option<&LedgerPlace> {
        match &self.keeper {
            Keeper::Ledger(place) if !is_stream(&self.path) => Some(place),
            Keeper::Ledger(_) | Keeper::Inside(_) | Keeper::ThisProcess => None,
        }
    }

    pub(super) fn check_with(&self, ledger: Option<&Ledger>) -> Result<Provenance, CliError> {
        if is_stream(&self.path) {
            return Ok(Provenance::Free);
        }
        check_not_input(&self.path)?;
        check_not_folder(&self.path)?;

        let (path, command) = (self.path.display(), &author().command);
        let is_forced = self.is_forced == Some(true);
        let provenance = self.provenance(ledger);
        let problem = match &provenance {
            Provenance::Free | Provenance::Own { .. } | Provenance::Recognized => return Ok(provenance),
            _ if is_forced => return Ok(provenance),
            Provenance::Edited => format!("{path} has been edited since it was written"),
            Provenance::OtherCommand(other) => {
                format!("{path} was written by `swarm-sim {other}`, not by `swarm-sim {command}`")
            }
            Provenance::Foreign => format!("{path} already exists"),
        };
        let help = match self.is_forced {
            Some(_) => "rename it to keep it, or use --force to replace it",
            None => "choose another name",
        };
        Err(CliError::refused(problem, help))
    }

    pub(super) fn provenance(&self, ledger: Option<&Ledger>) -> Provenance {
        match fs::metadata(&self.path) {
            Ok(data) if data.len() > 0 => {}
            Ok(_) | Err(_) => return Provenance::Free,
        }

        let with_check = |receipt: &Receipt| {
            (
                receipt.clone(),
                Checksum::of_file(&self.path).is_ok_and(|checksum| checksum == receipt.checksum),
            )
        };
        let receipt = match &self.keeper {
            Keeper::Inside(_) => {
                let bytes = read_regular(&self.path, &limits::DUMP_FILES).unwrap_or_default();
                Receipt::inside(&String::from_utf8_lossy(&bytes))
            }
            Keeper::Ledger(_) => ledger.and_then(|ledger| ledger.get(&self.path)).map(with_check),
            Keeper::ThisProcess => of_this_process().get(&canonical(&self.path)).map(with_check),
        };
        match receipt {
            Some((_, false)) => Provenance::Edited,
            Some((Receipt { command, input, .. }, true)) if command == author().command => {
                Provenance::Own { input }
            }
            Some((Receipt { command, .. }, true)) => Provenance::OtherCommand(command),
            None if self.is_verified => Provenance::Own { input: None },
            None if self.is_recognized => Provenance::Recognized,
            None => Provenance::Foreign,
        }
    }

    /// The text with its receipt, if its format has room for one.
    pub(super) fn stamped(&self, text: &str) -> String {
        match self.keeper {
            Keeper::Inside(stamp) => stamp.apply(text, &author().command, self.inputs.tag_for(&self.path)),
            Keeper::Ledger(_) | Keeper::ThisProcess => text.to_owned(),
        }
    }

    pub(super) fn receipt(&self, checksum: String) -> Receipt {
        Receipt { command: author().command.clone(), input: None, checksum }
    }

    pub(super) fn remember(&self, receipt: Receipt) {
        of_this_process().insert(canonical(&self.path), receipt);
    }
}

fn of_this_process() -> std::sync::MutexGuard<'static, SortedMap<PathBuf, Receipt>> {
    OF_THIS_PROCESS.lock().unwrap_or_else(PoisonError::into_inner)
}
