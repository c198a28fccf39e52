//! The files and environment variables of a docker client.
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::ErrorKind;
use std::path::Path;

use crate::limits::{self, Budget};
use crate::paths::{self, path_text};

/// The files and environment variables of a docker client.
#[derive(Clone)]
pub struct Client<'a> {
    /// The folder of the first file. Other paths are relative to it.
    pub folder: String,
    /// Its environment variables.
    pub variables: BTreeMap<String, String>,
    /// Reads a file by its absolute path.
    pub files: &'a dyn Fn(&str) -> Result<Vec<u8>, FileError>,
}

/// Why a file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileError {
    /// It does not exist.
    NotFound,
    /// It is a folder.
    IsFolder,
    /// Anything else, with the message of the operating system, such as `permission denied`.
    Other(String),
}

impl Client<'static> {
    /// A client without files and environment variables.
    #[must_use]
    pub fn without_files() -> Self {
        Client { folder: "/".to_owned(), variables: BTreeMap::new(), files: &|_| Err(FileError::NotFound) }
    }

    /// A client in a folder of this machine, given by its absolute path.
    #[must_use]
    pub fn on_disk(folder: &str) -> Self {
        Client { folder: path_text(Path::new(folder)), files: &read_from_disk, ..Client::without_files() }
    }
}

/// The environment variables of this process, except any that are not valid Unicode.
#[must_use]
pub fn environment_variables() -> BTreeMap<String, String> {
    let text = |text: std::ffi::OsString| text.into_string().ok();
    std::env::vars_os().filter_map(|(name, value)| Some((text(name)?, text(value)?))).collect()
}

impl Client<'_> {
    /// The folder of a file, whose path is relative to that of the client.
    #[must_use]
    pub fn folder_of(&self, path: &str) -> String {
        let path = self.path_of(path);
        Path::new(&path).parent().map(path_text).unwrap_or_default()
    }

    /// The absolute path of a file, whose path is relative to the folder of the client. Its separators are forward
    /// slashes, also on Windows.
    #[must_use]
    pub fn path_of(&self, path: &str) -> String {
        // The docker client does not clean such a path, which may be one of a host of the cluster.
        if path.starts_with('/') {
            return path.to_owned();
        }
        path_text(&paths::resolve(Path::new(&self.folder), Path::new(path)))
    }

    /// A copy of this client whose folder is `path`, relative to the current folder.
    #[must_use]
    pub fn in_folder(&self, path: &str) -> Self {
        Client {
            folder: if path.is_empty() { self.folder.clone() } else { self.path_of(path) },
            ..self.clone()
        }
    }

    /// Does work with a copy of the client that reads at most [`limits::REFERENCED_FILES`] in total.
    pub fn with_file_budget<R>(&self, work: impl FnOnce(&Client<'_>) -> R) -> R {
        let budget = RefCell::new(Budget::new(&limits::REFERENCED_FILES));
        let spend =
            |bytes| budget.borrow_mut().spend(bytes).map_err(|error| FileError::Other(error.to_string()));
        let files = |path: &str| {
            // Once the budget is used up, nothing more is read.
            spend(0)?;
            let contents = self.read(path)?;
            spend(contents.len()).map(|()| contents)
        };
        work(&Client { folder: self.folder.clone(), variables: self.variables.clone(), files: &files })
    }

    pub(crate) fn variable(&self, name: &str) -> Option<String> {
        self.variables.get(name).cloned()
    }

    pub(crate) fn read(&self, path: &str) -> Result<Vec<u8>, FileError> {
        (self.files)(path)
    }
}

impl FileError {
    /// What the client says about the file.
    #[must_use]
    pub fn message(&self, path: &str) -> String {
        match self {
            FileError::NotFound => format!("open {path}: no such file or directory"),
            FileError::IsFolder => format!("read {path}: is a directory"),
            FileError::Other(problem) => format!("open {path}: {problem}"),
        }
    }
}

fn read_from_disk(path: &str) -> Result<Vec<u8>, FileError> {
    if Path::new(path).is_dir() {
        return Err(FileError::IsFolder);
    }
    File::open(path).and_then(|file| limits::STACK_FILE.read(file)).map_err(|error| {
        let is = |kind| error.kind() == kind;
        if is(ErrorKind::NotFound) {
            FileError::NotFound
        } else if is(ErrorKind::PermissionDenied) {
            FileError::Other("permission denied".to_owned())
        } else {
            FileError::Other(error.to_string())
        }
    })
}
