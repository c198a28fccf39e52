//! Opens a file of the lab shell in the user's own editor.
use std::process::Command;
use std::{env, fs, io};

use scenarios::lab::{Exchange, Printed};

use crate::failure::CliError;
use crate::files::Temporary;
use crate::signals;

/// Takes the remarks that ask for an editor. Returns the name and the text of each file.
pub(crate) fn take_requests(exchanges: &mut [Exchange]) -> Vec<(String, String)> {
    let is_request = |piece: &mut Printed| matches!(piece, Printed::Note("shell-editor", _));
    let requests = exchanges
        .iter_mut()
        .flat_map(|exchange| exchange.output.extract_if(.., is_request).collect::<Vec<_>>());
    let file = |piece| {
        if let Printed::Note(_, values) = piece
            && let [(_, name), (_, text)] = &values[..]
        {
            Some((name.clone(), text.clone()))
        } else {
            None
        }
    };
    requests.filter_map(file).collect()
}

/// The text after the user has edited a private copy of it with `$VISUAL`, `$EDITOR` or `vi`.
pub(crate) fn edit(name: &str, text: &str) -> Result<String, CliError> {
    let chosen = ["VISUAL", "EDITOR"]
        .into_iter()
        .find_map(|variable| env::var(variable).ok().filter(|value| !value.trim().is_empty()));
    let editor = chosen.unwrap_or_else(|| if cfg!(windows) { "notepad" } else { "vi" }.to_owned());
    // The ending tells the editor the language.
    let ending: String = name
        .rsplit('.')
        .next()
        .unwrap_or_default()
        .chars()
        .filter(char::is_ascii_alphanumeric)
        .take(10)
        .collect();
    edit_copy(&editor, &ending, text).map_err(|error| {
        CliError::refused(
            format!("cannot edit with `{editor}`: {error}"),
            "set the environment variable EDITOR, or use `cat > FILE <<EOF`",
        )
    })
}

fn edit_copy(editor: &str, ending: &str, text: &str) -> io::Result<String> {
    // The editor's swap and backup files are removed with the folder.
    let folder = Temporary::scratch_folder()?;
    let path = folder.path().join("swarm-sim").with_extension(ending);
    signals::uninterrupted(|| fs::write(&path, text))?;
    let mut words = editor.split_whitespace();
    let status =
        crate::children::status(Command::new(words.next().unwrap_or_default()).args(words).arg(&path))?;
    if !status.success() {
        return Err(io::Error::other(format!("it has failed with {status}")));
    }
    fs::read_to_string(&path)
}
