//! The routes under `/simulator`: the commands of `ctl`, the time, measurements, and the page with its data and its terminal.
use std::sync::Arc;

use axum::http::request::Parts;
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use daemon::ControlAnswer;
use reports::locale::Locale;
use scenarios::lab::{Exchange, Printed};
use serde_json::{Value, json};
use tokio::task::spawn_blocking;
use viewer::session_page;

use super::routes::INTERNAL_ERROR;
use super::{Served, pacing};
use crate::http::to_http;

const JSON: &str = "application/json";
const MEASURES: &str = "/measures";

/// Answers a request. `target` is what follows `/simulator`.
pub(super) async fn answer(served: &Arc<Served>, target: &str, request: &Parts, body: String) -> Response {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let lang = query.split('&').find_map(|pair| pair.strip_prefix("lang="));
    let Some(locale) = lang.map_or(Some(Locale::ENGLISH), Locale::named) else {
        let known: Vec<&str> = Locale::all().map(Locale::code).collect();
        let problem = format!("unknown language: the languages are {}", known.join(", "));
        return (StatusCode::BAD_REQUEST, problem).into_response();
    };
    let response = match path {
        "" => {
            let wants_json = request.headers.get(header::ACCEPT).is_some_and(|kind| kind == JSON);
            control(served, body.trim_start().to_owned(), wants_json.then_some(locale)).await
        }
        "/" => {
            // The address of the page can have a token.
            let headers = [
                (header::CONTENT_TYPE, "text/html; charset=utf-8"),
                (header::REFERRER_POLICY, "same-origin"),
            ];
            Some((headers, session_page()).into_response())
        }
        "/time" => served.ask(|session| session.cluster().now().as_nanos().to_string()).await.map(as_json),
        "/run" => served.ask(move |session| session.page_in(locale)).await.map(as_json),
        // No question reads files here, so the two routes of the page are the same.
        "/ask" | "/ask-without-files" if request.method == Method::POST => ask(served, &body).await,
        _ if path.starts_with(MEASURES) => {
            let target = target[MEASURES.len()..].to_owned();
            served.ask(move |session| to_http(&session.measure(&target), false)).await
        }
        _ => Some(StatusCode::NOT_FOUND.into_response()),
    };
    response.unwrap_or_else(|| (StatusCode::INTERNAL_SERVER_ERROR, INTERNAL_ERROR).into_response())
}

fn as_json(text: String) -> Response {
    ([(header::CONTENT_TYPE, JSON)], text).into_response()
}

/// Answers a question of the page. `None` after a panic.
async fn ask(served: &Arc<Served>, question: &str) -> Option<Response> {
    let question: Value = serde_json::from_str(question).unwrap_or_default();
    let entered = match question["line"].as_str().filter(|_| question["ask"] == "shell") {
        Some(line) => {
            let served = Arc::clone(served);
            let line = line.to_owned();
            spawn_blocking(move || served.enter(&line)).await.ok()?
        }
        None => Err(r#"a served cluster answers only {"ask": "shell", "line": "..."}"#.to_owned()),
    };
    Some(as_json(entered.map_or_else(|problem| json!({ "problem": problem }), |()| json!({})).to_string()))
}

/// Runs a `ctl` command. With a language, the result of lines of the lab shell is JSON. `None` after a panic.
async fn control(served: &Arc<Served>, line: String, json_in: Option<Locale>) -> Option<Response> {
    let answer = if let ["run", span] = line.split_whitespace().collect::<Vec<_>>()[..]
        && let Ok(span) = scenarios::units::duration(span)
    {
        pacing::jump(served, span).await?.map(ControlAnswer::Own)
    } else {
        let served = Arc::clone(served);
        spawn_blocking(move || served.control(&line)).await.ok()?
    };
    if let (Ok(ControlAnswer::Shell(exchanges)), Some(locale)) = (&answer, json_in) {
        return Some(as_json(shell_json(exchanges, locale).to_string()));
    }
    Some(match answer.and_then(|answer| answer.into_text().map_err(|error| error.to_string())) {
        Ok(output) => output.into_response(),
        Err(problem) if served.ask(|session| session.failure()).await?.is_some() => {
            (StatusCode::INTERNAL_SERVER_ERROR, problem).into_response()
        }
        Err(problem) => (StatusCode::BAD_REQUEST, problem).into_response(),
    })
}

/// The pieces of the output in order, each under the name of its stream. Remarks of the lab are standard error.
fn shell_json(exchanges: &[Exchange], locale: Locale) -> Value {
    let piece = |piece: &Printed| {
        let stream = if matches!(piece, Printed::Out(_)) { "stdout" } else { "stderr" };
        json!({ stream: reports::shell::printed(piece, locale).to_string() })
    };
    json!({
        "output": exchanges.iter().flat_map(|exchange| &exchange.output).map(piece).collect::<Vec<_>>(),
        "exit": exchanges.last().map_or(0, |last| last.exit),
        "mistake": exchanges.iter().any(|exchange| exchange.is_mistake),
    })
}
