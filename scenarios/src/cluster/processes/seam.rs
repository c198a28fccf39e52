//! The seam between a run and the program of a controller.
//!
//! The run resumes a [`Process`], which returns its next request or ends its tick. Simulated time stands still meanwhile. The run
//! then goes on until the response, which an [`EngineApi`] works out, and resumes the process with it. Nothing here needs a thread.
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use reports::analysis::controllers::{ConnectionFailure, ControllerDefect, RequestSummary};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, Setup};

use super::access::EngineAccess;
use crate::cluster::Cluster;
use crate::controllers::DeclaredController;

/// How long a docker client waits for a host that does not answer.
pub(super) const TIMEOUT: SimDuration = SimDuration::from_secs(30);

/// What runs as a controller. Each run starts it anew.
pub trait Program: Send + Sync {
    /// A process with an empty disk, before its first tick.
    ///
    /// # Errors
    /// If it cannot start.
    fn start(
        &self,
        controller: &DeclaredController,
        setup: &Setup,
    ) -> Result<Box<dyn Process>, ControllerDefect>;

    /// What answers the requests of one process.
    fn engine_api(&self) -> Box<dyn EngineApi>;
}

/// A controller in one run. Dropping it ends it.
pub trait Process: Send {
    /// Computes until it needs the cluster or time.
    ///
    /// # Errors
    /// If it breaks a limit, or cannot start. It is not resumed again.
    fn resume(&mut self, now: SimTime, reason: Resume) -> Result<Yield, ControllerDefect>;

    /// Ends the current tick, if there is one, and forgets all memory. The next tick starts afresh with the same disk.
    fn kill(&mut self);

    /// Empties the disk of a process that was killed.
    fn lose_disk(&mut self);
}

/// Why a process goes on.
#[derive(Debug)]
pub enum Resume {
    /// A tick begins.
    Tick,
    /// Its request has ended.
    Response(Result<ApiResponse, ConnectionFailure>),
    /// Its sleep is over.
    Slept,
}

/// What a process waits for.
#[derive(Debug)]
pub enum Yield {
    /// The response to a request to the engine of a host.
    Request(HostId, ApiRequest),
    /// That time passes.
    Sleep(SimDuration),
    /// The next tick.
    Done {
        /// Its exit code.
        code: i32,
        /// The last line that it has printed.
        last_line: String,
    },
}

/// A request of the Engine API.
#[derive(Clone, Debug, Default)]
pub struct ApiRequest {
    /// `GET`, `POST` and the like.
    pub method: String,
    /// The path with its query.
    pub target: String,
    /// The body.
    pub body: String,
    /// True if it has the header `X-Registry-Auth`.
    pub has_credentials: bool,
}

/// A response of the Engine API.
#[derive(Clone, Debug)]
pub struct ApiResponse {
    /// The HTTP status.
    pub status: u16,
    /// The body.
    pub body: Arc<[u8]>,
    /// Its `Content-Type`.
    pub kind: &'static str,
    /// How the body is sent.
    pub transfer: Transfer,
}

/// How the body of a response is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transfer {
    /// With its length.
    Whole,
    /// With chunked transfer encoding.
    Chunked,
    /// Not at all: the client only needs the headers to go on.
    HeadersOnly,
}

impl ApiResponse {
    pub(super) fn error(status: u16, message: &str) -> Self {
        let body = serde_json::json!({ "message": message }).to_string().into_bytes().into();
        ApiResponse { status, body, kind: "application/json", transfer: Transfer::Whole }
    }

    /// The engine's message, if this is an error.
    #[must_use]
    pub fn error_message(&self) -> Option<String> {
        if self.status < 400 {
            return None;
        }
        let body: serde_json::Value = serde_json::from_slice(&self.body).unwrap_or_default();
        Some(body["message"].as_str().map_or_else(|| format!("status {}", self.status), str::to_owned))
    }
}

/// The engines of a cluster as one client sees them. It has one request at a time.
pub trait EngineApi: Send {
    /// Takes the next request, which has not left the client yet, and drops the previous one.
    fn begin(&mut self, cluster: &Cluster, engine: HostId, request: ApiRequest) -> RequestKind;

    /// Works on the request, which has arrived at its engine. It is called again whenever anything has happened.
    fn poll(&mut self, engine: &mut EngineAccess<'_>) -> Progress;

    /// How long its client waits for a host that does not answer.
    fn timeout(&self) -> SimDuration {
        TIMEOUT
    }
}

/// The part of a request in what its client does.
#[derive(Debug)]
pub enum RequestKind {
    /// The first contact of a client that has just started.
    Handshake,
    /// It only accompanies another request.
    Auxiliary,
    /// A step of the controller, which is numbered, recorded and can be interrupted.
    Step(RequestSummary),
}

/// How far an engine is with a request.
#[derive(Debug)]
pub enum Progress {
    /// It answers.
    Done(ApiResponse),
    /// It waits for something to happen, at most until this time.
    Waiting(SimTime),
    /// A real engine would serve it, but the simulation does not, for this reason.
    NotSimulated(String),
}

/// A [`Program`] that harnesses and scenarios can share.
#[derive(Clone)]
pub struct SharedProgram(pub Arc<dyn Program>);

impl fmt::Debug for SharedProgram {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SharedProgram")
    }
}

// A program is only asked to start processes, and a run drops these if it panics.
impl UnwindSafe for SharedProgram {}
impl RefUnwindSafe for SharedProgram {}
