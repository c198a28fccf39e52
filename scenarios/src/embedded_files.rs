//! The key `files`: the texts of files that a scenario has in itself, so that it runs without the folder in which it was made.
use std::collections::BTreeMap;

use stacks::Client;

use crate::edit;
use crate::file::ScenarioFile;
use crate::yaml::{YamlNode, to_json};

/// Texts by their paths, which are relative to the scenario.
#[derive(Clone, Default)]
pub(crate) struct EmbeddedFiles(BTreeMap<String, String>);

impl EmbeddedFiles {
    pub(crate) fn of_file(file: &ScenarioFile) -> Self {
        EmbeddedFiles(
            file.files.0.iter().map(|(path, text)| (path.value.clone(), text.value.clone())).collect(),
        )
    }

    /// The files under the key `files` of a YAML tree that has not been checked yet.
    pub(crate) fn of_tree(root: &YamlNode) -> Self {
        let files = root.get("files").and_then(|files| serde_json::from_value(to_json(files.clone())).ok());
        EmbeddedFiles(files.unwrap_or_default())
    }

    /// The files under the key `files` of a valid scenario text.
    pub(crate) fn of_text(text: &str) -> Self {
        let files = edit::value(text).and_then(|mut file| serde_json::from_value(file["files"].take()).ok());
        EmbeddedFiles(files.unwrap_or_default())
    }

    /// Does work with a client that finds these files before its own.
    pub(crate) fn before<R>(&self, client: &Client<'_>, work: impl FnOnce(&Client<'_>) -> R) -> R {
        let texts: BTreeMap<String, &String> =
            self.0.iter().map(|(path, text)| (client.path_of(path), text)).collect();
        let files = |path: &str| {
            texts.get(path).map_or_else(|| (client.files)(path), |text| Ok(text.as_bytes().to_vec()))
        };
        work(&Client { files: &files, ..client.clone() })
    }
}
