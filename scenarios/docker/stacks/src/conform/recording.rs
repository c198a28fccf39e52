//! Reads recordings of the docker client.
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::{Objects, StackFile};

/// A stack, and the client's result.
pub(super) struct Recording {
    pub(super) name: String,
    pub(super) files: Vec<StackFile>,
    pub(super) variables: BTreeMap<String, String>,
    /// Other files that the client could read.
    pub(super) support_files: BTreeMap<String, String>,
    /// The output of `docker stack config`, if it was recorded and is not an error.
    pub(super) merged: Option<String>,
    pub(super) outcome: Outcome,
}

pub(super) enum Outcome {
    Objects {
        objects: Objects,
        /// False if the recording does not tell which external networks the client asked for.
        has_external_networks: bool,
        warnings: String,
    },
    /// With several errors in a stack, the client names any of them.
    Error { kind: Option<String>, messages: Vec<String> },
}

/// An entry of `cases.json`.
#[derive(Deserialize)]
struct Case {
    case: String,
    files: Vec<String>,
    env: BTreeMap<String, String>,
    support_files: BTreeMap<String, String>,
    error_kind: Option<String>,
    #[serde(default)]
    looked_up_external_networks: Vec<String>,
    #[serde(default)]
    stderr: String,
}

/// An entry of a list of probes.
#[derive(Deserialize)]
struct Probe {
    name: String,
    files: Vec<String>,
    env: BTreeMap<String, String>,
    support_files: BTreeMap<String, String>,
    #[serde(default)]
    stderr: String,
    looked_up_external_networks: Option<Vec<String>>,
    config: Option<String>,
    requests: Option<Vec<Request>>,
    error: Option<String>,
}

#[derive(Deserialize)]
struct Request {
    path: String,
    body: Value,
}

/// Reads the recordings of a folder, or a file of probes. In a folder, `cases.json` names other files.
pub(super) fn read(path: &Path) -> io::Result<Vec<Recording>> {
    if !path.is_dir() {
        return probes(path);
    }
    let entries = fs::read_dir(path).and_then(|entries| entries.collect::<io::Result<Vec<_>>>());
    let mut files: Vec<PathBuf> =
        entries.map_err(|error| failure(path, error))?.into_iter().map(|entry| entry.path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "json"));
    files.sort();
    let mut recordings = Vec::new();
    for file in files {
        if file.ends_with("cases.json") {
            let cases: Vec<Case> = json(&file)?;
            recordings.extend(cases.into_iter().map(|case| case.read(path)).collect::<io::Result<Vec<_>>>()?);
        } else {
            recordings.extend(probes(&file)?);
        }
    }
    if recordings.is_empty() { Err(failure(path, "the folder has no recording")) } else { Ok(recordings) }
}

fn probes(path: &Path) -> io::Result<Vec<Recording>> {
    let probes: Vec<Probe> = json(path)?;
    probes.into_iter().map(|probe| probe.read().map_err(|error| failure(path, error))).collect()
}

fn json<T: DeserializeOwned>(path: &Path) -> io::Result<T> {
    let text = fs::read(path).map_err(|error| failure(path, error))?;
    serde_json::from_slice(&text).map_err(|error| failure(path, error))
}

fn failure(path: &Path, problem: impl std::fmt::Display) -> io::Error {
    io::Error::other(format!("{}: {problem}", path.display()))
}

impl Case {
    fn read(self, folder: &Path) -> io::Result<Recording> {
        let expected = |kind: &str| folder.join("expected").join(format!("{}.{kind}", self.case));
        let text = |path: &Path| fs::read_to_string(path).map_err(|error| failure(path, error));
        let file = |name: &String| {
            let contents = fs::read(folder.join(name)).map_err(|error| failure(&folder.join(name), error))?;
            Ok(StackFile { name: name.clone(), contents })
        };
        let outcome = if self.error_kind.is_some() {
            let messages = text(&expected("error.txt"))?;
            let messages = messages.split("--- message\n").skip(1).map(str::to_owned).collect();
            Outcome::Error { kind: self.error_kind.clone(), messages }
        } else {
            let path = expected("requests.json");
            let mut objects = objects(json(&path)?).map_err(|error| failure(&path, error))?;
            objects.external_networks.clone_from(&self.looked_up_external_networks);
            Outcome::Objects { objects, has_external_networks: true, warnings: self.stderr.clone() }
        };
        let merged = expected("config.yml");
        Ok(Recording {
            merged: if merged.exists() { Some(text(&merged)?) } else { None },
            files: self.files.iter().map(file).collect::<io::Result<_>>()?,
            name: self.case,
            variables: self.env,
            support_files: self.support_files,
            outcome,
        })
    }
}

impl Probe {
    fn read(self) -> Result<Recording, serde_json::Error> {
        let file = |(index, text): (usize, String)| StackFile {
            name: format!("stack{}.yml", index + 1),
            contents: text.into_bytes(),
        };
        let outcome = match self.requests {
            Some(requests) => {
                let has_external_networks = self.looked_up_external_networks.is_some();
                let external_networks = self.looked_up_external_networks.unwrap_or_default();
                let objects = Objects { external_networks, ..objects(requests)? };
                Outcome::Objects { objects, has_external_networks, warnings: self.stderr }
            }
            None => Outcome::Error { kind: None, messages: self.error.into_iter().collect() },
        };
        Ok(Recording {
            name: self.name,
            files: self.files.into_iter().enumerate().map(file).collect(),
            variables: self.env,
            support_files: self.support_files,
            merged: self.config,
            outcome,
        })
    }
}

/// The objects that the requests create. IDs are made up, and only names count.
fn objects(requests: Vec<Request>) -> Result<Objects, serde_json::Error> {
    let mut objects = Objects::default();
    for Request { path, body } in requests {
        let body = plain(body);
        match path.as_str() {
            "/networks/create" => objects.networks.push(serde_json::from_value(body)?),
            "/secrets/create" => objects.secrets.push(serde_json::from_value(body)?),
            "/configs/create" => objects.configs.push(serde_json::from_value(body)?),
            "/services/create" => objects.services.push(serde_json::from_value(body)?),
            _ => return Err(serde::de::Error::custom(format!("unknown request {path}"))),
        }
    }
    Ok(objects)
}

/// Without nulls, which stand for defaults, and without IDs.
fn plain(value: Value) -> Value {
    match value {
        Value::Object(entries) => {
            let is_id = |key: &str| matches!(key, "SecretID" | "ConfigID");
            let entries = entries.into_iter().filter(|(key, value)| !value.is_null() && !is_id(key));
            Value::Object(entries.map(|(key, value)| (key, plain(value))).collect())
        }
        Value::Array(items) => Value::Array(items.into_iter().map(plain).collect()),
        Value::String(text) => match text.strip_prefix("id-of-config-") {
            Some(name) => Value::String(name.to_owned()),
            None => Value::String(text),
        },
        Value::Null | Value::Bool(_) | Value::Number(_) => value,
    }
}
