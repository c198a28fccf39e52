//! What a request leads to.
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::{Bytes, to_bytes};
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use daemon::{Reply, Request};
use sim_core::model::HostId;
use tokio::time::timeout;
use viewer::session_page;

use super::connections::PATIENCE;
use super::{Served, streams};

/// The largest body of a request.
const BODY_MAX: usize = 4 << 20;
/// How often a request that waits looks for its answer.
const LOOK_EVERY: Duration = Duration::from_millis(20);

/// Who can reach an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// Programs of this user.
    User,
    /// All programs on this machine, and so its browsers.
    Machine,
    /// Other machines.
    Network,
    /// Other machines, which check the certificate of this one.
    Encrypted,
}

/// The address of one host.
#[derive(Clone)]
struct Address {
    served: Arc<Served>,
    host: HostId,
    reach: Reach,
}

/// All routes of an address.
pub(super) fn router(served: &Arc<Served>, host: HostId, reach: Reach) -> Router {
    Router::new().fallback(answer).with_state(Address { served: Arc::clone(served), host, reach })
}

async fn answer(State(address): State<Address>, mut request: axum::extract::Request) -> Response {
    if let Some(refusal) = refusal(request.headers(), address.reach) {
        return (StatusCode::FORBIDDEN, refusal).into_response();
    }
    // `docker exec` and `docker attach` go on with a connection of their own. Other clients offer HTTP/2 here.
    let offered = request.headers().get(header::UPGRADE);
    let is_for_output = offered.is_some_and(|offered| offered.as_bytes().eq_ignore_ascii_case(b"tcp"));
    let upgrade = is_for_output.then(|| hyper::upgrade::on(&mut request));
    let (parts, body) = request.into_parts();
    let body = match timeout(PATIENCE, to_bytes(body, BODY_MAX)).await {
        Ok(Ok(body)) => String::from_utf8_lossy(&body).into_owned(),
        Ok(Err(_)) => {
            return written(&daemon::Response::error(413, "a request may have at most 4 MiB"), false);
        }
        Err(_) => {
            return written(&daemon::Response::error(408, "the request took too long to arrive"), false);
        }
    };
    let target = parts.uri.path_and_query().map_or("/", |target| target.as_str()).to_owned();
    if let Some(path) = target.strip_prefix("/simulator") {
        return simulator(&address, path, body).await;
    }
    let request = match Request::new(parts.method.as_str(), &target, body) {
        Ok(request) => request,
        Err(refused) => return written(&refused, false),
    };
    let is_head = parts.method == Method::HEAD;
    let (served, host) = (address.served, address.host);
    let asked = request.clone();
    let reply = served.ask(move |session| session.answer(host, &asked)).await;
    match reply {
        Some(Reply::Done(response)) if response.status == 200 && upgrade.is_some() => {
            streams::upgraded(response, upgrade.expect("it was asked for"))
        }
        Some(Reply::Done(response)) => {
            let mut written = written(&response, is_head);
            if request.path == "/_ping" {
                let state = served.ask(move |session| session.swarm_state(host)).await.unwrap_or_default();
                written.headers_mut().extend(HeaderValue::from_str(&state).ok().map(|state| (SWARM, state)));
            }
            written
        }
        Some(Reply::Events(events)) => streams::events(served, events),
        Some(Reply::Logs(logs)) => streams::logs(served, *logs),
        Some(Reply::Repeated(_)) => streams::repeated(served, host, request),
        // `docker run` only starts a container once it has the head of this answer.
        Some(Reply::Pending(pending)) if request.path.ends_with("/wait") => {
            streams::exit(served, host, pending)
        }
        Some(Reply::Pending(pending)) => loop {
            tokio::time::sleep(LOOK_EVERY).await;
            let asked = pending.clone();
            if let Some(response) = served.ask(move |session| session.finished(host, &asked)).await.flatten()
            {
                return written(&response, is_head);
            }
        },
        None => written(&daemon::Response::error(500, "internal error of the simulator"), is_head),
    }
}

