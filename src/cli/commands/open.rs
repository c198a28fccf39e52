//! `swarm-sim open`: serves the page from this machine and runs what is changed there.
//!
//! Cross-origin requests and DNS rebinding are rejected, so that no other web page can use the address. It only runs
//! scenarios; their commands see the files beside the scenario, as `run` does. What the page has from a link, it sends to
//! a route whose commands see no files.
mod peers;
mod progress;

use std::net::{Ipv4Addr, SocketAddr};
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use reports::locale::Locale;
use scenarios::{BYTES_MAX, lab, library};
use serde_json::Value;
use stacks::Client;
use tokio::net::TcpListener;
use viewer::{RunSource, Sessions, first_run_in, live_page};

use crate::arguments::OpenArguments;
use crate::failure::CliError;
use crate::source::{Destination, ScenarioSource};
use crate::{ExitStatus, language, output};

/// The Content Security Policy: the page loads nothing but the sandbox, and connects only to its own origin.
const POLICY: &str = "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:; \
                      connect-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// What the policy in the sandbox's own markup cannot say.
const SANDBOX_POLICY: &str = "sandbox allow-scripts; frame-ancestors 'self'";

/// Without `--port`, the page is on the first of these that is free. So bookmarks and shared links stay valid.
const DEFAULT_PORTS: Range<u16> = 23_770..23_870;

/// The name that opens the essay, unless a file has it.
pub(super) const ESSAY: &str = "reconciliation";

/// What all requests share.
struct Served {
    page: String,
    source: ScenarioSource,
    with_files: Sessions,
    without_files: Sessions,
}

impl Served {
    fn new(page: String, source: ScenarioSource) -> Self {
        Served { page, source, with_files: Sessions::default(), without_files: Sessions::default() }
    }
}

pub(crate) fn run(arguments: &OpenArguments) -> Result<ExitStatus, CliError> {
    let OpenArguments { file, stack, ties, lang, port, no_browser } = arguments;
    if file.as_deref() == Some(ESSAY) && !stack && !Path::new(ESSAY).is_file() {
        let source = ScenarioSource::playground().with_ties(ties.rule())?;
        let page = page(&source, *lang, ("essay", true.into()))?;
        return serve(Served::new(page, source), *port, *no_browser);
    }
    let mission = file.as_deref().map(super::learn::file_for_page).transpose()?.flatten();
    let source = match file.as_ref().filter(|_| mission.is_none()) {
        Some(file) => ScenarioSource::find(file, *stack, Destination::Memory)?,
        None => ScenarioSource::playground(),
    };
    let source = source.with_ties(ties.rule())?;
    let page = page(&source, *lang, ("mission", mission.unwrap_or_default()))?;
    serve(Served::new(page, source), *port, *no_browser)
}

/// Serves the page of a cluster with the text of its diagnosis.
pub(super) fn show(source: ScenarioSource, diagnosis: String) -> Result<ExitStatus, CliError> {
    serve(Served::new(page(&source, None, ("diagnosis", diagnosis.into()))?, source), None, false)
}

fn serve(served: Served, port: Option<u16>, no_browser: bool) -> Result<ExitStatus, CliError> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
    let network = |error: std::io::Error| {
        let port =
            port.map_or(format!("any port from {}", DEFAULT_PORTS.start), |port| format!("port {port}"));
        CliError::refused(
            format!("cannot serve the web UI on {port}: {error}"),
            "choose another one with --port",
        )
    };
    runtime.map_err(network)?.block_on(async {
        let listener = listen(port).await.map_err(network)?;
        let is_open_to_all = port.is_some();
        let port = listener.local_addr().map_err(network)?.port();
        let address = format!("http://127.0.0.1:{port}/");
        output::print_plain(&format!("{address}\n"))?;
        output::print_remark("Open this address in a browser. Press Ctrl-C to stop.");
        if !no_browser && has_screen() {
            // Without a browser, the address above is enough.
            let _ = open::that_detached(&address);
        }
        axum::serve(peers::OwnPort { listener, is_open_to_all }, router(Arc::new(served), port))
            .await
            .map_err(network)
    })?;
    Ok(ExitStatus::Passed)
}

