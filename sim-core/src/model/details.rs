//! The result of a docker command as values: its errors, the objects that it changed, and the log lines that it read.
//!
//! [`Fact::Answer`](super::Fact::Answer) has the same as printed text, and is hashed. These values are not hashed, so they
//! can grow. Programs should branch on them, never on the text.
use std::fmt;
use std::sync::Arc;

use super::{CommandId, ConstraintError, FileKind, HostId, NodeId, ServiceId, TaskId};
use crate::kernel::{Digest, SimTime, SortedMap, StateDigest};

/// The result of a finished docker command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct CommandDetails {
    /// The errors, in the order in which they were printed. Empty if and only if the exit code is 0, unless that is the code
    /// of a program that `docker run` has waited for.
    pub errors: Vec<DockerError>,
    /// The writes that succeeded, in order. For `docker stack deploy`, these are the steps of the deployment.
    pub changes: Vec<ObjectChange>,
    /// The lines of `docker logs` or `docker service logs`, in the order in which they were printed.
    pub logs: Vec<LogRecord>,
    /// The names of the volumes that `docker volume` has created or removed, or found as it should leave them.
    pub volumes: Vec<String>,
    /// The id of the standalone container or the bridge network that was created or started.
    #[doc(hidden)]
    pub created: Option<String>,
    /// What a reader has to know about the output of programs. Standard error ends with the same as text.
    #[doc(hidden)]
    pub remarks: Vec<LogRemark>,
}

/// A limit of the simulated output of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogRemark {
    /// Only so many lines of each container are shown.
    Cut(usize),
    /// The command in a container of this image has finished, but the container runs on.
    Lingers(String),
    /// The command has come to this, which is not simulated.
    Stuck(String),
    /// Nothing is known about what this image prints.
    Unknown(String),
    /// The script takes too many steps.
    TooLong,
    /// `--follow` does not wait for later lines.
    Followed,
    /// `docker run` does not wait for a program that goes on.
    Detached,
}

impl fmt::Display for LogRemark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("swarm-sim: ")?;
        match self {
            LogRemark::Cut(most) => write!(f, "only the last {most} lines of each container are shown"),
            LogRemark::Lingers(image) => write!(
                f,
                "the command has finished, but its container runs on; `exit` for {image} under `images` can end it"
            ),
            LogRemark::Stuck(what) => write!(f, "later lines are not known: {what} is not simulated"),
            LogRemark::Unknown(image) => {
                write!(f, "nothing is known about what {image} prints; `logs` under `images` can say it")
            }
            LogRemark::TooLong => f.write_str("later lines are not known: the script takes too many steps"),
            LogRemark::Followed => f.write_str("`--follow` ends here"),
            LogRemark::Detached => f.write_str("the container runs on, as after `run --detach`"),
        }
    }
}

/// The details of the finished commands of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct DetailsByCommand(SortedMap<CommandId, Arc<CommandDetails>>);

impl DetailsByCommand {
    /// Stores the details of a command, unless they are empty, as they are for most reads.
    pub(crate) fn insert(&mut self, command: CommandId, details: CommandDetails) {
        if details != CommandDetails::default() {
            self.0.insert(command, Arc::new(details));
        }
    }

    pub(crate) fn insert_even_if_empty(&mut self, command: CommandId, details: CommandDetails) {
        self.0.insert(command, Arc::new(details));
    }

    pub(crate) fn stored(&self, command: CommandId) -> Option<&CommandDetails> {
        self.0.get(&command).map(Arc::as_ref)
    }

    pub(crate) fn get(&self, command: CommandId) -> &CommandDetails {
        static EMPTY: CommandDetails = CommandDetails {
            errors: Vec::new(),
            changes: Vec::new(),
            logs: Vec::new(),
            volumes: Vec::new(),
            created: None,
            remarks: Vec::new(),
        };
        self.0.get(&command).map_or(&EMPTY, Arc::as_ref)
    }
}

/// An error of a docker command.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DockerError {
    /// Its class, which determines the HTTP status.
    pub kind: ErrorKind,
    /// The exact reason, for errors that programs tell apart.
    pub reason: Option<ErrorReason>,
    /// The write that was refused, if there was one.
    pub attempt: Option<ObjectChange>,
    /// What is wrong, without any prefix: `service web already exists`.
    pub description: String,
    /// The message in a response of the Engine API: `rpc error: code = AlreadyExists desc = service web already exists`.
    pub api_message: String,
    /// What the client prints: `Error response from daemon: rpc error: ...`.
    pub printed: String,
    /// What the request has run into, if the state of the swarm does not allow it.
    #[doc(hidden)]
    pub precondition: Option<Precondition>,
}

impl DockerError {
    /// An error that the client detects itself, so that its message has no prefix.
    pub(crate) fn of_client(kind: ErrorKind, message: impl Into<String>) -> Self {
        let printed: String = message.into();
        let (description, api_message) = (printed.clone(), printed.clone());
        DockerError {
            kind,
            reason: None,
            attempt: None,
            description,
            api_message,
            printed,
            precondition: None,
        }
    }

