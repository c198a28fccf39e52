//! Requests and responses of HTTP, as far as the API needs them.
use std::sync::Arc;

use serde_json::{Value, json};

/// A request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// `GET`, `POST` and the like.
    pub method: String,
    /// The path without its version, with percent signs resolved: `/services/web`.
    pub path: String,
    /// The parameters behind the question mark.
    pub query: Vec<(String, String)>,
    /// The body.
    pub body: String,
}

/// A response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The status.
    pub status: u16,
    /// The body; empty for none.
    pub body: Arc<[u8]>,
    /// What kind of body it is, as `Content-Type` says it.
    pub kind: &'static str,
    /// True if clients read it line by line, and expect it in chunks.
    pub in_chunks: bool,
}

const TEXT: &str = "text/plain; charset=utf-8";

/// The oldest and newest versions of the API.
const VERSIONS: [(u32, u32); 2] = [(1, 24), (1, 55)];

impl Request {
    /// Reads the target of a request, such as `/v1.50/services?filters=...`.
    ///
    /// # Errors
    /// The response to a version that the engine does not have.
    pub fn new(method: &str, target: &str, body: String) -> Result<Self, Response> {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let mut path = decoded(path, false);
        if let Some((version, rest)) = path.strip_prefix("/v").and_then(|path| path.split_once('/'))
            && let Some(asked) = number(version)
        {
            let [oldest, newest] = VERSIONS;
            let text = |(major, minor): (u32, u32)| format!("{major}.{minor}");
            if asked > newest {
                let newest = text(newest);
                let problem =
                    format!("client version {version} is too new. Maximum supported API version is {newest}");
                return Err(Response::error(400, &problem));
            }
            if asked < oldest {
                let oldest = text(oldest);
                let problem = format!(
                    "client version {version} is too old. Minimum supported API version is {oldest}, please upgrade your client to a newer version"
                );
                return Err(Response::error(400, &problem));
            }
            path = format!("/{rest}");
        }
        let pair = |pair: &str| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            (decoded(name, true), decoded(value, true))
        };
        let query = query.split('&').filter(|pair| !pair.is_empty()).map(pair).collect();
        Ok(Request { method: method.to_owned(), path, query, body })
    }

    /// The parts of the path.
    pub(crate) fn parts(&self) -> Vec<&str> {
        self.path.trim_matches('/').split('/').collect()
    }

    /// A parameter.
    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        self.query.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value.as_str())
    }

    /// True for everything that an engine does not take for a no.
    pub(crate) fn is_set(&self, name: &str) -> bool {
        let value = self.parameter(name).unwrap_or("").to_lowercase();
        !["", "0", "no", "false", "none"].contains(&value.as_str())
    }

    /// The filters: `{"name": ["web"]}`, or `{"name": {"web": true}}`.
    pub(crate) fn filters(&self) -> Result<Vec<(String, String)>, Response> {
        let text = self.parameter("filters").unwrap_or("");
        if text.is_empty() {
            return Ok(Vec::new());
        }
        let invalid = || Response::error(400, "invalid filter");
        let Ok(Value::Object(keys)) = serde_json::from_str(text) else { return Err(invalid()) };
        let mut filters = Vec::new();
        for (key, values) in keys {
            let values: Vec<String> = match values {
                Value::Array(list) => list.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
                Value::Object(set) => set
                    .into_iter()
                    .filter(|(_, is_set)| is_set != &json!(false))
                    .map(|(name, _)| name)
                    .collect(),
                Value::String(text) => vec![text],
                Value::Null | Value::Bool(_) | Value::Number(_) => return Err(invalid()),
            };
            filters.extend(values.into_iter().map(|value| (key.clone(), value)));
        }
        Ok(filters)
    }
}

/// What kind of body the output of containers is: as it is, or in frames.
pub(crate) fn kind_of_output(is_raw: bool) -> &'static str {
    if is_raw { "application/vnd.docker.raw-stream" } else { "application/vnd.docker.multiplexed-stream" }
}