/// What no real engine has: `POST /simulator` with a line for `ctl`, and the page.
async fn simulator(address: &Address, path: &str, body: String) -> Response {
    let served = Arc::clone(&address.served);
    match path {
        "" => {
            let line = body.trim().to_owned();
            match tokio::task::spawn_blocking(move || served.control(&line)).await {
                Ok(Ok(said)) => said.into_response(),
                Ok(Err(problem)) => (StatusCode::BAD_REQUEST, problem).into_response(),
                Err(_) => StatusCode::INTERNAL_SERVER_ERROR.into_response(),
            }
        }
        "/" => ([(header::CONTENT_TYPE, "text/html; charset=utf-8")], session_page()).into_response(),
        "/run" => {
            let run = served.ask(|session| session.page()).await;
            ([(header::CONTENT_TYPE, "application/json")], run.unwrap_or_default()).into_response()
        }
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

const SWARM: header::HeaderName = header::HeaderName::from_static("swarm");

/// A response with the headers that clients look for.
fn written(response: &daemon::Response, is_head: bool) -> Response {
    let daemon::Response { status, body, kind, in_chunks } = response;
    let headers = [
        ("content-type", *kind),
        ("api-version", "1.55"),
        ("docker-experimental", "false"),
        ("ostype", "linux"),
        ("server", "Docker/29.7.2 (linux)"),
    ];
    let status = StatusCode::from_u16(*status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let body = if is_head { Bytes::new() } else { Bytes::from_owner(Arc::clone(body)) };
    let body = if *in_chunks { streams::once(body) } else { body.into() };
    (status, headers, body).into_response()
}

/// The answer to other web pages, and to those that were told that this machine has another name.
fn refusal(headers: &HeaderMap, reach: Reach) -> Option<&'static str> {
    if reach == Reach::User {
        return None;
    }
    let value = |name| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let is_own = |host: &str| {
        let port = host.rfind(':').filter(|colon| !host[*colon..].contains(']'));
        let name = &host[..port.unwrap_or(host.len())];
        let address: Option<IpAddr> = name.trim_matches(['[', ']']).parse().ok();
        name == "localhost" || address.is_some_and(|address| reach == Reach::Network || address.is_loopback())
    };
    let is_own_page = |origin: &str| {
        let host = origin.strip_prefix("http://").or_else(|| origin.strip_prefix("https://"));
        host.is_some() && host == value(header::HOST)
    };
    // A certificate is only valid for the names of its machine.
    if reach != Reach::Encrypted && !value(header::HOST).is_some_and(is_own) {
        return Some("without TLS, this machine does not answer to a name: use its IP address\n");
    }
    let is_other_page = !value(header::ORIGIN).is_none_or(is_own_page);
    is_other_page.then_some("other web pages may not use this address\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trusts(reach: Reach, host: &'static str, origin: Option<&'static str>) -> bool {
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, HeaderValue::from_static(host));
        headers.extend(origin.map(|origin| (header::ORIGIN, HeaderValue::from_static(origin))));
        refusal(&headers, reach).is_none()
    }

    #[test]
    fn no_other_web_page_can_drive_the_cluster() {
        let own = [("127.0.0.1:80", "http://127.0.0.1:80"), ("[::1]:80", "http://[::1]:80")];
        for (host, page) in own {
            assert!(trusts(Reach::Machine, host, None) && trusts(Reach::Machine, host, Some(page)), "{host}");
            assert!(!trusts(Reach::Machine, host, Some("http://example.com")), "{host}");
        }
        assert!(trusts(Reach::Machine, "[::1]", None));
        let other = "example.com:80";
        for reach in [Reach::Machine, Reach::Network] {
            assert!(!trusts(reach, other, None) && !trusts(reach, other, Some("http://example.com:80")));
        }
        assert!(
            trusts(Reach::Network, "192.0.2.7:80", None) && !trusts(Reach::Machine, "192.0.2.7:80", None)
        );
        assert!(trusts(Reach::User, other, None));
        assert!(trusts(Reach::Encrypted, other, None), "the certificate has the name");
        assert!(!trusts(Reach::Encrypted, other, Some("https://example.org")));
    }
}
