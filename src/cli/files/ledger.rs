//! Keeps the receipts of files that have no room for their own, such as tables and JSON.
//!
//! A ledger has a line `RECEIPT NAME` for each file. If it is lost or damaged, its files count as somebody else's.
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use scenarios::limits;
use sim_core::kernel::SortedMap;

use super::paths::canonical;
use super::read::read_regular;
use super::receipt::Receipt;
use super::user::data_folder;

const FILE: &str = ".swarm-sim-receipts";

/// Where a ledger is.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LedgerPlace {
    /// In a folder of outputs, with which it moves.
    Folder(PathBuf),
    /// In the user's data folder, for single files anywhere. So no hidden file appears in a project.
    User(PathBuf),
}

pub(super) struct Ledger {
    place: LedgerPlace,
    receipts: SortedMap<String, Receipt>,
}

impl LedgerPlace {
    /// `None` for a user without a home.
    pub(super) fn of_user() -> Option<Self> {
        data_folder().map(LedgerPlace::User)
    }

    pub(super) fn folder(&self) -> &Path {
        let (LedgerPlace::Folder(folder) | LedgerPlace::User(folder)) = self;
        folder
    }

    pub(super) fn file(&self) -> PathBuf {
        self.folder().join(FILE)
    }

    fn name_of(&self, output: &Path) -> String {
        let name = match self {
            LedgerPlace::Folder(_) => PathBuf::from(output.file_name().unwrap_or_default()),
            LedgerPlace::User(_) => canonical(output),
        };
        name.to_string_lossy().replace(['\n', '\r'], " ")
    }
}

impl Ledger {
    pub(super) fn read(place: &LedgerPlace) -> Self {
        let bytes = read_regular(&place.file(), &limits::TEXT_FILE).unwrap_or_default();
        let mut receipts = SortedMap::new();
        for line in String::from_utf8_lossy(&bytes).lines() {
            if let Some((receipt, name)) = Receipt::parse(line).zip(line.splitn(4, ' ').nth(3)) {
                receipts.insert(name.to_owned(), receipt);
            }
        }
        Ledger { place: place.clone(), receipts }
    }

    pub(super) fn get(&self, output: &Path) -> Option<&Receipt> {
        self.receipts.get(&self.place.name_of(output))
    }

    pub(super) fn set(&mut self, output: &Path, receipt: Option<Receipt>) {
        let name = self.place.name_of(output);
        match receipt {
            Some(receipt) => self.receipts.insert(name, receipt),
            None => self.receipts.remove(&name),
        };
    }

    /// Forgets the files that no longer exist, so that the ledger does not grow for ever.
    pub(super) fn prune(&mut self) {
        let folder = self.place.folder();
        self.receipts.retain(|name, _| folder.join(name).exists());
    }

    pub(super) fn text(&self) -> String {
        self.receipts.iter().map(|(name, receipt)| format!("{receipt} {name}\n")).collect()
    }
}

pub(crate) fn is_ledger(name: impl AsRef<OsStr>) -> bool {
    name.as_ref() == FILE
}
