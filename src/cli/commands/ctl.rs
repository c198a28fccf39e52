//! `swarm-sim ctl`: controls the time and the faults of a served cluster, and runs lines of the lab shell in it.
use std::io::{IsTerminal, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use scenarios::limits::{API_REQUEST, SCENARIO_FILE};
use scenarios::runner::RunObserver;
use scenarios::shell::quote;
use scenarios::units;
use serde_json::Value;
use sim_core::kernel::SimTime;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::{ClientConnection, StreamOwned};

use super::serve::tls;
use crate::arguments::ControlArguments;
use crate::failure::CliError;
use crate::files::{Output, check_output_file, write};
use crate::progress::{self, RunBar};
use crate::{ExitStatus, language, output};

const NO_HOST: &str = "paste the line that `swarm-sim serve` has printed: export DOCKER_HOST=...";
/// How often a long run asks how far it has come.
const PROGRESS_INTERVAL: Duration = Duration::from_millis(250);

pub(crate) fn run(arguments: &ControlArguments) -> Result<ExitStatus, CliError> {
    let words: Vec<&str> = arguments.words.iter().map(String::as_str).collect();
    let answer = match words[..] {
        ["save", file] | ["save", "--force", file] | ["save", file, "--force"] => {
            return save(file, words.len() > 2);
        }
        ["save"] => return output::print_replay(&ask("save")?).map(|()| ExitStatus::Passed),
        ["run", span] if std::io::stderr().is_terminal() => Answer::Text(run_with_progress(span)?),
        // A command in one word is a whole line already.
        ["docker", _, _, ..] | ["on", _, "docker", _, _, ..] => control(&docker_line(&words)?)?,
        [first, _, ..] if !daemon::CONTROL_WORDS.contains(&first) => {
            let line = words.iter().map(|word| quote(word)).collect::<Vec<_>>().join(" ");
            progress::during("waiting for the cluster", || control(&line))?
        }
        ["-"] => control(&standard_input()?)?,
        _ => progress::during("waiting for the cluster", || control(&words.join(" ")))?,
    };
    match answer {
        Answer::Text(text) => print_answer(&text).map(|()| ExitStatus::Passed),
        Answer::Shell(result) => print_shell(&result),
    }
}

/// The body of a response.
enum Answer {
    Text(String),
    /// The result of lines of the lab shell.
    Shell(Value),
}

fn print_shell(result: &Value) -> Result<ExitStatus, CliError> {
    for piece in result["output"].as_array().into_iter().flatten() {
        print_answer(piece["stdout"].as_str().unwrap_or_default())?;
        if let Some(text) = piece["stderr"].as_str() {
            let mut aside = reports::Text::new();
            aside.plain(text);
            output::print_aside(&aside);
        }
    }
    if result["mistake"] == true {
        return Err(CliError::refused(
            "the lab shell has not understood a line",
            "`swarm-sim ctl sh -c help` lists its commands",
        ));
    }
    Ok(if result["exit"] == 0 { ExitStatus::Passed } else { ExitStatus::Failed })
}

/// Prints what the user has asked the served cluster for, even if it repeats a secret of the command line.
fn print_answer(text: &str) -> Result<(), CliError> {
    crate::secrets::allow(text);
    output::print_plain(text)
}

fn save(file: &str, is_forced: bool) -> Result<ExitStatus, CliError> {
    let output = Output::work(Path::new(file)).forced(is_forced);
    check_output_file(&output, "")?;
    let text = ask("save")?;
    write(output, &text)?;
    output::print_remark(&match SCENARIO_FILE.check(text.len() as u64) {
        Ok(_) => format!("`swarm-sim run {}` repeats this session", output::quoted(file)),
        Err(exceeded) => format!("the session is saved, but `swarm-sim run` will refuse it: {exceeded}"),
    });
    Ok(ExitStatus::Passed)
}

/// A docker command as a line in which each word stays one. If a word is `-`, the standard input follows the line.
fn docker_line(words: &[&str]) -> Result<String, CliError> {
    if words.iter().any(|word| word.contains('\n')) {
        return Err(CliError::refused(
            "an argument has a line break",
            "run this command with `docker` itself",
        ));
    }
    // A word may come with the quotes that it needs in the line.
    let is_quoted = |word: &str| {
        ['"', '\''].iter().any(|mark| word.len() > 1 && word.starts_with(*mark) && word.ends_with(*mark))
    };
    let quoted = words.iter().map(|word| if is_quoted(word) { (*word).to_owned() } else { quote(word) });
    let line = quoted.collect::<Vec<_>>().join(" ");
    if !words.iter().any(|word| *word == "-" || word.starts_with('-') && word.ends_with("=-")) {
        return Ok(line);
    }
    Ok(format!("{line}\n{}", standard_input()?))
}

fn standard_input() -> Result<String, CliError> {
    let unreadable = |problem: String| {
        CliError::refused(
            format!("cannot read the standard input: {problem}"),
            "pass text of at most 4 MiB; `docker` itself can send other data",
        )
    };
    let input = API_REQUEST.read(std::io::stdin()).map_err(|error| unreadable(error.to_string()))?;
    String::from_utf8(input).map_err(|error| unreadable(error.to_string()))
}

fn run_with_progress(text: &str) -> Result<String, CliError> {
    let line = format!("run {text}");
    let time = || request("GET /simulator/time", "", "").ok()?.0.parse::<u64>().ok();
    // The cluster says what is wrong with the span.
    let Some((span, start)) = units::duration(text).ok().zip(time()) else { return ask(&line) };
    let mut bar = RunBar::new(SimTime::ZERO + span);
    let (is_running, has_ended) = mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            while has_ended.recv_timeout(PROGRESS_INTERVAL) == Err(RecvTimeoutError::Timeout)
                && let Some(now) = time()
            {
                bar.reached(SimTime::from_nanos(now.saturating_sub(start)));
            }
        });
        let answer = ask(&line);
        drop(is_running);
        answer
    })
}

