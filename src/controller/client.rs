//! The Docker client of a controller in Rust, with its clock and its disk.
use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, Sender};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use docker_api::{FromJson, Node, Service, ServiceSpec, Task};
use percent_encoding::{NON_ALPHANUMERIC, PercentEncode, utf8_percent_encode};
use scenarios::cluster::processes::seam::{ApiRequest, ApiResponse, Resume, Yield};
use serde_json::{Value, json};
use sim_core::model::HostId;

use super::Error;
use crate::{SimDuration, SimTime};

/// Texts by their names.
pub(super) type Disk = Arc<Mutex<BTreeMap<String, String>>>;

/// What the thread of a controller unwinds with when its process is killed.
pub(super) struct Killed;

/// The Docker client of a controller. Each request takes simulated time, and can fail.
///
/// Objects are found by their name or their id.
pub struct Docker {
    pub(super) resumed: Receiver<(SimTime, Resume)>,
    pub(super) yielded: Sender<Yield>,
    pub(super) now: SimTime,
    pub(super) engine: HostId,
    pub(super) hosts: Arc<BTreeMap<String, HostId>>,
    pub(super) disk: Disk,
    /// True while the code of a killed process unwinds. It then has no effect any more.
    pub(super) is_killed: bool,
}

impl Docker {
    /// All services, with their `service_status`.
    ///
    /// # Errors
    /// If the request fails, as for all methods that return a `Result`.
    pub fn services(&mut self) -> Result<Vec<Service>, Error> {
        self.read("/services?status=true")
    }

    /// A service.
    pub fn service(&mut self, name: &str) -> Result<Service, Error> {
        self.read(&format!("/services/{}", encoded(name)))
    }

    /// The tasks of a service, also those that have ended.
    pub fn tasks(&mut self, service: &str) -> Result<Vec<Task>, Error> {
        self.read(&format!(
            "/tasks?filters={}",
            encoded(&json!({ "service": { service: true } }).to_string())
        ))
    }

    /// All nodes.
    pub fn nodes(&mut self) -> Result<Vec<Node>, Error> {
        self.read("/nodes")
    }

    /// A node.
    pub fn node(&mut self, name: &str) -> Result<Node, Error> {
        self.read(&format!("/nodes/{}", encoded(name)))
    }

    /// Creates a service.
    pub fn create_service(&mut self, spec: &ServiceSpec) -> Result<(), Error> {
        self.request("POST", "/services/create", &json!(spec).to_string()).map(drop)
    }

    /// Writes the `spec` of a service that was read. It fails with `update out of sequence` unless its `version` is still current.
    pub fn update_service(&mut self, service: &Service) -> Result<(), Error> {
        let target = format!("/services/{}/update?version={}", encoded(&service.id), service.version.index);
        self.request("POST", &target, &json!(service.spec).to_string()).map(drop)
    }

    /// Removes a service.
    pub fn remove_service(&mut self, name: &str) -> Result<(), Error> {
        self.request("DELETE", &format!("/services/{}", encoded(name)), "").map(drop)
    }

    /// Like [`Docker::update_service`], for a node.
    pub fn update_node(&mut self, node: &Node) -> Result<(), Error> {
        let target = format!("/nodes/{}/update?version={}", encoded(&node.id), node.version.index);
        self.request("POST", &target, &json!(node.spec).to_string()).map(drop)
    }

    /// Sends any request of the Engine API, such as `("GET", "/containers/json?all=true", "")`, and returns the body of its response.
    pub fn request(&mut self, method: &str, target: &str, body: &str) -> Result<String, Error> {
        let (method, target, body) = (method.to_owned(), target.to_owned(), body.to_owned());
        let request = ApiRequest { method, target, body, has_credentials: false };
        let Some(Resume::Response(Ok(response))) = self.wait(Yield::Request(self.engine, request)) else {
            return Err(Error::Connection);
        };
        let ApiResponse { status, body, .. } = &response;
        match response.error_message() {
            Some(message) => Err(Error::Response { status: *status, message }),
            None => Ok(String::from_utf8_lossy(body).into_owned()),
        }
    }

    /// Sends the requests of a function to the engine of another host, across the network.
    ///
    /// # Panics
    /// If the cluster has no such host.
    pub fn on<T>(&mut self, host: &str, act: impl FnOnce(&mut Docker) -> T) -> T {
        let engine = *self.hosts.get(host).unwrap_or_else(|| panic!("the cluster has no host {host}"));
        let own = std::mem::replace(&mut self.engine, engine);
        let result = act(self);
        self.engine = own;
        result
    }

    /// The simulated time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// Lets simulated time pass. Ticks that are due meanwhile are skipped.
    pub fn sleep(&mut self, span: SimDuration) {
        self.wait(Yield::Sleep(span));
    }

    /// Writes a text to the disk of its host at once. It survives a crash, but not the loss of the disk.
    pub fn save(&mut self, name: &str, text: &str) {
        if !self.is_killed {
            lock(&self.disk).insert(name.to_owned(), text.to_owned());
        }
    }

    /// What was last [saved](Docker::save) under a name.
    #[must_use]
    pub fn load(&self, name: &str) -> Option<String> {
        lock(&self.disk).get(name).cloned()
    }

    fn read<T: FromJson + Default>(&mut self, target: &str) -> Result<T, Error> {
        let body: Value =
            serde_json::from_str(&self.request("GET", target, "")?).expect("the engine answers with JSON");
        Ok(docker_api::from_value(&body).expect("the engine answers with its own objects"))
    }

    /// Hands over to the run, until that resumes the process. If it kills the process instead, this call never returns, except in a
    /// destructor that runs because of that.
    pub(super) fn wait(&mut self, reason: Yield) -> Option<Resume> {
        if self.is_killed || std::thread::panicking() {
            return None;
        }
        let _ = self.yielded.send(reason);
        let Ok((now, resume)) = self.resumed.recv() else {
            self.is_killed = true;
            std::panic::resume_unwind(Box::new(Killed));
        };
        self.now = now;
        Some(resume)
    }
}

pub(super) fn lock(disk: &Disk) -> MutexGuard<'_, BTreeMap<String, String>> {
    disk.lock().unwrap_or_else(PoisonError::into_inner)
}

fn encoded(text: &str) -> PercentEncode<'_> {
    utf8_percent_encode(text, NON_ALPHANUMERIC)
}
