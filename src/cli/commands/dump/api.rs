//! Reads a cluster with list requests on one connection.
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::time::Duration;

use dumps::errors::readable_error;
use dumps::unread::{Part, Unread};
use serde_json::Value;

use super::client::{Docker, TIMEOUT};
use super::connection::{Connection, Response};
use super::failure::Failure;
use super::parts::{Kind, id_of, is_info};

/// For the first answer. It includes a login over ssh.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
const REGISTRY_TIMEOUT: Duration = Duration::from_secs(5);

/// The Engine API behind a docker client.
pub(super) struct Api<'a> {
    docker: &'a Docker,
    connection: Option<Connection>,
    /// The start of each path, such as `/v1.51`.
    prefix: String,
}

/// The objects of one kind, as far as they could be read.
pub(super) struct Listing {
    pub(super) objects: Vec<Value>,
    /// What is missing: the list itself, or details of its objects.
    pub(super) gap: Option<(Part, Failure)>,
}

impl<'a> Api<'a> {
    /// Connects to the engine. Fails if the client lacks `dial-stdio` or gets no answer.
    pub(super) fn connect(docker: &'a Docker) -> Result<Self, Unread> {
        let mut api = Api { docker, connection: None, prefix: String::new() };
        let newest = api.request("/_ping", CONNECT_TIMEOUT)?.api_version;
        let chosen = std::env::var("DOCKER_API_VERSION").ok().filter(|version| !version.is_empty());
        if let Some(version) = chosen.or(newest) {
            if !version.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
                return Err(Unread::Invalid);
            }
            api.prefix = format!("/v{version}");
        }
        Ok(api)
    }

    pub(super) fn info(&mut self) -> Result<Value, Failure> {
        let info = self.json("/info")?;
        if is_info(&info) { Ok(info) } else { Err(Unread::Invalid.into()) }
    }

    /// A list, with what only the request for a single object has: the defaults of a service, and the peers of the ingress network.
    pub(super) fn objects(&mut self, kind: &Kind) -> Listing {
        let mut objects = match self.list(kind.path) {
            Ok(objects) => objects,
            Err(failure) => return Listing { objects: Vec::new(), gap: Some((kind.part, failure)) },
        };
        let mut gap = None;
        for object in &mut objects {
            if kind.part == Part::Services {
                gap = self.add_defaults(object).err().map(|failure| (Part::Defaults, failure));
            } else if kind.part == Part::Networks && object["Ingress"] == true {
                gap = self.add_peers(object).err().map(|failure| (Part::Peers, failure));
            }
            if gap.is_some() {
                break;
            }
        }
        objects.retain(|object| !object.is_null());
        Listing { objects, gap }
    }

    /// What the registry of each image tells the engine without credentials: nothing if it has the image, or the readable part of its error.
    pub(super) fn ask_registries(&mut self, images: BTreeSet<&str>) -> BTreeMap<String, String> {
        let is_reference = |image: &&str| {
            image.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-/:@".contains(&byte))
                && !image.contains("..")
        };
        let mut answers = BTreeMap::new();
        for image in images.into_iter().filter(is_reference) {
            let Ok(response) = self.request(&format!("/distribution/{image}/json"), REGISTRY_TIMEOUT) else {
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

    /// Replaces a service by its form with defaults, or by null if it has just been removed.
    fn add_defaults(&mut self, service: &mut Value) -> Result<(), Failure> {
        *service = match self.json(&format!("/services/{}?insertDefaults=true", id_in_path(service))) {
            Ok(whole) if id_of(&whole) == id_of(service) => whole,
            Ok(_) => return Err(Unread::Invalid.into()),
            // A proxy answers with the same status for a path that it does not know.
            Err(failure) if failure.reason == Unread::Status(404) && self.is_removed(service)? => Value::Null,
            Err(failure) => return Err(failure),
        };
        Ok(())
    }

    fn is_removed(&mut self, service: &Value) -> Result<bool, Failure> {
        Ok(self.list("/services")?.iter().all(|listed| id_of(listed) != id_of(service)))
    }

    fn add_peers(&mut self, network: &mut Value) -> Result<(), Failure> {
        let whole = self.json(&format!("/networks/{}", id_in_path(network)))?;
        network["Peers"] = whole["Peers"].clone();
        Ok(())
    }

    fn list(&mut self, path: &str) -> Result<Vec<Value>, Failure> {
        match self.json(path)? {
            Value::Array(objects) => Ok(objects),
            Value::Null => Ok(Vec::new()),
            Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Object(_) => {
                Err(Unread::Invalid.into())
            }
        }
    }

    fn json(&mut self, path: &str) -> Result<Value, Failure> {
        let Response { status, body, .. } = self.request(path, TIMEOUT)?;
        let document = serde_json::from_slice::<Value>(&body);
        if status == 200 {
            return document.map_err(|_| Unread::Invalid.into());
        }
        let reason = Unread::Status(status);
        match document.unwrap_or_default()["message"].as_str() {
            Some(message) => Err(Failure::new(reason, &format!("{reason}: {message}"))),
            None => Err(reason.into()),
        }
    }

    fn request(&mut self, path: &str, timeout: Duration) -> Result<Response, Unread> {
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
            Err(error) if error.kind() == io::ErrorKind::TimedOut => Err(Unread::Timeout),
            Err(error) if error.kind() == io::ErrorKind::FileTooLarge => Err(Unread::TooLarge),
            // A proxy may close the connection after each answer.
            Err(_) if was_open => self.request(path, timeout),
            Err(_) => Err(Unread::Closed),
        }
    }
}

/// The ID of an object, without anything that could change the meaning of a request.
fn id_in_path(object: &Value) -> String {
    id_of(object).unwrap_or_default().chars().filter(char::is_ascii_alphanumeric).collect()
}
