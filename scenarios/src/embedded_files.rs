//! The key `files`: the texts of files that a scenario has in itself, so that it runs without the folder in which it was made.
use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::json;
use stacks::Client;

use crate::file::ScenarioFile;
use crate::{Scenario, ScenarioErrors, ScenarioOptions, edit};

const KEY: &str = "files";

/// Texts by their paths, which are relative to the scenario.
#[derive(Clone, Default)]
pub(crate) struct EmbeddedFiles(BTreeMap<String, String>);

impl EmbeddedFiles {
    pub(crate) fn of_file(file: &ScenarioFile) -> Self {
        EmbeddedFiles(file.files.0.iter().map(|(path, text)| (path.value.clone(), text.value.clone())).collect())
    }

    /// Those of a text that has been read as a scenario.
    pub(crate) fn of_text(text: &str) -> Self {
        let files = edit::value(text).and_then(|mut file| serde_json::from_value(file[KEY].take()).ok());
        EmbeddedFiles(files.unwrap_or_default())
    }

    /// Does work with a client that finds these files before its own.
    pub(crate) fn before<R>(&self, client: &Client<'_>, work: impl FnOnce(&Client<'_>) -> R) -> R {
        let texts: BTreeMap<String, &String> = self.0.iter().map(|(path, text)| (client.path_of(path), text)).collect();
        let files = |path: &str| texts.get(path).map_or_else(|| (client.files)(path), |text| Ok(text.as_bytes().to_vec()));
        work(&Client { files: &files, ..client.clone() })
    }
}

/// A scenario with the text files that its commands read from `client` in its key `files`. None if they read none.
///
/// # Errors
/// If the text is not a scenario.
pub fn with_embedded_files(text: &str, label: &str, client: &Client<'_>) -> Result<Option<String>, ScenarioErrors> {
    let read = RefCell::new(BTreeMap::new());
    let files = |path: &str| (client.files)(path).inspect(|bytes| _ = read.borrow_mut().insert(path.to_owned(), bytes.clone()));
    Scenario::parse_beside(text, label, &ScenarioOptions::default(), &Client { files: &files, ..client.clone() })?;
    if read.borrow().is_empty() {
        return Ok(None);
    }

    let EmbeddedFiles(mut all) = EmbeddedFiles::of_text(text);
    for (path, bytes) in read.take() {
        let name = if text.contains(&path) { path } else { relative(&path, &client.folder) };
        // Only the size of a binary file can matter, as that of a secret does.
        all.insert(name, scenario_text(&bytes));
    }

    // Appending keeps the comments. That does not work if the text has the key already, or is in flow style.
    let (all, mut file) = (json!(all), edit::value(text).unwrap_or_default());
    let appended = format!("{}\n{}", text.trim_end(), edit::yaml::file(&json!({ KEY: all })));
    if file[KEY].is_null() && edit::value(&appended).is_some_and(|file| file[KEY] == all) {
        return Ok(Some(appended));
    }
    file[KEY] = all;
    Ok(Some(edit::yaml::file(&file)))
}

fn scenario_text(bytes: &[u8]) -> String {
    crate::text_of(bytes, "").unwrap_or_else(|_| "?".repeat(bytes.len()))
}

/// An absolute path as seen from a folder.
fn relative(path: &str, folder: &str) -> String {
    let [path, folder]: [Vec<&str>; 2] = [path, folder].map(|path| path.split('/').filter(|part| !part.is_empty()).collect());
    let shared = path.iter().zip(&folder).take_while(|(first, second)| first == second).count();
    "../".repeat(folder.len() - shared) + &path[shared..].join("/")
}
