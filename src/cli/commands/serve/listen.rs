//! The addresses of the hosts: a socket for each, and a port for the first one and the page. Every user of the machine can reach that
//! port, so it needs a token unless it was asked for.
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use scenarios::shell::quote_for_terminal;
use sim_core::model::HostId;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;

use super::connections::{CONNECTIONS_MAX, serve};
use super::origin::Reach;
use super::routes::router;
use super::{Served, tls};
use crate::arguments::ServeArguments;
use crate::failure::CliError;
use crate::files::Temporary;
use crate::{output, random, signals};

/// Serves all hosts until it is interrupted.
pub(super) async fn until_interrupted(
    served: &Arc<Served>,
    arguments: &ServeArguments,
) -> Result<(), CliError> {
    let stop_request = signals::stop_request();
    let hosts: Vec<(HostId, String)> =
        served.now().0.hosts().map(|(id, name)| (id, name.to_owned())).collect();
    let first = hosts.first().map_or(HostId(0), |(id, _)| *id);
    let wanted =
        arguments.address.unwrap_or_else(|| (Ipv4Addr::LOCALHOST, arguments.port.unwrap_or(0)).into());
    let tls = tls::acceptor(&arguments.tls)?;
    let reach = match &tls {
        Some(_) => Reach::Encrypted,
        None if wanted.ip().is_loopback() => Reach::Machine,
        None => Reach::Network,
    };
    let refused = |error: std::io::Error| {
        CliError::refused(format!("cannot listen on {wanted}: {error}"), "choose another port")
    };
    let listener = TcpListener::bind(wanted).await.map_err(refused)?;
    let mut page = listener.local_addr().map_err(refused)?;
    if page.ip().is_unspecified() {
        page.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    let scheme = if tls.is_some() { "https" } else { "http" };
    if !wanted.ip().is_loopback() && !arguments.tls.tlsverify {
        output::print_remark(&format!(
            "Everyone who can reach {wanted} can do anything to this cluster; --tlsverify only lets in clients with a certificate."
        ));
    }
    let permits = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let is_asked_for = arguments.address.is_some() || arguments.port.is_some() || arguments.tls.tlsverify;
    let token = if is_asked_for { None } else { Some(random::token()?) };
    let base = token.as_ref().map_or_else(|| page.to_string(), |token| format!("{page}/{token}"));
    tokio::spawn(serve(listener, router(served, first, reach, token), Arc::clone(&permits), tls));
    let sockets = listen_on_sockets(served, &hosts, arguments, &permits)?;
    let docker_host = match &sockets {
        Some(sockets) => format!("unix://{}", socket_path(sockets.folder.path(), &hosts[0].1).display()),
        None => format!("tcp://{base}"),
    };
    output::print_plain(&format!("export DOCKER_HOST={}\n", quote_for_terminal(&docker_host)))?;
    output::print_remark(&format!(
        "Paste this line into another terminal, and use docker there. To watch: {scheme}://{base}/simulator/"
    ));
    if let Some(sockets) = &sockets {
        let all = sockets.folder.path().display();
        output::print_remark(&format!(
            "Each of the {} hosts has a socket in {all}. Ctrl-C stops.",
            hosts.len()
        ));
    }
    stop_request.await;
    Ok(())
}

/// The sockets of all hosts. Dropping this removes them, and then their folder unless the user has put files into it.
struct Sockets {
    _files: Vec<Temporary>,
    folder: Temporary,
}

fn socket_path(folder: &Path, host: &str) -> PathBuf {
    folder.join(format!("{host}.sock"))
}

#[cfg(unix)]
fn listen_on_sockets(
    served: &Arc<Served>,
    hosts: &[(HostId, String)],
    arguments: &ServeArguments,
    permits: &Arc<Semaphore>,
) -> Result<Option<Sockets>, CliError> {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt;

    use crate::files::{Access, random_temporary_path};

    let path = arguments.sockets.clone().unwrap_or_else(random_temporary_path);
    let failure = |path: &Path| {
        let path = path.to_owned();
        move |error| CliError::file(&path, "make", error)
    };
    // Clients may start elsewhere.
    let path = std::path::absolute(&path).unwrap_or(path);
    if path.exists() {
        let problem = format!("{} exists already", path.display());
        return Err(CliError::refused(problem, "choose a new folder for the sockets, or move this one away"));
    }
    let folder = Temporary::folder(&path, Access::OwnerOnly).map_err(failure(&path))?;
    let mut files = Vec::new();
    for (id, name) in hosts {
        let socket = socket_path(&path, name);
        let (file, listener) = Temporary::socket(&socket).map_err(failure(&socket))?;
        files.push(file);
        fs::set_permissions(&socket, Permissions::from_mode(0o600)).map_err(failure(&socket))?;
        tokio::spawn(serve(listener, router(served, *id, Reach::User, None), Arc::clone(permits), None));
    }
    Ok(Some(Sockets { _files: files, folder }))
}

#[cfg(not(unix))]
fn listen_on_sockets(
    _served: &Arc<Served>,
    _hosts: &[(HostId, String)],
    _arguments: &ServeArguments,
    _permits: &Arc<Semaphore>,
) -> Result<Option<Sockets>, CliError> {
    Ok(None)
}
