//! `swarm-sim ctl`: controls the time and the faults of a served cluster.
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;

use scenarios::shell::quote_for_terminal;
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::{ClientConnection, StreamOwned};

use super::serve::tls;
use crate::arguments::ControlArguments;
use crate::failure::CliError;
use crate::files::{check_trace, write};
use crate::{ExitStatus, output};

const NO_HOST: &str = "paste the line that `swarm-sim serve` has printed: export DOCKER_HOST=...";

pub(crate) fn run(arguments: &ControlArguments) -> Result<ExitStatus, CliError> {
    let words: Vec<&str> = arguments.words.iter().map(String::as_str).collect();
    if let ["save", file] | ["save", "--force", file] | ["save", file, "--force"] = words[..] {
        let path = Path::new(file);
        check_trace(path, "", words.len() > 2)?;
        write(path, &ask("save")?)?;
        output::print_remark(&format!("`swarm-sim run {}` repeats this session", quote_for_terminal(file)));
        return Ok(ExitStatus::Passed);
    }
    output::print_plain(&ask(&words.join(" "))?)?;
    Ok(ExitStatus::Passed)
}

/// Sends a line to the cluster of `DOCKER_HOST`, and returns its output.
fn ask(line: &str) -> Result<String, CliError> {
    let address = std::env::var("DOCKER_HOST").unwrap_or_default();
    let failure = |error: std::io::Error| {
        CliError::refused(format!("no simulated cluster answers at {address}: {error}"), NO_HOST)
    };
    let answer = if let Some(tcp) = address.strip_prefix("tcp://") {
        let stream = TcpStream::connect(tcp).map_err(failure)?;
        if std::env::var_os("DOCKER_TLS_VERIFY").is_some_and(|value| !value.is_empty()) {
            let host = tcp.rsplit_once(':').map_or(tcp, |(host, _)| host).trim_matches(['[', ']']).to_owned();
            let name = ServerName::try_from(host).map_err(|error| failure(std::io::Error::other(error)))?;
            let client = ClientConnection::new(tls::client()?, name);
            let client = client.map_err(|error| failure(std::io::Error::other(error)))?;
            exchange(StreamOwned::new(client, stream), line).map_err(failure)?
        } else {
            exchange(stream, line).map_err(failure)?
        }
    } else if let Some(socket) = address.strip_prefix("unix://") {
        connect(socket, line).map_err(failure)?
    } else {
        return Err(CliError::refused("DOCKER_HOST does not name a simulated cluster", NO_HOST));
    };
    let (head, body) = answer.split_once("\r\n\r\n").unwrap_or((&answer, ""));
    match head.split(' ').nth(1) {
        Some("200") => Ok(body.to_owned()),
        Some("400" | "500") => {
            let (problem, help) = body.split_once('\n').unwrap_or((body, ""));
            Err(CliError::refused(problem, help))
        }
        _ => Err(CliError::refused(format!("{address} is not a simulated cluster"), NO_HOST)),
    }
}

#[cfg(unix)]
fn connect(socket: &str, line: &str) -> std::io::Result<String> {
    std::os::unix::net::UnixStream::connect(socket).and_then(|stream| exchange(stream, line))
}

#[cfg(not(unix))]
fn connect(_socket: &str, _line: &str) -> std::io::Result<String> {
    Err(std::io::ErrorKind::Unsupported.into())
}

fn exchange(mut stream: impl Read + Write, line: &str) -> std::io::Result<String> {
    let length = line.len();
    let head = "POST /simulator HTTP/1.1\r\nHost: localhost\r\nConnection: close";
    let request = format!("{head}\r\nContent-Length: {length}\r\n\r\n{line}");
    stream.write_all(request.as_bytes())?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer)
}