    /// The client's error about an object that does not exist.
    pub(crate) fn missing(kind: ObjectKind, name: &str, message: String) -> Self {
        let reason = Some(ErrorReason::Missing { kind, name: name.to_owned() });
        DockerError { reason, ..DockerError::of_client(ErrorKind::NotFound, message) }
    }

    /// Prefixes the printed error, which becomes `CONTEXT: ERROR`.
    pub(crate) fn with_context(self, context: impl fmt::Display) -> Self {
        DockerError { printed: format!("{context}: {}", self.printed), ..self }
    }
}

/// State hashes cover only the printed text.
impl StateDigest for DockerError {
    fn digest(&self, digest: &mut Digest) {
        self.printed.digest(digest);
    }
}

/// The class of an error, as in Docker's package `errdefs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorKind {
    /// An object does not exist.
    NotFound,
    /// A name is in use, or a container is in the wrong state.
    Conflict,
    /// The request is malformed or ambiguous, or a precondition does not hold.
    Invalid,
    /// The operation is not permitted.
    Forbidden,
    /// Docker does not support the operation.
    Unimplemented,
    /// The engine is down or locked, or its node does not have the role that the request needs.
    Unavailable,
    /// No answer came in time. The request may still take effect.
    TimedOut,
    /// Any other error, including those to which SwarmKit gives no code.
    Other,
}

impl ErrorKind {
    /// The status with which the Engine API reports such an error.
    #[must_use]
    pub fn http_status(self) -> u16 {
        match self {
            ErrorKind::Invalid => 400,
            ErrorKind::Forbidden => 403,
            ErrorKind::NotFound => 404,
            ErrorKind::Conflict => 409,
            ErrorKind::TimedOut | ErrorKind::Other => 500,
            ErrorKind::Unimplemented => 501,
            ErrorKind::Unavailable => 503,
        }
    }
}

/// The exact reason for an error.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorReason {
    /// The command refers to an object of the swarm that does not exist.
    Missing {
        /// The kind of the object.
        kind: ObjectKind,
        /// Its name or id, as the command has it.
        name: String,
    },
    /// A placement constraint does not parse.
    Constraint(ConstraintError),
    /// `docker swarm join` timed out. The attempt continues in the background.
    JoinTimeout,
    /// Some logs of a service are missing, because their nodes are down or their tasks have no node.
    LogsIncomplete,
    /// The engine that was asked has no volume with this name.
    VolumeMissing {
        /// The name.
        name: String,
        /// The other hosts that had a volume of this name. Only `docker volume rm` fills this in.
        elsewhere: Vec<HostId>,
    },
    /// A volume cannot be removed, because containers mount it.
    VolumeInUse {
        /// Its name.
        name: String,
        /// The tasks whose containers use the volume.
        tasks: Vec<TaskId>,
    },
}

/// What a request has run into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Precondition {
    /// An object of this kind has the name already.
    NameTaken(ObjectKind),
    /// A service uses the object that is to be removed.
    InUse,
    /// Tasks that are still stopping use the network that is to be removed.
    InUseByTask,
    /// Another service has published the port.
    PortTaken,
    /// A port needs the routing mesh, which has no network.
    NoIngress,
    /// A service cannot be attached to the ingress network.
    AttachedToIngress,
    /// A standalone container can only join an attachable network.
    NotAttachable,
    /// The object has changed since the client read it.
    OutdatedVersion,
    /// The mode of a service cannot change.
    FixedMode,
    /// The managers that would remain are none, or no majority.
    TooFewManagers,
    /// The node to be removed is still a manager.
    StillManager,
    /// The node to be removed is not down.
    NodeNotDown,
}

/// The kind of an object of the swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ObjectKind {
    /// A service.
    Service,
    /// A node.
    Node,
    /// A network.
    Network,
    /// A secret or config.
    File(FileKind),
}

/// Docker's word: `service`, `secret`.
impl fmt::Display for ObjectKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ObjectKind::Service => "service",
            ObjectKind::Node => "node",
            ObjectKind::Network => "network",
            ObjectKind::File(kind) => kind.name(),
        })
    }
}

/// A write to one object of the swarm.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ObjectChange {
    /// What is done to the object.
    pub action: Action,
    /// The kind of the object.
    pub kind: ObjectKind,
    /// Its name or id, as the command has it.
    pub name: String,
    /// The id of an object that was created.
    pub id: Option<String>,
}

/// `create service shop_web`
impl fmt::Display for ObjectChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let verb = match self.action {
            Action::Create => "create",
            Action::Update => "update",
            Action::Remove => "remove",
        };
        write!(f, "{verb} {} {}", self.kind, self.name)
    }
}

/// What a write does to an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Action {
    /// Creates it.
    Create,
    /// Writes a spec, which may equal the old one.
    Update,
    /// Removes it.
    Remove,
}

/// One line that a container has printed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LogRecord {
    /// When it was printed.
    pub time: SimTime,
    /// The task of the container.
    pub task: TaskId,
    /// The service of the task.
    pub service: Option<ServiceId>,
    /// The node of the task.
    pub node: Option<NodeId>,
    /// Where it was printed.
    pub stream: LogStream,
    /// The line without its line break.
    pub text: String,
}

/// The stream of a log line. Simulated programs only write to standard output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LogStream {
    /// Standard output.
    Stdout,
}
