//! The user's docker client, and the only commands that it is given.
use std::process::{Child, Command, Output, Stdio};
use std::time::Duration;
use std::{fmt, io};

use dumps::unread::Unread;
use scenarios::limits;

use super::failure::Failure;
use crate::arguments::EngineArguments;
use crate::children;

/// How much of docker's standard error is kept.
const ERROR_BYTES_MAX: u64 = 4096;
/// How long one request may take. The engine itself waits up to 20 s for the managers (`swarmRequestTimeout`).
pub(super) const TIMEOUT: Duration = Duration::from_secs(30);

/// A command of docker. None of them changes anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Read {
    Endpoint,
    Info,
    ListServices,
    Services,
    ListTasks,
    Tasks,
    ListNodes,
    Nodes,
    ListNetworks,
    Networks,
    ListConfigs,
    Configs,
    ListSecrets,
    Secrets,
}

impl Read {
    /// The arguments of the docker command, without IDs.
    fn words(self) -> &'static [&'static str] {
        match self {
            Read::Endpoint => &["context", "inspect", "--format", "{{.Endpoints.docker.Host}}"],
            Read::Info => &["info", "--format", "{{json .}}"],
            Read::ListServices => &["service", "ls", "-q"],
            Read::Services => &["service", "inspect"],
            Read::ListTasks => &["service", "ps", "-q", "--no-trunc"],
            Read::Tasks => &["inspect", "--type", "task"],
            Read::ListNodes => &["node", "ls", "-q"],
            Read::Nodes => &["node", "inspect"],
            Read::ListNetworks => &["network", "ls", "-q", "--no-trunc", "--filter", "scope=swarm"],
            Read::Networks => &["network", "inspect"],
            Read::ListConfigs => &["config", "ls", "-q"],
            Read::Configs => &["config", "inspect"],
            Read::ListSecrets => &["secret", "ls", "-q"],
            Read::Secrets => &["secret", "inspect"],
        }
    }
}

impl fmt::Display for Read {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.words().iter().take_while(|word| !word.starts_with('-'));
        write!(f, "docker {}", name.copied().collect::<Vec<_>>().join(" "))
    }
}

/// The `docker` on the PATH. It inherits the environment, so `DOCKER_HOST` and the like apply.
pub(super) struct Docker {
    /// The flags that choose its engine.
    flags: Vec<String>,
}

/// What a command has printed.
pub(super) struct Answer {
    pub(super) read: Read,
    pub(super) has_succeeded: bool,
    pub(super) stdout: Vec<u8>,
    stderr: String,
}

impl Docker {
    pub(super) fn new(arguments: &EngineArguments) -> Self {
        let flags = [("context", &arguments.context), ("host", &arguments.host)].into_iter();
        let flags = flags.filter_map(|(name, value)| Some(format!("--{name}={}", value.as_ref()?)));
        Docker { flags: flags.collect() }
    }

    /// Starts `docker system dial-stdio`, whose standard input and output are a connection to the engine.
    pub(super) fn dial(&self) -> io::Result<Child> {
        let mut command = Command::new("docker");
        command.args(&self.flags).args(["system", "dial-stdio"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()
    }

    /// The scheme of the engine's address, such as `ssh`. Docker knows it without a connection.
    pub(super) fn scheme(&self) -> Option<String> {
        let address = String::from_utf8(self.run(Read::Endpoint, &[]).ok()?.stdout).ok()?;
        Some(address.split_once("://")?.0.to_owned())
    }

    /// Runs a command to its end, without a shell.
    pub(super) fn run(&self, read: Read, ids: &[String]) -> Result<Answer, Failure> {
        // Listings make several requests, and `inspect` makes one for each ID.
        self.run_within(TIMEOUT * 2 + Duration::from_secs(ids.len() as u64), read, ids)
    }

    pub(super) fn run_within(
        &self,
        timeout: Duration,
        read: Read,
        ids: &[String],
    ) -> Result<Answer, Failure> {
        let mut command = Command::new("docker");
        command.args(&self.flags).args(read.words()).args(ids);
        let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
        let child = child.map_err(|error| {
            let help = "install the docker client and put it on the PATH, or make the dump on a manager";
            Failure { help, ..Failure::new(Unread::Invalid, &format!("cannot start `docker`: {error}")) }
        })?;
        let unreadable = |error: io::Error| {
            if error.kind() == io::ErrorKind::TimedOut {
                return Failure::from(Unread::Timeout);
            }
            Failure::new(Unread::Failed, &format!("cannot read the output of `{read}`: {error}"))
        };
        let Output { status, stdout, stderr } =
            children::output_within(timeout, child, &limits::DUMP_FILES, ERROR_BYTES_MAX)
                .map_err(unreadable)?;
        let stderr = String::from_utf8_lossy(&stderr).into_owned();
        Ok(Answer { read, has_succeeded: status.success(), stdout, stderr })
    }
}

impl Answer {
    /// The IDs that a listing has printed.
    pub(super) fn ids(&self) -> Result<Vec<String>, Failure> {
        if !self.has_succeeded {
            return Err(self.failure());
        }
        let text = String::from_utf8_lossy(&self.stdout);
        let ids: Vec<String> = text.lines().filter(|line| !line.is_empty()).map(str::to_owned).collect();
        // They become arguments, so none may look like a flag.
        if ids.iter().all(|id| id.bytes().all(|byte| byte.is_ascii_alphanumeric())) {
            return Ok(ids);
        }
        let help = "if `docker` is a script, let it print its own messages to standard error";
        Err(Failure::new(Unread::Invalid, &format!("`{}` has printed more than IDs; {help}", self.read)))
    }

    /// The error for a command that has not printed what was asked for. Its standard output may have secrets.
    pub(super) fn failure(&self) -> Failure {
        self.failure_with(&self.stderr)
    }

    pub(super) fn failure_with(&self, reason: &str) -> Failure {
        match reason.trim() {
            "" => {
                Failure::new(Unread::Invalid, &format!("`{}` has not printed what docker prints", self.read))
            }
            reason => Failure::new(Unread::Failed, &format!("`{}` failed: {reason}", self.read)),
        }
    }
}
