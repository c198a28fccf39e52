//! The sockets of one tick, one for each host. They have the routes of the Engine API, and none of the simulator's.
use std::convert::Infallible;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::mpsc::Sender;
use std::{fs, io};

use axum::body::{Body, Bytes};
use axum::response::Response;
use futures_util::stream;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use reports::analysis::controllers::ConnectionFailure;
use scenarios::cluster::processes::seam::{ApiRequest, ApiResponse, Transfer};
use sim_core::model::HostId;
use tokio::net::UnixListener;
use tokio::runtime::{Builder, Handle};
use tokio::sync::oneshot;
use tokio::task::JoinSet;

use crate::http::{EscapedQuotes, check_content_type, has_credentials, read_body, to_http};
use crate::signals;

pub(super) type Reply = oneshot::Sender<Result<ApiResponse, ConnectionFailure>>;

/// A request to the engine of a host.
pub(super) struct Asked {
    pub(super) host: HostId,
    pub(super) request: ApiRequest,
    pub(super) reply: Reply,
}

/// Listening sockets in a folder. Dropping them closes all their connections.
pub(super) struct Sockets {
    folder: PathBuf,
    listeners: JoinSet<()>,
}

impl Sockets {
    /// Creates the folder, whose parent only the user may enter.
    pub(super) fn bind<E: From<Asked> + Send + 'static>(
        folder: PathBuf,
        hosts: &[(HostId, String)],
        requests: &Sender<E>,
    ) -> io::Result<Self> {
        let runtime = runtime()?;
        let _inside = runtime.enter();
        let mut sockets = Sockets { folder, listeners: JoinSet::new() };
        signals::uninterrupted(|| {
            fs::create_dir(&sockets.folder)?;
            for (host, name) in hosts {
                let listener = UnixListener::bind(sockets.path_of(name))?;
                sockets.listeners.spawn(accept(listener, *host, requests.clone()));
            }
            Ok::<_, io::Error>(())
        })?;
        Ok(sockets)
    }

    pub(super) fn folder(&self) -> &Path {
        &self.folder
    }

    pub(super) fn url_of(&self, host: &str) -> String {
        format!("unix://{}", self.path_of(host).display())
    }

    pub(super) fn path_of(&self, host: &str) -> PathBuf {
        self.folder.join(format!("{host}.sock"))
    }
}

impl Drop for Sockets {
    fn drop(&mut self) {
        // Whatever stays goes with the folder of the run.
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// The one thread that serves the sockets of all controllers.
fn runtime() -> io::Result<&'static Handle> {
    static RUNTIME: OnceLock<io::Result<Handle>> = OnceLock::new();
    let start = || {
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let handle = runtime.handle().clone();
        std::thread::Builder::new().spawn(move || runtime.block_on(std::future::pending::<()>()))?;
        Ok(handle)
    };
    RUNTIME.get_or_init(start).as_ref().map_err(|error| io::Error::new(error.kind(), error.to_string()))
}

async fn accept<E: From<Asked> + Send + 'static>(listener: UnixListener, host: HostId, requests: Sender<E>) {
    let mut connections = JoinSet::new();
    while let Ok((connection, _)) = listener.accept().await {
        let requests = requests.clone();
        let service = service_fn(move |request| answer(request, host, requests.clone()));
        // Clients silently repeat a request that fails on a connection that they have used before.
        connections.spawn(
            http1::Builder::new()
                .keep_alive(false)
                .serve_connection(TokioIo::new(EscapedQuotes::new(connection)), service),
        );
        while connections.try_join_next().is_some() {}
    }
}

/// An error closes the connection without a response.
async fn answer<E: From<Asked>>(
    request: hyper::Request<Incoming>,
    host: HostId,
    requests: Sender<E>,
) -> io::Result<Response> {
    let (parts, body) = request.into_parts();
    let body = match read_body(Body::new(body)).await {
        Ok(body) => body,
        Err(refusal) => return Ok(to_http(&refusal, false)),
    };
    if let Err(refusal) = check_content_type(&parts, &body) {
        return Ok(to_http(&refusal, false));
    }
    let request = ApiRequest {
        method: parts.method.to_string(),
        target: parts.uri.path_and_query().map_or("/", |target| target.as_str()).to_owned(),
        body,
        has_credentials: has_credentials(&parts.headers),
    };
    let (reply, response) = oneshot::channel();
    let _ = requests.send(Asked { host, request, reply }.into());
    let Ok(Ok(ApiResponse { status, body, kind, transfer })) = response.await else {
        return Err(io::ErrorKind::ConnectionReset.into());
    };
    let response = daemon::Response { status, body, kind, in_chunks: transfer == Transfer::Chunked };
    let response = to_http(&response, parts.method == hyper::Method::HEAD);
    if transfer == Transfer::HeadersOnly {
        return Ok(response.map(|_| Body::from_stream(stream::pending::<Result<Bytes, Infallible>>())));
    }
    Ok(response)
}
