//! Keeps the command of a controller away from real engines. A client that ignores `DOCKER_HOST` would act on one in every tick.
use std::io::{IsTerminal, stderr, stdin};
use std::os::unix::fs::FileTypeExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::failure::CliError;
use crate::{children, output};

/// With this set to 1, the user accepts that a controller can reach a real engine.
const CONSENT_VARIABLE: &str = "SWARM_SIM_ALLOW_REAL_ENGINE";
/// Where clients look for an engine by themselves: Docker, rootless Docker, Podman, Docker Desktop, Colima, Rancher Desktop, OrbStack.
const USUAL_SOCKETS: [(Option<&str>, &str); 11] = [
    (None, "/var/run/docker.sock"),
    (None, "/run/docker.sock"),
    (None, "/run/podman/podman.sock"),
    (Some("XDG_RUNTIME_DIR"), "docker.sock"),
    (Some("XDG_RUNTIME_DIR"), "podman/podman.sock"),
    (Some("HOME"), ".docker/run/docker.sock"),
    (Some("HOME"), ".docker/desktop/docker.sock"),
    (Some("HOME"), ".colima/docker.sock"),
    (Some("HOME"), ".colima/default/docker.sock"),
    (Some("HOME"), ".rd/docker.sock"),
    (Some("HOME"), ".orbstack/run/docker.sock"),
];

/// How the command of a controller is started.
#[derive(Clone, Copy)]
pub(super) struct Isolation {
    /// True if the usual paths lead to the simulated engine.
    pub(super) has_namespace: bool,
    /// Makes `sh` for a tick, from the socket of that engine.
    pub(super) shell: fn(&Path) -> Command,
}

impl Isolation {
    /// A namespace if the system allows one. Otherwise, a real engine needs the user's consent.
    pub(super) fn choose() -> Result<Self, CliError> {
        #[cfg(target_os = "linux")]
        if linux::allows_namespace() {
            return Ok(Isolation { has_namespace: true, shell: linux::shell });
        }
        if let Some(socket) = real_sockets().first() {
            get_consent(socket)?;
        }
        Ok(Isolation { has_namespace: false, shell: |_| children::shell() })
    }
}

/// Those of the usual sockets that exist, and that of the user's `DOCKER_HOST`. None is ever opened.
fn real_sockets() -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for (variable, path) in USUAL_SOCKETS {
        match variable {
            None => paths.push(PathBuf::from(path)),
            Some(variable) => {
                paths.extend(std::env::var_os(variable).map(|folder| Path::new(&folder).join(path)))
            }
        }
    }
    paths.push(format!("/run/user/{}/docker.sock", nix::unistd::geteuid()).into());
    let host = std::env::var("DOCKER_HOST").unwrap_or_default();
    paths.extend(host.strip_prefix("unix://").map(PathBuf::from));

    paths.retain(|path| path.metadata().is_ok_and(|data| data.file_type().is_socket()));
    paths
}

fn get_consent(socket: &Path) -> Result<(), CliError> {
    if std::env::var_os(CONSENT_VARIABLE).is_some_and(|value| value == "1") {
        return Ok(());
    }
    let risk = format!(
        "a controller that ignores DOCKER_HOST would act on the real engine at {}, and this system allows no mount \
         namespace to hide that",
        socket.display()
    );

    if stdin().is_terminal() && stderr().is_terminal() {
        output::print_remark(&format!("warning: {risk}.\nRun the controller anyway? [y/N]"));
        let mut answer = String::new();
        if stdin().read_line(&mut answer).is_ok()
            && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes")
        {
            return Ok(());
        }
    }
    let help = format!(
        "if it uses DOCKER_HOST or the engine does not matter, accept the risk with {CONSENT_VARIABLE}=1"
    );
    Err(CliError::refused(risk, help))
}

#[cfg(target_os = "linux")]
mod linux {
    use std::path::Path;
    use std::process::{Command, Stdio};

    use crate::children::namespace::Redirection;
    use crate::children::supervisor;

    /// Tries it, because kernels, containers and security modules each have their own way to forbid it.
    pub(super) fn allows_namespace() -> bool {
        let redirection = Redirection { socket: "/dev/null".into(), covered: super::real_sockets() };
        supervisor::shell(Some(&redirection)).is_some_and(|mut probe| {
            probe.args(["-c", "true"]).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
            probe.status().is_ok_and(|status| status.success())
        })
    }

    pub(super) fn shell(socket: &Path) -> Command {
        let redirection = Redirection { socket: socket.to_owned(), covered: super::real_sockets() };
        supervisor::shell(Some(&redirection)).expect("the probe has had a supervisor")
    }
}
