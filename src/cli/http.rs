//! The HTTP of the Engine API, as the sockets of `serve` and of controllers share it.
mod quotes;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::stream;
use sim_core::model::version::{API_VERSION, ENGINE_VERSION};
use tokio::time::timeout;

pub(crate) use self::quotes::EscapedQuotes;

/// How long a client may take to send a request, and to begin the next one.
pub(crate) const READ_TIMEOUT: Duration = Duration::from_secs(60);
/// The largest body of a request.
const BODY_MAX: usize = scenarios::limits::API_REQUEST.max as usize;

/// The body of a request, or the response that refuses it.
pub(crate) async fn read_body(body: Body) -> Result<String, daemon::Response> {
    match timeout(READ_TIMEOUT, to_bytes(body, BODY_MAX)).await {
        Ok(Ok(body)) => Ok(String::from_utf8_lossy(&body).into_owned()),
        Ok(Err(_)) => Err(daemon::Response::error(413, "a request may have at most 4 MiB")),
        Err(_) => Err(daemon::Response::error(408, "the request took too long to arrive")),
    }
}

/// Refuses a body that the engine would read as JSON, unless it is declared as that.
pub(crate) fn check_content_type(parts: &Parts, body: &str) -> Result<(), daemon::Response> {
    let has_other_body =
        ["/archive", "/build", "/load", "/images/create"].iter().any(|end| parts.uri.path().ends_with(end));
    let is_of_simulator = parts.uri.path().starts_with("/simulator");
    if body.is_empty() || parts.method != Method::POST || has_other_body || is_of_simulator {
        return Ok(());
    }
    let declared =
        parts.headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let problem = match declared.split(';').next().unwrap_or_default().trim() {
        kind if kind.eq_ignore_ascii_case("application/json") => return Ok(()),
        "" => "malformed Content-Type header (): mime: no media type".to_owned(),
        _ => format!("unsupported Content-Type header ({declared}): must be 'application/json'"),
    };
    Err(daemon::Response::error(400, &problem))
}

/// True if a request brings credentials for a registry.
pub(crate) fn has_credentials(headers: &HeaderMap) -> bool {
    headers.get("x-registry-auth").is_some_and(|credentials| !credentials.is_empty())
}

/// A response with the headers that clients look for.
pub(crate) fn to_http(response: &daemon::Response, is_head: bool) -> Response {
    let daemon::Response { status, body, kind, in_chunks } = response;
    let server = format!("Docker/{ENGINE_VERSION} (linux)");
    let headers = [
        ("content-type", *kind),
        ("api-version", API_VERSION),
        ("docker-experimental", "false"),
        ("ostype", "linux"),
        ("server", &server),
    ];
    let status = StatusCode::from_u16(*status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let body = if is_head { Bytes::new() } else { Bytes::from_owner(Arc::clone(body)) };
    let body =
        if *in_chunks { Body::from_stream(stream::iter([Ok::<_, Infallible>(body)])) } else { body.into() };
    (status, headers, body).into_response()
}
