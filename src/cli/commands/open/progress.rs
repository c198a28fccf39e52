//! Carries a learner's progress between the ports of `open`.
//!
//! A browser has a storage for each port, but its cookies hold for all ports of a host. So a cookie names the learner, each page stores a
//! copy of its progress here under that name, and a page that starts merges all copies. A copy has one writer, and so needs no lock.
use std::path::PathBuf;

use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use scenarios::limits;
use serde_json::Value;

use crate::{files, random};

const COOKIE: &str = "swarm-sim-learner";
/// The longest time for which browsers keep a cookie: 400 days. Each visit renews it.
const COOKIE_SECONDS: u64 = 400 * 86_400;

/// All copies of the learner's progress, as a JSON array. A new learner gets a name.
pub(super) fn copies(headers: &HeaderMap) -> Response {
    let Some(learner) = learner_of(headers).map(str::to_owned).or_else(|| random::token().ok()) else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let paths = folder_of(&learner).and_then(|folder| files::entries(&folder).ok()).unwrap_or_default();
    let mut copies: Vec<Value> = Vec::new();
    for path in paths.iter().filter(|path| path.extension().is_some_and(|extension| extension == "json")) {
        let bytes = files::read_regular(path, &limits::TEXT_FILE).unwrap_or_default();
        copies.extend(serde_json::from_slice(&bytes).ok());
    }

    let cookie =
        format!("{COOKIE}={learner}; Max-Age={COOKIE_SECONDS}; Path=/progress; HttpOnly; SameSite=Strict");
    let headers = [
        (header::SET_COOKIE, cookie.as_str()),
        (header::CONTENT_TYPE, "application/json"),
        (header::CACHE_CONTROL, "no-store"),
    ];
    (headers, Value::from(copies).to_string()).into_response()
}

/// Keeps the copy of the page at a port. The answer says why if it cannot, so that the page can tell the learner.
pub(super) fn keep(headers: &HeaderMap, port: u16, copy: &str) -> String {
    let Some(folder) = learner_of(headers).and_then(folder_of) else {
        return "there is no cookie or no home folder".to_owned();
    };
    let path = folder.join(format!("{port}.json"));
    files::store(&path, copy).map_or_else(|error| format!("{}: {error}", path.display()), |()| String::new())
}

fn learner_of(headers: &HeaderMap) -> Option<&str> {
    let cookies = headers.get(header::COOKIE)?.to_str().ok()?;
    let name = cookies.split(';').find_map(|cookie| cookie.trim().strip_prefix(COOKIE)?.strip_prefix('='))?;
    // It becomes the name of a folder.
    (name.len() == 64 && name.bytes().all(|byte| byte.is_ascii_hexdigit())).then_some(name)
}

fn folder_of(learner: &str) -> Option<PathBuf> {
    Some(files::data_folder()?.join("progress").join(learner))
}
