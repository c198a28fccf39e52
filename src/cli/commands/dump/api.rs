//! Reads a cluster with list requests on one connection. A part that cannot be read is recorded, and does not spoil the others.
use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use indicatif::ProgressBar;
use scenarios::dump::DumpFile;
use scenarios::dump::internal::{Part, Unread, note_unread, readable_error};
use scenarios::limits::{self, Budget};
use serde_json::{Value, json};
use sim_core::kernel::SortedSet;

use super::client::Docker;
use super::connection::{Connection, Response};
use super::knows_swarm;
use crate::failure::CliError;

/// For the first answer. It includes a login over ssh.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
/// A manager without a leader waits for one for up to 20 s, before it answers `/info`.
const INFO_TIMEOUT: Duration = Duration::from_secs(24);
const TIMEOUT: Duration = Duration::from_secs(10);
/// After so many timeouts, nothing more is asked.
const TIMEOUTS_MAX: u32 = 2;

/// Objects come before those that they refer to, which cannot be removed while they are in use.
const LISTS: [(Part, &str); 6] = [
    (Part::Services, "/services"),
    (Part::Tasks, "/tasks"),
    (Part::Nodes, "/nodes"),
    (Part::Networks, "/networks?filters=%7B%22scope%22%3A%7B%22swarm%22%3Atrue%7D%7D"),
    (Part::Configs, "/configs"),
    (Part::Secrets, "/secrets"),
];

/// The Engine API behind a docker client.
pub(super) struct Api<'a> {
    docker: &'a Docker,
    connection: Option<Connection>,
    /// The start of each path, such as `/v1.51`.
    prefix: String,
    timeouts: u32,
    size: Budget,
}

impl<'a> Api<'a> {
    /// Connects to the engine. None if the client lacks `dial-stdio` or gets no connection: its other commands then say why.
    pub(super) fn connect(docker: &'a Docker) -> Option<Self> {
        let mut api = Api {
            docker,
            connection: None,
            prefix: String::new(),
            timeouts: 0,
            size: Budget::new(&limits::DUMP_FILES),
        };
        match api.request("/_ping", CONNECT_TIMEOUT) {
            Ok(Response { api_version, .. }) => {
                let is_version =
                    |text: &String| text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
                api.prefix =
                    api_version.filter(is_version).map(|version| format!("/v{version}")).unwrap_or_default();
            }
            Err(Unread::Timeout) => api.timeouts = TIMEOUTS_MAX,
            Err(_) => return None,
        }
        Some(api)
    }

    /// What the engine answers, as the files of a dump.
    pub(super) fn read(&mut self, bar: &ProgressBar) -> Result<Vec<DumpFile>, CliError> {
        let mut unread = BTreeMap::new();
        let mut files = Vec::new();
        let is_silent = self.timeouts == TIMEOUTS_MAX;
        let info = self
            .json("/info", INFO_TIMEOUT)
            .and_then(|info| if info.is_object() { Ok(info) } else { Err(Unread::Invalid) });
        let has_lists = info.as_ref().map_or(Ok(!is_silent), knows_swarm)?;
        let mut info = info.unwrap_or_else(|reason| {
            unread.insert(if is_silent { Part::Engine } else { Part::Info }, reason);
            json!({ "ServerVersion": "", "Swarm": {} })
        });
        for (part, path) in LISTS.into_iter().filter(|_| has_lists) {
            bar.set_message(format!("reading {}", part.name()));
            match self.objects(part, path, &mut unread) {
                Ok(objects) => files.push(self.file(path, &objects.into())?),
                Err(reason) => drop(unread.insert(part, reason)),
            }
        }
        note_unread(&mut info, &unread);
        files.insert(0, self.file("/info", &info)?);
        Ok(files)
    }

