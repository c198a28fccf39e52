//! Reads files within their limits, and remembers the inputs of the command, so that no output replaces one or
//! shows its secrets.
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use scenarios::limits::{self, Limit};
use sim_core::kernel::{SortIndirect, SortedSet};
use stacks::{Client, FileError};

use super::paths::{STANDARD, is_same_file, label};
use crate::failure::CliError;
use crate::secrets;

const SETTINGS_BYTES_MAX: usize = 1 << 20;

/// The inputs that this process has read.
static INPUTS: Mutex<SortedSet<PathBuf>> = Mutex::new(SortedSet::new());

fn remember(path: &str) {
    INPUTS.lock().unwrap_or_else(PoisonError::into_inner).insert(path.into());
}

/// True if the command has read this file as one of its inputs, under any name.
pub(crate) fn is_input(path: &Path) -> bool {
    let inputs = INPUTS.lock().unwrap_or_else(PoisonError::into_inner);
    path.is_file() && inputs.iter().any(|input| is_same_file(input, path))
}

/// Opens an input that the user has named: a file, a pipe, a device, or `-` for standard input.
pub(crate) fn open_input(name: &str) -> io::Result<Box<dyn Read>> {
    if name == STANDARD {
        remember("/dev/stdin");
        return Ok(Box::new(io::stdin().lock()));
    }
    remember(name);
    Ok(Box::new(File::open(name)?))
}

/// Reads all of an input that the user has named; see [`open_input`].
pub(crate) fn read_input(name: &str, limit: &'static Limit) -> Result<Vec<u8>, CliError> {
    let bytes = open_input(name).and_then(|input| limit.read(input));
    let bytes = bytes.map_err(|error| CliError::file(Path::new(label(name)), "read", error))?;
    // Dumps are large, and their readers quote only what is known to be harmless.
    if limit.name != limits::DUMP_FILES.name {
        secrets::learn_file(&bytes);
    }
    Ok(bytes)
}

/// Reads a file that the program looks for by itself, and may replace later. A pipe or a device of that name is an
/// error, because reading it may never end.
pub(crate) fn read_regular(path: &Path, limit: &'static Limit) -> io::Result<Vec<u8>> {
    limit.read(open_regular(path)?)
}

fn open_regular(path: &Path) -> io::Result<File> {
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("not a regular file"));
    }
    File::open(path)
}

/// What is in a folder, sorted.
pub(crate) fn entries(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let paths = fs::read_dir(folder).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
    let mut paths: Vec<PathBuf> = paths.map_err(|error| CliError::file(folder, "read", error))?;
    paths.sort_indirect();
    Ok(paths)
}

/// The first few lines of a regular file; empty if it cannot be read.
pub(crate) fn head(path: &Path) -> String {
    let mut bytes = Vec::new();
    let _ = open_regular(path).and_then(|file| file.take(512).read_to_end(&mut bytes));
    String::from_utf8_lossy(&bytes).into_owned()
}

/// True for a file that begins as the charts of all versions do: with the `svg` element and a white background.
pub(crate) fn is_chart(path: &Path) -> bool {
    let head = head(path);
    let mut lines = head.lines();
    lines.next().is_some_and(|line| line.starts_with("<svg width=\""))
        && lines.next().is_some_and(|line| {
            line.starts_with("<rect x=\"0\" y=\"0\" ")
                && line.ends_with(" opacity=\"1\" fill=\"#FFFFFF\" stroke=\"none\"/>")
        })
}

/// A docker client in a folder, given by its absolute path. The files that it reads count as inputs.
pub(crate) fn client_in(folder: &Path) -> Client<'static> {
    Client { files: &read_referenced, ..Client::on_disk(&folder.to_string_lossy()) }
}

/// Reads a file that a scenario or a stack refers to, by its absolute path. It counts as an input.
pub(crate) fn read_referenced(path: &str) -> Result<Vec<u8>, FileError> {
    remember(path);
    let bytes = (Client::on_disk("/").files)(path)?;
    // A larger file is data, such as a load file, of which nothing is quoted but a place.
    if bytes.len() <= SETTINGS_BYTES_MAX {
        secrets::learn_file(&bytes);
    }
    Ok(bytes)
}
