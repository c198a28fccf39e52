//! The errors of secrets and configs, and of references to them.
use super::ApiError;
use crate::model::FileKind;
use crate::protocol::StatusCode;

/// Why a secret or config cannot be created, changed, removed or used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileError {
    /// No name.
    NameMissing,
    /// A name that is too long or has other characters.
    NameInvalid,
    /// No content, or too much.
    Size(FileKind),
    /// Another secret, or another config, has this name.
    Exists(FileKind, String),
    /// The content of an existing one cannot change.
    OnlyLabels,
    /// Services refer to it.
    InUse {
        /// Secret or config.
        kind: FileKind,
        /// Its name.
        name: String,
        /// The names of the services.
        services: Vec<String>,
    },
    /// A service refers to some that do not exist. The client looks them up by name.
    Unknown(FileKind, String),
    /// A service refers to some that were removed in the meantime.
    Gone(FileKind, Vec<String>),
    /// A command gives a container two files with one path.
    TargetTwice(FileKind, String),
    /// A spec gives a container two files with one path.
    SameTarget {
        /// Secret or config.
        kind: FileKind,
        /// The names of both.
        names: [String; 2],
        /// The path.
        target: String,
    },
}

impl FileError {
    /// The code of the leader's answer. None: the client detects the error itself.
    pub(super) fn code(&self) -> Option<StatusCode> {
        match self {
            FileError::Exists(..) => Some(StatusCode::AlreadyExists),
            FileError::NameMissing
            | FileError::NameInvalid
            | FileError::Size(_)
            | FileError::OnlyLabels
            | FileError::InUse { .. }
            | FileError::Gone(..)
            | FileError::SameTarget { .. } => Some(StatusCode::InvalidArgument),
            FileError::Unknown(..) | FileError::TargetTwice(..) => None,
        }
    }

    /// The text without a prefix.
    pub(super) fn text(&self) -> String {
        match self {
            FileError::NameMissing => "name must be provided".to_owned(),
            FileError::NameInvalid => {
                "invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character must be [a-zA-Z0-9]"
                    .to_owned()
            }
            FileError::Size(kind) => {
                let (name, limit) = (kind.name(), kind.size_limit());
                format!("{name} data must be larger than 0 and less than {limit} bytes")
            }
            FileError::Exists(kind, name) => format!("{} {name} already exists", kind.name()),
            FileError::OnlyLabels => "only updates to Labels are allowed".to_owned(),
            FileError::InUse { kind, name, services } => {
                let word = if services.len() == 1 { "service" } else { "services" };
                format!("{} '{name}' is in use by the following {word}: {}", kind.name(), services.join(", "))
            }
            FileError::Unknown(kind, name) => format!("{} not found: {name}", kind.name()),
            FileError::Gone(kind, names) => {
                let plural = if names.len() == 1 { "" } else { "s" };
                format!("{}{plural} not found: {}", kind.name(), names.join(", "))
            }
            FileError::TargetTwice(kind, name) => {
                format!("duplicate {} target for {name} not allowed", kind.name())
            }
            FileError::SameTarget { kind, names: [first, second], target } => {
                let kind = kind.name();
                format!("{kind} references '{first}' and '{second}' have a conflicting target: '{target}'")
            }
        }
    }
}

impl From<FileError> for ApiError {
    fn from(error: FileError) -> Self {
        ApiError::File(error)
    }
}
