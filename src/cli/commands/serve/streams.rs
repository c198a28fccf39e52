//! Streaming responses: events, logs, and hijacked connections.
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Body;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use daemon::{Events, Logs, Pending, Reply, Request, Session};
use futures_util::stream;
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use sim_core::model::HostId;
use tokio::io::{AsyncWriteExt, copy, sink};
use tokio::time::{sleep, timeout};

use super::Served;
use crate::http::READ_TIMEOUT;

/// How often a stream polls the session.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Clients must read the headers before the output arrives on the hijacked connection.
const UPGRADE_DELAY: Duration = Duration::from_millis(50);

/// Events as they happen, one JSON object per line.
pub(super) fn events(served: Arc<Served>, events: Events) -> Response {
    let poll = |session: &Session, events: &mut Events| session.more_events(events).map(String::into_bytes);
    polling("application/json", served, events, poll)
}

/// The output of containers as it comes.
pub(super) fn logs(served: Arc<Served>, logs: Logs) -> Response {
    polling(logs.kind(), served, logs, |session, logs| session.more_logs(logs))
}

/// The exit code of a container, once it has ended.
pub(super) fn exit(served: Arc<Served>, host: HostId, pending: Pending) -> Response {
    let poll = |session: &Session, waiting: &mut Option<(HostId, Pending)>| {
        let (host, pending) = waiting.as_ref()?;
        let Some(response) = session.finished(*host, pending) else { return Some(Vec::new()) };
        *waiting = None;
        Some(response.body.to_vec())
    };
    polling("application/json", served, Some((host, pending)), poll)
}

/// Streams what `poll` returns. `None` ends the stream.
fn polling<S: Send + 'static>(
    kind: &'static str,
    served: Arc<Served>,
    state: S,
    poll: fn(&Session, &mut S) -> Option<Vec<u8>>,
) -> Response {
    let next = move |(served, mut state): (Arc<Served>, S)| async move {
        loop {
            let new;
            (new, state) = served
                .ask(move |session| {
                    let new = poll(session, &mut state);
                    (new, state)
                })
                .await?;
            let new = new?;
            if !new.is_empty() {
                return Some((Ok::<_, Infallible>(new), (served, state)));
            }
            sleep(POLL_INTERVAL).await;
        }
    };
    streaming_response(kind, Body::from_stream(stream::unfold((served, state), next)))
}

/// Repeats a request every second, as for `docker stats`.
pub(super) fn repeat(served: Arc<Served>, host: HostId, request: Request) -> Response {
    let next = move |(served, request, is_first): (Arc<Served>, Request, bool)| async move {
        if !is_first {
            sleep(Duration::from_secs(1)).await;
        }
        let asked = request.clone();
        let reply = served.ask(move |session| session.answer(host, &asked)).await;
        let Some(Reply::Repeated(response)) = reply else { return None };
        Some((Ok::<_, Infallible>(response.text_of_body().into_owned() + "\n"), (served, request, false)))
    };
    streaming_response("application/json", Body::from_stream(stream::unfold((served, request, true), next)))
}

fn streaming_response(kind: &'static str, body: Body) -> Response {
    ([(header::CONTENT_TYPE, kind)], body).into_response()
}

/// Lets the client take over the connection, sends it the output of a command, and closes it.
pub(super) fn hijack(response: daemon::Response, upgrade: OnUpgrade) -> Response {
    let kind = response.kind;
    tokio::spawn(async move {
        if let Ok(connection) = upgrade.await {
            let mut connection = TokioIo::new(connection);
            sleep(UPGRADE_DELAY).await;
            // Errors only concern the client.
            let _ = connection.write_all(&response.body).await;
            let _ = connection.shutdown().await;
            // A connection that closes before all input is read loses its output.
            let _ = timeout(READ_TIMEOUT, copy(&mut connection, &mut sink())).await;
        }
    });
    let headers = [(header::CONNECTION, "Upgrade"), (header::UPGRADE, "tcp"), (header::CONTENT_TYPE, kind)];
    (StatusCode::SWITCHING_PROTOCOLS, headers).into_response()
}
