//! Passes HTTP requests to the session, and writes its replies.
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use daemon::{Caller, Reply, Request, Session};
use ring::digest::{SHA256, digest};
use sim_core::model::HostId;

use super::connections::ConnectionNumber;
use super::origin::{Reach, refusal};
use super::{Served, simulator, streams};
use crate::http::{check_content_type, has_credentials, read_body, to_http};

/// How often a pending request polls for its response.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The answer after a panic that has left the cluster intact.
pub(super) const INTERNAL_ERROR: &str =
    "internal error of the simulator; `swarm-sim ctl save FILE` saves the session for a bug report";

const NO_TOKEN: &str = "use the address that `swarm-sim serve` has printed, with its token; `--port` opens a port that needs none\n";

/// The address of one host.
#[derive(Clone)]
struct Address {
    served: Arc<Served>,
    host: HostId,
    reach: Reach,
    /// What every path has to begin with.
    token: Option<String>,
}

/// All routes of an address.
pub(super) fn router(served: &Arc<Served>, host: HostId, reach: Reach, token: Option<String>) -> Router {
    Router::new().fallback(answer).with_state(Address { served: Arc::clone(served), host, reach, token })
}

async fn answer(State(address): State<Address>, mut request: axum::extract::Request) -> Response {
    if let Some(refusal) = refusal(request.headers(), address.reach) {
        return (StatusCode::FORBIDDEN, refusal).into_response();
    }
    let whole_target = request.uri().path_and_query().map_or("/", |target| target.as_str());
    let Some(target) = after_token(whole_target, address.token.as_deref()).map(str::to_owned) else {
        return (StatusCode::FORBIDDEN, NO_TOKEN).into_response();
    };
    // `docker exec` and `docker attach` hijack the connection. Other clients offer HTTP/2 here.
    let offered = request.headers().get(header::UPGRADE);
    let is_for_output = offered.is_some_and(|offered| offered.as_bytes().eq_ignore_ascii_case(b"tcp"));
    let upgrade = is_for_output.then(|| hyper::upgrade::on(&mut request));
    let (parts, body) = request.into_parts();
    let body = match read_body(body).await {
        Ok(body) => body,
        Err(refusal) => return to_http(&refusal, false),
    };
    if let Some(path) = target.strip_prefix("/simulator") {
        return simulator::answer(&address.served, path, &parts, body).await;
    }
    let mut request = match check_content_type(&parts, &body)
        .and_then(|()| Request::new(parts.method.as_str(), &target, body))
    {
        Ok(request) => request,
        Err(refused) => return to_http(&refused, false),
    };
    if has_credentials(&parts.headers) {
        request.note_credentials();
    }
    let is_head = parts.method == Method::HEAD;
    let served = address.served;
    let host = address.host;
    let asked = request.clone();
    let user_agent = parts.headers.get(header::USER_AGENT).and_then(|agent| agent.to_str().ok());
    let connection = parts.extensions.get().map_or(0, |ConnectionNumber(number)| *number);
    let caller = Caller::new(connection, user_agent.unwrap_or_default());
    let question = move |session: &mut Session| session.answer_to(caller, host, &asked);
    let reply =
        if parts.method.is_safe() { served.ask_briefly(question).await } else { served.ask(question).await };
    match reply {
        Some(Reply::Done(response)) if response.status == 200 && upgrade.is_some() => {
            streams::hijack(response, upgrade.expect("it was asked for"))
        }
        Some(Reply::Done(response)) => {
            let mut response = to_http(&response, is_head);
            if request.path == "/_ping" {
                let state =
                    served.ask_briefly(move |session| session.swarm_state(host)).await.unwrap_or_default();
                response.headers_mut().extend(HeaderValue::from_str(&state).ok().map(|state| (SWARM, state)));
            }
            response
        }
        Some(Reply::Events(events)) => streams::events(served, events),
        Some(Reply::Logs(logs)) => streams::logs(served, *logs),
        Some(Reply::Repeated(_)) => streams::repeat(served, host, request),
        // `docker run` only starts a container once it has the headers of this response.
        Some(Reply::Pending(pending)) if request.path.ends_with("/wait") => {
            streams::exit(served, host, pending)
        }
        Some(Reply::Pending(_)) if parts.method.is_safe() && refuses_to_wait(&parts.headers) => to_http(
            &daemon::Response::error(503, "the engine does not answer, because its host is down or frozen"),
            is_head,
        ),
        Some(Reply::Pending(pending)) => loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            let asked = pending.clone();
            match served.ask(move |session| session.finished(host, &asked)).await {
                Some(Some(response)) => return to_http(&response, is_head),
                Some(None) => {}
                None => return to_http(&daemon::Response::error(500, INTERNAL_ERROR), is_head),
            }
        },
        None => to_http(&daemon::Response::error(500, INTERNAL_ERROR), is_head),
    }
}

/// The target of a request without the token of its address. `None` if it lacks that.
fn after_token<'a>(target: &'a str, token: Option<&str>) -> Option<&'a str> {
    let Some(token) = token else { return Some(target) };
    let (given, rest) = target.strip_prefix('/')?.split_at_checked(token.len())?;
    // The time that it takes to compare digests tells nothing about the token.
    let [given, token] = [given, token].map(|text| digest(&SHA256, text.as_bytes()));
    (given.as_ref() == token.as_ref() && rest.starts_with('/')).then_some(rest)
}

/// True with `Prefer: wait=0` (RFC 7240), for a client that would have to let time pass itself.
fn refuses_to_wait(headers: &HeaderMap) -> bool {
    headers.get("prefer").is_some_and(|preference| preference == "wait=0")
}

const SWARM: header::HeaderName = header::HeaderName::from_static("swarm");