/// Sends a line to the cluster of `DOCKER_HOST`, and returns its output.
fn ask(line: &str) -> Result<String, CliError> {
    request("POST /simulator", "", line).map(|(body, _)| body)
}

/// Sends a control command or a line of the lab shell to the cluster of `DOCKER_HOST`.
fn control(line: &str) -> Result<Answer, CliError> {
    let route = format!("POST /simulator?lang={}", language::chosen(None).code());
    let (body, is_json) = request(&route, "Accept: application/json\r\n", line)?;
    Ok(serde_json::from_str(&body).ok().filter(|_| is_json).map_or(Answer::Text(body), Answer::Shell))
}

/// Sends a method and a path with headers and a body. Returns the body of the response, and whether it is JSON.
fn request(route: &str, headers: &str, body: &str) -> Result<(String, bool), CliError> {
    let host = std::env::var("DOCKER_HOST").unwrap_or_default();
    // As for docker, a TCP address can end in a path, which is the token of `serve`.
    let base_path = host.strip_prefix("tcp://").and_then(|tcp| tcp.find('/').map(|slash| &tcp[slash..]));
    let address = host.strip_suffix(base_path.unwrap_or_default()).unwrap_or(&host);
    let route = route.replacen(' ', &format!(" {}", base_path.unwrap_or_default().trim_end_matches('/')), 1);

    let length = body.len();
    let request = format!(
        "{route} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n{headers}Content-Length: {length}\r\n\r\n{body}"
    );
    let answer = send(address, &request)?;
    let (head, body) = answer.split_once("\r\n\r\n").unwrap_or((&answer, ""));
    match head.split(' ').nth(1) {
        Some("200") => {
            Ok((body.to_owned(), head.lines().any(|line| line == "content-type: application/json")))
        }
        Some("500") => Err(CliError::Bug { help: format!("the served cluster reports: {body}") }),
        Some("400" | "403" | "413") => {
            let (problem, help) = body.split_once('\n').unwrap_or((body, ""));
            Err(CliError::refused(problem, help))
        }
        _ => Err(CliError::refused(format!("{address} is not a simulated cluster"), NO_HOST)),
    }
}

/// Sends an HTTP request to a value of `DOCKER_HOST`, and returns the whole response.
fn send(address: &str, request: &str) -> Result<String, CliError> {
    let failure = |error: std::io::Error| {
        CliError::refused(format!("no simulated cluster answers at {address}: {error}"), NO_HOST)
    };
    if let Some(socket) = address.strip_prefix("unix://") {
        return connect(socket, request).map_err(failure);
    }
    let Some(tcp) = address.strip_prefix("tcp://") else {
        return Err(CliError::refused("DOCKER_HOST does not name a simulated cluster", NO_HOST));
    };
    let stream = TcpStream::connect(tcp).map_err(failure)?;
    if std::env::var_os("DOCKER_TLS_VERIFY").is_none_or(|value| value.is_empty()) {
        return exchange(stream, request).map_err(failure);
    }
    let host = tcp.rsplit_once(':').map_or(tcp, |(host, _)| host).trim_matches(['[', ']']).to_owned();
    let name = ServerName::try_from(host).map_err(|error| failure(std::io::Error::other(error)))?;
    let client = ClientConnection::new(tls::client()?, name);
    let client = client.map_err(|error| failure(std::io::Error::other(error)))?;
    exchange(StreamOwned::new(client, stream), request).map_err(failure)
}

#[cfg(unix)]
fn connect(socket: &str, request: &str) -> std::io::Result<String> {
    std::os::unix::net::UnixStream::connect(socket).and_then(|stream| exchange(stream, request))
}

#[cfg(not(unix))]
fn connect(_socket: &str, _request: &str) -> std::io::Result<String> {
    Err(std::io::ErrorKind::Unsupported.into())
}

fn exchange(mut stream: impl Read + Write, request: &str) -> std::io::Result<String> {
    stream.write_all(request.as_bytes())?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer)
}
