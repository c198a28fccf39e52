//! Answers that go on: events, logs, and connections that clients take over.
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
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
use super::connections::PATIENCE;

/// How often a stream looks for something new.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// Clients read the head of an answer before they take the connection over.
const HEAD_FIRST: Duration = Duration::from_millis(50);

/// Events as they happen, one JSON object per line.
pub(super) fn events(served: Arc<Served>, events: Events) -> Response {
    let look = |session: &Session, events: &mut Events| session.more_events(events).map(String::into_bytes);
    followed("application/json", served, events, look)
}

/// The output of containers as it comes.
pub(super) fn logs(served: Arc<Served>, logs: Logs) -> Response {
    followed(logs.kind(), served, logs, |session, logs| session.more_logs(logs))
}

/// The exit code of a container, once it has ended.
pub(super) fn exit(served: Arc<Served>, host: HostId, pending: Pending) -> Response {
    let look = |session: &Session, waiting: &mut Option<(HostId, Pending)>| {
        let (host, pending) = waiting.as_ref()?;
        let Some(response) = session.finished(*host, pending) else { return Some(Vec::new()) };
        *waiting = None;
        Some(response.body.to_vec())
    };
    followed("application/json", served, Some((host, pending)), look)
}

/// Sends what is new whenever there is something. `look` returns `None` at the end.
fn followed<S: Send + 'static>(
    kind: &'static str,
    served: Arc<Served>,
    state: S,
    look: fn(&Session, &mut S) -> Option<Vec<u8>>,
) -> Response {
    let next = move |(served, mut state): (Arc<Served>, S)| async move {
        loop {
            let new;
            (new, state) = served
                .ask(move |session| {
                    let new = look(session, &mut state);
                    (new, state)
                })
                .await?;
            let new = new?;
            if !new.is_empty() {
                return Some((Ok::<_, Infallible>(new), (served, state)));
            }
            sleep(LOOK_EVERY).await;
        }
    };
    streamed(kind, Body::from_stream(stream::unfold((served, state), next)))
}

/// The same answer every second.
pub(super) fn repeated(served: Arc<Served>, host: HostId, request: Request) -> Response {
    let next = move |(served, request, is_first): (Arc<Served>, Request, bool)| async move {
        if !is_first {
            sleep(Duration::from_secs(1)).await;
        }
        let asked = request.clone();
        let reply = served.ask(move |session| session.answer(host, &asked)).await;
        let Some(Reply::Repeated(response)) = reply else { return None };
        Some((Ok::<_, Infallible>(response.text_of_body().into_owned() + "\n"), (served, request, false)))
    };
    streamed("application/json", Body::from_stream(stream::unfold((served, request, true), next)))
}

/// A body in chunks, although all of it is there.
pub(super) fn once(body: Bytes) -> Body {
    Body::from_stream(stream::iter([Ok::<_, Infallible>(body)]))
}

fn streamed(kind: &'static str, body: Body) -> Response {
    ([(header::CONTENT_TYPE, kind)], body).into_response()
}

/// Lets the client take over the connection, sends it the output of a command, and closes it.
pub(super) fn upgraded(response: daemon::Response, upgrade: OnUpgrade) -> Response {
    let kind = response.kind;
    tokio::spawn(async move {
        if let Ok(connection) = upgrade.await {
            let mut connection = TokioIo::new(connection);
            sleep(HEAD_FIRST).await;
            // Errors only concern the client.
            let _ = connection.write_all(&response.body).await;
            let _ = connection.shutdown().await;
            // A connection that closes before all input is read loses its output.
            let _ = timeout(PATIENCE, copy(&mut connection, &mut sink())).await;
        }
    });
    let headers = [(header::CONNECTION, "Upgrade"), (header::UPGRADE, "tcp"), (header::CONTENT_TYPE, kind)];
    (StatusCode::SWITCHING_PROTOCOLS, headers).into_response()
}
