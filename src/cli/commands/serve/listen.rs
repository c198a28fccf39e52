//! The addresses of the hosts: a socket for each, and a port for the first one and the page.
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use sim_core::model::HostId;
use tokio::net::TcpListener;
use tokio::sync::Semaphore;

use super::connections::{CONNECTIONS_MAX, serve};
use super::origin::Reach;
use super::routes::router;
use super::{Served, tls};
use crate::arguments::ServeArguments;
use crate::failure::CliError;
use crate::output;

/// Serves all hosts until it is interrupted.
pub(super) async fn until_interrupted(
    served: &Arc<Served>,
    arguments: &ServeArguments,
) -> Result<(), CliError> {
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
    tokio::spawn(serve(listener, router(served, first, reach), Arc::clone(&permits), tls));
    let folder = sockets(served, &hosts, arguments, &permits)?;
    let docker_host = match &folder {
        Some(folder) => format!("unix://{}", folder.path.join(format!("{}.sock", hosts[0].1)).display()),
        None => format!("tcp://{page}"),
    };
    output::print_plain(&format!("export DOCKER_HOST={docker_host}\n"))?;
    output::print_remark(&format!(
        "Paste this line into another terminal, and use docker there. To watch: {scheme}://{page}/simulator/"
    ));
    if let Some(folder) = &folder {
        let all = folder.path.display();
        output::print_remark(&format!(
            "Each of the {} hosts has a socket in {all}. Ctrl-C stops.",
            hosts.len()
        ));
    }
    interrupted().await.map_err(|error| CliError::refused(format!("cannot wait: {error}"), ""))
}

/// Waits for Ctrl-C, or for `kill`.
async fn interrupted() -> std::io::Result<()> {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        let mut ended = signal(SignalKind::terminate())?;
        tokio::select! {
            _ = ended.recv() => Ok(()),
            pressed = tokio::signal::ctrl_c() => pressed,
        }
    }
    #[cfg(not(unix))]
    tokio::signal::ctrl_c().await
}

/// A folder with sockets, which is removed at the end.
struct Folder {
    path: PathBuf,
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.path);
    }
}

#[cfg(unix)]
fn sockets(
    served: &Arc<Served>,
    hosts: &[(HostId, String)],
    arguments: &ServeArguments,
    permits: &Arc<Semaphore>,
) -> Result<Option<Folder>, CliError> {
    use std::fs::{self, DirBuilder, Permissions};
    use std::os::unix::fs::{DirBuilderExt, PermissionsExt};

    let own = || std::env::temp_dir().join(format!("swarm-sim-{}", std::process::id()));
    let path = arguments.sockets.clone().unwrap_or_else(own);
    let failure = |path: &Path| {
        let path = path.to_owned();
        move |error| CliError::file(&path, "make", error)
    };
    // Clients may start elsewhere.
    let path = std::path::absolute(&path).unwrap_or(path);
    if path.exists() {
        let problem = format!("{} exists already", path.display());
        return Err(CliError::refused(problem, "choose a new folder for the sockets, or remove this one"));
    }
    DirBuilder::new().mode(0o700).create(&path).map_err(failure(&path))?;
    let folder = Folder { path };
    for (id, name) in hosts {
        let socket = folder.path.join(format!("{name}.sock"));
        let listener = tokio::net::UnixListener::bind(&socket).map_err(failure(&socket))?;
        fs::set_permissions(&socket, Permissions::from_mode(0o600)).map_err(failure(&socket))?;
        tokio::spawn(serve(listener, router(served, *id, Reach::User), Arc::clone(permits), None));
    }
    Ok(Some(folder))
}

#[cfg(not(unix))]
fn sockets(
    _served: &Arc<Served>,
    _hosts: &[(HostId, String)],
    _arguments: &ServeArguments,
    _permits: &Arc<Semaphore>,
) -> Result<Option<Folder>, CliError> {
    Ok(None)
}