async fn listen(port: Option<u16>) -> std::io::Result<TcpListener> {
    let ports = port.map_or_else(|| DEFAULT_PORTS.collect(), |port| vec![port]);
    let addresses: Vec<SocketAddr> =
        ports.into_iter().map(|port| (Ipv4Addr::LOCALHOST, port).into()).collect();
    TcpListener::bind(&addresses[..]).await
}

/// The page with its first run. It also learns whether commands can read files, which language the user has chosen, and
/// the name by which a link finds the scenario, and what to open first: a `mission` file, a `diagnosis` or the `essay`.
fn page(
    source: &ScenarioSource,
    lang: Option<Locale>,
    (key, opening): (&str, Value),
) -> Result<String, CliError> {
    // The terminal and the editor of the page show what their user has typed, on that user's own screen.
    masking::reveal();
    let text = source.text()?;
    let locale = language::chosen(lang);
    let first = RunSource { text: &text, label: &source.label, seed: None };
    let first = first_run_in(first, &source.client(), locale)?;
    let mut first: Value = serde_json::from_str(&first).expect("an answer is JSON");
    first[key] = opening;
    first["files"] = source.has_files().into();
    // An English environment is often just the default of the system, so the browser decides.
    if lang.is_some() || locale != Locale::ENGLISH {
        first["lang"] = locale.code().into();
    }
    if let Some(name) = source.label.strip_suffix(".yaml")
        && (library::text(name) == Some(text.as_str())
            || name == lab::PLAYGROUND_NAME && text == lab::PLAYGROUND)
    {
        first["name"] = name.into();
    }
    Ok(live_page(&first.to_string()))
}

/// True if a browser could open a window.
fn has_screen() -> bool {
    cfg!(any(windows, target_os = "macos"))
        || ["DISPLAY", "WAYLAND_DISPLAY"].iter().any(|name| std::env::var_os(name).is_some())
}

fn router(served: Arc<Served>, port: u16) -> Router {
    let page = |State(served): State<Arc<Served>>| async move {
        let headers = [
            (header::CONTENT_TYPE, "text/html; charset=utf-8"),
            (header::CONTENT_SECURITY_POLICY, POLICY),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        (headers, served.page.clone())
    };
    let sandbox = [
        (header::CONTENT_TYPE, "text/html; charset=utf-8"),
        (header::CONTENT_SECURITY_POLICY, SANDBOX_POLICY),
    ];
    let copies = |headers: HeaderMap| async move { progress::copies(&headers) };
    let keep = move |headers: HeaderMap, copy: String| async move { progress::keep(&headers, port, &copy) };
    Router::new()
        .route("/progress", get(copies).put(keep))
        .route("/", get(page))
        .route("/sandbox.html", get((sandbox, viewer::SANDBOX)))
        .route("/ask", post(|State(served), question| ask(served, true, question)))
        .route("/ask-without-files", post(|State(served), question| ask(served, false, question)))
        // Texts are escaped in JSON.
        .layer(DefaultBodyLimit::max(2 * BYTES_MAX))
        .layer(middleware::from_fn(check_origin))
        .with_state(served)
}

/// Answers a request of the page, with the files of what is served or with none. The simulation has a thread of its own.
async fn ask(served: Arc<Served>, sees_files: bool, question: String) -> Response {
    let run = move || match sees_files {
        true => served.with_files.answer(&question, &served.source.client()),
        false => served.without_files.answer(&question, &Client::without_files()),
    };
    let after_panic = |_| r#"{"problem":"internal error: an assertion in the simulator failed"}"#.to_owned();
    let answer = tokio::task::spawn_blocking(run).await.unwrap_or_else(after_panic);
    ([(header::CONTENT_TYPE, "application/json")], answer).into_response()
}

/// Refuses requests that do not come from the page.
async fn check_origin(request: Request, next: Next) -> Response {
    use super::serve::origin::{Reach, refusal};

    if refusal(request.headers(), Reach::Machine).is_none() {
        return next.run(request).await;
    }
    (StatusCode::FORBIDDEN, "this address answers only the web UI of swarm-sim\n").into_response()
}