/// Output as a terminal writes it, or in a frame: the stream, three zeros, the length, and the output itself. Nothing for
/// no output.
pub(crate) fn written(output: &[u8], has_terminal: bool) -> Vec<u8> {
    if output.is_empty() {
        return Vec::new();
    }
    if has_terminal {
        let lines: Vec<&[u8]> = output.split(|byte| *byte == b'\n').collect();
        return lines.join(&b"\r\n"[..]);
    }
    let length = u32::try_from(output.len()).unwrap_or(u32::MAX);
    [&[1, 0, 0, 0], &length.to_be_bytes()[..], output].concat()
}

fn number(version: &str) -> Option<(u32, u32)> {
    let (major, minor) = version.split_once('.')?;
    Some((major.parse().ok()?, minor.parse().ok()?))
}

/// A text without its percent signs.
fn decoded(text: &str, is_query: bool) -> String {
    let (bytes, mut result, mut place) = (text.as_bytes(), Vec::new(), 0);
    while place < bytes.len() {
        let hex = text.get(place + 1..place + 3).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        match (bytes[place], hex) {
            (b'%', Some(byte)) => {
                result.push(byte);
                place += 2;
            }
            (b'+', _) if is_query => result.push(b' '),
            (byte, _) => result.push(byte),
        }
        place += 1;
    }
    String::from_utf8_lossy(&result).into_owned()
}

impl Response {
    pub(crate) fn json(status: u16, body: impl Into<String>) -> Self {
        Response { status, body: body.into().into_bytes().into(), kind: "application/json", in_chunks: false }
    }

    pub(crate) fn text(body: impl Into<String>) -> Self {
        Response { status: 200, body: body.into().into_bytes().into(), kind: TEXT, in_chunks: false }
    }

    pub(crate) fn empty(status: u16) -> Self {
        Response { status, body: Arc::default(), kind: TEXT, in_chunks: false }
    }

    /// What a command has printed.
    pub(crate) fn output(output: &[u8], has_terminal: bool) -> Self {
        Response::stream(written(output, has_terminal), has_terminal)
    }

    /// The output of containers: as it is, or in frames.
    pub(crate) fn stream(body: Vec<u8>, is_raw: bool) -> Self {
        Response { status: 200, body: body.into(), kind: kind_of_output(is_raw), in_chunks: false }
    }

    /// The body as text.
    #[must_use]
    pub fn text_of_body(&self) -> std::borrow::Cow<'_, str> {
        String::from_utf8_lossy(&self.body)
    }

    /// An error as the engine writes it.
    #[must_use]
    pub fn error(status: u16, message: &str) -> Self {
        Response::json(status, json!({ "message": message }).to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_is_taken_apart() {
        let target =
            "/v1.50/services/my%20web?status=true&filters=%7B%22name%22%3A%7B%22a%22%3Atrue%7D%7D&x=a+b";
        let request = Request::new("GET", target, String::new()).expect("the version is known");
        assert_eq!(request.path, "/services/my web");
        assert!(request.is_set("status") && !request.is_set("force"));
        assert_eq!(request.parameter("x"), Some("a b"));
        assert_eq!(request.filters(), Ok(vec![("name".to_owned(), "a".to_owned())]));
    }

    #[test]
    fn versions_that_do_not_exist_are_refused() {
        let ask = |target: &str| Request::new("GET", target, String::new()).map(|request| request.path);
        assert_eq!(ask("/nodes"), Ok("/nodes".to_owned()));
        assert_eq!(ask("/v1.24/nodes"), Ok("/nodes".to_owned()));
        for (target, problem) in [("/v1.99/nodes", "too new"), ("/v1.1/nodes", "too old")] {
            assert!(ask(target).expect_err(target).text_of_body().contains(problem), "{target}");
        }
    }
}