    /// What the registry of each image tells the engine without credentials: nothing if it has the image, or the readable part of its error.
    pub(super) fn ask_registries(&mut self, images: SortedSet<&str>) -> BTreeMap<String, String> {
        let is_reference = |image: &&str| {
            image.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-/:@".contains(&byte))
                && !image.contains("..")
        };
        let mut answers = BTreeMap::new();
        for image in images.into_iter().filter(is_reference) {
            let Ok(response) = self.request(&format!("/distribution/{image}/json"), TIMEOUT / 2) else {
                break;
            };
            let body: Value = serde_json::from_slice(&response.body).unwrap_or_default();
            match body["message"].as_str() {
                _ if response.status == 200 => drop(answers.insert(image.to_owned(), String::new())),
                Some(message) if !message.is_empty() => {
                    drop(answers.insert(image.to_owned(), readable_error(message)))
                }
                Some(_) | None => {}
            }
        }
        answers
    }

    fn file(&mut self, path: &str, document: &Value) -> Result<DumpFile, CliError> {
        let contents = document.to_string().into_bytes();
        self.size.spend(contents.len())?;
        Ok(DumpFile { name: format!("the engine's answer to GET {path}"), contents })
    }

    /// A list, with what only the request for a single object has: the defaults of a service, and the peers of the ingress network.
    fn objects(
        &mut self,
        part: Part,
        path: &str,
        unread: &mut BTreeMap<Part, Unread>,
    ) -> Result<Vec<Value>, Unread> {
        let mut objects = match self.json(path, TIMEOUT)? {
            Value::Array(objects) => objects,
            Value::Null => Vec::new(),
            Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Object(_) => {
                return Err(Unread::Invalid);
            }
        };
        for object in &mut objects {
            let id = object["ID"].as_str().or(object["Id"].as_str()).unwrap_or_default();
            let id: String = id.chars().filter(char::is_ascii_alphanumeric).collect();
            if part == Part::Services {
                match self.json(&format!("/services/{id}?insertDefaults=true"), TIMEOUT) {
                    Ok(service) => *object = service,
                    // It has just been removed.
                    Err(Unread::Status(404)) => *object = Value::Null,
                    Err(reason) => {
                        unread.insert(Part::Defaults, reason);
                        break;
                    }
                }
            } else if part == Part::Networks && object["Ingress"] == true {
                match self.json(&format!("/networks/{id}"), TIMEOUT) {
                    Ok(mut network) => {
                        object["Peers"] = network.get_mut("Peers").map(Value::take).unwrap_or_default()
                    }
                    Err(reason) => drop(unread.insert(Part::Peers, reason)),
                }
            }
        }
        objects.retain(|object| !object.is_null());
        Ok(objects)
    }

    fn json(&mut self, path: &str, timeout: Duration) -> Result<Value, Unread> {
        match self.request(path, timeout)? {
            Response { status: 200, body, .. } => serde_json::from_slice(&body).map_err(|_| Unread::Invalid),
            Response { status, .. } => Err(Unread::Status(status)),
        }
    }

    fn request(&mut self, path: &str, timeout: Duration) -> Result<Response, Unread> {
        if self.timeouts >= TIMEOUTS_MAX {
            return Err(Unread::Timeout);
        }
        let was_open = self.connection.is_some();
        let mut connection = self
            .connection
            .take()
            .map_or_else(|| self.docker.dial().and_then(Connection::of), Ok)
            .map_err(|_| Unread::Closed)?;
        match connection.get(&format!("{}{path}", self.prefix), timeout) {
            Ok(response) => {
                self.connection = Some(connection);
                Ok(response)
            }
            Err(error) if error.kind() == io::ErrorKind::TimedOut => {
                self.timeouts += 1;
                Err(Unread::Timeout)
            }
            Err(error) if error.kind() == io::ErrorKind::FileTooLarge => Err(Unread::TooLarge),
            // A proxy may close the connection after each answer.
            Err(_) if was_open => self.request(path, timeout),
            Err(_) => Err(Unread::Closed),
        }
    }
}
