//! HTTP requests and responses, as far as the API needs them.
use std::sync::Arc;

use docker_api::FromJson;
use percent_encoding::percent_decode_str;
use serde_json::{Value, json};
use sim_core::EngineRefusal;
use sim_core::model::details::DockerError;
use sim_core::model::version::API_VERSION;

/// A request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// `GET`, `POST` and the like.
    pub method: String,
    /// The percent-decoded path without the API version: `/services/web`.
    pub path: String,
    /// The query parameters, and the API version of the path under the name `/version`.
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
    /// The `Content-Type` of the body.
    pub kind: &'static str,
    /// True if clients expect chunked transfer encoding.
    pub in_chunks: bool,
}

const TEXT: &str = "text/plain; charset=utf-8";

/// The oldest API version that is served. Some dashboards still ask for it, so it is older than the default of the
/// simulated release, as with `DOCKER_MIN_API_VERSION=1.24`.
pub(crate) const OLDEST_SERVED_API_VERSION: &str = "1.24";

/// The entry of [`Request::query`] that has the API version of the path.
const VERSION_PARAMETER: &str = "/version";

/// The entry of [`Request::query`] that stands for the header `X-Registry-Auth`.
const CREDENTIALS_PARAMETER: &str = "/credentials";

impl Request {
    /// Parses the target of a request, such as `/v1.50/services?filters=...`.
    ///
    /// # Errors
    /// The response to an unsupported API version.
    pub fn new(method: &str, target: &str, body: String) -> Result<Self, Response> {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        let mut path = percent_decode_str(path).decode_utf8_lossy().into_owned();
        let mut versioned = None;
        if let Some((version, rest)) = path.strip_prefix("/v").and_then(|path| path.split_once('/'))
            && parse_version(version).is_some()
        {
            check_version(version)?;
            versioned = Some((VERSION_PARAMETER.to_owned(), version.to_owned()));
            path = format!("/{rest}");
        }
        let pair = |pair: &str| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            (decode_form(name), decode_form(value))
        };
        let query = query.split('&').filter(|pair| !pair.is_empty()).map(pair);
        let query = versioned.into_iter().chain(query).collect();
        Ok(Request { method: method.to_owned(), path, query, body })
    }

    /// Refuses an API version before 1.`minor`.
    pub(crate) fn at_least(self, minor: u32) -> Result<Self, Response> {
        match self.parameter(VERSION_PARAMETER).filter(|_| self.predates(minor)) {
            Some(version) => Err(too_old(version, &format!("1.{minor}"))),
            None => Ok(self),
        }
    }

    /// Notes that the request brings credentials for a registry. Any are accepted, so their value is not kept.
    pub fn note_credentials(&mut self) {
        self.query.push((CREDENTIALS_PARAMETER.to_owned(), String::new()));
    }

    /// What the line of a request about a service has in front of the name: nothing, or the flag for credentials.
    pub(crate) fn credentials_flag(&self) -> &'static str {
        let has_credentials = self.query.iter().any(|(name, _)| name == CREDENTIALS_PARAMETER);
        if has_credentials { "--with-registry-auth " } else { "" }
    }

    pub(crate) fn segments(&self) -> Vec<&str> {
        self.path.trim_matches('/').split('/').collect()
    }

    /// A query parameter, unless it is absent or empty.
    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        let (_, value) = self.query.iter().find(|(known, _)| known.eq_ignore_ascii_case(name))?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }

    /// Parses a boolean parameter as Docker does.
    pub(crate) fn is_set(&self, name: &str) -> bool {
        let is_false = |value: &str| ["0", "no", "false", "none"].contains(&value.to_lowercase().as_str());
        self.parameter(name).is_some_and(|value| !is_false(value))
    }

    /// Parses one of the boolean parameters for which Docker refuses unknown words.
    pub(crate) fn boolean(&self, name: &str) -> Result<bool, Response> {
        match self.parameter(name) {
            Some("1" | "t" | "T" | "true" | "True" | "TRUE") => Ok(true),
            Some("0" | "f" | "F" | "false" | "False" | "FALSE") | None => Ok(false),
            Some(value) => Err(Response::error(400, &format!("invalid value for {name}: {value}"))),
        }
    }

    pub(crate) fn integer(&self, name: &str) -> Result<Option<i64>, Response> {
        let parse = |text: &str| {
            text.parse()
                .map_err(|_| Response::error(400, &format!("strconv.Atoi: parsing {text:?}: invalid syntax")))
        };
        self.parameter(name).map(parse).transpose()
    }

    /// True if the path has an API version before 1.`minor`.
    pub(crate) fn predates(&self, minor: u32) -> bool {
        self.parameter(VERSION_PARAMETER).and_then(parse_version).is_some_and(|version| version < (1, minor))
    }

    /// Parses the body. An empty one has the default values.
    pub(crate) fn json<T: FromJson + Default>(&self) -> Result<T, Response> {
        if self.body.trim().is_empty() {
            return Ok(T::default());
        }
        docker_api::from_str(&self.body)
            .map_err(|error| Response::error(400, &format!("invalid JSON: {error}")))
    }
}

