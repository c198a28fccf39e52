//! The key of dumps, without which nobody can test a guessed password against a digest.
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use from_stack::dump::KEY_VARIABLE;
use scenarios::limits;

use crate::failure::CliError;
use crate::{files, output, random};

const FILE: &str = "dump-key";

/// The key for a new dump: that of the environment, or else the user's own, which the first dump creates.
pub(super) fn for_new_dump() -> Result<String, CliError> {
    let help =
        format!("set {KEY_VARIABLE} to a long random text, such as the output of `openssl rand -hex 32`");
    if let Some(key) = std::env::var_os(KEY_VARIABLE) {
        let key = key.into_string().ok().filter(|key| !key.is_empty());
        let problem = format!("{KEY_VARIABLE} is empty or not Unicode");
        return key.ok_or_else(|| CliError::refused(problem, format!("{help}, or unset it")));
    }
    if let Some(key) = stored()? {
        return Ok(key);
    }

    let Some(path) = path() else {
        return Err(CliError::refused(
            "a dump needs a key, and there is no home folder to keep one in",
            help,
        ));
    };
    if let Err(error) = files::create_once(&path, &(random::token()? + "\n")) {
        return Err(CliError::refused(
            format!("cannot keep a key for dumps in {}: {error}", path.display()),
            help,
        ));
    }
    output::print_remark(&format!(
        "created a key for dumps in {}. To run `plan` elsewhere, set {KEY_VARIABLE} there to its content",
        path.display()
    ));
    read(&path)?.ok_or_else(|| CliError::file(&path, "read", ErrorKind::NotFound.into()))
}

/// The user's own key, if a dump has created it.
pub(crate) fn stored() -> Result<Option<String>, CliError> {
    path().map_or(Ok(None), |path| read(&path))
}

fn path() -> Option<PathBuf> {
    Some(files::configuration_folder()?.join(FILE))
}

fn read(path: &Path) -> Result<Option<String>, CliError> {
    let bytes = match files::read_regular(path, &limits::TEXT_FILE) {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            return Ok(None);
        }
        bytes => bytes.map_err(|error| CliError::file(path, "read", error))?,
    };
    let text = scenarios::text_of(&bytes, &path.to_string_lossy()).map_err(|_| {
        CliError::refused(format!("{} is not text", path.display()), "restore it, or remove it")
    })?;
    if text.trim().is_empty() {
        return Err(CliError::refused(format!("{} is empty", path.display()), "restore it, or remove it"));
    }
    Ok(Some(text.trim().to_owned()))
}
