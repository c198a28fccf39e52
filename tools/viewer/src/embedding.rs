//! Puts the files that a session has read into its scenario, so that it runs elsewhere.
use std::cell::RefCell;
use std::collections::BTreeMap;

use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, edit, text_of};
use serde_json::json;
use stacks::Client;

const KEY: &str = "files";

/// A scenario with the text files that its commands read from `client` in its key `files`. None if they read none.
///
/// # Errors
/// If the text is not a scenario.
pub(crate) fn with_embedded_files(
    text: &str,
    label: &str,
    client: &Client<'_>,
) -> Result<Option<String>, ScenarioErrors> {
    let read = RefCell::new(BTreeMap::new());
    let files = |path: &str| {
        (client.files)(path).inspect(|bytes| _ = read.borrow_mut().insert(path.to_owned(), bytes.clone()))
    };
    Scenario::parse_beside(
        text,
        label,
        &ScenarioOptions::default(),
        &Client { files: &files, ..client.clone() },
    )?;
    if read.borrow().is_empty() {
        return Ok(None);
    }

    let mut file = edit::value(text).unwrap_or_default();
    let mut all = file[KEY].as_object().cloned().unwrap_or_default();
    for (path, bytes) in read.take() {
        let name = if text.contains(&path) { path } else { relative(&path, &client.folder) };
        // Only the size of a binary file can matter, as that of a secret does.
        all.insert(name, scenario_text(&bytes).into());
    }

    // Appending keeps the comments. That does not work if the text has the key already, or is in flow style.
    let all = json!(all);
    let appended = format!("{}\n{}", text.trim_end(), edit::yaml::file(&json!({ KEY: all })));
    if file[KEY].is_null() && edit::value(&appended).is_some_and(|file| file[KEY] == all) {
        return Ok(Some(appended));
    }
    file[KEY] = all;
    Ok(Some(edit::yaml::file(&file)))
}

fn scenario_text(bytes: &[u8]) -> String {
    text_of(bytes, "").unwrap_or_else(|_| "?".repeat(bytes.len()))
}

/// An absolute path as seen from a folder.
fn relative(path: &str, folder: &str) -> String {
    let [path, folder]: [Vec<&str>; 2] =
        [path, folder].map(|path| path.split('/').filter(|part| !part.is_empty()).collect());
    let shared = path.iter().zip(&folder).take_while(|(first, second)| first == second).count();
    "../".repeat(folder.len() - shared) + &path[shared..].join("/")
}