fn check_version(version: &str) -> Result<(), Response> {
    if parse_version(version) > parse_version(API_VERSION) {
        let problem =
            format!("client version {version} is too new. Maximum supported API version is {API_VERSION}");
        return Err(Response::error(400, &problem));
    }
    if parse_version(version) < parse_version(OLDEST_SERVED_API_VERSION) {
        return Err(too_old(version, OLDEST_SERVED_API_VERSION));
    }
    Ok(())
}

fn too_old(version: &str, oldest: &str) -> Response {
    let advice = "please upgrade your client to a newer version";
    Response::error(
        400,
        &format!("client version {version} is too old. Minimum supported API version is {oldest}, {advice}"),
    )
}

fn parse_version(version: &str) -> Option<(u32, u32)> {
    let (major, minor) = version.split_once('.')?;
    Some((major.parse().ok()?, minor.parse().ok()?))
}

/// Decodes a name or value of a query, in which `+` is a space.
fn decode_form(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

/// The `Content-Type` of a container's output.
pub(crate) fn stream_type(has_terminal: bool) -> &'static str {
    if has_terminal {
        "application/vnd.docker.raw-stream"
    } else {
        "application/vnd.docker.multiplexed-stream"
    }
}

/// A channel of Docker's multiplexed stream, with the number that its frames begin with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Channel {
    Stdout = 1,
    Stderr = 2,
    /// An error of the engine itself.
    SystemError = 3,
}

/// Encodes output: raw with CRLF for a terminal, otherwise as one frame of Docker's multiplexed stream.
pub(crate) fn encode_output(channel: Channel, output: &[u8], has_terminal: bool) -> Vec<u8> {
    if output.is_empty() {
        return Vec::new();
    }
    if has_terminal {
        let lines: Vec<&[u8]> = output.split(|byte| *byte == b'\n').collect();
        return lines.join(&b"\r\n"[..]);
    }
    let length = u32::try_from(output.len()).unwrap_or(u32::MAX);
    [&[channel as u8, 0, 0, 0][..], &length.to_be_bytes()[..], output].concat()
}

/// A field of an object in a request, whose name may have any case.
pub(crate) fn field_mut<'a>(object: &'a mut Value, name: &str) -> Option<&'a mut Value> {
    let mut fields = object.as_object_mut()?.iter_mut();
    fields.find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// Applies a JSON merge patch (RFC 7386): objects are merged, `null` removes a field, and other values replace.
pub(crate) fn merge_patch(target: &mut Value, patch: Value) {
    let Value::Object(patch) = patch else { return *target = patch };
    if !target.is_object() {
        *target = json!({});
    }
    let Value::Object(fields) = target else { return };
    for (name, value) in patch {
        if value.is_null() {
            fields.shift_remove(&name);
        } else {
            merge_patch(fields.entry(name).or_insert(Value::Null), value);
        }
    }
}

impl Response {
    pub(crate) fn json(status: u16, body: &Value) -> Self {
        Response::json_text(status, body.to_string())
    }

    pub(crate) fn json_text(status: u16, body: impl Into<String>) -> Self {
        Response { status, body: body.into().into_bytes().into(), kind: "application/json", in_chunks: false }
    }

    pub(crate) fn text(body: impl Into<String>) -> Self {
        Response { status: 200, body: body.into().into_bytes().into(), kind: TEXT, in_chunks: false }
    }

    pub(crate) fn empty(status: u16) -> Self {
        Response { status, body: Arc::default(), kind: TEXT, in_chunks: false }
    }

    pub(crate) fn no_such_route() -> Self {
        Response::error(404, "page not found")
    }

    /// The output of a command in a container.
    pub(crate) fn output(pieces: &[(Channel, String)], has_terminal: bool) -> Self {
        let bytes =
            pieces.iter().flat_map(|(channel, text)| encode_output(*channel, text.as_bytes(), has_terminal));
        let body = bytes.collect::<Vec<u8>>().into();
        Response { status: 200, body, kind: stream_type(has_terminal), in_chunks: false }
    }

    /// The body as text.
    #[must_use]
    pub fn text_of_body(&self) -> std::borrow::Cow<'_, str> {
        String::from_utf8_lossy(&self.body)
    }

    /// An error as the engine writes it.
    #[must_use]
    pub fn error(status: u16, message: &str) -> Self {
        Response::json(status, &json!({ "message": message }))
    }
}

impl From<EngineRefusal> for Response {
    fn from(refusal: EngineRefusal) -> Self {
        Response::error(refusal.status, &refusal.message)
    }
}

impl From<&DockerError> for Response {
    fn from(error: &DockerError) -> Self {
        Response::error(error.kind.http_status(), &error.api_message)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_target_is_decoded() {
        let target =
            "/v1.50/services/my%20web?status=true&filters=%7B%22name%22%3A%7B%22a%22%3Atrue%7D%7D&x=a+b";
        let request = Request::new("GET", target, String::new()).expect("the version is known");
        assert_eq!(request.path, "/services/my web");
        assert!(request.is_set("status") && !request.is_set("force"));
        assert_eq!(request.parameter("x"), Some("a b"));
        assert_eq!(request.parameter("filters"), Some(r#"{"name":{"a":true}}"#));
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
