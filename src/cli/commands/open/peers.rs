//! Keeps the other users of a machine away from the page, which has the scenario with its secrets and can read files.
//!
//! The address has no token, so that it can be bookmarked and shared. Linux tells who owns the other end of a connection instead.
use std::net::SocketAddr;

use axum::serve::Listener;
use tokio::net::{TcpListener, TcpStream};

/// A port that hangs up on other users, unless it is open to all.
pub(super) struct OwnPort {
    pub(super) listener: TcpListener,
    pub(super) is_open_to_all: bool,
}

impl Listener for OwnPort {
    type Io = TcpStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (TcpStream, SocketAddr) {
        loop {
            let (connection, peer) = Listener::accept(&mut self.listener).await;
            let is_foreign =
                || connection.local_addr().is_ok_and(|own| is_of_other_user(peer.port(), own.port()));
            if self.is_open_to_all || !is_foreign() {
                return (connection, peer);
            }
        }
    }

    fn local_addr(&self) -> std::io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Root can read the files anyway, and forwards the ports of containers and virtual machines.
#[cfg(target_os = "linux")]
fn is_of_other_user(peer_port: u16, own_port: u16) -> bool {
    let own_user = nix::unistd::geteuid().as_raw();
    let owner = ["/proc/net/tcp", "/proc/net/tcp6"]
        .into_iter()
        .find_map(|path| owner_in(&std::fs::read_to_string(path).ok()?, peer_port, own_port));
    owner.is_some_and(|owner| owner != own_user && owner != 0)
}

#[cfg(not(target_os = "linux"))]
fn is_of_other_user(_peer_port: u16, _own_port: u16) -> bool {
    false
}

/// The user of the connection between two ports in the kernel's table of sockets.
#[cfg(target_os = "linux")]
fn owner_in(table: &str, from_port: u16, to_port: u16) -> Option<u32> {
    const TIME_WAIT: &str = "06";
    let [from, to] = [from_port, to_port].map(|port| format!(":{port:04X}"));
    table.lines().find_map(|line| match line.split_whitespace().collect::<Vec<_>>()[..] {
        [_, local, remote, state, _, _, _, user, ..]
            if local.ends_with(&from) && remote.ends_with(&to) && state != TIME_WAIT =>
        {
            user.parse().ok()
        }
        _ => None,
    })
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn the_kernel_names_the_owner_of_a_connection() -> std::io::Result<()> {
        let listener = std::net::TcpListener::bind("127.0.0.1:0")?;
        let client = std::net::TcpStream::connect(listener.local_addr()?)?;
        let (from, to) = (client.local_addr()?.port(), listener.local_addr()?.port());
        let table = std::fs::read_to_string("/proc/net/tcp")?;
        assert_eq!(owner_in(&table, from, to), Some(nix::unistd::geteuid().as_raw()));
        assert_eq!(owner_in(&table, from, from), None);
        Ok(())
    }
}
